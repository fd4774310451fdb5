#pragma once
// What outlasts a run: the user's program and the search. The editor state changes it, and all of the
// session's models read it.

#include <memory>
#include <optional>
#include <vector>

#include "stage/session/editor_state.hpp"
#include "write_a_node/model/programs.hpp"
#include "write_a_node/model/recorded_run.hpp"
#include "write_a_node/model/search.hpp"

namespace microsims::write_a_node_sim {

struct Workspace {
  Source source;
  Exercise written_for;
  bool needs_review = false;     // it came with a link, and nobody has pressed Run yet
  std::optional<Search> search;  // stays after it is done, until the next command
  std::optional<Solved> solved;
  /// The Nodes setting as the user had it before a search, whose run may need another.
  std::optional<std::uint32_t> own_nodes;
  /// The latest runs of this program. Going back in time repeats commands, and must not compute them again.
  mutable std::vector<std::shared_ptr<const RecordedRun>> finished;

  /// Other exercises get their starter programs.
  Source source_for(const Exercise& exercise) const {
    return exercise == written_for ? source : Source{};
  }
};

constexpr std::size_t longest_program = 20'000;  // bytes

std::unique_ptr<EditorState> make_node_editor();

}  // namespace microsims::write_a_node_sim
