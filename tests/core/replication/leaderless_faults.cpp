#include <set>

#include "database_faults.hpp"
#include "replication/leaderless.hpp"

namespace leaderless_faults {

using namespace database_faults;
using enum ConflictPolicy;

// Each write's value is a bit of its own, so a counter's value shows which writes it has.
struct Run : Leaderless {
  Run(const LeaderlessOptions& given, Generator rng) : Leaderless(given, rng), options(given) {}

  struct Asked {
    std::int64_t acknowledged = 0;  // the writes that were, when the read began
    std::uint32_t newest = 0;
    bool overlaps = true;  // its quorum overlaps that of each of them
  };

  LeaderlessOptions options;
  std::vector<std::size_t> quorums;  // of the writes
  std::vector<std::int64_t> known;   // by write: those that it supersedes
  std::int64_t known_by_client[3] = {};
  std::vector<Asked> asked;
};

constexpr std::size_t most_writes = 62;  // there are no more bits

Run draw_cluster(Draw& draw) {
  LeaderlessOptions options;
  options.nodes = draw.number<std::size_t>("nodes", 1, 5);
  options.clients = draw.number<std::size_t>("clients", 1, 3);
  options.write_quorum = draw.number<std::size_t>("W", 1, options.nodes);
  options.read_quorum = draw.number<std::size_t>("R", 1, options.nodes);
  options.write_targets = draw.number("write targets", options.write_quorum, options.nodes);
  options.read_targets = draw.number("read targets", options.read_quorum, options.nodes);
  options.read_repair = draw.flag("read repair");
  options.anti_entropy_interval = draw.time("anti-entropy", {never, milliseconds(50), seconds(1)});
  options.client_link = draw.latency("client link", milliseconds(20));
  options.link = draw.latency("link", milliseconds(40));
  options.loss = draw.one_of("loss", {0., 0., 0.2});
  const ConflictPolicy policy = draw.one_of("policy", {last_write_wins, crdt, application});
  if (draw.number("0 for no policy", 0, 3) > 0) options.policy = policy;
  options.skips_down_nodes = draw.flag("skips down nodes");
  options.redirect_after = draw.time("redirect", {never, 0, milliseconds(50), seconds(1)});
  options.retry_interval = draw.time("retry", {milliseconds(30), milliseconds(500)});
  return {options, draw.rng()};
}

LeaderlessRequest draw_request(const Run& run, Draw& draw, std::size_t usual_quorum) {
  LeaderlessRequest by{draw.number<std::size_t>("client", 0, run.options.clients - 1),
                       usual_quorum};
  if (draw.flag("own quorum")) by.quorum = draw.number<std::size_t>("quorum", 1, run.size());
  if (!draw.flag("own targets")) return by;
  const NodeId first = draw.node("first target");
  for (std::size_t i = 0; i < by.quorum; ++i) {
    by.targets.push_back(static_cast<NodeId>((first + i) % run.size()));
  }
  if (draw.flag("one spare")) by.spares = {draw.node("spare")};
  return by;
}

void draw_write(Run& run, Draw& draw) {
  if (run.writes().size() == most_writes) return;
  LeaderlessRequest by = draw_request(run, draw, run.options.write_quorum);
  std::optional<NodeId> source;
  if (draw.flag("has read a node")) source = draw.node();
  if (source) by.context = run.clock(*source);
  std::int64_t& known = run.known_by_client[by.client];
  for (const WriteRecord& write : run.writes()) {
    if (!source || write.had(*source)) known |= write.value;
  }
  const std::int64_t value = std::int64_t{1} << run.writes().size();
  run.known.push_back(std::exchange(known, known | value));
  run.quorums.push_back(by.quorum);
  run.write(value, by);
}

void draw_read(Run& run, Draw& draw) {
  const LeaderlessRequest by = draw_request(run, draw, run.options.read_quorum);
  Run::Asked& asked = run.asked.emplace_back();
  for (const WriteRecord& write : run.writes()) {
    if (write.latency() == never) continue;
    asked.acknowledged |= write.value;
    asked.newest = write.number;
    asked.overlaps &= run.quorums[write.number - 1] + by.quorum > run.size();
  }
  run.read(by);
}

void add_operations(Harness<Run>& harness) {
  harness.operation("write", draw_write, is_last_write_acknowledged);
  harness.operation("read", draw_read, is_last_read_done<Run>);
  harness.may_fail("write", "this test has run out of values",
                   [](const Run& run) { return run.writes().size() == most_writes; });
  harness.operation("send a write again", [](Run& run, Draw& draw) {
    if (run.writes().empty()) return;
    const auto write = draw.number("write", 1U, static_cast<unsigned>(run.writes().size()));
    draw.flag("to one more") ? run.extend(write, draw.node()) : run.repeat(write);
  });
  harness.operation("compare now", [](Run& run, Draw&) { run.compare_now(); });
  harness.operation("change the options", [](Run& run, Draw& draw) {
    run.options.anti_entropy_interval = draw.time("anti-entropy", {never, milliseconds(50)});
    run.set_anti_entropy_interval(run.options.anti_entropy_interval);
  });
  harness.invalid_call("write from client 9", [](Run& run, Draw&) { run.write(1, {.client = 9}); });
  harness.invalid_call("write with spare 99",
                       [](Run& run, Draw&) { run.write(1, {.spares = {99}}); });
  harness.invalid_call("write to a client",
                       [](Run& run, Draw&) { run.write(1, {.targets = {run.client()}}); });
  harness.invalid_call("read node 99", [](Run& run, Draw&) { run.read({.targets = {0, 99}}); });
  harness.invalid_call("read node 0 twice", [](Run& run, Draw&) { run.read({.targets = {0, 0}}); });
  harness.invalid_call("read 9 nodes", [](Run& run, Draw&) { run.read({.quorum = 9}); });
  harness.invalid_call("extend write 0", [](Run& run, Draw&) { run.extend(0, 0); });
  harness.invalid_call("repeat write 999", [](Run& run, Draw&) { run.repeat(999); });
  harness.invalid_call("compare all the time",
                       [](Run& run, Draw&) { run.set_anti_entropy_interval(0); });
}

bool read_is_true(const Run& run, const ReadRecord& read) {
  if (!read.done()) return !read.stale();
  const Run::Asked& asked = run.asked[read.number - 1];
  if (asked.overlaps && read.stale()) return false;
  if (run.options.policy == crdt) return read.stale() == ((asked.acknowledged & ~read.value) != 0);
  if (read.value != (read.version == 0 ? 0 : run.writes()[read.version - 1].value)) return false;
  if (read.version < asked.newest) return read.stale();
  return run.options.policy == application || !read.stale();
}

// Whether a later write was made without knowing of this one, and some replica has both.
bool is_beaten(const Run& run, const WriteRecord& write) {
  return run.options.policy == last_write_wins && !all(run.writes(), [&](const WriteRecord& later) {
           const std::int64_t known = run.known[later.number - 1];
           if (later.number <= write.number || (known & write.value) != 0) return true;
           return all_nodes(run, [&](NodeId node) { return !later.had(node) || !write.had(node); });
         });
}

bool replica_is_true(const Run& run, NodeId node) {
  std::int64_t sum = 0;
  const WriteRecord* newest = nullptr;
  for (const WriteRecord& write : run.writes()) {
    if (!write.had(node)) continue;
    sum += write.value;
    newest = &write;
  }
  if (!newest) return run.version(node) == 0 && run.value(node) == 0;
  return run.version(node) == newest->number &&
         run.value(node) == (run.options.policy == crdt ? sum : newest->value);
}

void add_promises(Harness<Run>& harness) {
  harness.always("stale() is true, and never is where W + R > N", [](const Run& run) {
    return all(run.reads(), [&](const ReadRecord& read) { return read_is_true(run, read); });
  });
  harness.always("a replica has the newest of its writes, or their sum", [](const Run& run) {
    return all_nodes(run, [&](NodeId node) { return replica_is_true(run, node); });
  });
  harness.always("a write is acknowledged by a quorum that has it", [](const Run& run) {
    return all(run.writes(), [&](const WriteRecord& write) {
      const std::vector<NodeId>& nodes = run.acknowledged_by(write.number);
      return write.confirmed == (nodes.size() >= run.quorums[write.number - 1]) &&
             all(nodes, [&](NodeId node) { return write.had(node); }) &&
             nodes.size() <= write.copies(run.now());
    });
  });
  harness.at_rest(
      "conflicts are listed once, and exactly the beaten writes are lost", [](const Run& run) {
        std::set<std::pair<std::uint32_t, std::uint32_t>> pairs;
        std::set<std::uint32_t> losers;
        for (const Conflict& each : run.conflicts()) {
          if (each.first >= each.second || !pairs.emplace(each.first, each.second).second)
            return false;
          if (run.options.policy == last_write_wins) losers.insert(each.first);
        }
        return all(run.writes(), [&](const WriteRecord& write) {
          return write.lost == is_beaten(run, write) &&
                 (write.lost || !losers.contains(write.number));
        });
      });
  harness.at_rest("clients that redirect get their answers", [](const Run& run) {
    return run.options.redirect_after == never || all_acknowledged(run);
  });
  harness.agrees_if([](const Run& run) { return run.options.anti_entropy_interval != never; });
}

TEST_CASE("Leaderless keeps its promises under random faults", "[replication][harness]") {
  Harness<Run> harness{draw_cluster};
  harness.state([](const Run& run) {
    return phrase({state_of(run), run.reads().size(), " reads"});
  });
  add_operations(harness);
  add_promises(harness);
  add_common_checks(harness);
  check_seeds(harness);
}

}  // namespace leaderless_faults
