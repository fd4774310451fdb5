#include "ambush.hpp"

#include <vector>

#include "../../random/distributions.hpp"
#include "../lists.hpp"

namespace distributed::simulation {
namespace {

unsigned draw_cues(Generator& rng) {
  // A server that has just told others something is the likeliest to be the only one who knows it.
  constexpr std::pair<Act::Cue, double> chances[] = {{Act::spreads, 0.5},    {Act::forwards, 0.4},
                                                     {Act::completes, 0.35}, {Act::is_new, 0.2},
                                                     {Act::syncs, 0.1},      {Act::replies, 0.05}};
  unsigned cues = 0;
  while (cues == 0) {
    for (const auto& [cue, chance] : chances) {
      if (bernoulli(rng, chance)) cues |= cue;
    }
  }
  return cues;
}

Ambush::Blow draw_blow(const ProtocolTest& test, Generator& rng) {
  using enum Ambush::Blow;
  std::vector<Ambush::Blow> blows{none};
  const auto offer = [&](Ambush::Blow blow, Fault fault, std::size_t weight) {
    if (is_enabled(fault, test)) blows.insert(blows.end(), weight, blow);
  };
  offer(isolate, Fault::partition, 8);
  offer(mute, Fault::one_way_cut, 1);
  offer(deafen, Fault::one_way_cut, 1);
  offer(sever, Fault::one_way_cut, 2);
  offer(crash_in_sync, Fault::crash_before_sync, 2);
  offer(crash, Fault::crash, 4);
  offer(reboot, Fault::crash, 3);
  offer(reboot_all, Fault::crash, 1);
  offer(pause, Fault::pause, 2);
  return random_item(rng, blows);
}

}  // namespace

// A bug that takes several leaders needs the same thing to go wrong again and again. So the ambushes
// of a run share a few styles, each of which fixes the cues and the blow, and the odds of the rest.
Ambush draw_ambush(const ProtocolTest& test, const Step& step) {
  Generator style{step.which};
  Generator rng{step.seed};
  // So many choices must be right for a server to lead twice that these styles aren't left to chance.
  const bool is_by_crashes = step.which == succession_by_crashes && is_enabled(Fault::crash, test);
  const bool is_succession =
      is_by_crashes || (step.which == succession_by_cuts && is_enabled(Fault::partition, test));
  const auto happens = [&](const std::vector<double>& odds, double in_succession) {
    const double in_style = random_item(style, odds);
    return bernoulli(rng, is_succession ? in_succession : in_style);
  };
  const auto keeps = [&](Ambush::Trim part) { return (step.trim & part) == 0; };

  Ambush ambush;
  ambush.cues = draw_cues(style);
  ambush.blow = draw_blow(test, style);
  ambush.watches_clients = bernoulli(style, 0.15);
  if (is_succession) {
    ambush.cues =
        bernoulli(rng, 0.7) ? Act::spreads : Act::spreads | Act::forwards | Act::completes;
    ambush.blow = is_by_crashes ? Ambush::Blow::crash : Ambush::Blow::isolate;
    ambush.watches_clients = false;
  }
  if (ambush.watches_clients) ambush.cues |= Act::asks;
  const std::uint32_t skipped = 1 + uniform_below(rng, 4);
  if (happens({0, 0.2, 0.5}, 0)) ambush.acts_to_skip = skipped;
  ambush.aims_at_receiver = happens({0, 0, 0, 0, 0.3, 1}, 0);

  ambush.drops_some =
      happens({0, 0, 0.3, 0.8}, 0) && is_enabled(Fault::loss, test) && keeps(Ambush::no_drops);
  ambush.waits_for_delivery =
      (happens({0, 0, 0.4}, 0) || ambush.drops_some) && keeps(Ambush::no_lag);
  const std::uint32_t awaited = 1 + uniform_below(rng, 4);
  if (happens({0, 0, 0.4}, 0.2) && keeps(Ambush::no_lag)) ambush.acts_to_wait = awaited;
  const Fault holds_by = bernoulli(rng, 0.5) ? Fault::delay : Fault::duplicate;
  if (happens({0, 0.5, 1}, 0.8) && is_enabled(holds_by, test) && keeps(Ambush::no_holding))
    ambush.holds_by = holds_by;

  if (happens({0.5, 1}, 0.8) && is_enabled(Fault::power_loss, test))
    ambush.crash = Fault::power_loss;
  ambush.has_companions = happens({0, 0.5, 1, 1}, 0.9) && keeps(Ambush::no_companions);
  using enum Ambush::Clients;
  const auto clients =
      random_item<Ambush::Clients>(rng, {with_majority, with_victim, with_victim, anywhere});
  if (happens({0, 0.3, 0.7}, 0.6) && test.options.cuts_client_links) ambush.clients = clients;
  ambush.reboots_bystanders = happens({0, 0, 0, 0.5}, is_by_crashes ? 0.5 : 0) &&
                              is_enabled(Fault::crash, test) && keeps(Ambush::no_bystander);
  ambush.repairs_earlier = happens({1, 1, 0.5}, 1);
  const Time soon = random_time(rng, 40 * test.options.pace);
  ambush.duration = happens({0, 0.3, 0.8}, 0.1) ? soon : 60 * test.options.pace;
  const Time head_start = random_time(rng, 6 * test.options.pace);
  if (happens({0, 0.5, 1}, 0.8) && is_enabled(Fault::pause, test) && keeps(Ambush::no_favorite))
    ambush.favors_after = head_start;
  ambush.blocks_next = happens({0, 0, 0.3}, 0.1);
  ambush.seed = rng();
  return ambush;
}

}  // namespace distributed::simulation
