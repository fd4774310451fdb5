#pragma once
// Write a Node's session. It adds what has to outlast a run: the user's program, and the search for a run
// in which that fails. Every command that would compute a run passes through here first, so that a long
// one is computed as work.
//
//   Workbench workbench{*find_sim("write-a-node"), seed};
//   workbench.set_program(text);     // starts a new run
//   workbench.press("find");
//   while (workbench.work().step()) {}

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/session/link_player.hpp"
#include "write_a_node/model/model.hpp"

namespace microsims::write_a_node_sim {

class Workbench : public Session {
 public:
  Workbench(const Sim& sim, std::uint32_t seed)
      : Workbench(sim, seed, std::make_shared<Workspace>()) {}

  /// The source code that Run would execute.
  std::string program() const;
  /// Replaces it, and starts a new run if it differs. "" is the starter program, and "solution" the solution.
  std::optional<Error> set_program(std::string_view text);

  // A link holds the program. Somebody else may have written that, so it doesn't run, and the link's moves
  // aren't made, until the user presses Run.

  std::string_view own_parameter() const override { return "program"; }
  std::optional<Error> read_own_parameter(std::string_view text, bool is_trusted) override;
  std::string own_query(const Model& start) const override;
  bool postpones(const LinkedRun& linked) override;
  bool is_logged(std::string_view id) const override {
    return id != "find" && Session::is_logged(id);
  }

 protected:
  void make_move(Command move) override;

 private:
  class Computation;
  class BugSearch;
  enum class Author { user, stranger };

  Workbench(const Sim& sim, std::uint32_t seed, const std::shared_ptr<Workspace>& workspace);

  const WriteANode& node_model() const { return static_cast<const WriteANode&>(model()); }
  std::optional<Error> replace_program(std::string_view text, Author author);
  void adopt_program();
  void discard_search();
  void forget_changes();

  InitialSettings current_settings(std::uint32_t seed, std::string_view overrides) const;
  void start_over(std::string_view overrides = "");
  void clear_earlier_run();

  void inject_fault(Command move, Fault fault);
  void run_program(std::optional<LinkedRun> held);
  bool play_example();
  void run_after_link();
  void find_a_bug();
  void change_setup(Command move);

  bool must_wait(const Command& move, workload::Scenario scenario);
  void begin_computing(workload::Trial trial);
  bool compute_slice();
  void show_outcome(Search search);

  std::shared_ptr<Workspace> workspace_;
  std::optional<LinkedRun> postponed_;
  std::vector<UrlWarning> link_warnings_;
  Exercise computed_for_;     // that of Workspace::unfinished
  bool is_adopted_ = false;   // the workspace's program came from the story, not from the editor
  std::string own_settings_;  // as the user had them before a search changed them
};

}  // namespace microsims::write_a_node_sim
