#include "cap_theorem/experiments.hpp"

#include <algorithm>
#include <cmath>

#include "cap_theorem/texts.hpp"
#include "replication/commit_wait.hpp"
#include "stage/diagrams/charts.hpp"
#include "stage/draw/shapes.hpp"
#include "stage/model/words.hpp"

namespace microsims::cap_experiments {
namespace {

using namespace distributed::replication;

namespace t = cap_theorem_texts;

struct Corner {
  ImVec2 at;
  const char* letter;
  Text name;
  std::string words;
  bool lit, given_up;
};

void draw_corner(const Canvas& canvas, const Corner& corner, float radius, const Hue& lit,
                 bool words_above, float room) {
  const Theme& theme = canvas.theme();
  const Hue& hue = corner.given_up ? theme.red : corner.lit ? lit : theme.plain;
  canvas.disc(corner.at, radius, hue.fill, hue.edge, 1.75f);
  canvas.text(corner.at, corner.letter, {TextSize::strong, hue.ink, Align::center});
  const auto [x, y] = corner.at;
  if (corner.given_up) draw_cross(canvas, {x + radius + 8, y - radius}, 4, hue.text);
  const TextStyle name{TextSize::strong, theme.text, Align::center, room};
  const TextStyle words{TextSize::small, corner.given_up || corner.lit ? hue.text : theme.text_soft,
                        Align::center, room};
  const ImVec2 name_at{x, words_above ? y - radius - 29 : y + radius + 11};
  const ImVec2 words_at{x, name_at.y + 16};
  canvas.text(name_at, corner.name, name);
  canvas.text(words_at, corner.words, words);
}

constexpr float waits_shown = 2.5f;  // as a multiple of the uncertainty

// The percentage of misordered pairs of writes for each commit wait.
std::vector<ImVec2> try_waits(float uncertainty) {
  distributed::Generator rng{1};
  return curve(0, waits_shown * uncertainty, 10,
               [&](double wait) { return 100 * misordered(uncertainty, wait, 2000, rng); });
}

// The combined latency of a write and a read at each distance.
std::vector<ImVec2> write_then_read_latencies(const ModelledSystem& system) {
  std::vector<ImVec2> points;
  for (const double round_trip : {81, 87, 145, 230, 310}) {
    const Time way = distributed::simulation::milliseconds(round_trip / 2);
    const Time waited = hand_over(system.rules, way).waited;
    points.push_back({static_cast<float>(way) / 1000, static_cast<float>(waited) / 1000});
  }
  return points;
}

}  // namespace

void draw_triangle(const Canvas& canvas, const Box& box, const CapTheorem& model) {
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {t::corners_words};
  const float radius = std::clamp(box.height * 0.1f, 12.f, 20.f);
  const float middle = box.center().x, reach = std::min(box.width / 2 - 66, 96.f);
  const float top = box.y + radius + 38, base = box.bottom() - radius - 35;
  const TwoSites::Measured& measured = model.sites().measured();
  // Consistency is untested until a read has succeeded or a request has failed.
  const bool judged = model.measured() && (model.has_read() || !model.available());
  const bool cut = model.is_cut();
  // Without a partition, the third corner shows latency unless a request has failed.
  const bool waits = !cut && model.available();
  const Corner corners[] = {{{middle, top},
                             cut ? "P" : "E",
                             cut ? t::partition : t::no_partition,
                             cut ? t::partition_now : t::whole_now,
                             cut || judged,
                             false},
                            {{middle - reach, base},
                             "C",
                             t::consistency,
                             !model.consistent() ? t::given_up
                             : judged            ? t::no_contradiction
                             : model.measured()  ? t::nobody_read
                                                 : t::not_measured,
                             judged,
                             !model.consistent()},
                            {{middle + reach, base},
                             cut ? "A" : "L",
                             cut ? t::availability : t::latency,
                             !model.measured() ? t::not_measured
                             : waits           ? ms_text(model.longest_wait())
                                     : fill(t::some_answered, {{"answered", measured.answered},
                                                               {"asked", measured.requests}}),
                             model.measured(),
                             !model.available() || (waits && model.waited())}};
  for (int i = 0; i < 3; ++i) {
    const Corner &from = corners[i], &to = corners[(i + 1) % 3];
    const bool left = from.lit && to.lit && !from.given_up && !to.given_up;
    canvas.draw_list().AddLine(from.at, to.at, left ? theme.green.text : faded(theme.line, 0.6f),
                               left ? 3.f : 1.5f);
  }
  if (judged) {
    const Text left = model.properties_kept();
    const bool letters = left.english() != t::so_far.english();
    canvas.text({middle, top + (base - top) * 0.66f}, left,
                {.size = letters ? TextSize::title : TextSize::strong, .align = Align::center});
  }
  draw_corner(canvas, corners[0], radius, theme.accent, true, box.width);
  for (const int i : {1, 2})
    draw_corner(canvas, corners[i], radius, theme.green, false, 2 * reach - 8);
}

void draw_trade_off(const Canvas& canvas, const Box& box, const CapTheorem& model) {
  const Theme& theme = canvas.theme();
  const SiteStudy ap = model.study_of({Needs::site, Needs::site}), cp = model.study_of({});
  canvas.answer().lines = {t::else_words,
                           fill(t::else_method, {{"time", ms_text(model.round_trip())}})};
  // One row per mode, with the two measures side by side, so that it fits a short box.
  const float names = std::min(0.34f * box.width, 150.f), column = (box.width - names) / 2;
  const float left = box.x + names, pitch = std::min((box.height - 20) / 2, 110.f), number = 80;
  canvas.text({left, box.y + 10}, t::takes,
              {TextSize::small_strong, theme.blue.text, Align::left, column - 4});
  canvas.text({left + column, box.y + 10}, t::percent_old,
              {TextSize::small_strong, theme.red.text, Align::left, column - 4});
  const auto draw_row = [&](float y, Text mode, const SiteStudy& study) {
    const auto draw_bar = [&](float x, double share, const Hue& hue, const std::string& label) {
      const float width = (column - number) * static_cast<float>(share);
      if (share > 0) canvas.rounded({x, y - 0.32f * pitch, width, 0.64f * pitch}, hue.fill, 1);
      canvas.text({x + width + 6, y}, label, {.size = TextSize::small_strong});
    };
    canvas.text({box.x, y}, mode, {.size = TextSize::small_strong, .max_width = names - 6});
    draw_bar(left, study.latency_ms / cp.latency_ms, theme.blue,
             ms_text(std::round(study.latency_ms)));
    draw_bar(left + column, study.stale, theme.red, percent_text(study.stale));
  };
  draw_row(box.y + 20 + 0.5f * pitch, t::ap, ap);
  draw_row(box.y + 20 + 1.5f * pitch, t::cp, cp);
}

void draw_commit_wait(const Canvas& canvas, const Box& box, const CapTheorem& model) {
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {fill(t::commit_wait_words, {{"time", ms_text(model.uncertainty_ms())}})};
  // Cached, because this runs every frame.
  static float uncertainty = 0;
  static std::vector<ImVec2> tried;
  if (const auto now = static_cast<float>(model.uncertainty_ms()); now != uncertainty) {
    uncertainty = now;
    tried = try_waits(now);
  }
  const float most = waits_shown * uncertainty;
  const auto analytic = [&](double wait) { return 100 * misordered_by_law(uncertainty, wait); };
  draw_line_chart(canvas, box,
                  {{{t::predicted, curve(0, most, 40, analytic), theme.purple, true},
                    {t::pairs, tried, theme.orange, false, true}},
                   most,
                   60,
                   t::writer_waits,
                   t::wrong_order});
}

void draw_write_then_read(const Canvas& canvas, const Box& box, const CapTheorem&) {
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {t::news_words};
  static const auto ap = write_then_read_latencies(modelled_systems[0]);
  static const auto cp = write_then_read_latencies(modelled_systems[1]);
  constexpr float farthest = 160;
  draw_line_chart(canvas, box,
                  {{{t::least, {{0, 0}, {farthest, farthest}}, theme.purple, true},
                    {"AP", ap, theme.orange, false, true},
                    {"CP", cp, theme.teal, false, true}},
                   farthest,
                   660,
                   t::between_sites,
                   t::write_and_read});
}

void explain_systems(const Canvas& canvas, const Box&, const CapTheorem& model) {
  Answer& answer = canvas.answer();
  answer = {{fill(t::full_stop, {{"sentence", t::systems}}), t::systems_words},
            {{{t::system_name}, {t::class_name}}}};
  const auto add = [&](Text name, const SiteStudy& study) {
    answer.table.push_back({{name}, {study.pacelc()}});
  };
  add(t::as_chosen, model.study());
  for (const ModelledSystem& system : modelled_systems) {
    add(system.names, model.study_of(system.rules));
  }
}

void explain_partitions(const Canvas& canvas, const Box&, const CapTheorem& model) {
  Answer& answer = canvas.answer();
  answer = {{t::cuts_words, t::cuts_method}, {{{t::cut_kind}, {t::cuts_reached}, {t::cuts_read}}}};
  const std::pair<Cut, Text> kinds[] = {
      {Cut::whole, t::both_ways}, {Cut::one_way, t::one_way}, {Cut::partial, t::partial}};
  for (const auto& [cut, name] : kinds) {
    TwoSites sites{1};
    sites.change({Needs::majority, Needs::majority, model.otherwise()});
    sites.cut(cut);
    sites.write(0);
    sites.advance_to(distributed::simulation::seconds(1));
    sites.read(1);
    sites.advance_to(distributed::simulation::seconds(2));
    const SiteRequest& read = sites.requests().back();
    const bool is_fresh = read.outcome == SiteRequest::ok && !read.missed;
    Text result = is_fresh ? t::fate_fresh : t::fate_fallback;
    if (read.outcome == SiteRequest::error) result = t::fate_error;
    if (read.outcome == SiteRequest::waiting) result = t::fate_wait;
    answer.table.push_back(
        {{name}, {phrase({sites.reached(1)})}, {result, is_fresh ? Tone::good : Tone::bad}});
  }
}

void explain_conflicts(const Canvas& canvas, const Box&, const CapTheorem&) {
  canvas.answer().lines = {t::heal_words};
}

}  // namespace microsims::cap_experiments
