#pragma once
// Maelstrom's service "lin-kv": a linearizable key-value store with a single replica.
//
//   Store store;
//   const Body answer = store.answer(Body::of("write").with("key", 0).with("value", 5));
//
// Source: jepsen-io/maelstrom, doc/services.md.

#include <map>
#include <string>

#include "body.hpp"

namespace distributed::workload {

class Store {
 public:
  /// Does a read, write or cas. The answer has `in_reply_to` if the request has `msg_id`.
  Body answer(const Body& request);

 private:
  Body apply(const Body& request);

  std::map<std::string, std::string> values_;
};

}  // namespace distributed::workload
