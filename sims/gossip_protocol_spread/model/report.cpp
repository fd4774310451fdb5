// The metrics and state().

#include <cmath>

#include "gossip_protocol_spread/model/model.hpp"
#include "stage/model/words.hpp"

namespace microsims::gossip_sim {

using namespace distributed::gossip;

namespace {

constexpr Unit expected_nodes{stage_texts::unit_nodes, 1, 1};
constexpr const char* status_ids[] = {"down", "unknown", "new", "spread"};

}  // namespace

std::vector<Metric> GossipProtocolSpread::metrics() const {
  const std::uint32_t round = outcome_.spread.round();
  const std::uint32_t live = outcome_.spread.live();
  Metric informed{"informed", texts::fact_informed, static_cast<double>(outcome_.spread.informed()),
                  expected_nodes};
  if (outcome_.has_started && !settings().is_flood && round >= outcome_.expected_from) {
    const std::size_t since = round - outcome_.expected_from;
    informed.expected = since < outcome_.expected.size() ? outcome_.expected[since] : live;
  }
  const auto [messages, wasted] = outcome_.calls();
  return {{"round", texts::fact_rounds_started, static_cast<double>(round)},
          informed,
          {"total", texts::fact_live, static_cast<double>(live), nodes_unit},
          {"messages", texts::fact_messages, static_cast<double>(messages), messages_unit},
          {"toldNothingNew", texts::fact_in_vain, static_cast<double>(wasted), messages_unit}};
}

std::vector<Metric> GossipProtocolSpread::costs(Exchange exchange) const {
  const SpreadTrials::Tally tally = measurements_.trials().tally(exchange, measurements_.runs());
  Metric rounds{"meanRounds", texts::fact_rounds, tally.mean_rounds, rounds_unit};
  if (exchange == settings().exchange && !outcome_.theory.complete.empty()) {
    rounds.expected = 0;
    for (const double share : outcome_.theory.complete) *rounds.expected += 1 - share;
  }
  return {rounds, {"meanMessages", texts::fact_mean_messages, tally.mean_messages, messages_unit}};
}

std::vector<Metric> GossipProtocolSpread::silences() const {
  const double analytic =
      settings().threshold * measurements_.suspicion().counted_mean * std::log(10);
  return {{"normal", texts::fact_normal,
           measurements_.suspicion().normal.silence(settings().threshold), seconds_unit},
          {"exponential", texts::fact_exponential,
           measurements_.suspicion().exponential.silence(settings().threshold), seconds_unit,
           analytic}};
}

void GossipProtocolSpread::state(Json& json) const {
  write_metrics(json, metrics());
  json.member("fanout", settings().fanout);
  json.member("running", outcome_.is_running());
  std::uint32_t i = 0;
  json.objects("nodes", outcome_.nodes, [&](const Node&) {
    json.member("id", node_id(static_cast<int>(i)));
    json.member("status", status_ids[static_cast<int>(outcome_.spread.status(i++))]);
  });
  json.member("history",
              outcome_.has_started ? outcome_.spread.history() : std::vector<std::uint32_t>{});
  json.member("auto", settings().is_automatic);
  json.member("exchange", id_of(exchanges, settings().exchange));
  json.member("loss", settings().loss());
  json.member("expectedFrom", outcome_.expected_from);
  json.member("expected", outcome_.expected);
  json.key("runs").object([&] {
    json.member("count", measurements_.runs());
    for (const Exchange exchange : all_exchanges) {
      json.key(id_of(exchanges, exchange)).object([&] { write_metrics(json, costs(exchange)); });
    }
  });
  if (outcome_.broadcast) json.member("broadcastInformed", outcome_.broadcast->reach.informed);
  if (settings().is_flood) {
    json.key("cuts").array([&] {
      for (std::size_t link = 0; link < std::size(links); ++link) {
        if (outcome_.is_cut(link)) json.value(cut_id(links[link]));
      }
    });
  }
  json.key("suspicion").object([&] {
    json.member("threshold", settings().threshold);
    write_metrics(json, silences());
  });
}

}  // namespace microsims::gossip_sim
