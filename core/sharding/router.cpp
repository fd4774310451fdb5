#include "sharding/router.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "random/zipf.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

auto& checked(auto& directory) {
  if (!directory) throw_invalid_argument("router: only Strategy::directory has a directory");
  return *directory;
}

}  // namespace

Router::Router(const Placement& placement, double cache_share, bool shards_redirect) {
  require_at_least("router: the share of the cache", cache_share, 0);
  if (placement.scheme().strategy != Strategy::directory) return;
  const auto values = static_cast<double>(placement.owners().size());
  // 70% of 730 is 511, but comes out a rounding error below that.
  const double capacity = values * std::min(cache_share, 1.0) * (1 + 0x1p-50);
  directory_.emplace(placement.owners(), static_cast<std::size_t>(capacity), shards_redirect);
}

Router::Route Router::find(const UserQuery& query, const Placement& placement) {
  if (!directory_ || !query.of_one_value(placement)) return {query.asked(placement)};
  Route route{{}, {}, directory_->believed(query.low)};
  route.lookup = directory_->look_up(query.low);
  if (route.lookup->node != 0) route.shards.push_back(route.lookup->node);
  return route;
}

void Router::follow(const Placement& placement) {
  if (!directory_) return;
  for (std::uint32_t value = 0; value < placement.owners().size(); ++value) {
    const NodeId owner = placement.owner(value);
    if (value >= directory_->rows()) {
      directory_->add(owner);
    } else if (directory_->owner(value) != owner) {
      directory_->move(value, owner);
    }
  }
}

void Router::look_up(int times, Generator& rng) {
  const Zipf zipf{static_cast<std::uint32_t>(directory().rows()), 1};
  for (int i = 0; i < times; ++i) directory_->look_up(zipf.draw(rng) - 1);
}

double Router::hit_law() const {
  const auto values = static_cast<std::uint32_t>(directory().rows());
  const Zipf zipf{values, 1};
  std::vector<double> probabilities;
  for (std::uint32_t rank = 1; rank <= values; ++rank) {
    probabilities.push_back(zipf.probability(rank));
  }
  return lru_hit_share(probabilities, directory_->capacity());
}

CachedDirectory& Router::directory() {
  return checked(directory_);
}

const CachedDirectory& Router::directory() const {
  return checked(directory_);
}

}  // namespace distributed
