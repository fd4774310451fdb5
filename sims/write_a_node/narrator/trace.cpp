// Lists everything that happened in a run, for the page's Trace tab (web/node/editor/trace.ts).

#include <algorithm>
#include <tuple>

#include "write_a_node/model/model.hpp"
#include "write_a_node/model/node_state.hpp"
#include "write_a_node/model/verdict.hpp"
#include "write_a_node/narrator/report.hpp"

namespace microsims::write_a_node_sim {
namespace {

constexpr std::size_t most_traced_messages = 2000, most_traced_states = 1500,
                      most_traced_lines = 200;

struct TraceEntry {
  // A partition heals before the one that replaces it begins.
  enum Kind : std::uint8_t { recovery, fault, request, message, state, output, reply, verdict };

  Time at;
  // Orders the entries of one instant, so that a message comes right before what its handler did.
  workload::MessageId cause;
  Kind kind;
  std::size_t index;
};

// Indexed by TraceEntry::Kind.
constexpr const char* entry_kinds[] = {"recovery", "fault",  "request", "message",
                                       "state",    "output", "reply",   "verdict"};

const char* color_name(MarkKind kind) {
  switch (kind) {
    case MarkKind::write:
      return "orange";
    case MarkKind::read:
      return "blue";
    case MarkKind::conflict:
      return "purple";
    default:
      return "teal";
  }
}

bool is_blamed(const Run& run, workload::MessageId id) {
  const auto& named = highlighted_verdict(run).operations;
  return std::any_of(named.begin(), named.end(), [&](std::size_t i) {
    return run.operations[i].request == id || run.operations[i].answer == id;
  });
}

void write_message(Json& json, const WriteANode& model, const workload::Message& message) {
  constexpr Time noticeable_delay = distributed::simulation::milliseconds(250);
  const Run& run = *model.run_shown();
  const auto name = [&](NodeId place) -> std::string {
    if (run.is_service(place)) return message.sequential ? "seq-kv" : "lin-kv";
    return run.is_node(place) ? node_label(place) : texts::client;
  };
  if (run.is_node(message.from)) json.member("from", message.from);
  if (run.is_node(message.to)) json.member("node", message.to);
  json.member("who", phrase({name(message.from), " → ", name(message.to)}));
  json.member("type", clipped(message.body.type(), 40));
  // The value that explains a failure may be anywhere in a long body.
  const bool matters = model.recorded()->explanation.includes(message.id);
  json.member("text", clipped(message.body.json, matters ? 8000 : 600));
  const bool is_error = message.body.type() == "error";
  const std::optional<std::int64_t> code =
      is_error ? workload::whole_number(json_member(message.body.json, "code")) : std::nullopt;
  const Text meaning = code ? meaning_of_error(*code) : Text{};
  json.member("color", is_error                      ? "red"
                       : run.is_client(message.from) ? "blue"
                       : run.is_client(message.to)
                           ? "green"
                           : color_name(model.color_of(message.body.type())));
  if (message.lost()) {
    json.member("lost", true);
    json.member("note", texts::note_lost.view());
  } else if (message.arrives_at - message.sent_at >= noticeable_delay) {
    json.member("note", fill(texts::note_late, {{"time", time_of(message.sent_at)}}));
  } else if (!meaning.empty()) {
    json.member("note", phrase({"(", meaning, ")"}));
  }
  if (is_blamed(run, message.id)) json.member("blamed", true);
  if (model.recorded()->is_dimmed(message.id)) json.member("unrelated", true);
}

void write_entry(Json& json, const WriteANode& model, const TraceEntry& entry) {
  const Run& run = *model.run_shown();
  const auto write = [&](std::optional<NodeId> node, bool names_node, std::string_view text) {
    if (node) json.member("node", *node);
    json.member("who", node && names_node ? node_label(*node) : "");
    json.member("text", text);
  };
  json.member("atMs", whole_ms(entry.at));
  json.member("kind", entry_kinds[entry.kind]);
  switch (entry.kind) {
    case TraceEntry::fault:
    case TraceEntry::recovery: {
      const workload::Fault& fault = run.faults[entry.index];
      return write(fault.nodes.size() == 1 ? std::optional{fault.nodes[0]} : std::nullopt, false,
                   fault_words(fault, entry.kind == TraceEntry::fault));
    }
    case TraceEntry::state:
      return write(run.states[entry.index].node, true, run.states[entry.index].json);
    case TraceEntry::output:
      json.member("line", entry.index);
      return write(run.log[entry.index].node, true, run.log[entry.index].text);
    case TraceEntry::verdict:
      json.member("blamed", !run.verdict.passed());
      return write(std::nullopt, false, title_of(run.verdict));
    default:
      return write_message(json, model, run.messages[entry.index]);
  }
}

// Returns the entries in order, and counts the messages that didn't fit.
std::vector<TraceEntry> entries_of(const RecordedRun& recorded, std::size_t& omitted) {
  constexpr workload::MessageId last = ~workload::MessageId{0};
  const Run& run = recorded.run;
  // What follows a failure can't explain it.
  const Time end = run.verdict.passed() ? run.ended_at : run.verdict.at;
  std::vector<TraceEntry> entries;
  const auto add = [&](TraceEntry entry) {
    if (entry.at <= end || entry.kind == TraceEntry::output) entries.push_back(entry);
  };
  for (std::size_t i = 0; i < run.faults.size(); ++i) {
    add({run.faults[i].from, 0, TraceEntry::fault, i});
    if (run.faults[i].kind < workload::Fault::skew)
      add({run.faults[i].until, 0, TraceEntry::recovery, i});
  }
  std::size_t count = 0;
  for (std::size_t i = 0; i < run.messages.size(); ++i) {
    const workload::Message& message = run.messages[i];
    const Time at = message.lost() ? message.lost_at : message.arrives_at;
    if (at > end || (message.setup && run.verdict.kind != Verdict::no_setup)) continue;
    if (++count > most_traced_messages && !recorded.explanation.includes(message.id)) {
      ++omitted;
    } else if (run.is_client(message.to)) {
      add({at, message.cause ? message.cause : message.id, TraceEntry::reply, i});
    } else {
      add({at, message.id, run.is_client(message.from) ? TraceEntry::request : TraceEntry::message,
           i});
    }
  }
  std::vector<TraceEntry> previous(run.settings.nodes, {-1, 0, TraceEntry::state, 0});
  for (std::size_t i = 0; i < std::min(run.states.size(), most_traced_states); ++i) {
    const workload::NodeState& state = run.states[i];
    // A node's states stay in order, even if a timer fired after a message of the same instant.
    TraceEntry& entry = previous[state.node];
    entry = {state.at, std::max(state.cause, entry.at == state.at ? entry.cause : 0),
             TraceEntry::state, i};
    add(entry);
  }
  for (std::size_t i = 0; i < std::min(run.log.size(), most_traced_lines); ++i) {
    add({run.log[i].at, last, TraceEntry::output, i});
  }
  add({end, last, TraceEntry::verdict, 0});
  std::sort(entries.begin(), entries.end(), [](const TraceEntry& a, const TraceEntry& b) {
    return std::tie(a.at, a.cause, a.kind, a.index) < std::tie(b.at, b.cause, b.kind, b.index);
  });
  return entries;
}

}  // namespace

Json WriteANode::trace() const {
  Json json;
  if (!recorded_ || search()) {
    json.null();
    return json;
  }
  json.object([&] {
    json.member("nodes", recorded_->run.settings.nodes);
    json.member("originMs", origin_.count());
    json.key("report");
    if (example_ != Example::none) {
      json.null();
    } else {
      const Report report = report_of(*this);
      json.object([&] {
        json.member("passed", recorded_->run.verdict.passed());
        json.member("title", report.title);
        json.member("words", report.words);
        json.member("notes", report.notes);
        json.objects("variants", report.variants, [&](const Report::Variant& variant) {
          json.member("label", variant.label);
          json.member("schedule", variant.schedule);
        });
      });
    }
    std::size_t omitted = 0;
    json.objects("events", entries_of(*recorded_, omitted),
                 [&](const TraceEntry& entry) { write_entry(json, *this, entry); });
    json.member("omitted", omitted);
  });
  return json;
}

}  // namespace microsims::write_a_node_sim
