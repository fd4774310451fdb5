#include "stage/window/widgets.hpp"
#include "stage/narration/presenter.hpp"

#include <algorithm>
#include <cmath>

namespace microsims {
namespace {

constexpr float slider_and_choice_width = 180;

std::optional<Value> draw_slider_widget(const Control& control) {
  const Range range = control.range();
  double value = control.number();
  // Dear ImGui takes the displayed value as a printf format, so escape each percent sign.
  std::string format;
  for (const char c : control.value_text ? control.value_text() : number_text(value, 4)) {
    format.append(c == '%' ? 2 : 1, c);
  }
  if (!ImGui::SliderScalar(control.label.c_str(), ImGuiDataType_Double, &value, &range.min,
                           &range.max, format.c_str(), ImGuiSliderFlags_NoInput)) {
    return std::nullopt;
  }
  return std::min(range.max, range.min + range.step * std::round((value - range.min) / range.step));
}

std::optional<Value> draw_choice_widget(const Control& control) {
  const std::vector<Option> options = control.choices();
  const auto current = std::find_if(options.begin(), options.end(), [&](const Option& option) {
    return option.id == control.chosen();
  });
  std::optional<Value> selected;
  if (ImGui::BeginCombo(control.label.c_str(),
                        current == options.end() ? "" : current->label.c_str())) {
    for (const Option& option : options) {
      if (ImGui::Selectable(option.label.c_str())) selected = option.id;
    }
    ImGui::EndCombo();
  }
  return selected;
}

// Draws the control, and returns a command if the user operated it in this frame.
std::optional<Command> draw_control_widget(const Control& control) {
  std::optional<Value> value;
  ImGui::SetNextItemWidth(slider_and_choice_width);
  if (control.kind == ControlKind::button) {
    if (ImGui::Button(control.label.c_str())) return Command{control.id, std::nullopt};
  } else if (control.kind == ControlKind::toggle) {
    bool on = control.flag();
    if (ImGui::Checkbox(control.label.c_str(), &on)) value = on;
  } else {
    value = control.kind == ControlKind::slider ? draw_slider_widget(control)
                                                : draw_choice_widget(control);
  }
  if (!value || *value == control.value()) return std::nullopt;
  return Command{control.id, value};
}

}  // namespace

void draw_control_widgets(Session& session, const Callback<bool(const Control&)>& should_show) {
  const std::string suggested_id = Presenter{session}.status_line().control;
  std::optional<Command> command;
  bool first = true;
  for (const Control* control : session.controls()) {
    if (!session.page().offers(*control) || !should_show(*control)) continue;
    const bool is_button_or_toggle = control->kind == ControlKind::button || control->flag;
    const float width =
        ImGui::CalcTextSize(control->label.c_str()).x + (is_button_or_toggle ? 40 : 200);
    if (!std::exchange(first, false) &&
        ImGui::GetItemRectMax().x + width < ImGui::GetWindowWidth()) {
      ImGui::SameLine(0, 16);
    }
    ImGui::PushID(control->id.c_str());
    ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, control->id == suggested_id ? 3 : 0);
    ImGui::BeginDisabled(!control->is_enabled());
    if (auto widget_command = draw_control_widget(*control)) command = std::move(widget_command);
    if (control->kind == ControlKind::slider) {
      if (ImGui::IsItemActivated()) session.run().begin_gesture();
      if (ImGui::IsItemDeactivated()) session.run().end_gesture();
    }
    ImGui::EndDisabled();
    ImGui::PopStyleVar();
    ImGui::PopID();
    const std::string reason{control->reason()};
    if (!reason.empty()) ImGui::SetItemTooltip("%s", reason.c_str());
  }
  // Run the command after the loop, because it may replace the model and invalidate its controls.
  if (!command) return;
  if (command->value) {
    (void)session.change_setting(command->id, *command->value);
  } else if (command->id == "reset" && session.simulation().keeps_settings_on_reset()) {
    session.clear_run();
  } else {
    (void)session.press(command->id);
  }
}

void draw_undo_widgets(Session& session) {
  if (!session.simulation().keeps_settings_on_reset()) return;
  const bool has_shortcut = ImGui::GetIO().KeyCtrl && ImGui::IsKeyPressed(ImGuiKey_Z);
  ImGui::BeginDisabled(!session.simulation().can_undo());
  if (ImGui::Button("Undo") || has_shortcut) session.simulation().undo();
  ImGui::EndDisabled();
  ImGui::SameLine(0, 16);
  ImGui::BeginDisabled(!session.navigator().has_changes_to_reset());
  if (ImGui::Button("Restore Defaults")) session.reset();
  ImGui::EndDisabled();
}

void draw_answer_widgets(const Answer& answer) {
  for (const std::string& line : answer.lines) ImGui::TextWrapped("%s", line.c_str());
  if (answer.table.empty()) return;
  if (!ImGui::BeginTable("answer", static_cast<int>(answer.table[0].size()))) return;
  for (const std::vector<Cell>& row : answer.table) {
    ImGui::TableNextRow();
    for (const Cell& cell : row) {
      ImGui::TableNextColumn();
      ImGui::TextUnformatted(cell.words.c_str());
    }
  }
  ImGui::EndTable();
}

bool draw_message_menu(Session& session, MessageNumber message) {
  for (const Fault fault : {Fault::drop, Fault::delay, Fault::duplicate}) {
    const char* id = id_of(fault);
    const bool possible = !why_fault_not_allowed(session.model(), message, fault);
    if (!ImGui::MenuItem(session.find(id)->label.c_str(), nullptr, false, possible)) continue;
    (void)session.set(id, phrase({"m", message}));
    return true;
  }
  return false;
}

}  // namespace microsims
