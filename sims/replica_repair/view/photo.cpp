#include "replica_repair/view/photo.hpp"

namespace microsims::repair_scene {
namespace {

using namespace cast;

// A tree, a boat, mountains and a house. Each is 40 wide, and stands on the origin.
constexpr const char* motifs[] = {
    "M-20 0L-20 -5L20 -5L20 0ZM-2 -4L-2 -12L-11 -12L0 -32L11 -12L2 -12L2 -4Z",
    ("M-20 0L-20 -4L20 -4L20 0ZM-14 -10L14 -10L9 -4L-9 -4ZM-1 -12L-1 -32L-13 -12ZM1 -12L1 -26L10 "
     "-12Z"),
    "M-20 0L-6 -27L3 -12L9 -19L20 0Z",
    "M-11 0L-11 -15L-15 -15L0 -28L15 -15L11 -15L11 0L3 0L3 -10L-3 -10L-3 0Z"};
constexpr ImU32 days[] = {rgb(0xcfe3ee), rgb(0xf0dfd0), rgb(0xd9e6d5), rgb(0xe0dcec),
                          rgb(0xf1e8c8)};
constexpr ImU32 nights[] = {rgb(0x27344d), rgb(0x4d2a55), rgb(0x17484a)};
constexpr ImU32 lands[] = {rgb(0x6f8f86), rgb(0x8a7f9c), rgb(0xa88a6c)};

// An edit turns day into night.
void draw_photo(Board& board, const Box& box, std::uint32_t row, std::uint64_t version) {
  const bool is_edited = version > ReplicaRepair::rows;
  board.box(box, 3, {is_edited ? nights[static_cast<std::size_t>(version % 3)] : days[row % 5]});
  board.disc({box.x + 0.76f * box.width, box.y + 0.2f * box.height}, 0.11f * box.width,
             {is_edited ? board.hue(Color::lead).fill : white});
  const Pen::Scope placed = board.place(box.bottom_middle(), box.width / 40);
  board.path(motifs[row % 4], {is_edited ? white : lands[row % 3]});
}

void draw_tombstone(Board& board, const Box& box) {
  const Theme& theme = board.theme();
  board.box(box, 3, {theme.region});
  const Pen::Scope placed = board.place(box.center(), box.width / 40);
  board.path("M-16 17L-16 12L-12 12L-12 -6C-12 -22 12 -22 12 -6L12 12L16 12L16 17Z",
             {theme.text_soft});
  board.path("M-6 -4L6 -4M-6 3L6 3", {0, theme.region, 2.5f});
}

}  // namespace

Box ShelfPlan::photo(NodeId node, std::uint32_t row) const {
  const Point corner = Point{shelf(node).bottom_right()} - photos_size - Point{1, 4};
  const float column = photos_size.x / ReplicaRepair::rows;
  return {corner.x + column * static_cast<float>(row), corner.y, 0.86f * column, photos_size.y};
}

Color frame_of(const ReplicaRepair& album, NodeId node, std::uint32_t row) {
  if (album.is_wrong(node, row)) return Color::bad;
  if (album.is_repaired(node, row)) return Color::good;
  if (album.is_lost(row) && album.newly_lost() > 0) return Color::bad;
  const bool has_copy = album.replicas().copy(node, row).version > 0;
  return has_copy && album.is_wrong_anywhere(row) ? Color::write : Color::idle;
}

void draw_copy(Board& board, const Box& box, std::uint32_t row, const distributed::RowCopy& copy,
               Color color) {
  const Pen::Scope noun = board.as_noun(color);
  const float em = board.em();
  if (color != Color::idle) board.box(box.inset_by(-0.19f * em), 5, {board.hue(color).fill});
  if (copy.deleted) {
    draw_tombstone(board, box);
  } else if (copy.version > 0) {
    draw_photo(board, box, row, copy.version);
  } else {
    board.dashed_box(box, board.theme().text_soft, 0.08f * em);
  }
  if (color == Color::good || color == Color::bad) {
    draw_badge(board, verdict_icon(color), Point{box.bottom_right()} - Point{0.2f, 0.2f} * em,
               0.48f * em, color);
  }
}

}  // namespace microsims::repair_scene
