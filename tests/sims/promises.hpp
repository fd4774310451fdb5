#pragma once
// The invariants that each sim keeps, whatever is done to it. promises/ has one file per sim.

#include <functional>
#include <string>

#include "narrated.hpp"
#include "stage/model/sim.hpp"

namespace play {

/// Describes an invariant that is violated at this moment. Empty if all hold, or the sim has none.
std::string broken_promise(const microsims::Sim& sim, const microsims::Model& model);

/// Describes a control that is disabled without saying why. Empty if there is none.
std::string silent_control(const microsims::Model& sim);

using PromiseCheck = std::function<std::string(const microsims::Model&)>;
void add_promise_check(PromiseCheck check);

/// A static object of this type registers a sim's invariants.
template <typename SimModel>
struct Promises {
  explicit Promises(std::string (*broken)(const SimModel&)) {
    add_promise_check([broken](const microsims::Model& model) {
      const auto* own = dynamic_cast<const SimModel*>(&model);
      return own ? broken(*own) : std::string{};
    });
  }
};

}  // namespace play
