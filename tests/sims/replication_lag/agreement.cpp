// The text agrees with the scene during random play.

#include <regex>

#include "../by_hand.hpp"
#include "replication_lag/model/model.hpp"
#include "replication_lag/narrator/captions.hpp"
#include "replication_lag/texts.hpp"

namespace microsims::replication_lag_agreement {
namespace {

namespace texts = replication_lag_texts;
using distributed::simulation::never;

// Whether the phone ever hears that its latest comment is saved, once the learner has given these commands.
bool is_saved_after(const ReplicationLag& site, std::initializer_list<Command> commands) {
  const auto future = site.copy();
  for (const Command& command : commands) (void)future->controls().set(command.id, *command.value);
  future->advance(10 * play::long_enough);
  return static_cast<const ReplicationLag&>(*future).set().last_own()->acknowledged_at != never;
}

bool is_saved_by_waiting(const ReplicationLag& site) {
  return is_saved_after(site, {{"hold", false}});
}

bool is_saved_by_repairs(const ReplicationLag& site) {
  return is_saved_after(site, {{"hold", false},
                               {"leader-1", true},
                               {"replica-1", true},
                               {"replica-2", true},
                               {"replica-3", true},
                               {"cut-leader", false}});
}

// Checks the status line against what would really happen next, and counts the sentences that it has seen.
struct SentenceCheck {
  std::map<std::string_view, int> seen;

  void operator()(const ReplicationLag& site) {
    const std::string said = play::narrated(site).prompt();
    const auto says = [&](Text sentence) {
      const bool does = play::HasSentence(sentence).match(said);
      seen[sentence.english()] += does;
      return does;
    };
    if (says(texts::write_vanished)) CHECK_FALSE(is_saved_by_repairs(site));
    if (says(texts::no_write_without) || says(texts::no_write_without_old_leader)) {
      CHECK_FALSE(is_saved_by_waiting(site));
      // The write may have been lost on its way to the leader, too.
      if (site.set().last_own()->had(site.set().leader())) CHECK(is_saved_by_repairs(site));
    }
    const bool is_waiting =
        says(texts::write_waits_for_a_while) || says(texts::write_waits) || says(texts::write_goes);
    if (is_waiting && !site.moving()) {
      CHECK(says(texts::deliver_cue));
      CHECK(is_saved_by_waiting(site));
    }
    if (says(texts::time_is_stopped)) CHECK((!site.moving() && says(texts::restart_cue)));
    if (says(texts::no_replica_up)) CHECK(site.live_nodes() == 1);
    if (says(texts::begin)) CHECK(site.live_nodes() == 4);
    if (says(texts::visitors_comment)) CHECK(site.live_nodes() > 1);
    if (replication_lag_sim::phone_caption(site).words == texts::phone_blocked.view())
      CHECK_FALSE(is_saved_by_waiting(site));
  }
};

}  // namespace

TEST_CASE("Replication Lag: what is said about an unacknowledged write is true",
          "[replication-lag]") {
  constexpr const char* openings[] = {
      "?mode=synchronous&do=write@0&at=1.3", "?mode=semi-synchronous&hold=true",
      "?mode=synchronous&hold=true", "?mode=semi-synchronous&acks=2"};
  SentenceCheck check_sentences;
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 20 : 200); ++seed) {
    play::Figure figure{"replication-lag", openings[seed % 4], play::undrawn_figure};
    figure.controls = {"write",     "write",     "read-2",    "leader-1",  "replica-1",
                       "replica-2", "replica-3", "deliver-1", "deliver-3", "cut-leader"};
    figure.check = [&] { check_sentences(play::model_of<ReplicationLag>(figure.session())); };
    figure.play_at_random(seed, 12);
  }
  // This also drops, delays and duplicates messages.
  play::wander<ReplicationLag>("replication-lag", MICROSIMS_SANITIZED ? 10 : 100,
                               std::ref(check_sentences));
  for (const auto& [sentence, count] : check_sentences.seen) {
    INFO(sentence);
    CHECK((count > 0 || MICROSIMS_SANITIZED));
  }
}

TEST_CASE("Events and description name comments as the scene does", "[replication-lag]") {
  const std::regex version{R"(\bv\d|“done”)"};
  int stale = 0;
  play::wander<ReplicationLag>("replication-lag", 20, [&](const ReplicationLag& lag) {
    CHECK_FALSE(std::regex_search(play::narrated(lag).describe(), version));
    const auto& marks = lag.record().marks();
    if (marks.empty()) return;
    CHECK_FALSE(std::regex_search(marks.back().words, version));
    if (marks.back().id != "stale-read") return;
    ++stale;
    const auto comments = lag.page().comments;
    CHECK(std::any_of(comments.begin(), comments.end(), [](const ReplicationLag::Comment& comment) {
      return comment.how == ReplicationLag::OnPhone::gone ||
             comment.how == ReplicationLag::OnPhone::lost;
    }));
  });
  CHECK(stale > 0);
}

}  // namespace microsims::replication_lag_agreement
