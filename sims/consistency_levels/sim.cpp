// Clients and copies, and one question above them. What happened stands beside them, and once the
// question was answered the ladder of levels. Under Experiments: what an answer costs, a history that
// can be changed, and who may be told which score of a baseball game.
//
//   (A) (B) (C)        Client A  [w 1]      [r 1]
//     \                Client B       [r 0]
//   (1) (2) (3)        ✓ Linearizable    ✓ Sequential ...

#include <algorithm>
#include <bit>
#include <cmath>

#include "consistency_levels/model.hpp"
#include "consistency_levels/text_lists.hpp"
#include "consistency_levels/view_history.hpp"
#include "stage/draw/cluster.hpp"
#include "stage/draw/facts.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

namespace t = consistency_levels_texts;

constexpr NodeId nodes = ConsistencyLevels::nodes, clients = ConsistencyLevels::clients;

constexpr float lowest_cluster = 136, rung_height = 20, key_height = 18;

int rows_of(unsigned ladder, int columns) {
  return (std::popcount(ladder) + columns - 1) / columns;
}

// A tick or a cross for each level of a ladder, the strongest first, or neither before anything was read;
// pointing at a broken one tells what breaks it. `store`: whose promises are bold.
void draw_ladder(const Canvas& canvas, const Box& box, const Judged& judged, unsigned ladder,
                 int columns, const ConsistencyLevels* store) {
  const Theme& theme = canvas.theme();
  const int rows = rows_of(ladder, columns);
  const float pitch = box.height / static_cast<float>(rows);
  const float width = box.width / static_cast<float>(columns);
  const bool judges = judged.has_read();
  int i = -1;
  for (std::size_t level = 0; level < rung_count; ++level) {
    if ((ladder >> level & 1) == 0) continue;
    ++i;
    const Box row{box.x + width * static_cast<float>(i / rows),
                  box.y + pitch * static_cast<float>(i % rows), width, pitch};
    const float y = row.centre().y;
    const bool holds = judged.is(level);
    if (!judges) {
      canvas.disc({row.x + 8, y}, 2.5f, theme.line);
    } else if (holds) {
      draw_tick(canvas, {row.x + 8, y}, 5.5f, theme.green.text);
    } else {
      draw_cross(canvas, {row.x + 8, y}, 4.5f, theme.red.text);
    }
    canvas.text({row.x + 24, y}, rungs[level].name,
                {.size = store && store->promises(level) ? TextSize::strong : TextSize::body,
                 .colour = !judges ? theme.text_soft
                           : holds ? theme.text
                                   : theme.red.text,
                 .room = width - 28});
    if (!holds && canvas.pointed_at(row)) canvas.tooltip(judged.why_not(level));
  }
}

// Clients above, nodes below, each in its third: the row of clients is a choice.
void arrange(ClusterPicture& picture, const Box& box, const Canvas& canvas,
             const ConsistencyLevels& model) {
  const float size = std::clamp((box.height - lowest_cluster) / 130, 0.f, 1.f);
  const float radius = 16 + 12 * size;
  // The last client needs room for what it did.
  const float aside = std::max(0.f, 74 + 8 * size - box.width / 6);
  const Theme& theme = canvas.theme();
  const auto x = [&](NodeId i) { return box.x + box.width * (static_cast<float>(i) + 0.5f) / 3; };
  for (NodeId client = 0; client < clients; ++client) {
    constexpr const char* names[] = {"A", "B", "C"};
    picture.nodes.push_back({.centre = {x(client) - aside, box.y + 19 + 12 * size},
                             .radius = 13 + 7 * size,
                             .hue = client == model.client() ? theme.accent : theme.plain,
                             .label = names[client],
                             .caption = model.last_words(client),
                             .caption_side = Side::right,
                             .caption_colour = theme.text,
                             .outlined = client == model.client(),
                             .tip = fill(t::take_client, {{"client", names[client]}})});
  }
  std::uint32_t newest = 0;
  for (NodeId node = 0; node < nodes; ++node) {
    const std::uint32_t value = model.store().latest(node, model.key());
    if (model.store().is_newer(value, newest)) newest = value;
  }
  const Hint* next = canvas.next_step("node");
  for (NodeId node = 0; node < nodes; ++node) {
    const std::uint32_t value = model.store().latest(node, model.key());
    const std::string name = node_name(static_cast<int>(node));
    // Messages between the outer two pass the middle one.
    const float y = box.bottom() - 23 - 6 * size - radius - (node == 1 ? 0 : radius + 8);
    if (next && next->value == Value{phrase({node + 1})}) {
      draw_next_step(canvas, "node", {x(node), y}, radius);
    }
    picture.nodes.push_back({.centre = {x(node), y},
                             .radius = radius,
                             .hue = value == newest ? theme.teal : theme.plain,
                             .label = number_text(value),
                             .caption = name,
                             .outlined = node == model.node(),
                             .tip = fill(t::take_node, {{"node", name}, {"value", value}})});
  }
  if (model.cut())
    picture.nodes.back().badges.push_back({t::cut_badge, theme.red, {1 + 15 / radius, 0}});
}

// A click on a client or a node takes it for the next operation.
void take_clicks(Canvas& canvas, const ClusterPicture& picture) {
  for (std::size_t lane = 0; lane < picture.nodes.size(); ++lane) {
    const auto [x, y] = picture.nodes[lane].centre;
    if (!canvas.clicked(phrase({"stand ", lane}), {x - 24, y - 24, 48, 48})) continue;
    constexpr const char* ids[] = {"a", "b", "c", "1", "2", "3"};
    canvas.set(lane < clients ? "client" : "node", std::string{ids[lane]});
  }
}

// A write that its node has not sent on yet stands above it.
void draw_held_back(const Canvas& canvas, const ClusterPicture& picture,
                    const ConsistencyLevels& model) {
  for (NodeId node = 0; node < nodes; ++node) {
    std::uint32_t waits = 0;
    for (const auto& call : model.store().calls()) {
      const bool here = call.node == node && call.kind == Operation::write;
      if (here && model.store().is_held_back(call.write)) waits = call.write;
    }
    if (waits == 0) continue;
    const DrawnNode& stand = picture.nodes[clients + node];
    draw_badge(canvas, {stand.centre.x, stand.centre.y - stand.radius - 15},
               fill(t::held_back, {{"value", waits}}), canvas.theme().orange);
  }
}

void draw_cluster(Canvas& canvas, const Box& box, const ConsistencyLevels& model) {
  ClusterPicture picture;
  arrange(picture, box, canvas, model);
  canvas.place("client", {box.x, box.y, box.width, 2 * (picture.nodes[0].centre.y - box.y)});
  const int asked = static_cast<int>(clients + model.node());
  draw_link(canvas, picture, static_cast<int>(model.client()), asked,
            {.colour = faded(canvas.theme().blue.text, 0.6f), .dashed = true, .arrow = false});
  for (const auto& [a, b] : {std::pair{3, 4}, {4, 5}, {3, 5}}) {
    const bool cut = model.cut() && b == 5;
    draw_link(canvas, picture, a, b, {.colour = cut ? canvas.theme().red.text : 0, .dashed = cut});
  }
  picture.shown = [&model](const Message& message) { return model.is_of_now(message); };
  draw_messages(canvas, picture, model);
  draw_held_back(canvas, picture, model);
  draw_nodes(canvas, picture, model);
  take_clicks(canvas, picture);
}

// Which scores were told: a row for each sort of reader. Where there is little room, the visitors' runs
// stand above the home team's.
void draw_baseball(const Canvas& canvas, const Box& box, const ConsistencyLevels&) {
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {t::baseball_words};
  constexpr std::size_t scores = 18, each = 6, readers = 6;
  const float names = 122, cell = (box.width - names) / scores;
  const bool narrow = cell < 28;
  const float pitch = box.height / (readers + (narrow ? 2 : 1));
  const float top = box.bottom() - pitch * readers;
  const TextStyle soft{.size = TextSize::small, .colour = theme.text_soft, .align = Align::centre};
  if (narrow) canvas.text({box.x, top - pitch / 2}, t::home, {.size = TextSize::small});
  for (std::size_t score = 0; score < scores; ++score) {
    const std::size_t visitors = score / each, home = score % each;
    const float left = box.x + names + cell * static_cast<float>(score);
    const std::string name = phrase({visitors, "–", home});
    canvas.text({left + cell / 2, top - pitch / 2}, narrow ? phrase({home}) : name, soft);
    if (narrow && home == 0) {
      canvas.text({left + cell * each / 2, top - 1.5f * pitch},
                  fill(t::visitors, {{"score", visitors}}), soft);
    }
    for (std::size_t reader = 0; reader < readers; ++reader) {
      const Box place{left, top + pitch * static_cast<float>(reader), cell, pitch};
      const int told = ConsistencyLevels::scores(reader)[score];
      canvas.rounded(place.shrunk(1.5f), told > 0 ? theme.teal.fill : theme.track, 3);
      if (canvas.pointed_at(place))
        canvas.tooltip(fill(t::told, {{"score", name}, {"times", told}}));
    }
  }
  for (std::size_t reader = 0; reader < readers; ++reader) {
    canvas.text({box.x, top + pitch * (static_cast<float>(reader) + 0.5f)}, t::readers[reader],
                {.size = TextSize::small, .room = names - 6});
  }
}

// An operation is taken, and dragged in time; a click on the one that was taken lets it read the
// next value.
void drag_operations(Canvas& canvas, const HistoryRows& rows, const ConsistencyLevels& model) {
  static int held = -1;  // the operation that is dragged, and where it was taken
  static float grip = 0;
  static bool still = false;  // it was taken before, and has not moved
  // A pass that only fetches the words has a pointer that never moved; it must not end a drag.
  const bool has_pointer = canvas.pointer().x != 0 || canvas.pointer().y != 0;
  const History& history = model.draft().history;
  for (int i = 0; i < static_cast<int>(history.size()); ++i) {
    const auto place = static_cast<std::size_t>(i);
    const Touch touch = canvas.touch(phrase({"operation ", i}), rows.bar(place));
    const float x = canvas.pointer().x - rows.bar(place).x;
    if (!touch.held) {
      if (held == i && has_pointer) held = -1;
    } else if (held != i) {
      held = i;
      grip = x;
      still = i == model.chosen();
      if (!still) canvas.set("operation", i + 1.);
    } else if (i == model.chosen()) {
      const Range room = model.controls().find("begins")->range();
      const auto call = static_cast<double>(history[place].call);
      const double wanted =
          std::clamp(std::round(call + rows.time_of(x - grip)), room.min, room.max);
      if (wanted != call) canvas.set("begins", wanted);
      still = still && wanted == call;
    }
    if (!touch.clicked || !still || history[place].kind == Operation::write) continue;
    const Control& reads = *model.controls().find("reads");
    canvas.set("reads", history[place].value < reads.range().max ? history[place].value + 1. : 0.);
  }
}

void draw_draft(Canvas& canvas, const Box& box, const ConsistencyLevels& model) {
  const Judged& draft = model.draft();
  canvas.answer().lines = {ConsistencyLevels::verdict(draft), model.draft_words()};
  if (!canvas.on_paper()) canvas.answer().lines.emplace_back(t::drag);
  const bool narrow = box.width < narrow_page;
  const Box rows = narrow ? Box{box.x, box.y, box.width, 90}
                          : Box{box.x, box.centre().y - 66, box.width - 210, 132};
  const Box ladder = narrow ? Box{box.x, rows.bottom() + 6, box.width, 5 * rung_height}
                            : Box{box.right() - 186, box.y, 186, box.height};
  const HistoryRows history(canvas, rows, draft.history, clients);
  history.draw(canvas, {.marked = draft.places, .chosen = model.chosen()});
  draw_ladder(canvas, ladder, draft, all_rungs, narrow ? 2 : 1, nullptr);
  drag_operations(canvas, history, model);
}

void tell_cost(const Canvas& canvas, const Box&, const ConsistencyLevels& model) {
  if (model.live().history.empty()) {
    canvas.answer().lines = {t::cost_unknown};
  } else {
    canvas.answer().table = table_of({"", model.facts(), t::last_operation});
  }
}

void tell_needs(const Canvas& canvas, const Box&, const ConsistencyLevels&) {
  canvas.answer().lines = {t::who_needs_words};
}

constexpr Question questions[] = {
    {"cost", t::ask_cost, "lag,second-register,cut", answer_by<tell_cost>},
    {"history", t::ask_history, "is,is-not,take-history,operation,begins,reads",
     answer_by<draw_draft>, 220},
    {"baseball", t::ask_baseball, "", answer_by<draw_baseball>, 220},
    {"needs", t::ask_needs, "", answer_by<tell_needs>}};

// What happened, unless it is given no height, and below it the levels that this has decided.
void draw_judgement(const Canvas& canvas, const Box& box, const ConsistencyLevels& model,
                    int columns, float pitch, float history_height) {
  const Judged& live = model.live();
  const auto rows = static_cast<float>(rows_of(model.ladder(), columns));
  if (history_height > 0) {
    HistoryRows(canvas, {box.x, box.y, box.width, history_height}, live.history, clients)
        .draw(canvas, {.marked = live.places});
  }
  if (rows == 0) return;
  const float top = box.y + history_height + (history_height > 0 ? pitch / 4 : 0);
  const Box ladder{box.x, top, box.width, std::min(pitch * rows, box.bottom() - top)};
  draw_ladder(canvas, ladder, live, model.ladder(), columns, &model);
  if (ladder.bottom() + key_height > box.bottom() + 1) return;
  canvas.soft_text({ladder.x, ladder.bottom() + key_height / 2},
                   fill(t::promised, {{"level", model.level().label}}));
}

class ConsistencyLevelsView : public ViewOf<ConsistencyLevels> {
  void draw(Canvas& canvas, const Box& area, const ConsistencyLevels& model) override {
    Box field = draw_news(canvas, area, model.news()).middle(widest_row, 12);
    field.height -= 2;
    const bool begun = !model.live().history.empty();
    if (area.width >= narrow_page) {
      // The cluster is in the middle until there is something to stand beside it.
      const float open = canvas.glide("open", begun ? 1.f : 0.f), width = field.width / 2;
      draw_cluster(canvas, {field.x + width / 2 * (1 - open), field.y + 4, width, field.height - 4},
                   model);
      if (open < 1) return;
      const float top = field.y + field.height * 0.08f, pitch = field.height < 240 ? 22 : 26;
      draw_judgement(canvas, {field.x + width + 16, top, width - 16, field.bottom() - top}, model,
                     rows_of(model.ladder(), 1) > 3 ? 2 : 1, pitch,
                     std::min(field.height * 0.4f, 108.f));
      return;
    }
    // The ladder comes first: the history is under Experiments, too.
    constexpr float history_height = 66;
    const auto rows = static_cast<float>(rows_of(model.ladder(), 2));
    const float room = field.height - lowest_cluster - 2;
    const float ladder = rows > 0 ? rung_height * (rows + 0.25f) + key_height : 0;
    const float history = begun && history_height + ladder <= room ? history_height : 0;
    const float wanted = std::min(history + ladder, room), taken = canvas.glide("taken", wanted);
    draw_cluster(canvas, {field.x, field.y + 2, field.width, field.height - taken - 2}, model);
    if (taken < wanted) return;
    draw_judgement(canvas, {field.x, field.bottom() - wanted, field.width, wanted}, model, 2,
                   rung_height, history);
  }
};

std::vector<KeyedSentence> texts_with_witness() {
  std::vector<KeyedSentence> all = t::all_texts();
  for (const KeyedSentence& each : distributed::history::witness_sentences()) all.push_back(each);
  return all;
}

}  // namespace

extern const Sim consistency_levels;
const Sim consistency_levels =
    sim_of<ConsistencyLevels, ConsistencyLevelsView>({.id = "consistency-levels",
                                                      .title = consistency_levels_texts::title,
                                                      .texts = texts_with_witness,
                                                      .step = 0.5,
                                                      .first = "write,node,read",
                                                      .questions = questions});

}  // namespace microsims
