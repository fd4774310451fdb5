// What a screen reader says. It names the nodes that the picture marks with colors.

#include "quorum_calculator/model.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = quorum_calculator_texts;

namespace {

std::vector<int> replicas_where(const Store& store, const auto& is_wanted) {
  std::vector<int> nodes;
  for (int node = 0; node < store.size(); ++node) {
    if (is_wanted(node)) nodes.push_back(node);
  }
  return nodes;
}

// A sentence about these nodes, or nothing if there are none.
std::string about_replicas(Text sentence, const std::vector<int>& nodes, int version = 0) {
  if (nodes.empty()) return {};
  return describe_with(sentence, {.version = version}, nodes);
}

std::vector<int> live_holders_of(const Store& store, int version) {
  return replicas_where(store,
                        [&](int node) { return store.up(node) && store.version(node) == version; });
}

std::string delayed_writes_in(const Store& store) {
  const auto is_waiting = [&](int node) { return store.waiting_for(node).has_value(); };
  return about_replicas(texts::told_delayed, replicas_where(store, is_waiting));
}

// Who has which price, from the newest to the oldest, and who is down.
std::string contents_of(const Store& store) {
  std::string text;
  for (int version = store.latest(); version > 0; --version)
    text =
        joined(text, about_replicas(texts::told_holders, live_holders_of(store, version), version));
  const auto is_down = [&](int node) { return !store.up(node); };
  return joined(text, about_replicas(texts::told_down, replicas_where(store, is_down)));
}

}  // namespace

std::optional<std::string> QuorumCalculator::response() const {
  // This setting has no effect until the next write.
  if (has_begun() && record_.marks().back().id == "write-anyway") return std::nullopt;
  if (moving() || last_.event == Event::none) return "";
  if (last_.event == Event::resize || last_.event == Event::quorum_change)
    return response_to_setting();
  if (has_just_written()) return response_to_write(*store_.last_write());
  if (last_.event == Event::request && !refused_ && current_sale())
    return response_to_read(*store_.last_read());
  const bool is_write_held = store_.busy() && store_.last_write();
  if (last_.event == Event::delivery && is_write_held)
    return summary_of_write(*store_.last_write());
  return status();
}

std::string QuorumCalculator::response_to_setting() const {
  if (down() > 0) return joined(overlap_rule(), availability());
  if (last_.event == Event::resize && was_reset_) return joined(status(), overlap_rule());
  if (must_meet() != quorum_.consistent()) {
    return joined(overlap_rule(),
                  fill(texts::verdict_from_next_write, {{"needed", store_.waited_for()}}));
  }
  return joined(overlap_rule(),
                fill(texts::told_tolerances,
                     {{"writes", quorum_.write_tolerance()}, {"reads", quorum_.read_tolerance()}}));
}

std::string QuorumCalculator::response_to_write(const Request& write) const {
  if (!write.succeeded) {
    return joined(status(), about_replicas(texts::told_kept, live_holders_of(store_, write.version),
                                           write.version));
  }
  const std::string quorum =
      as_sentence(describe_with(texts::write_acknowledged, write, write.answered));
  if (write_survived_crashes()) return joined(status(), quorum);
  return joined(quorum, delayed_writes_in(store_));
}

std::string QuorumCalculator::response_to_read(const Request& read) const {
  const std::string result = joined(status(), about_replicas(texts::told_asked, read.asked));
  if (read.stale()) return result;
  const bool names_overlap = why_fresh(read).view() == texts::fresh_by_rule.view();
  return names_overlap ? result : joined(result, summary_of_overlap());
}

std::string QuorumCalculator::summary_of_overlap() const {
  // A write has a quorum to overlap with only once it has succeeded.
  if (!store_.last_write() || !store_.last_write()->succeeded) return {};
  return about_replicas(texts::told_both, overlap());
}

std::string QuorumCalculator::summary_of_write(const Request& write) const {
  if (!write.over) {
    return fill(texts::told_write_goes, {{"price", price_of(write.version)},
                                         {"n", quorum_.n},
                                         {"answers", write.answered.size()},
                                         {"needed", write.needed}});
  }
  const Text outcome = write.succeeded ? texts::told_write : texts::told_write_failed;
  return joined(describe_with(outcome, write, write.answered), delayed_writes_in(store_));
}

std::string QuorumCalculator::summary_of_read(const Request& read) const {
  Text outcome = texts::told_read_fresh;
  if (!read.over) {
    outcome = texts::told_read_goes;
  } else if (!read.succeeded) {
    outcome = texts::told_read_failed;
  } else if (read.stale()) {
    outcome = texts::told_read_stale;
  }
  return describe_with(outcome, read, read.asked);
}

SceneSummary QuorumCalculator::summary() const {
  const std::vector<Metric> readouts = metrics();
  const auto readout = [&](const char* id) {
    return as_sentence(label_for(find_metric(readouts, id)));
  };
  SceneSummary scene;
  const auto add = [&](std::string item) {
    if (!item.empty()) scene.items.push_back(std::move(item));
  };
  if (refused_) add(refused_->is_write ? texts::write_refused : texts::read_refused);
  add(about_replicas(texts::told_picked, picked_));
  if (store_.last_read()) add(summary_of_read(*store_.last_read()));
  add(summary_of_overlap());
  if (store_.last_write()) add(summary_of_write(*store_.last_write()));
  add(contents_of(store_));
  add(joined(fill(quorum_.consistent() ? texts::told_more : texts::told_not_more,
                  {{"n", quorum_.n}, {"sum", quorum_.w + quorum_.r}}),
             readout("consistent")));
  if (must_meet() != quorum_.consistent())
    add(fill(texts::verdict_from_next_write, {{"needed", store_.waited_for()}}));
  add(joined(readout("writeTolerance"), readout("readTolerance")));
  return scene;
}

std::string QuorumCalculator::describe() const {
  std::string text;
  for (const std::string& item : summary().items) text = joined(text, item);
  return text;
}

}  // namespace microsims
