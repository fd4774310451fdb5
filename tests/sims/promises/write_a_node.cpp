#include "keys.hpp"
#include "promises.hpp"
#include "write_a_node/model/model.hpp"

using namespace microsims;

namespace play {
namespace {

// The record has what the run has, also after a disturbance has computed it anew. A program is praised
// only if its run passed, and one from a link has not run.
std::string broken(const write_a_node_sim::WriteANode& sim) {
  namespace key = write_a_node_texts;
  const auto* run = sim.run_shown();
  if (!run) return sim.solved() ? "it is solved without a run" : "";
  if (sim.needs_review()) return "a program from a link has run by itself";
  // What a search has solved stays solved when its run is rewound.
  const bool praised = sim.solved() || says(narrated(sim).status_line().news, key::passed) ||
                       says(narrated(sim).status_line().news, key::passed_with_remark);
  const bool deserved = (sim.solved() || sim.judged()) && run->verdict.passed();
  if (praised != deserved) return "the run is misjudged";
  if (!sim.moving() && !sim.judged()) return "the run ends without its verdict";
  for (const Message& message : sim.record().messages()) {
    if (message.number <= sim.record().last_hidden_message()) continue;
    if (sim.payload_text(message).empty()) return "a message of the record is not in the run";
    if (message.is_in_flight() && message.due <= sim.now()) return "a message is overdue";
  }
  return {};
}

const Promises<write_a_node_sim::WriteANode> write_a_node_promises{broken};

}  // namespace
}  // namespace play
