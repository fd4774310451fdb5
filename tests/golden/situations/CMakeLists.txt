# An example of each situation that a narrator names: `situations SIM FOLDER EXAMPLES` must print EXAMPLES.
add_golden_program(situations situations.cpp)
# Whatever builds the transcripts of the stories builds this too.
add_dependencies(transcripts situations)

foreach(id IN LISTS built_ids)
  string(REPLACE "-" "_" name ${id})
  set(folder "${PROJECT_SOURCE_DIR}/sims/${name}")
  set(examples "${CMAKE_CURRENT_SOURCE_DIR}/${id}.txt")
  add_comparison(situations-${id} sims "${examples}" ${program} ${id} "${folder}" "${examples}")
endforeach()
