#include "split_brain_scenario/model/names.hpp"

#include <cmath>

namespace microsims::split_brain {

namespace {

constexpr Text transactions[] = {texts::withdrawal, texts::deposit};

constexpr Tone good_if(bool good) {
  return good ? Tone::good : Tone::bad;
}

Metric metric_of(std::size_t write, Fate fate) {
  const bool open = fate == Fate::unsent || fate == Fate::under_way;
  return {.id = write == 0 ? "a" : "b",
          .label = texts::writes[write].label,
          .tone = open ? Tone::plain : good_if(fate == Fate::confirmed),
          .words = text_of(fate)};
}

}  // namespace

std::string money(std::int64_t balance) {
  return fill(texts::money, {{"amount", balance}});
}

std::string tenths_text(double seconds) {
  const auto tenths = static_cast<int>(std::lround(seconds * 10));
  return fill(texts::seconds_with_tenth, {{"seconds", tenths / 10}, {"tenth", tenths % 10}});
}

std::string timestamp_text(double seconds) {
  const auto hundredths = static_cast<int>(std::lround(seconds * 100));
  return fill(
      texts::seconds_with_tenth,
      {{"seconds", hundredths / 100}, {"tenth", phrase({hundredths / 10 % 10, hundredths % 10})}});
}

std::string names_of(const std::vector<NodeId>& nodes) {
  return node_names({nodes.begin(), nodes.end()});
}

std::string transaction_of(int client) {
  return fill(transactions[client], {{"client", texts::people[client]}});
}

std::string about_example(Text sentence, const Settings& settings) {
  return fill(sentence, {{"ann", texts::ann},
                         {"ben", texts::ben},
                         {"balance", money(settings.account.balance)},
                         {"out", money(settings.account.withdrawal)},
                         {"in", money(settings.account.deposit)},
                         {"timeout", settings.timeout}});
}

std::string about_client(Text sentence, int client, const Account& account) {
  return fill(sentence, {{"client", texts::people[client]},
                         {"amount", money(std::abs(account.change_by(client)))}});
}

std::string about_sides(Text sentence, const Sides& sides) {
  return fill(sentence,
              {{"here", names_of(sides.members(true))}, {"there", names_of(sides.members(false))}});
}

std::string about_link(Text sentence, NodePair link) {
  return fill(sentence, {{"a", link.first + 1}, {"b", link.second + 1}});
}

std::string full_entry(const LogEntry& entry) {
  return fill(texts::write_of, {{"write", entry.name}, {"balance", money(entry.balance)}});
}

std::string brief_entry(std::string_view name, std::int64_t balance) {
  return fill(texts::write_brief, {{"write", name}, {"balance", money(balance)}});
}

std::vector<Metric> metrics_of(const PolicyResult& result) {
  constexpr Unit leaders{texts::unit_leaders, 1, 0};
  constexpr Unit losses{texts::unit_writes_lost, 1, 0};
  const auto after =
      result.elected_after == not_yet ? std::nullopt : std::optional{result.elected_after};
  return {{"leaders",
           texts::most_leaders,
           double(result.leaders),
           leaders,
           {},
           good_if(result.leaders == 1)},
          {"electedAfter", texts::new_leader_after, after, seconds_unit},
          metric_of(0, result.a),
          metric_of(1, result.b),
          {"lost", texts::confirmed_lost, result.lost, losses, {}, good_if(!result.lost)}};
}

std::string cut_id(NodeId a, NodeId b) {
  return phrase({"cut-", a + 1, "-", b + 1});
}

std::string heal_id(NodeId a, NodeId b) {
  return phrase({"heal-", a + 1, "-", b + 1});
}

}  // namespace microsims::split_brain
