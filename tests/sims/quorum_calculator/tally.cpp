// What the figure draws and says, checked as a reader with a pencil would.

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <cmath>
#include <set>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../sanitized.hpp"
#include "quorum_calculator/model/model.hpp"
#include "quorum_calculator/texts.hpp"
#include "stage/cast/board.hpp"

using namespace microsims;

namespace {

namespace quorum_words = quorum_calculator_texts;

// The version whose price comes first in these words.
int version_in(std::string_view words) {
  const std::string price = phrase({"$", play::whole_numbers_in(words).at(0)});
  int version = 1;
  while (quorum_sim::price_of(version) != price) ++version;
  return version;
}

struct DrawnReplica {
  Box face;
  int version = 0;
  ImU32 fill = 0;

  bool is(cast::Color color) const {
    return fill == light_theme().pieces[static_cast<std::size_t>(color)].fill;
  }
};

// The replicas that are up. They are the only round pieces with a price.
std::vector<DrawnReplica> drawn_replicas(play::Figure& figure) {
  std::vector<DrawnReplica> replicas;
  for (const auto& area : figure.drawn()) {
    const Box& face = area.piece;
    if (!area.words.starts_with('$') || std::abs(face.width - face.height) > 0.1f) continue;
    replicas.push_back(
        {face, version_in(area.words),
         figure.color_at({face.x + 0.1f * face.width, face.y + 0.45f * face.height})});
  }
  return replicas;
}

// The colors of the panel's numbered cells, from the left. Unlike the replicas, they aren't round.
std::vector<ImU32> numbered_cells(play::Figure& figure) {
  std::vector<ImU32> fills;
  for (const auto& area : figure.drawn()) {
    const Box& cell = area.piece;
    if (area.words == std::to_string(fills.size() + 1) && std::abs(cell.width - cell.height) > 0.1f)
      fills.push_back(figure.color_at({cell.x + 3, cell.center().y}));
  }
  return fills;
}

// Follows the commands, and asks the model for nothing.
class QuorumTally {
 public:
  explicit QuorumTally(play::Figure& figure) : figure_(figure) {
    figure.after_command = [this](const Command& command) { note(command); };
    figure.check = [this] { check(); };
  }

  int reads_checked() const { return reads_checked_; }

 private:
  bool says(Text sentence) const { return play::HasSentence(sentence).match(figure_.said()); }

  void note(const Command& command) {
    const auto number = [&] { return static_cast<int>(std::get<double>(*command.value)); };
    has_delivered_ |= command.id.starts_with("deliver-");
    if (command.id == "w") w_ = number();
    if (command.id == "r") r_ = number();
    if (command.id == "n") {
      n_ = number();
      w_ = std::min(w_, n_);
      r_ = std::min(r_, n_);
      version_ = 1;
      down_.clear();
    }
    if (command.id.ends_with("-down")) {
      down_.erase(command.id);
      if (std::get<bool>(*command.value)) down_.insert(command.id);
      CHECK(says(down_.contains(command.id) ? quorum_words::node_crashed
                                            : quorum_words::node_restarted));
      CHECK(play::whole_numbers_in(figure_.said()).at(0) ==
            play::whole_numbers_in(command.id).at(0));
    }
    // A stale read may write first, but only if it says so.
    if (command.id == "simulate-write" || command.id.starts_with("write-") ||
        (command.id == "simulate-stale-read" && says(quorum_words::new_write_first))) {
      ++version_;
      has_delivered_ = false;
      written_w_ = w_;
    }
  }

  // The version of the price beside a client's name, or 0.
  int version_at(Text client) const {
    for (const std::string& label : figure_.labels()) {
      if (label.starts_with(phrase({client, ":"}))) return version_in(label);
    }
    return 0;
  }

  void check_readouts() const {
    const int shared = w_ + r_ - n_;
    CHECK(figure_.shows(phrase({"W + R = ", w_ + r_, shared > 0 ? " > N" : " ≤ N"})));
    CHECK(figure_.shows(phrase({quorum_words::consistent, shared > 0 ? ": YES" : ": NO"})));
    CHECK(figure_.shows(fill(quorum_words::can_lose,
                             {{"fact", quorum_words::write_tolerance}, {"count", n_ - w_}})));
    CHECK(figure_.shows(fill(quorum_words::can_lose,
                             {{"fact", quorum_words::read_tolerance}, {"count", n_ - r_}})));
    const auto counts_down = [this](Text words) {
      return figure_.shows(fill(words, {{"count", down_.size()}}));
    };
    CHECK((counts_down(quorum_words::already_down) || counts_down(quorum_words::count_down)) !=
          down_.empty());
    if (figure_.shows(quorum_words::worst_miss)) CHECK(shared <= 0);
    for (int count = 1; count <= n_; ++count) {
      if (figure_.shows(fill(quorum_words::worst_overlap, {{"count", count}})))
        CHECK(count == shared);
    }
  }

  void check_acknowledged_write(const std::vector<DrawnReplica>& replicas) const {
    CHECK_FALSE((says(quorum_words::write_failed) || says(quorum_words::failed_but_read)));
    int colored = 0;
    for (const DrawnReplica& replica : replicas) {
      if (replica.is(cast::Color::idle) && !has_delivered_) CHECK(replica.version < version_);
      if (!replica.is(cast::Color::write) && !replica.is(cast::Color::good)) continue;
      ++colored;
      CHECK(replica.version == version_);
    }
    // A replica that has crashed since has lost its color.
    CHECK(colored <= written_w_);
    CHECK(colored + std::ssize(down_) >= written_w_);
  }

  void check_read(const std::vector<DrawnReplica>& replicas) {
    ++reads_checked_;
    int asked = 0;
    int newest = 0;
    std::vector<int> green;
    for (int i = 0; i < n_; ++i) {
      if (replicas[i].is(cast::Color::good)) green.push_back(i + 1);
      if (!replicas[i].is(cast::Color::read) && !replicas[i].is(cast::Color::good)) continue;
      ++asked;
      newest = std::max(newest, replicas[i].version);
    }
    CHECK(asked == r_);
    CHECK(version_at(quorum_words::reader) == newest);
    if (!is_acknowledged()) return;
    CHECK(figure_.shows(quorum_words::stale_stamp) == (newest < version_));
    CHECK(std::ssize(green) >= written_w_ + r_ - n_);
    std::vector<ImU32> fills;
    for (const DrawnReplica& replica : replicas) fills.push_back(replica.fill);
    CHECK(numbered_cells(figure_) == fills);
    CHECK(figure_.shows(green.empty()
                            ? std::string{quorum_words::actual_miss.view()}
                            : fill(quorum_words::actual_overlap, {{"count", green.size()}})));
    if (!says(quorum_words::fresh_by_rule)) return;
    std::vector<int> price_and_nodes{dollars()};
    for (const int node : green) price_and_nodes.push_back(node);
    CHECK(play::whole_numbers_in(figure_.said()) == price_and_nodes);
  }

  int dollars() const { return play::whole_numbers_in(quorum_sim::price_of(version_)).at(0); }

  bool is_acknowledged() const {
    return figure_.shows(quorum_words::acknowledged) ||
           figure_.shows(fill(quorum_words::acknowledged_earlier, {{"needed", written_w_}}));
  }

  // If the status line has this sentence, its condition must hold and its numbers must be these.
  void check_claim(Text sentence, bool condition, NamedValues values) const {
    if (!says(sentence)) return;
    CHECK(condition);
    CHECK_THAT(figure_.said(), play::HasSentence(sentence, values));
  }

  void check_crashes() const {
    const int down = static_cast<int>(down_.size());
    const int up = n_ - down;
    check_claim(quorum_words::enough_up, up >= w_ && up >= r_, {{"up", up}, {"w", w_}});
    check_claim(quorum_words::too_few_to_write, up < w_, {{"up", up}, {"w", w_}});
    check_claim(quorum_words::too_few_to_read, up < r_, {{"up", up}, {"r", r_}});
    check_claim(quorum_words::none_up, up == 0, {});
    check_claim(quorum_words::write_survived, is_acknowledged(), {{"down", down}});
    check_claim(quorum_words::too_many_crashes, up < w_ && !is_acknowledged(),
                {{"tolerance", n_ - w_}});
  }

  void check() {
    check_readouts();
    check_crashes();
    check_claim(quorum_words::must_overlap, w_ + r_ > n_, {{"sum", w_ + r_}});
    if (says(quorum_words::fresh_by_luck)) CHECK(w_ + r_ <= n_);
    if (says(quorum_words::written_some))
      CHECK(play::whole_numbers_in(figure_.said()) ==
            std::vector{written_w_, dollars(), n_ - written_w_});
    CHECK(version_at(quorum_words::writer) == (version_ == 1 ? 0 : version_));
    const std::vector<DrawnReplica> replicas = drawn_replicas(figure_);
    REQUIRE(std::ssize(replicas) + std::ssize(down_) == n_);
    for (const DrawnReplica& replica : replicas) CHECK(replica.version <= version_);
    // An envelope in flight can cover a replica's color.
    if (figure_.session().model().moving()) return;
    if (is_acknowledged()) check_acknowledged_write(replicas);
    if (version_at(quorum_words::reader) > 0 && down_.empty()) check_read(replicas);
  }

  play::Figure& figure_;
  int n_ = 5;
  int w_ = 3;
  int r_ = 3;
  int version_ = 1;
  int written_w_ = 0;
  bool has_delivered_ = false;  // by hand, which can take a write beyond its quorum
  std::set<std::string> down_;
  int reads_checked_ = 0;
};

}  // namespace

TEST_CASE("The quorums' colors, prices and sums agree with a tally in random play",
          "[quorum-calculator][at-random]") {
  int reads = 0;
  for (std::uint32_t seed = 1; seed <= (MICROSIMS_SANITIZED ? 3 : 24); ++seed) {
    play::Figure figure{"quorum-calculator", phrase({"?seed=", seed}),
                        seed % 2 == 0 ? play::phone_figure : play::laptop_figure};
    QuorumTally tally{figure};
    for (std::uint32_t round = 0; round < 4; ++round) {
      figure.play_at_random(4 * seed + round, 8);
      figure.use("simulate-write");
      figure.settle();
      figure.use("simulate-read");
      figure.settle();
    }
    reads += tally.reads_checked();
  }
  CHECK(reads > 0);
}

TEST_CASE("A write fails after N - W + 1 crashes, and the picture counts its acknowledgments",
          "[quorum-calculator]") {
  for (int n = 3; n <= 7; ++n) {
    for (int w = 1; w <= n; ++w) {
      CAPTURE(n, w);
      play::Figure figure{"quorum-calculator", phrase({"?n=", n, "&w=", w}),
                          w % 2 == 0 ? ImVec2{600, 336} : ImVec2{335, 352}};
      int crashes = 0;
      while (!figure.shows(quorum_words::failed)) {
        figure.use(phrase({"node-", ++crashes, "-down=true,simulate-write"}));
        figure.settle();
      }
      CHECK(crashes == n - w + 1);
      CHECK(figure.shows(fill(quorum_words::count_acks, {{"count", w - 1}, {"needed", w}})));
    }
  }
}

TEST_CASE("Every board shows the quorums and each replica's version", "[quorum-calculator]") {
  for (const ImVec2 size : {ImVec2{335, 352}, {430, 410}, {390, 560}, {600, 336}, {1000, 760}}) {
    for (int n = 3; n <= 7; ++n) {
      CAPTURE(size.x, size.y, n);
      play::Figure figure{"quorum-calculator", phrase({"?n=", n}), size};
      figure.use("simulate-write");
      figure.settle();
      const std::vector<std::string> labels = figure.labels();
      const auto count = [&](int version) {
        return std::count(labels.begin(), labels.end(),
                          fill(quorum_words::version, {{"version", version}}));
      };
      CHECK(count(2) == 3);
      CHECK(count(1) == n - 3);
      CHECK(figure.shows(phrase({"W = 3 N = ", n, " R = 3"})));
    }
  }
}

TEST_CASE("Reading a failed write leaves the figure's bars in agreement with its verdict",
          "[quorum-calculator]") {
  play::Figure figure{"quorum-calculator"};
  QuorumTally tally{figure};
  figure.use("w=5,r=1,node-1-down=true,simulate-write");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(quorum_words::too_many_crashes, {{"tolerance", 0}}));
  CHECK(figure.shows(fill(quorum_words::count_acks, {{"count", 4}, {"needed", 5}})));
  figure.use("simulate-read");
  figure.settle();
  CHECK(figure.shows(quorum_words::failed));
  CHECK_FALSE(figure.shows(quorum_words::acknowledged));
}

TEST_CASE("A crash during a request fails it only beyond its fault tolerance",
          "[quorum-calculator]") {
  for (const bool is_write : {true, false}) {
    for (unsigned crashed = 0; crashed < 32; ++crashed) {
      CAPTURE(is_write, crashed);
      quorum_sim::QuorumCalculator model{crashed};
      play::press_and_wait(model, is_write ? "simulate-write" : "simulate-read", 0.1);
      for (unsigned node = 0; node < 5; ++node) {
        if ((crashed >> node) % 2 == 1)
          play::set(model, phrase({"node-", node + 1, "-down"}), "true");
      }
      model.advance(2.9);
      const quorum_sim::Outcome outcome = model.outcome();
      CHECK((is_write ? outcome.write : outcome.read) ==
            (outcome.down <= 2 ? quorum_sim::Progress::succeeded : quorum_sim::Progress::failed));
    }
  }
}

TEST_CASE("A write that reached no replica has nothing to roll back", "[quorum-calculator]") {
  play::Figure figure{"quorum-calculator", "?n=3"};
  figure.use("node-1-down=true,node-2-down=true,node-3-down=true,simulate-write");
  figure.settle();
  CHECK(figure.said() == quorum_words::write_reached_nobody.view());
}

TEST_CASE("The bars are as long as the quorums and their least overlap, whatever is down",
          "[quorum-calculator]") {
  for (const auto& [w, r] : {std::pair{2, 2}, {3, 3}, {4, 3}, {5, 1}}) {
    for (const int down : {0, 1}) {
      CAPTURE(w, r, down);
      play::Figure figure{"quorum-calculator", phrase({"?w=", w, "&r=", r, "&node-2-down=", down})};
      const auto length_of = [&](cast::Color color) {
        float length = 0;
        for (const Canvas::OccupiedArea& area : figure.drawn()) {
          const Box& box = area.box;
          if (area.words.empty() && std::abs(box.width - box.height) > 0.1f &&
              DrawnReplica{.face = box, .fill = figure.color_at({box.x + 5, box.y + 3})}.is(color))
            length = std::max(length, box.width);
        }
        return length;
      };
      const float column = (length_of(cast::Color::write) + length_of(cast::Color::read)) /
                           static_cast<float>(w + r);
      const auto columns = [&](cast::Color color) {
        return std::lround(length_of(color) / column);
      };
      CHECK(columns(cast::Color::idle) == 5);
      CHECK(columns(cast::Color::write) == w);
      CHECK(columns(cast::Color::read) == r);
      CHECK(columns(cast::Color::good) == std::max(0, w + r - 5));
      CHECK(columns(cast::Color::bad) == 0);
      CHECK(numbered_cells(figure).empty());
    }
  }
}

TEST_CASE("After a write alone, the numbered cells have the colors of their replicas",
          "[quorum-calculator]") {
  for (std::uint32_t seed = 1; seed <= 4; ++seed) {
    play::Figure figure{"quorum-calculator", phrase({"?seed=", seed})};
    figure.use("simulate-write");
    figure.settle();
    std::vector<ImU32> fills;
    for (const DrawnReplica& replica : drawn_replicas(figure)) fills.push_back(replica.fill);
    CHECK(numbered_cells(figure) == fills);
    CHECK(figure.shows(fill(quorum_words::worst_overlap, {{"count", 1}})));
  }
}

TEST_CASE("The ground shows between the halos of neighboring replicas", "[quorum-calculator]") {
  for (const int n : {5, 6, 7}) {
    play::Figure figure{"quorum-calculator", phrase({"?n=", n, "&w=", n})};
    figure.use("simulate-write");
    figure.settle();
    const auto replicas = drawn_replicas(figure);
    const Box& left = replicas.at(0).face;
    const ImVec2 gap{(left.right() + replicas.at(1).face.x) / 2, left.y + 0.56f * left.height};
    CHECK(figure.color_at(gap) == light_theme().board);
  }
}

TEST_CASE("A phone gives the least overlap, and it says why a failed write is still stored",
          "[quorum-calculator]") {
  play::Figure figure{"quorum-calculator", "", play::phone_figure};
  figure.use("w=4,r=2");
  CHECK(figure.shows(fill(quorum_words::worst_overlap, {{"count", 1}})));
  figure.use("node-1-down=true,node-2-down=true,simulate-write");
  figure.settle();
  CHECK_THAT(figure.said(), play::HasSentence(quorum_words::too_many_crashes));
}
