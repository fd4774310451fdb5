// `announcements SIM` takes every offer that a figure makes, and prints what a screen reader is told:
//
//   > heal                        the reader's move
//   The two leaders disagree.     a response
//   ? Which write wins?           a question, an invitation or a link
//
// The scene's summary comes last. The program fails if a move gets no response or too long a one.

#include <cstdio>
#include <string>
#include <vector>

#include "listener.hpp"
#include "narrated.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/session/session_builder.hpp"

using namespace microsims;

namespace {

constexpr int max_moves = 12;
constexpr int max_seconds_per_move = 90;

void print_line(const std::string& line) {
  std::puts(line.c_str());
}

std::string command_text(const Command& command) {
  return command.value ? phrase({command.id, "=", text_of(*command.value)}) : command.id;
}

// The commands of the next move, as an Idea has them. Empty at the end of the route.
std::string next_move(const Session& session) {
  for (const Control& control : session.model().controls().all()) {
    const bool is_answer = control.prompt && !control.prompt().empty();
    if (is_answer && control.kind == ControlKind::button) return std::string{control.id};
  }
  const Presenter presenter{session};
  if (const auto invitation = presenter.invitation()) return command_text(*invitation);
  const Idea idea = presenter.idea();
  if (idea.commands == story_command) return {};
  if (!idea.commands.empty()) return idea.commands;
  const StatusLine status = play::narrated(session).status_line();
  return command_text({status.control, status.value});
}

// Prints what is said until the scene is at rest. Returns whether the move got a proper response.
bool listen_until_rest(const Session& session, play::Listener& listener) {
  bool is_answered = false, is_brief = true;
  for (int second = 0, quiet = 0; second < max_seconds_per_move && quiet < 2; ++second) {
    listener.wait(1);
    quiet = session.running() ? 0 : quiet + 1;
    for (const std::string& response : listener.heard) {
      print_line(response);
      is_answered = true;
      is_brief = is_brief && response.size() <= Announcer::longest;
    }
    for (const std::string& offer : listener.offers) print_line("? " + offer);
    listener.heard.clear();
    listener.offers.clear();
  }
  return is_answered && is_brief;
}

void print_row(const std::vector<std::string>& cells) {
  std::string line = "|";
  for (const std::string& cell : cells) append(line, {" ", cell, " |"});
  print_line(line);
}

void print_summary(const SceneSummary& summary) {
  print_line("Summary");
  for (const std::string& item : summary.items) print_line("- " + item);
  if (summary.table.rows.empty()) return;
  print_line("\n" + summary.table.caption);
  print_row(summary.table.headings);
  for (const std::vector<std::string>& row : summary.table.rows) print_row(row);
}

}  // namespace

int main(int count, char** arguments) {
  const Sim* sim = count == 2 ? find_sim(arguments[1]) : nullptr;
  if (!sim) return 2;
  Session session{*sim, 1};
  SessionBuilder{session}.choose_defaults("");
  play::Listener listener{session};
  for (int move = 0; move < max_moves; ++move) {
    const std::string commands = next_move(session);
    if (commands.empty()) break;
    print_line("> " + commands);
    if (session.follow({.commands = commands}) || !listen_until_rest(session, listener)) {
      std::fprintf(stderr, "%s was refused, or got no brief response\n", commands.c_str());
      return 1;
    }
    print_line("");
  }
  print_summary(play::narrated(session).summary());
  return 0;
}
