#include "stage/protocol/protocol_model.hpp"

#include <catch2/catch_test_macros.hpp>

#include "simulation/cluster.hpp"
#include "stage/text/text.hpp"

using namespace microsims;
using namespace distributed::simulation;

namespace {

struct Ball {
  enum class Kind : std::uint8_t { serve, answer };
  Kind kind = Kind::serve;
};

// Node 0 serves, node 1 answers; each way takes 10 ms.
class PingPong : public Cluster<Ball> {
 public:
  PingPong()
      : Cluster(Network(2, Latency::constant(milliseconds(10))), distributed::Generator{1}) {}

  void serve() { simulation_.send(0, 1, {}); }
  void advance_to(Time time) { simulation_.advance_to(time, *this); }
  void receive(NodeId from, NodeId to, const Ball& ball) {
    if (ball.kind == Ball::Kind::serve) simulation_.send(to, from, {Ball::Kind::answer});
  }
  void timer(NodeId, std::uint64_t) {}
};

// 10 ms of the protocol take 200 ms of the run.
class Game : public ProtocolModelOf<Game, PingPong> {
 public:
  Game() : ProtocolModelOf({20}, {}) { declare(); }

  const PingPong& game() const { return protocol_; }
  void serve() {
    act([this] { protocol_.serve(); });
  }
  void restart_protocol() { replace({}); }

  void state(Json&) const override {}
  std::string describe() const { return {}; }
  StatusLine status_line() const { return {}; }

 protected:
  void declare() override {}
  void record_new_events(Milliseconds at) override {
    record_.mark(at, MarkKind::act, phrase({"sent-", protocol_.messages_sent()}), "");
  }
};

}  // namespace

TEST_CASE("A protocol in slow motion: its messages are in the record, and the run rests with it",
          "[protocol-model]") {
  Game game;
  CHECK_FALSE(game.moving());
  game.serve();
  CHECK(game.busy_for() == milliseconds_of(0.2));
  game.advance(10);
  CHECK(game.now() == milliseconds_of(0.4));
  CHECK_FALSE(game.moving());
  const auto& messages = game.record().messages();
  REQUIRE(messages.size() == 2);
  CHECK(messages[0].due == messages[1].sent);
  CHECK(messages[1].ended == milliseconds_of(0.4));
  CHECK(messages[1].fate == Delivery::arrived);
  CHECK(messages[1].from == 1);
  CHECK(game.sent(0) == 1);
  CHECK(game.sent(1) == 1);
  REQUIRE(game.record().marks().size() == 3);
  CHECK(game.record().marks()[1].at == milliseconds_of(0.2));
  CHECK(game.record().marks()[1].id == "sent-2");
}

TEST_CASE("While a protocol stands still the run goes on", "[protocol-model]") {
  Game game;
  game.serve();
  game.advance(10);
  game.wait(milliseconds_of(5));
  game.serve();
  CHECK(game.record().messages()[2].sent == milliseconds_of(5.4));
  CHECK(game.game().now() == milliseconds(20));
  game.advance(10);
  CHECK(game.now() == milliseconds_of(5.8));
}

TEST_CASE("A message is dropped, delayed or sent twice by its number in the record",
          "[protocol-model]") {
  Game game;
  game.serve();
  game.inject_fault(game.record().messages()[0], Fault::delay);  // by 60 ms
  CHECK(game.busy_for() == milliseconds_of(1.4));
  CHECK(game.record().messages()[0].due == 1400ms);
  game.inject_fault(game.record().messages()[0], Fault::duplicate);
  CHECK(game.record().messages()[1].copy_of == 1);
  game.inject_fault(game.record().messages()[0], Fault::drop);
  CHECK(game.record().messages()[0].fate == Delivery::dropped);
  game.advance(10);
  CHECK(game.record().messages().size() == 3);  // the copy was answered
}

TEST_CASE("Another protocol begins anew, and messages are numbered on", "[protocol-model]") {
  Game game;
  game.serve();
  game.advance(0.1);
  game.restart_protocol();
  CHECK_FALSE(game.moving());
  CHECK(game.record().messages()[0].fate == Delivery::lost);
  game.serve();
  CHECK(game.record().messages()[1].number == 2);
  game.inject_fault(game.record().messages()[1], Fault::drop);
  CHECK(game.record().messages()[1].fate == Delivery::dropped);
}
