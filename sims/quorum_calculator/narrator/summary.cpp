#include "quorum_calculator/narrator/summary.hpp"

#include "stage/text/sentences.hpp"

namespace microsims::quorum_sim {
namespace {

// Who has which price, from the newest to the oldest, and who is down.
std::string about_contents(const Outcome& outcome) {
  std::string text;
  for (int version = outcome.latest_version; version > 0; --version) {
    const auto holds_it = [version](const Replica& each) {
      return each.is_up && each.version == version;
    };
    text = joined(text,
                  about_replicas(texts::told_holders, outcome.replicas_where(holds_it), version));
  }
  const auto is_down = [](const Replica& replica) { return !replica.is_up; };
  return joined(text, about_replicas(texts::told_down, outcome.replicas_where(is_down)));
}

Text sentence_about_read(const Request& read) {
  if (!read.over) return texts::told_read_goes;
  if (!read.succeeded) return texts::told_read_failed;
  return read.stale() ? texts::told_read_stale : texts::told_read_fresh;
}

std::string about_last_write(const Outcome& outcome) {
  const Request& write = *outcome.last_write;
  if (!write.over) {
    return fill(texts::told_write_goes, {{"price", price_of(write.version)},
                                         {"n", outcome.quorum.n},
                                         {"answers", write.answered.size()},
                                         {"needed", write.needed}});
  }
  const Text result = write.succeeded ? texts::told_write : texts::told_write_failed;
  return joined(describe_with(result, write, write.answered), about_delayed_writes(outcome));
}

}  // namespace

std::string about_replicas(Text sentence, const std::vector<int>& nodes, int version) {
  if (nodes.empty()) return {};
  return describe_with(sentence, {.version = version}, nodes);
}

std::string about_delayed_writes(const Outcome& outcome) {
  const auto is_waiting = [](const Replica& replica) { return replica.is_awaiting_write; };
  return about_replicas(texts::told_delayed, outcome.replicas_where(is_waiting));
}

SceneSummary summarize(const Outcome& outcome) {
  SceneSummary scene;
  const auto add = [&scene](std::string item) {
    if (!item.empty()) scene.items.push_back(std::move(item));
  };
  if (outcome.journal.is_read_rejected) add(texts::read_refused);
  add(about_replicas(texts::told_picked, outcome.journal.picked));
  if (const auto& read = outcome.last_read)
    add(describe_with(sentence_about_read(*read), *read, read->asked));
  add(about_replicas(texts::told_both, outcome.overlap));
  if (outcome.last_write) add(about_last_write(outcome));
  add(about_contents(outcome));
  add(joined(fill(outcome.quorum.consistent() ? texts::told_more : texts::told_not_more,
                  {{"n", outcome.quorum.n}, {"sum", outcome.quorum.w + outcome.quorum.r}}),
             as_sentence(guarantee_text(outcome.quorum))));
  if (outcome.awaits_next_write)
    add(fill(texts::verdict_from_next_write, {{"needed", outcome.acknowledged_w}}));
  add(joined(as_sentence(tolerance_text(texts::write_tolerance, outcome.quorum.write_tolerance())),
             as_sentence(tolerance_text(texts::read_tolerance, outcome.quorum.read_tolerance()))));
  return scene;
}

}  // namespace microsims::quorum_sim
