#include "internal/workload/clients.hpp"

#include <algorithm>
#include <utility>

#include "workload/answers.hpp"
#include "workload/plan.hpp"

namespace distributed::workload {
namespace {

constexpr Time patience_for_setup = simulation::seconds(10);

}  // namespace

Clients::Clients(Run& run, Cluster& cluster)
    : run_(run), cluster_(cluster), clients_{{.free = false}}, setups_(run.settings.nodes) {
  for (NodeId node = 0; node < run.settings.nodes; ++node) clients_.push_back({node});
}

void Clients::start(NodeId node) {
  cluster_.start(node);
  std::vector<std::string> names;
  for (NodeId i = 0; i < run_.settings.nodes; ++i) names.push_back('"' + node_name(i) + '"');
  set_up(node, Body::of("init").with("node_id", names[node]).with("node_ids", json_list(names)));
}

void Clients::set_up(NodeId node, const Body& body) {
  if (cluster_.stopped()) return;
  setups_[node] = cluster_.request(node, 0, body.with("msg_id", ++setups_sent_));
}

void Clients::fail_setup(MessageId request) {
  cluster_.stop({.kind = Verdict::no_setup,
                 .node = run_.message(request).to,
                 .message = request,
                 .value = std::string(run_.message(request).body.type())});
}

std::uint32_t Clients::free_client(NodeId node) {
  std::uint32_t number = 1;
  while (number < clients_.size() && !(clients_[number].free && clients_[number].node == node)) {
    ++number;
  }
  if (number == clients_.size()) clients_.push_back({node});
  return number;
}

Body Clients::body_of(const Request& request, Operation& operation) {
  Body body = Body::of(name_of(request.kind));
  if (run_.settings.workload == Workload::lin_kv) body = body.with("key", request.key);
  if (request.kind == Operation::read || request.kind == Operation::generate) return body;
  largest_value_ = std::max(largest_value_, request.value);
  operation.argument = std::to_string(request.value);
  switch (request.kind) {
    case Operation::echo:
      operation.argument = "\"Please echo " + operation.argument + '"';
      return body.with("echo", operation.argument);
    case Operation::broadcast:
      return body.with("message", operation.argument);
    case Operation::add:
      return body.with("delta", operation.argument);
    case Operation::write:
      return body.with("value", operation.argument);
    default: {
      const std::vector<std::string>& seen = seen_[request.key];
      operation.from = request.age < seen.size() ? seen[seen.size() - 1 - request.age] : "0";
      return body.with("from", operation.from).with("to", operation.argument);
    }
  }
}

std::size_t Clients::call(const Request& request, bool final) {
  Operation operation{.kind = request.kind,
                      .final = final,
                      .client = free_client(request.node),
                      .node = request.node,
                      .called_at = cluster_.now()};
  if (run_.settings.workload == Workload::lin_kv) operation.key = request.key;
  Client& client = clients_[operation.client];
  client.free = false;
  operation.request = cluster_.request(request.node, operation.client,
                                       body_of(request, operation).with("msg_id", ++client.sent));
  const std::size_t index = run_.operations.size();
  open_.push_back(index);
  run_.operations.push_back(std::move(operation));
  last_activity_ = cluster_.now();
  listen();
  return index;
}

bool Clients::is_open(std::size_t operation) const {
  return std::find(open_.begin(), open_.end(), operation) != open_.end();
}

std::size_t Clients::open_at(NodeId node) const {
  return static_cast<std::size_t>(std::count_if(
      open_.begin(), open_.end(), [&](std::size_t i) { return run_.operations[i].node == node; }));
}

Time Clients::next_timeout() const {
  Time next = open_.empty() ? simulation::never
                            : run_.operations[open_[0]].called_at + run_.settings.timeout();
  for (const MessageId request : setups_) {
    if (request == 0 || !cluster_.up(run_.message(request).to)) continue;
    next = std::min(next, run_.message(request).sent_at + patience_for_setup);
  }
  return next;
}

void Clients::time_out() {
  const Time now = cluster_.now();
  while (!open_.empty() && run_.operations[open_[0]].called_at + run_.settings.timeout() <= now) {
    run_.operations[open_[0]].ended_at = last_activity_ = now;
    open_.erase(open_.begin());
  }
  for (const MessageId request : setups_) {
    if (request == 0 || !cluster_.up(run_.message(request).to)) continue;
    if (run_.message(request).sent_at + patience_for_setup <= now) fail_setup(request);
  }
}

void Clients::hang_up() {
  for (const std::size_t i : std::exchange(open_, {})) run_.operations[i].ended_at = cluster_.now();
}

void Clients::remark(Verdict verdict) {
  const auto is_alike = [&](const Verdict& other) {
    return other.kind == verdict.kind &&
           (other.operations.empty() || run_.operations[other.operations[0]].kind ==
                                            run_.operations[verdict.operations[0]].kind);
  };
  if (std::any_of(run_.remarks.begin(), run_.remarks.end(), is_alike)) return;
  verdict.at = cluster_.now();
  run_.remarks.push_back(std::move(verdict));
}

void Clients::listen() {
  for (auto heard = cluster_.take_answers(); !heard.empty(); heard = cluster_.take_answers()) {
    for (const MessageId id : heard) {
      if (!cluster_.stopped()) hear(run_.message(id));
    }
  }
}

// Late and repeated answers are ignored.
void Clients::hear(const Message& answer) {
  const auto in_reply_to = answer.body.number("in_reply_to");
  if (!in_reply_to) {
    return remark({.kind = Verdict::not_a_reply, .node = answer.from, .message = answer.id});
  }
  if (answer.setup) {
    const MessageId request = setups_[answer.from];
    if (request != 0 && run_.message(request).body.number("msg_id") == in_reply_to) {
      hear_setup(answer.from, answer.body.type());
    }
    return;
  }
  const auto open = std::find_if(open_.begin(), open_.end(), [&](std::size_t i) {
    return run_.operations[i].client == answer.client;
  });
  if (open == open_.end() || in_reply_to != clients_[answer.client].sent) return;
  const std::size_t index = *open;
  open_.erase(open);
  clients_[answer.client].free = true;
  Operation& operation = run_.operations[index];
  operation.answer = answer.id;
  operation.ended_at = last_activity_ = cluster_.now();
  Verdict verdict = take_answer(run_.settings.workload, operation, answer.body);
  if (!verdict.passed()) {
    verdict.node = answer.from;
    verdict.message = answer.id;
    verdict.operations = {index};
    return remark(std::move(verdict));
  }
  const std::string& value =
      operation.kind == Operation::read ? operation.result : operation.argument;
  if (operation.outcome != Operation::ok || !whole_number(value)) return;
  std::vector<std::string>& seen = seen_[operation.key];
  if (seen.empty() || seen.back() != value) seen.push_back(value);
}

void Clients::hear_setup(NodeId node, std::string_view type) {
  const MessageId request = std::exchange(setups_[node], 0);
  if (type != std::string(run_.message(request).body.type()) + "_ok") return fail_setup(request);
  if (type == "init_ok" && run_.settings.workload == Workload::broadcast) {
    set_up(node, Body::of("topology").with("topology", grid_topology(run_.settings.nodes)));
  }
}

}  // namespace distributed::workload
