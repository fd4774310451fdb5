#include "stage/model/status_line.hpp"

#include "stage/text/sentences.hpp"

namespace microsims {

std::string StatusLine::text() const {
  return joined(news, words);
}

}  // namespace microsims
