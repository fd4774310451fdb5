# Another project that uses the core, in the way that WAY names; tests/tools/library builds and runs it. It has
# its own `core`, hash/md5.hpp and strict rules, and does not say which C++ it is written in.
cmake_minimum_required(VERSION 3.24)
project(another-project LANGUAGES CXX)
include_directories(.)
add_compile_options(-Wall -Wextra -Wsign-conversion -Werror)

if(NOT WAY STREQUAL "installed")
  add_library(our-options INTERFACE)
  target_compile_options(our-options INTERFACE -ffast-math)
  target_compile_definitions(our-options INTERFACE WANTS_FAST_MATH)
  link_libraries(our-options)
endif()

if(WAY STREQUAL "installed")
  find_package(distributed-data 0.1 REQUIRED)
elseif(WAY STREQUAL "exported")  # uses the library that the way "folder" installs
  find_package(distributed-data REQUIRED)
  include("${SOURCE}/lib/storage.cmake")
  add_executable(ring "${PROGRAM}")
  target_link_libraries(ring PRIVATE storage)
  return()
elseif(WAY STREQUAL "program")
  add_subdirectory("${SOURCE}" _deps/distributed-data-build)
  add_executable(ring "${PROGRAM}")
  target_link_libraries(ring PRIVATE distributed::core)
  return()
elseif(WAY STREQUAL "folder")
  add_subdirectory("${SOURCE}" _deps/distributed-data-build)
elseif(WAY STREQUAL "fetched")
  include(FetchContent)
  FetchContent_Declare(distributed-data GIT_REPOSITORY "${SOURCE}" GIT_TAG v1)
  FetchContent_MakeAvailable(distributed-data)
endif()

add_library(core OBJECT core.cpp)

# A library of its own that passes the core on.
add_library(storage INTERFACE)
set_target_properties(storage PROPERTIES INTERFACE_LINK_LIBRARIES distributed::core)
install(TARGETS storage EXPORT storage)
install(EXPORT storage DESTINATION lib)
export(EXPORT storage FILE storage.cmake)

add_executable(numbers numbers.cpp)
target_compile_options(numbers PRIVATE -O2)
if(NOT WAY STREQUAL "installed" AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  target_compile_options(numbers PRIVATE -march=native)  # lets the compiler fuse multiplications and additions
endif()

add_executable(no-exceptions no_exceptions.cpp "${ALL_HEADERS}")
target_compile_options(no-exceptions PRIVATE -fno-exceptions)

add_executable(ring "${PROGRAM}")
add_library(all-headers OBJECT "${ALL_HEADERS}")
# Every part of the core can go into a shared library, such as a Python module.
add_library(module MODULE "${PROGRAM}")
target_link_libraries(module PRIVATE "$<LINK_LIBRARY:WHOLE_ARCHIVE,distributed::core>")
foreach(target ring numbers no-exceptions all-headers)
  target_link_libraries(${target} PRIVATE distributed::core)
endforeach()
