#include "replication_lag/view_site.hpp"

#include <cstdlib>

#include "replication_lag/staging.hpp"
#include "replication_lag/texts.hpp"
#include "replication_lag/view_phone.hpp"
#include "stage/model/words.hpp"
#include "stage/texts.hpp"

namespace microsims::replication_lag_sim {
namespace {

namespace texts = replication_lag_texts;
using namespace cast;
using distributed::simulation::never;
using Kind = distributed::replication::DatabaseMessageKind;

struct SitePlan {
  Point first_node;
  float pitch, radius, chip_reach;
  Box plate, first_row;  // under each node; x is relative to the node's
  float status;
  Point shoulder;  // where a request's wire bends, relative to the node
  float request_lane, held, log_lane;
};
constexpr SitePlan wide_site{.first_node = {402, 178},
                             .pitch = 168,
                             .radius = 56,
                             .chip_reach = 28,
                             .plate = {-76, 140, 152, 274},
                             .first_row = {-65, 280, 130, 36},
                             .status = 263,
                             .shoulder = {-68, -68},
                             .request_lane = 20,
                             .held = 466,
                             .log_lane = 540};
constexpr SitePlan narrow_site{.first_node = {49.5f, 187},
                               .pitch = 97,
                               .radius = 23,
                               .chip_reach = 5,
                               .plate = {-46, 170, 92, 150},
                               .first_row = {-41, 237, 82, 22},
                               .status = 224,
                               .shoulder = {-40, -34},
                               .request_lane = 116,
                               .held = 354,
                               .log_lane = 400};

struct SiteScene {
  Board& board;
  const ReplicationLag& model;

  const SitePlan& plan = board.pick(wide_site, narrow_site);
  const ReplicaSet& set = model.set();
  const distributed::replication::SingleLeader& cluster = set.cluster();
  const distributed::replication::NodeRead* read = model.current_read();
  Box phone = phone_bounds(board);
  NodeId leader = set.leader();
  bool shows_timings = board.shows(Part::timings) && !model.is_holding();

  Point seat(NodeId node) const {
    return plan.first_node + Point{plan.pitch * static_cast<float>(node), 0};
  }
  Point foot(NodeId node) const { return {seat(node).x, plan.plate.bottom() + 0.5f * board.em()}; }
  Route log_route(NodeId from, NodeId to) const {
    return via_height(foot(from), foot(to), plan.log_lane);
  }

  // From the phone to a node, past the chip that hangs above it.
  Route request_route(NodeId node) const {
    const bool is_at_edge = node == 0 && !board.is_wide();
    const Point way{is_at_edge ? -plan.shoulder.x : plan.shoulder.x, plan.shoulder.y};
    const Point bend = seat(node) + way;
    const Point port = board.is_wide()
                           ? Point{phone.center().x, phone.y - 4}
                           : Point{std::min(bend.x, phone.right() - 24), phone.bottom() + 2};
    Route route = via_height(port, bend, plan.request_lane);
    route.add(seat(node) + way.unit() * (plan.radius + 3));
    return route;
  }

  // On the wide board, the first leader is next to the phone, and has a wire in each direction.
  bool is_next_door(NodeId node) const { return node == 0 && board.is_wide(); }
  Route write_route(NodeId node, bool is_reply) const {
    if (!is_next_door(node)) return is_reply ? request_route(node).reversed() : request_route(node);
    const float y = seat(0).y + (is_reply ? 18.f : -16.f);
    const Route route{{phone.right() + 4, y}, {seat(0).x - plan.radius - 2, y}};
    return is_reply ? route.reversed() : route;
  }

  void draw_request(const Route& route, Point label, Text words, Color color) const {
    draw_wire(board, route, color);
    const Pen::Scope noun = board.as_noun(color);
    board.text(label, words, {.color = board.hue(color).text});
  }

  void draw_requests() const {
    const auto label_for = [&](NodeId node, Text words) {
      const Point port = request_route(node).at(0);
      const float aside = board.measure(words).x / 2 + 1.1f * board.em();
      return port + board.pick(Point{aside, -26}, Point{node == 0 ? aside : -aside, 9});
    };
    const auto* own = set.last_own();
    const bool is_posted_here =
        own && !own->lost && !model.survived_failover(*own) && !model.went_astray(*own);
    if ((is_posted_here || model.shows_visitors()) && (is_next_door(leader) || !read)) {
      const Route route = write_route(leader, false);
      draw_request(route,
                   is_next_door(leader) ? route.at(0.45f) - Point{0, 24}
                                        : label_for(leader, texts::post_short),
                   texts::post_short, Color::write);
    }
    if (is_posted_here && is_next_door(leader) && own->confirmed) {
      const Route route = write_route(leader, true);
      draw_request(route, route.at(0.55f) + Point{0, 26}, texts::phone_saved, Color::good);
    }
    if (!read) return;
    const Route route = request_route(read->node);
    draw_request(read->served_at == never ? route : route.reversed(),
                 label_for(read->node, texts::read), texts::read, Color::read);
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
      const float stem = plan.log_lane - foot(node).y - board.em();
      draw_idle_wire(board,
                     log_route(leader, node)
                         .trimmed(cuttable == leader ? stem : 0, cuttable == node ? stem : 0),
                     !cluster.up(node));
    }
    draw_link(board, {{foot(cuttable), {seat(cuttable).x, plan.log_lane - board.em()}},
                      set.cut_off().has_value(),
                      {{"cut-leader", !set.cut_off()},
                       set.cut_off() ? texts::tip_heal : texts::tip_partition}});
    for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
      if (node == leader) continue;
      const float undelivered = plan.held - foot(node).y + 1.35f * board.em();
      const bool waits = delivery_to(node) == 0.f;
      if (waits) draw_idle_wire(board, {foot(node), {seat(node).x, plan.held}}, true);
      if (carries(node))
        draw_wire(board, log_route(leader, node).trimmed(0, waits ? undelivered : 0), Color::write);
      if (shows_timings) {
        draw_note(board, {seat(node).x - 1.1f * board.em(), plan.log_lane - 1.4f * board.em()},
                  node == 0 ? "" : ms_text(1000 * set.settings().way(leader, node)), Align::right);
      }
    }
    // Envelopes pass beside the label.
    const float aside = (shows_timings ? 1.1f : 1.8f) * board.em();
    const bool is_last = leader + 1 == ReplicationLag::nodes;
    if (!set.cut_off())
      draw_note(board, {seat(leader).x + (is_last ? -aside : aside), plan.held}, texts::label_log,
                is_last ? Align::right : Align::left);
  }

  std::pair<std::string, Color> status_of(NodeId node) const {
    if (!cluster.up(node)) return {texts::is_off, Color::bad};
    if (set.cut_off() == node) return {texts::is_cut_off, Color::bad};
    if (model.holds_read(node)) return {texts::holds_read, Color::read};
    if (node == leader) {
      if (set.failovers() > 0 && !cluster.degraded()) return {texts::new_leader, Color::lead};
      return {model.leader_words(), Color::idle};
    }
    const auto& log = cluster.log(node);
    if (!log.empty() && cluster.writes()[log.back().write - 1].lost)
      return {texts::has_diverged, Color::bad};
    if (cluster.unseen(node) == 0) return {texts::in_step, Color::idle};
    // Under heavy traffic, this label would flicker.
    if (cluster.lag(node) == 0 && !model.has_visitor_writes())
      return {texts::is_applying, Color::write};
    // The clock stops for a held log, so a lag in milliseconds would mean nothing.
    if (model.is_holding()) return {texts::is_behind, Color::write};
    return {fill(texts::lag, {{"time", ReplicationLag::duration_text(cluster.lag_time(node))}}),
            Color::write};
  }

  // The same positions are in view on every node, and they follow the longest log.
  void draw_log_of(NodeId node) const {
    const auto& log = cluster.log(node);
    const auto& wanted = cluster.log(leader);
    const std::size_t room = capacity(board, model), end = set.longest_log();
    std::vector<Entry> entries;
    for (std::size_t i = end - std::min(end, room); i < std::max(log.size(), wanted.size()); ++i) {
      if (i >= log.size()) {
        entries.push_back({wanted[i].write, {texts::not_yet, Color::idle, false}});
        continue;
      }
      const std::uint32_t write = log[i].write;
      const Color color = cluster.writes()[write - 1].lost    ? Color::bad
                          : write > ReplicaSet::writes_before ? Color::write
                                                              : Color::idle;
      entries.push_back({write, {"", color, color == Color::bad || i < cluster.applied(node)}});
    }
    const float room_for_chip = has_two_chips(board) ? 4 : 0;
    draw_entries(board, model, moved(plan.first_row, {seat(node).x, room_for_chip}), entries);
  }

  void draw_node(NodeId node) const {
    const bool is_up = cluster.up(node);
    const std::string name = model.name(node), number = number_text(static_cast<int>(node));
    const Chip crash = crash_chip({ReplicationLag::id(node), !is_up}, is_up, name);
    const Chip reload{texts::read_short,
                      {{"read-" + number, {}}, fill(texts::read_node, {{"node", name}})},
                      Color::read};
    const bool offers_reads = board.shows(Part::requests) && board.offers({"read-2", {}});
    const bool has_two_rows = has_two_chips(board);
    Chips above{.side = Side::above, .reach = plan.chip_reach, .is_owner_tappable = !has_two_rows};
    if (!offers_reads) above.all = {crash};
    if (offers_reads && is_up && set.last_own()) above.all = {reload};

    const bool is_behind = node != leader && cluster.unseen(node) > 0;
    const Box token =
        draw_server(board, {.at = seat(node),
                            .radius = plan.radius,
                            .number = node == 0 ? std::string{texts::leader_letter} : number,
                            .name = node == 0 ? texts::leader : texts::replica_word,
                            .value = !board.is_wide() || (node == 0 && leader != 0) ? ""
                                     : node == 0 ? std::string{texts::leader_letter}
                                                 : number,
                            .color = node == leader               ? Color::lead
                                     : read && read->node == node ? Color::read
                                                                  : Color::idle,
                            .health = !is_up      ? Health::down
                                      : is_behind ? Health::behind
                                                  : Health::up,
                            .has_crown = node == leader,
                            .chips = std::move(above)});
    draw_log_of(node);
    if (has_two_rows) {
      draw_chip(board, {seat(node).x, plan.first_row.center().y}, crash);
      touch::explain(board.canvas(), board.to_canvas(token), stage_texts::choose_action);
    }
    // The narrow board has room for one line, and usually gives it to the name.
    auto [words, color] = status_of(node);
    const bool is_routine = color == Color::idle || (color == Color::write && model.is_holding());
    if ((is_routine && !board.is_wide()) || board.measure(words).x > plan.pitch) {
      words = board.is_wide() || board.measure(name).x > plan.pitch ? "" : name;
      color = Color::idle;
    }
    board.text({seat(node).x, plan.status}, words,
               {.color = color == Color::idle ? board.theme().text_soft : board.hue(color).text,
                .is_bold = false});
  }

  void draw_held_log(NodeId node) const {
    const std::optional<float> progress = delivery_to(node);
    if (!progress) return;
    const Point at{seat(node).x, plan.held}, end{at.x, plan.plate.bottom() - board.em()};
    const std::string words = label_of(cluster.log(leader).back().write);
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

  std::string label_of(std::uint32_t write) const {
    return model.has_visitor_writes() ? ReplicationLag::initial_of(write)
                                      : std::string{model.comment_words(write)};
  }

  // Lane 0 is the phone, and lane n + 1 is node n. The wires have labels, so envelopes can stay small.
  std::optional<Flight> flight_of(const Message& message) const {
    const auto kind = static_cast<Kind>(message.kind);
    const auto node = static_cast<NodeId>(std::max(message.from, message.to) - 1);
    // The clock may stop before the cross for a lost entry has faded.
    if (model.is_held(message) || (model.is_holding() && !message.is_in_flight())) return {};
    if (kind == Kind::read) return Flight{request_route(node), "", Color::read};
    if (kind == Kind::reply)
      return Flight{request_route(node).reversed(), "",
                    model.is_bad_answer(message) ? Color::bad : Color::read};
    if (kind == Kind::write) return Flight{write_route(node, false)};
    if (kind == Kind::answer) return Flight{write_route(node, true), "", Color::good};
    const Route route =
        log_route(static_cast<NodeId>(message.from - 1), static_cast<NodeId>(message.to - 1));
    // The copies leave together, so the faster ones get a head start to keep them apart.
    const auto lead = static_cast<float>(3 - std::abs(message.to - message.from));
    if (kind != Kind::ack) return Flight{route.trimmed(1.5f * lead * board.em(), 0)};
    if (set.settings().mode == distributed::replication::ReplicationMode::asynchronous) return {};
    return Flight{route, shows_timings ? Text{} : texts::label_ack, Color::good};
  }

  void draw() const {
    for (NodeId node = 0; node < ReplicationLag::nodes; ++node)
      draw_ground(board, moved(plan.plate, {seat(node).x, 0}), 0.9f * board.em());
    draw_log_wires();
    draw_requests();
    for (NodeId node = 0; node < ReplicationLag::nodes; ++node) draw_node(node);
    for (NodeId node = 0; node < ReplicationLag::nodes; ++node) draw_held_log(node);
    draw_phone(board, model);
    if (read && model.holds_read(read->node) && board.shows(Part::positions)) {
      const Point at{seat(read->node).x + plan.shoulder.x - 2 * board.em(),
                     plan.request_lane + board.pick(4.f, 24.f)};
      draw_flying_envelope(board, at, fill(texts::label_needs, {{"position", set.told()}}),
                           Color::read);
    }
    draw_traffic(board, [this](const Message& message) { return flight_of(message); });
  }
};

}  // namespace

void draw_site(Canvas& canvas, const Box& area, const ReplicationLag& model) {
  Board board{canvas, area, model};
  SiteScene{board, model}.draw();
}

}  // namespace microsims::replication_lag_sim
