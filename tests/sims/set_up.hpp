#pragma once
// Two steps that tests of a model often take together.

#include "play.hpp"

namespace play {

template <typename M>
M model_with(std::string_view control, std::string_view text, std::uint64_t seed = 1) {
  M model{seed};
  set(model, control, text);
  return model;
}

inline void press_and_wait(microsims::Model& model, std::string_view id, double seconds) {
  press(model, id);
  model.advance(seconds);
}

}  // namespace play
