#pragma once
// What the tests of all sims do: press, set, look, and open a link.
//
//   const Sim sim = play::sim_of_model<QuorumCalculator>("quorum-calculator");
//   const auto session = play::open(sim, "?n=5&seed=7&do=simulate-write@0&at=5");
//   play::press(*session, "simulate-read");

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "random/generator.hpp"
#include "snapshot.hpp"
#include "stage/session/link.hpp"
#include "test_narrator.hpp"

namespace play {

/// A sim without its view, with Experiments.
template <typename M>
microsims::Sim sim_of_model(std::string_view id) {
  static constexpr microsims::Question questions[] = {{"why", "Why?"}};
  microsims::Sim sim{.id = id, .title = "Title", .step = 0.1, .questions = questions};
  sim.make_model = [](std::uint64_t seed) -> std::unique_ptr<microsims::Model> {
    return std::make_unique<M>(seed);
  };
  if constexpr (requires(const M& model) { model.status_line(); }) {
    sim.narrator = narrator_of<M>;
  } else {
    sim.narrator = microsims::find_sim(id)->narrator;
  }
  return sim;
}

template <typename M>
const M& model_of(const microsims::Session& session) {
  return dynamic_cast<const M&>(session.model());
}

/// To this moment of the run, with its "?". A run that is too long for a link fails the test.
std::string link_to(const microsims::Session& session);
/// As JSON.
std::string history(const microsims::Session& session);

inline std::vector<std::string> lane_names(const microsims::Model& model) {
  std::vector<std::string> names;
  for (const auto& lane : model.lanes()) names.push_back(lane.name);
  return names;
}

/// Drops digits, commas and periods, so that sentences that differ only in a number compare equal.
inline std::string without_numbers(std::string text) {
  std::erase_if(text, [](char c) { return (c >= '0' && c <= '9') || c == ',' || c == '.'; });
  return text;
}

using Ids = std::vector<std::string>;

// An id that the model does not have fails the test.
bool enabled(const microsims::Model& model, std::string_view control);
Ids options_of(const microsims::Model& model, std::string_view control);
/// The value of a metric; fails the test if it is not known yet.
double figure(const microsims::Model& model, std::string_view metric);

Ids controls_in(const microsims::Model& model, microsims::ControlPlace place);

/// The marks of the run that are not commands, in their order.
Ids events(const microsims::Model& model);
std::size_t count_events(const microsims::Model& model, std::string_view id);

/// Seconds in which most sims come to rest, whatever was pressed.
inline constexpr double long_enough = 60;

// Of a model or a session; a refusal fails the test.
void press(const microsims::Model& model, std::string_view id);
void press(microsims::Session& session, std::string_view id);
void press_and_wait(microsims::Model& model, std::string_view id, double seconds);
/// `text` as a link has it: "3", "true", "leaderless".
void set(const microsims::Model& model, std::string_view id, std::string_view text);
void set(microsims::Session& session, std::string_view id, std::string_view text);
/// Gives commands as one gesture, as in "w=2,simulate-write". "clear-run" is the Reset button.
void perform(microsims::Session& session, std::string_view commands);

/// Whether the status line names a control of the model, and says what to do with it.
bool can_follow(const microsims::Session& session, const microsims::StatusLine& status);
/// Presses or sets what the status line names.
void follow(const microsims::Model& model, const microsims::StatusLine& status);
void follow(microsims::Session& session, const microsims::StatusLine& status);

/// Uses one of the model's controls, or disturbs a message, as chance has it.
void use_any(microsims::Session& session, distributed::Generator& rng);

/// A session as a page opens it: settings in the order of the controls, then `do` and `at`. What
/// is wrong with the link goes to `warnings`, or fails the test without them.
std::unique_ptr<microsims::Session> open(const microsims::Sim& sim, std::string_view query,
                                         std::vector<std::string>* warnings = nullptr);

}  // namespace play
