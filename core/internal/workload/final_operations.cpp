#include "internal/workload/final_operations.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "workload/answers.hpp"
#include "workload/checkers.hpp"
#include "workload/judge.hpp"
#include "workload/plan.hpp"

namespace distributed::workload {
namespace {

constexpr Time short_pause = simulation::milliseconds(100);
constexpr Time pause_after_error = simulation::milliseconds(300);
// A register may drop a request while it elects a leader, so another client asks in the meantime.
constexpr Time patience_with_register = simulation::seconds(1);
// Once one node serves reads, the others get this long to follow.
constexpr Time grace = simulation::seconds(3);
// A node gets a write once it has served a read, or after this long.
constexpr Time wait_before_write = simulation::seconds(2);
constexpr std::uint32_t tries_per_node = 3;

}  // namespace

Time FinalOperations::calm_since() const {
  return std::max(run_.settings.duration, cluster_.late_until());
}

bool FinalOperations::has_caught_up() const {
  if (clients_.any_open() || cluster_.now() <= calm_since()) return false;
  for (NodeId node = 0; node < run_.settings.nodes; ++node) {
    if (!clients_.ready(node)) return false;
  }
  return final_kind(run_.settings.workload) != Operation::read || cluster_.idle() ||
         cluster_.now() >=
             std::max(calm_since(), clients_.last_activity()) + run_.settings.recovery;
}

void FinalOperations::proceed() {
  switch (stage_) {
    case Stage::begin:
      if (is_register()) return begin_reads();
      if (!clients_.any_open()) stage_ = Stage::retries;
      return;
    case Stage::retries:
      return retry();
    case Stage::catching_up:
      if (has_caught_up()) begin_reads();
      return;
    default:
      for (Probe& probe : probes_) read(probe);
      for (std::size_t i = 0; i < writers_.size(); ++i) write(writers_[i], probes_[i]);
      if (!is_writing() &&
          std::all_of(probes_.begin(), probes_.end(), [](const Probe& p) { return p.over; })) {
        after_reads();
      }
  }
}

void FinalOperations::begin_reads() {
  stage_ = Stage::reads;
  for (const Operation& operation : run_.operations) {
    if (std::count(keys_.begin(), keys_.end(), operation.key) == 0) keys_.push_back(operation.key);
  }
  if (keys_.empty()) keys_.push_back(0);
  const Time gap = std::max(tick, 3 * short_pause / run_.settings.nodes);
  for (NodeId node = 0; node < run_.settings.nodes; ++node) {
    if (cluster_.is_gone(node)) continue;
    probes_.push_back({.node = node,
                       .not_before = cluster_.now() + short_pause + node * gap,
                       .keys = must_write_ ? 1 : keys_.size()});
    if (must_write_) writers_.push_back({node});
  }
  // Once a node has served the first key, reading all the others at once keeps the run short.
  for (std::size_t first = 0; first < writers_.size(); ++first) {
    for (std::size_t key = 1; key < keys_.size(); ++key) {
      probes_.push_back({.node = probes_[first].node, .first_key = key, .follows = first});
    }
  }
}

void FinalOperations::read(Probe& probe) {
  const Time now = cluster_.now();
  if (const auto index = probe.pending) {
    const Operation& operation = run_.operations[*index];
    const bool waits = !is_register() || now < operation.called_at + patience_with_register;
    if (clients_.is_open(*index) && waits) return;
    probe.pending.reset();
    if (!was_served(operation)) return after_failed_read(probe, *index);
    if (!recovered_at_) {
      recovered_at_ = now;
      retrier_.node = probe.node;
    }
    probe.over = ++probe.served == probe.keys;
    return;
  }
  if (probe.follows && probes_[*probe.follows].served == 0) {
    probe.over = probes_[*probe.follows].over;
    return;
  }
  if (probe.over || now < probe.not_before || !clients_.ready(probe.node)) return;
  probe.pending = clients_.call({.node = probe.node,
                                 .kind = final_kind(run_.settings.workload),
                                 .value = clients_.fresh_value(),
                                 .key = keys_[probe.first_key + probe.served]},
                                true);
}

void FinalOperations::after_failed_read(Probe& probe, std::size_t index) {
  const Operation& operation = run_.operations[index];
  const Time now = cluster_.now();
  // A slow node may have served an earlier read after the probe gave up on it and sent another.
  for (const Operation& earlier : run_.operations) {
    const bool is_probe = earlier.final && !(must_write_ && earlier.kind == Operation::write);
    if (!recovered_at_ && is_probe && was_served(earlier)) recovered_at_ = now;
  }
  probe.not_before = operation.called_at + (is_register() ? pause_after_error : grace / 3);
  const bool malformed = operation.answer != 0 && !operation.code;
  const Time deadline =
      recovered_at_ ? *recovered_at_ + grace : calm_since() + run_.settings.recovery;
  // Until some node has served a request, the cluster gets the whole recovery time.
  const bool has_tries_left = !is_register() && ++probe.failures < tries_per_node;
  const bool has_time_left = (is_register() || !recovered_at_) && now < deadline;
  probe.over = malformed || !(has_tries_left || has_time_left);
  if (!probe.over || malformed) return;
  clients_.remark(unserved(run_, index));
  unrecovered_ = index;
}

void FinalOperations::write(Probe& writer, const Probe& reader) {
  const Time now = cluster_.now();
  if (!is_writing() || !clients_.ready(writer.node)) return;
  if (reader.served == 0 && now < run_.settings.duration + wait_before_write) return;
  if (const auto index = writer.pending) {
    const Time pause = clients_.is_open(*index) ? patience_with_register : pause_after_error;
    if (now < run_.operations[*index].called_at + pause) return;
  }
  writer.pending = clients_.call({.node = writer.node,
                                  .kind = Operation::write,
                                  .value = clients_.fresh_value(),
                                  .key = *std::max_element(keys_.begin(), keys_.end()) + 1},
                                 true);
  writes_.push_back(*writer.pending);
}

bool FinalOperations::is_writing() const {
  return must_write_ && cluster_.now() < calm_since() + run_.settings.recovery &&
         (writes_.empty() || failed_write());
}

// Returns nullopt if a write succeeded in time or none was sent. Otherwise blames the last write
// that timed out, since followers may rightly reject writes, or the last write if none timed out.
std::optional<std::size_t> FinalOperations::failed_write() const {
  std::optional<std::size_t> last, timed_out;
  for (const std::size_t index : writes_) {
    const Operation& operation = run_.operations[index];
    const bool is_in_time = operation.ended_at <= calm_since() + run_.settings.recovery;
    if (operation.outcome == Operation::ok && is_in_time) return std::nullopt;
    last = index;
    if (operation.answer == 0 && !clients_.is_open(index)) timed_out = index;
  }
  return timed_out ? timed_out : last;
}

void FinalOperations::after_reads() {
  if (recovered_at_ || !is_register()) unrecovered_.reset();
  if (const auto index = failed_write()) unrecovered_ = index;
  if (is_register()) {
    stage_ = must_write_ && unrecovered_ ? Stage::done : Stage::retries;
    return;
  }
  // Only the last read of a broadcast decides, so a node that lacked a message is read once more.
  const auto lagging = stage_ == Stage::reads ? lagging_node(run_) : std::nullopt;
  stage_ = lagging ? Stage::last_read : Stage::done;
  if (lagging)
    probes_ = {
        {.node = *lagging, .not_before = cluster_.now() + short_pause, .keys = keys_.size()}};
}

std::optional<Operation::Kind> FinalOperations::kind_to_retry() const {
  std::array<bool, Operation::cas + 1> succeeded{};
  for (const Operation& operation : run_.operations) {
    if (operation.outcome == Operation::ok) succeeded[operation.kind] = true;
  }
  for (const Operation& operation : run_.operations) {
    if (succeeded[operation.kind] ||
        (!is_register() && operation.kind == final_kind(run_.settings.workload)))
      continue;
    // A read or a cas can only succeed if the key has a value that its client knows.
    const Operation& last = run_.operations.back();
    const bool knows_value = last.final && last.outcome == Operation::ok && last.key == keys_[0];
    return is_register() && !knows_value ? Operation::write : operation.kind;
  }
  return std::nullopt;
}

void FinalOperations::retry() {
  if (keys_.empty()) keys_.push_back(0);
  if (const auto index = retrier_.pending) {
    if (clients_.is_open(*index)) return;
    retrier_.pending.reset();
    if (run_.operations[*index].outcome != Operation::ok) {
      ++retrier_.failures;
      retrier_.node = (retrier_.node + 1) % run_.settings.nodes;
      retrier_.not_before = run_.operations[*index].called_at + grace / 3;
    }
    return;
  }
  const auto kind = kind_to_retry();
  if (!kind || retrier_.failures >= tries_per_node + std::min(run_.settings.nodes, 9U)) {
    stage_ = is_register() ? Stage::done : Stage::catching_up;
    return;
  }
  if (cluster_.now() < std::max(retrier_.not_before, calm_since())) return;
  while (cluster_.is_gone(retrier_.node)) retrier_.node = (retrier_.node + 1) % run_.settings.nodes;
  if (!clients_.ready(retrier_.node)) return;
  const std::uint32_t value = *kind == Operation::add ? 1 : clients_.fresh_value();
  retrier_.pending =
      clients_.call({.node = retrier_.node, .kind = *kind, .value = value, .key = keys_[0]}, true);
}

}  // namespace distributed::workload
