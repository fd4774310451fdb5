// `announcements SIM` starts a figure's first goal, takes what it offers, and prints what a screen reader is told:
//
//   > heal                        the reader's move
//   The two leaders disagree.     a response
//   ? Which write wins?           a question, or news of a goal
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

constexpr int max_moves = 5;
constexpr int max_seconds_per_move = 90;

void print_line(const std::string& line) {
  std::puts(line.c_str());
}

std::string command_text(const Command& command) {
  return command.value ? phrase({command.id, "=", text_of(*command.value)}) : command.id;
}

// The move that the figure asks for or points at, if any.
std::optional<Command> next_move(const Session& session) {
  for (const Control& control : session.model().controls().all()) {
    const bool is_answer = control.prompt && !control.prompt().empty();
    if (is_answer && control.kind == ControlKind::button) return Command{control.id, {}};
  }
  const GoalCard card = Presenter{session}.goals();
  if (card.status.is_final()) return std::nullopt;
  if (card.first_move) return card.first_move;
  const StatusLine status = play::narrated(session).status_line();
  const Control* control = session.find(status.control);
  if (!control || !control->is_enabled()) return std::nullopt;
  if (!status.value && control->kind != ControlKind::button) return std::nullopt;
  return Command{status.control, status.value};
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
  const auto session_owner = new_session(*sim, 1);
  Session& session = *session_owner;
  SessionBuilder{session}.open("");
  play::Listener listener{session};
  session.goals().start(0);
  print_line("> start the goal");
  (void)listen_until_rest(session, listener);
  print_line("");
  for (int made = 0; made < max_moves; ++made) {
    const std::optional<Command> move = next_move(session);
    if (!move) break;
    const std::string text = command_text(*move);
    print_line("> " + text);
    if (session.perform_gesture({&*move, 1}) || !listen_until_rest(session, listener)) {
      std::fprintf(stderr, "%s was refused, or got no brief response\n", text.c_str());
      return 1;
    }
    print_line("");
  }
  print_summary(play::narrated(session).summary());
  return 0;
}
