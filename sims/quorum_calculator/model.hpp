#pragma once
// A price stored on N replicas. A write goes to all of them and waits for W acknowledgments. A read
// asks R of them and takes the newest version.
//
// Once a write has its quorum, the model goes idle with the remaining messages still in flight, so
// that reads can miss them. They arrive when the user delivers them or writes again. state() reports
// the outcome that a request will have if nobody interferes with its messages, and starting a new
// request first completes the previous one.

#include <optional>
#include <utility>
#include <vector>

#include "quorum/measured_wars.hpp"
#include "quorum/replica_group.hpp"
#include "quorum/rules.hpp"
#include "quorum_calculator/store.hpp"
#include "stage/model/model.hpp"
#include "stage/model/self_narrating.hpp"
#include "stage/model/words.hpp"
#include "stage/protocol/messages.hpp"

namespace microsims {

/// The price that a version stores, such as "$4". Each write adds a dollar.
std::string price_of(int version);
/// Lists zero-based replicas by their numbers on screen: "1, 3 and 4".
std::string node_numbers(std::vector<int> nodes);
/// Fills in a sentence about a request and some of its nodes.
std::string describe_with(Text sentence, const Request& request, const std::vector<int>& nodes);

/// Ann, Ben and Cleo take turns as the customer.
Text customer_name(std::size_t customer);

/// What a customer paid after a successful read.
struct Sale {
  std::size_t customer;  // counts up
  int version;
  bool is_stale, is_unacknowledged;
  bool went_back;  // the customer before saw a newer version
};

class QuorumCalculator : public ModelOf<QuorumCalculator>, public SelfNarrating {
 public:
  /// A request that was rejected without being sent, because too few replicas were up.
  struct Refused {
    bool is_write;
    int up, needed;
  };

  /// What the status line has to answer. The start and the end of a request both count as `request`.
  enum class Event { none, request, resize, quorum_change, crash_or_restart, delivery, drop };

  explicit QuorumCalculator(std::uint64_t seed);

  const distributed::Quorum& quorum() const { return quorum_; }
  const Store& store() const { return store_; }
  /// The last request, if it was rejected.
  const std::optional<Refused>& refused() const { return refused_; }
  /// The replicas that the user has chosen for the next read, which starts once there are R of them.
  const std::vector<int>& picked() const { return picked_; }
  /// The last two sales since the last write.
  const std::vector<Sale>& sales() const { return sales_; }
  /// The sale that the last read led to, or null if that read isn't over, failed or has been forgotten.
  const Sale* current_sale() const;
  /// How many sales there have been in all.
  std::size_t customers() const { return customers_; }
  /// Whether the last write or read failed, or was rejected and still would be.
  bool has_failed(bool is_write) const;
  /// Whether the last write was rejected unsent, so that Store::last_write() is an earlier one.
  bool is_write_rejected() const { return is_rejected(true); }
  /// Whether a replica counted toward the last write, is part of the read, or has answered it.
  bool has_acknowledged(int node) const;
  bool is_asked(int node) const;
  bool has_answered(int node) const;
  int up() const { return static_cast<int>(store_.live().size()); }
  int down() const { return quorum_.n - up(); }
  Event last_event() const { return last_.event; }
  /// Whether every read overlaps the last write, which may have used a different W than the current one.
  bool must_meet() const;
  /// Whether the last read could have been stale or, if there is none, the next one could be.
  bool needs_luck() const;
  /// The replicas in both the last write set and the last read set.
  std::vector<int> overlap() const;

  /// The probability that a replica is up, for the availability experiment.
  double node_availability() const { return node_percent_ / 100; }
  /// The kind of quorum in the sloppy-quorum experiment. The scene's is always strict.
  distributed::QuorumKind quorum_kind() const { return quorum_kind_; }
  /// Trials of the WARS model for the current quorum and latency model.
  const distributed::Wars& wars() const { return measured_.of(quorum_, latency_); }

  std::vector<Metric> metrics() const override;
  /// The guarantee or a fault tolerance in words: "Write fault tolerance: can lose 2 nodes".
  static std::string label_for(const Metric& metric);
  /// When the guarantee holds, or why it doesn't: as a sentence, and in short.
  std::pair<Text, Text> guarantee_condition() const;
  /// How many replicas of a write quorum the last read could count on. That is W, unless the write was
  /// unfinished or used a smaller W.
  int write_quorum_met() const;
  /// The latencies from wars(), and the time until reads are fresh.
  std::vector<Metric> waits() const;
  std::string freshness() const;

  Milliseconds busy_for() const override;
  void state(Json& json) const override;
  std::string describe() const override;
  SceneSummary summary() const override;
  std::optional<std::string> response() const override;
  std::string describe_experiments() const override;
  StatusLine status_line() const override;

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::optional<std::string> why_fault_not_allowed(const Message& message,
                                                   Fault fault) const override;
  void inject_fault(const Message& message, Fault fault) override;

 protected:
  void declare() override;
  void simulate(Milliseconds time) override;

 private:
  static constexpr int most_replicas = 7;

  void declare_hands_on();
  void declare_exploration();
  Microseconds store_now() const { return Microseconds{store_.now()}; }
  /// False while a URL's settings are being applied.
  bool has_begun() const { return !record_.marks().empty(); }
  void change(int n, int w, int r);
  bool can_read_past() const;
  bool is_rejected(bool is_write) const;
  bool enough(bool is_write, int needed);
  void write();
  void begin_write();
  void write_held();
  void deliver(int node);
  void ask(int node);
  void read();
  void read_worst_case();
  void read_past();
  void let_arrive();
  void catch_up() { store_.run((now() + ahead_).count()); }
  void finish();
  void leap(const RunMapping& run);
  void note(const RunMapping& run);
  void note(const Store::News& news, Milliseconds at);
  void note_rejection();

  // tour.cpp
  Idea next_idea() const;
  bool is_at_end_of_tour() const;
  bool has_just_written() const;
  bool write_survived_crashes() const;
  bool write_failed_from_crashes() const;

  // status.cpp
  std::string status() const;
  std::string status_before_writes() const;
  std::string status_after_write(const Request& write) const;
  std::string status_after_read(const Request& read) const;
  Text why_fresh(const Request& read) const;
  std::string overlap_rule() const;
  std::string availability() const;

  // speech.cpp
  std::string response_to_setting() const;
  std::string response_to_write(const Request& write) const;
  std::string response_to_read(const Request& read) const;
  std::string summary_of_write(const Request& write) const;
  std::string summary_of_read(const Request& read) const;
  std::string summary_of_overlap() const;

  struct LastEvent {
    Event event = Event::none;
    int node = nobody;  // the replica that it happened to, if there is just one
  };

  distributed::Quorum quorum_{5, 3, 3};
  Store store_;
  Microseconds ahead_ = 0us;  // how far the store's clock has skipped ahead of the run's
  std::optional<Refused> refused_;
  std::vector<int> picked_;
  std::vector<Sale> sales_;
  std::size_t customers_ = 0;
  bool writes_anyway_ = false;            // whether a write is sent even if too few replicas are up
  bool was_reset_ = false;                // whether changing N has discarded a write
  bool has_read_stale_ = false;           // after that, the tour no longer offers to lower R
  bool has_failed_from_crashes_ = false;  // after that, it no longer invites crashes
  LastEvent last_;
  distributed::LatencyProfile latency_ = distributed::LatencyProfile::lnkd_ssd;
  double node_percent_ = 99;
  distributed::QuorumKind quorum_kind_ = distributed::QuorumKind::sloppy;
  inline static distributed::MeasuredWars measured_;  // a cache that all runs share
};

}  // namespace microsims
