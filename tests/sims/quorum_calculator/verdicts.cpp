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

  void check_sentences() {
    words_ = phrase({figure_.goals().status.sentence, " ", figure_.said(), " ",
                     play::narrated(figure_.session()).describe()});
    const auto [n, w, r] = outcome().quorum;
    const int acks = count(&Replica::has_acknowledged);
    const int up = count(&Replica::is_up);
    // The panel's verdict is YES exactly if w + r > n.
    check(texts::goal_overlapped, w + r > n && acks + r > n, {{"w", acks}, {"r", r}, {"n", n}});
    check(texts::goal_unguaranteed, w + r <= n && acks + r <= n, {{"w", acks}, {"r", r}, {"n", n}});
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
  std::string words_;  // the verdict, the status line and the summary
};

TEST_CASE("The first goal is won exactly when a read returns an acknowledged write",
          "[quorum-calculator][at-random]") {
  const auto prepare = [](play::Figure& figure) {
    for (const char* id : {"ask-1", "ask-2", "ask-3", "ask-5", "write-2", "deliver-1", "deliver-3",
                           "node-1-down", "node-2-down", "simulate-write", "simulate-read"})
      figure.controls.emplace_back(id);
    const auto referee = std::make_shared<Referee>(figure);
    figure.after_command = [referee](const Command& command) { referee->follow(command); };
    figure.check = [referee] { referee->check_sentences(); };
    return [referee] {
      referee->look();
      return referee->has_read_back();
    };
  };
  play::check_goal("quorum-calculator", 1,
                   {"", "simulate-write,w=2,simulate-read", "w=1,simulate-write,w=3,simulate-read"},
                   prepare);
}

const Outcome& outcome_in(const play::Figure& figure) {
  return play::model_of<quorum_sim::QuorumCalculator>(figure.session()).outcome();
}

TEST_CASE("The second goal is won exactly when the fewest replicas have survived three crashes",
          "[quorum-calculator][at-random]") {
  const auto prepare = [](play::Figure& figure) {
    return [&figure] {
      const Outcome& now = outcome_in(figure);
      const auto [n, w, r] = now.quorum;
      const bool has_survived = now.down == 3 && now.sale && now.sale->version == 2 &&
                                now.write == quorum_sim::Progress::succeeded;
      return has_survived && w + r > n && n == 7;
    };
  };
  play::check_goal("quorum-calculator", 2, {"", "n=7,w=4,r=4", "n=8,w=4,r=5", "n=7,w=4,r=4"},
                   prepare);
}

TEST_CASE("The third goal is won exactly when Ann pays the new price and Ben the old one",
          "[quorum-calculator][at-random]") {
  const auto prepare = [](play::Figure& figure) {
    return [&figure] {
      const auto& sales = outcome_in(figure).journal.sales;
      return sales.size() == 2 && sales[0].customer == 0 && sales[0].version == 2 &&
             sales[1].version == 1;
    };
  };
  play::check_goal("quorum-calculator", 3, {"", "deliver-2,ask-1,ask-2,ask-1"}, prepare);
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

std::vector<std::string> verdicts_of(std::uint32_t seed, const std::vector<int>& order) {
  play::Figure figure{"quorum-calculator", "?w=2&r=2", play::undrawn_figure};
  figure.start_goal(1);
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
    CAPTURE(seed);
    CHECK(verdicts_of(seed, {1, 2, 3, 4, 5}) == verdicts_of(seed, {5, 3, 2, 4, 1}));
  }
}

}  // namespace quorum_verdicts
