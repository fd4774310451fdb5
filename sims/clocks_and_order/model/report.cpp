// The sim's timestamps, events and metrics.

#include <algorithm>
#include <cmath>
#include <utility>

#include "clocks/stamp_study.hpp"
#include "clocks_and_order/model/model.hpp"
#include "clocks_and_order/text_lists.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = clocks_and_order_texts;

using distributed::simulation::to_milliseconds;

Text ClocksAndOrder::editor(NodeId node) {
  return texts::editors[node];
}

Text ClocksAndOrder::headline(std::size_t write) const {
  const Writes writes = protocol_.events().writes();
  const auto place = std::find(writes.begin(), writes.end(), write) - writes.begin();
  return texts::headlines[static_cast<std::size_t>(place) % std::size(texts::headlines)];
}

std::string ClocksAndOrder::quoted_headlines(const Writes& writes) const {
  std::vector<std::string> all;
  for (const std::size_t write : writes) {
    all.push_back(fill(texts::in_quotes, {{"headline", headline(write)}}));
  }
  return list_of(all);
}

std::string ClocksAndOrder::stamp_text(std::size_t of) const {
  const StampedEvents::Event& stamped = event(of);
  const auto ms = [](Time time) { return number_text(to_milliseconds(time), 0); };
  std::string text;
  switch (stamp_) {
    case Stamp::wall:
      return ms(stamped.wall) + "\u00a0ms";
    case Stamp::lamport:
      return phrase({stamped.lamport});
    case Stamp::vector:
      for (NodeId i = 0; i < nodes; ++i) append(text, {i == 0 ? "[" : " ", stamped.vector.at(i)});
      return text + "]";
    case Stamp::hybrid:
      text = ms(stamped.hybrid.time) + "\u00a0ms";
      if (stamped.hybrid.count > 0) append(text, {" +", stamped.hybrid.count});
      return text;
    case Stamp::bounded:
      break;
  }
  return phrase({ms(stamped.bounded.earliest), " to ", ms(stamped.bounded.latest)});
}

std::string ClocksAndOrder::clock_text(Time time) {
  return ms_text(std::round(to_milliseconds(time)));
}

std::string ClocksAndOrder::timestamp(std::size_t of) const {
  const StampedEvents::Event& stamped = event(of);
  switch (stamp_) {
    case Stamp::wall:
      return clock_text(stamped.wall);
    case Stamp::lamport:
      return phrase({stamped.lamport});
    case Stamp::vector:
      return phrase(
          {"[", stamped.vector.at(0), ",", stamped.vector.at(1), ",", stamped.vector.at(2), "]"});
    case Stamp::hybrid:
      return phrase({"(", clock_text(stamped.hybrid.time), ", ", stamped.hybrid.count, ")"});
    case Stamp::bounded:
      break;
  }
  // As in Spanner, the commit timestamp is the upper end of the interval.
  // A node's timestamps always increase, if only by microseconds, so show those when they matter.
  const Time latest = stamped.bounded.latest;
  for (const std::size_t write : protocol_.events().writes()) {
    const Time other = event(write).bounded.latest;
    if (other != latest && clock_text(other) == clock_text(latest))
      return fill(texts::exact_time, {{"time", number_text(to_milliseconds(latest), 3)}});
  }
  return clock_text(latest);
}

void ClocksAndOrder::record_new_events(Milliseconds at) {
  while (events_recorded_ < protocol_.events().events().size()) {
    const std::size_t now = events_recorded_++;
    if (event(now).kind != StampedEvents::Event::write) continue;
    record_.mark(
        at, MarkKind::write, "written",
        fill(texts::written, {{"editor", writer(now)}, {"headline", quoted_headlines({now})}}),
        static_cast<int>(event(now).node));
  }
  for (NodeId node = 0; node < nodes; ++node) {
    const Writes before = std::exchange(shown_[node], protocol_.values(node, stamp_));
    if (before != shown_[node]) record_change(at, node, before);
  }
}

// Records that a node adopted another node's write, possibly in place of a later one.
void ClocksAndOrder::record_change(Milliseconds at, NodeId of, const Writes& before) {
  const Writes& now = shown_[of];
  if (now.empty() || (now.size() == 1 && event(now[0]).node == of)) return;
  const bool lost = now.size() == 1 && !before.empty() && before.back() > now[0];
  const auto node = static_cast<int>(of);
  const std::string words =
      fill(lost ? texts::later_lost : texts::heard, {{"node", node_name(node)},
                                                     {"later", quoted_headlines(before)},
                                                     {"earlier", quoted_headlines(now)},
                                                     {"headlines", quoted_headlines(now)}});
  record_.mark(at, lost ? MarkKind::conflict : MarkKind::settled, lost ? "later-lost" : "heard",
               words, node);
}

std::vector<Metric> ClocksAndOrder::metrics() const {
  const Writes writes = protocol_.events().writes(), lost = lost_writes();
  std::optional<double> wait;
  if (stamp_ == Stamp::bounded && !writes.empty()) {
    const Time done = protocol_.events().done(stamp_, writes.back());
    wait = std::round(to_milliseconds(done - event(writes.back()).at));
  }
  return {count_metric("laterWritesLost", texts::fact_lost, static_cast<double>(lost.size()), true),
          {.id = "waitMs", .label = texts::fact_wait, .value = wait, .unit = milliseconds_unit}};
}

const distributed::StampStudies& ClocksAndOrder::studies() {
  static const distributed::StampStudies all =
      distributed::study_stamps(distributed::simulation::milliseconds(study_skew));
  return all;
}

}  // namespace microsims
