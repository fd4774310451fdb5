#pragma once
// A message is an envelope. One that waits can be delivered or dropped by hand. The others follow the
// run along their wires.

#include <functional>
#include <optional>
#include <string>

#include "stage/cast/chip.hpp"

namespace microsims::cast {

struct Envelope {
  Anchor at;
  std::string label{};  // without one, it is drawn small
  Color color = Color::write;
  Point destination{};
  touch::Action deliver{}, drop{};
  /// Where its Drop chip hangs. Without a side, only slicing drops it.
  std::optional<Side> drop_side = Side::right;
  Text why_inert{};  // what a touch says if it can't be delivered; see Board::explain_inert()
};

Point envelope_size(const Board& board, std::string_view label);

/// Draws an envelope that waits on its wire, and returns its bounds.
Box draw_waiting_envelope(Board& board, const Envelope& envelope);
/// These two can't be touched.
Box draw_flying_envelope(Board& board, const Anchor& at, std::string_view label, Color color);
Box draw_dropped_envelope(Board& board, const Anchor& at, std::string_view label);

/// How a message travels.
struct Flight {
  Route route;
  std::string label{};
  Color color = Color::write;
};
/// Draws each of the model's messages that is in flight or has just been lost, unless `flight_of`
/// returns nothing for it. Where faults are offered, tapping one opens the menu of faults.
void draw_traffic(Board& board,
                  const std::function<std::optional<Flight>(const Message&)>& flight_of);

}  // namespace microsims::cast
