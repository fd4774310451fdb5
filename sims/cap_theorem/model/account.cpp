#include "cap_theorem/model/account.hpp"

namespace microsims {

using distributed::replication::SiteRequest, distributed::replication::TwoSites;

void Account::follow(const TwoSites& sites) {
  for (std::size_t i = 0; i < sites.requests().size(); ++i) {
    const SiteRequest& write = sites.requests()[i];
    if (!write.writes || write.version == 0) continue;
    if (write.value >= entries_.size()) entries_.resize(write.value + std::size_t{1});
    Entry& entry = entries_[write.value];
    if (entry.booked) continue;
    const auto [older, newer] = sites.both(write.value);
    const auto base = bases_.find(i);
    entry = newer != 0 ? Entry{true, 0, 0, older, newer}
                       : Entry{true, withdrawal[write.client], 0,
                               base != bases_.end() ? base->second : write.follows};
    entry.taken = taken({write.value});
  }
}

int Account::taken(std::initializer_list<std::uint32_t> values) const {
  std::vector<std::uint32_t> open = values;
  std::vector<std::uint8_t> counted(entries_.size());
  int sum = 0;
  while (!open.empty()) {
    const std::uint32_t value = open.back();
    open.pop_back();
    if (value >= entries_.size() || counted[value]) continue;
    counted[value] = true;
    sum += entries_[value].amount;
    open.push_back(entries_[value].before);
    open.push_back(entries_[value].also);
  }
  return sum;
}

}  // namespace microsims
