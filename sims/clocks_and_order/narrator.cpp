// Names each situation, and then words it for the status line and a screen reader.

#include "clocks_and_order/narrator.hpp"

#include <cmath>

#include "clocks_and_order/model/model.hpp"
#include "clocks_and_order/text_lists.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::clocks_sim {
namespace {

namespace texts = clocks_and_order_texts;
using distributed::simulation::to_milliseconds;
using Event = StampedEvents::Event;
using Writes = ClocksAndOrder::Writes;

enum class Situation {
  opening,

  // A later write is lost.
  lost_to_fast_clock,
  correction_lost,
  lost_to_clock_jump,
  lost_to_lamport_count,
  lost_on_timestamps,  // a tie, or a lead that a hybrid clock inherited
  lost_and_overwritten,

  // Something is in progress.
  write_not_seen_yet,
  write_in_flight,
  concurrent_writes_in_flight,
  messages_in_flight,
  in_commit_wait,

  // All three nodes agree.
  siblings_everywhere,
  saved_during_commit_wait,
  saved_at_same_instant,
  later_write_survived,
  latest_write_everywhere,

  // What the last move led to.
  skew_changed,
  nothing_new,
  siblings,
  siblings_replaced,
  commit_wait_over,
  successor_wins,
  wall_clock_was_right,
  one_write_wins,
  two_nodes_agree,
  nodes_disagree,
};

std::size_t latest_event(const ClocksAndOrder& model) {
  return model.copies().events().events().size() - 1;
}

std::size_t latest_write(const ClocksAndOrder& model) {
  return model.copies().events().writes().back();
}

Writes kept_at(const ClocksAndOrder& model, NodeId node) {
  return model.copies().values(node, model.stamp());
}

bool nodes_agree(const ClocksAndOrder& model) {
  return model.replicas_agree() && !model.copies().known(0).empty();
}

// How many writes a node would keep if it had them all.
std::size_t surviving_writes(const ClocksAndOrder& model) {
  const StampedEvents& events = model.copies().events();
  return events.kept(model.stamp(), events.writes()).size();
}

std::optional<std::size_t> write_in_commit_wait(const ClocksAndOrder& model) {
  std::optional<std::size_t> last;
  for (const std::size_t write : model.copies().events().writes()) {
    if (model.copies().events().done(model.stamp(), write) > model.copies().now()) last = write;
  }
  return last;
}

struct Contest {
  std::size_t kept, rival;
};

// The latest write that no node has kept, and the one that its own node stores instead.
std::optional<Contest> latest_loss(const ClocksAndOrder& model) {
  if (const auto write = model.just_lost(); write && model.is_by_hand()) {
    const std::size_t kept = kept_at(model, model.event(latest_event(model)).node)[0];
    if (kept < *write) return Contest{kept, *write};
  }
  const Writes lost = model.lost_writes();
  if (lost.empty()) return std::nullopt;
  if (!nodes_agree(model) && !(model.is_by_hand() && lost.back() == latest_write(model)))
    return std::nullopt;
  return Contest{kept_at(model, model.event(lost.back()).node)[0], lost.back()};
}

// The two writes that a node chose between at the latest save or arrival.
std::optional<Contest> latest_contest(const ClocksAndOrder& model) {
  const Event& latest = model.event(latest_event(model));
  const Writes kept = kept_at(model, latest.node);
  if (latest.kind == Event::send || kept.size() != 1) return std::nullopt;
  const auto rival = model.rival_at(latest_event(model));
  if (!rival || model.event(*rival).at == model.event(kept[0]).at) return std::nullopt;
  return Contest{kept[0], *rival};
}

// The earlier write that beats this one.
std::size_t winner_over(const ClocksAndOrder& model, std::size_t write) {
  Writes so_far = model.copies().events().writes();
  std::erase_if(so_far, [write](std::size_t other) { return other > write; });
  return model.copies().events().kept(model.stamp(), so_far).back();
}

Situation situation_of_contest(const ClocksAndOrder& model, Contest contest) {
  if (model.stamp() == Stamp::vector &&
      model.copies().events().happened_before(contest.rival, contest.kept))
    return Situation::successor_wins;
  // Only a skew longer than a save can reorder two saves by hand.
  const bool can_lose = model.stamp() == Stamp::wall && model.is_by_hand() &&
                        model.offset(0) > ClocksAndOrder::save_time;
  const bool was_right = contest.kept > contest.rival && model.ever_lost(model.stamp()).empty();
  return can_lose && was_right ? Situation::wall_clock_was_right : Situation::one_write_wins;
}

Situation situation_of_loss(const ClocksAndOrder& model, Contest loss) {
  const Event &later = model.event(loss.rival), &earlier = model.event(loss.kept);
  if (model.timestamp(loss.rival) == model.timestamp(loss.kept))
    return Situation::lost_on_timestamps;
  if (model.stamp() == Stamp::lamport) return Situation::lost_to_lamport_count;
  if (later.node == earlier.node) return Situation::lost_to_clock_jump;
  // A hybrid clock inherits the lead of any clock that it hears from, so its own may not be to blame.
  if (model.stamp() == Stamp::hybrid && (earlier.hybrid.count > 0 || later.hybrid.count > 0))
    return Situation::lost_on_timestamps;
  const bool knew = model.copies().events().happened_before(loss.kept, loss.rival);
  return knew ? Situation::correction_lost : Situation::lost_to_fast_clock;
}

std::optional<Situation> situation_in_progress(const ClocksAndOrder& model) {
  if (!model.moment().empty()) return Situation::write_not_seen_yet;
  if (const auto packets = model.copies().in_flight(); !packets.empty()) {
    if (packets.back().sent_at != model.event(latest_write(model)).at)
      return Situation::messages_in_flight;
    return model.last_two_concurrent() ? Situation::concurrent_writes_in_flight
                                       : Situation::write_in_flight;
  }
  if (write_in_commit_wait(model)) return Situation::in_commit_wait;
  return std::nullopt;
}

Situation situation_in_agreement(const ClocksAndOrder& model) {
  const Writes kept = kept_at(model, 0);
  const std::size_t last = latest_write(model);
  if (kept.size() > 1) return Situation::siblings_everywhere;
  if (kept[0] != last) {
    const bool is_later = model.event(last).at > model.event(kept[0]).at;
    return is_later ? Situation::saved_during_commit_wait : Situation::saved_at_same_instant;
  }
  const bool is_truetime = model.stamp() == Stamp::bounded;
  // Saves by hand never overlap a commit wait, so TrueTime leaves nothing to luck.
  if (model.last_two_concurrent() && !(is_truetime && model.is_by_hand()))
    return Situation::later_write_survived;
  if (is_truetime && model.copies().events().writes().size() > 1)
    return Situation::commit_wait_over;
  return model.last_write_merged() ? Situation::siblings_replaced
                                   : Situation::latest_write_everywhere;
}

// Names the latest save or message.
std::string move_news(const ClocksAndOrder& model) {
  if (!model.is_by_hand()) return {};
  const std::size_t latest = latest_event(model);
  if (const std::optional<std::size_t> sent = model.event(latest).sent) {
    return fill(model.got_nothing_new() ? texts::nothing_new : texts::message_arrived,
                {{"editor", model.writer(*sent)}, {"other", model.writer(latest)}});
  }
  if (model.event(latest).kind == StampedEvents::Event::send) return {};
  return fill(texts::has_saved,
              {{"editor", model.writer(latest)}, {"headline", model.headline(latest)}});
}

// Says that one write's commit wait held up another editor's turn. Empty if it didn't.
std::string why_postponed(const ClocksAndOrder& model, std::size_t later, std::size_t earlier) {
  if (model.stamp() != Stamp::bounded || !model.is_by_hand() ||
      model.event(later).node == model.event(earlier).node ||
      model.event(later).at < model.copies().events().done(model.stamp(), earlier))
    return {};
  return fill(texts::postponed,
              {{"later", model.writer(later)}, {"earlier", model.writer(earlier)}});
}

std::string why_kept(const ClocksAndOrder& model, std::size_t kept, std::size_t rival) {
  if (const std::string wait = why_postponed(model, kept, rival); !wait.empty())
    return joined(move_news(model), wait);
  const NamedValues values = {{"kept", model.headline(kept)}, {"rival", model.headline(rival)}};
  if (model.stamp() == Stamp::vector && model.copies().events().happened_before(rival, kept))
    return fill(texts::kept_successor, values);
  if (model.timestamp(kept) == model.timestamp(rival)) {
    const bool is_same_node = model.event(kept).node == model.event(rival).node;
    return fill(is_same_node ? texts::kept_own_tie : texts::kept_tie, values);
  }
  return fill(kept > rival ? texts::kept_later : texts::kept_earlier, values);
}

std::string commit_wait_text(const ClocksAndOrder& model) {
  const Writes writes = model.copies().events().writes();
  const std::size_t write = writes.back();
  if (writes.size() > 1) {
    const std::string delay = why_postponed(model, write, writes[writes.size() - 2]);
    if (!delay.empty()) return joined(move_news(model), delay);
  }
  const double wait =
      to_milliseconds(model.copies().events().done(model.stamp(), write) - model.event(write).at);
  return fill(texts::wait_is_sure, {{"time", ms_text(std::round(wait))}});
}

// Names the last move too, unless that is what lost the write.
std::string after_move(const ClocksAndOrder& model, Contest loss, std::string_view words) {
  const bool is_elsewhere = model.event(latest_event(model)).node != model.event(loss.rival).node;
  return joined(is_elsewhere || model.got_nothing_new() ? move_news(model) : "", words);
}

std::string about_loss(const ClocksAndOrder& model, Text words) {
  const Contest loss = *latest_loss(model);
  const Event &later = model.event(loss.rival), &earlier = model.event(loss.kept);
  const Time ahead = (earlier.wall - earlier.at) - (later.wall - later.at);
  return after_move(model, loss,
                    fill(words, {{"later", model.writer(loss.rival)},
                                 {"earlier", model.writer(loss.kept)},
                                 {"less", later.lamport},
                                 {"more", earlier.lamport},
                                 {"ahead", ms_text(std::round(to_milliseconds(ahead)))}}));
}

std::string about_overlap(const ClocksAndOrder& model, Text words) {
  const std::size_t later = latest_write(model), earlier = kept_at(model, 0)[0];
  const double gap = std::round(to_milliseconds(model.event(later).at - model.event(earlier).at));
  return fill(
      words,
      {{"later", model.writer(later)}, {"earlier", model.writer(earlier)}, {"gap", ms_text(gap)}});
}

std::string words_for(Situation situation, const ClocksAndOrder& model) {
  const auto last_writer = [&model] { return model.writer(latest_write(model)); };
  switch (situation) {
    case Situation::opening:
      return texts::one_headline;

    case Situation::lost_to_fast_clock:
      return about_loss(model, texts::clock_was_ahead);
    case Situation::correction_lost:
      return about_loss(model, texts::lost_though_known);
    case Situation::lost_to_clock_jump:
      return about_loss(model, texts::clock_set_back);
    case Situation::lost_to_lamport_count:
      return about_loss(model, texts::counted_less);
    case Situation::lost_on_timestamps: {
      const Contest loss = *latest_loss(model);
      return after_move(model, loss, why_kept(model, loss.kept, loss.rival));
    }
    case Situation::lost_and_overwritten: {
      const std::size_t lost = *model.just_lost();
      return joined(move_news(model),
                    fill(texts::outranked, {{"rival", model.headline(lost)},
                                            {"kept", model.headline(winner_over(model, lost))}}));
    }

    case Situation::write_not_seen_yet:
      return fill(texts::not_seen, {{"other", ClocksAndOrder::editor(model.second_writer())},
                                    {"editor", last_writer()}});
    case Situation::write_in_flight:
      return fill(texts::on_its_way, {{"editor", last_writer()}});
    case Situation::concurrent_writes_in_flight:
      return texts::stamps_compared;
    case Situation::messages_in_flight:
      return texts::messages_travel;
    case Situation::in_commit_wait:
      return fill(texts::writer_waits, {{"editor", model.writer(*write_in_commit_wait(model))}});

    case Situation::siblings_everywhere:
      return fill(texts::all_kept, {{"count", kept_at(model, 0).size()}});
    case Situation::saved_during_commit_wait:
      return about_overlap(model, texts::within_wait);
    case Situation::saved_at_same_instant:
      return about_overlap(model, texts::same_instant);
    case Situation::later_write_survived:
      return texts::stays_this_time;
    case Situation::latest_write_everywhere:
      return fill(texts::last_stays, {{"editor", last_writer()}});

    case Situation::skew_changed:
      return texts::skew_changed;
    case Situation::nothing_new: {
      const bool two_agree = nodes_agree(model) && model.participants() < ClocksAndOrder::nodes;
      return joined(move_news(model), two_agree ? texts::two_agree : Text{});
    }
    case Situation::siblings:
      return joined(move_news(model), fill(texts::some_kept, {{"count", surviving_writes(model)}}));
    case Situation::siblings_replaced:
      return texts::merged;
    case Situation::commit_wait_over:
      return commit_wait_text(model);
    case Situation::successor_wins:
    case Situation::wall_clock_was_right:
    case Situation::one_write_wins: {
      const Contest contest = *latest_contest(model);
      const bool is_tie = model.timestamp(contest.kept) == model.timestamp(contest.rival);
      return joined(why_kept(model, contest.kept, contest.rival),
                    model.stamp() == Stamp::hybrid && !is_tie ? texts::pair_order : Text{});
    }
    case Situation::two_nodes_agree:
      return joined(move_news(model), texts::two_agree);
    case Situation::nodes_disagree:
      break;
  }
  return joined(move_news(model), texts::copies_differ);
}

// What to do differently, if the moves have missed the lesson.
Text advice_for(Situation situation) {
  if (situation == Situation::wall_clock_was_right) return texts::to_lose;
  return situation == Situation::successor_wins ? texts::to_conflict : Text{};
}

StatusLine status_line_for(Situation situation, const ClocksAndOrder& model) {
  if (model.is_full()) return {.news = texts::run_is_full, .control = "reset"};
  const bool needs_second_writer =
      !model.moment().empty() && model.chosen() != model.second_writer();
  return {.news = words_for(situation, model),
          .words = advice_for(situation),
          .control = needs_second_writer ? "node" : "write"};
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class ClocksNarrator final : public NarratorOf<ClocksAndOrder, Situation> {
  Situation situation_of(const ClocksAndOrder& model) const override {
    if (model.copies().events().writes().empty()) return Situation::opening;
    if (const auto loss = latest_loss(model)) return situation_of_loss(model, *loss);
    if (model.is_by_hand() && model.just_lost()) return Situation::lost_and_overwritten;
    if (const auto situation = situation_in_progress(model)) return *situation;
    if (!model.is_logical() && model.has_new_skew()) return Situation::skew_changed;
    if (model.got_nothing_new()) return Situation::nothing_new;
    if (nodes_agree(model) && model.participants() == ClocksAndOrder::nodes)
      return situation_in_agreement(model);
    if (surviving_writes(model) > 1) return Situation::siblings;
    const bool has_just_saved = latest_write(model) == latest_event(model);
    if (has_just_saved && model.last_write_merged()) return Situation::siblings_replaced;
    if (has_just_saved && model.stamp() == Stamp::bounded) return Situation::commit_wait_over;
    if (const auto contest = latest_contest(model)) return situation_of_contest(model, *contest);
    return nodes_agree(model) ? Situation::two_nodes_agree : Situation::nodes_disagree;
  }

  Narration narrate(Situation situation, const ClocksAndOrder& model) const override {
    return {status_line_for(situation, model)};
  }

  SceneSummary summary_of(const ClocksAndOrder&) const override { return {}; }

  std::string description_of(const ClocksAndOrder& model) const override {
    std::string text = status_line_for(situation_of(model), model).news;
    for (NodeId i = 0; i < ClocksAndOrder::nodes; ++i) {
      const Writes kept = model.copies().values(i, model.stamp());
      append(text, {" ",
                    fill(model.offset(i) > 0 ? texts::told_clock_ahead : texts::told_clock_right,
                         {{"editor", ClocksAndOrder::editor(i)},
                          {"time", ms_text(to_milliseconds(model.offset(i)))}}),
                    " ",
                    fill(kept.empty() ? texts::told_no_headline : texts::told_headlines,
                         {{"node", node_name(static_cast<int>(i))},
                          {"headlines", model.quoted_headlines(kept)}})});
    }
    const Writes writes = model.copies().events().writes();
    for (std::size_t i = writes.size() > 2 ? writes.size() - 2 : 0; i < writes.size(); ++i) {
      append(text, {" ", fill(texts::told_write, {{"editor", model.writer(writes[i])},
                                                  {"headline", model.quoted_headlines({writes[i]})},
                                                  {"stamp", model.timestamp(writes[i])}})});
    }
    if (const auto decision = model.latest_decision())
      append(text, {" ", fill(texts::describe_decision,
                              {{"node", node_name(static_cast<int>(decision->node))},
                               {"decision", decision->words}})});
    if (const Writes lost = model.ever_lost(model.stamp()); !lost.empty())
      append(text, {" ", fill(texts::describe_lost, {{"headline", model.headline(lost.back())}})});
    return phrase({text, " ", metrics_as_sentences(model.metrics())});
  }

  std::string experiment_results_of(const ClocksAndOrder&) const override {
    std::string text;
    const Text* name = texts::clock_names;
    for (const auto& study : ClocksAndOrder::studies()) {
      text += fill(texts::study_said, {{"stamp", *name++},
                                       {"reversed", percent_text(study.reversed)},
                                       {"lost", percent_text(study.lost)}});
      text += " ";
    }
    return text + texts::study_finding;
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr ClocksNarrator instance{};
  return instance;
}

}  // namespace microsims::clocks_sim
