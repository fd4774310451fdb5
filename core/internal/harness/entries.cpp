#include "entries.hpp"

#include <algorithm>
#include <charconv>
#include <map>

namespace distributed::simulation {
namespace {

// The length of the time at the start of a line; 0 if the line continues the one above it.
std::size_t time_length(std::string_view line) {
  constexpr std::string_view unit = " ms  ";
  const std::size_t letter = line.find_first_not_of(" .,0123456789");
  if (letter == 0 || letter == line.npos || !line.substr(letter - 1).starts_with(unit)) return 0;
  return letter - 1 + unit.size();
}

// If the text starts with the pattern, in which each # stands for a number, returns those numbers.
std::optional<std::vector<std::uint64_t>> numbers_in(std::string_view text,
                                                     std::string_view pattern) {
  std::vector<std::uint64_t> numbers;
  const char* next = text.data();
  const char* const end = next + text.size();
  for (const char expected : pattern) {
    if (expected == '#') {
      const std::from_chars_result read = std::from_chars(next, end, numbers.emplace_back());
      if (read.ec != std::errc{}) return std::nullopt;
      next = read.ptr;
    } else if (next == end || *next++ != expected) {
      return std::nullopt;
    }
  }
  return numbers;
}

bool is_mark(std::string_view event) {
  for (const std::string_view mark : {"> ", "* ", "= ", "! ", "the cluster has settled"}) {
    if (event.starts_with(mark)) return true;
  }
  return false;
}

class EntryReader {
 public:
  void read(std::string_view time, std::string_view event) {
    const std::size_t colon = std::min(event.find(": "), event.size());
    Entry entry{.time = time,
                .text = event.substr(0, colon),
                .contents = event.substr(std::min(colon + 2, event.size()))};
    if (const auto sent = numbers_in(event, "node # sends m# to node #: ")) {
      return add_output(time, (*sent)[0],
                        {(*sent)[1], static_cast<NodeId>((*sent)[2]), entry.contents});
    }
    if (const auto synced = numbers_in(event, "node # syncs its disk")) {
      return add_output(time, synced->front(), {});
    }
    if (const auto received = numbers_in(event, "node # receives m# from node #: ")) {
      entry.kind = Entry::Kind::receive;
      entry.node = static_cast<NodeId>((*received)[0]);
      entry.message = (*received)[1];
      entry.from = static_cast<NodeId>((*received)[2]);
    } else if (const auto fired = numbers_in(event, "node #'s timer fires")) {
      entry.kind = Entry::Kind::timer;
      entry.node = static_cast<NodeId>(fired->front());
    } else if (const auto disturbed = numbers_in(event, "m# is ")) {
      entry.kind = Entry::Kind::disturbance;
      entry.message = disturbed->front();
      const bool is_lost = numbers_in(event, "m# is lost").has_value();
      if (is_lost && mark_lost(entry.message) && !entry.text.ends_with("(dropped)")) return;
    } else {
      entry = {.kind = is_mark(event) ? Entry::Kind::mark : Entry::Kind::other,
               .time = time,
               .text = event};
    }
    entries.push_back(std::move(entry));
  }

  std::vector<Entry> entries;

 private:
  void add_output(std::string_view time, std::uint64_t node, const Output& output) {
    const bool continues = !entries.empty() && entries.back().kind <= Entry::Kind::call &&
                           entries.back().time == time && entries.back().node == node;
    if (!continues)
      entries.push_back(
          {.kind = Entry::Kind::call, .time = time, .node = static_cast<NodeId>(node)});
    places_[output.id] = {entries.size() - 1, entries.back().outputs.size()};
    entries.back().outputs.push_back(output);
  }

  // False if no line has sent the message, as for a copy.
  bool mark_lost(MessageId message) {
    const auto found = places_.find(message);
    if (found == places_.end()) return false;
    entries[found->second.first].outputs[found->second.second].is_lost = true;
    return true;
  }

  std::map<MessageId, std::pair<std::size_t, std::size_t>> places_;  // the entry and the output
};

}  // namespace

std::vector<Entry> entries_of(std::string_view transcript) {
  EntryReader reader;
  while (!transcript.empty()) {
    std::size_t end = transcript.find('\n');
    while (end < transcript.size() - 1 && time_length(transcript.substr(end + 1)) == 0)
      end = transcript.find('\n', end + 1);
    const std::string_view line = transcript.substr(0, end);
    const std::size_t time = time_length(line);
    reader.read(line.substr(0, time), line.substr(time));
    transcript.remove_prefix(std::min(line.size() + 1, transcript.size()));
  }
  return std::move(reader.entries);
}

}  // namespace distributed::simulation
