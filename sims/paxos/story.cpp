// The story: the learner is the network, and decides which acceptors hear each request.

#include "paxos/story.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <optional>
#include <utility>

#include "paxos/model/model.hpp"
#include "paxos/staging.hpp"
#include "stage/model/words.hpp"

namespace microsims::paxos_sim {
namespace {

using tasks::doomed, tasks::lost, tasks::miss, tasks::note, tasks::won;

constexpr std::string_view promised_to_a = "deliver-a1 deliver-a2 ...";
constexpr std::string_view one_holds_ann = "deliver-a1 deliver-a2 ... deliver-a1 ...";
constexpr std::string_view ann_is_chosen = "deliver-a1 deliver-a2 ... deliver-a1 deliver-a2 ...";

// Delivers A's requests to these acceptors, or is empty unless there are two of them.
std::string deliveries_to(protocol::AcceptorSet pair) {
  if (std::popcount(pair) != 2) return {};
  std::string script;
  for (unsigned i = 0; i < protocol::acceptor_count; ++i) {
    if ((pair & protocol::only(i)) != 0) append(script, {"deliver-a", i + 1, " "});
  }
  return script + "...";
}

// These two keep the majorities that the learner picked, or an acceptor would seem to forget.
std::string same_promises(const Paxos& model) {
  return deliveries_to(
      acceptors_where([&](NodeId node) { return model.cluster().acceptor(node).promised != 0; }));
}

std::string same_choice(const Paxos& model, std::string_view then = "") {
  const std::string promises = deliveries_to(model.cluster().proposer(proposer_a).promised_by),
                    accepts = deliveries_to(model.seat().choices[ann].acceptors);
  return promises.empty() || accepts.empty() ? "" : phrase({promises, " ", accepts, then});
}

bool has_ballot(const Paxos& model, NodeId proposer, auto matches) {
  return std::any_of(
      model.seat().attempts.begin(), model.seat().attempts.end(),
      [&](const Attempt& ballot) { return ballot.proposer == proposer && matches(ballot); });
}

Text first_chosen(const Paxos& model) {
  return Paxos::value_name(model.cluster().chosen().front());
}

tasks::Status promise_goal(const tasks::Attempt& attempt, const Paxos& model) {
  if (attempt.count("proposed") > 0) return won(texts::promise_result);
  return model.cluster().proposer(proposer_a).promised_by != 0 ? note(texts::promise_one)
                                                               : tasks::Status{};
}

tasks::Status majority_goal(const tasks::Attempt&, const Paxos& model) {
  if (!model.cluster().chosen().empty())
    return won(texts::majority_result, {{"value", first_chosen(model)}});
  return model.holders_of(ann) == 1 ? note(texts::majority_one) : tasks::Status{};
}

tasks::Status adopt_goal(const tasks::Attempt&, const Paxos& model) {
  if (model.is_chosen(ben)) return lost(texts::adopt_cheated);
  for (const NodeId node : acceptor_ids) {
    const protocol::Proposer& b = model.cluster().proposer(proposer_b);
    if (b.has_proposed() && b.value == ann && model.cluster().report(proposer_b, node).exists())
      return won(texts::adopt_result, {{"node", Paxos::name(node)}});
  }
  return {};
}

tasks::Status ignore_goal(const tasks::Attempt& attempt, const Paxos& model) {
  if (model.is_chosen(ann) && model.is_chosen(ben)) return won(texts::ignore_result);
  if (attempt.count("adopted") > 0) return lost(texts::ignore_adopted);
  return model.holders_of(ben) == 1 ? note(texts::ignore_one) : tasks::Status{};
}

tasks::Status duel_goal(const tasks::Attempt&, const Paxos& model) {
  const auto is_rejected = [](const Attempt& ballot) {
    return ballot.fate == Attempt::Fate::rejected;
  };
  if (!model.cluster().chosen().empty())
    return lost(texts::duel_decided, {{"value", first_chosen(model)}});
  if (!has_ballot(model, proposer_a, is_rejected)) return {};
  return has_ballot(model, proposer_b, is_rejected)
             ? won(texts::duel_result)
             : note(texts::duel_retried, {{"node", Paxos::name(proposer_a)}});
}

// A proposer whose rival has finished, with the acceptors and the requests that wait for them.
struct LoneProposer {
  protocol::Proposer self;
  std::array<protocol::Acceptor, protocol::acceptor_count> acceptors{};
  std::array<std::optional<protocol::Message>, protocol::acceptor_count> requests{};
  bool can_erase = false;

  // Tries every order of moves. This ends because nobody else raises a promise.
  bool can_win_without(protocol::Value value) const {
    if (self.phase == Phase::succeeded) return self.value != value;
    for (unsigned i = 0; i < protocol::acceptor_count; ++i) {
      if (can_erase) {
        LoneProposer erased = *this;
        erased.acceptors[i] = {};
        erased.can_erase = false;
        if (erased.can_win_without(value)) return true;
      }
      LoneProposer next = *this;
      const auto request = std::exchange(next.requests[i], {});
      if (!request) continue;
      const protocol::Message reply = next.acceptors[i].receive(*request);
      if (const auto accept = next.self.receive(i, reply, protocol::Adoption::on))
        next.requests.fill(accept);
      if (next.self.phase == Phase::rejected) next.requests.fill(next.self.prepare());
      if (next.can_win_without(value)) return true;
    }
    return false;
  }
};

bool can_get_another_chosen(const Paxos& model, NodeId node) {
  LoneProposer proposer{.self = model.cluster().proposer(node),
                        .can_erase = model.seat().erased == 0};
  if (proposer.self.phase == Phase::idle) proposer.self.prepare();
  for (unsigned i = 0; i < protocol::acceptor_count; ++i) {
    proposer.acceptors[i] = model.cluster().acceptor(acceptor_ids[i]);
    proposer.requests[i] = model.next_request(node, acceptor_ids[i]);
  }
  return proposer.can_win_without(model.cluster().chosen().front());
}

tasks::Status forget_goal(const tasks::Attempt& attempt, const Paxos& model) {
  if (model.cluster().chosen().size() > 1) return won(texts::forget_result);
  const auto is_done = [&](NodeId node) {
    return model.cluster().proposer(node).phase == Phase::succeeded;
  };
  if (is_done(proposer_a) && is_done(proposer_b))
    return lost(texts::forget_once, {{"value", first_chosen(model)}});
  if (!model.moving() && (is_done(proposer_a) || is_done(proposer_b))) {
    const NodeId other = is_done(proposer_a) ? proposer_b : proposer_a;
    const protocol::Proposer& self = model.cluster().proposer(other);
    if (!can_get_another_chosen(model, other)) {
      return doomed(model.seat().erased != 0                           ? texts::forget_spent
                    : self.has_proposed() && self.value != self.wanted ? texts::forget_late
                                                                       : texts::forget_remembered,
                    {{"value", first_chosen(model)}, {"node", Paxos::name(other)}});
    }
  }
  return attempt.count("adopted") > 0 ? miss(texts::forget_adopted) : tasks::Status{};
}

tasks::Status convert_goal(const tasks::Attempt&, const Paxos& model) {
  if (!model.cluster().chosen().empty())
    return lost(texts::convert_chosen, {{"value", first_chosen(model)}});
  const auto has_adopted = [](const Attempt& ballot) { return ballot.has_adopted; };
  if (has_ballot(model, proposer_a, has_adopted)) return won(texts::convert_result);
  if (has_ballot(model, proposer_b, has_adopted)) return doomed(texts::convert_adopted);
  const protocol::Proposer& a = model.cluster().proposer(proposer_a);
  if (a.ballot > 1 && a.has_proposed()) return miss(texts::convert_again);
  return model.holders_of(ben) > 0 ? note(texts::convert_planted) : tasks::Status{};
}

// Whether every majority reports this value, and no unfinished ballot can change that.
bool is_locked_in(const Paxos& model, protocol::Value value) {
  const protocol::Cluster& cluster = model.cluster();
  // Every majority includes one of the two acceptors with the highest ballots.
  protocol::Proposal highest, second;
  for (const NodeId node : acceptor_ids) {
    if (const auto& held = cluster.acceptor(node).accepted; held.ballot > second.ballot)
      second = held;
    if (second.ballot > highest.ballot) std::swap(highest, second);
  }
  if (model.moving() || !second.exists() || highest.value != value || second.value != value)
    return false;
  for (const NodeId from : proposer_ids) {
    for (const NodeId to : acceptor_ids) {
      const auto& request = cluster.waiting(from, to);
      protocol::Acceptor acceptor = cluster.acceptor(to);
      if (!request || request->ballot <= second.ballot || request->ballot < acceptor.promised)
        continue;
      protocol::Proposer self = cluster.proposer(from);
      self.receive(to - acceptor_ids[0], acceptor.receive(*request), protocol::Adoption::on);
      if (self.has_proposed() && self.value != value) return false;
    }
  }
  return true;
}

tasks::Status upset_goal(const tasks::Attempt&, const Paxos& model) {
  const bool was_ahead = model.seat().was_ann_on_majority;
  if (model.is_chosen(ann)) return lost(texts::upset_ann);
  if (model.is_chosen(ben)) return was_ahead ? won(texts::upset_result) : lost(texts::upset_early);
  if (const protocol::Value rival = was_ahead ? ann : ben; is_locked_in(model, rival))
    return doomed(texts::upset_locked, {{"value", Paxos::value_name(rival)}});
  return was_ahead ? note(texts::upset_ahead) : tasks::Status{};
}

}  // namespace

const tasks::Story& story() {
  using tasks::goal;
  static const tasks::Story all{
      .steps = {{.texts = texts::tasks::promise(),
                 .controls = "deliver-a*",
                 .shows = show(Layout::seat, Part::requests_of_a),
                 .goal = goal<promise_goal>,
                 .solution = "deliver-a1 +700 deliver-a2 ..."},
                {.texts = texts::tasks::majority(),
                 .start = promised_to_a,
                 .carry = [](const Paxos& model) { return same_promises(model); },
                 .controls = "deliver-a*",
                 .shows = show(Layout::seat, Part::requests_of_a),
                 .correct = 2,
                 .goal = goal<majority_goal>,
                 .solution = "deliver-a1 ... deliver-a2 ..."},
                {.texts = texts::tasks::adopt(),
                 .start = ann_is_chosen,
                 .carry = [](const Paxos& model) { return same_choice(model); },
                 .controls = "deliver-b*",
                 .shows = show(Layout::seat, Part::requests_of_b),
                 .goal = goal<adopt_goal>,
                 .solution = "deliver-b3 ... deliver-b2 ..."},
                {.texts = texts::tasks::ignore(),
                 .settings = "adopt=false",
                 .start =
                     "deliver-a1 deliver-a2 ... deliver-a1 deliver-a2 ... deliver-b2 deliver-b3 "
                     "...",
                 .carry =
                     [](const Paxos& model) {
                       return same_choice(model, " deliver-b2 deliver-b3 ...");
                     },
                 .controls = "deliver-b*",
                 .shows = show(Layout::seat, Part::requests_of_b),
                 .correct = 2,
                 .goal = goal<ignore_goal>,
                 .solution = "deliver-b2 ... deliver-b3 ..."},
                {.texts = texts::tasks::duel(),
                 .start = promised_to_a,
                 .controls = "deliver-*",
                 .shows = show(Layout::seat, Part::requests_of_a, Part::requests_of_b),
                 .hides_hand = true,
                 .goal = goal<duel_goal>,
                 .solution = "deliver-b2 +500 deliver-b3 ... deliver-a2 ... deliver-a1 +500 "
                             "deliver-a2 ... deliver-b2 ..."}},
      .puzzles = {{.texts = texts::tasks::forget(),
                   .controls = "deliver-*,erase-*",
                   .shows = show(Layout::seat, Part::requests_of_a, Part::requests_of_b),
                   .goal = goal<forget_goal>,
                   .solution = "deliver-a1 deliver-a2 ... deliver-a1 deliver-a2 ... erase-2 +1500 "
                               "deliver-b2 deliver-b3 ... deliver-b2 deliver-b3 ...",
                   .budget = {"erase-*", 1},
                   .depth = 12},
                  {.texts = texts::tasks::convert(),
                   .start = one_holds_ann,
                   .controls = "deliver-*",
                   .shows = show(Layout::seat, Part::requests_of_a, Part::requests_of_b),
                   .goal = goal<convert_goal>,
                   .solution = "deliver-b2 deliver-b3 ... deliver-b2 ... deliver-a3 ... deliver-a1 "
                               "deliver-a2 ...",
                   .depth = 7},
                  {.texts = texts::tasks::upset(),
                   .start = one_holds_ann,
                   .controls = "deliver-*,prepare-*",
                   .shows = show(Layout::seat, Part::requests_of_a, Part::requests_of_b),
                   .goal = goal<upset_goal>,
                   .solution = "deliver-b2 deliver-b3 ... deliver-b2 ... prepare-a +700 deliver-a1 "
                               "deliver-a3 ... deliver-a3 ... prepare-b +700 deliver-b1 deliver-b2 "
                               "... deliver-b1 deliver-b2 ...",
                   .depth = 12}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .unrelated_controls = "max-backoff,jitter"};
  return all;
}

}  // namespace microsims::paxos_sim
