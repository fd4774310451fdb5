// Each goal's words as a predicate of its own, compared with the verdict under random play.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <memory>

#include "../goal_play.hpp"
#include "../has_sentence.hpp"
#include "quorum_calculator/model/model.hpp"
#include "quorum_calculator/texts.hpp"
#include "random/distributions.hpp"

namespace quorum_verdicts {

using namespace microsims;
using quorum_sim::Outcome;
using quorum_sim::Replica;
namespace texts = quorum_calculator_texts;

// Counts the replicas as they are drawn, and follows the commands.
class Referee {
 public:
  explicit Referee(play::Figure& figure) : figure_(figure) {}

  void follow(const Command& command) {
    if (command.id.ends_with("-down")) {
      is_write_outdated_ = has_write_ended_;
      is_read_outdated_ = has_read_ended_;
    }
    if (command.id.ends_with("-read")) has_picked_ = false;
    if (command.id.starts_with("ask-")) has_picked_ = true;
    look();
  }

  void look() {
    const Outcome& now = outcome();
    has_write_ended_ = now.last_write && now.last_write->over;
    has_read_ended_ = now.last_read && now.last_read->over;
    is_write_outdated_ &= has_write_ended_;
    is_read_outdated_ &= has_read_ended_;
  }

  bool has_read_back() const {
    return is_acknowledged() && version_read() == outcome().latest_version;
  }
  bool has_picked_old_price() const {
    return has_picked_ && version_read() > 0 && version_read() < outcome().last_read->confirmed;
  }
  bool has_survived() const {
    const auto [n, w, r] = outcome().quorum;
    const int up = count(&Replica::is_up);
    return n - up >= 2 && up >= w && up >= r && w + r > n && has_read_back() &&
           count(&Replica::has_acknowledged) == w && !is_write_outdated_;
  }

  void check_sentences() {
    words_ = phrase({figure_.goals().status.sentence, " ", figure_.said(), " ",
                     play::narrated(figure_.session()).describe()});
    const auto [n, w, r] = outcome().quorum;
    const int acks = count(&Replica::has_acknowledged);
    const int up = count(&Replica::is_up);
    const int acknowledged = outcome().last_read ? outcome().last_read->confirmed : 1;
    const std::vector<int> holders = outcome().replicas_where(
        [acknowledged](const Replica& each) { return each.version >= acknowledged; });
    // The panel's verdict is YES exactly if w + r > n.
    check(texts::goal_overlapped, w + r > n && acks + r > n, {{"w", acks}, {"r", r}, {"n", n}});
    check(texts::goal_unguaranteed, w + r <= n && acks + r <= n, {{"w", acks}, {"r", r}, {"n", n}});
    check(texts::goal_stale, w + r <= n, {{"r", r}, {"n", n}});
    check(texts::goal_stale_earlier, w + r > n, {{"r", r}, {"n", n}});
    check(texts::goal_cannot_miss, version_read() >= acknowledged,
          {{"count", holders.size()}, {"n", n}, {"r", r}});
    check(texts::goal_now_write, n - up >= 2, {{"down", n - up}});
    check(texts::goal_no_writes, up < w, {{"w", w}, {"spare", n - w}});
    check(texts::goal_no_reads, up < r, {{"r", r}, {"spare", n - r}});
    check(texts::goal_too_small, n < 5, {{"n", n}});
    check(texts::goal_survived, true, {{"up", up}});
    check(texts::enough_up, up >= w && up >= r, {{"up", up}, {"w", w}});
    check_nodes(texts::fresh_by_rule, both());
    check_nodes(texts::told_both, both());
    check_nodes(texts::told_write, nodes(&Replica::has_acknowledged));
    check_nodes(texts::told_delayed, nodes(&Replica::is_awaiting_write));
  }

 private:
  const Outcome& outcome() const {
    return play::model_of<quorum_sim::QuorumCalculator>(figure_.session()).outcome();
  }
  std::vector<int> nodes(bool Replica::*flag) const {
    return outcome().replicas_where([flag](const Replica& each) { return each.*flag; });
  }
  int count(bool Replica::*flag) const { return static_cast<int>(nodes(flag).size()); }
  std::vector<int> both() const {
    return outcome().replicas_where([this](const Replica& each) {
      return each.has_acknowledged && (has_read_ended_ ? each.has_answered : each.is_asked);
    });
  }

  bool is_acknowledged() const {
    const auto& write = outcome().last_write;
    return write && count(&Replica::has_acknowledged) >= write->needed;
  }

  // 0 unless R replicas have answered since the cluster last changed.
  int version_read() const {
    const Outcome& now = outcome();
    if (is_read_outdated_ || now.read == quorum_sim::Progress::rejected) return 0;
    if (count(&Replica::has_answered) < now.quorum.r) return 0;
    int newest = 0;
    for (const int node : nodes(&Replica::has_answered))
      newest = std::max(newest, now.replicas[node].answered_version);
    return newest;
  }

  void check(Text sentence, bool condition, NamedValues values) const {
    if (!play::HasSentence(sentence).match(words_)) return;
    CHECK(condition);
    CHECK_THAT(words_, play::HasSentence(sentence, values));
  }
  void check_nodes(Text sentence, const std::vector<int>& nodes) const {
    check(sentence, !nodes.empty(), {{"numbers", quorum_sim::node_numbers(nodes)}});
  }

  play::Figure& figure_;
  bool has_write_ended_ = false;
  bool has_read_ended_ = false;
  bool is_write_outdated_ = false;
  bool is_read_outdated_ = false;
  bool has_picked_ = false;
  std::string words_;  // the verdict, the status line and the summary
};

void check_goal(int number, const std::vector<std::string_view>& openings,
                bool (Referee::*is_met)() const) {
  play::check_goal("quorum-calculator", number, openings, [is_met](play::Figure& figure) {
    for (const char* id : {"ask-1", "ask-2", "ask-3", "ask-5", "write-2", "deliver-1", "deliver-3",
                           "node-1-down", "node-2-down", "simulate-write", "simulate-read"})
      figure.controls.emplace_back(id);
    const auto referee = std::make_shared<Referee>(figure);
    figure.after_command = [referee](const Command& command) { referee->follow(command); };
    figure.check = [referee] { referee->check_sentences(); };
    return [referee, is_met] {
      referee->look();
      return ((*referee).*is_met)();
    };
  });
}

TEST_CASE("The first goal is won exactly when a read returns an acknowledged write",
          "[quorum-calculator][at-random]") {
  check_goal(1, {"", "simulate-write,w=2,simulate-read", "w=1,simulate-write,w=3,simulate-read"},
             &Referee::has_read_back);
}

TEST_CASE("The second goal is won exactly when the reader picks a stale read",
          "[quorum-calculator][at-random]") {
  check_goal(2, {"", "r=1,ask-3", "r=2,simulate-stale-read", "w=5,r=1,ask-5"},
             &Referee::has_picked_old_price);
}

TEST_CASE("The third goal is won exactly when overlapping quorums work with two replicas down",
          "[quorum-calculator][at-random]") {
  check_goal(3,
             {"", "node-1-down=true,node-2-down=true",
              "n=5,w=3,r=3,node-1-down=true,node-4-down=true,simulate-write,simulate-read"},
             &Referee::has_survived);
}

// A move that names replicas by their place in `order`.
std::string draw_move(distributed::Generator& rng, const std::vector<int>& order) {
  const int node = order[distributed::uniform_below(rng, 5)];
  const std::uint32_t size = 1 + distributed::uniform_below(rng, 3);
  const std::string moves[] = {phrase({"ask-", node}),     phrase({"ask-", node}),
                               phrase({"ask-", node}),     phrase({"deliver-", node}),
                               phrase({"deliver-", node}), phrase({"node-", node, "-down=true"}),
                               phrase({"w=", size}),       phrase({"r=", size})};
  return moves[distributed::uniform_below(rng, std::size(moves))];
}

std::vector<std::string> verdicts_of(int goal, std::uint32_t seed, const std::vector<int>& order) {
  play::Figure figure{"quorum-calculator", "?w=2&r=2", play::undrawn_figure};
  figure.start_goal(goal);
  figure.use(phrase({"n=5,write-", order[0], ",deliver-", order[1]}));
  distributed::Generator rng{seed};
  std::vector<std::string> verdicts;
  for (int count = 0; count < 14; ++count) {
    const std::string move = draw_move(rng, order);
    if (figure.session().find(move.substr(0, move.find('=')))->is_enabled()) figure.use(move);
    figure.settle();
    verdicts.push_back(figure.goals().status.sentence);
  }
  return verdicts;
}

TEST_CASE("Swapping replicas never changes a verdict", "[quorum-calculator][at-random]") {
  for (std::uint32_t seed = 1; seed <= 20; ++seed) {
    for (int goal = 1; goal <= 3; ++goal) {
      CAPTURE(seed, goal);
      CHECK(verdicts_of(goal, seed, {1, 2, 3, 4, 5}) == verdicts_of(goal, seed, {5, 3, 2, 4, 1}));
    }
  }
}

}  // namespace quorum_verdicts
