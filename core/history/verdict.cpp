#include "history/verdict.hpp"

#include "internal/history/undecided.hpp"

namespace distributed::history {

bool Verdict::is_yes() const {
  if (answer == undecided) throw_undecided("history: ", text());
  return answer == yes;
}

std::string Verdict::text() const {
  if (answer == undecided) return phrase({"undecided after ", states, " states"});
  return answer == yes ? "yes" : "no";
}

}  // namespace distributed::history
