#include "stage/protocol/nodes_model.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../../play.hpp"
#include "stage/model/words.hpp"

using namespace microsims;

namespace {

enum class TennisMessage : std::uint8_t { ball, out };
struct Player {
  int balls = 0, waited = 0;
};

// Node 0 serves to all others, and whoever gets a ball plays it back once. Each way takes 10 ms.
class Tennis : public NodesModelOf<Tennis, Player, TennisMessage> {
 public:
  explicit Tennis(const Named& above = {})
      : NodesModelOf({.nodes = 3,
                      .top_node = above,
                      .latency = distributed::simulation::Latency::constant(10'000)},
                     1) {
    declare();
  }

  void win() { mark(MarkKind::settled, "won", "The game is over."); }
  void serve() { send_to_others(0, TennisMessage::ball); }
  void wait_for(NodeId node, Microseconds time, std::uint64_t token) {
    set_timer(node, time, token);
  }
  void part(NodeId a, NodeId b, bool on) { on ? cut(a, b) : heal(a, b); }
  using NodesModelOf::retry;
  void wait_no_more(NodeId node, std::uint64_t token) { cancel_timer(node, token); }

  NodeAppearance appearance(NodeId id) const override {
    return {fill("{n} {n|ball|balls}", {{"n", node(id).balls}})};
  }
  std::string describe() const { return describe_nodes(); }
  StatusLine status_line() const { return {}; }

 protected:
  void declare() override { declare_nodes("Players", {2, 4, 1}); }
  void receive(NodeId from, NodeId to, const TennisMessage&) override {
    mark(MarkKind::write, "hit", name(to), static_cast<int>(to));
    if (++nodes_[to].balls == 1 && to != 0) send(to, from, TennisMessage::out);
  }
  void timer(NodeId id, std::uint64_t token) override {
    nodes_[id].waited += static_cast<int>(token);
  }
  void restarted(NodeId id) override { send(id, 0, TennisMessage::out); }
};

std::string state(const Model& model) {
  Json json;
  json.object([&] { model.state(json); });
  return json.text();
}

}  // namespace

TEST_CASE("Nodes send, and what happens to them is marked when it happens", "[nodes-model]") {
  Tennis game;
  game.wait(5000ms);
  game.serve();
  CHECK(game.busy_for() == 200ms);
  game.advance(10);
  CHECK_FALSE(game.moving());
  CHECK(game.now() == 5400ms);
  CHECK(game.sent() == 4);
  CHECK(game.sent(1) == 2);
  CHECK(game.node(0).balls == 2);
  const auto& marks = game.record().marks();
  REQUIRE(marks.size() == 4);
  CHECK(marks[0].at == 5200ms);
  CHECK(marks[0].words == "Node 2");
  CHECK(marks[0].lane == 1);
  CHECK(marks[3].at == 5400ms);
  CHECK(game.describe() ==
        "There are 3 nodes. Node 1: 2 balls. Node 2: 1 ball. Node 3: 1 ball. "
        "Messages sent: 4. Messages lost: 0.");
}

TEST_CASE("A node that is stopped hears nothing and forgets its timers", "[nodes-model]") {
  Tennis game;
  game.wait_for(1, 50ms, 1);
  game.wait_for(2, 50ms, 1);
  game.wait_for(2, 50ms, 2);
  game.wait_no_more(2, 2);
  REQUIRE_FALSE(game.controls().set("node-2", false));
  CHECK_FALSE(game.up(1));
  game.serve();
  game.advance(10);
  CHECK(game.now() == 1000ms);  // the last timer
  CHECK(game.node(1).balls == 0);
  CHECK(game.node(1).waited == 0);
  CHECK(game.node(2).waited == 1);
  CHECK(game.lost() == 1);
  CHECK(
      state(game) ==
      R"({"nodes":[{"id":"node-1","up":true,"words":"1 ball"},)"
      R"({"id":"node-2","up":false,"words":"0 balls"},{"id":"node-3","up":true,"words":"1 ball"}],)"
      R"("underWay":0,"sent":3,"lost":1})");
  REQUIRE_FALSE(game.controls().set("node-2", true));
  CHECK(game.status_line().control.empty());
  game.advance(10);
  CHECK(game.node(0).balls == 2);  // it has said that it is back
}

TEST_CASE("What travels on a link is lost when the link is cut", "[nodes-model]") {
  Tennis game;
  game.serve();
  game.advance(0.1);
  game.part(0, 2, true);
  CHECK_FALSE(game.linked(0, 2));
  CHECK(game.record().messages()[1].fate == Delivery::lost);
  game.part(0, 2, false);
  CHECK(game.linked(0, 2));
  game.advance(10);
  CHECK(game.node(1).balls == 1);
  CHECK(game.node(2).balls == 0);
}

TEST_CASE("One that stands above the others has a name of its own", "[nodes-model]") {
  const Tennis game{{"umpire", "Umpire"}};
  CHECK(game.size() == 4);
  CHECK(play::lane_names(game) == std::vector<std::string>{"Umpire", "Node 1", "Node 2", "Node 3"});
  CHECK(game.node_control_id(0) == "umpire");
  CHECK(game.node_control_id(1) == "node-1");
  CHECK(game.controls().find("node-4")->reason() == stage_texts::fewer_nodes.view());
}

TEST_CASE("With another number of nodes everything begins anew, and messages are numbered on",
          "[nodes-model]") {
  Tennis game;
  game.serve();
  REQUIRE_FALSE(game.controls().set("nodes", 4.0));
  CHECK(game.size() == 4);
  CHECK_FALSE(game.moving());
  CHECK(game.sent() == 0);
  game.serve();
  CHECK(game.record().messages().size() == 5);
  CHECK(game.record().messages()[0].fate == Delivery::lost);
  game.inject_fault(game.record().messages()[2], Fault::drop);
  CHECK(game.record().messages()[2].fate == Delivery::dropped);
  game.advance(10);
  CHECK(game.node(1).balls == 0);
  CHECK(game.node(2).balls == 1);
}

TEST_CASE("A copy of nodes goes on like the original, however time is cut", "[nodes-model]") {
  Tennis game;
  game.serve();
  game.advance(0.07);
  const auto copy = game.copy();
  game.advance(2);
  for (int i = 0; i < 200; ++i) copy->advance(0.01);
  CHECK(state(game) == state(*copy));
  CHECK(game.record().marks().size() == copy->record().marks().size());
}

TEST_CASE("What has been marked is counted, and nodes are found by what they know",
          "[nodes-model]") {
  Tennis game({"coach", "Coach"});
  game.serve();
  game.wait(5000ms);
  CHECK(game.mark_count("hit") == 6);
  CHECK(game.mark_count("missed") == 0);
  const auto hit = [](const Player& player) { return player.balls == 1; };
  CHECK(game.names(game.nodes_where(hit)) == "Nodes 1, 2 and 3");
  REQUIRE_FALSE(game.controls().set("node-2", false));
  CHECK(game.names(game.nodes_where(hit)) == "Nodes 1, 2 and 3");
  CHECK(game.names({0, 2}) == "Coach and Node 2");
}

TEST_CASE("A timer that is set again begins anew", "[nodes-model]") {
  Tennis game;
  game.wait_for(1, 50ms, 3);
  game.wait(600ms);  // 30 ms for the nodes
  game.wait_for(1, 50ms, 3);
  game.wait(600ms);
  CHECK(game.node(1).waited == 0);
  game.wait(600ms);
  CHECK(game.node(1).waited == 3);
  CHECK_FALSE(game.moving());
}

TEST_CASE("A node asks again once the other one can be reached, and the run rests until then",
          "[nodes-model]") {
  Tennis game;
  game.retry(1, 0, 50ms, 1);
  game.wait(2000ms);
  CHECK(game.node(1).waited == 1);

  REQUIRE_FALSE(game.controls().set("node-1", false));
  game.retry(1, 0, 50ms, 2);
  CHECK_FALSE(game.moving());
  game.wait(60s);
  CHECK(game.node(1).waited == 1);
  REQUIRE_FALSE(game.controls().set("node-1", true));
  CHECK(game.moving());
  game.wait(2000ms);
  CHECK(game.node(1).waited == 3);

  game.part(1, 2, true);
  game.retry(1, 2, 50ms, 4);
  game.retry(1, 2, 50ms, 8);
  game.wait_no_more(1, 8);
  CHECK_FALSE(game.moving());
  game.part(1, 2, false);
  game.wait(2000ms);
  CHECK(game.node(1).waited == 7);

  // A node that stops forgets what it waits for.
  REQUIRE_FALSE(game.controls().set("node-1", false));
  game.retry(1, 0, 50ms, 16);
  REQUIRE_FALSE(game.controls().set("node-2", false));
  REQUIRE_FALSE(game.controls().set("node-1", true));
  REQUIRE_FALSE(game.controls().set("node-2", true));
  game.wait(2000ms);
  CHECK(game.node(1).waited == 7);
}
