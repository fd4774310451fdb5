#pragma once
// The steps of one run of the harness. Each step has its own seed and picks its target only when it
// is played, so the others keep their meaning when the shrinker removes one.

#include <cstdint>
#include <vector>

#include "../../simulation/random_runs.hpp"

namespace distributed::simulation {

inline constexpr Fault all_faults[] = {
    Fault::crash,        Fault::power_loss,   Fault::partition,
    Fault::one_way_cut,  Fault::loss,         Fault::delay,
    Fault::duplicate,    Fault::pause,        Fault::crash_before_sync,
    Fault::client_crash, Fault::clock_offset, Fault::clock_drift,
    Fault::torn_write};

/// Whether the option `without` rules the fault out.
bool is_left_out(Fault fault, const HarnessOptions& options);

/// What the protocol or the test lacks for this fault, as in "a Disk". Null if nothing.
const char* missing_for(Fault fault, const ProtocolTest& test);

bool is_enabled(Fault fault, const ProtocolTest& test);

/// A duration from 0 to `most`.
Time random_time(Generator& rng, Time most);

struct Step {
  enum class Kind : std::uint8_t {
    wait,
    idle,
    operation,
    invalid_call,
    fault,
    restart,
    heal,
    resume,
    ambush,
    noise
  };
  Kind kind = Kind::wait;
  /// The index of the operation or call, the Fault, the most paces to idle, or an ambush's style.
  std::size_t which = 0;
  std::uint64_t seed = 0;
  std::int64_t serial = 0;  ///< the step's place in the original plan, from 1
  /// What the shrinker has taken off: how often to halve a wait or noise, or the bits of Ambush::Trim.
  std::uint8_t trim = 0;
};

struct Plan {
  std::uint64_t options_seed = 0;
  std::uint64_t repair_seed = 0;
  std::vector<Step> steps;
  std::int64_t last_serial = 0;  ///< of the original plan; the repairs and fresh requests follow it
};

Plan plan_run(const ProtocolTest& test, std::uint64_t seed);
/// A short one, without ambushes or noise.
Plan plan_plain_run(const ProtocolTest& test, std::uint64_t seed);

}  // namespace distributed::simulation
