#include "sharding_strategies/view.hpp"

#include <algorithm>
#include <array>

#include "sharding_strategies/text_lists.hpp"
#include "sharding_strategies/view_countries.hpp"
#include "sharding_strategies/view_rows.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/draw/easing.hpp"
#include "stage/draw/layout.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {
namespace {

namespace texts = sharding_strategies_texts;
using distributed::Strategy;
using Kind = ShardingStrategies::Kind;

// The user whose routing the router works through. Going from four shards to five moves this row
// between two of the old shards, which shows that the move was needless.
std::uint32_t example_row(const ShardingStrategies& model) {
  for (std::uint32_t row = 0; row < ShardingStrategies::fewest_rows; ++row) {
    const std::uint64_t hash = model.hash_of(row, 0);
    if (row >= 9 && hash % 5 != 4 && hash % 5 != hash % 4) return row;
  }
  return 0;
}

struct Figure {
  std::string label{}, value{};
  Hue hue{};
};

class ShardingScene {
 public:
  ShardingScene(Canvas& canvas, const Box& area, const ShardingStrategies& model)
      : canvas_(canvas), model_(model), area_(area), sizes_(area) {
    is_solo_ ? lay_out_one() : lay_out_both();
  }

  void draw() const {
    for (int side = 0; side < sides(); ++side) draw_links(side);
    std::array<RowsLayout, 2> rows;
    for (int side = 0; side < sides(); ++side) {
      draw_heading(side);
      rows[side] = {
          .rooms = draw_shards(side),
          .router = side == 0 && !is_solo_ ? router_.top_middle() : router_.bottom_middle(),
          .is_compared = !is_solo_,
          .allows_labels = is_solo_ || sizes_.is_laptop()};
    }
    const Box &upper = rows[0].rooms.front(), &lower = rows[sides() - 1].rooms.front();
    for (RowsLayout& each : rows) each.smallest_room = upper.height < lower.height ? upper : lower;
    if (is_solo_ && shows_example()) rows[0].followed = example_;
    draw_router();
    if (has_slot_)
      kit::draw_add_slot(canvas_, model_, shards_[0].back(), {{"add-shard", {}}, texts::add_shard});
    if (has_directory_) draw_directory();
    if (is_solo_) draw_totals();
    for (int side = 0; side < sides(); ++side) draw_rows(canvas_, rows[side], model_, side);
    draw_queries();
    if (!sizes_.is_phone() && !model_.moving()) draw_callouts();
  }

 private:
  int sides() const { return is_solo_ ? 1 : 2; }
  const distributed::ShardedTable::Change& change() const { return model_.table().change(); }
  bool has_resharded() const {
    return change().kind == Kind::joined || change().kind == Kind::left;
  }
  bool shows_example() const { return !model_.asked() && change().kind != Kind::inserted; }
  const Box& shard_box(int side, int shard) const { return shards_[side][shard - 1]; }

  std::vector<Box> columns(const Box& row) const {
    return columns_or_stacked(row, model_.shown_shards() + has_slot_, sizes_.pick(8, 6, 4), false);
  }

  void place_router(const Box& band, float width) {
    const float directory_width =
        is_solo_
            ? std::min(sizes_.pick(220, 170, 156), (sizes_.is_phone() ? 0.45f : 0.29f) * band.width)
            : sizes_.pick(150, 110, 84);
    const float gap = std::max(24.f, 0.055f * band.width);
    router_ = band.middle(width);
    if (!has_directory_) return;
    const float overflow = std::max(0.f, router_.right() + gap + directory_width - band.right());
    router_.x = std::max(band.x, router_.x - overflow);
    router_.width = std::min(router_.width, band.right() - gap - directory_width - router_.x);
    directory_ = {router_.right() + gap, band.y, directory_width, band.height};
  }

  void lay_out_one() {
    Box inner = area_.middle(1060, sizes_.margin());
    inner.y += sizes_.pick(22, 8, 2);
    const float bottom = area_.bottom() - kit::facts_strip_height(area_) - sizes_.pick(14, 6, 4);
    const bool is_cramped = area_.height < 250;
    Box band{inner.x, inner.y, inner.width, is_cramped ? 30 : sizes_.pick(72, 48, 46)};
    if (sizes_.is_phone()) {
      headings_[0] = {inner.x, inner.y, inner.width, 20};
      band.y += 22;
    }
    const float width = sizes_.pick(320, 240, 260);
    place_router(band,
                 has_directory_ && !sizes_.is_phone() ? std::min(width, 0.3f * band.width) : width);
    if (!sizes_.is_phone()) headings_[0] = {inner.x, band.y, router_.x - inner.x - 12, band.height};
    const float top = band.bottom() + sizes_.pick(56, 24, 18);
    shards_[0] = columns({inner.x, top, inner.width, bottom - top});
  }

  void lay_out_both() {
    Box inner = area_.middle(1060, sizes_.margin());
    const float padding = sizes_.pick(16, 6, 2);
    inner.y += padding;
    inner.height -= 2 * padding;
    const float heading_width = sizes_.pick(184, 160, 0), heading_height = sizes_.pick(0, 0, 20);
    const float router_height = sizes_.pick(46, 26, 26), gap = sizes_.pick(32, 16, 12);
    const float height = (inner.height - router_height) / 2 - gap - heading_height;
    const float x = inner.x + heading_width, width = inner.width - heading_width;
    const float tops[] = {inner.y + heading_height, inner.bottom() - heading_height - height};
    for (int side = 0; side < 2; ++side) {
      shards_[side] = columns({x, tops[side], width, height});
      headings_[side] = sizes_.is_phone()
                            ? Box{x, side == 0 ? inner.y : tops[1] + height, width, 20}
                            : Box{inner.x, tops[side], heading_width - 10, height};
    }
    place_router({x, inner.center().y - router_height / 2, width, router_height},
                 sizes_.pick(260, 300, 290));
  }

  kit::Path path_to(int side, int shard) const {
    const Box& box = shard_box(side, std::min(shard, model_.shown_shards()));
    const bool is_above = box.y < router_.y;
    const float across =
        (static_cast<float>(shard) - 0.5f) / static_cast<float>(model_.shown_shards());
    const float x = router_.x + router_.width * (0.1f + 0.8f * std::min(1.f, across));
    return kit::vertical_curve({x, is_above ? router_.y : router_.bottom()},
                               is_above ? box.bottom_middle() : box.top_middle());
  }

  kit::Path path_to_directory() const {
    return kit::straight(router_.right_middle(), directory_.left_middle());
  }

  void draw_links(int side) const {
    const auto& table = model_.table(side);
    for (int shard = 1; shard <= model_.shown_shards(); ++shard) {
      const bool got_rows = change().kind == Kind::inserted && !model_.asked() &&
                            std::find(table.owners().end() - change().rows, table.owners().end(),
                                      shard) != table.owners().end();
      const Hue hue = model_.asked_of(shard, side) ? theme_.blue : got_rows ? theme_.orange : Hue{};
      kit::draw_link(canvas_, path_to(side, shard), {.hue = hue});
    }
  }

  // What the last action cost this side.
  Figure figure(int side) const {
    if (const auto& asked = model_.asked()) {
      return {texts::shards_queried,
              fill(texts::part_of, {{"part", asked->of(side).size()}, {"whole", model_.shards()}}),
              theme_.blue};
    }
    if (const auto hot = model_.hot_spot(side)) return {hot->label, "", theme_.red};
    const auto& table = model_.table(side);
    if (change().kind == Kind::inserted) {
      std::vector<bool> is_written(256);
      const std::size_t first = table.owners().size() - change().rows;
      for (std::size_t i = 0; i < model_.landed(side); ++i)
        is_written[table.owners()[first + i]] = true;
      return {
          texts::shards_written,
          fill(texts::part_of, {{"part", std::count(is_written.begin(), is_written.end(), true)},
                                {"whole", model_.shards()}}),
          theme_.orange};
    }
    if (change().kind == Kind::none) return {};
    return {texts::fact_moved, moved_text(side), theme_.orange};
  }

  std::string moved_text(int side) const {
    const bool any = model_.table(side).change().moved > 0;
    return fill(texts::part_of, {{"part", any ? model_.landed(side) : 0},
                                 {"whole", model_.table().users().size()}});
  }

  void draw_heading(int side) const {
    const Box& box = headings_[side];
    const auto strategy = static_cast<int>(model_.table(side).scheme().strategy);
    const Figure cost = is_solo_ ? Figure{} : figure(side);
    const ImU32 color = kit::text_color(theme_, cost.hue);
    if (sizes_.is_phone()) {
      const std::string words = cost.label.empty()   ? model_.rule(side)
                                : cost.value.empty() ? cost.label
                                                     : labeled(cost.label, cost.value);
      const auto room_beside = [&](const std::string& name) {
        return box.width - canvas_.text_width(name, TextSize::medium_strong) - 8;
      };
      std::string name = texts::strategies[strategy].label;
      const std::string with_key =
          fill(texts::strategy_and_key, {{"strategy", name}, {"key", key_name(side)}});
      // A figure takes the place of the rule, which would have named the key.
      if (!cost.label.empty() &&
          room_beside(with_key) >= canvas_.text_width(words, TextSize::small_strong)) {
        name = with_key;
      }
      const float y = box.center().y;
      canvas_.text({box.x, y}, name, {.size = TextSize::medium_strong});
      return canvas_.text({box.right(), y}, words,
                          {TextSize::small_strong, color, Align::right, room_beside(name)});
    }
    const float line = sizes_.pick(25, 20, 0);
    float y = is_solo_ ? box.center().y - line / 2 : box.y + line / 2 + 2;
    canvas_.text({box.x, y}, texts::By[strategy],
                 {is_solo_ ? sizes_.value() : TextSize::strong, 0, Align::left, box.width});
    canvas_.text({box.x, y + line}, model_.rule(side),
                 {sizes_.label(), theme_.text_soft, Align::left, box.width});
    if (cost.label.empty()) return;
    y += 2 * line + sizes_.pick(14, 2, 0);
    if (cost.value.empty()) {
      canvas_.paragraph({box.x, y - 8}, box.width, cost.label, {sizes_.label_strong(), color});
      return;
    }
    canvas_.text({box.x, y}, cost.label, {sizes_.label(), color, Align::left, box.width});
    canvas_.text(
        {box.x, y + line}, cost.value,
        {sizes_.is_laptop() ? TextSize::title : TextSize::strong, color, Align::left, box.width});
  }

  // The keys that a shard owns, if the strategy has a short way to say so.
  std::string keys_of(int side, int shard) const {
    const Strategy strategy = model_.table(side).scheme().strategy;
    const bool has_rule = strategy == Strategy::range || strategy == Strategy::geographic;
    return has_rule && shard <= model_.shards() ? model_.contents(shard, side, true) : "";
  }

  // "15 rows", or just the number in a narrow shard. Empty if even that doesn't fit.
  std::string count_label(std::size_t rows, std::size_t most, float width) const {
    const auto with_unit = [](std::size_t count) {
      return fill(texts::shard_rows, {{"rows", count}});
    };
    if (canvas_.text_width(with_unit(most), TextSize::small) <= width) return with_unit(rows);
    const auto number = [](std::size_t count) {
      return number_text(static_cast<double>(count), 0);
    };
    return canvas_.text_width(number(most), TextSize::small) * 12 / 13 <= width ? number(rows) : "";
  }

  // A shard that a query or an insert leaves alone can rest.
  kit::Mood mood_of(int side, int shard) const {
    if (const auto hot = model_.hot_spot(side))
      return hot->shard == shard ? kit::Mood::upset : kit::Mood::asleep;
    if (model_.asked()) return model_.asked_of(shard, side) ? kit::Mood::calm : kit::Mood::asleep;
    return has_resharded() && model_.moving() ? kit::Mood::worried : kit::Mood::happy;
  }

  // Returns the space for each shard's rows.
  std::vector<Box> draw_shards(int side) const {
    const Box& first = shards_[side].front();
    const float padding = sizes_.pick(10, 6, 4), width = first.width - 4;
    float keys_width = 0;
    for (int shard = 1; shard <= model_.shards(); ++shard)
      keys_width = std::max(keys_width, canvas_.text_width(keys_of(side, shard), TextSize::small));
    const float name_width =
        canvas_.text_width(fill(texts::shard_number, {{"shard", 8}}), TextSize::small_strong);
    // As space runs out, the keys get a second line, and then they are left out.
    const bool fits_one_line =
        !sizes_.is_phone() && name_width + keys_width + 6 <= first.width - 2 * padding;
    const bool has_two_lines =
        !fits_one_line && keys_width > 0 && keys_width * 12 / 13 <= width && first.height >= 84;
    const float line = sizes_.pick(26, 19, 18), head = line + (has_two_lines ? 14.f : 0.f);
    const float foot = first.height >= 60 ? sizes_.pick(26, 19, 19) : 0;

    const std::vector<std::size_t> held = model_.held(side);
    const std::size_t most = *std::max_element(held.begin(), held.end());
    const auto hot = model_.hot_spot(side);
    std::vector<Box> rooms;
    for (int shard = 1; shard <= model_.shown_shards(); ++shard) {
      const Box& box = shard_box(side, shard);
      const auto* asked = model_.asked_of(shard, side);
      const bool is_new = change().kind == Kind::joined && shard == model_.shards();
      const Hue hue = asked && model_.now() >= asked->asked ? theme_.blue
                      : hot && hot->shard == shard          ? theme_.red
                      : is_new && !model_.asked()           ? theme_.orange
                                                            : Hue{};
      kit::draw_panel(canvas_, box, {.hue = hue});
      canvas_.obstacles().push_back(box);
      const float y = box.y + line / 2 + 2;
      const std::string name =
          name_width <= width ? fill(texts::shard_number, {{"shard", shard}}) : phrase({shard});
      const float middle = box.center().x;
      if (fits_one_line) {
        canvas_.text({box.x + padding, y}, name, {.size = TextSize::small_strong});
        canvas_.muted_text({box.right() - padding, y}, keys_of(side, shard), Align::right);
      } else {
        canvas_.text({middle, y}, name, {TextSize::small_strong, 0, Align::center});
        if (has_two_lines)
          canvas_.muted_text({middle, y + 14}, keys_of(side, shard), Align::center, width);
      }
      if (foot > 0) {
        const float foot_y = box.bottom() - foot / 2 - 1, radius = sizes_.pick(10, 7, 7);
        const bool has_face = canvas_.has_cue("task") && box.width >= 100;
        const float indent = has_face ? 2 * radius + 4 : 0;
        if (has_face) {
          kit::draw_face(canvas_, {box.x + radius + 4, box.bottom() - radius - 3}, radius,
                         mood_of(side, shard));
        }
        canvas_.muted_text({middle + indent / 2, foot_y},
                           count_label(held[shard], most, width - indent), Align::center,
                           width - indent);
      }
      if (!canvas_.has_cue("task") && canvas_.is_hovered(box))
        canvas_.tooltip(model_.words_for_shard(shard, held[shard], side));
      const float inset = is_solo_ ? sizes_.pick(8, 4, 3) : 5;
      rooms.push_back({box.x + inset, box.y + head + 2, box.width - 2 * inset,
                       box.height - head - 2 - std::max(foot, inset)});
    }
    return rooms;
  }

  Text key_name(int side) const {
    return texts::key_names[static_cast<int>(model_.table(side).scheme().column())];
  }

  std::string about_example(Text sentence) const {
    const auto& table = model_.table();
    const auto column = table.scheme().column();
    const int shard = table.owners()[example_];
    return fill(sentence,
                {{"key", key_name(0)},
                 {"value", distributed::Users::text(column, table.users().value(example_, column))},
                 {"shard", shard}});
  }

  kit::Client router_card() const {
    const auto& table = model_.table();
    if (const auto& asked = model_.asked()) {
      const bool has_failed = asked->failed() && !model_.query_under_way();
      if (has_failed) return {model_.condition(), texts::lookup_failed, theme_.red};
      const std::string condition = model_.condition();
      const bool needs_whole_card =
          router_.height < 44 &&
          canvas_.text_width(condition, TextSize::strong) > router_.width - 60;
      if (needs_whole_card) return {condition, "", theme_.blue};
      return {texts::query, condition, theme_.blue};
    }
    if (change().kind == Kind::inserted) {
      const std::uint32_t rows = table.users().size();
      return {texts::router_inserts,
              fill(texts::new_users, {{"first", rows - change().rows + 1}, {"last", rows}}),
              theme_.orange};
    }
    // The two layouts would route an example differently.
    if (!is_solo_) return {texts::router, ""};
    if (has_directory_) return {texts::router, about_example(texts::example_question)};
    std::string name = texts::router;
    if (has_resharded() && table.moved(example_))
      name = fill(texts::router_before, {{"shard", static_cast<int>(table.before()[example_])}});
    return {name, about_example(texts::example_route)};
  }

  // In a task, the router is also the button that runs the query or the insert.
  void draw_router() const {
    const bool is_idle = canvas_.has_cue("task") && !canvas_.has_cue("won") && !model_.moving();
    if (is_idle && (kit::draw_button(canvas_, model_, router_, {{"run-query", {}}},
                                     texts::run_query, theme_.blue) ||
                    kit::draw_button(canvas_, model_, router_, {{"insert", {}}}, texts::insert,
                                     theme_.orange)))
      return;
    kit::draw_client(canvas_, router_, router_card());
  }

  void draw_directory() const {
    const Control* control = model_.controls().find("directory-down");
    const bool is_down = control && control->flag();
    kit::draw_link(canvas_, path_to_directory(), {.is_cut = is_down});
    const bool is_tall = directory_.height >= 44;
    std::string status = is_down ? texts::is_down : texts::is_up;
    if (!is_down && is_solo_ && shows_example()) status = about_example(texts::example_route);
    kit::draw_client(
        canvas_, directory_,
        {texts::directory, is_tall ? status : std::string{}, is_down ? theme_.red : theme_.teal});
    kit::tap_target(
        canvas_, model_, directory_,
        {{"directory-down", Value{!is_down}}, is_down ? texts::bring_up : texts::take_down});
  }

  void draw_totals() const {
    const std::vector<std::size_t> held = model_.held();
    std::vector<kit::Stat> stats{
        {texts::fact_moved, moved_text(0)},
        {texts::largest_shard,
         fill(texts::shard_rows, {{"rows", *std::max_element(held.begin(), held.end())}})}};
    const auto column = model_.table().scheme().column();
    if (!has_resharded() && column != distributed::Column::user_id)
      stats[0] = {texts::key_values, phrase({model_.table().users().values(column)})};
    kit::draw_facts_strip(canvas_, area_, stats);
  }

  void draw_queries() const {
    if (!model_.asked() || !model_.moving()) return;
    const bool has_labels = sizes_.is_laptop();
    const std::vector<MessageKind> kinds = model_.message_kinds();
    kit::draw_messages(
        canvas_, model_,
        {.path =
             [this](int from, int to) {
               const int lane = std::max(from, to);
               const kit::Path path = lane == 1 ? path_to_directory() : path_to(0, lane - 1);
               return from == 0 ? path : path.back();
             },
         .label =
             [&](const Message& message) {
               return has_labels ? std::string{kinds[message.kind].label} : std::string{};
             },
         .hue = [this](const Message&) { return theme_.blue; },
         .shown =
             [this](const Message& message) {
               const bool is_lookup = std::max(message.from, message.to) == 1;
               return !ShardingStrategies::moves_rows(message) && (has_directory_ || !is_lookup);
             }});
    const auto& asked = model_.asked();
    if (is_solo_ || !asked || canvas_.reduced_motion()) return;
    // The model records no messages for side 1.
    const auto draw_hop = [&](const kit::Path& path, Microseconds due, Text label) {
      const Microseconds now = model_.now();
      const float share = progress_between(now, due - ShardingStrategies::hop, due);
      if (share <= 0 || share >= 1) return;
      kit::draw_traveling_pill(canvas_, path, share,
                               {has_labels ? std::string{label} : std::string{}, theme_.blue});
    };
    for (const auto& shard : asked->beside) {
      const kit::Path path = path_to(1, static_cast<int>(shard.id));
      draw_hop(path, shard.asked, texts::message_query);
      draw_hop(path.back(), shard.answered, texts::message_rows);
    }
  }

  void draw_callouts() const {
    for (int side = 0; side < sides(); ++side) {
      const auto hot = model_.hot_spot(side);
      if (!hot || (!is_solo_ && !sizes_.is_laptop())) continue;
      const Box& box = shard_box(side, hot->shard);
      const ImVec2 at{box.center().x, box.y < router_.y ? box.bottom() + 14 : box.y - 13};
      kit::draw_pill(canvas_, at, {texts::hot_spot, theme_.red, kit::Look::solid});
    }
  }

  Canvas& canvas_;
  const ShardingStrategies& model_;
  Box area_;
  kit::Sizes sizes_;
  const Theme& theme_ = canvas_.theme();
  bool is_solo_ = canvas_.has_cue("task") && !canvas_.has_cue("both");
  // A task that adds a shard shows an empty slot for it.
  bool has_slot_ = canvas_.has_cue("task") && canvas_.offers("add-shard") && model_.shards() == 4;
  bool has_directory_ = model_.router().has_directory();
  std::uint32_t example_ = example_row(model_);
  Box router_, directory_;
  std::array<Box, 2> headings_;
  std::array<std::vector<Box>, 2> shards_;  // by side, then by shard number
};

}  // namespace

void ShardingStrategiesView::draw(Canvas& canvas, const Box& area,
                                  const ShardingStrategies& model) {
  const bool is_geographic = model.table().scheme().strategy == Strategy::geographic;
  if (canvas.has_cue("countries") && is_geographic) return draw_countries(canvas, area, model);
  ShardingScene{canvas, area, model}.draw();
}

}  // namespace microsims
