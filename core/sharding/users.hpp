#pragma once
// Rows for experiments with sharding: users with an id, a name, a country and the day on which they
// signed up.
//
//   user id   unique and increasing                      u0000017
//   name      one of 200, with Zipf frequencies          Zipf: core/random/zipf.hpp
//   country   one of nine, with unequal frequencies      am/us
//   sign-up   rises with the user id                     2025-03-14
//
// Each value of a column has a key, the string that partitioners hash and compare. A column's
// values are numbered from 0 in the order of their keys, so bulk operations can work on numbers.

#include <cstdint>
#include <string>
#include <vector>

#include "../random/generator.hpp"
#include "../random/zipf.hpp"

namespace distributed {

enum class Column : std::uint8_t { user_id, name, country, signup };

class Users {
 public:
  static constexpr std::uint32_t names = 200, countries = 9, days = 730;

  /// `exponent` is the Zipf exponent of the names. Throws std::out_of_range as Zipf does.
  Users(std::uint64_t seed, std::uint32_t rows, double exponent);

  /// Appends `rows` users, continuing the ids and sign-up days. The table's first batch of users is
  /// spread over two years, and later users sign up at the same rate. Throws std::out_of_range if
  /// the number of rows or days would reach 2^31.
  void add(std::uint32_t rows);

  std::uint32_t size() const { return static_cast<std::uint32_t>(names_.size()); }
  /// Throws std::out_of_range if there is no such row.
  std::uint32_t value(std::uint32_t row, Column column) const;
  /// How many values the column has so far.
  std::uint32_t values(Column column) const;
  /// How many rows have each value.
  std::vector<std::size_t> rows_of_values(Column column) const;
  const Zipf& zipf() const { return zipf_; }

  /// key() and text() throw std::out_of_range if there is no such name or country.
  static std::string key(Column column, std::uint32_t value);
  /// The value for people to read: "17", "US".
  static std::string text(Column column, std::uint32_t value);
  /// The value of the rank-th most frequent name. Throws std::out_of_range unless rank is 1 to 200.
  static std::uint32_t name_of_rank(std::uint32_t rank);

 private:
  std::uint32_t rows_at_first_;
  Zipf zipf_;
  Generator rng_;
  std::vector<std::uint8_t> names_, countries_;
};

}  // namespace distributed
