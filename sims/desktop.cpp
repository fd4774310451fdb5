// Runs a sim without a browser, in a window or as a picture. See `usage` below. In a picture,
// set=explore:1 opens Experiments, set=question:ID one of its questions, and set=diagram:1 Messages.

#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>

#include "png.hpp"
#include "stage/raster/still.hpp"
#include "stage/session/link.hpp"
#include "stage/window/desktop_window.hpp"
#include "storyboard.hpp"

namespace {

using namespace microsims;

struct Options {
  std::string link;  // includes the initial values
  std::vector<std::string> controls;
  std::vector<std::pair<std::string, std::string>> actions;
  std::string note;  // explains an initial value that was given after an action
  Still still;
  bool paused = false;
  std::string picture, storyboard, captions;
};

int fail(const std::string& reason) {
  std::fprintf(stderr, "%s\n", reason.c_str());
  return EXIT_FAILURE;
}

void add_option(Options& options, const std::string& name, const std::string& value) {
  const double number = std::strtod(value.c_str(), nullptr);
  if (name == "theme") {
    options.still.dark = value == "dark";
  } else if (name == "width") {
    options.still.width = static_cast<int>(number);
  } else if (name == "height") {
    options.still.scene_height = static_cast<int>(number);
  } else if (name == "ratio") {
    options.still.pixel_ratio = static_cast<float>(number);
  } else if (name == "paper") {
    options.still.for_print = number != 0;
  } else if (name == "chips") {
    options.still.shows_chips = number != 0;
  } else if (name == "picture") {
    options.picture = value;
  } else if (name == "storyboard") {
    options.storyboard = value;
  } else if (name == "captions") {
    options.captions = value;
  } else if (name == "paused") {
    options.paused = number != 0;
  } else if (name == "press" || name == "set" || name == "advance" || name == "seek") {
    options.actions.emplace_back(name, value);
  } else {
    options.link += "&" + name + "=" + value;
    if (name == "seed" || name == "program") return;
    options.controls.push_back(name);
    if (!options.actions.empty()) {
      options.note = "\n" + name + "=" + value + " holds from the beginning; set=" + name + ":" +
                     value + " from where it stands on";
    }
  }
}

std::optional<Error> act(Session& session, const std::string& action, const std::string& on) {
  if (action == "press") return session.press(on);
  if (action == "advance") return session.advance(std::strtod(on.c_str(), nullptr));
  if (action == "seek") return session.seek(std::strtod(on.c_str(), nullptr));
  const std::size_t colon = on.find(':');
  if (colon == on.npos) return Error{Error::Kind::type, "set=" + on + " has no ':'"};
  return session.set_text(on.substr(0, colon), on.substr(colon + 1));
}

constexpr const char* usage =
    "microsims [SIM-ID] [LINK] [CONTROL=VALUE]... [seed=NUMBER]\n"
    "          [press=CONTROL]... [set=CONTROL:VALUE]... [advance=SECONDS]... [seek=SECONDS]...\n"
    "          [width=PIXELS] [height=PIXELS-OF-THE-SCENE] [theme=dark] [paused=1]\n"
    "          [picture=FILE.png [ratio=2] [paper=1] [chips=1]]\n"
    "          [storyboard=FILE.png]   draws the whole story on one sheet, and prints its text\n"
    "          [captions=TASK]         makes the storyboard show each caption of one step or "
    "puzzle\n"
    "Opens a sim in a window, or draws it into a picture. LINK is the query string of a URL,\n"
    "such as '?n=5&do=simulate-write@0&at=2'. CONTROL=VALUE sets an initial value, and set=\n"
    "changes a value at that point in the run. paper=1 draws for print, and chips=1 shows\n"
    "the chips that a figure hides at first.\n";

}  // namespace

int main(int count, char** arguments) {
  if (count > 1 && std::string_view{arguments[1]} == "--help") {
    std::fputs(usage, stdout);
    return EXIT_SUCCESS;
  }
  const Sim* sim = count > 1 ? find_sim(arguments[1]) : all_sims().front();
  if (!sim) {
    std::string known;
    for (const Sim* other : all_sims()) known += "\n  " + std::string{other->id};
    return fail("There is no sim '" + std::string{arguments[1]} + "'. There are:" + known);
  }
  Options options;
  for (int i = 2; i < count; ++i) {
    const std::string argument{arguments[i]};
    const std::size_t equals = argument.find('=');
    if (argument.starts_with("?")) {
      options.link = argument + options.link;
    } else if (equals == argument.npos) {
      return fail("'" + argument + "' has no '='");
    } else {
      add_option(options, argument.substr(0, equals), argument.substr(equals + 1));
    }
  }
  std::vector<std::string> warnings;
  const auto session = open_link(*sim, options.link, warnings);
  for (const std::string& id : options.controls) {
    if (!session->find(id)) warnings.push_back("There is no control '" + id + "'");
  }
  if (!warnings.empty()) return fail(warnings.front());
  for (const auto& [action, on] : options.actions) {
    if (const auto error = act(*session, action, on)) return fail(error->words() + options.note);
  }
  if (!options.storyboard.empty()) {
    if (!sim->tasks) return fail("This sim has no story.");
    if (const auto error = options.captions.empty()
                               ? std::nullopt
                               : session->navigator().open_task(options.captions))
      return fail(error->words());
    const auto draw = options.captions.empty() ? draw_storyboard : draw_captions;
    if (write_png(draw(*session, options.still), options.storyboard)) return EXIT_SUCCESS;
    return fail("'" + options.storyboard + "' cannot be written");
  }
  if (!options.picture.empty()) {
    if (write_png(render_still(*session, options.still), options.picture)) return EXIT_SUCCESS;
    return fail("'" + options.picture + "' cannot be written");
  }
  // The window has no story column, so it shows the Simulation view unless a task was asked for.
  const bool has_task =
      options.link.find("task=") != std::string::npos || session->tasks().index() > 0;
  if (!has_task) session->navigator().play_freely();
  if (options.paused) session->playback().pause(Playback::State::paused_by_script);

  const std::string why_not = run_window(*session, options.still.width, options.still.dark);
  return why_not.empty() ? EXIT_SUCCESS : fail("No window: " + why_not);
}
