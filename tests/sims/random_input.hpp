#pragma once
// Any use of a control, as chance has it.

#include <cstdint>
#include <optional>
#include <vector>

#include "stage/session/session.hpp"

namespace play {

/// Draws a whole number from 0 to below a bound, which is above 0.
using Draw = microsims::Callback<std::uint32_t(std::uint32_t)>;

/// What can be used now of that which belongs to a run: the model's controls, and what disturbs
/// messages.
std::vector<const microsims::Control*> usable_in_run(const microsims::Session& session);

/// Any of the control's values, or nothing for a button.
std::optional<microsims::Value> random_value(const microsims::Control& control, const Draw& draw);

/// Presses a button, or sets a control to any of its values. A message that cannot be disturbed says
/// so; nothing else is refused.
std::optional<microsims::Error> use_at_random(microsims::Session& session,
                                              const microsims::Control& control, const Draw& draw);

}  // namespace play
