# Chooses Clang for a new build folder, unless the user chose a compiler. Include this before project().
if(CMAKE_CXX_COMPILER OR DEFINED ENV{CXX})
  return()
endif()

# Debian's Emscripten brings a Clang that has only a versioned name.
file(GLOB clangs /usr/bin/clang++-[0-9]*)
list(SORT clangs COMPARE NATURAL ORDER DESCENDING)
find_program(default_clang clang++ NO_CACHE)

# A Clang may be too old for the system's standard library, or may only target WebAssembly.
set(probe "${CMAKE_BINARY_DIR}/clang-probe")
file(WRITE "${probe}.cpp" [[
#include <bit>
#include <chrono>
#include <string>
static_assert(__clang_major__ >= 14);
int main() { return std::stoi(std::to_string(std::bit_cast<int>(0u))); }
]])
foreach(clang IN LISTS default_clang clangs)
  execute_process(COMMAND "${clang}" -std=c++20 "${probe}.cpp" -o "${probe}" RESULT_VARIABLE status OUTPUT_QUIET ERROR_QUIET)
  if(status EQUAL 0)
    set(CMAKE_CXX_COMPILER "${clang}" CACHE FILEPATH "The C++ compiler")
    break()
  endif()
endforeach()
