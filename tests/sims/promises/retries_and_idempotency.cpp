#include "keys.hpp"
#include "narrated.hpp"
#include "promises.hpp"
#include "retries_and_idempotency/model/model.hpp"

namespace microsims::retries_sim {
namespace {

// Each design keeps its guarantee, and the status line reports what the database holds.
std::string broken(const Retries& sim) {
  const int charges = sim.count(Operation::charge), refunds = sim.count(Operation::refund);
  const bool is_safe =
      sim.dedupe() == Dedupe::key_in_transaction ||
      (sim.dedupe() == Dedupe::key && !sim.has_write(Write::Progress::interrupted));
  if (is_safe && sim.has_unique_key() &&
      (charges > 1 || refunds > 1 || sim.count(Operation::reserve) > 1))
    return "a request took effect twice in spite of its key";
  if (sim.status() == Status::paid && charges == 0) return "the order is paid without a charge";
  if (refunds > 0 && (charges == 0 || sim.item() != Item::sold_out))
    return "there is a refund with nothing to compensate";
  const bool waits_for_learner = sim.waiting_message() || sim.is_write_paused();
  if (sim.status() == Status::waiting && !sim.moving() && !waits_for_learner)
    return "the client waits forever";
  const std::string news = play::narrated(sim).status_line().news;
  const auto says = [&](Text sentence) { return play::says(news, sentence); };
  if ((says(texts::found_paid) || says(texts::found_replayed) || says(texts::found_rolled_back) ||
       says(texts::found_locked_out) || says(texts::found_crash_missed) ||
       says(texts::found_request_lost)) &&
      sim.total() != Retries::price) {
    return "the hint wrongly reports one charge";
  }
  if ((says(texts::found_double_charge) || says(texts::found_key_lost)) && charges < 2)
    return "the hint wrongly reports a double charge";
  return says(texts::found_refunded) && sim.total() != 0 ? "the refund doesn't match the charge"
                                                         : "";
}

const play::Promises<Retries> retries_promises{broken};

}  // namespace
}  // namespace microsims::retries_sim
