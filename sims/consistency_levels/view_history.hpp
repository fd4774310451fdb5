#pragma once
// What clients did to a register and when: a row for each client, a bar from call to answer.
//
//   Ann        [ w 1 ]         [ r 2 ]
//   Ben             [ r 0 ]  [ w 2 ······       no answer yet
//
//   const HistoryRows rows(canvas, box, history);
//   rows.draw(canvas, {.marked = contradiction});
//   rows.bar(3);                                  // to be pointed at

#include <vector>

#include "history/operation.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

class HistoryRows {
 public:
  /// Of a history whose times are even steps; the last ones that have room.
  HistoryRows(const Canvas& canvas, const Box& box, const distributed::history::History& history,
              std::uint32_t clients);

  /// Where an operation is drawn; without width if it has no room.
  Box bar(std::size_t operation) const;
  /// The time that a width in pixels stands for.
  float time_of(float width) const { return width / scale_; }

  struct Marks {
    std::vector<std::size_t> marked{};  // edged in red
    int chosen = -1;                    // edged in the colour of text
  };
  void draw(const Canvas& canvas, const Marks& marks) const;

 private:
  const distributed::history::History& history_;
  std::uint32_t clients_;
  Box box_, plot_;
  float scale_;  // pixels for a unit of time
  std::int64_t from_ = 0, to_ = 0;
};

}  // namespace microsims
