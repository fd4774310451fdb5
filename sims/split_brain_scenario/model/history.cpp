// What the timeline and the Messages tab show: the events, the lanes and the messages.

#include <algorithm>
#include <utility>

#include "split_brain_scenario/model/model.hpp"

namespace microsims::split_brain {

void SplitBrainScenario::record_new_events(Milliseconds at) {
  const auto once = [&](bool happened, MarkKind kind, const char* id, const std::string& words,
                        int lane = nobody, std::string_view about = "") {
    const std::string event = phrase({"[", id, " ", lane, " ", about, "]"});
    if (!happened || episode_.events.find(event) != event.npos) return false;
    episode_.events += event;
    record_.mark(at, kind, id, words, lane);
    return true;
  };
  const std::string round = phrase({episode_.round});
  const NodeId first = journal_.timed_node;
  once(protocol_.split() && timer() >= heartbeat_timeout, MarkKind::act, "timeout",
       fill(texts::heard_no_heartbeat, {{"node", node_name(first)}}), lane_of_node(first), round);
  record_role_changes(at);
  if (const auto elected = protocol_.elected()) {
    once(true, MarkKind::elected, "elected",
         fill(texts::was_elected, {{"node", node_name(*elected)}}), lane_of_node(*elected), round);
  }
  for (const ClientWrite& write : writes()) {
    const auto& [number, client, is_retry, name, node, balance, fate, lost] = write;
    const std::string id = phrase({number});
    const std::string taker = node_name(node);
    const int lane = lane_of_node(node);
    bool is_news = once(
        fate == Fate::confirmed, MarkKind::write, "write-confirmed",
        fill(texts::has_confirmed, {{"node", taker}, {"write", name}, {"balance", money(balance)}}),
        lane, id);
    is_news |= once(fate == Fate::refused, MarkKind::lost, "write-refused",
                    fill(texts::event_refused, {{"node", taker}, {"write", name}}), lane, id);
    is_news |= once(fate == Fate::unanswered, MarkKind::lost, "write-unanswered",
                    fill(texts::event_unanswered, {{"write", name}}), client, id);
    if (is_news) journal_.latest_writer = client;
    once(lost, MarkKind::lost, "write-lost", fill(texts::event_lost, {{"write", name}}), nobody,
         id);
  }
  const bool has_stood = !journal_.is_live || (journal_.waiting.any() && is_leaderless(first));
  once(is_decided() && has_stood && !protocol_.elected(), MarkKind::lost, "not-elected",
       fill(texts::was_not_elected, {{"node", node_name(first)}}), lane_of_node(first), round);
  once(in_conflict(), MarkKind::conflict, "conflict",
       fill(texts::contradict, {{"nodes", names_of(protocol_.contradiction())}}), nobody, round);
  if (!is_over()) return;
  // In free play, this would only repeat each write's acknowledgment.
  const bool is_recovery = !journal_.is_live || !journal_.latest_writer;
  once(is_recovery && protocol_.caught_up(), MarkKind::settled, "settled",
       fill(texts::agree_on, {{"nodes", names_of(nodes_up_to(settings_.nodes()))},
                              {"balance", money(protocol_.value(0))}}),
       nobody, phrase({round, " ", protocol_.value(0)}));
  // Only the standard episode can be compared across policies.
  if (!journal_.is_custom && !journal_.is_live && !settings_.writes_by_hand())
    past_results_[static_cast<std::size_t>(settings_.promotion)] = result();
}

void SplitBrainScenario::record_role_changes(Milliseconds at) {
  const auto leaders = protocol_.leaders();
  const std::string leader = leaders.empty() ? "" : node_name(leaders.front());
  for (const NodeId node : nodes_up_to(settings_.nodes())) {
    const auto mark = [&](MarkKind kind, const char* id, Text words) {
      record_.mark(at, kind, id, fill(words, {{"node", node_name(node)}, {"leader", leader}}),
                   lane_of_node(node));
    };
    const Role role = protocol_.role(node);
    const Role before = std::exchange(episode_.roles[node], role);
    if (role == before) continue;
    journal_.latest_writer.reset();
    if (role == Role::down) {
      episode_.fencers[node] = protocol_.elected().value_or(0);
      mark(MarkKind::cut, "powered-off", texts::powered_off);
    } else if (before == Role::down) {
      mark(MarkKind::heal, "powered-on", texts::powered_on);
    } else if (before == Role::leader) {
      protocol_.split() || leaders.empty() ? mark(MarkKind::cut, "stood-down", texts::stood_down)
                                           : mark(MarkKind::act, "followed", texts::follows);
    }
  }
  const auto down = std::count(episode_.roles.begin(), episode_.roles.end(), Role::down);
  if (2 * static_cast<std::size_t>(down) > settings_.nodes()) journal_.has_fenced_majority = true;
}

std::size_t SplitBrainScenario::latest_write_to(NodeId node) const {
  std::size_t latest = 0;
  for (const LogCluster::Write& write : protocol_.writes()) {
    if (write.at == node) latest = write.number;
  }
  return latest;
}

std::vector<Lane> SplitBrainScenario::lanes() const {
  return lanes_of({{texts::ann}, {texts::ben}}, static_cast<int>(settings_.nodes()));
}

int SplitBrainScenario::lane_of(NodeId node, NodeId other) const {
  if (node != protocol_.client()) return lane_of_node(node);
  return client_of(journal_.is_live ? latest_write_to(other) : protocol_.writes().size(), other);
}

std::vector<MessageKind> SplitBrainScenario::message_kinds() const {
  return {std::begin(texts::messages), std::end(texts::messages)};
}

bool SplitBrainScenario::refused(const Message& message) const {
  const auto& writes = protocol_.writes();
  if (message.kind != static_cast<int>(LogClusterMessage::Kind::write)) return false;
  if (journal_.is_live) return writes[latest_write_to(node_of_lane(message.to)) - 1].refused;
  if (latest_retrier()) return writes.back().refused;
  return std::any_of(writes.begin(), writes.end(), [&](const LogCluster::Write& write) {
    return write.refused && lane_of_node(write.at) == message.to;
  });
}

std::optional<std::string> SplitBrainScenario::why_fault_not_allowed(const Message& message,
                                                                     Fault fault) const {
  const std::string_view kind = texts::messages[message.kind].id;
  const bool answers = kind == "done" || kind == "refused";
  return answers && fault == Fault::drop ? std::optional{texts::asks_again} : std::nullopt;
}

}  // namespace microsims::split_brain
