#include "quorum_calculator/view.hpp"

#include <algorithm>

#include "quorum_calculator/texts.hpp"
#include "quorum_calculator/view_rule_strip.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/draw/easing.hpp"

namespace microsims {
namespace {

namespace texts = quorum_calculator_texts;

constexpr Text customers[] = {texts::ann, texts::ben, texts::cleo, texts::dev};

bool has(const std::vector<int>& nodes, int node) {
  return std::count(nodes.begin(), nodes.end(), node) > 0;
}

class ShopPainter {
 public:
  ShopPainter(Canvas& canvas, const Box& stage, const QuorumCalculator& model)
      : canvas_(canvas),
        theme_(canvas.theme()),
        model_(model),
        store_(model.store()),
        stage_(stage),
        is_narrow_(stage.width < phone_width),
        is_tall_(stage.height >= 350 && !is_narrow_),
        has_checkout_(!canvas.has_cue("task") || canvas.has_cue("checkout") || store_.last_read() ||
                      !model.sales().empty() || rejection_of(false)) {
    const float margin = pick(16, 6, 4), office_height = pick(50, 32, 26);
    const float above = pick(84, 48, 34), below = pick(40, 14, 6), counter = pick(92, 62, 44);
    office_ =
        Box::around({stage.center().x, stage.y + margin + office_height / 2}, 0, office_height);
    counter_ = {stage.x, stage.bottom() - margin - counter, stage.width, counter};
    pitch_ = std::min((stage.width - 12) / static_cast<float>(store_.size()), 156.f);
    const float room = counter_.y - office_.bottom() - above - below;
    radius_ = std::clamp(std::min(room / 2, pitch_ * 0.48f), 14.f, is_tall_ ? 56.f : 42.f);
    // Until the story reads, the replicas also have the checkout's room.
    const float slack =
        std::max(0.f, room - 2 * radius_) * 0.55f + (has_checkout_ ? 0 : counter * 0.6f);
    row_ = office_.bottom() + above + radius_ + canvas.tween("slack", slack, 0.4f);
    const float width = is_tall_ ? 190 : is_narrow_ ? 116 : 150;
    checkout_ = Box::around(counter_.center(), width, pick(66, 48, 40));
  }

  void draw() {
    draw_wires(true);
    if (has_checkout_) draw_wires(false);
    for (int node = 0; node < store_.size(); ++node) draw_replica(node);
    draw_office();
    for (int node = 0; node < store_.size(); ++node) draw_waiting_write(node);
    if (has_checkout_) draw_counter();
    draw_messages(true);
    draw_messages(false);
  }

 private:
  float pick(float tall, float medium, float low) const {
    return is_tall_ ? tall : stage_.height >= 225 ? medium : low;
  }
  const std::optional<Request>& request_of(bool is_write) const {
    return is_write ? store_.last_write() : store_.last_read();
  }
  const Hue& hue_of(bool is_write) const { return is_write ? theme_.orange : theme_.blue; }
  // Whether the last request was rejected, and there are still too few replicas up.
  bool rejection_of(bool is_write) const {
    const auto& refused = model_.refused();
    return refused && refused->is_write == is_write &&
           store_.size() - model_.down() < refused->needed;
  }
  bool has_failed(bool is_write) const {
    const auto& request = request_of(is_write);
    return rejection_of(is_write) || (request && request->over && !request->succeeded);
  }
  // While the learner designs a cluster, the scene shows the two quorums that overlap least.
  bool shows_design() const {
    return canvas_.has_cue("design") && !store_.last_write() && model_.down() == 0;
  }
  bool is_in_set(bool is_write, int node) const {
    const auto& [n, w, r] = model_.quorum();
    if (shows_design()) return is_write ? node < w : node >= n - r;
    if (rejection_of(is_write)) return false;
    const auto& request = request_of(is_write);
    if (is_write) return request && has(request->answered, node);
    return has(model_.picked(), node) || (request && has(request->asked, node));
  }

  ImVec2 center_of(int node) const {
    const float offset = static_cast<float>(node) - static_cast<float>(store_.size() - 1) / 2;
    return {stage_.center().x + pitch_ * offset, row_};
  }
  // From the client. A write's wire turns early, so that an envelope on it is right above its replica.
  kit::Path path_to(bool is_write, int node) const {
    const auto [x, y] = center_of(node);
    if (!is_write) return kit::vertical_curve(checkout_.top_middle(), {x, y + radius_});
    const ImVec2 from = office_.bottom_middle();
    const float drop = y - radius_ - from.y;
    return {from, {from.x, from.y + 0.55f * drop}, {x, from.y - 0.05f * drop}, {x, y - radius_}};
  }

  void draw_wires(bool is_write) const {
    const kit::Dim dim = kit::as_noun(canvas_, is_write ? "write" : "read");
    // Active wires go on top, since they all meet at the client.
    for (const bool is_active : {false, true}) {
      for (int node = 0; node < store_.size(); ++node) {
        if ((is_in_set(is_write, node) && store_.up(node)) != is_active) continue;
        kit::draw_link(
            canvas_, path_to(is_write, node),
            {.hue = is_active ? hue_of(is_write) : Hue{}, .is_dashed = !store_.up(node)});
      }
    }
  }

  // A tap crashes or restarts the replica if the task allows that, and otherwise asks it.
  kit::Touch touch_for(int node) const {
    const bool is_up = store_.up(node);
    const Command crash{phrase({node_id(node), "-down"}), is_up};
    if (canvas_.offers(crash.id))
      return {crash, fill(is_up ? texts::take_down : texts::bring_up, {{"node", node_name(node)}})};
    return {{phrase({"ask-", node + 1}), {}},
            fill(texts::ask_which_has,
                 {{"number", node + 1}, {"price", price_of(store_.version(node))}})};
  }

  void draw_replica(int node) {
    const bool wrote = is_in_set(true, node), was_read = is_in_set(false, node);
    const int version = store_.version(node);
    kit::Database database{.center = center_of(node),
                           .radius = radius_,
                           .hue = wrote && was_read ? theme_.green
                                  : wrote           ? theme_.orange
                                  : was_read        ? theme_.blue
                                                    : Hue{},
                           .name = number_text(node + 1),
                           .value = price_of(version),
                           .detail = fill(texts::version, {{"version", version}}),
                           .is_down = !store_.up(node)};
    database.is_hovered = kit::tap_target(canvas_, model_, database.bounds(), touch_for(node));
    // Someone who is told to deliver to a replica is likely to tap the replica.
    const Command deliver{phrase({"deliver-", node + 1}), {}};
    if (!canvas_.offers(phrase({"ask-", node + 1})) && kit::can_touch(canvas_, model_, deliver) &&
        canvas_.clicked(phrase({"under ", deliver.id}), database.bounds()))
      canvas_.press(deliver.id);
    const kit::Dim dim = kit::as_noun(canvas_, database.is_down    ? "bad"
                                               : wrote && was_read ? "write,read,good"
                                               : wrote             ? "write"
                                               : was_read          ? "read"
                                                                   : "");
    kit::draw_database(canvas_, database);
  }

  // One slot for each reply that the request needs.
  void draw_slots(ImVec2 middle, bool is_write, int filled, int needed) const {
    const float pitch = slot_pitch();
    const ImU32 edge = kit::stroke_color(theme_, hue_of(is_write));
    for (int i = 0; i < needed; ++i) {
      const float offset = static_cast<float>(i) - static_cast<float>(needed - 1) / 2;
      canvas_.disc({middle.x + pitch * offset, middle.y}, pitch * 0.36f,
                   i < filled ? hue_of(is_write).fill : theme_.card, edge, 2);
    }
  }
  float slot_pitch() const { return is_tall_ ? 22 : 15; }

  void draw_office() {
    const auto& write = store_.last_write();
    const bool is_shown = write && !rejection_of(true), failed = has_failed(true);
    const int needed = is_shown ? write->needed : model_.quorum().w;
    const Text state = rejection_of(true) ? texts::office_refused
                       : !write           ? texts::office
                       : failed           ? texts::office_failed
                       : write->over      ? texts::office_saved
                                          : texts::office_saving;
    const std::string label = fill(state, {{"price", price_of(store_.latest())}});
    const TextSize size = is_tall_ ? TextSize::large : TextSize::medium_strong;
    const float slots = slot_pitch() * static_cast<float>(needed), pad = is_tall_ ? 16 : 10;
    const float width =
        std::min(canvas_.text_width(label, size) + slots + 3 * pad, stage_.width - 8);
    const Box box = Box::around(office_.center(), width, office_.height);
    const Hue& hue = failed ? theme_.red : theme_.orange;
    const kit::Dim dim = kit::as_noun(canvas_, failed ? "write,bad" : "write");
    canvas_.fill(box, kit::stroke_color(theme_, hue), 10);
    canvas_.fill(box.inset_by(2.5f), failed ? kit::tint_color(theme_, hue) : theme_.card, 7.5f);
    canvas_.text({box.x + pad, box.center().y}, label,
                 {size, hue.text, Align::left, width - slots - 3 * pad + 1});
    draw_slots({box.right() - pad - slots / 2, box.center().y}, true,
               is_shown ? static_cast<int>(write->answered.size()) : 0, needed);
    canvas_.obstacles().push_back(box);
    draw_office_button(box);
  }

  // In a task that writes, the office has a button for that. In free play, it delivers the delayed writes.
  void draw_office_button(const Box& office) {
    const bool writes = canvas_.has_cue("task");
    const kit::Touch touch{
        {writes ? "simulate-write" : "let-them-arrive", {}},
        writes ? fill(texts::write_price, {{"price", price_of(store_.latest() + 1)}})
               : std::string{texts::let_arrive.view()}};
    if (!kit::can_touch(canvas_, model_, touch.command) || store_.busy()) return;
    const kit::Pill pill{.text = writes ? touch.label : std::string{texts::deliver.view()},
                         .hue = theme_.orange,
                         .look = writes ? kit::Look::solid : kit::Look::outlined,
                         .size = is_tall_ ? TextSize::strong : TextSize::small_strong};
    const float width = kit::pill_bounds(canvas_, {}, pill).width + (is_tall_ ? 12.f : 4.f);
    const float height = office.height * (is_tall_ ? 0.8f : 0.94f), left = office.right() + 8;
    const Box box{left, office.center().y - height / 2, std::min(width, stage_.right() - left - 2),
                  height};
    if (box.width < 30) return;
    const bool is_hovered = kit::tap_target(canvas_, model_, box, touch);
    kit::draw_pill_in(canvas_, box.inset_by(is_hovered ? -1.5f : 0), pill);
  }

  void draw_waiting_write(int node) {
    const kit::Dim dim = kit::as_noun(canvas_, "write");
    const bool is_large = pitch_ >= 56 && pick(1, 1, 0) > 0;
    const float width = is_large ? 48 : 36;
    const auto [x, y] = center_of(node);
    const ImVec2 stop{x, y - radius_ - (is_tall_ ? 27.f : is_large ? 21.f : 16.f)};
    const auto draw_waiting = [&](int version, Command drop) {
      const std::string price = price_of(version);
      kit::draw_waiting_message(
          canvas_, model_,
          {.at = stop,
           .to = center_of(node),
           .text = price,
           .hue = theme_.orange,
           .deliver = {{phrase({"deliver-", node + 1}), {}},
                       fill(texts::deliver_price, {{"price", price}, {"number", node + 1}})},
           .drop = {std::move(drop), fill(texts::drop_write, {{"number", node + 1}})},
           .width = width});
    };
    if (!store_.last_write() && canvas_.has_cue("draft") && store_.up(node))
      return draw_waiting(store_.latest() + 1, {});
    for (const Store::Packet& packet : store_.in_flight()) {
      const auto progress = store_.delayed_progress(packet);
      if (!progress || static_cast<int>(packet.to) != node) continue;
      const float there = ease_in_out(2 * *progress), beyond = ease_in_out(2 * *progress - 1);
      if (store_.is_late(packet) && (there == 1 || canvas_.reduced_motion() || !model_.moving())) {
        return draw_waiting(store_.latest(),
                            pitch_ >= 120 ? Command{"drop", phrase({"m", packet.id})} : Command{});
      }
      const ImVec2 waiting =
          LineSegment{path_to(true, node).at(0.8f * there), stop}.at(there * there);
      const kit::Dim fading{canvas_, 0.6f * beyond * beyond};
      kit::draw_envelope(canvas_, LineSegment{waiting, {x, y - radius_}}.at(beyond), "",
                         theme_.orange, width);
    }
  }

  void draw_counter() const {
    const float gap = is_narrow_ ? 8 : 22, side = checkout_.x - stage_.x - gap - 6;
    const std::vector<Sale>& sales = model_.sales();
    const bool has_two =
        sales.size() == 2 && (canvas_.has_cue("two-receipts") || sales[1].went_back);
    const bool has_bars = !canvas_.has_cue("task") || canvas_.has_cue("bars") ||
                          (canvas_.has_cue("bars-once-won") && canvas_.has_cue("won"));
    if (has_bars && !has_two) {
      const float width = std::min(side - 4, is_tall_ ? 190.f : 150.f);
      draw_quorum_bars(canvas_,
                       {checkout_.x - 2 * gap + (is_narrow_ ? gap : 0) - width,
                        counter_.y + (is_tall_ ? 4.f : 0), width, counter_.height},
                       model_.quorum());
    }
    draw_checkout();
    const float width = std::min(side, is_tall_ ? 128.f : 104.f);
    if (has_two)
      draw_receipt(sales[0], {checkout_.x - gap - width, counter_.y, width, counter_.height});
    // A receipt stays until the next read, except where the point is to compare two.
    const bool is_current =
        store_.last_read() && store_.last_read()->succeeded && !has_failed(false);
    if (sales.empty() || !(is_current || canvas_.has_cue("two-receipts"))) return;
    const bool waits_for_second = sales.size() == 1 && canvas_.has_cue("two-receipts");
    draw_receipt(sales.back(),
                 {waits_for_second ? checkout_.x - gap - width : checkout_.right() + gap,
                  counter_.y, width, counter_.height});
  }

  void draw_checkout() const {
    const auto& read = store_.last_read();
    const bool failed = has_failed(false);
    const Hue& hue = failed ? theme_.red : theme_.blue;
    const kit::Dim dim = kit::as_noun(canvas_, failed ? "read,bad" : "read");
    canvas_.fill(checkout_, kit::stroke_color(theme_, hue), 10);
    canvas_.fill(checkout_.inset_by(2.5f), failed ? kit::tint_color(theme_, hue) : theme_.card,
                 7.5f);
    const auto [x, y] = checkout_.center();
    const float spread = checkout_.height * 0.2f;
    canvas_.text({x, y - spread}, failed ? texts::checkout_failed : texts::checkout,
                 {is_tall_ ? TextSize::large : TextSize::medium_strong, hue.text, Align::center,
                  checkout_.width - 10});
    const bool is_shown = read && !rejection_of(false);
    draw_slots({x, y + spread + 1}, false,
               static_cast<int>((is_shown ? read->asked : model_.picked()).size()),
               is_shown ? read->needed : model_.quorum().r);
    canvas_.obstacles().push_back(checkout_);
  }

  void draw_receipt(const Sale& sale, const Box& box) const {
    const bool is_wrong = sale.is_stale || sale.went_back;
    const kit::Dim dim = kit::as_noun(canvas_, is_wrong ? "read,bad" : "read");
    kit::draw_receipt(canvas_, box,
                      {.title = fill(texts::paid, {{"name", customers[sale.customer % 4]}}),
                       .value = price_of(sale.version),
                       .remark = sale.is_stale            ? texts::receipt_stale
                                 : sale.went_back         ? texts::receipt_older
                                 : sale.is_unacknowledged ? texts::receipt_unacknowledged
                                                          : Text{},
                       .hue = is_wrong ? theme_.red : Hue{}});
  }

  bool is_waiting_write(const Message& message) const {
    const auto packets = store_.in_flight();
    return message.is_in_flight() &&
           std::any_of(packets.begin(), packets.end(), [&](const auto& each) {
             return each.id == message.number && store_.delayed_progress(each);
           });
  }

  std::string label_of(const Message& message) const {
    switch (static_cast<Store::Kind>(message.kind)) {
      case Store::Kind::write:
        return price_of(store_.latest());
      case Store::Kind::acknowledgement:
        return texts::acknowledgement;
      case Store::Kind::read:
        return texts::read;
      default:
        return price_of(store_.version(message.from - 1));
    }
  }

  void draw_messages(bool is_write) {
    const kit::Dim dim = kit::as_noun(canvas_, is_write ? "write" : "read");
    kit::draw_messages(canvas_, model_,
                       {.path =
                            [&](int from, int to) {
                              return from == 0 ? path_to(is_write, to - 1)
                                               : path_to(is_write, from - 1).back();
                            },
                        .label = [&](const Message& message) { return label_of(message); },
                        .hue = [&](const Message&) { return hue_of(is_write); },
                        .shown =
                            [&](const Message& message) {
                              return QuorumCalculator::is_of_read(message) != is_write &&
                                     !is_waiting_write(message);
                            }});
  }

  Canvas& canvas_;
  const Theme& theme_;
  const QuorumCalculator& model_;
  const Store& store_;
  Box stage_;
  bool is_narrow_, is_tall_, has_checkout_;
  Box office_, checkout_;
  Box counter_;  // the row with the checkout, its receipts and the quorum bars
  float pitch_, radius_, row_;
};

}  // namespace

void QuorumCalculatorView::draw(Canvas& canvas, const Box& area, const QuorumCalculator& model) {
  ShopPainter{canvas, draw_rule_strip(canvas, area, model), model}.draw();
}

}  // namespace microsims
