cmake_minimum_required(VERSION 3.24)

file(READ "${CMAKE_CURRENT_LIST_DIR}/package.json" package_json)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS package.json)
string(JSON package_version GET "${package_json}" version)

option(MICROSIMS_QUICK "Compile as fast as possible, with Clang if it's installed, even though the tests run slower" OFF)
if(MICROSIMS_QUICK)
  include(cmake/prefer-clang.cmake)
endif()

project(distributed-data-microsims VERSION ${package_version} LANGUAGES C CXX)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)

include(cmake/glob.cmake)
include(cmake/compile-together.cmake)
include(cmake/precompiled-headers.cmake)

# These undo -ffast-math and its relatives, which remove the checks for NaN and change the results.
if(MSVC)
  set(microsims_exact_math /fp:precise)
else()
  set(microsims_exact_math -fno-fast-math -ffp-contract=off)
endif()

# Another project that contains this one wants the library alone, by its own rules: no tests, no sims.
if(NOT PROJECT_IS_TOP_LEVEL)
  add_subdirectory(core)
  return()
endif()

# Some tests simulate millions of events.
if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "The type of build" FORCE)
endif()

set(user_flags "${CMAKE_CXX_FLAGS}")
foreach(configuration IN LISTS CMAKE_BUILD_TYPE CMAKE_CONFIGURATION_TYPES)
  string(TOUPPER ${configuration} configuration)
  string(APPEND user_flags " ${CMAKE_CXX_FLAGS_${configuration}}")
endforeach()
if(user_flags MATCHES "fast|-math|-fno-honor-|-fno-signed-zeros|-fapprox-func")
  add_compile_options(${microsims_exact_math})
endif()

find_program(CCACHE ccache)
if(CCACHE AND CMAKE_HOST_UNIX)
  # With relative paths, every build folder and every copy of the tree shares the cache. Depend mode skips the separate
  # preprocessor run, and the sloppiness is what ccache requires for precompiled headers.
  set(CMAKE_CXX_COMPILER_LAUNCHER env "CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}" CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1
      CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_PCH_EXTSUM=1 "${CCACHE}")
  set(CMAKE_C_COMPILER_LAUNCHER ${CMAKE_CXX_COMPILER_LAUNCHER})
endif()

option(MICROSIMS_ONLY_CORE "Build the core and its tests alone, which need Catch2 and xxHash only" OFF)
set(MICROSIMS_ONLY_SIMS "" CACHE STRING "Build and test only these folders of sims/")
option(MICROSIMS_ALL_LAYERS "Test the core and the stage too, even with MICROSIMS_ONLY_SIMS" OFF)
if(NOT MICROSIMS_ONLY_SIMS)
  set(MICROSIMS_ALL_LAYERS ON)
endif()

if(NOT MICROSIMS_ONLY_CORE)
  include(cmake/sim-prerequisites.cmake)
endif()

include(CTest)
include(cmake/own-code.cmake)
include(cmake/dependencies.cmake)

file(REAL_PATH "${PROJECT_SOURCE_DIR}" real_source_folder)
file(REAL_PATH "${PROJECT_BINARY_DIR}" real_build_folder)
if(real_build_folder STREQUAL "${real_source_folder}/build")
  add_subdirectory(core core-objects)  # build/core has the CMake files of the preset "core"
  set_target_properties(distributed-core PROPERTIES ARCHIVE_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/core")
else()
  add_subdirectory(core)
endif()
if(EMSCRIPTEN)
  add_subdirectory(web)
endif()
if(NOT MICROSIMS_ONLY_CORE)
  add_subdirectory(sims)
endif()

if(BUILD_TESTING)
  add_subdirectory(tests)
endif()

option(MICROSIMS_BENCHMARKS "Build the benchmarks (tools/bench does)" OFF)
if(MICROSIMS_BENCHMARKS)
  add_subdirectory(tools/benchmarks)
endif()
