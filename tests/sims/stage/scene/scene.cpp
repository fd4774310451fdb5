#include "stage/scene/scene.hpp"

#include <catch2/catch_test_macros.hpp>
#include <cstring>
#include <map>
#include <utility>

#include "../../play.hpp"
#include "../../tested_sims.hpp"
#include "../draw/post.hpp"
#include "../draw/watched.hpp"
#include "stage/text/text.hpp"

using namespace microsims;

namespace {

// One line of letters, from the left of the first to the right of the last.
struct Line {
  float left, right, middle;
  std::string words;
};

// lines_in() recognizes letters by their places in the atlas, so make it too large to fill up.
void prepare_for_reading(DrawContext& context) {
  context.set_pixel_ratio(1);
  ImFontAtlasTextureRepack(&context.atlas(), 2048, 2048);
}

std::vector<Line> lines_in(DrawContext& context) {
  std::map<std::pair<float, float>, ImWchar> letters;  // by their upper left corners in the atlas
  REQUIRE(context.draw_list().CmdBuffer[0].TexRef._TexData == context.atlas().TexData);
  auto& faces = context.atlas().Builder->BakedPool;
  for (int face = 0; face < faces.Size; ++face) {
    for (const ImFontGlyph& glyph : faces[face].Glyphs) {
      if (glyph.Visible) letters[{glyph.U0, glyph.V0}] = static_cast<ImWchar>(glyph.Codepoint);
    }
  }
  std::vector<Line> lines;
  const auto& vertices = context.draw_list().VtxBuffer;
  bool goes_on = false;
  for (int i = 0; i + 3 < vertices.Size;) {
    const ImDrawVert &low = vertices[i], &high = vertices[i + 2];
    const auto letter = letters.find({low.uv.x, low.uv.y});
    if (letter == letters.end()) {
      goes_on = false;
      ++i;
      continue;
    }
    // Letters of a line follow each other; words are a space apart.
    const float middle = (low.pos.y + high.pos.y) / 2;
    goes_on = goes_on && low.pos.x > lines.back().right - 3 && low.pos.x < lines.back().right + 9 &&
              std::abs(middle - lines.back().middle) < 12;
    if (!goes_on) lines.push_back({low.pos.x, high.pos.x, middle, {}});
    if (low.pos.x > lines.back().right + 2) lines.back().words += ' ';
    // What is not ASCII is in none of the words that are looked for.
    lines.back().words += letter->second < 128 ? static_cast<char>(letter->second) : '?';
    lines.back().right = high.pos.x;
    goes_on = true;
    i += 4;
  }
  return lines;
}

bool asks_to_press(std::string words) {
  words = ' ' + words + ' ';
  for (const char* command : {"Press", "press", "Click", "click", "Drag", "drag", "Tap", "tap"}) {
    if (words.find(phrase({" ", command, " "})) != words.npos) return true;
  }
  return words.find("Guess,") != words.npos || words.find(" Choose ") != words.npos;
}

// The larger ones, see Canvas::fill.
std::vector<Box> cards_in(const DrawContext& context, ImU32 color) {
  std::vector<Box> cards;
  for (const ImDrawCmd& command : context.draw_list().CmdBuffer) {
    ImU32 filled = 0;
    std::memcpy(&filled, &command.UserCallbackData, sizeof filled);
    if (!command.UserCallback || filled != color) continue;
    const ImVec4& clip = command.ClipRect;
    cards.push_back({clip.x, clip.y, clip.z - clip.x, clip.w - clip.y});
  }
  return cards;
}

// Draws the scene in a size, and every other pane as wide as that, and shows each to `see`.
template <typename See>
void draw_panes(Session& session, DrawContext& context, RenderOptions options, See see) {
  const float scene_height = options.size.y;
  Scene scene{session};
  for (Pane pane = 0; pane < scene.panes(); ++pane) {
    (void)session.set(pane == messages_pane ? "diagram" : "explore", true);
    options.size.y =
        pane == scene_pane ? scene_height : static_cast<float>(height_of(session, pane));
    if (options.size.y == 0) continue;
    INFO(session.sim().id << ", pane " << pane << ", " << options.size.x << " x "
                          << options.size.y);
    context.begin(options.size);
    scene.draw(pane, {0, 0, options.size.x, options.size.y}, options, context);
    see(options);
  }
}

// Calls `see` at once, and after each button of the model.
template <typename See>
void press_each(Session& session, See see) {
  see();
  // By id: a run that starts over has a new model, with new controls.
  std::vector<std::string> buttons;
  for (const Control& control : session.model().controls().all()) {
    if (control.kind == ControlKind::button) buttons.push_back(control.id);
  }
  for (const std::string& id : buttons) {
    if (session.press(id)) continue;
    INFO("after " << id);
    (void)session.advance(3);
    see();
  }
}

}  // namespace

TEST_CASE("No line of any sim leaves its card or its pane", "[scene]") {
  DrawContext context;
  prepare_for_reading(context);
  const auto check_lines = [&](const RenderOptions& options) {
    const std::vector<Box> cards = cards_in(context, options.theme().card);
    for (const auto& [left, right, middle, words] : lines_in(context)) {
      INFO('"' << words << "\" from " << left << " to " << right << " at height " << middle);
      CHECK((left >= 0 && right <= options.size.x && middle >= 4 && middle <= options.size.y - 4));
      for (const Box& card : cards) {
        // A callout or a message can overlap a card's edge, with its text on a bubble of its own.
        const bool is_on_card =
            card.contains({left, middle}) && card.contains({(left + right) / 2, middle});
        if (is_on_card) CHECK(right <= card.right());
      }
    }
  };
  for (const Sim* sim : tested_sims()) {
    for (const bool most : {false, true}) {
      const auto session_owner = new_session(*sim, 1);
      Session& session = *session_owner;
      for (const Control& control : session.model().controls().all()) {
        if (most && control.kind == ControlKind::slider)
          (void)session.set(control.id, control.range().max);
      }
      press_each(session, [&] {
        for (const ImVec2 size :
             {ImVec2{304, 240}, {400, 320}, {560, 240}, {640, 320}, {736, 220}, {1000, 400}}) {
          draw_panes(session, context, {size}, check_lines);
        }
      });
    }
  }
}

TEST_CASE("No picture and no answer on paper asks for a press", "[scene]") {
  DrawContext context;
  prepare_for_reading(context);
  for (const Sim* sim : tested_sims()) {
    const auto session_owner = new_session(*sim, 1);
    Session& session = *session_owner;
    std::size_t read = 0;
    press_each(session, [&] {
      draw_panes(session, context, {.size = {700, 320}, .for_print = true},
                 [&](const RenderOptions&) {
                   for (const Line& line : lines_in(context)) {
                     if (asks_to_press(line.words)) FAIL_CHECK(line.words);
                     ++read;
                   }
                 });
      for (Pane pane = 0; pane < first_question_pane + session.page().questions().size(); ++pane) {
        for (const std::string& line : answer_of(session, pane, true).lines) {
          if (asks_to_press(line)) FAIL_CHECK(sim->id << ": " << line);
        }
      }
    });
    CHECK(read > 20);
  }
}

TEST_CASE("Words are about a small part of the scene, or stand beside the pointer", "[scene]") {
  Session session{post, 1};
  Watched watched{session};
  const HoverInfo stamp = watched.point({25, 25}), desk = watched.point({150, 50});
  CHECK((stamp.words == "A stamp" && stamp.hand && stamp.box.width == 40));
  CHECK((desk.words == "The desk" && !desk.hand && desk.box.center().x == 150));
  CHECK(watched.point({500, 50}).words.empty());
  CHECK(watched.click({25, 25}).at(0).id == "send");
  REQUIRE_FALSE(session.offer_only("reset"));
  CHECK(watched.click({25, 25}).empty());  // an author has left it out
}

TEST_CASE("The keyboard goes through the places of a scene, unless the mouse is in use",
          "[scene]") {
  const Session session{post, 1};
  Watched watched{session};
  CHECK(watched.hit_test(0).hotspot_count == 2);
  CHECK(watched.hit_test(1).words == "The desk");
  CHECK(watched.hit_test(2, "send").words == "A stamp");
  CHECK(watched.scene.hover_info().words == "A stamp");
  CHECK(watched.hit_test(2, "reset").words.empty());
  CHECK(watched.scene.hover_info().words.empty());
  watched.scene.pointer(scene_pane).move({25, 25});
  CHECK(watched.hit_test(1).hotspot_count == 0);
}

TEST_CASE("The menu of a message holds time, until a click beside it or the message's end",
          "[scene]") {
  const auto session = play::open(post, "?diagram=true&do=send@0&at=0.5");
  Watched watched{*session, messages_pane};
  ImVec2 at{0, 0};
  while (at.y < 320 && !watched.point(at).hand)
    at = at.x < 700 ? ImVec2{at.x + 8, at.y} : ImVec2{0, at.y + 8};
  CHECK(watched.click(at).empty());
  CHECK(watched.scene.hover_info().message == 1);
  CHECK(watched.scene.hover_info().pane == messages_pane);
  CHECK(watched.scene.hover_info().box.contains(at));
  CHECK(watched.scene.is_paused_for_menu());
  watched.click({690, 310});
  CHECK_FALSE(watched.scene.is_paused_for_menu());
  watched.click(at);
  REQUIRE(watched.scene.is_paused_for_menu());
  REQUIRE_FALSE(session->advance(1));
  CHECK(watched.point(at).message == 0);
}
