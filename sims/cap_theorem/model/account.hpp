#pragma once
// Maps the register values of TwoSites to balances. A write subtracts from the balance that its ATM
// knew, so it misses any withdrawal that the ATM hadn't heard about.
//
//   $500 ── A takes $100 ── $400        value 1
//      └─── B takes $50 ─── $450        value 2, across a partition; merging them leaves $350

#include <cstdint>
#include <initializer_list>
#include <map>
#include <vector>

#include "replication/two_sites.hpp"

namespace microsims {

class Account {
 public:
  static constexpr int withdrawal[] = {100, 50};  ///< by client
  int opening = 500;

  /// Makes a request subtract from this value, whatever else its ATM could know by then.
  void base_on(std::size_t request, std::uint32_t value) { bases_[request] = value; }
  /// Records the writes sent since the last call. Call it before they reach the replicas.
  void follow(const distributed::replication::TwoSites& sites);

  int balance(std::uint32_t value) const {
    return opening - (value < entries_.size() ? entries_[value].taken : 0);
  }
  /// The total of the withdrawals that one value includes and another lacks.
  int missing(std::uint32_t of, std::uint32_t in) const { return taken({of, in}) - taken({in}); }

 private:
  struct Entry {
    bool booked = false;
    int amount = 0, taken = 0;           // by this write alone, and including its ancestors
    std::uint32_t before = 0, also = 0;  // its parent values
  };
  int taken(std::initializer_list<std::uint32_t> values) const;

  std::vector<Entry> entries_;  // by value
  std::map<std::size_t, std::uint32_t> bases_;
};

}  // namespace microsims
