#pragma once
// What wind_down.cpp must know about a sim to bring a random run to its end. A sim that has requests, is
// slow, or can go on forever registers this in its folder's wind_down.cpp.

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/model/model.hpp"

namespace play {

template <typename SimModel>
struct WindDown {
  /// Whether a request is still waiting for its outcome.
  std::function<bool(const SimModel&)> has_waiting_request{};
  /// How the ids begin of the buttons that a request may wait for, such as "deliver-". Earlier
  /// entries are preferred.
  std::vector<std::string_view> learner_moves{};
  /// Whether the run is meant to go on forever.
  std::function<bool(const SimModel&)> goes_on{};
  /// For a sim whose runs are slow, it gets this many times fewer.
  int slowness = 1;
};

void add_wind_down(std::string_view sim, WindDown<microsims::Model> ending);

/// A static object of this type registers a sim's ending.
template <typename SimModel>
struct WindDownOf {
  WindDownOf(std::string_view sim, const WindDown<SimModel>& ending) {
    const auto for_any_model = [](std::function<bool(const SimModel&)> holds) {
      return [holds](const microsims::Model& model) {
        return holds && holds(dynamic_cast<const SimModel&>(model));
      };
    };
    add_wind_down(sim, {for_any_model(ending.has_waiting_request), ending.learner_moves,
                        for_any_model(ending.goes_on), ending.slowness});
  }
};

}  // namespace play
