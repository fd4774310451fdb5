#include "stage/raster/frame_diff.hpp"

#include <utility>

namespace microsims {

void FrameDiff::update(const DrawContext& context, const PixelBox& picture) {
  previous_.swap(primitives_);
  primitives_.clear();
  differences_.clear();
  unmatched_ = 0;
  index_previous();
  for (const ImDrawCmd& command : context.draw_list().CmdBuffer) {
    for (PrimitiveReader reader{context, command, picture}; !reader.is_done();) {
      // Nearly every primitive is the one that came next in the previous frame.
      if (unmatched_ < previous_.size() && reader.take_if_same(previous_[unmatched_])) {
        primitives_.push_back(previous_[unmatched_++]);
        continue;
      }
      const Primitive primitive = reader.take();
      if (primitive.box().empty()) continue;
      primitives_.push_back(primitive);
      match(primitive);
    }
  }
  remove_until(previous_.size());
}

void FrameDiff::index_previous() {
  const std::size_t count = previous_.size();
  first_in_bucket_.assign(count / 2 + 1, count);
  next_in_bucket_.resize(count);
  for (std::size_t i = count; i-- > 0;)
    next_in_bucket_[i] = std::exchange(bucket_of(previous_[i]), i);
}

std::size_t& FrameDiff::bucket_of(const Primitive& primitive) {
  return first_in_bucket_[static_cast<std::uint32_t>(primitive.hash) % first_in_bucket_.size()];
}

// Looks for the primitive in the rest of the previous frame. If it is there, those before it are gone.
void FrameDiff::match(const Primitive& primitive) {
  // Unlinking what has been passed keeps the search short even among many equal primitives.
  std::size_t& first = bucket_of(primitive);
  while (first < unmatched_) first = next_in_bucket_[first];
  for (std::size_t i = first; i < previous_.size(); i = next_in_bucket_[i]) {
    if (previous_[i].hash != primitive.hash) continue;
    remove_until(i);
    ++unmatched_;
    return;
  }
  differences_.push_back(primitive.box());
}

void FrameDiff::remove_until(std::size_t end) {
  for (; unmatched_ < end; ++unmatched_) differences_.push_back(previous_[unmatched_].box());
}

}  // namespace microsims
