#include "stage/protocol/messages.hpp"

#include <catch2/catch_test_macros.hpp>

using namespace microsims;
using distributed::simulation::MessageId;
using distributed::simulation::Time;

namespace {

// Writes down what it is asked for.
struct Protocol {
  void drop(MessageId id) { dropped = id; }
  void delay(MessageId id, Time time) { delayed = id, by = time; }
  void duplicate(MessageId id, Time time) { copied = id, by = time; }
  MessageId dropped = 0, delayed = 0, copied = 0;
  Time by = 0;
};

}  // namespace

TEST_CASE("Numbers and instants of a protocol are translated, and back", "[messages]") {
  const RunMapping run{.first = 6, .origin = 5000us, .slow_motion = 15};
  CHECK(run.number(1) == 6);
  CHECK(run.number(3) == 8);
  for (MessageId id = 1; id < 10; ++id) CHECK(run.id(run.number(id)) == id);
  CHECK(run.at(100) == 6500us);
}

TEST_CASE("A protocol is asked for what a person does", "[messages]") {
  Protocol protocol;
  inject_fault(protocol, 7, Fault::drop, {20, 3});
  CHECK(protocol.dropped == 7);
  inject_fault(protocol, 8, Fault::delay, {20, 3});
  CHECK(protocol.delayed == 8);
  CHECK(protocol.by == 20);
  inject_fault(protocol, 9, Fault::duplicate, {20, 3});
  CHECK(protocol.copied == 9);
  CHECK(protocol.by == 3);
}
