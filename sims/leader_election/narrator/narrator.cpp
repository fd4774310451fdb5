// Names each situation, and then words it for the status line.

#include "leader_election/narrator/narrator.hpp"

#include "leader_election/narrator/captions.hpp"
#include "leader_election/narrator/summary.hpp"
#include "leader_election/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::election_sim {

namespace texts = leader_election_texts;

namespace {

using election_scene::Finding, election_scene::finding_of;

enum class Situation {
  // The learner runs the logs by hand.
  logs_by_hand,
  term_rule_changed,
  appended_by_hand,
  election_by_hand,
  copied_by_hand,
  committed_write_erased,

  log_full,

  // Surprises, which outrank whatever else the cluster is doing.
  writes_discarded,
  split_brain,
  bullies_meet,
  two_leaders,
  leader_cut_off,

  // The cluster is busy, and has no working leader.
  new_cluster,
  all_down,
  no_majority,
  leader_lost_majority,
  timers_running,
  bully_election,
  candidate_behind,
  rejected_for_log,
  rejected_for_vote,
  candidate_pre_voting,
  collecting_votes,
  rival_candidates,
  split_vote,

  // It is busy under a leader.
  bully_keeps_trying,  // also at rest, because it never ends
  bully_announces,
  node_catching_up,
  repairing_logs,
  write_in_flight,
  follower_cut_off,
  took_over,
  heartbeats,

  // It has come to rest.
  stuck,
  healthy_leader_deposed,
  undecided,
  bully_won,
  highest_id_leads,
  pre_vote_failed,
  stale_candidate_lost,
  majority_side_won,
  leader_elected,
  minority_campaigns,
  leader_keeps_majority,
  leader_steady,
};

// A Raft node that has restarted and doesn't know yet which entries are committed.
std::optional<NodeId> recovering_node(const LeaderElection& model) {
  const auto leader = model.nodes().leader();
  for (NodeId node = 0; node < model.nodes().size() && model.is_raft() && leader; ++node) {
    const bool hears = model.nodes().up(node) && model.nodes().linked(node, *leader);
    if (hears && model.nodes().raft().committed(node) == 0) return node;
  }
  return std::nullopt;
}

// A live node that can't reach the working leader, and meets the condition.
std::optional<NodeId> cut_off_node(const LeaderElection& model, auto matches) {
  const Electorate& nodes = model.nodes();
  const NodeId leader = *model.working_leader();
  for (NodeId node = 0; node < nodes.size(); ++node) {
    if (nodes.up(node) && !nodes.linked(node, leader) && matches(node)) return node;
  }
  return std::nullopt;
}

// One that could win an election comes first.
std::optional<NodeId> cut_off_follower(const LeaderElection& model) {
  const auto rival = cut_off_node(model, [&](NodeId node) { return model.reaches_majority(node); });
  return rival ? rival : cut_off_node(model, [](NodeId) { return true; });
}

// In Bully, a higher node answers its elections, but the winner's announcement never reaches it.
std::optional<NodeId> endless_candidate(const LeaderElection& model) {
  const Electorate& nodes = model.nodes();
  return cut_off_node(model, [&](NodeId node) {
    if (nodes.role(node) != Electorate::Role::candidate) return false;
    for (NodeId higher = node + 1; higher < nodes.size(); ++higher) {
      if (nodes.up(higher) && nodes.linked(node, higher)) return true;
    }
    return false;
  });
}

std::optional<NodeId> minority_candidate(const LeaderElection& model) {
  const auto& raft = model.nodes().raft();
  return cut_off_node(model, [&](NodeId node) {
    return raft.role(node) == distributed::election::RaftRole::candidate &&
           !model.reaches_majority(node);
  });
}

bool holds_doomed_write(const LeaderElection& model) {
  for (NodeId node = 0; node < model.nodes().size(); ++node) {
    if (model.nodes().up(node) && model.has_doomed_write(node)) return true;
  }
  return false;
}

bool has_viable_candidate(const LeaderElection& model) {
  for (NodeId node = 0; node < model.nodes().size(); ++node) {
    const bool can_win = !model.is_raft() || model.reaches_majority(node);
    if (can_win && model.nodes().role(node) == Electorate::Role::candidate) return true;
  }
  return false;
}

// As in the tally, the outcome is settled once no request and no vote is in flight.
bool is_vote_split(const LeaderElection& model) {
  for (const auto& packet : model.nodes().cluster().in_flight()) {
    if (packet.kind < ElectionMessage::Kind::refusal) return false;
  }
  return !model.is_pre_voting(*model.front_runner());
}

Situation situation_by_hand(const LogsByHand& logs) {
  if (logs.copied_to && election_scene::caption_of(logs, *logs.copied_to).is_violation)
    return Situation::committed_write_erased;
  // In the order of LogsByHand::Move.
  constexpr Situation after[] = {Situation::logs_by_hand, Situation::term_rule_changed,
                                 Situation::appended_by_hand, Situation::election_by_hand,
                                 Situation::copied_by_hand};
  return after[static_cast<int>(logs.last_move)];
}

// Any rejection that the candidate has received comes first.
Situation situation_of_candidate(const LeaderElection& model, NodeId candidate) {
  using distributed::election::end_of;
  const auto& raft = model.nodes().raft();
  if (model.nodes().is_behind(candidate)) return Situation::candidate_behind;
  const bool is_pre_voting = model.is_pre_voting(candidate);
  const auto rejecting = model.refusers(candidate);
  for (NodeId other = 0; other < model.nodes().size(); ++other) {
    if (!rejecting.has(other)) continue;
    if (!at_least_as_up_to_date(end_of(raft.log(candidate)), end_of(raft.log(other))))
      return Situation::rejected_for_log;
    if (!is_pre_voting && raft.vote(other) && raft.vote(other) != candidate)
      return Situation::rejected_for_vote;
  }
  return is_pre_voting ? Situation::candidate_pre_voting : Situation::collecting_votes;
}

Situation situation_without_leader(const LeaderElection& model) {
  if (!model.is_electable()) return model.is_raft() ? Situation::no_majority : Situation::all_down;
  if (!has_viable_candidate(model))
    return model.nodes().leader() ? Situation::leader_lost_majority : Situation::timers_running;
  if (!model.is_raft()) return Situation::bully_election;
  if (model.contenders().size() == 1) return situation_of_candidate(model, *model.front_runner());
  return is_vote_split(model) ? Situation::split_vote : Situation::rival_candidates;
}

Situation situation_under(const LeaderElection& model, NodeId leader) {
  const Electorate& nodes = model.nodes();
  if (!model.is_raft()) {
    if (endless_candidate(model)) return Situation::bully_keeps_trying;
    if (model.episode().elected) return Situation::bully_announces;
    return cut_off_follower(model) ? Situation::follower_cut_off : Situation::heartbeats;
  }
  if (recovering_node(model)) return Situation::node_catching_up;
  if (nodes.is_whole() && holds_doomed_write(model)) return Situation::repairing_logs;
  if (nodes.raft().log(leader).back().write > model.last_committed())
    return Situation::write_in_flight;
  if (cut_off_follower(model)) return Situation::follower_cut_off;
  return model.episode().elected ? Situation::took_over : Situation::heartbeats;
}

// The outcome of the last fault or repair.
Situation situation_at_rest(const LeaderElection& model) {
  const Electorate& nodes = model.nodes();
  const LeaderElection::Episode& episode = model.episode();
  if (!model.is_electable()) return model.is_raft() ? Situation::stuck : Situation::all_down;
  if (episode.unseated > 0) return Situation::healthy_leader_deposed;
  const auto leader = model.working_leader();
  if (!leader) return Situation::undecided;
  if (!model.is_raft()) {
    if (endless_candidate(model)) return Situation::bully_keeps_trying;
    return episode.elected ? Situation::bully_won : Situation::highest_id_leads;
  }
  if (episode.elected) {
    if (episode.outvoted && episode.outvoted != leader) return Situation::stale_candidate_lost;
    return nodes.is_whole() ? Situation::leader_elected : Situation::majority_side_won;
  }
  if (episode.asked) return Situation::pre_vote_failed;
  if (minority_candidate(model)) return Situation::minority_campaigns;
  return nodes.all_up() && nodes.is_whole() ? Situation::leader_steady
                                            : Situation::leader_keeps_majority;
}

Situation situation_in(const LeaderElection& model) {
  if (model.by_hand()) return situation_by_hand(*model.by_hand());
  if (model.full()) return Situation::log_full;
  if (const auto finding = finding_of(model)) {
    if (finding->kind == Finding::Kind::discarded) return Situation::writes_discarded;
    if (finding->kind == Finding::Kind::split_brain)
      return model.nodes().is_whole() ? Situation::bullies_meet : Situation::split_brain;
    if (finding->kind == Finding::Kind::stranded && model.working_leader())
      return Situation::two_leaders;
  }
  if (model.cut_off_leader()) return Situation::leader_cut_off;
  if (model.nodes().settled()) return situation_at_rest(model);
  if (model.episode().is_new) return Situation::new_cluster;
  const auto leader = model.working_leader();
  return leader ? situation_under(model, *leader) : situation_without_leader(model);
}

std::string with_node(Text sentence, std::optional<NodeId> node) {
  return fill(sentence, {{"node", called(*node)}});
}

std::string append_words(const raft_turns::Cluster& cluster) {
  const std::size_t leader = *cluster.leader();
  return fill(texts::hand_appended, {{"node", node_name(static_cast<int>(leader))},
                                     {"write", cluster.log(leader).back().write}});
}

std::string news_of(Situation situation, const LeaderElection& model) {
  const Electorate& nodes = model.nodes();
  const LeaderElection::Episode& episode = model.episode();
  const auto leader = model.working_leader(), candidate = model.front_runner();
  switch (situation) {
    case Situation::logs_by_hand:
      return texts::hand_start;
    case Situation::term_rule_changed:
      return model.by_hand()->cluster.has_term_rule() ? texts::hand_rule_on : texts::hand_rule_off;
    case Situation::appended_by_hand:
      return append_words(model.by_hand()->cluster);
    case Situation::election_by_hand:
      return as_sentence(election_words(*model.by_hand()));
    case Situation::copied_by_hand:
      return as_sentence(copy_words(*model.by_hand()));
    case Situation::committed_write_erased:
      return joined(as_sentence(copy_words(*model.by_hand())), texts::hand_erased_committed);

    case Situation::log_full:
      return texts::run_is_full;

    case Situation::writes_discarded:
      return fill(episode.discarded.size() > 1 ? texts::writes_are_gone : texts::write_is_gone,
                  {{"write", episode.discarded.front()}, {"count", episode.discarded.size()}});
    case Situation::split_brain:
      return fill(texts::bully_has_several, {{"count", nodes.leaders().size()}});
    case Situation::bullies_meet:
      return texts::leaders_meet;
    case Situation::two_leaders:
      return fill(texts::two_leaders,
                  {{"node", called(*leader)}, {"old", called(finding_of(model)->node)}});
    case Situation::leader_cut_off:
      return with_node(texts::cut_off_leads, model.cut_off_leader());

    case Situation::new_cluster:
      if (!nodes.all_up()) return texts::new_without_leader;
      return nodes.is_whole() ? texts::new_cluster : texts::new_and_cut;
    case Situation::all_down:
      return texts::nobody_left;
    case Situation::no_majority:
      return texts::too_few_voters;
    case Situation::leader_lost_majority:
      return texts::others_wait;
    case Situation::timers_running:
      return texts::rings_fill;
    case Situation::bully_election:
      return texts::bully_asks;
    case Situation::candidate_behind:
      return with_node(texts::knows_less, candidate);
    case Situation::rejected_for_log:
      return with_node(texts::voter_knows_more, candidate);
    case Situation::rejected_for_vote:
      return with_node(texts::voter_has_voted, candidate);
    case Situation::candidate_pre_voting:
      return with_node(texts::only_asks, candidate);
    case Situation::collecting_votes:
      return fill(texts::collects,
                  {{"node", called(*candidate)}, {"term", nodes.raft().term(*candidate)}});
    case Situation::rival_candidates:
      return fill(texts::several_ask, {{"nodes", node_names(model.contenders())}});
    case Situation::split_vote:
      return texts::votes_split;

    case Situation::bully_keeps_trying:
      return fill(texts::bully_keeps_trying,
                  {{"node", called(*endless_candidate(model))}, {"leader", called(*leader)}});
    case Situation::bully_announces:
      return with_node(texts::bully_calls, leader);
    case Situation::node_catching_up:
      return with_node(texts::kept_its_log, recovering_node(model));
    case Situation::repairing_logs:
      return texts::orders_replaced;
    case Situation::write_in_flight:
      return texts::being_saved;
    case Situation::follower_cut_off: {
      const NodeId node = *cut_off_follower(model);
      return with_node(model.is_pre_voting(node) ? texts::only_asks : texts::cannot_hear, node);
    }
    case Situation::took_over:
      return with_node(texts::took_over, leader);
    case Situation::heartbeats:
      return with_node(texts::heartbeats_empty, leader);

    case Situation::stuck:
      return fill(texts::stuck, {{"needed", nodes.size() / 2 + 1}, {"nodes", nodes.size()}});
    case Situation::healthy_leader_deposed:
      return fill(texts::leaders_fell, {{"count", episode.unseated}});
    case Situation::undecided:
      return texts::not_decided;
    case Situation::bully_won:
      return with_node(texts::bully_won, leader);
    case Situation::highest_id_leads:
      return with_node(texts::highest_leads, leader);
    case Situation::pre_vote_failed:
      return with_node(texts::leader_stayed, episode.asked);
    case Situation::stale_candidate_lost:
      return with_node(texts::lost_the_vote, episode.outvoted);
    case Situation::majority_side_won:
      return with_node(texts::larger_side_won, leader);
    case Situation::leader_elected: {
      const double took = distributed::simulation::to_milliseconds(nodes.elections().back().took);
      return fill(texts::won, {{"node", called(*leader)}, {"time", ms_text(took)}});
    }
    case Situation::minority_campaigns:
      return fill(texts::campaigns_in_vain,
                  {{"node", called(*minority_candidate(model))}, {"leader", called(*leader)}});
    case Situation::leader_keeps_majority:
      return with_node(texts::keeps_majority, leader);
    case Situation::leader_steady:
      return with_node(texts::saves_orders, leader);
  }
  return {};
}

// With several links cut, naming only the last would blame it for the whole partition.
std::string link_news(const LeaderElection& model, int number) {
  if (!model.is_cut(number))
    return fill(texts::link_is_healed, {{"link", model.link_words(number)}});
  int count = 0;
  for (int each = 1; each <= model.links(); ++each) count += model.is_cut(each);
  if (count > 1) return fill(texts::links_are_cut, {{"count", count}});
  return fill(texts::link_is_cut, {{"link", model.link_words(number)}});
}

// What the learner's last move did.
std::string last_move_news(const LeaderElection& model) {
  if (const auto node = model.episode().toggled_node)
    return with_node(model.nodes().up(*node) ? texts::node_is_back : texts::node_crashed, *node);
  if (model.episode().toggled_link != 0) return link_news(model, model.episode().toggled_link);
  if (model.episode().healed && model.nodes().is_whole()) return texts::all_healed;
  if (model.episode().write == 0 || !model.episode().discarded.empty()) return {};
  bool is_committed = false;
  for (const auto& entry : model.nodes().raft().promises().applied())
    is_committed |= entry.write == model.episode().write;
  return fill(is_committed ? texts::write_committed : texts::write_uncommitted,
              {{"write", model.episode().write}});
}

const char* next_control(const Electorate& nodes) {
  if (!nodes.is_whole()) return "heal";
  if (!nodes.all_up()) return "restart";
  return nodes.leader() ? "crash-leader" : "go-on";
}

// A red caption or a new leader that the situation's own words leave out.
std::string aside_to(Situation situation, const LeaderElection& model) {
  using enum Situation;
  for (const Situation own_account : {writes_discarded, two_leaders, leader_cut_off,
                                      leader_lost_majority, healthy_leader_deposed}) {
    if (situation == own_account) return {};
  }
  if (const auto finding = finding_of(model)) {
    const std::string node = called(finding->node);
    const NamedValues values = {{"node", node}, {"write", model.last_committed()}};
    if (finding->kind == Finding::Kind::stranded) return fill(texts::cannot_commit, values);
    if (finding->kind == Finding::Kind::deposed) return fill(texts::was_deposed, values);
    if (finding->kind == Finding::Kind::stale) return fill(texts::lacks_write, values);
  }
  if (!model.episode().elected || !model.working_leader()) return {};
  const bool is_taking_over = model.is_raft() && !model.nodes().settled() && situation != took_over;
  if (!is_taking_over && situation != bully_keeps_trying) return {};
  return with_node(texts::took_over, model.working_leader());
}

// How to get a write discarded, once the majority has replaced a leader that was cut off.
Text advice_after_partition(const LeaderElection& model) {
  if (model.episode().leaders_written_to > 1) return {};
  if (holds_doomed_write(model)) return texts::advise_heal;
  const auto step = model.last_step_down();
  const bool was_cut_off = step && !step->saw_higher_term && model.episode().toggled_link != 0;
  return was_cut_off ? texts::advise_earlier_write : Text{};
}

// Adds what led to the situation, and what to do next.
StatusLine status_in(Situation situation, const LeaderElection& model) {
  StatusLine line{.news = news_of(situation, model)};
  if (const LogsByHand* logs = model.by_hand()) {
    if (logs->has_committed)
      line.news = joined(line.news, fill(texts::write_committed,
                                         {{"write", logs->cluster.committed().back().write}}));
    return line;
  }
  if (situation == Situation::log_full)
    return {.news = line.news, .words = texts::press_reset, .control = "reset", .id = "full"};
  const LeaderElection::Episode& episode = model.episode();
  const bool is_settled = model.nodes().settled() && !model.cut_off_leader();
  if (model.cut_off_leader()) {
    line.words = texts::advise_write.view();
    line.control = "write";
  } else if (is_settled) {
    const bool awaits_leader = model.is_electable() && !model.working_leader();
    if (awaits_leader && situation != Situation::undecided)
      line.news = joined(line.news, texts::not_decided);
    if (situation == Situation::majority_side_won)
      line.words = advice_after_partition(model).view();
    line.control = next_control(model.nodes());
  }
  line.news = joined(aside_to(situation, model), line.news);
  if (episode.toggled_node || (is_settled && model.now() > 0ms))
    line.news = joined(last_move_news(model), line.news);
  if (episode.is_new && situation != Situation::new_cluster)
    line.news = joined(texts::new_cluster, line.news);
  if (episode.leaders_written_to > 1 && model.working_leader())
    line.news =
        joined(fill(texts::wrote_to_each, {{"count", episode.leaders_written_to}}), line.news);
  return line;
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class ElectionNarrator final : public NarratorOf<LeaderElection, Situation> {
  Situation situation_of(const LeaderElection& model) const override { return situation_in(model); }

  Narration narrate(Situation situation, const LeaderElection& model) const override {
    return {.status = status_in(situation, model)};
  }

  SceneSummary summary_of(const LeaderElection&) const override { return {}; }
  std::string description_of(const LeaderElection& model) const override {
    return election_sim::describe(model);
  }
  std::string experiment_results_of(const LeaderElection& model) const override {
    return election_sim::describe_experiments(model);
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr ElectionNarrator instance{};
  return instance;
}

}  // namespace microsims::election_sim
