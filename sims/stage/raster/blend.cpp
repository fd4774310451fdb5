#include "stage/raster/blend.hpp"

#include <bit>
#include <cstring>
#include <span>

namespace microsims {
namespace {

constexpr std::uint64_t low_bytes = 0x00ff00ff00ff00ffu;

// Gives each of a color's four bytes 16 bits, so that one multiplication scales them all.
std::uint64_t spread(std::uint64_t color) {
  return (color | color << 24) & low_bytes;
}

// Computes (destination * (255 - opacity) + color * opacity) / 255, rounded, for all four bytes.
std::uint32_t blend_over(std::uint32_t destination, std::uint32_t color, std::uint64_t opacity) {
  constexpr std::uint64_t halves = 0x0080008000800080u;
  const std::uint64_t sum =
      spread(destination) * (255 - opacity) + spread(color) * opacity + halves;
  const std::uint64_t blended = (sum + (sum >> 8 & low_bytes)) >> 8 & low_bytes;
  return static_cast<std::uint32_t>(blended | blended >> 24);
}

// a * b / 255, rounded.
std::uint32_t multiply_255(std::uint32_t a, std::uint32_t b) {
  const std::uint32_t product = a * b + 128;
  return (product + (product >> 8)) >> 8;
}

// Two adjacent texels, in the lower and the upper 16 bits.
std::uint32_t texel_pair(const std::uint8_t* texels) {
  return texels[0] | std::uint32_t{texels[1]} << 16;
}

// Counts the pixels, at most `limit`, that sample only texels equal to the first one. `upper` and
// `lower` are two rows of `width` texels. `column` must increase, and the first pixel must qualify.
int uniform_pixels(const std::uint8_t* upper, const std::uint8_t* lower, int width,
                   FixedRamp column, int limit) {
  static_assert(std::endian::native == std::endian::little);
  const auto eight_at = [](const std::uint8_t* texels) {
    std::uint64_t eight = 0;
    std::memcpy(&eight, texels, sizeof eight);
    return eight;
  };
  // A pixel also samples the texel to its right.
  const int first = column.value >> 16;
  const int end = (column.after(limit - 1).value >> 16) + 2;
  const std::uint64_t all_same = upper[first] * 0x0101010101010101u;
  int at = first + 2;
  for (const int stop = std::min(end, width - 7); at < stop; at += 8) {
    const std::uint64_t others =
        (eight_at(upper + at) ^ all_same) | (eight_at(lower + at) ^ all_same);
    if (others == 0) continue;
    at += std::countr_zero(others) / 8;
    break;
  }
  return at >= end ? limit : (((at - 1) << 16) - 1 - column.value) / column.step + 1;
}

void fill_opaque_row(std::uint32_t* pixels, int count, ImU32 color) {
  const std::uint64_t two = color * 0x100000001u;
  const auto fill_two = [two](std::uint32_t* at) { std::memcpy(at, &two, sizeof two); };
  std::uint32_t* const last = pixels + count - 1;
  for (; count >= 8; count -= 8, pixels += 8) {
    fill_two(pixels);
    fill_two(pixels + 2);
    fill_two(pixels + 4);
    fill_two(pixels + 6);
  }
  for (; pixels < last; pixels += 2) fill_two(pixels);
  *last = color;
}

}  // namespace

void fill_row(std::uint32_t* pixels, int count, ImU32 color) {
  const std::uint32_t opacity = color >> IM_COL32_A_SHIFT;
  if (opacity == 255) return fill_opaque_row(pixels, count, color);
  // The pieces have flat colors, so most pixels blend to the same result as the one before.
  std::uint32_t before = ~*pixels, after = 0;
  for (std::uint32_t& pixel : std::span{pixels, static_cast<std::size_t>(count)}) {
    if (pixel != before) after = blend_over(before = pixel, color | IM_COL32_A_MASK, opacity);
    pixel = after;
  }
}

void fill_box(Bitmap& picture, const PixelBox& box, ImU32 color) {
  // WebAssembly stores two pixels at a time, so copying the row above is faster unless it is short.
  constexpr int min_copied_pixels = 48;
  const std::uint32_t opacity = color >> IM_COL32_A_SHIFT;
  const int width = box.right - box.left;
  for (int y = box.top; y < box.bottom; ++y) {
    std::uint32_t* pixels = picture.row(y) + box.left;
    if (opacity < 255 || y == box.top || width < min_copied_pixels) {
      fill_row(pixels, width, color);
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
  const int row_fraction = (row + half) >> 8 & 255;
  // A glyph at the top of the atlas samples row -1. That wraps around to the last row, which is
  // blank because ImGui pads every glyph below. The height is a power of two.
  const auto row_at = [&](int y) { return atlas.Pixels + (y & (atlas.Height - 1)) * atlas.Width; };
  const int upper_row = (row + half) >> 16;
  const std::uint8_t* const upper_texels = row_at(upper_row);
  const std::uint8_t* const lower_texels = row_at(upper_row + (row_fraction > 0));
  const int step = column.step;
  int value = column.value + half;
  for (const std::uint32_t* const end = pixels + count; pixels != end;) {
    const std::uint32_t upper = texel_pair(upper_texels + (value >> 16));
    const std::uint32_t lower = texel_pair(lower_texels + (value >> 16));
    const std::uint32_t pair =
        upper * (256 - row_fraction) + lower * row_fraction;  // scaled by 256
    // Most pixels are well inside or outside the shape, where there is nothing to interpolate.
    if (has_runs && (pair == 0 || pair == 0xff00ff00)) {
      const int run = uniform_pixels(upper_texels, lower_texels, atlas.Width, {value, step},
                                     static_cast<int>(end - pixels));
      if (pair != 0) fill_row(pixels, run, color);
      pixels += run;
      value += run * step;
      continue;
    }
    if (pair != 0) {
      const std::uint32_t fraction = value >> 8 & 255;
      const std::uint32_t coverage =
          ((pair & 0xffff) * (256 - fraction) + (pair >> 16) * fraction + 0x8000) >> 16;
      *pixels = blend_over(*pixels, color | IM_COL32_A_MASK, multiply_255(coverage, opacity));
    }
    ++pixels;
    value += step;
  }
}

}  // namespace microsims
