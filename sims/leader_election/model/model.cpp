#include "leader_election/model/model.hpp"

#include <algorithm>
#include <tuple>

#include "internal/lists.hpp"
#include "leader_election/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = leader_election_texts;

namespace {

constexpr Named algorithms[] = {{"raft", texts::raft}, {"bully", texts::bully}};

}  // namespace

LeaderElection::LeaderElection(std::uint64_t seed) : LeaderElection(distributed::Generator{seed}) {}

LeaderElection::LeaderElection(distributed::Generator rng)
    : ProtocolModelOf({slow_motion}, Electorate{{}, rng.split()}), rng_(rng) {
  history_.update(protocol_);
  declare();
}

// Starts a new cluster that is already in the situation. Earlier messages aren't recorded.
void LeaderElection::begin(StartingPoint situation) {
  replace(Electorate{settings_, rng_.split(), situation});
  fault_injected_ = is_idling_ = is_by_hand_ = false;
  history_ = {};
  last_step_down_.reset();
  stranded_.reset();
  history_.update(protocol_);
  past_downtime_ = 0;
  down_since_.reset();
  // Settings from the URL don't count as a reset, because the user hasn't seen anything yet.
  episode_ = {.is_new = situation != StartingPoint::leader_leads || now() > Milliseconds{0}};
  act([] {});
}

void LeaderElection::begin_episode() {
  episode_ = {};
  is_idling_ = is_by_hand_ = false;
}

// Spreads the timeouts across their usual range, so that the election has one candidate.
void LeaderElection::crash_with_staggered_timeouts() {
  const NodeId leader = protocol_.leader().value_or(0), size = protocol_.size();
  begin_episode();
  episode_.toggled_node = leader;
  act([&] {
    protocol_.crash_leader();
    for (NodeId i = 1; i < size; ++i) {
      const int timeout = i == 1 ? 320 : 600 - 30 * static_cast<int>(i);
      protocol_.set_timeout((leader + i) % size, distributed::simulation::milliseconds(timeout));
    }
  });
}

Control& LeaderElection::action(const char* id, Text label, MarkKind kind,
                                void (Electorate::*what)()) {
  const auto press = [this, what] {
    is_by_hand_ = false;
    is_idling_ = what == &Electorate::wake;
    if (!is_idling_) begin_episode();
    if (what == &Electorate::write) episode_.leaders_written_to = protocol_.leaders().size();
    distributed::election::Votes were_up;
    for (NodeId node = 0; node < protocol_.size(); ++node) {
      if (protocol_.up(node)) were_up.add(node);
    }
    act([&] { (protocol_.*what)(); });
    for (NodeId node = 0; node < protocol_.size(); ++node) {
      if (protocol_.up(node) != were_up.has(node)) episode_.toggled_node = node;
    }
    if (what == &Electorate::heal) episode_.healed = true;
    if (const auto leader = protocol_.leader(); leader && what == &Electorate::write)
      episode_.write = protocol_.raft().log(*leader).back().write;
  };
  return controls_.button(id, label, kind, press).shown(Shown::never);
}

void LeaderElection::declare() {
  const auto start_over = [this] { begin(StartingPoint::leader_leads); };
  const auto why_irrelevant = [this] { return is_by_hand_ ? texts::ignored_by_hand : Text{}; };
  controls_.choice("algorithm", texts::algorithm, settings_.algorithm, algorithms)
      .shown(Shown::main)
      .effect(Effect::starts_over)
      .on_change(start_over)
      .why_irrelevant = why_irrelevant;
  controls_.slider("nodes", texts::nodes, settings_.nodes, {3, most_nodes, 1})
      .effect(Effect::starts_over)
      .on_change(start_over)
      .why_irrelevant = why_irrelevant;
  Control& crash =
      action("crash-leader", texts::crash_leader, MarkKind::cut, &Electorate::crash_leader);
  crash.when([this] { return protocol_.leader().has_value(); }, texts::no_leader_now);
  Control& restart = action("restart", texts::restart, MarkKind::heal, &Electorate::restart_any);
  restart.when([this] { return !protocol_.all_up(); }, texts::all_are_up);
  Control& write = action("write", texts::write, MarkKind::write, &Electorate::write);
  write.shown(Shown::in_scene)
      .when([this] { return is_raft() && protocol_.leader() && !full(); },
            [this] {
              if (!is_raft()) return texts::no_log;
              return full() ? texts::log_is_full : texts::no_leader_now;
            });
  declare_nodes();
  declare_moves_by_hand();
  declare_experiments();
  Control& staggered = controls_.button("staggered-crash", texts::staggered_crash, MarkKind::cut,
                                        [this] { crash_with_staggered_timeouts(); });
  staggered.when([this] { return protocol_.leader().has_value(); }, texts::no_leader_now);
  staggered.shown(Shown::never);
  declare_writes();
}

void LeaderElection::declare_writes() {
  for (NodeId node = 0; node < most_nodes; ++node) {
    const auto write = [this, node] {
      begin_episode();
      act([&] { protocol_.write_to(node); });
      episode_.write = protocol_.raft().log(node).back().write;
    };
    const auto has_rival = [this, node] {
      const std::vector<NodeId> leaders = protocol_.leaders();
      return is_raft() && !full() && leaders.size() > 1 && distributed::contains(leaders, node) &&
             protocol_.raft().log(node).size() < request_limit / 4;
    };
    controls_
        .button(write_control(node), fill(texts::write_to, {{"node", node + 1}}), MarkKind::write,
                write)
        .when(has_rival, texts::needs_rival)
        .shown(Shown::in_scene);
  }
}

void LeaderElection::declare_nodes() {
  for (NodeId node = 0; node < most_nodes; ++node) {
    const int number = static_cast<int>(node);
    node_toggle(
        node_id(number), fill(texts::node_is_up, {{"node", node_name(number)}}),
        [this, node] { return node < protocol_.size() && protocol_.up(node); },
        [this, node](bool on) {
          begin_episode();
          episode_.toggled_node = node;
          on ? protocol_.restart(node) : protocol_.crash(node);
        })
        .when([this, node] { return node < protocol_.size(); }, texts::no_such_node);
  }
  for (int number = 1; number <= static_cast<int>(most_nodes * (most_nodes - 1) / 2); ++number) {
    const auto cut = [this, number](bool on) {
      begin_episode();
      episode_.toggled_link = number;
      act([&] { protocol_.cut(link(number).a, link(number).b, on); });
    };
    controls_
        .toggle(
            link_control(number), fill(texts::tip_cut, {{"link", link_words(number)}}),
            [this, number] { return number <= links() && is_cut(number); }, cut)
        .in_scene(MarkKind::cut, MarkKind::heal)
        .when([this, number] { return number <= links(); }, texts::no_such_node);
  }
  Control& heal = action("heal", texts::mend_all, MarkKind::heal, &Electorate::heal);
  heal.shown(Shown::in_scene).when([this] { return !protocol_.is_whole(); }, texts::no_link_cut);
}

void LeaderElection::declare_experiments() {
  const auto raft_only = [this] { return is_raft(); };
  controls_.group(texts::section_see);
  const auto start_button = [this](const char* id, Text label, StartingPoint start) -> Control& {
    return controls_.button(id, label, [this, start] { begin(start); }).shown(Shown::never);
  };
  start_button("split-vote", texts::split_vote, StartingPoint::split_vote);
  start_button("stale-candidate", texts::stale_candidate, StartingPoint::stale_candidate)
      .when(raft_only, texts::no_log);
  start_button("flapping-node", texts::flapping_node, StartingPoint::flapping_node);
  start_button("two-sides", texts::two_sides, StartingPoint::two_sides);
  controls_.group(texts::section_run);
  Control& pre_votes = controls_.toggle(
      "pre-vote", texts::pre_votes, [this] { return settings_.pre_vote; },
      [this](bool on) { protocol_.set_pre_vote(settings_.pre_vote = on); });
  pre_votes.effect(Effect::applies_from_now_on)
      .in_experiment(texts::ask_situations)
      .when(raft_only, texts::no_votes);
  pre_votes.why_irrelevant = [this] { return is_by_hand_ ? texts::ignored_by_hand : Text{}; };
  action("go-on", texts::let_it_run, MarkKind::act, &Electorate::wake).shown(Shown::in_scene);
  controls_.group(texts::section_experiment);
  controls_.toggle("second-down", texts::one_more_down, second_down_)
      .in_experiment(texts::ask_failover);
}

LeaderElection::Link LeaderElection::link(int number) {
  int a = number - 1, b = 1;
  while (a >= b) a -= b++;
  return {static_cast<NodeId>(a), static_cast<NodeId>(b)};
}

std::string LeaderElection::link_control(int number) {
  return phrase({"cut-", link(number).a + 1, "-", link(number).b + 1});
}

std::string LeaderElection::link_words(int link) const {
  return phrase({this->link(link).a + 1, "–", this->link(link).b + 1});
}

bool LeaderElection::is_doomed(NodeId node, std::size_t entry) const {
  const auto& applied = protocol_.raft().promises().applied();
  // Everything after a conflict goes with it.
  const std::size_t end = std::min(entry + 1, applied.size());
  return end > 0 && applied[end - 1] != protocol_.raft().log(node)[end - 1];
}

std::optional<NodeId> LeaderElection::cut_off_leader() const {
  if (!is_raft() || full()) return std::nullopt;
  for (const NodeId leader : protocol_.leaders()) {
    const bool has_written =
        protocol_.raft().log(leader).size() > protocol_.raft().committed(leader);
    if (!reaches_majority(leader) && !has_written) return leader;
  }
  return std::nullopt;
}

bool LeaderElection::lacks_write(NodeId node) const {
  const auto& log = protocol_.raft().log(node);
  return std::none_of(log.begin(), log.end(),
                      [last = last_committed()](const auto& entry) { return entry.write == last; });
}

bool LeaderElection::has_doomed_write(NodeId node) const {
  const auto& log = protocol_.raft().log(node);
  return log.back().write > 0 && is_doomed(node, log.size() - 1);
}

bool LeaderElection::is_electable() const {
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (is_raft() ? reaches_majority(node) : protocol_.up(node)) return true;
  }
  return false;
}

NodeId LeaderElection::reached(NodeId node) const {
  NodeId reached = 0;
  for (NodeId other = 0; other < protocol_.size(); ++other) {
    reached += protocol_.up(other) && (other == node || protocol_.linked(node, other));
  }
  return reached;
}

bool LeaderElection::reaches_majority(NodeId node) const {
  return protocol_.up(node) &&
         reached(node) >= distributed::election::majority_of(protocol_.size());
}

std::size_t LeaderElection::votes(NodeId node) const {
  const bool stands = is_raft() && protocol_.role(node) == Electorate::Role::candidate;
  return stands ? protocol_.raft().backers(node).count() : 0;
}

distributed::election::Votes LeaderElection::refusers(NodeId candidate) const {
  const auto& raft = protocol_.raft();
  const Microseconds stood = pace().run_time(raft.waits_since(candidate));
  distributed::election::Votes all;
  for (const Message& message : record_.messages()) {
    if (message.to != static_cast<int>(candidate) || message.fate != Delivery::arrived) continue;
    const auto from = static_cast<NodeId>(message.from);
    if (static_cast<ElectionMessage::Kind>(message.kind) == ElectionMessage::Kind::refusal &&
        message.sent >= stood && !raft.backers(candidate).has(from))
      all.add(from);
  }
  return all;
}

std::optional<NodeId> LeaderElection::front_runner() const {
  std::optional<NodeId> first;
  const auto rank = [this](NodeId node) {
    return std::tuple{reaches_majority(node), protocol_.allegiance(node), votes(node)};
  };
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (votes(node) > 0 && (!first || rank(node) > rank(*first))) first = node;
  }
  return first;
}

std::vector<int> LeaderElection::contenders() const {
  using Kind = ElectionMessage::Kind;
  distributed::election::Votes asking;
  for (const auto& packet : protocol_.cluster().in_flight()) {
    if (packet.kind == Kind::vote_request || packet.kind == Kind::pre_vote_request) {
      asking.add(packet.from);
    }
  }
  const auto first = front_runner();
  return distributed::indexes_where<int>(protocol_.size(), [&](NodeId node) {
    if (votes(node) == 0) return false;
    const bool in_latest_term = protocol_.allegiance(node) == protocol_.allegiance(*first);
    return asking.has(node) || (in_latest_term && reaches_majority(node));
  });
}

std::optional<NodeId> LeaderElection::working_leader() const {
  const auto leader = protocol_.leader();
  return leader && (!is_raft() || reaches_majority(*leader)) ? leader : std::nullopt;
}

std::uint32_t LeaderElection::last_committed() const {
  std::uint32_t last = 0;
  for (const auto& entry : protocol_.raft().promises().applied())
    last = std::max(last, entry.write);
  return last;
}

double LeaderElection::downtime_ms() const {
  const Time ongoing = down_since_ ? protocol_.now() - *down_since_ : 0;
  return distributed::simulation::to_milliseconds(past_downtime_ + ongoing);
}

void LeaderElection::inject_fault(const Message& message, Fault fault) {
  fault_injected_ = true;
  ProtocolModelOf::inject_fault(message, fault);
}

const FailoverTimes& LeaderElection::failover_times() const {
  static std::optional<FailoverTimes> samples[2];
  auto& sample = samples[experiment_down() - 1];
  if (!sample) sample.emplace(experiment_down(), crashes, distributed::Generator{1});
  return *sample;
}

void LeaderElection::record_messages() {
  ProtocolModelOf::record_messages();
  // This runs after each step of the protocol, so a new message's sender is still in the same term.
  while (const Message* message = record_.find(static_cast<MessageNumber>(sender_terms_.size())))
    sender_terms_.push_back(protocol_.allegiance(static_cast<NodeId>(message->from)));
}

void LeaderElection::record_new_events(Milliseconds) {
  for (const auto& event : protocol_.take_events()) record_event(event);
  history_.update(protocol_);
  if (!working_leader()) {
    if (protocol_.leader()) stranded_ = protocol_.leader();
    if (!down_since_) down_since_ = protocol_.now();
  } else if (down_since_) {
    past_downtime_ += protocol_.now() - *down_since_;
    down_since_.reset();
  }
}

}  // namespace microsims
