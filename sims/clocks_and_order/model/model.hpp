#pragma once
// Three editors save one headline on nodes whose clocks disagree.
//
// This wraps core's StampedCopies. Every event carries all five kinds of timestamp, so switching the
// clock reorders the same run without replaying it.
//
// model.cpp has the controls and what they do, outcome.cpp what a node made of an event, and report.cpp the
// timestamps, the events and the metrics.

#include <optional>
#include <string>
#include <vector>

#include "clocks/stamp_study.hpp"
#include "clocks/stamped_copies.hpp"
#include "stage/model/words.hpp"
#include "stage/protocol/protocol_model.hpp"
#include "stage/text/text.hpp"

namespace microsims {

using distributed::Stamp, distributed::StampedCopies, distributed::StampedEvents;

class ClocksAndOrder : public ProtocolModelOf<ClocksAndOrder, StampedCopies> {
 public:
  static constexpr NodeId nodes = 3;
  static constexpr std::size_t max_writes = 30;
  static constexpr int slow_motion = 40;  // a 60 ms message takes 2.4 s on screen
  static constexpr Time save_time = distributed::simulation::milliseconds(20);  // by hand
  using Writes = std::vector<std::size_t>;                                      // event indexes

  /// A message in flight.
  struct Transfer {
    MessageNumber number;
    std::size_t send;  // the event that sent it
    NodeId to;
    Time arrives_at;
  };

  /// What a node made of a save or an arrival.
  struct Decision {
    NodeId node;
    std::string words;  // "40 ms > 20 ms: Rain wins"
    Tone tone = Tone::plain;
    bool is_waiting = false;  // in a commit wait
  };

  explicit ClocksAndOrder(std::uint64_t seed);

  const StampedCopies& copies() const { return protocol_; }
  const StampedEvents::Event& event(std::size_t i) const { return protocol_.events().events()[i]; }
  Stamp stamp() const { return stamp_; }
  bool is_logical() const { return stamp_ == Stamp::lamport || stamp_ == Stamp::vector; }
  NodeId chosen() const { return static_cast<NodeId>(node_); }
  int skew() const { return skew_; }
  /// In milliseconds. A wall clock can only reverse causality if its skew exceeds a message's delay.
  static constexpr int study_skew = 250;
  static const distributed::StampStudies& studies();
  /// The name of the editor who uses this node.
  static Text editor(NodeId node);
  /// The value that a write saved.
  Text headline(std::size_t write) const;
  /// How far a node's clock is ahead of real time.
  Time offset(NodeId node) const;
  /// An event's timestamp under the selected clock, for display: "120 ms", "[1,0,2]".
  std::string timestamp(std::size_t event) const;
  /// A reading of a physical clock, or a duration, for display.
  static std::string clock_text(Time time);
  /// The messages that will still arrive, in order of arrival.
  std::vector<Transfer> transfers() const;
  /// Whether the selected clock reports two writes as concurrent.
  bool sees_concurrent(std::size_t a, std::size_t b) const;
  /// The writes that came after the current value but that no node has kept.
  Writes lost_writes() const { return kept_nowhere(copies().events().lost_writes(stamp_), stamp_); }
  /// Every write that has lost to an earlier one, even if the value has changed since.
  Writes ever_lost(Stamp stamp) const;
  /// The one of those that the latest event removed from the last node to store it.
  std::optional<std::size_t> just_lost() const;
  /// The write that an event's node stored after it, or the newest of its siblings.
  std::size_t stored_after(std::size_t event) const;
  std::optional<Decision> latest_decision() const;
  /// How many editors take part. When playing by hand, Cleo doesn't until she has an event.
  NodeId participants() const;
  /// The buttons for moves by hand, which take turns and replicate nothing: "save-1" and "send-1-2".
  static std::string save_id(NodeId node) { return phrase({"save-", node + 1}); }
  static std::string send_id(NodeId from, NodeId to) {
    return phrase({"send-", from + 1, "-", to + 1});
  }
  /// Whether the participants store the same values.
  bool replicas_agree() const;
  /// The headlines of these writes, as a list in a sentence.
  std::string quoted_headlines(const Writes& writes) const;
  bool is_by_hand() const { return is_by_hand_; }
  /// Whether no event has happened since the skew changed.
  bool has_new_skew() const {
    return events_before_skew_change_ == protocol_.events().events().size();
  }
  /// The write that a node compared with the one it keeps, at its latest save or arrival.
  std::optional<std::size_t> rival_at(std::size_t latest) const;
  /// Whether the latest event is the arrival of writes that its node had all seen.
  bool got_nothing_new() const;
  bool last_write_merged() const;
  bool last_two_concurrent() const;
  NodeId second_writer() const;
  Text writer(std::size_t write) const { return editor(event(write).node); }
  bool is_full() const { return protocol_.events().writes().size() >= max_writes; }

  void state(Json& json) const override;
  std::vector<Metric> metrics() const override;
  /// Pauses once per clock type while a write is in flight, so the user can make a concurrent one.
  std::string_view moment() const override;
  double time_scale() const override { return is_by_hand_ ? 3 : 1; }
  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;

 protected:
  void declare() override;
  void record_new_events(Milliseconds at) override;
  Time next_event_time() const override;

 private:
  enum class Node : std::uint8_t { first, second, third };

  struct Send {
    distributed::simulation::MessageId first_message;
    std::size_t event;
  };

  Writes kept_nowhere(Writes writes, Stamp stamp) const;
  void declare_moves();
  bool has_had_siblings() const;
  void act_and_track_send(Callback<void()> action);
  /// The timestamp as state() reports it, which is the same in every language.
  std::string stamp_text(std::size_t event) const;
  void record_change(Milliseconds at, NodeId of, const Writes& before);
  /// The event before this one on the same node.
  std::optional<std::size_t> previous_event(std::size_t of) const;

  Node node_ = Node::first;
  Stamp stamp_ = Stamp::wall;
  static constexpr int initial_skew = 40;
  int skew_ = initial_skew;  // milliseconds
  bool is_by_hand_ = false;
  Time next_turn_ = 0;  // a save by hand takes time, so that the next one is really later
  std::vector<Send> sends_;
  std::size_t events_recorded_ = 0, events_before_skew_change_ = 0;
  std::vector<Writes> shown_ = std::vector<Writes>(nodes);  // by node
};

}  // namespace microsims
