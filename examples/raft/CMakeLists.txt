# Install the library as core/README.md says, and then run this in the repository's root:
#   cmake -S examples/raft -B build/raft -DCMAKE_PREFIX_PATH="$HOME/.local"
#   cmake --build build/raft
#   build/raft/raft           finds the changes of leader that undo a commit, and prints the run
#   build/raft/raft --fixed   passes, and says which situations the seeds reached
cmake_minimum_required(VERSION 3.24)
project(raft LANGUAGES CXX)

find_package(distributed-data REQUIRED)
add_executable(raft test.cpp)
target_link_libraries(raft PRIVATE distributed::core)
