#include "simulation/draw.hpp"

#include "text/error.hpp"

namespace distributed::simulation {

void Draw::check_range(bool has_values) {
  if (!has_values) throw_invalid_argument("Draw: there is nothing to choose from");
}

std::uint64_t Draw::up_to(std::uint64_t most) {
  const std::uint64_t bits = rng_();
  return most == UINT64_MAX ? bits : bits % (most + 1);
}

std::int64_t Draw::between(std::int64_t low, std::int64_t high) {
  check_range(low <= high);
  const auto first = static_cast<std::uint64_t>(low);
  return static_cast<std::int64_t>(first + up_to(static_cast<std::uint64_t>(high) - first));
}

std::size_t Draw::index_below(std::size_t count) {
  return static_cast<std::size_t>(between(0, static_cast<std::int64_t>(count) - 1));
}

bool Draw::flag(std::string_view name) {
  const bool is_on = between(0, 1) == 1;
  note(name, is_on ? "on" : "off");
  return is_on;
}

NodeId Draw::node(std::string_view name) {
  return number(name, NodeId{0}, static_cast<NodeId>(nodes_ - 1));
}

Time Draw::time(std::string_view name, Time low, Time high) {
  return time(name, {between(low, high)});
}

Time Draw::time(std::string_view name, std::initializer_list<Time> times) {
  const Time chosen = times.begin()[index_below(times.size())];
  note(name, time_text(chosen));
  return chosen;
}

Latency Draw::latency(std::string_view name, Time longest) {
  const Time high = between(1, longest);
  if (between(0, 1) == 0) return Latency::constant(time(name, {high}));
  const Time low = between(0, high);
  note(name, time_text(low) + " to " + time_text(high));
  return Latency::uniform(low, high);
}

std::int64_t Draw::unique(std::string_view name) {
  note(name, std::to_string(serial_));
  return serial_;
}

void Draw::note(std::string_view name, std::string_view value) {
  if (!text_.empty()) text_ += ", ";
  text_.append(name).append(" ").append(value);
}

}  // namespace distributed::simulation
