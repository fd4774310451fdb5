#include "leader_election/model/model.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "../has_sentence.hpp"
#include "../listener.hpp"
#include "../narrated.hpp"
#include "../set_up.hpp"
#include "leader_election/narrator/summary.hpp"
#include "leader_election/texts.hpp"
#include "stage/model/words.hpp"

using namespace microsims;
namespace texts = leader_election_texts;
using Catch::Matchers::ContainsSubstring;
using play::count_events;
using play::events;
using play::figure;
using play::HasSentence;
using play::model_with;
using play::press;
using play::press_and_wait;
using play::set;
using play::state;

namespace {

constexpr double long_enough = 100;

const Sim sim = play::sim_of_model<LeaderElection>("leader-election");

}  // namespace

TEST_CASE("The cluster starts idle with a leader, for both algorithms and all sizes",
          "[leader-election]") {
  for (const auto& [algorithm, leads] :
       {std::pair{"raft", texts::leader_leads_term}, {"bully", texts::leader_leads}}) {
    for (const char* nodes : {"3", "4", "5", "6", "7"}) {
      auto model = model_with<LeaderElection>("algorithm", algorithm);
      set(model, "nodes", nodes);
      CHECK_FALSE(model.moving());
      CHECK_THAT(election_sim::headline(model).head, HasSentence(leads));
      CHECK(model.lanes().size() == model.nodes().size());
      CHECK_THAT(state(model), ContainsSubstring(phrase({"\"algorithm\":\"", algorithm, "\""})));
      CHECK_THAT(state(model), ContainsSubstring(phrase({"\"id\":\"node-", nodes, "\""})));
    }
  }
}

TEST_CASE("Four nodes tolerate no more failures than three, and neither half can elect a leader",
          "[leader-election]") {
  for (const auto& [nodes, spare] : {std::pair{"3", 1}, {"4", 1}, {"5", 2}, {"6", 2}, {"7", 3}}) {
    auto model = model_with<LeaderElection>("nodes", nodes);
    CHECK_THAT(election_sim::headline(model).words,
               HasSentence(texts::may_fail, {{"spare", spare}}));
    for (int down = 0; down < spare; ++down) {
      press_and_wait(model, "crash-leader", long_enough);
      CHECK(model.nodes().leader());
    }
    press_and_wait(model, "crash-leader", long_enough);
    CHECK_FALSE(model.nodes().leader());
  }
  auto model = model_with<LeaderElection>("nodes", "4");
  for (const char* link : {"cut-1-3", "cut-1-4", "cut-2-3", "cut-2-4"})
    play::set(model, link, "true");
  for (NodeId node = 0; node < 4; ++node) CHECK(model.reached(node) == 2);
  model.advance(long_enough);
  CHECK_FALSE(model.nodes().leader());
  CHECK(election_sim::headline(model).words ==
        fill(texts::no_majority, {{"majority", 3}, {"nodes", 4}}));
}

TEST_CASE("The main panel has the settings", "[leader-election]") {
  const LeaderElection model{1};
  CHECK(play::controls_in(model, ControlPlace::panel) ==
        play::Ids{"algorithm", "nodes", "by-hand"});
}

TEST_CASE("A crash, an election, a write and a restart are recorded as events",
          "[leader-election]") {
  LeaderElection model{1};
  const NodeId old = *model.nodes().leader();
  press(model, "crash-leader");
  CHECK(election_sim::headline(model).head == texts::no_leader.view());
  model.advance(long_enough);
  CHECK_FALSE(model.moving());
  CHECK(count_events(model, "stood") >= 1);
  CHECK(count_events(model, "elected") == 1);
  CHECK(figure(model, "tookMs") > 300);
  CHECK(model.nodes().elections().size() == 1);
  press_and_wait(model, "write", long_enough);
  CHECK(count_events(model, "committed") == 1);
  press_and_wait(model, "restart", long_enough);
  CHECK(model.nodes().up(old));
  CHECK(model.nodes().raft().log(old) == model.nodes().raft().log(*model.nodes().leader()));
  CHECK(figure(model, "promisesKept") == 1);
}

TEST_CASE("The hint announces a new cluster until something happens in it", "[leader-election]") {
  const HasSentence whole{texts::new_cluster}, cut{texts::new_and_cut},
      leaderless{texts::new_without_leader};
  for (const char* algorithm : {"raft", "bully"}) {
    for (const char* id : {"split-vote", "stale-candidate", "flapping-node", "two-sides"}) {
      INFO(algorithm << " " << id);
      auto model = model_with<LeaderElection>("algorithm", algorithm);
      CHECK_THAT(play::narrated(model).status_line().news, !(whole || cut || leaderless));
      if (!model.controls().find(id)->is_enabled()) continue;
      press(model, id);
      CHECK_THAT(play::narrated(model).status_line().news, whole || cut || leaderless);
      model.advance(long_enough);
      CHECK_THAT(play::narrated(model).status_line().news, !(whole || cut || leaderless));
      set(model, "nodes", "3");
      CHECK_THAT(play::narrated(model).status_line().news, whole || cut || leaderless);
    }
  }
}

TEST_CASE("Timeouts play fast, and votes play slowly and are counted on arrival",
          "[leader-election]") {
  const auto session = play::open(sim, "?seed=1&do=stale-candidate@0&at=0.5");
  CHECK(session->model().time_scale() > 1);
  LeaderElection model{play::model_of<LeaderElection>(*session)};
  model.advance(1.05);
  REQUIRE(model.front_runner() == 2);
  CHECK(model.time_scale() < 0.5);
  CHECK(model.refusers(2).count() == 0);
  model.advance(0.4);
  CHECK(model.votes(2) == 1);
  CHECK(model.refusers(2).count() == 3);
}

TEST_CASE("An election that nobody can win says why", "[leader-election]") {
  LeaderElection model{1};
  for (const char* node : {"node-1", "node-2", "node-3"}) set(model, node, "false");
  model.advance(long_enough);
  CHECK_THAT(play::narrated(model).status_line().news,
             HasSentence(texts::stuck, {{"needed", 3}, {"nodes", 5}}));
}

TEST_CASE("One cut link deposes healthy leaders, unless pre-vote is on", "[leader-election]") {
  const StatusLine without =
      play::narrated(*play::open(sim, "?nodes=3&seed=1&do=cut-1-2=true@0&at=16")).status_line();
  CHECK_THAT(without.news, HasSentence(texts::leaders_fell, {{"count", 2}}));
  const auto with = play::open(sim, "?nodes=3&pre-vote=true&seed=1&do=cut-1-2=true@0&at=8");
  CHECK_THAT(play::narrated(*with).prompt(), HasSentence(texts::leader_stayed));
}

TEST_CASE("The hint says that a restarted node still has its log", "[leader-election][hints]") {
  LeaderElection model{1};
  press_and_wait(model, "crash-leader", long_enough);
  press(model, "restart");
  CHECK_THAT(play::narrated(model).prompt(),
             HasSentence(texts::kept_its_log, {{"node", "Node 2"}}));
  model.advance(long_enough);
  CHECK_THAT(play::narrated(model).prompt(), !HasSentence(texts::kept_its_log));
}

TEST_CASE("Playback pauses for a write when the leader loses its majority", "[leader-election]") {
  LeaderElection model{1};
  CHECK(model.moment().empty());
  press(model, "two-sides");
  CHECK(election_sim::headline(model).tone == Tone::bad);
  CHECK(model.moment() == "leader-cut-off");
  model.advance(0.02);
  CHECK(model.moment() == "leader-cut-off");
  press(model, "write");
  CHECK(model.moment().empty());
}

TEST_CASE("The clock shows network time", "[leader-election]") {
  LeaderElection model{1};
  press_and_wait(model, "crash-leader", 4.1);
  CHECK(time_text(model.record(), model.now()) == "410\u00a0ms");
}

TEST_CASE("Bully's expected message count appears once an election is over", "[leader-election]") {
  LeaderElection model{1};
  const auto predicted = [&] { return model.message_counts().back().expected; };
  set(model, "algorithm", "bully");
  CHECK_FALSE(predicted());
  press_and_wait(model, "crash-leader", 4);
  CHECK_FALSE(predicted());
  model.advance(long_enough);
  CHECK(predicted() == model.message_counts().back().value);
}

TEST_CASE("A hundred milliseconds of the network take a second", "[leader-election]") {
  LeaderElection model{1};
  const auto before = model.nodes().now();
  press_and_wait(model, "crash-leader", 1);
  CHECK(model.nodes().now() - before == 100'000);
}

TEST_CASE("Each link number cuts and heals the link between its two nodes", "[leader-election]") {
  auto model = model_with<LeaderElection>("nodes", "7");
  REQUIRE(model.links() == 21);
  for (int link = 1; link <= 21; ++link) {
    const auto [a, b] = LeaderElection::link(link);
    CHECK((a < b && b < 7));
    set(model, LeaderElection::link_control(link), "true");
    CHECK_FALSE(model.nodes().linked(a, b));
    CHECK_THAT(state(model), ContainsSubstring("\"cut\":[\"" + model.link_words(link) + "\"]"));
    set(model, LeaderElection::link_control(link), "false");
    CHECK(model.nodes().is_whole());
  }
}

TEST_CASE("A partition leaves Bully two leaders, while Raft's old leader discards its write",
          "[leader-election]") {
  auto bully = model_with<LeaderElection>("algorithm", "bully");
  press_and_wait(bully, "two-sides", long_enough);
  CHECK(election_sim::headline(bully).head == fill(texts::several_leaders, {{"count", 2}}));
  CHECK(election_sim::headline(bully).tone == Tone::bad);
  LeaderElection raft{1};
  press(raft, "two-sides");
  const NodeId old = *raft.nodes().leader();
  press_and_wait(raft, "write", long_enough);
  CHECK(raft.nodes().leaders().size() == 1);
  CHECK(election_sim::headline(raft).tone == Tone::good);
  press_and_wait(raft, "write", long_enough);
  const std::size_t last = raft.nodes().raft().log(old).size() - 1;
  CHECK(raft.is_doomed(old, last));
  press_and_wait(raft, "heal", long_enough);
  CHECK(count_events(raft, "given-up") == 2);
  CHECK_FALSE(raft.is_doomed(old, last));
  for (const char* link : {"1-3", "1-4", "1-5", "2-3", "2-4", "2-5", "3-5", "4-5"})
    set(raft, phrase({"cut-", link}), "true");
  raft.advance(long_enough);
  CHECK(election_sim::headline(raft).head == texts::nobody_electable.view());
}

TEST_CASE("With Bully, the highest ID takes over as soon as it restarts", "[leader-election]") {
  auto model = model_with<LeaderElection>("algorithm", "bully");
  press_and_wait(model, "crash-leader", long_enough);
  CHECK_THAT(election_sim::headline(model).words, HasSentence(texts::elected_after_messages));
  press_and_wait(model, "restart", long_enough);
  CHECK(model.nodes().leader() == model.nodes().size() - 1);
  CHECK(election_sim::headline(model).words == fill(texts::at_once, {{"count", 4}}));
}

TEST_CASE("Five nodes with Bully: ten ELECTION, six OK, three COORDINATOR", "[leader-election]") {
  auto model = model_with<LeaderElection>("algorithm", "bully");
  press_and_wait(model, "split-vote", long_enough);
  const auto metrics = model.metrics();
  CHECK(figure(model, "electionMessages") == 10);
  CHECK(figure(model, "okMessages") == 6);
  CHECK(figure(model, "coordinatorMessages") == 3);
  CHECK(figure(model, "messagesOfElection") == 19);
  for (const Metric& each : metrics) {
    if (each.expected) CHECK(each.expected == each.value);
  }
  CHECK_FALSE(model.controls().find("write")->is_enabled());
}

TEST_CASE("A stale candidate is marked as stale, and another node wins", "[leader-election]") {
  LeaderElection model{1};
  press_and_wait(model, "stale-candidate", 1.01);
  CHECK(events(model).back() == "behind");
  model.advance(long_enough);
  CHECK(count_events(model, "elected") == 1);
}

TEST_CASE("Pre-votes keep a flapping node from unseating the leader", "[leader-election]") {
  for (const char* pre_votes : {"false", "true"}) {
    const auto session =
        play::open(sim, phrase({"?pre-vote=", pre_votes, "&do=flapping-node@0&at=60"}));
    const auto& model = play::model_of<LeaderElection>(*session);
    CHECK((count_events(model, "elected") == 0) == (pre_votes[0] == 't'));
  }
}

TEST_CASE("The failover experiment is compared with the published results", "[leader-election]") {
  LeaderElection model{1};
  CHECK_THAT(play::narrated(model).describe_experiments(), ContainsSubstring("475\u00a0ms"));
  CHECK(model.failover_times().ms().size() == LeaderElection::crashes);
  set(model, "second-down", "true");
  CHECK_THAT(play::narrated(model).describe_experiments(), ContainsSubstring("650\u00a0ms"));
}

TEST_CASE("Each node can crash and restart", "[leader-election]") {
  auto model = model_with<LeaderElection>("nodes", "7");
  for (NodeId node = 0; node < 7; ++node) {
    const std::string up = phrase({"node-", node + 1});
    set(model, up, "false");
    CHECK_FALSE(model.nodes().up(node));
    set(model, up, "true");
    CHECK(model.nodes().up(node));
  }
}

TEST_CASE("A screen reader announces the new leader once, and names writes as the scene does",
          "[leader-election]") {
  for (const char* algorithm : {"raft", "bully"}) {
    const auto session = play::open(sim, phrase({"?seed=1&algorithm=", algorithm}));
    play::Listener listener{*session};
    press(*session, "crash-leader");
    listener.wait(40);
    std::string heard;
    for (const std::string& words : listener.heard) append(heard, {words, "\n"});
    INFO(heard);
    const auto& nodes = play::model_of<LeaderElection>(*session).nodes();
    int reported = 0;
    // One sentence may contain another, so remove each one as it is counted.
    for (const Text leads : {texts::saves_orders, texts::highest_leads, texts::leader_leads_term,
                             texts::leader_leads, texts::elected_in_term, texts::elected}) {
      for (NodeId node = 0; node < nodes.size(); ++node) {
        const std::string name = node_name(static_cast<int>(node));
        const std::string words =
            fill(leads, {{"node", name}, {"leader", name}, {"term", nodes.allegiance(node)}});
        for (; heard.find(words) != heard.npos; ++reported)
          heard.erase(heard.find(words), words.size());
      }
    }
    CHECK(reported == 1);
  }
  LeaderElection model{1};
  press_and_wait(model, "write", long_enough);
  CHECK(model.record().marks().back().words ==
        fill(texts::committed_write, {{"node", "Node 2"}, {"write", 3}}));
}
