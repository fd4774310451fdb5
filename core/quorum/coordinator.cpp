#include "quorum/coordinator.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "internal/lists.hpp"
#include "random/distributions.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed {

using simulation::end_of_time, simulation::Time;

Coordinator::Coordinator(int most, const Quorum& quorum, TravelTime travel, Generator rng)
    : QuorumClient(most), travel_(travel), rng_(rng) {
  if (!(travel.least >= 0 && travel.least <= travel.most && travel.most < infinity))
    throw_out_of_range("quorum: a message cannot take ", travel.least, " to ", travel.most, " s");
  change(quorum);
}

void Coordinator::change(const Quorum& quorum) {
  require_between("quorum: n", quorum.n, 0, static_cast<int>(replicas.size()));
  require_at_least("quorum: w", quorum.w, 0);
  require_at_least("quorum: r", quorum.r, 0);
  quorum_ = quorum;
  refused_ = Outcome::none;
  start_over();
}

std::vector<int> Coordinator::up() const {
  return indexes_where<int>(quorum_.n, [this](int node) { return is_up(node); });
}

void Coordinator::arrive(Time now) {
  hurry(now);
  advance_to(now);
}

bool Coordinator::enough(int needed, Outcome otherwise) {
  refused_ = live() < needed ? otherwise : Outcome::none;
  return !refused();
}

std::vector<int> Coordinator::some_of(std::vector<int> nodes, int count) {
  if (count < 0) throw_out_of_range("quorum: cannot pick ", count, " replicas");
  shuffle(rng_, nodes);
  nodes.resize(std::min(nodes.size(), static_cast<std::size_t>(count)));
  return nodes;
}

std::vector<Trip> Coordinator::trips(const std::vector<int>& nodes, Time sent) {
  const auto arrival = [this](Time start) {
    const Time travel = simulation::seconds(uniform_between(rng_, travel_.least, travel_.most));
    return std::min(start + travel, end_of_time);
  };
  std::vector<Trip> trips;
  for (const int node : nodes) {
    Trip trip{.node = node, .sent = std::min(sent, end_of_time)};
    trip.arrived = arrival(trip.sent);
    trip.answered = arrival(trip.arrived);
    trips.push_back(trip);
  }
  return trips;
}

void Coordinator::write(Time now) {
  arrive(now);
  if (!enough(quorum_.w, Outcome::write_refused)) return;
  QuorumClient::write(quorum_.w, trips(some_of(up(), quorum_.w), now));
  advance_to(now);
}

void Coordinator::read(Time now) {
  arrive(now);
  if (!enough(quorum_.r, Outcome::read_refused)) return;
  QuorumClient::read(quorum_.r, trips(some_of(up(), quorum_.r), now));
  advance_to(now);
}

void Coordinator::read_past(Time now, Time pause) {
  if (quorum_.w > live() - quorum_.r) {
    throw_out_of_range("quorum: no read can miss a write, because only ", live(),
                       " replicas are up");
  }
  require_between("quorum: the pause", pause, 0, end_of_time);
  arrive(now);
  refused_ = Outcome::none;
  const std::vector<int> written = some_of(up(), quorum_.w);
  std::vector<Trip> there = trips(written, now);
  Time end = std::min(now, end_of_time);
  for (const Trip& trip : there) end = std::max(end, trip.answered);
  QuorumClient::write(quorum_.w, std::move(there));
  std::vector<int> others = up();
  for (const int node : written) std::erase(others, node);
  QuorumClient::read(quorum_.r, trips(some_of(others, quorum_.r), end + pause));
  advance_to(now);
}

Coordinator::Outcome Coordinator::outcome() const {
  if (refused()) return refused_;
  const QuorumClient last = decided();
  const Request* request = last.last_read() ? last.last_read() : last.last_write();
  if (!request) return Outcome::none;
  return request->succeeded  ? Outcome::done
         : request->is_write ? Outcome::write_failed
                             : Outcome::read_failed;
}

std::vector<Coordinator::Member> Coordinator::members() const {
  const QuorumClient last = decided();
  std::vector<Member> members(static_cast<std::size_t>(quorum_.n));
  for (std::size_t i = 0; i < members.size(); ++i) members[i].version = last.replicas[i].version;
  const auto flag = [&](const Request* request, bool Member::*in) {
    if (!request) return;
    for (const int node : request->answered()) {
      // A caller's own request can reach replicas that aren't members.
      if (node < quorum_.n) members[static_cast<std::size_t>(node)].*in = true;
    }
  };
  flag(last.last_write(), &Member::wrote);
  flag(last.last_read(), &Member::read);
  return members;
}

std::vector<int> Coordinator::overlap() const {
  const std::vector<Member> all = members();
  const auto is_in_both = [&](int node) { return all[static_cast<std::size_t>(node)].overlap(); };
  return indexes_where<int>(all.size(), is_in_both);
}

}  // namespace distributed
