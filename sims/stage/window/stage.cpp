#include "stage/window/stage.hpp"

#include <algorithm>
#include <utility>

#include "stage/texts.hpp"

namespace microsims {
namespace {

// The most wall-clock time that one frame can account for, so that a slow frame doesn't make the
// run jump.
constexpr float max_frame_seconds = 0.1f;
// How often on_changed is called while the session is running.
constexpr std::uint64_t notify_interval_ms = 200;

}  // namespace

Stage::Stage(Session& session, std::unique_ptr<Screen> screen)
    : session_(session), scene_(session), screen_(std::move(screen)) {
  SDL_InitSubSystem(SDL_INIT_EVENTS);
  last_tick_ms_ = SDL_GetTicks64();
}

void Stage::frame() {
  read_events();
  // A frame requested earlier can fire while the sim is hidden or still loading its module. Return
  // before the scene consumes pending clicks, so that a later frame handles them.
  if (!visible_) return;
  // Keep drawing after queued pointer events. A tap takes two frames to handle, and the menu that it
  // opens appears in a third.
  if (scene_.pending()) frames_to_draw_ = std::max(frames_to_draw_, 2);
  const std::uint64_t now = SDL_GetTicks64();
  const float seconds =
      std::min(static_cast<float>(now - last_tick_ms_) / 1000.f, max_frame_seconds);
  last_tick_ms_ = now;
  if (!is_held()) session_.tick(seconds);
  perform_waiting_gestures();
  scene_.begin_frame(seconds);
  if (frames_to_draw_ > 0) --frames_to_draw_;
  drawn_changes_ = session_.run().counters().changes;
  drawn_chips_ = scene_.shows_chips ? "all" : scene_.pointer(scene_pane).gestures.reached;
  ++unchanged_frames_;
  for (Pane pane = 0; pane < scene_.panes(); ++pane) draw(pane);
  // A tween needs one frame with the old value to start from.
  scene_.has_been_seen = has_been_seen_;
  ++frame_count_;
  notify_hover();
  notify_changes();
}

void Stage::handle_queued_input() {
  read_events();
  while (visible_ && scene_.pending()) frame();
}

bool Stage::wants_frame() const {
  if (!visible_) return false;
  return frames_to_draw_ > 0 || scene_.pending() || !waiting_gestures_.empty() ||
         (session_.running() && !is_held()) || scene_.moving();
}

bool Stage::is_still() const {
  // Slow motion can leave a frame or two unchanged.
  constexpr std::uint64_t enough_frames = 3;
  return unchanged_frames_ >= enough_frames && frames_to_draw_ == 0 && !scene_.pending();
}

void Stage::wake() {
  frames_to_draw_ = std::max(frames_to_draw_, 2);
  if (on_wake) on_wake();
}

void Stage::wake_after_page_command() {
  notified_changes_ = session_.run().counters().changes;
  notified_running_ = session_.running();
  last_notified_ms_ = SDL_GetTicks64();
  positions_before_command_ = control_positions();
  scene_.pointer(scene_pane).gestures.refusal = {};  // it may no longer be true
  wake();
}

void Stage::set_dark(bool dark) {
  options_.dark = dark;
  wake();
}

void Stage::set_more_contrast(bool more) {
  options_.more_contrast = more;
  wake();
}

void Stage::set_reduced_motion(bool reduced) {
  options_.reduced_motion = reduced;
  wake();
}

void Stage::set_visible(bool visible) {
  visible_ = visible;
  last_tick_ms_ = SDL_GetTicks64();
  wake();
}

void Stage::hold_at(Milliseconds time) {
  hold_at_ = time;
  wake();
}

void Stage::highlight(MessageNumber number) {
  scene_.message_highlight.pinned = number;
  wake();
}

void Stage::activate(std::string_view target) {
  Pointer& pointer = scene_.pointer(scene_pane);
  target.empty() ? pointer.cancel() : pointer.activate(target);
  wake();
}

void Stage::set_spotlight(std::string_view color) {
  scene_.spotlight = color;
  wake();
}

void Stage::show_chips(bool is_shown) {
  scene_.shows_chips = is_shown;
  wake();
}

void Stage::reach_for(std::string_view target) {
  scene_.reach_for(target);
  wake();
}

void Stage::mark_seen() {
  has_been_seen_ = true;
  wake();
}

bool Stage::close_menu() {
  if (scene_.message_highlight.menu_message == 0) return false;
  scene_.message_highlight.menu_message = 0;
  wake();
  return true;
}

HitResult Stage::hit_test(Pane pane, std::string_view control, std::size_t hotspot_index) {
  if (frame_count_ == 0 || pane >= scene_.panes()) return {};
  wake();
  return scene_.hit_test(pane, options_, context_of(pane), control, hotspot_index);
}

void Stage::read_events() {
  SDL_Event event;
  while (SDL_PeepEvents(&event, 1, SDL_GETEVENT, SDL_FIRSTEVENT, SDL_LASTEVENT) > 0) {
    // Mouse, window and user events have `windowID` at the same offset.
    const Pane pane = event.window.windowID;
    if (pane >= scene_.panes()) continue;
    Pointer& pointer = scene_.pointer(pane);
    if (event.type == SDL_MOUSEMOTION) {
      pointer.move({static_cast<float>(event.motion.x), static_cast<float>(event.motion.y)});
    }
    if (event.type == SDL_MOUSEBUTTONDOWN) pointer.press();
    if (event.type == SDL_MOUSEBUTTONUP) pointer.release();
    if (event.type == SDL_WINDOWEVENT) pointer.leave();
    if (event.type == SDL_USEREVENT) pointer.cancel();
  }
}

void Stage::draw(Pane pane) {
  if (height_of(session_, pane) == 0) return;
  const auto [size, pixel_ratio] = screen_->size(pane);
  if (size.x <= 0 || size.y <= 0) return;
  if (pane == scene_pane) scene_size_ = size;
  options_.size = size;
  DrawContext& context = context_of(pane);
  const bool has_new_font = context.set_pixel_ratio(pixel_ratio);
  // Letters are measured in whole pixels, so a new font changes the widths of chips.
  if (has_new_font && pane == scene_pane) notified_scene_size_ = {};
  context.begin(size);
  std::vector<Command> commands = scene_.draw(pane, {0, 0, size.x, size.y}, options_, context);
  if (screen_->show(pane, context, options_)) unchanged_frames_ = 0;
  if (commands.empty()) return;
  waiting_gestures_.push_back(std::move(commands));
  perform_waiting_gestures();
}

void Stage::perform_waiting_gestures() {
  Work& work = session_.work();
  while (!waiting_gestures_.empty() && (!work.is_pending() || work.is_open_ended())) {
    const std::vector<Command> commands = std::move(waiting_gestures_.front());
    waiting_gestures_.erase(waiting_gestures_.begin());
    // A second command would stop the work of the first.
    const bool could_wait = work.set_may_wait(leaves_work && commands.size() == 1);
    // The scene has checked each command. Any other error means that an earlier one has made it pointless.
    const auto error = session_.perform_gesture(commands);
    work.set_may_wait(could_wait);
    if (error && error->reason == stage_texts::task_budget_spent.view())
      scene_.refuse_gesture(error->reason);
    frames_to_draw_ = std::max(frames_to_draw_, 2);
  }
}

void Stage::notify_hover() {
  HoverInfo latest = scene_.hover_info();
  const bool hover_unchanged = latest.words == hover_.words && latest.hand == hover_.hand &&
                               latest.message == hover_.message && latest.pane == hover_.pane &&
                               latest.refusal == hover_.refusal && latest.box.x == hover_.box.x &&
                               latest.box.y == hover_.box.y;
  hover_ = std::move(latest);
  if (!hover_unchanged && on_hover_changed) on_hover_changed();
}

std::vector<float> Stage::control_positions() const {
  std::vector<float> positions;
  for (const Control* control : session_.controls()) {
    const Box* found = scene_.place_of(control->id);
    const Box box = found ? *found : Box{};
    for (const float length : {box.x, box.y, box.width, box.height}) positions.push_back(length);
  }
  for (const Canvas::Target& target : scene_.targets())
    positions.insert(positions.end(), {target.box.x, target.box.y});
  return positions;
}

// Calls on_changed if the page needs to update. The page needs the positions of the controls in the
// scene, which are only known after drawing. So a change is reported after the frame that shows it,
// and again when its animation has ended.
void Stage::notify_changes() {
  const std::uint64_t now = last_tick_ms_;
  const bool running = session_.running();
  const bool animation_ended = was_animating_ && !scene_.moving();
  was_animating_ = scene_.moving();
  const bool controls_moved =
      positions_before_command_ && *positions_before_command_ != control_positions();
  positions_before_command_.reset();
  std::string targets = drawn_chips_;  // showing chips moves their targets
  for (const Canvas::Target& target : scene_.targets())
    append(targets,
           {target.id, target.label, target.is_refused ? "-" : "", target.has_hand ? "+" : ""});
  const bool targets_changed = std::exchange(notified_targets_, targets) != targets;
  const bool must_notify = animation_ended || controls_moved || targets_changed ||
                           (running && now - last_notified_ms_ >= notify_interval_ms);
  if (frame_count_ > 1 && drawn_changes_ == notified_changes_ &&
      scene_size_.x == notified_scene_size_.x && scene_size_.y == notified_scene_size_.y &&
      running == notified_running_ && !must_notify) {
    return;
  }
  notified_changes_ = drawn_changes_;
  notified_scene_size_ = scene_size_;
  notified_running_ = running;
  last_notified_ms_ = now;
  if (on_changed) on_changed();
}

}  // namespace microsims
