#include "replication/pacelc.hpp"

#include <algorithm>

namespace distributed::replication {

using simulation::seconds;

namespace {

constexpr Time traffic = seconds(3);

// How long to wait for requests to finish. This is enough for all the round trips of a write and of
// a read, whatever the latency between the sites.
Time rest_over(Time link) {
  return std::max(seconds(3), 15 * link);
}

// Simulates until the last request has been answered or given up.
TwoSites played(const SiteRules& rules, Time link, Cut cut) {
  TwoSites sites(1);
  sites.set_link(link);
  sites.change(rules);
  sites.cut(cut);
  sites.steady(traffic);
  sites.advance_to(traffic + rest_over(link));
  return sites;
}

SiteStudy::Fate fate_across_cut(const SiteRules& rules, Time link) {
  TwoSites sites(1);
  sites.set_link(link);
  sites.change(rules);
  sites.cut(Cut::whole);
  sites.write(0);
  sites.advance_to(rest_over(link));
  sites.read(1);
  sites.advance_to(2 * rest_over(link));
  const SiteRequest& read = sites.requests().back();
  if (read.outcome == SiteRequest::error) return SiteStudy::Fate::error;
  if (read.outcome == SiteRequest::waiting) return SiteStudy::Fate::waits;
  return read.missed ? SiteStudy::Fate::old_value : SiteStudy::Fate::fresh;
}

// A write by one client, and a read by the other as soon as it is answered.
Handover hand_over_from(std::uint32_t writer, const SiteRules& rules, Time link) {
  TwoSites sites(1);
  sites.set_link(link);
  sites.change(rules);
  Time waited = 0;
  for (const std::uint32_t client : {writer, 1 - writer}) {
    client == writer ? sites.write(client) : sites.read(client);
    while (sites.requests().back().outcome == SiteRequest::waiting) {
      sites.advance_to(sites.next_event());
    }
    waited += sites.requests().back().ended - sites.requests().back().called;
  }
  return {waited, sites.requests().back().missed == 0};
}

}  // namespace

Handover hand_over(const SiteRules& rules, Time link) {
  return hand_over_from(0, rules, link);
}

SiteStudy SiteStudy::of(const SiteRules& rules, Time link) {
  SiteStudy study;
  const TwoSites whole = played(rules, link, Cut::none);
  int reads = 0, stale = 0;
  for (const SiteRequest& request : whole.requests()) {
    study.latency_ms += simulation::to_milliseconds(request.ended - request.called) /
                        static_cast<double>(whole.requests().size());
    reads += !request.writes;
    stale += request.missed != 0;
  }
  study.stale = double(stale) / std::max(1, reads);
  // A few seconds of traffic may by chance have no stale read although the rules allow one. If they
  // do, the earliest possible read is stale.
  study.linearizable = whole.measured().linearizable && hand_over_from(0, rules, link).fresh &&
                       hand_over_from(1, rules, link).fresh;
  const TwoSites::Measured cut = played(rules, link, Cut::whole).measured();
  study.answered = cut.answered_share();
  study.cut_off = fate_across_cut(rules, link);
  return study;
}

const char* SiteStudy::pacelc() const {
  constexpr const char* letters[2][2] = {{"PC/EL", "PC/EC"}, {"PA/EL", "PA/EC"}};
  return letters[answered == 1][linearizable];
}

}  // namespace distributed::replication
