#include "write_a_node/model/programs.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "workload/examples.hpp"
#include "workload/store.hpp"

namespace microsims::write_a_node_sim {
namespace {

// One node of a Raft whose leader sends a snapshot of all the data instead of log entries. A
// snapshot's term and version stand for those of the last entry.
class SnapshotRaftNode {
 public:
  workload::Effects handle(const workload::Call& call) {
    if (call.kind == workload::Call::start) memory_ = {};
    call_ = &call;
    if (call.kind == workload::Call::start) {
      reset_election_timer();
    } else if (call.kind == workload::Call::timer) {
      memory_.is_leader ? replicate() : campaign();
    } else if (call.src.starts_with('c')) {
      receive_from_client(std::string(call.src), *call.body);
    } else {
      receive_from_node(std::string(call.src), *call.body);
    }
    return std::exchange(effects_, {});
  }

 private:
  using Body = workload::Body;
  using Position = std::pair<std::int64_t, std::int64_t>;  // a term and a version

  struct Disk {
    std::int64_t term = 0;
    std::string voted_for;
    Position position;
    std::map<std::string, std::string> values;
  };
  struct HeldReply {
    std::int64_t version;
    std::string dest;
    Body body;
  };
  /// Lost in a restart, and of no use in a later term.
  struct Memory {
    bool is_leader = false;
    std::string leader;
    std::set<std::string> votes;
    std::map<std::string, std::int64_t> acknowledged;  // each node's version
    std::vector<HeldReply> held;
    std::set<std::string> forwarded;  // so that a duplicated request is served only once
  };

  std::string id() const { return workload::node_name(call_->node); }
  bool is_majority(std::size_t count) const { return 2 * count > call_->nodes; }

  void send(const std::string& dest, Body body) {
    effects_.sent.push_back({dest, std::move(body)});
  }
  void broadcast(const Body& body) {
    for (NodeId node = 0; node < call_->nodes; ++node) {
      if (node != call_->node) send(workload::node_name(node), body);
    }
  }
  Body with_position(std::string_view type) const {
    return Body::of(type)
        .with("term", disk_.term)
        .with("data_term", disk_.position.first)
        .with("version", disk_.position.second);
  }

  void set_timer(std::uint32_t ms) { effects_.set = {{0, Time{ms} * 1000}}; }
  void reset_election_timer() { set_timer(700 + call_->seed % 700); }

  void enter_term(std::int64_t term) {
    if (memory_.is_leader) reset_election_timer();
    disk_.term = term;
    disk_.voted_for.clear();
    memory_ = {};
  }

  void campaign() {
    enter_term(disk_.term + 1);
    disk_.voted_for = id();
    reset_election_timer();
    broadcast(with_position("request_vote"));
    count_vote(id());
  }

  void count_vote(const std::string& voter) {
    memory_.votes.insert(voter);
    if (memory_.is_leader || !is_majority(memory_.votes.size())) return;
    memory_.is_leader = true;
    disk_.position.first = disk_.term;
    replicate();
  }

  void replicate() {
    std::vector<std::string> pairs;
    for (const auto& [key, value] : disk_.values) pairs.insert(pairs.end(), {key, value});
    broadcast(with_position("snapshot").with("values", workload::json_list(pairs)));
    set_timer(300);
    acknowledge(id(), disk_.position.second);
  }

  void install(const Position& position, const Body& snapshot) {
    const auto pairs = workload::json_items(snapshot.member("values"));
    if (!pairs || position <= disk_.position) return;
    disk_.position = position;
    disk_.values.clear();
    for (std::size_t i = 0; i + 1 < pairs->size(); i += 2) {
      disk_.values.emplace((*pairs)[i], (*pairs)[i + 1]);
    }
  }

  void acknowledge(const std::string& node, std::int64_t version) {
    memory_.acknowledged[node] = std::max(memory_.acknowledged[node], version);
    while (!memory_.held.empty()) {
      const HeldReply& reply = memory_.held.front();
      std::size_t replicas = 0;
      for (const auto& each : memory_.acknowledged) replicas += each.second >= reply.version;
      if (!is_majority(replicas)) return;
      send(reply.dest, reply.body);
      memory_.held.erase(memory_.held.begin());
    }
  }

  // A read gets a version too, because only a majority can confirm that this node still leads.
  void serve(const std::string& src, const Body& request) {
    const std::string key(request.member("key"));
    workload::Store store;
    if (const auto found = disk_.values.find(key); found != disk_.values.end()) {
      store.answer(Body::of("write").with("key", key).with("value", found->second));
    }
    Body reply = store.answer(request);
    if (reply.type() == "write_ok") disk_.values[key] = request.member("value");
    if (reply.type() == "cas_ok") disk_.values[key] = request.member("to");
    if (src.starts_with('n')) reply = reply.with("client", request.member("client"));
    memory_.held.push_back({++disk_.position.second, src, std::move(reply)});
    replicate();
  }

  void receive_from_client(const std::string& client, const Body& request) {
    const std::string_view msg_id = request.member("msg_id");
    if (request.type() == "init") {
      send(client, Body::of("init_ok").with("in_reply_to", msg_id));
    } else if (memory_.is_leader) {
      serve(client, request);
    } else if (memory_.leader.empty()) {
      send(client, Body::of("error")
                       .with("code", workload::error_code::temporarily_unavailable)
                       .with("in_reply_to", msg_id));
    } else {
      send(memory_.leader, request.with("term", disk_.term).with("client", client.substr(1)));
    }
  }

  // A reply with a member too many is malformed.
  void relay(const Body& reply) {
    Body body = Body::of(reply.type());
    for (const auto& [name, json] : reply.members) {
      if (name != "type" && name != "client") body = body.with(name, json);
    }
    send('c' + std::string(reply.member("client")), std::move(body));
  }

  void receive_from_node(const std::string& src, const Body& body) {
    const auto term = body.number("term");
    if (!term) return relay(body);
    if (*term < disk_.term) return;
    if (*term > disk_.term) enter_term(*term);
    const Position position{body.number("data_term").value_or(0),
                            body.number("version").value_or(0)};
    if (body.type() == "request_vote") {
      if (position < disk_.position || !(disk_.voted_for.empty() || disk_.voted_for == src)) return;
      disk_.voted_for = src;
      reset_election_timer();
      send(src, Body::of("request_vote_ok").with("term", disk_.term));
    } else if (body.type() == "request_vote_ok") {
      // A candidate that has restarted may already have led this term.
      if (!memory_.votes.empty()) count_vote(src);
    } else if (body.type() == "snapshot") {
      memory_.leader = src;
      install(position, body);
      reset_election_timer();
      send(src, with_position("snapshot_ok"));
    } else if (body.type() == "snapshot_ok") {
      acknowledge(src, position.second);
    } else if (memory_.is_leader && memory_.forwarded.insert(body.json).second) {
      serve(src, body);
    }
  }

  Disk disk_{};
  Memory memory_{};
  const workload::Call* call_ = nullptr;  // valid during handle()
  workload::Effects effects_{};
};

// The core's register keeps a single copy, which can't survive a node that stays down.
class SnapshotRaft : public workload::Program {
 public:
  workload::Effects handle(const workload::Call& call) override {
    if (call.kind != workload::Call::begin) return nodes_[call.node].handle(call);
    nodes_.assign(call.nodes, SnapshotRaftNode{});
    return {};
  }

 private:
  std::vector<SnapshotRaftNode> nodes_;
};

}  // namespace

[[gnu::weak]] std::string example_text(const Exercise&, Source::Kind) {
  return {};
}

[[gnu::weak]] std::unique_ptr<workload::Program> load_program(const Exercise& exercise,
                                                              const Source& source) {
  if (source.kind == Source::Kind::own) return missing_interpreter();
  const workload::Workload kind = workload_of(exercise.challenge);
  if (source.kind == Source::Kind::start) return workload::naive_program(kind);
  if (exercise.challenge == Challenge::raft) return std::make_unique<SnapshotRaft>();
  return workload::right_program(kind);
}

std::unique_ptr<workload::Program> missing_interpreter() {
  struct Missing : workload::Program {
    workload::Effects handle(const workload::Call&) override {
      return {.failure = workload::Failure{.text = texts::no_interpreter}};
    }
  };
  return std::make_unique<Missing>();
}

}  // namespace microsims::write_a_node_sim
