#include "repair/replicated_rows.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "internal/arguments.hpp"
#include "internal/lists.hpp"

namespace distributed {

using simulation::milliseconds, simulation::NodeId, simulation::Time;

namespace {

using Kind = RowMessage::Kind;

constexpr Time read_timeout = milliseconds(200);  // how long a read waits for missing answers
constexpr Time hint_timeout =
    milliseconds(500);  // how long a fallback node waits before it resends

ReplicatedRowsOptions checked(const ReplicatedRowsOptions& options) {
  require_between("replicated rows: the number of nodes", options.nodes, 1, 64);
  require_between("replicated rows: the number of copies", options.copies, 1, options.nodes);
  require_between("replicated rows: the number of rows", options.rows, 1, 1024);
  require_between("replicated rows: the number of levels", options.tree_levels, 0, 8);
  return options;
}

}  // namespace

std::string describe(const RowMessage& message) {
  constexpr std::array names{"write",  "hint",   "handoff", "read",
                             "answer", "repair", "hashes",  "rows"};
  std::string text = names.at(static_cast<std::size_t>(message.kind));
  for (const auto& [row, copy] : message.rows)
    append(text, {", row ", row, " version ", copy.version});
  return text;
}

ReplicatedRows::ReplicatedRows(const ReplicatedRowsOptions& options, Generator rng)
    : Cluster(simulation::Network(checked(options).nodes + std::size_t{1}, options.latency), rng),
      options_(options),
      nodes_(options.copies),
      forgotten_(options.rows) {
  simulation_.watch_links();
  for (Node& node : nodes_) node.copies.resize(options.rows);
  // Give each row the next unused key that hashes to the row's leaf.
  const HashTree tree(options.tree_levels);
  std::uint64_t key = 0;
  for (RowId row = 0; row < options.rows; ++row) {
    while (tree.leaf_of(key) != leaf_of(row)) ++key;
    keys_.push_back(key++);
  }
}

std::uint32_t ReplicatedRows::leaf_of(RowId row) const {
  require_index("replicated rows: row", row, options_.rows);
  return (row << options_.tree_levels) / options_.rows;
}

// Stores `row` on `node` if it is newer than the node's own version. Returns whether it was stored.
bool ReplicatedRows::take(NodeId node, const RowMessage::Row& row) {
  RowCopy& own = nodes_[node].copies[row.row];
  if (row.copy.version <= own.version) return false;
  own = row.copy;
  return true;
}

void ReplicatedRows::put(RowId row, bool deleted) {
  require_index("replicated rows: row", row, options_.rows);
  const RowCopy copy{++versions_, deleted, age()};
  NodeId keeper = options_.copies;  // the next fallback node
  for (NodeId owner = 0; owner < options_.copies; ++owner) {
    if (up(owner)) {
      simulation_.send(client(), owner, {Kind::write, {{row, copy}}});
      continue;
    }
    if (!options_.hints || age() - nodes_[owner].down_since > options_.hint_window) continue;
    while (keeper < options_.nodes && !up(keeper)) ++keeper;
    if (keeper == options_.nodes) continue;
    simulation_.send(client(), keeper++, {Kind::hint, {{row, copy}}, {}, owner});
  }
}

void ReplicatedRows::keep(const Hint& hint) {
  const auto older = std::find_if(hints_.begin(), hints_.end(), [&](const Hint& other) {
    return other.keeper == hint.keeper && other.owner == hint.owner && other.row == hint.row;
  });
  if (older == hints_.end()) {
    hints_.push_back(hint);
  } else if (older->copy.version < hint.copy.version) {
    older->copy = hint.copy;
  }
}

bool ReplicatedRows::can_hand_back(const Hint& hint) const {
  return up(hint.keeper) && up(hint.owner) && network().connected(hint.keeper, hint.owner);
}

void ReplicatedRows::hand_back() {
  for (NodeId keeper = options_.copies; keeper < options_.nodes; ++keeper) hand_back(keeper);
}

// Hands off the node's hints, with one message to each owner.
void ReplicatedRows::hand_back(NodeId keeper) {
  for (NodeId owner = 0; owner < options_.copies; ++owner) {
    RowMessage message{Kind::hand_back};
    for (const Hint& hint : hints_) {
      if (hint.keeper == keeper && hint.owner == owner && can_hand_back(hint)) {
        message.rows.push_back({hint.row, hint.copy});
      }
    }
    if (message.rows.empty()) continue;
    simulation_.send(keeper, owner, std::move(message));
    simulation_.cancel_timers(keeper);
    simulation_.set_timer(keeper, hint_timeout, 0);
  }
}

void ReplicatedRows::timer(NodeId node, std::uint64_t token) {
  node == client() ? finish_read(static_cast<std::uint32_t>(token)) : hand_back(node);
}

bool ReplicatedRows::settled() const {
  return simulation_.quiet() && readings_.empty() &&
         std::none_of(hints_.begin(), hints_.end(),
                      [this](const Hint& hint) { return can_hand_back(hint); });
}

bool ReplicatedRows::agrees() const {
  const auto are_alike = [&](NodeId a, NodeId b) { return nodes_[a].copies == nodes_[b].copies; };
  return live_nodes_agree(*this, options_.copies, are_alike);
}

void ReplicatedRows::read(RowId row) {
  require_index("replicated rows: row", row, options_.rows);
  Reading reading{row, ++reads_, 0};
  for (NodeId node = 0; node < options_.copies; ++node) {
    if (!up(node)) continue;
    ++reading.awaited;
    simulation_.send(client(), node, {Kind::read, {{row, {}}}, {}, reading.number});
  }
  if (reading.awaited == 0) return;
  simulation_.set_timer(client(), read_timeout, reading.number);
  readings_.push_back(std::move(reading));
}

// Ends a read. With read repair on, sends the newest version to each replica that answered with an
// older one.
void ReplicatedRows::finish_read(std::uint32_t number) {
  const auto found = std::find_if(readings_.begin(), readings_.end(),
                                  [&](const Reading& reading) { return reading.number == number; });
  if (found == readings_.end()) return;
  const Reading reading = std::move(*found);
  readings_.erase(found);
  RowCopy newest;
  for (const auto& [node, copy] : reading.answers) {
    if (copy.version > newest.version) newest = copy;
  }
  for (const auto& [node, copy] : reading.answers) {
    if (options_.read_repair && copy.version < newest.version) {
      simulation_.send(client(), node, {Kind::repair, {{reading.row, newest}}});
    }
  }
}

HashTree ReplicatedRows::tree(NodeId node) const {
  HashTree tree(options_.tree_levels);
  for (RowId row = 0; row < options_.rows; ++row) {
    tree.change(keys_[row], 0, copy(node, row).version);
  }
  return tree;
}

void ReplicatedRows::compare(NodeId a, NodeId b) {
  const std::uint64_t root = tree(a).hash(1);
  static_cast<void>(copy(b, 0));
  if (!up(a) || !up(b)) return;
  const auto compares = [](const auto& pulse) {
    return pulse.kind == Kind::hashes || pulse.kind == Kind::rows;
  };
  const auto pulses = in_flight();
  if (std::none_of(pulses.begin(), pulses.end(), compares)) comparison_ = {};
  ++comparison_.hashes;
  simulation_.send(a, b, {Kind::hashes, {}, {{1, root}}});
}

// For each hash that differs from the receiver's, replies with the hashes of that tree node's
// children or, for a leaf, with the leaf's rows.
void ReplicatedRows::answer_hashes(NodeId from, NodeId to, const RowMessage& message) {
  const HashTree own = tree(to);
  RowMessage further{Kind::hashes}, rows{Kind::rows, {}, {}, 1};
  for (const auto& [node, hash] : message.hashes) {
    const bool equal = own.hash(node) == hash;
    comparison_.looks.push_back({from, to, node, equal});
    if (equal) continue;
    const std::uint32_t leaves = 1u << options_.tree_levels;
    if (node < leaves) {
      for (const std::uint32_t child : {2 * node, 2 * node + 1}) {
        further.hashes.push_back({child, own.hash(child)});
      }
      continue;
    }
    for (RowId row = 0; row < options_.rows; ++row) {
      if (leaves + leaf_of(row) == node) rows.rows.push_back({row, copy(to, row)});
    }
  }
  comparison_.hashes += further.hashes.size();
  if (!further.hashes.empty()) simulation_.send(to, from, std::move(further));
  if (!rows.rows.empty()) simulation_.send(to, from, std::move(rows));
}

// Stores the received rows that are newer than the receiver's. If the sender asked for it, sends
// back the rows for which the receiver has a newer version.
void ReplicatedRows::answer_rows(NodeId from, NodeId to, const RowMessage& message) {
  RowMessage newer{Kind::rows};
  for (const RowMessage::Row& row : message.rows) {
    if (take(to, row)) ++comparison_.rows;
    const RowCopy& own = copy(to, row.row);
    if (own.version > row.copy.version) newer.rows.push_back({row.row, own});
  }
  if (message.about == 1 && !newer.rows.empty()) simulation_.send(to, from, std::move(newer));
}

void ReplicatedRows::receive(NodeId from, NodeId to, const RowMessage& message) {
  switch (message.kind) {
    case Kind::write:
    case Kind::repair:
      take(to, message.rows[0]);
      return;
    case Kind::hint:
      keep({to, message.about, message.rows[0].row, message.rows[0].copy});
      if (up(message.about)) hand_back();  // the owner restarted while the hint was in flight
      return;
    case Kind::hand_back:
      for (const RowMessage::Row& row : message.rows) {
        take(to, row);
        std::erase_if(hints_, [&](const Hint& hint) {
          return hint.keeper == from && hint.owner == to && hint.row == row.row &&
                 hint.copy.version <= row.copy.version;
        });
      }
      return;
    case Kind::read:
      simulation_.send(to, from,
                       {Kind::answer,
                        {{message.rows[0].row, copy(to, message.rows[0].row)}},
                        {},
                        message.about});
      return;
    case Kind::answer:
      for (Reading& reading : readings_) {
        if (reading.number != message.about) continue;
        for (const auto& [node, copy] : reading.answers) {
          if (node == from) return;  // a duplicate
        }
        reading.answers.emplace_back(from, message.rows[0].copy);
        if (reading.answers.size() == reading.awaited) finish_read(message.about);
        return;
      }
      return;
    case Kind::hashes:
      return answer_hashes(from, to, message);
    case Kind::rows:
      return answer_rows(from, to, message);
  }
}

void ReplicatedRows::crash(NodeId node) {
  require_index("replicated rows: node", node, size());
  if (!up(node)) return;
  network().crash(node);
  if (node < options_.copies) nodes_[node].down_since = age();
}

void ReplicatedRows::restart(NodeId node) {
  require_index("replicated rows: node", node, size());
  if (up(node)) return;
  network().restart(node);
  forget_tombstones();
  hand_back();
}

void ReplicatedRows::skip(Time time) {
  skipped_ += std::clamp<Time>(time, 0, simulation::end_of_time - skipped_);
  forget_tombstones();
}

// Purges on live nodes only. Hints expire with tombstones, or they would resurrect deleted rows.
void ReplicatedRows::forget_tombstones() {
  for (NodeId node = 0; node < options_.copies; ++node) {
    if (!up(node)) continue;
    for (RowCopy& copy : nodes_[node].copies) {
      if (!copy.deleted || age() - copy.at <= options_.grace) continue;
      const auto row = static_cast<std::size_t>(&copy - nodes_[node].copies.data());
      forgotten_[row] = std::max(forgotten_[row], copy.version);
      copy = {};
    }
  }
  std::erase_if(hints_, [&](const Hint& hint) { return age() - hint.copy.at > options_.grace; });
}

std::uint32_t ReplicatedRows::differing() const {
  std::uint32_t differing = 0;
  for (RowId row = 0; row < options_.rows; ++row) {
    const auto other = [&](const Node& node) {
      return node.copies[row].version != nodes_[0].copies[row].version;
    };
    differing += std::any_of(nodes_.begin(), nodes_.end(), other);
  }
  return differing;
}

bool ReplicatedRows::is_back(RowId row) const {
  bool alive = false;
  for (NodeId node = 0; node < options_.copies; ++node) {
    const RowCopy& own = copy(node, row);
    if (own.deleted) return false;
    alive |= up(node) && own.version > 0 && own.version < forgotten_[row];
  }
  return alive;
}

}  // namespace distributed
