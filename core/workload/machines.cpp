#include "machines.hpp"

#include <algorithm>

#include "plan.hpp"

namespace distributed::workload {
namespace {

using simulation::Latency;

constexpr std::string_view service_name = "lin-kv";

// Truncates to at most 500 bytes, without splitting a UTF-8 character.
std::string shortened(std::string_view text) {
  std::size_t size = std::min<std::size_t>(text.size(), 500);
  while (size > 0 && size < text.size() && (text[size] & 0xC0) == 0x80) --size;
  return std::string(text.substr(0, size));
}

// The number in a name such as "n3"; -1 unless the name is `letter` followed by a number.
std::int64_t number_after(char letter, std::string_view name) {
  if (!name.starts_with(letter)) return -1;
  const std::int64_t number = whole_number(name.substr(1)).value_or(-1);
  return name.substr(1) == std::to_string(number) ? number : -1;
}

Verdict::Kind verdict_of(Failure::Kind kind) {
  if (kind == Failure::error) return Verdict::program_error;
  if (kind == Failure::internal) return Verdict::internal_error;
  return kind == Failure::steps ? Verdict::too_many_steps : Verdict::too_much_memory;
}

}  // namespace

Machines::Machines(Program& program, Run& run, Generator rng)
    : program_(program),
      run_(run),
      settings_(run.settings),
      seeds_(rng.split()),
      simulation_({2 * settings_.nodes + 1, Latency::constant(rounded_up(settings_.delay))}, rng),
      tokens_(settings_.nodes) {
  simulation_.record(true);
  // No node is running yet, so every effect of `begin` except a failure is ignored.
  const Call begin{.kind = Call::begin, .nodes = settings_.nodes, .observe = settings_.observe};
  apply(0, {.failure = program_.handle(begin).failure});
}

bool Machines::idle() const {
  return last_arrival_ <= now() && std::all_of(tokens_.begin(), tokens_.end(),
                                               [](const auto& timers) { return timers.empty(); });
}

void Machines::step() {
  simulation_.step(*this);
  follow_flights();
}

void Machines::advance_to(Time time) {
  simulation_.advance_to(time, *this);
  follow_flights();
}

void Machines::start(NodeId node) {
  call({.kind = Call::start, .node = node});
}

void Machines::set(const Fault& fault, bool on) {
  simulation::Network& network = simulation_.network();
  if (fault.kind == Fault::lose) {
    for (NodeId from = 0; from < settings_.nodes; ++from) {
      for (NodeId to = 0; to < settings_.nodes; ++to) {
        network.set_loss(from, to, on && from != to ? loss_rate : 0);
      }
    }
  } else if (fault.kind == Fault::cut) {
    on ? network.partition({fault.nodes}, settings_.nodes) : network.heal();
  } else {
    on ? network.crash(fault.nodes[0]) : network.restart(fault.nodes[0]);
    tokens_[fault.nodes[0]].clear();
  }
  follow_flights();
}

void Machines::disturb(const Disturbance& disturbance) {
  if (disturbance.message > run_.messages.size()) return waiting_.push_back(disturbance);
  const auto found = std::lower_bound(numbers_.begin(), numbers_.end(), disturbance.message);
  if (found == numbers_.end() || *found != disturbance.message) return;
  const auto flight = static_cast<MessageId>(found - numbers_.begin()) + 1;
  const Time by = rounded_up(disturbance.by);
  const auto result = disturbance.kind == Disturbance::drop    ? simulation_.drop(flight)
                      : disturbance.kind == Disturbance::delay ? simulation_.delay(flight, by)
                                                               : simulation_.duplicate(flight, by);
  if (result != simulation::Disturbance::done) return;
  MessageId number = disturbance.message;
  if (disturbance.kind == Disturbance::duplicate) {
    const Message& original = run_.message(number);
    number = record(original.from, original.to, original.body);
    run_.messages.back().copied_at = now();
    numbers_.push_back(number);
  }
  follow_flights();
  disturbed_until_ = std::max(disturbed_until_, run_.message(number).arrives_at);
}

MessageId Machines::request(NodeId node, std::uint32_t client, Body body) {
  if (client >= node_of_client_.size()) node_of_client_.resize(client + 1, settings_.nodes);
  node_of_client_[client] = node;
  const MessageId number = record_of_client(settings_.nodes + node, node, client, std::move(body));
  call({.kind = Call::message,
        .node = node,
        .src = 'c' + std::to_string(client),
        .body = &run_.messages.back().body});
  return number;
}

void Machines::stop(Verdict verdict) {
  if (stopped()) return;
  verdict.at = now();
  verdict.value = shortened(verdict.value);
  run_.verdict = std::move(verdict);
}

void Machines::receive(NodeId from, NodeId to, const Parcel& parcel) {
  const Body& body = run_.message(parcel.number).body;
  if (run_.is_service(to)) return send(to, from, store_.answer(body));
  const std::string src = run_.is_service(from) ? std::string(service_name) : node_name(from);
  call({.kind = Call::message, .node = to, .src = src, .body = &body});
}

void Machines::timer(NodeId node, std::uint64_t token) {
  const std::uint64_t id = timer_ids_[static_cast<std::size_t>(token)];
  const auto found = tokens_[node].find(id);
  if (found == tokens_[node].end() || found->second != token) return;
  tokens_[node].erase(found);
  call({.kind = Call::timer, .node = node, .timer_id = id});
}

void Machines::call(Call call) {
  if (run_.figures.calls >= settings_.limits.calls) {
    // Blame timers or messages, whichever there were more of.
    if (timer_ids_.size() > run_.messages.size()) {
      stop({.kind = Verdict::too_many_timers, .node = call.node});
    } else {
      const std::string_view type = run_.messages.empty() ? "" : run_.messages.back().body.type();
      stop({.kind = Verdict::too_many_messages, .node = call.node, .value = std::string(type)});
    }
  }
  if (stopped()) return;
  ++run_.figures.calls;
  call.nodes = settings_.nodes;
  call.now = now();
  call.seed = static_cast<std::uint32_t>(seeds_() >> 32);
  apply(call.node, program_.handle(call));
}

void Machines::apply(NodeId node, Effects effects) {
  for (const std::string& line : effects.log) {
    if (++run_.figures.log_lines > settings_.limits.log_lines) continue;
    run_.log.push_back({now(), node, shortened(line)});
  }
  if (settings_.observe && !effects.state.empty()) {
    run_.states.push_back({now(), node, std::move(effects.state)});
  }
  if (const auto& failure = effects.failure) {
    return stop({.kind = verdict_of(failure->kind),
                 .node = node,
                 .value = failure->text,
                 .line = failure->line});
  }
  for (Effects::Send& sent : effects.sent) {
    if (!stopped()) route(node, std::move(sent));
  }
  for (const Effects::Timer& timer : effects.set) {
    if (timer_ids_.size() >= settings_.limits.timers) {
      return stop({.kind = Verdict::too_many_timers, .node = node});
    }
    const Time after = rounded_up(std::clamp(timer.after, millisecond, simulation::end_of_time));
    tokens_[node][timer.id] = timer_ids_.size();
    simulation_.set_timer(node, after, timer_ids_.size());
    timer_ids_.push_back(timer.id);
  }
  for (const std::uint64_t id : effects.cleared) tokens_[node].erase(id);
}

void Machines::route(NodeId from, Effects::Send sent) {
  const NodeId nodes = settings_.nodes;
  if (sent.dest == service_name) return send(from, 2 * nodes, std::move(sent.body));
  if (const std::int64_t node = number_after('n', sent.dest); node >= 1 && node <= nodes) {
    return send(from, static_cast<NodeId>(node - 1), std::move(sent.body));
  }
  const std::int64_t number = number_after('c', sent.dest);
  const auto client = static_cast<std::uint32_t>(number);
  if (number < 0 || number >= std::ssize(node_of_client_) || node_of_client_[client] == nodes) {
    return stop({.kind = Verdict::unknown_receiver, .node = from, .value = sent.dest});
  }
  const NodeId to = nodes + (client == 0 ? from : node_of_client_[client]);
  answers_.push_back(record_of_client(from, to, client, std::move(sent.body)));
}

void Machines::send(NodeId from, NodeId to, Body body) {
  if (settings_.jitter > 0) {
    const Time extra = time_between(simulation_.chance(), 0, settings_.jitter);
    simulation_.network().set_latency(from, to,
                                      Latency::constant(rounded_up(settings_.delay) + extra));
  }
  const MessageId number = record(from, to, std::move(body));
  numbers_.push_back(number);
  ++run_.figures.between_nodes;
  simulation_.send(from, to, {.number = number});
  follow_flights();
  if (waiting_.empty()) return;
  for (const Disturbance& disturbance : std::exchange(waiting_, {})) disturb(disturbance);
}

MessageId Machines::record(NodeId from, NodeId to, Body body) {
  Message& message = run_.messages.emplace_back();
  message.id = run_.messages.size();
  message.from = from;
  message.to = to;
  message.sent_at = message.arrives_at = now();
  message.body = std::move(body);
  bytes_ += message.body.json.size();
  const NodeId node = run_.is_node(from) ? from : to;
  if (message.id > settings_.limits.messages) {
    stop({.kind = Verdict::too_many_messages,
          .node = node,
          .message = message.id,
          .value = std::string(message.body.type())});
  } else if (bytes_ > settings_.limits.bytes) {
    stop({.kind = Verdict::too_many_bytes, .node = node, .message = message.id});
  }
  return message.id;
}

MessageId Machines::record_of_client(NodeId from, NodeId to, std::uint32_t client, Body body) {
  const MessageId number = record(from, to, std::move(body));
  run_.messages.back().client = client;
  run_.messages.back().setup = client == 0;
  return number;
}

void Machines::follow_flights() {
  const auto place = [](MessageId number) { return static_cast<std::size_t>(number - 1); };
  for (const auto& event : simulation_.take_trace()) {
    simulation::Flight flight = event.message;
    flight.id = numbers_[place(flight.id)];
    if (flight.copy_of != 0) flight.copy_of = numbers_[place(flight.copy_of)];
    static_cast<simulation::Flight&>(run_.messages[place(flight.id)]) = flight;
    last_arrival_ = std::max(last_arrival_, flight.arrives_at);
  }
}

}  // namespace distributed::workload
