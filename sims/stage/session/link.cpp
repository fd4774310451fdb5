#include "stage/session/link.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "stage/session/link_format.hpp"
#include "stage/text/figures.hpp"
#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

using UrlParameters = std::vector<std::pair<std::string, std::string>>;

UrlParameters parse_query(std::string_view query) {
  UrlParameters parameters;
  if (query.starts_with('?')) query.remove_prefix(1);
  while (!query.empty()) {
    std::string_view parameter = take_until(query, '&');
    const std::string_view name = take_until(parameter, '=');
    parameters.emplace_back(name, decoded(parameter));
  }
  return parameters;
}

const std::string* find_parameter(const UrlParameters& parameters, std::string_view wanted_name) {
  for (const auto& [name, text] : parameters) {
    if (name == wanted_name) return &text;
  }
  return nullptr;
}

bool is_builtin(const Session& session, const Control* control) {
  return control && control != session.model().controls().find(control->id);
}

// Executes one entry of the `do` parameter. Rejects controls that are never part of a run, such as
// Pause and the editor's buttons.
std::optional<Error> play_entry(Session& session, const LinkEntry& entry) {
  const bool is_fault = fault_of(entry.id).has_value();
  if ((is_builtin(session, session.find(entry.id)) && !is_fault) ||
      (session.editor() && session.editor()->owns(entry.id))) {
    return Error{Error::Kind::range, fill(stage_texts::no_part_of_run, {{"id", entry.id}})};
  }
  if (!entry.value) return session.press(entry.id);
  return is_fault ? session.set(entry.id, *entry.value) : session.set_text(entry.id, *entry.value);
}

std::string task_parameter(const Session& session) {
  const std::string task = session.current_task();
  return task.empty() ? task : phrase({"task=", task, "&"});
}

void play_entries(Session& session, const std::vector<LinkEntry>& entries,
                  std::optional<std::string_view> at, std::vector<std::string>& warnings) {
  Timeline& timeline = session.timeline();
  timeline.wait_until(timeline.now());  // if rewound, fork the run even if the link has no commands
  for (const LinkEntry& entry : entries) {
    timeline.wait_until(entry.at);
    if (const auto error = play_entry(session, entry)) {
      warnings.push_back(
          fill_verbatim(stage_texts::entry_left_out,
                        {{"entry", entry.source_text}, {"why", as_sentence(error->reason)}}));
    }
  }
  if (!at) return;
  const auto target_time = parse_link_time(*at);
  if (!target_time) {
    warnings.push_back(fill_verbatim(stage_texts::instant_left_out, {{"given", shortened(*at)}}));
    return;
  }
  if (*target_time >= timeline.now()) {
    timeline.wait_until(*target_time);
  } else {
    timeline.go_to(timeline.position_at(*target_time));
  }
  session.playback().review();
}

}  // namespace

std::string settings_query(const Session& session) {
  // Apply each setting to a fresh model, as opening the link would, and omit any that it rejects.
  auto trial_model = session.sim().make_model(session.initial().seed);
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
  for (const Control* control : session.controls()) {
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
        trial_model = session.sim().make_model(session.initial().seed);
        for (const Control* each : applied) apply(*each);
        continue;
      }
      applied.push_back(control);
    }
    query += query_parameter(*control, control->value());
  }
  append(query, {task_parameter(session), "link-version=", link_version,
                 "&seed=", session.initial().seed});
  if (session.editor()) query += session.editor()->query(session.model());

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
  const auto past_commands = timeline.past();
  std::vector<TimedCommand> commands{past_commands.begin(), past_commands.end()};
  for (auto& [at, command, gesture] : commands) {
    if (command.value) command.value = session.find(command.id)->to_link_value(*command.value);
  }
  const std::string do_parameter = write_commands(commands);
  if (commands.size() > max_link_commands || do_parameter.size() > max_link_bytes) {
    return Error{Error::Kind::range,
                 fill(stage_texts::run_too_long, {{"most", max_link_commands},
                                                  {"longest", max_link_bytes},
                                                  {"count", commands.size()},
                                                  {"length", do_parameter.size()}})};
  }

  query.clear();
  const auto initial_model = session.sim().make_model(session.initial().seed);
  if (session.editor()) session.editor()->attach_program(*initial_model);
  (void)session.initial().apply_to(*initial_model, &query);
  const PageState& page = session.page();
  if (page.panel() == Panel::experiments) {
    query += "explore=true&";
    if (page.question() != "all") append(query, {"question=", page.question(), "&"});
  }
  if (page.panel() == Panel::messages) query += "diagram=true&";
  append(query, {task_parameter(session), "link-version=", link_version,
                 "&seed=", session.initial().seed});
  if (session.editor()) query += session.editor()->query(*initial_model);
  if (!do_parameter.empty()) append(query, {"&do=", do_parameter});
  append(query, {"&at=", format_link_time(timeline.now())});
  return std::nullopt;
}

bool is_generated_link(std::string_view parameter_names) {
  const auto has = [parameter_names](const char* name) { return is_listed(name, parameter_names); };
  // Up to 0.3.0, a link to settings had no link-version, but it always had both a speed and a seed.
  return has("link-version") || has("do") || has("at") || (has("speed") && has("seed"));
}

void choose_defaults(Session& session, std::string_view parameter_names) {
  if (is_generated_link(parameter_names)) {
    session.ignore_defaults();
  } else if (!is_listed("seed", parameter_names)) {
    session.use_default_seed();
  }
  session.choose_view(parameter_names);
}

std::vector<std::string> play_link(Session& session, std::string_view commands,
                                   std::optional<std::string_view> at) {
  std::vector<std::string> warnings;
  const std::vector<LinkEntry> entries = read_commands(commands, warnings);
  if (session.editor() && session.editor()->defer_link(commands, at)) return warnings;
  session.begin_replay();
  play_entries(session, entries, at, warnings);
  session.end_replay();
  return warnings;
}

std::unique_ptr<Session> open_link(const Sim& sim, std::string_view query,
                                   std::vector<std::string>& warnings) {
  const UrlParameters parameters = parse_query(query);
  const std::string* seed = find_parameter(parameters, "seed");
  auto session = std::make_unique<Session>(
      sim, seed ? static_cast<std::uint32_t>(std::strtoul(seed->c_str(), nullptr, 10)) : 1);
  std::string names;
  for (const auto& [name, text] : parameters) append(names, {name, ","});
  choose_defaults(*session, names);

  // Copy the ids, because set_initial() may replace the model and its controls.
  std::vector<std::string> ids;
  for (const Control* control : session->controls()) ids.push_back(control->id);
  if (session->editor()) ids.emplace_back("program");
  for (const std::string& id : ids) {
    const std::string* text = find_parameter(parameters, id);
    if (!text) continue;
    if (const auto error = session->set_initial(id, *text)) warnings.push_back(error->reason);
  }

  const std::string* commands = find_parameter(parameters, "do");
  const std::string* at = find_parameter(parameters, "at");
  if (commands || at) {
    const auto target_time = at ? std::optional<std::string_view>{*at} : std::nullopt;
    for (std::string& warning : play_link(*session, commands ? *commands : "", target_time)) {
      warnings.push_back(std::move(warning));
    }
  }
  const std::string* task = find_parameter(parameters, "task");
  if (const auto error = task ? session->load_task(*task) : std::nullopt)
    warnings.push_back(error->reason);
  if (const std::string* story = find_parameter(parameters, "story"); story && *story == "0")
    session->play_freely();
  return session;
}

}  // namespace microsims
