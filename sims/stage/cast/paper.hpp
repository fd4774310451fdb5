#pragma once
// What has been written down: the papers that people hold, and a server's log. Each grows downward
// from `top`, the middle of its upper edge, unless it is anchored with `at`, and returns its bounds.

#include <optional>
#include <string>
#include <vector>

#include "stage/cast/signs.hpp"

namespace microsims::cast {

struct Paper {
  /// A receipt is torn off, a ticket is notched, and an invoice has a folded corner.
  enum class Kind { receipt, ticket, invoice };
  struct Item {
    std::string label, amount;
    bool is_lost = false;  // strikes it out
  };

  Kind kind = Kind::receipt;
  Point top{};
  float width = 0;  // the least; it widens for its words
  std::string title{};
  std::vector<Item> items{};
  std::string value{};
  Color color = Color::idle;   // of the value
  float footer = 0;            // blank space under the value, for a stamp
  std::optional<Anchor> at{};  // replaces `top`; a plain point is the center
};
Box draw_paper(Board& board, const Paper& paper);

/// One stored thing, such as a row or an entry of a log, in a box that the scene chooses.
struct Tile {
  std::string words;
  Color color = Color::idle;
  bool is_solid = true;  // a dashed outline stands for something that is missing, or not yet usable
  std::string detail{};  // a second, lighter line, which is left out if it is too wide
  Size size = Size::label;  // of `words`
  bool is_struck = false;
};
void draw_tile(Board& board, const Box& box, const Tile& tile);

struct Log {
  struct Entry {
    std::string text;
    Color color = Color::idle;
    Icon icon = Icon::none;
  };

  Point top{};
  float width = 0;  // longer entries wrap
  std::string title{};
  std::vector<Entry> entries{};
  std::optional<Anchor> at{};  // replaces `top`; a plain point is the center
};
Box draw_log(Board& board, const Log& log);

}  // namespace microsims::cast
