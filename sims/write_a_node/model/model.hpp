#pragma once
// Write a Node: the user's program runs on each node while clients send requests and faults are injected,
// and a checker judges the replies. Run computes the whole run first, and the model then plays it
// back. The space-time diagram has lanes for the nodes, their clients and the service.

#include <memory>
#include <optional>

#include "stage/model/model.hpp"
#include "write_a_node/model/recorded_run.hpp"
#include "write_a_node/model/workspace.hpp"
#include "write_a_node/story.hpp"

namespace microsims::write_a_node_sim {

class WriteANode : public ModelOf<WriteANode> {
 public:
  explicit WriteANode(std::uint64_t seed) : seed_(seed) { declare(); }

  /// Without a workspace, the model runs the starter programs.
  void use(std::shared_ptr<const Workspace> workspace) { workspace_ = std::move(workspace); }

  const Setup& setup() const { return setup_; }
  std::uint64_t seed() const { return seed_; }
  /// The story's example, until the user changes a setting or starts a run of their own.
  Example example() const { return example_; }
  Source source() const;
  /// Whether the program came with a link, and has not run yet.
  bool needs_review() const {
    return uses_workspace() && workspace_->needs_review &&
           workspace_->written_for == setup_.exercise();
  }
  /// Null unless one is in progress.
  const Search* search() const {
    return last_search() && !last_search()->done() ? last_search() : nullptr;
  }
  /// The search that is in progress or has just ended, or null.
  const Search* last_search() const {
    return uses_workspace() && workspace_->search ? &*workspace_->search : nullptr;
  }
  /// Null unless a command is waiting for its run to be computed.
  const SlicedRun* awaited_run() const {
    return workspace_ && !search() ? workspace_->unfinished.get() : nullptr;
  }
  /// Whether that search has changed the user's number of nodes.
  bool has_search_set_nodes() const {
    return last_search() && workspace_->own_nodes.value_or(setup_.nodes) != setup_.nodes;
  }
  /// Null unless a search has just found no failing run.
  const Solved* solved() const {
    return uses_workspace() && recorded_ && workspace_->solved ? &*workspace_->solved : nullptr;
  }

  /// Null before Run, and after a setting has changed.
  const Run* run_shown() const { return recorded_ ? &recorded_->run : nullptr; }
  /// The same run with its scenario and its explanation, or null.
  const RecordedRun* recorded() const { return recorded_.get(); }
  /// The number in the record of one of that run's messages.
  MessageNumber number_of(workload::MessageId id) const {
    return earlier_messages_ + static_cast<MessageNumber>(id);
  }
  /// How far that run has been played.
  Time played() const { return played_; }
  /// Whether it has been played up to its verdict.
  bool judged() const { return recorded_ && played_ >= recorded_->run.verdict.at; }
  std::optional<Milliseconds> fails_at() const;
  /// Where a failed run opens: at the cause if a search scheduled it, and otherwise at the failure.
  std::optional<Milliseconds> time_to_study() const override;
  /// Whether a fault of that kind affects the node right now.
  bool has_fault(workload::Fault::Kind kind, NodeId node) const;
  bool is_down(NodeId node) const;
  bool is_link_cut(NodeId a, NodeId b) const;

  /// The color of the messages of this type between nodes.
  MarkKind color_of(std::string_view type) const;
  /// The run for the page's Trace tab.
  Json trace() const;

  Milliseconds busy_for() const override;
  double time_scale() const override;
  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::string payload_text(const Message& message) const override;
  std::optional<std::string> why_fault_not_allowed(const Message& message,
                                                   Fault fault) const override;
  /// What the run shown would become with that fault.
  workload::Scenario scenario_with(const Message& message, Fault fault) const;
  void inject_fault(const Message& message, Fault fault) override;

 protected:
  void declare() override;
  void reset_scene() override;
  void simulate(Milliseconds time) override;

 private:
  bool uses_workspace() const { return workspace_ && example_ == Example::none; }
  void declare_examples();
  void clear_run();
  void begin_run();
  void compute(const workload::Scenario& scenario);
  void declare_schedule();
  void note_events();

  std::uint64_t seed_;
  Setup setup_;
  Example example_ = Example::none;
  std::vector<std::string> types_;  // of the messages between nodes, in all runs so far
  std::shared_ptr<const Workspace> workspace_;
  std::shared_ptr<const RecordedRun> recorded_;
  Milliseconds origin_ = 0ms;           // when Run was pressed
  MessageNumber earlier_messages_ = 0;  // the number of messages in earlier runs
  Time played_ = 0;
  std::size_t next_event_ = 0;
};

}  // namespace microsims::write_a_node_sim
