#include <algorithm>

#include "consistent_hash_ring/staging.hpp"
#include "consistent_hash_ring/view/parts.hpp"
#include "stage/text/figures.hpp"

namespace microsims::ring_sim {

using namespace cast;

namespace {

// The dashed line. There is none if it has no name.
struct Reference {
  double keys = 0;
  std::string name{};
  ImU32 color = 0;
};

bool has_outlines(const Board& board, const ConsistentHashRing& model) {
  return board.has_layout(Layout::specified) && model.counts_sample() &&
         model.sample().has_outlines;
}

Reference reference_of(const Board& board, const ConsistentHashRing& model, double mean) {
  const ImU32 red = board.hue(Color::bad).text;
  if (const auto capacity = model.capacity()) {
    const bool has_copies = model.settings().replicas() > 1 && !model.counts_sample();
    const Text name = has_copies ? texts::most_without_copies : texts::most;
    return {static_cast<double>(*capacity), fill(name, {{"count", *capacity}}), red};
  }
  if (const int limit = key_limit(board, model); limit > 0)
    return {static_cast<double>(limit), fill(texts::most, {{"count", limit}}), red};
  if (mean == 0 || has_outlines(board, model)) return {};
  return {mean, fill(texts::average, {{"count", number_text(mean, mean < 100 ? 1 : 0)}}),
          board.theme().text_soft};
}

void draw_dashed_cap(const Board& board, const Box& box, ImU32 color) {
  board.dashes({{box.x, box.bottom()}, box.top_left(), {box.right(), box.y}, box.bottom_right()},
               color, 1.5f, 0.15f * board.em(), 0.25f * board.em());
}

struct Histogram {
  Board& board;
  const ConsistentHashRing& model;
  float floor, pitch, unit;  // `unit` is the height of one key
  bool has_blocks;

  float em = board.em();
  float width = std::min(0.84f * pitch, (model.names().has_own_keys() ? 7.f : 4.4f) * em);
  bool is_figure = board.has_layout(Layout::specified);
  int limit = key_limit(board, model);

  Box span(float x, double from, double keys) const {
    const float height = unit * static_cast<float>(keys);
    return {x - width / 2, floor - unit * static_cast<float>(from) - height, width, height};
  }

  // Where the piles are too narrow, their labels are left out.
  void write(const Anchor& at, std::string_view words, ImU32 color) const {
    if (board.fits(words, pitch - 5)) draw_if_free(board, at, words, {.color = color});
  }

  void draw_blocks(const Pile& pile, float x, const Hue& own) const {
    // With replicas, a block's color has to tell an owned key from a copy, as on the ring.
    const bool stays_orange = !is_figure && model.settings().replicas() == 1;
    for (std::size_t i = 0; i < pile.keys.size(); ++i) {
      const auto level = static_cast<double>(i);
      const auto& key = model.outcome().keys[pile.keys[i]];
      const bool is_copy = level >= pile.owned();
      const bool is_orange =
          !is_copy && (stays_orange ? key.migrates() : model.outcome().is_moving(key));
      Hue hue = is_orange ? board.hue(Color::write) : own;
      if (is_copy) hue = replica_hue(board.theme(), pile.node);
      Box block = span(x, level, 1);
      cut_top(block, std::max(1.f, 0.09f * unit));
      // Virtual nodes below the ring leave a short figure no room for labels, so no figure has them.
      const bool is_crowded = is_figure && model.settings().vnodes > 1;
      const bool has_label = !is_crowded && block.height >= em && width >= 2.1f * em;
      const Names& names = model.names();
      const std::string label =
          board.fitting({names.key(pile.keys[i]), names.short_key(pile.keys[i]), ""}, width);
      draw_key(board, block, has_label ? label : "", hue, is_orange);
    }
    if (model.is_overloaded(pile.node, limit)) {
      const Pen::Scope noun = board.as_noun(Color::bad);
      board.box(span(x, limit, pile.stored() - limit).inset_by(-1), 4,
                {0, board.hue(Color::bad).fill, 0.2f * em});
    }
  }

  // All piles are labeled alike, so the longest name decides.
  bool do_names_fit(std::string_view ending) const {
    return std::all_of(model.piles().begin(), model.piles().end(), [&](const Pile& pile) {
      return board.fits(phrase({model.names().node(pile.node), ending}), pitch - 5);
    });
  }

  bool has_room_for_counts() const { return pitch >= 2.6f * em; }

  void draw_outline(const Pile& pile, float x, const Hue& own) const {
    const double excess = pile.outline - pile.stored();
    if (excess > 0) {
      draw_dashed_cap(board, span(x, pile.stored(), excess).inset_by(1), board.theme().text);
    } else {
      const Box outline = span(x, 0, pile.outline);
      draw_dashed_cap(board, Box::around(outline.center(), width - 4, outline.height), own.ink);
    }
  }

  void label_outline(const Pile& pile, float x) const {
    const Box emptied = span(x, pile.stored(), pile.outline - pile.stored());
    if (emptied.height <= 0 || !has_room_for_counts()) return;
    const std::string count = number_text(pile.outline, 0);
    const Type type{.is_bold = false};
    if (emptied.height < 1.2f * em && draw_if_free(board, above(emptied, 0.1f), count, type))
      return;
    draw_if_free(board, inside(emptied, Side::above, 0.15f), count, type);
  }

  void draw_bar(const Pile& pile, float x, const Hue& own) const {
    const auto draw_up_to = [&](const char* part, double keys, ImU32 paint, Color noun_color) {
      const float height =
          board.canvas().tween(phrase({part, pile.node}), span(x, 0, keys).height, motion_time);
      const Pen::Scope noun = board.as_noun(noun_color);
      board.box({x - width / 2, floor - height, width, height}, 0, {paint});
    };
    draw_up_to("stored ", pile.stored(), replica_hue(board.theme(), pile.node).fill, Color::idle);
    // A new node's whole bar would be orange, and no longer match its arcs.
    draw_up_to("owned ", pile.owned(),
               pile.gained > 0 && pile.kept > 0 ? board.hue(Color::write).fill : own.fill,
               Color::write);
    draw_up_to("kept ", pile.kept, own.fill, Color::idle);
  }

  // The count goes below the axis, clear of the dashes. If the node's name doesn't fit
  // beside it, the name goes on the bar.
  void label_below(const Pile& pile, float x, const Hue& own) const {
    const std::string node = model.names().mark(pile.node);
    const std::string count = localize_number(number_text(pile.stored(), 0));
    const Anchor foot = below(span(x, 0, 0), 0.25f);
    const ImU32 color =
        model.is_overloaded(pile.node, limit) ? board.hue(Color::bad).text : own.text;
    if (do_names_fit(": 0,000")) {
      board.text(foot, phrase({model.names().node(pile.node), ": ", count}), {.color = color});
      return;
    }
    board.text(foot, count, {.color = color, .is_bold = false});
    const Box bar = span(x, 0, pile.stored());
    if (bar.height < 1.15f * em) {
      write(above(bar, 0.1f), node, own.text);
      return;
    }
    const Box plate = Box::around({x, floor - 0.6f * em}, std::max(em, board.measure(node).x), em);
    board.box(plate, 0, {own.fill});
    board.text(plate.center(), node, {.color = own.ink});
  }

  void draw(const Pile& pile, float x) const {
    const Hue own = owner_hue(board.theme(), pile.node);
    if (pile.lost > 0) {
      // Tinted like the arc that these keys were on.
      const Box lost = span(x, pile.stored(), pile.lost);
      const Hue& orange = board.hue(Color::write);
      if (is_figure && !has_blocks)
        board.box(lost, 0, {mixed(board.theme().region, orange.fill, 0.25f)});
      draw_dashed_cap(board, lost.inset_by(1), orange.text);
    }
    has_blocks ? draw_blocks(pile, x, own) : draw_bar(pile, x, own);
    if (has_outlines(board, model)) draw_outline(pile, x, own);
    if (!has_blocks && has_room_for_counts()) {
      label_below(pile, x, own);
      return;
    }
    const std::string node = model.names().node(pile.node);
    const std::string count = has_blocks ? phrase({": ", number_text(pile.stored(), 0)}) : "";
    const std::string mark = model.names().mark(pile.node);
    std::string label = board.fitting({mark + count, mark}, pitch - 5);
    if (do_names_fit(has_blocks ? ": 0" : "")) {
      label = board.fitting({node + count, node}, pitch - 5);
    } else if (limit == 0 && do_names_fit("")) {
      label = node;  // without a limit to meet, the blocks are count enough
    }
    const bool is_hot = model.is_overloaded(pile.node, limit);
    write(below(span(x, 0, 0), 0.25f), label, is_hot ? board.hue(Color::bad).text : own.text);
  }
};

std::string histogram_title(const Board& board, const ConsistentHashRing& model) {
  if (!model.counts_sample())
    return model.settings().replicas() > 1 ? texts::per_node_and_copies : texts::per_node;
  // The theory is about random positions and no load limit. The slider brings it in last.
  const bool is_early =
      model.slider_chose_sample() && model.settings().vnodes < vnodes_for_deviation;
  if (!board.has_layout(Layout::specified) || is_early || model.settings().has_limit())
    return texts::per_node;
  const double mean = max_keys / static_cast<double>(model.nodes().size());
  return fill(texts::deviation, {{"measured", number_text(mean * model.variation(), 0)},
                                 {"expected", number_text(mean * model.expected_variation(), 0)}});
}

struct LegendEntry {
  enum class Swatch { none, outline, line };
  std::string name;
  Swatch swatch = Swatch::none;
  ImU32 color = 0;

  float indent(const Board& board) const { return swatch == Swatch::none ? 0 : 1.2f * board.em(); }
  Type type(const Board& board, float width) const {
    return {.color = color, .align = Align::left, .width = width - indent(board), .is_bold = false};
  }
  Point size(const Board& board, float width) const {
    return board.measure(name, type(board, width)) + Point{indent(board), 0};
  }

  void draw(Board& board, Point left_middle, float width) const {
    const float em = board.em();
    const Box words = board.text(left_middle + Point{indent(board), 0}, name, type(board, width));
    const Box mark{left_middle.x, words.y + 0.2f * em, 0.85f * em, 0.85f * em};
    if (swatch == Swatch::outline) draw_dashed_cap(board, mark, color);
    if (swatch == Swatch::line)
      board.dashes({mark.left_middle(), mark.right_middle()}, color, 1.5f, 0.2f * em, 0.22f * em);
  }
};

// There is room for two entries, so the title gives way if there are both outlines and a line.
void draw_legend(Board& board, const ConsistentHashRing& model, const Box& box,
                 const Reference& reference) {
  std::vector<LegendEntry> entries{{histogram_title(board, model)}};
  if (has_outlines(board, model))
    entries.push_back({texts::with_one_each, LegendEntry::Swatch::outline, board.theme().text});
  if (!reference.name.empty())
    entries.push_back({reference.name, LegendEntry::Swatch::line, reference.color});
  const LegendEntry& last = entries.back();
  if (entries.size() == 1) {
    last.draw(board, box.left_middle(), box.width);
    return;
  }
  const LegendEntry& first = entries[entries.size() - 2];
  const float em = board.em();
  if (const bool is_row = box.height < 2 * em; is_row) {
    // A node, or the other entry, may be in the way.
    const auto draw_at = [&](const LegendEntry& entry, Flush flush) {
      const Box place =
          board.box_at(inside(box, Side::below, 0, flush), entry.size(board, box.width));
      if (board.is_free(place)) entry.draw(board, place.left_middle(), box.width);
    };
    draw_at(last, Flush::end);
    draw_at(first, Flush::start);
    return;
  }
  // A legend that is taller than its box grows upward, since the board ends below it.
  const Point size = last.size(board, box.width);
  const float first_height = first.size(board, box.width).y;
  const float height = first_height + 0.3f * em + size.y;
  const float bottom = std::min(box.center().y + height / 2, box.bottom() - 0.1f * em);
  first.draw(board, {box.x, bottom - height + first_height / 2}, box.width);
  last.draw(board, {box.x, bottom - size.y / 2}, box.width);
}

}  // namespace

void draw_histogram(Board& board, const ConsistentHashRing& model, const Box& legend, Box plot) {
  const std::vector<Pile>& piles = model.piles();
  double total = 0, tallest = 0;
  const double tallest_outline = has_outlines(board, model) ? model.sample().tallest_outline : 0;
  for (const Pile& pile : piles) {
    total += pile.stored();
    tallest = std::max(tallest, pile.stored() + pile.lost);
  }
  const bool has_blocks = !model.counts_sample() && model.outcome().has_named_keys();
  // A handful of keys is too few to compare with an average.
  const Reference reference = reference_of(
      board, model, has_blocks ? 0 : total / static_cast<double>(model.nodes().size()));

  const float em = board.em();
  const Box whole = plot;
  cut_bottom(plot, 1.45f * em);
  // In a story, headroom holds the scale still while the bars change, if the chart can spare it.
  const bool has_headroom = !board.has_layout(Layout::specified) && plot.height > 6 * em;
  double top = std::max({tallest, tallest_outline, reference.keys});
  if (has_headroom && !has_blocks) top = std::max(top, 0.47 * total);
  // The line holds still while a drag changes the bars, unless one outgrows the chart.
  if (board.shows(Part::balancing)) top = std::max(top, 0.6 * total);
  const auto count = static_cast<int>(piles.size());
  const Histogram histogram{.board = board,
                            .model = model,
                            .floor = plot.bottom(),
                            .pitch = plot.width / static_cast<float>(count),
                            .unit = std::min(plot.height / static_cast<float>(top), 2.8f * em),
                            .has_blocks = has_blocks};

  draw_legend(board, model, legend, reference);
  const auto draw_reference = [&](float width) {
    const float y = histogram.span(0, 0, reference.keys).y;
    board.dashes({{plot.x, y}, {plot.right(), y}}, reference.color, width, 0.2f * em, 0.3f * em);
  };
  if (reference.keys > 0 && !board.shows(Part::balancing)) draw_reference(1.5f);
  for (int i = 0; i < count; ++i) {
    const Point middle = row(count, whole.center(), histogram.pitch)[i];
    histogram.draw(piles[i], middle.x);
    // The status line quotes the tallest outline.
    if (tallest_outline > 0 && piles[i].outline == tallest_outline)
      histogram.label_outline(piles[i], middle.x);
  }
  // This line goes over the bars, to show which ones it cuts.
  if (board.shows(Part::balancing)) draw_reference(2.5f);
  board.line({{plot.x, plot.bottom() + 1}, {plot.right(), plot.bottom() + 1}},
             board.theme().text_soft, 1.5f);
}

}  // namespace microsims::ring_sim
