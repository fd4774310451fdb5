// How the wall clock drives a run: reading time and time scale.

#include "stage/timeline/pacer.hpp"

#include <catch2/catch_approx.hpp>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <map>

#include "../../play.hpp"
#include "stage/narration/presenter.hpp"
#include "stage/scene/page_json.hpp"
#include "stage/session/link.hpp"

using namespace microsims;
using Catch::Approx;
using Catch::Matchers::ContainsSubstring;

namespace {

// A parcel is packed for 0.2 s, travels for 10 s, and is then weighed.
class Parcel : public ModelOf<Parcel> {
 public:
  explicit Parcel(std::uint64_t) { declare(); }
  Milliseconds busy_for() const override { return left_; }
  void state(Json& json) const override { json.member("left", left_.count()); }
  std::string describe() const { return "A parcel."; }
  StatusLine status_line() const {
    if (left_ > 10s) return {.news = "It is packed."};
    if (left_ > 0s) return {.news = phrase({left_.count(), " ms left."})};
    return {.words = "Press Send.", .control = "send"};
  }
  double time_scale() const override { return express_ && left_ <= 10s ? 5 : 1; }

 protected:
  void declare() override {
    controls_.toggle("express", "Express", express_);
    controls_.button("send", "Send", [this] {
      left_ = 10200ms;
      sent_ = true;
    });
  }
  void simulate(Milliseconds time) override { left_ -= time; }

 private:
  bool express_ = false, sent_ = false;
  Milliseconds left_ = 0ms;
};

const Sim parcel = play::sim_of_model<Parcel>("parcel");

// For how many wall-clock seconds each sentence stands.
std::map<std::string, double> seconds_by_sentence(Session& session, double frame) {
  std::map<std::string, double> seconds;
  while (session.running()) {
    seconds[play::without_numbers(Presenter{session}.status_line().text())] += frame;
    session.tick(frame);
  }
  return seconds;
}

}  // namespace

TEST_CASE("A short phase is slowed until its sentence is read, and a count is one sentence",
          "[pacer]") {
  for (const double frame : {0.004, 1.0 / 60, 0.1}) {
    Session session{parcel, 1};
    play::press(session, "send");
    auto seconds = seconds_by_sentence(session, frame);
    CHECK(seconds["It is packed"] == Approx(1.2 + 3 * 0.2).margin(0.12));
    CHECK(seconds[" ms left"] == Approx(10).margin(0.12));
    CHECK(session.timeline().now() == 10200ms);

    // The same when it plays again.
    session.timeline().go_to(session.timeline().beginning());
    session.playback().resume();
    CHECK(seconds_by_sentence(session, frame)["It is packed"] >= 1.7);
  }
}

TEST_CASE("A hint is identified by its id, or else by its text without numbers", "[pacer]") {
  CHECK(id_of(StatusLine{.news = "1 row moves.", .id = "moving"}) ==
        id_of(StatusLine{.news = "2 rows move.", .id = "moving"}));
  CHECK(id_of(StatusLine{.news = "Waiting.", .id = "first"}) !=
        id_of(StatusLine{.news = "Waiting.", .id = "second"}));
  CHECK(id_of(StatusLine{.news = "9.5 ms left."}) == id_of(StatusLine{.news = "1,200 ms left."}));
  CHECK(id_of(StatusLine{.news = "1 row moves."}) != id_of(StatusLine{.news = "2 rows move."}));
}

TEST_CASE("Time scale and speed shorten the wall clock's time, and not the run", "[pacer]") {
  Session session{parcel, 1};
  play::set(session, "express", "true");
  play::press(session, "send");
  CHECK(seconds_by_sentence(session, 0.01)[" ms left"] == Approx(2).margin(0.05));
  CHECK(session.timeline().now() == 10200ms);
}
