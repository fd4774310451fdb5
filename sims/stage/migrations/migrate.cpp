#include "stage/migrations/migrate.hpp"

#include <array>

#include "stage/link/link_format.hpp"
#include "stage/migrations/table.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

using Release = std::array<int, 3>;

// Anything but three numbers, such as "2", comes before every release.
Release parse_release(std::string_view text) {
  constexpr std::size_t max_digits = 6;
  Release release{};
  for (int& number : release) {
    const std::string_view digits = take_until(text, '.');
    if (digits.empty() || digits.size() > max_digits) return {};
    for (const char digit : digits) {
      if (digit < '0' || digit > '9') return {};
      number = 10 * number + (digit - '0');
    }
  }
  return release;
}

}  // namespace

MigratedLink migrate(std::string_view sim_id, std::string_view query) {
  StoredLink link{query};
  const Release release = parse_release(link.value_of("link-version"));
  for (const Migration& migration : migrations()) {
    if (matches_any(sim_id, migration.sim_id) && release <= parse_release(migration.until))
      migration.rewrite(link);
  }

  MigratedLink migrated{link.query(), {}, {}};
  if (link.may_differ()) migrated.warnings.push_back(stage_texts::link_may_differ);
  if (release > parse_release(link_version())) migrated.warnings.push_back(stage_texts::link_newer);
  for (const StoredLink::Move& move : link.moves()) {
    if (move.is(link.retired())) migrated.retired_moves.emplace_back(move.id());
  }
  return migrated;
}

}  // namespace microsims
