// What a reader can check with a pencil. These tests read only the picture and the status line, and
// keep their own tally of the deposits.

#include <algorithm>
#include <array>
#include <catch2/catch_test_macros.hpp>
#include <cmath>
#include <cstdlib>
#include <optional>
#include <utility>

#include "../figure_play.hpp"
#include "../has_sentence.hpp"
#include "../sanitized.hpp"
#include "replication_topology_comparison/model/model.hpp"
#include "stage/cast/board.hpp"

using namespace microsims;

namespace {

namespace texts = replication_topology_comparison_texts;

using PerPanel = std::array<int, 3>;

struct SeenPanel {
  std::vector<int> balances;  // of the live nodes, or their least and most
  bool has_only_range = false;
  std::vector<int> leaders;
  std::optional<int> stated_total;
  int stated_loss = 0;
  int ticks = 0;
  int tokens = 0;
  Box last_token{};
  bool has_two_versions = false;
  bool says_no_ack = false;
  bool says_diverged = false;
};

ImU32 piece_fill(cast::Color color) {
  return light_theme().pieces[static_cast<std::size_t>(color)].fill;
}

class AuditedFigure : public play::Figure {
 public:
  explicit AuditedFigure(std::string_view query = "", ImVec2 size = play::laptop_figure)
      : Figure("replication-topology-comparison", query, size), size_(size) {
    after_command = [this](const Command& command) { tally(command); };
    check = [this] { audit(); };
    audit();
  }

  const SeenPanel& panel(Topology topology) const {
    return panels_[static_cast<std::size_t>(topology)];
  }
  PerPanel balances() const {
    return {panels_[0].balances.at(0), panels_[1].balances.at(0), panels_[2].balances.at(0)};
  }
  PerPanel losses() const {
    return {panels_[0].stated_loss, panels_[1].stated_loss, panels_[2].stated_loss};
  }
  bool says(Text sentence) const { return play::HasSentence(sentence).match(said()); }
  bool is_written_on(const Box& text, cast::Color color) {
    return color_at({text.x - 2, text.center().y}) == piece_fill(color);
  }

 private:
  std::size_t highlighted() const {
    return static_cast<std::size_t>(
        play::model_of<ReplicationTopologyComparison>(session()).topology());
  }

  // A trial empties the accounts, and trials.cpp checks what it shows.
  bool is_in_trial() const { return session().find("test")->chosen() != "none"; }

  void tally(const Command& command) {
    const std::string& id = command.id;
    if (is_in_trial()) deposited_ = {};
    if (id == "simulate-write" && !is_in_trial()) deposited_[highlighted()] += 100;
    for (int& total : deposited_) {
      if (id == "write-all") total += 100;
      if (id == "concurrent-all") total += 100 + 200;
    }
    if (id.starts_with("ann-to-") && accepts_deposit(id.back() - '0'))
      deposited_[highlighted()] += 100;
    if (id.starts_with("node-")) {
      std::erase(down_, id.back() - '0');
      if (command.value == Value{false}) down_.push_back(id.back() - '0');
      has_had_fault_ = true;
    }
    if (is_listed(id, "drop,delay,duplicate")) has_had_fault_ = true;
    // A tap on the mode that is already chosen changes nothing.
    const std::string mode{session().find("replication")->chosen()};
    const bool is_new_mode = std::exchange(mode_, mode) != mode;
    const bool is_setting = is_new_mode || is_listed(id, "conflicts,w,write-to-all");
    const auto& model = play::model_of<ReplicationTopologyComparison>(session());
    if (is_in_trial()) {
      down_.clear();
      for (const NodeId node : World::all) {
        if (!model.is_up(node)) down_.push_back(static_cast<int>(node) + 1);
      }
    } else if (is_setting || is_listed(id, "reset,clear-run")) {
      deposited_ = {};
      down_.clear();
      has_had_fault_ = false;
    }
  }

  bool accepts_deposit(int node) const {
    if (highlighted() == 2) return std::count(down_.begin(), down_.end(), node) == 0;
    const std::vector<int>& leaders = panels_[highlighted()].leaders;
    return std::count(leaders.begin(), leaders.end(), node) > 0;
  }

  // A tick overlaps one of the token's upper corners, and nothing else on a token is orange.
  bool has_tick(const Box& token) {
    for (const float angle : {-0.95f, -0.79f, -0.62f, 0.62f, 0.79f, 0.95f}) {
      const float reach = 0.45f * token.width;
      const ImVec2 at{token.center().x + reach * std::sin(angle),
                      token.center().y - reach * std::cos(angle)};
      if (color_at(at) == piece_fill(cast::Color::write)) return true;
    }
    return false;
  }

  // An envelope may be passing over part of it.
  bool is_gold(const Box& token) {
    const Box face = token.inset_by(0.1f * token.width);
    const std::array points{face.left_middle(), face.right_middle(), face.bottom_middle(),
                            face.top_middle()};
    return std::any_of(points.begin(), points.end(),
                       [&](ImVec2 at) { return color_at(at) == piece_fill(cast::Color::lead); });
  }

  // Tokens are drawn in order. A small one shows only its number.
  void read_token(const Canvas::OccupiedArea& text, SeenPanel& panel) {
    const std::vector<int> numbers = play::whole_numbers_in(text.words);
    if (numbers.at(0) % 100 == 0) panel.balances.push_back(numbers[0]);
    if (panel.last_token.contains(text.piece.center())) return;
    panel.last_token = text.piece;
    ++panel.tokens;
    if (is_gold(text.piece)) panel.leaders.push_back(panel.tokens);
    panel.ticks += has_tick(text.piece);
  }

  // A red label gives what is missing first. Any other amount is the total.
  void read_foot(const Canvas::OccupiedArea& text, SeenPanel& panel) {
    panel.says_no_ack |= text.words == texts::fate_unanswered.view();
    panel.says_diverged |=
        text.words == texts::sum_differs.view() || text.words == texts::sum_differs_short.view();
    panel.has_two_versions |= text.words == texts::fate_conflict.view();
    std::vector<int> amounts = play::whole_numbers_in(text.words);
    if (text.words.find('$') == std::string::npos) return;
    if (play::HasSentence(texts::all_hold).match(text.words) ||
        play::HasSentence(texts::balance_range).match(text.words)) {
      panel.balances = amounts;
      panel.has_only_range = true;
      return;
    }
    // A bare amount is one of two versions, on a node or on a chip that keeps it.
    panel.has_two_versions |= play::HasSentence(texts::either_balance).match(text.words);
    panel.has_two_versions |= text.words == dollars_text(amounts[0]);
    if (is_written_on(text.box, cast::Color::bad)) {
      panel.stated_loss = amounts[0];
      amounts.erase(amounts.begin());
    }
    if (!amounts.empty()) panel.stated_total = amounts[0];
  }

  void read_panels() {
    panels_ = {};
    float scorecard_top = size_.y;
    for (const Canvas::OccupiedArea& text : drawn()) {
      if (text.words == texts::score_write_latency.view()) scorecard_top = text.box.y;
      if (text.words.empty() || text.box.y >= scorecard_top) continue;
      SeenPanel& panel = panels_.at(static_cast<std::size_t>(3 * text.box.center().x / size_.x));
      if (text.piece.width > 0 && std::abs(text.piece.width - text.piece.height) < 0.01f) {
        read_token(text, panel);
      } else if (text.box.y > size_.y / 3 ||
                 (text.piece.width > 0 && text.words.starts_with('$'))) {
        read_foot(text, panel);
      }
    }
  }

  void audit_panel(const SeenPanel& panel, int deposited) const {
    for (const int balance : panel.balances) REQUIRE(balance <= deposited);
    if (panel.has_two_versions) return;
    REQUIRE(panel.stated_total.value_or(deposited) == deposited);
    if (session().model().moving() || deposited == 0) return;
    if (!panel.has_only_range) REQUIRE(panel.balances.size() == 5 - down_.size());
    if (panel.says_no_ack) REQUIRE(panel.ticks == 0);
    if (panel.says_diverged) {
      REQUIRE(std::ranges::min(panel.balances) < std::ranges::max(panel.balances));
      return;
    }
    // A Multi-Leader replica falls behind while its leader is down.
    if (&panel == &panels_[1] && panel.leaders.size() < 2) {
      if (panel.leaders.empty()) return;
      if (panel.has_only_range) {
        REQUIRE(panel.balances.front() <= deposited - panel.stated_loss);
        REQUIRE(panel.balances.back() >= deposited - panel.stated_loss);
        return;
      }
      const int leaders_balance = panel.leaders[0] == 1 ? panel.balances[0] : panel.balances.back();
      REQUIRE(leaders_balance == deposited - panel.stated_loss);
      return;
    }
    for (const int balance : panel.balances) REQUIRE(balance == deposited - panel.stated_loss);
  }

  void audit_status_line() const {
    const PerPanel lost = losses();
    if (says(texts::leaders_overlapped)) REQUIRE(lost[1] > 0);
    if (says(texts::lost_for_good)) REQUIRE(lost[0] > 0);
    if (says(texts::conflict_lost)) REQUIRE(lost[1] + lost[2] > 0);
  }

  void audit() {
    if (is_in_trial()) return;
    read_panels();
    for (std::size_t i = 0; i < panels_.size(); ++i) {
      INFO("panel " << i + 1);
      audit_panel(panels_[i], deposited_[i]);
    }
    if (session().model().moving()) return;
    audit_status_line();
    if (session().find("write-to-all")->value() == Value{false})
      REQUIRE(panels_[2].ticks <= session().find("w")->number());
    if (has_had_fault_) return;
    // Without a fault, only a conflict can cost money.
    REQUIRE(losses()[0] == 0);
    if (session().find("conflicts")->chosen() == "merge") REQUIRE(losses() == PerPanel{});
  }

  ImVec2 size_;
  std::array<SeenPanel, 3> panels_;
  PerPanel deposited_{};
  std::vector<int> down_;
  std::string mode_{session().find("replication")->chosen()};
  bool has_had_fault_ = false;
};

}  // namespace

TEST_CASE("Balances equal the deposits minus the stated losses, whatever is pressed",
          "[replication-topology-comparison][figure]") {
  std::uint32_t seeds = MICROSIMS_SANITIZED ? 2 : 24;
  if (const char* asked = std::getenv("RANDOM_STORIES"))
    seeds = static_cast<std::uint32_t>(std::stoul(asked));
  constexpr std::array policies{"last-write-wins", "merge", "ask"};
  for (std::uint32_t seed = 1; seed <= seeds; ++seed) {
    DYNAMIC_SECTION("seed " << seed) {
      AuditedFigure figure{phrase({"?seed=", seed, "&conflicts=", policies[seed % 3]}),
                           seed % 2 == 0 ? play::laptop_figure : play::phone_figure};
      figure.controls.insert(figure.controls.end(), {"write-all", "concurrent-all", "node-1"});
      if (seed % 4 == 0)
        figure.controls.insert(figure.controls.end(), {"reset", "replication", "w", "conflicts"});
      figure.play_at_random(seed, 30);
    }
  }
}

TEST_CASE("Two quick comparisons cost Multi-Leader a deposit, and the status line says why",
          "[replication-topology-comparison][figure]") {
  AuditedFigure figure{"?topology=multi-leader", play::phone_figure};
  figure.use("write-all");
  figure.wait(0.25);
  figure.use("write-all");
  figure.settle();
  CHECK(figure.balances() == PerPanel{200, 100, 200});
  CHECK(figure.says(texts::leaders_overlapped));
}

TEST_CASE("Leaderless gets its three ticks with any two nodes down",
          "[replication-topology-comparison][figure]") {
  for (int first = 1; first <= 5; ++first) {
    for (int second = 1; second < first; ++second) {
      AuditedFigure figure;
      figure.use(phrase({"node-", first, "=false,node-", second, "=false,write-all"}));
      figure.wait(play::long_enough);
      CHECK(figure.panel(Topology::leaderless).ticks == 3);
      CHECK_FALSE(figure.panel(Topology::leaderless).says_no_ack);
    }
  }
}

TEST_CASE("Concurrent writes have two clients in two colors in each panel",
          "[replication-topology-comparison][figure]") {
  AuditedFigure figure{"?conflicts=merge"};
  std::vector<Box> lone_clients;
  for (const Canvas::OccupiedArea& text : figure.drawn()) {
    if (text.words == texts::client.view()) lone_clients.push_back(text.piece);
  }
  REQUIRE(lone_clients.size() == 3);
  figure.use("concurrent-all");
  figure.wait(play::long_enough);
  for (const Box& place : lone_clients) {
    const float under_names = place.bottom() + 1;
    CHECK(figure.color_at({place.x, under_names}) == piece_fill(cast::Color::write));
    CHECK(figure.color_at({place.right(), under_names}) == piece_fill(cast::Color::conflict));
  }
}

TEST_CASE("A panel whose nodes lack different amounts names none of them",
          "[replication-topology-comparison]") {
  AuditedFigure figure;
  for (const char* move :
       {"concurrent-all", "node-1=false", "write-all", "node-3=false,write-all"}) {
    figure.use(move);
    figure.settle();
  }
  CHECK(figure.panel(Topology::multi_leader).says_diverged);
}
