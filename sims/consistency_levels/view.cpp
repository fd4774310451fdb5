#include "consistency_levels/view.hpp"

#include <algorithm>

#include "consistency_levels/text_lists.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace t = consistency_levels_texts;

using Anomaly = ConsistencyLevels::Anomaly;
using distributed::replication::DatabaseMessageKind;
using distributed::replication::Service;

constexpr NodeId columns = ConsistencyLevels::nodes;
static_assert(columns == ConsistencyLevels::clients);

struct Layout {
  Box cards[columns];
  kit::Node nodes[columns];
  float floor = 0;  // the lowest point of the link between Nodes 1 and 3
  bool is_phone;

  float inbox_y = 0;      // under the nodes, where held updates wait
  float face_radius = 0;  // of the faces above the cards, if there is room for them

  Layout(const Box& stage, const kit::Sizes& sizes, bool has_inbox) : is_phone(sizes.is_phone()) {
    const Box field = stage.middle(920, sizes.margin());
    const float pitch = (field.width + (sizes.is_phone() ? 6.f : 0.f)) / columns;
    const float width =
        sizes.is_phone() ? pitch - 6 : std::min(pitch - 16, sizes.pick(220, 190, 0));
    const float height =
        std::min(sizes.pick(112, 78, 74), stage.height * (!has_inbox          ? 0.38f
                                                          : sizes.is_laptop() ? 0.24f
                                                                              : 0.29f));
    const float radius =
        std::min(sizes.pick(48, 31, 33), stage.height * (!has_inbox          ? 0.15f
                                                         : sizes.is_laptop() ? 0.1f
                                                                             : 0.125f));
    const float top = stage.y + std::max(sizes.margin(), (stage.height - 480) / 2);
    if (has_inbox && stage.height >= 270) face_radius = std::min(30.f, (stage.height - 160) / 9);
    floor = stage.bottom() - (top - stage.y) - sizes.pick(8, 2, 6);
    inbox_y = floor - sizes.pick(10, 10, 8);
    const float below = has_inbox ? sizes.pick(38, 30, 28) : sizes.pick(34, 16, 20);
    for (NodeId i = 0; i < columns; ++i) {
      const float x = field.center().x + (static_cast<float>(i) - 1) * pitch;
      cards[i] = {x - width / 2, top + 1.5f * face_radius, width, height};
      nodes[i] = {.center = {x, floor - below - radius}, .radius = radius};
    }
  }

  kit::Path client_link(NodeId client, NodeId node) const {
    return kit::vertical_curve(cards[client].bottom_middle(), nodes[node].bounds().top_middle());
  }

  kit::Path node_link(NodeId from, NodeId to) const {
    if (from > to) return node_link(to, from).back();
    if (to - from < 2) return kit::between(nodes[from], nodes[to]);
    // Dip under Node 2. A cubic curve reaches three quarters of the way to its handles.
    const float offset = nodes[from].radius * 0.72f, y = nodes[from].center.y + offset;
    const float left = nodes[from].center.x + offset, right = nodes[to].center.x - offset;
    const float handle_y = y + (floor - y) / 0.75f, reach = (right - left) / 5;
    return {{left, y}, {left + reach, handle_y}, {right - reach, handle_y}, {right, y}};
  }

  // The clients' lanes come before the nodes'.
  kit::Path lane_link(int from, int to) const {
    if (from > to) return lane_link(to, from).back();
    const auto low = static_cast<NodeId>(from), node = static_cast<NodeId>(to) - columns;
    return low < columns ? client_link(low, node) : node_link(low - columns, node);
  }
};

const StoreCall* latest_call(const ConsistencyLevels& model) {
  const auto& calls = model.store().calls();
  return calls.empty() ? nullptr : &calls.back();
}

// Returns the area above the strip.
Box draw_guarantees(const Canvas& canvas, const Box& area, const ConsistencyLevels& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{area};
  constexpr int count = std::size(guarantees);
  const float strip_height = sizes.pick(60, 42, 46);
  const Box above{area.x, area.y, area.width, area.height - strip_height};
  const Box strip = kit::draw_strip_rule(canvas, area, strip_height);
  const bool uses_icons = sizes.is_phone();
  const int per_row = uses_icons ? 2 : count;
  const float width = strip.width / static_cast<float>(per_row);
  const float height = (strip.height - 4) / (uses_icons ? 2.f : 1.f);
  int index = 0;
  for (const auto& [level, name, meaning] : guarantees) {
    const int row = index / per_row, column = index % per_row;
    ++index;
    const Box cell{strip.x + width * static_cast<float>(column),
                   strip.y + 2 + height * static_cast<float>(row), width, height};
    const bool is_violated = !model.live().is(level), is_guaranteed = model.promises(level);
    const Text status = is_violated     ? t::violated
                        : is_guaranteed ? t::guaranteed
                                        : t::not_guaranteed;
    const ImU32 color = is_violated     ? theme.red.text
                        : is_guaranteed ? theme.green.text
                                        : theme.text_soft;
    const auto [x, y] = cell.center();
    if (uses_icons) {
      const ImVec2 icon{cell.x + 14, y};
      if (is_violated) {
        draw_cross(canvas, icon, 4, color);
      } else if (is_guaranteed) {
        draw_check_mark(canvas, icon, 5, color);
      } else {
        canvas.rounded(Box::around(icon, 8, 2), color, 0);
      }
      canvas.text({cell.x + 26, y}, name, {TextSize::small_strong, color, Align::left, width - 28});
    } else {
      const float offset = sizes.pick(11, 9, 9);
      const bool fits = canvas.text_width(name, TextSize::small_strong) <= width - 6;
      canvas.text({x, y - offset}, fits ? name : rungs[level].name,
                  {sizes.pick(TextSize::strong, TextSize::small_strong, TextSize::small_strong),
                   is_violated || is_guaranteed ? color : theme.text, Align::center, width - 6});
      canvas.text({x, y + offset}, status, {sizes.label(), color, Align::center, width - 6});
    }
    if (canvas.is_hovered(cell)) canvas.tooltip(meaning);
  }
  return above;
}

// One line of a feed: the post or the reply as the client last saw it.
void draw_feed_item(const Canvas& canvas, const Box& box, const StoreCall& call,
                    const ConsistencyLevels& model, TextSize size) {
  const Theme& theme = canvas.theme();
  const bool is_stale = model.anomaly_of(call) != Anomaly::none;
  kit::Pill pill{.hue = is_stale ? theme.red : Hue{}, .look = kit::Look::dashed, .size = size};
  if (call.write == 0) {
    pill.text = call.key == 0 ? t::feed_no_post : t::feed_no_reply;
  } else {
    const Text words =
        (call.key == 0
             ? t::posts
             : t::replies)[(model.number_of(call.write, call.key) - 1) % std::size(t::posts)];
    const std::string name = model.name_of_post(call.write, call.key);
    pill.text = fill(t::feed_item, {{"name", name}, {"words", words}});
    if (canvas.text_width(pill.text, size) > box.width - 8) pill.text = name;
    if (!is_stale) pill.hue = theme.orange;
    if (call.answered()) pill.look = kit::Look::tinted;
  }
  kit::draw_pill_in(canvas, box, pill);
}

// What a client knew before its latest read of the post, if that was newer. Empty otherwise.
std::string earlier_knowledge(const StoreCall& read, const ConsistencyLevels& model) {
  std::string words;
  for (const StoreCall& call : model.store().calls()) {
    if (&call == &read) break;
    if (read.kind != Operation::read || call.client != read.client || call.key != read.key ||
        !model.store().is_newer(call.write, read.write))
      continue;
    words = fill(call.kind == Operation::write ? t::feed_had_written : t::feed_had_read,
                 {{"post", model.name_of_post(call.write, call.key)}});
  }
  return words;
}

kit::Mood mood_of(NodeId client, const ConsistencyLevels& model) {
  const ConsistencyLevels::Feed feed = model.feed(client);
  if (!feed.last) return kit::Mood::calm;
  if (!feed.last->answered()) return model.moving() ? kit::Mood::calm : kit::Mood::worried;
  const auto has = [&](int key) { return feed.known[key] && feed.known[key]->write != 0; };
  // Ben wrote the reply. To anyone else, it makes no sense without the post.
  if (client != 1 && feed.known[0] && !has(0) && has(1)) return kit::Mood::upset;
  kit::Mood mood = feed.last->kind == Operation::write ? kit::Mood::happy : kit::Mood::calm;
  for (const StoreCall* call : feed.known) {
    if (!call) continue;
    // A client can't tell that a read is merely stale.
    const Anomaly anomaly = model.anomaly_of(*call);
    if (anomaly != Anomaly::none && anomaly != Anomaly::stale) return kit::Mood::upset;
    if (call->write != 0) mood = kit::Mood::happy;
  }
  return mood;
}

void draw_feed(Canvas& canvas, const Box& card, NodeId client, const ConsistencyLevels& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const ConsistencyLevels::Feed feed = model.feed(client);
  std::string note = feed.status;
  if (feed.last && card.width < 170) note = feed.last->answered() ? time_taken(*feed.last) : "…";
  // The clock stops for held updates, so a latency would mean nothing.
  if (feed.last && feed.last->answered() && model.is_holding()) note.clear();
  const bool is_task = canvas.has_cue("task"), is_selected = client == model.client() && !is_task;
  const Box inside = kit::draw_panel(
      canvas, card,
      {.title = t::people[client], .note = note, .hue = is_selected ? theme.blue : Hue{}});
  canvas.obstacles().push_back(card);
  const float gap = sizes.pick(4, 2, 2), height = (inside.height - gap) / 2;
  if (!feed.last && !is_task)
    canvas.muted_text(inside.center(), t::feed_unread, Align::center, inside.width);
  for (std::uint32_t key = 0; key < 2; ++key) {
    if (!feed.known[key]) continue;
    const Box box{inside.x, inside.y + static_cast<float>(key) * (height + gap), inside.width,
                  height};
    draw_feed_item(canvas, box, *feed.known[key], model, sizes.label_strong());
  }
  if (feed.known[0] && !feed.known[1]) {
    const std::string earlier = earlier_knowledge(*feed.known[0], model);
    if (!earlier.empty())
      canvas.muted_text({inside.center().x, inside.bottom() - height / 2}, earlier, Align::center,
                        card.width - 4);
  }
  if (is_task) return;
  kit::make_clickable(canvas, model, card,
                      {.control = "client",
                       .value = Value{std::string(1, static_cast<char>('a' + client))},
                       .tip = fill(t::take_client, {{"name", t::people[client]}})});
}

void draw_links(Canvas& canvas, const Layout& layout, const ConsistencyLevels& model) {
  const Theme& theme = canvas.theme();
  kit::draw_link(canvas, layout.node_link(0, 1));
  const bool is_task = canvas.has_cue("task");
  const kit::Click cut{.control = "cut", .tip = model.cut() ? t::tip_heal : t::tip_cut};
  for (const NodeId from : {0u, 1u}) {
    kit::draw_link(canvas, model, layout.node_link(from, 2),
                   {.is_cut = model.cut(), .click = is_task ? kit::Click{} : cut});
  }
  // A solid link shows where the latest call went, and a dashed one where the next will go.
  const StoreCall* last = latest_call(model);
  const auto is_selected = [&](const StoreCall& call) {
    return ConsistencyLevels::client_of(call) == model.client() && call.node == model.node();
  };
  if (!is_task && (!last || !is_selected(*last))) {
    kit::draw_link(canvas, layout.client_link(model.client(), model.node()),
                   {.hue = theme.blue, .is_dashed = true});
  }
  for (const StoreCall& call : model.store().calls()) {
    if (&call != last && call.answered()) continue;
    kit::draw_link(canvas, layout.client_link(ConsistencyLevels::client_of(call), call.node),
                   {.hue = call.kind == Operation::write ? theme.orange : theme.blue});
  }
}

void draw_replica(Canvas& canvas, kit::Node node, NodeId id, const ConsistencyLevels& model) {
  const Theme& theme = canvas.theme();
  const TunableStore& store = model.store();
  const std::uint32_t post = store.latest(id, 0), reply = store.latest(id, 1);
  bool is_newest = post != 0;
  for (NodeId other = 0; other < columns; ++other)
    is_newest = is_newest && !store.is_newer(store.latest(other, 0), post);
  node.hue = is_newest ? theme.orange : Hue{};
  node.badge = number_text(id + 1);
  node.click = {
      .control = "node", .value = Value{node.badge}, .tip = fill(t::take_node, {{"node", id + 1}})};
  kit::draw_node(canvas, model, node);
  // Both registers get the same size, which the kit's value and detail lines wouldn't give them.
  const bool is_large = node.radius >= 44;
  const TextSize size = is_large ? TextSize::strong : TextSize::small_strong;
  const bool is_hidden = model.is_holding_reply(id);  // drawn dashed, since no reader sees it
  const float offset = reply == 0 && !is_hidden ? 0.f : is_large ? 11.f : 8.5f;
  const auto [x, y] = node.center;
  canvas.text({x, y - offset}, model.name_of_post(post, 0),
              {size, post == 0 ? theme.text_soft : theme.text, Align::center});
  if (reply != 0)
    canvas.text({x, y + offset}, model.name_of_post(reply, 1), {size, theme.text, Align::center});
  if (is_hidden) {
    kit::draw_pill_in(canvas, Box::around({x, y + offset + 2}, 46, 17),
                      {.text = t::message_reply,
                       .hue = theme.orange,
                       .look = kit::Look::dashed,
                       .size = TextSize::small});
  }
}

std::string label_of(const Message& message, const ConsistencyLevels& model) {
  switch (static_cast<DatabaseMessageKind>(message.kind)) {
    case DatabaseMessageKind::write:
      return t::write;
    case DatabaseMessageKind::read:
      return t::read;
    case DatabaseMessageKind::reply:
      return t::message_value;
    case DatabaseMessageKind::data: {
      const auto key = model.key_carried_by(message);
      return !key ? t::message_copy : *key == 0 ? t::message_post : t::message_reply;
    }
    case DatabaseMessageKind::answer:
      return t::message_done;
    default:
      return t::message_ack;
  }
}

void draw_traffic(Canvas& canvas, const Layout& layout, const ConsistencyLevels& model) {
  // During the replication lag, a write waits at the start of each link.
  for (const StoreCall& call : model.store().calls()) {
    if (model.is_holding() || call.kind != Operation::write ||
        !model.store().is_held_back(call.write))
      continue;
    for (NodeId to = 0; to < columns; ++to) {
      // On a phone, the link between Nodes 2 and 3 is so short that the write would hide its cut.
      const bool hides_cut = layout.is_phone && model.cut() && call.node != 0 && to != 0;
      if (to == call.node || hides_cut) continue;
      kit::draw_traveling_pill(canvas, layout.node_link(call.node, to), 0,
                               {.text = call.key == 0 ? t::message_post : t::message_reply,
                                .hue = canvas.theme().orange,
                                .look = kit::Look::dashed});
    }
  }
  kit::draw_messages(
      canvas, model,
      {.path = [&](int from, int to) { return layout.lane_link(from, to); },
       .label = [&](const Message& message) { return label_of(message, model); },
       // The clock stops on convergence, which would strand the last acknowledgments.
       // Only the Strong level waits for a replica's acknowledgment.
       .shown =
           [&](const Message& message) {
             return !model.store().settled() && !model.is_held(message) &&
                    (model.promises(rung("linearizable")) ||
                     message.kind != static_cast<std::uint8_t>(DatabaseMessageKind::ack));
           }});
}

// Held updates wait under the node that they are for.
void draw_inbox(Canvas& canvas, const Layout& layout, NodeId to, const ConsistencyLevels& model) {
  const kit::Dim noun = kit::as_noun(canvas, "write");
  const auto progress_from = [&](NodeId from) {
    return model.delivery_progress(model.lane_of_node(from), model.lane_of_node(to));
  };
  const NodeId senders[] = {to == 0 ? 1u : 0u, to == 2 ? 1u : 2u};
  const bool has_both = progress_from(senders[0]) && progress_from(senders[1]);
  const float width = kit::Sizes{canvas.region()}.pick(64, 45, 45);
  for (const NodeId from : senders) {
    const auto progress = progress_from(from);
    if (!progress) continue;
    const float offset = !has_both ? 0 : (from == senders[0] ? -1.f : 1.f) * (width / 2 + 3);
    const ImVec2 at{layout.nodes[to].center.x + offset, layout.inbox_y};
    if (*progress > 0) {
      canvas.disc(LineSegment{at, layout.nodes[to].bounds().bottom_middle()}.at(*progress), 7,
                  canvas.theme().orange.fill);
      continue;
    }
    const auto key = model.key_sent_by(from);
    const std::string control = model.deliver_id(from, to);
    kit::draw_waiting_message(canvas, model,
                              {.at = at,
                               .to = layout.nodes[to].center,
                               .text = !key        ? t::message_copy
                                       : *key == 0 ? t::message_post
                                                   : t::message_reply,
                               .hue = canvas.theme().orange,
                               .deliver = {{control, {}}, model.controls().find(control)->label},
                               .width = width});
  }
}

// Under a client's card: a button for its write, and a reload to drag to a node.
void draw_moves(Canvas& canvas, const Layout& layout, NodeId client,
                const ConsistencyLevels& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const Box& card = layout.cards[client];
  const Command write{client == 0 ? "post" : client == 1 ? "reply" : "", {}};
  kit::Draggable reload{
      phrase({"reload-", client}), fill(t::reload_of, {{"name", t::people[client]}}), {}, {}};
  for (NodeId node = 0; node < columns; ++node) {
    const Command read{model.read_id(client, node), {}};
    if (kit::can_touch(canvas, model, read))
      reload.spots.push_back({layout.nodes[node].bounds().inset_by(-6),
                              {read, fill(t::node_number, {{"node", node + 1}})}});
  }
  const bool can_write = kit::can_touch(canvas, model, write),
             has_both = can_write && !reload.spots.empty();
  const float width = std::min(sizes.pick(92, 72, 64), has_both ? card.width / 2 - 1 : card.width);
  const auto place = [&](float side) {
    const float height = sizes.pick(32, 24, 26);
    return Box::around(
        {card.center().x + (has_both ? side * (width / 2 + 2) : 0), card.bottom() + height / 2 + 4},
        width, height);
  };
  kit::draw_button(canvas, model, place(-1), {write},
                   client == 0 ? t::message_post : t::message_reply, theme.orange);
  if (reload.spots.empty()) return;
  reload.box = place(1);
  if (reload.spots.size() == 1) {
    kit::draw_button(canvas, model, reload.box, {reload.spots[0].action.command}, t::reload,
                     theme.blue);
    return;
  }
  const kit::Drag drag = kit::draggable(canvas, model, reload);
  const kit::Dim noun = kit::as_noun(canvas, "read");
  const Box box = Box::around(drag.at, reload.box.width, reload.box.height);
  kit::draw_pill_in(canvas, box.inset_by(drag.is_hovered || drag.is_lifted ? -2 : 0),
                    {.text = t::reload,
                     .hue = theme.blue,
                     .look = kit::Look::solid,
                     .size = sizes.label_strong()});
}

kit::Callout callout_for(const Theme& theme, const StoreCall& call,
                         const ConsistencyLevels& model) {
  if (!call.answered()) {
    // A call that doesn't wait is over within 10 ms.
    const bool is_waiting =
        model.store().now() - call.sent_at > distributed::simulation::milliseconds(10);
    if (!is_waiting || call.service == Service::eventual) return {};
    if (call.service == Service::strong && model.cut() && call.node == 2)
      return {t::callout_no_majority, t::callout_no_majority_detail};
    return {.title =
                call.service == Service::strong ? t::callout_majority : t::callout_catching_up};
  }
  switch (model.anomaly_of(call)) {
    case Anomaly::own_write:
      return {t::callout_own, t::callout_own_detail, theme.red};
    case Anomaly::went_back:
      return {t::callout_back, t::callout_back_detail, theme.red};
    case Anomaly::reply_first:
      return {t::callout_reply, t::callout_reply_detail, theme.red};
    case Anomaly::stale:
      return {t::callout_stale, t::callout_stale_detail, theme.red};
    case Anomaly::none:
      break;
  }
  if (call.kind == Operation::write || call.write == 0) return {};
  if (call.service == Service::strong) return {t::callout_fresh, t::callout_overlap, theme.green};
  return {.title = t::callout_fresh, .hue = theme.green};
}

}  // namespace

void ConsistencyLevelsView::draw(Canvas& canvas, const Box& area, const ConsistencyLevels& model) {
  const bool is_task = canvas.has_cue("task");
  const bool has_strip = !is_task || area.height >= 300;
  const Layout layout{has_strip ? draw_guarantees(canvas, area, model) : area, kit::Sizes{area},
                      is_task || model.is_holding()};
  draw_links(canvas, layout, model);
  // Keyboard focus uses the first bounds that are set, so start with the selected card.
  canvas.set_control_bounds("client", layout.cards[model.client()]);
  for (NodeId i = 0; i < columns; ++i) {
    bool takes_part = model.feed(i).last != nullptr;
    for (NodeId node = 0; node < columns; ++node)
      takes_part |= canvas.offers(model.read_id(i, node));
    {
      const kit::Dim bystander{canvas, takes_part || !is_task ? 0 : 0.65f};
      const Box& card = layout.cards[i];
      const float radius = layout.face_radius;
      draw_feed(canvas, card, i, model);
      if (radius > 0) {
        kit::draw_face(canvas, {card.center().x, card.y - 0.6f * radius}, radius,
                       mood_of(i, model));
      } else if (is_task) {
        kit::draw_face(canvas, {card.center().x, card.y + 7}, 11, mood_of(i, model));
      }
    }
    draw_replica(canvas, layout.nodes[i], i, model);
  }
  for (NodeId i = 0; i < columns; ++i) draw_inbox(canvas, layout, i, model);
  for (NodeId i = 0; i < columns && is_task; ++i) draw_moves(canvas, layout, i, model);
  const bool has_room_for_callout = area.height >= 250 && !is_task;
  if (const StoreCall* call = latest_call(model); call && has_room_for_callout) {
    kit::Callout callout = callout_for(canvas.theme(), *call, model);
    const bool is_about_node = !call->answered();
    callout.edge = is_about_node ? kit::Edge::above : kit::Edge::below;
    if (!kit::Sizes{area}.is_laptop()) callout.detail.clear();  // it would cover the nodes
    // On a phone, these would hide the client's link only to repeat the strip.
    const Anomaly anomaly = is_about_node ? Anomaly::none : model.anomaly_of(*call);
    const bool is_redundant = kit::Sizes{area}.is_phone() &&
                              (anomaly == Anomaly::own_write || anomaly == Anomaly::went_back);
    if (!callout.title.empty() && !is_redundant) {
      kit::draw_callout(canvas,
                        is_about_node ? layout.nodes[call->node].bounds()
                                      : layout.cards[ConsistencyLevels::client_of(*call)],
                        callout);
    }
  }
  // Only a change of level leaves messages in the record but no calls in the store.
  if (!latest_call(model) && !model.record().messages().empty() && has_room_for_callout) {
    const ImVec2 card = layout.cards[1].bottom_middle();
    kit::draw_pill(canvas, {card.x, (card.y + layout.nodes[1].bounds().y) / 2},
                   {.text = t::began_anew});
  }
  // Messages come last so that they steer around the callout's text.
  draw_traffic(canvas, layout, model);
}

}  // namespace microsims
