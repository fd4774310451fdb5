#pragma once
// Classifies two-site replication rules by PACELC, by measuring what they cost on a healthy network
// and what they give up during a partition.
//
//   const SiteStudy study = SiteStudy::of({Needs::site, Needs::site}, milliseconds(40.5));
//   study.pacelc();              // "PA/EL"
//   study.latency_ms, study.stale;
//
//   if there is a Partition:  Availability or Consistency?     PA if every request is answered
//   Else:                     Latency or Consistency?          EC if the history is linearizable
//
// Source: D. Abadi, "Consistency Tradeoffs in Modern Distributed Database System Design", Computer
// 45(2), 2012. PC does not say that reads are fresh, only that a partition adds no staleness.

#include <array>

#include "two_sites.hpp"

namespace distributed::replication {

struct SiteStudy {
  /// What happens to a read when a partition separates its client from the site of an earlier
  /// write.
  enum class Fate : std::uint8_t { error, waits, old_value, fresh };

  /// Measures `rules` by simulation. `link` is the one-way latency between the sites.
  static SiteStudy of(const SiteRules& rules, Time link);

  const char* pacelc() const;

  // On a healthy network.
  double latency_ms = 0;  ///< mean request latency
  double stale = 0;       ///< share of the reads that missed an answered write
  /// Whether random traffic was linearizable and a handover (see below) from either site was fresh.
  bool linearizable = false;
  // During a partition.
  double answered = 0;  ///< availability: the fraction of requests answered
  Fate cut_off = Fate::fresh;
};

/// The result of a write at the larger site followed, as soon as it is acknowledged, by a read at
/// the other site. `fresh` says whether the read saw the write. `waited` is the sum of both
/// latencies. If that sum is less than the one-way latency between the sites, the read misses the
/// write (R. J. Lipton and J. S. Sandberg, "PRAM: A Scalable Shared Memory", Princeton
/// CS-TR-180-88, 1988; H. Attiya and J. L. Welch, "Sequential Consistency versus Linearizability",
/// ACM TOCS 12(2), 1994).
struct Handover {
  Time waited = 0;
  bool fresh = false;
};
Handover hand_over(const SiteRules& rules, Time link);

/// Rules that behave like the defaults of real systems, as Abadi classed them in 2012.
struct ModelledSystem {
  const char* names;
  SiteRules rules;
};
inline constexpr std::array<ModelledSystem, 4> modelled_systems{{
    {"Dynamo, Cassandra, Riak", {Needs::site, Needs::site, Otherwise::error}},
    {"BigTable, HBase, VoltDB", {Needs::majority, Needs::majority, Otherwise::error}},
    {"MongoDB", {Needs::majority, Needs::majority, Otherwise::site}},
    {"PNUTS", {Needs::majority, Needs::site, Otherwise::error}},
}};

}  // namespace distributed::replication
