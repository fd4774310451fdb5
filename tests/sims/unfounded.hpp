#pragma once
// What can be said of the sentence of any sim, without knowing its subject.

#include <string>
#include <string_view>

#include "stage/session/session.hpp"

namespace play {

/// What the present sentence says without a ground; empty if all has one. `scene` has the words of the picture.
///  - Whoever it names, as in "Node 3" or "Shards 1 and 2", is there.
///  - A node of which it says that it leads, or is down, does so or is so in the state.
///  - The node to be clicked is that of the status line's control.
///  - In "3 of 5" the part is not larger than the whole.
///  - Each number of its news can be found elsewhere: in the picture, the state, a metric, a control, the
///    description or a mark.
std::string unfounded(const microsims::Session& session, std::string_view scene);

}  // namespace play
