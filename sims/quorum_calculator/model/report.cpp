// What the model reports to tables and scripts: its metrics and its state.

#include "quorum/availability.hpp"
#include "quorum/staleness.hpp"
#include "quorum_calculator/model/model.hpp"

namespace microsims::quorum_sim {
namespace {

const char* result_id(const Outcome& outcome) {
  if (outcome.journal.is_read_rejected) return "read-refused";
  const auto& last = outcome.last_read ? outcome.last_read : outcome.last_write;
  if (!last) return "none";
  if (!last->over) return "write-waiting";
  if (last->succeeded) return "done";
  return last->is_write ? "write-failed" : "read-failed";
}

}  // namespace

std::vector<Metric> QuorumCalculator::metrics() const {
  const distributed::Quorum& sizes = quorum();
  const Tone tone = sizes.consistent() ? Tone::good : Tone::bad;
  const int down = outcome_.down;
  const auto tolerance = [down](const char* id, Text label, int nodes) {
    return Metric{id, label, nodes, nodes_unit, {}, down > nodes ? Tone::bad : Tone::plain};
  };
  const auto share = [](const char* id, Text label, double value) {
    return Metric{id, label, value, percent_unit};
  };
  return {{"sum", texts::sum, sizes.w + sizes.r, plain_number, {}, tone},
          {"consistent", texts::consistent, sizes.consistent(), yes_or_no, {}, tone},
          tolerance("writeTolerance", texts::write_tolerance, sizes.write_tolerance()),
          tolerance("readTolerance", texts::read_tolerance, sizes.read_tolerance()),
          share("staleReadProbability", texts::miss, distributed::stale_read_probability(sizes)),
          share("writeAvailability", texts::writes_succeed,
                distributed::write_availability(sizes, settings_.uptime())),
          share("readAvailability", texts::reads_succeed,
                distributed::read_availability(sizes, settings_.uptime()))};
}

std::vector<Metric> QuorumCalculator::waits() const {
  const auto& wars = this->wars();
  const auto time = [](const char* id, Text label, double value) {
    return Metric{id, label, value, {milliseconds_unit.name, 1, value < 100 ? 2 : 0}};
  };
  return {time("freshAfter", "", wars.t_visibility(0.999)),
          time("slowReads", texts::slow_reads, wars.read_latency(0.999)),
          time("slowWrites", texts::slow_writes, wars.write_latency(0.999))};
}

void QuorumCalculator::state(Json& json) const {
  Store finished = store();
  finished.finish();
  const Outcome outcome = outcome_of(quorum(), finished, journal_);
  json.member("n", quorum().n);
  json.member("w", quorum().w);
  json.member("r", quorum().r);
  write_metrics(json, metrics());
  int node = 0;
  json.objects("nodes", outcome.replicas, [&](const Replica& replica) {
    json.member("id", node_id(node++));
    json.member("wrote", replica.has_acknowledged);
    json.member("read", replica.has_answered);
    json.member("overlap", replica.is_in_overlap && replica.has_answered);
    json.member("version", replica.version);
    json.member("down", !replica.is_up);
  });
  json.member("latestVersion", outcome.latest_version);
  json.member("copiesUnderWay", outcome.delayed_writes);
  json.member("outcome", result_id(outcome));
  json.key("lastRead");
  if (outcome.verdict == Verdict::none) return json.null();
  json.object([&] {
    json.member("version", outcome.last_read->version);
    json.member("stale", outcome.verdict == Verdict::stale);
  });
}

}  // namespace microsims::quorum_sim
