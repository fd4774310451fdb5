#include "consistency_levels/narrator/summary.hpp"

#include "consistency_levels/model/diagnosis.hpp"
#include "consistency_levels/text_lists.hpp"
#include "stage/model/words.hpp"

namespace microsims::levels_sim {
namespace {

namespace t = consistency_levels_texts;

// Adds a period and a space, unless the sentence is empty.
std::string with_full_stop(const std::string& words) {
  return words.empty() ? "" : fill(t::full_stop, {{"sentence", words}}) + " ";
}

}  // namespace

// Reports whether the client that read last saw its own latest write.
News news_in(const ConsistencyLevels& model) {
  const StoreCall *own = nullptr, *read = nullptr;
  for (const StoreCall& call : model.store().calls()) {
    if (call.kind == Operation::read && call.answered()) read = &call;
  }
  if (!read) return {Tone::plain, t::question, t::copies};
  for (const StoreCall& call : model.store().calls()) {
    const bool counts = call.client == read->client && call.key == read->key && &call < read;
    if (counts && call.kind == Operation::write) own = &call;
  }
  if (own && model.store().is_newer(own->write, read->write) &&
      !model.live().is(rung("read-your-writes"))) {
    return {Tone::bad, t::no, model.live().witness};
  }
  if (model.live().broken > 0)
    return {Tone::bad, ConsistencyLevels::verdict(model.live()), model.live().witness};
  if (own) {
    return {Tone::good, t::yes,
            fill(t::read_it, {{"name", t::people[ConsistencyLevels::client_of(*read)]},
                              {"post", model.name_of_post(read->write, read->key)},
                              {"node", read->node + 1},
                              {"time", time_taken(*read)}})};
  }
  return {Tone::good, ConsistencyLevels::verdict(model.live())};
}

std::string describe_scene(const ConsistencyLevels& model) {
  const News news = news_in(model);
  std::string text = model.live().has_read() ? with_full_stop(news.head) : news.head + " ";
  text += with_full_stop(news.words);
  if (news.head != ConsistencyLevels::verdict(model.live()))
    text += with_full_stop(ConsistencyLevels::verdict(model.live()));
  if (news.words != model.live().witness) text += with_full_stop(model.live().witness);
  const auto say = [&text](Text sentence, NamedValues values) {
    append(text, {fill(sentence, values), " "});
  };
  if (!model.live().witness.empty()) say(t::numbers_are_posts, {});
  const auto remark = [&say](std::string_view name, Text words) {
    if (!words.empty()) say(t::describe_remark, {{"name", name}, {"remark", words}});
  };
  const Remark stamp = verdict_on(model), reason = reason_in(model);
  remark(t::people[stamp.at], stamp.words);
  if (!model.store().calls().empty()) remark(node_name(static_cast<int>(reason.at)), reason.words);
  for (NodeId client = 0; client < ConsistencyLevels::clients; ++client) {
    const ConsistencyLevels::Feed feed = model.feed(client);
    if (!feed.last) continue;
    const StoreCall* known = feed.known[feed.last->key];
    say(t::describe_client, {{"name", t::people[client]},
                             {"post", model.name_of_post(known ? known->write : 0, feed.last->key)},
                             {"status", feed.status}});
    remark(t::people[client], seen_list_of(model, client));
  }
  for (NodeId node = 0; node < ConsistencyLevels::nodes; ++node) {
    say(t::describe_node,
        {{"node", node + 1},
         {"post", model.name_of_post(model.store().latest(node, model.key()), model.key())}});
  }
  if (model.cut()) say(t::is_cut, {});
  say(t::served, {{"level", model.level().label}});
  return text + metrics_as_sentences(model.metrics());
}

std::string experiment_findings(const ConsistencyLevels& model) {
  std::vector<std::string> counts;
  for (std::size_t reader = 0; reader < 6; ++reader) {
    int possible = 0;
    for (const int count : ConsistencyLevels::scores(reader)) possible += count > 0;
    counts.push_back(fill(t::told_score, {{"reader", t::readers[reader]}, {"count", possible}}));
  }
  std::string text;
  for (const ConsistencyLevels::Cost& cost : model.costs(model.node())) {
    append(text,
           {fill(t::describe_cost, {{"level", cost.level},
                                    {"write", ms_text(cost.write_ms)},
                                    {"read", ms_text(cost.read_ms)},
                                    {"outcome", cost.is_available ? t::answers : t::would_wait}}),
            " "});
  }
  return phrase({text, fill(t::to_change, {{"verdict", ConsistencyLevels::verdict(model.draft())}}),
                 " ", with_full_stop(model.draft_words()),
                 fill(t::told_scores, {{"list", list_of(counts)}})});
}

}  // namespace microsims::levels_sim
