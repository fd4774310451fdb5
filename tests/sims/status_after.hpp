#pragma once
// The Simulation view's status line after a script of moves.
//
//   CHECK_THAT(play::status_after("paxos", "propose-a ..."), HasSentence(texts::news_chosen));

#include "has_sentence.hpp"
#include "task_walk.hpp"

namespace play {

inline std::string status_after(std::string_view sim, std::string_view script) {
  microsims::Session session{*microsims::find_sim(sim), 1};
  session.navigator().play_freely();
  moves(session, script);
  return play::narrated(session).status_line().text();
}

}  // namespace play
