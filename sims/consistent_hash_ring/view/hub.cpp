// What is written in the middle of the ring.

#include "consistent_hash_ring/staging.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "consistent_hash_ring/view/parts.hpp"

namespace microsims::ring_sim {

using namespace cast;
namespace texts = consistent_hash_ring_texts;

namespace {

// A number, and the line above or below it that says what it is.
Box write(Board& board, const Dial& dial, std::string_view number, Side side,
          std::string_view meaning, ImU32 color = 0) {
  const Box box =
      board.text(dial.center - outward(side) * (0.6f * board.em()), number,
                 board.shrunk_to_fit(number, 0.92f * dial.radius, {Size::figure, color}));
  board.text(beside(box, side, 0), meaning, {.width = dial.radius, .is_bold = false});
  return box;
}

Box write_hash(Board& board, const Dial& dial, std::size_t key, Hash hash) {
  return write(board, dial, degrees_text(hash), Side::above,
               fill(texts::hash_of, {{"key", key_label(key)}}));
}

void write_count(Board& board, const Dial& dial, std::size_t count, std::size_t all, Text what) {
  const Pen::Scope noun = board.as_noun(Color::write);
  write(board, dial, fill(texts::count_of, {{"count", count}, {"all", all}}), Side::below, what,
        board.hue(Color::write).text);
}

void draw_positions(Board& board, const Dial& dial, int now) {
  const int more = now < 2 ? 2 : now < 5 ? 5 : now < 15 ? 15 : 50;
  const Chip split{
      fill(texts::split, {{"count", more}}),
      {{"vnodes", static_cast<double>(more)}, fill(texts::split_to, {{"count", more}})}};
  const bool has_chip =
      board.shows(Part::split) && now < more && board.allows(split.action.command);
  const Point middle = dial.center - Point{0, (has_chip ? 2.1f : 0.7f) * board.em()};
  const Box number = board.text(middle, number_text(now), {Size::figure});
  // The step that splits the nodes introduces the term when it reaches 50.
  const Text unit =
      board.shows(Part::split) && now < more ? texts::positions_each : texts::vnodes_each;
  const Box words = board.text(below(number, -0.2f), fill(unit, {{"count", now}}),
                               {.width = 1.3f * dial.radius, .is_bold = false});
  if (has_chip) draw_chip(board, below(words), split);
}

// The counter breaks after its slash, in the languages that have one. Returns its first line's bounds.
Box write_counter(Board& board, const ConsistentHashRing& model, Point at, float width) {
  const std::string counter = counter_text(model.outcome());
  const std::size_t slash = counter.find("/ ");
  std::size_t half = slash == counter.npos ? slash : slash + 1;
  // In a small ring, the slash would wrap onto a line of its own.
  if (slash != counter.npos && !board.fits(counter.substr(0, half), width + board.em()))
    half = counter.rfind(' ', slash);
  const std::string first = counter.substr(0, half);
  const ImU32 color = model.outcome().change.moved > 0 ? board.hue(Color::write).text : 0;
  Type type = board.shrunk_to_fit(first, width, {Size::heading, color});
  type.width = width + (half == counter.npos ? 0 : board.em());  // leaves room for the slash
  // Beside 10,000 keys the ring is small and has no note, so the counter's two parts share the middle.
  const bool is_raised =
      model.counts_sample() && !model.settings().followed() && half != counter.npos;
  if (is_raised) at.y -= board.measure(first, type).y / 2;
  const Box box = board.text(at, first, type);
  if (half != counter.npos) board.text(below(box, 0), counter.substr(half + 1), type);
  return box;
}

// The number that the last move was about. Returns its first line's bounds.
Box write_result(Board& board, const ConsistentHashRing& model, Point at, float width) {
  const auto write_number = [&](double count, std::string_view unit, ImU32 color) {
    const Box number =
        board.text(at - Point{0, model.settings().followed() ? 0 : 0.9f * board.em()},
                   number_text(count, 0), {Size::heading, color});
    board.text(below(number, 0), unit, {.color = color, .width = width});
    return number;
  };
  if (model.has_moved_slider())
    return write_number(model.settings().vnodes,
                        fill(texts::vnodes_each, {{"count", model.settings().vnodes}}), 0);
  // The bars and the status line count 10,000 keys, so a count out of ten would contradict them.
  if (const auto relief = model.relief()) {
    return write_number(
        relief->taken,
        fill(texts::keys_from, {{"count", number_text(relief->taken, 0)},
                                {"node", node_label(model.outcome().change.neighbor)}}),
        board.hue(Color::write).text);
  }
  return write_counter(board, model, at, width);
}

}  // namespace

void draw_hub(Board& board, const ConsistentHashRing& model, const RingPicture& picture) {
  const Dial& dial = picture.dial();
  const auto& change = model.outcome().change;
  const std::size_t all = model.outcome().keys.size();
  if (const auto& planned = picture.planned())
    return write_count(board, dial, model.moved_by(*planned), all, texts::would_move);
  if (picture.has_spare() && !board.has_layout(Layout::specified)) return;
  if (const auto& probe = picture.probe()) {
    const Box hash = write_hash(board, dial, probe->index, probe->point);
    if (const NodeId missed = model.outcome().missed)
      draw_stamp(board, below(hash, 0.1f), fill(texts::not_owner, {{"node", node_label(missed)}}));
  } else if (const auto key = model.settings().followed()) {
    write_hash(board, dial, *key, model.outcome().keys[*key].point);
  } else if (picture.shows_sample() && change.kind == Kind::left) {
    const std::size_t heirs = change.neighbors;
    write(board, dial, phrase({heirs}), Side::below,
          fill(texts::heirs, {{"count", heirs}, {"node", node_label(change.node)}}),
          board.hue(Color::write).text);
  } else if (board.shows(Part::sample)) {
    draw_positions(board, dial, model.settings().vnodes);
  } else if (const NodeId node = model.outcome().fullest;
             change.kind == Kind::left && model.is_overloaded(node, key_limit(board))) {
    const Box stamp = draw_stamp(board, dial.center, texts::hot_spot);
    board.text(above(stamp, 0.1f), fill(texts::node_name, {{"node", node_label(node)}}),
               {Size::subhead});
    board.text(below(stamp, 0.1f),
               fill(texts::count_keys, {{"count", model.outcome().stored_at(node)}}),
               {.is_bold = false});
  } else if (change.kind != Kind::none && change.kind != Kind::vnodes) {
    write_count(board, dial, picture.migrated_keys().size(), all,
                model.settings().replicas() > 1 ? texts::changed_owners : texts::keys_migrated);
  } else {
    write(board, dial, "0–360°", Side::above, texts::hash_space);
  }
}

void draw_counter(Board& board, const ConsistentHashRing& model, const RingPicture& picture,
                  Text note) {
  if (picture.invites_spare()) return;
  if (picture.planned()) {
    if (!model.relief()) draw_hub(board, model, picture);
    return;
  }
  const Dial& dial = picture.dial();
  const float width = 2 * dial.radius - 8.2f * board.em();  // between the keys
  const Box box = write_result(board, model, dial.center, width);
  std::string above_it = note;
  if (const auto key = model.settings().followed()) {
    above_it = phrase({fill(texts::hash_of, {{"key", key_label(*key)}}), " = ",
                       degrees_text(model.outcome().keys[*key].point)});
  }
  if (!above_it.empty()) {
    draw_note(board, above(box, 0.2f), above_it, Align::center, width);
  } else if (!model.counts_sample() && !model.has_moved_slider()) {
    // On one line, this would touch the keys of a small ring.
    const Box name = draw_note(board, above(box, 0.2f), texts::hash_space);
    draw_note(board, above(name, -0.1f), "0–360°");
  }
}

}  // namespace microsims::ring_sim
