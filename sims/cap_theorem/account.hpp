#pragma once
// The balances that the values of TwoSites stand for. A write takes money out of the balance that its
// writer knew, so a balance lacks the withdrawals of which its writer had not heard.
//
//   $500 ── A takes $100 ── $400        value 1
//      └─── B takes $50 ─── $450        value 2, across a cut; both together leave $350

#include <cstdint>
#include <initializer_list>
#include <vector>

#include "replication/two_sites.hpp"

namespace microsims {

class Account {
 public:
  static constexpr int opening = 500;
  static constexpr int withdrawal[] = {100, 50};  ///< by client

  /// Books the writes that were sent to the nodes since the last call; call it before they arrive.
  void follow(const distributed::replication::TwoSites& sites);

  int balance(std::uint32_t value) const {
    return opening - (value < entries_.size() ? entries_[value].taken : 0);
  }
  /// What was taken out on the way to one value, and is missing in another.
  int missing(std::uint32_t of, std::uint32_t in) const { return taken({of, in}) - taken({in}); }

 private:
  struct Entry {
    bool booked = false;
    int amount = 0, taken = 0;           // by this write, and with all that it knew of
    std::uint32_t before = 0, also = 0;  // the values that it knew of
  };
  int taken(std::initializer_list<std::uint32_t> values) const;

  std::vector<Entry> entries_;  // by value
};

}  // namespace microsims
