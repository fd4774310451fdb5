#include <algorithm>

#include "cap_theorem/model/model.hpp"
#include "cap_theorem/texts.hpp"
#include "keys.hpp"
#include "narrated.hpp"
#include "promises.hpp"

using namespace microsims;

namespace play {
namespace {

// Majority responses never contradict each other, and every status line matches what happened.
std::string broken(const CapTheorem& sim) {
  namespace key = cap_theorem_texts;
  using distributed::replication::Needs, distributed::replication::Otherwise;
  const auto& sites = sim.sites();
  const auto& rules = sites.rules();
  bool alone = false;
  for (const std::size_t each : sites.judged()) alone |= sites.requests()[each].alone;
  const bool cp = rules.writes == Needs::majority && rules.reads == Needs::majority &&
                  rules.otherwise != Otherwise::site;
  if (cp && !alone && !sim.consistent()) return "answers of majorities contradict each other";
  const std::string news = narrated(sim).status_line().news;
  bool written[2] = {}, refused = false, has_fresh_read = false;
  // Not just the measured ones: a request may have been in flight when the network changed.
  for (const auto& request : sites.requests()) {
    const bool asked = sites.both(request.value).newer == 0;
    written[request.client] |= request.writes && asked;
    refused |= request.outcome == distributed::replication::SiteRequest::error;
    has_fresh_read |= !request.writes && !request.missed &&
                      request.outcome == distributed::replication::SiteRequest::ok;
  }
  for (const std::uint32_t client : {0u, 1u}) {
    std::string violation = fill(key::written, {{"client", client == 0 ? "A" : "B"},
                                                {"amount", sim.dollars(withdrawal_at[client])},
                                                {"value", "#"}});
    violation.resize(violation.find('#'));  // whatever the balance
    if (news.find(violation) != news.npos && !written[client])
      return "an ATM reports a withdrawal that it never made";
  }
  const bool has_merged =
      std::ranges::any_of(sites.requests(), [&](const auto& each) { return sim.is_merged(each); });
  if (sim.newest_balance() < 0 && !has_merged) return "an ATM paid more than the balance";
  if (says(news, key::no_answer) && sim.available()) return "no request is waiting";
  if ((says(news, key::old_answer) || says(news, key::two_values)) && !sim.is_cut())
    return "there is no partition";
  if (says(news, key::faster) && sim.is_cut()) return "there is a partition";
  if (says(news, key::fresh_answer) && !has_fresh_read) return "no read was fresh";
  if (says(news, key::only_error) && !refused) return "there was no error";
  return {};
}

const Promises<CapTheorem> cap_theorem_promises{broken};

}  // namespace
}  // namespace play
