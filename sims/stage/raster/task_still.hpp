#pragma once
// Renders the scene of a step or puzzle as it looks once solved, for the pictures in the recap.

#include <optional>
#include <string_view>

#include "stage/raster/bitmap.hpp"
#include "stage/raster/still.hpp"

namespace microsims {

/// Plays the task's solution in a session of its own. The scene is Still::width wide and
/// Still::scene_height high. Returns nullopt if the sim has no such task.
std::optional<Bitmap> render_solved_task(const Sim& sim, const PageSettings& settings,
                                         std::string_view id, const Still& still);

}  // namespace microsims
