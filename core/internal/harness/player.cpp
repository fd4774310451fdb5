#include "player.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <stdexcept>

#include "../../hash/xxh64.hpp"
#include "../../history/verdict.hpp"
#include "../../random/distributions.hpp"
#include "../../text/phrase.hpp"
#include "abridge.hpp"
#include "injector.hpp"
#include "request.hpp"

namespace distributed::simulation {
namespace {

struct Thrown {
  enum Kind : std::uint8_t { rejection, undecided, other };
  Kind kind;
  std::string what;
};

template <typename Call>
std::optional<Thrown> thrown_by(Call call) {
#ifdef __cpp_exceptions
  try {
    call();
  } catch (const history::Undecided& error) {
    return Thrown{Thrown::undecided, error.what()};
  } catch (const std::logic_error& error) {
    return Thrown{Thrown::rejection, error.what()};
  } catch (const std::exception& error) {
    return Thrown{Thrown::other, error.what()};
  } catch (...) {  // or it would end the search without a seed
    return Thrown{Thrown::other, "it doesn't derive from std::exception"};
  }
#else
  call();
#endif
  return std::nullopt;
}

class Player {
 public:
  Player(const ProtocolTest& test, TestedCluster& cluster, Transcript& transcript,
         Coverage& coverage)
      : test_(test),
        cluster_(cluster),
        transcript_(transcript),
        coverage_(coverage),
        injector_(cluster, transcript, test.options, coverage) {}

  Played play(const Plan& plan) {
    last_serial_ = plan.last_serial;
    std::optional<Thrown> thrown = thrown_by([&] {
      after_step();
      for (const Step& step : plan.steps) {
        if (!is_over_) take(step);
      }
      if (!is_over_) come_to_rest(plan);
    });
    // After an exception, the cluster may be in no condition to describe itself.
    std::string final_state;
    if (!thrown) thrown = thrown_by([&] { final_state = state(); });
    if (thrown) end_on(*thrown);
    coverage_.instants += instants_;
    coverage_.has_read_clock = coverage_.has_read_clock || cluster_.probe().has_read_clock;
    note_answers(cluster_.has_answers());
    Played played{broken_, xxh64(final_state, fingerprint_), abridged(transcript_.text()),
                  is_undecided_, unreplied_};
    if (!final_state.empty()) played.transcript += "State: " + final_state + "\n";
    return played;
  }

 private:
  void take(const Step& step) {
    Generator rng{step.seed};
    switch (step.kind) {
      case Step::Kind::wait:
        wait(rng);
        break;
      case Step::Kind::idle:
        idle(static_cast<Time>(step.which) * test_.options.pace, rng);
        break;
      case Step::Kind::operation:
        operate(step);
        break;
      case Step::Kind::invalid_call:
        expect_rejection(test_.invalid_calls[step.which], step);
        break;
      case Step::Kind::fault:
        injector_.inject(static_cast<Fault>(step.which), rng);
        break;
      case Step::Kind::restart:
        injector_.restart_one(rng);
        break;
      case Step::Kind::heal:
        injector_.heal();
        break;
      case Step::Kind::resume:
        if (injector_.resume_one(rng)) run_until(cluster_.now());
        break;
    }
    after_step();
  }

  void after_step() {
    injector_.follow_messages();
    mark_history();
    check(test_.always);
  }

  void operate(const Step& step) {
    ++coverage_.operations;
    ++coverage_.by_operation[step.which].drawn;
    const Request request = issue(step);
    if (request.evidence(test_) != Request::Evidence::none) last_requests_[step.which] = request;
  }

  Request issue(const Step& step) {
    const Activity before = activity_of(cluster_);
    call(test_.operations[step.which], step);
    return {step, before, activity_of(cluster_)};
  }

  // Half of the waits end right after an event, where a fault does the most harm.
  void wait(Generator& rng) {
    const Time until = cluster_.now() + random_wait(rng, test_.options.pace);
    if (bernoulli(rng, 0.5)) return run_until(until);
    const Time limit = until + 100 * test_.options.pace;
    for (std::uint32_t left = 1 + uniform_below(rng, 4); left > 0; --left) handle_instant(limit);
  }

  void idle(Time most, Generator& rng) {
    run_until(cluster_.now() + microseconds(static_cast<double>(most) * uniform_unit(rng)));
  }

  std::optional<Thrown> attempt(const ProtocolTest::NamedAction& action, const Step& step) {
    Draw draw{step.seed, cluster_.servers(), step.serial};
    const std::size_t place = transcript_.text().size();
    const Time start = cluster_.now();
    std::optional<Thrown> thrown = thrown_by([&] { action.act(cluster_, draw); });
    if (transcript_.is_on()) {
      // The choices are known only now, but belong above the messages that the call has sent.
      const std::string choices = draw.text().empty() ? "" : ": " + draw.text();
      transcript_.insert(place, start, "> " + action.name + choices);
    }
    return thrown;
  }

  void call(const ProtocolTest::NamedAction& action, const Step& step) {
    if (const std::optional<Thrown> thrown = attempt(action, step)) end_on(*thrown);
  }

  void end_on(const Thrown& thrown) {
    if (thrown.kind == Thrown::undecided) {
      is_undecided_ = true;
      is_over_ = true;
      return;
    }
    thrown_by([&] { mark_history(); });  // the model's describe() may be what has thrown
    say("! an exception is thrown: " + thrown.what);
    fail(calls_dont_throw);
  }

  void expect_rejection([[maybe_unused]] const ProtocolTest::NamedAction& action,
                        [[maybe_unused]] const Step& step) {
#ifdef __cpp_exceptions
    const std::string before = observable();
    const std::optional<Thrown> thrown = attempt(action, step);
    if (!thrown || thrown->kind != Thrown::rejection) return fail("an invalid call is rejected");
    if (observable() != before) fail(rejection_changes_nothing);
#endif
  }

  void come_to_rest(const Plan& plan) {
    if (test_.options.settles_unrepaired) {
      injector_.end_pending_faults();
      end_pauses(plan);  // unlike a cut link, a pause always ends by itself
      wait_until_settled("the cluster settles without repairs");
    }
    if (test_.options.needs_only_majority && plan.repair_seed % 2 == 0) serve_with_majority(plan);
    if (is_over_ || !repair(plan)) return run_until(cluster_.now() + a_while());
    settle();
    // A timer that was still set mustn't undo what settled() reported.
    run_until(cluster_.now() + a_while());
    settle();

    // A cluster that has stopped for good is settled and safe, so only new requests expose it.
    const std::vector<Request> requests = requests_to_repeat();
    if (requests.empty()) return;
    say("* fresh requests must succeed");
    for (const Request& request : requests) {
      injector_.stop_losses();  // or a correct client that doesn't resend could fail by bad luck
      if (repeat(request)) continue;
      if (is_over_ || !repair(plan)) return;
      settle();
    }
    // The replicas of some protocols agree only after the test's own repair.
    if (!is_over_ && repair(plan)) settle();
  }

  // Restarting every server first would hide a protocol that waits for one of them for good.
  void serve_with_majority(const Plan& plan) {
    if (is_over_ || !injector_.restart_majority()) return;
    say("* the faults stop, but a minority stays down; fresh requests must succeed");
    injector_.end_pending_faults();
    injector_.heal();
    end_pauses(plan);
    run_until(cluster_.now() + a_while());
    for (const Request& request : requests_to_repeat()) {
      injector_.stop_losses();
      if (!repeat(request)) return;
    }
  }

  Time a_while() const {
    return 100 * test_.options.pace;
  }

  // The nodes catch up at once, or a cluster with overdue timers might be taken to be at rest.
  void end_pauses(const Plan& plan) {
    Generator rng{plan.repair_seed};
    if (injector_.resume_all(rng)) run_until(cluster_.now());
  }

  // Returns whether the cluster promises to settle now.
  bool repair(const Plan& plan) {
    injector_.repair_everything();
    end_pauses(plan);
    if (test_.repair)
      call({"repair", test_.repair}, {.seed = plan.repair_seed, .serial = ++last_serial_});
    after_step();
    return !is_over_ && (!test_.promises_rest || test_.promises_rest(cluster_).holds);
  }

  std::vector<Request> requests_to_repeat() const {
    std::vector<Request> requests;
    if (is_over_) return requests;
    for (const auto& [which, request] : last_requests_) {
      if (!is_exempt(test_.operations[which].name)) requests.push_back(request);
    }
    // In a fixed order, a write might always come first, and hide lost data from the read.
    std::sort(requests.begin(), requests.end(),
              [](const Request& a, const Request& b) { return a.step.seed < b.step.seed; });
    return requests;
  }

  bool is_exempt(const std::string& operation) const {
    return std::any_of(test_.exemptions.begin(), test_.exemptions.end(), [&](const auto& each) {
      return each.operation == operation && (!each.applies || each.applies(cluster_).holds);
    });
  }

  // Returns false if the operation has injected a fault, which must be repaired before the next.
  bool repeat(const Request& earlier) {
    std::vector<Request> tries;
    const auto has_succeeded = [&] {
      return std::any_of(tries.begin(), tries.end(), [&](const Request& request) {
        return request.has_succeeded(test_, cluster_);
      });
    };
    // A correct client may need a timeout at each server before it finds the leader.
    for (std::size_t left = cluster_.servers() + 2; left > 0 && !is_over_; --left) {
      Step step = earlier.step;
      step.serial = ++last_serial_;
      const Request request = issue(step);
      after_step();
      if (request.has_injected_fault()) return false;
      if (request.evidence(test_) != Request::Evidence::none) tries.push_back(request);
      if (tries.empty() && !is_stuck(earlier)) return true;  // there is nothing to ask for now
      if (tries.empty()) tries.push_back(earlier);
      if (wait_until(has_succeeded, left > 1 ? a_while() : test_.options.time_to_settle)) {
        ++coverage_.by_operation[step.which].fresh_requests;
        return true;
      }
    }
    if (!is_over_) report_unserved(tries.back());
    return true;
  }

  // A client that makes one call at a time issues nothing new while its last call hangs.
  bool is_stuck(const Request& request) const {
    return request.evidence(test_) == Request::Evidence::recorder &&
           !request.has_succeeded(test_, cluster_);
  }

  void report_unserved(const Request& request) {
    say(phrase({"! \"", test_.operations[request.step.which].name,
                "\" hasn't succeeded, even after retries and the option time_to_settle. If it "
                "needn't, say why with may_fail()"}));
    if (request.evidence(test_) == Request::Evidence::reply) {
      unreplied_.push_back(request.step);
    } else {
      fail(requests_succeed);
    }
  }

  // Returns whether the condition came to hold within the timeout.
  template <typename Condition>
  bool wait_until(Condition holds, Time timeout) {
    const Time deadline = cluster_.now() + timeout;
    while (!is_over_ && !holds()) {
      if (handle_instant(deadline)) continue;
      run_until(deadline);  // a lease may expire without an event
      return !is_over_ && holds();
    }
    return !is_over_;
  }

  void wait_until_settled(const char* property) {
    const Time deadline = cluster_.now() + test_.options.time_to_settle;
    while (!is_over_ && !cluster_.settled()) {
      if (handle_instant(deadline)) continue;
      // A correct protocol with a long timer ends up here too, so name the limit.
      say(phrase({"! the option time_to_settle allows ", time_text(test_.options.time_to_settle),
                  "; next event: ", time_text(cluster_.next_event())}));
      fail(property);
    }
  }

  void settle() {
    wait_until_settled("the cluster settles after the faults stop");
    if (is_over_) return;
    say("the cluster has settled");
    const bool must_agree = !test_.promises_agreement || test_.promises_agreement(cluster_).holds;
    if (must_agree && test_.agrees) check("the replicas agree at rest", test_.agrees);
    check(test_.at_rest);
  }

  void run_until(Time time) {
    while (handle_instant(time)) {
    }
    if (!is_over_) cluster_.advance_to(time);
  }

  // Handles the events of the next instant. False if there is none up to `limit`.
  bool handle_instant(Time limit) {
    const Time next = cluster_.next_event();
    if (is_over_ || next > limit) return false;
    injector_.advance_to(std::max(next, cluster_.now()));
    fingerprint_ ^= static_cast<std::uint64_t>(next);
    fingerprint_ = split_mix_64(fingerprint_);
    ++instants_;
    mark_history();
    check_for_storm();
    check_event_rate();
    check(test_.always);
    return true;
  }

  void check_for_storm() {
    // Listing the messages in flight is slow, so it is done only now and then.
    const std::uint64_t activity = cluster_.messages_sent().value_or(instants_);
    if (activity >= next_count_) {
      next_count_ = activity + 1000;
      const std::size_t in_flight = cluster_.in_flight().size();
      if (in_flight > test_.options.most_in_flight) {
        say(phrase({"! a message storm: ", in_flight, " messages are in flight, and the option ",
                    "most_in_flight allows ", test_.options.most_in_flight}));
        return fail("there is no message storm");
      }
    }
  }

  // A limit on the total would fail a correct protocol in a long run. A limit on the rate stops
  // only timers that multiply, and a clock that stands still.
  void check_event_rate() {
    const std::uint64_t events = std::max(instants_, cluster_.events_handled());
    if (cluster_.now() - window_.start >= test_.options.pace) window_ = {cluster_.now(), events};
    // Long timers that multiply would fill the memory before they reach that rate.
    const std::uint64_t load =
        std::max<std::uint64_t>(events - window_.events_before, cluster_.events_pending());
    if (load <= test_.options.most_events_per_pace) return;
    say(phrase({"! timers or messages may be multiplying: the option most_events_per_pace allows ",
                test_.options.most_events_per_pace, " events within ",
                time_text(test_.options.pace), ", or waiting at once"}));
    fail("a run has a bounded number of events");
  }

  // Adds the calls and answers that the protocol has recorded since the last time.
  void mark_history() {
    if (!transcript_.is_on()) return;
    for (const std::string& event : cluster_.history_after(events_marked_)) {
      say("= " + event);
      ++events_marked_;
    }
  }

  void note_answers(std::optional<bool> has_answers) {
    if (has_answers) coverage_.has_answers = *has_answers || coverage_.has_answers.value_or(false);
  }

  void check(const std::vector<ProtocolTest::NamedProperty>& properties) {
    for (const auto& [name, holds] : properties) check(name, holds);
  }

  void check(std::string_view name, const ProtocolTest::Property& holds) {
    // A history only grows, so a checker that gave up would spend its whole limit again.
    if (is_over_ || undecided_.contains(&holds)) return;
    Check result = true;
    if (const std::optional<Thrown> thrown = thrown_by([&] { result = holds(cluster_); })) {
      if (thrown->kind != Thrown::undecided) return end_on(*thrown);
      // The run goes on, so that one hard property doesn't hide another's violation.
      undecided_.insert(&holds);
      is_undecided_ = true;
      return;
    }
    ++coverage_.checks;
    note_answers(result.has_answers);
    if (!result.detail.empty()) say("! " + result.detail);
    if (!result.holds) fail(std::string{name});
  }

  void fail(const std::string& property) {
    if (!is_over_) broken_ = property;
    is_over_ = true;
  }

  std::string state() const {
    return test_.state ? test_.state(cluster_) : "";
  }

  [[maybe_unused]] std::string observable() const {
    return phrase({state(), " ", cluster_.next_event(), " ", cluster_.in_flight().size(),
                   cluster_.settled() ? " settled" : ""});
  }

  void say(const std::string& line) {
    transcript_.add(cluster_.now(), line);
  }

  const ProtocolTest& test_;
  TestedCluster& cluster_;
  Transcript& transcript_;
  Coverage& coverage_;
  Injector injector_;
  std::optional<std::string> broken_;
  bool is_over_ = false;
  bool is_undecided_ = false;
  std::set<const ProtocolTest::Property*> undecided_;
  std::map<std::size_t, Request> last_requests_;  // by operation
  std::vector<Step> unreplied_;
  std::int64_t last_serial_ = 0;
  struct {
    Time start = 0;
    std::uint64_t events_before = 0;
  } window_;  // see check_event_rate()
  std::uint64_t fingerprint_ = 0;
  std::uint64_t instants_ = 0;
  std::uint64_t next_count_ = 1000;  // see check_for_storm()
  std::size_t events_marked_ = 0;
};

}  // namespace

Played play(const ProtocolTest& test, const Plan& plan, Transcribe transcribe, Coverage& coverage) {
  coverage.by_operation.resize(test.operations.size());
  Draw draw{plan.options_seed};
  std::unique_ptr<TestedCluster> cluster;
  const std::optional<Thrown> thrown = thrown_by([&] { cluster = test.make(draw); });
  const std::string options = draw.text().empty() ? "" : "Options: " + draw.text() + "\n";
  if (thrown) return {"the options are accepted", 0, options + thrown->what + "\n"};

  Transcript own_transcript;
  Transcript& transcript = cluster->transcript() ? *cluster->transcript() : own_transcript;
  if (transcribe == Transcribe::yes) transcript.start();
  Played played = Player{test, *cluster, transcript, coverage}.play(plan);
  played.transcript.insert(0, options);
  return played;
}

}  // namespace distributed::simulation
