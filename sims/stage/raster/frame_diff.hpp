#pragma once
// Compares each frame's primitives with those of the frame before, as diff compares lines of text.
// Primitives that both frames have in the same order paint the same pixels, so the two pictures can
// differ only under those that were added or removed. One that moved counts as both.

#include <vector>

#include "stage/raster/pieces.hpp"

namespace microsims {

class FrameDiff {
 public:
  /// Reads the next frame from the context's draw list.
  void update(const DrawContext& context, const PixelBox& picture);

  /// The frame's primitives that intersect the picture, from back to front.
  const std::vector<Primitive>& primitives() const { return primitives_; }
  /// The boxes of the primitives that were added or removed. They can overlap.
  const std::vector<PixelBox>& differences() const { return differences_; }

 private:
  void index_previous();
  std::size_t& bucket_of(const Primitive& primitive);
  void match(const Primitive& primitive);
  void remove_until(std::size_t end);

  std::vector<Primitive> primitives_;
  std::vector<Primitive> previous_;
  std::size_t unmatched_ = 0;  // the first of previous_ that is neither matched nor removed yet
  std::vector<PixelBox> differences_;
  // A hash table of positions in previous_. Each bucket is a list in ascending order, which ends
  // with previous_.size().
  std::vector<std::size_t> first_in_bucket_;
  std::vector<std::size_t> next_in_bucket_;
};

}  // namespace microsims
