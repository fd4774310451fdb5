#pragma once
// How long a reader has to watch before the status line says something.

#include "has_sentence.hpp"
#include "play.hpp"

namespace play {

/// In wall-clock seconds, at the default speed. It gives up after a minute.
inline double watch_for(microsims::Session& session, microsims::Text sentence) {
  constexpr int frames_per_second = 20;
  int frames = 0;
  while (frames < 60 * frames_per_second &&
         !HasSentence(sentence).match(narrated(session).prompt())) {
    session.tick(1.0 / frames_per_second);
    ++frames;
  }
  return static_cast<double>(frames) / frames_per_second;
}

}  // namespace play
