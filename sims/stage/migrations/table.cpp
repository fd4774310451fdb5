// What has changed since links were stored. Each function takes one sim's links past one release.
//
// A link from Share spells out every setting that its sim had. That tells it from a handwritten one, which
// gets today's defaults.

#include "stage/migrations/table.hpp"

#include "stage/text/text.hpp"

namespace microsims {
namespace {

void write_a_node(StoredLink& link) {
  link.retire("rules");
}

constexpr Migration all_migrations[] = {
    {"write-a-node", "2", write_a_node},
};

}  // namespace

std::span<const Migration> migrations() {
  return all_migrations;
}

}  // namespace microsims
