#pragma once
// Plays a sim at random, as a person, a page or a link could, and complains where something is not as it
// should be.
//
//   Player player{sim, 42, [&](std::uint32_t bound) { return uniform_below(rng, bound); }};
//   for (int i = 0; i < 30; ++i) player.act();
//   player.check();
//
// Whatever is done: the sim keeps its promises (promises.hpp) and has a number wherever it tells one;
// nonsense is refused and changes nothing; every place that was passed is, when sought, as it was; and
// the link to the end of the run leads there in the largest steps, past the same places.
//
// The numbers come from a seeded generator in the tests, and from a fuzzer in tools/fuzz.

#include <memory>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "random_input.hpp"

namespace play {

struct Complaint : std::runtime_error {
  using std::runtime_error::runtime_error;
};

class Player {
 public:
  Player(const microsims::Sim& sim, std::uint32_t seed, Draw draw)
      : draw_(draw), owner_(microsims::new_session(sim, seed)) {
    observe();
  }

  // Both throw Complaint.
  void act();
  void check();

 private:
  std::uint32_t below(std::size_t bound) { return draw_(static_cast<std::uint32_t>(bound)); }
  void expect(bool holds, std::string_view otherwise) const;
  std::string link() const;

  void observe();
  void use_model();
  void use_session();
  void use(const microsims::Control& control);
  void let_time_pass();
  void go_back(microsims::Session& session);
  void talk_nonsense();
  void open_page();

  Draw draw_;
  std::unique_ptr<microsims::Session> owner_;
  microsims::Session& session_ = *owner_;
  // When, and what was told then. The last look at an instant is the one that seeking it comes back to.
  std::vector<std::pair<microsims::Milliseconds, std::string>> seen_;
};

}  // namespace play
