# Install the library as core/README.md says, and then run this in the repository's root:
#   cmake -S examples/primary_backup -B build/example -DCMAKE_PREFIX_PATH="$HOME/.local"
#   cmake --build build/example
#   build/example/primary-backup           finds the bug, and prints the run that shows it
#   build/example/primary-backup --fixed   passes, and says what was and wasn't tested
cmake_minimum_required(VERSION 3.24)
project(primary-backup LANGUAGES CXX)

find_package(distributed-data REQUIRED)
add_executable(primary-backup test.cpp)
target_link_libraries(primary-backup PRIVATE distributed::core)
