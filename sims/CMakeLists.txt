# Every folder with an about.json is a sim. `sims` links all of them into a native program or a test.
add_library(sims INTERFACE)

# In a test build, compiling the sims at -O3 would cost more time than their tests would save.
if(BUILD_TESTING AND NOT EMSCRIPTEN)
  add_compile_options(-O1)
endif()

# Sentences, colors and the glossary become C++ once when CMake runs, so that clang-tidy finds them without a build, and
# again in any build after they have changed.
include("${PROJECT_SOURCE_DIR}/cmake/fonts.cmake")
set(generated "${CMAKE_CURRENT_BINARY_DIR}/generated")
set(write_tables "${PROJECT_SOURCE_DIR}/cmake/write-tables.py")
set(write_command "${PYTHON}" "${write_tables}" "${CMAKE_CURRENT_SOURCE_DIR}" "${generated}")
execute_process(COMMAND ${write_command} COMMAND_ERROR_IS_FATAL ANY)
microsims_glob(tables . */texts.json colors.json glossary.json)
microsims_glob(written_tables "${generated}" ONCE */*.[ch]pp)
add_custom_command(OUTPUT tables.stamp BYPRODUCTS ${written_tables} DEPENDS ${tables} "${write_tables}"
                   COMMAND ${write_command} COMMAND "${CMAKE_COMMAND}" -E touch tables.stamp VERBATIM)
add_custom_target(tables DEPENDS tables.stamp)

add_subdirectory(stage)
add_dependencies(stage-model tables)
add_precompiled_group(models stage-model ${model_headers})
add_precompiled_group(views stage-draw ${view_headers})

# tools/serve --watch rebuilds after every edit, so it doesn't recompile a file's neighbors. Any build with tests
# compiles them together, and so finds the clashes of local names that the full build would.
if(NOT MICROSIMS_ALL_LAYERS AND NOT BUILD_TESTING)
  set(MICROSIMS_FILE_BY_FILE ON)
endif()

# add_sim(NAME) builds the folder NAME as two object libraries: its model, narrator and story, which know the core,
# and its view, experiments and sim.cpp, which also know how to draw. With Emscripten, it links them into a module.
function(add_sim name)
  microsims_glob(sources ${name} RECURSE *.cpp)
  microsims_glob(views ${name} RECURSE RELATIVE ONCE *.cpp)
  list(FILTER views INCLUDE REGEX "^(view[^/]*|view/.*|experiments|experiments/.*|sim)\\.cpp$")
  list(TRANSFORM views PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/${name}/")
  list(REMOVE_ITEM sources ${views})
  # Words change most often, so a narrator never shares a translation unit with another part.
  set_source_files_properties("${name}/narrator.cpp" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  add_library(${name}-model OBJECT ${sources})
  target_link_libraries(${name}-model PUBLIC stage-model core PRIVATE own-code)
  if(sources)  # a short model is all in its header
    compile_together(${name}-model)
  endif()
  target_sources(${name}-model PRIVATE "${generated}/${name}/texts.cpp")
  add_library(${name} OBJECT ${views})
  target_link_libraries(${name} PUBLIC ${name}-model stage-draw PRIVATE own-code)
  compile_together(${name})
  precompile(${name}-model models)
  precompile(${name} views)
  target_link_libraries(sims INTERFACE ${name} $<TARGET_OBJECTS:${name}> $<TARGET_OBJECTS:${name}-model>)
  if(EMSCRIPTEN)
    add_module(${name})
  endif()
endfunction()

microsims_glob(sim_names . RELATIVE */about.json)
list(TRANSFORM sim_names REPLACE "/about\\.json$" "")
set(declarations)
set(pointers)
foreach(name IN LISTS sim_names)
  if(NOT MICROSIMS_ONLY_SIMS OR name IN_LIST MICROSIMS_ONLY_SIMS)
    add_sim(${name})
    string(APPEND declarations "extern const Sim ${name};\n")
    string(APPEND pointers "&${name}, ")
  endif()
endforeach()

configure_file(all_sims.cpp.in all_sims.cpp)
add_library(all-sims OBJECT "${CMAKE_CURRENT_BINARY_DIR}/all_sims.cpp")
target_link_libraries(all-sims PUBLIC stage-model PRIVATE own-code)
target_link_libraries(sims INTERFACE all-sims $<TARGET_OBJECTS:all-sims>)

# Any sim in a desktop window, or as a picture: build/native/sims/microsims quorum-calculator
if(TARGET stage AND TARGET PNG::PNG)
  add_executable(microsims desktop.cpp)
  precompile(microsims sims)
  target_link_libraries(microsims PRIVATE own-code sims stage PNG::PNG)
  add_executable(cast-sheet EXCLUDE_FROM_ALL cast_sheet.cpp)
  precompile(cast-sheet sims)
  target_link_libraries(cast-sheet PRIVATE own-code stage-raster PNG::PNG)
endif()
