#pragma once
// Raft on three servers with disks, with a planted bug that takes four leaders to show.
//
// The bug is that a leader commits any entry that a majority has. If the entry is from an earlier
// term, a later leader can still overwrite it. A client resends each write until it is committed, so
// the log may have it twice.
//
// Source: D. Ongaro and J. Ousterhout, "In Search of an Understandable Consensus Algorithm
// (Extended Version)", 2014. Figure 2 has the rules, and Figure 8 the bug.

#include <algorithm>
#include <distributed/simulation/protocol_base.hpp>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace raft_example {

using namespace distributed;
using namespace distributed::simulation;

constexpr NodeId servers = 3;

struct LogEntry {
  int term = 0;
  NodeId client = 0;
  std::int64_t value = 0;
  bool operator==(const LogEntry&) const = default;
};

struct Message {
  enum class Kind { write, done, request_vote, vote, append, ack, reject };
  Kind kind = Kind::write;
  int term = 0;
  std::size_t index = 0;  // the last of a candidate's log, before `entries`, or acknowledged
  int index_term = 0;     // the term of that entry
  std::vector<LogEntry> entries{};
  std::int64_t value = 0;  // between a client and a server
};

inline std::string describe(const Message& message) {
  const char* const kinds[] = {"write", "done", "request vote", "vote", "append", "ack", "reject"};
  std::string text = kinds[static_cast<int>(message.kind)];
  if (message.kind <= Message::Kind::done) return phrase({text, " ", message.value});
  append(text, {", term ", message.term, ", index ", message.index});
  for (const LogEntry& entry : message.entries) append(text, {", value ", entry.value});
  return text;
}

struct Memory {
  enum class Role { follower, candidate, leader };
  Role role = Role::follower;
  std::set<NodeId> votes;
  std::size_t next[servers] = {};  // how much of the leader's log each server probably has
  std::size_t committed = 0;
  std::int64_t pending = 0;  // at a client, the value that it is writing
};

struct Disk {
  int term = 0;
  std::optional<NodeId> voted_for;
  std::vector<LogEntry> log;
};

enum class Commits { any_term, own_term };

class Raft : public ProtocolBase<Raft, Message, Memory, Disk> {
 public:
  // Nodes 3 and 4 are the clients.
  Raft(Commits commits, const Latency& latency, Generator rng)
      : ProtocolBase(servers, 2, latency, rng.split()), commits_(commits), rng_(rng) {
    for (NodeId server = 0; server < servers; ++server) reset_timeout(server);
  }

  void write(NodeId client, std::int64_t value) {
    if (memory(client).pending != 0) return;
    memory(client).pending = value;
    send_write(client);
  }

  void receive(NodeId from, NodeId node, const Message& message) {
    if (message.term > disk(node).term) enter_term(node, message.term, std::nullopt);
    if (message.kind > Kind::done && message.term < disk(node).term) {
      if (message.kind == Kind::append) send(node, from, {Kind::reject, disk(node).term});
      return;
    }
    switch (message.kind) {
      case Kind::write:
        return take_write(node, {disk(node).term, from, message.value});
      case Kind::done:
        if (message.value == memory(node).pending) memory(node).pending = 0;
        return;
      case Kind::request_vote:
        return vote(node, from, message);
      case Kind::vote:
        return count_vote(node, from);
      case Kind::append:
        return follow(node, from, message);
      case Kind::ack:
        return count_ack(node, from, message.index);
      case Kind::reject:
        memory(node).next[from] = message.index;
        return;
    }
  }

  void timer(NodeId node, std::uint64_t /*token*/) {
    if (node >= servers) return send_write(node);
    if (leads(node)) return replicate(node);
    enter_term(node, disk(node).term + 1, node);
    memory(node).role = Role::candidate;
    memory(node).votes = {node};
    const std::size_t last = disk(node).log.size();
    for (NodeId peer = 0; peer < servers; ++peer) {
      if (peer != node)
        send(node, peer, {Kind::request_vote, disk(node).term, last, term_at(node, last)});
    }
  }

  void on_restart(NodeId server) { reset_timeout(server); }

  bool leads(NodeId server) const { return memory(server).role == Role::leader; }
  // The logs may still differ at their ends, until the next write.
  bool settled() const {
    const bool has_leader = leads(0) || leads(1) || leads(2);
    return has_leader && disk(0).term == disk(1).term && disk(0).term == disk(2).term;
  }

  // Only the test reads these.
  std::vector<LogEntry> committed;  // by any leader so far
  std::optional<std::string> violation;
  int elections = 0;

 private:
  using Kind = Message::Kind;
  using Role = Memory::Role;

  int term_at(NodeId server, std::size_t index) const {
    return index == 0 ? 0 : disk(server).log[index - 1].term;
  }

  // Each node has one timer, whose meaning depends on the node's role.
  void reset_timer(NodeId node, Time delay) {
    cancel_timer(node, 0);
    set_timer(node, delay, 0);
  }
  void reset_timeout(NodeId server) {
    reset_timer(server, milliseconds(150) + static_cast<Time>(rng_() % 150'000));
  }

  void send_write(NodeId client) {
    if (memory(client).pending == 0) return;
    for (NodeId server = 0; server < servers; ++server)
      send(client, server, {.kind = Kind::write, .value = memory(client).pending});
    reset_timer(client, milliseconds(300));
  }

  void enter_term(NodeId server, int term, std::optional<NodeId> voted_for) {
    // This is one write. If it were two, a crash could erase the vote but keep the old term.
    Disk& state = write_disk(server);
    state.term = term;
    state.voted_for = voted_for;
    sync(server);
    if (leads(server) || voted_for) reset_timeout(server);
    memory(server).role = Role::follower;
  }

  void vote(NodeId server, NodeId candidate, const Message& request) {
    const std::size_t last = disk(server).log.size();
    const bool is_behind =
        std::pair{request.index_term, request.index} < std::pair{term_at(server, last), last};
    if (is_behind || disk(server).voted_for.value_or(candidate) != candidate) return;
    enter_term(server, request.term, candidate);
    send(server, candidate, {Kind::vote, request.term});
  }

  void count_vote(NodeId server, NodeId voter) {
    Memory& state = memory(server);
    if (state.role != Role::candidate) return;
    state.votes.insert(voter);
    if (2 * state.votes.size() <= servers) return;
    state.role = Role::leader;
    std::ranges::fill(state.next, disk(server).log.size());
    ++elections;
    replicate(server);
  }

  void take_write(NodeId server, const LogEntry& entry) {
    if (!leads(server)) return;
    write_disk(server).log.push_back(entry);
    sync(server);  // because the leader counts its own copy
    replicate(server);
  }

  void replicate(NodeId leader) {
    const Disk& state = disk(leader);
    for (NodeId peer = 0; peer < servers; ++peer) {
      if (peer == leader) continue;
      const std::size_t index = memory(leader).next[peer];
      const auto rest = state.log.begin() + static_cast<std::ptrdiff_t>(index);
      send(leader, peer,
           {Kind::append, state.term, index, term_at(leader, index), {rest, state.log.end()}});
    }
    reset_timer(leader, milliseconds(50));
  }

  void follow(NodeId server, NodeId leader, const Message& append) {
    memory(server).role = Role::follower;
    reset_timeout(server);
    const std::vector<LogEntry>& log = disk(server).log;
    std::size_t index = append.index;
    if (index > log.size() || term_at(server, index) != append.index_term)
      return send(server, leader, {Kind::reject, append.term, std::min(log.size(), index - 1)});
    bool has_written = false;
    for (const LogEntry& entry : append.entries) {
      if (++index <= log.size() && term_at(server, index) == entry.term) continue;
      write_disk(server).log.resize(index - 1);
      write_disk(server).log.push_back(entry);
      has_written = true;
    }
    if (has_written) sync(server);
    send(server, leader, {Kind::ack, append.term, index});
  }

  // Among three servers, the leader and one follower are a majority.
  void count_ack(NodeId leader, NodeId follower, std::size_t index) {
    if (!leads(leader)) return;
    Memory& state = memory(leader);
    state.next[follower] = index;
    if (commits_ == Commits::own_term && term_at(leader, index) != disk(leader).term) return;
    for (; state.committed < index; ++state.committed) {
      const LogEntry& entry = disk(leader).log[state.committed];
      if (state.committed == committed.size()) committed.push_back(entry);
      if (entry != committed[state.committed])
        violation =
            phrase({"node ", leader, " commits another entry at index ", state.committed + 1});
      if (entry.term == disk(leader).term)
        send(leader, entry.client, {.kind = Kind::done, .value = entry.value});
    }
  }

  Commits commits_;
  Generator rng_;
};

}  // namespace raft_example
