#include "stage/scene/page_json.hpp"

#include <algorithm>

#include "stage/model/controls_json.hpp"
#include "stage/model/words.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/text/figures.hpp"
#include "stage/text/glossary.hpp"

namespace microsims {
namespace {

// Writes an object that maps each glossary term in the sentence to its definition.
void write_term_definitions(Json& json, std::string_view sentence) {
  json.object([&] {
    for (FoundTerm term = find_term(sentence); term.length > 0;
         term = find_term(sentence, term.at + term.length)) {
      json.member(sentence.substr(term.at, term.length), definition_of(term.entry));
    }
  });
}

void write_answer(Json& json, const Answer& answer) {
  json.key("lines").array([&] {
    for (const std::string& line : answer.lines) {
      if (!line.empty()) json.value(line);
    }
  });
  constexpr const char* tone_names[] = {"", "good", "bad"};  // indexed by Cell::tone
  json.key("table").array([&] {
    for (const std::vector<Cell>& row : answer.table) {
      json.array([&] {
        for (const Cell& cell : row) {
          json.array([&] {
            json.value(localize_number(cell.words));
            json.value(tone_names[static_cast<int>(cell.tone)]);
          });
        }
      });
    }
  });
}

// The stage has room for one question. If all of them are open, that is the first.
const Question* shown_question(const PageState& page) {
  for (const Question& question : page.questions()) {
    if (page.is_open(question)) return &question;
  }
  return nullptr;
}

// Comma-separated, in the order of declaration: "rate,burst".
std::string control_ids_of(const Question& question, const Session& session) {
  std::string ids;
  for (const Control& control : session.model().controls().all()) {
    if (question.has(control)) append(ids, {ids.empty() ? "" : ",", control.id});
  }
  return ids;
}

void write_pane(Json& json, const Session& session, Pane pane) {
  json.member("height", height_of(session, pane));
  if (pane < first_question_pane) return;
  const Question& question = session.page().questions()[pane - first_question_pane];
  const bool is_shown = &question == shown_question(session.page());
  json.member("id", question.id);
  json.member("words", question.words.view());
  json.member("controls", control_ids_of(question, session));
  json.member("open", is_shown);
  if (is_shown) write_answer(json, answer_of(session, pane));
}

// The marks since the model last started over by itself. Earlier results belong to other settings.
std::span<const Mark> current_marks(const Record& record) {
  const std::span<const Mark> marks = record.marks();
  if (record.last_hidden_message() == 0) return marks;
  const Message* first = record.find(record.last_hidden_message() + 1);
  for (std::size_t i = marks.size(); i-- > 0;) {
    if (marks[i].command && (!first || marks[i].at <= first->sent)) return marks.subspan(i);
  }
  return marks;
}

// Writes the candidates for the timeline's marks. The page picks those whose labels fit.
void write_marks(Json& json, const Session& session) {
  const Timeline& timeline = session.timeline();
  const auto write = [&](Timeline::Position position, std::string_view label) {
    json.object([&] {
      json.member("at", seconds_of(position.at));
      json.member("commands", position.applied);
      json.member("label", label);
      json.member("time", time_text(timeline.record(), position.at));
    });
  };
  const std::span<const Named> moments = session.sim().moments;
  const bool shows_commands = moments.empty();
  // A long run has thousands of marks, so skip those that are too close together to tell apart.
  constexpr int max_candidates = 60;
  const Milliseconds min_gap = (timeline.end().at - timeline.beginning().at) / max_candidates;
  Milliseconds earliest = timeline.beginning().at;
  for (const Mark& mark : current_marks(timeline.record())) {
    if (mark.at < earliest || mark.at > timeline.end().at || mark.command != shows_commands)
      continue;
    const auto moment = std::find_if(moments.begin(), moments.end(),
                                     [&](const Named& each) { return mark.id == each.id; });
    if (!shows_commands && moment == moments.end()) continue;
    write(timeline.position_at(mark.at), shows_commands ? mark.words : moment->label.view());
    earliest = mark.at + min_gap + 1ms;
  }
}

// Whether the task on screen is about this control, and the scene doesn't show it.
bool is_wanted(const Session& session, const Control& control) {
  const TaskPlayer& player = session.tasks();
  const bool can_have_widget =
      control.place == ControlPlace::panel || control.place == ControlPlace::parameter;
  return player.is_in_task() && can_have_widget && player.task().uses(control.id) &&
         session.page().offers(control) && !is_listed(control.id, player.story()->drawn_controls);
}

void write_task_controls(Json& json, const Session& session) {
  const TaskPlayer& player = session.tasks();
  json.member("inTask", player.is_in_task());
  const std::optional<Command> hand = player.hand();
  const Control* pointed = hand ? session.find(hand->id) : nullptr;
  json.member("paused", session.playback().paused());
  json.key("wanted").array([&] {
    if (pointed && is_wanted(session, *pointed)) json.value(pointed->id);
    const auto move = Presenter{session}.invitation();
    const Control* invited = move ? session.find(move->id) : nullptr;
    if (invited && invited->place <= ControlPlace::panel) json.value(move->id);
  });
  json.key("locked").object([&] {
    for (const Control& control : session.model().controls().all()) {
      if (!player.locks(control.id)) continue;
      const bool asks = player.screen() == TaskPlayer::Screen::question;
      json.member(control.id,
                  (asks ? stage_texts::task_answer_first : stage_texts::task_locked).view());
    }
  });
}

void write_goals(Json& json, const GoalCard& card) {
  if (card.goals.empty()) return;
  // Indexed by Status::Kind.
  constexpr const char* states[] = {"open", "open", "missed", "lost", "won"};
  json.key("goals").object([&] {
    json.objects("all", card.goals, [&](const GoalCard::Entry& goal) {
      json.member("id", goal.id);
      json.member("title", goal.title.view());
      json.member("isDone", goal.is_done);
    });
    if (card.next) json.member("next", *card.next);
    if (card.started) json.member("started", *card.started);
    if (card.started != 0U) return;
    json.key("experiment").object([&] {
      json.member("task", card.task.view());
      json.member("state", states[static_cast<int>(card.status.kind)]);
      json.member("note", card.status.sentence);
      json.member("hasHand", card.first_move.has_value());
      json.member("isUnasked", card.is_unasked);
    });
  });
}

bool allows_things_to_try(const Session& session) {
  for (std::string_view rest = session.sim().things_to_try_need; !rest.empty();) {
    std::string_view values = take_until(rest, '&');
    const Control& mode = *session.find(take_until(values, '='));
    if (!is_listed(text_of(mode.value()), values)) return false;
  }
  // They may need controls that `only` hides.
  return session.page().offers_everything();
}

void write_view(Json& json, const Session& session) {
  json.member("view", session.simulation().is_on_screen() ? "simulation" : "story");
  json.member("hasSwitch", session.tasks().story() && session.page().offers_everything());
  json.key("thingsToTry").array([&] {
    if (!session.sim().things_to_try || !allows_things_to_try(session)) return;
    for (const Text thing : session.sim().things_to_try()) {
      if (!thing.empty()) json.value(thing.view());
    }
  });
}

void write_settings(Json& json, const Session& session) {
  // Indexed by Effect.
  constexpr const char* effects[] = {"applies", "replays", "restarts", "restarts", "view"};
  json.key("settings").object([&] {
    for (const Control* control : session.controls()) {
      if (const auto effect = control->declared_effect)
        json.member(control->id, effects[static_cast<int>(*effect)]);
    }
  });
  json.key("irrelevant").object([&] {
    for (const Control* control : session.controls()) {
      const Text why = control->why_irrelevant ? control->why_irrelevant() : Text{};
      if (!why.empty()) json.member(control->id, why.view());
    }
  });
  json.key("unlisted").array([&] {
    for (const Control* control : session.controls()) {
      if (!session.page().lists(*control)) json.value(control->id);
    }
  });
  json.member("offersEverything", session.page().offers_everything());
}

}  // namespace

void write_page_state(Json& json, const Session& session) {
  const StatusLine status = Presenter{session}.status_line();
  json.member("news", status.news);
  json.member("words", status.words);
  json.member("control", status.control);
  if (status.value) write_value(json.key("value"), *status.value);
  if (status.invitation) json.member("invitesMove", true);
  write_goals(json, Presenter{session}.goals());
  write_term_definitions(json.key("terms"), status.text());
  json.member("waits", session.playback().state() == Playback::State::at_moment
                           ? stage_texts::time_waits.view()
                           : "");
  json.member("told", session.playback().state() == Playback::State::replay_finished);
  json.member("touched", session.navigator().has_changes_to_reset());
  json.member("keepsSettingsOnReset", session.simulation().keeps_settings_on_reset());
  json.member("hasRunToClear", session.simulation().has_run_to_clear());
  json.member("canUndo", session.simulation().can_undo());
  json.member("running", session.running());
  json.member("canAdvance", (session.timeline().can_advance() && !session.tasks().holds_clock()) ||
                                session.tasks().is_performing());
  json.member("caption", session.playback().caption());
  write_view(json, session);
  write_settings(json, session);
  write_task_controls(json, session);
  json.member("hasBoard", session.sim().has_board);
  json.member("controlsOnTop", session.sim().has_controls_on_top);
  json.member("isSpecified", session.sim().is_specified);
  json.key("prompts").object([&] {
    for (const Control* control : session.controls()) {
      if (control->prompt) json.member(control->id, control->prompt().view());
    }
  });
  json.key("warnings").object([&] {
    for (const Control* control : session.controls()) {
      if (control->warning) json.member(control->id, control->warning().view());
    }
  });
  const bool shows_main = !session.tasks().is_in_task();
  json.key("first").array([&] {
    for (const Control* control : session.controls()) {
      if ((shows_main && session.page().on_first_screen(*control)) || is_wanted(session, *control))
        json.value(control->id);
    }
  });
  json.key("panes").array([&] {
    for (Pane pane = 0; pane < first_question_pane + session.page().questions().size(); ++pane) {
      json.object([&] { write_pane(json, session, pane); });
    }
  });
}

void write_timeline(Json& json, const Session& session) {
  const Record& record = session.timeline().record();
  const std::string now = time_text(record, session.timeline().now());
  json.member("time", now);
  // Displayed milliseconds per millisecond of wall-clock time.
  const double rate = record.clock_at(in_milliseconds(session.timeline().now())).rate *
                      session.playback().speed() * session.model().time_scale();
  if (!record.clock().empty() && rate != 1 && rate > 0) {
    const bool slow = rate < 1;
    json.member("pace", (slow ? stage_texts::slow_motion : stage_texts::time_lapse).view());
    json.member("paceMeans",
                fill(slow ? stage_texts::slow_motion_means : stage_texts::time_lapse_means,
                     {{"time", ms_text(slow ? 1 / rate : rate)}}));
  }
  json.key("marks").array([&] { write_marks(json, session); });
}

}  // namespace microsims
