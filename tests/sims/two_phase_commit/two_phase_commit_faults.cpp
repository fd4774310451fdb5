#include <memory>
#include <stdexcept>

#include "../../core/simulation/seeds.hpp"
#include "two_phase_commit/model.hpp"

namespace two_phase_commit_faults {

using namespace microsims::two_phase_commit_sim;
using distributed::simulation::Draw, distributed::simulation::Flight;
using distributed::simulation::Harness, distributed::simulation::MessageId;
using microsims::NodeId, microsims::Time;
using Phase = CommitNode::Phase;

// Drives the model through its controls, on the run's clock.
struct Bank {
  Time now() const { return time; }
  Time next_event() const {
    if (settled()) return distributed::simulation::never;
    return microsims::Microseconds{sim->now() + sim->busy_for()}.count();
  }
  void advance_to(Time until) {
    time = until;
    sim->wait(microsims::Milliseconds{until / 1000} - sim->now());
  }
  bool settled() const { return !sim->moving(); }
  std::size_t size() const { return sim->size(); }
  void crash(NodeId node) { set(sim->node_control_id(node), false); }
  void restart(NodeId node) { set(sim->node_control_id(node), true); }

  std::vector<Flight> in_flight() const {
    std::vector<Flight> flights;
    for (const microsims::Message& message : sim->record().messages()) {
      if (!message.is_in_flight()) continue;
      flights.push_back({.id = message.number,
                         .from = static_cast<NodeId>(message.from),
                         .to = static_cast<NodeId>(message.to)});
    }
    return flights;
  }
  void drop(MessageId message) { disturb(message, microsims::Fault::drop); }
  void delay(MessageId message, Time) { disturb(message, microsims::Fault::delay); }
  void duplicate(MessageId message, Time) { disturb(message, microsims::Fault::duplicate); }
  void disturb(MessageId id, microsims::Fault fault) {
    const microsims::Message message =
        *sim->record().find(static_cast<microsims::MessageNumber>(id));
    sim->inject_fault(message, fault);
  }

  void set(std::string_view id, const microsims::Value& value) {
    if (const auto error = sim->controls().set(id, value)) throw std::runtime_error(error->reason);
  }
  void press_if_offered(std::string_view id) {
    if (!sim->controls().find(id)->is_enabled()) return;
    if (const auto error = sim->controls().press(id)) throw std::runtime_error(error->reason);
  }
  void deliver_to(NodeId shard) { press_if_offered("deliver-" + std::to_string(shard)); }

  std::unique_ptr<TwoPhaseCommit> sim;
  Time time = 0;
};

Bank draw_bank(Draw& draw) {
  Bank bank{std::make_unique<TwoPhaseCommit>(draw.rng()())};
  bank.set("nodes", static_cast<double>(draw.number("shards", 2, 5)));
  return bank;
}

bool is_atomic(const Bank& bank) {
  const TwoPhaseCommit& sim = *bank.sim;
  if (sim.shards_in(Phase::committed).empty()) return true;
  return sim.phase_of(coordinator) == Phase::committed && sim.shards_in(Phase::aborted).empty();
}

bool commits_only_if_all_agreed(const Bank& bank) {
  const TwoPhaseCommit& sim = *bank.sim;
  if (sim.phase_of(coordinator) != Phase::committed) return true;
  for (NodeId shard = 1; shard < sim.size(); ++shard) {
    if (sim.phase_of(shard) == Phase::idle || sim.node(shard).voted_no) return false;
  }
  return true;
}

bool has_every_shard_decided(const Bank& bank) {
  const TwoPhaseCommit& sim = *bank.sim;
  if (sim.node(coordinator).transaction == 0) return true;
  const std::size_t decided = sim.shards_in(Phase::committed).size() +
                              sim.shards_in(Phase::aborted).size() +
                              sim.shards_in(Phase::aborted_alone).size();
  return sim.is_decided() && sim.node(coordinator).awaited.empty() && decided == sim.size() - 1;
}

// In a transfer by hand, the learner expires the timers and delivers the decision.
void finish_by_hand(Bank& bank, Draw&) {
  bank.advance_to(bank.now() + distributed::simulation::seconds(600));
  if (!bank.sim->is_by_hand()) return;
  bank.press_if_offered("time-out");
  for (NodeId shard = 1; shard < bank.size(); ++shard) bank.deliver_to(shard);
}

Harness<Bank> bank_harness() {
  Harness<Bank> harness{draw_bank, {.pace = distributed::simulation::seconds(1.5)}};
  harness.operation("begin", [](Bank& bank, Draw&) { bank.press_if_offered("begin"); });
  harness.operation("time out", [](Bank& bank, Draw&) { bank.press_if_offered("time-out"); });
  harness.operation("deliver",
                    [](Bank& bank, Draw& draw) { bank.deliver_to(draw.number("shard", 1u, 5u)); });
  harness.operation("set", [](Bank& bank, Draw& draw) { bank.set("refuse", draw.flag("refuse")); });
  harness.operation("set",
                    [](Bank& bank, Draw& draw) { bank.set("ask-peers", draw.flag("ask peers")); });
  harness.repair(finish_by_hand);
  harness.state([](const Bank& bank) { return bank.sim->describe_nodes(); });
  harness.always("a commit needs every shard's yes", commits_only_if_all_agreed);
  harness.at_rest("every shard has decided", has_every_shard_decided);
  return harness;
}

TEST_CASE("Two-Phase Commit is atomic under random faults", "[two-phase-commit][harness]") {
  Harness<Bank> harness = bank_harness();
  harness.always("no shard commits a transfer that another node aborts", is_atomic);
  harness.at_rest("no money is missing",
                  [](const Bank& bank) { return bank.sim->money().missing == 0; });
  check_seeds(harness);
}

TEST_CASE("Two-Phase Commit ends under random faults, even if shards abort alone",
          "[two-phase-commit][harness]") {
  Harness<Bank> harness = bank_harness();
  harness.operation(
      "set", [](Bank& bank, Draw& draw) { bank.set("abort-alone", draw.flag("abort alone")); });
  check_seeds(harness);
}

}  // namespace two_phase_commit_faults
