#pragma once
// Reads the text of a Transcript back, and groups its lines by the handler that caused them.

#include <optional>
#include <string_view>
#include <vector>

#include "../../simulation/flight.hpp"

namespace distributed::simulation {

/// A message that a handler has sent, or a sync, which has the id 0.
struct Output {
  MessageId id = 0;
  NodeId to = 0;
  std::string_view contents{};
  bool is_lost = false;
};

/// Its texts point into the transcript.
struct Entry {
  enum class Kind : std::uint8_t {
    receive,
    timer,
    call,         ///< the outputs of an operation or a restart
    disturbance,  ///< a message is dropped, delayed or duplicated
    mark,         ///< the harness's line for an operation, a fault, an answer or a finding
    other         ///< a line of the protocol's own
  };

  Kind kind = Kind::other;
  std::string_view time{};      ///< with its padding, and the spaces after it
  std::string_view text{};      ///< without a message's contents
  std::string_view contents{};  ///< of `message`
  NodeId node = 0;
  NodeId from = 0;
  MessageId message = 0;  ///< the one that is received or disturbed
  std::vector<Output> outputs{};
};

/// A message that the network loses gets no entry for that, but Output::is_lost.
std::vector<Entry> entries_of(std::string_view transcript);

}  // namespace distributed::simulation
