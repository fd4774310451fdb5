#pragma once
// The syntax of links. The `do` parameter lists commands, each with its time in seconds:
//
//   do=partition@0.4,drop=write.1.3@2,manual-balance=600@15
//
// Values are percent-encoded, so they can contain commas and other separators.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/timeline/commands.hpp"

namespace microsims {

/// The value of `link-version` in new links: this release, such as "1.2.0".
std::string_view link_version();

/// Limits on the `do` parameter: its number of entries, and its length in bytes.
constexpr std::size_t max_link_commands = 500, max_link_bytes = 8192;
/// The latest time that a link may refer to.
constexpr Milliseconds max_link_time = 24h;

/// Formats a time as seconds with up to three decimals: "0.4".
std::string format_link_time(Milliseconds at);
/// Parses that format. Empty if the text is malformed or later than max_link_time.
std::optional<Milliseconds> parse_link_time(std::string_view text);

/// Percent-encoding and its inverse.
std::string encoded(std::string_view text);
std::string decoded(std::string_view text);

/// One URL parameter with a trailing separator: "n=5&".
std::string query_parameter(const Control& control, const Value& value);

/// The value of a `do` parameter, decoded if some tool has encoded its separators too.
std::string with_plain_separators(std::string_view commands);

/// Formats the value of the `do` parameter.
std::string write_commands(const std::vector<TimedCommand>& commands);

/// One parsed entry of the `do` parameter, such as "manual-balance=600@15".
struct LinkEntry {
  std::string source_text;  // as written, cut to 60 characters, for use in warnings
  std::string id;
  std::optional<std::string> value;  // already decoded
  Milliseconds at = 0ms;
};

/// Parses the value of the `do` parameter. Skips malformed and out-of-order entries, with a warning for
/// each. A list that exceeds the limits above is skipped entirely.
std::vector<LinkEntry> read_commands(std::string_view text, std::vector<std::string>& warnings);

}  // namespace microsims
