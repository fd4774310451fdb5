// No withdrawal that an ATM paid may be missing from the final balance.

#include "../../core/simulation/seeds.hpp"
#include "../play.hpp"
#include "cap_theorem/model/model.hpp"

namespace cap_withdrawals {

using namespace distributed::replication;
using distributed::simulation::Draw, distributed::simulation::Harness;
using distributed::simulation::milliseconds;
using microsims::Account, microsims::CapTheorem;

struct Bank : TwoSites {
  using TwoSites::TwoSites;

  void advance_to(Time time) {
    TwoSites::advance_to(time);
    account.follow(*this);
  }

  Account account;
};

bool deducts_what_was_paid(const Bank& bank) {
  int paid = 0;
  int sent = 0;
  for (const SiteRequest& request : bank.requests()) {
    if (!request.writes || bank.both(request.value).newer != 0) continue;
    if (request.version != 0) sent += Account::withdrawal[request.client];
    if (request.outcome != SiteRequest::ok) continue;
    paid += Account::withdrawal[request.client];
    if (bank.account.missing(request.value, bank.value(0)) > 0) return false;
  }
  const int deducted = bank.account.opening - bank.account.balance(bank.value(0));
  return paid <= deducted && deducted <= sent;
}

void check_account(void (*configure)(Bank&, Draw&)) {
  const auto make = [configure](Draw& draw) {
    Bank bank{1};
    bank.set_link(draw.time("link", {milliseconds(1), milliseconds(5), milliseconds(40)}));
    configure(bank, draw);
    return bank;
  };
  Harness<Bank> harness{make, {.steps = 40}};
  harness.operation("withdraw", [](Bank& bank, Draw& draw) {
    bank.write(draw.number("client", 0u, 1u));
    bank.account.follow(bank);
  });
  harness.operation("read",
                    [](Bank& bank, Draw& draw) { bank.read(draw.number("client", 0u, 1u)); });
  harness.operation("cut", [](Bank& bank, Draw& draw) {
    bank.cut(draw.one_of("kind", {Cut::none, Cut::whole, Cut::one_way, Cut::partial}));
  });
  harness.repair([](Bank& bank, Draw&) { bank.heal(); });
  harness.at_rest("the balance includes every paid withdrawal, once", deducts_what_was_paid);
  check_seeds(harness, 200);
}

TEST_CASE("CAP: CP deducts every paid withdrawal under random faults", "[cap-theorem][harness]") {
  check_account([](Bank& bank, Draw& draw) {
    bank.change({.otherwise = draw.one_of("otherwise", {Otherwise::error, Otherwise::waits})});
  });
}

TEST_CASE("CAP: AP that keeps both deducts every paid withdrawal under random faults",
          "[cap-theorem][harness]") {
  check_account([](Bank& bank, Draw&) {
    bank.change({.writes = Needs::site, .reads = Needs::site});
    bank.keep_both(true);
  });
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

}  // namespace cap_withdrawals
