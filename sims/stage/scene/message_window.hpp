#pragma once
// Chooses the part of a run that the space-time diagram shows: the learner's last move, what came of it,
// and as many earlier exchanges as fit.

#include <span>
#include <string>
#include <vector>

#include "stage/session/session.hpp"

namespace microsims {

/// The messages since the model last started over, including those that a rewind has put in the future.
/// Earlier ones belong to other nodes or settings, and would be misread under the current ones.
std::span<const Message> current_messages(const Session& session);

/// Model::arrow_label(), also for a message that a rewind has put in the future.
std::string arrow_label_of(const Session& session, const Message& message);

struct RankedMessage {
  enum class Rank {
    notable,
    retry,   ///< another attempt at a lost message, which doesn't move the window unless it arrives
    routine  ///< a heartbeat or its reply, which is folded into a dot
  };
  const Message* message;
  Rank rank;
  bool is_held = false;  // it waits for the learner to deliver it
};

struct RunInterval {
  Milliseconds from;
  Milliseconds to;
};

struct MessageWindow {
  Milliseconds from;
  Milliseconds to;
  /// The stretches in which nothing notable happens, in order. The time axis skips them.
  std::vector<RunInterval> lulls{};
  /// Those sent in the window, and any earlier ones that were still in flight at the last move.
  std::vector<RankedMessage> messages{};
  std::vector<const Mark*> moves{};  // see learner_moves()
};

/// Holds about 24 notable messages, or 14 if `width` is narrow, and up to twice as many to reach back to
/// the last move. If that move caused even more, the window follows the latest ones.
MessageWindow message_window(const Session& session, float width);

/// The short name that the sim has for an event, or an empty text.
Text moment_name(const Sim& sim, const Mark& mark);

}  // namespace microsims
