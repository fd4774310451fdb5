# The package that find_package(distributed-data) finds.

function(microsims_install_core)
  include(GNUInstallDirs)
  include(CMakePackageConfigHelpers)
  get_target_property(source distributed-core SOURCE_DIR)
  get_target_property(build distributed-core BINARY_DIR)
  get_target_property(version distributed-core MICROSIMS_VERSION)
  set(package "${CMAKE_INSTALL_LIBDIR}/cmake/distributed-data")
  set(headers "${CMAKE_INSTALL_INCLUDEDIR}/distributed")

  install(TARGETS distributed-core EXPORT distributed-data INCLUDES DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}")
  install(DIRECTORY "${source}/" DESTINATION "${headers}" FILES_MATCHING PATTERN *.hpp PATTERN internal EXCLUDE)
  install(EXPORT distributed-data FILE distributed-data-targets.cmake DESTINATION "${package}")
  configure_package_config_file("${CMAKE_CURRENT_FUNCTION_LIST_DIR}/distributed-data-config.cmake.in"
                                "${build}/to-install/distributed-data-config.cmake" INSTALL_DESTINATION "${package}"
                                NO_SET_AND_CHECK_MACRO NO_CHECK_REQUIRED_COMPONENTS_MACRO)
  write_basic_package_version_file("${build}/distributed-data-config-version.cmake"
                                   VERSION ${version} COMPATIBILITY AnyNewerVersion)
  install(FILES "${build}/to-install/distributed-data-config.cmake" "${build}/distributed-data-config-version.cmake"
                "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/glob.cmake" DESTINATION "${package}")
endfunction()

# Sets RESULT to whether a library in FOLDER or below it passes on one of the targets NAMES (a regex) to its users.
function(microsims_is_passed_on result folder names)
  set(${result} ON PARENT_SCOPE)
  get_directory_property(targets DIRECTORY "${folder}" BUILDSYSTEM_TARGETS)
  foreach(target IN LISTS targets)
    get_target_property(type ${target} TYPE)
    get_target_property(libraries ${target} INTERFACE_LINK_LIBRARIES)
    if(type MATCHES "_LIBRARY$" AND libraries MATCHES "(^|;|[^:]:)(${names})($|;|>)")
      return()
    endif()
  endforeach()
  get_directory_property(subfolders DIRECTORY "${folder}" SUBDIRECTORIES)
  foreach(subfolder IN LISTS subfolders)
    microsims_is_passed_on(is_passed_on "${subfolder}" "${names}")
    if(is_passed_on)
      return()
    endif()
  endforeach()
  set(${result} OFF PARENT_SCOPE)
endfunction()

# Runs at the end of an enclosing project, when all of its targets exist. CMake exports a library only if the libraries
# that it passes on are exported too, so the core joins in if such a library links it. A project that links the core
# only into programs installs nothing of ours.
function(microsims_finish_enclosing_project)
  set(names "distributed::core|distributed-core")
  get_target_property(should_install distributed-core MICROSIMS_INSTALL)
  if(should_install STREQUAL "AUTO")
    microsims_is_passed_on(should_install "${CMAKE_SOURCE_DIR}" "${names}")
  endif()
  if(should_install)
    microsims_install_core()
    get_target_property(build distributed-core BINARY_DIR)
    export(EXPORT distributed-data FILE "${build}/distributed-data-config.cmake")
  endif()
endfunction()
