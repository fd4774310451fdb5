#pragma once
// A Paxos acceptor. It compares ballots and never looks at values.

#include "message.hpp"

namespace distributed::paxos {

/// `promised` and `accepted` must be on disk before a reply is sent, so both survive a restart.
struct Acceptor {
  Ballot promised = 0;
  Proposal accepted{};

  /// Handles a Prepare or an Accept, and returns the reply.
  Message receive(const Message& request) {
    using Kind = Message::Kind;
    if (request.ballot < promised) return {Kind::reject, request.ballot, {}, promised};
    // An Accept raises the promise too, because its Prepare may never have arrived here.
    promised = request.ballot;
    if (request.kind == Kind::prepare) return {Kind::promise, request.ballot, accepted};
    accepted = request.proposal;
    return {Kind::accepted, request.ballot, accepted};
  }

  bool operator==(const Acceptor&) const = default;
};

}  // namespace distributed::paxos
