// Plays a sim at random, as a reader and a script would, and prints everything that they could observe: the page,
// the controls, the state, the words, the links and the scene. tools/compare uses it to check a refactoring.
//
//   recording SIM [SEEDS]
//
// Each move is a line that starts with "#". Below it is each observation that the move changed.

#include <cstdio>
#include <cstdlib>
#include <map>
#include <string>

#include "hash/xxh64.hpp"
#include "random/distributions.hpp"
#include "random_input.hpp"
#include "snapshot.hpp"
#include "stage/link/link_format.hpp"
#include "stage/model/controls_json.hpp"
#include "stage/narration/announcer.hpp"
#include "stage/narration/history.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/scene/page_json.hpp"
#include "stage/scene/scene.hpp"
#include "stage/session/link.hpp"
#include "stage/story/story_json.hpp"

using namespace microsims;

namespace {

constexpr std::uint32_t default_seeds = 48;
constexpr int moves_per_run = 40;
constexpr int moves_per_task = 10;

// The seeds take turns with these. The last two open as a shared link does, and in the story.
constexpr const char* queries[] = {"", "", "", "", "", "link-version=2&", "story=1&"};
// They also take turns with the values of `only`.
constexpr const char* offers[] = {"", "", "", "", "", "", "", "", "", "first", "explore,reset"};

template <typename Write>
std::string object_of(const Write& write) {
  Json json;
  json.object([&] { write(json); });
  return json.text();
}

class Recorder {
 public:
  Recorder(const Sim& sim, std::uint32_t seed)
      : seed_(seed), rng_(seed), session_(open(sim, seed)), announcer_(*session_) {}

  void record() {
    observe("open");
    if (session_->simulation().is_on_screen()) {
      for (int move = 0; move < moves_per_run; ++move) play_a_move();
      return;
    }
    for (const std::string_view id : session_->navigator().task_ids()) play_task(id);
  }

 private:
  static std::unique_ptr<Session> open(const Sim& sim, std::uint32_t seed) {
    const std::string_view query = queries[seed % std::size(queries)];
    std::vector<std::string> warnings;
    auto session = open_link(sim, phrase({query, "seed=", seed}), warnings);
    if (!query.starts_with("story")) {
      session->navigator().show_simulation();
      (void)session->offer_only(offers[seed % std::size(offers)]);
    }
    return session;
  }

  std::uint32_t draw(std::size_t bound) {
    return distributed::uniform_below(rng_, static_cast<std::uint32_t>(bound));
  }

  void play_task(std::string_view id) {
    (void)session_->navigator().open_task(id);
    observe(phrase({"task ", id}));
    if (session_->tasks().is_in_task() && session_->tasks().task().asks())
      session_->navigator().advance_story(draw(2));
    for (int move = 0; move < moves_per_task; ++move) {
      use_a_target();
      wait();
    }
    session_->navigator().act_in_task(&TaskPlayer::attack);
    watch();
    session_->navigator().act_in_task(&TaskPlayer::restart);
    session_->navigator().act_in_task(&TaskPlayer::show_solution);
    watch();
  }

  void watch() {
    for (int tick = 0; tick < 100 && session_->tasks().is_performing(); ++tick) {
      (void)session_->advance(tick < 20 ? 0.7 : 5);
      observe("watch");
    }
  }

  void play_a_move() {
    const std::uint32_t kind = draw(20);
    if (kind < 2 && !Presenter{*session_}.goals().goals.empty()) {
      const std::uint32_t goal = draw(tasks::Goals::count + 1);
      if (goal < tasks::Goals::count) {
        session_->goals().start(goal);
      } else {
        session_->goals().leave();
      }
      observe(phrase({"goal ", goal}));
    } else if (kind < 9) {
      use_a_target();
    } else if (kind < 18) {
      use_a_control(kind < 14, kind == 17);
    } else if (kind == 18) {
      session_->simulation().undo();
      observe("undo");
    } else {
      session_->clear_run();
      observe("clear");
    }
    wait();
  }

  void wait() {
    const std::uint32_t kind = draw(8);
    if (kind == 0) return;
    if (kind == 1) {
      for (int frame = 0; frame < 20; ++frame) session_->tick(0.1);
    } else {
      (void)session_->advance(kind < 4 ? draw(1500) / 1000.0 : 4.0 * kind);
    }
    observe("wait");
  }

  // A control that the scene offers, or else any that isn't locked.
  void use_a_target() {
    std::vector<const Control*> usable = play::usable_in_run(*session_);
    std::erase_if(usable, [&](const Control* each) { return session_->tasks().locks(each->id); });
    std::vector<const Control*> drawn = usable;
    std::erase_if(drawn, [&](const Control* each) { return !is_listed(each->id, targets_); });
    use_one_of(drawn.empty() || draw(4) == 0 ? usable : drawn, false);
  }

  void use_a_control(bool prefers_main, bool is_script) {
    const std::vector<const Control*> usable = play::usable_in_run(*session_);
    std::vector<const Control*> main = usable;
    std::erase_if(main,
                  [&](const Control* each) { return !session_->page().on_first_screen(*each); });
    use_one_of(prefers_main && !main.empty() ? main : usable, is_script);
  }

  void use_one_of(const std::vector<const Control*>& controls, bool is_script) {
    if (controls.empty()) return;
    const Control& control = *controls[draw(controls.size())];
    const Command command{control.id,
                          play::random_value(control, [this](std::uint32_t n) { return draw(n); })};
    const auto error = is_script && command.value ? session_->set(command.id, *command.value)
                                                  : session_->perform_gesture({&command, 1});
    observe(phrase({is_script ? "script " : "use ", command.id, "=",
                    command.value ? text_of(*command.value) : "", error ? error->words() : ""}));
  }

  void observe(const std::string& move) {
    std::printf("# seed %u, move %d: %s\n", seed_, ++move_count_, move.c_str());
    observe_page();
    observe_words();
    note("state", play::state(session_->model()));
    note("metrics", object_of([&](Json& json) {
           write_metric_table(json.key("all"), session_->model().metrics());
         }));
    note("settings link", settings_query(*session_));
    std::string link;
    (void)moment_query(*session_, link);
    note("moment link", link);
    observe_scene("wide", {1000, 560});
    observe_scene("narrow", {390, 410});
    if (move_count_ % 40 == 20) observe_rarely();
  }

  void observe_page() {
    note("page", object_of([&](Json& json) { write_page_state(json, *session_); }));
    note("timeline", object_of([&](Json& json) { write_timeline(json, *session_); }));
    note("story", object_of([&](Json& json) { write_story(json.key("all"), session_->tasks()); }));
    std::string order;
    for (const Control* control : session_->controls()) {
      Json json;
      write_controls(json, {control});
      note("control " + control->id, json.text());
      append(order, {control->id, session_->page().offers(*control) ? " " : "(not offered) "});
    }
    note("controls", order);
  }

  void observe_words() {
    const play::Narrated narrator = play::narrated(*session_);
    note("description", narrator.describe());
    note("response", narrator.response().value_or("(assembled)"));
    const SceneSummary summary = narrator.summary();
    note("summary", object_of([&](Json& json) {
           json.member("items", summary.items);
           json.member("caption", summary.table.caption);
           json.member("headings", summary.table.headings);
           json.member("rows", summary.table.rows);
         }));
    const StatusLine status = narrator.status_line();
    note("status", phrase({status.text(), " id ", status.id, " goal ",
                           Presenter{*session_}.goals().status.sentence, " invites ",
                           status.invitation ? status.invitation->id : ""}));
    (void)announcer_.trigger_count();
    note("spoken", announcer_.speak());
    note("offer", announcer_.speak_offer());
  }

  void observe_scene(const std::string& board, ImVec2 size) {
    Scene scene{*session_};
    scene.shows_chips = move_count_ % 2 == 0;
    note(board + " picture", picture_of(scene, scene_pane, size));
    std::string labels;
    targets_.clear();
    for (const Canvas::Target& target : scene.targets()) {
      append(labels, {target.id, " ", target.label, target.has_hand ? " (hand); " : "; "});
      append(targets_, {target.control, ","});
    }
    note(board + " targets", labels);
  }

  // These are slow or long.
  void observe_rarely() {
    note("history",
         object_of([&](Json& json) { write_history(json.key("all"), session_->timeline()); }));
    note("experiments", play::narrated(*session_).describe_experiments());
    if (seed_ >= 8) return;
    Scene scene{*session_};
    for (Pane pane = messages_pane; pane < scene.panes(); ++pane) {
      std::string text = picture_of(scene, pane, {700, 220});
      for (const std::string& line : scene.answer(pane).lines) append(text, {" ", line});
      for (const auto& row : scene.answer(pane).table) {
        for (const Cell& cell : row) append(text, {" | ", cell.words});
      }
      note(phrase({"pane ", pane}), text);
    }
  }

  // A hash of the triangles' corners and colors.
  static std::string picture_of(Scene& scene, Pane pane, ImVec2 size) {
    static DrawContext context;
    context.set_pixel_ratio(1);
    context.begin(size);
    scene.draw(pane, {0, 0, size.x, size.y}, {.size = size, .reduced_motion = true}, context);
    std::string bytes;
    for (const ImDrawVert& vertex : context.draw_list().VtxBuffer) {
      bytes.append(reinterpret_cast<const char*>(&vertex.pos), sizeof vertex.pos);
      bytes.append(reinterpret_cast<const char*>(&vertex.col), sizeof vertex.col);
    }
    return std::to_string(distributed::xxh64(bytes));
  }

  void note(const std::string& name, const std::string& text) {
    std::string& seen = seen_[name];
    if (seen != text) std::printf("%s: %s\n", name.c_str(), text.c_str());
    seen = text;
  }

  std::uint32_t seed_;
  distributed::Generator rng_;
  std::unique_ptr<Session> session_;
  Announcer announcer_;
  std::map<std::string, std::string> seen_;
  std::string targets_;  // the ids of the controls in the scene
  int move_count_ = 0;
};

}  // namespace

int main(int count, char** arguments) {
  const Sim* sim = count > 1 ? find_sim(arguments[1]) : nullptr;
  if (!sim) {
    std::fputs("usage: recording SIM [SEEDS]\n", stderr);
    return 2;
  }
  const std::uint32_t seeds =
      count > 2 ? static_cast<std::uint32_t>(std::atoi(arguments[2])) : default_seeds;
  for (std::uint32_t seed = 0; seed < seeds; ++seed) Recorder{*sim, seed}.record();
  return 0;
}
