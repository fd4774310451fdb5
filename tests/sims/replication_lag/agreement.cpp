// The text agrees with the scene during random play.

#include <regex>

#include "../narrated.hpp"
#include "../wander.hpp"
#include "replication_lag/model/model.hpp"

using namespace microsims;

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
