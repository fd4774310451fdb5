// What is written in the middle of the ring.

#include "consistent_hash_ring/staging.hpp"
#include "consistent_hash_ring/view/parts.hpp"

namespace microsims::ring_sim {

using namespace cast;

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

void write_count(Board& board, const Dial& dial, Turnover keys, Text what) {
  const Pen::Scope noun = board.as_noun(Color::write);
  write(board, dial, fill(texts::count_of, {{"count", keys.moved}, {"all", keys.all}}), Side::below,
        what, board.hue(Color::write).text);
}

void draw_positions(Board& board, const Dial& dial, int now) {
  int more = max_vnodes;
  for (const int step : {15, 5, 2}) {
    if (now < step) more = step;
  }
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

// The counter breaks after its slash, in the languages that have one. Returns its bounds.
Box write_counter(Board& board, const ConsistentHashRing& model, Point at, float width) {
  const Turnover keys = model.turnover();
  const bool has_moved = keys.moved > 0 || model.outcome().is_migrating();
  std::string first = counter_text(keys);
  const std::size_t slash = first.find(" / ");
  const std::string second = slash == first.npos ? "" : first.substr(slash + 3);
  if (slash != first.npos) first.resize(slash + 2);
  Type type = board.shrunk_to_fit(first, width,
                                  {Size::heading, has_moved ? board.hue(Color::write).text : 0});
  const bool wraps = !board.fits(first, width + board.em(), type);
  if (wraps && slash != first.npos) first.replace(slash, 1, "\u00a0");
  type.width = width + board.em();
  const float rest = second.empty() ? 0 : board.measure(second, type).y;
  Box box = board.text(at - Point{0, rest / 2}, first, type);
  if (!second.empty()) box.height += board.text(below(box, 0), second, type).height;
  return box;
}

void write_worst_loss(Board& board, const ConsistentHashRing& model, const Box& counter) {
  const Losses& losses = model.sample().losses;
  const Type type{.color = board.hue(model.is_within_goal() ? Color::good : Color::bad).text};
  const std::string load = fill(texts::heir_would_have, {{"node", node_label(losses.heir)},
                                                         {"count", losses.peaks[losses.heir]}});
  const Box line = board.text(above(counter, 0.3f), load, type);
  board.text(above(line, 0), fill(texts::worst, {{"node", node_label(losses.worst)}}), type);
}

bool invites_comparison(const ConsistentHashRing& model) {
  const Settings& settings = model.settings();
  return model.outcome().change.is_membership() && !model.outcome().is_migrating() &&
         model.can_show_hash_mod() && !model.counts_sample() && !settings.has_limit() &&
         settings.replicas() == 1;
}

// The chip goes below the counter, or into the board's corner if a key is in the way.
void offer_comparison(Board& board, const Box& counter) {
  const Point size = chip_size(board, texts::compare_hash_mod);
  Box place = board.box_at(below(counter, 0.25f), size);
  if (!board.is_free(place.inset_by(2)))
    place = board.box_at(inside(board.bounds(), Side::above, 0.2f, Flush::start), size);
  draw_chip(board, place.center(), {texts::compare_hash_mod, {{"compare-hash-mod", {}}}});
}

}  // namespace

void draw_hub(Board& board, const ConsistentHashRing& model, const RingPicture& picture) {
  const Dial& dial = picture.dial();
  const auto& change = model.outcome().change;
  if (const ConsistentHashRing* preview = picture.preview())
    return write_count(board, dial, preview->turnover(), texts::would_move);
  if (picture.has_spare() && !board.has_layout(Layout::specified)) return;
  if (const auto& probe = picture.probe()) {
    const Box hash = write_hash(board, dial, probe->index, probe->point);
    if (const NodeId missed = model.outcome().missed)
      draw_stamp(board, below(hash, 0.1f), fill(texts::not_owner, {{"node", node_label(missed)}}));
  } else if (const auto key = model.settings().followed()) {
    write_hash(board, dial, *key, model.outcome().keys[*key].point);
  } else if (model.counts_sample() && change.kind == Kind::left) {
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
    write_count(board, dial,
                {picture.migrated_keys(), static_cast<int>(model.outcome().keys.size())},
                model.settings().replicas() > 1 ? texts::changed_owners : texts::keys_migrated);
  } else {
    write(board, dial, "0–360°", Side::above, texts::hash_space);
  }
}

void draw_counter(Board& board, const ConsistentHashRing& model, const RingPicture& picture) {
  // During a drag, it counts what the drop would move.
  const ConsistentHashRing& shown = picture.shown();
  const Dial& dial = picture.dial();
  const float keys = model.is_load_goal() ? 4.5f : 8.2f;  // their room on both sides, in ems
  const float width = 2 * dial.radius - keys * board.em();
  const Box box = write_counter(board, shown, dial.center - Point{0, 0.2f * board.em()}, width);
  if (const NodeId node = picture.waiting()) {
    draw_note(board, below(box, 0.2f), fill(texts::pick_spot, {{"node", node_label(node)}}),
              Align::center, width - board.em());
  } else if (!picture.preview() && invites_comparison(model)) {
    offer_comparison(board, box);
  } else if (shown.outcome().change.kind == Kind::vnodes && shown.turnover().moved > 0) {
    const Box place =
        board.box_at(below(box, 0), board.measure(texts::one_time_cost, {.is_bold = false}));
    if (board.is_free(place)) draw_note(board, place.center(), texts::one_time_cost);
  }
  if (model.is_load_goal() && shown.sample().losses.worst != 0) {
    write_worst_loss(board, shown, box);
  } else if (!model.counts_sample()) {
    // On one line, this would touch the keys of a small ring.
    const Box name = draw_note(board, above(box, 0.2f), texts::hash_space);
    draw_note(board, above(name, -0.1f), "0–360°");
  }
}

}  // namespace microsims::ring_sim
