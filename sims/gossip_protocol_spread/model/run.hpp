#pragma once
// One run of gossip. It adds four ways of steering a round to the core's Dissemination: choosing one
// node's peers, switching the gossip style, following fixed links, and crashing nodes.

#include <vector>

#include "gossip/dissemination.hpp"

namespace microsims::gossip_sim {

class GossipRun : private distributed::gossip::Dissemination {
 public:
  using Contact = distributed::gossip::Contact;
  using Options = distributed::gossip::DisseminationOptions;

  /// The options must record contacts, and have one node down.
  explicit GossipRun(const Options& options) : Dissemination(options) {}

  using Dissemination::nodes, Dissemination::set_fanout, Dissemination::set_loss;
  distributed::gossip::Status status(std::uint32_t node) const;
  std::uint32_t live() const { return nodes() - 1 - static_cast<std::uint32_t>(crashed_.size()); }
  /// Only live nodes count.
  std::uint32_t informed() const;
  bool complete() const { return informed() == live(); }

  void inform(std::uint32_t node);
  std::uint32_t inform_random(distributed::Generator& rng);
  /// Only for a round of random contacts.
  bool lose_contact(std::size_t index);

  /// A round of random contacts, in which `caller` contacts all of `peers`. They must be different
  /// live nodes, and no more than the fanout.
  void run_round(distributed::Generator& rng, std::uint32_t caller,
                 const std::vector<std::uint32_t>& peers);
  /// A round of exactly these pushes. No round of random contacts can follow it.
  void run_round(std::vector<Contact> pushes);
  /// Uses other options from now on. Run a round right afterward.
  void switch_to(Options options);
  /// Takes a live node down, with its news. Call switch_to() before the next round.
  void crash(std::uint32_t node);

  std::uint32_t round() const { return static_cast<std::uint32_t>(history_.size() - 1); }
  const std::vector<std::uint32_t>& history() const { return history_; }
  const std::vector<Contact>& contacts() const { return contacts_; }
  std::uint64_t exchanges() const { return exchanges_; }

 private:
  void add_round(std::vector<Contact> contacts);

  std::vector<std::uint32_t> history_{0};
  std::vector<Contact> contacts_;
  std::vector<std::uint32_t> crashed_;
  std::uint64_t exchanges_ = 0;
};

}  // namespace microsims::gossip_sim
