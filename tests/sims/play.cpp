#include "play.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "has_sentence.hpp"
#include "random/distributions.hpp"
#include "random_input.hpp"
#include "stage/narration/history.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/session/link.hpp"

using namespace microsims;

namespace play {
namespace {

void require_taken(const std::optional<Error>& error) {
  INFO((error ? error->reason : ""));
  REQUIRE_FALSE(error);
}

std::uint32_t below(distributed::Generator& rng, std::size_t bound) {
  return distributed::uniform_below(rng, static_cast<std::uint32_t>(bound));
}

const Control& node_control_id(const Model& model, std::string_view id) {
  const Control* control = model.controls().find(id);
  if (!control) FAIL("there is no control '" << id << "'");
  return *control;
}

}  // namespace

std::string link_to(const Session& session) {
  std::string query;
  if (const auto error = moment_query(session, query)) FAIL(error->reason);
  return "?" + query;
}

std::string history(const Session& session) {
  Json json;
  write_history(json, session.timeline());
  return json.text();
}

bool enabled(const Model& model, std::string_view control) {
  return node_control_id(model, control).is_enabled();
}

Ids options_of(const Model& model, std::string_view control) {
  Ids ids;
  for (const Option& option : node_control_id(model, control).choices()) ids.push_back(option.id);
  return ids;
}

double figure(const Model& model, std::string_view metric) {
  const auto value = find_metric(model.metrics(), metric).value;
  if (!value) FAIL("the fact '" << metric << "' has no value");
  return *value;
}

Ids controls_in(const Model& model, ControlPlace place) {
  Ids ids;
  for (const Control& control : model.controls().all()) {
    if (control.place == place) ids.push_back(control.id);
  }
  return ids;
}

Ids events(const Model& model) {
  Ids ids;
  for (const Mark& mark : model.record().marks()) {
    if (!mark.command) ids.push_back(mark.id);
  }
  return ids;
}

std::size_t count_events(const Model& model, std::string_view id) {
  const Ids ids = events(model);
  return static_cast<std::size_t>(std::count(ids.begin(), ids.end(), id));
}

void perform(Session& session, std::string_view commands) {
  session.run().begin_gesture();
  while (!commands.empty()) {
    std::string_view value = take_until(commands, ',');
    const std::string_view id = take_until(value, '=');
    if (id == clear_run_command) {
      session.clear_run();
    } else if (value.empty()) {
      press(session, id);
    } else {
      set(session, id, value);
    }
  }
  session.run().end_gesture();
}

bool can_follow(const Session& session, const StatusLine& status) {
  const Control* next = session.model().controls().find(status.control);
  return next && (status.value || next->kind == ControlKind::button);
}

void follow(const Model& model, const StatusLine& status) {
  require_taken(status.value ? model.controls().set(status.control, *status.value)
                             : model.controls().press(status.control));
}

void follow(Session& session, const StatusLine& status) {
  require_taken(status.value ? session.set(status.control, *status.value)
                             : session.press(status.control));
}

void press_and_wait(Model& model, std::string_view id, double seconds) {
  press(model, id);
  model.advance(seconds);
}

void use_any(Session& session, distributed::Generator& rng) {
  const std::vector<const Control*> usable = usable_in_run(session);
  const Control& control = *usable[below(rng, usable.size())];
  const bool may_refuse = session.model().controls().find(control.id) == nullptr;
  const auto error = use_at_random(session, control, [&rng](std::uint32_t bound) {
    return distributed::uniform_below(rng, bound);
  });
  if (!may_refuse) require_taken(error);
}

void press(const Model& model, std::string_view id) {
  require_taken(model.controls().press(id));
}

void press(Session& session, std::string_view id) {
  require_taken(session.press(id));
}

void set(const Model& model, std::string_view id, std::string_view text) {
  require_taken(model.controls().set_text(id, text));
}

void set(Session& session, std::string_view id, std::string_view text) {
  require_taken(session.set_text(id, text));
}

std::unique_ptr<Session> open(const Sim& sim, std::string_view query,
                              std::vector<std::string>* warnings) {
  std::vector<std::string> wrong;
  auto session = open_link(sim, query, wrong);
  if (warnings) {
    *warnings = wrong;
  } else {
    INFO(query);
    REQUIRE(wrong == std::vector<std::string>{});
  }
  return session;
}

}  // namespace play
