#include "replica_repair/experiments/experiments.hpp"

#include "repair/read_repair.hpp"
#include "replica_repair/experiments/findings.hpp"
#include "stage/diagrams/charts.hpp"

namespace microsims::repair_experiments {

namespace texts = replica_repair_texts;

void draw_tree_cost(const Canvas& canvas, const Box& box, const ReplicaRepair&) {
  constexpr float max_rows = 100;
  const auto expected = [](double rows) {
    return distributed::hashes_by_law(tree_levels, rows < 1 ? 0 : rows);
  };
  static const std::vector<ImVec2> measured = curve(0, max_rows, 10, mean_hashes_sent);
  const auto series = expected_and_measured(
      canvas.theme(), texts::expected, curve(0, max_rows, 50, expected), texts::measured, measured);
  canvas.answer().lines = {tree_finding(), texts::trees_words};
  draw_line_chart(
      canvas, box,
      {series, max_rows, static_cast<float>(expected(max_rows)), texts::trees_x, texts::trees_y});
}

void draw_read_coverage(const Canvas& canvas, const Box& box, const ReplicaRepair&) {
  constexpr float max_reads = 5000;
  const auto still_stale = [](double exponent) {
    return curve(0, max_reads, 20, [exponent](double reads) {
      return 100 * distributed::still_old_by_law(stale_rows, exponent, reads);
    });
  };
  // Each point takes a thousand logarithms, so compute the curves only once.
  static const std::vector<ImVec2> uniform = still_stale(0), skewed = still_stale(1);
  const std::vector<Series> series{{texts::reads_even, uniform, canvas.theme().blue},
                                   {texts::reads_popular, skewed, canvas.theme().red}};
  canvas.answer().lines = {read_finding()};
  draw_line_chart(canvas, box, {series, max_reads, 100, texts::reads_x, texts::reads_y});
}

void draw_tombstones(const Canvas& canvas, const Box&, const ReplicaRepair&) {
  canvas.answer().lines = {texts::delete_words, texts::mechanism_graves};
}

}  // namespace microsims::repair_experiments
