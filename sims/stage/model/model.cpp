#include "stage/model/model.hpp"

#include <algorithm>

#include "stage/text/figures.hpp"
#include "stage/text/sentences.hpp"
#include "stage/text/text.hpp"
#include "text/error.hpp"

namespace microsims {

Milliseconds Model::run(Milliseconds max_time) {
  Milliseconds left = max_time;
  while (left > 0ms) {
    const Milliseconds step = std::min(left, busy_for());
    if (step <= 0ms) break;

    simulate(step);
    now_ += step;
    left -= step;
  }
  return max_time - left;
}

// Controls change their model even if it is const, so they always need it as a mutable one.
void Model::declare_again() const {
  lacks_controls_ = false;
  const_cast<Model*>(this)->declare();
}

void Model::record_command(std::string_view id, const std::optional<Value>& value,
                           std::string words) {
  const Control* control = controls().find(id);
  record_.command(now_, id, value, std::move(words),
                  control ? control->current_mark_kind() : MarkKind::act);
}

std::string Model::description_of(const Message& message) const {
  const auto all_lanes = lanes();
  const auto kinds = message_kinds();
  if (distributed::assertions && message.kind >= kinds.size()) {
    distributed::throw_out_of_range("message_kinds() has ", kinds.size(), " entries, m",
                                    message.number, " needs entry ", message.kind);
  }
  const auto lane_name = [&](int i) {
    const auto at = static_cast<std::size_t>(i);
    // A finished message may refer to a node that has since been removed.
    if (distributed::assertions && at >= all_lanes.size() && message.is_in_flight()) {
      distributed::throw_out_of_range("lanes() has ", all_lanes.size(), " entries, m",
                                      message.number, " needs entry ", i);
    }
    return at < all_lanes.size() ? std::string_view{all_lanes[at].name}
                                 : stage_texts::nobody.view();
  };
  // The number is part of an id such as "m17", so it must not be localized.
  const std::string words =
      fill_verbatim(stage_texts::message, {{"number", message.number},
                                           {"kind", kinds[message.kind].label},
                                           {"from", lane_name(message.from)},
                                           {"to", lane_name(message.to)}});
  const std::string content = payload_text(message);
  return content.empty() ? words : labeled(words, content);
}

}  // namespace microsims
