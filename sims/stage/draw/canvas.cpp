#include "stage/draw/canvas.hpp"

#include <algorithm>

#include "stage/draw/easing.hpp"
#include "stage/text/figures.hpp"
#include "stage/text/script.hpp"

namespace microsims {

void Tweens::advance(float seconds) {
  moving_ = false;
  is_first_frame_ = !is_asked_;
  std::erase_if(tweens_, [](const Tween& tween) { return !tween.used; });
  for (Tween& tween : tweens_) {
    tween.used = false;
    if (tween.value == tween.to) continue;
    tween.elapsed += seconds;
    const float eased = ease_out(tween.elapsed / tween.duration);
    tween.value =
        tween.elapsed >= tween.duration ? tween.to : tween.from + (tween.to - tween.from) * eased;
    moving_ = moving_ || tween.value != tween.to;
  }
}

float Tweens::toward(std::string_view key, float target, float seconds, bool immediately) {
  // Frames usually ask for values in the same order, so start after the previous match.
  const std::size_t count = tweens_.size();
  std::size_t keys_checked = 0;
  while (keys_checked < count && tweens_[(search_start_ + keys_checked) % count].key != key)
    ++keys_checked;
  if (keys_checked == count) {
    tweens_.push_back({std::string{key}, target, target, target, 0, seconds, true});
    return target;
  }
  search_start_ = (search_start_ + keys_checked) % count + 1;
  Tween& tween = tweens_[search_start_ - 1];
  if (immediately || tween.to != target) {
    moving_ = moving_ || !immediately;
    tween.from = tween.value = immediately ? target : tween.value;
    tween.to = target;
    tween.elapsed = 0;
    tween.duration = seconds;
  }
  tween.used = true;
  return tween.value;
}

float Tweens::entrance(std::string_view key, float seconds, bool immediately) {
  is_asked_ = true;
  const auto has_key = [key](const Tween& tween) { return tween.key == key; };
  if (!is_first_frame_ && std::none_of(tweens_.begin(), tweens_.end(), has_key))
    toward(key, 0, seconds, true);
  return toward(key, 1, seconds, immediately);
}

Canvas::Canvas(const Box& region, const Theme& theme, const Fonts& fonts, DrawList& draw_list,
               Tweens& tweens, Pointer& pointer, MessageHighlight& message_highlight,
               bool reduced_motion, bool for_print)
    : region_(region),
      theme_(&theme),
      fonts_(&fonts),
      draw_list_(&draw_list),
      tweens_(&tweens),
      pointer_(&pointer),
      message_highlight_(&message_highlight),
      reduced_motion_(reduced_motion),
      for_print_(for_print),
      text_bounds_{{region.x, 0, region.width, page().height}} {}

const Disc* Canvas::disc_for(float radius) const {
  for (const Disc& disc : fonts_->discs) {
    if (disc.radius * fonts_->scale >= radius) return &disc;
  }
  return nullptr;
}

void Canvas::rounded(const Box& box, ImU32 color, float radius) const {
  if (box.width <= 0 || box.height <= 0) return;
  radius = std::min({radius, box.width / 2, box.height / 2});
  if (radius > 0) draw_rounded_ends(box, color, radius);
  draw_list().PrimReserve(6, 4);
  draw_list().PrimRect({box.x, box.y + radius}, {box.right(), box.bottom() - radius}, color);
}

void Canvas::framed(const Box& box, const Hue& hue, float radius, float thickness) const {
  // Only frames wider than this confine text. Narrower ones hold just a number or a symbol.
  constexpr float min_text_frame_width = 60;
  if (box.width > min_text_frame_width) text_bounds_.push_back(box);
  rounded(box, hue.edge, radius);
  rounded(box.inset_by(thickness), hue.fill, radius - thickness);
}

// Draws the top and bottom strips of a rounded box: the quarter-circle corners and the bands
// between them.
void Canvas::draw_rounded_ends(const Box& box, ImU32 color, float radius) const {
  const Disc* disc = disc_for(radius);
  if (!disc) disc = &fonts_->discs.back();
  // The corners extend past the box by this much, to include their antialiased edge.
  const float fringe = radius * Disc::margin / disc->radius;
  const ImFontAtlasRect place = fonts_->place_of(*disc);
  const ImVec2 disc_center_uv{(place.uv0.x + place.uv1.x) / 2, (place.uv0.y + place.uv1.y) / 2};
  draw_list().PrimReserve(36, 24);
  for (const bool is_bottom : {false, true}) {
    const float inner_y = is_bottom ? box.bottom() - radius : box.y + radius;
    const float outer_y = is_bottom ? box.bottom() + fringe : box.y - fringe;
    for (const bool is_right : {false, true}) {
      draw_list().PrimRectUV(
          {is_right ? box.right() - radius : box.x + radius, inner_y},
          {is_right ? box.right() + fringe : box.x - fringe, outer_y}, disc_center_uv,
          {is_right ? place.uv1.x : place.uv0.x, is_bottom ? place.uv1.y : place.uv0.y}, color);
    }
    draw_list().PrimRect({box.x + radius, inner_y},
                         {box.right() - radius, is_bottom ? box.bottom() : box.y}, color);
  }
}

void Canvas::disc(ImVec2 center, float radius, ImU32 color) const {
  const Disc* disc = disc_for(radius);
  if (!disc) return draw_list().AddCircleFilled(center, radius, color);
  const float half_size = radius * (disc->radius + Disc::margin) / disc->radius;
  const ImFontAtlasRect place = fonts_->place_of(*disc);
  draw_list().PrimReserve(6, 4);
  draw_list().PrimRectUV({center.x - half_size, center.y - half_size},
                         {center.x + half_size, center.y + half_size}, place.uv0, place.uv1, color);
}

void Canvas::disc(ImVec2 center, float radius, ImU32 color, ImU32 edge, float thickness) const {
  disc(center, radius + thickness / 2, edge);
  disc(center, radius - thickness / 2, color);
}

const Face& Canvas::face(TextSize size) const {
  switch (size) {
    case TextSize::small:
      return fonts_->small;
    case TextSize::small_strong:
      return fonts_->small_strong;
    case TextSize::medium:
      return fonts_->medium;
    case TextSize::medium_strong:
      return fonts_->medium_strong;
    case TextSize::strong:
      return fonts_->strong;
    case TextSize::body:
      break;
  }
  return fonts_->body;
}

float Canvas::line_height(TextSize size) const {
  return face(size).line_height();
}

float Canvas::text_width(std::string_view text, TextSize size) const {
  if (text.empty()) return 0;
  std::string localized;
  if (is_translated() || has_long_number(text)) text = localized = localize_number(text);
  return face(size).width_of(text);
}

// The width available to text at `at`, within the last of text_bounds_ that contains that point.
float Canvas::available_width(ImVec2 at, Align align) const {
  constexpr float margin = 3;
  std::size_t i = text_bounds_.size() - 1;
  while (i > 0 && !text_bounds_[i].contains(at)) --i;
  const float room_left = at.x - text_bounds_[i].x - margin,
              room_right = text_bounds_[i].right() - margin - at.x;
  return align == Align::left    ? room_right
         : align == Align::right ? room_left
                                 : 2 * std::min(room_left, room_right);
}

// The longest start of `text` that fits in `width` with an ellipsis after it.
std::string Canvas::truncated(std::string_view text, TextSize size, float width) const {
  width -= text_width("…", size);
  while (!text.empty() && (text.back() == ' ' || text_width(text, size) > width)) {
    while (text.size() > 1 && is_continuation_byte(text.back())) text.remove_suffix(1);
    text.remove_suffix(1);
  }
  return std::string{text} + "…";
}

void Canvas::text(ImVec2 at, std::string_view text, const TextStyle& style) const {
  if (text.empty()) return;
  constexpr float min_height = 14.5f;  // the line height of 12 px text
  float height = line_height(style.size);
  float min_scale = std::clamp(min_height / height, 0.75f, 1.f);
  std::string replacement;
  if (is_translated() || has_long_number(text)) text = replacement = localize_number(text);
  if (is_translated())
    min_scale = 0.6f;  // allow more shrinking, since frames are sized for English
  float width = text_width(text, style.size);
  float room = std::max(available_width(at, style.align), min_scale * width);
  if (style.max_width > 0) room = std::min(room, style.max_width);
  if (!is_translated() && room * height < std::min(min_height, height) * width - 0.5f) {
    text = replacement = truncated(text, style.size, room * height / min_height);
    width = text_width(text, style.size);
  }
  if (width > room) {
    height *= room / width;
    width = room;
  }
  if (style.align != Align::left) at.x -= style.align == Align::center ? width / 2 : width;
  at.y -= height / 2;
  const ImU32 color = style.color ? style.color : theme_->text;
  face(style.size).draw(draw_list(), at, height, color, text);
  if (explains_terms_) annotate_terms(text, {at.x, at.y, width, height}, style.size);
  // Reserve only the middle 70% of the line height, since glyphs don't fill all of it.
  occupied_areas_.push_back(
      {{at.x, at.y + 0.15f * height, width, 0.7f * height}, std::string{text}});
}

bool Canvas::is_free(const Box& box) const {
  return std::none_of(occupied_areas_.begin(), occupied_areas_.end(),
                      [&](const OccupiedArea& taken) { return taken.box.overlaps(box); });
}

std::size_t word_end(std::string_view text, std::size_t from) {
  const auto joins_next = [&](std::size_t space) {
    const char before = space > 0 ? text[space - 1] : ' ';
    return space + 1 < text.size() && text[space + 1] >= '0' && text[space + 1] <= '9' &&
           before != '.' && before != ',';
  };
  std::size_t at = text.find(' ', from);
  while (at < text.size() && joins_next(at)) at = text.find(' ', at + 1);
  const std::string_view word = text.substr(from, at - from);
  const bool has_wide = std::any_of(word.begin(), word.end(), is_cjk_lead_byte);
  return from + (has_wide ? unbreakable_length(word) : word.size());
}

std::vector<std::string_view> Canvas::wrap_lines(std::string_view text, float width,
                                                 TextSize size) const {
  return break_lines(text, [&](std::string_view line) { return text_width(line, size) <= width; });
}

float Canvas::paragraph(ImVec2 at, float width, std::string_view text,
                        const TextStyle& style) const {
  std::vector<std::string_view> lines = wrap_lines(text, width, style.size);
  const std::size_t line_count = lines.size();
  // Shrink lines to fit, since a translation may contain a word wider than the paragraph.
  TextStyle line_style = style;
  if (is_translated() && style.max_width == 0) line_style.max_width = width;
  // Balance the lines: binary search for the narrowest width that doesn't add a line.
  for (float too_narrow = width / 3; line_count > 1 && width - too_narrow > 4;) {
    const float trial_width = (too_narrow + width) / 2;
    auto narrower_lines = wrap_lines(text, trial_width, style.size);
    if (narrower_lines.size() > line_count) {
      too_narrow = trial_width;
    } else {
      width = trial_width;
      lines = std::move(narrower_lines);
    }
  }
  const float line_spacing = line_height(style.size) * 1.12f;
  for (const std::string_view line : lines) {
    this->text({at.x, at.y + line_spacing / 2}, line, line_style);
    at.y += line_spacing;
  }
  return line_spacing * static_cast<float>(lines.size());
}

float Canvas::tween(std::string_view key, float target, float seconds) const {
  return tweens_->toward(key, target, seconds, reduced_motion_);
}

bool Canvas::is_hovered(const Box& box) const {
  return pointer_->over(box);
}

bool Canvas::is_hovered(ImVec2 center, float radius) const {
  const float dx = pointer().x - center.x, dy = pointer().y - center.y;
  return pointer_->over({center.x - radius, center.y - radius, 2 * radius, 2 * radius}) &&
         dx * dx + dy * dy <= radius * radius;
}

}  // namespace microsims
