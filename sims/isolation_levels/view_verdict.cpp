// Draws the rule that the transactions must keep and, once they have ended, the checker's verdict.

#include "isolation_levels/view.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::isolation_levels_sim {
namespace {

std::string serial_text(const IsolationLevels& model, const tx::Verdict& verdict) {
  const int first = model.schedule().client_of(verdict.order.front());
  return fill(texts::edge_serial, {{"first", IsolationLevels::name(first)},
                                   {"second", IsolationLevels::name(1 - first)}});
}

// Two transactions, with a labeled arrow from the one that must come first for each dependency.
void draw_order(const Canvas& canvas, const Box& box, const IsolationLevels& model,
                const tx::Verdict& verdict) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const Hue& hue = verdict.is_serializable() ? theme.green : theme.red;
  const float radius = sizes.pick(22, 16, 15), y = box.center().y;
  const float ends[] = {box.x + 2 * radius + 5, box.right() - 2 * radius - 5};
  for (const int client : {0, 1}) {
    const ImVec2 at{client == 0 ? box.x + radius : box.right() - radius, y};
    canvas.disc(at, radius, theme.card, hue.text, 2);
    canvas.text(at, IsolationLevels::name(client), {sizes.label_strong(), 0, Align::center});
  }
  const auto draw_edge = [&](int from, float offset, const std::string& label) {
    const float side = offset > 0 ? 1 : -1;
    draw_arrow(canvas, LineSegment{{ends[from], y + offset}, {ends[1 - from], y + offset}},
               hue.text);
    canvas.text({box.center().x, y + offset + side * sizes.pick(13, 10, 9)}, label,
                {sizes.label(), 0, Align::center, ends[1] - ends[0] - 8});
  };
  if (verdict.is_serializable())
    draw_edge(model.schedule().client_of(verdict.order.front()), 0, serial_text(model, verdict));
  constexpr Text reasons[] = {texts::edge_overwrote, texts::edge_read, texts::edge_missed};
  for (const tx::Dependency& edge : verdict.cycle) {
    const int from = model.schedule().client_of(edge.from);
    draw_edge(from, (from == 0 ? -1.f : 1.f) * sizes.pick(7, 4, 4),
              fill(reasons[static_cast<std::size_t>(edge.kind)],
                   {{"first", model.runner(edge.from)}, {"second", model.runner(edge.to)}}));
  }
}

// A heading with a line or two of detail under it, centered in the box.
void draw_heading(const Canvas& canvas, const Box& box, std::string_view title,
                  std::string_view detail, ImU32 title_ink, ImU32 detail_ink) {
  const kit::Sizes sizes{canvas.region()};
  const float pitch = sizes.pick(20, 16, 19), room = box.width - 12;
  std::vector<std::string_view> lines{detail};
  if (box.height >= 3 * pitch) lines = canvas.wrap_lines(detail, room, sizes.label());
  // In a task, the sentence has the detail, so it's left out rather than cut short.
  if (canvas.has_cue("task") && lines.size() == 1 &&
      canvas.text_width(detail, sizes.label()) > room)
    lines.clear();
  if (lines.size() > 2) lines = {lines[0], detail.substr(lines[1].data() - detail.data())};
  float y = box.center().y - pitch * static_cast<float>(lines.size()) / 2;
  canvas.text({box.center().x, y}, title,
              {sizes.is_frame() ? TextSize::small_strong : TextSize::strong, title_ink,
               Align::center, room});
  for (const std::string_view line : lines)
    canvas.text({box.center().x, y += pitch}, line,
                {sizes.label(), detail_ink, Align::center, room});
}

std::string aborted_title(int client) {
  return fill(texts::verdict_aborted, {{"name", IsolationLevels::name(client)}});
}

std::string damage_text(const IsolationLevels& model) {
  return fill(model.current_case().damage, {{"outcome", model.outcome_text()}});
}

// A phone has room for one statement of how things stand.
void draw_banner(const Canvas& canvas, const Box& box, const IsolationLevels& model) {
  const Theme& theme = canvas.theme();
  const Case& words = model.current_case();
  std::string title = labeled(words.outcome, model.outcome_text()),
              detail = labeled(texts::rule, words.rule.view());
  ImU32 ink = theme.text, detail_ink = theme.text_soft;
  if (model.shows_anomaly()) {
    title = labeled(model.anomaly_text(), damage_text(model));
    detail = words.cause.view();
    ink = detail_ink = kit::draw_box(canvas, box, theme.red, kit::Look::solid, 10);
  } else if (const std::optional<int> aborted = model.aborted_client()) {
    title = aborted_title(*aborted);
    detail = model.abort_reason(*aborted);
    ink = detail_ink = kit::draw_box(canvas, box, theme.red, kit::Look::tinted, 10);
  } else if (const std::optional<tx::Verdict>& verdict = model.verdict()) {
    detail = serial_text(model, *verdict);
    ink = detail_ink = kit::draw_box(canvas, box, theme.green, kit::Look::solid, 10);
  }
  if (box.height >= 40) return draw_heading(canvas, box, title, detail, ink, detail_ink);
  canvas.text(box.center(), title, {TextSize::medium_strong, ink, Align::center, box.width - 8});
}

}  // namespace

Box draw_verdict(const Canvas& canvas, const Box& scene, const IsolationLevels& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{scene};
  if (sizes.is_phone()) {
    const float height = scene.height < 260 ? 22 : 46, top = scene.bottom() - height - 4;
    draw_banner(canvas, {scene.x + 6, top, scene.width - 12, height}, model);
    return {scene.x, scene.y, scene.width, top - scene.y};
  }
  const Case& words = model.current_case();
  const Box strip = kit::draw_strip_rule(canvas, scene, sizes.pick(92, 52, 0));
  const std::optional<int> aborted = model.aborted_client();
  const std::optional<tx::Verdict>& verdict = model.verdict();

  const Box middle = strip.middle(strip.width * 0.4f);
  const float margin = sizes.pick(16, 6, 0), side = middle.x - strip.x - 2.5f * margin;
  const float x = strip.x + margin + side / 2, y = strip.center().y;
  canvas.text({x, y - sizes.pick(15, 11, 0)}, words.outcome,
              {sizes.label(), theme.text_soft, Align::center, side});
  canvas.text({x, y + sizes.pick(12, 9, 0)},
              model.shows_anomaly() && model.scenario() <= Anomaly::read_skew
                  ? damage_text(model)
                  : model.outcome_text(),
              {sizes.is_laptop() ? TextSize::title : TextSize::strong,
               model.shows_anomaly() ? theme.red.text : theme.text, Align::center, side});

  const float inset = sizes.pick(10, 5, 0);
  const Box card{strip.right() - margin - side, strip.y + inset, side, strip.height - 2 * inset};
  if (model.shows_anomaly()) {
    const ImU32 ink = kit::draw_box(canvas, card, theme.red, kit::Look::solid, 8);
    draw_heading(canvas, card, model.anomaly_text(), words.cause, ink, ink);
  } else if (verdict) {
    const ImU32 ink = kit::draw_box(canvas, card, theme.green, kit::Look::tinted, 8);
    draw_heading(canvas, card, texts::verdict_fine,
                 aborted ? texts::verdict_rolled_back : texts::verdict_serial, ink, ink);
  } else if (!canvas.has_cue("task")) {
    draw_heading(canvas, card, texts::verdict, texts::verdict_pending, theme.text, theme.text_soft);
  }

  if (aborted) {
    draw_heading(canvas, middle, aborted_title(*aborted), model.abort_reason(*aborted),
                 theme.red.text, theme.text);
  } else if (verdict) {
    draw_order(canvas, middle, model, *verdict);
  } else {
    draw_heading(canvas, middle, texts::rule, words.rule, theme.text, theme.text_soft);
  }
  return {scene.x, scene.y, scene.width, strip.y - scene.y};
}

}  // namespace microsims::isolation_levels_sim
