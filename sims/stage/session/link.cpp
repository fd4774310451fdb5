#include "stage/session/link.hpp"

#include <algorithm>
#include <utility>

#include "stage/link/link_format.hpp"
#include "stage/session/session_builder.hpp"
#include "stage/text/figures.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

bool is_builtin(const Session& session, const Control* control) {
  return control && control != session.model().controls().find(control->id);
}

std::string task_parameter(const Session& session) {
  const std::string task = session.navigator().current_task();
  return task.empty() ? task : phrase({"task=", task, "&"});
}

// The moves up to now, including those that couldn't be made, with values that outlast this release.
std::vector<TimedCommand> commands_to_store(const Session& session) {
  const Timeline& timeline = session.timeline();
  const std::vector<UnmadeMove> unmade = timeline.unmade_until(timeline.position());
  std::vector<TimedCommand> commands;
  auto next_unmade = unmade.begin();
  const auto add_unmade = [&](std::size_t applied) {
    for (; next_unmade != unmade.end() && next_unmade->applied == applied; ++next_unmade)
      commands.push_back({next_unmade->at, next_unmade->command});
  };
  std::size_t applied = 0;
  add_unmade(applied);
  for (const TimedCommand& move : timeline.past()) {
    Command command = move.command;
    if (fault_of(command.id)) {
      command.value = move.message;
    } else if (command.value) {
      command.value = session.find(command.id)->to_link_value(*command.value);
    }
    commands.push_back({move.at, std::move(command)});
    add_unmade(++applied);
  }
  return commands;
}

// What the run on screen started from, and the open panel.
std::string start_query(const Session& session) {
  std::string query;
  const auto initial_model = session.run().new_model(session.run().initial(), &query);
  const PageState& page = session.page();
  if (page.panel() == Panel::experiments) {
    query += "explore=true&";
    if (page.question() != "all") append(query, {"question=", page.question(), "&"});
  }
  if (page.panel() == Panel::messages) query += "diagram=true&";
  append(query, {task_parameter(session), "link-version=", link_version(),
                 "&seed=", session.run().initial().seed});
  query += session.own_query(*initial_model);
  return query;
}

}  // namespace

std::string settings_query(const Session& session) {
  // A task opens at its start, whatever its learner has changed since.
  if (session.tasks().is_in_task() && !session.sim().starts_runs_afresh)
    return start_query(session);
  // Apply each setting to a fresh model, as opening the link would, and omit any that it rejects.
  auto trial_model = session.sim().make_model(session.run().initial().seed);
  std::vector<const Control*> applied;
  const auto apply = [&](const Control& control) {
    return !trial_model->controls().set(control.id, control.value());
  };
  const auto count_kept = [&] {
    return std::count_if(applied.begin(), applied.end(), [&](const Control* each) {
      return each->kind == ControlKind::slider &&
             trial_model->controls().find(each->id)->number() == each->number();
    });
  };
  std::string query;
  for (const Control* control : session.run().controls_as_declared()) {
    const bool builtin = is_builtin(session, control);
    const bool is_setting = control->kind != ControlKind::button && control->is_enabled() &&
                            control->place != ControlPlace::timeline &&
                            !(builtin && control->place == ControlPlace::parameter);
    if (!is_setting || (control->id == "question" && session.page().question() == "all")) continue;
    if (!builtin) {
      const auto kept = count_kept();
      if (!apply(*control)) continue;
      // Also omit one that moves an earlier slider: placing node 5 on a ring of four adds a node.
      if (count_kept() < kept) {
        trial_model = session.sim().make_model(session.run().initial().seed);
        for (const Control* each : applied) apply(*each);
        continue;
      }
      applied.push_back(control);
    }
    query += query_parameter(*control, control->value());
  }
  append(query, {task_parameter(session), "link-version=", link_version(),
                 "&seed=", session.run().initial().seed});
  query += session.own_query(session.model());

  // A later setting can enable or undo an earlier toggle: changing the number of servers restarts a
  // stopped one, for example. Restore such toggles with commands at time zero.
  std::vector<TimedCommand> toggle_commands;
  for (const Control& control : session.model().controls().all()) {
    if (control.kind != ControlKind::toggle || !control.is_enabled()) continue;
    const Control& trial_control = *trial_model->controls().find(control.id);
    if (trial_control.is_enabled() && trial_control.flag() != control.flag()) {
      toggle_commands.push_back({0ms, {control.id, control.value()}});
    }
  }
  if (!toggle_commands.empty()) append(query, {"&do=", write_commands(toggle_commands)});
  return query;
}

std::optional<Error> moment_query(const Session& session, std::string& query) {
  const Timeline& timeline = session.timeline();
  if (timeline.truncated()) {
    return Error{Error::Kind::range,
                 fill(stage_texts::beginning_gone, {{"most", Timeline::max_commands}})};
  }
  const std::vector<TimedCommand> commands = commands_to_store(session);
  const std::string do_parameter = write_commands(commands);
  if (commands.size() > max_link_commands || do_parameter.size() > max_link_bytes) {
    return Error{Error::Kind::range,
                 fill(stage_texts::run_too_long, {{"most", max_link_commands},
                                                  {"longest", max_link_bytes},
                                                  {"count", commands.size()},
                                                  {"length", do_parameter.size()}})};
  }

  query = start_query(session);
  if (!do_parameter.empty()) append(query, {"&do=", do_parameter});
  append(query, {"&at=", format_link_time(timeline.now())});
  return std::nullopt;
}

std::unique_ptr<Session> open_link(const Sim& sim, std::string_view query,
                                   std::vector<std::string>& warnings) {
  auto session = new_session(sim, SessionBuilder::seed_of(query));
  const OpenedUrl opened = SessionBuilder{*session}.open(query);
  for (const UrlWarning& warning : opened.warnings) warnings.push_back(warning.words());
  return session;
}

}  // namespace microsims
