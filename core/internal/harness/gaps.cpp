#include "gaps.hpp"

#include "../../text/phrase.hpp"
#include "plan.hpp"

namespace distributed::simulation {
namespace {

// A protocol may refuse a fault now and then, for example to keep a majority up. If it never lets
// one happen, a member of its own probably hides the one that it inherited.
std::optional<std::string> why_faults_are_ignored(const Coverage& coverage) {
  constexpr std::uint64_t enough_tries = 10;
  const auto explain = [](const char* symptom, const char* member) {
    return phrase({symptom, ". If the protocol declares its own ", member,
                   "(), that must call the base class's"});
  };
  const auto ignored = [&](Fault fault) {
    return coverage.ignored_faults[static_cast<std::size_t>(fault)];
  };
  if (coverage.count(Fault::crash) + coverage.count(Fault::power_loss) == 0 &&
      ignored(Fault::crash) + ignored(Fault::power_loss) >= enough_tries) {
    return explain("no crash took a node down", "crash");
  }
  if (coverage.restarts == 0 && coverage.ignored_restarts >= enough_tries) {
    return explain("no restart brought a node back up", "restart");
  }
  if (coverage.drops == 0 && ignored(Fault::loss) >= enough_tries) {
    return explain("no message was dropped", "drop");
  }
  if (coverage.count(Fault::delay) == 0 && ignored(Fault::delay) >= enough_tries) {
    return explain("no message was delayed", "delay");
  }
  if (coverage.count(Fault::duplicate) == 0 && ignored(Fault::duplicate) >= enough_tries) {
    return explain("no message was duplicated", "duplicate");
  }
  return std::nullopt;
}

// With exact clocks, a lease that has no safety margin would pass.
std::optional<std::string> why_clocks_are_exact(const ProtocolTest& test,
                                                const Coverage& coverage) {
  const HarnessOptions& options = test.options;
  const bool are_left_out =
      is_left_out(Fault::clock_offset, options) && is_left_out(Fault::clock_drift, options);
  if (coverage.has_read_clock && !options.clocks && !are_left_out) {
    return "the protocol reads local_time(), but the test doesn't say how wrong a clock may be. "
           "Set the option clocks";
  }
  const auto is_ignored = [&](Fault fault) {
    return coverage.count(fault) == 0 &&
           coverage.ignored_faults[static_cast<std::size_t>(fault)] > 0;
  };
  if (is_ignored(Fault::clock_offset) || is_ignored(Fault::clock_drift)) {
    return "the clocks couldn't be set. The protocol's constructor must not advance time or read "
           "local_time(); it can set a timer with no delay instead";
  }
  return std::nullopt;
}

void list_missing_faults(const ProtocolTest& test, const Coverage& coverage,
                         std::vector<std::string>& untested) {
  const HarnessOptions& options = test.options;
  std::string left_out;
  std::string missed;
  for (const Fault fault : all_faults) {
    if (coverage.count(fault) > 0) continue;
    if (is_left_out(fault, options)) {
      append(left_out, {plural_name(fault), ", "});
    } else if (const char* missing = missing_for(fault, test)) {
      untested.push_back(phrase({plural_name(fault), ", for lack of ", missing}));
    } else if (fault == Fault::crash_before_sync || fault == Fault::torn_write) {
      untested.push_back(phrase({plural_name(fault), ", which found no unsynced write to lose"}));
    } else {
      append(missed, {plural_name(fault), ", "});
    }
  }
  if (!left_out.empty()) untested.push_back(left_out + "which the options leave out");
  if (!missed.empty()) untested.push_back(missed + "which were never drawn or had no effect");
  if (coverage.count(Fault::clock_offset) > 0 && !coverage.has_read_clock) {
    untested.emplace_back("the effect of clock offsets, because no node reads local_time()");
  }
  if (!options.cuts_client_links) {
    untested.emplace_back("faults on the clients' links, which the options leave out");
  }
}

void list_missing_requests(const ProtocolTest& test, const Coverage& coverage,
                           std::vector<std::string>& untested) {
  std::string unchecked;
  for (std::size_t which = 0; which < test.operations.size(); ++which) {
    const std::string name = phrase({"\"", test.operations[which].name, "\""});
    if (coverage.by_operation[which].drawn == 0) {
      untested.push_back(name + ", which was never drawn");
    } else if (coverage.by_operation[which].fresh_requests == 0) {
      append(unchecked, {unchecked.empty() ? "" : ", ", name});
    }
  }
  if (!unchecked.empty()) untested.push_back("success after the repairs, for " + unchecked);
  if (test.options.allows_starvation) {
    untested.emplace_back("success under load, which the options leave out");
  } else if (coverage.requests_under_load == 0 && coverage.fresh_requests() > 0) {
    untested.emplace_back(
        "success under load, for lack of a ProtocolBase with requests from two nodes");
  }
  for (const ProtocolTest::Exemption& exemption : test.exemptions) {
    untested.push_back(phrase({"\"", exemption.operation, "\" may fail: ", exemption.reason}));
  }
}

}  // namespace

const char* plural_name(Fault fault) {
  constexpr const char* names[fault_kinds] = {
      "crashes",       "power losses", "partitions", "one-way cuts",          "losses",
      "delays",        "duplicates",   "pauses",     "crashes before a sync", "client crashes",
      "clock offsets", "clock drifts", "torn writes"};
  return names[static_cast<std::size_t>(fault)];
}

std::optional<std::string> why_empty(const ProtocolTest& test, const SearchResult& result) {
  const Coverage& coverage = result.coverage;
  if (coverage.seeds == 0) return "it ran no seeds";
  if (test.always.empty() && test.at_rest.empty() && !test.agrees) {
    return "the test has no properties. Add one with always() or at_rest(), or give the protocol "
           "an agrees()";
  }
  // A protocol such as an election needs no operations, because its timers drive it.
  const bool is_idle = coverage.operations == 0 && coverage.instants == 0;
  if (is_idle && test.operations.empty()) {
    return "the test has no operations, and the cluster does nothing by itself. Add one with "
           "operation()";
  }
  if (coverage.seeds == 1) return std::nullopt;  // a replay, which may be empty by chance
  if (is_idle) return "no run had an operation or an event";
  if (coverage.checks == 0 && result.undecided.empty()) {
    return "settles_if() or agrees_if() ruled out every check";
  }
  if (!coverage.has_answers.value_or(true)) {
    return "no call was answered in any run. Make sure that the protocol calls its Recorder's "
           "call() and answer()";
  }
  if (std::optional<std::string> reason = why_clocks_are_exact(test, coverage)) return reason;
  return why_faults_are_ignored(coverage);
}

std::vector<std::string> list_untested(const ProtocolTest& test, const Coverage& coverage) {
  std::vector<std::string> untested;
  list_missing_faults(test, coverage, untested);
  list_missing_requests(test, coverage, untested);
  if (!test.options.needs_only_majority && coverage.count(Fault::crash) > 0)
    untested.emplace_back("success while a minority stays down, for lack of needs_only_majority");
  if (!test.traits.is_cluster)
    untested.emplace_back("ambushes, for lack of a protocol that derives from Cluster");
  untested.emplace_back(
      "clocks that jump, and disks that corrupt data, reorder writes or tear a single write, which "
      "the harness lacks");
  return untested;
}

}  // namespace distributed::simulation
