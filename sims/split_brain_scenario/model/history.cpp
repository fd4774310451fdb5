// What is noted after each of the cluster's steps: the journal, and the events, lanes and messages that the timeline
// and the Messages tab show.

#include <algorithm>
#include <utility>

#include "split_brain_scenario/model/model.hpp"
#include "split_brain_scenario/model/timing.hpp"

namespace microsims::split_brain {

void SplitBrainScenario::record_new_events(Milliseconds) {
  outcome_.reset();
  std::optional<Countdown>& countdown = run_.countdown;
  if (countdown && !countdown->has_expired && protocol_.now() >= countdown->timeout.due_at) {
    countdown->has_expired = true;
    run_.journal.has_timed_out = true;
    age_writes();
    mark_node(MarkKind::act, "timeout", texts::heard_no_heartbeat, countdown->node);
  }
  note_roles();
  note_election();
  note_vote();
  note_countdown();
  note_writes();
  note_recovery();
}

void SplitBrainScenario::mark_node(MarkKind kind, const char* id, Text words, NodeId node) {
  mark(kind, id, fill(words, {{"node", node_name(node)}, {"timeout", settings_.timeout}}),
       lane_of_node(node));
}

void SplitBrainScenario::note_roles() {
  Journal& journal = run_.journal;
  const std::vector<NodeId> leaders = protocol_.leaders();
  for (const NodeId node : nodes_up_to(settings_.nodes())) {
    const Role role = protocol_.role(node);
    const Role before = std::exchange(run_.roles[node], role);
    if (role == before) continue;
    age_writes();
    if (role == Role::down) {
      mark_node(MarkKind::cut, "powered-off", texts::powered_off, node);
    } else if (before == Role::down) {
      mark_node(MarkKind::heal, "powered-on", texts::powered_on, node);
    } else if (before == Role::leader) {
      mark_node(MarkKind::cut, "stood-down", texts::stood_down, node);
      journal.was_deposed = leaders.empty() && !lacks_majority(node);
      note_refusal_of(node);
    }
  }
  journal.most_leaders = std::max(journal.most_leaders, leaders.size());
}

void SplitBrainScenario::note_election() {
  if (std::exchange(run_.elected_at, protocol_.elected_at()) == protocol_.elected_at()) return;
  Journal& journal = run_.journal;
  journal.elected_after = timer();
  journal.elected = protocol_.elected();
  journal.was_deposed = false;
  run_.stale_leader_refusal.reset();
  run_.countdown.reset();
  mark_node(MarkKind::elected, "elected", texts::was_elected, *journal.elected);
  const Time soon = protocol_.now() + pause_after_election;
  if (run_.writes_due[0] != never && soon < run_.writes_due[0]) schedule_writes(soon);
}

// The timer stays with a node until its election is over, and then goes to the one that will time out next.
void SplitBrainScenario::note_countdown() {
  std::optional<Countdown>& countdown = run_.countdown;
  const bool has_expired = countdown && countdown->has_expired;
  if (has_expired && protocol_.electing()) {
    // A heal can give that node a leader while another one is still taking over.
    for (const NodeId node : nodes_up_to(settings_.nodes())) {
      if (protocol_.leader_of(countdown->node) && protocol_.silence(node) > 0)
        run_.timed_node = countdown->node = node;
    }
    return;
  }
  if (has_expired && !protocol_.leader_of(countdown->node))
    mark_node(MarkKind::lost, "not-elected", texts::was_not_elected, countdown->node);
  countdown.reset();
  for (const NodeId node : nodes_up_to(settings_.nodes())) {
    const auto next = protocol_.timeout(node);
    if (next && (!countdown || next->due_at < countdown->timeout.due_at))
      countdown = Countdown{node, *next};
  }
  if (countdown) run_.timed_node = countdown->node;
}

void SplitBrainScenario::note_writes() {
  for (const ClientWrite& write : writes()) {
    Request& request = run_.requests[write.index];
    for (NodeId node = 0; node < protocol_.size(); ++node) {
      if (holds(node, write.index)) request.holders[node] = true;
    }
    const auto words = [&write](Text sentence) {
      return fill(sentence, {{"node", node_name(write.at)},
                             {"write", write.name},
                             {"balance", money(write.balance)}});
    };
    if (std::exchange(request.marked_fate, write.fate) != write.fate) {
      const int lane = lane_of_node(write.at);
      if (write.fate == Fate::confirmed)
        mark(MarkKind::write, "write-confirmed", words(texts::has_confirmed), lane);
      if (write.fate == Fate::refused)
        mark(MarkKind::lost, "write-refused", words(texts::event_refused), lane);
      // A write that ends after the heal is newer news than the heal. One that was stuck has been told.
      const bool was_stuck =
          write.fate == Fate::unanswered && protocol_.writes()[write.index].arrived;
      if (!protocol_.split() && write.fate != Fate::under_way && !was_stuck)
        run_.first_current = std::min(run_.first_current, write.index);
      if (write.fate == Fate::unanswered)
        mark(MarkKind::lost, "write-unanswered", words(texts::event_unanswered), write.client);
    }
    if (write.lost && !std::exchange(request.is_marked_lost, true))
      mark(MarkKind::lost, "write-lost", words(texts::event_lost));
  }
}

void SplitBrainScenario::note_recovery() {
  const bool was_in_conflict = std::exchange(run_.was_in_conflict, in_conflict());
  if (in_conflict() && !was_in_conflict) {
    mark(MarkKind::conflict, "conflict",
         fill(texts::contradict, {{"nodes", names_of(protocol_.contradiction())}}));
  }
  if (protocol_.split() || protocol_.leaders().size() != 1) return;
  Journal& journal = run_.journal;
  if (protocol_.agrees() || journal.resolution != Resolution::none) journal.is_recovering = false;
  if (journal.is_recovering) return;

  if (protocol_.settled() && !std::exchange(run_.is_agreement_marked, true)) {
    mark(MarkKind::settled, "settled",
         fill(texts::agree_on, {{"nodes", names_of(nodes_up_to(settings_.nodes()))},
                                {"balance", money(stored_balance())}}));
  }
}

// A node takes one write at a time, so this is the one that its messages are about. Requires a write to it.
std::size_t SplitBrainScenario::latest_write_to(NodeId node) const {
  std::size_t write = protocol_.writes().size() - 1;
  while (protocol_.writes()[write].at != node) --write;
  return write;
}

std::vector<Lane> SplitBrainScenario::lanes() const {
  return lanes_of({{texts::ann}, {texts::ben}}, static_cast<int>(settings_.nodes()));
}

int SplitBrainScenario::lane_of(NodeId node, NodeId other) const {
  if (node != protocol_.client()) return lane_of_node(node);
  return run_.requests[latest_write_to(other)].client;
}

std::vector<MessageKind> SplitBrainScenario::message_kinds() const {
  return {std::begin(texts::messages), std::end(texts::messages)};
}

bool SplitBrainScenario::refused(const Message& message) const {
  if (message.kind == static_cast<int>(LogClusterMessage::Kind::request_vote))
    return protocol_.leader_of(node_of_lane(message.to)).has_value();
  if (message.kind != static_cast<int>(LogClusterMessage::Kind::write)) return false;
  return protocol_.writes()[latest_write_to(node_of_lane(message.to))].refused;
}

std::optional<std::string> SplitBrainScenario::why_fault_not_allowed(const Message& message,
                                                                     Fault fault) const {
  const std::string_view kind = texts::messages[message.kind].id;
  const bool answers = kind == "done" || kind == "refused";
  return answers && fault == Fault::drop ? std::optional{texts::asks_again} : std::nullopt;
}

}  // namespace microsims::split_brain
