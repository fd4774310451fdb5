#pragma once
// Lets the harness disturb the messages of a protocol that keeps them in cluster(). The links stay
// out of its reach, because such a protocol has its own functions for cutting them.

#include "simulation/harness.hpp"

template <typename Protocol>
struct WithMessages : Protocol {
  using MessageId = distributed::simulation::MessageId;
  using Time = distributed::simulation::Time;
  using Protocol::Protocol;

  auto in_flight() const { return this->cluster().in_flight(); }
  void drop(MessageId message) { this->cluster().drop(message); }
  void delay(MessageId message, Time by) { this->cluster().delay(message, by); }
  void duplicate(MessageId message, Time behind) { this->cluster().duplicate(message, behind); }
  auto& transcript() { return this->cluster().transcript(); }
  std::size_t size() const { return this->cluster().network().size() - clients; }

  std::size_t clients = 0;
};
