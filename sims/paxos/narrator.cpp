// What the status line and a screen reader say about the seat.

#include "paxos/narrator.hpp"

#include <algorithm>

#include "paxos/model/duels.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::paxos_sim {
namespace {

enum class Situation {
  // Two values are chosen.
  conflict_by_erasing,
  conflict_by_ignoring,
  conflict_by_both,
  // Something else has a red mark.
  livelock,
  choice_forgotten,
  ignoring,
  // Messages are in flight.
  duel_started,
  competing,
  last_messages,
  still_trying,
  preparing_again,
  preparing,
  backing_off,
  chosen_but_unheard,
  proposing,
  adopting,
  // One value is chosen.
  chosen_but_at_risk,
  chosen_after_backoff,
  chosen_by_adoption,
  chosen,
  // A ballot can't go on by itself.
  abandoned,
  retried,
  awaits_delivery,
  stalled,
  // Nothing is in progress.
  accepted_but_not_chosen,
  nothing_accepted,
  opening,
};

// The latest ballot of the proposer whose request was just delivered, or else the latest of all.
const Attempt& current_attempt(const Paxos& model) {
  const Move& move = model.seat().last_move;
  const Attempt* current = &model.seat().attempts.back();
  for (const Attempt& each : model.seat().attempts) {
    if (move.kind == Move::Kind::deliver && each.proposer == move.sender) current = &each;
  }
  return *current;
}

// If both are trying, this is A.
NodeId trying_proposer(const Paxos& model) {
  return model.is_trying(proposer_a) ? proposer_a : proposer_b;
}

Situation conflict_situation(const Seat& seat) {
  if (!seat.violation) return Situation::conflict_by_erasing;
  return seat.erased == 0 ? Situation::conflict_by_ignoring : Situation::conflict_by_both;
}

// The worst thing that has gone wrong, whether or not messages are still in flight.
std::optional<Situation> harm_of(const Paxos& model) {
  const auto& chosen = model.cluster().chosen();
  if (chosen.size() > 1) return conflict_situation(model.seat());
  if (model.is_livelocked()) return Situation::livelock;
  if (!chosen.empty() && model.seat().erased != 0 && model.holders_of(chosen.front()) < 2)
    return Situation::choice_forgotten;
  if (model.seat().attempts.back().has_ignored) return Situation::ignoring;
  return std::nullopt;
}

Situation situation_in_flight(const Paxos& model) {
  const Seat& seat = model.seat();
  const std::size_t chosen = model.cluster().chosen().size();
  if (seat.is_duel && seat.rejections == 0 && chosen == 0) return Situation::duel_started;
  if (!model.is_trying(trying_proposer(model))) return Situation::last_messages;
  if (seat.is_duel && chosen == 1) return Situation::still_trying;
  if (model.is_trying(proposer_a) && model.is_trying(proposer_b)) return Situation::competing;
  const protocol::Proposer& self = model.cluster().proposer(trying_proposer(model));
  if (model.rejection_of(trying_proposer(model))) return Situation::preparing_again;
  if (self.phase == Phase::preparing) return Situation::preparing;
  if (self.phase == Phase::rejected) return Situation::backing_off;
  const auto is_its_choice = [&](const Attempt& each) {
    return each.ballot == self.ballot && each.fate == Attempt::Fate::chosen;
  };
  if (std::any_of(seat.attempts.begin(), seat.attempts.end(), is_its_choice))
    return Situation::chosen_but_unheard;
  return self.value == self.wanted ? Situation::proposing : Situation::adopting;
}

// Turning the rule off changes nothing until the chosen value's rival finishes phase 1.
bool will_ignore_choice(const Paxos& model, NodeId node) {
  const protocol::Cluster& cluster = model.cluster();
  const protocol::Proposer& self = cluster.proposer(node);
  const bool is_before_phase_2 = self.phase == Phase::preparing || self.phase == Phase::rejected;
  return is_before_phase_2 && cluster.options.adoption == protocol::Adoption::off &&
         !cluster.chosen().empty() && !model.is_chosen(self.wanted);
}

// The proposer whose value isn't chosen.
NodeId rival_of_choice(const Paxos& model) {
  return model.is_chosen(ann) ? proposer_b : proposer_a;
}

Situation choice_situation(const Paxos& model) {
  const NodeId rival = rival_of_choice(model);
  if (will_ignore_choice(model, rival) && model.waiting_requests(rival) != 0)
    return Situation::chosen_but_at_risk;
  if (model.seat().has_backed_off) return Situation::chosen_after_backoff;
  const Attempt& last = current_attempt(model);
  const bool has_adopted = last.has_adopted && last.fate == Attempt::Fate::chosen;
  return has_adopted ? Situation::chosen_by_adoption : Situation::chosen;
}

// What the current ballot is waiting for. Empty if it has ended.
std::optional<Situation> obstacle_of(const Paxos& model) {
  const Attempt& last = current_attempt(model);
  if (last.fate != Attempt::Fate::open) return std::nullopt;
  if (model.cluster().proposer(last.proposer).phase == Phase::idle) return Situation::abandoned;
  if (model.waiting_requests(last.proposer) == 0) return Situation::stalled;
  const bool explains_retry = model.cluster().chosen().empty() && model.rejection_of(last.proposer);
  return explains_retry ? Situation::retried : Situation::awaits_delivery;
}

Situation situation_at_rest(const Paxos& model) {
  if (!model.cluster().chosen().empty()) return choice_situation(model);
  if (const auto obstacle = obstacle_of(model)) return *obstacle;
  const bool is_held = model.holders_of(ann) + model.holders_of(ben) > 0;
  return is_held ? Situation::accepted_but_not_chosen : Situation::nothing_accepted;
}

std::string about_proposer(Text sentence, const Paxos& model) {
  const NodeId node = trying_proposer(model);
  const protocol::Proposer& self = model.cluster().proposer(node);
  return fill(sentence, {{"node", Paxos::name(node)},
                         {"ballot", self.ballot},
                         {"value", Paxos::value_name(self.value)}});
}

std::string about_choice(Text sentence, const Paxos& model) {
  return fill(sentence, {{"node", Paxos::name(current_attempt(model).proposer)},
                         {"value", Paxos::value_name(model.cluster().chosen().front())}});
}

std::string about_ballot(Text sentence, const Paxos& model) {
  const Attempt& last = current_attempt(model);
  return fill(sentence, {{"node", Paxos::name(last.proposer)}, {"ballot", last.ballot}});
}

std::string about_ignoring(const Paxos& model) {
  const NodeId node = model.seat().attempts.back().proposer;
  const std::string news = fill(
      texts::news_ignoring, {{"node", Paxos::name(node)},
                             {"value", Paxos::value_name(model.cluster().proposer(node).wanted)}});
  return model.cluster().chosen().empty()
             ? news
             : joined(news, about_choice(texts::news_is_chosen, model));
}

std::string about_rival(const Paxos& model) {
  const NodeId rival = rival_of_choice(model);
  return fill(texts::news_at_risk,
              {{"value", Paxos::value_name(model.cluster().chosen().front())},
               {"node", Paxos::name(rival)},
               {"rival", Paxos::value_name(model.cluster().proposer(rival).wanted)}});
}

// A choice is final only while the rules hold.
Text finality(const Paxos& model) {
  const bool is_final = model.cluster().options.adoption == protocol::Adoption::on &&
                        !model.seat().violation && model.seat().erased == 0;
  return is_final ? texts::news_final : Text{};
}

std::string sentence_for(Situation situation, const Paxos& model) {
  switch (situation) {
    case Situation::conflict_by_erasing:
      return texts::news_forgotten;
    case Situation::conflict_by_ignoring:
      return texts::news_conflict;
    case Situation::conflict_by_both:
      return texts::news_two_faults;
    case Situation::livelock:
      return joined(texts::news_livelock,
                    model.seat().violation ? texts::news_also_ignored : Text{});
    case Situation::ignoring:
      return about_ignoring(model);
    case Situation::duel_started:
      return texts::news_duel;
    case Situation::competing:
      return texts::news_competing;
    case Situation::last_messages:
      return texts::news_in_flight;
    case Situation::still_trying:
      return about_choice(texts::news_already_chosen, model);
    case Situation::preparing_again:
      return about_proposer(texts::news_preparing_again, model);
    case Situation::preparing:
      return about_proposer(texts::news_preparing, model);
    case Situation::backing_off:
      return about_proposer(texts::news_rejected, model);
    case Situation::chosen_but_unheard:
      return about_proposer(texts::news_unheard, model);
    case Situation::proposing:
      return about_proposer(texts::news_proposing, model);
    case Situation::adopting:
      return about_proposer(texts::news_adopting, model);
    case Situation::choice_forgotten:
      return joined(about_choice(texts::news_erased, model), finality(model));
    case Situation::chosen_but_at_risk:
      return about_rival(model);
    case Situation::chosen_after_backoff:
      return joined(about_choice(texts::news_backed_off, model), finality(model));
    case Situation::chosen_by_adoption:
      return joined(about_choice(texts::news_adopted, model), finality(model));
    case Situation::chosen:
      return joined(about_choice(texts::news_chosen, model), finality(model));
    case Situation::abandoned:
      return about_ballot(texts::news_abandoned, model);
    case Situation::retried:
      return about_ballot(texts::duel_retried, model);
    case Situation::awaits_delivery:
      return about_ballot(texts::news_waiting, model);
    case Situation::stalled:
      return about_ballot(texts::news_stalled, model);
    case Situation::accepted_but_not_chosen:
      return texts::news_not_chosen;
    case Situation::nothing_accepted:
      return texts::news_no_majority;
    case Situation::opening:
      return texts::news_start;
  }
  return {};
}

// What the learner's last move did.
std::string answer(const Paxos& model) {
  const Move& move = model.seat().last_move;
  Text words{};
  std::string reply;
  switch (move.kind) {
    case Move::Kind::none:
      return {};
    case Move::Kind::crash_or_restart:
      words = model.cluster().up(move.node) ? texts::answer_restarted : texts::describe_down;
      break;
    case Move::Kind::erase:
      words = texts::answer_erased;
      break;
    case Move::Kind::deliver: {
      if (model.moving()) return {};
      const int acceptor = static_cast<int>(move.node);
      const int proposer = static_cast<int>(move.sender);
      const Message* last = nullptr;
      for (const Message& each : model.record().messages()) {
        if (std::min(each.from, each.to) == proposer && std::max(each.from, each.to) == acceptor)
          last = &each;
      }
      if (last && last->from == acceptor) reply = model.arrow_label(*last);
      words = reply.empty() ? texts::answer_lost : texts::answer_replied;
    }
  }
  return fill(words, {{"node", Paxos::name(move.node)}, {"reply", reply}});
}

const char* next_control(const Paxos& model) {
  const NodeId next =
      model.is_chosen(ann) || !model.cluster().up(proposer_a) ? proposer_b : proposer_a;
  if (!model.cluster().up(next)) return Paxos::control_of(next);
  return next == proposer_a ? "propose-a" : "propose-b";
}

void add_next_step(Situation situation, const Paxos& model, StatusLine& status) {
  if (situation == Situation::opening) {
    status.words = texts::advise_delivery.view();
    status.control = Paxos::deliver_control(proposer_a, acceptor_ids[0]);
    status.invitation = Command{status.control, {}};
  } else if (situation == Situation::chosen_but_at_risk) {
    status.words = texts::advise_delivery.view();
  } else if (const auto obstacle = obstacle_of(model)) {
    if (obstacle != situation) status.news = joined(status.news, sentence_for(*obstacle, model));
  } else if (situation == Situation::chosen &&
             model.cluster().options.adoption != protocol::Adoption::on) {
    status.words = texts::advise_rival.view();
  }
}

bool is_about_phase_1(Situation situation) {
  return situation == Situation::preparing || situation == Situation::preparing_again ||
         situation == Situation::backing_off;
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class PaxosNarrator final : public NarratorOf<Paxos, Situation> {
  Situation situation_of(const Paxos& model) const override {
    if (model.seat().attempts.empty()) return Situation::opening;
    if (const auto harm = harm_of(model)) return *harm;
    return model.moving() ? situation_in_flight(model) : situation_at_rest(model);
  }

  Narration narrate(Situation situation, const Paxos& model) const override {
    StatusLine status{.news = sentence_for(situation, model), .control = next_control(model)};
    // Phase 2 is one step, so playback doesn't slow down again when a majority accepts.
    if (situation == Situation::proposing || situation == Situation::adopting ||
        situation == Situation::chosen_but_unheard)
      status.id = "phase-2";
    // There is room for either the answer to a move or what comes next.
    if (model.seat().last_move.kind != Move::Kind::none) {
      status.news = joined(answer(model), status.news);
    } else if (!model.moving()) {
      add_next_step(situation, model, status);
    } else if (is_about_phase_1(situation) && will_ignore_choice(model, trying_proposer(model))) {
      const protocol::Value wanted = model.cluster().proposer(trying_proposer(model)).wanted;
      status.words = fill(texts::advise_phase_2, {{"value", Paxos::value_name(wanted)}});
    }
    return {std::move(status)};
  }

  SceneSummary summary_of(const Paxos&) const override { return {}; }

  std::string description_of(const Paxos& model) const override {
    std::vector<std::string> names;
    for (const protocol::Value value : model.cluster().chosen())
      names.emplace_back(Paxos::value_name(value));
    if (names.empty()) names.emplace_back(texts::nobody_yet);
    std::string text = fill(texts::describe_chosen, {{"values", list_of(names)}});
    for (const NodeId node : proposer_ids) {
      text = joined(text, fill(texts::describe_proposer,
                               {{"node", Paxos::name(node)}, {"status", status_of(model, node)}}));
    }
    for (const NodeId node : acceptor_ids) {
      const auto& [promised, accepted] = model.cluster().acceptor(node);
      const Text words = accepted.exists() ? texts::describe_accepted
                         : promised != 0   ? texts::describe_promised
                                           : texts::describe_empty;
      text = joined(text, fill(words, {{"node", Paxos::name(node)},
                                       {"promised", promised},
                                       {"value", Paxos::value_name(accepted.value)},
                                       {"ballot", accepted.ballot}}));
      if (!model.cluster().up(node))
        text = joined(text, fill(texts::describe_down, {{"node", Paxos::name(node)}}));
    }
    return text;
  }

  std::string experiment_results_of(const Paxos& model) const override {
    return duel_finding(model);
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr PaxosNarrator instance{};
  return instance;
}

std::string status_of(const Paxos& model, NodeId proposer) {
  if (!model.cluster().up(proposer)) return texts::is_down;
  const protocol::Proposer& self = model.cluster().proposer(proposer);
  if (model.is_trying(proposer) && !model.moving() && model.waiting_requests(proposer) == 0)
    return texts::is_stalled;
  if (const Message* rejection = model.rejection_of(proposer))
    return fill(texts::history_rejected, {{"ballot", model.contents_of(*rejection)->ballot}});
  const Text statuses[] = {texts::is_idle, texts::is_preparing,
                           self.value == self.wanted ? texts::is_proposing : texts::is_adopting,
                           texts::has_succeeded, texts::is_backing_off};
  return fill(statuses[static_cast<int>(self.phase)],
              {{"value", Paxos::value_name(self.has_proposed() ? self.value : self.wanted)}});
}

std::string duel_finding(const Paxos& model) {
  return fill(texts::duels_finding,
              {{"with", percent_text(duels_decided(model.max_backoff(), model.jitter()).back(), 0)},
               {"count", duel_count}});
}

}  // namespace microsims::paxos_sim
