#pragma once
// How nodes and keys become points on a ring: four schemes for HashRing (ring.hpp).
//
//   scheme            point i of a node                  point of a key         as in
//   PlainPoints       XXH64 of "name#i", upper 32 bits   XXH64, upper 32 bits   this project
//   KetamaPoints      word i % 4 of MD5 of "name-j"      MD5, first 32 bits     libketama
//                     with j = i / 4
//   EnvoyPoints       XXH64 of "name_i"                  XXH64                  Envoy's ring hash
//   CassandraTokens   token of "name-i"                  token                  Cassandra
//
// A scheme defines the type Point and four functions. of_key() and of_keys() hash keys, counts()
// returns each node's number of points, and append() hashes a node's points first ... last - 1. A
// point depends only on the node's name and on i, so a change of weight adds or removes points but
// never moves one.

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "../hash/md5.hpp"
#include "../hash/murmur3.hpp"
#include "../hash/xxh64.hpp"
#include "nodes.hpp"

namespace distributed {

/// Points that you can reproduce in a shell by running xxhsum -H1 on "node-4#17".
struct PlainPoints {
  using Point = std::uint32_t;

  std::uint32_t vnodes = 150;  ///< points (virtual nodes) per unit of weight

  Point of_key(std::string_view key) const { return static_cast<Point>(xxh64(key) >> 32); }
  void of_keys(std::span<const std::string_view> keys, std::span<Point> points) const;

  /// weight * vnodes for each node, rounded and clamped to 1 ... 2^31, in the order of `nodes`.
  std::vector<std::uint32_t> counts(const Nodes& nodes) const;
  void append(const Node& node, std::uint32_t first, std::uint32_t last,
              std::vector<Point>& points) const;
};

/// libketama's ring, bit for bit. Other clients may name a server differently: libmemcached leaves
/// out the port 11211. Source: R. Jones, libketama/ketama.c, 2007.
struct KetamaPoints {
  using Point = std::uint32_t;

  Point of_key(std::string_view key) const { return ketama_hash(key); }
  void of_keys(std::span<const std::string_view> keys, std::span<Point> points) const {
    ketama_hashes(keys, points);
  }

  /// 4 * floor(weight / total * 40 * nodes), computed at libketama's precision to reproduce its
  /// rounding. Equal weights usually give 160 points, but 156 with 61 nodes. A weight below 1/40 of
  /// the mean gives 0.
  std::vector<std::uint32_t> counts(const Nodes& nodes) const;
  void append(const Node& node, std::uint32_t first, std::uint32_t last,
              std::vector<Point>& points) const;
};

/// The ring of Envoy's load balancer "ring hash".
/// Source: Envoy, ring_hash_lb.cc.
struct EnvoyPoints {
  using Point = std::uint64_t;

  std::uint64_t minimum_ring_size = 1024;
  std::uint64_t maximum_ring_size = 8 * 1024 * 1024;

  Point of_key(std::string_view key) const { return xxh64(key); }
  void of_keys(std::span<const std::string_view> keys, std::span<Point> points) const;

  /// The number of points of each node. The ring is just large enough to reach the minimum size and
  /// give the lightest node a whole number of points, capped at the maximum size. Throws
  /// std::invalid_argument if the minimum is above the maximum, or the size would reach 2^31.
  std::vector<std::uint32_t> counts(const Nodes& nodes) const;
  void append(const Node& node, std::uint32_t first, std::uint32_t last,
              std::vector<Point>& points) const;
};

/// Tokens on Cassandra's ring. Cassandra chooses a node's tokens to even out the load (the default
/// since 4.0) or at random; here they are hashed from the node's name, or passed to
/// HashRing::join().
struct CassandraTokens {
  using Point = std::uint64_t;

  std::uint32_t num_tokens = 16;  ///< per unit of weight; cassandra.yaml's default since 4.0

  Point of_key(std::string_view key) const { return point(cassandra_token(key)); }
  void of_keys(std::span<const std::string_view> keys, std::span<Point> points) const;

  /// The same as PlainPoints::counts().
  std::vector<std::uint32_t> counts(const Nodes& nodes) const;
  void append(const Node& node, std::uint32_t first, std::uint32_t last,
              std::vector<Point>& points) const;

  /// Order-preserving conversions between signed tokens and unsigned points.
  static Point point(std::int64_t token) { return static_cast<Point>(token) ^ (Point{1} << 63); }
  static std::int64_t token(Point point) {
    return static_cast<std::int64_t>(point ^ (Point{1} << 63));
  }
};

}  // namespace distributed
