// The status line of the Simulation view.

#include "replica_repair/model.hpp"
#include "replica_repair/texts.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = replica_repair_texts;

namespace {

// In the order of RowMessage::Kind.
constexpr Text in_flight_news[] = {
    texts::write_travels, texts::write_travels,  texts::hand_back_travels, texts::read_travels,
    texts::read_travels,  texts::repair_travels, texts::hashes_travel,     texts::hashes_travel};

std::string about_node(Text text, NodeId node) {
  return fill(text, {{"node", node_name(static_cast<int>(node))}});
}

}  // namespace

std::string ReplicaRepair::status_while_down(NodeId node) const {
  if (replicas_up() == 0) return texts::all_homes_down;
  const std::string owner = node_name(static_cast<int>(node));
  for (const auto& kept : protocol_.hints()) {
    if (kept.owner == node && protocol_.up(kept.keeper))
      return fill(texts::keeps_for,
                  {{"keeper", node_name(static_cast<int>(kept.keeper))}, {"owner", owner}});
  }
  if (has_revived(node)) return about_node(texts::forgotten, node);
  const Time outage = protocol_.down_for(node);
  if (const std::uint32_t missed = behind(node); missed > 0) {
    return fill(outage > protocol_.options().grace ? texts::hints_expired : texts::has_missed,
                {{"node", owner}, {"count", missed}});
  }
  return about_node(outage > protocol_.options().hint_window ? texts::long_down : texts::node_down,
                    node);
}

std::string ReplicaRepair::status_while_up() const {
  const std::uint32_t differing = protocol_.differing();
  if (revived() > 0)
    return differing > 0 && reviver_ ? about_node(texts::is_back, *reviver_) : texts::has_spread;
  if (differing > 0) {
    return mechanism_ == Mechanism::read_repair ? texts::others_still_old
                                                : fill(texts::still_old, {{"count", differing}});
  }
  // In the order of Mechanism.
  const Text synced[] = {written_ ? texts::all_agree : texts::three_copies, texts::hint_helped,
                         texts::read_helped, texts::comparison_helped};
  return synced[static_cast<std::size_t>(mechanism_)];
}

Hint ReplicaRepair::hint() const {
  if (moving()) {
    const auto packets = protocol_.in_flight();
    // With nothing in flight, a read is waiting for its timeout.
    return {.news = in_flight_news[static_cast<std::size_t>(
                packets.empty() ? RowMessage::Kind::read : packets.back().kind)]};
  }
  if (const auto down = first_replica_down())
    return {.news = status_while_down(*down), .control = "write"};
  return {.news = status_while_up(), .control = protocol_.differing() > 0 ? "compare" : "write"};
}

}  // namespace microsims
