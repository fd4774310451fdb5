# XXH64, the reference implementation: one header, in the folder MICROSIMS_XXHASH. The header comes from
# .deps, from the system, or else it is fetched.
if(EXISTS "${PROJECT_SOURCE_DIR}/.deps/xxHash/xxhash.h")
  set(MICROSIMS_XXHASH "${PROJECT_SOURCE_DIR}/.deps/xxHash")
else()
  find_path(MICROSIMS_XXHASH xxhash.h DOC "Folder with xxhash.h")
endif()
if(NOT MICROSIMS_XXHASH)
  message(STATUS "xxhash.h wasn't found. Downloading it; to build offline, install xxHash or set MICROSIMS_XXHASH to its folder")
  include(FetchContent)
  set(xxhash xxhash)
  if(NOT PROJECT_IS_TOP_LEVEL)
    set(xxhash microsims-xxhash)  # an enclosing project may fetch its own
  endif()
  FetchContent_Declare(${xxhash} GIT_REPOSITORY https://github.com/Cyan4973/xxHash.git
                       GIT_TAG v0.8.1 GIT_SHALLOW ON SOURCE_SUBDIR none)
  FetchContent_MakeAvailable(${xxhash})
  set(MICROSIMS_XXHASH "${${xxhash}_SOURCE_DIR}")
endif()
