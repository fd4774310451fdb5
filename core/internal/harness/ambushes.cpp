#include "ambushes.hpp"

#include <algorithm>
#include <array>

#include "../../random/distributions.hpp"
#include "../lists.hpp"

namespace distributed::simulation {

Ambushes::Ambushes(TestedCluster& cluster, const ProtocolTest& test, Injector& injector)
    : cluster_(cluster),
      test_(test),
      injector_(injector),
      head_start_(cluster, injector, test.options.pace) {}

void Ambushes::add(const Step& step) {
  if (chain_.empty()) watches_from_ = cluster_.now();
  chain_.push_back(draw_ambush(test_, step));
}

Time Ambushes::due() const {
  return std::min({repairs_at_, sprung_ ? sprung_->strikes_at : never, head_start_.due()});
}

void Ambushes::end() {
  chain_.clear();
  head_start_.end();
  sprung_.reset();
  repairs_at_ = never;
}

bool Ambushes::react(const Observer& observer) {
  const Time now = cluster_.now();
  head_start_.follow(observer);
  if (sprung_) {
    std::uint32_t& acts_to_wait = chain_.front().acts_to_wait;
    for (const Act& act : observer.acts()) {
      if (act.node != sprung_->victim || !act.has_heard || acts_to_wait == 0) continue;
      if (--acts_to_wait == 0) sprung_->strikes_at = now;
    }
    if (now >= sprung_->strikes_at) {
      strike(sprung_->victim);
      return true;
    }
  } else if (!chain_.empty() && now >= watches_from_) {
    for (const Act& act : observer.acts()) {
      if (!is_cue(act, observer)) continue;
      spring(act, observer);
      break;
    }
  }
  if (now < repairs_at_) return false;
  repair_victims(repair_rng_);
  return true;
}

bool Ambushes::is_cue(const Act& act, const Observer& observer) {
  Ambush& ambush = chain_.front();
  unsigned cues = act.cues;
  if (observer.do_clients_coordinate()) {
    // A client has the part of a leader then, and a server completes a request when it replies.
    if ((cues & Act::asks) != 0) cues |= Act::forwards;
    if ((cues & Act::replies) != 0 && (cues & Act::syncs) != 0) cues |= Act::completes;
  } else if (act.node >= cluster_.servers() && !ambush.watches_clients) {
    return false;
  }
  // What a minority does no longer matters to the others.
  if (contains(cut_off_, act.node)) return false;
  // A cue that this protocol never gives would hold up the whole chain.
  const bool is_overdue = cluster_.now() - watches_from_ > 100 * test_.options.pace;
  if ((cues & (is_overdue ? unsigned{Act::any} : ambush.cues)) == 0) return false;
  if (ambush.acts_to_skip == 0) return true;
  --ambush.acts_to_skip;
  return false;
}

// The strike comes in a later call of react(), so that the victim first handles what is released here.
void Ambushes::spring(const Act& act, const Observer& observer) {
  const Ambush& ambush = chain_.front();
  Generator rng{ambush.seed};
  const Generator release_rng = rng.split();
  Generator trap_rng = rng.split();
  std::vector<Envelope> sent = observer.sent();
  std::erase_if(sent, [&](const Envelope& each) { return each.from != act.node || each.is_lost; });

  Sprung sprung{act.node, cluster_.now()};
  if (ambush.aims_at_receiver && !sent.empty()) sprung.victim = random_item(rng, sent).to;
  const Time longest_wait = cluster_.now() + 3 * test_.options.pace;
  for (const Envelope& message : sent) {
    if (ambush.drops_some && bernoulli(rng, 0.5) && injector_.disturb(message, Fault::loss))
      continue;
    if (ambush.waits_for_delivery)
      sprung.strikes_at = std::max(sprung.strikes_at, message.arrives_at);
  }
  if (ambush.acts_to_wait > 0 || sprung.strikes_at > longest_wait) sprung.strikes_at = longest_wait;
  sprung_ = sprung;

  Stragglers& stragglers = injector_.stragglers();
  stragglers.release_for(sprung.victim, release_rng);
  if (!ambush.holds_by) return;
  stragglers.set(
      {.fault = *ambush.holds_by,
       .messages = 1 + uniform_below(trap_rng, 16),
       .node = sprung.victim,
       .is_inbound = bernoulli(trap_rng, 0.7),
       .awaits_ambush = bernoulli(trap_rng, observer.do_clients_coordinate() ? 0.3 : 0.85)},
      trap_rng.split());
  stragglers.follow(observer);
}

void Ambushes::strike(NodeId victim) {
  using enum Ambush::Blow;
  const Ambush ambush = chain_.front();
  chain_.pop_front();
  sprung_.reset();
  ++strikes_;
  Generator rng{~ambush.seed};
  repair_rng_ = rng.split();

  // A blow that is over at once fits between two others, so it mustn't undo the first.
  const bool lasts = !contains(std::array{none, reboot, reboot_all, crash_in_sync}, ambush.blow);
  const bool is_majority_at_stake =
      2 * (stopped_.size() + cut_off_.size() + 1) >= cluster_.servers();
  if (lasts && (ambush.repairs_earlier || (is_majority_at_stake && bernoulli(rng, 0.5))))
    repair_victims(repair_rng_);
  if (lasts) head_start_.end();
  deal_blow(ambush, victim, rng);
  const double share = bernoulli(rng, 0.5) ? 1 : 0.4;
  for (NodeId server = 0; server < cluster_.servers() && ambush.reboots_bystanders; ++server) {
    if (server != victim && bernoulli(rng, share)) injector_.reboot(server, Fault::crash, rng);
  }
  watches_from_ = cluster_.now() + (ambush.blocks_next ? ambush.duration : 0);
  if (!lasts) return;
  repairs_at_ = cluster_.now() + ambush.duration;
  if (victim >= cluster_.servers()) return;
  if (ambush.favors_after) favor_earlier_victim(*ambush.favors_after, rng);
  victims_.push_back(victim);
}

void Ambushes::favor_earlier_victim(Time after, Generator& rng) {
  std::vector<NodeId> rivals = indexes_where(cluster_.servers(), [this](NodeId server) {
    return !contains(cut_off_, server) && !contains(stopped_, server);
  });
  std::vector<NodeId> earlier = victims_;
  std::erase_if(earlier, [&](NodeId server) { return !contains(rivals, server); });
  if (earlier.empty()) return;
  const NodeId favorite = bernoulli(rng, 0.75) ? earlier.back() : random_item(rng, earlier);
  std::erase(rivals, favorite);
  head_start_.give(favorite, std::move(rivals), after);
}

void Ambushes::deal_blow(const Ambush& ambush, NodeId victim, Generator& rng) {
  using Blow = Ambush::Blow;
  switch (ambush.blow) {
    case Blow::none:
      break;
    case Blow::isolate:
      isolate(ambush, victim, rng);
      break;
    case Blow::mute:
    case Blow::deafen:
      injector_.cut_one_way(victim, ambush.blow == Blow::mute ? Injector::Direction::outgoing
                                                              : Injector::Direction::incoming);
      cut_off_.push_back(victim);
      break;
    case Blow::sever:
      sever(victim, rng);
      break;
    case Blow::crash_in_sync:
      injector_.inject(Fault::crash_before_sync, rng);
      break;
    case Blow::crash:
      if (victim >= cluster_.servers()) return injector_.reboot(victim, ambush.crash, rng);
      injector_.stop(victim, ambush.crash, rng);
      stopped_.push_back(victim);
      break;
    case Blow::reboot:
      injector_.reboot(victim, ambush.crash, rng);
      break;
    case Blow::reboot_all:
      for (NodeId server = 0; server < cluster_.servers(); ++server)
        injector_.reboot(server, ambush.crash, rng);
      break;
    case Blow::pause:
      injector_.pause(victim);
      stopped_.push_back(victim);
      break;
  }
}

void Ambushes::isolate(const Ambush& ambush, NodeId victim, Generator& rng) {
  const auto servers = static_cast<NodeId>(cluster_.servers());
  if (victim >= servers && !test_.options.cuts_client_links) return;
  cut_off_ = {victim};
  for (const NodeId server : sample(rng, servers, servers)) {
    const bool has_room = 2 * (cut_off_.size() + 1) < servers;
    if (ambush.has_companions && has_room && server != victim) cut_off_.push_back(server);
  }
  const bool splits_clients = victim >= servers || ambush.clients != Ambush::Clients::reach_all;
  const std::size_t nodes = splits_clients ? cluster_.nodes()->size() : servers;
  std::vector<std::vector<NodeId>> groups(2);
  for (NodeId node = 0; node < nodes; ++node) {
    const bool strays =
        node >= servers && (ambush.clients == Ambush::Clients::with_victim ||
                            (ambush.clients == Ambush::Clients::anywhere && bernoulli(rng, 0.5)));
    groups[contains(cut_off_, node) || strays ? 0 : 1].push_back(node);
  }
  injector_.split(groups);
}

void Ambushes::sever(NodeId victim, Generator& rng) {
  const NodeId peer = uniform_below(rng, static_cast<std::uint32_t>(cluster_.servers()));
  if (peer == victim) return;
  injector_.cut_link(victim, peer);
  is_link_severed_ = true;
}

void Ambushes::repair_victims(Generator& rng) {
  if (std::exchange(is_link_severed_, false) || !cut_off_.empty()) injector_.heal();
  for (const NodeId node : stopped_) injector_.revive(node, rng);
  cut_off_.clear();
  stopped_.clear();
  repairs_at_ = never;
}

}  // namespace distributed::simulation
