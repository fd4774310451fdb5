#include "history/checker.hpp"

#include <algorithm>
#include <catch2/catch_template_test_macros.hpp>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <stdexcept>
#include <unordered_set>

#include "histories.hpp"
#include "history/models.hpp"
#include "history/recorder.hpp"

namespace checker_test {

using namespace distributed;
using namespace distributed::history;

// A model as a user would write it: no search() of its own.
template <typename Model>
struct Plain {
  using State = typename Model::State;
  using Input = typename Model::Input;
  using Output = typename Model::Output;
  static bool step(State& state, const Input& input, const Output* output) {
    return Model::step(state, input, output);
  }
  static std::string key(const Input& input) {
    if constexpr (requires { input.key; }) return input.key;
    return "";
  }
};

template <typename Model>
Calls<Plain<Model>> plain(const Calls<Model>& history) {
  Calls<Plain<Model>> copy;
  for (const auto& call : history)
    copy.push_back({call.input, call.output, call.call, call.answer});
  return copy;
}

// The real objects, written without the models. `value` is for the operation to store.
template <typename Model>
struct Real;

template <>
struct Real<RegisterModel> {
  std::int64_t held = 0;
  static RegisterModel::Input any_input(Generator& rng, std::int64_t value) {
    return {static_cast<RegisterModel::Kind>(uniform_below(rng, 3)), value, uniform_below(rng, 3)};
  }
  static bool is_query(const RegisterModel::Input& input) {
    return input.kind == RegisterModel::read;
  }
  std::int64_t perform(const RegisterModel::Input& input) {
    if (input.kind == RegisterModel::read) return held;
    if (input.kind == RegisterModel::cas && held != input.from) return 0;
    held = input.value;
    return 1;
  }
};

template <>
struct Real<KeyValueModel> {
  std::map<std::string, std::string> held;
  static KeyValueModel::Input any_input(Generator& rng, std::int64_t value) {
    constexpr KeyValueModel::Kind kinds[] = {KeyValueModel::get, KeyValueModel::get,
                                             KeyValueModel::put, KeyValueModel::append,
                                             KeyValueModel::append};
    // Small values are prefixes and repetitions of each other.
    const std::string texts[] = {"a", "aa", "", "ab"};
    return {kinds[uniform_below(rng, 5)], bernoulli(rng, 0.85) ? "x" : "y",
            value < 4 ? texts[value] : std::to_string(value) + ","};
  }
  static bool is_query(const KeyValueModel::Input& input) {
    return input.kind == KeyValueModel::get;
  }
  std::string perform(const KeyValueModel::Input& input) {
    if (input.kind == KeyValueModel::get) return held[input.key];
    held[input.key] =
        input.kind == KeyValueModel::put ? input.value : held[input.key] + input.value;
    return "";
  }
};

template <>
struct Real<QueueModel> {
  std::vector<std::int64_t> held;
  static QueueModel::Input any_input(Generator& rng, std::int64_t value) {
    if (bernoulli(rng, 0.5)) return {QueueModel::enqueue, value};
    return {QueueModel::dequeue};
  }
  static bool is_query(const QueueModel::Input& input) { return input.kind == QueueModel::dequeue; }
  QueueModel::Output perform(const QueueModel::Input& input) {
    if (input.kind == QueueModel::enqueue) held.push_back(input.value);
    if (input.kind == QueueModel::enqueue || held.empty()) return std::nullopt;
    const std::int64_t head = held[0];
    held.erase(held.begin());
    return head;
  }
};

// The definition: tries every order, with and without each operation that timed out.
template <typename Model>
bool some_order_fits(const Calls<Model>& history, const Real<Model>& object = {},
                     std::uint32_t done = 0) {
  std::int64_t deadline = unanswered;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if ((done >> i & 1) == 0) deadline = std::min(deadline, history[i].answer);
  }
  if (deadline == unanswered) return true;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if ((done >> i & 1) != 0 || history[i].call > deadline) continue;
    Real<Model> next = object;
    const auto output = next.perform(history[i].input);
    if (history[i].result() && output != history[i].output) continue;
    if (some_order_fits(history, next, done | 1U << i)) return true;
  }
  return false;
}

struct Shape {
  std::int64_t operations;
  std::uint32_t overlap;
  double timeouts;
  std::uint32_t values = 0;  // 0 for distinct values
};

// What clients see of a real object. An operation that timed out took effect half of the time.
template <typename Model>
Calls<Model> real_history(Generator& rng, const Shape& shape) {
  Real<Model> object;
  Calls<Model> history;
  for (std::int64_t now = 1; now <= shape.operations; ++now) {
    const std::int64_t value = shape.values > 0 ? uniform_below(rng, shape.values) : now;
    Call<Model> call{.input = Real<Model>::any_input(rng, value),
                     .call = now - uniform_below(rng, shape.overlap)};
    if (!bernoulli(rng, shape.timeouts)) call.answer = now + uniform_below(rng, shape.overlap);
    if (call.result() || bernoulli(rng, 0.5)) call.output = object.perform(call.input);
    history.push_back(call);
  }
  return history;
}

// A real history in which some operations are moved to other times.
template <typename Model>
Calls<Model> any_history(Generator& rng) {
  Calls<Model> history = real_history<Model>(
      rng, {2 + uniform_below(rng, 7), 1 + uniform_below(rng, 3), 0.2, uniform_below(rng, 5)});
  for (Call<Model>& call : history) {
    if (bernoulli(rng, 0.4)) continue;
    call.call = uniform_below(rng, 10);
    if (call.result()) call.answer = call.call + uniform_below(rng, 3);
  }
  return history;
}

TEMPLATE_TEST_CASE("The checker agrees with trying every order", "[history][checker]",
                   RegisterModel, KeyValueModel, QueueModel) {
  constexpr int rounds = 64'000 / histories::share;
  Generator rng{31};
  int yes = 0;
  for (int round = 0; round < rounds; ++round) {
    const Calls<TestType> history = any_history<TestType>(rng);
    const bool expected = some_order_fits(history);
    yes += expected;
    if (decide_linearizable(TestType{}, history).is_yes() != expected) FAIL("history " << round);
    if (decide_linearizable(Plain<TestType>{}, plain(history)).is_yes() != expected) {
      FAIL("step() of history " << round);
    }
  }
  CHECK(yes > rounds / 5);
  CHECK(rounds - yes > rounds / 5);
}

TEMPLATE_TEST_CASE("The first violation is the first answer that no order explains",
                   "[history][checker]", RegisterModel, KeyValueModel, QueueModel) {
  Generator rng{32};
  for (int round = 0; round < 16'000 / histories::share; ++round) {
    const Calls<TestType> history = any_history<TestType>(rng);
    const std::optional<std::size_t> index = first_violation(TestType{}, history);
    REQUIRE(index.has_value() != some_order_fits(history));
    if (!index) continue;
    const auto fits_until = [&](std::int64_t time) {
      Calls<TestType> so_far = history;
      for (Call<TestType>& call : so_far) {
        if (call.answer > time) call.answer = unanswered;
      }
      return some_order_fits(so_far);
    };
    REQUIRE(fits_until(history[*index].answer - 1));
    REQUIRE_FALSE(fits_until(history[*index].answer));
  }
}

TEMPLATE_TEST_CASE("Long histories with timeouts take a few states for each operation",
                   "[history][checker]", RegisterModel, KeyValueModel, QueueModel) {
  Generator rng{33};
  for (const std::uint32_t overlap : {1, 3, 6}) {
    INFO("overlap " << overlap);
    Calls<TestType> history = real_history<TestType>(rng, {1000, overlap, 0.04});
    CHECK(decide_linearizable(TestType{}, history, 50'000).text() == "yes");
    // A value is returned long after it was current.
    Call<TestType>& late =
        *std::find_if(history.begin() + 800, history.end(), [](const auto& call) {
          return call.result() && Real<TestType>::is_query(call.input) &&
                 call.output != typename TestType::Output{};
        });
    late.call += 100;
    late.answer += 100;
    CHECK(decide_linearizable(TestType{}, history, 50'000).text() == "no");
  }
}

// Only reads and writes, with distinct values unless the shape has few.
Calls<RegisterModel> reads_and_writes(Generator& rng, const Shape& shape) {
  Calls<RegisterModel> history = real_history<RegisterModel>(rng, shape);
  for (Call<RegisterModel>& call : history) {
    if (call.input.kind != RegisterModel::cas) continue;
    // One that has failed had no effect, like a read that timed out.
    call.input.kind = call.output == 1 ? RegisterModel::write : RegisterModel::read;
    if (call.output == 0) call.answer = unanswered;
  }
  return history;
}

Calls<KeyValueModel> as_gets_and_puts(const Calls<RegisterModel>& history) {
  const auto text = [](std::int64_t value) { return value == 0 ? "" : std::to_string(value); };
  Calls<KeyValueModel> calls;
  for (const Call<RegisterModel>& call : history) {
    const auto kind =
        call.input.kind == RegisterModel::read ? KeyValueModel::get : KeyValueModel::put;
    calls.push_back(
        {{kind, "x", text(call.input.value)}, text(call.output), call.call, call.answer});
  }
  return calls;
}

TEST_CASE("Reads and distinct writes are decided without a search, as by trying every order",
          "[history][checker]") {
  constexpr int rounds = 64'000 / histories::share;
  Generator rng{34};
  int yes = 0;
  for (int round = 0; round < rounds; ++round) {
    const bool are_distinct = round % 4 != 0;
    Calls<RegisterModel> history = reads_and_writes(
        rng, {2 + uniform_below(rng, 7), 1 + uniform_below(rng, 3), 0.2, are_distinct ? 0U : 6U});
    for (Call<RegisterModel>& call : history) {
      if (bernoulli(rng, 0.4)) continue;
      call.call = uniform_below(rng, 10);
      if (call.result()) call.answer = call.call + uniform_below(rng, 3);
      if (call.input.kind == RegisterModel::read && bernoulli(rng, 0.2))
        call.output = uniform_below(rng, 6);
    }
    const bool expected = some_order_fits(history);
    yes += expected;
    const std::size_t limit = are_distinct ? 0 : most_states;
    if (decide_linearizable(RegisterModel{}, history, limit).is_yes() != expected)
      FAIL("history " << round);
    if (decide_linearizable(KeyValueModel{}, as_gets_and_puts(history), limit).is_yes() != expected)
      FAIL("keys of history " << round);
  }
  CHECK(yes > rounds / 5);
  CHECK(rounds - yes > rounds / 5);
}

TEST_CASE("A stale read is found among 10,000 operations with timeouts", "[history][checker]") {
  Generator rng{35};
  Calls<RegisterModel> history = reads_and_writes(rng, {10'000, 30, 0.01});
  CHECK(decide_linearizable(RegisterModel{}, history, 0).text() == "yes");
  const auto late = std::find_if(history.begin() + 9000, history.end(), [](const auto& call) {
    return call.result() && call.input.kind == RegisterModel::read;
  });
  late->call += 500;
  late->answer += 500;
  CHECK(first_violation(RegisterModel{}, history, 0) ==
        static_cast<std::size_t>(late - history.begin()));
}

// Hands out any of three tickets, which are the bits of the state.
struct Tickets {
  enum Kind : std::uint8_t { take, give_back, is_taken };
  struct Input {
    Kind kind;
    unsigned ticket;
    bool operator==(const Input&) const = default;
  };
  using Output = unsigned;  // the ticket, or 0 if there is none
  using State = unsigned;
  static bool is_read_only(const Input& input, const Output*) { return input.kind == is_taken; }
};

// Every outcome of an operation, as pairs of the next state and the output.
std::vector<std::pair<unsigned, unsigned>> outcomes(unsigned taken, const Tickets::Input& input) {
  if (input.kind == Tickets::give_back) return {{taken & ~input.ticket, 0}};
  if (input.kind == Tickets::is_taken) return {{taken, taken & input.ticket}};
  std::vector<std::pair<unsigned, unsigned>> all;
  for (const unsigned ticket : {1U, 2U, 4U}) {
    if ((taken & ticket) == 0) all.emplace_back(taken | ticket, ticket);
  }
  if (all.empty()) all.emplace_back(taken, 0);
  return all;
}

struct AnyTicket : Tickets {
  static std::vector<State> next_states(const State& taken, const Input& input,
                                        const Output* output) {
    std::vector<State> states;
    for (const auto& [next, result] : outcomes(taken, input)) {
      if (!output || *output == result) states.push_back(next);
    }
    return states;
  }
};

// Without an output, it has to guess.
struct FirstTicket : Tickets {
  static bool step(State& taken, const Input& input, const Output* output) {
    const std::vector<State> states = AnyTicket::next_states(taken, input, output);
    if (!states.empty()) taken = states[0];
    return !states.empty();
  }
};

template <typename Model>
Calls<Model> ticket_history(Generator& rng, double timeouts, double mistakes) {
  Calls<Model> history;
  unsigned taken = 0;
  for (std::int64_t now = 0, end = 2 + uniform_below(rng, 6); now < end; ++now) {
    const Tickets::Input input{static_cast<Tickets::Kind>(uniform_below(rng, 3)),
                               1U << uniform_below(rng, 3)};
    const auto possible = outcomes(taken, input);
    const auto [next, output] =
        possible[uniform_below(rng, static_cast<std::uint32_t>(possible.size()))];
    taken = next;
    history.push_back({input, output, now - uniform_below(rng, 3), now + uniform_below(rng, 5)});
    if (bernoulli(rng, mistakes)) history.back().output = input.ticket;
    if (bernoulli(rng, timeouts)) history.back().answer = unanswered;
  }
  return history;
}

bool some_outcomes_fit(const Calls<AnyTicket>& history, unsigned taken = 0,
                       std::uint32_t done = 0) {
  std::int64_t deadline = unanswered;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if ((done >> i & 1) == 0) deadline = std::min(deadline, history[i].answer);
  }
  if (deadline == unanswered) return true;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if ((done >> i & 1) != 0 || history[i].call > deadline) continue;
    for (const auto& [next, output] : outcomes(taken, history[i].input)) {
      if (history[i].result() && output != history[i].output) continue;
      if (some_outcomes_fit(history, next, done | 1U << i)) return true;
    }
  }
  return false;
}

TEST_CASE("A model with several next states agrees with trying every order and outcome",
          "[history][checker]") {
  constexpr int rounds = 16'000 / histories::share;
  Generator rng{36};
  int yes = 0;
  for (int round = 0; round < rounds; ++round) {
    const Calls<AnyTicket> history = ticket_history<AnyTicket>(rng, 0.25, 0.25);
    const std::optional<std::size_t> index = first_violation(AnyTicket{}, history);
    REQUIRE(index.has_value() != some_outcomes_fit(history));
    yes += !index;
    if (!index) continue;
    const auto fits_until = [&](std::int64_t time) {
      Calls<AnyTicket> so_far = history;
      for (Call<AnyTicket>& call : so_far) {
        if (call.answer > time) call.answer = unanswered;
      }
      return some_outcomes_fit(so_far);
    };
    REQUIRE(fits_until(history[*index].answer - 1));
    REQUIRE_FALSE(fits_until(history[*index].answer));
  }
  CHECK(yes > rounds / 5);
  CHECK(rounds - yes > rounds / 5);
}

TEST_CASE("A correct call isn't blamed if the next state depends on a pending call's output",
          "[history][checker]") {
  Generator rng{37};
  for (int round = 0; round < 16'000 / histories::share; ++round) {
    Calls<FirstTicket> history = ticket_history<FirstTicket>(rng, 0, 0);
    history.push_back({{Tickets::take, 0}, 8, 100, 101});  // there is no such ticket
    REQUIRE(first_violation(FirstTicket{}, history) == history.size() - 1);
  }
}

// Adds an operation after all others.
template <typename Model>
void then(Calls<Model>& history, typename Model::Input input, typename Model::Output output) {
  const auto now = static_cast<std::int64_t>(10 * history.size());
  history.push_back({std::move(input), std::move(output), now, now + 1});
}

TEST_CASE("Twenty writes that timed out don't defeat the checker", "[history][checker]") {
  constexpr std::size_t limit = 10'000;
  Calls<RegisterModel> writes;
  Calls<KeyValueModel> appends;
  Calls<QueueModel> enqueues;
  for (std::int64_t value = 1; value <= 20; ++value) {
    writes.push_back({.input = {RegisterModel::write, value}});
    appends.push_back({.input = {KeyValueModel::append, "x", std::to_string(value) + ","}});
    enqueues.push_back({.input = {QueueModel::enqueue, value}});
  }
  // None, some or all of them are seen, in an order other than that of their calls.
  for (const std::int64_t seen : {0, 10, 20}) {
    INFO(seen << " are seen");
    auto one = writes;
    auto store = appends;
    auto queue = enqueues;
    std::string text;
    for (std::int64_t i = 0; i < seen; ++i) {
      const std::int64_t value = 1 + 7 * i % 20;
      text += std::to_string(value) + ",";
      then(one, {RegisterModel::read}, value);
      then(queue, {QueueModel::dequeue}, value);
    }
    then(store, {KeyValueModel::get, "x"}, text);
    const auto verdicts = [&] {
      return std::vector{decide_linearizable(RegisterModel{}, one, limit).text(),
                         decide_linearizable(Plain<RegisterModel>{}, plain(one), limit).text(),
                         decide_linearizable(KeyValueModel{}, store, limit).text(),
                         decide_linearizable(QueueModel{}, queue, limit).text()};
    };
    CHECK(verdicts() == std::vector<std::string>(4, "yes"));
    then(one, {RegisterModel::write, 50}, 0);
    then(one, {RegisterModel::read}, 0);
    then(store, {KeyValueModel::append, "x", "50,"}, "");
    then(store, {KeyValueModel::get, "x"}, text);
    then(queue, {QueueModel::enqueue, 50}, {});
    then(queue, {QueueModel::dequeue}, std::nullopt);
    CHECK(verdicts() == std::vector<std::string>(4, "no"));
  }
}

struct Counter {
  using State = int;
  using Input = int;
  using Output = int;
  int start = 0;
  State initial() const { return start; }
  bool step(State& total, const Input& amount, const Output* output) const {
    total += amount;
    return !output || *output == total;
  }
};

TEST_CASE("Equal operations that timed out are tried in one order", "[history][checker]") {
  Calls<Counter> history(200, {.input = 2});
  then(history, 0, 301);
  CHECK(decide_linearizable(Counter{}, history, 300).text() == "no");
  CHECK(decide_linearizable(Counter{.start = 1}, history, 300).text() == "yes");
}

struct Set {
  using State = std::unordered_set<int>;
  using Input = int;
  using Output = bool;  // whether it was new
  bool step(State& state, const Input& item, const Output* output) const {
    const bool is_new = state.insert(item).second;
    return !output || *output == is_new;
  }
};

TEST_CASE("Bad, huge and hard histories get an error or no verdict", "[history][checker]") {
  CHECK(decide_linearizable(QueueModel{}, {}).is_yes());
  CHECK(decide_linearizable(KeyValueModel{}, {}).is_yes());
  CHECK(decide_linearizable(Counter{}, {{1, 1, INT64_MIN, INT64_MAX - 1}}).is_yes());
  CHECK_THROWS_AS(decide_linearizable(Counter{}, {{.call = 5, .answer = 4}}),
                  std::invalid_argument);

  Calls<Set> concurrent;
  Calls<Set> growing;
  for (int item = 0; item < 5000; ++item) {
    concurrent.push_back({item, item % 2 == 0, 0, 1});
    then(growing, item, true);
  }
  CHECK(decide_linearizable(Set{}, concurrent, 100).text() == "undecided after 100 states");
  CHECK_THROWS_AS(first_violation(Set{}, concurrent, 100), Undecided);
  // One state for each operation is within the limit, but keeping a copy of each is not.
  CHECK(decide_linearizable(Set{}, growing, 5000).answer == Verdict::undecided);
  growing.resize(100);
  CHECK(decide_linearizable(Set{}, growing, 5000).answer == Verdict::yes);
}

TEST_CASE("A hard key doesn't hide a violation on another", "[history][checker]") {
  using Store = Plain<KeyValueModel>;
  Calls<Store> history;
  for (int i = 0; i < 15; ++i) {
    history.push_back({{KeyValueModel::append, "hard", std::to_string(i)}, "", 0, 1});
  }
  then(history, {KeyValueModel::get, "hard"}, "?");
  CHECK(decide_linearizable(Store{}, history, 3000).text() == "undecided after 3000 states");
  then(history, {KeyValueModel::put, "plain", "a"}, "");
  then(history, {KeyValueModel::get, "plain"}, "");
  CHECK(decide_linearizable(Store{}, history, 3000).text() == "no");
}

TEST_CASE("A long, hard key leaves a share of the limit for the others", "[history][checker]") {
  using Store = Plain<KeyValueModel>;
  const auto add_race = [](Calls<Store>& history, const std::string& key, int appends) {
    for (int i = 0; i < appends; ++i) {
      history.push_back({{KeyValueModel::append, key, std::to_string(i)}, "", 0, 1});
    }
    then(history, {KeyValueModel::get, key}, "?");
  };
  Calls<Store> history;
  add_race(history, "hard", 15);
  for (int i = 0; i < 700; ++i) then(history, {KeyValueModel::get, "hard"}, "?");
  CHECK(decide_linearizable(Store{}, history, 40'000).answer == Verdict::undecided);
  // The short search refutes two appends, but six take about 2,000 states.
  for (const int appends : {2, 6}) {
    Calls<Store> both = history;
    add_race(both, "easier", appends);
    CHECK(decide_linearizable(Store{}, both, 40'000).text() == "no");
  }
}

TEST_CASE("A recorder explains a violation with the calls on its key", "[history][checker]") {
  Recorder<KeyValueModel> history;
  history.answer(history.call({KeyValueModel::put, "x", "a"}), "");
  history.call({KeyValueModel::append, "x", "b"});
  history.answer(history.call({KeyValueModel::get, "y"}), "");
  const std::size_t get = history.call({KeyValueModel::get, "x"}, 4);
  CHECK_FALSE(history.violation());
  history.answer(get, "b");
  history.answer(get, "ab");
  CHECK(history.violation().value() ==
        "no order of the operations explains get(\"x\") = \"b\" by client 4:\n"
        "    put(\"x\", \"a\"), called at [1] and answered at [2]\n"
        "    append(\"x\", \"b\"), called at [3] and never answered\n"
        "    get(\"x\") = \"b\" by client 4, called at [6] and answered at [7]");
  CHECK(history.event_text(6) == "[6] call: get(\"x\") by client 4");
  CHECK(history.event_text(7) == "[7] answer to [6]: get(\"x\") = \"b\" by client 4");
  CHECK_THROWS_AS(history.event_text(8), std::out_of_range);
  CHECK_THROWS_AS(history.answer(get + 1, ""), std::out_of_range);
}

TEST_CASE("An explanation shows the history's own times", "[history][checker]") {
  CHECK(explain_violation(Counter{}, {{2, 3, 10, 20}}).value() ==
        "no order of the operations explains operation 0:\n"
        "    operation 0, called at 10 and answered at 20");
}

struct Types {
  using State = int;
  using Input = int;
  using Output = bool;
};
struct NotConst : Types {
  bool step(int&, int, const bool*);
  std::vector<int> next_states(int, int, const bool*);
  int initial();
  int key(int);
  bool is_read_only(int, const bool*);
  std::uint64_t hash(int);
  std::string describe(int, const bool*);
  Verdict search(CallList<NotConst>, std::size_t);
};
struct WrongParameters : Types {
  bool step(int, int, const bool*) const;
  std::vector<int> next_states(int, int, bool) const;
  int initial(int) const;
  int key(int&) const;
  bool is_read_only(int, bool) const;
  std::uint64_t hash() const;
  std::string describe(int, const bool&) const;
  Verdict search(int) const;
  Verdict search() const;
};
class Private : public Types {
 public:
  bool step(int&, int, bool) const;

 private:
  std::vector<int> next_states(int, int, const bool*) const;
  int initial() const;
  int key(int) const;
  bool is_read_only(int, const bool*) const;
  std::uint64_t hash(int) const;
  std::string describe(int, const bool*) const;
  Verdict search(CallList<Private>, std::size_t) const;
};
struct FinalTemplates final : Types {
  bool step(const int&, int, const bool*) const;
  int next_states(int, int, const bool*) const;
  int initial();
  int key(const auto&);
  bool is_read_only(int) const;
  std::uint64_t hash(const auto&);
  void describe(int, const bool*) const;
  Verdict search(const auto&, std::size_t);
};

TEMPLATE_TEST_CASE("A model's member with the wrong signature is detected", "[history][checker]",
                   NotConst, WrongParameters, Private, FinalTemplates) {
  using namespace model_members;
  STATIC_CHECK(!has_step<const TestType>);
  STATIC_CHECK(misdeclares_next_states<TestType>);
  STATIC_CHECK(misdeclares_initial<TestType>);
  STATIC_CHECK(misdeclares_key<TestType>);
  STATIC_CHECK(misdeclares_is_read_only<TestType>);
  STATIC_CHECK(misdeclares_hash<TestType>);
  STATIC_CHECK(misdeclares_describe<TestType>);
  STATIC_CHECK(misdeclares_search<TestType>);
}

struct Generic : Types {
  enum Kind { insert, search };
  static bool step(auto& state, const auto& input, const auto* output) {
    return !output || *output == (std::exchange(state, input) == input);
  }
};

TEST_CASE("A model may have a generic step, and enumerators of any name", "[history][checker]") {
  CHECK(decide_linearizable(Generic{}, {{1, false, 0, 1}, {1, true, 2, 3}}).is_yes());
}

}  // namespace checker_test
