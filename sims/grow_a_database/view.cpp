#include "grow_a_database/view.hpp"

#include <algorithm>
#include <cmath>

#include "grow_a_database/text_lists.hpp"
#include "stage/diagrams/kit/kit.hpp"

namespace microsims {
namespace {

namespace texts = grow_a_database_texts;

// Each metric's name, value and target. A narrow strip leaves out one that is on target.
void draw_metrics(const Canvas& canvas, const Box& box, const GrowADatabase& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const std::vector<Fact> facts = model.live_metrics();
  std::vector<Named> metrics{std::begin(texts::gauge_tips), std::end(texts::gauge_tips)};
  const bool is_task = canvas.has_cue("task");
  for (const std::string_view id : {"staleShare", "atRisk", "answeredShare"}) {
    const bool is_untaught = is_task && id == "staleShare";
    const bool has_room = box.width >= 440 || metrics.size() <= 4;
    if ((has_room && !is_untaught) || find_fact(facts, id).tone == Tone::bad) continue;
    std::erase_if(metrics, [id](const Named& metric) { return metric.id == id; });
  }
  const float gap = sizes.pick(8, 4, 2), line = sizes.pick(23, 17, 16);
  const float pitch = (box.width + gap) / static_cast<float>(metrics.size());
  Box cell{box.x, box.y, pitch - gap, box.height};
  for (const auto& [id, tip] : metrics) {
    const Fact& fact = find_fact(facts, id);
    const bool is_bad = fact.tone == Tone::bad;
    const bool has_target = fact.id != "costPerHour" || model.budget() > 0;
    const bool is_good = !is_bad && has_target && fact.value;
    const auto [x, y] = cell.center();
    const float room = cell.width - 2;
    canvas.fill(cell, is_bad ? kit::tint_color(theme, theme.red) : theme.card, 8);
    canvas.muted_text({x, y - line}, fact.label, Align::center, room);
    canvas.text({x, y}, value_text(fact),
                {sizes.pick(TextSize::large, TextSize::strong, TextSize::small_strong),
                 is_bad    ? theme.red.text
                 : is_good ? theme.green.text
                           : theme.text,
                 Align::center, room});
    const std::string limit = model.target_text(id);
    const std::string target = has_target ? fill(texts::goal, {{"limit", limit}}) : limit;
    const bool is_rising = fact.id == "p99Ms" && !model.measuring() && model.is_rising();
    canvas.muted_text({x, y + line},
                      is_rising          ? std::string{texts::rising.view()}
                      : cell.width > 104 ? target
                                         : limit,
                      Align::center, room);
    if (canvas.is_hovered(cell)) canvas.tooltip(tip);
    cell.x += pitch;
  }
}

// Lists the tuning that has no card in this task, since the diagram can't show it.
void draw_tuning(const Canvas& canvas, const Box& row, const GrowADatabase& model) {
  float right = row.right();
  for (const Remedy remedy : {Remedy::column, Remedy::pool, Remedy::index}) {
    if (!is_in_use(model.database().setup(), remedy) || canvas.offers(control_id(remedy, false)))
      continue;
    const ImVec2 at{right, row.center().y};
    const kit::Pill pill{.text = texts::remedies[static_cast<int>(remedy)].label,
                         .hue = canvas.theme().green,
                         .look = kit::Look::tinted,
                         .size = kit::Sizes{canvas.region()}.label_strong(),
                         .align = Align::right};
    if (kit::pill_bounds(canvas, at, pill).x < row.x) return;
    right = kit::draw_pill(canvas, at, pill).x - 5;
  }
}

// Removes a band from the bottom of `box`, along with the gap above it.
Box take_bottom(Box& box, float height, float gap) {
  box.height -= height + gap;
  return {box.x, box.bottom() + gap, box.width, height};
}

}  // namespace

void GrowADatabaseView::draw(Canvas& canvas, const Box& area, const GrowADatabase& model) {
  const kit::Sizes sizes{area};
  Box rest = area.inset_by(sizes.pick(20, 10, 5));
  const float gap = sizes.pick(canvas.has_cue("task") ? 14 : 20, 8, area.height >= 340 ? 10 : 3);
  const std::size_t cards = remedy_cards(canvas).size();
  const bool is_task = canvas.has_cue("task"), can_grow = is_task && canvas.offers("grow");
  const float count = static_cast<float>(cards + can_grow);
  if (is_task && !canvas.has_cue("targets")) {
    // A step's few moves go in a row, whose room stays while a prediction hides them.
    Box row = take_bottom(rest, sizes.pick(56, 42, 42), gap).middle(280 * std::max(count, 1.f));
    const float pitch = row.width / std::max(count, 1.f);
    if (can_grow) {
      kit::draw_button(canvas, model, {row.x, row.y, pitch - 5, row.height}, {{"grow", {}}},
                       texts::grow, canvas.theme().accent);
      row = {row.x + pitch, row.y, row.width - pitch, row.height};
    }
    if (cards > 0) draw_remedy_cards(canvas, row, 3, model);
  } else if (cards > 0 && sizes.is_phone()) {
    const float height = std::ceil(count / 3) * std::clamp(0.123f * area.height, 34.f, 44.f);
    draw_remedy_cards(canvas, take_bottom(rest, height, gap), 3, model);
  } else if (cards > 0) {
    const float width = std::clamp(0.29f * area.width, 200.f, 272.f);
    draw_remedy_cards(
        canvas, {rest.right() - width, rest.y, width, std::min(rest.height, 58 * count)}, 1, model);
    rest.width -= width + sizes.pick(24, 14, 0);
  }
  // The story's steps are only about keeping up, which the customers' faces show.
  if (!is_task || canvas.has_cue("targets"))
    draw_metrics(canvas, take_bottom(rest, sizes.pick(78, 56, 50), gap), model);
  draw_cpu_demand(
      canvas,
      take_bottom(rest, sizes.pick(84, 58, count <= 3 && area.height >= 260 ? 56 : 47), gap),
      model);
  if (is_task && rest.height >= 110)
    draw_tuning(canvas, take_bottom(rest, sizes.pick(26, 22, 22), sizes.pick(6, 3, 3)), model);
  if (rest.height >= 52) draw_request_path(canvas, rest, model);
}

}  // namespace microsims
