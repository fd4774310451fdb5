#pragma once
// What Experiments measures, apart from the run in the scene.

#include <algorithm>
#include <optional>

#include "failure/suspicion.hpp"
#include "gossip/spread_trials.hpp"
#include "stage/model/record.hpp"

namespace microsims::gossip_sim {

class Measurements {
 public:
  /// Splits four streams off `rng`, and uses two. Their number decides which run a seed gives.
  explicit Measurements(distributed::Generator& rng) {
    (void)rng.split();
    trial_rng_ = rng.split();
    suspicion_rng_ = rng.split();
    (void)rng.split();
  }

  void begin_trials(const distributed::gossip::DisseminationOptions& options) {
    trials_.begin(options, trial_rng_());
    time_left_ = time_for_trials;
  }
  void forget_trials() { trials_.forget(); }
  void advance(Milliseconds time) { time_left_ -= std::min(time, time_left_); }
  bool is_busy() const { return trials_.wanted() > 0 && time_left_ > 0ms; }

  /// Repeated runs with the current settings, and how many have finished.
  const distributed::gossip::SpreadTrials& trials() const { return trials_; }
  std::uint32_t runs() const {
    return static_cast<std::uint32_t>(trials_.wanted() * (time_for_trials - time_left_) /
                                      time_for_trials);
  }

  // This would delay the first frame, so it runs when it is first needed.
  const distributed::failure::Suspicion& suspicion() const {
    return suspicion_ ? *suspicion_ : suspicion_.emplace(suspicion_rng_);
  }

 private:
  // Trials finish gradually, so that their histogram grows.
  static constexpr Milliseconds time_for_trials = 2000ms;

  distributed::Generator trial_rng_{0};
  distributed::Generator suspicion_rng_{0};
  distributed::gossip::SpreadTrials trials_;
  Milliseconds time_left_ = 0ms;
  mutable std::optional<distributed::failure::Suspicion> suspicion_;
};

}  // namespace microsims::gossip_sim
