#include "history/search.hpp"

#include <algorithm>
#include <optional>

#include "history/visited.hpp"
#include "internal/history/explored.hpp"
#include "internal/history/index_set.hpp"
#include "order/stable_sort.hpp"
#include "text/error.hpp"

namespace distributed::history {
namespace {

// Operations are ranked by their answers, because the earliest is the best guess for the next one.
// Each counts what it waits for and becomes ready at 0, so that no step scans the whole history.
class Search {
 public:
  Search(const SearchProblem& problem, StateMachine& machine, std::size_t limit)
      : machine_(machine),
        limit_(limit),
        reads_(problem.entries.size()),
        writes_(problem.entries.size()),
        signals_(problem.entries.size() + problem.groups) {
    constexpr std::uint64_t effort_per_state = 256;
    constexpr std::uint64_t highest_limit = std::uint64_t{1} << 50;
    const std::size_t size = problem.entries.size();
    most_effort_ = effort_per_state * (std::min<std::uint64_t>(limit, highest_limit) + size);
    moves_.reserve(size);
    choices_.reserve(size);
    links_.reserve(problem.dependencies.size());

    const std::vector<std::size_t> rank_of = rank_operations(problem.entries);
    for (const auto& [earlier, later] : problem.dependencies) link(earlier, rank_of[later]);
    by_call_ = sorted_places(size, [&](std::size_t a, std::size_t b) {
      return problem.entries[a].call < problem.entries[b].call;
    });
    for (std::size_t& operation : by_call_) operation = rank_of[operation];
    chain_twins();
  }

  Verdict run() {
    std::size_t states = 0;
    pass_time();
    do {
      take_reads();
      if (required_ == 0) return {Verdict::yes, states};
      if (!explored_.insert(position(), used_, machine_.effort)) continue;
      if (states == limit_) return {Verdict::undecided, limit_};
      ++states;
      choices_.push_back({moves_.size()});
    } while (take_next_choice());
    if (is_exhausted()) return {Verdict::undecided, limit_};
    return {Verdict::no, states};
  }

  std::vector<std::size_t> order() const {
    std::vector<std::size_t> operations;
    for (const Move& move : moves_) {
      if (move.kind != Move::skip) operations.push_back(nodes_[move.rank].operation);
    }
    return operations;
  }

 private:
  using Status = StateMachine::Status;
  static constexpr std::size_t none = SearchProblem::none;

  struct Node : SearchProblem::Entry {
    std::size_t operation = 0;
    std::uint64_t bit = 0;    // in used_, for the first 64 unanswered writes
    std::uint32_t waits = 1;  // for its call time, and for each dependency
    bool is_done = false;
  };
  // An operation or a group that others wait for.
  struct Signal {
    std::size_t raised = 0;
    std::size_t last_link = none;
  };
  struct Link {
    std::size_t rank;
    std::size_t previous;
  };
  struct Move {
    enum Kind : std::uint8_t { read, write, skip };
    Kind kind;
    std::size_t rank;
    std::size_t first_open;  // as it was before the move
    std::size_t called;      // likewise
  };
  // A state to backtrack to.
  struct Choice {
    std::size_t moves;
    std::size_t next_rank = 0;  // the write to try next, or `none` if nothing is left to try
  };

  std::vector<std::size_t> rank_operations(const std::vector<SearchProblem::Entry>& entries) {
    const auto by_answer = [&](std::size_t a, std::size_t b) {
      return entries[a].answer < entries[b].answer;
    };
    std::vector<std::size_t> rank_of(entries.size());
    nodes_.reserve(entries.size());
    std::uint64_t next_bit = 1;
    for (const std::size_t operation : sorted_places(entries.size(), by_answer)) {
      rank_of[operation] = nodes_.size();
      Node& node = nodes_.emplace_back(Node{entries[operation], operation});
      if (!node.is_optional) ++required_;
      if (node.is_optional && !node.is_read_only && node.answer == unanswered) {
        node.bit = next_bit;
        next_bit <<= 1;
      }
    }
    return rank_of;
  }

  void link(std::size_t signal, std::size_t rank) {
    links_.push_back({rank, signals_[signal].last_link});
    signals_[signal].last_link = links_.size() - 1;
    ++nodes_[rank].waits;
  }

  void chain_twins() {
    if (nodes_.empty() || nodes_.back().answer != unanswered) return;
    Visited families(1);
    std::vector<std::size_t> latest;
    for (const std::size_t rank : by_call_) {
      const Node& node = nodes_[rank];
      if (node.twins == none || !node.is_optional || node.answer != unanswered) continue;
      const std::size_t family = families.number({node.twins});
      if (family == latest.size()) {
        latest.push_back(node.operation);
      } else {
        link(latest[family], rank);
        latest[family] = node.operation;
      }
    }
  }

  Fingerprint position() const {
    const Fingerprint state = machine_.state();
    return {done_.low ^ mix_64(state.low ^ 0x5851f42d4c957f2d),
            done_.high ^ mix_64(state.high ^ 0x2545f4914f6cdd1d)};
  }

  IndexSet& ready_like(const Node& node) { return node.is_read_only ? reads_ : writes_; }

  void release(std::size_t rank) {
    ++machine_.effort;
    Node& node = nodes_[rank];
    if (--node.waits > 0) return;
    ready_like(node).insert(rank);
    if (node.is_read_only) waiting_reads_.push_back(rank);
  }

  void block(std::size_t rank) {
    Node& node = nodes_[rank];
    if (node.waits++ == 0) ready_like(node).erase(rank);
  }

  void raise(Signal& signal) {
    if (signal.raised++ > 0) return;
    for (std::size_t i = signal.last_link; i != none; i = links_[i].previous) {
      release(links_[i].rank);
    }
  }

  void lower(Signal& signal) {
    if (--signal.raised > 0) return;
    for (std::size_t i = signal.last_link; i != none; i = links_[i].previous) block(links_[i].rank);
  }

  // Opens the operations that were called no later than the earliest answer that is still to come.
  void pass_time() {
    for (; first_open_ < nodes_.size() && nodes_[first_open_].is_done; ++first_open_) {
      ++machine_.effort;
    }
    if (first_open_ == nodes_.size()) return;
    const std::int64_t deadline = nodes_[first_open_].answer;
    for (; called_ < nodes_.size() && nodes_[by_call_[called_]].call <= deadline; ++called_) {
      machine_.on_status(nodes_[by_call_[called_]].operation, Status::future, Status::open);
      release(by_call_[called_]);
    }
  }

  void toggle_done(std::size_t rank) {
    Node& node = nodes_[rank];
    node.is_done = !node.is_done;
    used_ ^= node.bit;
    if (node.bit == 0) done_.toggle(rank);
  }

  // The machine already knows of the move.
  void record(Move::Kind kind, std::size_t rank) {
    const Node& node = nodes_[rank];
    moves_.push_back({kind, rank, first_open_, called_});
    toggle_done(rank);
    ready_like(node).erase(rank);
    if (!node.is_optional) --required_;
    raise(signals_[node.operation]);
    if (kind == Move::write && node.group != none) raise(signals_[nodes_.size() + node.group]);
    pass_time();
  }

  void undo_last_move() {
    const Move move = moves_.back();
    const Node& node = nodes_[move.rank];
    moves_.pop_back();
    first_open_ = move.first_open;
    while (called_ > move.called) {
      const std::size_t rank = by_call_[--called_];
      block(rank);
      machine_.on_status(nodes_[rank].operation, Status::open, Status::future);
    }
    if (move.kind == Move::write && node.group != none) lower(signals_[nodes_.size() + node.group]);
    lower(signals_[node.operation]);
    if (!node.is_optional) ++required_;
    ready_like(node).insert(move.rank);
    toggle_done(move.rank);
    machine_.on_status(node.operation, Status::done, Status::open);
    if (move.kind == Move::write) machine_.undo(node.operation);
  }

  bool is_exhausted() const { return machine_.effort > most_effort_; }

  void take_reads() {
    waiting_reads_.clear();
    for (std::size_t rank = reads_.next(0); rank != none; rank = reads_.next(rank + 1)) {
      waiting_reads_.push_back(rank);
    }
    // Placing one may add others to the list, or let one fit that didn't.
    std::size_t moves_before = 0;
    do {
      moves_before = moves_.size();
      std::size_t left = 0;
      for (std::size_t i = 0; i < waiting_reads_.size() && !is_exhausted(); ++i) {
        const std::size_t rank = waiting_reads_[i];
        if (!try_read(rank)) waiting_reads_[left++] = rank;
      }
      waiting_reads_.resize(left);
    } while (moves_.size() > moves_before);
  }

  bool try_read(std::size_t rank) {
    ++machine_.effort;
    if (!machine_.fits(nodes_[rank].operation)) return false;
    machine_.on_status(nodes_[rank].operation, Status::open, Status::done);
    record(Move::read, rank);
    return true;
  }

  // The state to which the write would lead if the last move, an optional write, were left out.
  // None if there is no such move, or if the write would be illegal.
  std::optional<Fingerprint> state_without_last_move(std::size_t write) {
    if (moves_.empty() || moves_.back().kind != Move::write) return std::nullopt;
    const Node& last = nodes_[moves_.back().rank];
    if (!last.is_optional) return std::nullopt;
    machine_.effort += 4;
    machine_.undo(last.operation);
    std::optional<Fingerprint> state;
    if (machine_.apply(write)) {
      state = machine_.state();
      machine_.undo(write);
    }
    machine_.apply(last.operation);
    return state;
  }

  bool try_write(std::size_t rank) {
    ++machine_.effort;
    const Node& node = nodes_[rank];
    // An optional write can wait until another needs it, or until its answer is the deadline.
    if (node.is_optional && rank != first_open_ && !machine_.is_awaited(node.operation)) {
      return false;
    }
    machine_.effort += 3;
    const std::optional<Fingerprint> shortcut = state_without_last_move(node.operation);
    const Fingerprint before = machine_.state();
    if (!machine_.apply(node.operation)) return false;
    const Fingerprint after = machine_.state();
    const bool is_wasteful = (node.is_optional && after == before) || after == shortcut;
    machine_.on_status(node.operation, Status::open, Status::done);
    if (is_wasteful || machine_.is_dead_end(node.operation)) {
      machine_.on_status(node.operation, Status::done, Status::open);
      machine_.undo(node.operation);
      return false;
    }
    record(Move::write, rank);
    return true;
  }

  // Leaves out an optional operation whose answer holds up the others.
  bool try_skip() {
    const Node& node = nodes_[first_open_];
    if (!node.is_optional || node.answer == unanswered || node.waits > 0) return false;
    machine_.on_status(node.operation, Status::open, Status::done);
    record(Move::skip, first_open_);
    return true;
  }

  // Backtracks to the last choice that has an untried move, and makes that move. False if there is
  // none, or if the effort is used up.
  bool take_next_choice() {
    for (; !choices_.empty() && !is_exhausted(); choices_.pop_back()) {
      Choice& choice = choices_.back();
      if (choice.next_rank == none) continue;
      while (moves_.size() > choice.moves) undo_last_move();
      for (auto rank = writes_.next(choice.next_rank); rank != none;
           rank = writes_.next(rank + 1)) {
        if (is_exhausted()) return false;
        choice.next_rank = rank + 1;
        if (try_write(rank)) return true;
      }
      choice.next_rank = none;
      if (try_skip()) return true;
    }
    return false;
  }

  StateMachine& machine_;
  std::size_t limit_;
  std::uint64_t most_effort_ = 0;
  std::vector<Node> nodes_;           // by rank
  std::vector<std::size_t> by_call_;  // ranks
  IndexSet reads_;                    // the ranks that are ready
  IndexSet writes_;
  std::vector<Signal> signals_;  // of the operations, then of the groups
  std::vector<Link> links_;
  std::size_t first_open_ = 0;  // the lowest rank that isn't done
  std::size_t called_ = 0;      // how many of by_call_ are open or done
  std::size_t required_ = 0;    // how many operations must still be placed
  std::uint64_t used_ = 0;      // the operations that are done and have a bit
  Fingerprint done_;            // the others that are done
  std::vector<std::size_t> waiting_reads_;
  std::vector<Move> moves_;
  std::vector<Choice> choices_;
  Explored explored_;
};

// The search uses these numbers as indexes.
void check_numbers(const SearchProblem& problem) {
  const std::size_t size = problem.entries.size();
  if (problem.groups > SIZE_MAX - size) throw_out_of_range("search: there are too many groups");
  for (const auto& [earlier, later] : problem.dependencies) {
    if (earlier < size + problem.groups && later < size) continue;
    throw_out_of_range("search: ", later, " waits for ", earlier, ", but one of them is unknown");
  }
  for (const SearchProblem::Entry& entry : problem.entries) {
    if (entry.group < problem.groups || entry.group == SearchProblem::none) continue;
    throw_out_of_range("search: there is no group ", entry.group);
  }
}

}  // namespace

void check_times(std::size_t operation, std::int64_t call, std::int64_t answer) {
  if (answer >= call) return;
  throw_invalid_argument("history: operation ", operation, " is answered at ", answer,
                         ", must not be before its call at ", call);
}

Verdict search_order(const SearchProblem& problem, StateMachine& machine, std::size_t limit,
                     std::vector<std::size_t>* order) {
  check_numbers(problem);
  Search search{problem, machine, limit};
  const Verdict verdict = search.run();
  if (order && verdict.answer == Verdict::yes) *order = search.order();
  return verdict;
}

}  // namespace distributed::history
