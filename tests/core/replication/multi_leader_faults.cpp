#include <set>

#include "database_faults.hpp"
#include "replication/multi_leader.hpp"

namespace multi_leader_faults {

using namespace database_faults;
using enum ConflictPolicy;

struct Run : MultiLeader {
  Run(const MultiLeaderOptions& given, Generator rng) : MultiLeader(given, rng), options(given) {}

  void advance_to(Time time) override {
    MultiLeader::advance_to(time);
    note_takers();
  }
  void restart(NodeId node) override {
    MultiLeader::restart(node);
    note_takers();
  }
  void note_takers() {
    for (std::size_t i = 0; i < last_takers.size(); ++i) {
      if (last_takers[i] != takers()[i]) redirected.insert(i + 1);
    }
    last_takers = takers();
  }

  NodeId draw_leader(Draw& draw) const {
    return leaders()[draw.number<std::size_t>("which leader", 0, leaders().size() - 1)];
  }

  // Whether the leader of `later`, which wasn't redirected, had `earlier` before it.
  bool supersedes(const WriteRecord& later, const WriteRecord& earlier) const {
    const NodeId leader = takers()[later.number - 1];
    return later.had(leader) && earlier.had_at[leader] < later.had_at[leader];
  }

  MultiLeaderOptions options;
  std::vector<NodeId> last_takers;
  std::set<std::size_t> redirected;
  std::set<std::size_t> resolutions;
  // For each read, the acknowledged writes that its node lacked when it was sent.
  std::vector<std::vector<std::uint32_t>> missing;
  bool has_resolved_wrongly = false;
};

Run draw_cluster(Draw& draw) {
  MultiLeaderOptions options;
  options.nodes = draw.number<std::size_t>("nodes", 1, 5);
  options.leaders.clear();
  for (NodeId node = 0; node < options.nodes; ++node) {
    if (draw.flag(phrase({"node ", node, " leads"}))) options.leaders.push_back(node);
  }
  if (options.leaders.empty()) options.leaders = {0};
  options.policy = draw.one_of("policy", {last_write_wins, crdt, application});
  options.client_link = draw.latency("client link", milliseconds(10));
  options.local_link = draw.latency("local link", milliseconds(10));
  options.remote_link = draw.latency("remote link", milliseconds(60));
  options.loss = draw.one_of("loss", {0., 0., 0.2});
  options.retry_interval = draw.time("retry", {milliseconds(30), milliseconds(500)});
  options.acks = draw.flag("waits") ? draw.number<std::size_t>("acks", 0, options.nodes - 1) : 0;
  options.redirect_after = draw.time("redirect", {never, 0, milliseconds(50)});
  options.clients = draw.number<std::size_t>("clients", 1, 2);
  return {options, draw.rng()};
}

void add_operations(Harness<Run>& harness) {
  harness.operation(
      "write",
      [](Run& run, Draw& draw) {
        const auto client = draw.number<std::size_t>("client", 0, run.options.clients - 1);
        const NodeId leader = run.draw_leader(draw);
        run.write_from(client, leader, draw.unique());
        run.note_takers();
      },
      is_last_write_acknowledged);
  harness.operation("resolve", [](Run& run, Draw& draw) {
    const NodeId leader = run.draw_leader(draw);
    const std::int64_t value = -draw.unique();
    if (!run.up(leader)) return;
    run.resolutions.insert(run.resolve(leader, value));
    run.has_resolved_wrongly |= run.value(leader) != value || run.siblings(leader).size() != 1;
    run.note_takers();
  });
  harness.operation(
      "read",
      [](Run& run, Draw& draw) {
        const NodeId node = draw.node();
        std::vector<std::uint32_t>& missing = run.missing.emplace_back();
        for (const WriteRecord& write : run.writes()) {
          if (write.latency() != never && !write.had(node)) missing.push_back(write.number);
        }
        run.read(node);
      },
      is_last_read_done<Run>);
  harness.invalid_call("write from client 9",
                       [](Run& run, Draw&) { run.write_from(9, run.leaders()[0], 1); });
  harness.invalid_call("write to node 99", [](Run& run, Draw&) { run.write(99, 1); });
  harness.invalid_call("resolve at node 99", [](Run& run, Draw&) { run.resolve(99, 1); });
  harness.invalid_call("read a client", [](Run& run, Draw&) { run.read(run.client()); });
}

std::vector<std::uint32_t> versions_at(const Run& run, NodeId node) {
  std::vector<std::uint32_t> writes;
  for (const Sibling& sibling : run.siblings(node)) writes.push_back(sibling.write);
  return writes;
}

bool holds_no_superseded_write(const Run& run, NodeId node) {
  return all(run.siblings(node), [&](const Sibling& sibling) {
    return all(run.writes(), [&](const WriteRecord& other) {
      if (!other.had(node) || run.redirected.contains(other.number)) return true;
      return !run.supersedes(other, run.writes()[sibling.write - 1]);
    });
  });
}

// Each write that the node has is a sibling, unless some other write's leader had it in time.
bool keeps_concurrent_writes(const Run& run, NodeId node) {
  const std::vector<std::uint32_t> versions = versions_at(run, node);
  return all(run.writes(), [&](const WriteRecord& write) {
    if (!write.had(node) || std::count(versions.begin(), versions.end(), write.number) == 1)
      return true;
    return !all(run.writes(), [&](const WriteRecord& other) {
      if (&other == &write || !other.had(node)) return true;
      return all(run.leaders(), [&](NodeId leader) {
        const bool may_have_taken =
            leader == run.takers()[other.number - 1] || run.redirected.contains(other.number);
        return !may_have_taken || !other.had(leader) || write.had_at[leader] > other.had_at[leader];
      });
    });
  });
}

// Whether a later write was made without knowing of this one. Writes of one instant may go either way.
std::optional<bool> is_beaten(const Run& run, const WriteRecord& write) {
  const auto accepted_at = [&](const WriteRecord& each) {
    return each.had_at[run.takers()[each.number - 1]];
  };
  std::optional<bool> verdict = false;
  for (const WriteRecord& other : run.writes()) {
    if (&other == &write || accepted_at(other) == never) continue;
    const Time known_at = write.had_at[run.takers()[other.number - 1]];
    if (accepted_at(other) < accepted_at(write) || accepted_at(other) > known_at) continue;
    if (accepted_at(other) > accepted_at(write) && accepted_at(other) < known_at) return true;
    verdict.reset();
  }
  return verdict;
}

bool read_is_true(const Run& run, const NodeRead& read) {
  if (!read.done()) return !read.stale();
  Time had_all_at = -1;
  for (const std::uint32_t write : run.missing[read.number - 1]) {
    had_all_at = std::max(had_all_at, run.writes()[write - 1].had_at[read.node]);
  }
  if (had_all_at < read.served_at) return !read.stale();
  return had_all_at == read.served_at || run.options.policy == last_write_wins || read.stale();
}

void add_promises(Harness<Run>& harness) {
  harness.always("a stale read is one that lacks an acknowledged write", [](const Run& run) {
    return all(run.reads(), [&](const NodeRead& read) { return read_is_true(run, read); });
  });
  harness.always("nodes with the same writes have the same value and siblings", [](const Run& run) {
    return all_nodes(run, [&](NodeId a) {
      return all_nodes(run, [&](NodeId b) {
        if (b <= a || run.clock(a) != run.clock(b)) return true;
        return run.value(a) == run.value(b) && versions_at(run, a) == versions_at(run, b);
      });
    });
  });
  harness.always("a counter counts each write once", [](const Run& run) {
    return run.options.policy != crdt || all_nodes(run, [&](NodeId node) {
             std::int64_t sum = 0;
             for (const WriteRecord& write : run.writes()) sum += write.had(node) ? write.value : 0;
             return run.value(node) == sum;
           });
  });
  // It takes two redirected writes for each to supersede the other.
  harness.always("a superseded write doesn't come back", [](const Run& run) {
    return run.redirected.size() > 1 ||
           all_nodes(run, [&](NodeId node) { return holds_no_superseded_write(run, node); });
  });
  harness.always("the application sees every concurrent write", [](const Run& run) {
    return run.options.policy != application ||
           all_nodes(run, [&](NodeId node) { return keeps_concurrent_writes(run, node); });
  });
  harness.always("a leader answers only when it has its acks", [](const Run& run) {
    return all(run.writes(), [&](const WriteRecord& write) {
      return !write.confirmed || run.resolutions.contains(write.number) ||
             write.copies(run.now()) > run.options.acks;
    });
  });
  harness.always("a resolution replaces all values",
                 [](const Run& run) { return !run.has_resolved_wrongly; });
  harness.at_rest("each conflict is between two writes, and is listed once", [](const Run& run) {
    std::set<std::pair<std::uint32_t, std::uint32_t>> pairs;
    return all(run.conflicts(), [&](const Conflict& each) {
      return each.first < each.second && pairs.emplace(each.first, each.second).second &&
             each.winner.has_value() == (run.options.policy == last_write_wins);
    });
  });
  harness.at_rest("an accepted write is everywhere, and only a loser is lost", [](const Run& run) {
    return all(run.writes(), [&](const WriteRecord& write) {
      if (write.lost && (run.options.policy != last_write_wins || run.version(0) == write.number))
        return false;
      const std::size_t copies = write.copies(run.now());
      return copies == 0 ? !write.confirmed : copies == run.size() && write.confirmed;
    });
  });
  harness.at_rest("exactly the beaten writes are lost", [](const Run& run) {
    if (run.options.policy != last_write_wins || !run.redirected.empty()) return true;
    return all(run.writes(), [&](const WriteRecord& write) {
      return write.lost == is_beaten(run, write).value_or(write.lost);
    });
  });
  harness.at_rest("clients that redirect get their answers", [](const Run& run) {
    return run.options.redirect_after == never || all_acknowledged(run);
  });
}

TEST_CASE("MultiLeader keeps its promises under random faults", "[replication][harness]") {
  Harness<Run> harness{draw_cluster};
  harness.state([](const Run& run) {
    return phrase({state_of(run), run.reads().size(), " reads"});
  });
  add_operations(harness);
  add_promises(harness);
  add_common_checks(harness);
  check_seeds(harness);
}

}  // namespace multi_leader_faults
