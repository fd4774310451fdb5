#pragma once
// A router: finds the shards of a query, by the placement's rule or by a directory whose answers it
// caches.
//
//   Router router(placement, 0.5, false);        // if there is a directory, caches half of it
//   Router::Route route = router.find(query, placement);
//   route.shards;                                // the shards to ask; empty if the lookup failed
//   router.follow(placement);                    // after a move: updates only the directory
//
// There is a directory only with Strategy::directory, and only a query for one value of the shard
// key uses it. All other queries go to the shards that UserQuery::asked() returns.

#include "../partition/cached_directory.hpp"
#include "user_query.hpp"

namespace distributed {

class Router {
 public:
  struct Route {
    std::vector<NodeId> shards{};
    std::optional<Lookup> lookup{};  ///< set if the query used the directory or the cache
    NodeId believed = 0;             ///< the row's shard according to the cache; 0 if not cached
  };

  Router() = default;
  /// The cache holds the fraction `cache_share` of the shard key's values, or all of them if it is
  /// above 1. Throws std::out_of_range unless `cache_share` is at least 0.
  Router(const Placement& placement, double cache_share, bool shards_redirect);

  Route find(const UserQuery& query, const Placement& placement);

  /// Updates the directory with moved and new values. The cache is not updated, so it may go stale.
  void follow(const Placement& placement);

  /// Looks up `times` values drawn from a Zipf distribution with exponent 1, as a realistic load.
  /// Throws as directory() does.
  void look_up(int times, Generator& rng);
  /// The expected cache hit rate under the load of look_up(), by Che's approximation
  /// (cached_directory.hpp). Throws as directory() does.
  double hit_law() const;

  bool has_directory() const { return directory_.has_value(); }
  /// Throws std::invalid_argument unless has_directory().
  CachedDirectory& directory();
  const CachedDirectory& directory() const;

 private:
  std::optional<CachedDirectory> directory_;  // by value of the shard key
};

}  // namespace distributed
