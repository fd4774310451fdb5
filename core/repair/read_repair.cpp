#include "repair/read_repair.hpp"

#include <algorithm>
#include <vector>

#include "random/elementary.hpp"
#include "random/zipf.hpp"
#include "text/error.hpp"

namespace distributed {

double still_old_by_law(std::uint32_t rows, double exponent, double reads) {
  if (!(reads >= 0)) throw_out_of_range("read repair: the number of reads is ", reads);
  const Zipf popular(rows, exponent);
  double old = 0;
  for (std::uint32_t row = 1; row <= rows; ++row) {
    // 1 - p would round to 1 for a rare row, as if it were never read.
    const double p = popular.probability(row);
    old += p < 1 ? portable_exp(reads * portable_log1p(-p)) : reads == 0;
  }
  return old / rows;
}

double reads_until_none_is_old(std::uint32_t rows, double exponent) {
  const auto some_are = [&](double reads) {
    return rows * still_old_by_law(rows, exponent, reads) >= 0.5;
  };
  double high = 1;
  while (some_are(high)) high *= 2;
  double low = high / 2;
  // Beyond 2^52, neighboring doubles are more than half a read apart.
  while (high - low > std::max(0.5, high * 0x1p-52)) {
    const double middle = (low + high) / 2;
    (some_are(middle) ? low : high) = middle;
  }
  return high;
}

double still_old(std::uint32_t rows, double exponent, std::uint32_t reads, Generator& rng) {
  const Zipf popular(rows, exponent);
  std::vector<bool> repaired(rows);
  for (std::uint32_t read = 0; read < reads; ++read) repaired[popular.draw(rng) - 1] = true;
  return static_cast<double>(std::count(repaired.begin(), repaired.end(), false)) / rows;
}

}  // namespace distributed
