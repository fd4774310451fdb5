// What a reader of the figure could check with a pencil.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <set>

#include "../figure_play.hpp"
#include "../sanitized.hpp"
#include "../scene_text.hpp"
#include "played.hpp"
#include "stage/cast/board.hpp"

using namespace microsims;

namespace {

// Works out who knows from the reader's commands and from who sent to whom, without the model's counts.
struct PencilTally {
  int fanout = 2;
  int live = 11;
  std::set<std::uint32_t> informed;
  int round = 0;
  int senders = 0;
  int peak = 0;
  std::set<std::uint32_t> crashed;
  std::set<std::uint32_t> knew_before;  // this round
  int final_round = 0;                  // 0 until every node knows
  std::set<int> fanouts_used;
  std::map<int, std::set<int>> rounds_by_fanout;

  int count() const { return static_cast<int>(informed.size()); }

  void clear() {
    live += static_cast<int>(crashed.size());
    crashed.clear();
    informed.clear();
    fanouts_used.clear();
    round = 0;
    final_round = 0;
    peak = 0;
  }

  void crash(std::uint32_t node) {
    crashed.insert(node);
    informed.erase(node);
    knew_before.erase(node);
    --live;
    final_round = count() == live ? round : 0;
  }

  void add_round(const std::vector<gossip_sim::GossipRun::Contact>& contacts) {
    const std::set<std::uint32_t> before = informed;
    ++round;
    knew_before = informed;
    senders = count();
    const int messages = senders * fanout;
    REQUIRE(std::ssize(contacts) == messages);
    for (const gossip_sim::GossipRun::Contact& contact : contacts) {
      if (before.contains(contact.from) && !contact.lost) informed.insert(contact.to);
    }
    if (final_round > 0) return;
    peak = std::max(peak, messages);
    fanouts_used.insert(fanout);
    if (count() < live) return;
    final_round = round;
    if (fanouts_used.size() == 1 && crashed.empty()) rounds_by_fanout[fanout].insert(round);
  }
};

class GossipReader {
 public:
  explicit GossipReader(play::Figure& figure) : figure_(figure), last_seen_(model().copy()) {
    figure.after_command = [this](const Command& command) { note(command); };
    figure.check = [this] {
      catch_up();
      check_counter();
      check_status();
      check_goal();
    };
  }

 private:
  const Gossip& model() const { return play::model_of<Gossip>(figure_.session()); }

  void note(const Command& command) {
    const int number = command.value ? static_cast<int>(std::get<double>(*command.value)) : 0;
    if (command.id == "fanout") tally_.fanout = number;
    if (is_listed(command.id, "down-node,clear-chart")) tally_.rounds_by_fanout.clear();
    const bool picks_source = command.id.starts_with("start-at-");
    const bool has_ended = tally_.final_round > 0 || tally_.informed.empty();
    const bool restarts = picks_source || (command.id == "start" && has_ended);
    if (restarts || is_listed(command.id, "down-node,clear-run")) tally_.clear();
    if (command.id.starts_with("crash-")) {
      tally_.crash(static_cast<std::uint32_t>(play::whole_numbers_in(command.id)[0] - 1));
    } else if (restarts || (command.id == "next-round" && tally_.informed.empty())) {
      tally_.informed = {model().outcome().source};
    } else if (command.id == "next-round") {
      tally_.add_round(model().outcome().spread.contacts());
    }
    last_seen_ = model().copy();
  }

  // A wait can span several automatic rounds, so this watches them on a copy.
  void catch_up() {
    const gossip_sim::GossipRun& run = dynamic_cast<const Gossip&>(*last_seen_).outcome().spread;
    while (last_seen_->now() < model().now()) {
      const std::uint32_t before = run.round();
      last_seen_->wait(std::min<Milliseconds>(100ms, model().now() - last_seen_->now()));
      if (run.round() != before) tally_.add_round(run.contacts());
    }
  }

  std::set<std::uint32_t> nodes_in(cast::Color color) {
    std::set<std::uint32_t> nodes;
    for (const auto& area : figure_.drawn()) {
      const std::vector<int> numbers = play::whole_numbers_in(area.words);
      if (area.piece.width == 0 || numbers.size() != 1 || area.words.size() > 2) continue;
      const ImVec2 beside_text{area.piece.x + 0.14f * area.piece.width, area.piece.center().y};
      if (figure_.color_at(beside_text) ==
          light_theme().pieces[static_cast<std::size_t>(color)].fill)
        nodes.insert(static_cast<std::uint32_t>(numbers[0] - 1));
    }
    return nodes;
  }

  void check_counter() {
    const bool has_landed = model().outcome().is_between_rounds();
    if (!has_landed && !model().settings().is_small()) return;
    // A chip would cover its node's question mark.
    int unaware = 0;
    for (const auto& area : drawn_in_scene(figure_.session(), play::laptop_figure))
      unaware += area.words == "?";
    const int counted = has_landed ? tally_.count() : tally_.live - unaware;
    const int round = tally_.final_round > 0 ? tally_.final_round : tally_.round;
    CHECK(figure_.shows(
        fill(texts::counter, {{"round", round}, {"informed", counted}, {"live", tally_.live}})));
    if (!has_landed || !model().settings().is_small()) return;
    std::set<std::uint32_t> colored = nodes_in(cast::Color::good);
    if (tally_.round > 0) CHECK(colored == tally_.knew_before);
    colored.merge(nodes_in(cast::Color::write));
    CHECK(colored == tally_.informed);
  }

  void check_status() {
    const std::string said = figure_.said();
    const auto if_said = [&](Text sentence, distributed::NamedValues values) {
      if (HasSentence(sentence).match(said)) CHECK_THAT(said, HasSentence(sentence, values));
    };
    const int gain = tally_.count() - tally_.senders;
    if_said(texts::tell, {{"count", tally_.fanout}});
    if_said(texts::round_summary,
            {{"round", tally_.round}, {"senders", tally_.senders}, {"count", gain}});
    for (const Text turn : {texts::crashed_informed, texts::crashed_uninformed}) {
      if_said(turn, {{"left", 4 - tally_.crashed.size()}});
      if (model().outcome().is_between_rounds()) if_said(turn, {{"count", tally_.count()}});
    }
    if (HasSentence(texts::stopped).match(said)) CHECK(tally_.informed.empty());
    if_said(texts::newest_tell, {{"live", tally_.count()}});
    if_said(texts::survived, {{"count", tally_.crashed.size()},
                              {"live", tally_.count()},
                              {"round", tally_.final_round}});
    if_said(texts::converged,
            {{"live", tally_.count()}, {"rounds", tally_.final_round}, {"peak", tally_.peak}});
    if_said(texts::fanouts_compared, {{"own", tally_.fanout}, {"rounds", tally_.final_round}});
    if (HasSentence(texts::fanouts_compared).match(said))
      CHECK(cites_a_real_run(texts::fanouts_compared, said));
    if (HasSentence(texts::try_fanout).match(said))
      CHECK(cites_a_real_run(texts::try_fanout, said));
  }

  void check_goal() {
    if (figure_.has_won()) CHECK(tally_.count() == tally_.live);
  }

  bool cites_a_real_run(Text comparison, const std::string& said) const {
    for (const auto& [fanout, results] : tally_.rounds_by_fanout) {
      for (const int rounds : results) {
        if (HasSentence(comparison, {{"before", fanout}, {"earlier", rounds}}).match(said))
          return figure_.shows(fill(texts::with_fanout, {{"fanout", fanout}}));
      }
    }
    return false;
  }

  play::Figure& figure_;
  std::unique_ptr<Model> last_seen_;
  PencilTally tally_;
};

}  // namespace

TEST_CASE("In random play, the counter, the colors and the status line agree with the messages",
          "[gossip-protocol-spread][at-random]") {
  constexpr std::uint32_t seeds = MICROSIMS_SANITIZED ? 2 : 12;
  for (std::uint32_t seed = 1; seed <= seeds; ++seed) {
    play::Figure figure{"gossip-protocol-spread", phrase({"?seed=", seed}),
                        seed % 2 == 0 ? play::laptop_figure : play::phone_figure};
    GossipReader reader{figure};
    figure.controls.insert(figure.controls.end(), {"start", "next-round", "clear-run"});
    figure.play_at_random(seed, 40);
  }
}

TEST_CASE("Next Round plays a whole run from the first load", "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread"};
  GossipReader reader{figure};
  for (int round = 0; round <= 4; ++round) {
    figure.use("next-round");
    figure.settle();
  }
  CHECK(figure.shows(fill(texts::counter, {{"round", 4}, {"informed", 11}, {"live", 11}})));
}

TEST_CASE("After Reset, the chart names the curve of every fanout so far",
          "[gossip-protocol-spread]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    std::vector<int> order{1, 2, 3, 4};
    do {
      const auto session = play::open(*find_sim("gossip-protocol-spread"), "");
      std::vector<std::string> names;
      for (const int fanout : order) {
        set(*session, "fanout", phrase({fanout}));
        press(*session, "start");
        REQUIRE_FALSE(session->advance(play::long_enough));
        session->clear_run();
        names.push_back(fill(texts::with_fanout, {{"fanout", fanout}}));
        const std::string text = play::scene_text(*session, size);
        INFO(play::link_to(*session) << " at " << size.x);
        for (const std::string& name : names) CHECK(text.find(name) != text.npos);
      }
    } while (std::next_permutation(order.begin(), order.end()));
  }
}

TEST_CASE("After Reset, a chip clears the earlier runs", "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread"};
  CHECK_FALSE(figure.shows(texts::clear_chart));
  figure.use("start");
  figure.settle();
  CHECK_FALSE(figure.shows(texts::clear_chart));
  figure.use("clear-run");
  const std::string name = fill(texts::with_fanout, {{"fanout", 2}});
  CHECK((figure.shows(texts::clear_chart) && figure.shows(name)));
  figure.tap("clear-chart");
  CHECK_FALSE((figure.shows(texts::clear_chart) || figure.shows(name)));
}

TEST_CASE("The last node to hear is seen to pass the news on", "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread"};
  figure.use("start");
  const gossip_sim::Outcome& outcome = play::model_of<Gossip>(figure.session()).outcome();
  while (!outcome.converged_in()) {
    CHECK(outcome.closing_transfers().empty());
    figure.wait(0.2);
  }
  figure.settle();
  REQUIRE(outcome.closing_transfers().size() == 2);
  for (const gossip_sim::Transfer& transfer : outcome.closing_transfers())
    CHECK(outcome.nodes[transfer.from].heard_round == outcome.converged_in());
  CHECK(figure.shows(texts::key_no_news));
}

TEST_CASE("After a run, the status line and the theory follow the settings",
          "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread"};
  figure.use("start");
  figure.settle();
  figure.use("fanout=1");
  CHECK(figure.said() == fill(texts::try_fanout, {{"before", 2}, {"earlier", 4}, {"now", 1}}));
  CHECK(figure.shows(fill(texts::expected_with, {{"fanout", 1}})));
  figure.use("fanout=2,loss=50");
  CHECK(figure.said() == texts::applies_next.view());
}

TEST_CASE("A press on the gray Start Gossip never skips the run", "[gossip-protocol-spread]") {
  for (const bool is_automatic : {true, false}) {
    const auto session = play::open(*find_sim("gossip-protocol-spread"), "");
    set(*session, "auto", is_automatic ? "true" : "false");
    press(*session, "start");
    int presses = 0;
    for (; !play::enabled(session->model(), "start"); ++presses) {
      const Milliseconds before = session->model().now();
      REQUIRE_FALSE(session->skip_until_enabled("start"));
      REQUIRE(session->model().now() == before);
      if (!session->model().moving()) press(*session, "next-round");
      REQUIRE_FALSE(session->advance(0.1));
    }
    CHECK((presses > 40 && spread_of(*session).complete()));
  }
}
