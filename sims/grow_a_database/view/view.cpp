// The scene's plans, the path of the requests, and the metrics.

#include "grow_a_database/view/view.hpp"

#include <cmath>

#include "grow_a_database/narrator/labels.hpp"
#include "grow_a_database/staging.hpp"
#include "grow_a_database/text_lists.hpp"

namespace microsims::growth_scene {
namespace {

using namespace cast;
using namespace growth_sim;
namespace texts = grow_a_database_texts;

// Indexed by Layout.
constexpr Plan wide_plans[] = {{.shop = {20, 6, 184, 226},
                                .servers = {660, 4, 336, 280},
                                .queue_size = {266, 76},
                                .queue_gap = 2.2f,
                                .cache_radius = 27,
                                .largest_server_radius = 70,
                                .customer_height = 120,
                                .row_height = 52,
                                .stepper_width = 216,
                                .stepper_gap = 32,
                                .bar_height = 66,
                                .remedies_per_row = 4,
                                .names_benefits = true},
                               {.shop = {20, 6, 184, 188},
                                .servers = {660, 4, 336, 196},
                                .queue_size = {266, 56},
                                .queue_gap = 2.2f,
                                .cache_radius = 20,
                                .largest_server_radius = 64,
                                .row_height = 50,
                                .stepper_width = 216,
                                .stepper_gap = 32,
                                .bar_height = 56,
                                .remedies_per_row = 4,
                                .has_wide_metrics = true}};
constexpr Plan narrow_plans[] = {{.shop = {5, 2, 98, 120},
                                  .servers = {250, 2, 138, 190},
                                  .queue_size = {88, 40},
                                  .queue_gap = 1.2f,
                                  .cache_radius = 11,
                                  .largest_server_radius = 42,
                                  .grow_chip_reach = 36,
                                  .row_height = 38,
                                  .stepper_width = 130,
                                  .bar_height = 42,
                                  .remedies_per_row = 2},
                                 {.shop = {5, 2, 98, 86},
                                  .servers = {250, 2, 138, 124},
                                  .queue_size = {88, 30},
                                  .queue_gap = 1.2f,
                                  .cache_radius = 11,
                                  .largest_server_radius = 38,
                                  .grow_chip_reach = -2,
                                  .row_height = 35,
                                  .stepper_width = 130,
                                  .bar_height = 36,
                                  .remedies_per_row = 2}};

struct Storefront {
  Board& board;
  const GrowADatabase& model;

  const GrowADatabase::Demand& demand = model.database().demand();
  const GrowADatabase::Setup& setup = model.database().setup();
  GrowADatabase::Queue queue = model.queue();
  bool is_dashboard = board.has_layout(Layout::dashboard);
  const Plan& plan = board.pick(wide_plans, narrow_plans)[is_dashboard ? 1 : 0];
  float em = board.em();
  Box queue_box = board.box_at(left_of(plan.servers, plan.queue_gap), plan.queue_size);
  Route inflow{{plan.shop.right(), queue_box.center().y}, queue_box.left_middle()};
  Point fork = inflow.at(0.45f);  // where cache hits and rejected requests branch off

  // The shop has a bar for each doubling of its traffic.
  void draw_shop() const {
    const Hue& blue = light_theme().pieces[static_cast<std::size_t>(Color::read)];
    const Box& shop = plan.shop;
    const float scale = shop.width / 184, x = shop.center().x;
    {
      const Pen::Scope piece = board.piece(shop, Color::idle);
      Box wall = shop;
      cut_top(wall, 30 * scale);
      board.box(moved(wall, {0.2f * em, 0.3f * em}), 8, {rgb(0x16202e, 0x24)});
      board.box(wall, 8, {board.theme().paper, ink, 1.8f});
      for (int i = 0; i < 7; ++i) {
        const Pen::Scope placed = board.place(shop.top_middle(), scale);
        const float at = row(7, {}, 29)[i].x, top = 0.86f * at;
        board.box({at - 14.5f, 20, 29, 30}, 14, {i % 2 == 0 ? blue.edge : rgb(0xe3d7c1)});
        board.polygon({{top - 12.5f, 0}, {top + 12.5f, 0}, {at + 14.5f, 33}, {at - 14.5f, 33}},
                      {i % 2 == 0 ? blue.fill : rgb(0xf6efe2)});
      }
      Box chart = wall.inset_by(0.5f * em);
      cut_top(chart, 16 * scale);
      const Type light{.color = ink, .is_bold = false};
      board.text(cut_bottom(chart, 1.1f * em).center(),
                 fill(texts::share_of_writes, {{"share", percent_text(demand.write_share, 0)}}),
                 light);
      board.text(cut_bottom(chart, 1.1f * em).center(), texts::requests_per_second, light);
      board.text(cut_bottom(chart, 1.7f * em).center(), number_text(demand.requests, 0),
                 {Size::heading, ink});
      const int bars = 1 + static_cast<int>(std::lround(std::log2(demand.requests / 500)));
      const int slots = std::max(bars, 3);
      const float pitch = 0.9f * chart.width / static_cast<float>(slots);
      for (int i = 0; i < bars && chart.height > 0; ++i) {
        const float height = std::max(2.f, std::ldexp(chart.height, i + 1 - slots));
        board.box({row(slots, {x, 0}, pitch)[i].x - 0.44f * pitch, chart.bottom() - height,
                   0.88f * pitch, height},
                  2, {i + 1 == bars ? blue.fill : rgb(0xcad3dd)});
      }
    }
    hang_chips(board, shop, {{{texts::grow, {{"grow", {}}}}}, Side::below, plan.grow_chip_reach});
  }

  // A pawn is a customer's request.
  void draw_pawn(Point at, Color color) const {
    const Hue& hue = board.hue(color);
    const Pen::Scope noun = board.as_noun(color);
    const Pen::Scope placed = board.place(at, queue_box.height / 76);
    board.path("M-13 22Q-12 2 -5 -6L5 -6Q12 2 13 22Q0 27 -13 22Z", {hue.fill, hue.edge});
    board.disc({0, -14}, 9.5f, {hue.fill, hue.edge});
  }

  void draw_queue() const {
    const Box& box = queue_box;
    const ImU32 red = board.hue(Color::bad).text;
    const bool is_bad = queue.is_full || queue.is_growing;
    board.box(box, 0.6f * em, {board.theme().board, is_bad ? red : board.theme().rail, 0.15f * em});
    const float pitch = 0.46f * box.height;
    const auto slots = static_cast<int>((box.width - 6) / pitch);
    const float length = board.canvas().tween("queue", static_cast<float>(queue.length), 0.7f);
    for (int i = 0; i < static_cast<int>(std::ceil(length * static_cast<float>(slots))); ++i) {
      const bool writes = std::floor((i + 2) * demand.write_share + 0.2) >
                          std::floor((i + 1) * demand.write_share + 0.2);
      const Color read = !setup.index && i % 3 == 1 ? Color::conflict : Color::read;
      draw_pawn(row(slots, box.center(), -pitch)[i], writes ? Color::write : read);
    }
    board.text(above(box, 0.2f),
               model.measuring()  ? texts::measuring
               : queue.is_full    ? texts::queue_full
               : queue.is_growing ? texts::queue_growing
                                  : texts::queue,
               {.color = is_bad ? red : 0});
    if (!model.measuring() || board.canvas().reduced_motion()) return;
    const auto share = static_cast<float>(std::fmod(in_milliseconds(model.now()) / 500., 1.));
    draw_pawn(inflow.trimmed(em, em).at(share), Color::read);
  }

  void draw_cache() const {
    const auto hits = distributed::growth::cache_hits(setup, demand, model.costs());
    const double share = demand.hot_share * hits.hot + (1 - demand.hot_share) * hits.others;
    const float radius = plan.cache_radius;
    const Point at{fork.x, plan.shop.y + radius};
    const bool is_up = model.database().cache_up();
    if (is_up) draw_wire(board, Route{fork, at}.trimmed(0, 1.3f * radius), Color::read);
    const Box token = draw_server(board, {.at = at,
                                          .radius = radius,
                                          .number = texts::cache_initial,
                                          .color = Color::read,
                                          .health = is_up ? Health::up : Health::down});
    const std::string words =
        fill(texts::cache_hits, {{"share", percent_text(is_up ? share : 0, 0)}});
    board.text(right_of(token),
               board.fitting({words, texts::cache}, plan.servers.x - token.right() - 2));
  }

  void draw_rejected() const {
    // The dashboard's stamp has to agree with the availability that it measured.
    const double share = is_dashboard ? queue.refused : queue.expected_refused;
    const Text words = share < 0.01 ? texts::rejected : texts::turned_away;
    const Box stamp = draw_stamp(board, below(queue_box, 0.6f, Flush::start),
                                 fill(words, {{"share", percent_text(share, 0)}}));
    draw_wire(board, {fork, {fork.x, stamp.center().y}, stamp.left_middle()}, Color::bad);
    if (!board.shows(Part::customer) || plan.customer_height == 0) return;
    const Box spot =
        board.box_at(below(queue_box, usual_gap, Flush::end), {4 * em, plan.customer_height});
    const DrawnPerson ann = draw_person(board, {.feet = spot.bottom_middle(),
                                                .height = spot.height,
                                                .mood = Mood::angry,
                                                .is_bust = true});
    draw_bubble(board, right_of(spot, 0), texts::elsewhere, ann.mouth, 6.5f * em);
  }

  void draw_metrics(Box area) const {
    const std::vector<Metric> metrics = live_metrics(model, !plan.has_wide_metrics);
    const auto misses = [&](const char* id) { return find_metric(metrics, id).tone == Tone::bad; };
    std::vector<Named> shown{std::begin(texts::gauge_tips), std::end(texts::gauge_tips)};
    if (!board.shows(Part::staleness) || setup.replicas == 0)
      std::erase_if(
          shown, [](const Named& metric) { return std::string_view{metric.id} == "staleShare"; });
    const float width = area.width / static_cast<float>(shown.size());
    for (const auto& [id, tip] : shown) {
      const Box cell = cut_left(area, width);
      const Metric& metric = find_metric(metrics, id);
      const std::string limit = target_text(model, id);
      const bool is_judged = !limit.empty() && (metric.value || misses(id));
      const Color color = misses(id) ? Color::bad : Color::good;
      const Seats lines = column(3, cell.center(), 0.31f * cell.height);
      board.box(cell.inset_by(2), 0.5f * em, {board.theme().board});
      board.text(lines[0], board.fitting({metric.label, short_label(model, id)}, width - 4));
      const Box value =
          board.text(lines[1] + Point{is_judged ? 0.6f * em : 0, 0}, value_text(metric),
                     {plan.has_wide_metrics ? Size::subhead : Size::label,
                      is_judged ? board.hue(color).text : 0});
      if (is_judged) draw_badge(board, verdict_icon(color), left_of(value, 0.2f), 0.6f * em, color);
      const std::string target = fill(texts::goal, {{"limit", limit}});
      const bool fits = board.fits(target, width - 4, {.is_bold = false});
      if (!limit.empty()) draw_note(board, lines[2], fits ? target : limit);
      touch::explain(board.canvas(), board.to_canvas(cell), tip);
    }
  }

  void draw() const {
    if (queue.refused > 0) draw_rejected();
    if (setup.cache) draw_cache();
    draw_wire(board, inflow.trimmed(0, 3), Color::read);
    draw_shop();
    draw_fleet(board, plan, model, queue_box);
    draw_queue();
    Box rest = board.bounds();
    cut_top(rest, plan.servers.bottom());
    if (is_dashboard) draw_metrics(cut_bottom(rest, 4.3f * em));
    draw_cpu_demand(board, plan, model, rest);
  }
};

}  // namespace

void GrowADatabaseView::draw(Canvas& canvas, const Box& area, const GrowADatabase& model) {
  Board board{canvas, area, model};
  Storefront{board, model}.draw();
}

}  // namespace microsims::growth_scene
