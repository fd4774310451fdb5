// What the status line and a screen reader say about an order.

#include "retries_and_idempotency/narrator/narrator.hpp"

#include "retries_and_idempotency/narrator/labels.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::retries_sim {
namespace {

enum class Situation {
  // The order has an outcome. These are in the order of Outcome.
  double_charge,
  key_lost,
  overlapped,
  repeated_step,
  unknown,
  refunded,
  rolled_back,
  replayed,
  paid,
  // It is in progress.
  down_while_waiting,
  down,
  unanswered,
  crash_lost_key,
  crash_rolled_back,
  crash_redone,
  key_found,
  retrying,
  before_commit,
  before_reply,
  charging,
  reserving,
  refunding,
  message_waits,
  late_messages,
  opening,
};

static_assert(static_cast<int>(Situation::paid) + 1 == static_cast<int>(Outcome::paid));

Situation situation_after(Outcome outcome) {
  return static_cast<Situation>(static_cast<int>(outcome) - 1);
}

Situation first_attempt_at(Operation operation) {
  // Indexed by Operation.
  constexpr Situation situations[] = {Situation::charging, Situation::reserving,
                                      Situation::refunding};
  return situations[static_cast<std::size_t>(operation)];
}

const Write* crashed_write(const Checkout& checkout, Operation operation) {
  for (const Write& write : checkout.writes()) {
    if (write.progress == Write::Progress::interrupted &&
        checkout.attempts()[write.attempt].operation == operation)
      return &write;
  }
  return nullptr;
}

Situation situation_while_waiting(const Message& waiting, const Retries& shop) {
  if (!shop.is_server_up()) return Situation::down_while_waiting;
  if (shop.outcome() != Outcome::none) return Situation::message_waits;
  const Attempt& attempt = shop.checkout().attempts().back();
  if (attempt.was_replayed && shop.message(attempt.replies.back()) == &waiting)
    return Situation::key_found;
  if (const Write* crashed = crashed_write(shop.checkout(), attempt.operation)) {
    if (crashed->is_rolled_back())
      return shop.count(attempt.operation) == 0 ? Situation::crash_rolled_back
                                                : Situation::crash_redone;
    if (shop.dedupe() == Dedupe::key) return Situation::crash_lost_key;
  }
  if (shop.message(attempt.request) != &waiting) return Situation::message_waits;
  return attempt.number > 1 ? Situation::retrying : first_attempt_at(attempt.operation);
}

bool was_last_attempt_interrupted(const Checkout& checkout) {
  if (checkout.writes().empty()) return false;
  const Write& write = checkout.writes().back();
  return write.attempt + 1 == checkout.attempts().size() &&
         write.progress == Write::Progress::interrupted;
}

// Empty if nothing is in progress.
std::optional<Situation> progress_of(const Retries& shop) {
  if (const Message* waiting = shop.waiting_message())
    return situation_while_waiting(*waiting, shop);
  if (shop.is_write_paused())
    return shop.dedupe() == Dedupe::key_in_transaction ? Situation::before_commit
                                                       : Situation::before_reply;
  if (!shop.moving()) return std::nullopt;
  if (shop.awaits_timeout() && was_last_attempt_interrupted(shop.checkout()))
    return Situation::unanswered;
  if (!shop.is_server_up()) return Situation::down;
  if (shop.status() != Status::waiting) return Situation::late_messages;
  const Attempt& attempt = shop.checkout().attempts().back();
  return attempt.number > 1 ? Situation::retrying : first_attempt_at(attempt.operation);
}

std::string sentence_for(Situation situation, const Retries& shop) {
  switch (situation) {
    case Situation::double_charge:
      return texts::found_double_charge;
    case Situation::key_lost:
      return texts::found_key_lost;
    case Situation::overlapped:
      return texts::found_overlapped;
    case Situation::repeated_step:
      return texts::found_repeated_step;
    case Situation::unknown:
      return fill(texts::found_unknown, {{"total", Retries::dollars(shop.total())}});
    case Situation::refunded:
      return texts::found_refunded;
    case Situation::rolled_back:
      return texts::found_rolled_back;
    case Situation::replayed:
      return texts::found_replayed;
    case Situation::paid:
      return texts::found_paid;
    case Situation::down_while_waiting:
      return texts::down_while_waiting;
    case Situation::down:
      return texts::down;
    case Situation::unanswered:
      return texts::unanswered;
    case Situation::crash_lost_key:
      return texts::after_crash_lost_key;
    case Situation::crash_rolled_back:
      return texts::after_crash_rolled_back;
    case Situation::crash_redone:
      return texts::after_crash_redone;
    case Situation::key_found:
      return texts::key_found;
    case Situation::retrying:
      return texts::retrying;
    case Situation::before_commit:
      return texts::before_commit;
    case Situation::before_reply:
      return texts::before_reply;
    case Situation::charging:
      return texts::charging;
    case Situation::reserving:
      return texts::reserving;
    case Situation::refunding:
      return texts::refunding;
    case Situation::message_waits:
      return texts::message_waits;
    case Situation::late_messages:
      return texts::late_messages;
    case Situation::opening:
      return fill(texts::ready, {{"price", Retries::dollars(Retries::price)}});
  }
  return {};
}

// What the learner's last move did.
Text answer(const Retries& shop) {
  switch (shop.last_move()) {
    case Move::none:
      return {};
    case Move::delay:
      return texts::answer_delayed;
    case Move::crash:
      return shop.is_server_up() ? texts::answer_restarted : Text{};
    case Move::deliver_or_drop:
      break;
  }
  const Message* decided = shop.last_decided();
  if (!decided) return {};
  if (decided->is_in_flight()) return texts::answer_in_flight;
  const bool has_arrived = decided->fate == Delivery::arrived;
  if (decided->from == int{retries::client})
    return has_arrived ? texts::answer_request_arrived : texts::answer_request_lost;
  return has_arrived ? texts::answer_reply_arrived : texts::answer_reply_lost;
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class RetriesNarrator final : public NarratorOf<Retries, Situation> {
  Situation situation_of(const Retries& shop) const override {
    if (!shop.moving() && shop.outcome() != Outcome::none) return situation_after(shop.outcome());
    return progress_of(shop).value_or(Situation::opening);
  }

  Narration narrate(Situation situation, const Retries& shop) const override {
    std::string news = sentence_for(situation, shop);
    if (shop.follows_unfinished_order()) news = joined(texts::new_order, news);
    if (shop.moving()) return {{.news = news}};
    // An order can have its outcome while a message still waits.
    const std::optional<Situation> progress = progress_of(shop);
    if (progress && progress != situation) news = joined(news, sentence_for(*progress, shop));
    if (!shop.follows_unfinished_order()) news = joined(answer(shop), news);
    return {{.news = news, .control = progress ? "deliver" : "pay"}};
  }

  SceneSummary summary_of(const Retries&) const override { return {}; }

  std::string description_of(const Retries& shop) const override {
    std::string text = fill(texts::summary, {{"status", client_status(shop)},
                                             {"total", Retries::dollars(shop.total())}});
    if (!shop.is_server_up()) append(text, {" ", texts::down});
    if (!shop.moving() && shop.status()) append(text, {" ", status_line(shop).news});
    return text;
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr RetriesNarrator instance{};
  return instance;
}

}  // namespace microsims::retries_sim
