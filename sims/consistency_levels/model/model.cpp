#include "consistency_levels/model/model.hpp"

#include <algorithm>
#include <utility>

#include "consistency_levels/text_lists.hpp"
#include "order/stable_sort.hpp"
#include "stage/model/words.hpp"
#include "text/error.hpp"

namespace microsims {

using namespace distributed::replication;
using distributed::history::levels;
using distributed::simulation::milliseconds, distributed::simulation::never;
using distributed::simulation::to_milliseconds;

namespace {

namespace t = consistency_levels_texts;

constexpr Named services[] = {{"strong", t::strong},
                              {"session", t::session},
                              {"causal", t::causal},
                              {"eventual", t::eventual}};
constexpr Service weakest_first[] = {Service::eventual, Service::session, Service::causal,
                                     Service::strong};
constexpr Named client_names[] = {{"a", t::ann}, {"b", t::ben}, {"c", t::cleo}};
constexpr Named node_names_[] = {{"1", "1"}, {"2", "2"}, {"3", "3"}};
constexpr int slow_motion = 25;
constexpr auto request = milliseconds(5);  // from a client to its node
constexpr auto last_level = static_cast<double>(rung_count);

distributed::simulation::Network network() {
  using distributed::simulation::Latency;
  constexpr NodeId nodes = ConsistencyLevels::nodes;
  distributed::simulation::Network network(nodes + ConsistencyLevels::clients,
                                           Latency::constant(request));
  // One-way latencies between the nodes.
  for (const auto& [a, b, ms] : {std::array{0u, 1u, 40u}, {1u, 2u, 60u}, {0u, 2u, 80u}}) {
    network.set_latency(a, b, Latency::constant(milliseconds(ms)));
    network.set_latency(b, a, Latency::constant(milliseconds(ms)));
  }
  return network;
}

const Named& name_of(Service service) {
  return services[static_cast<std::size_t>(service)];
}

std::size_t index_in_core(const Rung& rung) {
  for (std::size_t i = 0; i < levels.size(); ++i) {
    if (levels[i].id == rung.id) return i;
  }
  distributed::throw_invalid_argument("ladder.hpp: the level ", rung.id, " needs a checker");
}

// A bit for each rung.
unsigned rungs_that_hold(const History& history, std::int64_t quiet) {
  const unsigned in_core = distributed::history::judge(history, quiet);
  unsigned holds = 0;
  for (std::size_t i = 0; i < rung_count; ++i) {
    const Rung& rung = rungs[i];
    if (rung.holds ? rung.holds(history) : (in_core >> index_in_core(rung) & 1) != 0)
      holds |= 1u << i;
  }
  return holds;
}

// Judging takes cubic time, so it is skipped for a read of the only value that its register has had.
bool may_change_verdict(const ConsistencyLevels& model, std::size_t place) {
  const StoreCall& call = model.store().calls()[place];
  const bool is_write = call.kind == Operation::write;
  if (!call.answered()) return is_write && place >= model.live().history.size();
  return is_write || model.number_of(UINT32_MAX, call.key) > (call.write == 0 ? 0u : 1u);
}

}  // namespace

void CheckedHistory::take(History now, std::int64_t agreed) {
  std::vector<std::int64_t> instants{agreed};
  for (const Operation& operation : now) {
    instants.push_back(operation.call);
    instants.push_back(operation.answer);
  }
  distributed::stable_sort(instants);
  instants.erase(std::unique(instants.begin(), instants.end()), instants.end());
  const auto number = [&](std::int64_t& instant) {
    if (instant == Operation::none) return;
    instant = 2 * (std::lower_bound(instants.begin(), instants.end(), instant) - instants.begin());
  };
  for (Operation& operation : now) {
    number(operation.call);
    number(operation.answer);
  }
  number(agreed);
  history = std::move(now);
  quiet = agreed;
}

std::vector<std::size_t> CheckedHistory::what_breaks(std::size_t level) const {
  if (rungs[level].holds) return contradiction(history, rungs[level].holds);
  return distributed::history::what_breaks(history, index_in_core(rungs[level]), quiet);
}

void CheckedHistory::judge() {
  holds = rungs_that_hold(history, quiet);
  // The weakest level that is broken. Those after "eventual" are in no order of strength.
  std::size_t level_to_show = 0;
  for (std::size_t level = 0; level < rung_count; ++level) {
    if (!is(level) && (level <= rung("eventual") || level_to_show == 0)) level_to_show = level + 1;
  }
  if (!is(rung("read-your-writes")))
    level_to_show = rung("read-your-writes") + 1;  // the easiest to understand
  // A violation never goes away, so its explanation still applies.
  if (level_to_show == broken) return;
  broken = level_to_show;
  places.clear();
  witness.clear();
  if (broken == 0) return;
  places = what_breaks(broken - 1);
  witness = why_not(broken - 1, places);
}

bool CheckedHistory::has_read() const {
  return std::any_of(history.begin(), history.end(), [](const Operation& operation) {
    return operation.kind == Operation::read && operation.answered();
  });
}

ConsistencyLevels::ConsistencyLevels(std::uint64_t seed)
    : HoldingModelOf(
          {slow_motion},
          TunableStore{network(), nodes, milliseconds(lag_ms), distributed::Generator{seed}},
          {.delayed = milliseconds(120), .copied = milliseconds(20)}) {
  live_.judge();
  show_example();
  declare();
}

const Named& ConsistencyLevels::level() const {
  return name_of(level_);
}

void ConsistencyLevels::declare() {
  controls_.group(t::node);
  controls_.choice("node", t::node, node_, node_names_).shown(Shown::never);
  const auto action = [this](const char* id, Text label, Operation::Kind kind) {
    const bool writes = kind == Operation::write;
    Control& button =
        controls_.button(id, label, writes ? MarkKind::write : MarkKind::read,
                         [this, kind] { act([&] { call(client(), node(), kind, key()); }); });
    button.shown(Shown::never)
        .when([this] { return is_idle(client()) && !is_full(); },
              [this] { return is_full() ? full_run : t::wait_for_answer; });
  };
  action("write", t::write, Operation::write);
  action("read", t::read, Operation::read);
  controls_.group(t::level);
  std::vector<Option> options;
  for (const Service service : weakest_first)
    options.push_back({name_of(service).id, name_of(service).label});
  const auto choose = [this](std::string_view id) {
    for (const Service service : weakest_first) {
      if (id == name_of(service).id) level_ = service;
    }
  };
  const auto selected = [this] { return std::string_view{level().id}; };
  controls_.choice("level", t::level, std::move(options), selected, choose)
      .shown(Shown::main)
      .effect(Effect::replays_moves)
      .on_change([this] { restart_protocol(); });
  controls_.group("");
  controls_.choice("client", t::client, client_, client_names).shown(Shown::in_scene);

  controls_.group(t::store);
  controls_.toggle("second-register", t::second_register, uses_reply_).shown(Shown::never);
  Control& cut = controls_.toggle("cut", t::cut, cut_).in_scene(MarkKind::cut, MarkKind::heal);
  cut.changed = [this] {
    last_event_ = {cut_ ? LastEvent::partition : LastEvent::heal};
    act([this] { protocol_.cut_off(2, cut_); });
  };
  declare_moves();
  declare_draft();
}

std::string ConsistencyLevels::read_id(NodeId client, NodeId node) {
  return phrase({"read-", client_names[client].id, "-", node + 1});
}

// In the scene, Ann posts once on Node 1, Ben replies once on Node 2, and anyone reloads from any node.
void ConsistencyLevels::declare_moves() {
  for (const NodeId author : {0u, 1u}) {
    const auto write = [this, author] {
      set_holding(true);
      act([&] { call(author, author, Operation::write, author); });
    };
    controls_
        .button(author == 0 ? "post" : "reply", author == 0 ? t::do_post : t::do_reply,
                MarkKind::write, write)
        .shown(Shown::in_scene)
        .when([this, author] { return is_idle(author) && !is_full() && !is_written(author); },
              t::written_already);
  }
  for (NodeId from = 0; from < nodes; ++from) {
    for (NodeId to = 0; to < nodes; ++to) {
      controls_
          .button(read_id(from, to),
                  fill(t::do_reload, {{"name", t::people[from]}, {"node", to + 1}}), MarkKind::read,
                  [this, from, to] { act([&] { reload(from, to); }); })
          .shown(Shown::in_scene)
          .when([this, from] { return is_idle(from) && !is_full(); }, t::wait_for_answer);
      if (from == to) continue;
      controls_
          .button(
              deliver_id(from, to), fill(t::do_deliver, {{"from", from + 1}, {"to", to + 1}}),
              MarkKind::write,
              [this, from, to] {
                const bool is_cut_off = cut_ && (from == 2 || to == 2);
                last_event_ = {is_cut_off ? LastEvent::partition : LastEvent::delivery, from, to};
                deliver(lane_of_node(from), lane_of_node(to));
              })
          .shown(Shown::in_scene)
          .when([this, from, to] { return can_deliver(lane_of_node(from), lane_of_node(to)); },
                t::nothing_held);
    }
  }
  // Unlike "reply", this makes later reloads read the reply even without "second-register".
  const auto reply_to_post = [this] {
    has_replied_ = true;
    (void)controls_.press("reply");
  };
  controls_.button("reply-to-post", t::do_reply_to_post, MarkKind::write, reply_to_post)
      .shown(Shown::in_scene)
      .when([this] { return controls_.find("reply")->is_enabled(); }, t::written_already);
}

void ConsistencyLevels::declare_draft() {
  controls_.group(t::example);
  const auto level = [this](const char* id, Text label, int& number) {
    Control& slider =
        controls_.slider(id, label, number, {1, last_level, 1}).in_experiment(t::ask_history);
    slider.changed = [this] { show_example(); };
    slider.id_for_value = [](double place) {
      return rungs[static_cast<std::size_t>(place) - 1].id;
    };
    slider.value_for_id = [](std::string_view text) -> std::optional<double> {
      if (find_rung(text) == rung_count) return std::nullopt;
      return static_cast<double>(find_rung(text) + 1);
    };
    slider.value_text = [&number] {
      return std::string{rungs[static_cast<std::size_t>(number) - 1].name};
    };
  };
  level("is", t::is, is_);
  level("is-not", t::is_not, is_not_);
  controls_
      .button("take-history", t::take_history, [this] { take(live_.history, live_.quiet, false); })
      .in_experiment(t::ask_history);

  controls_.group(t::change);
  const auto note_edit = [this] {
    is_draft_edited_ = true;
    is_draft_judged_ = false;
  };
  controls_.slider("operation", t::operation, operation_, {1, 1, 1})
      .in_experiment(t::ask_history)
      .range = [this] {
    return Range{1, std::max(1., static_cast<double>(draft_.history.size())), 1};
  };
  Control& begins = controls_.slider(
      "begins", t::begins, [this] { return start_time_range(); },
      [this] {
        return draft_.history.empty() ? 0 : static_cast<double>(selected_operation().call);
      },
      [this](double call) {
        const auto by = static_cast<std::int64_t>(call) - selected_operation().call;
        selected_operation().call += by;
        selected_operation().answer += by;
      });
  begins.in_experiment(t::ask_history).on_change(note_edit);
  begins.when([this] { return !draft_.history.empty() && selected_operation().answered(); },
              t::nothing_to_move);
  const auto written = [this] {
    std::uint32_t most = 0;
    for (const Operation& operation : draft_.history) most = std::max(most, operation.value);
    return Range{0, static_cast<double>(most), 1};
  };
  Control& value = controls_.slider(
      "reads", t::reads, written,
      [this] {
        return draft_.history.empty() ? 0 : static_cast<double>(selected_operation().value);
      },
      [this](double read) { selected_operation().value = static_cast<std::uint32_t>(read); });
  value.in_experiment(t::ask_history).on_change(note_edit);
  value.when(
      [this] {
        return !draft_.history.empty() && selected_operation().kind == Operation::read &&
               selected_operation().answered();
      },
      t::not_a_read);
}

std::vector<ConsistencyLevels::Cost> ConsistencyLevels::costs(NodeId on) const {
  std::vector<Cost> costs;
  for (const Service service : weakest_first) {
    TunableStore store(network(), nodes, milliseconds(lag_ms), distributed::Generator{0});
    const auto latency_of = [&](Operation::Kind kind) {
      const std::size_t index = store.call({nodes, on, kind, 0, service});
      store.advance_to(store.now() + distributed::simulation::seconds(1));
      return to_milliseconds(store.calls()[index].answered_at - store.calls()[index].sent_at);
    };
    costs.push_back({name_of(service).label, latency_of(Operation::write),
                     latency_of(Operation::read),
                     store.answers_alone({nodes, on, Operation::write, 0, service})});
  }
  return costs;
}

const ScoresRead& ConsistencyLevels::scores(std::size_t reader) {
  static std::vector<ScoresRead> scores;
  for (std::size_t next = scores.size(); next <= reader; ++next) {
    scores.push_back(
        read_scores(static_cast<BaseballReader>(next), 600, distributed::Generator{7}));
  }
  return scores[reader];
}

Operation& ConsistencyLevels::selected_operation() {
  return draft_.history[static_cast<std::size_t>(chosen())];
}

// The selected operation can move only as far as the same client's neighboring operations.
Range ConsistencyLevels::start_time_range() {
  if (draft_.history.empty() || !selected_operation().answered()) return {0, 0, 1};
  std::int64_t first = 0, end = 0, next = Operation::none;
  for (const Operation& other : draft_.history) {
    if (other.answered()) end = std::max(end, other.answer + 4);
    if (other.client != selected_operation().client) continue;
    if (other.call < selected_operation().call) first = std::max(first, other.answer);
    if (other.call > selected_operation().call) next = std::min(next, other.call);
  }
  const std::int64_t length = selected_operation().answer - selected_operation().call;
  return {static_cast<double>(first), static_cast<double>(std::min(next, end) - length), 1};
}

void ConsistencyLevels::take(const History& history, std::int64_t quiet, bool changed) {
  is_draft_edited_ = changed;
  is_draft_judged_ = false;
  draft_.take(history, quiet);
  operation_ = std::clamp(operation_, 1, std::max(1, static_cast<int>(draft_.history.size())));
}

const CheckedHistory& ConsistencyLevels::draft() const {
  if (!std::exchange(is_draft_judged_, true)) {
    draft_ = {.history = draft_.history, .quiet = draft_.quiet};
    draft_.judge();
  }
  return draft_;
}

void ConsistencyLevels::show_example() {
  for (const auto& [history, quiet] : distributed::history::level_examples()) {
    const unsigned holds = rungs_that_hold(history, quiet);
    if ((holds >> (is_ - 1) & 1) != 0 && (holds >> (is_not_ - 1) & 1) == 0) {
      return take(history, quiet, true);
    }
  }
  take({}, Operation::none, true);
}

bool ConsistencyLevels::is_idle(NodeId client) const {
  return std::none_of(waiting_.begin(), waiting_.end(), [&](std::size_t place) {
    return protocol_.calls()[place].client == nodes + client;
  });
}

void ConsistencyLevels::call(NodeId client, NodeId node, Operation::Kind kind, std::uint32_t key) {
  const StoreCall call{nodes + client, node, kind, key, level_};
  last_event_ = {};
  answers_alone_ = protocol_.answers_alone(call);
  waiting_.push_back(protocol_.call(call));
}

// A feed with replies takes two reads.
void ConsistencyLevels::reload(NodeId client, NodeId node) {
  const bool has_replies = uses_reply_ || has_replied_;
  call(client, node, Operation::read, has_replies ? 1 : 0);
  if (has_replies) reloads_.push_back(waiting_.back());
}

bool ConsistencyLevels::should_hold(const Message& message) const {
  return message.kind == static_cast<std::uint8_t>(DatabaseMessageKind::data);
}

bool ConsistencyLevels::is_working() const {
  return std::any_of(protocol_.calls().begin(), protocol_.calls().end(),
                     [this](const StoreCall& call) {
                       return call.kind == Operation::write && protocol_.is_held_back(call.write);
                     });
}

// Start over, so that one level isn't blamed for another's anomalies.
void ConsistencyLevels::restart_protocol() {
  if (protocol_.calls().empty()) return;
  act([&] {
    record_.mark(now(), MarkKind::act, "began-anew", t::began_anew);
    TunableStore fresh(network(), nodes, milliseconds(lag_ms), distributed::Generator{0});
    fresh.cut_off(2, cut_);
    fresh.advance_to(protocol_.now());
    replace(std::move(fresh));
    last_event_ = {};
    waiting_.clear();
    reloads_.clear();
    has_replied_ = false;
    converged_at_ = Operation::none;
    live_ = {};
    live_.judge();
    if (!is_draft_edited_) take({}, Operation::none, false);
  });
}

Time ConsistencyLevels::next_event_time() const {
  return has_finished() || waits_for_delivery() ? never : protocol_.next_event();
}

// The clients come before the nodes.
int ConsistencyLevels::lane_of(NodeId node, NodeId) const {
  return static_cast<int>(node < nodes ? node + clients : node - nodes);
}

void ConsistencyLevels::record_new_events(Milliseconds at) {
  bool needs_judging = false;
  const std::size_t waiting = waiting_.size();
  std::erase_if(waiting_, [&](std::size_t place) {
    needs_judging |= may_change_verdict(*this, place);
    const bool answered = protocol_.calls()[place].answered();
    if (answered) record_response(at, protocol_.calls()[place]);
    return answered;
  });
  const bool was_quiet = converged_at_ != Operation::none;
  if (protocol_.converged() != was_quiet)
    converged_at_ = was_quiet ? Operation::none : protocol_.now();
  if (waiting_.size() == waiting && live_.history.size() == protocol_.calls().size()) return;
  const unsigned held = live_.holds;
  live_.take(protocol_.history(), converged_at_);
  if (needs_judging) live_.judge();
  if ((held & ~live_.holds) != 0) record_violation(at, held);
  if (!is_draft_edited_) take(live_.history, live_.quiet, false);
  std::erase_if(reloads_, [this](std::size_t place) {
    const StoreCall first = protocol_.calls()[place];
    if (first.answered()) call(client_of(first), first.node, Operation::read, 0);
    return first.answered();
  });
  record_messages();
}

// A client's 5 ms hop would be too quick to see, and replication would be tedious to watch.
double ConsistencyLevels::time_scale() const {
  const auto messages = protocol_.in_flight();
  const auto is_client_hop = [](const auto& each) { return std::max(each.from, each.to) >= nodes; };
  if (std::any_of(messages.begin(), messages.end(), is_client_hop)) return 0.3;
  if (is_holding()) return is_working() ? 5 : level_ == Service::strong ? 2 : 1;
  return is_idle(client()) ? 1 : 1.5;
}

}  // namespace microsims
