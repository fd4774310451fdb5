#include "replication/baseball.hpp"

#include <catch2/catch_test_macros.hpp>
#include <set>
#include <string>

#include "history/eventual.hpp"
#include "history/guarantees.hpp"
#include "history/linearizability.hpp"
#include "history/sequential.hpp"

using namespace distributed;
using namespace distributed::history;
using replication::BaseballReader;

namespace {

using Scores = std::set<std::string>;

std::string text(std::size_t visitors, std::size_t home) {
  return std::to_string(visitors) + '-' + std::to_string(home);
}

// The scores in the paper's table, for 2-5 in the middle of the seventh inning.
Scores published(BaseballReader reader) {
  switch (reader) {
    case BaseballReader::strong:
    case BaseballReader::read_my_writes:
      return {"2-5"};
    case BaseballReader::consistent_prefix:
      return {"0-0", "0-1", "1-1", "1-2", "1-3", "2-3", "2-4", "2-5"};
    case BaseballReader::bounded_staleness:
      return {"2-3", "2-4", "2-5"};
    case BaseballReader::monotonic_reads:
      return {"1-3", "1-4", "1-5", "2-3", "2-4", "2-5"};
    default:
      return {"0-0", "0-1", "0-2", "0-3", "0-4", "0-5", "1-0", "1-1", "1-2",
              "1-3", "1-4", "1-5", "2-0", "2-1", "2-2", "2-3", "2-4", "2-5"};
  }
}

// Runs of the visitors are values of register 0, those of the home team of register 1; a minute each
// half of an inning.
const History game{{0, Operation::write, 1, 1, 19, 20},  {0, Operation::write, 0, 1, 49, 50},
                   {0, Operation::write, 1, 2, 59, 60},  {0, Operation::write, 1, 3, 79, 80},
                   {0, Operation::write, 0, 2, 89, 90},  {0, Operation::write, 1, 4, 114, 115},
                   {0, Operation::write, 1, 5, 118, 119}};

// What the checkers let a reader see.
bool allowed(BaseballReader reader, std::uint32_t visitors, std::uint32_t home) {
  const std::uint32_t who = reader == BaseballReader::read_my_writes ? 0 : 1;
  History history = game;
  if (reader == BaseballReader::monotonic_reads) {
    history.push_back({who, Operation::read, 0, 1, 82, 83});
    history.push_back({who, Operation::read, 1, 3, 82, 83});
  }
  history.push_back({who, Operation::read, 0, visitors, 130, 131});
  history.push_back({who, Operation::read, 1, home, 130, 131});
  switch (reader) {
    case BaseballReader::strong:
      return is_linearizable(history);
    case BaseballReader::consistent_prefix:
      return has_consistent_prefix(history);
    case BaseballReader::bounded_staleness:
      return has_bounded_staleness(history, 20);
    case BaseballReader::monotonic_reads:
      return has_monotonic_reads(history);
    case BaseballReader::read_my_writes:
      return has_read_your_writes(history);
    default:
      return is_eventually_consistent(history);
  }
}

}  // namespace

TEST_CASE("Readers of a baseball score see what is published, by the checkers and by a store",
          "[replication]") {
  for (int reader = 0; reader < 6; ++reader) {
    const auto who = static_cast<BaseballReader>(reader);
    const auto read = replication::read_scores(who, 4000, Generator{7});
    Scores by_judges, by_store;
    for (std::uint32_t visitors = 0; visitors <= 2; ++visitors) {
      for (std::uint32_t home = 0; home <= 5; ++home) {
        if (allowed(who, visitors, home)) by_judges.insert(text(visitors, home));
        if (read[replication::score_index(visitors, home)] > 0) {
          by_store.insert(text(visitors, home));
        }
      }
    }
    INFO("reader " << reader);
    CHECK(by_judges == published(who));
    CHECK(by_store == published(who));
  }
}
