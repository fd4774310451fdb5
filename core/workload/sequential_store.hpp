#pragma once
// Maelstrom's service "seq-kv", a sequentially consistent key-value store.
//
// Each request is first tried on a random version of the store, no older than the last one that its
// node has seen. If it changes nothing there, that answer stands. So a read, a failed cas, and a
// cas or write that stores the same value again can all be stale. Any other request runs on the
// latest version instead.
//
// Source: jepsen-io/maelstrom, doc/services.md and src/maelstrom/service.clj.

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

#include "run.hpp"

namespace distributed::workload {

class SequentialStore {
 public:
  /// `random` picks the version.
  Body answer(NodeId node, const Body& request, std::uint64_t random);

 private:
  /// Answers as of that version, and sets `value` to what the key would hold afterward.
  Body answer_at(std::size_t version, const Body& request, std::string& value) const;
  /// The value of the request's key in `version`. Empty if the key didn't exist yet.
  std::string value_at(std::size_t version, const Body& request) const;

  std::map<std::string, std::map<std::size_t, std::string>> values_;  // by key, then by version
  std::map<NodeId, std::size_t> seen_;
  std::size_t latest_ = 0;
};

}  // namespace distributed::workload
