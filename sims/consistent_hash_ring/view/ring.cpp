#include "consistent_hash_ring/view/ring.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "consistent_hash_ring/balancing.hpp"
#include "consistent_hash_ring/staging.hpp"
#include "stage/draw/easing.hpp"

namespace microsims::ring_sim {

using namespace cast;

int key_limit(const Board& board, const ConsistentHashRing& model) {
  if (model.counts_sample()) return board.shows(Part::balancing) ? load_limit_of(model) : 0;
  if (board.shows(Part::limit_three)) return even_share;
  return board.shows(Part::limit_four) ? most_keys : 0;
}

RingPicture::RingPicture(Board& board, const ConsistentHashRing& model, const Dial& dial,
                         Point dock, std::vector<Box> hub)
    : board_(board),
      model_(model),
      outcome_(model.outcome()),
      dial_(dial),
      labels_keys_(outcome_.has_named_keys() && !model.counts_sample()) {
  if (board.shows(Part::lookup)) {
    // A key stays until its walk has ended, and the second one stays for good.
    probe_ = model.probe(outcome_.found - (outcome_.demo_progress(Demo::pick) < 1));
  }
  place_tokens();
  place_keys(std::move(hub));
  board.disc(dial.center, dial.radius, {board.theme().board});
  if (board.shows(Part::balancing) && model.settings().vnodes > 1) {
    offer_swaps();
  } else if (board.shows(Part::balancing)) {
    if (balancing_of(model) == Balancing::uneven) offer_drags();
  } else if (board.shows(Part::movable) || board.has_layout(Layout::specified)) {
    offer_drags();
  }
  // A figure needs no spare node, unless its author has left out Add Node.
  const bool needs_spare = !board.canvas().is_figure || !board.offers({"add-node", {}});
  if (needs_spare && labels_keys_ && !tokens_.empty() &&
      board.allows({placement_id(model.spare(), 0), {}})) {
    spare_ = {model.spare(), 0, 0, 0, dock};
    offer_drag(*spare_);
  }
}

// In the figure, a tap both lifts a node and reveals its chip, and the two end together.
void RingPicture::offer_drags() {
  const bool hides_chips = board_.canvas().hides_chips;
  Pointer::Gestures& gestures = board_.canvas().input().gestures;
  if (hides_chips && gestures.reached.empty()) gestures.picked.clear();
  const std::string was_picked = gestures.picked;
  for (Token& token : tokens_) {
    if (model_.nodes().contains(token.node)) offer_drag(token);
  }
  if (!hides_chips || gestures.picked == was_picked) return;
  gestures.reached = gestures.picked;
  for (const Token& token : tokens_) {
    if (gestures.picked == placement_id(token.node, 0)) gestures.reached = removal_id(token.node);
  }
}

void RingPicture::offer_swaps() {
  if (balancing_of(model_) != Balancing::split || outcome_.swaps >= max_swaps) return;
  for (Token& token : tokens_) {
    if (token.index == 1) drag_to_swap(board_, model_, dial_, token, tokens_);
  }
}

void RingPicture::place_tokens() {
  std::vector<float> angles;
  const auto place = [&](const distributed::Node& node) {
    for (unsigned index = 0; index < (model_.settings().vnodes == 2 ? 2U : 1U); ++index) {
      tokens_.push_back({node.id, index, model_.home_of(node, index), 0});
      angles.push_back(angle_of(tokens_.back().hash));
    }
  };
  for (const distributed::Node& node : model_.nodes()) place(node);
  // A removed node stays until the next change, to show where its keys came from.
  if (outcome_.change.kind == Kind::left) place(model_.compared_change().node);
  const Point size = Point{2.05f, 2.3f} * dial_.token;
  if (static_cast<float>(tokens_.size()) * size.y > 0.85f * full_turn * dial_.orbit())
    return tokens_.clear();
  spread_out(angles, dial_.orbit(), size);
  for (std::size_t i = 0; i < tokens_.size(); ++i) {
    tokens_[i].angle = angles[i];
    tokens_[i].at = dial_.at(angles[i], dial_.orbit());
  }
}

void RingPicture::place_keys(std::vector<Box> hub) {
  std::vector<TaggedKey> keys;
  for (std::size_t i = 0; labels_keys_ && i < outcome_.keys.size(); ++i)
    keys.push_back({i, outcome_.keys[i].point});
  if (probe_) keys.push_back({probe_->index, probe_->point});
  const float em = board_.em();
  hub.push_back(Box::around(dial_.center, 6 * em,
                            (hub.empty() ? 4.6f : 2.2f) * em));  // for a number, or just a chip
  const float radius = shows_replicas()
                           ? replica_radius(model_.settings().replicas() - 1) - 0.4f * em
                           : dial_.radius - dial_.band() - 0.15f * em;
  tags_ = hang_tags(board_, model_, dial_, radius, keys, hub);
}

// The second replica's band runs inside the owner's, and the third's inside that.
float RingPicture::replica_radius(int replica) const {
  return dial_.radius - (0.35f + 0.85f * static_cast<float>(replica)) * dial_.band();
}

void RingPicture::offer_drag(Token& token) {
  if (!board_.offers({placement_id(token.node, token.index), {}})) return;
  const TokenDrag drag = drag_token(board_, model_, dial_, token, tokens_);
  if (token.is_lifted) lifted_ = token.node;
  if (token.is_lifted && !token.is_dragged) spots_ = drag.spots;
  if (drag.degrees) preview_ = &model_.preview(token.node, token.index, *drag.degrees);
}

bool RingPicture::has_migrated(const Key& key) const {
  if (preview_ || !board_.shows(Part::newcomer)) return key.from != key.owner;
  return key.owner == outcome_.change.node;
}

int RingPicture::migrated_keys() const {
  int count = 0;
  for (const Key& key : outcome_.keys) count += has_migrated(key) && !outcome_.is_moving(key);
  return count;
}

void RingPicture::draw_arrow(float from, float sweep, ImU32 color) const {
  const float width = dial_.band(), head = 1.7f * width / dial_.radius;
  const float start = from + 0.6f * width / dial_.radius, neck = from + sweep - head;
  if (neck <= start) return board_.line(dial_.arc(from, sweep, dial_.radius), color, 0.7f * width);
  board_.line(dial_.arc(start, neck - start, dial_.radius), color, width);
  board_.polygon({dial_.at(from + sweep, dial_.radius), dial_.at(neck, dial_.radius - width),
                  dial_.at(neck, dial_.radius + width)},
                 {color});
}

void RingPicture::draw_glow(float from, float sweep, Color color) const {
  const float width = 2.6f * dial_.band(), cap = std::min(width / dial_.radius, sweep) / 2;
  const Pen::Scope noun = board_.as_noun(color);
  board_.line(dial_.arc(from + cap, sweep - 2 * cap, dial_.radius),
              mixed(board_.theme().region, board_.hue(color).fill, 0.42f), width);
}

void RingPicture::draw_arcs(const distributed::Ring& ring) const {
  const auto& table = ring.table();
  const auto color_of = [&](NodeId node) { return owner_hue(board_.theme(), node).fill; };
  if (model_.settings().vnodes <= 2) {
    for (std::size_t i = 0; i < table.size(); ++i) {
      const Hash start = table.points()[(i + table.size() - 1) % table.size()];
      draw_arrow(angle_of(start), angle_of(table.points()[i] - start), color_of(table.owner(i)));
    }
    return;
  }
  // A ring can have more arcs than pixels, so this looks up the owner of each half degree.
  constexpr std::uint64_t steps = 720;
  const auto hash_at = [](std::uint64_t step) { return static_cast<Hash>((step << 32) / steps); };
  for (std::uint64_t from = 0, to = 0; from < steps; from = to) {
    const NodeId owner = ring.next(hash_at(from)).owner;
    while (to < steps && to < from + 6 && ring.next(hash_at(to)).owner == owner) ++to;
    // Neighbors overlap a little, so that no seam shows.
    const float start = angle_of(hash_at(from)) - 0.003f, end = angle_of(hash_at(to));
    const float half = 0.6f * dial_.band();
    board_.polygon({dial_.at(start, dial_.radius - half), dial_.at(start, dial_.radius + half),
                    dial_.at(end, dial_.radius + half), dial_.at(end, dial_.radius - half)},
                   {color_of(owner)});
  }
  // Each virtual node is a pin, while there is room for them.
  const float room = full_turn * dial_.radius / static_cast<float>(table.size());
  const float pin = std::min(0.55f * dial_.band(), 0.6f * room);
  for (std::size_t i = 0; pin >= 1 && i < table.size(); ++i) {
    const float angle = angle_of(table.points()[i]);
    const Point head = dial_.at(angle, dial_.radius + 1.1f * dial_.band() + pin);
    board_.line({dial_.at(angle, dial_.radius), head}, color_of(table.owner(i)), 0.4f * pin);
    board_.disc(head, pin, {color_of(table.owner(i))});
  }
}

// Under each arc runs a thinner one for each further node that stores its keys.
void RingPicture::draw_replica_arcs(const distributed::Ring& ring) const {
  const auto& table = ring.table();
  const auto replicas = static_cast<std::size_t>(model_.settings().replicas());
  for (std::size_t i = 0; i < table.size(); ++i) {
    const Hash end = table.points()[i];
    const Hash start = table.points()[(i + table.size() - 1) % table.size()];
    const float gap = std::min(0.5f * dial_.band() / dial_.radius, angle_of(end - start) / 2);
    const std::vector<NodeId> holders = ring.preference_list_of_hash(end, replicas);
    for (std::size_t replica = 1; replica < holders.size(); ++replica) {
      const Hue hue = replica_hue(board_.theme(), holders[replica]);
      const Route route = dial_.arc(angle_of(start) + gap, angle_of(end - start) - 2 * gap,
                                    replica_radius(static_cast<int>(replica)));
      board_.line(route, mixed(hue.edge, ink, 0.15f), 0.72f * dial_.band());
      board_.line(route, hue.fill, 0.45f * dial_.band());
    }
  }
}

// Marks the arcs that a removed node had, or all those whose keys overload a node with replicas.
void RingPicture::draw_reasons() const {
  const auto glow_arcs = [&](const distributed::Ring& ring, NodeId node, Color color) {
    const auto& table = ring.table();
    const auto replicas =
        static_cast<std::size_t>(color == Color::bad ? model_.settings().replicas() : 1);
    for (std::size_t i = 0; i < table.size(); ++i) {
      const std::vector<NodeId> holders = ring.preference_list_of_hash(table.points()[i], replicas);
      if (std::find(holders.begin(), holders.end(), node) == holders.end()) continue;
      const Hash start = table.points()[(i + table.size() - 1) % table.size()];
      draw_glow(angle_of(start), angle_of(table.points()[i] - start), color);
    }
  };
  const Change& change = outcome_.change;
  if (lifted_ != 0 || change.kind == Kind::none) return;
  if (shows_replicas() && model_.is_overloaded(outcome_.fullest, key_limit(board_, model_))) {
    glow_arcs(model_.ring(), outcome_.fullest, Color::bad);
  } else if (change.kind == Kind::left && model_.settings().vnodes == 2) {
    glow_arcs(model_.compared_change().before, change.node, Color::write);
  } else if (change.handover && (change.is_membership() || board_.shows(Part::newcomer))) {
    draw_glow(angle_of(change.handover->start),
              angle_of(change.handover->end - change.handover->start), Color::write);
  }
}

void RingPicture::draw_band() const {
  draw_reasons();
  if (probe_ && board_.shows(Part::rule))
    draw_glow(angle_of(probe_->point), angle_of(probe_->distance()), Color::read);
  if (const auto index = model_.settings().followed()) {
    const Key& key = outcome_.keys[*index];
    draw_glow(angle_of(key.point), angle_of(key.distance()), Color::read);
  }
  const Pen::Scope noun = board_.as_noun(Color::idle);
  // Colored arcs would give away the rule that the learner is about to find.
  if (probe_ && !board_.shows(Part::rule))
    return board_.disc(dial_.center, dial_.radius, {0, board_.theme().rail, dial_.band()});
  if (shows_replicas() && model_.settings().vnodes <= 2) draw_replica_arcs(shown().ring());
  draw_arcs(shown().ring());
}

bool RingPicture::is_in_flight(const Key& key) const {
  return !preview_ && outcome_.is_moving(key) && outcome_.clock >= key.departs &&
         !board_.canvas().reduced_motion();
}

// A migrating key climbs to the band, and then follows it clockwise to its new owner.
Point RingPicture::flight_position(const Key& key, float angle, float distance) const {
  const float progress = progress_between(outcome_.clock, key.departs, key.lands);
  const float climbed = ease_in_out(5 * progress), gone = ease_in_out((progress - 0.1f) / 0.85f);
  return dial_.at(angle + (angle_of(key.point) - angle) * climbed + angle_of(key.distance()) * gone,
                  distance + (dial_.radius - distance) * climbed);
}

// Too many keys to label become dots, and of thousands only the first are drawn.
void RingPicture::draw_key_dots() const {
  const std::vector<Key>& keys =
      model_.counts_sample() ? shown().sample().drawn : shown().outcome().keys;
  // A counter or a chip needs more room than a step's number.
  const bool is_thin = model_.counts_sample() && !board_.shows(Part::positions);
  const float band = (is_thin ? 0.13f : 0.22f) * dial_.radius;
  const Change& change = shown().outcome().change;
  const auto count = std::min(keys.size(), static_cast<std::size_t>(32 * band));
  const float size = (count > 200 ? 0.11f : 0.2f) * board_.em();
  for (std::size_t i = 0; i < count; ++i) {
    Key key = keys[i];
    // New virtual nodes move most keys, and orange would hide how evenly they are spread. So would a drag's.
    const bool is_shown_moving =
        board_.shows(Part::balancing) ? change.is_membership() : change.node != 0;
    const bool moves = key.from != key.owner && is_shown_moving;
    if (moves && model_.counts_sample() && change.is_membership()) {
      key.departs = outcome_.ends / 4;  // the sample's keys travel together
      key.lands = outcome_.ends;
    }
    // Golden-ratio steps scatter the dots evenly.
    const float depth = static_cast<float>(i * 40503U % 65536U) / 65536.f;
    const float distance = dial_.radius - 1.2f * dial_.band() - band * depth;
    const Pen::Scope noun = board_.as_noun(moves ? Color::write : Color::idle);
    const float angle = angle_of(key.point);
    board_.disc(
        is_in_flight(key) ? flight_position(key, angle, distance) : dial_.at(angle, distance),
        moves ? 1.3f * size : size,
        {moves ? board_.hue(Color::write).fill : owner_hue(board_.theme(), key.owner).fill});
  }
}

// Joins a key's tag to its dot on the band.
void RingPicture::draw_stem(Hash hash, const Box& tag, ImU32 color) const {
  const Point exact = dial_.at(angle_of(hash), dial_.radius);
  board_.line({exact, nearest_in(tag.inset_by(0.2f * board_.em()), exact)}, color,
              0.15f * board_.em());
  board_.disc(exact, 0.48f * dial_.band(), {white, ink, 0.1f * board_.em()});
}

std::vector<Plate> RingPicture::plates_of(const Key& key, std::size_t most) const {
  const NodeId holder = shown().outcome().holder(key);
  std::vector<Plate> plates{{model_.names().mark(holder)}};
  const std::vector<NodeId> replicas = shown().replicas_of(key);
  for (std::size_t i = 1; i < std::min(most, replicas.size()); ++i)
    plates.push_back({model_.names().mark(replicas[i]), replica_hue(board_.theme(), replicas[i])});
  return plates;
}

void RingPicture::draw_keys() const {
  const Hue& orange = board_.hue(Color::write);
  const Outcome& outcome = shown().outcome();
  for (std::size_t i = 0; i < outcome.keys.size(); ++i) {
    const Key& key = outcome.keys[i];
    const bool is_marked = has_migrated(key);
    const Pen::Scope noun = board_.as_noun(is_marked ? Color::write : Color::idle);
    draw_stem(key.point, tags_[i].box,
              is_marked ? orange.fill : owner_hue(board_.theme(), key.owner).fill);
  }
  for (std::size_t i = 0; i < outcome.keys.size(); ++i) {
    const Key& key = outcome.keys[i];
    const bool is_followed = model_.settings().followed() == i;
    const bool is_marked = has_migrated(key);
    const Hue hue = outcome.is_moving(key) ? orange : owner_hue(board_.theme(), key.owner);
    const Pen::Scope noun = board_.as_noun(is_marked ? Color::write : Color::idle);
    const Box box = tags_[i].box;
    const touch::Action select{
        {"follow-key", is_followed ? 0 : static_cast<double>(i + 1)},
        fill(is_followed ? texts::unfollow : texts::follow, {{"key", model_.names().key(i)}})};
    touch::tap(board_.canvas(), model_, board_.to_canvas(box), select);
    if (!board_.allows(select.command)) board_.explain_inert(box);
    // A key that has migrated keeps an orange rim until the next change.
    if (is_followed || is_marked) {
      board_.box(box.inset_by(-0.2f * board_.em()), 7,
                 {is_followed ? board_.theme().text : orange.fill});
    }
    if (is_in_flight(key)) {
      board_.box(box, 4, {board_.theme().board});
    } else {
      draw_key(board_, box, tags_[i].words, hue, is_marked, plates_of(key, tags_[i].plates),
               plate_width(board_, model_));
    }
  }
}

// Once its owner is picked, an arrow runs from the key to that node, and the key takes its color.
void RingPicture::draw_probe() const {
  const Theme& theme = board_.theme();
  const float walked = ease_in_out(outcome_.demo_progress(Demo::pick) / 0.6f);
  const bool is_found = outcome_.demo_progress(Demo::pick) < 1 || outcome_.found >= 2;
  const NodeId owner = probe_->owner;
  const Hue hue = owner_hue(theme, owner);
  if (is_found && !board_.shows(Part::rule))
    draw_arrow(angle_of(probe_->point), angle_of(probe_->distance()) * walked, hue.fill);
  const Box box = tags_.back().box;
  const bool is_owned = is_found && walked == 1;
  draw_stem(probe_->point, box, theme.text);
  board_.box(box.inset_by(-0.2f * board_.em()), 7, {theme.text});
  const Plate plate[] = {{is_owned ? model_.names().mark(owner) : "?"}};
  draw_key(board_, box, tags_.back().words, is_owned ? hue : Hue{theme.region, 0, theme.text, 0},
           false, plate, plate_width(board_, model_));
}

Health RingPicture::health_of(NodeId node) const {
  if (!model_.nodes().contains(node))
    return board_.shows(Part::failure) ? Health::down : Health::up;
  // Counting the labeled keys is the puzzle, so it gives no verdict during the drag.
  if (preview_ && labels_keys_) return Health::up;
  return shown().is_overloaded(node, key_limit(board_, model_)) ? Health::overloaded : Health::up;
}

Box RingPicture::draw_node(const Token& token) const {
  const Theme& theme = board_.theme();
  const bool is_spare = spare_ && &token == &*spare_;
  const bool is_removed = !is_spare && !model_.nodes().contains(token.node);
  const Hue hue = is_removed ? Hue{theme.board, theme.rail, theme.text_soft, theme.rail}
                             : owner_hue(theme, token.node);
  const Health health = is_spare ? Health::up : health_of(token.node);
  const bool is_hot = health == Health::overloaded;
  Color color = token.node == outcome_.change.node ? Color::write : Color::idle;
  if (is_hot) color = Color::bad;
  // Where only some tokens move, the cast's own glow is too faint to tell them apart.
  if (token.is_movable && board_.shows(Part::balancing)) {
    const bool is_spot = token.index == 1 && !token.is_lifted &&
                         std::any_of(tokens_.begin(), tokens_.end(),
                                     [](const Token& other) { return other.is_lifted; });
    board_.disc(
        token.at + Point{0, 0.12f * dial_.token}, 1.4f * dial_.token,
        {mixed(theme.region, hue.fill, 0.35f), is_spot ? board_.hue(Color::write).text : hue.text,
         (is_spot ? 0.25f : 0.1f) * board_.em()});
  }
  const Box bounds =
      draw_server(board_, {.at = token.at,
                           .radius = dial_.token,
                           .number = model_.names().mark(token.node),
                           .color = color,
                           .health = health,
                           .glows = token.is_movable && !is_hot && board_.shows(Part::movable),
                           .chips = {.is_owner_tappable = false},
                           .hue = &hue,
                           .group = is_spare ? "spare" : phrase({token.index, " "})});
  return bounds.inset_by(health == Health::up ? 0 : -0.3f * dial_.token);
}

void RingPicture::draw() {
  draw_band();
  for (const Token& token : tokens_) {
    if (token.is_lifted && preview_) continue;
    const bool is_here = model_.nodes().contains(token.node);
    const Pen::Scope noun = board_.as_noun(Color::idle);
    board_.line({dial_.at(angle_of(token.hash), dial_.radius - 0.7f * dial_.band()),
                 dial_.at(angle_of(token.hash), dial_.radius + 0.9f * dial_.band()),
                 dial_.at(token.angle, dial_.orbit())},
                is_here ? board_.theme().text : board_.theme().rail, 0.3f * dial_.band());
  }
  labels_keys_ ? draw_keys() : draw_key_dots();
  if (probe_) draw_probe();
  for (Token& token : tokens_) {
    token.bounds =
        token.is_lifted ? dial_.face(dial_.at(token.angle, dial_.orbit())) : draw_node(token);
  }
  if (!spare_ || spare_->is_lifted) return;
  const float room = 2 * (board_.bounds().width - spare_->at.x);
  const std::string name = model_.names().has_own_nodes() ? model_.names().node(spare_->node)
                                                          : std::string{texts::new_node};
  const Box server = draw_node(*spare_);
  const std::string words = board_.fitting({name, texts::is_new}, 0.8f * room);
  const Box place = board_.box_at(below(server, 0.1f), board_.measure(words, {.is_bold = false}));
  if (board_.is_free(place)) draw_note(board_, place.center(), words);
}

void RingPicture::draw_moving_things() const {
  for (std::size_t i = 0; labels_keys_ && i < outcome_.keys.size(); ++i) {
    const Key& key = outcome_.keys[i];
    if (!is_in_flight(key)) continue;
    const Point home = tags_[i].box.center();
    draw_flying_envelope(board_,
                         flight_position(key, tags_[i].angle, (home - dial_.center).length()),
                         model_.names().short_key(i), Color::write);
  }
  // The band hides most of the circles that the cast draws around the spots.
  for (const int degrees : spots_) {
    board_.disc(dial_.at(static_cast<float>(degrees) * full_turn / 360, dial_.radius),
                0.45f * dial_.token + 0.3f * board_.em(),
                {0, board_.hue(Color::write).text, 0.25f * board_.em()});
  }
  for (const Token& token : tokens_) {
    if (token.is_lifted) draw_node(token);
  }
  if (spare_ && spare_->is_lifted) draw_node(*spare_);
}

}  // namespace microsims::ring_sim
