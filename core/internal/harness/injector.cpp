#include "injector.hpp"

#include <algorithm>

#include "../../random/distributions.hpp"
#include "../../text/phrase.hpp"

namespace distributed::simulation {
namespace {

template <typename Item>
Item any_of(const std::vector<Item>& items, Generator& rng) {
  return items[uniform_below(rng, static_cast<std::uint32_t>(items.size()))];
}

std::string groups_text(const std::vector<std::vector<NodeId>>& groups) {
  std::string text;
  for (const std::vector<NodeId>& group : groups) {
    if (!text.empty() && !group.empty()) text += " |";
    for (const NodeId node : group) text += phrase({" ", node});
  }
  return text;
}

}  // namespace

Time random_wait(Generator& rng, Time pace) {
  constexpr double scales[] = {1, 1, 1, 1, 1, 10, 10, 100};
  const double scale = scales[uniform_below(rng, std::size(scales))];
  return microseconds(static_cast<double>(pace) * scale * uniform_unit(rng));
}

Injector::Injector(TestedCluster& cluster, Transcript& transcript, const HarnessOptions& options)
    : cluster_(cluster), transcript_(transcript), options_(options) {}

bool Injector::inject(Fault fault, Generator& rng) {
  switch (fault) {
    case Fault::crash:
    case Fault::power_loss:
      return crash(fault, rng);
    case Fault::partition:
      return partition(rng);
    case Fault::one_way_cut:
      return spoil_link(fault, rng);
    case Fault::loss:
      return bernoulli(rng, 0.25) ? spoil_link(fault, rng) : disturb_message(fault, rng);
    case Fault::delay:
    case Fault::duplicate:
      return disturb_message(fault, rng);
  }
  return false;
}

bool Injector::crash(Fault fault, Generator& rng) {
  const NodeId node = uniform_below(rng, static_cast<std::uint32_t>(cluster_.servers()));
  const bool was_up = std::find(crashed_.begin(), crashed_.end(), node) == crashed_.end();
  say(phrase({"* node ", node, fault == Fault::power_loss ? " loses power" : " crashes"}));
  if (fault == Fault::power_loss) {
    for (const Flight& flight : cluster_.in_flight()) {
      if (flight.from == node) cluster_.drop(flight.id);
    }
  }
  if (!cluster_.crash(node)) return false;
  if (was_up) crashed_.push_back(node);
  // A restart that the others don't notice tests what the node keeps on disk.
  if (bernoulli(rng, 0.25)) restart(node);
  return was_up;
}

void Injector::restart(NodeId node) {
  say(phrase({"* node ", node, " restarts"}));
  cluster_.restart(node);
  std::erase(crashed_, node);
}

void Injector::restart_one(Generator& rng) {
  if (!crashed_.empty()) restart(any_of(crashed_, rng));
}

std::uint32_t Injector::linked_nodes() const {
  const Network* network = cluster_.network();
  if (!network) return 0;
  const std::size_t nodes = options_.cuts_client_links ? network->size() : cluster_.servers();
  return static_cast<std::uint32_t>(nodes);
}

bool Injector::partition(Generator& rng) {
  const std::uint32_t nodes = linked_nodes();
  if (nodes < 2) return false;
  const std::uint32_t sides = bernoulli(rng, 0.25) ? 3 : 2;
  std::vector<std::vector<NodeId>> groups(sides);
  for (NodeId node = 0; node < nodes; ++node) groups[uniform_below(rng, sides)].push_back(node);
  say(phrase({"* the network is partitioned:", groups_text(groups)}));
  cluster_.network()->partition(groups, nodes);
  return std::none_of(groups.begin(), groups.end(),
                      [&](const auto& group) { return group.size() == nodes; });
}

bool Injector::spoil_link(Fault fault, Generator& rng) {
  const std::uint32_t nodes = linked_nodes();
  if (nodes < 2) return false;
  const std::vector<std::uint32_t> ends = sample(rng, nodes, 2);
  const std::string link = phrase({"* the link from node ", ends[0], " to node ", ends[1]});
  Network& network = *cluster_.network();
  if (fault == Fault::one_way_cut) {
    say(link + " is cut");
    network.cut_one_way(ends[0], ends[1]);
  } else {
    say(link + " starts to lose half of its messages");
    lossy_links_.push_back({ends[0], ends[1], network.loss(ends[0], ends[1])});
    network.set_loss(ends[0], ends[1], 0.5);
  }
  return true;
}

// The engine adds these to the transcript.
bool Injector::disturb_message(Fault fault, Generator& rng) {
  const std::vector<Flight> flights = cluster_.in_flight();
  if (flights.empty()) return false;
  const MessageId message = any_of(flights, rng).id;
  const Time later = random_wait(rng, options_.pace);
  if (fault == Fault::loss) cluster_.drop(message);
  if (fault == Fault::delay) cluster_.delay(message, later);
  if (fault == Fault::duplicate) cluster_.duplicate(message, bernoulli(rng, 0.25) ? 0 : later);
  return true;
}

void Injector::heal() {
  Network* network = cluster_.network();
  if (!network) return;
  const std::uint64_t restores = network->restores();
  network->heal();
  if (network->restores() != restores || !lossy_links_.empty()) say("* the network heals");
  for (; !lossy_links_.empty(); lossy_links_.pop_back()) {
    const LossyLink& link = lossy_links_.back();
    network->set_loss(link.from, link.to, link.original_loss);
  }
}

void Injector::repair_everything() {
  say("* the faults stop");
  heal();
  while (!crashed_.empty()) restart(crashed_.front());
  // An operation may have crashed others. Without a network, there is no telling which.
  const Network* network = cluster_.network();
  for (NodeId node = 0; node < cluster_.servers(); ++node) {
    if (!network) cluster_.restart(node);
    if (network && !network->up(node)) restart(node);
  }
}

}  // namespace distributed::simulation
