// The story: the learner saves and sends each headline, and finds out what each clock can order.

#include "clocks_and_order/story.hpp"

#include <algorithm>
#include <optional>

#include "clocks_and_order/model/model.hpp"
#include "clocks_and_order/staging.hpp"
#include "clocks_and_order/texts.hpp"

namespace microsims {

namespace texts = clocks_and_order_texts;

namespace {

using tasks::Attempt, tasks::doomed, tasks::lost, tasks::miss, tasks::note, tasks::Status,
    tasks::won;

constexpr NodeId ben = 1, cleo = 2;

struct Reversal {
  std::size_t kept, later;
};

// A node that keeps one write although it has a later one. With `is_causal`, the later one had seen it.
std::optional<Reversal> find_reversal(const ClocksAndOrder& editors, bool is_causal = false) {
  for (NodeId node = 0; node < ClocksAndOrder::nodes; ++node) {
    const auto kept = editors.copies().values(node, editors.stamp());
    if (kept.empty()) continue;
    const std::size_t newest = editors.copies().known(node).back();
    if (newest > kept.back() &&
        (!is_causal || editors.copies().events().happened_before(kept.back(), newest)))
      return Reversal{kept.back(), newest};
  }
  return std::nullopt;
}

// Whether the node of the latest event has seen another editor's write.
bool has_heard(const ClocksAndOrder& editors) {
  const NodeId node = editors.copies().events().events().back().node;
  const auto& known = editors.copies().known(node);
  return std::any_of(known.begin(), known.end(),
                     [&](std::size_t write) { return editors.event(write).node != node; });
}

Status race(const ClocksAndOrder& editors, Text result, Text in_order) {
  if (const auto reversal = find_reversal(editors)) {
    const std::string high = editors.timestamp(reversal->kept),
                      low = editors.timestamp(reversal->later);
    const NamedValues values = {{"kept", editors.headline(reversal->kept)},
                                {"later", editors.headline(reversal->later)},
                                {"high", high},
                                {"low", low}};
    // A write isn't lost while its own node still has it.
    const NodeId writer = editors.event(reversal->later).node;
    if (editors.copies().values(writer, editors.stamp()).back() == reversal->later)
      return note(texts::skew_half_lost, values);
    if (!editors.replicas_agree()) return note(texts::skew_sending);
    return won(high == low ? texts::concurrent_tie : result, values);
  }
  const auto& events = editors.copies().events().events();
  if (events.empty() || editors.moving()) return {};
  const bool has_compared =
      has_heard(editors) && editors.copies().known(events.back().node).size() > 1;
  return has_compared ? miss(in_order) : note(texts::skew_sending);
}

Status skew_goal(const Attempt&, const ClocksAndOrder& editors) {
  return race(editors, texts::skew_result, texts::skew_in_order);
}

Status concurrent_goal(const Attempt&, const ClocksAndOrder& editors) {
  return race(editors, texts::concurrent_result, texts::concurrent_in_order);
}

// The verdict on Ben's first write, or `so_far` until he makes one.
Status correction(const ClocksAndOrder& editors, Text result, Status so_far = {}) {
  for (const std::size_t write : editors.copies().events().writes()) {
    if (editors.event(write).node != ben) continue;
    if (!editors.copies().events().happened_before(0, write)) return lost(texts::lamport_unseen);
    return won(result, {{"stamp", editors.timestamp(write)}});
  }
  return so_far;
}

Status lamport_goal(const Attempt&, const ClocksAndOrder& editors) {
  Status status;
  std::uint64_t own = 0;
  for (const auto& event : editors.copies().events().events()) {
    if (!event.sent) continue;
    status = note(
        texts::lamport_received,
        {{"own", own}, {"sent", editors.event(*event.sent).lamport}, {"stamp", event.lamport}});
    own = event.lamport;
  }
  return correction(editors, texts::lamport_result, std::move(status));
}

Status vector_goal(const Attempt&, const ClocksAndOrder& editors) {
  return editors.copies().values(ben, editors.stamp()).size() > 1 ? won(texts::vector_result)
                                                                  : Status{};
}

Status hybrid_goal(const Attempt&, const ClocksAndOrder& editors) {
  return correction(editors, texts::hybrid_result);
}

Status cause_goal(const Attempt& attempt, const ClocksAndOrder& editors) {
  if (find_reversal(editors, true)) return won(texts::cause_result);
  if (attempt.count("save-*,send-*") < 3 || editors.moving()) return {};
  // In three moves, a correction can only be the last event, and its original the first.
  const std::size_t last = editors.copies().events().events().size() - 1;
  if (editors.event(last).sent || !has_heard(editors)) return lost(texts::cause_missed);
  return lost(texts::cause_won, {{"high", editors.timestamp(last)}, {"low", editors.timestamp(0)}});
}

Status target_goal(const Attempt& attempt, const ClocksAndOrder& editors) {
  Status status = attempt.count("save-*,send-*") >= 6 ? lost(texts::target_unsaved) : Status{};
  for (std::size_t i = 0; i < editors.copies().events().events().size(); ++i) {
    if (editors.event(i).node != cleo) continue;
    const std::string stamp = editors.timestamp(i);
    if (editors.event(i).kind == StampedEvents::Event::write) {
      return stamp == "[4,3,2]" ? won(texts::target_result)
                                : lost(texts::target_other, {{"stamp", stamp}});
    }
    // No entry ever goes down, and Cleo has room for only one event before her save.
    if (stamp != "[4,3,1]") status = doomed(texts::target_spoiled, {{"stamp", stamp}});
  }
  return status;
}

}  // namespace

const tasks::Story& clocks_and_order_story() {
  using tasks::goal;
  constexpr std::string_view two_editors = "save-1,save-2,send-1-2,send-2-1";
  constexpr Staging three_editors = show(clocks_sim::Layout::tracks, clocks_sim::Part::cleo);
  static const tasks::Story story{
      .steps = {{.texts = texts::tasks::skew(),
                 .controls = two_editors,
                 .goal = goal<skew_goal>,
                 .solution = "save-1 ... +2400 save-2 ... +2400 send-1-2 ..."},
                {.texts = texts::tasks::lamport(),
                 .settings = "stamp=lamport",
                 .start = "save-1 ...",
                 .controls = "send-1-2,save-2",
                 .correct = 3,
                 .goal = goal<lamport_goal>,
                 .solution = "send-1-2 ... +3600 save-2 ..."},
                {.texts = texts::tasks::concurrent(),
                 .settings = "stamp=lamport",
                 .controls = two_editors,
                 .hides_hand = true,
                 .goal = goal<concurrent_goal>,
                 .solution = "save-1 ... +2400 save-1 ... +2400 save-2 ... +2400 send-1-2 ..."},
                {.texts = texts::tasks::vector(),
                 .settings = "stamp=vector",
                 .start = "save-1 ... save-1 ... save-2 ...",
                 .controls = "send-*",
                 .shows = three_editors,
                 .correct = 2,
                 .goal = goal<vector_goal>,
                 .solution = "send-1-2 ..."},
                {.texts = texts::tasks::hybrid(),
                 .settings = "stamp=hybrid&skew=100",
                 .start = "save-1 ...",
                 .controls = "send-1-2,save-2",
                 .correct = 1,
                 .goal = goal<hybrid_goal>,
                 .solution = "send-1-2 ... +1800 save-2 ..."}},
      .puzzles = {{.texts = texts::tasks::cause(),
                   .settings = "skew=100",
                   .controls = "save-*,send-*",
                   .shows = three_editors,
                   .goal = goal<cause_goal>,
                   .solution = "save-1 ... +2400 send-1-2 ... +2400 save-2 ...",
                   .budget = {"save-*,send-*", 3},
                   .depth = 3},
                  {.texts = texts::tasks::target(),
                   .settings = "stamp=vector",
                   .controls = "save-*,send-*",
                   .shows = three_editors,
                   .goal = goal<target_goal>,
                   .solution = "save-1 ... +1800 send-1-2 ... +1800 save-2 ... +1800 send-2-1 ... "
                               "+1800 send-1-3 ... +1800 save-3 ...",
                   .budget = {"save-*,send-*", 6},
                   .depth = 6}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer}};
  return story;
}

}  // namespace microsims
