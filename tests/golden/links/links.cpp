// Opens the links that a release handed out, and says which no longer open with all their inputs.
//
//   links open RELEASE/SIM.txt
//   links record SIM               prints such a file
//
// After its migrations, each of a link's settings must apply. Each move must be made, or else be kept for a reason that
// the migrations know of. Sharing the run must lose nothing. A solution must win, or warn that it needs a look by hand.

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

#include "record.hpp"
#include "snapshot.hpp"
#include "stage/migrations/migrate.hpp"
#include "stage/migrations/stored_link.hpp"
#include "stage/session/link.hpp"
#include "stage/text/text.hpp"

using namespace microsims;

namespace {

using Problems = std::vector<std::string>;

std::vector<UnmadeMove> unmade_moves(const Session& session) {
  return session.timeline().unmade_until(session.timeline().end());
}

// Earlier releases named a message by its number, which any correction can change.
bool names_message_by_number(const Command& command) {
  return fault_of(command.id) && command.value &&
         text_of(*command.value).find('.') == std::string::npos;
}

void check_moves(const Session& session, const MigratedLink& link, Problems& problems) {
  const std::vector<UnmadeMove> unmade = unmade_moves(session);
  const std::size_t stored = StoredLink{link.query}.moves().size();
  const std::size_t kept = session.timeline().commands().size() + unmade.size();
  // A task without a run plays its own start, and an editor's controls are never logged.
  if (stored > 0 && kept != stored && !session.editor())
    problems.push_back(phrase({"it has ", stored, " moves, and the run has ", kept}));
  if (unmade.empty() || !link.warnings.empty()) return;
  // The first one may explain the others.
  const Command& first = unmade.front().command;
  const bool is_retired =
      std::count(link.retired_moves.begin(), link.retired_moves.end(), first.id) > 0;
  // Some of the oldest links look handwritten, so they get today's defaults without a warning.
  const bool has_other_defaults =
      !StoredLink{link.query}.has("link-version") && session.find(first.id);
  if (!is_retired && !has_other_defaults && !names_message_by_number(first))
    problems.push_back(phrase({"no migration explains the move '", first.id, "'"}));
}

void check_sharing(const Session& session, Problems& problems) {
  std::string shared;
  std::string shared_again;
  std::vector<std::string> warnings;
  (void)moment_query(session, shared);
  const auto reopened = open_link(session.sim(), shared, warnings);
  (void)moment_query(*reopened, shared_again);
  const bool is_same = shared == shared_again && warnings.size() == unmade_moves(session).size() &&
                       play::state(reopened->model()) == play::state(session.model());
  if (!is_same) problems.push_back("it opens differently once shared as ?" + shared);
}

Problems problems_of(const Sim& sim, std::string_view line) {
  const bool is_solution = take_until(line, '?') == solution_prefix;
  const MigratedLink link = migrate(sim.id, line);
  std::vector<std::string> warnings;
  const auto session = open_link(sim, line, warnings);

  Problems problems = settings_without_effect(*session, link.query);
  if (warnings.size() != link.warnings.size() + unmade_moves(*session).size())
    problems.insert(problems.end(), warnings.begin(), warnings.end());
  check_moves(*session, link, problems);
  if (StoredLink{link.query}.has_run()) check_sharing(*session, problems);
  const bool wins = session->tasks().screen() == TaskPlayer::Screen::result;
  if (is_solution && !wins && warnings.empty())
    problems.emplace_back("it no longer wins, and has no warning");
  return problems;
}

int open_links(const Sim& sim, const std::string& file) {
  std::ifstream lines{file};
  int count = 0;
  int failed = 0;
  for (std::string line; std::getline(lines, line); ++count) {
    const Problems problems = problems_of(sim, line);
    if (problems.empty()) continue;
    ++failed;
    std::printf("%s\n", line.c_str());
    for (const std::string& problem : problems) std::printf("  %s\n", problem.c_str());
  }
  return count > 0 && failed == 0 ? 0 : 1;
}

}  // namespace

int main(int count, char** arguments) {
  if (count != 3) return 2;
  const std::string what = arguments[1];
  const std::string file = arguments[2];
  const std::string stem = file.substr(0, file.rfind('.'));
  const Sim* sim = find_sim(stem.substr(stem.rfind('/') + 1));
  if (!sim) return 2;
  if (what != "record") return open_links(*sim, file);
  for (const std::string& line : lines_to_record(*sim)) std::puts(line.c_str());
  return 0;
}
