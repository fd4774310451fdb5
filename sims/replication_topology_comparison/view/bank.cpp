// One bank that fills the board, and the people whose deposits it takes.

#include <cmath>

#include "replication_topology_comparison/view/diagram.hpp"
#include "replication_topology_comparison/view/staging.hpp"
#include "stage/model/words.hpp"

namespace microsims::topology_scene {

using namespace cast;

// Indexed by Receipt::Standing.
constexpr Mood moods[] = {Mood::calm, Mood::waiting, Mood::pleased, Mood::wronged};

// Ann alone uses a tree or a row of peers. With Ben, it is a row of peers or two regions.
enum class Shape { tree, peers, shared_peers, regions };

// The places are Ann's. Ben's are their mirror images.
struct ClientPlan {
  Box ground;
  Point feet;
  float height;
  Point deposit;
  float riser;          // the x at which her wires run up or down
  Side words;           // where her bubble or name goes
  float words_width;    // of her bubble or ticket
  Point ticket{};       // the middle of its top edge
  float stamp_gap = 0;  // under her deposit if she's alone, or else above the board's foot, in ems
  Flush fate_flush = {};  // of the label under her ticket
  bool is_bust = true, has_title = true;
};
// A row of nodes, with any leaders above it.
struct NodesPlan {
  float radius, row_y, pitch, leader_y = 0;
  float wires_y = 0;  // where Ann's wires run across
  Flush stamp = Flush::start;
};
struct BankPlan {
  ClientPlan alone, shared;
  NodesPlan nodes[4];    // indexed by Shape
  float west_x, east_x;  // of the two regions' leaders
  Box region_gap;        // between the two regions' grounds
  // These replace the regions' usual places, to leave room for the choices of a design.
  NodesPlan cable_nodes;
  Box cable_gap;
  float cable_stamp_gap;
  Side root_side;  // where the chip or label of a tree's root goes
  Size title;
  float reason_width, reads_pitch;
};

constexpr BankPlan wide_bank{
    .alone = {.ground = {254, 8, 738, 534},
              .feet = {84, 520},
              .height = 277,
              .deposit = {190, 304},
              .riser = 276,
              .words = Side::above,
              .words_width = 180,
              .stamp_gap = 4,
              .is_bust = false},
    .shared = {.ground = {215, 8, 570, 534},
               .feet = {64, 180},
               .height = 150,
               .deposit = {168, 108},
               .riser = 234,
               .words = Side::below,
               .words_width = 190,
               .ticket = {105, 204},
               .stamp_gap = 3.2f},
    .nodes = {{.radius = 60, .row_y = 385, .pitch = 172, .leader_y = 135},
              {.radius = 60, .row_y = 300, .pitch = 140, .wires_y = 175},
              {.radius = 50, .row_y = 240, .pitch = 109, .wires_y = 156},
              {.radius = 58, .row_y = 424, .pitch = 164, .leader_y = 196, .wires_y = 94}},
    .west_x = 322,
    .east_x = 632,
    .region_gap = {405, 76, 70, 466},
    .cable_nodes = {.radius = 50, .row_y = 378, .pitch = 164, .leader_y = 186, .wires_y = 100},
    .cable_gap = {405, 84, 70, 368},
    .cable_stamp_gap = 5.4f,
    .root_side = Side::right,
    .title = Size::subhead,
    .reason_width = 130,
    .reads_pitch = 74};

constexpr BankPlan narrow_bank{.alone = {.ground = {2, 102, 386, 298},
                                         .feet = {212, 92},
                                         .height = 86,
                                         .deposit = {318, 26},
                                         .riser = 318,
                                         .words = Side::left,
                                         .words_width = 130,
                                         .stamp_gap = 1.2f},
                               .shared = {.ground = {2, 144, 386, 258},
                                          .feet = {28, 72},
                                          .height = 68,
                                          .deposit = {31, 98},
                                          .riser = 31,
                                          .words = Side::right,
                                          .words_width = 122,
                                          .ticket = {127, 2},
                                          .stamp_gap = 0.2f,
                                          .fate_flush = Flush::end,
                                          .has_title = false},
                               .nodes = {{.radius = 34, .row_y = 316, .pitch = 94, .leader_y = 168},
                                         {.radius = 33, .row_y = 250, .pitch = 76, .wires_y = 182},
                                         {.radius = 29, .row_y = 232, .pitch = 76, .wires_y = 184},
                                         {.radius = 34,
                                          .row_y = 334,
                                          .pitch = 118,
                                          .leader_y = 204,
                                          .wires_y = 152,
                                          .stamp = Flush::end}},
                               .west_x = 93,
                               .east_x = 284,
                               .region_gap = {140, 144, 42, 258},
                               .cable_nodes = {.radius = 27,
                                               .row_y = 300,
                                               .pitch = 118,
                                               .leader_y = 188,
                                               .wires_y = 150,
                                               .stamp = Flush::end},
                               .cable_gap = {140, 142, 42, 200},
                               .cable_stamp_gap = 0.6f,
                               .root_side = Side::left,
                               .title = Size::label,
                               .reason_width = 72,
                               .reads_pitch = 45};

Shape shape_for(const Board& board, const ReplicationTopologyComparison& model) {
  const Topology topology = model.topology();
  const bool has_ben = board.shows(Part::ben) || model.clusters().last_write_of(topology, 1) > 0;
  if (board.shows(Part::cable) || board.shows(Part::cities) || topology == Topology::multi_leader)
    return Shape::regions;
  if (topology == Topology::leaderless) return has_ben ? Shape::shared_peers : Shape::peers;
  return has_ben ? Shape::regions : Shape::tree;
}

class Bank : Diagram {
 public:
  Bank(Board& board, const ReplicationTopologyComparison& model)
      : Diagram(board, model, model.topology(), {.is_large = true, .shows_whose = true}) {
    radius_ = nodes_.radius;
    hides_replicas_ = board.shows(Part::merges);
    for (const NodeId node : World::all) seats_[node] = seat_of(static_cast<int>(node));
  }

  void draw() const {
    if (board_.shows(Part::cities) || has_cable_) {
      draw_regions();
    } else {
      draw_ground(board_, client_.ground, 1.3f * em_);
    }
    draw_heading();
    draw_copy_wires();
    bool has_synced = false;
    for (const NodeId node : World::all) {
      // With two clients, anti-entropy's wires would cross their reads or bypass the cable.
      const std::optional<NodeId> peer = clusters_.updated_by(node);
      if (!peer || shape_ != Shape::peers) continue;
      draw_arrow(node_route(*peer, node), Color::peer, clusters_.can_reach(*peer, node));
      has_synced = true;
    }
    draw_write_wires();
    for (const NodeId node : World::all) {
      if (is_drawn(node)) draw_node(node);
    }
    for (const NodeId node : World::all) draw_held_copy(node);
    for (const NodeId node : World::all) draw_reason(node);
    if (topology_ == Topology::leaderless && shape_ != Shape::regions) draw_quorum(has_synced);
    const std::size_t clients = is_alone_ ? 1 : 2;
    for (std::size_t client = 0; client < clients; ++client) draw_customer(client);
    draw_verdict();
    if (board_.shows(Part::merges)) draw_merge_rules();
    for (std::size_t client = 0; client < clients; ++client) draw_deposit(client);
    draw_messages();
  }

 private:
  Mirror side_of(std::size_t client) const { return {board_.bounds(), client == 1}; }

  Point seat_of(int node) const {
    const Point middle{client_.ground.center().x, nodes_.row_y};
    if (shape_ == Shape::tree)
      return node == 0 ? Point{middle.x, nodes_.leader_y} : row(4, middle, nodes_.pitch)[node - 1];
    if (shape_ != Shape::regions) return row(5, middle, nodes_.pitch)[node];
    if (node < 2) return {plan_.west_x, node == 0 ? nodes_.leader_y : nodes_.row_y};
    if (hides_replicas_) return side_of(1)(Point{plan_.west_x, nodes_.leader_y});
    if (node == 2) return {plan_.east_x, nodes_.leader_y};
    return row(2, {plan_.east_x, nodes_.row_y}, nodes_.pitch)[node - 3];
  }

  Route client_route(std::size_t client, NodeId node) const override {
    const Mirror side = side_of(client);
    const Point start = side(client_.deposit), seat = seats_[node];
    const Point riser = side(Point{client_.riser, start.y});
    // A replica that has taken over gets its deposits along the wires under the first leader.
    if (shape_ == Shape::tree && node > 0) {
      if (std::abs(seat.x - riser.x) < 2 * radius_ && riser.x < seat.x)
        return Route{start, riser, {riser.x, seat.y - radius_}, seat}.trimmed(0, radius_ + 3);
      const float y = seats_[0].y + 1.24f * radius_ + 0.3f * em_;
      const Point rim = seat + Point{riser.x < seat.x ? -0.8f : 0.8f, -0.68f} * radius_;
      return {start, riser, {riser.x, y}, {rim.x, y}, rim};
    }
    const bool is_own_side =
        shape_ == Shape::regions && World::is_in_region_b(node) == (client == 1);
    if (is_own_side || shape_ == Shape::tree) {
      const Point turn{riser.x, seat.y - (seat.y > seats_[0].y ? 1.7f * radius_ : 0)};
      return Route{start, riser, turn, seat}.trimmed(0, radius_ + 3);
    }
    // It comes down on the client's side of the node, clear of a crown and of the other's wire.
    const float y = nodes_.wires_y - (client == 1 ? 2.4f * wire_width(board_) : 0);
    const float clearance = leads(node) ? 0.8f : 0.38f;
    const float aside = is_alone_ ? 0 : clearance * side.sign();
    const Point rim = seat - Point{aside, std::sqrt(1 - aside * aside)} * (radius_ + 3);
    return {start, riser, {riser.x, y}, {rim.x, y}, rim};
  }

  Route node_route(NodeId from, NodeId to) const override {
    const Point start = seats_[from], end = seats_[to];
    if (shape_ == Shape::regions) {
      // Between two leaders, each direction has its own wire.
      const float lane = from < to ? -1.3f : 1.3f;
      const Point aside{0, leads(from) && leads(to) ? lane * em_ : 0};
      const float gap = std::sqrt(radius_ * radius_ - aside.y * aside.y);
      return Route{start + aside, end + aside}.trimmed(gap, gap + 3);
    }
    if (shape_ != Shape::tree) {
      const Point aside{0.3f * radius_, 0};
      return via_height(start - aside, end + aside, under_row_).trimmed(radius_, 1.25f * radius_);
    }
    // The wires fan out under the leader, and the outer ones turn first.
    const float across = (end.x - seats_[0].x) / (seats_[4].x - seats_[0].x);
    const float drop = from == 0 ? 1.75f - 0.9f * std::abs(across) : 0.85f;
    const float y = seats_[0].y + 1.24f * radius_ + drop * em_;
    const Point fan{from == 0 ? 1.2f * across * em_ : 0, 0};
    return via_height(start + fan, end, y).trimmed(radius_, radius_ + 2);
  }

  Point held_copy_at(NodeId from, NodeId to) const override {
    if (shape_ == Shape::tree)
      return seats_[to] + Point{0, to > 0 ? -radius_ - 2.2f * em_ : radius_ + 1.4f * em_};
    return node_route(from, to).at(leads(to) ? 0.47f : 0.52f);
  }

  void draw_held_copy(NodeId node) const {
    const std::optional<NodeId> source = clusters_.copy_waits_at(topology_, node);
    if (!source) return;
    Envelope copy{.at = held_copy_at(*source, node),
                  .label = server_for(*source).value,
                  .destination = seats_[node],
                  .deliver = board_.action_for({phrase({"deliver-", node + 1}), {}}),
                  .drop_side = {}};
    // A row of envelopes has no room for chips, so each one says what a touch does.
    if (shape_ == Shape::tree && board_.offers(copy.deliver.command)) {
      const std::string offer = fill(texts::deliver_amount, {{"amount", copy.label}});
      copy.label = board_.fitting({offer, texts::deliver, copy.label}, nodes_.pitch - 1.5f * em_);
    }
    if (const std::uint32_t write = database_.version(*source))
      copy.color = color_of(clusters_.deposits(topology_)[write - 1].client);
    if (!clusters_.siblings(topology_, *source).empty()) copy.color = Color::down;
    draw_waiting_envelope(board_, copy);
  }

  void draw_regions() const {
    const Box& gap = has_cable_ ? plan_.cable_gap : plan_.region_gap;
    Box ground{client_.ground.x, gap.y, client_.ground.width, gap.height};
    const Box sea = Box::around(gap.center(), gap.width + 2 * em_, gap.height - 0.6f * em_);
    board_.box(moved(sea, {0, 0.2f * em_}), 0, {water_color()});
    for (int wave = 0; wave < 4; ++wave) {
      const float aside = (wave % 2 == 0 ? -0.18f : 0.18f) * gap.width;
      draw_wave(column(4, gap.center(), gap.height / 5.5f)[wave] +
                Point{aside, -0.1f * gap.height});
    }
    const Box west = cut_left(ground, gap.x - ground.x);
    draw_ground(board_, west, 1.3f * em_);
    cut_left(ground, gap.width);
    draw_ground(board_, ground, 1.3f * em_);
    if (board_.shows(Part::cities)) {
      // A rejection's label and the verdict go where these names are.
      if (verdict_of(clusters_, topology_).kind != TopologyOutcome::none || model_.rejection())
        return;
      board_.text(inside(west, Side::below, 0.4f), texts::new_york);
      board_.text(inside(ground, Side::below, 0.4f), texts::tokyo);
      return;
    }
    // It joins the two grounds, because every message between them depends on it.
    const float y = west.bottom() - 1.1f * em_;
    const Route cable{{west.right() - 0.3f * em_, y}, {ground.x + 0.3f * em_, y}};
    const bool is_cut = clusters_.is_cable_cut();
    const ImU32 sheath = board_.theme().text_soft;
    is_cut ? draw_link(board_, {.route = cable, .is_cut = true})
           : board_.line(cable, sheath, wire_width(board_));
    for (const Point plug : cable.points()) board_.disc(plug, 0.5f * em_, {sheath});
    board_.text(above(box_around(cable.at(0.5f)), 0.7f), texts::cable);
  }

  // The topology's name, or what takes its place.
  void draw_heading() const {
    if (has_cable_) return draw_design(board_, model_);
    if (has_recovery_) return draw_live_count();
    if (!client_.has_title) return;
    board_.text(inside(floor_, Side::above, 0.2f, is_alone_ ? Flush::start : Flush::center),
                title_of(topology_), {plan_.title});
  }

  void draw_live_count() const {
    const std::size_t live = database_.live();
    const Box count =
        draw_text(board_, inside(floor_, Side::above, -0.1f, Flush::start),
                  fill(texts::live_count, {{"count", live}}),
                  live < Clusters::majority ? Color::bad : Color::idle, {plan_.title});
    draw_note(board_, below(count, 0, Flush::start), texts::failover_needs, Align::left);
  }

  // Whether the client has a deposit to take somewhere.
  bool holds_deposit(std::size_t client) const {
    const Receipt& receipt = receipts_[client];
    return receipt.is_in_hand || (has_recovery_ && receipt.is_gone && receipt.write == 1);
  }

  void draw_check_on(const Box& chip) const {
    draw_badge(board_, Icon::check, {chip.right(), chip.y + 3}, 0.6f * em_, Color::down);
  }

  void draw_node(NodeId node) const {
    Server server = server_for(node);
    // On a smaller token, these words would come and go with the frame's size.
    if (has_cable_ || board_.pick(false, true)) {
      server.name.clear();
      if (!leads(node)) server.detail.clear();
    }
    const auto can_carry = [&](std::size_t client) {
      return holds_deposit(client) && board_.allows({carry_id(client, node), {}});
    };
    const bool is_up = clusters_.up(node);
    // Once the deposit has been picked up, the nodes themselves are its targets.
    const bool offers_delivery = is_alone_ && can_carry(0) &&
                                 (!has_recovery_ || (is_up && leads(node))) &&
                                 board_.canvas().input().gestures.picked.empty();
    if (offers_delivery) {
      const std::string label = fill(texts::carry, {{"name", texts::ann}, {"node", node + 1}});
      server.chips.all.push_back({texts::deliver, {{carry_id(0, node), {}}, label}, Color::write});
    } else if (shape_ == Shape::tree && (is_up || has_recovery_)) {
      server.chips.all.push_back(crash_chip({node_id(node), !is_up}, is_up, node_name(node)));
    }
    if (shape_ == Shape::tree && node == 0) server.chips.side = plan_.root_side;
    if (!is_alone_ && (can_carry(0) || can_carry(1))) {
      server.chips.is_owner_tappable = false;
      touch::explain(board_.canvas(), board_.to_canvas(bounds_of(node)), texts::pick_a_deposit);
    }
    draw_token(node, server);
  }

  // Why a node turned a deposit down, or what it had to do with losing or keeping one.
  void draw_reason(NodeId node) const {
    const Box token = bounds_of(node);
    const bool is_root = shape_ == Shape::tree && node == 0;
    const float width = is_root ? 8 * em_ : plan_.reason_width;
    const Anchor aside = is_root ? beside(token, plan_.root_side, 1.2f) : below(token, 0.75f);
    if (const auto rejection = model_.rejection(); rejection && rejection->node == node) {
      // It keeps clear of chips and of waiting copies.
      if (is_alone_ && clusters_.copy_waits_at(topology_, node)) return;
      const std::string why = fill(texts::rejections[static_cast<int>(rejection->why) - 1],
                                   {{"name", name_of_client(World::is_in_region_b(node) ? 0 : 1)}});
      if (has_cable_ && leads(node)) {
        draw_label(board_, right_of(token), why, Color::bad, 8 * em_);
        return;
      }
      const bool is_low = has_cable_ || (!is_alone_ && seats_[node].y > seats_[0].y);
      draw_label(board_, is_low ? below(token, 0.5f) : above(token, leads(node) ? 1.4f : 0.15f),
                 why, Color::bad, is_alone_ ? width : 0);
    } else if (has_recovery_) {
      draw_part_in_failover(node);
    } else if (shape_ == Shape::tree ||
               (shape_ == Shape::regions && node == 0 && receipts_[0].is_gone)) {
      const Text part = part_in_deposit(clusters_, topology_, node);
      if (part.empty()) return;
      if (clusters_.up(node)) {
        draw_label(board_, above(token, 1.7f), part, Color::bad);
      } else {
        draw_label(board_, aside, part, is_alone_ ? Color::down : Color::bad,
                   is_alone_ ? width : 8 * em_);
      }
    }
  }

  // What a crashed node has on its disk, or what a new leader has or lacks.
  void draw_part_in_failover(NodeId node) const {
    const Box token = bounds_of(node);
    if (!clusters_.up(node) && ledger_.balance(node) > 0) {
      draw_tag(board_, below(token, -board_.pick(0.9f, 0.95f)), dollars_text(ledger_.balance(node)),
               Color::write);
    } else if (clusters_.up(node) && leads(node) && receipts_[0].is_gone) {
      draw_label(board_, above(token, 1.7f), texts::took_over_without, Color::bad);
    } else if (leads(node) && has_first_deposit_survived()) {
      draw_label(board_, above(token, 1.7f), texts::had_a_copy, Color::write);
    }
  }

  // The learner is trying to lose that one, so its survival gets a reason and no stamp of success.
  bool has_first_deposit_survived() const {
    return has_recovery_ && receipts_[0].write == 1 && receipts_[0].has_survived_failover;
  }

  // The write quorum, anti-entropy, and the nodes that each client read.
  void draw_quorum(bool has_synced) const {
    const NamedValues names = {{"w", model_.rules().w}, {"acks", receipts_[0].acks}};
    const Anchor foot =
        is_alone_ ? inside(floor_, Side::below) : inside(floor_, Side::below, -0.5f, Flush::end);
    if (board_.allows({"sync", {}}) && !(is_alone_ && receipts_[0].is_in_hand)) {
      draw_chip(board_, foot, {texts::sync, {{"sync", {}}}, Color::peer});
    } else if (has_synced) {
      draw_label(board_, foot, texts::caught_up, Color::peer);
    }
    if (is_alone_) {
      draw_label(board_, {seats_[2].x, nodes_.wires_y - 2.3f * em_},
                 fill(texts::quorum_count, names),
                 receipts_[0].is_acknowledged ? Color::good : Color::write);
      return;
    }
    float y = bounds_of(0).bottom() + 0.8f * radius_;
    for (const std::size_t write : clusters_.recent_writes(topology_, true)) {
      const Text name = name_of_client(clusters_.deposits(topology_)[write - 1].client);
      draw_text(board_, {bounds_of(0).x, y}, fill(texts::read_nodes, {{"name", name}}), Color::read,
                {.align = Align::left});
      for (const NodeId node : World::all) {
        if (const auto balance = clusters_.deposits(topology_)[write - 1].read_results[node])
          draw_tag(board_, {seats_[node].x, y + 1.5f * em_}, dollars_text(*balance), Color::read);
      }
      y += plan_.reads_pitch;
    }
  }

  bool is_cut_off(std::size_t client) const {
    const std::optional<RejectedDeposit> rejection = model_.rejection();
    return rejection && rejection->why == Clusters::Rejection::cut_off &&
           clusters_.is_across_cut(Clusters::leaders[client], rejection->node);
  }

  void draw_customer(std::size_t client) const {
    const Receipt& receipt = receipts_[client];
    const Mirror side = side_of(client);
    const Box body =
        draw_person(board_, {.who = client == 0 ? Who::ann : Who::ben,
                             .feet = side(client_.feet),
                             .height = client_.height,
                             .mood = is_cut_off(client) ? Mood::wronged : moods[receipt.standing],
                             .faces_left = client == 1,
                             .is_bust = client_.is_bust})
            .bounds;
    const Anchor words = beside(body, side(client_.words), 1.2f);
    if (is_alone_) {
      const Point edge = outward(client_.words).scaled({body.width / 2, body.height / 2 + 6});
      draw_bubble(board_, words, receipt.remark, edge + body.center(), client_.words_width);
    } else if (receipt.write == 0) {
      board_.text(words, name_of_client(client), {Size::subhead});
    } else {
      draw_ticket_and_fate(client);
    }
  }

  Color fate_color(std::size_t client) const {
    const Receipt& receipt = receipts_[client];
    if (receipt.is_gone) return Color::bad;
    if (receipt.has_won) return color_of(client);
    return receipt.is_acknowledged ? Color::good : Color::down;
  }

  void draw_ticket_and_fate(std::size_t client) const {
    const Receipt& receipt = receipts_[client];
    const Box ticket = draw_ticket(client);
    std::string fate = receipt.fate;
    if (board_.shows(Part::cities) && receipt.is_acknowledged && !receipt.is_gone) {
      const double wait = distributed::simulation::to_milliseconds(receipt.latency);
      fate = fill(texts::result_acknowledged_short, {{"value", ms_text(wait)}});
    }
    draw_label(board_, below(ticket, 0.05f, side_of(client)(client_.fate_flush)), fate,
               fate_color(client), 0.92f * client_.words_width);
  }

  // What a client wrote, and what it started from.
  Box draw_ticket(std::size_t client) const {
    const Receipt& receipt = receipts_[client];
    Paper ticket{.kind = Paper::Kind::ticket,
                 .top = side_of(client)(client_.ticket),
                 .width = client_.words_width,
                 .title = fill(texts::ticket_title, {{"name", name_of_client(client)}}),
                 .items = {{texts::ticket_before, dollars_text(receipt.before)},
                           {texts::ticket_added, dollars_text(receipt.amount)}},
                 .value = dollars_text(receipt.after),
                 .color = color_of(client)};
    if (topology_ == Topology::leaderless) {
      ticket.items[0].label = texts::ticket_read;
      ticket.items[1] = {texts::ticket_acks, fill(texts::client_acks, {{"acks", receipt.acks},
                                                                       {"w", model_.rules().w}})};
    }
    if (shape_ == Shape::shared_peers) {
      ticket.items.insert(ticket.items.begin() + 1,
                          {texts::ticket_wrote, ticket.value, receipt.is_gone});
      ticket.value = fill(texts::ticket_time, {{"minute", receipt.write % 10}});
    }
    return draw_paper(board_, ticket);
  }

  void draw_merge_rules() const {
    const Seats seats = row(3, Point{floor_.center().x, nodes_.row_y}, floor_.width / 3);
    const std::vector<Deposit>& deposits = clusters_.deposits(topology_);
    for (int rule = 0; rule < 3; ++rule) {
      const auto& [id, label] = texts::merge_rules[rule];
      const Box chip = draw_chip(board_, seats[rule], {label, {{id, {}}}, Color::lead});
      std::size_t write = deposits.size();  // the last one that this rule made
      while (write > 0 && deposits[write - 1].merge != static_cast<MergeRule>(rule)) --write;
      if (write == 0) continue;
      draw_tag(board_, below(chip, 0.5f), dollars_text(ledger_.balance_after(write)), Color::down);
      if (write == deposits.size()) draw_check_on(chip);
    }
  }

  Anchor place_of(const DepositVerdict& verdict) const {
    if (is_alone_) return below(deposit_box(0), client_.stamp_gap);
    if (board_.shows(Part::merges))
      return Point{floor_.center().x, (nodes_.leader_y + nodes_.row_y) / 2};
    const bool is_mutual =
        verdict.kind == TopologyOutcome::conflict && shape_ == Shape::regions && !has_cable_;
    if (is_mutual) return inside(board_.bounds(), Side::below, 0.2f, Flush::center);
    return inside(board_.bounds(), Side::below,
                  has_cable_ ? plan_.cable_stamp_gap : client_.stamp_gap, nodes_.stamp);
  }

  void draw_verdict() const {
    const DepositVerdict verdict = verdict_of(clusters_, topology_);
    if (verdict.kind == TopologyOutcome::none || has_first_deposit_survived()) return;
    const bool is_good =
        verdict.kind == TopologyOutcome::merged || verdict.kind == TopologyOutcome::replicated;
    draw_stamp(board_, place_of(verdict), verdict.headline, is_good ? Color::good : Color::bad);
  }

  std::string deposit_label(std::size_t client) const {
    const bool is_next = has_recovery_ && holds_deposit(client);
    return deposit_text(is_next ? clusters_.next_amount(client) : receipts_[client].amount);
  }

  Box deposit_box(std::size_t client) const {
    const Point size = envelope_size(board_, deposit_label(client));
    return Box::around(side_of(client)(client_.deposit), size.x, size.y);
  }

  void draw_deposit(std::size_t client) const {
    const Receipt& receipt = receipts_[client];
    const Point at = deposit_box(client).center();
    const std::string label = deposit_label(client);
    if (receipt.is_gone && !(has_recovery_ && holds_deposit(client))) {
      draw_dropped_envelope(board_, at, label);
    } else if (holds_deposit(client)) {
      const auto draw = [&](const touch::Move&) {
        draw_flying_envelope(board_, at, label, color_of(client));
      };
      draw_movable(board_, deposit_in(deposit_box(client), client), draw, color_of(client));
    } else {
      draw_tag(board_, at, label, color_of(client));  // the start of its wire
    }
  }

  const BankPlan& plan_ = board_.pick(wide_bank, narrow_bank);
  Shape shape_ = shape_for(board_, model_);
  bool is_alone_ = shape_ == Shape::tree || shape_ == Shape::peers;
  const ClientPlan& client_ = is_alone_ ? plan_.alone : plan_.shared;
  bool has_cable_ = board_.shows(Part::cable);
  bool has_recovery_ = board_.shows(Part::recovery) && shape_ == Shape::tree;
  const NodesPlan& nodes_ = has_cable_ ? plan_.cable_nodes : plan_.nodes[static_cast<int>(shape_)];
  Box floor_ = client_.ground.inset_by(0.6f * em_);
  float under_row_ = nodes_.row_y + 2.12f * nodes_.radius;  // where the wires between peers run
  Receipt receipts_[2] = {receipt_of(clusters_, topology_, 0), receipt_of(clusters_, topology_, 1)};
};

void draw_bank(Board& board, const ReplicationTopologyComparison& model) {
  Bank{board, model}.draw();
}

}  // namespace microsims::topology_scene
