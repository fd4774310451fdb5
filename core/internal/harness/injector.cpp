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

Injector::Injector(TestedCluster& cluster, Transcript& transcript, const HarnessOptions& options,
                   Coverage& coverage)
    : cluster_(cluster), transcript_(transcript), options_(options), coverage_(coverage) {}

void Injector::inject(Fault fault, Generator& rng) {
  const Effect effect = attempt(fault, rng);
  const auto kind = static_cast<std::size_t>(fault);
  if (effect == Effect::done) ++coverage_.faults[kind];
  if (effect == Effect::ignored) ++coverage_.ignored_faults[kind];
}

Injector::Effect Injector::attempt(Fault fault, Generator& rng) {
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
  return Effect::no_target;
}

Injector::Effect Injector::crash(Fault fault, Generator& rng) {
  if (!cluster_.can_crash() || cluster_.servers() == 0) return Effect::no_target;
  const NodeId node = uniform_below(rng, static_cast<std::uint32_t>(cluster_.servers()));
  const bool is_listed = std::find(crashed_.begin(), crashed_.end(), node) != crashed_.end();
  const bool was_up = cluster_.up(node).value_or(!is_listed);
  const Network* network = cluster_.network();
  const std::uint32_t crashes = network ? network->crashes(node) : 0;
  say(phrase({"* node ", node, fault == Fault::power_loss ? " loses power" : " crashes"}));
  cluster_.crash(node);

  // A protocol's own crash() may hide the one that takes the node down. It may also restart the
  // node at once, which only the network's count shows.
  const bool is_counted = network && network->crashes(node) != crashes;
  if (!is_counted && cluster_.up(node).value_or(false)) {
    say(phrase({"! node ", node, " is still up after the protocol's crash()"}));
    return Effect::ignored;
  }
  if (fault == Fault::power_loss) {
    for (const Flight& flight : exposed_flights()) {
      if (flight.from == node) cluster_.drop(flight.id);
    }
  }
  if (!is_listed) crashed_.push_back(node);
  // A restart that the others don't notice tests what the node keeps on disk.
  if (bernoulli(rng, 0.25)) restart(node);
  return was_up ? Effect::done : Effect::no_target;
}

void Injector::restart(NodeId node) {
  const bool was_up = cluster_.up(node).value_or(false);
  say(phrase({"* node ", node, " restarts"}));
  cluster_.restart(node);
  const bool had_crashed_it = std::erase(crashed_, node) > 0;
  // A node that silently stays down would leave recovery untested.
  const bool is_up = cluster_.up(node).value_or(true);
  if (!is_up) say(phrase({"! node ", node, " is still down after the protocol's restart()"}));
  if (was_up || !had_crashed_it) return;
  ++(is_up ? coverage_.restarts : coverage_.ignored_restarts);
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

// The messages that may be disturbed. A protocol that relies on its clients' links would fail if
// their messages were among them.
std::vector<Flight> Injector::exposed_flights() const {
  std::vector<Flight> flights = cluster_.in_flight();
  if (options_.cuts_client_links) return flights;
  const std::size_t servers = cluster_.servers();
  std::erase_if(flights, [&](const Flight& flight) {
    return flight.from >= servers || flight.to >= servers;
  });
  return flights;
}

Injector::Effect Injector::partition(Generator& rng) {
  const std::uint32_t nodes = linked_nodes();
  if (nodes < 2) return Effect::no_target;
  const std::uint32_t sides = bernoulli(rng, 0.25) ? 3 : 2;
  std::vector<std::vector<NodeId>> groups(sides);
  for (NodeId node = 0; node < nodes; ++node) groups[uniform_below(rng, sides)].push_back(node);
  say(phrase({"* the network is partitioned:", groups_text(groups)}));
  Network& network = *cluster_.network();
  const std::uint64_t cuts = network.cuts();
  network.partition(groups, nodes);
  return network.cuts() > cuts ? Effect::done : Effect::no_target;
}

Injector::Effect Injector::spoil_link(Fault fault, Generator& rng) {
  const std::uint32_t nodes = linked_nodes();
  if (nodes < 2) return Effect::no_target;
  const std::vector<std::uint32_t> ends = sample(rng, nodes, 2);
  const std::string link = phrase({"* the link from node ", ends[0], " to node ", ends[1]});
  Network& network = *cluster_.network();
  if (fault == Fault::one_way_cut) {
    if (!network.connected(ends[0], ends[1])) return Effect::no_target;
    say(link + " is cut");
    network.cut_one_way(ends[0], ends[1]);
  } else {
    // A link that is already worse would get better.
    if (network.loss(ends[0], ends[1]) >= 0.5) return Effect::no_target;
    say(link + " starts to lose half of its messages");
    lossy_links_.push_back({ends[0], ends[1], network.loss(ends[0], ends[1])});
    network.set_loss(ends[0], ends[1], 0.5);
  }
  return Effect::done;
}

// The engine adds these to the transcript.
Injector::Effect Injector::disturb_message(Fault fault, Generator& rng) {
  const std::vector<Flight> flights = exposed_flights();
  if (flights.empty()) return Effect::no_target;
  const Flight flight = any_of(flights, rng);
  const Time later = std::max<Time>(1, random_wait(rng, options_.pace));
  if (fault == Fault::delay && flight.arrives_at == never) return Effect::no_target;  // it is held
  bool is_done = false;
  if (fault == Fault::loss) is_done = cluster_.drop(flight.id);
  if (fault == Fault::delay) is_done = cluster_.delay(flight.id, later);
  if (fault == Fault::duplicate)
    is_done = cluster_.duplicate(flight.id, bernoulli(rng, 0.25) ? 0 : later);
  if (!is_done) return Effect::no_target;
  // A protocol's own drop(), delay() or duplicate() may hide the engine's.
  if (cluster_.network() && !has_changed(flight, fault, flights.size())) return Effect::ignored;
  if (fault == Fault::loss) ++coverage_.drops;
  return Effect::done;
}

bool Injector::has_changed(const Flight& flight, Fault fault, std::size_t flights_before) const {
  const std::vector<Flight> flights = exposed_flights();
  if (fault == Fault::duplicate) return flights.size() > flights_before;
  return std::none_of(flights.begin(), flights.end(), [&](const Flight& other) {
    return other.id == flight.id && other.arrives_at == flight.arrives_at;
  });
}

void Injector::stop_losses() {
  Network* network = cluster_.network();
  if (!network) return;
  for (NodeId from = 0; from < network->size(); ++from) {
    for (NodeId to = 0; to < network->size(); ++to) {
      if (network->loss(from, to) > 0) network->set_loss(from, to, 0);
    }
  }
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
