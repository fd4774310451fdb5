// The status line of the Simulation view.

#include "cap_theorem/model.hpp"
#include "cap_theorem/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims {

using namespace distributed::replication;

namespace t = cap_theorem_texts;

// Summarizes the measurements in one sentence.
std::string CapTheorem::finding() const {
  const auto& requests = protocol_.requests();
  for (std::size_t i = requests.size(); i-- > protocol_.first_measured();) {
    const SiteRequest& request = requests[i];
    const char* client = site_letters[request.client];
    if (request.outcome == SiteRequest::error) {
      const bool is_cp = is_cut() && choice_ == Choice::cp && consistent();
      return fill(is_cp ? t::error_is_cp : t::only_error, {{"client", client}});
    }
    if (request.outcome == SiteRequest::waiting && request.overdue) {
      return fill(t::no_answer, {{"client", client}});
    }
    if (!request.missed) continue;
    return fill(
        is_cut() ? t::old_answer : t::faster,
        {{"client", client}, {"old", money(request.value)}, {"new", money(request.missed)}});
  }
  if (!consistent()) return t::contradict;
  if (is_cut()) return t::enough;
  return waited() ? fill(t::slow, {{"time", ms_text(longest_wait())}}) : std::string{t::all_well};
}

std::string CapTheorem::status() const {
  const SiteRequest* last = last_request();
  if (!last) {
    if (!outcome_.empty()) return outcome_;
    for (NodeId node = 0; node < TwoSites::nodes; ++node) {
      if (!is_up(node)) return fill(t::node_is_down, {{"node", replica_name(node)}});
    }
    return is_cut() ? t::network_is_cut : moving() ? t::comparing : t::one_account;
  }
  const char* client = site_letters[last->client];
  if (last->outcome == SiteRequest::waiting && moving()) {
    const bool is_local = last->alone || protocol_.rules().reads == Needs::site;
    return fill(last->writes ? t::waits_to_pay
                : is_local   ? t::asks_site
                             : t::asks_majority,
                {{"client", client}});
  }
  if (is_cut() && diverged() && available()) return t::two_values;
  if (!last->writes || last->outcome != SiteRequest::ok) return finding();
  return fill(t::written,
              {{"client", client}, {"amount", dollars(Account::withdrawal[last->client])}});
}

Hint CapTheorem::hint() const {
  if (full()) return {.words = full_run, .control = "reset", .id = "full"};
  const SiteRequest* last = last_request();
  return {.news = status(),
          .control = last && last->writes ? "read-b"
                     : can_withdraw(0)    ? "write-a"
                                          : "read-a"};
}

}  // namespace microsims
