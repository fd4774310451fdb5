#pragma once
// Writes the announcements for screen readers: a few sentences after each command and each outcome
// (a notable event, such as an election or a lost write). Everything else is available on demand,
// through Model::describe().
//
//   Announcer announcer{session};
//   if (announcer.trigger_count() != before) ...   // poll whenever the sim may have changed
//   announcer.speak();                         // once the count has briefly stopped changing
//
// An announcement says what happened and then gives the status line, if that is new:
//
//   "Node 2 was elected. Node 1 is cut off, so it still thinks it's the leader."
//
// If a command caused no notable event, the announcement has the sentences of describe() that changed:
//
//   "W + R = 4, not more than N. Consistency guaranteed: NO."

#include <cstdint>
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
  /// outcome, a jump in time, the model going idle, or a pause at a key moment (Model::moment()).
  std::uint32_t trigger_count();

  /// The announcement for everything since the last call. May be empty.
  std::string speak();

 private:
  const Session* session_;
  std::uint32_t trigger_count_ = 0;

  // The session as of the last call to trigger_count().
  std::size_t seen_mark_count_ = 0;
  std::uint32_t seen_jump_count_ = 0;
  bool was_moving_ = false, was_at_moment_ = false, experiments_were_open_ = false;

  // What speak() has already covered.
  std::size_t announced_mark_count_ = 0;
  std::uint32_t announced_jump_count_ = 0;
  bool moment_announced_ = false;
  bool outcome_announced_ = false;  // an outcome has been announced since the last command or jump
  bool press_needs_announcement_ = false;  // a button was pressed, and nothing has been said since
  std::string announced_status_;
  // The sentences of Model::describe() that the user already knows, which aren't announced again.
  std::vector<std::string> known_sentences_;
};

}  // namespace microsims
