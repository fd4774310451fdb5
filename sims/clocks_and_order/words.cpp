// What the sim tells: events, facts, sentences, and what to do next.

#include <algorithm>
#include <cmath>
#include <utility>

#include "clocks/stamp_study.hpp"
#include "clocks_and_order/model.hpp"
#include "clocks_and_order/text_lists.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = clocks_and_order_texts;

using distributed::simulation::to_milliseconds;

std::size_t ClocksAndOrder::number(std::size_t write) const {
  const Writes writes = protocol_.events().writes();
  const auto place = std::find(writes.begin(), writes.end(), write);
  return static_cast<std::size_t>(place - writes.begin()) + 1;
}

std::string ClocksAndOrder::numbers(const Writes& writes) const {
  std::vector<int> numbers;
  for (const std::size_t write : writes) numbers.push_back(static_cast<int>(number(write)));
  return list_of_numbers(numbers);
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

std::string ClocksAndOrder::clock_words(NodeId node) const {
  const int ahead = node == 0 ? skew_ : node == 2 ? skew_ / 2 : 0;
  return ahead > 0 ? fill(texts::clock_ahead, {{"time", ms_text(ahead)}})
                   : std::string{texts::clock_right};
}

void ClocksAndOrder::note(Milliseconds at) {
  while (seen_at_.size() < protocol_.events().events().size()) {
    const std::size_t now = seen_at_.size();
    seen_at_.push_back(at);
    if (event(now).kind != StampedEvents::Event::write) continue;
    record_.mark(at, MarkKind::write, "written",
                 fill(texts::written, {{"node", node(event(now).node)}, {"number", number(now)}}),
                 static_cast<int>(event(now).node));
  }
  for (NodeId node = 0; node < nodes; ++node) {
    const Writes before = std::exchange(shown_[node], protocol_.values(node, stamp_));
    if (before != shown_[node]) note_copy(at, node, before);
  }
}

// A copy took a write of another node, maybe in place of one that came later.
void ClocksAndOrder::note_copy(Milliseconds at, NodeId of, const Writes& before) {
  const Writes& now = shown_[of];
  if (now.empty() || (now.size() == 1 && event(now[0]).node == of)) return;
  const bool lost = now.size() == 1 && !before.empty() && before.back() > now[0];
  record_.mark(
      at, lost ? MarkKind::conflict : MarkKind::settled, lost ? "later-lost" : "heard",
      lost ? fill(texts::later_lost,
                  {{"node", node(of)}, {"later", numbers(before)}, {"earlier", numbers(now)}})
           : fill(texts::heard, {{"node", node(of)}, {"writes", numbers(now)}}),
      static_cast<int>(of));
}

std::string ClocksAndOrder::why_gone(std::size_t lost, std::size_t kept) const {
  const StampedEvents::Event &later = event(lost), &earlier = event(kept);
  if (stamp_ == Stamp::lamport) {
    return fill(texts::counted_less,
                {{"node", node(later.node)}, {"less", later.lamport}, {"more", earlier.lamport}});
  }
  const auto ms = [](Time time) { return ms_text(std::round(to_milliseconds(time))); };
  const bool knew = protocol_.events().happened_before(kept, lost);
  return fill(later.node == earlier.node ? texts::clock_set_back
              : knew                     ? texts::lost_though_known
                                         : texts::clock_was_ahead,
              {{"gap", ms(later.at - earlier.at)},
               {"earlier", number(kept)},
               {"node", node(earlier.node)},
               {"ahead", ms((earlier.wall - earlier.at) - (later.wall - later.at))}});
}

News ClocksAndOrder::news() const {
  const Writes writes = protocol_.events().writes(), kept = protocol_.values(0, stamp_);
  if (writes.empty()) {
    return {Tone::plain, texts::nothing_written,
            fill(texts::clocks_differ, {{"time", ms_text(skew_)}})};
  }
  const std::size_t last = writes.back();
  const bool agree = copies_agree();
  if (const Writes lost = gone(); agree && !lost.empty()) {
    return {Tone::bad, fill(texts::last_gone, {{"write", numbers({lost.back()})}}),
            why_gone(lost.back(), kept[0])};
  }
  if (moving()) {
    if (agree)
      return {Tone::plain, fill(texts::not_done, {{"write", number(last)}}), texts::writer_waits};
    return {Tone::plain, fill(texts::on_its_way, {{"write", number(last)}}),
            texts::others_will_hear};
  }
  if (!agree) return {Tone::bad, texts::copies_differ, texts::not_told};
  if (kept.size() > 1) {
    return {Tone::good, fill(texts::all_kept, {{"numbers", numbers(kept)}}), texts::none_knew};
  }
  if (kept[0] == last)
    return {Tone::good, fill(texts::last_stays, {{"write", number(last)}}), texts::largest};
  const double gap = std::round(to_milliseconds(event(last).at - event(kept[0]).at));
  return {Tone::plain,
          fill(texts::same_time, {{"last", number(last)}, {"earlier", number(kept[0])}}),
          gap > 0 ? fill(texts::within_wait, {{"gap", ms_text(gap)}})
                  : std::string{texts::either_may_stay}};
}

std::vector<Fact> ClocksAndOrder::facts() const {
  const Writes writes = protocol_.events().writes(), lost = gone();
  std::optional<double> wait;
  if (stamp_ == Stamp::bounded && !writes.empty()) {
    const Time done = protocol_.events().done(stamp_, writes.back());
    wait = std::round(to_milliseconds(done - event(writes.back()).at));
  }
  return {{.id = "laterWritesLost",
           .label = texts::fact_lost,
           .value = static_cast<double>(lost.size()),
           .tone = lost.empty() ? Tone::plain : Tone::bad},
          {.id = "waitMs", .label = texts::fact_wait, .value = wait, .unit = milliseconds_unit}};
}

std::string ClocksAndOrder::describe() const {
  const News now = news();
  std::string text = phrase({now.head, ". ", now.words, ". "});
  for (NodeId i = 0; i < nodes; ++i) {
    const Writes values = protocol_.values(i, stamp_);
    text +=
        fill(texts::node_has, {{"node", node(i)},
                               {"clock", clock_words(i)},
                               {"numbers", values.empty() ? texts::no_value : numbers(values)}});
  }
  return text + facts_in_words(facts());
}

distributed::StampStudies ClocksAndOrder::studies() const {
  static int known = -1;  // it is asked for in every frame, and a study takes milliseconds
  static distributed::StampStudies last;
  if (known != skew_)
    last = distributed::study_stamps(distributed::simulation::milliseconds(skew_));
  known = skew_;
  return last;
}

std::string ClocksAndOrder::explored() const {
  std::string text;
  const Text* name = texts::stamp_heads;
  for (const auto& study : studies()) {
    text += fill(texts::study_said, {{"stamp", *name++},
                                     {"reversed", percent_text(study.reversed)},
                                     {"told", percent_text(study.told)},
                                     {"lost", percent_text(study.lost)}});
  }
  return text + texts::wait_words;
}

// A node whose clock is behind that of another one loses: so the story begins where it is ahead.
Hint ClocksAndOrder::hint() const {
  const auto write = [&](Text words) {
    return Hint{
        .words = fill(words, {{"node", node(chosen())}}), .control = "write", .promise = "written"};
  };
  const auto choose = [&](NodeId of, Text words) {
    return Hint{
        .words = fill(words, {{"node", node(of)}}), .control = "node", .value = phrase({of + 1})};
  };
  const Writes writes = protocol_.events().writes();
  if (full()) return {.news = texts::run_is_full, .words = texts::press_reset, .control = "reset"};
  if (writes.empty()) return write(texts::press_write);
  if (!moment().empty()) {
    const NodeId writer = event(writes.back()).node;
    if (chosen() != writer) return write(texts::other_writes);
    return choose(writer == 1 ? 2 : 1, texts::choose_other);
  }
  if (moving()) return {.news = texts::watch_right};
  if (!copies_agree()) return write(texts::press_write_to_tell);
  const bool lost = !gone().empty();
  if (lost || protocol_.values(0, stamp_).size() > 1) {
    return {.words = lost ? texts::try_vector : texts::try_truetime,
            .control = "stamp",
            .value = std::string{lost ? "vector" : "truetime"}};
  }
  if (writes.size() > 1 && stamp_ == Stamp::bounded) return {.news = texts::told_to_the_end};
  if (chosen() != 0) return choose(0, texts::choose_ahead);
  return write(texts::write_and_be_quick);
}

}  // namespace microsims
