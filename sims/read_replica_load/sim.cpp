// Clients above, below them each node as a tank that fills with the share of its time that reads
// and writes take, its line standing on it; beside them what each replica brings. Under
// Experiments: what was measured, routings, trouble, and a guess.
//
//            [ 8000 requests a second ]                    together: 10000 /s
//          /       |       |       \      ways as wide                +2727
//        | |      |#|     |#|     |#|     as what flows        +3273  [##]
//        |/|      |//|    |//|    |//|                    4000  +0 [##]  ?  ?  ?
//      Leader      1       2       3      / writes, # reads    0   1   2   3  4  5  6
//        '- - - - -^- - - -^- - - -^      the log

#include <algorithm>
#include <cmath>

#include "queueing/read_replicas_law.hpp"
#include "read_replica_load/model.hpp"
#include "read_replica_load/texts.hpp"
#include "read_replica_load/view_tank.hpp"
#include "stage/draw/charts.hpp"
#include "stage/draw/facts.hpp"
#include "stage/draw/legend.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims {

using distributed::queueing::LoadTest;

namespace texts = read_replica_load_texts;

namespace {

constexpr float under_tank = 38;

// Of the ways, the lines and the log; where there is little room, the tanks have it.
struct Heights {
  float flow, line, log;
};
Heights heights_in(const Box& area) {
  return {std::clamp(area.height * 0.2f - 6, 20.f, 36.f), area.height < 150 ? 26.f : 34.f,
          area.height < 250 ? 0.f : 34.f};
}

struct Column {
  ImVec2 mouth;  // where requests come in, above its line
  Box line, tank;
  float pitch;
};

Column column_of(const Box& area, int node, int nodes) {
  const auto count = static_cast<float>(nodes);
  const float pitch = std::min(area.width / count, 120.f);
  const float width = std::clamp(pitch * 0.62f, 26.f, 58.f);
  const auto [flow, line, log] = heights_in(area);
  const float top = area.y + flow, tank_top = top + line;
  const float x = area.centre().x + pitch * (static_cast<float>(node) - (count - 1) / 2);
  return {{x, top - 2},
          {x - width / 2 + 4, top, width - 8, line},
          {x - width / 2, tank_top, width, area.bottom() - tank_top - under_tank - log},
          pitch};
}

std::string short_name_of(std::uint32_t node) {
  return node == 0 ? texts::leader_short : fill(texts::replica_short, {{"number", node}});
}

void draw_node(const Canvas& canvas, const Column& column, const ReadReplicaLoad& model,
               std::uint32_t node) {
  const Theme& theme = canvas.theme();
  const auto figures = model.test().figures(node);
  const auto waiting = model.line(node);
  const bool full = 2 * waiting.requests >= ReadReplicaLoad::line_limit;
  const bool only_writes = node == 0 && load_of(model.options(), 0).reads == 0;
  const auto predicted = model.predicted_busy(static_cast<int>(node));
  const auto glide = [&](const char* what, double share) {
    return canvas.glide(phrase({what, node}), static_cast<float>(share));
  };
  const Box& tank = column.tank;
  draw_tank(canvas, tank,
            {{glide("writes ", figures.writing), theme.orange, true},
             {glide("reads ", figures.reading), theme.blue}},
            predicted ? std::optional{static_cast<float>(*predicted)} : std::nullopt, full);
  draw_slabs(
      canvas, column.line,
      {{waiting.log, theme.orange}, {waiting.requests, only_writes ? theme.orange : theme.blue}},
      full);

  const std::string name = ReadReplicaLoad::node_name(static_cast<int>(node));
  const bool short_name = column.pitch < (node > 0 ? 66 : 46);
  canvas.text(
      {tank.centre().x, tank.bottom() + 12},
      model.nothing_measured() ? std::string{"–"} : percent_text(figures.busy(), 0),
      {.size = column.pitch < 54 ? TextSize::small : TextSize::strong, .align = Align::centre});
  canvas.text({tank.centre().x, tank.bottom() + 28}, short_name ? short_name_of(node) : name,
              {.size = TextSize::small, .align = Align::centre});
  const Box whole{tank.x, column.line.y, tank.width, tank.bottom() + under_tank - column.line.y};
  if (!canvas.pointed_at(whole)) return;
  const std::string law =
      predicted ? fill(texts::node_predicted, {{"busy", percent_text(*predicted)}}) : std::string{};
  canvas.tooltip(fill(texts::node_tip, {{"node", name},
                                        {"busy", percent_text(figures.busy())},
                                        {"predicted", law},
                                        {"reads", percent_text(figures.reading)},
                                        {"writes", percent_text(figures.writing)},
                                        {"line", waiting.all()}}));
}

void draw_log(const Canvas& canvas, const Box& area, int nodes) {
  const float height = heights_in(area).log;
  if (nodes < 2 || height == 0) return;
  const ImU32 colour = canvas.theme().orange.text;
  const float y = area.bottom() - height + 14, foot = y - 12;
  for (int node = 0; node < nodes; ++node) {
    const float x = column_of(area, node, nodes).mouth.x;
    if (node > 0) {
      draw_arrow(canvas, Way{{x, y}, {x, foot - 2}}, colour, 2);
      continue;
    }
    canvas.ink().AddLine({x, y}, {x, foot}, colour, 2);
    draw_dashes(canvas, Way{{x, y}, {column_of(area, nodes - 1, nodes).mouth.x, y}}, colour, 2);
  }
  canvas.text({area.centre().x, y + 12}, texts::log,
              {.size = TextSize::small, .colour = colour, .align = Align::centre});
}

void draw_nodes(const Canvas& canvas, const Box& area, const ReadReplicaLoad& model) {
  const Theme& theme = canvas.theme();
  const auto& options = model.options();
  const float width = std::min(area.width, 240.f), middle = area.centre().x;
  const Box clients{middle - width / 2, area.y, width, area.height < 200 ? 24.f : 28.f};
  const bool fine = model.nothing_measured() || model.test().trouble() == LoadTest::Trouble::none;
  draw_status(canvas, clients, fill(texts::requests, {{"rate", options.traffic.mean_rate}}),
              fine ? theme.plain : theme.red);
  const Box below{area.x, clients.bottom(), area.width, area.bottom() - clients.bottom()};
  std::optional<Milliseconds> clock;
  if (model.test().under_load()) clock = model.now();
  for (std::uint32_t node = 0; node <= options.replicas; ++node) {
    const auto load = load_of(options, node);
    const Column column = column_of(below, static_cast<int>(node), model.nodes());
    const ImVec2 to = column.mouth;
    const ImVec2 from{middle + (to.x - middle) * 0.45f, clients.bottom() + 6};
    const float aside = node == 0 && load.reads > 0 ? 7.f : 0.f;
    const auto flow = [&](double rate, const Hue& hue, float by) {
      draw_flow(canvas, {{from.x + by, from.y}, {to.x + by, to.y}},
                static_cast<float>(rate / options.service_rate), hue, clock);
    };
    flow(load.reads, theme.blue, aside);
    if (node == 0) flow(load.writes, theme.orange, -aside);
    draw_node(canvas, column, model, node);
  }
  draw_log(canvas, below, model.nodes());
}

// The most that a number of replicas can answer: the writes, once, and above them what each node that
// reads has left for reads. The first replica reads instead of the leader, and nothing is gained.
void draw_bar(const Canvas& canvas, const Box& bar, const ReadReplicaLoad& model, int replicas) {
  const Theme& theme = canvas.theme();
  auto options = model.options();
  options.replicas = static_cast<std::uint32_t>(replicas);
  options.traffic = {model.borne(replicas)};
  const double all = options.traffic.mean_rate;
  const auto writes = static_cast<float>(1 - options.read_share);
  draw_tank(canvas, bar, {{writes, theme.orange, true}, {1 - writes, theme.blue}});
  float y = bar.bottom() - bar.height * writes;
  for (std::uint32_t node = 0; node <= options.replicas; ++node) {
    const float height = bar.height * static_cast<float>(load_of(options, node).reads / all);
    if (height <= 0) continue;
    if (y < bar.bottom()) canvas.ink().AddLine({bar.x, y}, {bar.right(), y}, theme.region, 1.5f);
    y -= height;
    if (height < 12.5f) continue;
    canvas.text({bar.centre().x, y + height / 2}, short_name_of(node),
                {.size = TextSize::small, .colour = theme.blue.ink, .align = Align::centre});
  }
}

std::string gain_words(const ReadReplicaLoad& model, int replicas, double gain) {
  const std::string words = number_text(gain, 0);
  if (replicas == 0) return fill(texts::alone_tip, {{"rate", words}});
  const bool instead = model.options().readers == distributed::queueing::Readers::replicas;
  return replicas == 1 && instead ? std::string{texts::instead_tip}
                                  : fill(texts::gain_tip, {{"number", replicas}, {"gain", words}});
}

// What each replica adds to what all nodes can answer together. Of one that
// is not there yet nobody knows.
void draw_gains(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model) {
  constexpr float line = 16;
  constexpr int most = ReadReplicaLoad::most_replicas;
  const Theme& theme = canvas.theme();
  const double asked = model.options().traffic.mean_rate;
  const int replicas = model.nodes() - 1;
  const double together = model.borne(replicas);
  const bool roomy = box.height > 200, enough = together >= asked;
  const std::string sum = number_text(together, 0);
  const bool storm =
      !model.nothing_measured() && model.test().trouble() == LoadTest::Trouble::storm;
  const float title_height = roomy ? 26 : 18;
  canvas.text({box.x, box.y + title_height / 2},
              storm   ? fill(texts::together_if, {{"rate", sum}})
              : roomy ? fill(texts::together, {{"rate", sum}})
                      : fill(texts::together_of, {{"rate", sum}, {"count", replicas}}),
              {.size = roomy ? TextSize::strong : TextSize::small,
               .colour = enough ? theme.text : theme.red.text,
               .room = box.width});
  float top = box.y + title_height;
  if (roomy) {
    canvas.soft_text({box.x, top + 8},
                     fill(model.has_slow_one() ? texts::times_if_not_slow : texts::times_leader,
                          {{"times", number_text(model.speedup(replicas), 2)}}),
                     Align::left, box.width);
    top += 22;
    // On one line with the key of the tanks.
    const std::string level = fill(texts::asked, {{"rate", asked}});
    const float left = box.right() - canvas.text_width(level, TextSize::small),
                y = box.bottom() - 11;
    canvas.soft_text({box.x, y}, texts::gains_x);
    canvas.soft_text({left, y}, level);
    draw_dashes(canvas, Way{{left - 26, y}, {left - 6, y}}, theme.text_soft, 1.25f);
  }
  const float pitch = box.width / static_cast<float>(most + 1);
  const float foot = box.bottom() - line - (roomy ? 26 : 2), room = foot - top - line;
  const double highest = std::max(asked, model.borne(most));
  const auto height_of = [&](double rate) { return room * static_cast<float>(rate / highest); };
  const float level = foot - height_of(asked);
  draw_dashes(canvas, Way{{box.x, level}, {box.right(), level}}, theme.text_soft, 1.25f);
  for (int n = 0; n <= most; ++n) {
    const float x = box.x + pitch * (static_cast<float>(n) + 0.5f);
    const double rate = model.borne(n), gain = rate - (n > 0 ? model.borne(n - 1) : 0);
    const float width = std::min(pitch * 0.72f, 56.f);
    const bool known = n <= model.most_seen();
    const Box bar{x - width / 2, foot - height_of(rate), width, height_of(rate)};
    if (known) draw_bar(canvas, bar, model, n);
    if (known && n > replicas) canvas.fill(bar, faded(theme.region, 0.6f));
    const std::string gained = number_text(gain, 0);
    const std::string words = !known ? "?" : n > 0 ? fill(texts::gain, {{"gain", gained}}) : gained;
    const float y = (known ? bar.y : foot) - line / 2,
                side = canvas.text_width(words, TextSize::small) / 2;
    // Room beside it, so that the dashes do not read as its sign.
    canvas.fill({x - side - 3, y - 7, 2 * side + 6, 14}, theme.region);
    canvas.text({x, y}, words, {.size = TextSize::small, .align = Align::centre});
    canvas.text(
        {x, foot + line / 2 + 1}, number_text(n),
        {.size = n == replicas ? TextSize::strong : TextSize::small, .align = Align::centre});
    if (canvas.pointed_at(Box{x - pitch / 2, top, pitch, foot + line - top})) {
      canvas.tooltip(known ? gain_words(model, n, gain)
                           : fill(texts::unknown_tip, {{"number", n}}));
    }
  }
  canvas.ink().AddLine({box.x, foot}, {box.right(), foot}, theme.line, 1.25f);
}

void draw_routings(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model) {
  const auto& trials = model.trials();
  canvas.answer().lines = {std::string{trials.empty() ? canvas.invitation(texts::routing_invitation)
                                                      : texts::routing_words.view()}};
  std::vector<Bar> bars;
  for (int routing = 0; routing < ReadReplicaLoad::routings; ++routing) {
    Bar bar{.label = ReadReplicaLoad::routing_label(routing),
            .value = 0,
            .hue = canvas.theme().teal,
            .strong = routing == static_cast<int>(model.options().routing),
            .value_words = "?"};
    if (!trials.empty()) {
      const auto& [mean, p99] = trials[static_cast<std::size_t>(routing)];
      bar.value = mean;
      bar.value_words =
          phrase({number_text(mean, mean < 10 ? 2 : 0), " | ", number_text(p99, p99 < 10 ? 1 : 0)});
    }
    bars.push_back(bar);
  }
  draw_bar_rows(canvas, box, bars);
}

void draw_seconds(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model) {
  const bool bursts = model.options().traffic.seconds_off > 0;
  canvas.answer().lines = {bursts ? texts::seconds_bursts : texts::seconds_random,
                           model.trouble_told()};
  const auto& seconds = model.test().seconds();
  Series attempts{texts::seconds_sent, {}, canvas.theme().orange, true};
  Series answered{texts::seconds_answered, {}, canvas.theme().blue};
  float highest = 1000;
  for (const auto& [sent, answers] : seconds) {
    const auto x = static_cast<float>(attempts.points.size() + 1);
    attempts.points.push_back({x, sent});
    answered.points.push_back({x, answers});
    highest = std::max({highest, sent, answers});
  }
  draw_line_chart(canvas, box,
                  {.series = {attempts, answered},
                   .x_max = std::max(10.f, static_cast<float>(seconds.size())),
                   .y_max = highest * 1.1f,
                   .x_name = texts::seconds_x,
                   .y_name = texts::per_second,
                   .least_x_step = 1});
}

// What was guessed of the last replica that was added by a guess.
void draw_guess(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model) {
  const auto& guess = model.guess();
  canvas.answer().lines = {
      guess ? model.guess_told() : std::string{canvas.invitation(texts::next_invitation)},
      model.told({"speedup", "capacity"}), model.limit_told()};
  const Theme& theme = canvas.theme();
  const auto row = [&](Text label, double share, const Hue& hue) {
    return Bar{.label = label,
               .value = guess ? std::max(0.0, share) : 0,
               .hue = hue,
               .value_words = guess ? percent_text(share) : "?"};
  };
  const auto [number, guessed, law, measured] = guess.value_or(ReadReplicaLoad::Guess{});
  draw_bar_rows(
      canvas, box,
      {row(texts::next_guessed, guessed, theme.blue), row(texts::next_predicted, law, theme.purple),
       row(texts::next_measured, measured, theme.green)});
}

std::string how_far(const ReadReplicaLoad& model) {
  const auto measured = model.test().measured() / 1'000'000;
  if (model.test().drains()) return texts::old_line;
  if (model.nothing_measured() && !model.test().under_load()) return texts::not_measured;
  return measured == 0 ? texts::lines_settle : fill(texts::measured, {{"seconds", measured}});
}

void tell_measured(const Canvas& canvas, const Box&, const ReadReplicaLoad& model) {
  canvas.answer() = {{how_far(model)},
                     table_of({.title = "", .facts = model.table(), .law_name = texts::predicted})};
}

constexpr Question questions[] = {
    {"latency", texts::ask_latency, "applying", answer_by<tell_measured>},
    {"next-replica", texts::ask_next, "guess,compare-guess", answer_by<draw_guess>, 104},
    {"routing", texts::ask_routing, "routing,compare-routings,slow-replica",
     answer_by<draw_routings>, 184},
    {"storm", texts::ask_storm, "bursts,retries,burst", answer_by<draw_seconds>, 220}};

class ReadReplicaLoadView : public ViewOf<ReadReplicaLoad> {
  void draw(Canvas& canvas, const Box& area, const ReadReplicaLoad& model) override {
    const Theme& theme = canvas.theme();
    const bool beside = area.width >= three_abreast;
    Box tanks = area.middle(widest_row, 12);
    tanks.y += beside ? 8 : 4;
    tanks.height -= beside ? 10 : 6;
    Box gains = tanks;
    if (beside) {
      gains.width = std::max(300.f, tanks.width * 0.4f);
      gains.x = tanks.right() - gains.width;
      tanks.width -= gains.width + 24;
    } else {
      gains.height = tanks.height * 0.36f;
      gains.y = tanks.bottom() - gains.height;
      tanks.height -= gains.height + 2;
    }
    if (tanks.height >= 200) {
      tanks.height -= 22;
      draw_legend(canvas, {tanks.x, tanks.bottom(), tanks.width, 22},
                  {{Sign::square, theme.blue, texts::key_reads},
                   {Sign::square, theme.orange, texts::key_writes, texts::key_writes_short},
                   {Sign::dashes, theme.purple, texts::key_predicted}});
    }
    draw_nodes(canvas, tanks, model);
    draw_gains(canvas, gains, model);
  }
};

}  // namespace

extern const Sim read_replica_load;
const Sim read_replica_load =
    sim_of<ReadReplicaLoad, ReadReplicaLoadView>({.id = "read-replica-load",
                                                  .title = read_replica_load_texts::title,
                                                  .texts = read_replica_load_texts::all_texts,
                                                  .step = 1,
                                                  .first = "replicas,measure",
                                                  .questions = questions});

}  // namespace microsims
