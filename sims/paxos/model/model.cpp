#include "paxos/model/model.hpp"

#include <algorithm>

namespace microsims::paxos_sim {
namespace {

using distributed::simulation::milliseconds;

constexpr int slow_motion = 25;
constexpr Time scene_backoff = milliseconds(100);
constexpr std::size_t max_attempts = 16;
// Two rejections can be bad luck. By the third, a proposer has lost twice in a row.
constexpr int livelock_rejections = 3;

// The state names the values in English, whatever the page's language.
const char* value_id(protocol::Value value) {
  return value == ann ? "Ann" : "Ben";
}

}  // namespace

Paxos::Paxos(std::uint64_t seed)
    : ProtocolModelOf({slow_motion}, {{}, distributed::Generator{seed}.split()}), rng_(seed + 1) {
  declare();
}

void Paxos::declare() {
  for (const NodeId node : proposer_ids) {
    controls_
        .button(node == proposer_a ? "propose-a" : "propose-b",
                node == proposer_a ? texts::propose_a : texts::propose_b, MarkKind::write,
                [this, node] {
                  note_move({});
                  act([this, node] { protocol_.propose(node); });
                })
        .shown(Shown::main)
        .when([this, node] { return protocol_.up(node); }, texts::proposer_is_down);
  }
  controls_
      .button("duel", texts::duel,
              [this] {
                open_seat(new_cluster());
                seat_.is_duel = true;
                act([this] { protocol_.start_duel(); });
              })
      .shown(Shown::main);
  controls_
      .toggle(
          "adopt", texts::adopt,
          [this] { return protocol_.options.adoption == protocol::Adoption::on; },
          [this](bool on) { protocol_.options.adoption = protocol::Adoption{on}; })
      .shown(Shown::main)
      .effect(Effect::replays_moves);
  controls_
      .toggle(
          "backoff", texts::backoff, [this] { return protocol_.options.max_backoff > 0; },
          [this](bool on) { protocol_.options.max_backoff = on ? scene_backoff : 0; })
      .effect(Effect::applies_from_now_on);
  for (NodeId node = 0; node < protocol::Cluster::size; ++node) {
    node_toggle(
        control_of(node), fill(stage_texts::node_is_up, {{"node", name(node)}}),
        [this, node] { return protocol_.up(node); },
        [this, node](bool on) {
          note_move({Move::Kind::crash_or_restart, node});
          on ? protocol_.restart(node) : protocol_.crash(node);
        });
  }
  controls_.button("half-accept", texts::half_accept, [this] { open_half_accepted_seat(); })
      .shown(Shown::never);
  declare_moves_by_hand();

  controls_.slider("max-backoff", texts::max_backoff, max_backoff_, {10, 100, 10})
      .in_experiment(texts::ask_duels);
  controls_.slider("jitter", texts::jitter, jitter_, {0, 20, 5}).in_experiment(texts::ask_duels);
}

void Paxos::note_move(const Move& move) {
  seat_.last_move = move;
  seat_.has_backed_off = false;
}

void Paxos::declare_moves_by_hand() {
  for (const NodeId from : proposer_ids) {
    controls_
        .button(prepare_control(from), fill(texts::new_ballot, {{"name", short_name(from)}}),
                [this, from] {
                  note_move({});
                  act([&] { protocol_.propose_by_hand(from); });
                })
        .shown(Shown::in_scene)
        .when([this, from] { return protocol_.up(from); }, texts::proposer_is_down);
    for (const NodeId to : acceptor_ids) {
      const auto deliver = [this, from, to] {
        act([&] {
          if (!protocol_.waiting(from, to)) protocol_.propose_by_hand(from);
          protocol_.deliver(from, to);
          note_move({Move::Kind::deliver, to, from});
          seat_.undelivered[from] = waiting_requests(from);
        });
      };
      controls_
          .button(deliver_control(from, to),
                  fill(texts::deliver, {{"name", short_name(from)}, {"node", name(to)}}), deliver)
          .when([this, from, to] { return next_request(from, to).has_value(); },
                texts::nothing_waits)
          .shown(Shown::in_scene);
    }
  }
  for (const NodeId node : acceptor_ids) {
    const auto erase = [this, node] {
      note_move({Move::Kind::erase, node});
      seat_.erased |= protocol::only(node - acceptor_ids[0]);
      act([&] { protocol_.erase_disk(node); });
    };
    controls_
        .button(erase_control(node), fill(texts::erase, {{"name", short_name(node)}}),
                MarkKind::lost, erase)
        .when([this, node] { return protocol_.acceptor(node).promised != 0; }, texts::disk_is_empty)
        .shown(Shown::in_scene);
  }
}

std::optional<protocol::Message> Paxos::next_request(NodeId proposer, NodeId acceptor) const {
  if (const auto& request = protocol_.waiting(proposer, acceptor)) return request;
  protocol::Proposer copy = protocol_.proposer(proposer);
  if (copy.phase != Phase::idle || !protocol_.up(proposer)) return std::nullopt;
  return copy.prepare();
}

protocol::AcceptorSet Paxos::waiting_requests(NodeId proposer) const {
  return acceptors_where([&](NodeId node) { return protocol_.waiting(proposer, node); });
}

void Paxos::open_seat(protocol::Cluster cluster) {
  seat_ = {};
  act([this, &cluster] { replace(std::move(cluster)); });
}

// A wins phase 1, but its Accept reaches only the first acceptor.
void Paxos::open_half_accepted_seat() {
  protocol::Cluster cluster = new_cluster();
  cluster.propose(proposer_a);
  while (cluster.next_event() != distributed::simulation::never) {
    for (const auto& message : cluster.in_flight()) {
      const bool is_accept = message.kind == protocol::Message::Kind::accept;
      if (is_accept && message.to != acceptor_ids[0]) cluster.drop(message.id);
    }
    cluster.advance_to(cluster.next_event());
  }
  open_seat(std::move(cluster));
}

void Paxos::record_new_events(Milliseconds /*at*/) {
  for (const protocol::Event& event : protocol_.take_events()) record_event(event);
}

void Paxos::record_event(const protocol::Event& event) {
  using Kind = protocol::Event::Kind;
  const protocol::Proposal& proposal = event.proposal;
  const auto note = [&](MarkKind kind, std::string_view id, Text words) {
    mark(kind, id,
         fill(words, {{"node", name(event.node)},
                      {"ballot", proposal.ballot},
                      {"value", value_name(proposal.value)}}),
         static_cast<int>(event.node));
  };
  std::vector<Attempt>& attempts = seat_.attempts;
  if (event.kind == Kind::started) {
    ++seat_.ballots;
    if (attempts.size() == max_attempts) attempts.erase(attempts.begin());
    attempts.push_back({proposal.ballot, event.node});
    return;
  }
  Attempt forgotten{proposal.ballot, event.node};
  const auto found = std::find_if(attempts.begin(), attempts.end(), [&](const Attempt& each) {
    return each.ballot == proposal.ballot;
  });
  Attempt& attempt = found == attempts.end() ? forgotten : *found;

  if (event.kind == Kind::proposed) {
    const protocol::Proposer& self = protocol_.proposer(event.node);
    attempt.has_adopted = proposal.value != self.wanted;
    attempt.has_ignored = self.reported.exists() && proposal.value != self.reported.value;
    if (attempt.has_ignored) {
      seat_.violation = true;
      note(MarkKind::conflict, "ignored", texts::mark_ignored);
    } else if (attempt.has_adopted) {
      note(MarkKind::write, "adopted", texts::mark_adopted);
    } else {
      note(MarkKind::write, "proposed", texts::mark_proposed);
    }
  } else if (event.kind == Kind::accepted) {
    attempt.accepted_by |= protocol::only(event.node - acceptor_ids[0]);
    seat_.rejections_in_a_row = 0;
    seat_.was_ann_on_majority |= holders_of(ann) >= 2;
  } else if (event.kind == Kind::chosen) {
    attempt.fate = Attempt::Fate::chosen;
    if (Choice& first = seat_.choices[proposal.value]; first.ballot == 0)
      first = {proposal.ballot, attempt.accepted_by};
    proposal.value == protocol_.chosen().front()
        ? note(MarkKind::settled, "chosen", texts::mark_chosen)
        : note(MarkKind::conflict, "conflict", texts::mark_conflict);
  } else {
    if (attempt.fate == Attempt::Fate::open) attempt.fate = Attempt::Fate::rejected;
    ++seat_.rejections;
    const bool has_rival = protocol_.proposer(1 - event.node).phase != Phase::idle;
    seat_.has_backed_off |= seat_.is_duel && has_rival && protocol_.options.max_backoff > 0 &&
                            protocol_.chosen().empty();
    const bool gave_up = protocol_.proposer(event.node).phase == Phase::idle;
    note(MarkKind::lost, "rejected", gave_up ? texts::mark_gave_up : texts::mark_rejected);
    if (++seat_.rejections_in_a_row == livelock_rejections && is_livelocked()) {
      note(MarkKind::conflict, "livelock", texts::mark_livelock);
    }
  }
}

bool Paxos::is_chosen(protocol::Value value) const {
  const auto& chosen = protocol_.chosen();
  return std::find(chosen.begin(), chosen.end(), value) != chosen.end();
}

bool Paxos::is_trying(NodeId proposer) const {
  const Phase phase = protocol_.proposer(proposer).phase;
  return phase != Phase::idle && phase != Phase::succeeded;
}

bool Paxos::is_livelocked() const {
  return seat_.rejections_in_a_row >= livelock_rejections && protocol_.options.max_backoff == 0 &&
         is_trying(proposer_a) && is_trying(proposer_b) && moving();
}

const Message* Paxos::rejection_of(NodeId proposer) const {
  if (protocol_.proposer(proposer).phase != Phase::preparing) return nullptr;
  protocol::Ballot previous = 0;
  for (const Attempt& attempt : seat_.attempts) {
    if (attempt.proposer == proposer && attempt.ballot != protocol_.proposer(proposer).ballot)
      previous = attempt.ballot;
  }
  for (auto each = record_.messages().rbegin(); each != record_.messages().rend(); ++each) {
    if (each->to != static_cast<int>(proposer) || each->fate != Delivery::arrived) continue;
    const protocol::Message* reply = contents_of(*each);
    const bool is_rejection = reply && reply->kind == protocol::Message::Kind::reject;
    return is_rejection && reply->ballot == previous ? &*each : nullptr;
  }
  return nullptr;
}

int Paxos::holders_of(protocol::Value value) const {
  return std::popcount(acceptors_where([&](NodeId node) {
    const protocol::Proposal& accepted = protocol_.acceptor(node).accepted;
    return accepted.exists() && accepted.value == value;
  }));
}

// Speeds through a backoff, when there is nothing to watch, and keeps up with the learner's moves.
double Paxos::time_scale() const {
  if (protocol_.is_by_hand(proposer_a) || protocol_.is_by_hand(proposer_b)) return 2;
  if (protocol_.in_flight().empty()) return 2;
  // Backoff takes several more ballots to end a duel, and they look like the ones before.
  return seat_.is_duel && protocol_.options.max_backoff > 0 ? 1.6 : 0.7;
}

const char* Paxos::control_of(NodeId node) {
  constexpr const char* ids[] = {"proposer-a", "proposer-b", "acceptor-1", "acceptor-2",
                                 "acceptor-3"};
  return ids[node];
}

const char* Paxos::prepare_control(NodeId proposer) {
  return proposer == proposer_a ? "prepare-a" : "prepare-b";
}

const char* Paxos::deliver_control(NodeId proposer, NodeId acceptor) {
  constexpr const char* ids[][3] = {{"deliver-a1", "deliver-a2", "deliver-a3"},
                                    {"deliver-b1", "deliver-b2", "deliver-b3"}};
  return ids[proposer][acceptor - acceptor_ids[0]];
}

const char* Paxos::erase_control(NodeId acceptor) {
  constexpr const char* ids[] = {"erase-1", "erase-2", "erase-3"};
  return ids[acceptor - acceptor_ids[0]];
}

const protocol::Message* Paxos::contents_of(const Message& message) const {
  const Message* original = &message;
  while (original && original->copy_of != 0) original = record_.find(original->copy_of);
  if (!original || original->number <= record_.last_hidden_message()) return nullptr;
  return protocol_.contents(pace().run_mapping(first_message_number_).id(original->number));
}

void Paxos::state(Json& json) const {
  const auto write_node = [&](NodeId node) {
    json.member("id", control_of(node));
    json.member("up", protocol_.up(node));
  };
  json.objects("acceptors", acceptor_ids, [&](NodeId node) {
    const protocol::Acceptor& acceptor = protocol_.acceptor(node);
    write_node(node);
    json.member("promised", acceptor.promised);
    if (!acceptor.accepted.exists()) return json.key("accepted").null();
    json.key("accepted").object([&] {
      json.member("ballot", acceptor.accepted.ballot);
      json.member("value", value_id(acceptor.accepted.value));
    });
  });
  json.objects("proposers", proposer_ids, [&](NodeId node) {
    constexpr const char* phases[] = {"idle", "preparing", "accepting", "succeeded", "rejected"};
    const protocol::Proposer& proposer = protocol_.proposer(node);
    write_node(node);
    json.member("ballot", proposer.ballot);
    json.member("phase", phases[static_cast<int>(proposer.phase)]);
    proposer.has_proposed() ? json.member("value", value_id(proposer.value))
                            : json.key("value").null();
  });
  json.values("chosen", protocol_.chosen(), value_id);
  json.member("duel", seat_.is_duel);
  json.member("livelock", is_livelocked());
  write_metrics(json, metrics());
}

std::vector<Metric> Paxos::metrics() const {
  const std::size_t chosen = protocol_.chosen().size();
  return {count_metric("valuesChosen", texts::fact_chosen, static_cast<double>(chosen), chosen > 1),
          count_metric("ballots", texts::fact_ballots, seat_.ballots),
          count_metric("rejections", texts::fact_rejections, seat_.rejections),
          count_metric("sent", stage_texts::messages_sent, sent())};
}

}  // namespace microsims::paxos_sim
