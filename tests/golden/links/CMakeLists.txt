# Stored links: RELEASE/SIM.txt lists links that a release handed out, one on each line. Every later build, native or
# WebAssembly, must open them with all their inputs; links.cpp says what that means. A line that starts with "solves" has
# a puzzle's solution. These files never change: if one fails, add a migration (sims/stage/migrations/table.cpp).
# notices/SIM.txt lists those that warn or lose, and tools/golden rewrites it.
#
# tools/release adds a folder with the links that no earlier release has. Write a Node's links with programs are in
# RELEASE/programs/; see programs.mjs.
add_golden_program(links links.cpp record.cpp)
target_include_directories(links PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/../runs")  # runs.inc
set(links ${CMAKE_CROSSCOMPILING_EMULATOR} ${program})

microsims_glob(recorded . "[0-9]*/*.txt")
list(FILTER recorded INCLUDE REGEX "/(${built_sims})\\.txt$")
foreach(file IN LISTS recorded)
  cmake_path(GET file STEM LAST_ONLY id)
  cmake_path(GET file PARENT_PATH folder)
  cmake_path(GET folder FILENAME release)
  add_test(NAME links-${release}-${id} COMMAND ${links} open "${CMAKE_CURRENT_SOURCE_DIR}/notices/${id}.txt" "${file}")
  set_tests_properties(links-${release}-${id} PROPERTIES LABELS sims)
endforeach()

# The links that the next release would record must open without warnings. A warning is an indented line.
if(NOT EMSCRIPTEN AND NOT MICROSIMS_SANITIZE)
  foreach(id IN LISTS built_ids)
    add_test(NAME links-next-${id} COMMAND ${links} record ${id})
    set_tests_properties(links-next-${id} PROPERTIES LABELS "sims;second-tier" FAIL_REGULAR_EXPRESSION "\n  ")
  endforeach()
endif()

if(MICROSIMS_ONLY_SIMS)
  return()
endif()

# That it can fail: made-up links, each with one fault.
string(CONCAT said "there is no control 'word'\n.*“w=9” has become “3”\n.*no migration explains the move 'shake'\n"
                   ".*it no longer wins.*its notice is ' loses', not ''")
add_test(NAME links-example-says-why COMMAND ${links} open no-notices "${CMAKE_CURRENT_SOURCE_DIR}/example/quorum-calculator.txt")
set_tests_properties(links-example-says-why PROPERTIES LABELS sims PASS_REGULAR_EXPRESSION "${said}")
