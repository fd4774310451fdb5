// Draws the transactions, the row versions, and which statement touched which version.

#include "isolation_levels/view.hpp"

#include <algorithm>
#include <cmath>

#include "internal/transactions/sql.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/draw/padlock.hpp"
#include "stage/model/words.hpp"

namespace microsims::isolation_levels_sim {
namespace {

using Phase = tx::LineState::Phase;

/// No scenario creates more row versions than this.
constexpr float version_slots = 4;

class ScheduleScene {
 public:
  ScheduleScene(Canvas& canvas, const IsolationLevels& model)
      : canvas_(canvas),
        theme_(canvas.theme()),
        sizes_(canvas.region()),
        model_(model),
        database_(model.database()) {}

  void draw(const Box& area) {
    const Box inside = area.inset_by(sizes_.pick(16, 6, 6));
    const float gap = sizes_.pick(34, 16, 6);
    Box left = inside, table = inside;
    if (sizes_.is_phone()) {
      left.width = (inside.width - gap) / 2;
      left.height = std::round(inside.height * 0.56f);
      table.y = left.bottom() + gap;
      table.height = inside.bottom() - table.y;
    } else {
      table = inside.middle(std::round(inside.width * sizes_.pick(0.27f, 0.225f, 0)));
      left.width = table.x - gap - inside.x;
    }
    draw_table(table);
    draw_transaction(0, left);
    draw_transaction(1, {inside.right() - left.width, left.y, left.width, left.height});
  }

 private:
  bool shows_snapshots() const {
    return !canvas_.has_cue("before-snapshots") ||
           (canvas_.has_cue("won") && model_.scenario() == Anomaly::read_skew);
  }

  // The versions form a column between the transactions. On a phone, they sit side by side under the
  // transactions, with one panel for each row.
  void draw_table(Box box) {
    const bool is_row = sizes_.is_phone();
    if (!is_row) {
      kit::draw_panel(canvas_, box, {});
      canvas_.text({box.center().x, box.y + sizes_.pick(22, 14, 0)},
                   fill(texts::table_title, {{"name", database_.table().name}}),
                   {sizes_.is_laptop() ? TextSize::strong : TextSize::small_strong, 0,
                    Align::center, box.width});
      if (sizes_.is_laptop())
        canvas_.muted_text({box.center().x, box.y + 46}, texts::row_versions, Align::center,
                           box.width);
      const float head = sizes_.pick(68, 24, 0), pad = sizes_.pick(12, 6, 0);
      box = {box.x + pad, box.y + head, box.width - 2 * pad, box.height - head - pad};
    }

    const std::vector<tx::Version>& versions = database_.versions();
    const float gap = sizes_.pick(8, 4, 6), count = static_cast<float>(versions.size());
    const float pitch =
        is_row ? (box.width + gap) / count : (box.height + gap) / std::max(version_slots, count);
    for (std::size_t i = 0; i < versions.size(); ++i) {
      // The versions of one row stay together, oldest first.
      float before = 0, older = 0, siblings = 0;
      for (std::size_t other = 0; other < versions.size(); ++other) {
        if (versions[other].row.key < versions[i].row.key) ++before;
        if (versions[other].row.key != versions[i].row.key) continue;
        ++siblings;
        if (other < i) ++older;
      }
      Box tile{box.x, box.y + std::round((before + older) * pitch), box.width,
               std::floor(pitch - gap)};
      if (is_row) {
        const Box panel{box.x + before * pitch, box.y, siblings * pitch - gap, box.height};
        if (older == 0) draw_row_panel(panel, versions[i].row);
        const float width = (panel.width - 3) / siblings, head = box.height >= 80 ? 26 : 20;
        tile = {panel.x + 3 + older * width, box.y + head, width - 3, box.height - head - 3};
      }
      version_boxes_.push_back(tile);
      draw_version(versions[i], readers_of(static_cast<int>(i)), tile);
    }
  }

  void draw_row_panel(const Box& box, const tx::Row& row) const {
    kit::draw_box(canvas_, box, {}, kit::Look::tinted, 10);
    canvas_.text({box.center().x, box.y + (box.height >= 80 ? 14.f : 11.f)},
                 fill(box.width >= 165 ? texts::database_row : texts::row,
                      {{"key", tx::key_text(database_.table(), row.key)}}),
                 {TextSize::small_strong, 0, Align::center, box.width - 4});
  }

  // The clients that have read a version, one bit each.
  int readers_of(int version) const {
    int readers = 0;
    for (const tx::Execution& execution : database_.log()) {
      if (!execution.statement.writes() &&
          std::count(execution.matched.begin(), execution.matched.end(), version))
        readers |= 1 << model_.schedule().client_of(execution.transaction);
    }
    return readers;
  }

  void draw_version(const tx::Version& version, int readers, const Box& box) const {
    const bool is_original = version.creator == tx::nobody,
               is_current = database_.is_current(version);
    const tx::Status status =
        is_original ? tx::Status::committed : database_.transaction(version.creator).status;
    const bool is_pending = status == tx::Status::active || status == tx::Status::waiting,
               is_undone = status == tx::Status::aborted;
    const bool is_lost = model_.shows_anomaly() && model_.scenario() == Anomaly::lost_update &&
                         !is_original && !is_current;
    // Blue marks the reads that serializable is tracking, and the old versions that the report saw.
    const tx::Level level = model_.schedule().level();
    const bool is_tracked = readers && level == tx::Level::serializable &&
                            model_.count_transactions(tx::Status::committed) < 2;
    const bool is_blue =
        is_tracked || (readers && !is_current && level != tx::Level::read_committed &&
                       model_.scenario() == Anomaly::read_skew && shows_snapshots());
    const Text pending = box.width < 90 ? texts::version_pending_short : texts::version_pending;
    const Text wording = is_tracked
                             ? (readers == 3 ? texts::version_read_twice : texts::version_read)
                         : is_pending ? pending
                         : is_undone  ? texts::version_undone
                         : is_lost    ? texts::version_lost
                         : is_current ? texts::committed
                                      : texts::version_old;
    const std::string note = fill(wording, {{"name", IsolationLevels::name(readers / 2)}});
    const Hue hue = is_blue      ? theme_.blue
                    : is_pending ? theme_.orange
                    : is_lost    ? theme_.red
                                 : Hue{};
    const kit::Look look = is_pending   ? kit::Look::dashed
                           : is_current ? kit::Look::outlined
                                        : kit::Look::tinted;
    const ImU32 own_ink = kit::draw_box(canvas_, box, hue, look, sizes_.pick(10, 6, 7));
    const ImU32 ink = is_current || is_pending || is_lost || is_blue ? own_ink : theme_.text_soft;
    const ImU32 note_ink = is_blue ? hue.text : is_current ? theme_.text_soft : ink;

    const std::string key = tx::key_text(database_.table(), version.row.key),
                      value = model_.value_text(version.row.value);
    TextSize value_size = sizes_.is_frame() ? TextSize::small_strong : TextSize::large;
    const bool is_minor = sizes_.is_phone() && (box.height < 50 || !(is_current || is_pending));
    if (is_minor || canvas_.text_width(value, value_size) > box.width - 6)
      value_size = TextSize::medium_strong;
    const float value_width = canvas_.text_width(value, value_size);
    const auto draw_value = [&](float x, float y) {
      canvas_.text({x, y}, value, {value_size, ink});
      if (is_lost || is_undone) canvas_.rounded({x - 2, y, value_width + 4, 1.5f}, ink, 0);
    };
    if (sizes_.is_phone()) {
      const auto [x, y] = box.center();
      const float spread = std::min(13.f, box.height / 4.4f);
      draw_value(x - value_width / 2, y - spread);
      canvas_.text({x, y + spread}, note, {TextSize::small, note_ink, Align::center, box.width});
      if (is_pending && box.width >= 100)
        draw_padlock(canvas_, {box.right() - 13, y - spread}, 12, ink);
      return;
    }
    const float pad = sizes_.pick(14, 8, 0), right = box.right() - pad;
    const bool has_note = box.height >= 32;
    const float spread = has_note ? std::min(12.f, box.height / 4.4f) : 0;
    const float y = box.center().y - spread, note_y = box.center().y + spread;
    float left = box.x + pad;
    canvas_.text({left, y}, key,
                 {sizes_.label(), ink, Align::left, right - value_width - left - 2});
    draw_value(right - value_width, y);
    if (!has_note) return;
    if (is_pending) {
      draw_padlock(canvas_, {left + 5, note_y}, 12, ink);
      left += 15;
    }
    canvas_.text({left, note_y}, note, {TextSize::small, note_ink, Align::left, right - left});
  }

  void draw_transaction(int client, const Box& box) {
    const tx::Schedule& schedule = model_.schedule();
    const tx::Status status = schedule.status(client);
    const Hue hue = status == tx::Status::aborted   ? theme_.red
                    : status == tx::Status::waiting ? theme_.orange
                                                    : Hue{};
    kit::draw_panel(canvas_, box, {.hue = hue});
    const float pad = sizes_.pick(12, 6, 4), left = box.x + pad + 3, right = box.right() - pad - 3;
    const float title_y = box.y + sizes_.pick(22, 14, 14), sub_y = box.y + sizes_.pick(46, 31, 30);
    std::string title =
        fill(model_.current_case().roles[client], {{"name", IsolationLevels::name(client)}});
    if (schedule.attempt(client) > 1) title = fill(texts::retried, {{"title", title}});
    float room = right - left;
    if (!sizes_.is_phone()) {
      const std::string note = model_.status_text(client);
      canvas_.text({right, title_y}, note,
                   {sizes_.label(), kit::text_color(theme_, hue), Align::right});
      room -= canvas_.text_width(note, sizes_.label()) + 8;
    }
    canvas_.text({left, title_y}, title,
                 {sizes_.pick(TextSize::strong, TextSize::small_strong, TextSize::medium_strong), 0,
                  Align::left, room});

    const std::string snapshot = shows_snapshots() ? model_.snapshot_text(client) : "";
    const float width = canvas_.text_width(model_.level_text(), TextSize::small) + 8;
    const bool fits_both =
        !sizes_.is_phone() && width + canvas_.text_width(snapshot, TextSize::small) <= right - left;
    if (fits_both || snapshot.empty()) canvas_.muted_text({left, sub_y}, model_.level_text());
    if (!snapshot.empty()) {
      canvas_.text({fits_both ? right : left, sub_y}, snapshot,
                   {TextSize::small, theme_.blue.text, fits_both ? Align::right : Align::left,
                    right - left});
    }

    // COMMIT needs one line, and the other statements share the rest if their SQL fits.
    const std::vector<tx::LineState> lines = schedule.lines(client);
    const float gap = sizes_.pick(8, 4, 1), top = box.y + sizes_.pick(68, 42, 41);
    const float total = box.bottom() - pad - top - 2 * gap, commit_height = sizes_.pick(44, 26, 0);
    const float tall = (total - commit_height) / 2;
    const bool shows_sql = !sizes_.is_phone() && box.width >= 250 && tall >= 56;
    Box card{box.x + pad, top, box.width - 2 * pad, 0};
    bool is_next = schedule.can_step(client);
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const bool is_commit = i + 1 == lines.size();
      card.height = std::floor(!shows_sql ? total / 3 : is_commit ? commit_height : tall);
      const bool is_upcoming = lines[i].phase == Phase::upcoming;
      draw_statement(client, i, lines[i], card, is_next && is_upcoming, shows_sql && !is_commit);
      if (!sizes_.is_phone() && lines[i].execution >= 0) draw_arrows(client, lines[i], card);
      is_next = is_next && !is_upcoming;
      card.y = card.bottom() + gap;
    }
  }

  // What came of a statement. It has no text for a write that succeeded at once.
  kit::Pill result_of(const tx::LineState& line) const {
    if (line.phase == Phase::skipped) return {.text = texts::skipped, .look = kit::Look::tinted};
    if (line.execution < 0) return {};
    const std::optional<tx::Reply>& reply = database_.log()[line.execution].reply;
    if (!reply) return {.text = texts::waiting, .hue = theme_.orange, .look = kit::Look::solid};
    if (reply->error) return {.text = texts::aborted, .hue = theme_.red, .look = kit::Look::solid};
    if (database_.log()[line.execution].answered_in != line.execution)
      return {.text = texts::waited, .hue = theme_.orange, .look = kit::Look::tinted};
    if (line.statement.writes()) return {.hue = theme_.orange};
    if (line.statement.ends_transaction()) return {.hue = theme_.green};
    const bool is_count = line.statement.kind == tx::Statement::Kind::count;
    return {.text = is_count ? line.result : model_.value_text(reply->rows.front().value),
            .hue = theme_.blue,
            .look = kit::Look::solid};
  }

  void draw_statement(int client, std::size_t index, const tx::LineState& line, const Box& card,
                      bool is_next, bool shows_sql) {
    const kit::Touch touch{
        {step_controls[client], {}},
        fill(texts::run_statement, {{"name", IsolationLevels::name(client)},
                                    {"statement", model_.line_text(client, index)}})};
    const bool can_run = is_next && kit::can_touch(canvas_, model_, touch.command);
    const bool is_hovered = can_run && kit::tap_target(canvas_, model_, card, touch);
    if (!shows_sql && !canvas_.has_cue("task") && !can_run && canvas_.is_hovered(card))
      canvas_.tooltip(line.sql);
    kit::Pill result = result_of(line);
    const bool has_run = line.execution >= 0;
    const float radius = sizes_.pick(8, 6, 5);
    if (can_run) {
      canvas_.framed(card, is_hovered ? theme_.hover : theme_.card, theme_.accent.fill, radius, 2);
    } else if (sizes_.is_phone()) {
      // Six more boxes would crowd a phone, so only the next statement gets one.
      if (is_next) canvas_.rounded(card, theme_.hover, radius);
    } else if (has_run) {
      kit::draw_box(canvas_, card, result.hue, kit::Look::tinted, radius);
    } else {
      canvas_.framed(card, theme_.card, is_next ? theme_.line : theme_.card_edge, radius);
    }

    const float badge = sizes_.pick(11, 8, 8), pad = sizes_.pick(10, 5, 3);
    const float y = shows_sql ? card.y + sizes_.pick(22, 13, 0) : card.center().y;
    const ImVec2 at{card.x + pad + badge, y};
    if (line.phase == Phase::waiting) {
      draw_padlock(canvas_, at, 1.6f * badge, theme_.orange.text);
    } else if (has_run) {
      canvas_.disc(at, badge, theme_.text);
      canvas_.text(at, number_text(model_.effect_number(line.execution)),
                   {TextSize::small_strong, theme_.card, Align::center});
    } else if (is_next) {
      canvas_.draw_list().AddTriangleFilled({at.x - 4, y - 6}, {at.x + 6, y}, {at.x - 4, y + 6},
                                            theme_.accent.text);
    } else {
      canvas_.disc(at, 3, theme_.card_edge);
    }
    const float left = at.x + badge + sizes_.pick(8, 5, 4);
    float right = card.right() - pad;
    if (!result.text.empty()) {
      result.size = sizes_.label_strong();
      result.align = Align::right;
      right = kit::draw_pill(canvas_, {right, y}, result).x - 2;
    } else if (has_run) {
      draw_check_mark(canvas_, {right - 9, y}, 5, theme_.text_soft);
      right -= 18;
    }
    canvas_.text({left, y}, model_.line_text(client, index),
                 {sizes_.pick(TextSize::strong, TextSize::small_strong, TextSize::small),
                  has_run || is_next ? theme_.text : theme_.text_soft, Align::left, right - left});
    if (shows_sql) {
      const float top = y + sizes_.pick(16, 11, 0),
                  x = sizes_.is_laptop() ? left : card.x + pad + 1;
      draw_sql(line, {x, top, card.right() - pad - x, card.bottom() - top - sizes_.pick(6, 2, 0)});
    }
  }

  // One clause per line if there is room, and otherwise two lines.
  void draw_sql(const tx::LineState& line, const Box& box) const {
    const float pitch = sizes_.pick(18, 15.5f, 0);
    std::vector<std::string_view> rows{line.clauses.begin(), line.clauses.end()};
    const auto fits = [&] { return pitch * static_cast<float>(rows.size()) <= box.height + 1; };
    const float room = box.width * 1.05f;  // text that is slightly too wide shrinks by a pixel
    if (!fits()) {
      const std::string_view sql = line.sql, last = line.clauses.back();
      rows = {sql.substr(0, sql.size() - last.size()), last};
      if (canvas_.text_width(rows[0], TextSize::small) > room)
        rows = canvas_.wrap_lines(sql, room, TextSize::small);
    }
    if (!fits()) return;
    float y = box.y + pitch / 2;
    for (const std::string_view row : rows) {
      canvas_.muted_text({box.x, y}, row, Align::left, box.width);
      y += pitch;
    }
  }

  // Blue from each version that the statement read, and orange to the one it wrote or waits for.
  void draw_arrows(int client, const tx::LineState& line, const Box& card) const {
    const tx::Execution& execution = database_.log()[line.execution];
    ImVec2 end = client == 0 ? card.right_middle() : card.left_middle();
    constexpr float arrow_pitch = 16;
    if (execution.matched.size() > 1) end.y -= arrow_pitch / 2;
    for (std::size_t i = 0; i < version_boxes_.size(); ++i) {
      const tx::Version& version = database_.versions()[i];
      const ImVec2 row =
          client == 0 ? version_boxes_[i].left_middle() : version_boxes_[i].right_middle();
      const bool is_waiting = !execution.reply && version.creator == execution.waited_for;
      if (is_waiting || version.created_in == line.execution) {
        kit::draw_link(canvas_, kit::horizontal_curve(end, {row.x, row.y + 5}),
                       {.hue = theme_.orange, .is_dashed = is_waiting, .has_arrow = true});
      } else if (!line.statement.writes() &&
                 std::count(execution.matched.begin(), execution.matched.end(), int(i))) {
        kit::draw_link(canvas_, kit::horizontal_curve({row.x, row.y - 5}, end),
                       {.hue = theme_.blue, .has_arrow = true});
        end.y += arrow_pitch;
      }
    }
  }

  Canvas& canvas_;
  const Theme& theme_;
  const kit::Sizes sizes_;
  const IsolationLevels& model_;
  const tx::Database& database_;
  std::vector<Box> version_boxes_;  // indexed like Database::versions()
};

}  // namespace

void draw_schedule(Canvas& canvas, const Box& area, const IsolationLevels& model) {
  ScheduleScene{canvas, model}.draw(area);
}

}  // namespace microsims::isolation_levels_sim
