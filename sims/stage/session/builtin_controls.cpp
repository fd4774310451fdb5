#include "stage/session/builtin_controls.hpp"

#include <algorithm>

#include "stage/model/words.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

struct SpeedOption {
  double factor;
  std::string_view id;
  const char* label;
};
constexpr SpeedOption speed_options[] = {
    {0.25, "0.25", "¼×"}, {0.5, "0.5", "½×"}, {1, "1", "1×"}, {2, "2", "2×"}, {5, "5", "5×"}};

// What a screen reader says for the time slider: "12.5 s, after Node 2 was elected".
std::string describe_position(const Timeline& timeline) {
  const Mark* latest_mark = nullptr;
  for (const Mark& mark : timeline.model().record().marks()) {
    if (mark.at <= timeline.now()) latest_mark = &mark;
  }
  const std::string time = time_text(timeline.record(), timeline.now());
  return latest_mark
             ? fill(stage_texts::after_event, {{"time", time}, {"event", latest_mark->words}})
             : fill(stage_texts::at_beginning, {{"time", time}});
}

Control& declare_panel_toggle(Controls& controls, const char* id, Text label, PageState& page,
                              Panel panel) {
  return controls.toggle(
      id, label, [&page, panel] { return page.panel() == panel; },
      [&page, panel](bool open) { page.set_open(panel, open); });
}

void declare_pause(Controls& controls, Session& session) {
  controls.toggle(
      "pause", stage_texts::pause, [&session] { return session.playback().paused(); },
      [&session](bool pause) {
        Playback& playback = session.playback();
        if (pause) return playback.pause(Playback::State::paused_by_user);
        playback.resume();
      });
}

// Declares the controls that move through the run: back, forward, the time slider, and the button
// that switches to the other run after a fork.
void declare_navigation(Controls& controls, ActiveRun& run) {
  Timeline& timeline = run.timeline();
  controls
      .button("time-back", stage_texts::time_back,
              [&run] { run.jump_to(run.timeline().previous_stop()); })
      .enabled = [&timeline] { return timeline.position() != timeline.beginning(); };
  controls
      .button("time-on", stage_texts::time_on, [&run] { run.jump_to(run.timeline().next_stop()); })
      .enabled = [&timeline] { return !timeline.at_end(); };
  Control& time = controls.slider(
      "time", stage_texts::time,
      [&timeline] {
        return Range{seconds_of(timeline.beginning().at), seconds_of(timeline.end().at), 0.001};
      },
      [&timeline] { return seconds_of(timeline.now()); },
      [&run, &timeline](double seconds) {
        // The left end of the slider is before all commands, even those given at time zero.
        const Milliseconds at = std::min(milliseconds_of(seconds), timeline.end().at);
        run.jump_to(at <= timeline.beginning().at ? timeline.beginning()
                                                  : timeline.position_at(at));
      });
  time.value_text = [&timeline] { return describe_position(timeline); };
  time.enabled = [&timeline] { return timeline.end().at > timeline.beginning().at; };
  controls.button("other-run", stage_texts::other_run, [&timeline] { timeline.swap_runs(); })
      .enabled = [&timeline] { return timeline.other_run() != nullptr; };
}

// Declares the drop, delay and duplicate controls. They only list the messages in flight, and their
// setters do nothing, because the session applies a fault itself as a logged command.
void declare_faults(Controls& controls, const Timeline& timeline) {
  static constexpr Text labels[] = {stage_texts::drop, stage_texts::delay, stage_texts::duplicate};
  for (const Fault fault : {Fault::drop, Fault::delay, Fault::duplicate}) {
    Control& control = controls.choice(
        id_of(fault), labels[static_cast<int>(fault)], {}, [] { return std::string_view{}; },
        [](std::string_view) {});
    control.dynamic_options = [&timeline] {
      std::vector<Option> options;
      for (const Message& message : timeline.model().record().messages()) {
        if (!message.is_in_flight()) continue;
        options.push_back(
            {phrase({"m", message.number}), timeline.model().description_of(message)});
      }
      return options;
    };
    control.enabled = [&timeline, fault] {
      const Model& model = timeline.model();
      const auto& messages = model.record().messages();
      return std::any_of(messages.begin(), messages.end(), [&](const Message& message) {
        return message.is_in_flight() && !model.why_fault_not_allowed(message, fault);
      });
    };
  }
}

// Declares the control that selects which question is expanded in the Experiments panel.
void declare_question(Controls& controls, PageState& page) {
  controls
      .choice(
          "question", stage_texts::question, {}, [&page] { return page.question(); },
          [&page](std::string_view id) { page.select_question(id); })
      .dynamic_options = [&page] {
    std::vector<Option> options{{"all", stage_texts::all_questions},
                                {"none", stage_texts::no_question}};
    for (const Question& question : page.questions())
      options.push_back({question.id, question.words});
    return options;
  };
}

void declare_speed(Controls& controls, Playback& playback) {
  std::vector<Option> options;
  for (const SpeedOption& option : speed_options)
    options.push_back({std::string{option.id}, option.label});
  controls.choice(
      "speed", stage_texts::speed, options,
      [&playback] {
        for (const SpeedOption& option : speed_options) {
          if (option.factor == playback.speed()) return option.id;
        }
        return std::string_view{};
      },
      [&playback](std::string_view id) {
        for (const SpeedOption& option : speed_options) {
          if (option.id == id) playback.set_speed(option.factor);
        }
      });
}

void declare_all(Controls& controls, Session& session, PageState& page) {
  const bool has_experiments = !page.questions().empty();
  controls.button("reset", stage_texts::reset, [&session] { session.reset(); });
  if (has_experiments)
    declare_panel_toggle(controls, "explore", stage_texts::explore, page, Panel::experiments);

  const std::size_t first_timeline_index = controls.all().size();
  declare_pause(controls, session);
  declare_navigation(controls, session.run());
  if (!session.model().lanes().empty()) {
    declare_panel_toggle(controls, "diagram", stage_texts::diagram, page, Panel::messages);
    declare_faults(controls, session.timeline());
  }
  controls.place(ControlPlace::timeline, first_timeline_index);

  const std::size_t first_explore_index = controls.all().size();
  if (has_experiments) declare_question(controls, page);
  if (!session.sim().starts_runs_afresh) {
    controls.group(stage_texts::time);
    controls.button("step", stage_texts::step, [&session] { session.step(); });
    declare_speed(controls, session.playback());
  }
  controls.place(ControlPlace::explore, first_explore_index);

  if (page.shows_timeline()) return;
  // The timeline is hidden, so move Pause to Settings and take its other controls off the page.
  controls.place(ControlPlace::explore, "pause");
  for (const char* id : {"time-back", "time-on", "time", "other-run", "diagram"}) {
    controls.place(ControlPlace::parameter, id);
  }
}

}  // namespace

void declare_builtin_controls(Session& session) {
  Controls& controls = session.run().builtin_controls();
  controls = {};
  declare_all(controls, session, session.page());
  session.run().rebuild_control_list();
}

}  // namespace microsims
