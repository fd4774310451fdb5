#include "stage/model/metric.hpp"

#include <cmath>
#include <utility>

#include "stage/text/figures.hpp"
#include "stage/text/sentences.hpp"
#include "stage/text/text.hpp"
#include "text/error.hpp"

namespace microsims {
namespace {

std::string format_with_unit(double value, const Unit& unit) {
  if (!unit.yes.empty()) return value != 0 ? unit.yes : unit.no;
  const double shown = value * unit.factor;
  std::string text = number_text(shown, unit.decimals);
  // Rounding must not turn "almost always" into "always".
  if (unit.factor == 100 && value < 1 && value > 0) {
    double resolution = 1;
    for (int i = 0; i < unit.decimals; ++i) resolution /= 10;
    if (text == "100") text = phrase({"> ", number_text(100 - resolution, unit.decimals)});
    if (text == "0") text = phrase({"< ", number_text(resolution, unit.decimals)});
  }
  // "%", "ms" and "s" are untranslated literals in a Unit, so each has its own translatable format.
  const std::string_view symbol = unit.name.english();
  const Text format = symbol.empty()   ? "{value}"
                      : symbol == "%"  ? stage_texts::in_percent
                      : symbol == "ms" ? stage_texts::in_ms
                      : symbol == "s"  ? stage_texts::in_seconds
                                       : stage_texts::with_unit;
  const double count = text == "1" ? 1 : shown;  // the unit agrees with the rounded number
  return fill(format, {{"value", text}, {"unit", fill(unit.name, {{"count", count}})}});
}

}  // namespace

const Metric& find_metric(const std::vector<Metric>& metrics, std::string_view id) {
  for (const Metric& metric : metrics) {
    if (metric.id == id) return metric;
  }
  std::string known_ids;
  if (distributed::assertions) {
    for (const Metric& metric : metrics) append(known_ids, {" ", metric.id});
  }
  distributed::throw_out_of_range("there is no fact '", id, "'; there are:", known_ids);
}

Metric& find_metric(std::vector<Metric>& metrics, std::string_view id) {
  return const_cast<Metric&>(find_metric(std::as_const(metrics), id));
}

std::vector<Metric> pick(const std::vector<Metric>& metrics,
                         std::initializer_list<const char*> ids) {
  std::vector<Metric> picked;
  for (const char* id : ids) picked.push_back(find_metric(metrics, id));
  return picked;
}

Metric count_metric(std::string_view id, std::string label, double count, bool is_bad) {
  return {.id = id,
          .label = std::move(label),
          .value = count,
          .tone = is_bad && count > 0 ? Tone::bad : Tone::plain};
}

std::string value_text(const Metric& metric) {
  if (!metric.words.empty()) return localize_number(metric.words);
  return metric.value ? format_with_unit(*metric.value, metric.unit) : "–";
}

std::string expected_text(const Metric& metric) {
  return metric.expected ? format_with_unit(*metric.expected, metric.unit) : std::string{};
}

void write_metrics(Json& json, const std::vector<Metric>& metrics) {
  for (const Metric& metric : metrics) {
    json.key(metric.id);
    if (!metric.words.empty()) {
      json.value(metric.words);
    } else if (metric.value && !metric.unit.yes.empty()) {
      json.value(*metric.value != 0);
    } else if (metric.value) {
      json.value(*metric.value);
    } else {
      json.null();
    }
  }
}

void write_metric_table(Json& json, const std::vector<Metric>& metrics) {
  constexpr const char* tones[] = {"plain", "good", "bad"};
  json.array([&] {
    for (const Metric& metric : metrics) {
      json.object([&] {
        json.member("id", metric.id);
        json.member("label", metric.label);
        json.member("text", value_text(metric));
        // "law" is the page's name for the value that theory predicts.
        if (metric.expected) json.member("law", expected_text(metric));
        json.member("tone", tones[static_cast<int>(metric.tone)]);
      });
    }
  });
}

std::string metrics_as_sentences(const std::vector<Metric>& metrics) {
  std::string text;
  for (const Metric& metric : metrics) {
    if (metric.words.empty() && !metric.value) continue;
    text = joined(text, fill(metric.expected ? stage_texts::fact_with_law : stage_texts::fact,
                             {{"label", metric.label},
                              {"value", value_text(metric)},
                              {"law", expected_text(metric)}}));
  }
  return text;
}

}  // namespace microsims
