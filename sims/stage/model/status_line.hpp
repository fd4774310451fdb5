#pragma once
// The status line of the Simulation view, and a control that is worth trying next.
//
//   StatusLine{.news = "Only 2 keys moved, all to Node F.", .control = "add-node"}

#include <optional>
#include <string>
#include <string_view>

#include "stage/model/command.hpp"
#include "stage/model/control.hpp"

namespace microsims {

struct StatusLine {
  std::string news{};            // what just happened; shown even if the control is hidden
  std::string words{};           // advice, if the news calls for any
  std::string control{};         // the control to use; empty if the user should just watch
  std::optional<Value> value{};  // the value to set; nullopt to press, or for any value
  /// Playback slows down so that the user can read each new status line. A status line that keeps this id doesn't
  /// count as new when its wording changes.
  std::string_view id{};
  /// The move in the scene that `words` invites. The hand points at it.
  std::optional<Command> invitation{};

  /// The whole status line: `news` followed by `words`.
  std::string text() const;
};

}  // namespace microsims
