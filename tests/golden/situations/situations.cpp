// Prints an example of each situation that a sim's narrator names: a link that leads there, and what is said.
//
//   situations SIM FOLDER EXAMPLES
//
// The names are those of `enum class Situation` in the sim's FOLDER. A link in the file EXAMPLES is kept if it
// still leads to its situation, and random play looks for the others. The program fails if it can't reach one.
// Then add a line with the situation's name and a link to the file, or delete the situation.

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>

#include "narrated.hpp"
#include "random/distributions.hpp"
#include "random_input.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/session/link.hpp"
#include "stage/session/session_builder.hpp"

using namespace microsims;

namespace {

constexpr std::uint32_t most_seeds = 1500;
// The search goes on for this long after it has found a link, because a later one may be shorter.
constexpr std::uint32_t least_seeds = 150;
constexpr int moves_per_run = 14;

// The enumerators that follow `enum class Situation` in this file, which has one on each line.
std::vector<std::string> situations_in(const std::filesystem::path& file) {
  std::ifstream source{file};
  std::string line;
  while (std::getline(source, line) && !line.starts_with("enum class Situation ")) continue;
  std::vector<std::string> names;
  while (std::getline(source, line) && !line.starts_with("};")) {
    std::string word;
    std::istringstream{line} >> word;
    if (!word.empty() && !word.starts_with("//")) names.push_back(word.substr(0, word.find(',')));
  }
  return names;
}

std::vector<std::string> situations_of(const std::filesystem::path& folder) {
  for (const auto& entry : std::filesystem::recursive_directory_iterator{folder}) {
    if (!entry.is_regular_file()) continue;
    if (auto names = situations_in(entry.path()); !names.empty()) return names;
  }
  return {};
}

class Examples {
 public:
  Examples(const Sim& sim, std::vector<std::string> names) : sim_(sim), names_(std::move(names)) {}

  void read(const char* path) {
    std::ifstream file{path};
    for (std::string line; std::getline(file, line);) {
      std::string name;
      std::string link;
      std::istringstream{line} >> name >> link;
      if (link.starts_with('?') && leads_to(link, name)) kept_[name] = link;
    }
  }

  void search() {
    if (kept_.size() == names_.size()) return;
    for (std::uint32_t seed = 0; seed < most_seeds; ++seed) {
      if (seed >= least_seeds && kept_.size() + found_.size() == names_.size()) break;
      play(seed);
    }
    kept_.merge(found_);
  }

  /// Returns whether every situation has an example.
  bool print() const {
    for (const std::string& name : names_) {
      if (kept_.contains(name)) {
        print(name, kept_.at(name));
      } else {
        std::fprintf(stderr, "No link leads to the situation %s\n", name.c_str());
      }
    }
    return kept_.size() == names_.size();
  }

 private:
  const std::string& situation_of(const Session& session) const {
    return names_.at(static_cast<std::size_t>(session.narrator().situation_index(session.model())));
  }

  bool leads_to(const std::string& link, const std::string& name) const {
    std::vector<std::string> warnings;
    const auto session = open_link(sim_, link, warnings);
    return warnings.empty() && situation_of(*session) == name;
  }

  void play(std::uint32_t seed) {
    const auto session_owner = new_session(sim_, seed % 8 + 1);
    Session& session = *session_owner;
    if (seed % 4 == 3) SessionBuilder{session}.open("link-version&story");
    session.navigator().show_simulation();
    distributed::Generator rng{seed};
    const auto draw = [&rng](std::uint32_t n) { return distributed::uniform_below(rng, n); };
    note(session);
    for (int move = 0; move < moves_per_run; ++move) {
      make_move(session, draw);
      note(session);
      for (std::uint32_t waits = draw(3) == 0 ? draw(3) : 12; waits > 0; --waits) {
        (void)session.advance(waits > 6 || waits < 3 ? 0.4 : 5);
        note(session);
      }
    }
  }

  // Main controls come up more often than the rest, because they lead through the lesson.
  static void make_move(Session& session, const play::Draw& draw) {
    const std::uint32_t kind = draw(3);
    std::vector<const Control*> usable = play::usable_in_run(session);
    std::vector<const Control*> main = usable;
    std::erase_if(main,
                  [&](const Control* each) { return !session.page().on_first_screen(*each); });
    if (kind < 2 && !main.empty()) usable = main;
    (void)play::use_at_random(session, *usable[draw(static_cast<std::uint32_t>(usable.size()))],
                              draw);
  }

  void note(const Session& session) {
    const std::string& name = situation_of(session);
    std::string query;
    if (kept_.contains(name) || moment_query(session, query)) return;
    const std::string link = "?" + query;
    const bool is_shorter = !found_.contains(name) || link.size() < found_[name].size();
    if (is_shorter && leads_to(link, name)) found_[name] = link;
  }

  void print(const std::string& name, const std::string& link) const {
    std::vector<std::string> warnings;
    const auto session = open_link(sim_, link, warnings);
    const play::Narrated run = play::narrated(*session);
    const std::string goal =
        sim_.goals ? sim_.goals().experiment.judge(session->model()).sentence : "";
    const std::string spoken = run.response().value_or("");
    std::printf("%s %s\n  status: %s\n", name.c_str(), link.c_str(), run.prompt().c_str());
    if (!goal.empty()) std::printf("  goal:   %s\n", goal.c_str());
    if (!spoken.empty()) std::printf("  spoken: %s\n", spoken.c_str());
  }

  const Sim& sim_;
  std::vector<std::string> names_;
  std::map<std::string, std::string> kept_;  // links, by situation
  std::map<std::string, std::string> found_;
};

}  // namespace

int main(int count, char** arguments) {
  const Sim* sim = count == 4 ? find_sim(arguments[1]) : nullptr;
  if (!sim) {
    std::fputs("usage: situations SIM FOLDER EXAMPLES\n", stderr);
    return 2;
  }
  std::vector<std::string> names = situations_of(arguments[2]);
  if (names.empty()) {
    std::fprintf(stderr, "%s has no `enum class Situation` with one name on each line\n",
                 arguments[2]);
    return 1;
  }
  Examples examples{*sim, std::move(names)};
  examples.read(arguments[3]);
  examples.search();
  return examples.print() ? 0 : 1;
}
