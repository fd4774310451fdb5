#pragma once
// Describes a model as text, so that two runs can be compared.

#include <string>

#include "narrated.hpp"
#include "stage/model/sim.hpp"
#include "stage/text/wording.hpp"

namespace play {

/// The state object as JSON.
std::string state(const microsims::Model& model);

/// The state, metrics, commands, events and messages.
std::string history_of(const microsims::Model& model);

/// The description, the status line and the sentence of each command and event.
std::string words_of(const Narrated& run);

/// Both of the above.
std::string all_of(const Narrated& run);

/// While this exists, each of the sim's strings reads as its key, such as "<write_result>". That makes a
/// result independent of the wording, even where state() contains a sentence.
class KeysAsWords {
 public:
  explicit KeysAsWords(const microsims::Sim& sim);
  KeysAsWords(const KeysAsWords&) = delete;
  KeysAsWords& operator=(const KeysAsWords&) = delete;
  ~KeysAsWords() { microsims::set_string_table(previous_); }

 private:
  microsims::StringTable table_;
  const microsims::StringTable* previous_;
};

}  // namespace play
