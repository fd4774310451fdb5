#pragma once
// What a scene shows, for readers who can't see it. It gives the shape that the picture teaches, such as a
// ring's clockwise order or the place where a curve flattens.

#include <string>
#include <vector>

namespace microsims {

struct SummaryTable {
  std::string caption{};
  std::vector<std::string> headings{};
  std::vector<std::vector<std::string>> rows{};  // the first cell of each is its heading
};

struct SceneSummary {
  std::vector<std::string> items{};  // a short list, newest first
  SummaryTable table{};              // for a comparison or a curve; left out if it has no rows

  /// The items as one paragraph.
  std::string text() const;
};

}  // namespace microsims
