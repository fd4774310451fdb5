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

// What became of the latest write. Empty if there is none, or if a worker has made a move since.
std::string CoordinationService::describe_last_write() const {
  const auto& writes = protocol_.writes();
  if (writes.empty() || last_move_.worker) return {};
  const auto& last = writes.back();
  const std::string worker = name(last.worker);
  if (!last.accepted) {
    return fill(texts::told_to_the_end,
                {{"worker", worker}, {"old", last.token}, {"newer", protocol_.largest_token()}});
  }
  if (const auto* late = lost_late_write()) {
    const Text remedy = is_fencing_ ? texts::fence_reads_too : Text{};
    return joined(fill(texts::late_write_lost, {{"worker", name(late->worker)}, {"other", worker}}),
                  remedy);
  }
  if (const auto* replaced = just_erased())
    return fill(texts::old_over_new, {{"worker", worker}, {"other", name(replaced->worker)}});
  if (last.token == late_token_) {
    const Text caveat = is_fencing_ ? texts::fence_needs_newer : Text{};
    return joined(fill(texts::wrote_late, {{"worker", worker}}), caveat);
  }
  if (!has_retried()) return fill(texts::wrote, {{"worker", worker}, {"total", invoice()}});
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

std::string CoordinationService::describe_server_move(NodeId server) const {
  if (!protocol_.has_majority())
    return fill(texts::up_of, {{"up", protocol_.servers_up()}, {"servers", servers_}});
  const bool awaits_election = !protocol_.servers().leader() && !moving();
  const Text election = awaits_election ? texts::leader_down : Text{};
  if (protocol_.servers().up(server))
    return joined(fill(texts::server_back, {{"server", server + 1}}), election);
  const auto holder = protocol_.holder();
  return joined(fill(holder ? texts::lock_survives : texts::server_down,
                     {{"server", server + 1}, {"worker", name(holder.value_or(0))}}),
                election);
}

std::string CoordinationService::describe_progress() const {
  if (last_move_.server) return describe_server_move(*last_move_.server);
  if (is_writing()) return texts::total_on_its_way;
  if (const auto worker = last_move_.worker) {
    if (protocol_.worker(*worker).paused) return describe_paused(*worker);
    if (is_blocked(*worker)) return describe_worker(*worker);
  }
  std::string news = describe_last_write();
  if (const auto paused = paused_worker()) return joined(news, describe_paused(*paused));
  if (const auto holder = protocol_.about_to_write()) {
    if (news.empty()) return fill(texts::has_not_written, {{"worker", name(*holder)}});
    return joined(news,
                  fill(is_fencing_ ? texts::has_new_token : texts::holds_lock,
                       {{"worker", name(*holder)}, {"token", protocol_.worker(*holder).token}}));
  }
  if (news.empty() && moving()) return texts::on_its_way;
  if (news.empty()) return is_fencing_ ? texts::store_checks : texts::only_with_lock;
  if (lost_updates() > 0 && !just_erased())
    news = joined(news, fill(texts::still_missing, {{"count", lost_updates()}}));
  const bool is_done = is_by_hand_ && has_written(0) && has_written(1) && has_written(2);
  return joined(news, is_done ? texts::all_written : Text{});
}

StatusLine CoordinationService::status_line() const {
  if (is_full()) return {.news = texts::run_is_full, .control = "reset"};
  StatusLine status{.news = describe_progress()};
  if (!protocol_.has_majority()) {
    // A write doesn't need the servers, so its result stands alone.
    if (last_move_.server || describe_last_write().empty())
      status.news = joined(status.news, texts::too_few_servers);
  } else if (const auto paused = paused_worker()) {
    status.control = node_control_id(*paused);
  } else if (const auto holder = protocol_.about_to_write()) {
    status.control = node_control_id(*holder);
  } else if (!moving() && can_take(chosen())) {
    status.control = "take-lock";
  }
  return status;
}

}  // namespace microsims
