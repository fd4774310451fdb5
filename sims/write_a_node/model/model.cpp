#include "write_a_node/model/model.hpp"

#include <algorithm>

#include "stage/model/words.hpp"
#include "write_a_node/model/verdict.hpp"

namespace microsims::write_a_node_sim {
namespace {

using distributed::simulation::milliseconds;

constexpr Time delayed_by = milliseconds(500), copy_later_by = milliseconds(150);

bool affects(const workload::Fault& fault, NodeId node, Time at) {
  return fault.from <= at && at < fault.until &&
         std::count(fault.nodes.begin(), fault.nodes.end(), node) > 0;
}

}  // namespace

std::shared_ptr<const RecordedRun> Workspace::find(const Exercise& exercise,
                                                   const workload::Scenario& scenario) const {
  for (const auto& [run_for, recorded] : finished) {
    if (run_for == exercise && recorded->scenario == scenario) return recorded;
  }
  return nullptr;
}

void Workspace::keep(const Exercise& exercise, std::shared_ptr<const RecordedRun> recorded) const {
  constexpr std::size_t most_events_kept = 300'000;
  std::size_t events = 0;
  for (const auto& each : finished) events += each.second->events.size();
  if (events > most_events_kept || finished.size() > 2 * most_faults) finished.clear();
  finished.emplace_back(exercise, std::move(recorded));
}

void WriteANode::declare() {
  controls_.choice("challenge", texts::challenge, setup_.challenge, challenges)
      .shown(Shown::main)
      .effect(Effect::starts_over);
  controls_.choice("hunt", texts::hunt, setup_.hunt, hunts)
      .shown(Shown::main)
      .effect(Effect::starts_over)
      .when([this] { return setup_.challenge == Challenge::raft; }, texts::hunt_needs_raft);
  controls_.button("run", texts::run, [this] { begin_run(); }).shown(Shown::main);
  // The Workbench handles this button, because a search isn't part of a run.
  controls_.button("find", texts::find, [] {})
      .shown(Shown::main)
      .when([this] { return !needs_review(); }, texts::run_first);
  controls_.slider("nodes", texts::nodes, setup_.nodes, {1, workload::most_nodes, 1})
      .effect(Effect::starts_over);
  controls_.slider("operations", texts::operations, setup_.operations, {1, most_operations, 1})
      .effect(Effect::starts_over);
  controls_.toggle("lose", texts::lose, setup_.lose).effect(Effect::starts_over);
  controls_.toggle("cut", texts::cut, setup_.cut).effect(Effect::starts_over);
  controls_.toggle("restart", texts::restart, setup_.restart).effect(Effect::starts_over);
  controls_.slider("seeds", texts::seeds, setup_.seeds, {0, 100, 1}).shown(Shown::never);
  declare_schedule();
  declare_examples();
}

// A schedule belongs to the settings for which it was found.
void WriteANode::reset_scene() {
  setup_.schedule = no_schedule;
  example_ = Example::none;
  clear_run();
}

void WriteANode::declare_examples() {
  Control& example = controls_.choice("example", texts::example, example_, examples);
  example.shown(Shown::never);
  example.changed = [this] {
    clear_run();
    if (example_ == Example::none) return;
    setup_ = {.challenge = run_of(example_).challenge, .schedule = run_of(example_).schedule};
  };
  controls_.button("play-example", texts::play_example, [this] { begin_run(); })
      .when([this] { return example_ != Example::none; }, texts::needs_example)
      .shown(Shown::never);
}

Source WriteANode::source() const {
  if (example_ != Example::none) return {run_of(example_).program};
  return workspace_ ? workspace_->source_for(setup_.exercise()) : Source{};
}

// It comes after the other settings, because changing one of them clears it.
void WriteANode::declare_schedule() {
  Control& control = controls_.choice(
      "schedule", texts::schedule, {{no_schedule, texts::schedule_none}},
      [this] { return std::string_view{setup_.schedule}; },
      [this](std::string_view text) { setup_.schedule = text; });
  control.shown(Shown::never);
  control.changed = [this] {
    example_ = Example::none;
    clear_run();
  };
  control.dynamic_options = [this] {
    std::vector<Option> options{{no_schedule, texts::schedule_none}};
    if (setup_.has_schedule()) options.push_back({setup_.schedule, texts::schedule_given});
    return options;
  };
  control.value_for_id = [](std::string_view text) {
    return workload::parse_schedule(text) ? std::optional{1.0} : std::nullopt;
  };
}

void WriteANode::clear_run() {
  record_.end_all(Delivery::lost, now());
  earlier_messages_ = record_.last_hidden_message();
  recorded_.reset();
  played_ = 0;
}

void WriteANode::begin_run() {
  clear_run();
  if (record_.clock().empty()) record_.add_clock_segment({});  // the timeline counts milliseconds
  origin_ = now();
  workload::Scenario scenario = setup_.observed_scenario(seed_);
  // Runs are cached by scenario, so each example's program needs a seed that nothing else has.
  if (example_ != Example::none)
    scenario.settings.seed = (1ULL << 32) + static_cast<std::uint64_t>(example_);
  compute(scenario);
  recorded_->add_types_to(types_);
  next_event_ = 0;
  note_events();
}

// The Workbench has usually computed the run already, in slices.
void WriteANode::compute(const workload::Scenario& scenario) {
  recorded_ = workspace_ ? workspace_->find(setup_.exercise(), scenario) : nullptr;
  if (recorded_) return;
  SlicedRun run(load_program(setup_.exercise(), source()), {scenario});
  recorded_ = std::make_shared<const RecordedRun>(run.finish(), scenario);
  if (workspace_) workspace_->keep(setup_.exercise(), recorded_);
}

void WriteANode::note_events() {
  for (const std::size_t end = recorded_->first_after(played_); next_event_ < end; ++next_event_) {
    recorded_->note(recorded_->events[next_event_], record_, origin_, earlier_messages_, types_);
  }
}

Milliseconds WriteANode::busy_for() const {
  return Milliseconds{recorded_ ? std::max<Time>(0, whole_ms(recorded_->run.ended_at - played_))
                                : 0};
}

void WriteANode::simulate(Milliseconds time) {
  played_ += Microseconds{time}.count();
  note_events();
}

// The requests play at a little over half speed, and the wait that follows takes at most two seconds.
double WriteANode::time_scale() const {
  if (!recorded_) return 1;
  const Run& run = recorded_->run;
  if (example_ != Example::none && played_ < run.settings.duration) {
    // Slow down enough to read the labels of the messages.
    const auto& messages = record_.messages();
    return std::any_of(messages.begin(), messages.end(),
                       [](const Message& each) { return each.is_in_flight(); })
               ? 0.09
               : 0.35;
  }
  if (played_ < run.settings.duration) {
    const auto& events = recorded_->events;
    const bool quiet =
        next_event_ < events.size() && events[next_event_].at > played_ + milliseconds(500);
    return quiet ? 1.5 : 0.6;
  }
  return std::clamp(distributed::simulation::to_seconds(run.ended_at - run.settings.duration) / 2,
                    0.6, 10.0);
}

std::optional<Milliseconds> WriteANode::fails_at() const {
  if (!recorded_ || recorded_->run.verdict.passed()) return std::nullopt;
  return origin_ + Milliseconds{whole_ms(recorded_->run.verdict.at)};
}

std::optional<Milliseconds> WriteANode::time_to_study() const {
  if (!fails_at() || !setup_.has_schedule() || is_example_schedule(setup_.schedule))
    return fails_at();
  return origin_ + Milliseconds{whole_ms(recorded_->explanation.cause_at)};
}

bool WriteANode::has_fault(workload::Fault::Kind kind, NodeId node) const {
  if (!recorded_) return false;
  for (const workload::Fault& fault : recorded_->run.faults) {
    if (fault.kind == kind && affects(fault, node, played_)) return true;
  }
  return false;
}

bool WriteANode::is_link_cut(NodeId a, NodeId b) const {
  if (!recorded_) return false;
  for (const workload::Fault& fault : recorded_->run.faults) {
    const int ends = affects(fault, a, played_) + affects(fault, b, played_);
    if (fault.kind == workload::Fault::cut && ends == 1) return true;
    if (fault.kind == workload::Fault::link && ends == 2) return true;
  }
  return false;
}

bool WriteANode::is_down(NodeId node) const {
  return has_fault(workload::Fault::restart, node) || has_fault(workload::Fault::crash, node);
}

std::vector<Lane> WriteANode::lanes() const {
  std::vector<Lane> lanes;
  for (NodeId node = 0; node < setup_.nodes; ++node) lanes.push_back({node_label(node)});
  for (NodeId node = 0; node < setup_.nodes; ++node) {
    lanes.push_back({fill(texts::lane_client, {{"node", node + 1}})});
  }
  if (recorded_ && recorded_->uses_service) lanes.push_back({recorded_->service_name});
  return lanes;
}

// A type shares its color with its replies, as "append" does with "append_ok".
MarkKind WriteANode::color_of(std::string_view type) const {
  constexpr MarkKind colors[] = {MarkKind::write, MarkKind::conflict, MarkKind::act,
                                 MarkKind::read};
  const auto is_reply_to = [](std::string_view reply, std::string_view request) {
    return reply.starts_with(request) && reply.substr(request.size()).starts_with('_');
  };
  std::size_t family = 0;
  for (auto each = types_.begin(); each != types_.end(); ++each) {
    if (std::any_of(types_.begin(), each,
                    [&](const std::string& earlier) { return is_reply_to(*each, earlier); }))
      continue;
    if (type == *each || is_reply_to(type, *each)) break;
    ++family;
  }
  return colors[family % std::size(colors)];
}

std::vector<MessageKind> WriteANode::message_kinds() const {
  // The Messages tab folds any kind whose id starts with "heartbeat" into dots.
  std::vector<MessageKind> kinds{{"request", texts::kind_request, MarkKind::read},
                                 {"answer", texts::kind_answer, MarkKind::settled},
                                 {"message", texts::kind_message, MarkKind::cut},
                                 {"heartbeat-unrelated", texts::kind_unrelated}};
  for (const std::string& type : types_) kinds.push_back({"message", type.c_str(), color_of(type)});
  return kinds;
}

std::optional<std::string> WriteANode::why_fault_not_allowed(const Message&, Fault) const {
  if (!moving()) return texts::run_is_over;
  if (recorded_->run.settings.disturbances.size() < most_faults) return std::nullopt;
  return fill(texts::enough_disturbed, {{"count", most_faults}});
}

workload::Scenario WriteANode::scenario_with(const Message& message, Fault fault) const {
  using workload::Disturbance;
  const MessageNumber id = message.number - earlier_messages_;
  workload::Scenario scenario = recorded_->scenario;
  scenario.settings.disturbances.push_back(
      fault == Fault::drop    ? Disturbance{Disturbance::drop, id, played_}
      : fault == Fault::delay ? Disturbance{Disturbance::delay, id, played_, delayed_by}
                              : Disturbance{Disturbance::duplicate, id, played_, copy_later_by});
  return scenario;
}

void WriteANode::inject_fault(const Message& message, Fault fault) {
  const MessageNumber number = message.number;  // the record may move its messages
  const MessageNumber id = number - earlier_messages_;
  compute(scenario_with(message, fault));
  // The record already has the unchanged past, so add only the fault's immediate effects.
  next_event_ = recorded_->first_after(played_);
  const std::vector<workload::Message>& messages = recorded_->run.messages;
  if (fault == Fault::drop) {
    record_.end(number, Delivery::dropped, now());
  } else if (fault == Fault::delay && id <= messages.size()) {
    record_.postpone(number, origin_ + Microseconds{messages[id - 1].arrives_at});
  }
  for (std::size_t i = 0; i < messages.size(); ++i) {
    const bool is_new = messages[i].copy_of && messages[i].copied_at == played_ &&
                        !record_.find(earlier_messages_ + static_cast<MessageNumber>(i + 1));
    if (is_new)
      recorded_->note({played_, RecordedRun::Event::sent, i}, record_, origin_, earlier_messages_,
                      types_);
  }
}

}  // namespace microsims::write_a_node_sim
