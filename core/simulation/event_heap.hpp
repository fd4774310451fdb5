#pragma once
// Orders events by due time without storing them. This is the part of EventQueue that does not
// depend on the event type.
//
//   EventHeap heap;
//   heap.push(seconds(2));                 // 0: the slot where the caller keeps the event
//   heap.push(seconds(1));                 // 1
//   heap.pop();                            // 1: the earliest event's slot, which is now free
//   heap.push(seconds(3));                 // 1
//
// A binary heap of small keys: sifting never moves an event.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "time.hpp"

namespace distributed::simulation {

class EventHeap {
 public:
  struct Key {
    Time at;
    std::uint64_t order;  ///< insertion order, which breaks ties between equal times
    std::uint32_t slot;
  };

  bool empty() const { return keys_.empty(); }
  std::size_t size() const { return keys_.size(); }

  /// When the next event is due; `never` if there is none.
  Time next_time() const { return keys_.empty() ? never : keys_.front().at; }

  /// Adds an event due at `at` and returns its slot, reusing a free one if possible.
  std::uint32_t push(Time at);

  /// Removes the next event and returns its slot. Throws std::out_of_range if there is none.
  std::uint32_t pop();

  /// Reschedules the event in `slot`. Among events due at the same time, it keeps its original
  /// insertion order. Throws std::out_of_range if the slot is free.
  void move(std::uint32_t slot, Time at);

  /// Removes the event in a slot and frees the slot. Throws as move() does.
  void remove(std::uint32_t slot);

  /// All waiting events, in no particular order.
  const std::vector<Key>& keys() const { return keys_; }

  /// All waiting events, in the order they were added.
  std::vector<Key> in_order_of_adding() const;

  /// Removes all events. Slot numbers start again at 0.
  void clear();

 private:
  std::vector<Key> keys_;
  std::vector<std::uint32_t> free_;
  std::uint64_t added_ = 0;
};

}  // namespace distributed::simulation
