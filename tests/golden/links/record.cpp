#include "record.hpp"

#include <algorithm>
#include <cstdio>

#include "random/distributions.hpp"
#include "random_input.hpp"
#include "snapshot.hpp"
#include "stage/session/link.hpp"
#include "stage/session/link_format.hpp"
#include "stage/session/session_builder.hpp"
#include "stage/text/text.hpp"

using namespace microsims;

namespace {

struct Scenario {
  const char *sim, *name, *link;
};

#include "runs.inc"

constexpr std::size_t of_each_kind = 25;
// Characters of a state: what is recorded is to be read, too. A few may be larger.
constexpr std::size_t usual_state = 3000, largest_state = 9000;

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
  Session session{sim, seed_of_page(draw)};
  for (std::uint32_t i = draw(8) + 1; i > 0; --i) {
    std::vector<const Control*> settings;
    for (const Control* control : play::usable_in_run(session)) {
      if (is_setting(session, *control)) settings.push_back(control);
    }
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
  Session session{sim, seed_of_page(draw)};
  std::vector<std::string> ids;
  for (const Control* control : session.controls()) {
    if (is_setting(session, *control)) ids.push_back(control->id);
  }
  if (draw(2) == 0) {
    Session author{sim, 1};
    for (const std::string& id : ids) {
      const Control& control = *author.find(id);
      if (draw(static_cast<std::uint32_t>(ids.size())) > 1 || !control.is_enabled()) continue;
      use(author, control, draw);
      (void)SessionBuilder{session}.set_initial(id, text_of(author.find(id)->value()));
    }
  }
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

}  // namespace

std::unique_ptr<Session> open_whole(const Sim& sim, std::string_view link,
                                    std::vector<std::string>& warnings) {
  auto session = open_link(sim, link, warnings);
  const bool played = link.find("&do=") != link.npos;
  for (std::size_t end = 0; end < link.size();) {
    const std::size_t begin = end + 1;  // behind the "?" or "&"
    end = std::min(link.find('&', begin), link.size());
    const std::string_view member = link.substr(begin, end - begin);
    const std::string_view name = member.substr(0, member.find('='));
    if (name == "link-version" || name == "seed" || name == "do" || name == "at") continue;
    if (name == "program" && session->editor()) continue;
    if (member == phrase({"task=", session->navigator().current_task()})) continue;
    const Control* control = session->find(name);
    if (!control) {
      warnings.push_back(phrase({"there is no control '", name, "'"}));
    } else if (const std::string now = text_of(control->value()),
               given = decoded(member.substr(name.size() + 1));
               !played && now != given &&
               session->model().controls().value_of(name, given) != control->value()) {
      warnings.push_back(phrase({"“", member, "” has become “", now, "”"}));
    }
  }
  return session;
}

std::vector<std::string> stored_links(const Sim& sim) {
  distributed::Generator rng{25};
  const play::Draw draw = [&rng](std::uint32_t bound) {
    return distributed::uniform_below(rng, bound);
  };
  std::vector<std::string> links;
  while (links.size() < 2 * of_each_kind) {
    const std::string link =
        links.size() < of_each_kind ? settings_link(sim, draw) : moment_link(sim, draw);
    if (link.empty() || std::count(links.begin(), links.end(), link)) continue;
    std::vector<std::string> warnings;
    const auto session = open_whole(sim, link, warnings);
    for (const std::string& warning : warnings) {
      std::fprintf(stderr, "%s%s\n  %s\n", std::string{sim.id}.c_str(), link.c_str(),
                   warning.c_str());
    }
    if (!warnings.empty()) continue;
    const std::size_t size = play::state(session->model()).size();
    if (size <= (links.size() % 8 == 7 ? largest_state : usual_state)) links.push_back(link);
  }
  for (const Scenario& run : runs) {
    if (run.sim == sim.id) links.emplace_back(run.link);
  }
  return links;
}
