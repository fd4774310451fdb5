#pragma once
// Random play that also follows hints, so that it reaches the sentences of the guided path.
//
//   play::wander<ReplicationLag>("replication-lag", 20, [](const ReplicationLag& lag) { CHECK(...); });

#include <catch2/catch_test_macros.hpp>

#include "play.hpp"
#include "random/distributions.hpp"

namespace play {

/// Calls `look` after each use of a control, and again when some time has passed.
template <typename M, typename Look>
void wander(std::string_view id, std::uint32_t seeds, Look look) {
  for (std::uint32_t seed = 0; seed < seeds; ++seed) {
    microsims::Session session{*microsims::find_sim(id), seed};
    distributed::Generator chance{seed};
    const auto look_now = [&] {
      std::string link;
      (void)session.moment_query(link);
      INFO("?" << link << "\n" << session.model().hint().text());
      look(static_cast<const M&>(session.model()));
    };
    for (int step = 0; step < 14; ++step) {
      const microsims::Hint hint = session.model().hint();
      const microsims::Control* next = session.model().controls().find(hint.control);
      const bool can_follow = next && (hint.value || next->kind == microsims::ControlKind::button);
      can_follow&& distributed::uniform_below(chance, 3) > 0 ? follow(session, hint)
                                                             : use_any(session, chance);
      look_now();
      constexpr double waits[] = {0.16, 0.6, 6, 6};
      REQUIRE_FALSE(session.advance(waits[distributed::uniform_below(chance, 4)]));
      look_now();
    }
  }
}

}  // namespace play
