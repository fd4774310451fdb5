// What the status line and a screen reader say about a program and its run.

#include "write_a_node/narrator/narrator.hpp"

#include "stage/model/words.hpp"
#include "write_a_node/model/verdict.hpp"
#include "write_a_node/narrator/labels.hpp"
#include "write_a_node/narrator/report.hpp"

namespace microsims::write_a_node_sim {
namespace {

// The situations of a run. A search isn't part of one, and narrate() puts it first.
enum class Situation {
  unreviewed,
  failed,
  passed,
  playing,
  hunt_opening,
  opening,
};

// Names the idea behind a challenge that has just been solved.
Text lesson_of(Challenge challenge) {
  if (challenge == Challenge::broadcast) return texts::learned_broadcast;
  if (challenge == Challenge::g_counter) return texts::learned_counter;
  return challenge >= Challenge::lin_kv ? texts::learned_register : Text{};
}

// A shrunk run opens before its failure, and the user reads it with the verdict in mind.
bool shows_verdict(const WriteANode& model) {
  return model.judged() ||
         (model.fails_at() && model.setup().has_schedule() && model.example() == Example::none);
}

std::string progress_text(const Search& search) {
  if (search.is_shrinking()) return texts::shortening;
  return fill(texts::progress, {{"tried", search.tried()}, {"all", search.planned()}});
}

Text advice_after(const Solved& solved, const Setup& setup) {
  if (solved.meets_goals())
    return setup.exercise().hunt == Hunt::none ? texts::last_challenge : texts::next_hunt;
  return solved.goals.front().met() ? texts::advice_faster : texts::advice_fewer;
}

StatusLine solved_status(const Solved& solved, const WriteANode& model) {
  // The scene shows the goals, so a warning takes their place here.
  if (!solved.warnings.empty()) {
    const Warning& warning = solved.warnings.front();
    return {phrase({texts::solved_with_remark, " ", warning.words}), warning.advice};
  }
  if (const Run* run = model.run_shown(); run && !run->remarks.empty()) {
    Judgment remark = judgment_of(*run, run->remarks.front());
    return {phrase({texts::solved_with_remark, " ", remark.words}), std::move(remark.advice)};
  }
  const Setup& setup = model.setup();
  const bool met = solved.meets_goals();
  Text outcome = met ? texts::solved : texts::solved_without_goals;
  if (model.source().kind == Source::Kind::solution) outcome = texts::solution_passes;
  StatusLine status{.news = fill(outcome, {{"runs", solved.runs}}),
                    .words = advice_after(solved, setup)};
  if (const Text lesson = lesson_of(setup.challenge); !lesson.empty())
    append(status.news, {" ", lesson});
  const bool has_state = setup.challenge != Challenge::echo;
  if (has_state && !setup.restart && !demands_of(setup.challenge).restart)
    append(status.news, {" ", texts::crashes_not_tried});
  const std::size_t next = static_cast<std::size_t>(setup.challenge) + 1;
  if (next == std::size(challenges)) return status;
  const std::string onward = fill(met ? texts::next_challenge : texts::or_next_challenge,
                                  {{"challenge", challenges[next].label}});
  status.words = met ? onward : phrase({status.words, " ", onward});
  status.control = "challenge";
  status.value = std::string{challenges[next].id};
  return status;
}

StatusLine verdict_status(const WriteANode& model, const char* next_control) {
  Judgment judgment = judgment_of(*model.run_shown());
  if (std::string why = why_no_verdict(model); !why.empty()) {
    judgment.words = std::move(why);
  } else if (std::string missing = missing_handlers_of(model); !missing.empty()) {
    judgment = {judgment.id, std::move(missing), texts::advice_handler};
  }
  if (model.has_search_set_nodes())
    append(judgment.advice, {" ", fill(texts::search_set_nodes, {{"nodes", model.setup().nodes}})});
  return {std::move(judgment.words), std::move(judgment.advice), next_control};
}

std::string setup_text(const Setup& setup) {
  const Named& challenge = challenges[static_cast<int>(setup.challenge)];
  const auto schedule = workload::parse_schedule(setup.schedule);
  const std::size_t operations = schedule ? schedule->requests.size() : setup.operations;
  std::string words =
      fill(texts::situation,
           {{"challenge", challenge.label}, {"nodes", setup.nodes}, {"operations", operations}});
  if (schedule) return words;
  if (setup.lose) append(words, {" ", texts::will_lose});
  if (setup.cut) append(words, {" ", texts::will_cut});
  if (setup.restart) append(words, {" ", texts::will_restart});
  return words;
}

std::string run_text(const WriteANode& model) {
  if (model.awaited_run()) return texts::computing;
  if (!model.run_shown()) return task_of(model);
  if (!shows_verdict(model)) return texts::playing;
  std::string words = judgment_of(*model.run_shown()).words;
  if (const auto found = finding_of(model); found && found->tone == Tone::good)
    append(words, {" ", fill(texts::finding_sentence,
                             {{"title", found->title}, {"cause", found->cause}})});
  return phrase({words, " ", metrics_as_sentences(model.metrics())});
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class NodeNarrator final : public NarratorOf<WriteANode, Situation> {
  Situation situation_of(const WriteANode& model) const override {
    if (model.needs_review()) return Situation::unreviewed;
    const Run* run = model.run_shown();
    if (!run)
      return model.setup().exercise().hunt == Hunt::none ? Situation::opening
                                                         : Situation::hunt_opening;
    if (!shows_verdict(model)) return Situation::playing;
    return run->verdict.passed() ? Situation::passed : Situation::failed;
  }

  Narration narrate(Situation situation, const WriteANode& model) const override {
    // The scene shows the progress, which would change too fast to read here.
    if (model.search()) return {{.news = texts::searching}};
    if (model.awaited_run()) return {{.news = texts::computing}};
    if (const Solved* solved = model.solved()) return {solved_status(*solved, model)};
    switch (situation) {
      case Situation::unreviewed:
        return {{texts::came_with_link, texts::read_then_run, "run"}};
      case Situation::failed:
        return {verdict_status(model, "")};
      case Situation::passed:
        return {verdict_status(model, "find")};
      case Situation::playing:
        return {{.news = texts::playing}};
      case Situation::hunt_opening:
        return {{.news = task_of(model), .control = "find"}};
      case Situation::opening:
        return {{task_of(model), texts::press_run, "run"}};
    }
    return {};
  }

  SceneSummary summary_of(const WriteANode&) const override { return {}; }

  std::string description_of(const WriteANode& model) const override {
    std::string words = setup_text(model.setup());
    const auto add = [&](std::string_view sentence) { append(words, {" ", sentence}); };
    if (const Search* search = model.search()) add(progress_text(*search));
    add(run_text(model));
    if (const Search* last = model.last_search(); last && last->is_inconclusive())
      add(why_no_verdict(model));
    const Solved* solved = model.solved();
    if (!solved) return words;
    add(solved_status(*solved, model).news);
    add(search_coverage(model));
    for (const Goal& goal : solved->goals) {
      add(fill(goal.met() ? texts::goal_met : texts::goal_missed,
               {{"label", goal.label},
                {"value", goal.text_of(goal.value)},
                {"below", goal.text_of(goal.below)}}));
    }
    return words;
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr NodeNarrator instance{};
  return instance;
}

}  // namespace microsims::write_a_node_sim
