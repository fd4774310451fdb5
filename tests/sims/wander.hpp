#pragma once
// Random play of one sim. A check that fails says which link leads there.
//
//   play::wander<ReplicationLag>("replication-lag", 20, [](const ReplicationLag& lag) { CHECK(...); });

#include <catch2/catch_test_macros.hpp>

#include "play.hpp"
#include "random/distributions.hpp"

namespace play {

template <typename M, typename Observer>
void observe_model(const microsims::Session& session, Observer& observe) {
  INFO(link_to(session) << "\n" << play::narrated(session).status_line().text());
  observe(model_of<M>(session));
}

/// Uses any controls in quick succession. Calls `look` at the beginning, and a moment after each.
template <typename M, typename Observer>
void fiddle(const microsims::Sim& sim, std::uint32_t seeds, int steps, Observer observe) {
  for (std::uint32_t seed = 0; seed < seeds; ++seed) {
    const auto session_owner = microsims::new_session(sim, seed);
    microsims::Session& session = *session_owner;
    distributed::Generator rng{seed};
    observe_model<M>(session, observe);
    for (int step = 0; step < steps; ++step) {
      use_any(session, rng);
      REQUIRE_FALSE(session.advance(0.3 * (step % 5)));
      observe_model<M>(session, observe);
    }
  }
}

/// Also follows status lines, so that it reaches the sentences of the guided path. Calls `look` after each use
/// of a control, and again when some time has passed.
template <typename M, typename Observer>
void wander(std::string_view id, std::uint32_t seeds, Observer observe) {
  for (std::uint32_t seed = 0; seed < seeds; ++seed) {
    microsims::Session session{*microsims::find_sim(id), seed};
    distributed::Generator rng{seed};
    for (int step = 0; step < 14; ++step) {
      const microsims::StatusLine status = play::narrated(session).status_line();
      const bool follows = can_follow(session, status) && distributed::uniform_below(rng, 3) > 0;
      follows ? follow(session, status) : use_any(session, rng);
      observe_model<M>(session, observe);
      constexpr double waits[] = {0.16, 0.6, 6, 6};
      REQUIRE_FALSE(session.advance(waits[distributed::uniform_below(rng, 4)]));
      observe_model<M>(session, observe);
    }
  }
}

}  // namespace play
