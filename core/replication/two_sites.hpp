#pragma once
// One register replicated across two sites, with a client at each. The link between the sites can
// be healthy, slow or partitioned. Records the responses and checks them for linearizability.
//
//   TwoSites sites(42);
//   sites.cut(Cut::whole);
//   sites.write(0);                               // client 0, at the larger site
//   sites.read(1);                                // client 1, at the other
//   sites.advance_to(seconds(1));
//   sites.requests()[1].outcome;                  // error: client 1 reaches no majority
//   sites.measured().linearizable;                // true
//
//   client 0 ─ 0 1 2 ═══════ link ═══════ 3 4 ─ client 1
//
// A request needs answers either from a majority of the five nodes or only from its own site:
//
//   majority   A read asks all nodes, takes the newest version, and returns it once a majority has
//              it. A write asks first too, so that it stores nothing if no majority answers. So
//              answers never contradict each other: this is the register of H. Attiya, A. Bar-Noy
//              and D. Dolev, "Sharing Memory Robustly in Message-Passing Systems",
//              JACM 42(1), 1995.
//   site       The first answer from the client's own site is enough. The other site gets the write
//              as soon as the network lets it through. Of two concurrent writes, the later one
//              wins. With keep_both(), the client whose write would be lost instead writes a merged
//              value that holds both.
//
// A withdrawal is a read-modify-write. It checks the value that it would follow, and in the same step
// is either stored or declined. With majorities, that takes consensus on the order of the writes,
// which is assumed here rather than simulated. A site alone knows only its own value.
//
// The replicas are those of leaderless.hpp. A write that is stored later is newer, as if all clocks
// agreed (see commit_wait.hpp).

#include <array>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <optional>
#include <vector>

#include "../history/operation.hpp"
#include "../random/generator.hpp"
#include "leaderless.hpp"

namespace distributed::replication {

/// The answers that a request needs.
enum class Needs : std::uint8_t { majority, site };

/// What happens to a request that has no majority after TwoSites::patience(): it fails, keeps
/// waiting, or falls back to its own site's answer.
enum class Otherwise : std::uint8_t { error, waits, site };

struct SiteRules {
  Needs writes = Needs::majority, reads = Needs::majority;
  Otherwise otherwise = Otherwise::error;

  friend bool operator==(const SiteRules&, const SiteRules&) = default;
};

/// Which messages between the sites are lost.
enum class Cut : std::uint8_t {
  none,
  whole,
  one_way,  ///< messages from the smaller site to the larger
  partial   ///< all except those to or from node 2, which stays linked to all nodes
};

struct SiteWithdrawal {
  std::uint32_t amount = 0;
  std::int64_t limit = 0;  ///< the most that this and the withdrawals that it follows may total
  /// A value that the client read earlier. If set, the write follows that value blindly instead.
  std::optional<std::uint32_t> from{};
};

struct SiteRequest {
  enum Outcome : std::uint8_t { waiting, ok, error };

  std::uint32_t client = 0;
  bool writes = false;
  Outcome outcome = waiting;
  bool alone = false;         ///< it is a site write, or fell back to its own site
  bool overdue = false;       ///< it timed out but kept waiting (Otherwise::waits)
  std::uint32_t missed = 0;   ///< for a stale read, the acknowledged value that it missed; else 0
  std::uint32_t value = 0;    ///< the value written or read
  std::uint32_t version = 0;  ///< the value's version in cluster(); 0 for a write never stored
  /// For a stored write, the value that it follows: the newest that its client knew of or, with a
  /// majority, the last majority write that hadn't failed, if that is newer.
  std::uint32_t follows = 0;
  Time called = 0, ended = simulation::never;
  SiteWithdrawal withdrawal{};

  /// A declined withdrawal stores nothing, so it ends as a read of the value that it checked.
  bool is_declined() const { return withdrawal.amount > 0 && !writes; }
};

/// An event reported by take_events(). Sending a request does not produce one.
struct SiteEvent {
  enum Kind : std::uint8_t {
    answered,
    refused,
    overdue,  ///< a request timed out but keeps waiting
    lost,     ///< a concurrent write overwrote an acknowledged one
    merged,   ///< a client has written two values as one, to keep both
    agreed    ///< all nodes have converged after a partition
  };
  Kind kind;
  Time at;
  std::size_t request = 0;
  std::uint32_t value = 0, other = 0;  ///< for `lost`: the old value, and the one that replaced it
};

class TwoSites {
 public:
  static constexpr NodeId nodes = 5, larger = 3, majority = 3;
  static constexpr Time beside = simulation::milliseconds(5);  ///< one way within a site
  /// The linearizability check covers at most this many of the most recent requests, plus earlier
  /// writes that they may have read.
  static constexpr std::size_t most_judged = 200;

  explicit TwoSites(std::uint64_t seed);

  const Leaderless& cluster() const { return cluster_; }
  Leaderless& cluster() { return cluster_; }
  static std::size_t size() { return nodes; }
  Time now() const { return cluster_.now(); }

  /// The one-way latency between the sites, initially 40.5 ms. set_link() throws
  /// std::invalid_argument unless it is above 0 and at most an hour.
  Time link() const { return link_; }
  void set_link(Time one_way);
  /// The client's timeout for each phase of a majority request: three one-way latencies between the
  /// sites, plus a small margin.
  Time patience() const { return 3 * link_ + 4 * beside; }

  /// Applies to requests that are made from now on.
  void change(const SiteRules& rules);
  const SiteRules& rules() const { return rules_; }
  void keep_both(bool keep) { keeps_both_ = keep; }

  void cut(Cut cut);
  void heal() { cut(Cut::none); }
  Cut cut() const { return cut_; }
  /// How many nodes can exchange messages with a client now.
  NodeId reached(std::uint32_t client) const;

  /// These return the request's index in requests(), and throw std::out_of_range unless `client` is 0
  /// or 1 and `from` has been written.
  std::size_t write(std::uint32_t client) { return request(client, true); }
  std::size_t read(std::uint32_t client) { return request(client, false); }
  std::size_t withdraw(std::uint32_t client, const SiteWithdrawal& withdrawal);
  /// Both clients write and read at random for `duration`, each about every 60 ms. Throws
  /// std::out_of_range if that is more than a day.
  void steady(Time duration);

  const std::vector<SiteRequest>& requests() const { return requests_; }
  /// The newest value at a site. Writes store 1, 2, ..., and the initial value is 0.
  std::uint32_t value(std::uint32_t site) const;
  /// The two values that a merged value keeps, the older one first; both are 0 if `value` is not
  /// merged.
  struct Both {
    std::uint32_t older = 0, newer = 0;
  };
  Both both(std::uint32_t value) const;
  /// The total of the withdrawals that any of these values includes. Throws std::out_of_range for a
  /// value above the last that was written.
  std::int64_t withdrawn(std::initializer_list<std::uint32_t> values) const;

  /// Measured over the requests since the last change of the network or the rules.
  struct Measured {
    bool linearizable = true;
    int requests = 0;  ///< requests that have ended or are overdue
    int answered = 0;  ///< requests that ended without an error
    double answered_share() const { return requests > 0 ? double(answered) / requests : 1; }
  };
  const Measured& measured() const { return measured_; }
  /// The index in requests() of the first measured request, or of the next request if none has been
  /// measured yet.
  std::size_t first_measured() const { return first_; }
  /// The indexes in requests() of the requests that are checked for linearizability: the measured
  /// ones (up to `most_judged`), and earlier writes that they may have read. Reads without a result
  /// and writes that were never stored are left out.
  std::vector<std::size_t> judged() const;
  history::History history() const;

  /// Whether nothing more will happen without further calls.
  bool settled() const;
  /// Whether all five nodes have the same version.
  bool agrees() const;
  /// When the next event is due; `never` if there is none.
  Time next_event() const;
  /// Simulates up to `time`, in steps of any size.
  void advance_to(Time time);

  /// The events since the last call.
  std::vector<SiteEvent> take_events();

 private:
  // A request in progress: a query phase and then, for a write, a store phase.
  struct Round {
    std::size_t request;
    Needs needs;
    Otherwise otherwise;
    bool stores = false;
    std::uint32_t number = 0;    // the number of the read or write in cluster_
    std::uint32_t expected = 0;  // the newest version acknowledged when the request began
    Time until = 0;
  };
  struct Coming {
    Time at;
    std::uint32_t client;
    bool writes;
  };
  // Where a version came from: the request that wrote it, and for each client, the version of its
  // latest write that this one includes. A merge is no client's write, so merging two versions that
  // include the same writes is never needed.
  struct Origin {
    std::size_t request;
    std::array<std::uint32_t, 2> includes;
  };

  Round begun(std::uint32_t client, bool writes, Needs needs);
  std::size_t request(std::uint32_t client, bool writes, const SiteWithdrawal& withdrawal = {});
  void ask(Round& round);
  void store(Round& round, std::uint32_t before, std::uint32_t also = 0);
  bool try_store(Round& round, std::uint32_t before);
  void again(Round& round);
  bool take_answers(Round& round);
  bool go_on(Round& round);
  bool time_out(Round& round);
  bool reaches_majority(std::uint32_t client) const { return reached(client) >= majority; }
  std::uint32_t value_of(std::uint32_t version) const;
  const SiteRequest& write_of(std::uint32_t version) const {
    return requests_[origins_[version - 1].request];
  }
  bool has_failed(std::uint32_t version) const;
  void end(const Round& round, SiteRequest::Outcome outcome);
  void note();
  void note_site(std::uint32_t site);
  void begin_measure();
  std::uint32_t version(std::uint32_t site) const;
  std::array<std::uint32_t, 2> included_in(std::uint32_t version) const;
  bool covers(std::uint32_t version, std::uint32_t other) const;
  std::uint32_t last_majority_write(std::uint32_t at_least) const;

  Generator rng_;
  Leaderless cluster_;
  SiteRules rules_;
  Time link_;
  Cut cut_ = Cut::none;
  bool keeps_both_ = false, apart_ = false;
  std::vector<SiteRequest> requests_;
  std::vector<Round> rounds_;
  std::vector<Coming> coming_;
  std::vector<Origin> origins_;  // indexed by version - 1
  std::array<std::uint32_t, 2>
      seen_{};                          // the newest version that each site has held, or sent alone
  std::map<std::uint32_t, Both> both_;  // by merged value
  std::uint32_t written_ = 0;
  std::size_t first_ = 0;  // index of the first measured request
  Measured measured_;
  std::vector<SiteEvent> events_;
};

}  // namespace distributed::replication
