#include "replication/two_sites.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <string>

#include "history/linearizability.hpp"
#include "random/distributions.hpp"

using namespace distributed;
using namespace distributed::replication;
using simulation::Latency;
using simulation::milliseconds;
using simulation::never;
using simulation::seconds;

namespace {

constexpr SiteRules cp{Needs::majority, Needs::majority, Otherwise::error};
constexpr SiteRules cp_waits{Needs::majority, Needs::majority, Otherwise::waits};
constexpr SiteRules ap{Needs::site, Needs::site, Otherwise::error};

TwoSites under(const SiteRules& rules, Cut cut = Cut::none) {
  TwoSites sites(1);
  sites.change(rules);
  sites.cut(cut);
  return sites;
}

void rest(TwoSites& sites) {
  sites.advance_to(sites.now() + seconds(2));
}

double took(const SiteRequest& request) {
  return simulation::to_milliseconds(request.ended - request.called);
}

// All requests and answers, from the beginning.
history::History whole_history(const TwoSites& sites) {
  history::History history;
  for (const SiteRequest& request : sites.requests()) {
    const bool ok = request.outcome == SiteRequest::ok;
    if (!ok && (!request.writes || request.version == 0)) continue;
    history.push_back({static_cast<std::uint32_t>(history.size()),
                       request.writes ? history::Operation::write : history::Operation::read, 0,
                       request.value, 2 * request.called + 1,
                       ok ? 2 * request.ended : history::Operation::none});
  }
  return history;
}

std::string kinds(TwoSites& sites) {
  constexpr const char* names[] = {"answered ", "refused ", "overdue ",
                                   "lost ",     "merged ",  "agreed "};
  std::string text;
  for (const SiteEvent& event : sites.take_events()) text += names[event.kind];
  return text;
}

constexpr SiteRules every_rule(int number) {
  return {static_cast<Needs>(number % 2), static_cast<Needs>(number / 2 % 2),
          static_cast<Otherwise>(number / 4)};
}
constexpr int rule_count = 12;

}  // namespace

TEST_CASE("A majority is near the larger site's client and far from the other's", "[replication]") {
  TwoSites sites = under(cp);
  for (const std::uint32_t client : {0, 1}) {
    sites.write(client);
    rest(sites);
    sites.read(client);
    rest(sites);
  }
  const auto& requests = sites.requests();
  // One round trip for a read, two for a write; 81 ms is the published round trip.
  CHECK(took(requests[0]) == 20);
  CHECK(took(requests[1]) == 10);
  CHECK(took(requests[2]) == 162);
  CHECK(took(requests[3]) == 81);
  for (const SiteRequest& request : requests) CHECK(request.outcome == SiteRequest::ok);
  CHECK(requests[3].value == 2);
  CHECK(sites.measured().answered == 4);
  CHECK(sites.settled());
}

TEST_CASE("A client that needs only its own site's answer does not wait, and may read old values",
          "[replication]") {
  TwoSites sites = under(ap);
  sites.write(0);
  sites.advance_to(milliseconds(10));
  CHECK(took(sites.requests()[0]) == 10);
  CHECK(sites.value(0) == 1);
  CHECK(sites.value(1) == 0);
  sites.read(1);
  rest(sites);
  CHECK(sites.requests()[1].value == 0);
  CHECK(sites.requests()[1].missed == 1);
  CHECK_FALSE(sites.measured().linearizable);
  CHECK(sites.value(1) == 1);
}

TEST_CASE(
    "Cut off from the majority, a client is told an error, or waits until the network is whole",
    "[replication]") {
  TwoSites sites = under(cp, Cut::whole);
  for (const std::uint32_t client : {0, 1}) {
    sites.write(client);
    sites.read(client);
    rest(sites);
  }
  using Outcome = SiteRequest::Outcome;
  const auto outcomes = [&] {
    std::vector<Outcome> all;
    for (const SiteRequest& request : sites.requests()) all.push_back(request.outcome);
    return all;
  };
  CHECK(outcomes() == std::vector{Outcome::ok, Outcome::ok, Outcome::error, Outcome::error});
  CHECK(sites.measured().requests == 4);
  CHECK(sites.measured().answered == 2);
  CHECK(sites.measured().linearizable);
  // A refused write is stored nowhere.
  CHECK(sites.value(1) == 0);
  CHECK(sites.settled());

  sites = under(cp_waits, Cut::whole);
  sites.write(1);
  rest(sites);
  CHECK(outcomes() == std::vector{Outcome::waiting});
  CHECK(sites.measured().requests == 1);
  CHECK(sites.measured().answered == 0);
  CHECK(sites.settled());
  sites.heal();
  rest(sites);
  CHECK(outcomes() == std::vector{Outcome::ok});
  CHECK(sites.value(0) == 1);
  CHECK(kinds(sites) == "overdue answered ");
}

TEST_CASE("Both sites answer alone and diverge; healed, the later write wins and the other is lost",
          "[replication]") {
  TwoSites sites = under(ap, Cut::whole);
  sites.write(0);
  sites.write(0);
  rest(sites);
  sites.write(1);
  rest(sites);
  CHECK(sites.value(0) == 2);
  CHECK(sites.value(1) == 3);
  CHECK(sites.measured().answered == 3);
  CHECK(kinds(sites) == "answered answered answered ");
  sites.heal();
  rest(sites);
  CHECK(sites.value(0) == 3);
  const auto events = sites.take_events();
  REQUIRE(events.size() == 2);
  CHECK(events[0].kind == SiteEvent::lost);
  CHECK(events[0].value == 2);
  CHECK(events[0].other == 3);
  CHECK(events[1].kind == SiteEvent::agreed);
}

TEST_CASE("Both writes can be kept: the client whose write would be lost writes both",
          "[replication]") {
  TwoSites sites = under(ap, Cut::whole);
  sites.keep_both(true);
  sites.write(0);
  sites.write(1);
  rest(sites);
  sites.heal();
  rest(sites);
  CHECK(sites.value(0) == 3);
  CHECK(sites.value(1) == 3);
  CHECK(sites.both(3).older == 1);
  CHECK(sites.both(3).newer == 2);
  CHECK(sites.both(2).older == 0);
  // A site that only lacks what the other has written has nothing to keep.
  sites.cut(Cut::whole);
  sites.write(1);
  rest(sites);
  sites.heal();
  rest(sites);
  CHECK(sites.value(0) == 4);
  CHECK(sites.requests().size() == 4);
}

TEST_CASE("If one node is linked to all others, both clients have a majority despite the cut",
          "[replication]") {
  TwoSites sites = under(cp, Cut::partial);
  for (int i = 0; i < 4; ++i) {
    sites.write(i % 2);
    rest(sites);
    sites.read(1 - i % 2);
    rest(sites);
  }
  CHECK(sites.measured().answered == 8);
  CHECK(sites.measured().linearizable);

  // Without a majority rule, that node passes the writes on.
  sites = under(ap, Cut::partial);
  sites.write(0);
  sites.advance_to(milliseconds(40));
  CHECK(sites.value(1) == 0);
  rest(sites);
  CHECK(sites.value(1) == 1);
}

TEST_CASE("A cut in one direction is enough to be without a majority", "[replication]") {
  TwoSites sites = under(cp, Cut::one_way);
  sites.write(0);
  sites.read(1);
  rest(sites);
  CHECK(sites.requests()[0].outcome == SiteRequest::ok);
  CHECK(sites.requests()[1].outcome == SiteRequest::error);
  // What the larger site writes gets through, what the other writes does not.
  sites = under(ap, Cut::one_way);
  sites.write(0);
  rest(sites);
  CHECK(sites.value(1) == 1);
  sites.write(1);
  rest(sites);
  CHECK(sites.value(0) == 1);
}

TEST_CASE("No later read misses what one client has read, even while it is still being written",
          "[replication]") {
  TwoSites sites = under(cp);
  sites.cluster().set_anti_entropy_interval(never);
  sites.write(0);
  sites.advance_to(milliseconds(10));  // it has asked, and stores
  // Only node 4 gets it in time.
  for (const auto& pulse : sites.cluster().in_flight()) {
    if (pulse.to < TwoSites::nodes && pulse.to != TwoSites::larger) {
      sites.cluster().delay(pulse.id, seconds(1));
    }
  }
  sites.advance_to(milliseconds(60));
  sites.read(1);
  const auto& requests = sites.requests();
  while (requests[1].outcome == SiteRequest::waiting) sites.advance_to(sites.next_event());
  CHECK(requests[1].value == 1);
  CHECK(requests[0].outcome != SiteRequest::ok);
  sites.read(0);
  sites.advance_to(sites.now() + milliseconds(100));
  CHECK(requests[2].value == 1);
  CHECK(sites.measured().linearizable);
}

TEST_CASE("While the network is cut, no rules answer everybody and stay linearizable",
          "[replication]") {
  constexpr int longest = 4;
  int schedules = 0, impossible = 0;
  for (int rule = 0; rule < rule_count; ++rule) {
    bool always_both = true;
    for (int length = 1; length <= longest; ++length) {
      // Each request has three bits: its client, whether it writes, whether it waits for the others.
      for (int schedule = 0; schedule < 1 << (3 * length); ++schedule) {
        TwoSites sites = under(every_rule(rule), Cut::whole);
        for (int i = 0; i < length; ++i) {
          const int bits = schedule >> (3 * i);
          if (bits & 4) sites.advance_to(sites.now() + seconds(1));
          const auto client = static_cast<std::uint32_t>(bits & 1);
          bits & 2 ? sites.write(client) : sites.read(client);
        }
        sites.advance_to(sites.now() + seconds(1));
        ++schedules;
        const bool available = sites.measured().answered == length;
        const bool consistent = history::is_linearizable(whole_history(sites));
        CHECK(consistent == sites.measured().linearizable);
        always_both = always_both && available && consistent;
        // Written and answered at one site, then read at the other, with no write since.
        const auto& requests = sites.requests();
        const auto told = [&](const SiteRequest& read) {
          return std::any_of(requests.begin(), requests.end(), [&](const SiteRequest& write) {
            if (!write.writes || write.client == read.client || write.ended >= read.called) {
              return false;
            }
            return std::none_of(requests.begin(), requests.end(), [&](const SiteRequest& other) {
              return other.writes && other.client == read.client && other.called < read.ended &&
                     other.ended >= write.called;
            });
          });
        };
        const bool cut_off = std::any_of(requests.begin(), requests.end(), [&](const auto& each) {
          return !each.writes && told(each);
        });
        if (!cut_off) continue;
        ++impossible;
        REQUIRE_FALSE((available && consistent));
      }
    }
    CHECK_FALSE(always_both);
  }
  CHECK(schedules == rule_count * (8 + 64 + 512 + 4096));
  CHECK(impossible > 10'000);
}

// R. J. Lipton and J. S. Sandberg, "PRAM: A Scalable Shared Memory", 1988; H. Attiya and J. L. Welch,
// "Sequential Consistency versus Linearizability", ACM TOCS 12(2), 1994.
TEST_CASE("A write and a read at different sites take the time between them, or the read misses it",
          "[replication]") {
  Generator rng{32};
  double closest = 100;
  int fresh = 0, missed = 0;
  for (int trial = 0; trial < 3000; ++trial) {
    TwoSites sites(rng());
    sites.change(every_rule(trial % rule_count));
    const Time way = milliseconds(uniform_between(rng, 10, 400));
    sites.set_link(way);
    const std::uint32_t writer = uniform_below(rng, 2);
    sites.write(writer);
    while (sites.requests()[0].outcome == SiteRequest::waiting) {
      sites.advance_to(sites.next_event());
    }
    sites.read(1 - writer);
    sites.advance_to(sites.now() + seconds(9));
    const SiteRequest &write = sites.requests()[0], &read = sites.requests()[1];
    REQUIRE(read.outcome == SiteRequest::ok);
    const auto both = double((write.ended - write.called) + (read.ended - read.called));
    if (read.value == write.value) {
      REQUIRE(both >= double(way));
      closest = std::min(closest, both / double(way));
      ++fresh;
    } else {
      CHECK_FALSE(sites.measured().linearizable);
      ++missed;
    }
  }
  CHECK(fresh > 500);
  CHECK(missed > 500);
  CHECK(closest < 3);
}

TEST_CASE("Steady clients write and read for a while, then everything rests", "[replication]") {
  for (const SiteRules& rules : {cp, ap}) {
    TwoSites sites = under(rules);
    sites.steady(seconds(1));
    CHECK_FALSE(sites.settled());
    sites.advance_to(seconds(3));
    CHECK(sites.settled());
    CHECK(sites.requests().size() > 15);
    CHECK(sites.measured().answered == static_cast<int>(sites.requests().size()));
    CHECK(sites.value(0) == sites.value(1));
    CHECK(sites.measured().linearizable == (rules == cp));
  }
}

TEST_CASE("A verdict covers the requests since the network or the rules changed", "[replication]") {
  TwoSites sites = under(ap, Cut::whole);
  sites.write(0);
  rest(sites);
  sites.read(1);
  rest(sites);
  CHECK_FALSE(sites.measured().linearizable);
  sites.heal();
  CHECK(sites.measured().linearizable);
  CHECK(sites.measured().requests == 0);
  rest(sites);
  sites.change(cp);
  // A value that all nodes have is not stale, however long ago it was written.
  for (int i = 0; i < 300; ++i) {
    sites.read(i % 2);
    rest(sites);
    REQUIRE(sites.measured().linearizable);
  }
}
