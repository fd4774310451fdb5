#include "simulation/random_runs.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "internal/harness/ambush.hpp"
#include "internal/harness/gaps.hpp"
#include "internal/harness/player.hpp"
#include "internal/harness/watchdog.hpp"
#include "random/distributions.hpp"
#include "simulation/shrink.hpp"
#include "text/error.hpp"

namespace distributed::simulation {
namespace {

// Whether the operation gets a reply if nothing else happens. If not, it isn't meant to get one.
bool expects_reply(const ProtocolTest& test, Plan plan, const Step& operation) {
  plan.steps = {operation};
  Coverage coverage;
  play(test, plan, Transcribe::no, coverage);
  return coverage.fresh_requests() > 0;
}

// Plays the plan, and makes the checks that need another run to compare with.
Played judge(const ProtocolTest& test, const Plan& plan, Transcribe transcribe,
             Coverage& coverage) {
  Played played = play(test, plan, transcribe, coverage);
  if (played.broken) return played;
  for (const Step& operation : played.unreplied) {
    if (!expects_reply(test, plan, operation)) continue;
    played.broken = requests_succeed;
    return played;
  }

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

// If state outlives the runs, every replay of a failure may fail, and yet its seed would pass in a
// new process. That shows when a seed that has passed in this search no longer does.
bool has_leaked_state(const ProtocolTest& test, std::uint64_t first_seed, std::uint64_t passed,
                      Watchdog& watchdog) {
  constexpr std::uint64_t most_replays = 100;
  for (std::uint64_t i = 0; i < std::min(passed, most_replays); ++i) {
    watchdog.set_seed(first_seed + i);
    Coverage ignored;
    if (judge(test, plan_run(test, first_seed + i), Transcribe::no, ignored).broken) return true;
  }
  return false;
}

// A simple bug that a long or noisy run has happened to find usually shows in a plain run too, which
// shrinks much further.
template <typename Fails>
void try_plain_runs(const ProtocolTest& test, std::vector<Step>& steps, Generator rng,
                    const Fails& fails) {
  constexpr int most_tries = 200;
  int failures_left = 8;
  for (int tries = 0; tries < most_tries && failures_left > 0 && steps.size() > 2; ++tries) {
    std::vector<Step> plain = plan_plain_run(test, rng()).steps;
    if (!fails(plain)) continue;
    --failures_left;
    shrink(plain, fails);
    if (plain.size() <= steps.size()) steps = std::move(plain);
  }
}

// A step's target and timing depend on the steps before it, so a shorter run may fail only if its
// steps make other choices. Deleting alone would keep steps that merely line the others up.
template <typename Fails>
void shrink_with_new_choices(std::vector<Step>& steps, Generator rng, const Fails& fails) {
  constexpr int most_misses = 300;
  for (int misses = 0; misses < most_misses && steps.size() > 1; ++misses) {
    std::vector<Step> shorter = steps;
    for (std::uint32_t left = 1 + uniform_below(rng, 3); left > 0 && shorter.size() > 1; --left)
      shorter.erase(shorter.begin() +
                    uniform_below(rng, static_cast<std::uint32_t>(shorter.size())));
    const double share = uniform_unit(rng);
    for (Step& step : shorter) {
      if (bernoulli(rng, share)) step.seed = rng();
    }
    if (!fails(shorter)) continue;
    steps = std::move(shorter);
    shrink(steps, fails);
    misses = 0;
  }
}

bool is_wait(const Step& step) {
  return step.kind == Step::Kind::wait || step.kind == Step::Kind::idle;
}

// A timeout may need several short waits in a row, none of which can go unless another grows.
template <typename Fails>
void merge_waits(std::vector<Step>& steps, Generator rng, const Fails& fails) {
  constexpr std::size_t paces_of_a_wait = 10;
  constexpr int most_tries = 8;
  for (std::size_t first = 0; first < steps.size(); ++first) {
    std::size_t end = first;
    std::size_t paces = 0;
    for (; end < steps.size() && is_wait(steps[end]); ++end)
      paces += steps[end].kind == Step::Kind::idle ? steps[end].which : paces_of_a_wait;
    for (int tries = 0; tries < most_tries && end - first > 1; ++tries) {
      std::vector<Step> merged = steps;
      merged[first] = {Step::Kind::idle, paces, rng()};
      erase_block(merged, first + 1, end - first - 1);
      if (!fails(merged)) continue;
      steps = std::move(merged);
      break;
    }
  }
}

// Halves the waits and the noise, and leaves out parts of the ambushes. Returns whether any step has changed.
template <typename Fails>
bool trim_steps(std::vector<Step>& steps, const Fails& fails) {
  constexpr unsigned most_halvings = 15;
  bool has_changed = false;
  const auto try_trim = [&](Step& step, unsigned trim) {
    if (trim == step.trim) return;
    const std::uint8_t before = std::exchange(step.trim, static_cast<std::uint8_t>(trim));
    if (fails(steps)) {
      has_changed = true;
    } else {
      step.trim = before;
    }
  };
  for (Step& step : steps) {
    if (is_wait(step) || step.kind == Step::Kind::noise) {
      for (const unsigned more : {8U, 4U, 2U, 1U})
        try_trim(step, std::min(step.trim + more, most_halvings));
    } else if (step.kind == Step::Kind::ambush) {
      for (unsigned part = 1; part <= Ambush::last_trim; part *= 2)
        try_trim(step, step.trim | part);
    }
  }
  return has_changed;
}

Failure shrink_failure(const ProtocolTest& test, std::uint64_t seed, const std::string& broken) {
  Plan plan = plan_run(test, seed);
  const auto replay = [&](const std::vector<Step>& steps, Transcribe transcribe) {
    Coverage ignored;
    // The steps may be another plan's, and the fresh requests' values must follow theirs too.
    std::int64_t last_serial = plan.last_serial;
    for (const Step& step : steps) last_serial = std::max(last_serial, step.serial);
    return judge(test, {plan.options_seed, plan.repair_seed, steps, last_serial}, transcribe,
                 ignored);
  };
  const auto fails = [&](const std::vector<Step>& steps) {
    return replay(steps, Transcribe::no).broken == broken;
  };
  const Failure flaky{.seed = seed, .property = broken, .kind = Failure::Kind::not_reproducible};
  if (!fails(plan.steps)) return flaky;
  shrink(plan.steps, fails);
  merge_waits(plan.steps, Generator{seed}, fails);
  shrink(plan.steps, fails);
  try_plain_runs(test, plan.steps, Generator{~seed}, fails);
  shrink_with_new_choices(plan.steps, Generator{seed}, fails);
  while (trim_steps(plan.steps, fails)) shrink(plan.steps, fails);

  // Only this run calls describe(). If that throws, the transcript says so, and the failure stands.
  const Played shown = replay(plan.steps, Transcribe::yes);
  if (shown.broken != broken && shown.broken != calls_dont_throw) return flaky;
  // A failure that comes and goes can get this far by luck.
  for (int again = 0; again < 4; ++again) {
    const Played played = replay(plan.steps, Transcribe::no);
    if (played.broken != broken) return flaky;
    // This property compares two runs, so it breaks whenever runs differ for any reason.
    if (broken == rejection_changes_nothing && played.fingerprint != shown.fingerprint)
      return flaky;
  }
  return Failure{seed,
                 broken,
                 plan.steps.size(),
                 shown.transcript,
                 Failure::Kind::broken,
                 shown.full_transcript};
}

void check_test(const ProtocolTest& test) {
  constexpr Time longest = seconds(1e9);  // so that no wait overflows the clock
  const HarnessOptions& options = test.options;
  validate_between("Harness: the pace, in µs,", options.pace, 1, longest / 1000);
  validate_between("Harness: the time to settle, in µs,", options.time_to_settle, 0, longest);
  const ClockBounds clocks = options.clocks.value_or(ClockBounds{});
  validate_between("Harness: the clocks' max_offset, in µs,", clocks.max_offset, 0, longest);
  validate_between("Harness: the clocks' max_drift", clocks.max_drift, 0, 0.5);
  for (const ProtocolTest::Exemption& exemption : test.exemptions) {
    const auto is_meant = [&](const auto& operation) {
      return operation.name == exemption.operation;
    };
    if (std::none_of(test.operations.begin(), test.operations.end(), is_meant)) {
      throw_invalid_argument("Harness: may_fail() names \"", exemption.operation,
                             "\", which isn't an operation");
    }
    if (exemption.reason.empty()) throw_invalid_argument("Harness: may_fail() needs a reason");
  }
}

}  // namespace

std::uint64_t Coverage::fresh_requests() const {
  std::uint64_t total = 0;
  for (const Operation& operation : by_operation) total += operation.fresh_requests;
  return total;
}

std::string Failure::text() const {
  if (kind == Kind::nothing_checked) {
    return phrase({"The search checked nothing, because ", property, ".\n"});
  }
  if (kind == Kind::never_reached) {
    return phrase({"Nothing failed, but no seed reached the situation \"", property,
                   "\", so the search isn't a pass.\n"});
  }
  if (kind == Kind::not_reproducible) {
    constexpr const char* cause =
        "The protocol or a property depends on more than the seed. The usual cause is a static or\n"
        "captured variable that outlives a run, rand(), the real clock or uninitialized memory.\n";
    return phrase({"Seed ", seed, " broke the property \"", property,
                   "\", but the failure doesn't reproduce by itself.\n", cause});
  }
  return phrase({"Seed ", seed, " breaks the property \"", property, "\". Shrunk to ", steps,
                 steps == 1 ? " step" : " steps", ":\n", transcript});
}

std::string SearchResult::text() const {
  if (failure) return failure->text();
  std::string text = "Passed. ";
  if (!undecided.empty()) {
    text = phrase({"Undecided. Nothing failed, but a checker reached its limit in ",
                   undecided.size(), " of the runs, first in seed ", undecided.front(),
                   ".\nA lower value for the option steps makes histories easier to check.\n"});
  }
  append(text, {"Seeds: ", coverage.seeds, ", operations: ", coverage.operations,
                ", fresh requests: ", coverage.fresh_requests()});
  for (const Fault fault : all_faults) {
    append(text, {", ", plural_name(fault), ": ", coverage.count(fault)});
  }
  append(text, {", ambushes: ", coverage.ambushes,
                ", requests under load: ", coverage.requests_under_load, "\n"});
  if (!coverage.situations.empty()) text += "Reached:\n";
  for (const auto& [name, seeds] : coverage.situations) {
    append(text, {"  - \"", name, "\" in ", seeds, seeds == 1 ? " seed\n" : " seeds\n"});
  }
  text += "Not tested:\n";
  for (const std::string& gap : untested) append(text, {"  - ", gap, "\n"});
  return text;
}

SearchResult run_seeds(const ProtocolTest& test, std::uint64_t seeds, std::uint64_t first_seed) {
  check_test(test);
  Watchdog watchdog{first_seed};
  SearchResult result;
  for (const auto& situation : test.sometimes)
    result.coverage.situations.push_back({situation.name});
  for (std::uint64_t passed = 0; passed < seeds; ++passed) {
    const std::uint64_t seed = first_seed + passed;
    watchdog.set_seed(seed);
    ++result.coverage.seeds;
    const Played played = judge(test, plan_run(test, seed), Transcribe::no, result.coverage);
    if (!played.broken) {
      if (played.is_undecided) result.undecided.push_back(seed);
      continue;
    }
    if (has_leaked_state(test, first_seed, passed, watchdog)) {
      result.failure = Failure{
          .seed = seed, .property = *played.broken, .kind = Failure::Kind::not_reproducible};
    } else {
      watchdog.set_seed(seed);
      result.failure = shrink_failure(test, seed, *played.broken);
    }
    return result;
  }
  if (const std::optional<std::string> reason = why_empty(test, result)) {
    result.failure = Failure{.property = *reason, .kind = Failure::Kind::nothing_checked};
    return result;
  }
  for (const auto& [name, reached_by] : result.coverage.situations) {
    if (reached_by > 0) continue;
    result.failure = Failure{.property = name, .kind = Failure::Kind::never_reached};
    return result;
  }
  result.untested = list_untested(test, result.coverage);
  return result;
}

}  // namespace distributed::simulation
