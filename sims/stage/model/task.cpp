#include "stage/model/task.hpp"

#include "stage/model/model.hpp"
#include "stage/texts.hpp"

namespace microsims::tasks {

Status note(Text sentence, NamedValues values) {
  return {Status::Kind::note, sentence, fill(sentence, values)};
}
Status miss(Text sentence, NamedValues values) {
  return {Status::Kind::miss, sentence, fill(sentence, values)};
}
Status lost(Text sentence, NamedValues values) {
  return {Status::Kind::lost, sentence, fill(sentence, values)};
}
Status doomed(Text sentence, NamedValues values) {
  return {Status::Kind::lost, sentence, fill(sentence, values), true};
}
Status won(Text sentence, NamedValues values) {
  return {Status::Kind::won, sentence, fill(sentence, values)};
}

int Attempt::count(std::string_view ids) const {
  int found = 0;
  for (const Mark& mark : marks) found += matches_any(mark.id, ids);
  return found;
}

std::size_t Story::index_of(std::string_view id) const {
  std::size_t index = 0;
  while (index < size() && (*this)[index].texts.id != id) ++index;
  return index;
}

Status Story::judge(std::size_t index, const Attempt& attempt, const Model& model) const {
  const Task& task = (*this)[index];
  if (!is_puzzle(index)) return task.goal(attempt, model);
  // The page locks these controls, but a script can still use them.
  for (const Mark& mark : attempt.moves) {
    if (mark.command && !task.uses(mark.id) && !is_listed(mark.id, unrelated_controls))
      return lost(stage_texts::task_locked_move);
  }
  if (task.budget.most > 0 && Attempt{attempt.moves}.count(task.budget.counts) > task.budget.most)
    return lost(stage_texts::task_over_budget);
  Status status = task.goal(attempt, model);
  return task.attack && !attempt.was_attacked && status.is_final() ? Status{} : status;
}

}  // namespace microsims::tasks
