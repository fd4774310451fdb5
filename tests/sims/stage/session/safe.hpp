#pragma once
// A hands-on story about a safe whose door opens a second after the right number is dialed.

#include "task_walk.hpp"

namespace microsims {

class Safe : public ModelOf<Safe> {
 public:
  explicit Safe(std::uint64_t /*seed*/) { declare(); }

  int dial = 0, locks = 1;
  /// By all safes together, as a measure of work.
  static inline Milliseconds simulated = 0ms;

  Milliseconds busy_for() const override { return left_; }
  void state(Json& json) const override {
    json.member("dial", dial);
    json.member("locks", locks);
  }
  std::string describe() const { return {}; }
  StatusLine status_line() const { return {.news = "The safe."}; }

 protected:
  void declare() override {
    controls_.slider("dial", "Dial", dial, {0, 19, 1});
    controls_.slider("locks", "Locks", locks, {1, 3, 1});
    controls_.button("pull", "Pull", [this] { left_ = 1000ms; });
    controls_.button("knock", "Knock", [] {});
  }
  void simulate(Milliseconds time) override {
    simulated += time;
    left_ -= time;
    const bool opens = dial == 7 && locks < 3;
    if (left_ == 0ms) record_.mark(now() + time, MarkKind::act, opens ? "opened" : "stuck", "Door");
  }

 private:
  Milliseconds left_ = 0ms;
};

inline constexpr Text safe_open = "Open.", safe_stuck = "Stuck.";

inline tasks::Status open_the_safe(const tasks::Attempt& attempt, const Safe&) {
  if (attempt.count("opened") > 0) return tasks::won(safe_open);
  return attempt.count("stuck") > 0 ? tasks::miss(safe_stuck) : tasks::Status{};
}

inline tasks::Status keep_it_shut(const tasks::Attempt& attempt, const Safe&) {
  return attempt.count("opened") > 0 ? tasks::lost(safe_open) : tasks::won(safe_stuck);
}

inline const tasks::Story& safe_story() {
  static const tasks::Story story{
      .steps =
          {{.texts = {.id = "open"},
            .controls = "dial,pull",
            .goal = tasks::goal<open_the_safe>,
            .solution = "dial=7 +100 pull @opened"},
           {.texts =
                {"guess",
                 [] {
                   return tasks::Sentences{.answers = {"No", "Yes"}, .explanations = {"It was 7."}};
                 }},
            .start = "dial=7 pull +500",
            .correct = 2,
            .goal = tasks::goal<open_the_safe>,
            .solution = "..."}},
      .puzzles = {{.texts = {"crack",
                             [] {
                               return tasks::Sentences{.hints = {"Odd.", "Prime."}};
                             }},
                   .controls = "dial,pull",
                   .goal = tasks::goal<open_the_safe>,
                   .solution = "dial=7 pull ...",
                   .budget = {"pull", 1}},
                  {.texts = {"defend",
                             [] {
                               return tasks::Sentences{.hints = {"More.", "Three."}};
                             }},
                   .settings = "locks=2",
                   .controls = "locks",
                   .goal = tasks::goal<keep_it_shut>,
                   .solution = "locks=3",
                   .attack = [](const Safe&) { return std::string{"dial=7 pull ..."}; }}},
      .recap = {}};
  return story;
}

inline const Sim safe_sim = [] {
  Sim sim = play::sim_of_model<Safe>("safe");
  sim.tasks = safe_story;
  return sim;
}();

using SafeScreen = TaskPlayer::Screen;

}  // namespace microsims
