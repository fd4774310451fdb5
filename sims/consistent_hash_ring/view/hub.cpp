// What is written in the middle of the ring.

#include <algorithm>

#include "consistent_hash_ring/balancing.hpp"
#include "consistent_hash_ring/staging.hpp"
#include "consistent_hash_ring/view/parts.hpp"

namespace microsims::ring_sim {

using namespace cast;

namespace {

// How wide a line through the middle can be before it meets a key.
float hub_width(const Board& board, const Dial& dial) {
  float width = dial.radius;
  while (width > 6 * board.em() &&
         !board.is_free(Box::around(dial.center, width, 4.4f * board.em())))
    width -= 0.25f * board.em();
  return width;
}

// For a line that has to give way to the keys. Returns whether it was written.
bool write_if_free(Board& board, const Anchor& at, std::string_view words, const Type& type) {
  const Box place = board.box_at(at, board.measure(words, type));
  if (!board.is_free(place.inset_by(0.1f * board.em()))) return false;
  board.text(at, words, type);
  return true;
}

// A number, and the line above or below it that says what it is.
Box write(Board& board, const Dial& dial, std::string_view number, Side side,
          std::string_view meaning, ImU32 color = 0) {
  const float width = hub_width(board, dial);
  const Box box = board.text(dial.center - outward(side) * (0.6f * board.em()), number,
                             board.shrunk_to_fit(number, 0.92f * width, {Size::figure, color}));
  write_if_free(board, beside(box, side, 0), meaning, {.width = width, .is_bold = false});
  return box;
}

Box write_hash(Board& board, const ConsistentHashRing& model, const Dial& dial, std::size_t key,
               Hash hash) {
  return write(board, dial, degrees_text(hash), Side::above,
               fill(texts::hash_of, {{"key", model.names().key(key)}}));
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

// The counter is one line if that fits. Otherwise it breaks after its first colon, so that the slash stays
// between its two halves.
std::vector<std::string> counter_lines(Turnover keys, bool is_one_line) {
  const std::string text = counter_text(keys);
  for (const std::string_view colon : {": ", "："}) {
    const std::size_t at = text.find(colon);
    if (is_one_line || at == text.npos) continue;
    return {text.substr(0, at + (colon == ": " ? 1 : colon.size())),
            text.substr(at + colon.size())};
  }
  return {text};
}

// It depends only on the number of keys, so that nothing shifts while they are counted.
struct CounterShape {
  bool is_one_line;
  Type type;
  Point size{};
};

CounterShape counter_shape(const Board& board, const ConsistentHashRing& model, const Dial& dial) {
  const int all = model.turnover().all;
  const bool has_dots = model.counts_sample() || !model.outcome().has_named_keys();
  const float bands =
      has_dots ? 2.4f : 0.7f + 1.7f * static_cast<float>(model.settings().replicas());
  const float width = 2 * (has_dots ? 0.85f * dial.radius : dial.radius) - bands * dial.band();
  CounterShape shape{.is_one_line = board.fits(counter_text({all, all}), width), .type = {}};
  const std::vector<std::string> lines = counter_lines({all, all}, shape.is_one_line);
  shape.type = board.shrunk_to_fit(lines.back(), width, {Size::subhead});
  shape.type.width = width;
  for (const std::string& line : lines) {
    const Point size = board.measure(line, shape.type);
    shape.size = {std::max(shape.size.x, size.x), shape.size.y + size.y};
  }
  return shape;
}

Box write_counter(Board& board, const ConsistentHashRing& model, const Dial& dial) {
  CounterShape shape = counter_shape(board, model, dial);
  if (model.turnover().moved > 0 || model.outcome().is_migrating())
    shape.type.color = board.hue(Color::write).text;
  const Box box = Box::around(dial.center, shape.size.x, shape.size.y);
  Box last{box.x, box.y, box.width, 0};
  for (const std::string& line : counter_lines(model.turnover(), shape.is_one_line))
    last = board.text(below(last, 0), line, shape.type);
  return box;
}

// Says what the circles on the ring are for: here if there is room, and otherwise in the board's corner.
void explain_spots(Board& board, const ConsistentHashRing& model, const RingPicture& picture,
                   const Anchor& at) {
  const std::string words =
      fill(texts::pick_spot, {{"node", model.names().node(picture.waiting())}});
  const Type type{.width = std::max(picture.dial().radius, 7 * board.em()) - board.em(),
                  .is_bold = false};
  const bool has_room = board.is_free(board.box_at(at, board.measure(words, type)));
  write_if_free(board, has_room ? at : inside(board.bounds(), Side::above, 0.2f, Flush::start),
                words, type);
}

// The stamp on an overloaded node, with its name above and its load below. Returns the bounds of the stamp.
Box draw_hot_spot(Board& board, const ConsistentHashRing& model, Point at, NodeId node,
                  std::string_view load) {
  const std::string name = fill(texts::node_name, {{"node", model.names().node(node)}});
  const Box stamp = draw_stamp(board, at, texts::hot_spot);
  write_if_free(
      board, above(stamp, 0.1f),
      board.fitting({name, model.names().node(node)}, stamp.width + board.em(), {Size::subhead}),
      {Size::subhead});
  write_if_free(board, below(stamp, 0.1f), load, {.is_bold = false});
  return stamp;
}

std::string load_text(const ConsistentHashRing& model, NodeId node) {
  const int owned = model.outcome().owned_by(node);
  const int stored = model.outcome().stored_at(node);
  if (owned == stored) return fill(texts::count_keys, {{"count", stored}});
  return phrase({owned, " + ", stored - owned, " = ", stored});
}

void write_heirs(Board& board, const ConsistentHashRing& model, const Dial& dial) {
  const Change& change = model.outcome().change;
  write(
      board, dial, phrase({change.neighbors}), Side::below,
      fill(texts::heirs, {{"count", change.neighbors}, {"node", model.names().node(change.node)}}),
      board.hue(Color::write).text);
}

void draw_balancing(Board& board, const ConsistentHashRing& model, const Dial& dial) {
  const float em = board.em();
  const Sample& sample = model.sample();
  const std::string most = number_text(sample.most, 0);
  const Point upper = dial.center - Point{0, 1.1f * em};
  const auto offer = [&](const Box& after, Text words, const char* control) {
    draw_chip(board, below(after, 0.45f), {words, board.action_for({control, {}})});
  };
  switch (balancing_of(model)) {
    case Balancing::uneven:
      write(board, dial, most, Side::below,
            fill(texts::keys_on, {{"node", model.names().node(sample.busiest)}}),
            board.hue(Color::bad).text);
      break;
    case Balancing::even:
      draw_stamp(board, dial.center, texts::balanced, Color::good);
      break;
    case Balancing::ruined:
      offer(draw_hot_spot(board, model, dial.center - Point{0, 0.5f * em}, sample.busiest, ""),
            texts::split_in_two, "split-nodes");
      break;
    case Balancing::split: {
      const int left = std::max(0, max_swaps - model.outcome().swaps);
      const Box number = board.text(upper - Point{0, em}, phrase({left}), {Size::figure});
      offer(board.text(below(number, -0.2f), fill(texts::swaps_left, {{"count", left}}),
                       {.is_bold = false}),
            texts::test_it, "remove-worst");
      break;
    }
    case Balancing::tested: {
      const Change& change = model.outcome().change;
      const bool holds = sample.most <= survivable_load;
      const Box stamp = holds ? draw_stamp(board, upper, texts::load_shared, Color::good)
                              : draw_stamp(board, upper - Point{0, 1.3f * em}, texts::hot_spot);
      const Box heirs =
          board.text(below(stamp, 0.3f),
                     fill(texts::heir_count,
                          {{"count", change.neighbors}, {"node", model.names().node(change.node)}}),
                     {.width = 1.15f * dial.radius, .is_bold = false});
      const bool has_swap_left = model.outcome().swaps < max_swaps;
      if (!holds)
        offer(heirs, has_swap_left ? texts::swap_again : texts::reset_swaps, "split-nodes");
      break;
    }
  }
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
  if (picture.waiting() != 0 && !picture.preview() && !picture.has_spare())
    return explain_spots(board, model, picture, dial.center);
  if (board.shows(Part::balancing)) return draw_balancing(board, picture.shown(), dial);
  if (const ConsistentHashRing* preview = picture.preview())
    return write_count(board, dial, preview->turnover(), texts::would_move);
  if (picture.has_spare()) {
    if (picture.waiting() != 0)
      explain_spots(board, model, picture, dial.center + Point{0, 2 * board.em()});
    return;
  }
  if (const auto& probe = picture.probe()) {
    const Box hash = write_hash(board, model, dial, probe->index, probe->point);
    if (const NodeId missed = model.outcome().missed)
      draw_stamp(board, below(hash, 0.1f),
                 fill(texts::not_owner, {{"node", model.names().mark(missed)}}));
  } else if (const auto key = model.settings().followed()) {
    write_hash(board, model, dial, *key, model.outcome().keys[*key].point);
  } else if (model.counts_sample() && change.kind == Kind::left) {
    write_heirs(board, model, dial);
  } else if (board.shows(Part::positions)) {
    draw_positions(board, dial, model.settings().vnodes);
  } else if (const NodeId node = model.outcome().fullest;
             change.is_membership() && model.is_overloaded(node, key_limit(board, model))) {
    draw_hot_spot(board, model, dial.center, node, load_text(model, node));
  } else if (change.kind != Kind::none && change.kind != Kind::vnodes) {
    write_count(board, dial,
                {picture.migrated_keys(), static_cast<int>(model.outcome().keys.size())},
                model.settings().replicas() > 1 ? texts::changed_owners : texts::keys_migrated);
  } else {
    write(board, dial, "0–360°", Side::above, texts::hash_space);
  }
}

std::vector<Box> counter_room(const Board& board, const ConsistentHashRing& model,
                              const Dial& dial) {
  const Point size = counter_shape(board, model, dial).size;
  const Box counter = Box::around(dial.center, size.x, size.y);
  std::vector<Box> room{counter.inset_by(-0.1f * board.em())};
  if (model.settings().replicas() == 1)
    room.push_back(board.box_at(below(counter, 0.25f), chip_size(board, texts::compare_hash_mod)));
  return room;
}

void draw_counter(Board& board, const ConsistentHashRing& model, const RingPicture& picture) {
  // During a drag, it counts what the drop would move.
  const ConsistentHashRing& shown = picture.shown();
  const Type note{.color = board.theme().text_soft, .is_bold = false};
  const Box box = write_counter(board, shown, picture.dial());
  if (picture.waiting() != 0) {
    explain_spots(board, model, picture, below(box, 0.2f));
  } else if (!picture.preview() && invites_comparison(model)) {
    offer_comparison(board, box);
  } else if (shown.outcome().change.kind == Kind::vnodes && shown.turnover().moved > 0) {
    write_if_free(board, below(box, 0), texts::one_time_cost, note);
  }
  if (model.counts_sample()) return;
  // On one line, this would touch the keys of a small ring.
  const Box name = board.box_at(above(box, 0.3f), board.measure(texts::hash_space, note));
  if (write_if_free(board, name.center(), texts::hash_space, note))
    write_if_free(board, above(name, -0.1f), "0–360°", note);
}

}  // namespace microsims::ring_sim
