// Works out what each message is for, so that the scene and the Messages tab can label it.

#include <algorithm>

#include "coordination_service/model/model.hpp"

namespace microsims {

CoordinationService::Purpose CoordinationService::infer_purpose(const Message& message) const {
  using Kind = LockMessage::Kind;
  if (message.copy_of) return purpose_of(message.copy_of);
  const auto kind = static_cast<Kind>(message.kind);
  const bool is_from_worker = kind == Kind::keep_alive || kind == Kind::write;
  const auto worker = static_cast<NodeId>((is_from_worker ? message.from : message.to) - 1);
  const auto& self = protocol_.worker(worker);
  Purpose purpose{.token = latest_grants_[worker].token};
  if (kind == Kind::write) {
    purpose.kind = Purpose::write;
  } else if (kind == Kind::refused) {
    purpose.kind = Purpose::rejection;
    purpose.token = last_write_by(worker)->token;
  } else if (kind == Kind::keep_alive) {
    purpose.kind = !self.wants                           ? Purpose::release
                   : self.believes()                     ? Purpose::renew
                   : protocol_.table().has(self.session) ? Purpose::routine
                                                         : Purpose::acquire;
  } else if (kind == Kind::status && self.believes()) {
    if (latest_grants_[worker].has_expired) purpose.kind = Purpose::expiry;
  } else if (kind == Kind::status && self.wants && protocol_.holder() == worker) {
    purpose.kind = Purpose::grant;
  }
  return purpose;
}

void CoordinationService::track_messages() {
  const auto& messages = record_.messages();
  if (messages.empty() || messages.back().number == last_tracked_message_) return;
  auto next = messages.end();
  while (next != messages.begin() && next[-1].number > last_tracked_message_) --next;
  for (; next != messages.end(); ++next) {
    purposes_.push_back(infer_purpose(*next));
    purposes_.back().message = last_tracked_message_ = next->number;
  }
  std::erase_if(purposes_, [this](const Purpose& purpose) {
    const Message* message = record_.find(purpose.message);
    const bool is_routine = purpose.kind == Purpose::routine || purpose.kind == Purpose::renew;
    return !message || (is_routine && !message->is_in_flight());
  });
}

CoordinationService::Purpose CoordinationService::purpose_of(MessageNumber message) const {
  const auto found = std::find_if(purposes_.begin(), purposes_.end(),
                                  [&](const Purpose& each) { return each.message == message; });
  return found == purposes_.end() ? Purpose{} : *found;
}

std::string CoordinationService::arrow_label(const Message& message) const {
  namespace texts = coordination_service_texts;
  // Indexed by Purpose::Kind.
  constexpr Text labels[] = {{},
                             texts::label_acquire,
                             {},
                             texts::label_release,
                             texts::token_is,
                             texts::expired_stamp,
                             texts::arrow_write,
                             texts::verdict_rejected};
  const Purpose purpose = purpose_of(message.number);
  if (labels[purpose.kind].empty()) return {};
  return fill(labels[purpose.kind], {{"letter", letters[grant_of(purpose.token).worker].label},
                                     {"token", purpose.token},
                                     {"total", total(purpose.token)}});
}

}  // namespace microsims
