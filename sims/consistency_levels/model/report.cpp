// Names, events, metrics and state().

#include "stage/model/words.hpp"

#include <algorithm>

#include "consistency_levels/model/model.hpp"
#include "consistency_levels/text_lists.hpp"

namespace microsims {

using namespace distributed::replication;
using distributed::simulation::to_milliseconds;

namespace t = consistency_levels_texts;

namespace {

constexpr const char* client_ids[] = {"a", "b", "c"};
constexpr std::size_t chain = rung("pram") + 1;  // each of these levels implies the next
constexpr Unit whole_milliseconds{milliseconds_unit.name, 1, 0};

}  // namespace

std::string time_taken(const StoreCall& call) {
  return ms_text(to_milliseconds(call.answered_at - call.sent_at));
}

std::size_t ConsistencyLevels::number_of(std::uint32_t write, std::uint32_t key) const {
  const auto& calls = protocol_.calls();
  return static_cast<std::size_t>(
      std::count_if(calls.begin(), calls.end(), [&](const StoreCall& call) {
        return call.kind == Operation::write && call.key == key && call.write <= write;
      }));
}

std::string ConsistencyLevels::name_of_post(std::uint32_t write, std::uint32_t key) const {
  if (write == 0) return key == 0 ? t::no_post : t::no_reply;
  return fill(key == 0 ? t::post : t::reply, {{"number", number_of(write, key)}});
}

std::vector<Lane> ConsistencyLevels::lanes() const {
  std::vector<Lane> names;
  for (const Text name : t::people) names.push_back({name});
  return lanes_of(names, nodes);
}

// The three kinds of response get the same distinct names that they have in the scene.
std::vector<MessageKind> ConsistencyLevels::message_kinds() const {
  std::vector<MessageKind> kinds = database_message_kinds();
  kinds[static_cast<std::size_t>(DatabaseMessageKind::ack)].label = t::message_ack;
  kinds[static_cast<std::size_t>(DatabaseMessageKind::answer)].label = t::message_done;
  kinds[static_cast<std::size_t>(DatabaseMessageKind::reply)].label = t::message_value;
  return kinds;
}

// An update says which write it carries, and the response to a read says what it found.
std::string ConsistencyLevels::arrow_label(const Message& message) const {
  const auto kind = static_cast<DatabaseMessageKind>(message.kind);
  if (kind == DatabaseMessageKind::data) {
    const auto carried = key_sent_by(static_cast<NodeId>(message.from) - clients);
    if (!carried) return {};
    return *carried == 0 ? t::message_post : t::message_reply;
  }
  if (kind != DatabaseMessageKind::reply) return {};
  const double sent = record_.displayed_time(in_milliseconds(message.sent));
  for (const StoreCall& read : protocol_.calls()) {
    if (static_cast<int>(client_of(read)) != message.to || !read.answered()) continue;
    if (sent < to_milliseconds(read.answered_at)) return name_of_post(read.write, read.key);
  }
  return {};
}

void ConsistencyLevels::record_response(Milliseconds at, const StoreCall& call) {
  const NodeId client = call.client - nodes;
  last_event_ = {.kind = LastEvent::response, .to = client};
  const bool writes = call.kind == Operation::write;
  record_.mark(at, MarkKind::settled, writes ? "written" : "was-read",
               fill(writes           ? t::event_posted
                    : call.write > 0 ? t::event_loaded
                                     : t::event_loaded_nothing,
                    {{"name", t::people[client]},
                     {"post", name_of_post(call.write, call.key)},
                     {"node", call.node + 1},
                     {"time", time_taken(call)}}),
               static_cast<int>(client));
}

void ConsistencyLevels::record_violation(Milliseconds at, unsigned held) {
  std::vector<std::string> names;
  for (std::size_t level = 0; level < rung_count; ++level) {
    if ((held >> level & 1) != 0 && !live_.is(level)) names.push_back(rungs[level].name);
  }
  record_.mark(at, MarkKind::conflict, "level-broken",
               fill(t::event_broken, {{"levels", list_of(names)}}));
}

ConsistencyLevels::Feed ConsistencyLevels::feed(NodeId client) const {
  Feed feed;
  for (const StoreCall& call : protocol_.calls()) {
    if (client_of(call) != client) continue;
    feed.last = &call;
    if (call.answered() || call.kind == Operation::write) feed.known[call.key] = &call;
  }
  if (!feed.last) return feed;
  const bool writes = feed.last->kind == Operation::write;
  feed.status = feed.last->answered()
                    ? fill(writes ? t::posted : t::loaded, {{"time", time_taken(*feed.last)}})
                    : std::string{writes ? t::posting : t::loading};
  return feed;
}

std::string ConsistencyLevels::verdict(const CheckedHistory& judged) {
  if (!judged.has_read()) return t::nothing_yet;
  if (judged.holds == all_rungs) return t::linearizable;
  for (std::size_t level = 1; level < chain; ++level) {
    if (judged.is(level) && judged.is(rung("eventual"))) {
      return fill(t::but_not, {{"level", rungs[level].name}, {"stronger", rungs[level - 1].name}});
    }
  }
  std::vector<std::string> names;
  for (std::size_t level = chain; level < rung_count; ++level) {
    if (!judged.is(level)) names.push_back(rungs[level].name);
  }
  return fill(t::broken, {{"levels", list_of(names)}});
}

std::string ConsistencyLevels::draft_words() const {
  if (!is_draft_edited_ || !draft_.history.empty()) return draft().witness;
  const auto name = [](int level) { return rungs[static_cast<std::size_t>(level - 1)].name; };
  return fill(is_ == is_not_ ? t::none_itself : t::none,
              {{"level", name(is_)}, {"other", name(is_not_)}});
}

bool ConsistencyLevels::promises(std::size_t level) const {
  return rungs[level].promised_by.find(this->level().id) != std::string_view::npos;
}

std::vector<Metric> ConsistencyLevels::metrics() const {
  Metric took{"latency", t::latency, {}, whole_milliseconds};
  Metric alone{"answersAlone", t::during_cut, {}, {.yes = t::answers, .no = t::would_wait}};
  if (!protocol_.calls().empty()) {
    const StoreCall& call = protocol_.calls().back();
    if (call.answered()) took.value = to_milliseconds(call.answered_at - call.sent_at);
    alone.value = answers_alone_ ? 1 : 0;
    alone.tone = answers_alone_ ? Tone::good : Tone::bad;
  }
  return {took, alone};
}

void ConsistencyLevels::state(Json& json) const {
  const auto write_levels = [&json](const CheckedHistory& judged) {
    json.key("levels").object([&] {
      for (std::size_t level = 0; level < rung_count; ++level) {
        json.member(rungs[level].id, judged.is(level));
      }
    });
    json.member("witness", judged.witness.empty() ? std::nullopt : std::optional{judged.witness});
  };
  json.member("level", level().id);
  json.key("nodes").array([&] {
    for (NodeId node = 0; node < nodes; ++node) {
      json.object([&] {
        json.member("id", node_id(static_cast<int>(node)));
        json.member("value", protocol_.latest(node));
      });
    }
  });
  json.objects("history", protocol_.calls(), [&](const StoreCall& call) {
    json.member("client", client_ids[call.client - nodes]);
    json.member("kind", call.kind == Operation::write ? "write" : "read");
    json.member("register", call.key);
    const bool known = call.answered() || call.kind == Operation::write;
    json.member("value", known ? std::optional{call.write} : std::nullopt);
    json.member("node", node_id(static_cast<int>(call.node)));
    json.member("call", to_milliseconds(call.sent_at));
    json.member("answer",
                call.answered() ? std::optional{to_milliseconds(call.answered_at)} : std::nullopt);
  });
  write_levels(live_);
  json.key("draft").object([&] {
    json.member("operations", draft_.history.size());
    write_levels(draft());
  });
  write_metrics(json, metrics());
}

}  // namespace microsims
