# The libraries, with fixed versions. tools/setup puts Debian's copies of them into .deps; without those,
# FetchContent clones the upstream tags.
include(FetchContent)
set(FETCHCONTENT_QUIET ON)

# A fresh clone on Debian gets the same copies without tools/setup's other steps. If that fails, the tags remain.
if(BUILD_TESTING AND NOT EMSCRIPTEN AND EXISTS /etc/debian_version AND NOT EXISTS "${PROJECT_SOURCE_DIR}/.deps/Catch2"
   AND NOT FETCHCONTENT_SOURCE_DIR_CATCH2 AND NOT FETCHCONTENT_FULLY_DISCONNECTED)
  set(part --sims)
  if(MICROSIMS_ONLY_CORE)
    set(part --core)
  endif()
  execute_process(COMMAND "${PROJECT_SOURCE_DIR}/tools/setup" --sources ${part})
endif()

function(declare_library name repository tag)
  string(TOUPPER ${name} upper)
  if(EXISTS "${PROJECT_SOURCE_DIR}/.deps/${name}" AND NOT FETCHCONTENT_SOURCE_DIR_${upper})
    set(FETCHCONTENT_SOURCE_DIR_${upper} "${PROJECT_SOURCE_DIR}/.deps/${name}"
        CACHE PATH "Source of ${name}")
  endif()
  if(NOT FETCHCONTENT_SOURCE_DIR_${upper})
    message(STATUS "${name} ${tag} comes from GitHub. To build offline, set FETCHCONTENT_SOURCE_DIR_${upper} to its source folder")
  endif()
  # SOURCE_SUBDIR names a folder that does not exist, since we define the targets ourselves (see below).
  FetchContent_Declare(${name} GIT_REPOSITORY https://github.com/${repository}.git GIT_TAG ${tag}
                       GIT_SHALLOW ON ${ARGN})
endfunction()

# Catch2 for the native tests.
if(BUILD_TESTING AND NOT EMSCRIPTEN)
  declare_library(Catch2 catchorg/Catch2 v3.7.1)
  FetchContent_MakeAvailable(Catch2)
  # Combined into a few pieces, its hundred small files compile in a third of the time.
  set_target_properties(Catch2 PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 60)
  # Catch2 itself needs no sanitizers: they would take three quarters of g++'s time for it.
  target_compile_options(Catch2 PRIVATE -O1 $<$<BOOL:${MICROSIMS_SANITIZE}>:-fno-sanitize=all>)
  # No warnings about its templates.
  get_target_property(catch2_headers Catch2 INTERFACE_INCLUDE_DIRECTORIES)
  set_target_properties(Catch2 PROPERTIES INTERFACE_SYSTEM_INCLUDE_DIRECTORIES "${catch2_headers}")
  list(APPEND CMAKE_MODULE_PATH "${catch2_SOURCE_DIR}/extras")
endif()

if(MICROSIMS_ONLY_CORE)
  return()
endif()

# Dear ImGui draws the sims.
declare_library(imgui ocornut/imgui v1.90.1 SOURCE_SUBDIR none)
FetchContent_MakeAvailable(imgui)
include(cmake/imgui.cmake)

# SDL2 for window and input: the system's SDL2 for the desktop window, and selected parts of it for the web.
if(EMSCRIPTEN)
  if(EM_CONFIG MATCHES "/\\.deps/newest/")  # tools/newest-emscripten brings its own
    set(FETCHCONTENT_SOURCE_DIR_SDL2 "${PROJECT_SOURCE_DIR}/.deps/newest/SDL2" CACHE PATH "Source of SDL2")
  endif()
  declare_library(SDL2 libsdl-org/SDL release-2.26.5 SOURCE_SUBDIR none)
  FetchContent_MakeAvailable(SDL2)
  include(cmake/sdl2-web.cmake)
else()
  find_package(SDL2 2.26 QUIET)
  find_package(PNG QUIET)
endif()
