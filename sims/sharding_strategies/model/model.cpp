#include "sharding_strategies/model/model.hpp"

#include <algorithm>

#include "random/distributions.hpp"
#include "sharding_strategies/text_lists.hpp"
#include "stage/model/words.hpp"

namespace microsims {

using namespace distributed;
namespace texts = sharding_strategies_texts;

namespace {

constexpr int router_lane = 0, directory_lane = 1;
constexpr std::uint8_t ask = 0, answers = 1, looks_up = 2, redirects = 3, migrates = 4;
constexpr int lane_of(NodeId shard) {
  return static_cast<int>(shard) + 1;
}

constexpr Microseconds work_of(double ms) {
  return Microseconds{static_cast<std::int64_t>(ms * 1000 * ShardingStrategies::slow_motion)};
}

// Side 1 only shows how many shards are queried, so its response time is fixed.
constexpr double beside_ms = 10;

}  // namespace

ShardingStrategies::ShardingStrategies(std::uint64_t seed) : seed_(seed), rng_(seed) {
  start_over();
  declare();
}

void ShardingStrategies::declare() {
  controls_.group(texts::strategy);
  controls_.choice("strategy", texts::strategy, scheme_.strategy, texts::strategies)
      .shown(Shown::main)
      .effect(Effect::replays_moves)
      .on_change([this] { keep_sides_distinct(); });
  controls_.group(texts::query);
  controls_.choice("query", texts::query, query_kind_, texts::queries)
      .effect(Effect::applies_from_now_on)
      .on_change([this] { forget_outcome(); });
  controls_.button("run-query", texts::run_query, MarkKind::read, [this] { run_query(); })
      .shown(Shown::in_scene);
  controls_
      .slider("shards", texts::shards_at_first, shards_at_first_, {fewest_shards, most_shards, 1})
      .shown(Shown::never)
      .on_change([this] { start_over(); });
  controls_.group("");
  controls_.choice("shard-key", texts::shard_key, scheme_.key, texts::columns)
      .shown(Shown::main)
      .effect(Effect::replays_moves)
      .on_change([this] { rebuild(); })
      .when([this] { return scheme_.strategy != Strategy::geographic; }, texts::goes_by_country)
      .chosen = [this]() -> std::string_view { return id_of(texts::columns, scheme_.column()); };
  controls_.choice("beside", texts::beside, beside_, texts::strategies)
      .effect(Effect::replays_moves)
      .on_change([this] { keep_sides_distinct(); });
  declare_rows();
  declare_methods();
  controls_.group(texts::fan_out);
  controls_.slider("slow", texts::slow, slow_percent_, {0, 10, 0.5})
      .in_experiment(texts::ask_fan_out)
      .on_change([this] { fan_out_.reset(); });
  declare_directory();
  declare_moves();
}

void ShardingStrategies::declare_rows() {
  controls_.group(texts::rows);
  controls_.slider("rows", texts::rows, rows_at_first_, {fewest_rows, most_rows, 10})
      .effect(Effect::starts_over);
  // Declared here so that the two main buttons share a row on a phone.
  controls_.button("add-shard", texts::add_shard, MarkKind::heal, [this] { add_shard(); })
      .shown(Shown::main)
      .when([this] { return shards() < most_shards; }, texts::most_shards);
  const auto insert = [this] {
    if (!try_change()) return;
    const auto rows = std::max<std::uint32_t>(10, table().users().size() / 10);
    for (Side& side : sides_) side.table->insert(rows);
    animate_change();
  };
  controls_.button("insert", texts::insert, MarkKind::write, insert)
      .shown(Shown::in_scene)
      .when([this] { return table().users().size() < most_rows + most_rows / 2; },
            texts::most_rows);
}

void ShardingStrategies::declare_methods() {
  controls_.group(texts::method);
  controls_.choice("hash-by", texts::hash_by, scheme_.hash_by, texts::hashes)
      .effect(Effect::replays_moves)
      .on_change([this] { rebuild(); })
      .when([this] { return is_compared(Strategy::hash); }, texts::only_hash);
  controls_.choice("range-growth", texts::range_growth, scheme_.growth, texts::growths)
      .effect(Effect::replays_moves)
      .on_change([this] { rebuild(); })
      .when([this] { return is_compared(Strategy::range); }, texts::only_range);
}

void ShardingStrategies::declare_directory() {
  const auto of_directory = [this](Control& control) -> Control& {
    return control.in_experiment(texts::ask_directory)
        .when([this] { return router_.has_directory(); }, texts::only_directory);
  };
  controls_.group(texts::directory);
  controls_.toggle("directory-down", texts::directory_down, directory_down_)
      .in_scene(MarkKind::cut, MarkKind::heal)
      .when([this] { return router_.has_directory(); }, texts::only_directory)
      .on_change([this] {
        directory_down_ ? router_.directory().crash() : router_.directory().restart();
        forget_outcome();
        has_directory_restarted_ = !directory_down_;
      });
  of_directory(controls_.toggle("redirect", texts::redirect, shards_redirect_)).on_change([this] {
    router_.directory().set_redirects(shards_redirect_);
  });
  of_directory(controls_.slider("cache", texts::cache, cache_percent_, {0, 100, 5}))
      .on_change([this] { set_up_router(); });
  of_directory(controls_.button("look-up", texts::look_up, MarkKind::read,
                                [this] { router_.look_up(100, rng_); }));
}

void ShardingStrategies::declare_moves() {
  for (std::uint32_t country = 0; country < Users::countries; ++country) {
    for (NodeId shard = 1; shard <= most_shards; ++shard) {
      const auto move = [this, country, shard] {
        sides_[0].table->move_value(country, shard);
        sides_[1].table->insert(0);  // ends its last change, and leaves its rows in place
        animate_change();
      };
      const auto can_move = [this, country, shard] {
        return scheme_.strategy == Strategy::geographic && shard <= table().placement().shards() &&
               table().placement().owner(country) != shard;
      };
      controls_
          .button(move_id(country, static_cast<int>(shard)),
                  fill(texts::move_country, {{"country", Users::text(Column::country, country)},
                                             {"shard", display_number(shard)}}),
                  move)
          .shown(Shown::in_scene)
          .when(can_move, texts::only_geographic);
    }
  }
  for (const std::uint32_t keys : splits) {
    const auto split = [this, keys] {
      sides_[0].table->split_at(keys);
      sides_[1].table->change_shards(true);
      animate_change();
    };
    const auto can_split = [this, keys] {
      return shards() < most_shards && table().placement().can_split_at(keys);
    };
    controls_
        .button(split_id(keys), fill(texts::split_after, {{"keys", keys}}), MarkKind::heal, split)
        .shown(Shown::in_scene)
        .when(can_split, [this] {
          return shards() < most_shards ? texts::only_in_range : texts::most_shards;
        });
  }
}

// Choosing the other side's strategy swaps the two sides.
void ShardingStrategies::keep_sides_distinct() {
  if (scheme_.strategy == beside_) {
    scheme_.strategy == compared_[0] ? scheme_.strategy = compared_[1] : beside_ = compared_[0];
  }
  compared_[0] = scheme_.strategy;
  compared_[1] = beside_;
  rebuild();
}

Scheme ShardingStrategies::scheme(int side) const {
  Scheme scheme = scheme_;
  if (side == 1) scheme.strategy = beside_;
  return scheme;
}

// An outcome belongs to the kind of query and the state of the directory that produced it.
void ShardingStrategies::forget_outcome() {
  flush_messages(false);
  asked_.reset();
  change_failed_ = false;
  has_directory_restarted_ = false;
}

// The directory has to record each row's shard. Both sides hold one table, so they fail together.
bool ShardingStrategies::try_change() {
  if (!directory_down_) return true;
  forget_outcome();
  change_failed_ = true;
  return false;
}

void ShardingStrategies::add_shard() {
  if (!try_change()) return;
  for (Side& side : sides_) side.table->change_shards(true);
  animate_change();
}

void ShardingStrategies::start_over() {
  rng_ = Generator{seed_}.split();
  const Users users{seed_, static_cast<std::uint32_t>(rows_at_first_), zipf_exponent};
  for (int side = 0; side < 2; ++side) {
    sides_[side].table.emplace(users, scheme(side), static_cast<NodeId>(shards_at_first_));
  }
  set_up_router();
  animate_change();
}

void ShardingStrategies::rebuild() {
  for (int side = 0; side < 2; ++side) sides_[side].table->lay_out(scheme(side));
  set_up_router();
  animate_change();
}

void ShardingStrategies::set_up_router() {
  router_ = Router{table().placement(), cache_percent_ / 100, shards_redirect_};
  expected_hit_rate_.reset();
  directory_down_ = directory_down_ && router_.has_directory();
  if (directory_down_) router_.directory().crash();
}

// Starts the animation of whatever just changed in the tables.
void ShardingStrategies::animate_change() {
  flush_messages(true);
  forget_outcome();
  comparison_.reset();
  for (Side& side : sides_) {
    const ShardedTable::Change& change = side.table->change();
    side.departures = {.count = change.rows, .wait = change.kind == Kind::inserted ? 0ms : 1000ms};
  }
  clock_ = 0ms;
  router_.follow(table().placement());
  send_rows();
  play(now());
}

// Sends one message for each pair of shards that exchange rows.
void ShardingStrategies::send_rows() {
  constexpr std::size_t places = most_shards + 1;
  struct Group {
    std::uint32_t first = 0, end = 0;  // among all rows that move
  };
  std::array<Group, places * places> groups{};
  std::uint32_t number = 0;
  for (std::size_t row = 0; row < table().owners().size(); ++row) {
    const std::size_t from = table().before()[row], to = table().owners()[row];
    if (from == to) continue;
    Group& group = groups[from * places + to];
    if (group.end == 0) group.first = number;
    group.end = ++number;
  }
  for (std::size_t i = 0; i < groups.size(); ++i) {
    const auto [first, end] = groups[i];
    if (end == 0) continue;
    const auto from = static_cast<NodeId>(i / places), to = static_cast<NodeId>(i % places);
    const Milliseconds sent = departures().departs(first);
    send({.from = from == 0 ? router_lane : lane_of(from), .to = lane_of(to), .kind = migrates},
         now() + sent, departures().departs(end - 1) + departures().travel_time - sent);
  }
}

// Adds a message to the script, and returns when it is due.
Microseconds ShardingStrategies::send(Message message, Microseconds sent, Microseconds latency) {
  if (message.is_in_flight()) message.fate = Delivery::arrived;
  message.sent = sent;
  message.due = sent + latency;
  const auto later = [sent](const Message& other) { return other.sent > sent; };
  script_.insert(std::find_if(script_.begin(), script_.end(), later), message);
  return message.due;
}

// Sends and delivers the messages that are due.
void ShardingStrategies::play(Microseconds until) {
  for (Message& message : script_) {
    if (message.number == 0 && message.sent <= until) {
      Message sent = message;
      sent.fate = Delivery::in_flight;
      message.number = record_.send(sent);
    }
    if (message.due <= until) record_.end(message.number, message.fate, message.due);
  }
  std::erase_if(script_, [until](const Message& message) { return message.due <= until; });
}

// Delivers a query's in-flight messages immediately, and cancels its unsent ones.
void ShardingStrategies::flush_messages(bool rows_too) {
  const auto ends = [=](const Message& each) { return rows_too || !moves_rows(each); };
  for (const Message& message : script_) {
    if (ends(message) && message.number != 0) record_.end(message.number, message.fate, now());
  }
  std::erase_if(script_, ends);
}

std::vector<std::size_t> ShardingStrategies::row_counts(int side, bool counts_flying) const {
  std::vector<std::size_t> counts(most_shards + 1);
  const std::uint32_t arrived = landed(side);
  const std::uint32_t departed = counts_flying ? arrived : departures(side).departed(clock_);
  std::uint32_t number = 0;  // among the rows that move
  const auto &before = table(side).before(), &owners = table(side).owners();
  for (std::size_t row = 0; row < owners.size(); ++row) {
    const bool stays = owners[row] == before[row];
    if (stays || number < arrived) {
      ++counts[owners[row]];
    } else if (number >= departed) {
      ++counts[before[row]];
    }
    number += !stays;
  }
  return counts;
}

Milliseconds ShardingStrategies::end_of_moves() const {
  return std::max(departures(0).end(), departures(1).end());
}

void ShardingStrategies::run_query() {
  forget_outcome();
  const Users& users = table().users();
  std::uint32_t row = uniform_below(rng_, users.size());
  // During resharding, a row that is moving makes the more interesting lookup.
  const bool row_moving = query_kind_ == QueryKind::one_key && clock_ < departures().end();
  if (row_moving) row = table().moved_row(row);
  Asked asked{any_query(query_kind_, users, scheme_.column(), row, rng_)};
  asked.route = router_.find(asked.query, table().placement());
  std::vector<NodeId> ids = asked.route.shards;
  if (!ids.empty()) asked.found = asked.query.rows(users);
  asked.both_places = row_moving && table().moved(row) && !ids.empty();
  if (asked.both_places) ids.push_back(table().before()[row]);
  const Microseconds at = asked.over = ask_directory(asked.route, now());
  for (const NodeId id : ids) {
    const bool slow = bernoulli(rng_, slow_share());
    const double ms = slow ? slow_ms : uniform_between(rng_, fast_ms, fast_most_ms);
    const Microseconds there = send({.from = router_lane, .to = lane_of(id), .kind = ask}, at, hop);
    const Microseconds back =
        send({.from = lane_of(id), .to = router_lane, .kind = answers}, there + work_of(ms), hop);
    asked.shards.push_back({id, ms, there, back});
    asked.slowest_ms = std::max(asked.slowest_ms, ms);
    asked.over = std::max(asked.over, back);
  }
  for (const NodeId id : asked.query.asked(table(1).placement())) {
    asked.beside.push_back({id, beside_ms, now() + hop, now() + 2 * hop + work_of(beside_ms)});
  }
  asked_ = std::move(asked);
  play(now());
}

// Scripts the directory lookup, after a detour to the old shard if the cache is stale. Returns when
// the router can query the right shard.
Microseconds ShardingStrategies::ask_directory(const Router::Route& route, Microseconds at) {
  if (!route.lookup || route.lookup->outcome == Lookup::hit) return at;
  const bool down = route.lookup->outcome == Lookup::failed;
  const auto go = [&](int from, int to, std::uint8_t kind, Delivery fate = Delivery::arrived) {
    at = send({.from = from, .to = to, .kind = kind, .fate = fate}, at, hop);
  };
  if (route.believed != 0) {
    go(router_lane, lane_of(route.believed), ask, Delivery::refused);
    go(lane_of(route.believed), router_lane, redirects);
    if (!down && route.lookup->requests == 2) return at;
  }
  go(router_lane, directory_lane, looks_up, down ? Delivery::lost : Delivery::arrived);
  if (!down) go(directory_lane, router_lane, looks_up);
  return at;
}

const ShardingStrategies::Asked::Shard* ShardingStrategies::asked_of(int shard, int side) const {
  if (!asked_) return nullptr;
  for (const Asked::Shard& each : asked_->of(side)) {
    if (static_cast<int>(each.id) == shard) return &each;
  }
  return nullptr;
}

bool ShardingStrategies::moves_rows(const Message& message) {
  return message.kind == migrates;
}

bool ShardingStrategies::query_in_flight() const {
  return !std::all_of(script_.begin(), script_.end(), moves_rows);
}

bool ShardingStrategies::has_remote_join(int side) const {
  return asked_ && asked_->query.kind == QueryKind::join &&
         !asked_->query.joins_by_itself(table(side).placement());
}

bool ShardingStrategies::query_has_filter() const {
  return asked_ && !asked_->failed() && asked_->query.kind != QueryKind::join;
}

bool ShardingStrategies::matches_query(std::uint32_t row) const {
  const UserQuery& query = asked_->query;
  const std::uint32_t value = table().users().value(row, query.column);
  return value >= query.low && value < query.high;
}

// Either side may be the last to respond.
Milliseconds ShardingStrategies::busy_for() const {
  Microseconds end = asked_ ? asked_->over : 0us;
  if (asked_ && !asked_->beside.empty()) end = std::max(end, asked_->beside.back().answered);
  return std::max<Milliseconds>({0ms, end_of_moves() - clock_, ceil_milliseconds(end) - now()});
}

// Queries are brief, and many rows in flight are hard to follow at full speed.
double ShardingStrategies::time_scale() const {
  if (!moving()) return 2;  // the pauses between a design's tests
  if (query_in_flight()) return 0.4;
  return clock_ < departures().end() && departures().count > 20 ? 0.5 : 1;
}

void ShardingStrategies::simulate(Milliseconds time) {
  const Milliseconds left = end_of_moves() - clock_;
  clock_ += std::min(left, time);
  if (left > 0ms && left <= time) {
    const bool inserted = table().change().kind == Kind::inserted;
    record_.mark(now() + left, MarkKind::settled, inserted ? "inserted" : "moved",
                 change_summary());
  }
  const bool asks = query_in_flight();
  play(now() + time);
  if (asks && !query_in_flight()) {
    record_.mark(ceil_milliseconds(asked_->over),
                 asked_->failed() ? MarkKind::lost : MarkKind::settled,
                 asked_->failed() ? "query-failed" : "query-answered",
                 fill(texts::query_told, {{"answer", answer()}}), router_lane);
  }
}

const ShardingStrategies::Comparison& ShardingStrategies::comparison() const {
  if (!comparison_) {
    comparison_ = Comparison{
        compare_methods({seed_, 10'000, zipf_exponent}, scheme_.key, table().placement().shards()),
        compare_keys(table().users(), scheme_, table().placement().shards())};
  }
  return *comparison_;
}

const std::array<double, 6>& ShardingStrategies::fan_out() const {
  if (!fan_out_) {
    Generator rng = Generator{seed_}.split().split();
    fan_out_.emplace();
    for (std::size_t i = 0; i < shards_asked.size(); ++i) {
      (*fan_out_)[i] = slow_queries(slow_share(), shards_asked[i], 5000, rng);
    }
  }
  return *fan_out_;
}

}  // namespace microsims
