#pragma once
// A priority queue of future events, ordered by time. Events due at the same time come out in the
// order they were added.
//
//   EventQueue<Event> queue;
//   queue.push(seconds(2), event);
//   while (!queue.empty()) handle(queue.pop());     // pop() returns a value, so handle() may push
//
// A heap of due times (simulation/event_heap.hpp) over a pool of slots for the events.

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "event_heap.hpp"
#include "time.hpp"

namespace distributed::simulation {

template <typename Event>
class EventQueue {
 public:
  bool empty() const { return heap_.empty(); }
  std::size_t size() const { return heap_.size(); }

  /// When the next event is due; `never` if there is none.
  Time next_time() const { return heap_.next_time(); }

  /// Adds an event that is due at `at`.
  void push(Time at, Event event) {
    const std::uint32_t slot = heap_.push(at);
    if (slot == slots_.size()) {
      slots_.push_back(std::move(event));
    } else {
      slots_[slot] = std::move(event);
    }
  }

  /// Takes the next event out. Throws std::out_of_range if there is none.
  Event pop() { return std::move(slots_[heap_.pop()]); }

  /// A waiting event for which matches(event) holds; null if there is none. Valid until the next
  /// push or pop.
  template <typename Matches>
  Event* find(Matches matches) {
    for (const EventHeap::Key& key : heap_.keys()) {
      if (matches(slots_[key.slot])) return &slots_[key.slot];
    }
    return nullptr;
  }

  /// Whether matches(event) holds for a waiting event.
  template <typename Matches>
  bool contains(Matches matches) const {
    for (const EventHeap::Key& key : heap_.keys()) {
      if (matches(slots_[key.slot])) return true;
    }
    return false;
  }

  /// The same, leaving out the events that are due `never`.
  template <typename Matches>
  bool contains_due(Matches matches) const {
    for (const EventHeap::Key& key : heap_.keys()) {
      if (key.at != never && matches(slots_[key.slot])) return true;
    }
    return false;
  }

  /// Reschedules an event that find() returned. Among events due at the same time, it keeps its
  /// original insertion order.
  void move(const Event* event, Time at) {
    heap_.move(static_cast<std::uint32_t>(event - slots_.data()), at);
  }

  /// Removes an event that find() returned.
  void remove(const Event* event) {
    heap_.remove(static_cast<std::uint32_t>(event - slots_.data()));
  }

  /// Calls change(event) for each waiting event, in the order they were added.
  template <typename Change>
  void change_each(Change change) {
    for (const EventHeap::Key& key : heap_.in_order_of_adding()) change(slots_[key.slot]);
  }

  /// Calls visit(at, event) for each waiting event, in the order they were added.
  template <typename Visit>
  void for_each(Visit visit) const {
    for (const EventHeap::Key& key : heap_.in_order_of_adding()) visit(key.at, slots_[key.slot]);
  }

  void clear() {
    heap_.clear();
    slots_.clear();
  }

 private:
  EventHeap heap_;
  std::vector<Event> slots_;
};

}  // namespace distributed::simulation
