// What runs between the nodes of a small cluster: the round's arrows and envelopes.

#include <algorithm>
#include <cmath>
#include <limits>

#include "gossip_protocol_spread/staging.hpp"
#include "gossip_protocol_spread/view/parts.hpp"
#include "stage/draw/message_position.hpp"
#include "stage/texts.hpp"

namespace microsims::gossip_sim {
namespace {

using namespace cast;

// An arrow to each informed node, from the peer that told it first.
void draw_tree(const Drawing& drawing) {
  const auto& [board, plan, grid, outcome] = drawing;
  const Pen::Scope faint = board.fade(outcome.is_over() ? 0 : 0.35f);
  for (std::uint32_t node = 0; node < grid.size(); ++node) {
    if (const auto teller = outcome.teller_of(node)) draw_branch(board, grid.route(*teller, node));
  }
}

// The last nodes to hear are no branch's root, so these show why they turn green too.
void draw_closing_arrows(const Drawing& drawing) {
  for (const Transfer& transfer : drawing.outcome.closing_transfers())
    draw_message_arrow(drawing.board, drawing.grid.route(transfer.from, transfer.to), false);
}

// Where a held or lost envelope sits on its route, and where its Drop chip hangs.
struct EnvelopeSlot {
  Transfer transfer;
  float share = 0.5f;
  Box box{}, chip{};
  Side side = Side::below;
  float reach = 0;

  bool is_drawn() const { return transfer.fate == Fate::held || transfer.fate == Fate::lost; }
};

// Finds the side on which the chip covers the least, and returns how much that is.
float place_chip(const Board& board, const Room& room, EnvelopeSlot& slot, int reaches) {
  const Point size = chip_size(board, stage_texts::drop_chip);
  float lowest = std::numeric_limits<float>::max();
  for (int step = 0; step < reaches; ++step) {
    const float reach = (static_cast<float>(step) - 0.2f) * board.em();
    for (const Side side : {Side::below, Side::right, Side::left, Side::above}) {
      const Box chip = beside(slot.box, side, 0.5f + reach / board.em()).box_for(size, board.em());
      const float cost = room.cost_of(chip.inset_by(-1)) + reach / 8;
      if (cost >= lowest) continue;
      lowest = cost;
      slot.chip = chip;
      slot.side = side;
      slot.reach = reach;
    }
  }
  return lowest;
}

// Moves the envelope along its route to where it and its chip cover the least.
void place_envelope(const Drawing& drawing, const Room& room, EnvelopeSlot& slot) {
  const Point size = envelope_size(drawing.board, "");
  const Route& route = drawing.grid.route(slot.transfer.from, slot.transfer.to);
  float lowest = std::numeric_limits<float>::max();
  for (const float share : {0.5f, 0.42f, 0.58f, 0.34f, 0.66f, 0.26f, 0.74f, 0.18f, 0.82f}) {
    EnvelopeSlot tried{slot.transfer, share, Box::around(route.at(share), size.x, size.y)};
    float cost = 2 * room.cost_of(tried.box.inset_by(-2)) + 4 * std::abs(share - 0.5f);
    if (drawing.outcome.settings.holds_messages() && cost < lowest)
      cost += place_chip(drawing.board, room, tried, 3);
    if (cost >= lowest) continue;
    lowest = cost;
    slot = tried;
  }
}

// Every message that could have been held gets a slot, so that none moves when another is gone.
std::vector<EnvelopeSlot> slots_of(const Drawing& drawing, Room wired,
                                   const std::vector<Transfer>& transfers) {
  const bool holds = drawing.outcome.settings.holds_messages();
  std::vector<EnvelopeSlot> slots;
  for (const Transfer& transfer : transfers) {
    if (transfer.fate != Fate::lost && !(holds && transfer.could_inform)) continue;
    slots.push_back({transfer});
    wired.take(drawing.grid.route(transfer.from, transfer.to));
  }
  if (std::none_of(slots.begin(), slots.end(),
                   [](const EnvelopeSlot& slot) { return slot.is_drawn(); }))
    return {};
  // A second pass lets the first ones make way for the later ones.
  for (int pass = 0; pass < (holds ? 2 : 1); ++pass) {
    for (EnvelopeSlot& slot : slots) {
      Room crowded = wired;
      for (const EnvelopeSlot& other : slots) {
        if (&other == &slot) continue;
        // Envelopes should crowd each other rather than cover a node.
        constexpr float weight = 0.05f;
        crowded.take(other.box.inset_by(-2), weight);
        crowded.take(other.chip, weight);
      }
      place_envelope(drawing, crowded, slot);
    }
  }
  return slots;
}

// A wire that has been used as far as its envelope.
void draw_wire_to(const Drawing& drawing, const EnvelopeSlot& slot) {
  const Route& route = drawing.grid.route(slot.transfer.from, slot.transfer.to);
  Board& board = drawing.board;
  const float length = route.length();
  const bool is_held = slot.transfer.fate == Fate::held;
  const Color color = is_held ? Color::write : Color::bad;
  const Pen::Scope noun = board.as_noun(color);
  const float width = (is_held ? 0.8f : 0.35f) * wire_width(board);
  const ImU32 paint = board.hue(color).fill;
  board.line(route.trimmed(0, (1 - slot.share) * length), paint, width);
  board.dashes(route.trimmed(slot.share * length, 0), paint, 0.5f * wire_width(board), 0,
               1.2f * wire_width(board));
  if (is_held) {
    at_scale(board, route.trimmed(length - 2.2f * wire_width(board), 0), 0.8f,
             [&](const Route& tip) { draw_wire(board, tip, color); });
  }
}

void draw_held_envelopes(const Drawing& drawing, Room& room,
                         const std::vector<EnvelopeSlot>& slots) {
  Board& board = drawing.board;
  const auto action = [](Command command, Text label, const Transfer& transfer) {
    return touch::Action{std::move(command),
                         fill(label, {{"from", transfer.from + 1}, {"to", transfer.to + 1}})};
  };
  const auto drop = [&](const Transfer& transfer) {
    return action({"drop", phrase({"m", drawing.outcome.message_of(transfer.contact)})},
                  texts::touch_drop, transfer);
  };
  for (const EnvelopeSlot& slot : slots) {
    const Transfer& transfer = slot.transfer;
    if (transfer.fate != Fate::held) continue;
    room.take(draw_waiting_envelope(
        board, {.at = slot.box.center(),
                .destination = drawing.grid.center(transfer.to),
                .deliver = action({phrase({"deliver-", transfer.contact + 1}), {}},
                                  texts::touch_deliver, transfer),
                .drop = drop(transfer),
                .drop_side = std::nullopt}));
  }
  std::vector<EnvelopeSlot> crowded;
  const auto hang = [&](const EnvelopeSlot& slot) {
    if (!room.is_free(slot.chip.inset_by(2))) return false;
    room.take(slot.chip);
    hang_chips(board, slot.box,
               {{{stage_texts::drop_chip, drop(slot.transfer), Color::bad}},
                slot.side,
                slot.reach,
                false});
    return true;
  };
  for (const EnvelopeSlot& slot : slots) {
    if (slot.transfer.fate == Fate::held && !hang(slot)) crowded.push_back(slot);
  }
  // In a crush, a chip hangs on a long string. If even that finds no room, it waits until a neighbor is gone.
  for (EnvelopeSlot& slot : crowded) {
    place_chip(board, room, slot, 5);
    hang(slot);
  }
}

// In a crowded round, the messages with nothing new would bury the others, so they are drawn small.
bool is_minor(const Drawing& drawing, const Message& message) {
  return drawing.board.has_layout(Layout::simulation) && drawing.outcome.is_round_crowded() &&
         !drawing.outcome.brings_news(message) &&
         !drawing.outcome.is_last_to_tell(static_cast<std::uint32_t>(message.from)) &&
         !drawing.board.canvas().is_highlighted(message.number);
}

void draw_minor_messages(const Drawing& drawing) {
  Board& board = drawing.board;
  for (const InFlight& one : drawing.outcome.in_flight) {
    const Message& message = one.message;
    const auto position = place_of(message, board.model().now());
    if (!position || !is_minor(drawing, message)) continue;
    const Route& route = drawing.grid.route(static_cast<std::uint32_t>(message.from),
                                            static_cast<std::uint32_t>(message.to));
    draw_small_envelope(board, route.at(board.canvas().reduced_motion() ? 0.5f : position->share),
                        0.9f * board.em(), Color::idle);
  }
}

std::optional<Flight> flight_of(const Drawing& drawing, const Message& message) {
  if (!message.is_in_flight() || is_minor(drawing, message)) return std::nullopt;
  const auto to = static_cast<std::uint32_t>(message.to);
  const Route& route = drawing.grid.route(static_cast<std::uint32_t>(message.from), to);
  if (message.kind == ping_message) return Flight{route, texts::probe, Color::read};
  if (!drawing.outcome.brings_news(message)) return Flight{route, "", Color::idle};
  // Once there are many messages, labels would cover the nodes.
  const bool has_label =
      drawing.outcome.spread.contacts().size() <= (drawing.plan.cluster.has_long_labels ? 6U : 2U);
  return Flight{route, has_label ? std::string{texts::news.view()} : ""};
}

bool shows_gray_arrows(const Drawing& drawing) {
  // While the learner decides about held messages, the redundant ones would only be in the way.
  if (drawing.outcome.held_count() > 0) return false;
  // The story's tally counts them. In the figure, their envelopes and the status line say enough.
  return !drawing.board.has_layout(Layout::simulation) || !drawing.outcome.is_round_crowded();
}

}  // namespace

void at_scale(Board& board, const Route& route, float scale,
              const std::function<void(const Route&)>& draw) {
  Route enlarged;
  for (const Point point : route.points()) enlarged.add(point * (1 / scale));
  const Pen::Scope reduced = board.place({}, scale);
  draw(enlarged);
}

void draw_message_arrow(Board& board, const Route& route, bool brings_news) {
  at_scale(board, route, brings_news ? 0.8f : 0.42f, [&](const Route& scaled) {
    draw_wire(board, scaled, brings_news ? Color::write : Color::down);
  });
}

void draw_branch(Board& board, const Route& route) {
  at_scale(board, route, 0.52f, [&](const Route& scaled) {
    draw_wire(board, scaled, Color::good);
    // A thin line needs the contrast of text, or it is lost on the dark ground.
    const float width = wire_width(board);
    board.line(scaled.trimmed(0, 2.4f * width), board.hue(Color::good).text, width);
  });
}

void draw_small_envelope(Board& board, Point at, float width, Color color) {
  // An envelope keeps itself on the board, so it can't be centered on the origin.
  const Point size = envelope_size(board, "");
  const float scale = width / size.x;
  const Pen::Scope reduced = board.place(at - size * scale, scale);
  draw_flying_envelope(board, size, "", color);
}

// The arrows stay until the next round, so that a paused scene shows who told whom.
void draw_messages(const Drawing& drawing, Room& room, const std::function<void()>& draw_nodes) {
  Board& board = drawing.board;
  const Outcome& outcome = drawing.outcome;
  if (outcome.settings.is_flood) {
    draw_fixed_links(drawing, room);
    return draw_nodes();
  }
  std::vector<Transfer> transfers = outcome.transfers();
  // A run's last arrows would bury the finished picture, unless a tally counts them.
  if (outcome.is_over() && !board.shows(Part::tally)) transfers.clear();
  if (board.shows(Part::details) && outcome.has_started) draw_tree(drawing);
  if (board.shows(Part::details)) draw_closing_arrows(drawing);

  const std::vector<EnvelopeSlot> slots = slots_of(drawing, room, transfers);
  if (outcome.has_started && outcome.spread.round() == 0) {
    const Route& route = drawing.grid.route(outcome.source, outcome.settings.down());
    at_scale(board, route, 0.6f, [&](const Route& ping) { draw_wire(board, ping, Color::read); });
    room.take(route);
  }
  for (const Fate fate : {Fate::redundant, Fate::informs}) {
    if (fate == Fate::redundant && !shows_gray_arrows(drawing)) continue;
    for (const Transfer& transfer : transfers) {
      if (transfer.fate != fate) continue;
      const Route& route = drawing.grid.route(transfer.from, transfer.to);
      draw_message_arrow(board, route, fate == Fate::informs);
      room.take(route);
    }
  }
  for (const EnvelopeSlot& slot : slots) {
    // With heavy loss, the crossed-out envelopes say enough.
    if (!slot.is_drawn() || (slot.transfer.fate == Fate::lost && slots.size() > 12)) continue;
    draw_wire_to(drawing, slot);
    room.take(drawing.grid.route(slot.transfer.from, slot.transfer.to));
  }

  if (!outcome.is_waiting()) draw_minor_messages(drawing);
  draw_nodes();
  for (const EnvelopeSlot& slot : slots) {
    if (slot.transfer.fate != Fate::lost) continue;
    // Its cross sticks out, and has to stay on the board too.
    const Point at = board.kept_inside(slot.box.inset_by(-0.6f * board.em())).center();
    const Box box = draw_dropped_envelope(board, at, "");
    if (!drawing.outcome.is_waiting()) room.take(box);
  }
  if (drawing.outcome.is_waiting()) return draw_held_envelopes(drawing, room, slots);
  draw_traffic(drawing.board, [&](const Message& message) { return flight_of(drawing, message); });
}

}  // namespace microsims::gossip_sim
