#pragma once
// Writes the announcements for screen readers: a response to each command and each outcome (a notable
// event, such as an election or a lost write), and then whatever the page has begun to ask or offer.
// Everything else is available on demand, in the scene's summary.
//
//   Announcer announcer{session};
//   if (announcer.trigger_count() != before) ...  // poll whenever the sim may have changed
//   announcer.speak();                            // once the count has briefly stopped changing
//   announcer.speak_offer();                      // "Which write wins?"
//
// A narrator can write the response (Narration::spoken). Otherwise the announcer says what happened and
// then gives the status line, if that is new:
//
//   "Node 2 was elected. Node 1 is cut off, so it still thinks it's the leader."
//
// If a command caused no notable event, it says the sentences of describe() that changed instead.
//
// The page announces a story's own sentences, so the announcer adds nothing to a new step or its result.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "stage/session/session.hpp"

namespace microsims {

class Announcer {
 public:
  /// The maximum length of an announcement, in bytes. Translations get 50% more.
  static constexpr std::size_t longest = 200;

  /// Creates an announcer that ignores everything that has happened so far. The session must
  /// outlive it.
  explicit Announcer(const Session& session);

  /// A counter that goes up if there is something to announce since the last call: a command, an
  /// outcome, a new response or offer, a jump in time, the model going idle, or a pause at a key moment
  /// (Model::moment()).
  std::uint32_t trigger_count();

  /// The response to everything since the last call. May be empty.
  std::string speak();

  /// The question, invitation or news of a goal that has appeared since the last call, unless speak() has
  /// just said it. A page that leaves out the goals passes false.
  std::string speak_offer(bool shows_goals = true);

 private:
  /// The parts of the session whose changes are announced.
  struct Snapshot {
    std::size_t mark_count = 0;
    std::uint32_t jump_count = 0;
    bool is_moving = false, is_at_moment = false, shows_experiments = false;
    std::string task{}, story_reply{}, offer{};
    std::optional<std::string> response{};
  };

  Snapshot snapshot() const;
  void note_commands(std::span<const Mark> marks);
  bool story_says_it_all(const Snapshot& now) const;
  bool uses_written_response(const Snapshot& now) const;
  std::string written_response(const Snapshot& now);
  std::string assembled_response(const Snapshot& now, std::span<const Mark> marks);
  void add_changed_sentences(std::vector<std::string>& news, std::string_view status) const;

  const Session* session_;
  std::uint32_t trigger_count_ = 0;
  Snapshot seen_, announced_;  // as of the last calls to trigger_count() and speak()

  bool outcome_announced_ = false;  // an outcome has been announced since the last command or jump
  bool press_needs_announcement_ = false;  // a button was pressed, and nothing has been said since
  std::string announced_status_, announced_offer_, last_response_;
  // The sentences of Narrator::describe() that the user already knows, which aren't announced again.
  std::vector<std::string> known_sentences_;
};

}  // namespace microsims
