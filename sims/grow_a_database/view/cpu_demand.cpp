// A stacked bar of the work that the busiest server is asked to do, and the remedies for it.

#include <algorithm>
#include <cmath>

#include "grow_a_database/narrator/labels.hpp"
#include "grow_a_database/staging.hpp"
#include "grow_a_database/text_lists.hpp"
#include "grow_a_database/view/view.hpp"

namespace microsims::growth_scene {
namespace {

using namespace cast;
using namespace growth_sim;
using distributed::growth::Work, distributed::growth::works;
namespace texts = grow_a_database_texts;

// Indexed by Work.
constexpr Color work_colors[] = {Color::read, Color::peer, Color::conflict, Color::write,
                                 Color::down};

// A remedy that is either on or off.
struct Switch {
  Text add, remove;
  Remedy remedy;
  Color color = Color::idle;  // of the work that it reduces
  Text benefit{};
};
// In the order of the bar's segments.
constexpr Switch tunings[] = {
    {texts::add_cache, texts::remove_cache, Remedy::cache, Color::read, texts::benefit_cache},
    {texts::add_column, texts::remove_column, Remedy::column, Color::peer, texts::benefit_column},
    {texts::add_index, texts::remove_index, Remedy::index, Color::conflict, texts::benefit_index},
    {texts::add_pool, texts::remove_pool, Remedy::pool, Color::down, texts::benefit_pool}};
constexpr Switch replica_options[] = {{texts::add_region, texts::remove_region, Remedy::region},
                                      {texts::add_quorum, texts::remove_quorum, Remedy::quorum}};

struct CpuPanel {
  Board& board;
  const Plan& plan;
  const GrowADatabase& model;

  const GrowADatabase::Setup& setup = model.database().setup();
  GrowADatabase::CpuDemand cpu = model.cpu_demand();
  float em = board.em();
  float remedy_width = board.bounds().width / static_cast<float>(plan.remedies_per_row);
  // A board with no room for the benefits takes the steppers' row, if that is empty.
  bool borrows_row =
      !plan.names_benefits && board.offers({"toggle-pool", {}}) && !board.shows(Part::replicas);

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

  // A segment that is too short for its name gets it in the legend below the bar.
  void draw_segment(std::size_t work, const Box& box, Box& legend) const {
    const std::string name = texts::short_names[work], share = share_text(work);
    const std::string both = phrase({name, " ", share});
    const std::string cause = cause_of(model, static_cast<Work>(work));
    const Color color = work_colors[work];
    const float room = box.width - 0.2f * em;
    if (!cause.empty() && board.fits(cause, room) && board.fits(both, room))
      return draw_tile(board, box, {.words = both, .color = color, .detail = cause});
    if (board.fits(name, room))
      return draw_tile(board, box, {.words = name, .color = color, .detail = share});
    if (box.width > 2) draw_tile(board, box, {"", color});
    const float width = board.measure(both).x + 0.6f * em;
    if (cpu.load.shares[work] < 0.01 || width > legend.width) return;
    cut_left(legend, std::clamp(box.center().x - width / 2 - legend.x, 0.f, legend.width - width));
    draw_text(board, cut_left(legend, width).center(), both, color);
  }

  // The scale is fixed up to 200%. Each red dash above the bar is another server's worth of work.
  void draw_bar(Box bar, Box legend) const {
    float shares[works], total = 0;
    for (std::size_t work = 0; work < works; ++work) {
      const auto share = static_cast<float>(cpu.load.shares[work]);
      total += shares[work] = board.canvas().tween(phrase({"work ", work}), share, motion_time);
    }
    const float unit = bar.width / std::max(2.f, total);
    const Box capacity{bar.x, bar.y, unit, bar.height};
    const Point limit{capacity.right(), bar.y - 0.3f * em};
    board.box(capacity, 4, {board.theme().board});
    for (Box excess{limit.x, bar.y - 0.45f * em, (total - 1) * unit, 0.3f * em};
         excess.width > 3;) {
      const Box dash = cut_left(excess, std::min(excess.width, std::max(unit, em)));
      board.box(dash.middle(dash.width, 1.5f), 2, {board.hue(Color::bad).fill});
    }
    board.line({limit - Point{0, 0.3f * em}, {limit.x, legend.y + 0.3f * em}}, board.theme().text,
               0.18f * em);
    const Box label = draw_note(board, above(capacity, 0.55f, Flush::end) + Point{-0.5f * em, 0},
                                fill(texts::limit, {{"share", percent_text(1, 0)}}));
    const std::string demand = board.fitting(
        {cpu_demand_text(model), percent_text(cpu.load.busy(), 0)}, bar.right() - label.right());
    draw_text(board, right_of(label, 1), demand, cpu.load.busy() > 1 ? Color::bad : Color::idle);
    cut_top(legend, 0.25f * em);
    for (std::size_t work = 0; work < works; ++work)
      draw_segment(work, cut_left(bar, unit * shares[work]).inset_by(0.5f), legend);
  }

  // The chip that the hint suggests gets a halo.
  Box draw_remedy_chip(const Anchor& at, const Chip& chip) const {
    if (model.shown_advice() && model.shown_advice()->control == chip.action.command.id) {
      const Box halo = board.box_at(at, chip_size(board, chip.text)).inset_by(-0.4f * em);
      board.box(halo, 2 * em, {board.hue(Color::lead).fill});
    }
    return draw_chip(board, at, chip);
  }

  // A remedy that is in use but can't be changed is plain text, so that it doesn't look like a chip.
  void draw_switch(const Switch& each, Point at) const {
    const Command toggle{control_id(each.remedy, false), {}};
    const bool is_on = is_in_use(setup, each.remedy);
    if (board.offers(toggle)) {
      const Box chip = draw_remedy_chip(
          at, {is_on ? each.remove : each.add, {toggle}, is_on ? Color::good : each.color});
      if ((plan.names_benefits || borrows_row) && !is_on)
        draw_note(board, below(chip), each.benefit);
    } else if (is_on) {
      const Box name = draw_note(board, at, remedy_name(each.remedy));
      draw_badge(board, Icon::check, left_of(name, 0.1f), 0.55f * em, Color::good);
    }
  }

  // The room that a stepper's words need. It doesn't follow the count, so the buttons stay in place.
  float widest_count(Text words) const {
    return board.measure(fill(words, {{"count", 16}}), {.is_bold = false}).x;
  }

  // The three steppers share their row by the length of their words.
  float stepper_width(Text words) const {
    const float all = widest_count(texts::has_cores) + widest_count(texts::has_replicas) +
                      widest_count(texts::has_shards);
    return plan.stepper_width + widest_count(words) - all / 3;
  }

  void draw_count(Remedy remedy, Text words, Box& row) const {
    const Box box = cut_right(row, stepper_width(words)).inset_by(0.14f * em);
    cut_right(row, plan.stepper_gap);
    {
      const Pen::Scope piece = board.piece(box, Color::idle);
      const auto count = amount_of(setup, remedy);
      const Type type{.is_bold = false};
      const float room = box.width - 2 * chip_size(board, texts::plus).x;
      board.box(box, 2 * em, {board.theme().board});
      board.text(box.center(),
                 board.fitting({fill(words, {{"count", count}}), phrase({count})}, room, type),
                 type);
    }
    for (const bool undo : {true, false}) {
      draw_remedy_chip(
          inside(box, undo ? Side::left : Side::right, 0),
          {undo ? texts::minus : texts::plus, board.action_for({control_id(remedy, undo), {}})});
    }
  }

  void draw_hardware(Box row) const {
    if (board.shows(Part::shards)) draw_count(Remedy::shards, texts::has_shards, row);
    if (board.shows(Part::replicas)) draw_count(Remedy::replica, texts::has_replicas, row);
    if (board.shows(Part::cores)) draw_count(Remedy::machine, texts::has_cores, row);
    if (model.event() != GrowADatabase::Event::machine || board.shows(Part::shards)) return;
    draw_label(board, inside(row, Side::right),
               fill(texts::writes_lost, {{"time", duration_text(model.lost_seconds())}}),
               setup.replicas == 0 ? Color::bad : Color::write);
  }

  Chip incident_chip(float width) const {
    if (model.event())
      return {board.fitting({texts::repair, "!"}, width), board.action_for({"repair", {}}),
              Color::good};
    const Text name = texts::events[static_cast<int>(model.chosen_event())].label;
    const std::string action = fill(texts::trigger_incident, {{"incident", name}});
    return {board.fitting({action, name, texts::event, "!"}, width),
            {{"happen", {}}, action},
            Color::bad};
  }

  // These options do nothing without a replica, so they appear with the first one.
  void draw_options_and_price(Box row) const {
    for (const Switch& option : replica_options) {
      if (setup.replicas == 0 && !setup.majority) break;
      const Text words = is_in_use(setup, option.remedy) ? option.remove : option.add;
      draw_switch(option, cut_right(row, chip_size(board, words).x + 0.4f * em).center());
    }
    const Chip incident = incident_chip(row.width - 1.6f * em);
    if (board.offers(incident.action.command))
      cut_left(row, draw_remedy_chip(inside(row, Side::left, 0.2f), incident).width + 0.4f * em);
    if (model.budget() == 0) return;
    draw_if_free(board, inside(row, Side::left),
                 fill(texts::fleet_price,
                      {{"cost", hourly_cost_text(setup.cores * model.costs().core_hour)}}),
                 {.color = board.theme().text_soft, .is_bold = false});
  }

  void draw(Box area) const {
    if (!borrows_row) draw_hardware(cut_top(area, plan.row_height));
    if (board.has_layout(Layout::dashboard)) draw_options_and_price(cut_top(area, plan.row_height));
    cut_top(area, 1.85f * em);  // for the bar's heading
    const Box bar = cut_top(area, plan.bar_height).middle(area.width, 0.4f * em);
    draw_bar(bar, cut_top(area, 1.5f * em));
    for (int i = 0; i < static_cast<int>(std::size(tunings)); i += plan.remedies_per_row) {
      Box row = cut_top(area, plan.row_height);
      for (int j = i; j < i + plan.remedies_per_row; ++j)
        draw_switch(tunings[j], cut_left(row, remedy_width).center());
      if (borrows_row) cut_top(area, 1.8f * em);
    }
  }
};

}  // namespace

void draw_cpu_demand(Board& board, const Plan& plan, const GrowADatabase& model, Box area) {
  CpuPanel{board, plan, model}.draw(area);
}

}  // namespace microsims::growth_scene
