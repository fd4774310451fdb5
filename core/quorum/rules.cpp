#include "quorum/rules.hpp"

#include "internal/arguments.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

void check_count(const char* name, int count, int n) {
  if (count >= 1 && count <= n) return;
  throw_out_of_range("quorum: ", name, " is ", count, ", must be 1 to n = ", n);
}

}  // namespace

const Quorum& validate(const Quorum& quorum) {
  require_at_least("quorum: n", quorum.n, 1);
  check_count("w", quorum.w, quorum.n);
  check_count("r", quorum.r, quorum.n);
  return quorum;
}

}  // namespace distributed
