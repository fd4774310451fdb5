#pragma once
// A status for display above the scene: the current situation and what it means.
//
//   return {Tone::bad, "Two leaders", "Nodes 1 and 4 both take writes"};

#include <string>

#include "stage/model/metric.hpp"

namespace microsims {

struct News {
  Tone tone = Tone::plain;
  std::string head{}, words{};  // a short headline and the sentence below it
};

}  // namespace microsims
