#include "read_replica_load/view/view.hpp"

#include <algorithm>

#include "queueing/read_replicas_law.hpp"
#include "read_replica_load/narrator.hpp"
#include "read_replica_load/staging.hpp"
#include "read_replica_load/texts.hpp"
#include "stage/cast/cast.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::replica_scene {
namespace {

using namespace cast;
namespace texts = read_replica_load_texts;

struct ReplicaPlan {
  Point leader, replicas_center;
  float replicas_width, radius;
  float queue_height, inflow_height;  // above the nodes
  float rate_per_unit;                // of a flow's thickness
  float ann_height;
  FooterPlan footer;
};
constexpr ReplicaPlan wide_replicas{
    .leader = {250, 292},
    .replicas_center = {680, 292},
    .replicas_width = 620,
    .radius = 58,
    .queue_height = 58,
    .inflow_height = 62,
    .rate_per_unit = 280,
    .ann_height = 140,
    .footer = {.height = 99,
               .bar = {.x = 20, .y = 36, .width = 440, .height = 30},
               .readings = {.first = {548, 32}, .step = {160, 0}},
               .reading_size = Size::subhead}};
constexpr ReplicaPlan narrow_replicas{
    .leader = {88, 192},
    .replicas_center = {258, 192},
    .replicas_width = 260,
    .radius = 27,
    .queue_height = 44,
    .inflow_height = 42,
    .rate_per_unit = 520,
    .ann_height = 54,
    .footer = {.height = 108,
               .bar = {.x = 8, .y = 25, .width = 362, .height = 20},
               .readings = {.first = {56, 77}, .step = {119, 0}},
               .reading_size = Size::label}};

constexpr float ring_scale = 1.33f;  // of a node's radius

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
  const Text diagnosis = model.diagnosis();
  const bool is_running = model.test().under_load();
  const Box toolbar{0, 0, board.bounds().width, 2.2f * em};

  Point seat(std::uint32_t node) const {
    const Seats seats = row(static_cast<int>(replicas), plan.replicas_center, pitch);
    return node == 0 ? plan.leader : seats[static_cast<int>(node) - 1];
  }
  float radius_of(std::uint32_t node) const {
    return node == 0 ? plan.radius : std::min(plan.radius, 0.36f * pitch);
  }
  Box ring_of(std::uint32_t node) const {
    return box_around(seat(node) + Point{0, 0.12f * radius_of(node)}, ring_scale * radius_of(node));
  }
  // Leaves room for the crown.
  Box queue_above(Point at, float width) const {
    return above(box_around(at, 1.5f * plan.radius), 0.2f).box_for({width, plan.queue_height}, em);
  }
  Box queue_of(std::uint32_t node) const { return queue_above(seat(node), 1.4f * radius_of(node)); }
  bool shares_with_next(std::uint32_t node) const {
    return model.shares_queue(node) && model.shares_queue(node + 1);
  }
  Box replica_queues() const { return queue_above(plan.replicas_center, plan.replicas_width); }

  // A wire as thick as its traffic. It is pale until the load runs, and then a dot
  // travels along it.
  void draw_flow(const Route& route, double rate, Color color) const {
    const float width =
        std::clamp(static_cast<float>(rate) / plan.rate_per_unit, 0.2f * em, 0.9f * em);
    const float half = width / 2 + 0.4f * em;
    const Route shaft = route.trimmed(0, half);
    const Point tip = route.at(1), base = shaft.at(1), across = (tip - base).unit().normal() * half;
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

  // Writes a rate above the queues that it flows into, and returns where its flow starts.
  Point draw_source(const Box& queues, const std::string& words, Color color) const {
    const Point source = Point{queues.top_middle()} - Point{0, plan.inflow_height};
    draw_text(board, above(box_around(source), 0.15f), words, color,
              board.shrunk_to_fit(words, 0.55f * plan.replicas_width, {Size::subhead}));
    return source;
  }

  void draw_reads() const {
    if (reads <= 0) return;
    const double retries = model.retry_rates().reads;
    const Text words = retries > 0 ? texts::reads_and_retries : texts::reads_rate;
    const Point source =
        draw_source(replica_queues(), rate_text(words, reads + retries), Color::read);
    if (model.shares_queue(1))
      return draw_flow({source, replica_queues().top_middle()}, reads + retries, Color::read);
    for (std::uint32_t node = 0; node <= replicas; ++node) {
      if (load_of(options, node).reads <= 0) continue;
      const double rate = model.reads_at(node);
      // The leader's reads enter beside its writes.
      const Point end = Point{queue_of(node).top_middle()} + Point{node == 0 ? 1.1f * em : 0, -2};
      draw_flow(via_height(source, end, between(source, end, 0.35f).y),
                rate + retries / readers_of(options), Color::read);
    }
  }

  void draw_writes() const {
    const double retries = model.retry_rates().writes;
    const Text words = retries > 0 ? texts::reads_and_retries : texts::writes_rate;
    const Point source = draw_source(queue_of(0), rate_text(words, writes + retries), Color::write);
    if (writes <= 0) return;
    draw_flow({source, queue_of(0).top_middle()}, writes + retries, Color::write);
    const double accepted = model.accepted_writes();
    const Point trunk{plan.replicas_center.x, ring_of(0).bottom() + 1.6f * em};
    for (std::uint32_t node = 1; node <= replicas; ++node)
      draw_flow(via_height(plan.leader, ring_of(node).bottom_middle(), trunk.y), accepted,
                Color::write);
    if (replicas == 0) return;
    const bool is_exact = board.shows(Part::forecast) && !model.throttles_writes() &&
                          (accepted == writes || load_of(options, 0).reads <= 0);
    draw_text(board, below(box_around(trunk), 0.5f),
              rate_text(is_exact ? texts::repeats_all : texts::repeats_every, accepted),
              Color::write, {.width = plan.replicas_width - em});
  }

  // A tray that fills from the bottom with reads and then with writes, in proportion. If clients have
  // a timeout, a line marks how far back a request can be and still get its reply in time. The trays of nodes that share a queue are joined into one.
  void draw_queue(std::uint32_t node) const {
    constexpr std::size_t places = 5;
    const auto places_for = [](std::size_t count, std::size_t limit) {
      return (places * count + 3 * limit / 4) / limit;
    };
    Box tray = queue_of(node);
    if (shares_with_next(node)) tray.width = queue_of(node + 1).x - tray.x + 0.6f * em;
    const std::size_t capacity = model.queue_capacity(node);
    const std::size_t requests = places_for(model.queue(node).requests, capacity),
                      waiting = requests + places_for(model.queue(node).log, options.log_limit),
                      in_time = places_for(model.served_in_time(node), capacity);
    const double read_places =
        model.queued_read_share(node) * static_cast<double>(std::min(waiting, places));
    const ImU32 red = board.hue(Color::bad).text;
    draw_idle_wire(board, {queue_of(node).bottom_middle(), seat(node)});
    if (node == 0 || !shares_with_next(node - 1)) {
      const float right = queue_of(shares_with_next(node) ? replicas : node).right();
      board.box({tray.x, tray.y, right - tray.x, tray.height}, 0, {board.theme().region});
      board.line(
          {tray.top_left(), {tray.x, tray.bottom()}, {right, tray.bottom()}, {right, tray.y}},
          requests >= places ? red : board.theme().text_soft, 0.15f * em);
    }
    Box rest = tray.inset_by(0.2f * em);
    for (std::size_t place = 0; place < places; ++place) {
      const bool is_read = static_cast<double>(place) + 0.5 < read_places;
      const Color color = place >= in_time ? Color::bad : is_read ? Color::read : Color::write;
      const Pen::Scope noun = board.as_noun(color);
      if (place == in_time)
        board.line({{tray.x - 0.5f * em, rest.bottom()}, {tray.right() + 0.5f * em, rest.bottom()}},
                   red, 2);
      board.box(cut_bottom(rest, (tray.height - 0.2f * em) / places).inset_by(0.07f * em), 2,
                {place < waiting ? board.hue(color).fill : board.theme().board});
    }
    if (node > 0) return;
    in_time < places
        ? draw_text(board, left_of(tray, 0.7f), texts::timeout, Color::bad, {.width = tray.x})
        : draw_note(board, left_of(tray), texts::queue);
  }

  // The ring around a token shows where its time goes: orange for writes, and blue for reads.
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
    const Point at = seat(node), center = ring_of(node).center();
    board.disc(center, ring_scale * radius, {board.theme().rail});
    for (const Color color : {Color::read, Color::write}) {
      const float share = board.canvas().tween(
          phrase({"ring ", node, " ", static_cast<int>(color)}),
          static_cast<float>(std::min(color == Color::read ? busy : writing, 0.999)), 0.4f);
      if (share < 0.004f) continue;
      const Pen::Scope noun = board.as_noun(color);
      board.polygon(pie_slice(center, ring_scale * radius, share), {board.hue(color).fill});
    }
    // A small token has its percentage above it, and shrinks to keep its ring visible.
    const bool is_small = radius < 1.5f * em, is_full = model.is_saturated(node);
    const float face = is_small ? 0.87f * radius : radius;
    const std::string value = is_known ? percent_text(busy, 0) : "?";
    board.disc(center, 1.15f * face, {board.theme().region});
    if (is_small) draw_if_free(board, above(ring_of(node), 0), value, {});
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
      draw_badge(board, Icon::alert, at + Point{0.9f, -0.9f} * radius, 0.3f * radius, Color::bad);
    if (board.shows(Part::details) && is_measured &&
        board.canvas().is_hovered(board.to_canvas(token)))
      board.canvas().tooltip(replica_sim::describe_node(model, node));
  }

  // Continues a row of options. The chosen one is a tag, and the others are chips while offered.
  Box draw_option(const Box& previous, const Chip& chip, bool is_chosen) const {
    const Box box = board.box_at(right_of(previous), chip_size(board, chip.text));
    if (!is_chosen && board.offers(chip.action.command))
      return draw_chip(board, box.center(), chip);
    draw_tag(board, box.center(), chip.text, is_chosen ? Color::read : Color::idle);
    return box;
  }

  void draw_admission() const {
    Box last = draw_note(board, inside(toolbar, Side::left), texts::admitted);
    for (const int limit : model.admitted_rates) {
      last = draw_option(last,
                         {number_text(limit, 0), board.action_for({phrase({"admit-", limit}), {}})},
                         options.traffic.mean_rate == limit);
    }
    if (model.shed_rate() > 0)
      draw_if_free(board, right_of(last), rate_text(texts::shed, model.shed_rate()),
                   {.color = board.hue(Color::bad).text});
  }

  void draw_readers() const {
    const Control& readers = *model.controls().find("reads-go-to");
    Box last = draw_note(board, inside(toolbar, Side::left), readers.label);
    for (const Option& option : readers.options) {
      last = draw_option(
          last, {option.label, {{readers.id, option.id}, labeled(readers.label, option.label)}},
          readers.chosen() == option.id);
    }
  }

  void draw_traffic_controls() const {
    // Sized for the highest rate, so that the stepper doesn't move under the pointer.
    const Point size = board.measure(rate_text(texts::requests_rate, 20'000));
    const Box rate = board.box_at(inside(toolbar, Side::left, 2.7f), size);
    board.text(rate.center(), rate_text(texts::requests_rate, options.traffic.mean_rate));
    draw_stepper(board, rate.center(), "rate", Color::idle, rate.width + 0.6f * em);
    const Chip start{texts::measure, {{"measure", {}}}, Color::read},
        spike{texts::at_once, {{"burst", {}}}, Color::bad};
    draw_chip(board, right_of(rate, 4.3f), board.allows(start.action.command) ? start : spike);
    const auto& second = model.recent().second;
    if (!board.shows(Part::details) || !second || second->throughput <= 0) return;
    // The mean leaves out late replies, so it would look healthy during a storm.
    if (model.troubled_by(ReadReplicaLoad::Trouble::storm)) return;
    const std::string time = number_text(second->mean_ms, second->mean_ms < 10 ? 1 : 0);
    draw_if_free(board, inside(toolbar, Side::right),
                 labeled(texts::recent_latency, fill(texts::ms_value, {{"time", time}})),
                 {.is_bold = false});
  }

  // Ann, who owns the site, and below her the number of replicas.
  void draw_owner() const {
    const Box leader = ring_of(0);
    const Point feet{0.45f * leader.x, leader.bottom() - 0.5f * em};
    draw_person(board, {.feet = feet,
                        .height = plan.ann_height,
                        .mood = diagnosis.empty() ? Mood::calm : Mood::wronged,
                        .is_bust = true});
    const Box count = board.box_at(below(box_around(feet), 2.15f), {6 * em, 2 * em});
    if (draw_stepper(board, count.center(), "replicas", Color::idle, 1.3f * em)) {
      board.text(count.center(), phrase({replicas}), {Size::subhead});
      draw_note(board, above(count, 0), texts::replicas);
    } else {
      draw_chip(board, count.center(), {texts::add_replica, {{"add-replica", {}}}});
    }
  }

  void draw() const {
    draw_reads();
    draw_writes();
    for (std::uint32_t node = 0; node <= replicas; ++node) {
      draw_queue(node);
      draw_node(node);
    }
    if (!diagnosis.empty()) {
      const bool is_at_leader = diagnosis.view() == texts::stamp_leader.view();
      draw_stamp(board, above(is_at_leader ? queue_of(0) : replica_queues(), 0.6f), diagnosis);
    }
    board.shows(Part::admission) ? draw_admission()
    : board.shows(Part::readers) ? draw_readers()
                                 : draw_traffic_controls();
    draw_owner();
    draw_capacity(board, model, plan.footer);
  }
};

}  // namespace

void ReadReplicaLoadView::draw(Canvas& canvas, const Box& area, const ReadReplicaLoad& model) {
  Board board{canvas, area, model};
  ReplicaScene{board, model}.draw();
}

}  // namespace microsims::replica_scene
