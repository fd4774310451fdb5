#pragma once
// The operations that end a scenario, after its last scheduled request and fault.
//
//   lin-kv      read every key at every node ──► retry each kind of request that never succeeded
//   the others  retry those kinds ──► let the nodes catch up ──► one last operation at each node
//
// In lin-kv the reads come first, because a retried write would overwrite the evidence of a lost
// one. For the same reason, the write that proves recovery goes to a key of its own.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "internal/workload/clients.hpp"

namespace distributed::workload {

class FinalOperations {
 public:
  /// How often proceed() must be called.
  static constexpr Time tick = simulation::milliseconds(20);

  /// `run`, `cluster` and `clients` must outlive this object. With `must_write`, a lin-kv cluster
  /// must serve a write as well as a read to count as recovered.
  FinalOperations(const Run& run, const Cluster& cluster, Clients& clients, bool must_write)
      : run_(run), cluster_(cluster), clients_(clients), must_write_(must_write) {}

  void proceed();
  bool done() const { return stage_ == Stage::done; }
  /// If a lin-kv cluster didn't recover in time, the index in Run::operations of a final operation
  /// that shows it: a write if no required write succeeded in time, otherwise a read.
  std::optional<std::size_t> unrecovered() const { return unrecovered_; }

 private:
  enum class Stage : std::uint8_t { begin, retries, catching_up, reads, last_read, done };

  /// The final operations at one node.
  struct Probe {
    NodeId node = 0;
    Time not_before = 0;
    std::size_t served = 0;
    std::uint32_t failures = 0;
    std::optional<std::size_t> pending{};
    bool over = false;
    std::size_t first_key = 0, keys = 1;  // the range of keys_ that it reads, in order
    // The index of a probe that must have a read served before this one starts.
    std::optional<std::size_t> follows{};
  };

  bool is_register() const { return run_.settings.workload == Workload::lin_kv; }
  Time calm_since() const;
  bool has_caught_up() const;
  void begin_reads();
  void read(Probe& probe);
  void after_failed_read(Probe& probe, std::size_t index);
  void write(Probe& writer, const Probe& reader);
  bool is_writing() const;
  std::optional<std::size_t> failed_write() const;
  void after_reads();
  std::optional<Operation::Kind> kind_to_retry() const;
  void retry();

  const Run& run_;
  const Cluster& cluster_;
  Clients& clients_;
  bool must_write_;
  Stage stage_ = Stage::begin;
  std::vector<std::uint32_t> keys_;
  std::vector<Probe> probes_;
  std::vector<Probe> writers_;  // writers_[i] belongs to probes_[i]
  std::vector<std::size_t> writes_;
  Probe retrier_;
  std::optional<Time> recovered_at_;
  std::optional<std::size_t> unrecovered_;
};

}  // namespace distributed::workload
