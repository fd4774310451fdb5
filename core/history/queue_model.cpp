#include <algorithm>
#include <map>

#include "history/models.hpp"

namespace distributed::history {
namespace {

// A queue that knows when each value leaves it, and so which values must enter it first.
class QueueMachine final : public StateMachine {
 public:
  QueueMachine(CallList<QueueModel> calls, SearchProblem& problem)
      : calls_(calls), value_of_(calls.size(), unseen) {
    number_values();
    for (std::size_t number = unseen + 1; number < values_.size(); ++number) {
      Value& value = values_[number];
      if (value.enqueues != 1) continue;
      // The only enqueue of a value that was seen did take effect, and before that answer.
      SearchProblem::Entry& enqueue = problem.entries[value.last_enqueue];
      enqueue.is_optional = false;
      enqueue.answer = std::clamp(value.gone_by, enqueue.call, enqueue.answer);
      by_exit_.push_back(number);
    }
    stable_sort(by_exit_, [&](std::size_t a, std::size_t b) {
      return values_[a].gone_by < values_[b].gone_by;
    });
    for (std::size_t turn = 0; turn < by_exit_.size(); ++turn) values_[by_exit_[turn]].turn = turn;
  }

  bool returns_more_than_it_got() const {
    return std::any_of(values_.begin(), values_.end(),
                       [](const Value& value) { return value.spare < 0; });
  }

  bool fits(std::size_t /*operation*/) override { return head_ == items_.size(); }

  bool apply(std::size_t operation) override {
    if (is_enqueue(operation)) {
      items_.push_back(value_of_[operation]);
      toggle(items_.size() - 1);
      return true;
    }
    if (head_ == items_.size()) return false;
    if (calls_[operation]->result()) {
      if (items_[head_] != value_of_[operation]) return false;
    } else {
      int& spare = values_[items_[head_]].spare;
      if (spare == 0) return false;
      --spare;
    }
    toggle(head_++);
    return true;
  }

  void undo(std::size_t operation) override {
    if (is_enqueue(operation)) {
      toggle(items_.size() - 1);
      items_.pop_back();
      return;
    }
    toggle(--head_);
    if (!calls_[operation]->result()) ++values_[items_[head_]].spare;
  }

  Fingerprint state() const override { return state_; }

  void on_status(std::size_t operation, Status /*from*/, Status to) override {
    if (!is_enqueue(operation)) return;
    Value& value = values_[value_of_[operation]];
    value.has_entered = to == Status::done;
    next_exit_ = std::min(next_exit_, value.turn);
    for (; next_exit_ < by_exit_.size() && values_[by_exit_[next_exit_]].has_entered;
         ++next_exit_) {
      ++effort;
    }
  }

  bool is_awaited(std::size_t operation) override {
    return !is_enqueue(operation) || value_of_[operation] != unseen;
  }

  // A value can't enter ahead of one that is gone before it could leave.
  bool is_dead_end(std::size_t operation) override {
    if (!is_enqueue(operation) || next_exit_ == by_exit_.size()) return false;
    return values_[by_exit_[next_exit_]].gone_by < values_[value_of_[operation]].stays_until;
  }

 private:
  static constexpr std::size_t unseen = 0;  // stands for all values that no dequeue returns

  struct Value {
    int enqueues = 0;
    int spare = 0;  // how many copies are left for dequeues that timed out
    std::size_t last_enqueue = 0;
    std::int64_t stays_until = unanswered;   // the first call of a dequeue that may take it
    std::int64_t gone_by = unanswered;       // the first answer of a dequeue that returns it
    std::size_t turn = SearchProblem::none;  // in by_exit_
    bool has_entered = false;
  };

  bool is_enqueue(std::size_t operation) const {
    return calls_[operation]->input.kind == QueueModel::enqueue;
  }

  void toggle(std::size_t position) {
    state_.toggle(std::uint64_t{position} * values_.size() + items_[position]);
  }

  void number_values() {
    std::map<std::int64_t, std::size_t> numbers;
    std::int64_t first_timeout = unanswered;
    for (std::size_t i = 0; i < calls_.size(); ++i) {
      const Call<QueueModel>& call = *calls_[i];
      if (is_enqueue(i)) continue;
      if (!call.result()) first_timeout = std::min(first_timeout, call.call);
      if (!call.result() || !call.output) continue;
      value_of_[i] = numbers.try_emplace(*call.output, values_.size()).first->second;
      if (value_of_[i] == values_.size()) values_.emplace_back();
      Value& value = values_[value_of_[i]];
      --value.spare;
      value.stays_until = std::min(value.stays_until, call.call);
      value.gone_by = std::min(value.gone_by, call.answer);
    }
    for (std::size_t i = 0; i < calls_.size(); ++i) {
      if (!is_enqueue(i)) continue;
      const auto found = numbers.find(calls_[i]->input.value);
      if (found != numbers.end()) value_of_[i] = found->second;
      Value& value = values_[value_of_[i]];
      ++value.enqueues;
      value.last_enqueue = i;
      if (++value.spare > 0) value.stays_until = std::min(value.stays_until, first_timeout);
    }
  }

  CallList<QueueModel> calls_;
  std::vector<std::size_t> value_of_;  // by operation
  std::vector<Value> values_ = std::vector<Value>(1);
  std::vector<std::size_t> by_exit_;  // the values that are seen and enqueued once, by `gone_by`
  std::size_t next_exit_ = 0;         // the first of them that hasn't entered
  std::vector<std::size_t> items_;    // all that have entered; the queue starts at head_
  std::size_t head_ = 0;
  Fingerprint state_;
};

}  // namespace

bool QueueModel::step(State& state, const Input& input, const Output* output) {
  if (input.kind == enqueue) {
    state.push_back(input.value);
    return true;
  }
  if (state.empty()) return !output || !output->has_value();
  const std::int64_t head = state.front();
  state.pop_front();
  return !output || *output == head;
}

std::string QueueModel::describe(const Input& input, const Output* output) {
  if (input.kind == enqueue) return phrase({"enqueue(", input.value, ")"});
  if (!output) return "dequeue()";
  return output->has_value() ? phrase({"dequeue() = ", **output}) : "dequeue() = empty";
}

Verdict QueueModel::search(CallList<QueueModel> calls, std::size_t limit) {
  SearchProblem problem = problem_of(QueueModel{}, calls);
  QueueMachine machine{calls, problem};
  if (machine.returns_more_than_it_got()) return {Verdict::no, 0};
  return search_order(problem, machine, limit);
}

}  // namespace distributed::history
