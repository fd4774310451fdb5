// What the status line and a screen reader say about an order.

#include "retries_and_idempotency/narrator/narrator.hpp"

#include <algorithm>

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
  locked_out,
  paid,
  // It has ended well, although the learner tried to break it.
  crash_missed,
  only_request_lost,
  // It is in progress.
  down_while_waiting,
  down,
  unanswered,
  request_met_crash,
  request_lost,
  reply_lost,
  crash_lost_key,
  crash_rolled_back,
  crash_redone,
  key_found,
  key_locked,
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

// The order must have an outcome.
Situation ending_of(const Retries& shop) {
  const Outcome outcome = shop.outcome();
  const bool is_one_charge = outcome >= Outcome::replayed && shop.item() == Item::none;
  if (is_one_charge && shop.dedupe() == Dedupe::key && shop.has_restarted())
    return Situation::crash_missed;
  if (is_one_charge && shop.dedupe() == Dedupe::none) {
    const Message* first = shop.message(shop.checkout().attempts().front().request);
    const bool was_retried = shop.checkout().attempts().size() > 1;
    if (was_retried && first && first->fate == Delivery::dropped)
      return Situation::only_request_lost;
  }
  return static_cast<Situation>(static_cast<int>(outcome) - 1);
}

Situation sending(const Attempt& attempt) {
  // Indexed by Operation.
  constexpr Situation situations[] = {Situation::charging, Situation::reserving,
                                      Situation::refunding};
  return attempt.number > 1 ? Situation::retrying
                            : situations[static_cast<std::size_t>(attempt.operation)];
}

const Write* crashed_write(const Checkout& checkout, Operation operation) {
  for (const Write& write : checkout.writes()) {
    if (write.progress == Write::Progress::interrupted &&
        checkout.attempts()[write.attempt].operation == operation)
      return &write;
  }
  return nullptr;
}

// What the server's keys have done for the current step, or failed to do.
std::optional<Situation> effect_of_keys(const Retries& shop) {
  if (shop.outcome() != Outcome::none) return std::nullopt;
  const auto& attempts = shop.checkout().attempts();
  const Attempt& attempt = attempts.back();
  if (attempt.was_replayed) return Situation::key_found;
  if (const Write* crashed = crashed_write(shop.checkout(), attempt.operation)) {
    if (crashed->is_rolled_back())
      return shop.count(attempt.operation) == 0 ? Situation::crash_rolled_back
                                                : Situation::crash_redone;
    if (shop.dedupe() == Dedupe::key) return Situation::crash_lost_key;
  }
  // A delayed request can also arrive after its retry.
  for (retries::AttemptId id = 0; id < attempts.size(); ++id) {
    if (attempts[id].operation == attempt.operation && shop.is_locked_out(id))
      return Situation::key_locked;
  }
  return std::nullopt;
}

Situation situation_while_waiting(const Message& waiting, const Retries& shop) {
  if (!shop.is_server_up()) return Situation::down_while_waiting;
  if (const auto effect = effect_of_keys(shop)) return *effect;
  const Attempt& attempt = shop.checkout().attempts().back();
  if (shop.outcome() != Outcome::none || shop.message(attempt.request) != &waiting)
    return Situation::message_waits;
  return sending(attempt);
}

bool was_last_attempt_interrupted(const Checkout& checkout) {
  if (checkout.writes().empty()) return false;
  const Write& write = checkout.writes().back();
  return write.attempt + 1 == checkout.attempts().size() &&
         write.progress == Write::Progress::interrupted;
}

// Why no reply is coming.
std::optional<Situation> cause_of_silence(const Retries& shop) {
  if (!shop.awaits_timeout()) return std::nullopt;
  if (was_last_attempt_interrupted(shop.checkout())) return Situation::unanswered;
  const Attempt& attempt = shop.checkout().attempts().back();
  if (!attempt.replies.empty()) return Situation::reply_lost;
  const Message* request = shop.message(attempt.request);
  if (request && request->fate == Delivery::lost) return Situation::request_met_crash;
  if (request && request->fate == Delivery::dropped) return Situation::request_lost;
  return std::nullopt;
}

// Empty if nothing is in progress.
std::optional<Situation> progress_of(const Retries& shop) {
  if (const Message* waiting = shop.waiting_message())
    return situation_while_waiting(*waiting, shop);
  if (shop.is_write_paused())
    return shop.dedupe() == Dedupe::key_in_transaction ? Situation::before_commit
                                                       : Situation::before_reply;
  if (!shop.moving()) return std::nullopt;
  const std::optional<Situation> silence = cause_of_silence(shop);
  if (silence == Situation::unanswered) return silence;
  if (!shop.is_server_up()) return Situation::down;
  if (shop.status() != Status::waiting) return Situation::late_messages;
  if (silence) return silence;
  return effect_of_keys(shop).value_or(sending(shop.checkout().attempts().back()));
}

std::string introduction(const Retries& shop) {
  const std::string price = Retries::dollars(Retries::price);
  if (shop.item() != Item::none) return fill(texts::ready_with_item, {{"price", price}});
  const bool lacks_lock = shop.dedupe() != Dedupe::none && !shop.has_unique_key();
  return joined(fill(texts::ready, {{"price", price}}),
                lacks_lock ? texts::ready_without_lock : Text{});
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
    case Situation::locked_out:
      return texts::found_locked_out;
    case Situation::paid:
      return texts::found_paid;
    case Situation::crash_missed:
      return texts::found_crash_missed;
    case Situation::only_request_lost:
      return texts::found_request_lost;
    case Situation::down_while_waiting:
      return texts::down_while_waiting;
    case Situation::down:
      return texts::down;
    case Situation::unanswered:
      return texts::unanswered;
    case Situation::request_met_crash:
      return texts::silent_server_down;
    case Situation::request_lost:
      return texts::silent_request_lost;
    case Situation::reply_lost:
      return texts::silent_reply_lost;
    case Situation::crash_lost_key:
      return texts::after_crash_lost_key;
    case Situation::crash_rolled_back:
      return texts::after_crash_rolled_back;
    case Situation::crash_redone:
      return texts::after_crash_redone;
    case Situation::key_found:
      return texts::key_found;
    case Situation::key_locked:
      return texts::key_locked;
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
      return introduction(shop);
  }
  return {};
}

bool is_about_crash(Situation situation) {
  constexpr Situation crashes[] = {
      Situation::key_lost,           Situation::rolled_back,    Situation::crash_missed,
      Situation::down_while_waiting, Situation::down,           Situation::unanswered,
      Situation::request_met_crash,  Situation::crash_lost_key, Situation::crash_rolled_back,
      Situation::crash_redone};
  return std::count(std::begin(crashes), std::end(crashes), situation) > 0;
}

// A crash that the situation's own sentence leaves out.
Text crash_news(Situation situation, const Retries& shop) {
  if (is_about_crash(situation)) return {};
  if (!shop.is_server_up()) return texts::answer_down;
  return shop.last_move() == Move::crash ? texts::answer_restarted : Text{};
}

// What the learner last did to a message.
Text answer(const Retries& shop) {
  if (shop.last_move() == Move::delay) return texts::answer_delayed;
  if (shop.last_move() != Move::deliver_or_drop) return {};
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
    // Every outcome but a plain payment has a stamp or a red mark, which can't wait for the last message.
    const Outcome outcome = shop.outcome();
    const bool has_ending = outcome == Outcome::paid ? !shop.moving() : outcome != Outcome::none;
    return has_ending ? ending_of(shop) : progress_of(shop).value_or(Situation::opening);
  }

  Narration narrate(Situation situation, const Retries& shop) const override {
    const Text crash = crash_news(situation, shop);
    const Text lead = crash.empty() && !shop.moving() ? answer(shop) : crash;
    StatusLine status{.news = joined(lead, sentence_for(situation, shop))};
    const bool is_uneventful = situation == Situation::charging || situation == Situation::paid;
    if (shop.follows_unfinished_order() && is_uneventful && lead.empty())
      status.news = joined(status.news, texts::new_order);
    if (shop.moving()) return {std::move(status)};
    // An order can have its outcome while a message still waits.
    const std::optional<Situation> progress = progress_of(shop);
    if (progress && progress != situation && crash.empty())
      status.news = joined(status.news, texts::still_waits);
    status.control = progress ? "deliver" : "pay";
    return {std::move(status)};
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
