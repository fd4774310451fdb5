#include "election/message.hpp"

#include <array>

#include "text/phrase.hpp"

namespace distributed::election {

std::string_view name_of(ElectionMessage::Kind kind) {
  constexpr std::array names{"pre-vote-request", "pre-vote",  "vote-request", "vote",
                             "refusal",          "heartbeat", "append",       "ack",
                             "election",         "answer",    "coordinator"};
  return names.at(static_cast<std::size_t>(kind));
}

std::string describe(const ElectionMessage& message) {
  std::string text = phrase({name_of(message.kind), ", term ", message.term});
  if (message.kind == ElectionMessage::Kind::append) {
    append(text, {", entries ", message.log.index + 1, " to ", message.log.index + message.count});
  } else if (message.kind == ElectionMessage::Kind::ack) {
    append(text, {message.taken ? ", has entry " : ", retry after entry ", message.log.index});
  }
  return text;
}

}  // namespace distributed::election
