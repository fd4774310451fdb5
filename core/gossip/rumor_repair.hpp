#pragma once
// Rumor mongering followed by anti-entropy. A rumor dies out before it reaches every node, and
// anti-entropy, which compares all data, updates the nodes that it missed.
//
//   const RumorRepair study{rng};
//   study.rumors[0].course.back();     // the share that a rumor with k = 1 has not reached
//   study.repairs[1].course.size();    // the cycles that pull needed to update every node, plus 1
//
//   without |\                      |
//   the news| \__ k = 1: 20 %       |\ \    push: divided by e
//           |  \_ k = 2:  6 %       | \_\__ pull: squared
//           +-------- cycle         +------- cycle
//            rumor mongering          anti-entropy
//
// Source: A. Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", PODC 1987.

#include <vector>

#include "../random/generator.hpp"

namespace distributed::gossip {

struct RumorRepair {
  static constexpr int nodes = 1000;

  explicit RumorRepair(Generator rng);

  /// Shares of the nodes, 0 to 1, that lack the news after cycle 0, 1, 2, ...
  using Course = std::vector<double>;

  struct Rumor {
    Course course;
    double law;  ///< the expected fraction of nodes that never hear it
  };
  Rumor rumors[2];  ///< spread with Response::feedback and Removal::coin, for k = 1 and k = 2

  struct Repair {
    Course course, law;
  };
  /// Anti-entropy by push, pull and push-pull, each starting where the rumor with k = 1 died out.
  /// In each, `course` is the simulated result and `law` is the analytic prediction.
  Repair repairs[3];
};

}  // namespace distributed::gossip
