#include "failure/swim.hpp"

#include <algorithm>

#include "gossip/memberlist.hpp"
#include "internal/arguments.hpp"
#include "internal/lists.hpp"
#include "order/counter.hpp"
#include "random/distributions.hpp"
#include "text/error.hpp"

namespace distributed::failure {

bool overrides(const MemberUpdate& update, const MemberUpdate& known) {
  if (known.state == MemberState::dead) return false;
  if (update.state == MemberState::dead) return true;
  const bool wins_tie = update.state == MemberState::suspect && known.state == MemberState::alive;
  return wins_tie ? update.incarnation >= known.incarnation
                  : update.incarnation > known.incarnation;
}

Swim::Swim(const SwimOptions& options, Generator& rng) : options_(options) {
  const std::uint32_t count = options_.members;
  if (count < 2) throw_invalid_argument("Swim: it takes two members or more");
  validate_positive("Swim: the number of updates in a message", options_.piggyback);
  validate_positive("Swim: the retransmit multiplier", options_.retransmit_multiplier);
  validate_between("Swim: the loss", options_.loss, 0, 1);
  retransmit_limit_ = gossip::retransmit_limit(options_.retransmit_multiplier, count);
  running_.assign(count, 1);
  cut_.assign(std::size_t{count} * count, 0);
  opinions_.assign(std::size_t{count} * count, Opinion{});
  rumors_.resize(count);
  order_.resize(count);
  position_.assign(count, 0);
  for (std::uint32_t member = 0; member < count; ++member) {
    order_[member] = candidates(member);
    shuffle(rng, order_[member]);
  }
}

std::size_t Swim::place(std::uint32_t from, std::uint32_t to) const {
  if (from >= options_.members || to >= options_.members) {
    throw_out_of_range("Swim: there is no such member");
  }
  return std::size_t{from} * options_.members + to;
}

void Swim::crash(std::uint32_t member) {
  running_.at(member) = 0;
}
void Swim::restart(std::uint32_t member) {
  running_.at(member) = 1;
}

void Swim::set_link(std::uint32_t from, std::uint32_t to, bool works) {
  cut_[place(from, to)] = !works;
}

const Opinion& Swim::opinion(std::uint32_t observer, std::uint32_t about) const {
  return opinions_[place(observer, about)];
}

std::uint32_t Swim::observers(std::uint32_t about, MemberState state) const {
  std::uint32_t count = 0;
  for (std::uint32_t member = 0; member < options_.members; ++member) {
    count += opinion(member, about).state == state && member != about && running_[member];
  }
  return count;
}

bool Swim::eligible(std::uint32_t observer, std::uint32_t target) const {
  return target != observer && opinion(observer, target).state != MemberState::dead;
}

std::vector<std::uint32_t> Swim::candidates(std::uint32_t member) const {
  return indexes_where(members(), [&](std::uint32_t other) { return eligible(member, other); });
}

bool Swim::next_target(std::uint32_t member, Generator& rng, std::uint32_t& target) {
  if (options_.probing == Probing::random) {
    const std::vector<std::uint32_t> choice = candidates(member);
    if (choice.empty()) return false;
    target = random_item(rng, choice);
    return true;
  }
  std::vector<std::uint32_t>& order = order_[member];
  for (std::size_t tries = 0; tries < 2 * order.size(); ++tries) {
    if (position_[member] == order.size()) {
      shuffle(rng, order);
      position_[member] = 0;
    }
    target = order[position_[member]++];
    if (eligible(member, target)) return true;
  }
  return false;
}

void Swim::run_period(Generator& rng) {
  count_up(period_, "SWIM: the period");
  messages_.clear();
  changes_.clear();
  for (std::uint32_t member = 0; member < options_.members; ++member) {
    if (running_[member]) probe(member, rng);
  }
  for (std::uint32_t member = 0; member < options_.members; ++member) {
    for (std::uint32_t other = 0; other < options_.members && running_[member]; ++other) {
      const Opinion known = opinion(member, other);
      if (known.state != MemberState::suspect || other == member) continue;
      if (period_ - known.since >= options_.suspicion_periods) {
        conclude(member, {other, MemberState::dead, known.incarnation});
      }
    }
  }
}

void Swim::probe(std::uint32_t member, Generator& rng) {
  std::uint32_t target = 0;
  if (!next_target(member, rng, target)) return;
  if (round_trip(member, target, rng)) return;

  std::vector<std::uint32_t> proxies = candidates(member);
  std::erase(proxies, target);
  shuffle(rng, proxies);
  if (proxies.size() > options_.indirect) proxies.resize(options_.indirect);
  bool reached = false;
  for (const std::uint32_t proxy : proxies) {
    reached |= send(SwimMessage::Kind::ping_request, member, proxy, rng) &&
               round_trip(proxy, target, rng) && send(SwimMessage::Kind::ack, proxy, member, rng);
  }
  // The prober may have left the group during the probe, if it heard that it was declared dead.
  if (reached || !running_[member]) return;
  hear(member, {target, MemberState::suspect, opinion(member, target).incarnation});
}

bool Swim::round_trip(std::uint32_t from, std::uint32_t to, Generator& rng) {
  return send(SwimMessage::Kind::ping, from, to, rng) &&
         send(SwimMessage::Kind::ack, to, from, rng);
}

// Returns whether the message arrived and its receiver is still running.
bool Swim::send(SwimMessage::Kind kind, std::uint32_t from, std::uint32_t to, Generator& rng) {
  const bool lost = bernoulli(rng, options_.loss) || cut_[place(from, to)] || !running_[to];
  messages_.push_back({kind, from, to, lost});

  std::vector<Rumor>& rumors = rumors_[from];
  std::sort(rumors.begin(), rumors.end(), [](const Rumor& a, const Rumor& b) {
    return a.times_sent != b.times_sent ? a.times_sent < b.times_sent
                                        : a.update.member < b.update.member;
  });
  const std::size_t room = std::min<std::size_t>(rumors.size(), options_.piggyback);
  std::vector<MemberUpdate> updates;
  for (std::size_t i = 0; i < room; ++i) {
    updates.push_back(rumors[i].update);
    ++rumors[i].times_sent;
  }
  std::erase_if(rumors,
                [this](const Rumor& rumor) { return rumor.times_sent >= retransmit_limit_; });
  if (lost) return false;

  const Opinion& target = opinion(from, to);
  if (target.state == MemberState::suspect) {
    updates.push_back({to, MemberState::suspect, target.incarnation});
  }
  for (const MemberUpdate& update : updates) hear(to, update);
  return running_[to] != 0;
}

void Swim::hear(std::uint32_t observer, const MemberUpdate& update) {
  const Opinion& known = opinion(observer, update.member);
  if (!overrides(update, {update.member, known.state, known.incarnation})) return;
  if (update.member != observer) {
    conclude(observer, update);
  } else if (update.state == MemberState::suspect) {
    std::uint32_t next = update.incarnation;
    conclude(observer, {observer, MemberState::alive, count_up(next, "SWIM: the incarnation")});
  } else if (update.state == MemberState::dead) {
    crash(observer);
  }
}

void Swim::conclude(std::uint32_t observer, const MemberUpdate& update) {
  opinions_[place(observer, update.member)] = {update.state, update.incarnation, period_};
  changes_.push_back({observer, update});
  std::vector<Rumor>& rumors = rumors_[observer];
  std::erase_if(rumors, [&](const Rumor& rumor) { return rumor.update.member == update.member; });
  rumors.push_back({update, 0});
}

}  // namespace distributed::failure
