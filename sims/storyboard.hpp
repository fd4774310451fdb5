#pragma once
// Draws a sim's whole story on one sheet, for reviewing it at a glance, and prints its transcript.

#include <algorithm>
#include <cstdio>
#include <string>
#include <utility>
#include <vector>

#include "stage/narration/narrator.hpp"
#include "stage/narration/task_words.hpp"
#include "stage/raster/still.hpp"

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
inline Bitmap draw_tasks(Session& session, const Still& still) {
  const TaskPlayer& player = session.tasks();
  std::vector<Bitmap> frames;
  std::string printed;
  for (const std::string_view id : session.task_ids()) {
    (void)session.open_task(id);
    frames.push_back(render_still(session, still));
    for (int press = 0; press < 5; ++press) {
      do {
        const TaskWords words = task_words(session);
        const std::string line =
            without_markup(!words.note.empty()   ? words.note
                           : !words.hint.empty() ? std::string{words.hint.view()}
                                                 : phrase({words.sentence, " ", words.task}));
        if (std::exchange(printed, line) != line) std::puts(phrase({id, ": ", line}).c_str());
      } while (session.is_performing() && session.tick(0.1));
      if (player.screen() == TaskPlayer::Screen::result) break;
      session.advance_story(0);
    }
    frames.push_back(render_still(session, still));
  }
  return contact_sheet(frames);
}

/// Follows the story as a user would. Draws the opening, one frame during each step, and each result.
inline Bitmap draw_storyboard(Session& session, Still still) {
  using Screen = StoryPlayer::Screen;
  constexpr double frame_seconds = 0.05;
  still.shows_story = true;
  if (session.tasks().story()) return draw_tasks(session, still);
  const StoryPlayer& player = session.story();
  std::vector<Bitmap> frames{render_still(session, still)};
  std::string printed;
  const auto print = [&](double seconds) {
    const std::string sentence = Narrator{session}.story_sentence();
    if (sentence == printed) return;
    printed = sentence;
    std::printf("step %zu %5.1f s  %s\n", player.current() + 1, seconds, sentence.c_str());
  };
  for (int press = 0; press < 30 && player.screen() != Screen::finished; ++press) {
    print(0);
    const bool is_prepared = player.screen() == Screen::setup &&
                             !player.story()->steps[player.current()].prepare.empty();
    if (is_prepared || player.screen() == Screen::challenge)
      frames.push_back(render_still(session, still));
    session.advance_story(0);
    const Milliseconds start = session.timeline().now();
    double seconds = 0;
    bool has_drawn = false;
    for (; player.is_performing() && session.running() && seconds < 300; seconds += frame_seconds) {
      print(seconds);
      session.tick(frame_seconds);
      const bool is_under_way = session.model().moving() && session.timeline().now() > start;
      if (has_drawn || seconds < 1.2 || !is_under_way) continue;
      frames.push_back(render_still(session, still));
      has_drawn = true;
    }
    print(seconds);
    if (player.screen() == Screen::result || player.screen() == Screen::away)
      frames.push_back(render_still(session, still));
    if (player.screen() == Screen::away) {
      std::printf("Step %zu failed: one of its waits never ended.\n", player.current() + 1);
      break;
    }
    if (player.screen() == Screen::playing) {
      std::printf("Step %zu is stuck: the model rejected a command.\n", player.current() + 1);
      break;
    }
  }
  return contact_sheet(frames);
}

}  // namespace microsims
