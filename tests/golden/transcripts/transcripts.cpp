// `transcripts SIM` plays the solution of each step and puzzle, and prints what happens:
//
//   step shrink
//   ----
//   show <shrink_setup>          a sentence appears, given by its key in texts.json
//   0.7 > r=2                    a command, with its time in seconds
//   3.1   stale-read, lane 0     an event
//   state lastRead.stale = true  a member of state() that has changed
//
// No wording appears, so a transcript changes only if the model or the story behaves differently.

#include <algorithm>
#include <cstdio>
#include <string>
#include <vector>

#include "hash/xxh64.hpp"
#include "json_reader.hpp"
#include "snapshot.hpp"
#include "stage/link/link_format.hpp"
#include "stage/session/session.hpp"
#include "stage/story/task_words.hpp"

using namespace microsims;

namespace {

constexpr std::uint32_t story_seed = 1;
// Limits that end a story that is stuck.
constexpr int max_presses = 6, max_frames = 20'000;
// A longer value is listed member by member, and a member with more changes gets only a hash.
constexpr std::size_t max_value_length = 72, max_changes = 40;

using Lines = std::vector<std::string>;

void print_line(const std::string& line) {
  std::puts(line.c_str());
}

Lines changes_in(const std::string& path, const JsonValue& before, const JsonValue& after) {
  if (before.text == after.text) return {};
  const bool is_whole = after.text.size() <= max_value_length || after.members.empty();
  if (is_whole && !path.empty()) return {phrase({path, " = ", after.text})};
  const std::string prefix = path.empty() ? "" : path + ".";
  const JsonValue absent;
  Lines lines;
  for (const auto& [name, value] : after.members) {
    const JsonValue* old = before.find(name);
    const Lines inner = changes_in(prefix + name, old ? *old : absent, value);
    lines.insert(lines.end(), inner.begin(), inner.end());
  }
  for (const auto& member : before.members) {
    if (!after.find(member.name)) lines.push_back(phrase({prefix, member.name, " is gone"}));
  }
  if (lines.size() <= max_changes || path.empty()) return lines;
  const auto hash = static_cast<std::uint32_t>(distributed::xxh64(after.text));
  return {phrase({path, " has ", lines.size(), " changes, hash ", std::to_string(hash)})};
}

/// Each method prints what is new since it was last called.
class Transcript {
 public:
  explicit Transcript(const Session& session)
      : session_(session), state_(play::state(session.model())) {}

  void print_marks() {
    const Record& record = session_.model().record();
    for (const Mark& mark : record.marks_since(std::min(marks_, record.total_marks()))) {
      std::string line = phrase({format_link_time(mark.at), mark.command ? " > " : "   ", mark.id});
      if (mark.value) append(line, {"=", text_of(*mark.value)});
      if (mark.lane != nobody) append(line, {", lane ", mark.lane});
      print_line(line);
    }
    marks_ = record.total_marks();
  }

  void print_state() {
    std::string state = play::state(session_.model());
    const char *before = state_.c_str(), *after = state.c_str();
    for (const std::string& change : changes_in("", read_json(before), read_json(after)))
      print_line("state " + change);
    state_ = std::move(state);
  }

  void print_sentences(Lines sentences) {
    for (const std::string& sentence : sentences) {
      if (!sentence.empty() && std::count(shown_.begin(), shown_.end(), sentence) == 0)
        print_line("show " + sentence);
    }
    shown_ = std::move(sentences);
  }

 private:
  const Session& session_;
  std::string state_;
  std::size_t marks_ = 0;
  Lines shown_;
};

void print_heading(std::string_view kind, std::string_view id) {
  print_line(phrase({"\n", kind, " ", id, "\n----"}));
}

// Each task has its own run, so its first changes are relative to a page that has just loaded.
void print_task(const Sim& sim, const tasks::Task& task) {
  const auto session_owner = new_session(sim, story_seed);
  Session& session = *session_owner;
  Transcript transcript{session};
  (void)session.navigator().open_task(task.texts.id);
  const TaskPlayer& player = session.tasks();
  print_heading(player.is_puzzle() ? "puzzle" : "step", task.texts.id);
  transcript.print_marks();
  transcript.print_state();
  const auto observe = [&] {
    transcript.print_marks();
    const TaskWords words = task_words(session.tasks());
    transcript.print_sentences({words.sentence, words.task, words.hint, words.note});
  };
  const auto has_result = [&] { return player.screen() == TaskPlayer::Screen::result; };
  observe();
  for (int press = 0; press < max_presses && !has_result(); ++press) {
    const bool is_asking = player.screen() == TaskPlayer::Screen::question;
    if (is_asking) print_line(phrase({"answer ", task.sentences().answers[task.correct - 1]}));
    session.navigator().advance_story(is_asking ? std::optional{task.correct - 1} : std::nullopt);
    observe();
    // Advancing in run time keeps the playback speed out of the transcript.
    for (int frame = 0; frame < max_frames && session.tasks().is_performing(); ++frame) {
      (void)session.advance(0.02);
      observe();
    }
  }
  if (!has_result()) print_line("no result");
  transcript.print_state();
}

}  // namespace

int main(int count, char** arguments) {
  const Sim* sim = count == 2 ? find_sim(arguments[1]) : nullptr;
  if (!sim) return 2;
  const play::KeysAsWords keys{*sim};
  const auto session_owner = new_session(*sim, story_seed);
  Session& session = *session_owner;
  print_line(phrase({"load ", sim->id, ", seed ", story_seed, "\n----"}));
  const std::string state = play::state(session.model());
  const char* json = state.c_str();
  for (const std::string& member : changes_in("", {}, read_json(json)))
    print_line("state " + member);
  if (const tasks::Story* story = session.tasks().story()) {
    for (std::size_t i = 0; i < story->size(); ++i) print_task(*sim, (*story)[i]);
  }
  return 0;
}
