#pragma once
// Serializes what the page shows of a story. StoryState in web/module/bindings/tasks.ts is the format.

#include "stage/story/task_player.hpp"
#include "stage/text/json.hpp"

namespace microsims {

/// Writes an object, or null if the session shows no story.
void write_story(Json& json, const TaskPlayer& player);

}  // namespace microsims
