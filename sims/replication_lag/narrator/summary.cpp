#include "replication_lag/narrator/summary.hpp"

#include <algorithm>

#include "replication_lag/narrator/captions.hpp"
#include "replication_lag/text_lists.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::replication_lag_sim {

using namespace distributed::replication;
using distributed::simulation::never;
namespace texts = replication_lag_texts;

namespace {

News news_of(const ReplicationLag& site, const WriteRecord& write) {
  const Time known = write.acknowledged_at;
  const auto words = [&](Text sentence) {
    return fill(sentence, {{"comment", site.comment_name(write.number)},
                           {"sent", ms_text(site.ms(write.sent_at))},
                           {"time", known == never ? "" : ms_text(site.ms(known))},
                           {"copies", site.live_copies(write)},
                           {"all", site.live_nodes()}});
  };
  if (site.set().has_returned(write))
    return {Tone::plain, texts::write_returned, texts::returned_because};
  if (known == never) {
    if (write.confirmed ? !site.moving() : site.survived_failover(write))
      return {Tone::plain, texts::no_answer, words(texts::had_by)};
    if (write.lost && !write.confirmed)
      return {Tone::bad, texts::write_is_gone, words(texts::gone_untold)};
    return {Tone::plain, write.confirmed ? texts::done_comes : texts::not_confirmed,
            words(texts::had_by)};
  }
  if (write.lost) return {Tone::bad, texts::write_is_lost, words(texts::lost_though_told)};
  return {Tone::good, texts::confirmed, words(texts::told_at)};
}

News news_of(const ReplicationLag& site, const NodeRead& read) {
  const std::string node = site.name(read.node);
  if (site.is_pending(read))
    return {Tone::plain, texts::waiting, fill(texts::asked, {{"node", node}})};
  if (read.answered_at == never) {
    Text why = site.set().cluster().up(read.node) ? texts::was_lost : texts::is_down;
    return {Tone::bad, texts::no_answer, fill(why, {{"node", node}})};
  }
  const auto out = site.set().outcome(read);
  const auto& writes = site.set().cluster().writes();
  const std::string last = site.comment_name(read.version),
                    time = ms_text(site.ms(read.answered_at));
  const auto without = [&](Text sentence, std::uint32_t missed) {
    return fill(sentence, {{"comment", site.comment_name(missed)},
                           {"sent", ms_text(site.ms(writes[missed - 1].sent_at))},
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
  if (!out.sees_last) return {Tone::plain, texts::was_answered, answer};
  const WriteRecord& own = writes[out.sent - 1];
  if (!own.confirmed && !own.lost && read.node == site.set().leader())
    return {Tone::plain, texts::sees_unacknowledged, answer};
  return {Tone::good, texts::sees_write, answer};
}

}  // namespace

News latest_news(const ReplicationLag& site) {
  const auto& reads = site.set().cluster().reads();
  const WriteRecord* write = site.set().last_own();
  if (write && (reads.empty() || write->sent_at > reads.back().sent_at))
    return news_of(site, *write);
  if (!reads.empty()) return news_of(site, reads.back());
  if (const std::string lost = losses(site); !lost.empty())
    return {Tone::bad, texts::others_lose, lost};
  return {Tone::plain, texts::nothing_yet, texts::all_began};
}

std::string lag_words(const ReplicationLag& site, NodeId node) {
  const SingleLeader& cluster = site.set().cluster();
  if (!cluster.up(node)) return texts::is_off;
  const std::size_t unseen = cluster.unseen(node);
  // A former leader keeps its lost writes until the new leader's log arrives.
  const std::vector<LogEntry>& log = cluster.log(node);
  const auto lost = std::count_if(log.begin(), log.end(), [&](const LogEntry& entry) {
    return cluster.writes()[entry.write - 1].lost;
  });
  if (lost > 0) return fill(texts::has_lost, {{"count", lost}});
  if (unseen == 0) return node == site.set().leader() ? texts::leads : texts::in_step;
  Text words = cluster.lag(node) == 0 ? texts::applies : texts::behind;
  return fill(words,
              {{"time", ReplicationLag::duration_text(cluster.lag_time(node))}, {"count", unseen}});
}

std::string describe_scene(const ReplicationLag& site) {
  const News now = latest_news(site);
  const SingleLeader& cluster = site.set().cluster();
  const bool gave_up = cluster.degraded() && site.mode() == ReplicationMode::semi_synchronous;
  std::string text =
      phrase({fill(texts::situation, {{"head", now.head}, {"words", now.words}}), " ",
              gave_up ? texts::told_after_timeout
                      : texts::mode_descriptions[static_cast<int>(site.mode())],
              " "});
  for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
    const bool leads_now =
        node == site.set().leader() && site.set().failovers() > 0 && cluster.up(node);
    const std::string called =
        leads_now ? fill(texts::now_leads, {{"node", site.name(node)}}) : site.name(node);
    append(text, {fill(texts::position, {{"node", called},
                                         {"position", cluster.log(node).size()},
                                         {"applied", cluster.applied(node)},
                                         {"lag", lag_words(site, node)}}),
                  " "});
  }
  if (const auto cut = site.set().cut_off())
    append(text, {fill(texts::told_cut_off, {{"node", site.name(*cut)}}), " "});
  for (const std::string& words :
       {phone_caption(site).words, ack_count(site).words, losses(site)}) {
    if (!words.empty()) append(text, {as_sentence(words), " "});
  }
  std::vector<Metric> metrics = site.metrics();
  if (site.set().failovers() == 0) {
    std::erase_if(metrics, [](const Metric& metric) { return metric.id == "lostWrites"; });
  }
  return text + metrics_as_sentences(metrics);
}

std::string experiment_findings(const ReplicationLag& site) {
  std::string text = fill(texts::replicas_are_busy,
                          {{"share", percent_text(utilisation(site.set().settings().load()))}});
  if (site.mode() != ReplicationMode::asynchronous) append(text, {" ", texts::study_ignores_mode});
  return text + " " + metrics_as_sentences(site.averages());
}

}  // namespace microsims::replication_lag_sim
