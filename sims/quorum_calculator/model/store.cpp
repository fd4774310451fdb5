#include "quorum_calculator/model/store.hpp"

#include <algorithm>

#include "order/stable_sort.hpp"

namespace microsims::quorum_sim {

using distributed::Trip;
using distributed::simulation::seconds;

namespace {

constexpr distributed::TravelTime travel{.least = 0.5, .most = 0.9};
constexpr Store::Time pause_before_read = seconds(0.4);

// The delay of a delayed write, which is far longer than any run.
constexpr Store::Time far = seconds(1e7);
// How long the first delayed write takes once released, and the gap between the others.
constexpr Store::Time last_part = seconds(0.6), between_copies = seconds(0.15);
// How long a delayed write moves before it stops to wait.
constexpr Store::Time first_part = seconds(1.2);

}  // namespace

Store::Store(int most, distributed::Generator rng)
    : client_(most, {most, 1, 1}, travel, rng), way_back_(most), answered_versions_(most, 1) {
  client_.record(true);
}

void Store::start_over(int replicas) {
  for (const Packet& packet : client_.in_flight()) keep_lost(packet);
  client_.change({replicas, 1, 1});  // each request brings its own W or R
  waited_for_ = 0;
  write_.reset();
  let_go_.reset();
  forget_read();
}

void Store::set_up(int replica, bool up) {
  if (up == client_.is_up(replica)) return;
  up ? client_.restart(replica) : client_.crash(replica);
  if (write_) write_->is_earlier = write_->over;
  if (read_) read_->is_earlier = read_->over;
}

std::vector<int> Store::missed() const {
  std::vector<int> nodes = live();
  std::erase_if(nodes, [this](int node) { return version(node) >= client_.confirmed(); });
  return nodes;
}

void Store::send(Request& request, const Trips& trips) {
  for (const Trip& trip : trips) {
    request.asked.push_back(trip.node);
    way_back_[trip.node] = trip.answered - trip.arrived;
  }
  distributed::QuorumClient& engine = client_;
  request.is_write ? engine.write(request.needed, trips) : engine.read(request.needed, trips);
  engine.advance_to(now());
}

Store::Trips Store::write(int needed, int quick_count) {
  const std::vector<int> nodes = client_.some_of(live(), client_.live());
  const int count = std::min(quick_count, client_.live());
  const Trips quick = client_.trips({nodes.begin(), nodes.begin() + count}, now());
  Trips all = quick;
  const auto copy = [&](int node, Time wait) {
    all.push_back({node, now(), now() + wait + last_part, now() + wait + 2 * last_part});
  };
  for (int i = count; i < client_.live(); ++i) copy(nodes[i], far + (i - count) * between_copies);
  for (int node = 0; node < size(); ++node) {
    if (!up(node)) copy(node, 0);
  }
  read_.reset();
  released_.clear();
  write_ = Request{
      .is_write = true, .needed = needed, .version = latest() + 1, .is_held = quick_count == 0};
  send(*write_, all);
  return quick;
}

void Store::send_read(const Trips& trips) {
  read_ = Request{.needed = static_cast<int>(trips.size()),
                  .confirmed = client_.confirmed(),
                  .waited_for = waited_for_,
                  .by_luck = missed().size() >= trips.size()};
  send(*read_, trips);
}

void Store::read_from(const std::vector<int>& replicas) {
  send_read(client_.trips(replicas, now()));
}

void Store::read(int needed) {
  read_from(client_.some_of(live(), needed));
}

void Store::read_oldest(int needed) {
  std::vector<int> nodes = live();
  std::reverse(nodes.begin(), nodes.end());
  distributed::stable_sort(nodes, [this](int a, int b) { return version(a) < version(b); });
  read_from({nodes.begin(), nodes.begin() + needed});
}

void Store::read_past(int needed) {
  read_from(client_.some_of(missed(), needed));
}

void Store::write_and_read_past(int written, int needed) {
  std::vector<int> others = live();
  Time answered = 0;
  for (const Trip& trip : write(written, written)) {
    std::erase(others, trip.node);
    answered = std::max(answered, trip.answered);
  }
  planned_ = client_.trips(client_.some_of(others, needed), answered + pause_before_read);
}

// Excludes delayed writes.
bool Store::any_in_flight(Kind kind) const {
  const auto packets = client_.in_flight();
  return std::any_of(packets.begin(), packets.end(),
                     [&](const Packet& packet) { return packet.kind == kind && !is_late(packet); });
}

// Requires a read that has just succeeded.
Verdict Store::verdict_of(const Request& read) const {
  if (read.stale()) return Verdict::stale;
  if (read.unacknowledged()) return Verdict::unacknowledged;
  if (read.by_luck && !distributed::Quorum{size(), read.waited_for, read.needed}.consistent())
    return Verdict::lucky;
  // Otherwise the read has the newest acknowledged version, which need not be the last write's.
  return write_ && write_->succeeded && !missed().empty() ? Verdict::overlap
                                                          : Verdict::nothing_newer;
}

// Copies the engine's result. Only a held write waits for delayed messages.
void Store::update(std::optional<Request>& shown, Kind there, Kind back) {
  if (!shown || shown->over) return;
  const bool waits = shown->is_held && late() > 0;
  if (!waits && !any_in_flight(there) && !any_in_flight(back)) client_.give_up(shown->is_write);
  const auto& request = shown->is_write ? *client_.last_write() : *client_.last_read();
  shown->answered = request.counted;
  shown->version = request.version;
  shown->succeeded = request.succeeded;
  shown->over = request.over;
  if (request.succeeded && request.is_write) waited_for_ = request.needed;
  if (request.succeeded && !request.is_write) shown->verdict = verdict_of(*shown);
  if (request.over) news_.push_back({shown, now()});
}

void Store::observe() {
  update(write_, Kind::write, Kind::acknowledgement);
  update(read_, Kind::read, Kind::answer);
  client_.take_decisions();  // they would pile up
  if (!let_go_ || any_in_flight(Kind::write)) return;
  let_go_.reset();
  news_.push_back({std::nullopt, now()});
}

// Requires a write, one of whose messages a crashed replica has just lost.
void Store::wait_for_slower_replica() {
  if (write_->over || write_->is_held) return;
  auto expected = std::ssize(write_->received);
  std::optional<Packet> slower;
  for (const Packet& packet : client_.in_flight()) {
    if (packet.kind != Kind::write || !up(static_cast<int>(packet.to))) continue;
    if (is_late(packet)) {
      slower = packet;
    } else {
      ++expected;
    }
  }
  if (slower && expected < write_->needed)
    release(static_cast<int>(slower->to), std::max(now(), slower->sent_at + first_part));
}

// Sends the read again, with other replicas in place of those that are down.
void Store::ask_instead_of(int crashed) {
  if (!read_ || read_->over || client_.live() < read_->needed) return;
  const auto was_asked = [this](int node) {
    return std::count(read_->asked.begin(), read_->asked.end(), node) > 0;
  };
  if (!was_asked(crashed)) return;
  std::vector<int> nodes = live();
  distributed::stable_sort(nodes, [&](int a, int b) { return was_asked(a) && !was_asked(b); });
  read_from({nodes.begin(), nodes.begin() + read_->needed});
}

// Messages that are due at the same instant arrive in the order of sending.
void Store::run(Time until) {
  while (true) {
    Packet next;
    next.arrives_at = read_follows() ? planned_[0].sent : distributed::simulation::never;
    for (const Packet& packet : client_.in_flight()) {
      if (packet.arrives_at < next.arrives_at) next = packet;
    }
    if (next.arrives_at > until) break;
    if (next.id != 0) {
      const int node = client_.find(next.id)->node;
      if (next.kind == Kind::write && up(node)) write_->received.push_back(node);
      if (next.kind == Kind::read) answered_versions_[node] = version(node);
      client_.deliver(next.id, way_back_[node]);
      if (next.kind == Kind::write && !up(node)) wait_for_slower_replica();
      if (next.kind == Kind::read && !up(node)) ask_instead_of(node);
    } else {
      client_.advance_to(next.arrives_at);
      send_read(std::exchange(planned_, {}));
    }
    observe();
  }
  client_.advance_to(until);
  std::erase_if(lost_, [this](const Packet& packet) { return packet.arrives_at <= now(); });
}

Store::Time Store::end() const {
  Time end = read_follows() ? planned_[0].sent : 0;
  for (const Packet& packet : client_.in_flight()) {
    if (!is_late(packet)) end = std::max(end, packet.arrives_at);
  }
  return end;
}

void Store::finish() {
  while (end() > now()) run(end());
}

Store Store::decided() const {
  Store copy = *this;
  copy.client_.record(false);
  copy.finish();
  return copy;
}

std::vector<Store::Packet> Store::in_flight() const {
  std::vector<Packet> packets = client_.in_flight();
  for (const Packet& packet : lost_) packets.push_back(packet);
  return packets;
}

void Store::keep_lost(Packet packet) {
  packet.lose(now(), distributed::simulation::Loss::dropped);
  lost_.push_back(packet);
}

bool Store::is_late(const Packet& packet) const {
  return packet.arrives_at > now() + far / 2;
}

int Store::late() const {
  const auto packets = in_flight();
  return static_cast<int>(
      std::count_if(packets.begin(), packets.end(),
                    [this](const Packet& packet) { return !packet.lost() && is_late(packet); }));
}

void Store::let_arrive() {
  Time first = distributed::simulation::never;
  for (const Packet& packet : in_flight()) {
    if (!packet.lost() && is_late(packet)) first = std::min(first, packet.arrives_at);
  }
  run(first - last_part);
  read_.reset();
  let_go_ = now();
}

std::optional<Store::Packet> Store::waiting_for(int replica) const {
  for (const Packet& packet : client_.in_flight()) {
    if (is_late(packet) && static_cast<int>(packet.to) == replica) return packet;
  }
  return std::nullopt;
}

void Store::release(int replica, Time start) {
  const Packet packet = *waiting_for(replica);
  client_.delay(packet.id, start + last_part - packet.arrives_at);
  released_.push_back(packet.id);
  forget_read();
}

std::optional<float> Store::delayed_progress(const Packet& packet) const {
  const bool late = is_late(packet);
  const bool is_released = std::count(released_.begin(), released_.end(), packet.id) > 0;
  if (packet.kind != Kind::write || packet.lost() || !(late || is_released || let_go_))
    return std::nullopt;
  if (late && write_ && write_->is_held) return 0.5f;
  const auto half_done = [this](Time from, Time to) {
    const double share = static_cast<double>(now() - from) / static_cast<double>(to - from);
    return static_cast<float>(std::clamp(share, 0.0, 1.0)) / 2;
  };
  const Time sets_off = is_released || late ? packet.arrives_at - last_part : *let_go_;
  if (now() < sets_off) return half_done(packet.sent_at, packet.sent_at + first_part);
  return 0.5f + half_done(sets_off, packet.arrives_at);
}

void Store::drop(distributed::simulation::MessageId message) {
  for (const Packet& packet : client_.in_flight()) {
    if (packet.id != message) continue;
    keep_lost(packet);
    client_.drop(message);
  }
  observe();
}

}  // namespace microsims::quorum_sim
