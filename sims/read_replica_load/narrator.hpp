#pragma once

#include <cstdint>
#include <string>

#include "read_replica_load/model/model.hpp"
#include "stage/model/narrator.hpp"

namespace microsims::replica_sim {

const Narrator& narrator();

/// How busy a node is, in a sentence.
std::string describe_node(const ReadReplicaLoad& model, std::uint32_t node);
/// The most that replicas can add at this share of reads.
std::string describe_limit(const ReadReplicaLoad& model);

}  // namespace microsims::replica_sim
