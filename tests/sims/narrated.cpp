#include "narrated.hpp"

#include <map>
#include <typeindex>

using namespace microsims;

namespace play {

Narrated narrated(const Model& model) {
  static const auto sims = [] {
    std::map<std::type_index, const Sim*> by_type;
    for (const Sim* sim : all_sims()) {
      const auto example = sim->make_model(1);
      const Model& made = *example;
      by_type[typeid(made)] = sim;
    }
    return by_type;
  }();
  return {sims.at(typeid(model))->narrator(), model};
}

}  // namespace play
