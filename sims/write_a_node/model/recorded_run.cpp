#include "write_a_node/model/recorded_run.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "stage/model/words.hpp"
#include "write_a_node/model/verdict.hpp"

namespace microsims::write_a_node_sim {
namespace {

constexpr std::size_t most_logged = 200;

constexpr std::size_t most_types = 24, longest_type = 24;

void note_fault(const workload::Fault& fault, bool begins, Record& record, Milliseconds at) {
  // The marks for the start and the end of each workload::Fault::Kind.
  constexpr const char* ids[][2] = {{"losing", "reliable"},   {"cut", "healed"},
                                    {"crashed", "restarted"}, {"link-cut", "link-healed"},
                                    {"late", "on-time"},      {"skewed", nullptr},
                                    {"crashed", nullptr}};
  const char* id = ids[fault.kind][begins ? 0 : 1];
  if (!id) return;
  const bool has_lane =
      fault.kind == workload::Fault::restart || fault.kind >= workload::Fault::skew;
  record.mark(at, begins ? MarkKind::cut : MarkKind::heal, id, fault_words(fault, begins),
              has_lane ? static_cast<int>(fault.nodes.front()) : nobody);
}

std::size_t kind_of(const RecordedRun& recorded, const workload::Message& message,
                    const std::vector<std::string>& types) {
  if (recorded.folds_clients &&
      (recorded.run.is_client(message.from) || recorded.run.is_client(message.to)))
    return static_cast<std::size_t>(Traffic::unrelated);
  const auto type =
      std::find(types.begin(), types.end(), clipped(message.body.type(), longest_type));
  const Traffic traffic = recorded.run.is_client(message.from) ? Traffic::request
                          : recorded.run.is_client(message.to) ? Traffic::answer
                          : recorded.is_dimmed(message.id)     ? Traffic::unrelated
                          : type == types.end()                ? Traffic::between_nodes
                                                               : Traffic::first_type;
  return static_cast<std::size_t>(traffic) +
         (traffic == Traffic::first_type ? static_cast<std::size_t>(type - types.begin()) : 0);
}

}  // namespace

RecordedRun::RecordedRun(Run finished, workload::Scenario played)
    : run(std::move(finished)),
      scenario(std::move(played)),
      explanation(workload::explain_failure(run)) {
  bool linearizable = false, sequential = false;
  const auto add = [&](Time at, Event::Kind kind, std::size_t index) {
    if (at <= run.ended_at) events.push_back({at, kind, index});
  };
  for (std::size_t i = 0; i < run.faults.size(); ++i) {
    add(run.faults[i].from, Event::fault_begins, i);
    add(run.faults[i].until, Event::fault_ends, i);
  }
  for (std::size_t i = 0; i < run.messages.size(); ++i) {
    const workload::Message& message = run.messages[i];
    if (message.setup && run.verdict.kind != Verdict::no_setup) continue;
    if (run.is_service(message.to)) (message.sequential ? sequential : linearizable) = true;
    folds_clients |=
        run.is_node(message.from) && !run.is_client(message.to) && !is_dimmed(message.id);
    add(message.copy_of ? message.copied_at : message.sent_at, Event::sent, i);
    add(message.lost() ? message.lost_at : message.arrives_at, Event::ended, i);
  }
  uses_service = linearizable || sequential;
  service_name = !sequential    ? "lin-kv"
                 : linearizable ? phrase({"lin-kv", ", ", "seq-kv"})
                                : "seq-kv";
  for (std::size_t i = 0; i < std::min(run.log.size(), most_logged); ++i) {
    add(run.log[i].at, Event::logged, i);
  }
  for (std::size_t i = 0; i < run.operations.size(); ++i) {
    if (run.operations[i].answer) add(run.operations[i].ended_at, Event::answered, i);
  }
  add(run.verdict.at, Event::judged, 0);
  std::sort(events.begin(), events.end(), [](const Event& a, const Event& b) {
    return std::tie(a.at, a.kind, a.index) < std::tie(b.at, b.kind, b.index);
  });
}

const workload::NodeState* RecordedRun::state_at(NodeId node, Time at) const {
  auto state = std::partition_point(run.states.begin(), run.states.end(),
                                    [at](const workload::NodeState& s) { return s.at <= at; });
  while (state != run.states.begin()) {
    if ((--state)->node == node) return &*state;
  }
  return nullptr;
}

std::size_t RecordedRun::first_after(Time at) const {
  const auto later = std::partition_point(events.begin(), events.end(),
                                          [at](const Event& event) { return event.at <= at; });
  return static_cast<std::size_t>(later - events.begin());
}

void RecordedRun::add_types_to(std::vector<std::string>& types) const {
  for (const workload::Message& message : run.messages) {
    if (run.is_client(message.from) || run.is_client(message.to) || types.size() == most_types)
      continue;
    std::string type = clipped(message.body.type(), longest_type);
    if (std::find(types.begin(), types.end(), type) == types.end())
      types.push_back(std::move(type));
  }
}

void RecordedRun::note(const Event& event, Record& record, Milliseconds origin,
                       MessageNumber earlier, const std::vector<std::string>& types) const {
  const auto in_record = [origin](Time at) { return origin + Milliseconds{whole_ms(at)}; };
  const auto number = [earlier](workload::MessageId id) {
    return earlier + static_cast<MessageNumber>(id);
  };
  const Milliseconds at = in_record(event.at);
  switch (event.kind) {
    case Event::fault_begins:
    case Event::fault_ends:
      return note_fault(run.faults[event.index], event.kind == Event::fault_begins, record, at);
    case Event::sent: {
      const workload::Message& message = run.messages[event.index];
      record.send({.number = number(message.id),
                   .from = static_cast<int>(message.from),
                   .to = static_cast<int>(message.to),
                   .kind = static_cast<std::uint8_t>(kind_of(*this, message, types)),
                   .sent = in_record(message.sent_at),
                   .due = in_record(message.arrives_at),
                   .copy_of = message.copy_of ? number(message.copy_of) : 0});
      return;
    }
    case Event::ended: {
      const workload::Message& message = run.messages[event.index];
      return record.end(number(message.id), message.lost() ? Delivery::lost : Delivery::arrived,
                        at);
    }
    case Event::logged: {
      const workload::LogLine& line = run.log[event.index];
      return record.mark(
          at, MarkKind::act, "logged",
          fill(texts::mark_logged, {{"node", line.node + 1}, {"text", shortened(line.text)}}),
          static_cast<int>(line.node));
    }
    case Event::answered: {
      const Operation& operation = run.operations[event.index];
      return record.mark(
          at, operation.kind == Operation::read ? MarkKind::read : MarkKind::write, "answered",
          fill(texts::mark_answered,
               {{"client", operation.client}, {"answer", shortened(row_of(operation))}}),
          static_cast<int>(run.settings.nodes + operation.node));
    }
    case Event::judged:
      if (run.verdict.passed()) {
        return record.mark(at, MarkKind::settled, "judged", texts::mark_passed);
      }
      return record.mark(at, MarkKind::lost, "judged", title_of(run.verdict),
                         static_cast<int>(run.verdict.node));
  }
}

}  // namespace microsims::write_a_node_sim
