#include "quorum/wars.hpp"

#include <algorithm>
#include <stdexcept>

#include "random/bit_cast.hpp"
#include "random/distributions.hpp"

namespace distributed {
namespace {

// Swaps a and b if the mask is all ones, and does nothing if it is 0. Which latency is smaller is a
// coin toss, so a branch would be mispredicted half of the time, and WebAssembly engines compile a
// select between doubles to a branch.
void exchange(double& a, double& b, std::uint64_t mask) {
  const std::uint64_t difference = (bits_as<std::uint64_t>(a) ^ bits_as<std::uint64_t>(b)) & mask;
  a = bits_as<double>(bits_as<std::uint64_t>(a) ^ difference);
  b = bits_as<double>(bits_as<std::uint64_t>(b) ^ difference);
}

std::uint64_t all_ones_if(bool condition) {
  return 0 - static_cast<std::uint64_t>(condition);
}

// Swaps elements between two rows so that earlier[i] <= later[i] in every column.
void sort_rows(double* earlier, double* later, std::size_t columns) {
  for (std::size_t i = 0; i < columns; ++i) {
    exchange(earlier[i], later[i], all_ones_if(later[i] < earlier[i]));
  }
}

// Like sort_rows(), but also makes the same swaps between `earlier_value` and `later_value`.
void sort_rows_with(double* earlier, double* later, double* earlier_value, double* later_value,
                    std::size_t columns) {
  for (std::size_t i = 0; i < columns; ++i) {
    const std::uint64_t mask = all_ones_if(later[i] < earlier[i]);
    exchange(earlier[i], later[i], mask);
    exchange(earlier_value[i], later_value[i], mask);
  }
}

}  // namespace

Wars::Wars(const Quorum& quorum, const LatencyModel& model)
    : quorum_(validate(quorum)), remote_delay_(validate(model).remote_delay) {
  const DelayMixture* const delays[] = {&model.write, &model.acknowledge, &model.read,
                                        &model.respond};
  std::size_t* const places[] = {&write_, &acknowledge_, &read_, &respond_};
  for (std::size_t i = 0; i < 4; ++i) {
    // Messages with the same delay distribution share a sampler, so that the tables stay in cache.
    const auto same = std::find_if(delays, delays + i,
                                   [&](const DelayMixture* other) { return *other == *delays[i]; });
    if (same != delays + i) {
      *places[i] = *places[same - delays];
    } else {
      *places[i] = samplers_.size();
      samplers_.emplace_back(*delays[i]);
    }
  }
  const std::size_t cells = static_cast<std::size_t>(quorum_.n) * batch;
  acknowledged_.resize(cells);
  answered_.resize(cells);
  deficit_.resize(cells);
}

void Wars::run(Generator& rng, std::uint64_t trials) {
  // draw() and evaluate() are large, and each is called from two places, so compilers do not inline
  // them. That matters because WebAssembly engines switch to optimized code only when a function is
  // entered, so a single inlined loop would keep running unoptimized.
  for (; trials >= batch; trials -= batch) {
    draw(rng, batch);
    evaluate(batch);
  }
  if (trials > 0) {
    draw(rng, static_cast<std::size_t>(trials));
    evaluate(static_cast<std::size_t>(trials));
  }
}

void Wars::draw(Generator& rng, std::size_t trials) {
  const DelaySampler &write = samplers_[write_], &acknowledge = samplers_[acknowledge_],
                     &read = samplers_[read_], &respond = samplers_[respond_];
  const std::size_t n = static_cast<std::size_t>(quorum_.n);
  Generator local = rng;  // its state stays in registers
  for (std::size_t trial = 0; trial < trials; ++trial) {
    std::size_t writer = 0, reader = 0;
    if (remote_delay_ > 0) {
      writer = uniform_below(local, static_cast<std::uint32_t>(n));
      reader = uniform_below(local, static_cast<std::uint32_t>(n));
    }
    for (std::size_t replica = 0; replica < n; ++replica) {
      const double to_write = replica == writer ? 0.0 : remote_delay_;
      const double to_read = replica == reader ? 0.0 : remote_delay_;
      const double w = write.draw(local) + to_write;
      const double a = acknowledge.draw(local) + to_write;
      const double r = read.draw(local) + to_read;
      const double s = respond.draw(local) + to_read;
      const std::size_t cell = replica * batch + trial;
      acknowledged_[cell] = w + a;
      answered_[cell] = r + s;
      deficit_[cell] = w - r;
    }
  }
  rng = local;
}

void Wars::evaluate(std::size_t trials) {
  const std::size_t n = static_cast<std::size_t>(quorum_.n);
  const std::size_t w = static_cast<std::size_t>(quorum_.w);
  const std::size_t r = static_cast<std::size_t>(quorum_.r);
  double* const acknowledged = acknowledged_.data();
  double* const answered = answered_.data();
  double* const deficit = deficit_.data();

  for (std::size_t rank = 0; rank < w; ++rank) {
    for (std::size_t replica = rank + 1; replica < n; ++replica) {
      sort_rows(acknowledged + rank * batch, acknowledged + replica * batch, trials);
    }
  }
  for (std::size_t rank = 0; rank < r; ++rank) {
    for (std::size_t replica = rank + 1; replica < n; ++replica) {
      sort_rows_with(answered + rank * batch, answered + replica * batch, deficit + rank * batch,
                     deficit + replica * batch, trials);
    }
  }
  for (std::size_t rank = 1; rank < r; ++rank) {
    sort_rows(deficit, deficit + rank * batch, trials);
  }
  const double* const returned = acknowledged + (w - 1) * batch;
  const double* const completed = answered + (r - 1) * batch;
  for (std::size_t i = 0; i < trials; ++i) {
    write_latencies_.add(returned[i]);
    read_latencies_.add(completed[i]);
    visibility_.add(deficit[i] - returned[i]);
  }
}

}  // namespace distributed
