// What a node made of its latest save or arrival.

#include <algorithm>

#include "clocks_and_order/model/model.hpp"
#include "clocks_and_order/text_lists.hpp"
#include "internal/lists.hpp"

namespace microsims {

namespace texts = clocks_and_order_texts;

using distributed::contains;

std::optional<std::size_t> ClocksAndOrder::previous_event(std::size_t of) const {
  for (std::size_t before = of; before-- > 0;) {
    if (event(before).node == event(of).node) return before;
  }
  return std::nullopt;
}

std::optional<std::size_t> ClocksAndOrder::rival_at(std::size_t latest) const {
  const NodeId node = event(latest).node;
  const Writes kept = protocol_.values(node, stamp_);
  if (kept.size() > 1) return kept.back();
  const std::optional<std::size_t> sent = event(latest).sent;
  const std::size_t offered = sent ? stored_after(*sent) : latest;
  if (offered != kept[0]) return offered;
  const auto before = previous_event(latest);
  if (!before) return std::nullopt;
  if (const std::size_t replaced = stored_after(*before); replaced != offered) return replaced;
  // The sender had the same headline, but may have brought a later write that lost to it.
  const std::size_t newest = protocol_.known(node).back();
  return newest != offered ? std::optional{newest} : std::nullopt;
}

std::optional<ClocksAndOrder::Decision> ClocksAndOrder::latest_decision() const {
  const StampedEvents& history = protocol_.events();
  if (history.events().empty()) return std::nullopt;
  std::size_t last = history.events().size() - 1;
  while (event(last).kind == StampedEvents::Event::send) --last;
  const NodeId node = event(last).node;
  if (const Time done = history.done(stamp_, last); !event(last).sent && done > protocol_.now()) {
    const std::string wait = clock_text(done - event(last).at);
    return Decision{
        .node = node, .words = fill(texts::choice_waiting, {{"time", wait}}), .is_waiting = true};
  }
  const Writes kept = protocol_.values(node, stamp_), lost = ever_lost(stamp_);
  const std::optional<std::size_t> rival = rival_at(last);
  if (!rival) return std::nullopt;
  const std::string high = timestamp(kept[0]), low = timestamp(*rival);
  const std::string_view sign = kept.size() > 1 ? texts::unordered.view() : high == low ? "=" : ">";
  const Text words = kept.size() > 2   ? texts::choice_all
                     : kept.size() > 1 ? texts::choice_both
                                       : texts::choice_winner;
  return Decision{node,
                  fill(words, {{"comparison", phrase({high, " ", sign, " ", low})},
                               {"winner", headline(kept[0])}}),
                  contains(lost, *rival) ? Tone::bad : Tone::plain};
}

std::optional<std::size_t> ClocksAndOrder::just_lost() const {
  const auto before = previous_event(protocol_.events().events().size() - 1);
  if (!before) return std::nullopt;
  const std::size_t replaced = stored_after(*before);
  return contains(ever_lost(stamp_), replaced) ? std::optional{replaced} : std::nullopt;
}

bool ClocksAndOrder::got_nothing_new() const {
  const StampedEvents& history = protocol_.events();
  const std::size_t latest = history.events().size() - 1;
  const auto before = previous_event(latest);
  if (!is_by_hand_ || !event(latest).sent || !before) return false;
  const auto& known = protocol_.known(event(latest).node);
  return std::all_of(known.begin(), known.end(), [&](std::size_t write) {
    return write == *before || history.happened_before(write, *before);
  });
}

bool ClocksAndOrder::last_write_merged() const {
  Writes earlier = protocol_.events().writes();
  earlier.pop_back();
  return protocol_.events().kept(stamp_, earlier).size() > 1;
}

}  // namespace microsims
