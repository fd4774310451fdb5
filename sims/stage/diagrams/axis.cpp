#include "stage/diagrams/axis.hpp"

#include <initializer_list>

namespace microsims {

float tick_step(float span, int tick_count) {
  const double least = span / static_cast<float>(tick_count);
  for (double power = 1e-9;; power *= 10) {
    for (const int digit : {1, 2, 5}) {
      if (!(digit * power < least * 0.999)) return static_cast<float>(digit * power);
    }
  }
}

}  // namespace microsims
