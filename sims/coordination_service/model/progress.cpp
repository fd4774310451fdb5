// What the workers are in the middle of, and the pace of playback that suits it.

#include <algorithm>

#include "coordination_service/model/model.hpp"

namespace microsims {

// Prefers a worker that thinks it holds the lock.
std::optional<NodeId> CoordinationService::paused_worker() const {
  std::optional<NodeId> any;
  for (NodeId worker = 0; worker < workers; ++worker) {
    if (!protocol_.worker(worker).paused) continue;
    if (protocol_.worker(worker).believes()) return worker;
    if (!any) any = worker;
  }
  return any;
}

std::string_view CoordinationService::moment() const {
  if (is_by_hand_) return "";
  if (!protocol_.about_to_write() || paused_worker() || is_writing() || refused_ > 0) return "";
  return is_fencing_ ? "holds-lock-checked" : "holds-lock";
}

bool CoordinationService::is_writing() const {
  const auto packets = protocol_.in_flight();
  return std::any_of(packets.begin(), packets.end(),
                     [](const auto& packet) { return packet.kind == LockMessage::Kind::write; });
}

// Whether a request or a grant is in flight.
bool CoordinationService::is_acquiring() const {
  if (!protocol_.has_majority()) return false;
  for (NodeId worker = 0; worker < workers; ++worker) {
    const auto& self = protocol_.worker(worker);
    if (self.paused || !self.wants || self.believes()) continue;
    if (protocol_.holder() == worker || !protocol_.table().has(self.session)) return true;
  }
  return false;
}

// A message is in flight for only 0.3 s, which is too short to read its label.
double CoordinationService::time_scale() const {
  if (is_writing()) return 0.25;
  if (is_acquiring()) return is_by_hand_ ? 0.7 : 0.5;
  if (is_by_hand_) return 1.6;
  const auto holder = protocol_.holder();
  const bool waits = holder && protocol_.worker(*holder).paused;
  return waits ? 4.0 / 3 : 1;
}

}  // namespace microsims
