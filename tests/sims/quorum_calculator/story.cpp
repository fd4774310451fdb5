// Checks each task of the Quorum Calculator's story against the model and the scene.

#include <algorithm>
#include <bit>
#include <catch2/catch_test_macros.hpp>

#include "../figure_play.hpp"
#include "../puzzle_search.hpp"
#include "../task_walk.hpp"
#include "quorum_calculator/experiments/experiments.hpp"
#include "quorum_calculator/model/model.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/cast/board.hpp"
#include "stage/story/task_words.hpp"

using namespace microsims;
using namespace microsims::quorum_sim;
namespace texts = quorum_calculator_texts;

namespace {

const Sim& calculator_sim() {
  return *find_sim("quorum-calculator");
}

const QuorumCalculator& shop_in(const Model& model) {
  return dynamic_cast<const QuorumCalculator&>(model);
}

// Tries every set of crashes, every write set and every read set.
bool survives_three_crashes(const distributed::Quorum& quorum) {
  const unsigned all = (1U << quorum.n) - 1;
  for (unsigned set = 0; set <= all; ++set) {
    const int size = std::popcount(set);
    if (size == 3 && std::popcount(all & ~set) < std::max(quorum.w, quorum.r)) return false;
    for (unsigned read = 0; size == quorum.w && read <= all; ++read) {
      if (std::popcount(read) == quorum.r && (read & set) == 0) return false;
    }
  }
  return true;
}

}  // namespace

TEST_CASE("The learner's write quorum carries over to the next two steps",
          "[quorum-calculator][tasks]") {
  Session session{calculator_sim(), 1};
  CHECK(play::moves(session, "deliver-5 ... deliver-3 ...") == texts::write_waiting);
  CHECK(play::moves(session, "deliver-2 ...") == texts::write_result);
  session.navigator().advance_story();
  CHECK(shop_in(session.model()).store().missed() == std::vector{0, 3});
  CHECK(play::open(calculator_sim(), play::link_to(session))->navigator().current_task() == "read");
  CHECK(play::moves(session, "ask-2 ask-3 ask-4 ...") == texts::asked_fresh);
  CHECK(task_words(session.tasks()).note ==
        fill(texts::asked_fresh, {{"count", 2}, {"numbers", node_numbers({1, 2})}}));
  CHECK(play::moves(session, "ask-1 ask-4 ask-5 ...") == texts::read_result);
  CHECK(play::scene_shows(session, fill(texts::least_overlap, {{"sum", 6}})));
  session.navigator().advance_story();
  CHECK(play::moves(session, "ask-1 ask-4 ask-5 ...") == texts::shrink_overlaps);
  CHECK(play::moves(session, "r=2 ask-1 ask-2 ...") == texts::asked_fresh);
  CHECK(play::moves(session, "ask-1 ask-4 ...") == texts::shrink_result);
  CHECK(play::scene_shows(session, texts::stale_stamp));
  CHECK(play::scene_shows(session, texts::delayed));
  CHECK_FALSE(play::scene_shows(session, fill(texts::not_read, {{"name", texts::ann}})));
}

TEST_CASE("The specified buttons are a route through the steps too", "[quorum-calculator][tasks]") {
  for (std::uint32_t seed = 1; seed <= play::story_seeds; ++seed) {
    Session session{calculator_sim(), seed};
    CHECK(play::moves(session, "simulate-write ...") == texts::write_result);
    session.navigator().advance_story();
    CHECK(play::moves(session, "simulate-read ... simulate-read ... simulate-read ...") ==
          texts::read_result);
    session.navigator().advance_story();
    CHECK(play::moves(session, "r=2 simulate-stale-read ...") == texts::shrink_result);
  }
}

TEST_CASE("No task shows an answer before the learner has found it", "[quorum-calculator][tasks]") {
  for (const char* id : {"write", "read", "crash", "survive"}) {
    INFO(id);
    Session session{calculator_sim(), 1};
    play::open_task(session, id);
    for (const std::string& answer :
         {std::string{"W + R"}, std::string{texts::consistent.view()},
          fill(texts::no_overlap, {{"sum", 4}}), fill(texts::least_overlap, {{"sum", 6}})})
      CHECK_FALSE(play::scene_shows(session, answer));
  }
}

TEST_CASE("The picture says why a price went back, or didn't", "[quorum-calculator][puzzles]") {
  const auto about = [](Text words, Text name) { return fill(words, {{"name", name}}); };
  play::check_outcomes("quorum-calculator",
                       {{"rewind",
                         "deliver-1 ... ask-1 ask-2 ... ask-2 ask-3 ...",
                         texts::rewind_result,
                         {"W + R > N", texts::older_stamp, about(texts::paid, texts::ann),
                          about(texts::not_read, texts::ben)}},
                        {"rewind",
                         "deliver-1 ... ask-2 ask-3 ...",
                         texts::rewind_first_old,
                         {about(texts::not_read, texts::ann)}},
                        {"rewind",
                         "deliver-1 ... ask-1 ask-2 ... ask-1 ask-3 ...",
                         texts::rewind_second_new,
                         {texts::newest_wins}},
                        {"rewind",
                         "deliver-1 deliver-2 ...",
                         texts::rewind_finished,
                         {fill(texts::every_read_finds, {{"price", "$5"}})}}});
}

TEST_CASE("Both customers wait from the start, and each envelope has a Deliver chip",
          "[quorum-calculator][puzzles]") {
  for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
    play::Figure figure{"quorum-calculator", "", size};
    figure.start_goal(3);
    for (const Text name : {texts::ann, texts::ben})
      CHECK(figure.shows(fill(texts::pays, {{"name", name}})));
    const std::vector<std::string> labels = figure.labels();
    CHECK(std::count(labels.begin(), labels.end(), texts::deliver.view()) == 3);
  }
}

TEST_CASE("After playing on, the next customer steps up for a third read", "[quorum-calculator]") {
  Session session{calculator_sim(), 1};
  play::open_task(session, "rewind");
  play::moves(session, "deliver-1 ... ask-1 ask-2 ... ask-2 ask-3 ... ask-1");
  CHECK(play::scene_shows(session, fill(texts::pays, {{"name", texts::cleo}})));
  CHECK_FALSE(play::scene_shows(session, fill(texts::paid, {{"name", texts::ann}})));
}

TEST_CASE("A write is sent even if too few replicas are up", "[quorum-calculator]") {
  const auto session = play::open(calculator_sim(), "?story=0");
  play::moves(*session, "node-1-down=true node-2-down=true node-3-down=true simulate-write ...");
  const QuorumCalculator& shop = shop_in(session->model());
  CHECK((shop.outcome().has_write_failed() && !shop.outcome().journal.is_read_rejected));
  CHECK(shop.store().version(4) == 2);
}

TEST_CASE("It takes exactly two crashes to fail a write", "[quorum-calculator][tasks]") {
  Session session{calculator_sim(), 1};
  play::open_task(session, "crash");
  CHECK_FALSE(play::scene_shows(
      session, fill(texts::can_lose, {{"fact", texts::write_tolerance}, {"count", 1}})));
  CHECK(play::moves(session, "node-1-down=true") == texts::crash_try);
  CHECK(play::moves(session, "simulate-write ...") == texts::crash_enough);
  CHECK(play::moves(session, "node-2-down=true node-3-down=true simulate-write ...") ==
        texts::crash_too_many);
  CHECK(play::moves(session, "node-1-down=false simulate-write ...") == texts::crash_result);
  CHECK(shop_in(session.model()).outcome().down == 2);
  // The replicas keep the failed write, but that is for the next step to reveal.
  CHECK_FALSE(play::scene_shows(session, fill(texts::version, {{"version", 4}})));
}

TEST_CASE("A failed write stays on the live replicas, where every read finds it",
          "[quorum-calculator][tasks]") {
  for (const char* read : {"ask-1 ask-3", "ask-1 ask-5", "ask-3 ask-5"}) {
    Session session{calculator_sim(), 1};
    play::open_task(session, "failed");
    CHECK(play::moves(session, "simulate-write ...") == texts::failed_now_read);
    CHECK(play::scene_shows(session, texts::failed));
    CHECK(play::moves(session, phrase({read, " ..."})) == texts::failed_result);
    CHECK(shop_in(session.model()).outcome().journal.sales.back().version == 2);
    CHECK(play::scene_shows(session, texts::not_rolled_back));
    CHECK_FALSE(play::scene_shows(session, texts::in_both));
  }
}

TEST_CASE("A replica's Read chip says when the replica is down", "[quorum-calculator][tasks]") {
  Session session{calculator_sim(), 1};
  play::open_task(session, "failed");
  play::moves(session, "simulate-write ...");
  Watched watched{session};
  watched.frame();
  std::vector<std::string> labels;
  for (const auto& target : watched.scene.targets()) {
    if (target.id == "ask-2" || target.id == "ask-3") labels.push_back(target.label);
  }
  CHECK(labels == std::vector{fill(texts::ask_which_is_down, {{"number", 2}}),
                              fill(texts::ask_which_has, {{"number", 3}, {"price", "$5"}})});
}

TEST_CASE("The attack beats every design that can be beaten", "[quorum-calculator][puzzles]") {
  const play::Proof proof =
      play::search_puzzle(calculator_sim(), "survive", [](const auto& ending) {
        const distributed::Quorum& quorum = shop_in(ending.model).quorum();
        const bool is_too_large = ending.status.key == texts::survive_too_many;
        CHECK((ending.is_won() || is_too_large) == survives_three_crashes(quorum));
        CHECK(ending.is_won() == (quorum == distributed::Quorum{7, 4, 4}));
        CHECK(is_too_large == (survives_three_crashes(quorum) && quorum.n > 7));
      });
  if (!MICROSIMS_SANITIZED)
    CHECK(proof.solutions + proof.failures == 9 + 16 + 25 + 36 + 49 + 64 + 81);
}

TEST_CASE("The picture says why a design failed", "[quorum-calculator][puzzles]") {
  const auto check = [](std::string_view design, Text verdict,
                        const std::vector<std::string>& signs) {
    INFO(design);
    for (const ImVec2 size : {play::laptop_figure, play::phone_figure}) {
      play::Figure figure{"quorum-calculator", "", size};
      figure.start_goal(2);
      figure.use(design);
      figure.attack();
      CHECK(figure.verdict().key == verdict);
      for (const std::string& sign : signs) CHECK(figure.shows(sign));
    }
  };
  check("n=7,w=3,r=4", texts::survive_stale,
        {texts::stale_stamp, fill(texts::no_overlap, {{"sum", 7}})});
  check("n=5,w=3,r=3", texts::survive_no_write,
        {texts::failed, fill(texts::short_for_write, {{"up", 2}, {"w", 3}})});
  check("n=6,w=3,r=4", texts::survive_no_read,
        {texts::failed, fill(texts::short_for_read, {{"up", 3}, {"r", 4}})});
  check("n=9,w=5,r=5", texts::survive_too_many,
        {texts::fewer_would_do, fill(texts::dev_overpays, {{"n", 9}})});
  check("n=7,w=4,r=4", texts::survive_result, {fill(texts::least_overlap, {{"sum", 8}})});
}

TEST_CASE("The winning design marks all four replicas that are in both quorums",
          "[quorum-calculator][puzzles]") {
  play::Figure figure{"quorum-calculator", "", play::laptop_figure};
  figure.start_goal(2);
  figure.use("n=7,w=4,r=4");
  figure.attack();
  CHECK_FALSE(figure.shows(texts::in_both));
  int green_cells = 0;
  for (const auto& area : figure.drawn()) {
    const Box& cell = area.piece;
    if (area.words.size() != 1 || cell.width < 1.2f * cell.height) continue;
    green_cells += figure.color_at({cell.x + 6, cell.center().y}) ==
                   light_theme().pieces[static_cast<std::size_t>(cast::Color::good)].fill;
  }
  CHECK(green_cells == 4);
}

TEST_CASE("The verdict has its condition on a phone too", "[quorum-calculator]") {
  play::Figure figure{"quorum-calculator", "", play::phone_figure};
  CHECK(figure.shows(texts::condition_acknowledged));
}

TEST_CASE("A link from when seven replicas were the most opens the design puzzle",
          "[quorum-calculator]") {
  for (const char* run : {"", "&at=0", "&do=n=6@0&at=1"}) {
    INFO(run);
    const auto session = play::open(
        calculator_sim(), phrase({"?n=3&w=2&r=2&task=survive&link-version=0.13.0&seed=1", run}));
    CHECK(session->navigator().current_task() == "survive");
    CHECK(session->find("n")->range().max == 9);
  }
}

TEST_CASE("Only the design puzzle offers more than seven replicas", "[quorum-calculator]") {
  play::Figure figure{"quorum-calculator", "", play::undrawn_figure};
  figure.start_goal(2);
  CHECK(figure.session().find("n")->range().max == 9);
  figure.leave_goal();
  CHECK(figure.session().find("n")->range().max == 7);
}

TEST_CASE("Every way to fool the guarantee raises W after the write",
          "[quorum-calculator][puzzles]") {
  play::search_puzzle(calculator_sim(), "resize", [](const auto& ending) {
    if (!ending.is_won()) return;
    const QuorumCalculator& shop = shop_in(ending.model);
    CHECK(shop.quorum().consistent());
    CHECK(shop.store().last_read()->stale());
    CHECK(shop.store().last_read()->waited_for < shop.quorum().w);
  });
}

TEST_CASE("Time turns back only while the write is unacknowledged",
          "[quorum-calculator][puzzles]") {
  play::search_puzzle(calculator_sim(), "rewind", [](const auto& ending) {
    const QuorumCalculator& shop = shop_in(ending.model);
    CHECK(ending.attempt.count("stale-read") == 0);
    if (!ending.is_won()) return;
    CHECK_FALSE(shop.store().last_write()->over);
    CHECK((shop.outcome().journal.sales[0].version == 2 &&
           shop.outcome().journal.sales[1].version == 1));
  });
}

TEST_CASE("Delivering the write to a quorum loses the last puzzle at once",
          "[quorum-calculator][puzzles]") {
  Session session{calculator_sim(), 1};
  play::open_task(session, "rewind");
  CHECK(play::moves(session, "deliver-1 deliver-2 ...") == texts::rewind_finished);
  CHECK_FALSE(session.tasks().hides_loss());
}

TEST_CASE("The hand doesn't say that R has to be lowered", "[quorum-calculator][tasks]") {
  Session session{calculator_sim(), 1};
  play::open_task(session, "shrink");
  CHECK_FALSE(session.tasks().hand().has_value());
}

TEST_CASE("Both boards show the versions while the newest wins", "[quorum-calculator][tasks]") {
  Session session{calculator_sim(), 1};
  play::open_task(session, "read");
  play::moves(session, "ask-3 ask-4 ask-5 ...");
  for (const ImVec2 size : {ImVec2{1000, 560}, {600, 336}, {390, 410}, {335, 352}}) {
    const auto areas = taken_in_scene(session, size);
    const auto is_version = [](const auto& area) {
      return area.words == "v1" || area.words == "v2";
    };
    CHECK(std::count_if(areas.begin(), areas.end(), is_version) == 5);
  }
}

TEST_CASE("A waiting write is drawn above its own replica", "[quorum-calculator]") {
  const auto session = play::open(calculator_sim(), "?n=7&w=1&do=simulate-write@0&at=5");
  for (const ImVec2 size : play::scene_sizes) {
    Watched watched{*session};
    watched.options.size = size;
    watched.frame();
    int envelopes = 0;
    for (int node = 1; node <= 7; ++node) {
      const Box* envelope = watched.scene.place_of(phrase({"deliver-", node}));
      if (!envelope) continue;
      ++envelopes;
      const Box* replica = watched.scene.place_of(phrase({"node-", node, "-down"}));
      CHECK(std::abs(envelope->center().x - replica->center().x) < 0.1f);
    }
    CHECK(envelopes == 6);
  }
}

TEST_CASE("Every replica in both quorums says so", "[quorum-calculator]") {
  const auto session =
      play::open(calculator_sim(), "?w=4&r=4&seed=1&do=simulate-write@0,simulate-read@3&at=6");
  const auto areas = taken_in_scene(*session, {688, 465});
  const auto labels = std::count_if(areas.begin(), areas.end(), [](const auto& area) {
    return area.words == texts::in_both.view();
  });
  CHECK(labels >= 3);
  CHECK(labels == std::ssize(play::model_of<QuorumCalculator>(*session).outcome().overlap));
}

TEST_CASE("The bar for W is never longer than W", "[quorum-calculator]") {
  for (const auto& [w, cells] : {std::pair{2, 2}, {4, 3}}) {
    const auto session =
        play::open(calculator_sim(),
                   phrase({"?r=2&seed=1&do=simulate-write@0,w=", w, "@3,simulate-read@3&at=6"}));
    CHECK(play::model_of<QuorumCalculator>(*session).outcome().write_quorum_met == cells);
  }
}

TEST_CASE("A sloppy quorum reads stale data after an outage, and a strict one fails the write",
          "[quorum-calculator]") {
  using Words = std::vector<std::string>;
  const auto column_of = [](distributed::QuorumKind kind, std::size_t column) {
    const Table table = outage_table(kind);
    return Words{table.at(1).at(column).words, table.at(2).at(column).words,
                 table.at(3).at(column).words};
  };
  constexpr auto sloppy = distributed::QuorumKind::sloppy;
  CHECK(column_of(sloppy, 1) == Words{"$5, down and down", "$5, $4 and $4", "$5, $5 and $5"});
  CHECK(column_of(sloppy, 2) == Words{"$5 and $5", "$5 and $5", "–"});
  CHECK(column_of(sloppy, 3) == Words{texts::acknowledged, "Stale $4", "Fresh $5"});
  CHECK(column_of(distributed::QuorumKind::strict, 3) ==
        Words{texts::failed, "Fresh $4", "Fresh $5"});
}

TEST_CASE("Playing on accounts for a late delivery", "[quorum-calculator][tasks]") {
  Session session{calculator_sim(), 1};
  play::moves(session, "deliver-1 deliver-3 deliver-5 ... deliver-2 ...");
  CHECK(play::narrated(session).status_line().news ==
        fill(texts::written_not_all, {{"price", price_of(2)}, {"missed", 1}}));

  play::open_task(session, "rewind");
  play::do_it_for_me(session);
  play::moves(session, "deliver-2 ...");
  CHECK(play::scene_shows(session, fill(texts::paid, {{"name", texts::ann}})));
  play::moves(session, "ask-1");
  CHECK(play::scene_shows(session, fill(texts::pays, {{"name", texts::cleo}})));
}
