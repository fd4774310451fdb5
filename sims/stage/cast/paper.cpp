#include "stage/cast/paper.hpp"

namespace microsims::cast {
namespace {

// `rule` is the height of the line under the title.
Route paper_outline(Paper::Kind kind, const Box& box, float rule, float em) {
  Route outline{box.top_left()};
  const auto add_notch = [&](float x, float from) {
    const Route notch = arc({x, rule}, 0.4f * em, from, from - full_turn / 2);
    for (const Point point : notch.points()) outline.add(point);
  };
  const float fold = kind == Paper::Kind::invoice ? 0.9f * em : 0;
  outline.add({box.right() - fold, box.y});
  outline.add({box.right(), box.y + fold});
  if (kind == Paper::Kind::ticket) add_notch(box.right(), -full_turn / 4);
  const int teeth =
      kind == Paper::Kind::receipt ? 2 * static_cast<int>(box.width / (0.75f * em)) : 1;
  for (int i = 0; i <= teeth; ++i) {
    outline.add({box.right() - box.width * static_cast<float>(i) / static_cast<float>(teeth),
                 box.bottom() - (teeth > 1 && i % 2 == 1 ? 0.35f * em : 0)});
  }
  if (kind == Paper::Kind::ticket) add_notch(box.x, full_turn / 4);
  return outline;
}

// Paper is light in both themes.
ImU32 print_color(Color color) {
  return color == Color::idle ? ink : light_theme().pieces[static_cast<std::size_t>(color)].text;
}

}  // namespace

Box draw_paper(Board& board, const Paper& paper) {
  const float em = board.em(), margin = 0.55f * em, pitch = 1.4f * em;
  const Point value = board.measure(paper.value, {Size::figure});
  float content = std::max(board.measure(paper.title).x, value.x);
  for (const Paper::Item& item : paper.items)
    content =
        std::max(content, board.measure(item.label).x + board.measure(item.amount).x + margin);
  const float width = std::max(paper.width, content + 2 * margin);
  const float head = 1.9f * em, items = pitch * static_cast<float>(paper.items.size());
  const float foot = paper.footer + (paper.kind == Paper::Kind::receipt ? 0.55f : 0.2f) * em;
  const float height = head + items + value.y + foot;
  const Box box = paper.at
                      ? board.box_at(*paper.at, {width, height})
                      : board.kept_inside({paper.top.x - width / 2, paper.top.y, width, height});
  const float rule = box.y + head, left = box.x + margin, right = box.right() - margin;

  const Pen::Scope piece = board.piece(box, paper.color);
  const Route outline = paper_outline(paper.kind, box, rule, em);
  {
    const Pen::Scope cast_shadow = board.place(Point{0.2f, 0.3f} * em);
    board.polygon(outline, {rgb(0x16202e, 0x24)});
  }
  board.polygon(outline, {board.theme().paper, ink, 1.8f});
  board.text({box.center().x, box.y + head / 2 + 1}, paper.title, {.color = ink});
  board.dashes({{left, rule}, {right, rule}}, board.hue(Color::down).fill, 1.2f, 3, 5);
  float y = rule + 0.6f * pitch;
  for (const Paper::Item& item : paper.items) {
    const ImU32 color = print_color(item.is_lost ? Color::bad : Color::idle);
    board.text({left, y}, item.label, {.color = color, .align = Align::left, .is_bold = false});
    board.text({right, y}, item.amount, {.color = color, .align = Align::right});
    if (item.is_lost) board.line({{left - 3, y + 1}, {right + 3, y - 1}}, color, 1.5f);
    y += pitch;
  }
  board.text({box.center().x, rule + items + value.y / 2 + 0.1f * em}, paper.value,
             {Size::figure, print_color(paper.color)});
  board.explain_inert(box);
  return box;
}

void draw_tile(Board& board, const Box& box, const Tile& tile) {
  const Hue& hue = board.hue(tile.color);
  const Pen::Scope piece = board.piece(box, tile.color);
  const ImU32 outline = tile.color == Color::idle ? board.theme().text_soft : hue.text;
  if (tile.is_solid) {
    board.box(moved(box, {0, 0.15f * board.em()}), 5, {hue.edge});
    board.box(box, 5, {hue.fill});
  } else {
    board.dashed_box(box, outline, 0.09f * board.em());
  }
  const Type light{.color = tile.is_solid ? hue.ink : outline, .is_bold = false};
  const bool has_detail = !tile.detail.empty() && board.fits(tile.detail, box.width, light);
  const Point center = box.center(), half_line{0, has_detail ? 0.58f : 0};
  const Box words =
      board.text(center - half_line * board.em(), tile.words,
                 {.size = tile.size, .color = light.color, .is_bold = tile.is_solid || has_detail});
  if (has_detail) board.text(center + half_line * board.em(tile.size), tile.detail, light);
  if (tile.is_struck) strike_through(board, words, light.color);
}

Box draw_log(Board& board, const Log& log) {
  const float em = board.em(), margin = 0.45f * em;
  const Type heading{.align = Align::left, .width = log.width};
  const float title = board.measure(log.title, heading).y;
  const auto text_width = [&](const Log::Entry& entry) {
    return log.width - 2 * margin - (entry.icon == Icon::none ? 0 : em);
  };
  const auto height_of = [&](const Log::Entry& entry) {
    return board.measure(entry.text, {.width = text_width(entry)}).y + 0.7f * em;
  };
  float height = title + 0.3f * em;
  for (const Log::Entry& entry : log.entries) height += height_of(entry) + 0.4f * em;
  const Point top =
      log.at ? Point{board.box_at(*log.at, {log.width, height}).top_middle()} : log.top;
  const float left = top.x - log.width / 2;
  board.text({left, top.y + title / 2}, log.title, heading);
  float y = top.y + title + 0.3f * em;
  for (const Log::Entry& entry : log.entries) {
    const Hue& hue = board.hue(entry.color);
    const Type type{.color = hue.ink, .align = Align::left, .width = text_width(entry)};
    const Box tile{left, y, log.width, height_of(entry)};
    const Pen::Scope piece = board.piece(tile, entry.color);
    board.box(moved(tile, {0, 0.15f * em}), 5, {hue.edge});
    board.box(tile, 5, {hue.fill});
    board.text({left + margin, tile.center().y}, entry.text, type);
    draw_icon(board, entry.icon, {tile.right() - 0.75f * em, tile.center().y}, 0.6f * em, hue.ink);
    y = tile.bottom() + 0.4f * em;
  }
  return {left, top.y, log.width, y - top.y};
}

}  // namespace microsims::cast
