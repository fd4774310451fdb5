// Under random play, each goal is won exactly when its words hold, and every sentence agrees with the scene.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>

#include "../goal_play.hpp"
#include "played.hpp"
#include "stage/cast/board.hpp"
#include "stage/model/words.hpp"

using namespace microsims;

namespace {

// Reads the nodes one by one, as they are drawn, and remembers the fanout of each round.
class GossipOnlooker {
 public:
  explicit GossipOnlooker(play::Figure& figure) : figure_(figure) {}

  void note_fanout() {
    if (round() == 0) fanout_from_round_.clear();
    fanout_from_round_[round() + 1] = outcome().settings.fanout;
  }

  void look() {
    informed_.clear();
    live_ = 0;
    for (std::uint32_t node = 0; node < outcome().settings.nodes; ++node) {
      const gossip_sim::NodeStatus status = outcome().shown(node);
      live_ += status != gossip_sim::NodeStatus::down;
      if (status >= gossip_sim::NodeStatus::fresh) informed_.push_back(static_cast<int>(node));
    }
  }

  // An automatic run plays to its end first.
  bool has_spread() const {
    const bool plays_on = outcome().settings.is_automatic && !outcome().is_paused;
    return all_know() && !(plays_on && figure_.session().model().moving());
  }
  bool is_tuned() const { return live_ == 999 && all_know() && round() <= 9 && peak() <= 3000; }
  bool is_stopped() const {
    return round() >= 2 && informed_.empty() && outcome().settings.live() - live_ <= 4 &&
           !figure_.session().model().moving();
  }

  void check_sentences() const {
    check_description();
    check_status();
    check_verdict();
  }

  const std::vector<int>& informed() const { return informed_; }

 private:
  const gossip_sim::Outcome& outcome() const {
    return play::model_of<Gossip>(figure_.session()).outcome();
  }
  std::uint32_t round() const { return outcome().spread.round(); }
  bool all_know() const { return informed_.size() == live_; }

  // The counter stops in the round in which the last node heard, or crashed.
  std::uint32_t counted_round() const {
    if (!all_know()) return round();
    std::uint32_t last = 0;
    for (const int node : informed_) last = std::max(last, outcome().nodes[node].heard_round);
    for (const gossip_sim::Crash& crash : outcome().crashes) last = std::max(last, crash.round);
    return last;
  }

  std::uint32_t peak() const {
    std::uint32_t most = 0;
    for (std::uint32_t each = 1; each <= round(); ++each) {
      const std::uint32_t fanout = std::prev(fanout_from_round_.upper_bound(each))->second;
      most = std::max(most, fanout * outcome().spread.history()[each - 1]);
    }
    return most;
  }

  static void if_said(const std::string& said, Text sentence, distributed::NamedValues values) {
    // Matching is slow, so most sentences are ruled out by their longest run of fixed words.
    std::string_view longest;
    for (std::string_view rest = sentence.view(); !rest.empty(); take_until(rest, '}')) {
      const std::string_view words = take_until(rest, '{');
      if (words.size() > longest.size()) longest = words;
    }
    if (said.find(longest) != said.npos && HasSentence(sentence).match(said))
      CHECK_THAT(said, HasSentence(sentence, values));
  }

  void check_description() const {
    const std::string counter =
        fill(texts::counter,
             {{"round", counted_round()}, {"informed", informed_.size()}, {"live", live_}});
    if (figure_.is_drawn()) CHECK(figure_.shows(counter));
    if (!outcome().has_started) return;
    const std::string described = play::narrated(figure_.session()).describe();
    INFO(described);
    CHECK(described.find(counter) != described.npos);
    if (informed_.size() > 1 && outcome().settings.is_small())
      if_said(described, texts::who_knows, {{"nodes", node_names(informed_)}});
  }

  void check_status() const {
    const std::string said = figure_.said();
    const std::uint32_t fanout = outcome().settings.fanout;
    if (said.find(texts::start.view()) != said.npos)
      CHECK(play::enabled(figure_.session().model(), "start"));
    if (said.ends_with(phrase({fanout, "."})) && HasSentence(texts::try_fanout).match(said))
      CHECK_FALSE(outcome().results.contains(fanout));
    for (const Text turn : {texts::your_turn, texts::crashed_informed, texts::crashed_uninformed})
      if_said(said, turn, {{"count", informed_.size()}});
    if_said(said, texts::converged, {{"live", informed_.size()}, {"rounds", counted_round()}});
    if_said(said, texts::survived, {{"live", informed_.size()}, {"round", counted_round()}});
  }

  void check_verdict() const {
    const tasks::Status verdict = figure_.goals().status;
    const std::vector<int> numbers = play::whole_numbers_in(verdict.sentence);
    if (verdict.key.view() == texts::goal_scale_slow.view() ||
        verdict.key.view() == texts::goal_scale_unlucky.view())
      CHECK((numbers[0] == static_cast<int>(counted_round()) && numbers[0] > 9));
    if (verdict.key.view() == texts::goal_scale_busy.view())
      CHECK((numbers[0] == static_cast<int>(peak()) && numbers[0] > 3000));
    if (verdict.key.view() == texts::goal_stop_survivor.view())
      CHECK(std::count(informed_.begin(), informed_.end(), numbers[0] - 1) == 1);
    if (verdict.key.view() != texts::goal_stop_outnumbered.view()) return;
    int knew = 0;
    for (const int node : informed_) knew += outcome().nodes[node].heard_round <= 2;
    for (const gossip_sim::Crash& crash : outcome().crashes)
      knew += crash.had_news && outcome().nodes[crash.node].heard_round <= 2;
    CHECK((numbers[1] == knew && knew > 4));
  }

  play::Figure& figure_;
  std::map<std::uint32_t, std::uint32_t> fanout_from_round_;
  std::vector<int> informed_;
  std::uint32_t live_ = 0;
};

// Crashes are aimed at the informed nodes, or random play would hardly ever stop the news.
void check_gossip_goal(int number, const std::vector<std::string_view>& openings,
                       bool (GossipOnlooker::*is_met)() const, const play::Ids& controls) {
  play::check_goal("gossip-protocol-spread", number, openings, [&](play::Figure& figure) {
    const auto onlooker = std::make_shared<GossipOnlooker>(figure);
    figure.after_command = [onlooker](const Command&) { onlooker->note_fanout(); };
    figure.check = [&figure, &controls, onlooker] {
      onlooker->check_sentences();
      figure.controls = controls;
      for (const int node : onlooker->informed()) {
        if (onlooker->informed().size() > 4 || node >= 12) break;
        figure.controls.insert(figure.controls.end(), 3, gossip_sim::crash_id(node));
      }
    };
    return [onlooker, is_met] {
      onlooker->look();
      return (*onlooker.*is_met)();
    };
  });
}

bool has_pixel(play::Figure& figure, const Box& box, ImU32 color) {
  for (int y = static_cast<int>(box.y); y < static_cast<int>(box.bottom()); ++y) {
    for (int x = static_cast<int>(box.x); x < static_cast<int>(box.right()); ++x) {
      if (figure.color_at({static_cast<float>(x), static_cast<float>(y)}) == color) return true;
    }
  }
  return false;
}

}  // namespace

TEST_CASE("Gossip's first goal is won exactly when every live node knows",
          "[gossip-protocol-spread][at-random]") {
  check_gossip_goal(1,
                    {"start", "auto=false,start", "exchange=pull,loss=30,start", "rumor=true,start",
                     "nodes=20,down-node=17,start"},
                    &GossipOnlooker::has_spread,
                    {"start", "start", "next-round", "next-round", "fanout", "auto", "clear-run",
                     "exchange", "loss", "crash-1", "crash-7"});
}

TEST_CASE("Gossip's second goal is won exactly when a run keeps to the deadline and the limit",
          "[gossip-protocol-spread][at-random]") {
  check_gossip_goal(2, {"start", "fanout=3,start", "fanout=4,start"}, &GossipOnlooker::is_tuned,
                    {"start", "start", "next-round", "fanout", "auto", "clear-run"});
}

TEST_CASE("Gossip's third goal is won exactly when no live node has the news",
          "[gossip-protocol-spread][at-random]") {
  check_gossip_goal(3,
                    {"start", "fanout=1,start", "auto=false,next-round,next-round,next-round",
                     "fanout=1,auto=false,next-round,next-round,next-round",
                     "leave-goal,nodes=16,loss=50,down-node=9,goal-stop,fanout=1,start"},
                    &GossipOnlooker::is_stopped,
                    {"start", "next-round", "fanout", "auto", "clear-run", "crash-1", "crash-7"});
}

TEST_CASE("Stopping the news has the same verdicts whichever node starts it or is spared",
          "[gossip-protocol-spread]") {
  for (const int source : {1, 2, 3, 5, 6, 7, 8, 9, 10, 11, 12}) {
    // The last choice spares nobody.
    for (std::size_t spared = 0; spared <= 4; ++spared) {
      play::Figure figure{"gossip-protocol-spread", "?fanout=1", play::undrawn_figure};
      figure.use(phrase({"goal-stop,start-at-", source}));
      figure.settle();
      GossipOnlooker onlooker{figure};
      onlooker.look();
      const std::vector<int>& knew = onlooker.informed();
      for (std::size_t i = 0; i < knew.size(); ++i) {
        if (i != spared) figure.use(gossip_sim::crash_id(knew[i]));
      }
      REQUIRE(figure.has_won() == (spared >= knew.size()));
      if (figure.has_won()) continue;
      figure.use("start");
      figure.settle();
      CHECK(figure.goals().status.sentence ==
            gossip_sim::about_node(texts::goal_stop_survivor, knew[spared]));
    }
  }
}

TEST_CASE("After Reset, the status line offers only a fanout that the chart lacks",
          "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread", "", play::undrawn_figure};
  for (const char* moves : {"start", "fanout=4,start", "clear-run"}) {
    figure.use(moves);
    figure.settle();
  }
  CHECK_THAT(figure.said(), HasSentence(texts::nobody_knows));
  figure.use("fanout=1");
  CHECK_THAT(figure.said(), HasSentence(texts::try_fanout, {{"now", 1}}));
}

TEST_CASE("A run that misses the deadline has a red counter, and nothing green in its chart",
          "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread"};
  figure.use("goal-scale,start");
  figure.settle();
  REQUIRE(figure.goals().status.key.view() == texts::goal_scale_slow.view());
  const auto ink = [](cast::Color color) {
    return light_theme().pieces[static_cast<std::size_t>(color)].text;
  };
  const auto counter = std::find_if(figure.drawn().begin(), figure.drawn().end(), [](auto& area) {
    return HasSentence(texts::counter).match(area.words);
  });
  REQUIRE(counter != figure.drawn().end());
  const Box line = counter->box;
  const Box chart{0, line.bottom(), play::laptop_figure.x, play::laptop_figure.y - line.bottom()};
  for (const Box& box : {line, chart}) {
    CHECK(has_pixel(figure, box, ink(cast::Color::bad)));
    CHECK_FALSE(has_pixel(figure, box, ink(cast::Color::good)));
  }
}

TEST_CASE("A fanout that no round used leaves no mark on the result", "[gossip-protocol-spread]") {
  const auto result_after = [](const char* detour) {
    play::Figure figure{"gossip-protocol-spread", "", play::undrawn_figure};
    figure.use("start");
    figure.wait(2);
    figure.use(detour);
    figure.settle();
    return play::narrated(figure.session()).describe();
  };
  CHECK(result_after("fanout=3,fanout=2") == result_after(""));
  CHECK(result_after("fanout=3,fanout=4") == result_after("fanout=4"));
}
