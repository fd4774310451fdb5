#pragma once
// Sentences of texts.json that the code selects by an enum or shows in a row.

#include "clocks_and_order/texts.hpp"

namespace microsims::clocks_and_order_texts {

constexpr Text editors[] = {editor_1, editor_2, editor_3};
constexpr Text headlines[] = {headline_1, headline_2, headline_3, headline_4,
                              headline_5, headline_6, headline_7, headline_8};
constexpr Text stamp_heads[] = {wall, study_lamport, study_vector, study_hybrid, study_truetime};
constexpr Text study_columns[] = {study_column_reversed, study_column_told, study_column_lost,
                                  study_column_here, study_column_bytes};

}  // namespace microsims::clocks_and_order_texts
