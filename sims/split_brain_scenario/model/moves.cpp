// The reader's moves: their buttons, when each is allowed, and what it does.

#include <algorithm>

#include "split_brain_scenario/model/model.hpp"
#include "split_brain_scenario/model/timing.hpp"

namespace microsims::split_brain {

void SplitBrainScenario::declare_partition() {
  allow_unless(
      controls_.button("partition", texts::partition, MarkKind::cut, [this] { partition(); }),
      [this] { return why_not_partition(); })
      .shown(Shown::main);
  allow_unless(controls_.button("heal", texts::heal, MarkKind::heal, [this] { rewire({}); }),
               [this] { return why_not_heal(); })
      .shown(Shown::main);
}

void SplitBrainScenario::declare_decision() {
  controls_.group(texts::which_wins);
  const auto undecided = [this] { return in_conflict(); };
  const auto prompt = [this] { return in_conflict() ? texts::which_wins : Text{}; };
  const auto keep_balance = [this] { resolve(settings_.manual_balance); };
  controls_.button("resolve-lww", texts::last_write_wins, [this] { resolve(); })
      .shown(Shown::main)
      .when(undecided, texts::no_conflict)
      .prompt = prompt;
  controls_.button("resolve-manual", texts::manual_resolution, keep_balance)
      .shown(Shown::main)
      .when(undecided, texts::no_conflict)
      .prompt = prompt;
  // Also enabled before the partition, so that a URL parameter can set it.
  Control& balance =
      controls_.slider("manual-balance", texts::manual_balance, settings_.manual_balance, {});
  balance.shown(Shown::main)
      .when([this] { return (run_.is_fresh && settings_.sides().splits()) || in_conflict(); },
            texts::no_conflict);
  balance.range = [this] { return balance_range(); };
  balance.value_text = [this] { return money(settings_.manual_balance); };
  balance.prompt = prompt;
  controls_.group("");
  for (const int client : {0, 1}) {
    controls_
        .button(texts::keep_ids[client],
                fill(texts::keep_write, {{"write", texts::writes[client].label}}),
                [this, client] { resolve(protocol_.value(home_of(client))); })
        .shown(Shown::never)
        .when(undecided, texts::no_conflict);
  }
  controls_.button("choose-again", texts::choose_again, [this] { reopen_conflict(); })
      .shown(Shown::in_scene)
      .when([this] { return run_.journal.resolution != Resolution::none; }, texts::nothing_chosen);
}

// A callback must be trivially copyable, which a pair isn't, so each captures the two ends.
void SplitBrainScenario::declare_links() {
  for (const NodePair& link : links_among(max_nodes)) {
    const NodeId a = link.first;
    const NodeId b = link.second;
    const auto toggle = [this, a, b] { toggle_link({a, b}); };
    Control& cut =
        controls_.button(cut_id(a, b), about_link(texts::cut_link, link), MarkKind::cut, toggle);
    allow_unless(cut.shown(Shown::in_scene), [this, a, b] { return why_not_cut({a, b}); });
    Control& heal =
        controls_.button(heal_id(a, b), about_link(texts::heal_link, link), MarkKind::heal, toggle);
    allow_unless(heal.shown(Shown::in_scene), [this, a, b] { return why_not_restore({a, b}); });
  }
  const auto start_timer = [this] {
    age_writes();
    act([this] { run_.is_timer_started = true; });
  };
  controls_.button("start-timeout", texts::start_timeout, start_timer)
      .shown(Shown::in_scene)
      .when([this] { return is_timer_held(); },
            [this] { return run_.countdown ? texts::timer_is_running : texts::nobody_waits; });
}

void SplitBrainScenario::declare_writes() {
  for (const int client : {0, 1}) {
    const std::string label = fill(texts::send_write, {{"write", texts::writes[client].label}});
    const auto send_write = [this, client] {
      begin_move();
      act([this, client] { write(client, Cause::reader); });
    };
    Control& send = controls_.button(texts::send_ids[client], label, MarkKind::write, send_write);
    allow_unless(send.shown(Shown::in_scene), [this, client] { return why_not_write(client); });
  }
}

Text SplitBrainScenario::why_not_partition() const {
  if (!settings_.sides().splits()) return texts::all_beside_node_1;
  if (protocol_.split()) return texts::is_cut;
  return in_conflict() ? texts::decide_first : Text{};
}

Text SplitBrainScenario::why_not_heal() const {
  return protocol_.split() ? why_healing_waits() : texts::is_whole;
}

// Once sent, the two writes build on each side's balance, so they must land before the logs are compared.
Text SplitBrainScenario::why_healing_waits() const {
  const bool must_wait = run_.writes_due[0] == never && has_specified_write_to_come();
  return must_wait ? texts::wait_for_answers : Text{};
}

Text SplitBrainScenario::why_not_cut(NodePair link) const {
  if (link.second >= settings_.nodes()) return texts::no_such_node;
  if (in_conflict()) return texts::decide_first;
  return is_cut(link) ? texts::link_is_cut : Text{};
}

Text SplitBrainScenario::why_not_restore(NodePair link) const {
  return is_cut(link) ? why_healing_waits() : texts::link_is_whole;
}

// More writes can lead to balances that lie outside the two specified ones.
Range SplitBrainScenario::balance_range() const {
  const auto& [balance, withdrawal, deposit] = settings_.account;
  std::vector<std::int64_t> balances{balance - withdrawal, balance + deposit, correct_balance(),
                                     settings_.manual_balance};
  for (const NodeId leader : protocol_.contradiction()) balances.push_back(protocol_.value(leader));
  const auto [least, most] = std::minmax_element(balances.begin(), balances.end());
  return {static_cast<double>(*least), static_cast<double>(*most), 1};
}

// Every cut, heal and write starts here.
void SplitBrainScenario::begin_move() {
  run_.is_fresh = false;
  const bool is_done = !moving() || run_.journal.resolution != Resolution::none;
  if (is_over() && is_done)
    run_.journal = {.opening_balance = stored_balance(), .first_write = run_.requests.size()};
}

void SplitBrainScenario::partition() {
  begin_move();
  act([this] {
    set_cuts(settings_.sides().cuts());
    run_.is_timer_started = true;
    run_.journal.has_timed_out = false;  // the last partition may still have been healing
    if (!settings_.by_hand)
      schedule_writes(protocol_.now() + seconds(settings_.timeout) + longest_election +
                      pause_after_election);
  });
  if (is_specified_scene()) ++specified_partitions_;
}

void SplitBrainScenario::toggle_link(NodePair link) {
  std::vector<NodePair> links = cuts();
  if (std::erase(links, link) == 0) links.push_back(link);
  rewire(links);
}

void SplitBrainScenario::rewire(const std::vector<NodePair>& cuts) {
  begin_move();
  act([this, &cuts] { set_cuts(cuts); });
}

void SplitBrainScenario::set_cuts(const std::vector<NodePair>& cuts) {
  age_writes();
  run_.writes_due = {never, never};
  if (run_.call && !run_.call->is_open) run_.call.reset();
  run_.stale_leader_refusal.reset();
  if (cuts.empty()) {
    run_.is_timer_started = false;
    protocol_.heal();
    return;
  }
  drop_writes_across(cuts);
  for (const NodePair& link : links_among(settings_.nodes())) {
    if (!contains(cuts, link)) {
      protocol_.restore(link.first, link.second);
    } else if (!is_cut(link)) {
      protocol_.cut(link.first, link.second);
    }
  }
  run_.journal.is_recovering = true;
  run_.is_agreement_marked = false;
}

void SplitBrainScenario::resolve(std::optional<std::int64_t> balance) {
  last_conflict_ = std::make_shared<Conflict>(Conflict{protocol_, run_});
  act([this, &balance] {
    // A write that is still in flight builds on one side's balance, and would overwrite the decision.
    for (const auto& message : protocol_.in_flight()) {
      if (message.kind == LogClusterMessage::Kind::write) (void)protocol_.drop(message.id);
    }
    const std::vector<NodeId> leaders = protocol_.leaders();
    const auto has_balance = [&](NodeId leader) { return protocol_.value(leader) == balance; };
    run_.journal.has_kept_a_side =
        !balance || std::any_of(leaders.begin(), leaders.end(), has_balance);
    if (balance) {
      protocol_.keep(*balance);
      run_.journal.resolution = Resolution::manual;
    } else {
      protocol_.keep_last_write();
      run_.journal.resolution = Resolution::last_write_wins;
    }
  });
}

void SplitBrainScenario::reopen_conflict() {
  // The record already has the messages that were in flight then, so they arrive off screen.
  LogCluster cluster = last_conflict_->cluster;
  while (!cluster.in_flight().empty()) cluster.advance_to(cluster.next_event());
  (void)cluster.take_trace();
  replace(std::move(cluster));
  run_ = last_conflict_->run;
  outcome_.reset();
}

}  // namespace microsims::split_brain
