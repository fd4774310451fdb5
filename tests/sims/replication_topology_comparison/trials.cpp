// All 256 results of the scorecard: four rows, two switch positions and 32 sets of crashed nodes. The
// tally here works each one out by arithmetic, with no messages, and compares it with the picture.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <set>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "replication/leaderless.hpp"
#include "replication_topology_comparison/model.hpp"
#include "replication_topology_comparison/trial_words.hpp"
#include "stage/model/words.hpp"

using namespace microsims;

namespace {

namespace texts = replication_topology_comparison_texts;

constexpr const char* scorecard_sim = "replication-topology-comparison";

// Nodes are numbered from 1, as on screen.
struct Situation {
  TrialKind row;
  bool is_switched;
  std::vector<int> live;

  bool is_up(int node) const { return std::ranges::count(live, node) > 0; }
  int count() const { return static_cast<int>(live.size()); }
  bool waits() const { return row == TrialKind::latency && is_switched; }
  bool is_client_in_tokyo() const { return row == TrialKind::geography && !is_switched; }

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
  std::string query() const {
    const texts::RowSwitch& control = texts::switch_of(row);
    std::string text = phrase({"?", control.id, "=", control.positions[is_switched].id});
    for (int node = 1; node <= 5; ++node) {
      if (!is_up(node)) append(text, {"&node-", node, "=false"});
    }
    return phrase({text, "&test=", control.test});
  }
};

std::vector<Situation> all_situations() {
  std::vector<Situation> all;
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
  std::vector<int> leaders{};
  bool answers = false;
  int latency = 0;
  int copied = 0;
  int reads = 0;  // on all nodes together
  int busiest = 0;
  bool has_conflict = false;
  int balance = 0;

  bool is_far() const { return latency > 160; }
};

void tally_leaders(const Situation& given, const std::vector<std::vector<int>>& groups,
                   Tally& tally) {
  for (const std::vector<int>& group : groups) {
    const auto heir = std::ranges::find_first_of(group, given.live);
    if (heir == group.begin() || (heir != group.end() && given.count() >= 3))
      tally.leaders.push_back(*heir);
  }
  if (tally.leaders.empty() || (given.waits() && given.count() < 3)) return;
  const int taker = given.is_client_in_tokyo() ? tally.leaders.back() : tally.leaders.front();
  std::vector<int> copies;
  for (const int node : given.live) {
    const int leader = node < 3 ? tally.leaders.front() : tally.leaders.back();
    copies.push_back(given.from_client(taker) + given.apart(taker, leader) +
                     given.apart(leader, node));
  }
  std::ranges::sort(copies);
  tally.copied = copies.back();
  tally.answers = true;
  tally.latency = 2 * copies[given.waits() ? 2 : 0];
  tally.has_conflict = tally.leaders.size() == 2;
  tally.reads = 10;
  tally.busiest = tally.has_conflict ? 5 : 10;
}

void tally_quorum(const Situation& given, Tally& tally) {
  if (given.count() < 3) return;
  std::vector<int> links;
  for (const int node : given.live) links.push_back(given.from_client(node));
  std::ranges::sort(links);
  tally = {.answers = true,
           .latency = 2 * links[2],
           .copied = links.back(),
           .reads = 30,
           .busiest = 1 + 29 / given.count(),
           .has_conflict = true};
}

std::array<Tally, 3> tallies_for(const Situation& given) {
  std::array<Tally, 3> all;
  tally_leaders(given, {{1, 2, 3, 4, 5}}, all[0]);
  tally_leaders(given, {{1, 2}, {3, 4, 5}}, all[1]);
  tally_quorum(given, all[2]);
  for (Tally& tally : all) {
    tally.balance = tally.has_conflict && !given.is_switched ? 200 : 300;
    if (given.row != TrialKind::reads || !given.is_switched || given.live.empty()) continue;
    tally.answers = true;
    tally.reads = 10;
    tally.busiest = 1 + 9 / given.count();
  }
  return all;
}

void check_panel(const Situation& given, const Tally& tally, bool is_leaderless,
                 const std::vector<std::string>& labels) {
  std::string all;
  for (const std::string& label : labels) append(all, {label, " "});
  INFO(all);
  const auto shows = [&](Text words, const std::string& value = "0") {
    return all.find(fill(words, {{"value", value}, {"count", given.count()}}) + " ") !=
           std::string::npos;
  };
  if (given.live.empty()) {
    CHECK(shows(texts::why_all_down));
    return;
  }
  const bool lacks_leader = !tally.answers && !is_leaderless && tally.leaders.empty();
  CHECK(shows(texts::result_no_leader) == lacks_leader);
  CHECK(shows(texts::why_no_failover) == lacks_leader);
  CHECK(shows(given.row == TrialKind::reads ? texts::why_no_quorum : texts::why_too_few_copies) ==
        (!tally.answers && !lacks_leader));
  if (!tally.answers) return;
  if (given.row == TrialKind::reads) {
    CHECK(shows(texts::result_busiest, phrase({tally.busiest})));
    CHECK(shows(texts::why_read_quorum) == (tally.reads == 30));
    CHECK(shows(texts::why_one_reader) == (!given.is_switched && tally.leaders.size() == 1));
    std::ptrdiff_t total = 0;
    for (int count = 1; count <= tally.busiest; ++count)
      total += count * std::ranges::count(labels, fill(texts::times_read, {{"count", count}}));
    CHECK(total == tally.reads);
    return;
  }
  if (given.row == TrialKind::conflicts) {
    CHECK(std::ranges::count(labels, dollars_text(tally.balance)) == given.count());
    CHECK(shows(texts::result_lost) == (tally.balance == 200));
    CHECK(shows(texts::why_ordered) == !tally.has_conflict);
    CHECK(shows(texts::why_merged) == (tally.has_conflict && given.is_switched));
    return;
  }
  CHECK(shows(texts::result_acknowledged, ms_text(tally.latency)));
  CHECK(shows(texts::result_copied, ms_text(tally.copied)));
  CHECK(shows(texts::why_replicas) == (given.waits() && !is_leaderless));
  CHECK(shows(is_leaderless ? texts::why_far_quorum : texts::why_far_leader) == tally.is_far());
}

// Each sentence of the status line, and whether it would be true.
std::vector<std::pair<Text, bool>> claims_about(const Situation& given) {
  const auto [single, multi, peers] = tallies_for(given);
  const bool leaders_tie = single.latency == multi.latency;
  const bool quorum_wins = peers.latency < std::min(single.latency, multi.latency);
  const bool reads_tie = single.busiest == multi.busiest && multi.busiest == peers.busiest;
  const bool two_conflict = !single.has_conflict && multi.has_conflict && peers.has_conflict;
  const bool only_single_far = single.is_far() && !multi.is_far() && !peers.is_far();
  const bool has_first_leaders = given.is_up(1) && given.is_up(3);
  const bool is_read = given.row == TrialKind::reads;
  return {{texts::all_down, given.live.empty()},
          {texts::found_async, leaders_tie && single.latency == 2 * given.from_client(1)},
          {texts::found_sync, quorum_wins},
          {texts::found_own_writes, single.busiest == 10 && multi.busiest < 10},
          {texts::found_stale, reads_tie},
          {texts::found_overwritten, two_conflict && peers.balance == 200},
          {texts::found_merged, two_conflict && peers.balance == 300},
          {texts::found_tokyo, only_single_far},
          {texts::found_new_york, !single.is_far() && peers.is_far()},
          {texts::found_failover, given.count() >= 3 && !has_first_leaders},
          {texts::found_leaders_up, has_first_leaders},
          {texts::found_leaders_tie, leaders_tie && peers.answers},
          {texts::found_quorum_fastest, quorum_wins},
          {texts::found_relayed_copy, multi.leaders.size() == 2 && multi.latency > single.latency},
          {texts::found_all_blocked,
           given.waits() && !single.answers && !multi.answers && !peers.answers},
          {texts::found_crowded_quorum, peers.busiest > 6},
          {texts::found_no_spread, reads_tie && single.busiest == 10},
          {texts::found_one_conflict, multi.leaders.size() == 1 && peers.has_conflict},
          {texts::found_two_losses, multi.balance == 200 && peers.balance == 200},
          {texts::found_both_kept, two_conflict && peers.balance == 300},
          {texts::found_single_far, only_single_far},
          {texts::found_quorum_far, peers.is_far()},
          {texts::found_all_near, given.is_client_in_tokyo() && !single.is_far()},
          {texts::found_all_far, single.is_far() && multi.is_far() && peers.is_far()},
          {texts::found_stale_tie, reads_tie && peers.answers},
          {texts::found_lone_leader, !is_read && given.is_up(1) && multi.answers && !peers.answers},
          {texts::found_lone_reader, is_read && multi.answers && !peers.answers},
          {texts::found_only_multi,
           !is_read && !single.answers && multi.leaders == std::vector{3} && !peers.answers},
          {texts::found_no_majority, !given.is_up(1) && !given.is_up(3) && !single.answers &&
                                         !multi.answers && !peers.answers}};
}

std::size_t lines_on_phone(std::string_view sentence) {
  DrawContext context;
  context.set_pixel_ratio(1);
  Tweens tweens;
  Pointer pointer;
  MessageHighlight highlight;
  const Canvas canvas{Canvas::page(), light_theme(), context.fonts(), context.draw_list(),
                      tweens,         pointer,       highlight,       false};
  return canvas.wrap_lines(sentence, 340, TextSize::medium).size();
}

const ReplicationTopologyComparison& comparison_in(const play::Figure& figure) {
  return play::model_of<ReplicationTopologyComparison>(figure.session());
}

}  // namespace

TEST_CASE("All 256 results of the scorecard match a tally, and their sentences are true",
          "[replication-topology-comparison][trials]") {
  std::set<const char*> used;
  const std::vector<Situation> situations = all_situations();
  REQUIRE(situations.size() == 256);
  std::set<std::string> status_lines;
  for (const Situation& given : situations) {
    play::Figure figure{scorecard_sim, given.query()};
    figure.wait(play::long_enough);
    INFO(given.query() << ": " << figure.said());
    const auto& model = comparison_in(figure);
    const auto tallies = tallies_for(given);
    for (std::size_t i = 0; i < tallies.size(); ++i) {
      const float width = play::laptop_figure.x / 3;
      check_panel(given, tallies[i], i == 2,
                  figure.labels({width * static_cast<float>(i), 0, width, play::laptop_figure.y}));
      std::vector<int> leaders;
      for (const NodeId node : World::all) {
        if (model.trial()->runs[i].leads(node)) leaders.push_back(static_cast<int>(node) + 1);
      }
      CHECK(leaders == tallies[i].leaders);
    }
    // A second leader never costs availability.
    CHECK(model.trial()->runs[1].is_answered() >= model.trial()->runs[0].is_answered());
    int claims = 0;
    for (const auto& [sentence, is_true] : claims_about(given)) {
      if (!play::HasSentence(sentence).match(figure.said())) continue;
      CHECK(is_true);
      used.insert(sentence.english());
      ++claims;
    }
    CHECK(claims > 0);
    if (status_lines.insert(figure.said()).second) CHECK(lines_on_phone(figure.said()) <= 2);
    std::string ending = model.status_line().news;
    if (given.count() >= 3 && !model.status_line().invitation) {
      const Text next = texts::scores[given.row == TrialKind::latency ? 1 : 0].label;
      append(ending, {" ", fill(texts::spoken_next, {{"row", next}})});
    }
    CHECK(model.response()->ends_with(ending));
    CHECK(model.response()->size() <= 200);
    for (const Message& message : model.record().messages())
      REQUIRE(message.fate == Delivery::arrived);
  }
  CHECK(used.size() == claims_about(situations[0]).size());
}

TEST_CASE("A row's ratings and setup are spoken when it is chosen, and a rerun names the crashes",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim};
  figure.use("test-conflicts");
  const std::string heard = comparison_in(figure).response().value_or("");
  CHECK(play::HasSentence(texts::spoken_ratings, {{"multi", "Required"}}).match(heard));
  CHECK(heard.ends_with(texts::testing_conflicts.view()));
  figure.wait(play::long_enough);
  figure.use("node-1=false");
  CHECK(comparison_in(figure).response() == "Node 1 is down.");
}

TEST_CASE("The history lists a test's replies in the order of their arrival",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim};
  figure.use("test-latency");
  figure.wait(play::long_enough);
  std::vector<std::string> replies;
  for (const auto& mark : comparison_in(figure).record().marks()) {
    if (mark.id == "tested") replies.push_back(mark.words.substr(0, mark.words.find(':')));
  }
  CHECK(replies == std::vector<std::string>{"Single-Leader", "Multi-Leader", "Leaderless"});
}

TEST_CASE("After the last row, a listener is offered its switch once",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim};
  const auto response_to = [&](const char* command) {
    figure.use(command);
    figure.wait(play::long_enough);
    return comparison_in(figure).response().value_or("");
  };
  const play::HasSentence offer{texts::spoken_switch, {{"position", "Wait for 3"}}};
  for (const char* row : {"test-geography", "test-conflicts", "test-reads"}) response_to(row);
  CHECK(offer.match(response_to("test-latency")));
  CHECK_FALSE(offer.match(response_to("leader-waits=yes")));
}

TEST_CASE("A trial's times are those of core's databases on the same links",
          "[replication-topology-comparison][trials]") {
  using namespace distributed::replication;
  using distributed::simulation::Latency, distributed::simulation::milliseconds;
  for (const Situation& given : all_situations()) {
    const Trial trial{{given.row, static_cast<SwitchPosition>(given.is_switched)}};
    if (given.count() < 5 || !trial.setup.is_timed()) continue;
    const bool waits = trial.setup.waits_for_replicas();
    const distributed::Generator rng{1};
    // Replicas are equally far away, so waiting for two takes as long as waiting for all.
    SingleLeader single{
        {.mode = waits ? ReplicationMode::synchronous : ReplicationMode::asynchronous}, rng};
    MultiLeader multi{{}, rng};
    Leaderless peers{{}, rng};
    const std::array<Database*, 3> databases{&single, &multi, &peers};
    for (Database* database : databases) {
      for (NodeId a = 0; a < 5; ++a) {
        for (NodeId b = a + 1; b <= 5; ++b) {
          const int node = static_cast<int>(a) + 1;
          const int ms =
              b == 5 ? given.from_client(node) : given.apart(node, static_cast<int>(b) + 1);
          database->network().set_latency(a, b, Latency::constant(milliseconds(ms)));
          database->network().set_latency(b, a, Latency::constant(milliseconds(ms)));
        }
      }
    }
    single.write(100);
    multi.write(given.is_client_in_tokyo() ? 2 : 0, 100);
    peers.write(100);
    for (std::size_t i = 0; i < databases.size(); ++i) {
      INFO(given.query() << ", panel " << i + 1);
      databases[i]->advance_to(milliseconds(400));
      const WriteRecord& write = databases[i]->writes().back();
      CHECK(write.everywhere_at() == trial.runs[i].copied_at);
      // Core's MultiLeader never waits.
      if (!waits || databases[i] != &multi) CHECK(write.latency() == trial.runs[i].answered_at);
    }
  }
}

TEST_CASE("The smallest and largest boards show the chosen row with every result and reason",
          "[replication-topology-comparison][trials]") {
  for (const Situation& given : all_situations()) {
    if (given.count() < 5 && given.live != std::vector{3, 5}) continue;
    for (const ImVec2 size : {ImVec2{335, 352}, {390, 560}, {600, 336}, {1000, 760}}) {
      play::Figure figure{scorecard_sim, given.query(), size};
      figure.wait(play::long_enough);
      INFO(given.query() << " at " << size.x);
      CHECK(figure.shows(texts::scores[static_cast<int>(given.row)].label));
      for (const Named& position : texts::switch_of(given.row).positions)
        CHECK(figure.shows(position.label));
      for (const Topology topology : all_topologies) {
        const TrialResult result =
            result_of(*comparison_in(figure).trial(), topology, distributed::simulation::never);
        for (const TwoWordings& part : {result.headline, result.copied, result.reason}) {
          INFO(part.in_short);
          CHECK((figure.shows(part.in_full) || figure.shows(part.in_short)));
        }
      }
    }
  }
}

TEST_CASE("A result depends on the row, its switch and the crashes, but not on earlier moves",
          "[replication-topology-comparison][trials]") {
  for (std::uint32_t seed = 1; seed <= 4; ++seed) {
    play::Figure figure{scorecard_sim};
    figure.play_at_random(seed, 20);
    figure.tap(trial_button(all_trials[seed - 1]));
    figure.settle();
    play::Figure fresh{scorecard_sim, settings_query(figure.session())};
    fresh.settle();
    CHECK(figure.labels() == fresh.labels());
  }
}

TEST_CASE("The first tap on a node tests the crash, and Simulate Write keeps the same leaders",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim};
  figure.tap("node-1");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(texts::found_failover));
  figure.use("topology=multi-leader,simulate-write");
  figure.settle();
  CHECK(comparison_in(figure).trial()->of(Topology::multi_leader).acknowledged_by[0][1]);
  CHECK(comparison_in(figure).trial()->of(Topology::single_leader).hops.empty());
  figure.tap("node-1");
  figure.use("simulate-write");
  CHECK(comparison_in(figure).clusters().multi().writes().size() == 1);

  play::Figure authored{scorecard_sim, "?replication=semi-synchronous"};
  authored.tap("node-1");
  CHECK(comparison_in(authored).clusters().is_failover_pending());
  CHECK(authored.session().page().lists("replication"));
  CHECK_FALSE(figure.session().page().lists("replication"));
}

TEST_CASE("After Reset, the lost deposit can be replayed, and the summary's table has it",
          "[replication-topology-comparison][trials]") {
  play::Figure figure{scorecard_sim};
  figure.use("test-conflicts,on-conflict=merge,clear-run,test-conflicts");
  figure.settle();
  const SummaryTable table = comparison_in(figure).summary().table;
  REQUIRE(table.rows.size() == 5);
  CHECK_THAT(table.rows[0][1], play::HasSentence(texts::result_kept));
  CHECK_THAT(table.rows[0][3], play::HasSentence(texts::result_lost));
  figure.accept_invitation();
  CHECK_FALSE(comparison_in(figure).is_up(0));
}
