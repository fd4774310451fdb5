// The space-time diagram. Events get a column each, in real-time order, instead of a position on a
// linear axis, because a receive, a write and a send can all happen at the same instant.

#include <algorithm>
#include <cmath>

#include "clocks_and_order/text_lists.hpp"
#include "clocks_and_order/view.hpp"

namespace microsims {

namespace texts = clocks_and_order_texts;

namespace {

using Event = StampedEvents::Event;

// The shortest scenes give up the time axis to keep the lanes apart.
float axis_height(const Box& box) {
  return box.height >= 140 ? 20 : 0;
}

struct Column {
  Time at;
  float start, width;  // in units of one send or receive column
  std::size_t cause;   // the event itself, or for arrivals the event that sent them
  bool is_arrival;
  float x = 0;
  bool is_visible = true;
};

class EventDiagram {
 public:
  EventDiagram(Canvas& canvas, const Box& box, const ClocksAndOrder& model)
      : canvas_(canvas),
        model_(model),
        box_(box),
        sizes_(canvas.region()),
        events_(model.copies().events().events()),
        transfers_(model.transfers()),
        lost_(model.ever_gone(model.stamp())),
        lanes_(is_cleo_a_bystander(canvas, model) ? 2 : 3),
        left_(box.x + sizes_.pick(104, 48, 38)),
        right_(box.right() - sizes_.pick(20, 14, 12)) {
    std::erase_if(transfers_, [&](const auto& transfer) { return transfer.to >= lanes_; });
    lay_out();
  }

  void draw() const {
    const Theme& theme = canvas_.theme();
    kit::draw_panel(canvas_, box_, {});
    if (axis_height(box_) > 0) is_logical() ? draw_receive_rule() : draw_axis();
    if (model_.stamp() == Stamp::bounded) draw_commit_waits();
    for (NodeId node = 0; node < lanes_; ++node) {
      const float y = y_of(node);
      canvas_.rounded({left_, y - 1, box_.right() - 6 - left_, 2}, theme.card_edge, 0);
      if (!sizes_.is_laptop()) {
        canvas_.text({box_.x + sizes_.pick(16, 10, 5), y}, model_.editor(node),
                     {sizes_.label_strong(), theme.text, Align::left});
        if (canvas_.has_cue("task") && y_of(1) - y_of(0) >= 76) {
          kit::draw_face(canvas_, {box_.x + 21, y + (node == 0 ? 23.f : -23.f)}, 13,
                         editor_mood(model_, node));
        }
        continue;
      }
      kit::draw_face(canvas_, {box_.x + 38, y - 8}, 24, editor_mood(model_, node));
      canvas_.text({box_.x + 38, y + 27}, model_.editor(node),
                   {sizes_.label_strong(), theme.text, Align::center});
      if (!is_logical()) draw_clock({box_.x + 82, y + 2}, node);
    }
    for (std::size_t i = 0; i < events_.size(); ++i) {
      const auto sent = events_[i].sent;
      if (!sent || !is_visible(i)) continue;
      kit::draw_link(canvas_, message_path(*sent, position(i)), {.has_arrow = true});
    }
    for (std::size_t i = 0; i < transfers_.size(); ++i)
      kit::draw_link(canvas_, transfer_path(i), {.is_dashed = true, .has_arrow = true});
    draw_causal_chain();
    for (const std::size_t write : model_.copies().events().writes()) {
      if (is_visible(write)) draw_write(write);
    }
    // The newest events go first, in case there isn't room for every timestamp.
    for (std::size_t i = events_.size(); i-- > 0;) {
      if (events_[i].kind != Event::write && is_visible(i)) draw_dot(i);
    }
    for (std::size_t i = 0; i < transfers_.size(); ++i) draw_transfer(i);
  }

 private:
  // Copies of one message that arrive together share a column.
  std::size_t add_column(Time at, std::size_t cause, bool is_arrival, float width) {
    float start = 0;
    if (!columns_.empty()) {
      const Column& last = columns_.back();
      if (is_arrival && last.is_arrival && last.cause == cause && last.at == at)
        return columns_.size() - 1;
      start = last.start + last.width;
      // In a task, a message should look slower than a save.
      const bool is_long_wait = at - last.at >= distributed::simulation::milliseconds(50);
      if (is_long_wait && !is_logical() && canvas_.has_cue("task")) start += 1.2f;
    }
    columns_.push_back({at, start, width, cause, is_arrival});
    return columns_.size() - 1;
  }

  // When the columns no longer fit, the oldest ones scroll off to the left.
  void lay_out() {
    const float write_width = sizes_.pick(1.5f, 1.6f, 2),
                arrival_width = sizes_.pick(1.4f, 1.3f, 1.2f);
    for (std::size_t i = 0; i < events_.size(); ++i) {
      const Event& event = events_[i];
      const float width = event.kind == Event::write ? write_width : event.sent ? arrival_width : 1;
      event_columns_.push_back(
          add_column(event.at, event.sent.value_or(i), event.sent.has_value(), width));
    }
    for (const auto& transfer : transfers_)
      transfer_columns_.push_back(
          add_column(transfer.arrives_at, transfer.send, true, arrival_width));
    if (columns_.empty()) return;
    const float room = right_ - left_, end = columns_.back().start + columns_.back().width;
    const float capacity = room / sizes_.pick(50, 38, 23);
    float first = 0;
    for (const Column& column : columns_) {
      first = column.start;
      if (end - first <= capacity) break;
    }
    const float two_writes = 2 * (write_width + 1 + arrival_width);
    const float span = std::max(end - first, std::min(two_writes, capacity));
    unit_ = room / span;
    for (Column& column : columns_) {
      column.is_visible = column.start >= first;
      if (!column.is_visible) continue;
      const float share = (column.start + column.width / 2 - first) / span;
      column.x = left_ + room * canvas_.tween(phrase({column.is_arrival ? "arrival " : "event ",
                                                      column.cause, " ", column.at}),
                                              share);
    }
  }

  float y_of(NodeId node) const { return lane_y(canvas_, box_, node, lanes_); }

  bool is_logical() const {
    return model_.stamp() == Stamp::lamport || model_.stamp() == Stamp::vector;
  }

  bool is_visible(std::size_t event) const {
    return events_[event].node < lanes_ && columns_[event_columns_[event]].is_visible;
  }

  // A clock face whose long hand is past 12 by as much as the node's clock is fast.
  void draw_clock(ImVec2 at, NodeId node) const {
    const Theme& theme = canvas_.theme();
    const auto ahead =
        static_cast<float>(distributed::simulation::to_milliseconds(model_.offset(node)));
    const ImU32 color = ahead > 0 ? theme.red.text : theme.text_soft;
    const float angle = ahead / 45;
    canvas_.disc(at, 15, theme.card, color, 2);
    draw_line(canvas_, LineSegment{at, {at.x - 7, at.y}}, color, 2);
    draw_line(canvas_, LineSegment{at, {at.x + 11 * std::sin(angle), at.y - 11 * std::cos(angle)}},
              color, 2);
  }

  ImVec2 position(std::size_t event) const {
    return {is_visible(event) ? columns_[event_columns_[event]].x : left_,
            y_of(events_[event].node)};
  }

  // A message between Ana and Cleo bends to cross Ben's line between two columns, so that it never
  // seems to pass through one of his events.
  kit::Path message_path(std::size_t send, ImVec2 to) const {
    const ImVec2 from = position(send);
    kit::Path path = path_between(from, 0, to, 6);
    if ((from.y - y_of(1)) * (to.y - y_of(1)) >= 0) return path;
    const float middle = (from.x + to.x) / 2;
    float shift = unit_ * 2;
    for (const Column& column : columns_) {
      const float to_edge = column.x + unit_ * column.width / 2 - middle;
      if (column.is_visible && std::abs(to_edge) < std::abs(shift)) shift = to_edge;
    }
    // The middle of a cubic curve moves three quarters as far as its handles.
    path.from_handle.x += shift * 4 / 3;
    path.to_handle.x += shift * 4 / 3;
    return path;
  }

  kit::Path transfer_path(std::size_t i) const {
    const Column& column = columns_[transfer_columns_[i]];
    return message_path(transfers_[i].send,
                        {column.is_visible ? column.x : left_, y_of(transfers_[i].to)});
  }

  ImVec2 footer_start() const {
    return {box_.x + sizes_.pick(16, 10, 5),
            box_.bottom() - axis_height(box_) / 2 - sizes_.pick(6, 2, 1)};
  }

  // Each instant gets a band that spans all of its columns.
  void draw_axis() const {
    const float y = footer_start().y;
    canvas_.muted_text(footer_start(),
                       sizes_.is_laptop() ? texts::real_time : texts::real_time_short);
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const Column* column = &columns_[i];
      if (!column->is_visible) continue;
      const std::string label = model_.clock_text(column->at);
      while (i + 1 < columns_.size() && model_.clock_text(columns_[i + 1].at) == label) ++i;
      const float middle = (column->x + columns_[i].x) / 2;
      const float width = canvas_.text_width(label, TextSize::small);
      const float x = std::min(middle, box_.right() - width / 2 - 4);
      if (!canvas_.is_free(Box::around({x, y}, width + 8, 12))) continue;
      canvas_.rounded({column->x - 2, y_of(0), columns_[i].x - column->x + 4, y - 9 - y_of(0)},
                      mixed(canvas_.theme().card, canvas_.theme().card_edge, 0.3f), 0);
      canvas_.muted_text({x, y}, label, Align::center);
    }
  }

  // The rule appears with the first arrival, because the story asks the user to predict it.
  void draw_receive_rule() const {
    if (std::none_of(events_.begin(), events_.end(), [](const Event& e) { return e.sent; })) return;
    canvas_.text(footer_start(),
                 model_.stamp() == Stamp::lamport ? texts::receive_lamport
                 : sizes_.is_phone()              ? texts::receive_vector_short
                                                  : texts::receive_vector,
                 {sizes_.label(), canvas_.theme().text_soft, Align::left, box_.width - 20});
  }

  // A band from each write through the last event that happens before its commit wait ends.
  void draw_commit_waits() const {
    const ImU32 color = faded(canvas_.theme().gold.fill, 0.35f);
    const float height = sizes_.pick(16, 12, 10);
    for (const std::size_t write : model_.copies().events().writes()) {
      const Time done = model_.copies().events().done(Stamp::bounded, write);
      const auto [x, y] = position(write);
      float end = x;
      for (const Column& column : columns_) {
        if (column.is_visible && column.at <= done)
          end = std::max(end, std::min(right_, column.x + unit_ * column.width / 2));
      }
      if (end > x) canvas_.rounded({x, y - height / 2, end - x, height}, color, height / 2);
    }
  }

  // Traces the events and messages through which the last write knew about the one before it.
  void draw_causal_chain() const {
    const StampedEvents& history = model_.copies().events();
    const auto writes = history.writes();
    if (writes.size() < 2) return;
    const std::size_t cause = writes[writes.size() - 2];
    std::size_t end = writes.back();
    if (!history.happened_before(cause, end)) return;
    const Hue& hue = canvas_.theme().teal;
    while (is_visible(end)) {
      std::size_t start = cause;
      while (events_[start].node != events_[end].node ||
             (start != cause && !history.happened_before(cause, start)))
        ++start;
      kit::draw_link(canvas_, kit::straight(position(start), position(end)), {.hue = hue});
      const auto sent = events_[start].sent;
      if (!sent || !is_visible(start)) return;
      kit::draw_link(canvas_, message_path(*sent, position(start)),
                     {.hue = hue, .has_arrow = true});
      end = *sent;
    }
  }

  // Draws a timestamp next to its event if there is room, over any lines that pass behind it.
  void draw_timestamp(std::size_t event, float distance, TextSize size, ImU32 color) const {
    std::string text = model_.timestamp(event);
    // While there is room, say which of the two times in milliseconds is the timestamp.
    if (model_.stamp() == Stamp::wall && model_.copies().events().writes().size() <= 2)
      text = fill(texts::stamped, {{"stamp", text}});
    ImVec2 at = position(event);
    at.y += events_[event].node == 0 ? -distance : distance;
    const Box label =
        Box::around(at, canvas_.text_width(text, size) + 2, canvas_.line_height(size));
    if (!canvas_.is_free(label) || label.right() > box_.right() - 2) return;
    canvas_.rounded(label, canvas_.theme().card, 3);
    highlight_leading_entry(canvas_, model_, event, {label.x + 1, at.y}, size);
    canvas_.text(at, text, {size, color, Align::center});
  }

  void explain(std::size_t event, const Box& box) const {
    constexpr Text tips[] = {texts::tip_write, texts::tip_send, texts::tip_receive};
    if (canvas_.is_hovered(box))
      canvas_.tooltip(fill(
          tips[events_[event].kind],
          {{"stamp", model_.timestamp(event)}, {"time", model_.clock_text(events_[event].at)}}));
  }

  void draw_write(std::size_t write) const {
    kit::Pill pill = write_pill(canvas_.theme(), model_, write, lost_);
    pill.size = sizes_.is_laptop() ? TextSize::strong : TextSize::small_strong;
    const Box box = kit::draw_pill(canvas_, position(write), pill);
    const TextSize size = pill.size;
    draw_timestamp(write, (box.height + canvas_.line_height(size)) / 2 + sizes_.pick(3, 2, 1), size,
                   pill.is_struck ? canvas_.theme().red.text : canvas_.theme().text);
    explain(write, box);
  }

  // Sends and receives are labeled only for the clocks that count them.
  void draw_dot(std::size_t event) const {
    const Theme& theme = canvas_.theme();
    canvas_.disc(position(event), sizes_.pick(5, 4, 3.5f), theme.text_soft);
    if (is_logical())
      draw_timestamp(event, sizes_.pick(18, 15, 13), sizes_.label(), theme.text_soft);
    // A hybrid timestamp is so wide that it only fits on the other side of the line from a write's.
    if (model_.stamp() == Stamp::hybrid)
      draw_timestamp(event, -sizes_.pick(26, 21, 20), sizes_.label(), theme.text);
    explain(event, Box::around(position(event), 20, 20));
  }

  // Each message has its own path, so it needs its own call to draw_messages().
  void draw_transfer(std::size_t i) const {
    const auto& transfer = transfers_[i];
    const Event& before = events_[transfer.send - 1];
    const bool follows_write =
        before.kind == Event::write && before.node == events_[transfer.send].node;
    kit::draw_messages(
        canvas_, model_,
        {.path = [&](int, int) { return transfer_path(i); },
         .label = [&](const Message&) -> std::string {
           if (sizes_.is_phone()) return {};
           return follows_write ? model_.headline(transfer.send - 1) : texts::message_value;
         },
         .shown = [&](const Message& message) { return message.number == transfer.number; }});
  }

  Canvas& canvas_;
  const ClocksAndOrder& model_;
  Box box_;
  kit::Sizes sizes_;
  const std::vector<Event>& events_;
  std::vector<ClocksAndOrder::Transfer> transfers_;
  ClocksAndOrder::Writes lost_;
  NodeId lanes_;
  float left_, right_;
  float unit_ = 0;  // the width of a send or receive column, in pixels
  std::vector<Column> columns_;
  std::vector<std::size_t> event_columns_, transfer_columns_;
};

}  // namespace

bool is_cleo_a_bystander(const Canvas& canvas, const ClocksAndOrder& model) {
  if (canvas.has_cue("three-editors")) return false;
  constexpr NodeId cleo = 2;
  const auto& events = model.copies().events().events();
  std::vector<bool> is_drawn(events.size());  // by send: whether it goes to Ana or Ben
  for (const auto& transfer : model.transfers()) {
    if (transfer.to != cleo) is_drawn[transfer.send] = true;
  }
  for (const Event& event : events) {
    if (event.node == cleo && !event.sent) return false;
    if (event.node != cleo && event.sent) is_drawn[*event.sent] = true;
  }
  for (std::size_t i = 0; i < events.size(); ++i) {
    if (events[i].kind == Event::send && !is_drawn[i]) return false;
  }
  return model.chosen() != cleo;
}

// The lanes are in the order of a vector's entries.
float lane_y(const Canvas& canvas, const Box& box, NodeId node, NodeId lanes) {
  const kit::Sizes sizes{canvas.region()};
  const float top = box.y + sizes.pick(lanes == 2 ? 64 : 54, 33, 30);
  const float bottom = box.bottom() - axis_height(box) - sizes.pick(lanes == 2 ? 64 : 54, 34, 31);
  return std::round(top +
                    (bottom - top) * static_cast<float>(node) / static_cast<float>(lanes - 1));
}

void draw_event_diagram(Canvas& canvas, const Box& box, const ClocksAndOrder& model) {
  EventDiagram{canvas, box, model}.draw();
}

}  // namespace microsims
