// A panel during a trial: its drawing, one result and one reason.

#include "replication_topology_comparison/narrator/trial_words.hpp"
#include "replication_topology_comparison/view/figure_panel.hpp"
#include "stage/model/words.hpp"

namespace microsims::topology_scene {

namespace texts = replication_topology_comparison_texts;
using namespace cast;
using topology_sim::TwoWordings;

// The bars keep their scale when a switch changes, unless a wait is longer than this.
constexpr Time usual_local_write = distributed::simulation::milliseconds(60);
constexpr Time usual_remote_write = distributed::simulation::milliseconds(200);

class TrialPanel : FigurePanel {
 public:
  using FigurePanel::FigurePanel;

  void draw() {
    has_regions_ = trial_.kind == TrialKind::geography;
    const Box title = draw_selectable_frame(title_with_quorum(model_.rules().w));
    seat_nodes(ceiling_under(title), floor());
    draw_clients(title);
    if (trial_.kind == TrialKind::reads) {
      draw_read_wires();
    } else {
      draw_copy_wires(trial_.is_timed());
      draw_write_wires();
    }
    for (const NodeId node : World::all) draw_tested_node(node);
    draw_messages();
    draw_waiting_copies();
    draw_result();
  }

 private:
  void draw_clients(const Box& title) {
    const Rules& rules = clusters_.rules();
    switch (trial_.kind) {
      case TrialKind::latency:
        draw_lone_client(
            title,
            trial_.is_drill() ? deposit_text(Clusters::amounts[0]) : std::string{texts::client},
            fill(texts::badge_w, {{"w", rules.w}}));
        break;
      case TrialKind::reads:
        draw_lone_client(title, fill(texts::read_count, {{"count", Clusters::reads}}),
                         fill(texts::badge_r, {{"r", rules.allows_stale_reads ? 1 : rules.r}}));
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

  // Ben's tag stands in for the name of his own city.
  void draw_cities(const Box& title) {
    const Point north{box_.center().x, title.bottom() + 0.6f * em_};
    const Point strait = between(seats_[1], seats_[3], 0.5f);
    const Point bend{north.x, between(seats_[0], strait, 0.35f).y};
    const Route ocean{north, bend, strait, strait + (strait - bend).unit() * (0.7f * radius_)};
    board_.line(ocean.rounded(2 * em_),
                mixed(board_.theme().board, board_.hue(Color::read).fill, 0.28f), 0.9f * em_);

    const Box shore = box_around(north + Point{0, 0.5f * em_});
    const bool is_in_tokyo = clusters_.world().site == World::Site::tokyo;
    const float room = box_.width / 2 - 1.3f * em_;
    const Text home = is_in_tokyo ? texts::tokyo : texts::new_york_short;
    const Box ben = draw_tag(
        board_, beside(shore, is_in_tokyo ? Side::right : Side::left, board_.pick(0.5f, 0.2f)),
        board_.fitting({fill(texts::ben_in, {{"city", home}}), home}, room), Color::down);
    outlets_[1] = Point{ben.bottom_middle()} + Point{0, 0.2f * em_};
    const Type quiet{.color = board_.theme().text_soft, .is_bold = false};
    const std::string abroad =
        is_in_tokyo ? board_.fitting({texts::new_york, texts::new_york_short, ""}, room, quiet)
                    : board_.fitting({texts::tokyo, ""}, room, quiet);
    const Anchor far_shore = beside(shore, is_in_tokyo ? Side::left : Side::right, 0.7f);
    if (board_.canvas().is_free(
            board_.to_canvas(board_.box_at(far_shore, board_.measure(abroad, quiet)))))
      board_.text(far_shore, abroad, quiet);
  }

  void draw_read_wires() const {
    for (const NodeId node : World::all) {
      if (clusters_.reads_served(topology_, node) > 0)
        draw_arrow(client_route(0, node), Color::read, clusters_.up(node));
    }
  }

  void draw_tested_node(NodeId node) const {
    Server server = server_for(node);
    // A tick says who has the write. After a second write, it takes balances.
    const bool shows_ticks = trial_.is_timed() && database_.writes().size() == 1;
    if (shows_ticks) server.value.clear();
    if (trial_.kind == TrialKind::reads)
      server.value = fill(texts::times_read, {{"count", clusters_.reads_served(topology_, node)}});
    draw_node(node, server);
    if (trial_.kind == TrialKind::reads && has_small_tokens()) draw_read_count(node);
    if (shows_ticks && has_first_write(node)) draw_node_badge(node, Icon::check, Color::write);
  }

  void draw_read_count(NodeId node) const {
    const int count = clusters_.reads_served(topology_, node);
    if (count == 0) return;
    const std::string digits = number_text(count);
    const float width = board_.measure(digits).x + 0.45f * em_;
    const Point at =
        seats_[node] + Point{outer_side(node) * (0.45f * radius_ + width / 2), 0.7f * radius_};
    const Box badge = Box::around(at, width, 1.05f * em_);
    const Pen::Scope piece = board_.piece(badge, Color::read);
    board_.box(badge, badge.height, {board_.hue(Color::read).fill, board_.theme().region, 1.2f});
    board_.text(at, digits, {.color = board_.hue(Color::read).ink});
  }

  // Anti-entropy isn't drawn, so the peers that it updates get no tick.
  bool has_first_write(NodeId node) const {
    if (topology_ == Topology::leaderless && !database_.acked(node)) return false;
    return clusters_.up(node) && database_.version(node) > 0 && !ledger_.is_unanswered();
  }

  // In a drill, they stay where they are until their leader crashes.
  void draw_waiting_copies() const {
    for (const NodeId node : World::all) {
      const std::optional<NodeId> source = clusters_.copy_waits_at(topology_, node);
      if (!source || database_.version(*source) == 0) continue;
      constexpr float scale = 0.7f;  // so that four fit under one leader
      const Point at = node_route(*source, node).at(0.55f);
      const Pen::Scope smaller = board_.place(at * (1 - scale), scale);
      draw_flying_envelope(board_, at, "", Color::write);
    }
  }

  // Draws the longest wording that the box has room for.
  void draw_words(const Box& box, const TwoWordings& words, Type type) const {
    type.align = Align::left;
    type.width = box.width + 0.7f * plan_.margin;
    for (const std::string& each : {words.in_full, words.in_short}) {
      const Point size = board_.measure(each, type);
      if (size.x > type.width || size.y > box.height + 0.3f * em_) continue;
      board_.text(inside(box, Side::above, 0, Flush::start), each, type);
      return;
    }
  }

  // The client's wait, on a scale that all three panels share, or the busiest node's part of the reads.
  void draw_bar(const Box& track) const {
    const TrialResults& results = *model_.results(trial_.kind);
    const TrialResult& result = results[static_cast<std::size_t>(topology_)];
    float share = std::min(1.f, static_cast<float>(result.busiest) / Clusters::reads);
    Color color = Color::read;
    if (trial_.is_timed()) {
      Time longest = has_regions_ ? usual_remote_write : usual_local_write;
      for (const TrialResult& each : results) longest = std::max(longest, each.wait);
      share = static_cast<float>(result.wait) / static_cast<float>(longest);
      color = result.has_waited_for_failover ? Color::bad : Color::write;
    }
    board_.box(track, track.height, {board_.theme().region});
    board_.box({track.x, track.y, std::max(track.height, share * track.width), track.height},
               track.height, {board_.hue(color).fill});
  }

  void draw_result() const {
    const topology_sim::ResultWords words = topology_sim::result_words(model_, topology_);
    Box rest = foot();
    const bool shows_balances = trial_.kind == TrialKind::conflicts && has_small_tokens();
    if (shows_balances) draw_balances(cut_top(rest, 1.25f * em_).left_middle(), Align::left);
    if (words.headline.in_full.empty()) return;
    const Box headline = cut_top(rest, 1.2f * em_);
    const Box strip = cut_top(rest, 0.65f * em_);
    if (words.tone == Tone::plain) {
      draw_words(headline, words.headline, {});
      draw_bar(Box::around(strip.center(), strip.width, 0.45f * em_));
    } else {
      draw_tag(board_, inside(headline, Side::above, 0.1f, Flush::start),
               board_.fitting({words.headline.in_full, words.headline.in_short},
                              headline.width - 0.9f * em_),
               tone_color(words.tone));
    }
    draw_words(rest, words.reason, {.color = board_.theme().text_soft, .is_bold = false});
  }

  const Trial& trial_ = *model_.trial();
};

void draw_trial_panel(Board& board, const ReplicationTopologyComparison& model, Topology topology,
                      const PanelPlan& plan, const Box& all) {
  const bool is_race = model.trial()->kind == TrialKind::conflicts;
  TrialPanel{board, model, topology, plan, all, is_race}.draw();
}

}  // namespace microsims::topology_scene
