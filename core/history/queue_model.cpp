#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "history/models.hpp"

namespace distributed::history {
namespace {

constexpr std::size_t unpaired = SearchProblem::none;

// For each call, the enqueue whose value it returned or the dequeue that returned its value, if
// any. None if a value that was returned was also enqueued twice, so that the pairs are ambiguous.
std::optional<std::vector<std::size_t>> pair_by_value(CallList<QueueModel> calls) {
  std::map<std::int64_t, std::size_t> dequeues;
  for (std::size_t i = 0; i < calls.size(); ++i) {
    const Call<QueueModel>& call = *calls[i];
    if (call.input.kind == QueueModel::dequeue && call.result() && call.output) {
      dequeues.emplace(*call.output, i);
    }
  }
  std::vector<std::size_t> partners(calls.size(), unpaired);
  for (std::size_t i = 0; i < calls.size(); ++i) {
    if (calls[i]->input.kind != QueueModel::enqueue) continue;
    const auto found = dequeues.find(calls[i]->input.value);
    if (found == dequeues.end()) continue;
    if (partners[found->second] != unpaired) return std::nullopt;
    partners[found->second] = i;
    partners[i] = found->second;
  }
  return partners;
}

// A queue that doesn't choose an order for concurrent enqueues. An item may leave unless another
// item's enqueue was answered before its own was called. With distinct values, that is enough
// (T. Henzinger et al., "Aspect-Oriented Linearizability Proofs", CONCUR 2013).
class QueueMachine final : public StateMachine {
 public:
  QueueMachine(CallList<QueueModel> calls, std::vector<std::size_t> partners)
      : calls_(calls), partners_(std::move(partners)) {}

  SearchProblem problem() const {
    SearchProblem problem = problem_of(QueueModel{}, calls_);
    for (std::size_t i = 0; i < calls_.size(); ++i) {
      SearchProblem::Entry& entry = problem.entries[i];
      // Like a read, an answered dequeue can go as soon as it fits. on_status() removes its item.
      entry.is_read_only = !is_enqueue(i) && calls_[i]->result();
      if (!is_enqueue(i)) continue;
      // An item can only be in the way, so it enters at its answer or when its dequeue is called.
      if (partners_[i] != unpaired) {
        entry.is_optional = false;
        entry.answer = std::clamp(calls_[partners_[i]]->call, entry.call, entry.answer);
        problem.dependencies.push_back({i, partners_[i]});
      }
      if (!entry.is_optional) entry.call = entry.answer;
    }
    return problem;
  }

  bool fits(std::size_t dequeue) override {
    if (!calls_[dequeue]->output) return items_.empty();
    return partners_[dequeue] != unpaired && may_leave(partners_[dequeue]);
  }

  bool apply(std::size_t operation) override {
    if (is_enqueue(operation)) {
      add(operation);
      return true;
    }
    // A dequeue that timed out does best to take the item that holds up the most others.
    for (const Item& item : unclaimed_) {
      ++effort;
      const std::size_t enqueue = item.second;
      if (!may_leave(enqueue)) continue;
      taken_.push_back(enqueue);
      remove(enqueue);
      return true;
    }
    return false;
  }

  void undo(std::size_t operation) override {
    if (is_enqueue(operation)) return remove(operation);
    add(taken_.back());
    taken_.pop_back();
  }

  Fingerprint state() const override { return state_; }

  void on_status(std::size_t operation, Status from, Status to) override {
    if (is_enqueue(operation) || partners_[operation] == unpaired) return;
    if (to == Status::done) remove(partners_[operation]);
    if (from == Status::done) add(partners_[operation]);
  }

  // An enqueue is optional only if nobody saw its value.
  bool is_awaited(std::size_t operation) override { return !is_enqueue(operation); }

 private:
  using Item = std::pair<std::int64_t, std::size_t>;  // an enqueue's answer and index
  static constexpr std::uint64_t effort_per_change = 8;

  bool is_enqueue(std::size_t operation) const {
    return calls_[operation]->input.kind == QueueModel::enqueue;
  }

  bool may_leave(std::size_t enqueue) const {
    return calls_[enqueue]->call <= items_.begin()->first;
  }

  void add(std::size_t enqueue) {
    effort += effort_per_change;
    items_.emplace(calls_[enqueue]->answer, enqueue);
    if (partners_[enqueue] == unpaired) unclaimed_.emplace(calls_[enqueue]->answer, enqueue);
    state_.toggle(enqueue);
  }

  void remove(std::size_t enqueue) {
    effort += effort_per_change;
    items_.erase({calls_[enqueue]->answer, enqueue});
    unclaimed_.erase({calls_[enqueue]->answer, enqueue});
    state_.toggle(enqueue);
  }

  CallList<QueueModel> calls_;
  std::vector<std::size_t> partners_;
  std::set<Item> items_;
  std::set<Item> unclaimed_;        // the items that no dequeue returns
  std::vector<std::size_t> taken_;  // by dequeues that timed out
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
  if (std::optional<std::vector<std::size_t>> partners = pair_by_value(calls)) {
    QueueMachine machine{calls, std::move(*partners)};
    return search_order(machine.problem(), machine, limit);
  }
  return search_steps(QueueModel{}, calls, limit);
}

}  // namespace distributed::history
