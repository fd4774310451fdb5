// The tree of who told whom, and tracing a node's news.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <set>

#include "../figure_play.hpp"
#include "played.hpp"
#include "stage/cast/board.hpp"
#include "stage/model/words.hpp"

using namespace microsims;

TEST_CASE("Each hop of a path is a message that arrived in the round in which its receiver heard",
          "[gossip-protocol-spread]") {
  for (const std::string style : {"push", "pull", "push-pull"}) {
    for (const char* nodes : {"12", "100"}) {
      INFO(style << ", " << nodes);
      Gossip model{5};
      set(model, "exchange", style);
      set(model, "nodes", nodes);
      set(model, "loss", "30");
      start_by_hand(model);
      std::map<std::uint32_t, std::uint32_t> heard_in{{model.outcome().source, 0}};
      std::map<std::uint32_t, std::set<std::uint32_t>> tellers;
      std::size_t busiest = 0;
      for (std::uint32_t round = 1; model.outcome().is_running(); ++round) {
        press_and_wait(model, "next-round", 2);
        const auto knew = heard_in;
        const auto carry = [&](std::uint32_t from, std::uint32_t to) {
          if (!knew.contains(from) || knew.contains(to)) return;
          heard_in[to] = round;
          tellers[to].insert(from);
        };
        for (const auto& contact : model.outcome().spread.contacts()) {
          if (!contact.lost && style != "pull") carry(contact.from, contact.to);
          if (!contact.lost && style != "push") carry(contact.to, contact.from);
        }
        busiest = std::max(busiest, model.outcome().spread.contacts().size());
      }
      CHECK(model.outcome().peak() == busiest);
      CHECK(heard_in.at(model.outcome().last_to_hear()) == model.outcome().converged_in());
      for (const auto& [node, round] : heard_in) {
        const auto path = model.outcome().path_to(node);
        REQUIRE(path.front() == model.outcome().source);
        REQUIRE(path.back() == node);
        CHECK(model.outcome().nodes[node].heard_round == round);
        for (std::size_t i = 1; i < path.size(); ++i) CHECK(tellers[path[i]].contains(path[i - 1]));
      }
    }
  }
}

TEST_CASE("The status line answers every selection, until the next move",
          "[gossip-protocol-spread]") {
  play::Figure figure{"gossip-protocol-spread", "?nodes=13"};
  const Gossip& model = play::model_of<Gossip>(figure.session());
  figure.use("next-round,next-round,next-round");
  figure.settle();
  for (std::uint32_t node = 0; node < 12; ++node) {
    figure.tap(phrase({"trace=", node + 1}));
    const Text by_length[] = {texts::trace_unaware, texts::trace_source, texts::trace_direct,
                              texts::trace_relays};
    const Text answer =
        node == 3 ? texts::pick_down : by_length[model.outcome().path_to(node).size()];
    CHECK_THAT(figure.said(), HasSentence(answer, {{"node", node_name(static_cast<int>(node))}}));
    CHECK(play::narrated(model).response() == figure.said());
  }
  for (const char* move : {"next-round", "fanout=3", "start", "clear-run"}) {
    figure.tap("trace=1");
    figure.use(move);
    CHECK_FALSE(model.outcome().traced());
  }
}

TEST_CASE("In a crowd, a touch selects the dot that is drawn there", "[gossip-protocol-spread]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    play::Figure figure{"gossip-protocol-spread", "?nodes=1000", size};
    figure.use("next-round");
    figure.settle();
    // Only the source is blue.
    const ImU32 blue = light_theme().pieces[static_cast<std::size_t>(cast::Color::read)].fill;
    ImVec2 at{0, 0};
    while (figure.color_at(at) != blue)
      at = at.x + 2 < size.x ? ImVec2{at.x + 2, at.y} : ImVec2{0, at.y + 2};
    Watched watched{figure.session()};
    watched.options.size = size;
    watched.frame();
    const std::vector<Command> commands = watched.click(at);
    REQUIRE(commands.size() == 1);
    CHECK(commands[0] ==
          Command{"trace", play::model_of<Gossip>(figure.session()).outcome().source + 1.});
  }
}
