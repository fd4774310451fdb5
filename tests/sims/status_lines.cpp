// The status line must stay true for someone who presses controls at random.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <cstdlib>
#include <functional>
#include <set>
#include <utility>

#include "play.hpp"
#include "random/distributions.hpp"
#include "random_input.hpp"
#include "sanitized.hpp"
#include "scene_text.hpp"
#include "stage/draw/watched.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/text/wording.hpp"
#include "tested_sims.hpp"
#include "unfounded.hpp"

using namespace microsims;

namespace {

/// Uses any control and watches for up to 3 s, again and again. Calls `look` a few times in each while.
/// RANDOM_STORIES in the environment says with how many seeds.
void play_at_random(const Sim& sim, const std::function<void(const Session&)>& observe) {
  std::uint32_t seeds = MICROSIMS_SANITIZED ? 1 : 6;
  if (const char* asked = std::getenv("RANDOM_STORIES"))
    seeds = static_cast<std::uint32_t>(std::atoi(asked));
  for (std::uint32_t seed = 1; seed <= seeds; ++seed) {
    const auto session_owner = new_session(sim, seed);
    Session& session = *session_owner;
    distributed::Generator rng{seed};
    for (int step = 0; step < 20; ++step) {
      // Chance alone seldom gets far into a story.
      const StatusLine status = Presenter{session}.status_line();
      const bool follows = session.model().controls().find(status.control) &&
                           distributed::uniform_below(rng, 2) == 0;
      const bool is_clear = follows && play::can_follow(session, status);
      is_clear ? play::follow(session, status) : play::use_any(session, rng);
      observe(session);
      for (int i = 0; i < 4 && session.model().moving(); ++i) {
        REQUIRE_FALSE(session.advance(distributed::uniform_below(rng, 750) / 1000.0));
        observe(session);
      }
    }
  }
}

}  // namespace

TEST_CASE("Names and numbers of the sentence are those of the state, whatever is pressed",
          "[all-sims][story][at-random]") {
  for (const Sim* sim : tested_sims()) {
    std::set<std::string> found;
    play_at_random(*sim, [&](const Session& session) {
      std::string scene;
      for (const auto& taken : taken_in_scene(session, play::scene_sizes[0]))
        append(scene, {taken.words, "\n"});
      const std::string fault = play::unfounded(session, scene);
      if (fault.empty() || !found.insert(play::without_numbers(fault)).second) return;
      FAIL_CHECK(sim->id << ": " << fault << " at '" << play::link_to(session) << "'");
    });
  }
}

TEST_CASE("A figure's status line takes two lines at most on a phone", "[all-sims][at-random]") {
  constexpr float line_width = 340;  // in a book's column on a phone that is 390 px wide
  DrawContext context;
  context.set_pixel_ratio(1);
  Tweens tweens;
  Pointer pointer;
  MessageHighlight highlight;
  const Canvas canvas{Canvas::page(), light_theme(), context.fonts(), context.draw_list(),
                      tweens,         pointer,       highlight,       false};
  for (const Sim* sim : tested_sims()) {
    if (!sim->is_specified) continue;
    std::set<std::string> found;
    play_at_random(*sim, [&](const Session& session) {
      const StatusLine status = play::narrated(session).status_line();
      if (!found.insert(status.text()).second) return;
      INFO(sim->id << ": " << status.text() << " at " << play::link_to(session));
      const auto lines = canvas.wrap_lines(status.news, line_width, TextSize::medium);
      REQUIRE_FALSE(lines.empty());
      CHECK(lines.size() <= 2);
    });
  }
}

TEST_CASE(
    "A tap on a figure's node gives no command, and shows its chips alone until the next move",
    "[all-sims][touch]") {
  for (const Sim* sim : tested_sims()) {
    if (!sim->is_specified) continue;
    INFO(sim->id);
    const auto session = play::open(*sim, "");
    Watched hidden{*session}, shown{*session};
    shown.scene.shows_chips = true;
    shown.frame();
    // A chip's target is on its node until the chip appears.
    int chips = 0;
    for (const Canvas::Target& target : shown.scene.targets()) {
      const auto& before = hidden.scene.targets();
      const auto same = std::find_if(before.begin(), before.end(),
                                     [&](const auto& each) { return each.id == target.id; });
      REQUIRE(same != before.end());
      if (same->box.width == target.box.width && same->box.y == target.box.y) continue;
      Watched tapped{*session};
      const bool gives_nothing = tapped.click(same->box.center()).empty();
      if (tapped.scene.pointer(scene_pane).gestures.reached.empty()) continue;
      CHECK(gives_nothing);
      // Only the targets that were on this node have left their places.
      const auto moved_from = [&] {
        std::set<std::pair<float, float>> places;
        tapped.frame();
        for (const Canvas::Target& now : tapped.scene.targets()) {
          for (const Canvas::Target& then : before) {
            if (now.id == then.id && (now.box.y != then.box.y || now.box.width != then.box.width))
              places.emplace(then.box.x, then.box.y);
          }
        }
        return places;
      };
      CHECK(moved_from() == std::set{std::pair{same->box.x, same->box.y}});
      session->reset();
      CHECK(moved_from().empty());
      ++chips;
    }
    // Nothing hangs on the nodes of Topology or Split-Brain.
    const bool has_chips =
        !is_listed(sim->id, "replication-topology-comparison,split-brain-scenario");
    CHECK((has_chips ? chips >= 2 : chips == 0));
  }
}

TEST_CASE("A sentence without a ground is found", "[story][cross-sim]") {
  const Sim& sim = *find_sim("leader-election");
  const auto fault_of = [&sim](const char* sentence) {
    StringTable table{sim.texts()};
    REQUIRE_FALSE(table.set("saves_orders", sentence));
    const StringTable* before = set_string_table(&table);
    const std::string fault = play::unfounded(*new_session(sim, 1), "");
    set_string_table(before);
    return fault.substr(0, fault.find(':'));
  };
  CHECK(fault_of("{node} leads.").empty());
  CHECK(fault_of("{node} and Nodes 1 and 6 are there.") == "Node 6 is not there");
  CHECK(fault_of("{node} is down.") == "the role of Node 2 is not 'down'");
  CHECK(fault_of("{node} has 5 of 3 votes.") == "a part is larger than the whole");
  CHECK(fault_of("{node} has 77 votes.") == "77 is nowhere else");
}
