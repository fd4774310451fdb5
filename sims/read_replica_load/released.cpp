// What only the links and embeds of earlier releases need.

#include "read_replica_load/model/model.hpp"
#include "read_replica_load/texts.hpp"

namespace microsims {

void ReadReplicaLoad::declare_more_traffic() {
  namespace texts = read_replica_load_texts;
  const auto add_traffic = [this] {
    options_.traffic.mean_rate += 1000;
    apply_under_load();
  };
  controls_.button("more-traffic", texts::more_traffic, add_traffic)
      .shown(Shown::in_scene)
      .when([this] { return options_.traffic.mean_rate <= 19'000; }, texts::most_traffic);
}

}  // namespace microsims
