#pragma once
// What lies beside the run: the person's program, and the search. The editor state changes it, and all
// models of its session read it.

#include <memory>
#include <optional>
#include <vector>

#include "stage/session/editor_state.hpp"
#include "write_a_node/programs.hpp"
#include "write_a_node/recorded_run.hpp"
#include "write_a_node/search.hpp"

namespace microsims::write_a_node_sim {

struct Desk {
  Source source;
  Exercise written_for;
  bool unread = false;           // it came with a link, and nobody has pressed Run yet
  std::optional<Search> search;  // stays after it is done, until the next command
  std::optional<Solved> solved;
  /// The latest runs of this program. Going back in time repeats commands, and must not compute them again.
  mutable std::vector<std::shared_ptr<const RecordedRun>> finished;

  /// Other exercises have their starting programs.
  Source source_for(const Exercise& exercise) const {
    return exercise == written_for ? source : Source{};
  }
};

constexpr std::size_t longest_program = 20'000;  // bytes

std::unique_ptr<EditorState> make_node_editor();

}  // namespace microsims::write_a_node_sim
