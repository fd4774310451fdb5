#pragma once
// Runs a protocol's harness on a few seeds, or on those that tools/simulate asks for.

#include <catch2/catch_test_macros.hpp>
#include <cstdint>
#include <cstdlib>
#include <iostream>

#include "simulation/harness.hpp"

inline std::uint64_t number_in_environment(const char* name, std::uint64_t otherwise) {
  const char* value = std::getenv(name);
  return value ? std::strtoull(value, nullptr, 10) : otherwise;
}

template <typename Protocol>
void check_seeds(const distributed::simulation::Harness<Protocol>& harness,
                 std::uint64_t seeds = 300) {
  const auto result =
      harness.search(number_in_environment("SEEDS", seeds), number_in_environment("FIRST_SEED", 1));
  INFO(result.text());
  CHECK(result.passed());
  if (std::getenv("SEEDS") && result.passed()) std::cout << result.text();
}
