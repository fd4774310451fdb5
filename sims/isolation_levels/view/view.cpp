// Draws the transactions, the row versions, and which statement touched which version.

#include "isolation_levels/view/view.hpp"

#include <algorithm>

#include "internal/transactions/sql.hpp"
#include "isolation_levels/narrator/labels.hpp"
#include "isolation_levels/staging.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::isolation_levels_sim {
namespace {

using namespace cast;
using Phase = tx::LineState::Phase;

struct SchedulePlan {
  Box table;  // each transaction has a column of the same height beside it
  float column_width, column_gap;
  float header_height, header_line_height;
  float wire_offset;  // from the table to the wires that run down beside it
  float footer_width, stamp_width;
  float clock_radius = 0;  // 0 for no time axis
  Text committed_caption;
};
constexpr SchedulePlan wide_schedule{.table = {.x = 426, .y = 2, .width = 196, .height = 474},
                                     .column_width = 320,
                                     .column_gap = 54,
                                     .header_height = 89,
                                     .header_line_height = 29,
                                     .wire_offset = 20,
                                     .footer_width = 420,
                                     .stamp_width = 240,
                                     .clock_radius = 16,
                                     .committed_caption = texts::version_committed};
constexpr SchedulePlan narrow_schedule{.table = {.x = 137, .y = 2, .width = 116, .height = 346},
                                       .column_width = 122,
                                       .column_gap = 14,
                                       .header_height = 65,
                                       .header_line_height = 32,
                                       .wire_offset = 6,
                                       .footer_width = 384,
                                       .stamp_width = 100,
                                       .committed_caption = texts::version_committed_short};

Color color_of(const tx::Statement& statement) {
  return statement.writes()             ? Color::write
         : statement.ends_transaction() ? Color::good
                                        : Color::read;
}

// A statement's slot is its index in the database's log, so history is never renumbered.
struct ScheduleScene {
  Board& board;
  const IsolationLevels& run;

  const SchedulePlan& plan = board.pick(wide_schedule, narrow_schedule);
  const tx::Schedule& schedule = run.schedule();
  const tx::Database& database = run.database();
  const std::vector<tx::Execution>& log = database.log();
  const std::vector<tx::Version>& versions = database.versions();
  bool has_one_row = run.scenario() == Anomaly::lost_update;
  int now = static_cast<int>(log.size());
  // Two scripts run at most six statements, or eight with a retry.
  int slot_count = schedule.attempt(0) + schedule.attempt(1) > 2 ? 8 : 6;
  float em = board.em();
  float pitch = (plan.table.height - plan.header_height) / static_cast<float>(slot_count);

  Mirror side_of(int client) const { return {plan.table, client == 1}; }

  Box column_of(int client) const {
    const Anchor at = left_of(plan.table, plan.column_gap / em);
    return side_of(client)(at.box_for({plan.column_width, plan.table.height}, em));
  }

  Box slot_in(const Box& column, int slot) const {
    const float top = plan.table.y + plan.header_height + pitch * static_cast<float>(slot);
    return {column.x, top + 2, column.width, 0.88f * pitch};
  }

  Box tile_at(int client, int slot) const {
    return slot_in(column_of(client).inset_by(0.28f * em), slot);
  }

  // A write that waited takes effect in the slot of the commit that released the lock.
  Box version_box(std::size_t version) const {
    if (const int write = versions[version].created_in; write >= 0)
      return slot_in(plan.table, log[write].answered_in);
    // The initial rows share the header with the table's title.
    const float title = 1.3f * em, share = (plan.header_height - title) / (has_one_row ? 1 : 2);
    return {plan.table.x, plan.table.y + title + share * static_cast<float>(version),
            plan.table.width, share - 0.2f * em};
  }

  // With only one row, each version has a trail for as long as it was the newest.
  Box version_with_trail(std::size_t version) const {
    Box box = version_box(version);
    const Box next =
        version + 1 < versions.size() ? version_box(version + 1) : slot_in(plan.table, now);
    if (has_one_row) box.height = next.y - 0.3f * em - box.y;
    return box;
  }

  // Wraps long words, and leaves out a detail that there is no room for.
  void draw_fitted_tile(const Box& box, Tile tile) const {
    const float width = box.width - 0.4f * em;
    if (box.height < 2.2f * em) tile.detail.clear();
    if (board.fits(tile.words, width)) return draw_tile(board, box, tile);
    draw_tile(board, box, {"", tile.color, tile.is_solid});
    const Pen::Scope piece = board.piece(box, tile.color);
    const Hue& hue = board.hue(tile.color);
    board.text(
        box.center(), tile.words,
        {.color = tile.is_solid ? hue.ink : hue.text, .width = width, .is_bold = tile.is_solid});
  }

  void draw_version(std::size_t index) const {
    const tx::Version& version = versions[index];
    const VersionState state = run.state_of(version);
    const Text committed =
        version.creator == tx::nobody ? texts::committed : plan.committed_caption;
    // Indexed by VersionState.
    const std::pair<Text, Color> styles[] = {
        {texts::version_pending, Color::write},
        {committed, Color::good},
        {has_one_row ? texts::version_short : committed, Color::bad},
        {texts::version_old, Color::idle},
        {texts::version_lost, Color::idle},
        {texts::version_undone, Color::idle}};
    const auto [caption, color] = styles[static_cast<std::size_t>(state)];
    int commit = now - 1;
    while (commit > 0 && log[commit].transaction != version.creator) --commit;

    const Box box = version_box(index);
    const std::string value = run.value_text(version.row.value);
    board.box(version_with_trail(index), 5,
              {mixed(board.theme().region, board.hue(color).fill, 0.42f)});
    draw_fitted_tile(
        box, {.words = has_one_row ? value
                                   : board.fitting({run.row_text(version.row), value},
                                                   box.width - 0.4f * em),
              .color = color,
              .detail = fill(caption, {{"time", commit + 1}}),
              .is_struck = state == VersionState::lost || state == VersionState::rolled_back});
    if (state == VersionState::uncommitted)
      draw_padlock(board, right_of(box, -0.1f, Flush::start), 0.8f * em, Color::down);
    if (state == VersionState::lost) draw_lost_deposit(schedule.client_of(version.creator));
  }

  // The depositor, and the stale balance that the other transaction added to.
  void draw_lost_deposit(int loser) const {
    const Box seat = tile_at(loser, slot_count - 1);
    const DrawnPerson ann = draw_person(board, {.feet = {seat.x + 0.4f * pitch, seat.bottom()},
                                                .height = seat.height,
                                                .mood = Mood::wronged,
                                                .is_bust = true});
    const NamedValues amount = {{"amount", schedule.scenario().scripts[loser][1].statement.value}};
    draw_bubble(board, right_of(ann.bounds),
                board.fitting({fill(texts::where_is, amount), fill(texts::where_is_short, amount)},
                              seat.width - pitch - em),
                ann.mouth);

    const std::vector<tx::LineState> lines = schedule.lines(1 - loser);
    if (lines[1].execution == lines[0].execution + 1) return;
    Box gap = tile_at(1 - loser, lines[0].execution + 1);
    gap.height = tile_at(1 - loser, lines[1].execution).y - gap.y - 2;
    const Box arrow = cut_left(gap, 1.3f * em);
    draw_wire(board, {arrow.top_middle(), arrow.bottom_middle()}, Color::read);
    draw_text(board, right_of(arrow, 0), texts::still_holds, Color::bad,
              {.align = Align::left, .width = gap.width});
  }

  // From a version to the inner edge of a statement's tile.
  Route route_between(std::size_t version, int client, int slot) const {
    const Mirror side = side_of(client);
    const Box box = version_with_trail(version);
    const Point end = tile_at(0, slot).right_middle();
    const float y = std::min(end.y, std::max(box.center().y, box.bottom() - 0.8f * em));
    const float x = box.x - plan.wire_offset;
    return {side(Point{box.x, y}), side(Point{x, y}), side(Point{x, end.y}), side(end)};
  }

  void draw_accesses(int slot) const {
    const tx::Execution& execution = log[slot];
    const int client = schedule.client_of(execution.transaction);
    // An earlier attempt's wires would merge with the retry's.
    if (schedule.transaction_of(client) != execution.transaction) return;
    const bool is_past = execution.answered_in < now - 1;
    for (std::size_t i = 0; i < versions.size(); ++i) {
      const Route route = route_between(i, client, std::max(slot, execution.answered_in));
      if (versions[i].created_in == slot) {
        draw_wire(board, route.reversed(), Color::write, is_past);
      } else if (!execution.reply && versions[i].creator == execution.waited_for) {
        draw_idle_wire(board, route, true);
      } else if (!execution.statement.writes() &&
                 std::count(execution.matched.begin(), execution.matched.end(),
                            static_cast<int>(i))) {
        draw_wire(board, route, Color::read, is_past);
      }
    }
  }

  // As much of a statement's SQL as fits on its tile.
  std::string sql_of(const std::vector<std::string>& clauses) const {
    if (clauses.size() == 1) return {};
    const bool is_update = clauses[1].starts_with("SET");
    return board.fitting(
        {is_update ? "UPDATE … " + clauses[1] : clauses[0] + " …", is_update ? clauses[1] : "", ""},
        plan.column_width - em, {.is_bold = false});
  }

  void draw_issued(int slot) const {
    const tx::Execution& execution = log[slot];
    const int client = schedule.client_of(execution.transaction);
    const bool is_latest_attempt = schedule.transaction_of(client) == execution.transaction;
    const std::string words = statement_text(run, execution.statement, true);
    if (execution.answered_in != slot) {
      draw_fitted_tile(tile_at(client, slot),
                       {fill(execution.reply ? texts::waited_for_lock : texts::waiting_for_lock,
                             {{"other", IsolationLevels::name(1 - client)}}),
                        Color::idle, execution.reply.has_value()});
    }
    if (!execution.reply) return;
    const Box box = tile_at(client, execution.answered_in);
    if (execution.reply->error) {
      draw_fitted_tile(box, {.words = texts::tile_aborted,
                             .color = Color::down,
                             .detail = fill(texts::failed_short, {{"statement", words}})});
      if (is_latest_attempt)
        hang_chips(board, box, {{{texts::retry, {{"retry", {}}}}}, side_of(client)(Side::right)});
      return;
    }
    board.explain_inert(box, board.offers({step_controls[client], {}}) ? texts::why_done : Text{});
    Tile tile{.words = words,
              .color = color_of(execution.statement),
              .detail = sql_of(tx::sql_clauses(database.table(), execution.statement))};
    if (tile.color == Color::read) {
      const std::vector<tx::Row>& rows = execution.reply->rows;
      const std::string value = execution.statement.kind == tx::Statement::Kind::count
                                    ? phrase({rows.size()})
                                    : run.value_text(rows.front().value);
      const std::string result = fill(texts::sees, {{"value", value}});
      // Where there is no room for SQL, the result gets the second line.
      tile.words = board.fitting({tile.detail.empty() ? words : labeled(words, value), result},
                                 box.width - 0.4f * em);
      if (tile.words == words) tile.detail = result;
      if (const Text remark = remark_on_read(run, slot); is_latest_attempt && !remark.empty())
        draw_label(board, slot_in(plan.table, slot).center(), remark, Color::down,
                   plan.table.width - em);
    }
    draw_fitted_tile(box, tile);
  }

  // The rest of the script waits below the present. Only what hasn't run yet is dashed.
  void draw_upcoming(int client) const {
    const std::vector<tx::LineState> lines = schedule.lines(client);
    const Command step{step_controls[client], {}};
    int slot = now;
    for (const tx::LineState& line : lines) {
      if (line.phase != Phase::upcoming || slot == slot_count) continue;
      const Box box = tile_at(client, slot);
      const std::string words = statement_text(run, line.statement, lines[0].phase == Phase::done);
      const bool is_next = slot++ == now;
      const Color color = is_next && board.allows(step) ? color_of(line.statement) : Color::idle;
      if (color != Color::idle) board.box(box, 0, {board.theme().region});
      draw_fitted_tile(box, {words, color, false, sql_of(line.clauses)});
      if (!is_next) {
        board.explain_inert(box, board.offers(step) ? texts::why_not_next : Text{});
        continue;
      }
      const std::string name = fill(
          texts::run_statement, {{"name", IsolationLevels::name(client)}, {"statement", words}});
      hang_chips(board, box, {{{texts::run, {step, name}}}, side_of(client)(Side::right)});
    }
  }

  void draw_column(int client) const {
    Box column = column_of(client);
    draw_ground(board, column, 0.7f * em);
    Box header = cut_top(column, plan.header_height);
    const float line = plan.header_line_height, width = header.width - 4;
    board.text(cut_top(header, line).center(),
               fill(run.current_case().roles[client], {{"name", IsolationLevels::name(client)}}),
               {.width = width});
    // Other databases mean something else by the same names.
    std::string level = fill(texts::level_of_postgresql, {{"level", run.level_text()}});
    const Point size = board.measure(level, {.width = width, .is_bold = false});
    if (size.x > width || size.y > line + 0.3f * em) level = run.level_text().view();
    draw_note(board, cut_top(header, line).center(), level, Align::center, width);
    const std::string snapshot = snapshot_text(run, client);
    if (snapshot.empty() || header.height < line || !board.shows(Part::snapshots)) return;
    draw_text(board, header.center(), labeled(texts::snapshot, snapshot), Color::read,
              {.is_bold = false});
  }

  void draw_clock() const {
    const Box axis = board.box_at(left_of(column_of(0), 0.6f), {2 * plan.clock_radius, 0});
    draw_note(board, above(slot_in(axis, 0)), texts::time);
    draw_wire(board, {slot_in(axis, 0).top_middle(), slot_in(axis, slot_count).center()},
              Color::idle);
    for (int slot = 0; slot < slot_count; ++slot) {
      const Point at = slot_in(axis, slot).center();
      const Theme& theme = board.theme();
      board.disc(at, plan.clock_radius, {theme.region, slot < now ? theme.text : theme.rail});
      board.text(at, number_text(slot + 1), {.is_bold = slot < now});
    }
  }

  void draw() const {
    for (const int client : {0, 1}) draw_column(client);
    if (plan.clock_radius > 0) draw_clock();
    board.text(inside(plan.table, Side::above, 0),
               fill(has_one_row ? run.current_case().outcome : texts::table_title,
                    {{"name", database.table().name}}));
    for (int slot = 0; slot < now; ++slot) draw_accesses(slot);
    for (std::size_t i = 0; i < versions.size(); ++i) draw_version(i);
    for (int slot = 0; slot < now; ++slot) draw_issued(slot);
    for (const int client : {0, 1}) draw_upcoming(client);
    if (run.shows_anomaly()) {
      draw_stamp(board, slot_in(plan.table, slot_count - 1).center(),
                 fill(run.current_case().damage, {{"outcome", outcome_text(run)}}), Color::bad,
                 Size::label, plan.stamp_width);
    }
    draw_verdict(board, board.box_at(below(plan.table, 0.6f), {plan.footer_width, 3.6f * em}), run);
  }
};

}  // namespace

void IsolationLevelsView::draw(Canvas& canvas, const Box& area, const IsolationLevels& model) {
  Board board{canvas, area, model};
  ScheduleScene{board, model}.draw();
}

}  // namespace microsims::isolation_levels_sim
