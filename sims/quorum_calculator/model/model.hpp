#pragma once
// A price stored on N replicas. A write goes to all of them and waits for W acknowledgments. A read
// asks R of them and takes the newest version.
//
// Once a write has its quorum, the model goes idle with the remaining messages still held, so
// that reads can miss them. They arrive when the user delivers them or writes again. state() reports
// the outcome that a request will have if nobody interferes with its messages, and starting a new
// request first completes the previous one.
//
// model.cpp has the controls and what they do, store.hpp the requests and their messages, outcome.hpp what
// happened, and report.cpp the metrics and state().

#include <vector>

#include "quorum/measured_wars.hpp"
#include "quorum/replica_group.hpp"
#include "quorum_calculator/model/names.hpp"
#include "quorum_calculator/model/store.hpp"
#include "stage/protocol/protocol_model.hpp"

namespace microsims::quorum_sim {

struct Settings {
  distributed::Quorum quorum{5, 3, 3};
  int largest_n = 7;  // as specified; a puzzle offers more

  // These affect only the experiments.
  distributed::LatencyProfile latency = distributed::LatencyProfile::lnkd_ssd;
  double uptime_percent = 99;
  distributed::QuorumKind quorum_kind = distributed::QuorumKind::sloppy;

  double uptime() const { return uptime_percent / 100; }
};

class QuorumCalculator : public ProtocolModelOf<QuorumCalculator, Store> {
 public:
  explicit QuorumCalculator(std::uint64_t seed);

  const Settings& settings() const { return settings_; }
  const distributed::Quorum& quorum() const { return settings_.quorum; }
  const Outcome& outcome() const { return outcome_; }
  /// For drawing the messages in flight. Everything else is in outcome().
  const Store& store() const { return protocol_; }

  /// Trials of the WARS model for the current quorum and latency model.
  const distributed::Wars& wars() const { return measured_.of(quorum(), settings_.latency); }
  /// The latencies from wars(), and the time until reads are fresh.
  std::vector<Metric> waits() const;

  /// A write and a read in a row would otherwise be a long wait.
  double time_scale() const override { return outcome_.is_read_planned ? 2 : 1; }
  /// A single request only animates a move, but a write with a read to follow is a run to watch.
  bool is_playing_run() const override { return outcome_.is_read_planned; }
  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::optional<std::string> why_fault_not_allowed(const Message& message,
                                                   Fault fault) const override;
  void inject_fault(const Message& message, Fault fault) override;

 protected:
  void declare() override;
  int lane_of(NodeId node, NodeId other) const override;
  void record_new_events(Milliseconds at) override;
  void reset_scene() override;

 private:
  void declare_quorum();
  void declare_requests();
  void declare_requests_by_hand();
  void declare_experiments();
  void declare_largest_n();
  void declare_crashes();

  void fit_quorum();
  void forget_picks();
  void change_quorum();
  void set_down(int node, bool is_down);
  bool try_to_read();
  void begin_request();
  void write(int quick_count);
  void deliver(int node);
  void ask(int node);
  void read_stale();

  /// False while a URL's settings are being applied.
  bool has_begun() const { return !record_.marks().empty(); }
  void note_event(Event event, int node = nobody);
  void note_result(const Request& request);

  Settings settings_;
  Journal journal_;
  Outcome outcome_;  // worked out again after each act() and each event
  inline static distributed::MeasuredWars measured_;  // a cache that all runs share
};

}  // namespace microsims::quorum_sim
