// The status line must answer the last move, and be true after unusual ones.

#include "../by_hand.hpp"
#include "consistency_levels/model/model.hpp"
#include "consistency_levels/texts.hpp"

namespace microsims::consistency_levels_status {

namespace texts = consistency_levels_texts;
using play::HasSentence;
constexpr play::StatusAfter after{"consistency-levels"};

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

TEST_CASE("Consistency Levels: moves in the wrong order say what to do instead",
          "[consistency-levels]") {
  CHECK_THAT(after("post ... deliver-1-2 ... read-a-2 ..."),
             HasSentence(texts::try_stale_node, {{"node", 3}}));
  CHECK_THAT(after("post ... deliver-1-2 deliver-1-3 ... read-a-3 ..."),
             HasSentence(texts::too_late_to_miss));
}

TEST_CASE("Consistency Levels: a selected Reload asks for a node", "[consistency-levels]") {
  play::Figure figure{"consistency-levels"};
  figure.tap("reload-0");
  CHECK(figure.shows(texts::pick_node));
  figure.tap("read-a-3");
  figure.settle();
  CHECK_FALSE(figure.shows(texts::pick_node));
}

TEST_CASE("Consistency Levels: the stamp about a single order gets its sentence",
          "[consistency-levels]") {
  CHECK_THAT(after("post ... reply-to-post ... read-a-1 ... read-b-2 ..."),
             HasSentence(texts::missed_each_other));
}

TEST_CASE("Consistency Levels: each thing to try takes at most ten seconds of playback",
          "[consistency-levels]") {
  for (const char* moves :
       {"post read-a-3", "level=session post read-a-3 deliver-1-3",
        "level=session post deliver-1-2 read-b-2 reply-to-post deliver-2-3 read-c-3"}) {
    const auto session = play::open(*find_sim("consistency-levels"), "");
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

TEST_CASE("Consistency Levels: every violation is mentioned", "[consistency-levels]") {
  constexpr const char* levels[] = {"level=eventual", "level=session", "level=causal"};
  int violations = 0;
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 10 : 150); ++seed) {
    Session session{*find_sim("consistency-levels"), seed};
    session.navigator().play_freely();
    play::moves(session, levels[seed % 3]);
    distributed::Generator rng{seed};
    for (int step = 0; step < 12; ++step) {
      const NodeId from = distributed::uniform_below(rng, 3);
      const NodeId to = distributed::uniform_below(rng, 3);
      const std::string moves[] = {"post", "reply-to-post", ConsistencyLevels::read_id(from, to),
                                   ConsistencyLevels::deliver_id(from, to)};
      if (session.press(moves[distributed::uniform_below(rng, 4)])) continue;
      REQUIRE_FALSE(session.advance(play::long_enough));
      if (!play::is_news(session.model(), "level-broken")) continue;
      ++violations;
      INFO(play::link_to(session));
      CHECK_THAT(play::narrated(session).prompt(),
                 HasSentence(texts::missed) || HasSentence(texts::missed_seen) ||
                     HasSentence(texts::missed_cause) || HasSentence(texts::missed_no_cause) ||
                     HasSentence(texts::missed_other) || HasSentence(texts::missed_each_other) ||
                     HasSentence(texts::read_was_stale));
    }
  }
  CHECK(violations > 0);
}

TEST_CASE("Consistency Levels: a blind reply's status fits in 140 characters",
          "[consistency-levels]") {
  const play::Figure figure{"consistency-levels",
                            "?level=causal&seed=2&do=post@0,reply@2.625&at=5.25"};
  CHECK_THAT(figure.said(), HasSentence(texts::replied_blind));
  CHECK(figure.said().size() <= 140);
  CHECK(texts::missed_no_cause.view().size() + 1 + texts::is_cut.view().size() <= 140);
}

}  // namespace microsims::consistency_levels_status
