// Draws the whole cast into one picture, for CONTRIBUTING.md, and reports how long a frame of it takes.
//
//   cmake --build --preset native --target cast-sheet && build/native/sims/cast-sheet docs/cast.png

#include <chrono>
#include <cstdio>

#include "png.hpp"
#include "stage/cast/cast.hpp"
#include "stage/raster/rasterizer.hpp"

namespace {

using namespace microsims;
using namespace cast;

// Gives the chips and the stepper something to operate.
class Controlled : public ModelOf<Controlled> {
 public:
  Controlled() { declare(); }
  Milliseconds busy_for() const override { return 0ms; }
  void state(Json&) const override {}

 protected:
  void declare() override {
    controls_.button("act", "", [] {});
    controls_.button("invited", "", [] {});
    controls_.slider("count", "", count_, {1, 5, 1});
  }
  void simulate(Milliseconds) override {}

 private:
  int count_ = 3;
};

void draw_servers_and_people(Board& board) {
  const std::vector<Server> servers = {
      {.at = {}, .detail = "v1"},
      {.at = {}, .detail = "term 2", .color = Color::lead, .has_crown = true},
      {.at = {}, .detail = "v2", .color = Color::write, .glows = true},
      {.at = {}, .health = Health::behind},
      {.at = {}, .color = Color::bad, .health = Health::blocked},
      {.at = {}, .health = Health::frozen},
      {.at = {}, .color = Color::bad, .health = Health::overloaded}};
  const char* captions[] = {"Server",  "Leader", "Written",   "Behind",
                            "Blocked", "Frozen", "Overloaded"};
  const Seats seats = row(7, {490, 100}, 140);
  for (int i = 0; i < 7; ++i) {
    Server server = servers[i];
    server.at = seats[i];
    server.radius = 54;
    server.number = number_text(i + 1);
    server.name = "Node " + server.number;
    server.value = "$4";
    draw_server(board, server);
    draw_note(board, seats[i] + Point{0, 96}, captions[i]);
  }

  const char* moods[] = {"Ann, calm", "Ben, waiting", "Cleo, pleased", "Dev, wronged"};
  for (int i = 0; i < 4; ++i) {
    const Point feet = row(4, {290, 510}, 140)[i];
    draw_person(board, {static_cast<Who>(i), feet, 215, static_cast<Mood>(i)});
    draw_note(board, feet + Point{0, 34}, moods[i]);
  }
  draw_bubble(board, {470, 254}, "Where's my $100?", {496, 292});
  draw_client(board, {100, 254}, "Client");

  draw_server(board, {.at = {670, 330},
                      .radius = 54,
                      .number = "8",
                      .health = Health::down,
                      .chips = {{{"Restart", {{"act", {}}}}}}});
  draw_note(board, {670, 544}, "Down, with a chip");
  std::vector<Color> members(240, Color::idle);
  for (std::size_t i = 0; i < members.size(); ++i) {
    if (i * i % 7 < 2) members[i] = i % 29 == 0 ? Color::down : Color::good;
  }
  draw_crowd(board, {780, 260, 210, 250}, members);
  draw_note(board, {885, 544}, "Crowd");
}

void draw_things(Board& board) {
  draw_idle_wire(board, {{20, 40}, {220, 40}});
  draw_wire(board, {{20, 90}, {220, 90}}, Color::write);
  draw_link(board, {.route = {{20, 140}, {220, 140}}, .is_cut = true});
  draw_note(board, {120, 190}, "Wires and a cut link");
  draw_waiting_envelope(board, {.at = {320, 50}, .label = "$5", .drop = {{"act", {}}}});
  draw_flying_envelope(board, {320, 130}, "", Color::read);
  draw_dropped_envelope(board, {410, 130}, "Commit");
  draw_note(board, {370, 190}, "Envelopes");
  draw_chip(board, {560, 44}, {"Write $5", {{"invited", {}}}, Color::write});
  draw_stepper(board, {570, 136}, "count", Color::read, 60);
  board.text({570, 136}, "R = 3");
  draw_note(board, {570, 190}, "Chip and stepper");
  draw_stamp(board, {770, 50}, "Sold twice");
  draw_stamp(board, {920, 50}, "Kept", Color::good);
  draw_label(board, {840, 130}, "Never stepped down", Color::lead);
  draw_note(board, {840, 190}, "Stamps and a label");

  draw_paper(board, {.top = {80, 250}, .width = 120, .title = "Receipt", .value = "$4"});
  draw_paper(board, {Paper::Kind::ticket, {220, 250}, 120, "Ticket", {}, "14C"});
  draw_paper(board,
             {Paper::Kind::invoice, {370, 250}, 140, "Invoice", {{"Tea", "$2", true}}, "$10"});
  draw_log(board, {{550, 240},
                   160,
                   "Log",
                   {{"x = 4", Color::good, Icon::check}, {"x = 9", Color::bad, Icon::cross}}});
  draw_padlock(board, {700, 290}, 48, Color::good, false, "33");
  draw_padlock(board, {790, 290}, 48, Color::idle, true);
  draw_timer(board, {900, 284}, 28, 0.65f, Color::write);
  draw_meter(board, {820, 370}, 280, 0.7f, Color::good, "Meter", "3.3 s");
}

}  // namespace

int main(int count, char** arguments) {
  if (count < 2) {
    std::fputs("cast-sheet FILE.png [dark]\n", stderr);
    return 1;
  }
  const Controlled model;
  const RenderOptions options{.size = {1000, 980}, .dark = count > 2};
  const Theme theme = options.theme();
  DrawContext context;
  Rasterizer rasterizer;
  const auto draw_frame = [&] {
    context.set_pixel_ratio(1);
    context.begin(options.size);
    Tweens tweens;
    Pointer pointer;
    MessageHighlight highlight;
    Canvas canvas{{0, 0, 1000, 980}, theme, context.fonts(), context.draw_list(), tweens, pointer,
                  highlight,         true};
    canvas.hand = Command{"invited", {}};
    for (const bool is_lower : {false, true}) {
      Board board{canvas, moved(wide_board, {0, is_lower ? 570.f : 0}), model};
      is_lower ? draw_things(board) : draw_servers_and_people(board);
    }
    rasterizer.draw(context, options);
  };
  draw_frame();
  constexpr int frames = 200;
  const auto start = std::chrono::steady_clock::now();
  for (int i = 0; i < frames; ++i) draw_frame();
  const std::chrono::duration<double, std::milli> time = std::chrono::steady_clock::now() - start;
  std::printf("%d triangles, %.2f ms for a frame in which nothing changes\n",
              context.draw_list().IdxBuffer.Size / 3, time.count() / frames);
  return write_png(rasterizer.picture(), arguments[1]) ? 0 : 1;
}
