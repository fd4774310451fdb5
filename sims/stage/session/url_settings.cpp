#include "stage/session/url_settings.hpp"

#include <cmath>
#include <cstdlib>
#include <utility>

#include "stage/migrations/migrate.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {
namespace {

// Tries a query's settings on a model, in the order of declaration, because one setting can limit another.
class SettingsReader {
 public:
  /// A setting that `own` lacks, or gets wrong, comes from `beneath`.
  SettingsReader(const ActiveRun& run, std::uint32_t seed, const Query& own, const Query& beneath)
      : settings{seed}, run_(run), is_generated_(own.is_generated()) {
    for (const std::string& id : setting_ids(run)) {
      const std::optional<UrlWarning> warning = own.has(id) ? add(id, own) : std::nullopt;
      if (warning) warnings.push_back(*warning);
      if (beneath.has(id) && !settings.value_of(id)) (void)add(id, beneath);
    }
  }

  InitialSettings settings;
  std::vector<UrlWarning> warnings;

 private:
  std::optional<UrlWarning> add(const std::string& id, const Query& query) {
    if (!model_) model_ = run_.new_model(settings);
    const Controls& controls = run_.is_builtin(id) ? run_.control_set_for(id) : model_->controls();
    const Control& control = *controls.find(id);
    std::optional<std::string> text = query.text(id);
    if (control.kind == ControlKind::toggle && text == "") text = "true";
    if (control.kind == ControlKind::slider) {
      const Range range = control.range();
      const bool is_whole =
          range.step == std::floor(range.step) && range.min == std::floor(range.min);
      text = as_decimal(text.value_or(""), is_whole ? Fractions::impossible : Fractions::possible);
    }
    if (!text) return UrlWarning{UrlWarning::Kind::ambiguous_number, id};
    if (const auto error = try_value(controls, control, *text))
      return UrlWarning{UrlWarning::Kind::rejected, id, error->reason};
    settings.set(id, *text);
    return std::nullopt;
  }

  std::optional<Error> try_value(const Controls& controls, const Control& control,
                                 std::string_view text) {
    if (run_.is_builtin(control.id)) return controls.validate_text(control.id, text);
    // Only a generated link may give a disabled setting its value. In an author's URL, it is a mistake.
    if (!is_generated_ || control.is_enabled() || !control.declared_effect)
      return controls.set_text(control.id, text);
    if (auto error = run_.sim().make_model(settings.seed)->controls().preset(control.id, text))
      return error;
    append(settings.disabled, {control.id, ","});
    model_.reset();  // such a value is applied before all others
    return std::nullopt;
  }

  const ActiveRun& run_;
  bool is_generated_;
  std::unique_ptr<Model> model_;  // has `settings`, unless it is null
};

// A run's moves fit only one seed, so a link to one can't follow Sim::default_seed.
std::uint32_t simulation_seed(const Sim& sim, const Query& query) {
  return query.has("seed") || query.is_link() ? seed_in(query) : sim.default_seed;
}

// A link into a task spells out that task's settings, which aren't the author's.
void drop_settings_of_task(const Sim& sim, const Query& query, InitialSettings& settings) {
  if (!sim.tasks || !query.is_link()) return;
  const tasks::Story& story = sim.tasks();
  const std::size_t index = story.index_of(query.text("task").value_or(""));
  if (index == story.size()) return;
  const Query stated{story[index].settings};
  std::erase_if(settings.values,
                [&](const auto& value) { return stated.text(value.first) == value.second; });
}

SettingsReader read_authors(const ActiveRun& run, const Query& own, const Query& book) {
  const std::uint32_t seed = simulation_seed(run.sim(), own);
  SettingsReader with_book{run, seed, own, book};
  if (with_book.warnings.empty()) return with_book;
  // The book's `n=3` must not rule out a frame's own `w=5`.
  SettingsReader alone{run, seed, own, Query{""}};
  if (alone.warnings.size() < with_book.warnings.size()) return alone;
  return with_book;
}

}  // namespace

std::string UrlWarning::words() const {
  return reason.empty() ? phrase({in_quotes(parameter), " has an unreadable value"}) : reason;
}

std::vector<std::string> setting_ids(const ActiveRun& run) {
  std::vector<std::string> ids;
  for (const Control* control : run.controls_as_declared()) {
    // Buttons have no value, and the time and the faults act on a run.
    if (control->kind != ControlKind::button && control->id != "time" && !fault_of(control->id))
      ids.push_back(control->id);
  }
  return ids;
}

std::uint32_t seed_in(const Query& url) {
  constexpr std::size_t max_digits = 10;
  const std::string text = url.text("seed").value_or("");
  const bool is_number = !text.empty() && text.find_first_not_of("0123456789") == text.npos;
  if (!is_number || text.size() > max_digits) return 1;
  const std::uint64_t seed = std::strtoull(text.c_str(), nullptr, 10);
  return seed <= UINT32_MAX ? static_cast<std::uint32_t>(seed) : 1;
}

UrlSettings read_url_settings(const ActiveRun& run, const Query& url, std::string_view book) {
  const Sim& sim = run.sim();
  const bool borrows_page = url.has("defaults");
  const std::string defaults = migrate(sim.id, url.text("defaults").value_or("")).query;
  const Query of_author = borrows_page ? Query{defaults} : url;

  SettingsReader authors = read_authors(run, of_author, Query{book});
  drop_settings_of_task(sim, of_author, authors.settings);
  const PageSettings page{sim, authors.settings, seed_in(url.has("seed") ? url : of_author)};
  if (!borrows_page && !url.is_link()) return {page, page.authors(), std::move(authors.warnings)};

  const std::string example = url.is_link() ? "" : page.example();
  SettingsReader link{run, simulation_seed(sim, url), url, Query{example}};
  link.settings.is_borrowed = !are_alike(sim, link.settings, page.authors());
  return {page, std::move(link.settings), std::move(link.warnings)};
}

}  // namespace microsims
