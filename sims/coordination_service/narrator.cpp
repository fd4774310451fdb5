// Names each situation, and then words it for the status line and a screen reader.

#include "coordination_service/narrator.hpp"

#include "coordination_service/model/findings.hpp"
#include "coordination_service/model/model.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::lock_sim {
namespace {

namespace texts = coordination_service_texts;

enum class Situation {
  // The last move crashed or restarted a server.
  majority_lost,
  server_restarted,
  server_crashed,
  lock_survives_crash,

  // The latest write.
  write_in_flight,
  write_rejected,
  late_write_lost,
  lost_despite_fencing,
  stale_overwrite,
  late_write_accepted,
  retry_accepted,
  write_accepted,

  // A worker is paused.
  two_believers,
  holder_paused,
  lease_expired,
  paused_before_grant,
  paused_while_idle,

  // The lock.
  worker_blocked,
  about_to_write,
  acquiring,
  idle,
};

// The latest write, unless a worker has made a move since.
const LockService::Write* fresh_write(const CoordinationService& locks) {
  const auto& writes = locks.service().writes();
  return writes.empty() || locks.last_move().worker ? nullptr : &writes.back();
}

// Prefers the worker that the learner has just paused.
std::optional<NodeId> paused_worker(const CoordinationService& locks) {
  const auto moved = locks.last_move().worker;
  return moved && locks.service().worker(*moved).paused ? moved : locks.paused_worker();
}

Situation situation_of_servers(const CoordinationService& locks, NodeId moved) {
  const LockService& service = locks.service();
  if (!service.has_majority()) return Situation::majority_lost;
  if (service.servers().up(moved)) return Situation::server_restarted;
  return service.holder() ? Situation::lock_survives_crash : Situation::server_crashed;
}

Situation situation_of_write(const CoordinationService& locks, const LockService::Write& write) {
  if (!write.accepted) return Situation::write_rejected;
  if (locks.lost_late_write())
    return locks.is_fencing() ? Situation::lost_despite_fencing : Situation::late_write_lost;
  if (locks.just_erased()) return Situation::stale_overwrite;
  if (write.token == locks.late_token()) return Situation::late_write_accepted;
  return locks.has_retried() ? Situation::retry_accepted : Situation::write_accepted;
}

Situation situation_of_pause(const CoordinationService& locks, NodeId paused) {
  const auto& self = locks.service().worker(paused);
  if (!self.believes())
    return self.wants ? Situation::paused_before_grant : Situation::paused_while_idle;
  const auto holder = locks.service().holder();
  if (!holder) return Situation::lease_expired;
  return holder == paused ? Situation::holder_paused : Situation::two_believers;
}

std::string about_worker(Text words, const CoordinationService& locks, NodeId worker) {
  return fill(words, {{"worker", CoordinationService::name(worker)},
                      {"token", locks.service().worker(worker).token}});
}

std::string about_servers(const CoordinationService& locks) {
  return fill(texts::up_of, {{"up", locks.service().servers_up()},
                             {"servers", locks.service().options().servers}});
}

std::string about_server_move(Text words, const CoordinationService& locks) {
  const LockService& service = locks.service();
  const bool awaits_election = !service.servers().leader() && !locks.moving();
  return joined(fill(words, {{"server", *locks.last_move().server + 1},
                             {"worker", CoordinationService::name(service.holder().value_or(0))}}),
                awaits_election ? texts::leader_down : Text{});
}

std::string about_write(Text words, const CoordinationService& locks) {
  const LockService::Write& write = *fresh_write(locks);
  const LockService::Write* erased = locks.just_erased();
  return fill(words, {{"worker", CoordinationService::name(write.worker)},
                      {"other", erased ? CoordinationService::name(erased->worker) : ""},
                      {"total", locks.invoice()},
                      {"old", write.token},
                      {"newer", locks.service().largest_token()}});
}

std::string about_late_write(Text words, const CoordinationService& locks) {
  const NodeId eraser = fresh_write(locks)->worker;
  return fill(words, {{"worker", CoordinationService::name(locks.lost_late_write()->worker)},
                      {"other", CoordinationService::name(eraser)},
                      {"letter", CoordinationService::letters[eraser].label}});
}

std::string words_for(Situation situation, const CoordinationService& locks) {
  const LockService& service = locks.service();
  const auto paused = [&locks](Text words) {
    return about_worker(words, locks, *paused_worker(locks));
  };
  switch (situation) {
    case Situation::majority_lost:
      return about_servers(locks);
    case Situation::server_restarted:
      return about_server_move(texts::server_back, locks);
    case Situation::server_crashed:
      return about_server_move(texts::server_down, locks);
    case Situation::lock_survives_crash:
      return about_server_move(texts::lock_survives, locks);

    case Situation::write_in_flight:
      return texts::total_on_its_way;
    case Situation::write_rejected:
      return about_write(texts::told_to_the_end, locks);
    case Situation::late_write_lost:
      return about_late_write(texts::late_write_lost, locks);
    case Situation::lost_despite_fencing:
      return about_late_write(texts::fence_guarantee, locks);
    case Situation::stale_overwrite:
      return about_write(texts::old_over_new, locks);
    case Situation::late_write_accepted:
      return joined(about_write(texts::wrote_late, locks),
                    locks.is_fencing() ? texts::fence_needs_newer : Text{});
    case Situation::retry_accepted: {
      const LockService::Write& retry = *fresh_write(locks);
      return fill(texts::retried, {{"worker", CoordinationService::name(retry.worker)},
                                   {"old", service.writes().end()[-2].token},
                                   {"newer", retry.token}});
    }
    case Situation::write_accepted:
      return about_write(texts::wrote, locks);

    case Situation::two_believers:
      return fill(texts::both_believe,
                  {{"holder", CoordinationService::name(*service.holder())},
                   {"sleeper", CoordinationService::name(*paused_worker(locks))}});
    case Situation::holder_paused:
      return paused(texts::sleeps_believing);
    case Situation::lease_expired:
      return paused(texts::lock_expired);
    case Situation::paused_before_grant:
      return paused(texts::sleeps_waiting);
    case Situation::paused_while_idle:
      return paused(texts::only_sleeps);

    case Situation::worker_blocked:
      return about_worker(texts::waits, locks, *locks.last_move().worker);
    case Situation::about_to_write:
      return about_worker(texts::has_not_written, locks, *service.about_to_write());
    case Situation::acquiring:
      return texts::on_its_way;
    case Situation::idle:
      break;
  }
  return locks.is_fencing() ? texts::store_checks : texts::only_with_lock;
}

// Where things stand now that a write has arrived.
std::string after_write(const CoordinationService& locks) {
  if (const auto paused = paused_worker(locks))
    return words_for(situation_of_pause(locks, *paused), locks);
  if (const auto holder = locks.service().about_to_write())
    return about_worker(locks.is_fencing() ? texts::has_new_token : texts::holds_lock, locks,
                        *holder);
  const int missing = locks.just_erased() ? 0 : locks.lost_updates();
  const bool is_done =
      locks.is_by_hand() && locks.has_written(0) && locks.has_written(1) && locks.has_written(2);
  return joined(missing > 0 ? fill(texts::still_missing, {{"count", missing}}) : "",
                is_done ? texts::all_written : Text{});
}

// What to do differently, if a write by hand did no harm.
std::string advice_for(Situation situation, const CoordinationService& locks) {
  if (!locks.is_by_hand() || locks.moving()) return {};
  if (situation == Situation::late_write_accepted) return texts::another_first;
  const auto& grants = locks.grants();
  const bool is_first_turn = grants.size() == 1 && !grants.front().has_expired;
  return situation == Situation::write_accepted && is_first_turn ? texts::pause_next : Text{};
}

// The sentence that follows the situation's own, if any.
std::string sequel(Situation situation, const CoordinationService& locks) {
  if (situation == Situation::lost_despite_fencing)
    return about_late_write(texts::write_first, locks);
  // A write doesn't need the servers, so its result stands alone.
  if (fresh_write(locks) && !locks.last_move().server) {
    if (situation == Situation::write_in_flight) return {};
    const std::string standing = after_write(locks);
    return standing.empty() ? advice_for(situation, locks) : standing;
  }
  return locks.service().has_majority() ? Text{} : texts::too_few_servers;
}

std::string next_control(const CoordinationService& locks) {
  if (!locks.service().has_majority()) return {};
  if (const auto paused = locks.paused_worker())
    return CoordinationService::node_control_id(*paused);
  if (const auto holder = locks.service().about_to_write())
    return CoordinationService::node_control_id(*holder);
  return !locks.moving() && locks.can_take(locks.chosen()) ? "take-lock" : "";
}

std::string describe_worker(const CoordinationService& locks, NodeId worker) {
  const auto& self = locks.service().worker(worker);
  if (self.believes()) {
    if (self.paused) return about_worker(texts::paused_with_token, locks, worker);
    return about_worker(locks.service().holder() == worker ? texts::holds : texts::believes, locks,
                        worker);
  }
  if (self.paused) return about_worker(texts::only_sleeps, locks, worker);
  return about_worker(self.wants ? texts::waits : texts::is_idle, locks, worker);
}

std::string describe_lock(const CoordinationService& locks) {
  if (!locks.service().has_majority()) {
    return phrase({texts::no_majority, " ", about_servers(locks)});
  }
  const auto holder = locks.service().holder();
  if (!holder) return texts::lock_is_free;
  std::string text = fill(texts::holds_lock, {{"worker", CoordinationService::name(*holder)}});
  if (locks.service().believers() > 1) append(text, {" ", texts::two_believe});
  if (const auto left = locks.lease_left(); left && locks.service().worker(*holder).paused) {
    append(text, {" ", fill(texts::service_waits, {{"time", seconds_text(*left)}})});
  }
  return text;
}

std::string describe_storage(const CoordinationService& locks) {
  const auto* current = locks.stored();
  if (!current) return texts::storage_is_empty;
  std::string text =
      fill(texts::last_write,
           {{"worker", CoordinationService::name(current->worker)}, {"token", current->token}});
  if (current->overwrites) append(text, {" ", texts::two_writers});
  if (const News outcome = locks.write_outcome(); !outcome.head.empty())
    append(text, {" ", as_sentence(outcome.head)});
  return text;
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class LockNarrator final : public NarratorOf<CoordinationService, Situation> {
  Situation situation_of(const CoordinationService& locks) const override {
    const CoordinationService::Move& move = locks.last_move();
    if (move.server) return situation_of_servers(locks, *move.server);
    if (locks.is_writing()) return Situation::write_in_flight;
    if (const auto* write = fresh_write(locks)) return situation_of_write(locks, *write);
    if (move.worker && !locks.service().worker(*move.worker).paused &&
        locks.is_blocked(*move.worker))
      return Situation::worker_blocked;
    if (const auto paused = paused_worker(locks)) return situation_of_pause(locks, *paused);
    if (locks.service().about_to_write()) return Situation::about_to_write;
    return locks.moving() ? Situation::acquiring : Situation::idle;
  }

  Narration narrate(Situation situation, const CoordinationService& locks) const override {
    if (locks.is_full()) return {{.news = texts::run_is_full, .control = "reset"}};
    return {{.news = joined(words_for(situation, locks), sequel(situation, locks)),
             .control = next_control(locks)}};
  }

  SceneSummary summary_of(const CoordinationService&) const override { return {}; }

  std::string description_of(const CoordinationService& locks) const override {
    std::string text = phrase({describe_lock(locks), " ", describe_storage(locks), " "});
    for (NodeId worker = 0; worker < CoordinationService::workers; ++worker)
      append(text, {describe_worker(locks, worker), " "});
    return text + metrics_as_sentences(locks.metrics());
  }

  std::string experiment_results_of(const CoordinationService& locks) const override {
    constexpr double longer_lease = 8;
    std::string text = lease_finding(locks.tested_lease());
    if (locks.tested_lease() < longer_lease) {
      append(text, {" ", fill(texts::timeout_compared,
                              {{"less", percent_text(share_of_leases_lost(longer_lease))},
                               {"idle", seconds_text(wait_after_crash(longer_lease))}})});
    }
    append(text, {" ", herd_finding()});
    return text;
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr LockNarrator instance{};
  return instance;
}

}  // namespace microsims::lock_sim
