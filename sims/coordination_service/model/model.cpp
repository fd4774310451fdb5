#include "coordination_service/model/model.hpp"

#include <algorithm>

namespace microsims {

namespace texts = coordination_service_texts;

using distributed::coordination::LockServiceOptions;
using distributed::simulation::Latency, distributed::simulation::milliseconds,
    distributed::simulation::seconds;

namespace {

constexpr FaultDelays delays{.delayed = seconds(2), .copied = milliseconds(300)};
constexpr Time usual_work = seconds(2), endless_work = seconds(1e6);

// Messages are slow enough to watch, and the log starts with 30 entries so that tokens have two digits.
LockService service_of(int servers, bool check_tokens, distributed::Generator rng) {
  LockServiceOptions options;
  options.servers = static_cast<NodeId>(servers);
  options.workers = CoordinationService::workers;
  options.session_timeout = seconds(CoordinationService::lease_seconds);
  options.work = usual_work;
  options.check_tokens = check_tokens;
  options.past = 30;
  options.latency = Latency::constant(milliseconds(300));
  return {options, rng};
}

}  // namespace

CoordinationService::CoordinationService(std::uint64_t seed)
    : ProtocolModelOf({1}, service_of(initial_servers, false, distributed::Generator{seed}),
                      delays),
      rng_(seed) {
  declare();
}

void CoordinationService::reset_scene() {
  LockService service = service_of(servers_, is_fencing_, rng_.split());
  overwritten_ = refused_ = 0;
  grants_.clear();
  latest_grants_ = {};
  late_token_ = 0;
  last_move_ = {};
  stored_write_ = -1;
  stored_total_ = first_total;
  is_by_hand_ = false;
  (void)service.take_events();
  replace(std::move(service));
  act([] {});
}

void CoordinationService::track(const LockService::Event& event) {
  using Event = LockService::Event;
  overwritten_ += event.kind == Event::overwritten;
  refused_ += event.kind == Event::refused;
  last_move_.server.reset();
  if (event.kind != Event::granted && event.kind != Event::ended) last_move_.worker.reset();
  if (event.kind == Event::written || event.kind == Event::overwritten) {
    stored_write_ = static_cast<int>(first_write_with(event.token));
    stored_total_ = total_of(grant_of(event.token));
  }
  if (event.kind == Event::granted) {
    grants_.push_back({event.worker, event.token, false, stored_total_, stored_write_});
    latest_grants_[event.worker] = grants_.back();
  } else if (event.kind == Event::ended && !grants_.empty() &&
             grants_.back().worker == event.worker) {
    grants_.back().has_expired = latest_grants_[event.worker].has_expired = true;
  } else if (event.kind == Event::written && !grants_.empty() &&
             (event.token < grants_.back().token || grants_.back().has_expired)) {
    late_token_ = event.token;
  }
}

CoordinationService::Grant CoordinationService::grant_of(std::uint64_t token) const {
  const auto found = std::find_if(grants_.rbegin(), grants_.rend(),
                                  [token](const Grant& grant) { return grant.token == token; });
  return found == grants_.rend() ? Grant{} : *found;
}

std::optional<double> CoordinationService::lease_left() const {
  const auto holder = protocol_.holder();
  if (!holder || !protocol_.has_majority()) return std::nullopt;
  const Time end = protocol_.session_ends(*holder);
  if (end == distributed::simulation::never) return std::nullopt;
  return std::max(0.0, distributed::simulation::to_seconds(end - protocol_.now()));
}

const LockService::Write* CoordinationService::stored_before(std::size_t write) const {
  const auto& writes = protocol_.writes();
  while (write > 0) {
    if (writes[--write].accepted) return &writes[write];
  }
  return nullptr;
}

// Storage must have accepted a write with this token.
std::size_t CoordinationService::first_write_with(std::uint64_t token) const {
  const auto& writes = protocol_.writes();
  std::size_t first = 0;
  while (!writes[first].accepted || writes[first].token != token) ++first;
  return first;
}

bool CoordinationService::adds_item(std::size_t write) const {
  const LockService::Write& self = protocol_.writes()[write];
  return self.accepted && first_write_with(self.token) == write;
}

// The stored total includes the write that its author read, and so on back.
bool CoordinationService::is_lost(std::size_t write) const {
  int included = stored_write_;
  while (included > static_cast<int>(write))
    included = grant_of(protocol_.writes()[static_cast<std::size_t>(included)].token).source_write;
  return included != static_cast<int>(write);
}

int CoordinationService::lost_updates() const {
  int lost = 0;
  for (std::size_t i = 0; i < protocol_.writes().size(); ++i) lost += adds_item(i) && is_lost(i);
  return lost;
}

const LockService::Write* CoordinationService::just_erased() const {
  const auto& writes = protocol_.writes();
  if (writes.empty()) return nullptr;
  const LockService::Write* replaced = stored_before(writes.size() - 1);
  if (!replaced || !is_lost(first_write_with(replaced->token))) return nullptr;
  return replaced;
}

const LockService::Write* CoordinationService::lost_late_write() const {
  const LockService::Write* erased = just_erased();
  return erased && erased->token < protocol_.writes().back().token ? erased : nullptr;
}

bool CoordinationService::has_written(NodeId worker) const {
  return std::any_of(
      protocol_.writes().begin(), protocol_.writes().end(),
      [worker](const auto& write) { return write.worker == worker && write.accepted; });
}

bool CoordinationService::is_blocked(NodeId worker) const {
  return protocol_.worker(worker).wants && !protocol_.worker(worker).believes() &&
         (!protocol_.has_majority() || protocol_.holder().value_or(worker) != worker);
}

const LockService::Write* CoordinationService::last_write_by(NodeId worker) const {
  const auto& writes = protocol_.writes();
  for (std::size_t i = writes.size(); i-- > 0;) {
    if (writes[i].worker == worker) return &writes[i];
  }
  return nullptr;
}

bool CoordinationService::has_retried() const {
  const auto& writes = protocol_.writes();
  if (writes.size() < 2) return false;
  const auto &last = writes.back(), &before = writes.end()[-2];
  return last.accepted && !before.accepted && last.worker == before.worker &&
         last.token > before.token;
}

void CoordinationService::set_by_hand(bool on) {
  if (std::exchange(is_by_hand_, on) == on) return;
  protocol_.set_work(on ? endless_work : usual_work);
  for (NodeId worker = 0; !on && worker < workers; ++worker) protocol_.finish_work(worker);
}

void CoordinationService::take_lock(NodeId worker) {
  last_move_ = {.worker = worker};
  protocol_.take_lock(worker);
}

void CoordinationService::resume(NodeId worker) {
  last_move_ = {.worker = worker};
  protocol_.resume(worker);
}

// By hand, a pause strikes at the worst moment, when the write is about to leave.
void CoordinationService::pause(NodeId worker) {
  last_move_ = {.worker = worker};
  protocol_.pause(worker);
  if (is_by_hand_) protocol_.finish_work(worker);
}

Time CoordinationService::next_event_time() const {
  // A write goes straight to storage, so it arrives even if the lock service has stopped.
  if (!protocol_.has_majority() && is_writing()) return protocol_.next_event();
  if (!is_by_hand_ || !protocol_.about_to_write() || is_acquiring())
    return ProtocolModelOf::next_event_time();
  for (const auto& packet : protocol_.in_flight()) {
    if (packet.kind >= LockMessage::Kind::write) return ProtocolModelOf::next_event_time();
  }
  return distributed::simulation::never;
}

void CoordinationService::declare() {
  controls_.choice("worker", texts::worker, worker_, letters).shown(Shown::never);
  const auto run_by_itself = [this] {
    set_by_hand(false);
    take_lock(chosen());
  };
  controls_.button("take-lock", texts::take_lock, [this, run_by_itself] { act(run_by_itself); })
      .shown(Shown::never)
      .when([this] { return can_take(chosen()); },
            [this] { return is_full() ? texts::run_is_full : texts::wants_it_already; });
  controls_
      .button("pause-worker", texts::pause_worker, MarkKind::cut,
              [this] { act([this] { pause(chosen()); }); })
      .shown(Shown::never)
      .when([this] { return !protocol_.worker(chosen()).paused; }, texts::sleeps_already);
  controls_
      .button("resume-worker", texts::resume_worker, MarkKind::heal,
              [this] { act([this] { resume(chosen()); }); })
      .shown(Shown::never)
      .when([this] { return protocol_.worker(chosen()).paused; }, texts::is_not_paused);
  controls_.toggle("check-token", texts::check_token, is_fencing_)
      .shown(Shown::main)
      .effect(Effect::replays_moves)
      .on_change([this] { act([this] { protocol_.check_tokens(is_fencing_); }); });
  declare_scene_controls();

  controls_.group(texts::section_servers);
  controls_.slider("servers", texts::servers, servers_, {3, most_servers, 2})
      .effect(Effect::starts_over);
  controls_.slider("tested-lease", texts::tested_lease, tested_lease_, {2, 12, 1})
      .in_experiment(texts::ask_timeout)
      .value_text = [this] { return seconds_text(tested_lease_, 0); };
}

void CoordinationService::declare_moves(NodeId worker) {
  const auto button = [&](const char* verb, Text label, MarkKind kind, auto move) -> Control& {
    return controls_
        .button(move_id(verb, worker), fill(label, {{"worker", name(worker)}}), kind,
                [this, worker, move] { act([&] { move(*this, worker); }); })
        .shown(Shown::in_scene);
  };
  const auto is_working = [this, worker] {
    return is_by_hand_ && protocol_.worker(worker).works && !protocol_.worker(worker).paused;
  };
  button("lock", texts::tip_lock, MarkKind::act,
         [](CoordinationService& self, NodeId id) {
           self.set_by_hand(true);
           self.take_lock(id);
         })
      .when([this, worker] { return has_item_left(worker) && !is_writing(); },
            texts::wants_it_already);
  button("write", texts::tip_write, MarkKind::write, [](CoordinationService& self, NodeId id) {
    self.last_move_ = {.worker = id};
    self.protocol_.finish_work(id);
  }).when(is_working, texts::is_not_working);
  button("pause", texts::tip_pause, MarkKind::cut, [](CoordinationService& self, NodeId id) {
    self.pause(id);
  }).when(is_working, texts::is_not_working);
  button("resume", texts::tip_resume, MarkKind::heal, [](CoordinationService& self, NodeId id) {
    self.resume(id);
  }).when([this, worker] { return protocol_.worker(worker).paused; }, texts::is_not_paused);
}

void CoordinationService::declare_scene_controls() {
  for (NodeId worker = 0; worker < workers; ++worker) {
    node_toggle(
        node_control_id(worker), fill(texts::worker_is_awake, {{"worker", name(worker)}}),
        [this, worker] { return !protocol_.worker(worker).paused; },
        [this, worker](bool on) { on ? resume(worker) : pause(worker); });
    declare_moves(worker);
  }
  for (NodeId server = 0; server < most_servers; ++server) {
    node_toggle(
        phrase({"server-", server + 1}), fill(texts::server_is_up, {{"server", server + 1}}),
        [this, server] {
          return server < protocol_.options().servers && protocol_.servers().up(server);
        },
        [this, server](bool on) {
          last_move_ = {.server = server};
          on ? protocol_.restart(server) : protocol_.crash(server);
        })
        .when([this, server] { return server < protocol_.options().servers; },
              texts::no_such_server);
  }
}

}  // namespace microsims
