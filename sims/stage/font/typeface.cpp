#include "stage/font/typeface.hpp"

namespace microsims {
namespace {

// An outline is stored as a list of drawing steps, each with one operator byte. See
// cmake/font/pack.mjs for the format.

// A glyph starts with this byte if each weight has its own list of steps.
constexpr int has_separate_outlines = 64;
// The top two bits of an operator byte. `closing` is a curve back to the start of the contour.
enum StepKind { line, curve, contour, closing };

int read_uint16(const std::uint8_t* at) {
  return at[0] | at[1] << 8;
}

// Reads signed integers. Each takes one byte, or is the byte -128 followed by a big-endian int16.
class VarintReader {
 public:
  explicit VarintReader(const std::uint8_t* at) : at_(at) {}

  int next() {
    const auto next_signed_byte = [this] { return (*at_++ ^ 128) - 128; };
    const int low = next_signed_byte();
    if (low != -128) return low;
    const int high = next_signed_byte();
    return high * 256 + *at_++;
  }

 private:
  const std::uint8_t* at_;
};

// A step's three points as x1, y1, x2, y2, x3, y3, each relative to the previous point.
using Deltas = std::array<int, 6>;

// Builds an outline from drawing steps.
class Pen {
 public:
  explicit Pen(Outline& outline) : outline_(outline) {}

  void step(int kind, const Deltas& deltas) {
    const OutlinePoint first = offset_by(at_, deltas[0], deltas[1]);
    const OutlinePoint second = offset_by(first, deltas[2], deltas[3]);
    const OutlinePoint end = kind == closing ? start_ : offset_by(second, deltas[4], deltas[5]);
    if (kind == contour) {
      close();
      start_ = at_ = offset_by(at_, deltas[4], deltas[5]);
    } else if (kind == line) {
      line_to(end);
    } else {
      outline_.push_back({at_, first, second, end});
      at_ = end;
    }
  }

  void close() {
    if (!(at_ == start_)) line_to(start_);
  }

 private:
  static OutlinePoint offset_by(OutlinePoint from, int x, int y) {
    return {from.x + static_cast<float>(x), from.y + static_cast<float>(y)};
  }

  void line_to(OutlinePoint end) {
    const float x = (end.x - at_.x) / 3, y = (end.y - at_.y) / 3;
    outline_.push_back({at_, {at_.x + x, at_.y + y}, {end.x - x, end.y - y}, end});
    at_ = end;
  }

  Outline& outline_;
  OutlinePoint at_, start_;  // the current point, and the start of the current contour
};

struct OutlineReader {
  const std::uint8_t* operators;
  // The steps' deltas, and how much the semibold deltas differ from the regular ones.
  VarintReader values, differences;

  // Scratch buffers reused for every glyph, so that each outline is allocated once at its final
  // size.
  std::array<Outline, 2> scratch{};

  void read(Glyph& glyph) {
    for (Outline& outline : scratch) outline.clear();
    if (*operators == has_separate_outlines) {
      ++operators;
      for (Outline& outline : scratch) read(outline, nullptr);
    } else {
      read(scratch[0], &scratch[1]);
    }
    glyph.outlines = scratch;
  }

  void read(Outline& outline, Outline* bold_outline) {
    Pen pen{outline}, bold_pen{bold_outline ? *bold_outline : outline};
    while (const int step = *operators++) {
      Deltas deltas{}, bold_deltas{};
      for (int i = 0; i < 6; ++i) {
        // The low six bits say which deltas are stored. The others are 0.
        if (!(step >> i & 1)) continue;
        deltas[i] = values.next();
        if (bold_outline) bold_deltas[i] = deltas[i] + differences.next();
      }
      pen.step(step >> 6, deltas);
      if (bold_outline) bold_pen.step(step >> 6, bold_deltas);
    }
    pen.close();
    if (bold_outline) bold_pen.close();
  }
};

}  // namespace

Typeface read_typeface(const std::uint8_t* bytes) {
  Typeface face;
  face.units_per_em = static_cast<float>(read_uint16(bytes));
  face.ascender = static_cast<float>(read_uint16(bytes + 2));
  face.descender = static_cast<float>(read_uint16(bytes + 4));
  face.glyphs.resize(static_cast<std::size_t>(read_uint16(bytes + 6)));
  VarintReader numbers{bytes + 14};
  int character = 0;
  for (Glyph& glyph : face.glyphs) {
    glyph.character = static_cast<char16_t>(character += numbers.next());
  }
  for (Glyph& glyph : face.glyphs) {
    glyph.advances[0] = static_cast<float>(numbers.next()) / 2;
  }
  for (Glyph& glyph : face.glyphs) {
    glyph.advances[1] = glyph.advances[0] + static_cast<float>(numbers.next()) / 2;
  }
  OutlineReader outline_reader{bytes + read_uint16(bytes + 8),
                               VarintReader{bytes + read_uint16(bytes + 10)},
                               VarintReader{bytes + read_uint16(bytes + 12)}};
  for (Glyph& glyph : face.glyphs) outline_reader.read(glyph);
  return face;
}

}  // namespace microsims
