#pragma once
// The settings, and what has happened under them, as plain values. The model writes them as things happen. The
// narrator, the view, the story's goals and state() read them in place, since a cluster can have 2,000 nodes.
//
// A round's outcome is decided as soon as it starts, and `spread` has it right away. Its messages then take about
// a second to arrive, and the shown_*() functions follow them.

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include "gossip/convergence.hpp"
#include "gossip_protocol_spread/model/links.hpp"
#include "gossip_protocol_spread/model/run.hpp"
#include "internal/lists.hpp"
#include "stage/model/record.hpp"

namespace microsims::gossip_sim {

using distributed::gossip::Exchange;
using NodeStatus = distributed::gossip::Status;
/// The number of informed nodes after each round, from round 0.
using History = std::vector<std::uint32_t>;

constexpr std::uint32_t specified_nodes = 12;
constexpr std::uint32_t largest_drawn = 24;  // larger clusters record no messages
constexpr std::uint32_t highest_fanout = 4;
constexpr std::uint32_t most_crashes = 4;  // by the reader, in one run

constexpr Milliseconds messages_end = 1100ms;  // into a round
constexpr Milliseconds held_at = 300ms;        // every message has left, and none has arrived
constexpr Milliseconds request_latency = 450ms;
constexpr Milliseconds reply_latency = 400ms;

struct Settings {
  std::uint32_t nodes = specified_nodes;
  std::uint32_t down_number = 4;  // of the crashed node, from 1
  std::uint32_t fanout = 2;
  Exchange exchange = Exchange::push;
  int loss_percent = 0;
  bool is_automatic = true;
  double round_seconds = 1.5;  // between automatic rounds
  bool is_flood = false;       // over the fixed links; its control is `rumor`
  bool stops_at_convergence = false;
  int drop_budget = 0;
  double threshold = 8;  // affects only the experiments

  /// The crashed node's index.
  std::uint32_t down() const { return down_number - 1; }
  /// How many nodes are up when a run starts.
  std::uint32_t live() const { return nodes - 1; }
  double loss() const { return loss_percent / 100.0; }
  Milliseconds round_time() const { return milliseconds_of(round_seconds); }
  bool is_small() const { return nodes <= largest_drawn; }
  /// Whether the reader can choose the source, and crash nodes.
  bool is_playable() const { return nodes == specified_nodes && !is_flood && drop_budget == 0; }
  bool holds_messages() const { return drop_budget > 0 && !is_flood; }
  /// Whether this is the cluster that the fixed links were laid out for.
  bool fits_links() const;
  /// What the core's algorithms are run with.
  GossipRun::Options options() const {
    return {.nodes = nodes,
            .fanout = fanout,
            .exchange = exchange,
            .loss = loss(),
            .down = {down()},
            .record_contacts = true};
  }
};

struct Node {
  Milliseconds heard_at = 0ms;  // when the news arrived, on that round's clock
  std::uint32_t heard_round = 0;
  std::uint32_t heard_from = 0;
  std::uint32_t sent = 0;  // how many peers it has contacted in this run
  bool recorded = false;   // whether the history has a mark for its hearing the news
};

/// Message types:
///   push       the caller sends news
///   pull       the caller sends a question, and gets back news or an empty answer
///   push-pull  like pull, but an informed caller sends news as its question
enum Kind : std::uint8_t { news_message, question_message, answer_message, ping_message };

/// A message in a small cluster. These don't go through the core's network simulator, because a
/// round's outcome is known before they arrive. Only a delayed or duplicated message takes effect
/// on arrival.
struct InFlight {
  Message message;  // has no number until it is sent
  std::uint32_t round;
  std::optional<std::size_t> contact{};  // nullopt if it takes effect on arrival
  std::optional<Kind> reply{};           // news, if the peer knew when the round started
  bool lost = false;
};

enum class Fate { informs, redundant, lost, held };

/// One message of the current round, pointing the way that the news travels.
struct Transfer {
  std::uint32_t from;
  std::uint32_t to;
  Fate fate;
  std::size_t contact = 0;
  bool could_inform = false;
};

/// Contacts with a peer, and how many of them were redundant or lost.
struct Calls {
  Calls(std::uint64_t calls, std::uint32_t informed)
      : all(calls), wasted(calls - std::min<std::uint64_t>(calls, std::max(informed, 1u) - 1)) {}
  std::uint64_t all;
  std::uint64_t wasted;
};

/// How far a broadcast or a run has come, and at what cost.
struct Reach {
  std::uint32_t informed;
  std::uint64_t messages;
  std::uint64_t most_sent;                // by the busiest node
  std::optional<std::uint32_t> missed{};  // once that is final
};

/// The baseline for gossip: one node sends the news to every other, once, over the same network.
struct Broadcast {
  std::uint32_t sender;
  std::vector<bool> reached;  // by node
  Reach reach;
};

/// What one round of gossip cost.
struct RoundCost {
  std::size_t messages = 0;
  Exchange exchange = Exchange::push;
};

/// What a round would cost and bring.
struct Forecast {
  std::uint64_t sent_before;  // in the earlier rounds
  std::uint32_t senders;
  std::uint32_t messages;
  std::uint32_t gain;  // the expected number of newly informed nodes
};

/// A node that the reader crashed.
struct Crash {
  std::uint32_t node;
  std::uint32_t round;
  bool had_news;
};

/// What came of the reader's crashes.
enum class Verdict { none, stopped, survived };

struct Outcome {
  Settings settings;

  // --- The run

  bool has_started = false;
  bool is_paused = false;    // automatic rounds wait for Start Gossip
  std::uint32_t source = 0;  // the node that detects the failure
  GossipRun spread{settings.options()};
  std::vector<Node> nodes;
  std::uint32_t run_fanout = 0;  // 0 if the settings have changed since it started
  std::uint32_t most_sent = 0;   // by one node
  std::vector<RoundCost> costs;  // of each round until it converged
  // The settings with which the news last spread.
  std::uint32_t tried_fanout = 0;
  int tried_loss_percent = 0;
  /// The latest broadcast. It is kept for comparison with the gossip run that follows.
  std::optional<Broadcast> broadcast;

  /// Whether some node has yet to hear the news or, unless nodes only pull, to pass it on.
  bool is_running() const;
  /// Whether the next round will start by itself.
  bool is_ticking() const { return settings.is_automatic && !is_paused && is_running(); }
  /// Whether Start Gossip has a run to begin or to resume.
  bool can_start() const;
  /// Whether the last round has played out.
  bool is_over() const { return has_started && !is_running() && is_between_rounds(); }
  /// Whether it is over, and some live nodes never heard.
  bool has_died_out() const { return is_over() && uninformed() > 0; }
  bool has_flood_ended() const { return settings.is_flood && is_over(); }
  /// The round in which the news reached the last node, once it has.
  std::optional<std::uint32_t> converged_in() const;
  /// The messages in its busiest round so far, until it converged.
  std::size_t peak() const;
  /// For a round of push or of pull, from where the last finished round left the cluster.
  Forecast forecast(Exchange exchange) const;
  /// The live nodes that won't know by the end of this round.
  std::uint32_t uninformed() const { return spread.live() - spread.informed(); }
  Calls calls() const { return {spread.exchanges(), spread.informed() + crashed_with_news()}; }
  /// The broadcast until gossip starts, and otherwise null.
  const Broadcast* active_broadcast() const {
    return broadcast && !has_started ? &*broadcast : nullptr;
  }

  // --- The latest round

  /// The time since it or the broadcast started. It stops at messages_end unless another round is coming.
  Milliseconds clock = messages_end;
  std::vector<Milliseconds> arrivals;  // when nodes hear the news, in order
  std::vector<InFlight> in_flight;

  bool is_between_rounds() const { return clock >= messages_end; }
  /// How many nodes knew when it began. Round 0 has none of this.
  std::uint32_t informed_before() const { return spread.history()[spread.round() - 1]; }
  std::uint32_t newly_informed() const { return static_cast<std::uint32_t>(arrivals.size()); }
  /// Whether so many of its messages bring no news that their arrows would make a tangle.
  bool is_round_crowded() const;
  std::vector<Transfer> transfers() const;
  /// Whether it came after convergence, and this node was among the last to hear, so it passes the
  /// news on for the first time.
  bool is_last_to_tell(std::uint32_t node) const;
  /// The messages of those nodes, unless their arrows would make a tangle.
  std::vector<Transfer> closing_transfers() const;
  /// Whether a message in flight will be the first to inform its receiver.
  bool brings_news(const Message& message) const;
  /// The number of a contact's message if that is in flight, and otherwise 0.
  MessageNumber message_of(std::size_t contact) const;
  /// When a contact ends, including any reply.
  Milliseconds delivered_at(std::size_t contact) const;
  /// When a node turns orange or green. Negative if it already had.
  Milliseconds changed_at(std::uint32_t node) const;

  // --- What can be seen, which counts only the messages that have arrived

  NodeStatus shown(std::uint32_t node) const;
  bool knows(std::uint32_t node) const { return shown(node) >= NodeStatus::fresh; }
  std::uint32_t shown_informed() const;
  /// Whether the source's ping has timed out.
  bool has_noticed() const { return shown_informed() > 0 || !crashes.empty(); }
  Calls shown_calls() const;
  Reach gossip_reach() const;
  /// Null until the broadcast has landed.
  std::optional<Reach> broadcast_reach() const;
  /// The peer that told a node first. Null for the source, and for a node that never heard.
  std::optional<std::uint32_t> teller_of(std::uint32_t node) const;

  // --- The reader's hand in the run

  std::vector<std::uint32_t> picks;  // the peers that the source will tell in the next round
  std::optional<Milliseconds> waiting_since;
  int drops_used = 0;
  std::uint32_t cuts = 0;  // a bit for each link

  bool is_picked(std::uint32_t node) const { return distributed::contains(picks, node); }
  /// Whether the round's messages are held in flight, for the reader to drop some.
  bool is_waiting() const { return waiting_since.has_value(); }
  /// Whether a contact of this round waits to be delivered or dropped. Only one that would bring news does.
  bool is_held(std::size_t contact) const;
  int held_count() const;
  int drops_left() const { return settings.drop_budget - drops_used; }
  bool is_cut(std::size_t link) const { return (cuts >> link & 1) != 0; }
  int cuts_left() const;

  // --- Crashing nodes

  std::vector<Crash> crashes;

  std::uint32_t crashes_left() const {
    return most_crashes - static_cast<std::uint32_t>(crashes.size());
  }
  /// Null unless the reader crashed this node.
  const Crash* crash_of(std::uint32_t node) const;
  std::uint32_t crashed_with_news() const;
  /// Whether the news is out, but hasn't reached every live node.
  bool is_spreading() const { return is_running() && has_noticed() && !converged_in(); }
  Verdict verdict() const;

  // --- Comparisons

  distributed::gossip::SpreadLaw theory;  // for the current settings
  /// The expected number of informed nodes in each round of this run, from `expected_from` on.
  std::vector<double> expected;
  std::uint32_t expected_from = 0;
  /// The latest run that converged with each fanout, up to that round, while the other settings hold.
  std::map<std::uint32_t, History> results;

  /// Whether Reset has left results in the chart, and no run beside them.
  bool has_only_earlier_runs() const { return !has_started && !results.empty(); }
  /// How many rounds that run took, or 0 if there is none.
  std::uint32_t rounds_with(std::uint32_t fanout) const;
  /// Whether the fanout or the loss rate has changed since the run converged or was stopped.
  bool has_untried_settings() const;
  /// A fanout other than this one that has a finished run: that of the run on screen, or else the lowest.
  std::optional<std::uint32_t> fanout_to_compare_with(std::uint32_t fanout) const;
};

/// When one of a round's contacts starts, on that round's clock.
Milliseconds departure_of(std::size_t contact);

}  // namespace microsims::gossip_sim
