#include "stage/raster/still.hpp"

#include <cmath>
#include <utility>

#include "stage/cast/board.hpp"
#include "stage/raster/rasterizer.hpp"
#include "stage/scene/scene.hpp"
#include "stage/text/sentences.hpp"
#include "stage/text/text.hpp"

namespace microsims {
namespace {

constexpr float still_margin = 12;

bool is_full_figure(const Session& session, const Still& still) {
  return still.fills_frame && session.sim().is_specified && !session.tasks().is_in_task() &&
         session.page().panel() == Panel::none;
}

int scene_height_of(const Session& session, const Still& still) {
  if (still.scene_height > 0) return still.scene_height;
  if (!is_full_figure(session, still)) return height_of(session, scene_pane);
  constexpr int narrowest_wide_board = 600;
  const float shape = still.width < narrowest_wide_board
                          ? cast::tallest_narrow_board / cast::narrow_board.width
                          : cast::tallest_wide_board / cast::wide_board.width;
  return static_cast<int>(shape * static_cast<float>(still.width));
}

// A figure's caption has the settings under its scene, and any others that aren't at their default.
bool belongs_in_caption(const Session& session, const Control& control, const Model& by_default) {
  if (control.prompt) return false;  // the scene shows the answer
  const Control* original = by_default.controls().find(control.id);
  return session.page().on_first_screen(control) ||
         (original && original->value() != control.value());
}

// Summarizes the settings that affect the run, leaving out playback and display controls.
std::string settings_summary(const Session& session, const Still& still) {
  std::unique_ptr<Model> default_figure;
  if (is_full_figure(session, still)) default_figure = session.sim().make_model(1);
  std::string text;
  for (const Control* control : session.controls()) {
    const bool shown =
        control->place == ControlPlace::panel || control->declared_effect ||
        (control->place == ControlPlace::explore && session.page().panel() == Panel::experiments);
    if (!shown || !session.page().lists(*control) || control->kind == ControlKind::button) continue;
    if (is_listed(control->id, "explore,question,speed,pause")) continue;
    if (default_figure && !belongs_in_caption(session, *control, *default_figure)) continue;
    append(text, {text.empty() ? "" : "  ·  ", control->value_text
                                                   ? labeled(control->label, control->value_text())
                                                   : command_label(*control, control->value())});
  }
  return text;
}

// The three functions below start drawing at `y` and return the y coordinate at which they end.

float draw_answer_table(const Canvas& canvas, const Box& column, float y, const Table& table) {
  constexpr float table_row_height = 20;
  const Theme& theme = canvas.theme();
  const ImU32 tone_colors[] = {theme.text, theme.green.text, theme.red.text};  // indexed by Tone
  for (const std::vector<Cell>& row : table) {
    // The first column holds the row's label and is 1.7 times as wide as the others.
    const float column_width = column.width / (static_cast<float>(row.size()) + 0.7f);
    for (std::size_t i = 0; i < row.size(); ++i) {
      const float right = column.x + column_width * (static_cast<float>(i) + 1.7f);
      const ImU32 color =
          &row == table.data() ? theme.text_soft : tone_colors[static_cast<int>(row[i].tone)];
      canvas.text({i == 0 ? column.x : right, y + table_row_height / 2}, row[i].words,
                  {TextSize::small, color, i == 0 ? Align::left : Align::right,
                   column_width * (i == 0 ? 1.7f : 1) - 6});
    }
    y += table_row_height;
  }
  return table.empty() ? y : y + 6;
}

float draw_answer(const Canvas& canvas, const Box& column, float y, const Answer& answer) {
  for (std::string_view rest : answer.lines) {
    while (!rest.empty()) {  // code has several lines
      const std::string_view line = take_until(rest, '\n');
      y += canvas.paragraph({column.x, y}, column.width, line, {.size = TextSize::small}) + 2;
    }
  }
  return draw_answer_table(canvas, column, y, answer.table);
}

float draw_settings(const Canvas& canvas, const Box& column, float y, const std::string& text) {
  const auto lines =
      static_cast<float>(canvas.wrap_lines(text, column.width, TextSize::small).size());
  const float height = std::ceil(lines * canvas.line_height(TextSize::small) * 1.12f) + 16;
  // The site generator finds this band by its color, to crop it off.
  canvas.rounded({0, y, canvas.region().width, height}, canvas.theme().board, 0);
  canvas.paragraph({column.x, y + 8}, column.width, text, {.size = TextSize::small});
  return y + height;
}

// Fills the context's draw list, and returns the options to paint it with.
RenderOptions draw_still(DrawContext& context, const Session& session, const Still& still) {
  const auto width = static_cast<float>(still.width);
  // The height isn't known until everything is drawn, so start with more than enough.
  RenderOptions options{.size = {width, 1e4f}, .dark = still.dark, .for_print = still.for_print};
  context.set_pixel_ratio(still.pixel_ratio);
  context.begin(options.size);
  Scene scene{session};
  scene.shows_chips = still.shows_chips;
  const Theme theme = options.theme();
  Tweens tweens;
  Pointer pointer;
  const Canvas canvas{{0, 0, width, options.size.y}, theme,  context.fonts(),
                      context.draw_list(),           tweens, pointer,
                      scene.message_highlight,       false};
  const Box column = canvas.region().middle(width, still_margin);

  canvas.muted_text({column.x, 16}, session.sim().title);
  // A figure says what is happening, but gives no instructions.
  std::string sentence{still.caption};
  if (sentence.empty()) sentence = session.narrator().status_line(session.model()).news;
  const bool fits = canvas.wrap_lines(sentence, column.width, TextSize::strong).size() <=
                    (width < three_column_width ? 3U : 2U);
  canvas.paragraph({column.x, 28}, column.width, sentence,
                   {.size = fits ? TextSize::strong : TextSize::small});
  // The header has a fixed height so that web/generator/images/scenes.mjs can crop it off.
  float y = width < three_column_width ? 98 : 76;
  const auto draw_pane = [&](Pane pane, int height) {
    if (height > 0) scene.draw(pane, {0, y, width, static_cast<float>(height)}, options, context);
    y += static_cast<float>(height);
  };
  const auto draw_with_answer = [&](Pane pane) {
    y = std::ceil(draw_answer(canvas, column, y, answer_of(session, pane, still.for_print)));
    draw_pane(pane, height_of(session, pane));
  };
  draw_pane(scene_pane, scene_height_of(session, still));
  draw_pane(messages_pane, height_of(session, messages_pane));
  const std::string settings = settings_summary(session, still);
  if (!settings.empty() || !is_full_figure(session, still))
    y = draw_settings(canvas, column, y, settings);
  for (Pane pane = first_question_pane; pane < scene.panes(); ++pane) {
    const Question& question = session.page().questions()[pane - first_question_pane];
    if (!question.answer || !session.page().is_open(question)) continue;
    y += 24 + canvas.paragraph({column.x, y + 20}, column.width, question.words,
                               {.size = TextSize::strong});
    draw_with_answer(pane);
  }

  options.size.y = y;
  return options;
}

}  // namespace

float still_height(const Session& session, const Still& still) {
  DrawContext context;
  return draw_still(context, session, still).size.y;
}

Bitmap render_still(const Session& session, const Still& still) {
  DrawContext context;
  const RenderOptions options = draw_still(context, session, still);
  Rasterizer rasterizer;
  rasterizer.draw(context, options);
  return std::move(rasterizer.picture());
}

}  // namespace microsims
