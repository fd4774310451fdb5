// The scene of Write a Node. A few nodes stand in a row, each above its state and its clients' requests.
// Many nodes form a ring, beside one list of all requests.
//
//        ╭──────────────╮                   1  2
//      (n1)────(n2)────(n3)               8      3   ╭──────────╮
//      [state] [state] [state]            7      4   │ requests │
//      [reqs ] [reqs ] [reqs ]              6  5     ╰──────────╯

#include "write_a_node/view/view.hpp"

#include <algorithm>
#include <bit>
#include <cmath>

#include "write_a_node/model/verdict.hpp"
#include "write_a_node/narrator/labels.hpp"

namespace microsims::write_a_node_sim {
namespace {

using namespace cast;

constexpr NodeId most_in_row = 5, most_linked = 7;
// In a flood, only a sample of the messages is drawn.
constexpr std::size_t most_drawn = 40;

constexpr Plan roomy{.gap = 12,
                     .state_row_height = 26,
                     .request_row_height = 30,
                     .footer_height = 64,
                     .name_size = TextSize::medium,
                     .value_size = TextSize::strong};
constexpr Plan compact{.gap = 6,
                       .state_row_height = 17,
                       .request_row_height = 22,
                       .footer_height = 56,
                       .name_size = TextSize::small,
                       .value_size = TextSize::small_strong};
constexpr float narrowest_column = 70, roomy_column = 180, widest_column = 280;
constexpr float roomy_height = 360, caption_height = 22;

struct SceneLayout {
  bool is_row = false;
  float radius = 0;
  std::vector<Point> seats{};  // of the nodes, and then of the service
  Box cards{};                 // a row has a column of this for each node
};

// The radius depends on the width alone, because the scene's height changes when a run starts.
SceneLayout row_layout(const Box& area, NodeId count) {
  const auto columns = static_cast<float>(count);
  SceneLayout layout{.is_row = true,
                     .radius = std::clamp(area.width / 28, 18.f, 26.f),
                     .cards = area.middle(widest_column * columns, 3)};
  const Box links = cut_top(layout.cards, 1.1f * layout.radius),
            tokens = cut_top(layout.cards, 2.6f * layout.radius);
  const Seats seats = row(static_cast<int>(count), {tokens.center().x, tokens.y + layout.radius},
                          tokens.width / columns);
  for (NodeId node = 0; node < count; ++node) layout.seats.push_back(seats[static_cast<int>(node)]);
  layout.seats.emplace_back(links.right() - layout.radius, links.bottom() - 4);
  return layout;
}

SceneLayout ring_layout(const Box& whole, NodeId count) {
  Box area = whole.middle(3 * widest_column, 8);
  const Box list = cut_right(area, std::clamp(0.4f * area.width, widest_column / 2, widest_column));
  const float outer = std::min(area.width, area.height) / 2 - 4;
  // Small enough to leave a gap between neighbors.
  const float radius = std::min(22.f, 2.7f * outer / static_cast<float>(count + 4));
  SceneLayout layout{.radius = radius,
                     .seats = ring(static_cast<int>(count), area.center(), outer - radius),
                     .cards = list};
  layout.seats.emplace_back(area.center());
  return layout;
}

// Any endpoint past the nodes is the service.
Route route_in(const SceneLayout& layout, int from, int to) {
  const int count = static_cast<int>(layout.seats.size()) - 1;
  const float radius = layout.radius;
  const Point a = layout.seats[static_cast<std::size_t>(std::min(from, count))],
              b = layout.seats[static_cast<std::size_t>(std::min(to, count))];
  if (from != to && (!layout.is_row || std::max(from, to) >= count || std::abs(from - to) == 1))
    return Route{a, b}.trimmed(radius, radius);
  // A link that skips a node goes over it, and clears its crown.
  const Point shoulder{(from < to ? 0.6f : -0.6f) * radius, 0};
  const float share = static_cast<float>(std::abs(from - to)) / static_cast<float>(count);
  return via_height(a + shoulder, b - shoulder, a.y - (1.6f + 0.6f * share) * radius)
      .trimmed(0.8f * radius, 0.8f * radius);
}

void draw_links(Board& board, const SceneLayout& layout, const WriteANode& model, NodeId count) {
  for (NodeId a = 0; a < count && count <= most_linked; ++a) {
    for (NodeId b = a + 1; b < count; ++b) {
      draw_link(board, {.route = route_in(layout, static_cast<int>(a), static_cast<int>(b)),
                        .is_cut = model.is_link_cut(a, b),
                        .cut_at = layout.is_row && b > a + 1 ? 0.72f : 0.5f});
    }
  }
}

void draw_node(Board& board, const SceneLayout& layout, const WriteANode& model, NodeId node) {
  Server server{.at = layout.seats[node],
                .radius = layout.radius,
                .number = layout.radius < 10   ? ""
                          : layout.radius < 16 ? phrase({node + 1})
                                               : node_label(node),
                .health = model.is_down(node) ? Health::down : Health::up,
                .group = node_label(node)};
  const Run* run = model.run_shown();
  if (run) {
    server.has_crown = layout.is_row && !model.solved() && shows_leader_role(model, node);
    if (server.has_crown) server.color = Color::lead;
    if (!layout.is_row && model.has_fault(workload::Fault::cut, node)) server.color = Color::write;
    if (model.judged() && run->verdict.node == node) server.color = Color::bad;
    if (model.judged() && run->verdict.passed()) server.color = Color::good;
  }
  if (!board.canvas().is_hovered(draw_server(board, server))) return;
  // A ring has no room for the state cards.
  board.canvas().tooltip(fill(texts::tip_node, {{"node", node + 1}}) +
                         (run && !layout.is_row ? state_lines(model, node) : ""));
}

Color color_of(MarkKind kind) {
  return kind == MarkKind::write      ? Color::write
         : kind == MarkKind::conflict ? Color::conflict
         : kind == MarkKind::read     ? Color::read
                                      : Color::peer;
}

void draw_messages(Board& board, const SceneLayout& layout, const WriteANode& model) {
  constexpr std::size_t most_labeled = 6;
  const Run& run = *model.run_shown();
  const auto& messages = model.record().messages();
  const auto in_flight = static_cast<std::size_t>(
      std::count_if(messages.begin(), messages.end(),
                    [](const Message& message) { return message.is_in_flight(); }));
  const std::size_t every = std::bit_ceil(1 + in_flight / most_drawn);
  const std::vector<MessageKind> kinds = model.message_kinds();
  const bool has_room = layout.is_row &&
                        layout.cards.width >= 100 * static_cast<float>(run.settings.nodes) &&
                        in_flight <= most_labeled;
  const float margin = has_room ? layout.radius : 0;  // so that a label doesn't hide its sender
  draw_traffic(board, [&](const Message& message) -> std::optional<Flight> {
    const bool is_unrelated =
        message.kind == static_cast<int>(Traffic::unrelated) || message.kind >= kinds.size();
    if (run.is_client(static_cast<NodeId>(message.from)) ||
        run.is_client(static_cast<NodeId>(message.to)) || message.number % every != 0 ||
        (is_unrelated && !message.is_in_flight()))
      return std::nullopt;
    const Route route = route_in(layout, message.from, message.to).trimmed(margin, margin);
    if (is_unrelated) return Flight{route, "", Color::idle};
    return Flight{route, has_room ? clipped(kinds[message.kind].label, 14) : "",
                  color_of(kinds[message.kind].color)};
  });
}

void draw_headline(Board& board, const Box& line, const Headline& headline) {
  const auto& [words, tone] = headline;
  const ImU32 color =
      tone == Tone::plain ? board.theme().text_soft : board.hue(tone_color(tone)).text;
  const std::string shown = board.fitting({words, words.substr(0, words.find(" · "))}, line.width);
  board.canvas().text(line.center(), shown,
                      {TextSize::small_strong, color, Align::center, line.width - 16});
}

// Each node's state, its requests, and the stamp under them. Returns whether a stamp was drawn.
bool draw_columns(Board& board, const SceneLayout& layout, const WriteANode& model, NodeId count) {
  const Run* run = model.run_shown();
  const auto fields = static_cast<float>(run ? most_state_fields(*run) : 0);
  Box area = layout.cards;
  const float pitch = std::floor(area.width / static_cast<float>(count));
  const Plan& plan = pitch >= roomy_column && board.bounds().height >= roomy_height && fields <= 2
                         ? roomy
                         : compact;
  // The requests get a heading and two rows, then the state gets what it needs, and then the footer.
  const float spare = std::max(0.f, area.height - 3 * plan.request_row_height - 2 * plan.gap);
  const float state_height =
      plan.state_row_height * std::min(fields, std::floor(spare / plan.state_row_height));
  const Box footer = cut_bottom(area, std::min(plan.footer_height, spare - state_height));
  const std::optional<Finding> finding = finding_of(model);
  bool has_log = false;
  Box stamp{};
  for (NodeId node = 0; node < count; ++node) {
    Box card = Box::around({layout.seats[node].x, area.center().y}, pitch - plan.gap, area.height);
    if (state_height > 0) {
      has_log |= draw_state(board, plan, cut_top(card, state_height + plan.gap), model, node);
      cut_top(card, plan.gap / 2);
    }
    draw_requests(board, plan, card, model, node);
    if (finding && finding->node == node && footer.height >= 2.4f * board.em())
      stamp = draw_stamp(board, below(card, 0.1f), finding->title, tone_color(finding->tone));
  }
  const bool has_stamp = stamp.width > 0;
  if (has_stamp) {
    draw_note_if_room(board, stamp, finding->cause);
  } else if (!run || has_log) {
    draw_note_if_room(board, area, run ? texts::log_key : task_of(model));
  }
  return has_stamp;
}

}  // namespace

bool draw_note_if_room(Board& board, const Box& owner, std::string_view words) {
  const float width = board.bounds().width - 2 * board.em();
  const float height = board.measure(words, {.width = width, .is_bold = false}).y;
  if (owner.bottom() + height + 0.5f * board.em() > board.bounds().bottom()) return false;
  draw_note(board, below(owner, 0.3f), words, Align::center, width);
  return true;
}

void draw_scene(Canvas& canvas, const Box& area, const WriteANode& model) {
  Board board{canvas, model};
  const Run* run = model.run_shown();
  const NodeId count = run ? run->settings.nodes : model.setup().nodes;
  const bool has_summary = model.search() || model.awaited_run() || model.solved();
  Box room = area;
  const Box caption = cut_top(room, caption_height);
  cut_bottom(room, 6);
  const SceneLayout layout =
      count <= most_in_row && area.width >= narrowest_column * static_cast<float>(count)
          ? row_layout(room, count)
          : ring_layout(room, count);
  if (layout.is_row || !has_summary) {
    draw_links(board, layout, model, count);
    for (NodeId node = 0; node < count; ++node) draw_node(board, layout, model, node);
    cut_top(room, layout.cards.y - room.y);
  }
  const Box summary = room.middle(620, 8);
  if (const Search* search = model.search()) return draw_search(board, summary, *search);
  if (const SlicedRun* awaited = model.awaited_run())
    return draw_progress(board, summary, texts::computing, awaited->progress(), Color::read);
  if (model.solved()) return draw_goals(board, summary, model);
  const bool has_stamp = layout.is_row && draw_columns(board, layout, model, count);
  if (!layout.is_row) draw_requests(board, compact, layout.cards, model, std::nullopt);
  if (!run) return;
  if (!has_stamp) draw_headline(board, caption, headline_of(model));
  if (model.recorded()->uses_service) {
    const Box token = draw_server(
        board, {.at = layout.seats.back(), .radius = 15, .number = "kv", .color = Color::peer});
    if (canvas.is_hovered(token)) canvas.tooltip(texts::tip_service);
  }
  // What is still in flight at the end of a run that passed doesn't matter.
  if (model.moving() || model.fails_at()) draw_messages(board, layout, model);
}

}  // namespace microsims::write_a_node_sim
