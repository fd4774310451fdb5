#include "gossip_protocol_spread/view_cluster.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "gossip_protocol_spread/story.hpp"
#include "gossip_protocol_spread/view_costs.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/draw/easing.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace texts = gossip_protocol_spread_texts;

using Gossip = GossipProtocolSpread;
using Status = Gossip::Status;

// Lines are slow to rasterize, and more than this many would hide the nodes.
constexpr std::size_t max_lines = 60;

// One contact of the current round or broadcast, pointing the way that the news travels.
struct Transfer {
  std::uint32_t from, to;
  Milliseconds leaves, arrives;
  bool informs, is_lost;
};

std::vector<Transfer> transfers_of(const Gossip& model) {
  std::vector<Transfer> transfers;
  if (const Gossip::Broadcast* broadcast = model.active_broadcast()) {
    for (std::uint32_t node = 0; node < model.nodes().size(); ++node) {
      if (node == broadcast->sender || node == model.down()) continue;
      const bool reached = broadcast->reached[node];
      transfers.push_back({broadcast->sender, node, Gossip::departure_of(node),
                           model.changed_at(node), reached, !reached});
    }
  }
  const auto& contacts = model.spread().contacts();
  for (std::size_t i = 0; i < contacts.size(); ++i) {
    const auto& contact = contacts[i];
    if (!contact.useful && !model.small()) continue;
    const bool is_reply = contact.news == distributed::gossip::News::to_caller;
    const std::uint32_t from = is_reply ? contact.to : contact.from;
    const std::uint32_t to = is_reply ? contact.from : contact.to;
    const Milliseconds arrives = model.delivered_at(i);
    // If several peers tell a node in the same round, only the first one informs it.
    const bool informs = contact.useful && model.nodes()[to].heard_from == from;
    transfers.push_back({from, to,
                         is_reply ? arrives - Gossip::reply_latency : Gossip::departure_of(i),
                         arrives, informs, contact.lost});
  }
  return transfers;
}

std::string name_of(std::uint32_t node) {
  return node_name(static_cast<int>(node));
}

// The arrows stay until the next round, so that a paused scene shows who told whom.
void draw_arrows(const Canvas& canvas, GossipGrid& grid, const Gossip& model) {
  const Theme& theme = canvas.theme();
  const std::vector<Transfer> transfers = transfers_of(model);
  // Once redundant arrows are numerous, only a sample is drawn, so that the useful ones stand out.
  const bool is_crowded = transfers.size() > 10;
  const std::size_t sample = grid.field().height < 250 ? 4 : 7;
  const std::size_t stride = is_crowded ? (transfers.size() + sample - 1) / sample : 1;
  std::size_t redundant = 0;
  for (const bool informs : {false, true}) {
    const kit::Dim dim = kit::as_noun(canvas, informs ? "write" : "");
    for (const Transfer& transfer : transfers) {
      // A held message that could inform a node has its own arrow, under its envelope.
      if (model.is_waiting() && !transfer.is_lost && model.shown(transfer.to) == Status::unknown)
        continue;
      if (transfer.informs != informs) continue;
      if (!informs && !transfer.is_lost && redundant++ % stride != 0) continue;
      if (model.clock() < transfer.leaves) continue;
      const bool shows_loss =
          transfer.is_lost && (model.is_waiting() || model.clock() >= transfer.arrives);
      kit::draw_link(
          canvas, grid.route(transfer.from, transfer.to),
          {.hue = informs ? theme.orange : Hue{}, .is_cut = shows_loss, .has_arrow = !shows_loss});
    }
  }
}

// The fixed links of a rumor, which light up as the news crosses them.
void draw_links(Canvas& canvas, const GossipGrid& grid, const Gossip& model) {
  for (std::size_t i = 0; i < std::size(Gossip::links); ++i) {
    const auto [from, to] = Gossip::links[i];
    bool is_two_way = false;
    for (const Gossip::Link& other : Gossip::links)
      is_two_way |= other.from == to && other.to == from;
    const CurvedPath path =
        curved_path_between(grid.center(from), grid.radius() + 2, grid.center(to),
                            grid.radius() + 4, is_two_way ? 0.22f : 0);
    const bool is_cut = model.is_cut(i);
    const bool is_hovered = kit::sliceable(canvas, model, path,
                                           {{Gossip::cut_id(Gossip::links[i]), !is_cut},
                                            fill(is_cut ? texts::touch_repair : texts::touch_cut,
                                                 {{"from", name_of(from)}, {"to", name_of(to)}})},
                                           is_cut);
    const bool has_informed = model.shown(to) >= Status::fresh && to != model.first() &&
                              model.nodes()[to].heard_from == from;
    const Theme& theme = canvas.theme();
    const kit::Dim dim = kit::as_noun(canvas, is_cut ? "bad" : "");
    if (is_cut || has_informed) {
      kit::draw_link(canvas, path, {.hue = theme.orange, .is_cut = is_cut, .has_arrow = !is_cut});
    } else {
      // An idle link would be too faint, since these arrows are the puzzle.
      draw_arrow(canvas, path, is_hovered ? theme.red.text : theme.text_soft, 2);
    }
  }
}

// An envelope sits on its arrow, where it is farthest from the nodes and the other envelopes.
class Envelopes {
 public:
  Envelopes(GossipGrid& grid, const Gossip& model) : grid_(grid) {
    for (std::uint32_t node = 0; model.small() && node < model.nodes().size(); ++node)
      taken_.push_back({grid.center(node), grid.radius()});
    taken_.push_back({grid.down_label(), 24});
  }

  void add(const Canvas& canvas, std::uint32_t from, std::uint32_t to, kit::Touch drop = {}) {
    const kit::Path path = grid_.route(from, to);
    const kit::Dim dim = kit::as_noun(canvas, "write");
    kit::draw_link(canvas, path, {.hue = canvas.theme().orange, .has_arrow = true});
    ImVec2 best = path.at(0.5f);
    float most_room = -1e9f;
    for (int percent = 75; percent >= 15; percent -= 4) {
      const ImVec2 at = path.at(static_cast<float>(percent) / 100);
      float room = 30;
      for (const auto& [center, radius] : taken_)
        room = std::min(room, std::hypot(at.x - center.x, at.y - center.y) - radius);
      if (room <= most_room) continue;
      most_room = room;
      best = at;
    }
    taken_.push_back({best, 18});
    envelopes_.push_back({best, std::move(drop)});
  }

  void draw(Canvas& canvas, const Gossip& model) const {
    const kit::Dim dim = kit::as_noun(canvas, "write");
    const float width = grid_.radius() >= 28 ? 46 : 34;
    for (const auto& [at, drop] : envelopes_) {
      const Box box = Box::around(at, width, 0.68f * width);
      const bool can_drop = kit::can_touch(canvas, model, drop.command);
      const bool is_sliced =
          can_drop && touch::envelope(canvas, model, box, at, {}, drop.command).is_sliced;
      draw_letter(canvas, box, is_sliced ? canvas.theme().red : canvas.theme().orange);
      kit::draw_drop_button(canvas, model, {box.right() + 4, box.y}, drop);
    }
  }

 private:
  GossipGrid& grid_;
  std::vector<std::pair<ImVec2, float>> taken_;
  std::vector<std::pair<ImVec2, kit::Touch>> envelopes_;
};

// The messages that wait: those picked for the next round, and held ones that could inform a node.
void add_waiting_messages(const Canvas& canvas, Envelopes& envelopes, GossipGrid& grid,
                          const Gossip& model) {
  for (const std::uint32_t peer : model.picks()) envelopes.add(canvas, model.first(), peer);
  if (!model.is_waiting()) return;
  // Short arrows go first, because they leave an envelope the least choice.
  for (const bool is_short : {true, false}) {
    for (const Message& message : model.record().messages()) {
      const auto from = static_cast<std::uint32_t>(message.from);
      const auto to = static_cast<std::uint32_t>(message.to);
      if (!message.is_in_flight() || model.shown(to) != Status::unknown) continue;
      if ((grid.route(from, to).length() < 4 * grid.radius()) != is_short) continue;
      envelopes.add(canvas, from, to,
                    {{"drop", phrase({"m", message.number})},
                     fill(texts::touch_drop, {{"from", name_of(from)}, {"to", name_of(to)}})});
    }
  }
}

// In a large cluster, only the messages that inform a node are drawn.
void draw_lines(const Canvas& canvas, const GossipGrid& grid, const Gossip& model) {
  const Theme& theme = canvas.theme();
  std::vector<Transfer> transfers = transfers_of(model);
  std::erase_if(transfers, [](const Transfer& transfer) { return !transfer.informs; });
  // A sample of a broadcast's lines is enough to show that they all start at one node.
  const std::size_t stride = transfers.size() / max_lines + 1;
  const bool is_early = stride == 1 && model.spread().informed() < model.spread().live() / 2;
  const bool has_lines = is_early || model.active_broadcast();
  for (std::size_t i = 0; i < transfers.size(); ++i) {
    const Transfer& transfer = transfers[i];
    const float share = progress_between(model.clock(), transfer.leaves, transfer.arrives);
    if (share <= 0 || (share < 1 && canvas.reduced_motion())) continue;
    const ImVec2 from = grid.center(transfer.from);
    const ImVec2 head = LineSegment{from, grid.center(transfer.to)}.at(ease_in_out(share));
    if (has_lines && i % stride == 0) {
      canvas.draw_list().AddLine(from, head, faded(theme.orange.edge, 0.55f));
    }
    if (share < 1) canvas.disc(head, std::clamp(grid.radius() / 2, 1.f, 3.f), theme.orange.fill);
  }
}

void draw_dots(const Canvas& canvas, const GossipGrid& grid, const Gossip& model) {
  const Theme& theme = canvas.theme();
  const ImU32 gray = mixed(theme.region, theme.line, 0.55f);
  const float radius = grid.radius();
  for (std::uint32_t node = 0; node < model.nodes().size(); ++node) {
    const Status status = model.shown(node);
    if (status == Status::unknown) canvas.disc(grid.center(node), 0.8f * radius, gray);
    if (status == Status::fresh) canvas.disc(grid.center(node), 1.2f * radius, theme.orange.fill);
    if (status == Status::spread) canvas.disc(grid.center(node), 0.9f * radius, theme.green.fill);
  }
  const ImVec2 down = grid.center(model.down());
  const float size = std::max(radius, 7.f);
  canvas.disc(down, size, theme.card, theme.red.text, 1.5f);
  draw_cross(canvas, {down.x - 0.5f, down.y - 0.5f}, 0.5f * size, theme.red.text);
}

void draw_disc(const Canvas& canvas, const GossipGrid& grid, const Gossip& model,
               std::uint32_t node, bool is_hovered) {
  const Theme& theme = canvas.theme();
  const Status status = model.shown(node);
  const auto index = static_cast<std::size_t>(status);
  const Hue hue = std::array{theme.red, theme.plain, theme.orange, theme.green}[index];
  const bool is_guarded = canvas.has_cue("secret") && node == gossip_guarded_node;
  const kit::Dim dim =
      kit::as_noun(canvas, is_guarded ? "read" : std::array{"bad", "", "write", "good"}[index]);
  const ImVec2 at = grid.center(node);
  const float radius = grid.radius();
  const bool is_down = status == Status::down;
  const ImU32 ink = is_down                     ? theme.red.text
                    : status == Status::unknown ? theme.text_soft
                                                : hue.ink;
  if (is_guarded) canvas.disc(at, radius + 4.5f, theme.blue.text);
  // The first node keeps a dark rim, since the learner picks its peers.
  const bool is_first = model.started() && node == model.first();
  canvas.disc(at, radius + (is_hovered ? 2.f : 0), is_down ? kit::tint_color(theme, hue) : hue.fill,
              is_first || is_hovered ? theme.text : kit::stroke_color(theme, hue),
              is_first ? 3 : 2);
  canvas.obstacles().push_back(Box::around(at, 2 * radius, 2 * radius));

  // A small node has its number beside it.
  const bool holds_number = radius >= 20;
  const TextSize number_size =
      canvas.region().width < phone_width ? TextSize::small_strong : TextSize::medium_strong;
  if (holds_number) {
    canvas.text({at.x, at.y - 0.46f * radius}, phrase({node + 1}),
                {radius >= 30 ? TextSize::strong : number_size, ink, Align::center});
  } else {
    canvas.text({at.x - radius - 2, at.y - 0.62f * radius}, phrase({node + 1}),
                {number_size, 0, Align::right});
  }
  const ImVec2 glyph{at.x, at.y + (holds_number ? 0.3f * radius : 0)};
  const float size = (holds_number ? 0.27f : 0.4f) * radius;
  if (is_down) return draw_cross(canvas, {glyph.x - 0.5f, glyph.y - 0.5f}, size, ink);
  if (status == Status::spread) return draw_check_mark(canvas, glyph, size, ink);
  canvas.text(glyph, status == Status::fresh ? "!" : "?",
              {radius >= 30   ? TextSize::display
               : radius >= 24 ? TextSize::large
                              : TextSize::strong,
               ink, Align::center});
}

// Between runs in the Simulation view, selecting a node crashes it instead.
bool offers_picks(const Canvas& canvas, const Gossip& model) {
  return canvas.has_cue("task") || model.running() || model.is_rumor();
}

void draw_discs(Canvas& canvas, const GossipGrid& grid, const Gossip& model) {
  const Text label = model.started() && !model.is_rumor() ? texts::touch_tell : texts::touch_notice;
  for (std::uint32_t node = 0; node < model.nodes().size(); ++node) {
    const bool is_hovered =
        offers_picks(canvas, model) &&
        kit::tap_target(
            canvas, model, Box::around(grid.center(node), 2 * grid.radius(), 2 * grid.radius()),
            {{phrase({"pick-", node + 1}), {}}, fill(label, {{"node", name_of(node)}})});
    draw_disc(canvas, grid, model, node, is_hovered);
  }
  const kit::Dim dim = kit::as_noun(canvas, "bad");
  kit::draw_pill(canvas, grid.down_label(),
                 {.text = texts::down, .hue = canvas.theme().red, .look = kit::Look::solid});
}

void draw_recorded_messages(Canvas& canvas, GossipGrid& grid, const Gossip& model) {
  const auto is_news = [&](const Message& message) {
    return message.kind == Gossip::news &&
           model.shown(static_cast<std::uint32_t>(message.to)) == Status::unknown;
  };
  // Once there are many messages, labels would cover the nodes.
  const bool has_labels = model.spread().contacts().size() <= (grid.field().width > 600 ? 6 : 2);
  kit::draw_messages(canvas, model,
                     {.path =
                          [&](int from, int to) {
                            return grid.route(static_cast<std::uint32_t>(from),
                                              static_cast<std::uint32_t>(to));
                          },
                      .label = [&](const Message& message) -> std::string {
                        if (message.kind == Gossip::probe) return texts::probe_label;
                        if (message.kind != Gossip::news || !has_labels) return {};
                        return fill(texts::news_label, {{"down", model.down_number()}});
                      },
                      .hue =
                          [&](const Message& message) {
                            if (message.kind == Gossip::probe) return canvas.theme().blue;
                            return is_news(message) ? canvas.theme().orange : Hue{};
                          }});
}

std::string tooltip_for(const Gossip& model, std::uint32_t node) {
  const Status status = model.shown(node);
  const std::string name = node_name(static_cast<int>(node));
  if (status == Status::down) return fill(texts::tip_down, {{"node", name}});
  if (status == Status::unknown) return fill(texts::tip_unknown, {{"node", name}});
  if (const Gossip::Broadcast* broadcast = model.active_broadcast()) {
    return fill(node == broadcast->sender ? texts::broadcast_sent : texts::heard,
                {{"node", name}, {"other", node_name(static_cast<int>(broadcast->sender))}});
  }
  if (node == model.first()) return model.heard_in_words(node);
  const Gossip::Node& heard = model.nodes()[node];
  return fill(texts::tip_heard, {{"node", name},
                                 {"other", node_name(static_cast<int>(heard.heard_from))},
                                 {"round", heard.heard_round}});
}

// Between runs, selecting a node makes it the one that has crashed.
void handle_pointer(Canvas& canvas, const GossipGrid& grid, const Gossip& model) {
  const bool can_choose =
      !offers_picks(canvas, model) && !grid.has_dots() && canvas.offers("down-node");
  if (!grid.has_dots()) canvas.set_control_bounds("down-node", grid.field());
  const float reach = std::max(grid.radius(), 4.f);
  for (std::uint32_t node = 0; node < model.nodes().size(); ++node) {
    const ImVec2 at = grid.center(node);
    const bool can_crash = can_choose && node != model.down();
    if (can_crash &&
        canvas.clicked(phrase({"node ", node}), Box::around(at, 2 * reach, 2 * reach))) {
      canvas.set("down-node", node + 1.);
    }
    if (!canvas.is_hovered(at, reach) || canvas.still_over_clicked()) continue;
    const std::string tip = tooltip_for(model, node);
    canvas.tooltip(can_crash ? tip + "\n" + texts::tip_crash : tip);
  }
}

}  // namespace

void draw_gossip_cluster(Canvas& canvas, GossipGrid& grid, const GossipProtocolSpread& model) {
  const Theme& theme = canvas.theme();
  if (model.small() && !model.is_rumor() && model.started() && model.spread().round() == 0) {
    kit::draw_link(canvas, grid.route(model.first(), model.down()),
                   {.hue = theme.blue, .is_dashed = true, .has_arrow = true});
  }
  if (model.is_rumor()) {
    draw_links(canvas, grid, model);
  } else {
    model.small() ? draw_arrows(canvas, grid, model) : draw_lines(canvas, grid, model);
  }
  Envelopes envelopes{grid, model};
  add_waiting_messages(canvas, envelopes, grid, model);
  grid.has_dots() ? draw_dots(canvas, grid, model) : draw_discs(canvas, grid, model);
  envelopes.draw(canvas, model);
  if (model.small() && !model.is_waiting() && !model.is_rumor())
    draw_recorded_messages(canvas, grid, model);
  if (!canvas.has_cue("task")) handle_pointer(canvas, grid, model);
  if (const Gossip::Broadcast* broadcast = model.active_broadcast(); broadcast && !model.small()) {
    const ImVec2 sender = grid.center(broadcast->sender);
    canvas.disc(sender, 7, theme.green.fill, theme.card, 2);
    // Point it toward the middle of the field, away from the labels above and below.
    kit::draw_callout(
        canvas, Box::around(sender, 16, 16),
        {.title = fill(texts::broadcaster, {{"count", model.spread().live() - 1}}),
         .edge = sender.y < grid.field().center().y ? kit::Edge::below : kit::Edge::above});
  }
}

}  // namespace microsims
