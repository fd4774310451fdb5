#pragma once
// The narrator for a model that exists only in a test, and keeps its few words beside its rules. The model has
// status_line() and describe(), and may have response() and describe_experiments().

#include <string>

#include "stage/model/narrator.hpp"

namespace play {

enum class TestSituation { any };

template <typename M>
// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class TestNarrator final : public microsims::NarratorOf<M, TestSituation> {
  TestSituation situation_of(const M&) const override { return TestSituation::any; }
  microsims::Narration narrate(TestSituation, const M& model) const override {
    microsims::Narration narration{.status = model.status_line()};
    if constexpr (requires { model.response(); }) narration.spoken = model.response();
    return narration;
  }
  microsims::SceneSummary summary_of(const M&) const override { return {}; }
  std::string description_of(const M& model) const override { return model.describe(); }
  std::string experiment_results_of([[maybe_unused]] const M& model) const override {
    if constexpr (requires { model.describe_experiments(); }) return model.describe_experiments();
    return {};
  }
};

template <typename M>
const microsims::Narrator& narrator_of() {
  static constexpr TestNarrator<M> narrator{};
  return narrator;
}

}  // namespace play
