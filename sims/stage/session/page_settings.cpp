#include "stage/session/page_settings.hpp"

#include <utility>

namespace microsims {

InitialSettings PageSettings::for_simulation() const {
  return are_of_task_ ? for_task("", loaded().seed) : loaded();
}

InitialSettings PageSettings::for_task(std::string_view values, std::uint32_t seed) const {
  InitialSettings settings = without_model_values(loaded());
  settings.seed = seed ? seed : story_seed();
  settings.add(values);
  return settings;
}

InitialSettings PageSettings::without_model_values(InitialSettings settings) const {
  std::erase_if(settings.values,
                [this](const auto& value) { return !builtin_controls_->find(value.first); });
  settings.disabled.clear();
  return settings;
}

void PageSettings::use(InitialSettings settings) {
  if (!loaded_) loaded_ = current_;
  current_ = std::move(settings);
  if (current_ == *loaded_) loaded_.reset();
}

void PageSettings::set_simulation_seed(std::uint32_t seed) {
  story_seed_ = std::exchange(current_.seed, seed);
}

}  // namespace microsims
