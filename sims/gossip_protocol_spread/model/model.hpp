#pragma once
// One node has crashed and another has noticed. The news spreads to the rest by gossip.
//
//   (?) (?) (!) (X)     ?  uninformed     !  heard the news in the latest round
//   (?) (v) (?) (!)     X  down           v  has passed the news on
//   (?) (?) (v) (?)
//
// A round's outcome is decided as soon as it starts, and state() reports it right away. In a small cluster
// its messages are also recorded, and injecting a fault into one revises that outcome.
//
// outcome.hpp has the settings and what happened, model.cpp the controls and the rounds, steering.cpp the moves
// that the story adds, crashes.cpp those of the figure, traffic.cpp the messages, and report.cpp the metrics and state().

#include <optional>
#include <vector>

#include "gossip_protocol_spread/model/measurements.hpp"
#include "gossip_protocol_spread/model/names.hpp"
#include "gossip_protocol_spread/model/outcome.hpp"
#include "stage/model/model.hpp"

namespace microsims::gossip_sim {

class GossipProtocolSpread : public ModelOf<GossipProtocolSpread> {
 public:
  explicit GossipProtocolSpread(std::uint64_t seed);

  const Settings& settings() const { return outcome_.settings; }
  const Outcome& outcome() const { return outcome_; }
  const Measurements& measurements() const { return measurements_; }

  /// The trials' mean rounds and messages to converge.
  std::vector<Metric> costs(Exchange exchange) const;
  /// How long each failure detector takes to suspect the crashed node.
  std::vector<Metric> silences() const;

  Milliseconds busy_for() const override;
  double time_scale() const override;
  bool is_playing_run() const override;
  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;

  /// A large cluster has a single lane.
  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::optional<std::string> why_fault_not_allowed(const Message& message,
                                                   Fault fault) const override;
  void inject_fault(const Message& message, Fault fault) override;

 protected:
  void declare() override;
  void simulate(Milliseconds time) override;
  void reset_scene() override;

 private:
  void declare_main_controls();
  void declare_settings();
  void declare_experiments();
  void declare_scene_controls();

  void clear_run();
  /// This node notices the crash, or else a random one.
  void start(std::optional<std::uint32_t> source = {});
  void start_or_resume();
  void step();
  void send_broadcast();
  void run_round(Milliseconds at);
  void hear(std::uint32_t node, std::uint32_t from, Milliseconds at);
  void list_arrivals();
  void apply_settings();
  void update_theory();
  void expect(std::vector<double> curve, std::uint32_t from);
  void record_progress(Milliseconds at);

  // steering.cpp
  void declare_steering();
  void declare_picks();
  void declare_cuts();
  void declare_tell_last();
  void declare_deliveries();
  void pick(std::uint32_t node);
  void deliver(std::size_t contact);
  void run_round_of(Exchange exchange);
  std::vector<GossipRun::Contact> flood_pushes() const;
  bool should_hold_messages() const;
  void release_messages();

  // crashes.cpp
  void declare_sources();
  void declare_crashes();
  Text why_not_crash(std::uint32_t node) const;
  void crash(std::uint32_t node);

  // traffic.cpp
  InFlight& send(std::uint32_t from, std::uint32_t to, Kind kind, Milliseconds leaves,
                 Milliseconds takes);
  void send_round(Milliseconds at);
  void move_messages(Milliseconds at);
  void end_messages();
  void undo_contact(std::size_t contact);
  std::size_t index_of(const Message& message) const;  // in Outcome::in_flight

  Outcome outcome_;
  distributed::Generator rng_;
  Measurements measurements_;
  std::uint32_t recorded_ = 0;  // the number of informed nodes according to the history
};

}  // namespace microsims::gossip_sim
