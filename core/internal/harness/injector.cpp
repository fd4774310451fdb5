#include "injector.hpp"

#include <algorithm>
#include <cmath>

#include "../../random/distributions.hpp"
#include "../../text/number.hpp"
#include "../../text/phrase.hpp"
#include "../lists.hpp"
#include "plan.hpp"

namespace distributed::simulation {
namespace {

std::string groups_text(const std::vector<std::vector<NodeId>>& groups) {
  std::string text;
  for (const std::vector<NodeId>& group : groups) {
    if (!text.empty() && !group.empty()) text += " |";
    for (const NodeId node : group) text += phrase({" ", node});
  }
  return text;
}

// From 0 to 1, but mostly one of those, because a margin that is too small fails only near a bound.
double share_of_bound(Generator& rng) {
  if (bernoulli(rng, 0.25)) return uniform_unit(rng);
  return bernoulli(rng, 0.5) ? 1 : 0;
}

Backlog any_order(Generator& rng) {
  return random_item<Backlog>(rng,
                              {Backlog::in_order, Backlog::messages_first, Backlog::timers_first});
}

const char* order_text(Backlog order) {
  switch (order) {
    case Backlog::messages_first:
      return ", and handles its messages before its timers";
    case Backlog::timers_first:
      return ", and handles its timers before its messages";
    case Backlog::in_order:
      break;
  }
  return "";
}

// Not always the next sync, or a handler's later ones would never be reached.
std::uint32_t draw_syncs_until_crash(Generator& rng) {
  std::uint32_t most = 2;
  while (most < 1024 && bernoulli(rng, 0.5)) most *= 2;
  return 1 + uniform_below(rng, most);
}

const char* participle_of(Fault message_fault) {
  if (message_fault == Fault::loss) return "dropped";
  return message_fault == Fault::delay ? "delayed" : "duplicated";
}

}  // namespace

Time random_wait(Generator& rng, Time pace) {
  constexpr double scales[] = {1, 1, 1, 1, 1, 10, 10, 100};
  const double scale = scales[uniform_below(rng, std::size(scales))];
  return microseconds(static_cast<double>(pace) * scale * uniform_unit(rng));
}

Injector::Injector(TestedCluster& cluster, Transcript& transcript, const ProtocolTest& test,
                   Coverage& coverage)
    : cluster_(cluster),
      transcript_(transcript),
      test_(test),
      options_(test.options),
      coverage_(coverage),
      stragglers_(cluster, test.options),
      has_constructor_read_clock_(cluster.probe().has_read_clock) {
  const bool do_clients_crash = is_enabled(Fault::client_crash, test);
  cluster.probe().first_spared =
      do_clients_crash ? UINT32_MAX : static_cast<NodeId>(cluster.servers());
}

void Injector::inject(Fault fault, Generator& rng) {
  const Effect effect = attempt(fault, rng);
  count(fault, effect);
  const bool makes_late = fault == Fault::delay || fault == Fault::duplicate;
  if (makes_late && effect != Effect::ignored && cluster_.nodes() && bernoulli(rng, 0.5)) {
    const std::uint32_t messages = 1 + uniform_below(rng, 12);
    stragglers_.set({fault, messages}, rng.split());
  }
}

void Injector::end_pending_faults() {
  has_faults_ended_ = true;
  syncs_until_crash_ = 0;
  stragglers_.release_all();
}

void Injector::count(Fault fault, Effect effect) {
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
      return bernoulli(rng, 0.25) ? spoil_link(fault, rng) : disturb_any_message(fault, rng);
    case Fault::delay:
    case Fault::duplicate:
      return disturb_any_message(fault, rng);
    case Fault::pause:
      pause(pick_node(cluster_.nodes()->size(), rng));
      return Effect::not_yet;  // it counts when the node resumes
    case Fault::crash_before_sync:
      return crash_before_sync(rng);
    case Fault::client_crash:
      return crash_any_client(rng);
    case Fault::clock_offset:
      return offset_clocks(rng);
    case Fault::clock_drift:
      return drift_clocks(rng);
    case Fault::torn_write:
      cluster_.probe().tears = rng;
      return Effect::not_yet;
  }
  return Effect::no_target;
}

// A crash or a pause does the most harm to a node that has just voted, answered or begun some work.
NodeId Injector::pick_node(std::size_t among, Generator& rng) const {
  const NodeId any = uniform_below(rng, static_cast<std::uint32_t>(among));
  const std::optional<NodeId> last = cluster_.probe().last_to_act;
  return last && *last < among && bernoulli(rng, 0.5) ? *last : any;
}

Injector::Effect Injector::crash(Fault fault, Generator& rng) {
  if (!cluster_.can_crash() || cluster_.servers() == 0) return Effect::no_target;
  return crash_briefly(pick_node(cluster_.servers(), rng), fault, rng);
}

Injector::Effect Injector::crash_server(NodeId node, Fault fault, Generator& rng) {
  const bool is_listed = contains(crashed_, node);
  const bool was_up = cluster_.up(node).value_or(!is_listed);
  const Network* network = cluster_.network();
  const std::uint32_t crashes = network ? network->crashes(node) : 0;
  say(phrase({"* node ", node, fault == Fault::power_loss ? " loses power" : " crashes",
              settle_writes(node, rng)}));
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
      if (flight.from == node && !stragglers_.holds(flight.id)) cluster_.drop(flight.id);
    }
  }
  if (!is_listed) crashed_.push_back(node);
  if (sent_before_pause_.contains(node)) resume(node, Backlog::in_order);
  return was_up ? Effect::done : Effect::no_target;
}

Injector::Effect Injector::crash_briefly(NodeId node, Fault fault, Generator& rng) {
  const Effect effect = crash_server(node, fault, rng);
  // A restart that the others don't notice tests what the node keeps on disk.
  if (effect != Effect::ignored && bernoulli(rng, 0.25)) restart(node, rng);
  return effect;
}

// Decides which unsynced writes survive the crash that is about to happen, and says so.
std::string Injector::settle_writes(NodeId node, Generator& rng) {
  const bool is_in_sync = std::exchange(is_in_sync_, false);
  const node_state::Unsynced unsynced = cluster_.unsynced(node);
  if (unsynced.writes == 0) return "";
  std::uint64_t kept = 0;
  if (cluster_.probe().tears && bernoulli(rng, 0.75)) {
    // A sync that keeps every write might as well have returned. A test that takes notes after
    // sync() couldn't know that those writes are durable.
    kept = is_in_sync || bernoulli(rng, 0.5) ? unsynced.before_tear : unsynced.writes;
  }
  if (kept == 0) return ", and loses its unsynced writes";
  cluster_.keep_unsynced(node, kept);
  count(Fault::torn_write, Effect::done);
  if (kept == unsynced.writes) return ", but its unsynced writes survive";
  return phrase({", and keeps only the first ", kept, " of its ", unsynced.writes,
                 " unsynced writes (each call of write_disk() starts one)"});
}

Injector::Effect Injector::crash_before_sync(Generator& rng) {
  const std::vector<NodeId> exposed = indexes_where(
      cluster_.servers(), [this](NodeId node) { return cluster_.unsynced(node).writes > 0; });
  // Some server may always have unsynced writes, which mustn't keep every sync from being hit.
  if (exposed.empty() || bernoulli(rng, 0.25)) {
    syncs_until_crash_ = draw_syncs_until_crash(rng);
    sync_crash_rng_ = rng;
    return Effect::not_yet;
  }
  return crash_briefly(random_item(rng, exposed), Fault::crash, rng);
}

bool Injector::interrupt(const std::function<void()>& code) {
#ifdef __cpp_exceptions
  if (syncs_until_crash_ > 0) {
    node_state::Probe& probe = cluster_.probe();
    probe.syncs_until_crash = std::exchange(syncs_until_crash_, 0);
    probe.last_event_with_effect.reset();  // it was an earlier handler's
    try {
      code();
    } catch (const node_state::InterruptedSync& sync) {
      crash_in_sync(sync.node);
      return true;
    } catch (...) {
      probe.syncs_until_crash = 0;
      throw;
    }
    syncs_until_crash_ = std::exchange(probe.syncs_until_crash, 0);
    return false;
  }
#endif
  code();
  return false;
}

void Injector::crash_in_sync(NodeId node) {
  say(phrase({"* node ", node, " is about to sync its disk"}));
  is_in_sync_ = true;
  Generator rng = sync_crash_rng_.split();
  const bool is_server = node < cluster_.servers();
  count(Fault::crash_before_sync,
        is_server ? crash_briefly(node, Fault::crash, rng) : crash_client(node, rng));
}

// Recovery is rare and short, so a crash that waits for just any sync would seldom fall into it.
void Injector::recover(const std::function<void()>& code, Generator& rng) {
  const bool is_aimed_at = !has_faults_ended_ && syncs_until_crash_ == 0 &&
                           is_enabled(Fault::crash_before_sync, test_) && bernoulli(rng, 0.25);
  if (is_aimed_at) {
    syncs_until_crash_ = draw_syncs_until_crash(rng);
    sync_crash_rng_ = rng.split();
  }
  interrupt(code);
  if (is_aimed_at) syncs_until_crash_ = 0;
}

void Injector::advance_to(Time time) {
  if (interrupt([&] { cluster_.advance_to(time); })) cluster_.advance_to(time);
  // The replies to an unbounded backlog would look like a message storm.
  const std::uint64_t sent = cluster_.messages_sent().value_or(0);
  for (auto next = sent_before_pause_.begin(); next != sent_before_pause_.end();) {
    const auto [node, sent_before] = *next++;
    if (sent - sent_before > options_.most_in_flight / 4) resume(node, Backlog::in_order);
  }
}

Injector::Effect Injector::crash_any_client(Generator& rng) {
  const auto servers = static_cast<NodeId>(cluster_.servers());
  std::vector<NodeId> clients;
  for (const Flight& flight : cluster_.in_flight()) {
    if (flight.from >= servers) clients.push_back(flight.from);
    if (flight.to >= servers) clients.push_back(flight.to);
  }
  // A client with nothing in flight may still hold a lock, or wait for a server's answer.
  if (clients.empty() || bernoulli(rng, 0.25)) {
    clients.clear();
    for (NodeId node = servers; node < cluster_.nodes()->size(); ++node) clients.push_back(node);
  }
  if (clients.empty()) return Effect::no_target;
  return crash_client(random_item(rng, clients), rng);
}

Injector::Effect Injector::crash_client(NodeId client, Generator& rng) {
  const std::uint32_t crashes = cluster_.nodes()->crashes(client);
  say(phrase({"* client ", client, " crashes and restarts", settle_writes(client, rng)}));
  recover([&] { cluster_.crash_client(client); }, rng);
  if (sent_before_pause_.contains(client)) resume(client, Backlog::in_order);
  return cluster_.nodes()->crashes(client) != crashes ? Effect::done : Effect::no_target;
}

void Injector::pause(NodeId node) {
  const Network& nodes = *cluster_.nodes();
  if (!nodes.up(node) || nodes.paused(node)) return;
  say(phrase({"* node ", node, " pauses"}));
  cluster_.pause(node);
  sent_before_pause_[node] = cluster_.messages_sent().value_or(0);
}

void Injector::resume(NodeId node, Backlog order) {
  if (cluster_.nodes()->up(node)) say(phrase({"* node ", node, " resumes", order_text(order)}));
  const std::size_t backlog = cluster_.resume(node, order);
  if (sent_before_pause_.erase(node) > 0 && backlog > 0) count(Fault::pause, Effect::done);
}

// An operation may have paused some of them.
std::vector<NodeId> Injector::paused_nodes() const {
  const Network* nodes = cluster_.nodes();
  if (!nodes) return {};
  return indexes_where(nodes->size(), [nodes](NodeId node) { return nodes->paused(node); });
}

bool Injector::resume_one(Generator& rng) {
  const std::vector<NodeId> paused = paused_nodes();
  if (paused.empty()) return false;
  const NodeId node = random_item(rng, paused);
  resume(node, any_order(rng));
  return true;
}

bool Injector::resume_all(Generator& rng) {
  // One order for all, so that it stays the same when the shrinker removes another node's pause.
  const Backlog order = any_order(rng);
  const std::vector<NodeId> paused = paused_nodes();
  for (const NodeId node : paused) resume(node, order);
  return !paused.empty();
}

// No clock is behind the simulation's, so none is negative, and 0 can stand for "long ago".
Injector::Effect Injector::offset_clocks(Generator& rng) {
  // A clock that has been read would jump, and so might end a lease early.
  if (has_constructor_read_clock_ || cluster_.now() > 0) return Effect::ignored;
  const Network& nodes = *cluster_.nodes();
  const auto bound = static_cast<double>(options_.clocks.value_or(ClockBounds{}).max_offset);
  bool differ = false;
  for (NodeId node = 0; node < nodes.size(); ++node) {
    const Time offset = microseconds(bound * share_of_bound(rng));
    cluster_.set_clock(node, {offset, nodes.clock(node).drift});
    if (offset > 0) say(phrase({"* node ", node, "'s clock is ", time_text(offset), " ahead"}));
    differ = differ || nodes.clock(node).offset != nodes.clock(0).offset;
  }
  return differ ? Effect::done : Effect::no_target;
}

Injector::Effect Injector::drift_clocks(Generator& rng) {
  if (cluster_.now() > 0) return Effect::ignored;
  const Network& nodes = *cluster_.nodes();
  const double bound = options_.clocks.value_or(ClockBounds{}).max_drift;
  // A lease is at its worst if its holder's clock is at one bound, and all others are at the other.
  const bool has_outsider = bernoulli(rng, 0.5);
  const NodeId outsider = uniform_below(rng, static_cast<std::uint32_t>(nodes.size()));
  const double outsiders_drift = bernoulli(rng, 0.75) ? -bound : bound;
  bool drifts = false;
  for (NodeId node = 0; node < nodes.size(); ++node) {
    double drift = bound * (2 * share_of_bound(rng) - 1);
    if (has_outsider) drift = node == outsider ? outsiders_drift : -outsiders_drift;
    cluster_.set_clock(node, {nodes.clock(node).offset, drift});
    say(phrase({"* node ", node, "'s clock runs ", number_text(100 * std::abs(drift), 6),
                drift < 0 ? "% slow" : "% fast"}));
    drifts = drifts || nodes.clock(node).drift != 0;
  }
  return drifts ? Effect::done : Effect::no_target;
}

void Injector::restart(NodeId node, Generator& rng) {
  const bool was_up = cluster_.up(node).value_or(false);
  say(phrase({"* node ", node, " restarts"}));
  const bool had_crashed_it = std::erase(crashed_, node) > 0;
  recover([&] { cluster_.restart(node); }, rng);
  // A node that silently stays down would leave recovery untested.
  const bool has_crashed_again = contains(crashed_, node);
  const bool is_up = has_crashed_again || cluster_.up(node).value_or(true);
  if (!is_up) say(phrase({"! node ", node, " is still down after the protocol's restart()"}));
  if (was_up || !had_crashed_it) return;
  ++(is_up ? coverage_.restarts : coverage_.ignored_restarts);
}

void Injector::restart_one(Generator& rng) {
  if (!crashed_.empty()) restart(random_item(rng, crashed_), rng);
}

void Injector::stop(NodeId node, Fault fault, Generator& rng) {
  if (cluster_.can_crash() && cluster_.up(node).value_or(true))
    count(fault, crash_server(node, fault, rng));
}

void Injector::revive(NodeId node, Generator& rng) {
  if (contains(crashed_, node)) restart(node, rng);
  if (cluster_.nodes()->paused(node)) resume(node, any_order(rng));
}

void Injector::reboot(NodeId node, Fault fault, Generator& rng) {
  if (node >= cluster_.servers()) {
    if (is_enabled(Fault::client_crash, test_)) count(Fault::client_crash, crash_client(node, rng));
  } else if (!contains(crashed_, node)) {
    stop(node, fault, rng);
    if (contains(crashed_, node)) restart(node, rng);
  }
}

bool Injector::restart_majority() {
  const auto count_down = [this] {
    std::size_t down = 0;
    for (NodeId node = 0; node < cluster_.servers(); ++node)
      down += !cluster_.up(node).value_or(true);
    return down;
  };
  while (!crashed_.empty() && 2 * count_down() >= cluster_.servers())
    restart(crashed_.back(), sync_crash_rng_);
  return count_down() > 0 && 2 * count_down() < cluster_.servers();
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
  const Network* nodes = cluster_.nodes();
  std::erase_if(flights, [&](const Flight& flight) {
    if (nodes && nodes->paused(flight.to) && flight.arrives_at <= cluster_.now())
      return true;  // it has piled up
    return !options_.cuts_client_links && std::max(flight.from, flight.to) >= cluster_.servers();
  });
  return flights;
}

Injector::Effect Injector::partition(Generator& rng) {
  const std::uint32_t nodes = linked_nodes();
  if (nodes < 2) return Effect::no_target;
  const std::uint32_t sides = bernoulli(rng, 0.25) ? 3 : 2;
  std::vector<std::vector<NodeId>> groups(sides);
  for (NodeId node = 0; node < nodes; ++node) groups[uniform_below(rng, sides)].push_back(node);
  return partition(groups);
}

void Injector::split(const std::vector<std::vector<NodeId>>& groups) {
  if (cluster_.network()) count(Fault::partition, partition(groups));
}

Injector::Effect Injector::partition(const std::vector<std::vector<NodeId>>& groups) {
  Network& network = *cluster_.network();
  std::size_t nodes = 0;
  for (const std::vector<NodeId>& group : groups) nodes += group.size();
  if (nodes > network.size()) return Effect::no_target;
  say(phrase({"* the network is partitioned:", groups_text(groups),
              nodes < network.size() ? " (the clients' links stay as they are)" : ""}));
  const std::uint64_t cuts = network.cuts();
  network.partition(groups, nodes);
  return network.cuts() > cuts ? Effect::done : Effect::no_target;
}

void Injector::cut_one_way(NodeId node, Direction direction) {
  if (node >= linked_nodes()) return;
  const bool is_outgoing = direction == Direction::outgoing;
  say(is_outgoing ? phrase({"* the links from node ", node, " to the servers are cut"})
                  : phrase({"* the links from the servers to node ", node, " are cut"}));
  Network& network = *cluster_.network();
  const std::uint64_t cuts = network.cuts();
  for (NodeId server = 0; server < cluster_.servers(); ++server) {
    if (server != node)
      network.cut_one_way(is_outgoing ? node : server, is_outgoing ? server : node);
  }
  if (network.cuts() > cuts) count(Fault::one_way_cut, Effect::done);
}

void Injector::cut_link(NodeId from, NodeId to) {
  if (std::max(from, to) < linked_nodes())
    count(Fault::one_way_cut, spoil_link(Fault::one_way_cut, from, to));
}

Injector::Effect Injector::spoil_link(Fault fault, Generator& rng) {
  const std::uint32_t nodes = linked_nodes();
  if (nodes < 2) return Effect::no_target;
  const std::vector<std::uint32_t> ends = sample(rng, nodes, 2);
  return spoil_link(fault, ends[0], ends[1]);
}

Injector::Effect Injector::spoil_link(Fault fault, NodeId from, NodeId to) {
  const std::string link = phrase({"* the link from node ", from, " to node ", to});
  Network& network = *cluster_.network();
  if (fault == Fault::one_way_cut) {
    if (!network.connected(from, to)) return Effect::no_target;
    say(link + " is cut");
    network.cut_one_way(from, to);
  } else {
    // A link that is already worse would get better.
    if (network.loss(from, to) >= 0.5) return Effect::no_target;
    say(link + " starts to lose half of its messages");
    lossy_links_.push_back({from, to, network.loss(from, to)});
    network.set_loss(from, to, 0.5);
  }
  return Effect::done;
}

Injector::Effect Injector::disturb_any_message(Fault fault, Generator& rng) {
  const std::vector<Flight> flights = exposed_flights();
  if (flights.empty()) return Effect::no_target;
  const Flight flight = random_item(rng, flights);
  const Time later = std::max<Time>(1, random_wait(rng, options_.pace));
  return disturb_message(flight, fault,
                         fault == Fault::duplicate && bernoulli(rng, 0.25) ? 0 : later);
}

bool Injector::disturb(const Envelope& message, Fault fault, Time later) {
  for (const Flight& flight : exposed_flights()) {
    if (flight.id != message.id) continue;
    const Effect effect = disturb_message(flight, fault, later);
    count(fault, effect);
    return effect == Effect::done;
  }
  return false;
}

Injector::Effect Injector::disturb_message(const Flight& flight, Fault fault, Time later) {
  const std::size_t flights_before = exposed_flights().size();
  if (fault == Fault::delay && flight.arrives_at == never) return Effect::no_target;  // it is held
  // Nothing would release its copy, which could then arrive long after the faults have stopped.
  if (fault == Fault::duplicate && stragglers_.holds(flight.id)) return Effect::no_target;
  bool is_done = false;
  if (fault == Fault::loss) is_done = cluster_.drop(flight.id);
  if (fault == Fault::delay) is_done = cluster_.delay(flight.id, later);
  if (fault == Fault::duplicate) is_done = cluster_.duplicate(flight.id, later);
  if (!is_done) return Effect::no_target;
  // A protocol's own drop(), delay() or duplicate() may hide the engine's.
  if (cluster_.network() && !has_changed(flight, fault, flights_before)) return Effect::ignored;
  if (fault == Fault::loss) ++coverage_.drops;
  // The engine adds these to its own transcript. Without one, a failure would omit the fault that caused it.
  if (!cluster_.transcript())
    say(phrase(
        {"* the message from ", flight.from, " to ", flight.to, " is ", participle_of(fault)}));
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
  end_pending_faults();
  while (!crashed_.empty()) restart(crashed_.front(), sync_crash_rng_);
  // An operation may have crashed others. Without a network, there is no telling which.
  const Network* network = cluster_.network();
  for (NodeId node = 0; node < cluster_.servers(); ++node) {
    if (!network) cluster_.restart(node);
    if (network && !network->up(node)) restart(node, sync_crash_rng_);
  }
}

}  // namespace distributed::simulation
