# Links that people may have stored, as the help of each release handed them out, and the state that each
# led to then: RELEASE/SIM.txt. Every later build must open them whole, without a warning, and come to the
# same state; a state may have gained members, and its sentences may be reworded. Native code and WebAssembly
# play them alike. defaults.txt has each sim's first defaults, from which every stored link starts.
#
# Such a file is never written anew. Where a change is meant to lead elsewhere, RELEASE/SIM.corrections.txt
# says so, with the reason once for all that it explains:
#
#   A write now goes to all nodes, and waits for W of them.
#     simulate-write  nodes.*.version    *
#     *               lastRead.stale     false
#
# The reason stands at the beginning of a line. An indented line is a correction: which links (those that have
# this text in them, or * for all), which member of the state (* stands for any item or name), and its value
# now, as JSON. There * is any value, and all below it; `absent` is a member that is gone; `.length` is the
# number of an array's items. The path `warning` allows a warning: only for a message that is no longer sent
# when the link drops, delays or duplicates it. A correction that corrects nothing fails the test, and so does
# one without a reason.
#
# A release brings its own folder, written once, when its sims are final, with the links that no earlier one has:
#   build/native/tests/golden/links/links record quorum-calculator > tests/golden/links/0.2.0/quorum-calculator.txt
# Links that the sim hands out though it does not open them whole are left out and named on stderr: repair
# those first.
#
# Write a Node's links with programs are in RELEASE/programs/; see programs.mjs.
add_golden_program(links links.cpp record.cpp)
target_include_directories(links PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/../runs")  # runs.inc
set(links ${CMAKE_CROSSCOMPILING_EMULATOR} ${program})

file(GLOB recorded CONFIGURE_DEPENDS "[0-9]*/*.txt")
list(FILTER recorded INCLUDE REGEX "/(${built_sims})\\.txt$")
foreach(file IN LISTS recorded)
  cmake_path(GET file STEM LAST_ONLY id)
  cmake_path(GET file PARENT_PATH folder)
  cmake_path(GET folder FILENAME release)
  add_test(NAME links-${release}-${id} COMMAND ${links} play "${file}")
  set_tests_properties(links-${release}-${id} PROPERTIES LABELS sims)
  if(NOT EMSCRIPTEN AND NOT MICROSIMS_SANITIZE)
    set(every 1)
    if(id MATCHES "sharding-strategies|read-replica-load|grow-a-database")  # all pairs would take three minutes
      set(every 8)
    endif()
    add_test(NAME defaults-${release}-${id} COMMAND ${links} defaults "${file}" ${every})
    # The default tier changes the defaults only under the newest release's links.
    set(labels sims)
    if(release VERSION_LESS PROJECT_VERSION)
      list(APPEND labels second-tier)
    endif()
    set_tests_properties(defaults-${release}-${id} PROPERTIES LABELS "${labels}")
  endif()
endforeach()

# The links that the next release would record must open whole. Any warning is printed on an indented line.
if(NOT EMSCRIPTEN AND NOT MICROSIMS_SANITIZE)
  file(GLOB folders RELATIVE "${PROJECT_SOURCE_DIR}/sims" "${PROJECT_SOURCE_DIR}/sims/*/about.json")
  list(TRANSFORM folders REPLACE "/about.json" "")
  list(TRANSFORM folders REPLACE "_" "-" OUTPUT_VARIABLE ids)
  list(FILTER ids INCLUDE REGEX "^(${built_sims})$")
  foreach(id IN LISTS ids)
    add_test(NAME links-next-${id} COMMAND ${links} record ${id})
    set_tests_properties(links-next-${id} PROPERTIES LABELS "sims;second-tier" FAIL_REGULAR_EXPRESSION "\n  ")
  endforeach()
endif()

if(MICROSIMS_ONLY_SIMS)
  return()
endif()

# That it can fail: a made-up record, of which a part is corrected.
set(example "${CMAKE_CURRENT_SOURCE_DIR}/example/quorum-calculator.txt")
string(CONCAT said "corrections.txt:1: there is no reason above it\n"
                   "gone [^\n]*\n[^\n]*\n  gone\n    recorded 1\n    now      absent\n"
                   "nodes.length [^\n]*\n[^\n]*\n  nodes.length\n    recorded 2\n    now      5\n"
                   "w [^\n]*\n[^\n]*\n  w\n    recorded 3\n    now      2\n"
                   "warning [^\n]*\n[^\n]*\n  warning\n    recorded none\n    now      there is no control 'word'\n"
                   "[^\n]*corrections.txt:6: it corrects nothing\n")
add_test(NAME links-example-fails COMMAND ${links} play "${example}")
add_test(NAME links-example-says-why COMMAND ${links} play "${example}")
set_tests_properties(links-example-fails PROPERTIES LABELS sims WILL_FAIL ON)
set_tests_properties(links-example-says-why PROPERTIES LABELS sims PASS_REGULAR_EXPRESSION "${said}")
