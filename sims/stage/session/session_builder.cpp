#include "stage/session/session_builder.hpp"

#include <algorithm>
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
  begin(stored_query, options);
  while (play_slice()) {
  }
  return finish();
}

void SessionBuilder::begin(std::string_view stored_query, UrlOptions options) {
  options_ = options;
  migrate_query(stored_query);
  const Query query{opened_.query};
  choose_defaults(query);
  if (options.is_page) choose_controls(query);
  apply_settings(query);
  apply_program(query, options.trusts_program);
  const std::string commands = with_plain_separators(query.raw("do").value_or(""));
  const auto at = read_number(query, "at");
  if (!commands.empty() || at) begin_run(commands, at, query.text("task").value_or(""));
}

OpenedUrl SessionBuilder::finish() {
  end_run();
  const Query query{opened_.query};
  if (options_.is_page) {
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
  const std::size_t index = session_->navigator().task_index(query.text("task").value_or(""));
  return story && index < story->size() && story->is_scored(index);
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
  begin_run(commands, at, "");
  while (play_slice()) {
  }
  end_run();
  std::vector<std::string> warnings;
  for (const UrlWarning& warning : opened_.warnings) warnings.push_back(warning.reason);
  return warnings;
}

void SessionBuilder::begin_run(std::string_view commands, std::optional<std::string_view> at,
                               std::string_view task) {
  std::vector<std::string> warnings;
  entries_ = read_commands(commands, warnings);
  warn(std::move(warnings));
  if (session_->editor() && session_->editor()->defer_link(commands, at)) return;

  is_playing_ = true;
  at_ = at;
  const auto shown_at = parse_link_time(at.value_or(""));
  end_ = std::max(shown_at.value_or(0ms), entries_.empty() ? 0ms : entries_.back().at);
  session_->navigator().begin_link(task, shown_at.value_or(Milliseconds::max()));
  Timeline& timeline = session_->timeline();
  timeline.wait_until(timeline.now());  // if rewound, fork the run even if the link has no commands
}

bool SessionBuilder::play_slice() {
  if (!is_playing_) return false;
  if (next_entry_ > 0 && session_->run().working()) {  // the last move is waiting for its run
    session_->editor()->work(*session_);
    return true;
  }
  Timeline& timeline = session_->timeline();
  const bool has_entry = next_entry_ < entries_.size();
  const Milliseconds due = has_entry ? entries_[next_entry_].at : end_;
  if (timeline.now() < due) {
    timeline.wait_until(timeline.model().moving() ? std::min(due, timeline.now() + 1s) : due);
    return true;
  }
  if (has_entry) make_move(entries_[next_entry_++]);
  return has_entry;
}

double SessionBuilder::progress() const {
  return in_milliseconds(session_->timeline().now()) / in_milliseconds(end_ + 1ms);
}

void SessionBuilder::end_run() {
  if (!std::exchange(is_playing_, false)) return;
  Timeline& timeline = session_->timeline();
  if (const auto shown_at = parse_link_time(at_.value_or(""))) {
    if (*shown_at < timeline.now()) timeline.go_to(timeline.position_at(*shown_at));
    session_->playback().review();
  } else if (at_) {
    warn({fill_verbatim(stage_texts::instant_left_out, {{"given", shortened(*at_)}})});
  }
  session_->navigator().end_link();
}

void SessionBuilder::make_move(const LinkEntry& entry) {
  const auto error = play_entry(entry);
  if (!error) return;
  Timeline& timeline = session_->timeline();
  timeline.keep_unmade({timeline.now(), timeline.position().applied, {entry.id, entry.value}});
  warn({fill_verbatim(stage_texts::entry_not_made,
                      {{"entry", entry.source_text}, {"why", as_sentence(error->reason)}})});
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

}  // namespace microsims
