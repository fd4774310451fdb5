#include "simulation/event_heap.hpp"

#include <algorithm>

#include "order/stable_sort.hpp"
#include "text/error.hpp"

namespace distributed::simulation {
namespace {

constexpr auto later = [](const EventHeap::Key& a, const EventHeap::Key& b) {
  return a.at != b.at ? a.at > b.at : a.order > b.order;
};

// Freeing a slot that isn't in use would later give it to two events.
auto key_of(std::vector<EventHeap::Key>& keys, std::uint32_t slot) {
  const auto found =
      std::find_if(keys.begin(), keys.end(), [slot](const auto& key) { return key.slot == slot; });
  if (found == keys.end()) throw_out_of_range("EventHeap: slot ", slot, " has no event");
  return found;
}

}  // namespace

std::uint32_t EventHeap::push(Time at) {
  // If no slot is free, the slots in use are exactly 0 to size() - 1.
  auto slot = static_cast<std::uint32_t>(keys_.size());
  if (!free_.empty()) {
    slot = free_.back();
    free_.pop_back();
  }
  keys_.push_back({at, added_++, slot});
  std::push_heap(keys_.begin(), keys_.end(), later);
  return slot;
}

std::uint32_t EventHeap::pop() {
  if (keys_.empty()) throw_out_of_range("EventHeap: there is no event");
  std::pop_heap(keys_.begin(), keys_.end(), later);
  const std::uint32_t slot = keys_.back().slot;
  keys_.pop_back();
  free_.push_back(slot);
  return slot;
}

void EventHeap::move(std::uint32_t slot, Time at) {
  key_of(keys_, slot)->at = at;
  std::make_heap(keys_.begin(), keys_.end(), later);
}

void EventHeap::remove(std::uint32_t slot) {
  keys_.erase(key_of(keys_, slot));
  std::make_heap(keys_.begin(), keys_.end(), later);
  free_.push_back(slot);
}

std::vector<EventHeap::Key> EventHeap::in_order_of_adding() const {
  std::vector<Key> keys = keys_;
  stable_sort(keys, [](const Key& a, const Key& b) { return a.order < b.order; });
  return keys;
}

void EventHeap::clear() {
  keys_.clear();
  free_.clear();
}

}  // namespace distributed::simulation
