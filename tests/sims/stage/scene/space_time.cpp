#include "stage/scene/space_time.hpp"

#include <catch2/catch_test_macros.hpp>
#include <cmath>

#include "../draw/paper.hpp"
#include "../draw/post.hpp"
#include "stage/draw/shapes.hpp"
#include "stage/scene/message_lines.hpp"

using namespace microsims;

namespace {

constexpr Box box{0, 0, 500, 300};

// How often these exact words appear in the diagram.
std::ptrdiff_t times_drawn(Paper& paper, const Session& session, std::string_view words) {
  Canvas canvas = paper.canvas();
  draw_space_time(canvas, session, box);
  return std::ranges::count(canvas.occupied_areas(), words, &Canvas::OccupiedArea::words);
}

// The same letters, declared as heartbeats.
struct HeartbeatPost : Post {
  using Post::Post;
  std::vector<MessageKind> message_kinds() const override { return {{"heartbeat", "Heartbeat"}}; }
};

// Three lanes, 100 px apart, and an axis with 100 px to a second.
struct Plotted {
  SpaceTime view{.window = {0s, 4s},
                 .plot = {0, 0, 400, 300},
                 .scales = {{0s, 4s, 0, 400}},
                 .lanes = {0, 1, 2}};

  MessageLine add(const Message& message, Milliseconds now) {
    view.window.messages.push_back({&message, RankedMessage::Rank::notable});
    return message_lines(view, now).back();
  }
};

std::unique_ptr<Session> played(int letters) {
  auto session = std::make_unique<Session>(post, 1u);
  for (int i = 0; i < letters; ++i) {
    REQUIRE_FALSE(session->press("send"));
    REQUIRE_FALSE(session->advance(1));
  }
  return session;
}

}  // namespace

TEST_CASE("Lanes stand below each other within the plot, in their order", "[space-time]") {
  Paper paper;
  const auto session = played(1);
  const SpaceTime view = lay_out_space_time(paper.canvas(), *session, box);
  REQUIRE(view.lanes.size() == 3);
  CHECK(view.left_out.empty());
  CHECK(*view.y(0) < *view.y(1));
  CHECK(*view.y(1) < *view.y(2));
  CHECK(*view.y(0) > view.plot.y);
  CHECK(*view.y(2) < view.plot.bottom());
  CHECK_FALSE(view.y(3));
  CHECK(view.plot.right() <= box.right());
  CHECK(view.axis_y < box.bottom());
}

TEST_CASE("The window holds the latest messages and follows the timeline", "[space-time]") {
  CHECK(message_window(*played(2), 400).from == 0ms);
  const auto session = played(40);
  CHECK(message_window(*session, 900).from == 16s);
  const MessageWindow narrow = message_window(*session, 350);
  CHECK(narrow.from == 26s);
  CHECK(narrow.to >= 40s);
  REQUIRE_FALSE(session->seek(3.5));
  const MessageWindow rewound = message_window(*session, 400);
  CHECK(rewound.from == 0ms);
  CHECK(rewound.to > 3500ms);
}

TEST_CASE("A message's line shows how far it has come", "[space-time]") {
  Message message{.number = 1, .from = 0, .to = 2, .sent = 0s, .due = 1s};
  CHECK(Plotted{}.add(message, 500ms).progress == 0.5f);
  SECTION("one that is held doesn't seem to have arrived") {
    const MessageLine line = Plotted{}.add(message, 3s);
    CHECK(line.progress == 0.25f);
    CHECK(line.to.x > 300);
  }
  SECTION("one that was delivered late ends when it arrived") {
    message.fate = Delivery::arrived;
    message.ended = 2s;
    CHECK(Plotted{}.add(message, 500ms).progress == 0.5f);
    CHECK(Plotted{}.add(message, 3s).at(1).x == 200);
  }
  SECTION("one that was lost at once still points at its receiver") {
    message.fate = Delivery::lost;
    const MessageLine line = Plotted{}.add(message, 3s);
    CHECK(line.progress == 0.25f);
    CHECK(line.to.y == 250);
  }
}

TEST_CASE("A fan-out's arrows don't run through each other's heads", "[space-time]") {
  const Message near{.number = 1, .from = 0, .to = 1, .due = 1s};
  const Message far{.number = 2, .from = 0, .to = 2, .due = 2s};
  Plotted plot;
  const ImVec2 head = plot.add(near, 500ms).to;
  CHECK(head.x - plot.add(far, 500ms).at(0.5f).x > 20);
}

TEST_CASE("The window reaches a move long after the last message, and skips the wait",
          "[space-time]") {
  Paper paper;
  Session session{post, 1};
  REQUIRE_FALSE(session.press("send-far"));
  REQUIRE_FALSE(session.advance(35));
  REQUIRE_FALSE(session.set("lanes", 4.0));
  const SpaceTime view = lay_out_space_time(paper.canvas(), session, box);
  CHECK(view.x(35s) < view.plot.right());
  CHECK(view.x(1s) - view.x(0s) > 100);
  REQUIRE_FALSE(session.set("express", true));  // only an experiment's parameter
  CHECK(times_drawn(paper, session,
                    fill(stage_texts::latest_moves, {{"moves", "Send Far · Lanes: 4"}})) == 1);
}

TEST_CASE("Of many lanes, only those in the latest messages are shown", "[space-time]") {
  Paper paper;
  Session session{post, 1};
  REQUIRE_FALSE(session.set("lanes", 2000.0));
  const SpaceTime quiet = lay_out_space_time(paper.canvas(), session, box);
  REQUIRE(quiet.lanes.size() == 10);
  CHECK(quiet.left_out == fill(stage_texts::some_lanes, {{"shown", 10}, {"all", 2000}}));

  REQUIRE_FALSE(session.press("send-far"));
  REQUIRE_FALSE(session.advance(0.5));
  CHECK(lay_out_space_time(paper.canvas(), session, box).lanes == std::vector<int>{1998, 1999});
}

TEST_CASE("The window stays on the last exchange long after it has ended", "[space-time]") {
  Session session{post, 1};
  REQUIRE_FALSE(session.press("send-far"));
  REQUIRE_FALSE(session.advance(35));
  const MessageWindow window = message_window(session, 400);
  CHECK(window.from == 0ms);
  CHECK(window.to < 5s);
}

TEST_CASE("A run without messages says so", "[space-time]") {
  Paper paper;
  CHECK(times_drawn(paper, *played(0), stage_texts::no_messages_yet) == 1);
  CHECK(times_drawn(paper, *played(1), stage_texts::no_messages_yet) == 0);
}

TEST_CASE("A message type that was sent is in the legend and beside its line", "[space-time]") {
  Paper paper;
  CHECK(times_drawn(paper, *played(1), "Letter") == 2);
  CHECK(times_drawn(paper, *played(1), "Answer") == 0);
}

TEST_CASE("The legend explains the cross once a message has been lost", "[space-time]") {
  Record record;
  const MessageNumber number = record.send({});
  const auto is_explained = [&] {
    Paper paper;
    const Canvas canvas = paper.canvas();
    draw_message_legend(canvas, box, message_styles(canvas.theme(), Post{1}, record));
    return std::ranges::count(canvas.occupied_areas(), stage_texts::lost_legend.view(),
                              &Canvas::OccupiedArea::words) > 0;
  };
  CHECK_FALSE(is_explained());
  record.end(number, Delivery::lost, 1ms);
  CHECK(is_explained());
}

TEST_CASE("Heartbeats are folded once there is something else to show", "[space-time]") {
  const Sim sim = sim_of<HeartbeatPost, PostView>(
      {.id = "heartbeats", .title = "Heartbeats", .narrator = play::narrator_of<HeartbeatPost>});
  Session session{sim, 1};
  REQUIRE_FALSE(session.press("send"));
  REQUIRE_FALSE(session.advance(1));
  Paper paper;
  const auto is_folded = [&] {
    const SpaceTime view = lay_out_space_time(paper.canvas(), session, box);
    return message_lines(view, session.timeline().now()).back().is_folded;
  };
  CHECK_FALSE(is_folded());
  REQUIRE_FALSE(session.press("send"));
  REQUIRE_FALSE(session.set("drop", std::string{"m2"}));
  REQUIRE_FALSE(session.press("send"));
  REQUIRE_FALSE(session.advance(1));
  CHECK(is_folded());
  CHECK(times_drawn(paper, session, "Drop: Heartbeat") == 1);
  const int folded_vertices = paper.vertices();
  const Box legend = lay_out_space_time(paper.canvas(), session, box).legend;
  paper.pointer.move(legend.center());
  paper.pointer.begin_frame();
  times_drawn(paper, session, "");
  CHECK(paper.vertices() != folded_vertices);
}

TEST_CASE("Below the lanes stand round values of the run's own clock", "[space-time]") {
  Record record;
  auto ticks = time_axis_ticks(record, {0ms, 2000ms, 0, 400});
  REQUIRE(ticks.size() == 5);
  CHECK(ticks[1].words == "0.5\u00a0s");
  CHECK(ticks[1].x == 100);
  // In slow motion, and then in time-lapse.
  record.add_clock_segment({.at = 0ms, .rate = 0.02});
  ticks = time_axis_ticks(record, {0ms, 2000ms, 0, 400});
  REQUIRE(ticks.size() == 5);
  CHECK(ticks[1].words == "10\u00a0ms");
  CHECK(ticks[1].x == 100);
  record.add_clock_segment({.at = 1000ms, .shown = 20, .rate = 5});
  ticks = time_axis_ticks(record, {0ms, 2000ms, 0, 400});
  for (std::size_t i = 1; i < ticks.size(); ++i) CHECK(ticks[i].x - ticks[i - 1].x >= 50);
  REQUIRE(ticks.size() >= 4);
  CHECK(ticks[1].words == "10\u00a0ms");
  CHECK(ticks.back().words == "4,000\u00a0ms");
}

TEST_CASE("What a message did is told by the run's own clock", "[space-time]") {
  Paper paper;
  Session session{post, Post::slow};
  REQUIRE_FALSE(session.press("send"));
  REQUIRE_FALSE(session.advance(2));
  const SpaceTime view = lay_out_space_time(paper.canvas(), session, box);
  paper.pointer.move(message_lines(view, session.timeline().now())[0].at(0.5f));
  paper.pointer.begin_frame();
  Canvas canvas = paper.canvas();
  draw_space_time(canvas, session, box);
  CHECK(paper.pointer.tip == "m1, Letter from Client to Node 1\narrived at 20\u00a0ms");
}

TEST_CASE("The distance to a line is that to its nearest point", "[space-time]") {
  CHECK(distance({5, 3}, {0, 0}, {10, 0}) == 3);
  CHECK(distance({-3, 4}, {0, 0}, {10, 0}) == 5);
  CHECK(distance({2, 2}, {2, 2}, {2, 2}) == 0);
}

TEST_CASE("Pointing at a line names and lights its message; a click chooses one under way",
          "[space-time]") {
  Paper paper;
  Session session{post, 1};
  REQUIRE_FALSE(session.press("send"));
  REQUIRE_FALSE(session.advance(0.5));
  const SpaceTime view = lay_out_space_time(paper.canvas(), session, box);
  const ImVec2 middle = message_lines(view, 500ms)[0].at(0.25f);
  std::string tip;
  paper.click(middle, [&](Canvas& canvas) {
    draw_space_time(canvas, session, box);
    if (!paper.pointer.tip.empty()) tip = paper.pointer.tip;
  });
  CHECK(tip.starts_with("m1, Letter from Client to Node 1"));
  CHECK(paper.message_highlight.current == 1);
  CHECK(paper.message_highlight.menu_message == 1);

  REQUIRE_FALSE(session.advance(1));
  Paper later;
  later.click(middle, [&](Canvas& canvas) { draw_space_time(canvas, session, box); });
  CHECK(later.message_highlight.menu_message == 0);
}

TEST_CASE("Dashes tell apart the types of one color that were actually sent", "[space-time]") {
  struct ThreeKinds : Post {
    using Post::Post;
    std::vector<MessageKind> message_kinds() const override {
      return {{"first", "First"}, {"unused", "Unused"}, {"last", "Last"}};
    }
  };
  Record record;
  record.send({.kind = 0});
  record.send({.kind = 2});
  Paper paper;
  const auto styles = message_styles(paper.canvas().theme(), ThreeKinds{1}, record);
  CHECK_FALSE(styles[0].is_dashed);
  CHECK(styles[2].is_dashed);
}
