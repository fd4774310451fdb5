// A link must replay its scenario, and a program must get the same grade on every machine. So this
// digests every call that the programs receive, in stored scenarios and in whole searches.

#include <string>
#include <utility>

#include "golden.hpp"
#include "workload/examples.hpp"
#include "workload/explanation.hpp"
#include "workload/swarm_search.hpp"

namespace golden {
namespace {

using namespace distributed::workload;
using distributed::simulation::milliseconds;
using distributed::simulation::seconds;

/// Runs another program, and digests its calls. With `beats`, the nodes also keep up a leader's kind of
/// traffic, which is what steers the guided search.
class Witness : public Program {
 public:
  Witness(std::unique_ptr<Program> program, bool beats, Digest& calls)
      : program_(std::move(program)), beats_(beats), calls_(calls) {}

  Effects handle(const Call& call) override {
    for (const auto number : {std::uint32_t{call.kind}, call.nodes, call.node, call.seed})
      calls_.add(number);
    calls_.add(call.now);
    if (call.body) add_text(calls_, call.body->json);
    if (call.kind == Call::timer && call.timer_id == beat_timer) return beat(call);
    if (call.body && call.body->type().starts_with("beat")) {
      if (call.body->type() != "beat") return {};
      return {.sent = {{std::string{call.src}, Body::of("beat_ack")}}};
    }
    Effects effects = program_->handle(call);
    if (beats_ && call.kind == Call::start) effects.set.push_back({beat_timer, milliseconds(150)});
    return effects;
  }

  static void add_text(Digest& digest, std::string_view text) {
    for (const char letter : text) digest.add(static_cast<unsigned char>(letter));
  }

 private:
  static constexpr std::uint64_t beat_timer = 1'000'000;

  // The nodes take turns as the leader, and each turn starts with a message of another type.
  static Effects beat(const Call& call) {
    Effects effects{.set = {{beat_timer, milliseconds(150)}}};
    if (call.now / seconds(3) % call.nodes != call.node) return effects;
    const bool is_first = call.now % seconds(3) < milliseconds(150);
    for (std::uint32_t node = 0; node < call.nodes; ++node) {
      if (node == call.node) continue;
      effects.sent.push_back({node_name(node), Body::of(is_first ? "beat_first" : "beat")});
    }
    return effects;
  }

  std::unique_ptr<Program> program_;
  bool beats_;
  Digest& calls_;
};

void add_run(Digest& digest, const Run& run) {
  digest.add(run.verdict.kind);
  digest.add(run.verdict.node);
  for (const std::size_t operation : run.verdict.operations) digest.add(operation);
  digest.add(run.remarks.size());
  digest.add(run.figures.slowest);
  digest.add(effort_of(run));
  const Explanation explanation = explain_failure(run);
  digest.add(explanation.cause_at);
  for (const MessageId message : explanation.messages) digest.add(message);
}

void print_scenarios(Workload workload) {
  Digest calls, verdicts;
  for (std::uint64_t seed = 0; seed < 16; ++seed) {
    Witness program{seed < 8 ? naive_program(workload) : right_program(workload), false, calls};
    const Settings settings{.workload = workload,
                            .nodes = 4,
                            .operations = 30,
                            .lose = (seed & 1) != 0,
                            .cut = (seed & 2) != 0,
                            .restart = (seed & 4) != 0,
                            .seed = seed,
                            .recovery = seconds(5)};
    const bool must_replicate = workload == Workload::lin_kv && seed % 3 == 0;
    add_run(verdicts, run_scenario(program, {settings, plain_schedule(settings), must_replicate}));
  }
  print_hex("judge/scenarios", {calls.value(), verdicts.value()});
}

void print_search(Workload workload, bool is_right, bool must_replicate) {
  Digest calls, outcome;
  const bool is_guided = workload == Workload::lin_kv;
  Witness program{is_right ? right_program(workload) : naive_program(workload), is_guided, calls};
  FaultKinds faults;
  for (const Fault::Kind kind : FaultKinds::all) faults.add(kind);
  if (is_guided) faults.add(Fault::crash);
  const Settings settings{.workload = workload, .operations = 2, .recovery = seconds(10)};
  SwarmSearch search({settings, plain_schedule(settings), must_replicate},
                     {.faults = faults, .runs = is_guided ? 120U : 40U});
  while (!search.done()) {
    search.step(program);
    outcome.add(search.planned());
  }
  if (const Scenario* failure = search.failure()) {
    Witness::add_text(outcome, schedule_text(failure->schedule));
    add_run(outcome, run_scenario(program, *failure));
  }
  print("judge/search/runs-and-failed", {search.runs(), search.failure() != nullptr});
  print_hex("judge/search", {calls.value(), outcome.value()});
}

}  // namespace

void judge() {
  for (const Workload workload : {Workload::echo, Workload::unique_ids, Workload::broadcast,
                                  Workload::g_counter, Workload::lin_kv}) {
    print_scenarios(workload);
    for (const bool is_right : {false, true}) print_search(workload, is_right, false);
  }
  print_search(Workload::lin_kv, true, true);
}

}  // namespace golden
