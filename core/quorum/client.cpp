#include "quorum/client.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "internal/lists.hpp"
#include "order/counter.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

using simulation::end_of_time;
using simulation::Latency;
using simulation::MessageId;
using simulation::NodeId;
using simulation::Time;
using Leg = Trip::Leg;

template <typename Test>
std::vector<int> nodes_of(const std::vector<Trip>& trips, Test is_in) {
  std::vector<int> nodes;
  for (const Trip& trip : trips) {
    if (is_in(trip)) insert_once(nodes, trip.node);
  }
  return nodes;
}

bool has_left(const Request& request) {
  return std::any_of(request.trips.begin(), request.trips.end(),
                     [](const Trip& trip) { return trip.leg != Leg::waiting; });
}

// Whether it goes on by itself.
bool is_moving(const Trip& trip) {
  return trip.travels() && !trip.held;
}

// Calls visit(trip) for each trip that goes on by itself.
void for_each_moving(auto& requests, const auto& visit) {
  for (auto& request : requests) {
    for (auto& trip : request.trips) {
      if (is_moving(trip)) visit(trip);
    }
  }
}

std::size_t checked_count(int replicas) {
  if (replicas < 0) throw_out_of_range("quorum: there cannot be ", replicas, " replicas");
  return static_cast<std::size_t>(replicas);
}

void hold_up(Trip& trip, Time by) {
  count_up(trip.answered, "quorum: the time of the answer", by);
  if (trip.leg == Leg::there) trip.arrived += by;
  trip.unhurried = true;
}

}  // namespace

Time Trip::next() const {
  return leg == Leg::waiting ? sent : leg == Leg::there ? arrived : answered;
}

bool Request::travels() const {
  return std::any_of(trips.begin(), trips.end(), [](const Trip& trip) { return trip.travels(); });
}

std::vector<int> Request::asked() const {
  return nodes_of(trips, [](const Trip&) { return true; });
}

std::vector<int> Request::reached() const {
  return nodes_of(trips,
                  [](const Trip& trip) { return trip.leg == Leg::back || trip.leg == Leg::done; });
}

std::vector<int> Request::answered() const {
  return nodes_of(trips, [](const Trip& trip) { return trip.leg == Leg::done; });
}

// Each trip brings its own times, so the engine draws no random numbers.
QuorumClient::QuorumClient(int count)
    : replicas(checked_count(count)),
      simulation_({replicas.size() + 1, Latency::constant(0)}, Generator{0}) {
  simulation_.record(true);
}

NodeId QuorumClient::node_of(int replica) const {
  if (replica < 0 || replica >= std::ssize(replicas))
    throw_out_of_range("quorum: replica ", replica, " is unknown, there are ", replicas.size());
  return static_cast<NodeId>(replica);
}

bool QuorumClient::settled() const {
  return std::none_of(requests_.begin(), requests_.end(), [](const Request& request) {
    return std::any_of(request.trips.begin(), request.trips.end(), is_moving);
  });
}

void QuorumClient::start_over() {
  for (const auto& message : in_flight()) {
    simulation_.drop(message.id);
    simulation_.release(message.id);
  }
  simulation_.take_trace();
  requests_.clear();
  latest_ = confirmed_ = 1;
  for (Replica& replica : replicas) replica.version = 1;
}

void QuorumClient::check_request(int needed, const std::vector<Trip>& trips) const {
  if (needed < 0) throw_out_of_range("quorum: a request cannot need ", needed, " answers");
  for (const Trip& trip : trips) {
    node_of(trip.node);
    const Time last = std::max({Time{0}, trip.sent, trip.arrived, trip.answered});
    require_between("quorum: a trip's last time", last, 0, end_of_time);
    // The engine has no message for such a trip, so the request would never end.
    if (trip.leg != Leg::waiting || trip.held)
      throw_invalid_argument("quorum: a new trip must be waiting, and not held");
  }
}

void QuorumClient::write(int needed, std::vector<Trip> trips) {
  check_request(needed, trips);
  add({.is_write = true,
       .needed = needed,
       .version = count_up(latest_, "quorum: the version"),
       .trips = std::move(trips)});
}

void QuorumClient::read(int needed, std::vector<Trip> trips) {
  check_request(needed, trips);
  add({.is_write = false, .needed = needed, .trips = std::move(trips)});
}

void QuorumClient::add(Request request) {
  const Request* kept = request.is_write ? nullptr : last_write();
  std::vector<Request> requests;
  for (Request& old : requests_) {
    if (&old == kept || old.travels()) requests.push_back(std::move(old));
  }
  requests.push_back(std::move(request));
  requests_ = std::move(requests);

  Request& added = requests_.back();
  for (Trip& trip : added.trips) reschedule(trip);
  // No answer will come to decide a request that asks nobody, or that needs none.
  if (added.needed > 0 && added.travels()) return;
  added.confirmed = confirmed_;
  decide(added, Trip{});
}

void QuorumClient::advance_to(Time until) {
  while (next_event() <= until && simulation_.step(*this)) follow_trace();
  simulation_.advance_to(until, *this);
}

// Each waiting trip has a timer, and each timer sends the first trip that is due.
void QuorumClient::timer(NodeId node, std::uint64_t token) {
  // A read that leaves just as a write is acknowledged must come after that write.
  bool is_message_due = false;
  for_each_moving(requests_, [&](const Trip& trip) {
    is_message_due |= trip.is_in_flight() && trip.next() <= now();
  });
  if (is_message_due) {
    simulation_.set_timer(node, 0, token);
    return;
  }
  for (Request& request : requests_) {
    for (Trip& trip : request.trips) {
      if (trip.leg != Leg::waiting || trip.sent > now()) continue;
      if (!has_left(request)) request.confirmed = confirmed_;
      send(request, trip, Leg::there);
      return;
    }
  }
}

void QuorumClient::send(const Request& request, Trip& trip, Leg leg) {
  trip.leg = leg;
  trip.arrived = std::max(trip.arrived, now());
  trip.answered = std::max(trip.answered, trip.arrived);
  const bool is_response = leg == Leg::back;
  const NodeId from = is_response ? node_of(trip.node) : own_node();
  const NodeId to = is_response ? own_node() : node_of(trip.node);
  simulation_.network().set_latency(from, to, Latency::constant(trip.next() - now()));
  simulation_.send(from, to, {static_cast<Kind>((request.is_write ? 0 : 2) + is_response)});
  trip.message = simulation_.sent();
}

void QuorumClient::receive(NodeId, NodeId to, const Message& message) {
  const auto [request, trip] = carrying(follow_trace());
  if (to == own_node()) {
    trip.leg = Leg::done;
    decide(request, trip);
    return;
  }
  Replica& replica = replicas[to];
  // A write that comes late must not overwrite a newer one.
  if (message.kind == Kind::write) replica.version = std::max(replica.version, request.version);
  trip.version = replica.version;
  send(request, trip, Leg::back);
}

// Ends the trips whose messages the engine has lost. Returns the message of the latest event.
MessageId QuorumClient::follow_trace() {
  MessageId latest = 0;
  for (const TraceEvent& event : simulation_.take_trace()) {
    latest = event.message.id;
    if (records_) trace_.push_back(event);
    if (event.what != simulation::Happening::lost) continue;
    const auto [request, trip] = carrying(latest);
    trip.leg = Leg::lost;
    trip.held = false;
    decide(request, trip);
  }
  return latest;
}

// Gives the engine the trip's new time.
void QuorumClient::reschedule(Trip& trip) {
  if (!is_moving(trip)) return;
  const Time wait = std::max(trip.next(), now()) - now();
  if (trip.leg == Leg::waiting) {
    simulation_.set_timer(own_node(), wait, 0);
    return;
  }
  simulation_.hold(trip.message);
  simulation_.release(trip.message, wait);
  follow_trace();
}

void QuorumClient::deliver(MessageId message, Time back) {
  Trip& chosen = carrying(message).second;
  require_between("quorum: back", back, 0, end_of_time);
  if (chosen.held) release(message, 0);
  require_between("quorum: the arrival", chosen.next(), 0, end_of_time);  // a held one arrives now
  if (chosen.leg == Leg::there) chosen.answered = chosen.arrived + back;
  const Time at = std::max(chosen.next(), now());
  for (const auto& other : in_flight()) {
    if (other.id != message && other.arrives_at <= at) delay(other.id, at + 1 - other.arrives_at);
  }
  advance_to(at);
}

void QuorumClient::give_up(bool write) {
  const Request* const last = write ? last_write() : last_read();
  if (last && !last->over) close(requests_[static_cast<std::size_t>(last - requests_.data())]);
}

void QuorumClient::decide(Request& request, const Trip& ended) {
  if (request.over) return;
  std::vector<int>& counted = request.counted;
  if (ended.leg == Leg::done && !contains(counted, ended.node)) counted.push_back(ended.node);
  request.succeeded = static_cast<int>(counted.size()) >= request.needed;
  if (request.succeeded && request.is_write) confirmed_ = std::max(confirmed_, request.version);
  if (request.succeeded && !request.is_write) {
    for (const Trip& trip : request.trips) {
      if (trip.leg == Leg::done) request.version = std::max(request.version, trip.version);
    }
  }
  if (request.succeeded || !request.travels()) close(request);
}

void QuorumClient::close(Request& request) {
  request.over = true;
  if (records_) decisions_.push_back({request, now()});
}

Time QuorumClient::end_of(const Trip& trip) const {
  const bool will_be_lost = trip.leg != Leg::back && !is_up(trip.node);
  return will_be_lost ? trip.arrived : trip.answered;
}

Time QuorumClient::end() const {
  Time end = 0;
  for_each_moving(requests_, [&](const Trip& trip) { end = std::max({end, now(), end_of(trip)}); });
  return end;
}

QuorumClient QuorumClient::decided() const {
  QuorumClient copy = *this;
  copy.record(false);
  copy.advance_to(copy.end());
  return copy;
}

void QuorumClient::hurry(Trip& trip, Time now) {
  trip.sent = std::min(trip.sent, now);
  trip.arrived = std::min(trip.arrived, now);
  trip.answered = std::min(trip.answered, now);
  reschedule(trip);
}

void QuorumClient::hurry(Time now) {
  now = std::max<Time>(now, 0);  // or the time since a trip's arrival could overflow
  for_each_moving(requests_, [&](Trip& trip) {
    if (!trip.unhurried) hurry(trip, now);
  });
}

bool QuorumClient::finish_next_trip() {
  Trip* first = nullptr;
  for_each_moving(requests_, [&](Trip& trip) {
    if (!first || end_of(trip) < end_of(*first)) first = &trip;
  });
  if (!first) return false;
  hurry(*first, now());
  advance_to(now());
  return true;
}

const Request* QuorumClient::last_write() const {
  const auto found = std::find_if(requests_.rbegin(), requests_.rend(),
                                  [](const Request& request) { return request.is_write; });
  return found == requests_.rend() ? nullptr : &*found;
}

const Request* QuorumClient::last_read() const {
  return requests_.empty() || requests_.back().is_write ? nullptr : &requests_.back();
}

std::optional<QuorumClient::Place> QuorumClient::place_of(MessageId message) const {
  for (std::size_t i = 0; i < requests_.size(); ++i) {
    for (std::size_t j = 0; j < requests_[i].trips.size(); ++j) {
      const Trip& trip = requests_[i].trips[j];
      if (trip.is_in_flight() && trip.message == message) return Place{i, j};
    }
  }
  return std::nullopt;
}

std::pair<Request&, Trip&> QuorumClient::carrying(MessageId message) {
  const auto place = place_of(message);
  if (!place) throw_out_of_range("quorum: message ", message, " is not in flight");
  return {requests_[place->request], requests_[place->request].trips[place->trip]};
}

std::vector<simulation::Pulse<QuorumClient::Kind>> QuorumClient::in_flight() const {
  std::vector<simulation::Pulse<Kind>> messages = simulation_.in_flight();
  std::erase_if(messages, [](const auto& message) { return message.lost(); });
  return messages;
}

const Trip* QuorumClient::find(MessageId message) const {
  const auto place = place_of(message);
  return place ? &requests_[place->request].trips[place->trip] : nullptr;
}

void QuorumClient::drop(MessageId message) {
  carrying(message);  // throws unless it is in flight
  simulation_.drop(message);
  simulation_.release(message);  // a held message would otherwise stay in the engine's queue
  follow_trace();
}

void QuorumClient::delay(MessageId message, Time by) {
  Trip& trip = carrying(message).second;
  hold_up(trip, std::max(by, now() - trip.next()));
  reschedule(trip);
}

void QuorumClient::duplicate(MessageId message, Time behind) {
  const auto [request, trip] = carrying(message);
  if (behind < 0) throw_out_of_range("quorum: behind is ", behind, ", must not be negative");
  Trip copy = trip;
  hold_up(copy, behind);
  simulation_.duplicate(message, behind);
  copy.message = simulation_.sent();
  copy.twin = trip.twin = true;
  request.trips.push_back(copy);
  follow_trace();
}

void QuorumClient::hold(MessageId message) {
  carrying(message).second.held = true;
  simulation_.hold(message);
}

void QuorumClient::release(MessageId message, Time after) {
  Trip& trip = carrying(message).second;
  if (after < 0) throw_out_of_range("quorum: after is ", after, ", must not be negative");
  if (!trip.held) return;
  Time arrival = now();
  count_up(arrival, "quorum: the time of the arrival", after);
  hold_up(trip, arrival - trip.next());
  trip.held = false;
  reschedule(trip);
}

}  // namespace distributed
