#include "explanation.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <string>
#include <tuple>

#include "../order/stable_sort.hpp"

namespace distributed::workload {
namespace {

// A chain of causes can go on forever, as in a ping-pong between two nodes.
constexpr int longest_chain = 6;

std::size_t index_of(MessageId id) {
  return static_cast<std::size_t>(id - 1);
}

// For each message, whether it happened before the verdict's operations ended (in Lamport's sense),
// or would have if it hadn't been lost.
std::vector<bool> causal_past(const Run& run) {
  std::vector<Time> horizon(2 * run.settings.nodes + 1, -1);
  horizon.at(run.verdict.node) = run.verdict.at;
  for (const std::size_t i : run.verdict.operations) {
    const Operation& operation = run.operations.at(i);
    horizon.at(operation.node) = std::max(horizon.at(operation.node), operation.ended_at);
  }
  std::vector<MessageId> latest_first;
  for (MessageId id = run.messages.size(); id > 0; --id) latest_first.push_back(id);
  stable_sort(latest_first, [&](MessageId a, MessageId b) {
    return run.message(a).arrives_at > run.message(b).arrives_at;
  });
  std::vector<bool> past(run.messages.size());
  for (const MessageId id : latest_first) {
    const Message& message = run.message(id);
    if (message.setup || run.is_client(message.to)) continue;
    if (message.arrives_at > horizon.at(message.to)) continue;
    past[index_of(id)] = true;
    if (!message.lost())
      horizon.at(message.from) = std::max(horizon.at(message.from), message.sent_at);
  }
  return past;
}

// The body without the numbers that differ in every RPC.
std::string content_of(const Message& message) {
  std::string json = message.body.json;
  for (const std::string_view name : {"\"msg_id\":", "\"in_reply_to\":"}) {
    const std::size_t begin = json.rfind(name);
    if (begin != std::string::npos) json.erase(begin, json.find_first_of(",}", begin) - begin);
  }
  return json;
}

// Whether each message differs in content or fate from the previous one of its type on its link.
std::vector<bool> novelty(const Run& run) {
  std::map<std::tuple<NodeId, NodeId, std::string_view>, std::string> previous;
  std::vector<bool> novel;
  for (const Message& message : run.messages) {
    std::string content = content_of(message) + (message.lost() ? "lost" : "");
    std::string& last = previous[{message.from, message.to, message.body.type()}];
    novel.push_back(last != content);
    last = std::move(content);
  }
  return novel;
}

class Selection {
 public:
  Selection(const Run& run, Time focus) : run_(run), focus_(focus) {}

  /// Adds a message and its direct causes, if all of them fit.
  void add_chain(MessageId id) {
    std::vector<MessageId> chain;
    for (int i = 0; id != 0 && i < longest_chain && !run_.message(id).setup; ++i) {
      if (chosen_.count(id) == 0) chain.push_back(id);
      id = run_.message(id).cause;
    }
    if (chosen_.size() + chain.size() <= most_explaining)
      chosen_.insert(chain.begin(), chain.end());
  }

  /// Adds as many of the messages as fit, starting with those sent closest to the time `focus_`.
  void add_group(std::vector<MessageId> group) {
    const auto distance = [&](MessageId id) { return std::abs(run_.message(id).sent_at - focus_); };
    stable_sort(group, [&](MessageId a, MessageId b) { return distance(a) < distance(b); });
    for (const MessageId id : group) add_chain(id);
  }

  std::vector<MessageId> messages() const { return {chosen_.begin(), chosen_.end()}; }

 private:
  const Run& run_;
  Time focus_;
  std::set<MessageId> chosen_;
};

// When the fault first showed: the node came back, or a message was lost or held up.
Time strike_of(const Run& run, const Fault& fault) {
  if (fault.kind == Fault::restart) return fault.until;
  if (fault.kind == Fault::crash) return fault.from;
  for (const Message& message : run.messages) {
    const Time at = message.lost() ? message.lost_at : message.slow_since;
    if (at > 0 && at >= fault.from && at < fault.until) return at;
  }
  return fault.from;
}

Time time_of_cause(const Run& run) {
  const Verdict& verdict = run.verdict;
  if (verdict.kind <= Verdict::extra_member || verdict.kind >= Verdict::too_much_work) {
    return verdict.at;
  }
  for (auto fault = run.faults.rbegin(); fault != run.faults.rend(); ++fault) {
    if (fault->kind != Fault::skew && fault->from < verdict.at) {
      return std::min(strike_of(run, *fault), verdict.at);
    }
  }
  Time last_call = verdict.at;
  for (const Operation& operation : run.operations) {
    if (!operation.final && operation.called_at <= verdict.at) last_call = operation.called_at;
  }
  return verdict.at - last_call > simulation::seconds(2) ? last_call : verdict.at;
}

}  // namespace

bool Explanation::includes(MessageId message) const {
  return std::binary_search(messages.begin(), messages.end(), message);
}

Explanation explain_failure(const Run& run) {
  const Verdict& verdict = run.verdict;
  if (verdict.passed()) return {};
  const Time cause_at = time_of_cause(run);
  Selection selection(run, cause_at);
  selection.add_chain(verdict.message);
  std::vector<bool> set_off(run.messages.size());
  for (const std::size_t i : verdict.operations) {
    selection.add_chain(run.operations.at(i).request);
    selection.add_chain(run.operations[i].answer);
    set_off.at(index_of(run.operations[i].request)) = true;
  }

  std::vector<MessageId> requests, changes, consequences, news;
  for (const Operation& operation : run.operations) {
    if (operation.final || operation.called_at > verdict.at) continue;
    requests.push_back(operation.request);
    if (operation.answer != 0 && operation.ended_at <= verdict.at) {
      requests.push_back(operation.answer);
    }
  }
  const std::vector<bool> past = causal_past(run), novel = novelty(run);
  for (const NodeState& state : run.states) {
    if (state.cause != 0 && past.at(index_of(state.cause))) changes.push_back(state.cause);
  }
  for (const Message& message : run.messages) {
    const std::size_t i = index_of(message.id);
    if (message.cause != 0 && set_off.at(index_of(message.cause))) set_off.at(i) = true;
    if (!novel.at(i) || message.sent_at > verdict.at || run.is_client(message.from)) continue;
    if (set_off[i]) consequences.push_back(message.id);
    if (past[i]) news.push_back(message.id);
  }
  // In a run that wasn't shrunk, the other requests would crowd out everything else.
  if (requests.size() <= most_explaining / 2) selection.add_group(std::move(requests));
  selection.add_group(std::move(changes));
  selection.add_group(std::move(consequences));
  selection.add_group(std::move(news));
  return {cause_at, selection.messages()};
}

}  // namespace distributed::workload
