#pragma once
// The Simulation view and each task have a run of their own. Those that aren't on screen wait here.

#include <memory>
#include <utility>
#include <vector>

#include "stage/session/replaced_runs.hpp"
#include "stage/story/task_player.hpp"

namespace microsims {

struct SavedRun {
  InitialSettings settings;
  Timeline timeline;
  Playback::Clock clock;
  TaskPlayer::State attempt;
  ReplacedRuns replaced;
};

class SavedRuns {
 public:
  using Slot = std::size_t;
  static constexpr Slot simulation = 0;
  static constexpr Slot task(std::size_t index) { return index + 1; }

  /// Null if the slot is empty.
  const SavedRun* find(Slot slot) const {
    return slot < slots_.size() ? slots_[slot].get() : nullptr;
  }
  void put(Slot slot, std::unique_ptr<SavedRun> run) {
    if (slot >= slots_.size()) slots_.resize(slot + 1);
    slots_[slot] = std::move(run);
  }
  /// The slot must not be empty.
  std::unique_ptr<SavedRun> take(Slot slot) { return std::move(slots_[slot]); }
  void discard_tasks() {
    for (Slot slot = task(0); slot < slots_.size(); ++slot) slots_[slot].reset();
  }
  const std::vector<std::unique_ptr<SavedRun>>& slots() const { return slots_; }

 private:
  std::vector<std::unique_ptr<SavedRun>> slots_;
};

}  // namespace microsims
