// The drawing test. On both boards, and with strings 35% longer, no
// text may be too small, off the board, outside its piece, or covered by other text or another piece.
// tests/languages/boards.test.mjs runs it in each language, by setting TRANSLATION.

#include <catch2/catch_test_macros.hpp>
#include <cctype>
#include <cstdlib>
#include <fstream>
#include <set>

#include "random/distributions.hpp"
#include "stage/cast/board.hpp"
#include "stage/text/wording.hpp"
#include "task_walk.hpp"
#include "tested_sims.hpp"

using namespace microsims;

namespace {

// Each board at its own size, and at the smallest that a page gives it.
constexpr ImVec2 board_sizes[] = {{1000, 560}, {600, 336}, {390, 410}, {335, 352}};

// A figure's boards at their tallest, as a book's column has them on a laptop and on a phone, and at their narrowest.
constexpr ImVec2 figure_sizes[] = {{1000, 760}, {688, 490}, {390, 560}, {358, 450}, {320, 352}};

// A scene without a board lays itself out, on pages from 320 to 1,400 px wide.
constexpr ImVec2 free_sizes[] = {{296, 220}, {366, 290}, {560, 400}, {736, 270}, {1000, 545}};

// Repeats 35% of the letters, so that words get longer too, as they do in German.
std::string lengthened(std::string_view sentence) {
  std::string longer;
  int depth = 0, owed = 50;
  for (const char letter : sentence) {
    depth += (letter == '{') - (letter == '}');
    longer += letter;
    if (depth > 0 || !std::isalpha(static_cast<unsigned char>(letter))) continue;
    if ((owed += 35) < 100) continue;
    owed -= 100;
    longer += letter;
  }
  return longer;
}

StringTable long_strings(const Sim& sim) {
  StringTable table{sim.texts()};
  for (const auto& [key, sentence] : table.english()) {
    // A formula or a price is the same in every language.
    const std::string_view words = sentence;
    const bool has_word = std::any_of(words.begin(), words.end(), ::islower);
    if (has_word) REQUIRE_FALSE(table.set(key, lengthened(words)));
  }
  return table;
}

// The folder has a file for each sim, in which a null character ends each key and each sentence.
StringTable translation_in(std::string_view folder, const Sim& sim) {
  StringTable table{sim.texts()};
  std::ifstream file{phrase({folder, "/", sim.id})};
  REQUIRE(file);
  for (std::string key, sentence;
       std::getline(file, key, '\0') && std::getline(file, sentence, '\0');) {
    INFO(sim.id << " " << key);
    REQUIRE_FALSE(table.set(key, sentence));
  }
  return table;
}

class BoardCheck {
 public:
  /// `remark` tells the reader of a report which strings were in use.
  BoardCheck(const StringTable* strings, std::string_view remark) : remark_(remark) {
    set_string_table(strings);
  }
  BoardCheck(const BoardCheck&) = delete;
  BoardCheck& operator=(const BoardCheck&) = delete;
  ~BoardCheck() { set_string_table(nullptr); }

  void observe(const Session& session) {
    for (const ImVec2 size :
         session.sim().has_board ? std::span<const ImVec2>{board_sizes} : free_sizes)
      observe(session, size, true);
    if (!session.sim().is_specified || !session.simulation().is_on_screen()) return;
    for (const ImVec2 size : figure_sizes) observe(session, size, true);
    for (const ImVec2 size : {board_sizes[0], figure_sizes[1], board_sizes[2], figure_sizes[3]})
      observe(session, size, false);
  }

 private:
  void observe(const Session& session, ImVec2 size, bool shows_chips) {
    const auto areas = drawn_in_scene(session, size, shows_chips);
    CHECK_FALSE(areas.empty());
    for (std::size_t i = 0; i < areas.size(); ++i) {
      if (areas[i].words.empty()) continue;
      const std::string fault = fault_in(areas, i, {0, 0, size.x, size.y});
      const std::string report = phrase({"'", areas[i].words, "' ", fault});
      if (fault.empty() || !reported_.insert(play::without_numbers(report)).second) continue;
      FAIL_CHECK(session.sim().id << ": " << report << remark_ << " at '" << play::link_to(session)
                                  << "' width=" << size.x << " height=" << size.y
                                  << " chips=" << shows_chips);
    }
  }

  static bool holds(const Box& outer, const Box& inner) {
    const Box lenient = outer.inset_by(-1);
    return lenient.contains(inner.top_left()) && lenient.contains(inner.bottom_right());
  }

  static std::string fault_in(const std::vector<Canvas::OccupiedArea>& areas, std::size_t index,
                              const Box& canvas) {
    const Canvas::OccupiedArea& text = areas[index];
    const bool is_on_piece = text.piece.width > 0;
    if (text.text_size > 0 && text.text_size < 12) return "is smaller than 12 px";
    if (!holds(canvas, text.box)) return "is off the board";
    if (is_on_piece && !holds(text.piece, text.box)) return "sticks out of its piece";
    for (std::size_t i = 0; i < areas.size(); ++i) {
      const Canvas::OccupiedArea& other = areas[i];
      if (i == index || !other.box.inset_by(0.5f).overlaps(text.box)) continue;
      if (!other.words.empty()) return "overlaps '" + other.words + "'";
      // A piece may lie on top of an earlier one, as a stamp does on a receipt.
      if (i > index || !is_on_piece) return "overlaps a piece";
    }
    return "";
  }

  std::string_view remark_;
  std::set<std::string> reported_;
};

void check_each_board(void (*play)(const Sim&, BoardCheck&)) {
  const char* translation = std::getenv("TRANSLATION");
  for (const Sim* sim : tested_sims()) {
    if (translation) {
      const StringTable table = translation_in(translation, *sim);
      BoardCheck check{&table, ""};
      play(*sim, check);
      continue;
    }
    BoardCheck english{nullptr, ""};
    play(*sim, english);
    if (!sim->has_board) continue;  // there, text shrinks or is cut to fit
    const std::size_t title = sim->title.view().size();
    const StringTable table = long_strings(*sim);
    BoardCheck longer{&table, " with long strings"};
    REQUIRE(sim->title.view().size() > title);
    play(*sim, longer);
  }
}

std::vector<Value> extremes_of(const Control& control) {
  std::vector<Value> values;
  if (control.kind == ControlKind::slider) values = {control.range().min, control.range().max};
  if (control.kind == ControlKind::toggle) values = {false, true};
  for (const Option& option : control.choices()) values.emplace_back(option.id);
  return values;
}

}  // namespace

TEST_CASE("Every step and puzzle fits both boards, from its start to its result",
          "[all-sims][boards]") {
  check_each_board([](const Sim& sim, BoardCheck& check) {
    const auto session_owner = new_session(sim, 1);
    Session& session = *session_owner;
    for (const std::string_view id : session.navigator().task_ids()) {
      REQUIRE_FALSE(session.navigator().open_task(id));
      for (int press = 0; session.tasks().screen() != TaskPlayer::Screen::result; ++press) {
        REQUIRE(press < 5);
        check.observe(session);
        session.navigator().advance_story(0);
        for (int frame = 0; session.tasks().is_performing(); ++frame) {
          REQUIRE(frame < 200);
          session.tick(MICROSIMS_SANITIZED ? 3 : 0.4);
          check.observe(session);
        }
      }
      check.observe(session);
    }
  });
}

TEST_CASE("A result has at most one stamp, one bubble and two labels", "[all-sims][tasks]") {
  for (const Sim* sim : tested_sims()) {
    const auto session_owner = new_session(*sim, 1);
    Session& session = *session_owner;
    for (const std::string_view id : session.navigator().task_ids()) {
      play::open_task(session, id);
      play::do_it_for_me(session);
      for (const ImVec2 size : {board_sizes[0], board_sizes[2]}) {
        INFO(sim->id << ", " << id << ", width " << size.x);
        std::multiset<Canvas::Sign> signs;
        for (const auto& area : drawn_in_scene(session, size, true)) signs.insert(area.sign);
        CHECK(signs.count(Canvas::Sign::stamp) <= 1);
        CHECK(signs.count(Canvas::Sign::bubble) <= 1);
        CHECK(signs.count(Canvas::Sign::label) <= 2);
      }
    }
  }
}

TEST_CASE("Wrong moves fit both boards", "[all-sims][boards]") {
  check_each_board([](const Sim& sim, BoardCheck& check) {
    for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1 : 4); ++seed) {
      const auto session_owner = new_session(sim, seed);
      Session& session = *session_owner;
      distributed::Generator rng{seed};
      for (const std::string_view id : session.navigator().task_ids()) {
        play::open_task(session, id);
        Watched watched{session};
        for (int move = 0; move < 8; ++move) {
          watched.frame();
          const auto& targets = watched.scene.targets();
          if (targets.empty()) break;
          const auto chosen =
              distributed::uniform_below(rng, static_cast<unsigned>(targets.size()));
          watched.scene.pointer(scene_pane).activate(targets[chosen].id);
          for (const Command& command : watched.frame())
            (void)(command.value ? session.set(command.id, *command.value)
                                 : session.press(command.id));
          REQUIRE_FALSE(session.advance(distributed::uniform_below(rng, 2500) / 1000.0));
          check.observe(session);
        }
        if (!session.tasks().task().attack) continue;
        play::attack(session);
        check.observe(session);
      }
    }
  });
}

TEST_CASE("The Simulation view fits both boards at the extremes of each control",
          "[all-sims][boards]") {
  check_each_board([](const Sim& sim, BoardCheck& check) {
    const auto plain_owner = new_session(sim, 1);
    const Session& plain = *plain_owner;
    for (const Control& varied : plain.model().controls().all()) {
      if (varied.place != ControlPlace::panel) continue;
      for (const Value& value : extremes_of(varied)) {
        const auto session_owner = new_session(sim, 1);
        Session& session = *session_owner;
        session.navigator().play_freely();
        if (session.set(varied.id, value)) continue;
        check.observe(session);
        // Each button in turn, then each switch in the scene, then the buttons again.
        for (const ControlKind kind :
             {ControlKind::button, ControlKind::toggle, ControlKind::button}) {
          for (const Control& used : plain.model().controls().all()) {
            const ControlPlace place =
                kind == ControlKind::button ? ControlPlace::panel : ControlPlace::picture;
            if (used.kind != kind || used.place != place) continue;
            if (used.press ? session.press(used.id) : session.set(used.id, !used.flag())) continue;
            REQUIRE_FALSE(session.advance(MICROSIMS_SANITIZED ? 30 : 1));
            check.observe(session);
            if (MICROSIMS_SANITIZED) continue;
            REQUIRE_FALSE(session.advance(30));
            check.observe(session);
          }
        }
      }
    }
  });
}

TEST_CASE("The tests of Topology's scorecard fit both boards", "[all-sims][boards]") {
  check_each_board([](const Sim& sim, BoardCheck& check) {
    if (sim.id != "replication-topology-comparison") return;
    const auto session_owner = new_session(sim, 1);
    Session& session = *session_owner;
    session.navigator().play_freely();
    for (const char* moves :
         {"test-latency", "replication=majority", "test-reads", "reads-see=stale", "test-conflicts",
          "conflicts=merge", "test-geography", "ben-in=new-york", "node-1=false",
          "node-2=false,node-3=false"}) {
      play::perform(session, moves);
      REQUIRE_FALSE(session.advance(30));
      check.observe(session);
    }
  });
}
