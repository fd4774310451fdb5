// What the phone shows: the latest page it loaded, plus the comments it has sent since.

#include <algorithm>

#include "replication_lag/model.hpp"
#include "replication_lag/texts.hpp"

namespace microsims {

using namespace distributed::replication;
using distributed::simulation::never;
namespace texts = replication_lag_texts;

void ReplicationLag::load_page(const NodeRead& read) {
  loaded_ = read.number;
  loaded_comments_.clear();
  for (const LogEntry& entry : protocol_.cluster().log(read.node)) {
    if (entry.write < read.version) loaded_comments_.push_back(entry.write);
  }
  // The node may have dropped this write while the response was in flight.
  if (read.version > 0) loaded_comments_.push_back(read.version);
}

bool ReplicationLag::shows_visitors() const {
  const SingleLeader& cluster = protocol_.cluster();
  return !protocol_.last_own() && cluster.reads().empty() &&
         cluster.writes().size() > ReplicaSet::writes_before;
}

bool ReplicationLag::has_visitor_writes() const {
  const auto& writes = protocol_.cluster().writes();
  return std::any_of(writes.begin() + ReplicaSet::writes_before, writes.end(),
                     [this](const WriteRecord& write) { return !protocol_.is_own(write.number); });
}

const NodeRead* ReplicationLag::current_read() const {
  const auto& reads = protocol_.cluster().reads();
  const WriteRecord* own = protocol_.last_own();
  if (reads.empty()) return nullptr;
  return !own || protocol_.outcome(reads.back()).sent == own->number ? &reads.back() : nullptr;
}

ReplicationLag::Page ReplicationLag::page() const {
  const SingleLeader& cluster = protocol_.cluster();
  const NodeRead* read = loaded_ ? &cluster.reads()[loaded_ - 1] : nullptr;
  const ReplicaSet::Outcome outcome = read ? protocol_.outcome(*read) : ReplicaSet::Outcome{};
  const WriteRecord* own = protocol_.last_own();
  const bool visitors = shows_visitors();
  Page page{.comments = {}, .status = Shown::there};
  for (const WriteRecord& write : cluster.writes()) {
    const auto add = [&](Shown how) { page.comments.push_back({write.number, how}); };
    const bool acknowledged = write.acknowledged_at != never;
    const auto& loaded = loaded_comments_;
    if (is_lost(write) && (&write == own || (visitors && acknowledged))) {
      add(Shown::lost);
    } else if (std::find(loaded.begin(), loaded.end(), write.number) != loaded.end()) {
      add(Shown::there);
    } else if (is_lost(write)) {
      continue;
    } else if (visitors) {
      if (acknowledged) add(write.number > ReplicaSet::writes_before ? Shown::saved : Shown::there);
    } else if (protocol_.is_own(write.number)) {
      const bool is_missing = write.number <= (acknowledged ? outcome.sent : outcome.seen);
      add(is_missing ? Shown::gone : acknowledged ? Shown::saved : Shown::sending);
    } else if (write.number <= outcome.seen) {
      add(Shown::gone);
    }
  }
  for (const Comment& comment : page.comments) {
    const bool bad = comment.how == Shown::gone || comment.how == Shown::lost;
    const bool first_acknowledged = visitors && page.status == Shown::there;
    if (bad || first_acknowledged || (own && comment.write == own->number))
      page.status = comment.how;
  }
  if (page.status == Shown::there && own && is_back(*own)) page.status = Shown::back;
  if (!cluster.reads().empty() && is_pending(cluster.reads().back())) {
    page.status = Shown::loading;
  }
  return page;
}

ReplicationLag::Caption ReplicationLag::phone_caption(bool checks_monotonic) const {
  const Shown status = page().status;
  const WriteRecord* own = protocol_.last_own();
  const NodeRead* read = current_read();
  const std::size_t lost = protocol_.lost().size();
  const bool is_saved = own && own->acknowledged_at != never;
  const auto outcome =
      read && read->answered_at != never ? protocol_.outcome(*read) : ReplicaSet::Outcome{};
  const bool went_back = outcome.backwards && checks_monotonic;
  if (status == Shown::loading) return {texts::phone_loading};
  if (status == Shown::lost) {
    if (lost > 1) return {fill(texts::phone_lost_count, {{"count", lost}}), Tone::bad};
    if (!own || own->confirmed)
      return {texts::phone_lost, Tone::bad, is_saved ? texts::say_promised : Text{}};
    // No promise was broken, unless a page had shown the comment.
    if (went_back) return {texts::phone_unsaved, Tone::bad, texts::say_went_back};
    return {texts::phone_unsaved};
  }
  if (went_back) return {texts::phone_went_back, Tone::bad, texts::say_went_back};
  if (own && !is_saved) {
    if (never_reached_leader(*own)) return {texts::phone_unsaved};
    if (!own->confirmed && survived_failover(*own)) return {texts::no_answer};
    if (own->had(protocol_.leader()) && !moving() && (!is_holding() || blocker_of(*own)))
      return {texts::phone_blocked, Tone::bad, texts::say_blocked};
    return {texts::phone_saving};
  }
  if (outcome.early && !outcome.stale) return {texts::phone_early};
  if (status == Shown::gone) return {texts::phone_gone, Tone::bad, texts::say_stale};
  if (status == Shown::back) return {texts::phone_back, Tone::good};
  if (!own && protocol_.failovers() > 0 && lost == 0) return {texts::phone_safe, Tone::good};
  if (!own) return {};
  if (is_holding()) return {texts::phone_saved, Tone::good};
  return {fill(texts::phone_saved_in, {{"time", duration_text(own->latency())}}), Tone::good};
}

bool ReplicationLag::is_back(const WriteRecord& own) const {
  const auto& reads = protocol_.cluster().reads();
  if (loaded_ < 2 || reads[loaded_ - 2].answered_at == never) return false;
  const auto now = protocol_.outcome(reads[loaded_ - 1]);
  const auto before = protocol_.outcome(reads[loaded_ - 2]);
  return now.sent == own.number && now.sees_last && before.sent == own.number && !before.sees_last;
}

}  // namespace microsims
