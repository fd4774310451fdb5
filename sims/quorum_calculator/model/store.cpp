#include "quorum_calculator/model/store.hpp"

#include <algorithm>

#include "order/stable_sort.hpp"
#include "random/distributions.hpp"

namespace microsims::quorum_sim {

using distributed::Trip;
using distributed::simulation::seconds;

namespace {

// How long a prompt message takes, in seconds.
constexpr double shortest_travel = 0.5;
constexpr double longest_travel = 0.9;
constexpr Store::Time pause_before_read = seconds(0.4);
// How long a delayed write takes to where it is held, and from there to its replica.
constexpr Store::Time first_part = seconds(1.2);
constexpr Store::Time last_part = seconds(0.6);
constexpr Store::Time between_releases = seconds(0.15);

}  // namespace

Store::Store(int replicas, distributed::Generator rng) : rng_(rng), size_(replicas) {
  client_.record(true);
}

void Store::start_over(int replicas) {
  client_.start_over();
  size_ = replicas;
  waited_for_ = 0;
  write_.reset();
  forget_read();
}

void Store::set_up(int replica, bool up) {
  if (up == client_.is_up(replica)) return;
  up ? client_.restart(replica) : client_.crash(replica);
  if (write_) write_->is_earlier = write_->over;
  if (read_) read_->is_earlier = read_->over;
}

std::vector<int> Store::live() const {
  return distributed::indexes_where<int>(size_, [this](int node) { return up(node); });
}

std::vector<int> Store::some_of(std::vector<int> nodes, int count) {
  distributed::shuffle(rng_, nodes);
  nodes.resize(static_cast<std::size_t>(count));
  return nodes;
}

Store::Trips Store::trips_to(const std::vector<int>& nodes, Time sent) {
  const auto travel = [this] {
    return seconds(distributed::uniform_between(rng_, shortest_travel, longest_travel));
  };
  Trips trips;
  for (const int node : nodes) {
    const Time arrived = sent + travel();
    trips.push_back({node, sent, arrived, arrived + travel()});
  }
  return trips;
}

std::vector<int> Store::missed() const {
  std::vector<int> nodes = live();
  std::erase_if(nodes, [this](int node) { return version(node) >= client_.confirmed(); });
  return nodes;
}

void Store::write(int needed, int quick_count) {
  release_all();
  finish();
  std::vector<int> nodes = live();
  distributed::shuffle(rng_, nodes);
  const auto first_slow = nodes.begin() + std::min(quick_count, static_cast<int>(nodes.size()));
  slow_.assign(first_slow, nodes.end());
  Trips trips = trips_to({nodes.begin(), first_slow}, now());
  const auto add_trip = [&](int node) {
    trips.push_back({node, now(), now() + last_part, now() + 2 * last_part});
  };
  for (const int node : slow_) add_trip(node);
  for (int node = 0; node < size(); ++node) {
    if (!up(node)) add_trip(node);
  }
  read_.reset();
  write_ = Request{.is_write = true, .needed = needed, .is_held = quick_count == 0};
  client_.write(needed, std::move(trips));
  client_.advance_to(now());
  for (const Trip& trip : write_trips()) {
    if (contains(slow_, trip.node)) client_.hold(trip.message);
  }
  observe();
}

void Store::write_and_read_past(int written, int needed) {
  write(written, written);
  std::vector<int> others = slow_;
  std::sort(others.begin(), others.end());
  planned_ = trips_to(some_of(others, needed), client_.end() + pause_before_read);
}

void Store::send_read(Trips trips) {
  read_ = Request{.needed = static_cast<int>(trips.size()),
                  .confirmed = client_.confirmed(),
                  .waited_for = waited_for_,
                  .by_luck = missed().size() >= trips.size()};
  for (Trip& trip : trips) {
    read_->asked.push_back(trip.node);
    trip.sent = now();  // finish() sends a planned read early
  }
  client_.read(read_->needed, std::move(trips));
  client_.advance_to(now());
}

void Store::read_oldest(int needed) {
  std::vector<int> nodes = live();
  std::reverse(nodes.begin(), nodes.end());
  distributed::stable_sort(nodes, [this](int a, int b) { return version(a) < version(b); });
  read_from({nodes.begin(), nodes.begin() + needed});
}

void Store::forget_read() {
  read_.reset();
  planned_.clear();
}

const Store::Trips& Store::write_trips() const {
  static const Trips none;
  return write_ ? client_.last_write()->trips : none;
}

std::vector<DelayedWrite> Store::delayed_writes() const {
  const auto share_of = [this](Time start, Time duration) {
    return std::min(1.f, static_cast<float>(now() - start) / static_cast<float>(duration));
  };
  std::vector<DelayedWrite> writes;
  for (const Trip& trip : write_trips()) {
    if (trip.leg != Trip::Leg::there || !contains(slow_, trip.node)) continue;
    const Time sets_off = trip.arrived - last_part;
    float progress = write_->is_held || write_->over ? 1 : share_of(trip.sent, first_part);
    if (!trip.held && now() >= sets_off) progress = 1 + share_of(sets_off, last_part);
    writes.push_back({trip.message, trip.node, trip.held, progress});
  }
  return writes;
}

Store::MessageId Store::held_for(int replica) const {
  for (const Trip& trip : write_trips()) {
    if (trip.held && trip.node == replica) return trip.message;
  }
  return 0;
}

void Store::release(int replica, Time wait) {
  client_.release(held_for(replica), wait + last_part);
  forget_read();
}

void Store::release_all() {
  Time wait = 0;
  for (const int node : slow_) {
    // A duplicate of a held write is held too.
    while (held_for(node) != 0) release(node, std::exchange(wait, wait + between_releases));
  }
}

// Requires a write, one of whose messages a crashed replica has just lost.
void Store::wait_for_slower_replica() {
  if (write_->over || write_->is_held) return;
  auto expected = std::ssize(write_->received);
  const Trip* slower = nullptr;
  for (const Trip& trip : write_trips()) {
    if (trip.leg != Trip::Leg::there || !up(trip.node)) continue;
    if (trip.held) slower = &trip;
    expected += !trip.held;
  }
  if (slower && expected < write_->needed)
    release(slower->node, std::max<Time>(0, slower->sent + first_part - now()));
}

// Sends the read again, with other replicas in place of those that are down.
void Store::ask_instead_of(int crashed) {
  if (!read_ || read_->over || std::ssize(live()) < read_->needed) return;
  const auto was_asked = [this](int node) { return contains(read_->asked, node); };
  if (!was_asked(crashed)) return;
  std::vector<int> nodes = live();
  distributed::stable_sort(nodes, [&](int a, int b) { return was_asked(a) && !was_asked(b); });
  read_from({nodes.begin(), nodes.begin() + read_->needed});
}

// Requires a read that has just succeeded.
Verdict Store::verdict_of(const Request& read) const {
  if (read.stale()) return Verdict::stale;
  if (read.version > read.confirmed) return Verdict::unacknowledged;
  if (read.by_luck && !distributed::Quorum{size(), read.waited_for, read.needed}.consistent())
    return Verdict::lucky;
  // Otherwise the read has the newest acknowledged version, which need not be the last write's. It
  // can also have found it on a replica that got it too late to be in the write's quorum.
  if (!write_ || !write_->succeeded || missed().empty()) return Verdict::nothing_newer;
  const bool overlaps = std::any_of(read.answered.begin(), read.answered.end(),
                                    [this](int node) { return contains(write_->answered, node); });
  return overlaps ? Verdict::overlap : Verdict::nothing_newer;
}

void Store::update(std::optional<Request>& shown, const distributed::Request* request) {
  if (!shown || shown->over) return;
  shown->answered = request->counted;
  shown->version = request->version;
  shown->succeeded = request->succeeded;
  shown->over = request->over;
  if (shown->succeeded && shown->is_write) waited_for_ = shown->needed;
  if (shown->succeeded && !shown->is_write) shown->verdict = verdict_of(*shown);
  if (shown->over) results_.push_back(*shown);
}

// Reacts to what has happened to the messages since the last call.
void Store::observe() {
  for (const auto& event : client_.take_trace()) {
    trace_.push_back(event);
    const Kind kind = event.message.kind;
    const auto node = static_cast<int>(event.message.to);
    if (event.what == distributed::simulation::Happening::arrived) {
      if (kind == Kind::write) write_->received.push_back(node);
      if (kind == Kind::read) answered_versions_[node] = version(node);
    } else if (event.message.loss == distributed::simulation::Loss::receiver_down) {
      kind == Kind::write ? wait_for_slower_replica() : ask_instead_of(node);
    }
  }
  // The writer times out once only held messages are left, unless the reader is to deliver them.
  if (write_ && !write_->is_held && client_.settled()) client_.give_up(true);
  update(write_, client_.last_write());
  update(read_, client_.last_read());
  client_.take_decisions();  // they would pile up
}

Store::Time Store::next_event() const {
  return read_follows() ? std::min(planned_[0].sent, client_.next_event()) : client_.next_event();
}

void Store::advance_to(Time time) {
  while (!settled() && next_event() <= time) {
    client_.advance_to(next_event());
    observe();
    if (read_follows() && planned_[0].sent == now()) send_read(std::exchange(planned_, {}));
  }
  client_.advance_to(time);
}

void Store::finish() {
  while (!settled()) {
    if (!client_.finish_next_trip()) send_read(std::exchange(planned_, {}));
    observe();
  }
}

std::vector<distributed::QuorumClient::TraceEvent> Store::take_trace() {
  observe();
  return std::exchange(trace_, {});
}

void Store::drop(MessageId message) {
  client_.drop(message);
  observe();
}

}  // namespace microsims::quorum_sim
