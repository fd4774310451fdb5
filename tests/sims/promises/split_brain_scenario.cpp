#include "keys.hpp"
#include "narrated.hpp"
#include "promises.hpp"
#include "split_brain_scenario/model/model.hpp"
#include "stage/text/text.hpp"

using namespace microsims;
using split_brain::SplitBrainScenario;

namespace play {
namespace {

// Checks the status lines about balances, leaders and lost writes against the nodes.
std::string untrue(const SplitBrainScenario& sim) {
  namespace key = split_brain_scenario_texts;
  const auto outcome = sim.outcome();
  const auto& cluster = sim.cluster();
  const auto leaders = cluster.leaders();
  const std::string news = narrated(sim).status_line().news;
  int confirmed = 0, gone = 0;
  // Ann withdraws $100, and Ben deposits $150.
  std::int64_t sum = outcome.journal.opening_balance;
  for (const auto& write : outcome.writes) {
    if (write.fate == split_brain::Fate::confirmed) sum += write.client == 0 ? -100 : 150;
    confirmed += write.fate == split_brain::Fate::confirmed;
    gone += write.lost;
  }
  if (says(news, key::both_confirmed) &&
      (confirmed < 2 || leaders.size() < 2 || !cluster.split())) {
    return "not both clients were told so by two leaders";
  }
  for (const Message& message : sim.record().messages()) {
    if (says(news, key::both_confirmed) && message.to < split_brain::lane_of_node(0) &&
        message.is_in_flight()) {
      return "a client still waits for its answer";
    }
  }
  if (says(news, key::one_is_gone) && gone == 0) return "lost writes are miscounted";
  const bool counts_both =
      says(news, key::added_by_hand) || says(news, key::retried) || says(news, key::both_retried);
  if (counts_both && cluster.value(leaders.front()) != sum) {
    return "not both writes are in the balance";
  }
  if (outcome.journal.resolution == split_brain::Resolution::none) return {};
  if (outcome.writes.size() != 2) return {};
  const auto balance = cluster.value(leaders.empty() ? 0 : leaders.front());
  for (const auto& write : outcome.writes) {
    const bool counts = balance == sum || balance == write.balance;
    if (write.fate != split_brain::Fate::confirmed) continue;
    if (write.lost == counts) return phrase({write.name, " is in the balance, or lost: not both"});
    if (counts && says(news, key::one_is_gone) && outcome.first_loser == write.client)
      return "a write that counts is called lost";
  }
  return {};
}

// A majority quorum allows one leader per term and loses no acknowledged write. Fencing allows one
// leader at a time.
std::string broken(const SplitBrainScenario& sim) {
  if (const std::string violation = untrue(sim) + silent_control(sim); !violation.empty())
    return violation;
  const auto& cluster = sim.cluster();
  const auto leaders = cluster.leaders();
  if (sim.settings().promotion == split_brain::Promotion::fencing && leaders.size() > 1) {
    return "there are two leaders in spite of fencing";
  }
  if (sim.settings().promotion != split_brain::Promotion::majority) return {};
  for (std::size_t i = 1; i < leaders.size(); ++i) {
    if (cluster.epoch(leaders[i]) == cluster.epoch(leaders[0])) return "an epoch has two leaders";
  }
  for (const auto& write : cluster.writes()) {
    if (write.confirmed && write.lost) return "a write is lost that a majority had";
  }
  return {};
}

const Promises<SplitBrainScenario> split_brain_scenario_promises{broken};

}  // namespace
}  // namespace play
