#pragma once
// The words of an experiment: sentences, and a table. They are HTML in a page, and drawn on paper.
//
//   canvas.answer().lines = {texts::losses_words};
//   canvas.answer().table = {{{""}, {texts::lost}}, {{texts::lamport}, {"3", Tone::bad}}};

#include <string>
#include <vector>

#include "stage/model/fact.hpp"

namespace microsims {

struct Cell {
  std::string words;
  Tone tone = Tone::plain;
};

/// The first row names the columns, and the first cell of a row names that row.
using Table = std::vector<std::vector<Cell>>;

struct Answer {
  std::vector<std::string> lines;
  Table table;
};

}  // namespace microsims
