// What a person, a script or a cat on the keyboard can do a hundred thousand times leaves a sim as small
// as it was.

#include <catch2/catch_test_macros.hpp>

#include "play.hpp"
#include "sanitized.hpp"
#include "stage/text/text.hpp"
#include "tested_sims.hpp"

#if defined(__GLIBC__) && !MICROSIMS_SANITIZED
#include <malloc.h>

using namespace microsims;

namespace {

std::size_t bytes_in_use() {
  const auto heap = mallinfo2();
  return heap.uordblks + heap.hblkhd;
}

// Those that ask something of a database: others begin anew, or repeat an experiment.
bool asks(const Control& control) {
  return control.kind == ControlKind::button &&
         (control.mark == MarkKind::write || control.mark == MarkKind::read ||
          control.mark == MarkKind::conflict);
}

}  // namespace

TEST_CASE("Clients that ask again and again while no time passes leave a sim small", "[bounds]") {
  constexpr std::size_t most = 20'000'000;
  for (const Sim* sim : tested_sims()) {
    const auto model = sim->make_model(1);
    for (const Control& control : model->controls().all()) {
      if (!asks(control)) continue;
      const std::size_t before = bytes_in_use();
      const auto session_owner = new_session(*sim, 1);
      Session& session = *session_owner;
      // Until there is no room for more, if that is how it stays small.
      for (int i = 0; i < 1500 && !session.press(control.id); ++i) {
      }
      const std::size_t kept = bytes_in_use() - before;
      INFO(sim->id << ": " << control.id << " keeps " << kept);
      CHECK(kept < most);
    }
  }
}
#endif
