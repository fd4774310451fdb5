#include "partition/membership_change.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include "partition/balance.hpp"
#include "partition/jump.hpp"
#include "partition/maglev.hpp"
#include "partition/migration.hpp"
#include "partition/relative_weights.hpp"
#include "partition/rendezvous.hpp"

namespace distributed {
namespace {

// The nodes before or after the change, whichever include the one that joined or left.
const Nodes& all_nodes(const MembershipChange& change) {
  return change.joined() ? change.after.nodes() : change.before.nodes();
}

// `nodes`, with the weights of the whole change scaled to whole numbers unless they are already.
std::vector<Node> with_whole_weights(const Nodes& nodes, const MembershipChange& change) {
  const Nodes& all = all_nodes(change);
  std::vector<Node> scaled{nodes.begin(), nodes.end()};
  const auto is_whole = [](const Node& node) { return std::floor(node.weight) == node.weight; };
  if (std::all_of(all.begin(), all.end(), is_whole)) return scaled;
  const std::vector<double> weights = relative_weights(all);
  for (Node& node : scaled) node.weight = weights[all.index(node.id)];
  return scaled;
}

}  // namespace

MembershipChange::MembershipChange(const Ring& ring, const Node& changed, bool joins)
    : before(ring), after(ring), node(changed) {
  joins ? after.join(node) : after.leave(node.id);
}

double MembershipChange::least() const {
  const Nodes& all = all_nodes(*this);
  return all.empty() ? 0 : all[all.index(node.id)].weight / all.total_weight();
}

std::size_t MembershipChange::moved_by_hash_mod(std::span<const std::string> keys) const {
  const HashModPartitioner was{with_whole_weights(before.nodes(), *this)};
  const HashModPartitioner is{with_whole_weights(after.nodes(), *this)};
  return migration(was, is, keys).moves.size();
}

std::size_t MembershipChange::heirs() const {
  std::set<NodeId> heirs;
  for (const Ring::Point point : before.points_of(node.id)) heirs.insert(after.next(point).owner);
  return heirs.size();
}

std::vector<MethodMoves> compare_methods(const MembershipChange& change,
                                         std::span<const std::string> keys) {
  std::vector<MethodMoves> methods;
  const auto compare = [&](const char* name, const auto& before, const auto& after) {
    methods.push_back({name, migration(before, after, keys).moves.size(),
                       key_balance(after, keys).max_over_mean()});
  };
  const auto apply_and_compare = [&](const char* name, const auto& before) {
    auto after = before;
    if (change.joined()) {
      const Nodes& all = change.after.nodes();
      after.join(with_whole_weights(all, change)[all.index(change.node.id)]);
    } else {
      after.leave(change.node.id);
    }
    compare(name, before, after);
  };
  const std::vector<Node> nodes = with_whole_weights(change.before.nodes(), change);
  compare("this ring", change.before, change.after);
  apply_and_compare("rendezvous", RendezvousPartitioner{nodes});
  apply_and_compare("Maglev", MaglevPartitioner{nodes});
  apply_and_compare("jump hash", JumpPartitioner{nodes});
  apply_and_compare("hash mod N", HashModPartitioner{nodes});
  return methods;
}

}  // namespace distributed
