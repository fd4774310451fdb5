#pragma once
// A table of sentences that replaces the English of a sim, also while the sim runs.
//
//   Wording german{sim};
//   german.set("@plural", "i = 1 and v = 0");            // see plural.hpp
//   german.set("up_of", "Von {all} Knoten {up|läuft|laufen} {up}");
//   use_wording(&german);
//   session.reword();
//
// The keys are those of the sim's texts.json, and those of stage/texts.json after "stage.". A
// sentence that the table lacks stays English.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stage/model/sim.hpp"

namespace microsims {

class Wording {
 public:
  explicit Wording(const Sim& sim);
  /// Knows no keys of sentences, and so needs little of the module: for a page's first picture.
  Wording() = default;

  const std::vector<KeyedSentence>& english() const { return english_; }

  /// Refuses an unknown key, a placeholder that the English sentence lacks, unmatched braces and a
  /// malformed plural rule. An empty sentence stands for the English one.
  std::optional<Refusal> set(std::string_view key, std::string_view sentence);

  /// Replaces the sentence at that address, and checks nothing.
  void replace(const char* english, std::string_view sentence);

  /// The replacement of a sentence, found by its address; empty if there is none.
  std::string_view find(const char* english) const;
  std::string_view plural_rule() const { return plural_rule_; }

 private:
  std::vector<KeyedSentence> english_;
  std::vector<std::string> sentences_;  // parallel to english_
  std::string plural_rule_ = "i = 1 and v = 0";
};

/// Every Text reads from this table until the next call; null is English. Returns the previous one.
const Wording* use_wording(const Wording* wording);

}  // namespace microsims
