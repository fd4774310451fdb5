// The status line must answer the last move, and be true after unusual ones.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../status_after.hpp"
#include "replica_repair/model/model.hpp"
#include "replica_repair/texts.hpp"

namespace microsims::replica_repair_status {
namespace {

namespace texts = replica_repair_texts;
using play::HasSentence;

std::string after(std::string_view script) {
  return play::status_after("replica-repair", script);
}

}  // namespace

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
    session.play_freely();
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
  session.play_freely();
  play::moves(session, "node-3-down=true delete ... days-later node-3-down=false read ...");
  CHECK(static_cast<const ReplicaRepair&>(session.model()).is_reading_revived());
}

}  // namespace microsims::replica_repair_status
