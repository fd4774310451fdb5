#pragma once
// Sentences of texts.json that the code selects by an enum or shows in a row.

#include "replica_repair/texts.hpp"

namespace microsims::replica_repair_texts {

constexpr Text row_tips[] = {tip_newest, tip_old, tip_deleted, tip_back};

}  // namespace microsims::replica_repair_texts
