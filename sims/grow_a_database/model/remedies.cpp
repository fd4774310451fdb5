#include "grow_a_database/model/remedies.hpp"

#include <algorithm>
#include <type_traits>

#include "grow_a_database/text_lists.hpp"

namespace microsims {

using distributed::growth::Setup;

namespace {

constexpr std::uint32_t small_pool = 20;

// Calls `use` with the member of a Setup that the remedy changes.
template <typename AnySetup, typename Use>
auto use_part(AnySetup& setup, Remedy remedy, Use use) {
  switch (remedy) {
    case Remedy::index:
      return use(setup.index);
    case Remedy::pool:
      return use(setup.connections);
    case Remedy::column:
      return use(setup.copied_column);
    case Remedy::cache:
      return use(setup.cache);
    case Remedy::machine:
      return use(setup.cores);
    case Remedy::replica:
      return use(setup.replicas);
    case Remedy::quorum:
      return use(setup.majority);
    case Remedy::shards:
      return use(setup.shards);
    case Remedy::region:
      break;
  }
  return use(setup.second_region);
}

Setup set(Setup setup, Remedy remedy, std::uint32_t amount) {
  if (remedy == Remedy::pool) amount = amount > 0 ? small_pool : Setup{}.connections;
  use_part(setup, remedy, [amount](auto& part) {
    part = static_cast<std::remove_reference_t<decltype(part)>>(amount);
  });
  // A second region needs at least one replica.
  if (remedy == Remedy::replica && setup.second_region) setup.replicas = std::max(amount, 1u);
  if (setup.replicas == 0) setup.second_region = false;
  return setup;
}

}  // namespace

Text remedy_name(Remedy remedy) {
  return grow_a_database_texts::remedies[static_cast<int>(remedy)].label;
}

bool is_counted(Remedy remedy) {
  return remedy == Remedy::machine || remedy == Remedy::replica || remedy == Remedy::shards;
}

std::string control_id(Remedy remedy, bool undo) {
  const char* verb = !is_counted(remedy) ? "toggle-" : undo ? "remove-" : "add-";
  return phrase({verb, id_of(grow_a_database_texts::remedies, remedy)});
}

std::uint32_t amount_of(const Setup& setup, Remedy remedy) {
  if (remedy == Remedy::pool) return setup.connections <= small_pool;
  return use_part(setup, remedy, [](auto part) { return std::uint32_t{part}; });
}

bool is_in_use(const Setup& setup, Remedy remedy) {
  return amount_of(setup, remedy) > amount_of(Setup{}, remedy);
}

Setup with(const Setup& setup, Remedy remedy, bool undo) {
  const std::uint32_t now = amount_of(setup, remedy);
  const auto doubled = [&](std::uint32_t least, std::uint32_t most) {
    return std::clamp(undo ? now / 2 : 2 * now, least, most);
  };
  switch (remedy) {
    case Remedy::machine:
      return set(setup, remedy, doubled(4, 64));
    case Remedy::shards:
      return set(setup, remedy, doubled(1, 32));
    case Remedy::replica:
      return set(setup, remedy, undo ? std::max(now, 1u) - 1 : std::min(now + 1, 8u));
    default:
      return set(setup, remedy, !undo);
  }
}

}  // namespace microsims
