#pragma once
// Strings from texts.json that the code looks up by index.

#include "consistency_levels/texts.hpp"

namespace microsims::consistency_levels_texts {

constexpr Text readers[] = {reader_strong,  reader_eventual,  reader_prefix,
                            reader_bounded, reader_monotonic, reader_own_writes};
constexpr Text people[] = {ann, ben, cleo};

}  // namespace microsims::consistency_levels_texts
