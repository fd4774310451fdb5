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

bool asks_for_story(const Query& query) {
  for (const char* name : {"story", "task", "figure", "score", "guide", "progress"}) {
    if (query.has(name)) return true;
  }
  return false;
}

bool has_run(const Query& query) {
  return query.has("do") || query.has("at");
}

// Buttons have no value, and the time and the faults act on a run.
bool is_setting(const Control& control) {
  return control.kind != ControlKind::button && control.id != "time" && !fault_of(control.id);
}

}  // namespace

std::string UrlWarning::words() const {
  return reason.empty() ? phrase({in_quotes(parameter), " has an unreadable value"}) : reason;
}

std::uint32_t SessionBuilder::seed_of(std::string_view query) {
  constexpr std::size_t max_digits = 10;
  const std::string text = Query{query}.text("seed").value_or("");
  const bool is_number = !text.empty() && text.find_first_not_of("0123456789") == text.npos;
  if (!is_number || text.size() > max_digits) return 1;
  const std::uint64_t seed = std::strtoull(text.c_str(), nullptr, 10);
  return seed <= UINT32_MAX ? static_cast<std::uint32_t>(seed) : 1;
}

OpenedUrl SessionBuilder::open(std::string_view stored_query, UrlOptions options) {
  migrate_query(stored_query);
  const Query query{opened_.query};
  choose_defaults(query);
  if (options.is_page) choose_controls(query);
  apply_settings(query);
  apply_program(query, options.trusts_program);
  play_run(query);
  if (options.is_page) {
    open_story_of_page(query);
    if (query.flag("paused") == true) session_->playback().pause(Playback::State::paused_by_script);
  } else {
    open_story(query);
  }
  return opened_;
}

void SessionBuilder::migrate_query(std::string_view stored_query) {
  MigratedLink link = migrate(session_->sim().id, stored_query);
  opened_.query = std::move(link.query);
  warn(std::move(link.warnings));
}

void SessionBuilder::choose_defaults(const Query& query) {
  is_generated_link_ = query.has("link-version");
  // A run's moves fit only one seed, so a link to one can't follow Sim::default_seed.
  if (!query.has("seed") && !is_generated_link_ && !has_run(query)) use_default_seed();
  if (session_->sim().is_specified && !asks_for_story(query))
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

void SessionBuilder::choose_controls(const Query& query) {
  if (query.flag("timeline") == false) {
    session_->page().hide_timeline();
    declare_builtin_controls(*session_);  // Pause moves to Settings
  }
  if (query.flag("goals") == false) session_->page().hide_goals();
  warn_if_rejected("only", session_->offer_only(query.text("only").value_or("")));
}

// In the order of declaration, because one setting can limit another.
void SessionBuilder::apply_settings(const Query& query) {
  // Keep only the ids, because set_initial() may replace the model and its controls.
  for (const Control* control : session_->run().controls_as_declared()) {
    if (is_setting(*control)) opened_.settings.push_back(control->id);
  }
  for (const std::string& id : opened_.settings) {
    auto text = query.text(id);
    if (!text) continue;
    const ControlKind kind = session_->run().control_set_for(id).find(id)->kind;
    if (kind == ControlKind::slider) text = read_number(query, id);
    if (kind == ControlKind::toggle && text == "") text = "true";
    if (text) warn_if_rejected(id, set_initial(id, *text));
  }
}

void SessionBuilder::apply_program(const Query& query, bool is_trusted) {
  if (!session_->editor()) return;
  opened_.settings.emplace_back("program");
  const auto text = query.text("program");
  if (!text) return;
  warn_if_rejected("program", is_trusted ? session_->editor()->set_program(*session_, *text, false)
                                         : set_initial("program", *text));
}

void SessionBuilder::play_run(const Query& query) {
  const std::string commands = with_plain_separators(query.raw("do").value_or(""));
  const auto at = read_number(query, "at");
  if (!commands.empty() || at) warn(play(commands, at));
}

void SessionBuilder::open_story(const Query& query) {
  Navigator& navigator = session_->navigator();
  if (const auto task = query.text("task")) warn_if_rejected("task", navigator.load_task(*task));
  if (query.flag("story") == false) navigator.play_freely();
}

void SessionBuilder::open_story_of_page(const Query& query) {
  Navigator& navigator = session_->navigator();
  const TaskPlayer& tasks = session_->tasks();
  const bool plays_from_start = query.flag("play") == true;
  // An attempt at a puzzle opens at its end, and the page then steps through it.
  const auto plays_attempt = [&] {
    return plays_from_start && has_run(query) && names_puzzle(query);
  };
  if (plays_from_start && !plays_attempt()) session_->playback().replay();

  const bool is_scored = query.flag("guide") == true || query.text("score") == "puzzles";
  const bool needs_task = is_scored || (query.flag("figure") == true && !has_run(query));
  if (query.text("guide") == "own") {
    navigator.pin_story(false);  // the host page's steps take its place
    if (query.flag("story") == false) navigator.play_freely();
  } else {
    if (needs_task || query.has("task")) navigator.pin_story(true);  // `only` would hide it
    if (needs_task && !query.has("task") && tasks.story())
      warn_if_rejected("task", navigator.load_task((*tasks.story())[0].texts.id));
    open_story(query);
  }
  // The run may turn out not to be an attempt at that puzzle.
  if (plays_attempt() && tasks.screen() == TaskPlayer::Screen::free) session_->playback().replay();

  const std::string progress = query.text("progress").value_or("");
  if (!progress.empty() && !navigator.restore_progress(progress, true))
    opened_.warnings.push_back({UrlWarning::Kind::bad_progress, "progress"});
}

bool SessionBuilder::names_puzzle(const Query& query) const {
  const tasks::Story* story = session_->tasks().story();
  const auto id = query.text("task");
  for (std::size_t i = 0; story && i < story->size(); ++i) {
    if (id == (*story)[i].texts.id) return story->is_scored(i);
  }
  return false;
}

std::optional<std::string> SessionBuilder::read_number(const Query& query, std::string_view name) {
  const auto text = query.text(name);
  if (!text) return std::nullopt;
  auto number = with_decimal_point(*text);
  if (!number) opened_.warnings.push_back({UrlWarning::Kind::ambiguous_comma, std::string{name}});
  return number;
}

void SessionBuilder::warn_if_rejected(std::string_view name, const std::optional<Error>& error) {
  if (error)
    opened_.warnings.push_back({UrlWarning::Kind::rejected, std::string{name}, error->reason});
}

void SessionBuilder::warn(std::vector<std::string> sentences) {
  for (std::string& sentence : sentences)
    opened_.warnings.push_back({.reason = std::move(sentence)});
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
