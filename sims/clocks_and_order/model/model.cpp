#include "clocks_and_order/model/model.hpp"

#include <algorithm>

#include "clocks_and_order/text_lists.hpp"
#include "stage/model/words.hpp"

namespace microsims {

namespace texts = clocks_and_order_texts;

using distributed::BoundedClock, distributed::Generator, distributed::Order;
using distributed::simulation::MessageId, distributed::simulation::milliseconds;

namespace {

constexpr Named node_choices[] = {
    {"1", texts::editor_1}, {"2", texts::editor_2}, {"3", texts::editor_3}};
// In the order of Stamp.
constexpr Named stamp_names[] = {{"wall", texts::wall},
                                 {"lamport", texts::lamport},
                                 {"vector", texts::vector},
                                 {"hybrid", texts::hybrid},
                                 {"truetime", texts::truetime}};

// Node 1 is ahead by the full skew, node 2 is accurate, and node 3 is halfway between them.
std::vector<Time> offsets_of(int skew) {
  return {milliseconds(skew), 0, milliseconds(skew / 2)};
}

// TrueTime is only correct if its uncertainty covers the worst clock.
BoundedClock bounds_of(int skew) {
  BoundedClock bounds;
  bounds.base = milliseconds(std::max(skew, 1));
  return bounds;
}

}  // namespace

ClocksAndOrder::ClocksAndOrder(std::uint64_t seed)
    : ProtocolModelOf({slow_motion},
                      {offsets_of(initial_skew), Generator{seed}, bounds_of(initial_skew)}) {
  declare();
}

Time ClocksAndOrder::offset(NodeId node) const {
  return offsets_of(skew_)[node];
}

void ClocksAndOrder::declare() {
  controls_.choice("node", texts::node, node_, node_choices).shown(Shown::never);
  const auto write = [this] {
    is_by_hand_ = false;
    act_and_track_send([this] { protocol_.write(chosen(), true); });
  };
  controls_.button("write", texts::write, MarkKind::write, write)
      .shown(Shown::never)
      .when([this] { return !is_full(); }, texts::run_is_full);
  controls_.choice("stamp", texts::stamp, stamp_, stamp_names)
      .shown(Shown::main)
      .effect(Effect::replays_moves)
      .on_change([this] { act([this] { protocol_.let_writers_wait(stamp_ == Stamp::bounded); }); });
  Control& skew = controls_.slider("skew", texts::skew, skew_, {0, 100, 10});
  skew.in_experiment(texts::ask_gap).shown(Shown::main).effect(Effect::replays_moves);
  skew.value_text = [this] { return ms_text(skew_); };
  skew.why_irrelevant = [this] { return is_logical() ? texts::ignores_skew : Text{}; };
  skew.changed = [this] {
    events_before_skew_change_ = protocol_.events().events().size();
    act([this] { protocol_.set_clocks(offsets_of(skew_), bounds_of(skew_)); });
  };
  declare_moves();
}

void ClocksAndOrder::declare_moves() {
  for (NodeId from = 0; from < nodes; ++from) {
    const auto save = [this, from] {
      act([&] {
        is_by_hand_ = true;
        protocol_.write(from, false);
        next_turn_ = protocol_.now() + save_time;
      });
    };
    controls_
        .button(save_id(from), fill(texts::save_as, {{"editor", editor(from)}}), MarkKind::write,
                save)
        .shown(Shown::in_scene)
        .when([this] { return !moving() && !is_full(); },
              [this] { return is_full() ? texts::run_is_full : texts::not_yet; });
    for (NodeId to = 0; to < nodes; ++to) {
      if (to == from) continue;
      controls_
          .button(send_id(from, to),
                  fill(texts::send_to, {{"editor", editor(from)}, {"other", editor(to)}}),
                  [this, from, to] { act_and_track_send([&] { protocol_.send(from, {to}); }); })
          .shown(Shown::in_scene)
          .when([this, from] { return !moving() && !protocol_.known(from).empty(); },
                [this] { return moving() ? texts::not_yet : texts::knows_nothing; });
    }
  }
}

Time ClocksAndOrder::next_event_time() const {
  const Time next = protocol_.next_event();
  return next_turn_ > protocol_.now() ? std::min(next, next_turn_) : next;
}

NodeId ClocksAndOrder::participants() const {
  return is_by_hand_ && protocol_.known(2).empty() ? 2 : nodes;
}

std::vector<ClocksAndOrder::Transfer> ClocksAndOrder::transfers() const {
  std::vector<Transfer> transfers;
  for (const auto& packet : protocol_.in_flight()) {
    if (packet.lost()) continue;
    const MessageId original = packet.copy_of ? packet.copy_of : packet.id;
    const auto sent = std::find_if(sends_.rbegin(), sends_.rend(), [&](const Send& send) {
      return send.first_message <= original;
    });
    if (sent == sends_.rend()) continue;
    const auto later = std::find_if(transfers.begin(), transfers.end(), [&](const Transfer& other) {
      return other.arrives_at > packet.arrives_at;
    });
    transfers.insert(later, {pace().run_mapping(first_message_number_).number(packet.id),
                             sent->event, packet.to, packet.arrives_at});
  }
  return transfers;
}

// Packets don't expose the event that sent them, so this keeps track of it for the scene.
void ClocksAndOrder::act_and_track_send(Callback<void()> action) {
  const MessageId first_message = protocol_.messages_sent() + 1;
  act(action);
  if (protocol_.messages_sent() >= first_message)
    sends_.push_back({first_message, protocol_.events().events().size() - 1});
}

std::vector<Lane> ClocksAndOrder::lanes() const {
  return {{editor(0)}, {editor(1)}, {editor(2)}};
}

std::vector<MessageKind> ClocksAndOrder::message_kinds() const {
  return {{"value", texts::message_value, MarkKind::write}};
}

bool ClocksAndOrder::replicas_agree() const {
  const Writes first = protocol_.values(0, stamp_);
  return first == protocol_.values(1, stamp_) &&
         (participants() == 2 || first == protocol_.values(2, stamp_));
}

ClocksAndOrder::Writes ClocksAndOrder::kept_nowhere(Writes writes, Stamp stamp) const {
  for (NodeId node = 0; node < nodes; ++node) {
    for (const std::size_t kept : protocol_.values(node, stamp)) std::erase(writes, kept);
  }
  return writes;
}

ClocksAndOrder::Writes ClocksAndOrder::ever_lost(Stamp stamp) const {
  const StampedEvents& events = protocol_.events();
  Writes so_far, lost;
  for (const std::size_t write : events.writes()) {
    so_far.push_back(write);
    if (events.done(stamp, events.kept(stamp, so_far).back()) < event(write).at)
      lost.push_back(write);
  }
  return kept_nowhere(std::move(lost), stamp);
}

std::size_t ClocksAndOrder::stored_after(std::size_t of) const {
  Writes known = protocol_.known(event(of).node);
  std::erase_if(known, [&](std::size_t write) {
    return write != of && !protocol_.events().happened_before(write, of);
  });
  return protocol_.events().kept(stamp_, known).back();
}

bool ClocksAndOrder::sees_concurrent(std::size_t a, std::size_t b) const {
  return protocol_.events().compare(stamp_, a, b) == Order::concurrent;
}

bool ClocksAndOrder::last_two_concurrent() const {
  const Writes writes = protocol_.events().writes();
  return writes.size() > 1 &&
         !protocol_.events().happened_before(writes[writes.size() - 2], writes.back());
}

// Whether vector clocks are selected and have produced siblings at some point.
bool ClocksAndOrder::has_had_siblings() const {
  const Writes writes = protocol_.events().writes();
  for (std::size_t i = 1; i < writes.size() && stamp_ == Stamp::vector; ++i) {
    if (sees_concurrent(writes[i - 1], writes[i])) return true;
  }
  return false;
}

// The editor to suggest for a concurrent write.
NodeId ClocksAndOrder::second_writer() const {
  const NodeId first = event(protocol_.events().writes().back()).node;
  return chosen() != first ? chosen() : first == 1 ? 0 : 1;
}

// Waits 20 ms so that the second write is clearly later.
std::string_view ClocksAndOrder::moment() const {
  if (is_by_hand_) return {};
  const auto packets = protocol_.in_flight();
  if (packets.empty() || is_full() || has_had_siblings()) return {};
  const Writes writes = protocol_.events().writes();
  const StampedEvents::Event& last = event(writes.back());
  const bool first = !last_two_concurrent();
  const auto& known = protocol_.known(second_writer());
  const bool unheard = known.empty() || known.back() != writes.back();
  return first && unheard && protocol_.now() - last.at >= milliseconds(20)
             ? id_of(stamp_names, stamp_)
             : "";
}

void ClocksAndOrder::state(Json& json) const {
  const StampedEvents& events = protocol_.events();
  const auto id = [](std::size_t event) { return phrase({"e", event + 1}); };
  json.member("stamp", id_of(stamp_names, stamp_));
  json.objects("nodes", std::vector<NodeId>{0, 1, 2}, [&](NodeId node) {
    const Writes values = protocol_.values(node, stamp_);
    json.member("id", node_id(static_cast<int>(node)));
    json.member("offsetMs", distributed::simulation::to_milliseconds(offset(node)));
    json.member("value", values.size() == 1 ? std::optional{id(values[0])} : std::nullopt);
    json.values("values", values, id);
  });
  json.objects("events", events.events(), [&](const StampedEvents::Event& event) {
    constexpr const char* kinds[] = {"write", "send", "receive"};
    const auto number = static_cast<std::size_t>(&event - events.events().data());
    json.member("id", id(number));
    json.member("node", node_id(static_cast<int>(event.node)));
    json.member("kind", kinds[event.kind]);
    json.member("at", distributed::simulation::to_milliseconds(event.at));
    json.member("stamp", stamp_text(number));
  });
  const Writes writes = events.writes(), kept = events.kept(stamp_, writes);
  json.member("winner", kept.size() == 1 ? std::optional{id(kept[0])} : std::nullopt);
  json.values("lost", lost_writes(), id);
  json.key("concurrent").array([&] {
    for (std::size_t a = 0; a < writes.size(); ++a) {
      for (std::size_t b = a + 1; b < writes.size(); ++b) {
        if (!sees_concurrent(writes[a], writes[b])) continue;
        json.value(std::vector<std::string>{id(writes[a]), id(writes[b])});
      }
    }
  });
  write_metrics(json, metrics());
}

}  // namespace microsims
