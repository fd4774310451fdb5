#pragma once
// The story and its examples.

#include <cstdint>

#include "stage/model/task.hpp"
#include "write_a_node/model/programs.hpp"

namespace microsims::write_a_node_sim {

/// A built-in program with a fixed schedule. Unlike Run, playing one keeps the timeline.
enum class Example : std::uint8_t {
  none,
  restart,
  partition,
  retry,
  stale_read,
  lost_add,
  g_counter
};

inline constexpr Named examples[] = {
    {"none", texts::example_none},           {"restart", texts::restart_title},
    {"partition", texts::partition_title},   {"retry", texts::retry_title},
    {"stale-read", texts::stale_read_title}, {"lost-add", texts::merge_title},
    {"g-counter", texts::example_g_counter}};

struct ExampleRun {
  Challenge challenge;
  Source::Kind program;
  const char* schedule;
};
/// Don't pass Example::none.
const ExampleRun& run_of(Example example);

/// The example that a step asks about. The last step has none, because the learner fixes its program.
Example example_in(std::size_t step);

const tasks::Story& node_story();

/// Whether a step of the story runs with this schedule.
bool is_example_schedule(std::string_view schedule);

}  // namespace microsims::write_a_node_sim
