#pragma once
// Lets a test ask which sentence a sim says, by its key instead of its English.
//
//   const play::ShowKeys keys{sim};        // every sentence now begins with its key: "«no_answer»No answer"
//   play::says(model.status_line().news, cap_theorem_texts::no_answer);

#include <map>

#include "stage/model/sim.hpp"
#include "stage/text/wording.hpp"
#include "text/error.hpp"

namespace play {

class ShowKeys {
 public:
  explicit ShowKeys(const microsims::Sim& sim) {
    static std::map<std::string_view, microsims::StringTable> tables;
    const auto [entry, is_new] = tables.try_emplace(sim.id, sim.texts());
    microsims::StringTable& table = entry->second;
    if (is_new) {
      for (const auto& [key, english] : table.english()) {
        (void)table.set(key, microsims::phrase({"«", key, "»", english}));
      }
    }
    before_ = microsims::set_string_table(&table);
  }
  ShowKeys(const ShowKeys&) = delete;
  ~ShowKeys() { microsims::set_string_table(before_); }

 private:
  const microsims::StringTable* before_;
};

inline bool says(std::string_view words, microsims::Text sentence) {
  const std::string_view keyed = sentence.view();
  if (!keyed.starts_with("«"))
    distributed::throw_runtime_error("says() needs a ShowKeys for that sim");
  return words.find(keyed.substr(0, keyed.find("»") + sizeof "»" - 1)) != words.npos;
}

}  // namespace play
