// The story: the learner is a customer at both ATMs, and can cut the link between them.

#include "cap_theorem/story.hpp"

#include <algorithm>

#include "cap_theorem/model/model.hpp"
#include "cap_theorem/staging.hpp"
#include "cap_theorem/texts.hpp"

namespace microsims {
namespace cap_story {
namespace {

namespace texts = cap_theorem_texts;
using tasks::doomed, tasks::lost, tasks::miss, tasks::note, tasks::won;

constexpr int cash_to_collect = 350, most_withdrawals = 4, most_faults = 2;

std::string cash(const CapTheorem& bank) {
  return CapTheorem::dollars(bank.cash_paid());
}

// ATM B's latest request, if it is a read that succeeded.
const SiteRequest* balance_shown_at_b(const CapTheorem& bank) {
  const SiteRequest* last = bank.last_request_at(1);
  return last && !last->writes && last->outcome == SiteRequest::ok ? last : nullptr;
}

// Whether both sites know that nothing is left, which ends a step that needs another withdrawal.
bool is_emptied(const CapTheorem& bank) {
  const TwoSites& sites = bank.sites();
  return !bank.moving() && bank.balance(sites.value(0)) == 0 && bank.balance(sites.value(1)) == 0;
}

tasks::Status majority_goal(const tasks::Attempt&, const CapTheorem& bank) {
  const SiteRequest* read = balance_shown_at_b(bank);
  if (read && read->value != 0 && !read->missed && !read->alone) {
    const bool did_replies_differ = bank.round_trips_of(*read) > 1;
    return won(did_replies_differ ? texts::majority_result : texts::majority_agreed,
               {{"balance", bank.money(read->value)}});
  }
  if (bank.is_paused()) return note(texts::time_is_paused);
  if (bank.cash_paid() > 0) return note(texts::majority_paid);
  return read ? miss(texts::withdraw_first) : tasks::Status{};
}

tasks::Status partition_goal(const tasks::Attempt&, const CapTheorem& bank) {
  if (is_emptied(bank)) return lost(texts::account_empty);
  if (!bank.is_cut()) {
    const SiteRequest* read = balance_shown_at_b(bank);
    if (read && read == bank.last_request()) return miss(texts::partition_whole);
    return bank.cash_paid() > 0 ? miss(texts::partition_early) : tasks::Status{};
  }
  const SiteRequest *write = bank.last_request_at(0), *read = bank.last_request_at(1);
  const bool has_refused = read && read->outcome == SiteRequest::error;
  if (write && write->outcome == SiteRequest::ok && bank.sites().value(1) != write->value)
    return has_refused ? won(texts::partition_result) : note(texts::partition_paid);
  return has_refused ? miss(texts::partition_unsure) : note(texts::partition_down);
}

tasks::Status available_goal(const tasks::Attempt&, const CapTheorem& bank) {
  for (const SiteRequest& read : bank.sites().requests()) {
    if (read.missed) return won(texts::available_result, {{"old", bank.money(read.value)}});
  }
  return balance_shown_at_b(bank) && bank.cash_paid() == 0 ? miss(texts::withdraw_first)
                                                           : tasks::Status{};
}

tasks::Status heal_goal(const tasks::Attempt& attempt, const CapTheorem& bank) {
  if (attempt.count("overwritten") > 0) {
    // The prediction was about one withdrawal at each ATM.
    const bool took_more = bank.cash_paid() > withdrawal_at[0] + withdrawal_at[1];
    return won(took_more ? texts::heal_extra : texts::heal_result,
               {{"cash", cash(bank)}, {"balance", CapTheorem::dollars(bank.newest_balance())}});
  }
  if (attempt.count("agreed") > 0) return lost(texts::heal_no_conflict);
  return bank.diverged() ? note(texts::heal_diverged) : tasks::Status{};
}

tasks::Status fast_goal(const tasks::Attempt& attempt, const CapTheorem& bank) {
  Time trips_of_last_fresh_read = 0;
  for (const SiteRequest& read : bank.sites().requests()) {
    if (!read.writes && !read.is_declined() && read.outcome == SiteRequest::ok && !read.missed)
      trips_of_last_fresh_read = bank.round_trips_of(read);
  }
  const bool was_stale = attempt.count("old-value") > 0;
  if (was_stale && trips_of_last_fresh_read > 1) return won(texts::fast_result);
  if (is_emptied(bank)) return lost(texts::account_empty);
  if (bank.is_paused()) return note(texts::time_is_paused);
  if (was_stale) return note(texts::fast_stale);
  return attempt.count("read-answered") > 0 ? note(texts::fast_fresh) : tasks::Status{};
}

tasks::Status race_goal(const tasks::Attempt&, const CapTheorem& bank) {
  if (bank.cash_paid() > bank.opening_balance())
    return won(texts::race_result, {{"cash", cash(bank)}});
  const auto is_up_to_date = [&](std::uint32_t client) {
    const SiteRequest* last = bank.last_request_at(client);
    if (!last) return true;
    if (last->outcome == SiteRequest::waiting) return false;
    return last->writes || bank.balance(last->value) == bank.newest_balance();
  };
  // With no outdated balance left on a screen, the account can only be emptied.
  const bool is_honest = bank.cash_paid() > 0 && is_up_to_date(0) && is_up_to_date(1);
  return is_honest ? lost(texts::race_honest) : tasks::Status{};
}

tasks::Status outage_goal(const tasks::Attempt& attempt, const CapTheorem& bank) {
  const auto has_failed = [&](std::uint32_t client) {
    const SiteRequest* last = bank.last_request_at(client);
    return last && last->outcome == SiteRequest::error;
  };
  if (has_failed(0) && has_failed(1)) return won(texts::outage_result);
  const NodeId reached = bank.sites().reached(0);
  if (attempt.count("cut,node-*") >= most_faults && reached >= TwoSites::majority)
    return lost(texts::outage_spent, {{"reached", reached}});
  if (attempt.count("node-4,node-5") > 0) return doomed(texts::outage_wasted);
  const SiteRequest* last = bank.last_request();
  if (!last || last->outcome != SiteRequest::ok) return {};
  return miss(texts::outage_answered, {{"client", site_letters[last->client]},
                                       {"reached", bank.sites().reached(last->client)}});
}

// The most that `left` more withdrawals can pay, one at a time. `held` is the balance that each ATM
// has read and not yet used, or 0. An ATM gains nothing by giving that up for a lower one.
int most_cash(int balance, std::array<int, 2> held, int left) {
  for (int& each : held) each = std::max(each, balance);
  int most = 0;
  for (std::size_t client = 0; client < 2 && left > 0; ++client) {
    const int amount = withdrawal_at[client];
    if (held[client] < amount) continue;
    std::array<int, 2> rest = held;
    rest[client] = 0;
    most = std::max(most, amount + most_cash(held[client] - amount, rest, left - 1));
  }
  return most;
}

tasks::Status heist_goal(const tasks::Attempt& attempt, const CapTheorem& bank) {
  std::string payers;
  bool is_busy = false;
  for (const SiteRequest& request : bank.sites().requests()) {
    is_busy |= request.outcome == SiteRequest::waiting;
    if (!request.writes || request.outcome != SiteRequest::ok) continue;
    append(payers, {site_letters[request.client], bank.balance(request.value), " "});
  }
  if (bank.cash_paid() >= cash_to_collect) {
    // Any other way to win reads the balance while a withdrawal is in flight.
    return payers == "A100 A0 B150 A50 " ? won(texts::heist_result)
                                         : won(texts::heist_raced, {{"cash", cash(bank)}});
  }
  const int left = most_withdrawals - attempt.count("written");
  if (left <= 0) return lost(texts::heist_short, {{"cash", cash(bank)}});
  if (is_busy) return {};
  std::array<int, 2> held{};
  for (std::uint32_t client = 0; client < 2; ++client) {
    const SiteRequest* read = bank.last_request_at(client);
    if (read && !read->writes) held[client] = bank.balance(read->value);
  }
  const int most = bank.cash_paid() + most_cash(bank.newest_balance(), held, left);
  if (most >= cash_to_collect) return {};
  return doomed(texts::heist_stuck, {{"most", CapTheorem::dollars(most)}});
}

}  // namespace
}  // namespace cap_story

const tasks::Story& cap_theorem_story() {
  using namespace cap_story;
  using cap_scene::Layout, cap_scene::Part, tasks::goal;
  namespace texts = cap_theorem_texts;
  static const tasks::Story story{
      .steps = {{.texts = texts::tasks::majority(),
                 .controls = "write-a-and-pause,read-b",
                 .shows = show(Layout::bank, Part::overlap),
                 .goal = goal<majority_goal>,
                 .solution = "write-a-and-pause ... read-b ..."},
                {.texts = texts::tasks::partition(),
                 .controls = "cut,write-a,read-b",
                 .correct = 3,
                 .goal = goal<partition_goal>,
                 .solution = "cut +900 write-a ... read-b ..."},
                {.texts = texts::tasks::available(),
                 .settings = "choice=ap",
                 .start = "cut",
                 .controls = "write-a,read-b",
                 .goal = goal<available_goal>,
                 .solution = "write-a ... +900 read-b ..."},
                {.texts = texts::tasks::heal(),
                 .settings = "choice=ap",
                 .start = "cut write-a ...",
                 .controls = "write-b,heal",
                 .shows = show(Layout::bank, Part::books),
                 .correct = 3,
                 .goal = goal<heal_goal>,
                 .solution = "write-b ... +1500 heal ..."},
                {.texts = texts::tasks::fast(),
                 .settings = "choice=ap",
                 .controls = "write-a-and-pause,read-b,choice",
                 .shows = show(Layout::bank, Part::reads),
                 .correct = 1,
                 .goal = goal<fast_goal>,
                 .solution = "write-a-and-pause ... read-b ... +1500 choice=cp +1200 "
                             "write-a-and-pause ... read-b ..."},
                {.texts = texts::tasks::race(),
                 .settings = "withdrawal=read-then-write&opening=100",
                 .controls = "read-*,write-*",
                 .shows = show(Layout::bank, Part::books),
                 .hides_hand = true,
                 .goal = goal<race_goal>,
                 .solution = "read-a ... read-b ... write-a ... write-b ..."}},
      .puzzles = {{.texts = texts::tasks::outage(),
                   .controls = "cut,node-*,read-*",
                   .shows = show(Layout::bank, Part::no_restart),
                   .goal = goal<outage_goal>,
                   .solution = "cut +900 node-1=false +900 read-a ... read-b ...",
                   .budget = {"cut,node-*", most_faults},
                   .depth = 4},
                  {.texts = texts::tasks::heist(),
                   .settings = "withdrawal=read-then-write&opening=200",
                   .controls = "read-*,write-*",
                   .shows = show(Layout::bank, Part::books),
                   .goal = goal<heist_goal>,
                   .solution = "read-b ... read-a @read-answered write-a @written read-a "
                               "@read-answered write-a ... write-b ... read-a @read-answered "
                               "write-a ...",
                   .budget = {"written", most_withdrawals},
                   .depth = 8}},
      .recap = {texts::recap_rule, texts::recap_trade_off, texts::recap_fine_print,
                texts::recap_real_systems, texts::recap_question, texts::recap_answer},
      .unrelated_controls = "uncertainty"};
  return story;
}

}  // namespace microsims
