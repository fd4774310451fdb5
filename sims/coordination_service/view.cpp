// The scene's layout, its workers and their messages.

#include "coordination_service/view.hpp"

#include <algorithm>
#include <array>

#include "stage/diagrams/kit/kit.hpp"
#include "stage/diagrams/marks.hpp"
#include "stage/draw/padlock.hpp"

namespace microsims {

namespace texts = coordination_service_texts;

namespace {

constexpr NodeId worker_count = CoordinationService::workers;

struct LockLayout {
  bool is_stacked = false;
  Box service{}, storage{};
  std::array<Box, worker_count> workers{};
};

// A task leaves out the third worker unless it needs it.
NodeId shown_workers(const Canvas& canvas, const CoordinationService& model) {
  const bool is_needed = !canvas.has_cue("task") || canvas.has_cue("three-workers") ||
                         model.service().worker(2).wants || model.has_written(2);
  return is_needed ? worker_count : worker_count - 1;
}

LockLayout layout_in_rows(const Box& in, NodeId count, bool has_moves) {
  const bool is_short = in.height < 250;
  const float service = is_short ? 64 : 68,
              storage = is_short           ? 70
                        : in.height >= 300 ? 98
                                           : 78,
              card = has_moves
                         ? std::min(92.f, in.height - service - storage - (is_short ? 16.f : 40.f))
                     : is_short ? 42
                                : 60;
  LockLayout layout{
      true, {in.x, in.y, in.width, service}, {in.x, in.bottom() - storage, in.width, storage}};
  const float width = (in.width + 6) / static_cast<float>(count) - 6,
              top = (in.y + service + layout.storage.y - card) / 2;
  for (NodeId worker = 0; worker < worker_count; ++worker) {
    layout.workers[worker] = {in.x + static_cast<float>(worker) * (width + 6), top, width, card};
  }
  return layout;
}

LockLayout layout_in_columns(const Box& in, const kit::Sizes& sizes, NodeId count, bool has_moves) {
  const float service = std::max(0.235f * in.width, 148.f),
              storage =
                  std::max(0.275f * in.width, sizes.is_laptop() && in.width >= 600 ? 206.f : 184.f),
              card = std::max(0.205f * in.width, 158.f);
  LockLayout layout{
      false, {in.x, in.y, service, in.height}, {in.right() - storage, in.y, storage, in.height}};
  // Writes have the longest labels, so the gap on their side is wider.
  const float x = in.x + service + 0.42f * (in.width - service - storage - card);
  const float pitch = (in.height + 8) / static_cast<float>(count);
  const float height = std::min(pitch - 8, sizes.pick(100, 72, 0) + (has_moves ? 36.f : 0.f));
  for (NodeId worker = 0; worker < worker_count; ++worker) {
    const float middle = in.y - 4 + pitch * (static_cast<float>(worker) + 0.5f);
    layout.workers[worker] = {x, middle - height / 2, card, height};
  }
  return layout;
}

kit::Path path_from_worker(const LockLayout& layout, NodeId worker, bool to_storage) {
  const Box &card = layout.workers[worker], &end = to_storage ? layout.storage : layout.service;
  const auto [x, y] = card.center();
  if (layout.is_stacked) {
    return kit::straight({x, to_storage ? card.bottom() : card.y},
                         {x, to_storage ? end.y : end.bottom()});
  }
  return kit::horizontal_curve({to_storage ? card.right() : card.x, y},
                               {to_storage ? end.x : end.right(), (y + end.center().y) / 2});
}

// A worker that is unaware of its expired lease.
bool is_mistaken(const CoordinationService& model, NodeId worker) {
  const auto& self = model.service().worker(worker);
  return self.believes() && model.service().holder() != worker;
}

// Whether the worker's write with an expired token is in flight, or is the latest to arrive.
bool sent_late_write(const CoordinationService& model, NodeId worker) {
  const std::uint64_t token = model.expired_token(worker);
  const auto& writes = model.service().writes();
  return token != 0 &&
         (model.is_sending_late_write(worker) || (!writes.empty() && writes.back().token == token));
}

// A late write is orange until storage has judged it.
Hue late_write_hue(const Theme& theme, const CoordinationService& model, NodeId worker) {
  if (!sent_late_write(model, worker)) return {};
  if (model.is_sending_late_write(worker)) return theme.orange;
  const auto& write = model.service().writes().back();
  if (!write.accepted || write.overwrites) return theme.red;
  return write.token == model.late_token() ? theme.orange : theme.green;
}

// A card shows only what its worker knew when it last acted.
struct WorkerStatus {
  std::string headline;
  std::string detail{};
  Hue hue{};
};

WorkerStatus status_of(const Canvas& canvas, const CoordinationService& model, NodeId worker) {
  const Theme& theme = canvas.theme();
  const auto& self = model.service().worker(worker);
  const std::string price = model.dollars(CoordinationService::prices[worker]);
  if (self.believes()) {
    return {texts::card_believes,
            fill(texts::card_sum, {{"read", model.dollars(model.grant_of(self.token).read)},
                                   {"price", price},
                                   {"total", model.total(self.token)}}),
            self.paused ? Hue{} : theme.green};
  }
  if (self.wants) return {texts::card_waiting, texts::card_waiting_detail};
  if (!sent_late_write(model, worker)) {
    return {model.is_by_hand() && model.has_written(worker) ? texts::card_done : texts::card_idle,
            fill(texts::card_adds, {{"price", price}})};
  }
  const std::uint64_t token = model.expired_token(worker);
  return {fill(texts::card_sent, {{"total", model.total(token)}}),
          shows_tokens(canvas, model) ? fill(texts::card_sent_detail, {{"token", token}}) : "",
          late_write_hue(theme, model, worker)};
}

kit::Mood mood_of(const CoordinationService& model, NodeId worker) {
  const auto& self = model.service().worker(worker);
  if (self.paused) return kit::Mood::asleep;
  if (self.believes()) return kit::Mood::happy;
  if (self.wants) return kit::Mood::worried;
  const auto& writes = model.service().writes();
  for (std::size_t i = writes.size(); i-- > 0;) {
    if (writes[i].worker == worker) return model.is_lost(i) ? kit::Mood::upset : kit::Mood::happy;
  }
  return kit::Mood::calm;
}

// A button for each move that the worker can make, side by side.
void draw_moves(Canvas& canvas, Box row, const CoordinationService& model, NodeId worker) {
  const Theme& theme = canvas.theme();
  struct Move {
    Command command;
    Text words;
    Hue hue;
  };
  const auto command = [&](const char* verb) { return Command{model.move_id(verb, worker), {}}; };
  std::vector<Move> moves{{command("lock"), texts::move_lock, theme.accent},
                          {command("write"), texts::move_write, theme.orange},
                          {command("pause"), texts::move_pause, theme.red},
                          {command("resume"), texts::move_resume, theme.accent}};
  std::erase_if(moves,
                [&](const Move& move) { return !kit::can_touch(canvas, model, move.command); });
  row.width = (row.width + 4) / static_cast<float>(std::max<std::size_t>(moves.size(), 1)) - 4;
  for (const Move& move : moves) {
    kit::draw_button(canvas, model, row, {move.command}, move.words, move.hue);
    row.x += row.width + 4;
  }
}

void draw_worker(Canvas& canvas, Box box, const CoordinationService& model, NodeId worker,
                 bool has_moves) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{canvas.region()};
  const auto& self = model.service().worker(worker);
  const std::string name = CoordinationService::name(worker);
  const WorkerStatus status = status_of(canvas, model, worker);
  const bool is_hovered =
      !has_moves &&
      kit::make_clickable(
          canvas, model, box,
          {.control = CoordinationService::node_control_id(worker),
           .tip = fill(self.paused ? texts::tip_resume : texts::tip_pause, {{"worker", name}})});
  const kit::Dim noun = kit::as_noun(canvas, self.believes() ? "good" : "");
  kit::draw_panel(canvas, box, {.hue = status.hue, .is_tinted = self.believes() || is_hovered});
  canvas.obstacles().push_back(box);
  const float padding = sizes.pick(14, 9, 6), left = box.x + padding,
              room = box.width - 2 * padding;
  if (has_moves) {
    const float height = box.height >= 110 ? 30 : box.height >= 64 ? 24 : 19;
    box.height -= height + (box.height >= 110 ? 8.f : 3.f);
    draw_moves(canvas, {left, box.bottom() - 1, room, height}, model, worker);
  }

  const bool has_detail = box.height >= 56, has_headline = box.height >= 36;
  const float pitch = std::min(sizes.pick(27, 18, 17), box.height / (has_detail ? 3.2f : 2.1f));
  const float y = box.center().y + (has_detail ? 0 : pitch / 2);
  const float top = has_headline ? y - pitch : box.center().y;
  const float radius = !has_moves         ? 0
                       : box.height >= 90 ? (canvas.has_cue("three-workers") ? 15 : 22)
                       : box.height >= 56 ? 12
                                          : 9;
  const float indent = radius > 0 ? 2 * radius + 4 - padding : 0;
  if (radius > 0) {
    kit::draw_face(canvas, {box.x + radius - (radius > 12 ? 5.f : 1.f), top + 7 - radius}, radius,
                   mood_of(model, worker));
  }
  // Beside a sleeping face, the headline is free to say what the worker still believes.
  const bool tags_pause = self.paused && self.believes() && radius > 0;
  const std::string tag = tags_pause && !model.is_fencing() ? std::string{texts::card_paused}
                          : self.believes() && shows_tokens(canvas, model)
                              ? fill(texts::token_is, {{"token", self.token}})
                              : "";
  const float tag_width = canvas.text_width(tag, TextSize::small);
  const bool is_tight =
      indent + canvas.text_width(name, sizes.label_strong()) + tag_width + 4 > room;
  canvas.text({left + indent, top}, is_tight ? std::string{model.letters[worker].label} : name,
              {sizes.label_strong()});
  canvas.text({left + room, top}, tag,
              {TextSize::small, tags_pause ? theme.red.text : theme.text_soft, Align::right});
  if (!has_headline) return;
  const ImU32 color = self.paused                      ? theme.red.text
                      : self.wants && !self.believes() ? theme.text
                                                       : kit::text_color(theme, status.hue);
  const std::string_view headline = self.paused && !tags_pause ? texts::card_paused.view()
                                    : self.believes() && room < 94
                                        ? texts::card_believes_short.view()
                                        : std::string_view{status.headline};
  const float icon =
      self.believes() && ((self.paused && !tags_pause) || room >= 124) ? sizes.pick(24, 18, 18) : 0;
  if (icon > 0) draw_padlock(canvas, {left + 0.32f * icon, y}, 0.72f * icon, color);
  canvas.text({left + icon, y}, headline,
              {sizes.is_laptop() && pitch >= 22 ? TextSize::strong : TextSize::small_strong, color,
               Align::left, room - icon});
  if (has_detail) {
    const bool fits = canvas.text_width(status.detail, TextSize::small) <= room;
    canvas.text({left, y + pitch},
                fits || !self.believes() ? status.detail : model.total(self.token),
                {sizes.label(), theme.text_soft, Align::left, room});
  }
}

// The truth about a mistaken worker's lease goes outside its card.
void draw_unseen_expiry(const Canvas& canvas, const LockLayout& layout, NodeId worker) {
  const Hue& red = canvas.theme().red;
  const Box& card = layout.workers[worker];
  const float gap = layout.storage.x - card.right();
  if (kit::Sizes{canvas.region()}.is_laptop() && gap >= 145) {
    // Pointing at the top of the card leaves its link in view.
    kit::draw_callout(
        canvas, {card.x, card.y, card.width, 28},
        {.title = texts::card_expired,
         .detail = fill(texts::unaware, {{"letter", CoordinationService::letters[worker].label}}),
         .hue = red,
         .edge = kit::Edge::right,
         .max_width = gap - 18});
  } else if (layout.is_stacked && card.y - layout.service.bottom() >= 20) {
    // The other layouts list the expired grant in the service's panel.
    kit::draw_pill(canvas, {card.center().x, layout.service.bottom() + 9},
                   {.text = texts::card_expired, .hue = red, .look = kit::Look::solid});
  }
}

// Routine traffic gets no label, which makes it a dot.
std::string label_of(const Canvas& canvas, const CoordinationService& model,
                     const Message& message) {
  const bool is_roomy = kit::Sizes{canvas.region()}.is_laptop() && shows_tokens(canvas, model);
  using Purpose = CoordinationService::Purpose;
  const auto kind = static_cast<LockMessage::Kind>(message.kind);
  if (kind == LockMessage::Kind::refused) return texts::note_refused;
  const Purpose purpose = model.purpose_of(message.number);
  const std::string total = model.total(purpose.token);
  switch (purpose.kind) {
    case Purpose::acquire:
      return texts::label_acquire;
    case Purpose::renew:
      return texts::label_renew;
    case Purpose::release:
      return texts::label_release;
    case Purpose::grant:
      if (!shows_tokens(canvas, model)) return texts::label_granted;
      return fill(texts::token_is, {{"token", purpose.token}});
    case Purpose::expiry:
      return texts::grant_expired;
    case Purpose::write:
      if (!is_roomy && !model.is_fencing()) return total;
      return fill(is_roomy ? texts::label_write : texts::token_is,
                  {{"total", total}, {"token", purpose.token}});
    case Purpose::routine:
      break;
  }
  return "";
}

}  // namespace

bool shows_tokens(const Canvas& canvas, const CoordinationService& model) {
  return model.is_fencing() || !canvas.has_cue("task");
}

std::string worker_label(const Canvas& canvas, const CoordinationService& model, NodeId worker,
                         std::uint64_t token, bool is_narrow) {
  const Text letter = CoordinationService::letters[worker].label;
  if (!shows_tokens(canvas, model))
    return is_narrow && !kit::Sizes{canvas.region()}.is_laptop() ? std::string{letter}
                                                                 : model.name(worker);
  return fill(is_narrow ? texts::by_short : texts::by_with_token,
              {{"letter", letter}, {"token", token}});
}

void CoordinationServiceView::draw(Canvas& canvas, const Box& area,
                                   const CoordinationService& model) {
  const Theme& theme = canvas.theme();
  const kit::Sizes sizes{area};
  Box inside = area.inset_by(sizes.margin());
  // Taller panels would be mostly empty.
  if (!sizes.is_phone())
    inside = Box::around(inside.center(), inside.width, std::min(inside.height, 440.f));
  const NodeId count = shown_workers(canvas, model);
  const bool has_moves = canvas.has_cue("task") || model.is_by_hand();
  const LockLayout layout = sizes.is_phone() ? layout_in_rows(inside, count, has_moves)
                                             : layout_in_columns(inside, sizes, count, has_moves);

  for (NodeId worker = 0; worker < count; ++worker) {
    const bool is_paused = model.service().worker(worker).paused;
    const bool holds = model.service().holder() == worker;
    kit::draw_link(canvas, path_from_worker(layout, worker, false),
                   {.hue = holds ? theme.green : Hue{}, .is_dashed = is_paused});
    kit::draw_link(canvas, path_from_worker(layout, worker, true),
                   {.hue = late_write_hue(theme, model, worker), .is_dashed = is_paused});
  }
  draw_lock_service(canvas, layout.service, model);
  for (NodeId worker = 0; worker < count; ++worker) {
    draw_worker(canvas, layout.workers[worker], model, worker, has_moves);
  }
  draw_invoice_storage(canvas, layout.storage, model);

  for (NodeId worker = 0; worker < count; ++worker) {
    if (is_mistaken(model, worker)) draw_unseen_expiry(canvas, layout, worker);
  }
  kit::draw_messages(
      canvas, model,
      {.path =
           [&](int from, int to) {
             // Lane 0 is storage. All the servers are at the end of the same link.
             const bool is_outgoing = from >= 1 && from <= static_cast<int>(worker_count);
             const kit::Path path = path_from_worker(
                 layout, static_cast<NodeId>((is_outgoing ? from : to) - 1), from == 0 || to == 0);
             return is_outgoing ? path : path.back();
           },
       .label = [&](const Message& message) { return label_of(canvas, model, message); },
       .hue =
           [&](const Message& message) {
             // A green reply would suggest that a stale write went well.
             if (static_cast<LockMessage::Kind>(message.kind) == LockMessage::Kind::accepted)
               return Hue{};
             const bool is_expiry =
                 model.purpose_of(message.number).kind == CoordinationService::Purpose::expiry;
             return is_expiry ? theme.red
                              : hue_of(theme, model.message_kinds()[message.kind].color);
           },
       // Keep-alives would otherwise hang in midair once the model is idle.
       .shown = [&](const Message&) { return model.moving(); }});
}

}  // namespace microsims
