#include "stage/diagrams/legend.hpp"

#include <algorithm>

#include "stage/diagrams/colors.hpp"
#include "stage/draw/shapes.hpp"

namespace microsims {
namespace {

constexpr float wide_gap = 24, tight_gap = 12, legend_row_height = 20;

float symbol_width(Sign sign) {
  return sign == Sign::line || sign == Sign::dashes ? 30.f : 20.f;
}

float width_of(const Canvas& canvas, const LegendEntry& entry) {
  return symbol_width(entry.sign) + canvas.text_width(entry.words, TextSize::small);
}

void draw_symbol(const Canvas& canvas, ImVec2 at, const LegendEntry& entry) {
  const Hue& hue = entry.hue;
  const ImU32 line_color = stroke_color(canvas.theme(), hue);
  const ImVec2 center{at.x + 7, at.y};
  switch (entry.sign) {
    case Sign::disc:
      canvas.disc(center, 5, hue.fill, hue.edge, 1);
      break;
    case Sign::line:
      canvas.draw_list().AddLine(at, {at.x + 23, at.y}, line_color, 2.25f);
      break;
    case Sign::dashes:
      draw_dashes(canvas, {at, {at.x + 23, at.y}}, line_color, 1.75f, 5);
      break;
    case Sign::cross:
      draw_cross(canvas, center, 5, hue.text);
      break;
    case Sign::square:
      canvas.draw_list().AddRectFilled({center.x - 5, center.y - 5}, {center.x + 5, center.y + 5},
                                       hue.fill, 1);
      break;
  }
}

}  // namespace

std::vector<ImVec2> lay_out_legend(const Canvas& canvas, const Box& box,
                                   const std::vector<LegendEntry>& entries) {
  const auto row_width = [&](std::size_t from, std::size_t to, float gap) {
    float width = -gap;
    for (std::size_t i = from; i < to; ++i) width += width_of(canvas, entries[i]) + gap;
    return width;
  };
  const std::size_t count = entries.size();
  const float gap = row_width(0, count, wide_gap) > box.width ? tight_gap : wide_gap;
  // Fill rows greedily.
  std::vector<std::size_t> row_ends;
  for (std::size_t from = 0; from < count;) {
    std::size_t to = from + 1;
    while (to < count && row_width(from, to + 1, gap) <= box.width) ++to;
    row_ends.push_back(to);
    from = to;
  }
  std::vector<ImVec2> places;
  float y = box.center().y - legend_row_height * (static_cast<float>(row_ends.size()) - 1) / 2;
  std::size_t from = 0;
  for (const std::size_t to : row_ends) {
    float x = box.center().x - row_width(from, to, gap) / 2;
    for (; from < to; ++from) {
      places.push_back({x, y});
      x += width_of(canvas, entries[from]) + gap;
    }
    y += legend_row_height;
  }
  return places;
}

void draw_legend(const Canvas& canvas, const Box& box, const std::vector<LegendEntry>& entries) {
  const auto places = lay_out_legend(canvas, box, entries);
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const LegendEntry& entry = entries[i];
    const ImVec2 at = places[i];
    draw_symbol(canvas, at, entry);
    canvas.muted_text({at.x + symbol_width(entry.sign), at.y}, entry.words);
  }
}

}  // namespace microsims
