// Free play: the reader writes, cuts and heals at any time, and the same cluster carries on.
//
// Each change of links starts a round of heartbeat timeouts. A change during a round leaves its timers
// running, and starts the next round once this one is over.

#include <algorithm>

#include "split_brain_scenario/model/model.hpp"
#include "split_brain_scenario/model/timing.hpp"

namespace microsims::split_brain {

// A move that is made while the cluster is still busy leaves the verdict standing, so that it gets read.
void SplitBrainScenario::leave_verdict() {
  if (moving()) return;
  if (dare_.is_attempted()) dare_ = {.has_ended = true};
  if (dare_.is_out_of_moves()) dare_.has_ended = true;
}

// Every move in the scene starts here.
void SplitBrainScenario::take_over() {
  has_just_compared_ = false;
  leave_verdict();
  if (is_dare_set()) ++dare_.moves;
  if (!journal_.is_live) {
    for (const int client : {0, 1})
      episode_.owes_write[client] = protocol_.split() && !latest_write_of(client, writes());
    for (const LogCluster::Write& write : protocol_.writes())
      episode_.senders.push_back(client_of(write.number, write.at));
    if (!protocol_.split()) episode_.writes_at = protocol_.now();
    journal_.is_live = true;
  }
  if (is_over() && (journal_.resolution != Resolution::none || !moving())) open_statement();
}

// The earlier writes are settled, so the next conflict is measured against today's balance.
void SplitBrainScenario::open_statement() {
  journal_ = {.policy = journal_.policy,
              .sides = journal_.sides,
              .is_custom = true,
              .is_live = true,
              .opening_balance = stored_balance()};
  episode_.settled_writes = protocol_.writes().size();
}

std::optional<NodeId> SplitBrainScenario::leader_heard_by(NodeId node) const {
  if (protocol_.role(node) == Role::leader) return node;
  if (!protocol_.up(node)) return {};
  std::optional<NodeId> heard;
  for (const NodeId leader : protocol_.leaders()) {
    const bool is_current = protocol_.epoch(leader) >= protocol_.epoch(heard.value_or(node));
    if (is_current && protocol_.connected(leader, node)) heard = leader;
  }
  return heard;
}

bool SplitBrainScenario::has_leader_without_majority() const {
  const std::vector<NodeId> leaders = protocol_.leaders();
  return std::any_of(leaders.begin(), leaders.end(),
                     [this](NodeId leader) { return lacks_majority(leader); });
}

// Ann is at Node 1. Ben is on another side of the partition, if there is one.
NodeId SplitBrainScenario::home_of(int client) const {
  std::vector<NodeId> leaders = protocol_.leaders();
  const NodeId anns = is_syncing() ? leaders.front() : leader_heard_by(0).value_or(0);
  if (client == 0) return is_syncing() ? anns : 0;
  std::erase(leaders, anns);
  for (const LogCluster::Write& write : protocol_.writes()) {
    const bool is_open = write.number > episode_.settled_writes && write.confirmed;
    if (is_open && std::count(leaders.begin(), leaders.end(), write.at) > 0) return write.at;
  }
  if (!leaders.empty()) return leaders.front();
  for (NodeId node = 1; node < protocol_.size(); ++node) {
    if (is_leaderless(node)) return node;
  }
  return std::max<NodeId>(anns, 1);
}

// A replica that hears a leader redirects its client there.
NodeId SplitBrainScenario::recipient_of(int client) const {
  const NodeId home = home_of(client);
  return leader_heard_by(home).value_or(home);
}

void SplitBrainScenario::note_finished_writes() {
  episode_.is_finished.resize(protocol_.writes().size());
  for (const LogCluster::Write& write : protocol_.writes()) {
    if (write.arrived && !protocol_.pending(write)) episode_.is_finished[write.number - 1] = true;
  }
}

// To the protocol, an unanswered write is pending again once its node leads again. Its client has moved on.
bool SplitBrainScenario::is_pending(const LogCluster::Write& write) const {
  const std::vector<bool>& finished = episode_.is_finished;
  return protocol_.pending(write) &&
         (write.number > finished.size() || !finished[write.number - 1]);
}

Text SplitBrainScenario::why_not_write(int client) const {
  if (in_conflict()) return texts::decide_first;
  if (is_syncing()) return texts::still_syncing;
  // Each write sets a balance that is computed from the last, so a node takes them one at a time.
  const NodeId node = recipient_of(client);
  for (const LogCluster::Write& write : protocol_.writes()) {
    const bool is_in_the_way = write.at == node || client_of(write.number, write.at) == client;
    if (is_in_the_way && is_pending(write)) return texts::wait_for_answers;
  }
  return protocol_.value(node) + change_by(client) < 0 ? texts::account_is_empty : Text{};
}

void SplitBrainScenario::write_now(int client) {
  const NodeId node = recipient_of(client);
  episode_.senders.push_back(client);
  protocol_.write(node, protocol_.value(node) + change_by(client));
  journal_.latest_writer = client;
  stay_active_for(2 * longest_client_link);
}

void SplitBrainScenario::play_write(int client) {
  take_over();
  if (is_dare_set() && protocol_.split())
    dare_.have_written[static_cast<std::size_t>(client)] = true;
  act([this, client] { write_now(client); });
}

void SplitBrainScenario::play_cuts(const std::vector<NodePair>& cuts) {
  take_over();
  if (!dare_.is_attempted()) {
    dare_.has_cut = !cuts.empty();
    dare_.have_written = {};
  }
  episode_.owes_write = {};
  journal_.is_custom = true;
  journal_.latest_writer.reset();
  if (cuts.empty()) {
    end_round();
    journal_.waiting = {};
    return heal();
  }
  act([this, &cuts] {
    set_cuts(cuts);
    update_sides();
    // One stroke cuts several links at once, and its direction must not decide who takes over.
    const bool is_timer_running = is_electing() && protocol_.now() > episode_.began &&
                                  journal_.waiting.any() && is_leaderless(journal_.timed_node);
    episode_.is_rewired = true;
    if (!is_timer_running) start_round();
  });
}

void SplitBrainScenario::set_cuts(const std::vector<NodePair>& cuts) {
  protocol_.network().heal();
  for (const auto& [a, b] : cuts) protocol_.network().cut(a, b);
}

// The protocol sets its timers only when a whole network splits into groups. So this heals it, splits it
// into each leader's followers and the rest, and then puts the real links back.
void SplitBrainScenario::start_round() {
  const std::vector<NodePair> real_cuts = cuts();
  std::vector<std::vector<NodeId>> followers(protocol_.size());
  std::vector<NodeId> fenced;
  journal_.waiting = {};
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (const auto leader = leader_heard_by(node)) {
      followers[*leader].push_back(node);
    } else if (!protocol_.up(node)) {
      fenced.push_back(node);
    } else {
      if (journal_.waiting.none()) journal_.timed_node = node;
      journal_.waiting[node] = true;
    }
  }
  if (protocol_.split()) episode_.earlier_winner = elected();
  if (!protocol_.heal()) episode_.earlier_winner.reset();
  for (const NodeId node : fenced) protocol_.network().crash(node);
  protocol_.partition(followers);
  set_cuts(real_cuts);

  journal_.had_leader_at_heal = false;
  episode_.is_rewired = false;
  ++episode_.round;
  episode_.began = protocol_.now();
  episode_.writes_at = never;
  stay_active_for(margin);
}

// When every node that this round has timed will have had its turn.
Time SplitBrainScenario::round_ends_at() const {
  Time end = episode_.began;
  if (has_leader_without_majority()) end += timeout + margin;
  if (protocol_.elected()) end = std::max(end, protocol_.elected_at() + pause_before_writes);
  Time turn_ends = episode_.began + timeout + fencing_delay + margin;
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (!journal_.waiting[node]) continue;
    if (is_leaderless(node)) end = std::max(end, turn_ends);
    turn_ends += stagger;
  }
  return end;
}

void SplitBrainScenario::end_round() {
  episode_.writes_at = protocol_.now();
  journal_.latest_writer.reset();
  stay_active_for(repeat_after + margin);
}

bool SplitBrainScenario::needs_another_round() const {
  if (!episode_.is_rewired) return false;
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (is_leaderless(node) && !journal_.waiting[node]) return true;
  }
  return has_leader_without_majority() || !protocol_.caught_up();
}

// A leader that has its majority steps down only if it has learned of a later term.
bool SplitBrainScenario::was_just_deposed() const {
  if (!protocol_.leaders().empty()) return false;
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (episode_.roles[node] == Role::leader && !lacks_majority(node)) return true;
  }
  return false;
}

// Runs after each of the protocol's steps while a link is cut.
void SplitBrainScenario::continue_play() {
  if (was_just_deposed()) {
    start_round();
    journal_.had_leader_at_heal = true;
  }
  while (is_electing() && protocol_.now() >= round_ends_at())
    needs_another_round() ? start_round() : end_round();

  // Partition Network promises two writes, unless the reader has already had them accepted.
  for (const int client : {0, 1}) {
    const Time due = client == 0 ? episode_.writes_at : second_write_at();
    if (!episode_.owes_write[client] || protocol_.now() < due) continue;
    episode_.owes_write[client] = false;
    const auto last = latest_write_of(client, writes());
    const bool is_served = last && last->fate == Fate::confirmed;
    if (!is_served && why_not_write(client).empty()) write_now(client);
  }
}

void SplitBrainScenario::stay_active_for(Time time) {
  episode_.ends = std::max(episode_.ends, protocol_.now() + time);
}

}  // namespace microsims::split_brain
