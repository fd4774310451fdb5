#include "coordination/lock_service.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <stdexcept>

#include "random/distributions.hpp"

using namespace distributed;
using namespace distributed::coordination;
using simulation::milliseconds, simulation::never, simulation::seconds;

namespace {

/// Worker 0 is paused while it holds the lock, and worker 1 stands in line.
LockService with_pause(Time pause, bool check_tokens, std::size_t& most_believers) {
  LockService service({.check_tokens = check_tokens}, Generator{42});
  const Time begin = service.now();
  const auto until = [&](Time time) {
    for (Time next = service.next_event(); next <= begin + time; next = service.next_event()) {
      service.advance_to(next);
      most_believers = std::max(most_believers, service.believers());
    }
    service.advance_to(begin + time);
  };
  most_believers = 0;
  service.take_lock(0);
  until(seconds(1));
  REQUIRE(service.holder() == 0);
  REQUIRE(service.worker(0).believes());
  service.pause(0);
  service.take_lock(1);
  until(seconds(1) + pause);
  service.resume(0);
  until(seconds(60));
  return service;
}

bool older_after_newer(const LockService& service) {
  Token largest = 0;
  for (const auto& write : service.writes()) {
    if (!write.accepted) continue;
    if (write.token < largest) return true;
    largest = write.token;
  }
  return false;
}

}  // namespace

TEST_CASE("A worker takes the lock, writes once, and gives it back", "[coordination]") {
  LockService service({}, Generator{1});
  const Time begin = service.now();
  CHECK(service.session_ends(0) == never);
  service.take_lock(0);
  service.take_lock(1);
  service.advance_to(begin + seconds(2));
  CHECK(service.holder() == 0);
  CHECK(service.believers() == 1);
  CHECK(service.session_ends(0) > service.now());
  service.advance_to(begin + seconds(20));
  CHECK_FALSE(service.holder());
  REQUIRE(service.writes().size() == 2);
  CHECK(service.writes()[0].worker == 0);
  CHECK(service.writes()[1].worker == 1);
  CHECK(service.writes()[1].token > service.writes()[0].token);
  CHECK(service.writes()[1].at >= service.writes()[0].at + seconds(3 + 1));
}

TEST_CASE("A pause beyond the session's time-out makes two workers believe that they hold the lock",
          "[coordination]") {
  std::size_t believers = 0;
  // The service last heard from it up to a second before the pause.
  for (const double pause : {0.5, 3., 4.9}) {
    const LockService service = with_pause(seconds(pause), false, believers);
    CHECK(believers == 1);
    CHECK_FALSE(older_after_newer(service));
    CHECK(service.writes().size() == 2);
  }
  for (const double pause : {6.2, 8., 9.2}) {
    (void)with_pause(seconds(pause), false, believers);
    CHECK(believers == 2);
  }
}

TEST_CASE("A worker told to finish writes once, and only after it is resumed", "[coordination]") {
  LockService service({}, Generator{42});
  const auto wait = [&](double time) { service.advance_to(service.now() + seconds(time)); };
  service.set_work(seconds(100));
  service.finish_work(0);  // it has nothing to write
  service.take_lock(0);
  wait(20);
  CHECK(service.about_to_write() == 0);
  service.pause(0);
  service.finish_work(0);
  wait(1);
  CHECK(service.writes().empty());
  service.resume(0);
  wait(0.1);
  CHECK(service.writes().size() == 1);
  wait(200);
  CHECK(service.writes().size() == 1);
}

TEST_CASE("Only the store can refuse the write of a worker that slept", "[coordination]") {
  std::size_t believers = 0;
  CHECK(older_after_newer(with_pause(seconds(12), false, believers)));
  const LockService checked = with_pause(seconds(12), true, believers);
  CHECK_FALSE(older_after_newer(checked));
  const auto refused =
      std::find_if(checked.writes().begin(), checked.writes().end(),
                   [](const LockService::Write& write) { return !write.accepted; });
  REQUIRE(refused != checked.writes().end());
  CHECK(refused->worker == 0);
  // It tries again with a new session, and succeeds.
  CHECK(checked.writes().back().worker == 0);
  CHECK(checked.writes().back().accepted);
}

TEST_CASE("Without a majority of servers nobody gets the lock, and sessions survive",
          "[coordination]") {
  LockService service({}, Generator{3});
  const Time begin = service.now();
  service.take_lock(0);
  service.advance_to(begin + seconds(1));
  service.crash(0);
  service.crash(1);
  service.take_lock(1);
  service.advance_to(begin + seconds(30));
  CHECK(service.holder() == 0);  // nobody can tell the service that it has written
  CHECK_FALSE(service.worker(1).believes());
  service.restart(0);
  service.advance_to(begin + seconds(60));
  CHECK_FALSE(service.holder());
  CHECK(service.writes().back().worker == 1);
  CHECK_FALSE(older_after_newer(service));
}

TEST_CASE("A lock service tells what happened, and rests when nothing more will",
          "[coordination]") {
  using Event = LockService::Event;
  LockService service({.check_tokens = true, .past = 30}, Generator{4});
  const auto kinds = [&] {
    std::vector<Event::Kind> all;
    while (!service.settled()) service.advance_to(service.next_event());
    for (const Event& event : service.take_events()) all.push_back(event.kind);
    return all;
  };
  CHECK(kinds().empty());
  service.take_lock(0);
  service.advance_to(service.now() + seconds(1));
  service.pause(0);
  CHECK(kinds() == std::vector{Event::granted, Event::ended});
  service.take_lock(2);
  CHECK(kinds() == std::vector{Event::granted, Event::written});
  CHECK(service.writes().back().token > 30);
  service.resume(0);
  CHECK(kinds() == std::vector{Event::refused, Event::granted, Event::written});
  service.crash(0);
  service.crash(1);
  service.take_lock(1);
  CHECK(kinds().empty());
  service.restart(0);
  CHECK(kinds() == std::vector{Event::granted, Event::written});
}

TEST_CASE("A lock service does not rest before a lost farewell has timed out", "[coordination]") {
  LockService service({}, Generator{5});
  service.take_lock(0);
  while (service.writes().empty()) service.advance_to(service.next_event());
  service.advance_to(service.now() + milliseconds(980));
  service.crash(*service.servers().leader());  // just before it is told that the lock is free
  while (!service.settled()) service.advance_to(service.next_event());
  CHECK_FALSE(service.worker(0).believes());
  CHECK_FALSE(service.holder());
}

TEST_CASE("A lock service refuses numbers that make no sense", "[coordination]") {
  CHECK_THROWS_AS(LockService({.servers = 0}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(LockService({.workers = 65}, Generator{1}), std::invalid_argument);
  CHECK_THROWS_AS(LockService({.session_timeout = seconds(2)}, Generator{1}),
                  std::invalid_argument);
  CHECK_THROWS_AS(
      LockService({.among_servers = simulation::Latency::constant(seconds(1))}, Generator{1}),
      std::invalid_argument);
  LockService service({}, Generator{1});
  CHECK_THROWS_AS(service.crash(3), std::out_of_range);
  CHECK_THROWS_AS(service.take_lock(3), std::out_of_range);
}

TEST_CASE("A server that missed something names an old holder until it has caught up",
          "[coordination]") {
  LockService service({}, Generator{5});
  const auto follower = [&] {
    NodeId server = 0;
    while (service.servers().leader() == server) ++server;
    return server;
  }();
  service.take_lock(0);
  service.advance_to(service.now() + seconds(2));
  REQUIRE(service.holder() == NodeId{0});
  CHECK(service.holder_known_by(follower) == NodeId{0});
  CHECK(service.present() == std::vector<NodeId>{0});
  service.crash(follower);
  service.pause(0);
  service.take_lock(1);
  service.advance_to(service.now() + seconds(8));
  REQUIRE(service.holder() == NodeId{1});
  CHECK(service.holder_known_by(follower) == NodeId{0});
  CHECK(service.present() == std::vector<NodeId>{1});  // worker 0 was not heard from
  service.restart(follower);
  service.advance_to(service.now() + seconds(1));
  CHECK(service.holder_known_by(follower) == service.holder());
}

TEST_CASE("A lock service does the same however its time is cut", "[coordination]") {
  LockService whole({}, Generator{42}), cut = whole;
  for (LockService* service : {&whole, &cut}) {
    for (NodeId worker = 0; worker < 3; ++worker) service->take_lock(worker);
  }
  const Time end = whole.now() + seconds(20);
  whole.advance_to(end);
  while (cut.now() < end) cut.advance_to(cut.now() + 777);
  cut.advance_to(end);
  const auto events = whole.take_events(), same = cut.take_events();
  REQUIRE(events.size() == 6);  // three locks, three writes
  REQUIRE(events.size() == same.size());
  for (std::size_t i = 0; i < events.size(); ++i) {
    CHECK(events[i].kind == same[i].kind);
    CHECK(events[i].at == same[i].at);
  }
}

TEST_CASE("A worker whose old session is still open is present once") {
  LockService service({.workers = 2}, Generator{7});
  service.take_lock(1);
  while (service.worker(1).wants) service.advance_to(service.next_event());
  for (const auto& message : service.in_flight()) {
    if (message.from == service.node_of(1)) service.drop(message.id);
  }
  service.take_lock(1);
  service.advance_to(service.now() + seconds(1));
  REQUIRE(service.table().sessions().size() == 2);
  CHECK(service.present() == std::vector<NodeId>{1});
}
