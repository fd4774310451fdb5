// Write a Node's state, metrics, description and status lines.

#include <algorithm>

#include "stage/model/words.hpp"
#include "write_a_node/model.hpp"
#include "write_a_node/report.hpp"
#include "write_a_node/verdict.hpp"

namespace microsims::write_a_node_sim {
namespace {

constexpr const char* outcome_ids[] = {"ok", "failed", "unknown"};
constexpr const char* source_ids[] = {"start", "solution", "own"};

void write_verdict(Json& json, const Run& run) {
  const Judgment judgment = judgment_of(run);
  json.member("ok", run.verdict.passed());
  json.member("kind", judgment.id);
  json.member("words", judgment.words);
  json.member("seed", run.settings.seed);
  json.member("atMs", whole_ms(run.verdict.at));
  if (run.verdict.line) json.member("line", run.verdict.line);
  json.objects("operations", run.verdict.operations, [&](std::size_t place) {
    const Operation& operation = run.operations[place];
    json.member("type", workload::name_of(operation.kind));
    json.member("client", operation.client);
    json.member("node", workload::node_name(operation.node));
    json.member("calledAtMs", whole_ms(operation.called_at));
    json.member("endedAtMs", whole_ms(operation.ended_at));
    json.member("outcome", outcome_ids[operation.outcome]);
    json.member("words", clipped(row_of(operation), 200));
  });
  json.objects("remarks", run.remarks, [&](const Verdict& remark) {
    const Judgment said = judgment_of(run, remark);
    json.member("kind", said.id);
    json.member("words", said.words);
  });
}

void write_solved(Json& json, const Solved& solved) {
  json.member("runs", solved.runs);
  json.member("meetsGoals", solved.meets_goals());
  json.objects("goals", solved.goals, [&](const Goal& goal) {
    json.member("id", goal.id);
    json.member("value", goal.value);
    json.member("below", goal.below);
    json.member("met", goal.met());
  });
  json.objects("warnings", solved.warnings, [&](const Warning& warning) {
    json.member("kind", warning.id);
    json.member("words", warning.words);
  });
}

void write_search(Json& json, const Search& search) {
  search.write(json);
}

// The result of a finished search, as the terminal reports it.
void write_status(Json& json, const WriteANode& model) {
  const Search* search = model.last_search();
  if (!search || !search->done()) return;
  json.member("status", model.solved()                  ? "passed"
                        : why_no_verdict(model).empty() ? "failed"
                                                        : "error");
  json.member("inconclusive", search->is_inconclusive());
}

template <typename Part>
void write_or_null(Json& json, const char* name, const Part* part,
                   void (*write)(Json&, const Part&)) {
  json.key(name);
  part ? json.object([&] { write(json, *part); }) : json.null();
}

// Names the idea behind a challenge that has just been solved.
Text lesson_of(Challenge challenge) {
  return challenge == Challenge::broadcast   ? texts::learned_broadcast
         : challenge == Challenge::g_counter ? texts::learned_counter
         : challenge >= Challenge::lin_kv    ? texts::learned_register
                                             : Text{};
}

// A shrunk run opens before its failure, and the user reads it with the verdict in mind.
bool shows_verdict(const WriteANode& model) {
  return model.judged() ||
         (model.fails_at() && model.setup().has_schedule() && model.example() == Example::none);
}

std::string progress_text(const Search& search) {
  if (search.is_shrinking()) return texts::shortening;
  return fill(texts::progress, {{"tried", search.tried()}, {"all", search.planned()}});
}

}  // namespace

void WriteANode::state(Json& json) const {
  constexpr std::size_t most_lines = 200;
  const Run* run = run_shown();
  json.member("challenge", id_of(challenges, setup_.challenge));
  json.member("hunt", id_of(hunts, setup_.exercise().hunt));
  json.key("example");
  example_ == Example::none ? json.null() : json.value(id_of(examples, example_));
  json.member("nodes", setup_.nodes);
  json.member("program", needs_review() ? "link" : source_ids[static_cast<int>(source().kind)]);
  json.member("running", search() != nullptr);
  json.member("judged", judged());
  write_status(json, *this);
  write_or_null(json, "search", last_search(), write_search);
  write_or_null(json, "solved", solved(), write_solved);
  write_or_null(json, "verdict", run, write_verdict);
  write_metrics(json, metrics());
  std::span<const workload::LogLine> lines;
  if (run) lines = std::span{run->log}.first(std::min(run->log.size(), most_lines));
  json.objects("log", lines, [&](const workload::LogLine& line) {
    json.member("atMs", whole_ms(line.at));
    json.member("node", workload::node_name(line.node));
    json.member("text", line.text);
  });
}

// These cover the whole run, however far it has been played.
std::vector<Metric> WriteANode::metrics() const {
  const Run* run = run_shown();
  const workload::Figures figures = run ? run->figures : workload::Figures{};
  const auto known = [run](auto value) {
    return run ? std::optional{static_cast<double>(value)} : std::nullopt;
  };
  return {count_metric("operations", texts::operations,
                       known(run ? run->operations.size() : 0).value_or(0)),
          count_metric("messages", texts::fact_messages, figures.between_nodes),
          {"messagesPerOperation", texts::fact_per_operation,
           known(setup_.uses_first_rules() ? figures.per_operation : figures.per_request)},
          {"medianMs", texts::fact_median, known(whole_ms(figures.median)), milliseconds_unit},
          {"slowestMs", texts::fact_slowest, known(whole_ms(figures.slowest)), milliseconds_unit}};
}

Text WriteANode::task() const {
  return setup_.exercise().hunt == Hunt::none ? demands_of(setup_.challenge).task
                                              : texts::task_hunt;
}

std::optional<Finding> WriteANode::finding() const {
  if (!judged()) return std::nullopt;
  const Run& run = recorded_->run;
  if (!run.verdict.passed())
    return Finding{run.verdict.node, title_of(run.verdict), cause_of(run), Tone::bad};
  if (example_ != Example::retry) return std::nullopt;
  const NodeId node = run.settings.nodes - 1;
  int copies = 0;
  for (const workload::Message& each : run.messages)
    copies +=
        each.to == node && run.is_node(each.from) && !each.lost() && each.arrives_at <= played_;
  return Finding{node, fill(texts::callout_duplicates, {{"count", copies}}),
                 texts::callout_stored_once, Tone::good};
}

Headline WriteANode::headline() const {
  const Run& run = recorded_->run;
  if (judged() && run.verdict.passed()) return {texts::mark_passed, Tone::good};
  if (judged()) return {title_of(run.verdict), Tone::bad};
  std::string active;
  const workload::Fault* ended = nullptr;
  for (const workload::Fault& fault : run.faults) {
    if (fault.from > played_) continue;
    if (played_ < fault.until) {
      // The newest comes first, in case the line has room for only one.
      active = phrase({fault_words(fault, true), active.empty() ? "" : " · ", active});
    } else if (fault.kind != workload::Fault::skew && (!ended || fault.until >= ended->until)) {
      ended = &fault;
    }
  }
  if (now() == opens_at())
    return {phrase({texts::rewound, active.empty() ? "" : " · ", active}), Tone::bad};
  return active.empty() && ended ? Headline{fault_words(*ended, false)}
                                 : Headline{active, Tone::bad};
}

std::string WriteANode::describe() const {
  const Named& challenge = challenges[static_cast<int>(setup_.challenge)];
  const auto schedule = workload::parse_schedule(setup_.schedule);
  const std::size_t operations = schedule ? schedule->requests.size() : setup_.operations;
  std::string words =
      fill(texts::situation,
           {{"challenge", challenge.label}, {"nodes", setup_.nodes}, {"operations", operations}});
  const auto add = [&](std::string_view sentence) { append(words, {" ", sentence}); };
  if (!schedule) {
    if (setup_.lose) add(texts::will_lose);
    if (setup_.cut) add(texts::will_cut);
    if (setup_.restart) add(texts::will_restart);
  }
  if (search()) add(progress_text(*search()));
  if (!recorded_) {
    add(task());
  } else if (!shows_verdict(*this)) {
    add(texts::playing);
  } else {
    add(judgment_of(recorded_->run).words);
    if (const auto found = finding(); found && found->tone == Tone::good)
      add(fill(texts::finding_sentence, {{"title", found->title}, {"cause", found->cause}}));
    add(metrics_as_sentences(metrics()));
  }
  if (const Search* last = last_search(); last && last->is_inconclusive())
    add(why_no_verdict(*this));
  if (!solved()) return words;
  add(solved_status().news);
  add(search_coverage(*this));
  for (const Goal& goal : solved()->goals) {
    add(fill(goal.met() ? texts::goal_met : texts::goal_missed,
             {{"label", goal.label},
              {"value", goal.text_of(goal.value)},
              {"below", goal.text_of(goal.below)}}));
  }
  return words;
}

StatusLine WriteANode::solved_status() const {
  const bool met = solved()->meets_goals();
  const std::size_t next = static_cast<std::size_t>(setup_.challenge) + 1;
  StatusLine status{
      .news = fill(met ? texts::solved : texts::solved_without_goals, {{"runs", solved()->runs}}),
      .words = met                             ? texts::last_challenge
               : solved()->goals.front().met() ? texts::advice_faster
                                               : texts::advice_fewer};
  if (const Text lesson = lesson_of(setup_.challenge); !lesson.empty())
    append(status.news, {" ", lesson});
  const bool has_state = setup_.challenge != Challenge::echo;
  if (has_state && !setup_.restart && !demands_of(setup_.challenge).restart)
    append(status.news, {" ", texts::crashes_not_tried});
  if (met && setup_.exercise().hunt != Hunt::none) status.words = texts::next_hunt;
  // The scene shows the goals, so a warning takes their place here.
  if (!solved()->warnings.empty()) {
    const Warning& warning = solved()->warnings.front();
    return {phrase({texts::solved_with_remark, " ", warning.words}), warning.advice};
  }
  if (const Run* run = run_shown(); run && !run->remarks.empty()) {
    Judgment remark = judgment_of(*run, run->remarks.front());
    return {phrase({texts::solved_with_remark, " ", remark.words}), std::move(remark.advice)};
  }
  if (next == std::size(challenges)) return status;
  const std::string onward = fill(met ? texts::next_challenge : texts::or_next_challenge,
                                  {{"challenge", challenges[next].label}});
  status.words = met ? onward : phrase({status.words, " ", onward});
  status.control = "challenge";
  status.value = std::string{challenges[next].id};
  return status;
}

StatusLine WriteANode::status_line() const {
  // The scene shows the progress, which would change too fast to read here.
  if (search()) return {.news = texts::searching};
  if (solved()) return solved_status();
  if (needs_review()) return {texts::came_with_link, texts::read_then_run, "run"};
  if (!recorded_ && setup_.exercise().hunt != Hunt::none)
    return {.news = task(), .control = "find"};
  if (!recorded_) return {task(), texts::press_run, "run"};
  if (!shows_verdict(*this)) return {.news = texts::playing};
  Judgment judgment = judgment_of(recorded_->run);
  if (std::string why = why_no_verdict(*this); !why.empty()) {
    judgment.words = std::move(why);
  } else if (std::string missing = missing_handlers_of(*this); !missing.empty()) {
    judgment = {judgment.id, std::move(missing), texts::advice_handler};
  }
  if (last_search() && workspace_->own_nodes.value_or(setup_.nodes) != setup_.nodes)
    append(judgment.advice, {" ", fill(texts::search_set_nodes, {{"nodes", setup_.nodes}})});
  return {std::move(judgment.words), std::move(judgment.advice),
          recorded_->run.verdict.passed() ? "find" : ""};
}

std::string WriteANode::payload_text(const Message& message) const {
  if (!recorded_ || message.number <= earlier_messages_) return {};
  // The session's record may be ahead of this model, with messages that a later fault caused.
  const std::size_t place = message.number - earlier_messages_ - 1;
  const auto& messages = recorded_->run.messages;
  const bool same = place < messages.size() &&
                    static_cast<int>(messages[place].from) == message.from &&
                    static_cast<int>(messages[place].to) == message.to &&
                    origin_ + Microseconds{messages[place].sent_at} == message.sent;
  return same ? clipped(messages[place].body.json, 120) : std::string{};
}

}  // namespace microsims::write_a_node_sim
