#include "stage/scene/scene.hpp"

#include <algorithm>

#include "stage/narration/presenter.hpp"
#include "stage/scene/space_time.hpp"
#include "stage/text/glossary.hpp"
#include "stage/text/text.hpp"
#include "stage/texts.hpp"
#include "stage/touch/touch.hpp"

namespace microsims {
namespace {

// Adds a glossary entry's explanation to a tooltip, on a line of its own.
void append_definition(std::string& tip, std::size_t entry) {
  append(tip, {tip.empty() ? "" : "\n", explanation_of(entry)});
}

// Draws the space-time diagram (Messages panel) or a question's chart (Experiments panel).
void draw_panel_pane(Canvas& canvas, const Session& session, Pane pane) {
  if (pane == messages_pane) return draw_space_time(canvas, session, canvas.region());
  const Question& question = session.page().questions()[pane - first_question_pane];
  if (question.answer) question.answer(canvas, canvas.region().inset_by(12), session.model());
}

// Closes a message's menu when the message is no longer in flight or the user clicks elsewhere.
void close_menu_if_dismissed(Canvas& canvas, const Session& session) {
  const Message* message = session.model().record().find(canvas.menu_message());
  if (!message || !message->is_in_flight() ||
      canvas.touch("beside the menu", canvas.region()).clicked) {
    canvas.open_menu(0);  // 0 means no message
  }
}

void stage_task(Canvas& canvas, const Session& session) {
  const TaskPlayer& player = session.tasks();
  const TaskPlayer::Screen screen = player.screen();
  canvas.hand = player.hand();
  canvas.spent_controls = player.spent_controls();
  canvas.staging = player.task().shows;
  if (screen == TaskPlayer::Screen::result && !player.has_played_on())
    canvas.staging.parts.bits |= player.task().shows_once_won.bits;
  canvas.why_inert = screen == TaskPlayer::Screen::question ? stage_texts::task_answer_first
                                                            : stage_texts::task_no_move_here;
}

}  // namespace

int height_of(const Session& session, Pane pane) {
  if (pane == scene_pane) return 320;
  if (pane == messages_pane) {
    if (session.page().panel() != Panel::messages) return 0;
    const auto lanes = static_cast<int>(std::min(session.model().lanes().size(), max_lanes));
    return std::clamp(104 + 36 * lanes, 240, 430);
  }
  const Question& question = session.page().questions()[pane - first_question_pane];
  return session.page().is_open(question) ? question.chart_height : 0;
}

Scene::Scene(const Session& session)
    : session_(session),
      view_(session.sim().make_view()),
      panes_(first_question_pane + session.page().questions().size()) {}

void Scene::begin_frame(float seconds) {
  message_highlight.begin_frame();
  for (PaneState& pane : panes_) {
    pane.pointer.begin_frame();
    pane.tweens.advance(seconds);
  }
}

std::vector<Command> Scene::draw(Pane pane, const Box& box, const RenderOptions& options,
                                 DrawContext& context) {
  auto& [pointer, tweens, answer, size] = panes_[pane];
  // After a resize, snap to the new layout instead of animating.
  if (box.width != size.x || box.height != size.y) tweens = {};
  size = {box.width, box.height};

  const Theme theme = options.theme();
  Canvas canvas{box,
                theme,
                context.fonts(),
                context.draw_list(),
                tweens,
                pointer,
                message_highlight,
                options.reduced_motion,
                options.for_print};
  canvas.set_spotlight(spotlight);
  canvas.has_been_seen = has_been_seen;
  canvas.staging = session_.sim().shows;
  if (session_.tasks().is_in_task()) stage_task(canvas, session_);
  canvas.is_figure = session_.sim().is_specified && !session_.tasks().is_in_task();
  if (!session_.tasks().is_in_task() && pane == scene_pane && !options.for_print)
    canvas.hand = Presenter{session_}.invitation();
  // An author who lists controls in `only` wants each of them seen.
  canvas.hides_chips = canvas.is_figure && !shows_chips && session_.page().offers_everything();
  if (const std::uint64_t changes = session_.run().counters().changes; changes != drawn_changes_) {
    drawn_changes_ = changes;
    panes_[scene_pane].pointer.gestures.reached.clear();
  }
  std::vector<std::string_view> hidden_controls;
  for (const Control* control : session_.controls()) {
    if (!session_.page().offers(*control) || !session_.tasks().offers_in_scene(control->id))
      hidden_controls.push_back(control->id);
  }
  canvas.hide_controls(std::move(hidden_controls));
  if (canvas.menu_message()) close_menu_if_dismissed(canvas, session_);
  const bool had_menu = canvas.menu_message() != 0;

  // Nothing opens unasked over a board.
  if (pane != scene_pane || !session_.sim().has_board) canvas.explain_terms();
  if (pane == scene_pane) {
    view_->draw(canvas, box, session_.model());
    if (pointer.gestures.shows_trail) touch::draw_trail(canvas);
    control_bounds_ = canvas.take_control_bounds();
    targets_ = canvas.take_targets();
    std::string& picked = pointer.gestures.picked;
    const auto is_picked = [&](const Canvas::Target& each) { return each.id == picked; };
    if (std::none_of(targets_.begin(), targets_.end(), is_picked)) picked.clear();
    occupied_areas_ = std::move(canvas.occupied_areas());
  } else {
    draw_panel_pane(canvas, session_, pane);
  }
  if (!had_menu && canvas.menu_message()) menu_pane_ = pane;
  if (canvas.hovered_term()) append_definition(pointer.tip, *canvas.hovered_term());
  if (pointer.gestures.shows_trail) pointer.tip.clear();
  // A refusal stays until the next gesture, or until the pointer moves on to another tooltip.
  if (auto& refusal = pointer.gestures.refusal;
      !pointer.tip.empty() && !Box::around(refusal.pointer, 40, 40).contains(pointer.at()))
    refusal = {};
  answer = std::move(canvas.answer());
  return canvas.take_commands();
}

void Scene::reach_for(std::string_view target) {
  drawn_changes_ = session_.run().counters().changes;
  panes_[scene_pane].pointer.gestures.reached = target;
}

void Scene::refuse_gesture(std::string_view why) {
  Pointer& pointer = panes_[scene_pane].pointer;
  const Box box = pointer.gestures.acted_on.value_or(Box::around(pointer.at(), 0, 0));
  pointer.gestures.refusal = {std::string{why}, box, pointer.at()};
  ++pointer.gestures.rebound_count;
}

HitResult Scene::hit_test(Pane pane, const RenderOptions& options, DrawContext& context,
                          std::string_view control, std::size_t hotspot_index) {
  HitResult hit;
  Pointer& pointer = panes_[pane].pointer;
  const ImVec2 size = panes_[pane].size;
  if (pointer.pending() || pointer.is_captured() || size.x == 0) return hit;
  const auto draw_again = [&] {
    context.begin(size);
    draw(pane, {0, 0, size.x, size.y}, options, context);
  };
  // Draw once to collect the hotspots, and again with the pointer on the target to get its tooltip.
  const int rebound_count = pointer.gestures.rebound_count;
  std::string reached = std::move(pointer.gestures.reached);
  pointer = {};
  pointer.gestures.rebound_count = rebound_count;
  pointer.gestures.reached = std::move(reached);
  std::vector<Box> hotspot_boxes;
  pointer.hotspots = &hotspot_boxes;
  draw_again();
  pointer.hotspots = nullptr;
  hit.hotspot_count = hotspot_boxes.size();
  const Box* target =
      hotspot_index < hotspot_boxes.size() ? &hotspot_boxes[hotspot_index] : place_of(control);
  if (!target) return hit;
  hit.box = *target;
  pointer.move(target->center());
  pointer.begin_frame();
  draw_again();
  hit.words = pointer.tip;
  return hit;
}

const Box* Scene::place_of(std::string_view control_id) const {
  for (const auto& [id, box] : control_bounds_) {
    if (id == control_id) return &box;
  }
  return nullptr;
}

HoverInfo Scene::hover_info() const {
  if (message_highlight.menu_message) {
    const auto [x, y] = message_highlight.menu_anchor;
    return {.pane = menu_pane_,
            .box = {x - 8, y - 8, 16, 16},
            .message = message_highlight.menu_message};
  }
  for (Pane pane = 0; pane < panes_.size(); ++pane) {
    const Pointer& pointer = panes_[pane].pointer;
    if (const auto& refusal = pointer.gestures.refusal; !refusal.words.empty()) {
      return {.pane = pane,
              .box = finger_sized(refusal.box),
              .words = refusal.words,
              .hand = pointer.over_clickable(),
              .refusal = pointer.gestures.rebound_count};
    }
    if (pointer.tip.empty() && !pointer.over_clickable()) continue;
    // For a large target, anchor the tooltip to the pointer instead.
    constexpr float max_anchor_size = 120;
    const auto [x, y] = pointer.at();
    const bool is_large_target =
        pointer.tip_anchor.height > max_anchor_size || pointer.tip_anchor.width > max_anchor_size;
    return {pane, is_large_target ? Box{x - 12, y - 12, 24, 24} : pointer.tip_anchor, pointer.tip,
            pointer.over_clickable()};
  }
  return {};
}

bool Scene::pending() const {
  return std::any_of(panes_.begin(), panes_.end(),
                     [](const PaneState& pane) { return pane.pointer.pending(); });
}

bool Scene::moving() const {
  return message_highlight.wanted() != message_highlight.current ||
         std::any_of(panes_.begin(), panes_.end(),
                     [](const PaneState& pane) { return pane.tweens.moving(); });
}

Answer answer_of(const Session& session, Pane pane, bool for_print) {
  // The drawing is discarded. The context is reused because its fonts are slow to set up.
  static DrawContext context;
  context.set_pixel_ratio(1);
  context.begin({0, 0});
  Scene scene{session};
  const auto height = static_cast<float>(height_of(session, pane));
  scene.draw(pane, {0, 0, max_content_width, height}, {.for_print = for_print}, context);
  return scene.answer(pane);
}

}  // namespace microsims
