#pragma once
// A model together with its narrator, so that a test can ask what is said.
//
//   CHECK_THAT(play::narrated(session).describe(), HasSentence(texts::moved));

#include "stage/session/session.hpp"

namespace play {

struct Narrated {
  const microsims::Narrator& narrator;
  const microsims::Model& model;

  microsims::StatusLine status_line() const { return narrator.status_line(model); }
  /// The status line as a single string.
  std::string prompt() const { return status_line().text(); }
  std::optional<std::string> response() const { return narrator.response(model); }
  microsims::SceneSummary summary() const { return narrator.summary(model); }
  std::string describe() const { return narrator.describe(model); }
  std::string describe_experiments() const { return narrator.describe_experiments(model); }
};

inline Narrated narrated(const microsims::Session& session) {
  return {session.narrator(), session.model()};
}

/// Finds the narrator by the model's type, so the model must be one of all_sims(). Native builds only.
Narrated narrated(const microsims::Model& model);

}  // namespace play
