#pragma once
// The probability of a split vote in a Raft election, and the expected time of the first timeout.
//
//   split_vote_probability(5, 4, 0.1);        // 0.0523: one election in nineteen
//   expected_first_timeout(4, low, high);     // low + (high - low) / 5
//
//   timeouts   low |--x---x-x---------x--| high
//                     <-> latency
//
// Each x is one node's election timeout. The first node to time out asks for votes, and its
// requests take one latency to arrive. Any node that times out before then also becomes a
// candidate, and competes for the votes.
//
// Source: D. Ongaro, "Consensus: Bridging Theory and Practice", Stanford, 2014, chapter 9.

#include <cstdint>

namespace distributed::election {

/// Probability that an election has no winner, when `up` of `servers` servers are up, timeouts are
/// uniform, and a message takes `latency`, a fraction of the timeout range. The vote splits when at
/// least c = up - floor(servers / 2) + 1 servers time out within one latency of the first; the gap
/// between the first and the c-th of `up` uniform numbers is Beta(c - 1, up - c + 2), so
///
///   P = sum over k = c-1 ... up of C(up, k) latency^k (1 - latency)^(up - k).
///
/// Returns 1 if no majority is up, and 0 for a single server. Throws std::invalid_argument unless
/// 1 <= up <= servers <= 1000 and 0 <= latency <= 1.
double split_vote_probability(std::uint32_t servers, std::uint32_t up, double latency);

/// When the first of `up` servers times out, on average, with timeouts uniform over [low, high):
/// low + (high - low)/(up + 1). In the unit of low and high. Throws std::invalid_argument unless up
/// >= 1 and low <= high, with low finite.
double expected_first_timeout(std::uint32_t up, double low, double high);

}  // namespace distributed::election
