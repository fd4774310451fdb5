#pragma once
// The SWIM membership protocol. Members probe each other, and each keeps its own list of who is
// alive.
//
//   Swim group{{.members = 20}, rng};
//   group.crash(7);
//   group.run_period(rng);               // every member probes another one
//   group.opinion(0, 7).state;              // alive, then suspect, then dead
//
//   A --ping--> B          no answer:  A --ping-req--> C --ping--> B
//   A <--ack--- B                      A <----ack----- C <--ack--- B
//
// A member that answers neither a direct nor an indirect ping becomes a suspect. It is declared
// dead `suspicion_periods` later unless it refutes the suspicion by announcing that it is alive
// with a higher incarnation number. Updates are piggybacked on pings and acks. Each member
// retransmits an update a limited number of times (gossip/memberlist.hpp), least-sent first. As in
// memberlist, a ping to a suspect tells it about the suspicion. Death is final here: a member that
// hears of its own death leaves the group.
//
// Deterministic: members act one after the other in each period, and messages arrive at once.
//
// Source: A. Das, I. Gupta and A. Motivala, "SWIM: Scalable Weakly-consistent Infection-style
// Process Group Membership Protocol", DSN 2002.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "../random/generator.hpp"

namespace distributed::failure {

enum class MemberState : std::uint8_t { alive, suspect, dead };

/// One update about a member. Only the member itself raises its incarnation.
struct MemberUpdate {
  std::uint32_t member = 0;
  MemberState state = MemberState::alive;
  std::uint32_t incarnation = 0;
};

/// Whether `update` replaces what is `known` about the same member: dead beats everything, suspect
/// beats alive of the same incarnation, and otherwise the higher incarnation wins (section 4.2 of
/// the paper).
bool overrides(const MemberUpdate& update, const MemberUpdate& known);

/// How a member finds its next target.
enum class Probing : std::uint8_t {
  random,  ///< uniformly among the members that it does not believe dead
  /// Goes through a shuffled list, so every member is probed at least once in two passes (section
  /// 4.3 of the paper).
  round_robin,
};

struct SwimOptions {
  std::uint32_t members = 10;
  /// How many members are asked to ping the target when a direct ping fails (k in the paper).
  std::uint32_t indirect = 3;
  std::uint32_t suspicion_periods = 5;  ///< periods until a suspect is declared dead
  std::uint32_t retransmit_multiplier = 3;
  std::uint32_t piggyback = 6;  ///< the maximum number of updates per message
  double loss = 0.0;            ///< probability that a message is lost, 0 to 1
  Probing probing = Probing::round_robin;
};

/// A member's opinion about another.
struct Opinion {
  MemberState state = MemberState::alive;
  std::uint32_t incarnation = 0;
  std::uint32_t since = 0;  ///< the period in which the opinion was formed
};

/// A message from the last period. `lost` covers packet loss, cut links and crashed receivers.
struct SwimMessage {
  enum class Kind : std::uint8_t { ping, ack, ping_request };
  Kind kind = Kind::ping;
  std::uint32_t from = 0, to = 0;
  bool lost = false;
};

/// A member changed its opinion of another in the last period.
struct SwimChange {
  std::uint32_t observer = 0;
  MemberUpdate update{};
};

class Swim {
 public:
  /// A group of live members that know each other. Throws std::invalid_argument for fewer than two
  /// members, no room for updates, a multiplier of 0 or a loss outside 0 to 1.
  Swim(const SwimOptions& options, Generator& rng);

  /// A crashed member neither acts nor answers until it restarts, with the list that it had. Both
  /// throw std::out_of_range for an unknown member.
  void crash(std::uint32_t member);
  void restart(std::uint32_t member);

  /// Cuts or restores the one-way link from `from` to `to`. Throws std::out_of_range for an unknown
  /// member.
  void set_link(std::uint32_t from, std::uint32_t to, bool works);

  /// One protocol period of all running members.
  void run_period(Generator& rng);

  /// Periods run so far.
  std::uint32_t period() const { return period_; }
  std::uint32_t members() const { return options_.members; }

  /// The functions below throw std::out_of_range for an unknown member.
  bool running(std::uint32_t member) const { return running_.at(member) != 0; }
  std::uint32_t incarnation(std::uint32_t member) const {
    return opinion(member, member).incarnation;
  }
  const Opinion& opinion(std::uint32_t observer, std::uint32_t about) const;

  /// The number of running members, other than `about`, that believe that `about` is in `state`.
  std::uint32_t observers(std::uint32_t about, MemberState state) const;

  const std::vector<SwimMessage>& messages() const { return messages_; }
  const std::vector<SwimChange>& changes() const { return changes_; }

 private:
  struct Rumor {
    MemberUpdate update;
    std::uint32_t times_sent = 0;
  };

  std::size_t place(std::uint32_t from, std::uint32_t to) const;
  bool eligible(std::uint32_t observer, std::uint32_t target) const;
  std::vector<std::uint32_t> candidates(std::uint32_t member) const;
  bool next_target(std::uint32_t member, Generator& rng, std::uint32_t& target);
  void probe(std::uint32_t member, Generator& rng);
  bool round_trip(std::uint32_t from, std::uint32_t to, Generator& rng);
  bool send(SwimMessage::Kind kind, std::uint32_t from, std::uint32_t to, Generator& rng);
  void hear(std::uint32_t observer, const MemberUpdate& update);
  void conclude(std::uint32_t observer, const MemberUpdate& update);

  SwimOptions options_;
  std::uint32_t retransmit_limit_, period_ = 0;
  std::vector<std::uint8_t> running_;
  std::vector<std::uint8_t> cut_;                  // a matrix indexed by [from][to]
  std::vector<Opinion> opinions_;                  // a matrix indexed by [observer][subject]
  std::vector<std::vector<Rumor>> rumors_;         // per member; at most one per subject
  std::vector<std::vector<std::uint32_t>> order_;  // each member's probe order
  std::vector<std::size_t> position_;
  std::vector<SwimMessage> messages_;
  std::vector<SwimChange> changes_;
};

}  // namespace distributed::failure
