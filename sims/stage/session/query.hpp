#pragma once
// Reads the parameters of a URL's query, such as "?n=5&story=0". If a name is repeated, its first
// value counts.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace microsims {

class Query {
 public:
  /// `text` must outlive this object.
  explicit Query(std::string_view text);

  bool has(std::string_view name) const { return raw(name).has_value(); }
  /// The value with its percent-encoding, which `do` needs to tell separators from values.
  std::optional<std::string_view> raw(std::string_view name) const;
  std::optional<std::string> text(std::string_view name) const;
  /// Empty unless the value is 1, true, 0 or false. A name without a value means true, as in HTML.
  std::optional<bool> flag(std::string_view name) const;

 private:
  struct Parameter {
    std::string name;
    std::string_view raw_value;
  };
  std::vector<Parameter> parameters_;
};

/// Turns a decimal comma, as in "1,5", into a point. Returns nothing if the comma could also group
/// digits, as in "1,500". Any other text comes back unchanged.
std::optional<std::string> with_decimal_point(std::string text);

}  // namespace microsims
