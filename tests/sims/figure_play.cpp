#include "figure_play.hpp"

#include <array>
#include <catch2/catch_test_macros.hpp>

#include "random/distributions.hpp"
#include "random_input.hpp"
#include "stage/link/link_format.hpp"
#include "stage/narration/presenter.hpp"

using namespace microsims;

namespace play {
namespace {

template <typename List>
auto any_one_of(const List& list, distributed::Generator& rng) {
  return list[distributed::uniform_below(rng, static_cast<std::uint32_t>(list.size()))];
}

std::string in_one_line(const std::vector<std::string>& labels, std::string_view separator) {
  std::string line;
  for (const std::string& label : labels) append(line, {label, separator});
  return line;
}

std::string as_logged(const Command& command) {
  if (!command.value) return " " + command.id;
  return phrase({" ", command.id, "=", text_of(*command.value)});
}

}  // namespace

Figure::Figure(std::string_view sim, std::string_view query, ImVec2 size)
    : session_(open(*find_sim(sim), query)),
      watched_(*session_),
      moves_(phrase({sim, query, ":"})) {
  if (!session_->simulation().is_on_screen()) session_->navigator().show_simulation();
  for (const Control& control : session_->model().controls().all()) {
    if (session_->page().on_first_screen(control)) controls.push_back(control.id);
  }
  watched_.options = {.size = size};
  watched_.scene.shows_chips = true;
  look();
}

void Figure::use(std::string_view commands) {
  while (!commands.empty()) {
    std::string_view value = take_until(commands, ',');
    Command command{std::string{take_until(value, '=')}, std::nullopt};
    if (!value.empty()) command.value = session_->model().controls().value_of(command.id, value);
    finish_animation_before(command.id);
    if (const auto error = give(command))
      FAIL(moves_ << as_logged(command) << ": " << error->reason);
  }
  look();
}

void Figure::change(std::string_view setting) {
  append(moves_, {" {", setting, "}"});
  const std::string_view id = take_until(setting, '=');
  const auto value = session_->model().controls().value_of(id, setting);
  if (!value || session_->change_setting(id, *value)) FAIL(moves_ << ": the change was refused");
  look();
}

void Figure::tap(std::string_view target) {
  watched_.scene.pointer(scene_pane).activate(std::string{target});
  // A tap needs a scene with an area, even in a figure that isn't drawn otherwise.
  const ImVec2 size = watched_.options.size;
  if (!is_drawn()) watched_.options.size = laptop_figure;
  const std::vector<Command> commands = watched_.frame();
  watched_.options.size = size;
  if (!commands.empty()) finish_animation_before(commands.front().id);
  for (const Command& command : commands) (void)give(command);
  look();
}

void Figure::start_goal(int number) {
  append(moves_, {" [goal ", number, "]"});
  session_->goals().start(static_cast<std::size_t>(number - 1));
  if (session_->tasks().screen() == TaskPlayer::Screen::question)
    session_->navigator().advance_story(session_->tasks().task().correct - 1);
  look();
}

void Figure::leave_goal() {
  moves_ += " [leave]";
  session_->goals().leave();
  look();
}

void Figure::attack() {
  moves_ += " [attack]";
  session_->navigator().act_in_task(&TaskPlayer::attack);
  while (session_->tasks().is_performing()) REQUIRE_FALSE(session_->advance(1));
  look();
}

tasks::Status Figure::verdict() const {
  return session_->tasks().is_in_task() ? session_->tasks().status() : goals().status;
}

void Figure::wait(double seconds) {
  if (!session_->model().moving()) return;
  REQUIRE_FALSE(session_->advance(seconds));
  look();
}

void Figure::settle() {
  for (int second = 0; second < long_enough; ++second) wait(1);
}

void Figure::accept_invitation() {
  const std::optional<Command> move = invitation();
  if (!move) FAIL(moves_ << ": there is no invitation after '" << said() << "'");
  if (const auto error = give(*move)) FAIL(moves_ << as_logged(*move) << ": " << error->reason);
  look();
  settle();
}

void Figure::play_at_random(std::uint32_t seed, int moves) {
  constexpr std::array pauses{0.0, 0.1, 0.4, 1.0, 2.5, 10.0, 10.0};
  distributed::Generator rng{seed};
  look();
  for (int move = 0; move < moves; ++move) {
    move_at_random(rng);
    wait(any_one_of(pauses, rng));
  }
  settle();
}

void Figure::move_at_random(distributed::Generator& rng) {
  const auto one_in = [&rng](std::uint32_t n) { return distributed::uniform_below(rng, n) == 0; };
  if (const TaskPlayer& player = session_->tasks(); player.is_in_task()) {
    if (player.task().attack && one_in(3)) return attack();
    const std::vector<Command> moves = moves_in(player.task(), session_->model());
    if (moves.empty()) return;
    const Command move = any_one_of(moves, rng);
    if (!player.is_unaffordable(move.id)) (void)give(move);
    return look();
  }
  const bool is_in_scene = !targets().empty() && one_in(3);
  const std::string id = is_in_scene ? any_one_of(targets(), rng).id : any_one_of(controls, rng);
  const int presses = one_in(4) ? 2 : 1;
  for (int count = 0; count < presses; ++count) {
    if (count > 0) wait(0.15);
    if (is_in_scene) {
      tap(id);
    } else {
      use_control_at_random(id, rng);
    }
  }
}

void Figure::use_control_at_random(const std::string& id, distributed::Generator& rng) {
  if (id == "clear-run") {
    use(id);
    return;
  }
  finish_animation_before(id);
  const Control* control = session_->find(id);
  REQUIRE(control);
  if (!control->is_enabled()) return;
  const Draw draw = [&rng](std::uint32_t bound) { return distributed::uniform_below(rng, bound); };
  const Command command{id, random_value(*control, draw)};
  // A page sends nothing for a control that stays where it is.
  if (command.value && *command.value == control->value()) return;
  if (const auto error = give(command)) FAIL(moves_ << as_logged(command) << ": " << error->reason);
  look();
}

void Figure::finish_animation_before(const std::string& control) {
  const Milliseconds before = session_->model().now();
  session_->skip_until_enabled(control);
  if (session_->model().now() != before) look();
}

std::optional<Error> Figure::give(const Command& command) {
  const std::string time = format_link_time(session_->model().now());
  if (command.id == clear_run_command) {
    session_->clear_run();
  } else if (auto error = command.value ? session_->set(command.id, *command.value)
                                        : session_->press(command.id)) {
    return error;
  }
  append(moves_, {as_logged(command), "@", time});
  INFO(moves_);
  after_command(command);
  return std::nullopt;
}

void Figure::look() {
  // The first frame starts the cast's easing, and the second ends it.
  if (is_drawn()) {
    watched_.frame();
    watched_.frame(10);
  }
  is_painted_ = false;
  INFO(moves_ << "\nat " << format_link_time(session_->model().now()) << ": " << said() << "\n"
              << in_one_line(labels(), " | "));
  check();
}

std::string Figure::said() const {
  return Presenter{*session_}.status_line().text();
}

GoalCard Figure::goals() const {
  return Presenter{*session_}.goals();
}

std::optional<Command> Figure::invitation() const {
  return Presenter{*session_}.invitation();
}

const std::vector<Canvas::OccupiedArea>& Figure::drawn() const {
  return watched_.scene.occupied_areas();
}

const std::vector<Canvas::Target>& Figure::targets() const {
  return watched_.scene.targets();
}

std::vector<std::string> Figure::labels(const Box& box) const {
  std::vector<std::string> found;
  for (const Canvas::OccupiedArea& area : drawn()) {
    if (!area.words.empty() && box.contains(area.box.center())) found.push_back(area.words);
  }
  return found;
}

bool Figure::shows(std::string_view words) const {
  return in_one_line(labels(), " ").find(words) != std::string::npos;
}

ImU32 Figure::color_at(ImVec2 point) {
  if (!is_painted_) rasterizer_.draw(watched_.context, watched_.options);
  is_painted_ = true;
  Bitmap& picture = rasterizer_.picture();
  const int x = static_cast<int>(point.x);
  const int y = static_cast<int>(point.y);
  REQUIRE((x >= 0 && x < picture.width && y >= 0 && y < picture.height));
  return picture.row(y)[x];
}

std::vector<int> whole_numbers_in(std::string_view text) {
  std::vector<int> numbers;
  bool is_in_number = false;
  for (const char letter : text) {
    if (letter == ',') continue;
    const bool is_digit = letter >= '0' && letter <= '9';
    if (is_digit && !is_in_number) numbers.push_back(0);
    if (is_digit) numbers.back() = numbers.back() * 10 + (letter - '0');
    is_in_number = is_digit;
  }
  return numbers;
}

}  // namespace play
