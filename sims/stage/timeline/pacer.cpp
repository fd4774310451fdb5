#include "stage/timeline/pacer.hpp"

#include <algorithm>

#include "stage/text/script.hpp"

namespace microsims {

double seconds_to_read(std::string_view sentence) {
  const auto words = 1 + std::count(sentence.begin(), sentence.end(), ' ');
  const auto cjk_characters = std::count_if(sentence.begin(), sentence.end(), is_cjk_lead_byte);
  return 1.2 + 0.2 * static_cast<double>(words) + 0.125 * static_cast<double>(cjk_characters);
}

StatusId id_of(const StatusLine& status) {
  std::uint64_t hash = 0xcbf29ce484222325;  // FNV-1a
  const auto add = [&hash](char c) {
    hash = (hash ^ static_cast<std::uint8_t>(c)) * 0x100000001b3;
  };
  for (const char c : status.id) add(c);
  if (!status.id.empty()) return StatusId{hash};
  for (const char c : status.text()) {
    if ((c < '0' || c > '9') && c != ',' && c != '.') add(c);
  }
  return StatusId{hash};
}

void Pacer::mark_as_read(const Model& model) {
  status_id_ = id_of(narrator_->status_line(model));
  reading_seconds_left_ = 0;
}

double Pacer::allow(const Model& model, double wall_seconds, double unpaced_ms,
                    Milliseconds next_command_at) {
  const StatusLine status = narrator_->status_line(model);
  if (const StatusId id = id_of(status); id != status_id_) {
    status_id_ = id;
    const std::string text = status.text();
    reading_seconds_left_ = text.empty() ? 0 : seconds_to_read(text);
    lookahead_.reset();
  }
  if (reading_seconds_left_ <= 0) {
    lookahead_.reset();
    return unpaced_ms;
  }
  if (!lookahead_) {
    lookahead_ = model.copy();
    status_lasts_until_ = model.now();
    status_end_found_ = false;
  }
  // Look ahead only a few steps per call, so that an expensive model doesn't stall a frame.
  constexpr int max_steps = 8;
  constexpr Milliseconds step = 20ms;
  const auto hint_ms_left = [&] {
    return static_cast<double>((status_lasts_until_ - model.now()).count());
  };
  // Whether the status line might end before it has been read, if the run continues at its unpaced rate.
  const auto needs_more_lookahead = [&] {
    return hint_ms_left() * wall_seconds < unpaced_ms * reading_seconds_left_;
  };
  for (int i = 0; i < max_steps && !status_end_found_ && needs_more_lookahead(); ++i) {
    if (!lookahead_->moving()) {
      // An idle model keeps its status line, unless the timeline skips ahead to a logged command.
      status_end_found_ = next_command_at != Milliseconds::max();
      break;
    }
    lookahead_->run(std::min(step, next_command_at - lookahead_->now()));
    status_end_found_ = lookahead_->now() >= next_command_at ||
                        id_of(narrator_->status_line(*lookahead_)) != status_id_;
    if (!status_end_found_) status_lasts_until_ = lookahead_->now();
  }
  const double share_of_reading_time = std::min(1.0, wall_seconds / reading_seconds_left_);
  reading_seconds_left_ -= wall_seconds;
  return status_end_found_ ? std::clamp(hint_ms_left() * share_of_reading_time, 0.0, unpaced_ms)
                           : unpaced_ms;
}

}  // namespace microsims
