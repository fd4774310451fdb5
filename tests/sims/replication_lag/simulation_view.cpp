// Plays the Simulation view by hand, and checks what it shows and says.

#include "../by_hand.hpp"
#include "replication_lag/model/model.hpp"
#include "replication_lag/texts.hpp"

using namespace microsims;

TEST_CASE("Replication Lag's three things to try work in order", "[replication-lag]") {
  namespace key = replication_lag_texts;
  play::Figure figure{"replication-lag"};
  const auto post_and_then = [&](const char* target) {
    figure.tap("write");
    while (figure.shows(key::phone_saving)) figure.wait(0.25);
    figure.tap(target);
    figure.settle();
  };
  post_and_then("read-2");
  CHECK(figure.shows(key::phone_gone));
  post_and_then("leader-1");
  CHECK(figure.shows(key::phone_lost));
  CHECK_FALSE(figure.shows(key::phone_missing));  // every replica has the first comment
  figure.change("mode=synchronous");
  figure.settle();
  CHECK_FALSE(figure.shows(key::phone_missing));
  CHECK_FALSE(figure.shows(key::say_promised));  // no acknowledged write is lost
  figure.use("clear-run");
  post_and_then("read-2");
  CHECK(figure.said() == key::is_there.view());
  post_and_then("leader-1");
  CHECK(figure.said() ==
        joined(fill(key::crashed, {{"node", key::the_first_leader}}), key::outlived));
}

TEST_CASE("A new read strategy replays a stale read, and says what it did", "[replication-lag]") {
  namespace key = replication_lag_texts;
  play::Figure figure{"replication-lag"};
  figure.tap("write");
  figure.wait(0.5);
  figure.tap("read-2");
  figure.settle();
  figure.change("remedy=leader");
  CHECK(figure.said().starts_with(joined(key::read_rerouted, key::is_there)));
  figure.change("remedy=wait-for-position");
  CHECK(figure.said().starts_with(joined(key::read_waited, key::is_there)));
}

TEST_CASE("Arrows name their comment, and a stale page", "[replication-lag]") {
  namespace key = replication_lag_texts;
  const play::Figure figure{"replication-lag", "?do=write@0,write@30,read@30.5&at=40"};
  const Model& model = figure.session().model();
  std::multiset<std::string> labels;
  for (const Message& message : model.record().messages())
    labels.insert(model.arrow_label(message));
  CHECK(labels.count(fill(key::your_comment, {{"words", key::comment_wow}})) == 4);
  CHECK(labels.count(key::phone_gone) == 1);
}

TEST_CASE("What is said about a comment matches the nodes' logs", "[replication-lag]") {
  namespace key = replication_lag_texts;
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1 : 8); ++seed) {
    play::Figure figure{"replication-lag"};
    figure.controls = {"write", "read-2", "replica-1", "leader-1", "mode", "hold"};
    figure.check = [&] {
      const ReplicaSet& set = play::model_of<ReplicationLag>(figure.session()).set();
      if (!set.last_own()) return;
      int on_leader = 0;
      int on_replicas = 0;
      for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
        int& copies = node == set.leader() ? on_leader : on_replicas;
        for (const auto& entry : set.cluster().log(node))
          copies += entry.write == set.last_own()->number;
      }
      const auto says = [&](Text words) {
        return figure.said().find(words.view()) != std::string::npos;
      };
      if (says(key::only_leader_has)) CHECK((on_leader == 1 && on_replicas == 0));
      if (says(key::another_has)) CHECK(on_replicas > 0);
      if (says(key::outlived) || says(key::is_saved)) CHECK(on_leader == 1);
      if (figure.shows(key::phone_lost)) CHECK(on_leader == 0);
    };
    figure.play_at_random(seed, 20);
  }
}
