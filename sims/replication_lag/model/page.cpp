// What the phone shows: the latest page it loaded, plus the comments it has sent since.

#include <algorithm>

#include "internal/lists.hpp"
#include "replication_lag/model/model.hpp"

namespace microsims {

using namespace distributed::replication;
using distributed::simulation::never;

void ReplicationLag::load_page(const NodeRead& read) {
  loaded_ = read.number;
  loaded_comments_.clear();
  for (const LogEntry& entry : protocol_.cluster().log(read.node)) {
    if (protocol_.cluster().is_newer(read.version, entry.write))
      loaded_comments_.push_back(entry.write);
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
  const NodeRead* read = loaded_read();
  const ReplicaSet::Outcome outcome = read ? protocol_.outcome(*read) : ReplicaSet::Outcome{};
  const WriteRecord* own = protocol_.last_own();
  const bool visitors = shows_visitors();
  // What a page lacked is old news once the user has posted again.
  const bool shows_gaps = !own || outcome.sent == own->number;
  Page page{.comments = {}, .status = OnPhone::there};
  for (const WriteRecord& write : cluster.writes()) {
    const auto add = [&](OnPhone how) { page.comments.push_back({write.number, how}); };
    const bool acknowledged = write.acknowledged_at != never;
    // Numbers give the order of sending, but a delayed write comes later in the log, or not at all.
    const bool is_logged = cluster.is_newer(write.number, 0);
    const bool was_seen = is_logged && !cluster.is_newer(write.number, outcome.seen);
    if (write.lost && (&write == own || (visitors && acknowledged))) {
      add(OnPhone::lost);
    } else if (distributed::contains(loaded_comments_, write.number)) {
      add(OnPhone::there);
    } else if (write.lost) {
      continue;
    } else if (visitors) {
      if (acknowledged)
        add(write.number > ReplicaSet::writes_before ? OnPhone::saved : OnPhone::there);
    } else if (protocol_.is_own(write.number)) {
      const bool is_missing =
          shows_gaps && (acknowledged ? write.number <= outcome.sent : was_seen);
      add(is_missing ? OnPhone::gone : acknowledged ? OnPhone::saved : OnPhone::sending);
    } else if (shows_gaps && was_seen) {
      add(OnPhone::gone);
    }
  }
  for (const Comment& comment : page.comments) {
    const bool bad = comment.how == OnPhone::gone || comment.how == OnPhone::lost;
    const bool first_acknowledged = visitors && page.status == OnPhone::there;
    if (bad || first_acknowledged || (own && comment.write == own->number))
      page.status = comment.how;
  }
  if (page.status == OnPhone::there && own && is_back(*own)) page.status = OnPhone::back;
  if (!cluster.reads().empty() && is_pending(cluster.reads().back())) {
    page.status = OnPhone::loading;
  }
  return page;
}

bool ReplicationLag::is_back(const WriteRecord& own) const {
  const auto& reads = protocol_.cluster().reads();
  if (loaded_ < 2 || reads[loaded_ - 2].answered_at == never) return false;
  const auto now = protocol_.outcome(reads[loaded_ - 1]);
  const auto before = protocol_.outcome(reads[loaded_ - 2]);
  return now.sent == own.number && now.sees_last && before.sent == own.number && !before.sees_last;
}

}  // namespace microsims
