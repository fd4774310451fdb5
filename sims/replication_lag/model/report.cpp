// The model's output: names, events, metrics and state().

#include <cmath>
#include <span>

#include "replication_lag/model/model.hpp"
#include "replication_lag/text_lists.hpp"
#include "stage/model/words.hpp"

namespace microsims {

using namespace distributed::replication;
using distributed::simulation::never, distributed::simulation::to_milliseconds;

namespace texts = replication_lag_texts;

namespace {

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
  if (event.kind == ReplicaSetEvent::promoted) last_move_.has_failed_over = true;
  if (event.kind == ReplicaSetEvent::diverged) last_move_.diverged = event.node;
  const std::string comments = comment_names(event.write ? std::vector{event.write} : event.writes);
  record_.mark(at, how.kind, how.id, fill(how.words, {{"node", node}, {"comments", comments}}),
               lane);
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
  Metric lost = count_metric("lostWrites", texts::lost_writes, double(protocol_.lost_last()), true);
  lost.expected = protocol_.lost_by_law();
  const int stale = protocol_.reads_that_are(&ReplicaSet::Outcome::stale);
  const int backwards = protocol_.reads_that_are(&ReplicaSet::Outcome::backwards);
  return {waited, behind, count_metric("staleReads", texts::stale_reads, stale, true),
          count_metric("backwardReads", texts::backward_reads, backwards, true), lost};
}

void ReplicationLag::state(Json& json) const {
  const SingleLeader& cluster = protocol_.cluster();
  json.member("mode", std::get<std::string>(controls().find("mode")->value()));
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

}  // namespace microsims
