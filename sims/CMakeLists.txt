# add_sim(NAME) builds the folder NAME as two object libraries: its model, which knows core, and its
# view (view*.cpp, sim.cpp), which also knows how to draw. `sim-models` is all that tests need,
# `sims` is all that a page needs; both list the sims in the order of the calls below.
add_library(sim-models INTERFACE)
add_library(sims INTERFACE)
set(sim_names)

# In a test build, compiling the sims at -O3 would cost more time than their tests would save.
if(BUILD_TESTING AND NOT EMSCRIPTEN)
  add_compile_options(-O1)
endif()

# Sentences and colors become C++ once when CMake runs, so that clang-tidy finds them without a build, and again in any
# build after they have changed.
include("${PROJECT_SOURCE_DIR}/cmake/fonts.cmake")
set(generated "${CMAKE_CURRENT_BINARY_DIR}/generated")
set(write_tables "${PROJECT_SOURCE_DIR}/cmake/write-tables.py")
set(write_command "${PYTHON}" "${write_tables}" "${CMAKE_CURRENT_SOURCE_DIR}" "${generated}")
execute_process(COMMAND ${write_command} COMMAND_ERROR_IS_FATAL ANY)
file(GLOB tables CONFIGURE_DEPENDS */texts.json colors.json)
file(GLOB written_tables "${generated}/*/*.[ch]pp")
add_custom_command(OUTPUT tables.stamp BYPRODUCTS ${written_tables} DEPENDS ${tables} "${write_tables}"
                   COMMAND ${write_command} COMMAND "${CMAKE_COMMAND}" -E touch tables.stamp VERBATIM)
add_custom_target(tables DEPENDS tables.stamp)

add_subdirectory(stage)
add_dependencies(stage-model tables)

# Someone who works on one sim edits one file at a time, so don't recompile its neighbors.
if(MICROSIMS_ONLY_SIMS)
  set(MICROSIMS_FILE_BY_FILE ON)
endif()

function(add_sim name)
  if(MICROSIMS_ONLY_SIMS AND NOT name IN_LIST MICROSIMS_ONLY_SIMS)
    return()
  endif()
  file(GLOB sources CONFIGURE_DEPENDS "${name}/*.cpp")
  file(GLOB views CONFIGURE_DEPENDS "${name}/view*.cpp" "${name}/sim.cpp")
  list(REMOVE_ITEM sources ${views})
  add_library(${name}-model OBJECT ${sources})
  target_link_libraries(${name}-model PUBLIC stage-model core PRIVATE own-code)
  if(sources)  # a short model is all in its header
    compile_together(${name}-model)
  endif()
  target_sources(${name}-model PRIVATE "${generated}/${name}/texts.cpp")
  add_library(${name} OBJECT ${views})
  target_link_libraries(${name} PUBLIC ${name}-model stage-draw PRIVATE own-code)
  compile_together(${name})
  precompile(${name}-model sims)
  precompile(${name} sims)
  target_link_libraries(sim-models INTERFACE ${name}-model $<TARGET_OBJECTS:${name}-model>)
  target_link_libraries(sims INTERFACE ${name} $<TARGET_OBJECTS:${name}>)
  set(sim_names ${sim_names} ${name} PARENT_SCOPE)
endfunction()

add_sim(consistent_hash_ring)
add_sim(sharding_strategies)
add_sim(replication_topology_comparison)
add_sim(replication_lag)
add_sim(read_replica_load)
add_sim(quorum_calculator)
add_sim(consistency_levels)
add_sim(cap_theorem)
add_sim(split_brain_scenario)
add_sim(leader_election)
add_sim(coordination_service)
add_sim(clocks_and_order)
add_sim(replica_repair)
add_sim(gossip_protocol_spread)
add_sim(grow_a_database)
add_sim(two_phase_commit)
add_sim(write_a_node)
add_sim(isolation_levels)
add_sim(retries_and_idempotency)
add_sim(paxos)

# The list of all sims, as code.
set(declarations)
set(entries)
foreach(name IN LISTS sim_names)
  string(APPEND declarations "extern const Sim ${name};\n")
  string(REPLACE "_" "-" id ${name})
  string(APPEND entries "    {\"${id}\", [] { return &${name}; }},\n")
endforeach()
configure_file(all_sims.cpp.in all_sims.cpp)
add_library(all-sims OBJECT "${CMAKE_CURRENT_BINARY_DIR}/all_sims.cpp")
target_link_libraries(all-sims PUBLIC stage-model PRIVATE own-code)
target_link_libraries(sims INTERFACE sim-models all-sims $<TARGET_OBJECTS:all-sims>)

# Any sim in a desktop window, or as a picture: build/native/sims/microsims quorum-calculator
if(TARGET stage AND TARGET PNG::PNG)
  add_executable(microsims desktop.cpp)
  precompile(microsims sims)
  target_link_libraries(microsims PRIVATE own-code sims stage PNG::PNG)
  add_executable(cast-sheet EXCLUDE_FROM_ALL cast_sheet.cpp)
  precompile(cast-sheet sims)
  target_link_libraries(cast-sheet PRIVATE own-code stage-raster PNG::PNG)
endif()
