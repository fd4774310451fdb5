// The status line must answer the last move, and be true after unusual ones.

#include "../by_hand.hpp"
#include "isolation_levels/model/model.hpp"
#include "isolation_levels/texts.hpp"

namespace microsims::isolation_levels_status {

namespace texts = isolation_levels_texts;
using play::HasSentence;
constexpr play::StatusAfter after{"isolation-levels"};

TEST_CASE("Isolation Levels: a commit reports the write that was waiting for it",
          "[isolation-levels]") {
  CHECK_THAT(after("step-1 step-2 step-1 step-2 step-1"),
             HasSentence(texts::event_committed) && HasSentence(texts::event_wrote));
}

TEST_CASE("Isolation Levels: the level is PostgreSQL's, and its abort is no anomaly",
          "[isolation-levels]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    play::Figure figure{"isolation-levels", "?level=repeatable-read", size};
    CHECK(figure.shows(fill(texts::level_of_postgresql, {{"level", texts::repeatable_read}})));
    figure.use("step-1,step-2,step-1,step-2,step-1");
    CHECK(figure.shows(texts::tile_aborted));
    CHECK(figure.shows(texts::verdict_fine));
  }
}

TEST_CASE("Isolation Levels: a serial order says to overlap the transactions",
          "[isolation-levels]") {
  CHECK_THAT(after("step-2 step-2 step-2 step-1 step-1 step-1"),
             HasSentence(texts::explain_no_overlap, {{"first", "T2"}, {"second", "T1"}}));
  CHECK_THAT(after("scenario=read-skew step-1 step-2 step-1 step-1 step-2 step-2"),
             HasSentence(texts::explain_serializable));
}

TEST_CASE("Isolation Levels: the status line mentions each anomaly and abort",
          "[isolation-levels][at-random]") {
  using isolation_levels_sim::IsolationLevels;
  play::wander<IsolationLevels>("isolation-levels", 200, [](const IsolationLevels& run) {
    const auto& marks = run.record().marks();
    if (marks.empty()) return;
    const std::string said = play::narrated(run).prompt();
    if (marks.back().kind == MarkKind::conflict)
      CHECK_THAT(said, HasSentence(run.current_case().explanation));
    if (marks.back().kind == MarkKind::lost) CHECK_THAT(said, HasSentence(texts::event_aborted));
  });
}

}  // namespace microsims::isolation_levels_status
