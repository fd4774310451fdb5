#pragma once
// The figures and findings of the experiments: lease duration, the herd effect, and server failures.

#include "coordination/hand_over.hpp"
#include "coordination_service/model/model.hpp"

namespace microsims {

/// The share of pauses that outlast a lease of this many seconds.
double share_of_leases_lost(double lease);
/// The mean time, in seconds, for which a crashed holder keeps the lock.
double wait_after_crash(double lease);
/// The notifications that it takes for every worker to hold the lock once.
double notifications_for(std::uint32_t workers, distributed::coordination::Watch watch);

std::string lease_finding(double lease);
std::string herd_finding();

}  // namespace microsims
