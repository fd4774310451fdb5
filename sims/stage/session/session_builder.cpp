#include "stage/session/session_builder.hpp"

#include <cstdlib>
#include <utility>

#include "stage/migrations/migrate.hpp"
#include "stage/session/builtin_controls.hpp"
#include "stage/text/figures.hpp"
#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

// The value of the first parameter with this name, as written.
std::optional<std::string_view> find_raw_parameter(std::string_view query, std::string_view name) {
  if (query.starts_with('?')) query.remove_prefix(1);
  while (!query.empty()) {
    std::string_view parameter = take_until(query, '&');
    if (take_until(parameter, '=') == name) return parameter;
  }
  return std::nullopt;
}

std::optional<std::string> find_parameter(std::string_view query, std::string_view name) {
  const auto text = find_raw_parameter(query, name);
  if (!text) return std::nullopt;
  return decoded(*text);
}

std::string parameter_names_of(std::string_view query) {
  if (query.starts_with('?')) query.remove_prefix(1);
  std::string names;
  while (!query.empty()) {
    std::string_view parameter = take_until(query, '&');
    append(names, {take_until(parameter, '='), ","});
  }
  return names;
}

bool asks_for_story(std::string_view parameter_names) {
  for (const char* name : {"story", "task", "figure", "score", "guide", "progress"}) {
    if (is_listed(name, parameter_names)) return true;
  }
  return false;
}

}  // namespace

std::uint32_t SessionBuilder::seed_of(std::string_view query) {
  const auto seed = find_parameter(query, "seed");
  return seed ? static_cast<std::uint32_t>(std::strtoul(seed->c_str(), nullptr, 10)) : 1;
}

void SessionBuilder::open(std::string_view stored_query, std::vector<std::string>& warnings) {
  const MigratedLink link = migrate(session_->sim().id, stored_query);
  warnings.insert(warnings.end(), link.warnings.begin(), link.warnings.end());
  const std::string_view query = link.query;
  choose_defaults(parameter_names_of(query));

  // Copy the ids, because set_initial() may replace the model and its controls.
  std::vector<std::string> ids;
  for (const Control* control : session_->run().controls_as_declared()) ids.push_back(control->id);
  if (session_->editor()) ids.emplace_back("program");
  for (const std::string& id : ids) {
    const auto text = find_parameter(query, id);
    if (!text) continue;
    if (const auto error = set_initial(id, *text)) warnings.push_back(error->reason);
  }

  const auto commands = find_raw_parameter(query, "do");
  const auto at = find_parameter(query, "at");
  if (commands || at) {
    for (std::string& warning : play(with_plain_separators(commands.value_or("")), at))
      warnings.push_back(std::move(warning));
  }
  if (const auto task = find_parameter(query, "task")) {
    if (const auto error = session_->navigator().load_task(*task))
      warnings.push_back(error->reason);
  }
  if (find_parameter(query, "story") == "0") session_->navigator().play_freely();
}

void SessionBuilder::choose_defaults(std::string_view parameter_names) {
  const auto has = [parameter_names](const char* name) { return is_listed(name, parameter_names); };
  is_generated_link_ = has("link-version");
  // A run's moves fit only one seed, so a link to one can't follow Sim::default_seed.
  if (!has("seed") && !is_generated_link_ && !has("do") && !has("at")) use_default_seed();
  if (session_->sim().is_specified && !asks_for_story(parameter_names))
    session_->navigator().leave_story(false);
}

// Only for the Simulation view. Tasks keep the seed that the session was created with.
void SessionBuilder::use_default_seed() {
  const std::uint32_t seed = session_->sim().default_seed;
  if (seed == 1) return;
  session_->navigator().drop_opening_settings();
  session_->run().settings().set_simulation_seed(seed);
  session_->run().start({session_->run().initial()});
  session_->navigator().add_opening_settings();
}

void SessionBuilder::hide_timeline() {
  session_->page().hide_timeline();
  declare_builtin_controls(*session_);
}

std::optional<Error> SessionBuilder::set_initial(std::string_view id, std::string_view text) {
  session_->navigator().drop_opening_settings();
  auto error = add_initial(id, text);
  session_->navigator().add_opening_settings();
  return error;
}

std::optional<Error> SessionBuilder::add_initial(std::string_view id, std::string_view text) {
  Session& session = *session_;
  const Sim& sim = session.sim();
  PageSettings& settings = session.run().settings();
  if (session.editor() && id == "program")
    return session.editor()->set_program(session, text, true);
  // If a URL opens both panels, Experiments wins.
  if (id == "diagram" && session.page().panel() == Panel::experiments)
    return session.run().control_set_for(id).validate_text(id, text);
  const Control* control = session.model().controls().find(id);
  const std::uint32_t seed = settings.current().seed;
  bool needs_new_model = false;
  // Only a generated link may give a disabled setting its value. In an author's URL, it is a mistake.
  if (is_generated_link_ && control && !control->is_enabled() && control->declared_effect) {
    if (auto error = sim.make_model(seed)->controls().preset(id, text)) return error;
    append(settings.edit().disabled, {id, ","});
    needs_new_model = true;
  }
  settings.edit().values.emplace_back(id, text);
  if (auto error = needs_new_model ? settings.current().apply_to(*sim.make_model(seed))
                                   : session.run().control_set_for(id).set_text(id, text)) {
    settings.edit().values.pop_back();
    return error;
  }
  if (needs_new_model) {
    session.reset();
    session.navigator().drop_opening_settings();
  }
  session.timeline().discard_checkpoints();
  session.navigator().leave_story_if_customized();
  session.run().count_change();
  return std::nullopt;
}

std::vector<std::string> SessionBuilder::play(std::string_view commands,
                                              std::optional<std::string_view> at) {
  std::vector<std::string> warnings;
  const std::vector<LinkEntry> entries = read_commands(commands, warnings);
  if (session_->editor() && session_->editor()->defer_link(commands, at)) return warnings;

  session_->navigator().begin_link();
  Timeline& timeline = session_->timeline();
  timeline.wait_until(timeline.now());  // if rewound, fork the run even if the link has no commands
  for (const LinkEntry& entry : entries) {
    timeline.wait_until(entry.at);
    if (const auto error = play_entry(entry)) {
      keep_unmade(entry);
      warnings.push_back(
          fill_verbatim(stage_texts::entry_not_made,
                        {{"entry", entry.source_text}, {"why", as_sentence(error->reason)}}));
    }
  }
  if (at) stop_at(*at, warnings);
  session_->navigator().end_link();
  return warnings;
}

// Rejects controls that are never part of a run, such as Pause and the editor's buttons.
std::optional<Error> SessionBuilder::play_entry(const LinkEntry& entry) {
  Session& session = *session_;
  const bool is_fault = fault_of(entry.id).has_value();
  if ((session.run().is_builtin(entry.id) && !is_fault) ||
      (session.editor() && session.editor()->owns(entry.id))) {
    return Error{Error::Kind::range, fill(stage_texts::no_part_of_run, {{"id", entry.id}})};
  }
  // An author's typo gets the list of controls instead.
  if (is_generated_link_ && !session.find(entry.id))
    return Error{Error::Kind::range, stage_texts::move_gone};
  if (!entry.value) return session.press(entry.id);
  return is_fault ? play_fault(entry) : session.set_text(entry.id, *entry.value);
}

// The value is a message's lasting_name(), or its id in this run, such as "m17".
std::optional<Error> SessionBuilder::play_fault(const LinkEntry& entry) {
  const std::string& name = *entry.value;
  if (name.find('.') == name.npos) return session_->set(entry.id, name);
  const Message* message = find_by_lasting_name(session_->model(), name);
  if (!message) return Error{Error::Kind::range, stage_texts::message_not_in_flight};
  return session_->set(entry.id, phrase({"m", message->number}));
}

void SessionBuilder::keep_unmade(const LinkEntry& entry) {
  Timeline& timeline = session_->timeline();
  Command command{entry.id, std::nullopt};
  if (entry.value) command.value = *entry.value;
  timeline.keep_unmade({timeline.now(), timeline.position().applied, std::move(command)});
}

void SessionBuilder::stop_at(std::string_view at, std::vector<std::string>& warnings) {
  const auto target_time = parse_link_time(at);
  if (!target_time) {
    warnings.push_back(fill_verbatim(stage_texts::instant_left_out, {{"given", shortened(at)}}));
    return;
  }
  Timeline& timeline = session_->timeline();
  if (*target_time >= timeline.now()) {
    timeline.wait_until(*target_time);
  } else {
    timeline.go_to(timeline.position_at(*target_time));
  }
  session_->playback().review();
}

}  // namespace microsims
