#include "corpus.hpp"

#include <algorithm>
#include <utility>

#include "../random/distributions.hpp"
#include "plan.hpp"
#include "text/error.hpp"

namespace distributed::workload {
namespace {

// Going back to a later moment would cost more than a new run.
constexpr Time latest_situation = 7000 * millisecond;
constexpr std::size_t remembered_leaders = 3;

// One leader's time in charge, from its takeover to the next takeover.
struct Reign {
  enum Event : std::uint8_t { was_asked = 1, was_heard = 2, replied = 4, overlapped = 8 };

  NodeId leader = 0;
  std::uint8_t events = 0;
};

// Encodes the last few reigns as a number. A leader is identified not by its node number, but by
// how many reigns ago it last led.
std::uint64_t code_of(const std::vector<Reign>& reigns) {
  const std::size_t first = reigns.size() - std::min(reigns.size(), remembered_leaders);
  std::uint64_t code = 1;
  for (std::size_t i = first; i < reigns.size(); ++i) {
    std::size_t ago = 0;
    for (std::size_t j = first; j < i; ++j) {
      if (reigns[j].leader == reigns[i].leader) ago = i - j;
    }
    code = code << 6 | ago << 4 | reigns[i].events;
  }
  return code;
}

// The situations that a run reached, each with the first time that it did.
std::map<std::uint64_t, Time> situations_of(const Run& run, const TrafficProfile& profile) {
  std::map<std::uint64_t, Time> reached;
  std::vector<Reign> reigns;
  std::map<std::uint32_t, std::size_t> reigns_at_request;  // by client
  Onsets onsets(profile, run.settings.nodes);
  for (const Message& message : run.messages) {
    if (message.sent_at >= std::min(run.settings.duration, latest_situation)) break;
    const Onsets::Kind onset = onsets.see(message);
    // Record a time just before the takeover, so that a nemesis that resumes there sees it happen.
    if (onset == Onsets::takeover) {
      reigns.push_back({message.from});
      reached.emplace(code_of(reigns) << 2, message.sent_at - millisecond);
    }
    if (run.is_client(message.from)) reigns_at_request[message.client] = reigns.size();
    if (reigns.empty() || message.setup) continue;
    Reign& reign = reigns.back();
    if (run.is_client(message.to)) {
      if (message.body.type() == "error") continue;
      if (message.from == reign.leader) reign.events |= Reign::replied;
      const std::size_t outlasted = reigns.size() - reigns_at_request[message.client];
      if (outlasted == 0) continue;
      reached.emplace(code_of(reigns) << 2 | std::min<std::size_t>(outlasted, 3), message.sent_at);
    } else if (message.to == reign.leader && !message.lost()) {
      reign.events |= run.is_client(message.from) ? Reign::was_asked : Reign::was_heard;
    } else if (onset == Onsets::heartbeat && message.from != reign.leader && !message.lost()) {
      reign.events |= Reign::overlapped;
    }
  }
  return reached;
}

}  // namespace

void Corpus::add(const Scenario& scenario, const Run& run, const TrafficProfile& profile) {
  std::shared_ptr<const Scenario> kept;
  for (const auto& [situation, at] : situations_of(run, profile)) {
    if (at <= 0) continue;
    const auto [place, is_new] = places_.emplace(situation, entries_.size());
    Entry& entry = is_new ? entries_.emplace_back() : entries_[place->second];
    ++entry.visits;
    if (!is_new && entry.at <= at) continue;
    if (!kept) kept = std::make_shared<const Scenario>(scenario);
    entry.scenario = kept;
    entry.at = at;
  }
}

Scenario Corpus::pick(Generator& rng) const {
  if (entries_.empty()) throw_out_of_range("Corpus: it is empty");
  const auto any_entry = [&] {
    return &entries_[uniform_below(rng, static_cast<std::uint32_t>(entries_.size()))];
  };
  const Entry* rarest = any_entry();
  for (int i = 0; i < 2; ++i) {
    if (const Entry* other = any_entry(); other->visits < rarest->visits) rarest = other;
  }
  Scenario start = *rarest->scenario;
  Schedule& schedule = start.schedule;
  schedule.duration = rarest->at;
  std::erase_if(schedule.requests, [&](const Request& request) { return request.at > rarest->at; });
  std::erase_if(schedule.faults, [&](const Fault& fault) { return fault.from > rarest->at; });
  return start;
}

}  // namespace distributed::workload
