#pragma once
// Anti-entropy: from time to time every replica compares all its data with another replica.
//
//   AntiEntropy replicas{100, 8, Exchange::push_pull};
//   replicas.write(0, 5, 17);               // version 17 of key 5 arrives at replica 0
//   while (!replicas.consistent()) replicas.run_cycle(rng);
//
// In each cycle, every replica picks a random peer and compares all keys with it; the higher
// version wins. The replica sends the versions that the peer lacks (push), fetches those that it
// lacks itself (pull), or both. Every exchange uses the versions that the replicas had at the start
// of the cycle. This is slow and expensive, but unlike rumor mongering it reaches every replica.
// Once few replicas lack an update, a cycle of pull squares their share, while a cycle of push only
// divides it by e (anti_entropy_residue in convergence.hpp).
//
// Source: A. Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", PODC 1987,
// section 1.3.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "../random/generator.hpp"
#include "exchange.hpp"

namespace distributed::gossip {

class AntiEntropy {
 public:
  /// Every replica starts with version 0 of every key. Throws std::invalid_argument for fewer than
  /// two replicas or no keys.
  AntiEntropy(std::uint32_t replicas, std::uint32_t keys, Exchange exchange);

  /// A version reaches a replica, which keeps it if it is higher than its own. Throws
  /// std::out_of_range for an unknown replica or key.
  void write(std::uint32_t replica, std::uint32_t key, std::uint64_t version);

  /// Runs one cycle, in which every replica starts one exchange with a random peer.
  void run_cycle(Generator& rng);

  /// Runs cycles until consistent(). Returns the share of replicas that lack the highest version of
  /// a key, before the first cycle and after each. Throws std::out_of_range for an unknown key.
  std::vector<double> run_to_consistency(std::uint32_t key, Generator& rng);

  /// Throws std::out_of_range for an unknown replica or key.
  std::uint64_t version(std::uint32_t replica, std::uint32_t key) const;

  /// The number of replicas that lack the highest version of `key`. Throws std::out_of_range for an
  /// unknown key.
  std::uint32_t stale(std::uint32_t key) const;

  /// Whether all replicas have the same version of every key.
  bool consistent() const;

  std::uint32_t cycle() const { return cycle_; }

  /// The number of key versions transferred so far. Only versions new to the receiver count.
  std::uint64_t transfers() const { return transfers_; }

 private:
  std::size_t place(std::uint32_t replica, std::uint32_t key) const;
  void hand_over(std::uint32_t from, std::uint32_t to);

  std::uint32_t replicas_, keys_;
  Exchange exchange_;
  std::vector<std::uint64_t> versions_, next_;  // indexed by [replica][key]
  std::uint32_t cycle_ = 0;
  std::uint64_t transfers_ = 0;
};

}  // namespace distributed::gossip
