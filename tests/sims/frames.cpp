// Draws each figure's scene in every size that a page gives it. tests/web/frames.spec.ts does the
// same for the page around the scene.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <iterator>
#include <set>
#include <sstream>

#include "figure_play.hpp"
#include "sanitized.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

struct MainAction {
  std::string_view sim, commands;
};

constexpr MainAction main_actions[] = {
    {"consistent-hash-ring", "add-node"},
    {"gossip-protocol-spread", "start"},
    {"quorum-calculator", "simulate-write,simulate-read"},
    {"replication-topology-comparison", "test-conflicts"},
    {"split-brain-scenario", "partition"},
};

struct DrawnFrame {
  ImVec2 size;
  std::multiset<std::string> words;  // single words, because lines wrap differently
};

DrawnFrame draw_frame(const Session& session, int width, int height) {
  DrawnFrame frame{{static_cast<float>(width), static_cast<float>(height)}, {}};
  for (const auto& area : drawn_in_scene(session, frame.size)) {
    std::istringstream line{area.words};
    for (std::string word; line >> word;) frame.words.insert(word);
  }
  return frame;
}

std::vector<DrawnFrame> draw_every_frame(const Session& session) {
  constexpr int step = MICROSIMS_SANITIZED ? 125 : 25;
  std::vector<DrawnFrame> frames;
  for (int width = 320; width <= 970; width += step) {
    for (int height = width < 600 ? 352 : 336; height <= 730; height += 2 * step)
      frames.push_back(draw_frame(session, width, height));
  }
  return frames;
}

// It counts words instead of matching them, because a larger frame may spell out a short label.
void check_that_larger_shows_no_less(const Session& session) {
  const std::vector<DrawnFrame> frames = draw_every_frame(session);
  for (const DrawnFrame& small : frames) {
    REQUIRE_FALSE(small.words.empty());
    for (const DrawnFrame& large : frames) {
      const bool is_larger = large.size.x >= small.size.x && large.size.y >= small.size.y;
      if (!is_larger || large.words.size() >= small.words.size()) continue;
      std::vector<std::string> lost;
      std::set_difference(small.words.begin(), small.words.end(), large.words.begin(),
                          large.words.end(), std::back_inserter(lost));
      CAPTURE(lost);
      FAIL_CHECK(session.sim().id << " shows less in " << large.size.x << " x " << large.size.y
                                  << " than in " << small.size.x << " x " << small.size.y << " at '"
                                  << play::link_to(session) << "'");
      return;
    }
  }
}

}  // namespace

TEST_CASE("A larger frame never shows less of a figure", "[all-sims][frames]") {
  for (const Sim* sim : tested_sims()) {
    for (const auto& [id, commands] : main_actions) {
      if (id != sim->id) continue;
      play::Figure figure{id};
      check_that_larger_shows_no_less(figure.session());
      figure.use(commands);
      figure.settle();
      check_that_larger_shows_no_less(figure.session());
      for (int goal = 1; goal <= static_cast<int>(tasks::Goals::count); ++goal) {
        figure.start_goal(goal);
        figure.settle();
        check_that_larger_shows_no_less(figure.session());
      }
    }
  }
}
