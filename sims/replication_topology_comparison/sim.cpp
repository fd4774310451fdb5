// Three panels, side by side where there is room; on a narrow page the highlighted one below small ones
// of the others. Below the buttons the scorecards with what was measured. Under Experiments: the laws
// of each topology, and how the last writes spread.

#include <algorithm>

#include "order/stable_sort.hpp"
#include "replication_topology_comparison/model.hpp"
#include "stage/draw/charts.hpp"
#include "stage/draw/cluster.hpp"
#include "stage/draw/facts.hpp"
#include "stage/draw/layout.hpp"
#include "stage/draw/legend.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

using Comparison = ReplicationTopologyComparison;
using distributed::replication::Role;

namespace texts = replication_topology_comparison_texts;

constexpr float preview_height = 42, title_height = 26, client_height = 22, panel_gap = 6;

// The places of a topology in its picture.
struct Places {
  std::array<ImVec2, World::nodes> nodes;
  std::vector<ImVec2> clients;  // one; in multi-leader one above each leader
  float border = 0;             // x of the line between the regions
  float radius = 0;
};

// All of it moves to where it belongs, by shares of the picture's width and height.
Places places_of(const Canvas& canvas, const Box& box, Topology topology, const Comparison& model,
                 float radius) {
  constexpr float columns[] = {0, 0.25f, 0.5f, 0.75f, 1}, heights[] = {.4f, .7f, 1, .7f, .4f};
  constexpr ImVec2 two_groups[] = {{.2f, .2f}, {.2f, 1}, {.72f, .2f}, {.5f, 1}, {.94f, 1}};
  const Box inner = box.shrunk(radius);
  const auto at = [&](std::string_view what, std::size_t i, ImVec2 share) {
    const std::string key = phrase({id_of(topology), what, i});
    return ImVec2{inner.x + inner.width * canvas.glide(key + " x", share.x),
                  inner.y + inner.height * canvas.glide(key + " y", share.y)};
  };
  const World& world = model.world();
  const bool leaderless = topology == Topology::leaderless;
  const bool split = world.regions && topology == Topology::single_leader;
  Places places;
  places.radius = radius;
  places.border = inner.x + inner.width * (topology == Topology::multi_leader ? 0.35f : 0.375f);
  std::vector<float> clients;
  float row = 0;
  for (const NodeId node : World::all) {
    const bool leads = model.clusters().of(topology).role(node) == Role::leader;
    const float x = columns[node];
    const ImVec2 place = leaderless                           ? ImVec2{x, heights[node]}
                         : topology == Topology::multi_leader ? two_groups[node]
                         : leads ? ImVec2{split ? std::clamp(x, 0.14f, 0.86f) : 0.5f, 0.2f}
                                 : ImVec2{split ? x : 0.08f + 0.28f * row++, 1};
    places.nodes[node] = at(" ", node, place);
    if (leads) clients.push_back(place.x);
  }
  if (split) clients = {std::clamp(columns[world.home()], 0.17f, 0.83f)};
  if (leaderless) clients = {!world.regions ? 0.5f : world.client_in_b ? 0.75f : 0.17f};
  for (const float x : clients) {
    places.clients.push_back(at(" client ", places.clients.size(), {x, 0}));
  }
  return places;
}

NodeId node_of_lane(int lane) {
  const int place = lane % Clusters::lanes_each;
  return place == 0 ? Clusters::client : static_cast<NodeId>(place - 1);
}

// Where a message between two nodes, or a client and a node, runs.
Bow message_way(const Places& places, NodeId from, NodeId to) {
  const auto is_client = [](NodeId node) { return node == Clusters::client; };
  const auto end = [&](NodeId node, NodeId other) {
    if (!is_client(node)) return places.nodes[node];
    // In multi-leader each leader has its own client.
    const bool second = places.clients.size() > 1 && other == Clusters::leaders[1];
    const ImVec2 client = places.clients[second ? 1 : 0];
    return ImVec2{client.x, client.y + client_height / 2};
  };
  const float rim = places.radius + 4, edge = 2;
  return way_between(end(from, to), is_client(from) ? edge : rim, end(to, from),
                     is_client(to) ? edge : rim);
}

std::string tip_of(const Clusters& clusters, Topology topology, NodeId node, bool highlighted) {
  const Role role = clusters.of(topology).role(node);
  const bool up = clusters.up(node);
  std::string text = fill(up ? texts::node_tip : texts::down_tip,
                          {{"node", node_name(node)},
                           {"role", texts::roles[static_cast<int>(role)].label},
                           {"version", clusters.of(topology).version(node)},
                           {"value", clusters.value(topology, node)}});
  if (highlighted) append(text, {"\n", up ? texts::click_to_stop : texts::click_to_start});
  return text;
}

bool has_latest(const Clusters::Database& database, NodeId node) {
  return database.version(node) > 0 && database.version(node) == database.writes().size();
}

Hue hue_of(const Theme& theme, Role role) {
  return role == Role::leader ? theme.gold : role == Role::peer ? theme.teal : theme.plain;
}

DrawnNode stand_of(const Canvas& canvas, const Places& places, Topology topology, NodeId node,
                   const Comparison& model) {
  const Theme& theme = canvas.theme();
  const Clusters& clusters = model.clusters();
  const Role role = clusters.of(topology).role(node);
  const bool up = clusters.up(node), acked = up && clusters.of(topology).acked(node);
  const bool highlighted = topology == model.topology();
  const bool bad = !up || clusters.holds_several(topology, node);
  const std::string key = phrase({id_of(topology), " lit ", node});
  return {
      .centre = places.nodes[node],
      .radius = places.radius,
      .hue = hue_of(theme, role),
      .label = number_text(node + 1),
      .caption = up ? clusters.version_text(topology, node) : texts::down,
      // Below a leader there are arrows: its version stands beside it, off the other leader's side.
      .caption_side = role != Role::leader                             ? Side::below
                      : topology == Topology::multi_leader && node > 0 ? Side::right
                                                                       : Side::left,
      .caption_colour = bad                                       ? theme.red.text
                        : has_latest(clusters.of(topology), node) ? theme.green.text
                                                                  : theme.text_soft,
      .glow = 0.6f * canvas.glide(key, acked ? 1.f : 0.f, 0.3f),
      .crown = role == Role::leader,
      .down = !up,
      .ticked = acked,
      .crown_side = {-0.9f, -0.9f},
      .crown_width = 0.9f,
      .tip = tip_of(clusters, topology, node, highlighted),
      .control = highlighted ? node_id(node) : ""};
}

void draw_ways(const Canvas& canvas, const ClusterPicture& picture, Topology topology,
               const Clusters& clusters) {
  const Theme& theme = canvas.theme();
  const auto link = [&](NodeId from, NodeId to, const LinkStyle& style) {
    draw_link(canvas, picture, Clusters::lane(topology, from), Clusters::lane(topology, to), style);
  };
  const LinkStyle arrow{.colour = faded(theme.line, 0.8f), .arrow = true};
  const std::vector<NodeId> targets = clusters.leaderless().targets();
  for (const NodeId node : World::all) {
    if (topology == Topology::leaderless) {
      const bool asked = std::find(targets.begin(), targets.end(), node) != targets.end();
      link(Clusters::client, node,
           asked ? LinkStyle{.colour = theme.orange.text, .thickness = 1.75f, .arrow = true}
                 : LinkStyle{.thickness = 1, .dashed = true});
    } else if (clusters.of(topology).role(node) == Role::leader) {
      link(Clusters::client, node, arrow);
      for (const NodeId to : World::all) {
        const bool serves = topology == Topology::single_leader ||
                            clusters.of(topology).role(to) == Role::leader ||
                            clusters.multi().leader_of(to) == node;
        if (to != node && serves) link(node, to, arrow);
      }
    }
  }
}

// Their names give way to a note.
void draw_regions(const Canvas& canvas, const Box& box, float border, bool named) {
  const float y = box.bottom() - 9;
  draw_dashes(canvas, Way{{border, box.y + client_height + 4}, {border, named ? y + 6 : y - 24}},
              canvas.theme().line, 1.25f, 4);
  if (!named) return;
  canvas.soft_text({(box.x + border) / 2, y}, texts::region_a, Align::centre);
  canvas.soft_text({(border + box.right()) / 2, y}, texts::region_b, Align::centre);
}

void draw_client(const Canvas& canvas, ImVec2 centre) {
  const Theme& theme = canvas.theme();
  const float width = canvas.text_width(texts::client, TextSize::small) + 14;
  canvas.framed({centre.x - width / 2, centre.y - client_height / 2, width, client_height},
                theme.hover, theme.text_soft, 4);
  canvas.text(centre, texts::client, {TextSize::small, theme.text, Align::centre});
}

// Five nodes, their clients, the ways between them and what travels there.
void draw_topology(Canvas& canvas, const Box& box, Topology topology, const Comparison& model) {
  const Theme& theme = canvas.theme();
  const News note = model.note(topology);
  // Room for the longest note is kept free, so that the nodes stay where they are.
  const float line = canvas.line_height(TextSize::small);
  const bool wraps = canvas.text_width(texts::failover_comes, TextSize::small) > box.width;
  const float notes = (wraps ? 2 : 1) * line + 2, below = line + 6 + notes;
  const Box field{box.x + 7, box.y + client_height + 4, box.width - 14,
                  box.height - client_height - 4 - below};
  const float share = topology == Topology::leaderless ? 0.08f : 0.085f;
  const float radius = std::clamp(std::min(field.width * share, field.height * 0.15f), 12.f, 26.f);
  Places places = places_of(canvas, field, topology, model, radius);
  for (ImVec2& client : places.clients) client.y = box.y + client_height / 2;

  ClusterPicture picture;
  picture.ground = theme.card;
  picture.nodes.resize(all_topologies.size() * Clusters::lanes_each,
                       {.centre = {}, .hidden = true});
  for (const NodeId node : World::all) {
    picture.nodes[static_cast<std::size_t>(Clusters::lane(topology, node))] =
        stand_of(canvas, places, topology, node, model);
  }
  picture.way = [&places](int from, int to) {
    return message_way(places, node_of_lane(from), node_of_lane(to));
  };
  picture.shown = [topology](const Message& message) {
    return message.from / Clusters::lanes_each == static_cast<int>(topology);
  };

  if (model.world().regions) draw_regions(canvas, box, places.border, note.head.empty());
  draw_ways(canvas, picture, topology, model.clusters());
  draw_messages(canvas, picture, model);
  for (const ImVec2 client : places.clients) draw_client(canvas, client);
  if (topology == Topology::leaderless) {
    const ImVec2 client = places.clients[0];
    const float aside = client.x > box.centre().x + 1 ? -50.f : 50.f;
    draw_badge(canvas, {client.x + aside, client.y}, phrase({"W=", model.rules().w}), theme.orange);
  }
  draw_nodes(canvas, picture, model);
  const auto lines =
      static_cast<float>(canvas.broken(note.head, box.width, TextSize::small).size());
  canvas.paragraph({box.centre().x, box.bottom() - (notes + lines * line) / 2 - 1}, box.width,
                   note.head, {TextSize::small, colour_of(theme, note.tone), Align::centre});
}

// The five nodes alone, as small as a letter.
void draw_small_nodes(const Canvas& canvas, const Box& box, Topology topology,
                      const Comparison& model) {
  const Places places = places_of(canvas, box, topology, model, 4);
  for (const NodeId node : World::all) {
    const auto& database = model.clusters().of(topology);
    Hue hue = hue_of(canvas.theme(), database.role(node));
    // Pale until it has the last write: a write in all three is seen to spread here as well.
    const bool waits = !database.writes().empty() && !has_latest(database, node);
    if (waits || !database.up(node)) hue.fill = mixed(hue.fill, canvas.theme().card, 0.75f);
    canvas.disc(places.nodes[node], 4, hue.fill, hue.edge, 1.25f);
  }
}

// How long its client waited for the last write; nothing before the first.
std::string wait_of(Topology topology, const Comparison& model) {
  if (model.clusters().of(topology).writes().empty()) return {};
  const Fact waited = find_fact(model.measured(topology), "clientLatencyMs");
  return waited.value ? fill(texts::client_waited, {{"time", value_text(waited)}})
                      : texts::client_waits;
}

void draw_whole(Canvas& canvas, const Box& box, Topology topology, const Comparison& model) {
  const Theme& theme = canvas.theme();
  const bool highlighted = topology == model.topology();
  const float y = box.y + title_height / 2, top = box.y + title_height + 5;
  if (highlighted) {
    canvas.ink().AddRectFilled(box.low(), {box.right(), box.y + title_height}, theme.accent.fill, 8,
                               ImDrawFlags_RoundCornersTop);
  }
  canvas.text({box.x + 8, y}, title_of(topology),
              {TextSize::strong, highlighted ? theme.accent.ink : theme.text});
  canvas.text({box.right() - 8, y + 1}, wait_of(topology, model),
              {TextSize::small, highlighted ? theme.accent.ink : theme.text_soft, Align::right});
  draw_topology(canvas, {box.x + 4, top, box.width - 8, box.bottom() - 3 - top}, topology, model);
}

void draw_preview(const Canvas& canvas, const Box& box, Topology topology,
                  const Comparison& model) {
  const bool tiny = box.width < 166;
  if (!tiny) draw_small_nodes(canvas, {box.x + 5, box.y + 6, 44, box.height - 14}, topology, model);
  const float x = box.x + (tiny ? 8.f : 55.f), y = box.centre().y;
  const std::string wait = wait_of(topology, model);
  canvas.text({x, wait.empty() ? y : y - 8}, title_of(topology), {.size = TextSize::strong});
  canvas.soft_text({x, y + 10}, wait);
}

void draw_panel(Canvas& canvas, const Box& box, Topology topology, const Comparison& model) {
  const Theme& theme = canvas.theme();
  const Hint* next = canvas.next_step("topology");
  if (next && next->value == Value{id_of(topology)}) draw_next_step(canvas, box, 8);
  draw_card(canvas, box);
  canvas.ink().PushClipRect(box.low(), box.high(), true);
  if (box.height < preview_height + 40) {
    draw_preview(canvas, box, topology, model);
  } else {
    draw_whole(canvas, box, topology, model);
  }
  canvas.ink().PopClipRect();
  if (topology == model.topology()) {
    canvas.ink().AddRect(box.low(), box.high(), theme.accent.fill, 8, 0, 2);
    return;
  }
  if (!canvas.offers("topology")) return;
  const Touch state = canvas.touch(id_of(topology), box);
  if (state.clicked) canvas.set("topology", std::string{id_of(topology)});
  if (state.hovered) canvas.ink().AddRect(box.low(), box.high(), theme.line, 8, 0, 2);
}

// The boxes of the panels, in the order of the topologies; of no height where there is no room.
std::vector<Box> panels_of(const Box& all, Topology highlighted, bool wide) {
  if (wide) return columns_or_stacked(all, 3, panel_gap, false);
  const bool alone = all.height < 228;
  std::vector<Box> panels = columns_or_stacked(
      {all.x, all.y, all.width, alone ? 0 : preview_height}, 2, panel_gap, false);
  const float top = alone ? 0 : preview_height + panel_gap;
  panels.insert(panels.begin() + static_cast<std::ptrdiff_t>(highlighted),
                {all.x, all.y + top, all.width, all.height - top});
  return panels;
}

// How many nodes had the last write, against the time since its client sent it.
void draw_spread(const Canvas& canvas, const Box& box, const Comparison& model) {
  const Clusters& clusters = model.clusters();
  canvas.answer().lines = {texts::spread_words, fill(texts::slow, {{"factor", slow_motion}})};
  const Theme& theme = canvas.theme();
  const Hue* hues[] = {&theme.orange, &theme.blue, &theme.teal};
  LineChart chart{{}, 100, World::nodes, texts::chart_time, texts::chart_copies};
  for (const Topology topology : all_topologies) {
    if (clusters.of(topology).writes().empty()) continue;
    const auto& write = clusters.of(topology).writes().back();
    const auto since = [&](Time at) {
      return static_cast<float>(distributed::simulation::to_milliseconds(at - write.sent_at));
    };
    std::vector<Time> arrivals{write.had_at.begin(), write.had_at.end()};
    std::erase_if(arrivals, [&](Time at) { return at > clusters.now(); });
    distributed::stable_sort(arrivals);
    const auto i = static_cast<std::size_t>(topology);
    Series series{
        box.width < narrow_page ? texts::short_names[i] : title_of(topology), {{0, 0}}, *hues[i]};
    float copies = 0;
    for (const Time at : arrivals) {
      series.points.push_back({since(at), copies});
      series.points.push_back({since(at), ++copies});
    }
    if (copies < World::nodes) {
      series.points.push_back({std::min(since(clusters.now()), 600.f), copies});
    }
    chart.x_max = std::max(chart.x_max, series.points.back().x * 1.05f);
    chart.series.insert(chart.series.begin(), std::move(series));
  }
  for (Series& series : chart.series) {
    if (series.points.back().y >= chart.y_max) series.points.push_back({chart.x_max, chart.y_max});
  }
  draw_line_chart(canvas, box, chart);
}

// What its rules mean, and its laws beside what was measured.
template <Topology topology>
void tell_laws(const Canvas& canvas, const Box&, const Comparison& model) {
  auto& [lines, table] = canvas.answer();
  lines = {model.explanations()[static_cast<std::size_t>(topology)]};
  std::vector<Fact> facts = model.measured(topology);
  for (std::size_t i = 0; i < std::size(texts::rows); ++i) {
    find_fact(facts, texts::rows[i].id).label =
        phrase({texts::rows[i].label, ": ", model.reasons(topology)[i]});
  }
  table = table_of({title_of(topology), facts});
}

// A column for each topology.
Table table_by_topology(const std::array<std::vector<Fact>, 3>& columns) {
  Table table{{{""}}};
  for (const Fact& fact : columns[0]) table.push_back({{fact.label}});
  for (const Topology topology : all_topologies) {
    table[0].push_back({title_of(topology)});
    std::size_t row = 0;
    for (const Fact& fact : columns[static_cast<std::size_t>(topology)]) {
      table[++row].push_back({value_text(fact)});
    }
  }
  return table;
}

void tell_scores(const Canvas& canvas, const Box&, const Comparison&) {
  std::array<std::vector<Fact>, 3> columns;
  for (const Topology topology : all_topologies) {
    const auto column = static_cast<std::size_t>(topology);
    const Text* next = texts::score_about[column];
    for (Fact& fact : scorecard_of(topology)) {
      const Text about = *next++;
      if (about.empty()) continue;
      fact.words = fill(texts::score_said, {{"word", fact.words}, {"about", about}});
      columns[column].push_back(std::move(fact));
    }
  }
  canvas.answer().table = table_by_topology(columns);
}

constexpr Question questions[] = {
    {"leader", texts::ask_leader, "replication", answer_by<tell_laws<Topology::single_leader>>},
    {"conflicts", texts::ask_conflicts, "concurrent-writes,conflicts,keep-first,keep-second",
     answer_by<tell_laws<Topology::multi_leader>>},
    {"quorum", texts::ask_quorum, "w,r,write-to-all", answer_by<tell_laws<Topology::leaderless>>},
    {"distance", texts::ask_distance, "link,regions,between,client-in-b", answer_by<draw_spread>,
     220},
    {"scorecard", texts::ask_scorecard, "", answer_by<tell_scores>}};

class ComparisonView : public ViewOf<Comparison> {
  void draw(Canvas& canvas, const Box& area, const Comparison& model) override {
    const Theme& theme = canvas.theme();
    const bool wide = area.width >= three_abreast, keyed = area.height >= (wide ? 236 : 284);
    const Box all{area.x + 8, area.y + 6, area.width - 16, area.height - (keyed ? 32 : 12)};
    const std::vector<Box> panels = panels_of(all, model.topology(), wide);
    for (const Topology topology : all_topologies) {
      const Box& to = panels[static_cast<std::size_t>(topology)];
      if (to.height == 0) continue;
      const auto glide = [&, key = std::string{id_of(topology)}](const char* what, float target) {
        return canvas.glide(key + what, target);
      };
      const Box panel{glide(" x", to.x), glide(" y", to.y), glide(" width", to.width),
                      glide(" height", to.height)};
      draw_panel(canvas, panel, topology, model);
    }
    if (!keyed) return;
    draw_legend(canvas, {all.x, all.bottom() + 2, all.width, 22},
                {{Sign::disc, theme.orange, texts::legend_write},
                 {Sign::tick, theme.green, texts::legend_ack, texts::legend_ack_short},
                 {Sign::disc, theme.purple, texts::legend_spread}});
  }

  // The scorecards, and from the first write on what was measured.
  void below(Canvas& canvas, const Box&, const Comparison& model) override {
    std::array<std::vector<Fact>, 3> columns;
    for (const Topology topology : all_topologies) {
      std::vector<Fact>& facts = columns[static_cast<std::size_t>(topology)];
      facts = scorecard_of(topology);
      // A row has one name for all three, also while one of the writes is still spreading.
      std::vector<Fact> card = model.card(topology);
      for (const Fact& in_the_end : model.measured(topology)) {
        Fact& fact = find_fact(card, in_the_end.id);
        if (fact.label == in_the_end.label) continue;
        fact.label = in_the_end.label;
        if (fact.value || !fact.words.empty()) {
          fact.words = fill(texts::so_far, {{"figure", value_text(fact)}});
        }
      }
      facts.insert(facts.end(), card.begin(), card.end());
    }
    canvas.answer().table = table_by_topology(columns);
  }
};

}  // namespace

extern const Sim replication_topology_comparison;
const Sim replication_topology_comparison =
    sim_of<Comparison, ComparisonView>({.id = "replication-topology-comparison",
                                        .title = replication_topology_comparison_texts::title,
                                        .texts = replication_topology_comparison_texts::all_texts,
                                        .step = 0.15,
                                        .first = "topology,simulate-write,reset",
                                        .specified = "topology,simulate-write,write-all",
                                        .questions = questions});

}  // namespace microsims
