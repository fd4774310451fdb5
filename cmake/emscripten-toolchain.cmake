# Finds the Emscripten that is on the PATH (Debian's, Homebrew's, conda-forge's or an emsdk) and uses its toolchain file.
# Not emcmake: Debian's adds a flag for node that newer versions of node reject.
find_program(EM_CONFIG em-config REQUIRED)
execute_process(COMMAND "${EM_CONFIG}" EMSCRIPTEN_ROOT
                OUTPUT_VARIABLE emscripten_root OUTPUT_STRIP_TRAILING_WHITESPACE
                COMMAND_ERROR_IS_FATAL ANY)
include("${emscripten_root}/cmake/Modules/Platform/Emscripten.cmake")
set(MICROSIMS_EMSCRIPTEN_ROOT "${emscripten_root}" CACHE INTERNAL "For tools/cmake.sh")
set(MICROSIMS_EMSCRIPTEN_VERSION "${EMSCRIPTEN_VERSION}" CACHE INTERNAL "For tools/cmake.sh")

find_program(NODE node REQUIRED)
set(CMAKE_CROSSCOMPILING_EMULATOR "${NODE}")
if(EMSCRIPTEN_VERSION VERSION_LESS 3.1.9)
  list(APPEND CMAKE_CROSSCOMPILING_EMULATOR "--require=${CMAKE_CURRENT_LIST_DIR}/no-fetch.cjs")
endif()
# Debian keeps acorn, which every optimized link needs, where not every node looks for it.
# Debian 12's Emscripten takes wasm-opt from the PATH, and a newer one, such as npm's, breaks the module.
if(emscripten_root STREQUAL "/usr/share/emscripten")
  set(CMAKE_CXX_LINKER_LAUNCHER "${CMAKE_COMMAND};-E;env;PATH=/usr/bin:/bin;NODE_PATH=/usr/share/nodejs")
endif()
