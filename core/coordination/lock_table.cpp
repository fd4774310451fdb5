#include "coordination/lock_table.hpp"

#include "internal/lists.hpp"
#include "text/error.hpp"

namespace distributed::coordination {

bool LockTable::has(SessionId session) const {
  return contains(sessions_, session);
}

void LockTable::apply(Token position, const LockOperation& operation) {
  if (position == 0) throw_out_of_range("lock table: positions are counted from 1");
  const SessionId session = operation.session;
  if (operation.kind == LockOperation::open) {
    if (!has(session)) sessions_.push_back(session);
  } else if (operation.kind == LockOperation::join) {
    if (has(session) && !contains(line_, session)) line_.push_back(session);
  } else {
    std::erase(line_, session);
    if (operation.kind == LockOperation::end) std::erase(sessions_, session);
  }
  if (line_.empty()) {
    holder_.reset();
  } else if (!holder_ || holder_->session != line_.front()) {
    holder_ = {line_.front(), position};
  }
}

}  // namespace distributed::coordination
