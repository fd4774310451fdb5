#pragma once
// An online store whose traffic keeps doubling, and the remedies that keep its database on target.
//
// The servers are core's GrownDatabase, so a remedy changes them and the metrics follow. After each
// change, up to 30 seconds of traffic play in 3 seconds, and the last two thirds are measured. Once
// the store is large, incidents happen at random, and last until they are repaired or traffic doubles.

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "grow_a_database/design_map.hpp"
#include "grow_a_database/remedies.hpp"
#include "growth/grown_database.hpp"
#include "stage/model/model.hpp"
#include "stage/model/news.hpp"
#include "stage/model/self_narrating.hpp"
#include "stage/model/task.hpp"

namespace microsims {

/// Formats a duration from milliseconds to hours: "3 ms", "2 h".
std::string duration_text(double seconds);
/// "$0.70/h"
std::string hourly_cost_text(double dollars);

class GrowADatabase : public ModelOf<GrowADatabase>, public SelfNarrating {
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
  const distributed::growth::Costs& costs() const { return costs_; }
  const distributed::growth::Goals& goals() const;
  Challenge challenge() const { return challenge_; }
  /// In dollars per hour, or 0 for no limit.
  double budget() const;
  Remedy remedy() const { return remedy_; }
  /// Whether applying the remedy, or undoing it, would change the design.
  bool changes(Remedy remedy, bool undo) const { return !(with(setup_, remedy, undo) == setup_); }
  /// The advice that the user has asked for since the last change, if any.
  const std::optional<Advice>& shown_advice() const { return shown_advice_; }

  /// As of the latest measurement. Includes the budget.
  bool meets_targets() const;

  /// The ongoing incident, if any.
  std::optional<Event> event() const { return event_; }
  /// The incident that the learner would trigger next.
  Event chosen_event() const { return chosen_event_; }
  /// How many seconds of writes that incident lost.
  double lost_seconds() const { return lost_seconds_; }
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
  std::string cpu_demand_text() const;
  /// One server's CPU demand, or its measured utilization if no formula covers it.
  double server_load(std::uint32_t server) const;
  /// Why this work takes as much time as it does. Empty if the design doesn't explain it.
  Text cause_of(Work work) const;
  /// Whether the design as it is now would survive, even if it hasn't been measured yet.
  bool survives(distributed::growth::Failure failure) const {
    return distributed::growth::survives(setup_, demand_, goals(), failure, costs_);
  }
  /// Which failures the design would survive, or why it wouldn't.
  Text crash_finding() const;
  /// How far one server goes at the current share of writes.
  std::string map_finding(const DesignMap& map) const;
  /// CPU demand after each change in this run, in percent, with and without the selected remedy.
  struct LoadHistory {
    std::vector<double> actual, without;
  };
  LoadHistory load_history() const;

  /// The five metrics, with the cost last. Those that miss their target have Tone::bad.
  std::vector<Metric> metrics() const override { return metrics_of(present_); }
  /// The same metrics formatted for display. They update during a measurement.
  std::vector<Metric> live_metrics() const;
  /// The target for the metric with this id, such as "≤ 10 ms". Empty if it has none.
  std::string target_text(std::string_view metric) const;
  /// The metrics, size, capacity and resilience of a design, or nothing if there is none.
  std::vector<Metric> comparison(const std::optional<Solution>& solution) const;
  /// Common rules of thumb, each with the condition under which it holds here.
  std::vector<std::string> claims() const;
  News news() const;
  /// Whether latency is still on target but climbing, because the server is overloaded.
  bool is_rising() const {
    return present_.load > 1 && present_.gauges.p99_ms <= goals().p99_ms &&
           present_.gauges.answered_share >= goals().answered_share;
  }
  /// "Index, Connection pool and Cache"
  std::string remedies_of(const Setup& setup) const;

  Milliseconds busy_for() const override { return ends_ - passed_; }
  /// Whether present() is out of date.
  bool measuring() const { return moving() && ends_ == measured; }
  void state(Json& json) const override;
  std::string describe() const override;
  std::string describe_experiments() const override;
  StatusLine status_line() const override;

 protected:
  void declare() override;
  void simulate(Milliseconds time) override;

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
  /// Whether a challenge is on, with the share of writes that it came with.
  bool counts_as_challenge() const;
  void start_measuring();
  void finish_measuring(Milliseconds at);
  void evaluate();
  void apply(Remedy remedy, bool undo);
  void start_event(Event event, Milliseconds at);
  void apply_event();
  /// Whether the incident has left the first shard a server. Its last server is the last to fail.
  bool has_survivor() const { return database_.up(setup_.replicas); }
  bool has_lost_quorum() const;
  void end_event();
  std::string event_words() const;
  std::string price_words() const;
  std::vector<Metric> metrics_of(const Solution& solution) const;
  std::vector<Metric> formatted_metrics_of(const Solution& solution) const;
  Solution solution(const Setup& setup, const Gauges& gauges) const;
  double penalty(const Setup& setup) const;
  const Named& most_urgent_miss() const;
  Advice advice() const;
  std::string while_measuring() const;
  /// Whether the latest remedy trimmed other work while scans overload the server.
  bool remedy_left_scans() const;
  StatusLine off_target_status() const;
  StatusLine on_target_status() const;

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
  std::vector<std::pair<Demand, Setup>> steps_;  // every change since the run or challenge began
  Milliseconds passed_ = 0ms, ends_ = 0ms;       // both count from the last change
  distributed::simulation::Time begun_ = 0;      // the database's clock at the last change
  double lost_seconds_ = 0;                      // of writes, in the ongoing incident
  unsigned solved_ = 0;                          // one bit per challenge
  std::optional<Event> event_;
  bool has_demand_doubled_ = false, event_is_due_ = false, has_seen_event_ = false;
  bool needs_backup_ = false;      // at some point, the incident left no server to copy from
  bool was_repaired_ = false;      // the last change doubled traffic and ended an incident
  bool has_tried_remedy_ = false;  // a remedy was changed since the current problem began
};

const tasks::Story& grow_a_database_story();

}  // namespace microsims
