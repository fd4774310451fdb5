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

/// The order in which controls are listed and initialized. Controls inside the scene (`picture`)
/// may depend on the main controls (`panel`), and those in Experiments (`explore`) must come after
/// the toggle that opens it.
inline constexpr ControlPlace control_order[] = {ControlPlace::panel, ControlPlace::picture,
                                                 ControlPlace::timeline, ControlPlace::explore,
                                                 ControlPlace::parameter};

struct InitialSettings {
  std::uint32_t seed = 0;
  /// Sim::defaults, or empty if the run came from a link.
  std::string_view defaults{};
  /// Control ids with their values as text. They override the defaults, and the last one for an id
  /// wins.
  std::vector<std::pair<std::string, std::string>> values{};
  /// The ids of the settings that the others disable, such as "shard-key,". They are applied first, so
  /// each has its value when it is enabled again.
  std::string disabled{};

  /// The control's entry in `values`, or else in `defaults`.
  std::optional<std::string_view> value_of(std::string_view id) const;
  void set(std::string_view id, std::string_view text);
  /// Appends the values of a query string, such as "n=5&w=2".
  void add(std::string_view query);

  /// Sets the controls of a new model. One setting can limit or change another, so they are always
  /// applied in control_order. Returns the error for the last entry of `values`, if it was rejected.
  /// If `query` isn't null, appends URL parameters that reproduce the result without the defaults.
  std::optional<Error> apply_to(const Model& model, std::string* query = nullptr) const;

  bool operator==(const InitialSettings&) const = default;
};

}  // namespace microsims
