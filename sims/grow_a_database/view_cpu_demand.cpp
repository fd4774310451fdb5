// A stacked bar of the work that the busiest server is asked to do, and the remedies for it.

#include <algorithm>
#include <cmath>

#include "grow_a_database/staging.hpp"
#include "grow_a_database/text_lists.hpp"
#include "grow_a_database/view.hpp"
#include "stage/model/words.hpp"

namespace microsims::growth_scene {
namespace {

using namespace cast;
using distributed::growth::Work, distributed::growth::works;
namespace texts = grow_a_database_texts;

// Indexed by Work.
constexpr Color work_colors[] = {Color::read, Color::peer, Color::conflict, Color::write,
                                 Color::down};

// A remedy that is either on or off.
struct Switch {
  Text add, remove;
  Remedy remedy;
  Work work{};
  Text benefit{};
};
// In the order of the work that they reduce.
constexpr Switch tunings[] = {
    {texts::add_cache, texts::remove_cache, Remedy::cache, Work::lookup, texts::benefit_cache},
    {texts::add_column, texts::remove_column, Remedy::column, Work::join, texts::benefit_column},
    {texts::add_index, texts::remove_index, Remedy::index, Work::search, texts::benefit_index},
    {texts::add_pool, texts::remove_pool, Remedy::pool, Work::connections, texts::benefit_pool}};
constexpr Switch options[] = {{texts::add_quorum, texts::remove_quorum, Remedy::quorum},
                              {texts::add_region, texts::remove_region, Remedy::region}};

struct CpuBar {
  Board& board;
  const Plan& plan;
  const GrowADatabase& model;

  const GrowADatabase::Setup& setup = model.database().setup();
  CpuDemand cpu = cpu_demand_of(model);
  float em = board.em();

  // The largest part absorbs the rounding, so that the parts add up to the total.
  std::string share_text(std::size_t work) const {
    const auto& shares = cpu.load.shares;
    if (shares[work] < *std::max_element(shares.begin(), shares.end()))
      return percent_text(shares[work], 0);
    double rest = std::round(100 * cpu.load.busy());
    for (std::size_t other = 0; other < works; ++other) {
      if (other != work && shares[other] >= 0.01) rest -= std::round(100 * shares[other]);
    }
    return percent_text(rest / 100, 0);
  }

  Text cause_of(Work work) const {
    if (work == Work::search && !setup.index) return texts::cause_scans;
    if (work == Work::connections && !is_in_use(setup, Remedy::pool)) return texts::cause_crowd;
    if (model.event()) return {};
    if (work == Work::write && setup.shards > 1) return texts::cause_split;
    if (work == Work::write && setup.replicas > 0) return texts::cause_replayed;
    return work == Work::lookup && setup.replicas > 0 ? texts::cause_shared : Text{};
  }

  // Writes as much on a segment as fits beside the limit's line. Returns false if nothing does.
  bool write_on(Box box, std::size_t work, float limit) const {
    if (limit > box.x && limit < box.right()) {
      const Box left = cut_left(box, limit - box.x);
      if (left.width > box.width) box = left;
    }
    const auto fits = [&](std::string_view words) {
      return !words.empty() && board.measure(words).x + 0.3f * em < box.width;
    };
    const std::string name = texts::short_names[work];
    const std::string share = share_text(work);
    const std::string both = phrase({name, " ", share}), cause = cause_of(static_cast<Work>(work));
    if (!fits(name) || !fits(share)) return false;
    const bool has_cause = fits(cause) && fits(both);
    const ImU32 color = board.hue(work_colors[work]).ink;
    const Seats lines = column(2, box.center(), 1.2f * em);
    board.text(lines[0], has_cause ? both : name, {.color = color});
    board.text(lines[1], has_cause ? cause : share, {.color = color, .is_bold = false});
    return true;
  }

  void draw_heading(float limit) const {
    const Box& bar = plan.bar;
    const float y = bar.y - 1.3f * em;
    const Text each = board.is_wide() ? texts::cpu_demand_each : texts::cpu_demand_each_short;
    const std::string title = fill(cpu.ignores_incident   ? texts::cpu_demand_before
                                   : setup.machines() > 1 ? each
                                                          : texts::cpu_demand,
                                   {{"share", percent_text(cpu.load.busy(), 0)}});
    const std::string label = fill(texts::limit, {{"share", percent_text(1, 0)}});
    const float half = board.measure(label).x / 2, width = board.measure(title).x + 0.5f * em;
    const float x = std::max(limit, bar.x + half);
    const bool fits_left = bar.x + width < x - half;
    const bool fits_right = bar.right() - width > x + half;
    const bool is_right = !fits_left && fits_right;
    board.text(
        {is_right ? x + half + 0.5f * em : bar.x, y}, title,
        {.color = cpu.load.busy() > 1 ? board.hue(Color::bad).text : 0, .align = Align::left});
    if (fits_left || fits_right) board.text({x, y}, label);
    const Route line{{limit, bar.y - 0.55f * em}, {limit, bar.bottom() + 2}};
    board.line(line, board.theme().region, 0.4f * em);
    board.line(line, board.theme().text, 0.18f * em);
  }

  // A bracket shows that the bar describes the only server.
  void draw_bracket() const {
    const Box& bar = plan.bar;
    const float x = plan.fleet.center().x;
    const float y = bar.y - 0.45f * em;
    board.line({{x, plan.fleet.center().y}, {x, y}}, board.theme().text_soft, 2);
    board.line({{bar.x, bar.y - 3}, {bar.x, y}, {bar.right(), y}, {bar.right(), bar.y - 3}},
               board.theme().text_soft, 2);
  }

  // Ties a remedy to the work that it would reduce, if there is much of that and no tag is in the way.
  void draw_string(std::size_t tuning, const Box& segment, const std::vector<Box>& tags) const {
    const Remedy remedy = tunings[tuning].remedy;
    if (segment.width < 2 * em || is_in_use(setup, remedy) ||
        !board.offers({control_id(remedy, false), {}}))
      return;
    const Point seat = plan.tuning[tuning];
    const Point knot{std::clamp(seat.x, segment.x + em, segment.right() - em), segment.bottom()};
    for (const Box& tag : tags) {
      if (tag.x < std::max(knot.x, seat.x) && tag.right() > std::min(knot.x, seat.x)) return;
    }
    board.line({knot, {seat.x, plan.tuning[0].y - em}, seat}, board.theme().text, 2);
  }

  void draw() const {
    const bool is_store = board.has_layout(Layout::store);
    if (is_store && setup.machines() == 1) draw_bracket();
    std::array<float, works> shares{};
    float total = 0;
    for (std::size_t work = 0; work < works; ++work) {
      const auto share = static_cast<float>(cpu.load.shares[work]);
      total += shares[work] = board.canvas().tween(phrase({"work ", work}), share, motion_time);
    }
    const float unit = plan.bar.width / std::max(1.6f, total), limit = plan.bar.x + unit;
    board.box({plan.bar.x, plan.bar.y, unit, plan.bar.height}, 4, {board.theme().board});
    Box rest = plan.bar;
    std::array<Box, works> segments;
    for (std::size_t work = 0; work < works; ++work)
      segments[work] = cut_left(rest, unit * shares[work]);

    std::vector<Box> tags;
    for (std::size_t work = 0; work < works; ++work) {
      const Box& box = segments[work];
      {
        const Pen::Scope noun = board.as_noun(work_colors[work]);
        if (box.width > 3)
          board.box({box.x, box.y, box.width - 2, box.height}, 4,
                    {board.hue(work_colors[work]).fill});
        if (cpu.load.shares[work] < 0.01 || write_on(box, work, limit)) continue;
      }
      const std::string words = phrase({texts::short_names[work], " ", share_text(work)});
      const float width = board.measure(words).x + 0.9f * em;
      const float free = tags.empty() ? plan.bar.x : tags.back().right() + 3;
      const float left =
          std::max(free, std::min(box.center().x - width / 2, plan.bar.right() - width));
      if (left + width > plan.bar.right() + 1) continue;
      tags.push_back(draw_label(board, {left + width / 2, box.bottom() + 0.95f * em}, words,
                                work_colors[work]));
    }
    for (std::size_t i = 0; is_store && i < std::size(tunings); ++i)
      draw_string(i, segments[static_cast<std::size_t>(tunings[i].work)], tags);
    draw_heading(limit);
  }
};

struct RemedyChips {
  Board& board;
  const Plan& plan;
  const GrowADatabase& model;

  const GrowADatabase::Setup& setup = model.database().setup();
  bool is_dashboard = board.has_layout(Layout::dashboard);
  float em = board.em();

  // The chip that StatusLine has suggested gets a halo.
  void draw_key(Point at, const Chip& chip) const {
    if (model.shown_advice() && model.shown_advice()->control == chip.action.command.id) {
      const Point size = chip_size(board, chip.text);
      board.box(board.kept_inside(Box::around(at, size.x, size.y)).inset_by(-0.4f * em), 2 * em,
                {board.hue(Color::lead).fill});
    }
    draw_chip(board, at, chip);
  }

  // Where it can't be changed, a remedy that is in use is a label.
  void draw_switch(const Switch& each, Point at) const {
    const Command toggle{control_id(each.remedy, false), {}};
    const bool is_on = is_in_use(setup, each.remedy);
    if (board.offers(toggle)) {
      // Adding a remedy has a benefit, and the color of the work that it reduces. Removing it has neither.
      if (is_on) return draw_key(at, {each.remove, {toggle}, Color::good});
      draw_key(at, {each.add,
                    {toggle},
                    each.benefit.empty() ? Color::idle
                                         : work_colors[static_cast<std::size_t>(each.work)]});
    } else if (is_on) {
      const Box label =
          draw_label(board, at, texts::remedies[static_cast<int>(each.remedy)].label, Color::good);
      draw_badge(board, Icon::check, {label.x - 0.6f * em, at.y}, 0.65f * em, Color::good);
    } else {
      return;
    }
    if (board.is_wide() && !is_dashboard) draw_note(board, at + Point{0, 1.9f * em}, each.benefit);
  }

  void draw_count(Remedy remedy, Text words, Point at) const {
    const float key = chip_size(board, texts::plus).x,
                width = board.pick(200.f, remedy == Remedy::replica ? 126.f : 116.f);
    board.box(Box::around(at, width, 2.2f * em), 2 * em, {board.theme().board});
    board.text(at, fill(words, {{"count", amount_of(setup, remedy)}}),
               {.width = width - 2 * key, .is_bold = board.is_wide()});
    for (const bool undo : {true, false}) {
      const Control& control = *model.controls().find(control_id(remedy, undo));
      draw_key(at + Point{(undo ? key - width : width - key) / 2, -0.1f * em},
               {undo ? texts::minus : texts::plus, {{control.id, {}}, control.label}});
    }
  }

  void draw() const {
    for (std::size_t i = 0; i < std::size(tunings); ++i) draw_switch(tunings[i], plan.tuning[i]);
    int seat = 0;
    if (board.shows(Part::shards))
      draw_count(Remedy::shards, texts::has_shards, plan.steppers[seat++]);
    if (board.shows(Part::replicas)) {
      draw_count(Remedy::replica, texts::has_replicas, plan.steppers[seat++]);
    } else {
      draw_key(plan.steppers[seat],
               {texts::add_replica, {{control_id(Remedy::replica, false), {}}}});
    }
    if (board.shows(Part::cores))
      draw_count(Remedy::machine, texts::has_cores, plan.steppers[seat]);
    if (!is_dashboard) return;

    for (int i = 0; i < 2; ++i) draw_switch(options[i], plan.options[i]);
    const bool has_options = board.offers({control_id(Remedy::quorum, false), {}}) ||
                             setup.majority || setup.second_region;
    if (has_options && !board.is_wide()) return;
    draw_note(board, plan.price,
              fill(setup.cache ? texts::fleet_price_with_cache : texts::fleet_price,
                   {{"cost", hourly_cost_text(setup.cores * model.costs().core_hour)}}),
              Align::left);
  }
};

}  // namespace

CpuDemand cpu_demand_of(const GrowADatabase& model) {
  if (const auto load = model.load_after_crash()) return {*load};
  return {model.load(), model.event() && model.event() != GrowADatabase::Event::celebrity};
}

void draw_cpu_demand(Board& board, const Plan& plan, const GrowADatabase& model) {
  CpuBar{board, plan, model}.draw();
}

void draw_remedies(Board& board, const Plan& plan, const GrowADatabase& model) {
  RemedyChips{board, plan, model}.draw();
}

}  // namespace microsims::growth_scene
