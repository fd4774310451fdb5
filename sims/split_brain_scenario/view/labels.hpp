#pragma once
// The few words that explain a node's state, or judge the final balance.

#include "split_brain_scenario/model/names.hpp"

namespace microsims::split_brain {

struct Reason {
  std::string words{};
  Tone tone = Tone::plain;
};

/// The figure keeps to the specification's words for a new leader.
enum class Wording { specified, story };

/// Why a node is in its present state. Empty if that needs no saying.
Reason reason_for(NodeId node, const Outcome& outcome, Wording wording);
/// How a rival for the lead stands under a majority quorum.
Reason standing_of(NodeId rival, const Outcome& outcome);
/// Whether the stored balance is the correct one. Requires Outcome::is_over.
Reason audit_of(const Outcome& outcome);

}  // namespace microsims::split_brain
