// Two sites with their clients, the network between them, and the triangle of what is left. Under
// Experiments: what the same choices cost while the network is whole.

#include <algorithm>

#include "cap_theorem/model.hpp"
#include "cap_theorem/text_lists.hpp"
#include "replication/commit_wait.hpp"
#include "stage/draw/charts.hpp"
#include "stage/draw/cluster.hpp"
#include "stage/draw/shapes.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

using namespace distributed::replication;

namespace t = cap_theorem_texts;

constexpr NodeId first_node[] = {0, TwoSites::larger, TwoSites::nodes};
constexpr int client_lane[] = {0, TwoSites::nodes + 1};

struct Places {
  Box site[2], triangle;
  bool beside;  // the triangle, of the sites; else it is below them
  bool roomy;   // the sites, for their names
  float nodes_y, node_radius, client_radius;
};

Places arrange(const Box& area) {
  const Box inner = area.middle(widest_row, 12);
  Places places;
  Box sites{inner.x, inner.y + 4, inner.width, std::max(100.f, inner.height * 0.47f)};
  places.beside = area.width >= narrow_page;
  if (places.beside) {
    const float width = std::max(284.f, inner.width * 0.37f);
    const float height = std::min(inner.height - 20, 250.f), top = inner.centre().y - height / 2;
    sites = {inner.x, top, inner.width - width - 12, height};
    places.triangle = {inner.right() - width, top, width, height};
  } else {
    const float top = sites.bottom() + 4;
    places.triangle = {inner.x, top, inner.width, inner.bottom() - top - 2};
  }
  const float gap = std::clamp(sites.width * 0.11f, 28.f, 80.f);
  const float larger = (sites.width - gap) * 0.55f;
  places.site[0] = {sites.x, sites.y, larger, sites.height};
  places.site[1] = {sites.x + larger + gap, sites.y, sites.width - gap - larger, sites.height};
  places.roomy = sites.height >= 170;
  places.node_radius = std::min({25.f, larger * 0.12f, sites.height * 0.15f});
  places.client_radius = std::clamp(places.node_radius * 0.75f, 12.f, 18.f);
  places.nodes_y = sites.y + places.node_radius + (places.roomy ? sites.height * 0.3f : 25);
  return places;
}

// Where the network is cut.
float line_between(const Places& places) {
  return (places.site[0].right() + places.site[1].x) / 2;
}

// Sites that hold different values differ in colour too.
Hue hue_of_value(const Theme& theme, std::uint32_t value) {
  const Hue* hues[] = {&theme.teal, &theme.orange, &theme.purple};
  return value == 0 ? theme.plain : *hues[value % 3];
}

ClusterPicture picture_of(const Theme& theme, const Places& places, const CapTheorem& model) {
  ClusterPicture picture;
  picture.ground = theme.card;
  picture.nodes.resize(TwoSites::nodes + 2);
  for (int site = 0; site < 2; ++site) {
    const Box& box = places.site[site];
    const NodeId first = first_node[site], end = first_node[site + 1];
    const float pitch = box.width / static_cast<float>(end - first);
    for (NodeId node = first; node < end; ++node) {
      const auto& cluster = model.sites().cluster();
      const auto value = static_cast<std::uint32_t>(cluster.value(node));
      picture.nodes[node + 1] = {
          .centre = {box.x + pitch * (static_cast<float>(node - first) + 0.5f), places.nodes_y},
          .radius = places.node_radius,
          .hue = hue_of_value(theme, value),
          .label = model.value_words(value),
          .tip = fill(t::node_holds, {{"node", node_name(static_cast<int>(node))},
                                      {"value", model.value_words(value)}})};
    }
    const News& reply = model.reply(site);
    const bool told = !reply.head.empty(), bad = reply.tone == Tone::bad;
    const char* letter = site == 0 ? "A" : "B";
    const float radius = places.client_radius, inset = places.roomy ? 16 : 6;
    // With the longest reply beside it, a client is in the middle of its site.
    const float aside = std::max(5.f, box.width / 2 - radius - 40);
    picture.nodes[client_lane[site]] = {
        .centre = {box.x + aside + radius, box.bottom() - inset - radius},
        .radius = radius,
        .hue = theme.blue,
        .label = letter,
        .caption = !told ? fill(t::client, {{"client", letter}})
                   : bad ? ""
                         : reply.head,
        .caption_side = Side::right,
        .caption_colour = told ? theme.text : theme.text_soft};
  }
  return picture;
}

// What gets through between the sites, in each direction, and through Node 3.
void draw_network(const Canvas& canvas, const Places& places, const CapTheorem& model) {
  const Theme& theme = canvas.theme();
  const auto& network = model.sites().cluster().network();
  const float left = places.site[0].right() + 3, right = places.site[1].x - 3;
  const float middle = line_between(places), top = places.nodes_y, apart = places.node_radius;
  const auto way = [&](float y, NodeId from, NodeId to) {
    const Way line = from < to ? Way{{left, y}, {right, y}} : Way{{right, y}, {left, y}};
    if (network.connected(from, to)) {
      draw_arrow(canvas, line, theme.line, 1.5f);
    } else {
      draw_dashes(canvas, line, faded(theme.red.text, 0.7f), 1.5f, 4);
    }
  };
  way(top - apart, TwoSites::larger - 1, TwoSites::larger);
  way(top, 0, TwoSites::larger);
  way(top + apart, TwoSites::larger, 0);
  const float share = canvas.glide("cut", model.is_cut() ? 1.f : 0.f, 0.4f);
  const Box& site = places.site[0];
  if (share > 0) {
    draw_dashes(canvas, Way{{middle, site.y}, {middle, site.y + site.height * share}},
                theme.red.text, 3, 9);
  }
}

void draw_sites(Canvas& canvas, const Places& places, const CapTheorem& model) {
  const Theme& theme = canvas.theme();
  for (int site = 0; site < 2; ++site) {
    const Box& box = places.site[site];
    draw_card(canvas, box);
    if (!places.roomy) continue;
    canvas.text({box.centre().x, box.y + 18}, fill(t::site, {{"site", site == 0 ? "A" : "B"}}),
                {.size = TextSize::strong, .align = Align::centre});
  }
  ClusterPicture picture = picture_of(theme, places, model);
  // Between nodes they pass below those that stand between, each direction on its own side; what is lost
  // at the cut is seen to end there, half-way.
  picture.way = [&stands = picture.nodes, line = line_between(places)](int from, int to) -> Bow {
    const DrawnNode &a = stands[static_cast<std::size_t>(from)],
                    &b = stands[static_cast<std::size_t>(to)];
    const bool of_client =
        std::min(from, to) == client_lane[0] || std::max(from, to) == client_lane[1];
    const float bend = of_client ? 0 : from < to ? 0.18f : -0.3f;
    Bow bow = bow_between(a.centre, a.radius + 4, b.centre, b.radius + 4, bend);
    const bool crosses = (a.centre.x < line) != (b.centre.x < line);
    if (crosses) bow.bend.x = 2 * line - (bow.from.x + bow.to.x) / 2;
    return bow;
  };
  for (NodeId node = 0; node < TwoSites::nodes; ++node) {
    const DrawnNode& stand = picture.nodes[node + 1];
    canvas.soft_text({stand.centre.x, stand.centre.y - stand.radius - 12},
                     node_name(static_cast<int>(node)), Align::centre);
  }
  draw_network(canvas, places, model);
  draw_messages(canvas, picture, model);
  draw_nodes(canvas, picture, model);
  for (int site = 0; site < 2; ++site) {
    const News& reply = model.reply(site);
    if (reply.tone != Tone::bad) continue;
    const auto [x, y] = picture.nodes[static_cast<std::size_t>(client_lane[site])].centre;
    const float half = canvas.text_width(reply.head, TextSize::small) / 2 + 6;
    draw_badge(canvas, {x + places.client_radius + 4 + half, y}, reply.head, theme.red);
  }
}

struct Corner {
  ImVec2 at;
  const char* letter;
  Text name;
  std::string words;
  bool lit, given_up;
};

// Where the words of a corner stand; `around`: its name to the left of it, the rest to the right.
enum class Labelled { below, above, around };

void draw_corner(const Canvas& canvas, const Corner& corner, float radius, const Hue& lit,
                 Labelled labelled) {
  const Theme& theme = canvas.theme();
  const Hue& hue = corner.given_up ? theme.red : corner.lit ? lit : theme.plain;
  if (corner.given_up) {
    // Its letter must stay legible.
    canvas.disc(corner.at, radius, theme.region, hue.text, 2.5f);
    canvas.text(corner.at, corner.letter,
                {.size = TextSize::strong, .colour = hue.text, .align = Align::centre});
    const ImVec2 sign{corner.at.x + radius * 0.6f + 6, corner.at.y - radius * 0.6f - 4};
    canvas.disc(sign, 7, theme.red.fill);
    draw_cross(canvas, sign, 3, theme.red.ink);
  } else {
    draw_node(canvas, corner.at, radius, {.hue = hue, .label = corner.letter});
  }
  const auto [x, y] = corner.at;
  TextStyle name{TextSize::strong, theme.text, Align::centre};
  TextStyle words{TextSize::small, corner.given_up || corner.lit ? hue.text : theme.text_soft,
                  Align::centre};
  ImVec2 name_at{x, labelled == Labelled::above ? y - radius - 29 : y + radius + 11};
  ImVec2 words_at{x, name_at.y + 16};
  if (labelled == Labelled::around) {
    name.align = Align::right;
    words.align = Align::left;
    name_at = {x - radius - 6, y - 4};
    words_at = {x + radius + 6, y - 4};
  }
  canvas.text(name_at, corner.name, name);
  canvas.text(words_at, corner.words, words);
}

void draw_triangle(const Canvas& canvas, const Places& places, const CapTheorem& model) {
  const Theme& theme = canvas.theme();
  const Box& box = places.triangle;
  const float radius = std::clamp(box.height * 0.1f, 12.f, 20.f);
  const float middle = box.centre().x, reach = std::min(box.width / 2 - 66, 96.f);
  const float top = box.y + radius + (places.beside ? 38 : 3), base = box.bottom() - radius - 35;
  const TwoSites::Measured& measured = model.sites().measured();
  // Without a read nothing is known of C, unless it has cost an answer.
  const bool judged = model.measured() && (model.has_read() || !model.available());
  const bool cut = model.is_cut();
  // While nothing is cut, an answer from the other site costs time; whoever gets none waits in vain.
  const bool waits = !cut && model.available();
  const Corner corners[] = {{{middle, top},
                             cut ? "P" : "E",
                             cut ? t::partition : t::no_partition,
                             cut ? t::partition_now : t::whole_now,
                             cut || judged,
                             false},
                            {{middle - reach, base},
                             "C",
                             t::consistency,
                             !model.consistent() ? t::given_up
                             : model.has_read()  ? t::answers_agree
                             : judged            ? t::no_contradiction
                             : model.measured()  ? t::nobody_read
                                                 : t::ask_consistency,
                             judged,
                             !model.consistent()},
                            {{middle + reach, base},
                             cut ? "A" : "L",
                             cut ? t::availability : t::latency,
                             !model.measured() ? cut ? t::ask_availability : t::ask_latency
                             : waits           ? ms_text(model.longest_wait())
                                     : fill(t::some_answered, {{"answered", measured.answered},
                                                               {"asked", measured.requests}}),
                             model.measured(),
                             !model.available() || (waits && model.waited())}};
  for (int i = 0; i < 3; ++i) {
    const Corner &from = corners[i], &to = corners[(i + 1) % 3];
    const bool left = from.lit && to.lit && !from.given_up && !to.given_up;
    canvas.ink().AddLine(from.at, to.at, left ? theme.green.text : faded(theme.line, 0.6f),
                         left ? 3.f : 1.5f);
  }
  if (judged) {
    const std::string_view left = model.left();
    // A flat triangle has no room inside.
    const bool inside = base - top > 64;
    canvas.text({middle, inside ? top + (base - top) * 0.66f : base + 13}, left,
                {.size = inside && left.size() <= 2 ? TextSize::title : TextSize::strong,
                 .align = Align::centre});
  }
  draw_corner(canvas, corners[0], radius, theme.accent,
              places.beside ? Labelled::above : Labelled::around);
  for (const int i : {1, 2}) draw_corner(canvas, corners[i], radius, theme.green, Labelled::below);
}

void draw_plane(const Canvas& canvas, const Box& box, const CapTheorem& model) {
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {t::else_words, model.distance()};
  LineChart chart{{}, 10, 10, t::takes, t::percent_old};
  const Hue hues[] = {theme.orange, theme.teal, theme.purple, theme.blue};
  const auto add = [&](const SiteStudy& study, const Hue& hue) {
    const ImVec2 at{static_cast<float>(study.latency_ms), static_cast<float>(100 * study.stale)};
    chart.x_max = std::max(chart.x_max, 1.25f * at.x);
    chart.y_max = std::max(chart.y_max, 1.25f * at.y);
    for (Series& series : chart.series) {
      if (series.points[0].x != at.x || series.points[0].y != at.y) continue;
      append(series.label, {", ", study.pacelc()});
      return;
    }
    chart.series.push_back({"", {at}, hue, false, true, study.pacelc()});
  };
  for (std::size_t i = 0; i < modelled_systems.size(); ++i) {
    add(model.study_of(modelled_systems[i].rules), hues[i]);
  }
  draw_line_chart(canvas, box, chart);
}

constexpr float waits_shown = 2.5f;  // times the uncertainty

// The share of pairs of writes in the wrong order, by how long a writer waits.
std::vector<ImVec2> try_waits(float uncertainty) {
  distributed::Generator chance{1};
  return curve(0, waits_shown * uncertainty, 10,
               [&](double wait) { return 100 * misordered(uncertainty, wait, 2000, chance); });
}

void draw_commit_wait(const Canvas& canvas, const Box& box, const CapTheorem& model) {
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {fill(t::commit_wait_words, {{"time", ms_text(model.uncertainty_ms())}})};
  // Kept, since every frame asks.
  static float uncertainty = 0;
  static std::vector<ImVec2> tried;
  if (const auto now = static_cast<float>(model.uncertainty_ms()); now != uncertainty) {
    uncertainty = now;
    tried = try_waits(now);
  }
  const float most = waits_shown * uncertainty;
  const auto law = [&](double wait) { return 100 * misordered_by_law(uncertainty, wait); };
  draw_line_chart(canvas, box,
                  {{{t::predicted, curve(0, most, 40, law), theme.purple, true},
                    {t::pairs, tried, theme.orange, false, true}},
                   most,
                   60,
                   t::writer_waits,
                   t::wrong_order});
}

// Over the published distances.
std::vector<ImVec2> try_handovers(const ModelledSystem& system) {
  std::vector<ImVec2> points;
  for (const double round_trip : {81, 87, 145, 230, 310}) {
    const Time way = distributed::simulation::milliseconds(round_trip / 2);
    const Time waited = hand_over(system.rules, way).waited;
    points.push_back({static_cast<float>(way) / 1000, static_cast<float>(waited) / 1000});
  }
  return points;
}

void draw_handovers(const Canvas& canvas, const Box& box, const CapTheorem&) {
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {t::news_words};
  static const auto ap = try_handovers(modelled_systems[0]);
  static const auto cp = try_handovers(modelled_systems[1]);
  constexpr float farthest = 160;
  draw_line_chart(canvas, box,
                  {{{t::least, {{0, 0}, {farthest, farthest}}, theme.purple, true},
                    {"AP", ap, theme.orange, false, true},
                    {"CP", cp, theme.teal, false, true}},
                   farthest,
                   660,
                   t::between_sites,
                   t::write_and_read});
}

void tell_systems(const Canvas& canvas, const Box&, const CapTheorem& model) {
  Answer& answer = canvas.answer();
  answer = {{t::systems, t::systems_words}, {{{""}, {t::class_name}, {t::cut_off}}}};
  const auto add = [&](Text name, const SiteStudy& study) {
    answer.table.push_back({{name}, {study.pacelc()}, {CapTheorem::words_of(study.cut_off)}});
  };
  add(t::as_chosen, model.study());
  for (const ModelledSystem& system : modelled_systems) {
    add(system.names, model.study_of(system.rules));
  }
}

constexpr Question questions[] = {
    {"cuts", t::ask_cuts, "cut-kind,otherwise"},
    {"heal", t::ask_heal, "at-heal"},
    {"else", t::ask_else, "regions,steady", answer_by<draw_plane>, 220},
    {"systems", t::ask_systems, "cp-reads", answer_by<tell_systems>},
    {"news", t::ask_news, "", answer_by<draw_handovers>, 220},
    {"commit-wait", t::ask_commit_wait, "uncertainty", answer_by<draw_commit_wait>, 220}};

class CapTheoremView : public ViewOf<CapTheorem> {
  void draw(Canvas& canvas, const Box& area, const CapTheorem& model) override {
    const Places places = arrange(draw_news(canvas, area, model.news()));
    draw_sites(canvas, places, model);
    draw_triangle(canvas, places, model);
  }
};

}  // namespace

extern const Sim cap_theorem;
const Sim cap_theorem = sim_of<CapTheorem, CapTheoremView>({.id = "cap-theorem",
                                                            .title = cap_theorem_texts::title,
                                                            .texts = cap_theorem_texts::all_texts,
                                                            .step = 0.5,
                                                            .first = "write-a,read-b,cut",
                                                            .questions = questions});

}  // namespace microsims
