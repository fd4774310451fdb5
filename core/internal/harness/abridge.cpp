#include "abridge.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "../../text/phrase.hpp"
#include "entries.hpp"

namespace distributed::simulation {
namespace {

bool is_fault(const Entry& entry) {
  return entry.kind == Entry::Kind::mark && entry.text.starts_with("* ");
}

std::string without_numbers(std::string_view text) {
  std::string rest{text};
  std::erase_if(rest, [](char each) { return each >= '0' && each <= '9'; });
  return rest;
}

// Everything about an entry but its time and its messages' ids.
struct Likeness {
  std::string shape;    // who sends what to whom
  std::string numbers;  // the contents and a timer's token, whose numbers the shape leaves out
};

Likeness likeness_of(const Entry& entry) {
  Likeness likeness{phrase({entry.node, " ", entry.from, " "}), {}};
  const auto add = [&](std::string_view text) {
    append(likeness.shape, {without_numbers(text), "|"});
    append(likeness.numbers, {text, "|"});
  };
  add(entry.kind == Entry::Kind::receive ? entry.contents : entry.text);
  for (const Output& output : entry.outputs) {
    append(likeness.shape, {output.to, output.is_lost ? " lost " : " "});
    add(output.id == 0 ? "sync" : output.contents);
  }
  return likeness;
}

// The entries that stay even if they look like others, since a message's text may hide what is new.
std::vector<bool> pinned_entries(const std::vector<Entry>& entries) {
  constexpr int most_hops = 6;  // an operation may start an exchange that never ends
  std::set<MessageId> disturbed;
  for (const Entry& entry : entries) {
    if (entry.kind == Entry::Kind::disturbance) disturbed.insert(entry.message);
  }
  std::vector<bool> is_pinned(entries.size());
  std::map<MessageId, int> hops_left;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const Entry& entry = entries[i];
    int hops = entry.kind == Entry::Kind::call ? most_hops : 0;
    bool is_disturbed = false;
    if (entry.kind == Entry::Kind::receive) {
      hops = hops_left[entry.message];
      is_disturbed = disturbed.contains(entry.message);
    }
    for (const Output& output : entry.outputs) {
      hops_left[output.id] = hops - 1;
      is_disturbed = is_disturbed || disturbed.contains(output.id);
    }
    const bool is_last = i + 1 == entries.size();
    const bool precedes_mark = !is_last && entries[i + 1].kind == Entry::Kind::mark;
    const bool follows_fault = i > 0 && is_fault(entries[i - 1]);
    is_pinned[i] = entry.kind == Entry::Kind::mark || entry.kind == Entry::Kind::disturbance ||
                   hops > 0 || is_disturbed || is_last || precedes_mark || follows_fault;
  }
  return is_pinned;
}

// Between two marks, an entry is a repeat if an earlier one is the same. Heartbeats may be numbered,
// so of those that differ only in their numbers, just the first two and the last are kept.
void find_repeats(const std::vector<Entry>& entries, std::size_t first, std::size_t end,
                  std::vector<bool>& is_repeat) {
  std::set<std::string> seen;
  std::map<std::string, std::vector<std::size_t>> by_shape;
  for (std::size_t i = first; i < end; ++i) {
    const Likeness likeness = likeness_of(entries[i]);
    is_repeat[i] = !seen.insert(likeness.shape + likeness.numbers).second;
    if (!is_repeat[i]) by_shape[likeness.shape].push_back(i);
  }
  for (const auto& [shape, alike] : by_shape) {
    for (std::size_t place = 2; place + 1 < alike.size(); ++place) is_repeat[alike[place]] = true;
  }
}

std::vector<bool> folded_entries(const std::vector<Entry>& entries) {
  std::vector<bool> is_folded(entries.size());
  for (std::size_t first = 0, end = 0; end <= entries.size(); ++end) {
    if (end < entries.size() && entries[end].kind != Entry::Kind::mark) continue;
    find_repeats(entries, first, end, is_folded);
    first = end + 1;
  }
  const std::vector<bool> is_pinned = pinned_entries(entries);
  for (std::size_t i = 0; i < entries.size(); ++i) is_folded[i] = is_folded[i] && !is_pinned[i];
  return is_folded;
}

class EntryWriter {
 public:
  void write(const Entry& entry) {
    if (continues_line(entry)) {
      text.pop_back();
      append(text, {"; ", entry.text});
    } else {
      ++lines_;
      append(text, {entry.time, entry.text});
    }
    last_ = &entry;
    if (entry.kind == Entry::Kind::call) append(text, {"node ", entry.node});
    if (entry.message != 0 && !is_in_view(entry.message)) append(text, {": ", entry.contents});
    const char* separator = entry.kind == Entry::Kind::call ? " " : "; ";
    for (auto output = entry.outputs.begin(); output != entry.outputs.end(); separator = "; ") {
      text += separator;
      output = write_outputs(output, entry.outputs.end());
    }
    text += "\n";
  }

  std::string text;

 private:
  using Outputs = std::vector<Output>::const_iterator;

  // Faults that strike one after another, at the same moment, share a line.
  bool continues_line(const Entry& entry) const {
    if (!last_ || last_ + 1 != &entry || last_->time != entry.time || last_->kind != entry.kind)
      return false;
    return entry.kind == Entry::Kind::disturbance || (is_fault(*last_) && is_fault(entry));
  }

  // Writes a sync, or the next messages that have the same contents. Returns the output after them.
  Outputs write_outputs(Outputs first, Outputs end) {
    if (first->id == 0) {
      text += "syncs";
      return first + 1;
    }
    Outputs next = first;
    for (; next != end && next->id != 0 && next->contents == first->contents; ++next) {
      append(text, {next == first ? "sends m" : ", m", next->id, " to node ", next->to,
                    next->is_lost ? " (lost)" : ""});
      shown_at_[next->id] = lines_;
    }
    append(text, {": ", first->contents});
    return next;
  }

  bool is_in_view(MessageId message) const {
    constexpr std::size_t lines_in_view = 12;
    const auto found = shown_at_.find(message);
    return found != shown_at_.end() && lines_ - found->second <= lines_in_view;
  }

  std::map<MessageId, std::size_t> shown_at_;  // the line that has each message's contents
  std::size_t lines_ = 0;
  const Entry* last_ = nullptr;
};

}  // namespace

std::string abridged(std::string_view transcript) {
  const std::vector<Entry> entries = entries_of(transcript);
  const std::vector<bool> is_folded = folded_entries(entries);
  EntryWriter writer;
  for (std::size_t i = 0; i < entries.size();) {
    std::size_t end = i;
    while (end < entries.size() && is_folded[end]) ++end;
    if (end - i < 2) {
      writer.write(entries[i++]);
    } else {
      append(writer.text, {"         ...  ", end - i, " more lines like those above\n"});
      i = end;
    }
  }
  return writer.text;
}

}  // namespace distributed::simulation
