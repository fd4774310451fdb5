#pragma once
// A face, for a person or a server whose fate the learner should see at a glance.
//
//   kit::draw_face(canvas, at, 18, is_lost ? kit::Mood::upset : kit::Mood::happy);

#include "stage/draw/canvas.hpp"

namespace microsims::kit {

/// Each mood has its own shape as well as its own color.
enum class Mood { calm, happy, worried, upset, asleep };

/// The expression is legible down to a radius of 6.
void draw_face(const Canvas& canvas, ImVec2 center, float radius, Mood mood);

}  // namespace microsims::kit
