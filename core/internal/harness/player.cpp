#include "player.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <stdexcept>

#include "../../hash/xxh64.hpp"
#include "../../history/verdict.hpp"
#include "../../random/distributions.hpp"
#include "../../text/phrase.hpp"
#include "../lists.hpp"
#include "abridge.hpp"
#include "ambushes.hpp"
#include "injector.hpp"
#include "load.hpp"
#include "noise.hpp"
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
        injector_(cluster, transcript, test, coverage),
        observer_(cluster),
        ambushes_(cluster, test, injector_),
        noise_(test, injector_),
        is_reached_(test.sometimes.size()) {}

  Played play(const Plan& plan) {
    last_serial_ = plan.last_serial;
    std::optional<Thrown> thrown = thrown_by([&] {
      after_step();
      for (const Step& step : plan.steps) {
        if (!is_over_) take(step);
      }
      ambushes_.end();
      noise_.stop();
      run_until(cluster_.now());  // the nodes that have just resumed catch up
      if (!is_over_) come_to_rest(plan);
    });
    // After an exception, the cluster may be in no condition to describe itself.
    std::string final_state;
    if (!thrown) thrown = thrown_by([&] { final_state = state(); });
    if (thrown) end_on(*thrown);
    coverage_.instants += instants_;
    coverage_.ambushes += ambushes_.strikes();
    for (std::size_t which = 0; which < is_reached_.size(); ++which)
      coverage_.situations[which].seeds += is_reached_[which];
    coverage_.has_read_clock = coverage_.has_read_clock || cluster_.probe().has_read_clock;
    note_answers(cluster_.has_answers());
    Played played{broken_,
                  xxh64(final_state, fingerprint_),
                  short_transcript(),
                  is_undecided_,
                  unreplied_,
                  transcript_.text(),
                  instants_};
    if (!final_state.empty()) {
      for (std::string* text : {&played.transcript, &played.full_transcript})
        append(*text, {"State: ", final_state, "\n"});
    }
    return played;
  }

 private:
  void take(const Step& step) {
    Generator rng{step.seed};
    switch (step.kind) {
      case Step::Kind::wait:
        wait(step.trim, rng);
        break;
      case Step::Kind::idle:
        idle((static_cast<Time>(step.which) * test_.options.pace) >> step.trim, rng);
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
      case Step::Kind::ambush:
        // What was sent earlier mustn't look like a cue.
        if (!is_observing()) observer_.look(Observer::After::step);
        ambushes_.add(step);
        break;
      case Step::Kind::noise:
        noise_.start(step);
        break;
    }
    after_step();
  }

  void after_step() {
    check_state();
    react(Observer::After::step);
  }

  void check_state() {
    mark_history();
    check(test_.always);
    for (std::size_t which = 0; which < is_reached_.size(); ++which) {
      if (is_reached_[which]) continue;
      const std::optional<Check> result = evaluate(test_.sometimes[which].holds);
      is_reached_[which] = result && result->holds;
    }
  }

  // Looking at the messages takes time, so it is done only while a fault depends on them.
  bool is_observing() {
    return ambushes_.is_watching() || noise_.is_on() || injector_.stragglers().is_active();
  }

  void react(Observer::After after) {
    if (is_over_) return;
    const bool was_noisy = noise_.is_on();
    if (is_observing()) {
      observer_.look(after);
      injector_.stragglers().follow(observer_);
      noise_.follow(observer_.sent());
    }
    // The next ambush may be waiting for what a restart has just sent.
    if (ambushes_.react(observer_)) return after_step();
    if (was_noisy) check_state();  // it may have rebooted a node
  }

  void operate(const Step& step) {
    ++coverage_.operations;
    ++coverage_.by_operation[step.which].drawn;
    const Request request = issue(step);
    if (request.evidence(test_) == Request::Evidence::none) return;
    last_requests_[step.which] = request;
    if (const std::optional<NodeId> client = request.client())
      requests_by_client_[{step.which, *client}] = request;
  }

  Request issue(const Step& step) {
    const Activity before = activity_of(cluster_);
    std::optional<NodeId>& last_to_act = cluster_.probe().last_to_act;
    last_to_act.reset();
    call(test_.operations[step.which], step);
    Request request{step, before, activity_of(cluster_)};
    if (!last_to_act) last_to_act = before.probe.last_to_act;
    return request;
  }

  // Repeats an operation with its choices, but a new unique value.
  Request reissue(Step step) {
    step.serial = ++last_serial_;
    Request request = issue(step);
    after_step();
    return request;
  }

  // Half of the waits end right after an event, where a fault does the most harm.
  void wait(std::uint8_t halvings, Generator& rng) {
    const Time until = cluster_.now() + (random_wait(rng, test_.options.pace) >> halvings);
    if (bernoulli(rng, 0.5)) return run_until(until);
    const Time limit = until + 100 * test_.options.pace;
    for (std::uint32_t left = 1 + (uniform_below(rng, 4) >> halvings); left > 0; --left)
      handle_instant(limit);
  }

  // A strike ends it, so that the next operations meet the cluster at its weakest.
  void idle(Time most, Generator& rng) {
    const Time until = cluster_.now() + random_time(rng, most);
    const std::uint64_t strikes = ambushes_.strikes();
    while (handle_instant(until)) {
      if (ambushes_.strikes() != strikes) return;
    }
    run_until(until);
  }

  std::optional<Thrown> attempt(const ProtocolTest::NamedAction& action, const Step& step) {
    Draw draw{step.seed, cluster_.servers(), step.serial};
    const std::size_t place = transcript_.text().size();
    const Time start = cluster_.now();
    const auto act = [&] { action.act(cluster_, draw); };
    std::optional<Thrown> thrown = thrown_by([&] {
      if (step.kind == Step::Kind::invalid_call) return act();  // it must leave no trace
      injector_.interrupt(act);
    });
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
    if (is_over_ || !repair(plan)) return run_until(cluster_.now() + a_while(test_.options));
    settle();
    // A timer that was still set mustn't undo what settled() reported.
    run_until(cluster_.now() + a_while(test_.options));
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
    serve_under_load(plan);
    // The replicas of some protocols agree only after the test's own repair.
    if (!is_over_ && repair(plan)) settle();
  }

  // Restarting every server first would hide a protocol that waits for one of them for good.
  void serve_with_majority(const Plan& plan) {
    if (is_over_ || !injector_.restart_majority()) return;
    say("* the faults stop, but a minority stays down; fresh requests must succeed");
    injector_.heal();
    injector_.end_pending_faults();
    end_pauses(plan);
    run_until(cluster_.now() + a_while(test_.options));
    for (const Request& request : requests_to_repeat()) {
      injector_.stop_losses();
      if (!repeat(request)) return;
    }
  }

  void serve_under_load(const Plan& plan) {
    Generator rng{~plan.repair_seed};
    if (is_over_ || served_.empty() || test_.options.allows_starvation || bernoulli(rng, 0.5))
      return;
    const Request tested = random_item(rng, served_);
    std::vector<Request> earlier;
    for (const auto& [key, request] : requests_by_client_) {
      if (!is_exempt(test_.operations[request.step.which].name)) earlier.push_back(request);
    }
    Load load{test_, cluster_, tested, std::move(earlier), rng.split()};
    if (load.is_empty()) return;
    say("* other clients keep working, and a fresh request must still succeed");
    const Time head_start = random_time(rng, 4 * test_.options.pace);
    repeat_under_load(tested, load, cluster_.now() + head_start);
  }

  void repeat_under_load(const Request& tested, Load& load, Time first_try) {
    constexpr std::uint64_t others_to_show = 4;
    std::vector<Request> tries;
    std::uint64_t others = 0;
    std::size_t shown = 0;
    const Load::Issue issue_other = [&](const Step& step) {
      if (!tries.empty() && ++others == others_to_show + 1) shown = transcript_.text().size();
      return reissue(step);
    };
    const Time deadline = first_try + test_.options.time_to_settle;
    for (Time next_try = first_try; !is_over_ && cluster_.now() <= deadline;) {
      if (cluster_.now() >= next_try) {
        next_try += load.retry_interval();
        const Request request = reissue(tested.step);
        if (request.evidence(test_) != Request::Evidence::none) tries.push_back(request);
        // As a fault, or with another client, the operation is no longer the one that has succeeded.
        const bool has_other_client = request.client() && request.client() != tested.client();
        if (tries.empty() || request.has_injected_fault() || has_other_client) return;
      }
      if (has_any_succeeded(tries)) {
        ++coverage_.requests_under_load;
        return;
      }
      if (!load.work(issue_other)) return;
      const Time until = std::min(next_try, load.due());
      if (!handle_instant(until)) run_until(until);
    }
    if (is_over_ || tries.empty()) return;
    if (shown > 0) endless_ = {shown, transcript_.text().size()};
    say(phrase({"! \"", test_.operations[tested.step.which].name,
                "\" hasn't succeeded within the option ", "time_to_settle, while others made ",
                others, " requests. If it needn't, set allows_starvation"}));
    fail(nobody_starves);
  }

  bool has_any_succeeded(const std::vector<Request>& tries) const {
    return std::any_of(tries.begin(), tries.end(), [&](const Request& request) {
      return request.has_succeeded(test_, cluster_);
    });
  }

  std::string short_transcript() const {
    const std::string_view text = transcript_.text();
    if (!endless_) return abridged(text);
    return phrase({abridged(text.substr(0, endless_->first)),
                   "         ...  the clients go on repeating their requests\n",
                   text.substr(endless_->second)});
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
    const auto has_succeeded = [&] { return has_any_succeeded(tries); };
    // A correct client may need a timeout at each server before it finds the leader.
    for (std::size_t left = cluster_.servers() + 2; left > 0 && !is_over_; --left) {
      const Request request = reissue(earlier.step);
      if (request.has_injected_fault()) return false;
      if (request.evidence(test_) != Request::Evidence::none) tries.push_back(request);
      if (tries.empty() && !is_stuck(earlier)) return true;  // there is nothing to ask for now
      if (tries.empty()) tries.push_back(earlier);
      if (wait_until(has_succeeded,
                     left > 1 ? a_while(test_.options) : test_.options.time_to_settle)) {
        ++coverage_.by_operation[earlier.step.which].fresh_requests;
        served_.push_back(tries.front());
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
    const Time next = std::min(cluster_.next_event(), ambushes_.due());
    if (is_over_ || next > limit) return false;
    injector_.advance_to(std::max(next, cluster_.now()));
    fingerprint_ ^= static_cast<std::uint64_t>(next);
    fingerprint_ = split_mix_64(fingerprint_);
    ++instants_;
    mark_history();
    check_for_storm();
    check_event_rate();
    check_state();
    react(Observer::After::instant);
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

  // None if the run is over, or the property has thrown.
  std::optional<Check> evaluate(const ProtocolTest::Property& holds) {
    // A history only grows, so a checker that gave up would spend its whole limit again.
    if (is_over_ || undecided_.contains(&holds)) return std::nullopt;
    std::optional<Check> result;
    const std::optional<Thrown> thrown = thrown_by([&] { result = holds(cluster_); });
    if (thrown && thrown->kind != Thrown::undecided) {
      end_on(*thrown);
    } else if (thrown) {
      // The run goes on, so that one hard property doesn't hide another's violation.
      undecided_.insert(&holds);
      is_undecided_ = true;
    }
    return result;
  }

  void check(std::string_view name, const ProtocolTest::Property& holds) {
    const std::optional<Check> result = evaluate(holds);
    if (!result) return;
    ++coverage_.checks;
    note_answers(result->has_answers);
    if (!result->detail.empty()) say("! " + result->detail);
    if (!result->holds) fail(std::string{name});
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
  Observer observer_;
  Ambushes ambushes_;
  Noise noise_;
  std::vector<bool> is_reached_;  // by sometimes()
  std::optional<std::string> broken_;
  bool is_over_ = false;
  bool is_undecided_ = false;
  std::set<const ProtocolTest::Property*> undecided_;
  std::map<std::size_t, Request> last_requests_;                          // by operation
  std::map<std::pair<std::size_t, NodeId>, Request> requests_by_client_;  // and by operation
  std::vector<Request> served_;  // the fresh requests that have succeeded
  std::vector<Step> unreplied_;
  // The part of the transcript in which the other clients only go on starving a request.
  std::optional<std::pair<std::size_t, std::size_t>> endless_;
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
  coverage.situations.resize(test.sometimes.size());
  Draw draw{plan.options_seed};
  std::unique_ptr<TestedCluster> cluster;
  const std::optional<Thrown> thrown = thrown_by([&] { cluster = test.make(draw); });
  const std::string options = draw.text().empty() ? "" : "Options: " + draw.text() + "\n";
  if (thrown) {
    const std::string text = options + thrown->what + "\n";
    return {.broken = "the options are accepted", .transcript = text, .full_transcript = text};
  }

  Transcript own_transcript;
  Transcript& transcript = cluster->transcript() ? *cluster->transcript() : own_transcript;
  if (transcribe == Transcribe::yes) transcript.start();
  Played played = Player{test, *cluster, transcript, coverage}.play(plan);
  played.transcript.insert(0, options);
  played.full_transcript.insert(0, options);
  return played;
}

}  // namespace distributed::simulation
