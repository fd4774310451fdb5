#include "replication_lag/view/view.hpp"

#include <cstdlib>

#include "replication_lag/narrator/captions.hpp"
#include "replication_lag/staging.hpp"
#include "replication_lag/texts.hpp"
#include "replication_lag/view/phone.hpp"
#include "stage/model/words.hpp"
#include "stage/texts.hpp"

namespace microsims::replication_lag_sim {
namespace {

namespace texts = replication_lag_texts;
using namespace cast;
using distributed::simulation::never;
using Kind = distributed::replication::DatabaseMessageKind;

struct SitePlan {
  Seats nodes;
  float radius, chip_reach;
  Box plate, first_row;  // relative to each node, like `request_bend`
  Point request_bend;
  Point request_port;  // relative to the phone's top left corner
  float request_wire_y, log_wire_y;
  std::size_t letters_per_row;
  PhonePlan phone;
};
constexpr SitePlan wide_site{.nodes = {.first = {402, 178}, .step = {168, 0}},
                             .radius = 56,
                             .chip_reach = 28,
                             .plate = {.x = -76, .y = -38, .width = 152, .height = 274},
                             .first_row = {.x = -65, .y = 104, .width = 130, .height = 36},
                             .request_bend = {-68, -68},
                             .request_port = {96, -4},
                             .request_wire_y = 20,
                             .log_wire_y = 540,
                             .letters_per_row = 4,
                             .phone = {.body = {.x = 16, .y = 88, .width = 192, .height = 342},
                                       .photo = {.x = 18, .y = 22, .width = 156, .height = 156},
                                       .first_row = {.x = 18, .y = 194, .width = 156, .height = 36},
                                       .ann = {264, 462},
                                       .ann_height = 150,
                                       .outcome = {.side = Side::below, .gap = -0.85f},
                                       .bubble_width = 185}};
constexpr SitePlan narrow_site{
    .nodes = {.first = {49.5f, 188}, .step = {97, 0}},
    .radius = 20,
    .chip_reach = 7,
    .plate = {.x = -46, .y = -17, .width = 92, .height = 149},
    .first_row = {.x = -41, .y = 49, .width = 82, .height = 22},
    .request_bend = {-40, -34},
    .request_port = {102.5f, 98},
    .request_wire_y = 116,
    .log_wire_y = 400,
    .letters_per_row = 3,
    .phone = {.body = {.x = 4, .y = 3, .width = 224, .height = 96},
              .photo = {.x = 16, .y = 10, .width = 76, .height = 76},
              .first_row = {.x = 100, .y = 10, .width = 112, .height = 22},
              .ann = {358, 61},
              .ann_height = 60,
              .outcome = {.side = Side::right, .flush = Flush::end}}};

// Moves the logs down, to make room for a chip between each node and its log.
constexpr SitePlan with_chip_row(SitePlan plan, float row_height) {
  const float usual_height = plan.first_row.height;
  plan.first_row.y += 1.3f * usual_height;
  plan.first_row.height = row_height;
  plan.plate.height += 3.4f * row_height - 2.3f * usual_height;
  plan.log_wire_y += 0.25f * usual_height;
  return plan;
}

constexpr SitePlan wide_site_with_chips = with_chip_row(wide_site, 30);
constexpr SitePlan narrow_site_with_chips = with_chip_row(narrow_site, 19);

struct SiteScene {
  Board& board;
  const ReplicationLag& model;

  const bool offers_reads = board.offers({"read-2", {}});
  const bool has_two_chips = offers_reads && board.offers({"leader-1", false});
  const SitePlan& plan = has_two_chips ? board.pick(wide_site_with_chips, narrow_site_with_chips)
                                       : board.pick(wide_site, narrow_site);
  const ReplicaSet& set = model.set();
  const distributed::replication::SingleLeader& cluster = set.cluster();
  const distributed::replication::NodeRead* read = model.current_read();
  const NodeId leader = set.leader();
  const float em = board.em();
  const bool shows_timings = board.shows(Part::timings) && !model.is_holding();
  const std::size_t columns = model.has_visitor_writes() ? plan.letters_per_row : 1;

  Point seat(NodeId node) const { return plan.nodes[static_cast<int>(node)]; }
  Box plate(NodeId node) const { return moved(plan.plate, seat(node)); }
  Point log_port(NodeId node) const { return {seat(node).x, plate(node).bottom() + 0.5f * em}; }
  Point envelope_seat(NodeId node) const { return log_port(node) + Point{0, 2 * em}; }
  Route log_route(NodeId from, NodeId to) const {
    return via_height(log_port(from), log_port(to), plan.log_wire_y);
  }

  // From the phone to a node, past the chip that hangs above it.
  Route request_route(NodeId node, bool is_reply) const {
    Route route = via_height(plan.request_port + plan.phone.body.top_left(),
                             seat(node) + plan.request_bend, plan.request_wire_y);
    route.add(seat(node) + plan.request_bend.unit() * (plan.radius + 3));
    return is_reply ? route.reversed() : route;
  }

  void draw_request(NodeId node, bool is_reply, Text words, Color color) const {
    Microseconds sent{};
    for (const Message& message : model.record().messages()) {
      if (message.from == 0 || message.to == 0) sent = message.sent;
    }
    draw_wire(board, request_route(node, is_reply), color, board.is_past(sent));
    const Point corner = request_route(node, false).points()[1];
    draw_if_free(board, right_of(box_around(corner), 1), words, {.color = board.hue(color).text});
  }

  void draw_latest_request() const {
    if (read) return draw_request(read->node, read->served_at != never, texts::read, Color::read);
    const auto* own = set.last_own();
    if (own ? own->lost || model.survived_failover(*own) || model.never_reached_leader(*own)
            : !model.shows_visitors())
      return;
    if (own && own->acknowledged_at != never)
      return draw_request(leader, true, texts::phone_saved, Color::good);
    draw_request(leader, own && own->confirmed, texts::group_write, Color::write);
  }

  std::optional<float> delivery_to(NodeId node) const {
    return model.delivery_progress(static_cast<int>(leader) + 1, static_cast<int>(node) + 1);
  }

  void draw_log_wires() const {
    const auto carries = [&](NodeId node) {
      return cluster.up(node) && cluster.up(leader) && cluster.lag(node) > 0 &&
             cluster.network().connected(leader, node);
    };
    const NodeId cuttable = set.cut_off().value_or(leader);
    for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
      if (node == leader || carries(node)) continue;
      // The link below draws its own part of the way.
      const float stem = plan.log_wire_y - log_port(cuttable == leader ? leader : node).y - em;
      draw_idle_wire(board,
                     log_route(leader, node)
                         .trimmed(cuttable == leader ? stem : 0, cuttable == node ? stem : 0),
                     !cluster.up(node));
    }
    draw_link(board, {{log_port(cuttable), {seat(cuttable).x, plan.log_wire_y - em}},
                      set.cut_off().has_value(),
                      {{"cut-leader", !set.cut_off()},
                       set.cut_off() ? texts::tip_heal : texts::tip_partition}});
    for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
      if (node == leader) continue;
      const float undelivered = envelope_seat(node).y - log_port(node).y + 1.35f * em;
      const bool waits = delivery_to(node) == 0.f;
      if (waits) draw_idle_wire(board, {log_port(node), envelope_seat(node)}, true);
      if (carries(node))
        draw_wire(board, log_route(leader, node).trimmed(0, waits ? undelivered : 0), Color::write);
      if (shows_timings && node > 0) {
        draw_note(board, left_of(box_around({seat(node).x, plan.log_wire_y - 1.4f * em}, em), 0),
                  ms_text(1000 * set.settings().way(leader, node)));
      }
    }
    if (set.cut_off()) return;
    draw_note(board, right_of(box_around(envelope_seat(leader), em), 0), texts::label_log);
    if (const auto acks = ack_count(model); !acks.words.empty())
      draw_tag(board, below(plate(leader), 0), acks.words, tone_color(acks.tone, Color::lead));
  }

  // The same positions are in view on every node, and they follow the longest log.
  void draw_log_of(NodeId node, const CommentGrid& grid) const {
    const auto& log = cluster.log(node);
    const auto& wanted = cluster.log(leader);
    std::size_t place = 0;
    const std::size_t room = 3 * columns;
    const std::size_t end = set.longest_log();
    for (std::size_t i = end - std::min(end, room); i < std::max(log.size(), wanted.size()); ++i) {
      if (i >= log.size()) {
        draw_comment(board, model, grid, place++, wanted[i].write,
                     {texts::not_yet, Color::idle, false});
        continue;
      }
      const std::uint32_t write = log[i].write;
      const Color color = cluster.writes()[write - 1].lost    ? Color::bad
                          : write > ReplicaSet::writes_before ? Color::write
                                                              : Color::idle;
      draw_comment(board, model, grid, place++, write,
                   {"", color, color == Color::bad || i < cluster.applied(node)});
    }
  }

  void draw_node(NodeId node) const {
    const bool is_up = cluster.up(node);
    const std::string name = model.name(node),
                      number = node == 0 ? texts::leader_letter : phrase({node});
    const Chip crash = crash_chip({ReplicationLag::id(node), !is_up}, is_up, name);
    const Chip reload{texts::read_short,
                      {{phrase({"read-", node}), {}}, fill(texts::read_node, {{"node", name}})},
                      Color::read};
    Chips chips{.side = Side::above, .reach = plan.chip_reach, .is_owner_tappable = !has_two_chips};
    if (!offers_reads) chips.all = {crash};
    // Where the user gets only one post, it comes before any read.
    if (offers_reads && is_up && (set.last_own() || board.offers({"write", {}})))
      chips.all = {reload};

    const bool is_behind = node != leader && cluster.unseen(node) > 0;
    const Box token =
        draw_server(board, {.at = seat(node),
                            .radius = plan.radius,
                            .number = number,
                            .name = node == leader ? texts::leader : texts::replica_word,
                            .value = number,
                            .color = node == leader               ? Color::lead
                                     : read && read->node == node ? Color::read
                                                                  : Color::idle,
                            .health = !is_up      ? Health::down
                                      : is_behind ? Health::behind
                                                  : Health::up,
                            .has_crown = node == leader,
                            .chips = std::move(chips)});
    const Box first_row = moved(plan.first_row, seat(node));
    draw_log_of(node, {first_row, columns});
    if (has_two_chips) {
      draw_chip(board, above(first_row, 0.3f), crash);
      touch::explain(board.canvas(), board.to_canvas(token), stage_texts::choose_action);
    }
    const Caption caption = node_caption(model, node);
    const Type light{.color = board.theme().text_soft, .is_bold = false};
    draw_text(board, below(token, 0.05f),
              board.fitting({caption.words, ""}, plan.nodes.step.x - 3, light),
              tone_color(caption.tone, is_behind ? Color::write : Color::idle), light);
  }

  void draw_held_log(NodeId node) const {
    const std::optional<float> progress = delivery_to(node);
    if (!progress) return;
    const Point at = envelope_seat(node), end{at.x, plate(node).bottom() - em};
    const std::uint32_t write = cluster.log(leader).back().write;
    const std::string words = columns > 1 ? model.initial_of(write) : model.comment_words(write);
    if (*progress > 0) {
      draw_flying_envelope(board, between(at, end, *progress), words, Color::write);
      return;
    }
    draw_waiting_envelope(board,
                          {.at = at,
                           .label = words,
                           .destination = seat(node),
                           .deliver = {{phrase({"deliver-", node}), {}},
                                       fill(texts::deliver_to, {{"node", model.name(node)}})},
                           .drop_side = std::nullopt});
  }

  // Lane 0 is the phone, and lane n + 1 is node n. The wires have labels, so envelopes can stay small.
  std::optional<Flight> flight_of(const Message& message) const {
    const auto kind = static_cast<Kind>(message.kind);
    const auto node = static_cast<NodeId>(std::max(message.from, message.to) - 1);
    // The clock may stop before the cross for a lost entry has faded.
    if (model.is_held(message) || (model.is_holding() && !message.is_in_flight())) return {};
    if (kind == Kind::read) return Flight{request_route(node, false), "", Color::read};
    if (kind == Kind::reply)
      return Flight{request_route(node, true), "",
                    model.is_bad_answer(message) ? Color::bad : Color::read};
    if (kind == Kind::write) return Flight{request_route(node, false)};
    if (kind == Kind::answer) return Flight{request_route(node, true), "", Color::good};
    const Route route =
        log_route(static_cast<NodeId>(message.from - 1), static_cast<NodeId>(message.to - 1));
    // The copies leave together, so the faster ones get a head start to keep them apart.
    const auto lead = static_cast<float>(3 - std::abs(message.to - message.from));
    if (kind != Kind::ack) return Flight{route.trimmed(1.5f * lead * em, 0)};
    if (set.settings().mode == distributed::replication::ReplicationMode::asynchronous) return {};
    return Flight{route, shows_timings ? Text{} : texts::label_ack, Color::good};
  }

  void draw() const {
    for (NodeId node = 0; node < ReplicationLag::nodes; ++node)
      draw_ground(board, plate(node), 0.9f * em);
    draw_log_wires();
    draw_latest_request();
    for (NodeId node = 0; node < ReplicationLag::nodes; ++node) draw_node(node);
    for (NodeId node = 0; node < ReplicationLag::nodes; ++node) draw_held_log(node);
    draw_phone(board, model, plan.phone, columns);
    if (read && model.holds_read(read->node) && board.shows(Part::positions)) {
      const Anchor at =
          left_of(box_around(seat(read->node) + plan.request_bend), usual_gap, Flush::end);
      draw_flying_envelope(board, at, fill(texts::label_needs, {{"position", set.told()}}),
                           Color::read);
    }
    draw_traffic(board, [this](const Message& message) { return flight_of(message); });
  }
};

}  // namespace

void SiteView::draw(Canvas& canvas, const Box& area, const ReplicationLag& model) {
  Board board{canvas, area, model};
  SiteScene{board, model}.draw();
}

}  // namespace microsims::replication_lag_sim
