// The status line must answer the last move, and be true after unusual ones.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../status_after.hpp"
#include "replication_lag/model/model.hpp"
#include "replication_lag/narrator/captions.hpp"
#include "replication_lag/texts.hpp"
#include "stage/narration/presenter.hpp"

namespace microsims::replication_lag_status {
namespace {

namespace texts = replication_lag_texts;
using play::HasSentence;

std::string after(std::string_view script) {
  return play::status_after("replication-lag", script);
}

}  // namespace

TEST_CASE("Replication Lag: nothing says Saved before the phone does", "[replication-lag]") {
  play::Figure figure{"replication-lag"};
  figure.use("write");
  for (int i = 0; i < 50; ++i) {
    figure.wait(0.1);
    if (figure.shows(texts::phone_saving)) CHECK_FALSE(figure.shows(texts::phone_saved));
  }
}

TEST_CASE("Replication Lag: a loss also explains an earlier missing comment", "[replication-lag]") {
  play::Figure figure{"replication-lag", "?mode=synchronous"};
  figure.use("write,read-3");
  figure.settle();
  figure.use("write");
  const auto is_logged = [&] {
    return play::model_of<ReplicationLag>(figure.session()).set().last_own()->had(0);
  };
  for (int i = 0; i < 50 && !is_logged(); ++i) figure.wait(0.1);
  figure.use("crash-leader");
  figure.settle();
  CHECK_THAT(figure.said(), HasSentence(texts::earlier_read_too_soon));
}

TEST_CASE("Replication Lag: a new leader doesn't answer a request that it never got",
          "[replication-lag]") {
  for (const char* mode : {"?mode=synchronous", "?mode=semi-synchronous&acks=3"}) {
    play::Figure figure{"replication-lag", mode};
    figure.use("replica-3=false,write");
    figure.wait(3);
    figure.use("leader-1=false,leader-1=true,replica-3=true");
    figure.settle();
    const auto& site = play::model_of<ReplicationLag>(figure.session());
    for (const Message& message : site.record().messages()) CHECK(message.to != 0);
    CHECK_FALSE(site.set().moves());
    CHECK(replication_lag_sim::ack_count(site).words.empty());
    CHECK_THAT(figure.said(), HasSentence(texts::outlived_untold));
    CHECK(figure.shows(texts::no_answer));
    figure.use("write");
    figure.settle();
    CHECK(figure.said() == texts::is_saved.view());
  }
}

TEST_CASE("Replication Lag: the pause asks for a read or a crash, in either order",
          "[replication-lag]") {
  Session session{*find_sim("replication-lag"), 1};
  session.play_freely();
  const auto watch = [&] {
    for (int i = 0; i < 400 && session.running(); ++i) session.tick(0.25);
  };
  for (const char* move : {"crash-leader", "read-2"}) {
    play::press(session, "write");
    watch();
    REQUIRE(session.playback().state() == Playback::State::at_moment);
    CHECK_THAT(Presenter{session}.status_line().text(),
               HasSentence(texts::step_in) && !HasSentence(stage_texts::press_play));
    play::press(session, move);
    watch();
  }
  CHECK(play::count_events(session.model(), "lost") == 1);
  CHECK(play::count_events(session.model(), "stale-read") == 1);
}

TEST_CASE("Replication Lag: faults and deliveries are answered", "[replication-lag]") {
  CHECK_THAT(after("replica-2=false"), HasSentence(texts::crashed));
  CHECK_THAT(after("replica-2=false replica-2=true"), HasSentence(texts::restarted));
  CHECK_THAT(after("cut-leader=true ..."), HasSentence(texts::told_cut_off));
  CHECK_THAT(after("cut-leader=true ... cut-leader=false"), HasSentence(texts::healed));
  CHECK_THAT(after("write ... read-2 ... crash-leader"), HasSentence(texts::outlived));
  CHECK_THAT(after("mode=synchronous post ... deliver-1 ..."),
             HasSentence(texts::delivered) && HasSentence(texts::deliver_cue));
  CHECK_THAT(after("post ... read-2 ... deliver-2 ..."), HasSentence(texts::has_it_now));
}

TEST_CASE("Replication Lag: a read is answered whatever became of the write", "[replication-lag]") {
  CHECK_THAT(after("crash-leader ... read-2 ..."), HasSentence(texts::page_came));
  CHECK_THAT(after("read-1 ... read-2 replica-2=false ..."), HasSentence(texts::got_no_page));
  CHECK_THAT(after("mode=synchronous replica-3=false write ... read-2 ..."),
             HasSentence(texts::page_has));
  CHECK_THAT(after("post ... crash-leader ... read-2 ..."), HasSentence(texts::page_lacks));
}

TEST_CASE("Replication Lag: a lost comment returns if the old leader takes over again",
          "[replication-lag]") {
  play::Figure figure{"replication-lag"};
  figure.use("post");
  figure.settle();
  figure.use("leader-1=false,replica-1=false,replica-2=false,replica-3=false,leader-1=true");
  CHECK_THAT(figure.said(), HasSentence(texts::write_returned));
  CHECK_FALSE(figure.shows(texts::phone_lost));
  CHECK_THAT(play::narrated(figure.session()).describe(), !HasSentence(texts::confirmed_but_lost));
}

}  // namespace microsims::replication_lag_status
