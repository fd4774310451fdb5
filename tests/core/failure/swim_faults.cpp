#include <stdexcept>

#include "../simulation/seeds.hpp"
#include "failure/swim.hpp"
#include "text/phrase.hpp"

namespace swim_faults {

using namespace distributed;
using namespace distributed::failure;
using simulation::Draw, simulation::Harness, simulation::NodeId, simulation::Time;

void expect(bool holds, const char* promise) {
  if (!holds) throw std::runtime_error(promise);
}

// Each protocol period is an event. Periods never stop, so the group counts as settled once nothing has
// changed for so long that every member has probed every other.
struct Group {
  static constexpr Time period = simulation::milliseconds(100);

  Time now() const { return time; }
  Time next_event() const { return (swim.period() + 1) * period; }
  void advance_to(Time until) {
    while (next_event() <= until) run_period();
    time = until;
  }
  bool settled() const {
    const std::uint32_t enough =
        options.probing == Probing::round_robin ? 2 * options.members : 100;
    return quiet_periods > enough + options.suspicion_periods;
  }
  std::size_t size() const { return options.members; }
  void crash(NodeId member) {
    swim.crash(member);
    quiet_periods = 0;
  }
  void restart(NodeId member) {
    swim.restart(member);
    quiet_periods = 0;
  }

  void run_period() {
    const Swim before = swim;
    swim.run_period(rng);
    ++quiet_periods;
    if (!swim.changes().empty()) quiet_periods = 0;
    for (const SwimMessage& message : swim.messages()) {
      expect(before.running(message.from), "a crashed member sends nothing");
      expect(message.lost || before.running(message.to), "a crashed member receives nothing");
      if (message.kind == SwimMessage::Kind::ping) unprobed_for(message.from, message.to) = 0;
    }
    for (NodeId member = 0; member < size(); ++member) {
      if (swim.running(member) != before.running(member)) quiet_periods = 0;
      for (NodeId other = 0; other < size(); ++other) check_opinion(before, member, other);
    }
  }

  void check_opinion(const Swim& before, NodeId member, NodeId other) {
    const Opinion& was = before.opinion(member, other);
    const Opinion& is = swim.opinion(member, other);
    if (is.state != was.state || is.incarnation != was.incarnation) {
      expect(before.running(member), "a crashed member keeps its list");
      expect(overrides({other, is.state, is.incarnation}, {other, was.state, was.incarnation}),
             "an opinion gives way only to one that overrides it, so death is final");
    }
    expect(is.incarnation <= swim.incarnation(other), "only a member raises its own incarnation");
    if (!swim.running(member) || member == other || is.state == MemberState::dead) return;
    if (is.state == MemberState::suspect)
      expect(swim.period() - is.since < options.suspicion_periods, "a suspicion ends in time");
    if (options.probing == Probing::round_robin)
      expect(++unprobed_for(member, other) <= 2 * (size() - 1), "two passes probe every member");
  }

  std::uint32_t& unprobed_for(NodeId member, NodeId other) {
    return unprobed[member * size() + other];
  }

  SwimOptions options;
  Generator rng;
  Swim swim{options, rng};
  std::vector<std::uint32_t> unprobed = std::vector<std::uint32_t>(size() * size());
  Time time = 0;
  std::uint32_t quiet_periods = 0;
};

Group draw_group(Draw& draw) {
  return {{.members = draw.number("members", 2u, 5u),
           .indirect = draw.number("indirect", 0u, 3u),
           .suspicion_periods = draw.number("suspicion periods", 0u, 6u),
           .retransmit_multiplier = draw.number("retransmit multiplier", 1u, 3u),
           .piggyback = draw.number("piggyback", 1u, 6u),
           .loss = draw.one_of("loss", {0.0, 0.0, 0.0, 0.2, 1.0}),
           .probing = draw.one_of("probing", {Probing::random, Probing::round_robin})},
          draw.rng()};
}

// One member may stay down for good, and the others must notice.
void repair(Group& group, Draw& draw) {
  for (NodeId from = 0; from < group.size(); ++from) {
    for (NodeId to = 0; to < group.size(); ++to) group.swim.set_link(from, to, true);
  }
  if (draw.flag("one stays down")) group.crash(draw.node());
  group.quiet_periods = 0;
}

bool has_detected_every_failure(const Group& group) {
  if (group.options.loss > 0) return true;
  for (NodeId member = 0; member < group.size(); ++member) {
    if (group.swim.observers(member, MemberState::suspect) > 0) return false;
    if (!group.swim.running(member) && group.swim.observers(member, MemberState::alive) > 0)
      return false;
  }
  return true;
}

TEST_CASE("SWIM keeps its promises under random faults", "[harness]") {
  Harness<Group> harness{draw_group, {.pace = Group::period, .steps = 40}};
  harness.operation("set a link", [](Group& group, Draw& draw) {
    const NodeId from = draw.node("from");
    const NodeId to = draw.node("to");
    group.swim.set_link(from, to, draw.flag("works"));
  });
  harness.invalid_call("crash member 99", [](Group& group, Draw&) { group.swim.crash(99); });
  harness.invalid_call("restart member 99", [](Group& group, Draw&) { group.swim.restart(99); });
  harness.invalid_call("cut a link to member 99",
                       [](Group& group, Draw&) { group.swim.set_link(0, 99, false); });
  harness.repair(repair);
  harness.settles_if([](const Group& group) { return group.options.loss == 0; });
  harness.state([](const Group& group) {
    std::string state = "believed dead by";
    for (NodeId member = 0; member < group.size(); ++member)
      state += phrase({" ", group.swim.observers(member, MemberState::dead)});
    return state;
  });
  harness.at_rest("nobody is suspected, and all know who has stopped", has_detected_every_failure);
  check_seeds(harness, 100);
}

}  // namespace swim_faults
