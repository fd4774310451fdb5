#include "stage/session/session_builder.hpp"

#include <utility>

#include "stage/migrations/migrate.hpp"
#include "stage/session/builtin_controls.hpp"
#include "stage/session/link_player.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {
namespace {

bool asks_for_story(const Query& query) {
  for (const char* name : {"story", "figure", "score", "guide", "progress"}) {
    if (query.has(name)) return true;
  }
  return false;
}

}  // namespace

OpenedUrl SessionBuilder::open(std::string_view stored_query, UrlOptions options) {
  begin(stored_query, std::move(options));
  session_->work().finish();
  return finish();
}

void SessionBuilder::begin(std::string_view stored_query, UrlOptions options) {
  options_ = std::move(options);
  migrate_query(stored_query);
  const Query query{opened_.query};
  apply_settings(query);
  if (options_.is_page) choose_controls(query);
  apply_own_parameter(query);
  const std::string commands = with_plain_separators(query.raw("do").value_or(""));
  const auto at = read_time(query);
  if (!commands.empty() || at) begin_run(commands, at, query.text("task").value_or(""));
}

OpenedUrl SessionBuilder::finish() {
  session_->work().stop();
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

void SessionBuilder::choose_controls(const Query& query) {
  if (query.flag("timeline") == false) {
    session_->page().hide_timeline();
    declare_builtin_controls(*session_);  // Pause moves to Settings
  }
  if (query.flag("goals") == false) session_->page().hide_goals();
  warn_if_rejected("only", session_->offer_only(query.text("only").value_or("")));
}

void SessionBuilder::apply_settings(const Query& query) {
  ActiveRun& run = session_->run();
  opened_.settings = setting_ids(run);
  UrlSettings settings = read_url_settings(run, query, options_.book);
  for (UrlWarning& warning : settings.warnings) opened_.warnings.push_back(std::move(warning));
  session_->navigator().open_page(std::move(settings.page), settings.first_run);
  for (const auto& [id, text] : settings.first_run.values) {
    // If a URL opens both panels, Experiments wins.
    const bool is_covered = id == "diagram" && session_->page().panel() == Panel::experiments;
    if (run.is_builtin(id) && !is_covered) (void)run.builtin_controls().set_text(id, text);
  }
}

void SessionBuilder::apply_own_parameter(const Query& query) {
  const std::string_view name = session_->own_parameter();
  if (name.empty()) return;
  opened_.settings.emplace_back(name);
  if (const auto text = query.text(name))
    warn_if_rejected(name, session_->read_own_parameter(*text, options_.is_trusted));
}

bool SessionBuilder::has_own_parameter(const Query& query) const {
  return !session_->own_parameter().empty() && query.has(session_->own_parameter());
}

void SessionBuilder::open_story(const Query& query) {
  Navigator& navigator = session_->navigator();
  const tasks::Story* story = session_->tasks().story();
  const auto task = query.text("task");
  if (task && !is_link_to_settings(query)) warn_if_rejected("task", navigator.load_task(*task));
  if (!task && story && opens_first_step(query)) (void)navigator.load_task((*story)[0].texts.id);
  if (query.flag("story") == false) navigator.play_freely();
}

// Earlier releases named the first step in a link to any settings, which only the Simulation view can show.
bool SessionBuilder::is_link_to_settings(const Query& query) const {
  const tasks::Story* story = session_->tasks().story();
  if (!story || query.text("task") != (*story)[0].texts.id) return false;
  if (!query.is_generated() || has_own_parameter(query) || !session_->run().is_empty())
    return false;
  return !can_start(session_->sim(), session_->run().initial(), (*story)[0]);
}

bool SessionBuilder::opens_first_step(const Query& query) const {
  const bool has_something_to_show =
      query.has_run() || has_own_parameter(query) || session_->page().panel() != Panel::none;
  if (has_something_to_show || query.flag("story") == false) return false;
  return asks_for_story(query) || (!session_->sim().is_specified && !has_own_settings(query));
}

// An author who sets up one frame wants the reader to see that setup.
bool SessionBuilder::has_own_settings(const Query& query) const {
  const Sim& sim = session_->sim();
  const InitialSettings& initial = session_->run().initial();
  InitialSettings own{initial.seed};
  for (const auto& [id, text] : initial.values) {
    if (query.has(id) && !is_listed(id, sim.tasks().unrelated_controls)) own.set(id, text);
  }
  return !are_alike(sim, own, {initial.seed});
}

void SessionBuilder::open_story_of_page(const Query& query) {
  Navigator& navigator = session_->navigator();
  const TaskPlayer& tasks = session_->tasks();
  const bool plays_from_start = query.flag("play") == true;
  // An attempt at a puzzle opens at its end, and the page then steps through it.
  const auto plays_attempt = [&] {
    return plays_from_start && query.has_run() && names_puzzle(query);
  };
  if (plays_from_start && !plays_attempt()) session_->playback().replay();

  const bool is_scored = query.flag("guide") == true || query.text("score") == "puzzles";
  const bool needs_task = is_scored || (query.flag("figure") == true && !query.has_run());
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

std::optional<std::string> SessionBuilder::read_time(const Query& query) {
  const auto text = query.text("at");
  if (!text) return std::nullopt;
  auto number = as_decimal(*text, Fractions::possible);
  if (!number) opened_.warnings.push_back({UrlWarning::Kind::ambiguous_number, "at"});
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

std::vector<std::string> SessionBuilder::play(std::string_view commands,
                                              std::optional<std::string_view> at) {
  begin_run(commands, at, "");
  session_->work().finish();
  std::vector<std::string> warnings;
  for (const UrlWarning& warning : opened_.warnings) warnings.push_back(warning.reason);
  return warnings;
}

void SessionBuilder::begin_run(std::string_view commands, std::optional<std::string_view> at,
                               std::string_view task) {
  std::vector<std::string> warnings;
  LinkedRun run{.moves = read_commands(commands, warnings),
                .at = std::optional<std::string>{at},
                .task = std::string{task},
                .is_generated = Query{opened_.query}.is_generated()};
  warn(std::move(warnings));
  if (session_->postpones(run)) return;
  session_->work().start(std::make_unique<LinkPlayer>(*session_, std::move(run), opened_.warnings));
}

}  // namespace microsims
