// Under random play, each goal is won exactly when its words hold, and every sentence agrees with the scene.

#include <algorithm>
#include <bit>
#include <catch2/catch_test_macros.hpp>

#include "../goal_play.hpp"
#include "played.hpp"
#include "stage/model/words.hpp"

using namespace microsims;

namespace {

// Reads the nodes one by one, as they are drawn.
class GossipOnlooker {
 public:
  explicit GossipOnlooker(play::Figure& figure) : figure_(figure) {}

  void look() {
    informed_.clear();
    live_ = 0;
    for (std::uint32_t node = 0; node < outcome().settings.nodes; ++node) {
      const gossip_sim::NodeStatus status = outcome().shown(node);
      live_ += status != gossip_sim::NodeStatus::down;
      if (status >= gossip_sim::NodeStatus::fresh) informed_.push_back(static_cast<int>(node));
    }
  }

  // The verdict is there by the time that another run can start.
  bool has_spread() const {
    return all_know() && play::enabled(figure_.session().model(), "start");
  }
  bool has_kept_secret() const {
    return figure_.session().tasks().attempt().was_attacked && !distributed::contains(informed_, 5);
  }
  // A round costs two messages for each node that tells, or that asks.
  bool has_kept_budget() const {
    std::uint32_t spent = 0;
    std::size_t rounds = 0;
    for (const Mark& mark : figure_.session().tasks().attempt().marks) {
      if (!is_listed(mark.id, "push-round,pull-round")) continue;
      const std::uint32_t knew = outcome().spread.history()[rounds++];
      spent += 2 * (mark.id == "push-round" ? knew : 999 - knew);
    }
    return all_know() && outcome().is_between_rounds() && spent <= 2000;
  }

  void check_sentences() const {
    check_description();
    check_status();
  }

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
    // The secret's scene counts cuts instead.
    const bool is_secret = figure_.goals().started == 1U;
    const std::string cuts = fill(texts::cuts_left, {{"count", 2 - std::popcount(outcome().cuts)}});
    if (figure_.is_drawn()) CHECK(figure_.shows(is_secret ? cuts : counter));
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
    for (const Text turn : {texts::crashed_informed, texts::crashed_uninformed})
      if_said(said, turn, {{"count", informed_.size()}});
    if_said(said, texts::converged, {{"live", informed_.size()}, {"rounds", counted_round()}});
    if_said(said, texts::survived, {{"live", informed_.size()}, {"round", counted_round()}});
  }

  play::Figure& figure_;
  std::vector<int> informed_;
  std::uint32_t live_ = 0;
};

void check_gossip_goal(int number, const std::vector<std::string_view>& openings,
                       bool (GossipOnlooker::*is_met)() const, const play::Ids& controls = {}) {
  play::check_goal("gossip-protocol-spread", number, openings, [&](play::Figure& figure) {
    const auto onlooker = std::make_shared<GossipOnlooker>(figure);
    figure.controls = controls;
    figure.check = [onlooker] { onlooker->check_sentences(); };
    return [onlooker, is_met] {
      onlooker->look();
      return (*onlooker.*is_met)();
    };
  });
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

TEST_CASE("Gossip's second goal is won exactly when the test leaves Node 6 uninformed",
          "[gossip-protocol-spread][at-random]") {
  check_gossip_goal(2, {"", "cut-3-2=true", "cut-3-2=true,cut-10-9=true"},
                    &GossipOnlooker::has_kept_secret);
}

TEST_CASE("Gossip's third goal is won exactly when every node knows, within the budget",
          "[gossip-protocol-spread][at-random]") {
  const std::string early = "push-round,push-round,push-round,push-round,push-round,push-round";
  check_gossip_goal(3, {"", early, early + ",push-round", early + ",pull-round,pull-round"},
                    &GossipOnlooker::has_kept_budget);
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
