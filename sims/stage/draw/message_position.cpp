#include "stage/draw/message_position.hpp"

#include <algorithm>

#include "stage/draw/easing.hpp"

namespace microsims {

std::optional<MessagePosition> place_of(const Message& message, Microseconds now) {
  if (now < message.sent) return std::nullopt;
  const auto progress_at = [&](Microseconds at) {
    return ease_in_out(progress_between(at, message.sent, message.due));
  };
  // A message sent across a network partition is lost at once, but is shown traveling halfway.
  const bool sent_over_cut_link = message.fate == Delivery::lost && message.ended == message.sent;
  const Microseconds half_latency = (message.due - message.sent) / 2;
  const Microseconds ended = sent_over_cut_link ? message.sent + half_latency : message.ended;
  const Microseconds visible_for =
      sent_over_cut_link ? std::min(half_latency, fade_duration) : fade_duration;
  if (message.is_in_flight() || now < ended) {
    // Stay just inside the path until the message arrives or is lost.
    return MessagePosition{std::clamp(progress_at(now), 0.001f, 0.999f)};
  }
  if (message.fate == Delivery::arrived || now >= ended + visible_for) return std::nullopt;
  const float fade_progress = progress_between(now, ended, ended + visible_for);
  const float share = message.fate == Delivery::refused ? 1 : progress_at(ended);
  return MessagePosition{.share = share, .opacity = 1 - fade_progress, .has_failed = true};
}

}  // namespace microsims
