#include "write_a_node/narrator/report.hpp"

#include <algorithm>
#include <utility>

#include "stage/model/words.hpp"
#include "write_a_node/model/verdict.hpp"
#include "write_a_node/narrator/narrator.hpp"

namespace microsims::write_a_node_sim {
namespace {

struct FaultNames {
  Text counted, plural, without;
};

// In the order of workload::Fault::Kind.
constexpr FaultNames fault_names[] = {
    {texts::count_loss, texts::faults_loss, texts::without_loss},
    {texts::count_partition, texts::faults_partition, texts::without_partition},
    {texts::count_restart, texts::faults_restart, texts::without_restart},
    {texts::count_link, texts::faults_link, texts::without_link},
    {texts::count_delay, texts::faults_delay, texts::without_delay},
    {texts::count_skew, texts::faults_skew, texts::without_skew},
    {texts::count_crash, texts::faults_crash, texts::without_crash}};

void add_needed_faults(Report& report, const WriteANode& model) {
  const Run& run = *model.run_shown();
  const auto count_sent = [&](bool is_final) {
    return std::count_if(run.operations.begin(), run.operations.end(), [&](const Operation& each) {
      return each.final == is_final && each.called_at <= run.verdict.at;
    });
  };
  std::vector<std::string> parts{fill(texts::count_requests, {{"count", count_sent(false)}})};
  for (NeededFault& fault : needed_faults(model.setup())) {
    const FaultNames& names = fault_names[fault.kind];
    parts.push_back(fill(names.counted, {{"count", fault.count}}));
    report.variants.push_back(
        {fill(names.without, {{"count", fault.count}}), std::move(fault.without)});
  }
  // A schedule may also come from a link, or from a search of an earlier program.
  const Text sentence = !model.last_search() ? texts::run_has
                        : parts.size() > 1   ? texts::run_needs
                                             : texts::run_needs_no_fault;
  report.notes.push_back(
      fill(sentence, {{"parts", list_of(parts)}, {"nodes", run.settings.nodes}}));
  // The schedule doesn't list the final requests, but the scene and the trace show them.
  if (const auto count = count_sent(true); count > 0)
    report.notes.push_back(fill(texts::final_requests, {{"count", count}}));
}

}  // namespace

std::string why_no_verdict(const WriteANode& model) {
  const Search* search = model.last_search();
  const Run* run = model.run_shown();
  if (!search || !search->done() || !run || model.solved()) return {};
  if (!run->verdict.passed() && !run->unsupported.empty())
    return fill(texts::cannot_run, {{"reason", run->unsupported}});
  if (search->is_inconclusive()) {
    return fill(texts::inconclusive, {{"count", search->cut_short()}, {"runs", search->tried()}});
  }
  if (run->verdict.kind == Verdict::internal_error) return judgment_of(*run).words;
  return run->verdict.passed() ? texts::not_reproduced : "";
}

std::string missing_handlers_of(const WriteANode& model) {
  const Search* search = model.last_search();
  if (!search || !search->done() || model.solved()) return {};
  std::vector<std::string> types = search->missing_handlers();
  if (types.empty()) return {};
  for (std::string& type : types) type = phrase({"node.on('", type, "')"});
  return fill(texts::missing_handlers, {{"count", types.size()}, {"handlers", list_of(types)}});
}

std::string search_coverage(const WriteANode& model) {
  std::vector<std::string> kinds;
  if (const Search* search = model.last_search()) {
    for (const workload::Fault::Kind kind : search->faults_tried())
      kinds.push_back(fault_names[kind].plural);
  }
  if (kinds.empty()) return texts::not_a_proof;
  return phrase({fill(texts::search_tried, {{"faults", list_of(kinds)}}), " ", texts::not_a_proof});
}

Report report_of(const WriteANode& model) {
  const Run& run = *model.run_shown();
  Judgment judgment = judgment_of(run);
  Report report{title_of(run.verdict), std::move(judgment.words)};
  if (const Solved* solved = model.solved()) {
    StatusLine status = narrator().status_line(model);
    report.words = std::move(status.news);
    report.notes = {search_coverage(model), std::move(status.words)};
    if (const Search* search = model.last_search(); search && search->cut_short() > 0) {
      const Judgment limit = judgment_of(run, {.kind = solved->limit});
      report.notes.push_back(phrase(
          {fill(texts::runs_partly_checked, {{"count", search->cut_short()}}), " ", limit.advice}));
    }
    return report;
  }
  if (std::string why = why_no_verdict(model); !why.empty()) {
    // The verdict would repeat the reason.
    if (!run.unsupported.empty() && run.verdict.kind == Verdict::program_error)
      return {std::move(report.title), std::move(why)};
    // Notes are markup, so they can't quote the program.
    if (why != report.words) append(why, {" ", report.words});
    report.notes.push_back(std::move(judgment.advice));
    return {texts::title_undecided, std::move(why), std::move(report.notes)};
  }
  if (std::string missing = missing_handlers_of(model); !missing.empty()) {
    return {std::move(report.title), std::move(missing), {texts::advice_handler}};
  }
  const bool is_program_error = run.verdict.kind == Verdict::program_error;
  if (!run.verdict.passed() && !is_program_error && model.setup().has_schedule())
    add_needed_faults(report, model);
  if (std::string timing = why_read_then(run); !timing.empty())
    append(judgment.advice, {" ", timing});
  report.notes.push_back(std::move(judgment.advice));
  return report;
}

}  // namespace microsims::write_a_node_sim
