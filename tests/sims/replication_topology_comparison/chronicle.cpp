// The messages and events that the model logs.

#include "replication_topology_comparison/model/model.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "../has_sentence.hpp"
#include "played.hpp"

using namespace microsims;
namespace texts = replication_topology_comparison_texts;
using Comparison = ReplicationTopologyComparison;

namespace {

const Mark* find(const Record& record, std::string_view id) {
  const auto& marks = record.marks();
  const auto found = std::find_if(marks.begin(), marks.end(),
                                  [&](const Mark& mark) { return !mark.command && mark.id == id; });
  return found == marks.end() ? nullptr : &*found;
}

std::string first_deposit() {
  return fill(texts::the_deposit, {{"amount", dollars_text(100)}});
}

const Comparison& comparison(const std::unique_ptr<Session>& session) {
  return play::model_of<Comparison>(*session);
}

std::size_t entries_of_write_1(const Comparison& model, NodeId node) {
  const auto& log = model.clusters().single().log(node);
  return static_cast<std::size_t>(
      std::count_if(log.begin(), log.end(), [](const auto& entry) { return entry.write == 1; }));
}

}  // namespace

TEST_CASE("Each topology has a client and five nodes as lanes",
          "[replication-topology-comparison]") {
  const auto lanes = play::lane_names(Comparison{1});
  REQUIRE(lanes.size() == 18);
  CHECK(lanes[6] == fill(texts::client_lane, {{"topology", texts::topology_multi_leader}}));
  CHECK(lanes[static_cast<std::size_t>(Clusters::lane(Topology::leaderless, 4))] == "Leaderless 5");
  CHECK(Clusters::lane(Topology::leaderless, Clusters::client) == 12);
}

TEST_CASE("A write of a single leader: its messages, its answer, its last copy",
          "[replication-topology-comparison]") {
  const auto session = play::open(played_comparison, "?seed=7&do=simulate-write@0&at=6");
  const auto& messages = session->timeline().record().messages();
  REQUIRE(messages.size() == 10);  // the write, four copies, the answer, four acknowledgements
  CHECK(messages[0].number == 1);
  CHECK(messages[0].from == Clusters::lane(Topology::single_leader, Clusters::client));
  CHECK(messages[0].to == Clusters::lane(Topology::single_leader, 0));
  CHECK(messages[0].due == 75ms);  // 5 ms of the network
  for (std::size_t i = 0; i < messages.size(); ++i) {
    CHECK(messages[i].number == 1 + 3 * i);
    CHECK(messages[i].fate == Delivery::arrived);
    CHECK(messages[i].ended == messages[i].due);
  }
  const Mark* answered = find(session->timeline().record(), "answered");
  REQUIRE(answered);
  CHECK(answered->at == 150ms);
  CHECK(answered->words == fill(texts::answered, {{"topology", texts::topology_single_leader},
                                                  {"write", first_deposit()}}));
  CHECK(answered->lane == 0);
  CHECK(find(session->timeline().record(), "everywhere")->at == 765ms);
}

TEST_CASE("What the other topologies do changes no message's number",
          "[replication-topology-comparison]") {
  const auto alone = play::open(played_comparison, "?seed=7&do=simulate-write@0&at=6");
  const auto all = play::open(played_comparison, "?seed=7&do=write-all@0&at=6");
  for (const Message& message : alone->timeline().record().messages()) {
    const Message* same = all->timeline().record().find(message.number);
    REQUIRE(same);
    CHECK(same->from == message.from);
    CHECK(same->to == message.to);
    CHECK(same->sent == message.sent);
  }
}

TEST_CASE("A reset loses the messages in flight and continues their numbering",
          "[replication-topology-comparison]") {
  const auto session =
      play::open(played_comparison, "?seed=7&do=simulate-write@0,w=2@0.1,simulate-write@0.1&at=6");
  const auto& messages = session->timeline().record().messages();
  const auto lost = std::count_if(messages.begin(), messages.end(), [](const Message& message) {
    return message.fate == Delivery::lost && message.ended == 100ms;
  });
  CHECK(lost == 5);  // four copies and the answer
  CHECK(messages.size() == 6 + 10);
  CHECK(messages[6].number == 19);
  CHECK(messages[6].sent <= 100ms);
  CHECK(messages[6].sent > 99ms);
}

TEST_CASE("A failover is logged with the writes it lost", "[replication-topology-comparison]") {
  const auto session =
      play::open(played_comparison, "?seed=7&do=simulate-write@0,node-1=false@0.3&at=33");
  const Record& record = session->timeline().record();
  CHECK(record.marks()[2].kind == MarkKind::cut);
  REQUIRE(find(record, "elected"));
  CHECK(find(record, "elected")->at == 300ms + 2000ms * 15);
  CHECK(find(record, "elected")->words == fill(texts::elected, {{"node", "Node 2"}}));
  CHECK(find(record, "lost")->words == fill(texts::lost_confirmed, {{"write", first_deposit()}}));
}

TEST_CASE("A conflict is logged when it is detected and when it is resolved",
          "[replication-topology-comparison]") {
  const auto last =
      play::open(played_comparison, "?topology=multi-leader&seed=8&do=ann-to-1@0,ben-to-3@0&at=6");
  CHECK(find(last->timeline().record(), "conflict")->words ==
        fill(texts::found_conflict, {{"topology", texts::topology_multi_leader}, {"node", 3}}));
  CHECK(find(last->timeline().record(), "lost")->words ==
        fill(texts::overwritten,
             {{"topology", texts::topology_multi_leader}, {"write", first_deposit()}}));
  const auto ask = play::open(
      played_comparison,
      "?topology=multi-leader&conflicts=ask&seed=8&do=ann-to-1@0,ben-to-3@0,keep-first@3&at=6");
  CHECK(find(ask->timeline().record(), "settled")->at > 3000ms);  // the other leader hears of it
  CHECK(play::count_events(ask->model(), "lost") == 0);
}

TEST_CASE("A write that reaches all live nodes is logged once",
          "[replication-topology-comparison]") {
  const auto session =
      play::open(played_comparison, "?seed=7&do=node-5=false@0,write-all@0,node-5=true@4&at=9");
  CHECK(play::count_events(session->model(), "everywhere") == 3);
  CHECK_THAT(find(session->timeline().record(), "everywhere")->words,
             play::HasSentence(texts::on_all_up));
}

TEST_CASE("A dropped copy or answer is resent before the run goes idle",
          "[replication-topology-comparison]") {
  const auto session =
      play::open(played_comparison, "?seed=7&do=simulate-write@0,drop=m16@0.1,drop=m10@0.1");
  CHECK(session->timeline().record().find(10)->fate == Delivery::dropped);
  REQUIRE_FALSE(session->advance(60));
  CHECK_FALSE(session->model().moving());
  CHECK(session->timeline().now() > 7500ms);  // 500 ms of the network later
  for (NodeId node = 0; node < World::nodes; ++node) {
    CHECK(comparison(session).clusters().of(Topology::single_leader).version(node) == 1);
  }
  CHECK(comparison(session).clusters().single().writes()[0].latency() ==
        distributed::simulation::milliseconds(515));
}

TEST_CASE("A duplicated write is applied once", "[replication-topology-comparison]") {
  const auto session = play::open(
      played_comparison, "?seed=7&do=simulate-write@0,duplicate=m1@0.03,duplicate=m7@0.1&at=9");
  for (NodeId node = 0; node < World::nodes; ++node) {
    CHECK(entries_of_write_1(comparison(session), node) == 1);
  }
  const auto& messages = session->timeline().record().messages();
  CHECK(std::count_if(messages.begin(), messages.end(),
                      [](const Message& message) { return message.copy_of != 0; }) == 2);
}

TEST_CASE("A delayed message arrives 60 ms of the network later",
          "[replication-topology-comparison]") {
  const auto session =
      play::open(played_comparison, "?seed=7&do=simulate-write@0,delay=m4@0.1&at=6");
  CHECK(session->timeline().record().find(4)->due == 495ms + 900ms);
  CHECK(session->timeline().record().find(4)->ended == 495ms + 900ms);
}
