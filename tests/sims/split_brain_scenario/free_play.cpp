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

void check_what_policy_promises(const SplitBrainScenario& sim) {
  const Outcome outcome = sim.outcome();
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

bool gives_verdict(const play::Figure& figure) {
  return figure.said() == texts::dare_verdict.view();
}

// Lets a reader's seconds pass, which the figure's pace turns into more of the run's.
void watch(play::Figure& figure, double seconds) {
  constexpr double step = 0.25;
  const Model& model = figure.session().model();
  for (int steps = 0; steps * step < seconds && model.moving(); ++steps)
    figure.wait(step * model.time_scale());
}

void tap_link(play::Figure& figure, NodePair link) {
  const std::string cut = cut_id(link.first, link.second);
  const bool is_whole = figure.session().find(cut)->is_enabled();
  figure.use(is_whole ? cut : heal_id(link.first, link.second));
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
  figure.use("heal");
  figure.settle();
  CHECK(figure.shows(texts::had_no_quorum));
  CHECK_FALSE(figure.shows(texts::is_correct));
}

TEST_CASE("The dare ends for a reader who only cuts and heals", "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play::set(sim, "promotion", "majority");
  make_moves(sim, {"partition", "heal-1-2", "cut-1-2", "cut-2-3", "heal-1-2", "heal-1-3"});
  CHECK(news_of(sim) != texts::dare_verdict.view());
  make_moves(sim, {"cut-1-2"});
  CHECK(news_of(sim) == texts::dare_verdict.view());
}

TEST_CASE("A verdict that comes between Ann's write and Ben's is given again after his",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  play::set(sim, "promotion", "majority");
  make_moves(sim, {"partition", "heal-1-2", "heal-1-3", "cut-1-2", "cut-2-3", "cut-1-3"});
  REQUIRE(sim.outcome().leaders.empty());
  CHECK(play::narrated(sim).status_line().words == texts::dare.view());
  for (const char* write : {"write-a", "write-b"}) {
    make_moves(sim, {write});
    CHECK(news_of(sim) == texts::dare_verdict.view());
  }
  make_moves(sim, {"write-a"});
  CHECK_THAT(news_of(sim), HasSentence(texts::without_majority));
}

TEST_CASE("The dare stays in the status line, and every attempt gets its verdict within seconds",
          "[split-brain-scenario][at-random]") {
  constexpr std::array pauses{0.25, 0.5, 1.0, 2.0, 4.0, 10.0};
  constexpr double longest_wait = 3;
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 4 : 40); ++seed) {
    const NodeId nodes = seed % 4 == 0 ? 5 : 3;
    play::Figure figure{"split-brain-scenario",
                        phrase({"?promotion=majority&seed=", seed, "&nodes=", nodes})};
    const auto& sim = play::model_of<SplitBrainScenario>(figure.session());
    distributed::Generator rng{seed};
    const auto any_of = [&rng](const auto& all) {
      return all[distributed::uniform_below(rng, static_cast<std::uint32_t>(all.size()))];
    };
    figure.use("partition");
    figure.settle();
    bool has_had_verdict = false;
    figure.check = [&] {
      has_had_verdict = has_had_verdict || gives_verdict(figure);
      CHECK(figure.said().size() <= 140);
      // A page shows the advice only if it invites a move.
      const std::string shown = figure.invitation() ? figure.said() : news_of(sim);
      if (!has_had_verdict) CHECK(shown.find("two leaders") != std::string::npos);
    };
    if (seed % 2 == 0) figure.use("heal");
    for (int attempt = 0; attempt < 3; ++attempt) {
      const std::size_t taps = any_of(std::array{1U, 2U, 3U, 4U});
      for (std::size_t tap = 0; tap < taps || sim.outcome().cuts.empty(); ++tap) {
        watch(figure, any_of(pauses));
        tap_link(figure, any_of(links_among(nodes)));
      }
      const int first = any_of(std::array{0, 1});
      for (const int client : {first, 1 - first}) {
        watch(figure, any_of(pauses));
        if (!figure.session().find(texts::send_ids[client])->is_enabled()) figure.settle();
        figure.use(texts::send_ids[client]);
      }
      watch(figure, longest_wait);
      CHECK(gives_verdict(figure));
      figure.settle();
    }
  }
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
}

TEST_CASE("The dare's verdict calls no nodes a majority across a cut link",
          "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario", "?promotion=majority"};
  for (const char* move : {"partition", "write-a", "write-b"}) {
    figure.use(move);
    figure.settle();
  }
  REQUIRE(gives_verdict(figure));
  CHECK((figure.shows(texts::one_majority) && figure.shows(texts::cut_majority)));
  CHECK_FALSE(figure.shows(texts::other_majority));
}

TEST_CASE("With three leaders, state() reports the conflict between the two clients' balances",
          "[split-brain-scenario]") {
  SplitBrainScenario sim{1};
  make_moves(sim, {"cut-1-2", "cut-1-3", "cut-2-3", "write-a", "write-b", "heal"});
  REQUIRE(sim.outcome().conflicting.size() == 3);
  CHECK(play::state(sim).find(R"("conflict":{"a":500,"b":750})") != std::string::npos);
}
