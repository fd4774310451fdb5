#pragma once
// Localizes numbers. Code always formats numbers plainly ("12345.5"), as links and JSON require.
// They are localized only for display: as a value in fill(), as text on a canvas, in a table cell,
// or as the value of a metric or control.

#include <string>
#include <string_view>

#include "stage/text/text.hpp"

namespace microsims {

/// Whether a StringTable is in use.
bool is_translated();

/// Whether the text has four digits in a row. In English, no other text needs localizing.
bool has_long_number(std::string_view text);

/// Applies the current language's "@decimal" and "@thousands" separators to text made only of
/// numbers and symbols, such as "1.5", "$12000" or "16.7% | 1.2×". Text with letters is unchanged,
/// as is text that is already localized. Four digits are grouped only where commas separate thousands.
std::string localize_number(std::string_view text);

/// Like fill(), but doesn't localize numbers. Use it where they must appear as typed, as in ids
/// and URL parameters.
std::string fill_verbatim(Text sentence, NamedValues values);

}  // namespace microsims
