#include "write_a_node/model/verdict.hpp"

#include <algorithm>

#include "stage/model/words.hpp"
#include "stage/text/figures.hpp"

namespace microsims::write_a_node_sim {
namespace {

// A string without its quotes; other JSON as it is.
std::string_view unquoted(std::string_view json) {
  return json.size() > 2 && json.front() == '"' ? json.substr(1, json.size() - 2) : json;
}

// A sentence with such a value uses fill_verbatim(), so that it reads as it does in the program.
std::string value_in_words(std::string_view json) {
  return clipped(unquoted(json), 24);
}

const Operation& named(const Run& run, const Verdict& verdict, std::size_t which) {
  return run.operations[verdict.operations[which]];
}

// Why the verdict's node may have missed an update. Messages lost on their way to that node say the most.
std::string advice_on_missing(const Run& run, const Verdict& verdict, Time since,
                              Text without_faults) {
  using distributed::simulation::Loss;
  if (!verdict.restarts.empty()) return texts::advice_restart;
  Loss loss = Loss::none;
  int missed = 0;
  for (const workload::Message& message : run.messages) {
    if (!message.lost()) continue;
    const bool to_it = message.to == verdict.node;
    if (loss == Loss::none || to_it) loss = message.loss;
    missed += to_it && message.sent_at >= since && message.lost_at <= verdict.at;
  }
  if (loss == Loss::none) return without_faults;
  if (missed == 0) return loss == Loss::cut ? texts::advice_cut : texts::advice_lost;
  return fill(texts::advice_missed, {{"node", verdict.node + 1}, {"count", missed}});
}

Judgment duplicate_id(const Run& run, const Verdict& verdict) {
  const Operation &first = named(run, verdict, 0), &second = named(run, verdict, 1);
  const bool restarted = !verdict.restarts.empty();
  Text sentence = restarted ? texts::id_twice_after_restart : texts::id_twice;
  Text advice = restarted ? texts::advice_restart : texts::advice_same_node;
  if (first.node != second.node) {
    sentence = texts::id_at_two_nodes;
    advice = texts::advice_two_nodes;
  } else if (first.client == second.client) {
    sentence = restarted ? texts::id_again_after_restart : texts::id_again;
  }
  return {"duplicate-id",
          fill_verbatim(sentence, {{"node", first.node + 1},
                                   {"id", value_in_words(verdict.value)},
                                   {"client", first.client},
                                   {"time", time_of(first.ended_at)},
                                   {"other_node", second.node + 1},
                                   {"other", second.client},
                                   {"later", time_of(second.ended_at)}}),
          advice};
}

Judgment lost_message(const Run& run, const Verdict& verdict) {
  const Operation& broadcast = named(run, verdict, 0);
  const bool confirmed = broadcast.outcome == Operation::ok;
  return {"lost-message",
          fill_verbatim(confirmed ? texts::lost_message : texts::lost_unconfirmed,
                        {{"node", broadcast.node + 1},
                         {"value", value_in_words(verdict.value)},
                         {"time", time_of(confirmed ? broadcast.ended_at : broadcast.called_at)},
                         {"other", named(run, verdict, 1).node + 1},
                         {"later", time_of(verdict.at)}}),
          advice_on_missing(run, verdict, broadcast.called_at, texts::advice_pass_on)};
}

// "Node 2 read 1 at 910 ms."
std::string register_sentence(const Operation& operation) {
  const NodeId node = operation.node + 1;
  const bool open = operation.outcome == Operation::unknown;
  const std::string time = time_of(open ? operation.called_at : operation.ended_at);
  const std::string to = value_in_words(operation.argument), from = value_in_words(operation.from);
  if (operation.outcome == Operation::failed) {
    if (operation.code == workload::error_code::key_does_not_exist) {
      return fill(texts::found_nothing, {{"node", node}, {"time", time}});
    }
    if (operation.kind == Operation::cas &&
        operation.code == workload::error_code::precondition_failed) {
      return fill_verbatim(texts::found_other, {{"node", node}, {"from", from}, {"time", time}});
    }
    return fill(texts::refused,
                {{"node", node}, {"row", row_of(operation, false)}, {"time", time}});
  }
  if (operation.kind == Operation::cas) {
    return fill_verbatim(open ? texts::may_have_changed : texts::changed,
                         {{"node", node}, {"from", from}, {"to", to}, {"time", time}});
  }
  if (operation.kind == Operation::write) {
    return fill_verbatim(open ? texts::may_have_written : texts::wrote,
                         {{"node", node}, {"value", to}, {"time", time}});
  }
  return fill_verbatim(
      texts::has_read,
      {{"node", node}, {"value", value_in_words(operation.result)}, {"time", time}});
}

// Whether the verdict ends with an acknowledged write and a later read that didn't return its value.
bool misses_write(const Run& run, const Verdict& verdict) {
  const std::size_t count = verdict.operations.size();
  if (count < 2) return false;
  const Operation &before = named(run, verdict, count - 2), &last = named(run, verdict, count - 1);
  const bool is_answered =
      last.outcome == Operation::ok || last.code == workload::error_code::key_does_not_exist;
  return before.kind == Operation::write && before.outcome == Operation::ok &&
         last.kind == Operation::read && is_answered && before.ended_at <= last.called_at &&
         last.result != before.argument;
}

// Why the operations that the verdict names can't all be right.
std::string contradiction_in(const Run& run, const Verdict& verdict) {
  if (misses_write(run, verdict)) return texts::missed_write;
  if (verdict.operations.size() != 2) return texts::no_order;
  const Operation &first = named(run, verdict, 0), &second = named(run, verdict, 1);
  const auto wrote_it_earlier = [&](const Operation& write) {
    return write.key == second.key && write.argument == second.result &&
           write.outcome == Operation::ok && write.ended_at <= first.called_at;
  };
  const bool disagree = first.kind == Operation::read && second.kind == Operation::read &&
                        !second.result.empty() &&
                        std::any_of(run.operations.begin(), run.operations.end(), wrote_it_earlier);
  return disagree ? texts::reads_disagree : texts::no_order;
}

Judgment not_linearizable(const Run& run, const Verdict& verdict) {
  const std::size_t most_named = run.verdict.passed() ? 2 : 3;  // a remark has less room
  const std::size_t count = verdict.operations.size();
  std::string words;
  if (const std::uint32_t key = named(run, verdict, 0).key)
    words = phrase({fill(texts::on_key, {{"key", key}}), " "});
  for (std::size_t i = count > most_named ? count - 1 : 0; i < count; ++i) {
    append(words, {register_sentence(named(run, verdict, i)), " "});
  }
  words += count > most_named ? fill(texts::no_order_of_many, {{"count", count - 1}})
                              : contradiction_in(run, verdict);
  const bool follows_fault =
      std::any_of(run.faults.begin(), run.faults.end(),
                  [&](const workload::Fault& fault) { return fault.from <= verdict.at; });
  return {"not-linearizable", words,
          follows_fault ? texts::advice_follow_write : texts::advice_one_copy};
}

Judgment wrong_sum(const Run& run, const Verdict& verdict) {
  const NodeId node = verdict.node + 1;
  const std::string value = value_in_words(verdict.value), time = time_of(verdict.at);
  const std::string words =
      verdict.least == verdict.most
          ? fill_verbatim(
                texts::wrong_sum,
                {{"node", node}, {"value", value}, {"time", time}, {"sum", verdict.least}})
          : fill_verbatim(texts::wrong_sum_between, {{"node", node},
                                                     {"value", value},
                                                     {"time", time},
                                                     {"least", verdict.least},
                                                     {"most", verdict.most}});
  const bool too_much = workload::whole_number(verdict.value).value_or(0) > verdict.most;
  return {"wrong-sum", words,
          too_much ? std::string{texts::advice_counted_twice}
                   : advice_on_missing(run, verdict, 0, texts::advice_same_moment)};
}

Judgment no_recovery(const Run& run, const Verdict& verdict) {
  const Operation& operation = named(run, verdict, 0);
  const std::int64_t seconds = whole_ms(run.settings.recovery) / 1000;
  std::vector<std::string> gone;
  for (const workload::Fault& fault : run.faults) {
    if (fault.kind == workload::Fault::crash) gone.push_back(node_label(fault.nodes[0]));
  }
  std::string advice = texts::advice_answer;
  if (run.settings.workload == workload::Workload::lin_kv) advice = texts::advice_no_recovery;
  if (!gone.empty()) advice = fill(texts::advice_majority, {{"nodes", list_of(gone)}});
  if (operation.kind != Operation::write) {
    return {"no-recovery",
            fill(texts::no_recovery,
                 {{"request", workload::name_of(operation.kind)}, {"seconds", seconds}}),
            advice};
  }
  const std::string row = row_of(operation, false), time = time_of(operation.called_at);
  const NodeId node = operation.node + 1;
  const std::string fate =
      operation.code
          ? fill_verbatim(texts::write_refused,
                          {{"row", row}, {"node", node}, {"time", time}, {"code", *operation.code}})
          : fill(texts::write_unanswered, {{"row", row}, {"node", node}, {"time", time}});
  return {"no-recovery", phrase({fill(texts::no_write, {{"seconds", seconds}}), " ", fate}),
          advice};
}

// The run ended early, because the program misused the API or hit a limit.
Judgment stopped(const Run& run, const Verdict& verdict) {
  const NodeId node = verdict.node + 1;
  const std::string value = value_in_words(verdict.value), time = time_of(verdict.at);
  const auto at_line = [&](Text with, Text without) {
    return fill_verbatim(
        verdict.line ? with : without,
        {{"node", node}, {"line", verdict.line}, {"error", clipped(verdict.value, 120)}});
  };
  switch (verdict.kind) {
    case Verdict::too_many_steps:
      return {"too-many-steps", at_line(texts::endless_in_line, texts::endless),
              texts::advice_endless};
    case Verdict::too_much_work:
      return {"too-much-work", fill(texts::overworked, {{"time", time}}), texts::advice_overworked};
    case Verdict::too_much_memory:
      return {"too-much-memory", at_line(texts::memory_in_line, texts::memory),
              texts::advice_memory};
    case Verdict::too_many_messages:
      return {"too-many-messages",
              fill(texts::flood,
                   {{"count", run.settings.limits.messages}, {"time", time}, {"type", value}}),
              texts::advice_flood};
    case Verdict::too_many_timers:
      return {"too-many-timers", fill(texts::timers, {{"time", time}}), texts::advice_timers};
    case Verdict::too_many_bytes:
      return {"too-many-bytes",
              fill(texts::bytes,
                   {{"megabytes", run.settings.limits.bytes / 1'000'000}, {"time", time}}),
              texts::advice_bytes};
    case Verdict::unknown_receiver:
      return {"unknown-receiver",
              fill_verbatim(texts::unknown_receiver, {{"node", node}, {"name", value}}),
              fill(texts::advice_receiver, {{"last", run.settings.nodes}})};
    case Verdict::service_is_off:
      return {"service-is-off",
              fill_verbatim(texts::service_is_off, {{"node", node}, {"name", value}}),
              texts::advice_replicate};
    case Verdict::internal_error:
      return {"internal-error",
              fill(texts::internal_error, {{"error", clipped(verdict.value, 60)}}),
              texts::advice_internal_error};
    case Verdict::not_a_reply:
      return {"not-a-reply", fill(texts::not_a_reply, {{"node", node}, {"time", time}}),
              texts::advice_reply};
    case Verdict::no_setup:
      return {"no-setup", fill_verbatim(texts::no_setup, {{"node", node}, {"type", value}}),
              fill_verbatim(texts::advice_setup, {{"type", value}})};
    default:
      return {"error", at_line(texts::error_in_line, texts::error),
              verdict.line ? texts::advice_error_in_line : texts::advice_error};
  }
}

}  // namespace

std::string time_of(Time at) {
  return ms_text(static_cast<double>(whole_ms(at)));
}

std::string clipped(std::string_view value, std::size_t most) {
  for (std::size_t i = 0; i < value.size(); ++i) {
    const bool begins_character = (static_cast<unsigned char>(value[i]) & 0xc0) != 0x80;
    if (begins_character && most-- == 0) return phrase({value.substr(0, i), "…"});
  }
  return std::string{value};
}

const Verdict& highlighted_verdict(const Run& run) {
  return run.verdict.passed() && !run.remarks.empty() ? run.remarks.front() : run.verdict;
}

const Operation* culprit_of(const Run& run) {
  const Verdict& finding = highlighted_verdict(run);
  if (finding.operations.empty()) return nullptr;
  if (finding.kind == Verdict::wrong_sum) return &named(run, finding, 0);
  // An operation that was still open at the verdict can't have revealed anything.
  const auto end = [&](std::size_t i) {
    return run.operations[i].ended_at <= finding.at ? run.operations[i].ended_at : -1;
  };
  std::size_t latest = finding.operations.front();
  for (const std::size_t each : finding.operations) {
    if (end(latest) <= end(each)) latest = each;
  }
  return &run.operations[latest];
}

Text title_of(const Verdict& verdict) {
  switch (verdict.kind) {
    case Verdict::ok:
      return texts::title_passed;
    case Verdict::duplicate_id:
      return texts::title_duplicate_id;
    case Verdict::lost_message:
      return texts::title_lost_message;
    case Verdict::wrong_sum:
      return texts::title_wrong_sum;
    case Verdict::not_linearizable:
      return texts::title_not_linearizable;
    case Verdict::no_recovery:
      return texts::title_no_recovery;
    case Verdict::no_answer:
    case Verdict::no_setup:
      return texts::title_no_answer;
    case Verdict::never_read:
    case Verdict::undecided:
      return texts::title_undecided;
    case Verdict::program_error:
    case Verdict::unknown_receiver:
    case Verdict::service_is_off:
      return texts::title_error;
    case Verdict::internal_error:
      return texts::title_internal_error;
    default:
      const bool is_limit =
          verdict.kind < Verdict::unknown_receiver || verdict.kind == Verdict::too_much_work;
      return is_limit ? texts::title_limit : texts::title_wrong_answer;
  }
}

std::string cause_of(const Run& run) {
  const Verdict& verdict = run.verdict;
  const std::string value = value_in_words(verdict.value);
  if (verdict.line) return fill_verbatim(texts::cause_line, {{"line", verdict.line}});
  if (verdict.kind == Verdict::duplicate_id) {
    const bool has_forgotten =
        !verdict.restarts.empty() && named(run, verdict, 0).node == named(run, verdict, 1).node;
    return fill_verbatim(has_forgotten ? texts::cause_restart : texts::cause_duplicate_id,
                         {{"id", value}});
  }
  if (verdict.kind == Verdict::lost_message)
    return fill_verbatim(texts::cause_lost_message, {{"value", value}});
  if (verdict.kind == Verdict::wrong_sum && verdict.least == verdict.most) {
    return fill_verbatim(texts::cause_wrong_sum, {{"sum", verdict.least}, {"value", value}});
  }
  if (verdict.kind != Verdict::not_linearizable || !misses_write(run, verdict)) return {};
  const Operation& write = named(run, verdict, verdict.operations.size() - 2);
  return fill_verbatim(texts::cause_missed_write, {{"value", value_in_words(write.argument)}});
}

Text meaning_of_error(std::int64_t code) {
  switch (code) {
    case workload::error_code::timeout:
      return texts::result_timeout;
    case workload::error_code::temporarily_unavailable:
      return texts::result_unavailable;
    case workload::error_code::key_does_not_exist:
      return texts::result_no_key;
    case workload::error_code::precondition_failed:
      return texts::result_mismatch;
    default:
      return {};
  }
}

std::string node_label(NodeId node) {
  return fill(texts::node_label, {{"node", node + 1}});
}

std::string fault_words(const workload::Fault& fault, bool begins) {
  const auto node = [&](std::size_t i) { return fault.nodes[i] + 1; };
  switch (fault.kind) {
    case workload::Fault::lose:
      return begins ? texts::mark_losing : texts::mark_reliable;
    case workload::Fault::cut: {
      if (!begins) return texts::mark_healed;
      std::vector<std::string> names(fault.nodes.size());
      std::transform(fault.nodes.begin(), fault.nodes.end(), names.begin(), node_label);
      return fill(texts::mark_cut, {{"nodes", list_of(names)}});
    }
    case workload::Fault::restart:
      return fill(begins ? texts::mark_crashed : texts::mark_restarted, {{"node", node(0)}});
    case workload::Fault::link:
      return fill(!begins         ? texts::mark_link_healed
                  : fault.one_way ? texts::mark_link_cut_one_way
                                  : texts::mark_link_cut,
                  {{"node", node(0)}, {"other", node(1)}});
    case workload::Fault::late:
      if (!begins) return texts::mark_on_time;
      return fault.nodes.empty() ? texts::mark_late
                                 : fill(texts::mark_late_from, {{"node", node(0)}});
    case workload::Fault::crash:
      return fill(texts::mark_gone, {{"node", node(0)}});
    case workload::Fault::skew:
      break;
  }
  return begins ? fill(texts::mark_skewed, {{"node", node(0)}, {"time", time_of(fault.amount)}})
                : "";
}

std::string why_read_then(const Run& run) {
  if (run.verdict.kind != Verdict::lost_message && run.verdict.kind != Verdict::wrong_sum)
    return {};
  Time calm_since = 0;
  for (const workload::Fault& fault : run.faults) calm_since = std::max(calm_since, fault.until);
  for (const Operation& operation : run.operations) {
    if (operation.final && operation.kind == Operation::read) {
      // Only idle nodes are read before their time to recover is over.
      if (operation.called_at < calm_since + run.settings.recovery) return texts::read_early;
      return fill(texts::read_late, {{"seconds", whole_ms(run.settings.recovery) / 1000}});
    }
    calm_since = std::max(calm_since, operation.ended_at);
  }
  return {};
}

std::string row_of(const Operation& operation, bool ended) {
  std::string request{workload::name_of(operation.kind)};
  if (!operation.from.empty()) append(request, {" ", operation.from, "→", operation.argument});
  if (operation.from.empty() && !operation.argument.empty()) {
    append(request, {" ", unquoted(operation.argument)});
  }
  if (!ended) return request;
  if (operation.code)
    return fill_verbatim(texts::row_error, {{"request", request}, {"code", *operation.code}});
  if (operation.outcome != Operation::ok)
    return fill(operation.answer ? texts::row_malformed : texts::row_unanswered,
                {{"request", request}});
  if (operation.kind == Operation::read) return phrase({request, " ", operation.result});
  return operation.result.empty() ? request : std::string{unquoted(operation.result)};
}

Judgment judgment_of(const Run& run, const Verdict& verdict) {
  const NodeId node = verdict.node + 1;
  const std::string value = value_in_words(verdict.value), time = time_of(verdict.at);
  const auto request = [&] { return workload::name_of(named(run, verdict, 0).kind); };
  switch (verdict.kind) {
    case Verdict::ok:
      return {"ok",
              run.remarks.empty() ? fill(texts::passed, {{"count", run.figures.ok}})
                                  : phrase({texts::passed_with_remark, " ",
                                            judgment_of(run, run.remarks.front()).words}),
              texts::advice_find};
    case Verdict::wrong_type:
      return {"wrong-type",
              fill_verbatim(texts::wrong_type,
                            {{"node", node}, {"request", request()}, {"type", value}}),
              fill(texts::advice_type, {{"type", verdict.expected}})};
    case Verdict::bad_member:
      return {"bad-member",
              fill(texts::bad_member,
                   {{"node", node}, {"request", request()}, {"member", verdict.expected}}),
              texts::advice_member};
    case Verdict::extra_member:
      return {"extra-member",
              fill_verbatim(texts::extra_member,
                            {{"node", node}, {"request", request()}, {"member", value}}),
              texts::advice_extra_member};
    case Verdict::refused_echo:
      return {"refused-echo",
              fill_verbatim(texts::refused_echo, {{"node", node}, {"code", value}, {"time", time}}),
              texts::advice_refused_echo};
    case Verdict::no_answer:
      return {"no-answer",
              fill(texts::no_answer, {{"client", named(run, verdict, 0).client},
                                      {"node", node},
                                      {"request", request()},
                                      {"time", time_of(named(run, verdict, 0).called_at)}}),
              texts::advice_answer};
    case Verdict::only_errors:
      return {"only-errors",
              fill_verbatim(texts::only_errors,
                            {{"node", node}, {"request", request()}, {"code", value}}),
              fill(texts::advice_errors, {{"request", request()}})};
    case Verdict::wrong_echo:
      return {"wrong-echo",
              fill_verbatim(texts::wrong_echo, {{"client", named(run, verdict, 0).client},
                                                {"node", node},
                                                {"sent", clipped(verdict.expected, 32)},
                                                {"value", clipped(verdict.value, 32)}}),
              texts::advice_echo};
    case Verdict::duplicate_id:
      return duplicate_id(run, verdict);
    case Verdict::lost_message:
      return lost_message(run, verdict);
    case Verdict::never_read:
      return {"never-read", texts::never_read, texts::advice_never_read};
    case Verdict::invented_message:
      return {"invented-message",
              fill_verbatim(texts::invented, {{"node", node}, {"value", value}, {"time", time}}),
              texts::advice_invented};
    case Verdict::wrong_sum:
      return wrong_sum(run, verdict);
    case Verdict::not_linearizable:
      return not_linearizable(run, verdict);
    case Verdict::no_recovery:
      return no_recovery(run, verdict);
    case Verdict::undecided:
      return {"undecided", texts::undecided, texts::advice_undecided};
    default:
      return stopped(run, verdict);
  }
}

}  // namespace microsims::write_a_node_sim
