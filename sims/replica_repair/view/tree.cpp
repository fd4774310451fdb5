#include "replica_repair/view/tree.hpp"

#include <bit>

#include "replica_repair/staging.hpp"
#include "replica_repair/texts.hpp"

namespace microsims::repair_scene {

namespace texts = replica_repair_texts;

namespace {

using namespace cast;

constexpr std::uint32_t leaves = ReplicaRepair::rows, tree_size = ReplicaRepair::tree_size;

struct SearchPlan {
  ShelfPlan shelves;
  TreePlan upper_tree, lower_tree;
  float count_width;
  float leaf_chip_shift = 0;  // away from its sibling, where a chip is wider than a photo
};
constexpr SearchPlan wide_search{
    .shelves = {.first = {14, 226, 980, 54},
                .pitch = 87,
                .photos_size = {896, 46},
                .node_radius = 21},
    .upper_tree = {.gap = 28, .level_height = 44, .hash_size = {40, 28}},
    .lower_tree = {.side = Side::below, .gap = 32, .level_height = 35, .hash_size = {40, 26}},
    .count_width = 400};
constexpr SearchPlan narrow_search{
    .shelves = {.first = {2, 174, 386, 33},
                .pitch = 56,
                .photos_size = {352, 27},
                .node_radius = 12},
    .upper_tree = {.gap = 20, .level_height = 34, .hash_size = {21, 20}},
    .lower_tree = {.side = Side::below, .gap = 21, .level_height = 24, .hash_size = {21, 18}},
    .count_width = 150,
    .leaf_chip_shift = 4};

std::uint32_t photos_under(std::uint32_t index) {
  return leaves / std::bit_floor(index);
}

struct MerkleTree {
  Board& board;
  const ReplicaRepair& album;
  const ShelfPlan& shelves;
  const TreePlan& plan;
  NodeId node;

  Point place_of(std::uint32_t index) const {
    const Point out = outward(plan.side);
    if (index < leaves)
      return between(place_of(2 * index), place_of(2 * index + 1), 0.5f) + out * plan.level_height;
    const Box shelf = shelves.shelf(node);
    return Point{shelves.photo(node, index - leaves).center().x, shelf.center().y} +
           out * (shelf.height / 2 + plan.gap);
  }

  Box box_of(std::uint32_t index) const {
    return Box::around(place_of(index), plan.hash_size.x, plan.hash_size.y);
  }

  // Idle until a comparison has shown something about this hash.
  Color color_of(std::uint32_t index) const {
    if (album.is_known_to_differ(index)) return Color::bad;
    return album.has_compared(index) ? Color::good : Color::idle;
  }

  void draw_branch(std::uint32_t index, Point to) const {
    const Route branch{place_of(index), to};
    if (color_of(index) != Color::idle) return draw_wire_segment(board, branch, color_of(index));
    board.line(branch, board.theme().rail, 0.35f * wire_width(board));
  }

  void draw_branches() const {
    for (std::uint32_t index = tree_size; index >= 1; --index) {
      if (index > 1) draw_branch(index, place_of(index / 2));
      board.disc(place_of(index), 0.25f * board.em(), {board.theme().rail});
    }
  }

  void draw_hash(std::uint32_t index, const std::string& words, bool is_dashed = false) const {
    board.box(box_of(index), 5, {board.theme().region});
    draw_tile(board, box_of(index), {words, color_of(index), !is_dashed});
  }
};

// The search takes node 2's point of view, so node 1's photos stay face down unless they differ.
void draw_searched_replica(const MerkleTree& tree) {
  const auto& [board, album, shelves, plan, node] = tree;
  const Box shelf = shelves.shelf(node);
  const float radius = shelves.node_radius;
  draw_ground(board, shelf, 0.7f * board.em());
  draw_server(board, {.at = Point{shelf.top_left()} + Point{1.4f, 1.2f} * radius,
                      .radius = radius,
                      .number = phrase({node + 1})});
  board.text({shelf.right(), tree.place_of(1).y}, fill(texts::tree_of, {{"node", node + 1}}),
             {.align = Align::right});
  tree.draw_branches();
  for (std::uint32_t row = 0; row < leaves; ++row) {
    const Box photo = shelves.photo(node, row);
    const bool is_found = album.is_known_to_differ(leaves + row);
    tree.draw_branch(leaves + row, photo.center());
    if (is_found || node == 1) {
      draw_copy(board, photo, row, album.replicas().copy(node, row),
                is_found ? frame_of(album, node, row) : Color::idle);
    } else {
      board.box(photo, 3, {board.theme().board_edge, board.theme().rail});
      board.explain_inert(photo, texts::face_down);
    }
  }
}

// One of node 1's hashes, or the chip that reveals it. Returns whether it is drawn as inferred.
bool draw_remote_hash(const MerkleTree& tree, const SearchPlan& plan, const TreeDiff& diff,
                      std::uint32_t index) {
  Board& board = tree.board;
  const Command check{ReplicaRepair::check_id(index), {}};
  const std::uint32_t photos = photos_under(index);
  const float room =
      plan.shelves.photos_size.x * static_cast<float>(photos) / leaves - 1.6f * board.em();
  const bool is_found = photos == 1 && tree.color_of(index) == Color::bad;
  if (board.allows(check) && !is_found) {
    const float shift = photos > 1 ? 0 : plan.leaf_chip_shift;
    draw_chip(
        board, tree.place_of(index) + Point{index % 2 == 1 ? shift : -shift, 0},
        {board.fitting({texts::compare_chip, "?"}, room), board.action_for(check), Color::read});
    return false;
  }
  if (tree.color_of(index) == Color::idle) {
    board.explain_inert(tree.box_of(index), board.offers(check) ? texts::cannot_check : Text{});
    return false;
  }
  const bool is_inferred = !tree.album.has_compared(index);
  tree.draw_hash(index, phrase({diff.short_hash(diff.a, index)}), is_inferred);
  if (tree.color_of(index) == Color::good && photos >= 4)
    draw_label(board, below(tree.box_of(index)), fill(texts::skip_photos, {{"count", photos}}),
               Color::good, room);
  return is_inferred;
}

}  // namespace

void draw_comparison(Board& board, const ReplicaRepair& album, const ShelfPlan& shelves,
                     const TreePlan& plan) {
  const MerkleTree tree{board, album, shelves, plan, 0};
  tree.draw_branches();
  // A replica that is down can't be compared, so only a difference between live ones is worth a search.
  const std::optional<TreeDiff> live = TreeDiff::of(album.replicas());
  const bool is_worth_a_search = live && live->differs(1);
  for (std::uint32_t index = 1; index <= tree_size; ++index) {
    const Command check{album.check_id(index), {}};
    if (album.has_compared(index)) {
      tree.draw_hash(index, album.is_known_to_differ(index) ? "≠" : "=");
    } else if (board.allows(check) && is_worth_a_search) {
      touch::tap(board.canvas(), album, board.to_canvas(tree.box_of(index)),
                 board.action_for(check));
      draw_tile(board, tree.box_of(index), {"?", Color::read});
    }
  }
}

void draw_tree_search(Board& board, const ReplicaRepair& album) {
  const SearchPlan& plan = board.pick(wide_search, narrow_search);
  const MerkleTree upper{board, album, plan.shelves, plan.upper_tree, 0};
  const MerkleTree lower{board, album, plan.shelves, plan.lower_tree, 1};
  draw_searched_replica(upper);
  draw_searched_replica(lower);
  const std::optional<TreeDiff> diff = TreeDiff::of(album.replicas());
  bool has_inferred = false;
  for (std::uint32_t index = 1; diff && index <= tree_size; ++index) {
    has_inferred |= draw_remote_hash(upper, plan, *diff, index);
    lower.draw_hash(index, phrase({diff->short_hash(diff->b, index)}));
  }
  for (std::uint32_t row = 0; row < leaves; ++row) {
    if (album.is_known_to_differ(leaves + row))
      draw_tag(board, above(plan.shelves.photo(1, row), 0.2f), texts::stale, Color::bad);
  }
  for (std::uint32_t row = 0; row < leaves; ++row)
    draw_if_free(board, above(plan.shelves.photo(1, row), 0.2f), phrase({row + 1}),
                 {.color = board.theme().text_soft, .is_bold = false});
  if (has_inferred)
    draw_note(board, inside(board.bounds(), Side::below, 0, Flush::start), texts::inferred);
  if (board.shows(Part::count))
    draw_note(board, inside(board.bounds(), Side::above, 0, Flush::start), album.hashes_compared(),
              Align::left, plan.count_width);
}

}  // namespace microsims::repair_scene
