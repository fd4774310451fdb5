// What is wrong with each replica, or what has just repaired it.

#include "replica_repair/model/model.hpp"
#include "replica_repair/texts.hpp"

namespace microsims {

namespace texts = replica_repair_texts;

bool ReplicaRepair::is_wrong(NodeId node, RowId row) const {
  return has_newer_copy(node, row) || is_revived(node, row);
}

bool ReplicaRepair::is_wrong_anywhere(RowId row) const {
  return is_wrong(0, row) || is_wrong(1, row) || is_wrong(2, row);
}

bool ReplicaRepair::is_lost(RowId row) const {
  return hinted_versions_[row] > newest_copy(row).version &&
         hinted_versions_[row] > protocol_.forgotten(row);
}

std::uint32_t ReplicaRepair::newly_lost() const {
  std::uint32_t count = 0;
  for (RowId row = 0; row < rows; ++row) count += has_new_loss_ && is_lost(row);
  return count;
}

bool ReplicaRepair::is_repaired(NodeId node, RowId row) const {
  for (const Repair& repair : repairs_) {
    if (repair.node == node && repair.row == row) return true;
  }
  return false;
}

std::optional<ReplicaRepair::Diagnosis> ReplicaRepair::diagnose(NodeId node) const {
  for (auto repair = repairs_.rbegin(); repair != repairs_.rend(); ++repair) {
    const auto [repaired, row, mechanism] = *repair;
    if (repaired != node) continue;
    if (is_revived(node, row)) return Diagnosis{row, texts::callout_spread, Tone::bad};
    // A copy of another stale version isn't a fix.
    if (mechanism != Mechanism::handoff && has_newer_copy(node, row)) continue;
    return Diagnosis{row,
                     mechanism == Mechanism::handoff       ? texts::callout_handoff
                     : protocol_.copy(node, row).deleted   ? texts::callout_tombstone
                     : mechanism == Mechanism::read_repair ? texts::callout_read_repair
                                                           : texts::callout_copied,
                     Tone::good};
  }
  for (RowId i = 0; i < rows; ++i) {
    const RowId row = (current_row() + i) % rows;
    if (has_newer_copy(node, row))
      return Diagnosis{
          row,
          newest_copy(row).deleted ? texts::callout_missed_delete : texts::callout_missed_write,
          Tone::bad};
    if (is_wrong(node, row))
      return Diagnosis{row, protocol_.up(node) ? texts::callout_back : texts::callout_missed_delete,
                       Tone::bad};
    if (protocol_.copy(node, row).version == 0 && is_wrong_anywhere(row))
      return Diagnosis{row, texts::callout_purged};
  }
  return std::nullopt;
}

std::optional<ReplicaRepair::ReadResult> ReplicaRepair::read_result() const {
  if (!read_row_) return std::nullopt;
  const RowId row = *read_row_;
  std::size_t stale = 0;
  std::optional<NodeId> newest;
  for (NodeId node = 0; node < replica_count; ++node) {
    if (!protocol_.up(node)) continue;
    stale += has_newer_copy(node, row);
    if (!newest || protocol_.copy(node, row).version > protocol_.copy(*newest, row).version)
      newest = node;
  }
  if (newest && is_revived(*newest, row)) return ReadResult::revived;
  if (stale == replicas_up() || is_lost(row)) return ReadResult::stale;
  if (stale > 0 && !read_repair_) return ReadResult::unrepaired;
  const distributed::RowCopy found = protocol_.copy(newest.value_or(0), row);
  return found.deleted || found.version == 0 ? ReadResult::deleted : ReadResult::latest;
}

bool ReplicaRepair::has_dropped_message() const {
  for (const Message& message : record_.messages()) {
    if (message.number > before_command_ && message.fate == Delivery::dropped) return true;
  }
  return false;
}

}  // namespace microsims
