// What a screen reader says about the last action. It adds what the status line leaves to the picture.

#include <algorithm>

#include "split_brain_scenario/model.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = split_brain_scenario_texts;

namespace {

bool was_last_command(const Record& record, std::string_view id) {
  const std::vector<Mark>& marks = record.marks();
  const auto last =
      std::find_if(marks.rbegin(), marks.rend(), [](const Mark& mark) { return mark.command; });
  return last != marks.rend() && last->id == id;
}

Text reply_text(Fate fate) {
  if (fate == Fate::confirmed) return texts::write_taken;
  return fate == Fate::refused ? texts::event_refused : texts::not_answered;
}

std::string replies_of(const SplitBrainScenario& model) {
  if (model.has_diverged()) return texts::both_confirmed;
  std::string replies;
  for (const ClientWrite& write : model.writes()) {
    const std::string reply =
        fill(reply_text(write.fate),
             {{"node", node_name(write.at)}, {"write", texts::transactions[write.client]}});
    replies = joined(replies, as_sentence(reply));
  }
  return replies;
}

std::string conflict_of(const SplitBrainScenario& model) {
  const NodeId rival = model.target_b();
  return fill(texts::heard_conflict, {{"first", money(model.cluster().value(0))},
                                      {"node", node_name(rival)},
                                      {"second", money(model.cluster().value(rival))},
                                      {"client", texts::people[model.last_writer()]}});
}

}  // namespace

std::optional<std::string> SplitBrainScenario::response() const {
  if (was_last_command(record(), "manual-balance"))
    return as_sentence(labeled(texts::manual_balance, money(manual_balance_)));
  if (in_conflict()) return conflict_of(*this);
  if (is_healing()) return status();
  if (cluster().split()) return response_while_cut();
  if (!decided()) return moving() && write_of(0) ? "" : status();
  if (!moving()) return outcome().lost == 1 && !compared_ ? response_to_loss() : status();
  // A new election or a retry takes too long to pass in silence.
  return cluster().leaders().empty() || latest_retrier() ? status() : "";
}

std::string SplitBrainScenario::response_while_cut() const {
  if (timer() < heartbeat_timeout)
    return episode_.is_custom ? status() : joined(network_in_words(), status());
  if (!is_election_over()) return {};
  if (!setup_.writes_by_hand())
    return replies_arrived() ? joined(election_result(), replies_of(*this)) : "";
  return cluster().writes().empty() || replies_arrived() ? status() : "";
}

std::string SplitBrainScenario::response_to_loss() const {
  const int client = is_lost(0) ? 0 : 1;
  const std::string loss = fill(texts::heard_loss, {{"write", texts::writes[client].label},
                                                    {"purpose", texts::transactions[client]},
                                                    {"balance", money(stored_balance())},
                                                    {"correct", money(correct_balance())}});
  return joined(loss, cost());
}

}  // namespace microsims
