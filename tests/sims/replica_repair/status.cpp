// The status line must answer the last move, and be true after unusual ones.

#include "../by_hand.hpp"
#include "replica_repair/model/model.hpp"
#include "replica_repair/texts.hpp"

namespace microsims::replica_repair_status {

namespace texts = replica_repair_texts;
using play::HasSentence;
constexpr play::StatusAfter after{"replica-repair"};

TEST_CASE("Replica Repair: anti-entropy says why it copied nothing", "[replica-repair]") {
  CHECK_THAT(after("compare ..."), HasSentence(texts::nothing_to_copy));
  CHECK_THAT(after("node-2-down=true write ... compare ..."), HasSentence(texts::compared_without));
  CHECK_THAT(
      after("hints=false node-2-down=true write ... node-2-down=false compare ... compare ..."),
      HasSentence(texts::nothing_to_copy) && !HasSentence(texts::comparison_helped));
}

TEST_CASE("Replica Repair: each move is answered", "[replica-repair]") {
  CHECK_THAT(after("write ..."), HasSentence(texts::you_edited));
  CHECK_THAT(after("delete ..."), HasSentence(texts::you_deleted));
  CHECK_THAT(after("days-later"), HasSentence(texts::days_skipped));
  CHECK_THAT(after("node-4-down=true"), HasSentence(texts::crashed));
  CHECK_THAT(after("node-4-down=true node-4-down=false"), HasSentence(texts::restarted));
  CHECK_THAT(after("node-1-down=true node-2-down=true write ... node-2-down=false ..."),
             HasSentence(texts::handed_back));
}

TEST_CASE("Replica Repair: live replicas get a write that no stand-in can hold",
          "[replica-repair]") {
  CHECK_THAT(after("node-1-down=true node-4-down=true node-5-down=true node-6-down=true write ..."),
             HasSentence(texts::has_missed));
}

TEST_CASE("Replica Repair: without hinted handoff, the length of an outage isn't blamed",
          "[replica-repair]") {
  CHECK_THAT(after("hints=false node-2-down=true days-later"), HasSentence(texts::node_down));
  CHECK_THAT(after("hints=false node-2-down=true days-later write ..."),
             HasSentence(texts::has_missed));
}

TEST_CASE("Replica Repair: a read says what it found", "[replica-repair]") {
  CHECK_THAT(after("delete ... read ..."), HasSentence(texts::read_deleted));
  CHECK_THAT(after("node-2-down=true delete ... node-1-down=true days-later node-3-down=true "
                   "node-2-down=false read ..."),
             HasSentence(texts::read_revived));
  play::Figure figure{"replica-repair", "?photo=1"};
  figure.use("read");
  const MessageNumber request = figure.session().model().record().messages().back().number;
  const play::Figure dropped{"replica-repair",
                             phrase({"?photo=1&do=read@0,drop=m", request, "@0&at=30"})};
  CHECK_THAT(dropped.said(),
             HasSentence(texts::message_dropped) && !HasSentence(texts::read_latest));
}

TEST_CASE("Replica Repair: copying a stale or deleted photo isn't called a fix",
          "[replica-repair]") {
  for (const char* script : {"node-2-down=true delete ... node-1-down=true days-later",
                             "hints=false photo=1 node-2-down=true write ... node-3-down=true "
                             "write ... node-1-down=true node-3-down=false"}) {
    Session session{*find_sim("replica-repair"), 1};
    session.navigator().play_freely();
    play::moves(session, script);
    play::moves(session, "node-2-down=false read ...");
    CHECK_THAT(play::narrated(session).describe(),
               HasSentence(texts::repaired) && !HasSentence(texts::callout_read_repair));
  }
}

TEST_CASE("Replica Repair: read repair spreads a tombstone, or the photo once that is purged",
          "[replica-repair]") {
  CHECK_THAT(after("node-3-down=true days-later delete ... node-3-down=false read ..."),
             HasSentence(texts::tombstone_won));
  Session session{*find_sim("replica-repair"), 1};
  session.navigator().play_freely();
  play::moves(session, "node-3-down=true delete ... days-later node-3-down=false read ...");
  CHECK(static_cast<const ReplicaRepair&>(session.model()).read_result() ==
        ReplicaRepair::ReadResult::revived);
}

TEST_CASE("Replica Repair: moves in the wrong order say what to do instead", "[replica-repair]") {
  CHECK_THAT(after("write ... node-2-down=true node-2-down=false"),
             HasSentence(texts::missed_nothing));
  CHECK_THAT(after("delete ..."), HasSentence(texts::deleted_everywhere));
}

TEST_CASE("Replica Repair: each thing to try takes at most ten seconds of playback",
          "[replica-repair]") {
  for (const char* moves : {"node-2-down=true write node-2-down=false",
                            "node-2-down=true days-later write node-2-down=false read",
                            "node-2-down=true delete days-later node-2-down=false compare"}) {
    const auto session = play::open(*find_sim("replica-repair"), "");
    session->navigator().show_simulation();
    double seconds = 0;
    for (std::string_view rest = moves; !rest.empty();) {
      play::moves(*session, take_until(rest, ' '));
      for (; session->running() && seconds < 60; seconds += 0.05) session->tick(0.05);
    }
    INFO(moves);
    CHECK(seconds > 0);
    CHECK(seconds <= 10);
  }
}

TEST_CASE("Replica Repair: every loss, returning photo and restart is mentioned",
          "[replica-repair]") {
  constexpr const char* moves[] = {"write",   "delete",     "delete",    "read",
                                   "compare", "days-later", "days-later"};
  int losses = 0;
  int returns = 0;
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 20 : 100); ++seed) {
    Session session{*find_sim("replica-repair"), seed};
    session.navigator().play_freely();
    distributed::Generator rng{seed};
    for (int step = 0; step < 30; ++step) {
      const auto& before = play::model_of<ReplicaRepair>(session);
      const std::uint32_t lost = before.newly_lost();
      const NodeId node = distributed::uniform_below(rng, 8);
      const bool is_restart = node < 4 && !before.replicas().up(node);
      if (node < 4) {
        REQUIRE_FALSE(session.set(ReplicaRepair::node_control_id(node), !is_restart));
      } else if (session.press(moves[distributed::uniform_below(rng, 7)])) {
        continue;
      }
      REQUIRE_FALSE(session.advance(play::long_enough));
      const auto& album = play::model_of<ReplicaRepair>(session);
      const std::string said = play::narrated(session).prompt();
      INFO(play::link_to(session));
      if (is_restart)
        CHECK_THAT(said, HasSentence(texts::restarted) || HasSentence(texts::handed_back));
      if (album.newly_lost() > lost) {
        ++losses;
        CHECK_THAT(said, HasSentence(texts::writes_lost));
      }
      if (play::is_news(album, "came-back") && album.revived() > 0) {
        ++returns;
        CHECK_THAT(said, HasSentence(texts::is_back) || HasSentence(texts::has_spread));
      }
    }
  }
  CHECK(losses > 0);
  CHECK(returns > 0);
}

}  // namespace microsims::replica_repair_status
