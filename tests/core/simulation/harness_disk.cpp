// A crash can fall between any two syncs, and between any two writes.

#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "simulation/harness.hpp"

namespace harness_disk_test {

using namespace distributed;
using namespace distributed::simulation;
using Catch::Matchers::ContainsSubstring;

struct Order {
  enum class Kind : std::uint8_t { transfer };
  Kind kind = Kind::transfer;
};

struct Books {
  int debits = 0;
  int credits = 0;
};

enum class Where { handler, timer, operation, recovery, client, client_recovery };
enum class How { one_write, two_writes, two_syncs, kept_reference, after_many_syncs };

// A transfer is a debit and a credit, at the server or at its client, node 1.
struct Bank : ProtocolBase<Bank, Order, node_state::None, Books> {
  Bank(Where place, How way)
      : ProtocolBase(1, 1, Latency::constant(milliseconds(5)), Generator{1}),
        where(place),
        how(way) {}

  void order() {
    if (where == Where::handler) send(1, 0, {});
    if (where == Where::client) send(0, 1, {});
    if (where == Where::timer) set_timer(0, milliseconds(1), 0);
    if (where == Where::operation && up(0)) transfer(0);
  }
  void receive(NodeId, NodeId node, const Order&) { transfer(node); }
  void timer(NodeId node, std::uint64_t) { transfer(node); }
  void on_restart(NodeId server) {
    if (where == Where::recovery) transfer(server);
  }
  void on_client_restart(NodeId client) {
    if (where == Where::client_recovery) transfer(client);
  }

  void transfer(NodeId node) {
    for (int i = 0; i < 12 && how == How::after_many_syncs; ++i) sync(node);
    Books& books = write_disk(node);
    ++books.debits;
    if (how >= How::two_syncs) sync(node);
    const bool keeps_reference = how == How::one_write || how == How::kept_reference;
    ++(keeps_reference ? books : write_disk(node)).credits;
    sync(node);
  }

  Where where;
  How how;
};

SearchResult search_bank(Where where, How how, HarnessOptions options = {}) {
  Harness harness{[=](Draw&) { return Bank{where, how}; }, std::move(options)};
  harness.operation("order", [](Bank& bank, Draw&) { bank.order(); });
  harness.always("the books balance", [](const Bank& bank) {
    return bank.disk(0).debits == bank.disk(0).credits &&
           bank.disk(1).debits == bank.disk(1).credits;
  });
  return harness.search(how == How::one_write ? 100 : 2000);
}

TEST_CASE("A crash tears a transfer that isn't one write, however the program gets to it") {
  const Where where = GENERATE(Where::handler, Where::timer, Where::operation, Where::recovery,
                               Where::client, Where::client_recovery);
  CAPTURE(where);
  CHECK(search_bank(where, How::one_write).passed());
  for (const How how :
       {How::two_writes, How::two_syncs, How::kept_reference, How::after_many_syncs}) {
    const SearchResult result = search_bank(where, how);
    INFO(result.text());
    CHECK(result.failure.value().property == "the books balance");
    CHECK_THAT(result.text(), ContainsSubstring(" is about to sync its disk"));
    if (how == How::two_writes)
      CHECK_THAT(result.text(), ContainsSubstring("only the first 1 of its 2"));
  }
}

TEST_CASE("Without torn writes, a sync is atomic, and the pass says so") {
  const SearchResult result =
      search_bank(Where::handler, How::two_writes, {.steps = 20, .without = {Fault::torn_write}});
  CHECK(result.passed());
  CHECK_THAT(result.text(), ContainsSubstring("torn writes, which the options leave out"));
}

}  // namespace harness_disk_test
