# Results from fixed seeds, which the native programs and their WebAssembly builds must both print byte for byte.
# After a change that is meant to alter them, tools/golden rewrites them.

# Code that is optimized for size calls many tiny functions. It runs four times as fast if Node.js inlines them, which
# older versions do only on request.
if(EMSCRIPTEN)
  execute_process(COMMAND "${NODE}" --v8-options OUTPUT_VARIABLE v8_options)
  if(v8_options MATCHES "--no-experimental-wasm-inlining")
    list(APPEND CMAKE_CROSSCOMPILING_EMULATOR --experimental-wasm-inlining)
  endif()
endif()

# add_comparison(NAME LABEL EXPECTED COMMAND...) tests that COMMAND prints exactly the file EXPECTED.
function(add_comparison name label expected)
  add_test(NAME ${name}
           COMMAND "${CMAKE_COMMAND}" "-DCOMMAND=${CMAKE_CROSSCOMPILING_EMULATOR};${ARGN}" "-DEXPECTED=${expected}"
                   "-DACTUAL=${CMAKE_CURRENT_BINARY_DIR}/${name}.actual.txt"
                   -P "${PROJECT_SOURCE_DIR}/tests/golden/compare.cmake"
           WORKING_DIRECTORY "${CMAKE_BINARY_DIR}")
  set_tests_properties(${name} PROPERTIES LABELS ${label})
endfunction()

if(MICROSIMS_ALL_LAYERS)
  microsims_glob(golden_sources . *.cpp)
  list(FILTER golden_sources EXCLUDE REGEX "combined\\.cpp$")
  add_executable(golden ${golden_sources})
  target_link_libraries(golden PRIVATE own-code core)
  compile_together(golden)
  if(EMSCRIPTEN)
    target_link_options(golden PRIVATE -sENVIRONMENT=node -sALLOW_MEMORY_GROWTH=1)
  endif()
  add_comparison(golden core "${CMAKE_CURRENT_SOURCE_DIR}/expected.txt" $<TARGET_FILE:golden>)
endif()

if(NOT TARGET sims)
  return()
endif()

# Matches the id of any sim in this build.
string(REPLACE "_" "-" built_sims "${MICROSIMS_ONLY_SIMS}")
list(JOIN built_sims "|" built_sims)
if(NOT built_sims)
  set(built_sims "[a-z0-9-]+")
endif()

# The ids of those sims, as a list.
microsims_glob(built_ids "${PROJECT_SOURCE_DIR}/sims" RELATIVE */about.json)
list(TRANSFORM built_ids REPLACE "/about\\.json$" "")
list(TRANSFORM built_ids REPLACE "_" "-")
list(FILTER built_ids INCLUDE REGEX "^(${built_sims})$")

# lines_of_built_sims(FILE RESULT) sets RESULT to FILE, or to a copy that has only the lines of the sims in this build.
function(lines_of_built_sims file result)
  set(${result} "${CMAKE_CURRENT_SOURCE_DIR}/${file}" PARENT_SCOPE)
  if(MICROSIMS_ONLY_SIMS)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${file}")
    file(STRINGS "${file}" lines REGEX "(^| )(${built_sims}) " ENCODING UTF-8)
    list(JOIN lines "\n" lines)
    file(WRITE "${CMAKE_CURRENT_BINARY_DIR}/${file}" "${lines}\n")
    set(${result} "${CMAKE_CURRENT_BINARY_DIR}/${file}" PARENT_SCOPE)
  endif()
endfunction()

# Linking all sims as WebAssembly takes half a minute, so there the programs below share one executable.
if(EMSCRIPTEN)
  add_executable(golden-sims combined.cpp)
  target_link_libraries(golden-sims PRIVATE own-code sims embedded-font famous-runs played links transcripts)
  target_link_options(golden-sims PRIVATE -sENVIRONMENT=node -sALLOW_MEMORY_GROWTH=1 -sNODERAWFS=1
                      -O1 -Wl,--lto-O0)  # it runs only once
endif()

# add_golden_program(NAME SOURCES...) builds a program that plays sims, and sets `program` to the command that starts it.
function(add_golden_program name)
  if(EMSCRIPTEN)
    add_library(${name} STATIC ${ARGN})
    string(MAKE_C_IDENTIFIER ${name} identifier)
    target_compile_definitions(${name} PRIVATE main=${identifier}_main)
    set(program $<TARGET_FILE:golden-sims> ${name} PARENT_SCOPE)
  else()
    add_executable(${name} ${ARGN})
    target_link_libraries(${name} PRIVATE sims)
    set(program $<TARGET_FILE:${name}> PARENT_SCOPE)
  endif()
  target_link_libraries(${name} PRIVATE own-code sim-driver)
  precompile(${name} models)
endfunction()

add_subdirectory(runs)
add_subdirectory(pictures)
if(NOT MICROSIMS_SANITIZE)  # the sims' own tests play at random there
  add_subdirectory(played)
  add_subdirectory(links)
  add_subdirectory(transcripts)
  if(NOT EMSCRIPTEN)
    add_subdirectory(announcements)
    add_subdirectory(recording)
    add_subdirectory(situations)
  endif()
endif()
