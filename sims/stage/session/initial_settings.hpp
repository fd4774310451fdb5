#pragma once
// What a run starts from: a seed and a value for some of the controls.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "stage/model/model.hpp"

namespace microsims {

struct InitialSettings {
  std::uint32_t seed = 0;
  /// Control ids with their values as text. The last one for an id wins.
  std::vector<std::pair<std::string, std::string>> values{};
  /// The ids of the settings that the others disable, such as "shard-key,". They are applied first, so
  /// each has its value when it is enabled again.
  std::string disabled{};
  /// Whether a link has put these in place of the author's, which Reset therefore brings back.
  bool is_borrowed = false;

  /// The control's entry in `values`.
  std::optional<std::string_view> value_of(std::string_view id) const;
  void set(std::string_view id, std::string_view text);
  /// Appends the values of a query string, such as "n=5&w=2".
  void add(std::string_view query);

  /// Sets the controls of a new model. One setting can limit or change another, so they are always
  /// applied in the order of declaration. If `query` isn't null, appends a URL parameter for every setting.
  void apply_to(const Model& model, std::string* query = nullptr) const;

  bool operator==(const InitialSettings&) const = default;
};

}  // namespace microsims
