#include "read_replica_load/view.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

#include "queueing/read_replicas_law.hpp"
#include "read_replica_load/texts.hpp"
#include "read_replica_load/view_capacity.hpp"
#include "stage/diagrams/kit/kit.hpp"

namespace microsims {

namespace texts = read_replica_load_texts;

namespace {

// The nodes in a row, starting with the leader.
struct NodeRow {
  float left, pitch, top, width, height;
  Box at(std::uint32_t node) const {
    // Whole pixels keep the border equally thick on all sides.
    return {std::round(left + pitch * (static_cast<float>(node) + 0.5f) - width / 2), top,
            std::round(width), height};
  }
};

std::string rate_text(double rate) {
  return fill(texts::rate_value, {{"rate", number_text(rate, 0)}});
}

std::vector<kit::Stat> load_stats(const Canvas& canvas, const ReadReplicaLoad& model) {
  const auto facts = model.displayed_facts();
  const Fact &throughput = find_fact(facts, "throughput"),
             &latency = find_fact(facts, "meanLatencyMs");
  const auto failed = find_fact(facts, "failedShare").value;
  const double errors = failed.value_or(0), mean = latency.value.value_or(0);
  const char* const unknown = "–";
  std::vector<kit::Stat> stats{
      {throughput.label, throughput.value ? rate_text(*throughput.value) : unknown,
       throughput.tone},
      {texts::errors, failed ? percent_text(errors, errors < 0.01 ? 1 : 0) : unknown,
       errors >= 0.0005 ? Tone::bad : Tone::plain},
      {latency.label, latency.value
                          ? fill(texts::ms_value, {{"time", number_text(mean, mean < 10 ? 1 : 0)}})
                          : unknown}};
  // Queued requests count toward neither throughput nor errors, so a phone needs them more than it
  // needs the latency.
  if (kit::Sizes{canvas.region()}.is_phone() || canvas.has_cue("task")) stats.pop_back();
  std::size_t queued = 0;
  for (std::uint32_t node = 0; node <= model.options().replicas; ++node)
    queued += model.queue(node).requests;
  stats.push_back({texts::queued, model.nothing_measured()
                                      ? unknown
                                      : number_text(static_cast<double>(queued), 0)});
  return stats;
}

// Separate curves to many nodes would run together, so the reads share one horizontal line.
void draw_read_bus(const Canvas& canvas, ImVec2 from, float left, float right, float y) {
  const ImU32 color = kit::stroke_color(canvas.theme(), canvas.theme().blue);
  left = std::min(left, from.x);
  canvas.rounded({from.x - 1, from.y, 2, y - from.y}, color, 0);
  canvas.rounded({left - 1, y - 1, std::max(right, from.x) - left + 2, 2}, color, 0);
}

// The dots only show that traffic is flowing. Each stands for thousands of requests.
void draw_flow(const Canvas& canvas, const ReadReplicaLoad& model, const kit::Path& path,
               const Hue& hue, std::uint32_t phase) {
  const bool is_flowing = model.test().under_load();
  kit::draw_link(canvas, path, {.hue = hue, .is_dashed = !is_flowing});
  if (!is_flowing || canvas.reduced_motion()) return;
  constexpr std::int64_t trip_ms = 1200;
  const auto ms = (model.now().count() + 450 * std::int64_t{phase}) % trip_ms;
  canvas.disc(path.at(static_cast<float>(ms) / trip_ms), 4, hue.fill);
}

void draw_replication(const Canvas& canvas, const NodeRow& row, float y,
                      const ReadReplicaLoad& model) {
  const Hue& orange = canvas.theme().orange;
  const std::uint32_t last = model.options().replicas;
  if (last == 0) return;
  const ImVec2 start = row.at(0).bottom_middle();
  const ImU32 color = kit::stroke_color(canvas.theme(), orange);
  const float length = row.pitch * static_cast<float>(last);
  canvas.rounded({start.x - 1, start.y, 2, y - start.y}, color, 0);
  canvas.rounded({start.x - 1, y - 1, length + 2, 2}, color, 0);
  for (std::uint32_t node = 1; node <= last; ++node) {
    const auto [x, tip] = row.at(node).bottom_middle();
    canvas.rounded({x - 1, tip + 4, 2, y - tip - 4}, color, 0);
    canvas.draw_list().AddTriangleFilled({x, tip}, {x + 4.5f, tip + 6}, {x - 4.5f, tip + 6}, color);
  }
  if (!model.test().under_load() || model.options().read_share >= 1 || canvas.reduced_motion())
    return;
  const float progress = static_cast<float>(model.now().count() % 1500) / 1500;
  canvas.disc({start.x + length * progress, y}, 4, orange.fill);
}

void draw_node_tooltip(const Canvas& canvas, const ReadReplicaLoad& model, std::uint32_t node) {
  const auto figures = model.test().figures(node);
  const auto expected = model.predicted_busy(static_cast<int>(node));
  canvas.tooltip(fill(expected ? texts::node_tip_with_law : texts::node_tip,
                      {{"node", ReadReplicaLoad::node_name(static_cast<int>(node))},
                       {"busy", percent_text(figures.busy())},
                       {"predicted", percent_text(expected.value_or(0))},
                       {"reads", percent_text(figures.reading)},
                       {"writes", percent_text(figures.writing)},
                       {"line", model.queue(node).all()}}));
}

// A node is a rectangular gauge rather than a disc, so that equal shares have equal areas.
void draw_node_gauge(const Canvas& canvas, const Box& box, const ReadReplicaLoad& model,
                     std::uint32_t node) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const auto figures = model.test().figures(node);
  // The first second of a measurement is too noisy to judge by.
  const bool is_saturated =
      model.is_saturated(node) ||
      (figures.busy() >= 0.955 && model.test().measured() >= distributed::simulation::seconds(1));
  const bool is_plain = !is_saturated && node > 0;
  const float border = is_plain ? 1 : 2, radius = sizes.pick(10, 7, 6);
  canvas.fill(
      box,
      is_plain ? theme.card_edge : kit::stroke_color(theme, is_saturated ? theme.red : theme.gold),
      radius);
  canvas.fill(box.inset_by(border), theme.card, radius - border);
  canvas.obstacles().push_back(box);

  const float line = sizes.pick(19, 14, 14), padding = sizes.pick(8, 4, 3), x = box.center().x;
  const auto fits = [&](std::string_view text) {
    return canvas.text_width(text, sizes.label_strong()) + 9 <= box.width;
  };
  std::string name = ReadReplicaLoad::node_name(static_cast<int>(node));
  if (!fits(ReadReplicaLoad::node_name(node == 0 ? 0 : model.nodes() - 1)))
    name = node == 0 ? texts::leader_short : fill(texts::replica_short, {{"number", node}});
  canvas.text({x, box.y + padding + line / 2}, name,
              {sizes.label_strong(), theme.text, Align::center});
  std::string busy = percent_text(figures.busy(), 0);
  if (fits(fill(texts::busy, {{"share", percent_text(1, 0)}})))
    busy = fill(texts::busy, {{"share", busy}});
  canvas.text({x, box.y + padding + 1.5f * line + 1}, busy,
              {TextSize::small, is_saturated ? theme.red.text : theme.text_soft, Align::center});
  if (node == 0) draw_crown(canvas, {box.x + 4, box.y - 3}, sizes.pick(22, 16, 15));

  float header = padding + 2 * line + sizes.pick(6, 3, 3);
  if (box.height >= 110) {
    const float face = std::min({box.width / 2 - 4, box.height / 11, 20.f});
    kit::draw_face(canvas, {x, box.y + header + face}, face,
                   is_saturated            ? kit::Mood::upset
                   : figures.busy() > 0.87 ? kit::Mood::worried
                   : figures.busy() > 0    ? kit::Mood::happy
                                           : kit::Mood::asleep);
    header += 2 * face + sizes.pick(7, 4, 4);
  }
  const Box gauge{box.x + padding, box.y + header, box.width - 2 * padding,
                  std::max(1.f, box.height - header - padding)};
  canvas.fill(gauge, theme.region);
  float bottom = gauge.bottom();
  const auto draw_label = [&](const Box& layer, Text label, double share, ImU32 ink) {
    if (layer.height < 12) return;
    const auto with_share = [&](double value) {
      return fill(texts::layer, {{"work", label}, {"share", percent_text(value, 0)}});
    };
    const auto has_room = [&](std::string_view text) {
      return canvas.text_width(text, TextSize::small) + 2 <= layer.width;
    };
    if (!has_room(percent_text(1, 0))) return;
    canvas.text(layer.center(),
                has_room(with_share(1)) ? with_share(share) : percent_text(share, 0),
                {TextSize::small, ink, Align::center});
  };
  const auto draw_layer = [&](const char* key, Text label, double share, const Hue& hue) {
    const float tweened = canvas.tween(phrase({key, node}), static_cast<float>(share), 0.5f);
    const float height = std::min(gauge.height * tweened, bottom - gauge.y);
    bottom -= height;
    const Box layer{gauge.x, bottom, gauge.width, height};
    const kit::Dim noun = kit::as_noun(canvas, key[0] == 'w' ? "write" : "read");
    if (height >= 0.5f) canvas.fill(layer, hue.fill);
    draw_label(layer, label, share, hue.ink);
  };
  // Rounded so that the two shares add up to the total above them.
  const double writing = std::round(100 * figures.writing) / 100;
  draw_layer("writes", texts::layer_writes, writing, theme.orange);
  draw_layer("reads", texts::layer_reads,
             figures.reading > 0 ? std::max(0.0, figures.busy() - writing) : 0, theme.blue);
  if (bottom - gauge.y >= 18 && !is_saturated) {
    canvas.muted_text({x, (gauge.y + bottom) / 2}, texts::idle, Align::center, gauge.width);
  }
  if (!canvas.has_cue("task") && canvas.is_hovered(box)) draw_node_tooltip(canvas, model, node);
}

// Above a node, its queue fills from the left, and turns red once it is nearly full.
void draw_queue(const Canvas& canvas, const Box& node_box, const ReadReplicaLoad& model,
                std::uint32_t node) {
  constexpr std::uint32_t cells = 8, per_cell = ReadReplicaLoad::queue_limit / cells;
  const std::uint32_t filled =
      std::min(cells, (model.queue(node).requests + per_cell / 2) / per_cell);
  if (filled == 0) return;
  const Theme& theme = canvas.theme();
  const float pitch = node_box.width / cells, height = kit::Sizes{canvas.region()}.pick(14, 8, 9);
  for (std::uint32_t cell = 0; cell < cells; ++cell) {
    canvas.rounded({node_box.x + pitch * static_cast<float>(cell), node_box.y - height - 3,
                    pitch - 1.5f, height},
                   cell >= filled        ? theme.track
                   : filled >= cells - 1 ? theme.red.fill
                                         : theme.blue.fill,
                   2);
  }
}

// A task's buttons, in a row. Returns false if it has none.
bool draw_moves(Canvas& canvas, const Box& row, const ReadReplicaLoad& model) {
  const Theme& theme = canvas.theme();
  const Box single = row.middle(180);
  if (canvas.offers("more-traffic"))
    return kit::draw_button(canvas, model, single, {{"more-traffic", {}}},
                            texts::more_traffic_short, theme.accent);
  if (canvas.offers("burst"))
    return kit::draw_button(canvas, model, single, {{"burst", {}}}, texts::at_once, theme.red);
  if (!canvas.offers("admit-2000")) return false;
  Box cell = row.middle(460);
  cell.width /= 5;
  canvas.text(cell.center(), texts::admit_short,
              {TextSize::small_strong, theme.text, Align::center, cell.width});
  for (const int rate : ReadReplicaLoad::admitted_rates) {
    cell.x += cell.width;
    const Box box{cell.x + 2, cell.y, cell.width - 4, cell.height};
    const Command admit{phrase({"admit-", rate}), {}};
    const bool is_hovered =
        kit::tap_target(canvas, model, box, {admit, fill(texts::admit, {{"rate", rate}})});
    const bool is_current = model.options().traffic.mean_rate == rate;
    kit::draw_pill_in(canvas, box,
                      {.text = rate_text(rate),
                       .hue = theme.accent,
                       .look = is_current   ? kit::Look::solid
                               : is_hovered ? kit::Look::tinted
                                            : kit::Look::outlined});
  }
  return true;
}

struct Diagnosis {
  Text title, detail;  // empty if there is nothing to point at
  Text summary;        // for scenes that have no room for a callout
  enum Subject { reads, writes, replicas } subject = reads;
};

std::optional<Diagnosis> diagnose(const ReadReplicaLoad& model) {
  const auto& options = model.options();
  if (model.nothing_measured()) return std::nullopt;
  if (model.troubled_by(ReadReplicaLoad::Trouble::storm))
    return Diagnosis{texts::storm_title, texts::storm_detail, texts::storm_summary};
  if (model.test().drains()) return std::nullopt;
  if (model.throttles_writes())
    return Diagnosis{texts::throttled_title, texts::throttled_detail, texts::throttled_summary,
                     Diagnosis::writes};
  if (model.rejects(true) && load_of(options, 0).writes >= options.service_rate)
    return Diagnosis{texts::writes_title, texts::writes_detail, texts::writes_summary,
                     Diagnosis::writes};
  if (model.rejects(true) || (model.rejects(false) && model.is_saturated(0)))
    return Diagnosis{texts::leader_title, texts::leader_detail, texts::leader_summary,
                     Diagnosis::writes};
  if (model.rejects(false) && model.has_slow_replica() && !model.is_saturated(options.replicas))
    return Diagnosis{{}, {}, texts::slow_summary};
  if (model.rejects(false))
    return Diagnosis{texts::reads_title, texts::reads_detail, texts::reads_summary,
                     Diagnosis::replicas};
  if (model.test().tally().stale_share() > 0.5)
    return Diagnosis{texts::stale_title, texts::stale_detail, texts::stale_summary,
                     Diagnosis::replicas};
  return std::nullopt;
}

}  // namespace

void ReadReplicaLoadView::draw(Canvas& canvas, const Box& area, const ReadReplicaLoad& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{area};
  const auto& options = model.options();
  const float margin = sizes.margin();
  // A very short scene needs the strip's space for the gauges.
  const Box stage =
      area.height < 250 ? area : kit::draw_facts_strip(canvas, area, load_stats(canvas, model));
  const bool is_task = canvas.has_cue("task");
  const float bar_height = is_task ? sizes.pick(26, 19, 19) : sizes.pick(52, 37, 19);
  const Box bar{stage.x + margin, stage.bottom() - bar_height - sizes.pick(12, 5, 5),
                stage.width - 2 * margin, bar_height};
  draw_capacity_bar(canvas, bar, model);

  const Command add = canvas.offers("add-replica")
                          ? Command{"add-replica", {}}
                          : Command{"replicas", Value{options.replicas + 1.0}};
  const bool has_slot = !canvas.has_cue("won") && is_task &&
                        options.replicas < model.max_replicas && kit::can_touch(canvas, model, add);
  const float top = stage.y + sizes.pick(14, 5, 6), card_height = sizes.pick(50, 26, 28),
              row_top = top + card_height + sizes.pick(46, 18, 26),
              note_y = bar.y - sizes.pick(is_task ? 22 : 14, is_task ? 14 : 12, 14),
              log_y = note_y - sizes.pick(is_task ? 29 : 15, is_task ? 19 : 13, is_task ? 20 : 17),
              count = static_cast<float>(model.nodes() + has_slot),
              pitch = std::min((bar.width + 4) / count, 170.f);
  const NodeRow row{stage.center().x - pitch * count / 2, pitch, row_top,
                    std::min(pitch - sizes.pick(18, 12, count > 5 ? 2 : 8), 124.f),
                    log_y - sizes.pick(16, 9, 9) - row_top};

  const float card_width = std::min(sizes.pick(140, 140, 130), bar.width / 2 - 6),
              middle = stage.center().x;
  const Box writers{
      std::max(bar.x, std::min(row.at(0).center().x - card_width / 2, middle - card_width - 6)),
      top, card_width, card_height};
  const float over_replicas = (row.at(1).center().x + row.at(options.replicas).center().x) / 2;
  const Box readers{std::min(std::max(over_replicas - card_width / 2, writers.right() + 12),
                             bar.right() - card_width),
                    top, card_width, card_height};

  const double writes = load_of(options, 0).writes, reads = options.traffic.mean_rate - writes;
  const bool has_bus = readers_of(options) > 3 && options.read_share > 0;
  const float bus_y = readers.bottom() + 0.4f * (row_top - readers.bottom());
  float bus_left = stage.right();
  for (std::uint32_t node = 0; node <= options.replicas; ++node) {
    const ImVec2 to = row.at(node).top_middle();
    const bool serves_reads = load_of(options, node).reads > 0;
    // The two links to the leader end side by side.
    const float offset = node == 0 && serves_reads && writes > 0 ? row.width / 6 : 0;
    const ImVec2 read_end{to.x + offset, to.y}, write_end{to.x - offset, to.y};
    if (serves_reads) {
      bus_left = std::min(bus_left, read_end.x);
      draw_flow(canvas, model,
                has_bus ? kit::straight({read_end.x, bus_y}, read_end)
                        : kit::vertical_curve(readers.bottom_middle(), read_end),
                theme.blue, node + 1);
    }
    if (node == 0 && writes > 0) {
      const float x = std::clamp(write_end.x, writers.x + 10, writers.right() - 10);
      draw_flow(canvas, model, kit::vertical_curve({x, writers.bottom()}, write_end), theme.orange,
                0);
    }
  }
  if (has_bus)
    draw_read_bus(canvas, readers.bottom_middle(), bus_left, row.at(options.replicas).center().x,
                  bus_y);
  const auto draw_traffic = [&](const Box& box, Text name, double rate, bool fails,
                                const Hue& hue) {
    kit::draw_client(canvas, box,
                     {.name = name,
                      .value = rate_text(rate),
                      .hue = rate < 1 ? Hue{}
                             : fails  ? theme.red
                                      : hue});
  };
  draw_traffic(writers, texts::writers, writes, model.rejects(true), theme.orange);
  // In a storm, the retries are most of the traffic. Writes go to the leader, which keeps up.
  const auto& history = model.test().seconds();
  const double retries = history.empty() ? 0 : history.back().attempts - options.traffic.mean_rate;
  if (is_task && model.troubled_by(ReadReplicaLoad::Trouble::storm) && retries > reads / 2) {
    const float width = std::min(1.5f * readers.width, bar.right() - readers.x);
    draw_traffic({readers.x, readers.y, width, readers.height}, texts::with_retries,
                 100 * std::round((reads + retries) / 100), true, theme.blue);
  } else {
    draw_traffic(readers, texts::readers, reads, model.rejects(false), theme.blue);
  }
  draw_replication(canvas, row, log_y, model);
  for (std::uint32_t node = 0; node <= options.replicas; ++node) {
    draw_queue(canvas, row.at(node), model, node);
    draw_node_gauge(canvas, row.at(node), model, node);
  }
  if (has_slot)
    kit::draw_add_slot(canvas, model, row.at(options.replicas + 1), {add, texts::add_replica});
  const float button_height = sizes.pick(34, 24, 26);
  if (is_task && !canvas.has_cue("won") &&
      draw_moves(canvas, {bar.x, note_y - button_height / 2, bar.width, button_height}, model))
    return;

  const bool is_guess = canvas.has_cue("capacity-hidden") && !canvas.has_cue("won");
  const auto diagnosis = is_guess ? std::nullopt : diagnose(model);
  // A callout sits to the right of its subject, if there is room there.
  const auto subject = diagnosis ? diagnosis->subject : Diagnosis::reads;
  const Box target = subject == Diagnosis::replicas ? row.at(options.replicas)
                     : subject == Diagnosis::writes ? writers
                                                    : readers;
  const float callout_room =
      (subject == Diagnosis::writes ? readers.x : stage.right()) - target.right() - 20;
  const bool has_callout = !is_task && diagnosis && !diagnosis->title.empty() &&
                           sizes.is_laptop() &&
                           callout_room >= (subject == Diagnosis::replicas ? 120 : 250);
  if (diagnosis && !has_callout) {
    kit::draw_pill(canvas, {middle, note_y},
                   {.text = diagnosis->summary, .hue = theme.red, .look = kit::Look::solid});
    return;
  }
  if (options.replicas > 0) {
    canvas.text({middle, note_y}, texts::replication_note,
                {TextSize::small, theme.orange.text, Align::center, bar.width});
  }
  if (!diagnosis) return;
  kit::draw_callout(canvas, target,
                    {.title = diagnosis->title,
                     .detail = diagnosis->detail,
                     .hue = theme.red,
                     .edge = kit::Edge::right,
                     .max_width = std::min(250.f, callout_room)});
}

}  // namespace microsims
