#pragma once
// What several migrations do to a link, or ask of it.

#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>

#include "stage/migrations/stored_link.hpp"
#include "stage/text/text.hpp"

namespace microsims::migration {

using Move = StoredLink::Move;

/// A setting's value in the course of a link's moves.
class Tracked {
 public:
  Tracked(const StoredLink& link, std::string_view id, std::string_view by_default)
      : id_(id), value_(link.has(id) ? link.value_of(id) : by_default) {}

  void follow(const Move& move) {
    if (move.is(id_)) value_ = move.value();
  }
  void set(std::string_view value) { value_ = value; }
  void add(std::uint32_t amount) { value_ = std::to_string(number() + amount); }
  const std::string& text() const { return value_; }
  std::uint32_t number() const {
    return static_cast<std::uint32_t>(std::strtoul(value_.c_str(), nullptr, 10));
  }

 private:
  std::string_view id_;
  std::string value_;
};

/// For controls that had no effect on the run.
void forget(StoredLink& link, std::string_view ids);

/// For a setting that now always has this value: "lag=100". Returns whether the link ever gave it another.
bool fix_setting(StoredLink& link, std::string_view setting);

bool has_move_after(const StoredLink& link, std::string_view earlier, std::string_view later);

/// Whether a release wrote this link. The oldest links to settings have no link-version, but a speed and a seed.
bool is_generated(const StoredLink& link);

/// Whether Share wrote this link, with all of its settings.
bool is_spelled_out(const StoredLink& link, std::string_view obscure_setting);

/// Like fix_setting(), for a switch that is now always on, and was off in the links that were shared before it existed.
bool fix_switch(StoredLink& link, std::string_view id, std::string_view obscure_setting);

void drop_questions(StoredLink& link, std::string_view ids);

/// The page recognizes a scenario by its parameters.
void move_scenario_end(StoredLink& link, std::string_view moves, std::string_view from,
                       std::string_view to);

/// For a puzzle whose start has changed. A run that begins otherwise is no longer an attempt at it.
void require_start(StoredLink& link, std::string_view task, std::string_view moves);

}  // namespace microsims::migration
