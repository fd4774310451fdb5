# What a screen reader is told along each figure's main route: `announcements SIM` must print SIM.txt.
add_golden_program(announcements announcements.cpp)
# Whatever builds the transcripts of the stories builds these too.
add_dependencies(transcripts announcements)

foreach(id IN LISTS built_ids)
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${id}.txt")
    add_comparison(announcements-${id} sims "${CMAKE_CURRENT_SOURCE_DIR}/${id}.txt" ${program} ${id})
  endif()
endforeach()
