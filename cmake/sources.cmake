# The libraries' sources, pinned by version and SHA-256. As a script, this downloads them into .deps:
#   cmake -DLIBRARIES="xxHash;Catch2" -P cmake/sources.cmake
#
# Each has two archives: its authors', and Debian's, which may leave out files that we don't use. Debian's comes first
# where a mirror is known, because many networks allow that and not GitHub.
cmake_policy(VERSION 3.24)
include("${CMAKE_CURRENT_LIST_DIR}/glob.cmake")

function(pin_library name version url hash debian_path debian_hash)
  foreach(field version url hash debian_path debian_hash)
    set(pinned_${name}_${field} "${${field}}" PARENT_SCOPE)
  endforeach()
endfunction()

pin_library(xxHash 0.8.1
  https://github.com/Cyan4973/xxHash/archive/refs/tags/v0.8.1.tar.gz
  3bb6b7d6f30c591dd65aaaff1c8b7a5b94d81687998ca9400082c739a690436c
  x/xxhash/xxhash_0.8.1.orig.tar.gz
  3bb6b7d6f30c591dd65aaaff1c8b7a5b94d81687998ca9400082c739a690436c)
pin_library(Catch2 3.7.1
  https://github.com/catchorg/Catch2/archive/refs/tags/v3.7.1.tar.gz
  c991b247a1a0d7bb9c39aa35faf0fe9e19764213f28ffba3109388e62ee0269c
  c/catch2/catch2_3.7.1.orig.tar.gz
  c991b247a1a0d7bb9c39aa35faf0fe9e19764213f28ffba3109388e62ee0269c)
pin_library(imgui 1.92.2b
  https://github.com/ocornut/imgui/archive/refs/tags/v1.92.2b.tar.gz
  da3d453cce74e0fb3d67f8d798a2a8d04fcaf0b33ce0e0131d0695dfc4f64191
  i/imgui/imgui_1.92.2b%2Bds.orig.tar.xz
  e7bd201d56b5ee90d24d5dac85e5c12f98bdb95410252a62d27b7f89e4566d48)
# The last series that Emscripten 3.1.6 compiles.
pin_library(SDL2 2.26.5
  https://github.com/libsdl-org/SDL/releases/download/release-2.26.5/SDL2-2.26.5.tar.gz
  ad8fea3da1be64c83c45b1d363a6b4ba8fd60f5bde3b23ec73855709ec5eabf7
  libs/libsdl2/libsdl2_2.26.5%2Bdfsg.orig.tar.gz
  b3f2c822151804125d08db94c65852f711c2e5df2145a59da120748dc32eb9c3)

# The mirror in $DEBIAN_MIRROR, or else the one that this system uses, if any.
function(find_debian_mirror result)
  set(mirror "$ENV{DEBIAN_MIRROR}")
  foreach(file /etc/apt/sources.list.d/debian.sources /etc/apt/sources.list)
    if(NOT mirror AND EXISTS "${file}")
      file(STRINGS "${file}" lines REGEX "^(deb|URIs:) ")
      if("${lines};" MATCHES "(https?://[^ ;]+/debian)/?[ ;]")
        set(mirror "${CMAKE_MATCH_1}")
      endif()
    endif()
  endforeach()
  string(REGEX REPLACE "/$" "" mirror "${mirror}")
  set(${result} "${mirror}" PARENT_SCOPE)
endfunction()

# Leaves a file at ARCHIVE only if it has the right hash, and otherwise adds the reason to `problems`.
function(try_download url hash archive)
  file(DOWNLOAD "${url}" "${archive}" STATUS status INACTIVITY_TIMEOUT 30)
  list(POP_FRONT status code reason)
  if(code EQUAL 0)
    file(SHA256 "${archive}" actual)
    if(actual STREQUAL hash)
      return()
    endif()
    set(reason "its SHA-256 is ${actual}, and must be ${hash}")
  endif()
  file(REMOVE "${archive}")
  set(problems "${problems}\n  ${url}: ${reason}" PARENT_SCOPE)
endfunction()

# Unpacks a library into FOLDER, unless that version is there. The folder appears only once it is complete.
function(download_library name folder)
  set(stamp ".version-${pinned_${name}_version}")
  if(EXISTS "${folder}/${stamp}")
    return()
  endif()
  message(STATUS "Downloading ${name} ${pinned_${name}_version}")
  set(work "${folder}.part")
  file(REMOVE_RECURSE "${work}")
  set(problems "")
  find_debian_mirror(mirror)
  if(mirror)
    try_download("${mirror}/pool/main/${pinned_${name}_debian_path}" ${pinned_${name}_debian_hash} "${work}/archive")
  endif()
  if(NOT EXISTS "${work}/archive")
    try_download("${pinned_${name}_url}" ${pinned_${name}_hash} "${work}/archive")
  endif()
  if(NOT EXISTS "${work}/archive")
    message(FATAL_ERROR "Couldn't download ${name}:${problems}\nSet DEBIAN_MIRROR to the URL of a Debian mirror that you "
                        "can reach, or unpack the archive as ${folder} and create an empty file ${stamp} in it.")
  endif()
  file(ARCHIVE_EXTRACT INPUT "${work}/archive" DESTINATION "${work}/unpacked")
  microsims_glob(unpacked "${work}/unpacked" ONCE *)
  file(TOUCH "${unpacked}/${stamp}")
  file(REMOVE_RECURSE "${folder}")
  file(RENAME "${unpacked}" "${folder}")
  file(REMOVE_RECURSE "${work}")
endfunction()

# Sets RESULT to a library's folder: the one in FETCHCONTENT_SOURCE_DIR_<NAME>, the one that tools/setup has put into
# .deps, or a download in the build folder.
function(library_source name result)
  string(TOUPPER ${name} upper)
  string(TOLOWER ${name} lower)
  if(FETCHCONTENT_SOURCE_DIR_${upper})
    set(folder "${FETCHCONTENT_SOURCE_DIR_${upper}}")
  elseif(EXISTS "${PROJECT_SOURCE_DIR}/.deps/${name}/.version-${pinned_${name}_version}")
    set(folder "${PROJECT_SOURCE_DIR}/.deps/${name}")
  else()
    set(folder "${PROJECT_BINARY_DIR}/_deps/${lower}-src")
    if(NOT FETCHCONTENT_FULLY_DISCONNECTED)
      download_library(${name} "${folder}")
    endif()
  endif()
  set(${result} "${folder}" PARENT_SCOPE)
endfunction()

if(CMAKE_SCRIPT_MODE_FILE STREQUAL CMAKE_CURRENT_LIST_FILE)
  cmake_path(GET CMAKE_CURRENT_LIST_DIR PARENT_PATH root)
  foreach(name IN LISTS LIBRARIES)
    download_library(${name} "${root}/.deps/${name}")
  endforeach()
endif()
