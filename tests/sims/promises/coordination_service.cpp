#include <algorithm>

#include "coordination_service/model/model.hpp"
#include "keys.hpp"
#include "narrated.hpp"
#include "promises.hpp"

using namespace microsims;

namespace play {
namespace {

// A write is rejected or stale exactly when storage has already accepted a higher token.
std::string broken(const CoordinationService& sim) {
  namespace key = coordination_service_texts;
  const auto& service = sim.service();
  std::uint64_t largest = 0, overwritten = 0, refused = 0;
  for (const auto& write : service.writes()) {
    if ((write.token < largest) != (!write.accepted || write.overwrites))
      return "a token is misjudged";
    largest = std::max<std::uint64_t>(largest, write.token);
    overwritten += write.overwrites;
    refused += !write.accepted;
  }
  if (overwritten != sim.overwritten() ||
      double(refused) != find_metric(sim.metrics(), "refused").value)
    return "writes are miscounted";
  const std::string status = narrated(sim).status_line().news;
  if (says(status, key::old_over_new) && sim.lost_updates() == 0) return "no update is lost";
  // The invoice is the sum of the items that aren't marked as lost.
  int total = sim.first_total;
  for (std::size_t i = 0; i < service.writes().size(); ++i)
    total += sim.is_lost(i) ? 0 : sim.prices[service.writes()[i].worker];
  if (sim.invoice() != sim.dollars(total)) return "the invoice doesn't add up";
  if (says(status, key::told_to_the_end) && refused == 0) return "no token was rejected";
  const std::string description = narrated(sim).describe();
  const auto mentions = [&](Text text) {
    return description.find(text.view()) != description.npos;
  };
  if (mentions(key::two_writers) && overwritten == 0) return "nothing was overwritten";
  if (mentions(key::lock_is_free) && service.holder()) return "the lock is not free";
  return mentions(key::no_majority) == service.has_majority() ? "servers are miscounted" : "";
}

const Promises<CoordinationService> coordination_service_promises{broken};

}  // namespace
}  // namespace play
