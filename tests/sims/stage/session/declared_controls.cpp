// What the page and the session make of a control's declaration.

#include <catch2/catch_test_macros.hpp>

#include "../../play.hpp"

using namespace microsims;

namespace {

constexpr Text ask_rise = "How high does it rise?";

class Oven : public ModelOf<Oven> {
 public:
  explicit Oven(std::uint64_t) { declare(); }

  Milliseconds busy_for() const override { return 0ms; }
  void state(Json&) const override {}

  int loaves = 0;
  int resets = 0;
  int shelves = 1;

 private:
  void declare() override {
    controls_.button("bake", "Bake", [this] { loaves += shelves; }).shown(Shown::main);
    controls_.slider("shelves", "Shelves", shelves, {1, 3, 1}).effect(Effect::replays_moves);
    controls_.toggle("fan", "Fan", has_fan_).shown(Shown::main).effect(Effect::resets_scene);
    controls_.toggle("gas", "Gas", has_gas_).effect(Effect::starts_over).on_request();
    controls_.toggle("yeast", "Yeast", has_yeast_).in_experiment(ask_rise);
  }
  void simulate(Milliseconds) override {}
  void reset_scene() override {
    loaves = 0;
    ++resets;
  }

  bool has_fan_ = false;
  bool has_gas_ = false;
  bool has_yeast_ = false;
};

enum class OvenSituation { empty, full };

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class OvenNarrator final : public NarratorOf<Oven, OvenSituation> {
  OvenSituation situation_of(const Oven& oven) const override {
    return oven.loaves == 0 ? OvenSituation::empty : OvenSituation::full;
  }
  Narration narrate(OvenSituation situation, const Oven&) const override {
    if (situation == OvenSituation::empty) return {.status = {"It's empty."}};
    return {.status = {"It's full."}, .spoken = "The oven is full."};
  }
  SceneSummary summary_of(const Oven&) const override { return {{"An oven.", "It's hot."}}; }
};

Sim oven_figure() {
  static constexpr Question questions[] = {{"crust", "Is it crisp?"}, {"rise", ask_rise}};
  return {.id = "oven",
          .title = "Oven",
          .make_model = [](std::uint64_t seed) -> std::unique_ptr<Model> {
            return std::make_unique<Oven>(seed);
          },
          .narrator = []() -> const Narrator& {
            static constexpr OvenNarrator narrator{};
            return narrator;
          },
          .questions = questions,
          .is_specified = true};
}

}  // namespace

TEST_CASE("A control's declaration gives its place on the page", "[session]") {
  Sim sim = oven_figure();
  Session session{sim, 1};
  const PageState& page = session.page();
  CHECK(page.on_first_screen(*session.find("fan")));
  CHECK_FALSE(page.on_first_screen(*session.find("shelves")));
  CHECK(page.lists(*session.find("shelves")));
  CHECK_FALSE(page.lists(*session.find("gas")));
  CHECK_FALSE(page.questions()[0].has(*session.find("yeast")));
  CHECK(page.questions()[1].has(*session.find("yeast")));
  CHECK_FALSE(page.questions()[1].has(*session.find("fan")));

  REQUIRE_FALSE(session.offer_only("first"));
  CHECK(page.offers(*session.find("fan")));
  CHECK(page.offers(*session.find("reset")));
  CHECK_FALSE(page.offers(*session.find("shelves")));

  sim.only_first = "shelves";
  Session embedded{sim, 1};
  REQUIRE_FALSE(embedded.offer_only("first"));
  CHECK(embedded.page().offers(*embedded.find("shelves")));
  CHECK_FALSE(embedded.page().offers(*embedded.find("fan")));
}

TEST_CASE("A figure's setting has its declared effect", "[session]") {
  const Sim sim = oven_figure();
  Session session{sim, 1};
  const auto oven = [&]() -> const Oven& { return play::model_of<Oven>(session); };
  play::press(session, "bake");

  SECTION("A replay") {
    REQUIRE_FALSE(session.change_setting("shelves", 3.0));
    CHECK(oven().loaves == 3);
  }
  SECTION("A new scene in the same run") {
    REQUIRE_FALSE(session.change_setting("fan", true));
    CHECK(oven().loaves == 0);
    CHECK(session.timeline().past().size() == 2);
    play::set(session, "fan", "true");
    CHECK(oven().resets == 1);
  }
  SECTION("A new run") {
    REQUIRE_FALSE(session.change_setting("gas", true));
    CHECK(session.timeline().past().empty());
  }
  SECTION("A script gets a new scene instead") {
    play::set(session, "gas", "true");
    CHECK(oven().loaves == 0);
    CHECK(session.timeline().past().size() == 2);
  }
}

TEST_CASE("A narrator's words follow the model, also backward", "[session]") {
  const Sim sim = oven_figure();
  Session session{sim, 1};
  play::press(session, "bake");
  CHECK(play::narrated(session).prompt() == "It's full.");
  CHECK(play::narrated(session).response() == "The oven is full.");
  CHECK(play::narrated(session).describe() == "An oven. It's hot.");
  session.simulation().undo();
  CHECK(play::narrated(session).prompt() == "It's empty.");
  CHECK_FALSE(play::narrated(session).response());
}
