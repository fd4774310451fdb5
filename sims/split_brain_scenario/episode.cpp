// The schedule of one episode: the election, the two writes, and the point at which it goes idle.

#include <algorithm>

#include "split_brain_scenario/model.hpp"

namespace microsims {
namespace {

using simulation::seconds, simulation::to_seconds;

// Each replica waits `stagger` longer than the previous one, which leaves that one enough time to
// request votes, collect them and announce the result.
constexpr Time shortest_link = seconds(0.8), longest_link = seconds(0.95);
constexpr Time shortest_client_link = seconds(0.9), longest_client_link = seconds(1.1);
constexpr Time timeout = seconds(heartbeat_timeout), stagger = seconds(3);
constexpr Time answer_timeout = seconds(2), fencing_delay = seconds(2), repeat_after = seconds(2);
static_assert(3 * longest_link < stagger && 2 * longest_link < answer_timeout);
static_assert(2 * longest_link < repeat_after);

// An election that has no winner by this time has failed.
constexpr Time final_timeout = timeout + seconds(4);
constexpr Time pause_before_writes = seconds(1.5), pause_between_writes = seconds(0.6);
// Keeps the model active until just after its last message arrives.
constexpr Time margin = seconds(0.1);
// How long the model keeps showing leaders that compete for a replica.
constexpr Time longest_rivalry = seconds(4);

}  // namespace

std::vector<NodeId> Setup::side(bool with_node_1) const {
  std::vector<NodeId> members;
  for (NodeId node = 0; node < nodes(); ++node) {
    if (beside[node] == with_node_1) members.push_back(node);
  }
  return members;
}

LogCluster SplitBrainScenario::cluster_of(const Setup& setup, distributed::Generator rng) {
  return {{.nodes = setup.nodes(),
           .promotion = setup.promotion,
           .heartbeat_timeout = timeout,
           .stagger = stagger,
           .answer_timeout = answer_timeout,
           .repeat_after = repeat_after,
           .fencing_delay = fencing_delay,
           .link = simulation::Latency::uniform(shortest_link, longest_link),
           .client_link = simulation::Latency::uniform(shortest_client_link, longest_client_link),
           .initial_value = initial_balance},
          rng};
}

void SplitBrainScenario::cut() {
  act([this] {
    episode_.sides = setup_;
    episode_.is_custom = false;
    episode_.is_trial = false;
    protocol_.partition({setup_.side(true), setup_.side(false)});
    episode_.timed_node = sides().first_across();
    episode_.began = protocol_.now();
    episode_.ends = episode_.began + final_timeout + seconds(1);
  });
}

bool SplitBrainScenario::can_cut_link(NodeId a, NodeId b) const {
  if (b >= setup_.nodes() || is_cut(a, b)) return false;
  if (setup_.runs_trials()) return !in_conflict() && !is_syncing();
  if (is_healing()) return episode_.healed[link_index(a, b)];
  return can_begin() || (setup_.times_first_cut() && protocol_.split() && !is_disconnected());
}

bool SplitBrainScenario::can_heal_link(NodeId a, NodeId b) const {
  return is_cut(a, b) && (can_heal() || (episode_.is_trial && cut_links() > 1));
}

void SplitBrainScenario::run_trial(const std::vector<std::pair<NodeId, NodeId>>& cuts) {
  start_over();
  episode_.is_trial = true;
  cut_before_timeout(cuts);
}

void SplitBrainScenario::cut_link(NodeId a, NodeId b) {
  if (is_healing() && episode_.healed[link_index(a, b)]) {
    episode_.healed[link_index(a, b)] = false;
    return act([this, a, b] { protocol_.network().cut(a, b); });
  }
  if (setup_.runs_trials()) {
    auto cuts = current_cuts();
    cuts.emplace_back(a, b);
    return run_trial(cuts);
  }
  if (protocol_.split()) return cut_after_timer_start(a, b);
  if (!is_fresh()) start_over();
  cut_before_timeout({{a, b}});
}

void SplitBrainScenario::cut_after_timer_start(NodeId a, NodeId b) {
  if (timer() > 0) {
    return act([this, a, b] {
      protocol_.network().cut(a, b);
      update_sides();
    });
  }
  // One stroke has cut both links, so its direction must not decide which replica takes over.
  const NodeId first = episode_.timed_node;
  start_over();
  cut_before_timeout({{0, first}, {a, b}});
}

void SplitBrainScenario::update_sides() {
  for (NodeId node = 1; node < setup_.nodes(); ++node)
    episode_.sides.beside[node] = protocol_.connected(0, node);
}

void SplitBrainScenario::cut_before_timeout(const std::vector<std::pair<NodeId, NodeId>>& cuts) {
  compared_ = false;
  episode_.is_custom = true;
  act([this, &cuts] {
    for (const auto& [a, b] : cuts) protocol_.network().cut(a, b);
    update_sides();
  });
  const bool is_eager = episode_.is_trial || setup_.times_first_cut();
  const bool is_timer_due = is_eager ? sides().splits() : is_disconnected();
  if (is_timer_due && !setup_.by_hand) start_timeout();
}

void SplitBrainScenario::heal_link(NodeId a, NodeId b) {
  auto rest = current_cuts();
  std::erase(rest, std::pair{a, b});
  const bool has_writes = !protocol_.writes().empty();
  if (rest.empty()) return protocol_.split() || has_writes ? heal() : start_over();
  if (episode_.is_trial || (setup_.runs_trials() && !decided())) return run_trial(rest);
  if (decided()) {
    episode_.is_custom = true;
    episode_.healed[link_index(a, b)] = true;
    return act([this, a, b] { protocol_.network().restore(a, b); });
  }
  if (setup_.times_first_cut() && (a != 0 || b != episode_.timed_node)) {
    // That replica still can't hear Node 1, so its timer runs on.
    episode_.is_custom = true;
    return act([this, a, b] {
      protocol_.network().restore(a, b);
      update_sides();
    });
  }
  // No timeout has expired, so go back to before the timer, with one cut fewer.
  has_writes ? heal() : start_over();
  episode_.ends = 0;
  cut_before_timeout(rest);
}

void SplitBrainScenario::start_timeout() {
  act([this] {
    // partition() starts the right timers, but it also rewires the links, so put those back.
    const simulation::Network before = protocol_.network();
    protocol_.partition({sides().side(true), sides().side(false)});
    for (const auto& [a, b] : links())
      before.connected(a, b) ? protocol_.network().restore(a, b) : protocol_.network().cut(a, b);
    episode_.timed_node = sides().first_across();
    episode_.began = protocol_.now();
    episode_.ends = episode_.began + final_timeout + seconds(1);
  });
}

void SplitBrainScenario::send_write(int client) {
  act([this, client] {
    const NodeId node = target_of(client);
    protocol_.write(node, protocol_.value(node) + change_by(client));
    if (!is_fresh())
      episode_.ends = std::max(episode_.ends, protocol_.now() + 2 * longest_client_link);
  });
}

std::vector<std::pair<NodeId, NodeId>> SplitBrainScenario::links() const {
  std::vector<std::pair<NodeId, NodeId>> pairs;
  for (NodeId b = 1; b < protocol_.size(); ++b) {
    for (NodeId a = 0; a < b; ++a) pairs.emplace_back(a, b);
  }
  return pairs;
}

std::vector<std::pair<NodeId, NodeId>> SplitBrainScenario::current_cuts() const {
  auto cuts = links();
  std::erase_if(cuts, [this](const auto& link) { return !is_cut(link.first, link.second); });
  return cuts;
}

int SplitBrainScenario::cut_links() const {
  int count = 0;
  for (const auto& [a, b] : links()) count += !protocol_.connected(a, b);
  return count;
}

std::vector<NodeId> SplitBrainScenario::reached_by(NodeId node) const {
  std::vector<NodeId> nodes = all_nodes(protocol_);
  std::erase_if(nodes,
                [&](NodeId other) { return other != node && !protocol_.connected(node, other); });
  return nodes;
}

bool SplitBrainScenario::is_disconnected() const {
  std::vector<NodeId> joined{0};
  for (std::size_t i = 0; i < joined.size(); ++i) {
    for (const NodeId node : reached_by(joined[i])) {
      if (std::count(joined.begin(), joined.end(), node) == 0) joined.push_back(node);
    }
  }
  return joined.size() < protocol_.size();
}

void SplitBrainScenario::heal() {
  act([this] {
    // The protocol catches up only after a partition that it knows about.
    if (is_cutting()) protocol_.partition({all_nodes(protocol_)});
    episode_.had_leader_at_heal = !protocol_.leaders().empty();
    protocol_.heal();
    episode_.ends = protocol_.now() + 3 * longest_link + margin;
  });
}

void SplitBrainScenario::resolve(std::optional<std::int64_t> balance) {
  last_conflict_ = std::make_shared<Conflict>(Conflict{protocol_, episode_});
  act([this, &balance] {
    if (!(balance ? protocol_.keep(*balance) : protocol_.keep_last_write())) return;
    episode_.resolution = balance ? Resolution::manual : Resolution::last_write_wins;
    episode_.ends = protocol_.now() + 2 * longest_link + margin;
  });
}

void SplitBrainScenario::reopen_conflict() {
  // The record already has the messages that were in flight then, so they arrive off screen.
  LogCluster cluster = last_conflict_->cluster;
  while (!cluster.quiet()) cluster.advance_to(cluster.next_event());
  (void)cluster.take_trace();
  replace(std::move(cluster));
  episode_ = last_conflict_->episode;
}

bool SplitBrainScenario::can_heal() const {
  return is_cutting() ||
         (protocol_.split() && (answered() || protocol_.now() < episode_.began + timeout));
}

bool SplitBrainScenario::is_idle() const {
  const Time now = protocol_.now();
  if (now < episode_.ends) return false;
  if (!episode_.is_custom || !protocol_.split()) return protocol_.quiet() && protocol_.caught_up();
  // Leaders that share a replica would resend their logs to it forever.
  return protocol_.quiet() || (now >= episode_.ends + longest_rivalry && answered());
}

Time SplitBrainScenario::next_event_time() const {
  if (is_idle()) return simulation::never;
  const Time now = protocol_.now();
  Time next = protocol_.next_event();
  if (episode_.is_custom && now < episode_.ends + longest_rivalry)
    next = std::min(next, episode_.ends + longest_rivalry);
  for (const Time due : {episode_.ends, episode_.began + final_timeout, episode_.writes_at,
                         second_write_at(), answered_at()}) {
    if (due > now) next = std::min(next, due);
  }
  return next;
}

// The clients write here, so that their messages are recorded as soon as they are sent.
void SplitBrainScenario::record_messages() {
  const Time now = protocol_.now();
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (holds(node, 0)) episode_.had_a[node] = true;
  }
  if (protocol_.split()) {
    if (!setup_.writes_by_hand()) {
      const std::size_t written = protocol_.writes().size();
      if (written == 0 && now >= episode_.writes_at) protocol_.write(0, balance_a);
      if (written == 1 && now >= second_write_at()) protocol_.write(target_b(), balance_b);
    }
    episode_.most_leaders = std::max(episode_.most_leaders, protocol_.leaders().size());
    const Time deadline = episode_.began + final_timeout;
    if (!decided() && (protocol_.elected() || now >= deadline)) {
      episode_.writes_at = std::min(protocol_.elected_at(), deadline) + pause_before_writes;
      episode_.ends = setup_.writes_by_hand()
                          ? episode_.writes_at
                          : second_write_at() + 2 * longest_client_link + 2 * longest_link + margin;
      if (episode_.is_custom) episode_.ends = std::max(episode_.ends, last_takeover_at());
    }
  }
  retry_if_idle();
  ProtocolModelOf::record_messages();
}

// A replica that can't hear the new leader either still has its own timeout to come.
Time SplitBrainScenario::last_takeover_at() const {
  return episode_.began + seconds(timeout_of(sides().side(false).back())) + fencing_delay + margin;
}

bool SplitBrainScenario::is_election_over() const {
  if (!decided()) return false;
  if (!episode_.is_custom || !moving() || protocol_.now() >= last_takeover_at()) return true;
  const std::vector<NodeId> leaders = protocol_.leaders();
  for (const NodeId node : nodes_in(LogCluster::Role::replica)) {
    const auto is_heard = [&](NodeId leader) { return has_heartbeat(leader, node); };
    if (node > 0 && std::none_of(leaders.begin(), leaders.end(), is_heard)) return false;
  }
  return true;
}

Time SplitBrainScenario::second_write_at() const {
  return episode_.writes_at + pause_between_writes;
}

Time SplitBrainScenario::answered_at() const {
  if (setup_.writes_by_hand()) return episode_.writes_at;
  const bool counts = setup_.promotion == Promotion::majority;
  return second_write_at() + longest_client_link + (counts ? 2 * longest_link : 0);
}

double SplitBrainScenario::since(Time instant) const {
  return instant >= never ? not_yet : to_seconds(protocol_.now() - instant);
}

Phase SplitBrainScenario::phase() const {
  if (in_conflict()) return Phase::conflict;
  if (protocol_.split()) return protocol_.elected() ? Phase::elected : Phase::partitioned;
  if (protocol_.settled()) return Phase::resolved;
  return protocol_.elected_apart() ? Phase::elected : Phase::healthy;
}

double SplitBrainScenario::timer() const {
  if (!decided() && !protocol_.split()) return 0;
  return to_seconds(
      std::min(std::min(protocol_.now(), protocol_.elected_at()) - episode_.began, final_timeout));
}

double SplitBrainScenario::timeout_of(NodeId node) const {
  const auto before = std::count(sides().beside.begin(), sides().beside.begin() + node, false);
  return to_seconds(timeout + stagger * before);
}

bool SplitBrainScenario::answered() const {
  const auto& writes = protocol_.writes();
  return protocol_.now() >= answered_at() &&
         std::none_of(writes.begin(), writes.end(),
                      [this](const LogCluster::Write& write) { return protocol_.pending(write); });
}

bool SplitBrainScenario::replies_arrived() const {
  return answered() && fate_seen_by(0) != Fate::under_way && fate_seen_by(1) != Fate::under_way;
}

Fate SplitBrainScenario::fate_seen_by(int client) const {
  const auto write = write_of(client);
  if (!write) return Fate::unsent;
  for (const Message& message : record_.messages()) {
    if (!message.is_in_flight()) continue;
    // A write to a node that is down is doomed from the start, but its client can't know that yet.
    if (message.to == client || (message.from == client && write->fate == Fate::unanswered))
      return Fate::under_way;
  }
  return write->fate;
}

bool SplitBrainScenario::over() const {
  if (!decided() || protocol_.split() || protocol_.leaders().empty()) return false;
  return phase() == Phase::healthy || phase() == Phase::resolved;
}

NodeId SplitBrainScenario::target_b() const {
  for (const LogCluster::Write& write : protocol_.writes()) {
    if (write.at != 0 && !retrier_of(write.number)) return write.at;
  }
  const auto elected = protocol_.elected();
  if (elected && !sides().beside[*elected]) return *elected;
  return sides().splits() ? sides().first_across() : 1;
}

bool SplitBrainScenario::holds(NodeId node, NodeId leader) const {
  const LogCluster::Log& log = protocol_.log(node);
  return std::any_of(log.begin(), log.end(),
                     [leader](const LogClusterEntry& entry) { return entry.node == leader; });
}

bool SplitBrainScenario::has_missed(int client) const {
  const NodeId node = target_of(client);
  return protocol_.split() && protocol_.role(node) == LogCluster::Role::leader &&
         fate_seen_by(1 - client) == Fate::confirmed && !holds(node, target_of(1 - client));
}

bool SplitBrainScenario::has_heartbeat(NodeId from, NodeId to) const {
  return !is_syncing() && protocol_.connected(from, to) &&
         protocol_.role(from) == LogCluster::Role::leader &&
         protocol_.role(to) == LogCluster::Role::replica;
}

bool SplitBrainScenario::is_wronged(int client) const {
  return has_failed(client) || (is_lost(client) && surplus() < 0);
}

bool SplitBrainScenario::is_lost(int client) const {
  const auto write = write_of(client);
  return write && write->lost;
}

bool SplitBrainScenario::is_first_victim(int client) const {
  return is_wronged(client) && (client == 0 || !is_wronged(0));
}

bool SplitBrainScenario::has_failed(int client) const {
  const Fate fate = fate_seen_by(client);
  return fate == Fate::refused || fate == Fate::unanswered;
}

bool SplitBrainScenario::has_failed_safely() const {
  if (!over() || surplus() != 0 || is_retrying()) return false;
  return has_failed(0) || has_failed(1) || latest_retrier();
}

std::optional<NodeId> SplitBrainScenario::fencer_of(NodeId node) const {
  if (!protocol_.up(node)) return protocol_.elected();
  const auto& fencing = protocol_.fencing();
  if (!fencing || fencing->by == node || protocol_.connected(fencing->by, node)) return {};
  return fencing->by;
}

std::optional<ClientWrite> SplitBrainScenario::write_of(int client) const {
  std::optional<ClientWrite> latest;
  for (const ClientWrite& write : writes()) {
    if (write.client == client) latest = write;
  }
  return latest;
}

int SplitBrainScenario::last_writer() const {
  const auto written_at = [this](NodeId node) {
    return protocol_.log(node).empty() ? 0 : protocol_.log(node).back().written_at;
  };
  return written_at(0) > written_at(target_b()) ? 0 : 1;
}

std::int64_t SplitBrainScenario::correct_balance() const {
  std::int64_t balance = initial_balance;
  for (const ClientWrite& write : writes()) {
    if (write.fate == Fate::confirmed) balance += change_by(write.client);
  }
  return balance;
}

std::vector<ClientWrite> SplitBrainScenario::writes() const {
  const bool both_count = protocol_.value(0) == balance_of_both;
  std::vector<ClientWrite> all;
  for (const LogCluster::Write& write : protocol_.writes()) {
    const int client = client_of(write.number, write.at);
    const bool over =
        (setup_.writes_by_hand() || protocol_.now() >= answered_at()) && !protocol_.pending(write);
    const Fate fate = write.confirmed ? Fate::confirmed
                      : write.refused ? Fate::refused
                      : over          ? Fate::unanswered
                                      : Fate::under_way;
    all.push_back({.id = split_brain_scenario_texts::writes[client].id,
                   .name = name_of(write.number, write.at),
                   .at = write.at,
                   .balance = write.value,
                   .fate = fate,
                   .lost = write.confirmed && write.lost && !both_count,
                   .client = client,
                   .is_retry = retrier_of(write.number).has_value()});
  }
  return all;
}

Outcome SplitBrainScenario::outcome() const {
  Outcome outcome{.leaders = episode_.most_leaders};
  if (protocol_.elected())
    outcome.elected_after = to_seconds(protocol_.elected_at() - episode_.began);
  for (const ClientWrite& write : writes()) {
    if (!write.is_retry) (write.client == 0 ? outcome.a : outcome.b) = write.fate;
    outcome.lost += write.lost;
  }
  return outcome;
}

}  // namespace microsims
