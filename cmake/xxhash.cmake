# XXH64, the reference implementation: one header, in the folder MICROSIMS_XXHASH. Its results are the same in every
# version, so an installed one will do.
include("${CMAKE_CURRENT_LIST_DIR}/sources.cmake")
if(NOT EXISTS "${PROJECT_SOURCE_DIR}/.deps/xxHash/xxhash.h")
  find_path(MICROSIMS_XXHASH xxhash.h DOC "Folder with xxhash.h")
endif()
if(NOT MICROSIMS_XXHASH)
  library_source(xxHash MICROSIMS_XXHASH)
endif()
