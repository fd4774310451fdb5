#include <iostream>

#include "raft_harness.hpp"

int main(int argc, char** argv) {
  using namespace raft_example;
  const bool is_fixed = argc > 1 && std::string{argv[1]} == "--fixed";
  const SearchResult result =
      raft_harness(is_fixed ? Commits::own_term : Commits::any_term).search(1000);
  std::cout << result.text();
  return result.passed() ? 0 : 1;
}
