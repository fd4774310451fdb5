// The hints for a user who has left the story. They lead from a write to a stale read, and from there
// back to quorums that overlap.

#include "quorum_calculator/model.hpp"
#include "quorum_calculator/texts.hpp"

namespace microsims {
namespace {

namespace texts = quorum_calculator_texts;

Hint suggest_write(const char* id, std::string news, std::string words = texts::press_write_now) {
  return {.news = std::move(news),
          .words = std::move(words),
          .control = "simulate-write",
          .expected_mark = "write-acknowledged",
          .id = id};
}

Hint suggest_stale_read(const char* id, std::string news) {
  return {.news = std::move(news),
          .words = texts::press_stale,
          .control = "simulate-stale-read",
          .expected_mark = "stale-read",
          .id = id};
}

Hint suggest_setting(const char* id, std::string news, Text words, const char* control, int value) {
  return {.news = std::move(news),
          .words = fill(words, {{control, value}}),
          .control = control,
          .value = static_cast<double>(value),
          .id = id};
}

}  // namespace

// If too few replicas are up for the next step, this suggests restarting one instead.
Hint QuorumCalculator::hint() const {
  Hint hint = next_step();
  const int up = quorum_.n - down();
  const bool refused = refused_ && up < (refused_->is_write ? quorum_.w : quorum_.r);
  const bool disabled = hint.control == "simulate-stale-read" && !can_read_past();
  const double* quorum = hint.value ? std::get_if<double>(&*hint.value) : nullptr;
  const int needed = hint.control == "simulate-write"  ? quorum_.w
                     : hint.control == "simulate-read" ? quorum_.r
                     : quorum                          ? static_cast<int>(*quorum)
                                                       : 0;
  if (up >= needed && !refused && !disabled) return hint;
  if (refused) hint.news = refused_->is_write ? texts::write_refused : texts::read_refused;
  int first = 0;
  while (store_.up(first)) ++first;
  return {.news = std::move(hint.news),
          .words = fill(texts::bring_back, {{"up", up}, {"n", quorum_.n}, {"node", first + 1}}),
          .control = phrase({node_id(first), "-down"}),
          .value = false,
          .id = "restart"};
}

Hint QuorumCalculator::next_step() const {
  const auto& [n, w, r] = quorum_;
  const auto &write = store_.last_write(), &read = store_.last_read();
  const std::string price = price_of(store_.latest());
  if (store_.letting_arrive()) return {.news = texts::copies_arrive, .id = "delivering"};
  if (store_.read_follows())
    return {.news = fill(texts::new_write_first, {{"price", price}}), .id = "writing-first"};
  if (write && !write->over)
    return {.news = fill(texts::write_goes, {{"price", price}, {"w", write->needed}}),
            .id = "writing"};
  if (read && !read->over) {
    const Text news = read->by_luck ? texts::read_may_miss
                      : was_stale_  ? texts::read_again
                                    : texts::read_goes;
    return {.news = fill(news, {{"r", read->needed}}), .id = "reading"};
  }
  if (read) return next_step_after(*read);
  if (!write) {
    const Text news = down() > 0   ? texts::replicas_down
                      : was_reset_ ? texts::new_store
                                   : texts::opening;
    return suggest_write("opening", fill(news, {{"n", n}, {"price", price}, {"down", down()}}),
                         fill(texts::press_write, {{"price", price_of(store_.latest() + 1)}}));
  }
  if (write->succeeded && write->needed != w)
    return suggest_write("new-w", fill(texts::next_write, {{"w", w}}));
  const int late = store_.late(), missed = static_cast<int>(store_.missed().size());
  if (missed >= r && !quorum_.consistent())
    return suggest_stale_read("may-miss", fill(texts::may_miss, {{"sum", w + r}}));
  const Text news = !write->succeeded                                   ? texts::write_failed
                    : was_stale_ && must_meet() && quorum_.consistent() ? texts::meets_again
                    : late > 0                                          ? texts::written_some
                    : missed > 0                                        ? texts::written_not_all
                                                                        : texts::written_all;
  return {
      .news = fill(
          news, {{"sum", w + r}, {"w", w}, {"price", price}, {"late", late}, {"missed", missed}}),
      .words = texts::press_read,
      .control = "simulate-read",
      .expected_mark = missed < r || must_meet() ? "fresh-read" : "",
      .id = "written"};
}

Hint QuorumCalculator::next_step_after(const Request& read) const {
  const auto& [n, w, r] = quorum_;
  if (!read.succeeded) {
    return {.news = texts::read_failed,
            .words = texts::press_read_again,
            .control = "simulate-read",
            .id = "read-failed"};
  }
  const std::string price = price_of(read.version);
  if (read.stale()) {
    // The settings can be consistent here if W was raised after the write that was missed.
    const std::string news =
        fill(quorum_.consistent() ? texts::stale_earlier_w : texts::stale,
             {{"old", price}, {"price", price_of(read.confirmed)}, {"w", read.waited_for}});
    Hint hint = quorum_.consistent()
                    ? suggest_write("stale", news)
                    : suggest_setting("stale", news, texts::raise_r, "r", n - w + 1);
    hint.ending = true;
    return hint;
  }
  if (!quorum_.consistent()) {
    if (store_.missed().empty())
      return suggest_setting("fresh", fresh_news(read), texts::raise_r, "r", n - w + 1);
    return suggest_stale_read(
        "lucky", read.by_luck ? fill(texts::fresh_by_luck, {{"price", price}}) : fresh_news(read));
  }
  const std::vector<int> both = overlap();
  if (was_stale_ && must_meet() && !both.empty()) {
    return {.news = fill(texts::always_meets, {{"price", price}}), .ending = true, .id = "overlap"};
  }
  const std::string news =
      (store_.missed().empty() && w < n) || both.empty()
          ? fresh_news(read)
          : fill(texts::fresh_by_rule,
                 {{"price", price}, {"count", both.size()}, {"numbers", node_numbers(both)}});
  if (store_.late() == 0 && w < n) return suggest_write("fresh", news);
  return w < n ? suggest_setting("fresh", news, texts::lower_r, "r", n - w)
               : suggest_setting("fresh", news, texts::lower_w, "w", r < n ? n - r : n - 1);
}

// A failed write may have reached some replicas, and one that is down may lack the last write.
std::string QuorumCalculator::fresh_news(const Request& read) const {
  return fill(read.version > read.confirmed ? texts::failed_but_read
              : store_.all_have_latest()    ? texts::fresh_everywhere
                                            : texts::fresh_among_confirmed,
              {{"price", price_of(read.version)}});
}

}  // namespace microsims
