// Reports on the cluster: timeline events, metrics and state().

#include <algorithm>

#include "internal/lists.hpp"
#include "leader_election/model/model.hpp"
#include "leader_election/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = leader_election_texts;

using distributed::election::ElectionEvent;
using distributed::simulation::to_milliseconds;
using Role = Electorate::Role;

namespace {

// In the order of ElectionMessage::Kind.
constexpr MessageKind kinds[] = {
    {"pre-vote-request", texts::message_pre_vote_request, MarkKind::act},
    {"pre-vote", texts::message_pre_vote, MarkKind::settled},
    {"vote-request", texts::message_vote_request, MarkKind::act},
    {"vote", texts::message_vote, MarkKind::settled},
    {"refusal", texts::message_refusal, MarkKind::lost},
    {"heartbeat", texts::message_heartbeat, MarkKind::act},
    {"append", texts::message_append, MarkKind::write},
    {"ack", texts::message_ack, MarkKind::read},
    {"election", texts::message_election, MarkKind::act},
    {"ok", texts::message_ok, MarkKind::settled},
    {"coordinator", texts::message_coordinator, MarkKind::conflict}};

// In the order of ElectionEvent::Kind.
struct EventText {
  MarkKind kind;
  const char* id;
  Text words;
};
constexpr EventText event_texts[] = {{MarkKind::act, "asked", texts::asked},
                                     {MarkKind::act, "stood", texts::stood},
                                     {MarkKind::lost, "behind", texts::behind},
                                     {MarkKind::elected, "elected", texts::elected},
                                     {MarkKind::cut, "deposed", texts::deposed},
                                     {MarkKind::settled, "committed", texts::committed_write},
                                     {MarkKind::lost, "given-up", texts::gave_up},
                                     {MarkKind::cut, "cut-off", texts::lost_links},
                                     {MarkKind::heal, "back", texts::has_links}};

constexpr const char* roles[] = {"leader", "follower", "candidate", "down"};

std::string id(NodeId node) {
  return node_id(static_cast<int>(node));
}

Metric kept(std::string_view id, Text promise, bool is_kept) {
  constexpr Unit unit{.yes = texts::kept, .no = texts::broken};
  return {id, promise, is_kept ? 1.0 : 0.0, unit, {}, is_kept ? Tone::plain : Tone::bad};
}

}  // namespace

std::vector<Lane> LeaderElection::lanes() const {
  return lanes_of({}, static_cast<int>(protocol_.size()));
}

std::vector<MessageKind> LeaderElection::message_kinds() const {
  return {std::begin(kinds), std::end(kinds)};
}

std::string LeaderElection::arrow_label(const Message& message) const {
  using Kind = ElectionMessage::Kind;
  if (message.number >= sender_terms_.size()) return {};
  const MessageNumber original = message.copy_of != 0 ? message.copy_of : message.number;
  const std::string term = fill(texts::term, {{"term", sender_terms_[original]}});
  switch (static_cast<Kind>(message.kind)) {
    case Kind::vote_request:
      return phrase({texts::pill_vote_request, " ", term});
    case Kind::vote:
      return phrase({texts::pill_yes, ", ", term});
    case Kind::refusal:
      return phrase({texts::pill_no, ", ", term});
    case Kind::append:
      return phrase({texts::message_append, ", ", term});
    default:
      return {};
  }
}

void LeaderElection::record_event(const ElectionEvent& event) {
  const EventText& how = event_texts[event.kind];
  const auto& victories = protocol_.raft().victories();
  episode_.is_new = false;
  if (event.kind == ElectionEvent::given_up) {
    // If several nodes discard the write, point at a former leader.
    const bool has_led = std::any_of(victories.begin(), victories.end(),
                                     [&](const auto& won) { return won.leader == event.node; });
    std::vector<std::uint32_t>& writes = episode_.discarded;
    if (writes.empty() || has_led) episode_.discarded_by = event.node;
    if (!distributed::contains(writes, event.write)) writes.push_back(event.write);
  }
  if (event.kind == ElectionEvent::deposed && is_raft()) {
    const bool is_own_term = std::any_of(victories.begin(), victories.end(), [&](const auto& won) {
      return won.leader == event.node && won.term == event.term;
    });
    last_step_down_ = {event.node, event.term, !is_own_term};
  }
  if (event.kind == ElectionEvent::elected) {
    episode_.elected = true;
    if (stranded_ == event.node) stranded_.reset();
  }
  if (event.kind == ElectionEvent::asked && working_leader()) episode_.asked = event.node;
  if (is_raft() && reaches_majority(event.node)) {
    if (event.kind == ElectionEvent::behind && lacks_write(event.node))
      episode_.outvoted = event.node;
    // Don't count an old leader that learns of a later term when a partition heals.
    if (event.kind == ElectionEvent::deposed && stranded_ != event.node &&
        (!protocol_.leader() || !protocol_.is_whole())) {
      ++episode_.unseated;
      episode_.last_unseated = event.node;
    }
  }
  const Text sentence = !is_raft()                             ? how.words
                        : event.kind == ElectionEvent::stood   ? texts::stood_in_term
                        : event.kind == ElectionEvent::elected ? texts::elected_in_term
                                                               : how.words;
  const auto node = static_cast<int>(event.node);
  const std::string words =
      fill(sentence, {{"node", node_name(node)}, {"write", event.write}, {"term", event.term}});
  record_.mark(to_run_time(event.at), how.kind, how.id, words, node);
}

std::vector<News> LeaderElection::writes_of(NodeId node) const {
  const auto& log = protocol_.raft().log(node);
  const std::size_t committed = protocol_.raft().promises().applied().size();
  std::vector<News> writes;
  for (std::size_t i = 0; i < log.size(); ++i) {
    const Tone tone = is_doomed(node, i) ? Tone::bad : i < committed ? Tone::good : Tone::plain;
    if (log[i].write > 0) writes.push_back({tone, fill(texts::entry, {{"write", log[i].write}})});
  }
  return writes;
}

std::vector<Metric> LeaderElection::metrics() const {
  const auto& elections = protocol_.elections();
  Metric took{"tookMs", texts::without_leader, {}, {milliseconds_unit.name, 1, 0}};
  if (!elections.empty()) took.value = to_milliseconds(elections.back().took);
  if (!is_raft()) {
    auto metrics = message_counts();
    metrics.push_back(took);
    return metrics;
  }
  const auto& promises = protocol_.raft().promises();
  return {took,
          {"committed", texts::entries_committed, double(promises.applied().size())},
          kept("promisesKept", texts::five_promises, !promises.broken())};
}

std::vector<Metric> LeaderElection::message_counts() const {
  const auto sent = protocol_.bully_messages();
  // The formula applies only to a finished election with no injected faults.
  const bool holds = protocol_.settled() && !fault_injected_ && !protocol_.elections().empty();
  const auto analytic = holds ? protocol_.bully_messages_by_law() : std::nullopt;
  const auto expected = analytic.value_or(sent);
  const auto count = [&](const char* id, Text label, std::uint64_t actual, std::uint64_t formula) {
    return Metric{id, label, double(actual), plain_number,
                  analytic ? std::optional{double(formula)} : std::nullopt};
  };
  return {count("electionMessages", texts::count_election, sent.election, expected.election),
          count("okMessages", texts::count_ok, sent.answer, expected.answer),
          count("coordinatorMessages", texts::count_coordinator, sent.coordinator,
                expected.coordinator),
          count("messagesOfElection", texts::count_all, sent.total(), expected.total())};
}

void LeaderElection::state(Json& json) const {
  const auto leader = protocol_.leader();
  json.member("algorithm", is_raft() ? "raft" : "bully");
  json.member("leader", leader ? std::optional{id(*leader)} : std::nullopt);
  std::uint32_t term = 0;
  std::vector<NodeId> all;
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    all.push_back(node);
    term = std::max(term, protocol_.raft().term(node));
  }
  json.member("term", is_raft() ? term : 0);
  json.member("undecided", protocol_.undecided());
  if (is_by_hand_) write_logs_by_hand(json);
  json.objects("nodes", all, [&](NodeId node) {
    json.member("id", id(node));
    json.member("role", roles[static_cast<int>(protocol_.role(node))]);
    json.member("term", is_raft() ? protocol_.raft().term(node) : 0);
    json.member("votes", votes(node));
    json.member("committed", is_raft() ? protocol_.raft().committed(node) : 0);
    json.objects("log", protocol_.raft().log(node), [&](const auto& each) {
      json.member("term", each.term);
      json.member("write", each.write);
    });
  });
  json.key("messages").object([&] {
    for (std::size_t kind = 0; kind < std::size(kinds); ++kind) {
      if (sent(kind) > 0) json.member(kinds[kind].id, sent(kind));
    }
  });
  json.objects("elections", protocol_.elections(), [&](const Electorate::Election& each) {
    json.member("term", each.term);
    json.member("winner", id(each.winner));
    json.member("tookMs", to_milliseconds(each.took));
  });
  json.key("cut").array([&] {
    for (int link = 1; link <= links(); ++link) {
      if (is_cut(link)) json.value(link_words(link));
    }
  });
  write_metrics(json, metrics());
}

}  // namespace microsims
