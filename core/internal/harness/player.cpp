#include "player.hpp"

#include <algorithm>
#include <stdexcept>

#include "../../hash/xxh64.hpp"
#include "../../random/distributions.hpp"
#include "../../text/phrase.hpp"
#include "abridge.hpp"
#include "injector.hpp"

namespace distributed::simulation {
namespace {

// These end a run whose timers multiply, or whose clock stands still.
constexpr std::uint64_t most_instants = 200'000;
constexpr std::uint64_t most_events = 1'000'000;

struct Thrown {
  bool is_rejection;
  std::string what;
};

template <typename Call>
std::optional<Thrown> thrown_by(Call call) {
#ifdef __cpp_exceptions
  try {
    call();
  } catch (const std::logic_error& error) {
    return Thrown{true, error.what()};
  } catch (const std::exception& error) {
    return Thrown{false, error.what()};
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
        injector_(cluster, transcript, test.options) {}

  Played play(const Plan& plan) {
    const std::optional<Thrown> thrown = thrown_by([&] {
      mark_history();
      check(test_.always);
      for (const Step& step : plan.steps) {
        if (!broken_) take(step);
      }
      if (!broken_) come_to_rest(plan);
    });
    if (thrown) fail_on(*thrown);
    coverage_.instants += instants_;
    note_answers(cluster_.has_answers());
    const std::string final_state = thrown ? "" : state();
    Played played{broken_, xxh64(final_state, fingerprint_), abridged(transcript_.text())};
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
      case Step::Kind::operation:
        ++coverage_.operations;
        call(test_.operations[step.which], step);
        break;
      case Step::Kind::invalid_call:
        expect_rejection(test_.invalid_calls[step.which], step);
        break;
      case Step::Kind::fault:
        if (injector_.inject(static_cast<Fault>(step.which), rng)) ++coverage_.faults[step.which];
        break;
      case Step::Kind::restart:
        injector_.restart_one(rng);
        break;
      case Step::Kind::heal:
        injector_.heal();
        break;
    }
    mark_history();
    check(test_.always);
  }

  // Half of the waits end right after an event, where a fault does the most harm.
  void wait(Generator& rng) {
    const Time until = cluster_.now() + random_wait(rng, test_.options.pace);
    if (bernoulli(rng, 0.5)) return run_until(until);
    const Time limit = until + 100 * test_.options.pace;
    for (std::uint32_t left = 1 + uniform_below(rng, 4); left > 0; --left) handle_instant(limit);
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
    if (const std::optional<Thrown> thrown = attempt(action, step)) fail_on(*thrown);
  }

  void fail_on(const Thrown& thrown) {
    mark_history();
    say("! an exception is thrown: " + thrown.what);
    fail("valid calls don't throw");
  }

  void expect_rejection([[maybe_unused]] const ProtocolTest::NamedAction& action,
                        [[maybe_unused]] const Step& step) {
#ifdef __cpp_exceptions
    const std::string before = observable();
    const std::optional<Thrown> thrown = attempt(action, step);
    if (!thrown || !thrown->is_rejection) return fail("an invalid call is rejected");
    if (observable() != before) fail(rejection_changes_nothing);
#endif
  }

  void come_to_rest(const Plan& plan) {
    if (test_.options.settles_unrepaired) wait_until_settled("the cluster settles without repairs");
    if (broken_) return;
    injector_.repair_everything();
    if (test_.repair) call({"repair", test_.repair}, {.seed = plan.repair_seed});
    mark_history();
    check(test_.always);
    const Time a_while = 100 * test_.options.pace;
    if (test_.promises_rest && !test_.promises_rest(cluster_).holds) {
      return run_until(cluster_.now() + a_while);
    }
    settle();
    // A timer that was still set mustn't undo what settled() reported.
    run_until(cluster_.now() + a_while);
    settle();
  }

  void wait_until_settled(const char* property) {
    const Time deadline = cluster_.now() + test_.options.time_to_settle;
    while (!broken_ && !cluster_.settled()) {
      if (!handle_instant(deadline)) fail(property);
    }
  }

  void settle() {
    wait_until_settled("the cluster settles after the faults stop");
    if (broken_) return;
    say("the cluster has settled");
    const bool must_agree = !test_.promises_agreement || test_.promises_agreement(cluster_).holds;
    if (must_agree && test_.agrees) check("the replicas agree at rest", test_.agrees);
    check(test_.at_rest);
  }

  void run_until(Time time) {
    while (handle_instant(time)) {
    }
    if (!broken_) cluster_.advance_to(time);
  }

  // Handles the events of the next instant. False if there is none up to `limit`.
  bool handle_instant(Time limit) {
    const Time next = cluster_.next_event();
    if (broken_ || next > limit) return false;
    cluster_.advance_to(std::max(next, cluster_.now()));
    fingerprint_ ^= static_cast<std::uint64_t>(next);
    fingerprint_ = split_mix_64(fingerprint_);
    ++instants_;
    mark_history();
    check_for_storm();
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
    if (instants_ > most_instants || cluster_.events_handled() > most_events) {
      say("! the run has too many events; timers or messages may be multiplying");
      fail("a run has a bounded number of events");
    }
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
    if (broken_) return;
    const Check result = holds(cluster_);
    ++coverage_.checks;
    note_answers(result.has_answers);
    if (!result.detail.empty()) say("! " + result.detail);
    if (!result.holds) fail(std::string{name});
  }

  void fail(const std::string& property) {
    if (!broken_) broken_ = property;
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
  std::uint64_t fingerprint_ = 0;
  std::uint64_t instants_ = 0;
  std::uint64_t next_count_ = 1000;  // see check_for_storm()
  std::size_t events_marked_ = 0;
};

}  // namespace

Played play(const ProtocolTest& test, const Plan& plan, Transcribe transcribe, Coverage& coverage) {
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
