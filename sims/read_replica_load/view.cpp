#include "read_replica_load/view.hpp"

#include <algorithm>

#include "queueing/read_replicas_law.hpp"
#include "read_replica_load/staging.hpp"
#include "read_replica_load/texts.hpp"
#include "read_replica_load/view_capacity.hpp"
#include "stage/cast/cast.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::replica_scene {
namespace {

using namespace cast;
namespace texts = read_replica_load_texts;

struct ReplicaPlan {
  float leader, replicas, replicas_width;  // across
  float heading, bus, tray, token, trunk;  // down
  float tray_height, radius;
  float rate_per_unit;  // of a flow's thickness
  Point clients, spill, add;
  Seats limits, readers;
};
// clang-format off
constexpr ReplicaPlan wide_replicas{
    .leader = 306, .replicas = 704, .replicas_width = 580, .heading = 22, .bus = 76, .tray = 118,
    .token = 280, .trunk = 404, .tray_height = 64, .radius = 60, .rate_per_unit = 280,
    .clients = {96, 38}, .spill = {96, 230}, .add = {130, 404},
    .limits = {{96, 108}, {0, 46}}, .readers = {{96, 138}, {0, 46}}};
constexpr ReplicaPlan narrow_replicas{
    .leader = 88, .replicas = 258, .replicas_width = 260, .heading = 50, .bus = 78, .tray = 104,
    .token = 192, .trunk = 254, .tray_height = 40, .radius = 27, .rate_per_unit = 520,
    .clients = {0, 0}, .spill = {24, 152}, .add = {44, 275},
    .limits = {{150, 17}, {66, 0}}, .readers = {{148, 17}, {100, 0}}};
// clang-format on

struct ReplicaScene {
  Board& board;
  const ReadReplicaLoad& model;

  const ReplicaPlan& plan = board.pick(wide_replicas, narrow_replicas);
  const distributed::queueing::ReadReplicasOptions& options = model.options();
  const std::uint32_t replicas = options.replicas;
  const float em = board.em();
  const float pitch = std::min(3.1f * plan.radius,
                               plan.replicas_width / static_cast<float>(std::max(1U, replicas)));
  const double writes = load_of(options, 0).writes, reads = options.traffic.mean_rate - writes;
  // What the leader gets but can't handle. The chips of a design take the place of its flow.
  const double spilled = model.is_saturated(0) &&
                                 model.troubled_by(ReadReplicaLoad::Trouble::refusing) &&
                                 !board.shows(Part::design)
                             ? load_of(options, 0).all() - model.service_rate
                             : 0;

  const bool is_storm = model.troubled_by(ReadReplicaLoad::Trouble::storm);
  const bool is_steady = !is_storm && !model.test().drains();
  const bool is_leader_full =
      is_steady && model.is_saturated(0) && (model.rejects(true) || model.rejects(false));
  const bool is_lagging = is_steady && model.is_lagging();

  float x_of(std::uint32_t node) const {
    return node == 0 ? plan.leader
                     : row(static_cast<int>(replicas), {plan.replicas, 0},
                           pitch)[static_cast<int>(node) - 1]
                           .x;
  }
  float radius_of(std::uint32_t node) const {
    return node == 0 ? plan.radius : std::min(plan.radius, 0.36f * pitch);
  }
  Box tray_of(std::uint32_t node) const {
    const float width = std::min(1.5f * radius_of(node), 4 * em);
    return {x_of(node) - width / 2, plan.tray, width, plan.tray_height};
  }
  static std::string rate_text(Text words, double rate) {
    return fill(words, {{"rate", number_text(rate, 0)}});
  }

  // The sim's one prop: a wire as thick as its traffic. It is pale until the load runs, and then a dot
  // travels along it.
  void draw_flow(const Route& route, double rate, Color color) const {
    const float width =
        std::clamp(static_cast<float>(rate) / plan.rate_per_unit, 0.2f * em, 0.9f * em);
    const float half = width / 2 + 0.4f * em;
    const Route shaft = route.trimmed(0, half);
    const Point tip = route.at(1), base = shaft.at(1), across = (tip - base).unit().normal() * half;
    const bool is_running = model.test().under_load();
    const Pen::Scope noun = board.as_noun(color);
    const Pen::Scope pale = board.fade(is_running ? 0 : 0.35f);
    const Route line = shaft.trimmed(width / 2, width / 4).rounded(em);
    board.line(line, board.hue(color).fill, width);

    board.polygon({tip, base + across, base - across},
                  {board.hue(color).fill, board.hue(color).fill});
    if (!is_running || board.canvas().reduced_motion()) return;
    const float share = static_cast<float>(model.now().count() % 1200) / 1200;
    board.disc(line.at(share), 0.2f * em, {white, board.hue(color).fill});
  }

  void draw_rate(float x, const std::string& words, Color color) const {
    const Pen::Scope noun = board.as_noun(color);
    Type type{board.pick(Size::heading, Size::subhead), board.hue(color).text};
    if (board.measure(words, type).x > board.pick(color == Color::write ? 216.f : 520.f, 164.f))
      type.size = Size::label;
    board.text({x, plan.heading}, words, type);
  }

  void draw_reads() const {
    if (replicas == 0 && reads <= 0) return;
    if (replicas == 0 && options.readers == distributed::queueing::Readers::replicas)
      draw_note(board, {plan.replicas, plan.token}, texts::alone, Align::center, 15 * em);
    const Point source{plan.replicas, plan.heading + 1.1f * em};
    const double retries = model.retry_rate();
    draw_rate(
        plan.replicas + board.pick(0.f, 20.f),
        rate_text(retries > 0 ? texts::reads_and_retries : texts::reads_rate, reads + retries),
        Color::read);
    for (const bool is_used : {false, true}) {
      for (std::uint32_t node = 0; node <= replicas; ++node) {
        const double rate = load_of(options, node).reads;
        const float x = x_of(node) + (node == 0 && writes > 0 ? 0.3f * tray_of(0).width : 0);
        const Route route = via_height(source, {x, plan.tray - 2}, plan.bus);
        if (is_used && rate > 0)
          draw_flow(route, rate + retries / readers_of(options), Color::read);
        if (!is_used && rate <= 0 && node > 0) draw_idle_wire(board, route.trimmed(0, 4));
      }
    }
  }

  void draw_writes() const {
    const float x = plan.leader - (load_of(options, 0).reads > 0 ? 0.25f * tray_of(0).width : 0);
    draw_rate(plan.leader, rate_text(texts::writes_rate, writes), Color::write);
    if (writes > 0)
      draw_flow({{x, plan.heading + 1.1f * em}, {x, plan.tray - 2}}, writes, Color::write);
    // The replicas get only the writes that the leader has accepted.
    const double accepted = writes / std::max(1.0, utilisation_law(options, 0));
    for (std::uint32_t node = 1; node <= replicas; ++node) {
      const Route route =
          via_height({plan.leader, plan.token}, {x_of(node), plan.token + 1.46f * radius_of(node)},
                     plan.trunk);
      writes > 0 ? draw_flow(route, accepted, Color::write) : draw_idle_wire(board, route);
    }
    if (replicas == 0 || writes <= 0 || is_lagging) return;
    const Pen::Scope noun = board.as_noun(Color::write);
    const bool is_exact =
        !model.throttles_writes() && (accepted == writes || load_of(options, 0).reads <= 0);
    board.text({plan.replicas, plan.trunk + board.pick(28.f, 22.f)},
               rate_text(is_exact ? texts::repeats_all : texts::repeats_every, accepted),
               {.color = board.hue(Color::write).text, .width = plan.replicas_width - 10});
  }

  void draw_spill() const {
    const Box tray = tray_of(0);
    const float rim = tray.y + 0.3f * em;
    draw_flow({{tray.x, rim}, {plan.spill.x, rim}, plan.spill - Point{0, 1.6f * em}}, spilled,
              Color::bad);
    draw_dropped_envelope(board, plan.spill, "");
    board.text(plan.spill + Point{board.pick(0.f, 3.f), 2.1f * em},
               rate_text(texts::spill, spilled),
               {.color = board.hue(Color::bad).text, .width = board.pick(180.f, 50.f)});
  }

  // A tray with five places, which fills from the bottom with requests and then with replicated writes.
  void draw_queue(std::uint32_t node) const {
    constexpr std::size_t places = 5;
    const auto places_for = [](std::size_t count, std::size_t limit) {
      return (places * count + 3 * limit / 4) / limit;
    };
    const Box tray = tray_of(node);
    const std::size_t requests = places_for(model.queue(node).requests, model.queue_limit),
                      waiting = requests + places_for(model.queue(node).log, options.log_limit);
    const Color color = load_of(options, node).reads > 0 ? Color::read : Color::write;
    draw_idle_wire(board, {tray.bottom_middle(), {x_of(node), plan.token}});
    board.box(tray, 0, {board.theme().region});
    board.line(
        {tray.top_left(), {tray.x, tray.bottom()}, tray.bottom_right(), {tray.right(), tray.y}},
        requests >= places ? board.hue(Color::bad).text : board.theme().text_soft, 0.15f * em);
    Box rest = tray.inset_by(0.2f * em);
    for (std::size_t place = 0; place < places; ++place) {
      const Color tone = place < requests ? color : Color::write;
      const Pen::Scope noun = board.as_noun(
          requests >= places && board.canvas().spotlight() == "bad" ? Color::bad : tone);
      board.box(cut_bottom(rest, (tray.height - 0.2f * em) / places).inset_by(0.07f * em), 2,
                {place < waiting ? board.hue(tone).fill : board.theme().board});
    }
    if (node == 0 && (board.is_wide() ? !is_leader_full : spilled <= 0)) {
      draw_note(
          board,
          board.pick(Point{tray.right() + 8, tray.center().y}, Point{tray.x - 5, tray.center().y}),
          texts::queue, board.pick(Align::left, Align::right));
    }
  }

  // The ring around a token is its time: orange for writes, and blue for reads.
  void draw_node(std::uint32_t node) const {
    const auto& measured = model.recent().nodes;
    const auto load = load_of(options, node);
    const auto expected = model.predicted_busy(static_cast<int>(node));
    const bool is_measured = node < measured.size(),
               is_known = is_measured || (expected && board.shows(Part::forecast));
    const double busy = is_measured ? measured[node].busy() : is_known ? *expected : 0;
    const double writing = is_measured ? measured[node].writing
                           : busy > 0  ? busy * load.writes / load.all()
                                       : 0;
    const float radius = radius_of(node);
    const Point at{x_of(node), plan.token}, center = at + Point{0, 0.12f * radius};
    board.disc(center, 1.33f * radius, {board.theme().rail});
    for (const Color color : {Color::read, Color::write}) {
      const float share = board.canvas().tween(
          phrase({"ring ", node, " ", static_cast<int>(color)}),
          static_cast<float>(std::min(color == Color::read ? busy : writing, 0.999)), 0.4f);
      if (share < 0.004f) continue;
      Route sector = arc(center, 1.33f * radius, -full_turn / 4, full_turn * (share - 0.25f));
      sector.add(center);
      const Pen::Scope noun = board.as_noun(color);
      board.polygon(sector, {board.hue(color).fill});
    }
    // A token that is too small for its figure leaves more room for its ring, and has the figure above.
    const bool is_small = radius < 1.5f * em, is_full = model.is_saturated(node);
    const float face = is_small ? 0.87f * radius : radius;
    const std::string value = is_known ? percent_text(busy, 0) : "?";
    board.disc(center, 1.15f * face, {board.theme().region});
    if (is_small) draw_if_free(board, center - Point{0, 1.33f * radius + 0.55f * em}, value, {});
    const Box token =
        draw_server(board, {.at = at,
                            .radius = face,
                            .number = node == 0 ? texts::leader_short : phrase({node}),
                            .name = model.node_name(static_cast<int>(node)),
                            .value = value,
                            .detail = is_measured || !is_known ? texts::busy : texts::expected_busy,
                            .color = is_full     ? Color::bad
                                     : node == 0 ? Color::lead
                                                 : Color::idle,
                            .has_crown = node == 0});
    if (is_full && !is_small)
      draw_badge(board, Icon::alert, at + Point{0.9f, -0.9f} * radius,
                 std::max(8.f, 0.27f * radius), Color::bad);
    if (!board.shows(Part::details) || !is_measured ||
        !board.canvas().is_hovered(board.to_canvas(token)))
      return;
    board.canvas().tooltip(fill(expected ? texts::node_tip_with_law : texts::node_tip,
                                {{"node", model.node_name(static_cast<int>(node))},
                                 {"busy", percent_text(busy)},
                                 {"predicted", percent_text(expected.value_or(0))},
                                 {"reads", percent_text(busy - writing)},
                                 {"writes", percent_text(writing)},
                                 {"line", model.queue(node).all()}}));
  }

  // The chosen option is a label, and the others are chips while they are offered.
  void draw_option(Point at, const Chip& chip, bool is_chosen) const {
    !is_chosen&& board.offers(chip.action.command)
        ? draw_chip(board, at, chip)
        : draw_label(board, at, chip.text, is_chosen ? Color::read : Color::idle);
  }

  void draw_clients() const {
    const bool limits = board.shows(Part::limit_chips), designs = board.shows(Part::design);
    const std::string rate = rate_text(texts::requests_rate, options.traffic.mean_rate);
    const Box clients =
        board.is_wide()
            ? draw_client(board, plan.clients, limits ? texts::admitted : texts::clients,
                          rate_text(texts::rate_value, options.traffic.mean_rate))
        : designs ? Box{}
                  : draw_client(board, plan.clients, limits ? std::string{texts::admitted} : rate);
    if (board.shows(Part::traffic_chips)) {
      hang_chips(
          board, clients,
          {{{texts::more_traffic_short, {{"more-traffic", {}}, texts::more_traffic}, Color::read},
            {texts::at_once, {{"burst", {}}}, Color::bad}},
           board.pick(Side::below, Side::right)});
    }
    int seat = 0;
    if (limits) {
      board.line({board.pick(Point{clients.bottom_middle()}, Point{clients.right_middle()}),
                  plan.limits[3]},
                 board.theme().text, 2);
      for (const int limit : model.admitted_rates) {
        draw_option(plan.limits[seat++],
                    {number_text(limit, 0),
                     {{phrase({"admit-", limit}), {}}, rate_text(texts::admit, limit)}},
                    options.traffic.mean_rate == limit);
      }
    }
    if (limits && board.is_wide() && model.shed_rate() > 0) {
      board.text(plan.limits[4] + Point{0, em}, rate_text(texts::shed, model.shed_rate()),
                 {.color = board.hue(Color::bad).text, .width = 150});
    }
    if (!designs) return;
    const Control& readers = *model.controls().find("reads-go-to");
    draw_note(board, board.pick(Point{plan.clients.x, 98}, Point{48, 17}), readers.label);
    for (const Option& option : readers.options) {
      draw_option(plan.readers[seat++],
                  {option.label, {{readers.id, option.id}, labeled(readers.label, option.label)}},
                  readers.chosen() == option.id);
    }
  }

  void draw_growth() const {
    if (board.shows(Part::design)) {
      draw_note(board, plan.add - Point{0, 1.8f * em}, texts::replicas);
      draw_stepper(board, plan.add, "replicas", Color::idle, 1.3f * em);
      board.text(plan.add, phrase({replicas}), {Size::subhead});
    }
    const Chip add{texts::add_replica, {{"add-replica", {}}}};
    if (!board.shows(Part::replica_chip) || !board.offers(add.action.command)) return;
    const Point knot = polar({plan.leader, plan.token + 0.12f * plan.radius}, 1.33f * plan.radius,
                             0.35f * full_turn);
    board.line({knot, plan.add}, board.theme().text, 2);
    board.disc(knot, 0.17f * em, {board.theme().text});
    draw_chip(board, plan.add, add);
  }

  void draw_verdict() const {
    if (model.nothing_measured()) return;
    // Low on the queues, so that the flows into them stay in view.
    const auto stamp = [&](Text words) {
      draw_stamp(board, {plan.replicas, plan.tray + 0.85f * plan.tray_height}, words);
    };
    if (is_storm) return stamp(texts::stamp_storm);
    if (!is_steady) return;
    if (is_leader_full) {
      draw_stamp(board, {plan.leader, board.pick(160.f, plan.bus + 2)}, texts::stamp_leader);
    } else if (is_lagging) {
      draw_stamp(board, {plan.replicas, plan.trunk + board.pick(24.f, 22.f)},
                 texts::stamp_throttled);
    } else if (model.rejects(false)) {
      stamp(model.is_saturated(replicas) ? texts::stamp_replicas : texts::stamp_one_replica);
    } else if (model.test().tally().stale_share() > 0.5) {
      stamp(texts::stamp_stale);
    }
  }

  void draw() const {
    draw_reads();
    draw_writes();
    if (spilled >= 1) draw_spill();
    for (std::uint32_t node = 0; node <= replicas; ++node) draw_queue(node);
    draw_verdict();
    for (std::uint32_t node = 0; node <= replicas; ++node) draw_node(node);
    draw_clients();
    draw_growth();
    draw_capacity(board, model);
  }
};

}  // namespace
}  // namespace microsims::replica_scene

namespace microsims {

void ReadReplicaLoadView::draw(Canvas& canvas, const Box& area, const ReadReplicaLoad& model) {
  cast::Board board{canvas, area, model};
  replica_scene::ReplicaScene{board, model}.draw();
}

}  // namespace microsims
