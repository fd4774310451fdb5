// Bugs that take several leaders, and the limits of each fault, whether or not an ambush injects it.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <map>
#include <set>

#include "../../../examples/raft/raft_harness.hpp"
#include "seeds.hpp"

namespace harness_ambushes_test {

using namespace distributed;
using namespace distributed::simulation;
using Catch::Matchers::ContainsSubstring;
using raft_example::Commits;
using raft_example::raft_harness;

TEST_CASE("The example's Raft holds on disks that tear", "[harness]") {
  check_seeds(raft_harness(Commits::own_term), 200);
}

TEST_CASE("The harness finds Raft's Figure 8 within 500 seeds, and shows it on two screens") {
  const std::uint64_t first_seed = GENERATE(1, 1001);
  const Failure failure = raft_harness(Commits::any_term).search(500, first_seed).failure.value();
  INFO(failure.text());
  CHECK(failure.property == "a committed entry never changes");
  CHECK(std::ranges::count(failure.transcript, '\n') <= 120);
  CHECK(failure.full_transcript.size() > failure.transcript.size());
}

enum class Seen {
  early,
  late,
  overtaken,
  twice,
  lost,
  lost_by_sender,
  cut,
  cut_one_way,
  over_cut_link,
  outlasts_cut,
  outlasts_crash,
  server_crash,
  client_crash,
  clocks_apart,
  timer_off,
  half_done,
  unsynced_write_survives,
};

struct Ping {
  enum class Kind : std::uint8_t { ping, pong };
  Kind kind = Kind::ping;
  int number = 0;
  Time sent_at = 0;
  std::uint32_t cuts = 0;     // of its link, when it was sent
  std::uint32_t crashes = 0;  // of its sender
};

struct Marks {
  int begun = 0;
  int ended = 0;
  bool is_unsynced = false;
};

// Three servers and a client exchange numbered messages, and note whatever is unusual.
struct Witness : ProtocolBase<Witness, Ping, node_state::None, Marks> {
  static constexpr Time latency = milliseconds(10);

  Witness() : ProtocolBase(3, 1, Latency::constant(latency), Generator{1}) {}

  void ping(NodeId from, NodeId to) {
    if (!up(from) || from == to) return;
    post(from, to, Ping::Kind::ping);
    set_timer(from, latency, static_cast<std::uint64_t>(now() + latency));
  }
  void post(NodeId from, NodeId to, Ping::Kind kind) {
    send(from, to,
         {kind, ++sent[{from, to}], now(), network().cuts(from, to), network().crashes(from)});
  }
  void receive(NodeId from, NodeId to, const Ping& ping) {
    std::set<int>& numbers = received[{from, to}];
    note(Seen::early, now() < ping.sent_at + latency);
    note(Seen::over_cut_link, !network().connected(from, to));
    if (!numbers.insert(ping.number).second) return note(Seen::twice, true);
    note(Seen::late, now() > ping.sent_at + latency);
    note(Seen::overtaken, ping.number < *numbers.rbegin());
    note(Seen::outlasts_cut, network().cuts(from, to) != ping.cuts);
    note(Seen::outlasts_crash,
         now() > ping.sent_at + latency && network().crashes(from) != ping.crashes);
    if (ping.kind == Ping::Kind::pong) return;
    write_disk(to) = {disk(to).begun + 1, disk(to).ended};
    sync(to);
    ++write_disk(to).ended;
    sync(to);
    write_disk(to).is_unsynced = true;
    post(to, from, Ping::Kind::pong);
  }
  void timer(NodeId, std::uint64_t due) { note(Seen::timer_off, now() != static_cast<Time>(due)); }
  void on_restart(NodeId server) {
    note(Seen::server_crash, true);
    note(Seen::half_done, disk(server).begun != disk(server).ended);
    note(Seen::unsynced_write_survives, disk(server).is_unsynced);
  }
  void on_client_restart(NodeId) { note(Seen::client_crash, true); }

  void look_around() {
    note(Seen::cut, network().cuts() > 0);
    note(Seen::cut_one_way, network().connected(0, 1) != network().connected(1, 0));
    note(Seen::clocks_apart, local_time(0) != local_time(1));
  }
  void count_messages() {
    for (const auto& [link, count] : sent) {
      if (std::ssize(received[link]) == count) continue;
      const bool is_by_sender =
          network().crashes(link.first) > 0 && network().crashes(link.second) == 0;
      note(is_by_sender ? Seen::lost_by_sender : Seen::lost, true);
    }
  }
  void note(Seen what, bool has_happened) {
    if (has_happened) seen.insert(what);
  }

  std::map<std::pair<NodeId, NodeId>, int> sent;
  std::map<std::pair<NodeId, NodeId>, std::set<int>> received;
  std::set<Seen> seen;
};

TEST_CASE("Each fault does all that its description says, and nothing else") {
  using enum Seen;
  const auto [faults, effects] = GENERATE(table<std::set<Fault>, std::set<Seen>>({
      {{}, {}},
      {{Fault::crash}, {server_crash, lost}},
      {{Fault::crash, Fault::power_loss}, {server_crash, lost, lost_by_sender}},
      {{Fault::partition}, {cut, lost}},
      {{Fault::one_way_cut}, {cut, cut_one_way, lost}},
      {{Fault::loss}, {lost}},
      {{Fault::delay}, {late, overtaken}},
      {{Fault::duplicate}, {twice}},
      {{Fault::pause}, {late, timer_off}},
      {{Fault::crash, Fault::crash_before_sync}, {server_crash, lost, half_done}},
      {{Fault::client_crash}, {Seen::client_crash}},
      {{Fault::clock_offset}, {clocks_apart}},
      {{Fault::clock_drift}, {clocks_apart, timer_off}},
      {{Fault::crash, Fault::torn_write}, {server_crash, lost, unsynced_write_survives}},
      {{Fault::delay, Fault::partition}, {late, overtaken, cut, lost, outlasts_cut, over_cut_link}},
      {{Fault::delay, Fault::crash}, {late, overtaken, server_crash, lost, outlasts_crash}},
  }));
  HarnessOptions options{.steps = 60, .clocks = ClockBounds{seconds(1), 0.1}};
  for (std::size_t kind = 0; kind < fault_kinds; ++kind) {
    if (!faults.contains(static_cast<Fault>(kind)))
      options.without.push_back(static_cast<Fault>(kind));
  }
  Harness harness{[](Draw&) { return Witness{}; }, options};
  harness.operation("ping", [](Witness& nodes, Draw& draw) {
    const NodeId from = draw.number("from", 0U, 3U);
    nodes.ping(from, draw.node("to"));
  });
  harness.may_fail("ping", "only the faults are tested");
  harness.always("look", [](Witness& nodes) {
    nodes.look_around();
    return true;
  });
  std::set<Seen> seen;
  harness.at_rest("count", [&](Witness& nodes) {
    nodes.count_messages();
    seen.insert(nodes.seen.begin(), nodes.seen.end());
    return true;
  });
  const SearchResult result = harness.search(400);
  INFO(result.text());
  CHECK(result.passed());
  CHECK(result.coverage.ambushes > 0);
  CHECK(seen == effects);
}

TEST_CASE("A cut loses a message in flight, unless that outlasts cuts") {
  Witness nodes;
  nodes.ping(0, 1);
  nodes.ping(0, 1);
  CHECK(nodes.outlast_cuts(2) == Disturbance::done);
  nodes.network().cut(0, 1);
  CHECK(nodes.outlast_cuts(1) == Disturbance::lost);
  nodes.advance_to(Witness::latency);
  CHECK(nodes.received[{0, 1}] == std::set{2});
}

}  // namespace harness_ambushes_test
