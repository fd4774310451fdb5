// Reports on the cluster: timeline events, metrics, state() and screen-reader text.

#include <algorithm>

#include "leader_election/model.hpp"
#include "leader_election/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = leader_election_texts;

using distributed::election::ElectionEvent, distributed::election::majority_of,
    distributed::election::PublishedFailover, distributed::election::published_failover;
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

std::string name(NodeId node) {
  return node_name(static_cast<int>(node));
}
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
  episode_.is_new = false;
  if (event.kind == ElectionEvent::given_up) {
    // If several nodes discard the write, point at a former leader.
    const auto& victories = protocol_.raft().victories();
    const bool has_led = std::any_of(victories.begin(), victories.end(),
                                     [&](const auto& won) { return won.leader == event.node; });
    std::vector<std::uint32_t>& writes = episode_.discarded;
    if (writes.empty() || has_led) episode_.discarded_by = event.node;
    if (std::count(writes.begin(), writes.end(), event.write) == 0) writes.push_back(event.write);
  }
  if (event.kind == ElectionEvent::deposed && is_raft()) {
    const auto& victories = protocol_.raft().victories();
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
  const std::string words =
      fill(sentence, {{"node", name(event.node)}, {"write", event.write}, {"term", event.term}});
  record_.mark(to_run_time(event.at), how.kind, how.id, words, static_cast<int>(event.node));
}

std::string LeaderElection::role_words(NodeId node) const {
  const Role role = protocol_.role(node);
  if (role == Role::down) return texts::down;
  if (role == Role::leader) return texts::role_leader;
  if (role == Role::follower) return texts::role_follower;
  return is_raft() && is_pre_voting(node) ? texts::role_pre_candidate : texts::role_candidate;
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

NodeId LeaderElection::reached(NodeId node) const {
  NodeId reached = 0;
  for (NodeId other = 0; other < protocol_.size(); ++other) {
    reached += protocol_.up(other) && (other == node || protocol_.linked(node, other));
  }
  return reached;
}

bool LeaderElection::reaches_majority(NodeId node) const {
  return protocol_.up(node) && reached(node) >= majority_of(protocol_.size());
}

News LeaderElection::news() const {
  const auto leaders = protocol_.leaders();
  if (leaders.empty()) return news_without_leader();
  if (leaders.size() > 1) {
    const std::string names = node_names({leaders.begin(), leaders.end()});
    if (!is_raft()) {
      return {Tone::bad, fill(texts::several_leaders, {{"count", leaders.size()}}),
              fill(texts::each_the_highest, {{"nodes", names}})};
    }
    return {Tone::plain, fill(texts::several_think_so, {{"nodes", names}}),
            fill(texts::latest_counts, {{"leader", name(*protocol_.leader())}})};
  }
  const NodeId leader = leaders.front();
  const std::string leads =
      is_raft() ? fill(texts::leader_leads_term,
                       {{"leader", name(leader)}, {"term", protocol_.allegiance(leader)}})
                : fill(texts::leader_leads, {{"leader", name(leader)}});
  const NodeId reached = this->reached(leader);
  if (is_raft() && !reaches_majority(leader)) {
    return {Tone::bad, leads,
            fill(texts::reaches_too_few, {{"reached", reached}, {"nodes", protocol_.size()}})};
  }
  if (has_disruptive_node(leader)) {
    return {Tone::bad, fill(texts::for_the_moment, {{"leader", name(leader)}}),
            texts::stands_again};
  }
  const auto& elections = protocol_.elections();
  if (elections.empty() || elections.back().winner != leader) {
    const std::size_t size = protocol_.size(), needed = majority_of(size);
    return {Tone::plain, leads,
            reached < size ? fill(texts::some_hear, {{"reached", reached}, {"nodes", size}})
            : is_raft()    ? fill(texts::may_fail,
                                  {{"needed", needed}, {"nodes", size}, {"spare", size - needed}})
                           : texts::all_hear};
  }
  const std::string after = ms_text(to_milliseconds(elections.back().took));
  if (is_raft()) return {Tone::good, leads, fill(texts::elected_after, {{"time", after}})};
  const auto messages = static_cast<long long>(protocol_.bully_messages().total());

  return {Tone::good, leads,
          elections.back().took == 0
              ? fill(texts::at_once, {{"count", messages}})
              : fill(texts::elected_after_messages, {{"time", after}, {"count", messages}})};
}

News LeaderElection::news_without_leader() const {
  const NodeId size = protocol_.size();
  const auto needed = majority_of(size);
  const NodeId first = front_runner().value_or(0);
  std::vector<int> asking;
  for (NodeId node = 0; node < size; ++node) {
    if (protocol_.role(node) == Role::candidate) asking.push_back(static_cast<int>(node));
  }
  bool is_any_up = false;
  for (NodeId node = 0; node < protocol_.size(); ++node) is_any_up |= protocol_.up(node);
  if (!is_any_up) return {Tone::bad, texts::all_down, ""};
  if (!is_electable()) {
    return {Tone::bad, texts::nobody_electable,
            fill(texts::no_majority, {{"majority", needed}, {"nodes", size}})};
  }
  if (votes(first) > 0) {
    return {Tone::plain, fill(texts::asks_for_votes, {{"node", name(first)}}),
            protocol_.is_behind(first)
                ? texts::is_refused
                : fill(texts::has_votes, {{"votes", votes(first)}, {"needed", needed}})};
  }
  return {Tone::plain, texts::no_leader,
          asking.empty() ? texts::first_full_ring
                         : fill(texts::hold_election,
                                {{"nodes", node_names(asking)}, {"count", asking.size()}})};
}

// Whether a node that is cut off from the leader can still pass its rising terms to the followers.
bool LeaderElection::has_disruptive_node(NodeId leader) const {
  if (!is_raft() || settings_.pre_vote) return false;
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (!protocol_.up(node) || node == leader || protocol_.linked(node, leader)) continue;
    for (NodeId other = 0; other < protocol_.size(); ++other) {
      const bool between = other != node && other != leader && protocol_.up(other);
      if (between && protocol_.linked(node, other) && protocol_.linked(other, leader)) return true;
    }
  }
  return false;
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
  constexpr Named sorts[] = {{"electionMessages", texts::count_election},
                             {"okMessages", texts::count_ok},
                             {"coordinatorMessages", texts::count_coordinator},
                             {"messagesOfElection", texts::count_all}};
  const auto sent = protocol_.bully_messages();
  // The formula applies only to a finished election with no injected faults.
  const bool holds = protocol_.rests() && !fault_injected_ && !protocol_.elections().empty();
  const auto analytic = holds ? protocol_.bully_messages_by_law() : std::nullopt;
  const auto expected_count = analytic.value_or(sent);
  const std::uint64_t counts[][2] = {{sent.election, expected_count.election},
                                     {sent.answer, expected_count.answer},
                                     {sent.coordinator, expected_count.coordinator},
                                     {sent.total(), expected_count.total()}};
  std::vector<Metric> metrics;
  for (int i = 0; i < 4; ++i) {
    Metric metric{sorts[i].id, sorts[i].label, double(counts[i][0])};
    if (analytic) metric.expected = double(counts[i][1]);
    metrics.push_back(std::move(metric));
  }
  return metrics;
}

std::vector<Metric> LeaderElection::promises() const {
  constexpr Text names[] = {texts::one_leader, texts::only_appends, texts::logs_match,
                            texts::leader_has_all, texts::same_order};
  if (!is_raft()) return {};
  const auto& broken = protocol_.raft().promises().broken();
  std::vector<Metric> metrics;
  for (int i = 0; i < 5; ++i) {
    metrics.push_back(kept("", names[i], !broken || static_cast<int>(broken->promise) != i));
  }
  return metrics;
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
  const auto mean = experiment_ ? std::optional{experiment_->mean_ms()} : std::nullopt;
  json.member("meanMsOfExperiment", mean);
  write_metrics(json, metrics());
}

std::string LeaderElection::describe() const {
  if (is_by_hand_) return describe_logs_by_hand();
  const News now = news();
  std::string text = phrase({now.head, now.words.empty() ? "" : " ", now.words});
  const auto standing = [this](NodeId node, const std::vector<int>& nodes) {
    constexpr Text does[][2] = {{texts::does_lead, texts::does_lead_with_log},
                                {texts::does_follow, texts::does_follow_with_log},
                                {texts::does_stand, texts::does_stand_with_log},
                                {texts::is_down, texts::is_down_with_log}};
    const std::vector<News> writes = writes_of(node);
    int committed = 0;
    for (const News& write : writes) committed += write.tone == Tone::good;
    return fill(does[static_cast<int>(protocol_.role(node))][is_raft()],
                {{"nodes", node_names(nodes)},
                 {"count", nodes.size()},
                 {"term", protocol_.raft().term(node)},
                 {"entries", writes.size()},
                 {"committed", committed}});
  };
  // Nodes share a sentence if it would differ only in their names.
  std::string nameless[most_nodes];
  for (NodeId node = 0; node < protocol_.size(); ++node) nameless[node] = standing(node, {0});
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    std::vector<int> all;
    for (NodeId other = 0; other < protocol_.size(); ++other) {
      if (nameless[node] == nameless[other]) all.push_back(static_cast<int>(other));
    }
    if (all.front() < static_cast<int>(node)) continue;  // already described with that node
    append(text, {" ", standing(node, all)});
  }
  // There are no message counts before the first election.
  if (!is_raft() && protocol_.elections().empty()) return text;
  return phrase({text, " ", metrics_as_sentences(metrics())});
}

std::string LeaderElection::describe_experiments() const {
  const PublishedFailover published = published_failover(experiment_down());
  const double last = published.points.back().ms;
  const std::string mean = ms_text(published.mean_ms), longest = seconds_text(last / 1000);
  return fill(texts::measured_too, {{"here", ms_text(failover_times().mean_ms())},
                                    {"mean", mean},
                                    {"last", longest},
                                    {"share", percent_text(failover_times().within(last))}});
}

}  // namespace microsims
