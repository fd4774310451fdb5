// Checks each goal's verdict against its words, and each sentence against the cluster.

#include <algorithm>
#include <set>

#include "../goal_play.hpp"
#include "../task_walk.hpp"
#include "played.hpp"
#include "random/distributions.hpp"

using namespace microsims;
using namespace microsims::split_brain;
using play::HasSentence;

namespace {

using NodeSet = std::vector<NodeId>;

const SplitBrainScenario& sim_in(const play::Figure& figure) {
  return play::model_of<SplitBrainScenario>(figure.session());
}

template <typename Condition>
NodeSet nodes_where(const LogCluster& cluster, Condition holds) {
  NodeSet nodes = nodes_up_to(static_cast<NodeId>(cluster.size()));
  std::erase_if(nodes, [&holds](NodeId node) { return !holds(node); });
  return nodes;
}

NodeSet in_reach_of_both(const LogCluster& cluster, NodeId a, NodeId b) {
  return nodes_where(cluster, [&](NodeId node) {
    return (node == a || cluster.connected(a, node)) && (node == b || cluster.connected(b, node));
  });
}

std::size_t reach_of(const LogCluster& cluster, NodeId node) {
  return in_reach_of_both(cluster, node, node).size();
}

void check_fencing_sentences(const std::string& said, const LogCluster& cluster) {
  for (const Text sentence : {texts::one_leads, texts::fenced_majority}) {
    if (!HasSentence(sentence).match(said)) continue;
    const NodeId leader = cluster.leaders().at(0);
    const NodeSet victims =
        nodes_where(cluster, [&](NodeId node) { return cluster.fenced_by(node) == leader; });
    CHECK_THAT(
        said, HasSentence(sentence, {{"leader", node_name(leader)}, {"nodes", names_of(victims)}}));
    CHECK((2 * victims.size() > cluster.size()) == (sentence == texts::fenced_majority));
  }
}

void check_leader_sentences(const std::string& said, const LogCluster& cluster) {
  for (const NodeId node : nodes_up_to(static_cast<NodeId>(cluster.size()))) {
    const std::string name = node_name(node);
    for (const Text sentence : {texts::two_lead, texts::all_follow, texts::stale_leader,
                                texts::whole_again, texts::vote_refused, texts::bully_deferred}) {
      if (HasSentence(sentence, {{"leader", name}}).match(said))
        CHECK(cluster.role(node) == Role::leader);
    }
    for (const Text sentence : {texts::sole_majority, texts::lost_majority}) {
      if (!HasSentence(sentence, {{"leader", name}}).match(said)) continue;
      CHECK(cluster.leaders() == NodeSet{node});
      CHECK_THAT(said, HasSentence(sentence, {{"reached", reach_of(cluster, node)}}));
    }
    if (HasSentence(texts::no_longer_hears, {{"first", name}}).match(said))
      CHECK_FALSE(cluster.leader_of(node));
  }
}

void check_description(const play::Figure& figure, const LogCluster& cluster) {
  const std::string description = play::narrated(figure.session()).describe();
  for (const NodeId node : nodes_up_to(static_cast<NodeId>(cluster.size()))) {
    const std::string balance = money(cluster.value(node));
    CHECK_THAT(description, HasSentence(texts::balance_in_list,
                                        {{"node", node_name(node)}, {"balance", balance}}));
    if (figure.is_drawn() && sim_in(figure).goal() != Goal::rivals) CHECK(figure.shows(balance));
  }
  if (const NodeSet leaders = cluster.leaders(); !leaders.empty()) {
    CHECK_THAT(description, HasSentence(texts::who_leads,
                                        {{"nodes", names_of(leaders)}, {"count", leaders.size()}}));
  }
}

void check_all_sentences(const play::Figure& figure) {
  const LogCluster& cluster = sim_in(figure).cluster();
  const std::string said = figure.said();
  check_fencing_sentences(said, cluster);
  check_leader_sentences(said, cluster);
  check_description(figure, cluster);
  if (HasSentence(texts::bully_deferred).match(said))
    CHECK(sim_in(figure).settings().promotion == Promotion::bully);
  if (HasSentence(texts::rivals_reach).match(said)) {
    CHECK_THAT(said, HasSentence(texts::rivals_reach, {{"first", reach_of(cluster, 0)},
                                                       {"second", reach_of(cluster, 1)}}));
  }
  const tasks::Status verdict = figure.goals().status;
  if (verdict.key != texts::goal_rivals_overlap) return;
  CHECK(verdict.sentence ==
        fill(texts::goal_rivals_overlap, {{"node", names_of(in_reach_of_both(cluster, 0, 1))}}));
  if (figure.is_drawn()) CHECK(figure.shows(texts::shared_node));
}

// Checks the sentences whenever the figure changes, and lets random play cut and heal these links.
void watch_with_links(play::Figure& figure, const std::vector<NodePair>& links) {
  figure.check = [&figure] { check_all_sentences(figure); };
  for (const auto& [a, b] : links) {
    figure.controls.push_back(cut_id(a, b));
    figure.controls.push_back(heal_id(a, b));
  }
}

// Node 1 is cut off from the one leader, which has most nodes, and nobody waits for a timer or a
// reply of Partition Network.
bool has_one_leader_without_node_1(const SplitBrainScenario& sim) {
  const LogCluster& cluster = sim.cluster();
  const NodeSet leaders = cluster.leaders();
  const NodeSet waiting = nodes_where(cluster, [&](NodeId node) { return cluster.timeout(node); });
  return leaders.size() == 1 && in_reach_of_both(cluster, 0, leaders[0]).empty() &&
         2 * reach_of(cluster, leaders[0]) > cluster.size() && waiting.empty() &&
         !cluster.electing() && !sim.has_specified_write_to_come();
}

// Whether the goal is won after each of these links is cut or healed, with two nodes trading places.
std::vector<bool> wins_with_swap(int goal, const char* opening, const std::vector<NodePair>& links,
                                 NodePair swap) {
  const auto swapped = [swap](NodeId node) {
    if (node == swap.first) return swap.second;
    return node == swap.second ? swap.first : node;
  };
  play::Figure figure{"split-brain-scenario", "", play::undrawn_figure};
  figure.start_goal(goal);
  figure.use(opening);
  std::vector<bool> wins;
  for (const auto& [one, other] : links) {
    const NodeId a = std::min(swapped(one), swapped(other));
    const NodeId b = std::max(swapped(one), swapped(other));
    figure.use(sim_in(figure).cluster().connected(a, b) ? cut_id(a, b) : heal_id(a, b));
    figure.wait(play::long_enough);
    wins.push_back(figure.has_won());
  }
  return wins;
}

std::vector<NodePair> contested_links() {
  std::vector<NodePair> links = links_among(max_nodes);
  std::erase_if(links, [](NodePair link) { return !is_contested(link); });
  return links;
}

std::vector<NodePair> some_of(const std::vector<NodePair>& links, std::uint32_t seed) {
  distributed::Generator rng{seed};
  std::vector<NodePair> drawn(6);
  for (NodePair& link : drawn)
    link = links[distributed::uniform_below(rng, static_cast<std::uint32_t>(links.size()))];
  return drawn;
}

void play_each(play::Figure& figure, std::initializer_list<const char*> moves) {
  for (const char* move : moves) {
    figure.use(move);
    figure.settle();
  }
}

}  // namespace

TEST_CASE("Split-Brain's first goal is won by keeping one leader's balance, or by merging them",
          "[split-brain-scenario][goals][at-random]") {
  const std::vector<std::string_view> openings{
      "partition", "promotion=bully,partition", "nodes=5,partition",
      "balance=1000,withdrawal=35,timeout=4,partition", "cut-1-3,cut-2-3,write-a"};
  play::check_goal("split-brain-scenario", 1, openings, [](play::Figure& figure) {
    figure.controls = {"partition", "heal",        "heal",           "heal",        "write-a",
                       "write-b",   "resolve-lww", "resolve-manual", "resolve-a",   "resolve-b",
                       "promotion", "resolve-lww", "manual-balance", "choose-again"};
    watch_with_links(figure, {{0, 1}, {1, 2}});
    const auto is_decided = std::make_shared<bool>(false);
    figure.after_command = [is_decided](const Command& command) {
      *is_decided = command.id.starts_with("resolve-");
    };
    return [&figure, is_decided, answers = std::set<std::int64_t>{}]() mutable {
      const LogCluster& cluster = sim_in(figure).cluster();
      if (!cluster.contradiction().empty()) {
        answers = {sim_in(figure).outcome().correct_balance};
        for (const NodeId leader : cluster.leaders()) answers.insert(cluster.value(leader));
      }
      return *is_decided && answers.contains(cluster.value(cluster.leaders().at(0)));
    };
  });
}

TEST_CASE("Split-Brain's second goal is won once Node 1 is cut off and the larger side alone leads",
          "[split-brain-scenario][goals][at-random]") {
  const std::vector<std::string_view> openings{"promotion=majority,partition",
                                               "promotion=fencing,partition",
                                               "promotion=fencing,nodes=5,partition",
                                               "promotion=majority,nodes=5,timeout=4,partition",
                                               "promotion=fencing,write-b,cut-1-2",
                                               "promotion=bully,partition",
                                               "partition"};
  play::check_goal("split-brain-scenario", 2, openings, [](play::Figure& figure) {
    figure.controls = {"partition", "heal", "write-a", "write-b", "promotion", "nodes"};
    watch_with_links(figure, links_among(3));
    const auto was_met = std::make_shared<bool>(false);
    figure.after_command = [was_met](const Command& command) {
      // Healing and writing leave the verdict standing.
      if (!matches_any(command.id, "heal*,write-*")) *was_met = false;
    };
    return [&figure, was_met] {
      *was_met = *was_met || has_one_leader_without_node_1(sim_in(figure));
      return *was_met;
    };
  });
}

TEST_CASE("Split-Brain's third goal is won when two majorities share one node",
          "[split-brain-scenario][goals][at-random]") {
  const std::vector<std::string_view> openings{"heal-2-4,heal-2-5", "cut-1-3,cut-1-5,heal-2-4",
                                               "heal-2-3,cut-1-3"};
  play::check_goal("split-brain-scenario", 3, openings, [](play::Figure& figure) {
    figure.controls.clear();
    watch_with_links(figure, contested_links());
    return [&figure] {
      const LogCluster& cluster = sim_in(figure).cluster();
      return reach_of(cluster, 0) >= 3 && reach_of(cluster, 1) >= 3 &&
             in_reach_of_both(cluster, 0, 1).size() == 1 && cluster.leaders().size() < 2;
    };
  });
}

TEST_CASE("Swapping two replicas changes none of Split-Brain's verdicts",
          "[split-brain-scenario][goals]") {
  for (std::uint32_t seed = 1; seed <= 12; ++seed) {
    INFO("seed " << seed);
    const std::vector<NodePair> three = some_of(links_among(3), seed);
    for (const char* policy : {"promotion=majority", "promotion=fencing"})
      CHECK(wins_with_swap(2, policy, three, {1, 2}) == wins_with_swap(2, policy, three, {}));
    const std::vector<NodePair> five = some_of(contested_links(), seed);
    for (const NodePair& swap : {NodePair{2, 3}, NodePair{3, 4}})
      CHECK(wins_with_swap(3, "", five, swap) == wins_with_swap(3, "", five, {}));
  }
  play::Figure figure{"split-brain-scenario"};
  for (const char* cuts : {"cut-1-2,cut-2-3", "cut-1-3,cut-2-3"}) {
    play_each(figure, {"goal-split", cuts, "write-a,write-b", "heal", "resolve-lww"});
    CHECK(figure.goals().status.key == texts::goal_split_dropped);
  }
}

TEST_CASE("The last goal's winning picture wins, whichever node leads in it",
          "[split-brain-scenario][goals]") {
  const auto check = [](NodeId leader, std::initializer_list<const char*> moves) {
    play::Figure figure{"split-brain-scenario"};
    figure.start_goal(3);
    play_each(figure, moves);
    CHECK(sim_in(figure).cluster().leaders() == NodeSet{leader});
    CHECK(figure.goals().status.sentence == fill(texts::goal_rivals_overlap, {{"node", "Node 4"}}));
  };
  check(0, {"heal-2-4,heal-2-5,cut-1-5"});
  check(1, {"heal-2-4,heal-2-5,cut-1-5,cut-1-4", "heal-1-4"});
  check(3, {"cut-1-3,cut-1-5", "heal-2-4", "heal-2-3,heal-1-5"});
}

TEST_CASE("The second goal is won even if Node 1 had already lost the lead",
          "[split-brain-scenario][goals]") {
  play::Figure figure{"split-brain-scenario"};
  play_each(figure, {"goal-prevent,promotion=majority,partition", "heal", "partition"});
  CHECK(figure.goals().status.key == texts::goal_prevent_voted);
}

TEST_CASE("A leader is blamed only for the nodes that it powered off", "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario"};
  play_each(figure, {"goal-prevent,promotion=fencing,partition", "cut-2-3"});
  CHECK(figure.said() == fill(texts::one_leads, {{"leader", "Node 3"}, {"nodes", "Node 2"}}));
  CHECK(figure.goals().status.key != texts::goal_prevent_backfired);
}

TEST_CASE("No two writes have the same name", "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario", "?promotion=majority"};
  play_each(figure, {"write-a", "write-a", "partition", "heal", "partition", "heal"});
  std::set<std::string> names;
  const std::vector<LogEntry> log = sim_in(figure).outcome().nodes[0].log;
  for (const LogEntry& entry : log) names.emplace(entry.name);
  CHECK(log.size() == 6);
  CHECK(names.size() == log.size());
}

TEST_CASE("After the first wait, each attempt reaches its result within five seconds",
          "[split-brain-scenario][goals]") {
  for (const char* settings : {"nodes=3", "nodes=5"}) {
    for (const char* goal : {"goal-split", "goal-prevent"}) {
      for (const char* moves : {"partition", "cut-1-2,cut-1-3", "write-b,partition"}) {
        const auto session = play::open(*find_sim("split-brain-scenario"), "");
        play::perform(*session, "partition");
        REQUIRE_FALSE(session->advance(30));
        for (const Named& policy : texts::promotions) {
          INFO(goal << ", " << settings << ", " << policy.id << ", " << moves);
          play::perform(*session,
                        phrase({goal, ",", settings, ",promotion=", policy.id, ",", moves}));
          int frames = 0;
          for (; session->model().moving() && frames < 3000; ++frames) session->tick(0.02);
          CHECK(0.02 * frames <= 5);
        }
      }
    }
  }
}
