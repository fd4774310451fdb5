#include "sharding_strategies/view/view.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>

#include "sharding_strategies/narrator/labels.hpp"
#include "sharding_strategies/staging.hpp"
#include "sharding_strategies/text_lists.hpp"
#include "sharding_strategies/view/countries.hpp"
#include "sharding_strategies/view/rows.hpp"
#include "stage/cast/cast.hpp"
#include "stage/draw/easing.hpp"

namespace microsims::sharding_scene {
namespace {

using namespace cast;
using distributed::HashBy, distributed::Ring, distributed::Strategy, distributed::Users;
using Kind = ShardingStrategies::Kind;
namespace texts = sharding_strategies_texts;

// From the top: the router, a strip that says how it routes, the wires, the rows and the shards.
struct Arrangement {
  Point router{};
  float strip_height = 0;
  Box stacks{};  // of side 0, which side 1 mirrors
};

struct ShardingPlan {
  float router_radius, shard_radius;
  Point option_spacing;  // of a design's options, from the router and from each other
  Arrangement single, compared, design, countries;
};
constexpr ShardingPlan wide_sharding{
    .router_radius = 48,
    .shard_radius = 56,
    .option_spacing = {230, 44},
    .single = {.router = {500, 58}, .strip_height = 34, .stacks = {10, 208, 980, 200}},
    .compared = {.router = {500, 49}, .strip_height = 56, .stacks = {8, 218, 476, 208}},
    .design = {.router = {500, 134}, .strip_height = 32, .stacks = {10, 316, 980, 94}},
    .countries = {.stacks = {110, 20, 780, 388}}};
constexpr ShardingPlan narrow_sharding{
    .router_radius = 28,
    .shard_radius = 27,
    .option_spacing = {120, 34},
    .single = {.router = {195, 36}, .strip_height = 25, .stacks = {2, 146, 386, 168}},
    .compared = {.router = {195, 35}, .strip_height = 45, .stacks = {2, 162, 188, 154}},
    .design = {.router = {195, 106}, .strip_height = 24, .stacks = {2, 248, 386, 66}},
    .countries = {.stacks = {44, 14, 318, 300}}};

// The rows to follow until the learner picks one. Adding a fifth shard moves them.
constexpr std::uint32_t modulo_example = 9, ring_example = 12;

float degrees_of(Ring::Point point) {
  return 360 * static_cast<float>(point) /
         static_cast<float>(std::numeric_limits<Ring::Point>::max());
}

struct ShardingScene {
  Board& board;
  const ShardingStrategies& model;
  std::optional<std::uint32_t>& picked_row;

  const distributed::ShardedTable& table = model.table();
  const distributed::Scheme& scheme = table.scheme();
  const bool is_compared = board.has_layout(Layout::compared),
             is_design = board.has_layout(Layout::design),
             is_single = board.has_layout(Layout::single),
             has_countries =
                 board.has_layout(Layout::countries) && scheme.strategy == Strategy::geographic;
  const ShardingPlan& plan = board.pick(wide_sharding, narrow_sharding);
  const Arrangement& places = is_compared     ? plan.compared
                              : is_design     ? plan.design
                              : has_countries ? plan.countries
                                              : plan.single;
  const float em = board.em();
  const Box router = box_around(places.router, plan.router_radius),
            directory = board.box_at(is_design ? right_of(router, 4) : left_of(router, 1.4f),
                                     {router.width, router.height}),
            strip = board.box_at(above(places.stacks, 2.8f),
                                 {places.stacks.width, places.strip_height});
  const float bus_y = places.stacks.y - 1.2f * em;  // where the wires run across
  const Route to_directory =
      Route{router.center(), directory.center()}.trimmed(plan.router_radius, plan.router_radius);

  const bool has_joined = table.change().kind == Kind::joined;
  const bool has_slot =
      board.shows(Part::empty_slot) && !has_joined && model.shards() < model.most_shards;
  const bool shows_rule =
      is_single && !model.asked() && (has_joined || table.change().kind == Kind::none);
  const Text key_name = texts::key_names[static_cast<int>(scheme.column())];
  std::vector<Stacks> sides{};
  std::vector<Box> tokens{};  // of the shards, side 0 first

  Route route_to(int side, int shard) const {
    return via_height(router.bottom_middle(), sides[side].top(shard), bus_y);
  }

  Color orange_if_new(int shard) const {
    return has_joined && shard == model.shards() && !model.asked() ? Color::write : Color::idle;
  }

  Color color_of(int side, int shard) const {
    if (has_countries && model.has_fair_share(shard)) return Color::good;
    const auto* asked = model.asked_of(shard, side);
    if (asked && model.now() >= asked->asked) return Color::read;
    return !has_countries && model.is_hot(shard, side) ? Color::bad : orange_if_new(shard);
  }

  // "ID 10", or as much of it as fits.
  std::string key_text(std::uint32_t key, float width) const {
    const std::string value = Users::text(scheme.column(), key);
    return board.fitting(
        {fill(texts::example_key, {{"key", key_name}, {"value", value}}), value, ""}, width);
  }

  Chip add_shard_chip(float width) const {
    return {board.fitting({texts::add_shard, texts::add_short}, width),
            board.action_for({"add-shard", {}}), Color::write};
  }

  void draw_shards(int side) {
    const Stacks& stacks = sides[side];
    const Box& room = stacks.room();
    const float radius =
        std::min(is_compared ? 1.6f * em : plan.shard_radius, 0.41f * stacks.pitch());
    const auto seat = [&](int shard) {
      return Point{stacks.x_of(shard), room.bottom() + 0.3f * em + radius};
    };
    draw_ground(
        board,
        {room.x, room.bottom() + em, room.width, board.bounds().height - room.bottom() - 1.5f * em},
        em);
    const std::vector<std::size_t> rows =
        has_countries ? table.counts() : model.row_counts(side, false);
    // Measuring the whole table's count gives every shard the same wording.
    const bool has_unit = board.fits(fill(texts::shard_rows, {{"rows", table.users().size()}}),
                                     stacks.pitch() - 0.3f * em);
    const Strategy strategy = model.table(side).scheme().strategy;
    bool has_keys =
        is_compared && (strategy == Strategy::range || strategy == Strategy::geographic);
    // A range's start misleads without the next one's, so all are labeled or none.
    for (int shard = 1; has_keys && strategy == Strategy::range && shard <= model.shards(); ++shard)
      has_keys =
          board.fits(model.contents(shard, side, true), stacks.pitch() - 3, {.is_bold = false});
    for (int shard = 1; shard <= model.shards(); ++shard) {
      const std::string number = phrase({model.display_number(shard)});
      const std::string count = has_unit ? fill(texts::shard_rows, {{"rows", rows[shard]}})
                                         : number_text(static_cast<double>(rows[shard]), 0);
      Box last = draw_server(board, {.at = seat(shard),
                                     .radius = radius,
                                     .number = number,
                                     .name = texts::shard_word,
                                     .value = radius >= 1.89f * em ? number : "",
                                     .detail = count,
                                     .color = color_of(side, shard),
                                     .chips = {.is_owner_tappable = !has_countries},
                                     .group = phrase({"side ", side})});
      tokens.push_back(last);
      if (board.shows(Part::tooltips) && board.canvas().is_hovered(board.to_canvas(last)))
        board.canvas().tooltip(sharding_sim::shard_tooltip(model, shard, rows[shard], side));
      const auto add_note = [&](std::string_view words) {
        if (board.fits(words, stacks.pitch() - 3, {.is_bold = false}))
          last = draw_note(board, below(last, 0), words);
      };
      if (radius < 2.4f * em) add_note(count);  // the token is too small for its detail
      if (has_keys) add_note(model.contents(shard, side, true));
    }
    if (has_slot) {
      const Point at = seat(model.shards() + 1);
      board.dashes(arc(at, radius, 0, full_turn), board.theme().text_soft, 2.5f, 6, 8);
      hang_chips(board, box_around(at, radius),
                 {{add_shard_chip(stacks.pitch() - em)}, Side::above});
    }
  }

  void draw_router() const {
    std::vector<Wire> wires;
    const Color used = model.asked() ? Color::read : Color::write;
    for (int side = 0; side <= is_compared; ++side) {
      for (int shard = 1; shard <= model.shards(); ++shard)
        wires.push_back(
            {route_to(side, shard), model.was_contacted(shard, side) ? used : Color::idle});
    }
    draw_wires(board, wires);
    draw_server(
        board, {.at = places.router,
                .radius = plan.router_radius,
                .number = board.fitting({texts::router, texts::router_short}, 0.95f * router.width),
                .color = Color::read,
                .chips = {{{texts::run_query, {{"run-query", {}}}, Color::read},
                           {texts::insert, {{"insert", {}}}, Color::write}},
                          Side::right}});
    if (is_compared && model.asked())
      draw_tag(board, {places.router.x, bus_y}, model.condition(), Color::read);
    if (model.router().has_directory()) draw_directory();
  }

  void draw_directory() const {
    const bool is_down = model.is_directory_down();
    draw_idle_wire(board, to_directory, is_down);
    if (is_single) draw_lookup_table(is_down);
    Chip chip = crash_chip({"directory-down", !is_down}, !is_down, "");
    chip.action.label = is_down ? texts::bring_up : texts::take_down;
    draw_server(board, {.at = directory.center(),
                        .radius = plan.router_radius,
                        .number = board.fitting({texts::directory, texts::directory_short},
                                                0.97f * directory.width),
                        .color = Color::peer,
                        .health = is_down ? Health::down : Health::up,
                        .chips = {{chip}, Side::left}});
  }

  // The page of the directory that has the last query's key.
  void draw_lookup_table(bool is_down) const {
    constexpr std::uint32_t page = 6;
    const auto& owners = table.placement().owners();
    const std::uint32_t wanted = model.asked() ? model.asked()->query.low : 0,
                        first = wanted - wanted % page;
    Box rest = {strip.x, strip.y - 0.3f * em, strip.width, 3 * em};
    for (std::uint32_t key = first; key < first + page && key < owners.size(); ++key) {
      const Box cell = cut_left(rest, strip.width / page).inset_by(0.2f * em);
      const bool is_wanted = model.asked() && model.asked()->route.lookup && key == wanted;
      draw_tile(board, cell,
                {.words = key_text(key, cell.width),
                 .color = !is_wanted ? Color::peer
                          : is_down  ? Color::bad
                                     : Color::read,
                 .is_solid = !is_down,
                 .detail = is_down ? "?" : model.shard_name(static_cast<int>(owners[key]))});
    }
  }

  // The part of the strip that a shard owns.
  Box draw_range(float left, float right, int shard, std::string_view words) const {
    const Box range{left + 1, strip.y, std::max(1.f, right - left - 2), strip.height};
    draw_tile(board, range, {board.fitting({words, ""}, range.width), orange_if_new(shard)});
    return range;
  }

  // The ring, and a close-up of the ranges around a key. Returns the key's angle.
  std::string draw_ring(std::uint32_t key) const {
    constexpr float degrees_shown = 8;
    const Ring ring = distributed::ring_of_shards(table.placement().shards());
    const float hash = degrees_of(ring.scheme().of_key(Users::key(scheme.column(), key)));
    const auto x_of = [&](Ring::Point point) {
      const float ahead = degrees_of(point) - hash,
                  nearest = ahead - 360 * std::floor(ahead / 360 + 0.5f);
      return std::clamp(places.router.x + strip.width * nearest / degrees_shown, strip.x,
                        strip.right());
    };
    const auto points = ring.table().points();
    for (std::size_t i = 0; i < points.size(); ++i) {
      const float left = x_of(i > 0 ? points[i - 1] : points.back()), right = x_of(points[i]);
      const auto shard = static_cast<int>(ring.table().owner(i));
      if (left < right) draw_range(left, right, shard, phrase({model.display_number(shard)}));
    }
    const float radius = 1.16f * plan.router_radius;
    draw_idle_wire(board, arc(places.router, radius, 0, full_turn));
    for (const Point at : {polar(places.router, radius, full_turn * (hash / 360 - 0.25f)),
                           Point{places.router.x, strip.y}})
      board.disc(at, 0.36f * em, {board.hue(Color::read).fill, board.theme().region});
    draw_note(board, above(strip, 0.1f, Flush::start), texts::ring_note);
    return fill(texts::angle, {{"degrees", static_cast<int>(hash)}});
  }

  // The division before resharding, and after it. Returns the hash.
  std::string draw_remainders(std::uint32_t row) const {
    const auto hash = static_cast<int>(model.hash_of(row, 0));
    const auto draw_division = [&](Side side, int shards, Color color) {
      draw_text(
          board, beside(box_around({places.router.x, strip.center().y}), side, 1.4f),
          fill(texts::remainder, {{"hash", hash}, {"shards", shards}, {"rest", hash % shards}}),
          color, {Size::subhead, board.theme().text_soft});
    };
    const bool went_left = table.owners()[row] < table.before()[row];
    draw_division(went_left ? Side::right : Side::left, model.shards() - has_joined,
                  has_joined ? Color::idle : Color::read);
    if (has_joined)
      draw_division(went_left ? Side::left : Side::right, model.shards(), Color::write);
    return phrase({hash});
  }

  // Follows one row's key through the hash to its shard, and faintly to the shard that it left.
  void draw_hashing(std::uint32_t row) const {
    const std::uint32_t key = table.users().value(row, scheme.column());
    if (table.moved(row)) draw_wire(board, route_to(0, table.before()[row]), Color::read, true);
    draw_wire(board, route_to(0, table.owners()[row]),
              table.moved(row) ? Color::write : Color::read);
    const float gap = 5 - 2 * board.entrance(phrase({"follow ", row}));
    const Box envelope =
        draw_flying_envelope(board, left_of(router, gap), key_text(key, 7 * em), Color::read);
    draw_wire(board, Route{envelope.right_middle(), router.left_middle()}.trimmed(0, 0.5f * em),
              Color::read);
    // One named target steps through the rows, so that a keyboard needn't pass all sixty.
    if (board.offers({"add-shard", {}})) {
      const Box box = finger_sized(board.to_canvas(envelope));
      board.canvas().add_target({"next-row", texts::next_row, box, ""});
      if (board.canvas().input().reach({"next-row", box}).clicked)
        picked_row = (row + 1) % table.users().size();
    }
    const std::string hash = model.uses_modulo(0) ? draw_remainders(row) : draw_ring(key);
    draw_server(board, {.at = places.router,
                        .radius = plan.router_radius,
                        .number = "#",
                        .name = texts::strategy_hash,
                        .value = hash,
                        .color = Color::read});
  }

  // The keys in order, each range above its shard, and a boundary to split one with.
  void draw_ranges() const {
    Box ruler = strip;
    const Box handle =
        Box::around(cut_right(ruler, sides[0].pitch()).center(), 0.9f * em, 2.6f * em);
    const auto& owners = table.placement().owners();
    const auto x_of = [&](std::size_t key) {
      return ruler.x + ruler.width * static_cast<float>(key) / static_cast<float>(owners.size());
    };
    draw_note(board, above(ruler, usual_gap, Flush::start),
              fill(texts::sorted_by, {{"key", key_name}}));
    std::vector<Wire> wires;
    for (std::size_t first = 0, end = 0; first < owners.size(); first = end) {
      while (end < owners.size() && owners[end] == owners[first]) ++end;
      const auto shard = static_cast<int>(owners[first]);
      const Box range = draw_range(x_of(first), x_of(end), shard, model.contents(shard, 0, true));
      wires.push_back(
          {via_height(range.bottom_middle(), sides[0].top(shard), bus_y), orange_if_new(shard)});
    }
    draw_wires(board, wires);
    if (!board.shows(Part::boundary)) return;
    if (!has_joined) draw_text(board, below(handle), texts::new_boundary, Color::write);
    touch::Movable boundary{"boundary", texts::new_boundary, handle, {}, {}, texts::not_on_ranges};
    for (const std::uint32_t keys : model.splits) {
      if (!table.placement().can_split_at(keys)) continue;
      const float x = x_of(keys);
      board.line({{x, ruler.y - 0.2f * em}, {x, ruler.y + 0.2f * em}}, board.theme().text_soft, 2);
      boundary.spots.push_back(
          {Box::around({x, ruler.center().y}, 0.8f * ruler.height, ruler.height),
           {{model.split_id(keys), {}},
            fill(texts::after_key,
                 {{"key", key_name}, {"value", Users::text(scheme.column(), keys - 1)}})}});
    }
    // Each half of a range snaps to its tick.
    boundary.command_at = [&](ImVec2 at) -> std::optional<Command> {
      const float half = 2 * (at.x - ruler.x) / (x_of(15) - ruler.x);
      if (half < 0 || half >= 8 || !ruler.inset_by(-em).contains(at)) return std::nullopt;
      return Command{model.split_id(model.splits[static_cast<std::size_t>(half)]), {}};
    };
    draw_movable(board, boundary,
                 [&](const touch::Move&) { draw_slab(board, handle, Color::write, true); });
  }

  // The tally doubles as the key to the colors.
  void draw_tally() const {
    const std::uint32_t count = table.change().moved, rows = table.users().size();
    const Box first =
        draw_tag(board, inside(board.bounds(), Side::above, 0, Flush::end),
                 fill(model.moving() ? texts::tally_moving : texts::tally_moved, {{"rows", count}}),
                 Color::write);
    const Box second = draw_tag(board, below(first, 0.1f, Flush::end),
                                fill(texts::tally_stayed, {{"rows", rows - count}}), Color::idle);
    draw_chip(board, below(second, 0.1f, Flush::end), add_shard_chip(5.5f * em));
    // More shards leave no room for a label.
    if (model.moving() || !model.uses_modulo(0) || model.shards() > 5) return;
    draw_label(board, above(box_around(sides[0].top(model.shards()))),
               fill(texts::needs_only, {{"rows", rows / model.shards()}}), Color::write,
               sides[0].pitch() - em);
  }

  // A side's strategy and rule, and what the last action cost it.
  void draw_heading(int side) const {
    const Box room = Mirror{board.bounds(), side == 1}(strip);
    const Text name = texts::By[static_cast<int>(model.table(side).scheme().strategy)];
    const Type type = board.shrunk_to_fit(name, room.width, {Size::subhead});
    const Box title =
        board.text(inside(room, Side::above, 0), board.fitting({name, ""}, room.width, type), type);
    const Box rule = draw_note(
        board, below(title, -0.1f),
        board.fitting({sharding_sim::rule(model, side), ""}, room.width, {.is_bold = false}));
    const auto [words, brief, tone] = sharding_sim::outcome(model, side);
    draw_text(board, below(rule, 0), board.fitting({words, brief}, room.width),
              tone_color(tone, model.asked() ? Color::read : Color::write));
  }

  // A tile to drag onto a shard of side 0. `control_for` is empty for a shard that can't take it.
  void draw_handle(touch::Movable handle,
                   const std::function<std::string(int)>& control_for) const {
    const Stacks& stacks = sides[0];
    for (int shard = 1; shard <= model.shards(); ++shard) {
      const Command command{control_for(shard), {}};
      if (command.id.empty() || !board.offers(command)) continue;
      handle.spots.push_back({tokens[shard - 1], {command, model.shard_name(shard)}});
    }
    if (handle.spots.empty()) return;
    handle.command_at = [&](ImVec2 at) -> std::optional<Command> {
      const int shard = 1 + static_cast<int>((at.x - stacks.room().x) / stacks.pitch());
      if (at.y < bus_y || shard < 1 || shard > model.shards() || control_for(shard).empty())
        return std::nullopt;
      return Command{control_for(shard), {}};
    };
    draw_movable(board, handle, [&](const touch::Move&) {
      draw_slab(board, handle.box, Color::write, true);
      board.text(handle.box.center(), handle.label, {.color = board.hue(Color::write).ink});
    });
  }

  void draw_country_handles() const {
    constexpr int per_line = 5;
    const Box tray = board.box_at(left_of(router), {11 * em, 4 * em});
    const Seats lines = column(2, tray.center(), tray.height / 2);
    for (std::uint32_t country = 0; country < Users::countries; ++country) {
      const auto index = static_cast<int>(country);
      const Point at =
          row(per_line, lines[index / per_line], tray.width / per_line)[index % per_line];
      const auto owner = static_cast<int>(table.placement().owner(country));
      draw_handle({phrase({"country-", country + 1}),
                   Users::text(scheme.column(), country),
                   Box::around(at, 2 * em, 1.6f * em),
                   {},
                   {},
                   texts::not_on_shard},
                  [&](int shard) { return shard == owner ? "" : model.move_id(country, shard); });
    }
  }

  // The control for the highest split point in a shard's range, or empty if it has none.
  std::string split_of(int shard) const {
    std::string control;
    for (const std::uint32_t keys : model.splits) {
      if (table.placement().can_split_at(keys) &&
          static_cast<int>(table.placement().owner(keys)) == shard)
        control = model.split_id(keys);
    }
    return control;
  }

  void draw_handles() const {
    if (scheme.strategy == Strategy::geographic) return draw_country_handles();
    // The split points are chosen for a small table's IDs.
    if (scheme.key != distributed::Column::user_id || table.users().size() > 2 * model.fewest_rows)
      return;
    const Box box = board.box_at(left_of(router), chip_size(board, texts::new_boundary));
    draw_handle({"boundary", texts::new_boundary, box, {}, {}, texts::not_splittable},
                [this](int shard) { return split_of(shard); });
  }

  // The chosen option is a tile, and the others are chips.
  Box draw_option(const Anchor& at, const Control& control, int index,
                  const std::string& words) const {
    const Option& option = control.options[index];
    if (control.chosen() != option.id)
      return draw_chip(board, at, {words, {{control.id, option.id}, option.label}});
    const Box box = board.box_at(at, chip_size(board, words));
    draw_tile(board, box, {words, Color::read});
    return box;
  }

  // Hangs a control's options on one side of the router.
  void draw_choice(std::string_view id, Side side, std::span<const Text> short_names = {}) const {
    const Control& control = *model.controls().find(id);
    const auto count = static_cast<int>(control.options.size());
    const Seats seats =
        column(count, places.router + outward(side) * plan.option_spacing.x, plan.option_spacing.y);
    for (int i = 0; i < count; ++i) {
      const Option& option = control.options[i];
      if (control.chosen() == option.id)
        draw_wire_segment(board, Route{places.router, seats[i]}.trimmed(plan.router_radius, 0),
                          Color::read);
      draw_option(seats[i], control, i,
                  short_names.empty() ? std::string{option.label}
                                      : board.fitting({option.label, short_names[i]}, 10.5f * em));
    }
  }

  Box draw_key(const Anchor& at, int index) const {
    return draw_option(at, *model.controls().find("shard-key"), index, texts::key_names[index]);
  }

  void draw_design() const {
    constexpr Text short_names[] = {texts::hash_mod_n, texts::ring_short, texts::logical_short};
    draw_choice("strategy", Side::left);
    if (scheme.strategy == Strategy::hash) draw_choice("hash-by", Side::right, short_names);
    const Box keys = board.box_at(inside(board.bounds(), Side::above, 0), {27.5f * em, 2.2f * em});
    Box last = draw_note(board, inside(keys, Side::left, 0), texts::shard_key);
    for (int i = 0; i < 4; ++i) last = draw_key(right_of(last, 0.3f), i);

    constexpr Text tests[] = {texts::query_join, texts::test_signups, texts::test_outage,
                              texts::test_growth};
    const auto results = model.design_tests();
    const Seats seats = row(4, strip.center(), strip.width / 4);
    for (int i = 0; i < 4; ++i) {
      const Color color = tone_color(results[i]);
      const Box tile = Box::around(seats[i], seats.step.x - 0.6f * em, strip.height);
      draw_tile(board, tile, {tests[i], color, color != Color::idle});
      if (color != Color::idle)
        draw_badge(board, verdict_icon(color), above(tile, -0.5f, Flush::end), 0.6f * em, color);
    }
  }

  void draw_anomaly() const {
    const auto outcome = sharding_sim::outcome(model, 0);
    if (outcome.tone == Tone::bad)
      draw_stamp(board, below(strip, is_single ? 0.8f : usual_gap), outcome.brief);
    if (!is_single || !model.lookup_failed()) return;
    const auto shard = static_cast<int>(table.placement().owner(model.asked()->query.low));
    draw_label(board, above(box_around(sides[0].top(shard)), 0), texts::row_is_here, Color::bad);
  }

  void draw_queries() const {
    draw_traffic(board, [this](const Message& message) -> std::optional<Flight> {
      const int shard = std::max(message.from, message.to) - 1;  // 0 for the directory
      if (!model.asked() || ShardingStrategies::moves_rows(message) || shard > model.shards())
        return std::nullopt;
      const Route route = shard == 0 ? to_directory : route_to(0, shard);
      return Flight{message.from == 0 ? route : route.reversed(), "",
                    shard == 0 ? Color::peer : Color::read};
    });
    if (!is_compared || !model.asked() || board.canvas().reduced_motion()) return;
    // The model records no messages for side 1.
    for (const auto& shard : model.asked()->beside) {
      const Route out = route_to(1, static_cast<int>(shard.id));
      for (const Microseconds due : {shard.asked, shard.answered}) {
        const float share = progress_between(model.now(), due - ShardingStrategies::hop, due);
        if (share > 0 && share < 1)
          draw_flying_envelope(board, out.at(due == shard.asked ? share : 1 - share), "",
                               Color::read);
      }
    }
  }

  void draw() {
    const bool follows_row =
        shows_rule && scheme.strategy == Strategy::hash && scheme.hash_by != HashBy::logical;
    const bool has_ranges = shows_rule && scheme.strategy == Strategy::range;
    if (picked_row >= table.users().size()) picked_row.reset();
    const std::uint32_t row =
        picked_row.value_or(model.uses_modulo(0) ? modulo_example : ring_example);
    for (int side = 0; side <= is_compared; ++side) {
      sides.emplace_back(board, model, side, Mirror{board.bounds(), side == 1}(places.stacks),
                         model.shards() + has_slot,
                         follows_row ? std::optional{row} : std::nullopt);
      draw_shards(side);
      if (has_countries) return draw_countries(board, model, places.stacks, tokens);
      if (is_compared) draw_heading(side);
    }
    if (!follows_row) has_ranges ? draw_ranges() : draw_router();
    for (Stacks& stacks : sides) stacks.draw(places.router);
    if (sides[0].tapped_row()) picked_row = sides[0].tapped_row();
    if (follows_row) draw_hashing(picked_row.value_or(row));
    if (is_design) draw_design();
    if (board.shows(Part::keys) && table.users().size() > model.fewest_rows) {
      for (const int i : {0, 2})
        draw_key(left_of(draw_key(left_of(router) + Point{0, (i ? 1.2f : -1.2f) * em}, i + 1)), i);
    }
    if (has_joined && (follows_row || has_ranges)) draw_tally();
    if (!is_compared) draw_anomaly();
    if (board.shows(Part::handles)) draw_handles();
    draw_queries();
  }
};

}  // namespace
}  // namespace microsims::sharding_scene

void microsims::ShardingStrategiesView::draw(Canvas& canvas, const Box& area,
                                             const ShardingStrategies& model) {
  cast::Board board{canvas, area, model};
  sharding_scene::ShardingScene{board, model, picked_rows_[model.uses_modulo(0)]}.draw();
}
