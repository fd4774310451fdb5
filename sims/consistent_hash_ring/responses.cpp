// What a screen reader says after each action. It adds the reason that the picture shows.

#include "consistent_hash_ring/model.hpp"
#include "consistent_hash_ring/texts.hpp"
#include "stage/model/words.hpp"
#include "stage/text/sentences.hpp"

namespace microsims {

namespace texts = consistent_hash_ring_texts;

namespace {

std::string_view last_command_in(const Record& record) {
  for (auto mark = record.marks().rbegin(); mark != record.marks().rend(); ++mark) {
    if (mark->command) return mark->id;
  }
  return {};
}

// "k5 and k10", or "7 keys" if there are too many to remember by ear.
std::string migrated_keys_text(const ConsistentHashRing& ring) {
  constexpr int most_named = 4;
  if (const int count = ring.change().moved; count > most_named)
    return fill(texts::count_keys, {{"count", count}});
  std::vector<std::string> labels;
  for (std::size_t i = 0; i < ring.keys().size(); ++i) {
    if (ring.keys()[i].migrates()) labels.push_back(key_label(i));
  }
  return list_of(labels);
}

// For a ring on which each node has one arc.
std::string describe_busiest_arc(const ConsistentHashRing& ring) {
  const auto& table = ring.ring().table();
  for (std::size_t i = 0; i < table.size(); ++i) {
    if (table.owner((i + 1) % table.size()) != ring.busiest()) continue;
    return fill(texts::heard_arc,
                {{"before", node_label(table.owner(i))}, {"node", node_label(ring.busiest())}});
  }
  return {};
}

}  // namespace

std::string ConsistentHashRing::explain_change() const {
  if (compares_evenness()) {
    if (vnodes_ == 1) return joined(news(), describe_busiest_arc(*this));
    return joined(joined(news(), texts::heard_sample), texts::why_even);
  }
  if (change_.kind == Kind::vnodes && bound() == 0 && vnodes_ > 1)
    return joined(news(), texts::why_virtual);
  if (change_.node == 0 || bound() != 0 || relief()) return news();
  if (vnodes_ > 1) return joined(news(), texts::why_virtual);
  if (change_.kind == Kind::placed || change_.moved == 0) return joined(news(), texts::why_owner);
  return fill(change_.kind == Kind::joined ? texts::heard_joined : texts::heard_left,
              {{"node", node_label(change_.node)},
               {"neighbor", node_label(neighbor())},
               {"keys", migrated_keys_text(*this)},
               {"count", change_.moved}});
}

std::optional<std::string> ConsistentHashRing::response() const {
  if (is_migrating()) return "";
  const std::string_view command = last_command_in(record_);
  if (matches_any(command, "pick-*,find-owner")) return std::nullopt;
  if (command == "follow-key") {
    if (const auto key = followed()) return describe_key(*key);
    return std::string{texts::heard_no_key};
  }
  if (command == "replicas") return fill(texts::heard_replicas, {{"count", replicas()}});
  if (command == "histogram" && (counts_background() || !has_moved_slider()))
    return describe_range();
  if (command == "show-ring") return joined(texts::heard_ring, news());
  if (is_comparing()) return joined(news(), texts::why_remainders);
  return explain_change();
}

}  // namespace microsims
