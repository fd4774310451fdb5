// What the scene says, on both boards.

#include <cmath>

#include "../task_walk.hpp"
#include "played.hpp"

using namespace microsims;
using namespace microsims::split_brain;

namespace {

// Plays some moves in a task or, without one, in the Simulation view.
class SceneAfter {
 public:
  SceneAfter(std::string_view task, std::string_view script) {
    task.empty() ? session_.navigator().play_freely() : play::open_task(session_, task);
    play::moves(session_, script);
  }

  /// On how many of the two boards the words appear, even if they are wrapped.
  int boards_with(std::string_view words) const {
    int count = 0;
    for (const ImVec2 size : {ImVec2{1000, 560}, ImVec2{390, 410}}) {
      std::string text = play::scene_text(session_, size);
      std::replace(text.begin(), text.end(), '\n', ' ');
      count += text.find(words) != text.npos;
    }
    return count;
  }
  void shows(std::initializer_list<std::string> all) const {
    for (const std::string& words : all) {
      INFO("'" << words << "' in:\n" << play::scene_text(session_, {390, 410}));
      CHECK(boards_with(words) == 2);
    }
  }

  /// Activates a target as the keyboard does, and requires that it gives this many commands.
  void activate(const std::string& id, std::size_t expected = 1) {
    Watched& watched = redrawn();
    watched.scene.pointer(scene_pane).activate(id);
    const std::vector<Command> commands = watched.frame();
    REQUIRE(commands.size() == expected);
    for (const auto& [control, value] : commands)
      REQUIRE_FALSE((value ? session_.set(control, *value) : session_.press(control)));
  }
  bool has_target(std::string_view id) {
    const auto& targets = redrawn().scene.targets();
    return std::any_of(targets.begin(), targets.end(), [&](auto& each) { return each.id == id; });
  }

  /// Where each link's target is.
  std::vector<float> link_places() {
    Watched watched{session_};
    watched.frame();
    std::vector<float> places;
    for (const Canvas::Target& target : watched.scene.targets()) {
      if (target.kind != Canvas::Target::Kind::link) continue;
      places.push_back(std::round(target.box.x));
      places.push_back(std::round(target.box.y));
    }
    return places;
  }

  Text status() const { return session_.tasks().status().key; }
  const SplitBrainScenario& model() const { return play::model_of<SplitBrainScenario>(session_); }

 private:
  Watched& redrawn() {
    if (!watched_) watched_.emplace(session_);
    watched_->frame();
    return *watched_;
  }

  Session session_{*find_sim("split-brain-scenario"), 1};
  std::optional<Watched> watched_;
};

}  // namespace

TEST_CASE("The Simulation view shows what the specification names", "[split-brain-scenario]") {
  SceneAfter{"", ""}.shows({"Node 1", "Node 2", "Node 3", texts::role_leader, texts::role_replica});
  SceneAfter{"", "partition +4200"}.shows({tenths_text(4.2)});
  CHECK(SceneAfter{"", "partition +9900"}.boards_with(texts::elected_new_leader) == 0);
  SceneAfter{"", "partition +10000"}.shows({texts::elected_new_leader});
  // On the narrow board, that label takes the timer's place.
  CHECK(SceneAfter{"", "partition +10000"}.boards_with(tenths_text(10)) == 1);
  SceneAfter{"", "partition ..."}.shows(
      {log_line(texts::write_a, 500, texts::write_request),
       log_line(texts::write_b, 750, texts::write_request),
       about_client(texts::ann_withdrew, 0, {}), about_client(texts::ben_deposited, 1, {}),
       fill(texts::log_of, {{"node", "Node 1"}}), brief_entry(texts::write_a, 500),
       fill(texts::log_of, {{"node", "Node 2"}}), brief_entry(texts::write_b, 750)});
  SceneAfter{"", "partition ... heal ..."}.shows(
      {texts::conflict_detected, texts::which_wins, texts::last_write_wins,
       texts::manual_resolution, brief_entry(texts::write_a, 500), brief_entry(texts::write_b, 750),
       fill(texts::either, {{"first", money(500)}, {"second", money(750)}})});
  SceneAfter{"", "partition ... heal ... manual-balance=640 resolve-manual ..."}.shows(
      {brief_entry(texts::write_a, 500), brief_entry(texts::write_b, 750),
       brief_entry(texts::decision, 640)});
}

TEST_CASE("The figure opens with Ann and Ben, and shows a write only once it is sent",
          "[split-brain-scenario]") {
  SceneAfter{"", ""}.shows({texts::ann, texts::ben});
  CHECK(SceneAfter{"", "partition +11000"}.boards_with(texts::write_a) == 0);
  SceneAfter{"", "partition +11600"}.shows({log_line(texts::write_a, 500, texts::write_request)});
  CHECK(SceneAfter{"", "partition +11600"}.boards_with(texts::write_b) == 0);
  SceneAfter{"", "by-hand=true cut-1-2"}.shows({texts::start_timeout});
}

TEST_CASE("Manual Resolution asks for the balance before it stores one", "[split-brain-scenario]") {
  for (const auto& [task, script] :
       {std::pair{"", "partition ... heal ..."}, {"resolve", "heal ..."}}) {
    SceneAfter scene{task, script};
    CHECK_FALSE(scene.has_target("manual-balance+"));
    scene.activate("resolve-manual", 0);
    CHECK((scene.model().outcome().in_conflict() && scene.has_target("resolve-lww")));
    CHECK(scene.model().settings().manual_balance == 600);
    for (int press = 0; press < 2; ++press) scene.activate("manual-balance+");
    scene.activate("resolve-manual");
    CHECK(scene.model().outcome().stored_balance == 650);
  }
}

TEST_CASE("The timer counts the silence, so it appears only once there is some",
          "[split-brain-scenario]") {
  CHECK(SceneAfter{"", ""}.boards_with(tenths_text(0)) == 0);
  CHECK(SceneAfter{"depose", "cut-1-2"}.boards_with(texts::no_heartbeat) == 0);
  SceneAfter{"split", "cut-1-2 cut-1-3 +3000"}.shows({tenths_text(3), texts::no_heartbeat});
}

TEST_CASE("The figure names the timer of any node but Node 2", "[split-brain-scenario]") {
  const SceneAfter scene{"", "promotion=majority partition ... heal ... cut-2-3 +3000"};
  REQUIRE(scene.model().outcome().leaders == std::vector<NodeId>{1});
  scene.shows({fill(texts::timer_of, {{"node", "Node 3"}})});
  SceneAfter{"", "partition +3000"}.shows({texts::no_heartbeat});
}

TEST_CASE("Nothing gives away the right balance before the conflict is resolved",
          "[split-brain-scenario]") {
  const std::string answer = money(650);
  const SceneAfter diverged{"diverge", "write-a write-b ..."};
  diverged.shows({texts::right_balance, about_client(texts::missed_write, 0, {}),
                  about_client(texts::missed_write, 1, {})});
  CHECK(diverged.boards_with(answer) == 0);
  CHECK(SceneAfter{"resolve", "heal ..."}.boards_with(answer) == 0);
  CHECK(SceneAfter{"resolve", "heal ... resolve-manual ..."}.boards_with(answer) == 0);
  for (const Text text : {texts::diverge_result, texts::resolve_choose, texts::resolve_wrong})
    CHECK(text.view().find(answer) == std::string_view::npos);
  SceneAfter{"resolve", "heal ... resolve-lww ..."}.shows(
      {fill(texts::should_be, {{"balance", answer}}), fill(texts::why_discarded, {{"count", 1}})});
}

TEST_CASE("The stepper reaches the right balance and both writes", "[split-brain-scenario]") {
  SceneAfter scene{"resolve", "heal ..."};
  scene.activate("resolve-manual", 0);
  for (int press = 0; press < 4; ++press) scene.activate("manual-balance-");
  CHECK(scene.model().settings().manual_balance == 500);
  for (int press = 0; press < 10; ++press) scene.activate("manual-balance+");
  CHECK(scene.model().settings().manual_balance == 750);
  for (int press = 0; press < 4; ++press) scene.activate("manual-balance-");
  scene.activate("resolve-manual");
  CHECK(scene.status() == texts::resolve_result);
}

TEST_CASE("Each result is labeled with its cause", "[split-brain-scenario]") {
  const auto share = [](Text text, int count, int nodes) {
    return fill(text, {{"count", count}, {"nodes", nodes}});
  };
  SceneAfter{"split", "cut-1-2 cut-1-3 ..."}.shows({texts::why_still_leads, texts::why_took_over});
  SceneAfter{"majority", "cut-1-2 cut-1-3 ... write-a write-b ..."}.shows(
      {share(texts::why_minority, 1, 3), share(texts::why_majority, 2, 3), texts::screen_refused});
  SceneAfter{"majority", "cut-1-3 cut-2-3 ... write-a write-b ..."}.shows(
      {share(texts::why_minority, 1, 3), share(texts::why_majority, 2, 3), texts::screen_refused});
  SceneAfter{"fence", "cut-1-2 cut-1-3 ... write-a ..."}.shows(
      {fill(texts::why_fenced, {{"node", "Node 2"}}), texts::screen_unanswered});
  SceneAfter{"depose", "cut-1-2 cut-1-3 cut-1-4 start-timeout ..."}.shows(
      {share(texts::why_minority, 2, 5)});
  SceneAfter{"depose", "cut-2-3"}.shows({share(texts::why_majority, 5, 5)});
  SceneAfter{"depose", "cut-1-2 start-timeout ..."}.shows(
      {share(texts::why_majority, 4, 5), texts::why_not_elected});
  SceneAfter{"triple", "cut-1-2 cut-1-3 start-timeout ..."}.shows(
      {fill(texts::why_follows, {{"node", "Node 2"}})});
  for (const char* cut : {"cut-1-2", "cut-1-3"}) {
    const SceneAfter lost{"lose", phrase({cut, " write-a ... start-timeout ..."})};
    lost.shows({texts::why_rolled_back, texts::why_took_over_without,
                about_client(texts::has_copy, 0, {})});
  }
  SceneAfter{"lose", "cut-1-2 write-a ... start-timeout ... heal ..."}.shows(
      {texts::why_rolled_back, fill(texts::should_be, {{"balance", money(500)}})});
}

TEST_CASE("In the story, only the client whose write was lost speaks", "[split-brain-scenario]") {
  const SceneAfter resolved{"resolve", "heal ... resolve-lww ..."};
  resolved.shows({fill(texts::ann_gains, {{"amount", money(100)}})});
  CHECK(resolved.boards_with(fill(texts::ben_claims, {{"amount", money(150)}})) == 0);
}

TEST_CASE("A client who wrote twice claims both writes", "[split-brain-scenario]") {
  const std::string conflict = "partition ... write-a ... write-b ... ";
  const auto check = [&](const char* ending, Text claim, Text item, int amount) {
    const SceneAfter scene{"", conflict + ending};
    scene.shows({fill(item, {{"amount", money(amount)}})});
    // On the narrow board, the logs take the place of the speech bubbles.
    CHECK(scene.boards_with(fill(claim, {{"amount", money(amount)}})) == 1);
  };
  check("heal ... resolve-manual ...", texts::ann_claims, texts::amount_out, 200);
  check("write-a ... heal ... resolve-lww ...", texts::ben_claims, texts::amount_in, 300);
}

TEST_CASE("No link moves, whichever node takes over", "[split-brain-scenario]") {
  const std::vector<float> places = SceneAfter{"", ""}.link_places();
  REQUIRE(places.size() == 6);
  for (const char* script : {"cut-1-3 cut-2-3 ...", "promotion=bully partition ..."})
    CHECK(SceneAfter{"", script}.link_places() == places);
}

TEST_CASE("A heartbeat arrow is labeled, before an election and after it",
          "[split-brain-scenario]") {
  for (const char* task : {"", "split", "majority"}) {
    for (const char* script :
         {"", "cut-1-2 cut-1-3 ...", "cut-1-2 cut-2-3 ...", "cut-1-3 cut-2-3 ..."}) {
      INFO(task << ": " << script);
      SceneAfter{task, script}.shows({texts::heartbeat});
    }
  }
  SceneAfter{"triple", ""}.shows({texts::heartbeat});
}

TEST_CASE("Tapping a cut link heals only that link", "[split-brain-scenario]") {
  for (const auto& [task, script] : {std::pair{"", "partition +4000"},
                                     {"", "partition ..."},
                                     {"split", "cut-1-2 cut-1-3 +4000"},
                                     {"resolve", ""}}) {
    INFO(task << ": " << script);
    SceneAfter scene{task, script};
    scene.activate("heal-1-2");
    CHECK(scene.model().outcome().nodes[0].reaches == std::vector<NodeId>{0, 1});
    scene.activate("heal-1-3");
    CHECK((scene.model().outcome().cuts.size() == 0 && !scene.model().cluster().split()));
  }
}

TEST_CASE("A conflict shows the timestamps that last-write-wins compares",
          "[split-brain-scenario]") {
  const SceneAfter scene{"", "partition ... heal ..."};
  for (const NodeId leader : {0U, 1U}) {
    const Time written_at = scene.model().cluster().log(leader).back().written_at;
    const std::string time = timestamp_text(simulation::to_seconds(written_at));
    scene.shows({fill(texts::written_at, {{"time", time}})});
  }
  CHECK(timestamp_text(12.049) == "12.05\u00a0s");
}

TEST_CASE("Fencing's final picture has its separate network", "[split-brain-scenario]") {
  SceneAfter{"", "promotion=fencing partition ..."}.shows({texts::separate_network});
}

TEST_CASE("A write that a heal overtakes gets its reply, in the picture and in words",
          "[split-brain-scenario]") {
  const auto said = [](const SceneAfter& scene) {
    return play::narrated(scene.model()).status_line().news;
  };
  const SceneAfter conflict{"", "partition ... write-a heal ..."};
  CHECK_THAT(said(conflict), play::HasSentence(texts::came_too_late, {{"write", "Write A2"}}));
  conflict.shows({texts::screen_refused});
  const SceneAfter rejected{"", "partition +3000 write-b heal ..."};
  CHECK_THAT(said(rejected), play::HasSentence(texts::has_refused));
  rejected.shows({texts::screen_refused});
  const SceneAfter accepted{"", "partition +3000 write-a heal ..."};
  CHECK_THAT(said(accepted), play::HasSentence(texts::write_taken_at));
}
