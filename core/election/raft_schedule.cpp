#include "election/raft_schedule.hpp"

#include <algorithm>
#include <vector>

#include "internal/lists.hpp"
#include "random/distributions.hpp"

namespace distributed::election {
namespace {

using simulation::Latency;
using simulation::milliseconds;

Time up_to(Generator& rng, Time bound) {
  return uniform_below(rng, static_cast<std::uint32_t>(bound) + 1);
}

RaftOptions random_options(Generator& rng) {
  RaftOptions options;
  options.nodes = 2 + uniform_below(rng, 6);
  options.timeout_low = milliseconds(150);
  // Narrow ranges make candidates collide.
  options.timeout_high = options.timeout_low + up_to(rng, milliseconds(150));
  const Time fastest = up_to(rng, milliseconds(20));
  const Time jitter = milliseconds(uniform_below(rng, 2) == 0 ? 20 : 130);
  options.latency = Latency::uniform(fastest, fastest + up_to(rng, jitter));
  options.heartbeat_interval = milliseconds(75);
  if (uniform_below(rng, 2) == 0) options.loss = uniform_between(rng, 0, 0.3);
  options.pre_vote = uniform_below(rng, 2) == 0;
  return options;
}

// Gives the nodes divergent logs. Each node gets a prefix of the log of either term 1's leader or
// term 2's leader, which received part of term 1 and appended to it. Nothing is committed.
void give_past(Raft& raft, Generator& rng) {
  constexpr std::uint32_t most = 4;
  Log first(1 + uniform_below(rng, most), {1, 0});
  Log second(uniform_below(rng, static_cast<std::uint32_t>(first.size()) + 1), {1, 0});
  const std::size_t shared = second.size();
  second.resize(shared + 1 + uniform_below(rng, most), {2, 0});
  for (NodeId node = 0; node < raft.size(); ++node) {
    Log log = uniform_below(rng, 2) == 0 ? first : second;
    log.resize(uniform_below(rng, static_cast<std::uint32_t>(log.size()) + 1));
    raft.set_past(node, log, 2);
  }
}

void mishap(Raft& raft, Generator& rng) {
  const auto nodes = static_cast<std::uint32_t>(raft.size());
  const NodeId node = uniform_below(rng, nodes);
  const auto recent = std::min<std::uint64_t>(raft.messages_sent(), 10);
  const simulation::MessageId message =
      raft.messages_sent() - uniform_below(rng, static_cast<std::uint32_t>(recent) + 1);
  switch (uniform_below(rng, 10)) {
    case 0:
    case 1:
      raft.crash(node);
      break;
    case 2:
    case 3:
      raft.restart(node);
      break;
    case 4: {
      const auto joins = [&rng](NodeId) { return uniform_below(rng, 2) == 0; };
      raft.network().partition({indexes_where(nodes, joins)});
      break;
    }
    case 5:
      raft.network().cut_one_way(node, uniform_below(rng, nodes));
      break;
    case 6:
      raft.network().heal();
      break;
    case 7:
      raft.duplicate(message, up_to(rng, milliseconds(300)));
      break;
    case 8:
      raft.delay(message, up_to(rng, milliseconds(300)));
      break;
    default:
      if (const auto leader = raft.leader()) raft.write(*leader);
      // Restart a node before the others time out. This tests whether it remembers its vote.
      raft.crash(node);
      raft.restart(node);
      break;
  }
}

}  // namespace

ScheduleResult run_random_schedule(Generator& rng, RaftRule left_out) {
  RaftOptions options = random_options(rng);
  options.left_out = left_out;
  Raft raft(options, rng.split());
  give_past(raft, rng);
  const Time end = simulation::seconds(1);
  std::vector<Time> moments(uniform_below(rng, 13));
  for (Time& moment : moments) moment = up_to(rng, end);
  std::sort(moments.begin(), moments.end());
  for (const Time moment : moments) {
    raft.advance_to(moment);
    mishap(raft, rng);
  }
  raft.advance_to(end);
  ScheduleResult result{.broken = raft.promises().broken()};
  result.nodes = static_cast<std::uint32_t>(options.nodes);
  result.committed = static_cast<std::uint32_t>(raft.promises().applied().size());
  result.mishaps = static_cast<std::uint32_t>(moments.size());
  result.elections = static_cast<std::uint32_t>(raft.campaigns());
  result.leaders = static_cast<std::uint32_t>(raft.victories().size());
  result.events = raft.events();
  return result;
}

}  // namespace distributed::election
