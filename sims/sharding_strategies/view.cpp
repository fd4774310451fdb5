#include "sharding_strategies/view.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "sharding_strategies/staging.hpp"
#include "sharding_strategies/text_lists.hpp"
#include "sharding_strategies/view_countries.hpp"
#include "sharding_strategies/view_rows.hpp"
#include "stage/cast/cast.hpp"
#include "stage/draw/easing.hpp"
#include "stage/model/words.hpp"

namespace microsims::sharding_scene {
namespace {

using namespace cast;
using distributed::Column, distributed::HashBy, distributed::Ring, distributed::Strategy,
    distributed::Users, distributed::ring_of_shards;
using Kind = ShardingStrategies::Kind;
namespace texts = sharding_strategies_texts;

struct Token {
  Point at;
  float radius;
};

struct ShardingPlan {
  Token router, directory;
  Point query, verdict;  // the query's left end
  float bus;             // the height at which wires run across
  Box stacks;            // of side 0
  float shard_y, shard_radius, ground;
};
// Indexed by Layout.
// clang-format off
constexpr ShardingPlan wide_plans[] = {
    {{{404, 72}, 56},  {{200, 72}, 52},  {630, 72},  {200, 162}, 164, {10, 200, 980, 208}, 472, 56, 426},
    {{{500, 52}, 46},  {{366, 52}, 48},  {516, 140}, {},         164, {8, 196, 476, 208},  448, 38, 422},
    {{{660, 92}, 56},  {{900, 92}, 52},  {},         {712, 198}, 192, {10, 226, 980, 182}, 472, 56, 426}};
constexpr ShardingPlan narrow_plans[] = {
    {{{157, 44}, 33},  {{40, 38}, 35},   {204, 14},  {220, 112}, 118, {2, 140, 386, 174},  346, 27, 330},
    {{{195, 27}, 26},  {{112, 27}, 22},  {228, 27},  {},         122, {2, 148, 188, 168},  340, 19, 328},
    {{{176, 128}, 33}, {{330, 128}, 35}, {},         {246, 200}, 204, {2, 228, 386, 86},   346, 27, 330}};
// clang-format on

// The user whose routing is worked through. With a divisor, a fifth shard moves this row between two
// of the old shards, which shows that the move was needless.
std::uint32_t example_row(const ShardingStrategies& model) {
  const auto& table = model.table();
  const Column column = table.scheme().column();
  const bool divides = model.uses_modulo(0);
  const Ring four = ring_of_shards(divides ? 0 : 4), five = ring_of_shards(divides ? 0 : 5);
  // A one-digit ID would be mistaken for a remainder.
  for (std::uint32_t row = 9; row < ShardingStrategies::fewest_rows; ++row) {
    const std::string key = Users::key(column, table.users().value(row, column));
    const std::uint64_t hash = model.hash_of(row, 0);
    if (divides ? hash % 4 == 1 && hash % 5 == 2 : four.owner(key) >= 3 && five.owner(key) == 5)
      return row;
  }
  return 0;
}

struct ShardingScene {
  Board& board;
  const ShardingStrategies& model;

  const distributed::ShardedTable& table = model.table();
  const distributed::Scheme& scheme = table.scheme();
  const bool is_compared = board.has_layout(Layout::compared),
             is_design = board.has_layout(Layout::design), is_single = !is_compared && !is_design;
  const ShardingPlan& plan = board.pick(wide_plans, narrow_plans)[is_compared + 2 * is_design];
  const float em = board.em();
  const Kind change = table.change().kind;
  const bool has_joined = change == Kind::joined;
  const bool has_slot =
      board.shows(Part::empty_slot) && !has_joined && model.shown_shards() < model.most_shards;
  const bool has_ring = scheme.strategy == Strategy::hash && scheme.hash_by == HashBy::ring;
  const bool explains = is_single && !model.asked() && (has_joined || change == Kind::none);
  const std::optional<std::uint32_t> example = explains && (has_ring || model.uses_modulo(0))
                                                   ? std::optional{example_row(model)}
                                                   : std::nullopt;
  const Text key_name = texts::key_names[static_cast<int>(scheme.column())];
  const Route to_directory =
      Route{plan.router.at, plan.directory.at}.trimmed(plan.router.radius, plan.directory.radius);
  std::vector<Stacks> sides{};

  // The first wording that fits on one line, or nothing.
  std::string fitting(std::initializer_list<std::string> wordings, float width,
                      const Type& type = {}) const {
    for (const std::string& words : wordings) {
      if (board.measure(words, {.size = type.size, .is_bold = type.is_bold}).x <= width)
        return words;
    }
    return "";
  }
  // Uses a smaller size before it uses a shorter wording.
  void write(Point at, std::initializer_list<std::string> wordings, Color color, Type type) const {
    if (fitting({*wordings.begin()}, type.width, type).empty()) type.size = Size::label;
    if (color != Color::idle) type.color = board.hue(color).text;
    const Pen::Scope noun = board.as_noun(color);
    board.text(at, fitting(wordings, type.width, type), type);
  }

  Route route_to(int side, int shard) const {
    return via_height(plan.router.at, sides[side].top(shard), plan.bus)
        .trimmed(plan.router.radius, 0);
  }

  // The shards that the last query or insert went to.
  bool is_used(int side, int shard) const {
    if (model.asked()) return model.asked_of(shard, side) != nullptr;
    const auto& owners = model.table(side).owners();
    return change == Kind::inserted && !model.change_failed() &&
           std::find(owners.end() - table.change().rows, owners.end(), shard) != owners.end();
  }

  void draw_wires() const {
    for (const bool is_colored : {false, true}) {
      for (int side = 0; side < static_cast<int>(sides.size()); ++side) {
        for (int shard = 1; shard <= model.shown_shards(); ++shard) {
          if (is_colored != is_used(side, shard)) continue;
          is_colored
              ? draw_wire(board, route_to(side, shard), model.asked() ? Color::read : Color::write)
              : draw_idle_wire(board, route_to(side, shard));
        }
      }
    }
  }

  void draw_shards(int side) const {
    const Stacks& stacks = sides[side];
    const float radius = std::min(plan.shard_radius, 0.41f * stacks.pitch());
    const float height = board.bounds().height - 0.55f * em - plan.ground;
    draw_ground(board, {stacks.room().x, plan.ground, stacks.room().width, height},
                is_compared ? em : board.pick(62.f, 20.f));
    const std::vector<std::size_t> held = model.held(side, false);
    const std::size_t rows = table.users().size();
    const Type light{.color = board.theme().text_soft, .width = stacks.pitch(), .is_bold = false};
    // Measuring the whole table's count gives both sides the same answer.
    const bool has_unit =
        !fitting({fill(texts::shard_rows, {{"rows", rows}})}, stacks.pitch() - 0.5f * em, light)
             .empty();
    const Strategy strategy = model.table(side).scheme().strategy;
    bool has_keys =
        is_compared && (strategy == Strategy::range || strategy == Strategy::geographic);
    for (int shard = 1; has_keys && shard <= model.shards(); ++shard)
      has_keys = !fitting({model.contents(shard, side, true)}, stacks.pitch() - 3, light).empty();
    const auto hot = model.hot_spot(side);
    for (int shard = 1; shard <= model.shown_shards(); ++shard) {
      const Point at{stacks.x_of(shard), plan.shard_y};
      const auto* asked = model.asked_of(shard, side);
      // A skewed key can overfill more than one shard.
      const bool is_hot =
          hot && (hot->shard == shard ||
                  (change == Kind::none &&
                   5 * held[shard] * static_cast<std::size_t>(model.shards()) > 6 * rows));
      const bool is_new = has_joined && shard == model.shards() && !model.asked();
      const std::string number = phrase({model.shown(shard)});
      const std::string count = fill(texts::shard_rows, {{"rows", held[shard]}});
      const Color color = asked && model.now() >= asked->asked ? Color::read
                          : is_hot                             ? Color::bad
                          : is_new                             ? Color::write
                                                               : Color::idle;
      const Box token = draw_server(board, {.at = at,
                                            .radius = radius,
                                            .number = number,
                                            .name = texts::shard_word,
                                            .value = radius >= 1.89f * em ? number : "",
                                            .detail = count,
                                            .color = color,
                                            .glows = is_new,
                                            .group = phrase({"side ", side})});
      if (board.shows(Part::tooltips) && board.canvas().is_hovered(board.to_canvas(token)))
        board.canvas().tooltip(model.words_for_shard(shard, held[shard], side));
      const Point below = at + Point{0, 1.24f * plan.shard_radius + 0.85f * em};
      if (radius < 2.4f * em)
        write(below, {has_unit ? count : number_text(static_cast<double>(held[shard]), 0)},
              Color::idle, light);
      if (has_keys && shard <= model.shards())
        write(below + Point{0, 1.1f * em}, {model.contents(shard, side, true)}, Color::idle, light);
    }
    if (!has_slot) return;
    const Point at{stacks.x_of(model.shown_shards() + 1), plan.shard_y};
    board.dashes(arc(at, radius, 0, full_turn), board.theme().text_soft, 2.5f, 6, 8);
    const std::string words =
        fitting({texts::add_shard, texts::add_short}, stacks.pitch() - 0.2f * em);
    hang_chips(board, Box::around(at, 2 * radius, 2 * radius),
               {{{words, {{"add-shard", {}}, texts::add_shard}, Color::write}}, Side::above});
  }

  // A shard's slices of the ring all have one shade, and those of a new shard stand out.
  void draw_ring(const Ring& ring) const {
    const Point center = plan.router.at;
    const float inner = plan.router.radius * 0.96f, outer = plan.router.radius * 1.24f;
    const Hue& gray = board.hue(Color::idle);
    const auto points = ring.table().points();
    for (std::size_t i = 0; i < points.size(); ++i) {
      const auto owner = static_cast<int>(ring.table().owner(i));
      const bool is_new = has_joined && owner == model.shards();
      const float from = angle_of(points[i > 0 ? i - 1 : points.size() - 1]),
                  to = angle_of(points[i]);
      const float shade = static_cast<float>(owner % 4) / (has_joined ? 9.f : 3.f);
      const Pen::Scope noun = board.as_noun(is_new ? Color::write : Color::idle);
      board.polygon({polar(center, inner, from), polar(center, outer, from),
                     polar(center, outer, to), polar(center, inner, to)},
                    {is_new ? board.hue(Color::write).fill : mixed(gray.fill, gray.edge, shade)});
    }
  }
  static float turns_of(Ring::Point point) {
    return static_cast<float>(point) / static_cast<float>(std::numeric_limits<Ring::Point>::max());
  }
  static float angle_of(Ring::Point point) { return full_turn * (turns_of(point) - 0.25f); }

  void draw_router() const {
    const bool is_ringed = has_ring && !is_compared;
    Server router{.at = plan.router.at - Point{0, is_ringed ? 0.1f * plan.router.radius : 0},
                  .radius = plan.router.radius * (is_ringed ? 0.78f : 1),
                  .color = Color::read};
    router.number = fitting({texts::router, texts::router_short}, 1.9f * router.radius);
    if (example) {
      router.name = texts::strategy_hash;
      router.number = "#";
      router.value = phrase({model.hash_of(*example, 0)});
    }
    if (is_ringed) {
      const Ring ring = ring_of_shards(table.placement().shards());
      draw_ring(ring);
      if (example) {
        const Ring::Point hash = ring.scheme().of_key(Users::key(scheme.column(), example_value()));
        router.value = fill(texts::angle, {{"degrees", static_cast<int>(360 * turns_of(hash))}});
        board.disc(polar(plan.router.at, 1.1f * plan.router.radius, angle_of(hash)), 0.36f * em,
                   {board.hue(Color::read).fill, board.theme().region});
      }
    }
    if (board.shows(Part::router_chip)) {
      router.chips = {{{texts::run_query, {{"run-query", {}}}, Color::read},
                       {texts::insert, {{"insert", {}}}, Color::write}},
                      is_compared ? Side::left : Side::right};
    }
    draw_server(board, router);
    if (!model.asked() || is_design) return;
    const Type type{.width = board.pick(460.f, 146.f)};
    const float half = board.measure(model.condition(), type).x / 2 + 0.45f * em;
    draw_label(board, plan.query + Point{half, 0}, model.condition(), Color::read, type.width);
  }

  void draw_directory() const {
    const bool is_down = model.controls().find("directory-down")->flag();
    draw_idle_wire(board, to_directory, is_down);
    Chip chip = crash_chip({"directory-down", !is_down}, !is_down, "");
    chip.action.label = is_down ? texts::bring_up : texts::take_down;
    draw_server(board,
                {.at = plan.directory.at,
                 .radius = plan.directory.radius,
                 .number = fitting({texts::directory, texts::directory_short},
                                   1.95f * plan.directory.radius),
                 .color = Color::peer,
                 .health = is_down ? Health::down : Health::up,
                 .chips = {{chip}, is_compared == board.is_wide() ? Side::below : Side::left}});
  }

  std::uint32_t example_value() const { return table.users().value(*example, scheme.column()); }

  // One key is hashed, and the rules from before and after resharding each send it to a shard.
  void draw_example() const {
    const Point hub = plan.router.at, key{board.pick(190.f, 42.f), hub.y};
    const int from = table.before()[*example], to = table.owners()[*example];
    const float rim = plan.router.radius * (has_ring ? 1.3f : 1.04f);
    const auto fork = [&](int shard, float side) {
      return via_height(hub + Point{side * wire_width(board), 0}, sides[0].followed_top(shard),
                        plan.bus);
    };
    if (from != to) draw_wire(board, fork(from, -1).trimmed(rim, 0), Color::idle);
    draw_wire(board, fork(to, from != to).trimmed(rim, 0), from != to ? Color::write : Color::read);
    draw_wire(board, Route{key, hub}.trimmed(0, rim), Color::read);
    const std::string value = Users::text(scheme.column(), example_value());
    draw_flying_envelope(
        board, key,
        fitting({fill(texts::example_key, {{"key", key_name}, {"value", value}}), value}, 6 * em),
        Color::read);
    const Point left{hub.x - board.pick(76.f, 54.f), plan.bus - 1.2f * em};
    if (has_ring) {
      draw_note(board, board.pick(Point{170, 140}, Point{60, 100}),
                has_joined ? texts::ring_claimed : texts::ring_note, Align::center,
                board.pick(260.f, 116.f));
      return;
    }
    const auto draw_sum = [&](Point at, int shards, Color color, Align align) {
      const auto hash = static_cast<int>(model.hash_of(*example, 0));
      const NamedValues values = {{"hash", hash}, {"shards", shards}, {"rest", hash % shards}};
      const float width = board.pick(260.f, 100.f);
      write(at - Point{0, 1.3f * em},
            {fill(texts::with_shards, values), fill(texts::shard_count, values)}, Color::idle,
            {Size::label, board.theme().text_soft, align, width, false});
      write(at, {fill(texts::remainder, values)}, color,
            {Size::subhead, board.theme().text_soft, align, width});
    };
    draw_sum(left, model.shards() - has_joined, has_joined ? Color::idle : Color::read,
             Align::right);
    if (has_joined)
      draw_sum({2 * hub.x - left.x - board.pick(0.f, 14.f), left.y}, model.shards(), Color::write,
               Align::left);
  }

  // The keys in order, each range above its shard, and a boundary to split one with.
  void draw_ranges() const {
    const Stacks& stacks = sides[0];
    const Box ruler{stacks.room().x, plan.bus - 3 * em, stacks.room().width - stacks.pitch(),
                    2.1f * em};
    const auto& owners = table.placement().owners();
    const auto x_of = [&](std::size_t value) {
      return ruler.x + ruler.width * static_cast<float>(value) / static_cast<float>(owners.size());
    };
    write({ruler.x + 4, ruler.y - 1.2f * em}, {fill(texts::sorted_by, {{"key", key_name}})},
          Color::idle, {Size::subhead, 0, Align::left, 0.6f * ruler.width});
    for (const Color color : {Color::idle, Color::write}) {
      for (std::size_t first = 0, end = 0; first < owners.size(); first = end) {
        while (end < owners.size() && owners[end] == owners[first]) ++end;
        const auto shard = static_cast<int>(owners[first]);
        if ((has_joined && shard == model.shards()) != (color == Color::write)) continue;
        const Box range{x_of(first) + 2, ruler.y, x_of(end) - x_of(first) - 4, ruler.height};
        const Point top = stacks.top(shard);
        const bool is_above = top.x > range.x + em / 2 && top.x < range.right() - em / 2;
        draw_wire(board,
                  via_height({is_above ? top.x : range.center().x, range.bottom()}, top,
                             plan.bus + (color == Color::write ? -0.2f : 0.4f) * em),
                  color);
        draw_tile(board, range, {fitting({model.contents(shard, 0, true)}, range.width), color});
      }
    }
    if (!board.shows(Part::boundary) || has_joined) return;
    const Point home{ruler.right() + stacks.pitch() / 2, ruler.center().y};
    const Box handle = Box::around(home, 0.9f * em, 2.9f * em);
    board.text({board.bounds().width - board.pick(48.f, 2.f), home.y + 2.9f * em},
               texts::new_boundary,
               {Size::label, board.hue(Color::write).text, Align::right, stacks.pitch()});
    touch::Movable boundary{"boundary", texts::new_boundary, handle, {}, {}, texts::not_on_ranges};
    for (const std::uint32_t keys : model.splits) {
      if (keys >= owners.size()) continue;
      const float x = x_of(keys);
      for (const float y : {ruler.y + 2, ruler.bottom() - 0.3f * em})
        board.line({{x, y}, {x, y + 0.25f * em}}, board.hue(Color::idle).edge, 2);
      boundary.spots.push_back(
          {Box::around({x, home.y}, em, em),
           {{model.split_id(keys), {}},
            fill(texts::after_key,
                 {{"key", key_name}, {"value", Users::text(scheme.column(), keys - 1)}})}});
    }
    boundary.command_at = [&](ImVec2 at) -> std::optional<Command> {
      if (!ruler.inset_by(-em).contains(at)) return std::nullopt;
      for (std::size_t key = 1; key < owners.size(); ++key) {
        if (owners[key] != owners[key - 1] && at.x > x_of(key - 1) && at.x < x_of(key + 1))
          return std::nullopt;  // there is a boundary here already
      }
      std::uint32_t nearest = model.splits[0];
      for (const std::uint32_t keys : model.splits) {
        if (std::abs(x_of(keys) - at.x) < std::abs(x_of(nearest) - at.x)) nearest = keys;
      }
      return Command{model.split_id(nearest), {}};
    };
    draw_movable(board, boundary, [&](const touch::Move&) {
      draw_slab(board, handle, Color::write, true);
      for (const float x : {-0.13f * em, 0.13f * em})
        board.line({home + Point{x, -0.5f * em}, home + Point{x, 0.5f * em}}, ink, 1.6f);
    });
  }

  // The tally doubles as the key to the colors.
  void draw_tally() const {
    const Seats lines = board.pick(Seats{{730, 30}, {0, 42}}, Seats{{262, 13}, {0, 23}});
    const std::uint32_t counts[] = {table.change().moved,
                                    table.users().size() - table.change().moved};
    const Text moved_words = model.moving() ? texts::tally_moving : texts::tally_moved;
    for (const int line : {0, 1}) {
      const Color color = line == 0 ? Color::write : Color::idle;
      draw_slab(board, Box::around(lines[line], board.pick(62.f, 29.f), 1.15f * em), color);
      write(lines[line] + Point{board.pick(46.f, 21.f), 0},
            {fill(line == 0 ? moved_words : texts::tally_stayed, {{"rows", counts[line]}})}, color,
            {board.pick(Size::heading, Size::subhead), board.theme().text_soft, Align::left,
             board.pick(220.f, 105.f)});
    }
    if (model.moving() || model.shards() > 5) return;  // more shards leave no room for a label
    // Where a wire leads to the new shard, the label stays above it.
    const bool divides = model.uses_modulo(0);
    const Point top = sides[0].top(model.shards());
    draw_label(board, {top.x, (divides ? top.y + 0.4f * em : plan.bus) - 1.9f * em},
               scheme.strategy == Strategy::range
                   ? model.contents(model.shards(), 0, true)
                   : fill(divides ? texts::needs_only : texts::all_came_here,
                          {{"rows", divides ? table.users().size() / model.shards() : counts[0]}}),
               Color::write, board.pick(170.f, 62.f));
  }

  // A side's strategy and rule, and what the last action cost it.
  void draw_heading(int side) const {
    const float inset = board.pick(166.f, 96.f), width = board.pick(310.f, 184.f);
    const Point at{side == 0 ? inset : board.bounds().width - inset, board.pick(26.f, 69.f)};
    write(at, {texts::By[static_cast<int>(model.table(side).scheme().strategy)]}, Color::idle,
          {.size = board.pick(Size::heading, Size::subhead), .width = width});
    write(at + Point{0, board.pick(34.f, 17.f)}, {model.rule(side)}, Color::idle,
          {.color = board.theme().text_soft, .width = width, .is_bold = false});
    const Point figure = at + Point{0, board.pick(80.f, 35.f)};
    const Type type{.size = board.pick(Size::subhead, Size::label), .width = width};
    if (model.change_failed())
      return write(figure, {side == 0 ? texts::change_failed : Text{}}, Color::bad, type);
    if (side == 0 && model.lookup_failed())
      return write(figure, {texts::lookup_failed}, Color::bad, type);
    if (const auto hot = model.hot_spot(side)) return write(figure, {hot->label}, Color::bad, type);
    if (!model.asked() && change == Kind::none) return;
    int used = 0;
    for (int shard = 1; shard <= model.shards(); ++shard) used += is_used(side, shard);
    const bool counts_shards = model.asked() || change == Kind::inserted;
    const NamedValues values = {{"part", counts_shards ? used : model.landed(side)},
                                {"whole", counts_shards ? model.shards() : table.users().size()}};
    const Text words = model.asked()   ? texts::figure_queried
                       : counts_shards ? texts::figure_written
                                       : texts::figure_moved;
    write(figure, {fill(words, values), fill(texts::part_of, values)},
          model.asked() ? Color::read : Color::write, type);
  }

  // The options of a choice hang on the router, and the chosen one is a label.
  void draw_choice(std::string_view id, Seats seats, float width,
                   std::span<const Text> short_names = {}) const {
    const Control& control = *model.controls().find(id);
    for (int i = 0; i < static_cast<int>(control.options.size()); ++i) {
      const Option& option = control.options[i];
      const Command command{control.id, option.id};
      const bool is_chosen = control.chosen() == option.id;
      if (!is_chosen && !board.offers(command)) continue;
      const std::string words =
          short_names.empty() ? option.label : fitting({option.label, short_names[i]}, width);
      const Point end =
          seats[i] +
          Point{std::copysign(board.measure(words).x / 2, plan.router.at.x - seats[i].x), 0};
      board.line(Route{plan.router.at, end}.trimmed(plan.router.radius, 0),
                 is_chosen ? board.hue(Color::read).fill : board.theme().rail,
                 is_chosen ? 0.7f * wire_width(board) : 2);
      if (is_chosen) draw_label(board, seats[i], words, Color::read);
      if (!is_chosen) draw_chip(board, seats[i], {words, {command, option.label}});
    }
  }

  // A sample row, with a tag on the column that is the shard key.
  void draw_design() const {
    draw_choice("strategy", board.pick(Seats{{500, 21}, {0, 48}}, Seats{{60, 75}, {0, 35}}), 0);
    constexpr Text short_names[] = {texts::hash_mod_n, texts::ring_short, texts::logical_short};
    if (scheme.strategy == Strategy::hash)
      draw_choice("hash-by", board.pick(Seats{{870, 40}, {0, 52}}, Seats{{308, 84}, {0, 38}}),
                  board.pick(220.f, 142.f), short_names);
    const bool is_wide = board.is_wide();
    if (is_wide) {
      draw_note(board, {14, 20}, texts::users_table, Align::left);
      draw_note(board, {14, 166}, texts::orders_note, Align::left);
    }
    Box rest = board.pick(Box{12, 40, 396, 60}, Box{2, 3, 386, 26});
    const std::array widths =
        board.pick(std::array{64.f, 88.f, 114.f, 130.f}, std::array{96.f, 96.f, 96.f, 96.f});
    touch::Movable key{"shard-key", texts::shard_key, {}, {}, {}, texts::not_a_column};
    Point tip;
    for (int i = 0; i < 4; ++i) {
      const auto column = static_cast<Column>(i);
      const Box cell = cut_left(rest, widths[i]).inset_by(1.5f);
      const Color color = column == scheme.column() ? Color::read : Color::idle;
      const Point half{0, is_wide ? 0.6f * em : 0};
      draw_slab(board, cell, color);
      board.text(Point{cell.center()} - half, texts::key_names[i], {.color = board.hue(color).ink});
      if (is_wide)
        board.text(Point{cell.center()} + half, Users::text(column, table.users().value(9, column)),
                   {.color = board.hue(color).ink, .is_bold = false});
      const Point size = chip_size(board, texts::shard_key);
      if (color == Color::read) {
        tip = cell.bottom_middle();
        key.box = board.kept_inside(Box::around(tip + Point{0, 1.25f * em}, size.x, 1.6f * em));
      } else {
        key.spots.push_back(
            {cell, {{"shard-key", std::string{texts::columns[i].id}}, texts::columns[i].label}});
      }
    }
    const auto draw_tag = [&](const touch::Move&) {
      board.polygon({tip + Point{-em, em}, tip, tip + Point{em, em}}, {board.theme().text});
      draw_slab(board, key.box, Color::read, true);
      board.text(key.box.center(), texts::shard_key, {.color = board.hue(Color::read).ink});
    };
    if (draw_movable(board, key, draw_tag, Color::read).is_lifted) return;
    for (const touch::Spot& spot : key.spots)
      touch::tap_also(board.canvas(), model, board.to_canvas(spot.box), spot.action.command);
  }

  // Compared sides have their verdicts in their headings.
  void draw_verdict() const {
    if (is_compared || model.moving()) return;
    const Stacks& stacks = sides[0];
    const auto& asked = model.asked();
    const auto hot = model.hot_spot(0);
    if (change == Kind::inserted && !asked) {
      draw_stamp(board, plan.verdict, hot ? texts::hot_spot : texts::inserts_spread,
                 hot ? Color::bad : Color::good);
    } else if (hot && !explains) {
      draw_stamp(board, {stacks.x_of(hot->shard), stacks.room().y - 1.2f * em}, texts::hot_spot);
    } else if (model.lookup_failed()) {
      draw_stamp(board, plan.verdict, texts::lookup_failed);
      const auto shard = static_cast<int>(table.placement().owner(asked->query.low));
      if (is_single)
        draw_label(board, stacks.top(shard) - Point{0, 0.8f * em}, texts::row_is_here, Color::bad);
    } else if (is_design && asked) {
      const bool is_local = asked->query.joins_by_itself(table.placement());
      draw_stamp(board, plan.verdict, is_local ? texts::join_is_local : texts::join_is_remote,
                 is_local ? Color::good : Color::bad);
    } else if (is_design && has_joined) {
      const std::uint32_t moved = table.change().moved, rows = table.users().size();
      draw_stamp(board, plan.verdict, fill(texts::design_moved, {{"moved", moved}, {"rows", rows}}),
                 2 * moved < rows ? Color::good : Color::bad);
    }
  }

  void draw_queries() const {
    draw_traffic(board, [this](const Message& message) -> std::optional<Flight> {
      const int lane = std::max(message.from, message.to);
      if (!model.asked() || ShardingStrategies::moves_rows(message) ||
          lane - 1 > model.shown_shards())
        return std::nullopt;
      const Route route = lane == 1
                              ? to_directory.trimmed(0.9f * em, (is_design ? 2.2f : 0.9f) * em)
                              : route_to(0, lane - 1);
      return Flight{message.from == 0 ? route : route.reversed(), "",
                    lane == 1 ? Color::peer : Color::read};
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
    const int count = is_compared ? 2 : 1;
    for (int side = 0; side < count; ++side) {
      const float shift =
          side == 0 ? 0 : board.bounds().width - plan.stacks.right() - plan.stacks.x;
      sides.emplace_back(board, model, side, moved(plan.stacks, {shift, 0}),
                         model.shown_shards() + has_slot, example);
    }
    const bool has_ranges = explains && scheme.strategy == Strategy::range;
    for (int side = 0; side < count; ++side) draw_shards(side);
    example ? draw_example() : has_ranges ? draw_ranges() : draw_wires();
    if (is_design) draw_design();
    if (model.router().has_directory()) draw_directory();
    if (!has_ranges) draw_router();
    if (has_joined && (example || has_ranges)) draw_tally();
    for (int side = 0; side < count; ++side) {
      if (is_compared) draw_heading(side);
      sides[side].draw(plan.router.at);
    }
    draw_verdict();
    draw_queries();
  }
};

}  // namespace
}  // namespace microsims::sharding_scene

namespace microsims {

void ShardingStrategiesView::draw(Canvas& canvas, const Box& area,
                                  const ShardingStrategies& model) {
  cast::Board board{canvas, area, model};
  const bool is_geographic = model.table().scheme().strategy == distributed::Strategy::geographic;
  if (board.has_layout(sharding_scene::Layout::countries) && is_geographic)
    return sharding_scene::draw_countries(board, model);
  sharding_scene::ShardingScene{board, model}.draw();
}

}  // namespace microsims
