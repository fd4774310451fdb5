#include "../simulation/seeds.hpp"
#include "clocks/stamped_copies.hpp"

namespace stamped_copies_faults {

using namespace distributed;
using simulation::Draw, simulation::Harness, simulation::milliseconds, simulation::Time;

std::vector<Time> three_offsets(Draw& draw) {
  const auto offset = [&] { return draw.time("offset", {-milliseconds(40), 0, milliseconds(60)}); };
  return {offset(), offset(), offset()};
}

bool is_last_write_everywhere(const StampedCopies& copies) {
  const std::size_t write = copies.events().writes().back();
  for (const auto node : {0u, 1u, 2u}) {
    if (copies.known(node).empty() || copies.known(node).back() != write) return false;
  }
  return true;
}

TEST_CASE("Stamped copies hold under random faults", "[harness]") {
  Harness harness{[](Draw& draw) {
                    return StampedCopies{three_offsets(draw), draw.rng()};
                  },
                  {.pace = milliseconds(60), .steps = 30}};
  harness.operation(
      "write", [](StampedCopies& copies, Draw& draw) { copies.write(draw.node()); },
      is_last_write_everywhere);
  harness.operation("write locally",
                    [](StampedCopies& copies, Draw& draw) { copies.write(draw.node(), false); });
  harness.operation("set the clocks", [](StampedCopies& copies, Draw& draw) {
    copies.set_clocks(three_offsets(draw), {});
  });
  harness.invalid_call("write on node 3", [](StampedCopies& copies, Draw&) { copies.write(3); });
  harness.invalid_call("send to node 3", [](StampedCopies& copies, Draw&) {
    copies.send(0, {1, 3});
  });
  harness.invalid_call("set four clocks", [](StampedCopies& copies, Draw&) {
    copies.set_clocks({9, 9, 9, 9}, {});
  });
  harness.repair([](StampedCopies& copies, Draw&) {
    for (const auto node : {0u, 1u, 2u}) copies.send(node, {(node + 1) % 3, (node + 2) % 3});
  });
  harness.at_rest("the next message makes up for lost ones, under every kind of clock",
                  [](const StampedCopies& copies) {
                    for (const Stamp stamp : {Stamp::wall, Stamp::lamport, Stamp::vector,
                                              Stamp::hybrid, Stamp::bounded}) {
                      const auto kept = copies.values(0, stamp);
                      if (copies.values(1, stamp) != kept || copies.values(2, stamp) != kept)
                        return false;
                      if (kept.empty() != copies.events().writes().empty()) return false;
                    }
                    return true;
                  });
  check_seeds(harness);
}

}  // namespace stamped_copies_faults
