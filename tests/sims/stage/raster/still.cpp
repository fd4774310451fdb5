#include "stage/raster/still.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "../../play.hpp"
#include "../draw/post.hpp"

using namespace microsims;

TEST_CASE("A still picture has title, sentence and settings, and grows by what is open",
          "[still]") {
  const auto still = [](const Sim& sim, std::string_view link) {
    return render_still(*play::open(sim, link), {.scene_height = 200});
  };
  const Bitmap plain = still(post, "");
  const auto first_other_row = [&](const Bitmap& other) {
    REQUIRE(other.height == plain.height);
    const auto at = std::mismatch(plain.pixels.begin(), plain.pixels.end(), other.pixels.begin());
    return static_cast<int>(at.first - plain.pixels.begin()) / plain.width;
  };
  Sim renamed = post;
  renamed.title = "Mail";
  CHECK(first_other_row(still(renamed, "")) < 28);
  const int sentence = first_other_row(still(post, "?do=send@0")),
            settings = first_other_row(still(post, "?lanes=4"));
  CHECK((sentence >= 28 && sentence < 76));
  CHECK((settings >= 276 && settings < plain.height));
  CHECK(first_other_row(still(post, "?express=true")) == plain.height);  // Experiments is closed
  CHECK(still(post, "?question=price").height > plain.height + 100);
  CHECK(still(post, "?diagram=true").height == plain.height + 240);
}

TEST_CASE("A printed figure lists a hidden setting only once it has changed", "[still]") {
  Sim figure = post;
  figure.is_specified = true;
  const auto height = [&](std::string_view link) {
    return still_height(*play::open(figure, link), {.fills_frame = true});
  };
  CHECK(height("") > 600);
  CHECK(height("?lanes=4") > height(""));
}
