// The sim's events, messages, metrics and state().

#include "replica_repair/model/model.hpp"
#include "replica_repair/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = replica_repair_texts;

using distributed::simulation::Happening;
using Mechanism = ReplicaRepair::Mechanism;

namespace {

// Both tables are in the order of RowMessage::Kind.
constexpr MessageKind kinds[] = {{"write", texts::message_write, MarkKind::write},
                                 {"hint", texts::message_hint, MarkKind::write},
                                 {"hand-back", texts::message_hand_back, MarkKind::settled},
                                 {"read", texts::message_read, MarkKind::read},
                                 {"answer", texts::message_answer, MarkKind::read},
                                 {"repair", texts::message_repair, MarkKind::settled},
                                 {"hashes", texts::message_hashes, MarkKind::conflict},
                                 {"rows", texts::message_rows, MarkKind::conflict}};

// The event recorded when a message arrives, if any.
struct ArrivalEvent {
  const char* id = "";
  Text words{};
  MarkKind mark = MarkKind::settled;
  Mechanism mechanism = Mechanism::none;  // if the message can repair a copy
};
constexpr ArrivalEvent arrival_events[] = {
    {"written", texts::written, MarkKind::write},
    {"hint-kept", texts::hint_kept, MarkKind::act},
    {"handed-back", texts::handed_back, MarkKind::settled, Mechanism::handoff},
    {},
    {},
    {"repaired", texts::repaired, MarkKind::settled, Mechanism::read_repair},
    {},
    {"compared", texts::compared, MarkKind::settled, Mechanism::anti_entropy}};

}  // namespace

std::vector<Lane> ReplicaRepair::lanes() const {
  return lanes_of({{texts::client}}, static_cast<int>(nodes));
}

std::vector<MessageKind> ReplicaRepair::message_kinds() const {
  return {std::begin(kinds), std::end(kinds)};
}

const ReplicaRepair::Request* ReplicaRepair::request_of(const Message& message) const {
  const MessageNumber number = message.copy_of != 0 ? message.copy_of : message.number;
  for (const Request& request : requests_) {
    if (number >= request.first && number <= request.last) return &request;
  }
  return nullptr;
}

std::string ReplicaRepair::label_of(const Message& message) const {
  const Request* request = request_of(message);
  const bool is_write = static_cast<RowMessage::Kind>(message.kind) == RowMessage::Kind::write;
  return is_write && request && request->is_delete ? texts::erase : kinds[message.kind].label;
}

std::string ReplicaRepair::arrow_label(const Message& message) const {
  const Request* request = request_of(message);
  if (!request) return {};
  return labeled(label_of(message), fill(texts::photo, {{"row", request->row + 1}}));
}

void ReplicaRepair::record_messages() {
  for (const auto& [what, at, packet] : protocol_.take_trace()) {
    track_message(what, at, packet, static_cast<std::uint8_t>(packet.kind));
    if (what == Happening::arrived) arrived_.push_back({packet.to, packet.kind});
  }
}

void ReplicaRepair::record_new_events(Milliseconds at) {
  for (const auto& [node, kind] : std::exchange(arrived_, {})) {
    const ArrivalEvent& event = arrival_events[static_cast<std::size_t>(kind)];
    if (*event.id == 0) continue;
    for (RowId row = 0; event.mechanism != Mechanism::none && row < rows; ++row) {
      const std::uint64_t version = protocol_.copy(node, row).version;
      if (version > std::exchange(versions_[node][row], version))
        repairs_.push_back({node, row, event.mechanism});
    }
    const auto index = static_cast<int>(node);
    record_.mark(at, event.mark, event.id, fill(event.words, {{"node", node_name(index)}}),
                 index + 1);
  }
  if (revived() > revived_) {
    record_.mark(at, MarkKind::conflict, "came-back", texts::came_back);
    has_just_revived_ = true;
    for (NodeId node = 0; node < replica_count; ++node) {
      for (RowId row = 0; row < rows; ++row) {
        if (protocol_.up(node) && protocol_.is_back(row) && is_revived(node, row)) reviver_ = node;
      }
    }
  }
  revived_ = revived();
  for (NodeId node = 0; node < replica_count; ++node) {
    for (RowId row = 0; row < rows; ++row) versions_[node][row] = protocol_.copy(node, row).version;
  }
}

std::string ReplicaRepair::node_status(NodeId node) const {
  if (!protocol_.up(node)) {
    const auto hours = node < replica_count
                           ? protocol_.down_for(node) / distributed::simulation::seconds(3600)
                           : 0;
    if (hours == 0) return texts::is_down;
    return fill(hours < 24 ? texts::down_hours : texts::down_days,
                {{"count", hours < 24 ? hours : hours / 24}});
  }
  if (node >= replica_count) {
    const std::size_t kept = hints_of(node);
    return kept > 0 ? fill(texts::keeps_hints, {{"count", kept}}) : std::string{texts::no_hints};
  }
  if (const std::uint32_t stale = missed_writes(node); stale > 0)
    return fill(texts::has_old, {{"count", stale}});
  if (has_revived(node)) return texts::has_deleted;
  return newly_lost() > 0 ? texts::lacks_lost_write : texts::up_to_date;
}

std::string ReplicaRepair::hashes_compared() const {
  int count = 0;
  for (std::uint32_t index = 1; index <= tree_size; ++index) count += has_compared(index);
  return tree_diff_ ? fill(texts::tree_count, {{"count", count}, {"all", tree_size}}) : "";
}

std::vector<Metric> ReplicaRepair::metrics() const {
  const std::uint32_t differing = protocol_.differing();
  return {count_metric("differing", texts::fact_differing, differing, true),
          count_metric("revived", texts::fact_revived, revived(), true),
          count_metric("hintsKept", texts::fact_hints, double(protocol_.hints().size()))};
}

void ReplicaRepair::state(Json& json) const {
  constexpr NodeId all[nodes] = {0, 1, 2, 3, 4, 5};
  json.objects("nodes", all, [&](NodeId node) {
    std::optional<double> version;
    for (RowId row = 0; node < replica_count && row < rows; ++row) {
      version = std::max(version.value_or(0), double(protocol_.copy(node, row).version));
    }
    json.member("id", node_id(static_cast<int>(node)));
    json.member("up", protocol_.up(node));
    json.member("version", version);
    json.member("hints", hints_of(node));
    json.member("behind",
                node < replica_count ? std::optional{double(behind(node))} : std::nullopt);
  });
  json.member("lastRow", written_row_ ? std::optional{double(*written_row_ + 1)} : std::nullopt);
  json.key("lastCompare");
  if (const auto& last = protocol_.comparison(); last.hashes > 0) {
    json.object([&] {
      json.member("hashes", last.hashes);
      json.member("rows", last.rows);
    });
  } else {
    json.null();
  }
  write_metrics(json, metrics());
}

}  // namespace microsims
