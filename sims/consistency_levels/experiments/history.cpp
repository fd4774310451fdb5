#include "consistency_levels/experiments/history.hpp"

#include <algorithm>

#include "consistency_levels/text_lists.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace t = consistency_levels_texts;

using distributed::history::Operation;

namespace {

constexpr float least_scale = 11, most_scale = 26;  // so that the shortest bar fits its label

}  // namespace

HistoryRows::HistoryRows(const Canvas& canvas, const Box& box,
                         const distributed::history::History& history)
    : history_(history), box_(box) {
  float name_width = 0;
  for (const Text name : t::people) {
    name_width = std::max(name_width, canvas.text_width(name, TextSize::small) + 10);
  }
  plot_ = {box.x + name_width, box.y, box.width - name_width, box.height};
  for (const Operation& operation : history) {
    to_ = std::max(to_, operation.answered() ? operation.answer : operation.call + 2);
  }
  scale_ = std::clamp(plot_.width / static_cast<float>(to_ + 1), least_scale, most_scale);
  from_ = std::max<std::int64_t>(0, to_ + 1 - static_cast<std::int64_t>(plot_.width / scale_));
}

Box HistoryRows::bar(std::size_t place) const {
  const Operation& operation = history_[place];
  const auto x = [&](std::int64_t time) {
    return plot_.x + scale_ * static_cast<float>(std::max(time, from_) - from_);
  };
  const std::int64_t end = operation.answered() ? operation.answer : to_ + 1;
  const float pitch = box_.height / std::size(t::people);
  const float y = box_.y + pitch * static_cast<float>(operation.client);
  const float left = x(operation.call), height = std::min(pitch - 4, 26.f);
  return {left, y + (pitch - height) / 2, std::min(x(end), plot_.right()) - left, height};
}

void HistoryRows::draw(const Canvas& canvas, const std::vector<std::size_t>& violating,
                       int selected) const {
  const Theme& theme = canvas.theme();
  const float pitch = box_.height / std::size(t::people);
  for (std::uint32_t client = 0; client < std::size(t::people); ++client) {
    const float y = box_.y + pitch * (static_cast<float>(client) + 0.5f);
    canvas.text({box_.x, y}, t::people[client], {.size = TextSize::small});
    canvas.draw_list().AddLine({plot_.x, y}, {plot_.right(), y}, faded(theme.line, 0.5f));
  }
  for (std::size_t place = 0; place < history_.size(); ++place) {
    const Operation& operation = history_[place];
    const Box box = bar(place);
    if (box.width < 4) continue;
    const bool writes = operation.kind == Operation::write;
    const bool bad = std::count(violating.begin(), violating.end(), place) > 0;
    const bool chosen = static_cast<int>(place) == selected;
    Hue hue = writes ? theme.orange : theme.blue;
    if (!operation.answered())
      hue = {mixed(hue.fill, theme.region, 0.7f), hue.edge, theme.text, {}};
    if (bad) hue.edge = theme.red.text;
    if (chosen) hue.edge = theme.text;
    canvas.framed(box, hue, 5, bad || chosen ? 3.f : 1.f);
    const bool knows = writes || operation.answered(), short_word = box.width < 48;
    const std::string value =
        phrase({operation.key > 0 ? "y=" : "", knows ? number_text(operation.value) : "?"});
    canvas.text(box.center(),
                fill(writes ? (short_word ? t::bar_write_brief : t::bar_write)
                            : (short_word ? t::bar_read_brief : t::bar_read),
                     {{"value", value}}),
                {.size = TextSize::small,
                 .color = hue.ink,
                 .align = Align::center,
                 .max_width = box.width - 4});
  }
}

}  // namespace microsims
