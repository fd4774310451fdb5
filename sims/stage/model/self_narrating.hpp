#pragma once
// For a model that writes its own words. A new sim has a narrator (narrator.hpp) instead, which also explains
// these methods.

#include <optional>
#include <string>

#include "stage/model/narrator.hpp"

namespace microsims {

class SelfNarrating {
 public:
  virtual StatusLine status_line() const = 0;
  virtual std::optional<std::string> response() const { return std::nullopt; }
  virtual SceneSummary summary() const { return {}; }
  virtual std::string describe() const = 0;
  virtual std::string describe_experiments() const { return {}; }

  /// The status line as a single string.
  std::string prompt() const { return status_line().text(); }

 protected:
  ~SelfNarrating() = default;
};

/// The narrator that passes on the words of a SelfNarrating model.
template <typename M>
const Narrator& narrator_in_model() {
  // NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
  class NarratorInModel final : public Narrator {
    static const SelfNarrating& own(const Model& model) { return static_cast<const M&>(model); }

    StatusLine status_line(const Model& model) const override { return own(model).status_line(); }
    std::optional<std::string> response(const Model& model) const override {
      return own(model).response();
    }
    SceneSummary summary(const Model& model) const override { return own(model).summary(); }
    std::string describe(const Model& model) const override { return own(model).describe(); }
    std::string describe_experiments(const Model& model) const override {
      return own(model).describe_experiments();
    }
    int situation_index(const Model&) const override { return 0; }
  };
  static constexpr NarratorInModel narrator{};
  return narrator;
}

}  // namespace microsims
