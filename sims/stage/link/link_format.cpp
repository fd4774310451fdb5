#include "stage/link/link_format.hpp"

#include <algorithm>

#include "stage/text/figures.hpp"
#include "stage/text/text.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

bool is_unreserved(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
         c == '_' || c == '.' || c == '~';
}

int hex_value(char c) {
  if (c >= '0' && c <= '9') return c - '0';
  if (c >= 'a' && c <= 'f') return c - 'a' + 10;
  if (c >= 'A' && c <= 'F') return c - 'A' + 10;
  return -1;
}

// Parses one entry of the `do` parameter. If it is malformed, adds a warning and returns nullopt.
std::optional<LinkEntry> read_entry(std::string_view text, std::vector<std::string>& warnings) {
  LinkEntry entry;
  entry.source_text = shortened(text);
  const std::size_t at_sign = text.rfind('@');
  const auto at = at_sign == text.npos ? std::nullopt : parse_link_time(text.substr(at_sign + 1));
  if (!at || at_sign == 0) {
    warnings.push_back(fill_verbatim(stage_texts::entry_malformed, {{"entry", entry.source_text}}));
    return std::nullopt;
  }
  entry.at = *at;
  const std::string_view command = text.substr(0, at_sign);
  const std::size_t equals = command.find('=');
  entry.id = decoded(command.substr(0, equals));
  if (equals != command.npos) entry.value = decoded(command.substr(equals + 1));
  return entry;
}

}  // namespace

std::string_view link_version() {
  return MICROSIMS_VERSION;
}

std::string format_link_time(Milliseconds at) {
  std::string text = std::to_string(at / 1s);
  Milliseconds rest = at % 1s;
  if (rest == 0ms) return text;
  text += '.';
  for (Milliseconds place_value = 100ms; rest > 0ms; place_value /= 10) {
    text += static_cast<char>('0' + rest / place_value);
    rest %= place_value;
  }
  return text;
}

std::optional<Milliseconds> parse_link_time(std::string_view text) {
  Milliseconds value = 0ms;
  int decimals = -1;  // -1 until the decimal point has been read
  bool has_digit = false;
  for (const char c : text) {
    if (c == '.' && has_digit && decimals < 0) {
      decimals = 0;
    } else if (c >= '0' && c <= '9' && decimals < 3 && value <= max_link_time) {
      value = 10 * value + Milliseconds{c - '0'};
      if (decimals >= 0) ++decimals;
      has_digit = true;
    } else {
      return std::nullopt;
    }
  }
  if (!has_digit || decimals == 0) return std::nullopt;
  for (int i = std::max(decimals, 0); i < 3; ++i) value *= 10;
  if (value > max_link_time) return std::nullopt;
  return value;
}

std::string encoded(std::string_view text) {
  constexpr char digits[] = "0123456789ABCDEF";
  std::string result;
  for (const char c : text) {
    if (is_unreserved(c)) {
      result += c;
    } else {
      const auto byte = static_cast<unsigned char>(c);
      result += '%';
      result += digits[byte >> 4];
      result += digits[byte & 15];
    }
  }
  return result;
}

std::string decoded(std::string_view text) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool is_escape = text[i] == '%' && i + 2 < text.size() && hex_value(text[i + 1]) >= 0 &&
                           hex_value(text[i + 2]) >= 0;
    if (is_escape) {
      result += static_cast<char>(16 * hex_value(text[i + 1]) + hex_value(text[i + 2]));
      i += 2;
    } else {
      result += text[i];
    }
  }
  return result;
}

std::string query_parameter(const Control& control, const Value& value) {
  if (control.problem_with_text && value == Value{control.options.front().id}) return {};
  return phrase({control.id, "=", encoded(text_of(control.to_link_value(value))), "&"});
}

std::string with_plain_separators(std::string_view commands) {
  const auto times = std::count(commands.begin(), commands.end(), '@');
  const auto entries = std::count(commands.begin(), commands.end(), ',') + 1;
  return times == 0 || times > entries ? decoded(commands) : std::string{commands};
}

std::string write_commands(const std::vector<TimedCommand>& commands) {
  std::string text;
  for (const TimedCommand& move : commands) {
    const Command& command = move.command;
    append(text, {text.empty() ? "" : ",", encoded(command.id)});
    if (command.value) append(text, {"=", encoded(text_of(*command.value))});
    append(text, {"@", format_link_time(move.at)});
  }
  return text;
}

std::vector<LinkEntry> read_commands(std::string_view text, std::vector<std::string>& warnings) {
  std::vector<LinkEntry> entries;
  const auto count = static_cast<std::size_t>(std::count(text.begin(), text.end(), ',')) + 1;
  if (text.size() > max_link_bytes || count > max_link_commands) {
    warnings.push_back(fill(stage_texts::commands_left_out, {{"most", max_link_commands},
                                                             {"longest", max_link_bytes},
                                                             {"count", count},
                                                             {"length", text.size()}}));
    return entries;
  }
  while (!text.empty()) {
    const std::string_view source = take_until(text, ',');
    auto entry = source.empty() ? std::nullopt : read_entry(source, warnings);
    if (entry && !entries.empty() && entry->at < entries.back().at) {
      warnings.push_back(
          fill_verbatim(stage_texts::entry_too_early, {{"entry", entry->source_text}}));
    } else if (entry) {
      entries.push_back(std::move(*entry));
    }
  }
  return entries;
}

}  // namespace microsims
