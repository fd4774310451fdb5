#include "stage/link/query.hpp"

#include "stage/link/link_format.hpp"
#include "stage/text/text.hpp"

namespace microsims {
namespace {

constexpr std::string_view decimal_digits = "0123456789";

bool consists_of(std::string_view text, std::string_view characters) {
  return !text.empty() && text.find_first_not_of(characters) == text.npos;
}

// Whether the separator divides the digits into thousands, as in "12,500".
bool groups_digits(std::string_view text, char separator) {
  constexpr std::size_t group_size = 3;
  if (text.starts_with('-')) text.remove_prefix(1);
  if (text.ends_with(separator) || text.starts_with('0')) return false;
  const std::string_view first = take_until(text, separator);
  if (text.empty() || first.size() > group_size || !consists_of(first, decimal_digits))
    return false;
  while (!text.empty()) {
    const std::string_view group = take_until(text, separator);
    if (group.size() != group_size || !consists_of(group, decimal_digits)) return false;
  }
  return true;
}

}  // namespace

Query::Query(std::string_view text) {
  if (text.starts_with('?')) text.remove_prefix(1);
  while (!text.empty()) {
    std::string_view parameter = take_until(text, '&');
    const std::string_view name = take_until(parameter, '=');
    parameters_.push_back({decoded(name), parameter});
  }
}

std::optional<std::string_view> Query::raw(std::string_view name) const {
  for (const Parameter& parameter : parameters_) {
    if (parameter.name == name) return parameter.raw_value;
  }
  return std::nullopt;
}

std::optional<std::string> Query::text(std::string_view name) const {
  const auto value = raw(name);
  if (!value) return std::nullopt;
  return decoded(*value);
}

std::optional<bool> Query::flag(std::string_view name) const {
  const auto value = text(name);
  if (value == "" || value == "1" || value == "true") return true;
  if (value == "0" || value == "false") return false;
  return std::nullopt;
}

std::optional<std::string> as_decimal(std::string_view text, Fractions fractions) {
  const bool is_money = text.starts_with('$');
  std::string number{text.substr(is_money ? 1 : 0)};
  if (!consists_of(number, "0123456789.,-")) return std::string{text};

  for (const char separator : {',', '.'}) {
    if (!groups_digits(number, separator)) continue;
    const bool has_several = number.find(separator) != number.rfind(separator);
    // Cents have two digits, so three after "$1" can only be thousands.
    if (has_several || is_money) {
      std::erase(number, separator);
      return number;
    }
    if (separator == ',' || fractions == Fractions::impossible) return std::nullopt;
  }
  const std::size_t comma = number.find(',');
  if (comma == number.npos) return number;
  const std::size_t first_digit = number.starts_with('-') ? 1 : 0;
  const bool is_decimal =
      consists_of(number.substr(first_digit, comma - first_digit), decimal_digits) &&
      consists_of(number.substr(comma + 1), decimal_digits);
  if (!is_decimal) return std::nullopt;
  number[comma] = '.';
  return number;
}

}  // namespace microsims
