// The cluster in which the learner makes every move: its controls, its events and its description.

#include "leader_election/model.hpp"
#include "leader_election/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = leader_election_texts;

std::string writes_in(const raft_turns::Log& log, Text wording = texts::entry) {
  std::vector<std::string> names;
  for (const auto& [term, write] : log)
    names.push_back(fill(wording, {{"write", write}, {"term", term}}));
  return list_of(names);
}

void LeaderElection::declare_moves_by_hand() {
  controls_.toggle("by-hand", texts::by_hand, is_by_hand_).why_irrelevant = [this] {
    return is_raft() || is_by_hand_ ? Text{} : texts::no_log;
  };
  const auto why_not = [this](Text reason) {
    return !is_by_hand_                 ? texts::not_by_hand
           : !by_hand_.cluster.leader() ? texts::no_leader_now
                                        : reason;
  };
  controls_
      .toggle(
          "term-rule", texts::term_rule, [this] { return by_hand_.cluster.has_term_rule(); },
          [this](bool on) {
            take_turn([&] {
              by_hand_.cluster.set_term_rule(on);
              by_hand_.news = (on ? texts::hand_rule_on : texts::hand_rule_off).view();
            });
          })
      .when([this] { return is_by_hand_; }, texts::not_by_hand);
  const auto append = [this] {
    by_hand_.cluster.append();
    const std::size_t leader = *by_hand_.cluster.leader();
    by_hand_.news =
        fill(texts::hand_appended, {{"node", node_name(static_cast<int>(leader))},
                                    {"write", by_hand_.cluster.log(leader).back().write}});
  };
  controls_.button("append", texts::append, MarkKind::write, [this, append] { take_turn(append); })
      .when([this] { return is_by_hand_ && by_hand_.cluster.can_append(); },
            [why_not] { return why_not(texts::no_room); })
      .place = ControlPlace::picture;

  for (int node = 0; node < static_cast<int>(raft_turns::node_count); ++node) {
    const auto elect = [this, node] {
      by_hand_.election = by_hand_.cluster.elect(node);
      const bool is_won = by_hand_.election->is_won;
      by_hand_.news = fill(is_won ? texts::hand_won : texts::hand_lost,
                           {{"node", node_name(node)}, {"term", by_hand_.cluster.term()}});
      mark(is_won ? MarkKind::settled : MarkKind::lost, is_won ? "election-won" : "election-lost",
           by_hand_.news);
    };
    controls_
        .button(phrase({"elect-", node + 1}), fill(texts::elect, {{"node", node_name(node)}}),
                [this, elect] { take_turn(elect); })
        .when(
            [this, node] { return is_by_hand_ && by_hand_.cluster.leader() != std::size_t(node); },
            [why_not] { return why_not(texts::leads_already); })
        .place = ControlPlace::picture;

    const auto copy = [this, node] {
      const std::uint32_t write = by_hand_.cluster.next_entry(node)->write;
      by_hand_.copied_to = node;
      by_hand_.overwritten = by_hand_.cluster.copy_to(node);
      const bool overwrites = !by_hand_.overwritten.empty();
      by_hand_.news = fill(
          overwrites ? texts::hand_overwrote : texts::hand_copied,
          {{"node", node_name(node)}, {"write", write}, {"old", writes_in(by_hand_.overwritten)}});
      if (overwrites) mark(MarkKind::conflict, "overwritten", by_hand_.news);
    };
    controls_
        .button(phrase({"copy-", node + 1}), fill(texts::copy, {{"node", node_name(node)}}),
                [this, copy] { take_turn(copy); })
        .when([this, node] { return is_by_hand_ && by_hand_.cluster.next_entry(node); },
              [why_not] { return why_not(texts::nothing_to_copy); })
        .place = ControlPlace::picture;
  }
}

void LeaderElection::take_turn(Callback<void()> move) {
  const std::size_t before = by_hand_.cluster.committed().size();
  by_hand_.election.reset();
  by_hand_.copied_to.reset();
  by_hand_.overwritten.clear();
  by_hand_.news.clear();
  move();
  const raft_turns::Log& committed = by_hand_.cluster.committed();
  for (std::size_t i = before; i < committed.size(); ++i) {
    const std::string words = fill(
        texts::committed_write, {{"node", node_name(static_cast<int>(*by_hand_.cluster.leader()))},
                                 {"write", committed[i].write}});
    mark(MarkKind::settled, "entry-committed", words);
  }
  if (committed.size() > before)
    by_hand_.news =
        joined(by_hand_.news, fill(texts::write_committed, {{"write", committed.back().write}}));
}

void LeaderElection::write_logs_by_hand(Json& json) const {
  const raft_turns::Cluster& cluster = by_hand_.cluster;
  const auto write_of = [](const raft_turns::Entry& entry) { return entry.write; };
  constexpr int all[] = {0, 1, 2};
  json.key("byHand").object([&] {
    json.member("term", cluster.term());
    json.objects("nodes", all, [&](int node) {
      json.member("id", node_id(node));
      json.member("leads", cluster.leader() == std::size_t(node));
      json.objects("log", cluster.log(node), [&](const raft_turns::Entry& entry) {
        json.member("term", entry.term);
        json.member("write", entry.write);
      });
    });
    json.values("committed", cluster.committed(), write_of);
    json.values("erased", cluster.erased(), write_of);
  });
}

std::string LeaderElection::describe_logs_by_hand() const {
  const raft_turns::Cluster& cluster = by_hand_.cluster;
  std::string text = cluster.leader()
                         ? fill(texts::leader_leads_term,
                                {{"leader", node_name(static_cast<int>(*cluster.leader()))},
                                 {"term", cluster.term()}})
                         : std::string{texts::no_leader.view()};
  for (int node = 0; node < static_cast<int>(raft_turns::node_count); ++node) {
    const raft_turns::Log& log = cluster.log(node);
    text = joined(
        text, fill(log.empty() ? texts::hand_empty_log : texts::hand_log,
                   {{"node", node_name(node)}, {"writes", writes_in(log, texts::entry_in_term)}}));
  }
  if (!cluster.committed().empty())
    text = joined(text, fill(texts::hand_committed, {{"writes", writes_in(cluster.committed())}}));
  if (!cluster.erased().empty())
    text = joined(text, fill(texts::hand_erased, {{"writes", writes_in(cluster.erased())}}));
  return text;
}

}  // namespace microsims
