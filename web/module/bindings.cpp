// The functions that the page calls through Embind. web/module/engine.ts declares their types.
//
// Structured results are JSON strings. A call that can fail returns "" on success, and otherwise
// {"kind": "type" or "range", "reason": ...}.

#include "bindings.hpp"

#include <emscripten.h>
#include <emscripten/bind.h>
#include <emscripten/val.h>

#include <algorithm>
#include <forward_list>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "stage/font/fonts.hpp"
#include "stage/migrations/migrate.hpp"
#include "stage/model/controls_json.hpp"
#include "stage/narration/announcer.hpp"
#include "stage/narration/history.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/raster/still.hpp"
#include "stage/raster/task_still.hpp"
#include "stage/scene/page_json.hpp"
#include "stage/session/link.hpp"
#include "stage/session/session.hpp"
#include "stage/session/session_builder.hpp"
#include "stage/story/story_json.hpp"
#include "stage/story/task_words.hpp"
#include "stage/text/markup.hpp"
#include "stage/text/sentences.hpp"
#include "stage/text/text.hpp"
#include "stage/text/wording.hpp"
#include "stage/window/loop.hpp"

using emscripten::val;
using namespace microsims;

namespace {

// The state of the running sim. There is one per document, because SDL has only one event queue.
std::unique_ptr<Session> session;
// The page's own session, set aside between begin_visit() and end_visit().
std::unique_ptr<Session> suspended_session;
std::unique_ptr<Stage> stage;
std::optional<Announcer> announcer;
// Opens the page's URL, between begin_opening() and finish_opening().
std::optional<SessionBuilder> opening;
// The first is in use. The others are kept, because a running session may refer to their strings.
std::forward_list<StringTable> string_tables;

// clang-format off
EM_JS(emscripten::EM_VAL, run_callback, (const char* name, const char* first, const char* second), {
  const callback = Module[UTF8ToString(name)];
  const textOf = (pointer) => pointer ? UTF8ToString(pointer) : undefined;
  return Emval.toHandle(callback && callback(textOf(first), textOf(second)));
});
EM_JS(void, notify_hover, (), { Module["surface"]()["pointed"](); });
EM_JS(emscripten::EM_VAL, copy_pixels, (const std::uint32_t* pixels, int width, int height), {
  const data = new Uint8ClampedArray(HEAPU8.slice(pixels, pixels + 4 * width * height).buffer);
  return Emval.toHandle({"width": width, "height": height, "data": data});
});
// clang-format on

void notify_page() {
  call_page("onChanged");
}

// Tells the page about a change: after the next frame if there is a stage, or else right away.
void notify_change() {
  if (stage) {
    stage->wake();
  } else {
    notify_page();
  }
}

// Requests a redraw after a command from the page. It doesn't notify the page, which updates its
// own HTML afterward (web/page/page.ts).
void wake_after_command() {
  if (stage && !suspended_session) stage->wake_after_page_command();
}

// Calls a method of the stage, unless the page is text only.
template <auto method, typename... Arguments>
void on_stage(const Arguments&... arguments) {
  if (stage) ((*stage).*method)(arguments...);
}

std::string error_json(const Error& error) {
  Json json;
  json.object([&] {
    json.member("kind", error.kind == Error::Kind::type ? "type" : "range");
    json.member("reason", error.words());
  });
  return json.text();
}

std::string type_error(std::string reason) {
  return error_json({Error::Kind::type, std::move(reason)});
}

// Returns the error as JSON. If there is none, requests a redraw and returns "".
std::string command_result(const std::optional<Error>& error) {
  if (error) return error_json(*error);
  wake_after_command();
  return {};
}

void start(double seed) {
  // Discard the frame loop, the stage and the announcer, which refer to the previous session.
  if (!suspended_session) {
    stop_loop();
    stage.reset();
    announcer.reset();
  }
  session = std::make_unique<Session>(module_sim(), static_cast<std::uint32_t>(seed));
}

/// Returns an array of warnings.
std::string open_run(const std::string& query) {
  start(SessionBuilder::seed_of(query));
  const OpenedUrl opened = SessionBuilder{*session}.open(query);
  Json json;
  json.array([&] {
    for (const UrlWarning& warning : opened.warnings) json.value(warning.words());
  });
  return json.text();
}

/// As a link writes them, such as "w=2".
std::vector<std::string> unmade_moves() {
  const Timeline& timeline = session->timeline();
  std::vector<std::string> moves;
  for (const UnmadeMove& move : timeline.unmade_until(timeline.end()))
    moves.push_back(word_for(move.command));
  return moves;
}

void begin_opening(const std::string& query, const std::string& book, bool trusts_program) {
  start(SessionBuilder::seed_of(query));
  opening.emplace(*session).begin(
      query, {.is_page = true, .trusts_program = trusts_program, .book = book});
}

/// Returns the progress, which is 1 once nothing is left to play.
double continue_opening() {
  return opening->play_slice() ? opening->progress() : 1;
}

/// Returns the members of an OpenedUrl, the author's example, and the moves that couldn't be made.
std::string finish_opening() {
  // Indexed by UrlWarning::Kind.
  constexpr const char* kinds[] = {"general", "ignored", "bad_comma", "bad_progress"};
  const OpenedUrl opened = opening->finish();
  Json json;
  json.object([&] {
    json.member("query", opened.query);
    json.member("settings", opened.settings);
    json.member("example", session->run().settings().example());
    json.member("unmadeMoves", unmade_moves());
    json.key("warnings").array([&] {
      for (const UrlWarning& warning : opened.warnings) {
        json.object([&] {
          json.member("kind", kinds[static_cast<int>(warning.kind)]);
          json.member("parameter", warning.parameter);
          json.member("reason", warning.reason);
        });
      }
    });
  });
  return json.text();
}

/// Returns the members of a MigratedLink.
std::string migrated_link_json(const std::string& query) {
  const MigratedLink link = migrate(module_sim().id, query);
  Json json;
  json.object([&] {
    json.member("query", link.query);
    json.member("warnings", link.warnings);
    json.member("retiredMoves", link.retired_moves);
  });
  return json.text();
}

void ask_for(const std::string& id) {
  session->page().ask_for(id);
}

/// Redirects all calls to a temporary session, until end_visit(). The page uses this to print, and to
/// look ahead in the story, without changing the reader's run.
void begin_visit(double seed) {
  suspended_session = std::move(session);
  start(seed);
}

void end_visit() {
  session = std::move(suspended_session);
}

/// Sets the translation for the next session. `table` alternates keys and sentences, each terminated by a
/// zero byte. An invalid sentence stays in English. Returns the first error.
std::string use_texts(const std::string& table) {
  StringTable& new_table = string_tables.emplace_front(module_sim().texts());
  std::optional<Error> first_error;
  for (std::string_view rest = table; !rest.empty();) {
    const std::string_view key = take_until(rest, '\0');
    const auto error = new_table.set(key, take_until(rest, '\0'));
    if (!first_error) first_error = error;
  }
  set_string_table(&new_table);
  return first_error ? error_json(*first_error) : std::string{};
}

/// Starts drawing the sim on the page's canvases.
void open_canvas() {
  stage = std::make_unique<Stage>(*session, page_canvases());
  stage->on_changed = notify_page;
  stage->on_hover_changed = notify_hover;
  run_loop(*stage);
}

/// Queues a pointer event in a pane as an SDL event. `action` is 0 (move), 1 (down), 2 (up), 3
/// (leave) or 4 (cancel).
void queue_pointer_event(unsigned pane, unsigned action, int x, int y) {
  constexpr Uint32 types[] = {SDL_MOUSEMOTION, SDL_MOUSEBUTTONDOWN, SDL_MOUSEBUTTONUP,
                              SDL_WINDOWEVENT, SDL_USEREVENT};
  SDL_Event event{};
  event.type = types[action % std::size(types)];
  event.motion.windowID = pane;
  event.motion.x = x;
  event.motion.y = y;
  SDL_PushEvent(&event);
  stage->wake();
}

void write_rect(Json& json, const Box& box) {
  json.key("rect").array([&] {
    for (const float length : {box.x, box.y, box.width, box.height}) {
      json.value(static_cast<double>(length));
    }
  });
}

void write_controls_with_rects(Json& json, const std::vector<const Control*>& controls) {
  write_controls(json, controls, [&](const Control& control) {
    if (!session->page().offers(control)) json.member("offered", false);
    const Box* box = stage ? stage->scene().place_of(control.id) : nullptr;
    if (box) write_rect(json, *box);
  });
}

void write_targets(Json& json) {
  // Indexed by Canvas::Target::Kind.
  constexpr const char* kinds[] = {"tap", "drag", "spot", "envelope", "link"};
  if (!stage) return;
  for (const Canvas::Target& target : stage->scene().targets()) {
    json.object([&] {
      json.member("id", target.id);
      json.member("label", target.label);
      json.member("control", target.control);
      json.member("kind", kinds[static_cast<int>(target.kind)]);
      json.member("isRefused", target.is_refused);
      json.member("hasHand", target.has_hand);
      write_rect(json, target.box);
    });
  }
}

std::string all_controls_json() {
  Json json;
  write_controls_with_rects(json, session->controls());
  return json.text();
}

/// Returns the members that write_page_state() writes, plus "controls", "targets" and "showsChips".
/// Leaves out the fault controls, which the page offers through a message's menu instead, and
/// the time control, so that the text stays the same while only time passes.
std::string current_page_json() {
  std::vector<const Control*> shown = session->controls();
  std::erase_if(
      shown, [](const Control* control) { return fault_of(control->id) || control->id == "time"; });
  Json json;
  json.object([&] {
    write_page_state(json, *session);
    write_controls_with_rects(json.key("controls"), shown);
    json.key("targets").array([&] { write_targets(json); });
    json.member("showsChips", stage && stage->scene().shows_chips);
  });
  return json.text();
}

/// Returns an array with just the time control.
std::string time_control_json() {
  Json json;
  write_controls_with_rects(json, {session->find("time")});
  return json.text();
}

std::string timeline_track_json() {
  Json json;
  json.object([&] { write_timeline(json, *session); });
  return json.text();
}

/// See Scene::hit_test(): returns JSON with the number of hotspots in the pane ("places"), and the
/// bounds ("rect") and tooltip ("words") of the one that was hit.
std::string hit_test(unsigned pane, const std::string& control, int hotspot_index) {
  const HitResult hit =
      stage ? stage->hit_test(pane, control, static_cast<std::size_t>(hotspot_index)) : HitResult{};
  Json json;
  json.object([&] {
    json.member("places", hit.hotspot_count);
    write_rect(json, hit.box);
    json.member("words", hit.words);
  });
  return json.text();
}

std::optional<Value> value_of(const val& value) {
  if (value.isNumber()) return value.as<double>();
  if (value.isString()) return value.as<std::string>();
  if (value.isTrue() || value.isFalse()) return value.isTrue();
  return std::nullopt;
}

std::string set(const std::string& id, const val& value) {
  const auto converted = value_of(value);
  if (!converted) return type_error(in_quotes(id) + " takes a number, a text, or true or false");
  return command_result(session->set(id, *converted));
}

/// See Session::change_setting().
std::string change_setting(const std::string& id, const val& value) {
  const auto converted = value_of(value);
  return converted ? command_result(session->change_setting(id, *converted)) : set(id, value);
}

/// See Session::offer_only().
std::string offer_only(const std::string& names) {
  return command_result(session->offer_only(names));
}

std::string press(const std::string& id) {
  return command_result(session->press(id));
}

bool skip_until_enabled(const std::string& id) {
  const bool is_enabled = session->skip_until_enabled(id);
  wake_after_command();
  return is_enabled;
}

std::string advance(const val& seconds) {
  if (!seconds.isNumber()) return type_error("advance takes a number of seconds");
  return command_result(session->advance(seconds.as<double>()));
}

double now_seconds() {
  return seconds_of(session->timeline().now());
}
double run_end_seconds() {
  return seconds_of(session->timeline().end().at);
}

std::string seek(const val& seconds) {
  if (!seconds.isNumber()) return type_error("seek takes a number of seconds");
  return command_result(session->seek(seconds.as<double>()));
}

std::string run_history_json() {
  Json json;
  write_history(json, session->timeline());
  return json.text();
}

/// Plays a link's `do` and `at` parameters, where "" means absent.
void play(const std::string& commands, const std::string& at) {
  const auto target_time = at.empty() ? std::nullopt : std::optional<std::string_view>{at};
  SessionBuilder{*session}.play(commands, target_time);
}

/// Returns {"query": "n=5&seed=1"} or an error.
std::string link_query_json(const std::string& link_kind) {
  std::string query;
  if (link_kind == "settings") {
    query = settings_query(*session);
  } else if (link_kind == "moment") {
    if (const auto error = moment_query(*session, query)) return error_json(*error);
  } else {
    return error_json(
        {Error::Kind::range, "link takes 'settings' or 'moment', not " + in_quotes(link_kind)});
  }
  Json json;
  json.object([&] { json.member("query", query); });
  return json.text();
}

void write_message(Json& json, const Message& message) {
  json.object([&] {
    json.member("id", phrase({"m", message.number}));
    json.member("words", session->model().description_of(message));
    for (const Fault fault : {Fault::drop, Fault::delay, Fault::duplicate}) {
      const auto why = why_fault_not_allowed(session->model(), message.number, fault);
      json.member(id_of(fault), why.value_or(""));
    }
  });
}

/// Returns what the pointer is over: its "pane", bounds ("rect") and tooltip ("words"), whether it is
/// clickable ("hand"), and the "message" whose menu is open. See Scene::hover_info().
std::string hover_target_json() {
  const HoverInfo hover = stage->scene().hover_info();
  Json json;
  json.object([&] {
    json.member("pane", hover.pane);
    write_rect(json, hover.box);
    json.member("words", hover.words);
    json.member("hand", hover.hand);
    json.member("refusal", hover.refusal);
    const Message* message = session->model().record().find(hover.message);
    if (message) write_message(json.key("message"), *message);
  });
  return json.text();
}

/// Returns the "count" of messages in flight, and up to `limit` of them as "messages". In each, the
/// members "drop", "delay" and "duplicate" explain why that fault isn't possible, or are empty.
std::string in_flight_messages_json(double limit) {
  double count = 0;
  Json json;
  json.object([&] {
    json.key("messages").array([&] {
      for (const Message& message : session->model().record().messages()) {
        if (message.is_in_flight() && count++ < limit) write_message(json, message);
      }
    });
    json.member("count", count);
  });
  return json.text();
}

/// Lets the page's screen reader code check cheaply what has changed. "past" is the number of
/// history entries up to now, "version" changes whenever the history or the position does, and
/// "occasions" goes up whenever speak() may have something to say.
std::string screen_reader_status_json() {
  if (!announcer) announcer.emplace(*session);
  const std::vector<Mark>& past = session->model().record().marks();
  const std::string version = phrase({past.size(), " ", session->timeline().record().marks().size(),
                                      " ", session->run().counters().changes});
  Json json;
  json.object([&] {
    json.member("past", static_cast<double>(past.size()));
    json.member("version", version);
    json.member("occasions", announcer->trigger_count());
  });
  return json.text();
}

/// What a screen reader should say about the events since the last call; may be empty.
std::string speak(bool shows_goals) {
  const std::string response = announcer->speak();
  return joined(response, announcer->speak_offer(shows_goals));
}

/// The model's SceneSummary, as "items", "caption", "headings" and "rows".
std::string scene_summary_json() {
  SceneSummary summary = session->narrator().summary(session->model());
  if (summary.items.empty())
    summary.items = sentences_in(session->narrator().describe(session->model()));
  Json json;
  json.object([&] {
    json.member("items", summary.items);
    json.member("caption", summary.table.caption);
    json.member("headings", summary.table.headings);
    json.member("rows", summary.table.rows);
  });
  return json.text();
}

/// Highlights the message with this id, such as "m17". An empty id removes the highlight.
void highlight(const std::string& id) {
  MessageNumber number = 0;
  for (const char c : id) {
    if (c >= '0' && c <= '9') number = 10 * number + static_cast<MessageNumber>(c - '0');
  }
  if (stage) stage->highlight(number);
}

bool close_menu() {
  return stage && stage->close_menu();
}

/// Returns the metrics of this run as "now", and those of the other run, if any, as "other". See
/// write_metric_table().
std::string run_metrics_json() {
  Json json;
  json.object([&] {
    write_metric_table(json.key("now"), session->model().metrics());
    if (session->timeline().other_run())
      write_metric_table(json.key("other"), session->timeline().other_run()->metrics());
  });
  return json.text();
}

void reset() {
  session->reset();
  wake_after_command();
}

void clear_run() {
  session->clear_run();
  wake_after_command();
}

void undo() {
  session->simulation().undo();
  wake_after_command();
}

void set_dragging(bool is_dragging) {
  is_dragging ? session->run().begin_gesture() : session->run().end_gesture();
}

void pause() {
  session->playback().pause(Playback::State::paused_by_script);
  wake_after_command();
}

/// Jumps to a mark on the timeline. The run may have changed since the page drew the mark.
void go_to_mark(double seconds, unsigned commands) {
  Timeline& timeline = session->timeline();
  const Milliseconds at = milliseconds_of(seconds);
  if (at < timeline.beginning().at || at > timeline.end().at) return;
  timeline.go_to({at, std::clamp<std::size_t>(commands, timeline.position_at(at - 1ms).applied,
                                              timeline.position_at(at).applied)});
  wake_after_command();
}

/// See Stage::hold_at(). A negative time lifts the hold.
void hold_at(double seconds) {
  if (stage) stage->hold_at(seconds < 0 ? Milliseconds::max() : milliseconds_of(seconds));
}

std::string story_json() {
  Json json;
  write_story(json, session->tasks());
  return json.text();
}

/// `answer` is the index of the user's prediction, or -1 for none.
void advance_story(int answer) {
  session->navigator().advance_story(answer < 0 ? std::nullopt
                                                : std::optional{static_cast<std::size_t>(answer)});
  wake_after_command();
}

std::string open_task(const std::string& id) {
  return command_result(session->navigator().go_to_task(id));
}

std::string load_task(const std::string& id) {
  return command_result(session->navigator().load_task(id));
}

void set_view(const std::string& view) {
  view == "story" ? session->navigator().show_story() : session->navigator().show_simulation();
  wake_after_command();
}

void start_goal(unsigned index) {
  session->goals().start(index);
  wake_after_command();
}

void leave_goal() {
  session->goals().leave();
  wake_after_command();
}

void open_recap() {
  session->navigator().show_recap();
  wake_after_command();
}

/// `action` is "attack", "undo", "hint", "solution" or "restart".
void act_in_task(const std::string& action) {
  session->navigator().act_in_task(action == "attack"     ? &TaskPlayer::attack
                                   : action == "undo"     ? &TaskPlayer::undo
                                   : action == "hint"     ? &TaskPlayer::open_hint
                                   : action == "solution" ? &TaskPlayer::show_solution
                                                          : &TaskPlayer::restart);
  wake_after_command();
}

std::string progress() {
  return session->navigator().progress();
}

bool restore_progress(const std::string& text, bool moves) {
  const bool is_valid = session->navigator().restore_progress(text, moves);
  wake_after_command();
  return is_valid;
}

void add_caption(double seconds, const std::string& sentence) {
  session->playback().add_caption(milliseconds_of(seconds), sentence);
}

void pin_story(bool is_shown) {
  session->navigator().pin_story(is_shown);
  wake_after_command();
}

void resume() {
  session->playback().resume();
  wake_after_command();
}

/// Lets wall-clock time pass, for callers that have no frame loop.
void pass_time(double wall_seconds) {
  if (session->tick(wall_seconds)) notify_change();
}

std::string program() {
  const EditorState* editor = session->editor();
  return editor ? editor->program(session->model()) : std::string{};
}

/// Does one slice of the search for a failing seed. Returns whether there is more to do.
bool continue_search() {
  if (!session->run().working()) return false;
  session->editor()->work(*session);
  notify_change();
  return session->run().working();
}

std::string model_state_json() {
  Json json;
  json.object([&] { session->model().state(json); });
  return json.text();
}

std::string describe() {
  return session->narrator().describe(session->model());
}
std::string experiment_results() {
  return Presenter{*session}.experiment_results();
}
/// Returns the status line's text as "words", plus "control" and "value" if it suggests using a control.
std::string status_line_json() {
  const StatusLine status = Presenter{*session}.status_line();
  Json json;
  json.object([&] {
    json.member("words", status.text());
    if (!status.control.empty()) json.member("control", status.control);
    if (status.value) write_value(json.key("value"), *status.value);
  });
  return json.text();
}
double frame_count() {
  return stage ? static_cast<double>(stage->frames()) : 0;
}
std::string version() {
  return MICROSIMS_VERSION;
}

/// Renders the current state offscreen, `width` CSS pixels wide. Returns {width, height, data}.
val render_picture(int width, float pixel_ratio, bool dark, bool for_print) {
  const Bitmap still = render_still(*session, {width, pixel_ratio, dark, for_print});
  return val::take_ownership(copy_pixels(still.pixels.data(), still.width, still.height));
}

/// Like render_picture(), but of a task once it is solved. Returns null if there is no such task, or if the
/// size is empty or too large.
val render_task_picture(const std::string& id, int width, int height, float pixel_ratio,
                        bool dark) {
  constexpr float max_side = 4096, max_pixel_ratio = 8;
  const auto fits = [&](int length) {
    const float pixels = static_cast<float>(length) * pixel_ratio;
    return length > 0 && pixels >= 1 && pixels <= max_side && pixel_ratio <= max_pixel_ratio;
  };
  if (!fits(width) || !fits(height)) return val::null();
  const auto still = render_solved_task(
      session->sim(), session->run().settings(), id,
      {.width = width, .pixel_ratio = pixel_ratio, .dark = dark, .scene_height = height});
  if (!still) return val::null();
  return val::take_ownership(copy_pixels(still->pixels.data(), still->width, still->height));
}

Still printout_options(int width, float pixel_ratio, bool dark) {
  return {.width = width,
          .pixel_ratio = pixel_ratio,
          .dark = dark,
          .for_print = true,
          .fills_frame = true};
}

val render_printout(int width, float pixel_ratio, bool dark) {
  Still options = printout_options(width, pixel_ratio, dark);
  // On a worksheet, a puzzle has to say what it asks for.
  const TaskPlayer& tasks = session->tasks();
  const bool is_puzzle = tasks.is_in_task() && tasks.story()->is_scored(tasks.index());
  const std::string goal = is_puzzle ? without_markup(task_goal(tasks)) : std::string{};
  options.caption = goal;
  const Bitmap still = render_still(*session, options);
  return val::take_ownership(copy_pixels(still.pixels.data(), still.width, still.height));
}

float printed_height(int width, float pixel_ratio) {
  return still_height(*session, printout_options(width, pixel_ratio, false));
}

void set_visible(bool visible) {
  if (!stage) return;
  stage->set_visible(visible);
  // Draw the first frame right away, so that it appears in the browser's next paint.
  if (visible && stage->frames() == 0) stage->frame();
}

}  // namespace

std::optional<std::string> call_page(const char* callback, const char* first, const char* second) {
  const val answer = val::take_ownership(run_callback(callback, first, second));
  return answer.isString() ? std::optional{answer.as<std::string>()} : std::nullopt;
}

Session& page_session() {
  return *session;
}

std::string report_change(const std::optional<Error>& error) {
  if (error) return error_json(*error);
  notify_change();
  return {};
}

EMSCRIPTEN_BINDINGS(microsims) {
  using emscripten::function;
  function("setFont", &set_font_file);
  function("start", &start);
  function("openLink", &open_run);
  function("beginOpening", &begin_opening);
  function("continueOpening", &continue_opening);
  function("finishOpening", &finish_opening);
  function("migrate", &migrated_link_json);
  function("askFor", &ask_for);
  function("visit", &begin_visit);
  function("comeBack", &end_visit);
  function("useTexts", &use_texts);
  function("openWindow", &open_canvas);
  function("point", &queue_pointer_event);
  function("version", &version);
  function("hint", &status_line_json);
  function("offerOnly", &offer_only);
  function("controls", &all_controls_json);
  function("set", &set);
  function("press", &press);
  function("skipUntilEnabled", &skip_until_enabled);
  function("advance", &advance);
  function("now", &now_seconds);
  function("end", &run_end_seconds);
  function("seek", &seek);
  function("history", &run_history_json);
  function("play", &play);
  function("link", &link_query_json);
  function("messages", &in_flight_messages_json);
  function("highlight", &highlight);
  function("closeMenu", &close_menu);
  function("look", &hit_test);
  function("news", &screen_reader_status_json);
  function("speak", &speak);
  function("summary", &scene_summary_json);
  function("facts", &run_metrics_json);
  function("reset", &reset);
  function("changeSetting", &change_setting);
  function("clearRun", &clear_run);
  function("undo", &undo);
  function("setDragging", &set_dragging);
  function("pause", &pause);
  function("resume", &resume);
  function("goToMark", &go_to_mark);
  function("holdAt", &hold_at);
  function("story", &story_json);
  function("advanceStory", &advance_story);
  function("openTask", &open_task);
  function("loadTask", &load_task);
  function("setView", &set_view);
  function("startGoal", &start_goal);
  function("leaveGoal", &leave_goal);
  function("openRecap", &open_recap);
  function("actInTask", &act_in_task);
  function("progress", &progress);
  function("restoreProgress", &restore_progress);
  function("activate", &on_stage<&Stage::activate, std::string>);
  function("handleQueuedInput", &on_stage<&Stage::handle_queued_input>);
  function("spotlight", &on_stage<&Stage::set_spotlight, std::string>);
  function("showChips", &on_stage<&Stage::show_chips, bool>);
  function("reachFor", &on_stage<&Stage::reach_for, std::string>);
  function("addCaption", &add_caption);
  function("pinStory", &pin_story);
  function("passTime", &pass_time);
  function("program", &program);
  function("findMore", &continue_search);
  function("state", &model_state_json);
  function("describe", &describe);
  function("explored", &experiment_results);
  function("frames", &frame_count);
  function("page", &current_page_json);
  function("timeControl", &time_control_json);
  function("timeline", &timeline_track_json);
  function("pointed", &hover_target_json);
  function("picture", &render_picture);
  function("taskPicture", &render_task_picture);
  function("printout", &render_printout);
  function("printedHeight", &printed_height);
  function("setDark", &on_stage<&Stage::set_dark, bool>);
  function("setMoreContrast", &on_stage<&Stage::set_more_contrast, bool>);
  function("setReducedMotion", &on_stage<&Stage::set_reduced_motion, bool>);
  function("markSeen", &on_stage<&Stage::mark_seen>);
  function("setVisible", &set_visible);
  function("resized", &on_stage<&Stage::wake>);
}
