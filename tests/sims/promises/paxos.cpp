#include "promises.hpp"

#include "keys.hpp"
#include "narrated.hpp"
#include "paxos/model/model.hpp"

using namespace microsims;

namespace play {
namespace {

// Two values are chosen only after a proposer has broken the adoption rule or a disk was erased.
std::string broken(const paxos_sim::Paxos& sim) {
  namespace key = paxos_texts;
  const std::size_t chosen = sim.cluster().chosen().size();
  if (chosen > 1 && !sim.seat().violation && sim.seat().erased == 0)
    return "two values are chosen under the adoption rule";
  for (const NodeId node : paxos_sim::acceptor_ids) {
    const auto& acceptor = sim.cluster().acceptor(node);
    if (acceptor.accepted.ballot > acceptor.promised)
      return "a promise is below an accepted ballot";
  }
  for (const NodeId node : paxos_sim::proposer_ids) {
    const auto& proposer = sim.cluster().proposer(node);
    if (proposer.phase == paxos_sim::Phase::succeeded && !sim.is_chosen(proposer.value)) {
      return "a proposer reports a value that isn't chosen";
    }
  }
  const std::string news = narrated(sim).status_line().news;
  const bool says_none = says(news, key::news_no_majority) || says(news, key::news_not_chosen);
  if (says_none && chosen != 0) return "the hint misses a chosen value";
  return says(news, key::news_adopted) && chosen != 1 ? "the hint miscounts the chosen values" : "";
}

const Promises<paxos_sim::Paxos> paxos_promises{broken};

}  // namespace
}  // namespace play
