#pragma once

#include "stage/model/model.hpp"

namespace microsims {

/// Keeps moving while it is on, and records an event at every whole second.
class Counter : public ModelOf<Counter> {
 public:
  explicit Counter(std::uint64_t) { declare(); }
  /// By all counters together, as a measure of work.
  static inline Milliseconds simulated = 0ms;

  Milliseconds busy_for() const override { return on_ ? 1000ms - time_ % 1000 : 0ms; }
  bool is_slow_to_simulate() const override { return true; }
  void state(Json& json) const override {
    json.member("time", in_milliseconds(time_));
    json.member("sum", sum_);
  }
  std::string describe() const { return phrase({time_.count(), " ms, sum ", sum_}); }
  StatusLine status_line() const { return {}; }

 protected:
  void declare() override {
    controls_.toggle("on", "On", on_);
    controls_.slider("add", "Add", sum_, {0, 1000, 1});
    controls_.button("double", "Double", [this] { sum_ *= 2; });
  }
  void simulate(Milliseconds time) override {
    simulated += time;
    time_ += time;
    if (time_ % 1000 == 0ms)
      record_.mark(now() + time, MarkKind::settled, "second", "A second is over");
  }

 private:
  bool on_ = true;
  int sum_ = 1;
  Milliseconds time_ = 0ms;
};

}  // namespace microsims
