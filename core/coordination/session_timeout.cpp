#include "coordination/session_timeout.hpp"

#include "internal/arguments.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed::coordination {
namespace {

void check(const SessionTimeout& session) {
  require_positive("session timeout: the interval of keep-alives", session.keep_alive);
  if (session.timeout >= session.keep_alive) return;
  throw_out_of_range("session timeout: ", session.timeout,
                     " s is less than the interval of keep-alives");
}

}  // namespace

double SessionTimeout::without_owner() const {
  check(*this);
  return timeout - keep_alive / 2;
}

double SessionTimeout::ended_for_nothing(double mean_pause) const {
  check(*this);
  if (!(mean_pause > 0)) throw_out_of_range("session timeout: the mean pause must be above 0");
  if (timeout == infinity) return 0;
  // e^(-(timeout - since)/mean), averaged over the time since the last keep-alive.
  // Both exponents are at most 0, so neither factor can overflow.
  const double interval = keep_alive / mean_pause;
  const double mean_decay = interval > 0 ? -portable_expm1(-interval) / interval : 1;
  return portable_exp((keep_alive - timeout) / mean_pause) * mean_decay;
}

}  // namespace distributed::coordination
