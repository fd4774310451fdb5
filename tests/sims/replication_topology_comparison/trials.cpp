// Every result of the scorecard: four rows, two switch positions and 32 sets of nodes, which crash before
// the test or at one of three moments in it, which starts it again. The tally works each result out by arithmetic, with no
// messages.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../set_up.hpp"
#include "replication_topology_comparison/model/model.hpp"
#include "replication_topology_comparison/narrator/panel_words.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

using namespace microsims;

namespace {

namespace texts = replication_topology_comparison_texts;
using Ending = TrialResult::Ending;

constexpr const char* scorecard_sim = "replication-topology-comparison";

// In milliseconds: before the test, before any request arrives, between a nearby leader's answer and its
// copies, and after those.
constexpr int crash_times[] = {0, 5, 21, 61};

// Nodes are numbered from 1, as on screen.
struct Conditions {
  TrialKind row;
  bool is_switched;
  std::vector<int> live;

  bool is_up(int node) const { return std::count(live.begin(), live.end(), node) > 0; }
  int count() const { return static_cast<int>(live.size()); }
  bool waits() const { return row == TrialKind::latency && is_switched; }
  bool is_in_tokyo() const { return row == TrialKind::geography && !is_switched; }

  int from_client(int node) const {
    constexpr int one_city[] = {10, 12, 14, 16, 18};
    constexpr int tokyo[] = {90, 92, 10, 12, 14};
    constexpr int new_york[] = {10, 12, 90, 92, 94};
    if (row != TrialKind::geography) return one_city[node - 1];
    return is_switched ? new_york[node - 1] : tokyo[node - 1];
  }
  /// When a leader has a write that was sent at 0, and enough acknowledgments.
  int answers_at(int leader) const {
    if (!waits()) return from_client(leader);
    std::vector<int> hops;
    for (const int node : live) hops.push_back(std::abs(node - leader));
    std::ranges::sort(hops);
    return from_client(leader) + 2 * (12 + 2 * hops[2]);
  }

  const char* position() const {
    constexpr const char* positions[][2] = {{"alone", "majority"},
                                            {"own-writes", "stale"},
                                            {"last-write-wins", "merge"},
                                            {"tokyo", "new-york"}};
    return positions[static_cast<int>(row)][is_switched];
  }
  const char* switch_id() const { return waits() ? "replication" : texts::switch_of(row).id; }
  std::string query() const {
    std::string text = phrase({"?", switch_id(), "=", position()});
    for (int node = 1; node <= 5; ++node) {
      if (!is_up(node)) append(text, {"&node-", node, "=false"});
    }
    return phrase({text, "&test=", texts::switch_of(row).test});
  }
};

std::vector<Conditions> all_conditions() {
  std::vector<Conditions> all;
  for (const TrialKind row : all_trials) {
    for (int bits = 0; bits < 64; ++bits) {
      all.push_back({row, bits % 2 == 1, {}});
      for (int node = 1; node <= 5; ++node) {
        if ((bits >> node) % 2 == 0) all.back().live.push_back(node);
      }
    }
  }
  return all;
}

struct Tally {
  Ending ending = TrialResult::answered;
  int latency = 0;
  int missing = 0;
};

Tally tally_single_write(const Conditions& given) {
  if (!given.is_up(1) && given.count() < 3) return {TrialResult::no_leader};
  if (given.waits() && given.count() < 3) return {TrialResult::too_few_nodes};
  const int leader = given.live.front();
  const int failover = given.is_up(1) ? 0 : 2000;
  return {.latency = failover + given.answers_at(leader) + given.from_client(leader)};
}

Tally tally_multi_write(const Conditions& given) {
  const int home = given.is_in_tokyo() ? 3 : 1;
  const int taker = given.is_up(home) ? home : 4 - home;
  if (!given.is_up(taker)) return {TrialResult::no_leader};
  if (given.waits() && given.count() < 3) return {TrialResult::too_few_nodes};
  return {.latency = given.answers_at(taker) + given.from_client(taker)};
}

Tally tally_quorum_write(const Conditions& given) {
  if (given.count() < 3) return {TrialResult::too_few_nodes};
  std::vector<int> round_trips;
  for (const int node : given.live) round_trips.push_back(2 * given.from_client(node));
  std::ranges::sort(round_trips);
  return {.latency = round_trips[2]};
}

Tally tally_availability(const Conditions& given, Topology topology) {
  if (given.row == TrialKind::reads && given.is_switched && given.count() > 0) return {};
  if (topology == Topology::leaderless && given.count() < 3) return {TrialResult::too_few_nodes};
  if (topology == Topology::multi_leader && !given.is_up(1) && !given.is_up(3))
    return {TrialResult::no_leader};
  if (topology == Topology::single_leader && !given.is_up(1) && given.count() < 3)
    return {TrialResult::no_leader};
  if (given.row == TrialKind::reads) return {};
  const bool has_two_writers =
      topology == Topology::leaderless ||
      (topology == Topology::multi_leader && given.is_up(1) && given.is_up(3));
  if (!has_two_writers) return {TrialResult::ordered};
  if (given.is_switched) return {TrialResult::merged};
  return {TrialResult::overwritten, 0, 100};
}

int tally_busiest(const Conditions& given, Topology topology) {
  if (given.is_switched) return 1 + 9 / given.count();
  if (topology == Topology::leaderless) return 1 + 29 / given.count();
  return topology == Topology::multi_leader && given.is_up(1) && given.is_up(3) ? 5 : 10;
}

void run_trial(ReplicationTopologyComparison& sim, const Conditions& given, int crash_at) {
  play::set(sim, given.switch_id(), given.position());
  if (crash_at > 0) play::press(sim, trial_button(given.row));
  sim.wait(Milliseconds{crash_at * slow_motion});
  for (int node = 1; node <= 5; ++node) {
    if (!given.is_up(node)) play::set(sim, node_id(node - 1), "false");
  }
  if (crash_at == 0) play::press(sim, trial_button(given.row));
  sim.advance(play::long_enough);
}

// A result must match the messages and what the live nodes hold.
void check_against_run(const ReplicationTopologyComparison& sim, const Conditions& given,
                       Topology topology, const TrialResult& result) {
  int busiest = 0;
  for (const NodeId node : World::all) {
    const auto& messages = sim.record().messages();
    const auto reads = std::count_if(messages.begin(), messages.end(), [&](const Message& each) {
      return each.number > sim.record().last_hidden_message() &&
             each.to == Clusters::lane(topology, node) && each.fate == Delivery::arrived;
    });
    if (given.row == TrialKind::reads && given.is_up(1))
      busiest = std::max(busiest, static_cast<int>(reads));
    const bool is_replica =
        sim.clusters().of(topology).role(node) == distributed::replication::Role::replica;
    if (given.row == TrialKind::conflicts && result.is_answered() && sim.is_up(node) && !is_replica)
      CHECK(sim.clusters().value(topology, node) ==
            phrase({sim.ledger(topology).total(DepositFate::kept)}));
  }
  if (given.row == TrialKind::reads && given.is_up(1)) CHECK(result.busiest == busiest);
}

void check_words(const ReplicationTopologyComparison& sim, const Conditions& given) {
  const auto [single, multi, peers] = sim.results();
  const auto kept = [&](Topology topology) {
    return sim.ledger(topology).total(DepositFate::kept);
  };
  const std::string news = play::narrated(sim).status_line().news;
  INFO(news);
  const std::array endings{single.ending, multi.ending, peers.ending};
  const auto has = [&](Ending ending) {
    return std::count(endings.begin(), endings.end(), ending) > 0;
  };
  const bool is_blocked = has(TrialResult::no_leader) || has(TrialResult::too_few_nodes);
  const bool has_stalled = !given.is_up(1) && given.count() >= 3;
  const std::pair<Text, bool> claims[] = {
      {texts::all_down, given.live.empty()},
      {texts::found_no_leaders, !given.is_up(1) && !given.is_up(3)},
      {texts::found_blocked, is_blocked},
      {texts::found_stalled, has_stalled && single.latency > 2000000},
      {texts::assumes_no_waiting, given.waits() && single.latency > peers.latency},
      {texts::assumes_leaders_wait, single.latency == multi.latency},
      {texts::assumes_same_distance, single.latency < multi.latency},
      {texts::assumes_leader_reads, given.is_switched && single.busiest == peers.busiest},
      {texts::assumes_shared_reads, multi.busiest >= 10},
      {texts::assumes_spare_nodes, peers.busiest >= 10 && given.count() == 3},
      {texts::assumes_two_writers,
       kept(Topology::multi_leader) == 300 && !(given.is_up(1) && given.is_up(3))},
      {texts::assumes_merge,
       kept(Topology::leaderless) == 200 && kept(Topology::multi_leader) == 200},
      {texts::assumes_far_leader, single.latency < 80000},
      {texts::assumes_local_nodes, multi.has_crossed_ocean() || peers.has_crossed_ocean()},
      {texts::found_own_writes, single.busiest == 10 && multi.busiest < 10},
      {texts::found_merged, kept(Topology::leaderless) == 300},
      {texts::found_tokyo, single.has_crossed_ocean() && !peers.has_crossed_ocean()}};
  int made = 0;
  for (const auto& [sentence, is_true] : claims) {
    if (!play::HasSentence(sentence).match(news)) continue;
    CHECK(is_true);
    ++made;
  }
  CHECK(made > 0);
  CHECK(play::narrated(sim).response()->size() <= 220);
}

const ReplicationTopologyComparison& comparison_in(const play::Figure& figure) {
  return play::model_of<ReplicationTopologyComparison>(figure.session());
}

std::vector<bool> marks_in(const play::Figure& figure) {
  std::vector<bool> marks;
  for (const TrialResult& result : comparison_in(figure).results())
    marks.push_back(result.contradicts_rating);
  return marks;
}

// The lines of text from the scorecard's first row down.
std::vector<std::string> scorecard_labels(const play::Figure& figure) {
  const auto first = std::ranges::find(figure.drawn(), texts::score_write_latency.view(),
                                       &Canvas::OccupiedArea::words);
  REQUIRE(first != figure.drawn().end());
  return figure.labels({0, first->box.y, 10000, 10000});
}

std::vector<std::string> textbook_scorecard() {
  std::vector<std::string> words;
  for (const auto& [id, label, ratings] : texts::scores)
    words.insert(words.end(), {label, ratings[0], ratings[1], ratings[2]});
  return words;
}

std::string heard_from(const play::Figure& figure) {
  return play::narrated(figure.session()).response().value_or("");
}

}  // namespace

TEST_CASE("All 1,024 runs of the scorecard match a tally, in the state, the metrics and the words",
          "[replication-topology-comparison][trials]") {
  for (const int crash_at : crash_times) {
    for (const Conditions& given : all_conditions()) {
      INFO(given.query() << ", crashing at " << crash_at << " ms");
      ReplicationTopologyComparison sim{1};
      run_trial(sim, given, crash_at);
      REQUIRE_FALSE(sim.moving());
      const bool is_timed = microsims::is_timed(given.row);
      const Tally writes[] = {tally_single_write(given), tally_multi_write(given),
                              tally_quorum_write(given)};
      std::string state = play::state(sim);
      int losses = 0;
      for (const Topology topology : all_topologies) {
        INFO(id_of(topology));
        const auto index = static_cast<std::size_t>(topology);
        const TrialResult result = sim.results()[index];
        check_against_run(sim, given, topology, result);
        if (result.ending == TrialResult::overwritten) ++losses;
        state.erase(0, state.find("\"result\":") + 1);
        CHECK(state.starts_with(phrase({"result\":\"", texts::endings[result.ending]})));

        const Tally tally = is_timed ? writes[index] : tally_availability(given, topology);
        CHECK(std::string{texts::endings[result.ending]} == texts::endings[tally.ending]);
        if (!result.is_answered()) continue;
        if (given.row == TrialKind::conflicts)
          CHECK(sim.ledger(topology).total(DepositFate::kept) == 300 - tally.missing);
        if (given.row == TrialKind::reads) CHECK(result.busiest == tally_busiest(given, topology));
        if (!is_timed) continue;
        CHECK(result.latency == distributed::simulation::milliseconds(tally.latency));
        CHECK(find_metric(sim.measured(topology), "clientLatencyMs").value == tally.latency);
      }
      // With a design blocked, one acknowledged deposit can still lose to an unacknowledged one.
      const TrialResults results = sim.results();
      if (results[0].is_answered() && results[1].is_answered() && results[2].is_answered())
        CHECK(find_metric(sim.metrics(), "lostWrites").value == losses);
      check_words(sim, given);
    }
  }
}

TEST_CASE(
    "The smallest and largest boards show each result and reason, and only the twelve ratings in "
    "the scorecard",
    "[replication-topology-comparison][trials]") {
  for (const Conditions& given : all_conditions()) {
    if (given.count() < 5 && given.live != std::vector{3, 5} &&
        given.live != std::vector{2, 3, 4, 5})
      continue;
    for (const ImVec2 size : {ImVec2{335, 352}, {390, 560}, {600, 336}, {1000, 760}}) {
      play::Figure figure{scorecard_sim, given.query(), size};
      figure.wait(play::long_enough);
      INFO(given.query() << " at " << size.x);
      CHECK(figure.shows(texts::scores[static_cast<int>(given.row)].label));
      for (const Option& option : figure.session().find(given.switch_id())->options)
        CHECK(figure.shows(option.label));
      CHECK(scorecard_labels(figure) == textbook_scorecard());
      for (const Topology topology : all_topologies) {
        const auto words = topology_sim::panel_words(comparison_in(figure), topology);
        INFO(words.headline.in_short << ": " << words.reason);
        CHECK((figure.shows(words.headline.in_full) || figure.shows(words.headline.in_short)));
        CHECK(figure.shows(words.reason));
      }
    }
  }
}

TEST_CASE("Where a run contradicts a rating, the status line says when the rating holds",
          "[replication-topology-comparison][trials]") {
  using Marks = std::vector<bool>;
  play::Figure figure{scorecard_sim};
  for (const auto& [moves, row, marks, sentence] :
       {std::tuple{"test-latency", TrialKind::latency, Marks{false, true, false},
                   texts::assumes_leaders_wait},
        {"two-leaders=wait", TrialKind::latency, Marks{false, false, false},
         texts::found_leaders_wait},
        {"replication=majority", TrialKind::latency, Marks{true, false, false},
         texts::assumes_no_waiting},
        {"replication=asynchronous,test-reads", TrialKind::reads, Marks{false, false, false},
         texts::found_own_writes},
        {"reads-see=stale", TrialKind::reads, Marks{true, false, false},
         texts::assumes_leader_reads},
        {"test-conflicts", TrialKind::conflicts, Marks{false, false, true}, texts::assumes_merge},
        {"conflicts=merge", TrialKind::conflicts, Marks{false, false, true}, texts::found_merged},
        {"conflicts=ask", TrialKind::conflicts, Marks{false, false, false}, texts::found_exposed},
        {"test-geography", TrialKind::geography, Marks{false, false, false}, texts::found_tokyo},
        {"ben-in=new-york", TrialKind::geography, Marks{true, false, true},
         texts::assumes_local_nodes}}) {
    INFO(moves);
    figure.use(moves);
    figure.settle();
    CHECK(comparison_in(figure).trial() == row);
    CHECK(marks_in(figure) == marks);
    CHECK_THAT(figure.said(), play::HasSentence(sentence));
  }
}

TEST_CASE("A crash repeats the test on screen, and its failover happens only once",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim, "?test=latency"};
  const auto latency_in = [&](Topology topology) {
    const TrialResults results = comparison_in(figure).results();
    return results[static_cast<std::size_t>(topology)].latency / 1000;
  };
  figure.settle();
  figure.tap("node-1");
  figure.wait(1);
  CHECK(figure.said() == texts::leader_missing.view());
  figure.settle();
  CHECK(figure.said() == texts::found_stalled.view());
  CHECK(latency_in(Topology::single_leader) == 2024);
  CHECK_THAT(heard_from(figure), play::HasSentence(texts::elected, {{"node", "Node 2"}}));
  for (const auto& [move, latency] : {std::pair{"test-latency", 24},
                                      {"replication=majority", 56},
                                      {"test-latency", 56},
                                      {"node-1=true", 52}}) {
    figure.use(move);
    CHECK(comparison_in(figure).clusters().single().leader() == 1);
    figure.settle();
    CHECK(latency_in(Topology::single_leader) == latency);
  }
  figure.use("node-1=false,node-3=false,node-4=false");
  figure.settle();
  for (const TrialResult& result : comparison_in(figure).results()) CHECK(result.is_blocked());
}

TEST_CASE("A row's switch also applies to Simulate Write",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim, "?replication=semi-synchronous&test=latency"};
  figure.tap("replication=majority");
  figure.use("simulate-write");
  figure.wait(0.3);
  figure.tap("node-1");
  figure.settle();
  CHECK(comparison_in(figure).ledger(Topology::single_leader).balance(1) == 100);
}

TEST_CASE("Leaders that wait for each other take a second round trip, and need each other",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim, "?test=latency"};
  figure.tap("two-leaders=wait");
  figure.settle();
  CHECK(comparison_in(figure).results()[1].latency ==
        distributed::simulation::milliseconds(2 * 10 + 2 * 16));
  CHECK(figure.shows(texts::why_both_leaders));
  figure.tap("node-3");
  figure.settle();
  CHECK(figure.shows(texts::why_needs_both_leaders));
  CHECK_THAT(figure.said(),
             play::HasSentence(texts::found_blocked, {{"names", texts::topology_multi_leader}}));
}

TEST_CASE("Leaders that don't wait never confirm Multi-Leader's write latency",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim, ""};
  figure.use("node-1=false");
  figure.settle();
  figure.use("test-latency");
  figure.settle();
  CHECK(figure.said() == texts::assumes_same_distance.view());
  CHECK(marks_in(figure) == std::vector{false, true, false});
}

TEST_CASE("A stale replica doesn't seem to contradict a result without loss",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim, "?node-1=false&test=conflicts", play::phone_figure};
  figure.settle();
  CHECK(topology_sim::panel_words(comparison_in(figure), Topology::multi_leader).reason ==
        fill(texts::why_survived, {{"copies", 3}, {"live", 4}}));
  CHECK_FALSE(figure.shows(
      fill(texts::balance_range, {{"least", dollars_text(0)}, {"most", dollars_text(300)}})));
}

TEST_CASE("A node with two versions shows both", "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim, "?conflicts=ask&test=conflicts"};
  figure.settle();
  CHECK(std::ranges::count(figure.labels(), "$100") == 10);
  CHECK(std::ranges::count(figure.labels(), "$200") == 10);
}

TEST_CASE("Leaderless doesn't claim to show users their own writes unless its quorums overlap",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim, "?r=2&test=reads"};
  figure.settle();
  CHECK(figure.said() == texts::found_no_overlap.view());
  CHECK(figure.shows(texts::why_changed_leader));
}

TEST_CASE("A crash acts on Simulate Write's run, and starts no test",
          "[replication-topology-comparison][trials]") {
  for (const auto& [seconds, sentence] :
       {std::pair{0.03, texts::answered_after_failover}, {0.3, texts::lost_for_good}}) {
    play::Figure figure{scorecard_sim};
    figure.use("simulate-write");
    figure.wait(seconds);
    figure.tap("node-1");
    figure.settle();
    CHECK_FALSE(comparison_in(figure).trial());
    CHECK_THAT(figure.said(), play::HasSentence(sentence));
    CHECK_THAT(heard_from(figure), play::HasSentence(texts::elected, {{"node", "Node 2"}}));
  }
}

TEST_CASE("The tests and Simulate Write follow the same settings",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim, "?w=2&topology=leaderless"};
  for (const char* moves :
       {"test-latency", "node-1=false,node-2=false,node-3=false,test-latency", "simulate-write"}) {
    figure.use(moves);
    figure.settle();
    CHECK(comparison_in(figure).clusters().leaderless().writes().back().confirmed);
    CHECK(comparison_in(figure).clusters().leaderless().targets().size() == 2);
  }
  CHECK_THAT(heard_from(figure),
             play::HasSentence(texts::spoken_receivers, {{"nodes", node_names({3, 4}, true)}}));

  play::Figure siblings{scorecard_sim, "?conflicts=ask&replication=synchronous&test=conflicts"};
  siblings.settle();
  CHECK(siblings.shows(texts::why_two_versions_short));
  siblings.use("test-latency");
  siblings.settle();
  CHECK(siblings.shows(fill(texts::why_copies, {{"mode", texts::mode_synchronous}})));
}

TEST_CASE("A row's ratings and setup are spoken when it is chosen, and the summary has its results",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim};
  figure.use("test-conflicts");
  CHECK_THAT(heard_from(figure), play::HasSentence(texts::spoken_ratings, {{"multi", "Required"}}));
  CHECK_THAT(heard_from(figure), play::HasSentence(texts::testing_conflicts));
  figure.settle();
  const SummaryTable table = play::narrated(figure.session()).summary().table;
  REQUIRE(table.rows.size() == 4);
  CHECK(table.rows[2] ==
        std::vector<std::string>{"Conflict handling", "None needed", "Required", "Quorum-based"});
  CHECK_THAT(play::narrated(figure.session()).describe(),
             play::HasSentence(texts::told_outcome, {{"topology", texts::topology_leaderless},
                                                     {"headline", "$100 of $300 lost"}}));
}

TEST_CASE("Every amount follows the deposits that a URL sets",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim, "?deposit=35&second-deposit=460"};
  figure.check = [&] {
    const std::string words = figure.said() + play::narrated(figure.session()).describe();
    for (const char* amount : {"$100", "$200", "$300"}) {
      CHECK(words.find(amount) == std::string::npos);
      CHECK_FALSE(figure.shows(amount));
    }
  };
  for (const auto& [moves, label] : {std::pair{"simulate-write", "$35 deposited"},
                                     {"test-conflicts", "$35 of $495 lost"},
                                     {"conflicts=merge", "No loss: $495"}}) {
    figure.use(moves);
    figure.settle();
    CHECK(figure.shows(label));
  }
  CHECK(figure.session().model().controls().validate_text("deposit", "0"));
  CHECK(figure.session().model().controls().validate_text("second-deposit", "500"));
}
