# The code that all sims share, in layers: model (standard C++), draw (ImGui), raster, window (SDL2).
microsims_glob(model_sources . text/*.cpp model/*.cpp protocol/*.cpp timeline/*.cpp story/*.cpp link/*.cpp session/*.cpp narration/*.cpp
               migrations/*.cpp migrations/figures/*.cpp)
add_library(stage-model STATIC ${model_sources})
target_include_directories(stage-model PUBLIC "${PROJECT_SOURCE_DIR}/sims" "${generated}")
target_link_libraries(stage-model PUBLIC core PRIVATE own-code)
set_source_files_properties(link/link_format.cpp PROPERTIES COMPILE_OPTIONS "-DMICROSIMS_VERSION=\"${PROJECT_VERSION}\"")
# A page's module has its own copy, with the rows of one sim (web/module/own_sim.cpp.in).
set_source_files_properties(migrations/table.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
compile_together(stage-model)
precompile(stage-model sims)
target_sources(stage-model PRIVATE "${generated}/stage/texts.cpp")

microsims_glob(draw_sources . font/*.cpp draw/*.cpp touch/*.cpp diagrams/*.cpp scene/*.cpp)
microsims_glob(cast_sources . cast/*.cpp)
add_library(stage-draw STATIC ${draw_sources} ${cast_sources})
target_link_libraries(stage-draw PUBLIC stage-model imgui PRIVATE own-code)
add_font_data(stage-draw)
if(EMSCRIPTEN)
  set_source_files_properties(draw/draw_list.cpp PROPERTIES COMPILE_OPTIONS "-Os;-finline-functions")  # runs for every shape
endif()
compile_together(stage-draw)
precompile(stage-draw sims)

microsims_glob(raster_sources . raster/*.cpp)
add_library(stage-raster STATIC ${raster_sources})
target_link_libraries(stage-raster PUBLIC stage-draw PRIVATE own-code)
if(EMSCRIPTEN)
  # Every pixel goes through these files. Optimized for size like the rest, they would be three times slower.
  # Their loops are too short to gain from unrolling.
  set_source_files_properties(raster/blend.cpp raster/frame_diff.cpp raster/painting.cpp raster/pieces.cpp
                              raster/rasterizer.cpp PROPERTIES COMPILE_OPTIONS "-O2;-finline-functions;-fno-unroll-loops")
else()
  target_compile_options(stage-raster PRIVATE $<$<CONFIG:Release>:-O3>)
endif()
compile_together(stage-raster)

if(NOT TARGET SDL2::SDL2)
  message(STATUS "Left out: the desktop program. Missing: SDL2 2.26 or later.")
  return()
endif()

add_library(stage STATIC window/stage.cpp)
target_link_libraries(stage PUBLIC stage-raster SDL2::SDL2 PRIVATE own-code)
precompile(stage sims)
if(EMSCRIPTEN)
  target_sources(stage PRIVATE window/screen_web.cpp window/loop_web.cpp)
else()
  add_library(imgui-sdl STATIC "${imgui_SOURCE_DIR}/backends/imgui_impl_sdl2.cpp"
                               "${imgui_SOURCE_DIR}/backends/imgui_impl_sdlrenderer2.cpp")
  target_link_libraries(imgui-sdl PUBLIC imgui SDL2::SDL2)
  target_sources(stage PRIVATE window/desktop_window.cpp window/widgets.cpp)
  target_link_libraries(stage PRIVATE imgui-sdl)
endif()
