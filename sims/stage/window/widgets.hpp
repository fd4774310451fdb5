#pragma once
// Draws controls, experiment results and menus as widgets in the current Dear ImGui window.

#include "stage/scene/scene.hpp"

namespace microsims {

/// Draws the controls for which `should_show` returns true, in rows, and sends the user's input to
/// the session.
void draw_control_widgets(Session& session, const Callback<bool(const Control&)>& should_show);

/// Draws Undo and Restore Defaults, and handles Ctrl+Z.
void draw_undo_widgets(Session& session);

/// Draws the text and the table that accompany a chart.
void draw_answer_widgets(const Answer& answer);

/// Draws a message's context menu. Returns true if an item was chosen.
bool draw_message_menu(Session& session, MessageNumber message);

}  // namespace microsims
