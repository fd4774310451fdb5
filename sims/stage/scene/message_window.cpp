#include "stage/scene/message_window.hpp"

#include <algorithm>

#include "stage/scene/learner_moves.hpp"
#include "stage/scene/message_legend.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

using Rank = RankedMessage::Rank;

// Returns a time before the run if there is no such move.
Milliseconds last_move_by(const std::vector<const Mark*>& moves, Microseconds time) {
  const auto next = std::partition_point(moves.begin(), moves.end(),
                                         [time](const Mark* move) { return move->at <= time; });
  return next == moves.begin() ? -1ms : next[-1]->at;
}

bool waits_for_learner(const Model& model, const Message& message) {
  return message.is_in_flight() && model.record().find(message.number) &&
         model.why_fault_not_allowed(message, Fault::delay) == stage_texts::message_is_held.view();
}

// Ranks each message in turn, by comparing it with those just before it.
struct MessageRanking {
  const Session& session;
  const std::vector<const Mark*>& moves;
  std::vector<MessageKind> kinds = session.model().message_kinds();
  std::vector<RankedMessage> ranked{};

  std::span<const RankedMessage> recent() const {
    return std::span{ranked}.last(std::min<std::size_t>(ranked.size(), 48));
  }

  bool is_retry(const Message& message) const {
    if (message.fate != Delivery::lost && !message.is_in_flight()) return false;
    const Message* previous = nullptr;
    for (const auto& [other, rank, is_held] : recent()) {
      if (other->from == message.from && other->to == message.to && other->kind == message.kind &&
          !other->is_in_flight())
        previous = other;
    }
    return previous && previous->fate == Delivery::lost &&
           previous->sent >= last_move_by(moves, message.sent);
  }

  // The id of the type of the message that this one answers, or empty.
  std::string_view request_type_of(const Message& reply) const {
    for (const auto& [other, rank, is_held] : recent()) {
      if (other->kind < kinds.size() && other->ended == reply.sent && other->from == reply.to &&
          other->to == reply.from)
        return kinds[other->kind].id;
    }
    return {};
  }

  Rank rank_of(const Message& message) const {
    if (message.kind >= kinds.size() || message.fate == Delivery::dropped) return Rank::notable;
    const MessageKind& kind = kinds[message.kind];
    const std::string_view exchange = is_heartbeat(kind) ? kind.id : request_type_of(message);
    // A keep-alive and its reply can carry news, such as a grant, which the model then labels.
    if (exchange == "keep-alive" && arrow_label_of(session, message).empty()) return Rank::routine;
    if (exchange == "heartbeat" && kind.color != MarkKind::lost) {
      // The first heartbeat that is lost shows where the learner made a cut.
      return message.fate == Delivery::lost && !is_retry(message) ? Rank::notable : Rank::routine;
    }
    if (is_heartbeat(kind) && exchange != "keep-alive") return Rank::routine;
    return is_retry(message) ? Rank::retry : Rank::notable;
  }
};

// The notable messages sent by `until`, newest first.
std::vector<const Message*> notable_messages(const std::vector<RankedMessage>& ranked,
                                             Microseconds until) {
  std::vector<const Message*> notable;
  for (auto each = ranked.rbegin(); each != ranked.rend(); ++each) {
    if (each->rank == Rank::notable && each->message->sent <= until)
      notable.push_back(each->message);
  }
  return notable;
}

// The median, which a few delayed messages don't distort.
Microseconds typical_latency(const std::vector<const Message*>& messages) {
  std::vector<Microseconds> latencies;
  for (const Message* message : messages) {
    const Microseconds latency = message->due - message->sent;
    latencies.insert(std::upper_bound(latencies.begin(), latencies.end(), latency), latency);
  }
  return std::max<Microseconds>(latencies[(latencies.size() - 1) / 2], 10ms);
}

// How many of the latest messages to show. It prefers whole exchanges, which begin with a move or
// after a pause.
std::size_t count_to_show(const std::vector<const Message*>& latest,
                          const std::vector<const Mark*>& moves, Microseconds latency,
                          std::size_t limit) {
  const std::size_t too_few = limit / 6;  // to make sense without what led up to them
  std::size_t since_move = 0;
  std::size_t since_pause = 0;
  for (std::size_t count = 1; count <= std::min(2 * limit, latest.size()); ++count) {
    const Microseconds sent = latest[count - 1]->sent;
    const bool fits = count <= limit;
    if (count == latest.size() || last_move_by(moves, sent) > latest[count]->sent) {
      if (fits || since_move <= too_few) since_move = count;
    } else if (fits && sent - latest[count]->sent > 2 * latency) {
      since_pause = count;
    }
  }
  const std::size_t count = std::max(since_move, since_pause);
  return count > too_few ? count : std::min(limit, latest.size());
}

// How far the window must reach for this message. It doesn't look far ahead for a slow one.
Microseconds needed_until(const Message& message, Microseconds now, Microseconds latency) {
  const Microseconds usual_end = std::min(message.due, message.sent + 2 * latency);
  if (!message.is_in_flight() && message.ended <= now) return std::max(message.ended, usual_end);
  return std::max(usual_end, now);
}

// Inserts a stretch that the axis must not skip, keeping the list sorted by start.
void add_busy(std::vector<RunInterval>& busy, Microseconds from, Microseconds to) {
  const auto place = std::find_if(busy.begin(), busy.end(),
                                  [from](const RunInterval& other) { return other.from > from; });
  busy.insert(place, {std::chrono::floor<Milliseconds>(from), ceil_milliseconds(to)});
}

// Extends the window over everything that is notable up to now, and notes the lulls in between.
void extend_window(MessageWindow& window, const Session& session, Microseconds latency) {
  const Milliseconds now = session.timeline().now();
  std::vector<RunInterval> busy;
  for (const auto& [message, rank, is_held] : window.messages) {
    if (rank != Rank::notable || message->sent > now) continue;
    const Microseconds end = needed_until(*message, now, latency);
    add_busy(busy, message->sent, std::min(end, message->sent + 12 * latency));
    add_busy(busy, end, end);
  }
  for (const Mark* move : window.moves) {
    if (move->at >= window.from) add_busy(busy, move->at, move->at);
  }
  for (const Mark& mark : session.model().record().marks()) {
    if (mark.at >= window.from && !moment_name(session.sim(), mark).empty())
      add_busy(busy, mark.at, mark.at);
  }
  const Milliseconds margin = ceil_milliseconds(latency / 2);
  Milliseconds skipped = 0ms;
  window.to = window.from;
  for (const RunInterval& next : busy) {
    if (next.from - window.to > 4 * latency) {
      window.lulls.push_back({window.to + margin, next.from - margin});
      skipped += next.from - window.to - 2 * margin;
    }
    window.to = std::max(window.to, next.to);
  }
  window.to = std::max(window.to, window.from + 4 * margin);
  window.to += (window.to - window.from - skipped) / 7;
}

}  // namespace

std::span<const Message> current_messages(const Session& session) {
  std::span<const Message> messages = session.timeline().record().messages();
  const MessageNumber last_hidden = session.model().record().last_hidden_message();
  while (!messages.empty() && messages.front().number <= last_hidden)
    messages = messages.subspan(1);
  return messages;
}

std::string arrow_label_of(const Session& session, const Message& message) {
  if (session.model().record().find(message.number)) return session.model().arrow_label(message);
  return session.timeline().latest_model().arrow_label(message);
}

Text moment_name(const Sim& sim, const Mark& mark) {
  for (const Named& moment : sim.moments) {
    if (!mark.command && mark.id == moment.id) return moment.label;
  }
  return {};
}

MessageWindow message_window(const Session& session, float width) {
  const Milliseconds now = session.timeline().now();
  MessageWindow window{.from = now, .to = now + 1s, .moves = learner_moves(session)};
  const auto messages = current_messages(session);
  if (messages.empty()) return window;
  MessageRanking ranking{session, window.moves};
  for (const Message& message : messages)
    ranking.ranked.push_back(
        {&message, ranking.rank_of(message), waits_for_learner(session.model(), message)});

  // Before the first message, look ahead to it.
  const Microseconds until = std::max<Microseconds>(now, messages.front().sent);
  std::vector<const Message*> latest = notable_messages(ranking.ranked, until);
  if (latest.empty()) {
    for (RankedMessage& each : ranking.ranked) each.rank = Rank::notable;
    latest = notable_messages(ranking.ranked, until);
  }
  const std::size_t limit = width >= 520 ? 24 : 14;
  latest.resize(std::min(latest.size(), 2 * limit + 1));
  const Microseconds latency = typical_latency(latest);
  const std::size_t count = count_to_show(latest, window.moves, latency, limit);

  const Microseconds first_sent = latest[count - 1]->sent;
  const Milliseconds cause = last_move_by(window.moves, first_sent);
  const bool starts_with_move = count < latest.size() ? cause > latest[count]->sent : cause >= 0ms;
  window.from = starts_with_move ? cause : std::chrono::floor<Milliseconds>(first_sent);

  const Milliseconds last_move = last_move_by(window.moves, now);
  for (const RankedMessage& each : ranking.ranked) {
    const Message& message = *each.message;
    const bool outlasts_move = each.rank == Rank::notable && last_move >= window.from &&
                               (message.is_in_flight() || message.ended > last_move);
    if (message.sent >= window.from || outlasts_move) window.messages.push_back(each);
  }
  extend_window(window, session, latency);
  std::erase_if(window.messages,
                [&](const RankedMessage& each) { return each.message->sent > window.to; });
  return window;
}

}  // namespace microsims
