// Plays each sim at random and prints two hashes for every seed: one of its states, which rewording can't
// change, and one of its words. The first seeds play freely, and the others play the story.
//
//   played [SIM]        one line for each seed
//   played SIM SEED     the text behind both hashes, with a heading for each move, for tools/compare

#include <cstdio>
#include <cstdlib>
#include <string>
#include <vector>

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

struct Move {
  std::string name;
  std::string snapshot;
};
using Moves = std::vector<Move>;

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
      : owner_(new_session(sim, seed)), rng_(seed), snapshot_(snapshot) {}

  const Session& session() const { return session_; }

  Moves play_freely() {
    for (int act = 0; act < free_acts; ++act) act_at_random(play::usable_in_run(session_));
    return moves_;
  }

  /// Tries each task at random, and then has the story show how it's done.
  Moves play_story() {
    for (const std::string_view id : session_.navigator().task_ids()) {
      (void)session_.navigator().open_task(id);
      note(phrase({"task ", id}));
      if (session_.tasks().is_in_task()) try_task();
      for (int press = 0; press < 6 && session_.navigator().current_task() == id; ++press) {
        session_.navigator().advance_story(0);
        watch("advance the story");
      }
    }
    return moves_;
  }

 private:
  void try_task() {
    if (session_.tasks().task().asks()) session_.navigator().advance_story(draw(2));
    for (int act = 0; act < acts_per_task; ++act) {
      std::vector<const Control*> usable = play::usable_in_run(session_);
      std::erase_if(usable, [&](const Control* each) { return session_.tasks().locks(each->id); });
      if (usable.empty() || session_.tasks().screen() != TaskPlayer::Screen::task) break;
      act_at_random(usable);
      if (draw(8) == 0) session_.navigator().act_in_task(&TaskPlayer::undo);
    }
    session_.navigator().act_in_task(&TaskPlayer::attack);
    watch("attack");
    session_.navigator().act_in_task(&TaskPlayer::restart);
  }

  void act_at_random(const std::vector<const Control*>& usable) {
    const Control& control = *usable[draw(static_cast<std::uint32_t>(usable.size()))];
    const std::string name = "use " + control.id;
    (void)play::use_at_random(session_, control, [this](std::uint32_t n) { return draw(n); });
    (void)session_.advance(draw(3000) / 1000.0);
    note(name);
  }

  void watch(const std::string& cause) {
    note(cause);
    for (int tick = 0; tick < most_ticks && session_.tasks().is_performing(); ++tick) {
      (void)session_.advance(tick < 20 ? 0.7 : 5);
      note("watch");
    }
  }

  void note(const std::string& name) { moves_.push_back({name, snapshot_(session_)}); }

  std::uint32_t draw(std::uint32_t bound) { return distributed::uniform_below(rng_, bound); }

  std::unique_ptr<Session> owner_;
  Session& session_ = *owner_;
  distributed::Generator rng_;
  Snapshot snapshot_;
  Moves moves_;
};

Moves states_played(const Sim& sim, std::uint32_t seed) {
  const play::KeysAsWords keys{sim};
  Player player{sim, seed, states_in};
  return seed < free_seeds ? player.play_freely() : player.play_story();
}

Moves words_played(const Sim& sim, std::uint32_t seed) {
  Player player{sim, seed, words_in};
  if (seed >= free_seeds) return player.play_story();
  Moves moves = player.play_freely();
  // This is slow, so do it only once.
  moves.push_back({"experiments", play::narrated(player.session()).describe_experiments()});
  return moves;
}

unsigned long long hash_of(const Moves& moves) {
  std::string text;
  for (const Move& move : moves) text += move.snapshot;
  return distributed::xxh64(text);
}

void print(const std::string& run, const Moves& moves) {
  int number = 0;
  for (const Move& move : moves) {
    std::printf("# %s, move %d: %s\n%s", run.c_str(), ++number, move.name.c_str(),
                move.snapshot.c_str());
    if (!move.snapshot.ends_with('\n')) std::puts("");
  }
}

}  // namespace

int main(int count, char** arguments) {
  const Sim* only = count > 1 ? find_sim(arguments[1]) : nullptr;
  if (count > 1 && !only) return 2;
  if (count > 2) {
    const auto seed = static_cast<std::uint32_t>(std::atoi(arguments[2]));
    print(phrase({"states of seed ", seed}), states_played(*only, seed));
    print(phrase({"words of seed ", seed}), words_played(*only, seed));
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
