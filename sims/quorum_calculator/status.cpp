// The status line's answer to whatever happened last.

#include "quorum_calculator/model.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = quorum_calculator_texts;

std::string QuorumCalculator::status() const {
  const auto& write = store_.last_write();
  const auto& read = store_.last_read();
  const std::string price = price_of(store_.latest());
  const auto [event, node] = last_;
  if (event == Event::crash_or_restart) {
    const Text change = store_.up(node) ? texts::node_restarted : texts::node_crashed;
    return joined(fill(change, {{"number", node + 1}}), availability());
  }
  if (event == Event::drop) return fill(texts::write_dropped, {{"number", node + 1}});
  if (event == Event::delivery && node != nobody && !store_.up(node))
    return fill(texts::delivered_to_crashed, {{"number", node + 1}});
  if (event == Event::quorum_change && down() > 0) return availability();
  if (refused_ && event == Event::request)
    return refused_->is_write ? texts::write_refused : texts::read_refused;
  if (store_.letting_arrive()) return texts::copies_arrive;
  if (store_.read_follows()) return fill(texts::new_write_first, {{"price", price}});
  if (!picked_.empty())
    return fill(texts::picking, {{"count", quorum_.r - static_cast<int>(picked_.size())}});
  if (read && !read->over) return fill(texts::read_goes, {{"r", read->needed}});
  if (read) return status_after_read(*read);
  if (!write) return status_before_writes();
  if (!write->over) return fill(texts::write_goes, {{"price", price}, {"w", write->needed}});
  return status_after_write(*write);
}

std::string QuorumCalculator::status_before_writes() const {
  if (down() > 0) return availability();
  const bool is_new_store = was_reset_ && last_.event == Event::resize;
  if (!is_new_store && !quorum_.consistent()) return overlap_rule();
  return fill(is_new_store ? texts::new_store : texts::opening,
              {{"n", quorum_.n}, {"price", price_of(store_.latest())}});
}

std::string QuorumCalculator::status_after_write(const Request& write) const {
  const std::string price = price_of(write.version);
  const bool is_new_setting = last_.event == Event::quorum_change;
  if (write_survived_crashes())
    return fill(texts::write_survived, {{"price", price}, {"down", down()}});
  if (write_failed_from_crashes()) {
    const int tolerance = quorum_.write_tolerance();
    return fill(tolerance > 0 ? texts::too_many_crashes : texts::needs_every_replica,
                {{"tolerance", tolerance}});
  }
  if (!write.succeeded && is_new_setting) return overlap_rule();
  if (!write.succeeded) {
    // Enough replicas may be up, and then it was the delay that made the write fail.
    const bool was_delayed = store_.late() > 0 && up() >= write.needed;
    return fill(was_delayed ? texts::write_timed_out : texts::write_failed,
                {{"answers", write.answered.size()}, {"needed", write.needed}});
  }
  if (write.needed != quorum_.w && last_.event != Event::delivery)
    return fill(texts::next_write, {{"w", quorum_.w}, {"earlier", write.needed}});
  const int late = store_.late();
  const int missed = static_cast<int>(store_.missed().size());
  const bool only_quorum_has_it = write.needed + missed + down() >= quorum_.n;
  const bool is_late_for_the_rest =
      only_quorum_has_it && late > 0 && write.needed + late == quorum_.n;
  Text news = texts::written_all;
  if (missed >= quorum_.r) {
    news = texts::written_can_miss;
  } else if (is_new_setting) {
    return overlap_rule();
  } else if (is_late_for_the_rest) {
    news = texts::written_some;
  } else if (missed > 0) {
    news = texts::written_not_all;
  }
  return fill(news, {{"w", write.needed},
                     {"r", quorum_.r},
                     {"price", price},
                     {"late", late},
                     {"missed", missed}});
}

std::string QuorumCalculator::status_after_read(const Request& read) const {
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
  if (is_at_end_of_tour()) return texts::fresh_again;
  if (store_.all_have_latest()) return texts::fresh_everywhere;
  if (overlap().empty() || store_.missed().empty()) return texts::fresh_among_confirmed;
  return texts::fresh_by_rule;
}

std::string QuorumCalculator::overlap_rule() const {
  return fill(quorum_.consistent() ? texts::must_overlap : texts::can_miss,
              {{"sum", quorum_.w + quorum_.r}});
}

// Compares the replicas that are up with the quorum that they fall short of, or else with W.
std::string QuorumCalculator::availability() const {
  Text sentence = texts::enough_up;
  if (up() == 0) {
    sentence = texts::none_up;
  } else if (up() < quorum_.w) {
    sentence = texts::too_few_to_write;
  } else if (up() < quorum_.r) {
    sentence = texts::too_few_to_read;
  }
  return fill(sentence, {{"up", up()}, {"w", quorum_.w}, {"r", quorum_.r}});
}

}  // namespace microsims
