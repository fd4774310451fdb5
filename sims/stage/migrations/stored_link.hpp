#pragma once
// A link's query as text that a migration can inspect and rewrite. Whatever it leaves alone stays as written.
//
// A pattern is a comma-separated list of ids, each with an optional value. Either may end in *, as in
// "heal,node-*=false".

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/model/record.hpp"

namespace microsims {

class StoredLink {
 public:
  struct Move {
    std::string command;  // "w=2"
    std::string time;     // "@1.5"

    bool is(std::string_view pattern) const;
    std::string_view id() const;
    std::string_view value() const;
  };

  explicit StoredLink(std::string_view query);
  std::string query() const;

  /// Whether a parameter matches.
  bool has(std::string_view pattern) const;
  bool has_move(std::string_view pattern) const;
  /// Whether a parameter or a move matches.
  bool uses(std::string_view pattern) const { return has(pattern) || has_move(pattern); }
  /// Whether the link has moves, or lets time pass.
  bool has_run() const { return !moves_.empty() || (has("at") && !has("at=0")); }
  /// Empty if the link has no such parameter. The value of `do` is the one that was stored.
  std::string_view value_of(std::string_view name) const;
  const std::vector<Move>& moves() const { return moves_; }

  void set(std::string_view name, std::string_view value);
  /// Removes the matching parameters.
  void drop(std::string_view pattern);
  /// Says that these controls are gone. Their parameters are dropped, and their moves stay, although
  /// they can't be made.
  void retire(std::string_view ids);
  /// Replaces each move with what `rewrite` returns for it, at the same time: "w=1,r=1", or "" for nothing.
  void rewrite_moves(Callback<std::string(const Move&)> rewrite);
  void replace_move(std::string_view pattern, std::string_view commands);
  /// Makes the run end that much later.
  void extend(Milliseconds time);
  /// Says that the link relied on a rule that is gone.
  void mark_as_differing() { may_differ_ = true; }

  bool may_differ() const { return may_differ_; }
  /// The ids given to retire(), as a pattern.
  const std::string& retired() const { return retired_; }

 private:
  std::vector<std::string> parameters_;  // "n=5"
  std::vector<Move> moves_;
  std::string retired_;
  bool may_differ_ = false;
};

}  // namespace microsims
