# Each sim's story, step by step, from `transcripts SIM`. The native program and its WebAssembly build must both
# print SIM.txt, byte for byte. transcripts.cpp explains the format.
add_golden_program(transcripts transcripts.cpp)

foreach(id IN LISTS built_ids)
  add_comparison(transcript-${id} sims "${CMAKE_CURRENT_SOURCE_DIR}/${id}.txt" ${program} ${id})
endforeach()
