// Prints, for each famous run of a sim, its name, its link, and state and words at its end. Fails
// if a link has anything wrong with it.

#include <cstdio>
#include <string>
#include <vector>

#include "narrated.hpp"
#include "stage/session/link.hpp"

namespace {

struct Scenario {
  const char *sim, *name, *link;
};

#include "runs.inc"

}  // namespace

int main(int count, char** arguments) {
  if (count != 2) return 2;
  int wrong = 0;
  for (const Scenario& run : runs) {
    if (std::string{run.sim} != arguments[1]) continue;
    const microsims::Sim* sim = microsims::find_sim(run.sim);
    if (!sim) return 3;
    std::vector<std::string> warnings;
    const auto session = microsims::open_link(*sim, run.link, warnings);
    std::printf("%s\n%s\n", run.name, run.link);
    for (const std::string& warning : warnings) {
      std::fprintf(stderr, "The run '%s' in about.json: %s\n", run.name, warning.c_str());
    }
    wrong += static_cast<int>(warnings.size());
    microsims::Json state;
    state.object([&] { session->model().state(state); });
    std::printf("%s\n%s\n\n", state.text().c_str(), play::narrated(*session).describe().c_str());
  }
  return wrong == 0 ? 0 : 1;
}
