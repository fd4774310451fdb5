// The customers, whose requests run to the machines; a column of machines for each shard, the leader on
// top, each as full as it is busy, in the colours of what it is busy with. Beside them five gauges and
// what the shop has; below, what the chosen remedy does.

#include <algorithm>

#include "grow_a_database/text_lists.hpp"
#include "grow_a_database/view.hpp"
#include "stage/draw/legend.hpp"
#include "stage/draw/shapes.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = grow_a_database_texts;

namespace {

using distributed::growth::Setup, distributed::growth::works;
using distributed::simulation::milliseconds;

constexpr float line_of_words = 16, key_line = 20;

// In the order of Work.
const Hue& hue_of(const Theme& theme, std::size_t work) {
  const Hue* hues[] = {&theme.teal, &theme.purple, &theme.red, &theme.orange, &theme.blue};
  return *hues[work];
}

// A line of name, value and promise. Where there is no room for the promise, pointing tells it.
void draw_gauge(const Canvas& canvas, const Box& row, const GrowADatabase& model,
                const Fact& fact) {
  const Theme& theme = canvas.theme();
  const std::string_view id = fact.id;
  // The cost is known at once; all else belongs to the machines before until it is measured.
  const bool old = model.measuring() && id != "costPerHour", bad = fact.tone == Tone::bad && !old;
  const bool whole = row.width > 240;
  const float y = row.centre().y;
  if (bad)
    canvas.rounded({row.x - 4, row.y + 1, row.width + 8, row.height - 2},
                   faded(theme.red.fill, 0.2f), 4);
  canvas.text({row.x, y}, fact.label, {TextSize::small, bad ? theme.text : theme.text_soft});
  // Writes at risk are those of a stretch of time, which does not depend on how many there are.
  canvas.text(
      {row.right() - (whole ? 105 : 0), y},
      id == "atRisk"
          ? fill(texts::last, {{"time", stretch_text(model.present().gauges.at_risk_seconds)}})
          : value_text(fact),
      {row.height < 19 ? TextSize::small : TextSize::strong,
       bad   ? theme.red.text
       : old ? theme.text_soft
             : theme.text,
       Align::right});
  const std::string goal =
      id == "p99Ms" && bad && model.is_rising() ? texts::rising : goal_text(model, id);
  if (whole) {
    canvas.text({row.right() - 95, y}, goal, {TextSize::small, bad ? theme.text : theme.text_soft});
  } else if (canvas.pointed_at(row)) {
    canvas.tooltip(goal);
  }
}

// One below the other. In a low box they stand in pairs, and only the last, the cost, has a whole line.
void draw_gauges(const Canvas& canvas, const Box& box, const GrowADatabase& model) {
  const std::vector<Fact> facts = model.facts();
  const std::size_t columns = box.height < 90 ? 2 : 1,
                    rows = (facts.size() + columns - 1) / columns;
  const float pitch = box.height / static_cast<float>(rows), half = box.width / 2 - 6;
  for (std::size_t i = 0; i < facts.size(); ++i) {
    Box row{box.x, box.y + pitch * static_cast<float>(i / columns), box.width, pitch};
    if (columns == 2 && i + 1 < facts.size()) {
      row = {i % 2 == 0 ? box.x : box.right() - half, row.y, half, pitch};
    }
    draw_gauge(canvas, row, model, facts[i]);
  }
}

// Each remedy that was applied, with how much of it there is.
std::string equipment_of(const Setup& setup) {
  std::string list = fill(texts::has_cores, {{"count", setup.cores}});
  if (setup.replicas > 0)
    append(list, {", ", fill(texts::has_replicas, {{"count", setup.replicas}})});
  if (setup.shards > 1) append(list, {", ", fill(texts::has_shards, {{"count", setup.shards}})});
  for (const Remedy remedy : all_remedies) {
    if (is_counted(remedy) || amount_of(setup, remedy) == 0) continue;
    append(list, {", ", texts::remedies[static_cast<int>(remedy)].label});
    if (remedy == Remedy::quorum && setup.replicas == 0) list += texts::has_idle_quorum;
  }
  return fill(texts::shop_has, {{"list", list}});
}

// The works that can be seen in the machines; where one line has no room for all, the largest.
void draw_works(const Canvas& canvas, const Box& box, const GrowADatabase& model) {
  const auto& load = model.load();
  std::vector<LegendEntry> entries;
  for (double least = 0.01;; least *= 2) {
    entries.clear();
    for (std::size_t work = 0; work < works; ++work) {
      if (load.shares[work] <= least * load.busy()) continue;
      entries.push_back({Sign::square, hue_of(canvas.theme(), work), texts::work_names[work],
                         texts::short_names[work]});
    }
    if (entries.empty()) return;
    const auto placed = lay_out_legend(canvas, box, entries);
    if (placed.front().at.y == placed.back().at.y) break;
  }
  draw_legend(canvas, box, entries);
}

// Why a machine answers nobody, or not everybody; empty if it does.
std::string trouble_of(const GrowADatabase& model, std::uint32_t machine) {
  const auto& database = model.database();
  if (!database.up(machine)) return texts::dead;
  const double refused = database.refusals(machine);
  if (refused < 1 || model.measuring()) return {};
  return fill(texts::refuses, {{"count", number_text(refused, 0)}});
}

void draw_machine(const Canvas& canvas, const Box& box, const GrowADatabase& model,
                  std::uint32_t machine, bool labelled) {
  const Theme& theme = canvas.theme();
  const auto& database = model.database();
  const Setup& setup = database.setup();
  const auto& load = model.load();
  const bool up = database.up(machine), leads = database.is_leader(machine);
  const std::string trouble = trouble_of(model, machine);
  canvas.framed(box, theme.card, trouble.empty() ? theme.card_edge : theme.red.edge, 3);
  const float busy = canvas.glide(phrase({"machine ", machine}),
                                  up ? static_cast<float>(database.busy(machine)) : 0);
  float y = box.bottom() - 1;
  for (std::size_t work = 0; work < works; ++work) {
    const auto share = static_cast<float>(load.shares[work] / std::max(load.busy(), 1e-9));
    const float height = (box.height - 2) * busy * share;
    canvas.fill({box.x + 1, y - height, box.width - 2, height}, hue_of(theme, work).fill);
    y -= height;
  }
  if (!up) draw_cross(canvas, box.centre(), std::min(box.width, box.height) / 4, theme.red.text);
  const auto fits = [&](std::string_view words) {
    return box.height > 50 && canvas.text_width(words, TextSize::small) + 14 < box.width;
  };
  const std::string badge = fits(trouble) ? trouble : up && fits(texts::full) ? texts::full : "";
  const bool told = !trouble.empty() && !badge.empty();
  if (told) draw_badge(canvas, {box.centre().x, box.y + 14}, badge, theme.red);
  Text role = setup.replicas == 0 ? texts::only_machine
              : leads             ? texts::leader
                                  : texts::replica_role;
  if (labelled) {
    canvas.soft_text({box.centre().x, box.bottom() + 10},
                     fill(database.is_far(machine) ? texts::far_machine : texts::machine_label,
                          {{"role", role}, {"cores", setup.cores}}),
                     Align::centre, box.width);
  } else if (leads && setup.replicas > 0 && box.width > 20 && box.height > 17) {
    draw_crown(canvas, {box.centre().x, box.y + 9}, 14);
  }
  if (!canvas.pointed_at(box)) return;
  canvas.tooltip(
      fill(texts::machine_tip, {{"role", role},
                                {"shard", machine / (1 + setup.replicas) + 1},
                                {"share", percent_text(database.busy(machine), 0)},
                                {"refused", trouble.empty() ? "" : phrase({"\n", trouble})}}));
}

// A column for each shard, or a row where there are fewer shards than copies.
struct Places {
  std::vector<Box> machines;
  bool labelled = false;  // with room for words below each
};
Places places_in(const Box& box, const Setup& setup) {
  const std::uint32_t copies = 1 + setup.replicas;
  const bool in_rows = setup.shards < copies;
  const auto columns = static_cast<float>(in_rows ? copies : setup.shards);
  const auto rows = static_cast<float>(in_rows ? setup.shards : copies);
  const float pitch = std::min(box.width / columns, 190.f), down = box.height / rows;
  const float between = std::min(10.f, pitch / 6), left = box.centre().x - pitch * columns / 2;
  Places places;
  places.labelled = pitch - between > 90 && down > 60;
  const float below = places.labelled ? 22 : std::min(8.f, down / 6);
  for (std::uint32_t i = 0; i < setup.machines(); ++i) {
    const auto shard = static_cast<float>(i / copies), copy = static_cast<float>(i % copies);
    const float column = in_rows ? copy : shard, row = in_rows ? shard : copy;
    places.machines.push_back(
        {left + pitch * column + between / 2, box.y + down * row, pitch - between, down - below});
  }
  return places;
}

// Some of the last requests, on their way to the machine that has them.
void draw_requests(const Canvas& canvas, const Box& customers, const std::vector<Box>& machines,
                   const Box& cache, const GrowADatabase& model) {
  const auto& database = model.database();
  const Theme& theme = canvas.theme();
  const auto trip = static_cast<float>(milliseconds(4000));
  for (const auto& request : database.recent()) {
    const float share = static_cast<float>(database.now() - request.at) / trip;
    const Box& to = request.cached ? cache : machines[request.machine];
    // Side by side, each always at the same place.
    const auto aside = static_cast<float>(request.at * 7 % 100) / 100 - 0.5f;
    const Way way{{customers.centre().x + 0.8f * customers.width * aside, customers.bottom()},
                  {to.centre().x + 0.8f * to.width * aside, to.y}};
    if (request.refused && share > 0.8f) {
      draw_cross(canvas, way.to, 5, theme.red.text);
    } else {
      draw_pulse(canvas, way, share, hue_of(theme, static_cast<std::size_t>(request.work)));
    }
  }
}

void draw_shop(const Canvas& canvas, const Box& box, const GrowADatabase& model) {
  const Theme& theme = canvas.theme();
  const Setup& setup = model.database().setup();
  const float width = std::min(box.width, 300.f);
  const Box customers{box.centre().x - width / 2, box.y, width, box.height < 100 ? 20.f : 26.f};
  draw_card(canvas, customers);
  canvas.text(customers.centre(), model.traffic(), {TextSize::small, 0, Align::centre, width - 12});
  const float top = customers.bottom() + std::min(44.f, box.height / 6);
  const float beside = setup.cache ? std::min(110.f, box.width / 5) : 0;
  const Box cache{box.x, top, beside - 10, std::min(40.f, box.bottom() - top - 4)};
  const Box rest{box.x + beside, top, box.width - beside, box.bottom() - top};
  const auto [boxes, labelled] = places_in(rest, setup);
  for (std::uint32_t i = 0; i < boxes.size(); ++i) {
    draw_machine(canvas, boxes[i], model, i, labelled);
  }
  if (setup.cache) {
    canvas.framed(cache, theme.card, theme.teal.edge, 6, 2);
    canvas.text(cache.centre(), texts::cache, {TextSize::small, 0, Align::centre, cache.width - 8});
  }
  if (model.moving()) draw_requests(canvas, customers, boxes, cache, model);
}

constexpr Question questions[] = {
    {"solutions", texts::ask_solutions, "challenge,keep", answer_by<tell_solutions>},
    {"events", texts::ask_events, "event,happen,repair,by-itself"},
    {"without", texts::ask_without, "", answer_by<draw_courses>, 220},
    {"cheapest", texts::ask_cheapest, "write-share,core-price", answer_by<draw_map>, 220},
    {"claims", texts::ask_claims, "", answer_by<tell_claims>},
    {"assumptions", texts::ask_assumptions, "searches,joins,log-time,distance",
     answer_by<tell_assumptions>}};

class GrowADatabaseView : public ViewOf<GrowADatabase> {
  void draw(Canvas& canvas, const Box& area, const GrowADatabase& model) override {
    const Theme& theme = canvas.theme();
    const Box inner = draw_news(canvas, area, model.news()).middle(widest_row, 12);
    const bool beside = area.width >= narrow_page;
    // As many lines as the longest of the remedies takes, so that choosing one moves nothing.
    const float foot = inner.bottom() - 4 - line_of_words * (beside ? 1 : 2);
    canvas.paragraph({beside ? inner.centre().x : inner.x, foot}, inner.width, model.remedy_words(),
                     {TextSize::small, theme.text_soft, beside ? Align::centre : Align::left});

    const std::string has = equipment_of(model.database().setup());
    const float width = beside ? 288 : inner.width;
    const float has_height =
        line_of_words * static_cast<float>(canvas.broken(has, width, TextSize::small).size());
    Box gauges{inner.x, inner.y + 2, width, area.height < 340 ? 51.f : 100.f};
    Box shop{inner.x, gauges.bottom() + 4, width, foot - has_height - gauges.bottom() - 4};
    if (beside) {
      shop = {inner.x, inner.y + 8, inner.width - width - 24, foot - inner.y - 12};
      gauges = {inner.right() - width, shop.y, width, std::min(shop.height - 54, 170.f)};
    }
    draw_gauges(canvas, gauges, model);
    canvas.paragraph({gauges.x, beside ? gauges.bottom() + 8 : shop.bottom()}, width, has,
                     {TextSize::small});
    if (shop.height > 76) {
      shop.height -= key_line;
      draw_works(canvas, {shop.x, shop.bottom(), shop.width, key_line}, model);
    }
    draw_shop(canvas, shop, model);
  }
};

}  // namespace

extern const Sim grow_a_database;
const Sim grow_a_database =
    sim_of<GrowADatabase, GrowADatabaseView>({.id = "grow-a-database",
                                              .title = grow_a_database_texts::title,
                                              .texts = grow_a_database_texts::all_texts,
                                              .step = 1,
                                              .first = "grow,remedy,apply,take-back,reset",
                                              .questions = questions});

}  // namespace microsims
