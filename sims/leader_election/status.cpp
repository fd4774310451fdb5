// The status line of the Simulation view, and the pace of playback.

#include <algorithm>

#include "leader_election/model.hpp"
#include "leader_election/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = leader_election_texts;

namespace {

std::string called(NodeId node) {
  return node_name(static_cast<int>(node));
}

std::string with_node(Text sentence, NodeId node) {
  return fill(sentence, {{"node", called(node)}});
}

}  // namespace

std::optional<NodeId> LeaderElection::cut_off_leader() const {
  if (!is_raft() || full()) return std::nullopt;
  for (const NodeId leader : protocol_.leaders()) {
    const bool has_written =
        protocol_.raft().log(leader).size() > protocol_.raft().committed(leader);
    if (!reaches_majority(leader) && !has_written) return leader;
  }
  return std::nullopt;
}

std::optional<NodeId> LeaderElection::recovering_node() const {
  const auto leader = protocol_.leader();
  for (NodeId node = 0; node < protocol_.size() && is_raft() && leader; ++node) {
    const bool hears = protocol_.up(node) && protocol_.linked(node, *leader);
    if (hears && protocol_.raft().committed(node) == 0) return node;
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

// A stranded leader soon steps down, so pause to give the user time to write to it.
std::string_view LeaderElection::moment() const {
  return cut_off_leader() ? "leader-cut-off" : "";
}

// Timeouts take seconds while a vote takes a third of one, so speed up the waits and slow the votes.
double LeaderElection::time_scale() const {
  using Kind = ElectionMessage::Kind;
  if (!is_electable()) return 4;
  for (const auto& packet : protocol_.cluster().in_flight()) {
    if (packet.kind > Kind::refusal && packet.kind < Kind::election) continue;
    if (!is_raft()) return 0.5;
    const bool asks = packet.kind == Kind::pre_vote_request || packet.kind == Kind::vote_request;
    if (reaches_majority(asks ? packet.from : packet.to)) return 0.45;
  }
  if (!working_leader()) return 3;
  return is_idling_ ? 0.5 : 1.5;
}

StatusLine LeaderElection::status_line() const {
  if (is_by_hand_)
    return {.news = by_hand_.news.empty() ? std::string{texts::hand_start.view()} : by_hand_.news};
  if (full())
    return {
        .news = texts::run_is_full, .words = texts::press_reset, .control = "reset", .id = "full"};
  StatusLine status = cluster_status();
  if (const std::size_t count = episode_.leaders_written_to; count > 1)
    status.news = joined(fill(texts::wrote_to_each, {{"count", count}}), status.news);
  return status;
}

StatusLine LeaderElection::cluster_status() const {
  const auto with_context = [this](const std::string& news) {
    return episode_.is_new ? joined(texts::new_cluster, news) : news;
  };
  if (const auto leader = cut_off_leader())
    return {.news = with_context(with_node(texts::cut_off_leads, *leader)),
            .words = texts::advise_write,
            .control = "write"};
  if (!protocol_.rests()) return {.news = progress()};
  std::string news = finding();
  if (const auto leader = working_leader()) {
    if (news.empty()) news = describe_leader(*leader);
  } else if (is_electable()) {
    news = joined(news, texts::not_decided);
  }
  if (now() > 0ms) news = joined(answer(), news);
  return {.news = with_context(news),
          .control = !protocol_.is_whole() ? "heal"
                     : !protocol_.all_up() ? "restart"
                     : protocol_.leader()  ? "crash-leader"
                                           : "go-on"};
}

// What the learner's last move did.
std::string LeaderElection::answer() const {
  if (const auto node = episode_.toggled_node)
    return with_node(protocol_.up(*node) ? texts::node_is_back : texts::node_crashed, *node);
  if (episode_.toggled_link != 0) return link_news(episode_.toggled_link);
  if (episode_.healed && protocol_.is_whole()) return texts::all_healed;
  if (episode_.write == 0 || !discarded().empty()) return {};
  bool is_committed = false;
  for (const auto& entry : protocol_.raft().promises().applied())
    is_committed |= entry.write == episode_.write;
  return fill(is_committed ? texts::write_committed : texts::write_uncommitted,
              {{"write", episode_.write}});
}

// With several links cut, naming only the last would blame it for the whole partition.
std::string LeaderElection::link_news(int number) const {
  if (!is_cut(number)) return fill(texts::link_is_healed, {{"link", link_words(number)}});
  int count = 0;
  for (int each = 1; each <= links(); ++each) count += is_cut(each);
  if (count > 1) return fill(texts::links_are_cut, {{"count", count}});
  return fill(texts::link_is_cut, {{"link", link_words(number)}});
}

// Why a node leads, when the last move didn't change that.
std::string LeaderElection::describe_leader(NodeId leader) const {
  if (!is_raft()) return with_node(texts::highest_leads, leader);
  const bool has_fault = !protocol_.all_up() || !protocol_.is_whole();
  return with_node(has_fault ? texts::keeps_majority : texts::saves_orders, leader);
}

std::string LeaderElection::progress() const {
  if (episode_.is_new) {
    return !protocol_.all_up()    ? texts::new_without_leader
           : protocol_.is_whole() ? texts::new_cluster
                                  : texts::new_and_cut;
  }
  const auto leader = working_leader();
  if (!leader) return progress_without_leader();
  if (!is_raft()) {
    if (protocol_.leaders().size() == 1)
      return with_node(episode_.elected ? texts::bully_calls : texts::heartbeats_empty, *leader);
    return protocol_.is_whole() ? texts::leaders_meet : texts::several_take_orders;
  }
  if (const auto back = recovering_node()) return with_node(texts::kept_its_log, *back);
  for (NodeId node = 0; node < protocol_.size() && protocol_.is_whole(); ++node) {
    const bool doomed = protocol_.up(node) && has_doomed_write(node);
    if (doomed || !discarded().empty()) return texts::orders_replaced;
  }
  if (protocol_.raft().log(*leader).back().write > last_committed()) return texts::being_saved;
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    if (!protocol_.up(node) || !reaches_majority(node) || protocol_.linked(node, *leader)) continue;
    return with_node(is_pre_voting(node) ? texts::only_asks : texts::cannot_hear, node);
  }
  return with_node(texts::heartbeats_empty, *leader);
}

std::string LeaderElection::progress_without_leader() const {
  if (!is_electable()) return is_raft() ? texts::too_few_voters : texts::nobody_left;
  NodeId standing = 0;
  for (NodeId node = 0; node < protocol_.size(); ++node) {
    standing += protocol_.role(node) == Electorate::Role::candidate &&
                (!is_raft() || reaches_majority(node));
  }
  if (standing == 0) return protocol_.leader() ? texts::others_wait : texts::rings_fill;
  if (!is_raft()) return texts::bully_asks;
  const std::vector<int> rivals = contenders();
  if (rivals.size() == 1) return candidate_status(*front_runner());
  // As in the tally, the outcome is settled once no request and no vote is in flight.
  bool split = !is_pre_voting(*front_runner());
  for (const auto& packet : protocol_.cluster().in_flight())
    split &= packet.kind >= ElectionMessage::Kind::refusal;
  return split ? texts::votes_split : fill(texts::several_ask, {{"nodes", node_names(rivals)}});
}

// Explains any rejection that the candidate has received.
std::string LeaderElection::candidate_status(NodeId candidate) const {
  using distributed::election::end_of;
  const auto& raft = protocol_.raft();
  if (protocol_.is_behind(candidate)) return with_node(texts::knows_less, candidate);
  const auto rejecting = refusers(candidate);
  for (NodeId other = 0; other < protocol_.size(); ++other) {
    if (!rejecting.has(other)) continue;
    if (!at_least_as_up_to_date(end_of(raft.log(candidate)), end_of(raft.log(other)))) {
      return with_node(texts::voter_knows_more, candidate);
    }
    if (!is_pre_voting(candidate) && raft.vote(other) && raft.vote(other) != candidate) {
      return with_node(texts::voter_has_voted, candidate);
    }
  }
  if (is_pre_voting(candidate)) return with_node(texts::only_asks, candidate);
  return fill(texts::collects, {{"node", called(candidate)}, {"term", raft.term(candidate)}});
}

// The outcome of the last fault or repair, or empty if there is none yet.
std::string LeaderElection::finding() const {
  const NodeId size = protocol_.size();
  if (!is_electable()) {
    return is_raft() ? fill(texts::stuck, {{"needed", size / 2 + 1}, {"nodes", size}})
                     : texts::nobody_left;
  }
  if (const auto& writes = discarded(); !writes.empty()) {
    return fill(writes.size() > 1 ? texts::writes_are_gone : texts::write_is_gone,
                {{"write", writes.front()}, {"count", writes.size()}});
  }
  if (episode_.unseated) return fill(texts::leaders_fell, {{"count", episode_.unseated}});
  const auto leader = working_leader();
  if (!leader) return {};
  if (!is_raft()) {
    if (const std::size_t count = protocol_.leaders().size(); count > 1) {
      return fill(texts::bully_has_several, {{"count", count}});
    }
    return episode_.elected ? with_node(texts::bully_won, *leader) : "";
  }
  if (!episode_.elected)
    return episode_.asked ? with_node(texts::leader_stayed, *episode_.asked) : "";
  if (episode_.outvoted && episode_.outvoted != leader) {
    return with_node(texts::lost_the_vote, *episode_.outvoted);
  }
  if (!protocol_.is_whole()) return with_node(texts::larger_side_won, *leader);
  const double took = distributed::simulation::to_milliseconds(protocol_.elections().back().took);
  return fill(texts::won, {{"node", called(*leader)}, {"time", ms_text(took)}});
}

}  // namespace microsims
