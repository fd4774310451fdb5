// The status line of the Simulation view, and the pace of playback.

#include <algorithm>

#include "coordination_service/model.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = coordination_service_texts;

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
  // A user who chose a longer lease wants time to resume the worker before it expires.
  const bool waits = holder && protocol_.worker(*holder).paused && timeout_ <= initial_timeout;
  return waits ? 4.0 / 3 : 1;
}

// What became of a late write, for as long as it is the latest news. Otherwise empty.
std::string CoordinationService::describe_last_write() const {
  const auto& writes = protocol_.writes();
  if (writes.empty()) return {};
  const auto& last = writes.back();
  const std::string worker = name(last.worker);
  if (!last.accepted) {
    return fill(texts::told_to_the_end,
                {{"worker", worker}, {"old", last.token}, {"newer", protocol_.largest_token()}});
  }
  if (const auto* replaced = just_erased())
    return fill(texts::old_over_new, {{"worker", worker}, {"other", name(replaced->worker)}});
  if (!has_retried()) return {};
  return fill(texts::retried,
              {{"worker", worker}, {"old", writes.end()[-2].token}, {"newer", last.token}});
}

std::string CoordinationService::describe_paused(NodeId paused) const {
  const auto holder = protocol_.holder();
  const auto& self = protocol_.worker(paused);
  if (self.believes() && holder && holder != paused)
    return fill(texts::both_believe, {{"holder", name(*holder)}, {"sleeper", name(paused)}});
  return fill(!self.believes()   ? (self.wants ? texts::sleeps_waiting : texts::only_sleeps)
              : holder == paused ? texts::sleeps_believing
                                 : texts::lock_expired,
              {{"worker", name(paused)}});
}

std::string CoordinationService::describe_holder(NodeId holder) const {
  const auto& writes = protocol_.writes();
  const bool was_rejected = !writes.empty() && !writes.back().accepted;
  if (!was_rejected) return fill(texts::has_not_written, {{"worker", name(holder)}});
  return joined(describe_last_write(),
                fill(texts::has_new_token,
                     {{"worker", name(holder)}, {"token", protocol_.worker(holder).token}}));
}

StatusLine CoordinationService::status_line() const {
  if (is_full()) return {.news = texts::run_is_full, .control = "reset"};
  if (!protocol_.has_majority()) return {.news = texts::too_few_servers};
  if (const auto paused = paused_worker())
    return {.news = describe_paused(*paused), .control = node_control_id(*paused)};
  if (const auto holder = protocol_.about_to_write()) {
    return {.news = describe_holder(*holder), .control = node_control_id(*holder)};
  }
  const char* const next = can_take(chosen()) ? "take-lock" : "";
  if (is_writing()) return {.news = texts::total_on_its_way};
  const bool is_done = is_by_hand_ && has_written(0) && has_written(1) && has_written(2);
  const Text ending = is_done ? texts::all_written : Text{};
  if (const std::string news = describe_last_write(); !news.empty())
    return {.news = joined(news, ending), .control = next};
  if (!protocol_.servers().leader() && !moving())
    return {.news = joined(texts::leader_down, ending), .control = next};
  for (NodeId server = 0; server < protocol_.options().servers; ++server) {
    if (!protocol_.servers().up(server))
      return {.news = joined(fill(texts::server_down, {{"server", server + 1}}), ending),
              .control = next};
  }
  if (moving()) return {.news = texts::on_its_way};
  if (lost_updates() > 0)
    return {.news = joined(fill(texts::still_missing, {{"count", lost_updates()}}), ending),
            .control = next};
  if (is_done) return {.news = texts::all_written, .control = next};
  return {.news = is_fencing_ ? texts::store_checks : texts::only_with_lock, .control = next};
}

}  // namespace microsims
