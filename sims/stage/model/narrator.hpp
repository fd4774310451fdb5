#pragma once
// A narrator is to words what a view is to pictures. It reads a const model and has no memory, so it is right
// after a rewind too. It names the situation once, and words it for the eye and the ear together:
//
//   enum class Situation { opening, stale_read };
//
//   class QuorumNarrator : public NarratorOf<QuorumCalculator, Situation> {
//     Situation situation_of(const QuorumCalculator& model) const override { ... }
//     Narration narrate(Situation situation, const QuorumCalculator& model) const override {
//       switch (situation) {
//         case Situation::stale_read: return {.status = {...}, .spoken = ...};
//         ...
//
// tests/golden/situations has an example of each situation.

#include <optional>
#include <string>

#include "stage/model/model.hpp"
#include "stage/model/status_line.hpp"
#include "stage/model/summary.hpp"

namespace microsims {

struct Narration {
  StatusLine status{};
  /// What a screen reader says about the last action: the result first, in about 25 words at most. It is empty
  /// while the result is pending. The Announcer adds any new question or news of a goal. If it is nullopt, the
  /// Announcer assembles a response from the run's events instead.
  std::optional<std::string> spoken{};
};

class Narrator {
 public:
  /// The status line of the Simulation view.
  virtual StatusLine status_line(const Model& model) const = 0;
  /// See Narration::spoken.
  virtual std::optional<std::string> response(const Model& model) const = 0;
  /// The scene for screen readers. If it has no items, they get the sentences of describe().
  virtual SceneSummary summary(const Model& model) const = 0;
  /// The current state in sentences. After a change, screen readers may announce only the new ones, so each must
  /// make sense on its own and be at most 200 characters long.
  virtual std::string describe(const Model& model) const = 0;
  /// The results in the Experiments panel, as text. Empty if describe() already covers them.
  virtual std::string describe_experiments(const Model& model) const = 0;
  /// The current situation's position in the sim's enum.
  virtual int situation_index(const Model& model) const = 0;

 protected:
  ~Narrator() = default;  // each is a constant
};

/// A narrator for one concrete model type.
template <typename M, typename Situation>
class NarratorOf : public Narrator {
 public:
  StatusLine status_line(const Model& model) const final { return narration(own(model)).status; }
  std::optional<std::string> response(const Model& model) const final {
    return narration(own(model)).spoken;
  }
  SceneSummary summary(const Model& model) const final { return summary_of(own(model)); }
  std::string describe(const Model& model) const final { return description_of(own(model)); }
  std::string describe_experiments(const Model& model) const final {
    return experiment_results_of(own(model));
  }
  int situation_index(const Model& model) const final {
    return static_cast<int>(situation_of(own(model)));
  }

 protected:
  ~NarratorOf() = default;

  virtual Situation situation_of(const M& model) const = 0;
  virtual Narration narrate(Situation situation, const M& model) const = 0;
  virtual SceneSummary summary_of(const M& model) const = 0;
  virtual std::string description_of(const M& model) const { return summary_of(model).text(); }
  virtual std::string experiment_results_of(const M&) const { return {}; }

 private:
  static const M& own(const Model& model) { return static_cast<const M&>(model); }
  Narration narration(const M& model) const { return narrate(situation_of(model), model); }
};

}  // namespace microsims
