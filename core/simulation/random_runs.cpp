#include "simulation/random_runs.hpp"

#include "internal/harness/player.hpp"
#include "simulation/shrink.hpp"
#include "text/error.hpp"

namespace distributed::simulation {
namespace {

std::optional<std::string> broken_property(const ProtocolTest& test, const Plan& plan,
                                           Coverage& coverage) {
  const Played played = play(test, plan, Transcribe::no, coverage);
  if (played.broken) return played.broken;

  // A rejected call may leave a trace that shows only later, so compare with a run without them.
  Plan valid = plan;
  const auto is_invalid = [](const Step& step) { return step.kind == Step::Kind::invalid_call; };
  if (std::erase_if(valid.steps, is_invalid) == 0) return std::nullopt;
  Coverage ignored;
  if (play(test, valid, Transcribe::no, ignored).fingerprint == played.fingerprint)
    return std::nullopt;
  return rejection_changes_nothing;
}

// Of a run that never settles, the start and the end show what is wrong.
std::string without_middle(const std::string& transcript) {
  constexpr std::size_t head = 12'000;
  constexpr std::size_t tail = 4'000;
  if (transcript.size() <= 2 * (head + tail)) return transcript;
  const std::size_t head_end = transcript.rfind('\n', head) + 1;
  const std::size_t tail_start = transcript.rfind('\n', transcript.size() - tail) + 1;
  return transcript.substr(0, head_end) + "...\n" + transcript.substr(tail_start);
}

std::optional<Failure> run_seed(const ProtocolTest& test, std::uint64_t seed, Coverage& coverage) {
  Plan plan = plan_run(test, seed);
  const std::optional<std::string> broken = broken_property(test, plan, coverage);
  if (!broken) return std::nullopt;
  Coverage ignored;
  shrink(plan.steps, [&](const std::vector<Step>& fewer) {
    return broken_property(test, {plan.options_seed, plan.repair_seed, fewer}, ignored) == broken;
  });
  const std::string transcript = play(test, plan, Transcribe::yes, ignored).transcript;
  return Failure{seed, *broken, plan.steps.size(), without_middle(transcript)};
}

}  // namespace

std::string Failure::text() const {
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
  return result;
}

}  // namespace distributed::simulation
