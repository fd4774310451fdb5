// What the status line and a screen reader say about a schedule.

#include "isolation_levels/narrator/narrator.hpp"

#include "isolation_levels/narrator/labels.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::isolation_levels_sim {
namespace {

enum class Situation {
  aborted,
  anomaly,
  no_overlap,
  atomic_updates,
  serializable,
  retrying,
  statement_ran,
  opening,
};

// The client that has started again, but has yet to run a statement.
std::optional<int> retrying_client(const IsolationLevels& run) {
  for (const int client : {1, 0}) {
    if (run.schedule().attempt(client) > 1 && run.snapshot(client).empty()) return client;
  }
  return std::nullopt;
}

// What the latest statement did, including to a write that was waiting for it.
std::string statement_news(const IsolationLevels& run) {
  const std::vector<tx::Execution>& log = run.database().log();
  const int last = static_cast<int>(log.size()) - 1;
  std::string news = as_sentence(run.event_text(log.back()));
  for (int earlier = 0; earlier < last; ++earlier) {
    if (log[earlier].answered_in == last)
      news = joined(news, as_sentence(run.event_text(log[earlier])));
  }
  return news;
}

Narration ending(std::string news) {
  return {{.news = std::move(news), .control = "start-over"}};
}

Narration in_progress(std::string news, const IsolationLevels& run) {
  if (!run.cleared_order().empty())
    news = joined(news, fill(texts::cleared_order, {{"order", run.cleared_order()}}));
  return {{.news = std::move(news), .control = step_controls[run.schedule().can_step(0) ? 0 : 1]}};
}

Narration after_abort(int client, const IsolationLevels& run) {
  const std::string event = fill(texts::event_aborted, {{"name", IsolationLevels::name(client)}});
  return {{.news = joined(as_sentence(event), as_sentence(abort_reason(run, client))),
           .control = "retry"}};
}

Narration in_serial_order(Text sentence, const IsolationLevels& run) {
  const tx::Verdict& verdict = *run.verdict();
  return ending(fill(sentence, {{"first", run.runner(verdict.order.front())},
                                {"second", run.runner(verdict.order.back())}}));
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class IsolationNarrator final : public NarratorOf<IsolationLevels, Situation> {
  Situation situation_of(const IsolationLevels& run) const override {
    if (run.aborted_client()) return Situation::aborted;
    if (run.shows_anomaly()) return Situation::anomaly;
    if (run.verdict()) {
      if (run.is_serial()) return Situation::no_overlap;
      const bool needed_atomic = run.is_atomic() && run.level() == tx::Level::read_committed;
      return needed_atomic ? Situation::atomic_updates : Situation::serializable;
    }
    if (retrying_client(run)) return Situation::retrying;
    return run.database().log().empty() ? Situation::opening : Situation::statement_ran;
  }

  Narration narrate(Situation situation, const IsolationLevels& run) const override {
    switch (situation) {
      case Situation::aborted:
        return after_abort(run.aborted_client().value_or(0), run);
      case Situation::anomaly:
        return ending(fill(
            run.current_case().explanation,
            {{"outcome", outcome_text(run)}, {"name", IsolationLevels::name(run.first_writer())}}));
      case Situation::no_overlap:
        return in_serial_order(texts::explain_no_overlap, run);
      case Situation::atomic_updates:
        return ending(texts::explain_atomic);
      case Situation::serializable:
        return in_serial_order(texts::explain_serializable, run);
      case Situation::retrying:
        return in_progress(
            fill(texts::news_retrying,
                 {{"name", IsolationLevels::name(retrying_client(run).value_or(0))}}),
            run);
      case Situation::statement_ran:
        return in_progress(statement_news(run), run);
      case Situation::opening:
        return in_progress(run.current_case().introduction, run);
    }
    return {};
  }

  SceneSummary summary_of(const IsolationLevels&) const override { return {}; }

  std::string description_of(const IsolationLevels& run) const override {
    std::string text = joined(run.current_case().introduction,
                              as_sentence(labeled(texts::level, run.level_text().view())));
    for (const int client : {0, 1})
      text = joined(text,
                    as_sentence(labeled(IsolationLevels::name(client), status_text(run, client))));
    std::vector<std::string> rows;
    for (const tx::Row& row : run.database().committed_rows()) rows.push_back(run.row_text(row));
    text = joined(text, fill(texts::describe_rows, {{"rows", list_of(rows)}}));
    const bool has_ending = run.aborted_client() || run.verdict();
    return has_ending ? joined(text, status_line(run).news) : text;
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr IsolationNarrator instance{};
  return instance;
}

}  // namespace microsims::isolation_levels_sim
