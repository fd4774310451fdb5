#pragma once
// How HashiCorp's memberlist, the library beneath Serf, Consul and Nomad, scales with the size of
// the group.
//
//   retransmit_limit(3, 99);                // 6 transmissions of one update
//   suspicion_timeout(4, 1000, 1.0);        // 12 s from suspect to dead
//
// Source: hashicorp/memberlist, util.go and suspicion.go; the confirmations come from A. Dadgar et
// al., "Lifeguard: Local Health Awareness for More Accurate Failure Detection", DSN-W 2018.

#include <cstdint>

namespace distributed::gossip {

// The functions that take a time throw std::invalid_argument if it or the result is not a number.

/// How many times a node retransmits an update: multiplier * ceil(log10(nodes + 1)).
std::uint32_t retransmit_limit(std::uint32_t multiplier, std::uint32_t nodes);

/// How long a suspect has to refute the suspicion:
/// multiplier * max(1, log10(max(1, nodes))) * interval. `interval` is the time between two probes,
/// and the result is in the same unit. As in memberlist, the logarithm is truncated to three
/// decimals.
double suspicion_timeout(std::uint32_t multiplier, std::uint32_t nodes, double interval);

/// The seconds left until a suspect is declared dead, `elapsed` seconds after the first suspicion;
/// negative if the timeout has passed. The total timeout, in whole milliseconds, shrinks
/// logarithmically from `longest` with no confirmations to `shortest` once `expected` other members
/// have confirmed the suspicion.
double remaining_suspicion(std::uint32_t confirmations, std::uint32_t expected, double elapsed,
                           double shortest, double longest);

/// The time between a node's full state exchanges with a random peer, in the unit of `interval`. It
/// is `interval` for up to 32 nodes, plus one `interval` for each doubling beyond that.
double push_pull_scale(double interval, std::uint32_t nodes);

}  // namespace distributed::gossip
