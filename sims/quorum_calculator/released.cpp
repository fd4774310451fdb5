// What only the links and embeds of earlier releases need.

#include "quorum_calculator/model/model.hpp"
#include "quorum_calculator/texts.hpp"

namespace microsims::quorum_sim {

void QuorumCalculator::declare_presets() {
  namespace texts = quorum_calculator_texts;
  using distributed::Quorum;
  const auto declare_preset = [this](const char* id, Text label, Quorum (*quorum_for)(int n)) {
    const auto apply = [this, quorum_for] {
      settings_.quorum = quorum_for(quorum().n);
      quorum().n == store_.size() ? change_quorum() : reset_scene();
    };
    controls_.button(id, label, apply).in_experiment(texts::ask_stale).on_request();
  };
  declare_preset("preset-one", texts::preset_one, [](int n) { return Quorum{n, 1, 1}; });
  declare_preset("preset-quorum", texts::preset_quorum, [](int n) {
    return Quorum{n, n / 2 + 1, n / 2 + 1};
  });
  declare_preset("preset-all", texts::preset_all, [](int n) { return Quorum{n, n, 1}; });
  declare_preset("preset-dynamo", texts::preset_dynamo, [](int) { return Quorum{3, 2, 1}; });
}

}  // namespace microsims::quorum_sim
