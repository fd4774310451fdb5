// The database servers: a row for each shard, with its leader on the left and its replicas on the right.

#include <algorithm>

#include "grow_a_database/staging.hpp"
#include "grow_a_database/texts.hpp"
#include "grow_a_database/view.hpp"
#include "stage/model/words.hpp"

namespace microsims::growth_scene {
namespace {

using namespace cast;
namespace texts = grow_a_database_texts;

struct Fleet {
  Board& board;
  const Plan& plan;
  const GrowADatabase& model;

  const distributed::growth::GrownDatabase& database = model.database();
  const GrowADatabase::Setup& setup = database.setup();
  CpuDemand cpu = cpu_demand_of(model);
  float em = board.em();

  // The formula covers the first shard, and the others only while they are just like it.
  double load_of(std::uint32_t server) const {
    const bool is_even = !model.event() && database.demand().hot_share == 0;
    const bool has_formula = !cpu.ignores_incident && (is_even || server <= setup.replicas);
    return has_formula ? cpu.load.busy() : database.busy(server);
  }

  Route wire_to(float x) const { return {plan.queue.right_middle(), {x, plan.queue.center().y}}; }

  Color color_of(std::uint32_t server) const {
    if (!database.up(server)) return Color::down;
    if (load_of(server) > 1) return Color::bad;
    if (database.is_leader(server)) return Color::lead;
    return database.is_far(server) ? Color::peer : Color::read;
  }

  void draw_member(std::uint32_t server, Point at, float radius) const {
    const bool is_alone = setup.replicas == 0, leads = database.up(server)
                                                           ? database.is_leader(server)
                                                           : server % (1 + setup.replicas) == 0;
    const bool is_far = database.is_far(server) && !leads;
    const bool is_shard = is_alone && setup.shards > 1;
    const std::string initial = is_shard   ? fill(texts::shard_initial, {{"shard", server + 1}})
                                : is_alone ? texts::only_machine_initial
                                : leads    ? texts::leader_initial
                                           : texts::replica_initial;
    const Color color = color_of(server);
    const std::string load = percent_text(load_of(server), 0);
    const bool is_labeled = board.measure(initial).x < 1.6f * radius && radius > 0.65f * em;
    draw_server(board,
                {.at = at,
                 .radius = radius,
                 .number = is_labeled ? initial : "",
                 .name = is_shard   ? fill(texts::shard_name, {{"shard", server + 1}})
                         : is_alone ? texts::database
                         : leads    ? texts::leader
                         : is_far   ? texts::far_machine
                                    : texts::replica_role,
                 .value = board.measure(load).x < 1.75f * radius ? load : "",
                 .detail = fill(texts::has_cores, {{"count", setup.cores}}),
                 .color = color,
                 .health = color == Color::down                           ? Health::down
                           : color == Color::bad && setup.machines() == 1 ? Health::overloaded
                                                                          : Health::up,
                 .group = phrase({server})});
  }

  // Returns the route that requests take from the queue.
  Route draw_shard(std::uint32_t shard, Box box) const {
    const std::uint32_t first = shard * (1 + setup.replicas);
    if (setup.replicas == 0) {
      const float radius = std::min(plan.radius, 0.41f * box.height);
      draw_member(first, Point{box.center()} - Point{0, 0.1f * radius}, radius);
      return wire_to(box.center().x - 1.4f * radius);
    }
    const float radius = std::min({plan.radius, 0.41f * box.height, 0.2f * box.width});
    const auto count = static_cast<int>(setup.replicas);
    const float pitch = box.height / static_cast<float>(count);
    const float small = std::min(radius, 0.41f * pitch), y = box.center().y - 0.1f * radius;
    const Point leader{box.x + 0.21f * box.width, y};
    const Seats seats = column(count, {box.x + 0.78f * box.width, y}, pitch);
    // After a failover, the new leader trades places with the one that went down.
    int promoted = 0;
    for (int i = 1; i <= count; ++i) {
      if (database.is_leader(first + static_cast<std::uint32_t>(i))) promoted = i;
    }
    const auto traded = [&](int i) { return i == 0 ? promoted : i == promoted ? 0 : i; };
    const auto seat = [&](int i) { return i == 0 ? leader : seats[i - 1]; };
    const float share = board.phase(phrase({"failover ", shard}), promoted > 0);
    for (int i = 1; i <= count; ++i) {
      if (database.up(first + static_cast<std::uint32_t>(traded(i))))
        draw_wire(board, Route{leader, seat(i)}.trimmed(0, small + 2), Color::write);
    }
    // Where there is room, a wire shows that the replica gets reads too.
    const float width = wire_width(board), top = y - radius - 4.4f * width;
    if (board.is_wide() && count == 1 && setup.shards == 1 && top > box.y && !model.event()) {
      const Point fork = wire_to(plan.queue.right() + 1.3f * width).at(1);
      draw_wire(board, via_height(fork, seat(1), top).trimmed(0, small + 3), Color::read);
    }
    for (int i = 0; i <= count; ++i) {
      draw_member(first + static_cast<std::uint32_t>(i), between(seat(i), seat(traded(i)), share),
                  traded(i) == 0 ? radius : small);
    }
    return wire_to(leader.x - radius - 3);
  }

  // Up to four shards without replicas, two to a row.
  void draw_lone_shards() const {
    const int rows = setup.shards > 2 ? 2 : 1;
    const float width = plan.fleet.width / 2, height = plan.fleet.height / static_cast<float>(rows);
    const float radius = std::min(0.36f * width, 0.39f * height);
    board.box(plan.fleet, 0.6f * em, {board.theme().board});
    for (int i = 0; i < static_cast<int>(setup.shards); ++i) {
      const Point line = column(rows, plan.fleet.center(), height)[i / 2];
      draw_member(static_cast<std::uint32_t>(i),
                  row(2, line - Point{0, 0.1f * radius}, width)[i % 2], radius);
    }
  }

  // Dots for servers that are too many to label, with a row for each shard if there is room.
  void draw_dots() const {
    std::vector<Color> colors(database.machines());
    for (std::uint32_t i = 0; i < colors.size(); ++i) colors[i] = color_of(i);
    draw_ground(board, plan.fleet, 0.7f * em);
    Box box = plan.fleet.inset_by(0.4f * em);
    // The legend runs along the bottom, where its words can't be taken for the names of rows.
    Box line{};
    for (const auto& [color, name] : {std::pair{Color::lead, texts::leader},
                                      {Color::read, texts::replica_role},
                                      {Color::peer, texts::far_machine}}) {
      if (std::find(colors.begin(), colors.end(), color) == colors.end()) continue;
      const float width = board.measure(name).x + 0.9f * em;
      if (width > line.width) line = cut_bottom(box, 1.3f * em);
      const Point at{cut_left(line, width).x + 0.4f * em, line.center().y};
      board.disc(at, 0.25f * em, {board.hue(color).fill});
      board.text(at + Point{0.4f * em, 0}, name,
                 {.color = board.hue(color).text, .align = Align::left});
    }
    const float height = box.height / static_cast<float>(setup.shards);
    if (setup.shards == 1 || height < 1.25f * em) return draw_crowd(board, box, colors);
    const std::uint32_t count = 1 + setup.replicas;
    for (std::uint32_t shard = 0; shard < setup.shards; ++shard) {
      Box strip = cut_top(box, height);
      board.text(cut_left(strip, 2 * em).center(),
                 fill(texts::shard_initial, {{"shard", shard + 1}}));
      const float pitch = strip.width / static_cast<float>(count), size = std::min(pitch, height);
      for (std::uint32_t i = 0; i < count; ++i) {
        draw_crowd(board, Box::around(cut_left(strip, pitch).center(), size, size),
                   {&colors[shard * count + i], 1});
      }
    }
  }

  Route draw_servers() const {
    const float height = plan.fleet.height / static_cast<float>(setup.shards);
    const float heading = setup.shards > 1 && !board.is_wide() ? 1.25f * em : 0;
    const bool is_tight =
        height - heading < em * std::max(2.f, 1.7f * static_cast<float>(setup.replicas));
    if (setup.shards == 1 && !is_tight) return draw_shard(0, plan.fleet);
    if (is_tight || setup.replicas == 0) {
      setup.replicas == 0 && setup.shards <= 4 ? draw_lone_shards() : draw_dots();
      return wire_to(plan.fleet.x);
    }
    Box rest = plan.fleet;
    for (std::uint32_t shard = 0; shard < setup.shards; ++shard) {
      Box plate = cut_top(rest, height).inset_by(2);
      board.box(plate, 0.6f * em, {board.theme().board});
      const Box title = board.is_wide() ? cut_left(plate, 5 * em) : cut_top(plate, heading);
      board.text(title.center(), fill(texts::shard_name, {{"shard", shard + 1}}));
      draw_shard(shard, plate);
    }
    return wire_to(plan.fleet.x);
  }

  void draw_disk() const {
    const float width = board.pick(170.f, 96.f);
    const Point at = plan.disk;
    if (!model.event()) {
      if (setup.replicas == 0) draw_label(board, at, texts::only_copy, Color::idle, 1.35f * width);
      return;
    }
    const std::string words =
        fill(texts::writes_lost, {{"time", duration_text(model.lost_seconds())}});
    setup.replicas == 0 ? draw_stamp(board, at, words, Color::bad, Size::label, width)
                        : draw_label(board, at, words, Color::write, 1.3f * width);
  }

  void draw() const {
    draw_wire(board, draw_servers(), Color::read);
    if (board.shows(Part::disk)) draw_disk();
  }
};

}  // namespace

void draw_fleet(Board& board, const Plan& plan, const GrowADatabase& model) {
  Fleet{board, plan, model}.draw();
}

}  // namespace microsims::growth_scene
