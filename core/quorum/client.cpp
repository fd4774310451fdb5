#include "quorum/client.hpp"

#include <algorithm>

#include "order/counter.hpp"
#include "order/stable_sort.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

using simulation::Happening;
using simulation::MessageId;
using simulation::Time;
using Leg = Trip::Leg;

template <typename Test>
std::vector<int> nodes_of(const std::vector<Trip>& trips, Test is_in) {
  std::vector<int> nodes;
  for (const Trip& trip : trips) {
    if (is_in(trip)) nodes.push_back(trip.node);
  }
  std::sort(nodes.begin(), nodes.end());
  nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
  return nodes;
}

bool has_left(const Request& request) {
  return std::any_of(request.trips.begin(), request.trips.end(),
                     [](const Trip& trip) { return trip.leg != Leg::waiting; });
}

void check_replicas(const std::vector<Trip>& trips, std::size_t count) {
  for (const Trip& trip : trips) {
    if (trip.node < 0 || static_cast<std::size_t>(trip.node) >= count)
      throw_out_of_range("quorum: replica ", trip.node, " is unknown, there are ", count);
  }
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

QuorumClient::QuorumClient(int count)
    : replicas(static_cast<std::size_t>(count)), is_up_(replicas.size(), true) {}

bool QuorumClient::settled() const {
  return std::none_of(requests_.begin(), requests_.end(),
                      [](const Request& request) { return request.travels(); });
}

void QuorumClient::start_over() {
  requests_.clear();
  latest_ = confirmed_ = 1;
  for (Replica& replica : replicas) replica.version = 1;
}

void QuorumClient::write(int needed, std::vector<Trip> trips) {
  check_replicas(trips, replicas.size());
  add({.is_write = true,
       .needed = needed,
       .version = count_up(latest_, "quorum: the version"),
       .trips = std::move(trips)});
}

void QuorumClient::read(int needed, std::vector<Trip> trips) {
  check_replicas(trips, replicas.size());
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

  // No answer will come to decide a request that asks nobody, or that needs none.
  Request& added = requests_.back();
  if (added.needed > 0 && added.travels()) return;
  added.confirmed = confirmed_;
  decide(added, Trip{}, now_);
}

void QuorumClient::advance_to(Time until) {
  while (true) {
    Request* request = nullptr;
    Trip* trip = nullptr;
    for (Request& r : requests_) {
      for (Trip& t : r.trips) {
        if (!t.travels() || t.next() > until || (trip && trip->next() <= t.next())) continue;
        request = &r;
        trip = &t;
      }
    }
    if (!trip) break;
    step(*request, *trip);
  }
  now_ = std::max(now_, until);
}

void QuorumClient::deliver(MessageId message, Time back) {
  const auto [request, trip] = carrying(message);
  if (trip.leg == Leg::there) trip.answered = trip.arrived + back;
  now_ = std::max(now_, trip.next());
  step(request, trip);
}

void QuorumClient::give_up(bool write) {
  const Request* const last = write ? last_write() : last_read();
  if (last && !last->over)
    close(requests_[static_cast<std::size_t>(last - requests_.data())], now_);
}

void QuorumClient::step(Request& request, Trip& trip) {
  const Time at = trip.next();
  if (trip.leg == Leg::waiting) {
    if (!has_left(request)) request.confirmed = confirmed_;
    return send(request, trip, Leg::there);
  }
  Replica& replica = replicas[static_cast<std::size_t>(trip.node)];
  const bool arrives = trip.leg == Leg::back || is_up(trip.node);
  note(arrives ? Happening::arrived : Happening::lost, at, request, trip,
       {.loss = arrives ? simulation::Loss::none : simulation::Loss::receiver_down});
  if (arrives && trip.leg == Leg::there) {
    if (request.is_write) replica.version = std::max(replica.version, request.version);
    trip.version = replica.version;
    return send(request, trip, Leg::back);
  }
  trip.leg = arrives ? Leg::done : Leg::lost;
  decide(request, trip, at);
}

void QuorumClient::send(const Request& request, Trip& trip, Leg leg) {
  const Time at = trip.next();
  trip.leg = leg;
  trip.message = ++sent_;
  note(Happening::sent, at, request, trip);
}

void QuorumClient::note(Happening what, Time at, const Request& request, const Trip& trip,
                        simulation::Flight flight) {
  if (records_) trace_.push_back({what, at, pulse_of(request, trip, flight)});
}

simulation::Pulse<QuorumClient::Kind> QuorumClient::pulse_of(const Request& request,
                                                             const Trip& trip,
                                                             simulation::Flight flight) const {
  const bool back = trip.leg == Leg::back;
  const auto node = static_cast<simulation::NodeId>(trip.node),
             client = static_cast<simulation::NodeId>(replicas.size());
  flight.id = trip.message;
  flight.from = back ? node : client;
  flight.to = back ? client : node;
  flight.sent_at = back ? trip.arrived : trip.sent;
  flight.arrives_at = trip.next();
  return {flight, static_cast<Kind>((request.is_write ? 0 : 2) + back)};
}

void QuorumClient::decide(Request& request, const Trip& ended, Time at) {
  if (request.over) return;
  std::vector<int>& counted = request.counted;
  if (ended.leg == Leg::done && std::count(counted.begin(), counted.end(), ended.node) == 0) {
    counted.push_back(ended.node);
  }
  request.succeeded = static_cast<int>(counted.size()) >= request.needed;
  if (request.succeeded && request.is_write) confirmed_ = std::max(confirmed_, request.version);
  if (request.succeeded && !request.is_write) {
    for (const Trip& trip : request.trips) {
      if (trip.leg == Leg::done) request.version = std::max(request.version, trip.version);
    }
  }
  if (request.succeeded || !request.travels()) close(request, at);
}

void QuorumClient::close(Request& request, Time at) {
  request.over = true;
  if (records_) decisions_.push_back({request, at});
}

Time QuorumClient::end() const {
  Time end = 0;
  for (const Request& request : requests_) {
    for (const Trip& trip : request.trips) {
      if (!trip.travels()) continue;
      const bool lost = trip.leg != Leg::back && !is_up(trip.node);
      end = std::max(end, lost ? trip.arrived : trip.answered);
    }
  }
  return end;
}

QuorumClient QuorumClient::decided() const {
  QuorumClient copy = *this;
  copy.record(false);
  copy.advance_to(copy.end());
  return copy;
}

void QuorumClient::hurry(Time now) {
  for (Request& request : requests_) {
    for (Trip& trip : request.trips) {
      if (trip.unhurried || !trip.travels()) continue;
      trip.sent = std::min(trip.sent, now);
      trip.arrived = std::min(trip.arrived, now);
      trip.answered = std::min(trip.answered, now);
      if (trip.leg != Leg::waiting) note(Happening::delayed, now, request, trip);
    }
  }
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
      const bool under_way = trip.leg == Leg::there || trip.leg == Leg::back;
      if (under_way && trip.message == message) return Place{i, j};
    }
  }
  return std::nullopt;
}

std::pair<Request&, Trip&> QuorumClient::carrying(MessageId message) {
  const auto place = place_of(message);
  if (!place) throw_out_of_range("quorum: message ", message, " is not on its way");
  return {requests_[place->request], requests_[place->request].trips[place->trip]};
}

std::vector<simulation::Pulse<QuorumClient::Kind>> QuorumClient::in_flight() const {
  std::vector<simulation::Pulse<Kind>> pulses;
  for (const Request& request : requests_) {
    for (const Trip& trip : request.trips) {
      if (trip.travels() && trip.leg != Leg::waiting) pulses.push_back(pulse_of(request, trip));
    }
  }
  stable_sort(pulses, [](const auto& a, const auto& b) { return a.id < b.id; });
  return pulses;
}

const Trip* QuorumClient::find(MessageId message) const {
  const auto place = place_of(message);
  return place ? &requests_[place->request].trips[place->trip] : nullptr;
}

void QuorumClient::drop(MessageId message) {
  const auto [request, trip] = carrying(message);
  note(Happening::lost, now_, request, trip, {.loss = simulation::Loss::dropped});
  trip.leg = Leg::lost;
  decide(request, trip, now_);
}

void QuorumClient::delay(MessageId message, Time by) {
  const auto [request, trip] = carrying(message);
  Trip later = trip;  // hold_up() throws if a time overflows
  hold_up(later, by);
  trip = later;
  note(Happening::delayed, now_, request, trip);
}

void QuorumClient::duplicate(MessageId message, Time behind) {
  const auto [request, trip] = carrying(message);
  if (behind < 0) throw_out_of_range("quorum: behind is ", behind, ", must not be negative");
  Trip copy = trip;
  hold_up(copy, behind);
  copy.message = ++sent_;
  copy.twin = trip.twin = true;
  note(Happening::duplicated, now_, request, copy, {.copy_of = message});
  request.trips.push_back(copy);
}

}  // namespace distributed
