#include "stage/cast/layout.hpp"

#include <catch2/catch_test_macros.hpp>

using namespace microsims;
using namespace microsims::cast;

namespace {

bool is_at(Point point, float x, float y) {
  return (point - Point{x, y}).length() < 0.01f;
}

}  // namespace

TEST_CASE("Cutting a box leaves the rest", "[cast]") {
  Box box{0, 0, 100, 60};
  CHECK(is_at(cut_top(box, 10).center(), 50, 5));
  CHECK(is_at(cut_bottom(box, 20).center(), 50, 50));
  CHECK(is_at(cut_left(box, 30).center(), 15, 25));
  CHECK(is_at(cut_right(box, 40).center(), 80, 25));
  CHECK((is_at(box.top_left(), 30, 10) && is_at(box.bottom_right(), 60, 40)));
}

TEST_CASE("Rows, columns and rings are centered", "[cast]") {
  CHECK(is_at(row(4, {100, 7}, 20)[3], 130, 7));
  CHECK(is_at(column(3, {7, 100}, 20)[0], 7, 80));
  const std::vector<Point> places = ring(4, {50, 50}, 10);
  CHECK((is_at(places[0], 50, 40) && is_at(places[1], 60, 50)));
}

TEST_CASE("A route is measured along its legs", "[cast]") {
  const Route route = via_height({0, 0}, {60, 40}, 10);
  CHECK(route.length() == 100);
  CHECK(is_at(route.at(0.4f), 30, 10));
  CHECK(is_at(route.reversed().at(0.1f), 60, 30));
  const Route trimmed = route.trimmed(20, 10);
  CHECK((is_at(trimmed.at(0), 10, 10) && is_at(trimmed.at(1), 60, 30)));
  CHECK(route.trimmed(70, 70).length() == 0);
  CHECK((is_at(route.rounded(5).at(1), 60, 40) && route.rounded(5).length() < 100));
}
