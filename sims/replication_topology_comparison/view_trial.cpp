// A panel during a trial: the requests and copies on their wires, and the result under the nodes.

#include "replication_topology_comparison/trial_words.hpp"
#include "replication_topology_comparison/view_figure_panel.hpp"

namespace microsims::topology_scene {
namespace {

namespace texts = replication_topology_comparison_texts;
using namespace cast;
using distributed::replication::DatabaseMessageKind;

// The bars keep their scale when a switch or a node changes, so that runs can be compared.
constexpr Time longest_local_write = distributed::simulation::milliseconds(80);
constexpr Time longest_remote_write = distributed::simulation::milliseconds(200);

class TrialPanel : FigurePanel {
 public:
  using FigurePanel::FigurePanel;

  void draw() {
    has_regions_ = setup_.kind == TrialKind::geography;
    const Box title = draw_selectable_frame(title_with_quorum(TrialSetup::quorum));
    seat_nodes(ceiling_under(title), floor());
    draw_clients(title);
    draw_wires();
    for (const NodeId node : World::all) draw_tested_node(node);
    draw_envelopes();
    setup_.includes(topology_) ? draw_result() : draw_description();
  }

 private:
  void draw_clients(const Box& title) {
    switch (setup_.kind) {
      case TrialKind::latency:
        draw_lone_client(title, texts::client.view(),
                         fill(texts::badge_w, {{"w", TrialSetup::quorum}}));
        break;
      case TrialKind::reads:
        draw_lone_client(
            title, fill(texts::read_count, {{"count", TrialSetup::reads}}),
            fill(texts::badge_r, {{"r", setup_.allows_stale_reads() ? 1 : TrialSetup::quorum}}));
        break;
      case TrialKind::conflicts:
        seat_two_clients(title);
        for (const std::size_t client : {0U, 1U}) draw_client_deposit(client);
        break;
      case TrialKind::geography:
        draw_cities(title);
        break;
    }
  }

  void draw_cities(const Box& title) {
    const Point north{box_.center().x, title.bottom() + 0.6f * em_};
    const Point strait = between(seats_[1], seats_[3], 0.5f);
    const Point bend{north.x, between(seats_[0], strait, 0.35f).y};
    const Route ocean{north, bend, strait, strait + (strait - bend).unit() * (0.7f * radius_)};
    board_.line(ocean.rounded(2 * em_),
                mixed(board_.theme().board, board_.hue(Color::read).fill, 0.28f), 0.9f * em_);

    const Box shore = box_around(north + Point{0, 0.5f * em_});
    const Side home = setup_.is_ben_in_new_york() ? Side::left : Side::right;
    // A narrow panel has room for one word on each shore, and "Ben" would read as part of the other.
    const Text home_city = setup_.is_ben_in_new_york() ? texts::new_york_short : texts::tokyo;
    const std::string name =
        board_.fitting({board_.pick(texts::ben, home_city), texts::ben}, box_.width / 2 - em_);
    const Box ben =
        draw_tag(board_, beside(shore, home, board_.pick(0.5f, 0.2f)), name, Color::down);
    outlets_[1] = Point{ben.bottom_middle()} + Point{0, 0.2f * em_};
    for (const Side side : {Side::left, Side::right}) {
      if (side == home && board_.pick(false, true)) continue;
      const Box neighbor = side == home ? ben : shore.inset_by(-0.5f * em_);
      const bool is_west = side == Side::left;
      const float room = is_west ? neighbor.x - box_.x : box_.right() - neighbor.right();
      const Text city = is_west ? texts::new_york : texts::tokyo;
      draw_note(board_, beside(neighbor, side, 0.15f),
                board_.fitting({city, is_west ? texts::new_york_short : city, ""},
                               room - 0.25f * em_, {.is_bold = false}));
    }
  }

  Route route_of(const TrialHop& hop) const {
    const NodeId from = hop.flight.from;
    const NodeId to = hop.flight.to;
    if (from >= Clusters::client) return client_route(from - Clusters::client, to);
    if (to >= Clusters::client) return client_route(to - Clusters::client, from).reversed();
    return node_route(from, to);
  }

  // Equal amounts have one color: Ann's deposit, Ben's, or both.
  Color color_for(const TrialHop& hop) const {
    if (setup_.kind == TrialKind::reads) return Color::read;
    for (const std::size_t client : {0U, 1U}) {
      if (hop.dollars == Clusters::amounts[client])
        return setup_.is_timed() ? Color::write : client_colors[client];
    }
    return Color::good;
  }

  // A leaderless write also goes to the nodes that the client doesn't wait for.
  bool is_spare(const TrialHop& hop) const {
    return hop.kind == DatabaseMessageKind::write && !leads(hop.flight.to) &&
           !run_.acknowledged_by[hop.flight.from - Clusters::client][hop.flight.to];
  }

  void draw_wires() const {
    for (const NodeId node : World::all) {
      const auto leader = run_.leader_of[node];
      if (leader && leader != node && setup_.kind != TrialKind::reads)
        draw_arrow(node_route(*leader, node), Color::idle, true);
    }
    for (const TrialHop& hop : run_.hops) {
      if (is_spare(hop) && setup_.is_timed())
        board_.line(route_of(hop), board_.theme().rail, 0.12f * em_);
    }
    for (const TrialHop& hop : run_.hops) {
      const bool is_reply = hop.dollars == 0 && hop.kind != DatabaseMessageKind::read;
      if (hop.flight.sent_at > now_ || is_reply || is_spare(hop)) continue;
      Route route = route_of(hop);
      // Each of two leaders draws the half with its own arrowhead.
      if (run_.has_conflict && hop.kind == DatabaseMessageKind::data && leads(hop.flight.to))
        route = {route.at(0.5f), route.at(1)};
      draw_arrow(route, color_for(hop), true);
    }
  }

  void draw_tested_node(NodeId node) const {
    Server server = server_for(node);
    server.value.clear();
    const std::int64_t balance = run_.balance(node, now_);
    if (setup_.kind == TrialKind::conflicts) server.value = dollars_text(balance);
    if (setup_.kind == TrialKind::reads)
      server.value = fill(texts::times_read, {{"count", run_.reads_served(node, now_)}});
    draw_node(node, server);
    if (setup_.is_timed() && balance > 0) draw_node_badge(node, Icon::check, Color::write);
  }

  void draw_envelopes() const {
    for (const TrialHop& hop : run_.hops) {
      // Thirty replies would hide the reads.
      if (!hop.is_in_flight(now_) || hop.kind == DatabaseMessageKind::reply) continue;
      const double share = board_.canvas().reduced_motion() ? 0.5 : hop.flight.progress(now_);
      draw_flying_envelope(board_, route_of(hop).at(static_cast<float>(share)), "", color_for(hop));
    }
  }

  // Draws the longest wording that the box has room for.
  void draw_words(const Box& box, const TwoWordings& words, Type type,
                  std::string_view last_resort = "") const {
    type.align = Align::left;
    type.width = box.width + 0.7f * plan_.margin;
    for (const std::string_view each :
         std::array<std::string_view, 3>{words.in_full, words.in_short, last_resort}) {
      const Point size = board_.measure(each, type);
      if (size.x > type.width || size.y > box.height + 0.3f * em_) continue;
      board_.text(inside(box, Side::above, 0, Flush::start), each, type);
      return;
    }
  }

  void draw_bar(const Box& track, float share, Color color) const {
    board_.box(track, track.height, {board_.theme().region});
    board_.box({track.x, track.y, std::max(track.height, share * track.width), track.height},
               track.height, {board_.hue(color).fill});
  }

  void draw_copied_mark(Point at) const {
    const Pen::Scope placed = board_.place(at, em_ / 20);
    board_.path("M0 -8L7 0L0 8L-7 0Z", {board_.theme().text, board_.theme().board, 1.5f});
  }

  // The bar is the client's wait, and the mark is the moment when every live node had the write.
  void draw_stopwatch(const Box& track, Box legend, const TwoWordings& copied) const {
    const auto share_of = [this](Time time) {
      return static_cast<float>(time) /
             static_cast<float>(has_regions_ ? longest_remote_write : longest_local_write);
    };
    draw_bar(track, share_of(std::min(now_, run_.answered_at)), Color::write);
    if (now_ < run_.copied_at) return;
    draw_copied_mark(between(track.left_middle(), track.right_middle(), share_of(run_.copied_at)));
    draw_copied_mark({legend.x + 0.3f * em_, legend.y + 0.62f * em_});
    cut_left(legend, 0.8f * em_);
    draw_words(legend, copied, {.is_bold = false});
  }

  void draw_result() const {
    const TrialResult result = result_of(trial_, topology_, now_);
    if (result.value.empty()) return;
    Box rest = foot();
    const float line = 0.265f * rest.height;
    const Box headline = cut_top(rest, line);
    const Box strip = cut_top(rest, 0.6f * line);
    const Box track = Box::around(strip.center(), strip.width, 0.45f * em_);
    if (result.tone != Tone::plain) {
      draw_tag(board_, inside(headline, Side::above, 0.15f, Flush::start),
               board_.fitting({result.headline.in_full, result.headline.in_short, result.value},
                              headline.width - 0.9f * em_),
               tone_color(result.tone));
    } else {
      draw_words(headline, result.headline, {}, result.value);
      if (setup_.is_timed()) {
        draw_stopwatch(track, cut_top(rest, line), result.copied);
      } else {
        const int most = run_.most_reads_served(now_);
        draw_bar(track, static_cast<float>(most) / TrialSetup::reads,
                 most == TrialSetup::reads ? Color::bad : Color::down);
      }
    }
    draw_words(rest, result.reason, {.color = board_.theme().text_soft, .is_bold = false});
  }

  const Trial& trial_ = *model_.trial();
  const TrialSetup& setup_ = trial_.setup;
  const TrialRun& run_ = trial_.of(topology_);
  Time now_ = clusters_.now();
};

}  // namespace

// The first frame doesn't need this, so noinline lets the module splitter load it later.
[[gnu::noinline]] void draw_trial_panel(Board& board, const ReplicationTopologyComparison& model,
                                        Topology topology, const PanelPlan& plan, const Box& all) {
  const TrialKind kind = model.trial()->setup.kind;
  const bool has_people = kind == TrialKind::conflicts || kind == TrialKind::geography;
  TrialPanel{board, model, topology, plan, all, has_people}.draw();
}

}  // namespace microsims::topology_scene
