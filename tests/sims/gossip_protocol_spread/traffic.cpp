// Recorded messages, and how injecting faults into them changes a round.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "played.hpp"

using namespace microsims;
using namespace distributed::gossip;

namespace {

// A run with Auto off, this many seconds into its first round.
std::unique_ptr<Session> in_first_round(const std::string& settings, double seconds) {
  auto session =
      play::open(played_gossip, phrase({"?", settings, "&auto=false&do=start@0,next-round@2"}));
  REQUIRE_FALSE(session->advance(seconds));
  return session;
}

std::vector<Message> messages(const Session& session, gossip_sim::Kind kind) {
  std::vector<Message> found;
  for (const Message& message : session.model().record().messages()) {
    if (message.kind == kind) found.push_back(message);
  }
  return found;
}

std::string id_of(const Message& message) {
  return phrase({"m", message.number});
}

Status status(const Session& session, int node) {
  return spread_of(session).status(static_cast<std::uint32_t>(node));
}

const Message& now_of(const Session& session, const Message& message) {
  return *session.model().record().find(message.number);
}

// A message in flight that will inform its receiver.
Message useful(const Session& session) {
  for (const Message& message : messages(session, gossip_sim::news_message)) {
    if (message.is_in_flight() && status(session, message.to) == Status::fresh) return message;
  }
  FAIL("no message brings news");
  return {};
}

}  // namespace

TEST_CASE("The first node's ping to Node 4 is lost", "[gossip-protocol-spread]") {
  auto session = play::open(played_gossip, "?seed=3&auto=false&do=start@0&at=0.2");
  const auto probes = messages(*session, gossip_sim::ping_message);
  REQUIRE(probes.size() == 1);
  CHECK(probes[0].from == static_cast<int>(play::model_of<Gossip>(*session).outcome().source));
  CHECK(probes[0].to == 3);
  CHECK(probes[0].is_in_flight());
  CHECK(probes[0].due - probes[0].sent == 450ms);
  CHECK(session->set("drop", id_of(probes[0]))->reason == texts::asks_the_dead.view());
  session->playback().resume();
  CHECK_FALSE(session->advance(2));
  CHECK(now_of(*session, probes[0]).fate == Delivery::lost);
}

TEST_CASE("With push only news travels, one message for each contact", "[gossip-protocol-spread]") {
  auto session = in_first_round("fanout=3", 0.3);
  CHECK(messages(*session, gossip_sim::news_message).size() == 3);
  CHECK(messages(*session, gossip_sim::question_message).empty());
  CHECK_FALSE(session->advance(2));
  for (const Message& message : messages(*session, gossip_sim::news_message)) {
    CHECK(message.fate == Delivery::arrived);
    CHECK(message.ended == message.due);
    CHECK(status(*session, message.to) == Status::fresh);
  }
}

TEST_CASE("With pull questions are answered, with news by those who know",
          "[gossip-protocol-spread]") {
  auto session = in_first_round("exchange=pull&fanout=4&seed=2", 2);
  const auto questions = messages(*session, gossip_sim::question_message);
  const auto news = messages(*session, gossip_sim::news_message);
  const auto answers = messages(*session, gossip_sim::answer_message);
  CHECK(questions.size() == 40);
  CHECK(news.size() + answers.size() == 40);
  CHECK(news.size() == spread_of(*session).informed() - 1);
  const int first = static_cast<int>(play::model_of<Gossip>(*session).outcome().source);
  for (const Message& message : news) CHECK(message.from == first);
  for (const Message& message : answers) CHECK(message.from != first);
}

TEST_CASE("Messages are numbered as they leave", "[gossip-protocol-spread]") {
  auto session = in_first_round("exchange=push-pull&fanout=4", 2);
  const auto& all = session->model().record().messages();
  CHECK(all.size() == 1 + 2 * 44);
  CHECK(std::is_sorted(all.begin(), all.end(),
                       [](const Message& a, const Message& b) { return a.sent < b.sent; }));
}

TEST_CASE("A randomly lost message never arrives and gets no reply", "[gossip-protocol-spread]") {
  auto session = in_first_round("exchange=push-pull&loss=50&fanout=4", 2);
  std::size_t lost = 0;
  for (const Contact& contact : spread_of(*session).contacts()) lost += contact.lost;
  std::size_t ended = 0;
  for (const Message& message : session->model().record().messages()) {
    if (message.fate != Delivery::lost || message.kind == gossip_sim::ping_message) continue;
    ++ended;
    CHECK(message.ended == message.due);
  }
  CHECK(lost > 10);
  CHECK(ended == lost);
  CHECK(session->model().record().messages().size() == 1 + 44 + (44 - lost));
}

TEST_CASE("A message that will be lost, or whose round is over, accepts no faults",
          "[gossip-protocol-spread]") {
  auto session = in_first_round("loss=80&fanout=4&seed=4", 0.2);
  bool refused = false;
  const auto& contacts = spread_of(*session).contacts();
  const auto news = messages(*session, gossip_sim::news_message);
  for (std::size_t i = 0; i < news.size(); ++i) {
    for (const Contact& contact : contacts) {
      if (!contact.lost || static_cast<int>(contact.to) != news[i].to) continue;
      CHECK(session->set("delay", id_of(news[i]))->reason == texts::lost_anyway.view());
      refused = true;
    }
  }
  CHECK(refused);
  auto early = in_first_round("fanout=4", 0.2);
  const Message message = useful(*early);
  press(*early, "next-round");
  CHECK(early->set("drop", id_of(message))->reason == texts::round_is_over.view());
}

TEST_CASE("A dropped message informs nobody, and the run still converges",
          "[gossip-protocol-spread]") {
  for (const char* exchange : {"push", "pull", "push-pull"}) {
    // After the questions have arrived news travels in answers, too.
    for (const double seconds : {0.3, 0.7}) {
      auto session = in_first_round(phrase({"fanout=4&seed=8&exchange=", exchange}), seconds);
      if (seconds == 0.7 && exchange == std::string_view{"push"}) continue;
      if (seconds == 0.3 && exchange == std::string_view{"pull"}) continue;
      const Message message = useful(*session);
      const std::uint32_t informed = spread_of(*session).informed();
      // Others may have told the same node.
      std::uint32_t useful_contacts = 0;
      for (const Contact& contact : spread_of(*session).contacts()) {
        const auto to = static_cast<std::uint32_t>(message.to);
        const bool learns =
            contact.to == to || (contact.from == to && exchange != std::string_view{"push"});
        useful_contacts += contact.useful && learns;
      }
      const bool by_others = useful_contacts > 1;
      set(*session, "drop", id_of(message));
      CHECK(now_of(*session, message).fate == Delivery::dropped);
      CHECK(spread_of(*session).informed() == informed - (by_others ? 0 : 1));
      CHECK(status(*session, message.to) == (by_others ? Status::fresh : Status::unknown));
      CHECK(spread_of(*session).history().back() == spread_of(*session).informed());
      set(*session, "auto", "true");
      CHECK_FALSE(session->advance(600));
      CHECK(spread_of(*session).complete());
    }
  }
}

TEST_CASE("A dropped question is not answered", "[gossip-protocol-spread]") {
  auto session = in_first_round("exchange=pull&fanout=1&seed=2", 0.3);
  const auto questions = messages(*session, gossip_sim::question_message);
  for (const Message& message : questions) {
    if (message.is_in_flight()) set(*session, "drop", id_of(message));
  }
  CHECK_FALSE(session->advance(3));
  CHECK(questions.size() == 10);
  CHECK(messages(*session, gossip_sim::news_message).empty());
  CHECK(messages(*session, gossip_sim::answer_message).empty());
  CHECK(spread_of(*session).informed() == 1);
}

TEST_CASE("Delayed news counts a round later, when it arrives", "[gossip-protocol-spread]") {
  auto session = in_first_round("fanout=1&seed=5", 0.2);
  const Message message = useful(*session);
  set(*session, "delay", id_of(message));
  CHECK(now_of(*session, message).due == message.due + 1500ms);
  CHECK(spread_of(*session).informed() == 1);
  CHECK(status(*session, message.to) == Status::unknown);
  set(*session, "auto", "true");
  CHECK_FALSE(session->advance(1.4));
  CHECK(spread_of(*session).round() == 2);
  const std::uint32_t by_round = spread_of(*session).informed();
  CHECK_FALSE(session->advance(0.5));
  CHECK(now_of(*session, message).fate == Delivery::arrived);
  CHECK(status(*session, message.to) == Status::fresh);
  CHECK(spread_of(*session).informed() == by_round + 1);
  CHECK(spread_of(*session).history()[1] == 1);
}

TEST_CASE("A delayed message arrives while the group waits for Next Round",
          "[gossip-protocol-spread]") {
  auto session = in_first_round("fanout=1&seed=5", 0.2);
  const Message message = useful(*session);
  set(*session, "delay", id_of(message));
  CHECK_FALSE(session->advance(60));
  CHECK(spread_of(*session).round() == 1);
  CHECK(status(*session, message.to) == Status::fresh);
  CHECK_FALSE(session->model().moving());
}

TEST_CASE("Duplicate messages change nothing", "[gossip-protocol-spread]") {
  for (const char* exchange : {"push", "pull", "push-pull"}) {
    const std::string settings = phrase({"fanout=3&seed=6&exchange=", exchange});
    auto once = in_first_round(settings, 0.25), twice = in_first_round(settings, 0.25);
    const auto before = twice->model().record().messages();
    std::size_t copies = 0;
    for (const Message& message : before) {
      if (!message.is_in_flight()) continue;
      set(*twice, "duplicate", id_of(message));
      const Message& copy = twice->model().record().messages().back();
      CHECK(copy.copy_of == message.number);
      CHECK(copy.kind == message.kind);
      CHECK(copy.due > message.due);
      ++copies;
    }
    CHECK(copies > 0);
    for (Session* session : {once.get(), twice.get()}) REQUIRE_FALSE(session->advance(5));
    CHECK(play::state(once->model()) == play::state(twice->model()));
    for (const Message& message : twice->model().record().messages())
      CHECK(!message.is_in_flight());
  }
}

TEST_CASE("A copy brings the news when the original is dropped", "[gossip-protocol-spread]") {
  auto session = in_first_round("fanout=1&seed=5", 0.2);
  const Message message = useful(*session);
  set(*session, "duplicate", id_of(message));
  set(*session, "drop", id_of(message));
  CHECK(status(*session, message.to) == Status::unknown);
  CHECK_FALSE(session->advance(2));
  CHECK(spread_of(*session).round() == 1);
  CHECK(status(*session, message.to) == Status::fresh);
}

TEST_CASE("Starting over drops the messages in flight", "[gossip-protocol-spread]") {
  auto session = in_first_round("fanout=4", 0.3);
  set(*session, "exchange", "pull");
  for (const Message& message : session->model().record().messages())
    CHECK(!message.is_in_flight());
  CHECK_FALSE(session->model().moving());
}

TEST_CASE("Large clusters record no messages and have one lane", "[gossip-protocol-spread]") {
  auto session = play::open(played_gossip, "?nodes=2000&do=start@0&at=60");
  CHECK(session->model().record().messages().empty());
  CHECK(play::lane_names(session->model()) ==
        std::vector{fill(texts::all_nodes, {{"nodes", 2000}})});
  session = play::open(played_gossip, "?nodes=24&do=start@0&at=60");
  CHECK(session->model().lanes().size() == 24);
  CHECK(play::lane_names(session->model())[3] == "Node 4");
  CHECK(session->model().record().messages().size() > 24);
}
