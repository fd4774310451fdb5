#include "split_brain_scenario/narrator/summary.hpp"

#include "stage/text/sentences.hpp"

namespace microsims::split_brain {

namespace {

constexpr Text who_is_what[] = {texts::who_leads, texts::who_follows, texts::who_is_off};

std::string roles_in_words(const Outcome& outcome) {
  std::string text;
  for (const Role role : {Role::leader, Role::replica, Role::down}) {
    const std::vector<NodeId> nodes = outcome.nodes_in(role);
    if (nodes.empty()) continue;
    text = joined(text, fill(who_is_what[static_cast<int>(role)],
                             {{"nodes", names_of(nodes)}, {"count", nodes.size()}}));
  }
  const std::optional<NodeId> elected = outcome.journal.elected;
  if (!elected || !outcome.nodes[*elected].leads()) return text;
  return joined(text, fill(texts::elected_in_words, {{"node", node_name(*elected)}}));
}

std::string write_in_words(const ClientWrite& write) {
  return fill(write.lost ? texts::lost_write_in_words : texts::write_in_words,
              {{"write", write.name},
               {"purpose", transaction_of(write.client)},
               {"balance", money(write.balance)},
               {"node", node_name(write.at)},
               {"fate", text_of(write.fate)}});
}

std::string balances_in_words(const Outcome& outcome) {
  std::vector<std::string> balances;
  for (const NodeId node : outcome.all_nodes())
    balances.push_back(
        fill(texts::balance_in_list,
             {{"node", node_name(node)}, {"balance", money(outcome.nodes[node].balance)}}));
  return fill(texts::balances, {{"balances", list_of(balances)}});
}

// The items about the writes say which of them were lost.
std::string resolution_in_words(const Outcome& outcome) {
  const bool is_manual = outcome.journal.resolution == Resolution::manual;
  return fill(texts::balance_remains,
              {{"how", is_manual ? texts::manual_resolution : texts::last_write_wins},
               {"balance", money(outcome.stored_balance)}});
}

}  // namespace

SceneSummary summarize(const Outcome& outcome) {
  std::vector<std::string> items;
  if (outcome.in_conflict())
    items.push_back(joined(about_conflict(outcome), texts::which_wins_in_words));
  if (outcome.has_changed_history && outcome.surplus != 0) items.push_back(about_cost(outcome));
  if (outcome.is_resolved()) items.push_back(resolution_in_words(outcome));
  if (outcome.has_failed_safely) items.push_back(about_retries(outcome));
  items.push_back(balances_in_words(outcome));
  for (auto write = outcome.writes.rbegin(); write != outcome.writes.rend(); ++write)
    items.push_back(write_in_words(*write));
  if (outcome.is_electing())
    items.push_back(fill(texts::seconds_without, {{"seconds", seconds_text(outcome.timer)}}));
  items.push_back(roles_in_words(outcome));
  items.push_back(about_network(outcome));
  return {.items = std::move(items)};
}

std::string finding_of(const SplitBrainScenario& model) {
  if (!model.settings().sides().splits()) return texts::all_beside_node_1;
  std::vector<std::string> safe;
  for (std::size_t rule = 0; rule < policy_count; ++rule) {
    if (model.comparison()[rule].leaders == 1) safe.emplace_back(texts::promotions[rule].label);
  }
  return fill(texts::rules_finding, {{"rules", list_of(safe)}, {"count", safe.size()}});
}

std::string about_network(const Outcome& outcome) {
  if (outcome.cuts.empty()) return texts::is_whole;
  const Sides sides = outcome.settings.sides();
  if (outcome.cuts == sides.cuts()) return about_sides(texts::network_split, sides);
  std::vector<std::string> cuts;
  cuts.reserve(outcome.cuts.size());
  for (const NodePair& link : outcome.cuts) cuts.push_back(about_link(texts::link_in_list, link));
  return fill(texts::cuts_in_words, {{"links", list_of(cuts)}});
}

std::string about_conflict(const Outcome& outcome) {
  return fill(texts::heard_conflict, {{"leader", node_name(outcome.clients[0].target)},
                                      {"first", money(outcome.node_of(0).balance)},
                                      {"node", node_name(outcome.clients[1].target)},
                                      {"second", money(outcome.node_of(1).balance)}});
}

std::string about_cost(const Outcome& outcome) {
  if (outcome.surplus == 0) return {};
  if (outcome.surplus > 0) return fill(texts::bank_is_out, {{"amount", money(outcome.surplus)}});
  return fill(texts::account_is_short, {{"amount", money(-outcome.surplus)}});
}

std::string about_retries(const Outcome& outcome) {
  const auto& [ann, ben] = outcome.clients;
  for (const int client : {0, 1}) {
    if (outcome.clients[client].has_retried() && outcome.clients[client].has_failed())
      return fill(texts::retry_failed, {{"client", texts::people[client]}});
  }
  const std::string balance = money(outcome.stored_balance);
  if (ann.has_retried() && ben.has_retried())
    return fill(texts::both_retried,
                {{"ann", texts::ann}, {"ben", texts::ben}, {"balance", balance}});
  std::string retried =
      fill(texts::retried, {{"client", texts::people[*outcome.retrier]}, {"balance", balance}});
  return outcome.result.leaders > 1 ? retried : joined(texts::no_split_brain, retried);
}

}  // namespace microsims::split_brain
