// The status line of the Simulation view.

#include "cap_theorem/model.hpp"
#include "cap_theorem/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims {

using namespace distributed::replication;

namespace t = cap_theorem_texts;

// The request in progress, or else the one that ended last, which may not be the one made last.
const SiteRequest* CapTheorem::last_active() const {
  const auto active_at = [](const SiteRequest& request) {
    return request.outcome == SiteRequest::waiting && request.overdue ? request.called
                                                                      : request.ended;
  };
  const SiteRequest* last = nullptr;
  for (std::size_t i = protocol_.first_measured(); i < protocol_.requests().size(); ++i) {
    const SiteRequest& request = protocol_.requests()[i];
    if (!is_merged(request) && (!last || active_at(request) >= active_at(*last))) last = &request;
  }
  return last;
}

// Speaks only of this request, because the meters sum up the earlier ones.
std::string CapTheorem::result_of(const SiteRequest& request) const {
  const char* client = site_letters[request.client];
  if (request.outcome == SiteRequest::error) {
    const bool is_cp = is_cut() && choice_ == Choice::cp && consistent();
    return fill(is_cp ? t::error_is_cp : t::only_error, {{"client", client}});
  }
  if (request.outcome == SiteRequest::waiting) {
    const bool is_local = request.alone || protocol_.rules().reads == Needs::site;
    return fill(request.overdue && !moving() ? t::no_answer
                : request.writes             ? t::waits_to_pay
                : is_local                   ? t::asks_site
                                             : t::asks_majority,
                {{"client", client}});
  }
  if (request.missed) {
    return fill(
        is_cut() ? t::old_answer : t::faster,
        {{"client", client}, {"old", money(request.value)}, {"new", money(request.missed)}});
  }
  if (is_cut() && diverged() && available()) return t::two_values;
  if (request.writes) {
    return fill(t::written,
                {{"client", client}, {"amount", dollars(Account::withdrawal[request.client])}});
  }
  return fill(t::fresh_answer,
              {{"client", client}, {"value", money(request.value)}, {"time", latency_of(request)}});
}

std::string CapTheorem::status() const {
  if (const SiteRequest* last = last_active()) return result_of(*last);
  if (!outcome_.empty()) return outcome_;
  if (!protocol_.requests().empty() && news_.words == news_of_rules().words) return t::mode_changed;
  for (NodeId node = 0; node < TwoSites::nodes; ++node) {
    if (!is_up(node)) return fill(t::node_is_down, {{"node", replica_name(node)}});
  }
  return is_cut() ? t::network_is_cut : moving() ? t::comparing : t::one_account;
}

StatusLine CapTheorem::status_line() const {
  if (full()) return {.words = full_run, .control = "reset", .id = "full"};
  const SiteRequest* last = last_request();
  return {.news = status(),
          .control = last && last->writes ? "read-b"
                     : can_withdraw(0)    ? "write-a"
                                          : "read-a"};
}

}  // namespace microsims
