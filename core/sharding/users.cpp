#include "sharding/users.hpp"

#include <algorithm>

#include "internal/arguments.hpp"
#include "random/distributions.hpp"
#include "text/error.hpp"

namespace distributed {
namespace {

// In alphabetical order, so that the names made of them are too.
constexpr const char* beginnings[] = {"Al", "Be", "Ca", "Da", "El", "Fa", "Ga", "Ha", "In", "Jo",
                                      "Ka", "Le", "Ma", "Ni", "Ol", "Pa", "Ro", "Sa", "Ti", "Vi"};
constexpr const char* endings[] = {"da", "do", "la", "lin", "mo", "na", "ra", "ris", "sa", "ta"};

struct Country {
  const char *key, *text;
  std::uint32_t percent;
};
constexpr Country all_countries[Users::countries] = {
    {"am/br", "BR", 12}, {"am/ca", "CA", 3}, {"am/us", "US", 30},
    {"as/in", "IN", 20}, {"as/jp", "JP", 8}, {"eu/de", "DE", 10},
    {"eu/es", "ES", 3},  {"eu/fr", "FR", 6}, {"eu/gb", "GB", 8}};

std::string digits(std::uint64_t number, std::size_t width) {
  std::string text = std::to_string(number);
  return text.insert(0, width - std::min(width, text.size()), '0');
}

// The day as a date, day 0 is 2024-01-01 (H. Hinnant, "chrono-compatible low-level date
// algorithms", civil_from_days, for days after the year 2000).
std::string date(std::uint32_t day) {
  const std::uint64_t since_march_2000 = std::uint64_t{day} + 8706;
  const std::uint64_t era = since_march_2000 / 146097;  // the calendar repeats every 400 years
  const auto of_era = static_cast<std::uint32_t>(since_march_2000 % 146097);
  const std::uint32_t year = (of_era - of_era / 1460 + of_era / 36524 - of_era / 146096) / 365;
  const std::uint32_t of_year = of_era - (365 * year + year / 4 - year / 100);
  const std::uint32_t from_march = (5 * of_year + 2) / 153;
  const std::uint32_t month = from_march < 10 ? from_march + 3 : from_march - 9;
  return phrase({2000 + 400 * era + year + (month <= 2), "-", digits(month, 2), "-",
                 digits(of_year - (153 * from_march + 2) / 5 + 1, 2)});
}

void check_value(Column column, std::uint32_t value) {
  if (column == Column::name) require_index("users: name", value, Users::names);
  if (column == Column::country) require_index("users: country", value, Users::countries);
}

}  // namespace

Users::Users(std::uint64_t seed, std::uint32_t rows, double exponent)
    : rows_at_first_(rows), zipf_(names, exponent), rng_(seed) {
  add(rows);
}

void Users::add(std::uint32_t rows) {
  if (rows == 0) return;
  const std::uint32_t first_batch = rows_at_first_ == 0 ? rows : rows_at_first_;
  // A value that wrapped around would be an index beyond the count of values.
  const std::uint64_t all = std::uint64_t{size()} + rows;
  if (all > INT32_MAX || all * days / first_batch > INT32_MAX)
    throw_out_of_range("users: the numbers of rows and of days must stay below 2^31");
  rows_at_first_ = first_batch;
  for (std::uint32_t row = 0; row < rows; ++row) {
    names_.push_back(static_cast<std::uint8_t>(name_of_rank(zipf_.draw(rng_))));
    std::uint32_t percent = uniform_below(rng_, 100);
    std::uint8_t country = 0;
    while (percent >= all_countries[country].percent) percent -= all_countries[country++].percent;
    countries_.push_back(country);
  }
}

std::uint32_t Users::name_of_rank(std::uint32_t rank) {
  if (rank < 1 || rank > names) throw_out_of_range("users: no name has the rank ", rank);
  return (rank * 73 + 39) % names;
}

std::uint32_t Users::value(std::uint32_t row, Column column) const {
  if (row >= size()) throw_out_of_range("users: there is no row ", row, ", only ", size());
  switch (column) {
    case Column::user_id:
      return row;
    case Column::name:
      return names_[row];
    case Column::country:
      return countries_[row];
    case Column::signup:
      break;
  }
  return static_cast<std::uint32_t>(std::uint64_t{row} * days / rows_at_first_);
}

std::uint32_t Users::values(Column column) const {
  if (column == Column::name) return names;
  if (column == Column::country) return countries;
  return size() == 0 ? 0 : value(size() - 1, column) + 1;
}

std::vector<std::size_t> Users::rows_of_values(Column column) const {
  if (column == Column::user_id) return std::vector<std::size_t>(size(), 1);
  std::vector<std::size_t> rows(values(column));
  for (std::uint32_t row = 0; row < size(); ++row) ++rows[value(row, column)];
  return rows;
}

std::string Users::key(Column column, std::uint32_t value) {
  check_value(column, value);
  if (column == Column::user_id) return digits(std::uint64_t{value} + 1, 7).insert(0, 1, 'u');
  return column == Column::country ? all_countries[value].key : text(column, value);
}

std::string Users::text(Column column, std::uint32_t value) {
  check_value(column, value);
  switch (column) {
    case Column::user_id:
      return phrase({std::uint64_t{value} + 1});
    case Column::name:
      return phrase({beginnings[value / 10], endings[value % 10]});
    case Column::country:
      return all_countries[value].text;
    case Column::signup:
      break;
  }
  return date(value);
}

}  // namespace distributed
