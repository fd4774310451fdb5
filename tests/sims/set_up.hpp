#pragma once
// A model with one setting changed, as many tests begin.

#include "play.hpp"

namespace play {

template <typename M>
M model_with(std::string_view control, std::string_view text, std::uint64_t seed = 1) {
  M model{seed};
  set(model, control, text);
  return model;
}

}  // namespace play
