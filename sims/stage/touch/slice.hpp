#pragma once
// Strokes, which cut links and drop envelopes.

#include "stage/touch/outcome.hpp"

namespace microsims::touch {

/// Whether the stroke in progress has crossed the path of the thing with this key, in this frame or
/// an earlier one.
bool is_sliced(const Canvas& canvas, const std::string& key, std::span<const ImVec2> path);

}  // namespace microsims::touch
