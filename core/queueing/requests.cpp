#include "queueing/requests.hpp"

#include "internal/arguments.hpp"
#include "text/error.hpp"

namespace distributed::queueing {

const Retries& validate(const Retries& retries) {
  validate_positive("retries: the timeout", retries.timeout);
  validate_positive("retries: the number of attempts", retries.attempts);
  validate_at_least("retries: the pause", retries.pause, 0);
  return retries;
}

std::uint32_t Requests::open(const Request& request) {
  auto place = static_cast<std::uint32_t>(requests_.size());
  std::uint32_t attempt = 0;
  if (free_.empty()) {
    requests_.push_back(request);
    is_open_.push_back(true);
  } else {
    place = free_.back();
    free_.pop_back();
    attempt = requests_[place].attempt;
    requests_[place] = request;
    is_open_[place] = true;
  }
  requests_[place].attempt = attempt;
  requests_[place].attempts = 0;
  return place;
}

// A slot that was closed twice would be handed to two requests.
Request& Requests::open_request(std::uint32_t place) {
  if (!is_open_.at(place)) throw_out_of_range("requests: slot ", place, " is closed");
  return requests_[place];
}

void Requests::attempt(std::uint32_t place, Time now) {
  Request& request = open_request(place);
  ++request.attempt;
  ++request.attempts;
  if (retries_.timeout == simulation::never) return;
  timeouts_.push_by_time({later_by(now, retries_.timeout), place, request.attempt});
}

bool Requests::give_up_attempt(std::uint32_t place, Time now) {
  Request& request = open_request(place);
  if (request.attempts >= retries_.attempts) {
    close(place);
    return false;
  }
  ++request.attempt;
  retries_due_.push_by_time({later_by(now, retries_.pause), place, request.attempt});
  return true;
}

void Requests::close(std::uint32_t place) {
  ++open_request(place).attempt;  // messages and timers of the old attempt no longer match
  is_open_[place] = false;
  free_.push_back(place);
}

Requests::Due Requests::pop(Line<Alarm>& alarms) {
  const Alarm alarm = alarms.front();
  alarms.pop();
  return {alarm.place, is_current(alarm.place, alarm.attempt)};
}

}  // namespace distributed::queueing
