#pragma once
// The text and table that answer a question in the Experiments panel. A page shows them as HTML.
// In a rendered image, which has no HTML, they are drawn instead.
//
//   canvas.answer().lines = {texts::losses_words};
//   canvas.answer().table = {{{""}, {texts::lost}}, {{texts::lamport}, {"3", Tone::bad}}};

#include <string>
#include <vector>

#include "stage/model/metric.hpp"

namespace microsims {

/// One cell of a Table.
struct Cell {
  std::string words;
  Tone tone = Tone::plain;  // colors the text as a good or bad result
};

/// The first row holds the column headings, and each row's first cell is its heading.
using Table = std::vector<std::vector<Cell>>;

struct Answer {
  std::vector<std::string> lines;  // the text that accompanies the table
  Table table;
};

}  // namespace microsims
