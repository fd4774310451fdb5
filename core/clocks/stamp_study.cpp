#include "clocks/stamp_study.hpp"

#include "clocks/stamped_copies.hpp"
#include "internal/arguments.hpp"
#include "random/distributions.hpp"

namespace distributed {
namespace {

using simulation::milliseconds, simulation::Time;

constexpr std::uint32_t nodes = 3;

struct Counts {
  double of = 0, count = 0;

  void add(bool counted) {
    of += 1;
    count += counted;
  }
  double share() const { return of > 0 ? count / of : 0; }
};

StampedCopies random_run(Time most, Generator& rng) {
  std::vector<Time> offsets;
  for (std::uint32_t node = 0; node < nodes; ++node) {
    offsets.push_back(uniform_below(rng, static_cast<std::uint32_t>(most + 1)));
  }
  BoundedClock bounds;
  bounds.base = most;
  StampedCopies run(offsets, rng.split(), bounds);
  for (int i = 0; i < 12; ++i) {
    run.advance_to(run.now() + uniform_below(rng, 40001));
    const std::uint32_t node = uniform_below(rng, nodes);  // argument order is unspecified
    run.write(node, bernoulli(rng, 0.5));
  }
  run.advance_to(run.now() + milliseconds(1000));
  return run;
}

void judge(const StampedEvents& run, Stamp stamp, Counts& reversed, Counts& told, Counts& lost) {
  const auto& events = run.events();
  for (std::size_t b = 0; b < events.size(); ++b) {
    for (std::size_t a = 0; a < b; ++a) {
      const bool caused = run.happened_before(a, b);
      const Order order = run.compare(stamp, a, b);
      if (caused) reversed.add(order == Order::after);
      if (events[a].kind != StampedEvents::Event::write ||
          events[b].kind != StampedEvents::Event::write) {
        continue;
      }
      if (!caused) told.add(order == Order::concurrent);
      if (run.done(stamp, a) < events[b].at) {
        const auto kept = run.kept(stamp, {a, b});
        lost.add(kept.size() == 1 && kept[0] == a);
      }
    }
  }
}

}  // namespace

StampStudies study_stamps(Time most) {
  require_between("stamps: the most that a clock is ahead, in µs,", most, 0, milliseconds(1000));
  StampStudies studies;
  for (std::size_t i = 0; i < studies.size(); ++i) {
    Generator rng{1};
    Counts reversed, told, lost;
    for (int run = 0; run < 200; ++run) {
      judge(random_run(most, rng).events(), static_cast<Stamp>(i), reversed, told, lost);
    }
    studies[i] = {reversed.share(), told.share(), lost.share()};
  }
  return studies;
}

}  // namespace distributed
