# The compiler options for our own code; third-party code keeps the options of its authors.

option(MICROSIMS_SANITIZE
       "Build with the address and undefined-behavior sanitizers, and what tools/fuzz runs; needs clang" OFF)

# Off, because a newer compiler may warn about new things. In CI, tools/test turns it on.
option(MICROSIMS_WARNINGS_AS_ERRORS "Treat compiler warnings as errors" OFF)

add_library(own-code INTERFACE)
if(MSVC)
  target_compile_options(own-code INTERFACE /utf-8 /bigobj)
else()
  target_compile_options(own-code INTERFACE
    -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wno-sign-conversion
    $<$<BOOL:${MICROSIMS_WARNINGS_AS_ERRORS}>:-Werror>
    # A fused multiply-add rounds once instead of twice: results would differ between machines.
    -ffp-contract=off)
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 15)
    # It reports every copy of an optional variant that can hold a string.
    target_compile_options(own-code INTERFACE -Wno-maybe-uninitialized)
  endif()
endif()
if(EMSCRIPTEN AND MICROSIMS_WARNINGS_AS_ERRORS)
  add_link_options(-Werror)  # em++ has warnings of its own
endif()
if(MINGW)
  add_link_options(-static)  # so that the tests run without the compiler's DLLs on the PATH
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 13)
  # GCC 12 sees overlaps in "text" + std::string that are not there (GCC bug 105651).
  target_compile_options(own-code INTERFACE -Wno-restrict)
endif()

option(MICROSIMS_TRACE_COMPARISONS "Guide the fuzzer by comparisons too, which slows down everything else" OFF)
if(MICROSIMS_SANITIZE)
  # ccache doesn't know this option. With an absolute path, copies of the tree couldn't share their objects.
  file(RELATIVE_PATH not_sanitized "${CMAKE_BINARY_DIR}" "${PROJECT_SOURCE_DIR}/cmake/not-sanitized.txt")
  add_compile_options(-fsanitize=address,undefined,fuzzer-no-link -fno-sanitize-recover=all -fno-omit-frame-pointer
                      "-fsanitize-ignorelist=${not_sanitized}")
  if(NOT MICROSIMS_TRACE_COMPARISONS)
    add_compile_options(-fno-sanitize-coverage=trace-cmp,indirect-calls,stack-depth)
  endif()
  add_link_options(-fsanitize=address,undefined)
  add_compile_definitions(_GLIBCXX_ASSERTIONS)  # checks every index into a container, and every optional
endif()

if(NOT EMSCRIPTEN AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
  include(CheckLinkerFlag)
  check_linker_flag(CXX -fuse-ld=gold HAS_GOLD_LINKER)
  if(HAS_GOLD_LINKER AND NOT MICROSIMS_SANITIZE)
    add_link_options(-fuse-ld=gold)  # links a test program several times as fast as the default linker
  endif()
endif()

if(EMSCRIPTEN)
  add_compile_options(-mnontrapping-fptoint -msign-ext -mbulk-memory)
  add_link_options(-mnontrapping-fptoint -msign-ext -mbulk-memory)
  if(CMAKE_BUILD_TYPE STREQUAL "MinSizeRel")
    string(REPLACE "-Os" "-Oz" CMAKE_C_FLAGS_MINSIZEREL "${CMAKE_C_FLAGS_MINSIZEREL}")
    string(REPLACE "-Os" "-Oz" CMAKE_CXX_FLAGS_MINSIZEREL "${CMAKE_CXX_FLAGS_MINSIZEREL}")
    # At -Oz, older Emscriptens inline nothing, not even the step of an iterator, which makes the code larger. A call
    # costs less in WebAssembly than LLVM assumes, and a page never runs its static destructors.
    add_compile_options(-flto -finline-hint-functions "SHELL:-mllvm -inline-call-penalty=10"
                        $<$<COMPILE_LANGUAGE:CXX>:-fno-c++-static-destructors>)
    # Binaryen's two limits for inlining save CPU time. Calls to tiny functions are slow, and
    # so is a browser's optimizing compiler on the huge function that results from inlining everything with one caller.
    add_link_options(-Oz -flto -sBINARYEN_EXTRA_PASSES=-aimfs=10,-ocimfs=50)
  elseif(CMAKE_BUILD_TYPE STREQUAL "Debug")
    add_compile_options(-O1)
  else()
    add_link_options(-O0 -Wl,--strip-all)  # function names would be most of an unoptimized module
  endif()
  # For the link too: Embind has two variants that do not know each other's types.
  add_compile_options($<$<COMPILE_LANGUAGE:CXX>:-fno-rtti>
                      $<$<COMPILE_LANGUAGE:CXX>:-fno-exceptions>)
  add_link_options(-fno-rtti)
  if(EMSCRIPTEN_VERSION VERSION_GREATER_EQUAL 4)
    add_link_options(-fno-exceptions)  # since Emscripten 4 the C++ library has two variants too
  endif()
endif()
