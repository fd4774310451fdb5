#include "gossip/convergence.hpp"

#include <algorithm>
#include <bit>
#include <cstddef>

#include "internal/arguments.hpp"
#include "random/elementary.hpp"
#include "text/error.hpp"

namespace distributed::gossip {
namespace {

void check(std::uint32_t nodes, std::uint32_t fanout, double loss) {
  if (nodes == 0) throw_invalid_argument("gossip: there must be a node");
  if (fanout == 0) throw_invalid_argument("gossip: the fanout must be 1 or more");
  validate_between("gossip: the loss", loss, 0, 1);
}

// (1 - share)^exponent for 0 <= share <= 1, with 0^0 = 1.
double power_of_rest(double share, double exponent) {
  return exponent == 0.0 ? 1.0 : portable_exp(exponent * portable_log1p(-share));
}

// Throws if the exact computation, which takes nodes^3 * fanout steps, would be too slow.
void check_exact(std::uint32_t nodes, std::uint32_t fanout) {
  const double n = nodes;
  if (n * n * n * std::min(fanout, nodes) <= 1e11) return;
  throw_invalid_argument("gossip: the exact law of ", nodes, " nodes with a fanout of ", fanout,
                         " takes too long, see expected_curve");
}

// Either can be too small to compute as 1 minus the other.
struct PullChances {
  double missed = 0.0;
  double heard = 0.0;
};

// The probability that a node gets no news, or some, when it asks `calls` distinct nodes among its `peers`.
// `informed` of the peers have the news, and each answer arrives with probability `arrives`.
// `informed` may be a mean, so it need not be a whole number.
PullChances pull_chances(double informed, double peers, std::uint32_t calls, double arrives) {
  std::vector<double> found(calls + 1, 0.0);  // found[i]: P(i of the peers asked are informed)
  found[0] = 1.0;
  for (std::uint32_t draw = 0; draw < calls; ++draw) {
    for (std::uint32_t count = draw + 1; count-- > 0;) {
      const double hit = std::clamp((informed - count) / (peers - draw), 0.0, 1.0);
      found[count + 1] += found[count] * hit;
      found[count] *= 1.0 - hit;
    }
  }
  PullChances chances;
  double all_lost = 1.0, any_arrives = 0.0;  // among the answers of `count` informed peers
  for (std::uint32_t count = 0; count <= calls; ++count) {
    chances.missed += found[count] * all_lost;
    chances.heard += found[count] * any_arrives;
    any_arrives += all_lost * arrives;
    all_lost *= 1.0 - arrives;
  }
  const double total = chances.missed + chances.heard;  // 1, but for rounding
  return {chances.missed / total, chances.heard / total};
}

// A Markov chain over the number of uninformed nodes.
class Chain {
 public:
  Chain(Exchange exchange, std::uint32_t nodes, std::uint32_t fanout, double loss)
      : exchange_(exchange),
        nodes_(nodes),
        fanout_(std::min(fanout, nodes - 1)),
        arrives_(1.0 - loss) {
    // For each number of uninformed nodes, the distribution after one more sender has pushed. Peers
    // are drawn without replacement, and each exchange may be lost.
    leaves_.resize(nodes_);
    for (std::uint32_t before = 0; before < nodes_; ++before) {
      // state[chosen][informed] is the probability that the sender has picked `chosen` uninformed
      // peers so far and informed `informed` of them. A lost exchange still uses up a peer.
      std::vector<std::vector<double>> state(fanout_ + 1, std::vector<double>(fanout_ + 1, 0.0));
      state[0][0] = 1.0;
      for (std::uint32_t draw = 0; draw < fanout_; ++draw) {
        for (std::uint32_t chosen = draw + 1; chosen-- > 0;) {
          for (std::uint32_t informed = chosen + 1; informed-- > 0;) {
            const double mass = state[chosen][informed];
            if (mass == 0.0) continue;
            const double hit = before < chosen ? 0.0
                                               : static_cast<double>(before - chosen) /
                                                     static_cast<double>(nodes_ - 1 - draw);
            state[chosen][informed] = mass * (1.0 - hit);
            state[chosen + 1][informed] += mass * hit * (1.0 - arrives_);
            state[chosen + 1][informed + 1] += mass * hit * arrives_;
          }
        }
      }
      leaves_[before].assign(fanout_ + 1, 0.0);
      for (const std::vector<double>& row : state) {
        for (std::uint32_t informed = 0; informed <= fanout_; ++informed) {
          leaves_[before][informed] += row[informed];
        }
      }
    }
  }

  // The distribution of the number of uninformed nodes one round after there were `uninformed`.
  std::vector<double> after(std::uint32_t uninformed) const {
    std::vector<double> state(uninformed + 1, 0.0);
    state[uninformed] = 1.0;
    const std::uint32_t informed = nodes_ - uninformed;
    if (exchange_ != Exchange::push) state = pulled(uninformed);
    if (exchange_ != Exchange::pull) {
      for (std::uint32_t sender = 0; sender < informed; ++sender) push(state);
    }
    return state;
  }

  // The same for a whole distribution of that number.
  std::vector<double> advanced(const std::vector<double>& state) {
    transitions_.resize(nodes_);
    std::vector<double> next(nodes_, 0.0);
    next[0] = state[0];
    for (std::uint32_t uninformed = 1; uninformed < nodes_; ++uninformed) {
      if (state[uninformed] == 0.0) continue;
      std::vector<double>& transition = transitions_[uninformed];
      if (transition.empty()) transition = after(uninformed);
      for (std::uint32_t left = 0; left <= uninformed; ++left) {
        next[left] += state[uninformed] * transition[left];
      }
    }
    return next;
  }

 private:
  // The distribution of the number of uninformed nodes after each of them has pulled, independently
  // of the others.
  std::vector<double> pulled(std::uint32_t uninformed) const {
    const double informed = nodes_ - uninformed;
    const auto [misses, hears] = pull_chances(informed, nodes_ - 1.0, fanout_, arrives_);
    // The number left uninformed is binomial. Build it up node by node to avoid overflow.
    std::vector<double> state(uninformed + 1, 0.0);
    state[0] = 1.0;
    for (std::uint32_t node = 0; node < uninformed; ++node) {
      for (std::uint32_t left = node + 2; left-- > 0;) {
        state[left] = state[left] * hears + (left > 0 ? state[left - 1] * misses : 0.0);
      }
    }
    return state;
  }

  void push(std::vector<double>& state) const {
    for (std::uint32_t before = 0; before < state.size(); ++before) {
      const double mass = state[before];
      if (mass == 0.0) continue;
      state[before] = 0.0;
      const std::uint32_t most = std::min(before, fanout_);
      for (std::uint32_t informed = 0; informed <= most; ++informed) {
        state[before - informed] += mass * leaves_[before][informed];
      }
    }
  }

  Exchange exchange_;
  std::uint32_t nodes_, fanout_;
  double arrives_;
  std::vector<std::vector<double>> leaves_;
  std::vector<std::vector<double>> transitions_;  // the results of after() so far
};

}  // namespace

std::vector<double> expected_curve(Exchange exchange, std::uint32_t nodes, std::uint32_t fanout,
                                   double loss, std::uint32_t rounds, std::uint32_t informed) {
  check(nodes, fanout, loss);
  if (informed > nodes)
    throw_invalid_argument("gossip: there are ", nodes, " nodes, and ", informed,
                           " cannot be informed");
  std::vector<double> curve{static_cast<double>(informed)};
  const double peers = nodes - 1.0;
  const double arrives = 1.0 - loss;
  const std::uint32_t calls = std::min(fanout, nodes - 1);
  constexpr std::uint32_t most_calls = 10'000;  // with pulls, a round takes O(calls^2) time
  if (exchange != Exchange::push && calls > most_calls && rounds > 0) {
    throw_invalid_argument("gossip: the fanout is ", fanout, ", must be at most ", most_calls,
                           " where nodes pull");
  }
  for (std::uint32_t round = 0; round < rounds; ++round) {
    const double now = curve.back();
    const bool pushes = nodes > 1 && exchange != Exchange::pull;
    const bool pulls = nodes > 1 && exchange != Exchange::push;
    const double hit = pushes ? calls * arrives / peers : 0.0;  // by one sender
    const PullChances pulled = pulls ? pull_chances(now, peers, calls, arrives) : PullChances{1, 0};
    const double misses = power_of_rest(hit, now) * pulled.missed;
    if (misses < 1 - 1e-6 || now == 0) {
      curve.push_back(nodes - (nodes - now) * misses);
    } else {
      // Early on in a huge group, that difference would lose most of its digits.
      const double pushed = -portable_expm1(now * portable_log1p(-hit));
      curve.push_back(now + (nodes - now) * (pulled.heard + pulled.missed * pushed));
    }
  }
  return curve;
}

SpreadLaw spread_law(Exchange exchange, std::uint32_t nodes, std::uint32_t fanout, double loss,
                     std::uint32_t rounds) {
  check(nodes, fanout, loss);
  // The first rounds reach few states, so they are cheap to compute even for many nodes.
  const double n = nodes, calls = std::min(fanout, nodes);
  const double senders = portable_pow(calls + 1, rounds);
  const double steps = exchange == Exchange::push || rounds == 0 ? senders * senders
                       : rounds == 1                             ? n
                                                                 : infinity;
  if (n * calls * calls * calls > 1e8 || n * steps > 1e11) check_exact(nodes, fanout);
  Chain chain{exchange, nodes, fanout, loss};
  std::vector<double> state(nodes, 0.0);  // the distribution of the number of uninformed nodes
  state[nodes - 1] = 1.0;
  for (SpreadLaw analytic;; state = chain.advanced(state)) {
    double mean = 0.0;
    for (std::uint32_t uninformed = 0; uninformed < nodes; ++uninformed) {
      mean += state[uninformed] * (nodes - uninformed);
    }
    analytic.expected.push_back(std::clamp(mean, 1.0, n));  // rounding can exceed the bounds
    analytic.complete.push_back(std::min(state[0], 1.0));
    if (analytic.complete.size() > rounds) return analytic;
  }
}

double expected_rounds(Exchange exchange, std::uint32_t nodes, std::uint32_t fanout, double loss) {
  check(nodes, fanout, loss);
  if (nodes > 1 && loss == 1.0) return infinity;
  check_exact(nodes, fanout);
  const Chain chain{exchange, nodes, fanout, loss};
  // The expected rounds remaining, for each number of uninformed nodes. That number never rises, so
  // solve from the smallest up. Rounds with no progress are accounted for in closed form, so a
  // lossy network takes no longer to compute.
  std::vector<double> rounds(nodes, 0.0);
  for (std::uint32_t uninformed = 1; uninformed < nodes; ++uninformed) {
    const std::vector<double> next = chain.after(uninformed);
    double changes = 0.0, then = 0.0;
    for (std::uint32_t left = 0; left < uninformed; ++left) {
      changes += next[left];
      then += next[left] * rounds[left];
    }
    rounds[uninformed] = (1.0 + then) / changes;
  }
  return rounds[nodes - 1];
}

double push_rounds_lower(std::uint32_t nodes) {
  if (nodes == 0) throw_invalid_argument("gossip: there must be a node");
  return std::bit_width(nodes) - 1 + portable_log(nodes) - 1.116;
}

double push_rounds_upper(std::uint32_t nodes) {
  if (nodes == 0) throw_invalid_argument("gossip: there must be a node");
  return std::bit_width(nodes - 1) + portable_log(nodes) + 2.765;
}

double serf_convergence(std::uint32_t nodes, std::uint32_t fanout, double loss, double failed,
                        double rounds) {
  if (nodes == 0) throw_invalid_argument("gossip: there must be a node");
  validate_between("gossip: the loss", loss, 0, 1);
  validate_between("gossip: the share of failed nodes", failed, 0, 1);
  if (!(rounds >= 0)) throw_invalid_argument("gossip: the rounds must be 0 or more");
  const double n = nodes;
  const double contact = fanout / n * (1.0 - loss) * (1.0 - failed) * 0.5;
  const double missed = contact > 0 ? portable_exp(-contact * n * rounds) : 1;
  return 1.0 / (1.0 + (n + 1.0) * missed);
}

double rumor_residue(std::uint32_t k) {
  if (k == 0) throw_invalid_argument("gossip: k must be 1 or more");
  // Starting from 0, the iteration converges to the smaller root, because the slope there,
  // (k + 1) s, is below 1.
  double s = 0.0;
  for (int i = 0; i < 200; ++i) s = portable_exp(-(k + 1.0) * (1.0 - s));
  return s;
}

double anti_entropy_residue(Exchange exchange, std::uint32_t nodes, double uninformed) {
  if (nodes == 0) throw_invalid_argument("gossip: there must be a node");
  validate_between("gossip: the uninformed share", uninformed, 0, 1);
  double left = uninformed;
  if (exchange != Exchange::push) left *= uninformed;
  if (exchange != Exchange::pull) left *= power_of_rest(1.0 / nodes, nodes * (1.0 - uninformed));
  return left;
}

}  // namespace distributed::gossip
