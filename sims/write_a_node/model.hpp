#pragma once
// Write a Node: a person's program runs on each node, clients ask, faults come, and a judge reads the
// answers. Run computes the whole run at once; the model then plays it, one millisecond for each of its
// own. The lanes are the core's places: the nodes, their clients, and the service.

#include <memory>
#include <optional>

#include "stage/model/model.hpp"
#include "write_a_node/desk.hpp"
#include "write_a_node/recorded_run.hpp"
#include "write_a_node/story.hpp"

namespace microsims::write_a_node_sim {

class WriteANode : public ModelOf<WriteANode> {
 public:
  explicit WriteANode(std::uint64_t seed) : seed_(seed) { declare(); }

  /// Without a desk it runs the starting programs.
  void use(std::shared_ptr<const Desk> desk) { desk_ = std::move(desk); }

  const Setup& setup() const { return setup_; }
  std::uint64_t seed() const { return seed_; }
  /// The story's example, until the user changes a setting or starts a run of their own.
  Example example() const { return example_; }
  Source source() const;
  /// Whether the program came with a link, and has not run yet.
  bool unread() const {
    return uses_desk() && desk_->unread && desk_->written_for == setup_.exercise();
  }
  /// Null unless one is in progress.
  const Search* search() const {
    return last_search() && !last_search()->done() ? last_search() : nullptr;
  }
  /// The search that is in progress or has just ended, or null.
  const Search* last_search() const {
    return uses_desk() && desk_->search ? &*desk_->search : nullptr;
  }
  /// Null unless a search has just found no failing run.
  const Solved* solved() const {
    return uses_desk() && recorded_ && desk_->solved ? &*desk_->solved : nullptr;
  }

  /// Null before Run, and after a setting has changed.
  const Run* run_shown() const { return recorded_ ? &recorded_->run : nullptr; }
  /// The same run with its scenario and its explanation, or null.
  const RecordedRun* recorded() const { return recorded_.get(); }
  /// The number in the record of one of that run's messages.
  MessageNumber number_of(workload::MessageId id) const {
    return earlier_ + static_cast<MessageNumber>(id);
  }
  /// How far that run has been played.
  Time played() const { return played_; }
  /// Whether it has been played up to its verdict.
  bool judged() const { return recorded_ && played_ >= recorded_->run.verdict.at; }
  std::optional<Milliseconds> fails_at() const;
  /// Where a failed run opens: at the cause if the run has a schedule, and otherwise at the failure.
  std::optional<Milliseconds> opens_at() const;
  /// The fault of that kind that goes on now, at that node if one is given; null if there is none.
  const workload::Fault* fault_now(workload::Fault::Kind kind,
                                   std::optional<NodeId> node = std::nullopt) const;
  bool is_down(NodeId node) const;

  /// The color of the messages of this type between nodes.
  MarkKind color_of(std::string_view type) const;
  /// The run as JSON for the page's Trace tab. It is virtual so that other sims don't download it.
  virtual std::string trace() const;

  Milliseconds busy_for() const override;
  double time_scale() const override;
  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  std::string describe() const override;
  StatusLine status_line() const override;

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::string payload_text(const Message& message) const override;
  std::optional<std::string> why_fault_not_allowed(const Message& message,
                                                   Fault fault) const override;
  void inject_fault(const Message& message, Fault fault) override;

 protected:
  void declare() override;
  void simulate(Milliseconds time) override;

 private:
  bool uses_desk() const { return desk_ && example_ == Example::none; }
  void declare_examples();
  void put_run_away();
  void begin_run();
  void compute(const workload::Scenario& scenario);
  void declare_schedule();
  void note_events();
  StatusLine ending() const;

  std::uint64_t seed_;
  Setup setup_;
  Example example_ = Example::none;
  std::vector<std::string> types_;  // of the messages between nodes, in all runs so far
  std::shared_ptr<const Desk> desk_;
  std::shared_ptr<const RecordedRun> recorded_;
  Milliseconds origin_ = 0ms;  // when Run was pressed
  MessageNumber earlier_ = 0;  // messages of the runs before
  Time played_ = 0;
  std::size_t next_event_ = 0;
};

}  // namespace microsims::write_a_node_sim
