#pragma once
// A FIFO queue that is as cheap to copy as a vector.
//
//   Line<Job> line;
//   line.push(job);
//   line.front();
//   line.pop();
//
// push_by_time() keeps items in the order of their member `at`. It is cheap if a new item is nearly
// always the latest.

#include <cstddef>
#include <utility>
#include <vector>

#include "../text/error.hpp"

namespace distributed::queueing {

template <typename T>
class Line {
 public:
  bool empty() const { return first_ == items_.size(); }
  std::size_t size() const { return items_.size() - first_; }

  /// The i-th item from the front. These and pop() throw std::out_of_range if there is none.
  const T& operator[](std::size_t i) const {
    check(i);
    return items_[first_ + i];
  }
  const T& front() const { return (*this)[0]; }

  void push(T item) { items_.push_back(std::move(item)); }

  /// Inserts the item in order of `at`, after any items with the same time.
  void push_by_time(T item) {
    items_.push_back(std::move(item));
    for (std::size_t i = items_.size() - 1; i > first_ && items_[i].at < items_[i - 1].at; --i) {
      std::swap(items_[i], items_[i - 1]);
    }
  }

  /// Removes the front item.
  void pop() {
    check(0);
    ++first_;
    // Compact only once half of the items are popped, so pop() takes amortized constant time.
    if (2 * first_ < items_.size()) return;
    items_.erase(items_.begin(), items_.begin() + static_cast<std::ptrdiff_t>(first_));
    first_ = 0;
  }

 private:
  void check(std::size_t i) const {
    if (i >= size()) throw_out_of_range("Line: there is no item ", i, " among ", size());
  }

  std::vector<T> items_;
  std::size_t first_ = 0;
};

}  // namespace distributed::queueing
