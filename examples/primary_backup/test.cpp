#include <distributed/simulation/harness.hpp>
#include <iostream>

#include "primary_backup.hpp"

int main(int argc, char** argv) {
  const bool is_fixed = argc > 1 && std::string{argv[1]} == "--fixed";
  const Reads reads = is_fixed ? Reads::confirmed : Reads::local;

  // Each seed builds a new cluster, with a random latency.
  Harness harness{[&](Draw& draw) {
    return PrimaryBackup{reads, draw.latency("latency", milliseconds(10)), draw.rng()};
  }};
  // The clients are nodes 2 and 3. One of them writes, and either one reads.
  harness.operation("write", [](auto& db, Draw& draw) { db.write(2, draw.unique()); });
  harness.operation("read", [](auto& db, Draw& draw) { db.read(draw.number("at", 2U, 3U)); });
  harness.at_rest("linearizable", [](auto& db) { return db.history.violation(); });
  const SearchResult result = harness.search(2000);
  std::cout << result.text();
  return result.passed() ? 0 : 1;
}
