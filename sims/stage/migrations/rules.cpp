#include "stage/migrations/rules.hpp"

namespace microsims::migration {

void forget(StoredLink& link, std::string_view ids) {
  link.drop(ids);
  link.replace_move(ids, "");
}

bool fix_setting(StoredLink& link, std::string_view setting) {
  forget(link, setting);
  const std::string_view id = take_until(setting, '=');
  const bool had_other_value = link.uses(id);
  link.retire(id);
  return had_other_value;
}

bool has_move_after(const StoredLink& link, std::string_view earlier, std::string_view later) {
  bool has_seen_earlier = false;
  for (const Move& move : link.moves()) {
    if (has_seen_earlier && move.is(later)) return true;
    has_seen_earlier |= move.is(earlier);
  }
  return false;
}

bool is_generated(const StoredLink& link) {
  return link.has("link-version") || (link.has("speed") && link.has("seed") && !link.has_run());
}

bool is_spelled_out(const StoredLink& link, std::string_view obscure_setting) {
  return is_generated(link) && link.has("seed") && link.has(obscure_setting);
}

bool fix_switch(StoredLink& link, std::string_view id, std::string_view obscure_setting) {
  const bool predates_it = is_spelled_out(link, obscure_setting) && !link.has(id);
  const bool was_turned_off = fix_setting(link, phrase({id, "=true"}));
  return predates_it || was_turned_off;
}

void drop_questions(StoredLink& link, std::string_view ids) {
  if (!is_listed(link.value_of("question"), ids)) return;
  link.drop("question");
  link.set("explore", "true");
}

void move_scenario_end(StoredLink& link, std::string_view moves, std::string_view from,
                       std::string_view to) {
  if (link.has("play") && link.value_of("do") == moves && link.value_of("at") == from)
    link.set("at", to);
}

void require_start(StoredLink& link, std::string_view task, std::string_view moves) {
  const bool is_attempt = is_generated(link) && link.value_of("task") == task && link.has_run();
  if (is_attempt && !link.value_of("do").starts_with(moves)) link.mark_as_differing();
}

}  // namespace microsims::migration
