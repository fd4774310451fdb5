#include "replica_repair/experiments/findings.hpp"

#include "random/distributions.hpp"
#include "repair/read_repair.hpp"
#include "repair/replicated_rows.hpp"

namespace microsims {

namespace texts = replica_repair_texts;

double repair_experiments::mean_hashes_sent(double differing) {
  constexpr int runs = 20;
  distributed::Generator rng{1};
  const distributed::HashTree original(tree_levels);
  double hashes = 0;
  for (int run = 0; run < runs; ++run) {
    distributed::HashTree changed = original;
    for (int i = 0; i < static_cast<int>(differing); ++i)
      changed.change(distributed::uniform_below(rng, table_rows), 0, 1);
    hashes += static_cast<double>(compare(original, changed).hashes);
  }
  return hashes / runs;
}

std::string repair_experiments::tree_finding() {
  constexpr double differing = 10;
  return fill(texts::trees_said,
              {{"hashes", number_text(distributed::hashes_by_law(tree_levels, differing), 0)}});
}

std::string repair_experiments::read_finding() {
  static const double uniform = distributed::still_old_by_law(stale_rows, 0, 3000),
                      skewed = distributed::still_old_by_law(stale_rows, 1, 3000);
  return fill(texts::reads_said,
              {{"even", percent_text(uniform, 0)}, {"popular", percent_text(skewed, 0)}});
}

}  // namespace microsims
