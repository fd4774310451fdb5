#include <algorithm>
#include <utility>

#include "history/models.hpp"
#include "internal/history/zones.hpp"
#include "internal/lists.hpp"

namespace distributed::history {
namespace {

// The value of one key. Only gets can tell values apart, so a value is kept as the results that
// start with it. All values that start no result are the same state, in whatever order they grew.
class StringMachine final : public StateMachine {
 public:
  explicit StringMachine(CallList<KeyValueModel> calls) : calls_(calls), facts_(calls.size()) {
    number_results();
    link_sources();
    path_.reserve(calls.size() + 1);
    path_.push_back(empty_string());
  }

  bool fits(std::size_t operation) override {
    const Call<KeyValueModel>& get = *calls_[operation];
    const Prefix& value = path_.back();
    return !get.result() ||
           (value.starts(facts_[operation].result) && value.length == get.output.size());
  }

  bool apply(std::size_t operation) override {
    path_.push_back(value_after(operation));
    return true;
  }

  void undo(std::size_t /*operation*/) override { path_.pop_back(); }

  Fingerprint state() const override {
    const Prefix& value = path_.back();
    const std::uint64_t number = value.length * (results_.size() + 1) + value.first + 1;
    return value.is_seen() ? Fingerprint{number, number} : Fingerprint{};
  }

  void on_status(std::size_t operation, Status from, Status to) override {
    const int finished = (to == Status::done) - (from == Status::done);
    if (finished == 0) return;
    Facts& facts = facts_[operation];
    facts.is_done = finished > 0;
    if (facts.source != none) sources_[facts.source].puts_left -= finished;
    first_get_ = std::min(first_get_, facts.turn);
    while (first_get_ < gets_.size() && facts_[gets_[first_get_]].is_done) ++first_get_;
  }

  bool is_awaited(std::size_t operation) override { return value_after(operation).is_seen(); }

  // Each of the next gets must find an extension of the value, or of a put that is still to come.
  bool is_dead_end(std::size_t /*operation*/) override {
    constexpr std::size_t lookahead = 16;
    const std::size_t end = std::min(gets_.size(), first_get_ + lookahead);
    for (std::size_t turn = first_get_; turn < end; ++turn) {
      const Facts& get = facts_[gets_[turn]];
      if (!get.is_done && !path_.back().starts(get.result) && !has_put_left(get.result))
        return true;
    }
    return false;
  }

 private:
  static constexpr std::size_t none = SearchProblem::none;

  // The string of this length with which results_[first] up to results_[end - 1] start.
  struct Prefix {
    std::size_t first = 0;
    std::size_t end = 0;
    std::size_t length = 0;

    bool is_seen() const { return first < end; }
    bool starts(std::size_t result) const { return first <= result && result < end; }
  };
  // A value that is put, and that starts a result.
  struct Source {
    Prefix value;
    std::size_t shorter;  // the longest other source that starts it
    int puts_left = 0;
  };
  struct Facts {
    std::size_t result = none;  // of a get, in results_
    std::size_t turn = none;    // of a get, in gets_
    std::size_t source = none;  // of a put, in sources_
    bool is_done = false;
  };

  Prefix empty_string() const { return {0, results_.size(), 0}; }

  Prefix extended(const Prefix& value, std::string_view suffix) {
    effort += 4 + suffix.size() / 16;
    const auto order = [&](std::string_view result) {
      return result.substr(value.length, suffix.size()).compare(suffix);
    };
    const std::string_view* const all = results_.data();
    const auto* first = std::partition_point(all + value.first, all + value.end,
                                             [&](auto result) { return order(result) < 0; });
    const auto* end = std::partition_point(first, all + value.end,
                                           [&](auto result) { return order(result) == 0; });
    return {static_cast<std::size_t>(first - all), static_cast<std::size_t>(end - all),
            value.length + suffix.size()};
  }

  Prefix value_after(std::size_t operation) {
    const KeyValueModel::Input& input = calls_[operation]->input;
    if (input.kind == KeyValueModel::append) return extended(path_.back(), input.value);
    const std::size_t source = facts_[operation].source;
    return source == none ? Prefix{} : sources_[source].value;
  }

  bool has_put_left(std::size_t result) {
    for (std::size_t i = longest_source_[result]; i != none; i = sources_[i].shorter) {
      ++effort;
      if (sources_[i].puts_left > 0) return true;
    }
    return false;
  }

  void number_results() {
    gets_.reserve(calls_.size());
    for (std::size_t i = 0; i < calls_.size(); ++i) {
      if (calls_[i]->input.kind == KeyValueModel::get && calls_[i]->result()) gets_.push_back(i);
    }
    std::sort(gets_.begin(), gets_.end(),
              [&](std::size_t a, std::size_t b) { return calls_[a]->output < calls_[b]->output; });
    results_.reserve(gets_.size());
    for (const std::size_t get : gets_) {
      const std::string_view result = calls_[get]->output;
      if (results_.empty() || results_.back() != result) results_.push_back(result);
      facts_[get].result = results_.size() - 1;
    }
    std::sort(gets_.begin(), gets_.end(), [&](std::size_t a, std::size_t b) {
      return std::pair{calls_[a]->answer, a} < std::pair{calls_[b]->answer, b};
    });
    for (std::size_t turn = 0; turn < gets_.size(); ++turn) facts_[gets_[turn]].turn = turn;
  }

  void link_sources() {
    const auto is_put = [&](std::size_t i) { return calls_[i]->input.kind == KeyValueModel::put; };
    std::vector<std::size_t> puts = indexes_where<std::size_t>(calls_.size(), is_put);
    std::sort(puts.begin(), puts.end(), [&](std::size_t a, std::size_t b) {
      return calls_[a]->input.value < calls_[b]->input.value;
    });
    longest_source_.assign(results_.size(), none);
    for (const std::size_t put : puts) {
      const Prefix value = extended(empty_string(), calls_[put]->input.value);
      if (!value.is_seen()) continue;
      const std::size_t known = longest_source_[value.first];
      if (known == none || sources_[known].value.length != value.length) {
        for (std::size_t i = value.first; i < value.end; ++i) longest_source_[i] = sources_.size();
        sources_.push_back({value, known});
      }
      facts_[put].source = longest_source_[value.first];
      ++sources_[facts_[put].source].puts_left;
    }
  }

  CallList<KeyValueModel> calls_;
  std::vector<Facts> facts_;               // by operation
  std::vector<std::string_view> results_;  // of the gets, sorted and distinct
  std::vector<std::size_t> gets_;          // the answered ones, by answer
  std::size_t first_get_ = 0;              // the first of them that isn't done
  std::vector<Source> sources_;
  std::vector<std::size_t> longest_source_;  // by result
  std::vector<Prefix> path_;                 // the value after each write so far
};

}  // namespace

bool KeyValueModel::step(State& state, const Input& input, const Output* output) {
  if (input.kind == get) return !output || *output == state;
  if (input.kind == put) state.clear();
  state += input.value;
  return true;
}

std::string KeyValueModel::describe(const Input& input, const Output* output) {
  if (input.kind != get) {
    return phrase(
        {input.kind == put ? "put" : "append", "(\"", input.key, "\", \"", input.value, "\")"});
  }
  const std::string call = phrase({"get(\"", input.key, "\")"});
  return output ? phrase({call, " = \"", *output, "\""}) : call;
}

Verdict KeyValueModel::search(CallList<KeyValueModel> calls, std::size_t limit) {
  // Timeouts can keep the search from ever refuting a long history.
  if (const auto verdict = decide_by_zones<std::string_view>(calls, get, put)) return *verdict;
  StringMachine machine{calls};
  return search_order(problem_of(KeyValueModel{}, calls), machine, limit);
}

}  // namespace distributed::history
