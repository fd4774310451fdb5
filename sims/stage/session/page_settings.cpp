#include "stage/session/page_settings.hpp"

#include "stage/link/link_format.hpp"

namespace microsims {
namespace {

std::string spelled_out(const Sim& sim, const InitialSettings& settings) {
  std::string query;
  settings.apply_to(*sim.make_model(settings.seed), &query);
  return query;
}

}  // namespace

bool PageSettings::is_of_example(std::string_view id) const {
  return sim_->tasks && is_listed(id, sim_->tasks().authors_example);
}

InitialSettings PageSettings::for_task(const tasks::Task& task) const {
  InitialSettings settings{task.seed != 0 ? task.seed : story_seed_};
  for (const auto& [id, text] : authors_.values) {
    const bool is_harmless =
        is_listed(id, "speed,pause") || is_listed(id, sim_->tasks().unrelated_controls);
    if (is_of_example(id) || is_harmless) settings.set(id, text);
  }
  settings.add(task.settings);
  return settings;
}

std::string PageSettings::example() const {
  std::string query;
  for (const auto& [id, text] : authors_.values) {
    if (is_of_example(id)) append(query, {id, "=", encoded(text), "&"});
  }
  return query;
}

bool are_alike(const Sim& sim, const InitialSettings& one, const InitialSettings& other) {
  if (one.seed != other.seed) return false;
  return one == other || spelled_out(sim, one) == spelled_out(sim, other);
}

bool can_start(const Sim& sim, const InitialSettings& settings, const tasks::Task& task) {
  return are_alike(sim, settings, PageSettings{sim, settings, settings.seed}.for_task(task));
}

}  // namespace microsims
