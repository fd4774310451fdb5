// Writing, cutting and healing at any time.

#include <set>

#include "../figure_play.hpp"
#include "../sanitized.hpp"
#include "played.hpp"
#include "random/distributions.hpp"

using namespace microsims;
using namespace microsims::split_brain;
using play::HasSentence;

namespace {

using Balances = std::vector<std::int64_t>;

void make_moves(SplitBrainScenario& sim, std::initializer_list<const char*> moves) {
  for (const char* move : moves) play::press_and_wait(sim, move, 60);
}

Balances balances_of(const SplitBrainScenario& sim) {
  Balances balances;
  for (const NodeState& node : sim.outcome().nodes) balances.push_back(node.balance);
  return balances;
}

std::string news_of(const SplitBrainScenario& sim) {
  return play::narrated(sim).status_line().news;
}

// A decision sets the balance, and after it each write must build on the entry before it.
void check_no_write_is_overwritten(const SplitBrainScenario& sim) {
  for (const NodeId leader : sim.cluster().leaders()) {
    const auto& log = sim.cluster().log(leader);
    for (std::size_t end = log.size(); end > 0 && log[end - 1].write != 0; --end) {
      const std::int64_t before = end > 1 ? log[end - 2].value : 600;
      const std::int64_t change = log[end - 1].value - before;
      CHECK((change == -100 || change == 150));
    }
  }
}

void check_what_policy_promises(const SplitBrainScenario& sim) {
  check_no_write_is_overwritten(sim);
  const auto& outcome = sim.outcome();
  CHECK_FALSE(news_of(sim).empty());
  if (outcome.has_policy(Promotion::fencing)) CHECK(outcome.leaders.size() <= 1);
  if (!outcome.has_policy(Promotion::majority)) return;
  CHECK_FALSE(outcome.has_diverged);
  CHECK_FALSE(outcome.in_conflict());
  for (const auto& write : sim.cluster().writes()) CHECK_FALSE((write.confirmed && write.lost));
}

void make_random_move(const SplitBrainScenario& sim, distributed::Generator& rng) {
  std::vector<std::string> moves{"write-a",   "write-b", "write-a",    "write-b",
                                 "partition", "heal",    "resolve-lww"};
  for (const auto& [a, b] : links_among(sim.settings().nodes()))
    moves.push_back(sim.cluster().connected(a, b) ? cut_id(a, b) : heal_id(a, b));
  std::erase_if(moves,
                [&](const std::string& id) { return !sim.controls().find(id)->is_enabled(); });
  const std::string move =
      moves.at(distributed::uniform_below(rng, static_cast<std::uint32_t>(moves.size())));
  UNSCOPED_INFO(move);
  play::press(sim, move);
}

}  // namespace

TEST_CASE("Ann and Ben write as often as they are asked", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  make_moves(sim, {"write-a", "write-b", "write-b"});
  CHECK(balances_of(sim) == Balances{800, 800, 800});
}

TEST_CASE("Another cut keeps a write that a majority has", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play::set(sim, "promotion", "majority");
  make_moves(sim, {"cut-1-2", "write-a", "cut-1-3"});
  CHECK(sim.cluster().leaders() == std::vector<NodeId>{2});
  make_moves(sim, {"write-b", "heal"});
  CHECK(balances_of(sim) == Balances{650, 650, 650});
}

TEST_CASE("A conflict counts every write since the nodes last agreed", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  make_moves(sim, {"write-b", "cut-1-2", "cut-1-3", "write-a", "write-a", "write-b", "heal"});
  REQUIRE(sim.outcome().in_conflict());
  CHECK(sim.outcome().correct_balance == 600 + 150 - 100 - 100 + 150);
  make_moves(sim, {"resolve-lww"});
  CHECK(balances_of(sim) == Balances{900, 900, 900});
  CHECK(sim.outcome().result.lost == 2);
}

TEST_CASE("A lone node that fences the majority gets a warning", "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario", "?promotion=fencing&beside-3=true"};
  figure.use("partition");
  figure.settle();
  CHECK_THAT(figure.said(), HasSentence(texts::fenced_majority));
}

TEST_CASE("No moves beat a majority quorum, and every healed cluster comes to agree",
          "[split-brain-scenario][at-random]") {
  constexpr std::array pauses{0.0, 0.5, 2.0, 6.0, 11.0, 40.0};
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 16 : 400); ++seed) {
    INFO("seed " << seed);
    SplitBrainScenario sim{seed};
    play::set(sim, "promotion", texts::promotions[seed % 4].id);
    play::set(sim, "nodes", seed % 8 < 4 ? "3" : "5");
    distributed::Generator rng{seed};
    for (int move = 0; move < 20; ++move) {
      if (sim.outcome().is_syncing) sim.advance(10);
      make_random_move(sim, rng);
      sim.advance(pauses[distributed::uniform_below(rng, pauses.size())]);
      check_what_policy_promises(sim);
    }
    sim.advance(120);
    REQUIRE_FALSE(sim.moving());
    for (const auto& write : sim.cluster().writes()) CHECK_FALSE(sim.cluster().pending(write));
    if (sim.outcome().is_split) make_moves(sim, {"heal"});
    if (sim.outcome().in_conflict()) make_moves(sim, {"resolve-lww"});
    CHECK_FALSE(sim.moving());
    CHECK(sim.cluster().leaders().size() == 1);
    const Balances balances = balances_of(sim);
    CHECK(std::set(balances.begin(), balances.end()).size() == 1);
  }
}

TEST_CASE("The figure draws the reader's cuts, and never takes one back",
          "[split-brain-scenario][at-random]") {
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 4 : 24); ++seed) {
    play::Figure figure{"split-brain-scenario",
                        phrase({"?seed=", seed, "&promotion=", texts::promotions[seed % 4].id}),
                        seed % 8 < 4 ? play::laptop_figure : play::phone_figure};
    std::set<std::string> cuts;
    figure.after_command = [&](const Command& command) {
      const std::string& id = command.id;
      if (id == "heal") cuts.clear();
      if (id == "partition") cuts = {"1-2", "1-3"};
      if (id.starts_with("heal-")) cuts.erase(id.substr(5));
      if (id.starts_with("cut-")) cuts.insert(id.substr(4));
    };
    figure.check = [&] {
      std::set<std::string> drawn;
      for (const Canvas::Target& target : figure.targets()) {
        if (target.id.starts_with("heal-")) drawn.insert(target.id.substr(5));
      }
      CHECK(drawn == cuts);
      CHECK(figure.said().size() <= 140);
    };
    figure.tap("write-a");
    figure.controls = {"write-a", "write-b", "cut-1-2",    "cut-1-3",
                       "cut-2-3", "heal",    "resolve-lww"};
    figure.play_at_random(seed, 40);
  }
}

TEST_CASE("Healing the specified partition link by link leads to the same conflict",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play::press_and_wait(sim, "partition", 20);
  play::press(sim, "heal-1-2");
  play::press_and_wait(sim, "heal-1-3", 5);
  CHECK(sim.outcome().in_conflict());
  CHECK(balances_of(sim) == Balances{500, 750, 750});
}

TEST_CASE("Partition Network continues the run, from the balance that it finds",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  make_moves(sim, {"write-b", "partition"});
  CHECK(balances_of(sim) == Balances{650, 900, 900});
  make_moves(sim, {"heal", "resolve-lww", "partition"});
  CHECK(balances_of(sim) == Balances{800, 1050, 1050});
}

TEST_CASE("An uncommitted write is in the log, but not in the balance", "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario", "?promotion=majority"};
  figure.use("partition");
  figure.tap("write-a");
  figure.wait(3);
  const auto& sim = play::model_of<SplitBrainScenario>(figure.session());
  CHECK(balances_of(sim) == Balances{600, 600, 600});
  CHECK(figure.shows(fill(texts::uncommitted_entry, {{"balance", money(500)}})));
  CHECK_THAT(figure.said(), HasSentence(texts::not_committed));
  // She doesn't write again by herself, and another write starts from the committed balance.
  figure.settle();
  CHECK(sim.outcome().clients[0].write->cause == Cause::reader);
  figure.tap("write-a");
  CHECK(sim.outcome().clients[0].write->balance == 500);
}

TEST_CASE("A rejection leaves the picture once its client could write again",
          "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario", "?promotion=majority"};
  for (const char* move : {"partition", "write-b"}) {
    figure.use(move);
    figure.settle();
    CHECK(figure.shows(texts::screen_refused));
  }
  figure.use("heal-1-2");
  CHECK_FALSE(figure.shows(texts::screen_refused));
}

TEST_CASE("A node takes no write while it owes the other client a reply",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play::set(sim, "promotion", "majority");
  play::set(sim, "nodes", "5");
  make_moves(sim, {"partition"});
  for (const char* move : {"cut-2-3", "cut-2-4", "write-b"}) play::press(sim, move);
  sim.advance(2);
  REQUIRE((sim.cluster().writes().back().at == 1 &&
           sim.cluster().pending(sim.cluster().writes().back())));
  play::press(sim, "heal-1-2");
  CHECK_FALSE(sim.controls().find("write-a")->is_enabled());
}

TEST_CASE("With three leaders, state() reports the conflict between the two clients' balances",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  make_moves(sim, {"cut-1-2", "cut-1-3", "cut-2-3", "write-a", "write-b", "heal"});
  REQUIRE(sim.outcome().conflicting.size() == 3);
  CHECK(play::state(sim).find(R"("conflict":{"a":500,"b":750})") != std::string::npos);
}

TEST_CASE("A conflict leaves out the writes that both logs had agreed on",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  make_moves(sim, {"write-a", "cut-1-2", "cut-1-3", "write-a", "write-b", "heal"});
  const auto& outcome = sim.outcome();
  REQUIRE(outcome.in_conflict());
  CHECK_FALSE(outcome.is_disputed(0));
  CHECK(outcome.is_disputed(1));
}

TEST_CASE("A cut stops a write that a replica is passing on, and its client writes again",
          "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario"};
  figure.use("write-b");
  figure.wait(0.3);
  figure.use("partition");
  figure.wait(3);
  CHECK(figure.shows(texts::screen_unanswered));
  figure.settle();
  CHECK(balances_of(play::model_of<SplitBrainScenario>(figure.session())) ==
        Balances{500, 750, 750});
  CHECK(figure.shows(brief_entry(phrase({texts::write_b, 2}), 750)));
}

TEST_CASE("A write just before the partition doesn't cost Ben his turn", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play::press_and_wait(sim, "write-b", 2.2);
  REQUIRE(sim.moving());
  make_moves(sim, {"partition"});
  CHECK(balances_of(sim) == Balances{650, 900, 900});
}

TEST_CASE("A replica that reaches two leaders gets both heartbeats, and ignores the older",
          "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario"};
  figure.use("cut-1-2");
  figure.settle();
  const auto& outcome = play::model_of<SplitBrainScenario>(figure.session()).outcome();
  CHECK((outcome.has_heartbeat(0, 2) && outcome.has_heartbeat(1, 2)));
  CHECK(figure.shows(fill(texts::why_ignored, {{"node", "Node 3"}})));
}

TEST_CASE("A late write doesn't overwrite the decision", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  make_moves(sim, {"partition"});
  play::press(sim, "write-a");
  sim.inject_fault(sim.record().messages().back(), Fault::delay);
  play::press_and_wait(sim, "heal", 1);
  make_moves(sim, {"resolve-lww"});
  CHECK(balances_of(sim) == Balances{750, 750, 750});
}

TEST_CASE("A write just before a heal doesn't silently overwrite the other side's",
          "[split-brain-scenario]") {
  int unanswered = 0;
  for (std::uint32_t seed = 1; seed <= 20; ++seed) {
    INFO("seed " << seed);
    SplitBrainScenario sim{seed};
    make_moves(sim, {"cut-1-2", "cut-1-3", "write-a"});
    play::press_and_wait(sim, "write-b", 0.1);
    make_moves(sim, {"heal"});
    if (sim.outcome().in_conflict()) continue;
    ++unanswered;
    CHECK(balances_of(sim) == Balances{500, 500, 500});
    CHECK(sim.outcome().clients[1].fate == Fate::unanswered);
    CHECK_THAT(news_of(sim), HasSentence(texts::not_answered));
    make_moves(sim, {"write-b"});
    CHECK(balances_of(sim) == Balances{650, 650, 650});
  }
  CHECK(unanswered > 0);
}
