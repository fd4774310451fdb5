#pragma once
// Quorum rules: what follows from N replicas, W acknowledgements for a write and R answers for a
// read.
//
//   const Quorum quorum{3, 2, 2};
//   validate(quorum);               // throws unless W and R are from 1 to N
//   quorum.consistent();            // true: 2 + 2 > 3
//   quorum.write_tolerance();       // 1 node may be down and writes still succeed
//
//        W = 3
//    |---------|
//    o    o    o    o    o            N = 5
//              |---------|
//                 R = 3               any read and write share at least W + R - N = 1 node
//
// Source: D. K. Gifford, "Weighted Voting for Replicated Data", SOSP 1979 (w + r > n, and w > n/2
// to exclude concurrent writes). N, W and R are Dynamo's names (DeCandia et al., SOSP 2007).

namespace distributed {

/// A quorum configuration: n replicas store the value, w must acknowledge a write, and r must
/// answer a read. The struct can hold any three numbers, but its member functions assume that they
/// pass validate().
struct Quorum {
  int n = 3;
  int w = 2;
  int r = 2;

  /// True if every read quorum overlaps every write quorum: w + r > n.
  constexpr bool consistent() const { return w > n - r; }

  /// How many nodes may be down while writes still succeed: n - w.
  constexpr int write_tolerance() const { return n - w; }

  /// How many nodes may be down while reads still succeed: n - r.
  constexpr int read_tolerance() const { return n - r; }

  /// The least number of nodes that a read shares with the latest write: max(0, w + r - n).
  constexpr int least_overlap() const { return consistent() ? w - (n - r) : 0; }

  /// True if any two write quorums share a node, which can then order the writes: w > n/2.
  constexpr bool write_conflict_free() const { return w > n - w; }

  friend constexpr bool operator==(const Quorum&, const Quorum&) = default;
};

/// Returns the quorum if n >= 1, 1 <= w <= n and 1 <= r <= n; throws std::out_of_range otherwise.
const Quorum& validate(const Quorum& quorum);

}  // namespace distributed
