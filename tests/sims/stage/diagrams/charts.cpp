#include "stage/diagrams/charts.hpp"

#include <catch2/catch_test_macros.hpp>

#include "../draw/paper.hpp"
#include "stage/diagrams/colors.hpp"

using namespace microsims;

namespace {

BarChart three_bars() {
  const Hue& hue = light_theme().blue;
  return {.bars = {{"a", 1, hue}, {"b", 2, hue, true}, {"c", 4, hue}}};
}

constexpr Box box{0, 0, 300, 200};

// The tooltip at a place.
std::string pointed(const BarChart& chart, ImVec2 at) {
  Paper paper;
  paper.pointer.move(at);
  paper.pointer.begin_frame();
  draw_bar_chart(paper.canvas(), box, chart);
  return paper.pointer.tip;
}

}  // namespace

TEST_CASE("Pointing at a bar tells its label and value, or its own words", "[charts]") {
  BarChart chart = three_bars();
  CHECK(pointed(chart, {150, 100}) == "b: 2");
  CHECK(pointed(chart, {290, 100}) == "c: 4");
  CHECK(pointed(chart, {150, 300}).empty());
  chart.bars[1].tip = "the second";
  CHECK(pointed(chart, {150, 100}) == "the second");
}

TEST_CASE("Expected values and a level add to what is drawn", "[charts]") {
  Paper paper;
  draw_bar_chart(paper.canvas(), box, three_bars());
  const int plain = paper.vertices();
  CHECK(plain > 0);
  BarChart chart = three_bars();
  chart.bars[0].expected = 3;
  draw_bar_chart(paper.canvas(), box, chart);
  CHECK(paper.vertices() > plain);
  chart = three_bars();
  chart.level = Level{3, "even: 3", light_theme().text_soft};
  draw_bar_chart(paper.canvas(), box, chart);
  CHECK(paper.vertices() > plain);
}

TEST_CASE("Rows tell what a bar says, and the highest fills its row", "[charts]") {
  std::vector<Bar> bars = three_bars().bars;
  bars[2].tip = "the third";
  Paper paper;
  paper.pointer.move({150, 60});
  paper.pointer.begin_frame();
  draw_bar_rows(paper.canvas(), {0, 0, 300, 78}, bars);
  CHECK(paper.pointer.tip == "the third");
  const int rows = paper.vertices();
  bars.pop_back();
  draw_bar_rows(paper.canvas(), {0, 0, 300, 78}, bars);
  CHECK(paper.vertices() < rows);
}

TEST_CASE("A chart without bars draws no more than its axis", "[charts]") {
  Paper paper;
  draw_bar_chart(paper.canvas(), box, {});
  CHECK(paper.vertices() < 20);
}

TEST_CASE("A curve has the points of its function from end to end", "[charts]") {
  const auto points = curve(1, 3, 4, [](double x) { return 2 * x; });
  REQUIRE(points.size() == 5);
  CHECK(points.front().x == 1);
  CHECK(points[1].x == 1.5f);
  CHECK(points.back().x == 3);
  CHECK(points.back().y == 6);
}

TEST_CASE("Points stand one step apart, as high as their values", "[charts]") {
  const auto points = points_of(std::vector<int>{3, 5}, 100, 2, 0.5f);
  REQUIRE(points.size() == 2);
  CHECK(points[0].x == 2);
  CHECK(points[0].y == 300);
  CHECK(points[1].x == 2.5f);
  CHECK(points[1].y == 500);
}

TEST_CASE("Steps closer to each other than their line is wide make it no wider", "[charts]") {
  const Hue& hue = light_theme().teal;
  const auto width_of = [&](const std::vector<ImVec2>& points) {
    Paper paper;
    draw_line_chart(paper.canvas(), box, {{{"", points, hue}}, 100, 5, "x", "y"});
    return paper.extent(stroke_color(light_theme(), hue)).width;
  };
  const float upright = width_of({{50, 0}, {50, 5}});
  for (const float apart : {0.f, 0.01f, 0.1f, 0.3f}) {
    std::vector<ImVec2> steps;
    for (int i = 0; i < 5; ++i) {
      const float x = 50 + apart * static_cast<float>(i);
      steps.push_back({x, static_cast<float>(i)});
      steps.push_back({x, static_cast<float>(i + 1)});
    }
    CHECK(width_of(steps) < upright + 0.1f + 14 * apart);
  }
}

TEST_CASE("No label of a bar runs into another, and no name is left out", "[charts]") {
  const Hue& hue = light_theme().blue;
  constexpr std::size_t count = 7;
  for (std::size_t strong = 0; strong < count; ++strong) {
    // Each label by itself, to see where it is.
    const auto label_at = [&](std::size_t which, const char* name) {
      BarChart chart;
      for (std::size_t i = 0; i < count; ++i) {
        chart.bars.push_back({name, 1, hue, i == strong});
        chart.bars.back().value_label = " ";
      }
      Paper all, without;
      draw_bar_chart(all.canvas(), box, chart);
      for (char& letter : chart.bars[which].label) letter = ' ';
      chart.bars[which].label.front() = name[0];
      draw_bar_chart(without.canvas(), box, chart);
      return all.vertices() - without.vertices();
    };
    for (std::size_t i = 0; i < count; ++i) {
      INFO("strong " << strong << ", label " << i);
      CHECK(label_at(i, "splits") > 0);
      const bool near = i != strong && std::max(i, strong) - std::min(i, strong) < 2;
      if (near) CHECK(label_at(i, "100000") == 0);
    }
  }
}
