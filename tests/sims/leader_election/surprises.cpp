// The status line explains what a student would ask about first, and the suggestions reach their lessons.

#include "../by_hand.hpp"
#include "leader_election/narrator/captions.hpp"
#include "leader_election/texts.hpp"

namespace microsims::leader_election_surprises {
namespace {

namespace key = leader_election_texts;
using election_scene::Finding;
using play::HasSentence;

constexpr std::string_view id = "leader-election";

std::vector<Text> sentences_for(Finding::Kind kind) {
  switch (kind) {
    case Finding::Kind::split_brain:
      return {key::bully_has_several, key::leaders_meet};
    case Finding::Kind::discarded:
      return {key::write_is_gone, key::writes_are_gone};
    case Finding::Kind::stranded:
      return {key::two_leaders, key::cut_off_leads, key::cannot_commit, key::others_wait};
    case Finding::Kind::no_majority:
      return {key::stuck, key::too_few_voters};
    case Finding::Kind::deposed:
      return {key::was_deposed, key::leaders_fell};
    case Finding::Kind::stale:
      return {key::lacks_write};
    default:
      return {};
  }
}

void cut_off(LeaderElection& model, NodeId node, Milliseconds gap) {
  for (int link = 1; link <= model.links(); ++link) {
    if (model.link(link).a != node && model.link(link).b != node) continue;
    REQUIRE_FALSE(model.controls().set(model.link_control(link), true));
    if (!model.cut_off_leader()) model.run(gap);
  }
}

// Plays until `is_done` or the cluster rests, and returns how many seconds of playback that took.
template <typename Condition>
double watch(LeaderElection& model, Condition is_done) {
  double seconds = 0;
  while (model.moving() && !is_done()) {
    seconds += 0.02 / model.time_scale();
    model.run(20ms);
  }
  return seconds;
}

}  // namespace

TEST_CASE("Leader Election: a red caption, a crash, a restart or a failover is in the status line",
          "[leader-election]") {
  std::map<std::string, int> seen;
  play::wander<LeaderElection>(id, 120, [&](const LeaderElection& model) {
    if (model.by_hand() || model.full()) return;
    const std::string status = play::narrated(model).prompt();
    const auto expect = [&](const std::string& event, const std::vector<Text>& sentences) {
      bool is_said = false;
      for (const Text sentence : sentences) is_said |= HasSentence(sentence).match(status);
      INFO(event);
      CHECK(is_said);
      ++seen[event];
    };
    const auto finding = election_scene::finding_of(model);
    const bool is_red = finding && finding->caption.tone == Tone::bad;
    if (is_red) expect("red caption", sentences_for(finding->kind));
    const auto node = model.episode().toggled_node;
    if (node && model.nodes().up(*node)) expect("restart", {key::node_is_back});
    if (node && !model.nodes().up(*node)) expect("crash", {key::node_crashed});
    if (!is_red && model.episode().elected && model.working_leader()) {
      expect("failover", {key::took_over, key::won, key::larger_side_won, key::lost_the_vote,
                          key::leaders_fell, key::bully_calls, key::bully_won});
    }
  });
  CHECK(seen.size() == 4);
}

TEST_CASE("Leader Election: on the default seed, a crash leads to one election",
          "[leader-election]") {
  LeaderElection model{find_sim(id)->default_seed};
  const NodeId old = *model.working_leader();
  const std::uint32_t term = model.nodes().raft().term(old);
  const std::string name = node_name(static_cast<int>(old));
  REQUIRE_FALSE(model.controls().press("crash-leader"));
  CHECK_THAT(play::narrated(model).prompt(), HasSentence(key::node_crashed, {{"node", name}}));
  CHECK(watch(model, [&] { return model.working_leader().has_value(); }) < 6);
  CHECK(model.nodes().elections().at(0).term == term + 1);
  REQUIRE_FALSE(model.controls().press("restart"));
  CHECK_THAT(play::narrated(model).prompt(), HasSentence(key::node_is_back, {{"node", name}}));
}

TEST_CASE("Leader Election: on the default seed, cutting the leader off shows two leaders",
          "[leader-election]") {
  for (const Milliseconds gap : {0ms, 100ms, 300ms}) {
    INFO(gap.count());
    LeaderElection model{find_sim(id)->default_seed};
    cut_off(model, *model.working_leader(), gap);
    REQUIRE_FALSE(model.controls().press("write"));
    CHECK(watch(model, [&] { return model.nodes().leaders().size() == 2; }) < 6);
    CHECK_THAT(play::narrated(model).prompt(), HasSentence(key::two_leaders));
    model.advance(60);
    CHECK_THAT(play::narrated(model).prompt(), HasSentence(key::advise_heal));
    REQUIRE_FALSE(model.controls().press("heal"));
    watch(model, [&] { return !model.episode().discarded.empty(); });
    CHECK_THAT(play::narrated(model).prompt(), HasSentence(key::write_is_gone));
  }
}

TEST_CASE("Leader Election: a write that comes too early gets advice", "[leader-election]") {
  LeaderElection model{find_sim(id)->default_seed};
  REQUIRE_FALSE(model.controls().press("write"));
  model.advance(60);
  cut_off(model, *model.working_leader(), 0ms);
  model.advance(60);
  CHECK_THAT(play::narrated(model).prompt(), HasSentence(key::advise_earlier_write));
}

TEST_CASE("Leader Election: on the default seed, Bully soon has two leaders", "[leader-election]") {
  LeaderElection model{find_sim(id)->default_seed};
  REQUIRE_FALSE(model.controls().set("algorithm", std::string{"bully"}));
  cut_off(model, *model.working_leader(), 0ms);
  CHECK(watch(model, [&] { return model.nodes().leaders().size() == 2; }) < 10);
  CHECK_THAT(play::narrated(model).prompt(), HasSentence(key::bully_has_several, {{"count", 2}}));
}

}  // namespace microsims::leader_election_surprises
