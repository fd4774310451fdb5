// The scene's compositions, the path of the requests, and the metrics.

#include "grow_a_database/view.hpp"

#include <cmath>

#include "grow_a_database/staging.hpp"
#include "grow_a_database/text_lists.hpp"

namespace microsims::growth_scene {
namespace {

using namespace cast;
namespace texts = grow_a_database_texts;

constexpr Plan wide_store{.shop = {20, 6, 184, 226},
                          .queue = {350, 86, 266, 76},
                          .cache = {272, 34},
                          .cache_radius = 27,
                          .exit = {350, 236},
                          .stamp = {410, 286},
                          .customer = {520, 178, 80, 126},
                          .fleet = {660, 4, 336, 240},
                          .radius = 70,
                          .disk = {828, 254},
                          .steppers = {{828, 312}, {-220, 0}},
                          .bar = {10, 384, 980, 66},
                          .tuning = {{{120, 508}, {365, 508}, {610, 508}, {860, 508}}}};
constexpr Plan narrow_store{.shop = {5, 2, 98, 120},
                            .queue = {146, 56, 88, 40},
                            .cache = {123, 15},
                            .cache_radius = 11,
                            .exit = {146, 118},
                            .stamp = {184, 150},
                            .fleet = {250, 2, 138, 148},
                            .radius = 42,
                            .disk = {319, 168},
                            .steppers = {{319, 214}, {-140, 0}},
                            .bar = {4, 262, 382, 42},
                            .tuning = {{{66, 350}, {142, 388}, {206, 350}, {316, 388}}}};
constexpr Plan wide_dashboard{.shop = {20, 6, 184, 218},
                              .queue = {350, 62, 266, 56},
                              .cache = {272, 24},
                              .cache_radius = 20,
                              .exit = {330, 150},
                              .stamp = {420, 150},
                              .fleet = {660, 4, 336, 172},
                              .radius = 60,
                              .steppers = {{886, 208}, {-220, 0}},
                              .options = {{610, 256}, {260, 0}},
                              .price = {10, 256},
                              .bar = {10, 320, 980, 56},
                              .tuning = {{{120, 436}, {365, 436}, {610, 436}, {860, 436}}},
                              .metrics = {0, 472, 1000, 86}};
constexpr Plan narrow_dashboard{.shop = {5, 2, 98, 110},
                                .queue = {146, 43, 88, 30},
                                .cache = {123, 14},
                                .cache_radius = 11,
                                .exit = {141, 95},
                                .stamp = {194, 95},
                                .fleet = {250, 2, 138, 112},
                                .radius = 38,
                                .steppers = {{326, 135}, {-131, 0}},
                                .options = {{97, 172}, {190, 0}},
                                .price = {4, 170},
                                .bar = {4, 216, 382, 36},
                                .tuning = {{{66, 294}, {142, 329}, {236, 294}, {316, 329}}},
                                .metrics = {0, 350, 390, 60}};

struct Storefront {
  Board& board;
  const Plan& plan;
  const GrowADatabase& model;

  const GrowADatabase::Demand& demand = model.database().demand();
  const GrowADatabase::Setup& setup = model.database().setup();
  GrowADatabase::Queue queue = model.queue();
  bool is_dashboard = board.has_layout(Layout::dashboard);
  bool is_rejecting = queue.refused > 0 && !model.measuring();
  float em = board.em();
  Point fork{plan.cache.x, plan.queue.center().y};

  // The prop: a shop, with a bar for each doubling of its traffic.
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
      for (int i = 0; i < bars; ++i) {
        const float height = std::max(2.f, std::ldexp(chart.height, i + 1 - slots));
        board.box({row(slots, {x, 0}, pitch)[i].x - 0.44f * pitch, chart.bottom() - height,
                   0.88f * pitch, height},
                  2, {i + 1 == bars ? blue.fill : rgb(0xcad3dd)});
      }
    }
    if (board.shows(Part::growth))
      hang_chips(board, shop,
                 {{{texts::grow, {{"grow", {}}}}}, Side::below, board.pick(8.f, 36.f)});
  }

  // A pawn is a customer's request.
  void draw_pawn(Point at, Color color) const {
    const Hue& hue = board.hue(color);
    const Pen::Scope noun = board.as_noun(color);
    const Pen::Scope placed = board.place(at, plan.queue.height / 76);
    board.path("M-13 22Q-12 2 -5 -6L5 -6Q12 2 13 22Q0 27 -13 22Z", {hue.fill, hue.edge});
    board.disc({0, -14}, 9.5f, {hue.fill, hue.edge});
  }

  void draw_queue() const {
    const Box& box = plan.queue;
    const ImU32 red = board.hue(Color::bad).text;
    const CpuDemand cpu = cpu_demand_of(model);
    const bool is_growing = !model.measuring() && cpu.load.busy() > 1 && !cpu.ignores_incident;
    const bool is_bad = is_rejecting || is_growing;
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
    board.text({box.center().x, box.y - 0.8f * em},
               model.measuring() ? texts::measuring
               : is_rejecting    ? texts::queue_full
               : is_growing      ? texts::queue_growing
                                 : texts::queue,
               {.color = is_bad ? red : 0});
    if (!model.measuring() || board.canvas().reduced_motion()) return;
    const auto share = static_cast<float>(std::fmod(in_milliseconds(model.now()) / 500., 1.));
    draw_pawn(between({plan.shop.right() + em, fork.y}, {box.x - em, fork.y}, share), Color::read);
  }

  void draw_cache() const {
    const auto hits = distributed::growth::cache_hits(setup, demand, model.costs());
    const double share = demand.hot_share * hits.hot + (1 - demand.hot_share) * hits.others;
    draw_wire(board, Route{fork, plan.cache}.trimmed(0, 1.3f * plan.cache_radius), Color::read);
    const Box token = draw_server(board, {.at = plan.cache,
                                          .radius = plan.cache_radius,
                                          .number = texts::cache_initial,
                                          .color = Color::read});
    const std::string words = fill(texts::cache_hits, {{"share", percent_text(share, 0)}});
    const Point at{token.right() + 0.3f * em, 0.85f * em};
    const bool fits = at.x + board.measure(words).x < plan.fleet.x;
    board.text(at, fits ? words : texts::cache, {.align = Align::left});
  }

  void draw_rejected() const {
    draw_wire(board, {fork, {fork.x, plan.exit.y}, plan.exit}, Color::bad);
    // A sample varies from run to run, so the store shows the expected share, if there is one.
    const double share =
        is_dashboard || model.event()
            ? queue.refused
            : 1 - distributed::growth::gauges(setup, demand, model.costs()).answered_share;
    draw_stamp(board, plan.stamp,
               share < 0.01 ? texts::rejected
                            : fill(texts::turned_away, {{"share", percent_text(share, 0)}}));
    if (is_dashboard) return;
    for (int i = 0; i < 3; ++i)
      draw_pawn(row(3, {plan.stamp.x, plan.exit.y - 4}, 0.55f * plan.queue.height)[i], Color::idle);
    if (!board.shows(Part::customer) || !board.is_wide()) return;
    const Figure ann = draw_person(board, {.feet = plan.customer.bottom_middle(),
                                           .height = plan.customer.height,
                                           .mood = Mood::angry,
                                           .is_bust = true});
    draw_bubble(board, {694, 246}, texts::elsewhere, ann.mouth, 130);
  }

  void draw_metrics() const {
    const std::vector<Metric> metrics = model.live_metrics();
    const auto misses = [&](const char* id) { return find_metric(metrics, id).tone == Tone::bad; };
    std::vector<Named> shown{std::begin(texts::gauge_tips), std::end(texts::gauge_tips)};
    // The narrow board has room for three, and prefers those that miss their targets.
    const bool prefers_answered = misses("answeredShare") && !misses("p99Ms");
    const bool prefers_stale = misses("staleShare") && !misses("atRisk");
    std::erase_if(shown, [&](const Named& metric) {
      const std::string_view id = metric.id;
      if (board.is_wide()) return id == "staleShare" && !board.shows(Part::staleness);
      return id == (prefers_answered ? "p99Ms" : "answeredShare") ||
             id == (prefers_stale ? "atRisk" : "staleShare");
    });
    Box rest = plan.metrics;
    for (const auto& [id, tip] : shown) {
      const Box cell = cut_left(rest, plan.metrics.width / static_cast<float>(shown.size()));
      const Metric& metric = find_metric(metrics, id);
      const bool has_target = metric.id != "costPerHour" || model.budget() > 0;
      const bool is_judged = has_target && (metric.value || misses(id));
      const Color color = misses(id) ? Color::bad : Color::good;
      const Seats lines = column(3, cell.center(), 0.31f * cell.height);
      board.box(cell.inset_by(2), 0.5f * em, {board.theme().board});
      board.text(lines[0], metric.label);
      const Box value =
          board.text(lines[1] + Point{is_judged ? 0.6f * em : 0, 0}, value_text(metric),
                     {Size::subhead, is_judged ? board.hue(color).text : 0});
      if (is_judged) {
        draw_badge(board, misses(id) ? Icon::cross : Icon::check, {value.x - 0.8f * em, lines[1].y},
                   0.6f * em, color);
      }
      const std::string limit = model.target_text(id);
      const std::string target = fill(texts::goal, {{"limit", limit}});
      const bool fits = board.measure(target, {.is_bold = false}).x < cell.width - 4;
      draw_note(board, lines[2], has_target && fits ? target : limit);
      touch::explain(board.canvas(), board.to_canvas(cell), tip);
    }
  }

  void draw() const {
    if (is_rejecting) draw_rejected();
    if (setup.cache) draw_cache();
    draw_wire(board, {{plan.shop.right(), fork.y}, {plan.queue.x - 3, fork.y}}, Color::read);
    draw_shop();
    draw_cpu_demand(board, plan, model);
    draw_fleet(board, plan, model);
    draw_queue();
    draw_remedies(board, plan, model);
    if (is_dashboard) draw_metrics();
  }
};

}  // namespace

void GrowADatabaseView::draw(Canvas& canvas, const Box& area, const GrowADatabase& model) {
  Board board{canvas, area, model};
  const Plan& plan = board.has_layout(Layout::dashboard)
                         ? board.pick(wide_dashboard, narrow_dashboard)
                         : board.pick(wide_store, narrow_store);
  Storefront{board, plan, model}.draw();
}

}  // namespace microsims::growth_scene
