#pragma once
// What outlasts a run: the user's program, the search and the run being computed. The Workbench
// changes it, and all of its models read it.

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "write_a_node/model/programs.hpp"
#include "write_a_node/model/recorded_run.hpp"
#include "write_a_node/model/search.hpp"
#include "write_a_node/model/sliced_run.hpp"

namespace microsims::write_a_node_sim {

struct Workspace {
  Source source;
  Exercise written_for;
  bool needs_review = false;     // it came with a link, and nobody has pressed Run yet
  std::optional<Search> search;  // stays after it is done, until the next command
  std::optional<Solved> solved;
  std::unique_ptr<SlicedRun> unfinished;  // for the search if there is one, or else for a command
  /// The Nodes setting as the user had it before a search, whose run may need another.
  std::optional<std::uint32_t> own_nodes;
  /// The latest runs of this program. Going back in time repeats commands, and must not compute them again.
  mutable std::vector<std::pair<Exercise, std::shared_ptr<const RecordedRun>>> finished;

  /// Other exercises get their starter programs.
  Source source_for(const Exercise& exercise) const {
    return exercise == written_for ? source : Source{};
  }
  /// That run from `finished`, or null.
  std::shared_ptr<const RecordedRun> find(const Exercise& exercise,
                                          const workload::Scenario& scenario) const;
  void keep(const Exercise& exercise, std::shared_ptr<const RecordedRun> recorded) const;
};

// Each injected fault recomputes the run, also when a link is opened.
constexpr std::size_t most_faults = 20;
constexpr std::size_t longest_program = 20'000;  // bytes

}  // namespace microsims::write_a_node_sim
