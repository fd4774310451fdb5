#pragma once
// Plays one plan of the harness on a new cluster, and checks the test's properties as it goes.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "plan.hpp"

namespace distributed::simulation {

inline constexpr const char* rejection_changes_nothing = "a rejected call changes nothing";

inline constexpr const char* calls_dont_throw = "valid calls don't throw";
inline constexpr const char* requests_succeed = "fresh requests succeed after the faults stop";
inline constexpr const char* nobody_starves = "a request succeeds while other clients keep working";

struct Played {
  std::optional<std::string> broken;  ///< the first property that didn't hold
  std::uint64_t fingerprint = 0;      ///< of the times of all events, and the final state
  std::string transcript;
  bool is_undecided = false;  ///< a checker gave up
  /// Operations whose fresh requests got no reply, but which may not be meant to get one.
  std::vector<Step> unreplied{};
  std::string full_transcript{};
  std::uint64_t instants = 0;  ///< a measure of what the run cost
};

enum class Transcribe : std::uint8_t { no, yes };

/// Adds what the run has tried to `coverage`.
Played play(const ProtocolTest& test, const Plan& plan, Transcribe transcribe, Coverage& coverage);

}  // namespace distributed::simulation
