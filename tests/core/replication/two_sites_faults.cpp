#include <algorithm>

#include "../simulation/seeds.hpp"
#include "history/linearizability.hpp"
#include "replication/two_sites.hpp"
#include "text/phrase.hpp"

namespace two_sites_faults {

using namespace distributed;
using namespace distributed::replication;
using simulation::Draw, simulation::Harness, simulation::milliseconds;
using Sites = TwoSites;

SiteRules any_rules(Draw& draw) {
  return {draw.one_of("writes", {Needs::majority, Needs::site}),
          draw.one_of("reads", {Needs::majority, Needs::site}),
          draw.one_of("otherwise", {Otherwise::error, Otherwise::waits, Otherwise::site})};
}

// Whether `value` is `earlier`, or follows it through other writes and merges.
bool includes(const TwoSites& sites, std::uint32_t value, std::uint32_t earlier) {
  std::vector<bool> is_included(sites.requests().size() + 1);
  is_included[value] = true;
  std::vector<SiteRequest> writes = sites.requests();
  std::sort(writes.begin(), writes.end(), [](auto& a, auto& b) { return a.version > b.version; });
  for (const SiteRequest& write : writes) {
    if (!write.writes || !is_included[write.value]) continue;
    is_included[write.follows] = is_included[sites.both(write.value).older] = true;
  }
  return is_included[earlier];
}

bool keeps_every_acknowledged_write(const Sites& sites) {
  return std::all_of(sites.requests().begin(), sites.requests().end(),
                     [&](const SiteRequest& write) {
                       const bool is_merge = sites.both(write.value).newer != 0;
                       return !write.writes || is_merge || write.outcome != SiteRequest::ok ||
                              includes(sites, sites.value(0), write.value);
                     });
}

bool is_last_request_ok(const Sites& sites) {
  return sites.requests().back().outcome == SiteRequest::ok;
}

template <typename Configure>
Harness<Sites> harness_with(Configure configure) {
  const auto make = [configure](Draw& draw) {
    Sites sites{1};
    sites.set_link(draw.time("link", {milliseconds(1), milliseconds(5), milliseconds(40)}));
    configure(sites, draw);
    return sites;
  };
  Harness<Sites> harness{make, {.steps = 40}};
  harness.operation(
      "write", [](Sites& sites, Draw& draw) { sites.write(draw.number("client", 0u, 1u)); },
      is_last_request_ok);
  harness.operation(
      "read", [](Sites& sites, Draw& draw) { sites.read(draw.number("client", 0u, 1u)); },
      is_last_request_ok);
  harness.operation("cut", [](Sites& sites, Draw& draw) {
    sites.cut(draw.one_of("kind", {Cut::none, Cut::whole, Cut::one_way, Cut::partial}));
  });
  harness.invalid_call("write as client 2", [](Sites& sites, Draw&) { sites.write(2); });
  harness.invalid_call("read as client 2", [](Sites& sites, Draw&) { sites.read(2); });
  harness.invalid_call("set the link to 0", [](Sites& sites, Draw&) { sites.set_link(0); });
  harness.repair([](Sites& sites, Draw&) { sites.heal(); });
  harness.state([](const Sites& sites) {
    return phrase(
        {sites.requests().size(), " requests, values ", sites.value(0), " and ", sites.value(1)});
  });
  harness.at_rest("every request has ended", [](const Sites& sites) {
    return std::none_of(
        sites.requests().begin(), sites.requests().end(),
        [](const SiteRequest& request) { return request.outcome == SiteRequest::waiting; });
  });
  return harness;
}

TEST_CASE("Two sites settle and agree under random faults and changing rules", "[harness]") {
  Harness<Sites> harness =
      harness_with([](Sites& sites, Draw& draw) { sites.change(any_rules(draw)); });
  harness.operation("change", [](Sites& sites, Draw& draw) { sites.change(any_rules(draw)); });
  harness.operation("set",
                    [](Sites& sites, Draw& draw) { sites.keep_both(draw.flag("keep both")); });
  check_seeds(harness, 200);
}

TEST_CASE("Two sites with majorities are linearizable and lose no write, under random faults",
          "[harness]") {
  Harness<Sites> harness = harness_with([](Sites& sites, Draw& draw) {
    if (draw.flag("random latencies")) {
      const auto latency = simulation::Latency::exponential(milliseconds(1), milliseconds(40));
      sites.set_link(milliseconds(40));
      for (NodeId link = 0; link < 7 * 7; ++link)
        sites.cluster().network().set_latency(link / 7, link % 7, latency);
    }
    sites.change({.otherwise = draw.one_of("otherwise", {Otherwise::error, Otherwise::waits})});
  });
  harness.at_rest("the history is linearizable",
                  [](const Sites& sites) { return history::is_linearizable(sites.history()); });
  harness.at_rest("no acknowledged write is lost", keeps_every_acknowledged_write);
  // A history of refusals would be linearizable too.
  std::size_t requests = 0;
  std::size_t answered = 0;
  harness.at_rest("the answers are counted", [&](const Sites& sites) {
    requests += sites.requests().size();
    for (const SiteRequest& request : sites.requests())
      answered += request.outcome == SiteRequest::ok;
    return true;
  });
  check_seeds(harness, 200);
  CAPTURE(requests);
  CHECK(answered > requests / 3);
}

TEST_CASE("Two sites that keep both writes lose none, under random faults", "[harness]") {
  Harness<Sites> harness = harness_with([](Sites& sites, Draw&) {
    sites.change({.writes = Needs::site, .reads = Needs::site});
    sites.keep_both(true);
  });
  harness.at_rest("no acknowledged write is lost", keeps_every_acknowledged_write);
  check_seeds(harness, 200);
}

TEST_CASE("Two sites don't merge each other's merges") {
  TwoSites sites{1};
  sites.change({.writes = Needs::site});
  sites.keep_both(true);
  sites.write(0);
  sites.write(1);
  sites.advance_to(milliseconds(40));
  sites.write(0);
  sites.advance_to(simulation::seconds(20));
  CHECK(sites.settled());
  for (const std::uint32_t value : {1u, 2u, 3u}) CHECK(includes(sites, sites.value(1), value));
}

}  // namespace two_sites_faults
