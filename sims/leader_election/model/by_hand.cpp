// The cluster in which the learner makes every move: its controls, its events and its state.

#include "leader_election/model/model.hpp"
#include "leader_election/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = leader_election_texts;

std::string writes_in(const raft_turns::Log& log, Text wording) {
  std::vector<std::string> names;
  for (const auto& [term, write] : log)
    names.push_back(fill(wording, {{"write", write}, {"term", term}}));
  return list_of(names);
}

std::string election_words(const LogsByHand& logs) {
  return fill(logs.election->is_won ? texts::hand_won : texts::hand_lost,
              {{"node", node_name(static_cast<int>(logs.election->candidate))},
               {"term", logs.cluster.term()}});
}

std::string copy_words(const LogsByHand& logs) {
  return fill(logs.overwritten.empty() ? texts::hand_copied : texts::hand_overwrote,
              {{"node", node_name(static_cast<int>(*logs.copied_to))},
               {"write", logs.cluster.log(*logs.copied_to).back().write},
               {"old", writes_in(logs.overwritten, texts::entry)}});
}

void LeaderElection::declare_moves_by_hand() {
  using Move = LogsByHand::Move;
  controls_.toggle("by-hand", texts::by_hand, is_by_hand_)
      .effect(Effect::starts_over)
      .why_irrelevant = [this] { return is_raft() || is_by_hand_ ? Text{} : texts::no_log; };
  const auto why_not = [this](Text reason) {
    return !is_by_hand_                 ? texts::not_by_hand
           : !by_hand_.cluster.leader() ? texts::no_leader_now
                                        : reason;
  };
  controls_
      .toggle(
          "term-rule", texts::term_rule, [this] { return by_hand_.cluster.has_term_rule(); },
          [this](bool on) {
            take_turn(Move::term_rule, [&] { by_hand_.cluster.set_term_rule(on); });
          })
      .shown(Shown::in_scene)
      .when([this] { return is_by_hand_; }, texts::not_by_hand);
  const auto append = [this] { by_hand_.cluster.append(); };
  controls_
      .button("append", texts::append, MarkKind::write,
              [this, append] { take_turn(Move::append, append); })
      .when([this] { return is_by_hand_ && by_hand_.cluster.can_append(); },
            [why_not] { return why_not(texts::no_room); })
      .shown(Shown::in_scene);

  for (int node = 0; node < static_cast<int>(raft_turns::node_count); ++node) {
    const auto elect = [this, node] {
      by_hand_.election = by_hand_.cluster.elect(node);
      const bool is_won = by_hand_.election->is_won;
      mark(is_won ? MarkKind::settled : MarkKind::lost, is_won ? "election-won" : "election-lost",
           election_words(by_hand_));
    };
    controls_
        .button(phrase({"elect-", node + 1}), fill(texts::elect, {{"node", node_name(node)}}),
                [this, elect] { take_turn(Move::election, elect); })
        .when(
            [this, node] { return is_by_hand_ && by_hand_.cluster.leader() != std::size_t(node); },
            [why_not] { return why_not(texts::leads_already); })
        .shown(Shown::in_scene);

    const auto copy = [this, node] {
      by_hand_.copied_to = node;
      by_hand_.overwritten = by_hand_.cluster.copy_to(node);
      if (!by_hand_.overwritten.empty())
        mark(MarkKind::conflict, "overwritten", copy_words(by_hand_));
    };
    controls_
        .button(phrase({"copy-", node + 1}), fill(texts::copy, {{"node", node_name(node)}}),
                [this, copy] { take_turn(Move::copy, copy); })
        .when([this, node] { return is_by_hand_ && by_hand_.cluster.next_entry(node); },
              [why_not] { return why_not(texts::nothing_to_copy); })
        .shown(Shown::in_scene);
  }
}

void LeaderElection::take_turn(LogsByHand::Move kind, Callback<void()> move) {
  const std::size_t before = by_hand_.cluster.committed().size();
  by_hand_ = {.cluster = by_hand_.cluster, .last_move = kind};
  move();
  const raft_turns::Log& committed = by_hand_.cluster.committed();
  for (std::size_t i = before; i < committed.size(); ++i) {
    const std::string words = fill(
        texts::committed_write, {{"node", node_name(static_cast<int>(*by_hand_.cluster.leader()))},
                                 {"write", committed[i].write}});
    mark(MarkKind::settled, "entry-committed", words);
  }
  by_hand_.has_committed = committed.size() > before;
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

}  // namespace microsims
