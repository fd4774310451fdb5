// Plays the Simulation view by hand.

#include "../by_hand.hpp"
#include "consistency_levels/texts.hpp"

namespace microsims::consistency_by_hand {

namespace texts = consistency_levels_texts;
using play::HasSentence;

TEST_CASE("Consistency Levels: a blocked read names the write that it waits for",
          "[consistency-levels]") {
  play::Figure figure{"consistency-levels", "?story=0&level=session"};
  for (const char* move : {"post", "deliver-1-2", "read-b-2", "reply", "read-b-3"}) {
    figure.use(move);
    figure.settle();
  }
  CHECK(figure.shows(texts::reason_catching_up));
  CHECK_THAT(figure.said(), HasSentence(texts::waits_for_update));
  figure.use("deliver-1-3");
  figure.settle();
  CHECK(figure.shows(texts::reason_awaits_reply));
  CHECK_THAT(figure.said(), HasSentence(texts::waits_for_reply));
}

TEST_CASE("Consistency Levels: the three things to try work in order", "[consistency-levels]") {
  play::Figure figure{"consistency-levels"};
  make_moves(figure, {"post", "reload-0", "read-a-3"});
  CHECK_THAT(figure.said(), HasSentence(texts::missed));
  change_and_settle(figure, "level=session");
  CHECK(figure.shows(texts::reason_catching_up));
  CHECK_THAT(figure.said(), HasSentence(texts::waits_for_update));
  make_moves(figure, {"deliver-1-3"});
  CHECK(figure.shows(texts::reason_waited));

  figure.use("clear-run");
  make_moves(figure, {"post", "deliver-1-2", "reload-1", "read-b-2", "reply-to-post", "deliver-2-3",
                      "reload-2", "read-c-3"});
  CHECK_THAT(figure.said(), HasSentence(texts::missed_cause));
  const Model& model = figure.session().model();
  std::vector<std::string> read_by_cleo;
  for (const Message& message : model.record().messages()) {
    if (message.to == 2) read_by_cleo.push_back(model.arrow_label(message));
  }
  CHECK(read_by_cleo ==
        std::vector<std::string>{fill(texts::reply, {{"number", 1}}), texts::no_post});
  change_and_settle(figure, "level=causal");
  CHECK_THAT(figure.said(), HasSentence(texts::hides_reply));
  CHECK(figure.shows(texts::stamp_in_order));
}

TEST_CASE(
    "Consistency Levels: a post's envelopes can be delivered within three seconds of playback",
    "[consistency-levels]") {
  const auto session = play::open(*find_sim("consistency-levels"), "");
  session->navigator().show_simulation();
  REQUIRE_FALSE(session->press("post"));
  for (int frame = 0; frame < 60; ++frame) session->tick(0.05);
  CHECK_THAT(play::narrated(*session).status_line().news, HasSentence(texts::deliver_cue));
}

TEST_CASE(
    "Consistency Levels: a strong read waits to store its value, and updates keep their names",
    "[consistency-levels]") {
  play::Figure figure{"consistency-levels", "?level=strong"};
  make_moves(figure, {"post", "reply-to-post", "reload-2", "read-c-1"});
  CHECK_THAT(figure.said(), HasSentence(texts::writes_back));
  CHECK_FALSE(figure.shows(texts::message_copy));
}

TEST_CASE("Consistency Levels: a reply to an unread post is said not to depend on it",
          "[consistency-levels]") {
  play::Figure figure{"consistency-levels", "?level=causal"};
  make_moves(figure, {"post", "reply-to-post"});
  CHECK_THAT(figure.said(), HasSentence(texts::replied_blind));
  CHECK_THAT(figure.said(), HasSentence(texts::deliver_cue));
  make_moves(figure, {"deliver-2-3", "reload-2", "read-c-3"});
  CHECK_THAT(figure.said(), HasSentence(texts::missed_no_cause));

  // Once another read has violated causal consistency, that sentence would contradict the scoreboard.
  change_and_settle(figure, "level=eventual");
  make_moves(figure, {"reload-1", "read-b-1", "reload-2", "read-c-2"});
  CHECK_THAT(figure.said(), HasSentence(texts::missed_other));
}

TEST_CASE("Consistency Levels: only Eventual answers Ann's reload across a partition",
          "[consistency-levels]") {
  play::Figure figure{"consistency-levels"};
  make_moves(figure, {"cut", "post", "deliver-1-2", "reload-0", "read-a-3"});
  for (const char* level : {"level=session", "level=causal", "level=strong"}) {
    change_and_settle(figure, level);
    CHECK_THAT(figure.said(), HasSentence(texts::unreachable));
  }
  change_and_settle(figure, "level=eventual");
  CHECK_THAT(figure.said(), HasSentence(texts::missed));
}

}  // namespace microsims::consistency_by_hand
