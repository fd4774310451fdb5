// What Ann and Ben do: which node each writes to, when they write by themselves, and when they retry.

#include <algorithm>

#include "split_brain_scenario/model/model.hpp"
#include "split_brain_scenario/model/timing.hpp"

namespace microsims::split_brain {

// Ann is at Node 1. Ben is on another side of the partition, if there is one.
NodeId SplitBrainScenario::home_of(int client) const {
  std::vector<NodeId> leaders = protocol_.leaders();
  const NodeId anns = is_syncing() ? leaders.front() : protocol_.leader_of(0).value_or(0);
  if (client == 0) return is_syncing() ? anns : 0;
  std::erase(leaders, anns);
  for (std::size_t index = run_.journal.first_write; index < run_.requests.size(); ++index) {
    const LogCluster::Write& write = protocol_.writes()[index];
    if (write.confirmed && contains(leaders, write.at)) return write.at;
  }
  if (!leaders.empty()) return leaders.front();
  for (NodeId node = 1; node < protocol_.size(); ++node) {
    if (protocol_.up(node) && !protocol_.leader_of(node)) return node;
  }
  return std::max<NodeId>(anns, 1);
}

// A replica that hears a leader passes its client's writes on to it.
NodeId SplitBrainScenario::recipient_of(int client) const {
  const NodeId home = home_of(client);
  return protocol_.leader_of(home).value_or(home);
}

// A leader applies a write after every entry that it has logged, committed or not.
std::int64_t SplitBrainScenario::next_balance(int client, NodeId node) const {
  const LogCluster::Log& log = protocol_.log(node);
  const bool builds_on_log = protocol_.role(node) == Role::leader && !log.empty();
  return (builds_on_log ? log.back().value : protocol_.value(node)) +
         settings_.account.change_by(client);
}

std::optional<std::size_t> SplitBrainScenario::latest_write_of(int client) const {
  for (std::size_t index = run_.requests.size(); index > run_.journal.first_write; --index) {
    if (run_.requests[index - 1].client == client) return index - 1;
  }
  return {};
}

// A client stops waiting for a leader without a majority, although a heal could still commit its write.
Fate SplitBrainScenario::fate_of(std::size_t write) const {
  const LogCluster::Write& record = protocol_.writes()[write];
  if (record.confirmed) return Fate::confirmed;
  if (record.refused) return Fate::refused;
  const bool is_stuck = record.arrived && lacks_majority(record.at);
  return protocol_.pending(record) && !is_stuck ? Fate::under_way : Fate::unanswered;
}

Text SplitBrainScenario::why_not_write(int client) const {
  if (in_conflict()) return texts::decide_first;
  if (is_syncing()) return texts::still_syncing;
  if (settings_.by_hand && protocol_.split() && latest_write_of(client)) return texts::already_sent;
  // Each write sets a balance that is computed from the last, so a node takes them one at a time.
  const NodeId node = recipient_of(client);
  for (std::size_t index = run_.journal.first_write; index < run_.requests.size(); ++index) {
    const LogCluster::Write& write = protocol_.writes()[index];
    const bool is_own = run_.requests[index].client == client;
    if (is_own && fate_of(index) == Fate::under_way) return texts::wait_for_answers;
    if (!is_own && write.at == node && protocol_.pending(write)) return texts::wait_for_answers;
  }
  return next_balance(client, node) < 0 ? texts::account_is_empty : Text{};
}

// A client's writes are Write A, Write A2 and so on, and a retry or a rejected write's repeat keeps its number.
void SplitBrainScenario::write(int client, Cause cause) {
  int number = 1;
  for (std::size_t index = 0; index < run_.requests.size(); ++index) {
    const bool is_repeat = cause == Cause::retry || protocol_.writes()[index].refused;
    if (run_.requests[index].client == client) number = run_.requests[index].number + !is_repeat;
  }
  const Text name = cause == Cause::retry ? texts::retries[client] : texts::writes[client].label;
  const NodeId node = recipient_of(client);
  protocol_.write(node, next_balance(client, node));
  run_.requests.push_back(
      {client, cause, number, number == 1 ? phrase({name}) : phrase({name, number})});
}

// The cluster sends a write straight to the leader, so it can't tell that a replica is passing it on.
void SplitBrainScenario::drop_writes_across(const std::vector<NodePair>& cuts) {
  for (const auto& message : protocol_.in_flight()) {
    if (message.kind != LogClusterMessage::Kind::write) continue;
    const NodeId home = home_of(run_.requests[latest_write_to(message.to)].client);
    const NodePair link = std::minmax(home, message.to);
    if (contains(cuts, link)) (void)protocol_.drop(message.id);
  }
}

// A leader may adopt another log while a write is in flight. That write's balance would silently undo the new entries.
void SplitBrainScenario::drop_outdated_writes() {
  for (const auto& message : protocol_.in_flight()) {
    if (message.kind != LogClusterMessage::Kind::write ||
        protocol_.role(message.to) != Role::leader)
      continue;
    const std::size_t index = latest_write_to(message.to);
    const LogCluster::Write& write = protocol_.writes()[index];
    if (!write.arrived && write.value != next_balance(run_.requests[index].client, message.to))
      (void)protocol_.drop(message.id);
  }
}

void SplitBrainScenario::schedule_writes(Time first) {
  run_.writes_due = {first, first + pause_between_writes};
}

// A client skips its turn if the reader has already had a write of its logged on its side.
void SplitBrainScenario::send_due_writes() {
  for (const int client : {0, 1}) {
    if (protocol_.now() < run_.writes_due[client]) continue;
    run_.writes_due[client] = never;
    const auto last = latest_write_of(client);
    const bool is_served = last && protocol_.writes()[*last].arrived &&
                           fate_of(*last) != Fate::refused &&
                           protocol_.writes()[*last].at == recipient_of(client);
    if (!is_served && why_not_write(client).empty()) write(client, Cause::partition);
  }
}

bool SplitBrainScenario::has_specified_write_to_come() const {
  if (run_.writes_due[1] != never) return true;
  for (std::size_t index = run_.first_current; index < run_.requests.size(); ++index) {
    if (run_.requests[index].cause == Cause::partition && fate_of(index) == Fate::under_way)
      return true;
  }
  return false;
}

// The clients take turns, since each computes its new balance from the leader's. A write that got no reply may have
// been applied anyway, and a retry would then count it twice. So they retry only if the balance shows that it wasn't.
void SplitBrainScenario::retry_if_settled() {
  if (!is_over() || !protocol_.settled() || stored_balance() != correct_balance()) return;
  for (const int client : {0, 1}) {
    const auto last = latest_write_of(client);
    if (!last || run_.requests[*last].cause != Cause::partition) continue;
    if (!is_failure(fate_of(*last)) || !why_not_write(client).empty()) continue;
    write(client, Cause::retry);
    return;
  }
}

}  // namespace microsims::split_brain
