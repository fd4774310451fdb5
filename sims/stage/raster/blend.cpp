#include "stage/raster/blend.hpp"

#include <cstring>
#include <span>

namespace microsims {
namespace {

constexpr std::uint32_t even_bytes_mask = 0x00ff00ff, rounding_bias = 0x00800080;

// Computes (destination * (255 - opacity) + color * opacity) / 255, rounded, for all four bytes.
// Bytes 0 and 2 (`even`) share one multiplication, and so do bytes 1 and 3 (`odd`).
std::uint32_t blend_over(std::uint32_t destination, std::uint32_t color, std::uint32_t opacity) {
  const std::uint32_t transparency = 255 - opacity;
  std::uint32_t even = (destination & even_bytes_mask) * transparency +
                       (color & even_bytes_mask) * opacity + rounding_bias;
  std::uint32_t odd = (destination >> 8 & even_bytes_mask) * transparency +
                      (color >> 8 & even_bytes_mask) * opacity + rounding_bias;
  even = (even + (even >> 8 & even_bytes_mask)) >> 8 & even_bytes_mask;
  odd = (odd + (odd >> 8 & even_bytes_mask)) & ~even_bytes_mask;
  return even | odd;
}

// a * b / 255, rounded.
std::uint32_t multiply_255(std::uint32_t a, std::uint32_t b) {
  const std::uint32_t product = a * b + 128;
  return (product + (product >> 8)) >> 8;
}

// Interpolates between two adjacent texels. `fraction` and the result are scaled by 256.
int lerp_texels(const std::uint8_t* texels, int fraction) {
  return texels[0] * (256 - fraction) + texels[1] * fraction;
}

unsigned texel_pair(const std::uint8_t* texels) {
  std::uint16_t pair = 0;
  std::memcpy(&pair, texels, sizeof pair);
  return pair;
}

// Counts the pixels, at most `limit`, that sample only texels equal to the first one. `upper` and
// `lower` are two rows of texels. `column` must increase, and the first pixel must qualify.
int uniform_pixels(const std::uint8_t* upper, const std::uint8_t* lower, FixedRamp column,
                   int limit) {
  const auto eight_at = [](const std::uint8_t* texels) {
    std::uint64_t eight = 0;
    std::memcpy(&eight, texels, sizeof eight);
    return eight;
  };
  // A pixel also samples the texel to its right.
  const int first = column.value >> 16, end = (column.after(limit - 1).value >> 16) + 2;
  const std::uint8_t same = upper[first];
  const std::uint64_t all_same = same * 0x0101010101010101u;
  int at = first + 2;
  while (at + 8 <= end && eight_at(upper + at) == all_same && eight_at(lower + at) == all_same)
    at += 8;
  while (at < end && upper[at] == same && lower[at] == same) ++at;
  return at == end ? limit : (((at - 1) << 16) - 1 - column.value) / column.step + 1;
}

// `color` must be opaque, and `count` at least 1.
void fill_row(std::uint32_t* pixels, int count, ImU32 color, std::uint32_t opacity) {
  if (opacity == 255) {
    const std::uint64_t two = color * 0x100000001u;
    for (int i = 0; i + 1 < count; i += 2) std::memcpy(pixels + i, &two, sizeof two);
    pixels[count - 1] = color;
    return;
  }
  // The pieces have flat colors, so most pixels blend to the same result as the one before.
  std::uint32_t before = ~*pixels, after = 0;
  for (std::uint32_t& pixel : std::span{pixels, static_cast<std::size_t>(count)}) {
    if (pixel != before) after = blend_over(before = pixel, color, opacity);
    pixel = after;
  }
}

}  // namespace

void fill_box(Bitmap& picture, const PixelBox& box, ImU32 color) {
  // WebAssembly stores one pixel at a time, so copying the row above is faster unless it is short.
  constexpr int min_copied_pixels = 24;
  const std::uint32_t opacity = color >> IM_COL32_A_SHIFT;
  const int width = box.right - box.left;
  for (int y = box.top; y < box.bottom; ++y) {
    std::uint32_t* pixels = picture.row(y) + box.left;
    if (opacity < 255 || y == box.top || width < min_copied_pixels) {
      fill_row(pixels, width, color | IM_COL32_A_MASK, opacity);
    } else {
      std::memcpy(pixels, pixels - picture.width, sizeof color * width);
    }
  }
}

void blend_gradient_row(std::uint32_t* pixels, int count, ImU32 color, const FixedRamp& opacity) {
  color |= IM_COL32_A_MASK;
  int value = opacity.value + 32768;  // adds 0.5, so that the shift below rounds to nearest
  for (int i = 0; i < count; ++i, value += opacity.step) {
    const auto alpha = static_cast<std::uint32_t>(std::clamp(value >> 16, 0, 255));
    pixels[i] = blend_over(pixels[i], color, alpha);
  }
}

void blend_textured_row(std::uint32_t* pixels, int count, ImU32 color, const ImTextureData& atlas,
                        const FixedRamp& column, int row) {
  constexpr int half = 128;  // rounds coordinates to the nearest 1/256, hiding float error
  // A short row, as in a glyph, has no runs that are worth looking for.
  const bool has_runs = count > 16 && column.step > 0;
  const std::uint32_t opacity = color >> IM_COL32_A_SHIFT;
  color |= IM_COL32_A_MASK;
  const int row_fraction = (row + half) >> 8 & 255;
  // A glyph at the top of the atlas samples row -1. That wraps around to the last row, which is
  // blank because ImGui pads every glyph below. The height is a power of two.
  const auto row_at = [&](int y) { return atlas.Pixels + (y & (atlas.Height - 1)) * atlas.Width; };
  const int upper_row = (row + half) >> 16;
  const std::uint8_t* texels = row_at(upper_row);
  int value = column.value + half;
  const std::ptrdiff_t to_next_row = row_fraction ? row_at(upper_row + 1) - texels : 0;
  for (int i = 0; i < count; ++i, value += column.step) {
    const std::uint8_t* at = texels + (value >> 16);
    // Most pixels are well inside or outside the shape, where there is nothing to interpolate.
    const unsigned upper = texel_pair(at), lower = texel_pair(at + to_next_row);
    if ((upper | lower) == 0 || (upper & lower) == 0xffff) {
      const int run =
          has_runs ? uniform_pixels(texels, texels + to_next_row, {value, column.step}, count - i)
                   : 1;
      if (upper) fill_row(pixels + i, run, color, opacity);
      i += run - 1;
      value += (run - 1) * column.step;
      continue;
    }
    const int fraction = value >> 8 & 255;
    int coverage = lerp_texels(at, fraction);
    if (row_fraction)
      coverage = (coverage * (256 - row_fraction) +
                  lerp_texels(at + to_next_row, fraction) * row_fraction) >>
                 8;
    const std::uint32_t alpha =
        multiply_255(static_cast<std::uint32_t>(coverage + 128) >> 8, opacity);
    if (alpha) pixels[i] = alpha == 255 ? color : blend_over(pixels[i], color, alpha);
  }
}

}  // namespace microsims
