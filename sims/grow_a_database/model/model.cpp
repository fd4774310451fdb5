#include "grow_a_database/model/model.hpp"

#include <algorithm>
#include <cmath>

#include "grow_a_database/text_lists.hpp"
#include "random/distributions.hpp"

namespace microsims {

namespace texts = grow_a_database_texts;

using distributed::growth::Failure, distributed::growth::Goals, distributed::growth::GrownDatabase;
using distributed::simulation::milliseconds;

namespace {

constexpr Milliseconds incident_delay =
    4000ms;                                  // how long a result stays up before a random incident
constexpr double max_requests = 64000;       // per second
constexpr double incident_threshold = 8000;  // random incidents start at this rate

// A challenge's starting point, its targets, and its budget in dollars per hour.
struct ChallengeSpec {
  distributed::growth::Demand demand{};
  distributed::growth::Setup setup{};
  Goals goals{};
  double budget = 0;
};
const Goals strict{10, 0.999, 0.1, 1};
const ChallengeSpec challenge_specs[] = {
    {},
    {{2500, 0.2, 5e6}, {}, {}, 0.17},
    {{15000, 0.2, 50e6}, {16, true, false, 400, 0, 1, false}, strict, 1.4},
    {{12000, 0.3, 60e6}, {8, true, true, 20, 2, 6, false, false, true}, {10, 0.999, 0, 1}, 3},
    {{15000, 0.1, 40e6}, {8, true, false, 400, 0, 1, false}, strict, 0.7},
    {{20000, 0.5, 200e6}, {16, true, true, 20, 3, 1, false}, strict, 3},
    {{20000, 0.1, 20e6, 0.7}, {4, true, true, 20, 0, 8, false}, {5}, 1.5}};
const ChallengeSpec& spec_of(GrowADatabase::Challenge challenge) {
  return challenge_specs[static_cast<int>(challenge)];
}

}  // namespace

GrowADatabase::GrowADatabase(std::uint64_t seed)
    : rng_(seed), database_(setup_, demand_, rng_, costs_) {
  declare();
  start_measuring();  // so that the first frame has metrics
  simulate(measured);
  record_ = {};
}

const Goals& GrowADatabase::goals() const {
  return spec_of(challenge_).goals;
}
double GrowADatabase::budget() const {
  return spec_of(challenge_).budget;
}

bool GrowADatabase::can_grow() const {
  return demand_.requests < max_requests;
}

// Only the length is known until the measurement is done.
GrowADatabase::Queue GrowADatabase::queue() const {
  Queue queue;
  const auto& recent = database_.recent();
  double seconds = 0;
  for (const auto& request : recent) {
    const bool found_queue_full = request.refused && database_.refused(request.machine) > 0;
    seconds += found_queue_full
                   ? 1
                   : distributed::simulation::to_seconds(request.answered_at - request.at);
  }
  const auto count = static_cast<double>(std::max<std::size_t>(recent.size(), 1));
  const double root = std::sqrt(std::sqrt(std::min(1., seconds / count)));
  queue.length = root * std::sqrt(root);
  if (measuring()) return queue;
  const Gauges& gauges = present_.gauges;
  queue.refused = gauges.answered_share < goals().answered_share ? 1 - gauges.answered_share : 0;
  for (std::uint32_t server = 0; server < database_.machines(); ++server)
    queue.is_full |= queue.refused > 0 && database_.refused(server) > 0;
  if (queue.is_full) queue.length = 1;
  queue.expected_refused =
      event_ ? queue.refused
             : 1 - distributed::growth::gauges(setup_, demand_, costs_).answered_share;
  const CpuDemand cpu = cpu_demand();
  queue.is_growing = cpu.load.busy() > 1 && !cpu.ignores_incident;
  return queue;
}

void GrowADatabase::declare() {
  controls_.button("grow", texts::grow, MarkKind::act, [this] { grow(); })
      .shown(Shown::in_scene)
      .when([this] { return can_grow(); }, texts::largest);
  controls_
      .button("show-hint", texts::show_hint, MarkKind::read, [this] { shown_advice_ = advice(); })
      .shown(Shown::main)
      .when([this] { return !measuring() && !meets_targets(); },
            [this] { return measuring() ? texts::measure_first : texts::no_hint_needed; });
  Control& next = controls_.button("next-challenge", texts::next_challenge, MarkKind::act, [this] {
    const std::size_t now = static_cast<std::size_t>(challenge_);
    challenge_ = static_cast<Challenge>(now % challenges + 1);
    start_challenge();
  });
  next.shown(Shown::never).warning = [this] { return replacement_warning(); };
  // The chips in the scene do the same as these three, which lessons and `only=first` use.
  controls_.choice("remedy", texts::remedy, remedy_, texts::remedies).shown(Shown::never);
  controls_.button("apply", texts::apply, MarkKind::heal, [this] { apply(remedy_, false); })
      .shown(Shown::never)
      .when(
          [this] { return changes(remedy_, false); },
          [this] { return is_in_use(setup_, remedy_) ? texts::exhausted : texts::needs_replica; });
  controls_.button("take-back", texts::take_back, MarkKind::heal, [this] { apply(remedy_, true); })
      .shown(Shown::never)
      .when([this] { return changes(remedy_, true); }, [this] { return why_not_undo(remedy_); });
  declare_remedies();
  declare_experiments();
}

Text GrowADatabase::why_not_undo(Remedy remedy) const {
  return is_in_use(setup_, remedy) ? texts::needs_replica : texts::nothing_to_take_back;
}

void GrowADatabase::declare_remedies() {
  for (const Remedy remedy : all_remedies) {
    const auto button = [&](Text label, bool undo, Callback<void()> press) -> Control& {
      return controls_
          .button(control_id(remedy, undo), fill(label, {{"remedy", remedy_name(remedy)}}),
                  MarkKind::heal, press)
          .shown(Shown::in_scene);
    };
    if (is_counted(remedy)) {
      button(texts::add_remedy, false, [this, remedy] {
        apply(remedy, false);
      }).when([this, remedy] { return changes(remedy, false); }, texts::exhausted);
      button(texts::remove_remedy, true, [this, remedy] { apply(remedy, true); })
          .when([this, remedy] { return changes(remedy, true); },
                [this, remedy] { return why_not_undo(remedy); });
    } else {
      button(texts::toggle_remedy, false, [this, remedy] { apply(remedy, changes(remedy, true)); })
          .when([this, remedy] { return remedy != Remedy::region || setup_.replicas > 0; },
                texts::needs_replica);
    }
  }
}

void GrowADatabase::declare_experiments() {
  controls_.group(texts::section_challenges);
  controls_.choice("challenge", texts::challenge, challenge_, texts::challenges)
      .shown(Shown::main)
      .in_experiment(texts::ask_solutions)
      .effect(Effect::starts_over)
      .warning = [this] { return replacement_warning(); };
  controls_.button("keep", texts::keep, MarkKind::read, [this] { saved_ = comparable(); })
      .in_experiment(texts::ask_solutions)
      .when([this] { return !measuring(); }, texts::measure_first);

  controls_.group(texts::section_events);
  controls_.choice("event", texts::event, chosen_event_, texts::events)
      .in_experiment(texts::ask_events)
      .effect(Effect::applies_from_now_on);
  controls_
      .button("happen", texts::happen, MarkKind::cut, [this] { start_event(chosen_event_, now()); })
      .shown(Shown::in_scene)
      .when([this] { return !event_; }, texts::repair_first);
  controls_.button("repair", texts::repair, MarkKind::heal, [this] { repair(); })
      .shown(Shown::in_scene)
      .when([this] { return event_.has_value(); }, texts::nothing_broken);
  controls_.toggle("by-itself", texts::by_itself, has_random_events_)
      .in_experiment(texts::ask_events)
      .effect(Effect::applies_from_now_on);

  controls_.group(texts::section_assumed);
  const auto assume = [this](const char* id, Text label, double& value,
                             const Range& range) -> Control& {
    return controls_.slider(id, label, value, range).on_change([this] { start_measuring(); });
  };
  const auto assume_share = [&](const char* id, Text label, double& share,
                                const Range& range) -> Control& {
    Control& control = assume(id, label, share, range);
    control.value_text = [&share] { return percent_text(share); };
    return control;
  };
  assume_share("write-share", texts::write_share, demand_.write_share, {0, 1, 0.1})
      .in_experiment(texts::ask_cheapest)
      .effect(Effect::applies_from_now_on);
  assume_share("searches", texts::searches, costs_.search_share, {0, 0.05, 0.001})
      .in_experiment(texts::ask_assumptions);
  assume_share("joins", texts::joins, costs_.join_share, {0, 1, 0.1})
      .in_experiment(texts::ask_assumptions);
  assume("core-price", texts::core_price, costs_.core_hour, {0.0008, 0.2008, 0.0004})
      .shown(Shown::never);
  assume("log-time", texts::log_time, costs_.log, {100, 2000, 100})
      .in_experiment(texts::ask_assumptions);
  assume("distance", texts::distance, costs_.far_ms, {10, 200, 10})
      .in_experiment(texts::ask_assumptions);
}

void GrowADatabase::grow() {
  const bool repairs = event_.has_value();
  end_event();
  demand_.requests *= 2;
  demand_.rows *= 2;
  has_demand_doubled_ = true;
  event_is_due_ =
      has_random_events_ && challenge_ == Challenge::none && demand_.requests >= incident_threshold;
  has_tried_remedy_ = false;
  record_.mark(now(), MarkKind::act, "grown", texts::grown);
  start_measuring();
  was_repaired_ = repairs;
}

Text GrowADatabase::replacement_warning() const {
  return has_demand_doubled_ || !(setup_ == spec_of(challenge_).setup) ? texts::replaces_shop
                                                                       : Text{};
}

void GrowADatabase::start_challenge() {
  const ChallengeSpec& spec = spec_of(challenge_);
  demand_ = spec.demand;
  setup_ = spec.setup;
  has_demand_doubled_ = event_is_due_ = has_seen_event_ = has_tried_remedy_ = false;
  event_.reset();
  record_.mark(now(), MarkKind::act, "challenge",
               texts::challenges[static_cast<int>(challenge_)].label);
  database_ = GrownDatabase(setup_, demand_, rng_);
  measurements_ = 0;
  start_measuring();
  present_ = solution(
      setup_, distributed::growth::gauges(setup_, demand_, costs_));  // until it is measured
}

bool GrowADatabase::counts_as_challenge() const {
  return budget() > 0 &&
         std::abs(demand_.write_share - spec_of(challenge_).demand.write_share) < 0.01;
}

void GrowADatabase::start_measuring() {
  was_repaired_ = is_just_repaired_ = false;
  shown_advice_.reset();
  ++measurements_;
  database_.change(setup_, demand_, costs_);
  if (event_) apply_event();
  load_ = distributed::growth::load_of(setup_, demand_, costs_);
  present_.setup = setup_;
  present_.gauges.cost_per_hour = distributed::growth::cost_per_hour(setup_, costs_);
  begun_ = database_.now();
  passed_ = 0ms;
  ends_ = measured;
}

void GrowADatabase::simulate(Milliseconds time) {
  const auto go_to = [this](Milliseconds at) {
    database_.advance_to(begun_ + speedup() * milliseconds(in_milliseconds(at)));
  };
  const Milliseconds until = passed_ + time;
  if (passed_ < settled && until >= settled) {
    go_to(settled);
    database_.measure_anew();
  }
  go_to(until);
  passed_ = until;
  if (passed_ < ends_) return;
  if (ends_ == measured) return finish_measuring(now() + time);
  event_is_due_ = false;
  if (!has_random_events_) return;
  // The first incident is always a crash, which is the most common kind.
  const std::uint32_t next =
      has_seen_event_ ? distributed::uniform_below(rng_, std::size(texts::events)) : 0;
  has_seen_event_ = true;
  start_event(static_cast<Event>(next), now() + time);
}

void GrowADatabase::finish_measuring(Milliseconds at) {
  present_ = solution(setup_, database_.gauges());
  const auto best = distributed::growth::cheapest(demand_, goals(), costs_);
  cheapest_.reset();
  if (best) cheapest_ = solution(*best, distributed::growth::gauges(*best, demand_, costs_));
  const bool kept = meets_targets();
  if (kept && counts_as_challenge()) solved_ |= 1u << static_cast<int>(challenge_);
  record_.mark(at, kept ? MarkKind::settled : MarkKind::lost, kept ? "kept" : "broken", verdict());
  if (kept && event_is_due_) ends_ += incident_delay;
}

GrowADatabase::Solution GrowADatabase::solution(const Setup& setup, const Gauges& gauges) const {
  const auto survives = [&](Failure failure) {
    return distributed::growth::survives(setup, demand_, goals(), failure, costs_);
  };
  // Capacity is about throughput alone, so missing another target doesn't make it zero.
  constexpr double no_limit = 1e9;
  const Goals keeping_up{no_limit, goals().answered_share, 1, no_limit};
  return {setup,
          gauges,
          distributed::growth::load_of(setup, demand_, costs_).busy(),
          distributed::growth::most_requests(setup, demand_, keeping_up, costs_),
          survives(Failure::machine),
          survives(Failure::region)};
}

GrowADatabase::Solution GrowADatabase::comparable() const {
  if (!has_server_incident()) return present_;
  return solution(setup_, distributed::growth::gauges(setup_, demand_, costs_));
}

double GrowADatabase::major_loss_seconds() const {
  if (!event_) return 0;
  if (is_restored()) return 3600 * costs_.backup_hours;
  return lost_seconds_ >= 1 ? lost_seconds_ : 0;
}

bool GrowADatabase::has_lost_quorum() const {
  std::uint32_t up = 0;
  for (std::uint32_t server = 0; server <= setup_.replicas; ++server) up += database_.up(server);
  return setup_.majority && up > 0 && 2 * up <= setup_.replicas + 1;
}

void GrowADatabase::apply(Remedy remedy, bool undo) {
  remedy_ = remedy;
  has_tried_remedy_ = true;
  setup_ = with(setup_, remedy_, undo);
  record_.mark(now(), MarkKind::heal, undo ? "taken-back" : "applied",
               fill(undo ? texts::taken_back : texts::applied, {{"remedy", remedy_name(remedy_)}}));
  start_measuring();
}

void GrowADatabase::start_event(Event event, Milliseconds at) {
  event_ = event;
  has_tried_remedy_ = false;
  needs_backup_ = false;
  // The latest measurement may be of an earlier design.
  lost_seconds_ = event == Event::machine || event == Event::region
                      ? distributed::growth::gauges(setup_, demand_, costs_).at_risk_seconds
                      : 0;
  if (event == Event::celebrity) demand_.hot_share = 0.5;
  record_.mark(at, MarkKind::cut, "happened", texts::happened[static_cast<int>(event)]);
  start_measuring();
}

// An incident outlasts changes to the design, so this runs after each one.
void GrowADatabase::apply_event() {
  for (std::uint32_t i = 0; i < database_.machines(); ++i) {
    const bool fails =
        (event_ == Event::machine && i == 0) || (event_ == Event::region && !database_.is_far(i));
    fails ? database_.crash(i) : database_.restart(i);
  }
  database_.set_cache_up(event_ != Event::region);  // the cache is in the main region
  if (!has_survivor()) needs_backup_ = true;
  for (int i = 0; event_ == Event::report && i < 50; ++i) {
    database_.scan(setup_.replicas > 0 ? 1 : 0);
  }
}

void GrowADatabase::end_event() {
  event_.reset();
  database_.set_cache_up(true);
  demand_.hot_share = spec_of(challenge_).demand.hot_share;
  for (std::uint32_t i = 0; i < database_.machines(); ++i) {
    if (!database_.up(i)) database_.restart(i);
  }
}

void GrowADatabase::repair() {
  end_event();
  start_measuring();
  is_just_repaired_ = true;
}

bool GrowADatabase::meets_targets() const {
  return distributed::growth::reached(goals(), present_.gauges, demand_) && present_.load <= 1 &&
         (budget() == 0 || present_.gauges.cost_per_hour <= budget());
}

std::optional<distributed::growth::MachineLoad> GrowADatabase::load_after_crash() const {
  if (event_ != Event::machine || setup_.replicas == 0 || setup_.majority) return std::nullopt;
  Setup rest = setup_;
  --rest.replicas;
  return distributed::growth::load_of(rest, demand_, costs_);
}

GrowADatabase::CpuDemand GrowADatabase::cpu_demand() const {
  if (const auto load = load_after_crash()) return {*load};
  return {load_, has_server_incident()};
}

// The formula covers the first shard, and the others only while they are just like it.
double GrowADatabase::server_load(std::uint32_t server) const {
  const bool is_in_first_shard = server <= setup_.replicas;
  const bool are_others_unaffected =
      (!event_ || event_ == Event::machine) && demand_.hot_share == 0;
  if (!is_in_first_shard && are_others_unaffected) return load_.busy();
  const CpuDemand cpu = cpu_demand();
  return is_in_first_shard && !cpu.ignores_incident ? cpu.load.busy() : database_.busy(server);
}

}  // namespace microsims
