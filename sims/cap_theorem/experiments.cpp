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

constexpr float waits_shown = 2.5f;  // as a multiple of the uncertainty

// The percentage of misordered pairs of writes for each commit wait.
std::vector<ImVec2> try_waits(float uncertainty) {
  distributed::Generator rng{1};
  return curve(0, waits_shown * uncertainty, 10,
               [&](double wait) { return 100 * misordered(uncertainty, wait, 2000, rng); });
}

}  // namespace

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

}  // namespace microsims::cap_experiments
