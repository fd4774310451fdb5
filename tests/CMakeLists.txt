# core/ and sims/ mirror the source file by file (Catch2). golden/ has results that must be the same on every machine,
# library/ is another project that uses the core, and released/ has hand-ins from earlier releases.

if(NOT EMSCRIPTEN)
  add_compile_options(-O1)  # GCC compiles this as fast as -O0, which would bring slow copies of the functions in headers
endif()

# add_unit_tests(NAME SOURCES LIBRARIES...) builds one test program and registers each test case with ctest under the
# label NAME. A sanitized or emulated program starts slowly, so there it registers 16 shards instead.
function(add_unit_tests name sources)
  add_executable(${name}-tests ${sources})
  target_link_libraries(${name}-tests PRIVATE own-code Catch2::Catch2WithMain ${ARGN})
  set(own_headers)
  if(name STREQUAL sims)
    set(own_headers ${sim_test_headers})
  endif()
  precompile(${name}-tests ${name}-tests <catch2/catch_test_macros.hpp>
             <catch2/matchers/catch_matchers_floating_point.hpp> <catch2/matchers/catch_matchers_string.hpp> ${own_headers})
  # A local variable may have the name of a helper in a neighboring file.
  compile_together(${name}-tests "#pragma GCC diagnostic ignored \"-Wshadow\"")
  if(MICROSIMS_QUICK AND CMAKE_CXX_COMPILER_ID MATCHES Clang)
    target_compile_options(${name}-tests PRIVATE -O0)
  endif()
  if(MICROSIMS_SANITIZE)
    target_compile_options(${name}-tests PRIVATE -fno-sanitize=fuzzer-no-link)  # no fuzzer runs them
  endif()
  if(MICROSIMS_SANITIZE OR CMAKE_CROSSCOMPILING)
    foreach(part RANGE 15)
      add_test(NAME ${name}-${part} COMMAND ${name}-tests --shard-count 16 --shard-index ${part})
      set_tests_properties(${name}-${part} PROPERTIES LABELS ${name})
    endforeach()
  elseif(name STREQUAL sims)
    set(built "~[.]")
    if(MICROSIMS_ONLY_SIMS)
      string(APPEND built "~[cross-sim]")
    endif()
    # These take most of the sims' time, so tools/test leaves them to its ci tier.
    catch_discover_tests(sims-tests TEST_SPEC "[boards]${built},[puzzles]${built},[random-runs]${built}"
                         PROPERTIES LABELS sims-thorough)
    catch_discover_tests(sims-tests TEST_SPEC "~[boards]~[puzzles]~[random-runs]${built}" PROPERTIES LABELS sims)
  else()
    catch_discover_tests(${name}-tests PROPERTIES LABELS ${name})
  endif()
endfunction()

# The files at the top of sims/ apply to every sim. Those that need no Catch2 are libraries, which the golden results
# and the fuzzer use too.
if(NOT MICROSIMS_ONLY_CORE)
  set(driver_sources "${CMAKE_CURRENT_SOURCE_DIR}/sims/random_input.cpp" "${CMAKE_CURRENT_SOURCE_DIR}/sims/snapshot.cpp")
  add_library(sim-driver STATIC ${driver_sources})
  target_include_directories(sim-driver PUBLIC sims)
  target_link_libraries(sim-driver PUBLIC stage-draw PRIVATE own-code)
  compile_together(sim-driver)
  precompile(sim-driver views)
endif()

if(NOT EMSCRIPTEN)
  include(Catch)
  if(MICROSIMS_ALL_LAYERS)
    # Reads the headers, and is compiled separately, so that no other file depends on where they are.
    set_source_files_properties(
      core/examples.cpp PROPERTIES COMPILE_OPTIONS "-DCORE_FOLDER=\"${PROJECT_SOURCE_DIR}/core\"")
    microsims_glob(sources . RECURSE core/*.cpp)
    add_unit_tests(core "${sources}" core)
    # Long tests try fewer cases in the quick build and under the sanitizers, whose macro clang 14 lacks.
    target_compile_definitions(core-tests PRIVATE $<$<BOOL:${MICROSIMS_SANITIZE}>:__SANITIZE_ADDRESS__>
                               $<$<BOOL:${MICROSIMS_QUICK}>:MICROSIMS_QUICK>)

    # MD5 as a compiler without GNU extensions builds it. This object takes the place of the library's.
    add_library(standard-md5 OBJECT ../core/hash/md5.cpp)
    target_compile_definitions(standard-md5 PRIVATE DISTRIBUTED_STANDARD_CXX)
    target_link_libraries(standard-md5 PRIVATE own-code core)
    file(CONFIGURE OUTPUT standard_md5.cpp CONTENT "#include \"core/hash/md5.cpp\"  // NOLINT\n")
    add_executable(standard-md5-tests "${CMAKE_CURRENT_BINARY_DIR}/standard_md5.cpp")
    target_include_directories(standard-md5-tests PRIVATE .)
    target_link_libraries(standard-md5-tests PRIVATE standard-md5 core Catch2::Catch2WithMain)
    add_dependencies(core-tests standard-md5-tests)
    add_test(NAME "MD5 is the same in standard C++" COMMAND standard-md5-tests)
    set_tests_properties("MD5 is the same in standard C++" PROPERTIES LABELS core)
  endif()
  if(NOT MICROSIMS_ONLY_CORE)
    set(player_patterns sims/narrated.cpp sims/player.cpp sims/promises.cpp)
    if(MICROSIMS_ONLY_SIMS)
      list(TRANSFORM MICROSIMS_ONLY_SIMS REPLACE ".+" "sims/promises/\\0.cpp" OUTPUT_VARIABLE promise_patterns)
      list(TRANSFORM MICROSIMS_ONLY_SIMS REPLACE ".+" "sims/\\0/*.cpp" OUTPUT_VARIABLE test_patterns)
      microsims_glob(sources . sims/*.cpp ${test_patterns})
      if(MICROSIMS_ALL_LAYERS)
        microsims_glob(stage_sources . RECURSE sims/stage/*.cpp)
        list(APPEND sources ${stage_sources})
      endif()
    else()
      set(promise_patterns sims/promises/*.cpp)
      microsims_glob(sources . RECURSE sims/*.cpp)
    endif()
    microsims_glob(player_sources . ${player_patterns} ${promise_patterns})
    # An object library, because nothing refers to the files that register the promises.
    add_library(sim-player OBJECT ${player_sources})
    target_link_libraries(sim-player PUBLIC sim-driver stage-raster PRIVATE own-code)
    compile_together(sim-player)
    precompile(sim-player views)
    list(REMOVE_ITEM sources ${driver_sources} ${player_sources})
    add_unit_tests(sims "${sources}" sim-player sims)
    add_test(NAME "The code of each sim fits its texts.json" COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/tools/texts")
    set_tests_properties("The code of each sim fits its texts.json" PROPERTIES LABELS sims)
    add_subdirectory(fuzz EXCLUDE_FROM_ALL)  # only a sanitized build can link it, but tools/tidy reads it
    if(TARGET microsims AND NOT MICROSIMS_SANITIZE AND MICROSIMS_ALL_LAYERS)
      # Only X11 is tried, because Wayland and macOS find their display whatever the environment says.
      add_test(NAME "Without a display the desktop program says so, and ends"
               COMMAND ${CMAKE_COMMAND} -E env --unset=DISPLAY SDL_VIDEODRIVER=x11,offscreen $<TARGET_FILE:microsims>)
      set_tests_properties("Without a display the desktop program says so, and ends" PROPERTIES
        LABELS sims TIMEOUT 60 PASS_REGULAR_EXPRESSION "No window: there is no display")
      add_test(NAME "The desktop program takes its options"
               COMMAND microsims quorum-calculator "?n=5&do=simulate-write@0&at=2" w=2 seed=7 press=simulate-read
                       set=r:2 advance=1 seek=1 width=400 theme=dark paused=1 ratio=1 paper=1
                       "picture=${CMAKE_CURRENT_BINARY_DIR}/desktop.png")
      set_tests_properties("The desktop program takes its options" PROPERTIES LABELS sims)
    endif()
  endif()
  if(NOT MICROSIMS_SANITIZE AND MICROSIMS_ALL_LAYERS)
    # What the transaction engine does, for labs/isolation to compare with PostgreSQL.
    add_executable(isolation-schedules labs/isolation/schedules.cpp)
    target_link_libraries(isolation-schedules PRIVATE own-code core)
  endif()
endif()

add_subdirectory(golden)
