#pragma once
// Decides in O(n log n) time whether a register's reads and writes are linearizable, if the value
// that each read returns identifies one write.
//
// A write and its reads must be adjacent in any order, so they move as a group. One group has to
// precede another if its first answer comes before the other's last call. The history is
// linearizable unless two groups have to precede each other, or a read precedes its own write.
//
// Sources: P. B. Gibbons and E. Korach, "Testing Shared Memories", SIAM J. Computing 26(4), 1997,
// where the time between a group's first answer and its last call is a "zone".

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "../../history/model_search.hpp"

namespace distributed::history {

template <typename Value>
struct ValueAccess {
  Value value;  ///< that was written or returned
  bool is_write;
  std::int64_t call;
  std::int64_t answer;  ///< a write's may be `unanswered`
};

struct Zone {
  std::int64_t first_answer = unanswered;
  std::int64_t last_call = INT64_MIN;
};

/// Whether the groups can be put in order, after reads of the initial value up to `initial_call`.
bool can_order(std::vector<Zone> zones, std::int64_t initial_call);

/// None if a call is neither a read nor a write, or if a value that was read has several sources.
/// The register holds Value{} at first.
template <typename Value, typename Model, typename Kind>
std::optional<Verdict> decide_by_zones(CallList<Model> calls, Kind read_kind, Kind write_kind) {
  std::vector<ValueAccess<Value>> accesses;
  accesses.reserve(calls.size());
  for (const Call<Model>* call : calls) {
    const bool is_write = call->input.kind == write_kind;
    if (!is_write && call->input.kind != read_kind) return std::nullopt;
    if (!is_write && !call->result()) continue;
    accesses.push_back(
        {is_write ? call->input.value : call->output, is_write, call->call, call->answer});
  }
  std::sort(accesses.begin(), accesses.end(), [](const auto& a, const auto& b) {
    return a.value != b.value ? a.value < b.value : a.is_write > b.is_write;
  });
  std::vector<Zone> zones;
  zones.reserve(accesses.size());
  std::int64_t initial_call = INT64_MIN;
  for (auto first = accesses.begin(), end = first; first != accesses.end(); first = end) {
    end = std::find_if(first, accesses.end(),
                       [&](const auto& each) { return each.value != first->value; });
    const auto reads = std::find_if(first, end, [](const auto& each) { return !each.is_write; });
    if (reads == end) {
      // A write that timed out never has to precede anything, so it's as if it were left out.
      for (auto write = first; write != end; ++write) zones.push_back({write->answer, write->call});
      continue;
    }
    const bool is_initial = first->value == Value{};
    const auto sources = (reads - first) + (is_initial ? 1 : 0);
    if (sources == 0) return Verdict{Verdict::no};
    if (sources > 1) return std::nullopt;  // choosing among them is NP-complete

    Zone zone;
    for (auto access = first; access != end; ++access) {
      zone.first_answer = std::min(zone.first_answer, access->answer);
      zone.last_call = std::max(zone.last_call, access->call);
    }
    if (is_initial) {
      initial_call = zone.last_call;
    } else if (zone.first_answer < first->call) {
      return Verdict{Verdict::no};  // the value was read before it was written
    } else {
      zones.push_back(zone);
    }
  }
  return Verdict{can_order(std::move(zones), initial_call) ? Verdict::yes : Verdict::no};
}

}  // namespace distributed::history
