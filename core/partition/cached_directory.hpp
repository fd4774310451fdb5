#pragma once
// A directory that says where each row is, and a client that caches its answers.
//
//   CachedDirectory directory(owners, 1000);       // the client caches up to 1000 rows
//   directory.look_up(7);                          // miss: asks the directory, then the shard
//   directory.look_up(7);                          // hit: asks the shard directly
//   directory.move(7, 3);                          // the client's cache does not change
//   directory.look_up(7);                          // stale: asks the old shard first, in vain
//   directory.crash();                             // directory down: uncached rows now fail
//
//              miss    client -> directory, client -> shard                          2 requests
//              hit     client -> shard                                               1
//              stale   client -> old shard -> client -> directory, client -> shard   3
//   redirected stale   client -> old shard, which redirects, client -> shard         2
//
// The cache evicts the least recently used row (LRU). Shards can redirect, as Redis Cluster does
// with MOVED. They then know about every move, so a client with a stale cache entry finds the row
// even while the directory is down.
//
// Hit rate model: H. Che, Y. Tung and Z. Wang, "Hierarchical Web Caching Systems: Modeling, Design
// and Experimental Results", IEEE JSAC 20(7), 2002.

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "nodes.hpp"

namespace distributed {

struct Lookup {
  enum Outcome : std::uint8_t { hit, miss, stale, failed };
  Outcome outcome = hit;
  NodeId node = 0;             ///< the row's node; 0 if the lookup failed
  std::uint32_t requests = 0;  ///< sequential requests to the directory and to shards
};

struct LookupCounts {
  std::uint64_t hits = 0, misses = 0, stale = 0, failed = 0, requests = 0;

  /// All lookups, those that failed included.
  std::uint64_t lookups() const { return hits + misses + stale + failed; }
};

class CachedDirectory {
 public:
  /// `owners[row]` is the node that has a row; the client remembers up to `capacity` rows.
  explicit CachedDirectory(std::vector<NodeId> owners, std::size_t capacity,
                           bool shards_redirect = false);

  /// Looks up a row as the client would. Throws std::out_of_range if there is no such row.
  Lookup look_up(std::size_t row);

  /// Moves a row to another node. The client's cache entry, if any, stays stale until the client
  /// next looks up the row. Throws std::out_of_range if there is no such row.
  void move(std::size_t row, NodeId to);

  /// Adds a row and returns its index.
  std::size_t add(NodeId owner);

  void crash() { up_ = false; }
  void restart() { up_ = true; }
  void set_redirects(bool shards_redirect) { redirects_ = shards_redirect; }
  bool up() const { return up_; }
  bool redirects() const { return redirects_; }

  std::size_t rows() const { return rows_.size(); }
  std::size_t capacity() const { return capacity_; }
  NodeId owner(std::size_t row) const { return at(row).owner; }

  /// Whether the client has a cache entry for the row, and whether that entry is stale.
  bool remembered(std::size_t row) const { return at(row).remembered; }
  bool out_of_date(std::size_t row) const {
    return at(row).remembered && at(row).believed != at(row).owner;
  }
  /// The node that the client would ask for the row; 0 if it remembers none.
  NodeId believed(std::size_t row) const { return at(row).remembered ? at(row).believed : 0; }
  std::size_t remembered() const { return remembered_; }
  std::size_t out_of_date() const { return out_of_date_; }

  const LookupCounts& counts() const { return counts_; }
  void reset_counts() { counts_ = {}; }

 private:
  struct Row {
    NodeId owner = 0, believed = 0;
    std::uint32_t older = 0, newer = 0;  // links in the LRU list
    bool remembered = false;
  };

  const Row& at(std::size_t row) const;
  void remember(std::uint32_t row, NodeId node);
  void forget(std::uint32_t row);

  std::vector<Row> rows_;
  std::size_t capacity_;
  bool redirects_;
  bool up_ = true;
  std::size_t remembered_ = 0, out_of_date_ = 0;
  std::uint32_t oldest_ = 0, newest_ = 0;  // valid only while the cache is not empty
  LookupCounts counts_;
};

/// The expected hit rate of an LRU cache of `capacity` rows, if each request independently asks for
/// a row with that row's probability p. This is Che's approximation: the sum of p (1 - e^(-pT))
/// over all rows, with T chosen so that the sum of 1 - e^(-pT) equals the capacity. With a few
/// dozen rows or more, it is accurate to a percentage point. It takes about 50 passes over the
/// rows. Throws std::invalid_argument if a probability is negative or not finite, or if all are 0.
double lru_hit_share(std::span<const double> probabilities, std::size_t capacity);

}  // namespace distributed
