#include "player.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "promises.hpp"
#include "random_input.hpp"
#include "snapshot.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/raster/still.hpp"
#include "stage/scene/scene.hpp"
#include "stage/session/link.hpp"
#include "stage/text/text.hpp"

using namespace microsims;

namespace play {
namespace {

bool has_no_number(std::string_view output) {
  return output.find("not a number") != output.npos || output.find("infinity") != output.npos;
}

// Where two texts part, with a little of what comes before.
std::string difference(const std::string& was, const std::string& is) {
  const auto end = was.begin() + static_cast<std::ptrdiff_t>(std::min(was.size(), is.size()));
  const auto at =
      static_cast<std::size_t>(std::mismatch(was.begin(), end, is.begin()).first - was.begin());
  const std::size_t from = at < 60 ? 0 : at - 60;
  return phrase({"\n  was …", was.substr(from, 160), "\n  is  …", is.substr(from, 160)});
}

}  // namespace

std::string Player::link() const {
  std::string query;
  return moment_query(session_, query) ? "a run that is too long for a link" : "?" + query;
}

void Player::expect(bool holds, std::string_view otherwise) const {
  if (!holds) throw Complaint(phrase({session_.sim().id, " ", link(), ": ", otherwise}));
}

void Player::act() {
  const std::uint32_t what = below(16);
  if (what < 7) {
    use_model();
  } else if (what < 12) {
    let_time_pass();
  } else if (what < 13) {
    use_session();
  } else if (what < 14) {
    go_back(session_);
  } else if (what < 15) {
    talk_nonsense();
  } else {
    open_page();
  }
  observe();
}

void Player::observe() {
  std::string output = all_of(play::narrated(session_));
  const std::string explored = play::narrated(session_).describe_experiments();
  expect(!has_no_number(output + explored + metrics_as_sentences(session_.model().metrics())),
         "tells what is no number");
  const std::string broken = broken_promise(session_.sim(), session_.model());
  expect(broken.empty(), broken);
  if (!session_.timeline().at_end()) return;
  while (!seen_.empty() && seen_.back().first >= session_.timeline().now()) seen_.pop_back();
  seen_.emplace_back(session_.timeline().now(), std::move(output));
}

void Player::use_model() {
  const std::vector<const Control*> usable = usable_in_run(session_);
  use(*usable[below(usable.size())]);
}

void Player::use_session() {
  std::vector<const Control*> usable;
  for (const Control* control : session_.controls()) {
    const bool part_of_run = session_.model().controls().find(control->id);
    if (!part_of_run && control->is_enabled()) usable.push_back(control);
  }
  use(*usable[below(usable.size())]);
}

void Player::use(const Control& control) {
  const std::string id = control.id;  // a reset makes other controls
  const auto error = use_at_random(session_, control, draw_);
  // A message that cannot be disturbed says so; nothing else is refused.
  if (!fault_of(id)) expect(!error, error ? error->words() : "");
  if (id == "other-run") seen_.clear();
  if (!session_.sim().starts_runs_afresh) return;
  const bool is_search = id == "find";
  // Write a Node may restart the run. Its search results aren't stored in links, and Run clears them.
  if (session_.work().is_pending() && below(4) == 0)
    expect(!session_.advance(0), "the work does not end");
  if (session_.work().is_pending() || is_search) {
    const std::string broken = broken_promise(session_.sim(), session_.model());
    expect(broken.empty(), broken);
    open_page();
    expect(!session_.press("run"), "Run is refused");
  }
  if (is_search) {
    seen_.clear();
    session_.timeline().go_to(session_.timeline().end());
  }
}

void Player::let_time_pass() {
  const std::uint32_t how = below(64);
  if (how == 0) {
    expect(!session_.advance(24 * 60 * 60), "a day cannot pass");
  } else if (how < 32) {
    for (int frame = 0; frame < 9; ++frame) session_.tick(1 / 60.0);
  } else {
    expect(!session_.advance(how < 48 ? below(3000) / 1000.0 : below(99) / 7.0),
           "time cannot pass");
  }
}

void Player::go_back(Session& session) {
  if (seen_.empty()) return;
  const auto& [at, was] = seen_[below(seen_.size())];
  expect(!session.seek(seconds_of(at)), "a place of the run cannot be sought");
  const std::string is = all_of(play::narrated(session));
  expect(session.timeline().now() == at && is == was,
         phrase({"at ", at.count(), " ms it is not as it was", difference(was, is)}));
}

void Player::talk_nonsense() {
  const auto& controls = session_.controls();
  const Control& control = *controls[below(controls.size())];
  const std::string before = all_of(play::narrated(session_));
  const std::uint64_t changes = session_.run().counters().changes;
  constexpr double numbers[] = {-1, 1e300, 0.12345678, std::numeric_limits<double>::quiet_NaN()};
  const double number = numbers[below(4)];
  std::optional<Error> error;
  switch (below(6)) {
    case 0:
      error = control.kind == ControlKind::button ? session_.set(control.id, true)
                                                  : session_.press(control.id);
      break;
    case 1:
      error = session_.set(control.id, number);
      break;
    case 2:
      error = session_.set_text(control.id, std::string(below(300), 'x'));
      break;
    case 3:
      error = session_.advance(number == 0.12345678 ? 86400.001 : number);
      break;
    case 4:
      error = session_.seek(number == 0.12345678 ? seconds_of(session_.timeline().end().at) + 0.001
                                                 : number);
      break;
    default:
      error = session_.press("nonsense");
  }
  expect(error.has_value(), phrase({"takes nonsense for '", control.id, "'"}));
  expect(changes == session_.run().counters().changes && before == all_of(play::narrated(session_)),
         "changes by what it refused");
}

// Everything that can be seen and heard of it, if the sim has a view.
void Player::open_page() {
  if (!session_.sim().make_view) return;
  const ImVec2 sizes[] = {{304, 240}, {400, 320}, {736, 200}, {1200, 400}};
  const ImVec2 size = sizes[below(4)];
  (void)render_still(session_, {.width = static_cast<int>(size.x),
                                .pixel_ratio = 0.25f,
                                .scene_height = static_cast<int>(size.y)});

  // Any pane, though it may be closed.
  static DrawContext context;
  context.set_pixel_ratio(0.25f);
  context.begin(size);
  Scene scene{session_};
  const Pane pane = below(scene.panes());
  scene.draw(pane, {0, 0, size.x, size.y}, {size}, context);
  for (const ImDrawVert& vertex : context.draw_list().VtxBuffer) {
    if (!std::isfinite(vertex.pos.x + vertex.pos.y))
      expect(false, phrase({"pane ", pane, " is drawn nowhere"}));
  }
  const auto& [lines, table] = scene.answer(pane);
  std::string output;
  for (const std::string& line : lines) output += line;
  for (const auto& row : table) {
    expect(row.size() == table[0].size(), phrase({"the table of pane ", pane, " is ragged"}));
    for (const Cell& cell : row) output += cell.words;
  }
  expect(!has_no_number(output), phrase({"pane ", pane, " tells what is no number"}));
}

void Player::check() {
  session_.timeline().go_to(session_.timeline().end());
  observe();
  std::string query, again;
  if (moment_query(session_, query)) return;  // too long for a link
  std::vector<std::string> warnings;
  const auto linked = open_link(session_.sim(), query, warnings);
  expect(warnings.empty(), warnings.empty() ? "" : warnings.front());
  expect(!moment_query(*linked, again) && again == query, "its link leads to " + again);
  const std::string is = all_of(play::narrated(*linked)), &was = seen_.back().second;
  expect(is == was, "its link leads elsewhere" + difference(was, is));
  for (int i = 0; i < 6; ++i) {
    go_back(session_);
    go_back(*linked);
  }
}

}  // namespace play
