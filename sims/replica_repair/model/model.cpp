#include "replica_repair/model/model.hpp"

#include <algorithm>
#include <bit>

#include "replica_repair/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/protocol/requests.hpp"

namespace microsims {

namespace texts = replica_repair_texts;

using distributed::Generator;
using distributed::simulation::seconds;

namespace {

constexpr int slow_motion = 25;  // a 30 ms message is on screen for 750 ms

// Every replica starts with the first version of each row.
ReplicatedRows initial_replicas(Generator rng) {
  ReplicatedRows replicas({.nodes = ReplicaRepair::nodes,
                           .copies = ReplicaRepair::replica_count,
                           .rows = ReplicaRepair::rows},
                          rng);
  for (ReplicaRepair::RowId row = 0; row < ReplicaRepair::rows; ++row) replicas.write(row);
  replicas.advance_to(seconds(1));
  return replicas;
}

}  // namespace

ReplicaRepair::ReplicaRepair(std::uint64_t seed)
    : ProtocolModelOf({slow_motion}, initial_replicas(Generator{seed})) {
  declare();
}

std::string ReplicaRepair::node_control_id(NodeId node) {
  return phrase({"node-", node + 1, "-down"});
}

std::size_t ReplicaRepair::replicas_up() const {
  std::size_t up = 0;
  for (NodeId node = 0; node < replica_count; ++node) up += protocol_.up(node);
  return up;
}

std::optional<NodeId> ReplicaRepair::first_replica_down() const {
  for (NodeId node = 0; node < replica_count; ++node) {
    if (!protocol_.up(node)) return node;
  }
  return std::nullopt;
}

MessageNumber ReplicaRepair::last_message() const {
  return record_.messages().empty() ? 0 : record_.messages().back().number;
}

void ReplicaRepair::clear_highlights() {
  before_command_ = last_message();
  read_row_.reset();
  last_move_ = {};
  has_just_revived_ = false;
  repairs_.clear();
  tree_diff_.reset();
  checked_ = 0;
}

void ReplicaRepair::write(bool is_delete) {
  const RowId row = current_row();
  written_row_ = row;
  has_expired_hints_ = {};
  clear_highlights();
  last_move_ = {is_delete ? Move::erase : Move::edit};
  has_new_loss_ = false;
  act([this, is_delete, row] { is_delete ? protocol_.erase(row) : protocol_.write(row); });
  requests_.push_back({before_command_ + 1, last_message(), row, is_delete});
}

void ReplicaRepair::read() {
  clear_highlights();
  read_row_ = current_row();
  act([this] { protocol_.read(current_row()); });
  requests_.push_back({before_command_ + 1, last_message(), current_row(), false});
}

void ReplicaRepair::compare() {
  clear_highlights();
  tree_diff_ = TreeDiff::of(protocol_);
  act([this] {
    for (NodeId a = 0; a < replica_count; ++a) {
      for (NodeId b = a + 1; b < replica_count; ++b) protocol_.compare(a, b);
    }
  });
}

bool ReplicaRepair::has_compared(std::uint32_t index) const {
  if (checked_ != 0) return (checked_ >> index & 1) != 0;
  return tree_diff_ && tree_diff_->has_compared(protocol_, index);
}

bool ReplicaRepair::is_known_to_differ(std::uint32_t index) const {
  if (has_compared(index)) return tree_diff_->differs(index);
  return index > 1 && has_compared(index ^ 1) && !tree_diff_->differs(index ^ 1) &&
         tree_diff_->differs(index);
}

bool ReplicaRepair::can_check(std::uint32_t index) const {
  if (moving() || replicas_up() < 2) return false;
  if (checked_ == 0) return index <= 3;
  return !has_compared(index) && (index <= 3 || is_known_to_differ(index / 2));
}

// The timeline's clock counts only message time, so an event marks the jump.
void ReplicaRepair::skip(Move move, int hours, const char* event, Text words) {
  clear_highlights();
  last_move_ = {move};
  mark(MarkKind::act, event, words);
  const auto hints = protocol_.hints();
  act([this, hours] { protocol_.skip(seconds(hours * 3600.0)); });
  for (const auto& hint : hints) {
    has_expired_hints_[hint.owner] = true;
    hinted_versions_[hint.row] = std::max(hinted_versions_[hint.row], hint.copy.version);
    has_new_loss_ |= is_lost(hint.row);
  }
  for (const auto& hint : protocol_.hints()) has_expired_hints_[hint.owner] = false;
}

// Anti-entropy takes up to seven messages in a row, which would be a long wait at normal speed.
double ReplicaRepair::time_scale() const {
  return tree_diff_ && moving() ? 2 : 1;
}

void ReplicaRepair::declare() {
  const auto resting = [this] { return !moving(); };
  const auto has_room = [this] {
    return protocol_.in_flight().size() < replica_count * request_limit;
  };
  controls_.button("write", texts::write, MarkKind::write, [this] { write(false); })
      .shown(Shown::in_scene)
      .when(has_room, full_run);
  controls_.button("delete", texts::erase, MarkKind::write, [this] { write(true); })
      .shown(Shown::in_scene)
      .when(has_room, full_run);
  controls_.button("read", texts::read, [this] { read(); })
      .shown(Shown::in_scene)
      .when([this] { return replicas_up() > 0; }, texts::all_homes_down);
  controls_.button("compare", texts::compare, [this] { compare(); })
      .shown(Shown::in_scene)
      .when([this] { return replicas_up() > 1 && !moving(); },
            [this] { return moving() ? texts::messages_travel : texts::one_home_up; });
  controls_
      .button("later", texts::later,
              [this] { skip(Move::skip_hours, 4, "hours-skipped", texts::hours_skipped); })
      .shown(Shown::never)
      .when(resting, texts::messages_travel);
  controls_
      .button("days-later", texts::days_later,
              [this] { skip(Move::skip_days, 11 * 24, "days-skipped", texts::days_skipped); })
      .shown(Shown::in_scene)
      .when(resting, texts::messages_travel);
  declare_nodes();
  for (std::uint32_t index = 1; index <= tree_size; ++index) {
    const std::uint32_t width = rows / std::bit_floor(index), first = index * width - rows + 1;
    const auto check = [this, index] {
      if (checked_ == 0) {
        clear_highlights();
        tree_diff_ = TreeDiff::of(protocol_);
      }
      checked_ |= 1u << index;
    };
    const std::string label =
        width == 1 ? fill(texts::check_photo, {{"row", first}})
                   : fill(texts::check_photos, {{"first", first}, {"last", first + width - 1}});
    controls_.button(check_id(index), label, MarkKind::read, check)
        .when([this, index] { return can_check(index); }, texts::cannot_check)
        .shown(Shown::in_scene);
  }
  Control& photo = controls_.slider("photo", texts::selected_photo, selected_, {1, rows, 1});
  photo.shown(Shown::in_scene);
  photo.value_text = [this] { return fill(texts::photo, {{"row", selected_}}); };
  controls_.group(texts::section_mechanisms);
  const auto changed = [this] {
    read_row_.reset();
    act([this] {
      protocol_.keep_hints(hints_);
      protocol_.repair_reads(read_repair_);
    });
  };
  const auto mechanism_toggle = [&](const char* id, Text label, bool& is_on) {
    controls_.toggle(id, label, is_on)
        .shown(Shown::main)
        .effect(Effect::replays_moves)
        .on_change(changed);
  };
  mechanism_toggle("hints", texts::keep_hints, hints_);
  mechanism_toggle("read-repair", texts::repair_reads, read_repair_);
}

void ReplicaRepair::declare_nodes() {
  for (NodeId node = 0; node < nodes; ++node) {
    controls_
        .toggle(
            node_control_id(node),
            fill(texts::node_is_down, {{"node", node_name(static_cast<int>(node))}}),
            [this, node] { return !protocol_.up(node); },
            [this, node](bool on) {
              clear_highlights();
              last_move_ = {on ? Move::crash : Move::restart, node};
              if (node < replica_count) has_expired_hints_[node] = false;
              act([this, node, on] { on ? protocol_.crash(node) : protocol_.restart(node); });
            })
        .in_scene(MarkKind::cut, MarkKind::heal);
  }
}

bool ReplicaRepair::is_revived(NodeId node, RowId row) const {
  const auto& copy = protocol_.copy(node, row);
  // A node that is down may still have a tombstone that the others have dropped.
  return !copy.deleted && copy.version > 0 && copy.version <= protocol_.forgotten(row);
}

std::uint32_t ReplicaRepair::behind(NodeId node) const {
  std::uint32_t stale = 0;
  for (RowId row = 0; row < rows; ++row) {
    const std::uint64_t own = protocol_.copy(node, row).version, purged = protocol_.forgotten(row);
    stale += (own == 0 || own > purged) && newest_copy(row, false).version > std::max(own, purged);
  }
  return stale;
}

distributed::RowCopy ReplicaRepair::newest_copy(RowId row, bool counts_hints) const {
  distributed::RowCopy newest;
  for (NodeId node = 0; node < replica_count; ++node) {
    if (protocol_.copy(node, row).version > newest.version) newest = protocol_.copy(node, row);
  }
  for (const auto& hint : protocol_.hints()) {
    if (counts_hints && hint.row == row && hint.copy.version > newest.version) newest = hint.copy;
  }
  return newest;
}

// Whether another node has a write that is newer than both this copy and any purged tombstone.
bool ReplicaRepair::has_newer_copy(NodeId node, RowId row) const {
  const std::uint64_t known = std::max(protocol_.copy(node, row).version, protocol_.forgotten(row));
  return newest_copy(row).version > known;
}

std::uint32_t ReplicaRepair::missed_writes(NodeId node) const {
  std::uint32_t missed = 0;
  for (RowId row = 0; row < rows; ++row) missed += has_newer_copy(node, row);
  return missed;
}

bool ReplicaRepair::has_revived(NodeId node) const {
  for (RowId row = 0; row < rows; ++row) {
    if (is_revived(node, row) && !has_newer_copy(node, row)) return true;
  }
  return false;
}

bool ReplicaRepair::is_in_sync() const {
  return replicas_up() == replica_count && protocol_.differing() == 0;
}

std::size_t ReplicaRepair::hints_of(NodeId stand_in) const {
  const auto& hints = protocol_.hints();
  return static_cast<std::size_t>(std::count_if(
      hints.begin(), hints.end(), [&](const auto& hint) { return hint.keeper == stand_in; }));
}

std::uint32_t ReplicaRepair::revived() const {
  std::uint32_t revived = 0;
  for (RowId row = 0; row < rows; ++row) revived += protocol_.is_back(row);
  return revived;
}

}  // namespace microsims
