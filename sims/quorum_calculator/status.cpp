// The figure's status line, and its tour: a fresh read, a stale one, and the R that fixes it.

#include "quorum_calculator/model.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/texts.hpp"

namespace microsims {

namespace texts = quorum_calculator_texts;

StatusLine QuorumCalculator::status_line() const {
  return {.news = status(),
          .control = store_.last_write() ? "simulate-read" : "simulate-write",
          .idea = next_idea()};
}

Idea QuorumCalculator::next_idea() const {
  const auto& [n, w, r] = quorum_;
  const auto& write = store_.last_write();
  const auto& read = store_.last_read();
  if (store_.busy() || store_.letting_arrive() || !picked_.empty()) return {};
  // The tour is about a healthy cluster.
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

std::string QuorumCalculator::status() const {
  const auto& write = store_.last_write();
  const auto& read = store_.last_read();
  const std::string price = price_of(store_.latest());
  const int sum = quorum_.w + quorum_.r;
  if (refused_) return refused_->is_write ? texts::write_refused : texts::read_refused;
  if (store_.letting_arrive()) return texts::copies_arrive;
  if (store_.read_follows()) return fill(texts::new_write_first, {{"price", price}});
  if (!picked_.empty())
    return fill(texts::picking, {{"count", quorum_.r - static_cast<int>(picked_.size())}});
  if (read && !read->over) return fill(texts::read_goes, {{"r", read->needed}});
  if (read) return status_after(*read);
  if (!write) {
    Text news = texts::opening;
    if (down() > 0) {
      news = texts::replicas_down;
    } else if (was_reset_) {
      news = texts::new_store;
    } else if (!quorum_.consistent()) {
      news = texts::can_miss;
    }
    return fill(news, {{"n", quorum_.n}, {"price", price}, {"down", down()}, {"sum", sum}});
  }
  if (!write->over) return fill(texts::write_goes, {{"price", price}, {"w", write->needed}});
  if (!write->succeeded) {
    const auto answers = write->answered.size();
    // Enough replicas may be up, and then it was the delay that made the write fail.
    const bool was_delayed = store_.late() > 0 && quorum_.n - down() >= write->needed;
    return fill(was_delayed ? texts::write_timed_out : texts::write_failed,
                {{"answers", answers}, {"needed", write->needed}});
  }
  if (write->needed != quorum_.w)
    return fill(texts::next_write, {{"w", quorum_.w}, {"earlier", write->needed}});
  const int late = store_.late();
  const int missed = static_cast<int>(store_.missed().size());
  const bool only_quorum_has_it = quorum_.w + missed + down() >= quorum_.n;
  const bool is_late_for_the_rest = only_quorum_has_it && late > 0 && quorum_.w + late == quorum_.n;
  Text news = texts::written_all;
  if (missed >= quorum_.r) {
    news = texts::written_can_miss;
  } else if (is_late_for_the_rest) {
    news = texts::written_some;
  } else if (missed > 0) {
    news = texts::written_not_all;
  }
  return fill(
      news,
      {{"w", quorum_.w}, {"r", quorum_.r}, {"price", price}, {"late", late}, {"missed", missed}});
}

std::string QuorumCalculator::status_after(const Request& read) const {
  if (!read.succeeded) return texts::read_failed;
  const std::string price = price_of(read.version);
  // The settings can be consistent here if W was raised after the write that was missed.
  if (read.stale()) {
    return fill(quorum_.consistent() ? texts::stale_earlier_w : texts::stale,
                {{"old", price}, {"price", price_of(read.confirmed)}, {"w", read.waited_for}});
  }
  const std::vector<int> both = overlap();
  return fill(why_fresh(read), {{"price", price},
                                {"w", read.waited_for},
                                {"count", both.size()},
                                {"numbers", node_numbers(both)}});
}

Text QuorumCalculator::why_fresh(const Request& read) const {
  if (read.version > read.confirmed)
    return store_.last_write()->over ? texts::failed_but_read : texts::unfinished_but_read;
  if (needs_luck()) return quorum_.consistent() ? texts::lucky_earlier_w : texts::fresh_by_luck;
  if (store_.all_have_latest()) return texts::fresh_everywhere;
  if (overlap().empty() || store_.missed().empty()) return texts::fresh_among_confirmed;
  const bool is_guaranteed = quorum_.consistent() && must_meet();
  return has_read_stale_ && is_guaranteed ? texts::fresh_again : texts::fresh_by_rule;
}

}  // namespace microsims
