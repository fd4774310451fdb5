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

  /// Whether a sim wrote this query, rather than an author.
  bool is_generated() const { return has("link-version"); }
  bool has_run() const { return has("do") || has("at"); }
  /// Whether it must mean the same in every page and every book, as these two kinds must.
  bool is_link() const { return is_generated() || has_run(); }

 private:
  struct Parameter {
    std::string name;
    std::string_view raw_value;
  };
  std::vector<Parameter> parameters_;
};

enum class Fractions { possible, impossible };

/// Rewrites a number as people type it: "1,5" as "1.5", and "$1,500" or "1.000.000" without their symbols.
/// Returns nothing if a separator could either group digits or begin a fraction, as in "1,500". A point
/// is a decimal point wherever fractions are possible. Any other text comes back unchanged.
std::optional<std::string> as_decimal(std::string_view text, Fractions fractions);

}  // namespace microsims
