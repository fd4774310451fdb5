// What Consistency Levels tells: events, facts, state, sentences.

#include "stage/model/words.hpp"

#include <algorithm>

#include "consistency_levels/model.hpp"
#include "consistency_levels/text_lists.hpp"

namespace microsims {

using namespace distributed::replication;
using distributed::simulation::to_milliseconds;

namespace t = consistency_levels_texts;

namespace {

constexpr const char* client_ids[] = {"a", "b", "c"};
constexpr const char* letters[] = {"A", "B", "C"};
constexpr std::size_t chain = rung("pram") + 1;  // of levels that imply each other
constexpr Unit whole_milliseconds{"ms", 1, 0};

}  // namespace

std::string time_taken(const StoreCall& call) {
  return ms_text(to_milliseconds(call.answered_at - call.sent_at));
}

std::vector<Lane> ConsistencyLevels::lanes() const {
  std::vector<Lane> names;
  for (const char* letter : letters) names.push_back({fill(t::client_name, {{"client", letter}})});
  return lanes_of(names, nodes);
}

void ConsistencyLevels::note_answer(Milliseconds at, const StoreCall& call) {
  const NodeId client = call.client - nodes;
  const bool writes = call.kind == Operation::write;
  record_.mark(at, MarkKind::settled, writes ? "written" : "was-read",
               fill(writes ? t::wrote_in : t::read_in, {{"client", letters[client]},
                                                        {"value", call.write},
                                                        {"node", call.node + 1},
                                                        {"time", time_taken(call)}}),
               static_cast<int>(client));
}

void ConsistencyLevels::note_broken(Milliseconds at, unsigned held) {
  std::vector<std::string> names;
  for (std::size_t level = 0; level < rung_count; ++level) {
    if ((held >> level & 1) != 0 && !live_.is(level)) names.emplace_back(rungs[level].id);
  }
  record_.mark(at, MarkKind::conflict, "level-broken",
               fill(t::no_longer, {{"levels", list_of(names)}, {"witness", live_.witness}}));
}

std::string ConsistencyLevels::last_words(NodeId client) const {
  for (std::size_t place = protocol_.calls().size(); place-- > 0;) {
    const StoreCall& call = protocol_.calls()[place];
    if (call.client != nodes + client) continue;
    const bool writes = call.kind == Operation::write;
    if (call.answered()) return fill(writes ? t::wrote : t::did_read, {{"value", call.write}});
    return writes ? fill(t::writes, {{"value", call.write}}) : t::is_reading;
  }
  return {};
}

std::string Judged::told(std::size_t level, const std::vector<std::size_t>& by) const {
  std::string what = translated_witness(history, by, [](const char* english, NamedValues values) {
    return microsims::fill(english, values);
  });
  if (level != rung("eventual") || quiet == Operation::none) return what;
  if (by.size() == 2 && history[by[0]].kind == Operation::read) {
    return fill(t::differ, {{"a", history[by[0]].value}, {"b", history[by[1]].value}});
  }
  return by.size() == 1 ? what : fill(t::at_rest, {{"what", what}});
}

std::string Judged::why_not(std::size_t level) const {
  return told(level, what_breaks(level));
}

std::string ConsistencyLevels::verdict(const Judged& judged) {
  if (!judged.has_read()) return t::nothing_yet;
  if (judged.holds == all_rungs) return t::linearizable;
  for (std::size_t level = 1; level < chain; ++level) {
    if (judged.is(level) && judged.is(rung("eventual"))) {
      return fill(t::but_not, {{"level", rungs[level].name}, {"stronger", rungs[level - 1].id}});
    }
  }
  std::vector<std::string> names;
  for (std::size_t level = chain; level < rung_count; ++level) {
    if (!judged.is(level)) names.push_back(rungs[level].name);
  }
  return fill(t::broken, {{"levels", list_of(names)}});
}

std::string ConsistencyLevels::draft_words() const {
  if (!changed_ || !draft_.history.empty()) return draft_.witness;
  const auto name = [](int level) { return rungs[static_cast<std::size_t>(level - 1)].name; };
  return fill(t::none,
              {{"level", name(is_)}, {"other", is_ == is_not_ ? t::itself : name(is_not_)}});
}

bool ConsistencyLevels::promises(std::size_t level) const {
  return rungs[level].promised_by.find(this->level().id) != std::string_view::npos;
}

// Of the client that read last: whether it saw its own last write before that.
News ConsistencyLevels::news() const {
  if (!live_.has_read()) {
    return {Tone::plain, t::question, level_ == Service::causal ? t::causal_adds : t::copies};
  }
  const StoreCall *own = nullptr, *read = nullptr;
  for (const StoreCall& call : protocol_.calls()) {
    if (call.kind == Operation::read && call.answered()) read = &call;
  }
  for (const StoreCall& call : protocol_.calls()) {
    const bool counts = call.client == read->client && call.key == read->key && &call < read;
    if (counts && call.kind == Operation::write) own = &call;
  }
  const char* name = letters[read->client - nodes];
  if (own && protocol_.is_newer(own->write, read->write) && !live_.is(rung("read-your-writes"))) {
    return {
        Tone::bad, t::no,
        fill(t::read_after, {{"client", name}, {"read", read->write}, {"written", own->write}})};
  }
  if (live_.broken > 0) return {Tone::bad, verdict(live_), live_.witness};
  if (own) {
    return {Tone::good, t::yes,
            fill(t::read_it, {{"client", name},
                              {"written", own->write},
                              {"read", read->write},
                              {"node", read->node + 1},
                              {"time", time_taken(*read)}})};
  }
  return {Tone::good, verdict(live_)};
}

std::vector<Fact> ConsistencyLevels::facts() const {
  Fact took{"latency", t::latency, {}, whole_milliseconds};
  Fact alone{"answersAlone", t::during_cut, {}, {.yes = t::answers, .no = t::would_wait}};
  if (!protocol_.calls().empty()) {
    const StoreCall& call = protocol_.calls().back();
    if (call.answered()) took.value = to_milliseconds(call.answered_at - call.sent_at);
    alone.value = answers_alone_ ? 1 : 0;
    alone.tone = answers_alone_ ? Tone::good : Tone::bad;
  }
  return {took, alone};
}

void ConsistencyLevels::state(Json& json) const {
  const auto write_levels = [&json](const Judged& judged) {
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
    write_levels(draft_);
  });
  write_facts(json, facts());
}

std::string ConsistencyLevels::describe() const {
  const News news = this->news();
  std::string text = phrase({news.head, live_.has_read() ? ". " : " "});
  for (NodeId client = 0; client < clients; ++client) {
    const std::string last = last_words(client);
    if (last.empty()) continue;
    append(text, {fill(t::said, {{"client", letters[client]}, {"last", last}}),
                  free(client) ? ". " : " "});
  }
  if (news.head != verdict(live_)) append(text, {verdict(live_), ". "});
  if (!live_.witness.empty()) append(text, {live_.witness, ". "});
  std::vector<std::string> values;
  for (NodeId node = 0; node < nodes; ++node) values.push_back(phrase({protocol_.latest(node)}));
  text += fill(t::nodes_have, {{"values", list_of(values)}});
  if (cut_) text += t::is_cut;
  text += fill(t::served, {{"level", level().label}});
  return text + facts_in_words(facts());
}

std::string ConsistencyLevels::explored() const {
  std::string text = fill(t::to_change, {{"verdict", verdict(draft_)}});
  if (!draft_words().empty()) append(text, {draft_words(), ". "});
  text += t::scores;
  for (std::size_t reader = 0; reader < 6; ++reader) {
    int possible = 0;
    for (const int count : scores(reader)) possible += count > 0;
    append(text, {reader > 0 ? ", " : "", t::readers[reader], " ", possible});
  }
  return text + ".";
}

}  // namespace microsims
