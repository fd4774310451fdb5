#pragma once
// One table of users, sharded by two strategies at once so that they can be compared. Side 0 uses
// the selected strategy and side 1 another one. Every action applies to both.
//
//        Directory ── Router               a query goes to every shard that might have its rows,
//         ┌────┬────┬───┴──┬────┬────┐     and waits for the slowest
//        [··] [··] [··]   [··] [··] [··]
//            side 0           side 1
//
// Resharding changes the state immediately, and the rows then take a few seconds to travel. Changing
// the strategy, the shard key or the row count rebuilds the table, which doesn't count as moving.
//
// Messages only illustrate what has already been decided, so faults can't be injected into them.
// They follow a script rather than core's network, because an interrupted message must arrive
// immediately instead of getting lost.

#include <algorithm>
#include <concepts>

#include "sharding/router.hpp"
#include "sharding/sharded_table.hpp"
#include "stage/model/model.hpp"

namespace microsims {

/// A schedule for rows that leave one after another, evenly over `spread`, and each take `travel_time` to
/// arrive. The first leaves after `wait`, so that the reader can see which ones will move.
struct Departures {
  std::uint32_t count = 0;
  Milliseconds wait = 0ms, spread = 1200ms, travel_time = 800ms;

  Milliseconds departs(std::uint32_t i) const {
    return wait + (count > 0 ? spread * i / count : 0ms);
  }
  std::uint32_t departed(Milliseconds by) const {
    if (by < wait) return 0;
    const auto so_far = ((by - wait + 1ms) * count + spread - 1ms) / spread;
    return static_cast<std::uint32_t>(std::min<std::int64_t>(so_far, count));
  }
  std::uint32_t landed(Milliseconds by) const { return departed(by - travel_time); }
  Milliseconds end() const { return count > 0 ? departs(count - 1) + travel_time : 0ms; }
};

class ShardingStrategies : public ModelOf<ShardingStrategies> {
 public:
  using NodeId = distributed::NodeId;
  using Kind = distributed::ShardedTable::Change::Kind;

  static constexpr int fewest_shards = 3, most_shards = 8;
  static constexpr double zipf_exponent = 1;  // of the users' names
  static constexpr std::uint32_t fewest_rows = 60, most_rows = 100'000;
  /// Up to this many rows are listed and drawn individually.
  static constexpr std::uint32_t rows_to_show = 1000;
  /// Response times in ms. The scene shows them `slow_motion` times slower.
  static constexpr double slow_ms = 100, fast_ms = 5, fast_most_ms = 15;
  static constexpr int slow_motion = 20;
  /// From the router to a shard, or back.
  static constexpr Microseconds hop = 300'000us;

  /// The last query: which shards it went to, and when each received and answered it.
  struct Asked {
    distributed::UserQuery query;
    distributed::Router::Route route{};
    struct Shard {
      NodeId id;
      double ms;
      Microseconds asked, answered;
    };
    std::vector<Shard> shards{};
    std::vector<Shard> beside{};  // the same for side 1
    std::uint32_t found = 0;
    bool both_places = false;  // the row is moving, so both shards are queried
    double slowest_ms = 0;
    Microseconds over = 0us;  // when the last message arrives

    bool failed() const { return shards.empty(); }
    const std::vector<Shard>& of(int side) const { return side == 0 ? shards : beside; }
  };

  explicit ShardingStrategies(std::uint64_t seed);

  /// Readers see shards numbered from 0, so that a remainder names one. The code, control ids and
  /// state() count from 1.
  static constexpr int display_number(std::integral auto shard) {
    return static_cast<int>(shard) - 1;
  }
  static std::string shard_name(int shard);

  const distributed::ShardedTable& table(int side = 0) const { return *sides_[side].table; }
  int shards() const { return table().shards(); }
  /// The time since the last change.
  Milliseconds clock() const { return clock_; }
  bool has_rows_in_flight() const { return clock_ < end_of_moves(); }
  /// Whether users have been inserted.
  bool has_grown() const { return table().users().size() > rows_at_first_; }
  const Departures& departures(int side = 0) const { return sides_[side].departures; }
  std::uint32_t landed(int side = 0) const { return departures(side).landed(clock_); }
  /// Row counts by shard number. A row in flight counts toward the shard that it left, or toward
  /// none without `counts_flying`.
  std::vector<std::size_t> row_counts(int side = 0, bool counts_flying = true) const;
  const std::optional<Asked>& asked() const { return asked_; }
  const Asked::Shard* asked_of(int shard, int side = 0) const;  // null if it wasn't queried
  /// Whether the last query filters rows, and whether this row matches.
  bool query_has_filter() const;
  bool matches_query(std::uint32_t row) const;
  /// Whether a message carries rows from one shard to another.
  static bool moves_rows(const Message& message);
  bool query_in_flight() const;
  bool lookup_failed() const { return asked_ && asked_->failed() && !query_in_flight(); }
  /// Whether the last insert or resharding failed because the directory is down.
  bool change_failed() const { return change_failed_; }
  bool is_directory_down() const { return directory_down_; }
  /// Whether that was the last move.
  bool has_directory_restarted() const { return has_directory_restarted_; }
  const distributed::Router& router() const { return router_; }
  double slow_share() const { return slow_percent_ / 100; }

  /// Whether the shard holds exactly its share of the rows.
  bool has_fair_share(int shard) const {
    return table().counts()[static_cast<std::size_t>(shard)] * static_cast<std::size_t>(shards()) ==
           table().users().size();
  }
  /// The button that moves a country to a shard: "move-3-to-1".
  static std::string move_id(std::uint32_t country, int shard) {
    return phrase({"move-", country + 1, "-to-", shard});
  }

  /// The buttons that split a range after this many keys: "split-after-20".
  static constexpr std::array<std::uint32_t, 8> splits{5, 10, 20, 25, 35, 40, 50, 55};
  static std::string split_id(std::uint32_t keys) { return phrase({"split-after-", keys}); }

  /// The keys that a shard owns: "BR CA US", "16–30". `brief` is the form for the scene.
  std::string contents(int shard, int side = 0, bool brief = false) const;
  /// The hash of a row's shard key, shortened so that a reader can divide it. It leaves the same
  /// remainder as the full hash for any number of shards.
  std::uint64_t hash_of(std::uint32_t row, int side) const;
  /// Whether a side places rows by hash % N.
  bool uses_modulo(int side) const;
  /// A shard's rows, relative to its fair share.
  double load_factor(int shard, int side = 0) const;
  /// How well the shard key spreads the load.
  struct KeyAssessment {
    int hot = 0;                  // the shard that is or will be overloaded, or 0
    bool takes_new_rows = false;  // nearly all of them; otherwise it has too many already
  };
  KeyAssessment assess_key(int side = 0) const;
  /// A hot spot that the reader can see: a shard that took every new row, or one that a skewed key
  /// has overfilled.
  struct HotSpot {
    int shard;
    bool is_skewed;
  };
  std::optional<HotSpot> hot_spot(int side) const;
  /// Whether the shard is that hot spot, or another one that a skewed key has overfilled.
  bool is_hot(int shard, int side) const;
  /// Whether the last query or insert went to this shard.
  bool was_contacted(int shard, int side) const;
  int shards_contacted(int side) const;
  bool has_remote_join(int side) const;
  /// The results so far of a join, inserts, a directory outage and a new shard, which the design
  /// puzzle runs in that order until one fails.
  std::array<Tone, 4> design_tests() const;
  /// The last query's condition, and a description of its outcome. Both are empty without a query.
  std::string condition() const;
  std::string answer() const;
  /// How many rows the last change moved or inserted.
  std::string change_summary() const;
  std::vector<Metric> lookups() const;

  // Results for the experiments, computed on first use.

  struct Comparison {
    std::array<distributed::Method, 7> methods;  // on a separate table of 10,000 rows
    std::array<distributed::Fullest, 4> keys;    // on this table
  };
  const Comparison& comparison() const;
  /// The share of 5,000 simulated queries that hit a slow shard, for each fan-out.
  static constexpr std::array shards_asked{1, 10, 25, 50, 75, 100};
  const std::array<double, 6>& fan_out() const;

  Milliseconds busy_for() const override;
  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  double time_scale() const override;
  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;

 protected:
  void declare() override;
  void simulate(Milliseconds time) override;
  void reset_scene() override { start_over(); }

 private:
  struct Side {
    std::optional<distributed::ShardedTable> table;
    Departures departures{};
  };

  void declare_rows();
  void declare_methods();
  void declare_directory();
  bool is_skewed(int shard, int side) const;
  void keep_sides_distinct();
  distributed::Scheme scheme(int side) const;
  bool is_compared(distributed::Strategy strategy) const {
    return scheme_.strategy == strategy || beside_ == strategy;
  }
  void add_shard();
  bool try_change();
  void forget_outcome();
  Milliseconds end_of_moves() const;
  void declare_moves();
  void start_over();
  void rebuild();
  void animate_change();
  void set_up_router();
  void run_query();
  Microseconds ask_directory(const distributed::Router::Route& route, Microseconds at);

  Microseconds send(Message message, Microseconds sent, Microseconds latency);
  void send_rows();
  void play(Microseconds until);
  void flush_messages(bool rows_too);

  std::uint64_t seed_;
  distributed::Scheme scheme_;
  distributed::Strategy beside_ = distributed::Strategy::range;
  // The previous pair, so that keep_sides_distinct() can tell which side changed.
  distributed::Strategy compared_[2] = {distributed::Strategy::hash, distributed::Strategy::range};
  int shards_at_first_ = 4;
  double rows_at_first_ = fewest_rows, slow_percent_ = 1, cache_percent_ = 50;
  distributed::QueryKind query_kind_ = distributed::QueryKind::one_key;
  bool directory_down_ = false, shards_redirect_ = false, change_failed_ = false;
  bool has_directory_restarted_ = false;  // in the last move

  distributed::Generator rng_;
  Side sides_[2];
  Milliseconds clock_ = 0ms;
  std::optional<Asked> asked_;
  std::vector<Message> script_;  // pending messages in send order; unsent ones have number 0
  distributed::Router router_;

  mutable std::optional<Comparison> comparison_;
  mutable std::optional<std::array<double, 6>> fan_out_;
  mutable std::optional<double> expected_hit_rate_;
};

}  // namespace microsims
