#pragma once
// How long a message travels: a distribution of one-way delays.
//
//   Latency link = Latency::uniform(milliseconds(5), milliseconds(15));
//   Time delay = link.draw(rng);
//
// The tail of the distribution matters most to a protocol. From lightest to heaviest:
//
//   constant     |          all messages alike
//   uniform      [__]       jitter between two bounds
//   exponential  |\__       a fixed delay plus a queueing delay
//   pareto       |\_____    sometimes very late

#include "../random/generator.hpp"
#include "time.hpp"

namespace distributed::simulation {

class Latency {
 public:
  /// Always `delay`. Throws std::invalid_argument if it is negative.
  static Latency constant(Time delay);

  /// Uniform over [low, high), or `low` if both are equal. Throws std::invalid_argument unless
  /// 0 <= low <= high.
  static Latency uniform(Time low, Time high);

  /// `minimum` plus an exponentially distributed wait with mean `mean_wait`. Throws
  /// std::invalid_argument if either is negative.
  static Latency exponential(Time minimum, Time mean_wait);

  /// Pareto with the given minimum and shape. Throws std::invalid_argument unless minimum >= 0 and
  /// shape > 0.
  static Latency pareto(Time minimum, double shape);

  /// Draws one delay, which is never negative.
  Time draw(Generator& rng) const { return kind_ == Kind::constant ? first_ : draw_random(rng); }

  /// The expected delay in microseconds; infinite for a Pareto of shape <= 1.
  double mean() const;

 private:
  enum class Kind { constant, uniform, exponential, pareto };

  Latency(Kind kind, Time first, Time second, double shape)
      : kind_(kind), first_(first), second_(second), shape_(shape) {}

  Time draw_random(Generator& rng) const;

  Kind kind_;
  Time first_;
  Time second_;
  double shape_;
};

}  // namespace distributed::simulation
