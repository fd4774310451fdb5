#include "retries_and_idempotency/view.hpp"

#include <algorithm>

#include "stage/diagrams/kit/kit.hpp"

namespace microsims::retries_sim {
namespace {

constexpr float note_height = 18;

const Hue& hue_of(const Theme& theme, Operation operation) {
  return operation == Operation::charge   ? theme.orange
         : operation == Operation::refund ? theme.blue
                                          : theme.purple;
}

struct Layout {
  bool is_narrow = false, is_large = false;
  Box database{};
  float client_x = 0, server_x = 0, stock_x = 0;  // the lifelines
  float header_y = 0, radius = 0;                 // the nodes above them
  float top = 0, bottom = 0;                      // the room for attempts
  float pitch = 0;                                // between attempts
  std::size_t first = 0;                          // the earliest attempt that fits

  float request_y(std::size_t attempt) const {
    return top + pitch * (static_cast<float>(attempt - first) + 0.45f);
  }
  float reply_y(std::size_t attempt) const {
    return request_y(attempt) + pitch * (is_large ? 0.44f : 0.48f);
  }
  TextSize label() const { return is_large ? TextSize::strong : TextSize::small_strong; }
};

Layout layout_for(const Canvas& canvas, const Box& area, const Retries& model) {
  const kit::Sizes sizes{area};
  const float margin = sizes.margin();
  Layout layout{.is_narrow = area.width < 700};
  layout.is_large = !layout.is_narrow && sizes.is_laptop();
  layout.radius = layout.is_large ? 30 : 20;
  layout.header_y = area.y + (layout.is_large ? 68.f : 28.f);
  layout.top = layout.header_y + layout.radius + (layout.is_large ? 8.f : 2.f);
  if (layout.is_narrow) {
    const float height = sizes.pick(108, 80, 76);
    layout.database = {area.x + margin, area.bottom() - height - 4, area.width - 2 * margin,
                       height};
    layout.server_x = area.right() - margin - 84;
    layout.bottom = layout.database.y - 4;
  } else {
    const float width = 0.27f * area.width, inset = sizes.pick(20, 8, 8);
    layout.database = {area.right() - margin - width, area.y + inset, width,
                       area.height - 2 * inset};
    layout.server_x = layout.database.x - sizes.pick(124, 100, 100);
    layout.bottom = layout.database.bottom();
  }
  layout.stock_x = area.x + (layout.is_large ? 70.f : margin + 18);
  const float alone_x = area.x + margin + (layout.is_large ? 90.f : 54.f);
  layout.client_x =
      area.x + canvas.tween("client", (model.item() == Item::none
                                           ? alone_x
                                           : (layout.stock_x + layout.server_x) / 2 + 4) -
                                          area.x);
  // A large scene keeps room for a callout under the last attempt.
  float room = layout.bottom - layout.top - (layout.is_large ? 56.f : 4.f);
  const std::size_t attempts = model.checkout().attempts().size();
  const auto slots_in = [attempts](float height) {
    return static_cast<std::size_t>(std::clamp(height / 44, 1.f, attempts > 3 ? 4.f : 3.f));
  };
  if (attempts > slots_in(room)) {
    // The first line says how many attempts don't fit.
    layout.top += note_height;
    room -= note_height;
  }
  const std::size_t slots = slots_in(room);
  layout.pitch = room / static_cast<float>(slots);
  layout.first = std::max(attempts, slots) - slots;
  return layout;
}

void draw_participants(Canvas& canvas, const Layout& layout, const Retries& model) {
  const Theme& theme = canvas.theme();
  const float y = layout.header_y, span = layout.server_x - layout.client_x;
  const auto draw_lifeline = [&](float x) {
    canvas.rounded({x - 1, y, 2, layout.bottom - y}, theme.track, 0);
  };
  draw_lifeline(layout.client_x);
  draw_lifeline(layout.server_x);
  if (!layout.is_narrow)
    kit::draw_link(canvas, kit::straight({layout.server_x, y}, {layout.database.x, y}));

  const auto status = model.status();
  kit::draw_client(
      canvas,
      Box::around({layout.client_x, y}, layout.is_large ? 160 : 92, layout.is_large ? 68 : 44),
      {.name = texts::client,
       .value = model.client_status(),
       .hue = !status                     ? Hue{}
              : status == Status::waiting ? theme.orange
              : status == Status::unknown ? theme.red
                                          : theme.green});
  const bool is_up = model.checkout().up(retries::payment_server);
  kit::draw_node(
      canvas, model,
      {.center = {layout.server_x, y},
       .radius = layout.radius,
       .hue = model.has_write(Write::Progress::running) ? theme.orange : Hue{},
       .value = texts::server_symbol,
       .caption = layout.is_narrow ? texts::payment_server_short : texts::payment_server,
       .caption_edge = layout.is_large    ? kit::Edge::above
                       : layout.is_narrow ? kit::Edge::right
                                          : kit::Edge::left,
       .is_down = !is_up,
       .click = {.control = "server", .tip = is_up ? texts::crash_tip : texts::restart_tip}});
  if (model.item() == Item::none) return;
  draw_lifeline(layout.stock_x);
  kit::draw_node(canvas, {.center = {layout.stock_x, y},
                          .radius = layout.radius,
                          .value = number_text(model.checkout().items_left()),
                          .detail = texts::left,
                          .caption = span < 118         ? Text{}
                                     : layout.is_narrow ? texts::stock_server_short
                                                        : texts::stock_server,
                          .caption_edge = layout.is_large ? kit::Edge::above : kit::Edge::right});
}

// The line that a message leaves behind, which gets its label once the message has ended. The label
// keeps `clearance` away from the start of the line.
void draw_trail(const Canvas& canvas, const Layout& layout, const LineSegment& line,
                const Message& message, const std::string& label, const Hue& hue,
                float clearance = 0) {
  const Theme& theme = canvas.theme();
  const ImU32 color = kit::stroke_color(theme, hue);
  const float length = std::abs(line.to.x - line.from.x);
  if (message.is_in_flight()) return draw_dashes(canvas, line, color, 1.5f, 4);
  const bool is_lost = message.fate != Delivery::arrived;
  // A message is lost either on the way, or at a server that is down.
  const float past_label =
      std::clamp((canvas.text_width(label, layout.label()) + 12) / length, 0.6f, 0.9f);
  const float end = !is_lost ? 1 : message.fate == Delivery::dropped ? past_label : 1 - 16 / length;
  const LineSegment covered{line.from, line.at(end)};
  if (is_lost) {
    draw_line(canvas, covered, color, 2);
    canvas.disc(covered.to, 8, theme.red.fill);
    draw_cross(canvas, {covered.to.x - 0.5f, covered.to.y - 0.5f}, 3, theme.red.ink);
  } else {
    draw_arrow(canvas, line, color, 2);
  }
  const float room = length - clearance,
              width = std::min(room, canvas.text_width(label, layout.label()));
  const float middle = std::max(end * length / 2 - (is_lost ? 3.f : 0.f), clearance + width / 2);
  const float x = line.at(middle / length).x;
  canvas.text({x, line.from.y - (layout.is_large ? 16.f : 11.f)}, label,
              {layout.label(), is_lost ? theme.red.text : hue.text, Align::center, room});
}

std::string request_label(const Canvas& canvas, const Layout& layout, const Retries& model,
                          const Attempt& attempt, float room) {
  constexpr Text requests[] = {texts::charge_amount, texts::reserve_item, texts::refund_amount};
  std::string label = fill(requests[static_cast<std::size_t>(attempt.operation)],
                           {{"price", Retries::dollars(Retries::price)}});
  bool is_extended = false;
  const auto extend_if_it_fits = [&](Text wording) {
    std::string longer = fill(wording, {{"request", label}, {"key", model.key(attempt.operation)}});
    if (canvas.text_width(longer, layout.label()) > room) return;
    label = std::move(longer);
    is_extended = true;
  };
  if (model.dedupe() != Dedupe::none) extend_if_it_fits(texts::with_key);
  if (attempt.number == 1) return label;
  extend_if_it_fits(texts::as_retry);
  // With no room for the key or the suffix, a retry would look like a first attempt.
  return is_extended ? label : std::string{texts::retry.view()};
}

// What the payment server did with an attempt, beside its lifeline.
void draw_server_notes(const Canvas& canvas, const Layout& layout, const Retries& model,
                       std::size_t index) {
  const Theme& theme = canvas.theme();
  const Attempt& attempt = model.checkout().attempts()[index];
  int writes = 0;
  bool has_crashed = false;
  for (const Write& write : model.checkout().writes()) {
    if (write.attempt != index) continue;
    writes += !write.is_rolled_back();
    has_crashed = has_crashed || write.progress == Write::Progress::interrupted;
  }
  const auto draw_note = [&](float y, kit::Pill pill) {
    pill.size = layout.label();
    pill.align = Align::left;
    kit::draw_pill(canvas, {layout.server_x + 10, y}, pill);
  };
  if (writes > 0 || has_crashed) {
    draw_note(layout.request_y(index),
              {.text = fill(
                   attempt.operation == Operation::refund ? texts::money_minus : texts::money_plus,
                   {{"amount", Retries::price * std::max(writes, 1)}}),
               .hue = writes > 0 ? hue_of(theme, attempt.operation) : Hue{},
               .look = kit::Look::tinted,
               .is_struck = writes == 0});
  } else if (attempt.was_replayed) {
    draw_note(layout.request_y(index), {texts::key_found_note, theme.green, kit::Look::tinted});
  }
  if (has_crashed) draw_note(layout.reply_y(index), {texts::crashed, theme.red, kit::Look::solid});
}

LineSegment request_line(const Layout& layout, const Attempt& attempt, float y) {
  const bool is_left = attempt.operation == Operation::reserve;
  return {{layout.client_x + (is_left ? -3.f : 3.f), y},
          {is_left ? layout.stock_x + 3 : layout.server_x - 3, y}};
}

void draw_attempt(const Canvas& canvas, const Layout& layout, const Retries& model,
                  std::size_t index) {
  const Theme& theme = canvas.theme();
  const Checkout& checkout = model.checkout();
  const Attempt& attempt = checkout.attempts()[index];
  const float top = layout.request_y(index), bottom = layout.reply_y(index);
  const LineSegment out = request_line(layout, attempt, top);
  // The client's timer runs down its lifeline, and ends at the timeout's label.
  const bool is_timing =
      index + 1 == checkout.attempts().size() && model.status() == Status::waiting;
  if (is_timing || attempt.has_timed_out) {
    const float share = std::min(1.f, static_cast<float>(checkout.now() - attempt.sent_at) /
                                          static_cast<float>(Checkout::timeout));
    canvas.rounded({layout.client_x - 2.5f, top - 2, 5, 5 + (bottom - top - 12) * share},
                   theme.text_soft, 2.5f);
    if (is_timing && layout.is_large) {
      const bool is_left = attempt.operation != Operation::reserve;
      const auto elapsed = (checkout.now() - attempt.sent_at) / 10'000 * 10;
      canvas.muted_text({layout.client_x + (is_left ? -10.f : 10.f), top + 8},
                        fill(texts::timer, {{"elapsed", static_cast<int>(elapsed)},
                                            {"limit", static_cast<int>(Checkout::timeout / 1000)}}),
                        is_left ? Align::right : Align::left);
    }
  }
  if (const Message* request = model.message(attempt.request)) {
    const bool is_lost = !request->is_in_flight() && request->fate != Delivery::arrived;
    // In a small scene, the previous attempt's timeout reaches down to this label.
    const bool follows_timeout = (!layout.is_large || layout.pitch < 70) && index > layout.first &&
                                 checkout.attempts()[index - 1].has_timed_out;
    const float clearance =
        follows_timeout ? canvas.text_width(texts::timeout, layout.label()) / 2 + 8 : 0;
    const Text loss =
        request->fate == Delivery::dropped ? texts::request_lost : texts::server_was_down;
    draw_trail(canvas, layout, out, *request,
               is_lost ? std::string{loss.view()}
                       : request_label(canvas, layout, model, attempt,
                                       std::abs(out.to.x - out.from.x) - clearance - 6),
               hue_of(theme, attempt.operation), clearance);
  }
  LineSegment back{{out.to.x, bottom}, {out.from.x, bottom}};
  if (attempt.has_timed_out) {
    const Box pill = kit::draw_pill(canvas, {layout.client_x, bottom},
                                    {.text = texts::timeout, .size = layout.label()});
    back.to.x = back.from.x < back.to.x ? pill.x - 2 : pill.right() + 2;
  }
  // If a duplicated request got several replies, prefer one that arrived.
  const Message* reply = nullptr;
  for (const retries::MessageId id : attempt.replies) {
    if (!reply || reply->fate != Delivery::arrived) reply = model.message(id);
  }
  if (reply) {
    const bool is_refusal =
        attempt.operation == Operation::reserve && model.item() == Item::sold_out;
    const Text label = reply->fate != Delivery::arrived ? texts::reply_lost
                       : is_refusal                     ? texts::sold_out
                                                        : texts::ok;
    draw_trail(canvas, layout, back, *reply, label, is_refusal ? theme.red : theme.green);
  }
  if (attempt.operation != Operation::reserve) draw_server_notes(canvas, layout, model, index);
}

std::string envelope_text(const Layout& layout, const Retries& model, std::size_t kind) {
  if (kind != static_cast<std::size_t>(retries::Message::Kind::charge))
    return model.message_kinds()[kind].label;
  const std::string price = Retries::dollars(Retries::price);
  return layout.server_x - layout.client_x < 240 ? price
                                                 : fill(texts::charge_amount, {{"price", price}});
}

// The message that waits for the learner, halfway along its line.
void draw_waiting(Canvas& canvas, const Layout& layout, const Retries& model, const kit::Path& line,
                  const std::string& text, const Hue& hue) {
  const ImVec2 at = line.at(0.5f);
  const Box envelope = kit::draw_waiting_message(canvas, model,
                                                 {.at = at,
                                                  .to = line.to,
                                                  .text = text,
                                                  .hue = hue,
                                                  .deliver = {{"deliver", {}}, texts::deliver},
                                                  .drop = {{"discard", {}}, texts::discard},
                                                  .width = layout.is_narrow ? 44.f : 56.f});
  if (!kit::can_touch(canvas, model, {"hold", {}})) return;
  const kit::Pill pill{.text = texts::hold_short, .size = layout.label(), .align = Align::right};
  const ImVec2 end{envelope.x - 8, at.y};
  kit::tap_target(canvas, model, kit::pill_bounds(canvas, end, pill), {{"hold", {}}, texts::hold});
  kit::draw_pill(canvas, end, pill);
}

void draw_paused_write(Canvas& canvas, const Layout& layout, const Retries& model) {
  if (!model.is_write_paused() || !kit::can_touch(canvas, model, {"deliver", {}})) return;
  const kit::Pill pill{.text = texts::finish, .size = layout.label(), .align = Align::right};
  const ImVec2 end{layout.server_x - 10, layout.reply_y(model.checkout().attempts().size() - 1)};
  kit::tap_target(canvas, model, kit::pill_bounds(canvas, end, pill),
                  {{"deliver", {}}, texts::finish});
  kit::draw_pill(canvas, end, pill);
}

// Draws the messages in flight that belong to an attempt, including the user's duplicates.
void draw_traffic(Canvas& canvas, const Layout& layout, const Retries& model, std::size_t index) {
  const Attempt& attempt = model.checkout().attempts()[index];
  const auto belongs = [&](const Message& message) {
    const Message* original = &message;
    while (original && original->copy_of) original = model.record().find(original->copy_of);
    const auto is_it = [&](retries::MessageId id) { return model.message(id) == original; };
    return is_it(attempt.request) ||
           std::any_of(attempt.replies.begin(), attempt.replies.end(), is_it);
  };
  const auto path = [&](int from, int /*to*/) {
    const bool is_request = from == retries::client;
    const kit::Path out =
        request_line(layout, attempt, is_request ? layout.request_y(index) : layout.reply_y(index));
    return is_request ? out : out.back();
  };
  const auto label = [&](const Message& message) -> std::string {
    if (message.from != retries::client || layout.is_narrow)
      return model.message_kinds()[message.kind].label;
    return request_label(canvas, layout, model, attempt, (layout.server_x - layout.client_x) / 2);
  };
  const Message* waiting =
      model.waiting_message() ? model.message(model.waiting_message()) : nullptr;
  const auto shown = [&](const Message& message) {
    return message.is_in_flight() && belongs(message) && &message != waiting;
  };
  const auto progress = [&](const Message& message, float share) {
    return model.share_by_hand(message).value_or(share);
  };
  // The envelope comes first so that the other messages steer around it.
  if (waiting && belongs(*waiting)) {
    const Theme& theme = canvas.theme();
    const bool is_refusal = waiting->kind == static_cast<int>(retries::Message::Kind::sold_out);
    draw_waiting(canvas, layout, model, path(waiting->from, waiting->to),
                 envelope_text(layout, model, waiting->kind),
                 waiting->from == retries::client ? hue_of(theme, attempt.operation)
                 : is_refusal                     ? theme.red
                                                  : theme.green);
  }
  kit::draw_messages(canvas, model,
                     {.path = path, .label = label, .shown = shown, .progress = progress});
}

void draw_cause(const Canvas& canvas, const Layout& layout, const Retries& model) {
  const Theme& theme = canvas.theme();
  const Outcome outcome = model.moving() ? Outcome::none : model.outcome();
  kit::Callout callout;
  if (outcome == Outcome::double_charge) {
    callout = {texts::callout_twice, texts::callout_twice_detail, theme.red};
  } else if (outcome == Outcome::key_lost) {
    callout = {texts::callout_no_key, texts::callout_no_key_detail, theme.red};
  } else if (outcome == Outcome::unknown) {
    callout = {texts::callout_unknown, texts::callout_unknown_detail, theme.red};
  } else if (outcome == Outcome::replayed) {
    callout = {texts::callout_replayed, texts::callout_replayed_detail, theme.green};
  } else if (outcome == Outcome::rolled_back) {
    callout = {texts::callout_once, texts::callout_once_detail, theme.green};
  } else if (outcome == Outcome::refunded) {
    callout = {texts::callout_saga, "", theme.green, kit::Edge::left};
  } else {
    return;
  }
  const std::size_t last = model.checkout().attempts().size() - 1;
  if (outcome == Outcome::refunded) {
    // The refund leaves the stock server's side of its row empty, unless it timed out.
    const float span = layout.client_x - layout.stock_x;
    if (span < 118 || model.checkout().attempts()[last].number > 1) return;
    callout.max_width = span - 14;
    const float y = (layout.request_y(last) + layout.reply_y(last)) / 2;
    kit::draw_callout(canvas, Box::around({layout.client_x, y}, 2, 2), callout);
    return;
  }
  // A callout about a second charge mustn't point at a later step of the saga.
  if (model.count(Operation::charge) > 1 &&
      model.checkout().attempts()[last].operation != Operation::charge)
    return;
  const float y = layout.reply_y(last);
  const bool is_at_client = outcome == Outcome::unknown;
  const Box target =
      Box::around({is_at_client ? layout.client_x : layout.server_x, y}, 2, is_at_client ? 20 : 2);
  const float room = layout.bottom + 8 - target.bottom();
  if (room < (layout.is_large ? 52 : 42)) return;
  if (room < (layout.is_large ? 70 : 57)) callout.detail.clear();
  callout.edge = kit::Edge::below;
  callout.max_width = 290;
  kit::draw_callout(canvas, target, callout);
}

}  // namespace

void draw_checkout(Canvas& canvas, const Box& area, const Retries& model) {
  const Layout layout = layout_for(canvas, area, model);
  const std::size_t attempts = model.checkout().attempts().size();
  const bool is_task = canvas.has_cue("task");
  draw_participants(canvas, layout, model);
  draw_database(canvas, layout.database, model);
  canvas.obstacles().push_back(layout.database);
  for (std::size_t i = layout.first; i < attempts; ++i) draw_attempt(canvas, layout, model, i);
  if (layout.first > 0) {
    kit::draw_pill(canvas,
                   {(layout.client_x + layout.server_x) / 2, layout.top - note_height / 2 + 2},
                   {.text = fill(texts::hidden, {{"count", layout.first}}),
                    .look = kit::Look::tinted,
                    .size = TextSize::small});
  }
  if (attempts == 0) {
    const LineSegment line = request_line(layout, {}, layout.request_y(0));
    draw_dashes(canvas, line, canvas.theme().line, 1.5f, 4);
    if (is_task) {
      draw_waiting(canvas, layout, model, line, envelope_text(layout, model, 0),
                   canvas.theme().orange);
    } else {
      kit::draw_pill(
          canvas, line.at(0.5f),
          {.text = fill(texts::charge_amount, {{"price", Retries::dollars(Retries::price)}}),
           .look = kit::Look::dashed,
           .size = layout.label()});
    }
  }
  // A task's sentence says what a callout would.
  if (!is_task) draw_cause(canvas, layout, model);
  draw_paused_write(canvas, layout, model);
  for (std::size_t i = layout.first; i < attempts; ++i) draw_traffic(canvas, layout, model, i);
}

}  // namespace microsims::retries_sim
