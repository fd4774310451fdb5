#include "replica_repair/view/view.hpp"

#include <algorithm>

#include "replica_repair/staging.hpp"
#include "replica_repair/texts.hpp"
#include "replica_repair/view/shelves.hpp"
#include "replica_repair/view/tree.hpp"
#include "stage/model/words.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace repair_scene {

namespace texts = replica_repair_texts;

namespace {

using namespace cast;
using RowId = ReplicaRepair::RowId;
using Kind = RowMessage::Kind;
using Mechanism = ReplicaRepair::Mechanism;

Color color_of(const ReplicaRepair& album, Kind kind) {
  if (kind == Kind::repair && album.read_result() == ReplicaRepair::ReadResult::revived)
    return Color::bad;
  // Indexed by Kind.
  constexpr Color colors[] = {Color::write, Color::write, Color::good, Color::read,
                              Color::read,  Color::good,  Color::peer, Color::peer};
  return colors[static_cast<std::size_t>(kind)];
}

Shelves shelves_on(const Board& board) {
  return {board.has_layout(Layout::trees) ? board.pick(wide_trees, narrow_trees)
                                          : board.pick(wide_shelves, narrow_shelves),
          board.em(),
          board.shows(Part::stand_ins)  ? 3u
          : board.shows(Part::stand_in) ? 1u
                                        : 0u};
}

struct AlbumScene : Shelves {
  Board& board;
  const ReplicaRepair& album;

  const ReplicatedRows& replicas = album.replicas();

  bool is_shown(int endpoint) const {
    return endpoint == 0 ? board.shows(Part::client)
                         : static_cast<NodeId>(endpoint) <= replica_count + stand_ins;
  }

  // Anti-entropy's messages go both ways, so its arrows show only which way the photos went.
  void draw_copied_photos(bool is_past) const {
    for (const auto& [node, row, mechanism] : album.repairs()) {
      if (mechanism != Mechanism::anti_entropy) continue;
      for (NodeId source = 0; source < replica_count; ++source) {
        if (!replicas.up(source) || album.is_repaired(source, row) ||
            replicas.copy(source, row) != replicas.copy(node, row))
          continue;
        draw_wire(board, route_of(static_cast<int>(source) + 1, static_cast<int>(node) + 1),
                  replicas.is_back(row) ? Color::bad : Color::good, is_past);
      }
    }
  }

  // The messages that were sent last leave their arrows behind, until the next command.
  void draw_network() const {
    const int top = is_shown(0) ? 0 : 1;
    for (NodeId node = 0; node < replica_count + std::min(stand_ins, NodeId{1}); ++node) {
      const int endpoint = static_cast<int>(node) + 1;
      if (endpoint != top) draw_idle_wire(board, route_of(top, endpoint), !replicas.up(node));
    }
    if (!album.has_new_messages()) return;
    const std::vector<Message>& messages = album.record().messages();
    if (static_cast<Kind>(messages.back().kind) >= Kind::hashes)
      return draw_copied_photos(board.is_past(messages.back().sent));
    for (auto message = messages.rbegin();
         message != messages.rend() && message->sent == messages.back().sent; ++message) {
      if (message->fate != Delivery::arrived || !is_shown(message->from) || !is_shown(message->to))
        continue;
      draw_wire(board, route_of(message->from, message->to),
                color_of(album, static_cast<Kind>(message->kind)), board.is_past(message->sent));
    }
  }

  Box draw_node(NodeId node, Color color) const {
    const bool is_up = replicas.up(node);
    const Chip crash = crash_chip({ReplicaRepair::node_control_id(node), is_up}, is_up,
                                  node_name(static_cast<int>(node)));
    Server server{.at = token_of(node),
                  .radius = radius_of(node),
                  .number = phrase({node + 1}),
                  .color = color,
                  .health = is_up ? Health::up : Health::down};
    // Crashing a stand-in rarely matters until it holds a hint, so its chip stays out of the way until then.
    const bool is_idle =
        stand_ins > 1 && node >= replica_count && is_up && album.hints_of(node) == 0;
    if (is_idle && board.offers(crash.action.command)) {
      server.chips.is_owner_tappable = false;
      const Box token = draw_server(board, server);
      touch::tap(board.canvas(), album, board.to_canvas(token), crash.action);
      return token;
    }
    server.chips = {{crash}, Side::right};
    return draw_server(board, server);
  }

  // The middle shelf has the named target, and the photo's other copies answer to a tap as well.
  void offer_photo(NodeId node, RowId row, const Box& box) const {
    const Command select{"photo", row + 1.0};
    if (!board.offers(select)) return board.explain_inert(box);
    const touch::Feedback feedback =
        node == 1 ? touch::tap(board.canvas(), album, board.to_canvas(box),
                               {select, fill(texts::select_photo, {{"row", row + 1}})})
                  : touch::tap_also(board.canvas(), album, board.to_canvas(box), select);
    if (feedback.is_hovered) board.box(box, 3, {0, board.hue(Color::read).fill, 0.15f * em});
  }

  // It goes above its photo, unless the node or its chip is in the way.
  void draw_diagnosis(NodeId node, const Box& token) const {
    const auto diagnosis = album.diagnose(node);
    if (!diagnosis) return;
    const Box photo = plan.shelves.photo(node, diagnosis->row);
    if (diagnosis->words.view() == texts::callout_back.view() && album.reviver() == node &&
        board.has_layout(Layout::shelves)) {
      draw_stamp(board, above(photo, -0.35f), diagnosis->words);
      return;
    }
    Box label = board.box_at(above(photo, 0.2f), label_size(board, diagnosis->words));
    if (!board.is_free(label))
      label.x =
          std::max(label.x, token.right() + chip_size(board, stage_texts::restart_chip).x + em);
    draw_label(board, label.center(), diagnosis->words, tone_color(diagnosis->tone, Color::down));
  }

  // Left out if a diagnosis has taken its place.
  void draw_status(const Anchor& at, std::string_view words, Color color, float width = 0) const {
    const Type type{.color = board.theme().text_soft,
                    .align = Align::left,
                    .width = width,
                    .is_bold = color != Color::idle};
    if (board.is_free(board.box_at(at, board.measure(words, type)).inset_by(0.15f * em)))
      draw_text(board, at, words, color, type);
  }

  Box padded_shelf(NodeId node) const { return shelf_of(node).middle(shelf_of(node).width - em); }

  void draw_replica(NodeId node) const {
    const Box token = draw_node(node, Color::idle);
    // Plain photos come first, so that they don't cover a neighbor's frame.
    for (const bool is_framed : {false, true}) {
      for (RowId row = 0; row < ReplicaRepair::rows; ++row) {
        const Color frame = frame_of(album, node, row);
        if ((frame != Color::idle) != is_framed) continue;
        const Box photo = plan.shelves.photo(node, row);
        const Pen::Scope fading = board.fade(replicas.up(node) || is_framed ? 0 : 0.6f);
        draw_copy(board, photo, row, replicas.copy(node, row), frame);
        offer_photo(node, row, photo);
      }
    }
    draw_diagnosis(node, token);
    draw_status(plan.status(padded_shelf(node)), album.node_status(node),
                album.is_healthy(node) ? Color::idle : Color::bad);
  }

  void draw_stand_in(NodeId node) const {
    const std::size_t count = album.hints_of(node);
    const Color color = count > 0 ? Color::write : Color::idle;
    const Box token = draw_node(node, color), shelf = padded_shelf(node);
    if (stand_ins > 1)
      return draw_status(plan.hint_count(shelf),
                         fill(count > 0 ? texts::keeps_hints : texts::stand_in, {{"count", count}}),
                         color);
    if (count == 0) return draw_status(right_of(token), texts::stand_in, color);
    const Box envelope = draw_flying_envelope(board, right_of(token), "", color);
    board.explain_inert(envelope, texts::held_until_restart);
    draw_status(
        right_of(envelope),
        fill(texts::holds_writes, {{"count", count}, {"node", replicas.hints().front().owner + 1}}),
        color, shelf.right() - envelope.right());
  }

  // The selected photo has its column marked, if the learner can change it or delete it.
  void draw_number(RowId row) const {
    const Box lowest = plan.shelves.photo(replica_count - 1, row).inset_by(-0.12f * em);
    const Box tab{lowest.x, shelf_of(0).y - 1.25f * em, lowest.width, 1.2f * em};
    if (album.current_row() == row &&
        (board.offers({"photo", row + 1.0}) || board.offers({"delete", {}}))) {
      board.box({tab.x, tab.y, tab.width, lowest.bottom() - tab.y}, 5,
                {mixed(board.theme().board, board.hue(Color::read).fill, 0.3f)});
      draw_tile(board, tab, {phrase({row + 1}), Color::read});
    } else {
      draw_note(board, tab.center(), phrase({row + 1}));
    }
  }

  // The chips form a row, in which each hangs on the one before it. The gap above keeps their touch targets on the canvas.
  void draw_client_with_chips() const {
    Box last =
        draw_client(board, inside(board.bounds(), Side::above, 0.45f, Flush::start), texts::client);
    const bool has_several = board.offers({"write", {}}) && board.offers({"read", {}});
    const Chip chips[] = {{texts::write, {{"write", {}}}, Color::write},
                          {texts::erase, {{"delete", {}}}, Color::write},
                          {texts::read, {{"read", {}}}, Color::read}};
    for (const Chip& chip : chips) {
      if (!board.offers(chip.action.command)) continue;
      hang_chips(board, last,
                 {.all = {chip}, .side = Side::right, .is_owner_tappable = !has_several});
      last = board.box_at(right_of(last, 0.5f), chip_size(board, chip.text));
    }
  }

  void draw_tree() const {
    draw_comparison(board, album, plan.shelves, plan.tree);
    const std::optional<TreeDiff>& diff = album.tree_diff();
    const Text pair = album.repairs().empty() ? texts::tree_pair : texts::tree_before;
    const Box& room = plan.tree_caption;
    const Box title = board.text(inside(room, Side::above, 0, Flush::start),
                                 diff ? fill(pair, {{"a", diff->a + 1}, {"b", diff->b + 1}})
                                      : std::string{texts::tree.view()},
                                 {.align = Align::left, .width = room.width});
    const std::string count = album.hashes_compared();
    if (title.height + board.measure(count, {.width = room.width}).y <= room.height)
      draw_note(board, below(title, 0, Flush::start), count, Align::left, room.width);
  }

  void draw() const {
    if (board.has_layout(Layout::trees)) draw_tree();
    for (NodeId node = 0; node < replica_count + stand_ins; ++node)
      draw_ground(board, shelf_of(node), 0.7f * em);
    draw_network();
    for (RowId row = 0; row < ReplicaRepair::rows; ++row) draw_number(row);
    for (NodeId node = 0; node < replica_count + stand_ins; ++node)
      node < replica_count ? draw_replica(node) : draw_stand_in(node);
    if (board.shows(Part::client)) draw_client_with_chips();
    // These affect all the shelves, so they hang on none of them.
    draw_chip(board, plan.compare_chip, {texts::compare, {{"compare", {}}}});
    draw_chip(board, plan.skip_days_chip, {texts::days_later, {{"days-later", {}}}});
    draw_traffic(board, [this](const Message& message) -> std::optional<Flight> {
      if (!is_shown(message.from) || !is_shown(message.to)) return std::nullopt;
      return Flight{route_of(message.from, message.to), album.label_of(message),
                    color_of(album, static_cast<Kind>(message.kind))};
    });
  }
};

}  // namespace
}  // namespace repair_scene

void ReplicaRepairView::draw(Canvas& canvas, const Box& area, const ReplicaRepair& model) {
  cast::Board board{canvas, area, model};
  if (board.has_layout(repair_scene::Layout::search))
    return repair_scene::draw_tree_search(board, model);
  repair_scene::AlbumScene{repair_scene::shelves_on(board), board, model}.draw();
}

}  // namespace microsims
