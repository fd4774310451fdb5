// Checks each goal's verdict against its words, and each sentence against the cluster.

#include <algorithm>
#include <set>

#include "../goal_play.hpp"
#include "../task_walk.hpp"
#include "played.hpp"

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
    const bool has_balances = figure.session().navigator().current_task() != "rivals";
    if (figure.is_drawn() && has_balances && cluster.up(node)) CHECK(figure.shows(balance));
  }
  if (const NodeSet leaders = cluster.leaders(); !leaders.empty()) {
    CHECK_THAT(description, HasSentence(texts::who_leads,
                                        {{"nodes", names_of(leaders)}, {"count", leaders.size()}}));
  }
}

void check_ending_sentences(const std::string& said, const SplitBrainScenario& sim) {
  const Outcome& outcome = sim.outcome();
  if (HasSentence(texts::wrong_total).match(said))
    CHECK(outcome.journal.resolution == Resolution::manual);
  const auto is_failed_retry = [](const ClientWrite& write) {
    return write.cause == Cause::retry && is_failure(write.fate);
  };
  if (HasSentence(texts::retry_failed).match(said))
    CHECK(std::any_of(outcome.writes.begin(), outcome.writes.end(), is_failed_retry));
}

void check_all_sentences(const play::Figure& figure) {
  const LogCluster& cluster = sim_in(figure).cluster();
  const std::string said = figure.said();
  check_fencing_sentences(said, cluster);
  check_leader_sentences(said, cluster);
  check_description(figure, cluster);
  check_ending_sentences(said, sim_in(figure));
  if (HasSentence(texts::bully_deferred).match(said))
    CHECK(sim_in(figure).settings().promotion == Promotion::bully);
  const tasks::Status verdict = figure.verdict();
  if (verdict.key == texts::goal_split_dropped) {
    const std::vector<ClientWrite>& writes = sim_in(figure).outcome().writes;
    const auto lost = std::count_if(writes.begin(), writes.end(), [&](const ClientWrite& write) {
      return cluster.writes()[write.index].confirmed && cluster.writes()[write.index].lost;
    });
    CHECK(verdict.sentence == fill(texts::goal_split_dropped, {{"count", lost}}));
  }
  if (verdict.key != texts::rivals_result) return;
  CHECK(verdict.sentence ==
        fill(texts::rivals_result, {{"node", names_of(in_reach_of_both(cluster, 0, 1))}}));
}

// Checks the sentences whenever the figure changes, and lets random play cut and heal these links.
void watch_with_links(play::Figure& figure, const std::vector<NodePair>& links) {
  figure.check = [&figure] { check_all_sentences(figure); };
  for (const auto& [a, b] : links) {
    figure.controls.push_back(cut_id(a, b));
    figure.controls.push_back(heal_id(a, b));
  }
}

// Random play would otherwise make its next move in the same instant. It still may, or in mid-flight.
void pause_after(play::Figure& figure, const char* id, double longest) {
  const double seconds = longest * (figure.session().run().initial().seed % 5) / 4;
  figure.after_command = [&figure, id, seconds](const Command& command) {
    if (command.id == id) figure.wait(seconds);
  };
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

TEST_CASE("Split-Brain's second goal is won once Node 2 alone leads, and both reach a majority",
          "[split-brain-scenario][goals][at-random]") {
  const std::vector<std::string_view> openings{"cut-1-4,heal-2-4,ask-2", "heal-2-3,cut-1-3,ask-2",
                                               "heal-2-4"};
  play::check_goal("split-brain-scenario", 2, openings, [](play::Figure& figure) {
    watch_with_links(figure, {});
    pause_after(figure, "ask-2", 4);
    return [&figure] {
      const LogCluster& cluster = sim_in(figure).cluster();
      return cluster.leaders() == NodeSet{1} && reach_of(cluster, 0) >= 3 &&
             reach_of(cluster, 1) >= 3;
    };
  });
}

TEST_CASE("Split-Brain's third goal is won once no log has the acknowledged write",
          "[split-brain-scenario][goals][at-random]") {
  const std::vector<std::string_view> openings{"cut-1-2,write-a,start-timeout",
                                               "write-a,cut-1-3,start-timeout", ""};
  play::check_goal("split-brain-scenario", 3, openings, [](play::Figure& figure) {
    watch_with_links(figure, {});
    pause_after(figure, "start-timeout", 24);
    return [&figure] {
      const LogCluster& cluster = sim_in(figure).cluster();
      const auto has_entry = [&cluster](NodeId node) {
        return !cluster.log(node).empty() && cluster.log(node).front().write == 1;
      };
      return !cluster.writes().empty() && cluster.writes()[0].confirmed &&
             nodes_where(cluster, has_entry).empty();
    };
  });
}

TEST_CASE("The first goal is won whichever replica is cut off", "[split-brain-scenario][goals]") {
  for (const char* cuts : {"cut-1-2,cut-2-3", "cut-1-3,cut-2-3"}) {
    play::Figure figure{"split-brain-scenario"};
    figure.start_goal(1);
    play_each(figure, {cuts, "write-a,write-b", "heal", "resolve-lww"});
    CHECK(figure.verdict().key == texts::goal_split_dropped);
  }
}

TEST_CASE("The first goal's verdict counts the lost writes", "[split-brain-scenario][goals]") {
  play::Figure figure{"split-brain-scenario"};
  figure.start_goal(1);
  play_each(figure, {"partition", "write-a", "write-a", "write-b", "heal", "resolve-lww"});
  CHECK(figure.verdict().sentence == fill(texts::goal_split_dropped, {{"count", 3}}));
  CHECK(figure.shows(fill(texts::why_discarded, {{"count", 3}})));
}

TEST_CASE("Only a chosen total is called wrong", "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario", ""};
  play_each(figure, {"cut-1-3,cut-2-3", "write-b", "cut-1-2", "write-a", "heal", "resolve-lww"});
  CHECK_THAT(figure.said(), !HasSentence(texts::wrong_total));
  play_each(figure, {"choose-again,manual-balance=601,resolve-manual"});
  CHECK_THAT(figure.said(), HasSentence(texts::wrong_total));
}

TEST_CASE("A leader is blamed only for the nodes that it powered off", "[split-brain-scenario]") {
  play::Figure figure{"split-brain-scenario"};
  play_each(figure, {"promotion=fencing,partition", "cut-2-3"});
  CHECK(figure.said() == fill(texts::one_leads, {{"leader", "Node 3"}, {"nodes", "Node 2"}}));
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
    for (const char* moves : {"partition", "cut-1-2,cut-1-3", "write-b,partition"}) {
      const auto session = play::open(*find_sim("split-brain-scenario"), "");
      play::perform(*session, "partition");
      REQUIRE_FALSE(session->advance(30));
      for (const Named& policy : texts::promotions) {
        INFO(settings << ", " << policy.id << ", " << moves);
        play::perform(*session,
                      phrase({"clear-run,", settings, ",promotion=", policy.id, ",", moves}));
        int frames = 0;
        for (; session->model().moving() && frames < 3000; ++frames) session->tick(0.02);
        CHECK(0.02 * frames <= 5);
      }
    }
  }
}
