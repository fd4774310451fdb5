# add_module(NAME [EXCLUDE_FROM_ALL]) links all sims into one module.
function(add_module name)
  add_executable(${name} ${ARGN} module/bindings.cpp module/program_bindings.cpp)
  target_link_libraries(${name} PRIVATE own-code sims stage)
  target_compile_definitions(${name} PRIVATE
    MICROSIMS_VERSION="${PROJECT_VERSION}"
    EMSCRIPTEN_HAS_UNBOUND_TYPE_NAMES=0)  # Embind without run-time type information
  target_link_options(${name} PRIVATE
    --bind --no-entry --js-library "${CMAKE_CURRENT_SOURCE_DIR}/module/embind-types.js"
    -sMODULARIZE=1 -sEXPORT_NAME=createMicroSims -sENVIRONMENT=web -sINCOMING_MODULE_JS_API=instantiateWasm,wasmBinary
    -sDYNAMIC_EXECUTION=0  # no eval: a page may forbid it
    -sINITIAL_MEMORY=4MB -sTOTAL_STACK=1MB -sALLOW_MEMORY_GROWTH=1 -sMALLOC=emmalloc -sFILESYSTEM=0)
endfunction()

# The shipped module. The pages get it in parts, so that a page loads only what it shows.
add_module(microsims)
target_link_libraries(microsims PRIVATE shipped-code)
# Splitting is a target of its own, because it takes minutes and the pages also work without it.
add_custom_target(microsims-parts ALL DEPENDS microsims)
if(CMAKE_BUILD_TYPE STREQUAL "MinSizeRel")
  # The linker places the texts of a sim together only if it does not merge texts (-O0); merging would sort them all.
  # Its map and the object files from before the link (--save-temps) say which data a function needs. Emscripten drops
  # the option -Map, but passes on a file with options.
  file(CONFIGURE OUTPUT linker-options.txt CONTENT "--Map=${CMAKE_CURRENT_BINARY_DIR}/microsims.map")
  # Any number that equals the address of some data counts as a use of it. So the data begin above 2^18, where code and
  # tables have few numbers; lower down, rewording one sim could add half a KB to the pages of all.
  target_link_options(microsims PRIVATE -sASSERTIONS=0 --closure=1 -sGLOBAL_BASE=266240
    "-Wl,-O0,--save-temps,@${CMAKE_CURRENT_BINARY_DIR}/linker-options.txt")
  add_custom_command(TARGET microsims PRE_LINK COMMAND "${CMAKE_COMMAND}" -E rm -rf parts VERBATIM)
  file(GLOB splitter CONFIGURE_DEPENDS generator/splitter/*.mjs)
  add_custom_command(OUTPUT parts/microsims.wasm DEPENDS microsims ${splitter} COMMENT "Splitting the module" COMMAND
    "${NODE}" "${CMAKE_CURRENT_SOURCE_DIR}/generator/splitter/split.mjs" microsims parts VERBATIM)
  target_sources(microsims-parts PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/parts/microsims.wasm")

  # The same objects for tools/build --quick, without link-time optimization, wasm-opt or Closure. Function names would be
  # three quarters of this module.
  add_module(microsims-quick EXCLUDE_FROM_ALL)
  set_target_properties(microsims-quick PROPERTIES
    OUTPUT_NAME microsims RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/quick/web")
  get_target_property(options microsims-quick LINK_OPTIONS)
  list(REMOVE_ITEM options -flto)  # without it, Emscripten links system libraries that are already compiled
  set_property(TARGET microsims-quick PROPERTY LINK_OPTIONS
    ${options} -O0 -sASSERTIONS=0 -sWASM_BIGINT "-Wl,--lto-O0,--strip-all")
else()
  # With WASM_BIGINT and without optimization, Emscripten doesn't rewrite the module after linking it.
  target_link_options(microsims PRIVATE -sASSERTIONS=1 -sWASM_BIGINT)
endif()
