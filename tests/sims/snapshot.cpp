#include "snapshot.hpp"

#include "stage/link/link_format.hpp"
#include "stage/text/text.hpp"

using namespace microsims;

namespace play {

std::string state(const Model& model) {
  Json json;
  json.object([&] { model.state(json); });
  return json.text();
}

std::string history_of(const Model& model) {
  Json json;
  json.object([&] { write_metrics(json, model.metrics()); });
  std::string text =
      phrase({format_link_time(model.now()), "\n", state(model), "\n", json.text(), "\n",
              "moves on for ", model.moving() ? "some time" : "no time", "\n"});
  for (const Mark& mark : model.record().marks()) {
    append(text, {format_link_time(mark.at), " ", static_cast<int>(mark.kind), " ", mark.id,
                  " lane ", mark.lane, mark.command ? " command " : " event ",
                  mark.value ? text_of(*mark.value) : "", "\n"});
  }
  for (const Message& m : model.record().messages()) {
    append(text, {"m", m.number, " ", m.from, " to ", m.to, " kind ", int{m.kind}, " fate ",
                  static_cast<int>(m.fate), " sent ", m.sent.count(), " due ", m.due.count(),
                  " ended ", m.is_in_flight() ? 0 : m.ended.count(), " copy of ", m.copy_of, "\n"});
  }
  return text;
}

std::string words_of(const Narrated& run) {
  std::string text = phrase({run.describe(), "\n", run.prompt(), "\n"});
  for (const Mark& mark : run.model.record().marks())
    append(text, {mark.id, ": ", mark.words, "\n"});
  return text;
}

std::string all_of(const Narrated& run) {
  return history_of(run.model) + words_of(run);
}

KeysAsWords::KeysAsWords(const Sim& sim)
    : table_(sim.texts()), previous_(set_string_table(&table_)) {
  for (const KeyedSentence& each : table_.english())
    (void)table_.set(each.key, phrase({"<", each.key, ">"}));
}

}  // namespace play
