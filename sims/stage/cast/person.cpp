#include "stage/cast/person.hpp"

// A figure faces right, with its hips at the origin. It is 145 units tall above them and 86 below.

namespace microsims::cast {
namespace {

constexpr float torso_height = 145, leg_height = 86;

// Clothes avoid the colors that carry a meaning.
struct Looks {
  ImU32 skin, shade, hair, top, sleeve;  // hair of 0 is black
  const char *back_hair, *front_hair;
};
// Indexed by Who.
constexpr Looks looks[] = {
    {rgb(0xf3c4a2), rgb(0xdd9f7c), rgb(0x7a3420), rgb(0xf6efe2), rgb(0xe3d7c1),
     "M-25 -4C-28 -36 26 -38 25 -4L27 19Q0 27 -28 19Z",
     "M-22 6C-28 -34 24 -36 22 -6Q13 -11 10 -19Q0 -9 -14 -8L-16 8Z"},
    {rgb(0xb97a50), rgb(0x955a36), 0, rgb(0xb48d62), rgb(0x99734b), "",
     "M-20 2C-29 -20 -14 -31 2 -30C16 -33 26 -22 20 -11Q12 -18 -4 -16Q-12 -15 -14 -9L-15 2Z"},
    {rgb(0xa56c47), rgb(0x7f4c2e), 0, rgb(0xe5a9a4), rgb(0xcf8b87),
     "M-5 -20C-34 -18 -28 -52 -6 -48C14 -50 18 -24 -5 -20Z",
     "M-20 3C-29 -32 24 -36 20 -7Q12 -19 0 -18Q-12 -14 -15 3Z"},
    {rgb(0xdba273), rgb(0xbb7f52), 0, rgb(0xdbe3ea), rgb(0xbcc9d5), "",
     "M-20 2C-28 -18 -16 -30 0 -29Q16 -30 25 -34C28 -20 16 -13 2 -15Q-10 -15 -14 -8L-15 2Z"}};

struct Pose {
  Point arms[4];  // the back elbow and hand, then the front ones
  float tilt;     // of the head
  const char *brows, *mouth;
};
// Indexed by Mood.
constexpr Pose poses[] = {
    {{{-31, -38}, {-29, -8}, {31, -38}, {29, -8}}, 0, "M-7 -8L0 -9M9 -9L15 -8", "M0 13Q5 16 10 13"},
    {{{-30, -36}, {15, -42}, {30, -36}, {-13, -32}},
     0,
     "M-7 -6L1 -6M9 -9L15 -11M-6 -2L0 -2M9 -2L15 -2",
     "M1 15L10 13.5"},
    {{{-40, -42}, {-23, -20}, {38, -42}, {54, -66}},
     0,
     "M-7 -9Q-3 -12 0 -10M9 -10Q12 -12 15 -9M-6 0Q-3 -4.5 0 0M9 0Q12 -4.5 15 0",
     "M-1 12L11 12Q10 18 5 18Q0 18 -1 12Z"},
    {{{-49, -82}, {-26, -117}, {37, -41}, {62, -53}},
     -0.1f,
     "M-8 -6L0 -11M9 -11L16 -6",
     "M0 17Q1 11 5 11Q9 11 10 17Q5 16 0 17Z"},
    {{{-43, -44}, {-24, -20}, {42, -50}, {68, -44}},
     0.06f,
     "M-8 -11L1 -6M8 -6L16 -11",
     "M0 17Q1 12 5 12Q9 12 10 17Z"}};

void draw_legs(Board& board, const Looks& look, bool has_skirt) {
  const ImU32 cloth = board.theme().cloth;
  for (const bool is_left : {true, false}) {
    {
      const Pen::Scope side = board.place({}, 1, 0, is_left);
      has_skirt ? board.path("M4 0L19 0L14 80L7 80Z", {look.skin})
                : board.path("M-1 -4L23 -4L18 79L6 79L0 14Z", {cloth});
    }
    const Pen::Scope foot = board.place({is_left ? -11.f : 11.f, 78});
    board.path("M-6 0L4 0Q15 3 15 8L-6 8Z", {ink});
  }
  if (has_skirt) board.path("M-22 -8L22 -8L31 42Q0 50 -31 42Z", {cloth});
}

void draw_torso(Board& board, Who who, const Looks& look) {
  const ImU32 cloth = board.theme().cloth;
  board.path("M-8 -80C-20 -78 -26 -74 -26 -60L-23 -2Q0 4 23 -2L26 -60C26 -74 20 -78 8 -80Z",
             {look.top});
  if (who == Who::ann) {
    const Seats stripes = column(6, {0, -36}, 11);
    for (int i = 0; i < 6; ++i) board.box(Box::around(stripes[i], 47, 3.6f), 1.8f, {rgb(0x27344d)});
  } else if (who == Who::dev) {
    board.path("M-14 -58L14 -58L22 -2Q0 4 -22 -2Z", {cloth});
    board.path("M-12 -58L-10 -78M12 -58L10 -78", {0, cloth, 3});
  } else {
    board.path("M-9 -80L9 -80L6 1L-2 1Z", {rgb(0xfbf7ee)});
    board.path("M-9 -80L-16 -66L-4 -44ZM9 -80L17 -66L7 -44Z", {look.sleeve});
  }
  board.path("M-6 -94L7 -94L8 -80Q1 -69 -8 -80Z", {look.skin});
  board.path("M-6 -94L7 -94L7.5 -82Q0 -79 -6.5 -85Z", {look.shade});
}

void draw_head(Board& board, const Person& person, const Looks& look, const Pose& pose,
               ImU32 hair) {
  constexpr ImU32 blush = rgb(0xe8604c, 0x30), lips = rgb(0x571a1c);
  board.oval({1, 0}, 19.5f, 23, look.skin);
  board.disc({-7, 9}, 4.5f, {blush});
  board.disc({16, 9}, 3.2f, {blush});
  for (const float x : {-3.f, 12.f}) {
    if (person.mood != Mood::pleased) board.oval({x, -1}, 1.9f, 2.5f, ink);
    if (person.who == Who::ben) board.disc({x, -0.5f}, 6.2f, {0, ink, 1.2f});
  }
  board.path("M5 1L8 7L4.5 7.5", {0, look.shade, 1.7f});
  board.path(pose.mouth, {lips, lips, 1.8f});
  board.path(look.front_hair, {hair});
  board.path(pose.brows, {0, ink, 1.7f});
  if (person.who != Who::ann) board.disc({-18, 3}, 4.3f, {look.skin});
  if (person.who == Who::cleo) board.disc({-18.5f, 11}, 4, {0, rgb(0xc79a68), 1.8f});
}

void draw_arm(Board& board, const Looks& look, Point shoulder, Point elbow, Point wrist) {
  const Point fingers = between(elbow, wrist, 1.14f);
  board.line({elbow, wrist}, look.skin, 8.5f);
  board.line({shoulder, elbow, between(elbow, wrist, 0.5f)}, look.sleeve, 12.5f);
  board.line({wrist, fingers}, look.skin, 9.5f);
  board.line({wrist, fingers - Point{3, 7}}, look.skin, 3.6f);
}

}  // namespace

DrawnPerson draw_person(Board& board, const Person& person) {
  const auto index = static_cast<std::size_t>(person.who);
  const Looks& look = looks[index];
  const Pose &pose = poses[static_cast<std::size_t>(person.mood)], &rest = poses[0];
  const float legs = person.is_bust ? 0 : leg_height, scale = person.height / (torso_height + legs);
  const Point hips = person.feet - Point{0, legs * scale};
  const Box bounds{hips.x - 40 * scale, person.feet.y - person.height, 80 * scale, person.height};
  const float settled = board.entrance(phrase({"mood ", index, static_cast<int>(person.mood)}));
  Point arms[4];
  for (int i = 0; i < 4; ++i) arms[i] = between(rest.arms[i], pose.arms[i], settled);
  {
    const Theme& theme = board.theme();
    // Black hair is lighter on a dark page, where it would otherwise vanish.
    const ImU32 hair =
        look.hair ? look.hair : mixed(rgb(0x241c1f), rgb(0x54413f), theme.region != white);
    const Pen::Scope piece = board.piece(bounds, Color::idle);
    const Pen::Scope placed = board.place(hips, scale, 0, person.faces_left);
    const auto at_head = [&] { return board.place({0, -111}, 1.15f, pose.tilt * settled); };
    board.oval({0, legs + 4}, 40, 9, theme.board_edge);
    board.oval({0, legs - 1}, 40, 9, mixed(theme.board, theme.rail, 0.3f));
    if (!person.is_bust) draw_legs(board, look, person.who == Who::ann || person.who == Who::cleo);
    {
      const Pen::Scope head = at_head();
      board.path(look.back_hair, {hair});
    }
    draw_torso(board, person.who, look);
    {
      const Pen::Scope head = at_head();
      draw_head(board, person, look, pose, hair);
    }
    draw_arm(board, look, {-21, -68}, arms[0], arms[1]);
    draw_arm(board, look, {21, -68}, arms[2], arms[3]);
  }
  hang_chips(board, bounds, person.chips);
  const auto on_board = [&](Point point) {
    return hips + Point{person.faces_left ? -point.x : point.x, point.y} * scale;
  };
  return {bounds, on_board({32, -102}), on_board(arms[3])};
}

}  // namespace microsims::cast
