#include "examples.hpp"

#include <map>
#include <set>
#include <utility>

#include "store.hpp"
#include "text/error.hpp"

namespace distributed::workload {
namespace {

struct Context {
  const Call& call;
  Effects effects{};

  bool is(std::string_view type) const { return call.body->type() == type; }
  std::string member(std::string_view name) const { return std::string(call.body->member(name)); }
  std::int64_t number(std::string_view name) const { return call.body->number(name).value_or(0); }
  Body ok() const { return Body::of(std::string(call.body->type()) + "_ok"); }

  void send(std::string_view dest, Body body) {
    effects.sent.push_back({std::string(dest), std::move(body)});
  }
  void reply(const Body& body) { send(call.src, body.with("in_reply_to", member("msg_id"))); }
  void broadcast(const Body& body) {
    for (NodeId node = 0; node < call.nodes; ++node) {
      if (node != call.node) send(node_name(node), body);
    }
  }
};

// Keeps each node's memory and disk, and answers `init` and `topology`. A Node has
// receive(context) and, if it needs them, start(context) and timer(context).
template <typename Node>
class ExampleProgram : public Program {
 public:
  Effects handle(const Call& call) override {
    if (call.kind == Call::begin) {
      nodes_.assign(call.nodes, {});
      return {};
    }
    Node& node = nodes_.at(call.node);
    if (call.kind == Call::message && !call.body)
      throw_invalid_argument("Call: a message needs a body");
    Context context{call};
    if (call.kind == Call::start) {
      node = Node{.disk = std::move(node.disk)};
      if constexpr (requires { node.start(context); }) node.start(context);
    } else if (call.kind == Call::timer) {
      if constexpr (requires { node.timer(context); }) node.timer(context);
    } else if (context.is("init") || context.is("topology")) {
      context.reply(context.ok());
    } else {
      node.receive(context);
    }
    return std::move(context.effects);
  }

 private:
  std::vector<Node> nodes_;
};

using Items = std::set<std::string>;

std::string list_of(const Items& items) {
  return json_list({items.begin(), items.end()});
}

std::vector<std::string_view> items_of(std::string_view list) {
  return json_items(list).value_or(std::vector<std::string_view>{});
}

struct NoDisk {};

struct EchoNode {
  NoDisk disk{};

  static void receive(Context& context) {
    context.reply(context.ok().with("echo", context.member("echo")));
  }
};

template <bool on_disk>
struct IdNode {
  std::int64_t disk = 0;
  std::int64_t memory = 0;

  void receive(Context& context) {
    const std::int64_t last = ++(on_disk ? disk : memory);
    const std::string id = node_name(context.call.node) + '-' + std::to_string(last);
    context.reply(context.ok().with("id", '"' + id + '"'));
  }
};

struct BroadcastOnceNode {
  NoDisk disk{};
  Items seen{};

  void receive(Context& context) {
    if (context.is("read")) return context.reply(context.ok().with("messages", list_of(seen)));
    seen.insert(context.member("message"));
    if (!context.is("broadcast")) return;
    context.broadcast(Body::of("tell").with("message", context.member("message")));
    context.reply(context.ok());
  }
};

struct TotalNode {
  NoDisk disk{};
  std::int64_t total = 0;

  void receive(Context& context) {
    if (context.is("read")) return context.reply(context.ok().with("value", total));
    total = context.is("add") ? total + context.number("delta") : context.number("value");
    if (!context.is("add")) return;
    context.broadcast(Body::of("total").with("value", total));
    context.reply(context.ok());
  }
};

struct OwnCopyNode {
  NoDisk disk{};
  Store store{};

  void receive(Context& context) {
    const Body answer = store.answer(*context.call.body);
    if (!context.call.src.starts_with('c')) return;
    context.send(context.call.src, answer);
    if (answer.type() != "write_ok" && answer.type() != "cas_ok") return;
    const std::string value = context.member(context.is("cas") ? "to" : "value");
    context.broadcast(Body::of("write").with("key", context.member("key")).with("value", value));
  }
};

// A grow-only set on disk. A node resends each item that it adds until every other node has
// acknowledged it. With `counter`, the items are [node, serial number, delta].
template <bool counter>
struct GrowingSetNode {
  struct Disk {
    Items items{};
    std::map<std::string, Items> owed{};  // unacknowledged items, by peer
  } disk{};
  bool waits = true;  // whether the resend timer is set

  static void start(Context& context) { context.effects.set = {{0, simulation::seconds(0.5)}}; }

  void timer(Context& context) {
    for (const auto& [node, items] : disk.owed) {
      if (items.empty()) continue;
      context.send(node, Body::of("share").with("items", list_of(items)));
      start(context);
    }
    waits = !context.effects.set.empty();
  }

  void receive(Context& context) {
    if (context.is("read")) return context.reply(read());
    const std::string list = context.member("items");
    if (context.is("share")) {
      for (const std::string_view item : items_of(list)) disk.items.emplace(item);
      context.send(context.call.src, context.ok().with("items", list));
    } else if (context.is("share_ok")) {
      Items& owed = disk.owed[std::string(context.call.src)];
      for (const std::string_view item : items_of(list)) owed.erase(std::string(item));
    } else {
      add(context, counter ? json_list({std::to_string(context.call.node),
                                        std::to_string(disk.items.size()), context.member("delta")})
                           : context.member("message"));
    }
  }

  void add(Context& context, const std::string& item) {
    disk.items.insert(item);
    context.broadcast(Body::of("share").with("items", json_list({item})));
    for (const Effects::Send& sent : context.effects.sent) disk.owed[sent.dest].insert(item);
    if (!std::exchange(waits, true)) start(context);
    context.reply(context.ok());
  }

  Body read() const {
    if (!counter) return Body::of("read_ok").with("messages", list_of(disk.items));
    std::int64_t sum = 0;
    for (const std::string& item : disk.items)
      sum += whole_number(items_of(item).at(2)).value_or(0);
    return Body::of("read_ok").with("value", sum);
  }
};

// Node "n1" has the only copy, on disk. The other nodes forward requests and relay its answers.
struct OneCopyNode {
  struct Disk {
    Store store{};
    // The `msg_id` of each client's last forwarded request, so that none is applied twice.
    std::map<std::string, std::int64_t> done{};
  } disk{};

  void receive(Context& context) {
    const Call& call = context.call;
    if (call.src.starts_with('c')) {
      if (call.node == 0) return context.send(call.src, disk.store.answer(*call.body));
      return context.send("n1", call.body->with("client", call.src.substr(1)));
    }
    const std::string client = context.member("client");
    if (call.node != 0) return context.send('c' + client, for_client(*call.body));
    if (context.number("msg_id") <= disk.done[client]) return;
    disk.done[client] = context.number("msg_id");
    context.send(call.src, disk.store.answer(*call.body).with("client", client));
  }

  // Strips the internal `client` member, because an answer with an extra member is malformed.
  static Body for_client(const Body& answer) {
    Body body = Body::of(answer.type());
    for (const auto& [name, json] : answer.members) {
      if (name != "type" && name != "client") body = body.with(name, json);
    }
    return body;
  }
};

template <typename Ids, typename Broadcast, typename Counter, typename Register>
std::unique_ptr<Program> one_of(Workload workload) {
  if (workload == Workload::echo) return std::make_unique<ExampleProgram<EchoNode>>();
  if (workload == Workload::unique_ids) return std::make_unique<ExampleProgram<Ids>>();
  if (workload == Workload::broadcast) return std::make_unique<ExampleProgram<Broadcast>>();
  if (workload == Workload::g_counter) return std::make_unique<ExampleProgram<Counter>>();
  return std::make_unique<ExampleProgram<Register>>();
}

}  // namespace

std::unique_ptr<Program> naive_program(Workload workload) {
  return one_of<IdNode<false>, BroadcastOnceNode, TotalNode, OwnCopyNode>(workload);
}

std::unique_ptr<Program> right_program(Workload workload) {
  return one_of<IdNode<true>, GrowingSetNode<false>, GrowingSetNode<true>, OneCopyNode>(workload);
}

}  // namespace distributed::workload
