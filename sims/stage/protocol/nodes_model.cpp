#include "stage/protocol/nodes_model.hpp"

#include <algorithm>
#include <numeric>

#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims {

std::string NodesModelBase::name(NodeId node) const {
  if (has_top_node() && node == 0) return setup_.top_node.label;
  return fill(setup_.names, {{"count", 1}, {"numbers", node - has_top_node() + 1}});
}

std::string NodesModelBase::names(const std::vector<NodeId>& nodes) const {
  std::vector<int> numbers;
  std::vector<std::string> full_names;
  for (const NodeId node : nodes) {
    full_names.push_back(name(node));
    numbers.push_back(static_cast<int>(node - has_top_node() + 1));
  }
  // Write "Nodes 1 and 3" if possible, but "Client and Node 3" if the top node is included.
  const bool share_prefix = nodes.size() > 1 && !(has_top_node() && nodes.front() == 0);
  return share_prefix ? fill(setup_.names,
                             {{"count", numbers.size()}, {"numbers", list_of_numbers(numbers)}})
                      : list_of(full_names);
}

int NodesModelBase::mark_count(std::string_view mark) const {
  return static_cast<int>(
      std::count_if(record_.marks().begin(), record_.marks().end(),
                    [mark](const Mark& each) { return !each.command && each.id == mark; }));
}

std::string NodesModelBase::node_control_id(NodeId node) const {
  if (has_top_node() && node == 0) return setup_.top_node.id;
  return node_id(static_cast<int>(node) - has_top_node());
}

void NodesModelBase::declare_nodes(std::string_view label, const Range& range, Shown shown) {
  controls_.slider("nodes", label, setup_.nodes, range).shown(shown).effect(Effect::starts_over);
  const NodeId max_nodes = static_cast<NodeId>(range.max) + has_top_node();
  for (NodeId node = 0; node < max_nodes; ++node) {
    node_toggle(
        node_control_id(node), fill(stage_texts::node_is_up, {{"node", name(node)}}),
        [this, node] { return node < size() && up(node); },
        [this, node](bool on) { set_node_up(node, on); })
        .when([this, node] { return node < size(); }, stage_texts::fewer_nodes);
  }
}

bool NodesModelBase::all_up() const {
  NodeId node = 0;
  while (node < size() && up(node)) ++node;
  return node == size();
}

void NodesModelBase::state(Json& json) const {
  std::vector<NodeId> all(size());
  std::iota(all.begin(), all.end(), NodeId{0});
  json.objects("nodes", all, [&](NodeId node) {
    json.member("id", node_control_id(node));
    json.member("up", up(node));
    json.member("words", appearance(node).words);
    if (appearance(node).phase) json.member("phase", appearance(node).phase);
  });
  const auto& messages = record_.messages();
  json.member("underWay", std::count_if(messages.begin(), messages.end(),
                                        [](const Message& each) { return each.is_in_flight(); }));
  write_metrics(json, metrics());
}

std::string NodesModelBase::describe_nodes() const {
  std::string text = fill(setup_.count, {{"count", setup_.nodes}});
  for (NodeId node = 0; node < size(); ++node) {
    std::string words = appearance(node).words;
    if (!up(node)) {
      words = words.empty() ? std::string{stage_texts::stopped}
                            : fill(stage_texts::stopped_with, {{"words", words}});
    }
    if (!words.empty()) text = joined(text, as_sentence(labeled(name(node), words)));
  }
  return joined(text, metrics_as_sentences(metrics()));
}

std::vector<Metric> NodesModelBase::metrics() const {
  return {count_metric("sent", stage_texts::messages_sent, sent()),
          count_metric("lost", stage_texts::messages_lost, lost(), true)};
}

std::vector<Lane> NodesModelBase::lanes() const {
  std::vector<Lane> node_lanes;
  for (NodeId node = 0; node < size(); ++node) node_lanes.push_back({name(node)});
  return node_lanes;
}

}  // namespace microsims
