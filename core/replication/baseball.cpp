#include "replication/baseball.hpp"

#include <algorithm>

#include "random/distributions.hpp"
#include "replication/tunable_store.hpp"

namespace distributed::replication {
namespace {

using history::Operation;
using simulation::Latency, simulation::milliseconds;

constexpr Time inning = milliseconds(40);
constexpr NodeId scorekeeper = 3, somebody = 4;

// The runs of the game. `at` is when one was scored, in tenths of an inning. `home` is 1 for the
// home team and 0 for the visitors.
constexpr struct {
  int at;
  std::uint32_t home;
} runs[] = {{9, 1}, {24, 0}, {29, 1}, {39, 1}, {44, 0}, {57, 1}, {59, 1}};

std::size_t play(BaseballReader reader, Generator rng) {
  // Vary the maximum latency, so that runs replicate quickly in some games and only after the final
  // read in others.
  const Time longest = uniform_below(rng, 12 * inning);
  simulation::Network network(5, Latency::uniform(0, longest));
  for (const NodeId client : {scorekeeper, somebody}) {
    for (NodeId node = 0; node < 3; ++node) {
      network.set_latency(client, node, Latency::constant(100));
      network.set_latency(node, client, Latency::constant(100));
    }
  }
  TunableStore store(network, 3, 0, rng);
  const auto ask = [&](NodeId client, NodeId node, Service service) {
    for (const std::uint32_t home : {0, 1}) {
      store.call({client, node, Operation::read, home, service, inning});
    }
  };
  const auto wait = [&] {
    const auto waits = [](const StoreCall& call) { return !call.answered(); };
    while (std::any_of(store.calls().begin(), store.calls().end(), waits)) {
      store.advance_to(store.next_event());
    }
  };
  Service writes = Service::eventual, reads = Service::eventual;
  if (reader == BaseballReader::strong) writes = reads = Service::strong;
  if (reader == BaseballReader::consistent_prefix) writes = Service::session;
  if (reader == BaseballReader::bounded_staleness) reads = Service::bounded;
  if (reader >= BaseballReader::monotonic_reads) reads = Service::session;
  for (const auto& [at, home] : runs) {
    store.advance_to(at * inning / 10);
    if (at == 44 && reader == BaseballReader::monotonic_reads) {
      ask(somebody, 0, Service::eventual);
      wait();
    }
    store.call({scorekeeper, 0, Operation::write, home, writes});
    if (writes == Service::strong) wait();
  }
  store.advance_to(65 * inning / 10);
  ask(reader == BaseballReader::read_my_writes ? scorekeeper : somebody, 1, reads);
  wait();
  std::size_t score[2] = {};
  for (std::uint32_t home : {0, 1}) {
    const std::uint32_t last = store.calls()[store.calls().size() - 2 + home].write;
    for (std::uint32_t run = 0; run < last; ++run) score[home] += runs[run].home == home;
  }
  return score_index(score[0], score[1]);
}

}  // namespace

ScoresRead read_scores(BaseballReader reader, int games, Generator rng) {
  ScoresRead seen{};
  for (int game = 0; game < games; ++game) ++seen[play(reader, rng.split())];
  return seen;
}

}  // namespace distributed::replication
