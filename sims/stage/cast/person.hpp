#pragma once
// The four users. A person appears only to bear a consequence, and their face shows it.

#include "stage/cast/chip.hpp"

namespace microsims::cast {

enum class Who { ann, ben, cleo, dev };
enum class Mood { calm, waiting, pleased, wronged, angry };

struct Person {
  Who who = Who::ann;
  Point feet;
  float height = 0;
  Mood mood = Mood::calm;
  bool faces_left = false;
  bool is_bust = false;  // stops at the hips
  Chips chips{};
};

/// Where a person's parts ended up.
struct DrawnPerson {
  Box bounds;
  Point mouth;  // for a bubble's tail, just in front of the face
  Point hand;   // the forward one, for a prop
};

DrawnPerson draw_person(Board& board, const Person& person);

}  // namespace microsims::cast
