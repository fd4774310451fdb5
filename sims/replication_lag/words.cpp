// The model's output: events, metrics, the state JSON and the text description.

#include <algorithm>
#include <cmath>
#include <span>

#include "replication_lag/model.hpp"
#include "replication_lag/text_lists.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

using namespace distributed::replication;
using distributed::simulation::never, distributed::simulation::to_milliseconds;

namespace texts = replication_lag_texts;

namespace {

constexpr const char* mode_ids[] = {"asynchronous", "semi-synchronous", "synchronous"};

// In the order of ReplicaSetEvent::Kind; the entry for a read covers only fresh reads.
struct EventText {
  MarkKind kind;
  const char* id;
  Text words;
};
constexpr EventText event_texts[] = {{MarkKind::write, "committed", texts::event_committed},
                                     {MarkKind::write, "received", texts::event_received},
                                     {MarkKind::write, "applied", texts::event_applied},
                                     {MarkKind::settled, "answered", texts::event_told},
                                     {MarkKind::settled, "read-answered", texts::event_read},
                                     {MarkKind::elected, "promoted", texts::event_promoted},
                                     {MarkKind::lost, "lost", texts::event_lost},
                                     {MarkKind::lost, "gone", texts::event_gone},
                                     {MarkKind::conflict, "diverged", texts::event_diverged},
                                     {MarkKind::cut, "degraded", texts::event_degraded},
                                     {MarkKind::heal, "restored", texts::event_restored}};

}  // namespace

std::string ReplicationLag::name(NodeId node) const {
  if (node != 0) return fill(texts::replica, {{"number", node}});
  // The name sticks even if the node is promoted again, so that it can still be told apart. It must
  // match the label of the node's toggle, which is how the Messages tab finds its outages.
  return protocol_.failovers() == 0 ? texts::leader : texts::first_leader;
}

Text ReplicationLag::comment_words(std::uint32_t write) const {
  const std::uint32_t number = write - 1;
  if (!protocol_.is_own(write))
    return texts::their_comments[number % std::size(texts::their_comments)];
  return texts::your_comments[(number - ReplicaSet::writes_before) %
                              std::size(texts::your_comments)];
}

std::string ReplicationLag::duration_text(Time duration) {
  return ms_text(std::round(to_milliseconds(duration)));
}

std::string ReplicationLag::initial_of(std::uint32_t write) {
  return std::string(1, static_cast<char>('A' + (write - 1) % 26));
}

std::string ReplicationLag::comment_name(std::uint32_t write) const {
  return fill(protocol_.is_own(write) ? texts::your_comment : texts::their_comment,
              {{"words", comment_words(write)}, {"initial", initial_of(write)}});
}

std::string ReplicationLag::comment_names(const std::vector<std::uint32_t>& writes) const {
  if (writes.size() > 3) {
    return fill(texts::many_comments, {{"count", writes.size()},
                                       {"first", comment_name(writes.front())},
                                       {"last", comment_name(writes.back())}});
  }
  std::vector<std::string> names;
  for (const std::uint32_t write : writes) names.push_back(comment_name(write));
  return list_of(names);
}

std::vector<Lane> ReplicationLag::lanes() const {
  return {{texts::you}, {name(0)}, {name(1)}, {name(2)}, {name(3)}};
}

// A message has no payload, so its comment is the one that the sender got at that instant.
std::string ReplicationLag::arrow_label(const Message& message) const {
  const auto kind = static_cast<DatabaseMessageKind>(message.kind);
  if (kind == DatabaseMessageKind::answer) return texts::phone_saved;
  const double sent_ms = record_.displayed_time(in_milliseconds(message.sent));
  const auto is_send_time = [&](Time at) {
    return at != never && std::abs(ms(at) - sent_ms) < 0.001;
  };
  const auto sender = static_cast<NodeId>(message.from - 1);
  if (kind == DatabaseMessageKind::reply) {
    for (const NodeRead& read : protocol_.cluster().reads()) {
      if (read.node == sender && is_send_time(read.served_at) && protocol_.outcome(read).stale)
        return texts::phone_gone;
    }
  }
  if (kind != DatabaseMessageKind::write && kind != DatabaseMessageKind::data) return {};
  std::string label;
  for (const WriteRecord& write : protocol_.cluster().writes()) {
    if (!is_send_time(kind == DatabaseMessageKind::write ? write.sent_at : write.had_at[sender]))
      continue;
    if (!label.empty()) return {};
    label = comment_name(write.number);
  }
  return label;
}

void ReplicationLag::record_event(Milliseconds at, const ReplicaSetEvent& event) {
  const EventText& how = event_texts[event.kind];
  const bool is_read = event.kind == ReplicaSetEvent::read;
  const bool of_client = is_read || event.kind == ReplicaSetEvent::answered;
  const int lane = of_client ? 0 : static_cast<int>(event.node) + 1;
  const std::string node = name(event.node);
  if (is_read) {
    const NodeRead& read = protocol_.cluster().reads()[event.write - 1];
    load_page(read);
    const auto out = protocol_.outcome(read);
    const auto bad = [&](const char* id, Text words, std::uint32_t missed) {
      record_.mark(at, MarkKind::conflict, id,
                   fill(words, {{"node", node}, {"comment", comment_name(missed)}}), lane);
    };
    if (out.stale) return bad("stale-read", texts::event_stale, out.own);
    if (out.backwards) return bad("read-backwards", texts::event_backwards, out.seen);
    if (out.early) return bad("early-read", texts::event_early, out.sent);
    return record_.mark(at, how.kind, how.id,
                        fill(how.words, {{"node", node}, {"last", comment_name(read.version)}}),
                        lane);
  }
  const std::string comments = comment_names(event.write ? std::vector{event.write} : event.writes);
  record_.mark(at, how.kind, how.id, fill(how.words, {{"node", node}, {"comments", comments}}),
               lane);
}

std::string ReplicationLag::lag_words(NodeId node) const {
  const SingleLeader& cluster = protocol_.cluster();
  if (!cluster.up(node)) return texts::is_off;
  const std::size_t unseen = cluster.unseen(node);
  // A former leader keeps its lost writes until the new leader's log arrives.
  const std::vector<LogEntry>& log = cluster.log(node);
  const auto lost = std::count_if(log.begin(), log.end(), [&](const LogEntry& entry) {
    return is_lost(cluster.writes()[entry.write - 1]);
  });
  if (lost > 0) return fill(texts::has_lost, {{"count", lost}});
  if (unseen == 0) return node == protocol_.leader() ? texts::leads : texts::in_step;
  Text words = cluster.lag(node) == 0 ? texts::applies : texts::behind;
  return fill(words, {{"time", duration_text(cluster.lag_time(node))}, {"count", unseen}});
}

ReplicationLag::Caption ReplicationLag::node_caption(NodeId node) const {
  const SingleLeader& cluster = protocol_.cluster();
  if (!cluster.up(node)) return {texts::is_off, Tone::bad};
  if (protocol_.cut_off() == node) return {texts::is_cut_off, Tone::bad};
  if (holds_read(node)) return {texts::holds_read};
  if (node == protocol_.leader()) {
    if (cluster.degraded()) return {texts::gave_up_waiting};
    if (protocol_.failovers() > 0) return {texts::new_leader};
    return {texts::mode_captions[static_cast<int>(settings_.mode)]};
  }
  const auto& log = cluster.log(node);
  if (!log.empty() && is_lost(cluster.writes()[log.back().write - 1]))
    return {texts::has_diverged, Tone::bad};
  if (cluster.unseen(node) == 0) return {texts::in_step};
  // Under heavy traffic, this caption would flicker.
  if (cluster.lag(node) == 0 && !has_visitor_writes()) return {texts::is_applying};
  // The clock stops for a held log, so a lag in milliseconds would mean nothing.
  if (is_holding()) return {texts::is_behind};
  return {fill(texts::lag, {{"time", duration_text(cluster.lag_time(node))}})};
}

// A replica's latest ACK is for the user's write only if no other visitor is writing.
ReplicationLag::Caption ReplicationLag::ack_count() const {
  const WriteRecord* own = protocol_.last_own();
  const NodeId leader = protocol_.leader();
  if (!own || own->lost || !own->had(leader) || acks_needed() == 0 || has_visitor_writes())
    return {};
  if (survived_failover(*own)) return {};  // the new leader owes the user no answer
  bool has_acked[nodes]{};
  for (const Message& message : record_.messages()) {
    if (message.kind != static_cast<int>(DatabaseMessageKind::ack)) continue;
    const auto node = static_cast<NodeId>(message.from - 1);
    has_acked[node] =
        own->had(node) && message.to == lane_of(leader, node) && message.fate == Delivery::arrived;
  }
  const int count =
      std::min(acks_needed(), static_cast<int>(std::count(has_acked, has_acked + nodes, true)));
  if (own->confirmed && count < acks_needed()) return {};  // in another mode
  return {fill(texts::ack_count, {{"count", count}, {"needed", acks_needed()}}),
          own->confirmed ? Tone::good : Tone::plain};
}

bool ReplicationLag::is_in_a_log(std::uint32_t write) const {
  for (NodeId node = 0; node < nodes; ++node) {
    for (const LogEntry& entry : protocol_.cluster().log(node)) {
      if (entry.write == write) return true;
    }
  }
  return false;
}

std::string ReplicationLag::losses() const {
  auto lost = protocol_.lost();
  std::erase_if(lost, [this](std::uint32_t write) {
    return !is_lost(protocol_.cluster().writes()[write - 1]);
  });
  auto dropped = protocol_.diverged();
  // One node may have dropped what another still has.
  std::erase_if(dropped, [this](std::uint32_t write) { return is_in_a_log(write); });
  if (lost.empty() && dropped.empty()) return {};
  const auto describe_with = [this](Text words, const std::vector<std::uint32_t>& writes) {
    return fill(words, {{"comments", comment_names(writes)}});
  };
  if (lost == dropped) return describe_with(texts::lost_and_diverged, lost);
  if (dropped.empty()) return describe_with(texts::confirmed_but_lost, lost);
  if (lost.empty()) return describe_with(texts::diverged, dropped);
  return fill(texts::two_losses, {{"lost", describe_with(texts::confirmed_but_lost, lost)},
                                  {"dropped", describe_with(texts::diverged, dropped)}});
}

std::vector<Metric> ReplicationLag::metrics() const {
  Metric waited{"writeLatency", texts::write_latency, {}, milliseconds_unit};
  const WriteRecord* own = protocol_.last_own();
  if (own && own->latency() != never) waited.value = to_milliseconds(own->latency());
  waited.expected = protocol_.latency_by_law();
  const Metric behind{"furthestMs",
                      texts::furthest_behind,
                      to_milliseconds(protocol_.furthest_behind()),
                      {milliseconds_unit.name, 1, 0}};
  const auto count = [](const char* id, Text label, double value) {
    return Metric{id, label, value, plain_number, {}, value > 0 ? Tone::bad : Tone::plain};
  };
  Metric lost = count("lostWrites", texts::lost_writes, double(protocol_.lost_last()));
  lost.expected = protocol_.lost_by_law();
  const int stale = protocol_.reads_that_are(&ReplicaSet::Outcome::stale);
  const int backwards = protocol_.reads_that_are(&ReplicaSet::Outcome::backwards);
  return {waited, behind, count("staleReads", texts::stale_reads, stale),
          count("backwardReads", texts::backward_reads, backwards), lost};
}

void ReplicationLag::state(Json& json) const {
  const SingleLeader& cluster = protocol_.cluster();
  json.member("mode", mode_ids[static_cast<int>(settings_.mode)]);
  json.member("degraded", cluster.degraded());
  json.member("leader", id(protocol_.leader()));
  json.member("clockMs", ms(protocol_.now()));
  constexpr NodeId each_node[] = {0, 1, 2, 3};
  json.objects("nodes", each_node, [&](NodeId node) {
    json.member("id", id(node));
    json.member("role", node == protocol_.leader() ? "leader" : "replica");
    json.member("up", cluster.up(node));
    json.member("position", cluster.log(node).size());
    json.member("applied", cluster.applied(node));
    json.member("lagMs", to_milliseconds(cluster.lag_time(node)));
    json.member("lagWrites", cluster.unseen(node));
  });
  const auto instant = [&](Time at) { return at == never ? std::nullopt : std::optional{ms(at)}; };
  const auto writes = std::span(cluster.writes()).subspan(ReplicaSet::writes_before);
  json.objects("writes", writes, [&](const WriteRecord& write) {
    json.member("version", write.number);
    json.member("own", protocol_.is_own(write.number));
    json.member("sentAt", ms(write.sent_at));
    json.member("answeredAt", instant(write.acknowledged_at));
    json.member("copies", write.lost ? 0 : write.copies(protocol_.now()));
  });
  json.objects("reads", protocol_.answered_reads(), [&](const NodeRead* read) {
    const auto out = protocol_.outcome(*read);
    json.member("version", read->version);
    json.member("from", id(read->node));
    json.member("ownLatest", out.own);
    json.member("stale", out.stale);
    json.member("backwards", out.backwards);
    json.member("answeredAt", ms(read->answered_at));
  });
  json.member("lost", protocol_.lost());
  json.member("diverged", protocol_.diverged());
  write_metrics(json, metrics());
}

News ReplicationLag::news() const {
  const auto& reads = protocol_.cluster().reads();
  const WriteRecord* write = protocol_.last_own();
  if (reads.empty() || (write && write->sent_at > reads.back().sent_at)) {
    if (write) return news_of(*write);
    if (const std::string lost = losses(); !lost.empty())
      return {Tone::bad, texts::others_lose, lost};
    return {Tone::plain, texts::nothing_yet, texts::all_began};
  }
  return news_of(reads.back());
}

int ReplicationLag::live_copies(const WriteRecord& write) const {
  int holders = 0;
  for (NodeId node = 0; node < nodes; ++node) {
    holders += protocol_.cluster().up(node) && write.had(node);
  }
  return holders;
}

News ReplicationLag::news_of(const WriteRecord& write) const {
  const Time known = write.acknowledged_at;
  const auto words = [&](Text sentence) {
    return fill(sentence, {{"comment", comment_name(write.number)},
                           {"sent", ms_text(ms(write.sent_at))},
                           {"time", known == never ? "" : ms_text(ms(known))},
                           {"copies", live_copies(write)},
                           {"all", live_nodes()}});
  };
  if (write.lost && !is_lost(write))
    return {Tone::plain, texts::write_returned, texts::returned_because};
  if (known == never) {
    if (!write.confirmed && survived_failover(write))
      return {Tone::plain, texts::no_answer, words(texts::had_by)};
    if (write.lost && !write.confirmed)
      return {Tone::bad, texts::write_is_gone, words(texts::gone_untold)};
    return {Tone::plain, write.confirmed ? texts::done_comes : texts::not_confirmed,
            words(texts::had_by)};
  }
  if (write.lost) return {Tone::bad, texts::write_is_lost, words(texts::lost_though_told)};
  return {Tone::good, texts::confirmed, words(texts::told_at)};
}

News ReplicationLag::news_of(const NodeRead& read) const {
  const std::string node = name(read.node);
  if (is_pending(read)) return {Tone::plain, texts::waiting, fill(texts::asked, {{"node", node}})};
  if (read.answered_at == never) {
    Text why = protocol_.cluster().up(read.node) ? texts::was_lost : texts::is_down;
    return {Tone::bad, texts::no_answer, fill(why, {{"node", node}})};
  }
  const auto out = protocol_.outcome(read);
  const auto& writes = protocol_.cluster().writes();
  const std::string last = comment_name(read.version), time = ms_text(ms(read.answered_at));
  const auto without = [&](Text sentence, std::uint32_t missed) {
    return fill(sentence, {{"comment", comment_name(missed)},
                           {"sent", ms_text(ms(writes[missed - 1].sent_at))},
                           {"node", node},
                           {"last", last},
                           {"time", time}});
  };
  if (out.stale) {
    return {Tone::bad, writes[out.own - 1].lost ? texts::write_is_lost : texts::stale_read,
            without(texts::answered_without, out.own)};
  }
  if (out.backwards) return {Tone::bad, texts::back_in_time, without(texts::had_read, out.seen)};
  if (out.early) return {Tone::bad, texts::early_read, without(texts::answered_without, out.sent)};
  const std::string answer =
      fill(texts::answered, {{"node", node}, {"last", last}, {"time", time}});
  if (saw_unacknowledged(read)) return {Tone::plain, texts::sees_unacknowledged, answer};
  if (out.sees_last) return {Tone::good, texts::sees_write, answer};
  return {Tone::plain, texts::was_answered, answer};
}

std::string ReplicationLag::describe() const {
  const News now = news();
  const SingleLeader& cluster = protocol_.cluster();
  const bool gave_up = cluster.degraded() && settings_.mode == ReplicationMode::semi_synchronous;
  std::string text =
      phrase({fill(texts::situation, {{"head", now.head}, {"words", now.words}}), " ",
              gave_up ? texts::told_after_timeout
                      : texts::mode_descriptions[static_cast<int>(settings_.mode)],
              " "});
  for (NodeId node = 0; node < nodes; ++node) {
    const bool leads_now =
        node == protocol_.leader() && protocol_.failovers() > 0 && cluster.up(node);
    const std::string called =
        leads_now ? fill(texts::now_leads, {{"node", name(node)}}) : name(node);
    append(text, {fill(texts::position, {{"node", called},
                                         {"position", cluster.log(node).size()},
                                         {"applied", cluster.applied(node)},
                                         {"lag", lag_words(node)}}),
                  " "});
  }
  if (const auto cut = protocol_.cut_off())
    append(text, {fill(texts::told_cut_off, {{"node", name(*cut)}}), " "});
  for (const std::string& words : {phone_caption().words, ack_count().words, losses()}) {
    if (!words.empty()) append(text, {as_sentence(words), " "});
  }
  std::vector<Metric> metrics = this->metrics();
  if (protocol_.failovers() == 0) {
    std::erase_if(metrics, [](const Metric& metric) { return metric.id == "lostWrites"; });
  }
  return text + metrics_as_sentences(metrics);
}

std::vector<Metric> ReplicationLag::averages() const {
  const LagStudy& study = this->study();
  constexpr Unit ms{milliseconds_unit.name, 1000, 0}, writes{stage_texts::unit_writes, 1, 1};
  const Metric lost{"meanLoss", texts::mean_loss, study.mean_loss, writes, study.mean_loss_law};
  if (!study.steady) return {lost};
  const SessionTrial &plain = study.trials[0], &waits = study.trials[3];
  return {lost,
          {"meanLag", texts::mean_lag, study.mean_lag, ms, study.mean_lag_law},
          {"missed", texts::missed, plain.missed, percent_unit, study.missed_law},
          {"wait", texts::position_wait, waits.mean_wait, ms, study.wait_law}};
}

std::string ReplicationLag::describe_experiments() const {
  std::string text = fill(texts::replicas_are_busy,
                          {{"share", percent_text(utilisation(protocol_.settings().load()))}});
  if (settings_.mode != ReplicationMode::asynchronous)
    append(text, {" ", texts::study_ignores_mode});
  return text + " " + metrics_as_sentences(averages());
}

}  // namespace microsims
