// Checks each task of the gossip story against the model and the scene.

#include <catch2/catch_test_macros.hpp>
#include <cmath>

#include "../puzzle_search.hpp"
#include "../sanitized.hpp"
#include "../task_walk.hpp"
#include "gossip_protocol_spread/budget.hpp"
#include "played.hpp"

using namespace microsims;

namespace {

const Sim& story_sim() {
  return *find_sim("gossip-protocol-spread");
}

const Gossip& cluster_in(const Model& model) {
  return dynamic_cast<const Gossip&>(model);
}

// The 1-based numbers of the nodes that know.
std::vector<std::uint32_t> informed_in(const Model& model) {
  std::vector<std::uint32_t> numbers;
  for (std::uint32_t node = 0; node < 12; ++node) {
    if (cluster_in(model).outcome().shown(node) >= gossip_sim::NodeStatus::fresh)
      numbers.push_back(node + 1);
  }
  return numbers;
}

// Checks that the counter shows convergence, and returns its round.
std::uint32_t shown_rounds(const Session& session) {
  const Gossip& model = cluster_in(session.model());
  const std::uint32_t round = model.outcome().converged_in().value_or(0),
                      live = model.outcome().spread.live();
  for (const ImVec2 size : play::scene_sizes) {
    CHECK(play::scene_shows(
        session, fill(texts::counter, {{"round", round}, {"informed", live}, {"live", live}}),
        size));
  }
  return round;
}

}  // namespace

TEST_CASE("The learner's picks make the first round, and carry over", "[gossip-protocol-spread]") {
  Session session{story_sim(), 1};
  CHECK(play::moves(session, "pick-12 ... pick-1 ...") == texts::detect_picking);
  CHECK(play::moves(session, "pick-7 ...") == texts::detect_result);
  CHECK(informed_in(session.model()) == std::vector<std::uint32_t>{1, 7, 12});
  session.navigator().advance_story();
  session.navigator().advance_story(0);
  CHECK(informed_in(session.model()) == std::vector<std::uint32_t>{1, 7, 12});
  CHECK(play::moves(session, "pick-3") == texts::converge_picking);
  CHECK(play::moves(session, "pick-2 ...") == texts::converge_left);
  CHECK(cluster_in(session.model()).outcome().shown(1) == gossip_sim::NodeStatus::fresh);
}

TEST_CASE("The first step follows the specified controls", "[gossip-protocol-spread]") {
  Session session{story_sim(), 1};
  CHECK(play::moves(session, "fanout=4 pick-1 pick-2 pick-3 pick-5 pick-6 ...") ==
        texts::detect_result);
  CHECK(informed_in(session.model()) == std::vector<std::uint32_t>{1, 2, 3, 5, 6});
  session.navigator().act_in_task(&TaskPlayer::restart);
  play::moves(session, "fanout=3 start +2000");
  CHECK(session.tasks().status().sentence == fill(texts::tell, {{"count", 3}}));
  CHECK(play::moves(session, "...") == texts::detect_result_all);
}

TEST_CASE("Next Round stops the automatic rounds, and Start Gossip resumes them",
          "[gossip-protocol-spread]") {
  Session session{story_sim(), 1};
  play::moves(session, "start +2000 next-round ...");
  CHECK(spread_of(session).round() == 2);
  play::moves(session, "start ...");
  CHECK(spread_of(session).history()[1] == 3);
  CHECK(spread_of(session).complete());
}

TEST_CASE("Gossip on 12 nodes sends 15 messages or more", "[gossip-protocol-spread]") {
  for (std::uint32_t seed = 1; seed <= play::story_seeds; ++seed) {
    Session session{story_sim(), seed};
    play::open_task(session, "converge");
    play::do_it_for_me(session);
    const auto [all, wasted] = cluster_in(session.model()).outcome().shown_calls();
    CHECK((all >= 15 && wasted == all - 10));
    CHECK(play::scene_shows(session, fill(texts::tally_redundant, {{"count", wasted}})));
    CHECK(shown_rounds(session) > 2);
  }
}

TEST_CASE("The predictions about 1,000 nodes come true", "[gossip-protocol-spread]") {
  Session session{story_sim(), 1};
  const auto model = [&]() -> const Gossip& { return cluster_in(session.model()); };
  play::open_task(session, "scale");
  CHECK(play::scene_shows(session, "\n300\n"));  // the axis has room for every answer
  CHECK(play::moves(session, "start ...") == texts::scale_result);
  CHECK((shown_rounds(session) >= 9 && shown_rounds(session) <= 11));

  play::open_task(session, "fanout");
  CHECK(play::moves(session, "fanout=3 start +3000 fanout=2 ...") == texts::fanout_changed);
  CHECK(play::moves(session, "fanout=4 start ...") == texts::fanout_next);
  CHECK(play::moves(session, "fanout=2 start ...") == texts::fanout_result);
  const auto length = [&](std::uint32_t fanout) {
    CHECK(play::scene_shows(session, fill(texts::with_fanout, {{"fanout", fanout}})));
    return std::ssize(model().outcome().results.at(fanout));
  };
  CHECK(length(1) - length(2) > length(2) - length(4));

  play::open_task(session, "loss");
  CHECK(play::moves(session, "broadcast ...") == texts::loss_broadcast);
  CHECK(play::moves(session, "start ...") == texts::loss_result);
  const std::uint32_t reached =
      model().outcome().broadcast ? model().outcome().broadcast->reach.informed : 0;
  CHECK((reached > 430 && reached < 570));
  CHECK(play::scene_shows(session, fill(texts::missed, {{"count", 999 - reached}})));
  CHECK(play::scene_shows(
      session,
      fill(texts::cost_busiest, {{"count", 2 * model().outcome().converged_in().value_or(0)}})));
  CHECK(play::scene_shows(session, fill(texts::cost_busiest, {{"count", 998}})));
}

TEST_CASE("No run in the story keeps the learner waiting", "[gossip-protocol-spread]") {
  const std::pair<const char*, const char*> runs[] = {
      {"converge", "start"},           {"scale", "start"},    {"fanout", "start"},
      {"fanout", "fanout=2 start"},    {"loss", "broadcast"}, {"loss", "broadcast ... start"},
      {"source", "pick-12 ... start"}, {"secret", "start"}};
  for (const auto& [task, script] : runs) {
    Session session{story_sim(), 1};
    play::open_task(session, task);
    play::moves(session, script);
    int tenths = 0;
    for (; session.model().moving(); ++tenths) session.tick(0.1);
    INFO(task << ": " << script);
    CHECK(tenths <= 30);
  }
}

TEST_CASE("A held message can be delivered by itself", "[gossip-protocol-spread]") {
  Session session{story_sim(), 1};
  play::open_task(session, "stop");
  const Gossip& model = cluster_in(session.model());
  const int held = model.outcome().held_count();
  const auto contacts = model.outcome().spread.contacts();
  for (std::size_t i = 0; i < contacts.size(); ++i) {
    if (!model.outcome().is_held(i)) continue;
    const std::uint32_t before = model.outcome().shown_informed();
    play::moves(session, phrase({"deliver-", i + 1, " +400"}));
    CHECK((model.outcome().is_waiting() && model.outcome().shown_informed() == before + 1));
    CHECK(model.outcome().shown_calls().all - model.outcome().shown_calls().wasted == before);
    CHECK(model.outcome().nodes[contacts[i].to].heard_from == contacts[i].from);
  }
  CHECK((held > 0 && session.tasks().status().key == texts::stop_none_held));
}

TEST_CASE("Held messages wait, and eight drops only delay the news", "[gossip-protocol-spread]") {
  Session session{story_sim(), 1};
  play::open_task(session, "stop");
  const auto model = [&]() -> const Gossip& { return cluster_in(session.model()); };
  play::moves(session, "...");
  CHECK((model().outcome().is_waiting() && model().outcome().shown_informed() == 3));
  CHECK(play::moves(session, "drop=m4 drop=m5 drop=m6 drop=m7 drop=m8 drop=m9 deliver ...") ==
        texts::stop_again);
  CHECK(model().outcome().shown_informed() == 3);
  CHECK(play::moves(session, "drop=m10 drop=m11") == texts::stop_out_of_drops);
  CHECK(play::moves(session, "...") == texts::stop_result);
  CHECK(shown_rounds(session) >= 5);
  CHECK(play::scene_shows(session, fill(texts::held_back, {{"round", shown_rounds(session)}})));
  CHECK(model().outcome().drops_used == 8);

  session.navigator().act_in_task(&TaskPlayer::restart);
  while (model().outcome().is_waiting()) play::moves(session, "deliver ...");
  CHECK(session.tasks().status().key == texts::stop_no_drops);
  CHECK(shown_rounds(session) == 3);
}

TEST_CASE("Holding the news back is won only by delaying it, as guarding one node does",
          "[gossip-protocol-spread]") {
  int wins = 0;
  for (std::uint32_t guarded = 0; guarded < 12; ++guarded) {
    Session session{story_sim(), 1};
    play::open_task(session, "stop");
    const auto outcome = [&]() -> const auto& {
      return cluster_in(session.model()).outcome();
    };
    if (outcome().shown(guarded) != gossip_sim::NodeStatus::unknown) continue;
    while (outcome().is_waiting()) {
      for (std::size_t i = 0; i < outcome().spread.contacts().size(); ++i) {
        if (outcome().is_held(i) && outcome().spread.contacts()[i].to == guarded)
          play::moves(session, phrase({"drop=m", outcome().message_of(i)}));
      }
      play::moves(session, outcome().is_waiting() ? "deliver ..." : "...");
    }
    wins += session.tasks().status().kind == tasks::Status::Kind::won;
  }
  CHECK(wins == 8);

  Session session{story_sim(), 1};
  play::open_task(session, "stop");
  play::moves(session, "drop=m4");
  while (cluster_in(session.model()).outcome().is_waiting()) play::moves(session, "deliver ...");
  CHECK(shown_rounds(session) < 5);
  CHECK(session.tasks().status().key == texts::stop_too_soon);
}

TEST_CASE("Only the node with one incoming link is a safe source", "[gossip-protocol-spread]") {
  const play::Proof proof = play::search_puzzle(story_sim(), "source", [](const auto& ending) {
    const Gossip& model = cluster_in(ending.model);
    int incoming = 0;
    for (const gossip_sim::Link& link : gossip_sim::links)
      incoming += link.to == model.outcome().source;
    CHECK(ending.is_won() == (incoming == 1));
    CHECK(ending.is_won() == model.outcome().spread.complete());
  });
  CHECK((proof.solutions == 1 && proof.failures == 10));
  for (const gossip_sim::Link& link : gossip_sim::links) {
    Gossip model{1};
    set(model, "rumor", "true");
    press(model, "pick-12");
    set(model, gossip_sim::cut_id(link), "true");
    press_and_wait(model, "start", 60);
    CHECK((model.outcome().spread.complete() && model.outcome().spread.exchanges() == 22));
  }
}

TEST_CASE("One pair of cuts keeps the secret", "[gossip-protocol-spread]") {
  const play::Proof proof = play::search_puzzle(story_sim(), "secret", [](const auto& ending) {
    if (ending.is_won())
      CHECK(informed_in(ending.model) == std::vector<std::uint32_t>{3, 7, 8, 10, 11, 12});
  });
  // Under the sanitizers, the search only takes a sample.
  if (!MICROSIMS_SANITIZED) CHECK(proof.solutions == 1);

  Session session{story_sim(), 1};
  play::open_task(session, "secret");
  CHECK(play::moves(session, "cut-2-6=true cut-5-6=true") == texts::secret_ready);
  CHECK_FALSE(session.find("cut-9-6")->is_enabled());
  play::attack(session);
  CHECK(session.tasks().status().sentence ==
        fill(texts::secret_leaked, {{"route", "8 → 7 → 10 → 9 → 6"}}));
  CHECK(play::scene_shows(session, texts::found_out_label));
  CHECK(play::scene_shows(session, fill(texts::cuts_left, {{"count", 0}})));
}

TEST_CASE("The budget is met only by pulling from the round in which half the nodes know",
          "[gossip-protocol-spread]") {
  const play::Proof proof = play::search_puzzle(story_sim(), "budget", [](const auto& ending) {
    if (!ending.is_won()) return;
    const gossip_sim::GossipRun& run = cluster_in(ending.model).outcome().spread;
    CHECK(run.exchanges() <= gossip_sim::message_budget);
    CHECK(ending.moves.rfind("push") < ending.moves.find("pull"));
    const std::uint32_t knew = run.history()[ending.attempt.count("push-round")];
    CHECK((knew > 450 && knew < 550));
  });
  if (!MICROSIMS_SANITIZED) CHECK(proof.solutions == 1);
}

TEST_CASE("The budget falls to neither the lowest cost nor the largest gain, but to their ratio",
          "[gossip-protocol-spread]") {
  using gossip_sim::Exchange, gossip_sim::Forecast;
  const auto wins_by = [](bool (*prefers_push)(const Forecast&, const Forecast&)) {
    Session session{story_sim(), 1};
    play::open_task(session, "budget");
    while (!session.tasks().status().is_final()) {
      const auto& outcome = cluster_in(session.model()).outcome();
      const bool pushes =
          prefers_push(outcome.forecast(Exchange::push), outcome.forecast(Exchange::pull));
      play::moves(session, pushes ? "push-round ..." : "pull-round ...");
    }
    return session.tasks().status().kind == tasks::Status::Kind::won;
  };
  CHECK_FALSE(wins_by(
      [](const Forecast& push, const Forecast& pull) { return push.messages < pull.messages; }));
  CHECK_FALSE(
      wins_by([](const Forecast& push, const Forecast& pull) { return push.gain >= pull.gain; }));
  CHECK(wins_by([](const Forecast& push, const Forecast& pull) {
    return push.gain * pull.messages > pull.gain * push.messages;
  }));
}

TEST_CASE("Each round costs what the scene said beforehand, and informs about as many",
          "[gossip-protocol-spread]") {
  Session session{story_sim(), 1};
  play::open_task(session, "budget");
  for (int round = 1; round <= 9; ++round) {
    const auto outcome = [&]() -> const auto& {
      return cluster_in(session.model()).outcome();
    };
    const bool pushes = round <= 6;
    const gossip_sim::Forecast next =
        outcome().forecast(pushes ? gossip_sim::Exchange::push : gossip_sim::Exchange::pull);
    for (const ImVec2 size : play::scene_sizes)
      CHECK(play::scene_shows(session, fill(texts::offer_cost, {{"count", next.messages}}), size));
    play::moves(session, pushes ? "push-round ..." : "pull-round ...");
    CHECK(outcome().spread.exchanges() == next.sent_before + next.messages);
    const double gain = outcome().newly_informed();
    CHECK(std::abs(gain - next.gain) <= 1 + 0.1 * gain);
  }
  CHECK(play::scene_shows(session, texts::within_budget));
}

TEST_CASE("The budget puzzle ends as soon as it can't be won", "[gossip-protocol-spread]") {
  Session session{story_sim(), 1};
  play::open_task(session, "budget");
  CHECK(play::moves(session, "pull-round") == texts::budget_sending);
  CHECK(play::moves(session, "...") == texts::budget_short);
  CHECK(session.tasks().status().kind == tasks::Status::Kind::lost);
  CHECK(play::scene_shows(session, fill(texts::out_of_reach, {{"count", 998}})));
}

TEST_CASE("A round that overshoots the budget says by how much", "[gossip-protocol-spread]") {
  Session session{story_sim(), 1};
  play::open_task(session, "budget");
  for (int round = 1; round <= 6; ++round) play::moves(session, "push-round ...");
  play::moves(session, "pull-round ... push-round ...");
  const auto& run = spread_of(session);
  CHECK(play::scene_shows(session, texts::over_budget));
  CHECK(session.tasks().status().sentence ==
        fill(texts::budget_over,
             {{"round", 8}, {"cost", 2 * run.history()[7]}, {"excess", run.exchanges() - 2000}}));
}

TEST_CASE("The solution drops only messages that have an envelope", "[gossip-protocol-spread]") {
  Session session{story_sim(), 1};
  play::open_task(session, "stop");
  for (std::string_view rest = session.tasks().task().solution; !rest.empty();) {
    const std::string_view word = take_until(rest, ' ');
    const Gossip& model = cluster_in(session.model());
    std::string held;
    for (std::size_t i = 0; i < model.outcome().spread.contacts().size(); ++i) {
      if (model.outcome().is_held(i)) append(held, {"drop=m", model.outcome().message_of(i), ","});
    }
    INFO(word << " of " << held);
    CHECK((!word.starts_with("drop") || is_listed(word, held)));
    play::moves(session, word);
  }
  CHECK(session.tasks().status().key == texts::stop_result);
}
