// The storage panel.

#include <algorithm>

#include "coordination_service/view.hpp"
#include "stage/diagrams/kit/kit.hpp"

namespace microsims {

namespace texts = coordination_service_texts;

namespace {

// What is notable about the latest write. The title is empty if nothing is.
kit::Callout verdict_on_last_write(const Theme& theme, const CoordinationService& model) {
  const auto& writes = model.service().writes();
  if (writes.empty()) return {};
  const std::uint64_t old = writes.back().token, newer = model.service().largest_token();
  if (writes.back().accepted && model.lost_updates() > 0)
    return {texts::verdict_lost, texts::verdict_lost_detail, theme.red};
  if (!writes.back().accepted) {
    return {fill(texts::verdict_rejected, {{"old", old}, {"newer", newer}}),
            texts::verdict_rejected_detail, theme.blue};
  }
  if (old == model.late_token()) {
    return {fill(texts::verdict_late, {{"old", old}}), texts::verdict_late_detail, theme.orange};
  }
  if (model.has_retried()) return {texts::verdict_retry, texts::verdict_retry_detail, theme.green};
  return {};
}

// The stored total, and under it the state of fencing.
void draw_total(const Canvas& canvas, const Box& box, const CoordinationService& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const std::string total = model.invoice();
  const ImU32 color = model.lost_updates() > 0 ? theme.red.text : theme.text;
  const TextSize size = sizes.pick(TextSize::title, TextSize::large, TextSize::strong);
  const float y = box.y + box.height / 4 + sizes.pick(2, 0, 0);
  canvas.text({box.x, y}, sizes.is_phone() ? texts::invoice_short : texts::invoice,
              {sizes.label(), theme.text_soft, Align::left,
               box.width - canvas.text_width(total, size) - 4});
  canvas.text({box.right(), y}, total, {size, color, Align::right});
  if (canvas.has_cue("task") && !model.is_fencing()) return;
  const std::uint64_t highest = model.service().largest_token();
  const Text fencing = !model.is_fencing() ? texts::fencing_off
                       : highest == 0      ? texts::fencing_on
                       : box.width < 108   ? texts::highest_short
                                           : texts::highest_token;
  canvas.text({box.x, box.y + 0.78f * box.height}, fill(fencing, {{"token", highest}}),
              {model.is_fencing() ? sizes.label_strong() : sizes.label(),
               model.is_fencing() ? theme.green.text : theme.text_soft, Align::left, box.width});
}

// Draws as many of the latest writes as fit, and returns the last row.
Box draw_writes(const Canvas& canvas, const Box& box, float pitch,
                const CoordinationService& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const auto& writes = model.service().writes();
  const auto rows = static_cast<std::size_t>(std::max(1.f, box.height / pitch));
  Box row{box.x, box.y, box.width, pitch};
  if (writes.empty()) canvas.muted_text({row.x, row.center().y}, texts::no_total);
  const std::size_t first = writes.size() - std::min(rows, writes.size());
  for (std::size_t i = first; i < writes.size(); ++i) {
    const auto& write = writes[i];
    row.y = box.y + static_cast<float>(i - first) * pitch;
    const bool is_stored = &write == model.stored();
    const Box total{row.x, row.y + 1.5f, sizes.pick(54, 44, 42), pitch - sizes.pick(6, 3, 3)};
    const float y = total.center().y, x = total.right() + sizes.pick(10, 5, 5);
    kit::draw_pill_in(canvas, total,
                      {.text = model.total(write.token),
                       .hue = !is_stored         ? Hue{}
                              : write.overwrites ? theme.red
                                                 : theme.green,
                       .look = kit::Look::tinted,
                       .is_struck = model.is_lost(i),
                       .size = sizes.label_strong()});
    const Text note = !write.accepted    ? texts::note_refused
                      : model.is_lost(i) ? texts::note_lost
                      : write.overwrites ? texts::note_old
                                         : Text{};
    canvas.text({x, y},
                worker_label(canvas, model, write.worker, write.token,
                             box.width < (sizes.is_laptop() ? 215 : 170)),
                {sizes.label(), theme.text, Align::left,
                 row.right() - x - canvas.text_width(note, sizes.label_strong()) - 3});
    canvas.text({row.right(), y}, note, {sizes.label_strong(), theme.red.text, Align::right});
  }
  return row;
}

}  // namespace

void draw_invoice_storage(const Canvas& canvas, const Box& box, const CoordinationService& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const kit::Dim noun = kit::as_noun(canvas, "write,bad");
  kit::Callout verdict = verdict_on_last_write(theme, model);
  // A phone has no room for a callout, so the verdict goes in the title row.
  const Box in = kit::draw_panel(
      canvas, box,
      {.title = texts::store, .note = sizes.is_phone() ? verdict.title : "", .hue = verdict.hue});
  const float x = in.x + 2, width = in.width - 4;
  if (sizes.is_phone()) {
    const float left = std::min(112.f, 0.35f * width), gap = 0.06f * width;
    draw_total(canvas, {x, in.y, left, in.height}, model);
    canvas.rounded({x + left + gap / 2, box.y + 8, 1, box.height - 16}, theme.track, 0);
    const Box heading{x + left + gap, box.y + 7,
                      canvas.text_width(texts::writes, TextSize::small) + 4, 16};
    if (canvas.is_free(heading)) canvas.muted_text(heading.left_middle(), texts::writes);
    draw_writes(canvas, {x + left + gap, in.y, width - left - gap, in.height + 1},
                in.height / (in.height >= 60 ? 3.f : 2.f), model);
    return;
  }
  const Box total{x, in.y + sizes.pick(8, 0, 0), width, sizes.pick(68, 44, 0)};
  draw_total(canvas, total, model);
  float top = total.bottom() + sizes.pick(12, 3, 0);
  canvas.rounded({x, top, width, 1}, theme.track, 0);
  top += 5;
  if (sizes.is_laptop()) {
    canvas.muted_text({x, top + 13}, texts::writes);
    top += 29;
  }
  const float callout_room = sizes.pick(70, 56, 0);
  const Box last = draw_writes(canvas, {x, top, width, in.bottom() - top - callout_room},
                               sizes.pick(34, 24, 0), model);
  if (verdict.title.empty()) return;
  verdict.edge = kit::Edge::below;
  verdict.max_width = in.width;
  kit::draw_callout(canvas, last.inset_by(2), verdict);
}

}  // namespace microsims
