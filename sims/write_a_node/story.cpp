// The story: four starter programs, each broken in its own way, one fix, and then a fix by the user.

#include "write_a_node/story.hpp"

#include <algorithm>

#include "write_a_node/model/model.hpp"
#include "write_a_node/model/verdict.hpp"

namespace microsims::write_a_node_sim {
namespace {

using Program = Source::Kind;

// In the order of Example, after `none`. workload/schedule.hpp explains the schedules.
constexpr ExampleRun example_runs[] = {
    {Challenge::unique_ids, Program::start,
     "t2400.100_g200.1_g400.2_g600.3_g800.1_R1100.1900.0.2_g2200.2"},
    {Challenge::broadcast, Program::start, "t1400.100_P200.1200.0.3_b600.1.7"},
    {Challenge::broadcast, Program::solution, "t2000.100_P200.900.0.3_b600.1.7_O900.1900.0.3.1"},
    {Challenge::lin_kv, Program::start, "t1200.100_w200.1.1_w800.1.2_r860.3"},
    {Challenge::g_counter, Program::start, "t800.100_a300.1.2_a300.3.3"},
    {Challenge::g_counter, Program::solution, "t800.100_a300.1.2_a300.3.3"}};

using tasks::Attempt, tasks::miss, tasks::note, tasks::Status, tasks::won;

// The run of the learner's own program once it has a verdict, or null.
const Run* judged_own_run(const WriteANode& model) {
  if (model.search() || model.example() != Example::none) return nullptr;
  // A failed run is rewound to the cause once it has been played.
  return model.judged() || model.now() == model.time_to_study() ? model.run_shown() : nullptr;
}

Status own_run(const WriteANode& model, const Status& passed, Text failed) {
  const Run* run = judged_own_run(model);
  if (!run) return {};
  return run->verdict.passed() ? passed : miss(failed, {{"verdict", title_of(run->verdict)}});
}

// Whether an edited program still did what the step's result describes.
bool ends_like(Example example, const Run& run) {
  constexpr NodeId n3 = 2;
  const Verdict& verdict = run.verdict;
  switch (example) {
    case Example::partition:
      return verdict.kind == Verdict::lost_message && verdict.node == n3;
    case Example::retry: {
      int arrivals = 0;
      for (const workload::Message& message : run.messages)
        arrivals += run.is_node(message.from) && message.to == n3 && !message.lost();
      return verdict.passed() && arrivals > 1;
    }
    case Example::stale_read: {
      const Operation* read = culprit_of(run);
      return verdict.kind == Verdict::not_linearizable && read && read->node == n3 &&
             read->result == "1";
    }
    case Example::lost_add:
      return verdict.kind == Verdict::wrong_sum && verdict.value == "3";
    default:
      return false;
  }
}

Status watch(const WriteANode& model, Example example, Text caption, Text result) {
  if (const Run* run = judged_own_run(model); run && ends_like(example, *run)) return won(result);
  if (model.example() != example) return own_run(model, note(texts::own_passed), texts::own_failed);
  if (!model.run_shown()) return {};
  return model.judged() ? won(result) : note(caption);
}

// The result invites the learner to fix the program, and a fix that passes wins the step too.
Status restart_goal(const Attempt& attempt, const WriteANode& model) {
  if (model.example() == Example::none)
    return own_run(model, won(texts::restart_fixed), texts::restart_not_fixed);
  return watch(model, Example::restart,
               attempt.count("crashed") > 0 ? texts::restart_crashing : texts::restart_playing,
               texts::restart_result);
}

Status partition_goal(const Attempt&, const WriteANode& model) {
  const bool has_healed = model.played() >= distributed::simulation::milliseconds(1200);
  return watch(model, Example::partition,
               has_healed ? texts::partition_healing : texts::partition_playing,
               texts::partition_result);
}

Status retry_goal(const Attempt&, const WriteANode& model) {
  const bool has_healed = model.played() >= distributed::simulation::milliseconds(900);
  return watch(model, Example::retry, has_healed ? texts::retry_repeating : texts::retry_playing,
               texts::retry_result);
}

Status stale_read_goal(const Attempt&, const WriteANode& model) {
  const bool is_second = model.played() >= distributed::simulation::milliseconds(700);
  return watch(model, Example::stale_read,
               is_second ? texts::stale_read_reading : texts::stale_read_playing,
               texts::stale_read_result);
}

Status merge_goal(const Attempt&, const WriteANode& model) {
  return watch(model, Example::lost_add, texts::merge_playing, texts::merge_result);
}

Status challenge_goal(const Attempt&, const WriteANode& model) {
  if (model.setup().challenge != Challenge::g_counter) return {};
  if (model.solved()) {
    const bool is_built_in = model.source().kind == Program::solution;
    return is_built_in ? note(texts::challenge_built_in) : won(texts::challenge_result);
  }
  if (model.example() != Example::g_counter)
    return own_run(model, note(texts::challenge_passed), texts::challenge_failed);
  return watch(model, Example::g_counter, texts::challenge_showing, texts::challenge_result);
}

}  // namespace

const ExampleRun& run_of(Example example) {
  return example_runs[static_cast<std::size_t>(example) - 1];
}

bool is_example_schedule(std::string_view schedule) {
  return std::any_of(std::begin(example_runs), std::end(example_runs),
                     [schedule](const ExampleRun& run) { return schedule == run.schedule; });
}

Example example_in(std::size_t step) {
  return step + 1 < node_story().steps.size() ? static_cast<Example>(step + 1) : Example::none;
}

const tasks::Story& node_story() {
  using tasks::goal;
  static const tasks::Story story{
      // The first step has no settings, so that the editor can open with the learner's draft.
      .steps = {{.texts = texts::tasks::restart(),
                 .controls = "run",
                 .correct = 2,
                 .goal = goal<restart_goal>,
                 .solution = "example=restart play-example ..."},
                {.texts = texts::tasks::partition(),
                 .settings = "example=partition",
                 .controls = "run",
                 .correct = 2,
                 .goal = goal<partition_goal>,
                 .solution = "example=partition play-example ..."},
                {.texts = texts::tasks::retry(),
                 .settings = "example=retry",
                 .controls = "run",
                 .correct = 1,
                 .goal = goal<retry_goal>,
                 .solution = "example=retry play-example ..."},
                {.texts = texts::tasks::stale_read(),
                 .settings = "example=stale-read",
                 .controls = "run",
                 .correct = 1,
                 .goal = goal<stale_read_goal>,
                 .solution = "example=stale-read play-example ..."},
                {.texts = texts::tasks::merge(),
                 .settings = "example=lost-add",
                 .controls = "run",
                 .correct = 2,
                 .goal = goal<merge_goal>,
                 .solution = "example=lost-add play-example ..."},
                {.texts = texts::tasks::challenge(),
                 .settings = "example=lost-add",
                 .controls = "run,find",
                 .goal = goal<challenge_goal>,
                 .solution = "example=g-counter play-example ..."}},
      .puzzles = {},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer}};
  return story;
}

}  // namespace microsims::write_a_node_sim
