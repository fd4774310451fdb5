# The libraries' targets. sources.cmake has their versions.
include(cmake/sources.cmake)

# Catch2 for the native tests. The presets don't look for an installed one.
if(BUILD_TESTING AND NOT EMSCRIPTEN AND NOT FETCHCONTENT_SOURCE_DIR_CATCH2)
  find_package(Catch2 3 QUIET)
endif()
if(Catch2_FOUND)
  message(STATUS "Using the installed Catch2 ${Catch2_VERSION}")
elseif(BUILD_TESTING AND NOT EMSCRIPTEN)
  library_source(Catch2 catch2_SOURCE_DIR)
  add_subdirectory("${catch2_SOURCE_DIR}" _deps/catch2-build)
  # Combined into a few pieces, its hundred small files compile in a third of the time.
  set_target_properties(Catch2 PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 60)
  # Catch2 itself needs no sanitizers: they would take three quarters of g++'s time for it.
  target_compile_options(Catch2 PRIVATE $<IF:$<BOOL:${MICROSIMS_QUICK}>,-O0,-O1>
                         $<$<BOOL:${MICROSIMS_SANITIZE}>:-fno-sanitize=all>)
  # No warnings about its templates.
  get_target_property(catch2_headers Catch2 INTERFACE_INCLUDE_DIRECTORIES)
  set_target_properties(Catch2 PROPERTIES INTERFACE_SYSTEM_INCLUDE_DIRECTORIES "${catch2_headers}")
  list(APPEND CMAKE_MODULE_PATH "${catch2_SOURCE_DIR}/extras")
endif()

if(MICROSIMS_ONLY_CORE)
  return()
endif()

# Dear ImGui draws the sims.
library_source(imgui imgui_SOURCE_DIR)
include(cmake/imgui.cmake)

# SDL2 for window and input: the system's SDL2 for the desktop window, and selected parts of it for the web.
if(EMSCRIPTEN)
  if(EM_CONFIG MATCHES "/\\.deps/newest/")  # tools/newest-emscripten brings its own
    set(FETCHCONTENT_SOURCE_DIR_SDL2 "${PROJECT_SOURCE_DIR}/.deps/newest/SDL2" CACHE PATH "Source of SDL2")
  endif()
  library_source(SDL2 sdl2_SOURCE_DIR)
  include(cmake/sdl2-web.cmake)
else()
  find_package(SDL2 2.26 QUIET)
  find_package(PNG QUIET)
  if(NOT PNG_FOUND)
    message(STATUS "Left out: the desktop program and the golden pictures. Missing: libpng.")
  endif()
endif()
