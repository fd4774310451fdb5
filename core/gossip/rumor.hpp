#pragma once
// Rumor mongering: gossip that stops by itself, but may miss some sites.
//
//   RumorMongering rumor{{.nodes = 1000, .k = 2}};
//   rumor.start(0);
//   while (!rumor.finished()) rumor.run_cycle(rng);
//   rumor.residue();                        // share that never heard it, about 0.037
//   rumor.traffic();                        // messages per site, about 3.3
//
//   susceptible --hears it--> infective --loses interest--> removed
//
// In each cycle, every infective site sends the rumor to a random site (push), every site asks a
// random site for it (pull), or both (push_pull). Only what a site knew at the start of the cycle
// counts, so it starts spreading the rumor in the cycle after it hears it. After a cycle in which
// it sent the rumor, an infective site may lose interest:
//
//               coin                                counter
//   blind       with probability 1/k                after k cycles in which it sent
//   feedback    with probability 1/k, if all its    after k cycles in a row in which all its
//               recipients already knew             recipients already knew
//
// With feedback, a site's counter resets whenever the rumor was new to one of its recipients. The
// published results can be reproduced only with this reset.
//
// Source: A. Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", PODC 1987,
// section 1.4, tables 1 to 3.

#include <cstdint>
#include <vector>

#include "../random/generator.hpp"
#include "exchange.hpp"

namespace distributed::gossip {

/// Whether a sender learns that its news was known already.
enum class Response : std::uint8_t { blind, feedback };

/// How a site loses interest.
enum class Removal : std::uint8_t { coin, counter };

/// The state of a site. Removed sites know the rumor but no longer spread it.
enum class Interest : std::uint8_t { susceptible, infective, removed };

struct RumorOptions {
  std::uint32_t nodes = 1000;
  Exchange exchange = Exchange::push;
  Response response = Response::feedback;
  Removal removal = Removal::counter;
  std::uint32_t k = 1;  ///< how persistent a site is, 1 or more: see the table above
};

class RumorMongering {
 public:
  /// Throws std::invalid_argument for fewer than two nodes or a k of 0.
  explicit RumorMongering(const RumorOptions& options);

  /// Plants the rumor at a site. Throws std::out_of_range for an unknown site.
  void start(std::uint32_t site);

  /// Runs one cycle for all sites. No effect if finished() is true.
  void run_cycle(Generator& rng);

  /// Runs cycles until finished(). Returns residue() before the first cycle and after each.
  std::vector<double> run_to_end(Generator& rng);

  /// Whether no site spreads the rumor any more; also true before the start.
  bool finished() const { return spreading_.empty(); }

  std::uint32_t cycle() const { return cycle_; }
  std::uint32_t susceptible() const { return susceptible_; }
  std::uint32_t infective() const { return static_cast<std::uint32_t>(spreading_.size()); }
  std::uint32_t removed() const { return options_.nodes - susceptible_ - infective(); }

  /// Throws std::out_of_range for an unknown site.
  Interest interest(std::uint32_t site) const { return interest_.at(site); }

  /// The share of sites that have not heard the rumor (s in the paper).
  double residue() const;

  /// The number of messages that carried the rumor, per site (m in the paper).
  double traffic() const;

  /// The mean cycle in which the informed sites heard the rumor (t_ave in the paper). 0 before
  /// start().
  double average_delay() const;

  /// The latest cycle in which a site first heard the rumor (t_last in the paper).
  std::uint32_t last_delay() const { return last_; }

 private:
  void send(std::uint32_t from, std::uint32_t to);
  void close_cycle(Generator& rng);

  RumorOptions options_;
  std::vector<Interest> interest_;
  std::vector<std::uint32_t> count_;  // cycles counted toward k, per site
  // Per site, for this cycle: 0 if it sent nothing, 1 if it sent only to sites that already knew
  // the rumor, and 2 if the rumor was new to a recipient.
  std::vector<std::uint8_t> sent_;
  std::vector<std::uint32_t> spreading_;  // the infective sites in the order in which they heard
  std::vector<std::uint32_t> heard_;      // the sites that heard it in this cycle
  std::uint32_t cycle_ = 0, susceptible_, last_ = 0;
  std::uint64_t messages_ = 0, delays_ = 0;
};

}  // namespace distributed::gossip
