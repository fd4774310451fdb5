# Pictures of the sims: the native program, and the module of the pages under Node, must both draw those
# that pictures.txt lists so that they have the hashes that stand there.
#
# Write a Node's pictures show no node state, because only the JavaScript programs report any.
#
# `tools/compare --golden SIM` draws the pictures from before and after a change.
if(EMSCRIPTEN)
  set(program "${CMAKE_CURRENT_SOURCE_DIR}/pictures.mjs")
elseif(TARGET PNG::PNG)
  add_golden_program(pictures pictures.cpp)
  target_link_libraries(pictures PRIVATE stage-raster PNG::PNG)
else()
  return()
endif()

lines_of_built_sims(pictures.txt list)
add_comparison(pictures sims "${list}" ${program} "${list}")
