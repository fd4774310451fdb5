// The status line.

#include "replica_repair/model.hpp"
#include "replica_repair/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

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

std::string about_hint(const ReplicatedRows::Hint& hint) {
  return fill(texts::keeps_for, {{"keeper", node_name(static_cast<int>(hint.keeper))},
                                 {"owner", node_name(static_cast<int>(hint.owner))}});
}

}  // namespace

std::string ReplicaRepair::status_while_down(NodeId node) const {
  std::string held;
  for (NodeId owner = 0; owner < replica_count; ++owner) {
    for (const auto& kept : protocol_.hints()) {
      if (kept.owner != owner || protocol_.up(owner) || !protocol_.up(kept.keeper)) continue;
      append(held, {held.empty() ? "" : " ", about_hint(kept)});
      break;
    }
  }
  if (!held.empty()) return held;
  if (replicas_up() == 0) return texts::all_homes_down;
  if (has_revived(node)) return about_node(texts::forgotten, node);
  const bool is_long = hints_ && protocol_.down_for(node) > protocol_.options().hint_window;
  const std::uint32_t missed = behind(node);
  if (missed == 0) return about_node(is_long ? texts::long_down : texts::node_down, node);
  return fill(has_expired_hints_[node] ? texts::hints_expired
              : is_long                ? texts::missed_late
                                       : texts::has_missed,
              {{"node", node_name(static_cast<int>(node))}, {"count", missed}});
}

std::string ReplicaRepair::status_while_up() const {
  const std::uint32_t differing = protocol_.differing();
  if (revived() > 0)
    return differing > 0 && reviver_ ? about_node(texts::is_back, *reviver_) : texts::has_spread;
  if (differing > 0) {
    return mechanism_ == Mechanism::read_repair ? texts::others_still_old
                                                : fill(texts::still_old, {{"count", differing}});
  }
  if (missed_writes(0) > 0) return about_hint(protocol_.hints().back());
  if (mechanism_ == Mechanism::read_repair && !repairs_.empty() &&
      newest_copy(repairs_.back().row).deleted)
    return texts::tombstone_won;
  // In the order of Mechanism.
  const Text synced[] = {written_ ? texts::all_agree : texts::three_copies, texts::hint_helped,
                         texts::read_helped, texts::comparison_helped};
  return synced[static_cast<std::size_t>(mechanism_)];
}

std::string ReplicaRepair::other_outage() const {
  if (replicas_up() == 0) return {};
  for (const auto& hint : protocol_.hints()) {
    if (!protocol_.up(hint.keeper)) return about_node(texts::stand_in_down, hint.keeper);
  }
  if (replicas_up() != 1 || !protocol_.hints().empty()) return {};
  return about_node(texts::also_down, protocol_.up(2) ? 1 : 2);
}

Text ReplicaRepair::status_after_read(RowId row) const {
  std::size_t stale = 0;
  std::optional<NodeId> newest;
  for (NodeId node = 0; node < replica_count; ++node) {
    if (!protocol_.up(node)) continue;
    stale += has_newer_copy(node, row);
    if (!newest || protocol_.copy(node, row).version > protocol_.copy(*newest, row).version)
      newest = node;
  }
  if (newest && is_revived(*newest, row)) return texts::read_revived;
  if (stale == replicas_up() || is_lost(row)) return texts::read_stale;
  if (stale > 0 && !read_repair_) return texts::read_without_repair;
  const distributed::RowCopy found = protocol_.copy(newest.value_or(0), row);
  return found.deleted || found.version == 0 ? texts::read_deleted : texts::read_latest;
}

bool ReplicaRepair::is_reading_revived() const {
  return read_row_ && status_after_read(*read_row_).view() == texts::read_revived.view();
}

bool ReplicaRepair::has_dropped_message() const {
  for (const Message& message : record_.messages()) {
    if (message.number > before_command_ && message.fate == Delivery::dropped) return true;
  }
  return false;
}

std::string ReplicaRepair::opening(std::string_view replicas) const {
  if (has_dropped_message()) return texts::message_dropped;
  if (checked_ != 0) return as_sentence(hashes_compared());
  if (tree_diff_ && !tree_diff_->differs(1)) return texts::nothing_to_copy;
  if (crashed_ && replicas.find(node_name(static_cast<int>(*crashed_))) != std::string_view::npos)
    return {};
  if (repairs_.empty()) return move_news_;
  if (is_in_sync() || replicas == texts::others_still_old.view()) return {};
  // In the order of Mechanism.
  constexpr Text received[] = {{}, texts::handed_back, texts::repaired, texts::compared};
  return as_sentence(
      about_node(received[static_cast<std::size_t>(mechanism_)], repairs_.back().node));
}

std::string ReplicaRepair::status() const {
  if (was_write_ && replicas_up() == 0 && last_message() == before_command_)
    return texts::write_failed;
  if (read_row_ && repairs_.empty() && !has_dropped_message()) return status_after_read(*read_row_);
  const auto down = first_replica_down();
  if (down && checked_ == 0 && tree_diff_ && !tree_diff_->differs(1))
    return about_node(texts::compared_without, *down);
  std::string replicas = down ? status_while_down(*down) : status_while_up();
  replicas = newly_lost() == 0
                 ? joined(replicas, other_outage())
                 : joined(fill(texts::writes_lost, {{"count", newly_lost()}}), replicas);
  return joined(opening(replicas), replicas);
}

StatusLine ReplicaRepair::status_line() const {
  if (moving()) {
    const auto packets = protocol_.in_flight();
    // With nothing in flight, a read is waiting for its timeout.
    return {.news = in_flight_news[static_cast<std::size_t>(
                packets.empty() ? RowMessage::Kind::read : packets.back().kind)]};
  }
  const bool needs_repair = !first_replica_down() && protocol_.differing() > 0;
  return {.news = status(), .control = needs_repair ? "compare" : "write"};
}

}  // namespace microsims
