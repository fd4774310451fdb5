// Checks each task of the story against the model and the scene.

#include <catch2/catch_test_macros.hpp>
#include <cmath>
#include <map>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../puzzle_search.hpp"
#include "../task_walk.hpp"
#include "replication_topology_comparison/model/model.hpp"
#include "stage/model/words.hpp"

using namespace microsims;
namespace texts = replication_topology_comparison_texts;

namespace {

constexpr ImVec2 topology_boards[] = {{1000, 560}, {390, 410}};

const Sim& comparison_sim() {
  return *find_sim("replication-topology-comparison");
}

const ReplicationTopologyComparison& banks_in(const Model& model) {
  return dynamic_cast<const ReplicationTopologyComparison&>(model);
}

// How many times these words are a label of their own in the scene.
int label_count(const Session& session, std::string_view words, ImVec2 size) {
  int count = 0;
  for (const auto& area : taken_in_scene(session, size)) count += area.words == words;
  return count;
}

void check_labels(const Session& session, std::string_view words, int count) {
  for (const ImVec2 size : topology_boards) {
    INFO("'" << words << "' at width " << size.x);
    CHECK(label_count(session, words, size) == count);
  }
}

std::string hundred_lost() {
  return fill(texts::fate_lost, {{"amount", dollars_text(100)}});
}

void check_balances(const Model& model, Topology topology, std::string_view balance) {
  const Clusters& clusters = banks_in(model).clusters();
  for (const NodeId node : World::all) {
    if (clusters.up(node)) CHECK(clusters.value(topology, node) == balance);
  }
}

}  // namespace

TEST_CASE("Only the single leader takes the first deposit",
          "[replication-topology-comparison][tasks]") {
  Session session{comparison_sim(), 1};
  CHECK(play::moves(session, "ann-to-4 ...") == texts::write_replica);
  CHECK(session.tasks().status().sentence == fill(texts::write_replica, {{"node", 4}}));
  check_balances(session.model(), Topology::single_leader, "0");
  CHECK(play::moves(session, "ann-to-1 ...") == texts::write_result);
  check_balances(session.model(), Topology::single_leader, "100");
}

TEST_CASE("The first step shows one bank, and no ratings",
          "[replication-topology-comparison][tasks]") {
  Session session{comparison_sim(), 1};
  check_labels(session, dollars_text(0), 5);
  CHECK_FALSE(play::scene_shows(session, texts::score_write_latency));
  play::moves(session, "ann-to-4");
  CHECK(play::scene_shows(session, texts::label_not_leader));
}

TEST_CASE("The first step's result is about the topology that took the deposit",
          "[replication-topology-comparison][tasks]") {
  play::check_outcomes(comparison_sim().id,
                       {{"write", "topology=multi-leader ann-to-3 ...", texts::write_multi},
                        {"write", "topology=leaderless ann-to-1 ...", texts::write_leaderless},
                        {"write", "simulate-write ...", texts::write_result}});
}

TEST_CASE("The crash step is lost and then kept, and its picture says why",
          "[replication-topology-comparison][tasks]") {
  Session session{comparison_sim(), 1};
  play::open_task(session, "crash");
  check_labels(session, stage_texts::crash_chip, 5);
  CHECK(play::moves(session, "node-1=false") == texts::crash_failing_over);
  CHECK(play::moves(session, "...") == texts::crash_survived);
  check_labels(session, texts::fate_survived, 0);
  check_labels(session, texts::had_a_copy, 1);
  CHECK(play::moves(session, "node-4=false ...") == texts::crash_first_lost);
  check_labels(session, hundred_lost(), 1);
  check_labels(session, texts::took_over_without, 1);
  // A restart doesn't bring the deposit back.
  CHECK(play::moves(session, "node-1=true ...") == texts::crash_first_lost);
  check_balances(session.model(), Topology::single_leader, "0");
  CHECK(play::moves(session, "ann-to-3") == texts::write_replica);
  CHECK(play::moves(session, "ann-to-2 ... deliver-5 ...") == texts::crash_second_deposit);
  CHECK(play::moves(session, "node-2=false ...") == texts::crash_result);
  CHECK(session.tasks().status().sentence == fill(texts::crash_result, {{"node", 5}}));
  check_labels(session, texts::fate_survived, 1);

  const std::string resent = "node-1=false ... node-4=false ... ann-to-2 ... ";
  const std::string too_few = resent + "deliver-3 ... node-2=false ...";
  const std::string no_copy =
      "node-1=false node-4=false ... node-1=true ... ann-to-2 ... node-2=false ...";
  play::check_outcomes(comparison_sim().id,
                       {{"crash", "node-2=false", texts::crash_replica},
                        {"crash", "deliver-2 ...", texts::crash_safe},
                        {"crash",
                         too_few,
                         texts::crash_nobody,
                         {texts::result_no_leader, fill(texts::live_count, {{"count", 2}})}},
                        {"crash", too_few + " node-1=true ...", texts::crash_result},
                        {"crash", no_copy, texts::crash_lost_again, {texts::took_over_without}}});
}

TEST_CASE("The deposit that survives can't be taken for the lost one, or for both",
          "[replication-topology-comparison][tasks]") {
  for (const auto& [first, second] : {std::pair{100, 150}, {250, 375}, {499, 749}}) {
    const auto session = play::open(comparison_sim(), phrase({"?deposit=", first, "&task=crash"}));
    play::moves(*session, "node-1=false ... node-4=false ...");
    CHECK(banks_in(session->model()).clusters().next_amount(0) == second);
    play::moves(*session, "ann-to-2 ...");
    CHECK(play::scene_shows(*session,
                            fill(texts::deliver_amount, {{"amount", dollars_text(second)}})));
    CHECK(play::moves(*session, "deliver-3 ... node-1=true ... node-2=false ...") ==
          texts::crash_result);
    const Ledger ledger = banks_in(session->model()).ledger(Topology::single_leader);
    CHECK(ledger.total(DepositFate::lost) == first);
    CHECK(ledger.balance(0) == second);
  }
}

TEST_CASE("The crash step takes five moves, of three kinds, and luck rarely finds them",
          "[replication-topology-comparison][puzzles]") {
  const play::Proof proof = play::search_puzzle(comparison_sim(), "crash", [](const auto& ending) {
    if (!ending.is_won()) return;
    CHECK(ending.attempt.count("node-*") == 4);
    CHECK(ending.attempt.count("ann-to-*") == 1);
    CHECK(ending.moves.find("=true") != std::string::npos);
  });
  if (MICROSIMS_SANITIZED) return;
  CHECK(proof.solutions > 0);
  CHECK(proof.random_wins < 0.01);
}

TEST_CASE("The ocean puzzle explains each option on its board",
          "[replication-topology-comparison][tasks]") {
  Session session{comparison_sim(), 1};
  play::open_task(session, "ocean");
  for (std::size_t i = 0; i < 3; ++i) {
    play::moves(session, phrase({"topology=", texts::topologies[i].id,
                                 " conflicts=", texts::policies[i].id}));
    for (const ImVec2 size : topology_boards) {
      CHECK(play::scene_shows(session, fill(texts::design_notes[i], {{"w", 3}}), size));
      CHECK(play::scene_shows(session, texts::policy_notes[i], size));
    }
  }
}

TEST_CASE("The merge step's sums are those of the author's deposits",
          "[replication-topology-comparison][tasks]") {
  const auto session = play::open(comparison_sim(), "deposit=70&second-deposit=30&task=crdt");
  for (const auto& [rule, amounts] : {std::pair{"merge-larger ...", std::vector{140, 30}},
                                      {"merge-sum ...", {140, 100, 240, 70}},
                                      {"merge-per-writer ...", {140, 1, 30, 3, 170}}}) {
    play::moves(*session, rule);
    CHECK(play::whole_numbers_in(session->tasks().status().sentence) == amounts);
  }
  check_balances(session->model(), Topology::multi_leader, "170");
}

TEST_CASE("Two leaders conflict only if neither has seen the other's deposit",
          "[replication-topology-comparison][tasks]") {
  Session session{comparison_sim(), 1};
  const auto attempt = [&](std::string_view moves) {
    play::open_task(session, "conflict");
    session.navigator().act_in_task(&TaskPlayer::restart);
    return play::moves(session, moves);
  };
  CHECK(attempt("ann-to-2") == texts::write_replica);
  CHECK(attempt("ann-to-3 ... ben-to-3 ...") == texts::conflict_same);
  CHECK(attempt("ann-to-1 ... deliver-3 ... ben-to-3 ...") == texts::conflict_too_soon);
  CHECK(banks_in(session.model()).ledger(Topology::multi_leader).balance(2) == 300);
  CHECK(attempt("simulate-write ... ben-to-3 ...") == texts::conflict_unaware);
  CHECK(attempt("ben-to-3 ... ann-to-1 ... deliver-1 ...") == texts::conflict_result);
  CHECK(attempt("ann-to-1 ... ben-to-3 ... deliver-3 ...") == texts::conflict_result);
  check_labels(session, texts::ticket_added, 2);
}

TEST_CASE("A second leader helps Ben only if he uses it",
          "[replication-topology-comparison][tasks]") {
  play::check_outcomes(comparison_sim().id,
                       {{"conflict", "ben-to-1 ...", texts::conflict_far, {ms_text(282)}},
                        {"conflict", "ben-to-3 ...", texts::conflict_near, {ms_text(10)}}});
}

TEST_CASE("One merge rule loses money, one counts it twice, and one is right",
          "[replication-topology-comparison][tasks]") {
  Session session{comparison_sim(), 1};
  play::open_task(session, "crdt");
  check_balances(session.model(), Topology::multi_leader, "200 | 300");
  for (const auto& [rule, sentence, balance] :
       {std::tuple{"merge-per-writer ...", texts::crdt_try_others, "400"},
        {"merge-sum ...", texts::crdt_sum, "500"},
        {"merge-larger ...", texts::crdt_larger, "300"},
        {"merge-per-writer ...", texts::crdt_result, "400"}}) {
    CHECK(play::moves(session, rule) == sentence);
    check_balances(session.model(), Topology::multi_leader, balance);
  }
}

TEST_CASE("A screen reader hears what each merge rule did",
          "[replication-topology-comparison][tasks]") {
  Session session{comparison_sim(), 1};
  play::open_task(session, "crdt");
  for (const auto& [rule, news, headline] :
       {std::tuple{"merge-sum ...", texts::conflict_twice, "Counted twice"},
        {"merge-larger ...", texts::conflict_kept, "$100 of $400 lost"},
        {"merge-per-writer ...", texts::conflict_merged_news, "No loss: $400"}}) {
    play::moves(session, rule);
    CHECK(play::narrated(session).status_line().news == news.view());
    CHECK_THAT(play::narrated(session).describe(),
               play::HasSentence(texts::told_headline, {{"headline", headline}}));
  }
}

TEST_CASE("The hand doesn't point at the crash that loses the deposit",
          "[replication-topology-comparison][tasks]") {
  Session session{comparison_sim(), 1};
  play::open_task(session, "crash");
  CHECK_FALSE(session.tasks().hand());
}

TEST_CASE("A leaderless deposit needs three live nodes and no failover",
          "[replication-topology-comparison][tasks]") {
  Session session{comparison_sim(), 1};
  play::open_task(session, "quorum");
  CHECK(play::moves(session, "ann-to-1") == texts::quorum_down);
  CHECK(play::moves(session, "ann-to-5 ... ann-to-2 ...") == texts::quorum_waiting);
  CHECK(play::moves(session, "ann-to-4 ...") == texts::quorum_acknowledged);
  CHECK(banks_in(session.model()).clusters().leaderless().value(2) == 0);
  CHECK(play::moves(session, "sync ...") == texts::quorum_result);
  check_balances(session.model(), Topology::leaderless, "100");
  CHECK(banks_in(session.model()).clusters().updated_by(2));
  CHECK(play::scene_shows(session, texts::caught_up));
}

TEST_CASE("The race costs two banks a deposit, which a CRDT keeps",
          "[replication-topology-comparison][tasks]") {
  for (std::uint32_t seed = 1; seed <= play::story_seeds; ++seed) {
    Session session{comparison_sim(), seed};
    play::open_task(session, "last-write-wins");
    CHECK(play::moves(session, "concurrent-all ...") == texts::last_write_wins_result);
    check_balances(session.model(), Topology::single_leader, "300");
    check_balances(session.model(), Topology::multi_leader, "200");
    check_balances(session.model(), Topology::leaderless, "200");
    CHECK(label_count(session, "$100 of $300 lost", topology_boards[0]) == 2);
    CHECK(label_count(session, hundred_lost(), topology_boards[1]) == 2);
    CHECK(play::scene_shows(session, texts::ledger_concurrent));

    play::moves(session, "conflicts=merge concurrent-all ...");
    for (const Topology topology : all_topologies) check_balances(session.model(), topology, "300");
  }
}

TEST_CASE("A step says so when a setting has reset the banks",
          "[replication-topology-comparison][tasks]") {
  Session session{comparison_sim(), 1};
  play::open_task(session, "crash");
  CHECK(play::moves(session, "replication=synchronous") == texts::changed_settings);
}

TEST_CASE("Semi-sync loses an acknowledged deposit only with both nodes that have it",
          "[replication-topology-comparison][puzzles]") {
  play::search_puzzle(comparison_sim(), "outlive", [](const auto& ending) {
    const auto& bank = banks_in(ending.model).clusters().single();
    if (ending.status.key == texts::outlive_survived) {
      CHECK((bank.up(bank.leader()) && bank.value(bank.leader()) == 100));
    }
    if (!ending.is_won()) return;
    CHECK(bank.live() == 3);
    for (const NodeId node : World::all) CHECK(bank.writes()[0].had(node) != bank.up(node));
  });
}

TEST_CASE("The deposit that sticks is the later one, and never had a quorum",
          "[replication-topology-comparison][puzzles]") {
  play::search_puzzle(comparison_sim(), "ghost", [](const auto& ending) {
    if (!ending.is_won()) return;
    const auto& bank = banks_in(ending.model).clusters().leaderless();
    CHECK((bank.writes()[0].confirmed && bank.writes()[0].lost));
    CHECK(bank.acknowledged_by(2).size() < 3);
    check_balances(ending.model, Topology::leaderless, phrase({bank.writes()[1].value}));
  });
}

TEST_CASE("Only one design survives the cut cable and the crash",
          "[replication-topology-comparison][puzzles]") {
  const play::Proof proof = play::search_puzzle(comparison_sim(), "ocean", [](const auto& ending) {
    const ReplicationTopologyComparison& banks = banks_in(ending.model);
    const auto& writes = banks.clusters().of(banks.topology()).writes();
    if (ending.status.key == texts::ocean_one_copy) {
      CHECK((writes[0].confirmed && writes[0].copies(banks.clusters().now()) == 1));
    }
    CHECK(ending.is_won() ==
          (banks.topology() == Topology::leaderless && banks.rules().w == 2 &&
           banks.rules().policy == distributed::replication::ConflictPolicy::crdt));
    if (!ending.is_won()) return;
    CHECK((writes[0].confirmed && writes[1].confirmed));
    check_balances(ending.model, Topology::leaderless, "300");
  });
  if (!MICROSIMS_SANITIZED) CHECK(proof.solutions + proof.failures == 3 * 3 * 5);
}

TEST_CASE("An attempt that can no longer succeed says so at once",
          "[replication-topology-comparison][tasks]") {
  play::check_outcomes(comparison_sim().id,
                       {{"conflict", "ann-to-1 ... deliver-3 ...", texts::conflict_too_soon},
                        {"outlive", "node-2=false ...", texts::outlive_too_early},
                        {"outlive", "node-1=false ...", texts::outlive_too_early},
                        {"outlive", "deliver-2 deliver-3 ...", texts::outlive_spread},
                        {"outlive", "deliver-2 ... node-3=false ...", texts::outlive_spread},
                        {"ghost", "ann-to-1 ... ann-to-2 ...", texts::ghost_too_late}});
}

TEST_CASE("The status line says when a lost deposit was never acknowledged",
          "[replication-topology-comparison][tasks]") {
  for (const auto& [task, moves, news] :
       {std::tuple{"ghost", "ann-to-1 ... ben-to-4 ... sync ...", texts::lost_unacknowledged},
        {"crash", "node-1=false ... node-4=false ...", texts::lost_for_good}}) {
    Session session{comparison_sim(), 1};
    play::open_task(session, task);
    play::moves(session, moves);
    CHECK(play::narrated(session).status_line().news == news.view());
  }
}

TEST_CASE("Equal balances in conflict aren't stamped as a choice",
          "[replication-topology-comparison][tasks]") {
  play::check_outcomes(comparison_sim().id, {{"conflict",
                                              "ann-to-1 ... ann-to-3 ... deliver-3 ...",
                                              texts::conflict_result,
                                              {texts::fate_conflict}}});
}

TEST_CASE("Each panel gives its total, so that unequal balances don't look like losses",
          "[replication-topology-comparison]") {
  Session session{comparison_sim(), 1};
  session.navigator().play_freely();
  play::moves(session, "simulate-write ... write-all ...");
  // A narrow panel has one line for all its balances instead.
  for (const auto& [amount, count] : {std::pair{200, 1}, {100, 2}}) {
    const std::string dollars = dollars_text(amount);
    CHECK(label_count(session, fill(texts::sum_deposited, {{"total", dollars}}), {688, 490}) ==
          count);
    CHECK(label_count(session, fill(texts::all_hold, {{"most", dollars}}), {358, 450}) == count);
  }
}

TEST_CASE("The board shows what decides each puzzle", "[replication-topology-comparison][tasks]") {
  play::check_outcomes(comparison_sim().id, {{"ghost",
                                              "ann-to-2 ... ben-to-1 ...",
                                              texts::ghost_progress_both,
                                              {fill(texts::read_nodes, {{"name", texts::ben}}),
                                               fill(texts::ticket_time, {{"minute", 1}}),
                                               fill(texts::ticket_time, {{"minute", 2}})}},
                                             {"ocean", "", {}, {texts::cable}}});

  // Ben's read passes over the one node that has Ann's deposit, and the one that is down.
  Session session{comparison_sim(), 1};
  play::open_task(session, "ghost");
  play::moves(session, "ann-to-2 ... ben-to-4 ...");
  const auto bens_read = [&](NodeId node) {
    return banks_in(session.model())
        .clusters()
        .deposits(Topology::leaderless)[1]
        .read_results[node];
  };
  for (const NodeId node : World::all)
    CHECK(bens_read(node).has_value() == (node != 1 && node != 4));

  session.navigator().act_in_task(&TaskPlayer::restart);
  CHECK(play::moves(session, "ann-to-2 ... ben-to-2 ...") == texts::ghost_saw);
  CHECK(bens_read(1) == 100);
}

TEST_CASE("A beaten design can be changed on the narrow board",
          "[replication-topology-comparison][tasks]") {
  Session session{comparison_sim(), 1};
  play::open_task(session, "ocean");
  CHECK(play::attack(session) == texts::ocean_no_leader);
  CHECK(play::scene_shows(session, texts::redesign, topology_boards[1]));
  play::moves(session, "topology=single-leader");
  check_labels(session, texts::topology_leaderless, 1);
}

TEST_CASE("The Simulation view shows all that is specified, whichever panel is highlighted",
          "[replication-topology-comparison]") {
  Session session{comparison_sim(), 1};
  session.navigator().play_freely();
  for (const Topology topology : all_topologies) {
    INFO(id_of(topology));
    play::set(session, "topology", id_of(topology));
    for (const texts::Score& score : texts::scores) {
      for (const ImVec2 size : topology_boards) {
        CHECK(play::scene_shows(session, score.label, size));
        for (const Text rating : score.ratings) CHECK(play::scene_shows(session, rating, size));
      }
    }
    for (const NodeId node : World::all) check_labels(session, phrase({node + 1}), 3);
    check_labels(session, fill(texts::badge_w, {{"w", 3}}), 1);
    check_labels(session, texts::client, 3);
  }
  play::moves(session, "write-all ...");
  const auto count = [&](ImVec2 size, const std::string& words) {
    return std::ranges::count(taken_in_scene(session, size), words, &Canvas::OccupiedArea::words);
  };
  CHECK(count({688, 490}, dollars_text(100)) == 15);
  CHECK(count({960, 540}, dollars_text(100)) == 15);
  // A phone's tokens keep their numbers, which the status line uses.
  CHECK(count({358, 455}, fill(texts::all_hold, {{"most", dollars_text(100)}})) == 3);
  CHECK(count({358, 455}, "5") == 3);
}

TEST_CASE("The status line follows writes and crashes in each topology",
          "[replication-topology-comparison]") {
  Session session{comparison_sim(), 1};
  const auto status_after = [&](std::string_view moves, Text sentence, NamedValues values = {}) {
    play::moves(session, moves);
    INFO(moves << ": " << play::narrated(session).status_line().news);
    CHECK_THAT(play::narrated(session).status_line().news, play::HasSentence(sentence, values));
  };
  session.navigator().play_freely();
  CHECK(play::narrated(session).status_line().news == texts::opening.view());
  status_after("simulate-write", texts::flow_single);
  status_after("...", texts::waited_for_none);
  status_after("topology=multi-leader simulate-write ...", texts::waited_locally);
  status_after("topology=leaderless simulate-write ...", texts::quorum_then_synced, {{"w", 3}});
  status_after("node-1=false ...", texts::took_over);

  session.reset();
  status_after("topology=single-leader node-1=false", texts::leader_missing);
  status_after("...", texts::took_over, {{"node", 2}});
  status_after("simulate-write ...", texts::one_answered);
  status_after("topology=multi-leader", texts::all_can_write, {{"count", 4}});
  status_after("node-3=false", texts::some_cannot_write, {{"names", texts::topology_multi_leader}});
  status_after("topology=single-leader node-4=false", texts::some_cannot_write,
               {{"count", 2}, {"names", "Multi-Leader and Leaderless"}});
  status_after("node-2=false node-5=false", texts::all_down);
}

TEST_CASE("A client whose leader is down pays for the round trip to the other region",
          "[replication-topology-comparison]") {
  Session session{comparison_sim(), 1};
  session.navigator().play_freely();
  play::moves(session, "topology=multi-leader regions=true node-1=false ... simulate-write ...");
  const Time link = banks_in(session.model()).world().link(0, 2);
  const double round_trip = 2 * distributed::simulation::to_milliseconds(link);
  CHECK_THAT(play::narrated(session).status_line().news,
             play::HasSentence(texts::answered_with_orphans));
  CHECK(play::figure(session.model(), "clientLatencyMs") == round_trip);
}

TEST_CASE("The status line explains a write during an outage, and a reset by a setting",
          "[replication-topology-comparison]") {
  for (const auto& [moves, sentence] :
       {std::pair{"node-4=false write-all ...", texts::one_answered},
        {"topology=multi-leader node-1=false ... write-all ...", texts::answered_with_orphans},
        {"node-1=false write-all ...", texts::answered_after_failover},
        {"topology=multi-leader node-1=false node-3=false ... write-all ...",
         texts::reached_no_leader},
        {"topology=leaderless node-2=false node-4=false node-5=false write-all ...",
         texts::too_few_up},
        {"replication=synchronous node-2=false write-all ...", texts::waits_for_crashed},
        {"write-all ... w=2", texts::started_over}}) {
    Session session{comparison_sim(), 1};
    session.navigator().play_freely();
    play::moves(session, moves);
    CHECK_THAT(play::narrated(session).status_line().news, play::HasSentence(sentence));
  }
}

TEST_CASE("The arrows pulse on first view and in a chosen panel, unless motion is reduced",
          "[replication-topology-comparison]") {
  for (const bool is_reduced : {false, true}) {
    Session session{comparison_sim(), 1};
    session.navigator().play_freely();
    Watched watched{session};
    watched.options.reduced_motion = is_reduced;
    const auto vertices_after = [&](float seconds) {
      watched.frame(seconds);
      return watched.context.draw_list().VtxBuffer.Size;
    };
    const auto check_pulses = [&] {
      watched.frame();
      const int at_first = vertices_after(0.7f);
      const int later = vertices_after(2.7f);
      const int at_rest = vertices_after(1);
      CHECK((at_first > at_rest) == !is_reduced);
      CHECK((later > at_rest) == !is_reduced);
      CHECK(vertices_after(0.7f) == at_rest);
      CHECK_FALSE(watched.scene.moving());
    };
    watched.frame(1);
    CHECK_FALSE(watched.scene.moving());
    watched.scene.has_been_seen = true;
    check_pulses();
    play::set(session, "topology", "multi-leader");
    check_pulses();
  }
}

TEST_CASE("A tap on any node crashes it, and a tap beside one highlights its panel",
          "[replication-topology-comparison]") {
  Session session{comparison_sim(), 1};
  session.navigator().play_freely();
  const ImVec2 size = Watched{session}.options.size;
  int nodes = 0;
  Box last;
  for (const auto& area : drawn_in_scene(session, size)) {
    if (area.words.size() != 1) continue;
    ++nodes;
    if (area.piece.x > last.x) last = area.piece;
    for (const ImVec2 at : {area.piece.center(), area.piece.inset_by(3).top_middle(),
                            area.piece.inset_by(3).bottom_middle()}) {
      Watched watched{session};
      CHECK(watched.click(at) == std::vector<Command>{{"node-" + area.words, false}});
    }
  }
  CHECK(nodes == 15);
  const std::vector<Command> given =
      Watched{session}.click({last.right(), last.bottom() + 1.5f * last.height});
  CHECK(given == std::vector<Command>{{"topology", Value{"leaderless"}}});
}
