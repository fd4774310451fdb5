#pragma once
// A history diagram, with a row for each client and a bar from each request to its response.
//
//   Ann        [ w 1 ]         [ r 2 ]
//   Ben             [ r 0 ]  [ w 2 ······       no response yet
//
//   const HistoryRows rows(canvas, box, history);
//   rows.draw(canvas, contradiction, selected);
//   rows.bar(3);                                  // for hit testing

#include <vector>

#include "history/operation.hpp"
#include "stage/draw/canvas.hpp"

namespace microsims {

class HistoryRows {
 public:
  /// The history's times must be evenly spaced. If it doesn't fit, the oldest part is left out.
  HistoryRows(const Canvas& canvas, const Box& box, const distributed::history::History& history);

  /// An operation's bounds. The width is 0 if it was left out.
  Box bar(std::size_t operation) const;
  /// The time that a width in pixels stands for.
  float time_of(float width) const { return width / scale_; }

  /// Outlines the `violating` operations in red, and the `selected` one in the text color.
  void draw(const Canvas& canvas, const std::vector<std::size_t>& violating, int selected) const;

 private:
  const distributed::history::History& history_;
  Box box_, plot_;
  float scale_;  // pixels for a unit of time
  std::int64_t from_ = 0, to_ = 0;
};

}  // namespace microsims
