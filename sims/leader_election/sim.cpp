// The nodes in a ring, with their patience, their terms as colours and the messages between them; beside
// them their logs. Under Experiments: Ongaro's experiment, Bully's price by the node that notices, and what
// Raft promises.

#include <algorithm>
#include <cmath>
#include <utility>

#include "leader_election/model.hpp"
#include "leader_election/texts.hpp"
#include "stage/draw/charts.hpp"
#include "stage/draw/facts.hpp"
#include "stage/draw/legend.hpp"
#include "stage/draw/log_rows.hpp"
#include "stage/draw/palette.hpp"
#include "stage/draw/space_time.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = leader_election_texts;

namespace {

using Role = Electorate::Role;

constexpr float around = 6;  // from a node to the ring of its patience
constexpr float key_height = 22, caption_pitch = 15;

Hue hue_of(const Theme& theme, std::uint32_t allegiance) {
  return allegiance > 0 ? node_hue(theme, allegiance) : theme.plain;
}

// The room for words at each side of the ring: for one line, for two, or none. Crown, colour and
// ballots say most of it, too.
float caption_width(const Box& box, NodeId nodes) {
  return box.width >= 560 ? 90 : box.width >= (nodes > 5 ? 380 : 270) ? 50 : 0;
}

ClusterPicture arrange(const Canvas& canvas, const Box& box, const LeaderElection& model) {
  const Electorate& nodes = model.nodes();
  ClusterPicture picture;
  const float radius =
      std::clamp(std::min(box.width, box.height) / (nodes.size() > 5 ? 13 : 11.5f), 14.f, 22.f);
  const float above = 2.1f * radius, below = radius + around + 6;  // with a crown, and with ballots
  // An odd number of nodes has none at the very bottom, and may reach further down instead.
  const float lowest =
      nodes.size() % 2 ? std::cos(3.1415927f / static_cast<float>(nodes.size())) : 1;
  const float high = (box.height - above - below) / (1 + lowest);
  const float wide =
      std::min(box.width / 2 - below - caption_width(box, nodes.size()), 1.7f * high);
  const float round = std::min(high, 1.2f * wide);
  const ImVec2 middle{box.centre().x, box.y + above + round + (high - round) * (1 + lowest) / 2};
  for (NodeId node = 0; node < nodes.size(); ++node) {
    const float angle = 6.2831853f * static_cast<float>(node) / static_cast<float>(nodes.size());
    const bool up = nodes.up(node);
    DrawnNode stand;
    stand.centre = {middle.x + wide * std::sin(angle), middle.y - round * std::cos(angle)};
    stand.radius = radius;
    stand.hue = hue_of(canvas.theme(), nodes.allegiance(node));
    stand.label = number_text(node + 1);
    stand.crown = nodes.role(node) == Role::leader;
    stand.crown_side = {0, -1.6f};
    stand.down = !up;
    stand.control = node_id(static_cast<int>(node));
    stand.tip = fill(texts::node_tip, {{"node", node_name(static_cast<int>(node))},
                                       {"role", model.role_words(node)}}) +
                (up ? texts::click_to_stop : texts::click_to_start_again);
    picture.nodes.push_back(stand);
  }
  return picture;
}

// What it is, outside the ring, where no link runs.
void draw_caption(const Canvas& canvas, const Box& ring, const DrawnNode& stand,
                  std::string_view words, float width) {
  const bool left = stand.centre.x < ring.centre().x - 1;
  const float x = stand.centre.x + (stand.radius + around + 6) * (left ? -1.f : 1.f);
  const auto lines = canvas.broken(words, width, TextSize::small);
  float y = stand.centre.y - caption_pitch * (static_cast<float>(lines.size()) - 1) / 2;
  // Above and below, links leave to both sides.
  if (std::abs(stand.centre.x - ring.centre().x) <= 1)
    y += stand.centre.y < ring.centre().y ? -9.f : 7.f;
  for (const std::string_view line : lines) {
    canvas.text({x, y}, line,
                {TextSize::small, stand.down ? canvas.theme().red.text : canvas.theme().text,
                 left ? Align::right : Align::left});
    y += caption_pitch;
  }
}

// As many as a candidate needs; those that it has are filled.
void draw_ballots(const Canvas& canvas, const DrawnNode& stand, std::size_t votes, NodeId nodes) {
  const Theme& theme = canvas.theme();
  const std::size_t needed = distributed::election::majority_of(nodes);
  for (std::size_t i = 0; i < needed; ++i) {
    const float off = 12 * (static_cast<float>(i) - static_cast<float>(needed - 1) / 2);
    canvas.disc({stand.centre.x + off, stand.centre.y + stand.radius + around}, 5,
                i < votes ? theme.green.fill : theme.card, theme.green.text, 1.5f);
  }
}

Bow way_of_link(const ClusterPicture& picture, int link) {
  const auto [a, b] = LeaderElection::link(link);
  return way_of(picture, static_cast<int>(a), static_cast<int>(b));
}

void draw_links(const Canvas& canvas, const ClusterPicture& picture, const LeaderElection& model) {
  const Theme& theme = canvas.theme();
  for (int link = 1; link <= model.links(); ++link) {
    const Bow way = way_of_link(picture, link);
    if (!model.is_cut(link)) {
      draw_line(canvas, way, faded(theme.line, 0.6f), 1.25f);
      continue;
    }
    draw_dashes(canvas, Way{way.from, way.to}, theme.red.text, 1.25f, 5);
    draw_cross(canvas, way.at(0.5f), 5, theme.red.text);
  }
}

// After nodes and messages: the link that is nearest to the pointer can be clicked, and the one that
// the controls are about is where the keyboard finds them.
void take_link(Canvas& canvas, const ClusterPicture& picture, const LeaderElection& model) {
  const Value chosen = model.controls().find("link")->value();
  const Bow chosen_way = way_of_link(picture, static_cast<int>(*std::get_if<double>(&chosen)));
  const auto around_it = [&chosen_way](float part) {
    const ImVec2 at = chosen_way.at(part);
    return Box{at.x - 12, at.y - 12, 24, 24};
  };
  canvas.place("link", around_it(0.35f));
  canvas.place("cut-link", around_it(0.65f));
  const ImVec2 at = canvas.pointer();
  int nearest = 0;
  float least = 9;
  for (int link = 1; link <= model.links(); ++link) {
    const Bow way = way_of_link(picture, link);
    const float away = distance(at, way.from, way.to);
    if (away >= least) continue;
    least = away;
    nearest = link;
  }
  if (nearest == 0) return;
  const std::string name = fill(texts::link, {{"link", model.link_words(nearest)}});
  const Touch touch = canvas.touch(name, {at.x - 1, at.y - 1, 2, 2});
  const bool cut = model.is_cut(nearest);
  if (touch.hovered) {
    draw_line(canvas, way_of_link(picture, nearest), canvas.theme().text, 2.5f);
    if (!canvas.rests_after_click())
      canvas.tooltip(name + (cut ? texts::click_to_mend : texts::click_to_cut));
  }
  if (!touch.clicked) return;
  canvas.set("link", double(nearest));
  canvas.set("cut-link", !cut);
}

void draw_nodes(Canvas& canvas, const Box& box, const LeaderElection& model) {
  const Electorate& nodes = model.nodes();
  const ClusterPicture picture = arrange(canvas, box, model);
  const float words = caption_width(box, nodes.size());
  draw_links(canvas, picture, model);
  draw_messages(canvas, picture, model);
  for (NodeId node = 0; node < nodes.size(); ++node) {
    const DrawnNode& stand = picture.nodes[node];
    const auto waited = static_cast<float>(nodes.waited(node));
    if (waited > 0) draw_patience(canvas, stand.centre, stand.radius + around, waited);
    if (words > 0) draw_caption(canvas, box, stand, model.role_words(node), words);
  }
  draw_nodes(canvas, picture, model);
  for (NodeId node = 0; node < nodes.size(); ++node) {
    const std::size_t votes = model.votes(node);
    if (votes > 0) draw_ballots(canvas, picture.nodes[node], votes, nodes.size());
  }
  take_link(canvas, picture, model);
}

// Their latest entries, and in `key` the signs that are among them.
void draw_logs(const Canvas& canvas, const Box& box, NodeId columns, const Box& key,
               const LeaderElection& model) {
  constexpr float gap = 3, names = 18;
  const Theme& theme = canvas.theme();
  const auto& raft = model.nodes().raft();
  const NodeId count = model.nodes().size(), rows = (count + columns - 1) / columns;
  const float pitch = std::min((box.height - key_height) / static_cast<float>(rows), 34.f);
  const float column = box.width / static_cast<float>(columns);
  const float width = column < 200 ? 24.f : 28.f, height = std::min(pitch - 3, 24.f);
  const auto cells = static_cast<std::size_t>((column - names) / (width + gap));
  std::size_t longest = 0;
  for (NodeId node = 0; node < count; ++node) longest = std::max(longest, raft.log(node).size());
  const std::size_t first = longest > cells ? longest - cells : 0;
  const float top = box.centre().y + key_height / 2 - pitch * static_cast<float>(rows) / 2;
  canvas.soft_text({box.x, top - key_height / 2},
                   box.width < 240 ? texts::log_key_short : texts::log_key);
  bool open = false, doomed = false;
  for (NodeId node = 0; node < count; ++node) {
    const float x = box.x + column * static_cast<float>(node / rows);
    const float y = top + pitch * (static_cast<float>(node % rows) + 0.5f);
    canvas.text({x + 5, y}, number_text(node + 1),
                {.size = TextSize::strong, .align = Align::centre});
    const auto& log = raft.log(node);
    for (std::size_t entry = first; entry < log.size(); ++entry) {
      LogCell cell{model.is_doomed(node, entry)      ? LogCell::lost
                   : model.is_committed(node, entry) ? LogCell::applied
                                                     : LogCell::received,
                   log[entry].write ? number_text(log[entry].write)
                                    : fill(texts::term_begins, {{"term", log[entry].term}})};
      cell.hue = hue_of(theme, log[entry].term);
      open |= cell.state == LogCell::received;
      doomed |= cell.state == LogCell::lost;
      const float place = x + names + static_cast<float>(entry - first) * (width + gap);
      draw_log_cell(canvas, {place, y - height / 2, width, height}, cell);
    }
  }
  std::vector<LegendEntry> signs{{Sign::square, hue_of(theme, 1), texts::key_committed}};
  if (open) signs.push_back({Sign::outline, hue_of(theme, 1), texts::key_not_yet});
  if (doomed) signs.push_back({Sign::cross, theme.red, texts::key_never});
  if (open || doomed) draw_legend(canvas, key, signs);
}

// What was published are points: what lies between them is not known here.
void draw_failover(const Canvas& canvas, const Box& box, const LeaderElection& model) {
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {model.explored()};
  const auto published = distributed::election::published_failover(model.experiment_down());
  LineChart chart{{},
                  static_cast<float>(published.points.back().ms),
                  100,
                  texts::x_after_crash,
                  texts::y_share};
  if (const auto& measured = model.experiment()) {
    const auto share = [&](double ms) { return 100 * measured->within(ms); };
    chart.series.push_back({texts::series_here, curve(0, chart.x_max, 150, share), theme.orange});
  }
  Text name = texts::series_published;
  for (const auto& [ms, within] : published.points) {
    const ImVec2 point{static_cast<float>(ms), static_cast<float>(100 * within)};
    chart.series.push_back({std::exchange(name, ""), {point}, theme.purple, false, true});
  }
  draw_line_chart(canvas, box, chart);
}

void draw_price(const Canvas& canvas, const Box& box, const LeaderElection& model) {
  const Theme& theme = canvas.theme();
  const NodeId nodes = model.nodes().size();
  canvas.answer().lines = {texts::price_words};
  if (!model.is_raft()) {
    canvas.answer().table =
        table_of({texts::messages_of_election, model.price(), texts::measured, texts::predicted});
  }
  BarChart chart;
  chart.y_name = texts::price_y;
  chart.x_name = texts::price_x;
  for (NodeId node = 0; node + 1 < nodes; ++node) {
    chart.bars.push_back({number_text(node + 1),
                          double(distributed::election::bully_price(nodes, node)), theme.gold});
  }
  draw_bar_chart(canvas, box, chart);
}

void tell_promises(const Canvas& canvas, const Box&, const LeaderElection& model) {
  if (!model.is_raft()) {
    canvas.answer().lines = {texts::promises_of_raft_only};
    return;
  }
  canvas.answer() = {{fill(texts::promises_checked, {{"steps", model.nodes().raft().events()}})},
                     table_of({texts::five_promises, model.promises(), texts::so_far})};
}

constexpr Question questions[] = {
    {"situations", texts::ask_situations,
     "split-vote,stale-candidate,flapping-node,pre-vote,go-on"},
    {"cuts", texts::ask_cuts, "two-sides,three-sides,link,cut-link,heal"},
    {"failover", texts::ask_failover, "crashes,second-down", answer_by<draw_failover>, 220},
    {"price", texts::ask_price, "", answer_by<draw_price>, 220},
    {"promises", texts::ask_promises, "", answer_by<tell_promises>}};

class LeaderElectionView : public ViewOf<LeaderElection> {
  void draw(Canvas& canvas, const Box& area, const LeaderElection& model) override {
    const bool narrow = area.width < narrow_page;
    const Box rest = draw_news(canvas, area, model.news()).middle(widest_row, narrow ? 8 : 12);
    Box ring{rest.x, rest.y + 3, rest.width, rest.height - 6};
    if (model.is_raft()) {
      Box key{ring.x, ring.bottom() - key_height, ring.width, key_height};
      const float stacked = key_height + 24 * static_cast<float>((model.nodes().size() + 1) / 2);
      // A phone has the logs below the ring, as long as that leaves it room.
      if (narrow && key.y - ring.y - stacked >= 175) {
        ring.height -= key_height + stacked;
        draw_logs(canvas, {ring.x + 4, ring.bottom() + 4, ring.width - 4, stacked}, 2, key, model);
      } else {
        const float width = narrow ? 0.38f * ring.width : std::max(244.f, 0.33f * ring.width);
        const Box logs{ring.right() - width, ring.y, width, key.y - ring.y};
        ring.width -= width + 8;
        if (narrow) ring.height -= key_height;
        draw_logs(canvas, logs, 1, narrow ? key : Box{logs.x, key.y, width, key_height}, model);
      }
    }
    draw_nodes(canvas, ring, model);
  }
};

}  // namespace

extern const Sim leader_election;
const Sim leader_election =
    sim_of<LeaderElection, LeaderElectionView>({.id = "leader-election",
                                                .title = leader_election_texts::title,
                                                .texts = leader_election_texts::all_texts,
                                                .step = 0.5,
                                                .first = "crash-leader,restart,reset",
                                                .questions = questions});

}  // namespace microsims
