#include "survey.hpp"

#include "answers.hpp"

namespace distributed::workload {

void Survey::learn(const Run& run) {
  Survey next = *this;  // a run that lacks a message throws halfway
  for (const Operation& operation : run.operations) {
    // A later error may have been passed on from another node, and be about another type of
    // message.
    next.was_unsupported_.at(operation.kind) |=
        operation.code == error_code::not_supported &&
        run.message(operation.answer).cause == operation.request;
    next.was_served_[operation.kind] |= was_served(operation);
  }
  *this = next;
}

std::vector<Operation::Kind> Survey::unhandled() const {
  std::vector<Operation::Kind> kinds;
  for (std::size_t kind = 0; kind < was_served_.size(); ++kind) {
    if (was_unsupported_[kind] && !was_served_[kind])
      kinds.push_back(static_cast<Operation::Kind>(kind));
  }
  return kinds;
}

}  // namespace distributed::workload
