#pragma once
// A bank account replicated across two sites, each with an ATM.
//
//   ATM A ── 3 replicas ════════╳════════ 2 replicas ── ATM B
//
// Consistency, availability and latency are measured rather than inferred from the mode. They cover
// the requests since the network or the mode last changed. One second of run time is 50 ms.
//
// model.cpp has the controls and what they do, outcome.cpp what became of the requests, and report.cpp
// the events, the metrics and state().

#include <optional>
#include <string>
#include <vector>

#include "replication/pacelc.hpp"
#include "stage/model/news.hpp"
#include "stage/protocol/database_messages.hpp"
#include "stage/protocol/protocol_model.hpp"
#include "stage/protocol/requests.hpp"

namespace microsims {

using distributed::replication::SiteRequest;
using distributed::replication::SiteStudy;
using distributed::replication::TwoSites;

inline constexpr const char* site_letters[] = {"A", "B"};
inline constexpr int withdrawal_at[] = {100, 50};  ///< in dollars, by ATM

class CapTheorem : public ProtocolModelOf<CapTheorem, TwoSites> {
 public:
  explicit CapTheorem(std::uint64_t seed);

  const TwoSites& sites() const { return protocol_; }
  /// The average results of the current rules.
  SiteStudy study() const { return study_of(protocol_.rules()); }
  /// The same for other rules at the current distance. Cached, because experiments ask every frame.
  SiteStudy study_of(const distributed::replication::SiteRules& rules) const;
  /// What CP mode does without a majority, even while the mode is AP.
  distributed::replication::Otherwise otherwise() const { return otherwise_; }
  bool is_cp() const { return choice_ == Choice::cp; }
  bool full() const { return protocol_.requests().size() >= request_limit / 2; }
  double uncertainty_ms() const { return uncertainty_ms_; }

  /// Whether any request has finished under the current network and rules.
  bool measured() const { return protocol_.measured().requests > 0; }
  bool consistent() const { return protocol_.measured().linearizable; }
  bool available() const { return protocol_.measured().answered_share() == 1; }
  bool is_cut() const { return protocol_.cut() != distributed::replication::Cut::none; }
  bool is_up(NodeId node) const { return !is_down_[node]; }
  /// The id of the toggle that crashes and restarts a replica.
  static std::string node_control(NodeId node);
  /// "Replica 1"
  static std::string replica_name(NodeId node);
  /// Whether a read has succeeded. Until one has, consistency can't be judged.
  bool has_read() const;
  /// Whether each site has a withdrawal that the other lacks.
  bool diverged() const;
  /// Whether local writes have split the account in two, or healing has just dropped one of them.
  /// That violates consistency even before a read reveals it.
  bool has_conflict() const;
  /// The latest request since the network or the mode changed. Null if there is none.
  const SiteRequest* last_request() const;
  /// The request in progress, or else the one that ended last, which may not be the one made last.
  const SiteRequest* last_active() const;
  /// Whether the request was made after the network or the mode last changed.
  bool is_measured(const SiteRequest& request) const {
    return index_of(request) >= protocol_.first_measured();
  }
  bool is_of_this_mode(const SiteRequest& request) const {
    return index_of(request) >= meters_.first_request;
  }
  /// Whether a read began before a newer write had finished.
  bool has_raced_a_write(const SiteRequest& read) const;
  /// Whether a partition separates two balances, each with a paid withdrawal that the other lacks.
  bool has_split_account() const;
  /// Whether a withdrawal returned an error although its new balance had gone out to the replicas.
  static bool has_failed_after_sending(const SiteRequest& request) {
    return request.writes && request.outcome == SiteRequest::error && request.version != 0;
  }
  /// The latest withdrawal that returned an error, yet that both sites have deducted. Null if there is none.
  const SiteRequest* failed_write_in_effect() const;
  /// The balance that a stale read got, less the withdrawals that it missed.
  int correct_balance(const SiteRequest& read) const {
    return balance(read.value) - missing(read.missed, read.value);
  }
  /// Whether a majority read was stale, which takes a write that didn't wait for a majority.
  bool has_missed_ap_write(const SiteRequest& read) const;
  /// How the latest conflict was resolved, unless the network or the mode has changed since.
  struct Resolution {
    Time at = 0;
    int lost = 0;  // in dollars; 0 if the writes were merged
  };
  const std::optional<Resolution>& resolution() const { return resolution_; }
  /// The responses that prove that the history isn't linearizable.
  const std::string& witness() const { return witness_; }
  /// Whether this write merges two conflicting values, rather than coming from a customer.
  bool is_merged(const SiteRequest& request) const {
    return request.writes && protocol_.both(request.value).newer != 0;
  }

  /// The scene's meters: consistency, availability and the latest latency. Only a change of mode
  /// clears them, since a crash or a healed link doesn't undo a violation.
  std::vector<News> guarantees() const;
  /// The cash that was paid, and what the bank deducted for it.
  std::vector<News> books() const;
  /// The latency of the latest stale read, and of the latest fresh one.
  std::vector<News> last_reads() const;
  /// How many round trips between the sites a finished request took.
  Time round_trips_of(const SiteRequest& request) const {
    return (request.ended - request.called) / (2 * protocol_.link());
  }
  /// Whether time has stopped after a withdrawal, so that the learner's next request can race it.
  bool is_paused() const;

  struct Replica {
    std::uint32_t value = 0;
    bool was_read = false;     // by the latest request
    bool was_written = false;  // before the ATM paid, by the write that this request made or read
    bool was_old = false;      // when that read first asked it
    bool conflicts = false, is_behind = false;
    Text remark{};  // "new", "old" or "conflict"
    bool is_in_both() const { return was_read && was_written; }
  };
  Replica replica(NodeId node) const;
  NodeId replicas_needed(std::uint32_t client) const;

  /// The total that both ATMs have paid out.
  int cash_paid() const;
  int opening_balance() const { return opening_; }
  /// The balance with the highest version, which is the one that will last.
  int newest_balance() const;
  /// Whether an ATM writes back the balance that it last read, less the withdrawal.
  bool reads_then_writes() const { return withdrawal_ == Withdrawal::read_then_write; }
  bool can_withdraw(std::uint32_t client) const;
  /// An ATM's latest request. Null if it has made none.
  const SiteRequest* last_request_at(std::uint32_t client) const;
  /// What an ATM's screen shows. Only a receipt survives a change of network or mode.
  News screen_of(std::uint32_t client) const;
  /// The request whose outcome is on that screen, if any, and what went wrong with it.
  const SiteRequest* shown_at(std::uint32_t client) const;
  Text problem_at(std::uint32_t client) const;

  /// The latest event.
  const News& news() const { return news_; }
  /// Whether that is a change of mode.
  bool has_new_mode() const { return news_.words == news_of_rules().words; }
  /// "3", or "1+2" for a merged value.
  std::string value_label(std::uint32_t value) const;
  /// The balance that a register value stands for.
  int balance(std::uint32_t value) const { return opening_ - withdrawn({value}); }
  std::string money(std::uint32_t value) const { return dollars(balance(value)); }
  static std::string dollars(int amount);
  /// How long a finished request took: "81 ms".
  static std::string latency_of(const SiteRequest& request);
  static Text description_of(SiteStudy::Fate fate);
  /// These are in milliseconds.
  double round_trip() const;
  double longest_wait() const;

  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  double time_scale() const override;

  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::string arrow_label(const Message& message) const override;

 protected:
  void declare() override;
  int lane_of(NodeId node, NodeId other) const override;
  void record_new_events(Milliseconds at) override;
  Time next_event_time() const override;

 private:
  enum class Choice : std::uint8_t { cp, ap };
  enum class CutKind : std::uint8_t { both_ways, one_way, partial };
  enum class Healing : std::uint8_t { last_write_wins, keep_both };
  enum class Regions : std::uint8_t { ireland, oregon, tokyo, sydney, farthest };
  enum class Withdrawal : std::uint8_t { atomic, read_then_write };

  std::size_t index_of(const SiteRequest& request) const {
    return static_cast<std::size_t>(&request - protocol_.requests().data());
  }
  int withdrawn(std::initializer_list<std::uint32_t> values) const {
    return static_cast<int>(protocol_.withdrawn(values));
  }
  /// The total of the withdrawals that one value includes and another lacks.
  int missing(std::uint32_t of, std::uint32_t in) const {
    return withdrawn({of, in}) - withdrawn({in});
  }
  void declare_experiments();
  void request(const char* id, Text label, std::uint32_t client, bool writes);
  void send(std::uint32_t client, bool writes);
  void change_rules();
  void cut();
  void heal();
  void set_network(distributed::replication::Cut cut, std::string headline);
  void set_up(NodeId node, bool up);
  bool is_last_up_at_site(NodeId node) const;
  /// A read waits for the pause, because one that overlaps the withdrawal may return either balance.
  bool is_about_to_pause() const;
  void begin_to_measure(News news);
  News news_of_rules() const;
  void write_value(Json& json, std::uint32_t value) const;
  void update_meters();
  void find_witness();
  void record_event(const distributed::replication::SiteEvent& event);

  Choice choice_ = Choice::cp;
  distributed::replication::Otherwise otherwise_ = distributed::replication::Otherwise::error;
  CutKind cut_kind_ = CutKind::both_ways;
  Withdrawal withdrawal_ = Withdrawal::atomic;
  Healing healing_ = Healing::last_write_wins;
  Regions regions_ = Regions::ireland;
  int uncertainty_ms_ = 7;
  bool is_down_[TwoSites::nodes] = {};
  int opening_ = 500;
  std::optional<std::size_t> pausing_request_;  // see is_paused()
  bool has_lost_write_ = false;                 // since the network or the mode changed
  Time changed_at_ = 0;                         // when the network or the mode last changed
  struct Meters {
    std::size_t first_request = 0;         // in this mode
    Text violation{};                      // why consistency was violated, if it was
    std::optional<bool> has_served_all{};  // empty until a request has finished
    std::string latency{};                 // of the latest request, if it succeeded
  } meters_;
  std::optional<Resolution> resolution_;
  News news_, replies_[2];
  distributed::replication::SiteEvent::Kind last_{};
  std::string witness_;
};

}  // namespace microsims
