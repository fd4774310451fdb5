// Names each situation, and then words it for the status line and a screen reader.

#include "replica_repair/narrator.hpp"

#include "replica_repair/experiments/findings.hpp"
#include "replica_repair/model/model.hpp"
#include "replica_repair/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims::repair_sim {
namespace {

namespace texts = replica_repair_texts;
using Mechanism = ReplicaRepair::Mechanism;
using Move = ReplicaRepair::Move;

enum class Situation {
  write_in_flight,
  hints_in_flight,
  read_in_flight,
  repair_in_flight,
  hashes_in_flight,

  // The latest move's result says it all.
  write_failed,
  read_revived,
  read_stale,
  read_unrepaired,
  read_deleted,
  read_latest,
  compared_without_replica,

  // A replica is down.
  hints_held,
  all_down,
  delete_forgotten,
  hints_expired,
  missed_too_late_for_hints,
  missed_writes,
  long_outage,
  replica_down,

  photo_back,
  photo_spread,

  // All replicas are up.
  others_still_stale,
  replicas_differ,
  hint_stranded,
  tombstone_won,
  synced_by_hints,
  synced_by_read,
  synced_by_anti_entropy,
  missed_nothing,
  deleted_everywhere,
  in_sync,
  opening,
};

std::string name_of(NodeId node) {
  return node_name(static_cast<int>(node));
}

std::string about_node(Text text, NodeId node) {
  return fill(text, {{"node", name_of(node)}});
}

std::string about_hint(const ReplicatedRows::Hint& hint) {
  return fill(texts::keeps_for, {{"keeper", name_of(hint.keeper)}, {"owner", name_of(hint.owner)}});
}

// Names one live stand-in for each replica that is down.
std::string about_held_hints(const ReplicatedRows& replicas) {
  std::string held;
  for (NodeId owner = 0; owner < ReplicaRepair::replica_count; ++owner) {
    for (const auto& kept : replicas.hints()) {
      if (kept.owner != owner || replicas.up(owner) || !replicas.up(kept.keeper)) continue;
      append(held, {held.empty() ? "" : " ", about_hint(kept)});
      break;
    }
  }
  return held;
}

bool has_matching_roots(const ReplicaRepair& album) {
  return !album.is_comparing_by_hand() && album.tree_diff() && !album.tree_diff()->differs(1);
}

Situation situation_in_flight(const ReplicaRepair& album) {
  using enum Situation;
  // In the order of RowMessage::Kind.
  constexpr Situation by_message[] = {write_in_flight,  write_in_flight, hints_in_flight,
                                      read_in_flight,   read_in_flight,  repair_in_flight,
                                      hashes_in_flight, hashes_in_flight};
  const auto packets = album.replicas().in_flight();
  // With nothing in flight, a read is waiting for its timeout.
  return packets.empty() ? read_in_flight
                         : by_message[static_cast<std::size_t>(packets.back().kind)];
}

Situation situation_while_down(const ReplicaRepair& album, NodeId node) {
  const ReplicatedRows& replicas = album.replicas();
  if (has_matching_roots(album)) return Situation::compared_without_replica;
  if (!about_held_hints(replicas).empty()) return Situation::hints_held;
  if (album.replicas_up() == 0) return Situation::all_down;
  if (album.has_revived(node)) return Situation::delete_forgotten;
  const bool is_long =
      album.keeps_hints() && replicas.down_for(node) > replicas.options().hint_window;
  if (album.behind(node) == 0) return is_long ? Situation::long_outage : Situation::replica_down;
  if (album.has_expired_hints(node)) return Situation::hints_expired;
  return is_long ? Situation::missed_too_late_for_hints : Situation::missed_writes;
}

Situation situation_while_up(const ReplicaRepair& album) {
  const bool differ = album.replicas().differing() > 0;
  const Mechanism mechanism = album.mechanism();

  if (differ)
    return mechanism == Mechanism::read_repair ? Situation::others_still_stale
                                               : Situation::replicas_differ;
  if (album.missed_writes(0) > 0) return Situation::hint_stranded;
  switch (mechanism) {
    case Mechanism::handoff:
      return Situation::synced_by_hints;
    case Mechanism::read_repair:
      return album.newest_copy(album.repairs().back().row).deleted ? Situation::tombstone_won
                                                                   : Situation::synced_by_read;
    case Mechanism::anti_entropy:
      return Situation::synced_by_anti_entropy;
    case Mechanism::none:
      break;
  }
  const auto [move, node] = album.last_move();
  if (move == Move::restart && node < ReplicaRepair::replica_count && album.newly_lost() == 0)
    return Situation::missed_nothing;
  if (move == Move::erase && album.newest_copy(*album.written_row()).deleted)
    return Situation::deleted_everywhere;
  return album.written_row() ? Situation::in_sync : Situation::opening;
}

// Names a crash that matters, and that the situation leaves out. May be empty.
std::string other_outage(const ReplicaRepair& album) {
  if (album.replicas_up() == 0) return {};
  for (const auto& hint : album.replicas().hints()) {
    if (!album.replicas().up(hint.keeper)) return about_node(texts::stand_in_down, hint.keeper);
  }
  if (album.replicas_up() != 1 || !album.replicas().hints().empty()) return {};
  return about_node(texts::also_down, album.replicas().up(2) ? 1 : 2);
}

std::string about_move(const ReplicaRepair& album) {
  const auto [move, node] = album.last_move();
  switch (move) {
    case Move::edit:
      return fill(texts::you_edited, {{"row", *album.written_row() + 1}});
    case Move::erase:
      return fill(texts::you_deleted, {{"row", *album.written_row() + 1}});
    case Move::crash:
      return about_node(texts::crashed, node);
    case Move::restart:
      return about_node(texts::restarted, node);
    case Move::skip_hours:
      return as_sentence(texts::hours_skipped);
    case Move::skip_days:
      return as_sentence(texts::days_skipped);
    case Move::none:
      break;
  }
  return {};
}

// What the latest command did, unless `rest`, the rest of the status line, says so.
std::string lead_in(const ReplicaRepair& album, std::string_view rest) {
  if (album.has_dropped_message()) return texts::message_dropped;
  if (album.is_comparing_by_hand()) return as_sentence(album.hashes_compared());
  if (has_matching_roots(album)) return texts::nothing_to_copy;
  const auto [move, node] = album.last_move();
  if (move == Move::crash && rest.find(name_of(node)) != std::string_view::npos) return {};
  if (album.repairs().empty() || album.is_in_sync() || rest == texts::others_still_old.view())
    return about_move(album);
  // In the order of Mechanism.
  constexpr Text received[] = {{}, texts::handed_back, texts::repaired, texts::compared};
  return as_sentence(about_node(received[static_cast<std::size_t>(album.mechanism())],
                                album.repairs().back().node));
}

// Adds the latest move, and any loss or second outage, to a sentence about the replicas.
std::string in_context(const ReplicaRepair& album, std::string_view replicas) {
  const std::uint32_t lost = album.newly_lost();
  const std::string rest = lost == 0
                               ? joined(replicas, other_outage(album))
                               : joined(fill(texts::writes_lost, {{"count", lost}}), replicas);
  return joined(lead_in(album, rest), rest);
}

std::string about_outage(Text words, const ReplicaRepair& album) {
  const NodeId node = *album.first_replica_down();
  return in_context(album, fill(words, {{"node", name_of(node)}, {"count", album.behind(node)}}));
}

std::string words_for(Situation situation, const ReplicaRepair& album) {
  switch (situation) {
    case Situation::write_in_flight:
      return texts::write_travels;
    case Situation::hints_in_flight:
      return texts::hand_back_travels;
    case Situation::read_in_flight:
      return texts::read_travels;
    case Situation::repair_in_flight:
      return texts::repair_travels;
    case Situation::hashes_in_flight:
      return texts::hashes_travel;

    case Situation::write_failed:
      return texts::write_failed;
    case Situation::read_revived:
      return texts::read_revived;
    case Situation::read_stale:
      return texts::read_stale;
    case Situation::read_unrepaired:
      return texts::read_without_repair;
    case Situation::read_deleted:
      return texts::read_deleted;
    case Situation::read_latest:
      return texts::read_latest;
    case Situation::compared_without_replica:
      return about_node(texts::compared_without, *album.first_replica_down());

    case Situation::hints_held:
      return in_context(album, about_held_hints(album.replicas()));
    case Situation::all_down:
      return in_context(album, texts::all_homes_down);
    case Situation::delete_forgotten:
      return about_outage(texts::forgotten, album);
    case Situation::hints_expired:
      return about_outage(texts::hints_expired, album);
    case Situation::missed_too_late_for_hints:
      return about_outage(texts::missed_late, album);
    case Situation::missed_writes:
      return about_outage(texts::has_missed, album);
    case Situation::long_outage:
      return about_outage(texts::long_down, album);
    case Situation::replica_down:
      return about_outage(texts::node_down, album);

    case Situation::photo_back:
      return in_context(album, about_node(texts::is_back, *album.reviver()));
    case Situation::photo_spread:
      return in_context(album, texts::has_spread);
    case Situation::others_still_stale:
      return in_context(album, texts::others_still_old);
    case Situation::replicas_differ:
      return in_context(album, fill(texts::still_old, {{"count", album.replicas().differing()}}));
    case Situation::hint_stranded:
      return in_context(album, about_hint(album.replicas().hints().back()));
    case Situation::tombstone_won:
      return in_context(album, texts::tombstone_won);
    case Situation::synced_by_hints:
      return in_context(album, texts::hint_helped);
    case Situation::synced_by_read:
      return in_context(album, texts::read_helped);
    case Situation::synced_by_anti_entropy:
      return in_context(album, texts::comparison_helped);
    case Situation::missed_nothing:
      return in_context(album, texts::missed_nothing);
    case Situation::deleted_everywhere:
      return in_context(album, texts::deleted_everywhere);
    case Situation::in_sync:
      return in_context(album, texts::all_agree);
    case Situation::opening:
      break;
  }
  return in_context(album, fill(texts::photo_selected, {{"row", album.current_row() + 1}}));
}

const char* next_control(const ReplicaRepair& album) {
  if (album.moving()) return "";
  const bool needs_repair = !album.first_replica_down() && album.replicas().differing() > 0;
  return needs_repair ? "compare" : "write";
}

// NOLINTNEXTLINE(cppcoreguidelines-virtual-class-destructor): the check overlooks `final`
class AlbumNarrator final : public NarratorOf<ReplicaRepair, Situation> {
  Situation situation_of(const ReplicaRepair& album) const override {
    using enum Situation;
    if (album.moving()) return situation_in_flight(album);
    const Move move = album.last_move().kind;
    const bool was_write = move == Move::edit || move == Move::erase;
    if (was_write && album.replicas_up() == 0 && !album.has_new_messages()) return write_failed;
    const auto result = album.read_result();
    if (result && album.repairs().empty() && !album.has_dropped_message()) {
      // In the order of ReadResult.
      constexpr Situation by_result[] = {read_revived, read_stale, read_unrepaired, read_deleted,
                                         read_latest};
      return by_result[static_cast<std::size_t>(*result)];
    }
    const auto down = album.first_replica_down();
    if (album.revived() > 0 && (!down || album.has_just_revived()))
      return album.replicas().differing() > 0 && album.reviver() ? photo_back : photo_spread;
    return down ? situation_while_down(album, *down) : situation_while_up(album);
  }

  Narration narrate(Situation situation, const ReplicaRepair& album) const override {
    return {{.news = words_for(situation, album), .control = next_control(album)}};
  }
  SceneSummary summary_of(const ReplicaRepair&) const override { return {}; }

  std::string description_of(const ReplicaRepair& album) const override {
    std::string text = words_for(situation_of(album), album) + " ";
    const auto add = [&](std::string_view subject, std::string_view words) {
      append(text, {fill(texts::node_sentence, {{"node", subject}, {"words", words}}), " "});
    };
    for (NodeId node = 0; node < ReplicaRepair::nodes; ++node) {
      add(name_of(node), album.node_status(node));
      // This leaves out the photo's number, which a search by hand is meant to find.
      if (const auto diagnosis =
              node < ReplicaRepair::replica_count ? album.diagnose(node) : std::nullopt)
        add(name_of(node), diagnosis->words);
    }
    if (album.tree_diff()) add(texts::tree, album.hashes_compared());
    if (const auto& last = album.replicas().comparison(); last.hashes > 0 && !album.moving()) {
      text += fill(texts::last_comparison, {{"hashes", last.hashes}, {"rows", last.rows}}) + " ";
    }
    return text + metrics_as_sentences(album.metrics());
  }

  std::string experiment_results_of(const ReplicaRepair&) const override {
    return phrase({repair_experiments::tree_finding(), " ", repair_experiments::read_finding()});
  }
};

}  // namespace

const Narrator& narrator() {
  static constexpr AlbumNarrator instance{};
  return instance;
}

}  // namespace microsims::repair_sim
