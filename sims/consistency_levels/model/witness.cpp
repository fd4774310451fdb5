// Explains a violation in a sentence. The core finds the reason, but its own wording is English
// only and doesn't use the clients' names.

#include "consistency_levels/model/model.hpp"
#include "consistency_levels/text_lists.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace t = consistency_levels_texts;

using distributed::history::Reason;

// One row per Reason::Kind. The columns say how the newer value was known: another client read it,
// another client wrote it, the reader read it, or the reader wrote it.
constexpr Text reasons[][4] = {
    {t::witness_nobody_wrote, t::witness_nobody_wrote, t::witness_nobody_wrote,
     t::witness_nobody_wrote},
    {t::witness_too_early, t::witness_too_early, t::witness_too_early, t::witness_too_early},
    {t::witness_missed_read, t::witness_missed_write, t::witness_missed_own_read,
     t::witness_missed_own_write},
    {t::witness_older_read, t::witness_older_write, t::witness_older_own_read,
     t::witness_older_own_write},
    {t::witness_back_read, t::witness_back_write, t::witness_back_own_read,
     t::witness_back_own_write},
    {t::witness_unasked_read, t::witness_unasked_write, t::witness_unasked_read,
     t::witness_unasked_write}};
static_assert(std::size(reasons) == Reason::no_order);

std::string witness_of(const History& history, const std::vector<std::size_t>& places) {
  // "2", or "y=2" if both registers take part.
  const auto value = [&](const Operation& of) {
    bool both = false;
    for (const std::size_t place : places) both |= history[place].key != of.key;
    return phrase({!both ? "" : of.key == 0 ? "x=" : "y=", of.value});
  };
  if (const Reason why = reason(history, places); why.kind != Reason::no_order) {
    const Operation &read = history[why.read], &known = history[why.known];
    return fill(reasons[why.kind][2 * (known.client == read.client) + why.was_written()],
                {{"reader", t::people[read.client]},
                 {"value", value(read)},
                 {"other", t::people[known.client]},
                 {"newer", value(known)},
                 {"writer", t::people[history[why.source].client]}});
  }
  std::vector<std::string> rows;
  for (NodeId client = 0; client < ConsistencyLevels::clients; ++client) {
    std::string row;
    for (const std::size_t place : places) {
      const Operation& operation = history[place];
      if (operation.client != client) continue;
      const std::string next = fill(operation.kind == Operation::write ? t::bar_write : t::bar_read,
                                    {{"value", value(operation)}});
      row = row.empty() ? next : fill(t::witness_row_goes_on, {{"before", row}, {"next", next}});
    }
    if (row.empty()) continue;
    rows.push_back(fill(t::witness_row, {{"name", t::people[client]}, {"operations", row}}));
  }
  return fill(t::witness_no_order, {{"rows", list_of(rows)}});
}

}  // namespace

std::string CheckedHistory::why_not(std::size_t level, const std::vector<std::size_t>& by) const {
  std::string what = witness_of(history, by);
  if (level != rung("eventual") || quiet == Operation::none) return what;
  if (by.size() == 2 && history[by[0]].kind == Operation::read) {
    return fill(t::witness_differ, {{"a", history[by[0]].value}, {"b", history[by[1]].value}});
  }
  return by.size() == 1 ? what : fill(t::witness_at_rest, {{"sentence", what}});
}

}  // namespace microsims
