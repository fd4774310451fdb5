// The model's metrics and state, and the words for its nodes and experiments.

#include <algorithm>
#include <cmath>

#include "gossip/convergence.hpp"
#include "gossip_protocol_spread/model.hpp"
#include "stage/model/words.hpp"

namespace microsims {

using namespace distributed::gossip;

namespace texts = gossip_protocol_spread_texts;

namespace {

constexpr Unit expected_nodes{stage_texts::unit_nodes, 1, 1};
constexpr Unit share_left{percent_unit.name, 100, 1};
constexpr const char* status_ids[] = {"down", "unknown", "new", "spread"};

}  // namespace

std::vector<Metric> GossipProtocolSpread::metrics() const {
  const std::uint32_t round = spread_.round(), live = spread_.live();
  Metric informed{"informed", texts::fact_informed, static_cast<double>(spread_.informed()),
                  expected_nodes};
  if (started_ && !is_flood_ && round >= expected_from_) {
    const std::size_t since = round - expected_from_;
    informed.expected = since < expected_.size() ? expected_[since] : live;
  }
  const auto [messages, wasted] = calls();
  return {{"round", texts::fact_round, static_cast<double>(round)},
          informed,
          {"total", texts::fact_live, static_cast<double>(live), nodes_unit},
          {"messages", texts::fact_messages, static_cast<double>(messages), messages_unit},
          {"toldNothingNew", texts::fact_in_vain, static_cast<double>(wasted), messages_unit}};
}

std::vector<Metric> GossipProtocolSpread::costs(Exchange exchange) const {
  const SpreadTrials::Tally tally = trials_.tally(exchange, runs());
  Metric rounds{"meanRounds", texts::fact_rounds, tally.mean_rounds, rounds_unit};
  if (exchange == options_.exchange && !analytic_.complete.empty()) {
    rounds.expected = 0;
    for (const double share : analytic_.complete) *rounds.expected += 1 - share;
  }
  return {rounds, {"meanMessages", texts::fact_mean_messages, tally.mean_messages, messages_unit}};
}

std::vector<Metric> GossipProtocolSpread::silences() const {
  const double analytic = threshold_ * suspicion().counted_mean * std::log(10);
  return {{"normal", texts::fact_normal, suspicion().normal.silence(threshold_), seconds_unit},
          {"exponential", texts::fact_exponential, suspicion().exponential.silence(threshold_),
           seconds_unit, analytic}};
}

std::vector<Metric> GossipProtocolSpread::leftovers() const {
  const auto& rumors = repair().rumors;
  return {{"k1", texts::fact_k1, rumors[0].course.back(), share_left, rumors[0].law},
          {"k2", texts::fact_k2, rumors[1].course.back(), share_left, rumors[1].law}};
}

void GossipProtocolSpread::state(Json& json) const {
  write_metrics(json, metrics());
  json.member("fanout", options_.fanout);
  json.member("running", running());
  std::uint32_t i = 0;
  json.objects("nodes", nodes_, [&](const Node&) {
    json.member("id", node_id(static_cast<int>(i)));
    json.member("status", status_ids[static_cast<int>(spread_.status(i++))]);
  });
  json.member("history", started_ ? spread_.history() : std::vector<std::uint32_t>{});
  json.member("auto", auto_);
  json.member("exchange", id_of(exchanges, options_.exchange));
  json.member("loss", options_.loss);
  json.member("expectedFrom", expected_from_);
  json.member("expected", expected_);
  json.key("runs").object([&] {
    json.member("count", runs());
    for (const Exchange exchange : all_exchanges) {
      json.key(id_of(exchanges, exchange)).object([&] { write_metrics(json, costs(exchange)); });
    }
  });
  if (const auto node = traced()) {
    json.key("trace").array([&] {
      for (const std::uint32_t each : path_to(*node)) json.value(node_id(static_cast<int>(each)));
    });
  }
  if (broadcast_) json.member("broadcastInformed", broadcast_->informed);
  if (is_flood_) {
    json.key("cuts").array([&] {
      for (std::size_t link = 0; link < std::size(links); ++link) {
        if (is_cut(link)) json.value(cut_id(links[link]));
      }
    });
  }
  json.key("suspicion").object([&] {
    json.member("threshold", threshold_);
    write_metrics(json, silences());
  });
}

std::string GossipProtocolSpread::heard_in_words(std::uint32_t node) const {
  const std::string name = node_name(static_cast<int>(node));
  if (node == first_) return fill(texts::noticed, {{"node", name}, {"down", down_number()}});
  return fill(texts::heard,
              {{"node", name}, {"other", node_name(static_cast<int>(nodes_[node].heard_from))}});
}

std::string GossipProtocolSpread::knowledge_in_words(std::uint32_t node) const {
  const Broadcast* sent = active_broadcast();
  if (!sent && node == first_ && knows(node)) return heard_in_words(node);
  const Text sentence = node == down()         ? texts::tip_down
                        : !knows(node)         ? texts::tip_unknown
                        : !sent                ? texts::tip_heard
                        : node == sent->sender ? texts::broadcast_sent
                                               : texts::heard;
  const std::uint32_t teller = sent ? sent->sender : nodes_[node].heard_from;
  return fill(sentence, {{"node", node_name(static_cast<int>(node))},
                         {"other", node_name(static_cast<int>(teller))},
                         {"round", nodes_[node].heard_round}});
}

std::string GossipProtocolSpread::counter() const {
  // The question was how many rounds the news takes, so the counter ends on the answer.
  if (is_past_convergence()) {
    return fill(
        texts::final_counter,
        {{"live", spread_.live()}, {"rounds", rounds_until(spread_.live(), spread_.history())}});
  }
  const Broadcast* sent = active_broadcast();
  return fill(sent ? texts::broadcast_counter : texts::counter,
              {{"round", spread_.round()},
               {"informed", sent ? sent->informed : shown_informed()},
               {"live", spread_.live()}});
}

std::string GossipProtocolSpread::rounds_in_words() const {
  std::string words;
  if (const Metric mean = costs(options_.exchange).front(); mean.value) {
    words = fill(mean.expected ? texts::mean_predicted : texts::mean_rounds,
                 {{"mean", number_text(*mean.value, 2)},
                  {"predicted", number_text(mean.expected.value_or(0), 2)}}) +
            " ";
  }
  if (has_bounds()) {
    const std::uint32_t live = spread_.live();
    words += fill(texts::bounds, {{"least", number_text(push_rounds_lower(live), 1)},
                                  {"most", number_text(push_rounds_upper(live), 1)}}) +
             " ";
  }
  return words;
}

std::string GossipProtocolSpread::describe_experiments() const {
  const std::uint32_t runs = this->runs();
  std::string text = runs == 0 ? texts::told_no_runs : fill(texts::told_runs, {{"count", runs}});
  append(text, {" ", rounds_in_words()});
  for (const Exchange exchange : all_exchanges) {
    if (runs == 0) break;
    const auto cost = costs(exchange);
    text += fill(texts::told_cost, {{"exchange", exchanges[static_cast<int>(exchange)].label},
                                    {"rounds", value_text(cost[0])},
                                    {"messages", value_text(cost[1])}}) +
            " ";
  }
  if (runs > 0) append(text, {texts::replies_uncounted, " "});
  const auto silence = silences();
  text += fill(texts::told_silence, {{"phi", number_text(threshold_)},
                                     {"down", down_number()},
                                     {"normal", value_text(silence[0])},
                                     {"exponential", value_text(silence[1])}});
  return text + " " +
         fill(texts::told_repair, {{"share", value_text(find_metric(leftovers(), "k1"))},
                                   {"nodes", RumorRepair::nodes},
                                   {"cycles", std::ssize(repair().repairs[1].course) - 1}});
}

}  // namespace microsims
