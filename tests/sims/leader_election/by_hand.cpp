// Plays the Simulation view by hand, and checks what it shows and says.

#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../sanitized.hpp"
#include "leader_election/model/model.hpp"
#include "leader_election/texts.hpp"

using namespace microsims;
namespace texts = leader_election_texts;

namespace {

const LeaderElection& election_in(const play::Figure& figure) {
  return play::model_of<LeaderElection>(figure.session());
}

void cut_off_the_leader(play::Figure& figure) {
  const auto leader = election_in(figure).nodes().leader();
  for (int link = 1; link <= election_in(figure).links(); ++link) {
    const auto [a, b] = LeaderElection::link(link);
    if (a == leader || b == leader) figure.tap(LeaderElection::link_control(link));
  }
}

}  // namespace

TEST_CASE("Leader Election: the things to try work in order", "[leader-election]") {
  play::Figure figure{"leader-election", GENERATE("", "?nodes=3", "?nodes=4", "?pre-vote=true")};
  const std::string first_leader =
      phrase({"node-", election_in(figure).nodes().leader().value_or(0) + 1});
  figure.tap(first_leader);
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence{texts::won});
  figure.tap(first_leader);
  figure.settle();
  cut_off_the_leader(figure);
  figure.tap("write");
  figure.settle();
  figure.tap("heal");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence{texts::write_is_gone});
  figure.change("algorithm=bully");
  cut_off_the_leader(figure);
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence{texts::bully_has_several});
}

TEST_CASE("Leader Election: each of two leaders takes its own writes, and arrows show terms",
          "[leader-election]") {
  play::Figure figure{"leader-election", "?seed=1&do=two-sides@0&at=6"};
  figure.tap("write-to-2");
  CHECK(figure.shows(fill(texts::entry, {{"write", 3}})));
  CHECK_FALSE(figure.shows(fill(texts::entry, {{"write", 4}})));
  figure.use("write");
  CHECK_THAT(figure.said(), play::HasSentence{texts::wrote_to_each});
  const LeaderElection& model = election_in(figure);
  const Message& last = model.record().messages().back();
  const std::uint32_t term = model.nodes().raft().term(static_cast<NodeId>(last.from));
  CHECK(model.arrow_label(last).ends_with(fill(texts::term, {{"term", term}})));
}

TEST_CASE("Leader Election: a winner's tally matches the votes that were sent to it",
          "[leader-election]") {
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 1U : 6U); ++seed) {
    play::Figure figure{"leader-election"};
    figure.controls = {"crash-leader", "restart", "heal", "pre-vote"};
    figure.check = [&] {
      const LeaderElection& model = election_in(figure);
      if (model.nodes().elections().empty()) return;
      const Electorate::Election& election = model.nodes().elections().back();
      if (!figure.shows(fill(texts::term_heading, {{"term", election.term}}) + " ")) return;
      const std::string term = fill(texts::term, {{"term", election.term}});
      distributed::election::Votes voters;
      voters.add(election.winner);
      for (const Message& message : model.record().messages()) {
        const bool is_vote = message.kind == static_cast<int>(ElectionMessage::Kind::vote);
        if (is_vote && message.to == static_cast<int>(election.winner) &&
            model.arrow_label(message).ends_with(term))
          voters.add(static_cast<NodeId>(message.from));
      }
      CHECK(voters.count() >= 3);
      CHECK(figure.shows(fill(texts::outcome_won, {{"count", voters.count()}})));
    };
    figure.play_at_random(seed, 15);
  }
}

TEST_CASE("Leader Election: each side of a partition has a leader only with Bully",
          "[leader-election]") {
  for (int seed = 1; seed <= 20; ++seed) {
    INFO(seed);
    const auto session = play::open(*find_sim("leader-election"), phrase({"?nodes=3&seed=", seed}));
    const auto leaders_after = [&](const char* commands) {
      play::perform(*session, commands);
      REQUIRE_FALSE(session->advance(15));
      return play::model_of<LeaderElection>(*session).nodes().leaders().size();
    };
    CHECK(leaders_after("cut-1-3=true,cut-2-3=true") == 1);
    CHECK(leaders_after("cut-1-2=true") == 0);
    CHECK(leaders_after("algorithm=bully,cut-1-3=true,cut-2-3=true") == 2);
    CHECK(leaders_after("cut-1-2=true") == 3);
  }
}
