#include "database_faults.hpp"
#include "replication/single_leader.hpp"

namespace single_leader_faults {

using namespace database_faults;
using enum ReplicationMode;

struct Run : SingleLeader {
  Run(const SingleLeaderOptions& given, Generator rng) : SingleLeader(given, rng), options(given) {}

  void advance_to(Time time) override {
    if (failover_due() <= time) promoted_at = failover_due();
    SingleLeader::advance_to(time);
  }

  std::size_t entries_of(std::uint32_t write, NodeId node) const {
    const auto is_it = [write](const LogEntry& entry) { return entry.write == write; };
    return static_cast<std::size_t>(std::count_if(log(node).begin(), log(node).end(), is_it));
  }

  SingleLeaderOptions options;
  bool has_changed_mode = false;
  Time promoted_at = -1;
};

void draw_mode(SingleLeaderOptions& options, Draw& draw) {
  options.mode = draw.one_of("mode", {asynchronous, semi_synchronous, synchronous});
  options.acks = draw.number<std::size_t>("acks", 1, options.nodes - 1);
  options.ack_timeout = draw.time("ack timeout", {never, milliseconds(10), milliseconds(200)});
}

Run draw_cluster(Draw& draw) {
  SingleLeaderOptions options;
  options.nodes = draw.number<std::size_t>("nodes", 2, 5);
  draw_mode(options, draw);
  options.client_link = draw.latency("client link", milliseconds(10));
  options.link = draw.latency("link", milliseconds(40));
  options.loss = draw.one_of("loss", {0., 0., 0.2});
  options.retry_interval = draw.time("retry", {milliseconds(30), milliseconds(500)});
  if (draw.flag("slow to apply")) options.apply = draw.latency("apply", milliseconds(50));
  options.failover_after = draw.time("failover", {never, 0, milliseconds(50)});
  options.failover_quorum = draw.number<std::size_t>("failover quorum", 1, options.nodes - 1);
  options.clients_retry = draw.flag("clients retry");
  options.clients = draw.number<std::size_t>("clients", 1, 2);
  return {options, draw.rng()};
}

// A read may wait forever for a write that was lost.
bool is_last_read_served(const Run& run) {
  const NodeRead& read = run.reads().back();
  const bool waits_in_vain =
      read.patience == never && read.needs > 0 && run.entries_of(read.needs, run.leader()) == 0;
  return read.done() || waits_in_vain;
}

void add_operations(Harness<Run>& harness) {
  harness.operation(
      "write",
      [](Run& run, Draw& draw) {
        const auto client = draw.number<std::size_t>("client", 0, run.options.clients - 1);
        const Time apply = draw.time("apply", {never, never, milliseconds(300)});
        run.write_from(client, draw.unique(), apply);
      },
      is_last_write_acknowledged);
  harness.operation(
      "read",
      [](Run& run, Draw& draw) {
        const NodeId node = draw.node();
        const auto needs = draw.number("needs", 0U, static_cast<unsigned>(run.writes().size()));
        run.read(node, needs, draw.time("patience", {0, milliseconds(50), never}));
      },
      is_last_read_served);
  harness.operation("fail over", [](Run& run, Draw&) {
    if (run.fail_over() || run.depose()) run.promoted_at = run.now();
  });
  harness.operation("crash the leader and fail over", [](Run& run, Draw&) {
    run.transcript().add(run.now(), phrase({"node ", run.leader(), " crashes"}));
    run.crash(run.leader());
    if (run.fail_over()) run.promoted_at = run.now();
  });
  harness.operation("change the mode", [](Run& run, Draw& draw) {
    draw_mode(run.options, draw);
    run.change(run.options.mode, run.options.acks, run.options.ack_timeout);
    run.has_changed_mode = true;
  });
  harness.repair([](Run& run, Draw&) {
    for (NodeId node = 0; node < run.size(); ++node) run.restart(node);
  });
  harness.invalid_call("write from client 9", [](Run& run, Draw&) { run.write_from(9, 1); });
  harness.invalid_call("write in negative time", [](Run& run, Draw&) { run.write(1, -1); });
  harness.invalid_call("read a client", [](Run& run, Draw&) { run.read(run.client()); });
  harness.invalid_call("wait for write 999", [](Run& run, Draw&) { run.read(0, 999); });
  harness.invalid_call("wait for 9 acks", [](Run& run, Draw&) { run.change(synchronous, 9, 1); });
}

bool record_is_true(const Run& run, const WriteRecord& write) {
  const bool is_kept = run.entries_of(write.number, run.leader()) > 0;
  if (write.lost) return !is_kept;
  const bool is_resent = run.options.clients_retry && write.latency() == never;
  if (!is_kept && !is_resent && (write.confirmed || write.copies(run.now()) > 0)) return false;
  return all_nodes(run, [&](NodeId node) {
    return write.had(node) == (run.entries_of(write.number, node) > 0);
  });
}

bool read_is_true(const Run& run, const NodeRead& read) {
  if (read.served_at == never) return read.answered_at == never;
  if (read.discarded_at != never) return false;
  if (read.value != (read.version == 0 ? 0 : run.writes()[read.version - 1].value)) return false;
  if (!read.satisfied && read.waited() < read.patience) return false;
  const bool is_at_leader = read.node == run.leader() && read.served_at > run.promoted_at;
  return !is_at_leader || all(run.log(read.node), [&](const LogEntry& entry) {
    const bool had_it = run.writes()[entry.write - 1].had_at[read.node] < read.served_at;
    return !had_it || run.visible_at(read.node, entry.write) <= read.served_at;
  });
}

void add_promises(Harness<Run>& harness) {
  harness.always("no write is applied twice", [](const Run& run) {
    return all(run.writes(), [&](const WriteRecord& write) {
      return all_nodes(run, [&](NodeId node) { return run.entries_of(write.number, node) <= 1; });
    });
  });
  harness.always("a write's record tells where it is", [](const Run& run) {
    return all(run.writes(), [&](const WriteRecord& write) { return record_is_true(run, write); });
  });
  harness.always("a read waits as asked, and the leader's see its whole log", [](const Run& run) {
    return all(run.reads(), [&](const NodeRead& read) { return read_is_true(run, read); });
  });
  harness.always("without a failover, replicas only lag", [](const Run& run) {
    return run.last_failover() || all_nodes(run, [&](NodeId node) {
             return run.diverged(node).empty() && run.log(node).size() <= run.log(0).size();
           });
  });
  harness.always("a leader answers only when the mode has its copies", [](const Run& run) {
    if (run.has_changed_mode || run.options.mode == asynchronous) return true;
    const bool waits_for_all = run.options.mode == synchronous;
    if (!waits_for_all && (run.options.ack_timeout != never || run.last_failover())) return true;
    const std::size_t needed = waits_for_all ? run.size() : run.options.acks + 1;
    return all(run.writes(), [&](const WriteRecord& write) {
      return !write.confirmed || (!write.lost && write.copies(run.now()) >= needed);
    });
  });
  harness.always("a leader that needn't wait forever has answered at rest", [](const Run& run) {
    const bool times_out = run.options.mode == semi_synchronous && run.options.ack_timeout != never;
    if (!times_out && run.options.mode != asynchronous) return true;
    if (!run.settled() || !run.up(run.leader()) || run.last_failover()) return true;
    return all(run.log(0),
               [&](const LogEntry& entry) { return run.writes()[entry.write - 1].confirmed; });
  });
  harness.at_rest("every node has applied the leader's log", [](const Run& run) {
    return all_nodes(run, [&](NodeId node) {
      return run.log(node) == run.log(run.leader()) && run.unseen(node) == 0;
    });
  });
  harness.at_rest("clients that retry get their answers", [](const Run& run) {
    return !run.options.clients_retry || all_acknowledged(run);
  });
  harness.at_rest("a read that arrived has ended, unless its write never came", [](const Run& run) {
    return all(run.reads(), [&](const NodeRead& read) {
      if (read.arrived_at == never || read.served_at != never || read.discarded_at != never)
        return true;
      return read.patience == never && read.needs > 0 && run.entries_of(read.needs, read.node) == 0;
    });
  });
}

TEST_CASE("SingleLeader keeps its promises under random faults", "[replication][harness]") {
  Harness<Run> harness{draw_cluster};
  harness.state([](const Run& run) {
    return phrase({state_of(run), run.reads().size(), " reads"});
  });
  add_operations(harness);
  add_promises(harness);
  add_common_checks(harness);
  check_seeds(harness);
}

}  // namespace single_leader_faults
