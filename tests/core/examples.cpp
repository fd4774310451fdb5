// The examples in the headers' first comments, compiled and run as they stand there.
//
//   Example erlang("queueing/erlang.hpp");
//   LINE(const ServerPool pool{4, 1, 5});      // the header has this line
//   FIGURE(utilisation(pool));                 // and this one, followed by its result: 0.8
//
// The figures are only in the headers: each must agree with the result to its last digit. At the end no
// header may have a line with a figure that is not tested here.

#include <catch2/catch_test_macros.hpp>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <type_traits>
#include <vector>

#include "clocks/bounded_clock.hpp"
#include "clocks/lamport_clock.hpp"
#include "clocks/stamp_study.hpp"
#include "clocks/stamped_copies.hpp"
#include "coordination/hand_over.hpp"
#include "coordination/lock_service.hpp"
#include "coordination/session_timeout.hpp"
#include "crdt/or_set.hpp"
#include "crdt/pn_counter.hpp"
#include "crdt/replica_counts.hpp"
#include "election/bully.hpp"
#include "election/bully_process.hpp"
#include "election/electorate.hpp"
#include "election/failover_times.hpp"
#include "election/split_vote.hpp"
#include "failure/swim_detection.hpp"
#include "gossip/convergence.hpp"
#include "gossip/memberlist.hpp"
#include "growth/grown_database.hpp"
#include "growth/scalability.hpp"
#include "growth/shop.hpp"
#include "hash/crc16.hpp"
#include "hash/md5.hpp"
#include "hash/murmur3.hpp"
#include "history/contradiction.hpp"
#include "history/linearizability.hpp"
#include "history/models.hpp"
#include "history/precedence.hpp"
#include "history/visited.hpp"
#include "internal/retries/checkout.hpp"
#include "lag/apply_queue.hpp"
#include "lag/lindley.hpp"
#include "order/bisect.hpp"
#include "partition/balance.hpp"
#include "partition/directory.hpp"
#include "partition/fan_out.hpp"
#include "partition/geographic.hpp"
#include "partition/hash_mod.hpp"
#include "partition/hot_keys.hpp"
#include "partition/jump.hpp"
#include "partition/least_moves.hpp"
#include "partition/list.hpp"
#include "partition/query.hpp"
#include "partition/relative_weights.hpp"
#include "partition/shard_ids.hpp"
#include "queueing/erlang.hpp"
#include "queueing/read_ceiling.hpp"
#include "queueing/read_replicas_law.hpp"
#include "queueing/two_choices.hpp"
#include "quorum/availability.hpp"
#include "quorum/measured_wars.hpp"
#include "quorum/staleness.hpp"
#include "random/distributions.hpp"
#include "repair/hash_tree.hpp"
#include "repair/read_repair.hpp"
#include "repair/replicated_rows.hpp"
#include "replication/commit_wait.hpp"
#include "replication/lag_course.hpp"
#include "replication/log_divergence.hpp"
#include "replication/lost_writes.hpp"
#include "replication/multi_leader.hpp"
#include "replication/pacelc.hpp"
#include "replication/replica_set.hpp"
#include "replication/session_trial.hpp"
#include "sharding/user_query.hpp"
#include "simulation/event_heap.hpp"
#include "text/fill.hpp"
#include "text/phrase.hpp"
#include "workload/schedule.hpp"

using namespace distributed;
using simulation::milliseconds;
using simulation::seconds;
using simulation::Time;

#define LINE(...)             \
  example.find(#__VA_ARGS__); \
  __VA_ARGS__
#define FIGURE(...) example.check(#__VA_ARGS__, (__VA_ARGS__))

namespace {

std::string without_blanks(std::string text) {
  std::erase(text, ' ');
  return text;
}

// The lines "//   code;   // comment" of a header, by their code; blanks do not matter.
std::map<std::string, std::string> lines_of(const std::filesystem::path& header) {
  std::map<std::string, std::string> lines;
  std::ifstream file(header);
  for (std::string line; std::getline(file, line);) {
    if (!line.starts_with("//   ")) continue;
    const std::size_t comment = line.find("// ", 5), end = line.rfind(';', comment);
    if (end == line.npos || end < 5) continue;
    lines.emplace(without_blanks(line.substr(5, end - 5)),
                  comment == line.npos ? "" : line.substr(comment + 3));
  }
  return lines;
}

bool is_figure(const std::string& comment) {
  const std::string begin = comment.substr(0, 1);
  return comment.starts_with("about ") || comment.starts_with("true") ||
         comment.starts_with("false") || begin.find_first_of("-0123456789\"") == 0;
}

std::set<std::string>& lines_held() {
  static std::set<std::string> held;
  return held;
}

// Reads the next number from a text: 26.9, 2/3, 0x31c3. It may be off by half of its last digit.
struct Printed {
  double value, tolerance;
  explicit Printed(std::string& text) {
    const std::size_t begin = text.find_first_of("-0123456789");
    REQUIRE(begin != text.npos);
    const char* const from = text.c_str() + begin;
    char* end = nullptr;
    value = std::strtod(from, &end);
    const std::string digits(from, static_cast<std::size_t>(end - from));
    const std::size_t point = digits.find('.');
    const std::size_t decimals =
        point == digits.npos || point + 1 == digits.size() ? 0 : digits.size() - point - 1;
    tolerance = 0.5000001 * std::pow(10, -static_cast<double>(decimals));
    if (*end == '/') {
      value /= std::strtod(end + 1, &end);
      tolerance = 1e-15;
    }
    text.erase(0, static_cast<std::size_t>(end - text.c_str()));
  }
};

class Example {
 public:
  explicit Example(const char* header)
      : header_(header), lines_(lines_of(std::filesystem::path(CORE_FOLDER) / header)) {}

  std::string find(const std::string& code) {
    INFO(header_ << ": " << code);
    const auto found = lines_.find(without_blanks(code));
    REQUIRE(found != lines_.end());
    lines_held().insert(header_ + found->first);
    return found->second;
  }

  template <typename Value>
  void check(const std::string& code, const std::optional<Value>& value) {
    INFO(header_ << ": " << code);
    REQUIRE(value);
    check(code, *value);
  }

  template <typename Value>
  void check(const std::string& code, const Value& value) {
    std::string comment = find(code);
    INFO(header_ << ": " << code << "   // " << comment);
    if constexpr (std::is_same_v<Value, bool>) {
      CHECK(comment.starts_with(value ? "true" : "false"));
    } else if constexpr (std::is_convertible_v<Value, std::string_view>) {
      CHECK(comment.starts_with('"' + std::string(value) + '"'));
    } else if constexpr (std::is_integral_v<Value>) {
      const bool is_time = std::is_same_v<Value, Time> && comment.find(" ms") != comment.npos;
      const std::string text = std::to_string(is_time ? (value + 500) / 1000 : value);
      CAPTURE(text);
      const bool hexadecimal = comment.starts_with("0x");
      CHECK((hexadecimal ? std::stoull(comment, nullptr, 16) == static_cast<std::uint64_t>(value)
                         : comment.substr(0, comment.find_first_not_of("-0123456789")) == text));
    } else if constexpr (std::is_floating_point_v<Value>) {
      check_next(comment, value);
    } else {
      // A list; the header may end it with "...".
      for (const auto each : value) {
        check_next(comment, static_cast<double>(each));
        if (comment.starts_with(", ...") || comment.starts_with(":") || comment.empty()) break;
      }
    }
  }

 private:
  static void check_next(std::string& comment, double value) {
    const Printed printed(comment);
    CAPTURE(value, printed.value);
    CHECK(std::abs(value - printed.value) <= printed.tolerance);
  }

  std::string header_;
  std::map<std::string, std::string> lines_;
};

void examples_of_clocks() {
  {
    Example example("clocks/lamport_clock.hpp");
    LINE(LamportClock a, b);
    FIGURE(a.tick());
    FIGURE(b.receive(a.now()));
  }
  {
    Example example("clocks/stamped_copies.hpp");
    LINE(StampedCopies copies({milliseconds(40), 0}, Generator{1}));
    LINE(copies.write(0));
    LINE(copies.advance_to(milliseconds(20)));
    LINE(copies.write(1));
    LINE(copies.advance_to(seconds(1)));
    example.find("copies.values(1, Stamp::wall)");
    CHECK(copies.values(1, Stamp::wall) == std::vector<std::size_t>{0});
    example.find("copies.values(1, Stamp::vector)");
    CHECK(copies.values(1, Stamp::vector).size() == 2);
  }
  {
    Example example("clocks/stamp_study.hpp");
    LINE(const StampStudies studies = study_stamps(milliseconds(100)));
    CHECK(studies[0].reversed > 0);
    FIGURE(studies[0].told);
    CHECK(studies[0].lost > 0);
  }
  Example example("clocks/bounded_clock.hpp");
  LINE(const BoundedClock clock);
  FIGURE(clock.uncertainty(0));
  FIGURE(clock.uncertainty(seconds(30) - 1));
}

void examples_of_coordination() {
  using namespace coordination;
  {
    Example example("coordination/lock_service.hpp");
    LINE(LockService service({}, Generator{42}));
    LINE(service.take_lock(0));
    LINE(service.advance_to(seconds(2)));
    LINE(service.pause(0));
    LINE(service.take_lock(1));
    LINE(service.advance_to(seconds(12)));
    LINE(service.resume(0));
    LINE(service.advance_to(seconds(13)));
    FIGURE(service.writes().back().token < service.writes().front().token);
  }
  {
    Example example("coordination/session_timeout.hpp");
    const SessionTimeout timeout{.timeout = 4, .keep_alive = 1};
    FIGURE(timeout.ended_for_nothing(2));
    FIGURE(timeout.without_owner());
  }
  Example example("coordination/hand_over.hpp");
  Generator rng{1};
  FIGURE(hand_over(10, Watch::lock, rng).notifications);
  FIGURE(hand_over(10, Watch::previous, rng).notifications);
}

void examples_of_repair() {
  {
    Example example("repair/replicated_rows.hpp");
    LINE(ReplicatedRows rows({}, Generator{1}));
    LINE(rows.crash(1));
    LINE(rows.write(0));
    LINE(rows.advance_to(seconds(1)));
    FIGURE(rows.hints().size());
    CHECK(rows.differing() == 1);
    LINE(rows.restart(1));
    LINE(rows.advance_to(seconds(2)));
    FIGURE(rows.differing());
  }
  {
    Example example("repair/read_repair.hpp");
    FIGURE(still_old_by_law(1000, 0, 2300));
    FIGURE(still_old_by_law(1000, 1, 2300));
    FIGURE(reads_until_none_is_old(1000, 0));
  }
  Example example("repair/hash_tree.hpp");
  const std::uint64_t key = 7;
  LINE(HashTree a(10), b(10));
  LINE(a.change(key, 0, 1));
  FIGURE(compare(a, b).hashes);
  example.find("compare(a, b).leaves");
  CHECK(compare(a, b).leaves == std::vector{a.leaf_of(key)});
  FIGURE(hashes_by_law(10, 1));
}

void examples_of_crdt() {
  const std::uint32_t replica = 1;
  {
    Example example("crdt/or_set.hpp");
    OrSet<std::string> received;
    received.add("book", 2);
    LINE(OrSet<std::string> cart);
    LINE(cart.add("book", replica));
    LINE(cart.remove("book"));
    LINE(cart.merge(received));
    FIGURE(cart.contains("book"));
  }
  {
    Example example("crdt/pn_counter.hpp");
    const PnCounter received;
    LINE(PnCounter stock);
    LINE(stock.add(replica, +5));
    LINE(stock.add(replica, -2));
    LINE(stock.merge(received));
    FIGURE(stock.value());
  }
  Example example("crdt/replica_counts.hpp");
  LINE(ReplicaCounts counts);
  LINE(++counts[7]);
  FIGURE(counts.at(3));
}

void examples_of_election() {
  using namespace election;
  {
    Example example("election/ballot.hpp");
    LINE(Ballot ballot);
    LINE(ballot.enter(2));
    FIGURE(ballot.grants(2, 1, {1, 5}, {1, 4}));
    LINE(ballot.voted_for = 1);
    FIGURE(ballot.grants(2, 0, {1, 9}, {1, 4}));
    LINE(Votes votes);
    LINE(votes.add(0));
    LINE(votes.add(2));
    FIGURE(votes.count() >= majority_of(3));
  }
  {
    Example example("election/bully.hpp");
    LINE(Bully bully(BullyOptions{}, Generator{42}));
    LINE(bully.crash(4));
    LINE(bully.start_election(0));
    LINE(bully.advance_to(seconds(1)));
    CHECK(bully.coordinator(0) == 3u);
    LINE(bully.coordinator(0));
    FIGURE(bully.messages().total());
  }
  {
    Example example("election/bully_process.hpp");
    LINE(BullyProcess process);
    LINE(process.start(0, 3));
    FIGURE(process.answered(process.round()));
  }
  {
    Example example("election/electorate.hpp");
    LINE(Electorate nodes({.algorithm = ElectionAlgorithm::raft}, Generator{42}));
    LINE(nodes.crash(*nodes.leader()));
    while (!nodes.settled()) nodes.advance_to(nodes.next_event());
    FIGURE(nodes.elections().back().took);
  }
  {
    Example example("election/failover_times.hpp");
    LINE(FailoverTimes one_down(1, 10'000, Generator{42}));
    FIGURE(one_down.mean_ms());
    FIGURE(one_down.within(1500));
    FIGURE(published_failover(1).mean_ms);
  }
  Example example("election/split_vote.hpp");
  FIGURE(split_vote_probability(5, 4, 0.1));
}

void examples_of_failure_and_gossip() {
  using namespace failure;
  using namespace gossip;
  {
    Example example("failure/swim_detection.hpp");
    FIGURE(expected_detection(1.0));
    FIGURE(detection_probability(20));
  }
  {
    Example example("gossip/convergence.hpp");
    FIGURE(expected_curve(Exchange::push, 1000, 2, 0.0, 15));
    FIGURE(push_rounds_lower(1000));
  }
  Example example("gossip/memberlist.hpp");
  FIGURE(retransmit_limit(3, 99));
  FIGURE(suspicion_timeout(4, 1000, 1.0));
}

void examples_of_growth() {
  using namespace distributed::growth;
  {
    Example example("growth/scalability.hpp");
    LINE(const Scalability cores{0.02, 0.00005});
    FIGURE(capacity(cores, 4));
    FIGURE(capacity(cores, 64));
    FIGURE(best_size(cores));
  }
  {
    Example example("growth/shop.hpp");
    LINE(const Demand demand{2000, 0.2, 4e6});
    FIGURE(load_of({}, demand).busy());
    FIGURE(load_of({.index = true}, demand).busy());
    FIGURE(gauges({.index = true}, demand).cost_per_hour);
  }
  Example example("growth/grown_database.hpp");
  LINE(GrownDatabase database({.index = true}, {2000, 0.2, 4e6}, Generator{1}));
  LINE(database.advance_to(seconds(10)));
  CHECK(database.gauges().p99_ms > 0);
  CHECK(database.busy(0) > 0);
}

void examples_of_hash() {
  {
    Example example("hash/crc16.hpp");
    FIGURE(crc16_xmodem("123456789"));
  }
  {
    Example example("hash/md5.hpp");
    LINE(std::uint32_t hash = ketama_hash("test"));
    CHECK(hash == 3446378249);
  }
  Example example("hash/murmur3.hpp");
  LINE(std::int64_t token = cassandra_token("123"));
  CHECK(token == -7468325962851647638);
}

void examples_of_models() {
  using distributed::history::Calls, distributed::history::KeyValueModel;
  {
    Example example("history/checker.hpp");
    struct Counter {
      using State = int;
      using Input = int;
      using Output = int;
      bool step(State& total, const Input& amount, const Output* output) const {
        total += amount;
        return !output || *output == total;
      }
    };
    const Calls<Counter> history{{.input = 2, .output = 2, .call = 0, .answer = 10},
                                 {.input = 3, .output = 3, .call = 20, .answer = 30}};
    FIGURE(decide_linearizable(Counter{}, history).text());
    FIGURE(*first_violation(Counter{}, history));
  }
  Example example("history/models.hpp");
  const Calls<KeyValueModel> history{
      {.input = {KeyValueModel::put, "x", "a"}, .call = 0, .answer = 10},
      {.input = {KeyValueModel::append, "x", "b"}, .call = 20},
      {.input = {KeyValueModel::get, "x"}, .output = "ab", .call = 30, .answer = 40}};
  FIGURE(decide_linearizable(KeyValueModel{}, history).text());
}

void examples_of_history() {
  using distributed::history::contradiction, distributed::history::is_linearizable,
      distributed::history::Operation, distributed::history::Precedence,
      distributed::history::Visited, distributed::history::witness;
  {
    Example example("history/contradiction.hpp");
    const distributed::history::History history{
        {.client = 2, .kind = Operation::write, .value = 1, .call = 0, .answer = 10},
        {.client = 2, .kind = Operation::write, .value = 2, .call = 20, .answer = 99},
        {.client = 0, .kind = Operation::read, .value = 2, .call = 40, .answer = 50},
        {.client = 1, .kind = Operation::read, .value = 1, .call = 60, .answer = 70}};
    LINE(const auto places = contradiction(history, is_linearizable));
    FIGURE(witness(history, places));
  }
  {
    Example example("history/operation.hpp");
    const distributed::history::History history{
        {.client = 0, .kind = Operation::write, .value = 1, .call = 0, .answer = 10},
        {.client = 1, .kind = Operation::read, .value = 0, .call = 12, .answer = 20}};
    FIGURE(is_linearizable(history));
  }
  {
    Example example("history/precedence.hpp");
    LINE(Precedence order(3));
    LINE(order.put(0, 1));
    LINE(order.put(1, 2));
    FIGURE(order.before(0, 2));
    LINE(order.put(2, 0));
    FIGURE(order.contradictory());
  }
  Example example("history/visited.hpp");
  const std::vector<std::size_t> words{1, 2, 3};
  LINE(Visited visited(3));
  CHECK(visited.insert(words));
  FIGURE(visited.insert(words));
}

void examples_of_lag_and_order() {
  {
    Example example("lag/apply_queue.hpp");
    LINE(ApplyQueue follower);
    LINE(follower.commit(0.010));
    LINE(follower.advance(0.004));
    FIGURE(follower.lag());
  }
  {
    Example example("lag/apply_queue_law.hpp");
    LINE(const ApplyLoad load{90, 100});
    FIGURE(lag_exceeds_probability(load, 0.2));
    FIGURE(mean_lag(load));
    FIGURE(drain_time(load, 500));
  }
  {
    Example example("lag/lindley.hpp");
    FIGURE(lindley_waits({1.0, 0.5, 2.0}, {1.2, 0.3, 0.4}));
  }
  Example example("order/bisect.hpp");
  FIGURE(bisect(1, 2, [](double x) { return x * x < 2; }));
  FIGURE(bisect_beyond(1, [](double x) { return x * x < 2e6; }));
}

void examples_of_partition() {
  const std::vector<Node> nodes{{.id = 1, .name = "a"}, {.id = 2, .name = "b"}};
  {
    Example example("partition/balance.hpp");
    const HashModPartitioner cluster{nodes};
    const std::vector<std::string> keys{"alice", "bob"};
    LINE(Balance spread = key_balance(cluster, keys));
    LINE(spread.max_over_mean());
    FIGURE(expected_ring_variation(10, 100));
  }
  {
    Example example("partition/directory.hpp");
    LINE(Directory cluster{LogicalShards{1024, {{.id = 1, .name = "a"}, {.id = 2, .name = "b"}}}});
    LINE(cluster.move("celebrity", 2));
    FIGURE(cluster.owner("celebrity"));
  }
  {
    Example example("partition/fan_out.hpp");
    FIGURE(slow_probability(0.01, 100));
    FIGURE(mean_slowest_exponential(10, 8));
    FIGURE(share_for_slowest(0.99, 100));
  }
  {
    Example example("partition/geographic.hpp");
    LINE(GeographicPartitioner<> cluster);
    LINE(cluster.join({.id = 1, .name = "fra-1", .region = "eu"}));
    LINE(cluster.join({.id = 2, .name = "iad-1", .region = "us"}));
    FIGURE(cluster.owner("eu:alice"));
  }
  {
    Example example("partition/hot_keys.hpp");
    FIGURE(hot_shard_share(0.2, 8));
    FIGURE(hot_shard_share(0.2, 8, 4));
  }
  {
    Example example("partition/jump.hpp");
    const std::uint64_t key = 7;
    LINE(jump_hash(key, 100));
  }
  {
    Example example("partition/least_moves.hpp");
    FIGURE(least_moves_to_even(std::vector<std::size_t>{20, 20, 20}, 60, 4));
    FIGURE(least_moves_to_even(std::vector<std::size_t>{20, 20}, 60, 2));
  }
  {
    Example example("partition/list.hpp");
    LINE(ListPartitioner cluster{{"at", "de", "fr"},
                                 {{.id = 1, .name = "vie"}, {.id = 2, .name = "par"}}});
    LINE(cluster.assign("fr", 2));
    FIGURE(cluster.owner("fr"));
  }
  {
    Example example("partition/logical_shards.hpp");
    LINE(RedisCluster slots{redis_slots, nodes});
    CHECK(slots.shards().size() == 16384);
  }
  {
    Example example("partition/query.hpp");
    const HashModPartitioner cluster{nodes};
    CHECK(shards_asked(cluster, {Query::one_key, "alice"}).size() == 1);
    LINE(shards_asked(cluster, {Query::one_key, "alice"}));
    FIGURE(expected_shards(8, 10));
  }
  {
    Example example("partition/redis_slots.hpp");
    FIGURE(redis_slot("somekey"));
    FIGURE(redis_slot("foo{hash_tag}"));
    FIGURE(redis_key_tag("{user1000}.following"));
  }
  {
    Example example("partition/relative_weights.hpp");
    FIGURE(relative_weights({1, 2, 3}));
    FIGURE(relative_weights({0.1, 0.2, 0.30000000000000004}));
    FIGURE(relative_weights({600, 400}));
  }
  {
    Example example("partition/ring.hpp");
    LINE(Ring ring{{.vnodes = 150}, {{.id = 1, .name = "node-1"}, {.id = 2, .name = "node-2"}}});
    LINE(ring.owner("alice"));
  }
  {
    Example example("partition/shard_ids.hpp");
    const std::uint64_t now = instagram_epoch + 5;
    LINE(const InstagramId id{.milliseconds = now - instagram_epoch, .shard = 5, .sequence = 1});
    LINE(const std::uint64_t number = pack(id));
    FIGURE(instagram_id(number).shard);
  }
  Example example("partition/shard_map.hpp");
  LINE(ShardMap map{16, {{.id = 1, .name = "a"}, {.id = 2, .name = "b"}}});
  CHECK(map.shards_of(1).size() == 8);
  LINE(map.join({.id = 3, .name = "c"}));
  CHECK(map.shards_of(3).size() == 5);
}

void examples_of_queueing() {
  using namespace queueing;
  {
    Example example("queueing/arrivals.hpp");
    LINE(Arrivals arrivals({200}, Generator{42}));
    LINE(Arrivals bursty({200, 1, 4}, Generator{42}));
    CHECK(rate_in_burst(bursty.pattern()) == 1000);
  }
  {
    Example example("queueing/burst_law.hpp");
    LINE(const Bursts bursts{80, 1, 4});
    FIGURE(mean_time_of_bursts(bursts, 100));
  }
  {
    Example example("queueing/erlang.hpp");
    LINE(const ServerPool pool{4, 1, 5});
    FIGURE(utilisation(pool));
    FIGURE(wait_probability(pool));
    FIGURE(mean_time(pool));
    FIGURE(time_quantile(pool, 0.99));
  }
  {
    Example example("queueing/read_ceiling.hpp");
    LINE(const ReadScaling load{1000, 0.9});
    FIGURE(read_ceiling(3, 1000, 250));
    FIGURE(request_ceiling(load, 3));
    FIGURE(speedup(load, 3));
    FIGURE(speedup_limit(load));
  }
  {
    Example example("queueing/read_replicas.hpp");
    LINE(ReadReplicasOptions options);
    LINE(options.traffic = {20000});
    LINE(options.service_rate = 8000);
    LINE(ReadReplicas database(options, Generator{42}));
  }
  {
    Example example("queueing/read_replicas_law.hpp");
    LINE(ReadReplicasOptions options);
    LINE(options.service_rate = 4000);
    LINE(options.traffic = {8000});
    LINE(options.routing = Routing::random);
    LINE(load_of(options, 1));
    CHECK(std::abs(load_of(options, 1).reads - 2400) < 1e-9);
    CHECK(std::abs(load_of(options, 1).writes - 800) < 1e-9);
    FIGURE(mean_time_law(options));
    FIGURE(time_quantile_law(options, 0.99));
    FIGURE(stale_share_law(options));
  }
  {
    Example example("queueing/server.hpp");
    const Time now = 0;
    LINE(Server server);
    LINE(server.add({.request = 7, .work = 250}, now));
    CHECK(server.done_at() == 250);
  }
  Example example("queueing/two_choices.hpp");
  FIGURE(mean_time_of_choices(0.9, 1));
  FIGURE(mean_time_of_choices(0.9, 2));
  FIGURE(queue_at_least_probability(0.9, 2, 5));
}

void examples_of_quorum_and_random() {
  {
    Example example("quorum/availability.hpp");
    FIGURE(write_availability({3, 2, 2}, 0.99));
    LINE(at_least_up_probability(5, 3, 0.9));
  }
  {
    Example example("quorum/measured_wars.hpp");
    LINE(MeasuredWars measured);
    FIGURE(measured.of({3, 1, 1}, LatencyProfile::lnkd_disk).t_visibility(0.999));
  }
  {
    Example example("quorum/rules.hpp");
    LINE(const Quorum quorum{3, 2, 2});
    FIGURE(quorum.consistent());
    FIGURE(quorum.write_tolerance());
  }
  {
    Example example("quorum/staleness.hpp");
    FIGURE(stale_read_probability({3, 1, 1}));
    FIGURE(k_staleness_probability({3, 1, 1}, 10));
  }
  {
    Example example("quorum/wars.hpp");
    LINE(Generator rng{42});
    LINE(Wars wars{{3, 1, 1}, lnkd_disk()});
    LINE(wars.run(rng, 100000));
    FIGURE(wars.fresh_probability(10));
    FIGURE(wars.t_visibility(0.999));
  }
  {
    Example example("random/distributions.hpp");
    Generator rng{1};
    LINE(uniform_below(rng, 6));
  }
  {
    Example example("random/generator.hpp");
    LINE(Generator rng{42});
    LINE(std::uint64_t bits = rng());
    CHECK(bits != rng());
  }
  Example example("random/zipf.hpp");
  Generator rng{1};
  LINE(const Zipf names(100000, 1.0));
  FIGURE(names.probability(1));
  FIGURE(names.share(100));
  LINE(names.draw(rng));
}

void examples_of_clusters() {
  using namespace replication;
  {
    Example example("replication/leaderless.hpp");
    LINE(LeaderlessOptions options);
    LINE(Leaderless cluster(options, Generator{42}));
    LINE(cluster.write(500));
    LINE(cluster.advance_to(seconds(1)));
    LINE(cluster.read());
    LINE(cluster.advance_to(seconds(2)));
    FIGURE(cluster.reads().back().value);
  }
  {
    Example example("replication/multi_leader.hpp");
    LINE(MultiLeaderOptions options);
    LINE(MultiLeader cluster(options, Generator{42}));
    LINE(cluster.write(0, 500));
    LINE(cluster.write(2, 750));
    LINE(cluster.advance_to(seconds(1)));
    FIGURE(cluster.conflicts().size());
    FIGURE(cluster.value(4));
  }
  {
    Example example("replication/pacelc.hpp");
    LINE(const SiteStudy study = SiteStudy::of({Needs::site, Needs::site}, milliseconds(40.5)));
    FIGURE(study.pacelc());
  }
  {
    Example example("replication/replica_set.hpp");
    LINE(ReplicaSet set(42));
    LINE(set.write());
    LINE(set.advance_to(set.now() + milliseconds(12)));
    LINE(set.read(2));
    LINE(set.advance_to(set.now() + milliseconds(10)));
    FIGURE(set.outcome(set.cluster().reads().back()).stale);
  }
  Example example("replication/two_sites.hpp");
  LINE(TwoSites sites(42));
  LINE(sites.cut(Cut::whole));
  LINE(sites.write(0));
  LINE(sites.read(1));
  LINE(sites.advance_to(seconds(1)));
  CHECK(sites.requests()[1].outcome == SiteRequest::error);
  FIGURE(sites.measured().linearizable);
}

void examples_of_replication() {
  using namespace replication;
  Generator rng{42};
  {
    Example example("replication/commit_wait.hpp");
    FIGURE(misordered_by_law(7, 0));
    FIGURE(misordered_by_law(7, 14));
  }
  {
    Example example("replication/lag_course.hpp");
    const SingleLeader cluster({}, rng);
    const Time from = 0;
    LINE(lag_course(cluster, 2, from, cluster.now(), 100));
    CHECK(lag_course(cluster, 2, from, cluster.now(), 100).size() == 101);
  }
  {
    Example example("replication/log_divergence.hpp");
    const std::vector<int> a{1, 2, 3}, b{1, 2}, c{1, 4};
    FIGURE(common_length(a, b));
    FIGURE(contradict(a, b));
    FIGURE(contradict(a, c));
    FIGURE(merged<int>({&a, &c}, std::less{}));
  }
  {
    Example example("replication/lost_writes.hpp");
    FIGURE(expected_lost_writes(200, 0.05));
    FIGURE(none_lost_probability(200, 0.05));
  }
  {
    Example example("replication/remedies.hpp");
    FIGURE(leader_read_share(0.1, 60));
    FIGURE(mean_position_wait({80, 100}, 0.02));
  }
  Example example("replication/session_trial.hpp");
  LINE(const SessionLoad load{.apply = {80, 100}, .ways = {0.02, 0.04}, .read_after = 0.05});
  LINE(const SessionTrial none = try_session(load, Remedy::none, 1000, rng));
  CHECK(std::abs(none.missed - missed_by_law(load)) < 0.06);
  FIGURE(missed_by_law(load));
}

void examples_of_internal_headers() {
  {
    using retries::Checkout, retries::Dedupe, retries::Lose, retries::Operation, retries::OrderId;
    Example example("internal/retries/checkout.hpp");
    LINE(Checkout checkout{{.dedupe = Dedupe::none, .lose = Lose::reply}, Generator{1}});
    LINE(const OrderId order = checkout.pay());
    LINE(checkout.advance_to(simulation::seconds(1)));
    FIGURE(checkout.count(order, Operation::charge));
  }
  {
    using workload::parse_schedule, workload::Schedule;
    Example example("workload/schedule.hpp");
    LINE(Schedule schedule = parse_schedule("t1000.100_g200.1_R300.400.0.1_g500.1").value());
    LINE(schedule.faults.clear());
    FIGURE(schedule_text(schedule));
  }
}

void examples_of_the_rest() {
  {
    Example example("sharding/user_query.hpp");
    const Users users{42, 60, 1};
    const std::uint32_t row = 3;
    Generator rng{42};
    LINE(UserQuery query = any_query(QueryKind::range, users, Column::user_id, row, rng));
    query.low = 11;
    query.high = 21;
    FIGURE(query.condition());
    FIGURE(query.rows(users));
  }
  {
    Example example("simulation/event_heap.hpp");
    using simulation::EventHeap;
    LINE(EventHeap heap);
    FIGURE(heap.push(seconds(2)));
    FIGURE(heap.push(seconds(1)));
    FIGURE(heap.pop());
    FIGURE(heap.push(seconds(3)));
  }
  {
    using namespace simulation;
    Example example("simulation/node_clock.hpp");
    LINE(const NodeClock clock{.offset = seconds(1), .drift = 0.25});
    example.find("clock.read(seconds(4))");
    CHECK(clock.read(seconds(4)) == seconds(6));
    example.find("clock.due(seconds(4), seconds(5))");
    CHECK(clock.due(seconds(4), seconds(5)) == seconds(8));
  }
  {
    using namespace simulation;
    Example example("simulation/network.hpp");
    LINE(Network network(5, Latency::uniform(milliseconds(5), milliseconds(15))));
    LINE(network.partition({{0, 1}, {2, 3, 4}}));
    FIGURE(network.connected(0, 2));
  }
  {
    using simulation::to_seconds;
    Example example("simulation/time.hpp");
    LINE(Time timeout = seconds(10));
    LINE(double shown = to_seconds(timeout));
    CHECK(shown == 10);
  }
  {
    Example example("text/fill.hpp");
    FIGURE(fill("{up} of {all} nodes {up|is|are} up", {{"all", 5}, {"up", 1}}));
  }
  Example example("text/phrase.hpp");
  const int nodes = 5;
  FIGURE(phrase({"node ", 3, " of ", nodes, ": load ", 1.5}));
}

}  // namespace

TEST_CASE("Examples in headers compile, and give the results stated there", "[examples]") {
  examples_of_clocks();
  examples_of_coordination();
  examples_of_crdt();
  examples_of_election();
  examples_of_failure_and_gossip();
  examples_of_growth();
  examples_of_hash();
  examples_of_history();
  examples_of_models();
  examples_of_lag_and_order();
  examples_of_partition();
  examples_of_queueing();
  examples_of_quorum_and_random();
  examples_of_clusters();
  examples_of_repair();
  examples_of_replication();
  examples_of_internal_headers();
  examples_of_the_rest();

  const std::filesystem::path core(CORE_FOLDER);
  for (const auto& file : std::filesystem::recursive_directory_iterator(core)) {
    const std::string header = std::filesystem::relative(file.path(), core).generic_string();
    if (!header.ends_with(".hpp")) continue;
    for (const auto& [code, comment] : lines_of(file.path())) {
      INFO("tests/core/examples.cpp lacks a line of " << header << ": " << code);
      CHECK((!is_figure(comment) || lines_held().contains(header + code)));
    }
  }
}
