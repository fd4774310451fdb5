#include <algorithm>
#include <utility>

#include "../text/error.hpp"
#include "run.hpp"

namespace distributed::workload {
namespace {

// A run of only two operations needs about thirty seeds to hit a race between them.
constexpr std::uint32_t seeds_for_each_length = 60;
// The budget of program calls for finding a shorter run. It equals the default Limits::calls, so
// shortening takes about as long as one run that floods the network.
constexpr std::uint64_t most_short_calls = 70'000;

}  // namespace

FailureSearch::FailureSearch(Settings settings, std::uint32_t seeds)
    : next_(std::move(settings)), seeds_(seeds) {
  if (seeds < 1) throw_invalid_argument("failure search: seeds is 0, must be at least 1");
  next_.disturbances.clear();
}

void FailureSearch::step(Program& program) {
  if (done_) return;
  Run run = run_workload(program, next_);
  ++runs_;
  ++tries_;
  ++next_.seed;
  if (!found_) {
    done_ = tries_ == seeds_;
    if (run.verdict.passed()) {
      if (!remarked_ && !run.remarks.empty()) remarked_ = run.settings;
      return;
    }
    // A run that ended early is as short as it can be.
    done_ = run.verdict.kind <= Verdict::no_setup || next_.operations == 1;
    found_ = std::move(run);
    next_.operations = 1;
    tries_ = 0;
    return;
  }
  short_calls_ += run.figures.calls;
  if (run.verdict.kind == found_->verdict.kind) {
    found_ = std::move(run);
  } else if (tries_ == seeds_for_each_length) {
    next_.operations += std::max(1U, next_.operations / 3);
    tries_ = 0;
  }
  done_ = next_.operations >= found_->settings.operations || short_calls_ > most_short_calls;
}

double FailureSearch::progress() const {
  if (done_) return 1;
  constexpr double seeking = 0.9;
  if (!found_) return seeking * tries_ / seeds_;
  return seeking + (1 - seeking) * next_.operations / found_->settings.operations;
}

}  // namespace distributed::workload
