// A figure's tour ends by inviting a move in the scene.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "figure_play.hpp"
#include "stage/narration/presenter.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

// Each board as a book's column has it, at its tallest, and at its smallest.
constexpr ImVec2 sizes[] = {play::laptop_figure, {1000, 760}, {600, 336},
                            play::phone_figure,  {390, 560},  {335, 352}};

// In Topology, the scorecard's rows are the tour.
bool has_tour(const Sim& sim) {
  return sim.is_specified && sim.id != "replication-topology-comparison";
}

// On its way, a tour may also invite the reader to move one of the page's sliders.
bool invites_move_in_scene(const Session& session) {
  const auto move = Presenter{session}.invitation();
  if (!move) return false;
  const Control& control = *session.find(move->id);
  return control.kind != ControlKind::slider || control.place != ControlPlace::panel;
}

// Follows each link. Where there is none, it uses the control that the status line suggests.
std::unique_ptr<Session> at_end_of_tour(const Sim& sim) {
  auto session = play::open(sim, "");
  const Presenter presenter{*session};
  int links = 0;
  for (int move = 0; !invites_move_in_scene(*session); ++move) {
    INFO(presenter.status_line().text());
    REQUIRE(move < 8);
    const Idea idea = presenter.idea();
    REQUIRE(idea.commands != story_command);
    if (idea.commands.empty()) {
      play::follow(*session, presenter.status_line());
    } else {
      REQUIRE_FALSE(session->follow(idea));
      ++links;
    }
    for (int second = 0; second < play::long_enough && session->model().moving(); ++second)
      REQUIRE_FALSE(session->advance(1));
  }
  CHECK(links <= 2);
  return session;
}

std::optional<Box> hand_in(const Scene& scene) {
  for (const Canvas::OccupiedArea& area : scene.occupied_areas()) {
    if (area.sign == Canvas::Sign::hand) return area.box;
  }
  return std::nullopt;
}

Canvas::Target invited_target(const Scene& scene) {
  const auto& targets = scene.targets();
  const auto found =
      std::find_if(targets.begin(), targets.end(), [](const auto& each) { return each.has_hand; });
  REQUIRE(found != targets.end());
  return *found;
}

}  // namespace

TEST_CASE("A tour ends with the hand on something that answers the first tap, on both boards",
          "[all-sims][invitation]") {
  for (const Sim* sim : tested_sims()) {
    if (!has_tour(*sim)) continue;
    INFO(sim->id);
    const auto session = at_end_of_tour(*sim);
    const Command move = *Presenter{*session}.invitation();
    for (const ImVec2 size : sizes) {
      INFO(size.x << " x " << size.y);
      Watched watched{*session};
      watched.options.size = size;
      watched.frame();
      watched.frame(10);
      const Canvas::Target target = invited_target(watched.scene);
      const std::optional<Box> hand = hand_in(watched.scene);
      CHECK((hand && hand->overlaps(target.box)));

      const std::vector<Command> given = watched.click(target.box.center());
      if (target.kind == Canvas::Target::Kind::drag) {
        CHECK(watched.scene.pointer(scene_pane).gestures.picked == target.id);
      } else {
        CHECK((given.size() == 1 && given.front() == move));
      }

      watched.options.for_print = true;
      watched.frame();
      CHECK_FALSE(hand_in(watched.scene).has_value());
    }
  }
}

TEST_CASE("An invitation takes the place of the link, and the status line answers its move",
          "[all-sims][invitation]") {
  for (const Sim* sim : tested_sims()) {
    if (!has_tour(*sim)) continue;
    INFO(sim->id);
    const auto session = at_end_of_tour(*sim);
    const Presenter presenter{*session};
    const StatusLine before = presenter.status_line();
    CHECK_FALSE(before.words.empty());
    CHECK(presenter.idea().label.empty());

    const Command move = *before.invitation;
    const auto error = move.value ? session->set(move.id, *move.value) : session->press(move.id);
    REQUIRE_FALSE(error);
    REQUIRE_FALSE(session->advance(play::long_enough));
    CHECK(presenter.status_line().news != before.news);
    CHECK((presenter.invitation() != move));
  }
}
