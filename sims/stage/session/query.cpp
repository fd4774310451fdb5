#include "stage/session/query.hpp"

#include "stage/session/link_format.hpp"
#include "stage/text/text.hpp"

namespace microsims {
namespace {

bool consists_of(std::string_view text, std::string_view characters) {
  return !text.empty() && text.find_first_not_of(characters) == text.npos;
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

std::optional<std::string> with_decimal_point(std::string text) {
  constexpr std::string_view digits = "0123456789";
  const std::size_t comma = text.rfind(',');
  if (comma == text.npos || !consists_of(text, "0123456789.,-")) return text;

  std::string_view whole = std::string_view{text}.substr(0, comma);
  if (whole.starts_with('-')) whole.remove_prefix(1);
  const std::string_view fraction = std::string_view{text}.substr(comma + 1);
  if (!consists_of(whole, digits) || !consists_of(fraction, digits)) return std::nullopt;
  const bool may_group_digits = fraction.size() == 3 && whole.size() <= 3 && whole[0] != '0';
  if (may_group_digits) return std::nullopt;
  text[comma] = '.';
  return text;
}

}  // namespace microsims
