#pragma once
// What a test needs to play a sim's Simulation view by hand, and to check what it shows and says.
//
//   constexpr play::StatusAfter after{"paxos"};
//   CHECK_THAT(after("propose-a ..."), HasSentence(texts::news_chosen));

#include <algorithm>
#include <map>
#include <set>

#include "figure_play.hpp"
#include "has_sentence.hpp"
#include "sanitized.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"
#include "task_walk.hpp"
#include "wander.hpp"
#include "watch_for.hpp"

namespace play {

/// The status line after a script of moves.
struct StatusAfter {
  std::string_view sim;

  std::string operator()(std::string_view script) const {
    microsims::Session session{*microsims::find_sim(sim), 1};
    session.navigator().play_freely();
    moves(session, script);
    return narrated(session).status_line().text();
  }
};

/// Whether the record has such a mark at or after the last command.
inline bool is_news(const microsims::Model& model, std::string_view id) {
  const auto& marks = model.record().marks();
  for (auto mark = marks.rbegin(); mark != marks.rend(); ++mark) {
    if (mark->id == id) return true;
    if (mark->command) break;
  }
  return false;
}

/// Taps each target, and waits for its result.
inline void make_moves(Figure& figure, std::initializer_list<const char*> targets) {
  for (const char* target : targets) {
    figure.tap(target);
    figure.settle();
  }
}

inline void change_and_settle(Figure& figure, std::string_view setting) {
  figure.change(setting);
  figure.settle();
}

}  // namespace play
