// The logs of all nodes below each other and the messages that fill them. Under Experiments: lag over
// time and by load, what crashes lose, and what one client may expect.

#include <algorithm>

#include "replication/lag_course.hpp"
#include "replication_lag/model.hpp"
#include "replication_lag/text_lists.hpp"
#include "stage/draw/charts.hpp"
#include "stage/draw/facts.hpp"
#include "stage/draw/legend.hpp"
#include "stage/draw/log_rows.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims {
namespace {

using namespace distributed::replication;
namespace texts = replication_lag_texts;

void dress(const Canvas& canvas, ClusterPicture& picture, const ReplicationLag& model) {
  const Theme& theme = canvas.theme();
  for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
    DrawnNode& stand = picture.nodes[node + 1];
    stand.hue = stand.crown ? theme.gold : theme.plain;
    stand.label = node == 0 ? "L" : number_text(node);
    stand.down = !model.set().cluster().up(node);
    if (model.set().cut_off() == node) stand.badges.push_back({texts::cut, theme.red, {0, 1.1f}});
    stand.control = ReplicationLag::id(node);
    stand.tip = fill(stand.down ? texts::click_to_restart : texts::click_to_stop,
                     {{"node", model.name(node)}, {"lag", model.lag_words(node)}});
  }
  picture.bad = [&model](const Message& message) { return model.is_bad_answer(message); };
}

// Those of a leader that was replaced are still under way, on lines of their own.
void draw_old_ways(const Canvas& canvas, const ClusterPicture& picture,
                   const ReplicationLag& model) {
  const int leader = static_cast<int>(model.set().leader()) + 1;
  for (const Message& message : model.record().messages()) {
    const bool between_nodes = message.from > 0 && message.to > 0;
    if (!between_nodes || message.from == leader || message.to == leader) continue;
    if (place_of(message, model.now())) {
      draw_link(canvas, picture, message.from, message.to, {.dashed = true});
    }
  }
}

// The log goes from the leader to all; reads go where they are sent.
void draw_ways(const Canvas& canvas, const ClusterPicture& picture, const ReplicationLag& model) {
  const Theme& theme = canvas.theme();
  const NodeId leader = model.set().leader();
  draw_link(canvas, picture, 0, static_cast<int>(leader) + 1, {.arrow = true});
  for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
    if (node == leader) continue;
    const int lane = static_cast<int>(node) + 1;
    const bool cut = !model.set().cluster().network().connected(leader, node);
    draw_link(canvas, picture, static_cast<int>(leader) + 1, lane,
              {.colour = cut ? theme.red.text : 0, .dashed = cut, .arrow = !cut});
    if (model.read_from().value_or(node) != node) continue;
    draw_link(canvas, picture, 0, lane, {.colour = faded(theme.blue.text, 0.6f), .dashed = true});
    // Below its way: the leader is above it more often than not.
    const ImVec2 middle = way_of(picture, 0, lane).at(0.35f);
    canvas.text({middle.x, middle.y + 13}, model.read_from() ? texts::reads : "",
                {.size = TextSize::small, .colour = theme.blue.text, .align = Align::centre});
  }
}

// What a node that is down has cannot be read, and does not count: it is grey.
LogCell cell_of(const Theme& theme, const ReplicaSet& set, NodeId node, std::size_t entry) {
  const std::vector<LogEntry>& log = set.cluster().log(node);
  if (entry >= log.size()) return {};
  const WriteRecord& write = set.cluster().writes()[log[entry].write - 1];
  LogCell cell{LogCell::received, number_text(write.number)};
  cell.share = static_cast<float>(set.applied_share(node, entry));
  if (cell.share >= 1) cell.state = LogCell::applied;
  if (write.lost) cell.state = LogCell::lost;
  cell.marked = set.is_own(write.number);
  if (!set.cluster().up(node)) cell.hue = theme.plain;
  cell.ticked = node == set.leader() && write.acknowledged_at != distributed::simulation::never;
  return cell;
}

// The key names only what the logs show.
struct SignsInUse {
  bool received = false, lost = false, marked = false, ticked = false;

  LogCell note(LogCell cell) {
    received |= cell.state == LogCell::received;
    lost |= cell.state == LogCell::lost;
    marked |= cell.marked;
    ticked |= cell.ticked;
    return cell;
  }
};

void draw_log_key(const Canvas& canvas, const Box& box, const SignsInUse& signs) {
  const Theme& theme = canvas.theme();
  std::vector<LegendEntry> entries{
      {Sign::square, theme.teal, texts::key_applied, texts::key_applied_short}};
  if (signs.received) entries.push_back({Sign::outline, theme.teal, texts::key_received});
  if (signs.lost) entries.push_back({Sign::cross, theme.red, texts::key_lost});
  if (signs.ticked) {
    entries.push_back({Sign::tick, theme.green, texts::key_told, texts::key_told_short});
  }
  // A phone's line holds four.
  if (signs.marked && (entries.size() < 4 || box.width >= narrow_page)) {
    entries.push_back({Sign::line, theme.orange, texts::key_yours});
  }
  draw_legend(canvas, box, entries);
}

void draw_course(const Canvas& canvas, const Box& box, const ReplicationLag& model) {
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {texts::course_words};
  constexpr int steps = 120;
  const ReplicaSet& set = model.set();
  const Time from = std::max(set.origin(), set.now() - distributed::simulation::milliseconds(600));
  const auto length = static_cast<float>(std::max(1.0, model.ms(set.now()) - model.ms(from)));
  const Hue hues[] = {theme.red, theme.teal, theme.orange, theme.purple};
  LineChart chart{{}, length, 50, texts::course_x, texts::lag_y};
  for (NodeId node = ReplicationLag::nodes; node-- > 0;) {
    if (node == set.leader()) continue;
    const auto lags = lag_course(set.cluster(), node, from, set.now(), steps);
    const double most = *std::max_element(lags.begin(), lags.end());
    chart.y_max = std::max(chart.y_max, static_cast<float>(1100 * most));
    constexpr const char* names[] = {"L", "1", "2", "3"};
    chart.series.push_back({names[node], points_of(lags, 1000, 0, length / steps), hues[node]});
  }
  draw_line_chart(canvas, box, chart);
}

// An average has no meaning while the replicas fall further and further behind.
std::string averages_of(const ReplicationLag& model, std::initializer_list<const char*> ids) {
  return model.study().steady ? facts_in_words(pick(model.averages(), ids)) : texts::overload;
}

void draw_lag_by_load(const Canvas& canvas, const Box& box, const ReplicationLag& model) {
  const Theme& theme = canvas.theme();
  canvas.answer().lines = {averages_of(model, {"meanLag"})};
  const auto load = model.set().settings().load();
  const auto law = [&](double percent) {
    return 1000 * distributed::mean_lag({percent / 100 * load.apply_rate, load.apply_rate});
  };
  Series measured{texts::load_measured, {}, theme.orange, false, true};
  for (const auto& [share, lag] : model.study().lags) {
    measured.points.push_back({static_cast<float>(100 * share), static_cast<float>(1000 * lag)});
  }
  LineChart chart{{}, 100, static_cast<float>(12 * law(0)), texts::load_x, texts::lag_y};
  chart.series.push_back({texts::load_law, curve(0, 95, 60, law), theme.purple, true});
  chart.series.push_back(std::move(measured));
  const double used = 100 * utilisation(load);
  if (used < 95) chart.series.push_back({"", curve(used, used, 1, law), theme.red, false, true});
  draw_line_chart(canvas, box, chart);
}

void draw_losses(const Canvas& canvas, const Box& box, const ReplicationLag& model) {
  const Theme& theme = canvas.theme();
  const LagStudy& study = model.study();
  canvas.answer().lines = {facts_in_words(pick(model.averages(), {"meanLoss"}))};
  BarChart chart;
  chart.law_name = texts::losses_law;
  chart.y_name = texts::losses_y;
  chart.x_name = texts::losses_x;
  for (std::size_t lost = 0; lost < study.losses.size(); ++lost) {
    chart.bars.push_back({number_text(double(lost)), 100 * study.losses[lost], theme.red, false,
                          100 * study.loss_laws[lost]});
  }
  draw_bar_chart(canvas, box, chart);
}

void tell_remedies(const Canvas& canvas, const Box&, const ReplicationLag& model) {
  auto& [lines, table] = canvas.answer();
  lines = {texts::remedies_title, averages_of(model, {"missed", "wait"})};
  if (!model.study().steady) return;
  table = {{{""}}};
  for (const Text head : texts::remedy_heads) table[0].push_back({head});
  const auto bad_share = [](double share) {
    return Cell{percent_text(share), share > 0 ? Tone::bad : Tone::plain};
  };
  for (std::size_t remedy = 0; remedy < std::size(texts::remedy_rows); ++remedy) {
    const SessionTrial& trial = model.study().trials[remedy];
    table.push_back({{texts::remedy_rows[remedy]},
                     bad_share(trial.missed),
                     bad_share(trial.backwards),
                     {percent_text(trial.at_leader)},
                     {number_text(1000 * trial.mean_wait, 1)}});
  }
}

void tell_waits(const Canvas& canvas, const Box&, const ReplicationLag& model) {
  canvas.answer() = {{model.losses()}, table_of({"", model.facts()})};
}

constexpr Question questions[] = {
    {"course", texts::ask_course, "others-write,burst,long-transaction", answer_by<draw_course>,
     220},
    {"load", texts::ask_load, "rate,apply", answer_by<draw_lag_by_load>, 220},
    {"losses", texts::ask_losses, "link,far-replica,cut-leader", answer_by<draw_losses>, 220},
    {"waits", texts::ask_waits, "acks,ack-timeout", answer_by<tell_waits>},
    {"remedies", texts::ask_remedies, "remedy,read-after", answer_by<tell_remedies>}};

class ReplicationLagView : public ViewOf<ReplicationLag> {
  void draw(Canvas& canvas, const Box& area, const ReplicationLag& model) override {
    const Theme& theme = canvas.theme();
    const Box inner = draw_news(canvas, area, model.news()).middle(widest_row, 12);
    const Box key{area.x + 2, inner.bottom() - 22, area.width - 4, 20};
    const Box field{inner.x, inner.y + 4, inner.width, key.y - inner.y - 4};
    const LogRows rows(field, ReplicationLag::nodes, model.set().longest_log());
    ClusterPicture picture;
    rows.arrange(canvas, picture, texts::you, theme.blue, static_cast<int>(model.set().leader()));
    dress(canvas, picture, model);
    draw_ways(canvas, picture, model);
    draw_old_ways(canvas, picture, model);
    SignsInUse signs;
    for (NodeId node = 0; node < ReplicationLag::nodes; ++node) {
      const bool leads = node == model.set().leader();
      const bool behind = model.set().cluster().unseen(node) > 0;
      const auto noted_cell = [&](std::size_t entry) {
        return signs.note(cell_of(theme, model.set(), node, entry));
      };
      rows.draw(canvas, static_cast<int>(node),
                {model.name(node), leads ? model.leader_words() : model.lag_words(node),
                 behind ? theme.red.text : theme.text_soft},
                [&noted_cell](std::size_t entry) { return noted_cell(entry); });
    }
    draw_messages(canvas, picture, model);
    draw_nodes(canvas, picture, model);
    draw_log_key(canvas, key, signs);
  }
};

}  // namespace

extern const Sim replication_lag;
const Sim replication_lag =
    sim_of<ReplicationLag, ReplicationLagView>({.id = "replication-lag",
                                                .title = replication_lag_texts::title,
                                                .texts = replication_lag_texts::all_texts,
                                                .step = 0.5,
                                                .first = "write,read,crash-leader",
                                                .questions = questions});

}  // namespace microsims
