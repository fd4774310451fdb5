#include "abridge.hpp"

#include <algorithm>
#include <optional>

#include "../../text/phrase.hpp"

namespace distributed::simulation {
namespace {

// What follows the time. None if the line continues the one above it.
std::optional<std::string_view> event_in(std::string_view line) {
  constexpr std::string_view unit = " ms  ";
  const std::size_t end = line.find(unit);
  if (end == line.npos || line.find_first_not_of(" .,0123456789") != end + 1) return std::nullopt;
  return line.substr(end + unit.size());
}

// Whether the harness, rather than the protocol, caused or reported the event.
bool is_from_harness(std::string_view event) {
  for (const std::string_view mark : {"> ", "* ", "= ", "! ", "the cluster has settled"}) {
    if (event.starts_with(mark)) return true;
  }
  const std::string_view without_payload = event.substr(0, event.find(':'));
  for (const std::string_view fault : {" is duplicated ", " is delayed ", " is lost (dropped)"}) {
    if (without_payload.find(fault) != event.npos) return true;
  }
  return false;
}

}  // namespace

std::string abridged(std::string_view transcript) {
  constexpr std::size_t head = 12'000;
  constexpr std::size_t tail = 4'000;
  if (transcript.size() <= 2 * (head + tail)) return std::string{transcript};

  std::string text;
  std::size_t left_out = 0;
  bool is_important = false;
  for (std::size_t start = 0, end = 0; start < transcript.size(); start = end) {
    end = std::min(transcript.find('\n', start), transcript.size() - 1) + 1;
    const std::string_view line = transcript.substr(start, end - start);
    if (const auto event = event_in(line)) is_important = is_from_harness(*event);
    if (!is_important && start >= head && end + tail <= transcript.size()) {
      ++left_out;
      continue;
    }
    if (left_out > 0) {
      append(text, {"         ...  ", left_out, left_out == 1 ? " line" : " lines",
                    " about messages and timers left out\n"});
    }
    left_out = 0;
    text += line;
  }
  return text;
}

}  // namespace distributed::simulation
