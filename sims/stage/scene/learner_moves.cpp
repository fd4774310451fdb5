#include "stage/scene/learner_moves.hpp"

#include "stage/scene/outages.hpp"
#include "stage/text/sentences.hpp"
#include "stage/texts.hpp"

namespace microsims {
namespace {

bool affects_scene(const Control& control) {
  if (const auto effect = control.declared_effect) return *effect != Effect::changes_view;
  return control.place != ControlPlace::explore;
}

std::string fault_name(const Model& model, const Mark& move, Fault fault) {
  // Indexed by Fault.
  constexpr Text verbs[] = {stage_texts::drop_chip, stage_texts::delay, stage_texts::duplicate};
  MessageNumber number = 0;
  for (const char digit : text_of(*move.value).substr(1))
    number = 10 * number + static_cast<MessageNumber>(digit - '0');
  const Message* message = model.record().find(number);
  if (!message) return move.words;
  return labeled(verbs[static_cast<int>(fault)], model.message_kinds()[message->kind].label);
}

}  // namespace

std::vector<const Mark*> learner_moves(const Session& session) {
  const Record& record = session.model().record();
  const Message* last_hidden = record.find(record.last_hidden_message());
  std::vector<const Mark*> moves;
  for (const Mark& mark : record.marks()) {
    if (!mark.command || (last_hidden && mark.at < last_hidden->ended)) continue;
    const Control* control = session.model().controls().find(mark.id);
    if (!control || affects_scene(*control)) moves.push_back(&mark);
  }
  return moves;
}

std::string move_name(const Session& session, const Mark& move) {
  const Model& model = session.model();
  if (const auto fault = fault_of(move.id)) return fault_name(model, move, *fault);
  const Control* control = model.controls().find(move.id);
  if (!control || !control->flag) return move.words;
  const bool breaks = move.kind == MarkKind::cut;
  for (const Lane& lane : model.lanes()) {
    if (!stops_or_starts(*control, lane.name)) continue;
    if (!lane.outage.empty()) return breaks ? labeled(lane.name, lane.outage) : control->label;
    return fill(breaks ? stage_texts::click_to_stop : stage_texts::click_to_start,
                {{"node", lane.name}});
  }
  if (move.kind == MarkKind::heal && control->mark == MarkKind::cut)
    return stage_texts::move_healed;
  return breaks && control->mark == MarkKind::cut ? control->label : move.words;
}

bool is_fault_move(const Mark& move) {
  return move.kind == MarkKind::cut || move.kind == MarkKind::lost || fault_of(move.id);
}

}  // namespace microsims
