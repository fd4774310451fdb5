#pragma once
// Sentences of texts.json that the code selects by an enum or shows in a row.

#include "consistency_levels/texts.hpp"

namespace microsims::consistency_levels_texts {

constexpr Text readers[] = {reader_strong,  reader_eventual,  reader_prefix,
                            reader_bounded, reader_monotonic, reader_own_writes};
constexpr Text people[] = {ann, ben, cleo};
constexpr Text posts[] = {post_won, post_party, post_keys, post_found, post_lunch};
constexpr Text promises[] = {promise_own, promise_forward, promise_newest};
constexpr Text short_promises[] = {promise_own_short, promise_forward_short, promise_newest_short};
constexpr Text breaches[] = {breach_own, breach_forward, breach_newest};
constexpr Text short_breaches[] = {breach_own_short, breach_forward_short, breach_newest_short};

}  // namespace microsims::consistency_levels_texts
