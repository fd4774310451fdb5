// The editor state of Write a Node: receives the program, defers a link until Run, and drives the search.
// A command whose run takes long to compute waits here, and is then given again.

#include <utility>

#include "stage/session/link_format.hpp"
#include "stage/session/session.hpp"
#include "stage/session/session_builder.hpp"
#include "write_a_node/model/model.hpp"

namespace microsims::write_a_node_sim {
namespace {

const WriteANode& node_sim(const Model& model) {
  return static_cast<const WriteANode&>(model);
}

std::string query_of(const Setup& setup) {
  return phrase({"nodes=", setup.nodes, "&schedule=", setup.schedule});
}

void start_over(Session& session, std::uint32_t seed, std::string_view overrides, bool permanent) {
  session.start_editor_run(seed, phrase({"example=none", overrides.empty() ? "" : "&", overrides}),
                           permanent);
}

// The example of the step on screen, once its question has been answered.
Example example_to_run(const Session& session) {
  const TaskPlayer& player = session.tasks();
  const bool is_due = player.is_in_task() && player.screen() != TaskPlayer::Screen::question;
  return is_due ? example_in(player.index()) : Example::none;
}

class NodeEditorState : public EditorState {
 public:
  void attach_program(Model& model) const override {
    static_cast<WriteANode&>(model).use(workspace_);
  }

  std::string program(const Model& model) const override {
    const Source source = node_sim(model).source();
    if (source.kind == Source::Kind::own) return source.text;
    return example_text(node_sim(model).setup().exercise(), source.kind);
  }

  std::optional<Error> set_program(Session& session, std::string_view text,
                                   bool from_link) override {
    if (text.size() > longest_program) {
      return Error{Error::Kind::range,
                   fill(texts::too_long, {{"most", longest_program}, {"bytes", text.size()}})};
    }
    const Exercise exercise = node_sim(session.model()).setup().exercise();
    Source source = source_of(exercise, text);
    if (source == node_sim(session.model()).source()) return std::nullopt;
    stop();
    deferred_.reset();
    if (from_link) session.navigator().play_freely();  // a `task` in the link brings its step back
    workspace_->needs_review = from_link && source.kind == Source::Kind::own;
    workspace_->source = std::move(source);
    is_adopted_ = false;
    workspace_->written_for = exercise;
    workspace_->finished.clear();
    start_over(session, session.run().initial().seed, "", true);
    return std::nullopt;
  }

  std::string query(const Model& model) const override {
    const Source source = node_sim(model).source();
    if (source.kind == Source::Kind::start) return {};
    return phrase(
        {"&program=", source.kind == Source::Kind::own ? encoded(source.text) : "solution"});
  }

  bool defer_link(std::string_view commands, std::optional<std::string_view> at) override {
    if (workspace_->needs_review)
      deferred_ = DeferredLink{std::string{commands}, std::optional<std::string>{at}};
    return workspace_->needs_review;
  }

  bool owns(std::string_view control) const override { return control == "find"; }

  bool intercept(Session& session, const Command& command) override {
    const Setup setup = node_sim(session.model()).setup();
    const Control* control = session.model().controls().find(command.id);
    if (control && command.value && control->value() == *command.value) return false;
    stop();
    std::optional<DeferredLink> held = std::exchange(deferred_, std::nullopt);
    if (command.id == "run" && run_example(session)) return true;
    if (const auto fault = fault_of(command.id)) {
      const WriteANode& model = node_sim(session.model());
      return must_wait(model, command,
                       model.scenario_with(targeted_message(model, command), *fault));
    }
    // A step is about one exercise, and only the last one is about a search.
    if (is_listed(command.id, "challenge,hunt") ||
        (command.id == "find" && session.tasks().is_in_task() &&
         !session.tasks().task().uses("find")))
      session.navigator().play_freely();
    if (is_listed(command.id, "run,find,schedule")) adopt_program(node_sim(session.model()));
    if (command.id == "find") {
      start_over(session, session.run().initial().seed, "", false);
      if (own_settings_.empty()) {
        own_settings_ = query_of(setup);
        workspace_->own_nodes = setup.nodes;
      }
      workspace_->search.emplace(setup, session.run().initial().seed);
      return true;
    }
    if (command.id == "run") return prepare_run(session, command, std::move(held));
    if (!control) return false;
    if (command.id == "schedule") return use_schedule(session, command);
    // What a search has set for its own run doesn't carry over to the next.
    workspace_->own_nodes.reset();
    const std::string settings = std::exchange(own_settings_, {});
    const bool has_run = !settings.empty() || node_sim(session.model()).run_shown();
    if (control->declared_effect && has_run) {
      adopt_program(node_sim(session.model()));
      start_over(session, session.run().initial().seed, settings, false);
    }
    return false;
  }

  bool working() const override {
    return waiting_ || (workspace_->search && !workspace_->search->done());
  }

  void work(Session& session) override {
    if (workspace_->unfinished && workspace_->unfinished->is_interrupted())
      workspace_->unfinished.reset();
    if (!waiting_) return continue_search(session);
    if (workspace_->unfinished && !compute_slice()) return;
    const Command command = *std::exchange(waiting_, std::nullopt);
    (void)(command.value ? session.set(command.id, *command.value) : session.press(command.id));
  }

  void stop() override {
    workspace_->unfinished.reset();
    workspace_->search.reset();
    workspace_->solved.reset();
    waiting_.reset();
  }

  void reset() override {
    stop();
    if (std::exchange(is_adopted_, false)) {
      workspace_->source = {};
      workspace_->finished.clear();
    }
    own_settings_.clear();
    workspace_->own_nodes.reset();
  }

  std::optional<Milliseconds> program_failure_time(const Model& model) const override {
    return node_sim(model).opens_at();
  }

 private:
  /// The moment of a link whose program has not run yet.
  struct DeferredLink {
    std::string commands;
    std::optional<std::string> at;
  };

  static Source source_of(const Exercise& exercise, std::string_view text) {
    using Kind = Source::Kind;
    if (text.empty() || text == example_text(exercise, Kind::start)) return {};
    if (text == "solution" || text == example_text(exercise, Kind::solution)) {
      return {Kind::solution};
    }
    return {Kind::own, std::string{text}};
  }

  // A schedule is too long for the command log, so it becomes an initial setting instead.
  static bool use_schedule(Session& session, const Command& command) {
    if (!command.value) return false;
    start_over(session, session.run().initial().seed,
               phrase({"schedule=", text_of(*command.value)}), false);
    return true;
  }

  // Call this before a restart. The editor may be showing an example's program, which the new run must
  // use. And a link holds only the program of the exercise that its run starts with.
  void adopt_program(const WriteANode& model) {
    const Source source = model.source();
    if (workspace_->written_for == model.setup().exercise() && workspace_->source == source) return;
    workspace_->source = source;
    workspace_->written_for = model.setup().exercise();
    workspace_->needs_review = false;
    workspace_->finished.clear();
    is_adopted_ = true;
  }

  // In a step, Run plays the step's example. An edited program gets the example's requests and faults.
  bool run_example(Session& session) {
    const Example example = example_to_run(session);
    if (example == Example::none) return false;
    const WriteANode& model = node_sim(session.model());
    if (model.source().kind != run_of(example).program) {
      adopt_program(model);
      start_over(session, session.run().initial().seed,
                 phrase({"schedule=", run_of(example).schedule}), false);
      return false;
    }
    session.start_editor_run(session.run().initial().seed,
                             phrase({"example=", id_of(examples, example)}), false);
    (void)session.press("play-example");
    return true;
  }

  // True if the model isn't to get the command, because it has to wait or a link has run the program.
  bool prepare_run(Session& session, const Command& command, std::optional<DeferredLink> held) {
    if (node_sim(session.model()).needs_review()) workspace_->needs_review = false;
    // Each run begins at 0 ms, so that the times in its verdict are those of the timeline.
    const auto clear = [&session] {
      const WriteANode& model = node_sim(session.model());
      if (session.timeline().end().at > 0ms || model.run_shown() ||
          model.example() != Example::none) {
        start_over(session, session.run().initial().seed, "", false);
      }
    };
    if (!held) clear();
    const WriteANode& model = node_sim(session.model());
    if (must_wait(model, command, model.setup().observed_scenario(model.seed()))) {
      deferred_ = std::move(held);
      return true;
    }
    if (!held) return false;
    const auto warnings = SessionBuilder{session}.play(held->commands, held->at);
    if (!warnings.empty()) session.simulation().show_notice(warnings.front());
    if (node_sim(session.model()).run_shown()) return true;
    clear();
    return false;
  }

  void begin(const WriteANode& model, workload::Trial trial) {
    computed_for_ = model.setup().exercise();
    workspace_->unfinished =
        std::make_unique<SlicedRun>(load_program(computed_for_, model.source()), std::move(trial));
  }

  // Two slices are enough for every challenge's default run, whose verdict a script can read at once.
  bool must_wait(const WriteANode& model, const Command& command, workload::Scenario scenario) {
    if (workspace_->find(model.setup().exercise(), scenario)) return false;
    begin(model, {std::move(scenario)});
    for (int slice = 0; slice < 2; ++slice) {
      if (compute_slice()) return false;
    }
    waiting_ = command;
    return true;
  }

  // True once the run is among the workspace's finished ones.
  bool compute_slice() {
    std::unique_ptr<SlicedRun>& run = workspace_->unfinished;
    if (!run->advance()) return false;
    workspace_->keep(computed_for_,
                     std::make_shared<const RecordedRun>(run->finish(), run->scenario()));
    run.reset();
    return true;
  }

  void continue_search(Session& session) {
    if (!workspace_->search || workspace_->search->done()) return;
    const WriteANode& model = node_sim(session.model());
    if (model.example() != Example::none) return stop();  // the user has gone back to the story
    std::unique_ptr<SlicedRun>& run = workspace_->unfinished;
    if (!run) begin(model, workspace_->search->next());
    if (!run->advance()) return;
    Run finished = run->finish();
    workspace_->search->learn(run->scenario(), std::move(finished));
    run.reset();
    if (workspace_->search->done()) show_outcome(session, std::move(*workspace_->search));
  }

  // Pressing Run discards a search, so it is put back afterward.
  void show_outcome(Session& session, Search search) {
    stop();
    start_over(session, search.outcome().seed, query_of(search.outcome().setup), false);
    workspace_->keep(computed_for_, search.shown());
    (void)session.press("run");
    workspace_->solved = search.solved();  // before time passes, so that the story sees it
    (void)session.advance(seconds_of(session.model().busy_for()));
    if (const auto at = program_failure_time(session.model())) (void)session.seek(seconds_of(*at));

    workspace_->search = std::move(search);
  }

  std::shared_ptr<Workspace> workspace_ = std::make_shared<Workspace>();
  std::optional<DeferredLink> deferred_;
  std::optional<Command> waiting_;  // for Workspace::unfinished
  Exercise computed_for_;           // that run's
  bool is_adopted_ = false;   // the workspace's program came from the story, not from the editor
  std::string own_settings_;  // as the user had them before a search changed them
};

}  // namespace

std::unique_ptr<EditorState> make_node_editor() {
  return std::make_unique<NodeEditorState>();
}

}  // namespace microsims::write_a_node_sim
