#pragma once
// The remedies for a slow database. Each is an amount in a Setup.
//
//   amount_of(setup, Remedy::shards)           // 4
//   with(setup, Remedy::shards, true)          // the same setup with 2 shards

#include <cstdint>
#include <string>

#include "growth/shop.hpp"
#include "stage/text/text.hpp"

namespace microsims {

enum class Remedy { index, pool, column, cache, machine, replica, quorum, shards, region };
constexpr Remedy all_remedies[] = {Remedy::index,  Remedy::pool,    Remedy::column,
                                   Remedy::cache,  Remedy::machine, Remedy::replica,
                                   Remedy::quorum, Remedy::shards,  Remedy::region};

Text remedy_name(Remedy remedy);

/// True for cores, replicas and shards. The other remedies are either on or off.
bool is_counted(Remedy remedy);

/// The button that applies or undoes the remedy in one press: "add-cores", "remove-cores" or
/// "toggle-index".
std::string control_id(Remedy remedy, bool undo);

/// The count, or 1 or 0 for a remedy that is on or off.
std::uint32_t amount_of(const distributed::growth::Setup& setup, Remedy remedy);

/// Whether the setup has more of the remedy than a single untuned server does.
bool is_in_use(const distributed::growth::Setup& setup, Remedy remedy);

/// The setup with one step more of the remedy, or one less. Unchanged if it is at the limit.
distributed::growth::Setup with(const distributed::growth::Setup& setup, Remedy remedy, bool undo);

}  // namespace microsims
