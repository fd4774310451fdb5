// Every result of the scorecard: four rows, two switch positions and 32 sets of nodes, which crash before
// the test or at one of three moments in it. The tally works each result out by arithmetic, with no
// messages.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../set_up.hpp"
#include "replication_topology_comparison/model/model.hpp"
#include "replication_topology_comparison/narrator/trial_words.hpp"
#include "stage/model/words.hpp"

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
  int crash_at = 0;

  bool is_up(int node) const { return std::count(live.begin(), live.end(), node) > 0; }
  /// Whether the node is still up at this time.
  bool lasts(int node, int until) const { return is_up(node) || until < crash_at; }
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
  int apart(int a, int b) const {
    if (a == b) return 0;
    return row == TrialKind::geography && (a < 3) != (b < 3) ? 94 : 14;
  }
  /// When a leader has a write that was sent at 0, and enough acknowledgments.
  int answers_at(int leader) const { return from_client(leader) + (waits() ? 28 : 0); }

  std::string query() const {
    const texts::RowSwitch& control = texts::switch_of(row);
    std::string text = phrase({"?", control.id, "=", control.positions[is_switched].id});
    for (int node = 1; node <= 5; ++node) {
      if (!is_up(node)) append(text, {"&node-", node, "=false"});
    }
    return phrase({text, "&test=", control.test});
  }
};

std::vector<Conditions> all_conditions(int crash_at) {
  std::vector<Conditions> all;
  for (const TrialKind row : all_trials) {
    for (int bits = 0; bits < 64; ++bits) {
      all.push_back({row, bits % 2 == 1, {}, crash_at});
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
  const int sent = given.answers_at(1);
  if (!given.lasts(1, sent)) {
    if (given.count() < 3) return {TrialResult::no_leader};
    const int heir = given.live.front();
    return {.latency = given.crash_at + 2000 + given.answers_at(heir) + given.from_client(heir)};
  }
  if (given.waits() && given.count() < 3 && given.crash_at < sent)
    return {TrialResult::too_few_nodes};
  Tally tally{given.count() < 3 ? TrialResult::stranded : TrialResult::lost,
              sent + given.from_client(1)};
  for (const int node : given.live) {
    if (given.lasts(1, given.from_client(1) + given.apart(1, node)))
      tally.ending = TrialResult::answered;
  }
  return tally;
}

Tally tally_multi_write(const Conditions& given) {
  const int home = given.is_in_tokyo() ? 3 : 1;
  const int other = 4 - home;
  const bool is_redirected = !given.lasts(home, given.answers_at(home));
  if (is_redirected && !given.is_up(other)) return {TrialResult::no_leader};
  if (given.waits() && given.count() < 3 && given.crash_at < given.answers_at(home))
    return {TrialResult::too_few_nodes};
  const int taker = is_redirected ? other : home;
  const int start = is_redirected && given.crash_at > 0 ? given.crash_at + 50 : 0;
  Tally tally{.latency = start + given.answers_at(taker) + given.from_client(taker)};
  if (given.is_up(taker)) return tally;
  // It spreads only if a live leader has it. Without one, any live copy is as good as it gets.
  bool is_safe = false;
  for (const int node : given.live) {
    const int via = node < 3 ? 1 : 3;
    const int copied = given.from_client(home) + given.apart(home, via) + given.apart(via, node);
    is_safe |= copied < given.crash_at && (node == other || !given.is_up(other));
  }
  if (!is_safe) tally.ending = TrialResult::stranded;
  return tally;
}

Tally tally_quorum_write(const Conditions& given) {
  std::vector<int> nearest{1, 2, 3, 4, 5};
  if (given.is_in_tokyo()) nearest = {3, 4, 5, 1, 2};
  std::vector<int> acks;
  bool has_live_copy = false;
  for (std::size_t i = 0; i < nearest.size() && acks.size() < 3; ++i) {
    const int node = nearest[i];
    const bool is_stand_in = i >= 3 && given.crash_at > 0;
    if (is_stand_in ? !given.is_up(node) : !given.lasts(node, given.from_client(node))) continue;
    acks.push_back((is_stand_in ? given.crash_at + 50 : 0) + 2 * given.from_client(node));
    has_live_copy |= given.is_up(node);
  }
  if (acks.size() < 3) return {TrialResult::too_few_nodes};
  return {has_live_copy ? TrialResult::answered : TrialResult::stranded,
          *std::max_element(acks.begin(), acks.end())};
}

// For crashes that come before any request has arrived.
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

void run_trial(ReplicationTopologyComparison& sim, const Conditions& given) {
  const texts::RowSwitch& control = texts::switch_of(given.row);
  play::set(sim, control.id, control.positions[given.is_switched].id);
  if (given.crash_at > 0) play::press(sim, trial_button(given.row));
  sim.wait(Milliseconds{given.crash_at * slow_motion});
  for (int node = 1; node <= 5; ++node) {
    if (!given.is_up(node)) play::set(sim, node_id(node - 1), "false");
  }
  if (given.crash_at == 0) play::press(sim, trial_button(given.row));
  sim.advance(play::long_enough);
}

// However late the crashes come, a result must match the messages and what the live nodes hold.
void check_against_run(const ReplicationTopologyComparison& sim, const Conditions& given,
                       Topology topology, const TrialResult& result) {
  int busiest = 0;
  for (const NodeId node : World::all) {
    const auto& messages = sim.record().messages();
    const auto reads = std::count_if(messages.begin(), messages.end(), [&](const Message& each) {
      return each.to == Clusters::lane(topology, node) && each.fate == Delivery::arrived;
    });
    if (given.row == TrialKind::reads && given.is_up(1))
      busiest = std::max(busiest, static_cast<int>(reads));
    const bool is_replica =
        sim.clusters().of(topology).role(node) == distributed::replication::Role::replica;
    if (given.row == TrialKind::conflicts && result.is_answered() && sim.is_up(node) && !is_replica)
      CHECK(sim.clusters().value(topology, node) == phrase({300 - result.missing}));
  }
  if (given.row == TrialKind::reads && given.is_up(1)) CHECK(result.busiest == busiest);
}

void check_words(const ReplicationTopologyComparison& sim, const Conditions& given) {
  const auto& [single, multi, peers] = *sim.results(given.row);
  const std::string news = play::narrated(sim).status_line().news;
  INFO(news);
  const std::array endings{single.ending, multi.ending, peers.ending};
  const auto has = [&](Ending ending) {
    return std::count(endings.begin(), endings.end(), ending) > 0;
  };
  const bool is_blocked = has(TrialResult::no_leader) || has(TrialResult::too_few_nodes);
  const bool has_stalled = !given.is_up(1) && given.count() >= 3;
  const bool has_replica_got_all =
      std::ranges::all_of(sim.clusters().multi().writes(), [&](const auto& write) {
        return std::ranges::any_of(World::all,
                                   [&](NodeId node) { return sim.is_up(node) && write.had(node); });
      });
  const std::pair<Text, bool> claims[] = {
      {texts::all_down, given.live.empty()},
      {texts::found_lost, !given.is_up(1) && single.missing > 0},
      {texts::found_no_leaders, !given.is_up(1) && !given.is_up(3)},
      {texts::found_blocked, is_blocked},
      {texts::found_only_multi_reads,
       single.is_blocked() && peers.is_blocked() && !given.is_up(1) && !given.is_switched},
      {texts::found_no_quorum, given.count() < 3 && !given.waits() && !single.is_blocked()},
      {texts::found_stranded, has(TrialResult::stranded)},
      {texts::found_stranded_multi, multi.ending == TrialResult::stranded && !has_replica_got_all},
      {texts::found_stranded_on_replica,
       multi.ending == TrialResult::stranded && has_replica_got_all},
      {texts::found_stalled, has_stalled && given.row == TrialKind::latency},
      {texts::found_stalled_reads, has_stalled && given.row == TrialKind::reads},
      {texts::found_stalled_ordered, has_stalled && multi.balance == 300 && given.is_up(3)},
      {texts::found_stalled_alone, has_stalled && multi.is_answered() && peers.is_answered()},
      {texts::found_retried, given.count() < 5 && peers.latency > 50000},
      {texts::found_late_failover, !given.is_up(1) && single.latency < 1000000},
      {texts::found_kept_by_waiting, given.waits() && !given.is_up(1) && single.missing == 0},
      {texts::found_survived, !is_blocked && given.count() < 5},
      {texts::found_overwritten, has(TrialResult::overwritten) && single.missing == 0},
      {texts::assumes_no_waiting, given.waits() && single.latency > peers.latency},
      {texts::assumes_leaders_wait, single.latency == multi.latency},
      {texts::assumes_leader_reads, given.is_switched && single.busiest == peers.busiest},
      {texts::assumes_shared_reads, std::max(multi.busiest, peers.busiest) >= 10},
      {texts::assumes_two_writers, multi.balance == 300 && !(given.is_up(1) && given.is_up(3))},
      {texts::assumes_merge, peers.balance == 200 && multi.balance == 200},
      {texts::assumes_far_leader, single.latency < 80000},
      {texts::assumes_near_leader, multi.has_crossed_ocean},
      {texts::assumes_near_quorum, peers.has_crossed_ocean},
      {texts::found_own_writes, single.busiest == 10 && multi.busiest < 10},
      {texts::found_merged, peers.balance == 300},
      {texts::found_tokyo, single.has_crossed_ocean && !peers.has_crossed_ocean}};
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

std::vector<bool> marks_in(const play::Figure& figure, TrialKind row) {
  std::vector<bool> marks;
  for (const TrialResult& result : *comparison_in(figure).results(row))
    marks.push_back(result.contradicts_rating);
  return marks;
}

std::string heard_from(const play::Figure& figure) {
  return play::narrated(figure.session()).response().value_or("");
}

}  // namespace

TEST_CASE("All 1,024 runs of the scorecard match a tally, in the state, the metrics and the words",
          "[replication-topology-comparison][trials]") {
  for (const int crash_at : crash_times) {
    for (const Conditions& given : all_conditions(crash_at)) {
      INFO(given.query() << ", crashing at " << crash_at << " ms");
      ReplicationTopologyComparison sim{1};
      run_trial(sim, given);
      REQUIRE_FALSE(sim.moving());
      const bool is_timed = sim.trial()->is_timed();
      const Tally writes[] = {tally_single_write(given), tally_multi_write(given),
                              tally_quorum_write(given)};
      std::string state = play::state(sim);
      int losses = 0;
      for (const Topology topology : all_topologies) {
        INFO(id_of(topology));
        const auto index = static_cast<std::size_t>(topology);
        const TrialResult& result = (*sim.results(given.row))[index];
        check_against_run(sim, given, topology, result);
        if (result.ending == TrialResult::overwritten) ++losses;
        if (result.ending == TrialResult::lost) losses += result.missing == 300 ? 2 : 1;
        state.erase(0, state.find("\"result\":") + 1);
        CHECK(state.starts_with(phrase({"result\":\"", texts::endings[result.ending]})));
        if (!is_timed && crash_at > 5) continue;

        const Tally tally = is_timed ? writes[index] : tally_availability(given, topology);
        CHECK(std::string{texts::endings[result.ending]} == texts::endings[tally.ending]);
        if (!result.is_answered()) continue;
        if (given.row == TrialKind::conflicts) CHECK(result.missing == tally.missing);
        if (given.row == TrialKind::reads && crash_at == 0)
          CHECK(result.busiest == tally_busiest(given, topology));
        if (!is_timed) continue;
        CHECK(result.latency == distributed::simulation::milliseconds(tally.latency));
        CHECK(find_metric(sim.measured(topology), "clientLatencyMs").value == tally.latency);
      }
      // With a design blocked, one acknowledged deposit can still lose to an unacknowledged one.
      const auto& results = *sim.results(given.row);
      if (results[0].is_answered() && results[1].is_answered() && results[2].is_answered())
        CHECK(find_metric(sim.metrics(), "lostWrites").value == losses);
      check_words(sim, given);
    }
  }
}

TEST_CASE("The smallest and largest boards show each result and reason, and each cell's result",
          "[replication-topology-comparison][trials]") {
  for (const Conditions& given : all_conditions(0)) {
    if (given.count() < 5 && given.live != std::vector{3, 5} &&
        given.live != std::vector{2, 3, 4, 5})
      continue;
    for (const ImVec2 size : {ImVec2{335, 352}, {390, 560}, {600, 336}, {1000, 760}}) {
      play::Figure figure{scorecard_sim, given.query(), size};
      figure.wait(play::long_enough);
      INFO(given.query() << " at " << size.x);
      CHECK(figure.shows(texts::scores[static_cast<int>(given.row)].label));
      for (const Named& position : texts::switch_of(given.row).positions)
        CHECK(figure.shows(position.label));
      for (const Topology topology : all_topologies) {
        const auto& model = comparison_in(figure);
        const topology_sim::ResultWords words = topology_sim::result_words(model, topology);
        const TrialResult& result = (*model.results(given.row))[static_cast<std::size_t>(topology)];
        for (const auto& part : {words.headline, words.reason}) {
          INFO(part.in_short);
          CHECK((figure.shows(part.in_full) || figure.shows(part.in_short)));
        }
        // A whole label, because the panel's headline contains the same value.
        const auto cell = topology_sim::cell_text(given.row, result);
        INFO(cell.in_short);
        CHECK(std::ranges::any_of(figure.labels(), [&](const std::string& label) {
          return label == cell.in_full || label == cell.in_short ||
                 label == fill(texts::cell_here, {{"result", cell.in_full}});
        }));
      }
    }
  }
}

TEST_CASE("A cell is marked where the run contradicts its rating, and the status line says why",
          "[replication-topology-comparison][trials]") {
  using Marks = std::vector<bool>;
  play::Figure figure{scorecard_sim};
  for (const auto& [moves, row, marks, sentence] :
       {std::tuple{"test-latency", TrialKind::latency, Marks{false, true, false},
                   texts::assumes_leaders_wait},
        {"leader-waits=yes", TrialKind::latency, Marks{true, false, false},
         texts::assumes_no_waiting},
        {"test-reads", TrialKind::reads, Marks{false, false, false}, texts::found_own_writes},
        {"reads-see=stale", TrialKind::reads, Marks{true, false, false},
         texts::assumes_leader_reads},
        {"test-conflicts", TrialKind::conflicts, Marks{false, false, true}, texts::assumes_merge},
        {"on-conflict=merge", TrialKind::conflicts, Marks{false, false, true}, texts::found_merged},
        {"test-geography", TrialKind::geography, Marks{false, false, false}, texts::found_tokyo},
        {"ben-in=new-york", TrialKind::geography, Marks{true, false, true},
         texts::assumes_near_quorum}}) {
    INFO(moves);
    figure.use(moves);
    figure.settle();
    CHECK(marks_in(figure, row) == marks);
    for (std::size_t i = 0; i < marks.size(); ++i) {
      const Text rating = texts::scores[static_cast<int>(row)].ratings[i];
      if (marks[i]) CHECK(figure.shows(fill(texts::rating_in_doubt, {{"rating", rating}})));
    }
    CHECK_THAT(figure.said(), play::HasSentence(sentence));
  }
  for (const TrialKind row : all_trials) CHECK(comparison_in(figure).results(row));
  figure.use("node-5=false");
  CHECK_FALSE(comparison_in(figure).results(TrialKind::latency));
  CHECK(figure.shows(texts::test_again));
}

TEST_CASE("A crash after a test takes a failover, which the next run counts",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim};
  figure.use("test-latency");
  figure.settle();
  figure.tap("node-1");
  figure.wait(1);
  CHECK(comparison_in(figure).clusters().single().leader() == 0);
  CHECK(figure.said() == texts::testing_failover.view());
  figure.settle();
  CHECK_THAT(heard_from(figure), play::HasSentence(texts::found_late_failover, {{"node", 2}}));
  figure.follow_link();
  figure.settle();
  CHECK(figure.said() == texts::found_stalled.view());
  CHECK(figure.shows(texts::why_other_leader));
  CHECK(marks_in(figure, TrialKind::latency) == std::vector{true, false, false});
  CHECK_THAT(heard_from(figure), play::HasSentence(texts::elected, {{"node", "Node 2"}}));
}

TEST_CASE("After a test, the status line answers a replica's crash and its restart",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim, "?test=latency"};
  figure.settle();
  for (const Text sentence : {texts::found_survived, texts::found_restarted}) {
    figure.tap("node-5");
    figure.settle();
    CHECK_THAT(figure.said(), play::HasSentence(sentence, {{"node", 5}}));
  }
}

TEST_CASE("Leaderless doesn't claim to show users their own writes unless its quorums overlap",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim, "?r=2&test=reads"};
  figure.settle();
  CHECK(figure.said() == texts::found_no_overlap.view());
  CHECK(figure.shows(texts::why_changed_leader));
}

TEST_CASE("A leader that waits for replicas keeps the write that the dare loses",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim};
  for (const char* move : {"dare", "leader-waits=yes", "node-1=false"}) {
    figure.use(move);
    figure.settle();
  }
  CHECK_THAT(figure.said(), play::HasSentence(texts::found_kept_by_waiting, {{"node", 2}}));
}

TEST_CASE("The dare waits for a crash, and only the leader's loses the write",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim};
  figure.use("test-latency");
  figure.settle();
  figure.follow_link();
  figure.wait(play::long_enough);
  CHECK_THAT(figure.said(), play::HasSentence(texts::dare_open));
  figure.tap("node-5");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(texts::dare_missed));
  figure.accept_invitation();
  CHECK(figure.said() == texts::dare_won.view());
  const auto& [single, multi, peers] = *comparison_in(figure).results(TrialKind::latency);
  CHECK(single.ending == TrialResult::lost);
  CHECK(multi.ending == TrialResult::stranded);
  CHECK(peers.ending == TrialResult::answered);
  CHECK(find_metric(comparison_in(figure).metrics(), "lostWrites").value == 1.);
  CHECK(figure.shows(fill(texts::why_survived, {{"count", 3}})));
  CHECK(live_copies(comparison_in(figure).clusters(), Topology::leaderless) == 3);

  figure.tap("node-1");
  figure.tap("node-5");
  figure.settle();
  CHECK(figure.said() == texts::found_lost_for_good.view());
  const TrialResults& after = *comparison_in(figure).results(TrialKind::latency);
  CHECK(after[0].ending == TrialResult::lost);
  CHECK(after[1].ending == TrialResult::answered);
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
  CHECK(siblings.shows(texts::why_two_versions));
  siblings.use("test-latency");
  siblings.settle();
  CHECK(siblings.shows(fill(texts::why_copies, {{"count", 5}})));
}

TEST_CASE("The conflict test is slow enough to follow",
          "[replication-topology-comparison][trials]") {
  ReplicationTopologyComparison sim{1};
  play::press(sim, "test-conflicts");
  double seconds = 0;
  for (; sim.moving(); sim.run(5ms)) seconds += 0.005 / sim.time_scale();
  CHECK(seconds > 6);
  CHECK(seconds < 15);
}

TEST_CASE("A row's ratings and setup are spoken when it is chosen, and the table has its results",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim};
  figure.use("test-conflicts");
  CHECK_THAT(heard_from(figure), play::HasSentence(texts::spoken_ratings, {{"multi", "Required"}}));
  CHECK(heard_from(figure).ends_with(texts::testing_conflicts.view()));
  figure.settle();
  const SummaryTable table = play::narrated(figure.session()).summary().table;
  REQUIRE(table.rows.size() == 4);
  CHECK(table.rows[2][1] == "None needed; measured: No loss");
  CHECK(table.rows[2][3] == "Quorum-based, but measured: $100 lost");
}

TEST_CASE("After the last row, a listener is offered its switch once",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim};
  const auto response_to = [&](const char* command) {
    figure.use(command);
    figure.wait(play::long_enough);
    return heard_from(figure);
  };
  const play::HasSentence offer{texts::spoken_switch, {{"position", "New York"}}};
  for (const char* row : {"test-latency", "test-conflicts", "test-reads"}) response_to(row);
  CHECK(offer.match(response_to("test-geography")));
  CHECK_FALSE(offer.match(response_to("ben-in=new-york")));
}
