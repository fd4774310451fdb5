// A pass means that the protocol worked, and a failure means that it didn't.

#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <set>

#include "history/models.hpp"
#include "history/recorder.hpp"
#include "simulation/harness.hpp"
#include "simulation/protocol_base.hpp"

#if defined(__unix__) || defined(__APPLE__)
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#endif

namespace harness_verdicts_test {

using namespace distributed;
using namespace distributed::simulation;
using Catch::Matchers::ContainsSubstring;
using Catch::Matchers::StartsWith;
using history::RegisterModel;

constexpr const char* liveness = "fresh requests succeed after the faults stop";

struct Packet {
  enum class Kind : std::uint8_t { read, write, reply };
  Kind kind = Kind::read;
  std::size_t call = 0;
  std::int64_t value = 0;
};

enum class Flaw { none, stops_after_restart, ignores_reads, ignores_every_request };

// Node 0 has a register. Its client, node 1, never resends.
struct Cell : ProtocolBase<Cell, Packet> {
  explicit Cell(Flaw planted = Flaw::none)
      : ProtocolBase(1, 1, Latency::constant(milliseconds(3)), Generator{1}), flaw(planted) {}

  void read() { send(1, 0, {Packet::Kind::read, history.call({RegisterModel::read})}); }
  void write(std::int64_t value) {
    send(1, 0, {Packet::Kind::write, history.call({RegisterModel::write, value}), value});
  }
  void write_unrecorded() { send(1, 0, {Packet::Kind::write, SIZE_MAX - ++unrecorded, 0}); }

  void receive(NodeId, NodeId, const Packet& packet) {
    ++received;
    if (packet.kind == Packet::Kind::reply) {
      if (packet.call < history.calls().size()) history.answer(packet.call, packet.value);
      return;
    }
    if (flaw == Flaw::ignores_every_request) return;
    if (flaw == Flaw::ignores_reads && packet.kind == Packet::Kind::read) return;
    if (!served.insert(packet.call).second) return;
    if (packet.kind == Packet::Kind::write) held = packet.value;
    send(0, 1, {Packet::Kind::reply, packet.call, held});
  }
  void on_restart(NodeId) {
    if (flaw == Flaw::stops_after_restart) flaw = Flaw::ignores_every_request;
  }
  void start_timer(Time delay) { set_timer(0, delay, 0); }

  Flaw flaw;
  std::int64_t held = 0;
  std::set<std::size_t> served;
  std::size_t unrecorded = 0;
  std::size_t received = 0;
  history::Recorder<RegisterModel> history;
};

template <typename Protocol = Cell>
Harness<Protocol> cell_harness(Flaw flaw = Flaw::none, HarnessOptions options = {}) {
  Harness<Protocol> harness{[flaw](Draw&) { return Protocol{flaw}; }, std::move(options)};
  harness.operation("write", [](Cell& cell, Draw& draw) { cell.write(draw.unique()); });
  harness.at_rest("linearizable", [](Cell& cell) { return cell.history.violation(); });
  return harness;
}

void read_cell(Cell& cell, Draw&) {
  cell.read();
}

TEST_CASE("A cluster that stops serving some request fails, unless the test says why it may") {
  const Flaw flaw = GENERATE(Flaw::stops_after_restart, Flaw::ignores_reads);
  Harness<Cell> harness = cell_harness(flaw);
  harness.operation("read", read_cell);
  const Failure failure = harness.search(100).failure.value();
  CHECK(failure.property == liveness);
  CHECK(failure.steps == (flaw == Flaw::ignores_reads ? 1 : 2));
  CHECK_THAT(failure.text(), ContainsSubstring("say why with may_fail()"));

  harness.may_fail("read", "it is best effort", [](Cell&) { return false; });
  CHECK(harness.search(100).failure);
  harness.may_fail("read", "it is best effort");
  harness.may_fail("write", "a restart is final",
                   [](Cell& cell) { return cell.flaw == Flaw::ignores_every_request; });
  const SearchResult result = harness.search(100);
  CHECK(result.passed());
  CHECK_THAT(result.text(), ContainsSubstring("\"read\" may fail: it is best effort"));
}

// Node 3 asks all three servers, and counts the replies to its latest request.
struct Poll : ProtocolBase<Poll, Packet> {
  explicit Poll(std::size_t quorum)
      : ProtocolBase(3, 1, Latency::constant(milliseconds(3)), Generator{1}), needed(quorum) {}

  void ask() {
    replied.clear();
    ++round;
    asked_at = now();
    for (NodeId server = 0; server < 3; ++server)
      send(3, server, {Packet::Kind::read, round, now()});
  }
  void receive(NodeId from, NodeId to, const Packet& packet) {
    if (to != 3) return send(to, from, {Packet::Kind::reply, packet.call, packet.value});
    if (packet.call == round) replied.insert(from);
    // It must be late, or it might be a punctual reply to the request before last.
    const bool is_late = now() > packet.value + milliseconds(6);
    has_reply_on_cue =
        has_reply_on_cue || (packet.call + 2 <= round && now() == asked_at && is_late);
  }

  std::size_t needed;
  std::size_t round = 0;
  Time asked_at = 0;
  std::set<NodeId> replied;
  bool has_reply_on_cue = false;  // an old one, at the very instant of a request
};

Harness<Poll> poll_harness(std::size_t needed, HarnessOptions options) {
  Harness<Poll> harness{[needed](Draw&) { return Poll{needed}; }, std::move(options)};
  harness.operation(
      "ask", [](Poll& poll, Draw&) { poll.ask(); },
      [](Poll& poll) { return poll.replied.size() >= poll.needed; });
  harness.always("only servers reply", [](Poll& poll) { return !poll.replied.contains(3); });
  return harness;
}

TEST_CASE("A protocol that needs only a majority must serve requests while a minority is down") {
  const Failure failure =
      poll_harness(3, {.needs_only_majority = true}).search(100).failure.value();
  CHECK(failure.property == liveness);
  CHECK_THAT(failure.text(), ContainsSubstring("a minority stays down"));
  CHECK(poll_harness(2, {.needs_only_majority = true}).search(300).passed());

  const SearchResult unchecked = poll_harness(3, {}).search(300);
  CHECK(unchecked.passed());
  CHECK_THAT(unchecked.text(), ContainsSubstring("success while a minority stays down"));
}

TEST_CASE("An old reply arrives just as its receiver asks again, unless messages can't be late") {
  const auto search = [](std::vector<Fault> without) {
    without.push_back(Fault::pause);  // a backlog can have old replies too
    Harness<Poll> harness = poll_harness(2, {.without = std::move(without)});
    harness.always("no reply comes on cue", [](Poll& poll) { return !poll.has_reply_on_cue; });
    return harness.search(100);
  };
  CHECK(search({Fault::delay}).failure.value().property == "no reply comes on cue");
  CHECK(search({Fault::duplicate}).failure.value().property == "no reply comes on cue");
  CHECK(search({Fault::delay, Fault::duplicate}).passed());
}

TEST_CASE("An exemption needs an operation and a reason") {
  Harness<Cell> misspelled = cell_harness();
  misspelled.may_fail("wirte", "it is best effort");
  CHECK_THROWS_AS(misspelled.run(1), std::invalid_argument);
  Harness<Cell> unexplained = cell_harness();
  unexplained.may_fail("write", "");
  CHECK_THROWS_AS(unexplained.run(1), std::invalid_argument);
}

TEST_CASE("A client that waits forever for its one call can't hide that the call hangs") {
  Harness<Cell> harness = cell_harness(Flaw::ignores_reads);
  harness.operation("read once", [is_read = [](const auto& call) {
                      return call.input.kind == RegisterModel::read;
                    }](Cell& cell, Draw&) {
    const auto& calls = cell.history.calls();
    if (std::none_of(calls.begin(), calls.end(), is_read)) cell.read();
  });
  CHECK(harness.search(100).failure.value().property == liveness);
}

TEST_CASE("Without a recorded call, a request needs a reply if it gets one without faults") {
  const auto search = [](Flaw flaw) {
    Harness harness{[flaw](Draw&) { return Cell{flaw}; }};
    harness.operation("write", [](Cell& cell, Draw&) { cell.write_unrecorded(); });
    harness.always("zero", [](Cell& cell) { return cell.held == 0; });
    harness.repair([](Cell& cell, Draw&) { cell.history.answer(cell.history.call({}), 0); });
    return harness.search(50);
  };
  CHECK(search(Flaw::none).coverage.fresh_requests() > 20);
  CHECK(search(Flaw::stops_after_restart).failure.value().property == liveness);
  const SearchResult one_way = search(Flaw::ignores_every_request);
  CHECK(one_way.passed());
  CHECK_THAT(one_way.text(), ContainsSubstring("success after the repairs, for \"write\""));
}

TEST_CASE("A test can say what it means for a request to succeed") {
  Harness<Cell> harness = cell_harness();
  harness.operation("read", read_cell,
                    [](Cell& cell) { return cell.history.calls().back().output < 0; });
  CHECK(harness.search(100).failure.value().property == liveness);
}

TEST_CASE("Fresh requests don't fail a correct protocol that has lossy links or its own faults") {
  Harness<Cell> harness = cell_harness();
  harness.operation("spoil the link",
                    [](Cell& cell, Draw&) { cell.network().set_loss(1, 0, 0.9); });
  harness.operation("read and crash", [](Cell& cell, Draw&) {
    cell.read();
    cell.crash(0);
  });
  std::set<std::int64_t> values;
  harness.repair([&](Cell&, Draw& draw) { values.insert(draw.unique()); });
  harness.at_rest("written values are distinct", [](Cell& cell) {
    std::set<std::int64_t> written;
    for (const auto& call : cell.history.calls()) {
      if (call.input.kind == RegisterModel::write && !written.insert(call.input.value).second)
        return false;
    }
    return true;
  });
  const SearchResult result = harness.search(100);
  INFO(result.text());
  CHECK(result.passed());
  CHECK(result.coverage.by_operation[0].fresh_requests > 50);
  CHECK(*values.begin() > 0);
}

struct HidesCrash : Cell {
  using Cell::Cell;
  void crash(NodeId) {}
};
struct HidesRestart : Cell {
  using Cell::Cell;
  void restart(NodeId) {}
};
struct HidesDrop : Cell {
  using Cell::Cell;
  void drop(MessageId) {}
};
struct HidesDelay : Cell {
  using Cell::Cell;
  Disturbance delay(MessageId, Time) { return Disturbance::done; }
};
struct HidesDuplicate : Cell {
  using Cell::Cell;
  void duplicate(MessageId, Time) {}
};
struct CrashesOnce : Cell {
  using Cell::Cell;
  void crash(NodeId node) {
    if (network().crashes(node) == 0) Cell::crash(node);
  }
};

template <typename Protocol>
SearchResult search_for_safety() {
  Harness<Protocol> harness = cell_harness<Protocol>();
  harness.may_fail("write", "only safety is tested");
  return harness.search(100);
}

TEST_CASE("A fault that the protocol ignores isn't counted, and fails the search if all are") {
  const auto check_ignored = [](const SearchResult& result, const char* member) {
    CHECK(result.failure.value().kind == Failure::Kind::nothing_checked);
    CHECK_THAT(result.text(), ContainsSubstring(phrase({"declares its own ", member, "()"})));
  };
  const SearchResult never_down = search_for_safety<HidesCrash>();
  check_ignored(never_down, "crash");
  CHECK(never_down.coverage.count(Fault::crash) + never_down.coverage.count(Fault::power_loss) ==
        0);
  check_ignored(search_for_safety<HidesRestart>(), "restart");
  check_ignored(search_for_safety<HidesDrop>(), "drop");
  check_ignored(search_for_safety<HidesDelay>(), "delay");
  check_ignored(search_for_safety<HidesDuplicate>(), "duplicate");

  const SearchResult once = search_for_safety<CrashesOnce>();
  CHECK(once.passed());
  CHECK(once.coverage.count(Fault::crash) + once.coverage.count(Fault::power_loss) <= 100);
}

TEST_CASE("The options keep out every crash, and every fault of a client's message") {
  Harness<Cell> harness =
      cell_harness(Flaw::none, {.without = {Fault::crash}, .cuts_client_links = false});
  harness.at_rest("each message arrives once",
                  [](Cell& cell) { return cell.received == 2 * cell.history.calls().size(); });
  const SearchResult result = harness.search(100);
  CHECK(result.passed());
  for (const char* part :
       {"crashes, power losses, crashes before a sync, torn writes, which the options leave out",
        "partitions, one-way cuts, losses, delays, duplicates, which were never drawn",
        "faults on the clients' links", "client crashes, for lack of"}) {
    CHECK_THAT(result.text(), ContainsSubstring(part));
  }

  Harness<Cell> powered = cell_harness(Flaw::none, {.cuts_client_links = false});
  powered.at_rest("each reply arrives", [](Cell& cell) {
    return std::all_of(cell.served.begin(), cell.served.end(), [&](std::size_t call) {
      return cell.history.calls()[call].result() != nullptr;
    });
  });
  CHECK(powered.search(100).passed());
}

TEST_CASE("A pass names the operations that were never drawn") {
  CHECK_THAT(cell_harness(Flaw::none, {.steps = 0}).search(1).text(),
             ContainsSubstring("\"write\", which was never drawn"));
}

Check give_up(Cell& cell) {
  return cell.history.calls().empty() || history::Verdict{}.is_yes();
}

TEST_CASE("An undecided checker is neither a pass nor a failure") {
  Harness<Cell> harness = cell_harness();
  harness.always("too hard", give_up);
  const SearchResult result = harness.search(20);
  CHECK_FALSE(result.failure);
  CHECK_FALSE(result.passed());
  REQUIRE_FALSE(result.undecided.empty());
  CHECK_THAT(result.text(), StartsWith("Undecided."));
  CHECK(harness.search(1, result.undecided.back()).undecided.size() == 1);

  harness.at_rest("nothing is written", [](Cell& cell) { return cell.held == 0; });
  CHECK(harness.search(20).failure.value().property == "nothing is written");

  Harness<Cell> operating = cell_harness();
  operating.operation("check", [](Cell& cell, Draw&) { give_up(cell); });
  CHECK_THAT(operating.search(20).text(), StartsWith("Undecided."));
}

TEST_CASE("A timer that a crash has canceled doesn't keep a protocol from settling") {
  Cell cell;
  cell.start_timer(seconds(1000));
  cell.start_timer(never);
  CHECK_FALSE(cell.settled());
  cell.network().crash(0);
  CHECK(cell.settled());
  cell.restart(0);
  cell.start_timer(never);
  CHECK(cell.settled());
  cell.read();
  CHECK_FALSE(cell.settled());
}

TEST_CASE("A cluster that is too slow to settle is told which option allows more time") {
  const auto search = [](Time time_to_settle) {
    Harness<Cell> harness = cell_harness(Flaw::none, {.time_to_settle = time_to_settle});
    harness.repair([](Cell& cell, Draw&) { cell.start_timer(seconds(200)); });
    return harness.search(5);
  };
  CHECK_THAT(search(seconds(120)).text(), ContainsSubstring("the option time_to_settle allows"));
  CHECK(search(seconds(201)).passed());
}

// Each timer sets `offspring` others.
struct Metronome : ProtocolBase<Metronome, Packet> {
  Metronome(int each, int ticks)
      : ProtocolBase(1, 0, Latency::constant(1), Generator{1}), offspring(each), left(ticks) {
    set_timer(0, 0, 0);
  }
  void receive(NodeId, NodeId, const Packet&) {}
  void timer(NodeId, std::uint64_t) {
    if (--left <= 0) return;
    for (int i = 0; i < offspring; ++i) set_timer(0, 100 + i, 0);
  }
  bool agrees() const { return left == 0; }
  int offspring;
  int left;
};

TEST_CASE("A run may have any number of events, but they may not multiply") {
  const HarnessOptions options{.steps = 0, .most_events_per_pace = 1000};
  const Harness steady{[](Draw&) { return Metronome{1, 210'000}; }, options};
  CHECK(steady.search(1).passed());
  const Harness multiplying{[](Draw&) { return Metronome{2, 210'000}; }, options};
  CHECK_THAT(multiplying.run(1).value().text(), ContainsSubstring("most_events_per_pace"));

  Harness<Cell> hoarding = cell_harness(Flaw::none, options);
  hoarding.repair([](Cell& cell, Draw&) {
    for (int i = 0; i < 1100; ++i) cell.start_timer(milliseconds(100 * i));
  });
  CHECK_THAT(hoarding.search(1).text(), ContainsSubstring("most_events_per_pace"));
}

TEST_CASE("A failure that an earlier run has caused isn't blamed on its seed") {
  std::int64_t highest = 0;
  Harness<Cell> harness = cell_harness();
  harness.operation("note", [&](Cell& cell, Draw&) { highest = std::max(highest, cell.held); });
  harness.always("what was held was written",
                 [&](Cell& cell) { return highest == 0 || !cell.history.calls().empty(); });
  const Failure failure = harness.search(100).failure.value();
  CHECK(failure.kind == Failure::Kind::not_reproducible);
  highest = 0;
  CHECK_FALSE(harness.run(failure.seed));
}

TEST_CASE("Any exception from any part of a test is reported with its seed") {
  const auto raise = [](Cell& cell) {
    if (cell.held != 0) throw 42;
    return true;
  };
  std::vector<Harness<Cell>> harnesses(6, cell_harness());
  harnesses[0].operation("throw", [&](Cell& cell, Draw&) { raise(cell); });
  harnesses[1].always("throw", raise);
  harnesses[2].state([&](Cell& cell) { return raise(cell) ? "fine" : ""; });
  harnesses[3].repair([&](Cell& cell, Draw&) { raise(cell); });
  harnesses[4].settles_if(raise);
  harnesses[5].operation("read", read_cell, raise);
  for (const Harness<Cell>& harness : harnesses) {
    const Failure failure = harness.search(20).failure.value();
    CHECK(failure.property == "valid calls don't throw");
    CHECK(harness.run(failure.seed).value().kind == Failure::Kind::broken);
  }
  const Harness unbuildable{[](Draw&) -> Cell { throw 42; }};
  CHECK(unbuildable.run(1).value().property == "the options are accepted");
}

#if defined(__unix__) || defined(__APPLE__)

// What a child process prints to stderr if it calls `end` in the third run of a search from seed 41.
std::string errors_of_search(void (*end)()) {
  int ends[2];
  REQUIRE(pipe(ends) == 0);
  std::fflush(nullptr);
  const pid_t child = fork();
  REQUIRE(child >= 0);
  if (child == 0) {
    dup2(ends[1], STDERR_FILENO);
    std::signal(SIGABRT, SIG_DFL);  // Catch2's handler would report a failed test
    const rlimit no_core_dump{0, 0};
    setrlimit(RLIMIT_CORE, &no_core_dump);
    int runs = 0;
    const Harness harness{[&](Draw&) {
      if (++runs == 3) end();
      return Cell{};
    }};
    harness.search(5, 41);
    _exit(0);
  }
  close(ends[1]);
  std::string text;
  for (char byte = 0; read(ends[0], &byte, 1) == 1;) text += byte;
  close(ends[0]);
  waitpid(child, nullptr, 0);
  return text;
}

TEST_CASE("The seed is printed however the program ends during a search") {
  const std::string notice = "\nThe program ended while the harness was running seed 43\n";
  CHECK_THAT(errors_of_search([] { std::abort(); }), ContainsSubstring(notice));
  CHECK_THAT(errors_of_search([] { _exit(1); }), ContainsSubstring(notice));
  CHECK_THAT(errors_of_search([] { std::raise(SIGKILL); }), ContainsSubstring(notice));
  CHECK_THAT(errors_of_search([] {}), !ContainsSubstring("seed"));
}

#endif

}  // namespace harness_verdicts_test
