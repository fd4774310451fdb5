// The story: the learner delivers the updates and routes the reads, from the weakest level to the strongest.

#include "consistency_levels/story.hpp"

#include "consistency_levels/model/model.hpp"
#include "consistency_levels/staging.hpp"
#include "consistency_levels/text_lists.hpp"

namespace microsims {
namespace {

namespace t = consistency_levels_texts;
using tasks::Attempt, tasks::doomed, tasks::lost, tasks::miss, tasks::note, tasks::Status,
    tasks::won;
using Anomaly = ConsistencyLevels::Anomaly;

constexpr NodeId ann = 0, ben = 1, cleo = 2, node_3 = 2;
constexpr std::uint32_t post = 0, reply = 1;

// The client's latest answered read of a register, or null.
const StoreCall* last_read(const ConsistencyLevels& feed, NodeId client, std::uint32_t key) {
  const StoreCall* last = nullptr;
  for (const StoreCall& call : feed.store().calls()) {
    if (feed.client_of(call) == client && call.kind == Operation::read && call.key == key &&
        call.answered())
      last = &call;
  }
  return last;
}

bool saw(const ConsistencyLevels& feed, NodeId client, std::uint32_t key) {
  const StoreCall* read = last_read(feed, client, key);
  return read && read->write != 0;
}

bool has(const ConsistencyLevels& feed, NodeId node, std::uint32_t key) {
  return feed.store().latest(node, key) != 0;
}

// Whether the client has finished a reload, and isn't in the middle of another.
bool has_reloaded(const ConsistencyLevels& feed, NodeId client) {
  const StoreCall* read = last_read(feed, client, post);
  return read && read == feed.feed(client).last;
}

const StoreCall* read_with(const ConsistencyLevels& feed, Anomaly anomaly) {
  for (const StoreCall& call : feed.store().calls()) {
    if (feed.anomaly_of(call) == anomaly) return &call;
  }
  return nullptr;
}

Status own_goal(const Attempt& attempt, const ConsistencyLevels& feed) {
  if (const StoreCall* read = read_with(feed, Anomaly::own_write))
    return won(t::own_result, {{"node", read->node + 1}});
  if (attempt.count("written") == 0) return {};
  if (feed.has_finished()) return lost(t::own_everywhere);
  return saw(feed, ann, post) ? miss(t::own_fresh) : note(t::own_written);
}

Status back_goal(const Attempt&, const ConsistencyLevels& feed) {
  if (const StoreCall* read = read_with(feed, Anomaly::went_back))
    return won(t::back_result, {{"node", read->node + 1}});
  if (feed.has_finished()) return lost(t::own_everywhere);
  if (saw(feed, ben, post)) return note(t::back_seen);
  return last_read(feed, ben, post) ? miss(t::back_unseen) : Status{};
}

Status session_goal(const Attempt&, const ConsistencyLevels& feed) {
  const StoreCall* last = feed.feed(ann).last;
  if (!last || last->kind == Operation::write)
    return has(feed, node_3, post) ? lost(t::session_caught_up) : Status{};
  if (!last->answered()) return feed.moving() ? Status{} : note(t::session_waiting);
  const bool waited = last->answered_at - last->sent_at > distributed::simulation::milliseconds(10);
  return waited ? won(t::session_result) : lost(t::session_caught_up);
}

Status early_goal(const Attempt&, const ConsistencyLevels& feed) {
  if (read_with(feed, Anomaly::reply_first)) return won(t::early_result);
  if (has(feed, node_3, post)) return lost(t::early_post_arrived);
  return has_reloaded(feed, cleo) ? miss(t::early_nothing) : Status{};
}

Status causal_goal(const Attempt& attempt, const ConsistencyLevels& feed) {
  if (has(feed, node_3, post)) return lost(t::early_post_arrived);
  const bool has_read = has_reloaded(feed, cleo);
  if (!feed.is_holding_reply(node_3)) return has_read ? miss(t::early_nothing) : Status{};
  // Only a reload after the delivery counts.
  bool is_after = false;
  for (const Mark& mark : attempt.marks) {
    if (is_listed(mark.id, "read-c-3,deliver-2-3")) is_after = mark.id == "read-c-3";
  }
  return has_read && is_after ? won(t::causal_result) : note(t::causal_held);
}

Status strong_goal(const Attempt& attempt, const ConsistencyLevels& feed) {
  if (attempt.count("written") == 0)
    return last_read(feed, cleo, post) ? miss(t::strong_unfinished) : Status{};
  const StoreCall* read = last_read(feed, cleo, post);
  if (!read || read->sent_at < feed.store().calls().front().answered_at)
    return note(t::strong_written);
  return won(t::strong_result);
}

// Ann's and Ben's numbers are also those of their nodes and of the registers that they write.
Status first_goal(const Attempt&, const ConsistencyLevels& feed) {
  const auto about = [](auto status, Text words, NodeId client, NodeId node = 0) {
    return status(
        words, {{"name", t::people[client]}, {"other", t::people[1 - client]}, {"node", node + 1}});
  };
  for (const NodeId client : {ann, ben}) {
    if (saw(feed, client, 1 - client))
      return about(lost, t::first_saw_other, client, last_read(feed, client, 1 - client)->node);
  }
  // A reload reads the post last.
  const StoreCall* bens = last_read(feed, ben, post);
  const bool is_done[] = {saw(feed, ann, post),
                          bens && saw(feed, ben, reply) && bens > last_read(feed, ben, reply)};
  if (is_done[ann] && is_done[ben] && !feed.live().is(rung("sequential")))
    return won(t::first_result);
  // A reload in flight may already have read what it needs.
  if (!feed.moving()) {
    for (const NodeId client : {ann, ben}) {
      if (!is_done[client] && has(feed, node_3, 1 - client))
        return about(doomed, t::first_no_node, client);
    }
    if (!is_done[ann] && !is_done[ben] && has(feed, ann, post) && has(feed, ben, reply))
      return doomed(t::first_one_node);
  }
  if (is_done[ann] == is_done[ben]) return {};
  return about(note, t::first_half, is_done[ann] ? ann : ben);
}

bool read_before_replying(const ConsistencyLevels& feed) {
  for (const StoreCall& call : feed.store().calls()) {
    if (feed.client_of(call) != ben) continue;
    if (call.kind == Operation::write) return false;
    if (call.answered() && call.write != 0) return true;
  }
  return false;
}

Status phone_goal(const Attempt&, const ConsistencyLevels& feed) {
  if (read_before_replying(feed)) return doomed(t::phone_held);
  if (has_reloaded(feed, cleo) && !saw(feed, cleo, post))
    return saw(feed, cleo, reply) ? won(t::phone_result) : lost(t::early_nothing);
  return has(feed, node_3, post) && !feed.moving() ? lost(t::early_post_arrived) : Status{};
}

}  // namespace

const tasks::Story& consistency_levels_story() {
  using levels_scene::Layout, levels_scene::Part, tasks::goal;
  static const tasks::Story story{
      .steps = {{.texts = t::tasks::own(),
                 .controls = "post,read-a-*,deliver-*",
                 .shows = show(Layout::chat, Part::promises),
                 .shows_once_won = parts(Part::own_writes),
                 .goal = goal<own_goal>,
                 .solution = "post ... +1500 read-a-3 ..."},
                {.texts = t::tasks::back(),
                 .start = "post ...",
                 .controls = "read-b-*,deliver-*",
                 .shows = show(Layout::chat, Part::promises, Part::own_writes),
                 .shows_once_won = parts(Part::monotonic_reads),
                 .goal = goal<back_goal>,
                 .solution = "read-b-1 ... +1500 read-b-3 ..."},
                {.texts = t::tasks::session(),
                 .settings = "level=session",
                 .start = "post ...",
                 .controls = "read-a-3,deliver-*",
                 // The scoreboard would answer the prediction.
                 .shows = show(Layout::chat, Part::own_writes, Part::monotonic_reads),
                 .shows_once_won = parts(Part::promises),
                 .correct = 2,
                 .goal = goal<session_goal>,
                 .solution = "read-a-3 ... +1500 deliver-1-3 ..."},
                {.texts = t::tasks::early(),
                 .settings = "level=session&second-register=true",
                 .start = "post ... deliver-1-2 ... read-b-2 ... reply ...",
                 .controls = "read-c-3,deliver-*",
                 .shows =
                     show(Layout::chat, Part::promises, Part::own_writes, Part::monotonic_reads),
                 .shows_once_won = parts(Part::causal),
                 .hides_hand = true,  // it would point at the answer
                 .goal = goal<early_goal>,
                 .solution = "deliver-2-3 ... read-c-3 ..."},
                {.texts = t::tasks::causal(),
                 .settings = "level=causal&second-register=true",
                 .start = "post ... deliver-1-2 ... read-b-2 ... reply ...",
                 .controls = "read-c-3,deliver-*",
                 .shows = show(Layout::chat, Part::session_promises, Part::own_writes,
                               Part::monotonic_reads, Part::causal),
                 .shows_once_won = parts(Part::promises),
                 .correct = 3,
                 .goal = goal<causal_goal>,
                 .solution = "deliver-2-3 ... read-c-3 ..."},
                {.texts = t::tasks::strong(),
                 .settings = "level=strong",
                 .start = "post ...",
                 .controls = "read-c-*,deliver-*",
                 .shows = show(Layout::chat, Part::promises, Part::own_writes,
                               Part::monotonic_reads, Part::causal),
                 .shows_once_won = parts(Part::linearizable),
                 .goal = goal<strong_goal>,
                 .solution = "deliver-1-2 ... +1500 read-c-3 ..."}},
      .puzzles =
          {{.texts = t::tasks::phone(),
            .settings = "level=causal&second-register=true",
            .start = "post ...",
            .controls = "reply,read-b-*,read-c-3,deliver-*",
            .shows = levels_scene::all_guarantees,
            .goal = goal<phone_goal>,
            .solution = "reply ... +900 deliver-2-3 ... read-c-3 ...",
            .budget = {"read-c-3", 1},
            .depth = 5},
           {.texts = t::tasks::first(),
            .settings = "level=causal&second-register=true",
            .controls = "post,reply,read-a-2,read-a-3,read-b-1,read-b-3,deliver-*",
            .shows = show(Layout::chat, Part::promises, Part::causal, Part::sequential),
            .goal = goal<first_goal>,
            .solution =
                "post ... deliver-1-2 ... read-a-2 ... reply ... deliver-2-3 ... read-b-3 ...",
            .depth = 6}},
      .recap = {t::recap_rule, t::recap_trade_off, t::recap_fine_print, t::recap_real_systems,
                t::recap_question, t::recap_answer},
      .unrelated_controls = "is,is-not,take-history,operation,begins,reads"};
  return story;
}

}  // namespace microsims
