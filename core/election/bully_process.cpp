#include "election/bully_process.hpp"

#include "order/counter.hpp"
#include "text/error.hpp"

namespace distributed::election {

BullyProcess::Next BullyProcess::start(NodeId self, std::size_t processes) {
  if (self >= processes) throw_out_of_range("Bully: there is no process ", self);
  if (holds_election()) return Next::nothing;
  if (self == processes - 1) return Next::lead;
  count_up(round_, "Bully: the round");
  phase_ = Phase::asks;
  return Next::ask_above;
}

bool BullyProcess::answered(std::uint32_t round) {
  if (phase_ != Phase::asks || round != round_) return false;
  phase_ = Phase::waits;
  return true;
}

BullyProcess::Next BullyProcess::waited(NodeId self, std::size_t processes) {
  if (self >= processes) throw_out_of_range("Bully: there is no process ", self);
  const Phase phase = phase_;
  if (phase == Phase::idle) return Next::nothing;
  phase_ = Phase::idle;
  // If a higher process answered but never announced a coordinator, start a new election.
  return phase == Phase::asks ? Next::lead : start(self, processes);
}

}  // namespace distributed::election
