#pragma once
// Load balancing: which of several servers a request goes to.
//
//   Router router(Routing::two_choices, Generator{42});
//   router.pick(lengths, session);                    // an index into `lengths`
//
//   round robin        each server in turn, even if one of them is slow
//   random             a random server, even a slow one; spreads load less evenly than round robin
//   least connections  the server with the fewest requests in flight; round robin among ties
//   two choices        the less loaded of two random servers; nearly as good as least connections,
//                      but checks only two servers (two_choices.hpp)
//   sticky             always the same server for the same session
//   one queue          requests wait in one shared queue, and the next free server takes the first.
//                      This is optimal (erlang.hpp). pick() returns a free server, if there is one.

#include <cstddef>
#include <cstdint>
#include <span>

#include "../random/generator.hpp"

namespace distributed::queueing {

enum class Routing : std::uint8_t {
  round_robin,
  random,
  least_connections,
  two_choices,
  sticky,
  one_queue
};

class Router {
 public:
  Router(Routing routing, Generator rng) : routing_(routing), rng_(rng) {}

  /// Returns the index of the chosen server. lengths[i] is the number of requests at server i.
  /// Only sticky uses `session`. With one_queue, returns lengths.size() if no server is free. Throws
  /// std::invalid_argument if there is no server.
  std::size_t pick(std::span<const std::size_t> lengths, std::uint32_t session);

  void set_routing(Routing routing) { routing_ = routing; }
  Routing routing() const { return routing_; }

 private:
  std::size_t shortest(std::span<const std::size_t> lengths);

  Routing routing_;
  Generator rng_;
  std::size_t turn_ = 0;
};

}  // namespace distributed::queueing
