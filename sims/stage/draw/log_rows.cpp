#include "stage/draw/log_rows.hpp"

#include <algorithm>

#include "stage/model/text.hpp"

namespace microsims {
namespace {

constexpr float cell_gap = 3, log_head_width = 164, least_cell = 27, widest_cell = 36,
                widest_row_pitch = 92;

}  // namespace

void draw_log_cell(const Canvas& canvas, const Box& box, const LogCell& cell) {
  const Theme& theme = canvas.theme();
  const Hue& hue = cell.hue.fill ? cell.hue : theme.teal;
  ImDrawList& ink = canvas.ink();
  const auto fill = [&](float share, ImU32 colour) {
    ink.AddRectFilled(box.low(), {box.x + box.width * share, box.bottom()}, colour, 4);
  };
  const auto edge = [&](ImU32 colour, float thickness) {
    ink.AddRect(box.low(), box.high(), colour, 4, 0, thickness);
  };
  ImU32 text = theme.text;
  switch (cell.state) {
    case LogCell::missing:
      edge(faded(theme.line, 0.45f), 1);
      return;
    case LogCell::received:
      fill(1, theme.card);
      if (cell.share > 0) fill(cell.share, faded(hue.fill, 0.45f));
      edge(hue.edge, 1.75f);
      break;
    case LogCell::applied:
      fill(1, hue.fill);
      edge(hue.edge, 1);
      text = hue.ink;
      break;
    case LogCell::lost:
      fill(1, theme.card);
      edge(theme.red.text, 1.75f);
      draw_cross(canvas, box.centre(), box.height * 0.34f, faded(theme.red.text, 0.35f));
      text = theme.red.text;
      break;
  }
  canvas.text(
      box.centre(), cell.label,
      {.size = TextSize::small, .colour = text, .align = Align::centre, .room = box.width - 4});
  if (cell.marked) {
    ink.AddRectFilled({box.x + 3, box.bottom() + 2}, {box.right() - 3, box.bottom() + 5},
                      theme.orange.text, 1.5f);
  }
  if (cell.ticked) {
    // A low cell has words close above it.
    const ImVec2 at{box.right() - 2, box.y + (box.height < 24 ? 4.f : 0.f)};
    canvas.disc(at, 6, theme.green.fill, theme.region, 1.25f);
    draw_tick(canvas, at, 3, theme.green.ink);
  }
}

LogRows::LogRows(const Box& box, int nodes, std::size_t longest)
    : box_(box), nodes_(nodes), narrow_(box.width < three_abreast - 24) {
  pitch_ = std::min(box.height / static_cast<float>(nodes), widest_row_pitch);
  radius_ = std::min(narrow_ ? 16.f : 20.f, pitch_ * 0.36f);
  leader_x_ = box.x + box.width * (narrow_ ? 0.2f : 0.18f);
  replica_x_ = leader_x_ + box.width * (narrow_ ? 0.19f : 0.15f);
  heads_x_ = replica_x_ + radius_ + 10;
  logs_x_ = heads_x_ + (narrow_ ? 0 : log_head_width);
  const float width = box.right() - logs_x_;
  cells_ = static_cast<std::size_t>((width + cell_gap) / (least_cell + cell_gap));
  cell_ = std::min((width + cell_gap) / static_cast<float>(cells_) - cell_gap, widest_cell);
  first_ = longest > cells_ ? longest - cells_ : 0;
}

void LogRows::arrange(const Canvas& canvas, ClusterPicture& cluster, Text client, const Hue& hue,
                      int leader) const {
  cluster.nodes.push_back(
      {.centre = {box_.x + radius_ + 3, y(0) + pitch_ * 0.5f * (static_cast<float>(nodes_) - 1)},
       .radius = radius_ + 3,
       .hue = hue,
       .label = client});
  for (int node = 0; node < nodes_; ++node) {
    DrawnNode stand;
    stand.centre = {canvas.glide(phrase({"log ", node}), node == leader ? leader_x_ : replica_x_),
                    y(node)};
    stand.radius = radius_;
    stand.crown = node == leader;
    stand.crown_side = {-0.8f, -1};
    stand.crown_width = 0.9f;
    cluster.nodes.push_back(stand);
  }
}

void LogRows::draw(const Canvas& canvas, int node, const Head& head,
                   Callback<LogCell(std::size_t entry)> cell) const {
  const TextStyle name{.size = TextSize::small};
  TextStyle words{.size = TextSize::small, .colour = head.colour};
  Box place{logs_x_, y(node) - 13, cell_, 26};
  if (narrow_) {
    place.height = std::clamp(pitch_ - 26, 17.f, 24.f);
    place.y = y(node) + 6 - place.height / 2;
    const float line = place.y - (pitch_ < 50 ? 9.f : 13.f);
    words.align = Align::right;
    words.room = box_.right() - heads_x_;
    // The name gives way: the node beside it has its number.
    const float both =
        canvas.text_width(head.name, name.size) + canvas.text_width(head.words, words.size);
    if (both + 8 <= words.room) canvas.text({heads_x_, line}, head.name, name);
    canvas.text({box_.right(), line}, head.words, words);
  } else {
    words.room = log_head_width - 4;
    canvas.text({heads_x_, y(node) - 8}, head.name, name);
    canvas.text({heads_x_, y(node) + 9}, head.words, words);
  }
  for (std::size_t i = 0; i < cells_; ++i, place.x += cell_ + cell_gap) {
    draw_log_cell(canvas, place, cell(first_ + i));
  }
}

}  // namespace microsims
