// Names each situation, and then words it for the status line and a screen reader.

#include "cap_theorem/narrator.hpp"

#include "cap_theorem/model/model.hpp"
#include "cap_theorem/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::cap_sim {
namespace {

using namespace distributed::replication;
namespace t = cap_theorem_texts;

enum class Situation {
  // A conflict has just been resolved.
  withdrawal_lost,
  withdrawal_lost_in_race,  // without a partition to heal
  withdrawals_merged,

  // The latest request has no answer.
  failed_write_took_effect,
  failed_write_was_sent,
  refused_by_cp,
  refused,
  blocked,
  withdrawal_in_flight,
  local_read_in_flight,
  majority_read_in_flight,

  // It was a withdrawal.
  withdrawal_splits_account,
  withdrawal_declined,
  paused_after_withdrawal,
  withdrawal_paid,

  // It was a read.
  read_missed_ap_write,
  stale_read_in_partition,
  stale_local_read,
  read_of_split_account,
  read_of_overdraft,
  concurrent_read,
  fresh_read,

  // There has been no request since the network or the mode changed.
  mode_changed,
  healed,
  replica_restarted,
  replicas_down,
  partitioned,
  connected,
  comparing_versions,
  opening,
  at_rest,
};

bool has_healed(const CapTheorem& bank) {
  const auto changes_network = [](std::string_view id) {
    return id == "heal" || id.starts_with("node-");
  };
  const Mark* change = bank.record().last_command(changes_network);
  return !bank.is_cut() && change && change->id == "heal";
}

std::optional<NodeId> just_restarted(const CapTheorem& bank) {
  for (NodeId node = 0; node < TwoSites::nodes; ++node) {
    if (bank.is_up(node) && bank.record().last_command_id() == CapTheorem::node_control(node))
      return node;
  }
  return std::nullopt;
}

std::vector<std::string> replicas_down(const CapTheorem& bank) {
  std::vector<std::string> names;
  for (NodeId node = 0; node < TwoSites::nodes; ++node) {
    if (!bank.is_up(node)) names.push_back(CapTheorem::replica_name(node));
  }
  return names;
}

// The latest request, unless the other ATM's went wrong in the meantime and this one didn't.
const SiteRequest* subject(const CapTheorem& bank) {
  const SiteRequest* latest = bank.last_active();
  if (!latest || !bank.problem_at(latest->client).empty()) return latest;
  const std::uint32_t other = 1 - latest->client;
  if (bank.problem_at(other).empty()) return latest;
  const SiteRequest* troubled = bank.shown_at(other);
  const bool has_overlapped =
      troubled->outcome != SiteRequest::waiting && troubled->ended > latest->called;
  return has_overlapped ? troubled : latest;
}

// A resolved conflict stays the news until a request is made, fails or is stale.
bool is_resolution_news(const CapTheorem& bank) {
  if (!bank.resolution()) return false;
  const SiteRequest* request = subject(bank);
  if (!request) return true;
  const bool went_wrong = request->outcome == SiteRequest::error || request->missed != 0;
  return (went_wrong ? request->ended : bank.last_active()->called) < bank.resolution()->at;
}

Situation situation_of_resolution(const CapTheorem& bank) {
  if (bank.resolution()->lost == 0) return Situation::withdrawals_merged;
  return bank.last_request() ? Situation::withdrawal_lost_in_race : Situation::withdrawal_lost;
}

Situation situation_while_waiting(const CapTheorem& bank, const SiteRequest& request) {
  if (request.overdue && !bank.moving()) return Situation::blocked;
  if (request.writes) return Situation::withdrawal_in_flight;
  const bool is_local = request.alone || bank.sites().rules().reads == Needs::site;
  return is_local ? Situation::local_read_in_flight : Situation::majority_read_in_flight;
}

Situation situation_after_withdrawal(const CapTheorem& bank) {
  if (bank.has_split_account()) return Situation::withdrawal_splits_account;
  return bank.is_paused() ? Situation::paused_after_withdrawal : Situation::withdrawal_paid;
}

Situation situation_after_read(const CapTheorem& bank, const SiteRequest& read) {
  if (bank.has_missed_ap_write(read)) return Situation::read_missed_ap_write;
  if (read.missed)
    return bank.is_cut() ? Situation::stale_read_in_partition : Situation::stale_local_read;
  if (bank.has_split_account()) return Situation::read_of_split_account;
  if (bank.balance(read.value) < 0) return Situation::read_of_overdraft;
  return bank.has_raced_a_write(read) ? Situation::concurrent_read : Situation::fresh_read;
}

Situation situation_of_request(const CapTheorem& bank, const SiteRequest& request) {
  if (request.outcome == SiteRequest::waiting) return situation_while_waiting(bank, request);
  if (&request == bank.failed_write_in_effect()) return Situation::failed_write_took_effect;
  if (CapTheorem::has_failed_after_sending(request)) return Situation::failed_write_was_sent;
  if (request.outcome == SiteRequest::error) {
    const bool is_by_design = bank.is_cut() && bank.is_cp() && bank.consistent();
    return is_by_design ? Situation::refused_by_cp : Situation::refused;
  }
  if (request.is_declined()) return Situation::withdrawal_declined;
  return request.writes ? situation_after_withdrawal(bank) : situation_after_read(bank, request);
}

Situation situation_of_network(const CapTheorem& bank) {
  if (!replicas_down(bank).empty()) return Situation::replicas_down;
  if (bank.is_cut()) return Situation::partitioned;
  if (bank.failed_write_in_effect()) return Situation::failed_write_took_effect;
  if (bank.moving()) {
    const bool sites_agree = bank.sites().value(0) == bank.sites().value(1);
    return sites_agree ? Situation::connected : Situation::comparing_versions;
  }
  return bank.sites().requests().empty() ? Situation::opening : Situation::at_rest;
}

Situation situation_in(const CapTheorem& bank) {
  if (is_resolution_news(bank)) return situation_of_resolution(bank);
  if (const SiteRequest* request = subject(bank)) return situation_of_request(bank, *request);
  if (!bank.sites().requests().empty() && bank.has_new_mode()) return Situation::mode_changed;
  if (bank.record().last_command_id() == "heal") return Situation::healed;
  if (just_restarted(bank)) return Situation::replica_restarted;
  return situation_of_network(bank);
}

std::string balances(const CapTheorem& bank) {
  return fill(t::sites_hold,
              {{"a", bank.money(bank.sites().value(0))}, {"b", bank.money(bank.sites().value(1))}});
}

Text about_partition(const CapTheorem& bank) {
  // Indexed by Cut.
  constexpr Text partitions[] = {
      {}, t::network_is_cut, t::network_is_one_way, t::network_is_partial};
  return partitions[static_cast<int>(bank.sites().cut())];
}

std::string about_failed_write(const SiteRequest& write) {
  return joined(
      fill(t::deducted_unpaid, {{"client", site_letters[write.client]},
                                {"amount", CapTheorem::dollars(withdrawal_at[write.client])}}),
      t::failed_write_counts);
}

std::string about_loss(const CapTheorem& bank) {
  return fill(t::forgot, {{"amount", CapTheorem::dollars(bank.resolution()->lost)}});
}

// Why the balance doesn't match the cash. Empty if it does.
std::string about_books(const CapTheorem& bank) {
  if (const SiteRequest* write = bank.failed_write_in_effect()) return about_failed_write(*write);
  const int deducted = bank.opening_balance() - bank.newest_balance();
  if (bank.moving() || bank.diverged() || bank.cash_paid() <= deducted) return {};
  return fill(t::books_differ, {{"cash", CapTheorem::dollars(bank.cash_paid())},
                                {"amount", CapTheorem::dollars(deducted)}});
}

// Speaks of only one request, because the meters sum up the earlier ones.
std::string about_request(Text words, const CapTheorem& bank) {
  const SiteRequest& request = *subject(bank);
  const std::string value = bank.money(request.value);
  const bool has_ended = request.outcome != SiteRequest::waiting;
  return fill(words, {{"client", site_letters[request.client]},
                      {"amount", CapTheorem::dollars(withdrawal_at[request.client])},
                      {"value", value},
                      {"old", value},
                      {"new", CapTheorem::dollars(bank.correct_balance(request))},
                      {"time", has_ended ? CapTheorem::latency_of(request) : ""}});
}

std::string words_for(Situation situation, const CapTheorem& bank) {
  const auto request = [&bank](Text words) { return about_request(words, bank); };
  switch (situation) {
    case Situation::withdrawal_lost:
      return about_loss(bank);
    case Situation::withdrawal_lost_in_race:
      return joined(t::unaware, about_loss(bank));
    case Situation::withdrawals_merged:
      return t::kept_both;

    case Situation::failed_write_took_effect:
      return about_failed_write(*bank.failed_write_in_effect());
    case Situation::failed_write_was_sent:
      return joined(request(t::failed_after_sending), t::failed_write_counts);
    case Situation::refused_by_cp:
      return request(t::error_is_cp);
    case Situation::refused:
      return request(t::only_error);
    case Situation::blocked:
      return request(t::no_answer);
    case Situation::withdrawal_in_flight:
      return request(t::waits_to_pay);
    case Situation::local_read_in_flight:
      return request(t::asks_site);
    case Situation::majority_read_in_flight:
      return request(t::asks_majority);

    case Situation::withdrawal_splits_account:
      return joined(request(t::written), t::two_values);
    case Situation::withdrawal_declined:
      if (!subject(bank)->missed)
        return joined(as_sentence(request(t::declined)), about_books(bank));
      return joined(as_sentence(t::stamp_declined),
                    words_for(situation_after_read(bank, *subject(bank)), bank));
    case Situation::paused_after_withdrawal:
      return joined(request(t::written), t::time_is_paused);
    case Situation::withdrawal_paid:
      return joined(request(t::written), about_books(bank));

    case Situation::read_missed_ap_write:
      return request(t::missed_ap_write);
    case Situation::stale_read_in_partition:
      return request(t::old_answer);
    case Situation::stale_local_read:
      return request(t::faster);
    case Situation::read_of_split_account:
      return joined(as_sentence(request(t::did_read)), t::two_values);
    case Situation::read_of_overdraft:
      return joined(as_sentence(request(t::did_read)), t::told_overdrawn);
    case Situation::concurrent_read:
      return joined(request(t::concurrent_answer), about_books(bank));
    case Situation::fresh_read:
      return joined(request(t::fresh_answer), about_books(bank));

    case Situation::mode_changed:
      return t::mode_changed;
    case Situation::healed:
      return joined(as_sentence(t::healed_head), words_for(situation_of_network(bank), bank));
    case Situation::replica_restarted: {
      const std::string name = CapTheorem::replica_name(*just_restarted(bank));
      return joined(as_sentence(fill(t::node_restarted, {{"node", name}})),
                    words_for(situation_of_network(bank), bank));
    }
    case Situation::replicas_down: {
      const std::vector<std::string> down = replicas_down(bank);
      return joined(
          about_partition(bank),
          fill(down.size() == 1 ? t::node_is_down : t::nodes_are_down, {{"node", list_of(down)}}));
    }
    case Situation::partitioned:
      return about_partition(bank);
    case Situation::connected:
      return t::told_whole;
    case Situation::comparing_versions:
      return t::comparing;
    case Situation::opening:
      return bank.reads_then_writes() ? t::reads_come_first : t::one_account;
    case Situation::at_rest:
      break;
  }
  return balances(bank);
}

// Adds what a heal had to do with a request that succeeded.
std::string with_heal(std::string result, const CapTheorem& bank) {
  if (is_resolution_news(bank) || bank.failed_write_in_effect()) return result;
  const SiteRequest* request = subject(bank);
  if (!request || request->outcome != SiteRequest::ok || !has_healed(bank)) return result;
  if (!bank.is_measured(*request)) return joined(t::healed_in_time, result);
  // Healing clears the other ATM's error from its screen, and a replay never shows it.
  const SiteRequest* other = bank.last_request_at(1 - request->client);
  if (!other || !bank.is_of_this_mode(*other) || !other->writes ||
      other->outcome != SiteRequest::error)
    return result;
  return joined(result, fill(t::refused_earlier, {{"client", site_letters[other->client]}}));
}

const char* next_control(const CapTheorem& bank) {
  const SiteRequest* last = bank.last_request();
  if (last && last->writes) return "read-b";
  return bank.can_withdraw(0) ? "write-a" : "read-a";
}

std::string describe_scene(const CapTheorem& bank) {
  const TwoSites::Measured& measured = bank.sites().measured();
  std::string text =
      fill(t::told_news, {{"head", bank.news().head}, {"sentence", bank.news().words}});
  append(text, {" ", bank.is_cut() ? t::told_cut : t::told_whole, " ", balances(bank)});
  if (bank.newest_balance() < 0) append(text, {" ", t::told_overdrawn});
  // Unlike the counts below, the meters remember what happened before the network changed.
  for (const News& meter : bank.guarantees()) {
    if (meter.tone == Tone::bad)
      append(text, {" ", fill(t::full_stop, {{"sentence", meter.head}})});
  }
  if (!bank.measured()) return text;
  append(text, {" ", fill(t::answered_of,
                          {{"answered", measured.answered}, {"asked", measured.requests}})});
  if (!bank.consistent()) return phrase({text, " ", t::no_register, bank.witness()});
  if (bank.has_conflict()) return phrase({text, " ", t::conflict_unread});
  std::vector<std::string> overlap;
  for (NodeId node = 0; node < TwoSites::nodes; ++node) {
    if (bank.replica(node).is_in_both()) overlap.push_back(CapTheorem::replica_name(node));
  }
  if (!overlap.empty()) append(text, {" ", fill(t::told_overlap, {{"nodes", list_of(overlap)}})});
  return bank.has_read() ? phrase({text, " ", t::one_register}) : text;
}

std::string experiment_findings(const CapTheorem& bank) {
  std::string text = fill(t::full_stop, {{"sentence", t::systems}}) + " ";
  for (const ModelledSystem& system : modelled_systems) {
    const SiteStudy study = bank.study_of(system.rules);
    text += fill(t::told_system, {{"names", system.names},
                                  {"class", study.pacelc()},
                                  {"time", ms_text(study.latency_ms)},
                                  {"share", percent_text(study.stale)},
                                  {"fate", CapTheorem::description_of(study.cut_off)}});
    text += " ";
  }
  return text + fill(t::told_wait, {{"time", ms_text(2 * bank.uncertainty_ms())}});
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class BankNarrator final : public NarratorOf<CapTheorem, Situation> {
  Situation situation_of(const CapTheorem& bank) const override { return situation_in(bank); }

  Narration narrate(Situation situation, const CapTheorem& bank) const override {
    if (bank.full()) return {{.words = full_run, .control = "reset", .id = "full"}};
    return {{.news = with_heal(words_for(situation, bank), bank), .control = next_control(bank)}};
  }

  SceneSummary summary_of(const CapTheorem&) const override { return {}; }
  std::string description_of(const CapTheorem& bank) const override { return describe_scene(bank); }
  std::string experiment_results_of(const CapTheorem& bank) const override {
    return experiment_findings(bank);
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr BankNarrator instance{};
  return instance;
}

}  // namespace microsims::cap_sim
