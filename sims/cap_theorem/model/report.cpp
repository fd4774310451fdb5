// The sim's events, metrics and state().

#include <algorithm>
#include <cmath>

#include "cap_theorem/model/model.hpp"
#include "cap_theorem/texts.hpp"
#include "history/contradiction.hpp"
#include "history/linearizability.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

using namespace distributed::replication;
using distributed::simulation::to_milliseconds;

namespace t = cap_theorem_texts;

namespace {

constexpr int client_lanes[] = {0, TwoSites::nodes + 1};
constexpr const char* client_ids[] = {"a", "b"};
constexpr const char* outcomes[] = {"waiting", "ok", "error"};

}  // namespace

std::string CapTheorem::replica_name(NodeId node) {
  return fill(t::replica, {{"number", node + 1}});
}

std::vector<MessageKind> CapTheorem::message_kinds() const {
  // In the order of database_message_kinds().
  constexpr Text labels[] = {t::pill_write, t::pill_repair, t::pill_ack,    t::pill_reply,
                             t::pill_sync,  t::pill_read,   t::pill_balance};
  std::vector<MessageKind> kinds = database_message_kinds();
  for (std::size_t i = 0; i < kinds.size(); ++i) kinds[i].label = labels[i];
  return kinds;
}

// A message has no payload, so its balance is the one that the sender had at that instant.
std::string CapTheorem::arrow_label(const Message& message) const {
  const auto kind = static_cast<DatabaseMessageKind>(message.kind);
  if (message.copy_of != 0) return {};
  const Time sent = std::llround(1000 * record_.displayed_time(in_milliseconds(message.sent)));
  const auto& writes = protocol_.cluster().writes();
  if (kind == DatabaseMessageKind::write) {
    std::string label;
    for (const SiteRequest& request : protocol_.requests()) {
      if (!request.writes || request.version == 0 || client_lanes[request.client] != message.from ||
          writes[request.version - 1].sent_at != sent)
        continue;
      if (!label.empty()) return {};
      label = labeled(t::pill_write, money(request.value));
    }
    return label;
  }
  if (kind != DatabaseMessageKind::answer && kind != DatabaseMessageKind::anti_entropy) return {};
  std::uint32_t value = 0;
  for (const WriteRecord& write : writes) {
    const Time stored = write.had_at[static_cast<NodeId>(message.from - 1)];
    if (stored == sent) return {};  // either could have come first
    if (stored < sent) value = static_cast<std::uint32_t>(write.value);
  }
  return kind == DatabaseMessageKind::answer ? money(value) : labeled(t::pill_sync, money(value));
}

std::vector<Lane> CapTheorem::lanes() const {
  std::vector<Lane> lanes{{fill(t::client, {{"client", site_letters[0]}})}};
  for (NodeId node = 0; node < TwoSites::nodes; ++node) lanes.push_back({replica_name(node)});
  lanes.push_back({fill(t::client, {{"client", site_letters[1]}})});
  return lanes;
}

Text CapTheorem::description_of(SiteStudy::Fate fate) {
  constexpr Text fates[] = {t::fate_error, t::fate_wait, t::fate_old_value, t::fate_fresh};
  return fates[static_cast<int>(fate)];
}

std::string CapTheorem::value_label(std::uint32_t value) const {
  const TwoSites::Both both = protocol_.both(value);
  if (both.newer == 0) return phrase({value});
  return phrase({value_label(both.older), "+", value_label(both.newer)});
}

std::string CapTheorem::dollars(int amount) {
  return fill(amount < 0 ? t::debt : t::money, {{"amount", amount < 0 ? -amount : amount}});
}

std::string CapTheorem::latency_of(const SiteRequest& request) {
  return ms_text(to_milliseconds(request.ended - request.called));
}

void CapTheorem::record_event(const SiteEvent& event) {
  const SiteRequest& request = protocol_.requests()[event.request];
  const char* client = site_letters[request.client];
  const std::string value = money(event.value), other = money(event.other);
  const NodeId reached = protocol_.reached(request.client), needed = TwoSites::majority;
  const bool by_message_loss = reached >= needed;  // messages were dropped or delayed
  struct {
    Tone tone;
    std::string head;
    MarkKind mark;
    const char* id;
    std::string words;
    std::string large{}, small{};  // for the ATM's screen
  } report{Tone::bad,
           t::reply_error,
           MarkKind::lost,
           "refused",
           fill(by_message_loss ? t::refused_by_chance : t::refused,
                {{"client", client}, {"needed", needed}, {"reached", reached}}),
           t::reply_error,
           t::reply_sorry};
  // The run hasn't settled while another request is waiting.
  const bool waits =
      std::any_of(protocol_.requests().begin(), protocol_.requests().end(),
                  [](const SiteRequest& each) { return each.outcome == SiteRequest::waiting; });
  switch (event.kind) {
    case SiteEvent::answered: {
      const std::string seen = money(request.value), time = latency_of(request);
      if (request.missed) {
        report = {Tone::bad,
                  t::old_value,
                  MarkKind::conflict,
                  "old-value",
                  fill(t::read_old, {{"client", client},
                                     {"value", seen},
                                     {"newer", dollars(correct_balance(request))}}),
                  seen};
      } else if (request.is_declined()) {
        report = {Tone::plain,
                  t::stamp_declined,
                  waits ? MarkKind::read : MarkKind::settled,
                  "declined",
                  fill(t::declined, {{"client", client}, {"value", seen}}),
                  seen};
      } else {
        report = {Tone::good,
                  t::answered,
                  waits ? request.writes ? MarkKind::write : MarkKind::read : MarkKind::settled,
                  request.writes ? "written" : "read-answered",
                  fill(request.writes ? t::wrote_within : t::read_within,
                       {{"client", client}, {"value", seen}, {"time", time}}),
                  seen,
                  fill(request.writes ? t::reply_wrote : t::reply_read, {{"time", time}})};
      }
      if (request.writes && reads_then_writes()) {
        const int amount = withdrawal_at[request.client];
        report.small = fill(t::subtraction, {{"balance", dollars(balance(request.value) + amount)},
                                             {"amount", dollars(amount)}});
      }
      break;
    }
    case SiteEvent::refused:
      break;
    case SiteEvent::overdue:
      report.head = t::no_answer_yet;
      report.id = "waits";
      report.words = fill(by_message_loss ? t::waits_by_chance : t::goes_on,
                          {{"client", client}, {"needed", needed}, {"reached", reached}});
      report.large = t::reply_none;
      report.small = t::please_wait;
      break;
    case SiteEvent::lost: {
      const int lost = missing(event.value, event.other);
      report = {Tone::bad, fill(t::lost, {{"amount", dollars(lost)}}), MarkKind::lost,
                "overwritten", fill(t::later, {{"newer", other}, {"older", value}})};
      // An ATM builds on its own last withdrawal even before its replicas have it.
      if (lost == 0) {
        report.head = t::replaced;
        break;
      }
      resolution_ = Resolution{.at = event.at, .lost = lost};
      for (const SiteRequest& write : protocol_.requests()) {
        if (!write.writes || write.value != event.value) continue;
        has_lost_write_ = true;
        if (replies_[write.client].head == value) replies_[write.client] = {Tone::bad, value, ""};
      }
      break;
    }
    case SiteEvent::merged:
      resolution_ = Resolution{.at = event.at};
      report = {Tone::good, t::both_kept, MarkKind::conflict, "kept-both",
                fill(t::merged, {{"client", client}, {"value", money(request.value)}})};
      break;
    case SiteEvent::agreed:
      report = {Tone::good, t::agree_again, MarkKind::settled, "agreed",
                fill(t::all_hold, {{"value", money(protocol_.value(0))}})};
      break;
  }
  // How a conflict was resolved matters more than the agreement that follows it.
  const bool decided = last_ == SiteEvent::lost || last_ == SiteEvent::merged;
  if (event.kind != SiteEvent::agreed || !decided) news_ = {report.tone, report.head, report.words};
  last_ = event.kind;
  const bool of_client = !report.large.empty();
  if (of_client)
    replies_[request.client] = {report.tone, std::move(report.large), std::move(report.small)};
  record_.mark(to_run_time(event.at), report.mark, report.id, std::move(report.words),
               of_client ? client_lanes[request.client] : nobody);
}

News CapTheorem::news_of_rules() const {
  const SiteRules& rules = protocol_.rules();
  if (rules.writes == Needs::site) return {Tone::plain, t::ap_head, t::ap_words};
  return {Tone::plain, t::cp_head,
          rules.otherwise == Otherwise::site ? t::cp_site_words : t::cp_words};
}

void CapTheorem::find_witness() {
  using namespace distributed::history;
  const std::vector<std::size_t> judged = protocol_.judged();
  for (const std::size_t place : contradiction(protocol_.history(), is_linearizable)) {
    const SiteRequest& request = protocol_.requests()[judged[place]];
    const std::string next =
        fill(is_merged(request) ? t::merged
             : request.writes   ? t::wrote
                                : t::did_read,
             {{"client", site_letters[request.client]}, {"value", money(request.value)}});
    append(witness_, {" ", fill(t::full_stop, {{"sentence", next}})});
  }
}

std::vector<Metric> CapTheorem::metrics() const {
  const TwoSites::Measured& measured = protocol_.measured();
  int lost = 0;
  for (std::size_t i = protocol_.first_measured(); i < protocol_.requests().size(); ++i) {
    lost += protocol_.requests()[i].missed != 0;
  }
  const auto tone = [](bool good) { return good ? Tone::good : Tone::bad; };
  Metric answered{"answered", t::requests_answered, {}, percent_unit, {}, tone(available())};
  if (this->measured()) answered.value = measured.answered_share();
  return {{"consistent", t::linearizable, consistent(), yes_or_no, {}, tone(consistent())},
          answered,
          {"longestMs", t::longest_wait, longest_wait(), milliseconds_unit},
          {"oldValues", t::old_values, double(lost), plain_number}};
}

void CapTheorem::write_value(Json& json, std::uint32_t value) const {
  protocol_.both(value).newer == 0 ? json.value(value) : json.value(value_label(value));
}

void CapTheorem::state(Json& json) const {
  json.member("choice", protocol_.rules().writes == Needs::site ? "ap" : "cp");
  json.member("cut", is_cut());
  json.key("sides").array([&] {
    for (std::uint32_t site = 0; site < 2; ++site) {
      json.object([&] {
        json.member("nodes", site == 0 ? TwoSites::larger : TwoSites::nodes - TwoSites::larger);
        write_value(json.key("value"), protocol_.value(site));
      });
    }
  });
  json.objects("requests", protocol_.requests(), [&](const SiteRequest& request) {
    json.member("client", client_ids[request.client]);
    json.member("kind", request.writes || request.is_declined() ? "write" : "read");
    json.key("value");
    const bool known = request.writes || request.outcome == SiteRequest::ok;
    known ? write_value(json, request.value) : json.null();
    json.member("outcome", request.is_declined() ? "declined" : outcomes[request.outcome]);
    json.member("at", to_milliseconds(request.called));
  });
  json.key("measured").object([&] {
    json.member("linearizable", consistent());
    json.member("answeredShare", protocol_.measured().answered_share());
  });
  json.key("givenUp");
  consistent() ? available() ? json.null() : json.value("A") : json.value("C");
  json.member("pacelc", study().pacelc());
  write_metrics(json, metrics());
}

}  // namespace microsims
