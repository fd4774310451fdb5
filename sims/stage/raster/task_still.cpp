#include "stage/raster/task_still.hpp"

#include <utility>

#include "stage/raster/rasterizer.hpp"
#include "stage/scene/scene.hpp"

namespace microsims {

std::optional<Bitmap> render_solved_task(const Sim& sim, const PageSettings& settings,
                                         std::string_view id, const Still& still) {
  const auto own_session = new_session(sim, settings.story_seed());
  Session& session = *own_session;
  session.run().use_page_settings(settings);
  if (!sim.tasks || session.navigator().open_task(id)) return std::nullopt;
  if (session.tasks().task().asks()) session.navigator().advance_story();
  session.navigator().act_in_task(&TaskPlayer::show_solution);
  // Short steps keep the run from going far past the end of the solution.
  while (session.tasks().is_performing()) (void)session.advance(seconds_of(20ms));

  const RenderOptions options{
      .size = {static_cast<float>(still.width), static_cast<float>(still.scene_height)},
      .dark = still.dark,
      .for_print = true};
  DrawContext context;
  context.set_pixel_ratio(still.pixel_ratio);
  context.begin(options.size);
  Scene{session}.draw(scene_pane, {0, 0, options.size.x, options.size.y}, options, context);
  Rasterizer rasterizer;
  rasterizer.draw(context, options);
  return std::move(rasterizer.picture());
}

}  // namespace microsims
