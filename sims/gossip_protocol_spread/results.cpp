// What a run has come to so far: the fate of its messages, its detours, its reach and its curves.

#include <algorithm>

#include "gossip_protocol_spread/model.hpp"

namespace microsims {

using distributed::gossip::News;
namespace texts = gossip_protocol_spread_texts;

namespace {

// A finished run's curve ends in the round in which it reached every node.
GossipProtocolSpread::Curve curve_of(std::string name, const std::vector<std::uint32_t>& history,
                                     std::uint32_t live) {
  GossipProtocolSpread::Curve curve{
      .name = std::move(name), .informed = {history.begin(), history.end()}, .live = live};
  if (history.back() < live) return curve;
  curve.converged_in = GossipProtocolSpread::rounds_until(live, history);
  curve.informed.resize(*curve.converged_in + 1);
  return curve;
}

std::string fanout_name(std::uint32_t fanout) {
  return fill(texts::with_fanout, {{"fanout", fanout}});
}

}  // namespace

std::vector<GossipProtocolSpread::Transfer> GossipProtocolSpread::transfers() const {
  std::vector<Transfer> all;
  const Broadcast* sent = active_broadcast();
  for (std::uint32_t node = 0; sent && node < nodes_.size(); ++node) {
    if (node != sent->sender && node != down())
      all.push_back({sent->sender, node, sent->reached[node] ? Fate::informs : Fate::lost});
  }
  for (std::size_t i = 0; i < spread_.contacts().size(); ++i) {
    const auto& contact = spread_.contacts()[i];
    if (clock_ < departure_of(i)) continue;
    const bool is_reply = contact.news == News::to_caller && !contact.lost;
    const std::uint32_t from = is_reply ? contact.to : contact.from;
    const std::uint32_t to = is_reply ? contact.from : contact.to;
    // If several peers tell a node in the same round, only the first one informs it.
    const Fate fate = is_held(i)                                        ? Fate::held
                      : contact.lost && !message_of(i)                  ? Fate::lost
                      : contact.useful && nodes_[to].heard_from == from ? Fate::informs
                                                                        : Fate::redundant;
    all.push_back({from, to, fate, i, contact.news != News::none});
  }
  return all;
}

std::vector<GossipProtocolSpread::Transfer> GossipProtocolSpread::drops_and_last_news() const {
  std::vector<Transfer> all = transfers();
  std::erase_if(all, [](const Transfer& transfer) { return transfer.fate != Fate::informs; });
  for (const Message& message : record_.messages()) {
    if (message.fate != Delivery::dropped || message.number <= record_.last_hidden_message())
      continue;
    all.push_back({static_cast<std::uint32_t>(message.from), static_cast<std::uint32_t>(message.to),
                   Fate::lost});
  }
  return all;
}

bool GossipProtocolSpread::brings_news(const Message& message) const {
  const auto to = static_cast<std::uint32_t>(message.to);
  const bool is_beaten = spread_.status(to) == Status::fresh &&
                         nodes_[to].heard_from != static_cast<std::uint32_t>(message.from);
  return message.kind == news && !knows(to) && !is_beaten;
}

std::vector<GossipProtocolSpread::Link> GossipProtocolSpread::detours() const {
  std::vector<Link> all;
  for (std::size_t i = 0; i < std::size(links); ++i) {
    const auto [from, to] = links[i];
    if (is_cut(i) && knows(to) && to != first_ && nodes_[to].heard_from != from)
      all.push_back(links[i]);
  }
  return all;
}

std::optional<GossipProtocolSpread::Reach> GossipProtocolSpread::broadcast_reach() const {
  if (!broadcast_ || !(started_ || is_between_rounds())) return std::nullopt;
  const std::uint32_t live = spread_.live(), informed = broadcast_->informed;
  return Reach{
      .informed = informed, .messages = live - 1, .most_sent = live - 1, .missed = live - informed};
}

GossipProtocolSpread::Reach GossipProtocolSpread::gossip_reach() const {
  // most_sent_ includes messages in flight, which the total doesn't.
  const std::uint64_t total = shown_calls().all;
  Reach reach{.informed = shown_informed(),
              .messages = total,
              .most_sent = std::min<std::uint64_t>(most_sent_, total)};
  if (converged_in() || has_flood_ended()) reach.missed = spread_.live() - reach.informed;
  return reach;
}

bool GossipProtocolSpread::has_untried_settings() const {
  return converged_in() &&
         (options_.fanout != tried_fanout_ || loss_percent_ != tried_loss_percent_);
}

bool GossipProtocolSpread::is_round_crowded() const {
  constexpr std::size_t most_gray_arrows = 8;
  return spread_.contacts().size() > arrivals_.size() + most_gray_arrows;
}

std::optional<std::uint32_t> GossipProtocolSpread::fanout_to_compare_with(
    std::uint32_t fanout) const {
  const auto qualifies = [&](std::uint32_t other) {
    return other != 0 && other != fanout && !run_with_fanout(other).empty();
  };
  if (started_ && qualifies(run_fanout_)) return run_fanout_;
  if (earlier_ && qualifies(earlier_->fanout)) return earlier_->fanout;
  for (std::uint32_t other = 1; other <= runs_by_fanout_.size(); ++other) {
    if (qualifies(other)) return other;
  }
  return std::nullopt;
}

GossipProtocolSpread::Curve GossipProtocolSpread::current_curve(std::string name) const {
  Curve curve = curve_of(std::move(name), spread_.history(), spread_.live());
  curve.converged_in = converged_in();  // not until the last message has arrived
  curve.is_current = true;
  return curve;
}

std::optional<GossipProtocolSpread::Curve> GossipProtocolSpread::previous_curve() const {
  if (earlier_ && earlier_->history.size() > 1)
    return curve_of(texts::before, earlier_->history, spread_.live());
  if (!other_style_) return std::nullopt;
  return curve_of(exchanges[static_cast<int>(other_style_->exchange)].label, other_style_->history,
                  spread_.live());
}

// The theory waits for the first run, so that it can't spoil a prediction. Between runs, it follows the settings.
std::optional<GossipProtocolSpread::Curve> GossipProtocolSpread::expected_band() const {
  if (is_flood_ || !(started_ || earlier_)) return std::nullopt;
  if (!started_ || has_untried_settings()) {
    return Curve{.name = fill(texts::expected_with, {{"fanout", options_.fanout}}),
                 .informed = until_level(analytic_.expected),
                 .is_expected = true,
                 .live = spread_.live()};
  }
  if (expected_.size() <= 1) return std::nullopt;
  return Curve{.name = texts::predicted,
               .informed = expected_,
               .from = expected_from_,
               .is_expected = true,
               .live = spread_.live()};
}

std::vector<GossipProtocolSpread::Curve> GossipProtocolSpread::curves() const {
  if (comparison() == Comparison::sizes) return curves_by_size();
  std::vector<Curve> all = curves_by_fanout();
  const bool has_earlier_run =
      std::any_of(all.begin(), all.end(), [](const Curve& curve) { return !curve.is_current; });
  if (shown_informed() > 0 && !run_fanout_) all.insert(all.begin(), current_curve(texts::this_run));
  if (auto previous = previous_curve(); previous && !has_earlier_run) {
    if (!all.empty()) all.front().name = texts::this_run.view();
    all.push_back(std::move(*previous));
  }
  // With more runs, the chart has no room for the theory.
  constexpr std::size_t most_runs_with_theory = 2;
  if (auto band = expected_band(); band && all.size() <= most_runs_with_theory)
    all.push_back(std::move(*band));
  return all;
}

std::vector<GossipProtocolSpread::Curve> GossipProtocolSpread::curves_by_fanout() const {
  std::vector<Curve> all;
  for (std::uint32_t fanout = 1; fanout <= runs_by_fanout_.size(); ++fanout) {
    const bool is_current = fanout == run_fanout_ && shown_informed() > 0;
    if (!is_current && run_with_fanout(fanout).empty()) continue;
    all.push_back(is_current
                      ? current_curve(fanout_name(fanout))
                      : curve_of(fanout_name(fanout), run_with_fanout(fanout), spread_.live()));
    all.back().fanout = fanout;
    all.back().series = fanout;
  }
  return all;
}

// They ran with the same fanout, style and loss rate.
std::vector<GossipProtocolSpread::Curve> GossipProtocolSpread::curves_of_smaller_clusters() const {
  const std::uint32_t fanout = started_ ? run_fanout_ : options_.fanout;
  std::vector<Curve> all;
  if (fanout != options_.fanout || fanout_to_compare_with(fanout)) return all;
  for (const auto& history : runs_by_size_[fanout - 1]) {
    if (history.back() >= spread_.live()) break;
    all.push_back(curve_of({}, history, history.back()));
    all.back().fanout = fanout;
  }
  return all;
}

[[gnu::noinline]] std::vector<GossipProtocolSpread::Curve> GossipProtocolSpread::curves_by_size()
    const {
  std::vector<Curve> all = curves_of_smaller_clusters();
  for (Curve& own : curves_by_fanout()) all.push_back(std::move(own));
  for (std::uint32_t i = 0; i < all.size(); ++i) {
    all[i].name = fill(texts::with_nodes, {{"nodes", all[i].live + 1}});
    // The smallest keeps the color that it had as a fanout.
    all[i].series = 1 + (all[i].fanout - 1 + i) % 4;
  }
  return all;
}

GossipProtocolSpread::Comparison GossipProtocolSpread::comparison() const {
  if (largest_converged_ == 0) return Comparison::none;
  if (curves_by_fanout().size() > 1) return Comparison::fanouts;
  return curves_of_smaller_clusters().empty() ? Comparison::none : Comparison::sizes;
}

std::uint32_t GossipProtocolSpread::peak_messages(std::uint32_t live, std::uint32_t fanout) const {
  // The source never has to ask.
  return fanout * (options_.exchange == Exchange::pull ? live - 1 : live);
}

std::optional<std::size_t> GossipProtocolSpread::flattens_after(const std::vector<int>& informed) {
  int steepest = 0;
  std::size_t bend = 0;
  for (std::size_t round = 1; round < informed.size(); ++round) {
    const int gain = informed[round] - informed[round - 1];
    steepest = std::max(steepest, gain);
    if (2 * gain > steepest) bend = round;
  }
  if (informed[bend] == informed.back() || 2 * informed[bend] < informed.back())
    return std::nullopt;
  return bend;
}

}  // namespace microsims
