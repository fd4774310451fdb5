#include "write_a_node/narrator/labels.hpp"

#include "write_a_node/model/verdict.hpp"

namespace microsims::write_a_node_sim {

Text task_of(const WriteANode& model) {
  return model.setup().exercise().hunt == Hunt::none ? demands_of(model.setup().challenge).task
                                                     : texts::task_hunt;
}

std::optional<Finding> finding_of(const WriteANode& model) {
  if (!model.judged()) return std::nullopt;
  const Run& run = *model.run_shown();
  if (!run.verdict.passed())
    return Finding{run.verdict.node, title_of(run.verdict), cause_of(run), Tone::bad};
  if (model.example() != Example::retry) return std::nullopt;
  const NodeId node = run.settings.nodes - 1;
  int copies = 0;
  for (const workload::Message& each : run.messages)
    copies += each.to == node && run.is_node(each.from) && !each.lost() &&
              each.arrives_at <= model.played();
  return Finding{node, fill(texts::callout_duplicates, {{"count", copies}}),
                 texts::callout_stored_once, Tone::good};
}

Headline headline_of(const WriteANode& model) {
  const Run& run = *model.run_shown();
  if (model.judged() && run.verdict.passed()) return {texts::mark_passed, Tone::good};
  if (model.judged()) return {title_of(run.verdict), Tone::bad};
  std::string active;
  const workload::Fault* ended = nullptr;
  for (const workload::Fault& fault : run.faults) {
    if (fault.from > model.played()) continue;
    if (model.played() < fault.until) {
      // The newest comes first, in case the line has room for only one.
      active = phrase({fault_words(fault, true), active.empty() ? "" : " · ", active});
    } else if (fault.kind != workload::Fault::skew && (!ended || fault.until >= ended->until)) {
      ended = &fault;
    }
  }
  if (model.now() == model.time_to_study())
    return {phrase({texts::rewound, active.empty() ? "" : " · ", active}), Tone::bad};
  return active.empty() && ended ? Headline{fault_words(*ended, false)}
                                 : Headline{active, Tone::bad};
}

}  // namespace microsims::write_a_node_sim
