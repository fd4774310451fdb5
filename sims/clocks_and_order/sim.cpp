// The run in space and time: a lane for each node, writes and messages at their true instants, each with the
// stamp of the chosen clock, and at the right what each node has now. Under Experiments: what stamps are worth.

#include <algorithm>

#include "clocks/stamp_study.hpp"
#include "clocks_and_order/model.hpp"
#include "clocks_and_order/text_lists.hpp"
#include "random/generator.hpp"
#include "replication/commit_wait.hpp"
#include "stage/draw/charts.hpp"
#include "stage/draw/legend.hpp"
#include "stage/draw/shapes.hpp"
#include "stage/draw/space_time.hpp"
#include "stage/draw/view.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = clocks_and_order_texts;

namespace {

using distributed::replication::misordered, distributed::replication::misordered_by_law;
using distributed::simulation::milliseconds, distributed::simulation::seconds,
    distributed::simulation::to_milliseconds;
using Writes = ClocksAndOrder::Writes;
using Event = StampedEvents::Event;

constexpr float write_radius = 12, value_pitch = 2 * write_radius + 3;

SpaceTime lay_out(const Box& box, const ClocksAndOrder& model) {
  const float names = box.width < narrow_page ? 88 : 104;
  std::size_t most = 1;
  for (NodeId node = 0; node < ClocksAndOrder::nodes; ++node) {
    most = std::max(most, model.copies().values(node, model.stamp()).size());
  }
  const float values_width = std::max(52.f, 15 + value_pitch * static_cast<float>(most));
  SpaceTime view;
  view.plot = {box.x + names, box.y + 8, box.width - names - values_width, box.height - 8};
  view.lanes = {0, 1, 2};
  // The present stands at the right edge once the run is longer than the picture is wide.
  const auto span = std::max(7000ms, milliseconds_of(view.plot.width / 55));
  const Milliseconds to = std::max(span, model.now() + 300ms);
  view.time = {to - span - 600ms, to, view.plot.x, view.plot.width};
  return view;
}

// The lanes, and what happened on them.
struct Lanes {
  Canvas& canvas;
  const ClocksAndOrder& model;
  const SpaceTime view;
  const Theme& theme = canvas.theme();

  const Hue& hue_of(NodeId node) const {
    return node == 0 ? theme.blue : node == 1 ? theme.orange : theme.purple;
  }
  float y(NodeId node) const { return *view.y(static_cast<int>(node)); }
  float pitch() const { return view.plot.height / ClocksAndOrder::nodes; }
  ImVec2 place_of(std::size_t event) const {
    return {view.time.x(model.seen_at(event)), y(model.event(event).node)};
  }
  void draw_write(ImVec2 at, std::size_t write) const {
    const Hue& hue = hue_of(model.event(write).node);
    canvas.framed({at.x - write_radius, at.y - write_radius, 2 * write_radius, 2 * write_radius},
                  hue, 5);
    canvas.text(at, phrase({model.number(write)}), {TextSize::strong, hue.ink, Align::centre});
  }

  void draw_names(float left) const {
    const float room = view.plot.x - 4 - left;
    for (NodeId node = 0; node < ClocksAndOrder::nodes; ++node) {
      canvas.ink().AddLine({view.plot.x, y(node)}, {view.plot.right(), y(node)},
                           faded(theme.line, 0.6f), 1.5f);
      canvas.text({left, y(node) - 8}, node_name(static_cast<int>(node)),
                  {model.chosen() == node ? TextSize::strong : TextSize::body, hue_of(node).text,
                   Align::left, room});
      canvas.soft_text({left, y(node) + 10}, model.clock_words(node), Align::left, room);
    }
  }

  // How long each writer waits until its stamp is past everywhere; and writes of which the clock can tell
  // that neither knew of the other.
  void draw_judgement() const {
    const StampedEvents& events = model.copies().events();
    const Writes writes = events.writes();
    for (std::size_t i = 0; i < writes.size(); ++i) {
      const ImVec2 at = place_of(writes[i]);
      const Time wait = events.done(model.stamp(), writes[i]) - model.event(writes[i]).at;
      const float to =
          view.time.x(model.seen_at(writes[i]) + Microseconds{wait * ClocksAndOrder::slow_motion});
      if (wait > 0) canvas.rounded({at.x, at.y - 5, to - at.x, 10}, theme.gold.fill, 3);
      for (std::size_t j = 0; j < i && model.stamp() == Stamp::vector; ++j) {
        if (!model.told_apart(writes[j], writes[i])) continue;
        draw_dashes(canvas, way_between(place_of(writes[j]), write_radius, at, write_radius),
                    theme.green.text, 2);
      }
    }
  }

  void draw_events() const {
    const Writes gone = model.ever_gone(model.stamp());
    for (std::size_t i = 0; i < model.copies().events().events().size(); ++i) {
      const ImVec2 at = place_of(i);
      if (model.event(i).kind == Event::receive) canvas.disc(at, 4, theme.region, theme.text, 1.5f);
      if (model.event(i).kind == Event::write) draw_write(at, i);
      if (std::find(gone.begin(), gone.end(), i) != gone.end()) {
        draw_cross(canvas, {at.x + write_radius, at.y - write_radius}, 7, theme.red.text);
      }
    }
  }

  // Where stamps are too close, that of a write stays rather than that of an arrival, and then the latest.
  void draw_stamps() const {
    std::vector<Box> taken;
    for (const auto kind : {Event::write, Event::receive}) {
      for (std::size_t i = model.copies().events().events().size(); i-- > 0;) {
        if (model.event(i).kind != kind) continue;
        const std::string stamp = model.stamp_text(i);
        const float width = canvas.text_width(stamp, TextSize::small) + 4;
        const auto [x, lane] = place_of(i);
        const Box box{std::max(x - width / 2, view.plot.x - 8), lane + write_radius + 2, width, 14};
        const auto meets = [&box](const Box& other) {
          return other.y == box.y && other.x < box.right() + 2 && box.x < other.right() + 2;
        };
        if (stamp.empty() || x < view.plot.x || box.right() > view.plot.right() ||
            std::any_of(taken.begin(), taken.end(), meets)) {
          continue;
        }
        taken.push_back(box);
        canvas.rounded(box, theme.region, 3);
        canvas.text(
            box.centre(), stamp,
            {TextSize::small, kind == Event::write ? theme.text : theme.text_soft, Align::centre});
      }
    }
  }

  void draw_values(float right) const {
    constexpr float height = 2 * write_radius + 10;
    const float left = view.plot.right() + 6, middle = (left + right) / 2;
    canvas.soft_text({middle, y(0) - height / 2 - 9}, texts::has_now, Align::centre);
    for (NodeId node = 0; node < ClocksAndOrder::nodes; ++node) {
      const Writes values = model.copies().values(node, model.stamp());
      canvas.framed({left, y(node) - height / 2, right - left, height}, theme.card, theme.card_edge,
                    6);
      float x = middle - value_pitch * (static_cast<float>(values.size()) - 1) / 2;
      for (const std::size_t value : values) {
        draw_write({x, y(node)}, value);
        x += value_pitch;
      }
    }
  }

  void draw_key(const Box& box) const {
    if (model.copies().events().events().empty()) return;
    const auto stamp = static_cast<int>(model.stamp());
    const Sign signs[] = {Sign::outline, Sign::outline, Sign::dashes, Sign::outline, Sign::square};
    const Hue* hues[] = {&theme.plain, &theme.plain, &theme.green, &theme.plain, &theme.gold};
    std::vector<LegendEntry> entries{
        {Sign::square, theme.blue, texts::key_write},
        {signs[stamp], *hues[stamp], texts::key_stamps[stamp], texts::short_stamps[stamp]}};
    if (!model.ever_gone(model.stamp()).empty())
      entries.push_back({Sign::cross, theme.red, texts::key_lost, texts::key_lost_short});
    draw_legend(canvas, box, entries);
  }
};

void tell_stamps(const Canvas& canvas, const Box&, const ClocksAndOrder& model) {
  auto& [lines, table] = canvas.answer();
  lines = {texts::study_words};
  table = {{{""}}};
  for (const Text head : texts::study_columns) table[0].push_back({head});
  const auto bad_share = [](double share) {
    return Cell{percent_text(share, 0), share > 0 ? Tone::bad : Tone::plain};
  };
  constexpr const char* bytes[] = {"8", "8", "24", "8", "16"};
  for (std::size_t stamp = 0; stamp < std::size(bytes); ++stamp) {
    const distributed::StampStudy study = model.studies()[stamp];
    const Writes lost = model.ever_gone(static_cast<Stamp>(stamp));
    table.push_back({{texts::stamp_heads[stamp]},
                     bad_share(study.reversed),
                     {percent_text(study.told, 0)},
                     bad_share(study.lost),
                     {phrase({lost.size()}), lost.empty() ? Tone::plain : Tone::bad},
                     {bytes[stamp]}});
  }
}

void draw_gap_chart(const Canvas& canvas, const Box& box, const ClocksAndOrder& model) {
  const int skew = std::max(model.skew(), 10);
  distributed::Generator chance{1};
  const auto law = [&](double gap) { return 100 * misordered_by_law(skew / 2.0, gap); };
  const auto run = [&](double gap) { return 100 * misordered(skew / 2.0, gap, 2000, chance); };
  const auto longest = static_cast<float>(skew) * 1.2f;
  const auto series = law_beside_run(canvas.theme(), texts::by_law, curve(0, longest, 60, law),
                                     texts::simulated, curve(0, longest, 12, run));
  canvas.answer().lines = {fill(texts::gap_words, {{"time", ms_text(skew)}})};
  draw_line_chart(canvas, box, {series, longest, 50, texts::gap_x, texts::gap_y});
}

void draw_wait_chart(const Canvas& canvas, const Box& box, const ClocksAndOrder&) {
  const auto error = [](double at) {
    return to_milliseconds(distributed::BoundedClock{}.uncertainty(seconds(at)));
  };
  const auto wait = [&](double at) { return 2 * error(at); };
  const std::vector<Series> series{
      {texts::wait_error, curve(0, 90, 180, error), canvas.theme().purple},
      {texts::wait_wait, curve(0, 90, 180, wait), canvas.theme().gold}};
  canvas.answer().lines = {texts::wait_words};
  draw_line_chart(canvas, box, {series, 90, 15, texts::wait_x, texts::wait_y});
}

constexpr Question questions[] = {{"messages", texts::ask_messages, "tell,to,send"},
                                  {"stamps", texts::ask_stamps, "", answer_by<tell_stamps>},
                                  {"gap", texts::ask_gap, "skew", answer_by<draw_gap_chart>, 220},
                                  {"wait", texts::ask_wait, "", answer_by<draw_wait_chart>, 220}};

class ClocksAndOrderView : public ViewOf<ClocksAndOrder> {
  void draw(Canvas& canvas, const Box& area, const ClocksAndOrder& model) override {
    const Theme& theme = canvas.theme();
    const Box inner =
        draw_news(canvas, area, model.news()).middle(widest_row, area.width < narrow_page ? 8 : 12);
    const Box key{inner.x, inner.bottom() - 24, inner.width, 22};
    const Lanes lanes{canvas, model,
                      lay_out({inner.x, inner.y, inner.width, key.y - inner.y - 3}, model)};
    const Box& plot = lanes.view.plot;
    lanes.draw_names(inner.x);
    canvas.ink().PushClipRect({plot.x - 8, inner.y}, {plot.right(), key.y}, true);
    const float now = lanes.view.time.x(model.now());
    canvas.ink().AddLine({now, plot.y}, {now, plot.bottom()}, faded(theme.accent.fill, 0.5f), 1.5f);
    draw_message_lines(canvas, lanes.view, {model, model.record(), model.now(), model.now()});
    take_lanes(lanes);
    lanes.draw_judgement();
    lanes.draw_events();
    lanes.draw_stamps();
    canvas.ink().PopClipRect();
    lanes.draw_values(inner.right());
    lanes.draw_key(key);
  }

  // A click on a lane writes there; a drag to another one sends a message.
  void take_lanes(const Lanes& lanes) {
    Canvas& canvas = lanes.canvas;
    int held = nobody, under = nobody;
    const auto command = [&](int node, const char* button) {
      if (static_cast<int>(lanes.model.chosen()) != node) canvas.set("node", phrase({node + 1}));
      canvas.press(button);
    };
    for (int node = 0; node < static_cast<int>(ClocksAndOrder::nodes); ++node) {
      const Box& plot = lanes.view.plot;
      const Box lane{plot.x, plot.y + lanes.pitch() * static_cast<float>(node), plot.width,
                     lanes.pitch()};
      if (lane.contains(canvas.pointer())) under = node;
      const Touch touch = canvas.touch(phrase({"lane ", node}), lane);
      if (touch.held) held = node;
      if (touch.hovered && !touch.held) {
        canvas.tooltip(canvas.invitation(fill(texts::click_to_write, {{"node", node_name(node)}})));
      }
      if (touch.clicked) command(node, "write");
    }
    if (held == nobody && from_ != nobody && under != nobody && under != from_) {
      canvas.set("to", phrase({under + 1}));
      command(from_, "send");
    }
    from_ = held;
    if (held == nobody || under == held) return;
    const float x = lanes.view.time.x(lanes.model.now());
    draw_arrow(canvas, Way{{x, *lanes.view.y(held)}, canvas.pointer()}, lanes.theme.accent.fill);
  }

  int from_ = nobody;  // the lane on which a drag began
};

}  // namespace

extern const Sim clocks_and_order;
const Sim clocks_and_order =
    sim_of<ClocksAndOrder, ClocksAndOrderView>({.id = "clocks-and-order",
                                                .title = clocks_and_order_texts::title,
                                                .texts = clocks_and_order_texts::all_texts,
                                                .step = 0.4,
                                                .first = "node,write,stamp,reset",
                                                .questions = questions});

}  // namespace microsims
