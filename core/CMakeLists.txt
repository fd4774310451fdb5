# The truth about distributed data. Knows the standard library and xxHash, nothing else.
include(../cmake/xxhash.cmake)

file(GLOB_RECURSE core_sources CONFIGURE_DEPENDS *.cpp)
add_library(distributed-core STATIC ${core_sources})
add_library(distributed::core ALIAS distributed-core)
target_compile_features(distributed-core PUBLIC cxx_std_20)
# Before all that a project around this one hands down, which may have a hash/md5.hpp too.
target_include_directories(distributed-core BEFORE PRIVATE "${CMAKE_CURRENT_SOURCE_DIR}")
target_include_directories(distributed-core SYSTEM PRIVATE "${MICROSIMS_XXHASH}")
# As own-code, also where the core is part of another project.
target_compile_options(distributed-core PRIVATE $<$<NOT:$<CXX_COMPILER_ID:MSVC>>:-ffp-contract=off>)
if(NOT EMSCRIPTEN)
  # Lets the core be linked into a shared library. Without the option g++ would stop inlining its functions.
  set_target_properties(distributed-core PROPERTIES POSITION_INDEPENDENT_CODE ON)
  target_compile_options(distributed-core PRIVATE $<$<CXX_COMPILER_ID:GNU>:-fno-semantic-interposition>)
endif()
if(PROJECT_IS_TOP_LEVEL)
  target_link_libraries(distributed-core PRIVATE $<BUILD_INTERFACE:own-code>)
else()
  target_compile_options(distributed-core PRIVATE -w)  # the project around it may have stricter rules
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

# Others include <distributed/partition/ring.hpp>. Before anything is installed that file names the one here.
file(GLOB_RECURSE core_headers CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" *.hpp)
list(FILTER core_headers EXCLUDE REGEX "^internal/")
foreach(header IN LISTS core_headers)
  file(CONFIGURE OUTPUT "include/distributed/${header}" @ONLY
       CONTENT "#include \"${CMAKE_CURRENT_SOURCE_DIR}/${header}\"\n")
endforeach()
target_include_directories(distributed-core SYSTEM INTERFACE
  "$<BUILD_INTERFACE:${CMAKE_CURRENT_BINARY_DIR}/include>")

# At the end of the outermost project, which may still make a target `core` of its own until then.
if(PROJECT_IS_TOP_LEVEL)
  include(../cmake/core-as-before.cmake)
else()
  cmake_language(EVAL CODE "cmake_language(DEFER DIRECTORY [[${CMAKE_SOURCE_DIR}]]
    CALL include [[${PROJECT_SOURCE_DIR}/cmake/core-as-before.cmake]])")
endif()

option(MICROSIMS_INSTALL "Install the core, for find_package(distributed-data)" ${PROJECT_IS_TOP_LEVEL})
if(MICROSIMS_INSTALL)
  include(GNUInstallDirs)
  include(CMakePackageConfigHelpers)
  set(package "${CMAKE_INSTALL_LIBDIR}/cmake/distributed-data")
  set_target_properties(distributed-core PROPERTIES EXPORT_NAME core)
  install(TARGETS distributed-core EXPORT distributed-data
          INCLUDES DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}")
  install(DIRECTORY ./ DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/distributed"
          FILES_MATCHING PATTERN *.hpp PATTERN internal EXCLUDE)
  install(EXPORT distributed-data FILE distributed-data-config.cmake NAMESPACE distributed::
          DESTINATION "${package}")
  # What is written against these headers keeps working in every later release.
  write_basic_package_version_file(distributed-data-config-version.cmake
                                   VERSION ${PROJECT_VERSION} COMPATIBILITY AnyNewerVersion)
  install(FILES "${CMAKE_CURRENT_BINARY_DIR}/distributed-data-config-version.cmake"
          DESTINATION "${package}")
endif()
