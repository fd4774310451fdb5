#include "write_a_node/workbench.hpp"

#include <utility>

namespace microsims::write_a_node_sim {
namespace {

std::string query_of(const Setup& setup) {
  return phrase({"nodes=", setup.nodes, "&schedule=", setup.schedule});
}

Source source_of(const Exercise& exercise, std::string_view text) {
  using Kind = Source::Kind;
  if (text.empty() || text == example_text(exercise, Kind::start)) return {};
  if (text == "solution" || text == example_text(exercise, Kind::solution)) return {Kind::solution};
  return {Kind::own, std::string{text}};
}

// The example of the step on screen, once its question has been answered.
Example example_to_run(const TaskPlayer& player) {
  const bool is_due = player.is_in_task() && player.screen() != TaskPlayer::Screen::question;
  return is_due ? example_in(player.index()) : Example::none;
}

// A page has one interpreter, so a run that another has interrupted must start over.
void discard_if_interrupted(std::unique_ptr<SlicedRun>& run) {
  if (run && run->is_interrupted()) run.reset();
}

}  // namespace

// Computes the run that a move needs, and then makes the move.
class Workbench::Computation : public Job {
 public:
  Computation(Workbench& workbench, Command move) : workbench_(workbench), move_(std::move(move)) {}

  bool step() override {
    discard_if_interrupted(run());
    if (run() && !workbench_.compute_slice()) return true;
    workbench_.make_move(move_);
    return false;
  }
  double progress() const override { return run() ? run()->progress() : 0; }
  void stop() override { run().reset(); }

 private:
  std::unique_ptr<SlicedRun>& run() const { return workbench_.workspace_->unfinished; }

  Workbench& workbench_;
  Command move_;
};

// Feeds runs to the workspace's Search, and then shows its outcome.
class Workbench::BugSearch : public Job {
 public:
  explicit BugSearch(Workbench& workbench) : workbench_(workbench) {}

  bool step() override {
    std::optional<Search>& search = workbench_.workspace_->search;
    if (!search) return false;
    std::unique_ptr<SlicedRun>& run = workbench_.workspace_->unfinished;
    discard_if_interrupted(run);
    if (!run) workbench_.begin_computing(search->next());
    if (!run->advance()) return true;
    Run finished = run->finish();
    search->learn(run->scenario(), std::move(finished));
    run.reset();
    if (!search->done()) return true;
    workbench_.show_outcome(std::move(*search));
    return false;
  }
  double progress() const override {
    const std::optional<Search>& search = workbench_.workspace_->search;
    return search ? static_cast<double>(search->tried()) / search->planned() : 0;
  }
  void stop() override { workbench_.discard_search(); }
  bool is_open_ended() const override { return true; }

 private:
  Workbench& workbench_;
};

Workbench::Workbench(const Sim& sim, std::uint32_t seed,
                     const std::shared_ptr<Workspace>& workspace)
    : Session(sim, seed,
              [workspace](std::uint64_t model_seed) -> std::unique_ptr<Model> {
                auto made = std::make_unique<WriteANode>(model_seed);
                made->use(workspace);
                return made;
              }),
      workspace_(workspace) {
  navigator().on_leaving_run = [this] { discard_search(); };
  navigator().on_reset = [this] { forget_changes(); };
  navigator().has_own_state = [this] { return !own_query(model()).empty(); };
}

// The program.

std::string Workbench::program() const {
  const Source source = node_model().source();
  if (source.kind == Source::Kind::own) return source.text;
  return example_text(node_model().setup().exercise(), source.kind);
}

std::optional<Error> Workbench::set_program(std::string_view text) {
  return replace_program(text, Author::user);
}

std::optional<Error> Workbench::replace_program(std::string_view text, Author author) {
  if (text.size() > longest_program) {
    return Error{Error::Kind::range,
                 fill(texts::too_long, {{"most", longest_program}, {"bytes", text.size()}})};
  }
  const Exercise exercise = node_model().setup().exercise();
  Source source = source_of(exercise, text);
  if (source == node_model().source()) return std::nullopt;
  discard_search();
  postponed_.reset();
  if (author == Author::stranger)
    navigator().play_freely();  // the link's `task` brings its step back
  workspace_->needs_review = author == Author::stranger && source.kind == Source::Kind::own;
  workspace_->source = std::move(source);
  workspace_->written_for = exercise;
  workspace_->finished.clear();
  is_adopted_ = false;

  InitialSettings settings = current_settings(run().initial().seed, "example=none");
  // Reset keeps the program, so it also has to keep the exercise that the program is for.
  if (!tasks().is_in_task())
    run().use_page_settings({sim(), settings, run().settings().story_seed()});
  restart_with(std::move(settings));
  return std::nullopt;
}

// Call this before a restart. The editor may be showing an example's program, which the new run must
// use. And a link holds only the program of the exercise that its run starts with.
void Workbench::adopt_program() {
  const Source source = node_model().source();
  const Exercise exercise = node_model().setup().exercise();
  if (workspace_->written_for == exercise && workspace_->source == source) return;
  workspace_->source = source;
  workspace_->written_for = exercise;
  workspace_->needs_review = false;
  workspace_->finished.clear();
  is_adopted_ = true;
}

void Workbench::discard_search() {
  workspace_->unfinished.reset();
  workspace_->search.reset();
  workspace_->solved.reset();
}

// Forgets what the story and the search have changed.
void Workbench::forget_changes() {
  discard_search();
  if (std::exchange(is_adopted_, false)) {
    workspace_->source = {};
    workspace_->finished.clear();
  }
  own_settings_.clear();
  workspace_->own_nodes.reset();
}

// Links.

std::optional<Error> Workbench::read_own_parameter(std::string_view text, bool is_trusted) {
  return replace_program(text, is_trusted ? Author::user : Author::stranger);
}

std::string Workbench::own_query(const Model& start) const {
  const Source source = static_cast<const WriteANode&>(start).source();
  if (source.kind == Source::Kind::start) return {};
  return phrase(
      {"&program=", source.kind == Source::Kind::own ? encoded(source.text) : "solution"});
}

bool Workbench::postpones(const LinkedRun& linked) {
  if (workspace_->needs_review) postponed_ = LinkedRun{.moves = linked.moves, .at = linked.at};
  return workspace_->needs_review;
}

// Starting a new run.

// `overrides` is a query, such as "cut=true&lose=true".
InitialSettings Workbench::current_settings(std::uint32_t seed, std::string_view overrides) const {
  InitialSettings settings{seed};
  for (const Control& control : model().controls().all()) {
    if (control.kind != ControlKind::button)
      settings.values.emplace_back(control.id, text_of(control.value()));
  }
  settings.add(overrides);
  return settings;
}

void Workbench::start_over(std::string_view overrides) {
  restart_with(current_settings(run().initial().seed,
                                phrase({"example=none", overrides.empty() ? "" : "&", overrides})));
}

// Each run begins at 0 ms, so that the times in its verdict are those of the timeline.
void Workbench::clear_earlier_run() {
  const bool has_run = timeline().end().at > 0ms || node_model().run_shown();
  if (has_run || node_model().example() != Example::none) start_over();
}

// Moves.

void Workbench::make_move(Command move) {
  const Control* control = model().controls().find(move.id);
  const bool changes_nothing = control && move.value && control->value() == *move.value;
  if (changes_nothing) return Session::make_move(std::move(move));
  discard_search();
  std::optional<LinkedRun> held = std::exchange(postponed_, std::nullopt);
  if (const auto fault = fault_of(move.id)) return inject_fault(std::move(move), *fault);
  if (move.id == "run") return run_program(std::move(held));
  if (move.id == "find") return find_a_bug();
  change_setup(std::move(move));
}

void Workbench::inject_fault(Command move, Fault fault) {
  if (!must_wait(move, node_model().scenario_with(targeted_message(model(), move), fault)))
    Session::make_move(std::move(move));
}

// `held` is the run of the link that brought the program.
void Workbench::run_program(std::optional<LinkedRun> held) {
  if (play_example()) return;
  adopt_program();
  if (node_model().needs_review()) workspace_->needs_review = false;
  if (!held) clear_earlier_run();
  const Command press_run{"run", std::nullopt};
  postponed_ = std::move(held);  // for when the move is made again
  if (must_wait(press_run, node_model().setup().observed_scenario(node_model().seed()))) return;
  held = std::exchange(postponed_, std::nullopt);
  if (!held) return Session::make_move(press_run);
  link_warnings_.clear();
  work().start(std::make_unique<LinkPlayer>(*this, std::move(*held), link_warnings_,
                                            [this] { run_after_link(); }));
}

// In a step, Run plays the step's example. An edited program only gets the example's requests and faults,
// and then this returns false.
bool Workbench::play_example() {
  const Example example = example_to_run(tasks());
  if (example == Example::none) return false;
  if (node_model().source().kind != run_of(example).program) {
    adopt_program();
    start_over(phrase({"schedule=", run_of(example).schedule}));
    return false;
  }
  restart_with(
      current_settings(run().initial().seed, phrase({"example=", id_of(examples, example)})));
  (void)press("play-example");
  return true;
}

// The user has pressed Run, which the link's own moves may not have done.
void Workbench::run_after_link() {
  if (!link_warnings_.empty()) simulation().show_notice(link_warnings_.front().reason);
  if (!node_model().run_shown()) run_program(std::nullopt);
}

void Workbench::find_a_bug() {
  const Setup setup = node_model().setup();
  // Only the story's last step is about a search.
  if (tasks().is_in_task() && !tasks().task().uses("find")) navigator().play_freely();
  adopt_program();
  start_over();
  if (own_settings_.empty()) {
    own_settings_ = query_of(setup);
    workspace_->own_nodes = setup.nodes;
  }
  workspace_->search.emplace(setup, run().initial().seed);
  work().start(std::make_unique<BugSearch>(*this));
}

void Workbench::change_setup(Command move) {
  // A schedule is too long for the command log, so it becomes an initial setting instead.
  if (move.id == "schedule" && move.value) {
    adopt_program();
    return start_over(phrase({"schedule=", text_of(*move.value)}));
  }
  // A step is about one exercise.
  if (is_listed(move.id, "challenge,hunt")) navigator().play_freely();
  // What a search has set for its own run doesn't carry over to the next.
  workspace_->own_nodes.reset();
  const std::string settings = std::exchange(own_settings_, {});
  const bool has_run = !settings.empty() || node_model().run_shown();
  if (find(move.id)->declared_effect && has_run) {
    adopt_program();
    start_over(settings);
  }
  Session::make_move(std::move(move));
}

// Computing runs.

// If this returns true, the move is made again once its run has been computed.
bool Workbench::must_wait(const Command& move, workload::Scenario scenario) {
  if (workspace_->find(node_model().setup().exercise(), scenario)) return false;
  begin_computing({std::move(scenario)});
  // Two slices are enough for every challenge's default run.
  for (int slice = 0; slice < 2; ++slice) {
    if (compute_slice()) return false;
  }
  work().start(std::make_unique<Computation>(*this, move));
  return true;
}

void Workbench::begin_computing(workload::Trial trial) {
  computed_for_ = node_model().setup().exercise();
  workspace_->unfinished = std::make_unique<SlicedRun>(
      load_program(computed_for_, node_model().source()), std::move(trial));
}

// True once the run is among the workspace's finished ones.
bool Workbench::compute_slice() {
  std::unique_ptr<SlicedRun>& sliced = workspace_->unfinished;
  if (!sliced->advance()) return false;
  workspace_->keep(computed_for_,
                   std::make_shared<const RecordedRun>(sliced->finish(), sliced->scenario()));
  sliced.reset();
  return true;
}

// Pressing Run discards a search, so it is put back afterward.
void Workbench::show_outcome(Search search) {
  discard_search();
  restart_with(
      current_settings(search.outcome().seed, "example=none&" + query_of(search.outcome().setup)));
  workspace_->keep(computed_for_, search.shown());
  (void)press("run");
  workspace_->solved = search.solved();  // before time passes, so that the story sees it
  skip(in_milliseconds(model().busy_for()));
  if (const auto at = model().time_to_study()) timeline().go_to(timeline().position_at(*at));
  workspace_->search = std::move(search);
}

}  // namespace microsims::write_a_node_sim
