# Install the library as core/README.md says, and then run this in the repository's root:
#   cmake -S examples/lease -B build/lease -DCMAKE_PREFIX_PATH="$HOME/.local"
#   cmake --build build/lease
#   build/lease/lease           finds the pause that breaks the lease, and prints the run
#   build/lease/lease --fixed   passes with fencing tokens, under every kind of fault
cmake_minimum_required(VERSION 3.24)
project(lease LANGUAGES CXX)

find_package(distributed-data REQUIRED)
add_executable(lease test.cpp)
target_link_libraries(lease PRIVATE distributed::core)
