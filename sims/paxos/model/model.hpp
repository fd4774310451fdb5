#pragma once
// Single-decree Paxos: two proposers compete for the last seat on a flight, and three acceptors
// decide who gets it. The protocol is in core/internal/paxos.
//
//                ┌ Acceptor 1 ┐
//   Proposer A ──┼ Acceptor 2 ┼── Proposer B
//   wants Ann    └ Acceptor 3 ┘   wants Ben

#include <array>

#include "internal/paxos/cluster.hpp"
#include "paxos/texts.hpp"
#include "stage/protocol/protocol_model.hpp"

namespace microsims::paxos_sim {

namespace texts = paxos_texts;
namespace protocol = distributed::paxos;
using Phase = protocol::Proposer::Phase;

/// Each proposer wants the value with its own number.
constexpr NodeId proposer_a = 0, proposer_b = 1;
constexpr protocol::Value ann = 0, ben = 1;
constexpr NodeId proposer_ids[] = {proposer_a, proposer_b}, acceptor_ids[] = {2, 3, 4};

protocol::AcceptorSet acceptors_where(auto matches) {
  protocol::AcceptorSet set = 0;
  for (const NodeId node : acceptor_ids) {
    if (matches(node)) set |= protocol::only(node - acceptor_ids[0]);
  }
  return set;
}

/// One ballot, as an observer sees it.
struct Attempt {
  enum class Fate { open, rejected, chosen };
  protocol::Ballot ballot = 0;
  NodeId proposer = 0;
  Fate fate = Fate::open;
  bool has_adopted = false;  // it gave up its own value for a reported one
  bool has_ignored = false;  // it should have, but the rule was off
  protocol::AcceptorSet accepted_by = 0;
};

/// The ballot in which a value was first chosen, and the acceptors that had accepted it by then.
struct Choice {
  protocol::Ballot ballot = 0;
  protocol::AcceptorSet acceptors = 0;
};

/// The learner's last move, if the status line has to answer it.
struct Move {
  enum class Kind { none, deliver, crash_or_restart, erase };
  Kind kind = Kind::none;
  NodeId node = 0;
  NodeId sender = 0;  // of a delivered request
};

/// What has happened to the current seat.
struct Seat {
  std::vector<Attempt> attempts{};  // only the latest ones
  int ballots = 0, rejections = 0;
  int rejections_in_a_row = 0;  // since an acceptor last accepted anything
  Move last_move{};
  bool is_duel = false;
  bool has_backed_off = false;       // in a duel, since the learner last stepped in
  bool was_ann_on_majority = false;  // two acceptors held Ann at once, in any ballots
  protocol::AcceptorSet erased = 0;
  std::array<protocol::AcceptorSet, 2> undelivered{};  // by proposer, as of its last delivery
  std::array<Choice, 2> choices{};                     // by value
  bool violation = false;                              // a ballot broke the adoption rule
};

class Paxos : public ProtocolModelOf<Paxos, protocol::Cluster> {
 public:
  explicit Paxos(std::uint64_t seed);

  const protocol::Cluster& cluster() const { return protocol_; }
  const Seat& seat() const { return seat_; }
  bool is_chosen(protocol::Value value) const;
  bool is_livelocked() const;
  /// Whether the proposer has a ballot in progress, or is about to retry.
  bool is_trying(NodeId proposer) const;
  /// How many acceptors' latest accepted value is this one.
  int holders_of(protocol::Value value) const;
  /// The request that deliver_control() would send. An idle proposer would start a ballot for it.
  std::optional<protocol::Message> next_request(NodeId proposer, NodeId acceptor) const;
  protocol::AcceptorSet waiting_requests(NodeId proposer) const;

  /// The settings of the experiment, in milliseconds.
  int max_backoff() const { return max_backoff_; }
  int jitter() const { return jitter_; }

  static Text value_name(protocol::Value value) { return value == ann ? texts::ann : texts::ben; }
  /// "A" or "2", and "Proposer A" or "Acceptor 2".
  static std::string short_name(NodeId node);
  static std::string name(NodeId node);
  /// The id of the toggle that crashes and restarts a node.
  static const char* control_of(NodeId node);
  static const char* prepare_control(NodeId proposer);
  static const char* deliver_control(NodeId proposer, NodeId acceptor);
  static const char* erase_control(NodeId acceptor);
  /// The Reject that made a proposer start over, or null once another reply has reached it.
  const Message* rejection_of(NodeId proposer) const;
  /// A message's type, ballot and value: "Accept 2: Ann".
  std::string label_of(const Message& message) const;
  /// Null for a message about an earlier seat.
  const protocol::Message* contents_of(const Message& message) const;

  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  double time_scale() const override;
  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::string payload_text(const Message& message) const override;
  std::string arrow_label(const Message& message) const override;

 protected:
  void declare() override;
  void record_new_events(Milliseconds at) override;

 private:
  protocol::Cluster new_cluster() { return {protocol_.options, rng_.split()}; }
  void declare_moves_by_hand();
  void note_move(const Move& move);
  void open_seat(protocol::Cluster cluster);
  void open_half_accepted_seat();
  void record_event(const protocol::Event& event);

  distributed::Generator rng_;
  Seat seat_;
  int max_backoff_ = 50, jitter_ = 0;
};

}  // namespace microsims::paxos_sim
