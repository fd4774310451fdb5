#pragma once
// How throughput scales with a machine's size: the Universal Scalability Law.
//
//   const Scalability cores{0.02, 0.00005};
//   capacity(cores, 4);                     // 3.77 times one core
//   capacity(cores, 64);                    // 26, not 64
//   best_size(cores);                       // 140: beyond that each further core slows it down
//
//   C(n) = n / (1 + a (n - 1) + b n (n - 1))       a: work that has to wait for others (contention)
//                                                  b: cost of keeping data in sync (coherency)
//
// Source: N. J. Gunther, "Guerrilla Capacity Planning", Springer, 2007, chapter 4. The coefficients
// of a real system have to be measured.

namespace distributed::growth {

struct Scalability {
  double contention = 0, coherency = 0;  ///< 0 ... 1
  friend bool operator==(const Scalability&, const Scalability&) = default;
};

/// C(n): the throughput of n cores as a multiple of one core's. Throws std::out_of_range unless
/// both coefficients are 0 to 1 and n is at least 1 and finite.
double capacity(const Scalability& law, double n);
/// The size at which capacity() peaks, at least 1; infinite if `coherency` is 0. Throws std::out_of_range
/// unless both coefficients are 0 to 1.
double best_size(const Scalability& law);

}  // namespace distributed::growth
