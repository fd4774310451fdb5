#include "coordination/session_timeout.hpp"

#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed::coordination {

double SessionTimeout::ended_for_nothing(double mean_pause) const {
  if (!(keep_alive > 0 && keep_alive <= timeout) || !(mean_pause > 0)) {
    throw_out_of_range(
        "session time-out: ", timeout, " s with a keep-alive each ", keep_alive,
        " s and pauses of ", mean_pause,
        " s; all must be above 0, and the time-out no shorter than the interval of keep-alives");
  }
  // e^(-(timeout - since)/mean), averaged over the time since the last keep-alive.
  // Both exponents are at most 0, so neither factor can overflow.
  const double interval = keep_alive / mean_pause;
  const double mean_decay = interval > 0 ? -portable_expm1(-interval) / interval : 1;
  return portable_exp((keep_alive - timeout) / mean_pause) * mean_decay;
}

}  // namespace distributed::coordination
