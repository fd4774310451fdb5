# Links each sim into an ordinary Emscripten module. add_sim() in sims/CMakeLists.txt calls add_module().

add_library(module-options INTERFACE)
target_link_options(module-options INTERFACE
  --bind --no-entry
  -lexports.js  # keeps the imports' names, which are otherwise numbered per module, so that all sims can share one script
  -sMODULARIZE=1 -sEXPORT_NAME=createMicroSims -sENVIRONMENT=web
  -sINCOMING_MODULE_JS_API=instantiateWasm,onRuntimeInitialized
  -sDYNAMIC_EXECUTION=0  # no eval: a page may forbid it
  -sINITIAL_MEMORY=4MB -sTOTAL_STACK=1MB -sALLOW_MEMORY_GROWTH=1 -sMALLOC=emmalloc -sFILESYSTEM=0
  -sASSERTIONS=$<CONFIG:Debug>)
# With BigInt, Emscripten needn't rewrite a module for JavaScript's sake. Since version 4, that is the default.
if(EMSCRIPTEN_VERSION VERSION_LESS 4)
  target_link_options(module-options INTERFACE -sWASM_BIGINT)
endif()
target_compile_definitions(module-options INTERFACE
  EMSCRIPTEN_HAS_UNBOUND_TYPE_NAMES=0)  # Embind without run-time type information

# A file in module/bindings that is named after a sim goes only into that sim's module (add_module).
microsims_glob(binding_sources module *.cpp bindings/*.cpp)
foreach(source IN LISTS binding_sources)
  cmake_path(GET source STEM name)
  if(EXISTS "${PROJECT_SOURCE_DIR}/sims/${name}/about.json")
    list(REMOVE_ITEM binding_sources "${source}")
  endif()
endforeach()
add_library(bindings OBJECT ${binding_sources})
target_compile_definitions(bindings PRIVATE MICROSIMS_VERSION="${PROJECT_VERSION}")
target_link_libraries(bindings PUBLIC module-options stage PRIVATE own-code)
compile_together(bindings)

add_custom_target(modules ALL)

# add_module(NAME) adds the target NAME-module, which links the sim in sims/NAME into modules/ID/sim.wasm and sim.js.
function(add_module name)
  string(REPLACE "_" "-" id ${name})
  set(sources "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/module")
  set(folder "${PROJECT_BINARY_DIR}/modules/${id}")
  configure_file("${sources}/own_sim.cpp.in" "${folder}/own_sim.cpp")
  add_executable(${name}-module "${folder}/own_sim.cpp")
  if(EXISTS "${sources}/bindings/${name}.cpp")
    target_sources(${name}-module PRIVATE "${sources}/bindings/${name}.cpp")
  endif()
  target_link_libraries(${name}-module PRIVATE own-code bindings ${name} ${name}-model)
  set_target_properties(${name}-module PROPERTIES OUTPUT_NAME sim RUNTIME_OUTPUT_DIRECTORY "${folder}")
  add_dependencies(modules ${name}-module)
endfunction()

# A tiny program with the same options. The tools link it first, so that a broken toolchain fails early (tools/cmake.sh).
add_executable(trial EXCLUDE_FROM_ALL ../cmake/trial.cpp)
target_link_libraries(trial PRIVATE own-code module-options)
