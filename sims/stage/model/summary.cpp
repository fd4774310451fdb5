#include "stage/model/summary.hpp"

#include "stage/text/sentences.hpp"

namespace microsims {

std::string SceneSummary::text() const {
  std::string sentences;
  for (const std::string& item : items) sentences = joined(sentences, item);
  return sentences;
}

}  // namespace microsims
