// The figure's tour: a fresh read, a stale one, and the R that fixes it. Then the reader crashes
// replicas until a write fails.

#include "quorum_calculator/model.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/texts.hpp"

namespace microsims {

namespace texts = quorum_calculator_texts;

StatusLine QuorumCalculator::status_line() const {
  StatusLine line{.news = status(),
                  .control = store_.last_write() ? "simulate-read" : "simulate-write",
                  .idea = next_idea()};
  const bool needs_more_crashes = has_read_stale_ && write_survived_crashes();
  if (has_failed_from_crashes_ || !(is_at_end_of_tour() || needs_more_crashes)) return line;
  line.words = needs_more_crashes ? texts::invite_another_crash : texts::invite_crashes;
  line.invitation = Command{phrase({node_id(store_.live().front()), "-down"}), true};
  return line;
}

Idea QuorumCalculator::next_idea() const {
  const auto& [n, w, r] = quorum_;
  const auto& write = store_.last_write();
  const auto& read = store_.last_read();
  if (store_.busy() || store_.letting_arrive() || !picked_.empty()) return {};
  if (last_.event == Event::crash_or_restart)
    return down() > 0 ? Idea{texts::idea_write, "simulate-write"} : Idea{};
  if (write_failed_from_crashes()) return {stage_texts::story_start, "story"};
  // The other links are about a healthy cluster.
  if (down() > 0 || refused_ || (write && !write->succeeded)) return {};
  if (read && read->stale()) {
    // The read has to overlap the last write, which may have used a smaller W.
    const int safe_r = n - std::min(w, read->waited_for) + 1;
    return {fill(texts::idea_raise_r, {{"r", safe_r}}),
            phrase({"r=", safe_r, ",simulate-worst-read"})};
  }
  if (can_read_past()) return {texts::idea_stale, "simulate-stale-read"};
  if (!write) return {};
  if (!read || !read->succeeded) return {texts::idea_read, "simulate-read"};
  if (has_read_stale_ || w == n) return {stage_texts::story_start, "story"};
  return {fill(texts::idea_miss, {{"r", n - w}}), phrase({"r=", n - w, ",simulate-stale-read"})};
}

bool QuorumCalculator::is_at_end_of_tour() const {
  const auto& write = store_.last_write();
  if (last_.event != Event::request || down() > 0 || !current_sale()) return false;
  const bool is_guaranteed = write && write->succeeded && quorum_.consistent() && must_meet();
  // With W = N, there is no stale read to show first.
  return is_guaranteed && (has_read_stale_ || quorum_.w == quorum_.n);
}

bool QuorumCalculator::has_just_written() const {
  return last_.event == Event::request && store_.last_write() && !store_.last_read() &&
         !store_.busy() && !refused_ && picked_.empty();
}

bool QuorumCalculator::write_survived_crashes() const {
  if (!has_just_written() || down() == 0) return false;
  // A replica can crash with its acknowledgment already in flight.
  return store_.last_write()->succeeded && up() >= store_.last_write()->needed;
}

bool QuorumCalculator::write_failed_from_crashes() const {
  if (!has_just_written()) return false;
  const Request& write = *store_.last_write();
  return !write.succeeded && write.needed == quorum_.w && up() < quorum_.w;
}

}  // namespace microsims
