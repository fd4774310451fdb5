#include "quorum/latency_models.hpp"

#include <iterator>

#include "internal/arguments.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

// A trial adds four delays, and the difference of two infinite sums would be NaN.
constexpr double longest = 1e307;

void check(bool allowed, const char* name, double value, const char* rule) {
  if (allowed) return;
  throw_out_of_range("latency model: ", name, " is ", value, ", must be ", rule);
}

}  // namespace

DelayMixture constant_delay(double delay) {
  // A Pareto distribution with infinite shape always yields its minimum.
  return pareto_delay(delay, infinity);
}

DelayMixture exponential_delay(double mean) {
  DelayMixture delay;
  delay.rate = 1 / mean;
  return validate(delay);
}

DelayMixture pareto_delay(double minimum, double shape) {
  DelayMixture delay;
  delay.pareto_share = 1;
  delay.minimum = minimum;
  delay.shape = shape;
  return validate(delay);
}

LatencyModel lnkd_ssd() {
  const DelayMixture any{0.9122, 0.235, 10, 1.66, 0};
  return {any, any, any, any, 0};
}

LatencyModel lnkd_disk() {
  LatencyModel model = lnkd_ssd();
  model.write = {0.38, 1.05, 1.51, 0.183, 0};
  return model;
}

LatencyModel ymmr() {
  const DelayMixture write{0.939, 3, 3.5, 0.0028, 0};
  const DelayMixture other{0.982, 1.5, 3.8, 0.0217, 0};
  return {write, other, other, other, 0};
}

LatencyModel wan() {
  LatencyModel model = lnkd_disk();
  model.remote_delay = 75;
  return model;
}

LatencyModel latency_model(LatencyProfile profile) {
  constexpr LatencyModel (*models[])() = {lnkd_ssd, lnkd_disk, ymmr, wan};
  const int index = static_cast<int>(profile);
  require_between("latency model: the profile", index, 0, int{std::size(models)} - 1);
  return models[index]();
}

const DelayMixture& validate(const DelayMixture& delay) {
  require_share("latency model: pareto_share", delay.pareto_share);
  require_nonnegative("latency model: minimum", delay.minimum);
  check(delay.shape >= 0.1, "shape", delay.shape, "at least 0.1");
  require_positive("latency model: rate", delay.rate);
  require_nonnegative("latency model: offset", delay.offset);
  // The draws of both branches at the least likely of 2^53 steps.
  const double reach = delay.minimum * portable_pow(0x1p53, 1 / delay.shape) + 37 / delay.rate;
  check(delay.offset + reach <= longest, "the longest delay", delay.offset + reach,
        "at most 1e307");
  return delay;
}

const LatencyModel& validate(const LatencyModel& model) {
  for (const DelayMixture* delay :
       {&model.write, &model.acknowledge, &model.read, &model.respond}) {
    validate(*delay);
  }
  require_between("latency model: remote_delay", model.remote_delay, 0, longest);
  return model;
}

}  // namespace distributed
