#include "quorum_calculator/narrator/tour.hpp"

#include <algorithm>

#include "quorum_calculator/texts.hpp"
#include "stage/texts.hpp"

namespace microsims::quorum_sim {

namespace texts = quorum_calculator_texts;

namespace {

Idea next_idea(Situation situation, const Run& run) {
  const auto& [n, w, r] = run.quorum;
  const Outcome& outcome = run.outcome;
  if (run.store.busy() || run.store.letting_arrive() || !run.journal.picked.empty()) return {};
  if (situation == Situation::node_crashed || situation == Situation::node_restarted)
    return outcome.down > 0 ? Idea{texts::idea_write, "simulate-write"} : Idea{};
  if (situation == Situation::write_failed_from_crashes) return {stage_texts::story_start, "story"};
  // The other links are about a healthy cluster.
  if (outcome.down > 0 || run.journal.rejection || outcome.write == Progress::failed) return {};
  if (outcome.verdict == Verdict::stale) {
    // The read has to overlap the last write, which may have used a smaller W.
    const int safe_r = n - std::min(w, run.store.last_read()->waited_for) + 1;
    return {fill(texts::idea_raise_r, {{"r", safe_r}}),
            phrase({"r=", safe_r, ",simulate-worst-read"})};
  }
  if (outcome.can_read_stale) return {texts::idea_stale, "simulate-stale-read"};
  if (outcome.write == Progress::none) return {};
  if (outcome.read != Progress::succeeded) return {texts::idea_read, "simulate-read"};
  if (run.journal.has_read_stale || w == n) return {stage_texts::story_start, "story"};
  return {fill(texts::idea_miss, {{"r", n - w}}), phrase({"r=", n - w, ",simulate-stale-read"})};
}

Text invitation_in(Situation situation, const Journal& journal) {
  if (journal.has_failed_from_crashes) return {};
  if (situation == Situation::guaranteed_read) return texts::invite_crashes;
  if (situation == Situation::write_survived_crashes && journal.has_read_stale)
    return texts::invite_another_crash;
  return {};
}

}  // namespace

void add_next_step(StatusLine& line, Situation situation, const Run& run) {
  line.control = run.store.last_write() ? "simulate-read" : "simulate-write";
  line.idea = next_idea(situation, run);
  const Text invitation = invitation_in(situation, run.journal);
  if (invitation.empty()) return;
  line.words = invitation.view();
  line.invitation = Command{phrase({node_id(run.store.live().front()), "-down"}), true};
}

}  // namespace microsims::quorum_sim
