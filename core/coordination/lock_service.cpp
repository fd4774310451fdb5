#include "coordination/lock_service.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

#include "internal/arguments.hpp"
#include "internal/lists.hpp"
#include "text/error.hpp"

namespace distributed::coordination {

using Kind = LockMessage::Kind;
using simulation::milliseconds, simulation::never;

namespace {

// Timer tokens. expiry_timer belongs to the leading server, and the others belong to workers.
enum Timer : std::uint64_t { keep_alive_timer, expiry_timer, first_task_timer };

const LockServiceOptions& checked(const LockServiceOptions& options) {
  validate_between("lock service: the number of servers", options.servers, 1, 9);
  validate_between("lock service: the number of workers", options.workers, 1, 64);
  if (options.keep_alive_interval <= 0 || options.keep_alive_interval > simulation::end_of_time ||
      options.session_timeout <= 2 * options.keep_alive_interval) {
    throw_invalid_argument(
        "lock service: the session's time-out must be longer than two intervals of keep-alives");
  }
  return options;
}

}  // namespace

std::string describe(const LockMessage& message) {
  constexpr std::array names{"keep-alive", "status", "elsewhere", "write", "accepted", "refused"};
  std::string text = names.at(static_cast<std::size_t>(message.kind));
  if (message.session != 0) append(text, {", session ", message.session});
  if (message.token != 0) append(text, {", token ", message.token});
  return text;
}

LockService::LockService(const LockServiceOptions& options, Generator rng)
    : Cluster({std::size_t{checked(options).servers} + options.workers + 1, options.latency},
              rng.split()),
      options_(options),
      servers_({.nodes = options.servers, .latency = options.among_servers}, rng.split()),
      workers_(options.workers),
      inner_(options.workers) {
  const election::Log past(options.past, {1, 0});
  for (NodeId server = 0; server < options.servers; ++server) servers_.set_past(server, past, 1);
  while (!servers_.leader()) {
    if (servers_.now() > simulation::seconds(1000)) {
      throw_invalid_argument(
          "lock service: the servers elect no leader, their messages take too long");
    }
    servers_.advance_to(servers_.next_event());
  }
  for (Inner& worker : inner_) worker.server = *servers_.leader();
  simulation_.advance_to(servers_.now(), *this);
  follow_log();
}

NodeId LockService::node_of(NodeId worker) const {
  if (worker >= options_.workers) throw_out_of_range("lock service: there is no worker ", worker);
  return options_.servers + worker;
}

void LockService::advance_to(Time time) {
  time = std::min(time, simulation::end_of_time);  // the clock never gets to a later event
  for (Time next = next_event(); next <= time; next = next_event()) {
    servers_.advance_to(next);
    // Advance the clock first, so that the effects of new log entries happen at this time.
    simulation_.advance_to(next, *this);
    follow_log();
  }
  servers_.advance_to(time);
  simulation_.advance_to(time, *this);
}

// --- The service ---------------------------------------------------------------------------------

void LockService::log(LockOperation::Kind kind, SessionId session) {
  if (leader_ && servers_.write(*leader_)) operations_.push_back({kind, session});
}

LockService::Session* LockService::find(SessionId session) {
  return session == 0 || session > sessions_.size() ? nullptr : &sessions_[session - 1];
}

// Applies newly committed entries and checks for a leader change.
void LockService::follow_log() {
  const auto& entries = servers_.promises().applied();
  while (applied_ < entries.size()) {
    const std::uint32_t write = entries[applied_++].write;
    if (write == 0) continue;  // a new leader's no-op entry
    const LockOperation& operation = operations_[write - 1];
    const auto before = table_.holder();
    table_.apply(static_cast<Token>(applied_), operation);
    Session& session = *find(operation.session);
    if (operation.kind == LockOperation::end && !session.over) {
      session.over = true;
      if (!session.closed) {
        events_.push_back({Event::ended, session.worker, now()});
        notify(session);
      }
    }
    const auto& holder = table_.holder();
    if (!holder || holder == before) continue;
    const Session& next = *find(holder->session);
    events_.push_back({Event::granted, next.worker, now(), holder->token});
    notify(next);
  }
  const auto leader = servers_.leader();
  if (leader == leader_) return;
  leader_ = leader;
  if (!leader_) return;
  // A new leader does not know when its predecessor last heard from each worker, so it gives each
  // session a full timeout.
  for (Session& session : sessions_) session.heard = now();
  simulation_.set_timer(*leader_, options_.session_timeout, expiry_timer);
}

void LockService::expire() {
  for (const SessionId session : table_.sessions()) {
    if (now() - find(session)->heard >= options_.session_timeout) log(LockOperation::end, session);
  }
}

void LockService::serve(NodeId server, NodeId worker, const LockMessage& message) {
  if (server != leader_) {
    simulation_.send(server, node_of(worker), {.kind = Kind::elsewhere, .leader = leader_});
    return;
  }
  Session& session = *find(message.session);
  if (session.closed) return;  // this message was sent before the worker closed the session
  if (!message.wants) {
    session.closed = true;
    log(LockOperation::end, session.id);
    return;
  }
  if (!session.over) {
    session.heard = now();
    simulation_.set_timer(server, options_.session_timeout, expiry_timer);
    if (!table_.has(session.id)) log(LockOperation::open, session.id);
    if (!contains(table_.line(), session.id)) log(LockOperation::join, session.id);
  }
  notify(session);
}

// Sends the session's current status to its worker.
void LockService::notify(const Session& session) {
  if (!leader_) return;
  const auto& holder = table_.holder();
  simulation_.send(*leader_, node_of(session.worker),
                   {.kind = Kind::status,
                    .ended = session.over,
                    .session = session.id,
                    .token = holder && holder->session == session.id ? holder->token : 0});
}

void LockService::store(NodeId worker, Token token) {
  if (!is_accepted_.contains(token)) {
    const bool is_old = token < largest_, accepted = !is_old || !options_.check_tokens;
    largest_ = (std::max)(largest_, token);
    is_accepted_[token] = accepted;
    writes_.push_back({worker, token, now(), accepted, accepted && is_old});
    auto kind = Event::refused;
    if (accepted) kind = is_old ? Event::overwritten : Event::written;
    events_.push_back({kind, worker, now(), token});
  }
  simulation_.send(store(), node_of(worker),
                   {.kind = is_accepted_[token] ? Kind::accepted : Kind::refused, .token = token});
}

// --- The workers ---------------------------------------------------------------------------------

void LockService::take_lock(NodeId worker) {
  Worker& self = workers_.at(worker);
  if (self.wants) return;
  self.wants = true;
  if (!self.paused) begin_session(worker);
}

void LockService::begin_session(NodeId worker) {
  workers_[worker].session = static_cast<SessionId>(sessions_.size() + 1);
  sessions_.push_back({workers_[worker].session, worker, now()});
  keep_alive(worker);
  if (std::exchange(inner_[worker].ticks, true)) return;
  simulation_.set_timer(node_of(worker), options_.keep_alive_interval, keep_alive_timer);
}

void LockService::keep_alive(NodeId worker) {
  const Worker& self = workers_[worker];
  simulation_.send(node_of(worker), inner_[worker].server,
                   {.kind = Kind::keep_alive, .wants = self.wants, .session = self.session});
}

void LockService::pause(NodeId worker) {
  workers_.at(worker).paused = true;
}

void LockService::resume(NodeId worker) {
  Worker& self = workers_.at(worker);
  if (!self.paused) return;
  self.paused = false;
  Inner& inner = inner_[worker];
  if (inner.task_is_due) do_task(worker);
  const SessionId before = self.session;
  for (const auto& [from, message] : std::exchange(inner.unread, {})) read(worker, from, message);
  if (self.session == 0 && self.wants) {
    begin_session(worker);
  } else if (self.session != 0 && self.session == before) {
    keep_alive(worker);
  }
}

void LockService::finish_work(NodeId worker) {
  if (!workers_.at(worker).works) return;
  inner_[worker].task_is_due = true;
  if (!workers_[worker].paused) do_task(worker);
}

void LockService::plan(NodeId worker, Task task, Time delay) {
  inner_[worker].task = task;
  inner_[worker].task_is_due = false;
  simulation_.set_timer(node_of(worker), delay, first_task_timer + ++inner_[worker].tasks);
}

void LockService::do_task(NodeId worker) {
  Worker& self = workers_[worker];
  Inner& inner = inner_[worker];
  inner.task_is_due = false;
  if (inner.task == Task::write) {
    simulation_.send(node_of(worker), store(), {.kind = Kind::write, .token = self.token});
    self.works = false;
    plan(worker, Task::give_back, options_.finish);
  } else if (inner.task == Task::give_back) {
    self.wants = false;
    keep_alive(worker);
    self.session = 0;
    forget_lock(worker);
  }
}

// The worker no longer believes that it holds the lock.
void LockService::forget_lock(NodeId worker) {
  workers_[worker].token = 0;
  workers_[worker].works = false;
  inner_[worker].task = Task::none;
  inner_[worker].task_is_due = false;
}

void LockService::read(NodeId worker, NodeId from, const LockMessage& message) {
  Worker& self = workers_[worker];
  Inner& inner = inner_[worker];
  if (message.kind == Kind::elsewhere) {
    inner.answered = true;
    if (self.session == 0 || !message.leader || message.leader == from) return;
    inner.server = *message.leader;
    keep_alive(worker);
  } else if (message.kind == Kind::refused) {
    if (message.token <= inner.retried) return;
    inner.retried = message.token;
    if (message.token == self.token) forget_lock(worker);
    if (!std::exchange(self.wants, true)) begin_session(worker);  // the worker retries
  } else if (message.kind == Kind::status && message.session == self.session) {
    inner.answered = true;
    if (message.ended) {
      self.wants = inner.task != Task::give_back;  // retry only if it has not written yet
      self.session = 0;
      forget_lock(worker);
      if (self.wants) begin_session(worker);
    } else if (!self.believes() && message.token != 0) {
      self.token = message.token;
      self.works = true;
      plan(worker, Task::write, options_.work);
    }
  }
}

// --- The engine ----------------------------------------------------------------------------------

void LockService::receive(NodeId from, NodeId to, const LockMessage& message) {
  if (to < options_.servers) {
    serve(to, from - options_.servers, message);
  } else if (to == store()) {
    store(from - options_.servers, message.token);
  } else if (const NodeId worker = to - options_.servers; workers_[worker].paused) {
    inner_[worker].unread.emplace_back(from, message);
  } else {
    read(worker, from, message);
  }
}

void LockService::timer(NodeId node, std::uint64_t token) {
  if (token == expiry_timer) {
    if (node == leader_) expire();
    return;
  }
  const NodeId worker = node - options_.servers;
  Inner& inner = inner_[worker];
  if (token == keep_alive_timer) {
    inner.ticks = workers_[worker].session != 0;
    if (!inner.ticks) return;
    simulation_.set_timer(node, options_.keep_alive_interval, keep_alive_timer);
    if (workers_[worker].paused) return;
    if (!std::exchange(inner.answered, false)) inner.server = (inner.server + 1) % options_.servers;
    keep_alive(worker);
  } else if (token == first_task_timer + inner.tasks && inner.task != Task::none) {
    inner.task_is_due = true;
    if (!workers_[worker].paused) do_task(worker);
  }
}

void LockService::crash(NodeId server) {
  require_index("lock service: server", server, options_.servers);
  servers_.crash(server);
  network().crash(server);
  follow_log();
}

void LockService::restart(NodeId server) {
  require_index("lock service: server", server, options_.servers);
  servers_.restart(server);
  network().restart(server);
}

// --- Seen from outside ---------------------------------------------------------------------------

NodeId LockService::servers_up() const {
  NodeId up = 0;
  for (NodeId server = 0; server < options_.servers; ++server) up += servers_.up(server);
  return up;
}

bool LockService::settled() const {
  const bool served = has_majority();
  const bool works = std::any_of(workers_.begin(), workers_.end(), [&](const Worker& worker) {
    return !worker.paused && (served ? worker.session != 0 : worker.believes());
  });
  // Followers learn from the leader's next message what is committed.
  bool all_know = true;
  for (NodeId server = 0; server < options_.servers; ++server) {
    const std::size_t known = servers_.committed(server);
    all_know &= !servers_.up(server) || known >= servers_.promises().applied().size();
  }
  // Every session eventually ends, because its worker either closes it or goes silent.
  return !works && (!served || (table_.sessions().empty() && simulation_.quiet() && all_know));
}

bool LockService::agrees() const {
  const auto are_alike = [this](NodeId a, NodeId b) {
    return holder_known_by(a) == holder_known_by(b);
  };
  return live_nodes_agree(servers_, size(), are_alike);
}

std::optional<NodeId> LockService::holder() const {
  const auto& holder = table_.holder();
  if (!holder) return std::nullopt;
  return sessions_[holder->session - 1].worker;
}

std::optional<NodeId> LockService::about_to_write() const {
  const auto worker = holder();
  return worker && workers_[*worker].works && !workers_[*worker].paused ? worker : std::nullopt;
}

double LockService::silence(NodeId worker) const {
  const Time ends = session_ends(worker);
  if (ends == simulation::never) return 0;
  const double left = static_cast<double>(ends - now());
  return std::clamp(1 - left / static_cast<double>(options_.session_timeout), 0., 1.);
}

std::optional<NodeId> LockService::holder_known_by(NodeId server) const {
  const auto& entries = servers_.promises().applied();
  const std::size_t known = (std::min<std::size_t>)(servers_.committed(server), entries.size());
  LockTable table;
  for (std::size_t i = 0; i < known; ++i) {
    if (entries[i].write == 0) continue;
    table.apply(static_cast<Token>(i + 1), operations_[entries[i].write - 1]);
  }
  if (!table.holder()) return std::nullopt;
  return sessions_[table.holder()->session - 1].worker;
}

std::vector<NodeId> LockService::present() const {
  std::vector<NodeId> present;
  // A worker has two sessions if the message that closes the first was lost.
  for (const SessionId id : table_.sessions()) insert_once(present, sessions_[id - 1].worker);
  return present;
}

std::size_t LockService::believers() const {
  return static_cast<std::size_t>(std::count_if(workers_.begin(), workers_.end(),
                                                [](const Worker& w) { return w.believes(); }));
}

Time LockService::session_ends(NodeId worker) const {
  const SessionId session = workers_.at(worker).session;
  if (!table_.has(session)) return never;
  return later_by(sessions_[session - 1].heard, options_.session_timeout);
}

}  // namespace distributed::coordination
