#pragma once
// The nodes that a Cassandra node gossips with in one of its rounds, once a second.
//
//   CassandraTargets targets = choose_cassandra_targets(rng, {.live = {1, 2}, .seeds = {1}});
//   targets.live;        // one of 1, 2
//   targets.unreachable; // none here, because no node is unreachable
//
//   probability         target
//   1                   one of the L live nodes, if there are any
//   U/(L + 1)           one of the U unreachable nodes, in case it is back
//   S/(L + U)           one of the S seeds, if the live target was not a seed or L < S; the
//                       probability is 1 if there are no live nodes
//
// Source: Apache Cassandra, org.apache.cassandra.gms.Gossiper, and CASSANDRA-150 for the seeds.

#include <cstdint>
#include <optional>
#include <vector>

#include "../random/generator.hpp"

namespace distributed::gossip {

/// A node's view of the other nodes. The node itself is not in any of the lists.
struct CassandraView {
  std::vector<std::uint32_t> live{};
  std::vector<std::uint32_t> unreachable{};
  std::vector<std::uint32_t> seeds{};
};

/// The targets of one round; each may be none.
struct CassandraTargets {
  std::optional<std::uint32_t> live{};
  std::optional<std::uint32_t> unreachable{};
  std::optional<std::uint32_t> seed{};
};

/// Chooses the targets of one round.
CassandraTargets choose_cassandra_targets(Generator& rng, const CassandraView& view);

}  // namespace distributed::gossip
