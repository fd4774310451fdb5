// A request must succeed while other clients keep working.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "simulation/harness.hpp"

namespace harness_load_test {

using namespace distributed;
using namespace distributed::simulation;
using Catch::Matchers::ContainsSubstring;

struct Access {
  enum class Kind : std::uint8_t { read, write, reply };
  Kind kind = Kind::read;
};

enum class Readers { wait_for_writer, go_first };

// Node 0 gives its reader, node 1, a lease with each read. Node 2's write waits until that expires.
struct Cache : ProtocolBase<Cache, Access> {
  explicit Cache(Readers policy)
      : ProtocolBase(1, 2, Latency::constant(milliseconds(2)), Generator{1}), readers(policy) {}

  void read() { send(1, 0, {Access::Kind::read}); }
  void write() { send(2, 0, {Access::Kind::write}); }
  void receive(NodeId from, NodeId, const Access& access) {
    if (access.kind == Access::Kind::reply) return;
    if (access.kind == Access::Kind::write) {
      is_writer_waiting = true;
      if (!is_leased) timer(0, 0);
      return;
    }
    send(0, from, {Access::Kind::reply});
    if (is_writer_waiting && readers == Readers::wait_for_writer) return;
    is_leased = true;
    cancel_timer(0, 0);
    set_timer(0, milliseconds(100), 0);
  }
  void timer(NodeId, std::uint64_t) {
    is_leased = false;
    if (std::exchange(is_writer_waiting, false)) send(0, 2, {Access::Kind::reply});
  }
  void on_restart(NodeId) { set_timer(0, milliseconds(100), 0); }
  bool agrees() const { return !is_writer_waiting; }

  Readers readers;
  bool is_leased = false;
  bool is_writer_waiting = false;
};

SearchResult search_cache(Readers readers, bool allows_starvation) {
  Harness harness{[=](Draw&) { return Cache{readers}; },
                  {.time_to_settle = seconds(10), .allows_starvation = allows_starvation}};
  harness.operation("read", [](Cache& cache, Draw&) { cache.read(); });
  harness.operation("write", [](Cache& cache, Draw&) { cache.write(); });
  return harness.search(100);
}

TEST_CASE("A writer that readers starve fails, unless the options allow that") {
  const Failure failure = search_cache(Readers::go_first, false).failure.value();
  INFO(failure.text());
  CHECK(failure.property == "a request succeeds while other clients keep working");
  CHECK_THAT(failure.text(), ContainsSubstring("! \"write\" hasn't succeeded"));
  CHECK(std::ranges::count(failure.transcript, '\n') <= 120);

  const SearchResult fair = search_cache(Readers::wait_for_writer, false);
  CHECK(fair.passed());
  CHECK(fair.coverage.requests_under_load > 0);
  const SearchResult allowed = search_cache(Readers::go_first, true);
  CHECK(allowed.passed());
  CHECK_THAT(allowed.text(), ContainsSubstring("success under load, which the options leave out"));
}

}  // namespace harness_load_test
