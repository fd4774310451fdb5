#include <algorithm>

#include "clocks_and_order/model/model.hpp"
#include "clocks_and_order/texts.hpp"
#include "keys.hpp"
#include "narrated.hpp"
#include "promises.hpp"

using namespace microsims;

namespace play {
namespace {

// Only vector clocks keep siblings, they never lose a write, and the status line matches what nodes store.
std::string broken(const ClocksAndOrder& sim) {
  namespace key = clocks_and_order_texts;
  const bool vector = sim.stamp() == Stamp::vector;
  if (vector && !sim.lost_writes().empty()) return "vector clocks have lost a write";
  const std::string head = narrated(sim).status_line().news;
  const bool gone = says(head, key::clock_was_ahead) || says(head, key::lost_though_known) ||
                    says(head, key::clock_set_back) || says(head, key::counted_less);
  const auto is_negative = [](char sign, char digit) {
    return sign == '-' && digit >= '0' && digit <= '9';
  };
  const bool behind = std::adjacent_find(head.begin(), head.end(), is_negative) != head.end();
  if (gone && (sim.lost_writes().empty() || behind)) return "no clock has lost a write";
  if (!vector && (says(head, key::all_kept) || says(head, key::merged)))
    return "the status line describes vector clocks, but they are not selected";
  for (NodeId node = 0; node < sim.participants(); ++node) {
    const auto kept = sim.copies().values(node, sim.stamp());
    const auto has = [&](std::size_t write) {
      return std::count(kept.begin(), kept.end(), write) > 0;
    };
    if (kept.size() > 1 && !vector) return "a node keeps two writes";
    if (says(head, key::all_kept) &&
        sim.copies().events().happened_before(kept.front(), kept.back())) {
      return "an editor had seen the other save";
    }
    if ((says(head, key::last_stays) || says(head, key::stays_this_time)) &&
        !has(sim.copies().events().writes().back())) {
      return "the last write did not stay";
    }
    if (gone && has(sim.lost_writes().back())) return "the write is not gone";
  }
  return {};
}

const Promises<ClocksAndOrder> clocks_and_order_promises{broken};

}  // namespace
}  // namespace play
