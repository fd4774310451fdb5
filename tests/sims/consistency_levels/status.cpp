// The status line must answer the last move, and be true after unusual ones.

#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../status_after.hpp"
#include "consistency_levels/texts.hpp"

namespace microsims::consistency_levels_status {
namespace {

namespace texts = consistency_levels_texts;
using play::HasSentence;

std::string after(std::string_view script) {
  return play::status_after("consistency-levels", script);
}

}  // namespace

TEST_CASE("Consistency Levels: a cut, a heal and a delivery are answered", "[consistency-levels]") {
  CHECK_THAT(after("cut=true"), HasSentence(texts::is_cut));
  CHECK_THAT(after("cut=true post ..."), HasSentence(texts::is_cut));
  CHECK_THAT(after("cut=true post ... read-a-3 ..."),
             HasSentence(texts::missed) && HasSentence(texts::is_cut));
  CHECK_THAT(after("post ... read-a-3 ... cut=true"),
             HasSentence(texts::is_cut) && !HasSentence(texts::missed));
  CHECK_THAT(after("post ... cut=true cut=false ..."), HasSentence(texts::healed));
  CHECK_THAT(after("post ... read-a-3 ... deliver-1-3 ..."),
             HasSentence(texts::delivered) && !HasSentence(texts::missed));
}

TEST_CASE("Consistency Levels: a response is reported while another client waits",
          "[consistency-levels]") {
  CHECK_THAT(after("level=session post ... read-a-3 ... read-b-2 ..."),
             HasSentence(texts::missed_other));
  CHECK_THAT(after("level=session post ... read-a-3 ... read-b-1 ..."),
             HasSentence(texts::read_was_fresh) && HasSentence(texts::waits_for_update));
  CHECK_THAT(after("level=strong post ... deliver-1-2 ..."),
             HasSentence(texts::write_acknowledged));
}

TEST_CASE("Consistency Levels: a reload is blamed for the weakest guarantee that it violates",
          "[consistency-levels]") {
  CHECK_THAT(after("post ... reply-to-post ... read-b-3 ..."), HasSentence(texts::missed));
  play::Figure figure{"consistency-levels"};
  for (const char* move : {"post", "read-b-1", "reply-to-post", "read-c-2", "read-c-3"}) {
    figure.use(move);
    figure.settle();
  }
  CHECK_THAT(figure.said(), HasSentence(texts::missed_seen));
  CHECK_FALSE(figure.shows(texts::reason_overtook));
}

TEST_CASE("Consistency Levels: Ben isn't said to have ignored a post that doesn't exist",
          "[consistency-levels]") {
  CHECK_THAT(after("reply-to-post ..."), !HasSentence(texts::replied_blind));
  CHECK_THAT(after("reply-to-post ..."), HasSentence(texts::replied_first));
}

TEST_CASE("Consistency Levels: a cut that strands an update says how to heal it",
          "[consistency-levels]") {
  CHECK_THAT(after("post ... read-a-3 ... cut=true"), HasSentence(texts::heal_cue));
  CHECK_THAT(after("post ... cut=true cut=false ..."), !HasSentence(texts::heal_cue));
}

}  // namespace microsims::consistency_levels_status
