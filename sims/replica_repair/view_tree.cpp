#include "replica_repair/view_tree.hpp"

#include <bit>

#include "replica_repair/texts.hpp"
#include "replica_repair/view_photo.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = replica_repair_texts;

namespace {

constexpr std::uint32_t tree_size = ReplicaRepair::tree_size;

int depth_of(std::uint32_t index) {
  return 31 - std::countl_zero(index);
}

ImVec2 tree_position(const Box& box, std::uint32_t index) {
  const std::uint32_t first = 1u << depth_of(index);
  return {
      box.x + box.width * (static_cast<float>(index - first) + 0.5f) / static_cast<float>(first),
      box.y + box.height * static_cast<float>(depth_of(index)) /
                  static_cast<float>(depth_of(tree_size))};
}

// Abbreviates both hashes to three digits, choosing digits that differ if the hashes do.
std::string hash_pair(const TreeDiff& diff, std::uint32_t index) {
  std::uint64_t a = diff.tree_a.hash(index), b = diff.tree_b.hash(index);
  while (a != b && a % 900 == b % 900) {
    a /= 900;
    b /= 900;
  }
  return fill(a == b ? texts::hashes_equal : texts::hashes_differ,
              {{"a", 100 + a % 900}, {"b", 100 + b % 900}});
}

// A disc with = or ≠, for levels with no room for the hashes.
void draw_verdict(const Canvas& canvas, ImVec2 at, float radius, bool differs) {
  const Hue& hue = differs ? canvas.theme().red : canvas.theme().green;
  canvas.disc(at, radius, hue.fill);
  for (const float side : {-0.22f, 0.22f})
    canvas.rounded(Box::around({at.x, at.y + side * radius}, 1.1f * radius, 1.4f), hue.ink, 0);
  if (!differs) return;
  canvas.draw_list().AddLine({at.x + 0.28f * radius - 0.5f, at.y - 0.62f * radius - 0.5f},
                             {at.x - 0.28f * radius - 0.5f, at.y + 0.62f * radius - 0.5f}, hue.ink,
                             1.3f);
}

}  // namespace

void draw_merkle_tree(const Canvas& canvas, const Box& box, const Box& heading,
                      const ReplicaRepair& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  // The hashes from before the repair stay on screen, because they explain the path of the search.
  const auto& diff = model.tree_diff();
  const auto is_compared = [&](std::uint32_t index) { return model.has_compared(index); };
  const auto hue_at = [&](std::uint32_t index) -> const Hue& {
    return diff && diff->differs(index) ? theme.red : theme.green;
  };
  const ImU32 idle = mixed(theme.region, theme.line, 0.6f);
  for (std::uint32_t index = 2; index <= tree_size; ++index) {
    canvas.draw_list().AddLine(tree_position(box, index / 2), tree_position(box, index),
                               is_compared(index) ? hue_at(index).fill : idle,
                               is_compared(index) && diff && diff->differs(index) ? 3.5f : 1.f);
  }
  int compared = 0;
  for (std::uint32_t index = 1; index <= tree_size; ++index) {
    const ImVec2 at = tree_position(box, index);
    if (!diff || !is_compared(index)) {
      canvas.disc(at, sizes.pick(6, 4.5f, 3.5f), theme.card, idle, 1.5f);
      continue;
    }
    ++compared;
    if (depth_of(index) <= (sizes.is_laptop() && box.width > 440 ? 2 : 0)) {
      const std::string label = hash_pair(*diff, index);
      const Box pill =
          Box::around(at, canvas.text_width(label, TextSize::small_strong) + sizes.pick(16, 12, 8),
                      sizes.pick(24, 20, 17));
      kit::draw_pill_in(canvas, pill, {.text = label, .hue = hue_at(index)});
    } else {
      draw_verdict(canvas, at,
                   std::min({canvas.has_cue("search") ? 13.f : sizes.pick(10, 8, 6.5f),
                             box.height / 7, box.width / 34}),
                   diff->differs(index));
    }
  }
  canvas.obstacles().push_back(box);

  if (box.height < 52) return;  // the headings would run into the branches
  constexpr float root_room = 42;
  const float left_room = box.center().x - root_room - heading.x,
              right_room = heading.right() - box.center().x - root_room;
  std::string title{texts::tree};
  if (diff) {
    const Text pair = left_room > 205 ? texts::tree_pair : texts::tree_pair_short;
    const Text before = left_room > 205 ? texts::tree_before : texts::tree_before_short;
    title = fill(model.repairs().empty() ? pair : before, {{"a", diff->a + 1}, {"b", diff->b + 1}});
  }
  canvas.text({heading.x, box.y}, title,
              {sizes.label_strong(), diff ? theme.text : theme.text_soft, Align::left, left_room});
  if (!diff) return;
  canvas.text({heading.right(), box.y},
              fill(right_room > 190 ? texts::tree_count : texts::tree_count_short,
                   {{"count", compared}, {"all", tree_size}}),
              {sizes.label(), theme.text, Align::right, right_room});
}

void draw_tree_search(Canvas& canvas, const Box& area, const ReplicaRepair& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{area};
  const Box all = area.middle(960, sizes.margin());
  const float pitch = all.width / ReplicaRepair::rows, side = pitch - sizes.pick(8, 5, 3);
  const float photo_height = std::min(1.2f * side, area.height / 6);
  const float photos_y = area.bottom() - sizes.margin() - 18 - photo_height;
  const float top = area.y + sizes.pick(36, 22, 22);
  const Box tree{all.x, top, all.width, photos_y - top - sizes.pick(24, 18, 16)};
  draw_merkle_tree(canvas, tree, all, model);
  for (std::uint32_t index = tree_size; index >= 1; --index) {
    const Command check{model.check_id(index), {}};
    if (model.has_compared(index) || canvas.has_cue("won") || !kit::can_touch(canvas, model, check))
      continue;
    // Siblings may be closer than a finger is wide, so their targets extend away from each other.
    const ImVec2 at = tree_position(tree, index);
    const float shift =
        index == 1 ? 0 : std::max(0.f, 20 - std::abs(at.x - tree_position(tree, index / 2).x));
    const bool is_hovered = kit::tap_target(
        canvas, model, Box::around({at.x + (index % 2 == 0 ? -shift : shift), at.y}, 0, 0),
        {check, model.controls().find(check.id)->label});
    canvas.disc(at, std::min(14.f, pitch / 2 - 1) + (is_hovered ? 2.f : 0.f), theme.accent.fill);
    canvas.text(at, "?", {sizes.label_strong(), theme.accent.ink, Align::center});
  }
  for (std::uint32_t row = 0; row < ReplicaRepair::rows; ++row) {
    const Box photo{all.x + pitch * (static_cast<float>(row) + 0.5f) - side / 2, photos_y, side,
                    photo_height};
    // Every photo is drawn in its first version, which gives nothing away.
    const bool is_found = model.is_known_to_differ(ReplicaRepair::rows + row);
    if (is_found) canvas.rounded(photo.inset_by(-3), theme.red.fill, 4);
    draw_row_copy(canvas, photo, row, {.version = 1});
    if (is_found || pitch >= 24) {
      canvas.text({photo.center().x, photo.bottom() + 12}, phrase({row + 1}),
                  {is_found ? TextSize::small_strong : TextSize::small,
                   is_found ? theme.red.text : theme.text_soft, Align::center});
    }
  }
}

}  // namespace microsims
