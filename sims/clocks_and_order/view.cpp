#include "clocks_and_order/view.hpp"

#include <algorithm>
#include <cmath>

#include "clocks_and_order/text_lists.hpp"

namespace microsims {

namespace texts = clocks_and_order_texts;

namespace {

using distributed::Order, distributed::simulation::to_milliseconds;

// A logical clock's current value, or how far off a physical clock is.
std::string clock_note(const ClocksAndOrder& model, NodeId node) {
  if (model.stamp() != Stamp::lamport && model.stamp() != Stamp::vector) {
    const double ahead = to_milliseconds(model.offset(node));
    return ahead > 0 ? fill(texts::clock_ahead, {{"time", ms_text(ahead)}})
                     : std::string{texts::clock_right};
  }
  std::string value = model.stamp() == Stamp::lamport ? "0" : "[0,0,0]";
  for (std::size_t i = model.copies().events().events().size(); i-- > 0;) {
    if (model.event(i).node != node) continue;
    value = model.timestamp(i);
    break;
  }
  return model.stamp() == Stamp::lamport ? fill(texts::clock_counter, {{"count", value}}) : value;
}

// Returns the space for the headlines.
Box draw_node_card(const Canvas& canvas, const Box& card, const ClocksAndOrder& model, NodeId node,
                   bool is_one_row) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  kit::draw_panel(
      canvas, card,
      {.hue = model.chosen() == node && !canvas.has_cue("task") ? theme.accent : Hue{}});
  canvas.obstacles().push_back(card);
  const Box inside = card.inset_by(is_one_row ? sizes.pick(7, 4, 4) : sizes.pick(12, 7, 6));
  const float row = sizes.pick(28, 20, 19), y = inside.y + 8;
  const std::string title =
      sizes.is_phone() || is_one_row || canvas.has_cue("task")
          ? std::string{model.editor(node)}
          : fill(texts::card_title,
                 {{"editor", model.editor(node)}, {"node", node_name(static_cast<int>(node))}});
  canvas.text(
      is_one_row ? ImVec2{card.x + sizes.pick(12, 7, 6), card.center().y} : ImVec2{inside.x, y},
      title, {sizes.label_strong(), theme.text, Align::left});
  const bool is_skewed =
      model.offset(node) > 0 && model.stamp() != Stamp::lamport && model.stamp() != Stamp::vector;
  if (!is_one_row)
    canvas.text({inside.right(), y}, clock_note(model, node),
                {sizes.label(), is_skewed ? theme.red.text : theme.text_soft, Align::right,
                 std::max(1.f, inside.width - canvas.text_width(title, sizes.label_strong()) - 4)});

  return is_one_row ? Box{inside.x + 50, inside.y, inside.width - 50, inside.height}
                    : Box{inside.x, inside.y + row, inside.width, inside.height - row};
}

void draw_headlines(const Canvas& canvas, const Box& values, const ClocksAndOrder& model,
                    NodeId node, kit::Look look = kit::Look::tinted) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const auto kept = model.copies().values(node, model.stamp());
  if (kept.empty())
    return canvas.muted_text(values.center(), values.width < 80 ? "–" : texts::no_headline.view(),
                             Align::center);
  const kit::Dim noun = kit::as_noun(canvas, kept.size() > 1 ? "conflict" : "write");
  const Hue& hue = kept.size() > 1          ? theme.purple
                   : model.replicas_agree() ? theme.green
                                            : theme.orange;
  const float gap = sizes.pick(4, 4, 1);
  const TextSize size = kept.size() > 2 ? TextSize::small
                        : values.height < 28 || values.width < 70 * static_cast<float>(kept.size())
                            ? sizes.label_strong()
                            : sizes.pick(TextSize::large, TextSize::strong, TextSize::small_strong);
  const float pitch = (values.width + gap) / static_cast<float>(kept.size());
  float x = values.x;
  for (const std::size_t write : kept) {
    kit::draw_pill_in(canvas, {x, values.y, pitch - gap, values.height},
                      {.text = model.headline(write), .hue = hue, .look = look, .size = size});
    x += pitch;
  }
}

// In a task, each card has a Save button, and its headline can be dragged to another card.
void draw_moves(Canvas& canvas, std::span<const Box> cards, Box values, const ClocksAndOrder& model,
                NodeId node) {
  if (canvas.offers(model.save_id(node))) {
    const float width = std::max(40.f, 0.36f * values.width);
    values.width -= width + 4;
    const Box button{values.right() + 4, values.y, width, values.height};
    if (!kit::draw_button(canvas, model, button, {{model.save_id(node), {}}}, texts::save_short,
                          canvas.theme().accent))
      kit::draw_pill_in(canvas, button, {.text = texts::save_short, .look = kit::Look::tinted});
  }
  kit::Draggable headline{phrase({"headline-", node + 1}),
                          fill(texts::headline_of, {{"editor", model.editor(node)}}),
                          values,
                          {}};
  bool can_send = false;
  for (NodeId to = 0; to < cards.size(); ++to) {
    if (to == node) continue;
    headline.spots.push_back({cards[to], {{model.send_id(node, to), {}}, model.editor(to)}});
    can_send |= kit::can_touch(canvas, model, headline.spots.back().action.command);
  }
  const kit::Drag drag = kit::draggable(canvas, model, headline);
  draw_headlines(canvas, values.inset_by(drag.is_hovered || drag.is_lifted ? -2 : 0), model, node,
                 can_send ? kit::Look::solid : kit::Look::tinted);
  if (drag.is_dragged)
    draw_arrow(canvas, LineSegment{values.center(), drag.at}, canvas.theme().accent.fill, 3);
}

struct Verdict {
  std::string words;
  Hue hue{};
};

// A node that has settled two writes. A task replicates nothing, so one that has seen both will do.
std::optional<NodeId> judge_of(const ClocksAndOrder& model, std::size_t a, std::size_t b,
                               bool is_task) {
  if (model.replicas_agree()) return 0;
  for (NodeId node = 0; is_task && node < ClocksAndOrder::nodes; ++node) {
    const auto known = model.copies().known(node);
    if (std::count(known.begin(), known.end(), a) > 0 &&
        std::count(known.begin(), known.end(), b) > 0)
      return node;
  }
  return std::nullopt;
}

// What became of two writes.
Verdict verdict_on(const Canvas& canvas, const ClocksAndOrder& model, std::size_t earlier,
                   std::size_t later) {
  const Theme& theme = canvas.theme();
  const bool is_task = canvas.has_cue("task");
  const StampedEvents& events = model.copies().events();
  const Time done = events.done(model.stamp(), later);
  if (done > model.copies().now()) {
    const double wait = std::round(to_milliseconds(done - model.event(later).at));
    return {fill(texts::verdict_waiting, {{"time", ms_text(wait)}}), theme.gold};
  }
  if (!model.transfers().empty()) return {texts::verdict_replicating};
  const auto judge = judge_of(model, earlier, later, is_task);
  if (!judge) return {texts::verdict_diverged};
  const auto kept = model.copies().values(*judge, model.stamp());
  const auto say = [&](Text words) {
    return fill(words, {{"earlier", model.headline(earlier)},
                        {"later", model.headline(later)},
                        {"winner", model.headline(kept.back())}});
  };
  const bool is_causal = events.happened_before(earlier, later);
  if (is_causal && kept.back() == later) return {say(texts::verdict_replaced), theme.green};
  if (earlier != later && model.stamp() == Stamp::vector)
    return {kept.size() > 2 ? texts::verdict_all_siblings : texts::verdict_siblings, theme.purple};
  if (model.stamp() == Stamp::bounded && kept.back() != later)
    return {say(texts::verdict_overlap), theme.gold};
  const auto lost = is_task ? model.ever_gone(model.stamp()) : model.gone();
  if (std::count(lost.begin(), lost.end(), later) == 0) return {say(texts::verdict_winner)};
  if (is_causal) return {say(texts::verdict_cause_lost), theme.red};
  return {
      say(model.stamp() == Stamp::lamport ? texts::verdict_concurrent_lost : texts::verdict_lost),
      theme.red};
}

// "<", ">" or "=" between two timestamps, or "vs." for vectors that have no order.
std::string_view order_sign(const ClocksAndOrder& model, std::size_t a, std::size_t b) {
  if (model.stamp() == Stamp::bounded) {
    const Time first = model.event(a).bounded.latest, second = model.event(b).bounded.latest;
    return first < second ? "<" : first > second ? ">" : "=";
  }
  const Order order = model.copies().events().compare(model.stamp(), a, b);
  return order == Order::before  ? "<"
         : order == Order::after ? ">"
         : order == Order::equal ? "="
                                 : texts::unordered.view();
}

void draw_comparison(const Canvas& canvas, const Box& strip, const ClocksAndOrder& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const auto writes = model.copies().events().writes();
  const Box first = sizes.is_phone() ? Box{strip.x, strip.y + 3, strip.width, strip.height / 2}
                                     : Box{strip.x, strip.y, strip.width * 0.48f, strip.height};
  const Box second = sizes.is_phone()
                         ? Box{strip.x, first.bottom(), strip.width, strip.height / 2 - 5}
                         : Box{first.right(), strip.y, strip.width * 0.52f, strip.height};
  const TextSize size =
      sizes.pick(TextSize::strong, TextSize::medium_strong, TextSize::small_strong);
  if (writes.size() < 2) {
    const bool waits = !writes.empty() && model.copies().events().done(model.stamp(), writes[0]) >
                                              model.copies().now();
    canvas.text(first.center(), texts::clock_names[static_cast<std::size_t>(model.stamp())],
                {sizes.value(), theme.text, Align::center});
    canvas.text(second.center(),
                waits ? verdict_on(canvas, model, writes[0], writes[0]).words
                      : std::string{model.stamp() == Stamp::vector ? texts::rule_vector
                                                                   : texts::rule_highest},
                {size, theme.text_soft, Align::center, second.width - 12});
    return;
  }
  // Siblings are the news for as long as the nodes keep them.
  const auto kept = model.copies().values(0, model.stamp());
  const auto& compared = kept.size() > 1 && model.replicas_agree() ? kept : writes;
  const std::size_t later = compared.back();
  // A write that lost is compared with the one that beat it.
  const bool has_lost = model.replicas_agree() && kept.size() == 1 && kept[0] != later;
  const std::size_t earlier = has_lost ? kept[0] : compared[compared.size() - 2];
  const std::string formula =
      phrase({model.timestamp(earlier), "  ", order_sign(model, earlier, later), "  ",
              model.timestamp(later)});
  const float width = std::min(canvas.text_width(formula, sizes.value()), first.width - 140);
  const auto [x, y] = first.center();
  if (width < first.width - 140) {
    const float last_width = canvas.text_width(model.timestamp(later), sizes.value());
    highlight_leading_entry(canvas, model, earlier, {x - width / 2, y}, sizes.value());
    highlight_leading_entry(canvas, model, later, {x + width / 2 - last_width, y}, sizes.value());
  }
  canvas.text({x, y}, formula, {sizes.value(), theme.text, Align::center, width + 1});
  const auto lost = model.ever_gone(model.stamp());
  for (const std::size_t write : {earlier, later}) {
    kit::Pill pill = write_pill(theme, model, write, lost);
    pill.align = write == earlier ? Align::right : Align::left;
    pill.size = sizes.label_strong();
    kit::draw_pill(canvas, {x + (write == earlier ? -1.f : 1.f) * (width / 2 + 12), y}, pill);
  }
  const Verdict verdict = verdict_on(canvas, model, earlier, later);
  canvas.text(second.center(), verdict.words,
              {size, kit::text_color(theme, verdict.hue), Align::center, second.width - 12});
}

bool is_sibling(const ClocksAndOrder& model, std::size_t write) {
  for (NodeId node = 0; node < ClocksAndOrder::nodes; ++node) {
    const auto kept = model.copies().values(node, model.stamp());
    if (kept.size() > 1 && std::count(kept.begin(), kept.end(), write) > 0) return true;
  }
  return false;
}

}  // namespace

kit::Mood editor_mood(const ClocksAndOrder& model, NodeId node) {
  for (const std::size_t write : model.ever_gone(model.stamp())) {
    if (model.event(write).node == node) return kit::Mood::upset;
  }
  const auto kept = model.copies().values(node, model.stamp());
  if (kept.size() > 1) return kit::Mood::worried;
  return !kept.empty() && model.event(kept[0]).node == node ? kit::Mood::happy : kit::Mood::calm;
}

kit::Pill write_pill(const Theme& theme, const ClocksAndOrder& model, std::size_t write,
                     const ClocksAndOrder::Writes& lost) {
  NodeId holders = 0;
  for (NodeId node = 0; node < ClocksAndOrder::nodes; ++node) {
    const auto kept = model.copies().values(node, model.stamp());
    holders += std::count(kept.begin(), kept.end(), write) > 0;
  }
  const bool is_lost = std::count(lost.begin(), lost.end(), write) > 0;
  const Hue hue = is_lost                           ? theme.red
                  : holders == 0                    ? Hue{}
                  : is_sibling(model, write)        ? theme.purple
                  : holders == model.participants() ? theme.green
                                                    : theme.orange;
  return {.text = model.headline(write),
          .hue = hue,
          .look = holders > 0 ? kit::Look::solid : kit::Look::outlined,
          .is_struck = is_lost};
}

void highlight_leading_entry(const Canvas& canvas, const ClocksAndOrder& model, std::size_t write,
                             ImVec2 start, TextSize size) {
  const NodeId writer = model.event(write).node;
  if (!is_sibling(model, write)) return;
  const std::string text = model.timestamp(write);
  std::size_t from = 1;
  for (NodeId node = 0; node < writer; ++node) from = text.find(',', from) + 1;
  const float left = canvas.text_width(text.substr(0, from), size),
              right = canvas.text_width(text.substr(0, text.find_first_of(",]", from)), size),
              height = canvas.line_height(size);
  canvas.rounded({start.x + left - 1.5f, start.y - height / 2, right - left + 3, height},
                 faded(canvas.theme().gold.fill, 0.45f), 3);
}

void ClocksView::draw(Canvas& canvas, const Box& area, const ClocksAndOrder& model) {
  const kit::Sizes sizes{area};
  const bool is_task = canvas.has_cue("task");
  const bool has_strip = !is_task || area.height >= 300;
  const Box strip = has_strip ? kit::draw_strip_rule(canvas, area, sizes.pick(60, 40, 50))
                              : Box{0, area.bottom()};
  const Box stage =
      Box{area.x, area.y, area.width, strip.y - area.y}.inset_by(sizes.pick(16, 8, 6));
  const NodeId lanes = is_cleo_a_bystander(canvas, model) ? 2 : 3;
  const NodeId count = is_task ? lanes : ClocksAndOrder::nodes;
  const float card_width = sizes.pick(std::min(230.f, 0.28f * stage.width), 190,
                                      (stage.width + 4) / static_cast<float>(count) - 4);
  const float card_height =
      sizes.pick(std::min(92.f, stage.height / 4),
                 std::min(is_task ? 62.f : 56.f, stage.height / 3 - (is_task ? 8.f : 16.f)),
                 is_task ? 60 : 52);
  Box diagram =
      sizes.is_phone()
          ? Box{stage.x, stage.y + card_height + 4, stage.width, stage.height - card_height - 4}
          : Box{stage.x, stage.y, stage.width - card_width - 12, stage.height};
  const float cleo_height = sizes.pick(40, 28, 14), cleo_y = stage.bottom() - cleo_height;
  if (lanes < count) {
    diagram.height -= cleo_height + sizes.pick(8, 4, 2);
    canvas.text({diagram.x + sizes.pick(16, 10, 5), cleo_y + cleo_height / 2}, texts::cleo_hidden,
                {TextSize::small, canvas.theme().text_soft, Align::left, diagram.width - 20});
  }
  std::vector<Box> cards, values;
  for (NodeId node = 0; node < count; ++node) {
    cards.push_back(sizes.is_phone() ? Box{stage.x + static_cast<float>(node) * (card_width + 4),
                                           stage.y, card_width, card_height}
                    : node == lanes
                        ? Box{stage.right() - card_width, cleo_y, card_width, cleo_height}
                        : Box{stage.right() - card_width,
                              lane_y(canvas, diagram, node, lanes) - card_height / 2, card_width,
                              card_height});
    values.push_back(
        draw_node_card(canvas, cards.back(), model, node, node == lanes && !sizes.is_phone()));
  }
  for (NodeId node = 0; node < count; ++node)
    is_task ? draw_moves(canvas, cards, values[node], model, node)
            : draw_headlines(canvas, values[node], model, node);
  if (has_strip) draw_comparison(canvas, strip, model);
  draw_event_diagram(canvas, diagram, model);
  if (!is_task) handle_free_play(canvas, cards, model);
}

// Selecting a card saves a headline there, and dragging from it to another card sends a message.
void ClocksView::handle_free_play(Canvas& canvas, std::span<const Box> cards,
                                  const ClocksAndOrder& model) {
  const auto use = [&](int node, const char* button) {
    if (static_cast<int>(model.chosen()) != node) canvas.set("node", phrase({node + 1}));
    canvas.press(button);
  };
  int held = nobody, under = nobody;
  for (NodeId node = 0; node < ClocksAndOrder::nodes; ++node) {
    const int index = static_cast<int>(node);
    const Box& card = cards[node];
    if (card.contains(canvas.pointer())) under = index;
    const Interaction touch = canvas.touch(phrase({"card ", node}), card);
    if (touch.held) held = index;
    if (touch.hovered && !touch.held && !canvas.still_over_clicked())
      canvas.tooltip(
          canvas.call_to_action(fill(texts::tip_save, {{"editor", model.editor(node)}})));
    if (touch.clicked) use(index, "write");
  }
  if (held == nobody && dragged_from_ != nobody && under != nobody && under != dragged_from_) {
    canvas.set("to", phrase({under + 1}));
    use(dragged_from_, "send");
  }
  dragged_from_ = held;
  if (held != nobody && under != held)
    draw_arrow(canvas,
               LineSegment{cards[static_cast<std::size_t>(held)].center(), canvas.pointer()},
               canvas.theme().accent.fill);
}

}  // namespace microsims
