#pragma once
// A Paxos proposer, as a state machine with no clock or network. Every request that it returns is
// meant for all the acceptors.

#include <optional>

#include "message.hpp"

namespace distributed::paxos {

/// Whether a proposer adopts the value of the highest-numbered proposal that the acceptors report
/// in their promises. Paxos is only safe if it does.
enum class Adoption : bool { off, on };

struct Proposer {
  enum class Phase : std::uint8_t { idle, preparing, accepting, succeeded, rejected };

  unsigned index = 0;  ///< proposer 0 uses the odd ballots and proposer 1 the even ones
  Value wanted = 0;
  Ballot ballot = 0;  ///< kept on disk, so that no ballot is used twice

  // The current attempt, which a crash erases.
  Phase phase = Phase::idle;
  AcceptorSet promised_by = 0, accepted_by = 0;
  Proposal reported{};  ///< the highest proposal in the first majority of promises
  Value value = 0;      ///< what it proposes in phase 2
  Ballot rival = 0;     ///< if rejected, the higher ballot that the acceptor had promised

  /// Abandons any current attempt, and returns the Prepare for a ballot higher than both `ballot`
  /// and `rival`.
  Message prepare();
  /// Handles an acceptor's reply. Returns the Accept if this reply completes phase 1.
  std::optional<Message> receive(unsigned acceptor, const Message& reply, Adoption adoption);
  void crash() { *this = {index, wanted, ballot}; }

  /// Whether a reply can still matter. Once this is false for a reply, it stays false.
  bool awaits(const Message& reply) const {
    return reply.ballot == ballot && phase != Phase::idle && phase != Phase::rejected;
  }
  bool has_proposed() const { return is_majority(promised_by); }

  bool operator==(const Proposer&) const = default;
};

}  // namespace distributed::paxos
