#include "workload/store.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "changed.hpp"

namespace workload_test {

TEST_CASE("The service lin-kv reads, writes, and compares and sets", "[workload]") {
  Store store;
  const Body read = Body::of("read").with("key", 1);
  const Body cas = Body::of("cas").with("key", 1).with("from", 5).with("to", 6);
  CHECK(store.answer(read).number("code") == 20);
  CHECK(store.answer(cas).number("code") == 20);
  CHECK(store.answer(cas.with("create_if_not_exists", "true")).type() == "cas_ok");
  CHECK(store.answer(cas.with("create_if_not_exists", "true")).number("code") == 22);
  CHECK(store.answer(Body::of("write").with("key", 1).with("value", 5)).type() == "write_ok");
  CHECK(store.answer(cas).type() == "cas_ok");
  CHECK(store.answer(read.with("msg_id", 3)).json ==
        R"({"type":"read_ok","value":6,"in_reply_to":3})");
  CHECK(store.answer(Body::of("read").with("key", "\"1\"")).number("code") == 20);
  CHECK(store.answer(Body::of("write").with("key", 1)).number("code") == 12);
  CHECK(store.answer(Body::of("delete")).number("code") == 10);
}

TEST_CASE("Nodes that pass requests on to lin-kv are a register under all faults", "[workload]") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const Run run = run_changed(
        {Workload::lin_kv, 3, 40, milliseconds(100), milliseconds(80), true, true, true, seed},
        [](const Call& call, Effects& effects) {
          if (call.kind != Call::message || call.src == "c0") return;
          if (call.src == "lin-kv") {
            // The id says which client asked, and under which id.
            const std::int64_t id = *call.body->number("in_reply_to");
            Body answer = *call.body;
            answer.members.back().json = std::to_string(id % 100);
            effects.sent = {{'c' + std::to_string(id / 100), answer}};
            return;
          }
          Body request = *call.body;
          request.members.back().json =
              std::to_string(*whole_number(call.src.substr(1)) * 100 + *request.number("msg_id"));
          effects.sent = {{"lin-kv", request}};
        });
    CHECK(run.verdict.passed());
    for (const Operation& operation : run.operations) {
      const auto interrupts = [&](const Fault& fault) {
        return fault.kind == Fault::restart && fault.nodes[0] == operation.node &&
               operation.called_at <= fault.from &&
               fault.from <= operation.called_at + 2 * (run.settings.delay + run.settings.jitter);
      };
      if (operation.outcome == Operation::unknown)
        CHECK(std::ranges::any_of(run.faults, interrupts));
    }  // one for each restart
    CHECK(run.figures.per_operation == 2);
    CHECK(run.figures.median >= milliseconds(200));
    CHECK(run.figures.slowest <= milliseconds(360));
  }
}

}  // namespace workload_test
