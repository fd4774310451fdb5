// The path that requests take, from left to right: the app, the cache, the queue and the servers.

#include <algorithm>
#include <cmath>

#include "grow_a_database/text_lists.hpp"
#include "grow_a_database/view.hpp"
#include "stage/diagrams/kit/kit.hpp"

namespace microsims {
namespace {

namespace texts = grow_a_database_texts;

// The crowd grows with the traffic, and as many of its faces are upset as requests are rejected.
void draw_customers(const Canvas& canvas, const Box& box, const GrowADatabase& model) {
  const double doublings = std::log2(std::max(1.0, model.database().demand().requests / 500));
  const int wanted = static_cast<int>(std::lround(std::pow(1.75, doublings)));
  const int most = static_cast<int>(box.width / 14) * static_cast<int>(box.height / 14);
  const int count = std::clamp(wanted, 1, std::max(1, most));
  int columns = 1;
  float pitch = 0;
  for (int tried = 1; tried <= count; ++tried) {
    const int rows = (count + tried - 1) / tried;
    const float size = std::min(
        {box.width / static_cast<float>(tried), box.height / static_cast<float>(rows), 64.f});
    if (size <= pitch) continue;
    pitch = size;
    columns = tried;
  }
  const GrowADatabase::Queue queue = model.queue();
  const int rows = (count + columns - 1) / columns;
  for (int i = 0; i < count; ++i) {
    const int row = i / columns, in_row = std::min(columns, count - row * columns);
    const bool is_rejected = std::ceil((i + 1) * queue.refused) > std::ceil(i * queue.refused);
    kit::draw_face(
        canvas,
        {box.center().x +
             pitch * (static_cast<float>(i % columns) - static_cast<float>(in_row - 1) / 2),
         box.center().y + pitch * (static_cast<float>(row) - static_cast<float>(rows - 1) / 2)},
        0.44f * pitch,
        is_rejected                       ? kit::Mood::upset
        : queue.slow || queue.refused > 0 ? kit::Mood::worried
                                          : kit::Mood::happy);
  }
}

void draw_app(const Canvas& canvas, const Box& box, const GrowADatabase& model) {
  const auto& demand = model.database().demand();
  const kit::Sizes sizes{canvas.region()};
  const float line = sizes.pick(23, 18, 16), room = box.width - 4;
  const float crowd = box.height - 3 * line - 14, x = box.center().x;
  const float y = crowd >= 22 ? box.bottom() - 1.5f * line - 6 : box.center().y;
  kit::draw_panel(canvas, box, {});
  if (crowd >= 22) draw_customers(canvas, {box.x + 5, box.y + 6, box.width - 10, crowd}, model);
  canvas.text({x, y - line}, number_text(demand.requests, 0),
              {sizes.value(), 0, Align::center, room});
  canvas.muted_text({x, y + 1}, texts::requests_per_second, Align::center, room);
  canvas.text({x, y + line + 1},
              fill(texts::share_of_writes, {{"share", percent_text(demand.write_share, 0)}}),
              {TextSize::small, canvas.theme().orange.text, Align::center, room});
}

void draw_cache(const Canvas& canvas, const Box& box, const GrowADatabase& model) {
  const auto& demand = model.database().demand();
  const auto hits =
      distributed::growth::cache_hits(model.database().setup(), demand, model.costs());
  const double share = demand.hot_share * hits.hot + (1 - demand.hot_share) * hits.others;
  kit::draw_pill_in(canvas, box, {.text = texts::cache, .hue = canvas.theme().blue});
  canvas.muted_text({box.center().x, box.bottom() + 11},
                    fill(texts::cache_hits, {{"share", percent_text(share, 0)}}), Align::center,
                    box.width + 10);
}

// The slots fill from the end nearest the servers.
void draw_queue(const Canvas& canvas, const Box& box, const GrowADatabase& model) {
  const Theme& theme = canvas.theme();
  const GrowADatabase::Queue queue = model.queue();
  const bool is_failing = queue.refused > 0;
  kit::draw_box(canvas, box, is_failing ? theme.red : Hue{}, kit::Look::outlined);
  canvas.obstacles().push_back(box);
  const Box inside = box.inset_by(4);
  const int slots = std::max(1, static_cast<int>(inside.width / 8));
  const float pitch = (inside.width + 2) / static_cast<float>(slots);
  const float filled =
      static_cast<float>(slots) * canvas.tween("queue", static_cast<float>(queue.length), 0.7f);
  for (int slot = 0; slot < slots; ++slot) {
    const auto place = static_cast<float>(slot);
    canvas.rounded({inside.right() + 2 - pitch * (place + 1), inside.y, pitch - 2, inside.height},
                   place >= filled            ? theme.track
                   : is_failing || queue.slow ? theme.red.fill
                                              : theme.text_soft,
                   2);
  }
  const float x = box.center().x, room = box.width + 12;
  if (is_failing && !model.measuring()) {
    const std::string share = percent_text(queue.refused, queue.refused < 0.01 ? 1 : 0);
    const std::string words = fill(texts::turned_away, {{"share", share}});
    canvas.text({x, box.y - 11},
                canvas.text_width(words, TextSize::small_strong) * 12 / 13 <= room ? words : share,
                {TextSize::small_strong, theme.red.text, Align::center, room});
  } else {
    canvas.text({x, box.y - 11}, texts::queue, {TextSize::small_strong, 0, Align::center, room});
  }
  const auto& setup = model.database().setup();
  const std::string connections =
      fill(amount_of(setup, Remedy::pool) > 0 ? texts::pool_of : texts::connections,
           {{"count", setup.connections}});
  if (canvas.text_width(connections, TextSize::small) <= room)
    canvas.muted_text({x, box.bottom() + 11}, connections, Align::center);
}

// The rows that a shard holds. Those that a search reads have the color of searches in the CPU bar.
void draw_table(const Canvas& canvas, Box box, const GrowADatabase::Setup& setup,
                std::uint32_t shard) {
  const Theme& theme = canvas.theme();
  const std::uint32_t levels = box.height >= 36 ? 3 : 2, rows = 1u << levels;
  const std::uint32_t first = shard * rows / setup.shards;
  const std::uint32_t held = std::max(rows / setup.shards, 1u), found = first + held / 2;
  if (setup.index && setup.machines() == 1) {
    const float tree = 0.4f * box.width;
    const auto node = [&](std::uint32_t level, std::uint32_t place) -> ImVec2 {
      return {box.x + tree * static_cast<float>(level) / static_cast<float>(levels),
              box.y + box.height * (static_cast<float>(place) + 0.5f) /
                          static_cast<float>(1u << level)};
    };
    for (std::uint32_t level = 1; level <= levels; ++level) {
      for (std::uint32_t place = 0; place < 1u << level; ++place) {
        const bool is_followed = place == found >> (levels - level);
        canvas.draw_list().AddLine(node(level - 1, place / 2), node(level, place),
                                   is_followed ? theme.purple.fill : theme.line,
                                   is_followed ? 3 : 1);
      }
    }
    box.x += tree;
    box.width -= tree;
  }
  const float pitch = box.height / static_cast<float>(rows);
  for (std::uint32_t row = first; row < first + held; ++row) {
    canvas.rounded(
        {box.x, box.y + pitch * (static_cast<float>(row) + 0.15f), box.width, 0.7f * pitch},
        !setup.index || row == found ? theme.purple.fill : faded(theme.line, 0.5f), 2);
  }
}

void draw_server(const Canvas& canvas, const Box& box, const GrowADatabase& model,
                 std::uint32_t server) {
  const Theme& theme = canvas.theme();
  const auto& database = model.database();
  const auto& setup = database.setup();
  const std::uint32_t shard = server / (1 + setup.replicas);
  const bool is_up = database.up(server), is_alone = setup.replicas == 0;
  const bool leads = database.is_leader(server), is_far = database.is_far(server);
  const Hue hue = !is_up || database.refused(server) > 0 ? theme.red
                  : is_far                               ? theme.teal
                  : leads && !is_alone                   ? theme.gold
                                                         : theme.blue;
  const Text role = is_alone ? texts::only_machine : leads ? texts::leader : texts::replica_role;
  const Text initial = is_alone ? texts::only_machine_initial
                       : leads  ? texts::leader_initial
                                : texts::replica_initial;
  const ImVec2 at = box.center();
  const float size = std::min(box.width, box.height);
  if (size < 18) {
    canvas.rounded(box, is_up ? hue.fill : theme.text_soft, 3);
    if (!is_up) draw_cross(canvas, at, size / 4, theme.card);
  } else {
    kit::draw_box(canvas, box, hue, is_up ? kit::Look::outlined : kit::Look::tinted, 7);
    const bool has_table = is_up && box.height >= 40;
    const float padding = std::min(size / 9, 10.f);
    Box table{box.x + padding, box.y + padding + 16, box.width - 2 * padding,
              box.height - 2 * padding - 16};
    Text name = !is_up ? texts::dead : is_far ? texts::far_machine : role;
    if (has_table && setup.machines() == 1) {
      const Text search = setup.index ? texts::index_lookup : texts::table_scan;
      if (table.height >= 34) {
        table.height -= 17;
        canvas.text({at.x, table.bottom() + 10}, search,
                    {TextSize::small, theme.purple.text, Align::center, box.width - 4});
      } else {
        name = search;  // with room for one label, this one says more
      }
    }
    const bool fits = canvas.text_width(name, TextSize::small_strong) <= box.width - 4;
    if (fits || is_up) {
      canvas.text({at.x, has_table ? box.y + padding + 6 : at.y}, fits ? name : initial,
                  {TextSize::small_strong, 0, Align::center});
    } else {
      draw_cross(canvas, at, size / 4, theme.red.text);
    }
    if (has_table) draw_table(canvas, table, setup, shard);
  }
  if (!canvas.is_hovered(box)) return;
  const std::string tip = fill(
      setup.shards > 1 ? texts::machine_tip : texts::unsharded_tip,
      {{"role", role}, {"shard", shard + 1}, {"share", percent_text(database.busy(server), 0)}});
  canvas.tooltip(!is_up   ? std::string{texts::dead.view()}
                 : is_far ? phrase({tip, "\n", texts::far_machine})
                          : tip);
}

// Uses the grid that gives the largest servers, keeping each shard's replicas side by side.
void draw_servers(const Canvas& canvas, const Box& box, const GrowADatabase& model) {
  const auto& database = model.database();
  const auto& setup = database.setup();
  const std::uint32_t copies = 1 + setup.replicas, count = setup.machines();
  const bool is_sharded = setup.shards > 1;
  std::uint32_t columns = copies;
  float width = 0, height = 0;  // of a cell
  for (std::uint32_t tried = 1; tried <= count; ++tried) {
    if (is_sharded && tried % copies != 0) continue;
    const std::uint32_t rows = (count + tried - 1) / tried;
    const float across = box.width / static_cast<float>(tried),
                down = std::min(box.height / static_cast<float>(rows), 200.f);
    if (std::min(across, down) <= std::min(width, height)) continue;
    width = across;
    height = down;
    columns = tried;
  }
  const std::uint32_t rows = (count + columns - 1) / columns;
  const float top = box.center().y - height * static_cast<float>(rows) / 2;
  const float label = is_sharded && height >= 62 && width >= 56 ? 16 : 0;
  // A lone server grows when it gets more cores.
  const float share =
      canvas.tween("server-size", count == 1 && setup.cores == 4 ? 0.76f : 0.94f, 0.5f);
  const float server_width = count == 1 ? share * width : width - std::min(0.2f * width, 22.f);
  const float server_height =
      height - label - std::min(height / 8, rows > 1 && !is_sharded ? 16.f : 10.f);
  for (std::uint32_t server = 0; server < count; ++server) {
    const std::uint32_t row = server / columns, column = server % columns;
    const Box cell{box.x + width * static_cast<float>(column),
                   top + height * static_cast<float>(row), width, height};
    if (is_sharded && server % copies == 0) {
      const Box shard{cell.x, cell.y, width * static_cast<float>(copies), height};
      canvas.rounded(shard.inset_by(1), canvas.theme().plain.fill, 8);
      if (label > 0) {
        const float indent = (width - server_width) / 2;
        canvas.text({shard.x + indent, shard.y + 11},
                    fill(texts::shard_name, {{"shard", server / copies + 1}}),
                    {TextSize::small_strong, 0, Align::left, shard.width - indent});
        if (setup.shards == 2 && shard.width >= 160)
          canvas.muted_text({shard.right() - indent, shard.y + 11}, texts::half_of_rows,
                            Align::right);
      }
    }
    const float x = cell.center().x, y = cell.center().y + label / 2;
    draw_server(canvas, Box::around({x, y}, server_width, server_height), model, server);
    // The arrow of replicated writes, where no other server is between a replica and its leader.
    const std::uint32_t leader = server - server % copies;
    const std::uint32_t across = column - leader % columns, down = row - leader / columns;
    if (server != leader && across <= 1 && down <= 1 && server_width >= 22 && database.up(server) &&
        database.up(leader) && database.is_leader(leader)) {
      const auto right = static_cast<float>(across), below = static_cast<float>(down);
      const ImVec2 to{x - right * server_width / 2, y - below * server_height / 2};
      const ImVec2 from{to.x - right * (width - server_width),
                        to.y - below * (height - server_height)};
      kit::draw_link(canvas, kit::straight(from, to),
                     {.hue = canvas.theme().orange, .has_arrow = true});
    }
  }
}

void draw_database(const Canvas& canvas, const Box& box, const GrowADatabase& model) {
  const auto& setup = model.database().setup();
  const std::string fleet =
      fill(texts::fleet, {{"machines", setup.machines()}, {"cores", setup.cores}});
  if (box.width >= 190 && box.height >= 100) {
    const Box inside = kit::draw_panel(canvas, box, {.title = texts::database, .note = fleet});
    return draw_servers(canvas, inside.inset_by(-4), model);
  }
  kit::draw_panel(canvas, box, {});
  canvas.muted_text({box.center().x, box.y + 11}, fleet, Align::center, box.width - 8);
  draw_servers(canvas, {box.x + 3, box.y + 20, box.width - 6, box.height - 23}, model);
}

// A small sample of the requests, while they are being simulated.
void draw_sampled_requests(const Canvas& canvas, const kit::Path& path,
                           const GrowADatabase& model) {
  if (!model.moving() || canvas.reduced_motion()) return;
  const auto& database = model.database();
  for (const auto& request : database.recent()) {
    if (request.at % 16 != 0) continue;
    const auto share =
        static_cast<float>(distributed::simulation::to_seconds(database.now() - request.at) / 4);
    const bool is_write = request.work == distributed::growth::Work::write;
    kit::draw_traveling_pill(canvas, path, share,
                             {.text = is_write ? texts::write : texts::read,
                              .hue = is_write ? canvas.theme().orange : canvas.theme().blue});
  }
}

}  // namespace

void draw_request_path(const Canvas& canvas, const Box& box, const GrowADatabase& model) {
  const kit::Sizes sizes{canvas.region()};
  const float y = box.center().y, lane = sizes.pick(34, 26, 22);
  const float app_height = std::min(box.height, sizes.pick(230, 170, 170));
  const Box app{box.x, y - app_height / 2,
                sizes.pick(box.width < 500   ? 84
                           : box.width < 620 ? 104
                                             : 170,
                           box.width < 600 ? 84 : 120, 80),
                app_height};
  const bool has_cache = model.database().setup().cache;
  const float least_share = !has_cache ? 0.4f : box.height >= 100 ? 0.37f : 0.31f;
  const float database_width =
      std::clamp(box.width - app.width - 200, least_share * box.width, 0.4f * box.width);
  const Box database{box.right() - database_width, box.y, database_width, box.height};

  // The cache takes the first part of the space between the app and the database.
  const float space = database.x - app.right(), gap = space * sizes.pick(0.08f, 0.07f, 0.05f);
  const Box cache{app.right() + gap, y - lane / 2, std::max(48.f, 0.25f * space), lane};
  const float queue_left = has_cache || !sizes.is_phone() ? cache.right() + gap + 4 : cache.x + 22;
  const Box queue{queue_left, cache.y, database.x - 1.4f * gap - queue_left, lane};

  kit::draw_link(canvas, kit::straight(app.right_middle(), queue.left_middle()));
  kit::draw_link(canvas, kit::straight(queue.right_middle(), database.left_middle()),
                 {.has_arrow = true});
  draw_app(canvas, app, model);
  if (has_cache) draw_cache(canvas, cache, model);
  draw_queue(canvas, queue, model);
  draw_database(canvas, database, model);
  if (has_cache || sizes.is_phone()) return;
  draw_sampled_requests(canvas, kit::straight({app.right() + 26, y}, {queue.x - 26, y}), model);
}

}  // namespace microsims
