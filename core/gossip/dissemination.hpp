#pragma once
// One piece of news spreading through a group, round by round, up to millions of nodes.
//
//   Dissemination spread{{.nodes = 12, .fanout = 2, .down = {3}}};
//   spread.inform_random(rng);           // round 0: one live node knows
//   while (!spread.complete()) spread.run_round(rng);
//   spread.history();                       // informed after each round: 1, 3, 7, 11
//
//   round 0   ! . . . . . . .
//   round 1   # ! . . ! . . .               # knew before   ! just learned   . uninformed
//   round 2   # # ! ! # . ! .
//
// In each round, every caller contacts `fanout` distinct peers, chosen uniformly. The callers are
// the informed nodes (push), the uninformed nodes (pull), or all nodes (push_pull). Only what a
// node knew at the start of the round counts, so the order of the callers does not matter, and a
// node starts spreading the news in the round after it hears it. Callers choose among live nodes.
// With `contact_down` they also choose dead ones, and those contacts are lost.
//
// With `record_contacts` an exchange of the last round can still be lost afterwards, or delayed by
// a round. The result is the same as if it had been lost or late from the start:
//
//   spread.contacts()[4].news;              // News::to_peer: the caller tells the peer
//   spread.lose_contact(4);                 // the peer now knows only if another node told it
//   spread.delay_contact(5);                // it arrives next round, listed last in contacts()
//
// Source of the model: A. Frieze and G. Grimmett, "The shortest-path problem for graphs with random
// arc-lengths", Discrete Applied Mathematics 10, 1985 (push); R. Karp et al., "Randomized rumor
// spreading", FOCS 2000 (pull, push-pull).

#include <cstddef>
#include <cstdint>
#include <vector>

#include "../random/generator.hpp"
#include "exchange.hpp"

namespace distributed::gossip {

struct DisseminationOptions {
  std::uint32_t nodes = 12;  ///< all nodes, live and down
  std::uint32_t fanout = 2;  ///< peers per caller per round; capped at the number of other nodes
  Exchange exchange = Exchange::push;
  double loss = 0.0;                  ///< probability that an exchange is lost, 0 to 1
  std::vector<std::uint32_t> down{};  ///< nodes that neither call nor learn
  bool contact_down = false;          ///< whether callers choose among dead nodes too
  bool record_contacts = false;       ///< whether to keep the exchanges of the last round

  friend bool operator==(const DisseminationOptions&, const DisseminationOptions&) = default;
};

/// What a node knows. `unknown`: it has not heard the news. `fresh`: it learned the news in the
/// last round and has not passed it on yet. `spread`: it learned the news earlier.
enum class Status : std::uint8_t { down, unknown, fresh, spread };

/// The direction in which an exchange carries the news; `none` if both nodes knew when it began, or
/// neither.
enum class News : std::uint8_t { none, to_peer, to_caller };

/// One exchange of the last round.
struct Contact {
  std::uint32_t from = 0;  ///< the caller
  std::uint32_t to = 0;    ///< the peer it chose
  bool useful = false;     ///< brought news to a node that had none at the start of the round
  bool lost = false;       ///< lost in transit, or sent to a dead node
  News news = News::none;  ///< which way the news travels; set even if the exchange was lost
  bool delayed = false;    ///< still in flight; arrives in the next round
  bool late = false;       ///< began in an earlier round and was delayed

  friend bool operator==(const Contact&, const Contact&) = default;
};

class Dissemination {
 public:
  /// Throws std::invalid_argument for no nodes, a fanout of 0, a loss outside 0 to 1, or if all
  /// nodes are down; std::out_of_range for a `down` node that does not exist.
  explicit Dissemination(const DisseminationOptions& options);

  /// Informs a live node immediately, between rounds. Throws std::out_of_range for an unknown node
  /// and std::invalid_argument for one that is down.
  void inform(std::uint32_t node);

  /// Informs a uniformly chosen live node that does not know yet, and returns it. Throws
  /// std::invalid_argument if all live nodes know.
  std::uint32_t inform_random(Generator& rng);

  /// Runs one round, in time proportional to the number of exchanges. Unless contacts are recorded,
  /// it allocates no memory per exchange.
  void run_round(Generator& rng);

  /// Runs rounds until all live nodes know, or `most_rounds` more have passed; returns round().
  std::uint32_t run_to_completion(Generator& rng, std::uint32_t most_rounds = 10000);

  /// Sets the number of peers per caller, from the next round on. Throws std::invalid_argument for
  /// 0.
  void set_fanout(std::uint32_t fanout);

  /// Sets the probability of losing an exchange, from the next round on. Throws
  /// std::invalid_argument unless it is 0 to 1.
  void set_loss(double loss);

  /// Rounds run so far.
  std::uint32_t round() const { return static_cast<std::uint32_t>(history_.size() - 1); }

  std::uint32_t nodes() const { return options_.nodes; }
  std::uint32_t live() const { return live_; }
  std::uint32_t informed() const { return history_.back(); }
  bool complete() const { return informed() == live_; }

  /// Throws std::out_of_range for an unknown node.
  Status status(std::uint32_t node) const;

  /// The number of informed nodes after round 0, 1, 2, ...
  const std::vector<std::uint32_t>& history() const { return history_; }

  /// The exchanges of the last round in the order of their callers, then those that were delayed
  /// from an earlier round. Empty without `record_contacts`.
  const std::vector<Contact>& contacts() const { return contacts_; }

  /// Retroactively drops an exchange of the last round. A node that heard the news only through it
  /// becomes uninformed again, and history() is corrected. Returns false if the exchange was
  /// already lost. Throws std::out_of_range if there is no exchange at `index`.
  bool lose_contact(std::size_t index);

  /// Retroactively delays an exchange of the last round, so that its news arrives in the next
  /// round. exchanges() does not count it again. Returns false if the exchange is already lost or
  /// delayed. Throws as lose_contact() does.
  bool delay_contact(std::size_t index);

  /// Exchanges of all rounds so far, the lost ones included.
  std::uint64_t exchanges() const { return exchanges_; }

 private:
  using Bits = std::vector<std::uint64_t>;
  class Choices;

  static bool has(const Bits& bits, std::uint32_t node) {
    return (bits[node >> 6] >> (node & 63)) & 1;
  }
  static void put(Bits& bits, std::uint32_t node) {
    bits[node >> 6] |= std::uint64_t{1} << (node & 63);
  }

  std::uint64_t callers(std::size_t word) const;
  template <typename Visit>
  void for_each_caller(std::size_t first_word, std::size_t last_word, Visit visit) const;
  template <typename Deliver>
  void call_peers(Generator& rng, Deliver deliver);
  template <std::size_t fanout, typename Deliver>
  void call_drawn(Generator& rng, std::uint32_t choice, Deliver deliver);
  template <std::size_t fanout, typename Deliver>
  void call_portion(std::size_t first_word, std::size_t last_word, Choices& choices,
                    Deliver deliver) const;
  template <typename Deliver>
  void call_shuffled(Generator& rng, std::uint32_t choice, std::uint32_t fanout, Deliver deliver);
  void exchange_fast(Generator& rng);
  void count_exchanges();
  void exchange_with_care(std::uint32_t caller, std::uint32_t peer, Generator& rng);
  void deliver_late(const std::vector<Contact>& late);
  Contact& contact(std::size_t index);
  void judge_round_anew();
  void close_round();

  DisseminationOptions options_;
  std::uint32_t live_ = 0;
  // The nodes that callers choose from, in any order. Empty means all nodes.
  std::vector<std::uint32_t> candidates_;
  Bits alive_, informed_, reached_, fresh_;
  std::vector<std::uint32_t> history_{0};
  std::vector<Contact> contacts_;
  // The nodes passed to inform() since the last round. Kept only with `record_contacts`.
  std::vector<std::uint32_t> newly_informed_;
  std::uint64_t exchanges_ = 0;
};

}  // namespace distributed::gossip
