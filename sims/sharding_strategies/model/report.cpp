// The model's output: metrics, hot spots, state() and the timeline's words.

#include <algorithm>
#include <numeric>

#include "hash/xxh64.hpp"
#include "partition/online_move.hpp"
#include "partition/query.hpp"
#include "sharding_strategies/model/model.hpp"
#include "sharding_strategies/text_lists.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

using namespace distributed;
namespace texts = sharding_strategies_texts;

namespace {

constexpr Unit rows_unit{texts::unit_rows, 1, 1};

std::size_t hottest(const std::vector<std::size_t>& counts) {
  return static_cast<std::size_t>(std::max_element(counts.begin(), counts.end()) - counts.begin());
}

bool has_repeated_keys(const ShardedTable& table) {
  const Column key = table.scheme().column();
  return key == Column::name || key == Column::country;
}

std::string shard_id(NodeId shard) {
  return phrase({"shard-", shard});
}

}  // namespace

std::vector<Metric> ShardingStrategies::metrics() const {
  const ShardedTable::Change& change = table().change();
  const std::uint32_t rows = table().users().size();
  const std::vector<std::size_t>& next = table().next_hundred();
  const std::uint32_t in_flight = change.moved - std::min(change.moved, landed());
  return {
      {"moved", texts::fact_moved, change.moved, rows_unit, change.expected.law},
      {"leastMoves", texts::fact_least, static_cast<double>(change.expected.least), rows_unit},
      {"totalRows", texts::fact_total, rows, rows_unit},
      {"fullest", texts::fact_fullest, load_factor(static_cast<int>(hottest(table().counts())))},
      {"nextOnOne", texts::fact_next, static_cast<double>(next[hottest(next)]) / 100, percent_unit},
      {"requestsPerRead", texts::fact_requests, requests_per_read(rows, in_flight)}};
}

std::vector<Metric> ShardingStrategies::lookups() const {
  if (!router_.has_directory()) return {};
  const LookupCounts& counts = router_.directory().counts();
  if (!expected_hit_rate_) expected_hit_rate_ = router_.hit_law();
  const auto all = static_cast<double>(counts.lookups());
  const auto per_lookup = [all](std::uint64_t count) {
    return all > 0 ? std::optional{static_cast<double>(count) / all} : std::nullopt;
  };
  return {{"lookups", texts::fact_lookups, all},
          {"hits", texts::fact_hits, per_lookup(counts.hits), percent_unit, expected_hit_rate_},
          {"misses", texts::fact_misses, per_lookup(counts.misses), percent_unit},
          {"stale", texts::fact_stale, per_lookup(counts.stale), percent_unit},
          {"failed", texts::fact_failed, per_lookup(counts.failed), percent_unit},
          {"requests", texts::fact_requests_per_lookup, per_lookup(counts.requests)},
          {"outOfDate", texts::fact_out_of_date,
           static_cast<double>(router_.directory().out_of_date())}};
}

std::string ShardingStrategies::shard_name(int shard) {
  return fill(texts::shard_number, {{"shard", display_number(shard)}});
}

bool ShardingStrategies::uses_modulo(int side) const {
  const Scheme& scheme = table(side).scheme();
  return scheme.strategy == Strategy::hash && scheme.hash_by == HashBy::mod_n;
}

std::uint64_t ShardingStrategies::hash_of(std::uint32_t row, int side) const {
  const Column column = table(side).scheme().column();
  constexpr std::uint64_t common_multiple = 840;  // of 1 to 8
  static_assert(most_shards == 8);
  return xxh64(Users::key(column, table(side).users().value(row, column))) % common_multiple;
}

std::string ShardingStrategies::change_summary() const {
  const ShardedTable::Change &here = table(0).change(), &there = table(1).change();
  if (here.kind == Kind::inserted) return fill(texts::rows_inserted, {{"rows", here.rows}});
  return fill(texts::rows_moved, {{"By", texts::By[static_cast<std::size_t>(scheme_.strategy)]},
                                  {"moved", here.moved},
                                  {"rows", table().users().size()},
                                  {"others", there.moved},
                                  {"beside", texts::by[static_cast<std::size_t>(beside_)]}});
}

namespace {

// Enough letters of a name to tell it from the start of every other range, and at least two.
std::string distinct_prefix(const std::string& name, const std::vector<NodeId>& owners) {
  std::size_t letters = 2;
  for (std::uint32_t key = 0; key < owners.size(); ++key) {
    if (key > 0 && owners[key] == owners[key - 1]) continue;
    const std::string start = Users::text(Column::name, key);
    if (start == name) continue;
    while (letters < name.size() && start.starts_with(name.substr(0, letters))) ++letters;
  }
  return name.substr(0, letters);
}

}  // namespace

std::string ShardingStrategies::contents(int shard, int side, bool brief) const {
  const auto id = static_cast<NodeId>(shard);
  const Placement& placement = table(side).placement();
  const Scheme& scheme = placement.scheme();
  const std::vector<NodeId>& owners = placement.owners();
  const auto first = std::find(owners.begin(), owners.end(), id);
  switch (scheme.strategy) {
    case Strategy::hash:
      return scheme.hash_by == HashBy::mod_n
                 ? fill(texts::contents_mod, {{"shards", shards()}, {"rest", shard - 1}})
             : scheme.hash_by == HashBy::ring
                 ? std::string{texts::contents_ring}
                 : fill(texts::contents_logical,
                        {{"shards",
                          std::count(placement.logical().begin(), placement.logical().end(), id)}});
    case Strategy::range: {
      if (scheme.key == Column::country) break;  // countries aren't in alphabetical order
      if (first == owners.end()) return texts::no_range;
      const auto text = [&](auto place) {
        std::string value =
            Users::text(scheme.key, static_cast<std::uint32_t>(place - owners.begin()));
        if (brief && scheme.key == Column::name) return distinct_prefix(value, owners);
        if (scheme.key != Column::signup) return value;
        return brief ? value.substr(0, value.rfind('-')) : value.substr(value.find('-') + 1);
      };
      const auto next =
          std::find_if(first, owners.end(), [id](NodeId owner) { return owner != id; });
      if (first == owners.begin() && next == owners.end()) return texts::range_all;
      if (next == owners.end() || (brief && scheme.key != Column::user_id)) {
        return fill(brief ? texts::range_brief : texts::range_from, {{"value", text(first)}});
      }
      return fill(texts::range_to, {{"first", text(first)}, {"last", text(next - 1)}});
    }
    case Strategy::directory:
      return texts::as_listed;
    case Strategy::geographic:
      break;
  }
  std::string names;
  for (std::uint32_t country = 0; country < Users::countries; ++country) {
    if (placement.owner(country) != id) continue;
    append(names, {names.empty() ? "" : " ", Users::text(Column::country, country)});
  }
  return names.empty() ? texts::no_country : names;
}

double ShardingStrategies::load_factor(int shard, int side) const {
  const std::size_t rows = table(side).counts()[static_cast<std::size_t>(shard)];
  return static_cast<double>(rows) / (1.0 * table().users().size() / shards());
}

// Chance alone often puts a small table's shard a third over its share, so that isn't skew.
bool ShardingStrategies::is_skewed(int shard, int side) const {
  return has_repeated_keys(table(side)) && load_factor(shard, side) >= 1.5;
}

ShardingStrategies::KeyAssessment ShardingStrategies::assess_key(int side) const {
  const ShardedTable& placed = table(side);
  const std::size_t newest = hottest(placed.next_hundred());
  if (placed.next_hundred()[newest] >= 90)
    return {.hot = static_cast<int>(newest), .takes_new_rows = true};
  const auto fullest = static_cast<int>(hottest(placed.counts()));
  if (has_repeated_keys(placed) && load_factor(fullest, side) > 1.2) return {.hot = fullest};
  return {};
}

std::optional<ShardingStrategies::HotSpot> ShardingStrategies::hot_spot(int side) const {
  const int shard = assess_key(side).hot;
  if (shard == 0 || asked_ || change_failed_ || moving()) return std::nullopt;
  if (directory_down_ || has_directory_restarted_) return std::nullopt;  // that is the news now
  const Kind change = table().change().kind;
  if (change != Kind::none && change != Kind::inserted) return std::nullopt;
  if (is_skewed(shard, side)) return HotSpot{shard, true};
  if (change == Kind::none || shards_contacted(side) > 1 || !was_contacted(shard, side))
    return std::nullopt;
  return HotSpot{shard, false};
}

bool ShardingStrategies::is_hot(int shard, int side) const {
  const auto hot = hot_spot(side);
  return hot && (hot->shard == shard || is_skewed(shard, side));
}

int ShardingStrategies::shards_contacted(int side) const {
  int count = 0;
  for (int shard = 1; shard <= shards(); ++shard) count += was_contacted(shard, side);
  return count;
}

bool ShardingStrategies::was_contacted(int shard, int side) const {
  if (asked_) return asked_of(shard, side) != nullptr;
  const auto& owners = table(side).owners();
  return table().change().kind == Kind::inserted && !change_failed_ &&
         std::find(owners.end() - table().change().rows, owners.end(), shard) != owners.end();
}

std::array<Tone, 4> ShardingStrategies::design_tests() const {
  const auto result = [this](bool passes) {
    return moving() ? Tone{} : passes ? Tone::good : Tone::bad;
  };
  const ShardedTable::Change& change = table().change();
  if (asked_ && asked_->query.kind == QueryKind::join)
    return {result(asked_->query.joins_by_itself(table().placement()))};
  if (asked_) return {Tone::good, Tone::good, result(!asked_->failed())};
  if (change.kind == Kind::inserted) return {Tone::good, result(!hot_spot(0))};
  if (change.kind != Kind::joined) return {};
  return {Tone::good, Tone::good, Tone::good, result(2 * change.moved < table().users().size())};
}

std::string ShardingStrategies::condition() const {
  if (!asked_) return {};
  const UserQuery& query = asked_->query;
  if (query.kind == QueryKind::join) return texts::condition_join;
  const Text key = texts::key_names[static_cast<int>(query.column)];
  std::string values = Users::text(query.column, query.low);
  // Countries sort by region rather than by name, so list them instead.
  if (query.kind == QueryKind::range && query.column != Column::country) {
    return fill(
        texts::condition_range,
        {{"key", key}, {"first", values}, {"last", Users::text(query.column, query.high - 1)}});
  }
  for (std::uint32_t value = query.low + 1; value < query.high; ++value) {
    values =
        fill(texts::condition_or, {{"before", values}, {"next", Users::text(query.column, value)}});
  }
  return fill(texts::condition_equal, {{"key", key}, {"value", values}});
}

std::string ShardingStrategies::answer() const {
  if (!asked_) return {};
  const bool in_flight = query_in_flight();
  const std::string condition = this->condition();
  if (asked_->failed()) {
    return fill(in_flight ? texts::asks_directory : texts::no_answer, {{"condition", condition}});
  }
  const bool both = asked_->both_places;
  return fill(in_flight ? (both ? texts::asks_both_places : texts::asks)
                        : (both ? texts::answered_both_places : texts::answered),
              {{"condition", condition},
               {"asked", asked_->shards.size()},
               {"shards", shards()},
               {"found", asked_->found},
               {"ms", number_text(asked_->slowest_ms, 0)}});
}

void ShardingStrategies::state(Json& json) const {
  json.member("strategy", id_of(texts::strategies, scheme_.strategy));
  json.member("shardKey", id_of(texts::columns, scheme_.column()));
  const std::vector<std::size_t> counts = table().counts(), others = table(1).counts();
  std::vector<int> all_shards(static_cast<std::size_t>(shards()));
  std::iota(all_shards.begin(), all_shards.end(), 1);
  json.objects("shards", all_shards, [&](int shard) {
    const auto place = static_cast<std::size_t>(shard);
    json.member("id", shard_id(static_cast<NodeId>(shard)));
    json.member("label", fill(texts::shard_number, {{"shard", shard}}));
    json.member("rows", counts[place]);
    json.member("nextHundred", table().next_hundred()[place]);
    json.member("contents", contents(shard));
  });
  const std::vector<std::uint8_t>& owners = table().owners();
  std::uint32_t row = 0;
  json.objects("rows", owners.size() <= rows_to_show ? owners : std::vector<std::uint8_t>{},
               [&](std::uint8_t shard) {
                 const std::uint32_t key = table().users().value(row, scheme_.column());
                 json.member("id", phrase({"row-", ++row}));
                 json.member("key", Users::text(scheme_.column(), key));
                 json.member("shard", shard_id(shard));
               });
  write_metrics(json, metrics());
  json.member("landed", landed());
  if (router_.has_directory()) {
    json.key("directory").object([&] { write_metrics(json, lookups()); });
  }
  json.key("beside").object([&] {
    json.member("strategy", id_of(texts::strategies, beside_));
    json.member("moved", table(1).change().moved);
    json.objects("shards", all_shards, [&](int shard) {
      json.member("id", shard_id(static_cast<NodeId>(shard)));
      json.member("rows", others[static_cast<std::size_t>(shard)]);
      json.member("asked", asked_of(shard, 1) != nullptr);
    });
  });
  json.key("query");
  if (!asked_) return json.null();
  json.object([&] {
    json.member("kind", id_of(texts::queries, asked_->query.kind));
    json.member("condition", asked_->query.condition());
    json.values("asked", asked_->shards,
                [](const Asked::Shard& each) { return shard_id(each.id); });
    json.member("found", asked_->found);
    json.member("slowestMs", asked_->slowest_ms);
  });
}

std::vector<Lane> ShardingStrategies::lanes() const {
  std::vector<Lane> names{{texts::router}, {texts::directory}};
  for (int shard = 1; shard <= shards(); ++shard) {
    names.push_back({shard_name(shard)});
  }
  return names;
}

std::vector<MessageKind> ShardingStrategies::message_kinds() const {
  return {std::begin(texts::messages), std::end(texts::messages)};
}

}  // namespace microsims
