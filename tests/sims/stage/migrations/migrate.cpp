// What the migrations make of a link's text. tests/golden/links opens the results.

#include "stage/migrations/migrate.hpp"

#include <catch2/catch_test_macros.hpp>

#include "stage/link/link_format.hpp"
#include "stage/migrations/table.hpp"
#include "stage/texts.hpp"

using namespace microsims;

namespace {

std::string migrated_query(std::string_view sim, std::string_view query) {
  return migrate(sim, query).query;
}

bool is_marked_as_differing(std::string_view sim, std::string_view query) {
  return migrate(sim, query).warnings == std::vector<std::string>{stage_texts::link_may_differ};
}

}  // namespace

TEST_CASE("A link keeps whatever no migration is about", "[migrations]") {
  for (const char* query : {"", "n=5", "a=%20+&&b&do=x=%2C@1,junk,y@2&at=3&do=z@0"})
    CHECK(migrated_query("quorum-calculator", query) == query);
  for (const char* query : {"?do=duel%400%2Cadopt%3Dfalse%401", "do=duel@0%2Cadopt=false@1"})
    CHECK(migrated_query("paxos", query) == "do=duel@0,adopt=false@1");
}

TEST_CASE("A link goes through only the migrations that came after it", "[migrations]") {
  const std::string moves = "&do=preset-one@1";
  for (const std::string stored : {"n=5", "link-version=2"})
    CHECK(migrated_query("quorum-calculator", stored + moves) == stored + "&do=w=1@1,r=1@1");
  CHECK(migrated_query("paxos", "n=5" + moves) == "n=5" + moves);

  const std::string current = phrase({"link-version=", link_version(), moves});
  CHECK(migrated_query("quorum-calculator", current) == current);
  CHECK(migrate("quorum-calculator", current).warnings.empty());
  CHECK(migrate("paxos", "link-version=0.9.0").warnings.empty());
  CHECK(migrate("paxos", "link-version=100.0.0").warnings ==
        std::vector<std::string>{stage_texts::link_newer});
}

TEST_CASE("No migration is meant for the links that this build writes", "[migrations]") {
  for (const Migration& migration : migrations()) CHECK(migration.until != link_version());
}

TEST_CASE("A move keeps its meaning under the settings of its moment", "[migrations]") {
  CHECK(migrated_query("quorum-calculator", "n=3&do=preset-all@0,n=7@1,preset-quorum@2") ==
        "n=3&do=w=3@0,r=1@0,n=7@1,w=4@2,r=4@2");
  CHECK(migrated_query("leader-election", "link=3&do=cut-link=true@0,link=7@1,cut-link=true@1") ==
        "do=cut-2-3=true@0,cut-1-5=true@1");
  CHECK(migrated_query("replica-repair", "photo=0&seed=1&do=write@0,read@1,photo=2@2,write@2") ==
        "seed=1&do=photo=9@0,write@0,photo=9@1,read@1,photo=2@2,write@2");
}

TEST_CASE("Only a run that relied on a rule that is gone may differ", "[migrations]") {
  const std::string run = "&seed=1&do=node-1-down=true@0,simulate-write@0&at=2";
  const char* quorum = "quorum-calculator";
  CHECK(is_marked_as_differing(quorum, "write-anyway=false" + run));
  CHECK(
      is_marked_as_differing(quorum, "node-availability=99&link-version=2" + run));  // predates it
  CHECK_FALSE(is_marked_as_differing(quorum, "node-availability=99&write-anyway=true" + run));
  CHECK_FALSE(is_marked_as_differing(quorum, "write-anyway=false&do=simulate-write@0"));
  CHECK_FALSE(is_marked_as_differing(quorum, "node-availability=99" + run));  // handwritten
}

TEST_CASE("A move whose control is gone stays in the link", "[migrations]") {
  const MigratedLink link = migrate("sharding-strategies", "zipf=1&do=remove-shard@0,typo@1");
  CHECK(link.query == "do=remove-shard@0,typo@1");
  CHECK(link.retired_moves == std::vector<std::string>{"remove-shard"});
}

TEST_CASE("A switch that is gone is dropped only where it has today's value", "[migrations]") {
  const MigratedLink link =
      migrate("quorum-calculator", "do=write-anyway=true@0,write-anyway=false@1");
  CHECK(link.query == "do=write-anyway=false@1");
  CHECK(link.retired_moves == std::vector<std::string>{"write-anyway"});
}

TEST_CASE("A version or a retired name gives today's moves their earlier meaning", "[migrations]") {
  const char* ring = "consistent-hash-ring";
  CHECK(migrated_query(ring, "link-version=2&do=remove-node@0,add-node@1") ==
        "link-version=2&do=remove-node@0,rejoin-node@1");
  CHECK(migrated_query(ring, "do=look-up@0,remove-node@0,add-node@1") ==
        "do=remove-node@0,rejoin-node@1");
  CHECK(migrated_query("split-brain-scenario", "do=compare-rules@0,resolve-manual@1") ==
        "do=resolve-manual@1&manual-balance=625");
}

TEST_CASE("A saved scenario ends where it does today", "[migrations]") {
  const std::string scenario = "seed=1&do=add-node@0&at=";
  CHECK(migrated_query("consistent-hash-ring", scenario + "3.2&play=1") ==
        scenario + "3.6&play=1&nodes=5&keys=10&layout=hashed");
  CHECK(migrated_query("consistent-hash-ring", scenario + "3.2") == scenario + "3.2");
}
