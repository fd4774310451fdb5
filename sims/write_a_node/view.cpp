// The scene of Write a Node. A few nodes stand in a row, each above its state and its clients' requests.
// Many nodes form a ring, beside one list of all requests.
//
//        ╭──────────────╮                   1  2
//      (n1)────(n2)────(n3)               8      3   ╭──────────╮
//      [state] [state] [state]            7      4   │ requests │
//      [reqs ] [reqs ] [reqs ]              6  5     ╰──────────╯

#include "write_a_node/view.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <numbers>

#include "write_a_node/verdict.hpp"

namespace microsims::write_a_node_sim {
namespace {

using namespace cast;

constexpr NodeId most_in_row = 5, most_linked = 7;
// In a flood, only a sample of the messages is drawn.
constexpr std::size_t most_drawn = 40;

struct SceneLayout {
  bool is_row = false, has_verdict = false;
  float radius = 20;
  float arch = 0;  // the room above a row for the links that skip a node
  float state_pitch = 0;
  std::vector<Point> nodes;
  Point service;
  std::vector<Box> states;    // one for each node, or none
  std::vector<Box> requests;  // one for each node, or one for all
  Box summary;                // for the progress of a search and for the goals
};

SceneLayout row_layout(const Box& area, NodeId count, std::size_t fields) {
  const bool is_tall = area.height >= 330, is_wide = area.width >= 560;
  const float gap = is_wide ? 12 : 6;
  const Box row = area.middle(280 * static_cast<float>(count), is_wide ? 10 : 3);
  const float pitch = std::floor(row.width / static_cast<float>(count));
  SceneLayout layout;
  layout.is_row = true;
  layout.has_verdict = fields <= 2 || area.height >= 480;
  layout.radius = std::min(0.26f * pitch, !is_tall ? 18.f : fields > 2 ? 24.f : 30.f);
  layout.arch = is_tall ? 44 : 28;
  layout.state_pitch = is_tall && fields <= 2 ? 26 : is_tall && is_wide ? 20 : 17;
  const float y = area.y + layout.arch + layout.radius - 6,
              top = std::round(y + layout.radius + gap + 4);
  const float room = area.bottom() - top - (!layout.has_verdict ? 0.f : is_tall ? 70.f : 40.f);
  // The state may use all but two rows' worth of the requests' room.
  const float state_rows =
      std::min(static_cast<float>(fields), std::floor((room - 84) / layout.state_pitch));
  const float state_height = state_rows < 1 ? 0 : state_rows * layout.state_pitch + 10;
  const float below = state_height == 0 ? 0 : state_height + gap / 2 + 2;
  for (NodeId node = 0; node < count; ++node) {
    const float x = std::round(row.x + pitch * static_cast<float>(node) + gap / 2);
    layout.nodes.push_back({x + (pitch - gap) / 2, y});
    if (state_height > 0) layout.states.push_back({x, top, pitch - gap, state_height});
    layout.requests.push_back({x, top + below, pitch - gap, std::min(240.f, room - below)});
  }
  layout.service = {std::min(area.right() - 22, row.right() + 10), area.y + 14};
  layout.summary = Box{area.x, top, area.width, area.bottom() - top}.middle(620, 8);
  return layout;
}

SceneLayout ring_layout(const Box& whole, NodeId count) {
  const Box area = whole.middle(820, 8);
  const float list_width = std::clamp(0.4f * area.width, 140.f, 280.f);
  const Box ring{area.x, area.y, area.width - list_width - 12, area.height};
  SceneLayout layout;
  const float angle = 2 * std::numbers::pi_v<float> / static_cast<float>(count);
  layout.radius = std::clamp(0.2f * angle * std::min(ring.width, ring.height), 11.f, 22.f);
  const float down = ring.height / 2 - layout.radius - 6;
  const float across = std::min(ring.width / 2 - layout.radius - 4, 1.5f * down);
  layout.service = ring.center();
  for (NodeId node = 0; node < count; ++node) {
    const float turned = angle * static_cast<float>(node);
    layout.nodes.push_back(
        {ring.center().x + across * std::sin(turned), ring.center().y - down * std::cos(turned)});
  }
  for (NodeId node = 1; node < count; ++node)
    layout.radius =
        std::min(layout.radius, 0.48f * (layout.nodes[node] - layout.nodes[node - 1]).length());
  layout.requests.push_back({area.right() - list_width, area.y, list_width, area.height});
  layout.summary =
      Box{area.x, area.y + 0.1f * area.height, area.width, 0.9f * area.height}.middle(620);
  return layout;
}

// `from` and `to` are lanes. Any lane past the nodes is the service.
Route route_in(const SceneLayout& layout, int from, int to) {
  const auto count = static_cast<int>(layout.nodes.size());
  const auto end = [&](int lane) {
    return lane < count ? layout.nodes[static_cast<std::size_t>(lane)] : layout.service;
  };
  const Point a = end(from), b = end(to);
  if (from == to) return via_height(a - Point{8, 0}, a + Point{8, 0}, a.y - layout.radius - 18);
  if (!layout.is_row || std::max(from, to) >= count || std::abs(from - to) == 1)
    return Route{a, b}.trimmed(layout.radius, layout.radius);
  // A link that skips a node goes over it, and clears its crown.
  const Point shoulder{(from < to ? 0.6f : -0.6f) * layout.radius, 0};
  const float share = static_cast<float>(std::abs(from - to)) / static_cast<float>(count - 1);
  return via_height(a + shoulder, b - shoulder,
                    a.y - layout.radius - (0.45f + 0.3f * share) * layout.arch)
      .trimmed(0.8f * layout.radius, 0.8f * layout.radius);
}

bool involves(const workload::Fault& fault, NodeId node) {
  return std::count(fault.nodes.begin(), fault.nodes.end(), node) > 0;
}

std::vector<const workload::Fault*> active_faults(const WriteANode& model) {
  std::vector<const workload::Fault*> active;
  if (!model.run_shown()) return active;
  for (const workload::Fault& fault : model.run_shown()->faults) {
    if (fault.from <= model.played() && model.played() < fault.until) active.push_back(&fault);
  }
  return active;
}

void draw_links(Board& board, const SceneLayout& layout, const WriteANode& model) {
  const std::vector<const workload::Fault*> faults = active_faults(model);
  const auto count = static_cast<NodeId>(layout.nodes.size());
  for (NodeId a = 0; a < count && count <= most_linked; ++a) {
    for (NodeId b = a + 1; b < count; ++b) {
      const bool is_cut =
          std::any_of(faults.begin(), faults.end(), [&](const workload::Fault* fault) {
            return fault->kind == workload::Fault::cut
                       ? involves(*fault, a) != involves(*fault, b)
                       : fault->kind == workload::Fault::link && involves(*fault, a) &&
                             involves(*fault, b);
          });
      draw_link(board, {.route = route_in(layout, static_cast<int>(a), static_cast<int>(b)),
                        .is_cut = is_cut,
                        .cut_at = layout.is_row && b > a + 1 ? 0.72f : 0.5f});
    }
  }
}

void draw_node(Board& board, const SceneLayout& layout, const WriteANode& model, NodeId node) {
  Server server{.at = layout.nodes[node],
                .radius = layout.radius,
                .number = layout.radius < 10   ? ""
                          : layout.radius < 16 ? phrase({node + 1})
                                               : node_label(node),
                .group = node_label(node)};
  const bool is_hovered =
      board.canvas().is_hovered(Box::around(server.at, 2 * server.radius, 2 * server.radius));
  std::string tip = is_hovered ? fill(texts::tip_node, {{"node", node + 1}}) : "";
  if (const Run* run = model.run_shown(); run && !model.search()) {
    if (model.is_down(node)) server.health = Health::down;
    // A ring has no room for the state cards.
    if (is_hovered && !layout.is_row) tip += state_lines(model, node);
    server.has_crown = layout.is_row && !model.solved() && shows_leader_role(model, node);
    if (server.has_crown) server.color = Color::lead;
    if (!layout.is_row && model.fault_now(workload::Fault::cut, node)) server.color = Color::write;
    if (model.judged() && run->verdict.passed()) server.color = Color::good;
    if (model.judged() && !run->verdict.passed() && run->verdict.node == node)
      server.color = Color::bad;
  }
  draw_server(board, server);
  if (is_hovered) board.canvas().tooltip(tip);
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
  const bool has_room =
      layout.is_row && layout.requests.front().width >= 100 && in_flight <= most_labeled;
  draw_traffic(board, [&](const Message& message) -> std::optional<Flight> {
    const bool is_unrelated =
        message.kind == static_cast<int>(Traffic::unrelated) || message.kind >= kinds.size();
    if (run.is_client(static_cast<NodeId>(message.from)) ||
        run.is_client(static_cast<NodeId>(message.to)) || message.number % every != 0 ||
        (is_unrelated && !message.is_in_flight()))
      return std::nullopt;
    const Route route = route_in(layout, message.from, message.to);
    if (is_unrelated) return Flight{route, "", Color::idle};
    return Flight{route, has_room ? clipped(kinds[message.kind].label, 14) : "",
                  color_of(kinds[message.kind].color)};
  });
}

// One line above the nodes: the faults in progress, or else what the run is doing.
void draw_status(const Canvas& canvas, const Box& line, const SceneLayout& layout,
                 const WriteANode& model) {
  const Theme& theme = canvas.theme();
  const Run* run = model.run_shown();
  if (!run || model.solved() || model.search()) return;
  std::string words;
  ImU32 color = theme.red.text;
  const std::vector<const workload::Fault*> faults = active_faults(model);
  if (model.judged() && run->verdict.passed()) {
    words = texts::mark_passed;
    color = theme.green.text;
  } else if (model.judged() && !layout.has_verdict) {
    words = title_of(run->verdict);
  } else if (!faults.empty()) {
    for (const workload::Fault* fault : faults)
      append(words, {words.empty() ? "" : " · ", fault_words(*fault, true)});
    if (canvas.text_width(words, TextSize::small_strong) > line.width - 16)
      words = fault_words(*faults.back(), true);
  } else {
    color = theme.text_soft;
    const workload::Fault* latest = nullptr;
    for (const workload::Fault& fault : run->faults) {
      if (fault.kind != workload::Fault::skew && fault.until <= model.played() &&
          (!latest || fault.until >= latest->until))
        latest = &fault;
    }
    if (latest) words = fault_words(*latest, false);
  }
  canvas.text(line.center(), words,
              {TextSize::small_strong, color, Align::center, line.width - 16});
}

// Before a run, the challenge's requirement takes the place of the verdict.
void draw_task(const Canvas& canvas, const SceneLayout& layout, const WriteANode& model) {
  const Box& scene = canvas.region();
  const float top = layout.requests.front().bottom(), room = scene.bottom() - top;
  if (!layout.is_row || room < 44 || model.setup().challenge == Challenge::raft) return;
  const Text task = demands_of(model.setup().challenge).task;
  const auto lines =
      static_cast<float>(canvas.wrap_lines(task, scene.width - 24, TextSize::small).size());
  if (7 + lines * canvas.line_height(TextSize::small) > room) return;
  canvas.paragraph({scene.center().x, top + (room < 80 ? 7.f : 20.f)}, scene.width - 24, task,
                   {TextSize::small, canvas.theme().text_soft, Align::center});
}

void draw_finding(Board& board, const SceneLayout& layout, const WriteANode& model) {
  const Run& run = *model.run_shown();
  const bool has_passed = run.verdict.passed();
  if (has_passed && model.example() != Example::retry) return;
  const NodeId node = has_passed ? run.settings.nodes - 1 : run.verdict.node;
  const auto copies = std::count_if(
      run.messages.begin(), run.messages.end(), [&](const workload::Message& message) {
        return message.to == node && run.is_node(message.from) && !message.lost() &&
               message.arrives_at <= model.played();
      });
  const Box& card = layout.requests[node];
  const Box stamp = draw_stamp(board, {card.center().x, card.bottom() + 19},
                               has_passed ? fill(texts::callout_duplicates, {{"count", copies}})
                                          : std::string{title_of(run.verdict)},
                               has_passed ? Color::good : Color::bad);
  const std::string detail = has_passed ? std::string{texts::callout_stored_once} : cause_of(run);
  const Type type{.width = board.bounds().width - 16, .is_bold = false};
  const Point size = board.measure(detail, type);
  if (stamp.bottom() + size.y + 6 > board.bounds().bottom()) return;
  const Point at{stamp.center().x, stamp.bottom() + 4 + size.y / 2};
  board.text(board.kept_inside(Box::around(at, size.x + 12, size.y)).center(), detail, type);
}

}  // namespace

void draw_scene(Canvas& canvas, const Box& area, const WriteANode& model) {
  Board board{canvas, model};
  const Run* run = model.run_shown();
  const NodeId count = run ? run->settings.nodes : model.setup().nodes;
  const Box status{area.x, area.y, area.width, area.height >= 330 ? 26.f : 20.f};
  const bool has_summary = model.search() || model.solved();
  const bool has_log_key = run && !has_summary && count <= most_in_row && area.width >= 560 &&
                           area.height >= 384 && shows_log(*run);
  const Box room{area.x, status.bottom(), area.width,
                 area.height - status.height - (has_log_key ? 24.f : 8.f)};
  if (has_log_key)
    canvas.text({area.center().x, area.bottom() - 12}, texts::log_key,
                {TextSize::small, canvas.theme().text_soft, Align::center, area.width - 16});
  const std::size_t fields = run && !has_summary ? most_state_fields(*run) : 0;
  const SceneLayout layout = count <= most_in_row && area.width >= 70 * static_cast<float>(count)
                                 ? row_layout(room, count, fields)
                                 : ring_layout(room, count);
  draw_status(canvas, status, layout, model);
  if (layout.is_row || !has_summary) {
    draw_links(board, layout, model);
    for (NodeId node = 0; node < count; ++node) {
      if (layout.is_row && !has_summary)
        draw_idle_wire(board, {layout.nodes[node], layout.requests[node].top_middle()});
      draw_node(board, layout, model, node);
    }
  }
  if (const Search* search = model.search()) return draw_search(board, layout.summary, *search);
  if (model.solved()) return draw_goals(board, layout.summary, model);
  if (model.lanes().size() > 2 * std::size_t{count}) {
    const Box token = draw_server(
        board, {.at = layout.service, .radius = 15, .number = "kv", .color = Color::peer});
    if (canvas.is_hovered(token)) canvas.tooltip(texts::tip_service);
  }
  for (NodeId node = 0; node < layout.states.size(); ++node)
    draw_state(board, layout.states[node], layout.state_pitch, model, node);
  for (NodeId node = 0; node < layout.requests.size(); ++node) {
    draw_requests(board, layout.requests[node], model,
                  layout.is_row ? std::optional{node} : std::nullopt);
  }
  if (!run) return draw_task(canvas, layout, model);
  if (model.judged() && layout.has_verdict) draw_finding(board, layout, model);
  // What is still in flight at the end of a run that passed doesn't matter.
  if (model.moving() || model.fails_at()) draw_messages(board, layout, model);
}

}  // namespace microsims::write_a_node_sim
