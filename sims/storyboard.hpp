#pragma once
// Draws a sim's whole story on one sheet, for reviewing it at a glance, and prints its transcript.
// For a single task, it draws every caption instead.

#include <algorithm>
#include <cstdio>
#include <string>
#include <utility>
#include <vector>

#include "caption_routes.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/raster/still.hpp"
#include "stage/story/task_words.hpp"
#include "stage/text/wording.hpp"

namespace microsims {

/// Arranges images of the same width in rows of about 2,000 pixels.
inline Bitmap contact_sheet(const std::vector<Bitmap>& frames) {
  constexpr int gap = 8;
  const int count = static_cast<int>(frames.size()), width = frames.front().width + gap;
  const int columns = std::clamp(2000 / width, 1, count);
  int height = 0;
  for (const Bitmap& frame : frames) height = std::max(height, frame.height + gap);
  Bitmap sheet{columns * width, (count + columns - 1) / columns * height, {}};
  sheet.pixels.assign(static_cast<std::size_t>(sheet.width) * sheet.height, 0xff808080);
  for (int i = 0; i < count; ++i) {
    const Bitmap& frame = frames[static_cast<std::size_t>(i)];
    for (int y = 0; y < frame.height; ++y) {
      std::copy_n(
          &frame.pixels[static_cast<std::size_t>(y) * frame.width], frame.width,
          sheet.row(i / columns * height + y) + static_cast<std::ptrdiff_t>(i % columns) * width);
    }
  }
  return sheet;
}

/// Draws each task at its start and at its result, and prints what it says on the way.
inline Bitmap draw_storyboard(Session& session, Still still) {
  const TaskPlayer& player = session.tasks();
  std::vector<Bitmap> frames;
  const auto add_frame = [&] {
    const std::string caption = Presenter{session}.story_sentence();
    still.caption = caption;
    frames.push_back(render_still(session, still));
  };
  std::string printed;
  for (const std::string_view id : session.navigator().task_ids()) {
    (void)session.navigator().open_task(id);
    add_frame();
    for (int press = 0; press < 5; ++press) {
      do {
        const TaskWords words = task_words(session.tasks());
        const std::string line =
            without_markup(!words.note.empty()   ? words.note
                           : !words.hint.empty() ? words.hint
                                                 : phrase({words.sentence, " ", words.task}));
        if (std::exchange(printed, line) != line) std::puts(phrase({id, ": ", line}).c_str());
      } while (session.tasks().is_performing() && session.tick(0.1));
      if (player.screen() == TaskPlayer::Screen::result) break;
      const bool was_asking = player.screen() == TaskPlayer::Screen::question;
      session.navigator().advance_story(0);
      // A prediction offers its moves only once it has been answered.
      if (was_asking && player.screen() == TaskPlayer::Screen::task) add_frame();
    }
    add_frame();
  }
  return contact_sheet(frames);
}

/// Draws each caption of the task on screen at the end of two routes, and prints those routes.
inline Bitmap draw_captions(Session& session, Still still) {
  const std::string id = session.navigator().current_task();
  const TaskPlayer& player = session.tasks();
  const StringTable strings{session.sim().texts()};
  std::vector<Bitmap> frames;
  for (const Moves& route : routes_to_captions(player)) {
    (void)session.navigator().open_task(id);
    if (player.task().asks()) session.navigator().advance_story();
    std::string script;
    for (const Command& move : route) {
      (void)session.perform_gesture({&move, 1});
      (void)session.advance(seconds_of(player.task().pace));
      append(script, {" ", word_for(move)});
    }
    session.navigator().act_in_task(&TaskPlayer::attack);
    while (session.tasks().is_performing()) session.tick(0.25);
    // A route may pass through a loss that the learner is told of, and then the caption never appears.
    if (player.has_played_on()) continue;
    std::string_view key = "setup";
    for (const auto& [name, sentence] : strings.english()) {
      if (sentence == player.status().key.english()) key = name;
    }
    const std::string& said = player.status().sentence;
    const std::string caption =
        phrase({frames.size() + 1, ". ",
                without_markup(said.empty() ? task_words(player).sentence : said)});
    std::puts(phrase({caption, "\n   ", key, ", after:", script}).c_str());
    still.caption = caption;
    frames.push_back(render_still(session, still));
  }
  return contact_sheet(frames);
}

}  // namespace microsims
