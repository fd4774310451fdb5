#pragma once
// How fast news spreads in theory, to compare with a simulated run.
//
//   expected_curve(Exchange::push, 1000, 2, 0.0, 15);   // about 1, 3, 9, 26.6, ... 1000
//   spread_law(Exchange::push, 11, 2, 0.0, 8).expected; // exact, for small groups
//   push_rounds_lower(1000);                            // 14.79: lower bound on the mean rounds
//
// All functions describe a complete graph of live nodes in which each contact is an independent
// uniform choice: the model of dissemination.hpp. If nodes also contact dead peers, count those
// contacts as loss: 1 - (1 - loss)(live - 1)/(nodes - 1).

#include <cstdint>
#include <vector>

#include "exchange.hpp"

namespace distributed::gossip {

/// The mean-field curve: the number of informed nodes after round 0, 1, ... `rounds` if each round
/// informs exactly the expected number. It starts at `informed` and runs slightly ahead of the true
/// mean. `fanout` is capped at nodes - 1. With push, a node stays uninformed with probability (1 -
/// fanout (1 - loss)/(nodes - 1))^informed (Frieze and Grimmett, Discrete Applied Mathematics 10,
/// 1985). With pull, it stays uninformed if none of its distinct peers returns the news. push_pull
/// multiplies the two probabilities. Throws std::invalid_argument for no nodes, a fanout of 0, a
/// loss outside 0 to 1, informed > nodes, or pulls from more than 10,000 peers.
std::vector<double> expected_curve(Exchange exchange, std::uint32_t nodes, std::uint32_t fanout,
                                   double loss, std::uint32_t rounds, std::uint32_t informed = 1);

/// The expected progress of a spread from one informed node, indexed by round from 0.
struct SpreadLaw {
  std::vector<double> expected;  ///< mean number of informed nodes after this round
  std::vector<double> complete;  ///< probability that all nodes know after this round
};

/// Computes the exact probabilities from the Markov chain of the number of informed nodes. It takes
/// up to nodes^3 * fanout steps, so it suits a few hundred nodes. Throws std::invalid_argument for
/// more than 10^11 steps, or if expected_curve() rejects the arguments.
SpreadLaw spread_law(Exchange exchange, std::uint32_t nodes, std::uint32_t fanout, double loss,
                     std::uint32_t rounds);

/// The exact mean number of rounds until all nodes know; infinity if loss = 1 and nodes > 1.
/// Throws as spread_law() does.
double expected_rounds(Exchange exchange, std::uint32_t nodes, std::uint32_t fanout, double loss);

/// Bounds on the mean number of rounds until push with a fanout of 1 has informed all n = `nodes`
/// nodes. The lower bound is floor(log2 n) + ln n - 1.116. The upper bound, up to o(1), is
/// ceil(log2 n) + ln n + 2.765. Both throw std::invalid_argument if `nodes` is 0.
/// Source: B. Doerr and M. Künnemann, "Tight Analysis of Randomized Rumor Spreading in Complete
/// Graphs", ANALCO 2014.
double push_rounds_lower(std::uint32_t nodes);
double push_rounds_upper(std::uint32_t nodes);

/// The fraction of n = `nodes` nodes reached after x = `rounds` gossip rounds, by the formula of
/// Serf's convergence simulator: 1/(1 + (n + 1) e^(-c n x)), where
/// c = (fanout/n)(1 - loss)(1 - failed)/2. Throws std::invalid_argument for no nodes, a `loss` or
/// `failed` outside 0 to 1, or negative `rounds`. Source: the convergence simulator in the
/// documentation of hashicorp/serf.
double serf_convergence(std::uint32_t nodes, std::uint32_t fanout, double loss, double failed,
                        double rounds);

/// The share of sites that never hear a rumor spread with Response::feedback, Removal::coin and the
/// given k (rumor.hpp). It is the root below 1 of s = e^(-(k + 1)(1 - s)): 0.203 for k = 1 and
/// 0.060 for k = 2. Throws std::invalid_argument for k = 0.
/// Source: Demers et al., PODC 1987, section 1.4.
double rumor_residue(std::uint32_t k);

/// The share of sites that still lack an update after one more anti-entropy cycle, if a share
/// u = `uninformed` lacked it before. Pull multiplies u by u, push multiplies it by
/// (1 - 1/n)^(n (1 - u)), and push_pull multiplies it by both factors. Throws std::invalid_argument
/// for no nodes or a share outside 0 to 1.
/// Source: Demers et al., PODC 1987, section 1.3.
double anti_entropy_residue(Exchange exchange, std::uint32_t nodes, double uninformed);

}  // namespace distributed::gossip
