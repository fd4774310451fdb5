// Opens the links that a release handed out, and says which no longer open with all their inputs.
//
//   links open NOTICES RELEASE/SIM.txt
//   links notices RELEASE/SIM.txt...   prints the NOTICES of these files
//   links record SIM                   prints such a file
//
// After its migrations, each of a link's settings must apply. Each move must be made, or else be kept for a reason that
// the migrations know of. Sharing the run must lose nothing. A solution must win, or warn that it needs a look by hand.
// NOTICES lists the links that warn or lose, so that no other can begin to.

#include <algorithm>
#include <cstdio>
#include <filesystem>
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
  // A task without a run plays its own start, and Write a Node drops the moves before its last run.
  if (stored > 0 && kept != stored && !session.sim().starts_runs_afresh)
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

struct Opened {
  Problems problems;
  std::string notice;  // empty if the link opens silently, and wins where it should
};

Opened open_line(const Sim& sim, std::string_view line) {
  const bool is_solution = take_until(line, '?') == solution_prefix;
  const MigratedLink link = migrate(sim.id, line);
  std::vector<std::string> warnings;
  const auto session = open_link(sim, line, warnings);
  const std::size_t unmade = unmade_moves(*session).size();

  Problems problems = settings_without_effect(*session, link.query);
  if (warnings.size() != link.warnings.size() + unmade)
    problems.insert(problems.end(), warnings.begin(), warnings.end());
  check_moves(*session, link, problems);
  if (StoredLink{link.query}.has_run()) check_sharing(*session, problems);
  const bool loses = is_solution && session->tasks().screen() != TaskPlayer::Screen::result;
  if (loses && warnings.empty()) problems.emplace_back("it no longer wins, and has no warning");

  std::string notice;
  if (!link.warnings.empty()) notice += " may-differ";
  if (unmade > 0) append(notice, {" unmade=", unmade});
  if (loses) notice += " loses";
  return {problems, notice};
}

std::vector<std::string> lines_in(const std::filesystem::path& file) {
  std::ifstream stream{file};
  std::vector<std::string> lines;
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

// Such as "0.4.0 line 12:".
std::string label_of(const std::filesystem::path& file, std::size_t index) {
  return phrase({file.parent_path().filename().string(), " line ", index + 1, ":"});
}

int open_links(const Sim& sim, const std::filesystem::path& file,
               const std::vector<std::string>& notices) {
  const std::vector<std::string> links = lines_in(file);
  int failed = 0;
  for (std::size_t i = 0; i < links.size(); ++i) {
    auto [problems, notice] = open_line(sim, links[i]);
    const std::string label = label_of(file, i);
    std::string listed;
    for (const std::string& line : notices) {
      if (line.starts_with(label)) listed = line.substr(label.size());
    }
    if (notice != listed)
      problems.push_back(phrase({label, " its notice is '", notice, "', not '", listed, "'"}));
    if (problems.empty()) continue;
    ++failed;
    std::printf("%s\n", links[i].c_str());
    for (const std::string& problem : problems) std::printf("  %s\n", problem.c_str());
  }
  return !links.empty() && failed == 0 ? 0 : 1;
}

void print_notices(const Sim& sim, const std::filesystem::path& file) {
  const std::vector<std::string> links = lines_in(file);
  for (std::size_t i = 0; i < links.size(); ++i) {
    const std::string notice = open_line(sim, links[i]).notice;
    if (!notice.empty()) std::puts((label_of(file, i) + notice).c_str());
  }
}

}  // namespace

int main(int count, char** arguments) {
  if (count < 3) return 2;
  const std::string what = arguments[1];
  const std::filesystem::path last = arguments[count - 1];
  const Sim* sim = find_sim(last.stem().string());
  if (!sim) return 2;
  if (what == "open") return open_links(*sim, last, lines_in(arguments[2]));
  if (what == "notices") {
    for (int i = 2; i < count; ++i) print_notices(*sim, arguments[i]);
    return 0;
  }
  for (const std::string& line : lines_to_record(*sim)) std::puts(line.c_str());
  return 0;
}
