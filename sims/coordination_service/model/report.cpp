// The sim's events, metrics and state().

#include <numeric>

#include "coordination_service/model/model.hpp"

namespace microsims {

namespace texts = coordination_service_texts;

namespace {

// In the order of LockMessage::Kind.
constexpr MessageKind kinds[] = {{"keep-alive", texts::message_keep_alive, MarkKind::act},
                                 {"status", texts::message_status, MarkKind::read},
                                 {"elsewhere", texts::message_elsewhere, MarkKind::act},
                                 {"write", texts::message_write, MarkKind::write},
                                 {"accepted", texts::message_accepted, MarkKind::settled},
                                 {"refused", texts::message_refused, MarkKind::lost}};

// In the order of LockService::Event::Kind.
struct EventText {
  MarkKind kind;
  const char* id;
  Text words;
};
constexpr EventText event_texts[] = {{MarkKind::act, "granted", texts::granted},
                                     {MarkKind::lost, "session-ended", texts::session_ended},
                                     {MarkKind::write, "written", texts::written},
                                     {MarkKind::conflict, "overwritten", texts::overwritten},
                                     {MarkKind::lost, "refused", texts::refused}};

}  // namespace

std::vector<Lane> CoordinationService::lanes() const {
  std::vector<Lane> names{{texts::store}};
  for (NodeId worker = 0; worker < workers; ++worker)
    names.push_back({name(worker), texts::card_paused});
  for (NodeId server = 0; server < protocol_.options().servers; ++server) {
    names.push_back({fill(texts::server_name, {{"server", server + 1}})});
  }
  return names;
}

std::vector<MessageKind> CoordinationService::message_kinds() const {
  return {std::begin(kinds), std::end(kinds)};
}

void CoordinationService::record_new_events(Milliseconds) {
  using Event = LockService::Event;
  for (const Event& event : protocol_.take_events()) {
    const EventText& how = event_texts[event.kind];
    track(event);
    record_.mark(to_run_time(event.at), how.kind, how.id,
                 fill(how.words, {{"worker", name(event.worker)},
                                  {"token", event.token},
                                  {"total", total(event.token)}}),
                 lane_of(protocol_.node_of(event.worker)));
  }
  track_messages();
}

std::vector<Metric> CoordinationService::metrics() const {
  const std::size_t believers = protocol_.believers();
  return {count_metric("believers", texts::fact_believers, double(believers), believers > 1),
          count_metric("overwritten", texts::fact_overwritten, double(overwritten_), true),
          count_metric("refused", texts::fact_refused, double(refused_))};
}

void CoordinationService::state(Json& json) const {
  const auto id_of = [](NodeId worker) { return std::string{letters[worker].id}; };
  const auto holder = protocol_.holder();
  json.member("holder", holder ? std::optional{id_of(*holder)} : std::nullopt);
  json.objects("workers", letters, [&](const Named& letter) {
    const auto each = static_cast<NodeId>(&letter - letters);
    const auto& worker = protocol_.worker(each);
    json.member("id", id_of(each));
    json.member("paused", worker.paused);
    json.member("wants", worker.wants);
    json.member("believes", worker.believes());
    json.member("token", worker.believes() ? std::optional{double(worker.token)} : std::nullopt);
  });
  const auto leader = protocol_.servers().leader();
  std::vector<NodeId> servers(protocol_.options().servers);
  std::iota(servers.begin(), servers.end(), 0u);
  json.objects("servers", servers, [&](NodeId each) {
    json.member("id", phrase({"server-", each + 1}));
    json.member("role", !protocol_.servers().up(each) ? "down"
                        : leader == each              ? "leader"
                                                      : "follower");
    json.member("position", protocol_.servers().log(each).size());
  });
  json.objects("writes", protocol_.writes(), [&](const LockService::Write& write) {
    json.member("worker", id_of(write.worker));
    json.member("token", write.token);
    json.member("outcome", write.accepted ? "ok" : "refused");
  });
  json.member("twoWriters", overwritten_ > 0);
  write_metrics(json, metrics());
}

News CoordinationService::write_outcome() const {
  if (protocol_.writes().empty()) return {};
  const auto& last = protocol_.writes().back();
  if (!last.accepted) return {Tone::bad, fill(texts::verdict_rejected, {{"token", last.token}})};
  if (just_erased()) return {Tone::bad, texts::verdict_lost};
  if (is_fencing_ && last.token == late_token_) return {Tone::plain, texts::verdict_late};
  if (!has_retried()) return {};
  return {Tone::good, fill(texts::verdict_retry, {{"letter", letters[last.worker].label}})};
}

}  // namespace microsims
