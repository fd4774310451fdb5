#include "stage/story/story_json.hpp"

#include <algorithm>

#include "stage/story/task_words.hpp"
#include "stage/text/glossary.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

using Terms = std::vector<std::string_view>;

void add_terms(Terms& terms, std::string_view sentence) {
  for (const std::string_view term : terms_in(sentence)) {
    if (std::find(terms.begin(), terms.end(), term) == terms.end()) terms.push_back(term);
  }
}

// Writes a step or a puzzle with what the record says about it, and adds its terms to `all_terms`.
void write_listed(Json& json, const StoryRecord& record, const tasks::Task& task,
                  Terms& all_terms) {
  const char* id = task.texts.id;
  const tasks::Sentences texts = task.sentences();
  using Flag = StoryRecord::Flag;
  Terms terms;
  for (const Text sentence : {texts.setup, texts.question, texts.task, texts.result, texts.why}) {
    add_terms(terms, sentence);
    add_terms(all_terms, sentence);
  }
  json.object([&] {
    json.member("id", id);
    json.member("title", texts.title.view());
    json.member("done", record.has(id, Flag::done));
    json.key("terms").array([&] {
      for (const std::string_view term : terms) json.value(term);
    });
    if (task.is_bonus) json.member("isBonus", true);
    json.member("asks", task.asks());
    json.member("answered", record.has(id, Flag::right) || record.has(id, Flag::wrong));
    json.member("correct", record.has(id, Flag::right));
    json.member("solved", record.has(id, Flag::solved));
    json.member("scored", record.has(id, Flag::scored));
    json.member("shown", record.has(id, Flag::shown));
    json.member("result", record.conclusion(id));
  });
  add_terms(all_terms, record.conclusion(id));
}

void write_answers(Json& json, const TaskPlayer& player) {
  const tasks::Sentences texts = player.task().sentences();
  json.key("answers").array([&] {
    for (const Text answer : texts.answers) {
      if (!answer.empty()) json.value(with_placeholders_filled(player, answer));
    }
  });
}

// The tasks that have a caption for it or, if none does, the first step, the middle one and the last.
std::vector<std::size_t> pictured_tasks(const tasks::Story& story) {
  constexpr std::size_t most = 3;
  std::vector<std::size_t> indices;
  for (std::size_t i = 0; i < story.size() && indices.size() < most; ++i) {
    if (!story[i].sentences().broke.empty()) indices.push_back(i);
  }
  if (!indices.empty()) return indices;
  const std::size_t steps = story.steps.size();
  for (std::size_t i = 0; i < steps; ++i) {
    if (i == 0 || i == steps / 2 || i + 1 == steps) indices.push_back(i);
  }
  return indices;
}

void write_pictures(Json& json, const TaskPlayer& player) {
  const tasks::Story* story = player.story();
  for (const std::size_t index : pictured_tasks(*story)) {
    const char* id = (*story)[index].texts.id;
    const tasks::Sentences texts = (*story)[index].sentences();
    const bool is_done = player.record().has(id, StoryRecord::Flag::done) ||
                         player.record().has(id, StoryRecord::Flag::solved);
    json.object([&] {
      json.member("id", id);
      // The caption says what the learner did, so it has to wait until they have.
      json.member("caption", (is_done && !texts.broke.empty() ? texts.broke : texts.title).view());
      json.member("isSpoiler", story->is_puzzle(index) && !is_done);
    });
  }
}

void write_recap_and_definitions(Json& json, const TaskPlayer& player, const tasks::Recap& recap,
                                 Terms terms) {
  json.key("recap").object([&] {
    const auto write = [&](const char* key, Text text) {
      json.member(key, text.view());
      add_terms(terms, text);
    };
    write("rule", recap.rule);
    write("tradeOff", recap.trade_off);
    write("finePrint", recap.fine_print);
    write("realSystems", recap.real_systems);
    write("question", recap.question);
    write("answer", recap.answer);
    json.key("pictures").array([&] { write_pictures(json, player); });
  });
  json.key("definitions").object([&] {
    for (const std::string_view term : terms) {
      const FoundTerm found = find_term(term);
      if (found.length > 0) json.member(term, definition_of(found.entry));
    }
  });
}

std::string task_action(const TaskPlayer& player) {
  const tasks::Story& story = *player.story();
  const std::size_t next = player.index() + 1;
  switch (player.screen()) {
    case TaskPlayer::Screen::task:
      if (!player.has_hints()) return stage_texts::task_do_it;
      return player.has_more_hints() ? stage_texts::task_hint : stage_texts::task_show_solution;
    case TaskPlayer::Screen::playing:
      return player.is_paused() ? stage_texts::story_continue : Text{};
    case TaskPlayer::Screen::result:
      if (next == story.size()) return stage_texts::story_see_recap;
      if (next == story.steps.size()) return stage_texts::task_first_puzzle;
      return fill(stage_texts::story_next, {{"title", story[next].sentences().title}});
    case TaskPlayer::Screen::free:
      if (player.index() == story.size()) return stage_texts::story_see_recap;
      return player.index() == 0 ? stage_texts::story_start : stage_texts::story_resume;
    case TaskPlayer::Screen::question:
    case TaskPlayer::Screen::finished:
      break;
  }
  return {};
}

bool keeps_loss_in_view(const TaskPlayer& player) {
  return player.is_puzzle() && player.has_played_on() &&
         player.status().kind == tasks::Status::Kind::lost;
}

// A quick learner may have played on without reading the verdict, so it stays within reach here.
void write_why(Json& json, const TaskPlayer& player) {
  const tasks::Sentences texts = player.task().sentences();
  const bool is_won = player.screen() == TaskPlayer::Screen::result;
  Text question = texts.why_question;
  std::string answer = is_won ? with_placeholders_filled(player, texts.why) : "";
  if (player.has_played_on() && !keeps_loss_in_view(player)) {
    question = stage_texts::task_earlier_result;
    answer = player.status().sentence;
  }
  if (answer.empty()) return;
  json.key("why").object([&] {
    json.member("question", question.view());
    json.member("answer", answer);
  });
}

void write_current_task(Json& json, const TaskPlayer& player, const TaskWords& words) {
  // Indexed by tasks::Status::Kind.
  constexpr const char* tones[] = {"", "", "miss", "lost", ""};
  const tasks::Task& task = player.task();
  const tasks::Sentences texts = task.sentences();
  const TaskPlayer::Screen screen = player.screen();
  json.member("question", words.task);
  json.member("goal", task_goal(player));
  json.member("note", words.note);
  json.member("hasPlayedOn", player.has_played_on());
  if (keeps_loss_in_view(player)) json.member("loss", player.status().sentence);
  json.member("tone", player.hides_loss() ? "" : tones[static_cast<int>(player.status().kind)]);
  json.member("isOwn", player.place().is_own);
  json.member("hasMoves", player.has_moves());
  json.member("canUndo", player.can_undo());
  json.member("hasHints", player.has_hints());
  json.key("hints").array([&] {
    for (const Text hint : player.hints()) json.value(with_placeholders_filled(player, hint));
  });
  json.member("hasMoreHints", player.has_more_hints());
  json.member("canAttack", task.attack && screen == TaskPlayer::Screen::task);
  if (screen == TaskPlayer::Screen::question) write_answers(json, player);
  if (player.answer())
    json.member("predicted", with_placeholders_filled(player, texts.answers[*player.answer()]));
  if (task.budget.most > 0 && (!player.has_played_on() || keeps_loss_in_view(player))) {
    const int used = tasks::Attempt{player.attempt().moves}.count(task.budget.counts);
    json.member("budget", fill(texts.budget, {{"used", used}, {"most", task.budget.most}}));
    json.member("budgetUsed", used);
    json.member("budgetMost", task.budget.most);
  }
  write_why(json, player);
  if (screen != TaskPlayer::Screen::result) return;
  json.member("isSolved", player.story()->is_scored(player.index()) && player.place().is_own);
  if (player.answer()) json.member("correct", *player.answer() + 1 == task.correct);
  json.member("explanation", words.explanation);
}

void write_members(Json& json, const TaskPlayer& player) {
  // Indexed by TaskPlayer::Screen.
  constexpr const char* screens[] = {"setup", "challenge", "playing", "result", "finished", "away"};
  const tasks::Story& story = *player.story();
  const TaskWords words = task_words(player);
  json.member("screen", screens[static_cast<std::size_t>(player.screen())]);
  json.member("current", player.index());
  json.member("sentence", words.sentence);
  json.member("action", task_action(player));
  if (player.is_in_task()) write_current_task(json, player, words);
  Terms terms;
  for (const auto* list : {&story.steps, &story.puzzles}) {
    json.key(list == &story.steps ? "steps" : "puzzles").array([&] {
      for (const tasks::Task& task : *list) write_listed(json, player.record(), task, terms);
    });
  }
  add_terms(terms, words.sentence);
  add_terms(terms, words.note);
  add_terms(terms, player.status().sentence);
  add_terms(terms, words.explanation);
  if (player.is_in_task()) {
    for (const Text hint : player.hints()) add_terms(terms, hint);
  }
  write_recap_and_definitions(json, player, story.recap, std::move(terms));
}

}  // namespace

void write_story(Json& json, const TaskPlayer& player) {
  if (!player.story()) return json.null();
  json.object([&] { write_members(json, player); });
}

}  // namespace microsims
