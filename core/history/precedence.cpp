#include "history/precedence.hpp"

#include <algorithm>
#include <bit>

#include "text/error.hpp"

namespace distributed::history {

std::size_t Precedence::checked(std::size_t element) const {
  if (element >= size_) throw_out_of_range("precedence: there is no element ", element);
  return element;
}

void Precedence::put(std::size_t a, std::size_t b) {
  if (before(a, b)) return;
  contradictory_ = contradictory_ || a == b || has(b, a);
  std::vector<std::uint64_t> known(past_.begin() + static_cast<std::ptrdiff_t>(a * width_),
                                   past_.begin() + static_cast<std::ptrdiff_t>((a + 1) * width_));
  known[a / 64] |= std::uint64_t{1} << a % 64;
  for (std::size_t later = 0; later < size_; ++later) {
    if (later != b && !has(b, later)) continue;
    for (std::size_t word = 0; word < width_; ++word) past_[later * width_ + word] |= known[word];
  }
}

std::size_t Precedence::between(const std::vector<std::uint64_t>& some, std::size_t b,
                                std::size_t a) const {
  checked(a);
  if (b != size_) checked(b);
  for (std::size_t word = std::min(width_, some.size()); word-- > 0;) {
    std::uint64_t found = some[word] & past_[a * width_ + word];
    if (b < size_) found &= ~past_[b * width_ + word];
    if (found != 0) return word * 64 + static_cast<std::size_t>(std::bit_width(found)) - 1;
  }
  return size_;
}

void Precedence::forget(std::size_t a) {
  checked(a);
  for (std::size_t other = 0; other < size_; ++other) {
    past_[other * width_ + a / 64] &= ~(std::uint64_t{1} << a % 64);
  }
  std::fill_n(past_.begin() + static_cast<std::ptrdiff_t>(a * width_), width_, 0);
}

}  // namespace distributed::history
