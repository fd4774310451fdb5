#include "simulation/random_runs.hpp"

#include "internal/harness/player.hpp"
#include "simulation/shrink.hpp"
#include "text/error.hpp"

namespace distributed::simulation {
namespace {

// Plays the plan, and also checks that its rejected calls change nothing.
Played judge(const ProtocolTest& test, const Plan& plan, Transcribe transcribe,
             Coverage& coverage) {
  Played played = play(test, plan, transcribe, coverage);
  if (played.broken) return played;

  // A rejected call may leave a trace that shows only later, so compare with a run without them.
  Plan valid = plan;
  const auto is_invalid = [](const Step& step) { return step.kind == Step::Kind::invalid_call; };
  if (std::erase_if(valid.steps, is_invalid) == 0) return played;
  Coverage ignored;
  if (play(test, valid, Transcribe::no, ignored).fingerprint != played.fingerprint) {
    played.broken = rejection_changes_nothing;
  }
  return played;
}

std::optional<Failure> run_seed(const ProtocolTest& test, std::uint64_t seed, Coverage& coverage) {
  Plan plan = plan_run(test, seed);
  const std::optional<std::string> broken = judge(test, plan, Transcribe::no, coverage).broken;
  if (!broken) return std::nullopt;

  const auto replay = [&](const std::vector<Step>& steps, Transcribe transcribe) {
    Coverage ignored;
    return judge(test, {plan.options_seed, plan.repair_seed, steps}, transcribe, ignored);
  };
  const auto fails = [&](const std::vector<Step>& steps) {
    return replay(steps, Transcribe::no).broken == broken;
  };
  const Failure flaky{.seed = seed, .property = *broken, .kind = Failure::Kind::not_reproducible};
  if (!fails(plan.steps)) return flaky;
  shrink(plan.steps, fails);

  const Played shown = replay(plan.steps, Transcribe::yes);
  if (shown.broken != broken) return flaky;
  // A failure that comes and goes can get this far by luck.
  for (int again = 0; again < 4; ++again) {
    const Played played = replay(plan.steps, Transcribe::no);
    if (played.broken != broken) return flaky;
    // This property compares two runs, so it breaks whenever runs differ for any reason.
    if (broken == rejection_changes_nothing && played.fingerprint != shown.fingerprint)
      return flaky;
  }
  return Failure{seed, *broken, plan.steps.size(), shown.transcript};
}

// Why a search without a failure proves nothing, or null.
const char* why_empty(const ProtocolTest& test, const Coverage& coverage) {
  if (coverage.seeds == 0) return "it ran no seeds";
  if (test.always.empty() && test.at_rest.empty() && !test.agrees) {
    return "the test has no properties. Add one with always() or at_rest(), or give the protocol "
           "an agrees()";
  }
  // A protocol such as an election needs no operations, because its timers drive it.
  const bool is_idle = coverage.operations == 0 && coverage.instants == 0;
  if (is_idle && test.operations.empty()) {
    return "the test has no operations, and the cluster does nothing by itself. Add one with "
           "operation()";
  }
  if (coverage.seeds == 1) return nullptr;  // a replay, which may be empty by chance
  if (is_idle) return "no run had an operation or an event";
  if (coverage.checks == 0) return "settles_if() or agrees_if() ruled out every check";
  if (!coverage.has_answers.value_or(true)) {
    return "no call was answered in any run. Make sure that the protocol calls its Recorder's "
           "call() and answer()";
  }
  return nullptr;
}

}  // namespace

std::string Failure::text() const {
  if (kind == Kind::nothing_checked) {
    return phrase({"The search checked nothing, because ", property, ".\n"});
  }
  if (kind == Kind::not_reproducible) {
    constexpr const char* cause =
        "The protocol or a property depends on more than the seed. The usual cause is a static or\n"
        "captured variable that outlives a run, rand(), the real clock or uninitialized memory.\n";
    return phrase({"Seed ", seed, " broke the property \"", property,
                   "\", but the failure doesn't reproduce.\n", cause});
  }
  return phrase({"Seed ", seed, " breaks the property \"", property, "\". Shrunk to ", steps,
                 steps == 1 ? " step" : " steps", ":\n", transcript});
}

std::string SearchResult::text() const {
  if (failure) return failure->text();
  constexpr const char* names[fault_kinds] = {
      "crashes", "power losses", "partitions", "one-way cuts", "losses", "delays", "duplicates"};
  std::string text =
      phrase({"Passed. Seeds: ", coverage.seeds, ", operations: ", coverage.operations});
  for (std::size_t kind = 0; kind < fault_kinds; ++kind) {
    append(text, {", ", names[kind], ": ", coverage.faults[kind]});
  }
  return text + "\n";
}

SearchResult run_seeds(const ProtocolTest& test, std::uint64_t seeds, std::uint64_t first_seed) {
  constexpr Time longest = seconds(1e9);  // so that no wait overflows the clock
  const HarnessOptions& options = test.options;
  if (options.pace <= 0 || options.pace > longest / 1000) {
    throw_invalid_argument("Harness: the pace must be positive and at most 10^6 seconds");
  }
  if (options.time_to_settle < 0 || options.time_to_settle > longest) {
    throw_invalid_argument("Harness: the time to settle must be 0 to 10^9 seconds");
  }

  SearchResult result;
  for (; result.coverage.seeds < seeds && !result.failure; ++result.coverage.seeds) {
    result.failure = run_seed(test, first_seed + result.coverage.seeds, result.coverage);
  }
  if (result.failure) return result;
  if (const char* reason = why_empty(test, result.coverage)) {
    result.failure = Failure{.property = reason, .kind = Failure::Kind::nothing_checked};
  }
  return result;
}

}  // namespace distributed::simulation
