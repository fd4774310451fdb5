// The router and the shards of two strategies, side by side below it or, on a narrow page, above and
// below it: boxes that fill with rows up to the even share and beyond; with each what the last change
// moved. Under Experiments: what each method moves, what each shard key does, what it costs to ask many
// shards, how a directory's answers are remembered.

#include <algorithm>

#include "partition/fan_out.hpp"
#include "sharding_strategies/model.hpp"
#include "sharding_strategies/text_lists.hpp"
#include "sharding_strategies/view_rows.hpp"
#include "stage/draw/charts.hpp"
#include "stage/draw/cluster.hpp"
#include "stage/draw/easing.hpp"
#include "stage/draw/facts.hpp"
#include "stage/draw/layout.hpp"
#include "stage/draw/palette.hpp"
#include "stage/draw/shapes.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace texts = sharding_strategies_texts;
using Asked = ShardingStrategies::Asked;

constexpr Unit whole_percent{"%", 100, 0};

// Strong, or small where that has no room.
TextSize size_in(const Canvas& canvas, std::string_view words, float room) {
  return canvas.text_width(words, TextSize::strong) <= room ? TextSize::strong : TextSize::small;
}

// What each shard of a side holds, briefly if need be; nothing if one of them has no room for that.
void draw_contents(const Canvas& canvas, const std::vector<Box>& boxes,
                   const ShardingStrategies& model, int side) {
  if (!has_foot(boxes.front())) return;
  const float room = boxes.front().width - 3;
  for (const bool brief : {false, true}) {
    std::vector<std::string> words;
    for (int shard = 1; shard <= model.shown_shards(); ++shard) {
      words.push_back(model.contents(shard, side, brief));
    }
    const auto fits = [&](const std::string& contents) {
      return canvas.text_width(contents, TextSize::small) <= (brief ? 1.15f : 1) * room;
    };
    if (!std::all_of(std::begin(words), std::end(words), fits)) continue;
    for (std::size_t i = 0; i < boxes.size(); ++i) {
      canvas.soft_text({boxes[i].centre().x, boxes[i].bottom() - 10}, words[i], Align::centre,
                       room);
    }
    return;
  }
}

void draw_shard(Canvas& canvas, const Box& box, const ShardingStrategies& model, int side,
                int shard, std::size_t rows, bool below_router) {
  const Theme& theme = canvas.theme();
  const Hue hue = node_hue(theme, static_cast<unsigned>(shard));
  const Asked::Shard* asked = model.asked_of(shard, side);
  const Microseconds now = model.now();
  const bool lit = asked && now >= asked->asked, done = asked && now >= asked->answered;
  draw_card(canvas, box);
  if (lit) {
    canvas.rounded(box, faded(theme.blue.fill, 0.16f), 8);
    canvas.ink().AddRect(box.low(), box.high(), theme.blue.text, 8, 0, 2.5f);
  }
  const float top = box.y + 12, number = box.x + (box.width < 60 ? 11.f : 14.f);
  canvas.disc({number, top}, 9, hue.fill, hue.edge, 1.25f);
  canvas.text({number, top}, phrase({shard}), {TextSize::small, hue.ink, Align::centre});
  const std::string count = phrase({rows});
  if (box.width >= 38 && canvas.text_width(count, TextSize::small) <= box.width - 23) {
    canvas.soft_text({box.right() - (box.width < 60 ? 3.f : 8.f), top}, count, Align::right);
  }
  if (shard == model.verdict(side).hot) {
    if (box.width >= 110) {
      draw_badge(canvas, {box.centre().x, top}, texts::hot, theme.red);
    } else {
      // Its head has no room: it stands between the shard and the router.
      const Box sign{box.centre().x - 17, below_router ? box.y - 13 : box.bottom(), 34, 13};
      canvas.rounded(sign, theme.red.fill, 4);
      canvas.text(sign.centre(), texts::hot, {TextSize::small, theme.red.ink, Align::centre});
    }
  } else if (lit && box.width >= 60) {
    done ? draw_tick(canvas, {box.centre().x, top}, 6, theme.blue.text)
         : canvas.disc({box.centre().x, top}, 4, theme.blue.fill);
  }
  if (canvas.pointed_at(box)) canvas.tooltip(model.words_for_shard(shard, rows, side));
}

Text strategy_name(const ShardingStrategies& model, int side) {
  return texts::strategies[static_cast<int>(model.table(side).scheme().strategy)].label;
}

// The strategy and what it has moved, or whom it asks. In a second line its rule, as long as what is to
// be said of that figure leaves room for it.
constexpr float line_height = 19;
void draw_head(const Canvas& canvas, const Box& box, const ShardingStrategies& model, int side) {
  const Theme& theme = canvas.theme();
  const std::string told = model.comparison_told(side);
  std::string figure = model.counter(side, true), remark = model.comparison_of(side);
  ImU32 colour = told.empty() ? theme.text : remark.empty() ? theme.green.text : theme.red.text;
  const bool asks = !model.asked_words(side).empty();
  if (asks) {
    const Asked& asked = *model.asked();
    figure = fill(texts::shards_are_asked,
                  {{"asked", asked.of(side).size()}, {"shards", model.shards()}});
    remark = side == 1 || model.query_under_way()
                 ? ""
                 : fill(texts::slowest_took, {{"ms", number_text(asked.slowest_ms, 0)}});
    colour = theme.blue.text;
  }
  const Text name = strategy_name(model, side);
  const float y = box.y + line_height / 2;
  const float room = box.width - canvas.text_width(name, TextSize::strong) - 8;
  canvas.text({box.x, y}, name, {.size = TextSize::strong});
  canvas.text({box.right(), y}, figure, {size_in(canvas, figure, room), colour, Align::right});
  if (canvas.pointed_at(box)) {
    canvas.tooltip(phrase({name, ": ", model.rule(side), ".", told, "\n",
                           asks ? model.asked_words(side) : model.verdict(side).words}));
  }
  if (box.height < 2 * line_height) return;
  canvas.soft_text({box.right(), y + line_height}, remark, Align::right);
  const std::string rule = model.rule(side);
  if (canvas.text_width(rule + remark, TextSize::small) + 10 <= box.width) {
    canvas.soft_text({box.x, y + line_height}, rule);
  }
}

void tell_rules(const Canvas& canvas, const Box&, const ShardingStrategies& model) {
  for (int side = 0; side < 2; ++side) {
    canvas.answer().lines.push_back(phrase(
        {strategy_name(model, side), ": ", model.rule(side), ".", model.comparison_told(side)}));
  }
}

// The methods of core's studies, in their order.
void tell_methods(const Canvas& canvas, const Box&, const ShardingStrategies& model) {
  const int n = model.shards();
  const std::string title = fill(texts::one_more, {{"shards", n}, {"more", n + 1}});
  FactTable table{title, {}, texts::moves, texts::is_predicted};
  for (const auto& [name, scheme, movement] : model.comparison().methods) {
    table.facts.push_back(
        {"", texts::methods[table.facts.size()], movement.moved, whole_percent, movement.law});
  }
  canvas.answer() = {{fill(texts::one_more_words, {{"least", percent_text(1.0 / (n + 1), 0)}})},
                     table_of(table)};
}

void tell_keys(const Canvas& canvas, const Box&, const ShardingStrategies& model) {
  auto& [lines, table] = canvas.answer();
  for (int side = 0; side < 2; ++side) {
    lines.push_back(phrase({strategy_name(model, side), " – ", model.verdict(side).words}));
  }
  lines.push_back(fill(texts::which_key_words, {{"share", percent_text(1.0 / model.shards(), 0)}}));
  table = {{{strategy_name(model, 0)}, {texts::these_rows}, {texts::next_rows}}};
  for (const auto& [rows, next, law] : model.comparison().keys) {
    const Text key = texts::columns[table.size() - 1].label;
    table.push_back({{key}, {percent_text(rows, 0)}, {percent_text(next, 0)}});
  }
}

void draw_fan_out(const Canvas& canvas, const Box& box, const ShardingStrategies& model) {
  const Theme& theme = canvas.theme();
  const double p = model.slow_share();
  const auto law = [p](double k) {
    return 100 * distributed::slow_probability(p, static_cast<std::size_t>(k + 0.5));
  };
  const auto asked = static_cast<std::size_t>(model.shards());
  canvas.answer().lines = {fill(
      texts::slowest_words, {{"p", percent_text(p)},
                             {"shards", asked},
                             {"share", percent_text(distributed::slow_probability(p, asked))},
                             {"hundred", percent_text(distributed::slow_probability(p, 100))}})};
  Series measured{.name = texts::queries_5000, .points = {}, .hue = theme.orange, .markers = true};
  for (std::size_t i = 0; i < model.fan_out().size(); ++i) {
    measured.points.push_back({static_cast<float>(ShardingStrategies::shards_asked[i]),
                               static_cast<float>(100 * model.fan_out()[i])});
  }
  draw_line_chart(
      canvas, box,
      {.series = {{texts::is_predicted, curve(1, 100, 99, law), theme.purple, true}, measured},
       .x_max = 100,
       .y_max = 100,
       .x_name = texts::shards_asked,
       .y_name = texts::slow_queries});
}

void tell_lookups(const Canvas& canvas, const Box&, const ShardingStrategies& model) {
  const bool there = model.router().has_directory();
  canvas.answer().lines = {there ? texts::cached_with : texts::cached_without};
  if (there) canvas.answer().table = table_of({texts::cached, model.lookups()});
}

constexpr Question questions[] = {
    {"compare", texts::ask_compare, "beside,rows,remove-shard", answer_by<tell_rules>},
    {"methods", texts::ask_methods, "hash-by,move-logical,range-growth", answer_by<tell_methods>},
    {"keys", texts::ask_keys, "shard-key,zipf,insert", answer_by<tell_keys>},
    {"fan-out", texts::ask_fan_out, "slow", answer_by<draw_fan_out>, 220},
    {"directory", texts::ask_directory, "directory-down,redirect,cache,look-up",
     answer_by<tell_lookups>}};

// More upright than straight from its middle.
Way way_from(const Box& router, ImVec2 end) {
  const float middle = router.centre().x;
  return {{middle + (end.x - middle) * 0.55f, end.y < router.y ? router.y : router.bottom()}, end};
}

// To the edge of a shard that faces the router.
Way way_to_shard(const Box& router, const Box& shard) {
  return way_from(router, {shard.centre().x, shard.y < router.y ? shard.bottom() : shard.y});
}

// The query among the shards of the second strategy: of these no messages are kept.
void draw_query_beside(const Canvas& canvas, const Box& router, const std::vector<Box>& boxes,
                       const ShardingStrategies& model) {
  if (!model.asked()) return;
  const Microseconds now = model.now();
  const auto part = [now](Microseconds end) {
    return share_of(now, end - ShardingStrategies::hop, end);
  };
  for (const Asked::Shard& shard : model.asked()->beside) {
    const Way way = way_to_shard(router, boxes[shard.id - 1]);
    const float there = part(shard.asked), back = part(shard.answered);
    if (there > 0 && there < 1) draw_pulse(canvas, way, ease_in_out(there), canvas.theme().blue);
    if (back <= 0 || back >= 1) continue;
    draw_pulse(canvas, Way{way.to, way.from}, ease_in_out(back), canvas.theme().green);
  }
}

void draw_directory_box(Canvas& canvas, const Box& box, const ShardingStrategies& model) {
  const Theme& theme = canvas.theme();
  const bool down = std::get<bool>(model.controls().find("directory-down")->value());
  draw_status(canvas, box, down ? texts::is_down : texts::directory, down ? theme.red : theme.teal);
  canvas.place("directory-down", box);
  if (canvas.clicked("directory-down", box)) canvas.set("directory-down", !down);
  if (canvas.pointed_at(box)) canvas.tooltip(down ? texts::bring_up : texts::take_down);
}

// It says what it is asked, and what was found.
void draw_router(const Canvas& canvas, const Box& box, const ShardingStrategies& model) {
  const Theme& theme = canvas.theme();
  const std::string answer = model.found();
  if (answer.empty()) return draw_status(canvas, box, texts::router, theme.plain);
  const Hue& hue = model.asked()->failed() && !model.query_under_way() ? theme.red : theme.blue;
  canvas.framed(box, hue, 8);
  canvas.text(box.centre(), answer,
              {size_in(canvas, answer, box.width - 16), hue.ink, Align::centre, box.width - 8});
}

struct Places {
  Box router, directory;
  std::array<Box, 2> heads;  // by side
  std::array<std::vector<Box>, 2> shards;
};

Places places_of(const Box& area, const ShardingStrategies& model) {
  constexpr float router_height = 26, directory_width = 88;
  const bool narrow = area.width < narrow_page;
  const Box inner = area.shrunk(narrow ? 4 : 8).middle(widest_row, 4);
  Places places;
  std::array<Box, 2> rows;
  if (narrow) {
    constexpr float gap = 13;
    const float head = line_height * (area.height < 330 ? 1 : 2) + 2;
    const float height = (inner.height - router_height) / 2 - head - gap;
    const float taken = model.router().has_directory() ? directory_width + 16 : 0;
    rows[0] = {inner.x, inner.y + head, inner.width, height};
    places.router = {inner.x, rows[0].bottom() + gap, inner.width - taken, router_height};
    rows[1] = {inner.x, places.router.bottom() + gap, inner.width, height};
    places.heads = {Box{inner.x, inner.y, inner.width, head},
                    Box{inner.x, rows[1].bottom() + 2, inner.width, head}};
  } else {
    const float head = 2 * line_height, width = 0.58f * inner.width;
    places.router = {inner.centre().x - width / 2, inner.y, width, router_height};
    const float top = places.router.bottom() + 0.1f * area.height;
    const auto halves = columns_or_stacked(inner, 2, 32, false);
    for (std::size_t side = 0; side < 2; ++side) {
      const Box& half = halves[side];
      places.heads[side] = {half.x, half.bottom() - head, half.width, head};
      rows[side] = {half.x, top, half.width, half.bottom() - head - 5 - top};
    }
  }
  places.directory = {std::min(places.router.right() + 40, inner.right() - directory_width),
                      places.router.y, directory_width, router_height};
  for (std::size_t side = 0; side < 2; ++side) {
    places.shards[side] = columns_or_stacked(rows[side], model.shown_shards(), 4, false);
  }
  return places;
}

class ShardingStrategiesView : public ViewOf<ShardingStrategies> {
  void draw(Canvas& canvas, const Box& area, const ShardingStrategies& model) override {
    const Theme& theme = canvas.theme();
    const Places places = places_of(area, model);
    const Box& router = places.router;

    ClusterPicture cluster;
    cluster.nodes.resize(2 + places.shards[0].size(), {.centre = {}, .hidden = true});
    cluster.way = [&places](int from, int to) {
      const int other = std::max(from, to);
      const float y = places.router.centre().y;
      const Bow way{
          other == 1
              ? Way{{places.router.right(), y}, {places.directory.x, y}}
              : way_to_shard(places.router, places.shards[0][static_cast<std::size_t>(other - 2)])};
      return from == 0 ? way : way.back();
    };
    // The rows that move are seen to travel between the boxes.
    cluster.shown = [&model](const Message& message) { return !model.moves_rows(message); };

    if (model.router().has_directory()) draw_link(canvas, cluster, 0, 1);
    for (int side = 0; side < 2; ++side) {
      const std::vector<Box>& boxes = places.shards[static_cast<std::size_t>(side)];
      const std::vector<std::size_t> held = model.held(side);
      for (std::size_t i = 0; i < boxes.size(); ++i) {
        const int shard = static_cast<int>(i) + 1;
        const bool lit = model.asked_of(shard, side) != nullptr;
        draw_line(canvas, way_to_shard(router, boxes[i]),
                  lit ? theme.blue.text : faded(theme.line, 0.6f), lit ? 2.f : 1.25f);
        draw_shard(canvas, boxes[i], model, side, shard, held[i + 1], boxes[i].y > router.y);
      }
      draw_contents(canvas, boxes, model, side);
      draw_rows(canvas, boxes, router.centre(), model, side);
      draw_head(canvas, places.heads[static_cast<std::size_t>(side)], model, side);
    }
    draw_messages(canvas, cluster, model);
    draw_query_beside(canvas, router, places.shards[1], model);
    draw_router(canvas, router, model);
    if (model.router().has_directory()) draw_directory_box(canvas, places.directory, model);
  }
};

}  // namespace

extern const Sim sharding_strategies;
const Sim sharding_strategies = sim_of<ShardingStrategies, ShardingStrategiesView>(
    {.id = "sharding-strategies",
     .title = sharding_strategies_texts::title,
     .texts = sharding_strategies_texts::all_texts,
     .step = 0.5,
     .first = "add-shard,strategy",
     .questions = questions});

}  // namespace microsims
