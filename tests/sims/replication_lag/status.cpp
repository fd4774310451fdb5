// The status line must answer the last move, and be true after unusual ones.

#include "../by_hand.hpp"
#include "replication_lag/model/model.hpp"
#include "replication_lag/narrator/captions.hpp"
#include "replication_lag/texts.hpp"
#include "stage/narration/presenter.hpp"

namespace microsims::replication_lag_status {

namespace texts = replication_lag_texts;
using play::HasSentence;
constexpr play::StatusAfter after{"replication-lag"};

TEST_CASE("Replication Lag: nothing says Saved before the phone does", "[replication-lag]") {
  play::Figure figure{"replication-lag"};
  figure.use("write");
  for (int i = 0; i < 50; ++i) {
    figure.wait(0.1);
    if (figure.shows(texts::phone_saving)) CHECK_FALSE(figure.shows(texts::phone_saved));
  }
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
    CHECK(site.set().settled());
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
  session.navigator().play_freely();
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

TEST_CASE("Replication Lag: crashed replicas neither acknowledge nor serve", "[replication-lag]") {
  // Replica 1 has the write, and its ACK is in flight.
  CHECK_THAT(after("mode=synchronous write +1509 replica-1=false ..."),
             HasSentence(texts::no_write_without, {{"node", texts::replica_1}}));
  const std::string crashes = "replica-1=false replica-2=false replica-3=false";
  CHECK_THAT(after("mode=semi-synchronous post ... " + crashes),
             HasSentence(texts::time_is_stopped) && HasSentence(texts::restart_cue));
  CHECK_THAT(after(crashes), HasSentence(texts::no_replica_up));
  CHECK_THAT(after("replica-2=false"), HasSentence(texts::replicas_left, {{"count", 2}}));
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

TEST_CASE("Replication Lag: a new comment ends the news of a stale read", "[replication-lag]") {
  play::Figure figure{"replication-lag", "?do=write@0,read-2@0.5&at=30"};
  REQUIRE(figure.shows(texts::phone_gone));
  figure.use("write");
  figure.settle();
  CHECK_FALSE(figure.shows(texts::phone_gone));
  CHECK_FALSE(figure.shows(texts::phone_missing));
}

TEST_CASE("Replication Lag: a move that comes too late says what to do instead",
          "[replication-lag]") {
  CHECK_THAT(after("write ... read-2 ..."), HasSentence(texts::read_sooner));
  CHECK_THAT(after("write ... crash-leader ..."), HasSentence(texts::crash_sooner));
  CHECK_THAT(after("mode=synchronous write ... crash-leader ..."),
             !HasSentence(texts::crash_sooner));
}

TEST_CASE("Replication Lag: each thing to try reaches its lesson within ten seconds of playback",
          "[replication-lag]") {
  for (const auto& [moves, lesson] : {std::pair{"write read-2", "stale-read"},
                                      {"write crash-leader", "lost"},
                                      {"mode=synchronous write read-2", "read-answered"}}) {
    const auto session = play::open(*find_sim("replication-lag"), "");
    session->navigator().show_simulation();
    int frames = 0;
    for (std::string_view rest = moves; !rest.empty();) {
      play::moves(*session, take_until(rest, ' '));
      for (; session->running() && !play::is_news(session->model(), lesson) && frames < 200;
           ++frames)
        session->tick(0.05);
    }
    INFO(moves);
    CHECK(play::is_news(session->model(), lesson));
  }
}

TEST_CASE("Replication Lag: every loss, failover, truncated log and restart is mentioned",
          "[replication-lag]") {
  constexpr const char* modes[] = {"mode=asynchronous", "mode=semi-synchronous",
                                   "mode=synchronous"};
  constexpr const char* moves[] = {"write", "write", "burst", "read-2", "crash-leader"};
  const auto mentions_loss = [](const std::string& said) {
    return (HasSentence(texts::visitors_lost) || HasSentence(texts::lost_though_saved) ||
            HasSentence(texts::lost_with_copy) || HasSentence(texts::write_returned))
        .match(said);
  };
  int losses = 0;
  int truncations = 0;
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 15 : 90); ++seed) {
    Session session{*find_sim("replication-lag"), seed};
    session.navigator().play_freely();
    play::moves(session, modes[seed % 3]);
    distributed::Generator rng{seed};
    for (int step = 0; step < 20; ++step) {
      const NodeId node = distributed::uniform_below(rng, 9);
      const bool is_restart =
          node < 4 && !play::model_of<ReplicationLag>(session).set().cluster().up(node);
      if (is_restart) {
        REQUIRE_FALSE(session.set(ReplicationLag::id(node), true));
      } else if (session.press(moves[distributed::uniform_below(rng, 5)])) {
        continue;
      }
      REQUIRE_FALSE(session.advance(step % 3 == 0 ? 8 : 0.4));
      const Model& site = session.model();
      const std::string said = play::narrated(session).prompt();
      INFO(play::link_to(session) << "\n" << said);
      const bool is_about_loss =
          mentions_loss(said) ||
          (HasSentence(texts::lost_untold) || HasSentence(texts::lost_and_kept)).match(said);
      if (is_restart) CHECK_THAT(said, HasSentence(texts::restarted));
      if (play::is_news(site, "lost")) {
        ++losses;
        CHECK(mentions_loss(said));
      }
      if (play::is_news(site, "diverged")) {
        ++truncations;
        CHECK((is_about_loss || HasSentence(texts::dropped_writes).match(said)));
      }
      if (play::is_news(site, "promoted") && !is_about_loss)
        CHECK_THAT(said, HasSentence(texts::took_over) || HasSentence(texts::none_lost) ||
                             HasSentence(texts::outlived));
    }
  }
  CHECK(losses > 0);
  CHECK(truncations > 0);
}

TEST_CASE("Replication Lag: a loss names the comment, and one that survived unacknowledged",
          "[replication-lag]") {
  const std::string cute = fill(texts::your_comment, {{"words", texts::comment_cute}});
  const std::string wow = fill(texts::your_comment, {{"words", texts::comment_wow}});
  CHECK_THAT(after("mode=synchronous write +500 crash-leader ..."),
             HasSentence(texts::lost_untold, {{"comment", cute}}));
  CHECK_THAT(after("mode=synchronous write +4000 write +500 crash-leader ..."),
             HasSentence(texts::lost_and_kept, {{"comment", wow}, {"kept", cute}}));
  CHECK_THAT(after("mode=synchronous write ... write +500 crash-leader ..."),
             HasSentence(texts::lost_untold, {{"comment", wow}}));
}

TEST_CASE("Replication Lag: a copy from before the failover isn't called late",
          "[replication-lag]") {
  CHECK_THAT(after("post ... deliver-2 ... replica-2=false crash-leader replica-2=true"),
             HasSentence(texts::lost_with_copy, {{"node", texts::replica_2}}));
}

}  // namespace microsims::replication_lag_status
