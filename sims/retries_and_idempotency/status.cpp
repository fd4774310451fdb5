// The status line of the Simulation view, and the description for screen readers.

#include "retries_and_idempotency/model.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::retries_sim {
namespace {

// Indexed by Operation.
constexpr Text first_attempts[] = {texts::charging, texts::reserving, texts::refunding};

const Write* crashed_write(const Checkout& checkout, Operation operation) {
  for (const Write& write : checkout.writes()) {
    if (write.progress == Write::Progress::interrupted &&
        checkout.attempts()[write.attempt].operation == operation)
      return &write;
  }
  return nullptr;
}

}  // namespace

// The outcome as a sentence. Empty if there is none yet.
std::string Retries::finding() const {
  constexpr Text findings[] = {"",
                               texts::found_double_charge,
                               texts::found_key_lost,
                               texts::found_overlapped,
                               texts::found_repeated_step,
                               texts::found_unknown,
                               texts::found_refunded,
                               texts::found_rolled_back,
                               texts::found_replayed,
                               texts::found_paid};
  return fill(findings[static_cast<std::size_t>(outcome())], {{"total", dollars(total())}});
}

Text Retries::waiting_text(const Message& waiting) const {
  if (!protocol_.up(retries::payment_server)) return texts::down_while_waiting;
  if (outcome() != Outcome::none) return texts::message_waits;
  const Attempt& attempt = protocol_.attempts().back();
  if (attempt.was_replayed && message(attempt.replies.back()) == &waiting) return texts::key_found;
  const bool is_retry = attempt.number > 1 && message(attempt.request) == &waiting;
  if (const Write* crashed = crashed_write(protocol_, attempt.operation)) {
    if (crashed->is_rolled_back())
      return count(attempt.operation) == 0 ? texts::after_crash_rolled_back
                                           : texts::after_crash_redone;
    if (dedupe_ == Dedupe::key) return texts::after_crash_lost_key;
  }
  if (is_retry) return texts::retrying;
  if (message(attempt.request) != &waiting) return texts::message_waits;
  return first_attempts[static_cast<std::size_t>(attempt.operation)];
}

// Empty if nothing is in progress.
Text Retries::progress() const {
  if (const Message* waiting = waiting_message()) return waiting_text(*waiting);
  if (is_write_paused())
    return dedupe_ == Dedupe::key_in_transaction ? texts::before_commit : texts::before_reply;
  if (!moving()) return {};
  if (awaits_timeout() && !protocol_.writes().empty() &&
      protocol_.writes().back().attempt + 1 == protocol_.attempts().size() &&
      protocol_.writes().back().progress == Write::Progress::interrupted)
    return texts::unanswered;
  if (!protocol_.up(retries::payment_server)) return texts::down;
  if (status() != Status::waiting) return texts::late_messages;
  const Attempt& attempt = protocol_.attempts().back();
  if (attempt.number > 1) return texts::retrying;
  return first_attempts[static_cast<std::size_t>(attempt.operation)];
}

// What the learner's last move did.
Text Retries::answer() const {
  switch (last_move_) {
    case Move::none:
      return {};
    case Move::delay:
      return texts::answer_delayed;
    case Move::crash:
      return protocol_.up(retries::payment_server) ? texts::answer_restarted : Text{};
    case Move::deliver_or_drop:
      break;
  }
  const Message* decided = last_decided_ == 0 ? nullptr : message(last_decided_);
  if (!decided) return {};
  if (decided->is_in_flight()) return texts::answer_in_flight;
  const bool has_arrived = decided->fate == Delivery::arrived;
  if (decided->from == int{retries::client})
    return has_arrived ? texts::answer_request_arrived : texts::answer_request_lost;
  return has_arrived ? texts::answer_reply_arrived : texts::answer_reply_lost;
}

StatusLine Retries::status_line() const {
  if (follows_unfinished_order_) {
    if (moving()) return {.news = joined(texts::new_order, progress())};
    return {.news = joined(texts::new_order, finding()), .control = "pay"};
  }
  if (moving()) return {.news = progress()};
  const std::string news =
      status() ? joined(finding(), progress()) : fill(texts::ready, {{"price", dollars(price)}});
  return {.news = joined(answer(), news), .control = progress().empty() ? "pay" : "deliver"};
}

std::string Retries::describe() const {
  std::string text =
      fill(texts::summary, {{"status", client_status()}, {"total", dollars(total())}});
  if (!protocol_.up(retries::payment_server)) append(text, {" ", texts::down});
  if (!moving() && status()) append(text, {" ", status_line().news});
  return text;
}

}  // namespace microsims::retries_sim
