#include "replication/lag_course.hpp"

#include "text/error.hpp"

namespace distributed::replication {

std::vector<double> lag_course(const SingleLeader& cluster, NodeId node, Time from, Time to,
                               int steps) {
  if (steps < 1 || from < 0 || to < from)
    throw_invalid_argument("lag course: needs steps >= 1 and 0 <= from <= to");
  if (node >= cluster.size()) throw_out_of_range("lag course: there is no node ", node);
  struct Seen {
    Time written, visible;
  };
  std::vector<Seen> writes;
  for (const LogEntry& entry : cluster.log(cluster.leader())) {
    writes.push_back({entry.written_at, cluster.visible_at(node, entry.write)});
  }
  std::vector<double> course;
  std::size_t oldest = 0;
  for (Time step = 0; step <= steps; ++step) {
    // In two parts, because (to - from) * step can overflow.
    const Time at = from + (to - from) / steps * step + (to - from) % steps * step / steps;
    while (oldest < writes.size() && writes[oldest].visible <= at) ++oldest;
    const bool behind = oldest < writes.size() && writes[oldest].written <= at;
    course.push_back(behind ? simulation::to_seconds(at - writes[oldest].written) : 0);
  }
  return course;
}

}  // namespace distributed::replication
