// The Quorum Calculator's metrics, state and timeline marks.

#include <algorithm>

#include "quorum/availability.hpp"
#include "quorum/staleness.hpp"
#include "quorum_calculator/model.hpp"
#include "quorum_calculator/texts.hpp"

namespace microsims {

namespace texts = quorum_calculator_texts;

namespace {

int count(const std::vector<int>& nodes) {
  return static_cast<int>(nodes.size());
}

bool is_in(const std::optional<Request>& request, int node) {
  return request && std::count(request->answered.begin(), request->answered.end(), node) > 0;
}

const char* outcome_of(const std::optional<QuorumCalculator::Refused>& refused,
                       const Store& store) {
  if (refused) return refused->is_write ? "write-refused" : "read-refused";
  const auto& last = store.last_read() ? store.last_read() : store.last_write();
  if (!last) return "none";
  if (!last->over) return "write-waiting";
  return last->succeeded ? "done" : last->is_write ? "write-failed" : "read-failed";
}

}  // namespace

std::string price_of(int version) {
  return fill(texts::price, {{"dollars", version + 3}});
}

std::string node_numbers(std::vector<int> nodes) {
  std::sort(nodes.begin(), nodes.end());
  for (int& node : nodes) ++node;
  return list_of_numbers(nodes);
}

std::string describe_with(Text sentence, const Request& request, const std::vector<int>& nodes) {
  return fill(sentence, {{"count", count(nodes)},
                         {"numbers", node_numbers(nodes)},
                         {"price", price_of(request.version)},
                         {"answers", count(request.answered)},
                         {"needed", request.needed}});
}

Text customer_name(std::size_t customer) {
  constexpr Text names[] = {texts::ann, texts::ben, texts::cleo};
  return names[customer % std::size(names)];
}

void QuorumCalculator::note_rejection() {
  const auto& [is_write, live, needed] = *refused_;
  has_failed_from_crashes_ |= is_write;
  record_.mark(now(), MarkKind::lost, outcome_of(refused_, store_),
               fill(is_write ? texts::write_refused_mark : texts::read_refused_mark,
                    {{"up", live}, {"n", quorum_.n}, {"needed", needed}}),
               0);
}

void QuorumCalculator::note(const Store::News& news, Milliseconds at) {
  const auto mark = [&](MarkKind kind, const char* id, const std::string& words) {
    record_.mark(at, kind, id, words, 0);
  };
  if (!news.request) {
    return mark(MarkKind::write, "copies-arrived",
                fill(texts::copies_arrived, {{"price", price_of(store_.latest())}}));
  }
  const Request& request = *news.request;
  last_ = {Event::request};
  const auto text_for = [&](Text words) { return describe_with(words, request, request.answered); };
  if (!request.is_write && request.succeeded) {
    const bool went_back = !sales_.empty() && sales_.back().version > request.version;
    if (sales_.size() == 2) sales_.erase(sales_.begin());
    sales_.push_back({customers_++, request.version, request.stale(),
                      request.version > request.confirmed, went_back});
  }
  if (request.is_write && request.succeeded) {
    mark(MarkKind::settled, "write-acknowledged", text_for(texts::write_acknowledged));
  } else if (request.is_write) {
    has_failed_from_crashes_ |= up() < request.needed;
    mark(MarkKind::lost, "write-failed", text_for(texts::write_failed_mark));
  } else if (!request.succeeded) {
    mark(MarkKind::lost, "read-failed", text_for(texts::read_failed_mark));
  } else if (request.stale()) {
    has_read_stale_ = true;
    mark(MarkKind::conflict, "stale-read", text_for(texts::read_stale));
  } else {
    mark(MarkKind::settled, "fresh-read", text_for(texts::read_fresh));
  }
}

std::vector<Metric> QuorumCalculator::metrics() const {
  const auto& [n, w, r] = quorum_;
  const Tone tone = quorum_.consistent() ? Tone::good : Tone::bad;
  const double uptime = node_availability();
  const auto tolerance = [&](const char* id, Text label, int nodes) {
    return Metric{id, label, nodes, nodes_unit, {}, down() > nodes ? Tone::bad : Tone::plain};
  };
  const auto share = [](const char* id, Text label, double value) {
    return Metric{id, label, value, percent_unit};
  };
  return {{"sum", texts::sum, w + r, plain_number, {}, tone},
          {"consistent", texts::consistent, quorum_.consistent(), yes_or_no, {}, tone},
          tolerance("writeTolerance", texts::write_tolerance, quorum_.write_tolerance()),
          tolerance("readTolerance", texts::read_tolerance, quorum_.read_tolerance()),
          share("staleReadProbability", texts::miss, distributed::stale_read_probability(quorum_)),
          share("writeAvailability", texts::writes_succeed,
                distributed::write_availability(quorum_, uptime)),
          share("readAvailability", texts::reads_succeed,
                distributed::read_availability(quorum_, uptime))};
}

std::string QuorumCalculator::label_for(const Metric& metric) {
  if (metric.id.ends_with("Tolerance")) {
    return fill(texts::can_lose,
                {{"fact", metric.label}, {"count", static_cast<int>(*metric.value)}});
  }
  return fill(texts::tells, {{"fact", metric.label}, {"value", value_text(metric)}});
}

// The verdict is about the current W, which the last write may not have used.
std::pair<Text, Text> QuorumCalculator::guarantee_condition() const {
  const auto& write = store_.last_write();
  if (must_meet() != quorum_.consistent() && (!write || write->over))
    return {texts::condition_next_write, texts::remark_next_write};
  if (quorum_.consistent()) return {texts::condition_acknowledged, texts::remark_acknowledged};
  return {texts::condition_can_miss, texts::remark_can_miss};
}

int QuorumCalculator::write_quorum_met() const {
  const auto& write = store_.last_write();
  return write && current_sale() ? std::min(quorum_.w, count(write->answered)) : quorum_.w;
}

std::vector<Metric> QuorumCalculator::waits() const {
  const auto& wars = this->wars();
  const auto time = [](const char* id, Text label, double value) {
    return Metric{id, label, value, {milliseconds_unit.name, 1, value < 100 ? 2 : 0}};
  };
  return {time("freshAfter", "", wars.t_visibility(0.999)),
          time("slowReads", texts::slow_reads, wars.read_latency(0.999)),
          time("slowWrites", texts::slow_writes, wars.write_latency(0.999)),
          time("halfOfReads", texts::half_of_reads, wars.read_latency(0.5)),
          time("halfOfWrites", texts::half_of_writes, wars.write_latency(0.5))};
}

std::string QuorumCalculator::freshness() const {
  const Control& latency = *controls_.find("latency");
  const std::string& name = latency.options[static_cast<std::size_t>(latency_)].label;
  const Metric fresh = find_metric(waits(), "freshAfter");
  const Text finding = quorum_.consistent() ? texts::fresh_by_counting
                       : *fresh.value > 0   ? texts::fresh_later
                                            : texts::fresh_at_once;
  return fill(finding, {{"latency", name}, {"time", value_text(fresh)}});
}

void QuorumCalculator::state(Json& json) const {
  const Store last = store_.decided();
  const auto& read = last.last_read();
  json.member("n", quorum_.n);
  json.member("w", quorum_.w);
  json.member("r", quorum_.r);
  write_metrics(json, metrics());
  json.key("nodes").array([&] {
    for (int i = 0; i < quorum_.n; ++i) {
      const bool wrote = is_in(last.last_write(), i), was_read = is_in(read, i);
      json.object([&] {
        json.member("id", node_id(i));
        json.member("wrote", wrote);
        json.member("read", was_read);
        json.member("overlap", wrote && was_read);
        json.member("version", last.version(i));
        json.member("down", !last.up(i));
      });
    }
  });
  json.member("latestVersion", last.latest());
  json.member("copiesUnderWay", last.late());
  json.member("outcome", outcome_of(refused_, last));
  json.key("lastRead");
  if (!read || !read->succeeded) return json.null();
  json.object([&] {
    json.member("version", read->version);
    json.member("stale", read->stale());
  });
}

std::string QuorumCalculator::describe_experiments() const {
  const auto metrics = this->metrics();
  const auto waits =
      pick(this->waits(), {"slowReads", "slowWrites", "halfOfReads", "halfOfWrites"});
  return phrase({metrics_as_sentences(pick(metrics, {"staleReadProbability"})), " ", freshness(),
                 " ", metrics_as_sentences(waits), " ",
                 fill(texts::with_each_up, {{"share", percent_text(node_availability())}}), " ",
                 metrics_as_sentences(pick(metrics, {"writeAvailability", "readAvailability"}))});
}

std::vector<int> QuorumCalculator::overlap() const {
  std::vector<int> both;
  if (!store_.last_read()) return both;
  for (const int node : store_.last_read()->answered) {
    if (is_in(store_.last_write(), node)) both.push_back(node);
  }
  return both;
}

}  // namespace microsims
