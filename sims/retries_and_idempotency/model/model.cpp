#include "retries_and_idempotency/model/model.hpp"

#include <algorithm>
#include <cstdlib>

#include "hash/mix.hpp"

namespace microsims::retries_sim {
namespace {

using distributed::simulation::milliseconds;

constexpr Named dedupe_options[] = {{"none", texts::dedupe_none},
                                    {"key", texts::dedupe_key},
                                    {"key-in-transaction", texts::dedupe_transaction}};
constexpr Named lose_options[] = {{"nothing", texts::lose_nothing},
                                  {"request", texts::lose_request},
                                  {"reply", texts::lose_reply}};
constexpr Named item_options[] = {
    {"none", texts::item_none}, {"in-stock", texts::item_in_stock}, {"sold-out", texts::sold_out}};

// The server is back before a retry can reach it.
constexpr Time downtime = milliseconds(120);
// A delayed message always causes a timeout, and a duplicate arrives after the original's write.
constexpr FaultDelays fault_delays{milliseconds(150), milliseconds(60)};

}  // namespace

Retries::Retries(std::uint64_t seed)
    : ProtocolModelOf({20}, Checkout{{}, distributed::Generator{seed}}, fault_delays), rng_(seed) {
  declare();
}

void Retries::declare() {
  controls_.button("pay", texts::pay, MarkKind::write, [this] { start_order(); })
      .shown(Shown::never)
      .when([this] { return !moving(); },
            [this] { return is_server_up() ? texts::busy : texts::down; });
  controls_
      .toggle(
          "retry", texts::retry, [this] { return protocol_.settings().retry; },
          [this](bool on) { protocol_.set_retry(on); })
      .effect(Effect::replays_moves);
  std::vector<Option> losses;
  for (const Named& option : lose_options) losses.push_back({option.id, option.label});
  controls_
      .choice(
          "lose", texts::lose, std::move(losses),
          [this] { return std::string_view{id_of(lose_options, protocol_.settings().lose)}; },
          [this](std::string_view id) {
            for (const Lose lose : {Lose::nothing, Lose::request, Lose::reply}) {
              if (id == id_of(lose_options, lose)) protocol_.set_lose(lose);
            }
          })
      .shown(Shown::never);
  // A script's change isn't replayed, and an order can't switch designs midway.
  const auto clear = [this] { start_over(); };
  controls_.choice("dedupe", texts::dedupe, dedupe_, dedupe_options)
      .shown(Shown::main)
      .effect(Effect::replays_moves)
      .on_change(clear);
  controls_.choice("item", texts::item, item_, item_options).effect(Effect::starts_over);
  controls_.toggle("unique-key", texts::unique_key, has_unique_key_)
      .effect(Effect::replays_moves)
      .on_change(clear)
      .why_irrelevant = [this] { return dedupe_ == Dedupe::none ? texts::no_key_to_lock : Text{}; };
  declare_moves_by_hand();
  node_toggle(
      "server", texts::payment_server, [this] { return is_server_up(); },
      [this](bool up) {
        last_move_ = Move::crash;
        up ? protocol_.restart(retries::payment_server)
           : protocol_.crash(retries::payment_server, downtime);
      });
  controls_.slider("loss-rate", texts::loss_rate, loss_rate_, {5, 50, 5})
      .in_experiment(texts::ask_errors)
      .value_text = [this] { return percent_text(loss_rate_ / 100.0); };
  controls_.slider("crash-rate", texts::crash_rate, crash_rate_, {1, 20, 1})
      .in_experiment(texts::ask_errors)
      .value_text = [this] { return percent_text(crash_rate_ / 100.0); };
}

void Retries::start_order() {
  const bool was_unfinished = status() == Status::waiting;
  start_over();
  follows_unfinished_order_ = was_unfinished;
  ++orders_;
  act([this] { protocol_.pay(item_ != Item::none); });
}

void Retries::start_over() {
  is_by_hand_ = false;
  follows_unfinished_order_ = false;
  has_restarted_ = false;
  last_move_ = is_server_up() ? Move::none : Move::crash;
  stops_.clear();
  crash_at_ = distributed::simulation::never;
  act([this] {
    retries::Settings settings = protocol_.settings();
    settings.dedupe = dedupe_;
    settings.has_unique_key = has_unique_key_;
    settings.stock = item_ == Item::in_stock ? 5 : 0;
    const bool was_down = !is_server_up();
    replace(Checkout{settings, rng_.split()});
    if (was_down) protocol_.crash(retries::payment_server, downtime);
  });
}

std::optional<Status> Retries::status() const {
  if (protocol_.orders().empty()) return std::nullopt;
  return protocol_.orders().front().status;
}

Outcome Retries::outcome() const {
  if (count(Operation::charge) > 1) {
    if (dedupe_ == Dedupe::none) return Outcome::double_charge;
    const bool has_lost_key = dedupe_ == Dedupe::key && crashed_before_second_charge_;
    return has_lost_key ? Outcome::key_lost : Outcome::overlapped;
  }
  if (count(Operation::reserve) > 1 || count(Operation::refund) > 1) return Outcome::repeated_step;
  if (!is_over()) return Outcome::none;
  if (status() == Status::unknown) return Outcome::unknown;
  if (status() == Status::refunded) return Outcome::refunded;
  if (dedupe_ == Dedupe::key_in_transaction && has_write(Write::Progress::interrupted))
    return Outcome::rolled_back;
  for (const Attempt& attempt : protocol_.attempts()) {
    if (attempt.was_replayed) return Outcome::replayed;
  }
  for (retries::AttemptId attempt = 0; attempt < protocol_.attempts().size(); ++attempt) {
    if (is_locked_out(attempt)) return Outcome::locked_out;
  }
  return Outcome::paid;
}

bool Retries::is_locked_out(retries::AttemptId attempt) const {
  const Attempt& sent = protocol_.attempts()[attempt];
  const Message* request = message(sent.request);
  if (!request || request->fate != Delivery::arrived || sent.was_replayed) return false;
  return std::none_of(protocol_.writes().begin(), protocol_.writes().end(),
                      [attempt](const Write& write) { return write.attempt == attempt; });
}

bool Retries::is_repeat(const Write& write) const {
  const auto& attempts = protocol_.attempts();
  return write.is_committed &&
         std::any_of(protocol_.writes().data(), &write, [&](const Write& earlier) {
           return earlier.is_committed &&
                  attempts[earlier.attempt].operation == attempts[write.attempt].operation;
         });
}

bool Retries::is_total_wrong() const {
  return total() < 0 || total() > (count(Operation::refund) > 0 ? 0 : price);
}

bool Retries::has_write(Write::Progress progress) const {
  return std::any_of(protocol_.writes().begin(), protocol_.writes().end(), [&](const Write& write) {
    return write.progress == progress &&
           protocol_.attempts()[write.attempt].operation != Operation::reserve;
  });
}

bool Retries::awaits_timeout() const {
  // The protocol lists a lost message until the time when it would have arrived.
  const auto flights = protocol_.in_flight();
  const bool may_arrive = std::any_of(flights.begin(), flights.end(), [this](const auto& flight) {
    const Message* sent = message(flight.id);
    return sent && sent->is_in_flight();
  });
  return status() == Status::waiting && !may_arrive &&
         (protocol_.writes().empty() ||
          protocol_.writes().back().progress != Write::Progress::running);
}

const Message* Retries::message(retries::MessageId id) const {
  return record_.find(pace().run_mapping(first_message_number_).number(id));
}

std::string Retries::key(Operation operation) const {
  const std::uint64_t bits = distributed::mix_64(3 * static_cast<std::uint64_t>(orders_) +
                                                 static_cast<std::uint64_t>(operation));
  // Alternating letters and digits can't be mistaken for a word or an amount.
  const auto pick = [bits](char first, unsigned range, int shift) {
    return static_cast<char>(first + static_cast<int>((bits >> shift) % range));
  };
  return {pick('a', 6, 0), pick('2', 8, 16), pick('a', 6, 32), pick('2', 8, 48)};
}

std::string Retries::dollars(int amount) {
  return fill(amount < 0 ? texts::money_minus : texts::money, {{"amount", std::abs(amount)}});
}

void Retries::state(Json& json) const {
  // A refunded order leaves the client with nothing paid and nothing to wait for.
  constexpr const char* ids[] = {"waiting", "paid", "idle", "unknown"};
  const auto current = status();
  json.member("client", current ? ids[static_cast<std::size_t>(*current)] : "idle");
  json.member("retry", protocol_.settings().retry);
  json.member("dedupe", id_of(dedupe_options, dedupe_));
  json.member("lose", id_of(lose_options, protocol_.settings().lose));
  json.member("item", id_of(item_options, item_));
  json.member("serverUp", is_server_up());
  json.member("orders", orders_);
  write_metrics(json, metrics());
}

std::vector<Metric> Retries::metrics() const {
  int attempts = 0;
  for (const Attempt& each : protocol_.attempts()) attempts += each.operation == Operation::charge;
  const int charges = count(Operation::charge);
  return {count_metric("attempts", texts::fact_attempts, attempts),
          count_metric("charges", texts::charges, charges, charges > 1),
          count_metric("refunds", texts::fact_refunds, count(Operation::refund)),
          count_metric("total", texts::fact_total, total(), is_total_wrong())};
}

std::vector<Lane> Retries::lanes() const {
  std::vector<Lane> lanes{{texts::client}, {texts::payment_server}};
  if (item_ != Item::none) lanes.push_back({texts::stock_server});
  return lanes;
}

std::vector<MessageKind> Retries::message_kinds() const {
  return {{"charge", texts::charge, MarkKind::write},
          {"reserve", texts::reserve, MarkKind::conflict},
          {"refund", texts::refund, MarkKind::read},
          {"ok", texts::ok, MarkKind::settled},
          {"sold-out", texts::sold_out, MarkKind::lost}};
}

// A write is the user's chance to crash the server, so outside a saga it takes almost 3 s.
double Retries::time_scale() const {
  if (is_by_hand_) return 2;
  if (has_write(Write::Progress::running)) return item_ == Item::none ? 0.35 : 0.8;
  return protocol_.in_flight().empty() ? 1.5 : 0.9;
}

void Retries::crash_if_due() {
  if (protocol_.now() < crash_at_) return;
  crash_at_ = distributed::simulation::never;
  if (!is_server_up()) return;
  protocol_.crash(retries::payment_server, downtime);
  last_move_ = Move::crash;
  mark(MarkKind::cut, "crashed", texts::event_crashed, retries::payment_server);
  record_messages();
}

void Retries::record_new_events(Milliseconds /*at*/) {
  crash_if_due();
  for (const retries::Event& event : protocol_.take_events()) record_event(event);
  add_stops();
}

void Retries::record_event(const retries::Event& event) {
  using What = retries::Event::What;
  constexpr int client = retries::client;
  if (event.what == What::restarted) {
    has_restarted_ = true;
    return mark(MarkKind::heal, "restarted", texts::event_restarted, retries::payment_server);
  }
  const Attempt& attempt = protocol_.attempts()[event.attempt];
  const int server = static_cast<int>(retries::server_for(attempt.operation));
  const bool is_atomic = dedupe_ == Dedupe::key_in_transaction;
  switch (event.what) {
    case What::wrote:
      return record_write(attempt);
    case What::stored_key:
      return mark(MarkKind::write, "key-stored",
                  is_atomic ? texts::event_committed : texts::event_key_stored, server);
    case What::replayed:
      return mark(MarkKind::settled, "replayed", texts::event_replayed, server);
    case What::interrupted:
      return mark(MarkKind::lost, "interrupted",
                  is_atomic ? texts::event_rolled_back : texts::event_interrupted, server);
    case What::lost_request:
      return mark(MarkKind::lost, "lost", texts::event_lost_request, client);
    case What::lost_reply:
      return mark(MarkKind::lost, "lost", texts::event_lost_reply, server);
    case What::timed_out:
      return status() == Status::unknown
                 ? mark(MarkKind::lost, "gave-up", texts::event_gave_up, client)
                 : mark(MarkKind::act, "retried", texts::event_retried, client);
    case What::ended:
      return status() == Status::paid
                 ? mark(MarkKind::settled, "paid", texts::event_paid, client)
                 : mark(MarkKind::settled, "refunded", texts::event_refunded, client);
    case What::restarted:
      return;
  }
}

void Retries::record_write(const Attempt& attempt) {
  const int server = static_cast<int>(retries::server_for(attempt.operation));
  if (attempt.operation == Operation::refund) {
    mark(MarkKind::write, "refunding", texts::event_refunding, server);
  } else if (attempt.operation == Operation::reserve && item_ == Item::sold_out) {
    mark(MarkKind::lost, "sold-out", texts::event_sold_out, server);
  } else if (attempt.operation == Operation::reserve) {
    mark(MarkKind::write, "reserved", texts::event_reserved, server);
  } else if (count(Operation::charge) > 1) {
    if (count(Operation::charge) == 2)
      crashed_before_second_charge_ = has_write(Write::Progress::interrupted);
    mark(MarkKind::conflict, "double-charge", texts::event_charged_again, server);
  } else {
    mark(MarkKind::write, "charged", texts::event_charged, server);
  }
}

}  // namespace microsims::retries_sim
