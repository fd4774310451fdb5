#include "record.hpp"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "random/distributions.hpp"
#include "random_input.hpp"
#include "stage/link/link_format.hpp"
#include "stage/session/link.hpp"
#include "stage/session/session_builder.hpp"
#include "stage/text/text.hpp"

using namespace microsims;

namespace {

struct Scenario {
  const char *sim, *name, *link;
};

#include "runs.inc"

constexpr std::size_t of_each_kind = 25;

bool is_setting(const Session& session, const Control& control) {
  return session.model().controls().find(control.id) && control.kind != ControlKind::button;
}

// Any value, but the ends of a slider more often than chance has them.
void use(Session& session, const Control& control, const play::Draw& draw) {
  if (control.kind == ControlKind::slider && draw(3) == 0) {
    const Range range = control.range();
    (void)session.set(control.id, draw(2) ? range.min : range.max);
  } else {
    (void)play::use_at_random(session, control, draw);
  }
}

// Mostly the panel and the picture, there the buttons; now and then the drawer, or a message.
const Control& choose(const Session& session, const play::Draw& draw) {
  const std::uint32_t where = draw(20);
  const std::vector<const Control*> usable = play::usable_in_run(session);
  std::vector<const Control*> there;
  for (const Control* control : usable) {
    const bool message = control->place == ControlPlace::timeline;
    const bool in_view =
        control->place == ControlPlace::panel || control->place == ControlPlace::picture;
    const bool button = control->kind == ControlKind::button;
    if (where < 8    ? in_view && button
        : where < 12 ? in_view
        : where < 15 ? !in_view && !message
                     : message) {
      there.push_back(control);
    }
  }
  if (there.empty()) there = usable;
  return *there[draw(static_cast<std::uint32_t>(there.size()))];
}

void wait(Session& session, const play::Draw& draw) {
  const std::uint32_t how = draw(4);  // at once, or after a look, or when most has come to rest
  if (how > 0) (void)session.advance(draw(how < 3 ? 2500 : 12000) / 1000.0);
}

std::uint32_t seed_of_page(const play::Draw& draw) {
  const std::uint32_t kind = draw(8);
  return kind < 3 ? 1 : kind < 7 ? draw(100) : draw(4294967295);
}

// The settings that somebody leaves behind, some of them after a little play.
std::string settings_link(const Sim& sim, const play::Draw& draw) {
  const auto session_owner = new_session(sim, seed_of_page(draw));
  Session& session = *session_owner;
  session.navigator().show_simulation();
  for (std::uint32_t i = draw(8) + 1; i > 0; --i) {
    std::vector<const Control*> settings;
    for (const Control* control : play::usable_in_run(session)) {
      if (is_setting(session, *control)) settings.push_back(control);
    }
    if (settings.empty()) break;  // a move can lock them all
    use(session, *settings[draw(static_cast<std::uint32_t>(settings.size()))], draw);
    if (draw(6) == 0) {
      use(session, choose(session, draw), draw);
      wait(session, draw);
    }
  }
  if (draw(4) == 0) (void)session.set("explore", true);
  return "?" + settings_query(session);
}

// A page that an author gave some settings, played for a while; at times somebody went back.
std::string moment_link(const Sim& sim, const play::Draw& draw) {
  const auto session_owner = new_session(sim, seed_of_page(draw));
  Session& session = *session_owner;
  std::string page = phrase({"story=0&seed=", session.run().initial().seed});
  std::vector<std::string> ids;
  for (const Control* control : session.controls()) {
    if (is_setting(session, *control)) ids.push_back(control->id);
  }
  if (draw(2) == 0) {
    const auto author_owner = new_session(sim, 1);
    Session& author = *author_owner;
    InitialSettings chosen;
    for (const std::string& id : ids) {
      const Control& control = *author.find(id);
      if (draw(static_cast<std::uint32_t>(ids.size())) > 1 || !control.is_enabled()) continue;
      use(author, control, draw);
      chosen.set(id, text_of(author.find(id)->value()));
    }
    for (const auto& [id, text] : chosen.values) append(page, {"&", id, "=", encoded(text)});
  }
  (void)SessionBuilder{session}.open(page);
  for (std::uint32_t i = draw(9) + 2; i > 0; --i) {
    use(session, choose(session, draw), draw);
    wait(session, draw);
  }
  if (draw(5) == 0) {
    (void)session.seek(draw(static_cast<std::uint32_t>(session.timeline().end().at / 1ms) + 1) /
                       1000.0);
  }
  std::string query;
  return moment_query(session, query) ? "" : "?" + query;
}

std::string solution_link(const Sim& sim, std::string_view puzzle) {
  constexpr int most_seconds = 200;
  const auto session_owner = new_session(sim, 1);
  Session& session = *session_owner;
  (void)session.navigator().open_task(puzzle);
  session.navigator().act_in_task(&TaskPlayer::show_solution);
  for (int i = 0; i < most_seconds && session.tasks().screen() != TaskPlayer::Screen::result; ++i)
    (void)session.advance(1);
  std::string query;
  (void)moment_query(session, query);
  return "?" + query;
}

bool opens_whole(const Sim& sim, const std::string& link) {
  std::vector<std::string> warnings;
  const auto session = open_link(sim, link, warnings);
  for (std::string& problem : settings_without_effect(*session, link.substr(1)))
    warnings.push_back(std::move(problem));
  for (const std::string& warning : warnings)
    std::fprintf(stderr, "%s%s\n  %s\n", std::string{sim.id}.c_str(), link.c_str(),
                 warning.c_str());
  return warnings.empty();
}

}  // namespace

std::vector<std::string> settings_without_effect(const Session& session, std::string_view query) {
  std::vector<std::string> problems;
  const bool has_moves = query.find("&do=") != query.npos;
  while (!query.empty()) {
    const std::string_view parameter = take_until(query, '&');
    std::string_view value = parameter;
    const std::string_view name = take_until(value, '=');
    if (is_listed(name, "link-version,seed,do,at")) continue;
    if (name == session.own_parameter()) continue;
    if (name == "task") continue;  // an unknown one has a warning
    const Control* control = session.find(name);
    if (!control) {
      problems.push_back(phrase({"there is no control '", name, "'"}));
      continue;
    }
    const std::string now = text_of(control->value());
    const std::string given = decoded(value);
    if (!has_moves && now != given &&
        session.model().controls().value_of(name, given) != control->value())
      problems.push_back(phrase({"“", parameter, "” has become “", now, "”"}));
  }
  return problems;
}

std::vector<std::string> lines_to_record(const Sim& sim) {
  distributed::Generator rng{25};
  const play::Draw draw = [&rng](std::uint32_t bound) {
    return distributed::uniform_below(rng, bound);
  };
  std::vector<std::string> lines;
  while (lines.size() < 2 * of_each_kind) {
    const std::string link =
        lines.size() < of_each_kind ? settings_link(sim, draw) : moment_link(sim, draw);
    if (link.empty() || std::count(lines.begin(), lines.end(), link)) continue;
    if (opens_whole(sim, link)) lines.push_back(link);
  }
  for (const Scenario& run : runs) {
    if (run.sim == sim.id) lines.emplace_back(run.link);
  }
  if (!sim.tasks) return lines;
  for (const tasks::Task& puzzle : sim.tasks().puzzles)
    lines.push_back(phrase({solution_prefix, solution_link(sim, puzzle.texts.id)}));
  return lines;
}
