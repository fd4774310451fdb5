#include <algorithm>
#include <array>
#include <utility>

#include "../simulation/seeds.hpp"
#include "repair/replicated_rows.hpp"

namespace replicated_rows_faults {

using namespace distributed;
using simulation::Draw, simulation::Harness, simulation::milliseconds, simulation::seconds;

constexpr std::uint32_t row_count = 3;

void settle(ReplicatedRows& rows) {
  rows.advance_to(rows.now() + seconds(60));
}

struct Rows : ReplicatedRows {
  using ReplicatedRows::ReplicatedRows;
  std::array<std::uint64_t, row_count> newest{};  // that any replica or hint has had
  RowId last_row = 0;                             // of the last request
  std::uint64_t version_before = 0;               // of that row, as in `newest`

  RowId draw_row(Draw& draw) {
    last_row = draw.number("row", 0u, row_count - 1);
    version_before = newest[last_row];
    return last_row;
  }
  std::uint64_t oldest_copy() const {
    std::uint64_t oldest = UINT64_MAX;
    for (NodeId node = 0; node < options().copies; ++node) {
      oldest = std::min(oldest, copy(node, last_row).version);
    }
    return oldest;
  }
};

Harness<Rows> rows_harness() {
  const auto make = [](Draw& draw) {
    const std::uint32_t copies = draw.number("copies", 1u, 3u);
    return Rows{{.nodes = copies + draw.number("fallbacks", 0u, 2u),
                 .copies = copies,
                 .tree_levels = draw.number("levels", 0, 2),
                 .rows = row_count,
                 .hints = draw.flag("hints"),
                 .hint_window = draw.time("hint window", {milliseconds(50), seconds(3600)}),
                 .latency = draw.latency("latency", milliseconds(30))},
                draw.rng()};
  };
  Harness<Rows> harness{make, {.settles_unrepaired = true, .clocks = {{.max_drift = 0.1}}}};
  const auto is_stored = [](const Rows& rows) { return rows.oldest_copy() > rows.version_before; };
  harness.operation(
      "write", [](Rows& rows, Draw& draw) { rows.write(rows.draw_row(draw)); }, is_stored);
  harness.operation(
      "delete", [](Rows& rows, Draw& draw) { rows.erase(rows.draw_row(draw)); }, is_stored);
  harness.operation(
      "read", [](Rows& rows, Draw& draw) { rows.read(rows.draw_row(draw)); },
      [](const Rows& rows) { return rows.settled() && rows.oldest_copy() == rows.version_before; });
  harness.operation("compare", [](ReplicatedRows& rows, Draw& draw) {
    rows.compare(0, draw.number("with", 0u, rows.options().copies - 1));
  });
  harness.operation("set",
                    [](ReplicatedRows& rows, Draw& draw) { rows.keep_hints(draw.flag("hints")); });
  harness.invalid_call("write row 99", [](ReplicatedRows& rows, Draw&) { rows.write(99); });
  harness.invalid_call("read row 99", [](ReplicatedRows& rows, Draw&) { rows.read(99); });
  harness.invalid_call("compare with node 99",
                       [](ReplicatedRows& rows, Draw&) { rows.compare(0, 99); });
  harness.invalid_call("crash the client",
                       [](ReplicatedRows& rows, Draw&) { rows.crash(rows.client()); });
  harness.at_rest("every hint has been handed off",
                  [](const ReplicatedRows& rows) { return rows.hints().empty(); });
  harness.always("no stored write is lost", [](Rows& rows) {
    std::array<std::uint64_t, row_count> held{};
    for (const auto& hint : rows.hints())
      held[hint.row] = std::max(held[hint.row], hint.copy.version);
    for (std::uint32_t row = 0; row < row_count; ++row) {
      for (std::uint32_t node = 0; node < rows.options().copies; ++node) {
        held[row] = std::max(held[row], rows.copy(node, row).version);
      }
      if (held[row] < std::exchange(rows.newest[row], held[row])) return false;
    }
    return true;
  });
  return harness;
}

TEST_CASE("Replicated rows agree after reads or comparisons, under random faults", "[harness]") {
  Harness<Rows> harness = rows_harness();
  harness.repair([](ReplicatedRows& rows, Draw& draw) {
    settle(rows);
    if (draw.flag("by reads")) {
      for (std::uint32_t row = 0; row < row_count; ++row) rows.read(row);
      for (const auto& message : rows.in_flight()) rows.duplicate(message.id);
      return;
    }
    for (std::uint32_t turn = 0; turn < 2 * rows.options().copies; ++turn) {
      rows.compare(0, turn % rows.options().copies);
      settle(rows);
    }
  });
  check_seeds(harness);
}

TEST_CASE("A duplicated answer doesn't end a read before the last replica has answered") {
  ReplicatedRows rows({.hints = false}, Generator{1});
  rows.crash(2);
  rows.write(0);
  rows.advance_to(seconds(1));
  rows.restart(2);
  rows.read(0);
  rows.advance_to(milliseconds(1040));
  const auto answers = rows.in_flight();
  rows.duplicate(answers.at(0).id);
  rows.delay(answers.at(2).id, milliseconds(1));
  settle(rows);
  CHECK(rows.differing() == 0);
}

}  // namespace replicated_rows_faults
