#include "consistent_hash_ring/view_ring.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "consistent_hash_ring/texts.hpp"
#include "consistent_hash_ring/view_keys.hpp"
#include "order/stable_sort.hpp"
#include "stage/diagrams/kit/kit.hpp"
#include "stage/draw/easing.hpp"

namespace microsims {

namespace texts = consistent_hash_ring_texts;

namespace {

constexpr float turn = 6.28318531f, ring_points = 4294967296.f;

float angle_of(std::uint32_t point) {
  return static_cast<float>(point) * (turn / ring_points);
}

// Golden-ratio steps from 0 to 1, which scatter dots evenly between the band and the hub.
float scatter(std::size_t index) {
  return static_cast<float>(index * 40503u % 65536u) / 65536.f;
}

// Pushes angles apart until neighbors are `gap` apart, or as far apart as the circle allows.
void spread_out(std::vector<float*> angles, float gap) {
  distributed::stable_sort(angles, [](const float* a, const float* b) { return *a < *b; });
  const std::size_t count = angles.size();
  gap = std::min(gap, turn / static_cast<float>(count) * 0.98f);
  bool moved = true;
  for (int round = 0; round < 60 && std::exchange(moved, false); ++round) {
    for (std::size_t i = 0; i < count; ++i) {
      const std::size_t next = (i + 1) % count;
      const float overlap = gap - (*angles[next] + (next == 0 ? turn : 0) - *angles[i]);
      if (overlap <= 1e-3f) continue;
      *angles[i] -= overlap / 2;
      *angles[next] += overlap / 2;
      moved = true;
    }
  }
}

// Blends toward the background instead of lowering the alpha, since opaque shapes draw faster.
Hue washed_out(const Theme& theme, const Hue& hue) {
  const auto wash = [&](ImU32 color) { return mixed(color, theme.region, 0.72f); };
  return {wash(hue.fill), wash(hue.edge), theme.text_soft, wash(hue.text)};
}

// The number of virtual nodes after the next tap on Split.
int next_split(int vnodes) {
  for (const int more : {2, 5, 15}) {
    if (more > vnodes) return more;
  }
  return 50;
}

}  // namespace

ImVec2 KeyDirections::of(std::size_t index, std::uint32_t point) {
  if (index >= entries_.size()) entries_.resize(index + 1);
  Entry& entry = entries_[index];
  if (entry.point != point)
    entry = {point, {std::sin(angle_of(point)), -std::cos(angle_of(point))}};
  return entry.direction;
}

RingPicture::RingPicture(Canvas& canvas, const ConsistentHashRing& model, const Box& square,
                         bool is_phone)
    : canvas_(canvas), model_(model), center_(square.center()) {
  const float outer = square.width / 2;
  is_large_ = outer >= 150;
  chip_ = outer >= 190 ? ImVec2{42, 27} : is_phone ? ImVec2{29, 19} : ImVec2{32, 21};
  node_radius_ = std::clamp(outer * 0.115f, 12.f, 26.f);
  radius_ = outer - node_radius_ - 4;
  band_ = std::clamp(outer * 0.07f, 7.f, 16.f);
  key_orbit_ = radius_ - node_radius_ - chip_.x / 2 - (is_large_ ? 7.f : 1.f);
  hides_keys_ = canvas.has_cue("sample") && model.counts_background();
  labels_keys_ = !hides_keys_ && model.keys().size() <= ConsistentHashRing::max_named_keys;
  hub_radius_ = labels_keys_ ? key_orbit_ - chip_.x / 2 - 2 : radius_ * 0.62f;
  const auto chips = static_cast<float>(model.keys().size() + (shown_probe() ? 1 : 0));
  if (labels_keys_ && chips * (chip_.x + 2) > turn * key_orbit_) {
    // The keys don't fit inside a ring this small, so they go around it.
    key_orbit_ = outer - chip_.y / 2;
    radius_ = key_orbit_ - node_radius_ - chip_.y / 2 - 4;
    hub_radius_ = radius_ - node_radius_;
  }
  // One extra place is for a node that was just removed.
  const auto nodes =
      static_cast<float>(model.nodes().size() + 1) * (model.vnodes() == 2 ? 2.f : 1.f);
  labels_nodes_ = nodes * (2 * node_radius_ + 3) <= turn * radius_;
  if (!labels_nodes_ && model.nodes().size() <= 8) {
    node_radius_ = std::max(8.f, turn * radius_ / nodes / 2 - 2);
    labels_nodes_ = true;
  }
  if (!labels_nodes_) node_radius_ = band_ / 2 + 2;
  place_nodes();
  place_keys();
}

std::optional<ConsistentHashRing::Probe> RingPicture::shown_probe() const {
  if (!canvas_.has_cue("lookup") || model_.keys().size() >= ConsistentHashRing::max_named_keys)
    return {};
  // A key stays until its walk has ended, and the second one stays for good.
  const bool is_walking = model_.progress_of(ConsistentHashRing::Demo::pick) < 1;
  return model_.probe(std::min(1, model_.found() - is_walking));
}

ImVec2 RingPicture::at(float angle, float radius) const {
  return {center_.x + std::sin(angle) * radius, center_.y - std::cos(angle) * radius};
}

void RingPicture::place_nodes() {
  const auto place = [this](const distributed::Node& node) {
    for (unsigned token = 0; token < (model_.vnodes() == 2 ? 2u : 1u); ++token)
      nodes_.push_back({node.id, token, angle_of(model_.home_of(node, token))});
  };
  for (const auto& node : model_.nodes()) place(node);
  // A removed node stays visible until the next change, to show where its keys came from.
  if (model_.change().kind == ConsistentHashRing::Kind::left) place(model_.compared_change().node);
  if (!labels_nodes_) return;
  std::vector<float*> angles;
  angles.reserve(nodes_.size());
  for (PlacedNode& node : nodes_) angles.push_back(&node.angle);
  spread_out(angles, (2 * node_radius_ + 5) / radius_);
}

void RingPicture::place_keys() {
  const float outermost = radius_ - band_ / 2 - 7, depth = outermost - hub_radius_ - 4;
  keys_.reserve(model_.keys().size());
  for (const Key& key : model_.keys()) {
    keys_.push_back({angle_of(key.point),
                     labels_keys_ ? key_orbit_ : outermost - scatter(keys_.size()) * depth});
  }
  if (!labels_keys_) return;
  std::vector<float*> angles;
  angles.reserve(keys_.size());
  for (PlacedKey& key : keys_) angles.push_back(&key.angle);
  if (const auto probe = shown_probe()) {
    probe_ = {angle_of(probe->point), key_orbit_};
    angles.push_back(&probe_.angle);
  }
  spread_out(angles, (chip_.x + 9) / key_orbit_);
}

bool RingPicture::is_held(NodeId number, unsigned token) const {
  return held_ && held_->number == number && held_->token == token;
}

// Returns whether the pointer is over the token.
bool RingPicture::drag(NodeId number, unsigned token, ImVec2 from) {
  const TokenDrag drag = drag_token(canvas_, model_, {center_, radius_}, number, token,
                                    Box::around(from, 2 * node_radius_, 2 * node_radius_));
  if (drag.is_lifted) held_ = {number, token, drag.at};
  if (drag.degrees) planned_ = model_.ring_with(number, token, *drag.degrees);
  return drag.is_hovered;
}

Box RingPicture::split_button() const {
  return is_large_ ? Box::around({center_.x, center_.y + 18}, 132, 50)
                   : Box::around({center_.x, center_.y + 12}, 84, 36);
}

void RingPicture::add_targets() {
  const bool is_task = canvas_.has_cue("task");
  for (PlacedNode& node : nodes_) {
    if (!model_.nodes().contains(node.number) || node.number > Placements::nodes) continue;
    const ImVec2 place = at(node.angle, radius_);
    if (is_task && canvas_.offers(placement_id(node.number, node.token))) {
      node.is_hovered = drag(node.number, node.token, place);
    } else if (node.token == 0) {
      const bool picks = canvas_.has_cue("lookup");
      const Text label = picks     ? texts::pick_this
                         : is_task ? texts::crash_this
                                   : texts::remove_this;
      if (picks && canvas_.has_cue("won")) continue;
      node.is_hovered =
          kit::tap_target(canvas_, model_, Box::around(place, 2 * node_radius_, 2 * node_radius_),
                          {{phrase({picks ? "pick-" : "remove-node-", node.number}), {}},
                           fill(label, {{"node", node_label(node.number)}})});
    }
  }
  const NodeId spare = model_.spare();
  has_spare_ = labels_keys_ && (is_task || !model_.followed()) &&
               kit::can_touch(canvas_, model_, {placement_id(spare, 0), {}});
  if (has_spare_) is_hub_hovered_ = drag(spare, 0, center_);
  if (const int more = next_split(model_.vnodes());
      canvas_.has_cue("split") && more > model_.vnodes()) {
    is_hub_hovered_ = kit::tap_target(
        canvas_, model_, split_button(),
        {{"vnodes", static_cast<double>(more)}, fill(texts::split_to, {{"count", more}})});
  }
}

RingFocus RingPicture::handle_pointer() const {
  if (canvas_.has_cue("task") || held_) return {};
  for (const PlacedNode& node : nodes_) {
    if (!canvas_.is_hovered(at(node.angle, radius_), node_radius_ + 2)) continue;
    return {.node = model_.nodes().contains(node.number) ? node.number : 0};
  }
  const ImVec2 pointer = canvas_.pointer();
  const double x = pointer.x - center_.x, y = pointer.y - center_.y;
  if (std::abs(std::hypot(x, y) - radius_) < band_) {
    if (!canvas_.is_hovered(center_, radius_ + band_)) return {};
    const auto point = static_cast<std::int64_t>(std::atan2(x, -y) / turn * ring_points);
    return {.node = model_.ring().next(static_cast<std::uint32_t>(point)).owner};
  }
  std::optional<std::size_t> nearest;
  float distance = labels_keys_ ? 16 : 8;
  for (std::size_t i = 0; i < keys_.size(); ++i) {
    const ImVec2 place = at(keys_[i].angle, keys_[i].radius);
    const float to_key = std::hypot(place.x - pointer.x, place.y - pointer.y);
    if (to_key >= distance) continue;
    distance = to_key;
    nearest = i;
  }
  if (!nearest) return {};
  const Interaction touch = canvas_.touch("key", Box::around(pointer, 2, 2));
  if (touch.clicked) {
    canvas_.set("follow-key", model_.followed() == nearest ? 0 : static_cast<double>(*nearest + 1));
  }
  return touch.hovered ? RingFocus{.key = nearest} : RingFocus{};
}

void RingPicture::draw(const RingFocus& focus, KeyDirections& directions) {
  focus_ = focus;
  std::vector<NodeId> emphasized;
  if (focus.node != 0) emphasized = {focus.node};
  if (focus.key && focus.dims_others) emphasized = model_.replicas_of(model_.keys()[*focus.key]);
  for (NodeId node = 0; node <= ConsistentHashRing::max_nodes; ++node) {
    const Hue hue = node_hue(canvas_.theme(), std::max(node, 1u));
    const bool is_dimmed =
        !emphasized.empty() && std::count(emphasized.begin(), emphasized.end(), node) == 0;
    hues_.push_back(is_dimmed ? washed_out(canvas_.theme(), hue) : hue);
  }
  draw_changed_arc();
  draw_band();
  if (hides_keys_) draw_sample(directions);
  if (focus.key) draw_lookup(model_.keys()[*focus.key], focus.walked);
  draw_probe();
  for (std::size_t i = 0; i < keys_.size() && !hides_keys_; ++i) {
    if (labels_keys_) {
      draw_key(i);
    } else if (!is_in_flight(model_.keys()[i])) {
      const auto [x, y] = directions.of(i, model_.keys()[i].point);
      draw_dot(i, {center_.x + x * keys_[i].radius, center_.y + y * keys_[i].radius});
    }
  }
  // Dots pass under the nodes. A labeled key comes last, so that it can keep clear of other labels.
  if (!labels_keys_ && !hides_keys_) draw_flights();
  draw_nodes();
  // The exact position decides the answer, so a node that is close by must not hide it.
  if (const auto probe = shown_probe(); probe && labels_keys_) {
    canvas_.disc(at(angle_of(probe->point), radius_), band_ * 0.55f, canvas_.theme().card,
                 canvas_.theme().blue.text, 2.5f);
  }
  draw_hub();
  draw_degrees();
  if (labels_keys_) draw_flights();
  if (held_) {
    canvas_.disc(held_->at, node_radius_ * 1.15f + 5, canvas_.theme().card, canvas_.theme().text,
                 2);
    draw_token(held_->number, held_->at, node_radius_ * 1.15f);
  }
}

void RingPicture::draw_callout() const {
  if (!is_large_ || !labels_nodes_ || focus_.key || canvas_.has_cue("task")) return;
  for (const PlacedNode& node : nodes_) {
    if (!is_overloaded(canvas_, model_, node.number)) continue;
    kit::draw_callout(
        canvas_, Box::around(at(node.angle, radius_), 2 * node_radius_ + 12, 2 * node_radius_ + 12),
        {.title = texts::hot_spot,
         .detail = fill(texts::times_average, {{"times", number_text(model_.peak_load(), 1)}}),
         .hue = canvas_.theme().red,
         .edge = node.angle < turn / 2 ? kit::Edge::right : kit::Edge::left});
  }
}

bool RingPicture::is_in_flight(const Key& key) const {
  return model_.is_moving(key) && model_.clock() >= key.departs && !canvas_.reduced_motion();
}

void RingPicture::draw_arc(float from, float sweep, float radius, ImU32 color,
                           float thickness) const {
  const int pieces = std::max(1, static_cast<int>(std::ceil(sweep / (turn / 120))));
  canvas_.draw_list().PathArcTo(center_, radius, from - turn / 4, from + sweep - turn / 4, pieces);
  canvas_.draw_list().PathStroke(color, 0, thickness);
}

void RingPicture::draw_arc_arrow(float from, float sweep, float radius, ImU32 color,
                                 float thickness) const {
  const float head = std::min(5 + 2 * thickness, sweep * radius * 0.6f), end = from + sweep;
  const float neck = end - head / radius;
  draw_arc(from, neck - from, radius, color, thickness);
  canvas_.draw_list().AddTriangleFilled(at(end, radius), at(neck, radius - head * 0.5f),
                                        at(neck, radius + head * 0.5f), color);
}

// Samples the owner once per pixel, since a ring can have more arcs than pixels.
void RingPicture::draw_arcs(const distributed::Ring& ring, float opacity) const {
  const auto steps = static_cast<std::int64_t>(turn * radius_);
  const auto owner_at = [&](std::int64_t step) {
    return ring.next(static_cast<std::uint32_t>(((2 * step + 1) << 31) / steps)).owner;
  };
  const float step = turn / static_cast<float>(steps);
  for (std::int64_t from = 0, to = 0; from < steps; from = to) {
    const NodeId owner = owner_at(from);
    while (to < steps && owner_at(to) == owner) ++to;
    draw_arc(step * static_cast<float>(from), step * static_cast<float>(to - from), radius_,
             faded(hues_[owner].fill, opacity), band_);
  }
}

// An orange glow behind the one arc that got a new owner, or would get one if the held node were
// dropped.
void RingPicture::draw_changed_arc() const {
  if (model_.vnodes() > 1 || !(held_ ? planned_.has_value() : model_.change().is_membership()))
    return;
  const auto& change = model_.compared_change();
  const distributed::Ring& ring = held_             ? *planned_
                                  : change.joined() ? change.after
                                                    : change.before;
  const NodeId node = held_ ? held_->number : change.node.id;
  const float sweep =
      turn *
      static_cast<float>(distributed::arc_balance(ring).shares[ring.nodes().index(node)].share);
  const auto noun = kit::as_noun(canvas_, "write");
  draw_arc(angle_of(ring.points_of(node)[0]) - sweep, sweep, radius_,
           faded(canvas_.theme().orange.fill, 0.4f), band_ * 2.2f);
}

void RingPicture::draw_band() const {
  const auto noun = kit::as_noun(canvas_, "");
  if (planned_) return draw_arcs(*planned_, 1);
  // Colored arcs would give away the rule that the learner is about to find.
  const bool is_secret = canvas_.has_cue("lookup") && !canvas_.has_cue("won") &&
                         model_.change().kind == ConsistentHashRing::Kind::none;
  const float revealed = canvas_.tween("arcs", is_secret ? 0 : 1, 0.8f);
  if (revealed < 1) {
    draw_arc(0, turn, radius_, mixed(canvas_.theme().line, canvas_.theme().region, 0.55f), band_);
    if (revealed > 0) draw_arcs(model_.ring(), revealed);
    return;
  }
  const auto& tokens = model_.ring().table();
  const bool fades =
      model_.change().is_membership() && tokens.size() <= 800 && !canvas_.reduced_motion();
  const float opacity =
      fades ? ease_in_out(progress_between(model_.clock(), 100ms, ConsistentHashRing::arc_handover))
            : 1;
  if (opacity < 1) draw_arcs(model_.compared_change().before, 1);
  draw_arcs(model_.ring(), opacity);
  if (model_.vnodes() <= 2) return;
  // Mark the virtual nodes while there is room for them, and otherwise only those in focus.
  const bool marks_all = static_cast<float>(tokens.size()) * 2 * band_ <= turn * radius_;
  for (std::size_t i = 0; i < tokens.size() && (marks_all || focus_.node != 0); ++i) {
    if (!marks_all && focus_.node != tokens.owner(i)) continue;
    canvas_.disc(at(angle_of(tokens.points()[i]), radius_), band_ * 0.62f, canvas_.theme().card,
                 hues_[tokens.owner(i)].fill, 2);
  }
}

// Marks where the hash space starts, unless a node is in the way.
void RingPicture::draw_degrees() const {
  if (key_orbit_ > radius_) return;
  const float edge = radius_ + band_ / 2;
  const std::string label = degrees_text(0);
  const TextSize size = chip_.y > 20 ? TextSize::medium : TextSize::small;
  for (const float side : {1.f, -1.f}) {
    const Box box = Box::around({center_.x + side * 12, center_.y - edge - 8}, 16, 13);
    const auto covers = [&](const PlacedNode& node) {
      return Box::around(at(node.angle, radius_), 2 * node_radius_, 2 * node_radius_).overlaps(box);
    };
    if (std::any_of(nodes_.begin(), nodes_.end(), covers) || !canvas_.is_free(box)) continue;
    canvas_.draw_list().AddLine(at(0, edge), at(0, edge + 10), canvas_.theme().text_soft, 1.5f);
    return canvas_.text(box.center(), label, {size, canvas_.theme().text_soft, Align::center});
  }
}

void RingPicture::draw_hub_lines(const std::string& above, const std::string& headline,
                                 ImU32 color) const {
  const auto line = [&](float y, const std::string& text, const TextStyle& style) {
    const float width = canvas_.text_width(text, style.size);
    const ImVec2 place{center_.x, center_.y + y};
    if (width <= 2 * hub_radius_ + 4 &&
        canvas_.is_free(Box::around(place, width, canvas_.line_height(style.size))))
      canvas_.text(place, text, style);
  };
  const float pitch = above.empty() ? 0 : is_large_ ? 18.f : 11.f;
  line(-pitch, above,
       {is_large_      ? TextSize::body
        : chip_.y > 20 ? TextSize::medium
                       : TextSize::small,
        canvas_.theme().text_soft, Align::center});
  line(pitch, headline, {is_large_ ? TextSize::title : TextSize::strong, color, Align::center});
}

void RingPicture::draw_hub() const {
  const Theme& theme = canvas_.theme();
  const auto hash_of = [&](std::size_t key, ConsistentHashRing::Point point) {
    draw_hub_lines(fill(texts::hash_of, {{"key", key_label(key)}}), degrees_text(point),
                   theme.blue.text);
  };
  if (planned_) {
    int moves = 0;
    for (const Key& key : model_.keys()) moves += planned_->next(key.point).owner != key.owner;
    return draw_hub_lines("", fill(texts::would_move, {{"count", moves}}), theme.orange.text);
  }
  if (held_) return;
  if (has_spare_) {
    const auto noun = kit::as_noun(canvas_, "write");
    draw_token(model_.spare(), center_, node_radius_ * (is_hub_hovered_ ? 1.25f : 1.15f));
    if (hub_radius_ < 55) return;
    return canvas_.text({center_.x, center_.y + node_radius_ * 1.25f + 16}, texts::new_node,
                        {TextSize::medium, theme.text_soft, Align::center});
  }
  if (const auto probe = shown_probe()) return hash_of(probe->index, probe->point);
  if (focus_.key) return hash_of(*focus_.key, model_.keys()[*focus_.key].point);
  const std::string each = fill(texts::hub_each, {{"count", model_.vnodes()}});
  if (canvas_.has_cue("split") && model_.vnodes() < 50 && canvas_.offers("vnodes") &&
      !labels_keys_) {
    const Box button = split_button();
    canvas_.fill(button.inset_by(is_hub_hovered_ ? -2.f : 0), theme.text, 10);
    canvas_.text(button.center(), texts::split,
                 {is_large_ ? TextSize::large : TextSize::strong, theme.region, Align::center});
    return canvas_.text(
        {center_.x, button.y - 16}, each,
        {is_large_ ? TextSize::body : TextSize::small, theme.text_soft, Align::center});
  }
  if (model_.vnodes() > 2 || hides_keys_)
    return draw_hub_lines(each, fill(texts::hub_arcs, {{"count", model_.ring().table().size()}}));
  if (canvas_.has_cue("won") && is_overloaded(canvas_, model_, model_.neighbor()))
    return draw_hub_lines(fill(texts::node_name, {{"node", node_label(model_.neighbor())}}),
                          texts::hot_spot, theme.red.text);
  if (!canvas_.has_cue("task")) draw_hub_lines(texts::hash_space, "0–360°");
}

// The key whose owner the learner is looking for. Once it is found, the key takes its color.
void RingPicture::draw_probe() const {
  const auto probe = shown_probe();
  if (!probe || !labels_keys_) return;
  const Theme& theme = canvas_.theme();
  const auto noun = kit::as_noun(canvas_, "read");
  const float progress = model_.progress_of(ConsistentHashRing::Demo::pick);
  const auto [token, owner] = model_.ring().next(probe->point);
  const bool is_found = progress < 1 || model_.found() >= 2;
  if (is_found) draw_lookup({probe->point, token, owner, owner}, ease_in_out(progress / 0.6f));
  const ImVec2 place = at(probe_.angle, key_orbit_), exact = at(angle_of(probe->point), radius_);
  canvas_.draw_list().AddLine(exact, place, theme.blue.text, 2.5f);
  canvas_.rounded(Box::around(place, chip_.x + 7, chip_.y + 7), theme.blue.text, 9);
  draw_key_chip(canvas_, Box::around(place, chip_.x, chip_.y), probe->index,
                is_found && progress > 0.6f
                    ? hues_[owner]
                    : Hue{theme.card, theme.card, theme.blue.text, theme.blue.text});
}

// A few of the 10,000 keys, as dust. Those that the last change moved are orange.
void RingPicture::draw_sample(KeyDirections& directions) const {
  const float outermost = radius_ - band_ / 2 - 6, depth = outermost - hub_radius_;
  const bool has_moved = model_.change().is_membership();
  const auto names = key_names(is_large_ ? 2000 : 700);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const auto point = model_.ring().scheme().of_key(names[i]);
    const NodeId owner = model_.ring().next(point).owner;
    const bool moved = has_moved && model_.compared_change().before.next(point).owner != owner;
    const auto [x, y] = directions.of(i, point);
    const float radius = outermost - scatter(i) * depth;
    canvas_.disc({center_.x + x * radius, center_.y + y * radius}, moved ? 2.25f : 1.5f,
                 moved ? canvas_.theme().orange.fill : hues_[owner].fill);
  }
}

// The walk from a key to its owner, and on to any other replicas.
void RingPicture::draw_lookup(const Key& key, float walked) const {
  const ImU32 color = canvas_.theme().blue.text;
  const float lane = radius_ + band_ / 2 + (is_large_ ? 9.f : 6.f), from = angle_of(key.point);
  const auto sweep_to = [&](ConsistentHashRing::Point token) {
    const float sweep = angle_of(token - key.point);
    return std::max(sweep - (node_radius_ + 2) / radius_, std::min(sweep, 0.02f));
  };
  const auto replicas = model_.replicas_of(key);
  const distributed::Ring& ring = model_.ring();
  for (std::size_t i = replicas.size(); i-- > 1;) {
    draw_arc_arrow(from, sweep_to(ring.table().points()[ring.next_of(replicas[i], key.token)]),
                   lane, mixed(color, canvas_.theme().region, 0.5f), 2);
  }
  draw_arc_arrow(from, std::max(sweep_to(key.token) * walked, 0.01f), lane, color,
                 is_large_ ? 3 : 2);
  canvas_.draw_list().AddLine(at(from, radius_), at(from, lane + 1), color, 2);
}

void RingPicture::draw_key(std::size_t index) const {
  const Theme& theme = canvas_.theme();
  const Key& key = model_.keys()[index];
  const bool is_focus = focus_.key == index;
  const bool moves =
      planned_ ? planned_->next(key.point).owner != key.owner : model_.is_moving(key);
  const bool recedes = !is_focus && focus_.key && focus_.dims_others;
  const Hue hue = moves     ? theme.orange
                  : recedes ? washed_out(theme, node_hue(theme, key.owner))
                            : hues_[key.owner];
  const auto noun = kit::as_noun(canvas_, key.migrates() ? "write" : "");
  const ImVec2 place = at(keys_[index].angle, key_orbit_), exact = at(angle_of(key.point), radius_);
  const Box chip = Box::around(place, chip_.x, chip_.y);
  canvas_.draw_list().AddLine(exact, place, hue.fill, 2);
  canvas_.disc(exact, band_ * 0.34f, theme.card, hue.fill, 1.5f);
  if (is_in_flight(key)) {
    kit::draw_box(canvas_, chip, theme.orange, kit::Look::dashed, 5);
    return;
  }
  // A key that has migrated keeps an orange outline until the next change.
  if (is_focus || (key.migrates() && !recedes && !planned_)) {
    canvas_.rounded(chip.inset_by(-3.5f), is_focus ? theme.blue.text : theme.orange.fill, 9);
    canvas_.rounded(chip.inset_by(-1.25f), theme.region, 7);
  }
  draw_key_chip(canvas_, chip, index, hue);
}

void RingPicture::draw_dot(std::size_t index, ImVec2 place) const {
  const Key& key = model_.keys()[index];
  const float size = keys_.size() > 2000 ? 1.25f : keys_.size() > 200 ? 2.f : 3.5f;
  const bool moves = model_.is_moving(key);
  canvas_.disc(place, moves ? size + 0.75f : size,
               moves ? canvas_.theme().orange.fill : hues_[key.owner].fill);
  if (focus_.key == index) canvas_.draw_list().AddCircle(place, 6, canvas_.theme().text, 0, 2);
}

void RingPicture::draw_flights() const {
  for (std::size_t i = 0; i < keys_.size() && model_.is_migrating(); ++i) {
    if (is_in_flight(model_.keys()[i])) draw_flight(i);
  }
}

// A migrating key climbs to the band, and then follows it clockwise to its new owner.
void RingPicture::draw_flight(std::size_t index) const {
  const Key& key = model_.keys()[index];
  const float progress = progress_between(model_.clock(), key.departs, key.lands);
  const float climbed = ease_in_out(5 * progress),
              traveled = ease_in_out((progress - 0.1f) / 0.85f);
  const auto [angle, radius] = keys_[index];
  const ImVec2 place =
      at(angle + (angle_of(key.point) - angle) * climbed + angle_of(key.distance()) * traveled,
         radius + (radius_ - radius) * climbed);
  if (!labels_keys_) return draw_dot(index, place);
  if (const Box chip = Box::around(place, chip_.x, chip_.y); canvas_.is_free(chip)) {
    draw_key_chip(canvas_, chip, index, canvas_.theme().orange);
  } else {
    canvas_.disc(place, chip_.y * 0.4f, canvas_.theme().orange.fill);
  }
}

void RingPicture::draw_token(NodeId number, ImVec2 place, float radius) const {
  canvas_.disc(place, radius + 2, canvas_.theme().region);
  draw_node_disc(canvas_, place, radius, number, hues_[number]);
}

void RingPicture::draw_nodes() const {
  const Theme& theme = canvas_.theme();
  const auto& change = model_.change();
  for (const auto& [number, token, angle, is_hovered] : nodes_) {
    const ImVec2 place = at(angle, radius_);
    const bool is_removed = !model_.nodes().contains(number);
    if (is_held(number, token)) continue;
    if (!labels_nodes_) {
      // Among thousands of virtual nodes, a node's first one is nothing special.
      if (model_.vnodes() > 1 && number != change.node) continue;
      canvas_.disc(place, node_radius_ - 1, theme.card,
                   is_removed ? theme.red.fill : hues_[number].fill, 2);
      continue;
    }
    const bool is_hot = is_overloaded(canvas_, model_, number);
    const auto noun = kit::as_noun(canvas_, is_hot ? "bad" : number == change.node ? "write" : "");
    if (number == change.node && model_.is_migrating() && !canvas_.reduced_motion()) {
      const float ripple =
          ease_out(progress_between(model_.clock(), 0ms, ConsistentHashRing::departure));
      canvas_.disc(place, node_radius_ * (1 + 1.2f * ripple),
                   faded(hues_[number].fill, 0.6f * (1 - ripple)));
    }
    if (is_removed) {
      kit::draw_node(
          canvas_,
          {.center = place, .radius = node_radius_, .value = node_label(number), .is_down = true});
      continue;
    }
    if (is_hot) canvas_.disc(place, node_radius_ * 1.18f + 3, theme.red.fill);
    draw_token(number, place, node_radius_ * (is_hovered ? 1.1f : 1));
  }
}

}  // namespace microsims
