// The database servers: a column with requests arriving on its left, and replication on its right.

#include <algorithm>
#include <optional>

#include "grow_a_database/texts.hpp"
#include "grow_a_database/view/view.hpp"

namespace microsims::growth_scene {
namespace {

using namespace cast;
namespace texts = grow_a_database_texts;

struct Fleet {
  Board& board;
  const Plan& plan;
  const GrowADatabase& model;
  Point queue_exit;

  const distributed::growth::GrownDatabase& database = model.database();
  const GrowADatabase::Setup& setup = database.setup();
  std::uint32_t per_shard = 1 + setup.replicas;
  float em = board.em();
  float pitch = plan.servers.height / static_cast<float>(setup.machines());
  float radius = std::min(plan.largest_server_radius, 0.43f * pitch - 1);

  Color color_of(std::uint32_t server) const {
    if (!database.up(server)) return Color::down;
    if (model.server_load(server) > 1) return Color::bad;
    if (database.is_leader(server)) return Color::lead;
    return database.is_far(server) ? Color::peer : Color::read;
  }

  void draw_member(std::uint32_t server, Point at) const {
    // A leader that has crashed keeps its initial and its place.
    const bool is_alone = setup.machines() == 1;
    const bool leads = database.is_leader(server) || server % per_shard == 0;
    const Text replica = database.is_far(server) ? texts::far_machine : texts::replica_role;
    const Color color = color_of(server);
    const Health if_up = is_alone && color == Color::bad ? Health::overloaded : Health::up;
    draw_server(board, {.at = at,
                        .radius = radius,
                        .number = is_alone ? texts::only_machine_initial
                                  : leads  ? texts::leader_initial
                                           : texts::replica_initial,
                        .name = is_alone ? texts::database
                                : leads  ? texts::leader
                                         : replica,
                        .value = board.fitting({percent_text(model.server_load(server), 0), ""},
                                               1.8f * radius),
                        .detail = fill(texts::has_cores, {{"count", setup.cores}}),
                        .color = color,
                        .health = database.up(server) ? if_up : Health::down,
                        .group = phrase({server})});
  }

  // Every server that is up gets reads, and each replica gets its leader's writes.
  void draw_shard(std::uint32_t shard, Box box) const {
    const float reads_x = box.x + wire_width(board);
    const float writes_x = box.center().x + radius + 4.4f * wire_width(board);
    const float lift = setup.machines() == 1 ? 0 : 0.1f * radius;  // for the token's lower edge
    std::optional<Point> leader;  // a shard that has lost its quorum has none
    for (std::uint32_t server = shard * per_shard; server < (shard + 1) * per_shard; ++server) {
      const Point at = Point{cut_top(box, pitch).center()} - Point{0, lift};
      if (database.is_leader(server)) {
        leader = at;
      } else if (leader && database.up(server)) {
        const Route writes{*leader, {writes_x, leader->y}, {writes_x, at.y}, at};
        draw_wire(board, writes.trimmed(radius + 3, radius + 2), Color::write);
      }
      const Route reads{queue_exit, {reads_x, queue_exit.y}, {reads_x, at.y}, at};
      if (database.up(server)) draw_wire(board, reads.trimmed(0, 1.1f * radius), Color::read);
      draw_member(server, at);
    }
  }

  void draw_dots(std::uint32_t first, std::uint32_t count, const Box& box) const {
    std::vector<Color> colors(count);
    for (std::uint32_t i = 0; i < count; ++i) colors[i] = color_of(first + i);
    draw_crowd(board, box.inset_by(2), colors);
  }

  void draw_legend(Box line) const {
    const auto add = [&](Text name, Color color) {
      if (!board.fits(name, line.width)) return;
      cut_left(line, draw_text(board, inside(line, Side::left, 0), name, color).width + 0.5f * em);
    };
    add(texts::leader, Color::lead);
    if (setup.replicas > 0) add(texts::replica_role, Color::read);
    if (setup.second_region) add(texts::far_machine, Color::peer);
  }

  // Servers that are too many to label are dots, with a row for each shard if there is room.
  void draw() const {
    Box rest = plan.servers;
    const bool is_crowded = pitch < 1.9f * em;
    if (is_crowded) {
      draw_wire(board, {queue_exit, rest.left_middle()}, Color::read);
      draw_legend(cut_bottom(rest, 1.3f * em));
    }
    const float height = rest.height / static_cast<float>(setup.shards);
    if (height < 1.25f * em) return draw_dots(0, setup.machines(), rest);
    for (std::uint32_t shard = 0; shard < setup.shards; ++shard) {
      const Box plate = cut_top(rest, height);
      Box dots = plate;
      if (setup.shards > 1) {
        const NamedValues number = {{"shard", shard + 1}};
        const std::string name =
            board.fitting({fill(texts::shard_name, number), fill(texts::shard_initial, number)},
                          is_crowded ? 0 : plate.width / 4);
        board.box(plate.inset_by(1), 0.6f * em, {board.theme().board});
        board.text(inside(cut_right(dots, plate.width / 4), Side::right), name);
      }
      is_crowded ? draw_dots(shard * per_shard, per_shard, dots) : draw_shard(shard, plate);
    }
  }
};

}  // namespace

void draw_fleet(Board& board, const Plan& plan, const GrowADatabase& model, const Box& queue) {
  Fleet{board, plan, model, queue.right_middle()}.draw();
}

}  // namespace microsims::growth_scene
