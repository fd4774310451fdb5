// An ATM pays only what the balance covers, and nothing that it paid may be missing from the final balance.

#include "../../core/simulation/seeds.hpp"
#include "../play.hpp"
#include "cap_theorem/model/model.hpp"
#include "stage/migrations/migrate.hpp"

namespace cap_withdrawals {

using namespace distributed::replication;
using distributed::simulation::Draw, distributed::simulation::Harness;
using distributed::simulation::milliseconds;
using microsims::CapTheorem, microsims::withdrawal_at;

constexpr int opening = 300;

struct Bank : TwoSites {
  using TwoSites::TwoSites;

  void withdraw_at(std::uint32_t client) {
    withdraw(client, {static_cast<std::uint32_t>(withdrawal_at[client]), opening});
  }
  std::int64_t balance(std::uint32_t value) const { return opening - withdrawn({value}); }
};

bool deducts_what_was_paid(const Bank& bank) {
  int paid = 0;
  int sent = 0;
  const std::int64_t deducted = bank.withdrawn({bank.value(0)});
  for (const SiteRequest& request : bank.requests()) {
    if (!request.writes || bank.both(request.value).newer != 0) continue;
    if (request.version != 0) sent += withdrawal_at[request.client];
    if (request.outcome != SiteRequest::ok) continue;
    paid += withdrawal_at[request.client];
    if (bank.withdrawn({request.value, bank.value(0)}) > deducted) return false;
  }
  return paid <= deducted && deducted <= sent;
}

bool declines_only_what_it_cannot_pay(const Bank& bank) {
  return std::ranges::all_of(bank.requests(), [&](const SiteRequest& request) {
    if (request.is_declined()) return bank.balance(request.value) < withdrawal_at[request.client];
    return !request.writes || request.withdrawal.amount == 0 || bank.balance(request.value) >= 0;
  });
}

// Whether a single account could have given these answers, one at a time. A withdrawal that failed may take
// effect at any later time, or never. This looks only at what the customers saw.
bool is_one_account(const Bank& bank, std::vector<SiteRequest> left, std::int64_t balance) {
  const auto is_ok = [](const SiteRequest& request) { return request.outcome == SiteRequest::ok; };
  Time first_answer = distributed::simulation::never;
  for (const SiteRequest& request : left) {
    if (is_ok(request)) first_answer = std::min(first_answer, request.ended);
  }
  if (std::ranges::none_of(left, is_ok)) return true;
  const auto can_be_next = [&](const SiteRequest& request) {
    const std::int64_t after = balance - (request.writes ? request.withdrawal.amount : 0);
    return request.called <= first_answer && after >= 0 &&
           (!is_ok(request) || bank.balance(request.value) == after);
  };
  // Reads change nothing, so their order needs no search.
  if (std::erase_if(left, [&](const auto& each) { return !each.writes && can_be_next(each); }) > 0)
    return is_one_account(bank, left, balance);
  for (std::size_t i = 0; i < left.size(); ++i) {
    if (!can_be_next(left[i])) continue;
    std::vector<SiteRequest> rest = left;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(i));
    if (is_one_account(bank, rest, balance - left[i].withdrawal.amount)) return true;
  }
  return false;
}

bool is_atomic(const Bank& bank) {
  std::vector<SiteRequest> requests = bank.requests();
  std::erase_if(requests, [](const SiteRequest& request) {
    return request.outcome != SiteRequest::ok && request.version == 0;
  });
  return is_one_account(bank, requests, opening);
}

Harness<Bank> harness_of(void (*configure)(Bank&, Draw&)) {
  const auto make = [configure](Draw& draw) {
    Bank bank{1};
    bank.set_link(draw.time("link", {milliseconds(1), milliseconds(5), milliseconds(40)}));
    configure(bank, draw);
    return bank;
  };
  Harness<Bank> harness{make, {.steps = 40}};
  harness.operation(
      "withdraw", [](Bank& bank, Draw& draw) { bank.withdraw_at(draw.number("client", 0u, 1u)); });
  harness.operation("read",
                    [](Bank& bank, Draw& draw) { bank.read(draw.number("client", 0u, 1u)); });
  harness.operation("cut", [](Bank& bank, Draw& draw) {
    bank.cut(draw.one_of("kind", {Cut::none, Cut::whole, Cut::one_way, Cut::partial}));
  });
  harness.repair([](Bank& bank, Draw&) { bank.heal(); });
  harness.at_rest("the balance includes every paid withdrawal, once", deducts_what_was_paid);
  harness.at_rest("each ATM checks the balance", declines_only_what_it_cannot_pay);
  return harness;
}

TEST_CASE("CAP: CP withdrawals are atomic under random faults", "[cap-theorem][harness]") {
  Harness<Bank> harness = harness_of([](Bank& bank, Draw& draw) {
    bank.change({.otherwise = draw.one_of("otherwise", {Otherwise::error, Otherwise::waits})});
  });
  harness.at_rest("one account could have given the answers", is_atomic);
  int declined = 0;
  harness.at_rest("the account isn't overdrawn", [&](const Bank& bank) {
    declined += std::ranges::any_of(bank.requests(), &SiteRequest::is_declined);
    return bank.balance(bank.value(0)) >= 0;
  });
  check_seeds(harness, 200);
  CHECK(declined > 0);
}

TEST_CASE("CAP: AP that keeps both deducts every paid withdrawal under random faults",
          "[cap-theorem][harness]") {
  Harness<Bank> harness = harness_of([](Bank& bank, Draw&) {
    bank.change({.writes = Needs::site, .reads = Needs::site});
    bank.keep_both(true);
  });
  check_seeds(harness, 200);
}

TEST_CASE("CAP: merging three withdrawals comes to an end", "[cap-theorem]") {
  const auto session = play::open(*microsims::find_sim("cap-theorem"),
                                  "?choice=ap&at-heal=keep-both"
                                  "&do=write-a@0,write-b@0,write-a@0.8&at=0.8");
  REQUIRE_FALSE(session->advance(play::long_enough));
  const auto& sim = play::model_of<CapTheorem>(*session);
  CHECK_FALSE(sim.moving());
  CHECK(sim.cash_paid() == 250);
  CHECK(sim.newest_balance() == 250);
}

TEST_CASE("CAP: CP keeps both withdrawals across a partial partition", "[cap-theorem]") {
  const auto session =
      play::open(*microsims::find_sim("cap-theorem"),
                 "?cut-kind=partial&do=cut@0,write-b@1,write-a@2.7,heal@3.1&at=20");
  const auto& sim = play::model_of<CapTheorem>(*session);
  CHECK(sim.cash_paid() == 150);
  CHECK(sim.newest_balance() == 350);
}

TEST_CASE("CAP: of two withdrawals that race for the last $100, CP pays one", "[cap-theorem]") {
  for (int tenths = 0; tenths <= 40; ++tenths) {
    const std::string link = microsims::phrase(
        {"?opening=100&do=write-b@0,write-a@", tenths / 10, ".", tenths % 10, "&at=20"});
    INFO(link);
    const auto session = play::open(*microsims::find_sim("cap-theorem"), link);
    const auto& sim = play::model_of<CapTheorem>(*session);
    CHECK(std::ranges::count_if(sim.sites().requests(), &SiteRequest::is_declined) == 1);
    CHECK(sim.newest_balance() == 100 - sim.cash_paid());
  }
}

TEST_CASE("CAP: a read doesn't show a failed withdrawal that another is replacing",
          "[cap-theorem]") {
  Bank bank{1};
  bank.withdraw_at(1);
  bank.advance_to(milliseconds(100));
  bank.cut(Cut::whole);
  bank.advance_to(milliseconds(1000));
  bank.heal();
  bank.withdraw_at(0);
  bank.advance_to(milliseconds(1010));
  // A's write is still in flight when B's failed one has spread.
  for (const auto& message : bank.cluster().in_flight()) {
    if (message.kind == DatabaseMessageKind::write)
      (void)bank.cluster().delay(message.id, milliseconds(120));
  }
  bank.advance_to(milliseconds(1100));
  bank.read(0);
  bank.advance_to(milliseconds(2000));
  CHECK(bank.balance(bank.requests().back().value) == opening - 100);
  CHECK(is_atomic(bank));
}

TEST_CASE("CAP: an earlier link warns only if it could have overdrawn the account",
          "[cap-theorem]") {
  const auto warns = [](const char* link) {
    return !microsims::migrate("cap-theorem", link).warnings.empty();
  };
  CHECK(warns("opening=100&link-version=0.12.0&do=write-a@0,write-b@5"));
  CHECK_FALSE(warns("opening=200&link-version=0.12.0&do=write-a@0,write-b@5"));
  CHECK_FALSE(warns("opening=100&do=write-a@0,write-b@5"));
}

}  // namespace cap_withdrawals
