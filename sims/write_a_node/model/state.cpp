// Write a Node's state() and metrics.

#include <algorithm>

#include "stage/model/words.hpp"
#include "write_a_node/model/model.hpp"
#include "write_a_node/model/verdict.hpp"
#include "write_a_node/narrator/report.hpp"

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

// The result of a finished search, as the terminal reports it.
void write_status(Json& json, const WriteANode& model) {
  const Search* search = model.last_search();
  if (!search || !search->done()) return;
  json.member("status", model.solved()                  ? "passed"
                        : why_no_verdict(model).empty() ? "failed"
                                                        : "error");
  json.member("inconclusive", search->is_inconclusive());
}

template <typename Part, typename Write>
void write_or_null(Json& json, const char* name, const Part* part, Write write) {
  json.key(name);
  part ? json.object([&] { write(json, *part); }) : json.null();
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
  json.member("running", search() || awaited_run());
  json.member("judged", judged());
  write_status(json, *this);
  write_or_null(json, "search", last_search(),
                [](Json& to, const Search& each) { each.write(to); });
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
          {"messagesPerOperation", texts::fact_per_operation, known(figures.per_request)},
          {"medianMs", texts::fact_median, known(whole_ms(figures.median)), milliseconds_unit},
          {"slowestMs", texts::fact_slowest, known(whole_ms(figures.slowest)), milliseconds_unit}};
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
