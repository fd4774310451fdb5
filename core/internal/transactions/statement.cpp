#include "statement.hpp"

#include "../lists.hpp"

namespace distributed::transactions {

bool Where::matches(const Row& row) const {
  switch (kind) {
    case Kind::all:
      return true;
    case Kind::keys:
      return contains(keys, row.key);
    case Kind::value_is:
      return row.value == operand;
    case Kind::value_divisible_by:
      return row.value % operand == 0;
  }
  return false;
}

}  // namespace distributed::transactions
