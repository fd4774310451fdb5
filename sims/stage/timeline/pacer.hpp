#pragma once
// Slows a run down so that each status line stays on screen long enough to be read. A copy of the model runs
// ahead to find out when the current status line will be replaced, and the simulated time until then is
// spread over the reading time.
//
//   status line | Your write is in flight.                      | The leader has it.
//   simulated   |-------------------- 0.5 s --------------------|
//   wall clock  |-------------------- 2.4 s --------------------|

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>

#include "stage/model/narrator.hpp"

namespace microsims {

/// Estimates a sentence's reading time: 1.2 s, plus 0.2 s per word or 0.125 s per CJK character.
double seconds_to_read(std::string_view sentence);

/// Two status lines with the same id count as one for pacing, even if their wording differs.
enum class StatusId : std::uint64_t {};

/// A hash of StatusLine::id. For a status line that doesn't set one, a hash of its text without the numbers, so
/// that a running counter doesn't make it a new status line.
StatusId id_of(const StatusLine& status);

class Pacer {
 public:
  explicit Pacer(const Narrator& narrator) : narrator_(&narrator) {}

  /// How many simulated milliseconds may pass in the next `wall_seconds`. At most `unpaced_ms`, the
  /// amount that would pass without pacing.
  /// `next_command_at` is the time of the next logged command, or Milliseconds::max() if there is none.
  double allow(const Model& model, double wall_seconds, double unpaced_ms,
               Milliseconds next_command_at);

  /// Discards the copy of the model that runs ahead. Call this when the model's future has changed,
  /// as it does with every command.
  void discard_lookahead() { lookahead_.reset(); }
  /// Stops slowing down for the current status line. Call this when playback pauses there, which gives the
  /// user time to read it anyway.
  void mark_as_read(const Model& model);

  /// Forgets the status line and the lookahead.
  void reset() { *this = Pacer{*narrator_}; }

 private:
  const Narrator* narrator_;
  std::optional<StatusId> status_id_;
  double reading_seconds_left_ =
      0;  // how much longer the current status line needs to stay on screen
  std::unique_ptr<Model> lookahead_;  // the copy of the model that runs ahead
  // The lookahead has confirmed that the status line lasts until this time.
  Milliseconds status_lasts_until_ = 0ms;
  bool status_end_found_ =
      false;  // whether the status line is replaced right after status_lasts_until_
};

}  // namespace microsims
