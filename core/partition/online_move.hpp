#pragma once
// Online resharding: while reads and writes go on, rows are copied, then read at their new place,
// then deleted at the old one.
//
//   OnlineMove move(owners_before, owners_after);
//   move.copy(1000);                        // copies the next 1000 rows to their new nodes
//   move.readers(row);                      // the nodes that a read tries, in order
//   move.writers(row);                      // the nodes that a write must go to
//   move.delete_old(500);                   // deletes the old copies of the first 500
//
//   row     stays      waits        copied          done
//   read    owner      new, old     new             new
//   write   owner      old          old and new     new
//
// A read asks the new owner first, and the old one if the new one does not have the row, so reading
// a row that is waiting to be copied costs two requests. A write to a copied row goes to both
// owners until the old copy is deleted, so until then the move can be undone.
//
// If a share f of the rows moves, a share x of these is copied, and all rows are read equally
// often, a read costs 1 + f (1 - x) requests on average.
//
// Source: Stripe, "Online migrations at scale", 2017 (dual writing, changing the read paths,
// removing old data).

#include <cstddef>
#include <cstdint>
#include <vector>

#include "nodes.hpp"

namespace distributed {

class OnlineMove {
 public:
  enum class Place : std::uint8_t { stays, waits, copied, done };

  /// `before` and `after` hold each row's old and new owner. Throws std::invalid_argument if they
  /// differ in length.
  OnlineMove(std::vector<NodeId> before, std::vector<NodeId> after);

  /// Copies the next `rows` rows, or all that are left.
  void copy(std::size_t rows);

  /// Deletes the old copies of the next `rows` copied rows, or of all that are left.
  void delete_old(std::size_t rows);

  /// These three throw std::out_of_range if there is no such row.
  Place place(std::size_t row) const;
  std::vector<NodeId> readers(std::size_t row) const;
  std::vector<NodeId> writers(std::size_t row) const;

  std::size_t rows() const { return before_.size(); }
  std::size_t moving() const { return moving_; }
  std::size_t copied() const { return copied_; }
  std::size_t deleted() const { return deleted_; }
  bool finished() const { return deleted_ == moving_; }

  /// How many rows a node holds, copies included.
  std::size_t held(NodeId node) const;

  /// The mean number of requests per read, if all rows are read equally often; 1 without rows.
  double requests_per_read() const;

 private:
  std::vector<NodeId> before_, after_;
  std::vector<std::uint32_t> turn_;  // how many rows are copied before each moving one
  std::size_t moving_ = 0, copied_ = 0, deleted_ = 0;
};

/// The mean requests per read for `rows` rows, of which `waiting` are not copied yet. Throws
/// std::out_of_range if waiting > rows.
double requests_per_read(std::size_t rows, std::size_t waiting);

}  // namespace distributed
