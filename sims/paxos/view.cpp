#include "paxos/view.hpp"

#include <algorithm>
#include <array>

#include "stage/diagrams/kit/kit.hpp"

namespace microsims::paxos_sim {
namespace {

// A wide scene has a column of acceptors between two discs. A phone has a row between two bars.
struct PaxosLayout {
  kit::Sizes sizes;
  Box strip;
  std::array<Box, protocol::Cluster::size> nodes{};
  std::array<Box, protocol::proposer_count> tickets{};  // for each proposer's passenger

  /// How far along its link a request waits.
  float envelope_share() const { return sizes.is_phone() ? 0.5f : 0.66f; }

  kit::Path path(NodeId proposer, NodeId acceptor) const {
    const Box &from = nodes[proposer], &to = nodes[acceptor];
    const bool is_a = proposer == proposer_a;
    if (sizes.is_phone()) {
      const ImVec2 end = is_a ? to.top_middle() : to.bottom_middle();
      return kit::straight({end.x, is_a ? from.bottom() : from.y}, end);
    }
    // The links leave the disc at different points, so that their messages don't pile up.
    const float rise = 0.6f * (static_cast<float>(acceptor) - acceptor_ids[1]);
    const float reach = (rise == 0 ? 1 : 0.8f) * (is_a ? 1.f : -1.f), radius = from.width / 2;
    const ImVec2 start{from.center().x + reach * radius, from.center().y + rise * radius};
    return kit::horizontal_curve(start, is_a ? to.left_middle() : to.right_middle());
  }
};

PaxosLayout paxos_layout(const Canvas& canvas, const Box& area) {
  const kit::Sizes sizes{area};
  const bool has_strip = (!canvas.has_cue("task") || canvas.has_cue("ballots")) &&
                         area.height >= (sizes.is_phone() ? 320 : 255);
  PaxosLayout layout{sizes, has_strip ? kit::draw_strip_rule(canvas, area, sizes.pick(52, 34, 30))
                                      : Box{area.x, area.bottom(), area.width, 0}};
  const Box stage =
      Box{area.x, area.y, area.width, layout.strip.y - area.y}.inset_by(sizes.pick(20, 8, 6));
  const ImVec2 middle = stage.center();
  if (sizes.is_phone()) {
    const float bar = std::clamp(0.17f * stage.height, 40.f, 62.f);
    const float width = (stage.width - 12) / 3, height = std::max(68.f, 0.29f * stage.height);
    layout.nodes[proposer_a] = {stage.x, stage.y, stage.width, bar};
    layout.nodes[proposer_b] = {stage.x, stage.bottom() - bar, stage.width, bar};
    for (const NodeId node : proposer_ids)
      layout.tickets[node] = {stage.right() - width, layout.nodes[node].y, width, bar};
    for (const NodeId node : acceptor_ids) {
      const float offset = static_cast<float>(node) - acceptor_ids[1];
      layout.nodes[node] = Box::around({middle.x + offset * (width + 6), middle.y}, width, height);
    }
    return layout;
  }
  const float height = std::min(124.f, (stage.height - 2 * sizes.pick(22, 8, 0)) / 3);
  const float pitch = std::min((stage.height - height) / 2, height + 50);
  const float width = std::clamp(0.3f * stage.width, 170.f, 290.f);
  for (const NodeId node : acceptor_ids) {
    const float offset = static_cast<float>(node) - acceptor_ids[1];
    layout.nodes[node] = Box::around({middle.x, middle.y + offset * pitch}, width, height);
  }
  const float radius = std::min(sizes.pick(44, 31, 0), pitch - height / 2 - 6);
  // What is left beside the acceptors and the envelopes that wait there.
  const float card = std::clamp((stage.width - width) / 2 - sizes.pick(150, 100, 0), 76.f, 170.f);
  const float card_height = std::min({height - 22, sizes.pick(96, 68, 0)});
  for (const NodeId node : proposer_ids) {
    const float x = node == proposer_a ? stage.x + card / 2 : stage.right() - card / 2;
    layout.nodes[node] = Box::around({x, middle.y}, 2 * radius, 2 * radius);
    const float top = std::min(middle.y + radius + 34, stage.bottom() - card_height);
    layout.tickets[node] = {x - card / 2, top, card, card_height};
  }
  return layout;
}

/// Each passenger has a color, which the proposer that wants that passenger shares.
Hue value_hue(const Theme& theme, protocol::Value value) {
  return value == ann ? theme.orange : theme.purple;
}

const char* noun_of(protocol::Value value) {
  return value == ann ? "write" : "conflict";
}

Hue message_hue(const Theme& theme, const protocol::Message* message) {
  if (!message) return {};
  if (message->kind == protocol::Message::Kind::reject) return theme.red;
  return message->proposal.exists() ? value_hue(theme, message->proposal.value) : theme.blue;
}

bool includes(protocol::AcceptorSet set, NodeId acceptor) {
  return (set & protocol::only(acceptor - acceptor_ids[0])) != 0;
}

/// Draws a card that crashes or restarts a node.
void draw_node_card(Canvas& canvas, const Paxos& model, const Box& box, const Hue& hue,
                    const kit::Click& click, bool is_up) {
  const Theme& theme = canvas.theme();
  if (kit::make_clickable(canvas, model, box, click)) {
    canvas.rounded(box.inset_by(-3), faded(theme.line, 0.25f), 12);
  }
  if (is_up) {
    kit::draw_panel(canvas, box, {.hue = hue});
  } else {
    kit::draw_box(canvas, box, theme.red, kit::Look::dashed, 10);
  }
  canvas.obstacles().push_back(box);
}

kit::Click crash_or_restart(const Canvas& canvas, const Paxos& model, NodeId node) {
  if (!canvas.offers(Paxos::control_of(node))) return {};
  return {.control = Paxos::control_of(node),
          .tip = fill(model.cluster().up(node) ? texts::crash_tip : texts::restart_tip,
                      {{"node", Paxos::name(node)}})};
}

void draw_acceptor(Canvas& canvas, const PaxosLayout& layout, const Paxos& model, NodeId node) {
  const Theme& theme = canvas.theme();
  const kit::Sizes& sizes = layout.sizes;
  const Box& box = layout.nodes[node];
  // Not a structured binding, which Clang 14 can't capture.
  const auto promised = model.cluster().acceptor(node).promised;
  const auto accepted = model.cluster().acceptor(node).accepted;
  const bool is_up = model.cluster().up(node);
  const Hue hue = accepted.exists() ? value_hue(theme, accepted.value)
                  : promised != 0   ? theme.blue
                                    : Hue{};
  if (canvas.has_cue("reporters") && canvas.has_cue("won") &&
      model.cluster().report(proposer_b, node).exists()) {
    const kit::Dim dim = kit::as_noun(canvas, "good");
    canvas.rounded(box.inset_by(-4), theme.green.fill, 13);
  }
  const kit::Touch erase{{Paxos::erase_control(node), {}},
                         fill(texts::erase, {{"name", Paxos::short_name(node)}})};
  if (canvas.has_cue("disks") && kit::tap_target(canvas, model, box, erase))
    canvas.rounded(box.inset_by(-3), faded(theme.red.fill, 0.4f), 12);
  const bool has_forgotten = promised == 0 && includes(model.seat().erased, node);
  draw_node_card(canvas, model, box, sizes.is_phone() ? Hue{} : hue,
                 crash_or_restart(canvas, model, node), is_up);

  const auto filled = [&](Text words) {
    return fill(words, {{"name", Paxos::short_name(node)},
                        {"promised", promised},
                        {"ballot", accepted.ballot},
                        {"value", Paxos::value_name(accepted.value)}});
  };
  const ImU32 title_color = is_up && !has_forgotten ? theme.text : theme.red.text;
  const ImU32 promise_color = promised != 0 ? theme.blue.text : theme.text_soft;
  const ImU32 value_color = accepted.exists() ? hue.text : theme.text_soft;
  const float middle = box.center().y;
  if (sizes.is_phone()) {
    const float x = box.center().x, spread = box.height / 2 - 12, room = box.width - 8;
    canvas.text({x, middle - spread}, filled(texts::acceptor),
                {TextSize::small_strong, title_color, Align::center, room});
    const bool has_room =
        canvas.text_width(filled(texts::promised_long), TextSize::small) <= room + 4;
    canvas.text({x, middle + spread},
                filled(promised == 0 ? texts::no_promise
                       : has_room    ? texts::promised_long
                                     : texts::promised_short),
                {TextSize::small, promise_color, Align::center, room + 4});
    if (!is_up) {
      const ImVec2 corner{box.right() - 7, box.y + 1};
      canvas.disc(corner, 8, theme.red.fill);
      draw_cross(canvas, {corner.x - 0.5f, corner.y - 0.5f}, 3, theme.red.ink);
    }
    const Box slot = Box::around(box.center(), room - 4, 2 * spread - 22);
    if (!accepted.exists()) {
      canvas.fill(slot, theme.region, 6);
      canvas.muted_text(slot.center(), texts::no_value, Align::center, slot.width);
      return;
    }
    const ImU32 ink = kit::draw_box(canvas, slot, hue, kit::Look::solid);
    const Text name = Paxos::value_name(accepted.value);
    const float pad = slot.width >= 100 ? 7 : 2;
    canvas.text({slot.x + pad, middle}, name, {TextSize::strong, ink});
    canvas.text({slot.right() - pad, middle}, filled(texts::ballot),
                {TextSize::small, ink, Align::right,
                 slot.width - 2 * pad - 2 - canvas.text_width(name, TextSize::strong)});
    return;
  }

  float left = box.x + sizes.pick(14, 10, 0);
  if (box.width >= 210) {
    const float radius = sizes.pick(26, 15, 0);
    kit::draw_node(canvas, {.center = {left + radius + 2, middle},
                            .radius = radius,
                            .hue = hue,
                            .value = Paxos::short_name(node),
                            .is_down = !is_up});
    left += 2 * radius + sizes.pick(20, 16, 0);
  }
  const float pitch = std::min(28.f, (box.height - 8) / 3), right = box.right() - 8;
  canvas.text({left, middle - pitch},
              filled(!is_up          ? texts::acceptor_down
                     : has_forgotten ? texts::acceptor_erased
                                     : texts::acceptor),
              {sizes.pick(TextSize::strong, TextSize::small_strong, TextSize::small_strong),
               title_color, Align::left, right - left});
  const float column = left + sizes.pick(8, 6, 0) +
                       std::max(canvas.text_width(texts::promised, sizes.label()),
                                canvas.text_width(texts::accepted, sizes.label()));
  const auto row = [&](float y, Text label, bool is_set, Text words, ImU32 color) {
    canvas.text({left, y}, label, {sizes.label(), theme.text_soft});
    canvas.text({column, y}, filled(is_set ? words : texts::nothing),
                {is_set ? sizes.label_strong() : sizes.label(), color, Align::left,
                 std::max(1.f, right - column)});
  };
  row(middle, texts::promised, promised != 0, texts::promised_ballot, promise_color);
  row(middle + pitch, texts::accepted, accepted.exists(), texts::accepted_value, value_color);
}

void draw_proposer(Canvas& canvas, const PaxosLayout& layout, const Paxos& model, NodeId node) {
  const Theme& theme = canvas.theme();
  const kit::Sizes& sizes = layout.sizes;
  const Box& box = layout.nodes[node];
  const protocol::Proposer& self = model.cluster().proposer(node);
  const bool is_up = model.cluster().up(node), has_ballot = self.phase != Phase::idle;
  const Hue hue = value_hue(theme, self.wanted);
  const ImU32 status_color = !is_up || self.phase == Phase::rejected ? theme.red.text
                             : has_ballot                            ? theme.text
                                                                     : theme.text_soft;
  const std::string wants = fill(texts::wants, {{"value", Paxos::value_name(self.wanted)}});
  if (sizes.is_phone()) {
    Box bar = box;
    if (model.is_chosen(node)) bar.width -= layout.tickets[node].width + 6;
    draw_node_card(canvas, model, bar, hue, crash_or_restart(canvas, model, node), is_up);
    const float y = bar.center().y, radius = std::min(18.f, bar.height / 2 - 5);
    const ImVec2 badge{bar.x + 7 + radius, y};
    canvas.disc(badge, radius, hue.fill);
    canvas.text(badge, Paxos::short_name(node), {TextSize::strong, hue.ink, Align::center});
    const float left = badge.x + radius + 8, room = bar.right() - 6 - left;
    const std::string ballot = fill(texts::ballot, {{"ballot", self.ballot}});
    canvas.text({left, y - 8}, has_ballot ? phrase({wants, " · ", ballot}) : wants,
                {TextSize::small_strong, hue.text, Align::left, room});
    canvas.text({left, y + 8}, model.status_of(node),
                {TextSize::small, status_color, Align::left, room});
    return;
  }
  kit::draw_node(canvas, model,
                 {.center = box.center(),
                  .radius = box.width / 2,
                  .hue = hue,
                  .value = Paxos::short_name(node),
                  .detail = has_ballot ? fill(texts::ballot, {{"ballot", self.ballot}}) : "",
                  .caption = phrase({Paxos::name(node), "\n", wants}),
                  .caption_edge = kit::Edge::above,
                  .is_down = !is_up,
                  .click = crash_or_restart(canvas, model, node)});
  if (!has_ballot || layout.tickets[node].y < box.bottom() + 24) return;
  canvas.text({box.center().x, box.bottom() + 14}, model.status_of(node),
              {sizes.label_strong(), status_color, Align::center, layout.tickets[node].width + 12});
}

void draw_tickets(Canvas& canvas, const PaxosLayout& layout, const Paxos& model) {
  const bool is_sold_twice = model.cluster().chosen().size() > 1;
  for (const protocol::Value value : model.cluster().chosen()) {
    const kit::Dim dim = kit::as_noun(canvas, is_sold_twice ? "bad" : noun_of(value));
    kit::draw_receipt(canvas, layout.tickets[value],
                      {.title = texts::ticket,
                       .value = Paxos::value_name(value),
                       .remark = is_sold_twice ? texts::sold_twice : Text{},
                       .hue = is_sold_twice ? canvas.theme().red : canvas.theme().green});
  }
}

// A task shows the requests of the proposers in its cue, even one that hasn't started yet.
void draw_waiting_requests(Canvas& canvas, const PaxosLayout& layout, const Paxos& model,
                           NodeId proposer) {
  const bool is_a = proposer == proposer_a, is_task = canvas.has_cue("task");
  if (is_task ? !canvas.has_cue(is_a ? "a" : "b") : !model.has_waiting_request(proposer)) return;
  for (const NodeId acceptor : acceptor_ids) {
    const auto request = model.next_request(proposer, acceptor);
    if (!request) continue;
    const bool is_accept = request->proposal.exists(), has_room = canvas.region().width >= 900;
    const std::string text =
        is_accept ? fill(has_room ? texts::label_with_value : texts::envelope_accept,
                         {{"kind", texts::accept},
                          {"ballot", request->ballot},
                          {"value", Paxos::value_name(request->proposal.value)}})
                  : fill(texts::label, {{"kind", texts::prepare}, {"ballot", request->ballot}});
    const kit::Dim dim =
        kit::as_noun(canvas, is_accept ? noun_of(request->proposal.value) : "read");
    kit::draw_waiting_message(
        canvas, model,
        {.at = layout.path(proposer, acceptor).at(layout.envelope_share()),
         .to = layout.path(proposer, acceptor).to,
         .text = text,
         .hue = message_hue(canvas.theme(), &*request),
         .deliver = {{Paxos::deliver_control(proposer, acceptor), {}},
                     fill(texts::deliver_request,
                          {{"request", text}, {"node", Paxos::name(acceptor)}})},
         .width = layout.sizes.is_laptop() ? 46.f : 40.f});
  }
}

void draw_links(const Canvas& canvas, const PaxosLayout& layout, const Paxos& model) {
  const protocol::Cluster& cluster = model.cluster();
  const std::vector<Attempt>& attempts = model.seat().attempts;
  for (const NodeId proposer : proposer_ids) {
    const protocol::Proposer& self = cluster.proposer(proposer);
    // A proposer that another has overtaken fades into the background, unless both are at work.
    const bool is_current =
        !attempts.empty() && (attempts.back().proposer == proposer ||
                              (model.moving() && self.phase != Phase::succeeded));
    for (const NodeId acceptor : acceptor_ids) {
      const bool is_live = cluster.up(proposer) && cluster.up(acceptor);
      const Hue hue = !is_live || !is_current                ? Hue{}
                      : includes(self.accepted_by, acceptor) ? value_hue(canvas.theme(), self.value)
                      : includes(self.promised_by, acceptor) ? canvas.theme().blue
                                                             : Hue{};
      // An arrowhead shows which way the link's latest message is going.
      kit::Path path = layout.path(proposer, acceptor);
      bool is_busy = false, is_reply = false;
      for (const auto& message : cluster.in_flight()) {
        if (std::min(message.from, message.to) != proposer ||
            std::max(message.from, message.to) != acceptor)
          continue;
        is_busy = true;
        is_reply = message.to == proposer;
      }
      if (is_reply) path = path.back();
      kit::draw_link(canvas, path, {.hue = hue, .is_dashed = !is_live, .has_arrow = is_busy});
    }
  }
}

// Leaves what the promises reported on their links, as the evidence for the latest proposal.
void draw_reports(const Canvas& canvas, const PaxosLayout& layout, const Paxos& model) {
  if (model.moving() || model.seat().attempts.empty()) return;
  const NodeId proposer = model.seat().attempts.back().proposer;
  for (const NodeId acceptor : acceptor_ids) {
    const protocol::Proposal& report = model.cluster().report(proposer, acceptor);
    if (!report.exists()) continue;
    const kit::Path path = layout.path(proposer, acceptor);
    const std::string value = fill(texts::reported, {{"value", Paxos::value_name(report.value)}}),
                      ballot = fill(texts::reported_ballot, {{"ballot", report.ballot}});
    const float width = std::max(canvas.text_width(value, TextSize::small_strong),
                                 canvas.text_width(ballot, TextSize::small));
    const ImVec2 at = path.at(layout.envelope_share());
    const Box box = Box::around(at, width + 14, 34);
    if (!canvas.is_free(box)) continue;
    const bool is_highest = report.ballot == model.cluster().proposer(proposer).reported.ballot;
    const ImU32 ink = kit::draw_box(canvas, box, value_hue(canvas.theme(), report.value),
                                    is_highest ? kit::Look::solid : kit::Look::outlined);
    canvas.text({at.x, at.y - 8}, value, {TextSize::small_strong, ink, Align::center});
    canvas.text({at.x, at.y + 8}, ballot, {TextSize::small, ink, Align::center});
  }
}

// The chosen value on the left, and as many of the latest ballots as fit on the right.
void draw_history(const Canvas& canvas, const PaxosLayout& layout, const Paxos& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes& sizes = layout.sizes;
  const std::size_t count = model.cluster().chosen().size();
  const float y = layout.strip.center().y;
  float left = layout.strip.x;
  const auto write = [&](const std::string& words, TextSize size, ImU32 color) {
    canvas.text({left, y}, words, {size, color});
    left += canvas.text_width(words, size) + 8;
  };
  write(texts::chosen, sizes.label(), theme.text_soft);
  write(model.chosen_text(), sizes.pick(TextSize::large, TextSize::strong, TextSize::strong),
        count == 0 ? theme.text : (count == 1 ? theme.green : theme.red).text);

  const std::vector<Attempt>& attempts = model.seat().attempts;
  const float heading = canvas.text_width(texts::ballots, sizes.label());
  float right = layout.strip.right();
  for (auto attempt = attempts.rbegin(); attempt != attempts.rend(); ++attempt) {
    const bool is_chosen = attempt->fate == Attempt::Fate::chosen;
    const bool is_rejected = attempt->fate == Attempt::Fate::rejected;
    const Text words = is_chosen     ? texts::history_chosen
                       : is_rejected ? texts::history_rejected
                                     : texts::history_open;
    const kit::Pill pill{.text = fill(words, {{"ballot", attempt->ballot},
                                              {"value", Paxos::value_name(attempt->value)}}),
                         .hue = is_chosen     ? value_hue(theme, attempt->value)
                                : is_rejected ? theme.red
                                              : Hue{},
                         .look = is_chosen || is_rejected ? kit::Look::tinted : kit::Look::outlined,
                         .size = sizes.label_strong(),
                         .align = Align::right};
    if (kit::pill_bounds(canvas, {right, y}, pill).x < left + heading + 12) break;
    right = kit::draw_pill(canvas, {right, y}, pill).x - sizes.pick(8, 6, 4);
  }
  if (right < layout.strip.right()) {
    canvas.text({right - 2, y}, texts::ballots, {sizes.label(), theme.text_soft, Align::right});
  }
}

}  // namespace

void draw_paxos_scene(Canvas& canvas, const Box& area, const Paxos& model) {
  const PaxosLayout layout = paxos_layout(canvas, area);
  draw_links(canvas, layout, model);
  for (const NodeId node : proposer_ids) {
    const kit::Dim dim = kit::as_noun(canvas, noun_of(node));
    draw_proposer(canvas, layout, model, node);
  }
  for (const NodeId node : acceptor_ids) draw_acceptor(canvas, layout, model, node);
  draw_tickets(canvas, layout, model);
  if (layout.strip.height > 0) draw_history(canvas, layout, model);
  for (const NodeId node : proposer_ids) draw_waiting_requests(canvas, layout, model, node);
  draw_reports(canvas, layout, model);
  kit::draw_messages(
      canvas, model,
      {.path =
           [&](int from, int to) {
             const kit::Path path = layout.path(static_cast<NodeId>(std::min(from, to)),
                                                static_cast<NodeId>(std::max(from, to)));
             return from < to ? path : path.back();
           },
       .label = [&](const Message& message) { return model.label_of(message); },
       .hue =
           [&](const Message& message) {
             return message_hue(canvas.theme(), model.contents_of(message));
           },
       // A request that was waiting goes on from where its envelope was.
       .progress =
           [&](const Message& message, float share) {
             const bool has_waited = message.from < message.to &&
                                     model.cluster().is_by_hand(static_cast<NodeId>(message.from));
             const float start = has_waited ? layout.envelope_share() : 0;
             return start + (1 - start) * share;
           }});
}

}  // namespace microsims::paxos_sim
