#include "registers.hpp"

#include <algorithm>
#include <span>

#include "../../history/visited.hpp"

namespace distributed::history {
namespace {

class Registers final : public StateMachine {
 public:
  Registers(SearchProblem& problem, const std::vector<Access>& accesses) : problem_(problem) {
    number_values(accesses);
    merge_untested_values();
    for (const Part& part : parts_) {
      if (!part.stores()) continue;
      ++values_[part.stored].stores_left;
      values_[part.stored].last_store = part.operation;
    }
    require_only_sources();
    for (Part& part : parts_) {
      part.is_required = part.needs() && !problem_.entries[part.operation].is_optional;
      if (part.is_required) ++values_[part.tested].needs_left;
    }
    describe_operations();
    overwritten_.reserve(parts_.size());
  }

  bool needs_unwritten_value() const {
    return std::any_of(values_.begin(), values_.end(),
                       [](const Value& value) { return value.is_lost() && !value.is_initial; });
  }

  bool fits(std::size_t operation) override {
    for (const Part& part : parts_of(operation)) {
      if ((held_[part.key] == part.tested) != part.needs()) return false;
    }
    return true;
  }

  bool apply(std::size_t operation) override {
    const Part& part = parts_of(operation)[0];
    if (part.needs() && held_[part.key] != part.tested) return false;
    overwritten_.push_back(held_[part.key]);
    hold(part.key, part.stored);
    return true;
  }

  void undo(std::size_t operation) override {
    hold(parts_of(operation)[0].key, overwritten_.back());
    overwritten_.pop_back();
  }

  Fingerprint state() const override { return state_; }

  void on_status(std::size_t operation, Status from, Status to) override {
    const int opened = (to == Status::open) - (from == Status::open);
    const int finished = (to == Status::done) - (from == Status::done);
    for (const Part& part : parts_of(operation)) {
      if (part.needs()) values_[part.tested].open_needs += opened;
      if (part.kind == CasOperation::refused) values_[part.tested].open_refusals += opened;
      if (part.is_required) values_[part.tested].needs_left -= finished;
      if (part.stores()) values_[part.stored].stores_left -= finished;
    }
  }

  bool is_awaited(std::size_t operation) override {
    const Part& part = parts_of(operation)[0];
    return values_[part.stored].open_needs > 0 || values_[held_[part.key]].open_refusals > 0;
  }

  bool is_dead_end(std::size_t operation) override {
    const std::size_t old = overwritten_.back();
    return old != parts_of(operation)[0].stored && values_[old].is_lost();
  }

 private:
  // An access whose key and values are numbered from 0. No two registers share a value's number.
  struct Part {
    std::size_t operation;
    std::size_t key;
    std::size_t tested = 0;  // what a read returned, or what a compare-and-set expected
    std::size_t stored = 0;
    CasOperation::Kind kind = CasOperation::read;
    bool is_required = false;  // whether the register must hold `tested` at some time

    bool needs() const { return kind == CasOperation::read || kind == CasOperation::cas; }
    bool stores() const { return kind == CasOperation::write || kind == CasOperation::cas; }
  };
  struct Value {
    bool is_initial = false;
    bool is_tested = false;
    std::size_t last_store = 0;
    // Operations that aren't done.
    int stores_left = 0;
    int needs_left = 0;
    // Operations that are open.
    int open_needs = 0;
    int open_refusals = 0;

    bool is_lost() const { return needs_left > 0 && stores_left == 0; }
  };

  std::span<const Part> parts_of(std::size_t operation) const {
    return {parts_.data() + starts_[operation], starts_[operation + 1] - starts_[operation]};
  }

  void hold(std::size_t key, std::size_t value) {
    state_.toggle(held_[key]);
    state_.toggle(value);
    held_[key] = value;
  }

  void number_values(const std::vector<Access>& accesses) {
    Visited keys(1);
    Visited numbers(3);
    const auto number = [&](std::size_t key, std::int64_t value) {
      // A word may have only 32 bits.
      const std::size_t found = numbers.number(
          {key, static_cast<std::uint32_t>(value), static_cast<std::uint32_t>(value >> 32)});
      if (found == values_.size()) values_.push_back({.is_initial = value == 0});
      return found;
    };
    parts_.reserve(accesses.size());
    starts_.reserve(problem_.entries.size() + 1);
    values_.reserve(accesses.size() + 1);
    std::size_t key = 0;
    for (std::size_t i = 0; i < accesses.size(); ++i) {
      const Access& access = accesses[i];
      if (access.operation == starts_.size()) starts_.push_back(parts_.size());
      if (i == 0 || access.key != accesses[i - 1].key) key = keys.number({access.key});
      Part part{.operation = access.operation, .key = key, .kind = access.kind};
      if (key == held_.size()) held_.push_back(number(key, 0));
      if (part.stores()) part.stored = number(key, access.value);
      if (part.kind != CasOperation::write) {
        part.tested = number(key, part.kind == CasOperation::read ? access.value : access.from);
        values_[part.tested].is_tested = true;
      }
      parts_.push_back(part);
    }
    starts_.push_back(parts_.size());
  }

  // Values that no read returns and no compare-and-set expects are indistinguishable.
  void merge_untested_values() {
    std::vector<std::size_t> merged(held_.size(), SearchProblem::none);
    for (Part& part : parts_) {
      if (!part.stores() || values_[part.stored].is_tested) continue;
      if (merged[part.key] == SearchProblem::none) merged[part.key] = part.stored;
      part.stored = merged[part.key];
    }
  }

  // The only write of a value that was seen did take effect, and before that answer.
  void require_only_sources() {
    for (const Part& part : parts_) {
      const SearchProblem::Entry& reader = problem_.entries[part.operation];
      if (!part.needs() || reader.is_optional) continue;
      const Value& value = values_[part.tested];
      if (value.is_initial || value.stores_left != 1) continue;
      SearchProblem::Entry& source = problem_.entries[value.last_store];
      source.is_optional = false;
      source.answer = std::clamp(reader.answer, source.call, source.answer);
    }
  }

  void describe_operations() {
    const std::size_t operations = problem_.entries.size();
    // Operations that wait for different others aren't interchangeable.
    const bool has_twins = problem_.dependencies.empty();
    Visited effects(3);
    problem_.groups = values_.size();
    problem_.dependencies.reserve(problem_.dependencies.size() + parts_.size());
    for (const Part& part : parts_) {
      SearchProblem::Entry& entry = problem_.entries[part.operation];
      entry.is_read_only = !part.stores();
      if (part.stores()) entry.group = part.stored;
      if (has_twins && entry.answer == unanswered) {
        entry.twins = effects.number({part.kind, part.tested, part.stored});
      }
      // Don't try a read over and over before its value is written.
      if (part.kind == CasOperation::read && !values_[part.tested].is_initial) {
        problem_.dependencies.push_back({operations + part.tested, part.operation});
      }
    }
  }

  SearchProblem& problem_;
  std::vector<Part> parts_;
  std::vector<std::size_t> starts_;  // of each operation in parts_
  std::vector<Value> values_;
  std::vector<std::size_t> held_;  // by key
  std::vector<std::size_t> overwritten_;
  Fingerprint state_;
};

}  // namespace

Verdict search_registers(SearchProblem problem, const std::vector<Access>& accesses,
                         std::size_t limit, std::vector<std::size_t>* order) {
  Registers registers{problem, accesses};
  if (registers.needs_unwritten_value()) return {Verdict::no, 0};
  return search_order(problem, registers, limit, order);
}

}  // namespace distributed::history
