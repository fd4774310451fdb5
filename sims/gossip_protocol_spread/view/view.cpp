// The scene's layouts. A small cluster is drawn node by node, and a large one as a crowd.

#include "gossip_protocol_spread/view/view.hpp"

#include "gossip_protocol_spread/budget.hpp"
#include "gossip_protocol_spread/staging.hpp"
#include "gossip_protocol_spread/view/parts.hpp"

namespace microsims::gossip_sim {
namespace {

using namespace cast;

Chip start_chip() {
  return {texts::start, {{"start", {}}}, Color::write};
}

// Returns the top of the ground, without its lower edge.
Box draw_floor(Board& board, Box box) {
  cut_bottom(box, 0.6f * board.em());
  draw_ground(board, box, 1.25f * board.em());
  return box;
}

template <typename ColorOf>
void draw_dots(const Drawing& drawing, const Box& ground, ColorOf color_of_node) {
  std::vector<Color> members(drawing.outcome.nodes.size());
  for (std::uint32_t node = 0; node < members.size(); ++node)
    members[node] = node == drawing.outcome.settings.down() ? Color::down : color_of_node(node);
  draw_crowd(drawing.board, ground.inset_by(0.5f * drawing.board.em()), members);
  drawing.board.explain_inert(ground);
}

void draw_nodes(const Drawing& drawing, const Box& box, float radius, Point shift = {}) {
  const Box ground = draw_floor(drawing.board, box);
  if (drawing.outcome.settings.is_small()) {
    drawing.grid.lay_out(moved(ground.inset_by(drawing.plan.margin), shift), radius,
                         drawing.outcome.settings);
    return draw_cluster(drawing, ground);
  }
  draw_dots(drawing, ground,
            [&](std::uint32_t node) { return color_of(drawing.outcome.shown(node)); });
}

void draw_counter(const Drawing& drawing, const Box& line) {
  const auto& [board, plan, grid, outcome] = drawing;
  const std::string counter = counter_text(outcome);
  // The size is chosen for the widest count, so that it doesn't change during a run.
  const std::uint32_t live = outcome.spread.live();
  const std::string widest =
      fill(texts::counter, {{"round", 88}, {"informed", live}, {"live", live}});
  const ImU32 color = outcome.converged_in() ? board.hue(Color::good).text : 0;
  Type type = board.shrunk_to_fit(widest, line.width - board.em(), {Size::subhead, color});
  type = board.shrunk_to_fit(counter, line.width - board.em(), type);
  board.text(inside(line, Side::left, 0.2f), counter, type);
}

// While messages are held, a chip lets the rest of them go.
void draw_drop_controls(const Drawing& drawing, const Box& line) {
  const auto& [board, plan, grid, outcome] = drawing;
  const Box count = draw_text(board, inside(line, Side::right, 0.2f),
                              with_count(texts::drops_left, outcome.drops_left()), Color::bad);
  if (const Command deliver{"deliver", {}}; board.allows(deliver))
    draw_chip(board, left_of(count, 0.6f),
              {outcome.held_count() > 0 ? texts::deliver : texts::next_round, {deliver}});
}

// --- The figure

void draw_crash_result(Board& board, const Box& line, Verdict verdict) {
  // The stamp is taller than the line, and on a phone the counter is right below it.
  const Point at = Point{line.center()} - Point{0, 0.25f * board.em()};
  if (verdict == Verdict::stopped) {
    draw_stamp(board, at, texts::stopped_stamp, Color::good);
  } else {
    draw_stamp(board, at, texts::survivor_stamp);
  }
}

// A line of signs and what they mean. An entry that doesn't fit is left out.
class KeyLine {
 public:
  KeyLine(Board& board, const Box& line) : board_(board), line_(line) {}

  // Writes an entry's words, and returns the place for its sign.
  std::optional<Box> add(Text words, float sign_width) {
    const Box sign = cut_left(line_, sign_width * board_.em());
    if (!board_.fits(words, line_.width, {.is_bold = false})) return std::nullopt;
    cut_left(line_, draw_note(board_, right_of(sign, 0.25f), words).width + 0.55f * board_.em());
    return sign;
  }
  void add_badge(Icon icon, Color color, Text words) {
    if (const auto sign = add(words, 1.4f))
      draw_badge(board_, icon, sign->center(), 0.6f * board_.em(), color);
  }

 private:
  Board& board_;
  Box line_;
};

// The key has room for three entries. They stay the same until the run is over, and then explain its tree.
void draw_key(const Drawing& drawing, const Box& line) {
  const auto& [board, plan, grid, outcome] = drawing;
  const float em = board.em();
  const bool is_small = outcome.settings.is_small();
  KeyLine key{board, line};
  if (!is_small || !outcome.is_over() || outcome.settings.is_flood) {
    key.add_badge(Icon::alert, Color::write, texts::key_fresh);
    const bool only_pulls = outcome.settings.exchange == Exchange::pull;
    key.add_badge(Icon::check, Color::good, only_pulls ? texts::key_earlier : texts::key_spread);
  } else if (const auto sign = key.add(texts::key_tree, 1.6f)) {
    draw_branch(board, {sign->left_middle(), sign->right_middle()});
  }
  if (!is_small) return;
  if (!outcome.settings.is_flood && !outcome.is_over()) {
    if (const auto sign = key.add(texts::key_no_news, 1.6f))
      draw_small_envelope(board, sign->center(), 1.3f * em, Color::idle);
    return;
  }
  if (const auto sign = key.add(texts::key_first, 1.4f))
    board.disc(sign->center(), 0.45f * em, {0, board.hue(Color::read).fill, 0.2f * em});
  if (outcome.settings.is_flood || outcome.closing_transfers().empty()) return;
  if (const auto sign = key.add(texts::key_no_news, 1.4f))
    draw_message_arrow(
        board, {Point{sign->left_middle()} + Point{0.3f * em, 0}, sign->right_middle()}, false);
}

void draw_figure(const Drawing& drawing, Box area) {
  const auto& [board, plan, grid, outcome] = drawing;
  draw_nodes(drawing, cut_top(area, board.stretch(plan.figure.ground_height)),
             board.stretch(plan.figure.radius));
  const bool has_own_line = plan.figure.key_width == 0;
  Box key = cut_top(area, has_own_line ? 1.5f * board.em() : 0);
  Box line = cut_top(area, 0.9f * plan.counter_height);
  if (!has_own_line) key = cut_right(line, plan.figure.key_width);
  if (outcome.verdict() == Verdict::none) {
    draw_key(drawing, key);
  } else {
    draw_crash_result(board, key, outcome.verdict());
  }
  draw_counter(drawing, line);
  if (outcome.settings.holds_messages())
    draw_drop_controls(drawing, cut_top(area, 2.5f * board.em()));
  cut_top(area, 0.2f * board.em());
  draw_growth_chart(board, area, outcome);
}

// --- The story

// The key to the arrows, with the run's totals.
void draw_tally(const Drawing& drawing, Box line) {
  const auto& [board, plan, grid, outcome] = drawing;
  const auto [all, wasted] = outcome.shown_calls();
  if (all == 0 || outcome.settings.is_flood || !outcome.settings.is_small()) return;
  const std::string title = texts::tally_title, news = with_count(texts::tally_news, all - wasted);
  const std::string rest =
      fill(outcome.settings.holds_messages() ? texts::tally_wasted : texts::tally_redundant,
           {{"count", wasted}});
  const float arrow_width = 2.3f * board.em(), room = line.width - 2 * arrow_width;
  if (!board.fits(news + rest, room)) return;
  if (board.fits(title + news + rest, room))
    cut_left(line, draw_note(board, inside(line, Side::left, 0), title).width);
  for (const bool is_news : {true, false}) {
    const Box arrow = cut_left(line, arrow_width).middle(1.5f * board.em());
    draw_message_arrow(board, {arrow.left_middle(), arrow.right_middle()}, is_news);
    const Type type{.color = is_news ? board.hue(Color::write).text : board.theme().text_soft};
    cut_left(line, board.text(inside(line, Side::left, 0), is_news ? news : rest, type).width);
  }
}

void draw_close_up(const Drawing& drawing, Box area) {
  const auto& [board, plan, grid, outcome] = drawing;
  const Point shift = board.shows(Part::picks) ? plan.cluster.shift_for_chips : Point{};
  if (!board.shows(Part::tally)) return draw_nodes(drawing, area, plan.cluster.radius, shift);
  Box footer = cut_bottom(area, plan.cluster.footer_height);
  draw_nodes(drawing, area, plan.cluster.tallied_radius, shift);
  draw_tally(drawing, {footer.x, footer.y, plan.cluster.tally_size.x, plan.cluster.tally_size.y});
  const Box line = cut_bottom(footer, 2.5f * board.em());
  if (outcome.settings.holds_messages()) draw_drop_controls(drawing, line);
  if (const Command start{"start", {}}; outcome.is_running() && board.allows(start))
    draw_chip(board, inside(line, Side::right, 0), {texts::pick_randomly, {start}});
}

void draw_growth(const Drawing& drawing) {
  const auto& [board, plan, grid, outcome] = drawing;
  draw_nodes(drawing, plan.growth.crowd, board.em());
  draw_growth_chart(board, plan.growth.chart, outcome);
  if (board.shows(Part::fanouts)) {
    const Box name = board.text(inside(plan.growth.controls, Side::left, 0), texts::fanout_name);
    const Box stepper = board.box_at(right_of(name), {6.4f * board.em(), name.height});
    board.text(stepper.center(), phrase({outcome.settings.fanout}), {Size::heading});
    draw_stepper(board, stepper.center(), "fanout", Color::idle, 1.4f * board.em());
    draw_chip(board, right_of(stepper, 0.8f), start_chip());
  } else if (!outcome.has_started) {
    draw_chip(board, plan.growth.crowd.center(), start_chip());
  }
}

void draw_reach(const Drawing& drawing, const Box& ground, const Reach& reach) {
  const auto& [board, plan, grid, outcome] = drawing;
  const std::string lines[] = {
      fill(texts::cost_reached, {{"count", reach.informed}, {"live", outcome.spread.live()}}),
      with_count(texts::cost_total, reach.messages),
      with_count(texts::cost_busiest, reach.most_sent)};
  const Point pitch{0, plan.race.cost_height};
  const Seats seats{.first = Point{ground.bottom_middle()} + pitch, .step = pitch};
  for (int line = 0; line < 3; ++line)
    board.text(seats[line], lines[line], {.width = ground.width, .is_bold = line == 0});
  if (!reach.missed) return;
  const Anchor edge = inside(ground, Side::below, -0.2f);
  if (*reach.missed == 0) {
    draw_label(board, edge, texts::none_missed, Color::good);
    return;
  }
  draw_stamp(board, edge, with_count(texts::missed, *reach.missed), Color::bad, plan.race.stamp);
}

void draw_race(const Drawing& drawing) {
  Board& board = drawing.board;
  const Outcome& outcome = drawing.outcome;
  const auto& sent = outcome.broadcast;
  const auto landed = outcome.broadcast_reach();
  const Box left = draw_floor(board, drawing.plan.race.broadcast);
  board.text(above(left, 0.35f), texts::cost_broadcast, {Size::subhead});
  draw_dots(drawing, left, [&](std::uint32_t node) {
    return sent && sent->reached[node] && (landed || outcome.knows(node)) ? Color::write
                                                                          : Color::idle;
  });
  if (landed) draw_reach(drawing, left, *landed);

  const Box right = draw_floor(board, Mirror{board.bounds(), true}(drawing.plan.race.broadcast));
  const Text title = outcome.has_started ? texts::gossip_round : texts::cost_gossip;
  board.text(above(right, 0.35f), fill(title, {{"round", outcome.spread.round()}}),
             {Size::subhead});
  draw_dots(drawing, right, [&](std::uint32_t node) {
    return outcome.has_started ? color_of(outcome.shown(node)) : Color::idle;
  });
  if (outcome.has_started) return draw_reach(drawing, right, outcome.gossip_reach());
  if (landed) draw_chip(board, right.center(), start_chip());
  if (!sent)
    draw_chip(board, left.center(), {texts::cost_broadcast, {{"broadcast", {}}}, Color::write});
}

void draw_budget(const Drawing& drawing, Box area) {
  const auto& [board, plan, grid, outcome] = drawing;
  draw_ledger(drawing, cut_bottom(area, plan.ledger_height).inset_by(0.25f * board.em()));
  const Standing standing = standing_of(outcome);
  draw_nodes(drawing, area, board.em());
  if (standing == Standing::met)
    draw_stamp(board, area.center(), texts::within_budget, Color::good, Size::subhead);
  if (standing == Standing::over_budget)
    draw_stamp(board, area.center(), texts::over_budget, Color::bad, Size::subhead);
  if (standing == Standing::out_of_reach) {
    draw_stamp(board, area.center(), with_count(texts::out_of_reach, outcome.uninformed()),
               Color::bad, Size::subhead);
  }
}

// Rounds don't matter to the secret, so its rules and its cuts take the counter's place.
void draw_secret_key(const Drawing& drawing, Box line) {
  const auto& [board, plan, grid, outcome] = drawing;
  const Box cuts = draw_text(board, inside(line, Side::right, 0.2f),
                             with_count(texts::cuts_left, outcome.cuts_left()),
                             outcome.cuts_left() > 0 ? Color::bad : Color::idle);
  cut_right(line, cuts.width + 0.5f * board.em());
  KeyLine key{board, line};
  key.add_badge(Icon::alert, Color::write, texts::key_tells_next);
  key.add_badge(Icon::check, Color::good, texts::key_quiet);
}

}  // namespace

void GossipProtocolSpreadView::draw(Canvas& canvas, const Box& area,
                                    const GossipProtocolSpread& model) {
  cast::Board board{canvas, area, model};
  const Drawing drawing{board, board.pick(wide_plan, narrow_plan), grid_, model.outcome()};
  Box rest = board.bounds().middle(board.bounds().width, drawing.plan.margin);
  if (board.has_layout(Layout::simulation)) return draw_figure(drawing, rest);
  if (board.has_layout(Layout::race)) return draw_race(drawing);
  const Box heading = cast::cut_top(rest, drawing.plan.counter_height);
  if (board.shows(Part::secret)) {
    draw_secret_key(drawing, heading);
  } else {
    draw_counter(drawing, heading);
  }
  if (board.has_layout(Layout::close_up)) draw_close_up(drawing, rest);
  if (board.has_layout(Layout::growth)) draw_growth(drawing);
  if (board.has_layout(Layout::budget)) draw_budget(drawing, rest);
}

}  // namespace microsims::gossip_sim
