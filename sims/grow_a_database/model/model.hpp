#pragma once
// An online store whose traffic keeps doubling, and the remedies that keep its database on target.
//
// The servers are core's GrownDatabase, so a remedy changes them and the metrics follow. After each
// change, up to 30 seconds of traffic play in 3 seconds, and the last two thirds are measured. Once
// the store is large, incidents happen at random, and last until they are repaired or traffic doubles.

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "grow_a_database/model/remedies.hpp"
#include "growth/grown_database.hpp"
#include "stage/model/model.hpp"

namespace microsims {

class GrowADatabase : public ModelOf<GrowADatabase> {
 public:
  using Demand = distributed::growth::Demand;
  using Setup = distributed::growth::Setup;
  using Gauges = distributed::growth::Gauges;
  using Work = distributed::growth::Work;

  enum class Challenge : std::uint8_t { none, startup, shop, cluster, forum, photos, celebrity };
  static constexpr std::size_t challenges = 6;
  enum class Event : std::uint8_t { machine, celebrity, report, region };

  /// A design, and how it performs under the current demand.
  struct Solution {
    Setup setup{};
    Gauges gauges{};
    double load = 0;      // expected CPU demand on the busiest server, where 1 is its capacity
    double capacity = 0;  // the most requests per second that it is expected to keep up with
    bool survives_machine = false, survives_region = false;
  };

  struct Queue {
    double length = 0;            // from 0 to 1, on a compressed scale of the mean wait
    double refused = 0;           // the share of requests that are rejected
    double expected_refused = 0;  // the same by formula, which is steady from run to run
    bool is_growing = false;
    bool is_full = false;  // requests also fail when no server can take them
  };

  /// The best next move when a target is missed.
  struct Advice {
    Text reason;
    std::string control{};  // empty if no single move helps
    std::string words{};
  };

  explicit GrowADatabase(std::uint64_t seed);

  const distributed::growth::GrownDatabase& database() const { return database_; }
  const Demand& demand() const { return demand_; }
  const Setup& setup() const { return setup_; }
  bool can_grow() const;
  const distributed::growth::Costs& costs() const { return costs_; }
  const distributed::growth::Goals& goals() const;
  Challenge challenge() const { return challenge_; }
  /// Whether a challenge is on, with the share of writes that it came with.
  bool counts_as_challenge() const;
  /// Whether nothing has changed since the run or the challenge began.
  bool is_new() const { return measurements_ == 1; }
  /// Whether this is still the first server, with its first traffic.
  bool is_original_store() const {
    return !has_demand_doubled_ && challenge_ == Challenge::none && setup_ == Setup{} && !event_;
  }
  /// Whether a remedy was changed since the current problem began.
  bool has_tried_remedy() const { return has_tried_remedy_; }
  /// In dollars per hour, or 0 for no limit.
  double budget() const;
  Remedy remedy() const { return remedy_; }
  /// Whether applying the remedy, or undoing it, would change the design.
  bool changes(Remedy remedy, bool undo) const { return !(with(setup_, remedy, undo) == setup_); }
  /// The advice that the user has asked for since the last change, if any.
  const std::optional<Advice>& shown_advice() const { return shown_advice_; }

  /// As of the latest measurement. Includes the budget.
  bool meets_targets() const;
  /// The id of the metric whose miss matters most, and a headline for it.
  const Named& most_urgent_miss() const;
  /// The latest measurement in a few words, as the timeline has it.
  Text verdict() const;

  /// The ongoing incident, if any.
  std::optional<Event> event() const { return event_; }
  /// The incident that the learner would trigger next.
  Event chosen_event() const { return chosen_event_; }
  /// How many seconds of writes that incident lost.
  double lost_seconds() const { return lost_seconds_; }
  /// The same if it was a second or more, as after falling back on a backup. Otherwise 0.
  double major_loss_seconds() const;
  /// Whether the incident has left the first shard a server. Its last server is the last to fail.
  bool has_survivor() const { return database_.up(setup_.replicas); }
  bool has_lost_quorum() const;
  /// Whether a new server has replaced one that left no copy but its backup.
  bool is_restored() const { return needs_backup_ && has_survivor(); }
  /// Whether a replica has replaced a leader that the incident took down.
  bool has_failed_over() const {
    const bool took_leader = event_ == Event::machine || event_ == Event::region;
    return took_leader && !needs_backup_ && !has_lost_quorum();
  }
  /// Whether the last change was Repair.
  bool is_just_repaired() const { return is_just_repaired_; }
  /// Whether the last change doubled traffic and ended an incident.
  bool was_repaired() const { return was_repaired_; }
  /// Whether an incident has struck by itself, and more may.
  bool has_random_incidents() const { return has_seen_event_ && has_random_events_; }
  Queue queue() const;
  /// The latest measurement.
  const Solution& present() const { return present_; }
  /// Whether an incident affects the servers. A hot key changes the demand instead.
  bool has_server_incident() const { return event_ && event_ != Event::celebrity; }
  /// The current design without such an incident, as the cheapest one is.
  Solution comparable() const;
  /// The design that was saved for comparison, and the cheapest one expected to meet the targets.
  const std::optional<Solution>& kept() const { return saved_; }
  const std::optional<Solution>& cheapest() const { return cheapest_; }

  /// Expected CPU demand on the busiest server, by kind of work.
  const distributed::growth::MachineLoad& load() const { return load_; }
  /// The same for the servers that a crash has left. Empty unless a replica has taken over, and with
  /// quorums, whose size this would get wrong.
  std::optional<distributed::growth::MachineLoad> load_after_crash() const;
  /// Whichever of those two applies, and whether it leaves out an incident that has no formula.
  struct CpuDemand {
    distributed::growth::MachineLoad load;
    bool ignores_incident = false;
  };
  CpuDemand cpu_demand() const;
  /// One server's CPU demand, or its measured utilization if no formula covers it.
  double server_load(std::uint32_t server) const;
  /// Whether the design as it is now would survive, even if it hasn't been measured yet.
  bool survives(distributed::growth::Failure failure) const {
    return distributed::growth::survives(setup_, demand_, goals(), failure, costs_);
  }

  /// The five metrics, with the cost last. Those that miss their target have Tone::bad.
  std::vector<Metric> metrics() const override { return metrics_of(present_); }
  std::vector<Metric> metrics_of(const Solution& solution) const;
  /// Whether latency is still on target but climbing, because the server is overloaded.
  bool is_rising() const {
    return present_.load > 1 && present_.gauges.p99_ms <= goals().p99_ms &&
           present_.gauges.answered_share >= goals().answered_share;
  }

  Milliseconds busy_for() const override { return ends_ - passed_; }
  bool is_slow_to_simulate() const override { return true; }
  /// Whether present() is out of date.
  bool measuring() const { return moving() && ends_ == measured; }
  /// Whether the measurement has run long enough to show.
  bool has_readings() const { return passed_ > settled + 200ms; }
  void state(Json& json) const override;

 protected:
  void declare() override;
  void simulate(Milliseconds time) override;
  void reset_scene() override { start_challenge(); }

 private:
  // After a change, the queues settle and are then measured until `measured`.
  static constexpr Milliseconds settled = 1000ms, measured = 3000ms;

  /// How much faster than the clock the servers run. Light traffic needs longer to give a good sample.
  int speedup() const { return static_cast<int>(std::clamp(32000 / demand_.requests, 2., 10.)); }
  void declare_remedies();
  void declare_experiments();
  void grow();
  /// The warning before a challenge replaces the design. Empty if nothing has been built.
  Text replacement_warning() const;
  void start_challenge();
  void start_measuring();
  void finish_measuring(Milliseconds at);
  Text why_not_undo(Remedy remedy) const;
  void apply(Remedy remedy, bool undo);
  void start_event(Event event, Milliseconds at);
  void apply_event();
  void end_event();
  void repair();
  Solution solution(const Setup& setup, const Gauges& gauges) const;
  double penalty(const Setup& setup) const;
  Advice advice() const;

  Remedy remedy_ = Remedy::index;
  Challenge challenge_ = Challenge::none;
  Event chosen_event_ = Event::machine;
  bool has_random_events_ = true;
  distributed::growth::Costs costs_;
  distributed::Generator rng_;
  Demand demand_;
  Setup setup_;
  distributed::growth::GrownDatabase database_;
  distributed::growth::MachineLoad load_;
  Solution present_;
  std::optional<Solution> saved_, cheapest_;
  std::optional<Advice> shown_advice_;
  std::size_t measurements_ = 0;             // since the run or challenge began
  Milliseconds passed_ = 0ms, ends_ = 0ms;   // both count from the last change
  distributed::simulation::Time begun_ = 0;  // the database's clock at the last change
  double lost_seconds_ = 0;                  // of writes, in the ongoing incident
  unsigned solved_ = 0;                      // one bit per challenge
  std::optional<Event> event_;
  bool has_demand_doubled_ = false, event_is_due_ = false, has_seen_event_ = false;
  bool needs_backup_ = false;  // at some point, the incident left no server to copy from
  bool was_repaired_ = false, is_just_repaired_ = false;
  bool has_tried_remedy_ = false;
};

}  // namespace microsims
