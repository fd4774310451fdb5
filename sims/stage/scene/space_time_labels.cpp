#include "stage/scene/space_time_labels.hpp"

#include <algorithm>
#include <cmath>

#include "stage/diagrams/colors.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {
namespace {

constexpr float plot_label_height = 16;
constexpr int unusable = 1000;

// A place for a label. Its cost measures how much the label would hide there.
struct LabelSpot {
  Box box{};
  int cost = unusable;
};

struct ArrowLabel {
  const MessageLine* line;
  std::string words;
  const Hue* hue;
  bool has_contents;  // it says more than the legend does
};

class PlotLabeler {
 public:
  PlotLabeler(const Canvas& canvas, const SpaceTime& view) : canvas_(canvas), view_(view) {}

  void avoid(const MessageLine& line) {
    const float length = std::hypot(line.to.x - line.from.x, line.to.y - line.from.y);
    const int steps = 1 + static_cast<int>(length / 8);
    for (int step = 0; step <= steps; ++step)
      ink_.push_back(line.at(static_cast<float>(step) / static_cast<float>(steps)));
    tips_.push_back(line.at(line.progress));
  }

  // Labels one of the arrows that have these words, unless that is already done.
  void label_once(const ArrowLabel& label, const std::vector<ArrowLabel>& all) {
    if (is_drawn_near(label, view_.plot.width)) return;
    LabelSpot best;
    int tries = 6;
    for (const ArrowLabel& other : all) {
      if (other.words == label.words && tries-- > 0) consider_arrow(best, other);
    }
    if (best.cost < (label.has_contents ? unusable : 12)) draw(best, label.words, *label.hue);
  }

  void label_again(const ArrowLabel& label) {
    if (label.line->progress < 1 || is_drawn_near(label, 130)) return;
    LabelSpot best;
    consider_arrow(best, label);
    if (best.cost == 0) draw(best, label.words, *label.hue);
  }

  // Returns whether there was room.
  bool label_event(ImVec2 at, Text name, const Hue& hue) {
    const Box dot = Box::around(at, 6, 6);
    const float width = width_of(name);
    LabelSpot best;
    for (const float dy : {-14.f, 14.f}) {
      for (const float dx : {0.f, width / 2, -width / 2})
        consider(best, {at.x + dx, at.y + dy}, width, 0);
    }
    if (best.cost == unusable || !canvas_.is_free(dot)) return false;
    draw(best, name, hue);
    canvas_.disc(at, 5, hue.fill, canvas_.theme().region, 1.5f);
    canvas_.occupied_areas().push_back({dot, ""});
    return true;
  }

 private:
  float width_of(std::string_view words) const {
    return canvas_.text_width(words, TextSize::small_strong) + 6;
  }

  bool is_drawn_near(const ArrowLabel& label, float reach) const {
    const auto& areas = canvas_.occupied_areas();
    return std::any_of(areas.begin(), areas.end(), [&](const Canvas::OccupiedArea& area) {
      return area.words == label.words && view_.plot.contains(area.box.center()) &&
             std::abs(area.box.center().x - label.line->at(0.5f).x) < reach;
    });
  }

  // `penalty` is added to the cost if the label hides any line there.
  void consider(LabelSpot& best, ImVec2 center, float width, int penalty) const {
    const Box& plot = view_.plot;
    Box box = Box::around(center, width, plot_label_height);
    box.x = std::max(plot.x - 4, std::min(box.x, plot.right() - width));
    if (best.cost == 0 || box.y < plot.y - 10 || box.bottom() > plot.bottom() + 6 ||
        !canvas_.is_free({box.x - 5, box.y, width + 10, box.height}))
      return;
    int cost = 0;
    for (const ImVec2 point : ink_) cost += box.contains(point);
    if (cost > 0) cost += penalty;
    for (const ImVec2 tip : tips_) cost += 12 * box.inset_by(-4).contains(tip);
    // A label that touches a lane seems to be about that node.
    const Box padded = box.inset_by(view_.lane_spacing() > 40 ? -7.f : 0.f);
    for (const int lane : view_.lanes) cost += 4 * padded.contains({box.x, *view_.y(lane)});
    if (cost < best.cost) best = {box, cost};
  }

  // A label goes beside its line if that is clear, and otherwise on it, so as not to name another line.
  void consider_arrow(LabelSpot& best, const ArrowLabel& label) const {
    const MessageLine& line = *label.line;
    const float width = width_of(label.words);
    const float rise = std::max(1.f, std::abs(line.to.y - line.from.y));
    const float slant = (line.to.x - line.from.x) / rise * plot_label_height / 2;
    const float aside = width / 2 + std::min(slant, 50.f) + 3;
    // Four steps to a lane, starting in the middle of the line.
    const int steps = 4 * std::max(1, static_cast<int>(rise / view_.lane_spacing() + 0.5f));
    for (int step = 0; step < steps; ++step) {
      const float share =
          static_cast<float>((step + steps / 2) % steps) / static_cast<float>(steps);
      // A label farther along would suggest that the message got that far.
      const ImVec2 at = line.at(share * line.progress);
      consider(best, {at.x + aside, at.y}, width, 30);
      consider(best, {at.x - aside, at.y}, width, 30);
      consider(best, at, width, 0);
    }
  }

  void draw(const LabelSpot& spot, std::string_view words, const Hue& hue) const {
    if (spot.cost > 0) canvas_.rounded(spot.box, faded(canvas_.theme().region, 0.9f), 4);
    canvas_.text(spot.box.center(), words, {TextSize::small_strong, hue.text, Align::center});
  }

  const Canvas& canvas_;
  const SpaceTime& view_;
  std::vector<ImVec2> ink_;   // points along every line
  std::vector<ImVec2> tips_;  // arrowheads and crosses
};

void label_events(PlotLabeler& labeler, const Canvas& canvas, const Session& session,
                  const SpaceTime& view) {
  const Record& record = session.model().record();
  for (auto mark = record.marks().rbegin(); mark != record.marks().rend(); ++mark) {
    // An event just before the window's first move belongs to an exchange that isn't shown.
    if (mark->at < view.window.from || (mark->command && mark->at == view.window.from)) break;
    const auto y = view.y(mark->lane);
    const Text name = moment_name(session.sim(), *mark);
    if (!y || name.empty()) continue;
    const ImVec2 at{view.x(mark->at), *y};
    if (labeler.label_event(at, name, hue_of(canvas.theme(), mark->kind)) &&
        canvas.is_hovered(at, 9))
      canvas.tooltip(labeled(time_text(record, mark->at), mark->words));
  }
}

}  // namespace

void draw_plot_labels(const Canvas& canvas, const Session& session, const SpaceTime& view,
                      const std::vector<MessageLine>& lines,
                      const std::vector<MessageStyle>& styles) {
  PlotLabeler labeler{canvas, view};
  std::vector<ArrowLabel> labels;  // newest first, since those matter most
  for (auto line = lines.rbegin(); line != lines.rend(); ++line) {
    if (line->is_folded || line->message->sent > session.timeline().now()) continue;
    labeler.avoid(*line);
    const MessageStyle& style = style_of(styles, *line->message);
    std::string words = arrow_label_of(session, *line->message);
    const bool has_contents = !words.empty();
    if (!has_contents) words = style.label.view();
    if (!words.empty()) labels.push_back({&*line, std::move(words), &style.hue, has_contents});
  }
  for (const ArrowLabel& label : labels) {
    if (label.has_contents) labeler.label_once(label, labels);
  }
  label_events(labeler, canvas, session, view);
  for (const ArrowLabel& label : labels) {
    if (!label.has_contents) labeler.label_once(label, labels);
  }
  for (const ArrowLabel& label : labels) labeler.label_again(label);
}

}  // namespace microsims
