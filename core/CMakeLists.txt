# The truth about distributed data. Knows the standard library and xxHash, nothing else.
include(../cmake/core-package.cmake)
include(../cmake/xxhash.cmake)

microsims_glob(core_sources . RECURSE *.cpp)
add_library(distributed-core STATIC ${core_sources})
add_library(distributed::core ALIAS distributed-core)
target_compile_features(distributed-core PUBLIC cxx_std_20)
# Before all that a project around this one hands down, which may have a hash/md5.hpp too.
target_include_directories(distributed-core BEFORE PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
target_include_directories(distributed-core SYSTEM PRIVATE "${MICROSIMS_XXHASH}")
target_compile_options(distributed-core PRIVATE $<$<NOT:$<CXX_COMPILER_ID:MSVC>>:-ffp-contract=off>)  # see own-code.cmake
if(NOT EMSCRIPTEN)
  # Lets the core be linked into a shared library. Without the option g++ would stop inlining its functions.
  set_target_properties(distributed-core PROPERTIES POSITION_INDEPENDENT_CODE ON)
  target_compile_options(distributed-core PRIVATE $<$<CXX_COMPILER_ID:GNU>:-fno-semantic-interposition>)
endif()
if(PROJECT_IS_TOP_LEVEL)
  target_link_libraries(distributed-core PRIVATE $<BUILD_INTERFACE:own-code>)
else()
  target_compile_options(distributed-core PRIVATE -w)  # the project around it may have stricter rules
  # Its link_libraries() applies to the core too, but the core's package mustn't depend on those targets.
  set_property(TARGET distributed-core PROPERTY INTERFACE_LINK_LIBRARIES "")
endif()
if(EMSCRIPTEN AND PROJECT_IS_TOP_LEVEL)
  # These make millions of random draws, so they may inline any function.
  set_source_files_properties(
    gossip/dissemination.cpp gossip/rumor.cpp hash/md5.cpp partition/point_table.cpp quorum/wars.cpp
    queueing/arrivals.cpp queueing/requests.cpp queueing/routing.cpp
    random/distributions.cpp random/elementary.cpp
    PROPERTIES COMPILE_OPTIONS "-Oz;-finline-functions")
  set_source_files_properties(
    queueing/read_replicas.cpp queueing/server.cpp
    PROPERTIES COMPILE_OPTIONS "-Os;-finline-functions")
endif()
option(MICROSIMS_CHECK_INVARIANTS "Abort when an algorithm breaks one of its invariants" OFF)
if(MICROSIMS_CHECK_INVARIANTS)
  target_compile_definitions(distributed-core PRIVATE MICROSIMS_CHECK_INVARIANTS)
endif()
compile_together(distributed-core)
precompile(distributed-core core)
set_target_properties(distributed-core PROPERTIES UNITY_BUILD OFF)  # files of other folders share names
if(NOT PROJECT_IS_TOP_LEVEL)
  # A file's options come last, so they override all that the project around this one hands down.
  get_target_property(compiled_sources distributed-core SOURCES)
  set_property(SOURCE ${compiled_sources} APPEND PROPERTY COMPILE_OPTIONS ${microsims_exact_math})
endif()

# Others include <distributed/partition/ring.hpp>. Before anything is installed that file names the one here.
microsims_glob(core_headers . RECURSE RELATIVE *.hpp)
list(FILTER core_headers EXCLUDE REGEX "^internal/")
foreach(header IN LISTS core_headers)
  file(CONFIGURE OUTPUT "include/distributed/${header}" @ONLY CONTENT "#include \"@CMAKE_CURRENT_SOURCE_DIR@/@header@\"\n")
endforeach()
target_include_directories(distributed-core SYSTEM INTERFACE
  "$<BUILD_INTERFACE:${CMAKE_CURRENT_BINARY_DIR}/include>")

# Each configuration has its own file name, so that they can be installed side by side. Release has no suffix.
foreach(configuration debug relwithdebinfo minsizerel)
  string(TOUPPER ${configuration}_POSTFIX postfix)
  if(NOT DEFINED CMAKE_${postfix} AND NOT (EMSCRIPTEN AND PROJECT_IS_TOP_LEVEL))
    set_property(TARGET distributed-core PROPERTY ${postfix} -${configuration})
  endif()
endforeach()

if(NOT DEFINED MICROSIMS_INSTALL)
  set(MICROSIMS_INSTALL AUTO CACHE STRING
      "Install the core: ON, OFF or AUTO, which inside another project means if one of its libraries links the core")
endif()
set_target_properties(distributed-core PROPERTIES
  EXPORT_NAME distributed::core MICROSIMS_VERSION ${PROJECT_VERSION} MICROSIMS_INSTALL "${MICROSIMS_INSTALL}")
if(PROJECT_IS_TOP_LEVEL)
  # Our own code includes the headers as "partition/ring.hpp", and may use the internal ones.
  add_library(core INTERFACE)
  target_include_directories(core INTERFACE "${CMAKE_CURRENT_SOURCE_DIR}")
  target_link_libraries(core INTERFACE distributed-core)
  if(MICROSIMS_INSTALL)
    microsims_install_core()
  endif()
else()
  cmake_language(DEFER DIRECTORY "${CMAKE_SOURCE_DIR}" CALL microsims_finish_enclosing_project)
endif()
