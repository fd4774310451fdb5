#include "simulation/transcript.hpp"

#include "text/number.hpp"
#include "text/phrase.hpp"

namespace distributed::simulation {
namespace {

const char* cause_of(Loss loss) {
  switch (loss) {
    case Loss::cut:
      return "the link is cut";
    case Loss::receiver_down:
      return "the receiver is down";
    case Loss::sender_down:
      return "the sender crashed";
    case Loss::dropped:
      return "dropped";
    case Loss::chance:
    case Loss::none:
      break;
  }
  return "the link is lossy";
}

std::string event_text(Happening what, const Flight& flight) {
  switch (what) {
    case Happening::sent:
      return phrase({"node ", flight.from, " sends m", flight.id, " to node ", flight.to});
    case Happening::arrived:
      return phrase({"node ", flight.to, " receives m", flight.id, " from node ", flight.from});
    case Happening::duplicated:
      return phrase({"m", flight.copy_of, " is duplicated as m", flight.id});
    case Happening::delayed:
      return phrase({"m", flight.id, " is delayed until ", time_text(flight.arrives_at)});
    case Happening::lost:
      break;
  }
  return phrase({"m", flight.id, " is lost (", cause_of(flight.loss), ")"});
}

}  // namespace

std::string time_text(Time time) {
  if (time == never) return "never";
  return number_text(to_milliseconds(time), 3) + " ms";
}

void Transcript::insert(std::size_t place, Time at, std::string_view line) {
  if (!is_on_) return;
  constexpr std::size_t time_width = 12;
  std::string time = time_text(at);
  if (time.size() < time_width) time.insert(0, time_width - time.size(), ' ');
  text_.insert(place, phrase({time, "  ", line, "\n"}));
}

void Transcript::add_message(Time at, Happening what, const Flight& flight,
                             std::string_view contents) {
  add(at, phrase({event_text(what, flight), ": ", contents}));
}

void Transcript::add_timer(Time at, NodeId node, std::uint64_t token) {
  add(at, phrase({"node ", node, "'s timer fires (token ", token, ")"}));
}

void Transcript::add_sync(Time at, NodeId node) {
  if (is_on_) add(at, phrase({"node ", node, " syncs its disk"}));
}

}  // namespace distributed::simulation
