#include "queueing/load_test.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "queueing/read_replicas_law.hpp"

namespace distributed::queueing {
namespace {

constexpr Time look_every = simulation::milliseconds(250), a_second = simulation::seconds(1),
               longest_settling = simulation::seconds(10);
constexpr std::size_t most_seconds = 120;

}  // namespace

LoadTest::LoadTest(const ReadReplicasOptions& options, Generator rng)
    : options_(options), database_(options, rng) {
  begin_anew();
}

void LoadTest::start() {
  under_load_ = true;
  begin_anew();
}

void LoadTest::change(const ReadReplicasOptions& options) {
  database_.change(options);
  options_ = options;
  begin_anew();
  drains_ = under_load_ && old_lines_stand();
}

void LoadTest::burst(std::uint32_t requests) {
  database_.burst(requests);
  begin_anew();
}

Time LoadTest::advance(Time by) {
  by = std::min({std::max<Time>(by, 0), left(), a_second - elapsed_ % a_second});
  for (Time passed = 0; passed < by;) {
    const Time step = std::min(by - passed, look_every - elapsed_ % look_every);
    database_.advance_to(database_.now() + step);
    elapsed_ += step;
    passed += step;
    if (elapsed_ % look_every == 0) look();
  }
  if (by > 0 && elapsed_ % a_second == 0) end_second();
  return by;
}

Tally LoadTest::tally() const {
  Tally all = minute_;
  all.add(database_.tally());
  return all;
}

LoadTest::Figures LoadTest::figures(std::uint32_t node) const {
  const Count from = counts_.at(node), now = count(node);
  const double time = std::max(1.0, static_cast<double>(now.at - from.at));
  return {static_cast<double>(now.reading - from.reading) / time,
          static_cast<double>(now.writing - from.writing) / time, now.reads - from.reads,
          now.writes - from.writes};
}

LoadTest::Count LoadTest::count(std::uint32_t node) const {
  const Server& server = database_.server(node);
  const Time now = database_.now();
  return {now, server.busy_time(Job::read, now),
          server.busy_time(Job::write, now) + server.busy_time(Job::apply, now),
          server.done(Job::read), server.done(Job::write) + server.done(Job::apply)};
}

void LoadTest::count_all() {
  counts_.clear();
  for (std::uint32_t node = 0; node < database_.nodes(); ++node) counts_.push_back(count(node));
}

void LoadTest::look() {
  waiting_.clear();
  for (std::uint32_t node = 0; node < database_.nodes(); ++node) {
    const Server& server = database_.server(node);
    const auto log = static_cast<std::uint32_t>(server.log().size());
    waiting_.push_back({static_cast<std::uint32_t>(server.length()) - log, log});
  }
}

void LoadTest::begin_anew() {
  elapsed_ = 0;
  settled_at_ = settling;
  drains_ = false;
  minute_ = {};
  database_.take_tally();
  count_all();
  look();
}

// Whether some node's queue is far longer than the current load would make it, and that node has
// spare capacity to drain it. Returns false with bursts or retries, where this can't be determined.
bool LoadTest::old_lines_stand() const {
  if (options_.retries.attempts > 1 || options_.traffic.seconds_off > 0) return false;
  for (std::uint32_t node = 0; node < database_.nodes(); ++node) {
    const double busy = utilisation_law(options_, node);
    const double usual = busy / (1 - busy);
    if (busy < 1 && waiting_[node].all() > 20 + 3 * usual) return true;
  }
  return false;
}

void LoadTest::end_second() {
  const Tally second = database_.take_tally();
  if (elapsed_ == settled_at_) {
    drains_ = drains_ && settled_at_ < longest_settling && old_lines_stand();
    if (drains_) settled_at_ += a_second;
    count_all();
  } else {
    minute_.add(second);
  }
  if (seconds_.size() == most_seconds) seconds_.erase(seconds_.begin());
  seconds_.push_back({static_cast<float>(second.attempts), static_cast<float>(second.answered())});
  trouble_ = second.wasted > second.answered() ? Trouble::storm
             : second.refused > 0              ? Trouble::refusing
                                               : Trouble::none;
  under_load_ = elapsed_ < settled_at_ + measuring;
}

Tally try_out(const ReadReplicasOptions& options, Generator rng, Time settling, Time measured) {
  ReadReplicas database(options, rng);
  database.advance_to(settling);
  database.take_tally();
  database.advance_to(later_by(database.now(), std::max<Time>(measured, 0)));
  return database.take_tally();
}

}  // namespace distributed::queueing
