// Plays each sim at random and prints two hashes for every seed: one of its states, which rewording can't
// change, and one of its words. The first seeds play freely, and the others play the story.
//
//   played [SIM]        one line for each seed
//   played SIM SEED     the text behind both hashes, to compare with that of another build

#include <cstdio>
#include <cstdlib>
#include <string>

#include "hash/xxh64.hpp"
#include "random/distributions.hpp"
#include "random_input.hpp"
#include "snapshot.hpp"
#include "stage/model/controls_json.hpp"
#include "stage/model/sim.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/scene/page_json.hpp"
#include "stage/story/story_json.hpp"
#include "stage/text/text.hpp"

using namespace microsims;

namespace {

constexpr std::uint32_t free_seeds = 6, seeds = 9;
constexpr int free_acts = 30, acts_per_task = 8, most_ticks = 400;

using Snapshot = std::string (*)(const Session&);

// What the page shows around the scene.
std::string page_of(const Session& session) {
  Json json;
  json.object([&] {
    write_page_state(json, session);
    json.key("timeline").object([&] { write_timeline(json, session); });
    write_story(json.key("story"), session.tasks());
  });
  return json.text() + "\n";
}

std::string states_in(const Session& session) {
  const Model& model = session.model();
  std::string text = phrase({play::history_of(model), "speed ", number_text(model.time_scale(), 3),
                             " hint ", play::narrated(session).status_line().control, " tones "});
  for (const Metric& metric : model.metrics()) append(text, {static_cast<int>(metric.tone)});
  return text + "\n" + page_of(session);
}

std::string words_in(const Session& session) {
  Json controls;
  write_controls(controls, session.controls());
  return phrase({play::words_of(play::narrated(session)), Presenter{session}.experiment_results(),
                 "\n", controls.text(), "\n", page_of(session)});
}

class Player {
 public:
  Player(const Sim& sim, std::uint32_t seed, Snapshot snapshot)
      : session_(sim, seed), rng_(seed), snapshot_(snapshot) {}

  const Session& session() const { return session_; }

  std::string play_freely() {
    for (int act = 0; act < free_acts; ++act) act_at_random(play::usable_in_run(session_));
    return text_;
  }

  /// Tries each task at random, and then has the story show how it's done.
  std::string play_story() {
    for (const std::string_view id : session_.task_ids()) {
      (void)session_.open_task(id);
      text_ += snapshot_(session_);
      if (session_.tasks().is_in_task()) try_task();
      for (int press = 0; press < 6 && session_.current_task() == id; ++press) {
        session_.advance_story(0);
        watch();
      }
    }
    return text_;
  }

 private:
  void try_task() {
    if (session_.tasks().task().asks()) session_.advance_story(draw(2));
    for (int act = 0; act < acts_per_task; ++act) {
      std::vector<const Control*> usable = play::usable_in_run(session_);
      std::erase_if(usable, [&](const Control* each) { return session_.tasks().locks(each->id); });
      if (usable.empty() || session_.tasks().screen() != TaskPlayer::Screen::task) break;
      act_at_random(usable);
      if (draw(8) == 0) session_.act_in_task(&TaskPlayer::undo);
    }
    session_.act_in_task(&TaskPlayer::attack);
    watch();
    session_.act_in_task(&TaskPlayer::restart);
  }

  void act_at_random(const std::vector<const Control*>& usable) {
    const Control& control = *usable[draw(static_cast<std::uint32_t>(usable.size()))];
    (void)play::use_at_random(session_, control, [this](std::uint32_t n) { return draw(n); });
    (void)session_.advance(draw(3000) / 1000.0);
    text_ += snapshot_(session_);
  }

  void watch() {
    text_ += snapshot_(session_);
    for (int tick = 0; tick < most_ticks && session_.is_performing(); ++tick) {
      (void)session_.advance(tick < 20 ? 0.7 : 5);
      text_ += snapshot_(session_);
    }
  }

  std::uint32_t draw(std::uint32_t bound) { return distributed::uniform_below(rng_, bound); }

  Session session_;
  distributed::Generator rng_;
  Snapshot snapshot_;
  std::string text_;
};

std::string states_played(const Sim& sim, std::uint32_t seed) {
  const play::KeysAsWords keys{sim};
  Player player{sim, seed, states_in};
  return seed < free_seeds ? player.play_freely() : player.play_story();
}

std::string words_played(const Sim& sim, std::uint32_t seed) {
  Player player{sim, seed, words_in};
  if (seed >= free_seeds) return player.play_story();
  const std::string text = player.play_freely();
  return text + play::narrated(player.session()).describe_experiments();  // slow, so only once
}

unsigned long long hash_of(const std::string& text) {
  return distributed::xxh64(text);
}

}  // namespace

int main(int count, char** arguments) {
  const Sim* only = count > 1 ? find_sim(arguments[1]) : nullptr;
  if (count > 1 && !only) return 2;
  if (count > 2) {
    const auto seed = static_cast<std::uint32_t>(std::atoi(arguments[2]));
    std::puts((states_played(*only, seed) + words_played(*only, seed)).c_str());
    return 0;
  }
  for (const Sim* sim : all_sims()) {
    if (only && sim != only) continue;
    for (std::uint32_t seed = 0; seed < seeds; ++seed) {
      std::printf("%s %u states %016llx words %016llx\n", std::string{sim->id}.c_str(), seed,
                  hash_of(states_played(*sim, seed)), hash_of(words_played(*sim, seed)));
    }
  }
  return 0;
}
