#include "gossip_protocol_spread/model/run.hpp"
#include "internal/lists.hpp"

#include <algorithm>

namespace microsims::gossip_sim {

using namespace distributed::gossip;

Status GossipRun::status(std::uint32_t node) const {
  return distributed::contains(crashed_, node) ? Status::down : Dissemination::status(node);
}

std::uint32_t GossipRun::informed() const {
  std::uint32_t count = Dissemination::informed();
  for (const std::uint32_t node : crashed_) count -= Dissemination::status(node) >= Status::fresh;
  return count;
}

void GossipRun::crash(std::uint32_t node) {
  crashed_.push_back(node);
  history_.back() = informed();
}

void GossipRun::inform(std::uint32_t node) {
  Dissemination::inform(node);
  history_.back() = informed();
}

std::uint32_t GossipRun::inform_random(distributed::Generator& rng) {
  const std::uint32_t node = Dissemination::inform_random(rng);
  history_.back() = informed();
  return node;
}

bool GossipRun::lose_contact(std::size_t index) {
  if (!Dissemination::lose_contact(index)) return false;
  contacts_ = Dissemination::contacts();
  history_.back() = informed();
  return true;
}

// Rejection sampling keeps every other node's picks uniform. With 11 live nodes, it takes at most 210
// tries on average.
void GossipRun::run_round(distributed::Generator& rng, std::uint32_t caller,
                          const std::vector<std::uint32_t>& peers) {
  Dissemination& spread = *this;
  const Dissemination before = spread;
  const auto is_chosen = [&](const Contact& contact) {
    return contact.from == caller && distributed::contains(peers, contact.to);
  };
  do {
    spread = before;
    spread.run_round(rng);
  } while (std::count_if(spread.contacts().begin(), spread.contacts().end(), is_chosen) <
           std::ssize(peers));
  add_round(spread.contacts());
}

void GossipRun::run_round(std::vector<Contact> pushes) {
  // A round that loses everything only turns the fresh nodes into ones that have spread the news.
  distributed::Generator unused{0};
  set_loss(1);
  Dissemination::run_round(unused);
  for (Contact& push : pushes) {
    push.news = status(push.to) == Status::spread ? News::none : News::to_peer;
    push.useful = !push.lost && push.news == News::to_peer;
    if (push.useful) Dissemination::inform(push.to);
  }
  add_round(std::move(pushes));
}

void GossipRun::switch_to(Options options) {
  for (const std::uint32_t node : crashed_) options.down.push_back(node);
  Dissemination next{options};
  for (std::uint32_t node = 0; node < nodes(); ++node) {
    if (status(node) >= Status::fresh) next.inform(node);
  }
  static_cast<Dissemination&>(*this) = std::move(next);
}

void GossipRun::add_round(std::vector<Contact> contacts) {
  contacts_ = std::move(contacts);
  exchanges_ += contacts_.size();
  history_.push_back(informed());
}

}  // namespace microsims::gossip_sim
