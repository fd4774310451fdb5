# Parsing the standard library and Catch2 is about half of the compile time of a typical file, so precompile them.
# The builds without precompiled headers (tools/tidy, tests/library) still catch a missing #include.
option(MICROSIMS_PRECOMPILE "Precompile the standard library's headers" ${PROJECT_IS_TOP_LEVEL})

set(standard_headers algorithm array bit chrono cmath cstddef cstdint cstring limits map memory numeric optional set span
                     stdexcept string string_view tuple type_traits utility variant vector)
list(TRANSFORM standard_headers REPLACE ".+" "<\\0>")

# CMake also names the header itself, in an option whose path ccache doesn't make relative. Clang doesn't need it.
if(CMAKE_CXX_COMPILER_ID MATCHES "Clang")
  set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE>)
endif()

# precompile(TARGET GROUP [HEADER]...) gives TARGET the precompiled header of GROUP. The first target of a group compiles
# it, and the others must have the same code generation options.
function(precompile target group)
  if(NOT MICROSIMS_PRECOMPILE)
    return()
  endif()
  if(group MATCHES "^core-tests")
    list(REMOVE_ITEM standard_headers <memory>)  # it declares POSIX read() and write(), names that these tests use
  endif()
  get_property(owner GLOBAL PROPERTY precompiled_${group})
  if(owner)
    target_precompile_headers(${target} REUSE_FROM ${owner})
  else()
    set_property(GLOBAL PROPERTY precompiled_${group} ${target})
    target_precompile_headers(${target} PRIVATE ${standard_headers} ${ARGN})
    # Clang's precompiled header contains absolute paths, so ccache hashes this file in its place. It still hashes each
    # header that went into it, because the compiler lists those as dependencies.
    file(CONFIGURE OUTPUT "CMakeFiles/${target}.dir/cmake_pch.hxx.pch.sum" CONTENT "${standard_headers};${ARGN}")
  endif()
  # ccache needs these to cache files that use a precompiled header.
  target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-fpch-preprocess>
                         "$<$<CXX_COMPILER_ID:Clang,AppleClang>:SHELL:-Xclang -fno-pch-timestamp>")
endfunction()

# The stage's main headers are a third of what remains in a sim's view or test, and nearly all of those include them.
# Only Clang precompiles them, so that GCC still warns about their templates wherever they are used.
if(CMAKE_CXX_COMPILER_ID MATCHES "Clang")
  set(model_headers <functional> <stage/model/model.hpp> <stage/model/task.hpp>)
  set(view_headers ${model_headers} <stage/cast/cast.hpp> <stage/draw/view.hpp>)
  set(sim_test_headers ${model_headers} <stage/scene/scene.hpp> <stage/session/link.hpp>)
endif()

# add_precompiled_group(GROUP LIBRARY [HEADER]...) starts a group with a target of its own. Its path then doesn't depend on
# which sims are built, so different builds share their cached objects.
function(add_precompiled_group group library)
  if(NOT ARGN)  # without headers of its own, it can share the stage's
    get_property(owner GLOBAL PROPERTY precompiled_sims)
    set_property(GLOBAL PROPERTY precompiled_${group} ${owner})
    return()
  endif()
  file(CONFIGURE OUTPUT ${group}-headers.cpp CONTENT "")
  add_library(${group}-headers OBJECT EXCLUDE_FROM_ALL "${CMAKE_CURRENT_BINARY_DIR}/${group}-headers.cpp")
  target_link_libraries(${group}-headers PRIVATE own-code ${library})
  precompile(${group}-headers ${group} ${ARGN})
endfunction()
