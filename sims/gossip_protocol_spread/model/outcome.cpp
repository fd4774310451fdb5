#include "gossip_protocol_spread/model/outcome.hpp"

#include <bit>
#include <cmath>

namespace microsims::gossip_sim {

using distributed::gossip::News;

namespace {

constexpr std::size_t most_gray_arrows = 8;

Fate fate_of(const Outcome& outcome, std::size_t index, std::uint32_t from, std::uint32_t to) {
  const GossipRun::Contact& contact = outcome.spread.contacts()[index];
  if (outcome.is_held(index)) return Fate::held;
  if (contact.lost && !outcome.message_of(index)) return Fate::lost;
  // If several peers tell a node in the same round, only the first one informs it.
  return contact.useful && outcome.nodes[to].heard_from == from ? Fate::informs : Fate::redundant;
}

}  // namespace

Milliseconds departure_of(std::size_t contact) {
  // Multiples of the golden ratio stagger any number of departures evenly.
  const double turns = static_cast<double>(contact) * 0.6180339887498949;
  return Milliseconds{std::lround(200 * (turns - std::floor(turns)))};
}

bool Settings::fits_links() const {
  return nodes == specified_nodes && down_number == 4 && fanout == 2 &&
         exchange == Exchange::push && loss_percent == 0;
}

// --- The run

bool Outcome::is_running() const {
  if (settings.is_flood) return !arrivals.empty();
  if (spread.informed() == 0) return false;
  const bool passes_on = settings.exchange != Exchange::pull && !settings.stops_at_convergence;
  return !spread.complete() || (!arrivals.empty() && passes_on);
}

bool Outcome::can_start() const {
  if (!is_running()) return true;
  return !is_ticking() && (settings.is_automatic || converged_in());
}

std::optional<std::uint32_t> Outcome::converged_in() const {
  if (shown_informed() < spread.live()) return std::nullopt;
  // Before the last crash, as many informed nodes weren't all of them.
  std::uint32_t round = crashes.empty() ? 0 : crashes.back().round;
  while (spread.history()[round] != spread.live()) ++round;
  return round;
}

std::size_t Outcome::peak() const {
  std::size_t most = 0;
  for (const RoundCost& round : costs) most = std::max(most, round.messages);
  return most;
}

Forecast Outcome::forecast(Exchange exchange) const {
  const bool is_in_flight = spread.round() > 0 && !is_between_rounds();
  const std::uint32_t informed = is_in_flight ? informed_before() : spread.informed();
  const std::uint32_t senders = exchange == Exchange::pull ? spread.live() - informed : informed;
  const std::vector<double> curve = distributed::gossip::expected_curve(
      exchange, spread.live(), settings.fanout, settings.loss(), 1, informed);
  return {.sent_before = spread.exchanges() - (is_in_flight ? spread.contacts().size() : 0),
          .senders = senders,
          .messages = senders * settings.fanout,
          .gain = static_cast<std::uint32_t>(std::lround(curve.back() - informed))};
}

// --- The latest round

bool Outcome::is_round_crowded() const {
  return spread.contacts().size() > newly_informed() + most_gray_arrows;
}

std::vector<Transfer> Outcome::transfers() const {
  std::vector<Transfer> all;
  for (std::size_t i = 0; i < spread.contacts().size(); ++i) {
    const auto& contact = spread.contacts()[i];
    if (clock < departure_of(i)) continue;
    const bool is_reply = contact.news == News::to_caller && !contact.lost;
    const std::uint32_t from = is_reply ? contact.to : contact.from;
    const std::uint32_t to = is_reply ? contact.from : contact.to;
    all.push_back({from, to, fate_of(*this, i, from, to), i, contact.news != News::none});
  }
  return all;
}

bool Outcome::is_last_to_tell(std::uint32_t node) const {
  return spread.complete() && arrivals.empty() && nodes[node].heard_round + 1 == spread.round();
}

std::vector<Transfer> Outcome::closing_transfers() const {
  const auto last = std::count_if(spread.contacts().begin(), spread.contacts().end(),
                                  [this](const auto& one) { return is_last_to_tell(one.from); });
  if (static_cast<std::size_t>(last) > most_gray_arrows) return {};
  std::vector<Transfer> all = transfers();
  std::erase_if(all, [this](const Transfer& one) { return !is_last_to_tell(one.from); });
  return all;
}

bool Outcome::brings_news(const Message& message) const {
  const auto to = static_cast<std::uint32_t>(message.to);
  const bool is_beaten = spread.status(to) == NodeStatus::fresh &&
                         nodes[to].heard_from != static_cast<std::uint32_t>(message.from);
  return message.kind == news_message && !knows(to) && !is_beaten;
}

MessageNumber Outcome::message_of(std::size_t contact) const {
  for (const InFlight& one : in_flight) {
    if (one.contact == contact && one.round == spread.round()) return one.message.number;
  }
  return 0;
}

Milliseconds Outcome::delivered_at(std::size_t contact) const {
  const News direction = spread.contacts()[contact].news;
  const bool answered = direction == News::to_caller ||
                        (direction == News::none && settings.exchange != Exchange::push);
  return departure_of(contact) + request_latency + (answered ? reply_latency : 0ms);
}

Milliseconds Outcome::changed_at(std::uint32_t node) const {
  if (active_broadcast()) return departure_of(node) + request_latency;
  const std::uint32_t heard = nodes[node].heard_round;
  if (heard == spread.round()) return nodes[node].heard_at;
  return heard + 1 == spread.round() ? request_latency : -9000ms;
}

// --- What can be seen

NodeStatus Outcome::shown(std::uint32_t node) const {
  if (const Broadcast* sent = active_broadcast(); sent && sent->reached[node]) {
    if (node == sent->sender) return NodeStatus::spread;
    return clock >= changed_at(node) ? NodeStatus::fresh : NodeStatus::unknown;
  }
  const NodeStatus status = spread.status(node);
  if (status < NodeStatus::fresh || clock >= changed_at(node)) return status;
  return status == NodeStatus::fresh ? NodeStatus::unknown : NodeStatus::fresh;
}

std::uint32_t Outcome::shown_informed() const {
  const auto arrived = std::upper_bound(arrivals.begin(), arrivals.end(), clock);
  return spread.informed() - static_cast<std::uint32_t>(arrivals.end() - arrived);
}

Calls Outcome::shown_calls() const {
  std::uint64_t all = spread.exchanges();
  for (std::size_t i = 0; i < spread.contacts().size() && clock < messages_end; ++i) {
    // One that was held can be delivered or dropped ahead of its time.
    const bool has_ended =
        settings.holds_messages() && settings.is_small() && clock >= held_at && !message_of(i);
    all -= clock < delivered_at(i) && !has_ended;
  }
  return {all, shown_informed() + crashed_with_news()};
}

Reach Outcome::gossip_reach() const {
  // most_sent includes messages in flight, which the total doesn't.
  const std::uint64_t total = shown_calls().all;
  Reach reach{.informed = shown_informed(),
              .messages = total,
              .most_sent = std::min<std::uint64_t>(most_sent, total)};
  if (converged_in() || has_died_out()) reach.missed = spread.live() - reach.informed;
  return reach;
}

std::optional<Reach> Outcome::broadcast_reach() const {
  if (!broadcast || !(has_started || is_between_rounds())) return std::nullopt;
  return broadcast->reach;
}

std::optional<std::uint32_t> Outcome::teller_of(std::uint32_t node) const {
  const Crash* crash = crash_of(node);
  const bool has_heard = crash ? crash->had_news : knows(node);
  if (!has_heard || node == source) return std::nullopt;
  return nodes[node].heard_from;
}

// --- The reader's hand in the run

bool Outcome::is_held(std::size_t contact) const {
  if (!is_waiting() || !message_of(contact)) return false;
  const GossipRun::Contact& held = spread.contacts()[contact];
  return !held.lost && !knows(held.to);
}

int Outcome::held_count() const {
  int count = 0;
  for (std::size_t contact = 0; contact < spread.contacts().size(); ++contact)
    count += is_held(contact);
  return count;
}

int Outcome::cuts_left() const {
  return most_cuts - std::popcount(cuts);
}

// --- Crashing nodes

const Crash* Outcome::crash_of(std::uint32_t node) const {
  for (const Crash& crash : crashes) {
    if (crash.node == node) return &crash;
  }
  return nullptr;
}

std::uint32_t Outcome::crashed_with_news() const {
  std::uint32_t count = 0;
  for (const Crash& crash : crashes) count += crash.had_news;
  return count;
}

Verdict Outcome::verdict() const {
  if (crashes.empty()) return Verdict::none;
  if (converged_in()) return Verdict::survived;
  // A delayed message can still bring the news back.
  const bool is_gone = is_over() && spread.informed() == 0 && in_flight.empty();
  return is_gone ? Verdict::stopped : Verdict::none;
}

// --- Comparisons

std::uint32_t Outcome::rounds_with(std::uint32_t fanout) const {
  return results.contains(fanout) ? static_cast<std::uint32_t>(results.at(fanout).size() - 1) : 0;
}

bool Outcome::has_untried_settings() const {
  return (converged_in() || verdict() == Verdict::stopped) &&
         (settings.fanout != tried_fanout || settings.loss_percent != tried_loss_percent);
}

std::optional<std::uint32_t> Outcome::fanout_to_compare_with(std::uint32_t fanout) const {
  if (has_started && run_fanout != fanout && results.contains(run_fanout)) return run_fanout;
  for (const auto& [other, history] : results) {
    if (other != fanout) return other;
  }
  return std::nullopt;
}

}  // namespace microsims::gossip_sim
