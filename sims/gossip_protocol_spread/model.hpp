#pragma once
// One node has crashed and another has noticed. The news spreads to the rest by gossip.
//
//   (?) (?) (!) (X)     ?  uninformed     !  heard the news in the latest round
//   (?) (v) (?) (!)     X  down           v  has passed the news on
//   (?) (?) (v) (?)
//
// A round's outcome is decided as soon as it starts, and state() reports it right away. Its messages
// then take about a second to arrive, and the shown_*() functions follow them. In a small cluster
// the messages are also recorded, and injecting a fault into one revises the round's outcome.

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

#include "failure/suspicion.hpp"
#include "gossip/convergence.hpp"
#include "gossip/rumor_repair.hpp"
#include "gossip/spread_trials.hpp"
#include "gossip_protocol_spread/run.hpp"
#include "gossip_protocol_spread/texts.hpp"
#include "stage/model/model.hpp"
#include "stage/model/self_narrating.hpp"

namespace microsims {

class GossipProtocolSpread : public ModelOf<GossipProtocolSpread>, public SelfNarrating {
 public:
  using Status = distributed::gossip::Status;
  using Exchange = distributed::gossip::Exchange;
  /// Has no effect, but saved links and scripts may still set it.
  enum class Topic { runs, suspicion, repair };

  static constexpr Named exchanges[] = {{"push", gossip_protocol_spread_texts::push},
                                        {"pull", gossip_protocol_spread_texts::pull},
                                        {"push-pull", gossip_protocol_spread_texts::push_pull}};

  /// Message types:
  ///   push       the caller sends `news`
  ///   pull       the caller sends a `question`, and gets back `news` or an empty `answer`
  ///   push-pull  like pull, but an informed caller sends `news` as its question
  enum Kind : std::uint8_t { news, question, answer, probe };

  static constexpr std::uint32_t largest_drawn = 24;    // larger clusters record no messages
  static constexpr Milliseconds round_time = 1500ms;    // between automatic rounds
  static constexpr Milliseconds messages_end = 1100ms;  // into a round
  static constexpr Milliseconds request_latency = 450ms, reply_latency = 400ms;
  static constexpr Milliseconds time_for_trials = 2000ms;

  static constexpr std::uint32_t specified_nodes = 12;
  /// The tour grows the cluster about tenfold twice, because two points can't show a logarithm.
  static constexpr std::uint32_t tour_middle_nodes = 100;
  static constexpr std::uint32_t tour_last_nodes = 1000;

  /// When flooding, each node tells two fixed neighbors, once. Node 12 is the only one with a
  /// single incoming link, and Node 6 the only one with three.
  struct Link {
    std::uint32_t from, to;
  };
  static constexpr Link links[] = {{0, 1},  {0, 4},   {1, 0},  {1, 5}, {2, 1}, {2, 7},
                                   {4, 5},  {4, 8},   {5, 0},  {5, 2}, {6, 9}, {6, 10},
                                   {7, 2},  {7, 6},   {8, 4},  {8, 5}, {9, 8}, {9, 10},
                                   {10, 9}, {10, 11}, {11, 6}, {11, 7}};
  static constexpr int most_cuts = 2;
  /// The id of the control that cuts a link.
  static std::string cut_id(const Link& link);

  struct Node {
    Milliseconds heard_at = 0ms;  // when the news arrived, on that round's clock
    std::uint32_t heard_round = 0, heard_from = 0;
    std::uint32_t sent = 0;  // how many peers it has contacted in this run
    bool recorded = false;   // whether the record says that it heard the news
  };

  /// The previous run, for comparison.
  struct Earlier {
    std::vector<std::uint32_t> history;
    std::uint32_t fanout;  // 0 if it varied, or if the loss rate has changed since
  };

  /// The last run before the gossip style changed.
  struct OtherStyle {
    std::vector<std::uint32_t> history;
    Exchange exchange;
  };

  /// The baseline for gossip: one node sends the news to every other, once, over the same network.
  struct Broadcast {
    std::uint32_t sender, informed;
    std::vector<bool> reached;  // by node
  };

  /// Contacts with a peer, and how many of them were redundant or lost.
  struct Calls {
    Calls(std::uint64_t calls, std::uint32_t informed)
        : all(calls), wasted(calls - std::min<std::uint64_t>(calls, std::max(informed, 1u) - 1)) {}
    std::uint64_t all, wasted;
  };

  /// One message of the current round or broadcast, pointing the way that the news travels.
  enum class Fate { informs, redundant, lost, held };
  struct Transfer {
    std::uint32_t from, to;
    Fate fate;
    std::size_t contact = 0;
    bool could_inform = false;
  };

  /// How far a broadcast or a run has come, and at what cost.
  struct Reach {
    std::uint32_t informed;
    std::uint64_t messages, most_sent;      // in all, and by the busiest node
    std::optional<std::uint32_t> missed{};  // once that is final
  };

  /// The number of informed nodes at the end of each round, starting with round `from`.
  struct Curve {
    std::string name;
    std::vector<double> informed;
    std::uint32_t from = 0, fanout = 0;  // the fanout is 0 unless this run stands for it
    std::optional<std::uint32_t> converged_in{};
    bool is_current = false, is_expected = false;
    std::uint32_t live = 0;
    std::uint32_t series =
        0;  // 1 to 4 for a run that is compared, which gives it a color and a marker
  };

  /// What differs between the runs in the chart.
  enum class Comparison { none, fanouts, sizes };

  explicit GossipProtocolSpread(std::uint64_t seed);

  const GossipRun& spread() const { return spread_; }
  const distributed::gossip::DisseminationOptions& options() const { return options_; }
  const std::vector<Node>& nodes() const { return nodes_; }
  bool small() const { return options_.nodes <= largest_drawn; }
  /// The crashed node's index, and its 1-based number.
  std::uint32_t down() const { return down_number_ - 1; }
  std::uint32_t down_number() const { return down_number_; }
  /// The node that detects the failure.
  std::uint32_t first() const { return first_; }
  bool started() const { return started_; }
  /// Whether some node has yet to hear the news or, unless nodes only pull, to pass it on.
  bool running() const {
    if (is_flood_) return !arrivals_.empty();
    const bool passes_on = options_.exchange != Exchange::pull && !stops_at_convergence_;
    return started_ && (!spread_.complete() || (!arrivals_.empty() && passes_on));
  }
  /// Whether the next round will start by itself.
  bool ticking() const { return auto_ && !is_paused_ && running(); }
  /// The peers picked so far for the first node to tell in the next round.
  const std::vector<std::uint32_t>& picks() const { return picks_; }
  /// Whether the round's messages are held in flight, for the user to drop some.
  bool is_waiting() const { return waiting_since_.has_value(); }
  bool holds_messages() const { return drop_budget_ > 0 && !is_flood_; }
  /// Whether a contact of this round waits to be delivered or dropped. Only one that would bring news does.
  bool is_held(std::size_t contact) const;
  int held_count() const;
  /// The number of a contact's message if that is in flight, and otherwise 0.
  MessageNumber message_of(std::size_t contact) const;
  int drops_left() const { return drop_budget_ - drops_used_; }
  /// Whether nodes flood the news over the fixed links. Its control is `rumor`.
  bool is_flood() const { return is_flood_; }
  bool is_cut(std::size_t link) const { return (cuts_ >> link & 1) != 0; }
  int cuts_left() const;
  /// The history of the latest run with this fanout that converged, if the other settings still hold.
  const std::vector<std::uint32_t>& run_with_fanout(std::uint32_t fanout) const {
    return runs_by_fanout_[fanout - 1];
  }
  /// This run's fanout, or 0 if the settings have changed since it started.
  std::uint32_t run_fanout() const { return run_fanout_; }
  /// How many of this run's contacts were made in pull rounds.
  std::uint64_t pulls() const { return pulls_; }
  /// The first round of a history after which `count` nodes were informed.
  static std::uint32_t rounds_until(std::uint32_t count, const std::vector<std::uint32_t>& history);

  /// The time since the latest round or broadcast started. It stops at messages_end unless another
  /// round is coming.
  Milliseconds clock() const { return clock_; }
  bool is_between_rounds() const { return clock_ >= messages_end; }

  // These count only the messages that have arrived.
  Status shown(std::uint32_t node) const;
  bool knows(std::uint32_t node) const { return shown(node) >= Status::fresh; }
  std::uint32_t shown_informed() const;
  Calls shown_calls() const;
  /// The round in which the news reached the last node, once it has.
  std::optional<std::uint32_t> converged_in() const;
  /// Whether the last round of a run has played out.
  bool is_over() const { return started_ && !running() && is_between_rounds(); }
  /// Whether every node already knew when this round began. It only turns the last ones green.
  bool is_past_convergence() const {
    return converged_in().value_or(spread_.round()) < spread_.round();
  }
  /// Whether the fanout or the loss rate has changed since the run converged.
  bool has_untried_settings() const;
  /// Whether so many of this round's messages bring no news that their arrows would make a tangle.
  bool is_round_crowded() const;
  bool has_flood_ended() const { return is_flood_ && is_over(); }
  /// Whether every message that brought no news went to a node that already had it.
  bool is_all_waste_redundant() const {
    return spread_.losses() == 0 && options_.exchange == Exchange::push;
  }
  std::vector<Transfer> transfers() const;
  /// The messages dropped in any round, and those that brought news in this one.
  std::vector<Transfer> drops_and_last_news() const;
  /// Whether a message in flight will be the first to inform its receiver.
  bool brings_news(const Message& message) const;
  /// The cut links whose receivers got the news from another peer.
  std::vector<Link> detours() const;
  /// Null until the broadcast has landed.
  std::optional<Reach> broadcast_reach() const;
  Reach gossip_reach() const;
  /// This run, the ones to compare it with, and the theory, as far as there are any.
  std::vector<Curve> curves() const;
  std::vector<Curve> curves_by_fanout() const;
  Comparison comparison() const;
  /// The messages in a round in which every node that can make contact does. This is what a higher
  /// fanout costs, since the total until convergence depends more on luck.
  std::uint32_t peak_messages(std::uint32_t live, std::uint32_t fanout) const;
  /// The round after which a curve never gains more than half as much as at its steepest, provided
  /// that most nodes knew by then, but not all.
  static std::optional<std::size_t> flattens_after(const std::vector<int>& informed);

  /// The node that the user has selected.
  std::optional<std::uint32_t> traced() const;
  /// The nodes that the news first passed through, from the source to this one. Empty if it hasn't heard.
  std::vector<std::uint32_t> path_to(std::uint32_t node) const;
  std::uint32_t last_to_hear() const;
  /// The node that the hand points at when the tour ends.
  std::uint32_t node_to_invite() const;

  /// When a node turns orange or green on this round's clock. Negative if it already had.
  Milliseconds changed_at(std::uint32_t node) const;
  /// When one of this round's contacts starts, and when it ends, including any reply.
  static Milliseconds departure_of(std::size_t contact);
  Milliseconds delivered_at(std::size_t contact) const;

  /// The latest broadcast. It is kept for comparison with the gossip run that follows.
  const std::optional<Broadcast>& broadcast() const { return broadcast_; }
  /// That broadcast until gossip starts, and otherwise null.
  const Broadcast* active_broadcast() const {
    return broadcast_ && !started_ ? &*broadcast_ : nullptr;
  }

  /// The expected number of informed nodes in each round from expected_from() on.
  const std::vector<double>& expected() const { return expected_; }
  std::uint32_t expected_from() const { return expected_from_; }
  const std::optional<Earlier>& earlier() const { return earlier_; }

  /// Repeated runs with the current settings, and how many have finished.
  const distributed::gossip::SpreadTrials& trials() const { return trials_; }
  std::uint32_t runs() const {
    return static_cast<std::uint32_t>(trials_.wanted() * (time_for_trials - trials_left_) /
                                      time_for_trials);
  }
  /// The exact probability of convergence by round 0, 1, ... Empty for a large cluster.
  const std::vector<double>& completion_probability() const { return analytic_.complete; }
  /// Whether Doerr and Künnemann's bounds apply: push, with fanout 1 and no loss.
  bool has_bounds() const;
  const distributed::failure::Suspicion& suspicion() const;
  double threshold() const { return threshold_; }
  const distributed::gossip::RumorRepair& repair() const;

  Milliseconds busy_for() const override;
  double time_scale() const override;
  void state(Json& json) const override;
  std::string describe() const override;
  SceneSummary summary() const override;
  std::optional<std::string> response() const override;
  std::string describe_experiments() const override;
  StatusLine status_line() const override;
  /// What is happening, in a sentence or two.
  std::string status() const;

  std::vector<Metric> metrics() const override;
  /// The trials' mean rounds and messages to converge.
  std::vector<Metric> costs(Exchange exchange) const;
  /// How long each failure detector takes to suspect the crashed node.
  std::vector<Metric> silences() const;
  /// The share of nodes that rumor mongering misses.
  std::vector<Metric> leftovers() const;
  /// "Node 2 heard the news from Node 5"
  std::string heard_in_words(std::uint32_t node) const;
  /// What a node knows, and how it found out.
  std::string knowledge_in_words(std::uint32_t node) const;
  /// Why picking a node would be pointless, or empty if it wouldn't.
  Text why_not_pick(std::uint32_t node) const;
  /// "Round 2 — Nodes informed: 7 / 11."
  std::string counter() const;
  /// What the trials and the theory say about the number of rounds. May be empty.
  std::string rounds_in_words() const;

  /// A large cluster has a single lane.
  std::vector<Lane> lanes() const override;
  std::vector<MessageKind> message_kinds() const override;
  std::optional<std::string> why_fault_not_allowed(const Message& message,
                                                   Fault fault) const override;
  void inject_fault(const Message& message, Fault fault) override;

 protected:
  void declare() override;
  void simulate(Milliseconds time) override;

 private:
  /// A message in a small cluster. These don't go through the core's network simulator, because a
  /// round's outcome is known before they arrive. Only a delayed or duplicated message takes effect
  /// on arrival.
  struct InFlight {
    Message message;  // has no number until it is sent
    std::uint32_t round;
    std::optional<std::size_t> contact{};  // nullopt if it takes effect on arrival
    std::optional<Kind> reply{};           // `news` if the peer knew when the round started
    bool lost = false;
  };
  InFlight& send(std::uint32_t from, std::uint32_t to, Kind kind, Milliseconds leaves,
                 Milliseconds takes);
  void send_round(Milliseconds at);
  void move_messages(Milliseconds at);
  void end_messages();
  std::size_t index_of(const Message& message) const;  // in in_flight_

  Calls calls() const { return {spread_.exchanges(), spread_.informed()}; }
  /// A fanout other than this one that has a finished run, preferably the latest.
  std::optional<std::uint32_t> fanout_to_compare_with(std::uint32_t fanout) const;
  std::uint32_t rounds_with(std::uint32_t fanout) const {
    return rounds_until(spread_.live(), run_with_fanout(fanout));
  }
  Curve current_curve(std::string name) const;
  std::optional<Curve> previous_curve() const;
  std::optional<Curve> expected_band() const;
  std::string round_summary() const;
  std::vector<Curve> curves_of_smaller_clusters() const;
  std::vector<Curve> curves_by_size() const;
  std::string rule() const;
  std::string fanouts_in_words(std::uint32_t other_fanout) const;
  std::string sizes_in_words() const;
  std::string cost_in_words() const;
  std::string trace_in_words(std::size_t most_hops_named) const;
  std::string next_run_prompt() const;
  std::string outcome() const;
  std::string with_note_on_replies(std::string message_count) const;
  Idea next_idea() const;
  bool has_toured() const { return largest_converged_ >= tour_last_nodes; }
  bool invites_trace() const;
  void select(std::uint32_t number);
  std::string before_start() const;
  void start_over();
  void switch_style();
  void clear_run();
  /// A random node notices the crash. A chosen one also waits for its peers to be picked.
  void start(std::optional<std::uint32_t> first = {});
  void step();
  void keep_result();
  void send_broadcast();
  void run_round(Milliseconds at);
  void run_trials();
  void settings_changed();
  void update_analytic();
  std::vector<double> until_level(std::vector<double> curve) const;
  void expect(std::vector<double> curve, std::uint32_t from);
  void hear(std::uint32_t node, std::uint32_t from, Milliseconds at);
  void list_arrivals();
  void record_progress(Milliseconds at);

  // See spoken.cpp.
  std::string round_in_words() const;
  std::string curve_in_words() const;
  std::string cluster_in_words() const;
  std::vector<std::string> run_in_words() const;
  std::vector<std::string> summary_items() const;

  // See steering.cpp.
  static constexpr Milliseconds held_at = 300ms;  // every message has left, and none has arrived
  static constexpr std::size_t most_held = 20;    // two from each of ten informed nodes
  void declare_steering();
  bool fits_links() const;
  bool can_pick(std::uint32_t node) const;
  void pick(std::uint32_t node);
  std::uint32_t last_uninformed() const;
  void tell_last();
  void deliver(std::size_t contact);
  void run_round_of(Exchange exchange);
  std::vector<GossipRun::Contact> flood_pushes() const;
  bool should_hold_messages() const;
  void release_messages();

  std::uint32_t down_number_ = 4;
  distributed::gossip::DisseminationOptions options_{.down = {down()}, .record_contacts = true};
  int loss_percent_ = 0;
  distributed::Generator rng_, trial_rng_, suspicion_rng_, repair_rng_;
  // These experiments would delay the first frame, so they run when they are first needed.
  mutable std::optional<distributed::failure::Suspicion> suspicion_;
  mutable std::optional<distributed::gossip::RumorRepair> repair_;
  GossipRun spread_;
  std::vector<InFlight> in_flight_;
  std::vector<Node> nodes_;
  std::vector<Milliseconds> arrivals_;  // when nodes hear the news in this round, in order
  std::uint32_t recorded_ = 0;          // the number of informed nodes according to the record
  bool started_ = false, auto_ = true;
  std::uint32_t first_ = 0, run_fanout_ = 0, most_sent_ = 0;
  std::uint64_t pulls_ = 0;
  Milliseconds clock_ = messages_end;
  distributed::gossip::SpreadLaw analytic_;  // for the current settings
  std::vector<double> expected_;             // for this run
  std::uint32_t expected_from_ = 0;
  std::optional<Earlier> earlier_;
  std::optional<OtherStyle> other_style_;
  Exchange run_exchange_ = Exchange::push;
  std::optional<Broadcast> broadcast_;
  distributed::gossip::SpreadTrials trials_;
  Milliseconds trials_left_ = 0ms;  // trials finish gradually, so that their histogram grows
  Topic topic_ = Topic::runs;
  double threshold_ = 8;
  // The settings with which the news last spread.
  std::uint32_t tried_fanout_ = 0;
  int tried_loss_percent_ = 0;
  bool has_run_specified_ = false;
  std::uint32_t largest_converged_ = 0;  // in nodes
  std::uint32_t traced_number_ = 0;      // 1-based, or 0 for none
  bool has_moved_since_tour_ = false;
  bool is_paused_ = false;  // automatic rounds wait for Start Gossip
  bool next_round_pauses_ = false, start_restarts_ = false, stops_at_convergence_ = false,
       is_flood_ = false;
  std::vector<std::uint32_t> picks_;
  int drop_budget_ = 0, drops_used_ = 0;
  std::optional<Milliseconds> waiting_since_;
  std::uint32_t cuts_ = 0;  // a bit for each link
  std::array<std::vector<std::uint32_t>, 4> runs_by_fanout_;
  // For each fanout, the latest history of up to three cluster sizes, smallest first.
  std::array<std::vector<std::vector<std::uint32_t>>, 4> runs_by_size_;
};

}  // namespace microsims
