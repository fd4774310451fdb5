#include "internal/workload/cluster.hpp"

#include <algorithm>

#include "internal/invariant.hpp"
#include "workload/plan.hpp"

namespace distributed::workload {
namespace {

using simulation::Loss;

constexpr std::string_view linearizable_name = "lin-kv", sequential_name = "seq-kv";

std::uint64_t mixed(std::uint64_t a, std::uint64_t b) {
  std::uint64_t state = split_mix_64(a) ^ b;
  return split_mix_64(state);
}

// A whole number of milliseconds from 0 to `most`.
Time time_up_to(Time most, std::uint64_t bits) {
  return static_cast<Time>(bits % static_cast<std::uint64_t>(most / millisecond + 1)) * millisecond;
}

// At most 500 bytes, without splitting a UTF-8 character.
std::string truncated(std::string_view text) {
  std::size_t size = std::min<std::size_t>(text.size(), 500);
  while (size > 0 && size < text.size() && (text[size] & 0xC0) == 0x80) --size;
  return std::string(text.substr(0, size));
}

// The number in a name such as "n3", or -1 for any other name.
std::int64_t number_in_name(char letter, std::string_view name) {
  if (!name.starts_with(letter)) return -1;
  const std::int64_t number = whole_number(name.substr(1)).value_or(-1);
  return name.substr(1) == std::to_string(number) ? number : -1;
}

Verdict::Kind kind_of_verdict(const Failure& failure) {
  if (failure.kind == Failure::error) return Verdict::program_error;
  if (failure.kind == Failure::internal) return Verdict::internal_error;
  if (failure.kind == Failure::memory) return Verdict::too_much_memory;
  return failure.text == "run" ? Verdict::too_much_work : Verdict::too_many_steps;
}

bool involves(const Fault& fault, NodeId node) {
  return std::find(fault.nodes.begin(), fault.nodes.end(), node) != fault.nodes.end();
}

bool separates(const Fault& fault, NodeId from, NodeId to) {
  if (fault.kind == Fault::cut) return involves(fault, from) != involves(fault, to);
  return fault.kind == Fault::link && involves(fault, from) && involves(fault, to) &&
         (!fault.one_way || from == fault.nodes[0]);
}

}  // namespace

Cluster::Cluster(Program& program, Run& run, const Scenario& scenario)
    : program_(program),
      run_(run),
      settings_(run.settings),
      skips_(scenario.schedule.skips),
      has_lin_kv_(scenario.has_lin_kv),
      has_seq_kv_(scenario.has_seq_kv),
      nodes_(settings_.nodes),
      draws_((2 * settings_.nodes + 1) * (2 * settings_.nodes + 1)) {
  const Call begin{.kind = Call::begin, .nodes = settings_.nodes, .observe = settings_.observe};
  apply(0, {.failure = program_.handle(begin).failure}, 0);
}

bool Cluster::idle() const {
  return in_flight_.empty() && std::all_of(nodes_.begin(), nodes_.end(),
                                           [](const Node& node) { return node.timers.empty(); });
}

std::uint64_t Cluster::draw(NodeId from, NodeId to) {
  Draws& draws = draws_[from * (2 * settings_.nodes + 1) + to];
  if (draws.at != now_) draws = {now_};
  Time time = now_;
  for (const Skip& skip : skips_) time += skip.at <= now_ ? skip.by : 0;
  // The service's ID depends on the node count. Hashing 255 instead keeps its random numbers the
  // same when the shrinker removes nodes.
  const auto name = [&](NodeId place) { return run_.is_node(place) ? place : 255; };
  return mixed(mixed(settings_.seed, static_cast<std::uint64_t>(time)),
               std::uint64_t{draws.count++} << 16 | name(from) << 8 | name(to));
}

// Two calls with the same seed would give the same "random" ID, through no fault of the program.
std::uint32_t Cluster::seed_for_call(NodeId node) {
  for (;;) {
    const auto seed = static_cast<std::uint32_t>(draw(node, settings_.nodes + node) >> 32);
    if (used_seeds_.insert(seed).second) return seed;
  }
}

void Cluster::step() {
  invariant(events_.next_time() >= now_, "time never runs backward");
  now_ = events_.next_time();
  const Event event = events_.pop();
  if (event.message != 0) return deliver(event.message);
  auto& timers = nodes_[event.node].timers;
  const auto found = timers.find(event.timer);
  if (found == timers.end() || found->second != event.token) return;
  timers.erase(found);
  invariant(up(event.node), "a crash cancels the node's timers");
  call({.kind = Call::timer, .node = event.node, .timer_id = event.timer}, 0);
}

void Cluster::deliver(MessageId id) {
  Message& arrived = message(id);
  // A postponed message leaves its earlier event in the queue.
  if (arrived.arrives_at != now_ || in_flight_.erase(id) == 0) return;
  invariant(!arrived.lost(), "a lost message is never delivered");
  if (run_.is_service(arrived.to)) {
    Body answer = arrived.sequential
                      ? sequential_.answer(arrived.from, arrived.body, draw(arrived.to, arrived.to))
                      : linearizable_.answer(arrived.body);
    return send(arrived.to, arrived.from, std::move(answer), id, arrived.sequential);
  }
  if (!up(arrived.to)) return arrived.lose(now_, Loss::receiver_down);
  const std::string src =
      run_.is_node(arrived.from)
          ? node_name(arrived.from)
          : std::string(arrived.sequential ? sequential_name : linearizable_name);
  call({.kind = Call::message, .node = arrived.to, .src = src, .body = &arrived.body}, id);
}

void Cluster::start(NodeId node) {
  call({.kind = Call::start, .node = node}, 0);
}

void Cluster::begin(const Fault& fault) {
  if (fault.kind == Fault::restart || fault.kind == Fault::crash) {
    nodes_[fault.nodes[0]].is_gone |= fault.kind == Fault::crash;
    ++nodes_[fault.nodes[0]].crashes;
    nodes_[fault.nodes[0]].timers.clear();
  } else if (fault.kind == Fault::skew) {
    nodes_[fault.nodes[0]].skew += fault.amount;
  } else {
    active_.push_back(fault);
    for (auto next = in_flight_.begin(); next != in_flight_.end();) afflict(fault, next++->first);
  }
}

void Cluster::end(const Fault& fault) {
  if (fault.kind == Fault::restart) --nodes_[fault.nodes[0]].crashes;
  std::erase(active_, fault);
}

// Applies a network fault to a message, unless the message is already lost or isn't between two
// different nodes.
void Cluster::afflict(const Fault& fault, MessageId id) {
  Message& victim = message(id);
  if (victim.lost() || victim.from == victim.to) return;
  if (!run_.is_node(victim.from) || !run_.is_node(victim.to)) return;
  const std::uint64_t bits = mixed(in_flight_[id], fault.kind);
  if (separates(fault, victim.from, victim.to)) {
    victim.lose(now_, Loss::cut);
  } else if (fault.kind == Fault::lose && bits % 4 == 0) {
    victim.lose(victim.arrives_at, Loss::chance);
  } else if (fault.kind == Fault::late && involves(fault, victim.from)) {
    postpone(victim, fault.amount - time_up_to(fault.amount / 2, bits));
  } else if (fault.kind == Fault::late && fault.nodes.empty() && bits % 3 == 0) {
    postpone(victim, time_up_to(fault.amount, bits >> 8));
  }
  if (victim.lost()) in_flight_.erase(id);
}

void Cluster::postpone(Message& delayed, Time by) {
  delayed.slow_down(now_, delayed.arrives_at + by);
  late_until_ = std::max(late_until_, delayed.arrives_at);
  events_.push(delayed.arrives_at, {.message = delayed.id});
}

void Cluster::disturb(const Disturbance& disturbance) {
  const MessageId id = disturbance.message;
  if (id > run_.messages.size()) return waiting_.push_back(disturbance);
  if (in_flight_.count(id) == 0) return;
  if (disturbance.kind == Disturbance::drop) {
    in_flight_.erase(id);
    return message(id).lose(now_, Loss::dropped);
  }
  if (disturbance.kind == Disturbance::delay) {
    return postpone(message(id), rounded_up(disturbance.by));
  }
  Message copy = message(id);
  copy.id = record(copy.from, copy.to, copy.body, copy.cause);
  copy.copy_of = id;
  copy.copied_at = now_;
  in_flight_[copy.id] = mixed(in_flight_[id], copy.id);
  postpone(run_.messages.back() = std::move(copy), rounded_up(disturbance.by));
}

MessageId Cluster::request(NodeId node, std::uint32_t client, Body body) {
  if (client >= node_of_client_.size()) node_of_client_.resize(client + 1, settings_.nodes);
  node_of_client_[client] = node;
  const MessageId id = record(settings_.nodes + node, node, std::move(body), 0);
  message(id).client = client;
  message(id).setup = client == 0;
  const std::string src = 'c' + std::to_string(client);
  call({.kind = Call::message, .node = node, .src = src, .body = &message(id).body}, id);
  return id;
}

void Cluster::stop(Verdict verdict) {
  if (stopped()) return;
  verdict.at = now_;
  verdict.value = truncated(verdict.value);
  run_.verdict = std::move(verdict);
}

void Cluster::call(Call call, MessageId cause) {
  if (run_.figures.calls >= settings_.limits.calls) {
    if (timers_set_ > run_.messages.size()) {
      stop({.kind = Verdict::too_many_timers, .node = call.node});
    } else {
      const std::string_view type = run_.messages.empty() ? "" : run_.messages.back().body.type();
      stop({.kind = Verdict::too_many_messages, .node = call.node, .value = std::string(type)});
    }
  }
  if (stopped()) return;
  ++run_.figures.calls;
  call.nodes = settings_.nodes;
  call.now = now_ + nodes_[call.node].skew;
  call.seed = seed_for_call(call.node);
  apply(call.node, program_.handle(call), cause);
}

void Cluster::apply(NodeId node, Effects effects, MessageId cause) {
  run_.figures.steps += effects.steps;
  if (run_.unsupported.empty()) run_.unsupported = truncated(effects.unsupported);
  for (const std::string& line : effects.log) {
    if (++run_.figures.log_lines > settings_.limits.log_lines) continue;
    run_.log.push_back({now_, node, truncated(line)});
  }
  if (settings_.observe && !effects.state.empty()) {
    run_.states.push_back({now_, node, std::move(effects.state), cause});
  }
  if (const auto& failure = effects.failure) {
    return stop({.kind = kind_of_verdict(*failure),
                 .node = node,
                 .message = cause,
                 .value = failure->text,
                 .line = failure->line});
  }
  for (Effects::Send& sent : effects.sent) {
    if (!stopped()) route(node, std::move(sent), cause);
  }
  for (const Effects::Timer& timer : effects.set) {
    if (++timers_set_ > settings_.limits.timers) {
      return stop({.kind = Verdict::too_many_timers, .node = node});
    }
    const Time after = rounded_up(std::clamp(timer.after, millisecond, simulation::end_of_time));
    nodes_[node].timers[timer.id] = timers_set_;
    events_.push(now_ + after, {.node = node, .timer = timer.id, .token = timers_set_});
  }
  for (const std::uint64_t id : effects.cleared) nodes_[node].timers.erase(id);
}

void Cluster::route(NodeId from, Effects::Send sent, MessageId cause) {
  const NodeId nodes = settings_.nodes;
  if (const std::int64_t node = number_in_name('n', sent.dest); node >= 1 && node <= nodes) {
    return send(from, static_cast<NodeId>(node - 1), std::move(sent.body), cause);
  }
  if (sent.dest == linearizable_name || sent.dest == sequential_name) {
    if (!(sent.dest == sequential_name ? has_seq_kv_ : has_lin_kv_)) {
      return stop(
          {.kind = Verdict::service_is_off, .node = from, .message = cause, .value = sent.dest});
    }
    return send(from, 2 * nodes, std::move(sent.body), cause, sent.dest == sequential_name);
  }
  const std::int64_t number = number_in_name('c', sent.dest);
  const auto client = static_cast<std::uint32_t>(number);
  if (number < 0 || number >= std::ssize(node_of_client_) || node_of_client_[client] == nodes) {
    return stop(
        {.kind = Verdict::unknown_receiver, .node = from, .message = cause, .value = sent.dest});
  }
  const NodeId to = nodes + (client == 0 ? from : node_of_client_[client]);
  answers_.push_back(record(from, to, std::move(sent.body), cause));
  run_.messages.back().client = client;
  run_.messages.back().setup = client == 0;
}

void Cluster::send(NodeId from, NodeId to, Body body, MessageId cause, bool sequential) {
  const MessageId id = record(from, to, std::move(body), cause);
  const std::uint64_t bits = in_flight_[id] = draw(from, to);
  ++run_.figures.between_nodes;
  message(id).sequential = sequential;
  message(id).arrives_at = now_ + settings_.delay + time_up_to(settings_.jitter, bits);
  events_.push(message(id).arrives_at, {.message = id});
  for (const Fault& fault : active_) afflict(fault, id);
  if (waiting_.empty()) return;
  for (const Disturbance& disturbance : std::exchange(waiting_, {})) disturb(disturbance);
}

MessageId Cluster::record(NodeId from, NodeId to, Body body, MessageId cause) {
  Message& added = run_.messages.emplace_back();
  added.id = run_.messages.size();
  added.from = from;
  added.to = to;
  added.sent_at = added.arrives_at = now_;
  added.body = std::move(body);
  added.cause = cause;
  bytes_ += added.body.json.size();
  const NodeId node = run_.is_node(from) ? from : to;
  if (added.id > settings_.limits.messages) {
    stop({.kind = Verdict::too_many_messages,
          .node = node,
          .message = added.id,
          .value = std::string(added.body.type())});
  } else if (bytes_ > settings_.limits.bytes) {
    stop({.kind = Verdict::too_many_bytes, .node = node, .message = added.id});
  }
  return added.id;
}

}  // namespace distributed::workload
