// Every sim is played at random, and then everything is repaired and time passes. The run must come to rest,
// unless it goes on by design, and no request may still be waiting. RANDOM_RUNS in the environment says how
// many runs each sim gets.

#include "wind_down.hpp"

#include <catch2/catch_test_macros.hpp>
#include <cstdlib>
#include <map>

#include "narrated.hpp"
#include "play.hpp"
#include "random/distributions.hpp"
#include "random_input.hpp"
#include "sanitized.hpp"
#include "tested_sims.hpp"

namespace play::wind_down {

using namespace microsims;

constexpr int moves_in_run = 24;
constexpr int most_moves_to_finish = 200;
constexpr double seconds_to_rest = 600;

std::map<std::string_view, WindDown<Model>>& endings() {
  static std::map<std::string_view, WindDown<Model>> by_sim;
  return by_sim;
}

class RandomRun {
 public:
  RandomRun(const Sim& sim, std::uint32_t seed)
      : owner_(new_session(sim, seed)), rng_(seed), ending_(endings()[sim.id]) {
    session_.navigator().show_simulation();
  }

  void play() {
    for (int move = 0; move < moves_in_run; ++move) {
      make_move();
      constexpr double waits[] = {0, 0.05, 0.16, 0.4, 1, 6};
      REQUIRE_FALSE(session_.advance(waits[below(std::size(waits))]));
    }
  }

  void finish() {
    for (int move = 0; move < most_moves_to_finish; ++move) {
      if (repair_one()) continue;
      if (!goes_on()) REQUIRE_FALSE(session_.advance(seconds_to_rest));
      if (repair_one()) continue;  // some repairs are offered only at rest
      if (!has_waiting_request() || !make_awaited_move()) return;
    }
  }

  bool goes_on() const { return ending_.goes_on && ending_.goes_on(session_.model()); }
  bool has_waiting_request() const {
    return ending_.has_waiting_request && ending_.has_waiting_request(session_.model());
  }
  const Session& session() const { return session_; }

 private:
  std::uint32_t below(std::size_t bound) {
    return distributed::uniform_below(rng_, static_cast<std::uint32_t>(bound));
  }

  // Each run uses only some of the controls, so that it uses those often.
  bool is_used(const Control& control) {
    const auto [entry, is_new] = is_used_.try_emplace(control.id);
    if (is_new) entry->second = below(3) == 0;
    return entry->second;
  }

  void make_move() {
    if (below(4) == 0) {
      const StatusLine status = narrated(session_).status_line();
      if (can_follow(session_, status) && enabled(session_.model(), status.control))
        return follow(session_, status);
    }
    std::vector<const Control*> usable = usable_in_run(session_);
    std::erase_if(usable, [this](const Control* control) { return !is_used(*control); });
    if (usable.empty()) return use_any(session_, rng_);
    const Control& control = *usable[below(usable.size())];
    const bool is_fault = session_.model().controls().find(control.id) == nullptr;
    const auto error =
        use_at_random(session_, control, [this](std::uint32_t bound) { return below(bound); });
    if (!is_fault) REQUIRE_FALSE(error);
  }

  static bool repairs(const Control& control) {
    if (control.kind == ControlKind::toggle) return control.current_mark_kind() == MarkKind::heal;
    return control.id == "heal" || control.id == "repair";
  }

  bool repair_one() {
    for (const Control& control : session_.model().controls().all()) {
      if (!repairs(control) || !control.is_enabled()) continue;
      REQUIRE_FALSE(use_at_random(session_, control, {}));
      return true;
    }
    return false;
  }

  bool make_awaited_move() {
    for (const std::string_view start : ending_.learner_moves) {
      std::vector<std::string> offered;
      for (const Control& control : session_.model().controls().all()) {
        if (control.id.starts_with(start) && control.is_enabled()) offered.push_back(control.id);
      }
      if (offered.empty()) continue;
      press(session_, offered[below(offered.size())]);
      return true;
    }
    return false;
  }

  std::unique_ptr<Session> owner_;
  Session& session_ = *owner_;
  distributed::Generator rng_;
  WindDown<Model> ending_;
  std::map<std::string, bool> is_used_;
};

void check_runs(const Sim& sim) {
  int runs = MICROSIMS_SANITIZED ? 4 : 100;
  if (const char* asked = std::getenv("RANDOM_RUNS")) runs = std::atoi(asked);
  for (int seed = 0; seed * endings()[sim.id].slowness < runs; ++seed) {
    INFO(sim.id << ", run " << seed);
    RandomRun run{sim, static_cast<std::uint32_t>(seed)};
    run.play();
    run.finish();
    if (run.goes_on()) continue;
    const bool is_moving = run.session().model().moving();
    if (!is_moving && !run.has_waiting_request()) continue;
    FAIL_CHECK((is_moving ? "The run never comes to rest: " : "A request waits forever: ")
               << link_to(run.session()) << "\n"
               << narrated(run.session()).status_line().text());
    return;
  }
}

TEST_CASE("Once all is repaired, a random run comes to rest and no request waits",
          "[all-sims][random-runs]") {
  for (const Sim* sim : tested_sims()) check_runs(*sim);
}

}  // namespace play::wind_down

void play::add_wind_down(std::string_view sim, WindDown<microsims::Model> ending) {
  wind_down::endings()[sim] = std::move(ending);
}
