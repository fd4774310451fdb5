#include "replication_lag/model/model.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "../has_sentence.hpp"
#include "../narrated.hpp"
#include "../set_up.hpp"
#include "replication_lag/narrator/captions.hpp"
#include "replication_lag/narrator/summary.hpp"
#include "replication_lag/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/narration/presenter.hpp"

using namespace microsims;
using namespace play;
namespace texts = replication_lag_texts;
using Catch::Matchers::ContainsSubstring;
using Catch::Matchers::WithinAbs;

namespace {

const Sim sim = play::sim_of_model<ReplicationLag>("replication-lag");

std::string replica(int number) {
  return fill(texts::replica, {{"number", number}});
}

// The first comment that this client writes, and the last that was there before.
std::string own_comment() {
  return fill(texts::your_comment, {{"words", texts::comment_cute}});
}
std::string old_comment() {
  return fill(texts::their_comment, {{"words", texts::comment_love}, {"initial", "B"}});
}

ReplicationLag opened(std::string_view query) {
  return model_of<ReplicationLag>(*play::open(sim, query));
}

News news_in(const Session& session) {
  return replication_lag_sim::latest_news(model_of<ReplicationLag>(session));
}

// Plays until playback pauses or the model goes idle.
void press_and_watch(Session& session, const char* button) {
  press(session, button);
  for (int i = 0; i < 400 && session.running(); ++i) session.tick(0.25);
}

}  // namespace

TEST_CASE("There are a leader and three replicas with their log positions", "[replication-lag]") {
  const ReplicationLag lag{1};
  const std::string reported = state(lag);
  for (const char* id : {"leader-1", "replica-1", "replica-2", "replica-3"}) {
    CHECK_THAT(reported, ContainsSubstring(std::string{"\"id\":\""} + id));
  }
  CHECK_THAT(reported, ContainsSubstring(R"("leader":"leader-1")"));
  CHECK_THAT(reported, ContainsSubstring(R"("role":"replica","up":true,"position":2,"applied":2)"));
  CHECK_FALSE(lag.moving());
}

TEST_CASE("The main controls and Settings have the expected ids and options", "[replication-lag]") {
  const ReplicationLag lag{1};
  CHECK(play::controls_in(lag, ControlPlace::panel) ==
        play::Ids{"mode", "remedy", "acks", "ack-timeout", "far-replica", "hold"});
  CHECK(play::options_of(lag, "mode") ==
        play::Ids{"asynchronous", "semi-synchronous", "synchronous"});
  CHECK(play::options_of(lag, "read-from") ==
        play::Ids{"leader", "replica-1", "replica-2", "replica-3", "any"});
}

TEST_CASE("A write is committed, sent, acknowledged, received and applied", "[replication-lag]") {
  ReplicationLag lag{1};
  press(lag, "write");
  CHECK(lag.record().messages().size() == 1);
  lag.advance(0.25);
  CHECK(events(lag) == std::vector<std::string>{"committed"});
  // To three replicas and to the client.
  CHECK(lag.record().messages().size() == 5);
  lag.advance(0.25);
  CHECK(events(lag).back() == "answered");
  lag.advance(0.75);
  CHECK(events(lag).back() == "received");
  lag.advance(long_enough);
  CHECK(count_events(lag, "received") == 3);
  CHECK(count_events(lag, "applied") == 3);
  CHECK_FALSE(lag.moving());
}

TEST_CASE("Twenty milliseconds of the network take a second", "[replication-lag]") {
  ReplicationLag lag{1};
  press_and_wait(lag, "write", 1);
  CHECK(lag.ms(lag.set().now()) == 20);
  CHECK(lag.record().messages().front().due == 250ms);  // 5 ms
}

TEST_CASE("Write latency in each mode matches the expected value", "[replication-lag]") {
  const std::pair<const char*, double> costs[] = {
      {"asynchronous", 10}, {"semi-synchronous", 50}, {"synchronous", 130}};
  for (const auto& [mode, ms] : costs) {
    auto lag = model_with<ReplicationLag>("mode", mode);
    press_and_wait(lag, "write", long_enough);
    CHECK(figure(lag, "writeLatency") == ms);
    CHECK(find_metric(lag.metrics(), "writeLatency").expected == ms);
    CHECK_THAT(state(lag), ContainsSubstring(phrase({"\"mode\":\"", mode, "\""})));
  }
}

TEST_CASE("Losing other visitors' writes is reported as bad news", "[replication-lag]") {
  const ReplicationLag lag =
      opened("?rate=120&do=others-write@0,cut-leader=true@5,cut-leader=false@7.15&at=12");
  CHECK(replication_lag_sim::latest_news(lag).tone == Tone::bad);
  CHECK(replication_lag_sim::latest_news(lag).words == replication_lag_sim::losses(lag));
}

TEST_CASE("A read older than what this client wrote is stale and says so", "[replication-lag]") {
  const ReplicationLag lag = opened("?seed=1&do=write@0,read@0.5&at=1");
  CHECK(replication_lag_sim::latest_news(lag).tone == Tone::bad);
  CHECK(replication_lag_sim::latest_news(lag).head == texts::stale_read.view());
  CHECK(replication_lag_sim::latest_news(lag).words ==
        fill(texts::answered_without, {{"comment", own_comment()},
                                       {"sent", ms_text(0)},
                                       {"node", replica(2)},
                                       {"last", old_comment()},
                                       {"time", ms_text(20)}}));
  CHECK_THAT(play::narrated(lag).describe(),
             ContainsSubstring(replication_lag_sim::latest_news(lag).words));
  CHECK_THAT(
      state(lag),
      ContainsSubstring(R"("reads":[{"version":2,"from":"replica-2","ownLatest":3,"stale":true)"));
  CHECK(count_events(lag, "stale-read") == 1);
}

TEST_CASE("A stale response is flagged while it is in flight", "[replication-lag]") {
  const ReplicationLag lag = opened("?seed=1&do=write@0,read@0.5&at=0.9");
  int bad = 0;
  for (const Message& message : lag.record().messages()) bad += lag.is_bad_answer(message);
  CHECK(bad == 1);
  CHECK(lag.is_bad_answer(lag.record().messages().back()));
}

TEST_CASE("A read goes to the selected node, and is fresh on the leader", "[replication-lag]") {
  for (const char* from : {"leader", "replica-1", "replica-2", "replica-3"}) {
    auto lag = model_with<ReplicationLag>("read-from", from);
    press_and_wait(lag, "write", 0.5);
    press_and_wait(lag, "read", 0.6);
    const bool of_leader = std::string_view{from} == "leader";
    CHECK_THAT(state(lag),
               ContainsSubstring(phrase({"\"from\":\"", of_leader ? "leader-1" : from})));
    CHECK(replication_lag_sim::latest_news(lag).tone == (of_leader ? Tone::good : Tone::bad));
  }
  auto lag = model_with<ReplicationLag>("read-from", "any");
  for (int i = 0; i < 60; ++i) press_and_wait(lag, "read", long_enough);
  for (const char* node : {"leader-1", "replica-1", "replica-2", "replica-3"}) {
    CHECK_THAT(state(lag), ContainsSubstring(phrase({"\"from\":\"", node})));
  }
}

TEST_CASE("Each replica's lag is reported in milliseconds and in writes", "[replication-lag]") {
  ReplicationLag lag{1};
  press_and_wait(lag, "write", 0.5);
  press_and_wait(lag, "write", 0.75);  // 25 ms
  CHECK(replication_lag_sim::lag_words(lag, 1) ==
        fill(texts::behind, {{"time", ms_text(20)}, {"count", 2}}));
  CHECK(replication_lag_sim::lag_words(lag, 0) == texts::leads.view());
  lag.advance(long_enough);
  CHECK(replication_lag_sim::lag_words(lag, 1) == texts::in_step.view());
}

TEST_CASE("After a crash the replica with the least lag leads; lost and diverged writes are listed",
          "[replication-lag]") {
  ReplicationLag lag{1};
  press_and_wait(lag, "write", 1);
  press(lag, "crash-leader");
  CHECK_THAT(state(lag), ContainsSubstring(R"("leader":"replica-1")"));
  CHECK_THAT(state(lag), ContainsSubstring(R"("lost":[3],"diverged":[])"));
  CHECK(replication_lag_sim::latest_news(lag).head == texts::write_is_lost.view());
  CHECK(replication_lag_sim::losses(lag) ==
        fill(texts::confirmed_but_lost, {{"comments", own_comment()}}));
  CHECK(count_events(lag, "promoted") == 1);
  CHECK(count_events(lag, "lost") == 1);
  press_and_wait(lag, "write", 2);
  play::set(lag, "leader-1", "true");
  lag.advance(long_enough);
  CHECK_THAT(state(lag), ContainsSubstring(R"("lost":[3],"diverged":[3])"));
  CHECK(replication_lag_sim::losses(lag) ==
        fill(texts::lost_and_diverged, {{"comments", own_comment()}}));
  CHECK_FALSE(lag.moving());
}

TEST_CASE("With an acknowledgement a crash loses no confirmed write", "[replication-lag]") {
  for (const char* mode : {"semi-synchronous", "synchronous"}) {
    for (int at = 0; at < 60; ++at) {
      auto lag = model_with<ReplicationLag>("mode", mode);
      press_and_wait(lag, "write", 0.1 * at);
      press_and_wait(lag, "crash-leader", long_enough);
      CHECK(lag.set().lost().empty());
    }
  }
}

TEST_CASE("The last node that is up cannot be crashed by the button", "[replication-lag]") {
  ReplicationLag lag{1};
  for (int i = 0; i < 3; ++i) press(lag, "crash-leader");
  CHECK_FALSE(lag.controls().find("crash-leader")->is_enabled());
  play::set(lag, "leader-1", "true");
  CHECK(lag.controls().find("crash-leader")->is_enabled());
}

TEST_CASE("A semi-synchronous leader waits 10 s for one acknowledgement, then goes on without",
          "[replication-lag]") {
  const ReplicationLag lag = opened(
      "?mode=semi-synchronous&seed=1&do=replica-1=false@0,"
      "replica-2=false@0,replica-3=false@0,write@0,write@20&at=30");
  CHECK(lag.set().cluster().writes()[2].latency() == 10'010'000);
  CHECK(lag.set().cluster().writes()[3].latency() == 10'000);
  CHECK_THAT(state(lag), ContainsSubstring("\"degraded\":true"));
  CHECK(count_events(lag, "degraded") == 1);
  // The wait is fast-forwarded. In slow motion it would take 500 s.
  for (const Mark& mark : lag.record().marks()) {
    if (mark.id == "degraded") CHECK(mark.at < 10s);
  }
}

TEST_CASE(
    "One slow replica of three delays a leader that waits for all, not one that waits for one",
    "[replication-lag]") {
  const auto waited = [](const char* settings) {
    return figure(opened(phrase({settings, "&do=write@0&at=40"})), "writeLatency");
  };
  CHECK(waited("?mode=semi-synchronous&far-replica=true") == 50);
  CHECK(waited("?mode=semi-synchronous&far-replica=true&acks=3") == 330);
  CHECK(waited("?mode=semi-synchronous&far-replica=true&acks=3&ack-timeout=100") == 110);
}

TEST_CASE("Traffic lasts half a second, a burst has ten writes, and then the model goes idle",
          "[replication-lag]") {
  ReplicationLag lag{1};
  press(lag, "others-write");
  CHECK(lag.moving());
  lag.advance(300);
  CHECK_FALSE(lag.moving());
  const auto written = lag.set().cluster().writes().size() - 2;
  CHECK_THAT(double(written), WithinAbs(30, 17));
  press_and_wait(lag, "burst", 300);
  CHECK(lag.set().cluster().writes().size() == written + 12);
  CHECK(figure(lag, "furthestMs") == 0);
  // The events are of this client's writes.
  CHECK(events(lag).empty());
}

TEST_CASE("A long transaction blocks what follows it on the replicas", "[replication-lag]") {
  ReplicationLag lag{1};
  press(lag, "long-transaction");
  press_and_wait(lag, "write", 6);
  for (NodeId node = 1; node < 4; ++node) {
    CHECK(lag.set().cluster().lag(node) == 0);
    CHECK(lag.set().cluster().unseen(node) == 2);
  }
  lag.advance(long_enough);
  CHECK_FALSE(lag.moving());
}

TEST_CASE("The read strategy applies to the user's reads", "[replication-lag]") {
  const auto news = [](const char* remedy) {
    return replication_lag_sim::latest_news(
        opened(phrase({"?remedy=", remedy, "&seed=1&do=write@0,read@0.5&at=9"})));
  };
  CHECK(news("none").tone == Tone::bad);
  CHECK(news("leader-after-write").words ==
        fill(texts::answered,
             {{"node", texts::leader}, {"last", own_comment()}, {"time", ms_text(20)}}));
  CHECK(news("leader").tone == Tone::good);
  CHECK(news("wait-for-position").tone == Tone::good);
}

TEST_CASE("The experiments' description includes expected values", "[replication-lag]") {
  ReplicationLag lag{1};
  CHECK_THAT(play::narrated(lag).describe_experiments(), ContainsSubstring("25\u00a0ms"));
  CHECK_THAT(play::narrated(lag).describe_experiments(), ContainsSubstring("1.2\u00a0writes"));
  CHECK_THAT(play::narrated(lag).describe_experiments(), HasSentence(texts::mean_lag));
  play::set(lag, "rate", "120");
  CHECK_THAT(play::narrated(lag).describe_experiments(), !HasSentence(texts::mean_lag));
}

TEST_CASE("The client, the leader and each replica have a lane", "[replication-lag]") {
  CHECK(play::lane_names(ReplicationLag{1}) ==
        std::vector<std::string>{texts::you, texts::leader, replica(1), replica(2), replica(3)});
}

TEST_CASE("Playback pauses when a read would be stale, and when a crash would lose a write",
          "[replication-lag]") {
  microsims::Session session{sim, 1};
  press_and_watch(session, "write");
  CHECK(session.playback().state() == Playback::State::at_moment);
  CHECK(session.timeline().now() == 500ms);
  CHECK(session.model().moment() == "written-not-copied");
  CHECK(play::narrated(session).status_line().control == "read");
  press_and_watch(session, "read");
  CHECK(news_in(session).head == texts::stale_read.view());
  press_and_watch(session, "write");
  CHECK(session.playback().state() == Playback::State::at_moment);
  CHECK(session.model().moment() == "only-leader-has-it");
  CHECK(play::narrated(session).status_line().control == "crash-leader");
  press(session, "crash-leader");
  CHECK(news_in(session).head == texts::write_is_lost.view());
}

TEST_CASE("In semi-synchronous mode, playback pauses when a crash would keep the write",
          "[replication-lag]") {
  microsims::Session session{sim, 1};
  REQUIRE_FALSE(session.set("mode", std::string{"semi-synchronous"}));
  REQUIRE_FALSE(session.set("read-from", std::string{"replica-1"}));
  press_and_watch(session, "write");
  CHECK(session.playback().state() == Playback::State::at_moment);
  CHECK(session.model().moment() == "some-have-it");
  CHECK_THAT(news_in(session).words, HasSentence(texts::told_at, {{"copies", 3}, {"all", 4}}));
  press(session, "crash-leader");
  REQUIRE_FALSE(session.advance(long_enough));
  CHECK(play::model_of<ReplicationLag>(session).set().lost().empty());
  // A copy on a crashed node doesn't count.
  CHECK_THAT(news_in(session).words, HasSentence(texts::told_at, {{"copies", 3}, {"all", 3}}));
}

TEST_CASE("An acknowledgment in flight is reported", "[replication-lag]") {
  microsims::Session session{sim, 1};
  press(session, "write");
  REQUIRE_FALSE(session.advance(0.1));
  CHECK(news_in(session).head == texts::not_confirmed.view());
  REQUIRE_FALSE(session.advance(0.3));
  CHECK(news_in(session).head == texts::done_comes.view());
}

TEST_CASE("A read of what was not confirmed yet is not called fresh", "[replication-lag]") {
  for (const char* at : {"0", "0.2", "0.4"}) {
    microsims::Session played{sim, 1};
    press(played, "write");
    REQUIRE_FALSE(played.advance(std::atof(at)));
    press(played, "read");
    REQUIRE_FALSE(played.advance(0.6));
    const auto news = news_in(played);
    CHECK(news.tone == Tone::bad);
    CHECK(news.head == texts::early_read.view());
    CHECK_THAT(news.words, HasSentence(texts::answered_without,
                                       {{"node", replica(2)}, {"last", old_comment()}}));
  }
}

TEST_CASE("An unacknowledged write is reported as dropped but not as lost", "[replication-lag]") {
  // Nobody was told of the write that the old leader brings back.
  const ReplicationLag lag = opened(
      "?mode=synchronous&seed=1&do=write@0,crash-leader@0.5,"
      "leader-1=true@1&at=20");
  CHECK(lag.set().lost().empty());
  CHECK(replication_lag_sim::losses(lag) == fill(texts::diverged, {{"comments", own_comment()}}));
}

TEST_CASE("The displayed clock matches network time in slow motion and fast-forward",
          "[replication-lag]") {
  ReplicationLag lag{1};
  CHECK(lag.record().clock().size() == 1);
  CHECK(time_text(lag.record(), 1000ms) == "20\u00a0ms");
  play::set(lag, "mode", "semi-synchronous");
  for (const char* node : {"replica-1", "replica-2", "replica-3"}) play::set(lag, node, "false");
  press(lag, "write");
  for (int i = 0; i < 100; ++i) {
    lag.advance(0.1);
    CHECK_THAT(lag.record().displayed_time(in_milliseconds(lag.now())),
               WithinAbs(lag.ms(lag.set().now()), 0.5));
  }
  CHECK(lag.record().clock().size() > 1);
}

TEST_CASE("The figures of Experiments follow the settings", "[replication-lag]") {
  ReplicationLag lag{1};
  const auto missed = [&lag](const char* read_after) {
    play::set(lag, "read-after", read_after);
    return lag.study().missed_law;
  };
  const double at_once = missed("0"), later = missed("200");
  CHECK(at_once > later);
  CHECK(missed("0") == at_once);
}

TEST_CASE("A blocked write leaves the model idle", "[replication-lag]") {
  auto lag = model_with<ReplicationLag>("mode", "synchronous");
  play::set(lag, "replica-3", "false");
  press_and_wait(lag, "write", long_enough);
  CHECK_FALSE(lag.moving());
  CHECK_FALSE(find_metric(lag.metrics(), "writeLatency").value);
  CHECK_THAT(play::narrated(lag).prompt(),
             HasSentence(texts::no_write_without, {{"node", replica(3)}}));
}

TEST_CASE(
    "A crashed leader's entry reaches no replica, and isn't reported as dropped while its log has "
    "it",
    "[replication-lag]") {
  ReplicationLag lag{1};
  press_and_wait(lag, "write", 0.6);
  press_and_wait(lag, "crash-leader", long_enough);
  CHECK(lag.set().diverged().empty());
  CHECK(replication_lag_sim::losses(lag) ==
        fill(texts::confirmed_but_lost, {{"comments", own_comment()}}));
  std::string lost;
  for (const Message& message : lag.record().messages()) {
    if (message.fate == Delivery::lost && message.from == 1) append(lost, {message.to, " "});
  }
  CHECK(lost == "2 3 4 ");
}

TEST_CASE("A replica that has a write and still has to apply it is not behind",
          "[replication-lag]") {
  auto lag = model_with<ReplicationLag>("mode", "semi-synchronous");
  press(lag, "write");
  for (int i = 0; i < 200; ++i) {
    lag.advance(0.05);
    std::size_t has_it = 1;
    for (NodeId node = 1; node < ReplicationLag::nodes; ++node) {
      has_it += !HasSentence(texts::behind).match(replication_lag_sim::lag_words(lag, node));
    }
    const auto* own = lag.set().last_own();
    if (own->had(0)) CHECK(has_it == own->copies(lag.set().now()));
  }
}

TEST_CASE("A dropped log entry is sent again", "[replication-lag]") {
  const auto session = play::open(sim, "?seed=1&do=write@0,drop=m2@0.5&at=60");
  CHECK(play::model_of<ReplicationLag>(*session).set().cluster().version(1) == 3);
  CHECK_FALSE(session->model().moving());
}

TEST_CASE("The leader is said to wait for replicas only while it does",
          "[replication-lag][hints]") {
  ReplicationLag lag{1};
  press_and_wait(lag, "write", 0.3);
  CHECK(lag.set().last_own()->acknowledged_at == distributed::simulation::never);
  CHECK(play::narrated(lag).status_line().news == texts::write_goes.view());
  auto waits = model_with<ReplicationLag>("mode", "synchronous");
  press_and_wait(waits, "write", 0.3);
  CHECK(play::narrated(waits).status_line().news == fill(texts::write_waits, {{"count", 3}}));
}

TEST_CASE("An old leader that still has a lost write is not up to date",
          "[replication-lag][hints]") {
  ReplicationLag lag{1};
  press_and_wait(lag, "write", 0.6);
  press(lag, "crash-leader");
  CHECK_THAT(play::narrated(lag).status_line().news, HasSentence(texts::lost_though_saved));
  lag.advance(long_enough);
  play::set(lag, "leader-1", "true");
  CHECK(replication_lag_sim::lag_words(lag, 0) == fill(texts::has_lost, {{"count", 1}}));
  lag.advance(long_enough);
  CHECK(replication_lag_sim::lag_words(lag, 0) == texts::in_step.view());
}

TEST_CASE("The hints mention the ACK timeout before and after it expires",
          "[replication-lag][hints]") {
  auto lag = model_with<ReplicationLag>("mode", "semi-synchronous");
  play::set(lag, "acks", "3");
  play::set(lag, "ack-timeout", "100");
  play::set(lag, "replica-1", "false");
  play::set(lag, "replica-3", "false");
  press_and_wait(lag, "write", 0.3);
  CHECK(play::narrated(lag).status_line().news ==
        fill(texts::write_waits_for_a_while, {{"count", 3}}));
  lag.advance(long_enough);
  CHECK(play::narrated(lag).status_line().news == texts::saved_after_timeout.view());
}

TEST_CASE("The failover experiment is asynchronous in every mode", "[replication-lag]") {
  const auto lag = model_with<ReplicationLag>("mode", "semi-synchronous");
  CHECK(lag.study().mean_loss > 1);
  CHECK(lag.study().mean_loss == ReplicationLag{1}.study().mean_loss);
}

TEST_CASE("Replication Lag: the experiments say when they ignore the selected mode",
          "[replication-lag]") {
  CHECK_THAT(play::narrated(opened("?mode=synchronous")).describe_experiments(),
             HasSentence(texts::study_ignores_mode));
  CHECK_THAT(play::narrated(opened("?mode=asynchronous")).describe_experiments(),
             !HasSentence(texts::study_ignores_mode));
}
