#pragma once
// Whether the committed transactions are conflict serializable: their dependency graph has no
// cycle. If so, running them one at a time in the reported order gives the same replies and the
// same table.
//
// Source: A. Adya, B. Liskov and P. O'Neil, "Generalized Isolation Level Definitions", ICDE 2000.

#include <vector>

#include "database.hpp"

namespace distributed::transactions {

/// A reason why transaction `from` must come before transaction `to` in any serial order.
struct Dependency {
  enum class Kind {
    ww,  ///< `to` overwrote what `from` wrote
    wr,  ///< `to` read what `from` wrote
    rw,  ///< `from` read the row, or searched for it, and didn't see what `to` wrote
  };

  Kind kind = Kind::ww;
  int from = nobody;
  int to = nobody;
  int key = 0;
};

struct Verdict {
  /// If serializable: the committed transactions in a serial order, as close to commit order as
  /// the dependencies allow.
  std::vector<int> order;
  /// If not serializable: a shortest cycle, starting at its lowest-numbered transaction. Each edge
  /// ends where the next one starts.
  std::vector<Dependency> cycle;

  bool is_serializable() const { return cycle.empty(); }
};

/// Both functions ignore transactions that have aborted or are still running.
std::vector<Dependency> dependencies(const Database& database);
Verdict check_serializability(const Database& database);

}  // namespace distributed::transactions
